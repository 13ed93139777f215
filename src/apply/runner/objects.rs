//! The objects that `cpgen render` adds for the runner. No stage has them, and `cpgen apply` neither applies nor prunes them.

use std::collections::{BTreeMap, BTreeSet};

use kube_verdict::pod::items;
use kube_verdict::source::Findings;
use serde_json::{Value, json};
use sha2::{Digest, Sha256};

use super::input::RunnerInput;
use crate::apply::KINDS;
use crate::cluster::{ObjectRef, plural};
use crate::manifest::Object;
use crate::model::{Platform, RUNNER, ResolvedRunner, SyncTool};
use crate::overview::referenced;
use crate::plan::Side;
use crate::render::Templates;

const RBAC: &str = "rbac.authorization.k8s.io";

/// How often Kubernetes replaces a pod that was killed or has lost the API server.
const RETRIES: u32 = 6;

/// Returns the name of all objects of the runner. Under Flux, that of the Job goes on with its id.
pub fn name(platform: &str) -> String {
    format!("{platform}-{RUNNER}")
}

/// Returns the objects in apply order. There are none without `gitops.runner`.
pub(crate) fn objects(platform: &Platform, side: &Side, templates: &Templates) -> Result<Vec<Object>, Findings> {
    let Some(runner) = &platform.runner else { return Ok(Vec::new()) };
    let (input, rendered) = RunnerInput::of(runner.tool, side, templates)?;
    let name = name(&platform.name);
    let mut content = input.fields();
    let id = format!("{:.10x}", Sha256::digest(content.to_string()));
    content["data"]["id"] = id.clone().into();
    let binding = json!({
        "roleRef": { "apiGroup": RBAC, "kind": "Role", "name": name },
        "subjects": [{ "kind": "ServiceAccount", "name": name, "namespace": platform.namespace }],
    });
    let rbac = format!("{RBAC}/v1");
    let all = [
        ("v1", "ServiceAccount", json!({ "automountServiceAccountToken": false })),
        ("v1", "ConfigMap", content),
        (&rbac, "Role", json!({ "rules": rules(&rendered) })),
        (&rbac, "RoleBinding", binding),
        ("batch/v1", "Job", job(runner, &platform.name, &id)),
    ];
    let object = |(api_version, kind, fields): (&str, &str, Value)| {
        // Kubernetes runs no Job twice. Argo CD makes a hook again for each sync.
        let is_numbered = kind == "Job" && runner.tool == SyncTool::Flux;
        let metadata = json!({
            "name": if is_numbered { format!("{name}-{id}") } else { name.clone() },
            "namespace": platform.namespace,
            "labels": runner.labels,
            "annotations": annotations(runner, kind),
        });
        let mut value = json!({ "apiVersion": api_version, "kind": kind, "metadata": metadata });
        json_patch::merge(&mut value, &fields);
        kube_verdict::drop_nulls(&mut value);
        Object { template: format!("{RUNNER}/{}.yaml", kind.to_lowercase()), value }
    };
    Ok(all.map(object).into())
}

fn annotations(runner: &ResolvedRunner, kind: &str) -> Value {
    let mut annotations = json!(runner.annotations);
    match runner.tool {
        SyncTool::Argocd => {
            annotations["argocd.argoproj.io/hook"] = "PreSync".into();
            annotations["argocd.argoproj.io/hook-delete-policy"] = "BeforeHookCreation".into();
            // The Job starts when its rights and its values are there.
            annotations["argocd.argoproj.io/sync-wave"] = if kind == "Job" { "0" } else { "-1" }.into();
            if kind == "ConfigMap" {
                // A client-side apply copies it into an annotation of at most 256 KiB.
                annotations["argocd.argoproj.io/sync-options"] = "ServerSideApply=true".into();
            }
        }
        SyncTool::Flux => annotations["kustomize.toolkit.fluxcd.io/substitute"] = "disabled".into(),
    }
    annotations
}

/// The Job does not expire: it keeps its log, and Flux would make it again.
fn job(runner: &ResolvedRunner, platform: &str, id: &str) -> Value {
    // Argo CD looks at no other commit while a hook runs, and tries again by itself. Flux does neither.
    let timeout = if runner.tool == SyncTool::Argocd { "10m" } else { "30m" };
    let mut pod = runner.pod.clone();
    pod["spec"]["serviceAccountName"] = name(platform).into();
    pod["spec"]["containers"][0]["args"] =
        json!(["apply", "--yes", "--timeout", timeout, "--runner", platform, "--runner-id", id]);
    let rules = json!([
        { "action": "Ignore", "onPodConditions": [{ "type": "DisruptionTarget", "status": "True" }] },
        // It has stopped with a reason, and another try would end the same way.
        { "action": "FailJob", "onExitCodes": { "containerName": RUNNER, "operator": "In", "values": [1, 2] } },
    ]);
    json!({ "spec": {
        "activeDeadlineSeconds": super::deadline::of_start(runner.tool),
        "backoffLimit": RETRIES,
        "podFailurePolicy": { "rules": rules },
        "template": pod,
    } })
}

/// Returns the rights that any plan for these objects needs, also one that removes a kind.
fn rules(rendered: &[Object]) -> Vec<Value> {
    let own = rendered.iter().map(|object| ObjectRef::of(&object.value).resource());
    let mut groups: BTreeMap<String, BTreeSet<String>> = BTreeMap::new();
    for kind in KINDS.split_whitespace().chain(["lease.coordination.k8s.io"]).map(str::to_owned).chain(own) {
        let group = kind.split_once('.').map_or("", |(_, group)| group);
        groups.entry(group.to_owned()).or_default().insert(plural(&kind));
    }
    // For a client-side apply, kubectl needs `patch`. It never needs `update`.
    let verbs = ["get", "list", "watch", "create", "patch", "delete"];
    let of_group = |(group, resources)| json!({ "apiGroups": [group], "resources": resources, "verbs": verbs });
    let mut rules: Vec<Value> = groups.into_iter().map(of_group).collect();
    let core = |resource: &str, verbs: &[&str]| json!({ "apiGroups": [""], "resources": [resource], "verbs": verbs });
    rules.extend([
        core("pods", &["get", "list", "delete"]),
        core("pods/log", &["get"]),
        // Before a rollback, it asks a node for the metadata version.
        core("pods/exec", &["get", "create"]),
        core("events", &["list"]),
        core("persistentvolumeclaims", &["get", "list", "patch", "delete"]),
    ]);
    let secrets = referenced(rendered).filter(|requirement| requirement.kind == "Secret");
    let secrets: Vec<String> = secrets.map(|requirement| requirement.name).collect();
    if !secrets.is_empty() {
        rules.push(json!({ "apiGroups": [""], "resources": ["secrets"], "resourceNames": secrets, "verbs": ["get"] }));
    }
    if rendered.iter().any(|object| object.kind() == "Route") {
        let (group, verbs) = ("route.openshift.io", ["create", "update"]);
        rules.push(json!({ "apiGroups": [group], "resources": ["routes/custom-host"], "verbs": verbs }));
    }
    // Nobody may grant a right without having it.
    let roles = rendered.iter().filter(|object| object.kind() == "Role");
    rules.extend(roles.flat_map(|role| items(&role.value, "rules")).cloned());
    rules
}
