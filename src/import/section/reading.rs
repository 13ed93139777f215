//! Keeps account of the input: each line and each JSON value is read, or named.

use std::sync::Arc;

use kube_verdict::source::{Finding, Findings, Place, Source, counted, excerpt};
use serde_json::Value;

use super::Section;

/// The most lines or names that one note lists.
const LISTED: usize = 10;

/// Words of lines with data that no log of a tool has.
const DATA: [&str; 5] =
    ["Current ACLs for", "(principal=", "PartitionCount:", "onfigs for user-principal", " sensitive="];

/// What became of the input so far.
#[derive(Default)]
pub struct Reading {
    pub notes: Vec<String>,
    refused: Findings,
    skipped: Vec<String>,
}

/// A line without the blanks around it, or the beginning of a JSON value.
#[derive(Clone, Copy)]
pub struct Line<'a> {
    source: &'a Source,
    number: usize,
    pub text: &'a str,
}

/// Returns the lines that are not empty. `cat` leaves byte order marks between files.
pub fn lines(source: &Source) -> impl Iterator<Item = Line<'_>> {
    let is_blank = |c: char| c.is_whitespace() || c == '\u{feff}';
    let all = (1..).zip(source.text.lines());
    all.map(move |(number, text)| Line { source, number, text: text.trim_matches(is_blank) })
        .filter(|line| !line.text.is_empty())
}

/// Returns the texts without the colours of a terminal, as `grep --color` and `docker compose logs` add them.
pub fn without_colours(sources: &[Arc<Source>]) -> Vec<Arc<Source>> {
    let plain = |source: &Arc<Source>| {
        let mut parts = source.text.split("\u{1b}[");
        let first = parts.next().filter(|first| first.len() < source.text.len())?;
        let rest = parts.map(|part| {
            let command = part.trim_start_matches(|c: char| c.is_ascii_digit() || ";?".contains(c));
            command.strip_prefix(|c: char| c.is_ascii_alphabetic()).unwrap_or(part)
        });
        Some(Source::new(source.name.clone(), std::iter::once(first).chain(rest).collect::<String>()))
    };
    sources.iter().map(|source| plain(source).unwrap_or_else(|| source.clone())).collect()
}

impl<'a> Line<'a> {
    /// Returns the line at a byte offset, without its text.
    pub fn at(source: &'a Source, byte: usize) -> Line<'a> {
        Line { source, number: source.line_and_column(byte).0, text: "" }
    }

    /// The place has no text, which may contain passwords.
    fn place(&self) -> Place {
        Place { source: self.source.without_text(), line: self.number, column: 1, length: 1 }
    }
}

impl Reading {
    /// Refuses a line.
    pub fn refuse(&mut self, line: Line, sentence: impl Into<String>, fix: &str) {
        self.refused.push(Finding::error("unread-input", "", sentence, fix).at(&line.place()));
    }

    /// Takes a line in no known form. A prompt or a line of a log is skipped with a note. A line with one of `marks`, or
    /// that may be the rest of a wrapped one, is refused.
    pub fn unknown(&mut self, line: Line, marks: &[&str]) {
        let text = line.text;
        let is_command = text.contains("kafka-") && text.contains(" --");
        let is_log = [" INFO ", " WARN ", " DEBUG "].iter().any(|level| text.contains(level));
        // A client logs its settings in lines of their own, and then its class.
        let is_log = is_log || text.split_whitespace().nth(1) == Some("=") || text.starts_with("(org.apache.");
        // A log on standard error can end up in a line of the output.
        let is_log = is_log && !DATA.iter().any(|mark| text.contains(mark));
        let is_prompt = text.ends_with(['$', '#', '%', '>']) || text.starts_with(['#', '$']);
        let first = text.split_whitespace().next().unwrap_or_default();
        let is_rest = first.contains('=') || first == text && first.contains(char::is_alphanumeric);
        if ["Error while executing", "Error retrieving", "Exception in thread"]
            .iter()
            .any(|start| text.starts_with(start))
        {
            self.refuse(line, "the tool has failed, so its output is not complete", "run it again");
        } else if !is_command && !is_log && (marks.iter().any(|mark| text.contains(mark)) || is_rest && !is_prompt) {
            let fix = "pipe the tool's output into cpgen, so that no line is wrapped or cut; or remove the line";
            self.refuse(line, "this line is in no form that Kafka's tools print", fix);
        } else {
            self.skipped.push(format!("{}:{}", line.source.name, line.number));
        }
    }

