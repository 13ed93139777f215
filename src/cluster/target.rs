//! Starts the user's kubectl for one cluster.

use std::ffi::OsString;
use std::io::{self, IsTerminal, Write};
use std::path::PathBuf;
use std::process::Command;
use std::sync::{Mutex, PoisonError};
use std::time::Duration;

use kube_verdict::source::visible;
use tempfile::NamedTempFile;

use super::child::{self, Call, Finished};
use super::error::FAILED_LOGIN;
use super::notices::show_warnings;
use super::{Error, ErrorKind, LIMIT, Result};
use crate::terminal::screen;

/// The flags that choose a cluster.
#[derive(Clone, Debug, Default)]
pub struct Target {
    /// `None` means the current context.
    pub context: Option<String>,
    /// `None` leaves the choice to kubectl.
    pub kubeconfig: Option<PathBuf>,
    /// True if each call is printed on standard error.
    pub is_verbose: bool,
}

impl Target {
    pub(super) fn command(&self, arguments: &[&str]) -> Command {
        let mut flags: Vec<OsString> = Vec::new();
        flags.extend(self.kubeconfig.iter().flat_map(|file| ["--kubeconfig".into(), file.into()]));
        flags.extend(self.context.iter().map(|name| format!("--context={name}").into()));
        // After `--`, the flags would go to the container.
        let (for_kubectl, for_container) =
            arguments.split_at(arguments.iter().position(|word| *word == "--").unwrap_or(arguments.len()));
        let mut command = Command::new("kubectl");
        command.args(for_kubectl).args(flags).args(for_container);
        if self.is_verbose {
            let words: Vec<String> = command.get_args().map(|word| shown(&word.to_string_lossy())).collect();
            screen::print(&format!("+ kubectl {}\n", words.join(" ")));
        }
        command
    }

    /// Runs kubectl, and returns its output even if it fails. A call with input has `-` or `/dev/stdin` among its arguments.
    pub(super) fn ask(&self, arguments: &[&str], input: &str, limit: Duration) -> Result<Finished> {
        let mut finished = self.ask_without_terminal(arguments, input, limit)?;
        if needs_terminal(&finished) {
            finished = self.ask_on_terminal(arguments, input).map_err(|error| failure(arguments[0], &error))?;
        }
        if speaks_to_user(arguments[0]) {
            show_warnings(&finished.stderr);
        }
        Ok(finished)
    }

    /// Runs kubectl once, with `input` on its standard input.
    pub(super) fn ask_without_terminal(&self, arguments: &[&str], input: &str, limit: Duration) -> Result<Finished> {
        let call = Call { input: Some(input), limit, shows_prompts: speaks_to_user(arguments[0]) };
        child::run(self.command(arguments), call).map_err(|error| failure(arguments[0], &error))
    }

    /// Leaves the terminal to a credential plugin that has a question. The input comes from a file that only the user can read.
    fn ask_on_terminal(&self, arguments: &[&str], input: &str) -> io::Result<Finished> {
        static TERMINAL: Mutex<()> = Mutex::new(());
        let _one_prompt_at_a_time = TERMINAL.lock().unwrap_or_else(PoisonError::into_inner);
        let mut file = NamedTempFile::new().map_err(io::Error::other)?;
        file.write_all(input.as_bytes())?;
        let path = file.path().to_string_lossy();
        let arguments = arguments
            .iter()
            .map(|word| if ["-", "/dev/stdin"].contains(word) && !input.is_empty() { &*path } else { word });
        child::run(self.command(&Vec::from_iter(arguments)), Call { input: None, limit: LIMIT, shows_prompts: true })
    }
}

/// True if a login has failed that may work with the user's terminal as standard input.
pub(super) fn needs_terminal(finished: &Finished) -> bool {
    !finished.is_success && finished.stderr.contains(FAILED_LOGIN) && io::stdin().is_terminal()
}

/// The standard error of `exec` is that of the container.
fn speaks_to_user(verb: &str) -> bool {
    verb != "exec"
}

fn failure(verb: &str, error: &io::Error) -> Error {
    match error.kind() {
        io::ErrorKind::NotFound => {
            Error::new(ErrorKind::NoKubectl, "there is no kubectl in PATH; install it, or use `cpgen render`")
        }
        _ => Error::new(ErrorKind::Unavailable, format!("kubectl {verb} did not end: {error}")),
    }
}

/// Returns an argument for `--verbose`. Scripts, patches and templates are cut short.
fn shown(word: &str) -> String {
    const MOST: usize = 200;
    let short: String = word.chars().take(MOST).collect();
    let word = visible(if short.len() < word.len() { short + "..." } else { short });
    let is_plain = word.chars().all(|c| c.is_ascii_alphanumeric() || "-_=/.,:@".contains(c));
    if is_plain { word } else { format!("'{}'", word.replace('\'', r"'\''")) }
}
