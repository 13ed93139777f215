//! Compares the security, retention and durability of a release's nodes with those of their new pods. The plan compares files, and
//! names each difference as a risk. Its Job then asks the brokers, because scripts and variables can set what no file shows.

use std::collections::{BTreeMap, BTreeSet};

use indexmap::IndexMap;
use kafka_verdict::properties::read;
use kafka_verdict::property::{Server, Version, find};
use kube_verdict::source::excerpt;

use crate::manifest::json::text;
use crate::model::resolved::{Node, Pool, of_kafka};
use crate::model::task::{BrokerSettings, Comparison, Setting};
use crate::plan::draft::State;
use crate::plan::format::Risk;

const SECURITY: &str = "changed-security";
const RETENTION: &str = "changed-retention";
const DURABILITY: &str = "changed-durability";

/// A value that is set, and that only the pod knows. The Job has the same word.
const HIDDEN: &str = "(hidden)";

const AUTHORIZER: &str = "authorizer.class.name";
const PROTOCOLS: &str = "listener.security.protocol.map";
const RACK: &str = "broker.rack";

/// The properties that controllers enforce too, by their risk.
const OF_ALL_NODES: [(&str, &str); 2] = [
    (
        SECURITY,
        "authorizer.class.name create.topic.policy.class.name alter.config.policy.class.name delete.topic.enable",
    ),
    (DURABILITY, "default.replication.factor unclean.leader.election.enable"),
];

/// The same for those of brokers alone.
const OF_BROKERS: [(&str, &str); 3] = [
    (SECURITY, "listener.security.protocol.map auto.create.topics.enable"),
    (
        RETENTION,
        "log.retention.bytes log.cleanup.policy log.cleaner.enable log.cleaner.delete.retention.ms log.cleaner.min.compaction.lag.ms \
         log.cleaner.max.compaction.lag.ms log.message.timestamp.type offsets.retention.minutes transactional.id.expiration.ms \
         remote.log.storage.system.enable log.local.retention.ms log.local.retention.bytes",
    ),
    (DURABILITY, "min.insync.replicas log.flush.interval.messages log.flush.interval.ms"),
];

/// Brokers list these properties only if they are set, and hide their values. So they get no default here.
const OF_AUTHORIZER: [&str; 2] = ["super.users", "allow.everyone.if.no.acl.found"];

/// The properties with which brokers create their own topics. Kafka's defaults need three brokers.
const OF_INTERNAL_TOPICS: [&str; 3] =
    ["offsets.topic.replication.factor", "transaction.state.log.replication.factor", "transaction.state.log.min.isr"];

/// The properties of a node. `None` for a value that only its pod knows.
type Properties = IndexMap<String, Option<String>>;

/// The properties of each StatefulSet of a release, by its name.
pub(super) type OfStatefulSets = BTreeMap<String, Properties>;

/// Returns what the Job compares, and the risks that the files show.
pub(super) fn compare(release: &OfStatefulSets, state: &State, accepted: &[String]) -> (Comparison, Vec<Risk>) {
    let mut comparison = Comparison { groups: Vec::new(), accepted: accepted.to_vec() };
    let (mut risks, brokers) = (Vec::new(), state.platform.cluster.brokers().count());
    for pool in &state.platform.cluster.pools {
        let Some(old) = release.get(&pool.stateful_set) else { continue };
        let mut differences = BTreeSet::new();
        for node in &pool.nodes {
            let new = rendered(state, pool, node);
            let mut settings =
                Sides { old, new: &new, version: of_kafka(state.kafka_version()) }.settings(node, brokers);
            for setting in &mut settings {
                if let Some(sentence) = difference(setting) {
                    differences.insert((setting.risk, sentence));
                } else if setting.old == HIDDEN {
                    // No risk has named it, so the Job must find the new value.
                    setting.old.clone_from(&setting.wanted);
                }
            }
            match comparison.groups.last_mut().filter(|group| group.settings == settings) {
                _ if !node.roles.is_broker => {}
                Some(group) => group.brokers.push(node.id),
                None => comparison.groups.push(BrokerSettings { brokers: vec![node.id], settings }),
            }
        }
        let object = format!("statefulset.apps/{}", pool.stateful_set);
        let risk = |(rule, sentence): (&str, String)| Risk {
            rule: rule.to_owned(),
            object: object.clone(),
            sentence,
            handled: false,
        };
        risks.extend(differences.into_iter().map(risk));
    }
    (comparison, risks)
}

