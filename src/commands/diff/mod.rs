//! `cpgen diff`.

mod empty_side;
mod origin;
mod report;
mod review;
mod side;

use std::path::Path;

use kube_verdict::diff::complete_namespaces;
use kube_verdict::schema::Minor;
use kube_verdict::source::{Findings, visible};

use super::{Failure, Output, input, validate};
use crate::change::{assess, name_entries};
use crate::cli::{Diff, FailOn};
use crate::emit::report::DiffFormat;

/// Compares both sides and reports the differences. The exit code is 0, or 1 if there is a difference that `--fail-on`
/// names, or more for errors, as in `kubectl diff`.
pub fn run(args: &Diff, output: &mut Output) -> Result<(), Failure> {
    if args.old == Path::new("-") && args.new == Path::new("-") {
        return Err(Failure::Usage("standard input can be read once: OLD and NEW cannot both be `-`".to_owned()));
    }
    let minor = match &args.kube_version {
        Some(version) => validate::minor(version)?,
        None => Minor::newest(),
    };
    let mut findings = Findings::default();
    let reader = side::SideReader { args, minor };
    let mut old = reader.read(&args.old, args.old_is, &mut findings)?;
    let mut new = reader.read(&args.new, args.new_is, &mut findings)?;
    output.warn(findings);
    if let (Some(old), Some(new)) = (old.values(), new.values()) {
        input::warn_of_shared_files(old, new, output);
    }
    output.messages.extend(empty_side::warning(&reader, &old, &new)?);
    complete_namespaces(&mut old.objects, &mut new.objects, &args.namespace);
    let (mut diff, unchecked) = assess(reader.without_marks(old.objects, &new.objects), new.objects, minor);
    let minds_unstaged = args.fail_on == FailOn::Unstaged;
    let (reviews, unused) = review::Reviewer { old: &old.origins, new: &new.origins, minds_unstaged }.review(&mut diff);
    name_entries(&mut diff);
    output.warn(unchecked);
    for key in unused {
        output
            .messages
            .push_str(&format!("note: `accept.{}` accepts nothing that this comparison finds\n", visible(key)));
    }
    report::drop_reloaded_logging(&mut diff);
    if args.output != DiffFormat::Json {
        report::put_machinery_last(&mut diff);
    }
    output.text = report::report(args.output, &diff, &reviews).into_bytes();
    let harms = !diff.risks.is_empty() || reviews.iter().any(|review| review.loses_claims);
    output.verdict = u8::from(match args.fail_on {
        FailOn::Risk => harms,
        FailOn::Refused => harms || diff.is_refused(),
        FailOn::Restart => harms || diff.is_refused() || !diff.restarts.is_empty(),
        FailOn::Change => diff.differs(),
        FailOn::Unstaged => harms || diff.is_refused() || reviews.iter().any(|review| review.is_unstaged),
    });
    Ok(())
}
