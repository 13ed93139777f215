//! The registry of cpgen's own rules: mistakes in values, flags, patches and templates.
//!
//! The Markdown files in this folder have the form that `kube_verdict::rules` describes. An example is a values file, or
//! a shell session with lines that begin with `$ `. In a session, the comment `# FILE: TEXT` is a file with this text.
//! A session with other comments only illustrates the rule.

use kube_verdict::rules::{Rule, read};

/// The pages of the registry.
const PAGES: &[&str] = &[
    include_str!("yaml.md"),
    include_str!("values.md"),
    include_str!("platform.md"),
    include_str!("kafka.md"),
    include_str!("clients.md"),
    include_str!("topics.md"),
    include_str!("users.md"),
    include_str!("connectors.md"),
    include_str!("recovery.md"),
    include_str!("backup.md"),
    include_str!("schemas.md"),
    include_str!("teams.md"),
    include_str!("change.md"),
    include_str!("security.md"),
    include_str!("pods.md"),
    include_str!("flags.md"),
    include_str!("patches.md"),
    include_str!("import.md"),
    include_str!("apply.md"),
];

/// All rules: first those of cpgen, then those of Kafka and of Kubernetes. Some names occur twice.
pub fn rules() -> impl Iterator<Item = Rule> {
    PAGES.iter().copied().flat_map(read).chain(kafka_verdict::rules::rules()).chain(kube_verdict::rules::rules())
}
