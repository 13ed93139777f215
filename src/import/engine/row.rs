use kube_verdict::source::nearest;

use super::report::Fate;
use super::{Hit, Writer, helm, scheduling};
use crate::values::{Node, Tree, join};

/// A key of a source and its conversion. Paths in cpgen's values are relative to the component's section.
#[derive(Clone, Copy)]
pub struct Row<F> {
    /// The source's key: `persistence.size`.
    pub key: &'static str,
    /// Its conversion.
    pub to: To<F>,
}

/// The conversion of a key.
#[derive(Clone, Copy)]
pub enum To<F> {
    /// Sets the same text at this path.
    Text(&'static str),
    /// Sets the same number at this path.
    Number(&'static str),
    /// Sets the same boolean at this path.
    Truth(&'static str),
    /// Sets the same value, of any type, at this path.
    Whole(&'static str),
    /// Sets this property of the component's configuration file.
    Property(&'static str),
    /// Only reports this path. Its value is computed elsewhere, from several keys or from the source's defaults.
    Used(&'static str),
    /// Leaves the key out if it has this default of the source. Otherwise it needs manual work, for this reason.
    Only(&'static str, &'static str),
    /// Leaves the key out, for this reason.
    Drop(&'static str),
    /// Needs manual work: this one.
    Open(&'static str),
    /// A feature that cpgen lacks. Needs this manual work, unless it is false or has `enabled: false`.
    Feature(&'static str),
    /// Sets the same map of texts at this path.
    Texts(&'static str),
    /// Calls this function.
    Code(F),
}

/// Returns a row of a table.
pub const fn row<F>(key: &'static str, to: To<F>) -> Row<F> {
    Row { key, to }
}

/// Applies the rows to every key of `values`, in the order of the file, and reports the keys that are in no table. `prefix`
/// is the key of `values` in the report.
pub fn walk<W: Writer, F: Fn(&mut W, &Hit) + Copy>(part: &mut W, tables: &[&[Row<F>]], prefix: &str, values: &Tree) {
    descend(part, tables, (prefix, ""), values, false);
}

/// `key` is the name of `values` in the report, and `path` in the tables. `is_off` says if a map above has `enabled: false`.
fn descend<W: Writer, F: Fn(&mut W, &Hit) + Copy>(
    part: &mut W,
    tables: &[&[Row<F>]],
    (key, path): (&str, &str),
    values: &Tree,
    is_off: bool,
) {
    let Node::Map(map) = &values.node else { return };
    let rows = || tables.iter().copied().flatten();
    let mut entries: Vec<_> = map.iter().collect();
    entries.sort_by_key(|(name, _)| W::LAST.contains(&name.as_str()));
    for (name, entry) in entries {
        let (key, path) = (join(key, name), join(path, name));
        if part.is_done(&key) {
            continue;
        }
        let row = rows().find(|row| row.key == path);
        if row.is_none() && matches!(&entry.value.node, Node::Map(inner) if !inner.is_empty()) {
            descend(
                part,
                tables,
                (&key, &path),
                &entry.value,
                is_off || entry.value.get(&["enabled"]).and_then(helm::truth) == Some(false),
            );
            continue;
        }
        let hit = Hit { key, place: entry.key.clone(), tree: entry.value.clone() };
        let has_inner = || rows().any(|row| row.key.strip_prefix(&path).is_some_and(|rest| rest.starts_with('.')));
        match row {
            Some(Row { to: To::Open(_) | To::Feature(_) | To::Only(..), .. }) if is_off && name != "enabled" => {
                part.tell(&hit, Fate::Default("it is off".into()));
            }
            Some(row) if !helm::is_nothing(&hit.tree) => apply(part, row.to, &hit),
            None if !has_inner() => {
                let fate = part.stray(&path, nearest(&path, rows().map(|row| row.key)), &hit.tree);
                part.tell(&hit, fate);
            }
            None if !helm::is_nothing(&hit.tree) => {
                let sentence = format!("{} has a map here, and this is {}", W::SOURCE, part.shown(&hit.tree));
                part.tell(&hit, Fate::Open(sentence));
            }
            _ => part.tell(&hit, Fate::Default("it sets nothing".into())),
        }
        part.done(&hit);
    }
}

fn apply<W: Writer, F: Fn(&mut W, &Hit)>(part: &mut W, to: To<F>, hit: &Hit) {
    match to {
        To::Text(path) => match helm::text(&hit.tree) {
            Some(text) => part.map(hit, path, text),
            None => part.wrong(hit, "a text"),
        },
        To::Number(path) => match helm::whole(&hit.tree) {
            Some(number) => part.map(hit, path, number),
            None => part.wrong(hit, "a whole number"),
        },
        To::Truth(path) => match helm::truth(&hit.tree) {
            Some(truth) => part.map(hit, path, truth),
            None => part.wrong(hit, "true or false"),
        },
        To::Whole(path) => part.map(hit, path, helm::json(&hit.tree)),
        To::Property(name) => match helm::text(&hit.tree) {
            Some(text) => part.property(hit, name, text),
            None => part.wrong(hit, "a text"),
        },
        To::Used(path) => {
            let path = part.path(path);
            part.tell(hit, Fate::Mapped(path));
        }
        To::Only(default, otherwise) => {
            let fate = if helm::text(&hit.tree).is_some_and(|text| text == default) {
                Fate::Default("cpgen has it like this".into())
            } else {
                Fate::Open(otherwise.into())
            };
            part.tell(hit, fate);
        }
        To::Drop(reason) => part.tell(hit, Fate::Dropped(reason.into())),
        To::Feature(_) if helm::truth(&hit.tree) == Some(false) || hit.is_off("enabled") => {
            part.tell(hit, Fate::Default("it is off".into()));
        }
        To::Open(advice) | To::Feature(advice) => part.tell(hit, Fate::Open(advice.into())),
        To::Texts(path) => scheduling::texts(part, hit, path),
        To::Code(code) => code(part, hit),
    }
}
