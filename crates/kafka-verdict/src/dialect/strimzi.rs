//! The properties that Strimzi sets itself. It ignores them in the `config` of its resources.
//!
//! The lists are the `FORBIDDEN_PREFIXES` of its API classes, with their exceptions.

/// The owner of a `config`.
#[derive(Clone, Copy, PartialEq)]
pub enum Config {
    /// `spec.kafka` of a Kafka.
    Kafka,
    /// `spec.zookeeper` of a Kafka.
    ZooKeeper,
    /// A KafkaConnect.
    Connect,
    /// A KafkaConnector.
    Connector,
}

/// The properties that users may set for a single listener.
pub const OF_LISTENERS: [&str; 3] = ["connections.max.reauth.ms", "max.connection.creation.rate", "max.connections"];

/// The beginnings of the ignored names, and the whole names that are passed on all the same.
const KAFKA: [&str; 2] = [
    "advertised. authorizer. broker. client.quota.callback.static.excluded.principal.name.list \
     client.quota.callback.static.fetch client.quota.callback.static.kafka.admin. client.quota.callback.static.produce \
     client.quota.callback.static.storage.per.volume.limit.min.available. controller. cordoned.log.dirs \
     cruise.control.metrics.reporter.bootstrap.servers cruise.control.metrics.topic host.name inter.broker.listener.name \
     listener. listeners log.dir metadata.log.dir node.id password. port process.roles prometheus.metrics.reporter. sasl. \
     security. ssl. super.user zookeeper.connect zookeeper.metadata.migration.enable zookeeper.set.acl zookeeper.ssl",
    "broker.heartbeat.interval.ms broker.session.timeout.ms controller.quorum.election.backoff.max.ms \
     controller.quorum.election.timeout.ms controller.quorum.fetch.timeout.ms controller.socket.timeout.ms \
     cruise.control.metrics.topic.auto.create.retries cruise.control.metrics.topic.auto.create.timeout.ms \
     cruise.control.metrics.topic.min.insync.replicas cruise.control.metrics.topic.num.partitions \
     cruise.control.metrics.topic.replication.factor cruise.control.metrics.topic.retention.ms \
     sasl.server.max.receive.size ssl.cipher.suites ssl.enabled.protocols ssl.protocol ssl.secure.random.implementation \
     zookeeper.connection.timeout.ms",
];

const ZOOKEEPER: [&str; 2] = [
    "4lw.commands.whitelist quorum.auth server. snapshot.trust.empty ssl.",
    "ssl.ciphersuites ssl.enabledProtocols ssl.hostnameVerification ssl.protocol ssl.quorum.ciphersuites \
     ssl.quorum.enabledProtocols ssl.quorum.hostnameVerification ssl.quorum.protocol",
];

const CONNECT: [&str; 2] = [
    "bootstrap.servers consumer.interceptor.classes listeners plugin.path producer.interceptor.classes \
     prometheus.metrics.reporter. rest. sasl. security. ssl.",
    "ssl.cipher.suites ssl.enabled.protocols ssl.endpoint.identification.algorithm ssl.protocol",
];

/// True if Strimzi does not pass this property on.
pub fn ignores(config: Config, name: &str) -> bool {
    let [prefixes, exceptions] = match config {
        Config::Kafka => KAFKA,
        Config::ZooKeeper => ZOOKEEPER,
        Config::Connect => CONNECT,
        Config::Connector => return ["connector.class", "tasks.max"].contains(&name),
    };
    let of_listener = name.strip_prefix("listener.name.").and_then(|rest| rest.split_once('.'));
    let is_exception = exceptions.split(' ').any(|exception| exception == name)
        || of_listener.is_some_and(|(_, property)| OF_LISTENERS.contains(&property));
    let lower = name.to_lowercase();
    !is_exception && prefixes.split(' ').any(|prefix| lower.starts_with(prefix))
}

/// A property that says to which cluster the workers of a KafkaConnect belong.
pub(crate) struct IdentitySetting {
    pub property: &'static str,
    /// The field of `spec` that replaces the property in the API `v1`.
    pub field: &'static str,
    /// The value if neither is set.
    pub default: &'static str,
}

pub(crate) const CONNECT_IDENTITY: [IdentitySetting; 4] = [
    IdentitySetting { property: "group.id", field: "groupId", default: "connect-cluster" },
    IdentitySetting {
        property: "config.storage.topic",
        field: "configStorageTopic",
        default: "connect-cluster-configs",
    },
    IdentitySetting {
        property: "offset.storage.topic",
        field: "offsetStorageTopic",
        default: "connect-cluster-offsets",
    },
    IdentitySetting {
        property: "status.storage.topic",
        field: "statusStorageTopic",
        default: "connect-cluster-status",
    },
];
