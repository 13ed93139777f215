//! `cpgen diff`.

mod leftovers;
mod permissions;
mod schemas;
mod side;
mod state;
mod statements;
mod teams;

use std::path::Path;

use kube_verdict::diff::{Fate, Object, Outcome, diff};
use kube_verdict::schema::Minor;
use kube_verdict::source::Findings;

use state::State;

use super::{Failure, Output, validate};
use crate::cli::{Diff, FailOn};
use crate::model::component::provisioning::{COMPONENT, WATCHER};

fn is_watcher(object: &Object) -> bool {
    let labels = &object.stored["metadata"]["labels"];
    labels["app.kubernetes.io/name"] == COMPONENT.name && labels["app.kubernetes.io/component"] == WATCHER
}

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
    let mut diff = diff(old, new, minor);
    let side = |of: fn(&Outcome) -> Option<&Object>| diff.outcomes.iter().filter_map(of);
    let before = || side(|outcome| outcome.old.as_ref());
    let after = || side(|outcome| outcome.new.as_ref());
    let states = [State::read(before()), State::read(after())];
    let entries = |section| states.each_ref().map(|state| state.entries(section));
    let mut risks = kafka_verdict::change::risks(before(), after(), teams::topics(&states));
    risks.extend(teams::risks(&states));
    risks.extend(leftovers::risks(&states, &diff.outcomes));
    risks.extend(permissions::risks(before(), entries("users")));
    let (refused, unchecked) = schemas::judge(after(), entries("schemas"));
    risks.extend(refused);
    output.warn(unchecked);
    risks.extend(statements::risks(entries("statements")));
    // Like a Job, the watcher gets a new pod for each change of topics or users. It serves no client.
    let watchers: Vec<_> = after().filter(|object| is_watcher(object)).map(|object| &object.id).collect();
    diff.restarts.retain(|restart| !watchers.contains(&&restart.workload));
    diff.risks = risks;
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
