//! Settings that several components share.

pub mod authorization;
pub mod binding;
pub mod disk;
pub mod expose;
pub mod file;
pub mod format;
pub mod http;
pub mod image;
pub(crate) mod interface;
pub(crate) mod lines;
pub mod listener;
pub mod logging;
pub mod oauth;
pub mod placement;
pub mod plugin;
pub mod probe;
pub mod quantity;
pub mod resources;
pub mod role;
pub mod sasl;
pub mod secret;
pub mod security;
pub(crate) mod settings;
pub mod sql;
pub mod tls;
pub mod version;
pub mod volume;
pub mod workload;

pub use crate::moved::in_part::*;
