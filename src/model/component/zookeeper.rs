//! The ZooKeeper ensemble: Confluent Platform up to 7.9.

use indexmap::IndexMap;
use kube_verdict::source::Findings;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::derived::{budget, hold_for_quorum, limit_hook, refuse_derived, statefulset_strategy};
use super::{Component, License};
use crate::model::part::disk::Disk;
use crate::model::part::format::{Replicas, Seconds};
use crate::model::part::placement::Placement;
use crate::model::part::probe::{Probe, Probes};
use crate::model::part::resources::{HeapRule, Resources};
use crate::model::part::settings::component;
use crate::model::part::workload::{PodManagement, Rollout, Workload};
use crate::model::resolved::{
    Audience, Context, Endpoint, Files, Handler, Instance, InstancePlan, Java, NamedPort, Properties, STATEFUL_SET,
};

component! {
    /// The ZooKeeper ensemble.
    Zookeeper from Workload {
        replicas: Replicas(3),
        resources: Resources::of("250m", "1Gi"),
        placement: Placement::one_per_host(),
        probes: Probes {
            startup: Probe::every(5, 5, 60),
            readiness: Probe::every(10, 5, 3),
            liveness: Probe::every(15, 5, 6),
        },
        termination_grace_period_seconds: Seconds(120),
        min_ready_seconds: Seconds(15),
        ..Workload::default()
    },
    /// The disks of each server: one for snapshots, one for the transaction log.
    storage: Storage = Storage::default(),
    /// How the StatefulSet starts and replaces pods.
    rollout: Rollout = Rollout::default(),
    /// Seconds that a pod has left when its Kubernetes node goes away, such as the notice of a spot node. The preStop hook then
    /// waits for a third of them at most, so that the server can stop cleanly. Unset: the pod has its whole grace period.
    shutdown_notice_seconds: Option<Seconds> = None,
}

/// The disks of a ZooKeeper server.
#[derive(Clone, Debug, PartialEq, Deserialize, Serialize, JsonSchema)]
#[serde(default, deny_unknown_fields, rename_all = "camelCase")]
pub struct Storage {
    /// Snapshots (`dataDir`).
    pub data: Disk,
    /// Transaction log (`dataLogDir`).
    pub log: Disk,
}

impl Default for Storage {
    fn default() -> Storage {
        Storage { data: Disk::of("10Gi"), log: Disk::of("10Gi") }
    }
}

/// The entry in the list of components.
pub const COMPONENT: Component = Component {
    name: "zookeeper",
    key: "zookeeper",
    title: "ZooKeeper",
    server: None,
    client_prefixes: &[],
    has_clusters: false,
    clients: &["kafka", "kraft", "zookeeper", "control-center"],
    license: License::Never,
    chart_name: "cp-zookeeper",
    chart_ports: &[("peer", "server"), ("election", "leader-election")],
    shared_templates: "configmap configmap-exporter configmap-live networkpolicy poddisruptionbudget service \
                       service-headless serviceaccount statefulset",
    interfaces: None,
    resolve,
};

/// The ports for clients, followers and elections: ZooKeeper's defaults.
pub const CLIENT_PORT: u32 = 2181;
const PEER_PORT: u32 = 2888;
const ELECTION_PORT: u32 = 3888;

const DERIVED: &[(&str, &str)] = &[
    ("dataDir", "zookeeper.storage.data"),
    ("dataLogDir", "zookeeper.storage.log"),
    ("clientPort", "nothing: the port is 2181"),
    ("server.*", "zookeeper.replicas"),
];

