//! What a risk is about. Plans, `cpgen diff` and acceptances all tell two risks apart by their name and their [`Subject`].
//!
//! Plans and keys store only the sentence of a risk. So this module reads the subject from that sentence, which is a stored format.

use std::fmt;
use std::ops::RangeInclusive;

use super::risks::RiskName;

#[derive(Clone, Debug)]
pub(crate) struct Subject {
    /// `KIND/NAME`, if the risk has an object with a lasting name.
    object: Option<String>,
    sentence: String,
    extent: Extent,
}

/// What a risk affects within its object.
#[derive(Clone, Debug)]
enum Extent {
    /// The brokers with these ids stop.
    Brokers(RangeInclusive<u32>),
    /// The sentence sums up several objects, so it changes while a stage is half applied.
    Summary,
    /// Exactly what the sentence names, such as a disk, a topic or a listener.
    Named,
}

impl Subject {
    /// Returns the subject of a risk that has no object.
    pub fn new(text: &str) -> Subject {
        Subject { object: None, sentence: text.lines().next().unwrap_or_default().to_owned(), extent: Extent::Named }
    }

    /// `object` is `KIND/NAME`.
    pub fn about(risk: &RiskName, object: &str, sentence: &str) -> Subject {
        let object = match object.split_once('/') {
            // The names of Jobs and of their ConfigMaps have a checksum, which changes with any topic.
            Some(("configmap" | "job.batch", _)) => None,
            _ => Some(object.to_owned()),
        };
        let extent = match risk.as_str() {
            "fewer-brokers" => stopping_brokers(sentence).map_or(Extent::Named, Extent::Brokers),
            "client-address" if !sentence.starts_with("listener ") => Extent::Summary,
            "few-replicas" | "owned-names" | "pruned-in-use" => Extent::Summary,
            _ => Extent::Named,
        };
        Subject { object, extent, ..Subject::new(sentence) }
    }

    /// True if `other`, of a risk with the same name, affects nothing beyond this subject.
    pub fn includes(&self, other: &Subject) -> bool {
        let is_within = match (&self.extent, &other.extent) {
            (Extent::Brokers(named), Extent::Brokers(ids)) => named.contains(ids.start()) && named.contains(ids.end()),
            (_, Extent::Summary) => true,
            _ => self.sentence == other.sentence,
        };
        is_within && self.object == other.object
    }
}

/// Writes the text whose checksum is in the key of an acceptance.
impl fmt::Display for Subject {
    fn fmt(&self, formatter: &mut fmt::Formatter) -> fmt::Result {
        match &self.object {
            Some(object) => write!(formatter, "{object}: {}", self.sentence),
            None => formatter.write_str(&self.sentence),
        }
    }
}

fn stopping_brokers(sentence: &str) -> Option<RangeInclusive<u32>> {
    let words: Vec<&str> = sentence.split_once(':')?.0.split(' ').collect();
    let (first, last) = match words[..] {
        ["broker", id, "stops"] => (id, id),
        ["brokers", first, "and" | "to", last, "stop"] => (first, last),
        _ => return None,
    };
    Some(first.parse().ok()?..=last.parse().ok()?)
}

/// What a risk `only-copy` of a comparison says is lost with the disks of brokers or voters.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Erased {
    /// A long name is an excerpt.
    Topic(String),
    /// All topics with at most so many replicas.
    TopicsUpTo(usize),
    KraftMetadata,
    ZooKeeperData,
}

impl Erased {
    pub fn named_in(sentence: &str) -> Option<Erased> {
        let words = Vec::from_iter(sentence.split_once(':')?.0.split(' '));
        match words[..] {
            ["brokers", .., "topic", name, "has", _, _] => Some(Erased::Topic(name.trim_matches('`').to_owned())),
            ["brokers", .., replicas, _] => replicas.parse().ok().map(Erased::TopicsUpTo),
            [_, "of", _, "ZooKeeper", ..] => Some(Erased::ZooKeeperData),
            [_, "of", _, "controller" | "controllers", ..] => Some(Erased::KraftMetadata),
            _ => None,
        }
    }
}
