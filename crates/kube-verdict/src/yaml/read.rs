use std::sync::Arc;

use serde_json::Value;

use super::parser::{self, Shared};
use super::split::{BOM, behind_separator, behind_separators, split, unreadable};
use super::{Content, Node, Scalar, Span, json, resolve};
use crate::source::{Finding, Findings, Source, false_indentation};

/// The documents and errors of a text.
#[derive(Clone, Debug, Default)]
pub struct Stream<'a> {
    /// The documents that could be read. Empty ones are left out.
    pub documents: Vec<Node<'a>>,
    /// One finding for every document, or part between documents, that kubectl refuses.
    pub broken: Vec<Finding>,
    /// Findings about duplicate keys. kubectl takes the last one.
    pub duplicates: Vec<Finding>,
}

/// Reads all documents of a stream like kubectl: splits at lines that begin with `---`, accepts several JSON objects in
/// a row, reads scalars by YAML 1.1 ([`super::resolve`]), resolves anchors, aliases and merge keys, and leaves out
/// empty documents.
pub fn parse(source: &Arc<Source>) -> Stream<'_> {
    parse_as(source, Reader::Kubectl)
}

/// The program whose rules count where readers of YAML differ.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub enum Reader {
    /// kubectl and Helm, with go-yaml 2.
    #[default]
    Kubectl,
    /// Docker Compose, with go-yaml 3: the keys of a map win over merged ones, and `yes` and `off` are text.
    Compose,
}

impl Reader {
    pub(super) fn resolve(self, text: &str) -> Scalar<'_> {
        match resolve(text) {
            Scalar::Value(Content::Bool(truth))
                if self == Reader::Compose && !text.eq_ignore_ascii_case(&truth.to_string()) =>
            {
                Scalar::Value(Content::Text(text.into()))
            }
            scalar => scalar,
        }
    }
}

/// Like [`parse`], for a file that a person wrote. If its indentation only looks like spaces, that is the only finding.
pub fn parse_written(source: &Arc<Source>, reader: Reader) -> Stream<'_> {
    match false_indentation(source, "yaml-syntax") {
        Some(finding) => Stream { broken: vec![finding], ..Stream::default() },
        None => parse_as(source, reader),
    }
}

fn parse_as(source: &Arc<Source>, reader: Reader) -> Stream<'_> {
    let mut stream = Stream::default();
    let text = source.text.as_str();
    if u32::try_from(text.len()).is_err() {
        let fix = "give one file for each object";
        stream.broken.push(Finding::error("yaml-size", source.name.as_str(), "files of 4 GiB are not read", fix));
        return stream;
    }
    let start = if text.starts_with(BOM) { BOM.len_utf8() } else { 0 };
    let Some(start) = read_json(source, start, &mut stream) else { return stream };
    if let Some(finding) = unreadable(source, start) {
        stream.broken.push(finding);
        return stream;
    }
    let mut shared = Shared::of(reader);
    for chunk in split(text, start) {
        match parser::parse(source, &chunk, &mut shared) {
            Ok(document) => stream.documents.extend(document),
            // `behind_separators` reports the cause.
            Err(_) if behind_separator(chunk.text).is_some() => {}
            Err(finding) => stream.broken.push(*finding),
        }
        stream.duplicates.extend(twice(source, &shared.duplicates));
        shared.duplicates.clear();
    }
    stream.broken.extend(behind_separators(source, start));
    stream
}

/// Reads JSON at the beginning of a file. Returns the position where YAML begins; `None` if there is none.
fn read_json<'a>(source: &'a Arc<Source>, start: usize, stream: &mut Stream<'a>) -> Option<usize> {
    let text = source.text.as_str();
    if !text[start..].trim_start().starts_with('{') {
        return Some(start);
    }
    let json = json::values(text, start);
    let count = json.list.len();
    stream.documents.extend(json.list.into_iter().filter(|value| value.content != Content::Null));
    stream.duplicates.extend(twice(source, &json.duplicates));
    let rest = &text[json.end..];
    if count > 0 && rest.chars().all(json::is_space) {
        return None;
    }
    // kubectl skips the blanks between JSON and YAML, but only one line break.
    let line = rest.find(|character: char| character == '\n' || !character.is_whitespace()).unwrap_or(rest.len());
    let yaml = &rest[line..];
    // If less follows, kubectl does not try to read it as YAML.
    const SHORTEST: usize = 4;
    if count > 1 || yaml.len() < SHORTEST {
        let at = json.end + rest.find(|character| !json::is_space(character)).unwrap_or(0);
        let sentence = "kubectl reads this file as JSON up to here, and this is none";
        let fix = "separate all objects with lines `---`, or correct the JSON";
        let place = Span { start: at as u32, length: 1 }.place(source);
        stream.broken.push(Finding::error("yaml-syntax", "JSON", sentence, fix).at(&place));
        return None;
    }
    Some(json.end + line + usize::from(yaml.starts_with('\n')))
}

/// One document of a stream, without the positions of its values.
#[derive(Clone, Debug, PartialEq)]
pub struct Document {
    /// The value. Never null: empty documents are skipped.
    pub value: Value,
    /// The line its content starts at, counted from 1.
    pub line: usize,
}

/// Reads all documents of a stream as [`parse`] does.
///
/// # Errors
/// If kubectl refuses the text, and for duplicate keys, which kubectl accepts. Every broken document has at least one
/// finding with file, line and column.
pub fn read(source: &Arc<Source>) -> Result<Vec<Document>, Findings> {
    let stream = parse(source);
    let mut findings = Findings::default();
    findings.extend(stream.broken);
    findings.extend(stream.duplicates);
    if !findings.is_empty() {
        return Err(findings);
    }
    let (mut at, mut line) = (0, 1);
    let document = |node: &Node| {
        let start = node.span.start as usize;
        line += memchr::memchr_iter(b'\n', &source.text.as_bytes()[at..start]).count();
        at = start;
        Document { value: node.to_json(), line }
    };
    Ok(stream.documents.iter().map(document).collect())
}

/// Returns findings about the first 1000 duplicate keys of a document, and one with the number of the others.
pub(super) fn twice(source: &Arc<Source>, spans: &[Span]) -> impl Iterator<Item = Finding> {
    const MOST: usize = 1000;
    let (first, rest) = spans.split_at(spans.len().min(MOST));
    let more = rest.first().map(|span| {
        let sentence = format!("keys of this document that occur twice and are not listed: {}", rest.len());
        Finding::error("duplicate-key", "keys", sentence, "correct those above first").at(&span.place(source))
    });
    first.iter().map(|span| second_key(source, *span)).chain(more)
}

/// The finding about a duplicate key.
fn second_key(source: &Arc<Source>, span: Span) -> Finding {
    let place = span.place(source);
    let text = &source.text[span.start as usize..(span.start + span.length) as usize];
    let key = crate::source::excerpt(text.trim_matches(['"', '\'']));
    let sentence = format!("the key `{key}` occurs twice in one map");
    Finding::error("duplicate-key", key, sentence, "keep one of them").at(&place)
}
