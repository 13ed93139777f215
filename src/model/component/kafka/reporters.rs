//! Plugins of brokers that are clients of Kafka, such as a reporter that writes to a topic. Each reads other properties, so
//! cpgen sets none of them.

use kube_verdict::source::{Findings, excerpt};

use super::COMPONENT;
use crate::model::resolved::{Context, Pool, Properties, UNWIRED_CLIENT, host_in};

/// Reporters that connect to their own broker by default, each with the prefix of its client.
const KNOWN: [(&str, &str); 1] = [("CruiseControlMetricsReporter", "cruise.control.metrics.reporter.")];

/// Warns of each that connects to a secured listener of this platform without a `security.protocol`.
pub fn check(context: &Context, pool: &Pool, properties: &Properties, findings: &mut Findings) {
    let (kafka, config) = (&context.values.kafka, &pool.workload.config);
    let own = context.name(&COMPONENT, None);
    let addressed = config.iter().filter_map(|(property, servers)| {
        let (prefix, address) = (property.strip_suffix("bootstrap.servers")?, servers.split(',').next()?.trim());
        let is_own = ["localhost", "127.0.0.1"].contains(&host_in(address)) || host_in(address).starts_with(&own);
        let listener =
            kafka.listeners.values().find(|listener| is_own && address.ends_with(&format!(":{}", listener.port.0)))?;
        Some((property.as_str(), prefix, listener))
    });
    let listed = KNOWN.into_iter().filter_map(|(class, prefix)| {
        let is_local = config.get("metric.reporters")?.contains(class)
            && !pool.workload.sets(&format!("{prefix}bootstrap.servers"));
        Some(("metric.reporters", prefix, kafka.listeners.values().next().filter(|_| is_local)?))
    });
    for (property, prefix, listener) in addressed.chain(listed) {
        let (name, protocol) = (format!("{prefix}security.protocol"), listener.protocol());
        if protocol != "PLAINTEXT" && properties.get(&name).is_none() && !pool.workload.sets(&name) {
            let sentence = format!(
                "the client with the prefix `{}` speaks PLAINTEXT, and its listener {protocol}",
                excerpt(prefix)
            );
            let fix = "after that prefix, set `security.protocol` in `config`, and the CA and the login in `configFromSecrets`";
            context.warning(findings, UNWIRED_CLIENT, &pool.path(&["config", property]), sentence, fix);
        }
    }
}
