//! One mistake gets one finding, also if several sections inherit the value.

use indexmap::IndexMap;
use kube_verdict::source::{Finding, Findings};

/// Keeps one of the findings that say the same about the same place: the one about the key as it is written.
pub(crate) fn without_repeats(findings: Findings) -> Findings {
    let mut kept: IndexMap<_, Finding> = IndexMap::new();
    for (number, finding) in findings.into_iter().enumerate() {
        let position = finding.place.as_ref().map(|place| (place.source.name.clone(), place.line, place.column));
        let statement = match &position {
            Some(_) => (finding.sentence.replace(&finding.subject, ""), finding.fix.replace(&finding.subject, "")),
            None => (number.to_string(), String::new()),
        };

        let key = finding.subject.rsplit('.').next().map(str::to_owned);
        let first = kept.entry((finding.rule, position, key, statement)).or_insert_with(|| finding.clone());
        if distance(&finding) < distance(first) {
            *first = finding;
        }
    }

    let mut findings = Findings::default();
    findings.extend(kept.into_values());
    findings
}

/// Components inherit from `defaults`, and pools and clusters from their component.
fn distance(finding: &Finding) -> (bool, usize) {
    (!finding.subject.starts_with("defaults."), finding.subject.matches('.').count())
}
