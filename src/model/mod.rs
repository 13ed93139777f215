//! The settings of a user and their meaning: `Values` (typed, with all defaults) and `Platform` (resolved; from there
//! on, user input cannot cause errors).

pub(crate) mod binding;
pub mod component;
pub(crate) mod connections;
mod converters;
mod exposure;
pub(crate) mod external;
pub(crate) mod extra_objects;
mod gitops;
mod mesh;
pub mod mirror;
pub(crate) mod monitoring;
mod nodes;
pub mod part;
mod platform;
mod repeats;
mod replication;
pub mod resolved;
mod section;
pub mod security;
mod shared_defaults;
mod surroundings;
pub(crate) mod task;
mod unused;
mod values;
mod wiring;

pub use gitops::{Gitops, Runner, SyncTool};
pub use platform::{PlacedPatch, Platform, resolve};
pub use section::*;
pub use shared_defaults::{NOT_INHERITED, apply_shared_defaults};
pub use values::{FORMATS, Values, defaults};
pub use wiring::cluster_id;

pub use crate::moved::in_model::*;

pub(crate) use gitops::{RUNNER, ResolvedRunner};
pub(crate) use platform::resolve_planned;
pub(crate) use repeats::without_repeats;
