//! When a ksqlDB server may start, and when it has started.

use std::collections::BTreeSet;

use super::properties::REGISTRY;
use super::{Ksql, Mode, PORT};
use crate::model::resolved::{Context, Files, Startup};

/// Returns the declared topics and subjects that the queries of a headless server name. It exits without them.
pub fn needs(context: &Context, own: &Ksql) -> Startup {
    let Some(text) = own.queries.text().filter(|_| own.mode == Mode::Headless) else { return Startup::default() };
    let values = context.values;
    // The text between two strings is in this set too, but is never a name.
    let quoted: BTreeSet<&str> = text.split('\'').collect();
    let topics = values.topics.iter().chain(values.teams.values().flat_map(|team| &team.topics).flatten());
    let topics = topics.filter(|(name, topic)| !topic.is_absent() && quoted.contains(name.as_str()));
    let subjects = values.schemas.iter().chain(values.teams.values().flat_map(|team| &team.schemas).flatten());
    let is_named = |subject: &str| {
        ["-key", "-value"].iter().filter_map(|end| subject.strip_suffix(end)).any(|topic| quoted.contains(topic))
    };
    let mut registry_paths = Vec::new();
    let needs_registry =
        |format: &&str| ["AVRO", "JSON_SR", "PROTOBUF"].iter().any(|known| format.eq_ignore_ascii_case(known));
    if context.facts.schema_registry.is_some() && quoted.iter().any(needs_registry) {
        registry_paths.push("/subjects".to_owned());
        let named = subjects.filter(|(name, schema)| !schema.is_absent() && is_named(name));
        registry_paths.extend(named.map(|(name, _)| format!("/subjects/{name}/versions")));
    }
    Startup { topics: topics.map(|(name, _)| name.clone()).collect(), registry_paths, registry_prefix: REGISTRY }
}

/// True if probes can ask the exporter about queries. The user's own rules may lack them.
pub fn shows_queries(own: &Ksql) -> bool {
    own.exporter.enabled && own.exporter.rules.is_none()
}

/// Adds the startup probe's script. It stops waiting for queries some periods before Kubernetes would kill the container.
pub fn add_probe(own: &Ksql, live: &mut Files) {
    const SPARE_PERIODS: u32 = 4;
    let probe = &own.probes.startup;
    let seconds = probe.failure_threshold.0.saturating_sub(SPARE_PERIODS).saturating_mul(probe.period_seconds.0);
    let port = if own.mode == Mode::Headless { String::new() } else { format!(" {PORT}") };
    live.file("started.sh", "ksql/started.sh").text("started", format!("{seconds}{port}\n"));
}