    /// Adds a note with some of these names, if there are any.
    pub fn list<'n>(&mut self, sentence: &str, names: impl IntoIterator<Item = &'n str>) {
        let mut names = names.into_iter();
        let shown: Vec<String> = names.by_ref().take(LISTED).map(excerpt).collect();
        let more = match names.count() {
            0 => String::new(),
            more => format!(" and {more} more"),
        };
        if !shown.is_empty() {
            self.notes.push(format!("{sentence}: {}{more}", shown.join(", ")));
        }
    }

    /// Returns the section with all notes, unless a line was refused.
    pub fn finish(mut self, section: Section) -> Result<Section, Findings> {
        if self.refused.has_errors() {
            return Err(self.refused);
        }
        let skipped = std::mem::take(&mut self.skipped);
        let sentence = format!("skipped {} without data", counted(skipped.len(), "line"));
        self.list(&sentence, skipped.iter().map(String::as_str));
        Ok(Section { notes: self.notes, ..section })
    }

    /// Returns the error that the files have nothing to convert. `command` prints what is needed.
    pub fn nothing(self, sources: &[Arc<Source>], what: &str, command: &str) -> Findings {
        let mut findings = Findings::default();
        let (sentence, fix) = match &self.notes[..self.notes.len().min(LISTED)] {
            [] => (format!("there is no {what} in this text"), format!("give it the output of `{command}`")),
            notes => (
                format!("no {what} remains to import: {}", notes.join(". ")),
                format!("nothing, if this is the whole output of `{command}`"),
            ),
        };
        let finding = Finding::error("nothing-to-import", what, sentence, fix);
        findings.push(match sources.last() {
            Some(source) => finding.at(&Line::at(source, 0).place()),
            None => finding,
        });
        findings
    }

    /// Returns the lines that were refused, if there are any.
    pub fn refusals(&mut self) -> Result<(), Findings> {
        if self.refused.has_errors() { Err(std::mem::take(&mut self.refused)) } else { Ok(()) }
    }
}

/// Returns the JSON values in a file, and for a list its items. Several can follow each other, as several requests print them.
pub fn values(source: &Source) -> Result<Vec<(Line<'_>, Value)>, Findings> {
    // `cat` leaves byte order marks between files. Blanks keep the positions.
    let text = source.text.replace("\u{feff}{", "   {").replace("\u{feff}[", "   [");
    let (mut all, mut stream) = (Vec::new(), serde_json::Deserializer::from_str(&text).into_iter::<Value>());
    loop {
        let line = Line::at(source, text.len() - text[stream.byte_offset()..].trim_start().len());
        match stream.next() {
            None => return Ok(all),
            Some(Ok(Value::Array(list))) => all.extend(list.into_iter().map(|item| (line, item))),
            Some(Ok(value)) => all.push((line, value)),
            Some(Err(error)) => {
                let mut findings = Findings::default();
                let place = Place { line: error.line().max(1), column: error.column().max(1), ..line.place() };
                let fix = "give it what the REST interface returns, without other text";
                let reason = error.to_string();
                let sentence =
                    format!("this text is no JSON: {}", reason.split(" at line ").next().unwrap_or_default());
                findings.push(Finding::error("json-syntax", "JSON", sentence, fix).at(&place));
                return Err(findings);
            }
        }
    }
}
