//! Environment variables that container images turn into properties.

use super::{Configuration, Setting};
use crate::dialect::bitnami;
use crate::platform::image::names;
use crate::properties::{as_written, of_variable, prefix};
use crate::property::{Server, Version, find};

/// How an image configures its server.
#[derive(Clone, Copy)]
pub struct Image {
    /// The names of the image, without registry and owner. People copy images to registries of their own.
    names: &'static [&'static str],
    /// The owners, if images of others have the same name.
    owners: &'static [&'static str],
    /// The variables, and the properties that they set. A name that ends with `_` is a prefix. A longer prefix comes
    /// before a shorter one.
    variables: &'static [(&'static str, &'static str)],
    pub server: Server,
}

const KAFKA: &[(&str, &str)] =
    &[(prefix::KAFKA, ""), ("CONFLUENT_METRICS_", "confluent.metrics."), ("CONFLUENT_SUPPORT_", "confluent.support.")];

const CONTROL_CENTER: &[(&str, &str)] = &[
    ("CONTROL_CENTER_BOOTSTRAP_SERVERS", "bootstrap.servers"),
    ("CONTROL_CENTER_ZOOKEEPER_CONNECT", "zookeeper.connect"),
    ("CONTROL_CENTER_LICENSE", "confluent.license"),
    ("CONTROL_CENTER_CONFLUENT_LICENSE", "confluent.license"),
    // The image uses it for all topics.
    ("CONTROL_CENTER_REPLICATION_FACTOR", "confluent.controlcenter.internal.topics.replication"),
    ("CONTROL_CENTER_METRICS_", "confluent.metrics."),
    ("CONTROL_CENTER_MONITORING_INTERCEPTOR_", "confluent.monitoring.interceptor."),
    (prefix::CONTROL_CENTER, "confluent.controlcenter."),
    ("CONFLUENT_METADATA_", "confluent.metadata."),
    ("CONFLUENT_METRICS_", "confluent.metrics."),
    ("CONFLUENT_SUPPORT_", "confluent.support."),
];

const fn image(
    names: &'static [&'static str],
    variables: &'static [(&'static str, &'static str)],
    server: Server,
) -> Image {
    Image { names, owners: &[], variables, server }
}

const IMAGES: &[Image] = &[
    image(&["cp-kafka", "cp-server", "cp-enterprise-kafka", "confluent-local"], KAFKA, Server::Broker),
    image(
        &["cp-kafka-connect", "cp-kafka-connect-base", "cp-server-connect", "cp-server-connect-base"],
        &[(prefix::CONNECT, "")],
        Server::Connect,
    ),
    image(&["cp-schema-registry"], &[(prefix::SCHEMA_REGISTRY, "")], Server::SchemaRegistry),
    image(&["cp-kafka-rest"], &[(prefix::REST_PROXY, "")], Server::RestProxy),
    image(&["cp-ksqldb-server", "ksqldb-server", "cp-ksql-server"], &[(prefix::KSQL, "")], Server::Ksql),
    image(
        &["cp-enterprise-control-center", "cp-enterprise-control-center-next-gen"],
        CONTROL_CENTER,
        Server::ControlCenter,
    ),
    Image {
        owners: &["apache", "wurstmeister"],
        ..image(&["kafka", "kafka-native"], &[(prefix::KAFKA, "")], Server::Broker)
    },
    Image { owners: &["debezium"], ..image(&["kafka"], DEBEZIUM, Server::Broker) },
    Image { owners: &["debezium"], ..image(&["connect", "connect-base"], &[(prefix::CONNECT, "")], Server::Connect) },
    Image { owners: &["bitnami", "bitnamilegacy"], ..image(&["kafka"], BITNAMI, Server::Broker) },
];

const BITNAMI: &[(&str, &str)] = &[(bitnami::PREFIX, "")];

const DEBEZIUM: &[(&str, &str)] = &[("ZOOKEEPER_CONNECT", "zookeeper.connect"), (prefix::KAFKA, "")];

