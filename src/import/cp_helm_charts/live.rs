//! The objects of a release, from `kubectl get` or `helm get manifest`.

use std::collections::BTreeSet;

use kube_verdict::pod::items;
use kube_verdict::source::{Finding, Findings};
use serde_json::Value;

use crate::manifest::json::text;
use crate::model::resolved::PLATFORM_LABEL;
use crate::plan::cp_helm_charts::Release;

/// The kinds that the chart renders. Controllers make the pods, and its tests are no part of a release.
const KINDS: [&str; 5] = ["ConfigMap", "Service", "PodDisruptionBudget", "Deployment", "StatefulSet"];

/// Annotations that kubectl and controllers write.
const NOTES: [&str; 2] = ["kubectl.kubernetes.io/last-applied-configuration", "deployment.kubernetes.io/revision"];

/// Returns the release of a workload of this chart. The names of its containers are fixed.
fn release_of(object: &Value) -> Option<&str> {
    let mut containers = items(&object["spec"]["template"]["spec"], "containers");
    let is_of_chart = containers.any(|container| text(container, "/name").starts_with("cp-"));
    object["spec"]["selector"]["matchLabels"]["release"].as_str().filter(|_| is_of_chart)
}

/// Returns the release with this name, or the only one. `None` if the objects have no release of this chart.
pub(crate) fn release(objects: &[Value], name: Option<&str>, file: &str) -> Result<Option<Release>, Findings> {
    let refuse = |sentence: String, fix: &str| {
        let mut findings = Findings::default();
        findings.push(Finding::error("no-release", file, sentence, fix));
        Err(findings)
    };
    let names: BTreeSet<&str> = objects.iter().filter_map(release_of).collect();
    let is_taken = |object: &&Value| object["metadata"]["labels"][PLATFORM_LABEL].is_string();
    let mut taken =
        objects.iter().filter(is_taken).filter_map(|object| object["metadata"]["labels"]["release"].as_str());
    if let Some(taken) = taken.find(|taken| name.is_none_or(|name| name == *taken)) {
        let fix = "continue with the plan that has begun the takeover, or plan from `helm get manifest`";
        return refuse(format!("cpgen has already changed objects of the release {taken}"), fix);
    }
    let name = match (name, &Vec::from_iter(&names)[..]) {
        (Some(name), _) if names.contains(name) => name,
        (Some(_), _) | (None, []) => return Ok(None),
        (None, [only]) => **only,
        (None, _) => {
            let all = Vec::from_iter(names).join(", ");
            return refuse(format!("it has several releases: {all}"), "name one with --release");
        }
    };
    let is_own =
        |object: &&Value| object["metadata"]["labels"]["release"] == name && KINDS.contains(&text(object, "/kind"));
    Ok(Some(Release { name: name.to_owned(), objects: objects.iter().filter(is_own).map(manifest).collect() }))
}

/// Returns an object without what the cluster has added.
fn manifest(object: &Value) -> Value {
    let mut manifest = without_nulls(object);
    keep(&mut manifest, |key| key != "status");
    keep(&mut manifest["metadata"], |key| ["name", "namespace", "labels", "annotations"].contains(&key));
    if let Some(annotations) = manifest["metadata"].get_mut("annotations") {
        keep(annotations, |key| !NOTES.contains(&key));
    }
    let claims = manifest.pointer_mut("/spec/volumeClaimTemplates").and_then(Value::as_array_mut);
    claims.into_iter().flatten().for_each(|claim| keep(claim, |key| key != "status"));
    match text(object, "/kind") {
        // The chart has a version that Kubernetes no longer serves.
        "PodDisruptionBudget" => manifest["apiVersion"] = "policy/v1".into(),
        "Service" if object["spec"]["clusterIP"] != "None" => {
            keep(&mut manifest["spec"], |key| !key.starts_with("clusterIP"))
        }
        _ => {}
    }
    manifest
}

fn keep(map: &mut Value, is_kept: impl Fn(&str) -> bool) {
    if let Some(map) = map.as_object_mut() {
        map.retain(|key, _| is_kept(key));
    }
}

/// The chart's templates leave many keys without a value.
fn without_nulls(value: &Value) -> Value {
    match value {
        Value::Array(list) => list.iter().map(without_nulls).collect(),
        Value::Object(map) => map
            .iter()
            .filter(|(_, inner)| !inner.is_null())
            .map(|(key, inner)| (key.clone(), without_nulls(inner)))
            .collect(),
        other => other.clone(),
    }
}
