//! What to do about a cause that Kubernetes or a log names.

/// A cause that users meet often.
pub struct Advice {
    /// The `kind` of the problem in JSON.
    pub kind: &'static str,
    /// The cause has all of these texts, in any case.
    signs: &'static [&'static str],
    pub fix: &'static str,
    /// Empty if a look at the pod is the best next step.
    pub next: &'static str,
}

const fn advice(kind: &'static str, signs: &'static [&'static str], fix: &'static str, next: &'static str) -> Advice {
    Advice { kind, signs, fix, next }
}

const REQUIREMENTS: &str = "cpgen show requirements";
const CLASS: &str = "Correct the property that names this class, or add its jar. Then apply again.";
const SECRET: &str = "Create the Secret with this key. The pod then starts by itself.";
pub const GROW_DISK: &str = "Raise `size` of this disk in the values and apply them. Then shorten the retention.";
const MAPPED_FILE: &str = "Java fails like this when the disk of a memory-mapped index is full. Raise `size` of the disk, and apply the values.";
pub const MORE_MEMORY: &str = "Raise `resources.limits.memory`, or lower `heap`. Then apply again.";

/// The first match counts.
const ADVICE: &[Advice] = &[
    advice("disk-full", &["no space left on device"], GROW_DISK, "cpgen explain KafkaDiskNearlyFull"),
    advice("disk-full", &["disk quota exceeded"], GROW_DISK, "cpgen explain KafkaDiskNearlyFull"),
    advice("disk-full", &["internalerror", "unsafe memory access"], MAPPED_FILE, "cpgen explain KafkaDiskNearlyFull"),
    advice("out-of-memory", &["oomkilled"], MORE_MEMORY, ""),
    advice(
        "out-of-memory",
        &["outofmemoryerror"],
        "Raise `resources.limits.memory`; the heap follows it.",
        "cpgen explain KafkaHeapFull",
    ),
    advice("missing-class", &["classnotfoundexception"], CLASS, ""),
    advice("missing-class", &["noclassdeffounderror"], CLASS, ""),
    advice("missing-class", &["class ", "could not be found"], CLASS, ""),
    advice("missing-class", &["class ", "cannot be found"], CLASS, ""),
    advice(
        "missing-secret",
        &["secret \"", "not found"],
        "Create the Secret. The pod then starts by itself.",
        REQUIREMENTS,
    ),
    advice("missing-secret", &["non-existent secret key"], SECRET, REQUIREMENTS),
    advice("missing-secret", &["couldn't find key", "in secret"], SECRET, REQUIREMENTS),
    advice(
        "missing-configmap",
        &["configmap \"", "not found"],
        "Apply the values again, or create the ConfigMap.",
        REQUIREMENTS,
    ),
    advice(
        "missing-storage-class",
        &["storageclass", "not found"],
        "Create the StorageClass. An existing PVC cannot move to another class.",
        "kubectl get storageclass",
    ),
    advice(
        "missing-priority-class",
        &["no priorityclass"],
        "Create the PriorityClass, or name another one.",
        "kubectl get priorityclass",
    ),
    advice(
        "unschedulable",
        &["unbound", "persistentvolumeclaim"],
        "A PVC has no volume. Check its StorageClass, or set `class` for the disk.",
        "kubectl get storageclass",
    ),
    advice("unschedulable", &["insufficient "], "Lower `resources`, or add nodes.", "cpgen show resources"),
    advice("unschedulable", &["anti-affinity"], "Add nodes, or relax `placement.hosts`.", ""),
    advice(
        "unschedulable",
        &["topology spread"],
        "Add nodes in the zone that has too few, or relax `placement.zones`.",
        "",
    ),
    advice("unschedulable", &["node affinity/selector"], "Correct `placement`, or label the nodes.", ""),
    advice(
        "image",
        &["image", "pull"],
        "Correct the image, or set `images.registry` and `images.pullSecrets`.",
        "cpgen show images",
    ),
    advice("quota", &["exceeded quota"], "Raise the ResourceQuota, or lower `resources`.", "cpgen show resources"),
    advice(
        "cluster-id",
        &["invalid cluster.id"],
        "The disk belongs to another cluster. Set `kraft.clusterId` to the id that the log shows after `but read`.",
        "",
    ),
    advice(
        "configuration",
        &["configexception"],
        "Correct the property, or apply the previous values again.",
        "cpgen show values --origin",
    ),
];

pub fn about(cause: &str) -> Option<&'static Advice> {
    let cause = cause.to_lowercase();
    ADVICE.iter().find(|advice| advice.signs.iter().all(|sign| cause.contains(sign)))
}
