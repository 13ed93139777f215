//! Checks the client with which tiered storage keeps its metadata in a topic. It takes only the address and the protocol from
//! its listener (`RemoteLogManager.configureRLMM`), and the broker stops if it cannot connect.

use kube_verdict::source::{Findings, excerpt};

use crate::model::component::derived::UNWIRED_CLIENT;
use crate::model::resolved::{Context, Pool};

const LISTENER: &str = "remote.log.metadata.manager.listener.name";

pub fn check(context: &Context, pool: &Pool, findings: &mut Findings) {
    let (kafka, workload) = (&context.values.kafka, &pool.workload);
    let get = |property: &str| workload.config.get(property).map(|value| value.trim());
    let is_on = get("remote.log.storage.system.enable").is_some_and(|switch| switch.eq_ignore_ascii_case("true"));
    let Some(name) = get(LISTENER).filter(|_| is_on && pool.roles.is_broker) else { return };
    let path = pool.path(&["config", LISTENER]);
    let Some(listener) = kafka.listeners.get(&name.to_lowercase()) else {
        let sentence = format!("brokers do not start, because they have no listener `{}`", excerpt(name));
        let fix = format!("write `{}`", kafka.inter_broker_listener.to_uppercase());
        return context.warning(findings, UNWIRED_CLIENT, &path, sentence, fix);
    };
    let prefix = get("remote.log.metadata.manager.impl.prefix").unwrap_or("rlmm.config.");
    let prefix = format!("{prefix}remote.log.metadata.common.client.");
    let sets = |property: &&str| workload.sets(&format!("{prefix}{property}"));
    let has_topic = get("remote.log.metadata.manager.class.name")
        .is_none_or(|class| class.ends_with(".TopicBasedRemoteLogMetadataManager"));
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
    let unmet = needs.iter().filter(|(is_needed, properties)| *is_needed && !properties.iter().any(sets));
    let missing: Vec<&str> = unmet.map(|(_, properties)| properties[0]).collect();
    if has_topic && !missing.is_empty() && !sets(&"bootstrap.servers") {
        let sentence =
            format!("brokers stop, because the metadata client of tiered storage lacks {}", missing.join(", "));
        let fix = format!(
            "set each after `{prefix}`, in `config` or `configFromSecrets`; PEM stores also need their `type`, and a key its certificate chain"
        );
        context.warning(findings, UNWIRED_CLIENT, &path, sentence, fix);
    }
}
