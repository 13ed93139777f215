//! What `cpgen uninstall` removes, in which order, and what would go with it unasked.

use std::collections::BTreeSet;

use kube_verdict::pod::items;
use serde_json::Value;

use super::inventory::label;
use crate::cluster::{ObjectRef, Outline};
use crate::manifest::json::text;
use crate::model::resolved::PLATFORM_LABEL;
use crate::observe::pod;

/// Each wave needs the later ones to stop: a broker asks its controllers or ZooKeeper for leave.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Wave {
    Clients,
    Brokers,
    Controllers,
    Zookeeper,
    Rest,
}

impl Wave {
    pub const ALL: [Wave; 5] = [Wave::Clients, Wave::Brokers, Wave::Controllers, Wave::Zookeeper, Wave::Rest];

    pub fn of(object: &Value) -> Wave {
        let pod = object["spec"].get("template").unwrap_or(object);
        match (text(object, "/kind"), pod::component(object)) {
            ("StatefulSet" | "Pod", "kafka" | "kraft") if pod::is_controller(pod) => Wave::Controllers,
            ("StatefulSet" | "Pod", "kafka") => Wave::Brokers,
            ("StatefulSet" | "Pod", "zookeeper") => Wave::Zookeeper,
            ("StatefulSet" | "Pod" | "Deployment" | "Job" | "CronJob" | "HorizontalPodAutoscaler", _) => Wave::Clients,
            _ if is_scale_guard(object) => Wave::Clients,
            _ => Wave::Rest,
        }
    }
}

/// The scale guard refuses to delete a StatefulSet while this ConfigMap exists.
pub fn is_scale_guard(object: &Value) -> bool {
    object["kind"] == "ConfigMap" && pod::name(object).ends_with("-operations-guard")
}

/// True if a PVC has the platform's label, or the name that one of its StatefulSets gives.
pub fn is_own_claim(claim: &Value, platform: &str, objects: &[&Value]) -> bool {
    let stem =
        pod::name(claim).rsplit_once('-').filter(|(_, ordinal)| ordinal.parse::<u32>().is_ok()).map(|(stem, _)| stem);
    let makes_it = |set: &&Value| {
        items(&set["spec"], "volumeClaimTemplates")
            .any(|template| stem == Some(&format!("{}-{}", pod::name(template), pod::name(set))))
    };
    label(claim, PLATFORM_LABEL).map_or_else(|| objects.iter().any(makes_it), |owner| owner == platform)
}

/// Adds the names of the Secrets that an object refers to.
pub fn add_secrets<'v>(value: &'v Value, names: &mut BTreeSet<&'v str>) {
    match value {
        Value::Array(list) => list.iter().for_each(|item| add_secrets(item, names)),
        Value::Object(map) => {
            let references =
                ["secret", "secretRef", "secretKeyRef"].iter().filter_map(|key| map.get(*key)?.get("name"));
            names.extend(references.chain(map.get("secretName")).filter_map(Value::as_str));
            map.values().for_each(|inner| add_secrets(inner, names));
        }
        _ => {}
    }
}

/// Returns a sentence for each PVC and Secret that Kubernetes would delete with `removed`. Those of `claims` are to stay.
pub fn casualties(removed: &[&Value], claims: &[&Value], secrets: &[Outline], platform: &str) -> Vec<String> {
    let owner = |uid: &str| {
        removed.iter().find(|object| text(object, "/metadata/uid") == uid).map(|object| ObjectRef::of(object))
    };
    let mut sentences = Vec::new();
    for set in
        removed.iter().filter(|set| set["spec"]["persistentVolumeClaimRetentionPolicy"]["whenDeleted"] == "Delete")
    {
        if claims.iter().any(|claim| is_own_claim(claim, platform, &[set])) {
            sentences.push(format!(
                "{} has `whenDeleted: Delete`; set its persistentVolumeClaimRetentionPolicy to Retain",
                ObjectRef::of(set)
            ));
        }
    }
    for claim in claims {
        if let Some(owner) = items(&claim["metadata"], "ownerReferences").find_map(|entry| owner(text(entry, "/uid"))) {
            sentences
                .push(format!("{} belongs to {owner}; remove that entry of its ownerReferences", ObjectRef::of(claim)));
        }
    }
    for secret in secrets {
        if let Some(owner) = secret.owners.iter().find_map(|uid| owner(uid)) {
            sentences
                .push(format!("secret/{} belongs to {owner}; remove that entry of its ownerReferences", secret.name));
        }
    }
    sentences
}
