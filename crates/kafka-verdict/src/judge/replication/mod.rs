//! The replicas of partitions, and the brokers that hold them.

pub mod brokers;
pub mod copies;
pub mod racks;

use crate::platform::Platform;
use crate::platform::process::{Process, Program};

pub const MIN_ISR: &str = "min.insync.replicas";
pub const FACTOR: &str = "default.replication.factor";
pub const OFFSETS: &str = "offsets.topic.replication.factor";
pub const TRANSACTIONS: &str = "transaction.state.log.replication.factor";
pub const LICENSE: &str = "confluent.license.topic.replication.factor";

pub const OF_CONNECT: [&str; 3] =
    ["config.storage.replication.factor", "offset.storage.replication.factor", "status.storage.replication.factor"];

/// Returns the number of brokers that the topics of a broker or of a client are on, if it is known.
fn broker_count(process: &Process, platform: &Platform) -> Option<i64> {
    match process.program {
        Program::Kafka if process.is_broker() => platform.brokers(process),
        Program::Kafka | Program::ZooKeeper => None,
        _ => platform.brokers_of_client(process),
    }
}
