//! `cpgen diff`.

mod side;

use std::path::Path;

use kube_verdict::diff::Fate;
use kube_verdict::schema::Minor;
use kube_verdict::source::Findings;

use super::{Failure, Output, validate};
use crate::change::{assess, is_plannable, name_entries};
use crate::cli::{Diff, FailOn};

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
    let old = reader.read(&args.old, args.old_is, &mut findings)?;
    let new = reader.read(&args.new, args.new_is, &mut findings)?;
    output.warn(findings);
    let (mut diff, unchecked) = assess(reader.without_marks(old, &new), new, minor);
    name_entries(&mut diff);
    output.warn(unchecked);
    if is_plannable(&diff) {
        output
            .messages
            .push_str("note: `cpgen plan change OLD NEW` writes safe stages from the two values files, or says why there are none\n");
    }
    output.text = args.output.report(&diff).into_bytes();
    let loses = diff.claims.iter().any(|claims| claims.fate == Fate::Lost);
    let harms = loses || !diff.risks.is_empty();
    output.verdict = u8::from(match args.fail_on {
        FailOn::Risk => harms,
        FailOn::Refused => harms || diff.is_refused(),
        FailOn::Restart => harms || diff.is_refused() || !diff.restarts.is_empty(),
        FailOn::Change => diff.differs(),
    });
    Ok(())
}
