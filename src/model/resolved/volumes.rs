use std::collections::{BTreeSet, HashSet};

use indexmap::IndexMap;
use kube_verdict::source::{Findings, excerpt};
use kube_verdict::text::dns_label;
use serde::Serialize;
use serde_json::{Map, Value, json};

use super::Context;
use super::labels::{check_keys, check_labels};
use crate::model::part::disk::Disk;
use crate::model::part::format::WRITE_LABEL;
use crate::model::part::quantity::Bytes;
use crate::model::part::secret::SecretKey;
use crate::model::part::workload::Workload;

/// The size in bytes below which a disk is probably a mistake.
const SMALLEST_DISK: u64 = 1 << 30;

/// The volume with the keys of Secrets that become properties.
pub(crate) const SECRETS_VOLUME: &str = "secrets";
const SECRETS_PATH: &str = "/etc/cpgen/secrets";

/// A claim template of a StatefulSet.
#[derive(Clone, Debug, Serialize)]
pub struct Claim {
    /// Name. Kubernetes appends the name of the pod.
    pub name: String,
    /// Labels of the claim.
    pub labels: IndexMap<String, String>,
    /// Annotations of the claim.
    pub annotations: IndexMap<String, String>,
    /// The `spec` of the claim.
    pub spec: Value,
}

/// Returns the source of a projected volume that has one key of a Secret at `path`.
pub fn secret_file(secret: &str, key: &str, path: &str) -> Value {
    json!({ "secret": { "name": secret, "items": [{ "key": key, "path": path }] } })
}

/// Returns the file in which a pod has the value of a property from a Secret.
pub(crate) fn secret_path(at: &SecretKey, property: &str) -> String {
    format!("{SECRETS_PATH}/{}/{}/{property}", at.secret, at.key)
}

/// The volumes of a pod, their mounts in the main container, and claims.
#[derive(Clone, Debug, Default, Serialize)]
pub struct Volumes {
    /// `volumes` of the pod.
    pub volumes: Vec<Value>,
    /// `volumeMounts` of the main container.
    pub mounts: Vec<Value>,
    /// `volumeClaimTemplates` of the StatefulSet.
    pub claims: Vec<Claim>,
    /// The labels that all claims have. Templates of users read them.
    #[serde(rename = "claimLabels")]
    pub claim_labels: IndexMap<String, String>,
}

impl Volumes {
    /// Adds a volume and mounts it, read-only if `writable` is false.
    pub fn mount(&mut self, name: &str, path: &str, writable: bool, source: Value) {
        let Value::Object(mut volume) = source else { return };
        volume.shift_insert(0, "name".into(), name.into());
        self.volumes.push(Value::Object(volume));
        self.mount_only(name, path, writable);
    }

    fn mount_only(&mut self, name: &str, path: &str, writable: bool) {
        let mut mount = json!({ "name": name, "mountPath": path });
        if !writable {
            mount["readOnly"] = true.into();
        }
        self.mounts.push(mount);
    }

    /// Adds a disk and mounts it in the main container.
    pub fn disk(&mut self, name: &str, path: &str, disk: &Disk) {
        self.claim(name, disk);
        self.mount_only(name, path, true);
    }

    /// Adds a disk without mounting it: a claim, or an emptyDir if it is ephemeral.
    pub fn claim(&mut self, name: &str, disk: &Disk) {
        if disk.ephemeral {
            self.volumes.push(json!({ "name": name, "emptyDir": { "sizeLimit": disk.size } }));
            return;
        }
        let mut spec = Map::new();
        spec.insert("accessModes".into(), json!([disk.access_mode]));
        match disk.class.as_deref() {
            None => {}
            Some("-") => drop(spec.insert("storageClassName".into(), "".into())),
            Some(class) => drop(spec.insert("storageClassName".into(), class.into())),
        }
        spec.extend(
            disk.attributes_class.as_deref().map(|class| ("volumeAttributesClassName".to_owned(), class.into())),
        );
        if !disk.selector.is_empty() {
            spec.insert("selector".into(), json!({ "matchLabels": disk.selector }));
        }
        spec.insert("resources".into(), json!({ "requests": { "storage": disk.size } }));
        let mut labels = disk.labels.clone();
        labels.extend(self.claim_labels.clone());
        self.claims.push(Claim {
            name: name.to_string(),
            labels,
            annotations: disk.annotations.clone(),
            spec: Value::Object(spec),
        });
    }

    /// Mounts the keys of Secrets as `SECRET/KEY/PROPERTY`. The start script turns each file into this property. If it
    /// cannot, it names the Secret and the key.
    pub fn secret_properties(&mut self, properties: &IndexMap<String, SecretKey>) {
        self.secret_files(properties.iter());
    }

