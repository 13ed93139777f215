//! The diff at the end of a stage's page.

use std::collections::HashMap;

use kube_verdict::diff::{self, Diff, Origin};
use kube_verdict::source::Source;
use serde_json::Value;

use crate::emit::report::DiffFormat;
use crate::manifest::{Object, is_carried_values};
use crate::plan::Written;

/// Returns what differs between two folders of a plan. The objects that a takeover replaces are in no folder of a
/// stage, so their passwords reach no page.
pub(super) fn changes(written: &Written, before: &str, stage: &str) -> String {
    let namespace = written.plan.namespace.as_deref().unwrap_or("default");
    let [old, new] = [before, stage].map(|name| written.folders[name].checked.objects());
    let [old, new] = [(old, new), (new, old)].map(|(objects, others)| {
        // The page leaves out what is equal in both folders, and that is most.
        let others: HashMap<_, &Value> = others.iter().map(|object| (identity(object), &object.value)).collect();
        let differs = |object: &&Object| others.get(&identity(object)) != Some(&&object.value);
        let shown = objects.iter().filter(|object| !is_carried_values(&object.value)).filter(differs);
        let compared = shown.map(|object| {
            let origin = Origin { source: Source::new(object.template.as_str(), ""), span: None };
            diff::Object::new(object.value.clone(), origin, namespace, written.minor)
        });
        compared.collect()
    });
    // The page has restarts and risks above, and its commands avoid what the API server would refuse.
    let mut outcomes = diff::diff(old, new, written.minor).outcomes;
    outcomes.iter_mut().for_each(|outcome| outcome.refusals.clear());
    let report = DiffFormat::Markdown.report(&Diff { outcomes, ..Diff::default() });
    // The report's first line counts restarts, of which it knows none here.
    let objects = report.split_once('\n').map(|(_, rest)| rest.trim()).filter(|rest| !rest.is_empty());
    format!("## Changes since {before}\n\n{}", objects.unwrap_or("No object changes."))
}

fn identity(object: &Object) -> [&str; 4] {
    [object.group(), object.kind(), object.namespace().unwrap_or_default(), object.name()]
}
