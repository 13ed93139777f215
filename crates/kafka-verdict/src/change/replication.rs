//! The replication factors and the values of `min.insync.replicas` that the servers of one side have in their files.

use kube_verdict::diff::{Id, Object};

use super::internal_topics::{Number, internal_topics};
use super::side::Side;
use crate::dialect::cpgen;
use crate::platform::process::{Origin, Process, Program};

/// What a [`Setting`] counts.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Count {
    /// The replicas of internal topics.
    Replicas,
    /// The `min.insync.replicas` that internal topics get as their own.
    MinIsr,
    /// The replicas of other new topics.
    DefaultReplicas,
    /// The `min.insync.replicas` of all topics without their own.
    DefaultMinIsr,
}

/// A number that Kafka or another server stores when it creates a topic or the cluster.
#[derive(Clone, Debug)]
pub struct Setting {
    /// The workload that has the property.
    pub workload: Id,
    /// The name of its platform, or of the workload if cpgen has not rendered it.
    pub platform: String,
    /// The section of cpgen's values whose `config` sets it. That of brokers is `kafka`, whatever their pool.
    pub section: Vec<String>,
    /// The name of the property.
    pub property: &'static str,
    /// What it counts.
    pub count: Count,
    /// The topics that get it. A final `*` matches any ending. Empty for a default.
    pub topics: Vec<String>,
    /// `None` if it follows the brokers' default, or only the pod knows it.
    pub value: Option<u32>,
    /// False if `value` is the server's default.
    pub is_written: bool,
    /// True if a restart with another value changes nothing that exists.
    pub is_stored: bool,
}

/// The settings of all servers on one side.
#[derive(Debug, Default)]
pub struct Replication {
    /// In the order of the objects.
    pub settings: Vec<Setting>,
    /// The number of brokers.
    pub brokers: i64,
    /// True if Confluent's Self-Balancing fills new brokers.
    pub is_self_balancing: bool,
}

/// From this version of Kafka on, new clusters have Eligible Leader Replicas, and store `min.insync.replicas`.
const ELR: (u32, u32) = (4, 1);

impl Replication {
    /// Reads the workloads among `objects`. Operators look after these settings themselves.
    pub fn read<'o>(objects: impl Iterator<Item = &'o Object>) -> Replication {
        let mut replication = Replication::default();
        let side = Side::read(objects, Vec::new());
        for server in side.processes.iter().filter(|process| process.origin == Origin::Container) {
            for (row, names) in internal_topics(server) {
                replication.settings.push(setting(server, row.replicas, Count::Replicas, names.clone()));
                replication.settings.extend(row.min_isr.map(|number| setting(server, number, Count::MinIsr, names)));
            }
            if server.is_broker() {
                let has_elr = server.is_kraft() && server.image.is_none_or(|image| image.kafka >= ELR);
                let minimum = setting(server, ("min.insync.replicas", Some(1)), Count::DefaultMinIsr, Vec::new());
                replication.settings.extend([
                    setting(server, ("default.replication.factor", Some(1)), Count::DefaultReplicas, Vec::new()),
                    Setting { is_stored: has_elr, ..minimum },
                ]);
                replication.brokers = replication.brokers.saturating_add(server.replicas);
                replication.is_self_balancing |= server.is_on("confluent.balancer.enable");
            }
        }
        replication
    }
}

fn setting(server: &Process, (property, default): Number, count: Count, topics: Vec<String>) -> Setting {
    let label = |wanted: &str| server.labels().find(|(name, _)| *name == wanted).map(|(_, value)| value);
    let key = match server.program {
        Program::SchemaRegistry => "schemaRegistry",
        Program::Connect => "connect",
        Program::Ksql => "ksql",
        Program::ControlCenter => "controlCenter",
        _ => "kafka",
    };
    let cluster = label(cpgen::CLUSTER_LABEL).into_iter().flat_map(|name| ["clusters", name]);
    let value = server.get(property).map_or(default, |text| text.parse().ok());
    Setting {
        workload: server.id.clone(),
        platform: label(cpgen::PLATFORM_LABEL).unwrap_or(&server.id.name).to_owned(),
        section: [key].into_iter().chain(cluster).map(str::to_owned).collect(),
        property,
        count,
        topics,
        value: value.and_then(|number| u32::try_from(number).ok()).filter(|number| *number > 0),
        is_written: server.get(property).is_some(),
        is_stored: true,
    }
}
