//! What the Job of a backup stops, and what it writes on its VolumeSnapshots.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};
use serde_json::{Value, json};

use crate::model::Values;
use crate::model::resolved::{Cluster, Context, Instance, JOB, env_from_field};

/// On a VolumeSnapshot: the label with the name of its backup, and the annotation with its [`Backup`]. The Job sets that when it
/// knows that the set is consistent.
pub(crate) const BACKUP: &str = "cpgen.dev/backup";

/// The label with the name of its platform. With the platform's own label, whatever prunes by it would delete the backup.
pub(crate) const BACKUP_OF: &str = "cpgen.dev/backup-of";

/// What a platform must have in common with the one whose PVCs it gets.
#[derive(Clone, Debug, PartialEq, Deserialize, Serialize)]
#[serde(rename_all = "camelCase")]
pub(crate) struct Backup {
    pub format: u32,
    pub platform: String,
    /// The version of the brokers.
    pub version: String,
    /// The Job asks Kafka for it.
    #[serde(default)]
    pub cluster_id: String,
    /// The number of snapshots.
    pub pvcs: usize,
    /// The first node id of each StatefulSet of Kafka.
    pub node_ids: BTreeMap<String, u32>,
    /// The hosts of the controllers if the values have a dynamic quorum.
    pub voters: Vec<String>,
    /// The hosts of the voters in the metadata log, as Kafka names them to the Job. Empty unless `kraft.version` is above 0, which
    /// the values need not show. `None` in the backups of cpgen 0.2.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub hosts_on_disk: Option<Vec<String>>,
}

impl Backup {
    pub const FORMAT: u32 = 1;

    pub fn of(values: &Values, cluster: &Cluster, instances: &[Instance]) -> Backup {
        let pools = cluster.pools.iter().filter(|pool| !pool.nodes.is_empty());
        let voters = cluster.controllers().filter(|_| values.kraft.quorum.is_dynamic());
        Backup {
            format: Backup::FORMAT,
            platform: values.name.0.clone(),
            version: values.kafka.version.as_ref().unwrap_or(&values.platform.version).0.clone(),
            cluster_id: String::new(),
            pvcs: instances.iter().map(|instance| instance.pvcs().count()).sum(),
            node_ids: pools.map(|pool| (pool.stateful_set.clone(), pool.ids.start)).collect(),
            voters: voters.map(|node| node.host.clone()).collect(),
            hosts_on_disk: None,
        }
    }
}

/// Gives the Job its rights, and returns what its program reads.
pub(super) fn prepare(context: &Context, class: Option<&str>, others: &[Instance], job: &mut Instance) -> Value {
    // Clients stop first, and the quorum last.
    let stopped: Vec<&Instance> = others.iter().rev().filter(|instance| instance.pvcs().next().is_some()).collect();
    let live =
        |set: &Instance| Some(set.objects.iter().find(|one| one.template == "configmap-live.yaml")?.name.clone());
    let describe = |set: &&Instance| json!({ "name": set.name, "replicas": set.replicas, "liveFiles": live(set) });
    let waves = stopped.chunk_by(|one, other| one.component == other.component);
    let waves: Vec<Value> = waves.map(|wave| wave.iter().map(describe).collect()).collect();
    let pvcs: Vec<String> = stopped.iter().flat_map(|set| set.pvcs()).map(|(name, _)| name).collect();

    let sets: Vec<&String> = stopped.iter().map(|set| &set.name).collect();
    let pods = stopped.iter().flat_map(|set| (0..set.replicas).map(|ordinal| format!("{}-{ordinal}", set.name)));
    let files: Vec<String> = stopped.iter().filter_map(|set| live(set)).collect();
    let notes = job.config_map("configmap-live.yaml", "live", Default::default()).name;
    let rules = json!([
        { "apiGroups": ["apps"], "resources": ["statefulsets"], "resourceNames": sets, "verbs": ["get"] },
        { "apiGroups": ["apps"], "resources": ["statefulsets/scale"], "resourceNames": sets, "verbs": ["patch"] },
        { "apiGroups": [""], "resources": ["pods"], "resourceNames": pods.collect::<Vec<_>>(), "verbs": ["get", "patch"] },
        { "apiGroups": [""], "resources": ["configmaps"], "resourceNames": files, "verbs": ["patch"] },
        { "apiGroups": [""], "resources": ["configmaps"], "resourceNames": [notes], "verbs": ["get", "patch"] },
        { "apiGroups": [""], "resources": ["persistentvolumeclaims"], "resourceNames": pvcs, "verbs": ["get"] },
        { "apiGroups": ["batch"], "resources": ["jobs"], "verbs": ["get"] },
        { "apiGroups": ["snapshot.storage.k8s.io"], "resources": ["volumesnapshots"], "verbs": ["create", "get", "patch", "delete"] },
    ]);
    super::allow(job, rules);
    job.env.push(env_from_field("CPGEN_JOB", "metadata.labels['batch.kubernetes.io/job-name']"));
    json!({
        "waves": waves,
        "pvcs": pvcs,
        "snapshotClass": class,
        "key": BACKUP,
        "notes": notes,
        "labels": { BACKUP_OF: context.values.name.0 },
        "description": Backup::of(context.values, &context.facts.cluster, others),
    })
}

/// Lets Kubernetes replace the Job's pod soon after its node has died, because only the next pod starts Kafka again.
pub(super) fn outlive_its_node(job: &mut Instance) {
    /// Each pod after a refusal only repeats it, and the Job fails after the last one.
    const RETRIES: u32 = 3;
    /// Kubernetes waits 300 seconds by default.
    const EVICTION_SECONDS: u32 = 30;
    for object in job.objects.iter_mut().filter(|object| object.template == JOB) {
        // With this policy, Kubernetes waits until the kubelet of the dead node confirms the end of the pod.
        object.fields.insert("podFailurePolicy".into(), Value::Null);
        object.fields.insert("backoffLimit".into(), RETRIES.into());
    }
    job.tolerations.extend(["not-ready", "unreachable"].map(|state| {
        let key = format!("node.kubernetes.io/{state}");
        json!({ "key": key, "operator": "Exists", "effect": "NoExecute", "tolerationSeconds": EVICTION_SECONDS })
    }));
}
