//! The roller and node drains on real nodes, under writes.

mod bad_change;
mod benchmark;
mod draining;
mod ephemeral_zookeeper;
mod no_leader;
mod replacing;
mod sick_brokers;
mod ward;

use anyhow::Result;

use super::{Case, Shape, Shared, When};
use crate::real::stand::Stand;

const fn case(name: &'static str, run: fn(&mut Stand) -> Result<String>) -> Case {
    Case { name, shape: Shape::Real(Shared::Nothing), when: When::LongNewest, run }
}

pub const CASES: &[Case] = &[
    case("roller::sick_brokers", sick_brokers::run),
    case("roller::no_leader", no_leader::run),
    case("roller::ephemeral_zookeeper", ephemeral_zookeeper::run),
    case("roller::bad_change", bad_change::run),
    case("roller::benchmark", benchmark::run),
    case("replacing::static_quorum", replacing::static_quorum),
    case("replacing::dynamic", replacing::dynamic),
    case("replacing::combined", replacing::combined),
    case("replacing::zookeeper", replacing::zookeeper),
    case("replacing::last_release", replacing::last_release),
    case("replacing::crashing_class", replacing::crashing_class),
    case("replacing::large_disk", replacing::large_disk),
    case("draining::early_eviction", draining::early_eviction),
    case("draining::under_lag", draining::under_lag),
    case("draining::control", draining::control),
    case("draining::faults", draining::faults),
    case("draining::helm", draining::helm),
    case("draining::zookeeper", draining::zookeeper),
];

const NAMESPACE: &str = "roller";
/// A frozen broker still accepts connections. By default, the producer would wait 10 and then 20 seconds for their handshakes.
const IMPATIENT: &str = "delivery.timeout.ms=30000\nrequest.timeout.ms=5000\n\
                         socket.connection.setup.timeout.ms=3000\nsocket.connection.setup.timeout.max.ms=3000\n";
/// For scenes in which the fault itself may stall writes until it ends.
const ENDURING: &str = "delivery.timeout.ms=900000\nmax.block.ms=900000\nrequest.timeout.ms=10000\n";
