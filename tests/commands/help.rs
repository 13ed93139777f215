//! `--help`, of cpgen and of its commands.

use clap::{CommandFactory, Parser};
use cpgen::cli::Cli;

use crate::support::binary::Folder;

fn printed(folder: &Folder, arguments: &[&str]) -> String {
    let run = folder.run(arguments);
    assert_eq!((run.code, run.stderr.as_str()), (0, ""), "{arguments:?}");
    run.stdout
}

/// Parses the examples in a help, and returns their number.
fn parsed_examples(help: &str) -> usize {
    let examples: Vec<&str> = help.lines().filter(|line| line.starts_with("  cpgen ")).collect();
    for example in &examples {
        let line = example.trim().split("  ").next().unwrap().split(['|', '>']).next().unwrap();
        Cli::try_parse_from(line.split_whitespace()).unwrap_or_else(|error| panic!("{example}: {error}"));
    }
    examples.len()
}

#[test]
fn each_command_is_in_one_group() {
    let help = printed(&Folder::new(), &["--help"]);
    let (groups, rest) = help.split_once("\nExamples:").expect("the help has examples");
    let rows = groups.lines().filter(|line| line.starts_with("  "));
    let mut listed: Vec<&str> = rows.filter_map(|row| row.split_whitespace().next()).collect();
    let top = Cli::command();
    let mut all: Vec<&str> =
        top.get_subcommands().filter(|command| !command.is_hide_set()).map(clap::Command::get_name).collect();
    listed.sort();
    all.sort();
    assert_eq!(listed, all, "see GROUPS in src/cli/overview.rs");
    assert_eq!(parsed_examples(rest), 3);
}

#[test]
fn help_is_complete_and_fits() {
    let folder = Folder::new();
    let mut page = String::new();
    let verbs: &[&[&str]] = &[
        &[],
        &["render"],
        &["show"],
        &["show", "values"],
        &["show", "endpoints"],
        &["show", "images"],
        &["show", "requirements"],
        &["show", "resources"],
        &["show", "diagram"],
        &["show", "schema"],
        &["show", "templates"],
        &["init"],
        &["explain"],
        &["completion"],
    ];
    for verb in verbs {
        let help = printed(&folder, &[verb, &["--help"][..]].concat());
        assert!(help.lines().all(|line| line.chars().count() <= 100), "{help}");
        let short = printed(&folder, &[verb, &["-h"][..]].concat());
        assert!(short.contains("Usage: cpgen"));
        page.push_str(&format!("==== cpgen {} --help\n\n{help}\n", verb.join(" ")));
    }
    insta::with_settings!({omit_expression => true}, { insta::assert_snapshot!("help", page) });
}

#[test]
fn the_help_of_each_command_has_examples_that_parse() {
    let mut top = Cli::command();
    top.build();
    let commands = top.get_subcommands().flat_map(|command| command.get_subcommands().chain([command]));
    for command in commands.filter(|command| !command.is_hide_set() && command.get_after_help().is_some()) {
        assert!(parsed_examples(&command.get_after_help().unwrap().to_string()) > 0, "{}", command.get_name());
    }
    let lacks = |command: &&clap::Command| !command.is_hide_set() && command.get_after_help().is_none();
    assert_eq!(Vec::from_iter(top.get_subcommands().filter(lacks).map(clap::Command::get_name)), ["help"]);
}
