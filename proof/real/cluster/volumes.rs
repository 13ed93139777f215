//! Storage classes, and local volumes for claims. Every disk has a `lost+found`, like a new ext4 file system.

use std::fmt::Write;
use std::fs;
use std::path::Path;

use anyhow::{Context, Result};

use super::Cluster;

/// The default class, and the class in the profiles.
pub const CLASSES: [&str; 2] = ["standard", "fast"];

/// Returns the manifests of the storage classes.
pub fn classes() -> String {
    let mut text = String::new();
    for class in CLASSES {
        let default = class == CLASSES[0];
        let _ = write!(
            text,
            "---\napiVersion: storage.k8s.io/v1\nkind: StorageClass\nmetadata:\n  name: {class}\n  annotations: \
             {{storageclass.kubernetes.io/is-default-class: \"{default}\"}}\nprovisioner: \
             kubernetes.io/no-provisioner\nvolumeBindingMode: WaitForFirstConsumer\n"
        );
    }
    text
}

/// Returns the manifest of one volume on a node.
pub fn local(name: &str, class: &str, node: &str, path: &str) -> String {
    format!(
        "---\napiVersion: v1\nkind: PersistentVolume\nmetadata: {{name: {name}, labels: {{node: {node}}}}}\nspec:\n  \
         capacity: {{storage: 1Ti}}\n  accessModes: [ReadWriteOnce]\n  persistentVolumeReclaimPolicy: Retain\n  \
         storageClassName: {class}\n  local: {{path: {path}}}\n  nodeAffinity:\n    required:\n      \
         nodeSelectorTerms:\n        - matchExpressions: [{{key: kubernetes.io/hostname, operator: In, values: \
         [{node}]}}]\n"
    )
}

impl Cluster {
    /// Lets Kafka crash on the free volumes of a class, although they can be written: a file is in the place of its folder.
    pub fn spoil_volumes(&self, class: &str) -> Result<()> {
        for volume in self.api.list("/api/v1/persistentvolumes")? {
            if volume["spec"]["storageClassName"] == class && volume["status"]["phase"] == "Available" {
                let folder = volume["spec"]["local"]["path"].as_str().context("the volume is not local")?;
                fs::write(Path::new(folder).join("logs"), "")?;
            }
        }
        Ok(())
    }
}
