//! How many pods an update, a drain or an autoscaler may take at once.

use std::collections::HashMap;

use kube_verdict::diff::Id;
use kube_verdict::source::Severity;
use serde_json::Value;

use super::placement::selects;
use super::references::of_kind;
use crate::dialect::cpgen;
use crate::judge::spelling::has_alike_labels;
use crate::judge::storage::disks;
use crate::judge::storage::disks::keeps_data;
use crate::judge::{At, Fault, found, mistake, probes, warning};
use crate::platform::process::{Process, Program};
use crate::platform::{Manifest, Platform, texts};

pub fn faults<'o>(process: &Process<'o>, _: &Platform<'o>) -> Vec<Fault<'o>> {
    if process.is_in_cluster() { found([batch(process), frozen(process)]) } else { Vec::new() }
}

pub fn of_objects<'o>(platform: &Platform<'o>) -> Vec<Fault<'o>> {
    budgets(platform).into_iter().chain(autoscalers(platform)).collect()
}

/// A StatefulSet can replace several pods at once.
fn batch<'o>(process: &Process<'o>) -> Option<Fault<'o>> {
    let most = process.value["spec"]["updateStrategy"]["rollingUpdate"]["maxUnavailable"].as_i64()?;
    (most > 1 && process.replicas > 1 && keeps_data(process)).then(|| {
        let sentence =
            format!("an update stops {most} pods at once, and with them a majority or all copies of some data");
        process.warns("eviction-budget", At::Pod("maxUnavailable"), sentence, "write 1")
    })
}

/// Finds autoscalers that add and remove brokers, which does not move partitions.
fn autoscalers<'o>(platform: &Platform<'o>) -> Vec<Fault<'o>> {
    const KINDS: [&str; 2] = ["HorizontalPodAutoscaler", "ScaledObject"];
    let scalers = platform.objects.iter().filter(|(id, _)| KINDS.contains(&id.kind.as_str()));
    let faults = scalers.filter_map(|(id, value)| {
        let name = value.pointer("/spec/scaleTargetRef/name")?.as_str()?;
        let process = platform.workload(name, &id.namespace).filter(|one| keeps_data(one))?;
        let sentence = format!("it removes pods of {}, and with them the partitions on their disks", process.id.name);
        let fix = "remove it: after each change of the number, partitions must be moved by hand";
        let mistake = mistake(Severity::Warning, "scaled-brokers", sentence, fix);
        Some(Fault { id, program: None, at: At::Pod("scaleTargetRef"), mistake })
    });
    faults.collect()
}

/// Finds updates that reach no pod, or that do not wait for any.
fn frozen<'o>(process: &Process<'o>) -> Option<Fault<'o>> {
    const RULE: &str = "stuck-rollout";
    let spec = &process.value["spec"];
    if spec["updateStrategy"]["rollingUpdate"]["partition"].as_i64() >= Some(process.replicas) {
        let sentence = format!("`partition` leaves all {} pods as they are: no update reaches them", process.replicas);
        return Some(process.warns(RULE, At::Pod("partition"), sentence, "lower it to 0 when the update may go on"));
    }
    // The pods of cpgen have this probe unless somebody has turned it off.
    let asked = ["tcpSocket", "httpGet"].into_iter().find_map(|way| probes::port(process, "readinessProbe", way));
    let asks_exporter =
        asked.is_some() && asked == process.variables.get(cpgen::EXPORTER_PORT).and_then(|port| port.parse().ok());
    let is_blind = cpgen::is_rendered(process) && (process.container.get("readinessProbe").is_none() || asks_exporter);
    (is_blind && disks::keeps_data(process) && process.replicas > 1).then(|| {
        let sentence = "no readiness probe asks the server, so that an update stops the next pod before the last one has caught up";
        process.warns(RULE, At::Pod("readiness"), sentence, "keep the probe of cpgen")
    })
}

