//! The actions of an edge as kubectl commands.

use std::path::Path;

use kube_verdict::source::shell_word as word;

use crate::manifest::{Object, ObjectRef};
use crate::model::part::format::in_namespace;
use crate::model::resolved::{PLATFORM_LABEL, STAGE_LABEL};
use crate::plan::Written;
use crate::plan::format::{Action, Check, Edge};

/// Succeeds in a pod whose ZooKeeper is in the quorum.
const SERVES: &str = "exec 3<>/dev/tcp/127.0.0.1/2181 && echo srvr >&3 && [[ $(cat <&3) == *Mode:* ]]";

/// Returns a number in the `spec` of a workload, or 0.
fn setting(name: &ObjectRef, field: &str, objects: &[Object]) -> u64 {
    let workload = objects.iter().find(|object| ObjectRef::of(&object.value) == *name);
    workload.and_then(|workload| workload.value["spec"][field].as_u64()).unwrap_or(0)
}

/// Returns the hours that a rollout may take: ten minutes for each pod, and at least two hours.
fn hours(name: &ObjectRef, objects: &[Object]) -> u64 {
    setting(name, "replicas", objects).div_ceil(6).max(2)
}

pub(super) fn commands(written: &Written, root: &Path, edge: &Edge) -> String {
    let (plan, rendered) = (&written.plan, written.folders[&edge.folder].checked.objects());
    let here = in_namespace(plan.namespace.as_deref());
    let path = |below: &str| word(root.join(below).display());
    let run_job = |action: &Action| {
        let Action::RunJob { folder, path: own, stage } = action else { return Vec::new() };
        let job = format!("job{here} -l {PLATFORM_LABEL}={},{STAGE_LABEL}={stage}", plan.platform);
        vec![
            format!("kubectl delete {job}"),
            format!("kubectl apply -f {}", path(&format!("{folder}/{own}"))),
            format!("kubectl wait {job} --for=condition=complete --timeout=168h"),
        ]
    };
    let mut lines = Vec::new();
    for action in &edge.actions {
        match action {
            Action::PatchPvcs { names, patch } => {
                lines.push(format!("kubectl patch pvc{here} {} --type=merge -p {}", names.join(" "), word(patch)));
            }
            Action::OrphanStatefulSet { name } => {
                lines.push(format!("kubectl delete statefulset/{name}{here} --cascade=orphan --ignore-not-found"));
            }
            Action::TakeOver { objects, .. } => {
                let sets = objects.iter().filter(|object| object.is_workload());
                lines.extend(
                    sets.map(|set| format!("kubectl delete {}{here} --cascade=orphan --ignore-not-found", word(set))),
                );
            }
            Action::Apply { except } => {
                let others: Vec<String> = except.iter().map(|stage| format!("{STAGE_LABEL}!={stage}")).collect();
                let selector =
                    if others.is_empty() { String::new() } else { format!(" -l {}", word(others.join(","))) };
                lines.push(format!("kubectl apply -R -f {}{selector}", path(&edge.folder)));
            }
            Action::Prune { objects } | Action::Delete { objects } if objects.is_empty() => {}
            Action::Prune { objects } | Action::Delete { objects } => {
                lines.push(format!(
                    "kubectl delete{here} --ignore-not-found \\\n  {}",
                    objects.iter().map(ToString::to_string).collect::<Vec<_>>().join(" \\\n  ")
                ));
            }
            Action::ReplacePods { stateful_set, pods, check } => {
                for pod in pods {
                    match check {
                        Some(Check::Job { job }) => lines.extend(run_job(job)),
                        Some(Check::Ensemble) => lines.extend(pods.iter().filter(|other| *other != pod).map(|other| {
                            format!("until kubectl exec{here} {other} -- bash -c '{SERVES}'; do sleep 5; done")
                        })),
                        None => {}
                    }
                    lines.push(format!("kubectl delete pod/{pod}{here}"));
                    lines.push(format!(
                        "until kubectl wait pod/{pod}{here} --for=condition=ready --timeout=2h; do sleep 5; done"
                    ));
                }
                // The StatefulSet's count of available pods can be many minutes old here.
                let seconds = setting(&ObjectRef::stateful_set(stateful_set), "minReadySeconds", rendered);
                lines.extend((seconds > 0).then(|| format!("sleep {seconds}")));
            }
            Action::Wait { objects } => lines.extend(objects.iter().map(|object| match object.is_job() {
                true => format!("kubectl wait {object}{here} --for=condition=complete --timeout=2h"),
                false => {
                    let (name, hours) = (object.to_string().replace(".apps/", "/"), hours(object, rendered));
                    format!("kubectl rollout status {name}{here} --timeout={hours}h")
                }
            })),
            Action::RunJob { .. } => lines.extend(run_job(action)),
            Action::RestorePvcs { objects, .. } => {
                // A PVC that exists must stop all that follows.
                let list = serde_json::json!({ "apiVersion": "v1", "kind": "List", "items": objects });
                lines.push(format!("kubectl create -f - <<'END' || exit\n{list}\nEND"));
            }
            // Only cpgen has the checks before a deletion, so it runs the whole edge.
            Action::ReplacePvcs(_) => {
                let undone =
                    plan.stages.iter().find(|stage| stage.rollback.edges().iter().any(|back| std::ptr::eq(back, edge)));
                return match undone {
                    Some(stage) => format!("cpgen apply {} --rollback\n", path(&stage.edge.folder)),
                    None => format!("cpgen apply {}\n", path(&edge.folder)),
                };
            }
            Action::DeletePvcs { names } => lines.push(format!("kubectl delete pvc{here} {}", names.join(" "))),
        }
    }
    lines.iter().map(|line| format!("{line}\n")).collect()
}
