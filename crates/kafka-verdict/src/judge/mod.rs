//! Rules on the processes of a platform: does each one start, and do they work together?
//!
//! Each rule is a function that returns [`Fault`]s. [`faults`] gives it every process. A fault is an error only if a real
//! process stopped with the example in `rules/`, which a proof starts.

mod access;
mod acls;
mod addresses;
mod advertised;
mod classes;
mod clients;
mod combinations;
mod confluent;
mod connectors;
mod disks;
mod files;
mod flags;
mod flows;
mod folders;
mod handlers;
mod ids;
mod ignored;
mod images;
mod java;
mod listeners;
mod login;
mod memory;
mod mirrors;
mod numbers;
mod operators;
mod passwords;
mod peers;
mod placement;
mod pods;
mod policies;
mod ports;
mod probes;
mod quorum;
mod references;
mod releases;
pub(crate) mod replicas;
mod retention;
mod runtime;
mod scheduling;
mod selectors;
mod services;
mod sessions;
mod shutdown;
mod statements;
mod strimzi;
mod supplies;
mod tokens;
mod topics;
mod transforms;
mod units;
mod visitors;
mod volumes;
mod workers;
mod zookeeper;

use std::collections::HashSet;

use kube_verdict::diff::Id;
use kube_verdict::source::Severity;

use crate::platform::Platform;
use crate::platform::process::{Origin, Process, Program};
use crate::property::{self, Mistake, Server, Version};

/// The part of an object that has the fault.
#[derive(Clone, Debug, PartialEq)]
pub enum At {
    /// A property of the process.
    Property(String),
    /// A variable of its container.
    Variable(String),
    /// A field of its container: `resources`.
    Container(&'static str),
    /// A field of its pods: `terminationGracePeriodSeconds`.
    Pod(&'static str),
    /// The whole object.
    Object,
}

/// A mistake in a platform, and where its author can correct it.
#[derive(Clone, Debug)]
pub struct Fault<'o> {
    /// The object.
    pub id: &'o Id,
    /// The program in it. `None` if the object has none.
    pub program: Option<Program>,
    /// The part of the object.
    pub at: At,
    /// The rule, the sentence and the fix.
    pub mistake: Mistake,
}

type Check = for<'o> fn(&Process<'o>, &Platform<'o>) -> Vec<Fault<'o>>;

const CHECKS: &[Check] = &[
    listeners::faults,
    addresses::faults,
    quorum::faults,
    ids::faults,
    replicas::faults,
    volumes::faults,
    numbers::faults,
    login::faults,
    classes::faults,
    java::faults,
    clients::faults,
    images::faults,
    files::faults,
    zookeeper::faults,
    ports::faults,
    probes::faults,
    pods::faults,
    shutdown::faults,
    placement::faults,
    retention::faults,
    peers::faults,
    access::faults,
    tokens::faults,
    ignored::faults,
    passwords::faults,
    sessions::faults,
    advertised::faults,
    disks::faults,
    handlers::faults,
    references::faults,
    releases::faults,
    scheduling::faults,
    services::faults,
    statements::faults,
    units::faults,
    folders::faults,
    mirrors::faults,
    combinations::faults,
];

type Look = for<'o> fn(&Platform<'o>) -> Vec<Fault<'o>>;

/// Checks of objects without a process.
const LOOKS: &[Look] = &[
    topics::of_objects,
    operators::of_objects,
    ports::of_objects,
    selectors::of_objects,
    connectors::of_objects,
    pods::autoscalers,
    acls::of_objects,
    visitors::of_objects,
    strimzi::of_objects,
    confluent::of_objects,
    policies::of_objects,
    references::of_objects,
];

