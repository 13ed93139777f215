//! KRaft controllers: Confluent Platform from 7.9 on.

mod inherited;
mod listeners;
mod migration;
mod quorum;
mod step;

pub use quorum::{MetadataVersion, Quorum};

use indexmap::IndexMap;
use kafka_verdict::dialect::cpgen as dialect;
use kafka_verdict::property::Server;
use kube_verdict::source::Findings;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use serde_json::Value;

use crate::model::component::derived::{
    admin_api, budget, hold_for_quorum, install_on_class_path, limit_hook, refuse_derived, statefulset_strategy,
};
use crate::model::component::{Component, License};
use crate::model::part::disk::Disk;
use crate::model::part::format::{self, ClusterId, NodeId, Replicas, Seconds};
use crate::model::part::listener::{CONTROLLER_PORT, Listener};
use crate::model::part::placement::Placement;
use crate::model::part::plugin::Plugin;
use crate::model::part::probe::{Probe, Probes};
use crate::model::part::resources::{HeapRule, Resources};
use crate::model::part::role::Role;
use crate::model::part::settings::component;
use crate::model::part::workload::{NetworkPolicySettings, PodManagement, Rollout, Workload};
use crate::model::resolved::{
    AUTHORIZED, Audience, Authorizer, CONTROLLER_CLIENTS, Context, ControllerRole, Controllers, Endpoint, Files,
    Handler, Instance, InstancePlan, Java, NamedPort, Pool, Properties, Roles, STATEFUL_SET, authorize,
    enable_migration, enterprise, env, keep_jmx, kept, telemetry, telemetry_secrets, topic_defaults,
};
use crate::model::section::Metadata;
use crate::model::values::Values;

component! {
    /// The KRaft controllers.
    Kraft from Workload {
        replicas: Replicas(3),
        resources: Resources::of("250m", "2Gi"),
        placement: Placement::one_per_host(),
        probes: Probes {
            startup: Probe::every(10, 5, 60),
            readiness: Probe::every(10, 5, 3),
            liveness: Probe::every(15, 5, 6),
        },
        termination_grace_period_seconds: Seconds(120),
        min_ready_seconds: Seconds(20),
        // Whoever reaches their port can change the metadata of the cluster, unless the listener authenticates.
        network_policy: NetworkPolicySettings { enabled: true, ..NetworkPolicySettings::default() },
        ..Workload::default()
    },
    /// Kafka's cluster id, as `kafka-storage random-uuid` prints it. It must never change. Empty: derived from the
    /// namespace and name; `cpgen init` writes it to the values file.
    cluster_id: ClusterId = ClusterId(String::new()),
    /// The kind of quorum. With `dynamic`, the number of controllers can change.
    quorum: Quorum = Quorum::Static,
    /// The version of Kafka's metadata. With `newest`, a Job raises it, which cannot be undone: wait some days after an upgrade.
    metadata_version: MetadataVersion = MetadataVersion::Keep,
    /// Listeners of the controllers, by name. They take `tls` and `authentication.plain`: SCRAM cannot work here. On a
    /// running platform, change them with `cpgen apply` or a plan.
    listeners: IndexMap<String, Listener> = IndexMap::from([(listeners::DEFAULT.to_owned(), Listener::of_controllers())]),
    /// Name of the listener that brokers and controllers dial.
    listener: String = listeners::DEFAULT.to_owned(),
    /// Jars for the class path of controllers, as in `kafka.plugins`. Controllers run authorizers and topic policies.
    plugins: IndexMap<String, Plugin> = IndexMap::new(),
    /// Controller ids (`node.id`).
    node_ids: NodeIds = NodeIds::default(),
    /// The disk of each controller.
    storage: Storage = Storage::default(),
    /// Protects the metadata of the cluster. A controller with an empty disk waits while other nodes hold metadata and
    /// no controller leads a majority; its log says how to continue.
    format_guard: FormatGuard = FormatGuard::default(),
    /// How the StatefulSet starts and replaces pods.
    rollout: Rollout = Rollout::default(),
    /// Seconds that a pod has left when its Kubernetes node goes away, such as the notice of a spot node. The preStop hook then
    /// waits for a third of them at most, so that the server can stop cleanly. Unset: the pod has its whole grace period.
    shutdown_notice_seconds: Option<Seconds> = None,
}

