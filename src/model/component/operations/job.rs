//! The Job of one task.

use kube_verdict::source::Findings;
use serde_json::{Value, json};

use super::{COMPONENT, backup, scale_guard};
use crate::model::component::derived::{
    OPERATION, add_operations, add_stage_job, check_program, operation, program_files, program_login, program_plan,
    program_workload,
};
use crate::model::part::lines::Feature;
use crate::model::part::version::PlatformVersion;
use crate::model::resolved::{Context, Files, Instance, InstancePlan, STAGE_ROLE};
use crate::model::task::{Leaving, Task};

/// Platforms that share an external Kafka must share the lock too.
pub(crate) const RECORD_TOPIC: &str = "__cpgen-operations";

/// True if the image of this version can run the Jobs.
pub(crate) fn runs_on(version: &PlatformVersion) -> bool {
    version.has(Feature::OperationClients)
}

/// Returns the Job with its files. `stage` is `None` for that of `kafka.rebalance`. `others` are the instances of the platform.
pub fn instance(
    context: &Context,
    task: &Task,
    stage: Option<&str>,
    others: &[Instance],
    findings: &mut Findings,
) -> Option<Instance> {
    let Some(kafka) = &context.facts.brokers else {
        let fix = "enable kafka, or set external.kafka.bootstrap";
        context.error(findings, "missing-kafka", &["kafka", "rebalance"], "there is no Kafka to rebalance", fix);
        return None;
    };
    let workload = program_workload(context);
    check_program(context, &workload, Feature::OperationClients, "the Job", findings);
    let (role, name) = if stage.is_some() { (STAGE_ROLE, task.name()) } else { ("rebalance", "rebalance") };
    let plan = InstancePlan { cluster: Some(name), ..program_plan(context, &COMPONENT, role, &workload) };
    let mut instance = Instance::new(context, &plan);
    add_operations(&mut instance);
    let mut operation = describe(context, task);
    operation["stage"] = json!(stage);
    if matches!(task, Task::Drain(_) | Task::Release(_) | Task::Cancel) {
        operation["guard"] = json!(scale_guard::admit(context, &mut instance));
    }
    if let Task::Backup(class) = task {
        operation["backup"] = backup::prepare(context, class.as_deref(), others, &mut instance);
    }
    let mut config = program_files(&plan, kafka, &mut instance);
    if matches!(task, Task::Release(_)) && context.facts.controllers.is_some() {
        let mut login = program_login(&workload, kafka);
        context.values.kraft.equip(&mut login, &mut instance);
        config.properties("client.properties", &login);
    }
    config.text(OPERATION, format!("{operation}\n"));
    let mut live = Files::default();
    live.text("throttle", format!("{}\n", context.values.kafka.rebalance.throttle.count()));
    instance.add_files(context, &plan, config, live, findings);
    add_stage_job(&mut instance, &plan, task);
    Some(instance)
}

/// Returns what the program reads.
fn describe(context: &Context, task: &Task) -> Value {
    let own = &context.values.kafka;
    let nothing = Leaving::default();
    let (kind, leaving) = match task {
        Task::Balance => ("move", &nothing),
        Task::Drain(leaving) => ("move", leaving),
        Task::Release(leaving) => ("release", leaving),
        _ => (task.name(), &nothing),
    };
    let brokers = || context.facts.cluster.brokers();
    let mut operation = operation(context, kind);
    operation["brokers"] = brokers().map(|node| node.id).filter(|id| !leaving.brokers.contains(id)).collect();
    match task {
        Task::Health => {
            let listeners = context.values.kraft.listeners.keys();
            if listeners.len() > 1 {
                operation["listeners"] = listeners.map(|name| name.to_uppercase()).collect();
            }
        }
        Task::Compare(comparison) => {
            operation["takeover"] = json!(comparison.groups);
            operation["accepted"] = json!(comparison.accepted);
        }
        Task::Backup(_) | Task::Mirror(..) => {}
        // One of them is down when it starts.
        Task::Refill => (operation["brokers"], operation["record"]) = (json!([]), RECORD_TOPIC.into()),
        Task::Idle(listeners) => {
            operation["listeners"] = listeners.iter().map(|name| name.to_uppercase()).collect();
            operation["hosts"] = brokers().map(|node| node.host.as_str()).collect();
            operation["jolokiaPort"] = own.roll_gate.port.0.into();
        }
        Task::DryRun | Task::Balance | Task::Drain(_) | Task::Release(_) | Task::Cancel | Task::Replicate(_) => {
            operation["record"] = RECORD_TOPIC.into();
            operation["remaining"] = json!(leaving.remaining);
            operation["goal"] = json!({
                "leaving": leaving.brokers,
                "leavingDisks": leaving.disks,
                "excludedTopics": own.rebalance.excluded_topics,
            });
        }
    }
    if let Task::Replicate(goal) = task {
        operation["replication"] = json!(goal);
    }
    operation
}
