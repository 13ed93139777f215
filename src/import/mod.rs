//! Converts what other tools deploy to values of cpgen, and reports the result for every key.
//!
//! `engine` applies tables of keys and writes values and reports. `platform` builds a new platform with it, for the sources
//! that are not taken over in place. `section` converts what a running platform has.

pub(crate) mod bitnami;
pub(crate) mod cfk;
mod cp_helm_charts;
mod engine;
mod known_keys;
pub(crate) mod platform;
mod properties;
mod release;
pub mod section;
pub(crate) mod strimzi;

pub use cp_helm_charts::{CHARTS, Options, import};
pub(crate) use engine::recognize;
pub use engine::report::{Fate, Line, Report, ReportFormat};
pub(crate) use known_keys::{Target, known_keys};

/// The result of an import.
#[derive(Debug)]
pub struct Imported {
    /// The values file, with comments that name the origin of each value.
    pub text: String,
    /// The result for every old key.
    pub report: Report,
}