/// A controller with an empty disk waits while other nodes hold metadata and no controller leads a majority. Otherwise
/// controllers with empty disks could elect a leader, and the cluster would lose all metadata.
#[derive(Clone, Debug, PartialEq, Deserialize, Serialize, JsonSchema)]
#[serde(default, deny_unknown_fields, rename_all = "camelCase")]
pub struct FormatGuard {
    /// Turn this protection on. `false`: controllers format an empty disk at once.
    pub enabled: bool,
    /// Port on which controllers read each other's metadata offset (Jolokia, read-only). Use the same port as
    /// `kafka.rollGate`, so that brokers are asked too.
    pub port: format::Port,
}

impl Default for FormatGuard {
    fn default() -> FormatGuard {
        FormatGuard { enabled: true, port: format::Port(7777) }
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
        NodeIds { first: NodeId(9990) }
    }
}

/// The disk of a controller.
#[derive(Clone, Debug, PartialEq, Deserialize, Serialize, JsonSchema)]
#[serde(default, deny_unknown_fields, rename_all = "camelCase")]
pub struct Storage {
    /// The metadata log.
    pub metadata: Disk,
}

impl Default for Storage {
    fn default() -> Storage {
        Storage { metadata: Disk::of("10Gi") }
    }
}

/// The entry in the list of components.
pub const COMPONENT: Component = Component {
    name: "kraft",
    key: "kraft",
    title: "KRaft controllers",
    server: Some(Server::Broker),
    client_prefixes: &[],
    has_clusters: false,
    clients: CONTROLLER_CLIENTS,
    license: License::Enterprise,
    // cp-helm-charts has no KRaft controllers. Their name follows its pattern.
    chart_name: "cp-kraft",
    chart_ports: &[],
    shared_templates: "configmap configmap-agent configmap-exporter configmap-live configmap-program job networkpolicy \
                       poddisruptionbudget service service-headless serviceaccount statefulset",
    interfaces: None,
    resolve,
};

/// The default port of the controllers' listener.
pub const PORT: u32 = CONTROLLER_PORT;

const DERIVED: &[(&str, &str)] = &[
    ("process.roles", "nothing: these pods are controllers only"),
    ("node.id", "kraft.nodeIds.first"),
    ("controller.quorum.voters", "kraft.replicas"),
    ("controller.quorum.bootstrap.servers", "kraft.replicas"),
    ("controller.quorum.auto.join.enable", "kraft.quorum"),
    ("controller.listener.names", "kraft.listener"),
    ("listeners", "kraft.listeners"),
    ("listener.security.protocol.map", "kraft.listeners"),
    ("log.dirs", "kraft.storage.metadata"),
    ("metadata.log.dir", "kraft.storage.metadata"),
    ("zookeeper.*", "platform.metadata"),
];

const AUTHORIZER: &str = "authorizer.class.name";
const PROTOCOLS: &str = "listener.security.protocol.map";

/// Returns the pool of separate controllers.
pub(crate) fn pool(values: &Values) -> Pool {
    let own = &values.kraft;
    let claim = kept(values, &COMPONENT, None).map(|kept| kept.claim.as_str()).filter(|claim| !claim.is_empty());
    let storage = IndexMap::from([(claim.unwrap_or("metadata").to_owned(), own.storage.metadata.clone())]);
    Pool::new(values, &COMPONENT, None, Roles::of(&[Role::Controller]), own.node_ids.first, storage, own.workload())
}

