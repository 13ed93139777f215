//! Topics and subjects below a team's prefixes that only `state: absent` deletes: those of Kafka Streams, and of the
//! connectors, mirrors and queries in the values. Where a name cannot be known, the pattern is wider, never narrower.

use std::collections::BTreeSet;

use indexmap::IndexMap;

use super::super::derived::clusters;
use super::Scope;
use crate::model::resolved::{Context, Kafka};

/// The internal topics of Kafka Streams (`StreamsResetter`).
const OF_STREAMS: [&str; 5] = [
    "*-changelog",
    "*-repartition",
    "*-subscription-registration-topic",
    "*-subscription-response-topic",
    "*-KTABLE-FK-JOIN-SUBSCRIPTION-*",
];

/// True if `name` matches a pattern in which `*` stands for any text.
pub fn matches(pattern: &str, name: &str) -> bool {
    let Some((first, others)) = pattern.split_once('*') else { return pattern == name };
    let (middle, last) = others.rsplit_once('*').unwrap_or(("", others));
    let inner = name.strip_prefix(first).and_then(|rest| rest.strip_suffix(last));
    inner.and_then(|inner| middle.split('*').try_fold(inner, |rest, part| Some(rest.split_once(part)?.1))).is_some()
}

/// The topics that connectors and queries use.
#[derive(Default)]
pub struct Used {
    /// Names, and prefixes with a final `*`.
    topics: BTreeSet<String>,
    /// True if a source or a query writes to topics that the values do not name.
    has_unknown: bool,
}

impl Used {
    pub fn of(context: &Context, scopes: &[Scope]) -> Used {
        let mut used = Used::default();
        if context.values.teams.is_empty() {
            return used;
        }
        let connectors = scopes.iter().flat_map(|scope| scope.connectors).flat_map(IndexMap::values);
        for connector in connectors.filter(|connector| !connector.is_absent()) {
            used.add_connector(&connector.config, context.facts.kafka.as_ref());
        }
        let ksql = &context.values.ksql;
        for (_, own) in clusters(ksql, &ksql.clusters) {
            used.has_unknown |= own.queries.config_map.is_some();
            let text = own.queries.text().unwrap_or_default();
            // The topic of a stream is named after it unless KAFKA_TOPIC is set.
            for word in text.split(|c| !is_legal(c)).filter(|word| !word.is_empty()) {
                used.topics.extend([word.to_owned(), word.to_uppercase()]);
            }
            used.has_unknown |= text.contains(OUTPUT_PREFIX);
            own.config.get(OUTPUT_PREFIX).into_iter().for_each(|prefix| used.add_prefix(prefix));
        }
        used
    }

    fn add_connector(&mut self, config: &IndexMap<String, String>, kafka: Option<&Kafka>) {
        let get = |key: &str| config.get(key).map(|value| value.trim());
        let is_mirror = get("connector.class").is_some_and(|class| class.contains("Mirror"));
        let mut is_known = is_mirror || get("topics.regex").is_some();
        for (key, value) in config {
            let last = key.rsplit('.').next().unwrap_or_default();
            let is_topic = key.contains("topic") && !key.starts_with("topic.creation.");
            let is_name = last == "replacement" || is_topic && ["topic", "topics", "name", "format"].contains(&last);
            if key == "database.server.name" || is_topic && last == "prefix" {
                self.add_prefix(value);
            } else if is_name && !(is_mirror && key == "topics") {
                value.split(',').for_each(|name| self.add_name(name.trim()));
            }
            is_known |=
                ["topic", "topics", "kafka.topic", "topic.prefix", "database.server.name"].contains(&key.as_str());
            // Such a transform takes the topic from each record.
            self.has_unknown |= last == "type"
                && ["ExtractTopic", "Router"].iter().any(|kind| value.contains(kind))
                && !value.contains("RegexRouter");
        }
        self.has_unknown |= !is_known;
        get("topics.regex").into_iter().for_each(|regex| self.add_patterns(regex));
        if !is_mirror {
            return;
        }
        let alias = get("source.cluster.alias").unwrap_or("source");
        self.add_name("heartbeats");
        self.add_prefix("mm2-");
        self.add_prefix(&format!("{alias}{}", get("replication.policy.separator").unwrap_or(".")));
        let keeps_names =
            get("replication.policy.class").is_some_and(|class| !class.ends_with("DefaultReplicationPolicy"));
        let reads_here =
            kafka.zip(get("source.cluster.bootstrap.servers")).is_some_and(|(kafka, list)| leads_to(list, kafka));
        if keeps_names || reads_here {
            self.add_patterns(get("topics").unwrap_or_default());
        }
    }

    /// Adds all names that a list of regular expressions can match.
    fn add_patterns(&mut self, list: &str) {
        list.split([',', '|']).for_each(|regex| self.add_prefix(&literal(regex.trim())));
    }

    /// Adds a name, or the beginning of one with a placeholder such as `$1`.
    fn add_name(&mut self, name: &str) {
        if name.chars().all(is_legal) {
            self.topics.insert(name.to_owned());
        } else {
            self.add_prefix(name);
        }
    }

    fn add_prefix(&mut self, text: &str) {
        match text.trim().split(|c| !is_legal(c)).next().unwrap_or_default() {
            "" => self.has_unknown = true,
            prefix => drop(self.topics.insert(format!("{prefix}*"))),
        }
    }

    /// Returns the patterns for one section of a team.
    pub fn patterns(&self, section: &str, team: &Scope) -> Vec<String> {
        let mut topics: BTreeSet<&str> = OF_STREAMS.into();
        // A team that drops a name from its list has chosen it. Unlisted names could be anybody's.
        topics.extend((self.has_unknown && team.deletes_unlisted).then_some("*"));
        for prefix in team.owns {
            let below = self.topics.range(prefix.clone()..).take_while(|name| name.starts_with(prefix));
            let above = prefix.char_indices().filter_map(|(end, _)| self.topics.get(&format!("{}*", &prefix[..end])));
            topics.extend(below.chain(above).map(String::as_str));
        }
        let subjects = |topic: &str| if topic.ends_with('*') { topic.to_owned() } else { format!("{topic}-*") };
        match section {
            "topics" => topics.into_iter().map(str::to_owned).collect(),
            "schemas" => topics.into_iter().map(subjects).collect(),
            _ => Vec::new(),
        }
    }
}

const OUTPUT_PREFIX: &str = "ksql.output.topic.name.prefix";

/// True if a list of addresses may name a broker of `kafka`, or the Service in front of them.
fn leads_to(list: &str, kafka: &Kafka) -> bool {
    let mut names = list.split(',').filter_map(|address| address.trim().rsplit("://").next()?.split(['.', ':']).next());
    names.any(|name| kafka.hosts.iter().any(|host| host.starts_with(name)))
}

fn is_legal(c: char) -> bool {
    c.is_ascii_alphanumeric() || matches!(c, '.' | '_' | '-')
}

/// Returns the text with which every match of a regular expression without alternatives begins.
fn literal(regex: &str) -> String {
    let end = regex.find(|c| c == '.' || !is_legal(c)).unwrap_or(regex.len());
    let is_optional = regex[end..].starts_with(['?', '*', '{']);
    regex[..end.saturating_sub(is_optional.into())].to_owned()
}
