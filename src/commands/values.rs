//! Values of cpgen among the files to judge.

use std::path::Path;
use std::sync::Arc;

use kube_verdict::source::{Finding, Findings, Place, Severity, Source};
use kube_verdict::verdict::{Examined, Exceptions, Found, Outcome, Status};

use super::{Failure, input, render};
use crate::cli::Input;
use crate::model::defaults;
use crate::passwords::without_secrets;
use crate::render::Templates;
use crate::values::{Node, Tree};

/// True if most lines without indentation begin with a top-level key of cpgen's values, and the sections have keys of cpgen
/// too: other programs also have a section `kafka`.
pub fn is_values(source: &Source) -> bool {
    let keys = source.text.lines().filter(|line| line.starts_with(|c: char| c.is_ascii_alphabetic()));
    let keys = keys.map(|line| line.split_once(':').map_or("", |(key, _)| key)).filter(|key| !key.starts_with("name"));
    let is_known = keys.map(|key| defaults().get(&[key]).is_some());
    let (known, unknown): (Vec<bool>, Vec<bool>) = is_known.partition(|known| *known);
    known.len() > unknown.len() && has_own_key(source) && !is_of_other(source) && !is_of_application(source)
}

/// True for the settings of an application: by the file names of Spring, Quarkus and Micronaut, or by a `kafka` that describes a client.
fn is_of_application(source: &Source) -> bool {
    const OF_CLIENTS: [&str; 6] = ["bootstrap", "clientid", "consumer", "groupid", "producer", "streams"];
    let file = Path::new(&source.name).file_stem().and_then(|stem| stem.to_str()).unwrap_or_default();
    let is_named = ["application", "bootstrap"].contains(&file.split(['-', '.']).next().unwrap_or_default());
    let is_of_client = |key: &str, node: &Node| match (key, node) {
        ("config", Node::Map(map)) => !map.is_empty() && map.keys().all(|key| !key.contains('.') && key != "listeners"),
        ("topics", Node::Map(map)) => map.values().any(|topic| matches!(topic.value.node, Node::Scalar { .. })),
        ("brokers", Node::List(_)) => true,
        _ => OF_CLIENTS.iter().any(|start| key.to_lowercase().replace(['-', '_', '.'], "").starts_with(start)),
    };
    let has_client = || {
        let tree = crate::values::parse(&Source::new("", source.text.as_str())).ok();
        let kafka = tree.as_ref().and_then(|tree| tree.get(&["kafka"])).map(|kafka| &kafka.node);
        matches!(kafka, Some(Node::Map(map)) if map.iter().any(|(key, entry)| is_of_client(key, &entry.value.node)))
    };
    !source.text.lines().any(|line| line.starts_with("name:")) && (is_named || has_client())
}

/// True for Compose files without `services` and for values of charts: a section such as `kafka` has one of their keys, and
/// at most half of all keys in sections are those of cpgen.
fn is_of_other(source: &Source) -> bool {
    const OTHERS: [&str; 9] = [
        "container_name",
        "depends_on",
        "environment",
        "extraEnvVars",
        "fullnameOverride",
        "links",
        "nameOverride",
        "persistence",
        "replicaCount",
    ];
    let (mut section, mut depth, mut balance, mut has_other) = ("", None, 0_isize, false);
    for line in source.text.lines().filter(|line| !line.trim_start().starts_with(['#', '-'])) {
        let Some((key, _)) = line.trim_start().split_once(':') else { continue };
        let own = line.len() - line.trim_start().len();
        if own == 0 && key == "name" {
            return false;
        } else if own == 0 {
            (section, depth) = (key, None);
        } else if *depth.get_or_insert(own) == own {
            has_other |= OTHERS.contains(&key);
            balance += if defaults().get(&[section, key]).is_some() { 1 } else { -1 };
        }
    }
    has_other && balance <= 0
}

/// True if the platform has a name, or if the first key of a section is one of cpgen.
fn has_own_key(source: &Source) -> bool {
    let lines = source.text.lines().filter(|line| !line.trim_start().starts_with('#') && !line.trim().is_empty());
    let lines: Vec<&str> = lines.collect();
    let is_inside = |line: &str| line.starts_with(' ');
    let key = |line: &str| line.split(':').next().unwrap_or_default().trim().to_owned();
    let firsts = lines.windows(2).filter(|pair| !is_inside(pair[0]) && is_inside(pair[1]));
    let mut known = firsts.map(|pair| defaults().get(&[&key(pair[0]), &key(pair[1])]).is_some()).peekable();
    known.peek().is_none() || lines.iter().any(|line| line.starts_with("name:")) || known.any(|known| known)
}

/// Judges a values file as `cpgen render -f FILE` does, with the flags of `input`.
pub fn examine(source: &Arc<Source>, path: &Path, input: &Input, exceptions: &Exceptions) -> Examined {
    let input = Input { files: vec![path.to_owned()], ..input.clone() };
    let mut findings = Findings::default();
    let tree = input::tree_of(source, &input, &mut findings);
    judge(&tree, &input, exceptions, findings).unwrap_or_else(|failure| {
        let sentence = match failure {
            Failure::Usage(message) => message,
            Failure::Io(error) => format!("{error:#}"),
            Failure::Findings(_) => String::new(),
        };
        let place = Place { source: source.clone(), line: 1, column: 1, length: 1 };
        examined(vec![Finding::error("unreadable", "", sentence, "correct the file").at(&place)])
    })
}

/// Judges values as `cpgen render` does. `findings` has the mistakes that reading them has shown.
pub fn judge(tree: &Tree, input: &Input, exceptions: &Exceptions, mut findings: Findings) -> Result<Examined, Failure> {
    match render::judged(tree, input, &Templates::default(), exceptions, &mut findings) {
        Ok(_) => Ok(examined(without_secrets(findings))),
        Err(Failure::Findings(errors)) => Ok(examined(without_secrets(errors))),
        Err(failure) => Err(failure),
    }
}

/// Returns one outcome for each file with findings.
fn examined(findings: Vec<Finding>) -> Examined {
    let mut outcomes: Vec<Outcome> = Vec::new();
    for finding in findings {
        let file = finding.place.as_ref().map_or("values", |place| place.source.name.as_str()).to_owned();
        let is_error = finding.severity == Severity::Error;
        let found = Found { path: finding.subject.clone(), ..finding.into() };
        let at = outcomes.iter().position(|one| one.file == file).unwrap_or_else(|| {
            outcomes.push(valid(&file));
            outcomes.len() - 1
        });
        outcomes[at].found.push(found);
        if is_error {
            outcomes[at].status = Status::Invalid;
        }
    }
    let is_valid = outcomes.iter().all(|one| one.status == Status::Valid);
    Examined { valid: usize::from(is_valid), outcomes, ..Examined::default() }
}

/// Returns the outcome of a values file without findings.
pub fn valid(file: &str) -> Outcome {
    let (api_version, namespace, name, found) = Default::default();
    let (file, kind, status) = (file.to_owned(), "values".to_owned(), Status::Valid);
    Outcome { file, line: 1, column: 1, api_version, kind, namespace, name, status, found }
}
