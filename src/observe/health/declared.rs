//! Is Kafka as the values say? The watchers find out, and this words their findings.

use std::collections::BTreeMap;

use kube_verdict::source::{counted, shell_word};
use serde::Serialize;
use serde_json::Value;

use super::kafka::Kafka;
use super::{Findings, Kind, Problem, drift, tls};
use crate::observe::limits::TRANSACTION_SECONDS;
use crate::observe::read::watcher::{Found, Inspection};
use crate::observe::roll::state_topics;
use crate::observe::source::Source;
use crate::observe::{Fact, Observation, Reason, pod};

const CHECK: &str = "Kafka against the values";
const GROUPS: &str = "consumer groups";
const NO_WATCHER: &str = "no watcher runs; `provisioning.watcher.always` starts one";

/// Below so many bytes a second, a move hardly keeps up with the writes.
const SLOWEST_THROTTLE: u64 = 100 * 1024;

pub fn judge(observation: &Observation, inspections: &BTreeMap<String, Fact<Inspection>>, findings: &mut Findings) {
    if inspections.is_empty() {
        findings.skip(CHECK, NO_WATCHER);
    }
    let mut known = inspections.values().filter_map(Fact::known);
    if !known.any(|inspection| inspection.groups.is_some() || inspection.unchecked.contains_key(GROUPS)) {
        let otherwise = if inspections.is_empty() { NO_WATCHER } else { "the watcher has not inspected them" };
        let reason = inspections
            .values()
            .find_map(|inspection| inspection.why().cloned().or_else(|| inspection.known()?.why_unchecked(CHECK)));
        findings.miss(GROUPS, &reason.unwrap_or(Reason::RuledOut(otherwise.to_owned())));
    }
    for (watcher, inspection) in inspections {
        let Some(inspection) = findings.wanted(CHECK, inspection) else { continue };
        for check in inspection.unchecked.keys() {
            inspection.why_unchecked(check).iter().for_each(|reason| findings.miss(check, reason));
        }
        let log = format!("kubectl logs -n {} {watcher} --tail=50", observation.namespace);
        findings.seen_in(inspection.source());
        for found in &inspection.found {
            let Some((is_broken, finding)) = worded(observation, found, inspection) else { continue };
            findings.add(is_broken, if finding.next.is_empty() { finding.next(&log) } else { finding });
        }
        for (kind, count) in &inspection.omitted {
            let subject = counted(*count, "further finding");
            findings.warning(
                Problem::new(kind_of(kind), &subject, format!("the watcher omits these of the kind {kind}")).next(&log),
            );
        }
    }
}

/// How old the facts of the watchers are.
#[derive(Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct WatcherState {
    /// That of the oldest inspection.
    pub age_seconds: u64,
    /// How often they try an unchanged password.
    pub password_seconds: Option<u64>,
}

impl WatcherState {
    pub(super) fn new(inspections: &BTreeMap<String, Fact<Inspection>>) -> Option<WatcherState> {
        let oldest = inspections.values().filter_map(Fact::known).max_by_key(|inspection| inspection.age_seconds)?;
        Some(WatcherState { age_seconds: oldest.age_seconds, password_seconds: oldest.password_seconds })
    }
}

/// Returns where the throttles and cordons have been read.
pub fn source_of_settings(observation: &Observation) -> Source {
    let mut inspections =
        observation.surroundings.iter().flat_map(|around| around.inspections.values()).filter_map(Fact::known);
    inspections
        .find(|inspection| inspection.settings.is_some())
        .map_or(Source::current("Kafka's metadata"), Inspection::source)
}

/// A newer watcher may have kinds that this cpgen lacks.
fn kind_of(name: &str) -> Kind {
    serde_json::from_value(Value::from(name)).unwrap_or(Kind::DeclaredDiffers)
}

/// Returns the sentence that removes the properties of a text such as `a=1, b=2`.
fn removal(observation: &Observation, entity: &str, text: &str) -> String {
    let is_property = |name: &&str| {
        !name.is_empty() && name.chars().all(|letter| letter.is_ascii_alphanumeric() || "._-".contains(letter))
    };
    let properties = Vec::from_iter(
        text.split(", ")
            .filter_map(|pair| pair.split(['=', ' ']).next().filter(|_| pair.contains('=')))
            .filter(is_property),
    );
    match properties.is_empty() || entity.contains('`') {
        true => "Unless it is intended, remove it with `kafka-configs --alter --delete-config`.".to_owned(),
        false => format!(
            "Unless it is intended, remove it: `{}`.",
            tool(observation, "kafka-configs", &format!("--alter {entity} --delete-config {}", properties.join(",")))
        ),
    }
}

