//! What all importers share: tables of keys, the new values, and the report.

mod documents;
pub mod draft;
pub mod helm;
mod hit;
pub mod java;
pub mod pod;
pub mod recognize;
pub mod report;
mod row;
pub mod scheduling;
pub mod secrets;
pub mod write;
mod writer;

pub use documents::documents;
pub use hit::{Hit, origin};
pub use row::{Row, To, row, walk};
pub use writer::Writer;

/// The advice for a field of a pod or its controller that has no key in cpgen's values.
pub const PATCH_POD: &str = "cpgen has no key for it; set it with `patches` on the StatefulSet or Deployment";
