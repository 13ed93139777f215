//! The registry of cpgen's own rules is complete, and its examples are true.

use std::collections::BTreeSet;
use std::fmt::Write;
use std::fs;
use std::path::Path;
use std::process::Command;

use cpgen::rules::rules;
use kube_verdict::rules::Rule;

use crate::support::binary::{Folder, Run, executable, finish, project};

/// Runs an example: a values file, or a shell session with lines that begin with `$ `. In a session, the comment
/// `# FILE: TEXT` is a file. Returns `None` if the session has other comments.
fn run(example: &str) -> Option<Run> {
    let folder = Folder::new();
    let mut script = String::from("set -e\n");
    for line in example.lines().filter(|_| example.contains("$ ")) {
        if let Some(command) = line.strip_prefix("$ ") {
            script += &format!("{command}\n");
        } else if !line.is_empty() {
            let (file, text) = line.strip_prefix("# ")?.split_once(": ").filter(|(file, _)| !file.contains(' '))?;
            folder.write(file, format!("{text}\n"));
        }
    }
    if !example.contains("$ ") {
        folder.write("values.yaml", example);
        script += "cpgen render -f values.yaml\n";
    }
    let mut command = Command::new("bash");
    let cpgen = Path::new(executable()).parent().expect("a folder").display();
    command.args(["-c", &script]).current_dir(&folder.0).env_clear().env("PATH", format!("{cpgen}:/usr/bin:/bin"));
    Some(finish(command, b""))
}

/// Advice that many good examples do not follow, to stay short.
const ADVICE: [&str; 8] = [
    "open-controllers",
    "open-listener",
    "open-interface",
    "authorizer-on-brokers-only",
    "missing-plugin",
    "missing-topic",
    "openshift-user",
    "shared-id",
];

/// Returns the names of the rules in the messages of a run, and in the risks that `cpgen diff` names, without the
/// [`ADVICE`] that is not about `own`.
fn named<'a>(run: &'a Run, own: &str) -> BTreeSet<&'a str> {
    let is_finding =
        |line: &&str| ["error[", "warning[", "  data[", "  service["].iter().any(|start| line.starts_with(start));
    let findings = run.stderr.lines().chain(run.stdout.lines()).filter(is_finding);
    let names = findings.filter_map(|line| line.split(['[', ']']).nth(1));
    names.filter(|name| *name == own || !ADVICE.contains(name)).collect()
}

/// Rules whose help describes the correction, and cannot quote it.
const DESCRIBED: &str = "autoscaling-range bad-key bad-merge circular-reference cluster-name empty-platform interactive-queries \
    json-syntax large-entry listener-name lost-pvc mirror-pattern nested-clusters node-port-range not-a-map not-in-place \
    nothing-to-import oauth-listener other-chart out-of-range own-variable same-directory second-document set-syntax subject-name \
    syntax template too-deep too-many-values topic-name unchecked-schema ungated-pools unknown-alias unused-quota";

/// Says if the correction of an example brings a finding, even [`ADVICE`], or does not do what the help says: it writes a word of
/// the help, or only removes where the help says so.
fn strays_from_help(rule: &Rule, bad: &Run, good: &Run) -> Option<String> {
    let is_named = |run: &Run, name: &str| run.stderr.contains(&format!("[{name}]"));
    // An error ends the run before most advice.
    let is_new = |name: &&str| is_named(good, name) && !is_named(bad, name) && bad.code == 0;
    if let Some(name) = ADVICE.into_iter().find(is_new) {
        return Some(format!("{}: the correction brings {name}", rule.name));
    }
    let (_, own) = bad.stderr.split_once(&format!("[{}]", rule.name))?;
    let help = own.lines().find_map(|line| line.strip_prefix("help: "))?;
    let words = |text: &str| -> Vec<String> {
        text.split(|c: char| !c.is_alphanumeric()).filter(|word| !word.is_empty()).map(str::to_owned).collect()
    };
    let without = |all: &str, other: &str| {
        let mut left = words(all);
        words(other).iter().for_each(|word| _ = left.iter().position(|one| one == word).map(|at| left.remove(at)));
        left
    };
    let (added, removed) = (without(&rule.good(), &rule.bad()), without(&rule.bad(), &rule.good()));
    let changed_lines: String = rule.good().lines().filter(|line| !rule.bad().contains(line)).collect();
    let follows = words(help).iter().any(|word| {
        added.contains(word)
            || word.len() > 3 && words(&changed_lines).contains(word)
            || !removed.is_empty() && ["remove", "keep"].contains(&&**word)
    });
    let is_described = DESCRIBED.split_whitespace().any(|name| name == rule.name);
    (follows == is_described).then(|| format!("{}: the correction `{changed_lines}` and the help `{help}`", rule.name))
}

