use clap::CommandFactory;
use clap::builder::StyledStr;
use clap::error::{ContextKind, ContextValue, Error, ErrorKind};

use crate::cli::Cli;

/// Commands of Helm and kubectl, each with the command line of cpgen that does the same.
const COMMANDS: [(&str, &str); 12] = [
    ("build", "cpgen render -f values.yaml"),
    ("create", "cpgen init"),
    ("delete", "cpgen uninstall NAME"),
    ("get", "cpgen show values --live"),
    ("install", "cpgen apply -f values.yaml"),
    ("list", "cpgen status -A"),
    ("ls", "cpgen status -A"),
    ("port-forward", "cpgen forward"),
    ("rollout", "cpgen restart"),
    ("scale", "cpgen apply -f values.yaml --set kafka.replicas=N"),
    ("template", "cpgen render -f values.yaml"),
    ("upgrade", "cpgen apply -f values.yaml"),
];

/// Adds a tip to the error of a command line that would be right in another tool. `verb` is the subcommand.
pub fn with_tip(mut error: Error, verb: Option<&str>) -> Error {
    let wrong = [ContextKind::InvalidSubcommand, ContextKind::InvalidArg].map(|kind| error.get(kind));
    let tip = match (error.kind(), wrong) {
        (ErrorKind::InvalidSubcommand, [Some(ContextValue::String(word)), _]) => command(word),
        (ErrorKind::UnknownArgument, [_, Some(ContextValue::String(word))]) => argument(word, verb),
        _ => None,
    };
    if let Some(tip) = tip {
        error.insert(ContextKind::Suggested, ContextValue::StyledStrs(vec![StyledStr::from(tip)]));
    }
    error
}

fn command(word: &str) -> Option<String> {
    if let Some((_, instead)) = COMMANDS.iter().find(|(known, _)| *known == word) {
        return Some(format!("write `{instead}`"));
    }
    let is_shown = Cli::command().find_subcommand("show")?.find_subcommand(word).is_some();
    is_shown.then(|| format!("write `cpgen show {word}`"))
}

fn argument(word: &str, verb: Option<&str>) -> Option<String> {
    let is_file = [".yaml", ".yml", ".json"].iter().any(|ending| word.ends_with(ending));
    match verb {
        Some("diff") if word == "-f" || word == "--values" => {
            Some("merge several values files first: `cpgen render -f a.yaml -f b.yaml | cpgen diff OLD -`".to_owned())
        }
        Some("rollback" | "restart") if !word.starts_with('-') => {
            Some("write `--name NAME` for the name of the platform".to_owned())
        }
        Some("explain") if !word.starts_with('-') => Some("put several words in quotes".to_owned()),
        Some("render" | "show") if is_file => Some(format!("write `-f {word}` for a values file")),
        Some("render" | "show") if !word.starts_with('-') => {
            Some(format!("write `--name {word}` for the name of the platform"))
        }
        _ => None,
    }
}