/// Returns the properties that the new pod of a node gets.
fn rendered(state: &State, pool: &Pool, node: &Node) -> Properties {
    let name = format!("{}-config", pool.stateful_set);
    let maps = state.checked.objects().iter().filter(|object| object.kind() == "ConfigMap" && object.name() == name);
    let own = format!("broker-{}", node.id);
    let files = maps.flat_map(|map| {
        ["pod", "controller", "server", &own].map(|file| text(&map.value, &format!("/data/{file}.properties")))
    });
    let entries = files.flat_map(read).map(|entry| (entry.name, Some(entry.value).filter(|value| value != "{zone}")));
    entries.chain(pool.workload.config_from_secrets.keys().map(|name| (name.clone(), None))).collect()
}

/// Returns the sentence of the risk, if a setting changes.
fn difference(Setting { properties, old, wanted, exact, .. }: &Setting) -> Option<String> {
    let is_off = |value: &str| ["", "false", "none"].iter().any(|word| value.eq_ignore_ascii_case(word));
    let may_be_same = |hidden: &str, other: &str| hidden == HIDDEN && !other.is_empty();
    // A listener that nobody serves any more lets nobody in.
    let has_same_protocols = properties.contains_key(PROTOCOLS)
        && wanted.split(',').all(|listener| old.split(',').any(|other| other.eq_ignore_ascii_case(listener)));
    let is_respelled = old.eq_ignore_ascii_case(wanted) || is_off(old) && is_off(wanted);
    if old == wanted
        || is_respelled && !exact
        || has_same_protocols
        || may_be_same(old, wanted)
        || may_be_same(wanted, old)
    {
        return None;
    }
    let shown = |value: &str| match value {
        "" => "unset".to_owned(),
        HIDDEN => "set".to_owned(),
        _ => format!("`{}`", excerpt(value)),
    };
    Some(format!("`{}` is {} in the release, and will be {}", properties.keys().next()?, shown(old), shown(wanted)))
}

/// The properties of one node, before and after.
struct Sides<'a> {
    old: &'a Properties,
    new: &'a Properties,
    /// The version of Kafka whose defaults count.
    version: Version,
}

