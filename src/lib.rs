//! cpgen: one values file becomes complete, checked Kubernetes manifests for Confluent Platform.
//!
//! Data passes through these stages, and each takes the type that the previous one returns: `values` (Tree) → `model`
//! (Values → Platform) → `render` (text) → `manifest` (Manifests) → `check` (Checked) → `emit`. [`pipeline::build`] is the whole way.

#![forbid(unsafe_code)]

mod apply;
mod change;
mod chart;
pub mod check;
pub mod cli;
#[doc(hidden)]
pub mod cluster;
pub mod commands;
pub mod emit;
mod host;
pub mod import;
mod key_help;
pub mod manifest;
pub mod model;
pub mod monitoring;
mod moved;
mod observe;
pub mod overview;
mod parallel;
#[doc(hidden)]
pub mod passwords;
pub mod pipeline;
mod plan;
pub mod reach;
mod renamed;
pub mod render;
#[doc(hidden)]
pub mod roller;
pub mod rules;
mod secrets;
pub mod terminal;
#[doc(hidden)]
pub mod unstable;
pub mod values;

pub use crate::moved::in_root::*;
