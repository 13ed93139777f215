use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Mutex, OnceLock, PoisonError};

use kafka_verdict::dialect::cpgen as dialect;
use kube_verdict::pod::{containers, items, pod_template_path, pod_volumes};
use serde_json::{Map, Value};
use sha2::digest::Output;
use sha2::{Digest, Sha256};

use super::{Manifests, Object, effective, script};
use crate::parallel;

/// The pod annotation with the checksum of the ConfigMaps that the pods read at startup.
pub const CHECKSUM_ANNOTATION: &str = dialect::CHECKSUM_ANNOTATION;

/// The file beside the start script with the same checksum. A pod that has another one is older than its ConfigMap.
const CHECKSUM_FILE: &str = "checksum";

/// The annotation of a ConfigMap that is `live` if processes reload it themselves. Its changes restart no pods.
pub const RELOAD_ANNOTATION: &str = "cpgen.dev/reload";

/// The annotation of a Job that is `on-change` if every change of its content shall run it. Kubernetes runs no Job twice,
/// so its name gets a checksum at the end.
const RUN_ANNOTATION: &str = "cpgen.dev/run";

/// The folder in pods with the files whose readers cpgen knows.
const OWN_FILES: &str = "/etc/cpgen/";

const WORKLOADS: [&str; 3] = ["StatefulSet", "Deployment", "DaemonSet"];

/// Adds a checksum annotation to the pods of every workload, so that `kubectl apply` restarts them when the data of a
/// ConfigMap that they refer to changes. Only ConfigMaps of this platform count, without their labels and annotations.
/// In the files below `/etc/cpgen`, comments and shell functions that the pod never calls do not count either.
/// A Job that runs on every change gets a name of its own for each. Must run after the patches, which may change data.
pub fn stamp(manifests: &mut Manifests) {
    stamp_pods(manifests);
    name_jobs(manifests);
}

/// The second half of [`stamp`]. The pod of a Job is immutable, so nothing may change it afterwards.
pub(crate) fn name_jobs(manifests: &mut Manifests) {
    for job in manifests.objects.iter_mut().filter(|object| runs_on_change(&object.value)) {
        let sum = Sha256::digest(canonical(job.value.get("spec")));
        job.value["metadata"]["name"] = format!("{}-{sum:.10x}", job.name()).into();
    }
}

/// The first half of [`stamp`].
pub(crate) fn stamp_pods(manifests: &mut Manifests) {
    let read = manifests.objects.iter().filter(|object| object.kind() == "ConfigMap" && !reloads(&object.value));
    let all: ConfigMaps = read.map(|object| ((object.namespace(), object.name()), Content::of(object))).collect();
    let checksums: Vec<_> = parallel::map(&manifests.objects, |object| checksum(object, &all));
    let mut files = BTreeMap::new();
    for (object, checksum) in manifests.objects.iter_mut().zip(checksums) {
        if let Some(checksum) = checksum {
            if let Some(name) = kept_config_map(&object.value) {
                files.insert((object.namespace().map(str::to_owned), name.to_owned()), checksum.clone());
            }
            annotate_pods(object, checksum);
        }
    }
    for object in manifests.objects.iter_mut().filter(|object| object.kind() == "ConfigMap") {
        if let Some(checksum) = files.remove(&(object.namespace().map(str::to_owned), object.name().to_owned()))
            && let Some(data) = object.value.get_mut("data").and_then(Value::as_object_mut)
        {
            data.insert(CHECKSUM_FILE.to_owned(), checksum.into());
        }
    }
}

/// Returns the ConfigMap with the start script of a workload, if its pods keep a copy of it for their restarts.
fn kept_config_map(workload: &Value) -> Option<&str> {
    let knows_checksum =
        |container: &Value| items(container, "env").any(|env| env["name"] == dialect::CHECKSUM_VARIABLE);
    containers(workload).into_iter().find(|container| knows_checksum(container.value))?;
    text(pod_volumes(workload).find(|volume| volume["name"] == "config")?, "/configMap/name")
}

