//! The Job that shows that a pod can get its new volumes. They are ephemeral there, so they go with the Job, and the user needs
//! no right to create PVCs.

use kube_verdict::pod::items;
use serde_json::{Map, Value, json};
use sha2::{Digest, Sha256};

use super::replacement::DiskSwap;
use crate::change::accept::Objection;
use crate::change::risks::RiskName;
use crate::model::resolved::{PLATFORM_LABEL, STAGE_LABEL};
use crate::observe::pod;

/// The value of the stage label on the Job and its PVCs.
pub const STAGE: &str = "volume-trial";
/// The annotation of an old PVC for whose successor a static volume has been tried. Another trial would take another volume.
const TRIED: &str = "cpgen.dev/volume-trial-v1";

/// Returns the Job for the Kubernetes node on which the pod runs. It writes a file to each volume, as the server's user.
pub fn job(swap: &DiskSwap, node: &str, platform: &str) -> Value {
    let template = &swap.set["spec"]["template"];
    let copy = |from: &Value, keys: &[&str]| {
        Value::from_iter(keys.iter().filter_map(|key| Some((*key, from.get(key)?.clone()))))
    };
    let labels = |owner: &Value| {
        // Policies may ask for the user's labels, and no Service or budget may select the pod.
        let mut labels: Map<String, Value> = owner["metadata"]["labels"].as_object().cloned().unwrap_or_default();
        labels.retain(|key, _| {
            swap.set["spec"]["selector"]["matchLabels"].get(key).is_none() && !key.starts_with("cpgen.dev/")
        });
        labels.insert(STAGE_LABEL.to_owned(), STAGE.into());
        labels
    };
    let mut own_labels = json!(labels(template));
    json_patch::merge(
        &mut own_labels,
        &json!({ PLATFORM_LABEL: platform, "app.kubernetes.io/name": "operations", "app.kubernetes.io/component": STAGE }),
    );
    let volume = |claim: &Value| {
        let mut metadata = copy(&claim["metadata"], &["annotations"]);
        metadata["labels"] = labels(claim).into();
        json!({ "name": pod::name(claim), "ephemeral": { "volumeClaimTemplate": { "metadata": metadata, "spec": claim["spec"] } } })
    };
    let mut spec = copy(
        &template["spec"],
        &["serviceAccountName", "securityContext", "imagePullSecrets", "tolerations", "runtimeClassName"],
    );
    spec["volumes"] = swap.templates().map(|(_, claim)| volume(claim)).collect();

    let mount = |volume: &Value| json!({ "name": volume["name"], "mountPath": format!("/trial/{}", volume["name"].as_str().unwrap_or_default()) });
    let mut container = copy(pod::main(template), &["name", "image", "imagePullPolicy", "securityContext"]);
    container["command"] = json!(["bash", "-ec", "for disk in /trial/*; do : >$disk/trial; rm $disk/trial; done"]);
    container["volumeMounts"] = items(&spec, "volumes").map(mount).collect();
    container["resources"] =
        json!({ "requests": { "cpu": "100m", "memory": "128Mi" }, "limits": { "cpu": "100m", "memory": "128Mi" } });
    // With `nodeName`, the scheduler would choose no volume.
    let term = json!({ "matchFields": [{ "key": "metadata.name", "operator": "In", "values": [node] }] });
    let rest = json!({
        "containers": [container],
        "restartPolicy": "Never",
        "automountServiceAccountToken": false,
        "affinity": { "nodeAffinity": { "requiredDuringSchedulingIgnoredDuringExecution": { "nodeSelectorTerms": [term] } } },
    });
    json_patch::merge(&mut spec, &rest);
    json!({
        "apiVersion": "batch/v1",
        "kind": "Job",
        "metadata": { "name": format!("{}-trial", swap.pod), "labels": own_labels },
        // The two limits free the volumes after a kill.
        "spec": {
            "backoffLimit": 0,
            "activeDeadlineSeconds": 1800,
            "ttlSecondsAfterFinished": 600,
            "template": { "metadata": { "labels": own_labels }, "spec": spec },
        },
    })
}

fn checksum(swap: &DiskSwap) -> String {
    let specs = Value::from_iter(swap.templates().map(|(_, template)| template["spec"].clone()));
    format!("{:.16x}", Sha256::digest(specs.to_string()))
}

/// Returns the patch for the old PVCs after a trial with a static volume.
pub fn mark(swap: &DiskSwap) -> Value {
    json!({ "metadata": { "annotations": { TRIED: checksum(swap) } } })
}

pub fn has_used_static_volume(swap: &DiskSwap) -> bool {
    !swap.claims.is_empty() && swap.claims.iter().all(|claim| claim["metadata"]["annotations"][TRIED] == checksum(swap))
}

pub fn objection() -> Objection {
    let text = "no provisioner is seen to create the new volumes, so their trial may have used up the last ones";
    Objection::new(RiskName::STATIC_VOLUME, text)
        .with_advice("first see with `kubectl get pv` that one is Available beside each pod")
}
