//! Keeps cpgen's defaults from contradicting the values that a source sets.

use kube_verdict::text::Quantity;
use serde_json::{Value, json};

use super::Conversion;
use super::names::steps;
use crate::import::engine::{Writer, java};
use crate::model::Values;
use crate::model::component::COMPONENTS;

/// Completes the resources of all components, pools and clusters.
pub fn complete(c: &mut Conversion) {
    let defaults = json!(Values::default());
    for key in COMPONENTS.iter().map(|component| component.key) {
        let own = &defaults[key]["resources"];
        for group in ["pools", "clusters"] {
            let names = c.draft.item(&[key, group]).map(|all| all.inside.entries.keys().cloned().collect::<Vec<_>>());
            for name in names.unwrap_or_default() {
                c.within(&[key, group, &name], |c| resources(c, own));
            }
        }
        c.within(&[key], |c| resources(c, own));
        disinherit(c, key, &defaults[key]);
    }
    small_topics(c);
}

/// Keeps topics writable that have fewer replicas than the brokers' `min.insync.replicas`.
fn small_topics(c: &mut Conversion) {
    const MINIMUM: &str = "min.insync.replicas";
    let own = c.draft.get(&["kafka", "config", MINIMUM]).and_then(|text| text.as_str()?.parse().ok());
    let brokers = c.draft.get(&["kafka", "replicas"]).and_then(Value::as_u64).unwrap_or(0);
    let minimum = own.unwrap_or(if brokers >= 3 { 2 } else { 1 });
    let topics = c.draft.item(&["topics"]).into_iter().flat_map(|all| &all.inside.entries);
    let small =
        topics.filter(|(_, topic)| topic.inside.get(&["config", MINIMUM]).is_none()).filter_map(|(name, topic)| {
            Some((
                name.clone(),
                topic.inside.get(&["replicas"])?.as_u64().filter(|replicas| (1..minimum).contains(replicas))?,
            ))
        });
    for (name, replicas) in small.collect::<Vec<_>>() {
        c.draft.set(&["topics", &name, "config", MINIMUM], replicas.to_string(), "it has no more replicas");
        c.note(
            "topics with few replicas have a `min.insync.replicas` of their own, or writes with `acks=all` would fail",
        );
    }
}

fn resources(c: &mut Conversion, defaults: &Value) {
    let get = |c: &Conversion, path: &[&str]| c.drafted(path).and_then(Value::as_str).map(str::to_owned);
    let bytes = |text: Option<&str>| Quantity::parse(text?).map(Quantity::units);
    if let Some(limit) = get(c, &["resources", "limits", "cpu"]) {
        c.fill_for(&["resources", "requests", "cpu"], limit, "as Kubernetes derives it from the limit");
    }
    let options = c.drafted(&["jvmOptions"]).and_then(Value::as_array).cloned().unwrap_or_default();
    let options = options.iter().filter_map(Value::as_str);
    if let Some(limit) = bytes(get(c, &["resources", "limits", "memory"]).as_deref())
        && let Some(heap) = java::share_of(limit, options.clone())
    {
        c.fill_for(&["heap"], java::written(heap), "`-XX:MaxRAMPercentage` of the memory limit");
        c.set(&["jvmOptions"], Vec::from_iter(options.filter(|option| !java::is_share(option))), "");
    }
    let request = bytes(get(c, &["resources", "requests", "memory"]).as_deref());
    let heap = bytes(get(c, &["heap"]).as_deref());
    let needed = request.max(heap.map(|heap| heap.saturating_add(heap / 2)));
    if let Some(needed) = needed.filter(|needed| Some(*needed) > bytes(defaults["limits"]["memory"].as_str())) {
        c.fill_for(
            &["resources", "limits", "memory"],
            java::written(needed),
            "cpgen needs a limit for request and heap",
        );
    }
}

/// Further clusters of a component inherit the settings of the first one. In the sources they do not.
fn disinherit(c: &mut Conversion, key: &str, defaults: &Value) {
    let Some(section) = c.draft.item(&[key]).map(|section| &section.inside) else { return };
    let Some(clusters) = section.entries.get("clusters") else { return };
    let is_inherited = |path: &[&str]| !matches!(path, ["clusters" | "enabled" | "expose", ..]);
    let own: Vec<Vec<&str>> =
        section.lines().into_iter().map(|(path, _)| path).filter(|path| is_inherited(path)).collect();
    let mut resets: Vec<(Vec<String>, Value)> = Vec::new();
    for (name, cluster) in &clusters.inside.entries {
        let lacks = |path: &[&str]| !path.is_empty() && cluster.inside.item(path).is_none();
        for path in &own {
            let Some((_, parent)) = path.split_last() else { continue };
            let default = path.iter().fold(defaults, |value, step| &value[*step]);
            let is_leaf = section.get(path).is_some() || !default.is_object();
            let is_first = parent.iter().fold(defaults, |value, step| &value[*step]).is_object() || !lacks(parent);
            if lacks(path) && is_leaf && is_first {
                let whole = [&[key, "clusters", name.as_str()], &path[..]].concat();
                resets.push((whole.into_iter().map(str::to_owned).collect(), default.clone()));
            }
        }
    }
    for (path, default) in resets {
        c.draft.set(&steps(&path), default, "not inherited from the first cluster");
    }
}
