//! Where servers listen, what they advertise, and how their clients get there.

pub mod advertised;
pub mod bootstrap;
pub mod busy_ports;
pub mod client_apps;
pub mod closed_ports;
pub mod dns;
pub mod listeners;
pub mod outside;
pub mod policies;
pub mod ports;
pub mod reach;
pub mod selectors;
pub mod urls;
