//! What to do about a cause that Kubernetes or a log names.

use super::health::{Kind, Remedy};

/// A cause that users meet often.
pub struct Advice {
    pub kind: Kind,
    /// The cause has all of these texts, in any case.
    signs: &'static [&'static str],
    pub fix: &'static str,
    pub remedy: Option<&'static Remedy>,
    /// Empty if a look at the pod is the best next step. `NAMESPACE` stands for that of the platform.
    pub next: &'static str,
}

const fn advice(kind: Kind, signs: &'static [&'static str], fix: &'static str, next: &'static str) -> Advice {
    let remedy: Option<&Remedy> = match kind {
        Kind::DiskFull => Some(&Remedy::StagedChange),
        Kind::MissingConfigmap | Kind::MissingServiceAccount => Some(&Remedy::Reapply),
        Kind::MissingSecret | Kind::MissingStorageClass | Kind::ClusterId => None,
        _ => Some(&Remedy::Change),
    };
    Advice { kind, signs, fix, remedy, next }
}

const CLASS: &str = "Correct the property that names this class, or add its jar.";
const SECRET: &str = "Create the Secret with this key. The pod then starts by itself.";
pub const GROW_DISK: &str = "Raise `size` of this disk, and shorten the retention once it has room.";
const MAPPED_FILE: &str =
    "Java fails like this when the disk of a memory-mapped index is full. Raise `size` of the disk.";
const FOREIGN_DISK: &str = "This pod has a volume of another cluster. Bind its own volume again, and keep the cluster id. An empty disk \
                            would lose the records that only this pod has.";
pub const OTHER_CLUSTER_ID: &str =
    "All disks have the same other id. Set `kraft.clusterId` to the one after `but read`.";
const OWNER: &str =
    "The pod's user may not write to its volume. Correct the owner and mode of the files, or set `fsGroup`.";
pub const MORE_MEMORY: &str = "Raise `resources.limits.memory`, or lower `heap`.";

/// The first match counts.
const ADVICE: &[Advice] = &[
    advice(Kind::DiskFull, &["no space left on device"], GROW_DISK, "cpgen explain KafkaDiskNearlyFull"),
    advice(Kind::DiskFull, &["disk quota exceeded"], GROW_DISK, "cpgen explain KafkaDiskNearlyFull"),
    advice(
        Kind::DiskFull,
        &["internalerror", "unsafe memory access"],
        MAPPED_FILE,
        "cpgen explain KafkaDiskNearlyFull",
    ),
    advice(Kind::OutOfMemory, &["oomkilled"], MORE_MEMORY, ""),
    advice(
        Kind::OutOfMemory,
        &["outofmemoryerror"],
        "Raise `resources.limits.memory`; the heap follows it.",
        "cpgen explain KafkaHeapFull",
    ),
    advice(Kind::MissingClass, &["classnotfoundexception"], CLASS, ""),
    advice(Kind::MissingClass, &["noclassdeffounderror"], CLASS, ""),
    advice(Kind::MissingClass, &["class ", "could not be found"], CLASS, ""),
    advice(Kind::MissingClass, &["class ", "cannot be found"], CLASS, ""),
    advice(Kind::MissingSecret, &["secret \"", "not found"], "Create the Secret. The pod then starts by itself.", ""),
    advice(Kind::MissingSecret, &["there is no secret", "with the key"], SECRET, ""),
    advice(Kind::MissingSecret, &["non-existent secret key"], SECRET, ""),
    advice(Kind::MissingSecret, &["couldn't find key", "in secret"], SECRET, ""),
    advice(Kind::MissingConfigmap, &["configmap \"", "not found"], "If the ConfigMap is your own, create it.", ""),
    advice(
        Kind::MissingStorageClass,
        &["storageclass", "not found"],
        "Create the StorageClass.",
        "kubectl get storageclass",
    ),
    advice(
        Kind::MissingPriorityClass,
        &["no priorityclass"],
        "Create the PriorityClass, or name another one.",
        "kubectl get priorityclass",
    ),
    advice(
        Kind::Unschedulable,
        &["unbound", "persistentvolumeclaim"],
        "A PVC has no volume. Check its StorageClass, or set `class` for the disk.",
        "kubectl get storageclass",
    ),
    advice(Kind::Unschedulable, &["insufficient "], "Lower `resources`, or add nodes.", "kubectl describe nodes"),
    advice(Kind::Unschedulable, &["anti-affinity"], "Add nodes, or relax `placement.hosts`.", ""),
    advice(
        Kind::Unschedulable,
        &["topology spread"],
        "Add nodes in the zone that has too few, or relax `placement.zones`.",
        "",
    ),
    advice(Kind::Unschedulable, &["node affinity/selector"], "Correct `placement`, or label the nodes.", ""),
    advice(
        Kind::Image,
        &["image", "pull"],
        "Correct the image, or set `images.registry` and `images.pullSecrets`.",
        "",
    ),
    advice(
        Kind::Quota,
        &["exceeded quota"],
        "Raise the ResourceQuota, or lower `resources`.",
        "kubectl describe quota -n NAMESPACE",
    ),
    advice(
        Kind::Quota,
        &["failed quota"],
        "Set `resources`, or add a LimitRange.",
        "kubectl describe quota -n NAMESPACE",
    ),
    advice(
        Kind::MissingServiceAccount,
        &["serviceaccount \"", "not found"],
        "If the ServiceAccount is your own, create it.",
        "",
    ),
    advice(Kind::ClusterId, &["invalid cluster.id"], FOREIGN_DISK, ""),
    advice(Kind::ClusterId, &["inconsistentclusterid"], FOREIGN_DISK, ""),
    advice(Kind::DiskPermission, &["accessdeniedexception", "/var/lib/"], OWNER, ""),
    advice(Kind::DiskPermission, &["permission denied", "/var/lib/"], OWNER, ""),
    advice(Kind::Configuration, &["configexception"], "Correct the property.", ""),
];

pub fn about(cause: &str) -> Option<&'static Advice> {
    let cause = cause.to_lowercase();
    ADVICE.iter().find(|advice| advice.signs.iter().all(|sign| cause.contains(sign)))
}
