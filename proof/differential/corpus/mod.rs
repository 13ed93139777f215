//! `cpgen validate` and the API server judge manifests that people apply, object by object. Custom resources are judged
//! by the definitions among them.
//!
//! The manifests are those of this repository. `CPGEN_MANIFESTS=FOLDER cargo test --test proof -- --include-ignored objects_are_judged` judges those of a
//! folder too, which are only read.

mod files;
mod instance;
mod mutants;
mod ours;
#[path = "../../../benches/measure/peak.rs"]
mod peak;
mod peers;
mod theirs;

use std::collections::BTreeMap;
use std::fmt;

use kube_verdict::schema::Minor;
use libtest_mimic::Trial;
use serde_json::Value;

use crate::differential::judge::{Answer, Judge};
use crate::differential::options::Options;
use crate::real::Scope;
use files::File;
use ours::Outcome;

/// `cargo test --release --test proof -- --ignored other_validators` compares cpgen with other validators instead.
pub fn trials() -> Vec<Trial> {
    vec![
        crate::trial(
            "proof::differential::corpus::objects_are_judged_as_by_the_server",
            objects_are_judged_as_by_the_server,
        )
        .with_ignored_flag(!Scope::is_long()),
        crate::trial("proof::differential::corpus::changed_custom_resources_too", changed_custom_resources_too)
            .with_ignored_flag(!Scope::is_long()),
        crate::trial("proof::differential::corpus::other_validators", peers::table)
            .with_kind(crate::BY_HAND)
            .with_ignored_flag(true),
    ]
}

fn objects_are_judged_as_by_the_server() {
    let mut wrong = Vec::new();
    for folders in files::folders() {
        let files = files::files(&folders);
        for minor in Options::from_environment().minors {
            let comparison = Comparison::of(&files, minor);
            println!("Kubernetes {minor}, {folders:?}: {comparison}");
            wrong.extend(comparison.wrong.iter().map(|line| format!("{minor}: {line}")));
        }
    }
    assert!(wrong.is_empty(), "{} differences:\n{}", wrong.len(), wrong.join("\n"));
}

fn changed_custom_resources_too() {
    let options = Options::from_environment();
    let mut wrong = Vec::new();
    for folders in files::folders() {
        let files = files::files(&folders);
        for minor in &options.minors {
            let run = mutants::run(&files, *minor, &options);
            println!("Kubernetes {minor}, {folders:?}: {run}");
            wrong.extend(run.differences().into_iter().map(|line| format!("{minor}: {line}")));
        }
    }
    assert!(wrong.is_empty(), "{} kinds of differences:\n{}", wrong.len(), wrong.join("\n"));
}

/// The verdicts of cpgen and of the API server on the same files.
#[derive(Default)]
struct Comparison {
    /// How many objects have each result.
    counts: BTreeMap<&'static str, usize>,
    /// False alarms and missed refusals.
    wrong: Vec<String>,
}

impl Comparison {
    fn of(files: &[File], minor: Minor) -> Comparison {
        let judge = Judge::new(minor);
        let objects: Vec<&Value> = files.iter().flat_map(File::objects).collect();
        let mut theirs = theirs::judged(&judge, &objects).into_iter();
        let ours = ours::judged(minor, files);
        let mut comparison = Comparison::default();
        for file in files {
            let ours = ours.get(&file.name).map_or(&[][..], Vec::as_slice);
            let theirs: Vec<Answer> = theirs.by_ref().take(file.objects().count()).collect();
            comparison.file(file, ours, &theirs);
        }
        comparison
    }

    fn file(&mut self, file: &File, ours: &[Outcome], theirs: &[Answer]) {
        if let Err(error) = &file.read {
            let is_refused = ours.iter().any(Outcome::is_refused);
            self.count(if is_refused { "files that neither reads" } else { "files that only cpgen reads" });
            self.wrong.extend((!is_refused).then(|| format!("missed: {}: kubectl: {error}", file.name)));
            return;
        }
        if ours.iter().any(Outcome::is_template) && theirs.iter().any(|answer| !answer.accepted) {
            self.count("templates");
            return;
        }
        let mut own = ours.iter().filter(|outcome| !outcome.is_about_text());
        if own.clone().next().is_none()
            && ours.iter().any(Outcome::is_refused)
            && theirs.iter().all(|one| !one.accepted)
        {
            self.count("refused by both");
            return;
        }
        if own.clone().count() != theirs.len() {
            let errors: Vec<String> = ours.iter().flat_map(|outcome| outcome.errors()).collect();
            let counts = format!("cpgen sees {} objects, kubectl {}", own.count(), theirs.len());
            self.wrong.push(format!("false alarm: {}: {counts}: {}", file.name, errors.join("; ")));
            return;
        }
        for (object, theirs) in file.objects().zip(theirs) {
            let Some(ours) = own.next() else { return };
            let title = format!("{}:{}: {} {}", file.name, ours.line, ours.kind, ours.name);
            let is_unknown = theirs.decode.contains("no matches for kind");
            match (ours.is_refused(), theirs.accepted) {
                _ if ours.is_skipped() => self.count("skipped"),
                (true, false) if is_unknown => self.count("of a kind without a definition"),
                (true, false) => self.count("refused by both"),
                (false, true) => self.count("accepted by both"),
                (true, true) => {
                    self.count("false alarms");
                    self.wrong.push(format!("false alarm: {title}: {}", ours.errors().collect::<Vec<_>>().join("; ")));
                }
                (false, false) if is_unfinished(object) => self.count("with variables or encrypted values"),
                (false, false) if is_unknown && ours.is_alpha() => self.count("of an alpha version"),
                // cpgen has definitions of its own.
                (false, false) if is_unknown && !ours.is_built_in() => self.count("of a kind that only cpgen knows"),
                (false, false) => {
                    self.count("missed");
                    self.wrong.push(format!("missed: {title}: {}", theirs.error));
                }
            }
        }
    }

    fn count(&mut self, what: &'static str) {
        *self.counts.entry(what).or_default() += 1;
    }
}

/// True if another program completes the object before a cluster gets it. cpgen only warns about its variables.
fn is_unfinished(object: &Value) -> bool {
    object["sops"].is_object() || object.to_string().contains("${")
}

impl fmt::Display for Comparison {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} objects", self.counts.values().sum::<usize>())?;
        self.counts.iter().try_for_each(|(what, count)| write!(f, "\n{count:6} {what}"))
    }
}
