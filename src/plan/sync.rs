//! Lets the Job of a stage wait for its rollouts when Argo CD or Flux applies the folder, which they do all at once.
//!
//! The Job has to read the workloads for that. Only the folder's Kustomization adds the token and the Role, from files without
//! an extension. `cpgen apply` and the commands on the pages wait by themselves and skip these files, so their users need no
//! right to create Roles.

use kube_verdict::pod::items;
use serde_json::{Value, json};
use sha2::{Digest, Sha256};

use super::actions::stage_of;
use super::format::{Action, Edge};
use crate::manifest::{Object, ObjectRef};

/// The annotation by which the Job knows that the sync has reached a workload. `Rollouts.java` reads it.
const MARK: &str = "cpgen.dev/rollout";
/// The deadline of a check that first waits for rollouts.
const DEADLINE_SECONDS: u32 = 24 * 3600;

/// Adds patches to the `kustomization` of the folder with `objects`, to which `edge` leads. Returns the objects that it lists now.
pub(super) fn await_rollouts(edge: &Edge, objects: &[Object], kustomization: &mut Value) -> Vec<Object> {
    let is_awaited = |object: &&Object| {
        let name = ObjectRef::of(&object.value);
        let waits = |action: &Action| matches!(action, Action::Wait { objects } if objects.contains(&name));
        ["StatefulSet", "Deployment"].contains(&object.kind()) && edge.actions.iter().any(waits)
    };
    let is_run = |job: &&Object| {
        let runs = |action: &Action| matches!(action, Action::RunJob { folder, stage, .. } if *folder == edge.folder && Some(stage.as_str()) == stage_of(job));
        job.kind() == "Job" && edge.actions.iter().any(runs)
    };
    let workloads: Vec<&Object> = objects.iter().filter(is_awaited).collect();
    let jobs: Vec<&Object> = objects.iter().filter(is_run).collect();
    let (Some(first), false) = (jobs.first(), workloads.is_empty()) else { return Vec::new() };

    let mark = checksum(&json!(workloads.iter().map(|workload| &workload.value).collect::<Vec<_>>()).to_string());
    let paths: Vec<String> =
        workloads.iter().map(|workload| format!("{}s/{}", workload.kind().to_lowercase(), workload.name())).collect();
    let env = json!([{ "name": "CPGEN_ROLLOUTS", "value": paths.join(" ") }, { "name": "CPGEN_ROLLOUT_MARK", "value": mark }]);
    let marks = workloads.iter().map(|workload| {
        let metadata = json!({ "name": workload.name(), "annotations": { MARK: mark } });
        patch(workload, &json!({ "apiVersion": "apps/v1", "kind": workload.kind(), "metadata": metadata }))
    });
    kustomization["patches"] = marks.chain(jobs.iter().map(|job| waiting(job, &env, &mark))).collect();

    let access = access(first, &jobs, &workloads);
    if let Some(resources) = kustomization["resources"].as_array_mut() {
        resources.extend(access.iter().map(|object| json!(object.template)));
    }
    access
}

fn pod_spec(job: &Object) -> &Value {
    &job.value["spec"]["template"]["spec"]
}

fn checksum(text: &str) -> String {
    format!("{:.10x}", Sha256::digest(text))
}

fn patch(target: &Object, patch: &Value) -> Value {
    json!({ "target": { "kind": target.kind(), "name": target.name() }, "patch": patch.to_string() })
}

/// Returns the name of a Job without the checksum at its end.
fn stem(job: &Object) -> &str {
    job.name().rsplit_once('-').map_or(job.name(), |(stem, _)| stem)
}

/// Returns the patch that lets a Job wait. The pod of a Job is immutable, so the patched Job gets another name.
fn waiting(job: &Object, env: &Value, mark: &str) -> Value {
    let set = |path: &str, value: Value| json!({ "op": "add", "path": path, "value": value });
    let variables = items(&pod_spec(job)["containers"][0], "env").chain(env.as_array().into_iter().flatten());
    let mut operations = vec![
        set("/metadata/name", format!("{}-{}", stem(job), checksum(&format!("{}{mark}", job.name()))).into()),
        set("/spec/template/spec/automountServiceAccountToken", true.into()),
        set("/spec/template/spec/containers/0/env", variables.cloned().collect()),
    ];
    if job.value["spec"]["activeDeadlineSeconds"].as_u64().is_some_and(|seconds| seconds < DEADLINE_SECONDS.into()) {
        operations.push(set("/spec/activeDeadlineSeconds", DEADLINE_SECONDS.into()));
    }
    patch(job, &operations.into())
}

/// Returns the Role and the RoleBinding with which the Jobs read the workloads. They have the labels of the `first` Job.
fn access(first: &Object, jobs: &[&Object], workloads: &[&Object]) -> Vec<Object> {
    const GROUP: &str = "rbac.authorization.k8s.io";
    let name = format!("{}-rollouts", stem(first));
    let mut metadata = json!({ "name": name, "labels": first.value["metadata"]["labels"] });
    let mut subjects: Vec<Value> = jobs
        .iter()
        .map(|job| pod_spec(job)["serviceAccountName"].as_str().unwrap_or("default"))
        .map(|account| json!({ "kind": "ServiceAccount", "name": account }))
        .collect();
    if let Some(namespace) = first.namespace() {
        subjects.iter_mut().chain([&mut metadata]).for_each(|placed| placed["namespace"] = namespace.into());
    }
    let names: Vec<&str> = workloads.iter().map(|workload| workload.name()).collect();
    let rule = json!({ "apiGroups": ["apps"], "resources": ["deployments", "statefulsets"], "resourceNames": names, "verbs": ["get"] });
    let version = format!("{GROUP}/v1");
    let role = json!({ "apiVersion": version, "kind": "Role", "metadata": metadata, "rules": [rule] });
    let binding = json!({
        "apiVersion": version,
        "kind": "RoleBinding",
        "metadata": metadata,
        "roleRef": { "apiGroup": GROUP, "kind": "Role", "name": name },
        "subjects": subjects,
    });
    vec![
        Object { template: "sync-role".to_owned(), value: role },
        Object { template: "sync-rolebinding".to_owned(), value: binding },
    ]
}