#[test]
fn examples_break_their_own_rule_only() {
    let (of_kafka, of_kube) = (kafka_verdict::rules::rules(), kube_verdict::rules::rules());
    let judged: BTreeSet<&str> = of_kube.map(|rule| rule.name).collect();
    // The first ones are cpgen's own. Those of Kafka have examples of many kinds.
    let own = rules().count() - of_kafka.count() - judged.len();
    let is_ours =
        |(at, rule): &(usize, Rule)| !judged.contains(rule.name) && (*at < own || rule.bad().contains("$ cpgen"));
    let (mut wrong, mut messages, mut skipped) = (Vec::new(), String::new(), 0);
    // `tests/apply/` has a cluster for the risks of these commands.
    let needs_cluster = |example: &str| {
        ["apply", "rollback", "restart"].iter().any(|verb| example.contains(&format!("$ cpgen {verb}")))
    };
    for (_, rule) in rules().enumerate().filter(is_ours).filter(|(_, rule)| !needs_cluster(&rule.bad())) {
        let (Some(bad), Some(good)) = (run(&rule.bad()), run(&rule.good())) else {
            skipped += 1;
            continue;
        };
        if named(&bad, rule.name) != BTreeSet::from([rule.name]) {
            wrong.push(format!("{}: the bad example gives {}{}", rule.name, bad.stdout, bad.stderr));
        }
        if good.code != 0 || !named(&good, rule.name).is_empty() {
            wrong.push(format!("{}: the good example gives {} {}{}", rule.name, good.code, good.stdout, good.stderr));
        }
        wrong.extend(strays_from_help(&rule, &bad, &good));
        let risks = bad.stdout.split_once("at risk:\n").and_then(|(_, rest)| rest.split("\n\n").next());
        writeln!(messages, "{}{}", bad.stderr, risks.unwrap_or_default()).expect("a String takes all text");
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
    assert!(skipped < 6, "{skipped} examples are not run");
    // The messages, for people to review.
    insta::with_settings!({omit_expression => true}, { insta::assert_snapshot!("messages", messages) });
}

/// No values file can break these rules: every setting has a default, and no type has a check of its own.
const UNREACHABLE: [&str; 2] = ["missing-key", "bad-value"];

#[test]
fn every_rule_has_an_entry() {
    let known: BTreeSet<String> = rules().map(|rule| rule.name.to_owned()).collect();
    let used = rules_in(&project("src"));
    assert!(used.len() > 60 && used.contains("unknown-key") && used.contains("out-of-range"), "{used:?}");
    let missing: Vec<_> = used.difference(&known).filter(|rule| !UNREACHABLE.contains(&rule.as_str())).collect();
    assert!(missing.is_empty(), "src/rules/ lacks {missing:?}");
}

/// Returns the names of the rules in the source: the first string literal after `error(` and similar calls, and the
/// values of `rule`.
fn rules_in(folder: &Path) -> BTreeSet<String> {
    let mut rules = BTreeSet::new();
    for entry in fs::read_dir(folder).expect("the source is read") {
        let path = entry.expect("the source is read").path();
        if path.is_dir() {
            rules.extend(rules_in(&path));
            continue;
        }
        if path.extension().is_none_or(|end| end != "rs") {
            continue;
        }
        let text = fs::read_to_string(&path).expect("the source is text");
        for start in ["error(", "warning(", "error_at(", "report("] {
            for (at, _) in text.match_indices(start) {
                let arguments = text[at + start.len()..].split(';').next().unwrap_or_default();
                let quote = arguments.find('"').unwrap_or(arguments.len());
                // Only places and paths may stand before the name of the rule.
                let is_short = !arguments[..quote].contains(['{', '!']);
                rules.extend(is_short.then(|| words(&arguments[quote..]).next()).flatten());
                // `error(findings, &["kafka", key], "rule", ...)`: skip the literals of the path.
                let after = arguments.find(']').filter(|end| arguments[..*end].contains("&[") && *end < 120);
                rules.extend(after.and_then(|end| words(arguments[end..].trim_start_matches("], ")).next()));
            }
        }
        for (at, _) in text.match_indices("let rule =") {
            rules.extend(words(&text[at..at + text[at..].find(';').unwrap_or(0)]));
        }
        for (at, _) in text.match_indices("rule: \"") {
            rules.extend(words(&text[at..at + 60]).next());
        }
    }
    rules
}

/// Returns the string literals of `text` that look like the name of a rule.
fn words(text: &str) -> impl Iterator<Item = String> + '_ {
    let is_name = |word: &&str| {
        let letters = |c: char| c.is_ascii_lowercase() || c == '-';
        !word.is_empty() && word.chars().all(letters) && !word.starts_with('-') && !word.ends_with('-')
    };
    text.split('"')
        .skip(1)
        .step_by(2)
        .filter(is_name)
        .filter(|word| word.contains('-') || *word == "syntax" || *word == "template" || *word == "usage")
        .map(str::to_owned)
}

#[test]
fn each_risk_is_registered_and_explained() {
    let registry = fs::read_to_string(project("src/change/risks.rs")).unwrap();
    let (risks, stages) = registry.split_once("Class::PointOfNoReturn,").unwrap();
    let constants = stages.lines().filter(|line| line.starts_with("pub const")).flat_map(words);
    let registered: BTreeSet<String> = words(risks).chain(constants).collect();
    let explained: BTreeSet<String> = rules().map(|rule| rule.name.to_owned()).collect();
    assert!(registered.len() > 50 && registered.is_subset(&explained), "{:?}", registered.difference(&explained));

    let pages = ["crates/kafka-verdict/src/rules/change.md", "src/rules/change.md", "src/rules/apply.md"];
    let pages = pages.map(|page| fs::read_to_string(project(page)).unwrap()).concat();
    let names: Vec<&str> = pages.lines().filter_map(|line| line.strip_prefix("### ")).collect();
    let folder = Folder::with(&[("values.yaml", "name: orders")]);
    let accepted = format!("{},04-promote,metadata,unstagd", names.join(","));
    let said = folder.run(&["plan", "change", "values.yaml", "values.yaml", "--accept", &accepted]).stderr;
    assert!(said.matches("[unknown-risk]").count() == 1 && said.contains("did you mean `unstaged`?"), "{said}");
}
