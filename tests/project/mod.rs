//! The repository itself: its structure, manual, jars and files for pipelines.

mod architecture;
mod jars;
mod pages;
mod pipelines;
mod ports;
mod promises;
mod units;
