//! What each section of the values makes of a platform. `workload` has the settings of single pods.

mod bindings;
mod browsers;
mod clusters;
mod connections;
mod connectors;
mod enterprise;
mod inner_clients;
mod mirrors;
mod monitoring;
mod plugins;
mod pools;
pub mod provisioning;
mod schemas;
mod sections;
mod security;
mod server_properties;
mod statements;
mod teams;
mod users;
mod wiring;
