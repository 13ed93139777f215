use indexmap::IndexMap;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::quantity::Bytes;

/// A disk of each pod: a PersistentVolumeClaim, which is kept when the pod is deleted.
#[derive(Clone, Debug, PartialEq, Deserialize, Serialize, JsonSchema)]
#[serde(default, deny_unknown_fields, rename_all = "camelCase")]
pub struct Disk {
    /// Size of the disk, such as `100Gi`. Kubernetes refuses a later change in a StatefulSet: `cpgen apply` and
    /// `cpgen plan change` grow existing disks.
    pub size: Bytes,
    /// StorageClass of the disk. Unset: the default class of the cluster. `-`: no class, for PersistentVolumes that you
    /// create yourself.
    pub class: Option<String>,
    /// The `volumeAttributesClassName` of the PVC, for example for more IOPS. `cpgen apply` changes it without a restart.
    /// If you remove the key, existing PVCs keep their class. It needs Kubernetes 1.34.
    pub attributes_class: Option<String>,
    /// Use only PersistentVolumes with these labels.
    pub selector: IndexMap<String, String>,
    /// Labels of the PVC, for example for backups. Like all that belongs to the PVC, Kubernetes does not allow a
    /// change in an existing StatefulSet.
    pub labels: IndexMap<String, String>,
    /// Annotations of the PVC, for example for backups.
    pub annotations: IndexMap<String, String>,
    /// Access mode of the PVC.
    pub access_mode: AccessMode,
    /// Use an emptyDir instead of a PVC. All data is lost when the pod is deleted.
    pub ephemeral: bool,
}

/// An access mode of a PersistentVolumeClaim.
#[derive(Clone, Copy, Debug, PartialEq, Deserialize, Serialize, JsonSchema)]
pub enum AccessMode {
    /// Pods on one node can mount the volume.
    ReadWriteOnce,
    /// Only one pod can mount the volume.
    ReadWriteOncePod,
}

impl Default for Disk {
    fn default() -> Disk {
        Disk {
            size: Bytes("10Gi".into()),
            class: None,
            attributes_class: None,
            selector: IndexMap::new(),
            labels: IndexMap::new(),
            annotations: IndexMap::new(),
            access_mode: AccessMode::ReadWriteOnce,
            ephemeral: false,
        }
    }
}

impl Disk {
    /// A disk of this size with the default StorageClass.
    pub fn of(size: &str) -> Disk {
        Disk { size: Bytes(size.into()), ..Disk::default() }
    }
}
