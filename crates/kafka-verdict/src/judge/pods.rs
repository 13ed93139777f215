//! Settings of pods that harm Kafka: how Kubernetes places, stops and replaces them.

use kube_verdict::pod::items;
use kube_verdict::source::Severity;
use serde_json::Value;

use super::volumes::{folders, mount};
use super::{At, Fault, mistake};
use crate::change::words::quoted;
use crate::platform::process::{Process, Program, Vendor};
use crate::platform::{Platform, texts};
use crate::property::{Server, Type, Version, find};

pub fn faults<'o>(process: &Process<'o>, platform: &Platform<'o>) -> Vec<Fault<'o>> {
    if !process.is_in_cluster() {
        return Vec::new();
    }
    let rules = [
        grace(process),
        links(process, platform),
        affinity(process),
        claim(process),
        replacement(process),
        tag(process),
    ];
    rules.into_iter().flatten().chain(secrets(process)).collect()
}

pub fn keeps_data(process: &Process) -> bool {
    matches!(process.program, Program::Kafka | Program::ZooKeeper)
}

fn grace<'o>(process: &Process<'o>) -> Option<Fault<'o>> {
    const CONTROLLED: &str = "controlled.shutdown.enable";
    let is_off = process.get(CONTROLLED).is_some_and(|text| text.eq_ignore_ascii_case("false"));
    if is_off && process.is_broker() && process.replicas > 1 {
        let sentence = "a broker that stops does not hand over its partitions, so that clients wait for them";
        return Some(process.harms("short-grace", CONTROLLED, sentence, "remove it"));
    }
    const FIELD: &str = "terminationGracePeriodSeconds";
    let seconds = process.pod.get(FIELD)?.as_i64().filter(|seconds| process.is_broker() && *seconds < 30)?;
    let sentence = format!(
        "Kubernetes kills the broker after {seconds} seconds, before it has closed its logs and handed over its partitions"
    );
    Some(process.warns("short-grace", At::Pod(FIELD), sentence, "give it 120 or more"))
}

/// Kubernetes describes each Service in variables, and the images read some of them as their own.
fn links<'o>(process: &Process<'o>, platform: &Platform<'o>) -> Option<Fault<'o>> {
    let (service, variable) = match process.program {
        Program::Kafka => ("kafka", "KAFKA_PORT"),
        Program::SchemaRegistry => ("schema-registry", "SCHEMA_REGISTRY_PORT"),
        Program::RestProxy => ("kafka-rest", "KAFKA_REST_PORT"),
        _ => return None,
    };
    let is_off = process.pod.get("enableServiceLinks").and_then(Value::as_bool) == Some(false);
    if is_off
        || process.vendor != Vendor::Confluent
        || process.variables.contains_key(variable)
        || !process.runs_image()
    {
        return None;
    }
    let has_address = |value: &Value| value.pointer("/spec/clusterIP").and_then(Value::as_str) != Some("None");
    platform.service(service, process.namespace()).filter(|value| has_address(value))?;
    let sentence =
        format!("Service {service} puts `{variable}` into the pod, and the image stops with `port is deprecated`");
    Some(process.warns(
        "service-links",
        At::Pod("enableServiceLinks"),
        sentence,
        "set `enableServiceLinks: false`, or rename the Service",
    ))
}

/// Finds rules that should keep pods apart, and select others.
fn affinity<'o>(process: &Process<'o>) -> Option<Fault<'o>> {
    let rules = process.pod.pointer("/affinity/podAntiAffinity")?;
    let required = items(rules, "requiredDuringSchedulingIgnoredDuringExecution");
    let preferred =
        items(rules, "preferredDuringSchedulingIgnoredDuringExecution").filter_map(|one| one.get("podAffinityTerm"));
    let mut terms = required.chain(preferred).peekable();
    terms.peek()?;
    let own: Vec<(&str, &str)> = process.labels().collect();
    let selects_own = |term: &Value| {
        let selector = term.get("labelSelector").unwrap_or(&Value::Null);
        let of_expression = |one: &Value| {
            let text = |field: &str| one.get(field).and_then(Value::as_str).unwrap_or_default();
            let value = own.iter().find(|(key, _)| *key == text("key")).map(|(_, value)| *value);
            match text("operator") {
                "In" => value.is_some_and(|value| items(one, "values").any(|one| one.as_str() == Some(value))),
                "Exists" => value.is_some(),
                _ => true,
            }
        };
        texts(selector.get("matchLabels")).all(|pair| own.contains(&pair))
            && items(selector, "matchExpressions").all(of_expression)
    };
    let is_wrong = process.replicas > 1 && keeps_data(process) && !terms.any(selects_own);
    is_wrong.then(|| {
        let sentence = "the anti-affinity selects other pods than these, so that all of them may run on one node";
        process.warns(
            "anti-affinity",
            At::Pod("affinity"),
            sentence,
            "write the labels of the pod template into `labelSelector`",
        )
    })
}

/// Returns the claim with the data of a process, if the pods have no claims of their own.
fn shared(process: &Process) -> Option<String> {
    let claims =
        items(process.pod, "volumes").filter_map(|one| one.pointer("/persistentVolumeClaim/claimName")?.as_str());
    let claims: Vec<&str> = claims.collect();
    // Without `log.dirs`, the image has a folder of its own.
    let usual = ["/var/lib/kafka/data".to_owned()];
    let own = folders(process);
    let own = if own.is_empty() { &usual[..] } else { &own };
    let found = own.iter().filter_map(|folder| mount(process, folder)?.claim.clone());
    found.into_iter().find(|claim| claims.contains(&claim.as_str()))
}

