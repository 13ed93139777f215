//! Texts, places in them, and findings about them.

mod encoding;
mod excerpt;
mod finding;
mod indentation;
mod place;
mod quote;
mod suggest;
#[doc(hidden)]
pub mod work;

pub use encoding::{Decoded, Encoding, with_line_feeds};
pub use excerpt::{counted, excerpt, is_hidden, push_visible, visible};
pub use finding::{Finding, Findings, Severity};
#[doc(hidden)]
pub use indentation::false_indentation;
pub use place::{Place, Source};
pub(crate) use quote::html_text;
pub use quote::{markdown_code, markdown_prose, markdown_text, shell_word};
pub use suggest::nearest;
