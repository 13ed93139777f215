//! The hook that stops a `helm rollback` that needs stages. A rollback renders no template, so only a pod can look at the cluster.
//!
//! The pod needs no rights and no network: the kubelet gives it the staged settings of the running platform as a variable.

use kube_verdict::pod::pod_template;
use serde_json::{Map, Value, json};

use crate::check::Checked;
use crate::model::Platform;
use crate::pipeline::staged;

/// Returns the Job. It takes the image and the constraints of a pod of the platform, which the cluster is known to admit.
pub(super) fn hook(checked: &Checked, platform: &Platform, carried: &Value) -> Option<Value> {
    let (instance, pod) = platform.instances.iter().find_map(|instance| {
        let mut own = checked.objects().iter().filter(|object| object.component() == instance.folder);
        Some((instance, own.find_map(|object| pod_template(&object.value))?))
    })?;
    // Without the labels of the platform, no Service or disruption budget selects the pod.
    let is_of_user = |key: &str| {
        !instance.selector.contains_key(key) && !key.starts_with("app.kubernetes.io/") && !key.starts_with("cpgen.dev/")
    };
    let mut labels: Map<String, Value> = pod["metadata"]["labels"].as_object().cloned().unwrap_or_default();
    labels.retain(|key, _| is_of_user(key));
    // The proxy of a mesh would keep the Job from ending.
    labels.insert("sidecar.istio.io/inject".to_owned(), "false".into());
    let (spec, main) = (&pod["spec"], &pod["spec"]["containers"][0]);
    let running = json!({ "name": carried["metadata"]["name"], "key": staged::KEY, "optional": true });
    let resources = json!({ "cpu": "100m", "memory": "64Mi" });
    let container = json!({
        "name": "check",
        "image": main["image"],
        "imagePullPolicy": main["imagePullPolicy"],
        "command": ["bash", "-c", include_str!("rollback.sh")],
        "env": [
            { "name": "RUNNING", "valueFrom": { "configMapKeyRef": running } },
            { "name": "WANTED", "value": carried["data"][staged::KEY] },
        ],
        "resources": { "requests": resources, "limits": resources },
        "securityContext": main["securityContext"],
        "terminationMessagePolicy": "FallbackToLogsOnError",
    });
    let mut job = json!({
        "apiVersion": "batch/v1",
        "kind": "Job",
        "metadata": {
            "name": format!("{}-rollback-check", platform.name),
            "labels": labels,
            "annotations": {
                "helm.sh/hook": "pre-rollback",
                "helm.sh/hook-delete-policy": "before-hook-creation,hook-succeeded",
                "helm.sh/hook-output-log-policy": "hook-failed",
            },
        },
        "spec": {
            "backoffLimit": 0,
            "ttlSecondsAfterFinished": 86_400,
            "template": {
                "metadata": { "labels": labels, "annotations": { "linkerd.io/inject": "disabled" } },
                "spec": {
                    "automountServiceAccountToken": false,
                    "enableServiceLinks": false,
                    "restartPolicy": "Never",
                    "securityContext": spec["securityContext"],
                    "imagePullSecrets": spec["imagePullSecrets"],
                    "nodeSelector": spec["nodeSelector"],
                    "tolerations": spec["tolerations"],
                    "containers": [container],
                },
            },
        },
    });
    kube_verdict::drop_nulls(&mut job);
    Some(job)
}
