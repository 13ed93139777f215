//! The crate gives the answers of Kafka. `proof/properties/` asks Kafka itself.

mod changes;
mod charts;
mod combinations;
mod conflicting_settings;
mod files;
mod java_and_pods;
mod lint;
mod properties;
mod property;
mod registry;
mod rules;
mod schema;
mod statements;
mod strimzi;
mod twins;
mod units;
mod unusual_platforms;

// For the modules that `units` takes from the library.
use kafka_verdict::sql;
