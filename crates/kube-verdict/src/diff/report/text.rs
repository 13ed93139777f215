use super::shared::{Lines, lines};
use super::words::{because, claims, fate, origin, restart, risk, stale, status, summary};
use crate::diff::{Diff, Outcome, Refusal};
use crate::source::visible;

/// Returns what is at risk and the effects on pods and PVCs, then the changes that many objects share, one paragraph for every
/// object that differs otherwise, and a summary.
pub fn text(diff: &Diff) -> String {
    let mut text = String::new();
    if !diff.risks.is_empty() {
        text.push_str("\nData or service at risk:\n");
        for one in &diff.risks {
            text.push_str(&format!("  {}\n    instead: {}\n", risk(one), visible(&one.instead)));
        }
    }
    if !diff.restarts.is_empty() {
        text.push_str("\nPods that restart or stop:\n");
        for one in &diff.restarts {
            text.push_str(&format!("  {}\n", visible(format_args!("{}: {}", one.workload, restart(one)))));
            if let Some(paths) = because(one) {
                text.push_str(&format!("    because of {paths}\n"));
            }
        }
    }
    if !diff.stale.is_empty() {
        text.push_str("\nPods that do not restart although what they read changes:\n");
        diff.stale.iter().for_each(|one| text.push_str(&format!("  {}\n", stale(one))));
    }
    if !diff.claims.is_empty() {
        text.push_str("\nPVCs:\n");
        for one in &diff.claims {
            let line = visible(format_args!("{} by {}: {}", fate(one.fate), one.cause, claims(one)));
            text.push_str(&format!("  {line}\n"));
        }
    }
    let Lines { shared, objects } = lines(diff);
    let mut changes = String::new();
    for (line, count) in shared {
        changes.push_str(&format!("changed {count} objects\n  {line}\n"));
    }
    for (outcome, lines) in objects {
        object(outcome, &lines, &mut changes);
    }
    let parts = [text.trim_start(), &changes].into_iter().filter(|part| !part.is_empty());
    parts.map(|part| format!("{part}\n")).collect::<String>() + &summary(diff) + "\n"
}

fn object(outcome: &Outcome, lines: &[String], text: &mut String) {
    text.push_str(&format!("{} {} ({})\n", status(outcome.status), visible(outcome.id.to_string()), origin(outcome)));
    for line in lines {
        text.push_str(&format!("  {line}\n"));
    }
    outcome.refusals.iter().for_each(|one| refusal(one, text));
}

fn refusal(refusal: &Refusal, text: &mut String) {
    let place = refusal.place.as_ref().map(|place| format!(" ({})", visible(place.to_string()))).unwrap_or_default();
    let (path, sentence) = (visible(&refusal.path), visible(&refusal.sentence));
    text.push_str(&format!("  refused: {path}: {sentence}{place}\n"));
    text.push_str(&format!("    instead: {}\n", visible(&refusal.instead)));
}
