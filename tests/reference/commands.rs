//! The page of commands and flags, from the definitions for clap.

use clap::{Arg, Args, Command, CommandFactory};
use cpgen::cli::{Cli, Input};

use super::{keep, row, table};

#[test]
fn the_page_has_all_commands() {
    let mut cli = Cli::command();
    cli.build();
    let mut input = Input::augment_args(Command::new("input"));
    input.build();
    let shared: Vec<&Arg> = arguments(&input).collect();
    let commands = leaves(&cli, "cpgen");
    let mut page = format!("# Commands\n\n{}\n", cli.get_after_help().expect("the exit codes"));
    page += &table(&["command", "purpose"]);
    for (name, command) in &commands {
        let about = command.get_about().expect("a purpose").to_string();
        page += &row(&[&format!("[`{name}`](#{})", name.replace(' ', "-")), &sentence(&about)]);
    }
    page += "\n## Flags of all commands\n";
    page += &rows(cli.get_arguments().filter(|argument| argument.is_global_set()));
    page += "\n## Flags that set values\n";
    page += &rows(shared.iter().copied());
    for (name, command) in &commands {
        let usage = (*command).clone().render_usage().to_string();
        page += &format!("\n## {name}\n\n`{}`\n", usage.trim_start_matches("Usage: "));
        let is_same = |one: &Arg, other: &Arg| one.get_id() == other.get_id() && one.get_help() == other.get_help();
        let is_shared = |argument: &&Arg| shared.iter().any(|other| is_same(argument, other));
        if arguments(command).any(|argument| is_shared(&argument)) {
            page += "\nIt takes the [flags that set values](#flags-that-set-values).\n";
        }
        if let Some(more) = command.get_after_help() {
            page += &format!("\n```text\n{more}\n```\n");
        }
        page += &rows(arguments(command).filter(|argument| !is_shared(argument)));
    }
    keep("commands.md", &page);
}

/// Returns the commands that have no subcommands, with their whole names.
fn leaves<'a>(command: &'a Command, name: &str) -> Vec<(String, &'a Command)> {
    if !command.has_subcommands() {
        return vec![(name.to_owned(), command)];
    }
    let inner = command.get_subcommands().filter(|inner| !inner.is_hide_set() && inner.get_name() != "help");
    inner.flat_map(|inner| leaves(inner, &format!("{name} {}", inner.get_name()))).collect()
}

fn arguments(command: &Command) -> impl Iterator<Item = &Arg> {
    let is_own =
        |argument: &&Arg| !argument.is_global_set() && !["help", "version"].contains(&argument.get_id().as_str());
    command.get_arguments().filter(is_own).filter(|argument| !argument.is_hide_set())
}

fn rows<'a>(arguments: impl Iterator<Item = &'a Arg>) -> String {
    let rows: String = arguments.map(argument).collect();
    if rows.is_empty() { rows } else { table(&["argument", "meaning"]) + &rows }
}

fn argument(argument: &Arg) -> String {
    let short = argument.get_short().filter(|_| argument.get_long().is_some());
    let name = format!("{}`{argument}`", short.map(|short| format!("`-{short}`, ")).unwrap_or_default());
    let mut text = sentence(&argument.get_help().unwrap_or_else(|| panic!("{name} has no help")).to_string());
    if argument.get_action().takes_values() {
        for choice in argument.get_possible_values().iter().filter(|choice| !choice.is_hide_set()) {
            let meaning = choice.get_help().map(|help| format!(": {help}")).unwrap_or_default();
            text += &format!(" `{}`{}", choice.get_name(), sentence(&meaning));
        }
        for default in argument.get_default_values() {
            text += &format!(" Default: `{}`.", default.display());
        }
    }
    row(&[&name, &text])
}

/// Adds the full stop that clap removes.
fn sentence(text: &str) -> String {
    format!("{}.", text.trim_end_matches('.'))
}
