//! Lets the scripts that components share stand once in a platform.
//!
//! Templates, patches and checksums see a full copy of them in the ConfigMap of each workload. Afterwards:
//!
//! 1. Each workload also mounts the shared ConfigMap. The Job of a stage does not, because plans apply its folder alone.
//! 2. Its copies become loaders, under the same keys. Running pods of earlier releases lack the new volume, so a loader also
//!    has what the built-in probes and hooks call, and restarts their containers. See `templates/README.md`.
//! 3. The copies stay wherever that might not be enough: beside scripts of the user, and if old pods outlast the apply.
//!
//! Step 1 does not depend on step 3, so a change between copies and loaders restarts no pod. The volume is optional, so a
//! component with its copies needs no object of another: see [`restore_copies`].

use std::collections::{BTreeMap, BTreeSet};

use kube_verdict::pod::{containers, items, pod_template, pod_template_path, pod_volumes};
use kube_verdict::source::{Finding, Findings};
use serde_json::{Value, json};

use crate::manifest::{Manifests, Object, config_maps};
use crate::model::resolved::STAGE_LABEL;
use crate::model::resolved::scripts::{FILE, FOLDER, KEYS, NAME};
use crate::render::Templates;

const CONFIG_PATH: &str = "/etc/cpgen/config";
const SHARED_PATH: &str = "/etc/cpgen/shared-scripts";

/// True for the ConfigMap with the shared scripts.
pub(crate) fn is_shared_scripts(object: &Object) -> bool {
    object.template.split_once('/') == Some((FOLDER, FILE))
}

/// True if the pods of an object mount that ConfigMap.
fn mounts_shared_scripts(object: &Object) -> bool {
    pod_volumes(&object.value).any(|volume| volume["name"] == NAME)
}

/// Takes the steps above. It fails if a patch has changed the shared scripts, which no checksum would notice.
pub(crate) fn share_scripts(manifests: &mut Manifests, templates: &Templates) -> Result<(), Findings> {
    let Some(shared) = manifests.objects().iter().find(|object| is_shared_scripts(object)) else { return Ok(()) };
    let maps = manifests.objects().iter().filter(|object| object.kind() == "ConfigMap");
    let files: BTreeMap<&str, &Value> = maps.map(|map| (map.name(), &map.value["data"])).collect();
    let (mut sharing, mut loading, mut copying) = (Vec::new(), BTreeSet::new(), BTreeSet::new());
    for (position, workload) in manifests.objects().iter().enumerate() {
        let config = config_of(workload).filter(|_| workload.namespace() == shared.namespace());
        let config = config.filter(|name| files.get(name).is_some_and(|data| data.get(KEYS[0]).is_some()));
        let mounted = config_maps(&workload.value);
        sharing.extend(config.map(|_| position));
        let has_own_scripts = || mounted.iter().filter_map(|name| files.get(name)).any(|data| has_own_script(data));
        let loads = config.filter(|_| !keeps_old_pods(workload) && !reads_copies(workload) && !has_own_scripts());
        loading.extend(loads);
        copying.extend(mounted.into_iter().filter(|name| Some(*name) != loads));
    }
    let loading: BTreeSet<String> = loading.difference(&copying).map(|name| (*name).to_owned()).collect();
    loading.iter().try_for_each(|name| check_copies(files[name.as_str()], shared))?;

    let volume = json!({ "name": NAME, "configMap": { "name": shared.name(), "optional": true } });
    sharing.iter().for_each(|position| mount(&mut manifests.objects_mut()[*position], &volume));
    for map in
        manifests.objects_mut().iter_mut().filter(|map| map.kind() == "ConfigMap" && loading.contains(map.name()))
    {
        replace_copies(&mut map.value["data"], templates);
    }
    if sharing.is_empty() {
        manifests.retain(|object| !is_shared_scripts(object));
    }
    Ok(())
}

/// Puts the scripts of `shared` in the place of an object's loaders, for a selection that lacks `shared`.
pub(crate) fn restore_copies(object: &mut Object, shared: &Object, templates: &Templates) {
    if let Some(data) = object.value.get_mut("data") {
        for (key, loader) in loaders(data) {
            if let Some(script) = data.get_mut(key).filter(|script| script.as_str() == templates.text(loader)) {
                *script = shared.value["data"][key].clone();
            }
        }
    }
}

