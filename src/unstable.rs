//! What cpgen's own tests need of its private modules. Any version may change it.

pub use crate::cluster::lost_time::LostTime;
use crate::cluster::{Kubectl, Result};
pub use crate::monitoring::errors::{ErrorClass, ErrorCode};
pub use crate::observe::revision::of_stateful_set as revision_of;
use crate::observe::{Depth, Sight};
use crate::roller::Platform;
pub use crate::roller::replacement::Replacement;

/// Reads a platform as a roll does before it stops a pod.
pub fn look(kubectl: &dyn Kubectl, namespace: &str, platform: &str) -> Result<Platform> {
    Ok(Sight::read(kubectl, namespace, platform, &[], Depth::Clients)?.platform)
}

/// Scrubs a text as a new process does, whatever patterns this one has compiled.
pub fn scrub_first_text(text: &str) -> Option<String> {
    crate::passwords::scrub_first_text(text)
}

/// Returns each example that an error or `cpgen explain` can show, as a values file.
pub fn examples() -> Vec<String> {
    let examples = crate::key_help::all_examples();
    examples.iter().filter(|example| example.has_values()).map(|example| example.as_file()).collect()
}
