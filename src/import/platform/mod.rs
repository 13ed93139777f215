//! Builds a new platform that equals one of an operator or a chart. It runs beside the old one, and gets its data by
//! mirroring.

pub mod address;
pub mod authorization;
mod conversion;
pub mod expose;
pub mod input;
pub mod listeners;
pub mod names;
pub mod overrides;
mod placement;
pub mod pod;
pub mod process;
pub mod properties;
pub mod security;
mod settle;
mod sizing;
pub mod version;

pub use conversion::Conversion;

use super::engine::{self, Hit};

/// A key of a source and its conversion.
pub type Row = engine::Row<fn(&mut Conversion, &Hit)>;
/// The conversion of a key.
pub type To = engine::To<fn(&mut Conversion, &Hit)>;

/// The advice for a source's own configuration of Log4j.
pub const LOG4J: To = To::Open("set the levels in `logging`, or a whole file in `logging.log4j`");

/// The options on the command line.
#[derive(Clone, Debug, Default)]
pub struct Options {
    /// The name of the new platform.
    pub name: Option<String>,
    /// Its namespace.
    pub namespace: Option<String>,
    /// The cluster or release to convert, if the input has several.
    pub cluster: Option<String>,
    /// The version of Confluent Platform for the new platform.
    pub upgrade_to: Option<String>,
    /// True if the platform takes the place of the old one.
    pub is_in_place: bool,
}
