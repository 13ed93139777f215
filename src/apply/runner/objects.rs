//! The objects that `cpgen render` adds for the runner. No stage has them, and `cpgen apply` neither applies nor prunes them.

use std::collections::{BTreeMap, BTreeSet};

use kube_verdict::pod::items;
use kube_verdict::source::Findings;
use kube_verdict::text::Quantity;
use serde_json::{Value, json};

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

/// An object of this size is near the limit of a client-side apply.
const LARGE_BYTES: usize = 200 << 10;

/// What the runner and its kubectl need for an upgrade, in MiB: a base, and so many for each MiB of manifests.
const BASE_MEMORY: usize = 256;
const MEMORY_FACTOR: usize = 100;

/// Returns the name of all objects of the runner. Under Flux, that of the Job goes on with its id.
pub fn name(platform: &str) -> String {
    format!("{platform}-{RUNNER}")
}

/// Returns the name of one of several ConfigMaps, or of its file.
pub fn numbered(name: &str, number: u16) -> String {
    if number == 1 { name.to_owned() } else { format!("{name}-{number}") }
}

/// Returns the objects in apply order. There are none without `gitops.runner`.
pub(crate) fn objects(platform: &Platform, side: &Side, templates: &Templates) -> Result<Vec<Object>, Findings> {
    let Some(runner) = &platform.runner else { return Ok(Vec::new()) };
    let (input, rendered) = RunnerInput::of(runner.tool, side, templates)?;
    let name = name(&platform.name);
    let (rendered, (id, config_maps)) = (rendered.objects(), input.fields());
    let binding = json!({
        "roleRef": { "apiGroup": RBAC, "kind": "Role", "name": name },
        "subjects": [{ "kind": "ServiceAccount", "name": name, "namespace": platform.namespace }],
    });
    let rbac = format!("{RBAC}/v1");
    let account = ("v1", "ServiceAccount", 1, json!({ "automountServiceAccountToken": false }));
    let config_maps = (1..).zip(config_maps).map(|(number, fields)| ("v1", "ConfigMap", number, fields));
    let others = [
        (rbac.as_str(), "Role", 1, json!({ "rules": rules(runner, rendered) })),
        (&rbac, "RoleBinding", 1, binding),
        ("batch/v1", "Job", 1, job(runner, &platform.name, &id, rendered)),
    ];
    let object = |(api_version, kind, number, fields): (&str, &str, u16, Value)| {
        // The Role names the Secret of each user.
        let is_large = kind == "ConfigMap" || fields.to_string().len() > LARGE_BYTES;
        // Kubernetes runs no Job twice. Argo CD makes a hook again for each sync.
        let is_numbered = kind == "Job" && runner.tool == SyncTool::Flux;
        let metadata = json!({
            "name": if is_numbered { format!("{name}-{id}") } else { numbered(&name, number) },
            "namespace": platform.namespace,
            "labels": runner.labels,
            "annotations": annotations(runner, kind, is_large),
        });
        let mut value = json!({ "apiVersion": api_version, "kind": kind, "metadata": metadata });
        json_patch::merge(&mut value, &fields);
        kube_verdict::drop_nulls(&mut value);
        Object { template: format!("{RUNNER}/{}.yaml", numbered(&kind.to_lowercase(), number)), value }
    };
    Ok([account].into_iter().chain(config_maps).chain(others).map(object).collect())
}

fn annotations(runner: &ResolvedRunner, kind: &str, is_large: bool) -> Value {
    let mut annotations = json!(runner.annotations);
    match runner.tool {
        SyncTool::Argocd => {
            annotations["argocd.argoproj.io/hook"] = "PreSync".into();
            // The Job starts when its rights and its values are there. A retry that begins by deleting hooks would fail with the
            // results of the try before, which Argo CD up to 3.5 keeps until it has a new one. So the first wave deletes nothing.
            let (wave, deletion) = match kind {
                "ServiceAccount" => ("-2", "HookFailed"),
                "Job" => ("0", "BeforeHookCreation"),
                _ => ("-1", "BeforeHookCreation"),
            };
            annotations["argocd.argoproj.io/hook-delete-policy"] = deletion.into();
            annotations["argocd.argoproj.io/sync-wave"] = wave.into();
            if is_large {
                // A client-side apply copies it into an annotation of at most 256 KiB.
                annotations["argocd.argoproj.io/sync-options"] = "ServerSideApply=true".into();
            }
        }
        SyncTool::Flux => annotations["kustomize.toolkit.fluxcd.io/substitute"] = "disabled".into(),
    }
    annotations
}

/// The Job does not expire: it keeps its log, and Flux would make it again.
fn job(runner: &ResolvedRunner, platform: &str, id: &str, rendered: &[Object]) -> Value {
    // Argo CD looks at no other commit while a hook runs, and tries again by itself. Flux does neither.
    let usual = if runner.tool == SyncTool::Argocd { "10m" } else { "30m" };
    let timeout = runner.timeout.map_or(usual.to_owned(), |seconds| format!("{seconds}s"));
    let mut pod = runner.pod.clone();
    if !runner.has_own_resources {
        raise_memory(&mut pod["spec"]["containers"][0]["resources"], rendered);
    }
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

/// Raises the request and the limit to what a plan for these objects needs. It rounds, so that few commits change them.
fn raise_memory(resources: &mut Value, rendered: &[Object]) {
    let bytes: usize = rendered.iter().map(|object| object.value.to_string().len()).sum();
    let needed = format!("{}Mi", (BASE_MEMORY + ((bytes * MEMORY_FACTOR) >> 20)).next_multiple_of(BASE_MEMORY));
    for pointer in ["/requests/memory", "/limits/memory"] {
        let is_less = |memory: &&mut Value| memory.as_str().and_then(Quantity::parse) < Quantity::parse(&needed);
        if let Some(memory) = resources.pointer_mut(pointer).filter(is_less) {
            *memory = needed.as_str().into();
        }
    }
}

/// Returns the rights that any plan for these objects needs, also one that removes a kind.
fn rules(runner: &ResolvedRunner, rendered: &[Object]) -> Vec<Value> {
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
    if runner.always_rolls {
        // A pod gets a finalizer while its disk is replaced.
        rules.extend([core("pods/eviction", &["create"]), core("pods", &["patch"])]);
    }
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
