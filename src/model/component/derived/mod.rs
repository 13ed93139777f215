//! What several components share.

mod client;
mod clusters;
mod job;
mod properties;
mod rest_server;
mod rollout;

pub use client::*;
pub use clusters::*;
pub use job::*;
pub use properties::*;
pub use rest_server::*;
pub use rollout::*;