/// Returns the checksum of the files with which the pods of a workload start.
pub(crate) fn config_checksum(workload: &Value) -> &Value {
    &workload["spec"]["template"]["metadata"]["annotations"][CHECKSUM_ANNOTATION]
}

/// Gives a manifest the scripts, jars and checksums of its live object. These are what differs between versions of cpgen.
pub(crate) fn take_programs(manifest: &mut Value, live: &Value) {
    let is_program = |name: &str| name == CHECKSUM_FILE || name.ends_with(".sh") || name.ends_with(".jar");
    for field in ["data", "binaryData"] {
        if let (Some(Value::Object(files)), Value::Object(live_files)) = (manifest.get_mut(field), &live[field]) {
            files.retain(|name, _| !is_program(name));
            files.extend(
                live_files.iter().filter(|(name, _)| is_program(name)).map(|(name, text)| (name.clone(), text.clone())),
            );
        }
    }
    if config_checksum(manifest).is_string() {
        manifest["spec"]["template"]["metadata"]["annotations"][CHECKSUM_ANNOTATION] = config_checksum(live).clone();
    }
}

/// True for a Job whose name ends with a checksum of its spec.
pub(crate) fn runs_on_change(object: &Value) -> bool {
    object["kind"] == "Job" && annotation(object, RUN_ANNOTATION) == Some("on-change")
}

fn annotation<'a>(object: &'a Value, name: &str) -> Option<&'a str> {
    object.pointer("/metadata/annotations")?.get(name)?.as_str()
}

/// True if the readers of a ConfigMap notice a change without a restart.
pub fn reloads(object: &Value) -> bool {
    annotation(object, RELOAD_ANNOTATION) == Some("live")
}

/// Returns the names of the ConfigMaps that the pods of a workload refer to, sorted.
pub(crate) fn config_maps(workload: &Value) -> BTreeSet<&str> {
    let mut names = BTreeSet::new();
    for volume in pod_volumes(workload) {
        names.extend(text(volume, "/configMap/name"));
        let projected = volume.get("projected").into_iter().flat_map(|projected| items(projected, "sources"));
        names.extend(projected.filter_map(|source| text(source, "/configMap/name")));
    }
    for container in containers(workload) {
        names.extend(items(container.value, "envFrom").filter_map(|from| text(from, "/configMapRef/name")));
        names.extend(items(container.value, "env").filter_map(|env| text(env, "/valueFrom/configMapKeyRef/name")));
    }
    names
}

fn text<'a>(value: &'a Value, pointer: &str) -> Option<&'a str> {
    value.pointer(pointer).and_then(Value::as_str)
}

/// ConfigMaps by namespace and name.
type ConfigMaps<'a> = BTreeMap<(Option<&'a str>, &'a str), Content<'a>>;

/// The content of a ConfigMap. Many workloads can share one, so each form is computed once.
struct Content<'a> {
    object: &'a Value,
    whole: OnceLock<String>,
    effective: OnceLock<Output<Sha256>>,
}

