//! What several components share.

pub(crate) mod admin_api;
pub(crate) mod budget;
mod client;
mod clusters;
mod job;
pub(crate) mod listener;
pub(crate) mod listener_check;
pub(crate) mod oauth;
mod open_interface;
mod plugins;
mod properties;
mod rest_server;
mod rollout;
mod throttle;

pub use client::*;
pub use clusters::*;
pub use job::*;
pub(crate) use plugins::{PLUGINS, Plugins, install_on_class_path};
pub use properties::*;
pub use rest_server::*;
pub use rollout::*;
pub use throttle::check_throttle;
