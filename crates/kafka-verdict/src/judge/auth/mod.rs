//! Who may connect, and what they may do.

pub mod acls;
pub mod clients;
pub mod jaas;
pub mod listeners;
pub mod nodes;
pub mod oauth;
pub mod plain;
pub mod secrets;
pub mod tls;
