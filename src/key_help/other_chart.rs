//! The one error for a file that belongs to another chart or to an operator.

use std::sync::Arc;

use kube_verdict::source::{Finding, Place, Source, shell_word};

use super::UNKNOWN_KEY;
use crate::import::recognize::{bitnami_keys, importer, kafka_keys};
use crate::model::defaults;
use crate::values::{Entry, Map, Node, Tree, documents};

/// Top-level keys of cpgen that other charts have too. Any other valid key shows that a file is meant for cpgen.
const SHARED_KEYS: [&str; 8] = ["name", "namespace", "kafka", "zookeeper", "kraft", "connect", "ksql", "provisioning"];

/// The most unknown keys that are looked at. Finding one takes as long as its map is.
const MOST_KEYS: usize = 50;

/// Replaces all findings about such a file by one. `tree` has the complete values.
pub(super) fn collapse(mut findings: Vec<Finding>, tree: &Tree) -> Vec<Finding> {
    let unknown_keys = findings.iter().filter(|finding| finding.rule == UNKNOWN_KEY);
    let mut first_places = Vec::from_iter(unknown_keys.filter_map(|finding| finding.place.clone()));
    first_places.retain(|place| !place.source.name.starts_with("--"));
    first_places.sort_by_cached_key(|place| (place.source.name.clone(), place.line));
    first_places.dedup_by(|later, first| later.source.name == first.source.name);

    for place in first_places {
        let is_of_file = |finding: &Finding| finding.place.as_ref().is_some_and(|own| is_in_same_file(own, &place));
        let mistakes = Vec::from_iter(findings.iter().filter(|finding| is_of_file(finding)));
        if let Some(importer) = importer_of_values(&mistakes, tree, &place) {
            findings.retain(|finding| !is_of_file(finding));
            findings.push(error(importer, &place));
        }
    }
    findings
}

/// Returns the error for a file with several documents, if they are objects that an importer reads.
pub fn of_documents(source: &Arc<Source>) -> Option<Finding> {
    let documents = documents(source).ok()?;
    let mut objects = documents.iter().filter(|document| is_object(document));
    objects.find_map(|object| Some(error(importer(object)?, &object.place)))
}

fn is_object(document: &Tree) -> bool {
    document.get(&["apiVersion"]).is_some() && document.get(&["kind"]).is_some()
}

fn is_in_same_file(place: &Place, other: &Place) -> bool {
    place.source.name == other.source.name
}

/// Returns the importer for the file of `place`. Only its `mistakes` count, because cpgen shares some keys with other charts.
fn importer_of_values(mistakes: &[&Finding], tree: &Tree, place: &Place) -> Option<&'static str> {
    let foreign = only_mistakes(mistakes, tree);
    let importer = importer(&foreign)?;

    let is_only_cpgen_s = |(key, entry): (&String, &Entry)| {
        is_in_same_file(&entry.key, place) && defaults().get(&[key]).is_some() && !SHARED_KEYS.contains(&key.as_str())
    };
    if tree.entries().any(is_only_cpgen_s) {
        return None;
    }

    // Many charts share their words, and a few of them are better answered one by one.
    let is_certain = match importer {
        _ if is_object(&foreign) || foreign.entries().any(|(key, _)| key.starts_with("cp-")) => true,
        "bitnami" => {
            let is_subchart = foreign.get(&["kafka"]).is_some_and(|kafka| kafka_keys(kafka) >= 2);
            bitnami_keys(&foreign) >= 3 || kafka_keys(&foreign) >= 2 || is_subchart
        }
        _ => mistakes.len() >= 3,
    };
    is_certain.then_some(importer)
}

/// Returns the unknown keys at the top of the file and in its sections, with their values.
fn only_mistakes(mistakes: &[&Finding], tree: &Tree) -> Tree {
    let mut foreign = Map::default();
    for finding in mistakes.iter().filter(|finding| finding.rule == UNKNOWN_KEY).take(MOST_KEYS) {
        let Some(path) = tree.path_of(&finding.subject) else { continue };
        let Some(value) = tree.get(&path) else { continue };
        let entry = Entry { key: value.place.clone(), value: value.clone() };

        match path[..] {
            [key] => drop(foreign.insert(key.to_owned(), entry)),
            [section, key] if section != "zookeeper" => {
                let empty = || Entry { key: value.place.clone(), value: Tree::empty_map(value.place.clone()) };
                if let Node::Map(keys) = &mut foreign.entry(section.to_owned()).or_insert_with(empty).value.node {
                    keys.insert(key.to_owned(), entry);
                }
            }
            _ => {}
        }
    }
    Tree { node: Node::Map(foreign), place: Place::of_default() }
}

fn error(importer: &str, place: &Place) -> Finding {
    let command = format!("cpgen import {importer} {}", shell_word(&place.source.name));
    let (owner, fix) = match importer {
        "cp-helm-charts" => (
            "cp-helm-charts",
            format!(
                "run `{command} --fresh`, which prints values for cpgen; to take over a release, write `--release NAME` for `--fresh`"
            ),
        ),
        _ => {
            let owner = match importer {
                "bitnami" => "Bitnami's chart",
                "strimzi" => "Strimzi",
                _ => "Confluent's operator",
            };
            (owner, format!("run `{command}`, which prints values for cpgen"))
        }
    };
    Finding::error("other-chart", "", format!("this file is for {owner}, and cpgen has other keys"), fix).at(place)
}
