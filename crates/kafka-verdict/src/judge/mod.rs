//! Rules on the processes of a platform: does each one start, and do they work together?
//!
//! Each folder is a subject, and each rule is named in one file only. That file has the checks of the rule for all kinds of
//! input, and its `faults` or `of_objects` says which of them apply. A fault is an error only if a real process stopped with
//! the example in `rules/`, which a proof starts.

mod auth;
mod combinations;
mod connect;
mod images;
mod jvm;
mod limits;
mod network;
mod operators;
mod pods;
mod probes;
mod quorum;
pub(crate) mod replication;
mod servers;
mod spelling;
mod storage;
mod topics;

use std::collections::HashSet;

use kube_verdict::diff::Id;
use kube_verdict::source::Severity;
use rayon::prelude::*;

use crate::platform::process::{Origin, Process, Program, Vendor};
use crate::platform::{Platform, SERVICE};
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

/// Checks of each process.
const CHECKS: &[Check] = &[
    auth::jaas::faults,
    auth::listeners::faults,
    auth::nodes::faults,
    auth::oauth::faults,
    auth::secrets::faults,
    auth::tls::faults,
    combinations::faults,
    combinations::units::faults,
    connect::flows::faults,
    connect::ignored::faults,
    connect::mirror_maker::faults,
    connect::plugins::faults,
    connect::providers::faults,
    connect::workers::faults,
    images::classes::faults,
    images::edition::faults,
    images::expansion::faults,
    images::logging::faults,
    images::start_script::faults,
    images::tags::faults,
    images::unread::faults,
    jvm::faults,
    limits::messages::faults,
    limits::order::faults,
    limits::refused::faults,
    limits::sessions::faults,
    network::advertised::faults,
    network::bootstrap::faults,
    network::busy_ports::faults,
    network::closed_ports::faults,
    network::dns::faults,
    network::listeners::faults,
    network::outside::faults,
    network::policies::faults,
    network::urls::faults,
    pods::disruption::faults,
    pods::references::faults,
    pods::shutdown::faults,
    pods::spread::faults,
    pods::start_order::faults,
    pods::unschedulable::faults,
    pods::user::faults,
    probes::failing::faults,
    probes::http::faults,
    probes::programs::faults,
    probes::timing::faults,
    quorum::cluster_id::faults,
    quorum::node_ids::faults,
    quorum::size::faults,
    quorum::voters::faults,
    quorum::zookeeper::faults,
    replication::brokers::faults,
    replication::copies::faults,
    replication::racks::faults,
    servers::grammar::faults,
    servers::ksql::faults,
    servers::registry::faults,
    storage::files::faults,
    storage::permissions::faults,
    storage::persistence::faults,
    storage::sharing::faults,
    storage::space::faults,
    topics::cleanup::faults,
    topics::retention::faults,
];

type Look = for<'o> fn(&Platform<'o>) -> Vec<Fault<'o>>;

/// Checks of objects without a process.
const LOOKS: &[Look] = &[
    auth::acls::of_objects,
    connect::of_objects,
    network::client_apps::of_objects,
    network::closed_ports::of_objects,
    network::outside::of_objects,
    network::policies::of_objects,
    network::selectors::of_objects,
    operators::cfk::of_objects,
    operators::strimzi_clusters::of_objects,
    operators::strimzi_ignored::of_objects,
    pods::disruption::of_objects,
    pods::references::of_objects,
    quorum::size::of_objects,
    quorum::zookeeper::of_objects,
    topics::of_objects,
];

/// Returns all mistakes in a platform.
pub fn faults<'o>(platform: &Platform<'o>) -> Vec<Fault<'o>> {
    // With node pools, the resource of Strimzi has only the properties.
    let running = platform.processes.iter().filter(|one| one.replicas > 0 || one.origin == Origin::Operator);
    let processes = Vec::from_iter(running.clone());
    let of_processes = processes.par_iter().flat_map_iter(|one| CHECKS.iter().flat_map(|check| check(one, platform)));
    let mut faults: Vec<Fault> = of_processes.chain(LOOKS.par_iter().flat_map_iter(|look| look(platform))).collect();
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
    crate::dialect::keys::name_keys(platform, &mut faults);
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

/// Runs a check if it applies.
fn when<'o>(applies: bool, check: impl FnOnce() -> Option<Fault<'o>>) -> Option<Fault<'o>> {
    if applies { check() } else { None }
}

/// Returns the faults that some checks have found.
fn found<const N: usize>(results: [Option<Fault<'_>>; N]) -> Vec<Fault<'_>> {
    results.into_iter().flatten().collect()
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

    fn is_container(&self) -> bool {
        self.origin == Origin::Container
    }

    /// True for a service of a Compose file.
    fn is_in_compose(&self) -> bool {
        !self.pod[SERVICE].is_null()
    }

    /// True for a workload of Kubernetes, or the resource from which an operator makes one.
    fn has_pods(&self) -> bool {
        self.is_in_cluster() || self.origin == Origin::Operator
    }

    /// True for a container with an image of Confluent or Apache, whose start scripts are known.
    fn has_known_image(&self) -> bool {
        self.is_container() && self.vendor != Vendor::Other
    }

    /// True for a broker or a controller whose listeners and quorum no operator adds.
    fn is_node(&self) -> bool {
        self.program == Program::Kafka && self.origin != Origin::Operator
    }

    fn is_kafka_client(&self) -> bool {
        !matches!(self.program, Program::Kafka | Program::ZooKeeper)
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
