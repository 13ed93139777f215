//! Reads text into one tree that knows the file, line and column of every value.
//!
//! [`decode`] and [`parse`] read a file, [`layer`] puts one tree over another, [`set`] applies `--set` and similar
//! flags, and [`read`] fills a typed struct and reports every mistake at once.
//!
//! Values are YAML 1.2, which `saphyr-parser` reads. Manifests are read by [`kube_verdict::yaml`], because kubectl
//! still reads YAML 1.1.

mod build;
mod compare;
mod cursor;
mod decode;
mod default;
mod edit;
mod entries;
mod grammar;
mod json;
mod layer;
mod meter;
mod origin;
mod parse;
mod path;
mod read;
mod scalar;
mod set;
mod tag;
mod tree;

pub use decode::{LARGEST_FILE, decode};
pub(crate) use decode::{decode_any, decode_named};
pub use default::from_value;
pub(crate) use default::placed;
pub use kube_verdict::source::nearest;
pub use layer::{layer, onto};
pub use origin::{text_scalar, write};
pub use parse::{documents, parse};
pub(crate) use path::letters;
pub use path::{join, quoted};
pub(crate) use read::normalize_scalars;
pub use read::{FormatCheck, FormatError, Formats, read};
pub use set::{Sets, set};
pub use tree::{Entry, Map, Node, Tree};

pub use crate::moved::in_values::*;
