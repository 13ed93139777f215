//! Admission that comes with the API server: checks of valid objects that depend on other objects and settings.

mod afterwards;
mod pods;
mod policies;
mod quotas;

pub(crate) use afterwards::may_be_large;
pub use afterwards::{pod_faults, size_fault};
pub(crate) use pods::pods_of;
pub use pods::{Level, PodSecurity, Standard};
pub use policies::{Policies, Request};
#[doc(hidden)]
pub use {policies::matching::selected, quotas::refusal as quota_refusal};
