//! The machine on which a run happens: its clock, its user and its terminal.

use std::io::{self, IsTerminal};
use std::process::Command;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::mpsc::{Receiver, RecvTimeoutError, channel};
use std::time::{Duration, Instant};

use signal_hook::consts::{SIGINT, SIGTERM};
use signal_hook::flag;

use crate::terminal::screen;

/// How often a run that waits looks for Ctrl-C.
pub(crate) const TICK: Duration = Duration::from_millis(250);

/// What a run needs beside the cluster. It is public only for the tests, whose clock never waits.
pub trait Host: Sync {
    /// Returns the time since some fixed moment.
    fn now(&self) -> Duration;

    /// Returns the seconds since 1970.
    fn unix_time(&self) -> i64;

    /// Lets time pass.
    fn sleep(&self, time: Duration);

    /// Waits in a thread beside the run. Returns false as soon as the sender of `end` is dropped.
    fn wait_in_background(&self, time: Duration, end: &Receiver<()>) -> bool {
        end.recv_timeout(time) == Err(RecvTimeoutError::Timeout)
    }

    /// True after Ctrl-C or SIGTERM.
    fn is_interrupted(&self) -> bool;

    /// Returns a name for this run that no other run has.
    fn holder(&self) -> String;

    /// Prints on standard error.
    fn print(&self, text: &str);

    /// True if standard error is a terminal.
    fn has_screen(&self) -> bool;

    /// Returns the next line that the user types.
    fn answer(&self) -> Option<String>;
}

/// The real machine.
#[derive(Clone, Debug)]
pub(crate) struct System {
    started: Instant,
    is_interrupted: Arc<AtomicBool>,
}

impl System {
    /// For a command that Ctrl-C may end at once.
    pub fn without_signals() -> System {
        System { started: Instant::now(), is_interrupted: Arc::default() }
    }

    /// From now on, the first Ctrl-C or SIGTERM only asks the run to end. The second one ends the process.
    pub fn new() -> System {
        let is_interrupted = Arc::new(AtomicBool::new(false));
        for signal in [SIGINT, SIGTERM] {
            // Without a handler the signal ends the process, and the lock expires.
            let _ = flag::register_conditional_default(signal, is_interrupted.clone())
                .and_then(|_| flag::register(signal, is_interrupted.clone()));
        }
        System { started: Instant::now(), is_interrupted }
    }
}

/// Images may lack the program, and other systems than Linux lack the file.
fn host_name() -> String {
    let printed =
        || Command::new("hostname").output().map(|output| String::from_utf8_lossy(&output.stdout).into_owned());
    let name = std::fs::read_to_string("/proc/sys/kernel/hostname").or_else(|_| printed());
    name.map_or_else(|_| "an unknown host".to_owned(), |name| name.trim().to_owned())
}

impl Host for System {
    fn now(&self) -> Duration {
        self.started.elapsed()
    }

    fn unix_time(&self) -> i64 {
        time::OffsetDateTime::now_utc().unix_timestamp()
    }

    fn sleep(&self, time: Duration) {
        std::thread::sleep(time);
    }

    fn is_interrupted(&self) -> bool {
        self.is_interrupted.load(Ordering::Relaxed)
    }

    fn holder(&self) -> String {
        let user = ["USER", "USERNAME"].iter().find_map(|name| std::env::var(name).ok());
        let user = user.map(|name| name + "@").unwrap_or_default();
        let (host, now) = (host_name(), time::OffsetDateTime::now_utc());
        let (hour, minute, second) = now.to_hms();
        let run = getrandom::u32().unwrap_or_else(|_| std::process::id());
        format!("{user}{host} (since {} {hour:02}:{minute:02}:{second:02} UTC, run {run:08x})", now.date())
    }

    fn print(&self, text: &str) {
        screen::print(text);
    }

    fn has_screen(&self) -> bool {
        io::stderr().is_terminal()
    }

    fn answer(&self) -> Option<String> {
        // A read goes on after a signal, so another thread does it.
        let (sender, lines) = channel();
        std::thread::spawn(move || sender.send(io::stdin().lines().next()));
        loop {
            match lines.recv_timeout(TICK) {
                Err(RecvTimeoutError::Timeout) if !self.is_interrupted() => {}
                line => {
                    screen::note_line();
                    return line.ok()??.ok();
                }
            }
        }
    }
}
