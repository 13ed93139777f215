//! Draws the health of a platform in 80 columns. All text passes through [`visible`] here.

use kube_verdict::source::visible;

use super::facts::{self, bytes};
use crate::observe::health::kafka::Broker;
use crate::observe::health::{Gap, Problem};
use crate::observe::{Fact, Health, HealthState};

const WIDTH: usize = 80;
/// The width of the names of facts.
const NAMES: usize = 14;
const BAR: usize = 10;
/// A screen has room for so many of each. JSON has all.
const MOST_BROKERS: usize = 9;
const MOST_PROBLEMS: usize = 6;
const MOST_WARNINGS: usize = 6;

const RED: &str = "1;31";
const GREEN: &str = "1;32";
const YELLOW: &str = "1;33";
const BOLD: &str = "1";

struct Screen {
    text: String,
    has_colour: bool,
}

pub fn draw(health: &Health, has_colour: bool) -> String {
    let mut screen = Screen { text: String::new(), has_colour };
    let colour = match health.verdict {
        HealthState::Healthy => GREEN,
        HealthState::Unknown => YELLOW,
        HealthState::Unhealthy => RED,
    };
    screen.paragraph(
        &format!("{}: ", health.verdict.word()),
        colour,
        &format!("{} in namespace {}", health.name, health.namespace),
    );
    screen.components(health);
    screen.brokers(health);
    screen.text.push('\n');
    for (name, fact) in facts::lines(health) {
        screen.paragraph(&format!("{name:NAMES$}"), "", &fact);
    }
    screen.problems("problem: ", RED, &health.findings.problems, MOST_PROBLEMS);
    screen.problems("warning: ", YELLOW, &health.findings.warnings, MOST_WARNINGS);
    screen.gaps(&health.findings.unknown);
    screen.pending(&health.findings.pending);
    screen.unchecked(&health.findings.not_checked);
    screen.text
}

impl Screen {
    /// Adds text behind a label, wrapped so that it stays in its column.
    fn paragraph(&mut self, label: &str, colour: &str, text: &str) {
        let indent = label.chars().count();
        self.labelled(label, colour, &wrapped(&visible(text), WIDTH - indent, true).join(&format!("\n{:indent$}", "")));
    }

    fn labelled(&mut self, label: &str, colour: &str, text: &str) {
        match self.has_colour && !colour.is_empty() {
            true => self.text.push_str(&format!("\x1b[{colour}m{label}\x1b[0m{text}\n")),
            false => self.text.push_str(&format!("{label}{text}\n")),
        }
    }

    fn components(&mut self, health: &Health) {
        const MOST: usize = 32;
        if health.components.is_empty() {
            return;
        }
        let names: Vec<String> = health.components.iter().map(|set| short(health, &set.name, MOST)).collect();
        let width = names.iter().map(|name| name.chars().count()).max().unwrap_or(0).max(NAMES - 2);
        self.labelled(&format!("\n{:width$}  READY  VERSION", "COMPONENT"), BOLD, "");
        for (name, set) in names.iter().zip(&health.components) {
            let version = |(tag, pods): (&String, &usize)| {
                if set.versions.len() > 1 { format!("{tag} ({pods})") } else { tag.clone() }
            };
            let versions = Vec::from_iter(set.versions.iter().map(version)).join(", ");
            let text =
                Vec::from_iter([versions].into_iter().filter(|text| !text.is_empty()).chain(set.rollout.clone()))
                    .join("; ");
            let label = format!("{name:width$}  {:>5}  ", format!("{}/{}", set.ready, set.replicas));
            self.paragraph(&label, if set.ready < set.replicas { RED } else { "" }, &text);
        }
    }

    fn brokers(&mut self, health: &Health) {
        const MOST: usize = 26;
        let Some(kafka) = health.kafka.as_ref().filter(|kafka| !kafka.brokers.is_empty()) else { return };
        let loads = || kafka.brokers.iter().filter_map(|broker| broker.load.known());
        let (most_bytes, most_leaders) = (loads().map(|load| load.bytes).max(), loads().map(|load| load.leaders).max());
        let shown = extremes(&kafka.brokers);
        let name = |broker: &Broker| short(health, &broker.pod, MOST);
        let width = shown.iter().map(|broker| name(broker).chars().count()).max().unwrap_or(0).max(NAMES - 2);
        self.labelled(&format!("\n{:width$}  {:>5}  {:20}  {:15}  DISK", "BROKER", "ID", "BYTES", "LEADERS"), BOLD, "");
        for broker in &shown {
            let label =
                format!("{:width$}  {:>5}  ", name(broker), broker.id.map(|id| id.to_string()).unwrap_or_default());
            let Fact::Known(load) = &broker.load else {
                self.labelled(&label, "", if broker.is_down { "down" } else { "unknown" });
                continue;
            };
            let disk = health.disks.iter().filter(|disk| disk.pod == broker.pod).max_by_key(|disk| disk.percent());
            let (size, leaders) = (bytes(load.bytes), load.leaders);
            let (size_bar, leaders_bar) = (bar(load.bytes, most_bytes), bar(leaders, most_leaders));
            self.labelled(
                &label,
                "",
                &format!(
                    "{size_bar} {size:>9}  {leaders_bar} {leaders:>4}  {}",
                    disk.map_or("?".to_owned(), facts::percent)
                ),
            );
        }
        if shown.len() < kafka.brokers.len() {
            self.paragraph(
                "",
                "",
                &format!("and {} brokers between the fullest and the emptiest", kafka.brokers.len() - shown.len()),
            );
        }
    }

