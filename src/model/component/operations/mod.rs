//! The Jobs that check a running cluster or move its replicas: those of plans, and that of `kafka.rebalance`. Their pods
//! have the settings of `provisioning`.

mod backup;
mod job;
mod scale_guard;

use kube_verdict::source::Findings;
use serde_json::{Map, Value, json};

use super::derived::{CLIENT, check_throttle, job_limits};
use super::{Component, License};
use crate::model::resolved::{Context, Instance, TemplateObject};
use crate::model::task::Task;

pub(crate) use backup::{BACKUP, BACKUP_OF, Backup};
pub(crate) use job::runs_on;
pub(crate) use scale_guard::guard;

pub(crate) use job::RECORD_TOPIC;

/// The entry in the list of components. It has no section in the values.
pub const COMPONENT: Component = Component {
    name: "operations",
    key: "operations",
    title: "Operations",
    server: None,
    client_prefixes: CLIENT,
    has_clusters: false,
    clients: &[],
    license: License::Never,
    // cp-helm-charts has no such Job. Its name follows its pattern.
    chart_name: "cp-operations",
    chart_ports: &[],
    shared_templates: "configmap configmap-agent configmap-guard configmap-live configmap-program cronjob job serviceaccount",
    interfaces: None,
    resolve,
};

/// Returns the Job of `kafka.rebalance`, and its CronJob.
fn resolve(context: &Context, findings: &mut Findings) -> Vec<Instance> {
    let own = &context.values.kafka.rebalance;
    if !own.enabled {
        return Vec::new();
    }
    check_throttle(context, &["kafka", "rebalance", "throttle"], &own.throttle, findings);
    if context.values.is_self_balancing() {
        let sentence =
            "Self-Balancing moves the partitions of this cluster, and the Job would refuse to work against it";
        let fix = "remove it, or set `confluent.balancer.enable: false` in kafka.config";
        context.error(findings, "two-balancers", &["kafka", "rebalance", "enabled"], sentence, fix);
    }
    let Some(mut instance) = job::instance(context, &Task::Balance, None, &[], findings) else { return Vec::new() };
    if !own.schedule.0.is_empty() {
        instance.objects.push(cron_job(&instance, &own.schedule.0));
    }
    vec![instance]
}

/// Gives a Job a token, and a Role with these rules.
fn allow(job: &mut Instance, rules: Value) {
    job.mount_token = true;
    job.objects.push(job.object("role.yaml", Map::from_iter([("rules".to_owned(), rules)])));
    job.objects.push(job.object("rolebinding.yaml", Map::new()));
}

fn cron_job(instance: &Instance, schedule: &str) -> TemplateObject {
    let mut fields = job_limits();
    fields.insert("schedule".into(), schedule.into());
    fields.insert("suspend".into(), false.into());
    fields.insert("jobLabels".into(), json!(instance.pod_labels));
    instance.object("cronjob.yaml", fields)
}

/// Returns the Job that a plan adds to a stage.
pub(crate) fn planned(
    context: &Context,
    task: &Task,
    stage: &str,
    others: &[Instance],
    findings: &mut Findings,
) -> Option<Instance> {
    let mut instance = job::instance(context, task, Some(stage), others, findings)?;
    if matches!(task, Task::Backup(_)) {
        backup::outlive_its_node(&mut instance);
    }
    Some(instance)
}
