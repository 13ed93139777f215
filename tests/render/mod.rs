//! From a platform to files: templates, objects, patches, folders and charts.

mod chart;
mod determinism;
mod emit;
mod extras;
mod generated;
mod golden;
mod manifests;
mod patches;
mod pods;
mod templates;
mod typed;
