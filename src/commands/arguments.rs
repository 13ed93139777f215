//! Parses the command line.

use std::ffi::OsString;

use clap::error::{ContextKind, ContextValue, Error, ErrorKind};
use clap::{Command, CommandFactory, FromArgMatches, Parser};

use crate::cli::Cli;

/// Parses `arguments`. The name of the platform may stand alone, as in `cpgen render demo`.
pub(super) fn parse(arguments: &[OsString]) -> Result<Cli, Error> {
    // A word with a dot or a slash is a file that lacks its `-f`.
    let is_name = |word: &str| !word.starts_with('-') && !word.contains(['.', '/']);
    let first = match Cli::try_parse_from(arguments) {
        Err(error) if unexpected(&error).is_some_and(is_name) => error,
        parsed => return parsed,
    };
    match with_name_argument().try_get_matches_from(arguments) {
        Ok(matches) => Cli::from_arg_matches(&matches),
        Err(second) if unexpected(&second).is_some_and(|word| word == "--name" || is_name(word)) => Err(first),
        Err(second) => Err(second),
    }
}

/// Returns the command line of the first release, in which the name of the platform is an argument instead of `--name`.
fn with_name_argument() -> Command {
    let with_name = |parent: Command, verb: &'static str| {
        parent.mut_subcommand(verb, |mut command| {
            // Deferred flags exist only in a built command, and that cannot be changed any more.
            command.build();
            let flags = command.get_arguments().filter(|flag| flag.get_id() != "help").cloned();
            let copy = Command::new(verb).about(command.get_about().cloned().unwrap_or_default()).args(flags);
            copy.mut_arg("name", |name| name.long(None))
        })
    };
    with_name(Cli::command(), "render")
        .mut_subcommand("show", |show| ["endpoints", "images"].into_iter().fold(show, with_name))
}

fn unexpected(error: &Error) -> Option<&str> {
    match (error.kind(), error.get(ContextKind::InvalidArg)) {
        (ErrorKind::UnknownArgument, Some(ContextValue::String(word))) => Some(word),
        _ => None,
    }
}