/// Finds pods that share one disk.
fn claim<'o>(process: &Process<'o>) -> Option<Fault<'o>> {
    let claim = shared(process).filter(|_| process.replicas > 1 && keeps_data(process))?;
    let sentence = format!(
        "all {} pods write to the disk of claim {}, and only one of them can lock it",
        process.replicas,
        quoted(&claim)
    );
    Some(process.warns(
        "shared-disk",
        At::Pod("volumes"),
        sentence,
        "use a StatefulSet with `volumeClaimTemplates`, which gives each pod its own disk",
    ))
}

/// A Deployment starts the new pod while the old one still uses the disk.
fn replacement<'o>(process: &Process<'o>) -> Option<Fault<'o>> {
    let is_rolling = process.value.pointer("/spec/strategy/type").and_then(Value::as_str) != Some("Recreate");
    let claim = shared(process);
    let is_wrong = process.id.kind == "Deployment"
        && process.replicas == 1
        && is_rolling
        && keeps_data(process)
        && claim.is_some();
    is_wrong.then(|| {
        let sentence = "an update starts the new pod before the old one has released the disk, and never ends";
        process.warns(
            "rolling-deployment",
            At::Object,
            sentence,
            "set `strategy: { type: Recreate }`, or use a StatefulSet",
        )
    })
}

fn tag<'o>(process: &Process<'o>) -> Option<Fault<'o>> {
    let image = process.container.get("image")?.as_str().filter(|_| keeps_data(process))?;
    let name = image.rsplit('/').next()?;
    let is_floating = !image.contains('@') && name.split_once(':').is_none_or(|(_, tag)| tag == "latest");
    is_floating.then(|| {
        let sentence = format!(
            "{} is another version whenever a node pulls it, and Kafka cannot go back to an older one",
            quoted(image)
        );
        process.warns(
            "floating-version",
            At::Container("image"),
            sentence,
            "name a version: `confluentinc/cp-kafka:8.3.2`",
        )
    })
}

/// Finds passwords that everybody can read who may read the manifests.
fn secrets<'o>(process: &Process<'o>) -> Option<Fault<'o>> {
    let server = match process.program {
        Program::Kafka => Server::Broker,
        Program::Connect => Server::Connect,
        Program::SchemaRegistry => Server::SchemaRegistry,
        Program::RestProxy => Server::RestProxy,
        Program::Ksql => Server::Ksql,
        Program::ControlCenter => Server::ControlCenter,
        Program::ZooKeeper | Program::Client => return None,
    };
    // A look into the tables takes longer than all other rules together.
    let may_be_one = |name: &str| ["jaas", "key", "secret", "token"].iter().any(|word| name.contains(word));
    let is_secret = |name: &str, value: &str| {
        let is_login = !name.ends_with("sasl.jaas.config") || value.contains("assword=");
        let is_password = || {
            let kind = || find(server, Version::NEWEST, name).map(|property| property.kind);
            name.ends_with("password") || may_be_one(name) && kind() == Some(Type::Password)
        };
        let is_placeholder = ["", "dummy", "none", "unused"].contains(&value.trim()) || value.contains(['{', '$']);
        is_login && !is_placeholder && is_password()
    };
    let (name, _) = process.properties.iter().find(|(name, value)| is_secret(name, value))?;
    let sentence = format!("{} is a secret, and everybody can read it here", quoted(name));
    let mut fault = process.harms(
        "secret-in-config",
        name,
        sentence,
        "put it into a Secret, and take it from there with `valueFrom.secretKeyRef`",
    );
    fault.mistake.is_secret = true;
    Some(fault)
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

/// Finds autoscalers that add and remove brokers, which does not move partitions.
pub fn autoscalers<'o>(platform: &Platform<'o>) -> Vec<Fault<'o>> {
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

/// Judges how many pods may be evicted at once.
pub fn budgets<'o>(platform: &Platform<'o>) -> Vec<Fault<'o>> {
    let budgets = platform.objects.iter().filter(|(id, _)| id.kind == "PodDisruptionBudget");
    budgets
        .filter_map(|(id, value)| {
            let selected: Vec<(&str, &str)> = texts(value.pointer("/spec/selector/matchLabels")).collect();
            let is_selected = |one: &&Process| {
                one.id.namespace == id.namespace
                    && keeps_data(one)
                    && selected.iter().all(|pair| one.labels().any(|own| own == *pair))
            };
            let processes: Vec<&Process> = platform.processes.iter().take(1000).filter(is_selected).collect();
            let process = processes.first()?;
            // The pools of one cluster can share a budget.
            let pools =
                || processes.iter().filter(|one| one.program == process.program && one.cluster() == process.cluster());
            let pods = |is_counted: fn(&Process) -> bool| {
                pools().filter(|one| is_counted(one)).map(|one| one.replicas).fold(0, i64::saturating_add)
            };
            let (all, members) = (pods(|_| true), pods(|one| !one.is_broker() || one.is_controller()));
            if selected.is_empty() || all <= 1 {
                return None;
            }
            let most =
                number(value, "maxUnavailable", all).or_else(|| Some(all - number(value, "minAvailable", all)?))?;
            let is_quorum = members > 1;
            let (sentence, fix) = if most <= 0 {
                ("no pod may ever be evicted, so that nodes cannot be drained".to_owned(), "set `maxUnavailable: 1`")
            } else if is_quorum && most > (members - 1) / 2 {
                (
                    format!("{most} of {members} members may go at once, and the rest is not a majority"),
                    "set `maxUnavailable: 1`",
                )
            } else if !is_quorum && most > 1 {
                (
                    format!("{most} brokers may go at once, with all replicas of some partitions"),
                    "set `maxUnavailable: 1`",
                )
            } else {
                return None;
            };
            let at = At::Object;
            Some(Fault { id, program: None, at, mistake: mistake(Severity::Warning, "eviction-budget", sentence, fix) })
        })
        .collect()
}