/// Beginnings of variables by which a container or a file shows its image. The first match counts: other servers have some
/// variables of brokers, and brokers of Confluent some of REST Proxy.
pub const MARKS: &[(&str, &str)] = &[
    ("CONNECT_CONFIG_STORAGE_", "cp-kafka-connect"),
    ("CONNECT_BOOTSTRAP_SERVERS", "cp-kafka-connect"),
    ("CONNECT_PLUGIN_PATH", "cp-kafka-connect"),
    ("CONNECT_VALUE_CONVERTER", "cp-kafka-connect"),
    ("SCHEMA_REGISTRY_KAFKASTORE_", "cp-schema-registry"),
    ("KSQL_KSQL_", "cp-ksqldb-server"),
    ("KSQL_BOOTSTRAP_SERVERS", "cp-ksqldb-server"),
    ("CONTROL_CENTER_BOOTSTRAP_SERVERS", "cp-enterprise-control-center"),
    ("CONTROL_CENTER_REPLICATION_FACTOR", "cp-enterprise-control-center"),
    ("CONTROL_CENTER_STREAMS_", "cp-enterprise-control-center"),
    (bitnami::PREFIX, "bitnami/kafka"),
    ("KAFKA_LISTENERS", "cp-kafka"),
    ("KAFKA_LISTENER_SECURITY_PROTOCOL_MAP", "cp-kafka"),
    ("KAFKA_LISTENER_NAME_", "cp-kafka"),
    ("KAFKA_ADVERTISED_LISTENERS", "cp-kafka"),
    ("KAFKA_ADVERTISED_HOST_NAME", "cp-kafka"),
    ("KAFKA_ADVERTISED_PORT", "cp-kafka"),
    ("KAFKA_BROKER_ID", "cp-kafka"),
    ("KAFKA_NODE_ID", "cp-kafka"),
    ("KAFKA_PROCESS_ROLES", "cp-kafka"),
    ("KAFKA_CONTROLLER_QUORUM_", "cp-kafka"),
    ("KAFKA_ZOOKEEPER_CONNECT", "cp-kafka"),
    ("KAFKA_INTER_BROKER_", "cp-kafka"),
    ("KAFKA_OFFSETS_TOPIC_", "cp-kafka"),
    ("KAFKA_LOG_RETENTION_", "cp-kafka"),
    ("KAFKA_LOG_DIRS", "cp-kafka"),
    ("KAFKA_AUTHORIZER_CLASS_NAME", "cp-kafka"),
    ("KAFKA_AUTO_CREATE_TOPICS_ENABLE", "cp-kafka"),
    ("KAFKA_DELETE_TOPIC_ENABLE", "cp-kafka"),
    ("KAFKA_GROUP_INITIAL_REBALANCE_", "cp-kafka"),
    ("KAFKA_LOG_CLEANER_", "cp-kafka"),
    ("KAFKA_LOG_SEGMENT_", "cp-kafka"),
    ("KAFKA_NUM_IO_THREADS", "cp-kafka"),
    ("KAFKA_NUM_NETWORK_THREADS", "cp-kafka"),
    ("KAFKA_REPLICA_FETCH_", "cp-kafka"),
    ("KAFKA_SASL_ENABLED_MECHANISMS", "cp-kafka"),
    ("KAFKA_TRANSACTION_STATE_LOG_", "cp-kafka"),
    ("KAFKA_UNCLEAN_LEADER_", "cp-kafka"),
    ("KAFKA_REST_BOOTSTRAP_SERVERS", "cp-kafka-rest"),
    ("KAFKA_REST_LISTENERS", "cp-kafka-rest"),
    ("KAFKA_REST_HOST_NAME", "cp-kafka-rest"),
    ("KAFKA_REST_ZOOKEEPER_CONNECT", "cp-kafka-rest"),
];

/// Variables for the start scripts and for Java, without prefix.
const SCRIPTS: &[&str] = &[
    "HEAP_OPTS",
    "OPTS",
    "JMX_",
    "LOG4J_",
    "JVM_",
    "GC_",
    "TOOLS_",
    "DEBUG",
    "VERSION",
    "HOME",
    "CUB_",
    "DATA_DIRS",
    "CONFIG_DIR",
    "CLASSPATH",
];

impl Image {
    /// Returns the image with this name, such as `docker.io/confluentinc/cp-kafka:7.9.2`.
    pub fn find(name: &str) -> Option<Image> {
        let (owner, name) = names(name);
        let is_it =
            |known: &&Image| known.names.contains(&name) && (known.owners.is_empty() || known.owners.contains(&owner));
        IMAGES.iter().find(is_it).copied()
    }

    /// Returns the images that surely have some of these variables.
    pub fn shown_by(settings: &[Setting]) -> impl Iterator<Item = Image> {
        let shown = MARKS.iter().filter(|(start, _)| settings.iter().any(|one| one.name.starts_with(start)));
        shown.filter_map(|(_, image)| Image::find(image))
    }

    /// Returns the property that a variable sets. `None` for other variables.
    fn property(&self, variable: &str) -> Option<String> {
        if self.variables == BITNAMI {
            return bitnami::property(variable);
        }
        let is_it = |(known, _): &&(&str, &str)| {
            if known.ends_with('_') { variable.starts_with(known) } else { variable == *known }
        };
        let (prefix, start) = self.variables.iter().find(is_it)?;
        let rest = &variable[prefix.len()..];
        (!SCRIPTS.iter().any(|script| rest.starts_with(script))).then(|| format!("{start}{}", of_variable(rest)))
    }
}

/// Returns the properties that an image makes of variables.
pub fn configuration(image: &Image, version: Option<Version>, variables: &[Setting]) -> Configuration {
    let decoded = |one: &Setting| {
        Some(Setting { name: image.property(&one.name)?, value: one.value.as_deref().map(as_written), ..one.clone() })
    };
    let settings = variables.iter().filter_map(decoded).collect();
    Configuration { server: image.server, version, is_of_image: true, settings }
}

/// Returns the property of a server that somebody means with a variable: as its image reads it, with the prefix of another
/// image, or without one.
pub fn meant_property(server: Server, version: Version, variable: &str) -> Option<String> {
    // Kafka's scripts write their logs there.
    if variable.ends_with("LOG_DIR") {
        return None;
    }
    let server = if server == Server::ZookeeperBroker { Server::Broker } else { server };
    let is_known = |name: &str| find(server, version, name).is_some();
    // Converters and providers have settings below their own property.
    let is_below_known = |name: &String| name.match_indices('.').skip(1).take(3).any(|(end, _)| is_known(&name[..end]));
    let (own, others): (Vec<&Image>, Vec<&Image>) = IMAGES.iter().partition(|image| image.server == server);
    let mut own = own.iter().filter_map(|image| image.property(variable));
    let mut others = others.iter().filter_map(|image| image.property(variable)).chain([of_variable(variable)]);
    own.find(|name| is_known(name) || server == Server::Connect && is_below_known(name))
        .or_else(|| others.find(|name| name.contains('.') && is_known(name)))
}
