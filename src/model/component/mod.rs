//! One file per component: its settings, their defaults, and how it is resolved.

pub mod connect;
pub mod control_center;
mod derived;
pub mod kafka;
pub mod kraft;
pub mod ksql;
pub mod mirroring;
pub mod monitoring;
pub mod operations;
pub mod provisioning;
pub mod rest_proxy;
pub mod schema_registry;
pub mod zookeeper;

pub use super::resolved::{Component, License};
pub use derived::clusters;

/// All components, in the order of their dependencies.
pub const COMPONENTS: &[Component] = &[
    zookeeper::COMPONENT,
    kraft::COMPONENT,
    kafka::COMPONENT,
    schema_registry::COMPONENT,
    connect::COMPONENT,
    rest_proxy::COMPONENT,
    ksql::COMPONENT,
    control_center::COMPONENT,
    provisioning::COMPONENT,
    operations::COMPONENT,
    monitoring::COMPONENT,
    mirroring::COMPONENT,
];

/// Returns the components with an HTTP interface. They are the clients of Kafka that keep running.
pub(crate) fn servers() -> impl Iterator<Item = &'static Component> {
    COMPONENTS.iter().filter(|component| component.interfaces.is_some())
}
