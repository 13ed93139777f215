//! Helpers for several tests.

pub mod binary;
pub mod chart;
pub mod company;
pub mod corridor;
pub mod excerpt;
pub mod incident;
pub mod instance;
pub mod judging;
pub mod keys;
pub mod memory;
pub mod mirror;
pub mod pages;
pub mod platform;
pub mod ports;
pub mod recorded;
pub mod report;
pub mod role;
pub mod settings;
pub mod sweep;
pub mod typed;

/// Returns the names and values in a properties file, as Java reads it.
pub fn entries(text: &str) -> Vec<(String, String)> {
    let pair = |entry: kafka_verdict::properties::Entry| {
        assert!(!entry.is_malformed, "{text}");
        (entry.name, entry.value)
    };
    kafka_verdict::properties::read(text).into_iter().map(pair).collect()
}
