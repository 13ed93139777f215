use std::sync::{Arc, OnceLock};

use super::{Decoded, Encoding, work};

/// A text that was read: a file, standard input, a flag.
#[derive(Debug)]
pub struct Source {
    /// The name for the user: a path, `-` for standard input, `--set` for a flag, `default` for built-in values.
    pub name: String,
    /// The whole text. Empty if there is none to show (built-in values).
    pub text: String,
    /// True for the built-in defaults, whatever files are called.
    is_built_in: bool,
    lines: OnceLock<Lines>,
}

/// The positions of the lines and characters of a text. Texts have less than 4 GiB.
#[derive(Debug)]
struct Lines {
    /// The number of line breaks before each block of [`BLOCK`] bytes. Counting them is much faster than finding each.
    breaks: Vec<u32>,
    /// The number of characters before each block of [`BLOCK`] bytes. Empty if the text is ASCII.
    characters: Vec<u32>,
}

const BLOCK: usize = 512;

impl Source {
    /// Returns a source that all places in it can share.
    pub fn new(name: impl Into<String>, text: impl Into<String>) -> Arc<Source> {
        Arc::new(Source { name: name.into(), text: text.into(), is_built_in: false, lines: OnceLock::new() })
    }

    /// Returns the source with the text in the bytes of a file: see [`Decoded`]. A byte order mark of UTF-8 stays, because
    /// kubectl and Java each have their own way with it.
    pub fn decoded(name: impl Into<String>, bytes: Vec<u8>) -> Arc<Source> {
        let Decoded { mut text, encoding, .. } = Decoded::new(bytes);
        if encoding == Encoding::MarkedUtf8 {
            text.insert(0, '\u{feff}');
        }
        Source::new(name, text)
    }

    /// Returns a source with the same name and no text, for places whose line must not be shown.
    pub fn without_text(&self) -> Arc<Source> {
        Source::new(self.name.clone(), "")
    }

    /// Returns the line and the column of a byte offset. Both are counted from 1, columns in characters.
    pub fn line_and_column(&self, byte: usize) -> (usize, usize) {
        let byte = byte.min(self.text.len());
        let line = self.before(byte, &self.lines().breaks, count_breaks) + 1;
        (line, self.characters(self.line_start(line).unwrap_or_default(), byte) + 1)
    }

    /// Returns the byte offset of the end of a line, before its line break.
    pub fn line_end(&self, line: usize) -> usize {
        self.line_break(line).unwrap_or(self.text.len())
    }

    fn line_start(&self, line: usize) -> Option<usize> {
        if line == 1 { Some(0) } else { Some(self.line_break(line.checked_sub(1)?)? + 1) }
    }

    /// Returns the byte offset of the break that ends a line.
    fn line_break(&self, line: usize) -> Option<usize> {
        let breaks = &self.lines().breaks;
        let block = breaks.partition_point(|before| (*before as usize) < line).checked_sub(1)?;
        let rest = self.text.as_bytes().get(block * BLOCK..)?;
        Some(block * BLOCK + memchr::memchr_iter(b'\n', rest).nth(line - 1 - breaks[block] as usize)?)
    }

    /// Returns the number of characters that begin between two byte offsets.
    pub fn characters(&self, start: usize, end: usize) -> usize {
        self.characters_before(end) - self.characters_before(start)
    }

    /// Returns a line without its first `first` characters.
    pub fn rest_of_line(&self, line: usize, first: usize) -> Option<&str> {
        let start = self.line_start(line)?;
        let end = self.line_end(line);
        self.text.get(self.byte_of(self.characters_before(start) + first).min(end)..end)
    }

    fn lines(&self) -> &Lines {
        self.lines.get_or_init(|| {
            let text = self.text.as_bytes();
            let sums = |count: fn(&[u8]) -> usize| {
                let behind_blocks = text.chunks(BLOCK).scan(0, |sum, block| {
                    *sum += count(block) as u32;
                    Some(*sum)
                });
                std::iter::once(0).chain(behind_blocks).collect()
            };
            let characters = if text.is_ascii() { Vec::new() } else { sums(count_characters) };
            Lines { breaks: sums(count_breaks), characters }
        })
    }

    fn characters_before(&self, byte: usize) -> usize {
        let (byte, characters) = (byte.min(self.text.len()), &self.lines().characters);
        if characters.is_empty() { byte } else { self.before(byte, characters, count_characters) }
    }

    /// Counts up to a byte offset in the text. `sums` has the counts before each block.
    fn before(&self, byte: usize, sums: &[u32], count: fn(&[u8]) -> usize) -> usize {
        sums[byte / BLOCK] as usize + count(&self.text.as_bytes()[byte / BLOCK * BLOCK..byte])
    }

    /// Returns the byte offset of the character with this index.
    fn byte_of(&self, character: usize) -> usize {
        let characters = &self.lines().characters;
        let Some(block) = characters.partition_point(|before| *before as usize <= character).checked_sub(1) else {
            return character;
        };
        let start = (block * BLOCK).min(self.text.len());
        let bytes = self.text.as_bytes()[start..].iter().enumerate();
        let mut begins = bytes.filter(|(_, byte)| is_first(byte)).map(|(at, _)| start + at);
        begins.nth(character - characters[block] as usize).unwrap_or(self.text.len())
    }
}

fn count_breaks(bytes: &[u8]) -> usize {
    memchr::memchr_iter(b'\n', bytes).count()
}

/// Returns the number of characters that begin in these bytes.
fn count_characters(bytes: &[u8]) -> usize {
    work::add(bytes.len());
    bytes.iter().filter(|byte| is_first(byte)).count()
}

/// True for the first byte of a character in UTF-8.
fn is_first(byte: &u8) -> bool {
    byte & 0xc0 != 0x80
}

/// A position in a source, for example of a value or of a mistake.
#[derive(Clone, Debug)]
pub struct Place {
    /// The source that contains this position.
    pub source: Arc<Source>,
    /// Line, counted from 1.
    pub line: usize,
    /// Column in characters, counted from 1.
    pub column: usize,
    /// The number of characters to mark, at least 1.
    pub length: usize,
}

impl Place {
    /// Returns the place of a built-in default, which no file sets.
    pub fn of_default() -> Place {
        let (name, text) = ("default".to_string(), String::new());
        let source = Arc::new(Source { name, text, is_built_in: true, lines: OnceLock::new() });
        Place { source, line: 1, column: 1, length: 1 }
    }

    /// Returns the same place without the text, for reports that must not show the line.
    pub fn without_text(self) -> Place {
        Place { source: Source::new(self.source.name.clone(), ""), ..self }
    }

    /// True if this is the place of a built-in default, which no file sets.
    pub fn is_default(&self) -> bool {
        self.source.is_built_in
    }
}

impl std::fmt::Display for Place {
    /// Writes `FILE:LINE:COLUMN`, as compilers do.
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "{}:{}:{}", self.source.name, self.line, self.column)
    }
}

impl PartialEq for Place {
    fn eq(&self, other: &Place) -> bool {
        (&self.source.name, self.line, self.column) == (&other.source.name, other.line, other.column)
    }
}
