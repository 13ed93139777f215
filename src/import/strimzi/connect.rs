//! Connect and connectors.

use std::collections::HashSet;

use kafka_verdict::dialect::strimzi::Config;

use super::{members, workload};
use crate::import::engine::{Hit, Writer, helm, row};
use crate::import::platform::address::Target;
use crate::import::platform::input::Object;
use crate::import::platform::listeners::Security;
use crate::import::platform::properties::{self, Settings};
use crate::import::platform::{Conversion, Row, To, names, pod, process, security};
use crate::model::part::lines::Feature;

const PLUGINS: To = To::Open("cpgen builds no image: name each plugin in connect.plugins, as docs/connect.md shows");

pub const WORKERS: &[Row] = &[
    row("version", To::Drop("Connect has platform.version")),
    row("groupId", To::Text("groupId")),
    row("configStorageTopic", To::Property("config.storage.topic")),
    row("offsetStorageTopic", To::Property("offset.storage.topic")),
    row("statusStorageTopic", To::Property("status.storage.topic")),
    row("tls", To::Drop("Connect gets TLS as its listener needs it")),
    row("authentication", To::Drop("Connect authenticates as its listener needs it")),
    row("build", PLUGINS),
    row("plugins", PLUGINS),
    row("externalConfiguration.env", To::Code(process::env)),
    row("rack", To::Open("set `consumer.client.rack` in `config`")),
    row("clientRackInitImage", To::Drop("cpgen has no such container")),
    row("tracing", To::Open("add the agent to an image, and set it in `jvmOptions`")),
];

/// The properties of workers that later versions of the resource have as fields.
const FIELDS: [(&str, &str); 4] = [
    ("group.id", "groupId"),
    ("config.storage.topic", "configStorageTopic"),
    ("offset.storage.topic", "offsetStorageTopic"),
    ("status.storage.topic", "statusStorageTopic"),
];

const CONNECTOR: &[Row] = &[
    row("class", To::Property("connector.class")),
    row("tasksMax", To::Property("tasks.max")),
    row("state", To::Text("state")),
    row("pause", To::Code(pause)),
    row(
        "autoRestart.maxRestarts",
        To::Drop("`restartOnFailure` has no limit, and waits up to ten minutes between restarts"),
    ),
];

/// Returns the group id of the workers.
pub fn group(connect: &Object) -> String {
    let in_config = || connect.spec.tree.get(&["config", "group.id"]).and_then(helm::text);
    connect.spec.text("groupId").or_else(in_config).unwrap_or_else(|| "connect-cluster".into())
}

/// Converts a KafkaConnect, and returns the name by which connectors refer to it. `target` is `None` without a Kafka in
/// the input.
pub fn workers(c: &mut Conversion, connect: &Object, target: Option<Target>) -> String {
    let (spec, section) = (&connect.spec, names::cluster(c, "connect", &connect.name));
    let bootstrap = spec.part("bootstrapServers");
    match target {
        Some(target) => security::bootstrap(c, &bootstrap, target == Target::Server),
        None => {
            let security = of_client(c, spec);
            security::external(c, &bootstrap, security);
        }
    }
    security::connection(c, spec, spec.find("tls"), spec.get("authentication"));
    c.within(&names::steps(&section), |c| {
        pod::replicas(c, spec, "replicas", 3);
        external_volumes(c, spec);
        let mut settings = super::config(c, spec, Config::Connect);
        let has_field =
            |name: &str| FIELDS.iter().any(|(property, field)| *property == name && spec.get(field).is_some());
        settings.ignore(c, "Strimzi takes the field of the resource instead", has_field);
        if let Some((group, hit)) = settings.take(c, "group.id", "groupId") {
            c.set(&["groupId"], group, hit.origin());
        }
        c.walk(&[WORKERS, workload::ROWS, pod::ROWS], spec);
        providers(c, &mut settings);
        settings.write(c);
        c.fill_for(&["groupId"], group(connect), pod::DEFAULT);
        for (property, topic) in [("config", "configs"), ("offset", "offsets"), ("status", "status")] {
            c.fill_for(
                &["config", &format!("{property}.storage.topic")],
                format!("connect-cluster-{topic}"),
                pod::DEFAULT,
            );
        }
        if connect.annotation("strimzi.io/use-connector-resources").as_deref() == Some("true") {
            c.set(&["networkPolicy", "enabled"], true, "Strimzi closes the REST interface too");
        }
    });
    section.get(2).map_or("main", String::as_str).to_owned()
}

