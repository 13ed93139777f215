//! What lets a copy keep what its source keeps: the properties of the source connector for retention, large records and
//! compression. `dev.cpgen.mirror.CopyAdmin` does the part that only the running clusters can answer.

use indexmap::IndexMap;

use super::{Mirror, MirrorState, Names};
use crate::model::Values;
use crate::model::resolved::{Files, Instance};

/// The property that names MirrorMaker's Admin client.
pub(super) const ADMIN_CLASS: &str = "forwarding.admin.class";

/// The property that lets the mirror shorten or compact copies that have records.
pub(crate) const SHORTEN: &str = "source.admin.cpgen.shorten";

/// Returns the columns of each topic property in the table that `TopicRules.java` reads too.
fn rules() -> impl Iterator<Item = [&'static str; 5]> {
    let rows = include_str!("properties.tsv").lines().filter(|line| !line.starts_with('#'));
    rows.filter_map(|row| row.split('\t').collect::<Vec<_>>().try_into().ok())
}

/// Returns the properties that a copy has relaxed, each with the value that takes any record.
pub(super) fn relaxed() -> Vec<(&'static str, &'static str)> {
    rules().filter(|[_, _, value, ..]| *value != "-").map(|[property, _, value, ..]| (property, value)).collect()
}

/// A producer's default `buffer.memory`, which no record may exceed.
const BUFFER: u64 = 32 << 20;

/// Returns the defaults of the source connector.
pub(super) fn properties(values: &Values, name: &str, mirror: &Mirror) -> Vec<(String, String)> {
    let mut all = vec![
        (ADMIN_CLASS, "dev.cpgen.mirror.CopyAdmin".to_owned()),
        ("source.admin.cpgen.source.of", name.to_owned()),
        ("target.admin.cpgen.target.of", name.to_owned()),
    ];
    all.extend(mirror.shorten_copies.then(|| (SHORTEN, "true".to_owned())));
    all.extend((!mirror.sync_topic_configs).then(|| ("source.admin.cpgen.listed", listed(values, mirror).join(","))));
    all.into_iter().map(|(key, value)| (key.to_owned(), value)).chain(producer(values, mirror)).collect()
}

/// Returns `TOPIC:PROPERTY` for each property of a copy that the values own.
pub(crate) fn listed(values: &Values, mirror: &Mirror) -> Vec<String> {
    let is_copy = Names::of_topics(values, mirror).matcher();
    let set: Vec<&str> =
        rules().filter(|[_, how, value, ..]| *how == "kept" || *value != "-").map(|[property, ..]| property).collect();
    let topics = values.topics.iter().chain(values.teams.values().flat_map(|team| team.topics.iter().flatten()));
    let of_topics = topics.filter(|(name, _)| is_copy(name)).flat_map(|(name, topic)| {
        set.iter().filter(|property| topic.config.contains_key(**property)).map(move |key| format!("{name}:{key}"))
    });
    of_topics.collect()
}

/// Returns the settings for the producer of the copies. It checks the size of a record before it compresses it, so its limit
/// lies far above that of the topics.
fn producer(values: &Values, mirror: &Mirror) -> Vec<(String, String)> {
    let Some(workers) = mirror.workers(values).map(|workers| &workers.config).filter(|own| takes_overrides(own)) else {
        return Vec::new();
    };
    let number = |config: &IndexMap<String, String>, key: &str| config.get(key)?.trim().parse::<u64>().ok();
    let limits = [
        number(&values.kafka.config, "message.max.bytes"),
        number(workers, "producer.max.request.size"),
        number(&mirror.config, "producer.override.max.request.size"),
    ];
    let largest = limits.into_iter().flatten().fold(BUFFER, u64::max);
    let mut settings = vec![("max.request.size", largest.to_string())];
    if largest > number(workers, "producer.buffer.memory").unwrap_or(BUFFER) {
        settings.push(("buffer.memory", largest.to_string()));
    }
    if !workers.contains_key("producer.compression.type") {
        settings.push(("compression.type", "zstd".to_owned()));
    }
    settings.into_iter().map(|(key, value)| (format!("producer.override.{key}"), value)).collect()
}

/// True unless the workers have a policy that may refuse a connector with settings for its producer.
pub(super) fn takes_overrides(workers: &IndexMap<String, String>) -> bool {
    let policy = workers.get("connector.client.config.override.policy").map_or("All", |class| class.trim());
    ["All", "AllConnectorClientConfigOverridePolicy"].contains(&policy.rsplit('.').next().unwrap_or_default())
}

/// Returns the test for topics whose retention a mirror sets, or has set before a failover.
pub(crate) fn copy_matcher(values: &Values) -> impl Fn(&str) -> bool + use<> {
    let mirrors = values.mirrors.values().filter(|mirror| mirror.state != MirrorState::Absent);
    let matchers: Vec<_> = mirrors.map(|mirror| Names::of_topics(values, mirror).matcher()).collect();
    move |topic| matchers.iter().any(|is_copy| is_copy(topic))
}

/// Gives the workers of a Connect cluster the jars that its mirrors need. Connectors read their Secrets themselves.
pub(crate) fn equip_workers(values: &Values, cluster: Option<&str>, workers: &mut Instance) {
    let mirrors: Vec<&Mirror> = values.mirrors.values().filter(|mirror| mirror.cluster() == cluster).collect();
    mirrors.iter().for_each(|mirror| mirror.source.security().equip(&[], workers));
    if !mirrors.is_empty() {
        let mut files = Files::default();
        files.file("cpgen.jar", "connect/cpgen.jar");
        workers.add_config_map("configmap-mirror.yaml", "mirror-admin", files, false);
    }
}
