//! The languages of servers: statements of ksqlDB, settings of Schema Registry, rules of Kafka.

pub mod grammar;
pub mod ksql;
mod refused;
pub mod registry;
