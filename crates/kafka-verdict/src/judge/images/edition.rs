//! Features that only Confluent's enterprise edition has.

use crate::change::words::quoted;
use crate::judge::topics::{Wrong, wrong};
use crate::judge::{At, Fault, found, is_unknown};
use crate::platform::process::{Process, Program};
use crate::platform::{Platform, Topic};

pub fn faults<'o>(process: &Process<'o>, platform: &Platform<'o>) -> Vec<Fault<'o>> {
    found([of_broker(process), platform.broker_of(process).and_then(|broker| metrics(process, broker))])
}

/// Finds features of Confluent's enterprise edition in other brokers.
fn of_broker<'o>(process: &Process<'o>) -> Option<Fault<'o>> {
    const SWITCHES: [&str; 4] = [
        "confluent.balancer.enable",
        "confluent.tier.enable",
        "confluent.tier.feature",
        "confluent.cluster.link.enable",
    ];
    if process.program != Program::Kafka || !process.is_community() {
        return None;
    }
    const FIX: &str = "remove it, or take the enterprise edition (`cp-server`)";
    let name = SWITCHES.into_iter().find(|name| process.is_on(name))?;
    Some(process.harms("edition-property", name, format!("`{name}` has no effect in the community edition"), FIX))
}

/// Only Confluent's enterprise edition creates topics with its properties.
pub fn of_topic(topic: &Topic, server: Option<&Process>) -> Option<Wrong> {
    server.filter(|one| one.is_community() || one.id.group == crate::platform::STRIMZI)?;
    let name = topic.config.keys().find(|name| name.starts_with("confluent."))?;
    let sentence = format!("these brokers do not know {}, and refuse the topic", quoted(name));
    wrong("edition-property", "config", sentence, "remove it, or take the enterprise edition (`cp-server`)")
}

/// Control Center shows what the brokers report.
fn metrics<'o>(process: &Process<'o>, broker: &Process) -> Option<Fault<'o>> {
    let is_new = process.reference().contains("next-gen");
    let class = if is_new {
        "io.confluent.telemetry.reporter.TelemetryReporter"
    } else {
        "io.confluent.metrics.reporter.ConfluentMetricsReporter"
    };
    let is_silent = broker.is_complete && broker.list("metric.reporters").all(|own| own != class && !is_unknown(own));
    let only_manages =
        process.get("confluent.controlcenter.mode.enable").or(process.get("mode.enable")) == Some("management");
    // People try it out in Compose files, and cpgen reports this by itself.
    let is_judged = process.program == Program::ControlCenter
        && process.is_in_cluster()
        && !crate::dialect::cpgen::is_rendered(process);
    (is_judged && is_silent && !only_manages).then(|| {
        let sentence = format!("Control Center shows no metrics, because {} reports none", broker.id.name);
        process.warns(
            "missing-reporter",
            At::Object,
            sentence,
            format!("take `cp-server`, and add `{class}` to `metric.reporters`"),
        )
    })
}
