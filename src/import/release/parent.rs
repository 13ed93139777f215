//! A parent chart, which has the chart as a dependency.

use kube_verdict::source::{Place, excerpt};

use super::layers::Layers;
use super::parameter::below;
use super::{Chart, line, list, text};
use crate::import::engine::helm;
use crate::import::engine::report::{Fate, Line};
use crate::values::{Node, Tree, join};

/// What `Chart.yaml`, `requirements.yaml` or their lock says about the chart.
pub struct Dependency {
    pub parent: Option<String>,
    /// Its alias or name. `None` in a lock, and in the `Chart.yaml` of the chart itself.
    pub key: Option<String>,
    version: Option<String>,
    condition: String,
    pub place: Place,
}

/// `None` if a document is none of those files.
pub fn dependencies(document: &Tree, chart: &Chart) -> Option<Vec<Dependency>> {
    let all = list(document, &["dependencies"]);
    let is_chart = ["apiVersion", "name", "version"].iter().all(|key| text(document, &[key]).is_some());
    if !is_chart && all.iter().all(|item| item.get(&["repository"]).is_none()) {
        return None;
    }
    let has_name = |item: &&Tree| text(item, &["name"]).as_deref() == Some(chart.name);
    let is_lock = document.get(&["digest"]).is_some();
    let dependency = |item: &Tree| Dependency {
        parent: text(document, &["name"]),
        key: if is_lock { None } else { text(item, &["alias"]).or(text(item, &["name"])) },
        version: text(item, &["version"]),
        condition: text(item, &["condition"]).unwrap_or_default(),
        place: item.place.clone(),
    };
    let mut found = Vec::from_iter(all.iter().filter(has_name).map(dependency));
    // Somebody's own chart can have the same name.
    if found.is_empty() && has_name(&document) && document.to_json().to_string().contains(chart.vendor) {
        found.push(Dependency { key: None, ..dependency(document) });
    }
    Some(found)
}

impl Dependency {
    /// The first path of the condition that the values have decides.
    fn is_enabled(&self, values: &Tree) -> bool {
        let switch = |path: &str| helm::json(values.get(&Vec::from_iter(path.trim().split('.')))?).as_bool();
        self.condition.split(',').find_map(switch).unwrap_or(true)
    }
}

/// Returns the first dependency that Helm installs, and reports if that is not the only one.
pub fn choose<'d>(all: &'d [Dependency], values: &Tree, lines: &mut Vec<Line>) -> Option<&'d Dependency> {
    let (enabled, disabled): (Vec<_>, Vec<_>) =
        all.iter().filter(|one| one.key.is_some()).partition(|one| one.is_enabled(values));
    let chosen = *enabled.first().or(disabled.first())?;
    if enabled.is_empty() {
        let advice = "it is false, so Helm installs no such chart; give the values of the release that runs";
        lines.push(line(excerpt(&chosen.condition), &chosen.place, Fate::Open(advice.into())));
    }
    for further in enabled.iter().filter(|one| one.key != chosen.key) {
        let advice = "this is a further copy of the chart; import its values as a file of their own";
        lines.push(line(further.key.clone().unwrap_or_default(), &further.place, Fate::Open(advice.into())));
    }
    Some(chosen)
}

/// A dependency may name a range, and a lock has the version itself.
pub fn version(all: &[Dependency], chosen: Option<&Dependency>) -> Option<String> {
    all.iter().find(|one| one.key.is_none()).or(chosen)?.version.clone()
}

/// Returns the values that the chart below the keys of `path` gets, and reports all others.
pub fn values_at(path: &[String], layers: &Layers, chart: &Chart, place: &Place, lines: &mut Vec<Line>) -> Tree {
    let path = Vec::from_iter(path.iter().map(String::as_str));
    let mut values = Tree::empty_map(place.clone());
    for layer in &layers.all {
        report_others(layer, &path, chart, lines);
        if let Some(inner) = layer.get(&path).filter(|inner| matches!(inner.node, Node::Map(_))) {
            values = merge(values, inner.clone(), lines);
        }
    }
    // The `global` of the outermost chart wins.
    for parent in (0..path.len()).rev().filter_map(|depth| layers.merged.get(&path[..depth])) {
        for key in chart.globals {
            if let Some(value) = parent.get(&["global", key]) {
                values = merge(values, below("global", below(key, value.clone())), lines);
            }
        }
    }
    values
}

fn report_others(layer: &Tree, path: &[&str], chart: &Chart, lines: &mut Vec<Line>) {
    let mut report = |parent: &[&str], read: &[&str]| {
        let Some(Node::Map(map)) = layer.get(parent).map(|tree| &tree.node) else { return };
        for (key, entry) in map.iter().filter(|(key, _)| !read.contains(&key.as_str())) {
            let fate = Fate::Dropped(format!("outside of `{}`: it is another chart's", path.join(".")));
            lines.push(line(join(&parent.join("."), key), &entry.key, fate));
        }
    };
    for (depth, key) in path.iter().enumerate() {
        report(&path[..depth], &[key, "global"]);
        report(&[&path[..depth], &["global"]].concat(), chart.globals);
    }
}

/// Puts `over` on top of `under`, and reports the values that it replaces.
fn merge(under: Tree, mut over: Tree, lines: &mut Vec<Line>) -> Tree {
    quoted_switches(&mut over, "", lines);
    helm::merge(under, over, "", &mut |path, old, new| {
        let fate = Fate::Dropped(format!("{}:{} sets it again", excerpt(&new.place.source.name), new.place.line));
        lines.push(Line { key: path.to_string(), place: old.place.clone(), fate });
    })
}

/// Reports each `enabled: "false"`, which is true for the `if` of a template. Disks stay, because they have data. Anything
/// else is off, as its author has meant it.
fn quoted_switches(tree: &mut Tree, path: &str, lines: &mut Vec<Line>) {
    let Node::Map(map) = &mut tree.node else { return };
    for (key, entry) in map {
        let is_text = matches!(entry.value.node, Node::Scalar { quoted: true, .. });
        if key == "enabled" && is_text && helm::truth(&entry.value) == Some(false) {
            let result = if path.ends_with("persistence") {
                entry.value = Tree::scalar("true", false, entry.value.place.clone());
                "so the nodes keep their PVCs"
            } else {
                "but the import takes this as false; check what runs"
            };
            let fate = Fate::Open(format!("Helm takes any text as true, {result}"));
            lines.push(Line { key: format!("{} (in quotes)", join(path, key)), place: entry.key.clone(), fate });
        }
        quoted_switches(&mut entry.value, &join(path, key), lines);
    }
}
