//! Knows what is secret: passwords, tokens and keys, by their name or their form.
//!
//! [`places`] finds them in values, and [`scrub`] removes them from free text. The module is public only for the tests. It is not
//! a stable API.

mod archive;
mod excerpts;
mod fields;
mod pattern;
mod places;
mod property;
mod text;

pub(crate) use archive::Scrubber;
pub(crate) use excerpts::{mask_findings, without_secrets};
pub(crate) use fields::{masked, masked_diff};
pub(crate) use places::{Secret, places, withhold};
pub use property::holds_secret;
pub(crate) use property::looks_secret;
pub use text::scrub;
pub(crate) use text::{first_secret, scrub_first_text, scrub_messages, scrub_prompt, starred};

/// Stands for a secret in a log, a message or a report.
pub(crate) const REDACTED: &str = "(redacted)";
/// Stands for a secret in the values that manifests carry.
pub(crate) const WITHHELD: &str = "(withheld)";

/// Names the ConfigMaps with the complete values of a platform, for the fix of a finding.
pub(crate) fn stores(platform: &str) -> String {
    format!("the ConfigMaps {platform}-apply, {platform}-revision-N and, with a runner, {platform}-runner")
}
