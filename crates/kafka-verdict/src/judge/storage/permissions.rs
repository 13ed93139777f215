//! Folders that a server may not write to, and files that it may not read.

use kube_verdict::pod::items;
use serde_json::{Value, json};

use super::disks;
use super::disks::{class, folders, is_below, mount};
use crate::change::words::quoted;
use crate::dialect::cpgen;
use crate::judge::pods::compose::service;
use crate::judge::{At, Fault, found, images, is_unknown, when};
use crate::platform::process::{Process, Program, Vendor};
use crate::platform::{Platform, SERVICE};

/// Storage classes of clouds whose new disks are empty file systems that belong to root.
const BLOCK: [&str; 10] =
    ["gp2", "gp3", "io1", "io2", "ebs", "standard-rwo", "premium-rwo", "pd-", "managed-csi", "do-block-storage"];

/// The folders of the images in which their user may write.
const WRITABLE: [&str; 10] =
    ["/dev", "/etc", "/home", "/mnt/shared", "/opt/kafka", "/tmp", "/usr", "/var/lib", "/var/log", "/var/tmp"];

pub fn faults<'o>(process: &Process<'o>, _: &Platform<'o>) -> Vec<Fault<'o>> {
    let mut faults = found([when(process.program == Program::Kafka, || read_only_claims(process))]);
    if !process.is_container() {
        return faults;
    }
    if disks::keeps_data(process) {
        let folders = disks::folders(process);
        faults.extend(found([read_only_data(process, &folders), owner(process, &folders)]));
    }
    faults.extend(found([
        read_only_config(process),
        read_only_state(process),
        when(images::is_original(process), || unprepared_folder(process)),
        when(process.is_in_cluster(), || unreadable(process)),
        when(process.is_in_compose(), || read_only_service(process)),
    ]));
    faults
}

/// Finds disks that cannot be written.
fn read_only_claims<'o>(process: &Process<'o>) -> Option<Fault<'o>> {
    let mut claims = items(&process.value["spec"], "volumeClaimTemplates");
    claims.find(|claim| claim["spec"]["accessModes"] == json!(["ReadOnlyMany"]))?;
    Some(process.warns(
        "read-only-root",
        At::Pod("accessModes"),
        "the node cannot write to its disk",
        "write `ReadWriteOnce`",
    ))
}

fn is_block(process: &Process, folder: &str) -> bool {
    class(process, folder).is_some_and(|class| BLOCK.iter().any(|known| class.starts_with(known)))
}

/// The images run as user 1000, who may not write to a new disk.
fn owner<'o>(process: &Process<'o>, folders: &[String]) -> Option<Fault<'o>> {
    // With a fixed user, no admission of OpenShift adds the group.
    let is_fixed = process.pod["securityContext"]["runAsUser"].as_i64() > Some(0);
    let is_usual = |folder: &str| {
        is_fixed
            && mount(process, folder).is_some_and(|mount| mount.claim.is_some() && mount.class.is_none())
            && process.value["spec"].get("volumeClaimTemplates").is_some()
    };
    let folder = folders
        .iter()
        .find(|folder| is_block(process, folder) || is_usual(folder))
        .filter(|_| process.vendor != Vendor::Other)?;
    let has_group = process.pod.pointer("/securityContext/fsGroup").is_some();
    let is_root = ["/securityContext/runAsUser"].iter().any(|pointer| {
        [process.pod, process.container].iter().any(|one| one.pointer(pointer).and_then(Value::as_i64) == Some(0))
    });
    // Something may change the owner before Kafka starts.
    let has_helper = items(process.pod, "initContainers").next().is_some();
    (!has_group && !is_root && !has_helper).then(|| {
        let sentence = format!("a new disk belongs to root, and Kafka may not write to {}", quoted(folder));
        process.warns(
            "disk-owner",
            At::Pod("securityContext"),
            sentence,
            "set `securityContext: { fsGroup: 1000 }` for the pod",
        )
    })
}

fn read_only_data<'o>(process: &Process<'o>, folders: &[String]) -> Option<Fault<'o>> {
    let is_read_only = |folder: &&String| {
        let mut all = items(process.container, "volumeMounts");
        mount(process, folder)
            .is_some_and(|own| all.any(|one| one["mountPath"] == *own.path && one["readOnly"] == true))
    };
    let sentence =
        format!("the server cannot write its data to {}", quoted(folders.iter().take(100).find(is_read_only)?));
    Some(process.warns("read-only-root", At::Container("volumeMounts"), sentence, "remove `readOnly` from the mount"))
}

/// The start scripts of Confluent write the configuration.
fn read_only_config<'o>(process: &Process<'o>) -> Option<Fault<'o>> {
    const FIELD: &str = "readOnlyRootFilesystem";
    let folder = match process.program {
        Program::Kafka | Program::ZooKeeper => "/etc/kafka",
        Program::Connect => "/etc/kafka-connect",
        Program::SchemaRegistry => "/etc/schema-registry",
        Program::RestProxy => "/etc/kafka-rest",
        Program::Ksql | Program::ControlCenter | Program::Client => return None,
    };
    if process.vendor != Vendor::Confluent || !process.runs_image() {
        return None;
    }
    let volume = process.mounts.iter().find(|mount| mount.path.trim_end_matches('/') == folder);
    let source = |volume: &str| {
        let found =
            items(process.pod, "volumes").find(|one| one.get("name").and_then(Value::as_str) == Some(volume))?;
        ["configMap", "secret"].into_iter().find(|kind| found.get(*kind).is_some())
    };
    if volume.is_some_and(|mount| mount.sub_path.is_empty() && source(&mount.volume).is_some()) {
        let sentence =
            format!("the image writes its configuration to {folder} at each start, and this volume is read-only");
        let fix = format!("mount it at another folder, such as {folder}/secrets");
        return Some(process.warns("read-only-root", At::Container("volumeMounts"), sentence, fix));
    }
    let is_read_only =
        process.container.pointer(&format!("/securityContext/{FIELD}")).and_then(Value::as_bool) == Some(true);
    let is_wrong = is_read_only && volume.is_none();
    is_wrong.then(|| {
        let sentence = format!("the image writes its configuration to {folder} at each start, which is read-only here");
        process.warns("read-only-root", At::Pod(FIELD), sentence, format!("mount an `emptyDir` at {folder}"))
    })
}

