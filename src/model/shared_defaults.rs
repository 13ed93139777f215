use kube_verdict::source::{Findings, Place};

use super::component::{COMPONENTS, kafka, monitoring, provisioning};
use super::{FORMATS, Values};
use crate::renamed;
use crate::values::{Entry, Map, Node, Tree, join, layer, normalize_scalars, onto};

/// Keys that an additional cluster does not inherit from its component's section, because they must differ between
/// clusters.
pub const NOT_INHERITED: &[&str] = &["clusters", "groupId", "serviceId", "mode", "queries", "expose"];

/// Returns the effective values. From lowest to highest: the built-in `defaults`, the user's section `defaults` for
/// every component, and the user's values. Each entry of `clusters` starts from its component's section. With
/// `external.kafka` there are no brokers, and if no component has a section, there are none at all.
pub fn apply_shared_defaults(mut defaults: Tree, mut user: Tree, findings: &mut Findings) -> Tree {
    renamed::update_keys(&mut user, findings);
    let mut shared = section(&user, "defaults");
    // Unknown keys are reported in the section itself, and not for every component.
    if let (Node::Map(map), Some(known)) = (&mut shared.node, defaults.get(&["defaults"])) {
        map.retain(|key, _| known.get(&[key]).is_some());
    }
    let mut sections = Vec::with_capacity(COMPONENTS.len());
    let has = |path: &[&str]| user.get(path).is_some_and(|section| !matches!(section.node, Node::Null));
    let is_elsewhere = has(&["external", "kafka"]);
    let kafka = kafka::COMPONENT.key;
    // These two serve any Kafka, and have no clients.
    let is_server = |key| key != provisioning::COMPONENT.key && key != monitoring::COMPONENT.key;
    let has_brokers = !is_elsewhere || has(&[kafka]);
    let has_others = !is_elsewhere || COMPONENTS.iter().any(|one| is_server(one.key) && has(&[one.key]));
    for component in COMPONENTS {
        let mut built_in = take(&mut defaults, component.key);
        if component.key == kafka && !has_brokers || is_server(component.key) && !has_others {
            disable(&mut built_in);
        }
        let own = take(&mut user, component.key);
        sections.push((component.key, component_section(component.key, built_in, &shared, own, findings)));
    }
    let mut merged = layer(defaults, user, findings);
    if let Node::Map(map) = &mut merged.node {
        for (key, section) in sections {
            if let Some(entry) = map.get_mut(key) {
                entry.value = section;
            }
        }
    }
    normalize_scalars::<Values>(&mut merged, &FORMATS);
    super::security::fill(&mut merged);
    merged
}

fn disable(section: &mut Tree) {
    if let Node::Map(map) = &mut section.node
        && let Some(enabled) = map.get_mut("enabled")
    {
        enabled.value = Tree::scalar("false", false, Place::of_default());
    }
}

fn component_section(key: &str, built_in: Tree, shared: &Tree, own: Tree, findings: &mut Findings) -> Tree {
    // A section that is not a map is reported when the values are read.
    if !matches!(own.node, Node::Map(_)) {
        return own;
    }
    let built_in = with_inner_resources(built_in, shared, key, findings);
    let mut shared = shared.clone();
    if let Node::Map(map) = &mut shared.node {
        // A Job has no use for the settings of servers.
        map.retain(|key, _| built_in.get(&[key]).is_some());
    }
    let base = onto(built_in, shared, key, findings);
    let mut clusters = Map::default();
    for (name, Entry { key: written, value: cluster }) in section(&own, "clusters").entries() {
        let inherited = onto(base.clone(), without(&own, NOT_INHERITED), key, findings);
        let path = join(&join(key, "clusters"), name);
        let whole = match cluster.node {
            Node::Map(_) => onto(inherited, cluster.clone(), &path, findings),
            _ => cluster.clone(),
        };
        clusters.insert(name.clone(), Entry { key: written.clone(), value: whole });
    }
    // A section that no file sets keeps the position of the built-in one, even if `defaults` changes it.
    let place = own.place.clone();
    let mut whole = Tree { place, ..onto(base, own, key, findings) };
    replace(&mut whole, "clusters", clusters);
    if key == kafka::COMPONENT.key {
        let pools = pools(&whole, findings);
        replace(&mut whole, "pools", pools);
    }
    whole
}

/// Lays `defaults.resources` over those of the further containers and pods in a section, such as `provisioning.watcher`.
fn with_inner_resources(mut section: Tree, shared: &Tree, path: &str, findings: &mut Findings) -> Tree {
    let (Some(resources), Node::Map(map)) = (shared.get(&["resources"]), &mut section.node) else { return section };
    for (key, entry) in map.iter_mut().filter(|(key, _)| *key != "resources") {
        let path = join(path, key);
        let mut inner = with_inner_resources(entry.value.clone(), shared, &path, findings);
        if let Node::Map(map) = &mut inner.node
            && let Some(own) = map.get_mut("resources")
        {
            own.value = onto(own.value.clone(), resources.clone(), &join(&path, "resources"), findings);
        }
        entry.value = inner;
    }
    section
}

/// Returns the entries of `kafka.pools`, each merged over what it inherits from `kafka`.
fn pools(kafka: &Tree, findings: &mut Findings) -> Map {
    let mut pools = Map::default();
    for (name, entry) in kafka.get(&["pools"]).into_iter().flat_map(Tree::entries) {
        let mut entry = entry.clone();
        if matches!(entry.value.node, Node::Map(_)) {
            let inherited = kafka.entries().filter(|(key, _)| kafka::INHERITED.contains(&key.as_str()));
            let node = Node::Map(inherited.map(|(key, entry)| (key.clone(), entry.clone())).collect());
            let base = Tree { node, place: entry.value.place.clone() };
            entry.value = onto(base, entry.value, &join("kafka.pools", name), findings);
        }
        pools.insert(name.clone(), entry);
    }
    pools
}

/// Replaces the entries of the map `key`, unless there are no new ones.
fn replace(section: &mut Tree, key: &str, entries: Map) {
    if !entries.is_empty()
        && let Node::Map(map) = &mut section.node
        && let Some(entry) = map.get_mut(key)
    {
        entry.value.node = Node::Map(entries);
    }
}

/// Removes the section `key` from `tree` and returns it. Null stays in its place.
fn take(tree: &mut Tree, key: &str) -> Tree {
    let nothing = Tree { node: Node::Null, place: Place::of_default() };
    let taken = match &mut tree.node {
        Node::Map(map) => map.get_mut(key).map(|entry| std::mem::replace(&mut entry.value, nothing)),
        _ => None,
    };
    taken.filter(|found| !matches!(found.node, Node::Null)).unwrap_or_else(|| Tree::empty_map(Place::of_default()))
}

/// Returns the section `key` of `tree`, or an empty one if it is not a map.
fn section(tree: &Tree, key: &str) -> Tree {
    match tree.get(&[key]) {
        Some(found) if matches!(found.node, Node::Map(_)) => found.clone(),
        _ => Tree::empty_map(Place::of_default()),
    }
}

/// Returns `tree` without the entries `keys`.
fn without(tree: &Tree, keys: &[&str]) -> Tree {
    let mut copy = tree.clone();
    if let Node::Map(map) = &mut copy.node {
        map.retain(|key, _| !keys.contains(&key.as_str()));
    }
    copy
}
