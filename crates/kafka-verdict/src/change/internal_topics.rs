//! The topics that servers create for themselves, and the properties that they read only then.

use crate::platform::process::{Process, Program};

/// A property, and its value if it is not set.
pub type Number = (&'static str, Option<i64>);

/// Topics that share their settings.
pub struct InternalTopics {
    program: Program,
    /// The first version of Kafka that has them.
    since: (u32, u32),
    /// A final `*` matches any ending. `{}` stands for the value of `named_by`.
    names: &'static [&'static str],
    /// A property, and its default.
    named_by: (&'static str, &'static str),
    pub replicas: Number,
    pub min_isr: Option<Number>,
    /// Properties that no Job carries to an existing topic, with their defaults. A final `.` matches any ending.
    pub fixed: &'static [Number],
}

const fn of(program: Program, names: &'static [&'static str], replicas: &'static str) -> InternalTopics {
    let replicas = (replicas, Some(3));
    InternalTopics { program, since: (0, 0), names, named_by: ("", ""), replicas, min_isr: None, fixed: &[] }
}

const SEGMENT: Option<i64> = Some(100 << 20);
const KSQL_ID: (&str, &str) = ("ksql.service.id", "default_");

const TABLE: &[InternalTopics] = &[
    InternalTopics {
        fixed: &[("offsets.topic.num.partitions", Some(50)), ("offsets.topic.segment.bytes", SEGMENT)],
        ..of(Program::Kafka, &["__consumer_offsets"], "offsets.topic.replication.factor")
    },
    InternalTopics {
        min_isr: Some(("transaction.state.log.min.isr", Some(2))),
        fixed: &[("transaction.state.log.num.partitions", Some(50)), ("transaction.state.log.segment.bytes", SEGMENT)],
        ..of(Program::Kafka, &["__transaction_state"], "transaction.state.log.replication.factor")
    },
    InternalTopics {
        since: (4, 1),
        min_isr: Some(("share.coordinator.state.topic.min.isr", Some(2))),
        fixed: &[
            ("share.coordinator.state.topic.num.partitions", Some(50)),
            ("share.coordinator.state.topic.segment.bytes", SEGMENT),
        ],
        ..of(Program::Kafka, &["__share_group_state"], "share.coordinator.state.topic.replication.factor")
    },
    InternalTopics {
        min_isr: Some(("rlmm.config.remote.log.metadata.topic.min.isr", Some(2))),
        fixed: &[
            ("rlmm.config.remote.log.metadata.topic.num.partitions", Some(50)),
            ("rlmm.config.remote.log.metadata.topic.retention.ms", Some(-1)),
        ],
        ..of(Program::Kafka, &["__remote_log_metadata"], "rlmm.config.remote.log.metadata.topic.replication.factor")
    },
    of(Program::Kafka, &["_confluent-command", "_confluent-license"], "confluent.license.topic.replication.factor"),
    of(
        Program::Kafka,
        &["_confluent_balancer_*", "_confluent-telemetry-metrics"],
        "confluent.balancer.topic.replication.factor",
    ),
    InternalTopics {
        min_isr: Some(("confluent.cluster.link.metadata.topic.min.isr", Some(2))),
        fixed: &[("confluent.cluster.link.metadata.topic.partitions", Some(50))],
        ..of(Program::Kafka, &["_confluent-link-metadata"], "confluent.cluster.link.metadata.topic.replication.factor")
    },
    InternalTopics {
        min_isr: Some(("confluent.metadata.topic.min.insync.replicas", None)),
        fixed: &[("confluent.metadata.topic.partitions", None)],
        ..of(Program::Kafka, &["_confluent-metadata-auth"], "confluent.metadata.topic.replication.factor")
    },
    InternalTopics {
        fixed: &[("confluent.security.event.logger.exporter.kafka.topic.partitions", Some(12))],
        ..of(
            Program::Kafka,
            &["confluent-audit-log-events"],
            "confluent.security.event.logger.exporter.kafka.topic.replicas",
        )
    },
    InternalTopics {
        named_by: ("confluent.metrics.reporter.topic", "_confluent-metrics"),
        fixed: &[("confluent.metrics.reporter.topic.partitions", Some(12))],
        ..of(Program::Kafka, &["{}"], "confluent.metrics.reporter.topic.replicas")
    },
    InternalTopics {
        fixed: &[("confluent.tier.metadata.num.partitions", Some(50))],
        ..of(Program::Kafka, &["_confluent-tier-state"], "confluent.tier.metadata.replication.factor")
    },
    InternalTopics {
        named_by: ("kafkastore.topic", "_schemas"),
        min_isr: Some(("kafkastore.topic.config.min.insync.replicas", None)),
        fixed: &[("kafkastore.topic.config.", None)],
        ..of(Program::SchemaRegistry, &["{}"], "kafkastore.topic.replication.factor")
    },
    InternalTopics {
        named_by: ("metadata.encoder.topic", "_schema_encoders"),
        ..of(Program::SchemaRegistry, &["{}"], "kafkastore.topic.replication.factor")
    },
    InternalTopics {
        named_by: ("config.storage.topic", ""),
        min_isr: Some(("config.storage.min.insync.replicas", None)),
        fixed: &[("config.storage.", None)],
        ..of(Program::Connect, &["{}"], "config.storage.replication.factor")
    },
    InternalTopics {
        named_by: ("offset.storage.topic", ""),
        min_isr: Some(("offset.storage.min.insync.replicas", None)),
        fixed: &[("offset.storage.partitions", Some(25)), ("offset.storage.", None)],
        ..of(Program::Connect, &["{}"], "offset.storage.replication.factor")
    },
    InternalTopics {
        named_by: ("status.storage.topic", ""),
        min_isr: Some(("status.storage.min.insync.replicas", None)),
        fixed: &[("status.storage.partitions", Some(5)), ("status.storage.", None)],
        ..of(Program::Connect, &["{}"], "status.storage.replication.factor")
    },
    InternalTopics {
        named_by: KSQL_ID,
        replicas: ("ksql.internal.topic.replicas", Some(1)),
        min_isr: Some(("ksql.internal.topic.min.insync.replicas", Some(1))),
        ..of(Program::Ksql, &["_confluent-ksql-{}_command_topic", "_confluent-ksql-{}_configs"], "")
    },
    InternalTopics {
        named_by: KSQL_ID,
        replicas: ("ksql.streams.replication.factor", None),
        min_isr: Some(("ksql.streams.topic.min.insync.replicas", None)),
        fixed: &[("ksql.streams.topic.", None)],
        ..of(Program::Ksql, &["_confluent-ksql-{}query_*", "_confluent-ksql-{}transient_*"], "")
    },
    InternalTopics {
        named_by: KSQL_ID,
        replicas: ("ksql.logging.processing.topic.replication.factor", Some(1)),
        fixed: &[("ksql.logging.processing.topic.partitions", Some(1))],
        ..of(Program::Ksql, &["{}ksql_processing_log"], "")
    },
    InternalTopics {
        named_by: ("ksql.logging.processing.topic.name", ""),
        replicas: ("ksql.logging.processing.topic.replication.factor", Some(1)),
        ..of(Program::Ksql, &["{}"], "")
    },
    InternalTopics {
        named_by: ("confluent.controlcenter.name", "_confluent-controlcenter"),
        fixed: &[("confluent.controlcenter.internal.topics.partitions", None)],
        ..of(Program::ControlCenter, &["{}-*"], "confluent.controlcenter.internal.topics.replication")
    },
    of(Program::ControlCenter, &["_confluent-command"], "confluent.controlcenter.command.topic.replication"),
    InternalTopics {
        named_by: ("confluent.metrics.topic", "_confluent-metrics"),
        fixed: &[("confluent.metrics.topic.partitions", Some(12))],
        ..of(Program::ControlCenter, &["{}"], "confluent.metrics.topic.replication")
    },
    InternalTopics {
        named_by: ("confluent.monitoring.interceptor.topic", "_confluent-monitoring"),
        fixed: &[("confluent.monitoring.interceptor.topic.partitions", Some(12))],
        ..of(Program::ControlCenter, &["{}"], "confluent.monitoring.interceptor.topic.replication")
    },
];

/// Returns the internal topics that a server may have created, each with its names.
pub fn internal_topics(server: &Process) -> impl Iterator<Item = (&'static InternalTopics, Vec<String>)> {
    let creates_topics = server.program != Program::Kafka || server.is_broker();
    let rows = TABLE.iter().filter(move |row| creates_topics && row.program == server.program);
    rows.filter(|row| server.image.is_none_or(|image| image.kafka >= row.since)).filter_map(|row| {
        let (property, default) = row.named_by;
        let name = server.get(property).unwrap_or(default);
        let names = row.names.iter().map(|pattern| pattern.replace("{}", name)).collect();
        (property.is_empty() || !name.is_empty()).then_some((row, names))
    })
}

impl InternalTopics {
    /// Returns the default of a property in [`InternalTopics::fixed`]. `None` if it is none of them.
    pub fn fixed_default(&self, property: &str) -> Option<Option<i64>> {
        let has_own_rule = [self.named_by.0, self.replicas.0].contains(&property)
            || self.min_isr.is_some_and(|(name, _)| name == property);
        let matches = |name: &str| name == property || name.ends_with('.') && property.starts_with(name);
        self.fixed.iter().find(|(name, _)| !has_own_rule && matches(name)).map(|(_, default)| *default)
    }
}