/// True if a pod or one of its containers runs as root.
fn has_root(pod: &Value) -> bool {
    let mut all = items(pod, "initContainers").chain(items(pod, "containers")).chain([pod]);
    all.any(|one| one["securityContext"]["runAsUser"] == 0)
}

/// The user of the image may not write to `/`, nor to a new volume at a place that the image has not prepared.
fn unprepared_folder<'o>(process: &Process<'o>) -> Option<Fault<'o>> {
    let service = &process.pod[SERVICE];
    let is_root = service.get("user").is_some() || has_root(process.pod);
    let has_user =
        process.image.is_some_and(|image| image.kafka >= (2, 6)) && !is_root && process.program == Program::Kafka;
    let is_closed = |folder: &String| match mount(process, folder) {
        None => !WRITABLE.iter().any(|parent| is_below(folder, parent)) && folder.starts_with('/'),
        Some(mount) => {
            let is_named = mount.claim.as_ref().is_some_and(|name| !name.contains(['/', '.', '$']));
            let is_prepared =
                ["/var/lib/kafka", "/var/lib/kafka/data", "/tmp"].contains(&mount.path.trim_end_matches('/'));
            let has_helper = service["depends_on"].to_string().contains("service_completed_successfully");
            !service.is_null() && is_named && !is_prepared && !has_helper
        }
    };
    let folder = folders(process).into_iter().filter(|folder| has_user && !is_unknown(folder)).find(is_closed)?;
    let sentence = format!("{} belongs to root, and the user of the image may not write there", quoted(&folder));
    Some(process.harms("disk-owner", "log.dirs", sentence, "keep the data on a volume at /var/lib/kafka/data"))
}

/// Finds the state of a server beside all volumes of a read-only container.
fn read_only_state<'o>(process: &Process<'o>) -> Option<Fault<'o>> {
    let is_read_only = process.container["securityContext"]["readOnlyRootFilesystem"] == true;
    let is_closed =
        |name: &&str| process.get(name).is_some_and(|folder| !is_unknown(folder) && mount(process, folder).is_none());
    let name = ["ksql.streams.state.dir", "confluent.controlcenter.data.dir"]
        .into_iter()
        .filter(|_| is_read_only)
        .find(is_closed)?;
    Some(process.harms("read-only-root", name, format!("the folder of `{name}` is read-only"), "take one on a volume"))
}

/// Without `fsGroup`, the files of a Secret belong to root.
fn unreadable<'o>(process: &Process<'o>) -> Option<Fault<'o>> {
    let is_root = [process.pod, process.container].iter().any(|one| one["securityContext"]["runAsUser"] == 0);
    let is_other = process.vendor != crate::platform::process::Vendor::Other && !cpgen::is_rendered(process);
    let is_closed = |volume: &&Value| {
        let mode = volume["secret"]["defaultMode"].as_i64().or(volume["configMap"]["defaultMode"].as_i64());
        mode.is_some_and(|mode| mode & 0o44 == 0) && process.mounts.iter().any(|mount| volume["name"] == *mount.volume)
    };
    let is_judged = is_other && !is_root && process.pod["securityContext"].get("fsGroup").is_none();
    let volume = items(process.pod, "volumes").filter(|_| is_judged).find(is_closed)?;
    let sentence = format!("only root may read the files of volume {}", quoted(volume["name"].as_str()?));
    Some(process.warns(
        "disk-owner",
        At::Pod("defaultMode"),
        sentence,
        "set `securityContext: { fsGroup: 1000 }` for the pod",
    ))
}

/// Finds a service of a Compose file that cannot write its configuration or its data.
fn read_only_service<'o>(process: &Process<'o>) -> Option<Fault<'o>> {
    let own = service(process);
    let has_volume = own.get("tmpfs").is_some() || process.mounts.iter().any(|mount| mount.path.starts_with("/etc/"));
    if own["read_only"] == true && process.vendor == Vendor::Confluent && process.runs_image() && !has_volume {
        let sentence = "the image writes its configuration below /etc at each start, which is read-only here";
        return Some(process.warns("read-only-root", At::Container("read_only"), sentence, "remove `read_only`"));
    }
    let is_bound_read_only = |line: &&str| {
        let mut parts = line.rsplit(':');
        let (mode, target) = (parts.next(), parts.next().unwrap_or_default());
        let has_data = |folder: &String| !is_unknown(folder) && disks::is_below(folder, target);
        mode == Some("ro") && disks::keeps_data(process) && disks::folders(process).iter().any(has_data)
    };
    items(own, "volumes").filter_map(Value::as_str).find(is_bound_read_only)?;
    let sentence = "the server cannot write to the volume with its data";
    Some(process.warns("read-only-root", At::Container("volumes"), sentence, "remove `:ro`"))
}
