//! Where a process keeps its data, and how much room it has there. Other rules ask this.

use kube_verdict::pod::items;

use crate::judge::images::is_bitnami;
use crate::judge::jvm::memory::quantity;
use crate::platform::Platform;
use crate::platform::mount::Mount;
use crate::platform::process::{Process, Program, Vendor};

/// Returns the folders in which a process keeps its data.
pub fn folders(process: &Process) -> Vec<String> {
    if process.program == Program::ZooKeeper {
        // The image has fixed folders.
        return ["/var/lib/zookeeper/data", "/var/lib/zookeeper/log"].map(str::to_owned).into();
    }
    let set = ["log.dirs", "log.dir"].iter().find(|name| process.get(name).is_some());
    let metadata = process.get("metadata.log.dir").map(str::to_owned);
    match (set, process.vendor) {
        (Some(name), _) => process.list(name).map(str::to_owned).chain(metadata).collect(),
        (None, Vendor::Confluent) => vec!["/var/lib/kafka/data".to_owned()],
        (None, Vendor::Apache) if process.is_complete => vec!["/tmp/kafka-logs".to_owned()],
        _ if is_bitnami(process) => vec!["/bitnami/kafka/data".to_owned()],
        _ => Vec::new(),
    }
}

pub fn is_below(folder: &str, parent: &str) -> bool {
    let rest = folder.strip_prefix(parent.trim_end_matches('/'));
    rest.is_some_and(|rest| rest.is_empty() || rest.starts_with('/'))
}

/// Returns the mount that contains a folder.
pub fn mount<'p>(process: &'p Process, folder: &str) -> Option<&'p Mount> {
    process.mounts.iter().filter(|mount| is_below(folder, &mount.path)).max_by_key(|mount| mount.path.len())
}

/// Returns the storage class of the claim behind a folder.
pub fn class<'p>(process: &'p Process, folder: &str) -> Option<&'p str> {
    mount(process, folder)?.class.as_deref()
}

pub fn is_network(class: &str) -> bool {
    const NETWORK: [&str; 5] = ["nfs", "efs", "azurefile", "smb", "filestore"];
    class.split(['-', '.', '_']).any(|word| NETWORK.contains(&word))
}

/// Returns the size of all disks on which a broker keeps partitions.
pub fn disk(process: &Process) -> Option<u64> {
    let spec = &process.value["spec"];
    let spec = spec.get("kafka").unwrap_or(spec);
    if let Some(storage) = spec.get("storage") {
        let volumes = items(storage, "volumes").chain([storage]).filter_map(|one| quantity(one.get("size")));
        return volumes.reduce(u64::saturating_add);
    }
    let size = |volume: &str| {
        let claim = items(spec, "volumeClaimTemplates").find(|one| one["metadata"]["name"] == volume);
        let own = || items(process.pod, "volumes").find(|one| one["name"] == volume)?.pointer("/emptyDir/sizeLimit");
        quantity(claim.and_then(|claim| claim.pointer("/spec/resources/requests/storage")).or_else(own))
    };
    let folders = folders(process);
    let volumes = folders.iter().take(100).map(|folder| Some(mount(process, folder)?.volume.as_str()));
    let mut volumes = volumes.collect::<Option<Vec<_>>>()?;
    volumes.sort_unstable();
    volumes.dedup();
    let sizes = volumes.into_iter().map(size).collect::<Option<Vec<_>>>()?;
    sizes.into_iter().reduce(u64::saturating_add).or_else(|| quantity(spec.get("dataVolumeCapacity")))
}

/// True for a broker that takes minutes to close its logs, or to check them after a crash.
pub fn has_large_disk(process: &Process) -> bool {
    disk(process).is_some_and(|size| size >= 500 << 30)
}

/// Returns the size of the disks of all brokers in a cluster, and that of the largest broker.
pub fn disks(process: &Process, platform: &Platform) -> Option<(u64, u64)> {
    let brokers = platform.cluster(process).take(1000).filter(|one| one.is_broker() && one.replicas > 0);
    let sizes = brokers.map(|one| Some((disk(one)?, one.replicas.unsigned_abs()))).collect::<Option<Vec<_>>>()?;
    let all = sizes.iter().map(|(size, pods)| size.saturating_mul(*pods)).reduce(u64::saturating_add)?;
    Some((all, sizes.iter().map(|(size, _)| *size).max()?))
}

pub fn keeps_data(process: &Process) -> bool {
    matches!(process.program, Program::Kafka | Program::ZooKeeper)
}
