//! Help for somebody who has written a key as another chart spells it.
//!
//! One search answers errors and `cpgen explain`: [`search`] finds the key by the words in [`vocabulary`], and returns YAML to
//! paste. A whole file of another chart gets the command that imports it instead.

mod claims;
mod example;
mod fields;
mod other_chart;
mod search;
mod vocabulary;

use std::cell::LazyCell;
use std::mem::take;

use kube_verdict::source::{Finding, Findings, Severity};

use crate::model::component::COMPONENTS;
use crate::model::resolved::Instance;
use crate::model::{FORMATS, Platform, Values, resolve, without_repeats};
use crate::values::{Tree, read};
use claims::is_about_claim;
pub use example::Example;
pub use other_chart::of_documents as other_chart;
pub use search::{answer_word, examples_of};
pub use vocabulary::all_examples;

const UNKNOWN_KEY: &str = "unknown-key";
const WRONG_TYPE: &str = "wrong-type";

/// Each search reads some examples, and a report shows only its first findings.
const MOST_SEARCHES: usize = 20;

/// Reads complete values. An error takes all `findings` with it, each mistake once and with the best help.
pub fn read_values(tree: &Tree, findings: &mut Findings) -> Result<Values, Findings> {
    match read::<Values>(tree, &FORMATS, findings) {
        Some(values) if !findings.has_errors() => Ok(values),
        values => Err(with_help(values.as_ref(), tree, take(findings))),
    }
}

/// `values` are what could be read without the keys that `findings` are about.
fn with_help(values: Option<&Values>, tree: &Tree, findings: Findings) -> Findings {
    let mut all = other_chart::collapse(Vec::from_iter(without_repeats(findings)), tree);

    // Only a patch and the name of a PVC need the names of the platform's objects.
    let is_resolvable =
        all.iter().all(|one| one.severity != Severity::Error || one.rule == UNKNOWN_KEY || is_about_claim(one, tree));
    let platform = LazyCell::new(|| {
        resolve(values.filter(|_| is_resolvable)?, tree, |all| *all = Findings::default(), &mut Findings::default())
    });

    let about_keys = all.iter_mut().filter(|finding| [UNKNOWN_KEY, WRONG_TYPE].contains(&finding.rule));
    for finding in about_keys.take(MOST_SEARCHES) {
        if let Some(fix) = better_fix(finding, tree, |path| instance(platform.as_ref()?, path)) {
            finding.fix = fix;
        }
    }

    let mut findings = Findings::default();
    findings.extend(all);
    findings
}

/// `instance` finds the pods of the section in which a path lies.
fn better_fix<'p>(
    finding: &Finding,
    tree: &Tree,
    instance: impl Fn(&[&str]) -> Option<&'p Instance>,
) -> Option<String> {
    let path = tree.path_of(&finding.subject)?;
    if is_about_claim(finding, tree) {
        return Some(claims::fix(&path, instance(&path)));
    }
    if finding.rule == WRONG_TYPE {
        return search::answer_wrong_type(tree, &path).map(|example| example.as_fix());
    }

    let answer = search::answer_unknown_key(tree, &path).map(|example| example.as_fix());
    answer.or_else(|| fields::fix(&path, tree, || instance(&path)))
}

/// Returns the pods of the section in which `path` lies.
fn instance<'p>(platform: &'p Platform, path: &[&str]) -> Option<&'p Instance> {
    let component = COMPONENTS.iter().find(|component| path.first() == Some(&component.key))?;
    let part = path.get(2).filter(|_| ["pools", "clusters"].contains(&path[1]));
    let mut instances = platform.instances.iter().filter(|instance| instance.component == component.name);
    instances.find(|instance| part.is_none_or(|part| instance.folder.ends_with(&format!("-{part}"))))
}
