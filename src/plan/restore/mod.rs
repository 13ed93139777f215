//! A platform is made from the VolumeSnapshots of a backup.

mod isolation;

use std::collections::{BTreeMap, BTreeSet};

use kube_verdict::source::{Finding, Findings, excerpt};
use kube_verdict::text::Quantity;
use serde_json::{Value, json};

use super::draft::{Draft, State, Style};
use super::format::{Action, RESTORED_FROM};
use super::step::{Actions, Back, Step};
use super::{Request, Side, Written, backup, only};
use crate::manifest::json::text;
use crate::model::cluster_id;
use crate::model::component::operations::{self, BACKUP, BACKUP_OF, Backup};
use crate::model::part::version::PlatformVersion;
use crate::model::task::Task;

const RULE: &str = "cannot-restore";
const GROUP: &str = "snapshot.storage.k8s.io";

/// What the user has saved of a cluster.
pub(crate) struct Snapshots {
    /// VolumeSnapshots and VolumeSnapshotContents.
    pub objects: Vec<Value>,
    /// The name of the backup, if there are several.
    pub backup: Option<String>,
    /// True if the VolumeSnapshots are made again, although their namespace has the same name.
    pub are_copied: bool,
}

fn refuse<T>(sentence: impl Into<String>, fix: impl Into<String>) -> Result<T, Findings> {
    Err(only(Finding::error(RULE, "the snapshots", sentence, fix)))
}

const ABOUT: &str = "The PVCs are created from the snapshots, and none of them may exist. Then the platform starts: a node whose volume \
                     has come back empty refuses to. **Its connectors continue from the offsets in the backup.**";

const AGAIN: &str = "The snapshots stay as they are. To begin again, delete the restored platform with the PVCs that this stage has made.";

const ZONES: &str = "A restored volume can be in another zone than before, and the rack of its broker follows. A Job moves the replicas \
                     that now share a zone, and evens out the brokers. Kafka serves meanwhile.";

pub(crate) fn restore(snapshots: &Snapshots, side: &Side, request: &Request) -> Result<Written, Findings> {
    let mut draft = Draft::new(side, side, request, Style::Change)?;
    backup::check(&draft)?;
    let (_, target, mut careful) = draft.sides();
    let (name, set) = choose(snapshots, &target.platform.name)?;
    let description = description(&set)?;
    check_platform(&draft, &description)?;
    let origin = set.values().next().map_or("", |snapshot| text(snapshot, "/metadata/namespace"));
    let risks = isolation::check(&mut draft, &description, origin, snapshots.are_copied)?;
    let actions = Actions::Derived { before: vec![action(snapshots, &set, &target)?], after: Vec::new() };

    draft.start_from(
        Vec::new(),
        Step::new("current", "", "The namespace before the restore. It has none of the objects."),
    );
    if !target.platform.metadata.has_zookeeper() {
        careful.set(&["kafka", "formatDisks"], false);
    }
    let back = Back::Needless(AGAIN);
    draft.push(
        Step { actions, risks, back, ..Step::new("restore", "Create the PVCs, and start", ABOUT) },
        careful.clone(),
    )?;
    if may_change_racks(&target) {
        let step = Step::new("rebalance", "Spread the replicas over the zones", ZONES);
        let back = Back::Needless("Finished moves stay.");
        careful.set(&["kafka", "rebalance", "enabled"], false);
        draft.push(Step { task: Some(Task::Balance), back, ..step }, careful)?;
    }
    let about = format!("It restores the backup {name}. Create the namespace and the Secrets of the platform first.");
    draft.finish("Restore the platform", &about)
}

/// True if brokers take their rack from wherever their new volumes are, and a Job of cpgen can repair the replicas.
fn may_change_racks(state: &State) -> bool {
    let State { values, platform, .. } = state;
    values.kafka.reads_zone_label(platform.kubernetes_minor)
        && platform.cluster.brokers().filter(|broker| broker.rack.is_none()).count() > 2
        && operations::runs_on(state.program_version())
        && !values.is_self_balancing()
}

