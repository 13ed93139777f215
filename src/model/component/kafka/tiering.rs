//! The client with which tiered storage keeps its metadata in a topic. Kafka gives it only the address and the protocol of a
//! listener (`RemoteLogManager.configureRLMM`), and stops the broker if it cannot connect.

use kube_verdict::source::{Findings, excerpt};

use super::of_brokers;
use crate::model::part::listener::Listener;
use crate::model::part::logging::{Level, Logging};
use crate::model::resolved::{Context, Instance, Pool, Properties, Security, TIERED_STORAGE, UNWIRED_CLIENT};

const LISTENER: &str = "remote.log.metadata.manager.listener.name";
const MANAGER: &str = "org.apache.kafka.server.log.remote.metadata.storage.TopicBasedRemoteLogMetadataManager";
/// The prefix of the client's properties, unless the user has changed its beginning.
const CLIENT: &str = "rlmm.config.remote.log.metadata.common.client.";

/// How the client of one pool connects.
pub enum MetadataClient {
    /// The pool keeps no such metadata in a topic.
    Absent,
    /// Neither its listener nor that between brokers asks for anything.
    Open,
    /// As brokers connect to each other. No other login exists before the provisioning Job has run.
    AsBroker(Box<Security>),
    /// The user's properties with this prefix say how.
    Manual(String),
}

fn property<'a>(pool: &'a Pool, name: &str) -> Option<&'a str> {
    pool.workload.config.get(name).map(|value| value.trim())
}

fn named_listener<'a>(context: &'a Context, pool: &Pool) -> Option<&'a Listener> {
    context.values.kafka.listeners.get(&property(pool, LISTENER)?.to_lowercase())
}

impl MetadataClient {
    pub fn of(context: &Context, pool: &Pool) -> MetadataClient {
        let is_on = property(pool, TIERED_STORAGE).is_some_and(|switch| switch.eq_ignore_ascii_case("true"));
        let has_topic = property(pool, "remote.log.metadata.manager.class.name").is_none_or(|class| class == MANAGER);
        if !is_on || !has_topic || !pool.roles.is_broker {
            return MetadataClient::Absent;
        }
        // In a plan to TLS, it leaves its open listener when the brokers leave theirs.
        let security = of_brokers(&context.values.kafka);
        if security == Security::default()
            && named_listener(context, pool).is_some_and(|listener| listener.protocol() == "PLAINTEXT")
        {
            return MetadataClient::Open;
        }
        let prefix = property(pool, "remote.log.metadata.manager.impl.prefix")
            .map_or(CLIENT.to_owned(), |own| CLIENT.replace("rlmm.config.", own));
        let names = pool.workload.config.keys().chain(pool.workload.config_from_secrets.keys());
        let is_of_connection =
            |name: &str| ["bootstrap.", "security.", "ssl.", "sasl."].iter().any(|start| name.starts_with(start));
        if prefix != CLIENT || names.filter_map(|name| name.strip_prefix(CLIENT)).any(is_of_connection) {
            return MetadataClient::Manual(prefix);
        }
        MetadataClient::AsBroker(Box::new(security))
    }

    /// Completes properties that have those of the user already.
    pub fn properties(&self, context: &Context, properties: &mut Properties) {
        // Kafka's defaults for the topic need three brokers.
        let few =
            context.facts.brokers.as_ref().filter(|kafka| kafka.brokers < 3 && !matches!(self, MetadataClient::Absent));
        for (name, number) in
            few.iter().flat_map(|kafka| [("replication.factor", kafka.replication()), ("min.isr", kafka.min_isr())])
        {
            let name = format!("rlmm.config.remote.log.metadata.topic.{name}");
            if properties.get(&name).is_none() {
                properties.set(&name, number);
            }
        }
        if let MetadataClient::AsBroker(security) = self {
            security.properties(
                &[CLIENT],
                properties.set(LISTENER, context.values.kafka.inter_broker_listener.to_uppercase()),
            );
        }
    }

    /// Mounts its Secrets, and keeps them out of the log: some versions of Kafka print the client's properties at `INFO`.
    pub fn equip(&self, instance: &mut Instance, logging: &mut Logging) {
        if let MetadataClient::AsBroker(security) = self {
            security.equip(&[CLIENT], instance);
            logging.loggers.entry(MANAGER.to_owned()).or_insert(Level::Warn);
        }
    }

    pub fn check(&self, context: &Context, pool: &Pool, findings: &mut Findings) {
        let Some(name) = property(pool, LISTENER) else { return };
        let between = context.values.kafka.inter_broker_listener.to_uppercase();
        let mut warn = |sentence: String, fix: String| {
            context.warning(findings, UNWIRED_CLIENT, &pool.path(&["config", LISTENER]), sentence, fix)
        };
        match (self, named_listener(context, pool)) {
            (MetadataClient::AsBroker(_), _) if !name.eq_ignore_ascii_case(&between) => warn(
                format!(
                    "tiered storage uses `{between}` instead of `{}`, because it connects as brokers do",
                    excerpt(name)
                ),
                "remove this property".to_owned(),
            ),
            (MetadataClient::Manual(_), None) => {
                warn(
                    format!("brokers do not start, because they have no listener `{}`", excerpt(name)),
                    format!("write `{between}`"),
                );
            }
            (MetadataClient::Manual(prefix), Some(listener)) => {
                let missing = lacking(listener, |name| pool.workload.sets(&format!("{prefix}{name}")));
                if !missing.is_empty() {
                    warn(
                        format!(
                            "brokers stop, because the metadata client of tiered storage lacks {}",
                            missing.join(", ")
                        ),
                        format!(
                            "set each after `{prefix}`; or remove all its TLS and SASL settings, and cpgen sets them"
                        ),
                    );
                }
            }
            _ => {}
        }
    }
}

/// Returns the properties that a client needs for a listener and does not set.
fn lacking(listener: &Listener, sets: impl Fn(&str) -> bool) -> Vec<&'static str> {
    // Any property of a row is enough.
    let needs: [(bool, &[&str]); 4] = [
        (
            listener.tls.as_ref().is_some_and(|tls| !tls.ca.is_empty()),
            &["ssl.truststore.location", "ssl.truststore.certificates"],
        ),
        (listener.needs_certificate(), &["ssl.keystore.key", "ssl.keystore.location"]),
        (listener.authentication.is_some(), &["sasl.mechanism"]),
        (listener.authentication.is_some(), &["sasl.jaas.config"]),
    ];
    let unmet = needs
        .iter()
        .filter(|(is_needed, names)| *is_needed && !sets("bootstrap.servers") && !names.iter().any(|name| sets(name)));
    unmet.map(|(_, names)| names[0]).collect()
}
