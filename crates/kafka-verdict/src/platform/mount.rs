use std::collections::{HashMap, HashSet};

use kube_verdict::pod::items;
use serde_json::Value;

/// A folder of a container.
#[derive(Clone, Debug)]
pub struct Mount {
    /// The name of its volume.
    pub volume: String,
    pub path: String,
    pub sub_path: String,
    /// The name of its claim. `None` if the folder is lost with the pod.
    pub claim: Option<String>,
    /// The StorageClass in the template of its claim.
    pub class: Option<String>,
    pub is_empty_dir: bool,
}

/// Returns the folders of a container in the pods of an object.
pub fn mounts(object: &Value, spec: &Value, container: &Value) -> Vec<Mount> {
    let templates = object.pointer("/spec/volumeClaimTemplates").and_then(Value::as_array);
    let templates = templates.into_iter().flatten();
    let classes: HashMap<&str, Option<&str>> = templates
        .filter_map(|claim| Some((claim["metadata"]["name"].as_str()?, claim["spec"]["storageClassName"].as_str())))
        .collect();
    let empty_dirs = items(spec, "volumes").filter(|volume| volume.get("emptyDir").is_some());
    let empty_dirs: HashSet<&str> = empty_dirs.filter_map(|volume| volume["name"].as_str()).collect();
    let volumes = items(spec, "volumes").filter_map(|volume| {
        let outside = ["/persistentVolumeClaim/claimName", "/hostPath/path"];
        let claim = outside.iter().find_map(|pointer| volume.pointer(pointer)?.as_str())?;
        Some((volume.get("name")?.as_str()?, claim))
    });
    let claims: HashMap<&str, &str> = volumes.chain(classes.keys().map(|name| (*name, *name))).collect();
    let mounts = items(container, "volumeMounts").filter_map(|mount| {
        let text = |field: &str| mount.get(field).and_then(Value::as_str);
        let sub_path = text("subPath").unwrap_or_default().to_owned();
        Some(Mount {
            volume: text("name")?.to_owned(),
            path: text("mountPath")?.to_owned(),
            sub_path,
            claim: claims.get(text("name")?).map(|claim| claim.to_string()),
            class: classes.get(text("name")?).copied().flatten().map(str::to_owned),
            is_empty_dir: empty_dirs.contains(text("name")?),
        })
    });
    mounts.collect()
}
