//! VolumeSnapshots of all PVCs, taken while their pods are stopped.

use kube_verdict::source::{Finding, Findings};

use super::draft::{Draft, State, Style};
use super::format::{Action, Restart};
use super::step::{Actions, Step};
use super::{Request, Side, UNPLANNABLE, Written, only, stage_of};
use crate::manifest::{Object, ObjectRef};
use crate::model::part::format::in_namespace;
use crate::model::resolved::TIERED_STORAGE;
use crate::model::task::Task;

const ABOUT: &str = "**Kafka is down** from the stop of the brokers until the storage has cut the snapshots and the brokers have \
                     started again: usually a few minutes. An upload of the snapshots does not count. A Job does the work and \
                     prints the downtime. If anything fails, or the storage needs more than 5 minutes, it starts the pods again. \
                     Pause Argo CD's self-heal or Flux first: pods that start too early fail the backup.";

/// The rule of a backup or a restore with segments in an object store.
pub(super) const TIERED: &str = "tiered-backup";

pub(crate) fn backup(side: &Side, class: Option<&str>, request: &Request) -> Result<Written, Findings> {
    let mut draft = Draft::new(side, side, request, Style::Change)?;
    check(&draft)?;
    check_retention_policy(&draft.target)?;
    let (now, _, same) = draft.sides();
    if let Some(path) = tiered_storage(&now) {
        let sentence = "the backup lacks the segments in the object store, and the brokers go on deleting them there";
        draft.warnings.push(Finding::warning(
            TIERED,
            path.join("."),
            sentence,
            "back up the bucket too, or turn on its versioning",
        ));
    }
    let stopped = || now.platform.instances.iter().filter(|instance| instance.pvcs().next().is_some());
    let here = in_namespace(now.platform.namespace.as_deref());
    let starts: String = stopped()
        .map(|set| format!("kubectl scale statefulset/{}{here} --replicas={}\n", set.name, set.replicas))
        .collect();
    let step = Step {
        task: Some(Task::Backup(class.map(str::to_owned))),
        then: format!(
            "If the node of the Job dies, another pod of the Job starts the platform. If the Job itself is gone while Kafka is down, \
             start the pods by hand:\n\n```text\n{starts}```"
        ),
        actions: Actions::Listed(Box::new(|_, objects| run_once(objects))),
        restarts: stopped()
            .map(|set| Restart { workload: set.name.clone(), course: "all pods at once".to_owned() })
            .collect(),
        ..Step::new("backup", "Stop, take the snapshots, start", ABOUT)
    };
    draft.push(step, same)?;
    let about =
        "Each run of this plan makes a new backup, named after its time. Values and Secrets are not part of it.";
    draft.finish("Back up the PVCs", about)
}

/// Returns actions that leave a complete Job alone when the plan is continued. The Job of a check would run again.
fn run_once(objects: &[Object]) -> Vec<Action> {
    let jobs =
        objects.iter().filter(|object| object.kind() == "Job" && stage_of(object) == Some(Task::Backup(None).name()));
    vec![
        Action::Apply { except: Vec::new() },
        Action::Wait { objects: jobs.map(|job| ObjectRef::of(&job.value)).collect() },
    ]
}

/// Refuses StatefulSets that delete their PVCs when the Job scales them to 0.
fn check_retention_policy(state: &State) -> Result<(), Findings> {
    let deletes = |set: &&Object| set.value["spec"]["persistentVolumeClaimRetentionPolicy"]["whenScaled"] == "Delete";
    let Some(set) = state.checked.objects().iter().find(deletes) else { return Ok(()) };
    let sentence = "it has `whenScaled: Delete`, and the backup scales it to 0, which would delete its PVCs";
    let fix = "apply `whenScaled: Retain` in its `persistentVolumeClaimRetentionPolicy` first";
    Err(only(Finding::error(UNPLANNABLE, ObjectRef::of(&set.value).to_string(), sentence, fix)))
}

/// Returns the key in the values that may turn on the tiered storage of Kafka or of the enterprise edition.
pub(super) fn tiered_storage(state: &State) -> Option<Vec<&str>> {
    let kafka = &state.values.kafka;
    let of_pools = state.platform.cluster.pools.iter().map(|pool| (pool.path(&["config"]), &pool.workload.config));
    let of_brokers = kafka.brokers.iter().map(|(id, broker)| (vec!["kafka", "brokers", id, "config"], &broker.config));
    let configs: Vec<_> = of_pools.chain(of_brokers).collect();
    [TIERED_STORAGE, "confluent.tier.feature"].into_iter().find_map(|property| {
        let is_on = |value: &String| !value.trim().eq_ignore_ascii_case("false");
        let plain =
            configs.iter().find(|(_, config)| config.get(property).is_some_and(is_on)).map(|(path, _)| path.clone());
        let secret = kafka.config_from_secrets.contains_key(property).then(|| vec!["kafka", "configFromSecrets"]);
        Some([plain.or(secret)?, vec![property]].concat())
    })
}

/// Refuses a platform whose PVCs do not hold all of Kafka.
pub(super) fn check(draft: &Draft) -> Result<(), Findings> {
    let (values, platform) = (&draft.target.values, &draft.target.platform);
    let has_quorum = platform.cluster.controllers().next().is_some()
        || platform.instances.iter().any(|one| one.component == "zookeeper");
    if !values.kafka.enabled || !has_quorum {
        let sentence = "the brokers or their metadata are outside this platform, so its PVCs are no whole Kafka";
        return Err(draft.refuse(UNPLANNABLE, &["external"], sentence, "copy the topics with `mirrors` instead"));
    }
    let of_pools = platform.cluster.pools.iter().filter(|pool| !pool.nodes.is_empty());
    let mut ephemeral =
        of_pools.filter(|pool| pool.storage.values().any(|disk| disk.ephemeral)).map(|pool| pool.path(&["storage"]));
    let in_zookeeper = platform.metadata.has_zookeeper()
        && (values.zookeeper.storage.data.ephemeral || values.zookeeper.storage.log.ephemeral);
    match ephemeral.next().or(in_zookeeper.then(|| vec!["zookeeper", "storage"])) {
        Some(path) => {
            Err(draft.refuse(UNPLANNABLE, &path, "an ephemeral disk is lost when its pod stops", "give it a PVC"))
        }
        None => Ok(()),
    }
}
