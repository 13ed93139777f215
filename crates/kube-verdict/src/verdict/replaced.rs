//! Text that other programs replace before the API server gets the manifest: values that SOPS encrypts, and variables of Flux.

use crate::schema::{Fault, Resource};
use crate::yaml::{Content, Node};

/// True for a fault about what SOPS has encrypted or added.
pub fn is_encrypted(fault: &Fault, resource: &Resource) -> bool {
    if resource.node.get("sops").is_none_or(|sops| sops.get("mac").is_none()) {
        return false;
    }
    let pointer = pointer_in_object(fault, resource);
    pointer == "/sops" || find(resource.node, pointer).and_then(Node::text).is_some_and(|text| text.starts_with("ENC["))
}

/// True for a fault that the value of a variable may resolve.
pub fn has_variable(fault: &Fault, resource: &Resource) -> bool {
    let node = find(resource.node, pointer_in_object(fault, resource));
    is_substituted(resource) && node.is_some_and(|node| cause(fault, node, resource).is_some())
}

fn pointer_in_object<'f>(fault: &'f Fault, resource: &Resource) -> &'f str {
    fault.pointer.strip_prefix(&*resource.path.pointer()).unwrap_or_default()
}

fn is_substituted(resource: &Resource) -> bool {
    let setting = |map| resource.node.get("metadata")?.get(map)?.get("kustomize.toolkit.fluxcd.io/substitute")?.text();
    setting("annotations").or_else(|| setting("labels")) != Some("disabled")
}

/// Returns the variable that may cause a fault of `node`.
fn cause<'n>(fault: &Fault, node: &'n Node, resource: &Resource<'n, '_>) -> Option<&'n str> {
    match fault.rule {
        // No value makes these right.
        "unknown-field" | "duplicate-object" => None,
        "unsound-selector" | "dangling-selector" => inside(node),
        "selector-mismatch" => inside(resource.node.get("spec")?.get("selector")?),
        // The faults of labels have the path of their map, and the place of the value.
        "label-key" | "label-value" | "annotation-key" if let Some(entries) = node.entries() => {
            let entry = entries.iter().take(MOST_LABELS).find(|entry| entry.value.span == fault.span)?;
            variable(if fault.rule == "label-value" { entry.value.text()? } else { &entry.key })
        }
        _ => variable(node.text()?),
    }
}

/// Keeps the time linear.
const MOST_LABELS: usize = 1000;

/// Returns the first variable in the keys and texts of a node.
fn inside<'n>(node: &'n Node) -> Option<&'n str> {
    match &node.content {
        Content::List(list) => list.iter().find_map(inside),
        Content::Map(map) => map.iter().find_map(|entry| variable(&entry.key).or_else(|| inside(&entry.value))),
        _ => variable(node.text()?),
    }
}

/// Returns the node at a JSON pointer.
fn find<'n, 'a>(node: &'n Node<'a>, pointer: &str) -> Option<&'n Node<'a>> {
    pointer.split('/').skip(1).try_fold(node, |node, part| match &node.content {
        Content::List(list) => list.get(part.parse::<usize>().ok()?),
        _ => node.get(&part.replace("~1", "/").replace("~0", "~")),
    })
}

/// Returns the name of the first variable in a text: `REPLICAS` of `${REPLICAS:=3}`.
fn variable(text: &str) -> Option<&str> {
    text.split("${").skip(1).map(str::trim_start).find_map(|rest| {
        let end = rest.find(|c: char| !c.is_ascii_alphanumeric() && c != '_')?;
        let is_name = rest.starts_with(|c: char| c.is_ascii_alphabetic() || c == '_');
        (is_name && rest[end..].trim_start().starts_with(['}', ':', '-', '='])).then(|| &rest[..end])
    })
}
