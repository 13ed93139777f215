//! Jobs, and pods that run a program of `java/`.

use kube_verdict::source::Findings;
use serde_json::{Map, Value, json};

use crate::model::part::image::Image;
use crate::model::part::lines::{BRIDGE, Feature};
use crate::model::part::resources::HeapRule;
use crate::model::part::workload::{Exporter, Workload};
use crate::model::resolved::jars::Jar;
use crate::model::resolved::{
    Component, Context, Files, Handler, Instance, InstancePlan, JOB, Java, Kafka, METRICS, Node, Properties,
    TemplateObject,
};
use crate::model::task::Task;

/// How often Kubernetes repeats a run that failed. It waits longer each time, up to six minutes.
const RETRIES: u32 = 6;
/// Seconds after which Kubernetes deletes a Job that has ended, with its log.
const KEPT_SECONDS: u32 = 86400;

/// The exit code with which a program refuses its task. Another try would end the same way.
const REFUSED: u32 = 2;

/// Returns the fields of all Jobs.
pub fn job_limits() -> Map<String, Value> {
    Map::from_iter([
        ("backoffLimit".into(), RETRIES.into()),
        ("ttlSecondsAfterFinished".into(), KEPT_SECONDS.into()),
        ("activeDeadlineSeconds".into(), Value::Null),
        ("podFailurePolicy".into(), Value::Null),
    ])
}

/// The deadline of a Job that only waits for a condition. The page of a stage waits two hours for a rolling update, and two
/// more for the Job.
pub(crate) const CHECK_SECONDS: u32 = 4 * 3600;

/// Makes the Job of an instance run again after every change of its content.
pub fn run_on_change(instance: &mut Instance) {
    let Some(job) = instance.objects.iter_mut().find(|object| object.template == JOB) else { return };
    job.fields.extend(job_limits());
    for (name, value) in [
        ("cpgen.dev/run", "on-change"),
        // Argo CD runs it with every sync, and does not miss it when it is gone.
        ("argocd.argoproj.io/hook", "Sync"),
        ("argocd.argoproj.io/hook-delete-policy", "BeforeHookCreation"),
    ] {
        job.annotations.entry(name.to_string()).or_insert_with(|| value.to_string());
    }
}

/// Like [`run_on_change`], for a Job that stays with its log, so that the next apply does not start it again. It is no hook
/// of Argo CD, because a hook counts for no health and holds back the next sync.
pub(crate) fn run_once(instance: &mut Instance, deadline_seconds: Option<u32>) {
    // A Job without a deadline may have to restore service, so it waits for its Secrets.
    if deadline_seconds.is_some() {
        instance.fail_without_secrets();
    }
    let Some(job) = instance.objects.iter_mut().find(|object| object.template == JOB) else { return };
    job.fields.extend(job_limits());
    job.fields.insert("ttlSecondsAfterFinished".into(), Value::Null);
    job.fields.insert("activeDeadlineSeconds".into(), deadline_seconds.into());
    job.annotations.entry("cpgen.dev/run".to_owned()).or_insert_with(|| "on-change".to_owned());
}

/// Adds the Job of a program that may run for long, and ends for good when it refuses its task.
pub(crate) fn add_stage_job(instance: &mut Instance, plan: &InstancePlan, task: &Task) {
    instance.restart_policy = Some("Never");
    instance.add_objects(plan, JOB);
    let has_deadline = task.only_checks() && !task.reads_all_records();
    if task.only_checks() && !has_deadline {
        instance.fail_without_secrets();
    }
    run_once(instance, has_deadline.then_some(CHECK_SECONDS));
    let policy = json!({ "rules": [
        { "action": "Ignore", "onPodConditions": [{ "type": "DisruptionTarget", "status": "True" }] },
        { "action": "FailJob", "onExitCodes": { "operator": "In", "values": [REFUSED] } },
    ] });
    if let Some(job) = instance.objects.iter_mut().find(|object| object.template == JOB) {
        job.fields.insert("podFailurePolicy".into(), policy);
    }
}

/// Returns the settings of a pod whose program serves metrics.
pub(crate) fn measuring_workload(context: &Context) -> Workload {
    let own = &context.values.monitoring.lag;
    let exporter = Exporter { enabled: true, port: own.port, ..Exporter::default() };
    Workload { resources: own.resources.clone(), heap: None, exporter, ..program_workload(context) }
}

/// Returns the plan for that pod.
pub(crate) fn measuring_plan<'a>(
    context: &Context,
    component: &'static Component,
    workload: &'a Workload,
) -> InstancePlan<'a> {
    InstancePlan {
        probes: [Handler::Tcp(METRICS), Handler::Tcp(METRICS), Handler::Tcp(METRICS)],
        // Two pods would count everything twice.
        update_strategy: super::single_strategy(),
        ..program_plan(context, component, "monitor", workload)
    }
}