/// Returns a finding, and true if it is a problem.
fn worded(observation: &Observation, found: &Found, inspection: &Inspection) -> Option<(bool, Problem)> {
    let Found { r#type, name, text, .. } = found;
    let kind = kind_of(&found.kind);
    let subject = if name == "*" { format!("every {type}") } else { format!("{type} {name}") };
    let finding = |what: &str| Problem::new(kind, &subject, what).cause(text);
    let describe = |entity: &str| tool(observation, "kafka-configs", &format!("--describe {entity}"));
    let topic = format!("--topic {}", shell_word(name));
    let of_topic = || describe(&topic);
    let drift = |what: &str| {
        let problem = finding(what).cause(&text.replacen("it would", "in a repair, it would", 1));
        drift::advised(observation, inspection, found, problem)
    };
    let describe_group =
        || tool(observation, "kafka-consumer-groups", &format!("--describe --group {}", shell_word(name)));
    Some(match kind {
        Kind::DeclaredMissing if r#type == "user" => (true, drift("lacks its declared password or ACLs")),
        Kind::DeclaredMissing => (true, drift("declared, but missing")),
        Kind::StateMissing if !state_topics::is_lost(observation, found, inspection) => return None,
        Kind::StateMissing => {
            let problem =
                Problem::new(kind, &format!("topic {name}"), format!("missing, and {type} keeps its state there"));
            (true, problem.fix(state_topics::EXPORT).next(tool(observation, "kafka-topics", "--list")))
        }
        Kind::StateExpires => {
            let command =
                tool(observation, "kafka-configs", &format!("--alter {topic} --add-config cleanup.policy=compact"));
            let fix = &format!("Compact it instead: `{command}`. Records that have expired are lost.");
            (true, finding("holds state, but deletes old records").fix(fix).next(of_topic()))
        }
        Kind::CertificateUntrusted => (true, tls::unverifiable(observation, text)),
        Kind::DenyAcl => {
            let fix = "A Deny wins over every Allow. Unless it is intended, remove it with `kafka-acls --remove`.";
            let list = tool(observation, "kafka-acls", &format!("--list --principal {}", shell_word(name)));
            (false, finding("has a Deny ACL that the values lack").fix(fix).next(list))
        }
        Kind::ClientQuota => {
            let types = Vec::from_iter(r#type.split('+').map(|one| match one {
                "user" => "--entity-type users",
                "ip" => "--entity-type ips",
                _ => "--entity-type clients",
            }));
            let names = name.splitn(types.len(), '+').map(|name| match name {
                "*" => "--entity-default".to_owned(),
                name => format!("--entity-name {}", shell_word(name)),
            });
            let entity =
                Vec::from_iter(types.iter().zip(names).map(|(r#type, name)| format!("{type} {name}"))).join(" ");
            (
                false,
                finding("has a quota that the values lack")
                    .fix(&removal(observation, &entity, text))
                    .next(describe(&types.join(" "))),
            )
        }
        Kind::BrokerSetting => {
            let entity =
                if name == "*" { "--broker-defaults".to_owned() } else { format!("--broker {}", shell_word(name)) };
            (
                false,
                finding("a dynamic property overrides the values")
                    .fix(&removal(observation, &entity, text))
                    .next(describe(&entity)),
            )
        }
        Kind::TopicSetting => (
            false,
            finding("has a property that refuses or loses records")
                .fix(&removal(observation, &topic, text))
                .next(of_topic()),
        ),
        Kind::OpenTransaction => {
            let what = format!("open for more than {TRANSACTION_SECONDS} s, so `read_committed` consumers wait");
            let fix = "Start its producer again, which aborts it, or wait for its timeout.";
            let arguments = format!("describe --transactional-id {}", shell_word(name));
            (false, finding(&what).fix(fix).next(tool(observation, "kafka-transactions", &arguments)))
        }
        Kind::GroupStuck => {
            let fix = "Look at the log of its application: it may hang, or fail on the same record again and again.";
            (false, finding("has members and a growing lag, but does not commit").fix(fix).next(describe_group()))
        }
        Kind::GroupRebalancing => {
            let fix = "Look at the log of its application. A member leaves if it crashes, or if a batch takes longer than `max.poll.interval.ms`.";
            (false, finding("rebalances again and again").fix(fix).next(describe_group()))
        }
        _ => (false, drift("differs from the values")),
    })
}

/// Warns of throttles that no move needs, or that let no move end.
pub fn throttles(observation: &Observation, kafka: &Kafka, has_running_job: bool, findings: &mut Findings) {
    let (Fact::Known(throttles), Fact::Known(moving)) = (&kafka.throttles, &kafka.moving) else { return };
    // Nothing reports a move between two disks, but such a throttle slows no follower either.
    for throttle in throttles.iter().filter(|throttle| throttle.property.contains("throttled")) {
        let Ok(rate) = throttle.value.parse::<u64>() else {
            continue;
        };
        let text = match moving {
            0 if !has_running_job => "throttles replication, although no partition moves",
            1.. if rate < SLOWEST_THROTTLE => "throttles a move so much that it may never end",
            _ => continue,
        };
        let (subject, entity) = match throttle.broker {
            Some(id) => (format!("broker {id}"), format!("--broker {id}")),
            None => ("every broker".to_owned(), "--broker-defaults".to_owned()),
        };
        let warning = Problem::new(Kind::Throttle, &subject, text).cause(&format!("{}={rate}", throttle.property));
        let fix =
            &format!("A replica that falls behind may not catch up. {}", removal(observation, &entity, &warning.cause));
        let describe = tool(observation, "kafka-configs", &format!("--describe {entity}"));
        findings.warning(warning.fix(fix).next(describe));
    }
}

/// Returns the command that runs one of Kafka's tools in a broker, with the login of the brokers. Empty if there is no broker.
pub(super) fn tool(observation: &Observation, name: &str, arguments: &str) -> String {
    let brokers = observation.servers().filter(|pod| pod::component(pod) == "kafka");
    let Some(broker) = brokers.min_by_key(|pod| !pod::is_ready(pod)) else { return String::new() };
    let login = observation.tool_login.as_deref().unwrap_or("--bootstrap-server localhost:9091");
    format!("kubectl exec -n {} {} -- {name} {login} {arguments}", observation.namespace, pod::name(broker))
}
