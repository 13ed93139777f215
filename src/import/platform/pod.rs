//! Settings of pods that operators and charts take from Kubernetes.

use super::{Conversion, Row, To, placement};
pub use crate::import::engine::pod::probe;
use crate::import::engine::{Hit, PATCH_POD, Writer, helm, pod, row, scheduling};
use crate::values::Node;

/// The fields that all sources name as a pod does.
pub const ROWS: &[Row] = &[
    row("affinity", To::Code(placement::affinity)),
    row("tolerations", To::Code(scheduling::tolerations)),
    row("nodeSelector", To::Code(scheduling::node_selector)),
    row("topologySpreadConstraints", To::Code(placement::spread)),
    row("priorityClassName", To::Text("priorityClass")),
    row("resources", To::Code(scheduling::resources)),
    row("imagePullSecrets", To::Code(scheduling::pull_secrets)),
    row("terminationGracePeriodSeconds", To::Code(grace)),
    row("livenessProbe", To::Code(|c, hit| probe(c, hit, "liveness"))),
    row("readinessProbe", To::Code(|c, hit| probe(c, hit, "readiness"))),
    row("startupProbe", To::Code(|c, hit| probe(c, hit, "startup"))),
    row("schedulerName", To::Only("default-scheduler", PATCH_POD)),
    row("hostAliases", To::Open(PATCH_POD)),
    row("dnsPolicy", To::Only("ClusterFirst", PATCH_POD)),
    row("dnsConfig", To::Open(PATCH_POD)),
    row("hostNetwork", To::Feature(PATCH_POD)),
    row("hostIPC", To::Feature(PATCH_POD)),
    row("enableServiceLinks", To::Drop("cpgen's pods do not use service links")),
];

/// Converts the grace period.
pub fn grace(c: &mut Conversion, hit: &Hit) {
    match helm::whole(&hit.tree) {
        Some(_) if c.section().first() == Some(&"kafka") => {
            c.leave(hit, "cpgen's period leaves time for its roll gate")
        }
        Some(seconds @ ..=3600) => c.map(hit, "terminationGracePeriodSeconds", seconds),
        Some(_) => c.leave(hit, "a pod that hangs would never be replaced"),
        None => c.wrong(hit, "a whole number"),
    }
}

/// Converts the `securityContext` of a pod or a container.
pub fn security(c: &mut Conversion, hit: &Hit) {
    if hit.is_off("enabled") {
        return c.open(hit, "cpgen's pods run as user 1000; on OpenShift, set the ids in `podSecurityContext` to null");
    }
    let mut hit = hit.clone();
    if let Node::Map(fields) = &mut hit.tree.node {
        fields.retain(|name, field| name != "enabled" && !helm::is_nothing(&field.value));
    }
    scheduling::security(c, &hit);
}

/// Converts the lists of volumes and of their mounts in the main container.
pub fn volumes(c: &mut Conversion, parent: &Hit, [volumes, mounts]: [&str; 2]) {
    pod::volumes(c, parent.get(volumes).as_ref(), parent.get(mounts).as_ref());
}

/// Sets the number of pods, from `path` or from the source's default. They prefer nodes of their own.
pub fn replicas(c: &mut Conversion, parent: &Hit, path: &str, default: u64) {
    match c.number(parent, path, "replicas") {
        Some(0) if !matches!(c.section()[..], ["kafka" | "kraft" | "zookeeper", ..]) => {
            c.set(&["enabled"], false, parent.part(path).origin());
        }
        Some(2..) if c.section() == ["controlCenter"] => c.open(&parent.part(path), "cpgen runs one Control Center"),
        Some(count) => c.set(&["replicas"], count, parent.part(path).origin()),
        None => c.set(&["replicas"], default, DEFAULT),
    }
    c.fill_for(&["placement", "hosts"], "preferred", "");
}

/// The comment for a value that is in no file.
pub const DEFAULT: &str = "the source's default";

/// Returns the names of the disks that the current component has.
pub fn disks(c: &Conversion) -> &'static [&'static str] {
    match c.section().first().copied() {
        Some("kafka") if c.options.is_in_place => &["data"],
        Some("kafka") => &["disk0"],
        Some("kraft") => &["metadata"],
        Some("zookeeper") => &["data", "log"],
        Some("ksql") => &["state"],
        Some("controlCenter") => &["data"],
        _ => &[],
    }
}

/// The note for a source whose ZooKeeper has one disk.
pub const TWO_DISKS: &str = "each ZooKeeper server gets two PVCs, for its data and its log; see `zookeeper.storage`";

/// Runs `code` in the section of each disk, for a source that has one disk where cpgen may have two.
pub fn each_disk(c: &mut Conversion, code: impl Fn(&mut Conversion)) {
    let Some((first, others)) = disks(c).split_first() else { return };
    c.below(&["storage", first], &code);
    others.iter().for_each(|_| c.note(TWO_DISKS));
    others.iter().for_each(|name| c.again(|c| c.below(&["storage", name], &code)));
}

/// Converts the DNS domain of the Kubernetes cluster.
pub fn cluster_domain(c: &mut Conversion, hit: &Hit) {
    c.within(&["kubernetes"], |c| c.map(hit, "clusterDomain", hit.value()));
}
