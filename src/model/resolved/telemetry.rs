use super::{Context, Properties};
use crate::model::part::lines::Feature;
use crate::model::part::secret::SecretKey;
use crate::model::part::version::PlatformVersion;

/// Sets the metric reporters for Control Center: to the Prometheus of the next generation, or to the topic of 7.x. Only
/// enterprise images contain them.
pub fn telemetry(context: &Context, properties: &mut Properties) {
    if let Some(url) = &context.facts.telemetry {
        let exporter = "confluent.telemetry.exporter.controlcenter";
        properties
            .set("metric.reporters", format!("{JMX},io.confluent.telemetry.reporter.TelemetryReporter"))
            .set(&format!("{exporter}.type"), "http")
            .set(&format!("{exporter}.enabled"), true)
            .set(&format!("{exporter}.metrics.include"), METRICS.join("|"))
            .set(&format!("{exporter}.client.base.url"), format!("{url}/api/v1/otlp"))
            .set(&format!("{exporter}.client.compression"), "gzip")
            // The reporter requires a key, although Prometheus does not check it.
            .set(&format!("{exporter}.api.key"), "unused")
            .set(&format!("{exporter}.api.secret"), "unused")
            .set(&format!("{exporter}.buffer.pending.batches.max"), 80)
            .set(&format!("{exporter}.buffer.batch.items.max"), 4000)
            .set(&format!("{exporter}.buffer.inflight.submissions.max"), 10)
            .set("confluent.telemetry.metrics.collector.interval.ms", 60000)
            // Confluent Cloud must not change which metrics are sent.
            .set("confluent.telemetry.remoteconfig._confluent.enabled", false)
            .set("confluent.consumer.lag.emitter.enabled", true);
    }
    if context.facts.metrics_reporter
        && let Some(kafka) = &context.facts.kafka
    {
        properties
            .set("metric.reporters", "io.confluent.metrics.reporter.ConfluentMetricsReporter")
            .set("confluent.metrics.reporter.bootstrap.servers", &kafka.bootstrap)
            .set("confluent.metrics.reporter.topic.replicas", kafka.replication());
        kafka.security.properties(&[REPORTER], properties);
    }
}

/// Returns the TLS and SASL properties of the 7.x reporter whose values are in Secrets.
pub fn telemetry_secrets(context: &Context) -> Vec<(String, SecretKey)> {
    let kafka = context.facts.kafka.as_ref().filter(|_| context.facts.metrics_reporter);
    // The reporter works for Control Center.
    kafka.map(|kafka| kafka.security.of("control-center").secrets(&[REPORTER])).unwrap_or_default()
}

/// Adds JMX to the reporters that the user has listed for a server or its clients: probes, hooks and alerts read it.
pub(crate) fn keep_jmx(version: &PlatformVersion, prefixes: &[&str], properties: &mut Properties) {
    for prefix in prefixes.iter().filter(|_| version.has(Feature::ExplicitJmxReporter)) {
        let property = format!("{prefix}metric.reporters");
        if let Some(reporters) = properties.get(&property).filter(|listed| !listed.contains(JMX)).map(with_jmx) {
            properties.set(&property, reporters);
        }
    }
}

/// Returns a list of reporters with that of JMX at its end.
pub(crate) fn with_jmx(reporters: &str) -> String {
    let others = reporters.split(',').map(str::trim).filter(|class| !["", JMX].contains(class));
    others.chain([JMX]).collect::<Vec<_>>().join(",")
}

/// The prefix of the properties of the 7.x reporter.
const REPORTER: &str = "confluent.metrics.reporter.";

/// The reporter that the JMX exporter needs. It is the default, but from Kafka 4.0 on it must be listed next to other
/// reporters, because `auto.include.jmx.reporter` was removed (KIP-830).
const JMX: &str = "org.apache.kafka.common.metrics.JmxReporter";

/// The metrics that Control Center shows, from Confluent's own examples, as regular expressions. Delta metrics are left
/// out.
const METRICS: &[&str] = &[
    "io.confluent.kafka.server.broker.topic.bytes.in.rate.1.min",
    "io.confluent.kafka.server.broker.topic.bytes.out.rate.1.min",
    "io.confluent.kafka.server.broker.topic.failed.fetch.requests.rate.1.min",
    "io.confluent.kafka.server.broker.topic.failed.produce.requests.rate.1.min",
    "io.confluent.kafka.server.broker.topic.total.fetch.requests.rate.1.min",
    "io.confluent.kafka.server.broker.topic.total.produce.requests.rate.1.min",
    "io.confluent.kafka.server.controller.active.broker.count",
    "io.confluent.kafka.server.controller.active.controller.count",
    "io.confluent.kafka.server.controller.leader.election.rate.(?!.*delta).*",
    "io.confluent.kafka.server.controller.offline.partitions.count",
    "io.confluent.kafka.server.controller.unclean.leader.elections.rate.1.min",
    "io.confluent.kafka.server.controller.unclean.leader.elections.total",
    "io.confluent.kafka.server.log.log.end.offset",
    "io.confluent.kafka.server.log.log.start.offset",
    "io.confluent.kafka.server.log.size",
    "io.confluent.kafka.server.log.tier.size",
    "io.confluent.kafka.server.partition.caught.up.replicas.count",
    "io.confluent.kafka.server.partition.in.sync.replicas.count",
    "io.confluent.kafka.server.partition.observer.replicas.count",
    "io.confluent.kafka.server.partition.replicas.count",
    "io.confluent.kafka.server.partition.under.min.isr",
    "io.confluent.kafka.server.partition.under.replicated",
    "io.confluent.kafka.server.replica.manager.leader.count",
    "io.confluent.kafka.server.replica.manager.partition.count",
    "io.confluent.kafka.server.request.(?!.*delta).*",
    "io.confluent.kafka.server.request.handler.pool.request.handler.avg.idle.percent.rate.1.min",
    "io.confluent.kafka.server.request.queue.size",
    "io.confluent.kafka.server.request.total.time.ms.p50",
    "io.confluent.kafka.server.request.total.time.ms.p95",
    "io.confluent.kafka.server.request.total.time.ms.p99",
    "io.confluent.kafka.server.request.total.time.ms.p999",
    "io.confluent.kafka.server.server.broker.state",
    "io.confluent.kafka.server.socket.server.network.processor.avg.idle.percent",
    "io.confluent.kafka.server.tenant.consumer.lag.offsets",
    "io.confluent.kafka.server.tier.archiver.total.lag",
    "io.confluent.kafka.server.tier.fetcher.bytes.fetched.total",
    "io.confluent.kafka.server.tier.tasks.num.partitions.in.error",
    "io.confluent.telemetry.http.exporter.batches.dropped",
    "io.confluent.telemetry.http.exporter.batches.failed",
    "io.confluent.telemetry.http.exporter.items.succeeded",
    "io.confluent.telemetry.http.exporter.items.total",
    "io.confluent.telemetry.http.exporter.send.time.total.millis",
];
