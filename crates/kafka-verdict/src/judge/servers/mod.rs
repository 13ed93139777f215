//! Schema Registry and ksqlDB.

pub mod ksql;
pub mod registry;
