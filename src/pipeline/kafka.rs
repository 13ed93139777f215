//! Judges a rendered platform by the rules of Kafka.

use std::collections::{HashMap, HashSet};
use std::sync::Arc;

use kafka_verdict::dialect::cpgen::of_entry;
use kafka_verdict::lint::{At, Fault, platform};
use kafka_verdict::rules::rules;
use kube_verdict::diff::Id;
use kube_verdict::source::{Finding, Findings, Source};
use kube_verdict::verdict::{Comments, Exceptions};

use crate::manifest::Object;
use crate::model::component::COMPONENTS;
use crate::values::{Node, Tree};

/// Returns the mistakes that Kafka would stop at or suffer from, each with its place in the values.
pub fn mistakes(objects: &[Object], tree: &Tree) -> Vec<Finding> {
    let id = |object: &Object| Id {
        group: object.group().to_owned(),
        kind: object.kind().to_owned(),
        namespace: object.namespace().unwrap_or_default().to_owned(),
        name: object.name().to_owned(),
    };
    let ids: Vec<Id> = objects.iter().map(id).collect();
    let faults = platform(ids.iter().zip(objects.iter().map(|object| &object.value)));
    let objects: HashMap<&Id, &Object> = ids.iter().zip(objects).collect();
    faults.into_iter().map(|fault| finding(objects[fault.id], fault, tree)).collect()
}

/// Adds [`mistakes`] to the findings, and removes accepted ones. Errors end the run.
pub fn judge(mut mistakes: Vec<Finding>, exceptions: &Exceptions, findings: &mut Findings) -> Result<(), Findings> {
    // The model reports some of these mistakes itself, and knows their places better.
    let known: HashSet<&str> = findings.subjects().map(|(rule, _)| rule).collect();
    mistakes.retain(|mistake| !known.contains(mistake.rule));
    findings.extend(mistakes);
    if !findings.is_empty() {
        *findings = accepted(std::mem::take(findings), exceptions, |_| true);
    }
    if findings.has_errors() { Err(std::mem::take(findings)) } else { Ok(()) }
}

/// Removes the errors in properties that people accept, for example because their own image has other properties.
pub fn accept(findings: &mut Findings, exceptions: &Exceptions) {
    let is_of_kafka = |finding: &Finding| rules().any(|rule| rule.name == finding.rule);
    *findings = accepted(std::mem::take(findings), exceptions, is_of_kafka);
}

/// Removes the findings that people accept, in a comment of the values or in a file of exceptions.
pub(crate) fn accepted(findings: Findings, exceptions: &Exceptions, may_accept: impl Fn(&Finding) -> bool) -> Findings {
    let mut left = Findings::default();
    let mut comments: HashMap<*const Source, Comments> = HashMap::new();
    for finding in findings {
        let file = finding.place.as_ref().map_or("", |place| place.source.name.as_str());
        let is_accepted = exceptions.accept(finding.rule, &finding.subject, file)
            || finding.place.as_ref().is_some_and(|place| {
                let key = Arc::as_ptr(&place.source);
                comments
                    .entry(key)
                    .or_insert_with(|| exceptions.comments(&place.source))
                    .accept(finding.rule, place.line)
            });
        if !is_accepted || !may_accept(&finding) {
            left.push(finding);
        }
    }
    left.extend(comments.into_values().flat_map(|comments| comments.incomplete));
    left
}

/// Returns the finding with the place in the values that its author can correct.
fn finding(object: &Object, fault: Fault, tree: &Tree) -> Finding {
    if let At::Property(name) = &fault.at
        && let Some([section, name, property]) = of_entry(name)
    {
        let finding = fault.mistake.finding(format!("{section}.{name}"));
        return match entry(tree, [section, name]) {
            Some(own) => finding.at(&own.get(&["config", property]).or(own.get(&[property])).unwrap_or(own).place),
            None => finding,
        };
    }
    let component = COMPONENTS.iter().find(|component| component.name == object.component());
    let own = component.and_then(|component| tree.get(&[component.key])).filter(|own| !own.place.is_default());
    let sets = |variable: &str| own.and_then(|own| search(own, variable)).is_some();
    let (field, name) = match &fault.at {
        At::Property(name) => ("config", name.as_str()),
        At::Variable(name) if name.ends_with("HEAP_OPTS") && !sets(name) => ("heap", ""),
        At::Variable(name) if name.ends_with("_OPTS") && !sets(name) => ("jvmOptions", ""),
        At::Variable(name) => ("env", name.as_str()),
        At::Container(name) | At::Pod(name) => (*name, ""),
        At::Object => ("", ""),
    };
    let place = own.map(|own| {
        let found = search(own, field);
        let inside = found.and_then(|found| found.get(&[name])).filter(|inside| !inside.place.is_default());
        inside.or(found).unwrap_or(own).place.clone()
    });
    let is_secret = fault.mistake.is_secret;
    let finding = fault.mistake.finding(object.id());
    match place {
        // The line may contain a password.
        Some(place) if is_secret => finding.at(&place.without_text()),
        Some(place) => finding.at(&place),
        None => finding,
    }
}

/// Returns a topic or a connector of the platform or of a team.
fn entry<'t>(tree: &'t Tree, path: [&str; 2]) -> Option<&'t Tree> {
    tree.get(&path).or_else(|| match &tree.get(&["teams"])?.node {
        Node::Map(teams) => teams.values().find_map(|team| team.value.get(&path)),
        _ => None,
    })
}

/// Returns the value with this key that the user has set, here or deeper.
fn search<'t>(tree: &'t Tree, key: &str) -> Option<&'t Tree> {
    let Node::Map(map) = &tree.node else { return None };
    let own = map.get(key).map(|entry| &entry.value).filter(|own| !own.place.is_default());
    own.or_else(|| map.values().find_map(|entry| search(&entry.value, key)))
}
