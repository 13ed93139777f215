//! `kafka.rollGate.closeBudget`: a node that has fallen behind turns not Ready, so that Kubernetes evicts no other.
//! `templates/part/lag.sh` has the rules.

use kube_verdict::source::Findings;
use serde_json::{Value, json};

use crate::model::part::probe::Probe;
use crate::model::part::workload::Workload;
use crate::model::resolved::{
    CLOSING_ANNOTATION, Component, Context, Files, Handler, Instance, Pool, STATEFUL_SET, probe,
};

/// With three failures in a row, that leaves half of 30 seconds to notice the lag.
const PROBE_SECONDS: u32 = 5;
const PROBE_FAILURES: u32 = 3;
/// The pause between two rounds of lag.sh.
const ROUND_MILLIS: u64 = 3000;

pub fn is_on(context: &Context) -> bool {
    let gate = &context.values.kafka.roll_gate;
    gate.enabled && gate.close_budget
}

/// Adds the scripts, and the pods that share the budget of a component. Clients reach its brokers at `port`.
pub fn add_files(context: &Context, component: &'static Component, port: u32, live: &mut Files) {
    if !is_on(context) {
        return;
    }
    let lines = |pool: &Pool| {
        Vec::from_iter(pool.nodes.iter().map(|node| format!("{}:{port} {}\n", node.host, pool.roles.property())))
    };
    let pods = Vec::from_iter(context.facts.cluster.pools_of(component).flat_map(lines));
    if pods.len() > 1 {
        live.file("budget.sh", "part/budget.sh").file("lag.sh", "part/lag.sh").text("budget", pods.concat());
    }
}

/// Returns the readiness probe of a controller: its port, and then those of the `scripts` that it has. These stand in the pod, because
/// a ConfigMap changes under all controllers at once.
pub fn controller_readiness(context: &Context, settings: &Probe, port: u32, scripts: &[&str]) -> Value {
    let call = |name: &&str| format!(" && {{ [ ! -e /etc/cpgen/live/{name} ] || bash /etc/cpgen/live/{name}; }}");
    let calls = String::from_iter(scripts.iter().chain(is_on(context).then_some(&"budget.sh")).map(call));
    let own = || json!({ "exec": { "command": ["bash", "-c", format!(": <>/dev/tcp/127.0.0.1/{port}{calls}")] } });
    probe(&Probe { handler: Some(settings.handler.clone().unwrap_or_else(own)), ..settings.clone() }, &Handler::None)
}

/// Lets the probe of a finished instance act in time, and tells `cpgen status` and the roller what its readiness means.
pub fn equip(context: &Context, instance: &mut Instance) {
    if !is_on(context) {
        return;
    }
    if instance.readiness_probe["periodSeconds"].as_u64() > Some(PROBE_SECONDS.into()) {
        instance.readiness_probe["periodSeconds"] = PROBE_SECONDS.into();
    }
    for set in instance.objects.iter_mut().filter(|object| object.template == STATEFUL_SET) {
        set.annotations.insert(CLOSING_ANNOTATION.to_owned(), "1".to_owned());
    }
}

/// Warns of a setting of these nodes that keeps their budget open.
pub fn check(context: &Context, section: &[&str], workload: &Workload, findings: &mut Findings) {
    let (budget, readiness) = (&workload.disruption_budget, &workload.probes.readiness);
    let obstacles: [(bool, &[&str]); 5] = [
        (!budget.enabled, &["disruptionBudget", "enabled"]),
        (budget.max_unavailable.0 > 1, &["disruptionBudget", "maxUnavailable"]),
        (!readiness.enabled, &["probes", "readiness", "enabled"]),
        (readiness.handler.is_some(), &["probes", "readiness", "handler"]),
        (readiness.failure_threshold.0 > PROBE_FAILURES, &["probes", "readiness", "failureThreshold"]),
    ];
    for (_, key) in obstacles.into_iter().filter(|(applies, _)| *applies) {
        warn(context, &[section, key].concat(), findings);
    }

    // lag.sh takes a metadata log or a fetcher that rests for a round to be stuck.
    for (property, harmless) in
        [("metadata.max.idle.interval.ms", 1..=ROUND_MILLIS), ("replica.fetch.wait.max.ms", 0..=ROUND_MILLIS)]
    {
        let path = [section, &["config", property]].concat();
        let millis =
            context.tree.get(&path).and_then(|value| value.to_json().to_string().trim_matches('"').parse().ok());
        if millis.is_some_and(|millis| !harmless.contains(&millis)) {
            warn(context, &path, findings);
        }
    }
}

/// Warns that the setting at `path` defeats `closeBudget`, if that is set.
pub fn warn(context: &Context, path: &[&str], findings: &mut Findings) {
    if context.values.kafka.roll_gate.close_budget {
        let sentence = "with this setting, a node that has fallen behind does not close the disruption budget in time";
        context.warning(findings, "open-budget", path, sentence, "remove it, or remove kafka.rollGate.closeBudget");
    }
}
