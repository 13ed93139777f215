//! Data that is lost with its pod, or on a disk that Kafka cannot use.

use kube_verdict::pod::items;

use super::disks;
use super::disks::{class, is_below, is_network, mount};
use crate::change::words::quoted;
use crate::judge::{At, Fault, found, images, is_unknown, when};
use crate::platform::Platform;
use crate::platform::mount::Mount;
use crate::platform::process::{Process, Program, Vendor};

pub fn faults<'o>(process: &Process<'o>, _: &Platform<'o>) -> Vec<Fault<'o>> {
    let mut faults = found([
        when(process.program == Program::Kafka, || deleted_claims(process)),
        when(images::is_original(process), || hidden_programs(process)),
    ]);
    if !process.is_container() || !disks::keeps_data(process) {
        faults.extend(state(process));
        return faults;
    }
    let folders = disks::folders(process);
    let lost = folders.iter().find_map(|folder| hidden(process, folder).or_else(|| outside(process, folder)));
    faults.extend(found([
        lost.or_else(|| unused(process, &folders)),
        root(process, &folders),
        network(process, &folders),
        ephemeral(process, &folders),
    ]));
    faults
}

/// Kafka renames and deletes files that are open, which network file systems do not support.
fn network<'o>(process: &Process<'o>, folders: &[String]) -> Option<Fault<'o>> {
    let class = folders.iter().filter_map(|folder| class(process, folder)).find(|class| is_network(class))?;
    let sentence = format!(
        "storage class {} is a network file system, on which Kafka stops when it deletes old data",
        quoted(class)
    );
    Some(process.warns("network-disk", At::Pod("storageClassName"), sentence, "take a class with disks of their own"))
}

/// Finds brokers whose data is lost with their pods.
fn ephemeral<'o>(process: &Process<'o>, folders: &[String]) -> Option<Fault<'o>> {
    let is_lost = |folder: &&String| mount(process, folder).is_some_and(|mount| mount.is_empty_dir);
    let folder = folders.iter().find(is_lost).filter(|_| process.replicas > 2 && process.is_in_cluster())?;
    let sentence = format!("{} is on an `emptyDir`: each update of the pods loses a copy of all data", quoted(folder));
    Some(process.warns("ephemeral-data", At::Pod("emptyDir"), sentence, "use `volumeClaimTemplates`"))
}

/// The images declare volumes of their own. A volume that is mounted above them does not contain them.
fn hidden<'o>(process: &Process<'o>, folder: &str) -> Option<Fault<'o>> {
    const OWN: [&str; 3] = ["/var/lib/kafka/data", "/var/lib/zookeeper/data", "/var/lib/zookeeper/log"];
    let own = OWN.into_iter().find(|own| is_below(folder, own))?;
    let mount = mount(process, folder).filter(|mount| mount.claim.is_some() && !is_below(&mount.path, own))?;
    let is_declared = matches!(process.vendor, Vendor::Confluent | Vendor::Apache);
    is_declared.then(|| {
        let sentence = format!(
            "the volume at {} stays empty: the image has one of its own at {own}, which is lost with the container",
            quoted(&mount.path)
        );
        process.warns("hidden-volume", At::Container("volumeMounts"), sentence, format!("mount the volume at {own}"))
    })
}

/// Finds data beside the volume that was made for it.
fn outside<'o>(process: &Process<'o>, folder: &str) -> Option<Fault<'o>> {
    // Where the images of Bitnami and Debezium keep their data.
    const OF_OTHERS: [&str; 5] =
        ["/bitnami", "/bitnami/kafka", "/bitnami/kafka/data", "/bitnami/zookeeper", "/kafka/data"];
    let is_for_data = |mount: &&Mount| {
        let path = mount.path.trim_end_matches('/');
        let is_usual =
            path.starts_with("/var/lib/kafka") || path.starts_with("/var/lib/zookeeper") || path.contains("kafka-logs");
        let is_usual = is_usual || process.vendor != Vendor::Other && process.is_complete && OF_OTHERS.contains(&path);
        mount.claim.is_some()
            && (is_usual || process.is_in_cluster() && ["/data", "/logs"].iter().any(|end| path.ends_with(end)))
    };
    let unused = process.mounts.iter().find(is_for_data).filter(|_| mount(process, folder).is_none())?;
    let sentence = format!("the data is in {}, which is on no volume and is lost with the container", quoted(folder));
    let property = if process.get("metadata.log.dir") == Some(folder) { "metadata.log.dir" } else { "log.dirs" };
    let fix = match process.program {
        Program::Kafka => format!("set `{property}` to a folder in {}", quoted(&unused.path)),
        _ => format!("mount a volume at {folder}"),
    };
    Some(process.warns("data-on-no-volume", At::Property(property.to_owned()), sentence, fix))
}

