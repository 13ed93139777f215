//! The pods that look at both sides of a mirror: the one that measures it, and the Jobs of a failover. They have the settings of
//! `provisioning`.

use kube_verdict::source::Findings;
use serde_json::{Value, json};

use super::derived::{
    CLIENT, add_program, add_stage_job, check_program, measuring_plan, measuring_workload, program_files,
    program_login, program_plan, program_workload,
};
use super::{Component, License};
use crate::model::mirror::{Names, connector_names, listed};
use crate::model::part::lines::Feature;
use crate::model::resolved::{Context, DEPLOYMENT, Files, Instance, InstancePlan, STAGE_ROLE, SecretFiles};
use crate::model::task::{MirrorStep, Task};

/// The entry in the list of components. It has no section in the values.
pub const COMPONENT: Component = Component {
    name: "mirroring",
    key: "mirroring",
    title: "Mirroring",
    server: None,
    client_prefixes: CLIENT,
    has_clusters: false,
    clients: &[],
    license: License::Never,
    // cp-helm-charts has no such pod. Its name follows its pattern.
    chart_name: "cp-mirroring",
    chart_ports: &[],
    shared_templates: "configmap configmap-agent configmap-program deployment job service serviceaccount",
    interfaces: None,
    resolve,
};

/// The prefix of the properties for the source.
const SOURCE: &[&str] = &["source."];

/// Returns a pod for each running mirror of a platform with monitoring.
fn resolve(context: &Context, findings: &mut Findings) -> Vec<Instance> {
    let monitoring = &context.values.monitoring;
    let is_measured = monitoring.enabled || monitoring.lag.enabled;
    let running = context.values.mirrors.iter().filter(|(_, mirror)| is_measured && mirror.is_running());
    let one = |name: &String| {
        let workload = measuring_workload(context);
        let plan = InstancePlan { cluster: Some(name), ..measuring_plan(context, &COMPONENT, &workload) };
        let mut instance = instance(context, &plan, name, json!({ "step": "measure" }), findings)?;
        instance.add_objects(&plan, DEPLOYMENT);
        Some(instance)
    };
    running.map(|(name, _)| name).filter_map(one).collect()
}

/// Returns the Job of a stage.
pub(crate) fn job(
    context: &Context,
    name: &str,
    step: MirrorStep,
    stage: &str,
    findings: &mut Findings,
) -> Option<Instance> {
    let workload = program_workload(context);
    let mut work = json!(step);
    let task = Task::Mirror(name.to_owned(), step);
    let cluster = Some(task.name());
    let plan = InstancePlan { cluster, ..program_plan(context, &COMPONENT, STAGE_ROLE, &workload) };
    work["stage"] = stage.into();
    let mut instance = instance(context, &plan, name, work, findings)?;
    add_stage_job(&mut instance, &plan, &task);
    Some(instance)
}

/// Returns the pod with its files. `work` says what the program does, and gets the facts of the mirror.
fn instance(
    context: &Context,
    plan: &InstancePlan,
    name: &str,
    mut work: Value,
    findings: &mut Findings,
) -> Option<Instance> {
    let (values, kafka) = (context.values, context.facts.brokers.as_ref()?);
    let mirror = values.mirrors.get(name)?;
    // The program serves its metrics without an exporter.
    let shared = program_workload(context);
    check_program(context, &shared, Feature::OperationClients, "the program for mirrors", findings);
    let mut instance = Instance::new(context, plan);
    let program = format!("{}-program", instance.name);
    add_program(&mut instance, program, true);
    let mut config = program_files(plan, kafka, &mut instance);
    let (mut login, source) = (program_login(plan.workload, kafka), mirror.source.security());
    login.set("source.bootstrap.servers", &mirror.source.bootstrap);
    source.properties(SOURCE, &mut login);
    source.equip(SOURCE, &mut instance);
    config.properties("client.properties", &login);

    let (topics, groups) = (Names::of_topics(values, mirror), Names::of_groups(mirror));
    let facts = json!({
        "format": 1,
        "name": name,
        "platform": values.name.0,
        "topics": { "included": topics.included, "excluded": topics.excluded },
        "groups": { "included": groups.included, "excluded": groups.excluded },
        "connectors": connector_names(name),
        "rpoSeconds": mirror.rpo_seconds.0,
    });
    work.as_object_mut()?.extend(facts.as_object()?.clone());
    if plan.role == STAGE_ROLE {
        work["listed"] = listed(values, mirror).into();
    }
    let (_, server) = context.facts.connect.iter().find(|(own, _)| own == mirror.cluster().unwrap_or("connect"))?;
    let mut logins = SecretFiles::new("/etc/cpgen/logins");
    work["connect"] = server.for_program(&mut logins);
    logins.mount("logins", &mut instance.storage);
    config.text("mirror.json", format!("{work}\n"));
    let checked = program_plan(context, &COMPONENT, plan.role, &shared);
    instance.add_files(context, &checked, config, Files::default(), findings);
    Some(instance)
}
