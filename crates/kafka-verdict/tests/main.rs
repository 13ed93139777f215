//! The crate gives the answers of Kafka. `proof/properties/` asks Kafka itself.

mod changes;
mod combinations;
mod files;
mod lint;
mod properties;
mod property;
mod registry;
mod right;
mod rules;
mod schema;
mod statements;
mod strimzi;
mod surroundings;
mod together;
mod twins;
mod units;

// For the modules that `units` takes from the library.
use kafka_verdict::sql;
