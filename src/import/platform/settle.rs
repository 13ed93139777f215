//! Ends an import. The sources accept settings that cpgen refuses, such as a property that it derives. They are taken out
//! of the values again, and become open keys with cpgen's own advice.

use std::collections::HashMap;

use kube_verdict::source::{Finding, Severity};
use serde_json::Value;

use super::{Conversion, sizing, version};
use crate::import::Imported;
use crate::import::engine::draft::DraftLine;
use crate::import::engine::origin;
use crate::import::engine::report::{Fate, Report};
use crate::import::engine::write::write;

const HEADER: &str = "# An imported platform. Comments name the origin of each value.\n";

const MISSING_CLASS: &str = "missing-class";

/// One mistake can hide another, and a check reports a limited number of them.
const ROUNDS: usize = 12;

/// Maps whose entries a platform can do without.
const OPTIONAL_ENTRIES: [&str; 13] = [
    "nodeSelector",
    "podSecurityContext",
    "containerSecurityContext",
    "config",
    "env",
    "volumes",
    "labels",
    "annotations",
    "podLabels",
    "podAnnotations",
    "loggers",
    "requests",
    "limits",
];

/// Keys of a component that a platform can do without. None of them protects anything.
const OPTIONAL: [&str; 20] = [
    "class",
    "selector",
    "priorityClass",
    "tolerations",
    "affinity",
    "serviceAccount",
    "pullSecrets",
    "pullPolicy",
    "clusterDomain",
    "heap",
    "size",
    "version",
    "jvmOptions",
    "image",
    "expose",
    "probes",
    "disruptionBudget",
    "terminationGracePeriodSeconds",
    "registry",
    "namespace",
];

impl Conversion {
    /// Returns the values, and what `check` still finds in them.
    pub fn settle<E>(mut self, check: impl Fn(&str) -> Result<Vec<Finding>, E>) -> Result<(Imported, Vec<Finding>), E> {
        self.disable_others();
        version::provisioning(&mut self);
        sizing::complete(&mut self);
        let mut round = 0;
        loop {
            let text = format!("{HEADER}{}", write(&self.draft));
            let findings = check(&text)?;
            round += 1;
            if round == ROUNDS || !self.withdraw(&findings) {
                self.name_missing_classes(&findings);
                self.report.sort();
                return Ok((Imported { text, report: self.report }, findings));
            }
        }
    }

    /// Takes out the optional values that have errors. False if there are none.
    fn withdraw(&mut self, findings: &[Finding]) -> bool {
        let errors = || findings.iter().filter(|finding| finding.severity == Severity::Error);
        if self.prune_acls(errors().filter(|finding| finding.rule == "acl-without-effect")) {
            return true;
        }
        let lines = self.draft.lines();
        let mut refused: HashMap<&[&str], String> = HashMap::new();
        // Without a reporter a server only lacks metrics. Other classes may decide about access or formats.
        let is_reporter = |finding: &&Finding| {
            let property = line_of(&lines, finding).and_then(|(path, _)| path.last());
            finding.rule == MISSING_CLASS && property.is_some_and(|name| name.ends_with("reporters"))
        };
        for finding in errors().chain(findings.iter().filter(is_reporter)) {
            if let Some(path) = line_of(&lines, finding).and_then(|(path, _)| path.get(..optional(path)?)) {
                let advice = || format!("{} is left out: {}; {}", path.join("."), finding.sentence, finding.fix);
                refused.entry(path).or_insert_with(advice);
            }
        }
        // Kubernetes refuses an object, and cannot say which value is the cause.
        if refused.is_empty() && errors().next().is_some() {
            for path in lines.iter().filter_map(unfilled) {
                let advice = "it has a placeholder that a tool fills before the source is applied; set its real value";
                refused.insert(path, format!("{} is left out: {advice}", path.join(".")));
            }
        }
        let advise = |(path, value): &DraftLine| {
            let advice = (1..=path.len()).find_map(|length| refused.get(&path[..length]))?;
            Some((value.as_ref()?.1.clone(), advice.clone()))
        };
        reopen(&mut self.report, lines.iter().filter_map(advise));
        let owned = |path: &&[&str]| path.iter().map(|step| (*step).to_owned()).collect();
        let paths: Vec<Vec<String>> = refused.keys().map(owned).collect();
        self.draft.remove(&paths.iter().map(Vec::as_slice).collect::<Vec<_>>());
        !paths.is_empty()
    }

