//! Runs one process with a time limit.

use std::io::{self, Read, Write};
use std::process::{Command, Stdio};
use std::sync::mpsc::{Receiver, channel};
use std::thread;
use std::time::Duration;

/// How long standard error may stay open after the end. A credential plugin can leave a process that holds it.
const STDERR_GRACE: Duration = Duration::from_secs(5);

/// What a process has printed.
pub(super) struct Finished {
    pub is_success: bool,
    pub stdout: String,
    pub stderr: String,
}

/// Runs `command` to its end, or kills it after `limit`. Each pipe has a thread, so that none blocks and nothing polls.
pub(super) fn run(mut command: Command, input: String, limit: Duration) -> io::Result<Finished> {
    let mut child = command.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped()).spawn()?;
    if let Some(mut stdin) = child.stdin.take().filter(|_| !input.is_empty()) {
        // A process that ends without reading says why on standard error.
        thread::spawn(move || stdin.write_all(input.as_bytes()));
    }
    let (stdout, stderr) = (read_all(child.stdout.take()), read_all(child.stderr.take()));
    let Ok(stdout) = stdout.recv_timeout(limit) else {
        return child.kill().and(child.wait()).and(Err(io::ErrorKind::TimedOut.into()));
    };
    let is_success = child.wait()?.success();
    let stderr = if is_success { String::new() } else { stderr.recv_timeout(STDERR_GRACE).unwrap_or_default() };
    Ok(Finished { is_success, stdout, stderr })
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