/// Returns the name of the backup, and its snapshots by the name of their PVC.
fn choose<'s>(snapshots: &'s Snapshots, platform: &str) -> Result<(&'s str, BTreeMap<&'s str, &'s Value>), Findings> {
    let mut all: BTreeMap<(&str, &str), BTreeMap<&str, &Value>> = BTreeMap::new();
    let mut others = BTreeSet::new();
    for snapshot in snapshots.objects.iter().filter(|object| object["kind"] == "VolumeSnapshot") {
        let labels = &snapshot["metadata"]["labels"];
        let (Some(name), Some(of)) = (labels[BACKUP].as_str(), labels[BACKUP_OF].as_str()) else { continue };
        if of != platform {
            others.insert(of);
        } else if snapshots.backup.as_ref().is_none_or(|wanted| wanted == name) {
            let set = all.entry((name, text(snapshot, "/metadata/namespace"))).or_default();
            set.insert(text(snapshot, "/spec/source/persistentVolumeClaimName"), snapshot);
        }
    }
    if all.len() > 1 {
        let names: Vec<String> = all.keys().map(|(name, _)| excerpt(name)).collect();
        return refuse(format!("there are several backups: {}", names.join(", ")), "choose one with --backup");
    }
    match (all.pop_first(), others.first()) {
        (Some(((name, _), set)), _) if name.chars().all(|c| c.is_ascii_digit() || c == '-') => Ok((name, set)),
        (None, Some(other)) => refuse(
            format!("the backup is of the platform `{}`, whose name is part of the names of its PVCs", excerpt(other)),
            "keep its `name` in the values",
        ),
        _ => refuse(
            "the file has no such backup of `cpgen plan backup`",
            "write it with `kubectl get volumesnapshots -n NAMESPACE -o yaml`",
        ),
    }
}

/// Returns what all snapshots say about their platform, if the set is consistent and complete.
fn description(set: &BTreeMap<&str, &Value>) -> Result<Backup, Findings> {
    const OTHER: &str = "take another backup";
    let mut first: Option<Backup> = None;
    for snapshot in set.values() {
        let name = excerpt(text(snapshot, "/metadata/name"));
        let said: Value =
            serde_json::from_str(text(&snapshot["metadata"]["annotations"][BACKUP], "")).unwrap_or_default();
        if said["format"].as_u64().is_some_and(|format| format > Backup::FORMAT.into()) {
            return refuse(format!("a newer cpgen has made {name}"), "use that version");
        }
        match serde_json::from_value::<Backup>(said) {
            Ok(own) if *first.get_or_insert_with(|| own.clone()) == own => {}
            _ => return refuse(format!("the Job has not confirmed that {name} is consistent with the others"), OTHER),
        }
        if snapshot["status"]["readyToUse"] != true || snapshot["metadata"]["deletionTimestamp"].is_string() {
            return refuse(
                format!("{name} is not ready to use"),
                format!("wait and save the snapshots again, or {OTHER}"),
            );
        }
    }
    match first {
        Some(backup) if backup.pvcs == set.len() => Ok(backup),
        other => {
            let count = other.map_or(0, |backup| backup.pvcs);
            refuse(format!("the backup is incomplete: it has {} of {count} snapshots", set.len()), OTHER)
        }
    }
}

/// Refuses values with which Kafka would not start on these disks.
fn check_platform(draft: &Draft, backup: &Backup) -> Result<(), Findings> {
    let State { values, platform, .. } = &*draft.target;
    let own = Backup::of(values, &platform.cluster, &platform.instances);
    let refuse = |path: &[&str], sentence: String, fix: String| Err(draft.refuse(RULE, path, sentence, fix));
    // With ZooKeeper, the id is only on the disks.
    let id = cluster_id(values);
    if id != backup.cluster_id && (platform.metadata.has_controllers() || !values.kraft.cluster_id.0.is_empty()) {
        let sentence =
            format!("the values have the cluster id {id}, and the backup has {}", excerpt(&backup.cluster_id));
        return refuse(
            &["kraft", "clusterId"],
            sentence,
            "if this is the right backup, set `kraft.clusterId` to its id".into(),
        );
    }
    if PlatformVersion(own.version.clone()).minor() != PlatformVersion(backup.version.clone()).minor() {
        let sentence =
            format!("the backup is of version {}, and the values have {}", excerpt(&backup.version), own.version);
        return refuse(&["platform", "version"], sentence, "restore with that version, and upgrade afterwards".into());
    }
    if own.node_ids != backup.node_ids || own.pvcs != backup.pvcs {
        let sentence = format!(
            "the backup has {} PVCs, and the first node ids {}",
            backup.pvcs,
            excerpt(&json!(backup.node_ids).to_string())
        );
        return refuse(
            &["kafka"],
            sentence,
            "restore with the nodes, disks and components that the platform had".into(),
        );
    }
    // Values with a dynamic quorum also fit one that has become dynamic without them.
    let is_dynamic_on_disk = !backup.hosts_on_disk.as_ref().unwrap_or(&backup.voters).is_empty();
    let fits = if own.voters.is_empty() { backup.voters.is_empty() } else { is_dynamic_on_disk };
    if !fits {
        let sentence = "the backup has the other kind of quorum".to_owned();
        return refuse(&["kraft", "quorum"], sentence, "restore with the one that the platform had".into());
    }
    Ok(())
}