    /// Opens the keys with a class that the new image lacks. They stay in the values.
    fn name_missing_classes(&mut self, findings: &[Finding]) {
        let lines = self.draft.lines();
        let advice = findings.iter().filter(|finding| finding.rule == MISSING_CLASS).filter_map(|finding| {
            let (_, comment) = line_of(&lines, finding)?.1?;
            Some((comment.clone(), format!("it is copied, but {}; {}", finding.sentence, finding.fix)))
        });
        reopen(&mut self.report, advice);
    }

    /// Takes out the ACLs and operations that mean nothing to Kafka. False if there are none.
    fn prune_acls<'a>(&mut self, findings: impl Iterator<Item = &'a Finding>) -> bool {
        let lines = self.draft.lines();
        let mut pruned: HashMap<String, (Value, String)> = HashMap::new();
        let mut advice = Vec::new();
        for finding in findings {
            let Some((path, Some(value))) = line_of(&lines, finding) else { continue };
            let (["users", user, "acls"], Some((_, steps))) = (&path[..], finding.subject.rsplit_once(".acls.")) else {
                continue;
            };
            let steps =
                if steps.contains(".operations.") { steps } else { steps.split('.').next().unwrap_or_default() };
            let (acls, comment) = pruned.entry((*user).to_owned()).or_insert_with(|| (*value).clone());
            acls.pointer_mut(&format!("/{}", steps.replace('.', "/"))).into_iter().for_each(|one| *one = Value::Null);
            advice.push((comment.clone(), format!("a part has no effect, and is left out: {}", finding.sentence)));
        }
        let has_pruned = !pruned.is_empty();
        for (user, (mut acls, comment)) in pruned {
            without_nulls(&mut acls);
            self.draft.set(&["users", &user, "acls"], acls, comment);
        }
        reopen(&mut self.report, advice.into_iter());
        has_pruned
    }
}

/// Returns the optional part of the values that a line belongs to, if it has a placeholder such as `${CLASS}` where
/// Kubernetes takes only names.
fn unfilled<'a>((path, value): &'a DraftLine) -> Option<&'a [&'a str]> {
    const FREE_TEXT: [&str; 5] = ["config", "env", "annotations", "podAnnotations", "jvmOptions"];
    let text = value.as_ref()?.0.to_string();
    let has_placeholder = ["$", "{{", "\"<"].iter().any(|start| text.contains(start));
    let is_free = path.iter().any(|step| FREE_TEXT.contains(step)) || ["users", "schemas"].contains(path.first()?);
    path.get(..optional(path).filter(|_| has_placeholder && !is_free)?)
}

fn without_nulls(value: &mut Value) {
    match value {
        Value::Array(list) => {
            list.retain(|item| !item.is_null());
            list.iter_mut().for_each(without_nulls);
        }
        Value::Object(map) => map.values_mut().for_each(without_nulls),
        _ => {}
    }
}

/// Returns the line of the values that a finding is about.
fn line_of<'a, 'd>(lines: &'a [DraftLine<'d>], finding: &Finding) -> Option<&'a DraftLine<'d>> {
    let place = finding.place.as_ref().filter(|place| place.source.text.starts_with(HEADER))?;
    lines.get(place.line.checked_sub(2)?)
}

/// Gives advice to the keys that the comments of values name. For other values it becomes a note.
fn reopen(report: &mut Report, advice: impl Iterator<Item = (String, String)>) {
    let keys: HashMap<String, usize> =
        report.lines.iter().enumerate().map(|(at, line)| (origin(&line.place, &line.key), at)).collect();
    for (comment, advice) in advice {
        match keys.get(&comment).and_then(|at| report.lines.get_mut(*at)) {
            Some(line) => line.fate = Fate::Open(advice),
            None if report.notes.last() != Some(&advice) => report.notes.push(advice),
            None => {}
        }
    }
}

/// Returns the number of steps of the path that lead to the value to take out.
fn optional(path: &[&str]) -> Option<usize> {
    match path {
        ["topics" | "connectors", _, "config", _] => Some(4),
        ["topics", _, _] => Some(3),
        ["topics" | "connectors" | "schemas", _, ..] => Some(2),
        ["users", _, "quotas", _] => Some(4),
        // Without a part of its ACLs, a user could do more than before.
        ["users", _, ..] => Some(2),
        ["users" | "platform", ..] => None,
        // The name of a listener, a pool or a cluster can be any word.
        [_, "listeners" | "pools" | "clusters", _, rest @ ..] => Some(3 + in_component(rest)?),
        _ => in_component(path),
    }
}

fn in_component(path: &[&str]) -> Option<usize> {
    let length = |(at, step): (usize, &&str)| match step {
        _ if OPTIONAL_ENTRIES.contains(step) => Some(at + 2),
        _ => OPTIONAL.contains(step).then_some(at + 1),
    };
    path.iter().enumerate().find_map(length)
}
