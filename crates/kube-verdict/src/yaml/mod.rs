//! Reads YAML like kubectl, and writes YAML that every reader understands the same way. Independent of Kubernetes.

mod entries;
mod json;
mod map;
mod node;
mod parser;
mod part;
mod quote;
mod read;
mod scalar;
mod split;
mod tag;
mod write;

pub use map::{Keys, Map};
pub use node::{Content, Entry, Node, Span};
#[doc(hidden)]
pub use part::{exact, fast};
pub use read::{Document, Stream, parse, read};
#[doc(hidden)]
pub use read::{Reader, parse_written};
pub use scalar::{Scalar, is_plain_safe, key_of, resolve};
pub use write::write;

/// The maximum depth of nested maps and lists. The deepest path in Kubernetes' own kinds has about twenty steps.
pub const MAX_DEPTH: usize = 128;

/// The maximum number of nodes that anchors and aliases may copy in one file; in large files one for every 8 bytes. 64
/// bytes of text count as one node.
pub const MAX_NODES: usize = 500_000;
