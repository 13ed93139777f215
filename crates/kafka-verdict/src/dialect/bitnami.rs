//! The variables of Bitnami's image of Kafka.

/// The prefix of the variables that it turns into properties.
pub const PREFIX: &str = "KAFKA_CFG_";

/// The folder for the logs of the server. In other images, this variable sets `log.dir`.
pub(crate) const LOG_FOLDER: &str = "KAFKA_LOG_DIR";

/// Variables that it also reads with the prefix `KAFKA_`.
const OLDER: [&str; 33] = [
    "ADVERTISED_LISTENERS",
    "AUTO_CREATE_TOPICS_ENABLE",
    "BROKER_ID",
    "CONTROLLER_QUORUM_VOTERS",
    "DEFAULT_REPLICATION_FACTOR",
    "DELETE_TOPIC_ENABLE",
    "INTER_BROKER_LISTENER_NAME",
    "LISTENERS",
    "LISTENER_SECURITY_PROTOCOL_MAP",
    "LOG_DIRS",
    "LOG_FLUSH_INTERVAL_MESSAGES",
    "LOG_FLUSH_INTERVAL_MS",
    "LOG_MESSAGE_FORMAT_VERSION",
    "LOG_RETENTION_BYTES",
    "LOG_RETENTION_CHECK_INTERVALS_MS",
    "LOG_RETENTION_HOURS",
    "LOG_SEGMENT_BYTES",
    "MESSAGE_MAX_BYTES",
    "NODE_ID",
    "NUM_IO_THREADS",
    "NUM_NETWORK_THREADS",
    "NUM_PARTITIONS",
    "NUM_RECOVERY_THREADS_PER_DATA_DIR",
    "OFFSETS_TOPIC_REPLICATION_FACTOR",
    "PROCESS_ROLES",
    "SOCKET_RECEIVE_BUFFER_BYTES",
    "SOCKET_REQUEST_MAX_BYTES",
    "SOCKET_SEND_BUFFER_BYTES",
    "SSL_ENDPOINT_IDENTIFICATION_ALGORITHM",
    "TRANSACTION_STATE_LOG_MIN_ISR",
    "TRANSACTION_STATE_LOG_REPLICATION_FACTOR",
    "ZOOKEEPER_CONNECT",
    "ZOOKEEPER_CONNECTION_TIMEOUT_MS",
];

/// Older variables whose properties have other names.
const RENAMED: [(&str, &str); 4] = [
    ("LOGS_DIRS", "LOG_DIRS"),
    ("MAX_MESSAGE_BYTES", "MESSAGE_MAX_BYTES"),
    ("SEGMENT_BYTES", "LOG_SEGMENT_BYTES"),
    ("ZOOKEEPER_CONNECT_TIMEOUT_MS", "ZOOKEEPER_CONNECTION_TIMEOUT_MS"),
];

/// Returns the property that a variable sets. The image has no way to write other characters than dots.
pub fn property(variable: &str) -> Option<String> {
    let older = || {
        let rest = variable.strip_prefix("KAFKA_")?;
        let renamed = RENAMED.iter().find(|(old, _)| *old == rest).map(|(_, new)| *new);
        renamed.or(OLDER.contains(&rest).then_some(rest))
    };
    Some(variable.strip_prefix(PREFIX).or_else(older)?.to_lowercase().replace('_', "."))
}
