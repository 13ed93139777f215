//! The keys of the chart that need no code of their own.

use super::{extra_deploy, nodes};
use crate::import::engine::report::Fate;
use crate::import::engine::{Hit, PATCH_POD, Writer, recognize, row, scheduling};
use crate::import::platform::{Conversion, LOG4J, Row, To, pod, process};

const OWN: To = To::Drop("only the chart's own images and scripts need it");
const NAMES: To = To::Drop("all names begin with that of the platform");
const SCRIPT: To = To::Open("cpgen's own script starts Kafka; use `initContainers` or `config`");
const PATCH: To = To::Open(PATCH_POD);
const SERVICE: To = To::Open("cpgen has no key for it; set it with `patches` on the Service");
const CONTAINERS: To =
    To::Open("they may need the old volumes or have passwords; copy them to `sidecars` or `initContainers`");
const ELSEWHERE: To =
    To::Open("its properties are not in the values, and may secure the listeners: import the live objects");
const SECRETS: To = To::Drop("the new listeners have Secrets of their own");
const IDS: To = To::Drop("the new cluster has ids of its own");

/// The keys at the top, in all versions. The section is `kafka`.
pub const CHART: &[Row] = &[
    row("enabled", To::Only("true", "the parent chart may not install Kafka at all; check what runs")),
    row("global.imageRegistry", To::Code(registry)),
    row("global.imagePullSecrets", To::Code(scheduling::pull_secrets)),
    row("global.storageClass", To::Used("storage")),
    row("global.defaultStorageClass", To::Used("storage")),
    row("global.security", OWN),
    row("global.compatibility", OWN),
    row("enabled", To::Drop("a parent chart reads it")),
    row("image.registry", REGISTRY),
    row("image.repository", To::Drop("cpgen runs Confluent's image; add your own plugins to that one")),
    row("image.digest", OWN),
    row("image.debug", OWN),
    row("image.pullPolicy", To::Code(scheduling::pull_policy)),
    row("image.pullSecrets", To::Code(scheduling::pull_secrets)),
    row("nameOverride", NAMES),
    row("fullnameOverride", NAMES),
    row("namespaceOverride", To::Code(|c, hit| c.tell(hit, Fate::Mapped("namespace".into())))),
    row("kubeVersion", OWN),
    row("clusterDomain", To::Code(pod::cluster_domain)),
    row("commonLabels", To::Texts("labels")),
    row("commonAnnotations", To::Texts("annotations")),
    row("extraDeploy", To::Code(extra_deploy::convert)),
    row("diagnosticMode", OWN),
    row("serviceBindings", To::Feature("cpgen renders no Secrets for clients")),
    row("usePasswordFiles", OWN),
    row("heapOpts", To::Code(process::java)),
    row("config", ELSEWHERE),
    row("existingConfigmap", ELSEWHERE),
    row("secretConfig", To::Open("put these properties into a Secret, and name them in `configFromSecrets`")),
    row("existingSecretConfig", To::Open("name its properties in `configFromSecrets`")),
    row("log4j", LOG4J),
    row("log4j2", LOG4J),
    row("existingLog4jConfigMap", LOG4J),
    row("existingLog4j2ConfigMap", LOG4J),
    row("extraEnvVars", To::Used("env")),
    row("extraEnvVarsCM", ELSEWHERE),
    row("extraEnvVarsSecret", ELSEWHERE),
    row("extraVolumes", To::Used("volumes")),
    row("extraVolumeMounts", To::Used("volumes")),
    row("sidecars", CONTAINERS),
    row("initContainers", CONTAINERS),
    row("dnsPolicy", To::Only("ClusterFirst", PATCH_POD)),
    row("dnsConfig", PATCH),
    row("defaultInitContainers", OWN),
    row("volumePermissions", To::Drop("`fsGroup` opens the new disks")),
    row("rbac", To::Drop("cpgen's pods do not use the API server")),
    row("brokerRackAssignment", RACK),
    row("brokerRackAssignmentApiVersion", To::Drop("cpgen's pods ask no cloud for their zone")),
    row("brokerRackAwareness", RACK),
    row("sasl", SECRETS),
    row("tls", SECRETS),
    row("kraft", To::Drop("the new cluster has a quorum and ids of its own")),
    row("clusterId", IDS),
    row("existingKraftSecret", IDS),
    row("kraftVersion", To::Drop("the new quorum is static; see kraft.quorum")),
    row("interBrokerProtocolVersion", To::Drop("a new cluster speaks its newest protocol")),
    row("zookeeperChrootPath", To::Drop("the new platform has its own metadata")),
    row(
        "externalZookeeper.servers",
        To::Open("the new platform has its own metadata; never share the old path in ZooKeeper"),
    ),
    row("externalAccess", To::Feature("set `expose` of the listener")),
    row("service.type", To::Only("ClusterIP", "clients outside need an address for each broker: set `expose`")),
    row("service.ports", PORT),
    row("service.port", PORT),
    row("service.internalPort", PORT),
    row("service.externalPort", PORT),
    row("service.annotations", To::Texts("service.annotations")),
    row("service.nodePort", SERVICE),
    row("service.nodePorts.client", SERVICE),
    row("service.nodePorts.external", SERVICE),
    row("service.loadBalancerIP", SERVICE),
    row("service.loadBalancerSourceRanges", To::Open("set them as `sourceRanges` when you expose a listener")),
    row("service.externalTrafficPolicy", To::Drop("the Service is internal")),
    row("service.allocateLoadBalancerNodePorts", To::Drop("the Service is internal")),
    row("service.sessionAffinity", To::Only("None", "set it with `patches` on the Service")),
    row("service.headless", To::Drop("cpgen has its own headless Service")),
    row("serviceAccount", To::Code(service_account)),
    row("networkPolicy", To::Code(network_policy)),
    row(
        "metrics.jmx",
        To::Feature("cpgen's JMX exporter has its own rules; for the old metric names, set `exporter.rules`"),
    ),
    row("metrics.kafka", To::Feature("enable `monitoring.lag` instead; its metrics have other names")),
    row("metrics.serviceMonitor", To::Feature("set `monitoring.enabled: true` for a PodMonitor")),
    row("metrics.prometheusRule", To::Feature("set `monitoring.enabled: true` for cpgen's alerts")),
    row("provisioning", To::Feature("list topics in `topics`")),
];