/// Returns the ConfigMap with the start script of a workload that can mount the shared scripts.
fn config_of(workload: &Object) -> Option<&str> {
    let config = pod_volumes(&workload.value).find(|volume| volume["name"] == "config")?;
    let mounts_at = |path| containers(&workload.value).iter().any(|container| mounts(container.value, path));
    let is_taken = mounts_shared_scripts(workload) || mounts_at(SHARED_PATH);
    let is_of_stage = workload.value["metadata"]["labels"].get(STAGE_LABEL).is_some();
    config["configMap"]["name"].as_str().filter(|_| mounts_at(CONFIG_PATH) && !is_taken && !is_of_stage)
}

fn mounts(container: &Value, path: &str) -> bool {
    items(container, "volumeMounts").any(|mount| mount["mountPath"] == path)
}

/// True if pods of the previous template may run for long, or be created again after an eviction.
fn keeps_old_pods(workload: &Object) -> bool {
    let spec = &workload.value["spec"];
    spec["paused"] == true
        || workload.kind() == "StatefulSet" && spec["updateStrategy"]["rollingUpdate"]["partition"] != 0
}

/// True if a command, a probe or a further container of the user may call the shared functions.
fn reads_copies(workload: &Object) -> bool {
    let all = containers(&workload.value);
    let mounts = all.iter().flat_map(|container| items(container.value, "volumeMounts"));
    mounts.filter(|mount| mount["name"] == "config").count() > 1
        || pod_template(&workload.value).is_some_and(names_copy)
}

fn names_copy(value: &Value) -> bool {
    match value {
        Value::String(text) => text.contains(".sh") && KEYS.iter().any(|key| text.contains(key)),
        Value::Array(list) => list.iter().any(names_copy),
        Value::Object(map) => map.values().any(names_copy),
        _ => false,
    }
}

fn has_own_script(data: &Value) -> bool {
    let mut scripts = data.as_object().into_iter().flatten().filter(|(name, _)| name.ends_with(".sh"));
    scripts.any(|(_, text)| !text.as_str().is_some_and(Templates::is_built_in_text))
}

fn check_copies(data: &Value, shared: &Object) -> Result<(), Findings> {
    let differs = |key: &&str| data.get(key).is_some_and(|copy| *copy != shared.value["data"][key]);
    let Some(key) = KEYS.into_iter().find(differs) else { return Ok(()) };
    let fix = format!("patch it in the ConfigMap of a component, or replace `part/{key}` with --templates");
    let mut findings = Findings::default();
    findings.push(Finding::error("patch-failed", shared.id(), format!("a patch cannot change `{key}` here"), fix));
    Err(findings)
}

fn mount(workload: &mut Object, volume: &Value) {
    let path = pod_template_path(workload.kind()).unwrap_or_default();
    let spec = &mut path.iter().fold(&mut workload.value, |value, key| &mut value[key])["spec"];
    let push = |list: &mut Value, item: Value| list.as_array_mut().map(|list| list.push(item));
    push(&mut spec["volumes"], volume.clone());
    let all = spec.get_mut("containers").and_then(Value::as_array_mut).into_iter().flatten();
    for container in all.filter(|container| mounts(container, CONFIG_PATH)) {
        push(&mut container["volumeMounts"], json!({ "name": NAME, "mountPath": SHARED_PATH, "readOnly": true }));
    }
}

/// Returns each shared script with the template of its loader.
fn loaders(data: &Value) -> [(&'static str, &'static str); 3] {
    let [functions, fallback, node] = KEYS;
    // Only brokers, controllers and ZooKeeper servers can fall back.
    let main = if data.get(fallback).is_some() { "loader/node.sh" } else { "loader/client.sh" };
    [(functions, main), (fallback, "loader/library.sh"), (node, "loader/library.sh")]
}

fn replace_copies(data: &mut Value, templates: &Templates) {
    for (key, loader) in loaders(data) {
        if let Some((copy, text)) = data.get_mut(key).zip(templates.text(loader)) {
            *copy = text.into();
        }
    }
}
