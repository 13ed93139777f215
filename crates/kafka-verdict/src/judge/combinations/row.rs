//! The rows of the tables in `data/combinations/`. `docs/contributing/kafka-rule.md` describes their form.

use std::sync::OnceLock;

use super::condition::Condition;
use super::settings::{Lookup, Settings};
use crate::property::Mistake;

pub const MISSING: &str = "missing-property";
pub const VOID: &str = "void-property";
pub const CLASH: &str = "clashing-properties";
pub const ORDER: &str = "property-order";
pub const HARM: &str = "harmful-value";

/// The property that is wrong, and the mistake.
pub type Wrong = (String, Mistake);

/// The headings of a table, each with its rows.
pub struct Table(Vec<(&'static str, Vec<Row>)>);

pub struct Row {
    text: &'static str,
    names: OnceLock<Vec<&'static str>>,
}

impl Row {
    /// Returns all properties that it mentions. Each topic asks for them, and most rows are never asked.
    pub fn names(&self) -> &[&'static str] {
        self.names.get_or_init(|| names(self.text).collect())
    }
}

impl Table {
    pub fn read(text: &'static str) -> Table {
        let mut sections = Vec::new();
        for line in text.lines() {
            match (line.strip_prefix('[').and_then(|rest| rest.strip_suffix(']')), sections.last_mut()) {
                (Some(heading), _) => sections.push((heading, Vec::new())),
                (None, Some((_, rows))) => rows.push(Row { text: line, names: OnceLock::new() }),
                (None, None) => {}
            }
        }
        Table(sections)
    }

    /// Returns the rows below each heading that has a word for which `is_subject` is true.
    pub fn rows(&'static self, is_subject: impl Fn(&str) -> bool) -> impl Iterator<Item = &'static Row> {
        let sections = self.0.iter().filter(move |(heading, _)| heading.split(' ').any(&is_subject));
        sections.flat_map(|(_, rows)| rows)
    }
}

/// Returns the mistake that a row describes, if the settings have it.
pub fn judge(row: &Row, settings: &Settings) -> Option<Wrong> {
    let mut cells = row.text.split('\t');
    let (kind, when, other) = (cells.next()?, cells.next()?, cells.next()?);
    let last = cells.next();
    let mut conditions = when.split(' ').filter(|text| *text != "-").map(Condition::read);
    let first = conditions.clone().next();
    if !conditions.all(|one| one.holds(settings) == Some(true)) {
        return None;
    }
    let others = || other.split(',').map(Condition::read);
    let is_unmet = || others().all(|one| one.holds(settings) == Some(false));
    let wanted = || others().next().map(|one| one.wanted(settings));
    let Some(first) = first else {
        let wanted = is_unmet().then(wanted)??;
        let sentence = format!("the connector does not start without {wanted}");
        return Some(("connector.class".to_owned(), Mistake::warning(MISSING, sentence, "set it".to_owned())));
    };
    if ["order", "below"].contains(&kind) {
        let mut numbers = others();
        return order((first, numbers.next()?, numbers.next()), kind == "below", last?, settings);
    }
    let found = || first.found(settings);
    let (rule, sentence, fix) = match kind {
        "needs" if is_unmet() => {
            let effect = last.map(|effect| format!(": {effect}")).unwrap_or_default();
            (MISSING, format!("{} needs {}{effect}", found(), wanted()?), format!("set {}", wanted()?))
        }
        "voids" if is_unmet() => {
            let fix = format!("set that, or remove `{}`", first.property(settings));
            (VOID, format!("{} has no effect without {}", found(), wanted()?), fix)
        }
        "clash" => {
            let second = others().find(|one| one.holds(settings) == Some(true))?.found(settings);
            (CLASH, format!("{} does not go with {second}: {}", found(), last?), "change one of them".to_owned())
        }
        "harms" => (HARM, format!("with {}, {other}", found()), last?.to_owned()),
        "takes" => {
            let Lookup::Set(_, value) = settings.get(first.name) else { return None };
            if crate::judge::is_unknown(value) || other.split('|').any(|one| one.eq_ignore_ascii_case(value)) {
                return None;
            }
            let fix = format!("take one of {}", other.replace('|', ", "));
            (crate::judge::connect::config::CONFIG, format!("Connect refuses this value of {}", found()), fix)
        }
        _ => return None,
    };
    Some((first.property(settings), Mistake::warning(rule, sentence, fix)))
}

/// A negative number is no limit. With a `factor`, the product of it and `smaller` counts.
fn order(
    (smaller, greater, factor): (Condition, Condition, Option<Condition>),
    is_strict: bool,
    effect: &str,
    settings: &Settings,
) -> Option<Wrong> {
    let mut numbers = [smaller, greater].into_iter().chain(factor);
    let place = numbers.find(|number| matches!(settings.get(number.name), Lookup::Set(..)))?;
    let times = factor.map_or(Some(1), |factor| factor.number(settings))?;
    let (own, other) = (smaller.number(settings)?.saturating_mul(times), greater.number(settings)?);
    (other >= 0 && (own > other || is_strict && own == other)).then(|| {
        let (smaller, greater) = (smaller.property(settings), greater.property(settings));
        let times = factor.map(|factor| format!(" times `{}`", factor.property(settings))).unwrap_or_default();
        let sentence = format!("`{smaller}`{times} is {own}, and `{greater}` only {other}: {effect}");
        let fix = format!("raise `{greater}`, or lower `{smaller}`");
        (place.property(settings), Mistake::warning(ORDER, sentence, fix))
    })
}

fn names(row: &'static str) -> impl Iterator<Item = &'static str> {
    let has_others = !row.starts_with("harms") && !row.starts_with("takes");
    let cells = row.split('\t').skip(1).take(if has_others { 2 } else { 1 });
    cells.flat_map(|cell| cell.split([' ', ','])).map(|text| Condition::read(text).name)
}
