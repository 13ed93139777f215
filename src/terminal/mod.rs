//! Draws findings for people: the line with a caret, in colour on a terminal.

pub(crate) mod screen;
mod window;

use std::collections::{BTreeMap, HashMap};

use annotate_snippets::renderer::DEFAULT_LINE_NUM_STYLE;
use annotate_snippets::{AnnotationKind, Group, Level, Renderer, Snippet};
use kube_verdict::source::{Finding, Severity, counted, push_visible};
use window::window;

/// Returns the findings as text for a terminal: sentence, place with the line and a caret, fix.
///
/// An empty line follows each finding. Text from the user's files is escaped and shortened, so that neither a control
/// character nor a line of megabytes reaches the terminal. `colour` adds ANSI colours.
/// Of the findings of one rule, only the first 25 are shown.
pub fn report(findings: &[Finding], colour: bool) -> String {
    draw(findings.iter().map(|finding| (finding, String::new())), colour)
}

/// Like [`report`]. Many warnings with the same sentence are one, with their number and their first places.
pub(crate) fn folded_report(findings: &[Finding], colour: bool) -> String {
    const FEW: usize = 3;
    let mut equal: HashMap<(&str, &str), Vec<&Finding>> = HashMap::new();
    for warning in findings.iter().filter(|finding| finding.severity == Severity::Warning) {
        equal.entry((warning.rule, &warning.sentence)).or_default().push(warning);
    }
    let shown = findings.iter().filter_map(|finding| {
        let group = equal.get(&(finding.rule, &finding.sentence)).filter(|_| finding.severity == Severity::Warning);
        let Some([first, others @ ..]) = group.map(Vec::as_slice).filter(|group| group.len() > FEW) else {
            return Some((finding, String::new()));
        };
        std::ptr::eq(*first, finding).then(|| {
            let places = Vec::from_iter(others.iter().take(FEW).filter_map(|other| whereabouts(other)));
            let rest = if others.len() > FEW { ", …" } else { "" };
            (finding, format!("\nnote: the same in {} more places: {}{rest}", others.len(), places.join(", ")))
        })
    });
    draw(shown, colour)
}

/// Draws findings, each with the text that follows it.
fn draw<'f>(findings: impl Iterator<Item = (&'f Finding, String)>, colour: bool) -> String {
    let (mut text, mut counts) = (String::new(), BTreeMap::new());
    for (finding, note) in findings {
        let count = counts.entry((finding.severity, finding.rule)).or_insert(0);
        *count += 1;
        if *count <= MOST_REPEATS {
            text.push_str(&format!("{}{note}\n\n", one(finding, colour)));
        }
    }
    for ((_, rule), count) in counts.into_iter().filter(|(_, count)| *count > MOST_REPEATS) {
        text.push_str(&format!("note: {MOST_REPEATS} of {count} findings of `{rule}` are shown\n\n"));
    }
    text
}

const MOST_REPEATS: usize = 25;

/// Returns the numbers for the last line of a report: `2 errors, 1 warning`. Empty if there are no findings.
pub fn count(findings: &[Finding]) -> String {
    let errors = findings.iter().filter(|finding| finding.severity == Severity::Error).count();
    let numbers = [(errors, "error"), (findings.len() - errors, "warning")];
    let parts: Vec<String> =
        numbers.iter().filter(|(number, _)| *number > 0).map(|(number, word)| counted(*number, word)).collect();
    parts.join(", ")
}

fn one(finding: &Finding, colour: bool) -> String {
    let level = match finding.severity {
        Severity::Error => Level::ERROR,
        Severity::Warning => Level::WARNING,
    };
    let title = level.primary_title(cut(&finding.sentence)).id(finding.rule);
    let help = Group::with_title(Level::HELP.secondary_title(cut(&finding.fix)));
    let window = finding.place.as_ref().and_then(|place| Some((place, window(place)?)));
    let first = match &window {
        Some((place, window)) => {
            let mark = AnnotationKind::Primary.span(window.start..window.end);
            title.element(Snippet::source(window.text.as_str()).line_start(place.line).annotation(mark))
        }
        None => Group::with_title(title),
    };
    let renderer = if colour { Renderer::styled() } else { Renderer::plain() };
    let rendered = renderer.render(&[first, help]);
    let Some(whereabouts) = whereabouts(finding) else { return rendered };
    let margin = window.map_or(0, |(place, _)| place.line.to_string().len());
    let arrow =
        if colour { format!("{DEFAULT_LINE_NUM_STYLE}-->{DEFAULT_LINE_NUM_STYLE:#}") } else { "-->".to_owned() };
    // Add the place here: annotate-snippets would count the column in the snippet, which may be a part of the line.
    let (title, rest) = rendered.split_once('\n').unwrap_or((&rendered, ""));
    format!("{title}\n{:margin$}{arrow} {whereabouts}\n{rest}", "")
}

fn whereabouts(finding: &Finding) -> Option<String> {
    match &finding.place {
        Some(place) => Some(cut(&place.to_string())),
        None => (!finding.subject.is_empty()).then(|| cut(&finding.subject)),
    }
}

/// The approximate number of bytes of a sentence or path to show. A name can be as long as a file.
const LONGEST: usize = 1000;

fn cut(text: &str) -> String {
    let mut shown = String::new();
    for character in text.chars() {
        if shown.len() >= LONGEST {
            shown.push('…');
            break;
        }
        push_visible(&mut shown, character);
    }
    shown
}
