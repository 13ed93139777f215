//! `cpgen validate` and `cpgen lint`: their inputs, rules and reports.

mod compose;
mod custom_schemas;
mod equivalents;
mod helps;
mod lint;
mod mistakes;
mod newer_versions;
mod old_versions;
mod policies;
mod reports;
mod repositories;
mod rules;
mod validate;
