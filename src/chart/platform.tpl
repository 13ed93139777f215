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
{{ $files.Get $path | required (printf "the chart lacks charts/manifests/%s. Run `cpgen render --chart` again" $path) | trimSuffix "\n" }}
{{- end }}
{{- if and $cluster $index.rollbackHook }}
---
{{ toYaml $index.rollbackHook | replace "@NAMESPACE@" .Release.Namespace | replace "@RELEASE@" .Release.Name }}
{{- end }}
