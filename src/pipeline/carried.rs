//! The values that rendered manifests carry, so that `cpgen apply` can plan from a platform whoever has applied it.
//!
//! The ConfigMap `NAME-rendered-values` has what differs from the built-in defaults. No pod mounts it. It leaves out what is
//! large, changes daily or may be secret: the sections in [`LEFT_OUT`], and each value that it shows as [`WITHHELD`]. A reader
//! takes those from the values that it is about to apply.

use std::mem::take;

use kube_verdict::source::{Findings, Place, Source};
use serde_json::{Value, json};

use crate::manifest::json::text;
use crate::manifest::{CARRIED_VALUES, Object, RELOAD_ANNOTATION};
use crate::model::component::kafka::INHERITED;
use crate::model::{NOT_INHERITED, Platform, Values, defaults};
use crate::passwords::{WITHHELD, withhold};
use crate::values::{Entry, Map, Node, Tree, from_value, layer, parse, write};

const FORMAT: &str = "1";
const FILE: &str = "values.yaml";

/// The entries of provisioning, and the settings of the user's own templates, which may render Secrets.
const LEFT_OUT: [&str; 8] = ["topics", "users", "clientQuotas", "groups", "connectors", "schemas", "teams", "extra"];

/// A client-side apply copies the ConfigMap into an annotation of at most 256 KiB, with escapes.
const MOST_BYTES: usize = 120 << 10;

/// Returns a copy of the values without the entries of provisioning, which can be many.
pub(super) fn without_entries(values: &mut Values) -> Values {
    let Values { topics, users, connectors, schemas, teams, .. } = values;
    let entries = (take(topics), take(users), take(connectors), take(schemas), take(teams));
    let copy = values.clone();
    (values.topics, values.users, values.connectors, values.schemas, values.teams) = entries;
    copy
}

/// Returns what a tree sets in the order and the spelling of its [`typed`] form, so that equal values give the same text.
fn canonical(tree: &Tree, typed: &Value) -> Tree {
    match (&tree.node, typed) {
        (Node::Map(map), Value::Object(fields)) => {
            let keys = fields.keys().filter(|key| map.contains_key(*key));
            let entry = |key: &String| {
                let mut value = canonical(&map[key].value, &typed[key]);
                // In other collections the order counts: the first disk has the metadata.
                if let (Node::Map(clusters), "clusters") = (&mut value.node, key.as_str()) {
                    clusters.sort_keys();
                }
                (key.clone(), Entry { key: Place::of_default(), value })
            };
            let keys = keys.chain(map.keys().filter(|key| !fields.contains_key(*key)));
            Tree { node: Node::Map(keys.map(entry).collect()), place: Place::of_default() }
        }
        (Node::Null, _) | (Node::Scalar { .. }, Value::Bool(_) | Value::Number(_) | Value::String(_)) => {
            from_value(typed.clone())
        }
        _ => tree.clone(),
    }
}

/// Returns the sections that differ from the defaults, without their secrets.
pub(super) fn sections(tree: &Tree, typed: &Value) -> Map {
    let mut sections = Map::default();
    for (key, entry) in tree.entries().filter(|(key, _)| !LEFT_OUT.contains(&key.as_str())) {
        let Some(mut value) = section_overlay(defaults().get(&[key]), &entry.value, &typed[key]) else {
            continue;
        };
        withhold_queries(&mut value);
        withhold(&mut value);
        sections.insert(key.clone(), Entry { key: entry.key.clone(), value });
    }
    sections
}