/// Returns all mistakes in a platform.
pub fn faults<'o>(platform: &Platform<'o>) -> Vec<Fault<'o>> {
    // With node pools, the resource of Strimzi has only the properties.
    let running = platform.processes.iter().filter(|one| one.replicas > 0 || one.origin == Origin::Operator);
    let mut faults: Vec<Fault> =
        running.clone().flat_map(|one| CHECKS.iter().flat_map(|check| check(one, platform))).collect();
    faults.extend(LOOKS.iter().flat_map(|look| look(platform)));
    if faults.is_empty() {
        return faults;
    }
    combinations::remove_covered(&mut faults);
    // Controllers often have the settings of their brokers too.
    let controllers = running.clone().filter(|one| one.is_controller() && !one.is_broker());
    let controllers: HashSet<*const Id> = controllers.map(|one| std::ptr::from_ref(one.id)).collect();
    let is_controller = |fault: &Fault| controllers.contains(&std::ptr::from_ref(fault.id));
    let of_others: HashSet<(&str, String)> = faults
        .iter()
        .filter(|one| !is_controller(one))
        .map(|one| (one.mistake.rule, one.mistake.sentence.clone()))
        .collect();
    faults.retain(|one| !is_controller(one) || !of_others.contains(&(one.mistake.rule, one.mistake.sentence.clone())));
    // Two clients can find the same mistake of a broker.
    let mut seen = HashSet::new();
    faults.retain(|one| seen.insert((std::ptr::from_ref(one.id), one.mistake.rule, format!("{:?}", one.at))));
    faults
}

pub(crate) fn mistake(
    severity: Severity,
    rule: &'static str,
    sentence: impl Into<String>,
    fix: impl Into<String>,
) -> Mistake {
    Mistake { rule, severity, sentence: sentence.into(), fix: fix.into(), is_secret: false }
}

/// A mistake in an object without a process.
fn warning<'o>(id: &'o Id, rule: &'static str, at: At, sentence: String, fix: impl Into<String>) -> Fault<'o> {
    Fault { id, program: None, at, mistake: mistake(Severity::Warning, rule, sentence, fix) }
}

/// True for a text that a pod, a shell or a person still completes.
fn is_unknown(text: &str) -> bool {
    text.contains(['{', '$', '<'])
}

impl<'o> Process<'o> {
    fn fault(&self, at: At, mistake: Mistake) -> Fault<'o> {
        Fault { id: self.id, program: Some(self.program), at, mistake }
    }

    /// A property with which the process does not start.
    fn stops(
        &self,
        rule: &'static str,
        property: &str,
        sentence: impl Into<String>,
        fix: impl Into<String>,
    ) -> Fault<'o> {
        self.fault(At::Property(property.to_owned()), mistake(Severity::Error, rule, sentence, fix))
    }

    /// A property that does harm later.
    fn harms(
        &self,
        rule: &'static str,
        property: &str,
        sentence: impl Into<String>,
        fix: impl Into<String>,
    ) -> Fault<'o> {
        self.warns(rule, At::Property(property.to_owned()), sentence, fix)
    }

    /// Something else than a property that does harm.
    fn warns(&self, rule: &'static str, at: At, sentence: impl Into<String>, fix: impl Into<String>) -> Fault<'o> {
        self.fault(at, mistake(Severity::Warning, rule, sentence, fix))
    }

    /// Confluent's images also take the settings of their reporter from variables without `KAFKA_`.
    fn has_reporter_variables(&self) -> bool {
        self.variables.keys().any(|name| name.starts_with("CONFLUENT_METRICS_"))
    }

    /// The value of a property that is a whole number.
    fn number(&self, property: &str) -> Option<i64> {
        self.get(property)?.parse().ok()
    }

    /// The number that counts for a property of brokers: its value, or the default of Kafka if nothing else can set it.
    fn number_or_default(&self, name: &str) -> Option<i64> {
        if self.get(name).is_some() || !self.knows_defaults() {
            return self.number(name);
        }
        property::find(Server::Broker, self.version().unwrap_or(Version::NEWEST), name)?.default?.parse().ok()
    }
}
