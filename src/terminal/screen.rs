//! Standard error, which any thread may write to while progress bars are on it.

use std::io::{self, Write};
use std::sync::{Mutex, MutexGuard, PoisonError};

use indicatif::{MultiProgress, ProgressBar};

/// `None` while no bar is shown.
static BARS: Mutex<Option<MultiProgress>> = Mutex::new(None);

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
    let _ = match &*bars() {
        // The bars would overwrite a line that has not ended, such as a prompt.
        Some(bars) => bars.suspend(|| writeln!(io::stderr(), "{}", text.strip_suffix('\n').unwrap_or(text))),
        None => io::stderr().write_all(text.as_bytes()),
    };
}
