//! A platform at a glance: what the cluster must have before, what the pods take from it, and who talks to whom.

mod picture;
mod programs;
mod requirements;
mod resources;
mod samples;

pub(crate) mod client;
pub mod diagram;

pub use picture::{Link, Part, Picture, Role, picture};
pub(crate) use programs::programs;
pub(crate) use requirements::{DEFAULT, PULL_KEY, referenced};
pub use requirements::{Requirement, requirements};
pub use resources::{Amounts, bytes, cores, resources};
pub use samples::samples;