const REGISTRY: To = To::Only("docker.io", "if it mirrors Confluent's images too, set images.registry");
const RACK: To = To::Feature("brokers take their zone as rack from Kubernetes 1.35 on; before, use pools");
const PORT: To = To::Drop("the Service has the ports of the listeners");

/// The keys of a group of nodes: at the top before version 24, then in `controller` and `broker`, and in `zookeeper`.
pub const NODES: &[Row] = &[
    row("replicaCount", To::Used("replicas")),
    row("controllerOnly", To::Used("roles")),
    row("minId", IDS),
    row("heapOpts", To::Code(process::java)),
    row(
        "heapSize",
        To::Code(|c, hit| process::java_options(c, hit, &format!("-Xmx{}m", hit.value().unwrap_or_default()))),
    ),
    row("resourcesPreset", To::Code(nodes::preset)),
    row("persistence", To::Used("storage")),
    row("logPersistence", To::Drop("cpgen's pods log to standard output")),
    row(
        "persistentVolumeClaimRetentionPolicy",
        To::Feature("with `Delete`, uninstalling or scaling deletes the old PVCs"),
    ),
    row("podLabels", To::Code(scheduling::pod_labels)),
    row("podAnnotations", To::Code(scheduling::pod_annotations)),
    row("podSecurityContext", To::Code(pod::security)),
    row("containerSecurityContext", To::Code(pod::security)),
    row("securityContext", To::Code(pod::security)),
    row("podAntiAffinityPreset", To::Code(nodes::anti_affinity)),
    row("podAffinityPreset", To::Open("write it in `placement.affinity`")),
    row("nodeAffinityPreset.type", To::Open("write it in `placement.nodeSelector` or `placement.affinity`")),
    row("nodeAffinityPreset.key", To::Open("write it in `placement.nodeSelector` or `placement.affinity`")),
    row("nodeAffinityPreset.values", To::Open("write it in `placement.nodeSelector` or `placement.affinity`")),
    row("podManagementPolicy", To::Drop("the new pods start in parallel, as a quorum needs it")),
    row("updateStrategy", To::Code(nodes::strategy)),
    row("minReadySeconds", To::Drop("cpgen's roll gate decides when the next pod restarts")),
    row("pdb.create", To::Truth("disruptionBudget.enabled")),
    row("pdb.maxUnavailable", To::Number("disruptionBudget.maxUnavailable")),
    row("pdb.minAvailable", To::Open("cpgen counts the other way: set `disruptionBudget.maxUnavailable`")),
    row("podDisruptionBudget.maxUnavailable", To::Number("disruptionBudget.maxUnavailable")),
    row("automountServiceAccountToken", To::Drop("cpgen's pods do not use the API server")),
    row("autoscaling", To::Code(nodes::autoscaling)),
    row("zookeeperMigrationMode", To::Drop("the new platform begins with its final metadata store")),
    row("customLivenessProbe", PROBE),
    row("customReadinessProbe", PROBE),
    row("customStartupProbe", PROBE),
    row("command", To::Code(nodes::command)),
    row("args", SCRIPT),
    row("lifecycleHooks", PATCH),
    row("runtimeClassName", PATCH),
    row("initContainerResources", OWN),
    row("existingConfigmap", ELSEWHERE),
    row("extraEnvVarsCM", ELSEWHERE),
    row("extraEnvVarsSecret", ELSEWHERE),
    row("sidecars", CONTAINERS),
    row("initContainers", CONTAINERS),
];

const PROBE: To = To::Open("cpgen has its own checks; to replace one, set `handler` in `probes`");