fn resolve(context: &Context, findings: &mut Findings) -> Vec<Instance> {
    let mut all: Vec<Instance> = migration::job(context, findings).into_iter().collect();
    let Some(controllers) = &context.facts.controllers else { return all };
    listeners::check(context, findings);
    if context.values.kafka.enabled {
        inherited::check(context, findings);
    }
    let cluster = &context.facts.cluster;
    if let Some(first) = cluster.controller_pools().next().filter(|_| context.wants_quorum("kraft")) {
        all.extend(quorum::jobs(context, controllers, first, findings));
        for pool in cluster.pools_of(&COMPONENT) {
            all.extend(
                ControllerRole::of(context, pool).map(|role| controller(context, controllers, pool, &role, findings)),
            );
        }
    }
    all
}

fn controller(
    context: &Context,
    controllers: &Controllers,
    pool: &Pool,
    role: &ControllerRole,
    findings: &mut Findings,
) -> Instance {
    let own = &context.values.kraft;
    let workload = &pool.workload;
    let version = context.version(&workload.version);
    let (name, listener) = own.dialled();
    let alive = || {
        if name == listeners::DEFAULT { Handler::Tcp(listeners::DEFAULT) } else { Handler::TcpPort(listener.port.0) }
    };
    let mut env = environment(own, pool, &controllers.cluster_id);
    if kept(context.values, &COMPONENT, None).is_some() {
        env.extend(role.environment());
    }
    let plan = InstancePlan {
        component: &COMPONENT,
        section: vec!["kraft"],
        role: "controller",
        cluster: None,
        workload,
        repository: context.kafka_image(),
        tag: version.0.clone(),
        java: Java { prefix: "KAFKA", heap: HeapRule { percent: 75, at_most: 8 << 30 }, log4j2: version.has_log4j2() },
        ports: own.ports(),
        probes: [alive(), alive(), alive()],
        env,
        update_strategy: statefulset_strategy(&own.rollout),
    };
    refuse_derived(context, &plan, DERIVED, findings);
    if context.values.kafka.authorization.is_some() {
        refuse_derived(context, &plan, AUTHORIZED, findings);
    }
    let brokers = &context.values.kafka;
    if brokers.workload().sets(AUTHORIZER) && !workload.sets(AUTHORIZER) {
        let section = if brokers.config.contains_key(AUTHORIZER) { "config" } else { "configFromSecrets" };
        let sentence = "nobody can create ACLs, because the controllers have no authorizer";
        let fix = "remove it and set kafka.authorization, which controllers follow too, and give kraft.listeners mTLS";
        context.warning(findings, "authorizer-on-brokers-only", &["kafka", section, AUTHORIZER], sentence, fix);
    }
    if own.rollout.pod_management == PodManagement::OrderedReady && own.replicas.0 > 1 {
        let path = ["kraft", "rollout", "podManagement"];
        let sentence = "controllers must start together, because a quorum needs more than half of them";
        context.error(findings, "ordered-quorum", &path, sentence, "remove it: `Parallel` is the default");
    }
    let mut instance = Instance::new(context, &plan);
    instance.readiness_probe =
        budget::controller_readiness(context, &workload.probes.readiness, listener.port.0, &["last-good.sh"]);
    instance.secrets.extend(telemetry_secrets(context));
    instance.secrets.extend(inherited::secrets(context));
    context.facts.peers.equip(&mut instance);
    own.security(true).equip(&mut instance);
    if context.facts.metadata == Metadata::MigrationBack {
        instance.replicas = 0;
    }
    let mut config = Files::default();
    config
        .properties("controller.properties", &properties(context, controllers, pool, role))
        .text(dialect::POD_FILE, pod(role))
        .file("start.sh", role.start_script())
        .file("functions.sh", "part/functions.sh")
        .file("fallback.sh", "part/fallback.sh")
        .file("node.sh", "part/node.sh")
        .text(plan.java.log4j_file(), plan.java.reloaded_log4j(&workload.logging));
    for (name, disk) in &pool.storage {
        instance.storage.disk(name, &Pool::mount_path(name), disk);
    }
    let mut live = Files::default();
    role.add_format_guard(&mut config, &mut live);
    if role.has_format_guard() {
        let own_brokers = context.facts.kafka.as_ref().filter(|kafka| !kafka.external);
        live.addresses("brokers", own_brokers.map(|kafka| kafka.hosts.as_slice()).unwrap_or_default());
        budget::add_files(context, &COMPONENT, listener.port.0, &mut live);
    } else {
        budget::warn(context, &["kraft", "formatGuard", "enabled"], findings);
    }
    live.file("jolokia.sh", "part/jolokia.sh").file("last-good.sh", "part/last-good.sh");
    context.values.kafka.guard_disks(context.facts.metadata, &mut live);
    hold_for_quorum(&mut instance, &mut live, &controllers.hosts);
    limit_hook(&instance, &mut live, own.shutdown_notice_seconds);
    instance.add_files(context, &plan, config, live, findings);
    install_on_class_path(context, &plan, &own.plugins, &mut instance, findings);
    instance.add_objects(&plan, STATEFUL_SET);
    budget::equip(context, &mut instance);
    budget::check(context, &plan.section, workload, findings);
    if own.format_guard.enabled {
        instance.add_peer_port(NamedPort::new("jolokia", own.format_guard.port.0));
    }
    instance.endpoints.push(Endpoint {
        component: instance.folder.clone(),
        audience: Audience::Inside,
        address: format!("{}:{}", context.host(&instance.service), listener.port.0),
        purpose: name.to_uppercase(),
        protocol: listener.protocol(),
    });
    instance
}

