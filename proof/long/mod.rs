//! The long run in parts, and its results for each commit. `.ci/long` is its command.

mod parts;
mod results;
mod status;

pub use parts::Part;
pub use results::Attempt;

use std::process::{Command, ExitCode};

use anyhow::Result;

use crate::support::binary::{finish, project};

trials![
    each_case_is_in_one_part,
    the_core_has_the_proof_of_each_promise,
    only_a_clean_tree_is_a_commit,
    a_failure_stays_with_its_commit
];

/// Returns the names of all cases of the long run.
fn cases() -> Vec<String> {
    let trials = crate::trials().into_iter().filter(|trial| trial.kind() != crate::BY_HAND);
    trials.map(|trial| trial.name().to_owned()).chain(crate::real::long_titles()).collect()
}

/// Prints which cases have passed on the current commit. Fails unless all have. `CPGEN_PART` limits both to its cases.
pub fn print_status() -> Result<ExitCode> {
    let commit = results::commit_in(&project(""));
    let mut parts = Part::chosen()?;
    if parts.is_empty() {
        parts.extend(Part::core().chain(Part::all()));
    }
    let (text, is_complete) = status::status(&parts, &cases(), &results::read(&results::file()?)?, commit.as_deref());
    print!("{text}");
    Ok(if is_complete { ExitCode::SUCCESS } else { ExitCode::FAILURE })
}

fn each_case_is_in_one_part() {
    let cases = cases();
    assert!(cases.len() > 200, "only {} cases were found", cases.len());
    let parts_of = |case: &String| Vec::from_iter(Part::all().filter(|part| part.has(case)).map(|part| part.name));
    let wrong: Vec<_> = cases.iter().map(|case| (case, parts_of(case))).filter(|(_, parts)| parts.len() != 1).collect();
    assert!(wrong.is_empty(), "give these cases one part in proof/long/parts.txt: {wrong:#?}");
    let names: std::collections::BTreeSet<&str> = Part::all().chain(Part::core()).map(|part| part.name).collect();
    assert_eq!(names.len(), Part::all().chain(Part::core()).count(), "two parts have the same name");
    for command in ["build", "core", "status"] {
        assert!(!names.contains(command), "`.ci/long {command}` is a command, so give the part another name");
    }
}

/// A renamed case must not drop out of the core. Each proof that `changes.md` names runs in the gate or in the core.
fn the_core_has_the_proof_of_each_promise() {
    let cases = cases();
    for part in Part::core() {
        for beginning in &part.beginnings {
            let is_used = cases.iter().any(|case| case.starts_with(beginning) && part.has(case));
            assert!(is_used, "proof/long/core.txt: no case begins with {beginning}");
        }
    }
    let listed_by_gate = |flags: &[&str]| {
        let mut list = Command::new(std::env::current_exe().expect("this program"));
        list.arg("--list").args(flags).env_clear();
        finish(list, b"").stdout
    };
    let (listed, ignored) = (listed_by_gate(&[]), listed_by_gate(&["--ignored"]));
    let page = std::fs::read_to_string(project("docs/concepts/changes.md")).expect("the promises");
    let proofs: Vec<&str> = page.split(' ').filter_map(|word| word.strip_prefix("proof::")).collect();
    assert!(!proofs.is_empty(), "changes.md names no proof");
    for proof in proofs {
        let is_in_gate = listed.contains(proof) && !ignored.contains(proof);
        let is_in_core = cases.iter().any(|case| case.starts_with(proof) && Part::core().any(|part| part.has(case)));
        assert!(is_in_gate || is_in_core, "changes.md relies on {proof}: add it to proof/long/core.txt");
    }
}

fn only_a_clean_tree_is_a_commit() {
    let folder = crate::support::binary::Folder::with(&[("a", "1")]);
    let git = |line: &str| {
        let line = format!("-c user.name=test -c user.email=test@example.com -c commit.gpgsign=false {line}");
        results::git(&folder.0, &Vec::from_iter(line.split(' '))).expect(&line)
    };
    let commit = || results::commit_in(&folder.0);
    git("init");
    git("add a");
    git("commit -m first");
    assert_eq!(commit(), Some(git("rev-parse HEAD")));
    folder.write("a", "2");
    assert_eq!(commit(), None);
    git("commit -am second");
    assert_eq!(commit(), Some(git("rev-parse HEAD")));
    folder.write("untracked", "");
    assert_eq!(commit(), None);
}

fn a_failure_stays_with_its_commit() {
    let folder = crate::support::binary::Folder::new();
    let file = folder.0.join("new/results.jsonl");
    let cases = ["semver::a", "semver::b"].map(String::from);
    let add = |commit: &str, case: usize, passed: bool| {
        results::append(&file, &results::Outcome::new(commit, &cases[case], passed, 90)).expect("it is written");
    };
    let check = |commit: Option<&str>, is_complete: bool, lines: &[&str]| {
        let (text, said) =
            status::status(&Vec::from_iter(Part::all()), &cases, &results::read(&file).expect("it is read"), commit);
        let words = text.split(' ').filter(|word| !word.is_empty()).collect::<Vec<_>>().join(" ");
        assert!(said == is_complete && lines.iter().all(|line| words.contains(line)), "{said}: {text}");
    };
    check(Some("one"), false, &["semver 0 of 2"]);
    add("one", 0, true);
    check(Some("one"), false, &["semver 1 of 2", "passed semver::a", "not run semver::b"]);
    add("one", 1, true);
    check(Some("one"), true, &["semver 2 of 2 one 3 min"]);
    check(None, false, &["uncommitted", "semver 0 of 2 one 3 min"]);

    for (case, passed) in [(0, true), (1, false), (1, true)] {
        add("two", case, passed);
    }
    check(Some("two"), false, &["semver 1 of 2 one 3 min", "FAILED semver::b"]);

    folder.write("new/results.jsonl", "{\"format\":2}\n");
    assert!(results::read(&file).is_err_and(|error| format!("{error:#}").contains("format 2")));
}
