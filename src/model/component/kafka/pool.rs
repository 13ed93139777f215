//! The settings of a pool, and the pools that the section `kafka` describes.

use indexmap::IndexMap;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::COMPONENT;
use super::settings::{Kafka, NodeIds};
use crate::model::part::disk::Disk;
use crate::model::part::format::{Replicas, Seconds};
use crate::model::part::placement::Placement;
use crate::model::part::quantity::Bytes;
use crate::model::part::resources::Resources;
use crate::model::part::role::Role;
use crate::model::part::workload::Workload;
use crate::model::resolved::{Pool, Roles};
use crate::model::values::Values;

/// The keys of a pool that start from those of `kafka`.
pub const INHERITED: &[&str] = &["storage", "resources", "heap", "placement", "config", "shutdownNoticeSeconds"];

/// A StatefulSet of Kafka nodes. It shares the bootstrap Service, the listeners and the disruption budget with the others.
#[derive(Clone, Debug, PartialEq, Deserialize, Serialize, JsonSchema)]
#[serde(default, deny_unknown_fields, rename_all = "camelCase")]
pub struct PoolSettings {
    /// Number of pods. It does not follow `kafka.replicas`.
    pub replicas: Replicas,
    /// Node ids (`node.id`). Required: they must never change, and no other node may have them.
    pub node_ids: Option<NodeIds>,
    /// `process.roles`. They do not follow `kafka.roles`, so that a new pool leaves the quorum alone.
    pub roles: Vec<Role>,
    /// The rack of all its brokers (`broker.rack`), such as the zone in `placement.nodeSelector`. Empty: as `kafka.rack` says.
    pub rack: String,
    /// Disks by name, merged over `kafka.storage`. `disk0: null` removes an inherited disk.
    pub storage: IndexMap<String, Disk>,
    /// CPU and memory, merged over `kafka.resources`.
    pub resources: Resources,
    /// Java heap. Unset: as `kafka.heap` says.
    pub heap: Option<Bytes>,
    /// Which nodes its pods may run on, merged over `kafka.placement`.
    pub placement: Placement,
    /// Properties, merged over `kafka.config`.
    pub config: IndexMap<String, String>,
    /// Seconds that a pod has left when its Kubernetes node goes away, such as the notice of a spot node. With it,
    /// `kafka.rollGate.poolHoldSeconds` is not added to the grace period. Unset: as `kafka.shutdownNoticeSeconds` says.
    pub shutdown_notice_seconds: Option<Seconds>,
}

impl Default for PoolSettings {
    fn default() -> PoolSettings {
        let Kafka { roles, storage, resources, heap, placement, config, .. } = Kafka::default();
        let (replicas, node_ids, rack) = (Replicas(1), None, String::new());
        PoolSettings {
            replicas,
            node_ids,
            roles,
            rack,
            storage,
            resources,
            heap,
            placement,
            config,
            shutdown_notice_seconds: None,
        }
    }
}

/// Returns the pool of the section itself, and then those of `kafka.pools` by their ids: the order of keys changes nothing.
/// A pool without ids is left out.
pub(crate) fn pools(values: &Values) -> Vec<Pool> {
    let own = &values.kafka;
    let pool = |name: Option<&str>, roles: &[Role], ids: &NodeIds, rack: &str, storage: &IndexMap<_, _>, workload| {
        let mut pool = Pool::new(values, &COMPONENT, name, Roles::of(roles), ids.first, storage.clone(), workload);
        for node in &mut pool.nodes {
            let single = own.brokers.get(&node.id.to_string()).map_or("", |broker| &broker.rack);
            node.rack = [single, rack].into_iter().find(|rack| !rack.is_empty()).map(str::to_owned);
        }
        Pool { rack: (!rack.is_empty()).then(|| rack.to_owned()), ..pool }
    };
    let mut all = vec![pool(None, &own.roles, &own.node_ids, "", &own.storage, own.workload())];
    for (name, settings) in &own.pools {
        let PoolSettings { replicas, node_ids, roles, rack, storage, resources, heap, placement, config, .. } =
            settings.clone();
        let workload = Workload { replicas, resources, heap, placement, config, ..own.workload() };
        all.extend(node_ids.map(|ids| pool(Some(name), &roles, &ids, &rack, &storage, workload)));
    }
    all[1..].sort_by_key(|pool| pool.ids.start);
    all
}
