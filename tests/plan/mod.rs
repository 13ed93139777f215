//! `cpgen plan`.

pub mod change;
mod recovery;
mod stages;
