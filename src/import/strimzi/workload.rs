//! What Strimzi's brokers, ZooKeeper and Connect have in common.

use std::collections::HashMap;

use crate::import::engine::report::Fate;
use crate::import::engine::{Hit, Writer, helm, row, scheduling};
use crate::import::platform::{Conversion, Row, To, pod, process};

const METRICS: To = To::Open("cpgen's JMX exporter has its own rules; for the old metric names, set `exporter.rules`");
const OWN: To = To::Drop("it is for an object or a container that cpgen does not have");
const OUTSIDE: To = To::Open("listeners of this type get its annotations in `expose`; set the rest with `patches`");

/// The keys beside those of a pod.
pub const ROWS: &[Row] = &[
    row("image", To::Open("Strimzi's images have another layout; build yours on Confluent's, and set `image`")),
    row("jvmOptions", To::Code(java)),
    row("template", To::Code(template)),
    row("logging", To::Code(logging)),
    row("metricsConfig", METRICS),
    row("metrics", METRICS),
    row("jmxOptions", To::Open("cpgen opens no JMX port; use the metrics of its exporter")),
    row("tlsSidecar", OWN),
];

pub const TEMPLATE: &[Row] = &[
    row("podDisruptionBudget.maxUnavailable", To::Number("disruptionBudget.maxUnavailable")),
    row("serviceAccount.metadata.annotations", To::Texts("serviceAccount.annotations")),
    row("bootstrapService.metadata.annotations", To::Texts("service.annotations")),
    row("bootstrapService.metadata.labels", To::Texts("service.labels")),
    row("apiService.metadata.annotations", To::Texts("service.annotations")),
    row("apiService.metadata.labels", To::Texts("service.labels")),
    row("persistentVolumeClaim", To::Open("set `labels` and `annotations` of each disk in `storage`")),
    row("perPodService", OUTSIDE),
    row("perPodIngress", OUTSIDE),
    row("perPodRoute", OUTSIDE),
    row("externalBootstrapService", OUTSIDE),
    row("externalBootstrapIngress", OUTSIDE),
    row("externalBootstrapRoute", OUTSIDE),
    row("podSet", OWN),
    row("initContainer", OWN),
    row("clusterRoleBinding", OWN),
    row("clusterCaCert", OWN),
    row("jmxSecret", OWN),
    row("buildPod", OWN),
    row("buildContainer", OWN),
    row("buildConfig", OWN),
    row("buildServiceAccount", OWN),
];

const POD: &[Row] = &[
    row("metadata.labels", To::Code(scheduling::pod_labels)),
    row("metadata.annotations", To::Code(scheduling::pod_annotations)),
    row("securityContext", To::Code(pod::security)),
    row("tmpDirSizeLimit", OWN),
];

const CONTAINER: &[Row] = &[row("env", To::Code(process::env)), row("securityContext", To::Code(pod::security))];

fn template(c: &mut Conversion, hit: &Hit) {
    let names = ["kafkaContainer", "zookeeperContainer", "connectContainer"];
    let container = names.into_iter().find(|name| hit.get(name).is_some()).unwrap_or(names[0]);
    pod::volumes(c, hit, ["pod.volumes", &format!("{container}.volumeMounts")]);
    c.walk(&[POD, pod::ROWS], &hit.part("pod"));
    c.walk(&[CONTAINER], &hit.part(container));
    c.walk(&[TEMPLATE], hit);
}

fn java(c: &mut Conversion, hit: &Hit) {
    for size in ["-Xmx", "-Xms"] {
        if let Some(hit) = hit.get(size) {
            process::java_options(c, &hit, &format!("{size}{}", hit.value().unwrap_or_default()));
        }
    }
    for (name, option) in hit.part("-XX").entries() {
        let text = match option.value().unwrap_or_default().as_str() {
            "true" => format!("-XX:+{name}"),
            "false" => format!("-XX:-{name}"),
            value => format!("-XX:{name}={value}"),
        };
        process::java_options(c, &option, &text);
    }
    for property in c.list(hit, "javaSystemProperties") {
        let [name, value] = ["name", "value"].map(|key| property.text(key).unwrap_or_default());
        process::java_options(c, &property, &format!("-D{name}={value}"));
    }
    const JAVA: &[Row] = &[row("gcLoggingEnabled", To::Feature("add `-Xlog:gc` to `jvmOptions`"))];
    c.walk(&[JAVA], hit);
}

/// Converts inline loggers, as Log4j 1 and Log4j 2 name them.
fn logging(c: &mut Conversion, hit: &Hit) {
    if c.text(hit, "type", "logging").as_deref() == Some("external") {
        return c.open(hit, "put the file into `logging.log4j`, or its levels into `logging.loggers`");
    }
    let entries = hit.part("loggers").entries();
    let names: HashMap<&str, String> =
        entries.iter().filter_map(|(key, name)| Some((key.strip_suffix(".name")?, name.value()?))).collect();
    for (key, entry) in &entries {
        // YAML 1.1 reads the level OFF as false.
        let text =
            if helm::truth(&entry.tree) == Some(false) { "OFF".into() } else { entry.value().unwrap_or_default() };
        let level = text.split(',').next().unwrap_or_default().trim().to_uppercase();
        let named = key.strip_suffix(".level").and_then(|id| names.get(id)).map(String::as_str);
        if key.ends_with(".name") {
            c.tell(entry, Fate::Mapped(c.path("logging.loggers")));
        } else if !["OFF", "FATAL", "ERROR", "WARN", "INFO", "DEBUG", "TRACE"].contains(&level.as_str()) {
            c.wrong(entry, "a log level");
        } else if key.contains("root.logger") || key.contains("rootLogger") {
            c.map(entry, "logging.level", level);
        } else if let Some(logger) = named.or(key.strip_prefix("log4j.logger.")) {
            c.set(&["logging", "loggers", logger], level, entry.origin());
            c.tell(entry, Fate::Mapped(c.path("logging.loggers")));
        } else {
            c.open(entry, "set the level in `logging.loggers`, under the name of the logger");
        }
    }
    c.walk(&[], hit);
}
