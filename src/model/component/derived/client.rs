//! Servers that are clients of Kafka.

use indexmap::IndexMap;
use kafka_verdict::property::Server;
use kube_verdict::source::Findings;
use serde_json::Value;

use crate::model::resolved::{Context, Files, Instance, InstancePlan, Kafka, brokers_needed, check_pem, env};

/// The default of Schema Registry's `kafkastore.topic`.
pub const SCHEMAS_TOPIC: &str = "_schemas";

/// Returns the Kafka cluster that a component needs. Reports an error if there is none.
pub fn client_kafka<'a>(context: &'a Context, section: &[&str], findings: &mut Findings) -> Option<&'a Kafka> {
    if context.facts.kafka.is_none() {
        let sentence = format!("{} needs Kafka, which is disabled", section.join("."));
        let fix = "set external.kafka.bootstrap to another Kafka cluster, or set `enabled: false` here too";
        context.error(findings, "missing-kafka", section, sentence, fix);
    }
    context.facts.kafka.as_ref()
}

/// Returns the variable with the number of brokers that a start script waits for: as many as the internal topics need,
/// by default or by the component's `config`.
pub fn wait_env(kafka: &Kafka, config: &IndexMap<String, String>) -> Value {
    let said = brokers_needed(config).map(|(_, brokers)| brokers).max().unwrap_or(0);
    env("CPGEN_WAIT_BROKERS", kafka.needed(said))
}

/// Adds the files of every Kafka client: start script, logging, and the list of brokers to wait for.
pub fn add_client_files(
    context: &Context,
    plan: &InstancePlan,
    instance: &mut Instance,
    kafka: &Kafka,
    mut config: Files,
    mut live: Files,
    findings: &mut Findings,
) {
    config
        .file("start.sh", &format!("{}/start.sh", plan.component.name))
        .file("functions.sh", "part/functions.sh")
        .text(plan.java.log4j_file(), plan.java.log4j(&plan.workload.logging));
    kafka.security.of(plan.component.name).equip(plan.component.client_prefixes, instance);
    for prefix in plan
        .component
        .client_prefixes
        .iter()
        .filter(|_| kafka.security.tls.as_ref().is_some_and(|tls| tls.trusts_pem()))
    {
        let property = format!("{prefix}ssl.truststore.location");
        let own = plan.workload.config_from_secrets.get(&property);
        if let Some(at) = own.filter(|_| !plan.workload.sets(&format!("{prefix}ssl.truststore.type"))) {
            check_pem(context, &[&plan.section[..], &["configFromSecrets", &property]].concat(), &at.key, findings);
        }
    }
    // Its own interface, or one that it calls.
    instance.makes_key_stores = context.facts.has_pem_interface;
    live.addresses("brokers", &kafka.hosts);
    if !kafka.external {
        // Schema Registry would create its topic with fewer replicas. The others fail instead.
        let topic = plan.workload.config.get("kafkastore.topic").map_or(SCHEMAS_TOPIC, String::as_str);
        let topic = if plan.component.server == Some(Server::SchemaRegistry) { topic } else { "" };
        let port = context.values.kafka.roll_gate.port.0;
        live.file("degraded.sh", "part/degraded.sh").file("jolokia.sh", "part/jolokia.sh");
        live.text("degraded", format!("{port} {topic}\n"));
    }
    instance.startup.clone().add(context, plan, kafka, &config, instance, &mut live);
    instance.add_files(context, plan, config, live, findings);
}