/// Returns the settings of pods that run the program in `java/`: those of `provisioning`, and the image that the nodes have
/// already.
pub fn program_workload(context: &Context) -> Workload {
    let brokers = &context.values.kafka;
    let mut workload = context.values.provisioning.workload();
    let is_retired = workload.version.is_some() && brokers.image.is_retired();
    if workload.image == Image::default() && brokers.enabled && !is_retired {
        workload.image = brokers.image.clone();
    }
    workload.version = workload.version.or_else(|| brokers.version.clone().filter(|_| brokers.enabled));
    workload
}

/// Returns the plan for a pod that runs a program in Kafka's image.
pub fn program_plan<'a>(
    context: &Context,
    component: &'static Component,
    role: &'static str,
    workload: &'a Workload,
) -> InstancePlan<'a> {
    let version = context.version(&workload.version);
    InstancePlan {
        component,
        section: vec!["provisioning"],
        role,
        cluster: None,
        workload,
        repository: context.kafka_image(),
        tag: version.0.clone(),
        java: Java { prefix: "KAFKA", heap: HeapRule { percent: 70, at_most: 1 << 30 }, log4j2: version.has_log4j2() },
        ports: Vec::new(),
        probes: [Handler::None, Handler::None, Handler::None],
        env: Vec::new(),
        update_strategy: Value::Null,
    }
}

/// Reports an image whose Kafka is older than the program needs for `task`.
pub fn check_program(context: &Context, workload: &Workload, needed: Feature, task: &str, findings: &mut Findings) {
    let version = context.version(&workload.version);
    if !version.has(needed) {
        let first = needed.first();
        let sentence =
            format!("{task} needs Kafka's clients of Confluent Platform {first} or later, not {}", version.0);
        let fix = format!("set it to `{BRIDGE}`, also for older brokers");
        context.error(findings, "provisioning-version", &["provisioning", "version"], sentence, fix);
    }
}

/// Mounts the ConfigMap `name` with the jar of the instance's component. Its owner also renders it.
pub fn add_program(instance: &mut Instance, name: String, is_owner: bool) {
    mount_program(instance, name, instance.component, is_owner);
}

/// Gives a Job its own ConfigMaps with the jars of `dev.cpgen.Operate`.
pub fn add_operations(instance: &mut Instance) {
    mount_program(instance, format!("{}-program", instance.name), "operations", true);
}

/// Mounts the jar in a folder of `templates/`, and beside it its further parts.
pub(super) fn mount_program(instance: &mut Instance, name: String, folder: &str, is_owner: bool) {
    let config_map = |key: &str, folder: &str| {
        let mut files = Files::default();
        files.file(key, &format!("{folder}/cpgen.jar"));
        instance.config_map("configmap-program.yaml", "program", files)
    };
    let parts = Jar::in_folder(folder).into_iter().flat_map(|jar| jar.parts).map(|part| TemplateObject {
        name: format!("{}-{part}", name.trim_end_matches("-program")),
        file: format!("configmap-{part}.yaml"),
        ..config_map(&format!("{part}.jar"), part)
    });
    let main = TemplateObject { name: name.clone(), ..config_map("cpgen.jar", folder) };
    let maps: Vec<TemplateObject> = std::iter::once(main).chain(parts).collect();
    let sources: Vec<Value> = maps.iter().map(|map| json!({ "configMap": { "name": map.name } })).collect();
    let volume = match &sources[..] {
        [only] => only.clone(),
        _ => json!({ "projected": { "sources": sources } }),
    };
    instance.storage.mount("program", "/etc/cpgen/program", false, volume);
    if is_owner {
        instance.objects.extend(maps);
    }
}

/// The file that tells `dev.cpgen.Operate` what to do.
pub const OPERATION: &str = "operation.json";

/// Returns the fields of that file that all kinds of operations have.
pub fn operation(context: &Context, kind: &str) -> Value {
    let port = context.values.kraft.dialled().1.port.0;
    let address = |node: &Node| (node.id.to_string(), json!(format!("{}:{port}", node.host)));
    // Brokers that still use ZooKeeper cannot ask the controllers.
    let controllers = context.facts.cluster.controllers().filter(|_| !context.facts.metadata.is_in_zookeeper());
    json!({ "format": 1, "kind": kind, "controllers": controllers.map(address).collect::<Map<_, _>>() })
}

/// The prefixes of the program's properties: it is nothing but a client.
pub const CLIENT: &[&str] = &[""];

/// Returns the properties with which the program logs in to Kafka, without those in Secrets.
pub fn program_login(workload: &Workload, kafka: &Kafka) -> Properties {
    let mut properties = Properties::default();
    properties.set("bootstrap.servers", &kafka.bootstrap);
    kafka.security.properties(CLIENT, &mut properties);
    properties.overlay(&workload.config);
    properties
}

/// Returns the files of the program: start script, logging, and its login to Kafka.
pub fn program_files(plan: &InstancePlan, kafka: &Kafka, instance: &mut Instance) -> Files {
    kafka.security.equip(CLIENT, instance);
    let mut config = Files::default();
    config
        .properties("client.properties", &program_login(plan.workload, kafka))
        .file("start.sh", &format!("{}/start.sh", plan.component.name))
        .file("functions.sh", "part/functions.sh")
        .text(plan.java.log4j_file(), plan.java.log4j(&plan.workload.logging));
    config
}