fn action(snapshots: &Snapshots, set: &BTreeMap<&str, &Value>, target: &State) -> Result<Action, Findings> {
    let (mut objects, mut needed) = (Vec::new(), BTreeMap::new());
    for instance in &target.platform.instances {
        for (name, claim) in instance.pvcs() {
            let Some(snapshot) = set.get(name.as_str()) else {
                return refuse(
                    format!("the backup has no snapshot of the PVC {name}"),
                    "restore with the values that the platform had",
                );
            };
            let (source, uid) = (text(snapshot, "/metadata/name"), text(snapshot, "/metadata/uid"));
            let origin = text(snapshot, "/metadata/namespace");
            let namespace = target.platform.namespace.as_deref().unwrap_or(origin);
            if snapshots.are_copied || namespace != origin {
                objects.extend(copies(snapshots, snapshot, namespace)?);
            } else {
                needed.insert(source.to_owned(), uid.to_owned());
            }
            // As the StatefulSet would make it.
            let mut metadata = json!({ "name": name, "namespace": namespace, "labels": claim.labels, "annotations": claim.annotations });
            instance.selector.iter().for_each(|(key, value)| metadata["labels"][key] = value.as_str().into());
            metadata["annotations"][RESTORED_FROM] = uid.into();
            let mut spec = claim.spec.clone();
            // No provisioner serves a PVC with a selector.
            spec.as_object_mut().and_then(|fields| fields.shift_remove("selector"));
            spec["dataSource"] = json!({ "apiGroup": GROUP, "kind": "VolumeSnapshot", "name": source });
            let size = text(snapshot, "/status/restoreSize");
            if Quantity::parse(size) > Quantity::parse(text(&spec, "/resources/requests/storage")) {
                spec["resources"]["requests"]["storage"] = size.into();
            }
            objects.push(
                json!({ "apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": metadata, "spec": spec }),
            );
        }
    }
    Ok(Action::RestorePvcs { objects, snapshots: needed })
}

/// Returns a VolumeSnapshotContent and a VolumeSnapshot for the same snapshot in the storage. Deleting them leaves that alone.
fn copies(snapshots: &Snapshots, snapshot: &Value, namespace: &str) -> Result<[Value; 2], Findings> {
    let (name, uid) = (text(snapshot, "/metadata/name"), text(snapshot, "/metadata/uid"));
    let is_bound = |object: &&Value| {
        object["kind"] == "VolumeSnapshotContent"
            && object["metadata"]["name"] == snapshot["status"]["boundVolumeSnapshotContentName"]
            && object["status"]["snapshotHandle"].is_string()
    };
    let Some(content) = snapshots.objects.iter().find(is_bound) else {
        return refuse(
            format!(
                "a PVC reads only snapshots of its own namespace, and the file lacks the content of {}",
                excerpt(name)
            ),
            "write it with `kubectl get volumesnapshots,volumesnapshotcontents -n NAMESPACE -o yaml`",
        );
    };
    let (own, version, annotations) =
        (format!("{namespace}.{name}"), format!("{GROUP}/v1"), json!({ RESTORED_FROM: uid }));
    let spec = json!({
        "deletionPolicy": "Retain",
        "driver": content["spec"]["driver"],
        "source": { "snapshotHandle": content["status"]["snapshotHandle"] },
        "volumeSnapshotRef": { "name": name, "namespace": namespace },
    });
    Ok([
        json!({ "apiVersion": version, "kind": "VolumeSnapshotContent", "metadata": { "name": own, "annotations": annotations }, "spec": spec }),
        json!({
            "apiVersion": version,
            "kind": "VolumeSnapshot",
            "metadata": { "name": name, "namespace": namespace, "annotations": annotations },
            "spec": { "source": { "volumeSnapshotContentName": own } },
        }),
    ])
}
