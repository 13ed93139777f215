//! Writes checked objects as a YAML stream, as JSON, as names or as files. Nothing here prints.

pub mod directory;
mod json;
mod kustomization;
mod name;
pub mod report;
mod stream;

pub use directory::{DirectoryError, Fleet, Spool, Written, directory, paths};
pub use json::json;
pub use kustomization::kustomization;
pub(crate) use kustomization::kustomizations_apart;
pub use name::name;
pub use stream::stream;

pub use crate::moved::in_emit::*;

/// The beginning of the comment above every YAML object.
const SOURCE: &str = "# Source: cpgen/";

/// Returns the comment line that names the template of an object.
pub(crate) fn source_line(template: &str) -> String {
    // A line break in a file name must not end the comment.
    let template: String = template.chars().map(|c| if c.is_control() { '?' } else { c }).collect();
    format!("{SOURCE}{template}\n")
}
