//! Limits of sizes and times that servers and their clients must agree on.

pub mod messages;
pub mod order;
pub mod refused;
pub mod sessions;
