//! Where pods run, and how they start and stop.

pub mod compose;
pub mod disruption;
pub mod placement;
pub mod references;
pub mod shutdown;
pub mod spread;
pub mod start_order;
pub mod unschedulable;
pub mod user;
