//! Runs one process with a time limit, or in the background.

use std::io::{self, Read, Write};
use std::process::{Child, Command, Stdio};
use std::sync::mpsc::{Receiver, channel};
use std::thread;
use std::time::Duration;

use super::notices::Stderr;
use super::{Error, Result};

/// How long standard error may stay open after a failure, and after a success.
const ERROR_GRACE: Duration = Duration::from_secs(5);
const WARNING_GRACE: Duration = Duration::from_millis(200);

/// How a process is run.
#[derive(Clone, Copy)]
pub(super) struct Call<'a> {
    /// `None` leaves cpgen's own standard input to it.
    pub input: Option<&'a str>,
    pub limit: Duration,
    pub shows_prompts: bool,
}

/// What a process has printed.
pub(super) struct Finished {
    pub is_success: bool,
    /// True for the exit code of a shell whose child a signal has ended.
    pub reports_signal: bool,
    pub stdout: String,
    pub stderr: String,
}

impl Finished {
    /// Returns the standard output of `kubectl VERB`, or its error.
    pub(super) fn output(self, verb: &str) -> Result<String> {
        if self.is_success { Ok(self.stdout) } else { Err(Error::of_kubectl(verb, &self.stderr)) }
    }
}

/// A process that runs until this is dropped.
pub(super) struct Background(pub Child);

impl Drop for Background {
    fn drop(&mut self) {
        // It may have ended by itself.
        let _ = self.0.kill().and(self.0.wait());
    }
}

/// Runs `command` to its end, or kills it at the limit. Each pipe has a thread, so that none blocks and nothing polls.
pub(super) fn run(mut command: Command, call: Call) -> io::Result<Finished> {
    let stdin = if call.input.is_some() { Stdio::piped() } else { Stdio::inherit() };
    let mut child = command.stdin(stdin).stdout(Stdio::piped()).stderr(Stdio::piped()).spawn()?;
    if let Some((mut stdin, input)) = child.stdin.take().zip(call.input.map(str::to_owned)) {
        // A process that ends without reading says why on standard error.
        thread::spawn(move || stdin.write_all(input.as_bytes()));
    }
    let (stdout, stderr) = (read_all(child.stdout.take()), Stderr::follow(child.stderr.take(), call.shows_prompts));
    let Ok(stdout) = stdout.recv_timeout(call.limit) else {
        return child.kill().and(child.wait()).and(Err(io::ErrorKind::TimedOut.into()));
    };
    let status = child.wait()?;
    // Ctrl-C reaches all children. A process that a signal has ended has given no answer, not even a negative one.
    if status.code().is_none() {
        return Err(io::Error::other(status.to_string()));
    }
    let (is_success, reports_signal) = (status.success(), matches!(status.code(), Some(129..=159)));
    Ok(Finished {
        is_success,
        reports_signal,
        stdout,
        stderr: stderr.text(if is_success { WARNING_GRACE } else { ERROR_GRACE }),
    })
}

fn read_all(pipe: Option<impl Read + Send + 'static>) -> Receiver<String> {
    let (sender, receiver) = channel();
    thread::spawn(move || {
        let mut bytes = Vec::new();
        // After an error, the exit code or the parser of the output reports it.
        let _ = pipe.map(|mut pipe| pipe.read_to_end(&mut bytes));
        sender.send(String::from_utf8(bytes).unwrap_or_else(|broken| String::from_utf8_lossy(broken.as_bytes()).into()))
    });
    receiver
}
