//! Connect's workers and their connectors.

pub mod config;
pub mod flows;
pub mod ignored;
pub mod mirror_maker;
pub mod plugins;
pub mod providers;
pub mod topics;
pub mod transforms;
pub mod workers;

use std::collections::HashSet;

use crate::dialect::cpgen;
use crate::judge::combinations::units;
use crate::judge::jvm::memory;
use crate::judge::limits::{messages, order, sessions};
use crate::judge::network::{bootstrap, urls};
use crate::judge::replication::{brokers, copies};
use crate::judge::storage::files;
use crate::judge::{At, Fault, combinations, found};
use crate::platform::Platform;
use crate::platform::connector::Connector;
use crate::platform::process::Process;
use flows::Flows;

pub const DEAD_LETTERS: &str = "errors.deadletterqueue.topic.name";
pub const HISTORY: &str = "schema.history.internal.kafka.topic";
pub const CREATION: &str = "topic.creation.default.";

/// Judges each connector by itself, and against its workers and their brokers.
pub fn of_objects<'o>(platform: &Platform<'o>) -> Vec<Fault<'o>> {
    let (mut taken, mut flows) = (HashSet::new(), Flows::new(platform));
    let mut faults = Vec::new();
    for connector in &platform.connectors {
        let worker = connector.worker.map(|at| &platform.processes[at]);
        let mut own = alone(connector, platform);
        own.extend(flows::shared(connector, &mut taken));
        if let Some(worker) = worker {
            own.extend(with_worker(connector, worker, platform));
            own.extend(flows.faults(connector, platform));
        }
        own.extend(combinations::of_connector(connector, worker));
        for fault in &mut own {
            if let (Some(name), At::Property(property)) = (&connector.entry, &fault.at) {
                fault.at = At::Property(cpgen::entry(cpgen::CONNECTORS, name, property));
            }
        }
        faults.extend(own);
    }
    faults
}

fn alone<'o>(connector: &Connector<'o>, platform: &Platform<'o>) -> Vec<Fault<'o>> {
    let process = &connector.process;
    let mut faults = found([
        topics::of_sink(connector),
        config::values(process)
            .or_else(|| config::chain(process))
            .or_else(|| ignored::unlisted(process))
            .or_else(|| config::creation(connector)),
        ignored::direction(connector).or_else(|| ignored::clients(connector)),
        flows::converter(process).or_else(|| ignored::converters(process)),
        ignored::errors(connector),
        topics::tasks(connector, platform),
        order::client(process, &["producer.override.", "consumer.override."]),
        ignored::misspelled(connector),
        config::renamed(connector),
        config::slot(connector),
        topics::names(process),
        flows::keyless(connector, platform),
    ]);
    faults.extend(transforms::faults(connector).into_iter().chain(units::faults(process, platform)));
    faults
}

fn with_worker<'o>(connector: &Connector<'o>, worker: &Process<'o>, platform: &Platform<'o>) -> Vec<Fault<'o>> {
    let process = &connector.process;
    let mut faults = found([
        workers::policy(process, worker).or_else(|| workers::switches(connector, worker)),
        workers::sink_group(connector, worker),
        providers::of_connector(process, worker).or_else(|| providers::form(process, worker)),
        providers::variable(process, worker),
        files::of_connector(process, worker),
        bootstrap::own_client(process, worker, platform),
        urls::urls(process, worker, platform),
        urls::local_database(process, worker, platform),
        topics::misspelled(connector, platform),
        memory::of_connector(process, worker, platform),
    ]);
    if let Some(broker) = platform.broker_of(worker) {
        faults.extend(found([
            platform.brokers(broker).and_then(|brokers| brokers::of_connector(connector, brokers)),
            copies::of_connector(process, worker, platform),
            copies::acks(process, broker),
            topics::missing_topic(connector, broker, platform),
            topics::tables(connector, broker, platform),
            messages::size(process, broker, platform).filter(|fault| messages::heeds_size(connector, fault)),
            sessions::of_client(process, broker),
        ]));
    }
    faults
}

/// Returns the first property whose name begins so.
pub fn first<'p>(process: &'p Process, start: &str) -> Option<&'p str> {
    let (name, _) = process.properties.range(start.to_owned()..).next()?;
    name.starts_with(start).then_some(name.as_str())
}
