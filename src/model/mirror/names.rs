//! The topics and groups that a mirror copies.

use regex::{Regex, escape};

use super::Mirror;
use crate::model::Values;
use crate::model::component::{clusters, schema_registry};

/// Each cluster has its own. MirrorMaker's default differs between versions.
const INTERNAL_TOPICS: [&str; 8] = [
    "__.*",
    "mm2.*[.]internal",
    ".*[.]checkpoints[.]internal",
    "heartbeats",
    "(.*-)?connect(-.*)?-(configs?|offsets?|status)",
    ".*ksql_processing_log",
    "_confluent.*",
    "_?cpgen.*",
];

const INTERNAL_GROUPS: [&str; 4] = ["console-consumer-.*", "__.*", "_confluent.*", "_?cpgen.*"];

/// Regular expressions for whole names.
pub(crate) struct Names {
    pub included: Vec<String>,
    pub excluded: Vec<String>,
}

impl Names {
    pub fn of_topics(values: &Values, mirror: &Mirror) -> Names {
        let mut names = Names::new(&mirror.topics, &INTERNAL_TOPICS, &mirror.excluded_topics);
        for (_, own) in clusters(&values.connect, &values.connect.clusters) {
            names.excluded.extend(own.group_id.iter().map(|id| format!("{}-(configs|offsets|status)", literal(id))));
            let topics = own.config.iter().filter(|(key, _)| key.ends_with(".storage.topic"));
            names.excluded.extend(topics.map(|(_, topic)| literal(topic)));
        }
        let list = if mirror.schemas { &mut names.included } else { &mut names.excluded };
        list.push(literal(schema_registry::topic(&values.schema_registry)));
        names
    }

    pub fn of_groups(mirror: &Mirror) -> Names {
        Names::new(&mirror.groups, &INTERNAL_GROUPS, &mirror.excluded_groups)
    }

    /// Returns the groups that MirrorMaker moves. A sink of this platform may have the name of one in the source, and would skip
    /// records, so only a failover moves those.
    pub fn of_synced_groups(mirror: &Mirror) -> Names {
        let mut names = Names::of_groups(mirror);
        names.excluded.insert(1, "connect-.*".to_owned());
        names
    }

    fn new(included: &[String], internal: &[&str], excluded: &[String]) -> Names {
        let excluded = internal.iter().map(|one| (*one).to_owned()).chain(excluded.iter().cloned());
        Names { included: included.to_vec(), excluded: excluded.collect() }
    }

    /// Returns the test of a name. Nothing passes if an expression is broken.
    pub(super) fn matcher(&self) -> impl Fn(&str) -> bool + use<> {
        let [included, excluded] = [&self.included, &self.excluded].map(|list| whole(&list.join("|")).ok());
        let both = included.zip(excluded);
        move |name| {
            both.as_ref().is_some_and(|(included, excluded)| included.is_match(name) && !excluded.is_match(name))
        }
    }

    /// Returns a name for each expression that is likely to match it.
    pub(super) fn examples(&self) -> impl Iterator<Item = String> {
        let pairs = [(".*", "a"), (".+", "a"), ("[.]", "."), ("\\", "")];
        self.included.iter().map(move |one| pairs.iter().fold(one.clone(), |text, (from, to)| text.replace(from, to)))
    }
}

fn whole(expression: &str) -> Result<Regex, regex::Error> {
    Regex::new(&format!("^(?:{expression})$"))
}

fn literal(name: &str) -> String {
    escape(name.trim())
}

/// Returns why MirrorMaker would not read an expression as cpgen does.
pub(super) fn problem(expression: &str) -> Option<&'static str> {
    let differs_in_java = ["(?P", "[[", "[]", "[^]", "&&", "--[", "${", "\\<", "\\>"];
    match () {
        () if expression.contains(',') => Some("MirrorMaker ends an expression at a comma"),
        () if expression.is_empty() || expression.contains(|c: char| c.is_whitespace() || c.is_control()) => {
            Some("it is empty, or has a blank")
        }
        () if Regex::new(expression).is_err() || expression.starts_with('{') => Some("it is no regular expression"),
        () if differs_in_java.iter().any(|part| expression.contains(part)) => Some("Java reads it in another way"),
        () => None,
    }
}

/// Returns what somebody means who writes an expression like a pattern for files: `orders.*` for `orders*`.
pub(super) fn meant(expression: &str) -> Option<String> {
    let is_plain = expression.chars().all(|c| c.is_ascii_alphanumeric() || "._-*".contains(c));
    let spelled = expression.replace("\\.*", "\\..*").replace("[.]*", "[.].*");
    Some(if is_plain { expression.replace(".*", "*").replace('*', ".*") } else { spelled })
        .filter(|meant| meant != expression)
}
