//! The crate gives the answers of Kafka. `proof/properties/` asks Kafka itself.

mod lint;
mod properties;
mod property;
mod registry;
mod right;
mod rules;
mod schema;