/// Returns the ConfigMap. `has_secrets` is true if the user's templates render a Secret, which a patch may fill.
pub(super) fn config_map(mut sections: Map, typed: &Value, platform: &Platform, has_secrets: bool) -> Object {
    if let Some(patches) = sections.get_mut("patches").filter(|_| has_secrets) {
        patches.value = withheld();
    }
    let values = write(&Tree { node: Node::Map(sections), place: Place::of_default() }, false);
    let mut labels = json!(platform.provisioning_index.labels);
    labels["app.kubernetes.io/name"] = CARRIED_VALUES.into();
    let mut annotations = json!(platform.provisioning_index.annotations);
    annotations[RELOAD_ANNOTATION] = "live".into();
    // Flux's `postBuild` would replace `${...}`.
    annotations["kustomize.toolkit.fluxcd.io/substitute"] = "disabled".into();
    let mut data = json!({ "format": FORMAT });
    if let Some(cluster) = typed["kubernetes"]["cluster"].as_str() {
        data["cluster"] = cluster.into();
    }
    if values.len() <= MOST_BYTES {
        data[FILE] = values.into();
    }
    let metadata =
        json!({ "name": format!("{}-{CARRIED_VALUES}", platform.name), "labels": labels, "annotations": annotations });
    let value = json!({ "apiVersion": "v1", "kind": "ConfigMap", "metadata": metadata, "data": data });
    Object { template: format!("{CARRIED_VALUES}/configmap.yaml"), value }
}

/// Returns the complete values in such a ConfigMap, with what it leaves out as `new` has it. The error says why there are none.
pub(crate) fn open(config_map: &Value, new: &Tree) -> Result<Tree, String> {
    let name = text(config_map, "/metadata/name");
    if text(config_map, "/data/format") != FORMAT {
        return Err(format!("a newer cpgen has rendered ConfigMap {name}"));
    }
    let Some(values) = config_map["data"][FILE].as_str() else {
        return Err(format!("they were too large for ConfigMap {name}"));
    };
    let broken = || format!("ConfigMap {name} is broken");
    let mut carried = parse(&Source::new(format!("ConfigMap {name}"), values)).map_err(|_| broken())?;
    restore(&mut carried, Some(new));
    let mut findings = Findings::default();
    let mut tree = layer(defaults().clone(), carried, &mut findings);
    crate::renamed::update_keys(&mut tree, &mut findings);
    let Node::Map(sections) = &mut tree.node else { return Err(broken()) };
    for section in sections.values_mut().map(|entry| &mut entry.value) {
        for group in ["pools", "clusters"] {
            let base = inherited(section, group);
            for member in members_mut(section, group) {
                *member = layer(base.clone(), member.clone(), &mut findings);
            }
        }
    }
    sections.extend(new.entries().filter(|(key, _)| LEFT_OUT.contains(&key.as_str())).map(cloned));
    if findings.has_errors() { Err(broken()) } else { Ok(tree) }
}

/// Returns the values in such a ConfigMap that shape the platform. `None` if it has none.
pub(crate) fn shape(config_map: &Value) -> Option<Value> {
    let mut values = parse(&Source::new(FILE, config_map["data"][FILE].as_str()?)).ok()?.to_json();
    values.as_object_mut()?.retain(|key, _| !["accept", "gitops"].contains(&key.as_str()));
    Some(values)
}

fn cloned((key, entry): (&String, &Entry)) -> (String, Entry) {
    (key.clone(), entry.clone())
}

/// Returns the pools or clusters of a section.
fn members_mut<'t>(section: &'t mut Tree, group: &str) -> Vec<&'t mut Tree> {
    let Node::Map(map) = &mut section.node else { return Vec::new() };
    match map.get_mut(group).map(|entry| &mut entry.value.node) {
        Some(Node::Map(members)) => members.values_mut().map(|entry| &mut entry.value).collect(),
        _ => Vec::new(),
    }
}

fn has_members(section: &Tree, group: &str) -> bool {
    section.get(&[group]).is_some_and(|members| members.entries().next().is_some())
}

