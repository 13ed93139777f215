//! The conventions of tools whose manifests do not say everything in Kafka's own terms.

pub(crate) mod bitnami;
pub mod cpgen;
pub(crate) mod keys;
pub mod strimzi;
