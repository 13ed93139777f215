//! How workloads replace and scale their pods.

use kube_verdict::source::Findings;
use serde_json::{Value, json};

use crate::model::part::disk::Disk;
use crate::model::part::format::Seconds;
use crate::model::part::workload::{Autoscaling, Rollout, Strategy};
use crate::model::resolved::{Context, DEPLOYMENT, Files, Instance};

/// Returns the `updateStrategy` of a StatefulSet. It always sets the partition, even to 0. Without one, the controller
/// recreates a pod that was lost during a rolling update in the old revision (`newVersionedStatefulSetPod`). From 1.35
/// on it then deletes the pod at once for being unavailable and outdated (`MaxUnavailableStatefulSet`), again and
/// again.
pub fn statefulset_strategy(rollout: &Rollout) -> Value {
    match rollout.strategy {
        Strategy::OnDelete => json!({ "type": "OnDelete" }),
        Strategy::RollingUpdate => {
            json!({ "type": "RollingUpdate", "rollingUpdate": { "partition": rollout.partition } })
        }
    }
}

/// Returns the `strategy` of a Deployment that starts a new pod before it stops an old one.
pub fn deployment_strategy() -> Value {
    json!({ "type": "RollingUpdate", "rollingUpdate": { "maxSurge": 1, "maxUnavailable": 0 } })
}

/// Returns the `strategy` of a Deployment whose old and new pod must not run at the same time.
pub fn single_strategy() -> Value {
    json!({ "type": "Recreate" })
}

/// Lets the members of a quorum wait before they stop, until the others are a majority. They wait for half of their grace period
/// at most.
pub fn hold_for_quorum(instance: &mut Instance, live: &mut Files, members: &[String]) {
    live.file("majority.sh", "part/majority.sh").addresses("members", members);
    live.text("hold-seconds", format!("{}\n", instance.termination_grace_period_seconds / 2));
    instance.hold_before_stop(live);
}

/// Returns the seconds that a preStop hook may take of a `notice`. It is at least 1, because `timeout 0` sets no limit.
pub(crate) fn hook_seconds(notice: Seconds, grace_seconds: u32) -> u32 {
    (notice.0 / 3).min(grace_seconds / 2).max(1)
}

/// Limits the time of the preStop hook, if the values have a `shutdownNoticeSeconds`.
pub(crate) fn limit_hook(instance: &Instance, live: &mut Files, notice: Option<Seconds>) {
    if let Some(notice) = notice {
        live.text("hook-seconds", format!("{}\n", hook_seconds(notice, instance.termination_grace_period_seconds)));
    }
}

/// Leaves the number of pods to an autoscaler, and adds a HorizontalPodAutoscaler if the settings ask for one.
pub fn autoscale(
    context: &Context,
    section: &[&str],
    settings: &Option<Autoscaling>,
    instance: &mut Instance,
    findings: &mut Findings,
) {
    let Some(settings) = settings else { return };
    instance.is_scaled_elsewhere = true;
    let Some(most) = settings.max_replicas else { return };
    if most.0 < instance.replicas {
        let path = [section, &["autoscaling", "maxReplicas"]].concat();
        let sentence = format!("the highest number of pods, {}, is below the lowest, {}", most.0, instance.replicas);
        let fix = format!("raise it, or lower {}.replicas", section.join("."));
        context.error(findings, "autoscaling-range", &path, sentence, fix);
    }
    let fields = [("maxReplicas", most.0), ("cpuPercent", settings.cpu_percent.0)];
    let fields = fields.map(|(name, number)| (name.to_string(), number.into())).into_iter().collect();
    instance.objects.push(instance.object("horizontalpodautoscaler.yaml", fields));
}

/// Reports disks that need a claim if the component is a Deployment, which has no claim templates.
pub fn refuse_claims(
    context: &Context,
    template: &str,
    section: &[&str],
    disks: &[(&str, &Disk)],
    findings: &mut Findings,
) {
    for (name, _) in disks.iter().filter(|(_, disk)| template == DEPLOYMENT && !disk.ephemeral) {
        let path = [section, &["storage", name]].concat();
        let sentence = "the old chart runs this as a Deployment, whose pods cannot have a PVC each";
        let fix = format!("set `{}.ephemeral: true`, or use `naming.style: cpgen`", path.join("."));
        context.error(findings, "no-claims", &path, sentence, fix);
    }
}
