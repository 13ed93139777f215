//! Finds the configuration of Kafka in files of others, and judges it.
//!
//! Known are properties files, environment variables of the images of Confluent, Apache and Bitnami, the resources of
//! Strimzi and of Confluent for Kubernetes, and properties files in ConfigMaps.
//!
//! [`examine`] judges files. [`platform`] judges objects that a program has just made, and does not need their text.

mod compose;
mod dotenv;
mod file;
mod interpolation;
mod misread;
mod mistakes;
mod namespaces;
mod objects;
mod part;
mod place;
mod renamed;
mod unread;
mod untabled;
mod variables;

use std::collections::{HashMap, HashSet};
use std::path::Path;
use std::sync::Arc;

use kube_verdict::diff::Id;
use kube_verdict::source::Severity;
use kube_verdict::verdict::{Examined, Exceptions, Found, Outcome, Status};
use kube_verdict::yaml::{Node, Reader, Span, Stream, parse_written};
use kube_verdict::{Finding, Source};
use serde_json::Value;

use crate::judge::faults;
pub use crate::judge::{At, Fault};
pub use crate::platform::process::Program;
use crate::platform::{Manifest, Platform};
use crate::property::{Mistake, Server, Version};
pub use file::{has_only_settings, has_plain_name, is_plain};
use interpolation::Project;
use part::Part;
pub use unread::has_settings;
#[doc(hidden)]
pub use variables::meant_property;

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
    let platform = Platform::read(objects.clone());
    let mut found = faults(&platform);
    renamed::soften(&mut found, &platform, objects);
    found
}

/// Judges all configuration in files, which together describe one platform. Objects without any are not part of the
/// result, and settings of Kafka in a form that is not known count as skipped. Each file has one result.
///
/// The text of a properties file should keep its byte order mark, and should not be decoded from UTF-16: Java does neither.
pub fn examine(sources: &[Arc<Source>], exceptions: &Exceptions) -> Vec<Examined> {
    let texts: HashMap<&Path, &str> = sources.iter().map(|one| (Path::new(&one.name), one.text.as_str())).collect();
    examine_projects(sources, |path| texts.get(path).map(|text| (*text).to_owned()), exceptions)
}

/// Like [`examine`]. `read_env` returns the text of the `.env` beside a Compose file, which need not be among the sources.
pub fn examine_projects(
    sources: &[Arc<Source>],
    read_env: impl Fn(&Path) -> Option<String>,
    exceptions: &Exceptions,
) -> Vec<Examined> {
    let env_of = |source: &Source| Path::new(&source.name).with_file_name(".env");
    // For each `.env` of a project, whether a service gets all its variables. Otherwise it configures no server.
    let (mut is_passed, mut projects) = (HashMap::new(), HashMap::new());
    let mut stream = |source| {
        let (mut stream, is_compose) = read(source);
        if is_compose {
            let project = read_env(&env_of(source)).map(|text| Project::read(&text)).unwrap_or_default();
            stream.documents.iter_mut().for_each(|document| project.fill(document));
            *is_passed.entry(env_of(source)).or_insert(false) |= source.text.contains("env_file");
            projects.insert(source.name.as_str(), project);
        }
        stream
    };
    let streams: Vec<Stream> = sources.iter().map(&mut stream).collect();
    let mut outcomes = outcomes(sources, streams, |source| is_passed.get(Path::new(&source.name)) == Some(&false));
    let mut finish = |source: &Arc<Source>| {
        let mut own = outcomes.remove(source.name.as_str()).unwrap_or_default();
        if let Some(project) = projects.get(source.name.as_str()) {
            compose::explain(&mut own, (!project.is_empty()).then(|| blind(source, project)).as_deref());
        } else if is_passed.contains_key(Path::new(&source.name)) {
            compose::hide_values(&mut own, &source.text);
        }
        examined(source, own, exceptions)
    };
    sources.iter().map(&mut finish).collect()
}

/// Returns what a Compose file shows without the values of its `.env`.
fn blind(source: &Arc<Source>, project: &Project) -> Vec<Outcome> {
    let ((mut stream, _), hidden) = (read(source), project.hidden());
    stream.documents.iter_mut().for_each(|document| hidden.fill(document));
    outcomes(std::slice::from_ref(source), vec![stream], |_| false).into_values().flatten().collect()
}

/// Returns the outcomes of each file by its name.
fn outcomes<'s>(
    sources: &'s [Arc<Source>],
    streams: Vec<Stream>,
    is_left_out: impl Fn(&Source) -> bool,
) -> HashMap<&'s str, Vec<Outcome>> {
    let mut parts: Vec<Part> = Vec::new();
    for (source, stream) in sources.iter().zip(&streams).filter(|(source, _)| !is_left_out(source)) {
        if file::is_plain(&source.name, &source.text) {
            parts.push(Part::file(source, file::configurations(&source.name, &source.text, "")))
        } else {
            parts.extend(stream.documents.iter().flat_map(objects::objects).map(|object| Part::object(source, object)))
        }
    }
    let (found, with_process) = together(&parts);
    let mut outcomes: HashMap<&str, Vec<Outcome>> = HashMap::new();
    for ((at, part), linked) in parts.iter().enumerate().zip(found) {
        let own = part.configurations.iter().flat_map(|one| mistakes::found(part.source, one));
        let linked: Vec<Found> = linked.into_iter().filter(|one| part.is_object || !compose::is_guess(one)).collect();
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
    for (source, stream) in sources.iter().zip(streams).filter(|(source, _)| !is_left_out(source)) {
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
    outcomes
}

/// Reads a YAML file as the program does that it is for, and says if that is Compose.
fn read(source: &Arc<Source>) -> (Stream<'_>, bool) {
    if file::is_plain(&source.name, &source.text) {
        return (Stream::default(), false);
    }
    let is_compose = |document: &Node| document.get("kind").is_none() && part::has_services(document);
    let stream = parse_written(source, Reader::Kubectl);
    let is_compose = stream.documents.iter().any(is_compose);
    (if is_compose { parse_written(source, Reader::Compose) } else { stream }, is_compose)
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
    let mut judge = |platform: &Platform, objects: &[Manifest], owners: &HashMap<*const Id, usize>| {
        let judged = platform.processes.iter().chain(platform.connectors.iter().map(|one| &one.process));
        with_process.extend(judged.filter_map(|one| owners.get(&std::ptr::from_ref(one.id))));
        let mut certain = faults(platform);
        renamed::soften(&mut certain, platform, objects.iter().copied());
        namespaces::keep_certain(&mut certain, objects);
        for fault in compose::without_guesses(platform, certain) {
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
        let manifests: Vec<Manifest> = platform.iter().map(|(_, (id, value))| (id, value)).collect();
        judge(&Platform::read(manifests.iter().copied()), &manifests, &owners);
    }
    for (at, part) in parts.iter().enumerate().filter(|(_, part)| !part.is_object) {
        let owners = part.manifests.iter().map(|(id, _)| (std::ptr::from_ref(id), at)).collect();
        let mut platform = Platform::read(part.manifests.iter().map(|(id, value)| (id, value)));
        part.process().into_iter().for_each(|process| platform.add(process));
        judge(&platform, &[], &owners);
    }
    (found, with_process)
}
