//! What an image has, what its start script needs, and what it ignores.

pub mod classes;
pub mod edition;
pub mod expansion;
pub mod logging;
pub mod start_script;
pub mod tags;
pub mod unread;

use crate::platform::SERVICE;
use crate::platform::image::names;
use crate::platform::process::Process;

/// True if the container has only the files of a well-known image and those of its mounts.
pub fn is_original(process: &Process) -> bool {
    let adds =
        ["configs", "secrets", "tmpfs", "volumes_from"].iter().any(|field| process.pod[SERVICE].get(field).is_some());
    let is_usual = process.knows_variables || crate::dialect::cpgen::is_rendered(process) && process.is_complete;
    // Somebody may have added files to an image with another owner. `images.registry` of cpgen names a mere mirror.
    let image = process.reference().trim_start_matches("docker.io/");
    let is_mirrored = crate::dialect::cpgen::is_rendered(process) && names(image).0 == "confluentinc";
    (is_mirrored || ["confluentinc/", "apache/"].iter().any(|owner| image.starts_with(owner))) && is_usual && !adds
}

pub fn is_bitnami(process: &Process) -> bool {
    process.reference().split('/').any(|part| part.starts_with("bitnami"))
}
