use serde_json::Value;

use super::chart::{CHARTS, Chart};
use super::jvm::Variable;
use super::release::{Release, VERSION};
use crate::import::engine::draft::Draft;
use crate::import::engine::report::{Fate, Line, Report};
use crate::import::engine::{self, Hit, Writer, helm};
use crate::values::Tree;

/// A key of a chart and its conversion.
pub type Row = engine::Row<fn(&mut Part, &Hit)>;
/// The conversion of a key of a chart.
pub type To = engine::To<fn(&mut Part, &Hit)>;

/// The conversion of one chart: its old values and the new ones.
pub struct Part<'a> {
    /// The chart.
    pub chart: &'static Chart,
    /// The name of the cluster, if it is a further one of this chart.
    pub cluster: Option<&'a str>,
    /// The values of the chart, as its user wrote them.
    pub values: &'a Tree,
    /// Facts about the whole release.
    pub release: &'a Release<'a>,
    /// The prefix of the chart's keys. Empty if the chart was installed without the umbrella chart.
    pub name: String,
    /// The new values for cpgen.
    pub draft: &'a mut Draft,
    /// The results for the old keys.
    pub report: &'a mut Report,
    /// The variables with options of the Java virtual machine that are set so far.
    pub jvm: Vec<Variable>,
}

/// The comment for a value that is in no file.
pub const CHART_DEFAULT: &str = "the chart's default";

impl Part<'_> {
    /// Returns the full name of a key of the chart.
    pub fn key(&self, key: &str) -> String {
        if self.name.is_empty() { key.to_string() } else { format!("{}.{key}", self.name) }
    }

    /// Returns the value of a key of the chart, if it is set.
    pub fn get(&self, key: &str) -> Option<Hit> {
        let steps: Vec<&str> = key.split('.').collect();
        let tree = self.values.get(&steps).filter(|tree| !helm::is_nothing(tree))?;
        Some(Hit { key: self.key(key), place: tree.place.clone(), tree: tree.clone() })
    }

    /// Returns the text of a property in `configurationOverrides`, if it is set.
    pub fn get_override(&self, property: &str) -> Option<String> {
        let overrides = self.get("configurationOverrides")?;
        overrides.tree.get(&[property]).filter(|tree| !helm::is_nothing(tree)).and_then(helm::text)
    }

    /// Returns the origin of a key's value: the user's file, or the chart's default.
    pub fn origin(&self, key: &str) -> String {
        self.get(key).map_or(CHART_DEFAULT.to_string(), |hit| hit.origin())
    }

    /// Returns the tag of the image.
    pub fn image_tag(&self) -> String {
        self.text("imageTag").unwrap_or_else(|| VERSION.into())
    }

    /// Returns why a property is left out if it needs more brokers than there are. `None` if there are enough.
    pub fn lacks_brokers(&self, needed: u64) -> Option<Fate> {
        let there = self.release.brokers;
        let why = || format!("it needs {needed} brokers, and there are {there}: cpgen derives it");
        (needed > there).then(|| Fate::Dropped(why()))
    }

    /// Returns the text at a key of the chart.
    pub fn text(&self, key: &str) -> Option<String> {
        helm::text(&self.get(key)?.tree)
    }

    /// Returns the boolean at a key of the chart.
    pub fn truth(&self, key: &str, default: bool) -> bool {
        self.get(key).and_then(|hit| helm::truth(&hit.tree)).unwrap_or(default)
    }

    /// Returns the number at a key of the chart. The chart reads 0 as not set.
    pub fn number(&self, key: &str, default: u64) -> u64 {
        self.get(key).and_then(|hit| helm::whole(&hit.tree)).filter(|number| *number > 0).unwrap_or(default)
    }

    /// Sets a value in the section to the chart's default, unless it is already set.
    pub fn fill(&mut self, path: &[&str], value: impl Into<Value>) {
        self.fill_for(path, value, CHART_DEFAULT);
    }

    /// Adds text to a line of the report if its key was mapped.
    pub fn tell_more(&mut self, line: usize, more: &str) {
        if let Some(Fate::Mapped(text)) = self.report.lines.get_mut(line).map(|line| &mut line.fate) {
            text.push_str(more);
        }
    }
}

impl Writer for Part<'_> {
    const SOURCE: &'static str = "the chart";
    // The chart wrote the variables of `customEnv` after all others, and the last variable with the same name wins.
    const LAST: &'static [&'static str] = &["customEnv"];
    const KEEPS_IMAGES: bool = true;

    fn draft(&self) -> &Draft {
        self.draft
    }

    fn draft_mut(&mut self) -> &mut Draft {
        self.draft
    }

    fn section(&self) -> Vec<&str> {
        match self.cluster {
            Some(cluster) => vec![self.chart.section, "clusters", cluster],
            None => vec![self.chart.section],
        }
    }

    fn tell(&mut self, hit: &Hit, fate: Fate) {
        self.report.lines.push(Line::of(hit, fate));
    }

    fn password_secret(&self) -> String {
        let cluster = self.cluster.map(|cluster| format!("-{cluster}")).unwrap_or_default();
        format!("{}-{}{cluster}-passwords", self.release.name, self.chart.component)
    }

    fn stray(&self, path: &str, near: Option<&str>, _: &Tree) -> Fate {
        Fate::Unknown(match CHARTS.iter().find(|chart| chart.rows.iter().any(|row| row.key == path)) {
            Some(other) => Some(format!("{}.{path}", other.name)),
            None => near.map(|key| self.key(key)),
        })
    }
}
