//! Standard output. A write that fails is an error.

use std::io::{self, Write};

/// Runs a function that writes to standard output. A reader that stops early, like `head`, is not an error.
pub fn written(write: impl FnOnce() -> io::Result<()>) -> io::Result<()> {
    match write().and_then(|()| io::stdout().flush()) {
        Err(error) if error.kind() == io::ErrorKind::BrokenPipe => Ok(()),
        result => result,
    }
}
