//! What kubectl and the API server say to the user beside their answers: warnings, and the prompts of a login.

use std::collections::BTreeSet;
use std::io::Read;
use std::sync::mpsc::{Receiver, RecvTimeoutError, channel};
use std::sync::{Arc, Mutex, PoisonError};
use std::thread;
use std::time::Duration;

use kube_verdict::source::visible;

use crate::passwords::{scrub, scrub_prompt};
use crate::terminal::screen;

const WARNING: &str = "Warning: ";
/// A process that has printed something, and then neither prints nor ends for so long, may be waiting for the user.
const SILENCE: Duration = Duration::from_secs(1);

/// Shows a warning, unless this process has shown it before.
pub(super) fn warn_once(text: &str) {
    static SHOWN: Mutex<BTreeSet<String>> = Mutex::new(BTreeSet::new());
    if SHOWN.lock().unwrap_or_else(PoisonError::into_inner).insert(text.to_owned()) {
        screen::print(&format!("warning: {}\n", visible(scrub(text))));
    }
}

/// Shows the warnings in what kubectl has printed on standard error.
pub(super) fn show_warnings(stderr: &str) {
    stderr.lines().filter_map(|line| line.strip_prefix(WARNING)).for_each(warn_once);
}

/// True for a warning, and for a line of kubectl's own log: `E0131 12:00:00.000000 ...` or `2026/01/31 12:00:00 ...`.
pub(super) fn is_warning_or_log(line: &str) -> bool {
    let is_number = |text: Option<&str>| text.is_some_and(|text| text.parse::<u32>().is_ok());
    let is_klog = line.starts_with(['E', 'W', 'I']) && is_number(line.get(1..5));
    let is_proxy_log = is_number(line.get(..4)) && line.contains(" http");
    is_klog || is_proxy_log && !line.contains("://") || line.starts_with(WARNING)
}

/// The standard error of a running kubectl, which its credential plugin shares.
pub(super) struct Stderr {
    bytes: Arc<Mutex<Vec<u8>>>,
    /// Disconnects when the pipe has closed.
    closed: Receiver<()>,
}

impl Stderr {
    /// Reads a pipe in the background. With `shows_prompts`, the user sees what is followed by [`SILENCE`].
    pub fn follow(pipe: Option<impl Read + Send + 'static>, shows_prompts: bool) -> Stderr {
        let ((open, closed), (chunk_sender, chunks)) = (channel(), channel());
        let bytes = Arc::new(Mutex::new(Vec::new()));
        let collected = Arc::downgrade(&bytes);
        thread::spawn(move || {
            let (_open, mut pipe, mut buffer) = (open, pipe, [0; 4096]);
            while let Some(Ok(length @ 1..)) = pipe.as_mut().map(|pipe| pipe.read(&mut buffer)) {
                if let Some(collected) = collected.upgrade() {
                    collected.lock().unwrap_or_else(PoisonError::into_inner).extend(&buffer[..length]);
                }
                let _ = chunk_sender.send(buffer[..length].to_vec());
            }
        });
        if shows_prompts {
            thread::spawn(move || show_prompts(&chunks));
        }
        Stderr { bytes, closed }
    }

    /// Returns the text when the pipe has closed, or after `longest`. A credential plugin can leave a process that holds it open.
    pub fn text(self, longest: Duration) -> String {
        let _ = self.closed.recv_timeout(longest);
        String::from_utf8_lossy(&self.bytes.lock().unwrap_or_else(PoisonError::into_inner)).into_owned()
    }
}

fn show_prompts(chunks: &Receiver<Vec<u8>>) {
    let mut unshown = Vec::new();
    loop {
        match chunks.recv_timeout(SILENCE) {
            Ok(chunk) => unshown.extend(chunk),
            Err(RecvTimeoutError::Disconnected) => return,
            Err(RecvTimeoutError::Timeout) => {
                // kubectl's errors can repeat a manifest. They reach the user as errors, without passwords.
                let is_error = |line: &str| ["Error from server", "error: "].iter().any(|word| line.starts_with(word));
                let text = String::from_utf8_lossy(&std::mem::take(&mut unshown)).into_owned();
                let lines = text.split_inclusive('\n').take_while(|line| !is_error(line));
                let prompt = String::from_iter(lines.filter(|line| !is_warning_or_log(line)));
                if !prompt.is_empty() {
                    screen::print(&scrub_prompt(&prompt));
                }
            }
        }
    }
}