/// Returns the settings that the pools or clusters of a section start from.
fn inherited(section: &Tree, group: &str) -> Tree {
    let is_inherited =
        |key: &str| if group == "pools" { INHERITED.contains(&key) } else { !NOT_INHERITED.contains(&key) };
    let has_members = has_members(section, group);
    let map = section.entries().filter(|(key, _)| has_members && is_inherited(key)).map(cloned).collect();
    // Any value may be layered over a default.
    Tree { node: Node::Map(map), place: Place::of_default() }
}

/// Like [`overlay`], in [`canonical`] form. Pools and clusters keep only what they do not inherit.
fn section_overlay(default: Option<&Tree>, section: &Tree, typed: &Value) -> Option<Tree> {
    if let Some(default) = default.filter(|_| !has_members(section, "pools") && !has_members(section, "clusters")) {
        // Nearly all settings are defaults, which need no canonical form.
        return overlay(Some(&unequal(default, section)), &canonical(&unequal(section, default), typed));
    }
    let section = &canonical(section, typed);
    let mut changed = overlay(default, section)?;
    for group in ["pools", "clusters"] {
        let base = inherited(section, group);
        for member in members_mut(&mut changed, group).into_iter().filter(|member| member.node != Node::Null) {
            *member = overlay(Some(&base), member).unwrap_or_else(|| Tree::empty_map(Place::of_default()));
        }
    }
    Some(changed)
}

/// Returns the layer that turns `base` into `tree`. `None` if they are equal.
fn overlay(base: Option<&Tree>, tree: &Tree) -> Option<Tree> {
    let Some(base) = base else { return (tree.node != Node::Null).then(|| tree.clone()) };
    let (Node::Map(below), Node::Map(above)) = (&base.node, &tree.node) else {
        return (!base.is_same(tree)).then(|| tree.clone());
    };
    let changed = above.iter().filter_map(|(key, entry)| {
        let value = overlay(below.get(key).map(|entry| &entry.value), &entry.value)?;
        Some((key.clone(), Entry { key: entry.key.clone(), value }))
    });
    let null = || Entry { key: Place::of_default(), value: Tree { node: Node::Null, place: Place::of_default() } };
    let removed = below.iter().filter(|(key, entry)| entry.value.node != Node::Null && !above.contains_key(*key));
    let map: Map = changed.chain(removed.map(|(key, _)| (key.clone(), null()))).collect();
    (!map.is_empty()).then(|| Tree { node: Node::Map(map), place: tree.place.clone() })
}

/// Returns `tree` without the entries that are the same in `other`.
fn unequal(tree: &Tree, other: &Tree) -> Tree {
    let (Node::Map(map), Node::Map(others)) = (&tree.node, &other.node) else { return tree.clone() };
    let rest = map.iter().filter_map(|(key, entry)| match others.get(key) {
        Some(other) if entry.value.is_same(&other.value) => None,
        Some(other) => {
            Some((key.clone(), Entry { key: entry.key.clone(), value: unequal(&entry.value, &other.value) }))
        }
        None => Some(cloned((key, entry))),
    });
    Tree { node: Node::Map(rest.collect()), place: tree.place.clone() }
}

fn withheld() -> Tree {
    Tree::scalar(WITHHELD, true, Place::of_default())
}

/// Replaces the queries of ksqlDB, which can be large.
fn withhold_queries(tree: &mut Tree) {
    let Node::Map(map) = &mut tree.node else { return };
    for (key, entry) in map {
        if key == "queries" { entry.value = withheld() } else { withhold_queries(&mut entry.value) }
    }
}

/// Replaces each withheld value by the one in `new`, or by null.
fn restore(tree: &mut Tree, new: Option<&Tree>) {
    match &mut tree.node {
        Node::Scalar { text, .. } if text == WITHHELD => {
            *tree = new.cloned().unwrap_or(Tree { node: Node::Null, place: Place::of_default() });
        }
        Node::Map(map) => {
            map.iter_mut().for_each(|(key, entry)| restore(&mut entry.value, new.and_then(|new| new.get(&[key]))));
        }
        _ => {}
    }
}