/// Returns a number of pods in a budget, which can be a share of all: `50%`.
fn number(budget: &Value, field: &str, all: i64) -> Option<i64> {
    match budget.get("spec")?.get(field)? {
        Value::String(share) => {
            let share = share.strip_suffix('%')?.parse::<i64>().ok()?;
            Some(all.saturating_mul(share).saturating_add(99) / 100)
        }
        number => number.as_i64(),
    }
}

/// Judges how many pods may be evicted at once.
fn budgets<'o>(platform: &Platform<'o>) -> Vec<Fault<'o>> {
    let mut covered: HashMap<&Id, &Id> = HashMap::new();
    let budgets = platform.objects.iter().filter(|(id, _)| id.kind == "PodDisruptionBudget");
    let judge = |(id, value): &Manifest<'o>| {
        let warns = |sentence: String, fix: &str| Some(warning(id, "eviction-budget", At::Object, sentence, fix));
        let selector =
            value.pointer("/spec/selector").filter(|one| one.as_object().is_some_and(|map| !map.is_empty()))?;
        let near =
            platform.processes.iter().take(1000).filter(|one| one.namespace() == id.namespace && one.is_in_cluster());
        let processes: Vec<&Process> = near.clone().filter(|one| selects(selector, one)).collect();
        let Some(process) = processes.iter().find(|one| keeps_data(one)).or(processes.first()) else {
            let labels = selector.get("matchLabels");
            let close = || {
                near.clone().find(|one| has_alike_labels(one, labels)).filter(|_| {
                    !platform.has_pods(id, labels) && texts(labels).all(|(key, _)| !key.starts_with("strimzi"))
                })
            };
            let own = near.clone().find(|one| id.name.trim_end_matches("-pdb") == one.id.name).or_else(close)?;
            if of_kind(platform, &id.kind, &id.namespace).any(|(_, other)| selects(&other["spec"]["selector"], own)) {
                return None;
            }
            let sentence = format!("it does not select the pods of {}, which may all go at once", own.id.name);
            return warns(sentence, "write the labels of the pod template into `selector`");
        };
        if let Some(other) = covered.insert(process.id, id) {
            let sentence =
                format!("{} selects these pods too, and Kubernetes evicts no pod with two budgets", other.name);
            return warns(sentence, "keep one budget for each pod");
        }
        let is_pair = process.replicas == 2 && (process.program == Program::ZooKeeper || process.is_controller());
        let fix = if is_pair { "run three members, with `maxUnavailable: 1`" } else { "set `maxUnavailable: 1`" };
        warns(share(value, process, &processes)?, fix)
    };
    budgets.filter_map(judge).collect()
}

/// Says why a budget lets too many or too few pods go.
fn share(budget: &Value, process: &Process, selected: &[&Process]) -> Option<String> {
    // The pools of one cluster can share a budget.
    let pools = || selected.iter().filter(|one| one.program == process.program && one.cluster() == process.cluster());
    let pods = |is_counted: fn(&Process) -> bool| {
        pools().filter(|one| is_counted(one)).map(|one| one.replicas).fold(0, i64::saturating_add)
    };
    let (all, members) = (pods(|_| true), pods(|one| one.program == Program::ZooKeeper || one.is_controller()));
    let most =
        number(budget, "maxUnavailable", all).or_else(|| all.checked_sub(number(budget, "minAvailable", all)?))?;
    // A single server with data is often kept on its node on purpose.
    if all < 1 || all == 1 && keeps_data(process) {
        None
    } else if most <= 0 {
        Some("no pod may ever be evicted, so that nodes cannot be drained".to_owned())
    } else if members > 1 {
        (most > (members - 1) / 2)
            .then(|| format!("{most} of {members} members may go at once, and the rest is not a majority"))
    } else {
        (most > 1 && keeps_data(process))
            .then(|| format!("{most} brokers may go at once, with all replicas of some partitions"))
    }
}
