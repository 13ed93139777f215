//! The report of an import, with the result for every key of the old values.

mod json;
mod markdown;
mod text;

use clap::ValueEnum;
use kube_verdict::source::{Place, visible};

use super::Hit;

/// The formats of the report.
#[derive(Clone, Copy, Debug, PartialEq, ValueEnum)]
pub enum ReportFormat {
    Text,
    Json,
    Markdown,
}

/// The results for all keys of the old values.
#[derive(Debug, Default)]
pub struct Report {
    /// One line for every key, in the order of the files.
    pub lines: Vec<Line>,
    /// Notes about the import as a whole.
    pub notes: Vec<String>,
}

/// The result for one key.
#[derive(Clone, Debug)]
pub struct Line {
    /// The key in the chart: `cp-kafka.persistence.size`.
    pub key: String,
    /// The place of the key.
    pub place: Place,
    /// The result.
    pub fate: Fate,
}

/// The possible results for a key.
#[derive(Clone, Debug, PartialEq)]
pub enum Fate {
    /// It is set at this path of cpgen's values, possibly in another form.
    Mapped(String),
    /// It needs no setting, for this reason.
    Default(String),
    /// It is left out, for this reason.
    Dropped(String),
    /// It needs manual work. The text says why or what to do.
    Open(String),
    /// The chart has no such key. This key is similar.
    Unknown(Option<String>),
}

impl Fate {
    /// The result for a key that has no effect in the source. Its author may believe otherwise, so it is open.
    pub(crate) fn ignored(reason: &str) -> Fate {
        Fate::Open(format!("{reason}, so it is left out"))
    }

    /// Returns the word for this result in reports.
    pub fn word(&self) -> &'static str {
        match self {
            Fate::Mapped(_) => "mapped",
            Fate::Default(_) => "default",
            Fate::Dropped(_) => "dropped",
            Fate::Open(_) => "open",
            Fate::Unknown(_) => "unknown",
        }
    }

    /// Returns the explanation of this result.
    pub fn detail(&self) -> String {
        match self {
            Fate::Mapped(text) | Fate::Default(text) | Fate::Dropped(text) | Fate::Open(text) => text.clone(),
            Fate::Unknown(Some(near)) => format!("the chart has no such key and ignores it; did you mean `{near}`?"),
            Fate::Unknown(None) => "the chart has no such key and ignores it".to_string(),
        }
    }
}

impl Line {
    /// Returns the line for a key that is set.
    pub(crate) fn of(hit: &Hit, fate: Fate) -> Line {
        Line { key: hit.key.clone(), place: hit.place.clone(), fate }
    }

    /// Returns `FILE:LINE`.
    pub fn whereabouts(&self) -> String {
        format!("{}:{}", visible(&self.place.source.name), self.place.line)
    }
}

/// The number of lines for each result.
type Tally = [(&'static str, usize); 5];

impl Report {
    /// True if a key is unknown or needs manual work.
    pub fn is_doubtful(&self) -> bool {
        self.lines.iter().any(|line| matches!(line.fate, Fate::Unknown(_) | Fate::Open(_)))
    }

    /// Returns the report as text in this format.
    pub fn write(&self, format: ReportFormat) -> String {
        match format {
            ReportFormat::Text => text::write(self),
            ReportFormat::Json => json::write(self),
            ReportFormat::Markdown => markdown::write(self),
        }
    }

    /// Puts the lines into the order of the files.
    pub(crate) fn sort(&mut self) {
        self.lines.sort_by_cached_key(|line| (line.place.source.name.clone(), line.place.line, line.place.column));
    }

    fn tally(&self) -> Tally {
        ["mapped", "default", "dropped", "open", "unknown"]
            .map(|word| (word, self.lines.iter().filter(|line| line.fate.word() == word).count()))
    }

    fn sum(&self) -> String {
        let counts: Vec<String> = self.tally().iter().map(|(word, count)| format!("{count} {word}")).collect();
        format!("{} keys: {}", self.lines.len(), counts.join(", "))
    }
}
