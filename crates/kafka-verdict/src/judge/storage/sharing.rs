//! Servers that would write to the same folder.

use kube_verdict::pod::items;
use serde_json::Value;

use super::disks;
use super::disks::{folders, keeps_data, mount};
use crate::change::words::quoted;
use crate::judge::{At, Fault, found, is_unknown, when};
use crate::platform::Platform;
use crate::platform::process::{Process, Program};

pub fn faults<'o>(process: &Process<'o>, platform: &Platform<'o>) -> Vec<Fault<'o>> {
    let is_kafka = process.program == Program::Kafka;
    found([
        when(is_kafka, || nested_folders(process)),
        when(process.is_container(), || of_compose(process, platform)),
        when(process.is_in_cluster(), || claim(process).or_else(|| replacement(process))),
    ])
}

/// Finds folders for partitions that are the same, or inside of each other.
fn nested_folders<'o>(process: &Process<'o>) -> Option<Fault<'o>> {
    const FOLDERS: &str = "log.dirs";
    let folders: Vec<&str> = process.list(FOLDERS).take(100).map(|one| one.trim_end_matches('/')).collect();
    let metadata = process.get("metadata.log.dir").filter(|own| !folders.contains(&own.trim_end_matches('/')));
    let all = folders.iter().copied().chain(metadata).enumerate();
    let is_inside = |(at, one): &(usize, &str)| {
        folders.iter().enumerate().any(|(other, parent)| other != *at && disks::is_below(one, parent))
    };
    let (_, folder) = all.into_iter().find(is_inside)?;
    let sentence = format!("{} is in a folder of `{FOLDERS}`, where Kafka takes only partitions", quoted(folder));
    Some(process.harms("shared-disk", FOLDERS, sentence, "name folders beside each other"))
}

/// Returns where the folders of a process are outside of its container: the volume, and the path in it.
fn places(process: &Process) -> Vec<String> {
    let place = |folder: &String| {
        let mount = mount(process, folder)?;
        let rest = folder.strip_prefix(mount.path.trim_end_matches('/'))?.trim_end_matches('/');
        Some(format!("{}/{}{rest}", mount.claim.as_deref()?, mount.sub_path))
    };
    folders(process).iter().take(100).filter_map(place).filter(|place| !is_unknown(place)).collect()
}

/// Finds two nodes of a Compose file with their data in one place.
fn of_compose<'o>(process: &Process<'o>, platform: &Platform<'o>) -> Option<Fault<'o>> {
    process.quorum().filter(|_| process.program == Program::Kafka && !process.is_in_cluster())?;
    let own = places(process);
    // Two services with one id are alternatives, of which a profile chooses one.
    let is_other = |one: &&Process| one.id < process.id && one.replicas > 0 && one.first_id != process.first_id;
    let mut others = platform.cluster(process).take(100).filter(is_other);
    let other = others.find(|one| places(one).iter().any(|place| own.contains(place)))?;
    let sentence = format!("{} keeps its data in the same folder, and only one of them can lock it", other.id.name);
    Some(process.warns("shared-disk", At::Container("volumeMounts"), sentence, "give each node its own volume"))
}

/// Returns the claim with the data of a process, if the pods have no claims of their own.
fn shared_claim(process: &Process) -> Option<String> {
    let claims =
        items(process.pod, "volumes").filter_map(|one| one.pointer("/persistentVolumeClaim/claimName")?.as_str());
    let claims: Vec<&str> = claims.collect();
    if matches!(process.program, Program::Ksql | Program::ControlCenter) {
        let has_state = |path: &str| ["/var/lib", "data", "state"].iter().any(|part| path.contains(part));
        let mut found = process.mounts.iter().filter(|one| has_state(&one.path)).filter_map(|one| one.claim.clone());
        return found.find(|claim| claims.contains(&claim.as_str()));
    }
    if !keeps_data(process) {
        return None;
    }
    // Without `log.dirs`, the image has a folder of its own.
    let usual = ["/var/lib/kafka/data".to_owned()];
    let own = folders(process);
    let own = if own.is_empty() { &usual[..] } else { &own };
    let found = own.iter().filter_map(|folder| mount(process, folder)?.claim.clone());
    found.into_iter().find(|claim| claims.contains(&claim.as_str()))
}

/// Finds pods that share one disk.
fn claim<'o>(process: &Process<'o>) -> Option<Fault<'o>> {
    let claim = shared_claim(process).filter(|_| process.replicas > 1)?;
    let sentence =
        format!("all {} pods write to the PVC {}, and only one of them can lock it", process.replicas, quoted(&claim));
    Some(process.warns(
        "shared-disk",
        At::Pod("volumes"),
        sentence,
        "use a StatefulSet with `volumeClaimTemplates`, which gives each pod its own disk",
    ))
}

/// A Deployment starts the new pod while the old one still uses the disk.
fn replacement<'o>(process: &Process<'o>) -> Option<Fault<'o>> {
    let is_rolling = process.value.pointer("/spec/strategy/type").and_then(Value::as_str) != Some("Recreate");
    let claim = shared_claim(process);
    let is_wrong = process.id.kind == "Deployment" && process.replicas == 1 && is_rolling && claim.is_some();
    is_wrong.then(|| {
        let sentence = "an update starts the new pod before the old one has released the disk, and never ends";
        process.warns(
            "rolling-deployment",
            At::Object,
            sentence,
            "set `strategy: { type: Recreate }`, or use a StatefulSet",
        )
    })
}