/// The keys at the top that only versions before 24 have.
pub const OLD: &[Row] = &[
    row("auth", SECRETS),
    row("allowPlaintextListener", OWN),
    row("advertisedListeners", To::Open("brokers advertise their own names; for clients outside, set `expose`")),
    row("listenerSecurityProtocolMap", To::Used("listeners")),
    row("interBrokerListenerName", To::Used("interBrokerListener")),
    row("containerPorts", To::Drop("the listeners have their ports")),
    row("brokerId", IDS),
    row("minBrokerId", IDS),
];

/// The keys of versions before 24 for properties, and the chart's default where it changes what Kafka keeps or accepts.
pub const PROPERTIES: &[(&str, &str, Option<&str>)] = &[
    ("deleteTopicEnable", "delete.topic.enable", Some("false")),
    ("logRetentionBytes", "log.retention.bytes", Some("1073741824")),
    ("logFlushIntervalMessages", "log.flush.interval.messages", Some("10000")),
    ("logFlushIntervalMs", "log.flush.interval.ms", Some("1000")),
    ("maxMessageBytes", "message.max.bytes", Some("1000012")),
    ("allowEveryoneIfNoAclFound", "allow.everyone.if.no.acl.found", Some("true")),
    ("superUsers", "super.users", Some("User:admin")),
    ("authorizerClassName", "authorizer.class.name", None),
    ("autoCreateTopicsEnable", "auto.create.topics.enable", None),
    ("logRetentionCheckIntervalMs", "log.retention.check.interval.ms", None),
    ("logRetentionHours", "log.retention.hours", None),
    ("logSegmentBytes", "log.segment.bytes", None),
    ("logsDirs", "log.dirs", None),
    ("logMessageFormatVersion", "log.message.format.version", None),
    ("defaultReplicationFactor", "default.replication.factor", None),
    ("offsetsTopicReplicationFactor", "offsets.topic.replication.factor", None),
    ("transactionStateLogReplicationFactor", "transaction.state.log.replication.factor", None),
    ("transactionStateLogMinIsr", "transaction.state.log.min.isr", None),
    ("numIoThreads", "num.io.threads", None),
    ("numNetworkThreads", "num.network.threads", None),
    ("numPartitions", "num.partitions", None),
    ("numRecoveryThreadsPerDataDir", "num.recovery.threads.per.data.dir", None),
    ("socketReceiveBufferBytes", "socket.receive.buffer.bytes", None),
    ("socketRequestMaxBytes", "socket.request.max.bytes", None),
    ("socketSendBufferBytes", "socket.send.buffer.bytes", None),
    ("zookeeperConnectionTimeoutMs", "zookeeper.connection.timeout.ms", None),
];

/// True if a table has this key, or keys below it.
pub fn has(table: &[Row], key: &str) -> bool {
    table.iter().any(|row| row.key.split('.').next() == Some(key))
}

/// True if values are empty, or have a key of the chart.
pub fn fits(values: &Hit) -> bool {
    // Most charts have `replicaCount` and `image`.
    if values.text("image.repository").is_some_and(|image| !image.contains("kafka"))
        && recognize::bitnami_keys(&values.tree) < 4
    {
        return false;
    }
    let is_known = |key: &str| [CHART, NODES, OLD, pod::ROWS].iter().any(|table| has(table, key));
    let mut entries = values.entries();
    entries.retain(|(key, _)| key != "USER-SUPPLIED VALUES");
    entries.is_empty() || recognize::bitnami_keys(&values.tree) > 0 || entries.iter().any(|(key, _)| is_known(key))
}

fn service_account(c: &mut Conversion, hit: &Hit) {
    const ACCOUNT: &[Row] = &[
        row("create", To::Used("serviceAccount")),
        row(
            "name",
            To::Open("cpgen's own ServiceAccount has another name; give that one the roles and cloud identities"),
        ),
        row("annotations", To::Texts("serviceAccount.annotations")),
        row("automountServiceAccountToken", To::Drop("cpgen's pods do not use the API server")),
    ];
    if let Some(name) = hit.get("name").filter(|_| hit.is_off("create")) {
        c.map(&name, "serviceAccount.name", name.value());
    }
    c.walk(&[ACCOUNT], hit);
}

/// By default, the chart's policy lets everybody reach the client port.
fn network_policy(c: &mut Conversion, hit: &Hit) {
    if hit.is_off("enabled") || !hit.is_off("allowExternal") && !hit.is_off("allowExternalEgress") {
        return c.leave(hit, "it lets all pods reach the client listener; cpgen closes the controllers' port");
    }
    c.set(&["networkPolicy", "enabled"], hit.is_off("allowExternal"), hit.origin());
    c.open(hit, "name the clients in kafka.networkPolicy.from; cpgen's policy does not limit egress");
}

/// A registry for all images of a release is a mirror.
fn registry(c: &mut Conversion, hit: &Hit) {
    c.within(&["images"], |c| c.map(hit, "registry", hit.value().unwrap_or_default()));
    if hit.value().is_some_and(|registry| registry != "docker.io") {
        c.note("`images.registry` is that of the release: check that it has Confluent's images too");
    }
}
