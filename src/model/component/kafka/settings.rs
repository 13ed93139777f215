use indexmap::IndexMap;
use kube_verdict::schema::Minor;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::pool::PoolSettings;
use super::scaling::{Rebalance, ScaleGuard};
use crate::model::part::authorization::Authorization;
use crate::model::part::disk::Disk;
use crate::model::part::format::{IpAddress, NodeId, Port, Replicas, Seconds};
use crate::model::part::listener::Listener;
use crate::model::part::placement::Placement;
use crate::model::part::plugin::Plugin;
use crate::model::part::probe::{Probe, Probes};
use crate::model::part::resources::Resources;
use crate::model::part::role::Role;
use crate::model::part::settings::component;
use crate::model::part::workload::{BrokerRollout, Rollout, Workload};
use crate::model::resolved::Files;
use crate::model::section::Metadata;

/// The name of the default disk of brokers.
pub const DISK: &str = "disk0";

component! {
    /// The Kafka brokers.
    Kafka from Workload {
        replicas: Replicas(3),
        resources: Resources::of("1", "4Gi"),
        placement: Placement::one_per_host(),
        probes: Probes {
            // Kafka opens its port after log recovery, which takes hours on a large disk and begins anew after a kill. So
            // the limit is one that no recovery reaches: a week.
            startup: Probe::every(2, 2, 302_400),
            readiness: Probe::every(5, 10, 3),
            liveness: Probe::every(15, 10, 8),
        },
        termination_grace_period_seconds: Seconds(600),
        min_ready_seconds: Seconds(30),
        ..Workload::default()
    },
    /// `process.roles`. With `[broker, controller]` these pods are combined nodes, and there are no separate controllers.
    roles: Vec<Role> = vec![Role::Broker],
    /// Broker ids (`node.id`).
    node_ids: NodeIds = NodeIds { first: NodeId(0) },
    /// Disks by name. Each broker has a PVC for every disk and stores data on all of them (JBOD, `log.dirs`). `disk0: null`
    /// removes the default disk.
    storage: IndexMap<String, Disk> = IndexMap::from([(DISK.to_string(), Disk::of("100Gi"))]),
    /// `false`: a broker or controller whose disk has no `meta.properties` of this cluster refuses to start. A takeover
    /// sets it. It restarts nothing, and has no effect with ZooKeeper.
    format_disks: bool = true,
    /// Listeners by name: the ports on which brokers accept connections. Kafka uses the name in capitals.
    listeners: IndexMap<String, Listener> = IndexMap::from([
        ("replication".to_string(), Listener::on(9091)),
        ("internal".to_string(), Listener::on(9092)),
    ]),
    /// Name of the listener for connections between brokers.
    inter_broker_listener: String = "replication".to_string(),
    /// Name of the listener that the platform's other components use.
    client_listener: String = "internal".to_string(),
    /// Authorization with ACLs. Unset: everybody who can connect may do everything.
    authorization: Option<Authorization> = None,
    /// Jars that each broker installs on its class path before it starts, by name: `{ url: URL, checksum: sha256:... }`. They
    /// can be reporters, authorizers or tiered storage.
    plugins: IndexMap<String, Plugin> = IndexMap::new(),
    /// Settings for single brokers, by broker id.
    brokers: IndexMap<String, Broker> = IndexMap::new(),
    /// Further StatefulSets of nodes, by name. They inherit the settings of this section. With pools, `replicas` may be 0 here.
    pools: IndexMap<String, PoolSettings> = IndexMap::new(),
    /// Rack awareness: the source of `broker.rack`. Kafka uses racks to spread replicas over zones.
    rack: Rack = Rack { from: RackSource::TopologyLabel },
    /// Protects partitions while brokers restart. A restarted broker becomes Ready only when it has caught up,
    /// and a broker does not stop while another one is down.
    roll_gate: RollGate = RollGate::default(),
    /// Load `traffic.jar` into each broker. It keeps the last minute of the metrics about clients, from which `cpgen status`
    /// finds their errors. Changing it restarts the brokers.
    traffic_agent: bool = true,
    /// A Job that spreads the partitions over the brokers. Plans that move partitions take their throttle from here too.
    rebalance: Rebalance = Rebalance::default(),
    /// An admission policy that lets the API server refuse a scale-down of brokers that are not drained.
    scale_guard: ScaleGuard = ScaleGuard::default(),
    /// How the StatefulSet starts and replaces pods.
    #[serde(with = "BrokerRollout")]
    rollout: Rollout = Rollout::default(),
    /// Seconds that a pod has left when its Kubernetes node goes away, such as the notice of a spot node. The preStop hook then
    /// waits for a third of them at most, so that the server can stop cleanly. Unset: the pod has its whole grace period. Pools inherit it.
    shutdown_notice_seconds: Option<Seconds> = None,
}

impl Kafka {
    /// Adds the file that keeps the start script from formatting disks. The script knows only the `meta.properties` of KRaft.
    pub(crate) fn guard_disks(&self, metadata: Metadata, live: &mut Files) {
        if !self.format_disks && !metadata.has_zookeeper() {
            live.text("never-format", "kafka.formatDisks is false\n".into());
        }
    }

