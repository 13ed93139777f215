//! Keeps secrets out of the lines that findings show.

use std::collections::{HashMap, HashSet};
use std::sync::Arc;

use kube_verdict::schema;
use kube_verdict::source::{Finding, Findings, Source};

/// Returns the findings in order, without the lines of files that may contain a Secret. Values files contain none, but
/// somebody may name a manifest by mistake, or write a password. A finding about a password has no text, so that other
/// findings must not show its line either.
pub(crate) fn without_secrets(findings: Findings) -> Vec<Finding> {
    let findings = findings.sorted();
    let places = findings.iter().filter_map(|finding| finding.place.as_ref());
    let hidden: HashSet<(String, usize)> = places
        .filter(|place| place.source.text.is_empty())
        .map(|place| (place.source.name.clone(), place.line))
        .collect();
    let mut sources: HashMap<*const Source, Arc<Source>> = HashMap::new();
    let shown = |finding: Finding| {
        let Some(place) = &finding.place else { return finding };
        let source = place.source.clone();
        if !hidden.is_empty() && hidden.contains(&(source.name.clone(), place.line)) {
            return finding.shown_from(&source.without_text());
        }
        let shown = sources.entry(Arc::as_ptr(&source)).or_insert_with(|| schema::without_secrets(&source));
        finding.shown_from(shown)
    };
    findings.into_iter().map(shown).collect()
}
