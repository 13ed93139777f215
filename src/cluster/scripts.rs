//! Sends scripts to pods on standard input. kubectl puts the command of an `exec` into the URL, which nginx limits to 8 KiB.

use std::sync::atomic::{AtomicBool, Ordering};

use super::child::Finished;
use super::target::needs_terminal;
use super::{Error, ErrorKind, Exec, LIMIT, Result, Target};

const RECEIVER: &str = include_str!("receive.sh");
/// What the receiver prints after a script has succeeded. A wrapper, or a kubectl whose connection is cut, can exit with 0 too.
const END: &str = "[cpgen: end of output]";

#[derive(Default)]
pub(super) struct Scripts {
    /// True if the credential plugin needs the terminal as standard input in every call. That leaves only the URL for scripts.
    is_input_taken: AtomicBool,
}

impl Scripts {
    /// See [`super::Kubectl::exec`].
    pub(super) fn run(&self, target: &Target, request: &Exec) -> Result<String> {
        if self.is_input_taken.load(Ordering::Relaxed) {
            return run_from_url(target, request);
        }
        let mut finished = send(target, request)?;
        if needs_terminal(&finished) {
            // A call without input can leave the terminal to the plugin, and most plugins keep their token.
            target.ask(&["version"], "", LIMIT)?.output("version")?;
            finished = send(target, request)?;
        }
        if needs_terminal(&finished) {
            self.is_input_taken.store(true, Ordering::Relaxed);
            return run_from_url(target, request);
        }
        complete_output(finished)
    }
}

fn send(target: &Target, request: &Exec) -> Result<Finished> {
    let words = [&[request.script], request.arguments].concat();
    if words.iter().any(|word| word.contains('\0')) {
        return Err(Error::new(ErrorKind::Invalid, "kubectl exec: an argument contains a NUL"));
    }
    let receiver = Vec::from_iter(RECEIVER.lines().map(str::trim).filter(|line| !line.starts_with('#'))).join("\n");
    // The receiver gives up first, so that the user gets its reason.
    let (count, seconds) = (words.len().to_string(), (request.timeout.as_secs() / 2).max(1).to_string());
    // bash reads ~/.bashrc if its standard input is a socket.
    let command = ["--stdin", "--", "bash", "--norc", "-c", &receiver, "bash", &count, &seconds];
    let input = words.join("\0") + "\0";
    in_container(request, &command, |arguments| target.ask_without_terminal(arguments, &input, request.timeout))
}

fn run_from_url(target: &Target, request: &Exec) -> Result<String> {
    let command = [&["--", "bash", "-c", request.script, "bash"], request.arguments].concat();
    in_container(request, &command, |arguments| target.ask(arguments, "", request.timeout))?.output("exec")
}

/// Calls `ask` with the arguments of kubectl that choose the container, followed by `rest`.
fn in_container(request: &Exec, rest: &[&str], ask: impl FnOnce(&[&str]) -> Result<Finished>) -> Result<Finished> {
    let namespace = format!("--namespace={}", request.namespace);
    let container = request.container.map(|name| format!("--container={name}"));
    ask(&[&["exec", request.pod, &namespace], container.as_deref().as_slice(), rest].concat())
}

fn complete_output(mut finished: Finished) -> Result<String> {
    match finished.stdout.rfind(END) {
        Some(length) => finished.stdout.truncate(length),
        None if finished.is_success => {
            let reason = "the pod's answer is incomplete, although kubectl has exited with 0";
            return Err(Error::of_kubectl("exec", &format!("{reason}\n{}", finished.stderr)));
        }
        None => {}
    }
    finished.output("exec")
}
