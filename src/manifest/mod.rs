//! The objects that the templates rendered: parsed, patched by the user, stamped with checksums, in apply order.

mod checksum;
mod effective;
pub(crate) mod json;
mod labels;
mod manifests;
mod marks;
mod namespace;
mod object;
mod order;
pub mod patch;
mod reference;
mod script;
mod size;

pub use checksum::{CHECKSUM_ANNOTATION, RELOAD_ANNOTATION, reloads, stamp};
pub(crate) use checksum::{config_checksum, config_maps, name_jobs, runs_on_change, stamp_pods, take_programs};
pub use labels::{label, labels_at, selects};
pub use manifests::Manifests;
pub(crate) use marks::{
    CARRIED_VALUES, component_label, drop_marks, is_carried_values, is_kept, is_mark, is_runner, is_same_platform,
    is_workload, keep_marks,
};
pub(crate) use namespace::is_cluster_wide;
pub use namespace::place;
pub use object::Object;
pub(crate) use order::rank;
pub use order::sort;
pub use patch::Patch;
#[doc(hidden)]
pub use reference::ObjectRef;
pub(crate) use script::split_ahead;
pub(crate) use size::{size_stamp, stamp_sizes, without_size_stamp};

pub use crate::moved::in_manifest::*;
