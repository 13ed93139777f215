//! The ConfigMap that lists the scopes of the applied values. `kubectl apply` deletes nothing, so this is how the leftover
//! CronJob of a renamed team or a removed section learns that it must do nothing.

use indexmap::IndexMap;
use serde_json::{Map, Value, json};

use super::COMPONENT;
use crate::model::resolved::{Context, Instance, TEAM_LABEL, TemplateObject, platform_labels};

/// The variable with the checksum of the state that a Job was rendered for.
pub const REVISION: &str = "CPGEN_REVISION";

const FORMAT: u32 = 1;

fn name(context: &Context) -> String {
    format!("{}-index", context.name(&COMPONENT, None))
}

/// Mounts the index and the `configMap` sources of states as one volume, so that the kubelet updates them together.
pub fn mount(context: &Context, instance: &mut Instance, states: impl Iterator<Item = Value>) {
    let all = states.chain([json!({ "name": name(context) })]);
    let mut sources: Vec<Value> = all.map(|source| json!({ "configMap": source })).collect();
    // Kubernetes 1.32 and 1.33 wrongly warn of overlapping paths if a source without `items` follows one with them.
    sources.sort_by_key(|source| source["configMap"].get("items").is_some());
    instance.storage.mount("state", "/etc/cpgen/state", false, json!({ "projected": { "sources": sources } }));
}

/// Returns the index of the Jobs among `instances`, with a line for each.
pub fn index(context: &Context, instances: &[Instance]) -> TemplateObject {
    let line = |job: &Instance| {
        let revision = &job.env.iter().rfind(|variable| variable["name"] == REVISION)?["value"];
        let team = job.labels.get(TEAM_LABEL).map_or("", String::as_str);
        let owns = context.values.teams.get(team).map_or(&[][..], |team| &team.owns);
        Some(format!("\n{}:{}", json!(team), json!({ "state": revision, "owns": owns })))
    };
    let lines: Vec<String> = instances.iter().filter(|one| one.component == COMPONENT.name).filter_map(line).collect();
    let text = format!("{{\"format\":{FORMAT},\"scopes\":{{{}\n}}}}\n", lines.join(","));
    let own = &context.values.provisioning;
    let mut labels = platform_labels(context);
    labels.insert("app.kubernetes.io/name".into(), COMPONENT.name.into());
    labels.extend(own.labels.clone());
    let mut annotations = own.annotations.clone();
    // A change of one team starts no Job of another.
    annotations.insert("cpgen.dev/reload".into(), "live".into());
    let template = "configmap-index.yaml";
    TemplateObject {
        template,
        file: template.to_owned(),
        name: name(context),
        labels,
        annotations,
        files: IndexMap::new(),
        args: Vec::new(),
        fields: Map::from_iter([("data".into(), json!({ "index.json": text })), ("binaryData".into(), Value::Null)]),
    }
}
