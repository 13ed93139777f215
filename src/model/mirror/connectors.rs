//! Turns mirrors into ordinary values, so that Connect, Schema Registry and provisioning need not know them.

use indexmap::IndexMap;

use super::{Mirror, MirrorState, Names, copies};
use crate::model::Values;
use crate::model::component::connect;
use crate::model::component::provisioning::{Connector, ConnectorState};
use crate::model::resolved::{JAAS_PASSWORD, Kafka, MAIN, Properties, Security, quoted_password};

/// The property with the name of the mirror. The provisioning Job guards connectors that have it.
pub(crate) const MARK: &str = "cpgen.mirror";

/// The property with which Schema Registry takes no new schemas, if it is false.
pub(crate) const ELIGIBLE: &str = "leader.eligibility";

/// The classes of the connectors, without `Mirror` and `Connector`.
const KINDS: [&str; 3] = ["Source", "Checkpoint", "Heartbeat"];

/// The converter that changes nothing.
pub(crate) const BYTES: &str = "org.apache.kafka.connect.converters.ByteArrayConverter";

/// Without these a copy differs from its source, or the plans do not find it.
pub(super) const FIXED: [(&str, &str); 8] = [
    ("key.converter", BYTES),
    ("value.converter", BYTES),
    ("header.converter", BYTES),
    ("source.consumer.isolation.level", "read_committed"),
    ("replication.policy.class", "org.apache.kafka.connect.mirror.IdentityReplicationPolicy"),
    // The target outlives the source, which then needs no right to write.
    ("offset-syncs.topic.location", "target"),
    ("emit.offset-syncs.enabled", "true"),
    ("sync.group.offsets.enabled", "true"),
];

const DEFAULTS: [(&str, &str); 7] = [
    ("emit.checkpoints.interval.seconds", "10"),
    ("sync.group.offsets.interval.seconds", "10"),
    ("refresh.topics.interval.seconds", "30"),
    ("refresh.groups.interval.seconds", "30"),
    ("emit.heartbeats.interval.seconds", "10"),
    ("heartbeats.replication.enabled", "false"),
    // Copied ACLs would lack Write.
    ("sync.topic.acls.enabled", "false"),
];

const OF_WORKERS: [(&str, &str); 2] = [
    // The last offset sync of a quiet partition waits for this flush.
    ("offset.flush.interval.ms", "10000"),
    // By default, the tasks of a worker that restarts rest for five minutes.
    ("scheduled.rebalance.max.delay.ms", "20000"),
];

/// Returns the names of the connectors of a mirror: source, checkpoint, heartbeat.
pub(crate) fn connector_names(mirror: &str) -> [String; 3] {
    KINDS.map(|kind| format!("mirror-{mirror}-{}", kind.to_lowercase()))
}

/// Returns the values with the connectors of their mirrors, and with what these need of other components.
pub(crate) fn expand(values: &Values, kafka: &Kafka) -> Values {
    let mut all = values.clone();
    for (name, mirror) in &values.mirrors {
        let shared = connector(values, kafka, name, mirror);
        for (own, kind) in connector_names(name).into_iter().zip(KINDS) {
            let mut connector = shared.clone();
            let class = format!("org.apache.kafka.connect.mirror.Mirror{kind}Connector");
            connector.config.shift_insert(0, "connector.class".into(), class);
            connector.config.insert("tasks.max".into(), if kind == "Source" { mirror.tasks.0 } else { 1 }.to_string());
            for (key, value) in copies::properties(values, name, mirror) {
                // All three get a `max.request.size` of the user, which must fit their buffers.
                if kind == "Source" || key == "producer.override.buffer.memory" {
                    connector.config.entry(key).or_insert(value);
                }
            }
            all.connectors.insert(own, connector);
        }
        let workers = match mirror.cluster() {
            Some(cluster) => all.connect.clusters.get_mut(cluster),
            None => Some(&mut all.connect),
        };
        if let Some(workers) = workers {
            for (key, value) in OF_WORKERS {
                workers.config.entry(key.into()).or_insert_with(|| value.into());
            }
        }
        if mirror.owns_registry(values) {
            all.schema_registry.config.insert(ELIGIBLE.into(), "false".into());
            all.schemas.clear();
            all.teams.values_mut().for_each(|team| team.schemas = None);
        }
    }
    all
}

/// Returns what the three connectors share.
fn connector(values: &Values, kafka: &Kafka, name: &str, mirror: &Mirror) -> Connector {
    let mut config = Properties::default();
    config.set(MARK, name).set("source.cluster.alias", name).set("target.cluster.alias", format!("{name}-copy"));
    for (key, names) in [("topics", Names::of_topics(values, mirror)), ("groups", Names::of_synced_groups(mirror))] {
        config.set(key, names.included.join(",")).set(&format!("{key}.exclude"), names.excluded.join(","));
    }
    for (key, value) in FIXED.iter().chain(&DEFAULTS) {
        config.set(key, value);
    }
    config.set("sync.topic.configs.enabled", mirror.sync_topic_configs);
    for topic in ["", "checkpoints.topic.", "heartbeats.topic.", "offset-syncs.topic."] {
        config.set(&format!("{topic}replication.factor"), kafka.replication());
    }
    let mut secrets = IndexMap::new();
    let sides: [(&str, &str, Security); 2] = [
        ("source.cluster.", &mirror.source.bootstrap, mirror.source.security()),
        ("target.cluster.", &kafka.bootstrap, kafka.security.of(connect::COMPONENT.name)),
    ];
    for (prefix, bootstrap, mut security) in sides {
        // A connector reads its Secrets when it starts, and as texts.
        security.tls.iter_mut().for_each(|tls| tls.reloads = false);
        config.set(&format!("{prefix}bootstrap.servers"), bootstrap);
        security.properties(&[prefix], &mut config);
        for (key, at) in security.secrets(&[prefix]) {
            let is_password = key.ends_with(JAAS_PASSWORD);
            let key = key.replace(JAAS_PASSWORD, "sasl.jaas.config");
            let of_workers = key.strip_prefix("target.cluster.").zip(mirror.workers(values));
            let own = of_workers.and_then(|(key, workers)| workers.config_from_secrets.get(key)).cloned();
            if is_password
                && own.is_none()
                && let Some(login) = &security.custom
            {
                config.set(&key, format!("{} password={};", login.jaas_start(), quoted_password(&at)));
                continue;
            }
            secrets.insert(key.replace("truststore.location", "truststore.certificates"), own.unwrap_or(at));
        }
    }
    config.overlay(&mirror.config);
    let state = match mirror.state {
        MirrorState::Running => ConnectorState::Running,
        MirrorState::Stopped => ConnectorState::Stopped,
        MirrorState::Absent => ConnectorState::Absent,
    };
    let connect = Some(mirror.cluster().unwrap_or(MAIN).to_owned());
    let restart_on_failure = mirror.restart_on_failure && values.provisioning.watcher.enabled;
    Connector {
        state,
        connect,
        restart_on_failure,
        config: config.into_entries(),
        config_from_secrets: secrets,
        ..Connector::default()
    }
}
