//! Reports of `cpgen validate` and `cpgen diff`.

use clap::ValueEnum;
use kube_verdict::diff::{self, Diff};
use kube_verdict::report::{self, Options, closing};
use kube_verdict::source::{Finding, visible};
use kube_verdict::verdict::{Found, Status, Verdict};

use crate::passwords::masked_diff;
use crate::terminal;

pub use crate::moved::in_report::*;

/// The output formats of `cpgen validate`.
#[derive(Clone, Copy, Debug, PartialEq, ValueEnum)]
pub enum ReportFormat {
    Text,
    Json,
    Junit,
    Tap,
    Pretty,
    Sarif,
    Github,
    Gitlab,
}

impl ReportFormat {
    /// True if the format lists all objects, and not only those with findings.
    pub fn lists_all(self) -> bool {
        matches!(self, ReportFormat::Junit | ReportFormat::Tap)
    }

    /// Returns the whole report of a verdict. `colour` applies to `pretty`.
    pub fn report(self, verdict: &Verdict, options: Options, colour: bool) -> String {
        match self {
            ReportFormat::Text => report::text(verdict, options),
            ReportFormat::Json => report::json(verdict, options),
            ReportFormat::Junit => report::junit(verdict, options),
            ReportFormat::Tap => report::tap(verdict, options),
            ReportFormat::Pretty => pretty(verdict, options, colour),
            ReportFormat::Sarif => report::sarif(verdict, options),
            ReportFormat::Github => report::github(verdict, options),
            ReportFormat::Gitlab => report::gitlab(verdict, options),
        }
    }
}

/// The output formats of `cpgen diff`.
#[derive(Clone, Copy, Debug, PartialEq, ValueEnum)]
pub enum DiffFormat {
    Text,
    Json,
    Markdown,
}

impl DiffFormat {
    /// Returns the whole report of a comparison, with its passwords masked.
    pub fn report(self, diff: &Diff) -> String {
        let diff = &masked_diff(diff);
        match self {
            DiffFormat::Text => diff::report::text(diff),
            DiffFormat::Json => diff::report::json(diff),
            DiffFormat::Markdown => diff::report::markdown(diff),
        }
    }
}

/// Returns every finding with its source line and a caret under it.
fn pretty(verdict: &Verdict, options: Options, colour: bool) -> String {
    let mut text = String::new();
    for outcome in &verdict.outcomes {
        let about = |found: &Found| Finding {
            sentence: format!("{}: {}", outcome.title(), found.message()),
            ..found.finding.clone()
        };
        let findings: Vec<Finding> = outcome.found.iter().map(about).collect();
        text.push_str(&terminal::report(&findings, colour));
        if options.verbose && matches!(outcome.status, Status::Valid | Status::Skipped) {
            let mark = if outcome.status == Status::Valid { "✔" } else { "-" };
            text.push_str(&visible(format_args!("{mark} {}: {}", outcome.file, outcome.title())));
            text.push('\n');
        }
    }
    text + &closing(verdict, options)
}
