//! What the results say about a commit.

use super::Part;
use super::results::Outcome;

/// The state of a case on one commit.
#[derive(Clone, Copy)]
enum State {
    NotRun,
    /// With the seconds of its last run.
    Passed(u64),
    /// At least one run failed. A later run does not undo that.
    Failed,
}

fn state(outcomes: &[Outcome], commit: Option<&str>, case: &str) -> State {
    let runs = outcomes.iter().filter(|outcome| Some(outcome.commit.as_str()) == commit && outcome.case == case);
    runs.fold(State::NotRun, |state, run| match (state, run.passed) {
        (State::Failed, _) | (_, false) => State::Failed,
        _ => State::Passed(run.seconds),
    })
}

/// Returns the last commit on which all these cases passed, and the sum of their seconds.
fn last_pass<'a>(outcomes: &'a [Outcome], cases: &[&String]) -> Option<(&'a str, u64)> {
    outcomes.iter().rev().filter(|outcome| cases.contains(&&outcome.case)).find_map(|outcome| {
        let seconds = |case: &&String| match state(outcomes, Some(&outcome.commit), case) {
            State::Passed(seconds) => Some(seconds),
            State::NotRun | State::Failed => None,
        };
        Some((outcome.commit.as_str(), cases.iter().map(seconds).sum::<Option<u64>>()?))
    })
}

fn short(commit: &str) -> &str {
    commit.get(..8).unwrap_or(commit)
}

/// Returns a row for each part, with the cases of those that are begun and incomplete. Also returns whether all their cases passed.
pub fn status(parts: &[Part], cases: &[String], outcomes: &[Outcome], commit: Option<&str>) -> (String, bool) {
    let mut text = format!("{:<18}{:>9}  last passed on  its cases took\n", "part", "passed");
    let is_passed = |case: &String| matches!(state(outcomes, commit, case), State::Passed(_));
    for part in parts {
        let own: Vec<&String> = cases.iter().filter(|case| part.has(case)).collect();
        let passed = own.iter().filter(|case| is_passed(case)).count();
        text += &format!("{:<18}{:>9}", part.name, format!("{passed} of {}", own.len()));
        if let Some((commit, seconds)) = last_pass(outcomes, &own) {
            text += &format!("  {:<14}  {} min", short(commit), seconds.div_ceil(60));
        }
        text.push('\n');
        let states: Vec<State> = own.iter().map(|case| state(outcomes, commit, case)).collect();
        if passed < own.len() && states.iter().any(|state| !matches!(state, State::NotRun)) {
            for (case, state) in own.iter().zip(states) {
                let word = match state {
                    State::NotRun => "not run",
                    State::Passed(_) => "passed",
                    State::Failed => "FAILED",
                };
                text += &format!("  {word:<8} {case}\n");
            }
        }
    }
    let cases: Vec<&String> = cases.iter().filter(|case| parts.iter().any(|part| part.has(case))).collect();
    let passed = cases.iter().filter(|case| is_passed(case)).count();
    text += &match commit {
        Some(commit) => format!("\n{passed} of {} cases have passed on {}.\n", cases.len(), short(commit)),
        None => "\nThe tree has uncommitted changes, so no case has passed on it.\n".to_owned(),
    };
    (text, passed == cases.len())
}
