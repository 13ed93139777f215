//! The disks on which brokers, controllers and ZooKeeper keep their data.

use kube_verdict::diff::{Risk, Stake};
use kube_verdict::pod::items;

use super::Pair;
use super::words::quoted;
use crate::platform::mount::Mount;
use crate::platform::process::{Process, Program};

/// A folder on a claim. Mounted elsewhere, it is still the same one.
#[derive(PartialEq)]
struct Place {
    claim: String,
    folder: String,
}

pub fn risks(pair: &Pair) -> Vec<Risk> {
    let Pair { old, new, .. } = pair;
    if !matches!(old.program, Program::Kafka | Program::ZooKeeper) || new.replicas == 0 {
        return Vec::new();
    }
    let kept: Vec<Place> = places(new).collect();
    let lost = places(old).filter(|place| !kept.contains(place));
    let risk = |place: Place| {
        let (title, claim) = (old.title(), quoted(&place.claim));
        let what = match kept.iter().find(|other| other.claim == place.claim) {
            Some(other) => format!(
                "look for their data in {} of disk {claim}, not in {}",
                quoted(&other.folder),
                quoted(&place.folder)
            ),
            None => format!("no longer read disk {claim}"),
        };
        // A node with both roles has its metadata on the first disk.
        let has_metadata = !old.is_broker() || old.is_controller() && metadata(old).as_ref() == Some(&place);
        let (effect, instead) = if has_metadata {
            (
                "they start without metadata, and the cluster loses all topics when a majority has restarted",
                "keep the disk and its folder: metadata moves only with its files",
            )
        } else {
            (
                "partitions without another replica lose their messages, and all others are copied again, which must end before \
                 the next broker restarts",
                "first move all partitions to other disks with `kafka-reassign-partitions` and `log_dirs`, until \
                 `kafka-log-dirs --bootstrap-server HOST:9092 --describe` shows none on this one",
            )
        };
        new.risk(Stake::Data, "log-dirs", format!("{title} {what}: {effect}"), instead)
    };
    lost.map(risk).chain(reordered(old, new, &kept)).collect()
}

/// Another disk becomes the first one of a KRaft node. It refuses to start with metadata on any other.
fn reordered(old: &Process, new: &Process, kept: &[Place]) -> Option<Risk> {
    let before = metadata(old).filter(|place| old.is_kraft() && old.is_broker() && kept.contains(place))?;
    (metadata(new).as_ref() != Some(&before)).then(|| {
        let claim = quoted(&before.claim);
        let sentence =
            format!("{} look for their metadata on another disk than {claim}, and do not start", old.title());
        new.risk(Stake::Service, "log-dirs", sentence, format!("keep {claim} as the first disk"))
    })
}

/// Returns the folders on claims in which a process keeps its data.
fn places(process: &Process) -> impl Iterator<Item = Place> {
    folders(process).into_iter().filter_map(|folder| place(folder, &process.mounts))
}

/// Returns the folders in which a Kafka node or a ZooKeeper server keeps its data.
pub fn folders<'p>(process: &'p Process) -> Vec<&'p str> {
    if process.program != Program::ZooKeeper {
        return log_folders(process).into_iter().chain(process.get("metadata.log.dir")).collect();
    }
    let set: Vec<&str> = ["dataDir", "dataLogDir"].iter().flat_map(|property| process.list(property)).collect();
    // The images of ZooKeeper have fixed folders.
    if set.is_empty() { vec!["/var/lib/zookeeper/data", "/var/lib/zookeeper/log"] } else { set }
}

/// Returns the folders with the partitions of a broker. A controller may have none.
pub fn log_folders<'p>(node: &'p Process) -> Vec<&'p str> {
    match ["log.dirs", "log.dir"].iter().find(|property| node.get(property).is_some()) {
        Some(property) => node.list(property).collect(),
        None if node.get("metadata.log.dir").is_some() => Vec::new(),
        None => vec![KAFKA_FOLDER],
    }
}

/// The folder of Confluent's images.
const KAFKA_FOLDER: &str = "/var/lib/kafka/data";

/// Returns the folder in which a Kafka node keeps its metadata.
pub fn metadata_folder<'p>(node: &'p Process) -> &'p str {
    let first = ["metadata.log.dir", "log.dirs", "log.dir"].iter().find_map(|property| node.list(property).next());
    first.unwrap_or(KAFKA_FOLDER)
}

fn metadata(node: &Process) -> Option<Place> {
    place(metadata_folder(node), &node.mounts)
}

/// Returns the mount that contains a folder, and the path below it.
fn mount<'m>(folder: &str, mounts: &'m [Mount]) -> Option<(&'m Mount, String)> {
    let below = |mount: &Mount| {
        let rest = folder.strip_prefix(mount.path.trim_end_matches('/'))?;
        (rest.is_empty() || rest.starts_with('/')).then(|| rest.trim_matches('/').to_owned())
    };
    let inside = mounts.iter().filter_map(|mount| Some((mount, below(mount)?)));
    inside.max_by_key(|(mount, _)| mount.path.len())
}

fn place(folder: &str, mounts: &[Mount]) -> Option<Place> {
    let (mount, rest) = mount(folder, mounts)?;
    let folder = format!("{}/{rest}", mount.sub_path.trim_matches('/'));
    Some(Place { claim: mount.claim.clone()?, folder: folder.trim_matches('/').to_owned() })
}

/// True if a folder outlives its pod.
pub fn has_claim(folder: &str, process: &Process) -> bool {
    place(folder, &process.mounts).is_some()
}

/// True if it is certain that a folder goes with its pod: it is on an `emptyDir` or an `ephemeral` volume, or the pod has no
/// disk at all.
pub fn is_ephemeral(folder: &str, process: &Process) -> bool {
    let Some((mount, _)) = mount(folder, &process.mounts) else { return process.mounts.is_empty() };
    let mut volumes = items(process.pod, "volumes");
    mount.is_empty_dir || volumes.any(|volume| volume["name"] == *mount.volume && volume.get("ephemeral").is_some())
}
