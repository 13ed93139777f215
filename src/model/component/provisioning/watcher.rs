//! The Deployment that applies what starts no Job: a revert, and a new password in a Secret. It also compares Kafka with the
//! values, for `cpgen status`.
//!
//! Its pod is replaced with every change of a state. A running pod might never see values that were reverted before the
//! kubelet updated its files, and `kubectl rollout status` would have nothing to wait for.

use kube_verdict::source::Findings;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use serde_json::{Map, Value, json};

use super::super::derived::{add_program, program_files, program_plan, program_workload, single_strategy};
use super::job::{Job, LOGINS, program_name};
use super::{COMPONENT, index};
use crate::model::part::resources::Resources;
use crate::model::part::workload::Workload;
use crate::model::resolved::{
    Context, DEPLOYMENT, Files, Instance, InstancePlan, Kafka, SecretFiles, TemplateObject, check_resources, env,
};
use crate::model::wiring::state_topics;

/// The pod that watches the mounted state and Secrets. All settings that are not here are those of the Jobs.
#[derive(Clone, Debug, PartialEq, Deserialize, Serialize, JsonSchema)]
#[serde(default, deny_unknown_fields, rename_all = "camelCase")]
pub struct Watcher {
    /// Deploy it. `false`: a revert and a new password take effect only when a Job runs, and `restartOnFailure` has
    /// no effect.
    pub enabled: bool,
    /// Deploy it also if the values declare no topic, user or the like, so that `cpgen status` learns of Deny ACLs, quotas
    /// and dynamic properties.
    pub always: bool,
    /// CPU and memory.
    pub resources: Resources,
}

impl Default for Watcher {
    fn default() -> Watcher {
        Watcher { enabled: true, always: false, resources: Resources::of("100m", "512Mi") }
    }
}

/// `app.kubernetes.io/component` of the watcher.
pub const ROLE: &str = "watcher";

/// This file exists while all is applied.
const READY: &str = "/tmp/ready";

/// The most files of Secrets and ConfigMaps in one pod. With more, the Deployment may be too large for client-side apply.
const MOST_FILES: usize = 800;

/// Above so many files, client-side apply fails. The users of one team, or of the platform itself, cannot be divided.
const TOO_MANY_FILES: usize = 2400;

/// The bytes of heap that a watcher with `MOST_FILES` needs.
const NEEDED_HEAP: u64 = 192 << 20;

/// A larger heap leaves so many bytes for Java itself, and as headroom.
const BESIDE_HEAP: u64 = 320 << 20;

/// Returns the watcher. Teams with very many users are divided among several.
pub fn instances(context: &Context, kafka: &Kafka, jobs: &[Job], findings: &mut Findings) -> Vec<Instance> {
    let own = &context.values.provisioning.watcher;
    if !own.enabled {
        return Vec::new();
    }
    check_resources(context, &["provisioning", "watcher", "resources"], &own.resources, findings);
    if jobs.iter().any(|job| job.parts.len() + job.secrets.count() > TOO_MANY_FILES) {
        let sentence = "the watcher mounts so many passwords that it may be too large for client-side apply";
        let fix = "use `kubectl apply --server-side`, divide the users among teams, or set `enabled: false`";
        context.warning(findings, "large-watcher", &["provisioning", "watcher"], sentence, fix);
    }
    let mut all = Vec::new();
    let mut rest = jobs;
    while !rest.is_empty() {
        let mut files = 0;
        let fits = |job: &&Job| {
            files += job.parts.len() + job.secrets.count();
            files <= MOST_FILES
        };
        let (some, others) = rest.split_at(rest.iter().take_while(fits).count().max(1));
        let name = if all.is_empty() { ROLE.to_owned() } else { format!("{ROLE}-{}", all.len() + 1) };
        let stores = all.is_empty().then(|| env(STATE_TOPICS, stores(context)));
        all.push(instance(context, kafka, &name, some, stores));
        rest = others;
    }
    all
}

/// The variable that has [`stores`].
pub(crate) const STATE_TOPICS: &str = "CPGEN_STORES";

/// Returns `COMPONENT=TOPIC` for the topics in which components keep their state. Only the first watcher gets them, and
/// inspects what belongs to no team.
fn stores(context: &Context) -> String {
    let pairs = state_topics(context).into_iter().map(|(component, topic)| format!("{component}={topic}"));
    Vec::from_iter(pairs).join(" ").replace('$', "$$")
}

fn instance(context: &Context, kafka: &Kafka, name: &str, jobs: &[Job], stores: Option<Value>) -> Instance {
    let resources = context.values.provisioning.watcher.resources.clone();
    let workload = Workload { resources, heap: None, ..program_workload(context) };
    let base = program_plan(context, &COMPONENT, ROLE, &workload);
    let mut plan = InstancePlan { cluster: Some(name), update_strategy: single_strategy(), ..base };
    plan.env.extend(stores);
    // Java itself needs much of a small container.
    plan.java.heap.percent = 50;
    let room = workload.resources.memory().unwrap_or_default().saturating_sub(BESIDE_HEAP);
    plan.java.heap.at_most = plan.java.heap.at_most.min(room.max(NEEDED_HEAP));
    let mut instance = Instance::new(context, &plan);
    instance.service_account = jobs[0].instance.service_account.clone();
    instance.readiness_probe = json!({
        "exec": { "command": ["test", "-e", READY] }, "periodSeconds": 2, "timeoutSeconds": 5, "failureThreshold": 1,
    });
    add_program(&mut instance, program_name(context), false);
    let mut config = program_files(&plan, kafka, &mut instance);
    for (file, login) in jobs.iter().flat_map(|job| &job.logins) {
        config.properties(file, login);
    }
    // The missing Secret of one team must not stop the others.
    SecretFiles::optional(LOGINS, jobs.iter().map(|job| &job.secrets)).mount("logins", &mut instance.storage);
    let parts = jobs.iter().flat_map(|job| job.parts.iter().map(|part| (job.team.unwrap_or("_platform"), part)));
    let sources = parts.map(|(folder, part)| {
        json!({ "name": part.config_map, "items": [{ "key": part.file, "path": format!("{folder}/{}", part.file) }] })
    });
    index::mount(context, &mut instance, sources);
    // The Jobs have reported all mistakes in these settings.
    instance.add_files(context, &plan, config, Files::default(), &mut Findings::default());
    share_agent(&mut instance, &jobs[0].instance);
    rename_config(&mut instance);
    let deployment = instance.object(DEPLOYMENT, Map::new());
    instance.objects.push(TemplateObject { args: vec!["--watch", READY], ..deployment });
    instance
}

/// Mounts the jar that reloads certificates from the ConfigMap of a Job.
fn share_agent(instance: &mut Instance, job: &Instance) {
    instance.objects.retain(|object| object.template != "configmap-agent.yaml");
    for volume in instance.storage.volumes.iter_mut().filter(|volume| volume["name"] == "tls-agent") {
        volume["configMap"]["name"] = format!("{}-tls-agent", job.name).into();
    }
}

/// A team may be called `watcher` too. Its ConfigMaps have suffixes, so the watcher's has none.
fn rename_config(instance: &mut Instance) {
    for object in &mut instance.objects {
        object.name.clone_from(&instance.name);
        object.template = "configmap-watcher.yaml";
        object.file = object.template.to_owned();
    }
    for volume in instance.storage.volumes.iter_mut().filter(|volume| volume["name"] == "config") {
        volume["configMap"]["name"] = instance.name.as_str().into();
    }
}
