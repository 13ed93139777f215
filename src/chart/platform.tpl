{{- $files := .Subcharts.manifests.Files }}
{{- $index := $files.Get "index.yaml" | fromYaml }}

{{- /* Values and another namespace would change nothing. A parent chart passes its globals, and its switch for this chart. */}}
{{- $set := concat (omit .Values "manifests" | keys) (omit .Values.manifests "global" | keys) }}
{{- if not .Chart.IsRoot }}
{{-   $set = without $set "global" "enabled" }}
{{- else if .Values.manifests.global }}
{{-   $set = append $set "global" }}
{{- end }}
{{- if $set }}
{{-   fail (printf "this chart takes no values, and would ignore: %s. Change the values of cpgen, and run `cpgen render --chart` again. If the release has values of an earlier chart, add --reset-values" ($set | uniq | sortAlpha | join ", ")) }}
{{- end }}
{{- if and $index.namespace (ne (toString $index.namespace) .Release.Namespace) }}
{{-   fail (printf "this chart is rendered for the namespace %s, not for %s. Add `--namespace %s`, or render it with another `namespace`" $index.namespace .Release.Namespace $index.namespace) }}
{{- end }}

{{- /* The registry of a parent stands for `images.registry` if that is not set, and its pull Secrets add to ours. */}}
{{- $global := .Values.global | default dict }}
{{- $registry := get $global "imageRegistry" | default "" | toString | trimSuffix "/" }}
{{- $pullSecrets := list }}
{{- $given := get $global "imagePullSecrets" | default list }}
{{- range kindIs "slice" $given | ternary $given (list $given) | compact }}
{{-   $pullSecrets = append $pullSecrets (dict "name" (kindIs "map" . | ternary . (dict "name" .)).name) }}
{{- end }}
{{- $images := dict "registry" $registry "pullSecrets" $pullSecrets }}

{{- /* Without a cluster, as in `helm template`, this is empty. With one, it is a list, even if that has no items. */}}
{{- $cluster := lookup "apps/v1" "StatefulSet" .Release.Namespace "" }}
{{- if and $cluster $index.hasRunner }}
{{-   fail "this chart has the runner for Argo CD, which Helm would start beside the upgrade. Render it without `gitops.runner`" }}
{{- end }}
{{- $runs := false }}
{{- range $cluster.items }}
{{-   $platform := dig "metadata" "labels" "cpgen.dev/platform" "" . }}
{{-   if eq $platform $index.name }}
{{-     $runs = true }}
{{-   else if and $platform $.Chart.IsRoot (eq (dig "metadata" "annotations" "meta.helm.sh/release-name" "" .) $.Release.Name) }}
{{-     fail (printf "this release has the platform %s, and the chart has %s. Another `name` is another platform, with empty PVCs: keep the name, or install a second release" $platform $index.name) }}
{{-   end }}
{{- end }}

{{- /* Each staged setting that runs must stay. Its subject may go, unless that is a listener. */}}
{{- $way := "Run `cpgen apply -f VALUES --accept other-owner --field-manager helm`, which carries out the stages, and then this command again with --take-ownership" }}
{{- if or $registry $pullSecrets }}
{{-   $way = printf "%s. First copy the parent's global registry and pull Secrets to `images.registry` and `images.pullSecrets`" $way }}
{{- end }}
{{- $running := lookup "v1" "ConfigMap" .Release.Namespace $index.staged.configMap | dig "data" $index.staged.key "" }}
{{- if and $runs (not $running) }}
{{-   fail (printf "the platform %s does not say which settings it runs with, so this change may need stages. %s" $index.name $way) }}
{{- end }}
{{- $wanted := printf "\n%s" $index.staged.lines }}
{{- $changed := list }}
{{- $derived := list }}
{{- range splitList "\n" $running | compact }}
{{-   $subject := regexReplaceAll "=[^=]*$" . "" }}
{{-   if and (not (contains (printf "\n%s\n" .) $wanted)) (or (contains (printf "\n%s=" $subject) $wanted) (hasPrefix "kafka.listeners." $subject)) }}
{{-     if hasSuffix ".config" $subject }}
{{-       $derived = append $derived $subject }}
{{-     else }}
{{-       $changed = append $changed $subject }}
{{-     end }}
{{-   end }}
{{- end }}
{{- /* Properties follow from other settings too, so they are named only if nothing else is. */}}
{{- $changed = $changed | default $derived }}
{{- if $changed }}
{{-   fail (printf "this change may need stages, because it changes %s. %s" (join ", " $changed) $way) }}
{{- end }}

{{- range $position, $path := $index.objects }}
{{-   if $position }}
---
{{-   end }}
{{-   $text := $files.Get $path | required (printf "the chart lacks charts/manifests/%s. Run `cpgen render --chart` again" $path) }}
{{-   if and (or $registry $pullSecrets) (has $path $index.workloads) }}
{{ include "cpgen.withImages" (list (fromYaml $text) $images) }}
{{-   else }}
{{ trimSuffix "\n" $text }}
{{-   end }}
{{- end }}
{{- if and $cluster $index.rollbackHook }}
---
{{ include "cpgen.withImages" (list $index.rollbackHook $images) | replace "@NAMESPACE@" .Release.Namespace | replace "@RELEASE@" .Release.Name }}
{{- end }}

{{- define "cpgen.withImages" }}
{{-   $object := first . }}
{{-   $images := last . }}
{{-   $pod := (dig "jobTemplate" "spec" $object.spec $object.spec).template | default $object }}
{{-   $before := toJson $pod }}
{{-   range concat $pod.spec.containers ($pod.spec.initContainers | default list) }}
{{-     if and $images.registry (hasPrefix "confluentinc/" (toString .image)) }}
{{-       $_ := set . "image" (printf "%s/%s" $images.registry .image) }}
{{-     end }}
{{-   end }}
{{-   with $images.pullSecrets }}
{{-     $_ := set $pod.spec "imagePullSecrets" (concat ($pod.spec.imagePullSecrets | default list) . | uniq) }}
{{-   end }}
{{- /* The pod of a Job is immutable, so its name ends with a checksum. */}}
{{-   if and (eq (dig "metadata" "annotations" "cpgen.dev/run" "" $object) "on-change") (ne $before (toJson $pod)) }}
{{-     $name := $object.metadata.name }}
{{-     $_ := set $object.metadata "name" (print (trunc (sub (len $name) 10 | int) $name) (print $name (toJson $images) | sha256sum | trunc 10)) }}
{{-   end }}
{{-   toJson $object }}
{{- end }}