    fn problems(&mut self, label: &str, colour: &str, problems: &[Problem], most: usize) {
        for problem in problems.iter().take(most) {
            self.text.push('\n');
            self.paragraph(label, colour, &problem.headline());
            let evidence = problem.evidence.as_ref().map(ToString::to_string).unwrap_or_default();
            for (label, text) in [("  cause: ", &problem.cause), ("   from: ", &evidence), ("    fix: ", &problem.fix)]
            {
                if !text.is_empty() {
                    self.paragraph(label, "", text);
                }
            }
            self.command(&problem.next);
        }
        if problems.len() > most {
            self.paragraph("\n", "", &format!("{} more are not shown; `-o json` lists all", problems.len() - most));
        }
    }

    /// Adds a command that a shell reads as one, however long it is.
    fn command(&mut self, command: &str) {
        const LABEL: &str = "   next: ";
        if !command.is_empty() {
            let lines = wrapped(&visible(command), WIDTH - LABEL.len() - 2, false);
            self.labelled(LABEL, "", &lines.join(&format!(" \\\n{:1$}", "", LABEL.len())));
        }
    }

    /// Their reasons are those of a restart, and would read like faults.
    fn pending(&mut self, gaps: &[Gap]) {
        if !gaps.is_empty() {
            self.text.push('\n');
            let checks = Vec::from_iter(gaps.iter().map(|gap| gap.facts.join(", "))).join(", ");
            self.paragraph("pending: ", "", &format!("{checks} (pods start or stop)"));
        }
    }

    /// The last gap is always the same, and needs no reason.
    fn unchecked(&mut self, gaps: &[Gap]) {
        let Some((usual, others)) = gaps.split_last() else { return };
        let reasoned = others.iter().map(|gap| format!("{} ({})", gap.facts.join(", "), gap.reason));
        self.text.push('\n');
        self.paragraph("not checked: ", "", &Vec::from_iter(reasoned.chain([usual.facts.join(", ")])).join("; "));
    }

    fn gaps(&mut self, gaps: &[Gap]) {
        if !gaps.is_empty() {
            self.text.push('\n');
        }
        gaps.iter().take(MOST_PROBLEMS).for_each(|gap| self.paragraph("unknown: ", YELLOW, &gap.headline()));
        if gaps.iter().any(|gap| gap.is_refusal) {
            self.paragraph("    fix: ", "", "Ask for the Role in cpgen's docs/reference/permissions.md.");
        }
    }
}

/// Returns all brokers, or of many those that are down or have the fewest and the most bytes.
fn extremes(brokers: &[Broker]) -> Vec<&Broker> {
    let mut shown: Vec<&Broker> = brokers.iter().collect();
    if shown.len() > MOST_BROKERS {
        shown.sort_by_key(|broker| broker.load.known().map(|load| load.bytes));
        shown.drain(MOST_BROKERS / 2..shown.len() - MOST_BROKERS / 2);
    }
    shown.sort_by_key(|broker| broker.id);
    shown
}

/// Returns a name that fits. Of a long one it drops that of the platform, and then the beginning.
fn short(health: &Health, name: &str, most: usize) -> String {
    let own = name.strip_prefix(&format!("{}-", health.name)).filter(|_| name.chars().count() > most);
    let name = visible(own.map_or(name.to_owned(), |own| format!("…{own}")));
    match name.chars().count().checked_sub(most) {
        Some(excess @ 1..) => format!("…{}", String::from_iter(name.chars().skip(excess + 1))),
        _ => name,
    }
}

fn bar(value: u64, largest: Option<u64>) -> String {
    let share = value as f64 / largest.unwrap_or(0).max(1) as f64;
    let full = ((share * BAR as f64).round() as usize).max(usize::from(value > 0));
    format!("{}{}", "█".repeat(full), "░".repeat(BAR - full))
}

/// Breaks text at spaces. A word that fills more than a line is cut if `may_cut`.
fn wrapped(text: &str, width: usize, may_cut: bool) -> Vec<String> {
    let mut lines: Vec<String> = Vec::new();
    for word in text.split(' ') {
        let characters: Vec<char> = word.chars().collect();
        for piece in characters.chunks(if may_cut { width } else { usize::MAX }) {
            match lines.last_mut().filter(|line| line.chars().count() + 1 + piece.len() <= width) {
                Some(line) => line.extend([' '].iter().chain(piece)),
                None => lines.push(piece.iter().collect()),
            }
        }
    }
    lines
}