    /// True if brokers can read their zone: Kubernetes copies the zone label of the node to pods from 1.35 on
    /// (KEP-4742).
    pub fn reads_zone_label(&self, kubernetes: Minor) -> bool {
        self.rack.from == RackSource::TopologyLabel && kubernetes.number() >= 35
    }

    /// True if the values set a rack for each broker.
    pub fn all_racks_are_set(&self) -> bool {
        let has_one = |id: u32| self.brokers.get(&id.to_string()).is_some_and(|broker| !broker.rack.is_empty());
        (self.node_ids.first.0..).take(self.replicas.0 as usize).all(has_one)
    }
}

/// Consecutive node ids.
#[derive(Clone, Debug, PartialEq, Deserialize, Serialize, JsonSchema)]
#[serde(default, deny_unknown_fields, rename_all = "camelCase")]
pub struct NodeIds {
    /// Id of the first broker or controller; the others get the next ids. Brokers and controllers must have different
    /// ids.
    pub first: NodeId,
}

impl Default for NodeIds {
    fn default() -> NodeIds {
        NodeIds { first: NodeId(0) }
    }
}

/// Settings for a single broker.
#[derive(Clone, Debug, Default, PartialEq, Deserialize, Serialize, JsonSchema)]
#[serde(default, deny_unknown_fields, rename_all = "camelCase")]
pub struct Broker {
    /// Properties for this broker only. They override `kafka.config`.
    pub config: IndexMap<String, String>,
    /// The address that this broker advertises to clients, by listener.
    pub advertise: IndexMap<String, Address>,
    /// The rack of this broker (`broker.rack`). Empty: as `kafka.rack` says.
    pub rack: String,
}

/// The address that a broker advertises to clients.
#[derive(Clone, Debug, Default, PartialEq, Deserialize, Serialize, JsonSchema)]
#[serde(default, deny_unknown_fields, rename_all = "camelCase")]
pub struct Address {
    /// Host name or IP. Empty: the same as for the other brokers.
    pub host: String,
    /// Port. Unset: the same as for the other brokers.
    pub port: Option<Port>,
    /// Fixed IP of this broker's load balancer, if the listener has `expose.loadBalancer`. The broker advertises it unless a `host`
    /// is set here or there.
    #[serde(rename = "loadBalancerIP")]
    pub load_balancer_ip: Option<IpAddress>,
}

/// Rack awareness: the source of `broker.rack`. Kafka uses racks to spread replicas over zones.
#[derive(Clone, Debug, PartialEq, Deserialize, Serialize, JsonSchema)]
#[serde(default, deny_unknown_fields, rename_all = "camelCase")]
pub struct Rack {
    /// The source of the rack.
    pub from: RackSource,
}

impl Default for Rack {
    fn default() -> Rack {
        Rack { from: RackSource::TopologyLabel }
    }
}

/// Rack awareness: the source of `broker.rack`. Kafka uses racks to spread replicas over zones.
#[derive(Clone, Copy, Debug, PartialEq, Deserialize, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub enum RackSource {
    /// The zone of the node (`topology.kubernetes.io/zone`). Needs Kubernetes 1.35: on older versions, brokers have no
    /// rack.
    TopologyLabel,
    /// Brokers have no rack.
    None,
}

/// After a restart a broker becomes Ready when no reachable broker has under-replicated partitions, or its own
/// replicas have been in sync for 30 seconds. From then on an open port is enough. A broker that is told to stop waits while another one is down.
#[derive(Clone, Debug, PartialEq, Deserialize, Serialize, JsonSchema)]
#[serde(default, deny_unknown_fields, rename_all = "camelCase")]
pub struct RollGate {
    /// Turn this protection on. `false`: a broker is Ready as soon as its port is open, and a rolling update can take
    /// partitions below `min.insync.replicas`.
    pub enabled: bool,
    /// Port on which brokers read each other's state (Jolokia, read-only).
    pub port: Port,
    /// Seconds after which a restarted broker becomes Ready even if partitions are still under-replicated. Unset:
    /// never. Set it for the rolling update that enables this protection or changes `port`, because brokers that have
    /// not restarted yet cannot answer.
    pub give_up_after_seconds: Option<Seconds>,
    /// Seconds that a stopping broker waits at most for another one that is down or catching up. 0: it does not wait.
    /// Keep it at least 60 seconds below `kafka.terminationGracePeriodSeconds`.
    pub hold_seconds: Seconds,
    /// Seconds that a stopping node of `kafka.pools` waits at most while partitions are under-replicated or the quorum needs it.
    /// They are added to its grace period, unless it has `shutdownNoticeSeconds`.
    pub pool_hold_seconds: Seconds,
    /// Close the PodDisruptionBudget while Kafka cannot spare a pod, so that node drains wait: a broker or controller that has
    /// fallen behind turns not Ready. Changing it restarts the controllers or ZooKeeper, whose probes then run every 5 seconds.
    pub close_budget: bool,
}

impl Default for RollGate {
    fn default() -> RollGate {
        RollGate {
            enabled: true,
            port: Port(7777),
            give_up_after_seconds: None,
            hold_seconds: Seconds(180),
            pool_hold_seconds: Seconds(3600),
            close_budget: false,
        }
    }
}