impl<'a> Content<'a> {
    fn of(object: &'a Object) -> Content<'a> {
        Content { object: &object.value, whole: OnceLock::new(), effective: OnceLock::new() }
    }

    /// Returns all of the data. JSON contains no line breaks, so different data never give the same text.
    fn whole(&self) -> &str {
        self.whole.get_or_init(|| ["binaryData", "data"].map(|field| canonical(self.object.get(field)) + "\n").concat())
    }

    /// Returns the hash of all files but the scripts, without comments.
    fn effective(&self) -> &Output<Sha256> {
        self.effective.get_or_init(|| {
            let mut sha = hash_of_jars(&self.object["binaryData"]);
            for (name, text) in self.files().filter(|file| !is_script(file) && file.0 != CHECKSUM_FILE) {
                add_file(&mut sha, name, &effective::content(name, text));
            }
            sha.finalize()
        })
    }

    /// Returns the names and texts in `data`, sorted.
    fn files(&self) -> impl Iterator<Item = (&'a str, &'a str)> {
        let data = self.object["data"].as_object().into_iter().flatten();
        data.filter_map(|(name, text)| Some((name.as_str(), text.as_str()?))).collect::<BTreeMap<_, _>>().into_iter()
    }
}

/// Returns a hash that has read the `binaryData` of a ConfigMap. The stages of a plan and the platforms of a fleet have the same
/// few jars, and comparing them is much faster than hashing them.
fn hash_of_jars(binary_data: &Value) -> Sha256 {
    const MOST_KNOWN: usize = 16;
    static KNOWN: Mutex<Vec<(Value, Sha256)>> = Mutex::new(Vec::new());
    let known = || KNOWN.lock().unwrap_or_else(PoisonError::into_inner);
    if let Some((_, hash)) = known().iter().find(|(data, _)| data == binary_data) {
        return hash.clone();
    }

    let hash = Sha256::new_with_prefix(canonical(Some(binary_data)));
    let mut known = known();
    known.truncate(MOST_KNOWN - 1);
    known.insert(0, (binary_data.clone(), hash.clone()));
    hash
}

fn is_script((name, _): &(&str, &str)) -> bool {
    name.ends_with(".sh")
}

fn add_file(sha: &mut Sha256, name: &str, text: &str) {
    sha.update(format!("{name} {}\n", text.len()));
    sha.update(text);
}

/// Returns the checksum for the pods of an object. `None` if it has no pods that restart, or if they read none of `all`.
fn checksum(object: &Object, all: &ConfigMaps) -> Option<String> {
    if !WORKLOADS.contains(&object.kind()) && !runs_on_change(&object.value) {
        return None;
    }
    let named = config_maps(&object.value).into_iter();
    let used: Vec<_> = named.filter_map(|name| Some((name, all.get(&(object.namespace(), name))?))).collect();
    let own = own_config_maps(&object.value);
    let (mut sha, mut scripts, mut commands) = (Sha256::new(), Vec::new(), Vec::new());
    for (name, content) in &used {
        sha.update(format!("{name}\n"));
        if own.contains(name) {
            sha.update(content.effective());
            scripts.extend(content.files().filter(is_script));
        } else {
            sha.update(content.whole());
            commands.extend(content.files().filter(is_script).map(|(_, text)| text));
        }
    }
    for container in containers(&object.value) {
        let words = items(container.value, "command").chain(items(container.value, "args"));
        commands.extend(words.filter_map(Value::as_str));
    }
    for ((name, _), code) in scripts.iter().zip(script::executed(&scripts, &commands)) {
        add_file(&mut sha, name, &code);
    }
    (!used.is_empty()).then(|| format!("{:.32x}", sha.finalize()))
}

/// Returns the names of the ConfigMaps that the pods of a workload mount below [`OWN_FILES`].
fn own_config_maps(workload: &Value) -> BTreeSet<&str> {
    let mut mounted = BTreeSet::new();
    for container in containers(workload) {
        let is_own = |mount: &&Value| text(mount, "/mountPath").is_some_and(|path| path.starts_with(OWN_FILES));
        mounted.extend(items(container.value, "volumeMounts").filter(is_own).map(|mount| text(mount, "/name")));
    }
    let volumes = pod_volumes(workload).filter(|volume| mounted.contains(&text(volume, "/name")));
    volumes.filter_map(|volume| text(volume, "/configMap/name")).collect()
}

/// Returns `data` as JSON with sorted keys, so that their order does not matter.
fn canonical(data: Option<&Value>) -> String {
    let sorted: BTreeMap<&String, &Value> = data.and_then(Value::as_object).into_iter().flatten().collect();
    serde_json::to_string(&sorted).unwrap_or_default()
}

fn annotate_pods(object: &mut Object, checksum: String) {
    let path = pod_template_path(object.kind()).unwrap_or_default();
    let annotations = path.iter().chain(&["metadata", "annotations"]).try_fold(&mut object.value, |value, key| {
        // A field that is not a map stays as it is; the checks report it.
        value.as_object_mut().map(|map| map.entry(*key).or_insert_with(|| Value::Object(Map::new())))
    });
    if let Some(annotations) = annotations.and_then(Value::as_object_mut) {
        annotations.insert(CHECKSUM_ANNOTATION.to_owned(), checksum.into());
    }
}