fn environment(own: &Kraft, pool: &Pool, cluster_id: &str) -> Vec<Value> {
    let mut list = vec![env(dialect::CLUSTER_ID, cluster_id), env(dialect::FIRST_ID, pool.ids.start)];
    if own.format_guard.enabled {
        list.push(env("CPGEN_JOLOKIA_PORT", own.format_guard.port.0));
    }
    list
}

/// Returns `pod.properties`.
fn pod(role: &ControllerRole) -> String {
    let advertised = role.advertised().map(|listener| format!("advertised.listeners={listener}\n"));
    format!("node.id={{id}}\n{}", advertised.unwrap_or_default())
}

fn properties(context: &Context, controllers: &Controllers, pool: &Pool, role: &ControllerRole) -> Properties {
    let own = &context.values.kraft;
    let mut properties = Properties::default();
    properties
        .set("process.roles", pool.roles.property())
        .set(controllers.addresses.0, &controllers.addresses.1)
        .set("controller.listener.names", own.listener_names(true))
        .set("listeners", role.bound())
        .set(PROTOCOLS, own.protocols(true))
        .set("log.dirs", pool.log_dirs().join(","));
    role.join(&mut properties);
    if let Some(ensemble) = context.facts.ensemble.as_ref().filter(|_| context.facts.metadata.is_copied()) {
        enable_migration(context, &mut properties);
        properties.set("zookeeper.connect", &ensemble.connect);
    }
    let peers = &context.facts.peers.properties;
    properties.extend(peers);
    if let Some(of_brokers) = peers.get(PROTOCOLS) {
        properties.set(PROTOCOLS, format!("{},{of_brokers}", own.protocols(true)));
    }
    properties.extend(&own.security(true).properties);
    // Controllers place the replicas of new topics, so topic defaults have no effect if only brokers have them.
    topic_defaults(context, &mut properties);
    enterprise(context, &mut properties);
    admin_api::close(context, pool, &mut properties);
    telemetry(context, &mut properties);
    authorize(context, Authorizer::Kraft, own.implied_users(), &mut properties);
    inherited::properties(context, &mut properties);
    properties.overlay(&pool.workload.config);
    keep_jmx(&context.version(&pool.workload.version), &[""], &mut properties);
    properties
}
