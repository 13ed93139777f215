//! The layers of values that Helm merges for one release.

use kube_verdict::source::{Finding, Findings, excerpt};

use super::helm;
use super::report::{Fate, Line};
use crate::values::{Node, Tree, join};

/// One layer of values, with its release and namespace if the document names them.
#[derive(Debug)]
pub struct Layer {
    pub values: Tree,
    pub release: Option<String>,
    pub namespace: Option<String>,
}

/// Returns the layers of the requested release. Layers without a release name belong to all releases.
pub fn of_one_release(mut layers: Vec<Layer>, wanted: Option<&String>, findings: &mut Findings) -> Vec<Layer> {
    if let Some(wanted) = wanted
        && layers.iter().any(|layer| layer.release.as_ref() == Some(wanted))
    {
        layers.retain(|layer| layer.release.as_ref().is_none_or(|release| release == wanted));
    }
    let mut names: Vec<&String> = layers.iter().filter_map(|layer| layer.release.as_ref()).collect();
    names.sort();
    names.dedup();
    if let [first, second, ..] = names[..] {
        let sentence = format!("these files deploy several releases, `{}` and `{}`", excerpt(first), excerpt(second));
        let fix = "say which one with --release";
        findings.push(Finding::error("several-releases", "--release", sentence, fix));
    }
    layers
}

/// Puts `over` on top of `under`, and reports the values that it replaces.
pub fn merge(under: Tree, mut over: Tree, lines: &mut Vec<Line>) -> Tree {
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

/// Reports the keys outside of the wrapper.
pub fn outside(tree: &Tree, wrapper: &str, path: &str, lines: &mut Vec<Line>) {
    let Node::Map(map) = &tree.node else { return };
    for (key, entry) in map {
        let key = if path.is_empty() { key.clone() } else { format!("{path}.{key}") };
        if wrapper.starts_with(&format!("{key}.")) {
            outside(&entry.value, wrapper, &key, lines);
        } else if wrapper != key {
            let fate = Fate::Dropped(format!("outside of `{wrapper}`: it is another chart's"));
            lines.push(Line { key, place: entry.key.clone(), fate });
        }
    }
}
