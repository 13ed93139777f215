//! The page of labels and annotations. It must have those in the source and in the manifests of the presets, and no others.

use std::collections::BTreeSet;
use std::fs;
use std::path::Path;

use regex::Regex;

use super::{keep, row, table};
use crate::support::binary::project;

/// The name, the objects that have it, and its meaning.
type Entry = [&'static str; 3];

const LABELS: &[Entry] = &[
    [
        "cpgen.dev/platform",
        "all rendered objects, pods, PVCs",
        "The `name` of the platform. Select by it to list or prune a platform.",
    ],
    [
        "app.kubernetes.io/name",
        "objects and pods of a component",
        "The component: `kafka`, `kraft`, `schema-registry`, `provisioning`.",
    ],
    [
        "app.kubernetes.io/component",
        "objects and pods of a component",
        "The role: `broker`, `pool`, `controller`, `worker`, `job`, `watcher`.",
    ],
    [
        "cpgen.dev/cluster",
        "Connect, ksqlDB",
        "`main`, or the key in `clusters`. On the pod that measures a mirror, the key in `mirrors`.",
    ],
    ["cpgen.dev/pool", "a [pool](../nodes.md#pools)", "The key in `kafka.pools`."],
    ["cpgen.dev/team", "the Jobs of a [team](../teams.md)", "The key in `teams`."],
    [
        "cpgen.dev/stage",
        "the Job of a stage of a [plan](../concepts/plans.md)",
        "What the Job does or waits for: `health`, `drain`, `migration-check`.",
    ],
    [
        "cpgen.dev/apply",
        "the ConfigMap and Lease of [`cpgen apply`](../apply.md)",
        "The platform. They lack `cpgen.dev/platform`, so that they are not pruned.",
    ],
    ["cpgen.dev/history", "the ConfigMaps of [`cpgen history`](../day-two.md#roll-back)", "The same."],
    ["cpgen.dev/stored", "the ConfigMaps with [large values](limits.md#large-platforms)", "The same."],
    [
        "cpgen.dev/backup",
        "the VolumeSnapshots of a [backup](../recovery.md#back-up-the-pvcs)",
        "The name of the backup.",
    ],
    ["cpgen.dev/backup-of", "the same", "The platform. They lack `cpgen.dev/platform`, so that they are not pruned."],
    ["app.kubernetes.io/part-of", "objects and pods", "`confluent-platform`"],
    ["app.kubernetes.io/managed-by", "objects, not pods", "`cpgen`"],
    ["app.kubernetes.io/version", "objects of a component, not pods", "The tag of the image."],
    [
        "statefulset.kubernetes.io/pod-name",
        "the selector of a Service for one broker",
        "The name of the pod. Kubernetes sets it.",
    ],
];

const ANNOTATIONS: &[Entry] = &[
    [
        "cpgen.dev/config-checksum",
        "pods",
        "A checksum of what the pod reads at its start. A new one [restarts it](../concepts/restarts.md#when-pods-restart).",
    ],
    [
        "cpgen.dev/jar-sha256",
        "ConfigMaps",
        "The digest of each jar in it, with commas between them, [which you can check](../concepts/pods.md#check-a-jar).",
    ],
    ["cpgen.dev/jar-source", "ConfigMaps", "The folder of cpgen's repository with the main source of that jar."],
    ["cpgen.dev/reload", "ConfigMaps", "`live`: pods read it again by themselves, so it is no part of the checksum."],
    [
        "cpgen.dev/run",
        "Jobs",
        "`on-change`: the name ends in a checksum of its content, so each change starts a new Job.",
    ],
    [
        "cpgen.dev/closes-budget",
        "StatefulSets of brokers, controllers and ZooKeeper",
        "`1` with `kafka.rollGate.closeBudget`: a pod that is not Ready [may still serve](../concepts/drains.md).",
    ],
    [
        "cpgen.dev/roll-batch",
        "StatefulSets of `kafka` and its pools",
        "`kafka.rollout.batch`, if it is above 1: the most brokers that cpgen stops together.",
    ],
    [
        "cpgen.dev/brokers",
        "StatefulSets of brokers, with `kafka.scaleGuard`",
        "The number of brokers, which outlasts `kubectl scale --replicas=0`.",
    ],
    [
        "cpgen.dev/backup",
        "VolumeSnapshots",
        "JSON, format 1: cluster id, version, node ids and the number of PVCs. Only a consistent set has it.",
    ],
    [
        "cpgen.dev/format",
        "the Secrets of [`cpgen secrets`](../certificates.md)",
        "`1`: the format of the file. They have `cpgen.dev/platform` as an annotation, so that they are not pruned.",
    ],
    ["cpgen.dev/issued-for", "the same", "What a certificate was made for. If that changes, it is issued again."],
    [
        "cpgen.dev/port-forward-v1",
        "pods of brokers",
        "For `cpgen forward`: `LISTENER:LOCAL:PORT`, where `LOCAL` is the local port for ordinal 0.",
    ],
    [
        "cpgen.dev/size",
        "StatefulSets",
        "A checksum of replicas, claim templates and version, by which cpgen tells a half-applied sync from an overlay.",
    ],
    [
        "cpgen.dev/replace-disk-v1",
        "a pod, as a finalizer",
        "It keeps the next pod back while cpgen [replaces a disk](../disks.md#replace-a-disk).",
    ],
    [
        "cpgen.dev/volume-trial-v1",
        "a PVC",
        "cpgen has tried a static volume for [its successor](../disks.md#another-class-or-a-smaller-disk), and takes no second one.",
    ],
    ["cpgen.dev/unused", "PVCs", "`cpgen apply` has removed the node of this PVC, so a reinstall may leave it out."],
    ["cpgen.dev/succeeded", "Jobs", "Its program has succeeded, and `cpgen apply` has suspended it to stop a sidecar."],
    ["cpgen.dev/restored-from", "what a restore creates", "The uid of the VolumeSnapshot in the backup."],
    [
        "cpgen.dev/held-roll",
        "StatefulSets, while cpgen rolls them",
        "The [hold](../concepts/roller.md#the-hold), as JSON: `format` 1, and the update strategies `wanted` and `held`.",
    ],
    [
        "cpgen.dev/stopped-pods",
        "StatefulSets, while a pod that cpgen has stopped is not back",
        "[What a roll remembers](../concepts/roller.md#if-a-pod-does-not-come-back), as JSON: `format` 1, and the state of these `pods` before their stop.",
    ],
    [
        "cpgen.dev/stop-at",
        "pods, during `cpgen uninstall`",
        "When they stop. It makes the kubelet fetch their ConfigMap.",
    ],
    ["cpgen.dev/heartbeat", "the Lease of `cpgen apply`", "It changes with each renewal."],
    [
        "cpgen.dev/runner-id",
        "the Job `NAME-runner-plan` of the [runner](../gitops.md#use-the-runner)",
        "The id of the commit's values.",
    ],
    ["cpgen.dev/reason", "the same", "Why the runner has stopped."],
    ["cpgen.dev/log", "the same", "The last 100 KiB of its log."],
    [
        "argocd.argoproj.io/sync-wave",
        "the `PreSync` hooks of the runner",
        "`0` for its Job, and `-1` for what that needs.",
    ],
    [
        "argocd.argoproj.io/sync-options",
        "the ConfigMap of the runner",
        "`ServerSideApply=true`, because it can be large.",
    ],
    [
        "prometheus.io/scrape",
        "pods with metrics",
        "`true`, for a Prometheus [without the operator](../monitoring.md#without-the-operator).",
    ],
    ["prometheus.io/port", "pods with metrics", "The port of the metrics."],
    ["kubectl.kubernetes.io/default-container", "pods", "The main container, for `kubectl logs` and `kubectl exec`."],
    ["argocd.argoproj.io/hook", "provisioning Jobs", "`Sync`: Argo CD runs the Job with each sync, and waits for it."],
    [
        "cpgen.dev/rollout",
        "workloads of a stage that Argo CD or Flux applies",
        "A checksum, by which the Job of the stage knows that the sync has reached them.",
    ],
    [
        "argocd.argoproj.io/tracking-id",
        "what Argo CD applies",
        "cpgen names the Application, and keeps the annotation.",
    ],
    ["argocd.argoproj.io/instance", "what Argo CD applies", "The same, as a label."],
    ["argocd.argoproj.io/hook-delete-policy", "provisioning Jobs, and the runner", "`BeforeHookCreation`"],
    [
        "kustomize.toolkit.fluxcd.io/substitute",
        "ConfigMaps with `${...}`",
        "`disabled`: Flux's `postBuild` leaves scripts alone.",
    ],
];

#[test]
fn the_page_has_all_labels_and_annotations() {
    let mut used = BTreeSet::new();
    let in_source = Regex::new(r"\b((?:cpgen\.dev|argocd\.argoproj\.io)/[a-z0-9-]+)").unwrap();
    for folder in [
        "src/model",
        "src/manifest",
        "src/apply",
        "src/observe",
        "src/plan",
        "src/render",
        "src/secrets",
        "templates",
        "crates/kafka-verdict/src/dialect",
    ] {
        collect(&project(folder), &in_source, &mut used);
    }
    collect(&project("charts-out"), &Regex::new(r"(?m)^ +([a-z.-]+\.(?:io|dev)/[a-z0-9-]+): ").unwrap(), &mut used);
    let described: BTreeSet<String> = LABELS.iter().chain(ANNOTATIONS).map(|[name, ..]| (*name).to_owned()).collect();
    assert_eq!(used, described, "describe them in tests/reference/labels.rs");
    let mut page = String::from(
        "# Labels and annotations\n\nAdd your own with `labels`, `annotations`, `podLabels` and `podAnnotations`, in a component or in \
         `defaults`. Labels of selectors are refused there. A platform [from cp-helm-charts](../from-cp-helm-charts.md) also keeps the \
         selector labels of the chart.\n",
    );
    for (title, entries) in [("Labels", LABELS), ("Annotations", ANNOTATIONS)] {
        page += &format!("\n## {title}\n{}", table(&["name", "on", "value"]));
        page.extend(entries.iter().map(|[name, on, meaning]| row(&[&format!("`{name}`"), on, meaning])));
    }
    keep("labels.md", &page);
}

/// Adds the first group of each match in the text files below `path`.
fn collect(path: &Path, pattern: &Regex, found: &mut BTreeSet<String>) {
    if path.is_dir() {
        fs::read_dir(path).unwrap().for_each(|entry| collect(&entry.unwrap().path(), pattern, found));
    } else if let Ok(text) = fs::read_to_string(path) {
        found.extend(pattern.captures_iter(&text).map(|groups| groups[1].to_owned()));
    }
}
