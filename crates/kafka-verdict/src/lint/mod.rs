//! Finds the configuration of Kafka in files of others, and judges it.
//!
//! Known are properties files, environment variables of the images of Confluent, Apache and Bitnami, the resources of
//! Strimzi and of Confluent for Kubernetes, and properties files in ConfigMaps.
//!
//! [`examine`] judges files. [`platform`] judges objects that a program has just made, and does not need their text.

mod dotenv;
mod file;
mod misread;
mod mistakes;
mod objects;
mod part;
mod place;
mod unread;
mod untabled;
mod variables;

use std::collections::{HashMap, HashSet};
use std::sync::Arc;

use kube_verdict::diff::Id;
use kube_verdict::source::Severity;
use kube_verdict::verdict::{Examined, Exceptions, Found, Outcome, Status};
use kube_verdict::yaml::{Node, Reader, Span, Stream, parse_written};
use kube_verdict::{Finding, Source};
use serde_json::Value;

use crate::judge::faults;
pub use crate::judge::{At, Fault};
use crate::platform::Platform;
pub use crate::platform::process::Program;
use crate::property::{Mistake, Server, Version};
pub use file::{has_only_settings, has_plain_name, is_plain};
use part::Part;
pub use unread::has_settings;

/// A property in a file.
#[derive(Clone)]
struct Setting {
    name: String,
    /// `None` if the value is elsewhere, for example in a Secret.
    value: Option<String>,
    /// The mistake in the text of the property, if Java cannot read it.
    mistake: Option<Mistake>,
    span: Span,
    /// The path in its object: `spec.kafka.config`.
    path: String,
}

/// The configuration of one server.
struct Configuration {
    server: Server,
    /// The version, if the file names one.
    version: Option<Version>,
    /// True if the settings are variables of an image.
    is_of_image: bool,
    settings: Vec<Setting>,
}

/// Returns the mistakes in a platform that only all its objects together show.
pub fn platform<'o>(objects: impl Iterator<Item = (&'o Id, &'o Value)> + Clone) -> Vec<Fault<'o>> {
    faults(&Platform::read(objects))
}

/// Judges all configuration in files, which together describe one platform. Objects without any are not part of the
/// result, and settings of Kafka in a form that is not known count as skipped. Each file has one result.
///
/// The text of a properties file should keep its byte order mark, and should not be decoded from UTF-16: Java does neither.
pub fn examine(sources: &[Arc<Source>], exceptions: &Exceptions) -> Vec<Examined> {
    let is_plain = |source: &Source| file::is_plain(&source.name, &source.text);
    let streams: Vec<Stream> =
        sources.iter().map(|source| if is_plain(source) { Stream::default() } else { read(source) }).collect();
    let mut parts: Vec<Part> = Vec::new();
    for (source, stream) in sources.iter().zip(&streams) {
        if is_plain(source) {
            parts.push(Part::file(source, file::configurations(&source.name, &source.text, "")))
        } else {
            parts.extend(stream.documents.iter().flat_map(objects::objects).map(|object| Part::object(source, object)))
        }
    }
    let (found, with_process) = together(&parts);
    let mut outcomes: HashMap<&str, Vec<Outcome>> = HashMap::new();
    for ((at, part), linked) in parts.iter().enumerate().zip(found) {
        let own = part.configurations.iter().flat_map(|one| mistakes::found(part.source, one));
        // An error says more about a property than a warning.
        let errors: Vec<&Found> =
            linked.iter().filter(|one| one.finding.severity == Severity::Error).take(100).collect();
        let is_covered = |one: &Found| errors.iter().any(|other| other.finding.place == one.finding.place);
        let own: Vec<Found> = own.filter(|one| !is_covered(one)).collect();
        let found: Vec<Found> = own.into_iter().chain(linked).collect();
        if !found.is_empty() || !part.configurations.is_empty() || part.is_unread || with_process.contains(&at) {
            outcomes.entry(&part.source.name).or_default().push(part.outcome(found));
        }
    }
    // Broken YAML is an error here too if it may have some configuration, which then cannot be judged.
    for (source, stream) in sources.iter().zip(streams) {
        let own = outcomes.entry(&source.name).or_default();
        let skipped = || Outcome { status: Status::Skipped, ..part::outcome(source, None, Vec::new()) };
        if stream.broken.is_empty() || !unread::has_server(&source.text) {
            own.extend((own.is_empty() && has_settings(&source.text)).then(skipped));
        } else if unread::is_template(&source.text, &stream.broken) {
            own.push(skipped());
        } else {
            let broken = |finding: Finding| part::outcome(source, None, vec![finding.into()]);
            own.extend(stream.broken.into_iter().map(|one| Outcome { status: Status::Error, ..broken(one) }));
        }
    }
    sources
        .iter()
        .map(|source| examined(source, outcomes.remove(source.name.as_str()).unwrap_or_default(), exceptions))
        .collect()
}

