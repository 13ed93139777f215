//! Standard error, which any thread may write to while progress bars are on it.

use std::io::{self, Write};
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::{Duration, Instant};

use indicatif::{MultiProgress, ProgressBar};

/// `None` while no bar is shown.
static BARS: Mutex<Option<MultiProgress>> = Mutex::new(None);

/// When the last line has ended. `None` before the first one, and while a prompt waits for its answer.
static LAST_LINE: Mutex<Option<Instant>> = Mutex::new(None);

fn last_line() -> MutexGuard<'static, Option<Instant>> {
    LAST_LINE.lock().unwrap_or_else(PoisonError::into_inner)
}

/// Notes that a line has ended, such as the answer to a prompt.
pub fn note_line() {
    *last_line() = Some(Instant::now());
}

/// From now on, says that the program still works whenever nothing else has been said for a while. Bars show that by themselves.
pub fn keep_talking() {
    const SILENCE: Duration = Duration::from_secs(13);
    let begin = Instant::now();
    std::thread::spawn(move || {
        loop {
            std::thread::sleep(Duration::from_millis(500));
            let is_silent = last_line().is_some_and(|time| time.elapsed() >= SILENCE);
            if is_silent && bars().is_none() {
                print(&format!("  still working, after {} s\n", begin.elapsed().as_secs()));
            }
        }
    });
}

fn bars() -> MutexGuard<'static, Option<MultiProgress>> {
    BARS.lock().unwrap_or_else(PoisonError::into_inner)
}

/// False without a terminal, and on one that cannot move its cursor.
pub fn can_show_bars() -> bool {
    !MultiProgress::new().is_hidden()
}

/// Shows a bar below the others.
pub fn add_bar(bar: ProgressBar) -> ProgressBar {
    bars().get_or_insert_default().add(bar)
}

/// Leaves the bars where they are. Further text appears below them.
pub fn leave_bars() {
    bars().take();
}

/// Prints text above the bars.
pub fn print(text: &str) {
    *last_line() = text.ends_with('\n').then(Instant::now);
    let _ = match &*bars() {
        // The bars would overwrite a line that has not ended, such as a prompt.
        Some(bars) => bars.suspend(|| writeln!(io::stderr(), "{}", text.strip_suffix('\n').unwrap_or(text))),
        None => io::stderr().write_all(text.as_bytes()),
    };
}
