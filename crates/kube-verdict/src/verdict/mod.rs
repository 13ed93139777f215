//! Judges manifest files. Every object has one outcome.

mod examine;
mod exceptions;
mod folder;
mod outcome;
mod replaced;
mod selection;

pub use examine::{Examined, Examiner};
pub use exceptions::{Comments, Exceptions};
#[doc(hidden)]
pub use folder::FolderFaults;
pub use outcome::{Found, Outcome, Status, Verdict};
pub use selection::Selection;