    /// Like [`Volumes::secret_properties`]. A trust store may come from several Secrets.
    pub(crate) fn secret_files<'a>(&mut self, properties: impl Iterator<Item = (&'a String, &'a SecretKey)>) {
        let sources: Vec<Value> = properties
            .map(|(property, at)| secret_file(&at.secret, &at.key, &format!("{}/{}/{property}", at.secret, at.key)))
            .collect();
        if !sources.is_empty() {
            self.mount(SECRETS_VOLUME, SECRETS_PATH, false, json!({ "projected": { "sources": sources } }));
        }
    }

    /// Lets the pod start without the Secrets of [`Volumes::secret_files`]. Returns each as `SECRET/KEY`.
    pub(crate) fn make_secrets_optional(&mut self) -> BTreeSet<String> {
        // A volume of the user may have this name too.
        let is_own = self.mounts.iter().any(|mount| mount["mountPath"] == SECRETS_PATH);
        let volume = self.volumes.iter_mut().find(|volume| is_own && volume["name"] == SECRETS_VOLUME);
        let sources = volume.and_then(|volume| volume.pointer_mut("/projected/sources")?.as_array_mut());
        let key = |source: &mut Value| {
            let (key, _property) = source["secret"]["items"][0]["path"].as_str()?.rsplit_once('/')?;
            let key = key.to_owned();
            source["secret"]["optional"] = true.into();
            Some(key)
        };
        sources.into_iter().flatten().filter_map(key).collect()
    }

    /// Reports disks with invalid labels, disks that are too small, and disks with the name of another volume, which the
    /// claim would silently replace.
    pub fn check_disks(&self, context: &Context, section: &[&str], findings: &mut Findings) {
        for Claim { name, labels, annotations, .. } in &self.claims {
            let path = |key| [section, &["storage", name, key]].concat();
            check_labels(context, &path("labels"), labels, findings);
            check_keys(context, &path("annotations"), annotations, findings);
        }
        let of_claims = self.claims.iter().map(|claim| (&claim.name, &claim.spec["resources"]["requests"]["storage"]));
        for (name, size) in of_claims.filter_map(|(name, size)| Some((name, size.as_str()?))) {
            if Bytes(size.to_owned()).count() >= SMALLEST_DISK {
                continue;
            }
            let (size, fix) = match size.parse::<u64>() {
                Ok(number) => (format!("{number} bytes"), format!("write the unit, as in `{number}Gi`")),
                Err(_) => (size.to_owned(), "write `1Gi` or more".to_owned()),
            };
            let path = [section, &["storage", name, "size"]].concat();
            let sentence = format!("a disk of {size} is full after a short time");
            context.warning(findings, "small-disk", &path, sentence, fix);
        }
        let volumes = self.volumes.iter().filter_map(|volume| volume["name"].as_str());
        let mut seen: HashSet<&str> = HashSet::new();
        for name in self.claims.iter().map(|claim| claim.name.as_str()).chain(volumes) {
            if !seen.insert(name) {
                let path = [section, &["storage", name]].concat();
                let sentence = format!("the pod has a volume `{name}` already");
                context.error(findings, "volume-name-taken", &path, sentence, "give the disk another name");
            }
        }
    }

    /// Adds the user's volumes. Reports volumes without exactly one source, or with a name that is already used.
    pub fn user(&mut self, context: &Context, section: &[&str], workload: &Workload, findings: &mut Findings) {
        let names = self.volumes.iter().filter_map(|volume| volume["name"].as_str());
        let taken: HashSet<String> =
            names.chain(self.claims.iter().map(|claim| claim.name.as_str())).map(str::to_owned).collect();
        for (name, volume) in &workload.volumes {
            let path = [section, &["volumes", name]].concat();
            let sources = volume.sources();
            if !dns_label(name).is_empty() {
                let sentence = format!("`{}` cannot name a volume", excerpt(name));
                context.error(findings, "bad-format", &path, sentence, WRITE_LABEL);
            } else if taken.contains(name) {
                let sentence = format!("the pod has a volume `{name}` already");
                context.error(findings, "volume-name-taken", &path, sentence, "give it another name");
            } else if sources.len() != 1 {
                let count = if sources.is_empty() { "no source" } else { "more than one source" };
                let fix = "give it exactly one, as in `secret: { secretName: ca }`";
                context.error(findings, "volume-source", &path, format!("volume `{name}` has {count}"), fix);
            } else {
                if volume.image.is_some() {
                    let what = "pods mount images from Kubernetes 1.35 on";
                    context.assumes_kubernetes(findings, &[&path[..], &["image"]].concat(), what);
                }
                let mut entry = sources;
                entry.shift_insert(0, "name".into(), name.as_str().into());
                self.volumes.push(Value::Object(entry));
                if !volume.mount_path.is_empty() {
                    self.mount_only(name, &volume.mount_path, !volume.read_only);
                    if !volume.sub_path.is_empty()
                        && let Some(mount) = self.mounts.last_mut()
                    {
                        mount["subPath"] = volume.sub_path.as_str().into();
                    }
                }
            }
        }
    }
}