/// Finds a disk that each pod gets, and that holds no data.
fn unused<'o>(process: &Process<'o>, folders: &[String]) -> Option<Fault<'o>> {
    let mounts = || items(process.pod, "containers").flat_map(|one| items(one, "volumeMounts"));
    let claims = items(&process.value["spec"], "volumeClaimTemplates").take(100);
    let mut claims = claims.filter_map(|claim| claim["metadata"]["name"].as_str());
    let is_kept = |folder: &String| mount(process, folder).is_some_and(|mount| mount.claim.is_some());
    let lost = folders.iter().find(|folder| !is_kept(folder) && !is_unknown(folder))?;
    let is_alone = !folders.iter().any(is_kept) && (process.is_complete || process.get("log.dirs").is_some());
    let claim = claims.find(|claim| is_alone || mounts().all(|mount| mount["name"] != *claim))?;
    let sentence =
        format!("the data is in {}, which is not on PVC {} and is lost with the pod", quoted(lost), quoted(claim));
    Some(process.warns("data-on-no-volume", At::Container("volumeMounts"), sentence, "mount the PVC there"))
}

/// ksqlDB without its state reads all its changelogs again at each start.
fn state<'o>(process: &Process<'o>) -> Option<Fault<'o>> {
    const FOLDER: &str = "ksql.streams.state.dir";
    let folder = process.get(FOLDER).or(process.is_complete.then_some("/tmp/kafka-streams"))?;
    let is_kept = mount(process, folder).is_some_and(|mount| mount.claim.is_some()) || is_unknown(folder);
    let has_claims = items(&process.value["spec"], "volumeClaimTemplates").next().is_some();
    let disk = process.mounts.iter().find(|mount| mount.claim.is_some() && has_claims)?;
    (process.program == Program::Ksql && !is_kept).then(|| {
        let sentence = format!("the state is in {}, beside the disk, and is built anew in each pod", quoted(folder));
        process.harms(
            "data-on-no-volume",
            FOLDER,
            sentence,
            format!("set `{FOLDER}` to a folder in {}", quoted(&disk.path)),
        )
    })
}

/// New block devices have a folder `lost+found`, with which Kafka does not start.
fn root<'o>(process: &Process<'o>, folders: &[String]) -> Option<Fault<'o>> {
    if process.program != Program::Kafka {
        return None;
    }
    // These classes give out folders, or file systems without it.
    const WITHOUT: [&str; 10] =
        ["local-path", "hostpath", "xfs", "zfs", "btrfs", "nfs", "efs", "azurefile", "cephfs", "filestore"];
    let may_have_one = |mount: &Mount| {
        let mut templates = items(&process.value["spec"], "volumeClaimTemplates");
        templates.any(|claim| claim["metadata"]["name"] == *mount.volume)
            && mount.class.as_ref().is_none_or(|class| !WITHOUT.iter().any(|word| class.contains(word)))
    };
    let is_root = |folder: &&String| {
        mount(process, folder).is_some_and(|mount| {
            mount.path.trim_end_matches('/') == folder.trim_end_matches('/')
                && mount.sub_path.is_empty()
                && may_have_one(mount)
        })
    };
    // An init container or a start script may remove it.
    let folder = folders.iter().find(is_root).filter(|_| !process.pod.to_string().contains("lost+found"))?;
    let sentence = format!(
        "{} is the top of a new disk, where ext4 has `lost+found`, and Kafka refuses any folder that is not a partition",
        quoted(folder)
    );
    let fix = format!("set `log.dirs` to `{folder}/logs`, or add `subPath: data` to the mount");
    Some(process.warns("disk-root", At::Container("volumeMounts"), sentence, fix))
}

/// Finds disks that go with their StatefulSet.
fn deleted_claims<'o>(process: &Process<'o>) -> Option<Fault<'o>> {
    let spec = &process.value["spec"];
    let field = ["whenDeleted", "whenScaled"]
        .into_iter()
        .find(|field| spec["persistentVolumeClaimRetentionPolicy"][field] == "Delete")?;
    let sentence = format!("with `{field}: Delete`, one wrong command deletes the disks with all messages");
    Some(process.warns("ephemeral-data", At::Pod(field), sentence, "write `Retain`"))
}

/// A mount hides what the image has in its folder. Only a named volume of Docker gets a copy of it.
fn hidden_programs<'o>(process: &Process<'o>) -> Option<Fault<'o>> {
    const PROGRAMS: [&str; 7] = [
        "/etc/confluent",
        "/etc/confluent/docker",
        "/opt/kafka",
        "/opt/kafka/libs",
        "/usr/bin",
        "/usr/share/java",
        "/usr/share/java/kafka",
    ];
    let is_copied =
        |source: &Option<String>| !process.is_in_cluster() && source.as_ref().is_none_or(|name| !name.contains('/'));
    // An init container may copy the files first.
    let has_helper = items(process.pod, "initContainers").any(|one| one["image"] == process.reference());
    let is_own =
        |path: &str| PROGRAMS.contains(&path) && path.starts_with("/opt") == process.reference().contains("apache/");
    let mount = process
        .mounts
        .iter()
        .find(|mount| is_own(mount.path.trim_end_matches('/')) && !is_copied(&mount.claim) && !has_helper)?;
    let sentence = format!("the volume at {} hides the programs of the image", quoted(&mount.path));
    Some(process.warns("hidden-volume", At::Container("volumeMounts"), sentence, "mount it at a new folder"))
}