fn of_client(c: &mut Conversion, spec: &Hit) -> Security {
    let mut security = Security { has_tls: spec.find("tls").is_some(), ..Security::default() };
    match spec.text("authentication.type").as_deref() {
        None => {}
        Some("tls") => security = Security::MTLS,
        Some(name) if security::mechanism(name).is_some() => security.sasl = security::mechanism(name),
        Some(_) => c.open(&spec.part("authentication"), "cpgen has PLAIN, SCRAM and mTLS only; set external.kafka"),
    }
    security
}

/// Mounts the volumes of `externalConfiguration` where Strimzi does, because connectors name their files.
fn external_volumes(c: &mut Conversion, spec: &Hit) {
    pod::volumes(c, spec, ["externalConfiguration.volumes", "externalConfiguration.volumeMounts"]);
    for volume in spec.part("externalConfiguration.volumes").items() {
        if let Some(name) = volume.text("name") {
            c.set(
                &["volumes", &name, "mountPath"],
                format!("/opt/kafka/external-configuration/{name}"),
                volume.origin(),
            );
        }
    }
}

/// Replaces Strimzi's config providers. Kafka has its own for variables, and `configFromSecrets` reads Secrets.
fn providers(c: &mut Conversion, settings: &mut Settings) {
    let names = settings.value("config.providers").unwrap_or_default().to_owned();
    let mut kept = Vec::new();
    let mut gone = HashSet::new();
    for name in names.split(',').map(str::trim).filter(|name| !name.is_empty()) {
        let property = format!("config.providers.{name}.class");
        match settings.0.get_mut(&property) {
            Some((class, _))
                if class == "io.strimzi.kafka.EnvVarConfigProvider" && c.version.has(Feature::EnvProvider) =>
            {
                *class = "org.apache.kafka.common.config.provider.EnvVarConfigProvider".into();
            }
            Some((class, hit)) if class.starts_with("io.strimzi.") => {
                if name.starts_with("secret") {
                    c.leave(hit, "references to Secrets become `configFromSecrets`");
                } else {
                    c.open(
                        hit,
                        "Confluent's image lacks this provider; replace its references with `configFromSecrets`",
                    );
                }
                gone.insert(property);
                continue;
            }
            _ => {}
        }
        kept.push(name);
    }
    settings.0.retain(|name, _| !gone.contains(name));
    if kept.is_empty() {
        settings.take(c, "config.providers", "configFromSecrets");
    } else if let Some((value, _)) = settings.0.get_mut("config.providers") {
        *value = kept.join(",");
    }
}

/// Converts the connectors. `workers` are the imported KafkaConnects, each with its new name.
pub fn connectors(c: &mut Conversion, connectors: &[&Object], workers: &[(&Object, String)]) {
    for connector in connectors {
        let Some((_, cluster)) = members::workers_of(connector, workers) else { continue };
        properties::connector(c, &connector.hit, &connector.name, cluster, |c| {
            let spec = &connector.spec;
            c.used(spec, "autoRestart.enabled", "autoRestart");
            let restarts = spec.find("autoRestart").is_some() && !spec.is_off("autoRestart.enabled");
            c.set(&["autoRestart"], restarts, "");
            if restarts {
                c.set(&["restartOnFailure"], true, "");
            }
            let settings = super::config(c, spec, Config::Connector);
            c.walk(&[CONNECTOR], spec);
            settings.write(c);
        });
    }
}

fn pause(c: &mut Conversion, hit: &Hit) {
    match helm::truth(&hit.tree) {
        Some(_) if c.drafted(&["state"]).is_some() => c.leave(hit, "`state` replaces it"),
        Some(is_paused) => c.map(hit, "state", if is_paused { "paused" } else { "running" }),
        None => c.wrong(hit, "true or false"),
    }
}