fn resolve(context: &Context, findings: &mut Findings) -> Vec<Instance> {
    let own = &context.values.zookeeper;
    if !own.enabled || !context.facts.metadata.has_zookeeper() || !context.wants_quorum("zookeeper") {
        return Vec::new();
    }
    let workload = own.workload();
    let plan = InstancePlan {
        component: &COMPONENT,
        section: vec!["zookeeper"],
        role: "ensemble",
        cluster: None,
        workload: &workload,
        repository: "confluentinc/cp-zookeeper",
        tag: context.version(&own.version).0,
        java: Java {
            prefix: "KAFKA",
            heap: HeapRule { percent: 50, at_most: 4 << 30 },
            log4j2: context.version(&own.version).has_log4j2(),
        },
        ports: vec![
            NamedPort::new("client", CLIENT_PORT),
            NamedPort::new("peer", PEER_PORT),
            NamedPort::new("election", ELECTION_PORT),
        ],
        probes: [Handler::Tcp("client"), readiness(own), Handler::Tcp("client")],
        env: Vec::new(),
        update_strategy: statefulset_strategy(&own.rollout),
    };
    refuse_derived(context, &plan, DERIVED, findings);
    let mut instance = Instance::new(context, &plan);
    instance.pod_management = own.rollout.pod_management;
    let mut config = Files::default();
    config
        .properties("zookeeper.properties", &properties(context, &instance, &workload.config))
        .file("start.sh", "zookeeper/start.sh")
        .file("functions.sh", "part/functions.sh")
        .file("fallback.sh", "part/fallback.sh");
    config.text(plan.java.log4j_file(), plan.java.log4j(&workload.logging));
    let mut live = Files::default();
    live.file("ready.sh", "zookeeper/ready.sh").file("last-good.sh", "part/last-good.sh");
    let servers = context.facts.ensemble.as_ref().map(|ensemble| ensemble.hosts.as_slice());
    hold_for_quorum(&mut instance, &mut live, servers.unwrap_or_default());
    limit_hook(&instance, &mut live, own.shutdown_notice_seconds);
    for (at, disk) in disks(context).iter().zip([&own.storage.data, &own.storage.log]) {
        instance.storage.disk(at.claim, at.mount, disk);
    }
    instance.add_files(context, &plan, config, live, findings);
    instance.add_objects(&plan, STATEFUL_SET);
    budget::equip(context, &mut instance);
    budget::check(context, &plan.section, &workload, findings);
    if own.rollout.pod_management == PodManagement::OrderedReady {
        budget::warn(context, &["zookeeper", "rollout", "podManagement"], findings);
    }
    instance.endpoints.push(Endpoint {
        component: instance.folder.clone(),
        audience: Audience::Inside,
        address: format!("{}:{CLIENT_PORT}", context.host(&instance.name)),
        purpose: "CLIENT".into(),
        protocol: "PLAINTEXT",
    });
    vec![instance]
}

/// Returns the readiness probe: a server is Ready when it belongs to a quorum. With `OrderedReady` an open port is
/// enough, because the next server starts only after this one is Ready.
fn readiness(own: &Zookeeper) -> Handler {
    match own.rollout.pod_management {
        PodManagement::Parallel => Handler::Script("ready.sh"),
        PodManagement::OrderedReady => Handler::Tcp("client"),
    }
}

/// A disk of a server: its claim, its mount path, and the folder with the data.
struct ServerDisk {
    claim: &'static str,
    mount: &'static str,
    folder: &'static str,
}

/// Returns the two disks. In the old chart the data is at the root of the disk, not in a folder.
fn disks(context: &Context) -> [ServerDisk; 2] {
    const DATA: &str = "/var/lib/zookeeper/data";
    const LOG: &str = "/var/lib/zookeeper/log";
    if context.keeps_chart() {
        [
            ServerDisk { claim: "datadir", mount: DATA, folder: DATA },
            ServerDisk { claim: "datalogdir", mount: LOG, folder: LOG },
        ]
    } else {
        [
            ServerDisk { claim: "data", mount: DATA, folder: "/var/lib/zookeeper/data/zookeeper" },
            ServerDisk { claim: "log", mount: LOG, folder: "/var/lib/zookeeper/log/zookeeper" },
        ]
    }
}

fn properties(context: &Context, instance: &Instance, config: &IndexMap<String, String>) -> Properties {
    let mut properties = Properties::default();
    let [data, log] = disks(context);
    properties
        .set("dataDir", data.folder)
        .set("dataLogDir", log.folder)
        .set("clientPort", CLIENT_PORT)
        .set("tickTime", 2000)
        .set("initLimit", 10)
        .set("syncLimit", 5)
        .set("maxClientCnxns", 60)
        // ZooKeeper's default of 0 never deletes snapshots, so the disk fills up.
        .set("autopurge.snapRetainCount", 3)
        .set("autopurge.purgeInterval", 24)
        .set("4lw.commands.whitelist", "srvr,mntr,ruok")
        .set("admin.enableServer", false)
        // The DNS name of a server may not resolve yet when it starts.
        .set("quorumListenOnAllIPs", true);
    for ordinal in 0..instance.replicas {
        let host = context.host(&instance.headless_service);
        let server = format!("{}-{ordinal}.{host}:{PEER_PORT}:{ELECTION_PORT}", instance.name);
        properties.set(&format!("server.{}", ordinal + 1), server);
    }
    properties.overlay(config);
    properties
}
