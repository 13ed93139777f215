//! The section `gitops`, and the pod of the runner.

use indexmap::IndexMap;
use kube_verdict::source::Findings;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};

use super::mesh;
use super::part::format::Count;
use super::part::image::ImageReference;
use super::part::resources::Resources;
use super::resolved::{Context, check_resources, platform_labels};

/// Settings for Argo CD and Flux.
#[derive(Clone, Debug, Default, PartialEq, Deserialize, Serialize, JsonSchema)]
#[serde(default, deny_unknown_fields, rename_all = "camelCase")]
pub struct Gitops {
    /// A Job that runs `cpgen apply` before each sync, so that one merge carries out a change in stages. Unset: the tool
    /// applies every change at once.
    pub runner: Option<Runner>,
}

/// The Job that carries out stages before a sync. Its pod has the placement and security contexts of `provisioning`.
#[derive(Clone, Debug, PartialEq, Deserialize, Serialize, JsonSchema)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
pub struct Runner {
    /// The tool that applies the manifests.
    pub tool: SyncTool,
    /// An image with kubectl and the version of cpgen that renders: `registry.example.com/cpgen:0.6.0-runner`.
    pub image: ImageReference,
    /// CPU and memory. Unset: those of `provisioning`, with more memory for a large platform.
    #[serde(default)]
    pub resources: Option<Resources>,
    /// The runner gives up after so many seconds without progress. Unset: 600 for Argo CD, and 1800 for Flux.
    #[serde(default)]
    pub timeout_seconds: Option<Count>,
    /// The runner rolls every commit that restarts a broker, controller or ZooKeeper, and a revert does not wait for a broken pod.
    /// Its Role may then evict and patch pods. `false`: Kubernetes rolls a healthy platform, so that overlays keep working.
    #[serde(default)]
    pub always_roll: bool,
}

/// A tool that applies manifests from Git.
#[derive(Clone, Copy, Debug, PartialEq, Deserialize, Serialize, JsonSchema)]
#[serde(rename_all = "lowercase")]
pub enum SyncTool {
    /// Argo CD. The runner is a `PreSync` hook.
    Argocd,
    /// Flux. The folder `runner` needs a Kustomization of its own, on which that of the platform depends.
    Flux,
}

/// What the values say about the objects of the runner.
#[derive(Clone, Debug)]
pub(crate) struct ResolvedRunner {
    pub tool: SyncTool,
    pub labels: IndexMap<String, String>,
    pub annotations: IndexMap<String, String>,
    /// The pod template, without the service account and the arguments.
    pub pod: Value,
    /// True if the user has set them for the runner.
    pub has_own_resources: bool,
    /// In seconds.
    pub timeout: Option<u32>,
    pub always_rolls: bool,
}

/// The `app.kubernetes.io/name` of the objects of the runner.
pub(crate) const RUNNER: &str = "runner";

/// Returns the version of cpgen in a reference such as `cpgen:0.6.0-runner`. Other images may have numbers of their own.
fn version_of(image: &str) -> Option<&str> {
    let (repository, tag, _) = super::part::image::split(image);
    let name = repository.rsplit('/').next()?;
    let version = tag
        .split_once("-runner")
        .map(|(version, _)| version)
        .or((name == "cpgen").then_some(tag))?
        .trim_start_matches('v');
    let is_version = version.split('.').count() == 3 && version.split('.').all(|part| part.parse::<u32>().is_ok());
    is_version.then_some(version)
}

pub(super) fn resolve(context: &Context, findings: &mut Findings) -> Option<ResolvedRunner> {
    let values = context.values;
    let (runner, workload) = (values.gitops.runner.as_ref()?, values.provisioning.workload());
    let own = env!("CARGO_PKG_VERSION");
    if let Some(other) = version_of(&runner.image.0).filter(|version| *version != own) {
        let sentence = format!("the tag names cpgen {other}, and a runner carries out stages only for its own version");
        let fix = "use the image of the version that `cpgen --version` prints";
        context.warning(findings, "runner-version", &["gitops", "runner", "image"], sentence, fix);
    }
    if let Some(resources) = &runner.resources {
        check_resources(context, &["gitops", "runner", "resources"], resources, findings);
    }
    let mut labels = platform_labels(context);
    labels.insert("app.kubernetes.io/name".into(), RUNNER.into());
    let mut pod_labels = workload.pod_labels.clone();
    pod_labels.extend(labels.clone());
    let mut pod_annotations = workload.pod_annotations.clone();
    mesh::annotate(values.kubernetes.mesh, &mut pod_annotations);
    let container = json!({
        "name": RUNNER,
        "image": runner.image,
        "imagePullPolicy": values.images.pull_policy,
        "command": ["cpgen"],
        // kubectl keeps its cache there.
        "env": [{ "name": "HOME", "value": "/tmp" }],
        "resources": runner.resources.as_ref().unwrap_or(&workload.resources).with_memory_request(),
        "securityContext": workload.container_security_context,
        "volumeMounts": [{ "name": "tmp", "mountPath": "/tmp" }],
    });
    let pull_secrets: Vec<Value> = values.images.pull_secrets.iter().map(|name| json!({ "name": name })).collect();
    let spec = json!({
        "automountServiceAccountToken": true,
        "enableServiceLinks": false,
        "restartPolicy": "Never",
        "priorityClassName": workload.priority_class,
        "securityContext": workload.pod_security_context,
        "imagePullSecrets": pull_secrets,
        "nodeSelector": workload.placement.node_selector,
        "tolerations": workload.placement.tolerations,
        "affinity": workload.placement.affinity,
        "containers": [container],
        "volumes": [{ "name": "tmp", "emptyDir": {} }],
    });
    let mut pod = json!({ "metadata": { "labels": pod_labels, "annotations": pod_annotations }, "spec": spec });
    for part in ["metadata", "spec"] {
        if let Value::Object(fields) = &mut pod[part] {
            fields.retain(|_, value| *value != json!([]) && *value != json!({}));
        }
    }
    kube_verdict::drop_nulls(&mut pod);
    let annotations = values.defaults.annotations.clone().unwrap_or_default();
    let (has_own_resources, timeout) = (runner.resources.is_some(), runner.timeout_seconds.map(|seconds| seconds.0));
    Some(ResolvedRunner {
        tool: runner.tool,
        labels,
        annotations,
        pod,
        has_own_resources,
        timeout,
        always_rolls: runner.always_roll,
    })
}
