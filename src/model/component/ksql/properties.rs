use serde_json::json;

use super::{COMPONENT, Ksql, Mode, PORT};
use crate::model::component::derived::PLUGINS;
use crate::model::part::lines::Feature;
use crate::model::resolved::{Context, HttpSecurity, Instance, Kafka, Properties, keep_jmx, with_jmx};

/// The prefix of the properties for Schema Registry.
pub(super) const REGISTRY: &str = "ksql.schema.registry.";

/// Adds the logins and key stores for Schema Registry and Connect, which are in Secrets.
pub fn add_logins(context: &Context, own: &Ksql, instance: &mut Instance) {
    if let Some(registry) = &context.facts.schema_registry {
        instance.secrets.extend(registry.secrets(REGISTRY, REGISTRY));
    }
    let connect = context.facts.connect.first().filter(|_| own.mode == Mode::Interactive);
    let Some((_, connect)) = connect else { return };
    instance.secrets.extend(connect.truststore.clone().map(|at| ("ksql.connect.ssl.truststore.location".into(), at)));
    if let Some(login) = &connect.login {
        let path = format!("{}/{}/basic.auth.user.info", login.secret, login.key);
        let source = json!({ "secret": { "secretName": login.secret, "items": [{ "key": login.key, "path": path }] } });
        instance.storage.mount("connect-login", "/etc/cpgen/connect-login", false, source);
    }
}

/// Returns `ksql-server.properties`. Like Confluent's example for production, it sets acknowledged writes that are
/// retried until they succeed, and standby replicas if there is a second server.
pub fn server(context: &Context, own: &Ksql, service: &str, kafka: &Kafka) -> Properties {
    let mut properties = Properties::default();
    properties
        .set("bootstrap.servers", &kafka.bootstrap)
        .set("ksql.service.id", service)
        .set("ksql.streams.state.dir", "/var/lib/kafka-streams/state")
        .set("ksql.internal.topic.replicas", kafka.replication())
        .set("ksql.internal.topic.min.insync.replicas", kafka.min_isr())
        .set("ksql.streams.replication.factor", kafka.replication())
        .set("ksql.streams.topic.min.insync.replicas", kafka.min_isr())
        .set("ksql.streams.num.standby.replicas", (own.replicas.0 - 1).min(1))
        .set("ksql.streams.producer.acks", "all")
        .set("ksql.streams.producer.delivery.timeout.ms", i32::MAX)
        .set("ksql.streams.producer.max.block.ms", i64::MAX)
        .set("ksql.logging.processing.topic.replication.factor", kafka.replication())
        // The default is 5 minutes for each query in turn. If Kafka is down, Kubernetes would kill the pod before.
        .set("ksql.streams.shutdown.timeout.ms", 10000)
        // The daily report to Confluent.
        .set("confluent.support.metrics.enable", false);
    // ksqlDB sets reporters for its queries, and Kafka 4 no longer adds JMX to them: there would be no consumer lag.
    if context.version(&own.version).has(Feature::ExplicitJmxReporter) {
        let inherited = own.config.get("metric.reporters").map_or("", String::as_str);
        properties.set("ksql.streams.metric.reporters", with_jmx(inherited));
    }
    kafka.security.properties(COMPONENT.client_prefixes, &mut properties);
    if let Some(registry) = &context.facts.schema_registry {
        properties.set("ksql.schema.registry.url", &registry.url);
        registry.properties(REGISTRY, &mut properties);
    }
    match own.mode {
        Mode::Interactive => {
            let http = HttpSecurity::new(&own.tls, &own.authentication);
            http.reload(&mut properties);
            http.login(&mut properties);
            properties.set("listeners", format!("{}://0.0.0.0:{PORT}", http.scheme()));
            if let Some((_, connect)) = context.facts.connect.first() {
                properties.set("ksql.connect.url", &connect.url);
                if connect.login.is_some() {
                    // The start script writes this file.
                    properties
                        .set("ksql.connect.basic.auth.credentials.source", "FILE")
                        .set("ksql.connect.basic.auth.credentials.file", "/tmp/connect-login.properties");
                }
            }
        }
        Mode::Headless => {
            properties.set("ksql.queries.file", "/etc/cpgen/queries/queries.sql");
        }
    }
    if !own.extensions.is_empty() {
        properties.set("ksql.extension.dir", PLUGINS);
    }
    keep_jmx(&context.version(&own.version), &["ksql.streams."], properties.overlay(&own.config));
    properties
}