impl Sides<'_> {
    fn settings(&self, node: &Node, brokers: usize) -> Vec<Setting> {
        let tables = OF_ALL_NODES.iter().chain(OF_BROKERS.iter().filter(|_| node.roles.is_broker));
        let mut all: Vec<Setting> = tables
            .flat_map(|(risk, names)| names.split_whitespace().map(|name| self.setting(risk, [(name, 1)])))
            .collect();
        if [self.old, self.new]
            .iter()
            .any(|side| side.get(AUTHORIZER).is_some_and(|class| class.as_deref() != Some("")))
        {
            all.extend(OF_AUTHORIZER.map(|name| self.setting(SECURITY, [(name, 1)])));
        }
        if node.roles.is_broker {
            let units =
                [("log.retention.ms", 1), ("log.retention.minutes", 60_000), ("log.retention.hours", 3_600_000)];
            all.push(self.setting(RETENTION, units));
            let in_force = OF_INTERNAL_TOPICS.into_iter().filter(|name| brokers >= 3 || self.old.contains_key(*name));
            all.extend(in_force.map(|name| self.setting(DURABILITY, [(name, 1)])));
            // Brokers that get their first rack lose nothing.
            let rack = self.setting(DURABILITY, [(RACK, 1)]);
            all.extend((!rack.old.is_empty() || rack.wanted != HIDDEN).then_some(rack));
            all.extend(self.of_listeners());
        }
        all
    }

    /// Returns who may connect to each listener of brokers, and as which principal.
    fn of_listeners(&self) -> Vec<Setting> {
        let value = |name: &str| self.new.get(name).cloned().flatten().unwrap_or_default().to_lowercase();
        let (protocols, of_controllers) = (value(PROTOCOLS), value("controller.listener.names"));
        let listeners = protocols.split(',').filter_map(|entry| entry.split_once(':'));
        let mut all = Vec::new();
        for (listener, protocol) in listeners.filter(|(name, _)| !of_controllers.split(',').any(|other| other == *name))
        {
            let mut names = vec!["principal.builder.class"];
            if protocol.contains("ssl") {
                names.extend([
                    "ssl.client.auth",
                    "ssl.principal.mapping.rules",
                    "ssl.enabled.protocols",
                    "ssl.cipher.suites",
                ]);
            }
            if protocol.contains("sasl") {
                names.extend(["sasl.enabled.mechanisms", "plain.sasl.server.callback.handler.class"]);
            }
            for name in names {
                let own = format!("listener.name.{listener}.{name}");
                // With SASL, Kafka asks for certificates only if the listener itself says so.
                let inherited = (protocol != "sasl_ssl" || name != "ssl.client.auth").then_some(name);
                all.push(self.setting(SECURITY, [own.as_str()].into_iter().chain(inherited).map(|name| (name, 1))));
            }
        }
        all
    }

    fn setting<'n>(&self, risk: &'static str, properties: impl IntoIterator<Item = (&'n str, u64)>) -> Setting {
        let properties: IndexMap<String, u64> =
            properties.into_iter().map(|(name, factor)| (name.to_owned(), factor)).collect();
        let [old, wanted] = [self.old, self.new].map(|side| self.effective(side, &properties));
        let exact = properties.keys().any(|name| is_exact(name));
        Setting { risk, properties, old, wanted, exact }
    }

    /// Returns the value of the first property that is set, or else Kafka's default of the last one.
    fn effective(&self, side: &Properties, properties: &IndexMap<String, u64>) -> String {
        let set =
            properties.iter().find_map(|(name, factor)| Some((side.get(name)?.as_deref().unwrap_or(HIDDEN), *factor)));
        let default = || {
            let (name, factor) = properties
                .last()
                .filter(|(name, _)| !name.starts_with("listener.name.") && !OF_AUTHORIZER.contains(&name.as_str()))?;
            Some((find(Server::Broker, self.version, name)?.default?, *factor))
        };
        let Some((value, factor)) = set.or_else(default) else { return String::new() };
        if properties.contains_key("super.users") {
            // A comma is part of a principal's name.
            sorted(value, &[';'])
        } else if properties.keys().any(|name| is_exact(name)) {
            value.trim().to_owned()
        } else {
            canonical(value, factor)
        }
    }
}

/// True if Kafka minds the case of a property's value, and the order of what stands between its commas.
fn is_exact(property: &str) -> bool {
    ["super.users", ".rules", ".class", ".class.name", RACK].iter().any(|end| property.ends_with(end))
}

fn sorted(list: &str, separators: &[char]) -> String {
    let items: BTreeSet<&str> = list.split(separators).map(str::trim).filter(|item| !item.is_empty()).collect();
    Vec::from_iter(items).join(&separators[0].to_string())
}

/// Returns a number in its smallest unit, or a list in order. The Job writes values in the same way.
fn canonical(value: &str, factor: u64) -> String {
    match value.trim().parse::<i64>() {
        Ok(number) if number < 0 => number.to_string(),
        Ok(number) => (i128::from(number) * i128::from(factor)).to_string(),
        Err(_) => sorted(value, &[',', ';']),
    }
}
