use std::path::{Path, PathBuf};
use std::sync::Arc;

use kafka_verdict::lint::examine;
use kube_verdict::Source;
use kube_verdict::report::Options;
use kube_verdict::source::{Findings, visible};
use kube_verdict::verdict::{Examined, Status, Verdict};

use super::values::{self, is_values};
use super::{Failure, Output, exceptions, files, input};
use crate::cli::Lint;
use crate::model::part::version::NEWER_KUBERNETES;

/// Judges the configuration of Kafka in values, manifests and properties files, and reports the findings.
pub fn run(args: &Lint, output: &mut Output) -> Result<(), Failure> {
    let exceptions = exceptions::read(&args.exceptions)?;
    let mut verdict = Verdict::default();
    if args.input.files.is_empty() {
        let sources = sources(args, output)?;
        let (values, sources): (Vec<_>, Vec<_>) = sources.into_iter().partition(|source| is_values(source));
        for source in values {
            verdict.add(strict(values::examine(&source, Path::new(&source.name), &args.input, &exceptions)));
        }
        examine(&sources, &exceptions).into_iter().for_each(|examined| verdict.add(examined));
        if verdict.total() == 0 && output.verdict == 0 {
            output.messages.push_str("no configuration of Kafka is in these files\n");
        }
    } else {
        let mut findings = Findings::default();
        let tree = input::tree(&args.input, &mut findings)?;
        verdict.add(strict(values::judge(&tree, &args.input, &exceptions, findings)?));
    }
    output.verdict = output.verdict.max(u8::from(verdict.has_findings()));
    let options = Options {
        tool: env!("CARGO_PKG_NAME"),
        version: env!("CARGO_PKG_VERSION"),
        verbose: false,
        summary: args.summary,
    };
    output.text.extend(args.output.report(&verdict, options, output.colours()).into_bytes());
    Ok(())
}

/// Returns the texts of all files that can be read.
fn sources(args: &Lint, output: &mut Output) -> Result<Vec<Arc<Source>>, Failure> {
    let standard_input = [PathBuf::from("-")];
    let paths = if args.paths.is_empty() { &standard_input[..] } else { &args.paths };
    let mut sources = Vec::new();
    for file in files::below(paths, &[], &args.stdin_filename)? {
        match file.read() {
            Ok(source) => sources.push(source),
            Err(error) => {
                output.messages.push_str(&format!("error: cannot read {}: {error}\n", visible(file.path.display())));
                output.verdict = 3;
            }
        }
    }
    Ok(sources)
}

/// Unlike a server, this command is there to find warnings too, so that they count.
fn strict(mut examined: Examined) -> Examined {
    for outcome in &mut examined.outcomes {
        if outcome.found.iter().any(|found| found.finding.rule != NEWER_KUBERNETES) {
            outcome.status = Status::Invalid;
        }
    }
    examined.valid = usize::from(examined.outcomes.iter().all(|outcome| outcome.status == Status::Valid));
    examined
}