/// Reads a YAML file as the program does that it is for.
fn read(source: &Arc<Source>) -> Stream<'_> {
    let is_compose = |document: &Node| document.get("kind").is_none() && part::has_services(document);
    let stream = parse_written(source, Reader::Kubectl);
    if stream.documents.iter().any(is_compose) { parse_written(source, Reader::Compose) } else { stream }
}

fn examined(source: &Arc<Source>, mut outcomes: Vec<Outcome>, exceptions: &Exceptions) -> Examined {
    if outcomes.iter().any(|outcome| !outcome.found.is_empty()) {
        let comments = exceptions.comments(source);
        outcomes.iter_mut().for_each(|outcome| exceptions.apply(&comments, outcome));
    }
    let (right, wrong): (Vec<Outcome>, Vec<Outcome>) = outcomes.into_iter().partition(|one| one.found.is_empty());
    let skipped = right.iter().filter(|one| one.status == Status::Skipped).count();
    Examined { outcomes: wrong, valid: right.len() - skipped, skipped, ..Examined::default() }
}

/// Returns the mistakes of each part that only several settings or objects together show, and the parts with a process of
/// Kafka's platform.
fn together(parts: &[Part]) -> (Vec<Vec<Found>>, HashSet<usize>) {
    let mut found: Vec<Vec<Found>> = parts.iter().map(|_| Vec::new()).collect();
    let mut with_process = HashSet::new();
    let mut judge = |platform: &Platform, owners: &HashMap<*const Id, usize>| {
        let judged = platform.processes.iter().chain(platform.connectors.iter().map(|one| &one.process));
        with_process.extend(judged.filter_map(|one| owners.get(&std::ptr::from_ref(one.id))));
        for fault in faults(platform) {
            let Some(owner) = owners.get(&std::ptr::from_ref(fault.id)) else { continue };
            let (at, one) = place::found(parts, *owner, fault);
            found[at].push(one);
        }
    };
    // Objects of Kubernetes are one platform. Each Compose file and each properties file is another one.
    let objects: Vec<(usize, &(Id, Value))> = parts
        .iter()
        .enumerate()
        .filter(|(_, part)| part.is_object)
        .flat_map(|(at, part)| part.manifests.iter().map(move |one| (at, one)))
        .collect();
    let owners = objects.iter().map(|(at, (id, _))| (std::ptr::from_ref(id), *at)).collect();
    // Files with the same objects are alternatives.
    let mut seen = HashSet::new();
    let has_alternatives = !objects.iter().all(|(_, (id, _))| seen.insert(id));
    let source = |at: usize| std::ptr::from_ref(parts[at].source);
    for platform in objects.chunk_by(|(a, _), (b, _)| !has_alternatives || source(*a) == source(*b)) {
        judge(&Platform::read(platform.iter().map(|(_, (id, value))| (id, value))), &owners);
    }
    for (at, part) in parts.iter().enumerate().filter(|(_, part)| !part.is_object) {
        let owners = part.manifests.iter().map(|(id, _)| (std::ptr::from_ref(id), at)).collect();
        let mut platform = Platform::read(part.manifests.iter().map(|(id, value)| (id, value)));
        part.process().into_iter().for_each(|process| platform.add(process));
        judge(&platform, &owners);
    }
    (found, with_process)
}
