//! Resources of Strimzi, from `v1alpha1` to `v1`.

mod addresses;
pub(super) mod connect;
mod entities;
mod listeners;
mod members;
mod nodes;
pub(super) mod workload;

use std::collections::HashSet;

use kafka_verdict::dialect::strimzi::{self, Config};
use kube_verdict::source::Findings;

use super::engine::report::Fate;
use super::engine::{Hit, Writer, row};
use super::platform::address::Target;
use super::platform::input::{Input, Object, check_kinds, choose, placed};
use super::platform::properties::{self, Settings};
use super::platform::{Conversion, Options, Row, To, pod, security, version};

const GROUP: &str = "kafka.strimzi.io";

/// The label by which a resource names its cluster.
const CLUSTER: &str = "strimzi.io/cluster";

const CA: To = To::Open(
    "the new platform gets CAs of its own: make them with `cpgen secrets`, or set `security.issuer` for cert-manager",
);

/// `spec` of a Kafka.
const ROWS: &[Row] = &[
    row("entityOperator", To::Drop("cpgen's Job applies `topics` and `users`")),
    row("topicOperator", To::Drop("cpgen's Job applies `topics`")),
    row("clusterCa", CA),
    row("clientsCa", CA),
    row("maintenanceTimeWindows", To::Drop("pods restart only when you apply a change")),
];

/// `spec.kafka`, besides what all workloads have.
const KAFKA: &[Row] = &[
    row("metadataVersion", To::Drop("a new cluster has the newest metadata version")),
    row("rack.topologyKey", To::Code(rack)),
    row("brokerRackInitImage", To::Drop("brokers read their zone from a label of their pod")),
    row("tieredStorage", To::Open("add the plugin to an image, and set `remote.log.*` in kafka.config")),
    row("quotas", To::Open("cpgen has no quota plugin; set `quotas` in `users`")),
];

/// Converts the resources of one cluster.
pub fn convert(input: &Input, options: &Options) -> Result<Conversion, Findings> {
    let objects = input.objects();
    check_kinds(&objects, GROUP)?;
    let of_kind = |kind: &str| objects.iter().filter(|one| one.group == GROUP && one.kind == kind).collect::<Vec<_>>();
    let (clusters, connects) = (of_kind("Kafka"), of_kind("KafkaConnect"));
    let kafka = choose(&clusters, options.cluster.as_deref(), "--cluster")?;
    let Some(first) = kafka.or(connects.first().copied()) else {
        let fix = "add it, as `kubectl get kafka,kafkanodepool -o yaml` prints it";
        return Err(input.lacks("strimzi", "Kafka or KafkaConnect of Strimzi", fix));
    };
    let mut conversion = Conversion::new(options, &first.name, first.namespace.clone(), input.lines.clone());
    let c = &mut conversion;
    let is_labelled = |resource: &&Object| resource.label(CLUSTER).is_some_and(|name| name == first.name);
    let located = kafka.map(|kafka| placed(kafka, objects.iter().filter(is_labelled)));
    let kafka = located.as_ref();
    let applied = |c: &mut Conversion, kind: &str, ignored: &dyn Fn(&Object) -> Option<String>| {
        let mut resources = of_kind(kind);
        resources.retain(|resource| ignored(resource).map(|reason| c.ignore(&resource.hit, &reason)).is_none());
        resources
    };
    match kafka {
        Some(kafka) => {
            let pools = applied(c, "KafkaNodePool", &|pool| members::ignored_pool(pool, kafka));
            cluster(c, kafka, &pools)?;
        }
        None => set_version(c, &first.spec.part("version"), false),
    }
    let (mut workers, mut groups) = (Vec::new(), HashSet::new());
    for resource in connects {
        // With one cluster in the input, an unknown address may be its address for clients outside.
        let target = kafka.map(|kafka| members::used_by(resource, kafka));
        if target == Some(Target::Namesake) || target == Some(Target::Other) && clusters.len() > 1 {
            c.ignore(&resource.hit, "it uses another cluster");
        } else if !groups.insert(connect::group(resource)) {
            let advice = "an earlier KafkaConnect has the same group id, so this one is left out; give it its own";
            c.open(&resource.hit, advice);
        } else {
            workers.push((resource, connect::workers(c, resource, target)));
        }
    }
    let connectors = applied(c, "KafkaConnector", &|connector| members::ignored_connector(connector, &workers));
    connect::connectors(c, &connectors, &workers);
    let ignored = |entity: &Object| match kafka {
        Some(kafka) => members::ignored_entity(entity, kafka),
        None => members::ignored_without_kafka(entity, first),
    };
    applied(c, "KafkaTopic", &ignored).iter().for_each(|topic| entities::topic(c, topic));
    applied(c, "KafkaUser", &ignored).iter().for_each(|user| entities::user(c, user));
    for object in objects.iter().filter(|one| one.group == GROUP) {
        others(c, object, kafka);
    }
    c.sweep(&objects, &[GROUP]);
    c.note(
        "deleting a KafkaTopic deletes its topic, and deleting a Kafka can delete its PVCs: see docs/from-strimzi.md",
    );
    Ok(conversion)
}

/// Reports the resources that have no counterpart.
fn others(c: &mut Conversion, object: &Object, kafka: Option<&Object>) {
    let hit = &object.hit;
    match object.kind.as_str() {
        "Kafka" if kafka.is_some_and(|kafka| kafka.hit.key != hit.key) => c.leave(hit, "--cluster names another one"),
        "KafkaNodePool" if kafka.is_none() => c.open(hit, "its Kafka is not in the input"),
        "Kafka" | "KafkaNodePool" | "KafkaTopic" | "KafkaUser" | "KafkaConnect" | "KafkaConnector" => {}
        "KafkaBridge" => c.open(hit, "enable `restProxy` instead, and test the clients: its API differs"),
        "KafkaMirrorMaker2" | "KafkaMirrorMaker" => c.open(hit, "write it as `mirrors`: see docs/recovery.md"),
        "KafkaRebalance" => c.leave(hit, "it is a request to Cruise Control, not a setting"),
        _ => c.open(hit, "cpgen has nothing like it"),
    }
}

/// Returns the properties in the `config` of a section that Strimzi passes on.
fn config(c: &mut Conversion, section: &Hit, kind: Config) -> Settings {
    let mut settings = Settings::default();
    settings.read(c, section, "config");
    settings.ignore(c, "Strimzi ignores this property in `config`", |name| strimzi::ignores(kind, name));
    settings
}

fn set_version(c: &mut Conversion, hit: &Hit, had_kraft: bool) {
    let version = hit.value().and_then(|text| version::of_kafka(&text));
    version::set(c, hit, version, had_kraft);
}

fn cluster(c: &mut Conversion, kafka: &Object, pools: &[&Object]) -> Result<(), Findings> {
    let (spec, brokers) = (&kafka.spec, kafka.spec.part("kafka"));
    let zookeeper = spec.get("zookeeper");
    let had_kraft = zookeeper.is_none() || kafka.annotation("strimzi.io/kraft").as_deref() == Some("enabled");
    let version = kafka.hit.first(&["spec.kafka.version", "status.kafkaVersion"]);
    set_version(c, &version.unwrap_or_else(|| brokers.implied("version")), had_kraft);
    if kafka.annotation("strimzi.io/pause-reconciliation").as_deref() == Some("true") {
        c.open(&kafka.hit.implied("pause"), "its reconciliation is paused: check that the cluster has these settings");
    }
    nodes::convert(c, kafka, pools)?;
    if let Some(hit) = &zookeeper {
        version::zookeeper(c, hit, |c| nodes::zookeeper(c, hit));
    }
    security::quorum(c, &kafka.hit.implied("mTLS of the quorum"));
    let advice = "Strimzi keeps other pods away from the inner ports of the brokers; for that, set `security.networkPolicies: true`";
    c.open(&kafka.hit.implied("NetworkPolicy"), advice);
    c.within(&["kafka"], |c| {
        let mut settings = config(c, &brokers, Config::Kafka);
        listeners::convert(c, kafka, pools, &mut settings);
        settings.write(c);
        properties::kafka_defaults(c);
        // Both are on as soon as they are there, also as `{}`.
        if let Some(hit) = spec.find("cruiseControl") {
            c.open(&hit, "cpgen has no Cruise Control; docs/scaling.md moves partitions when brokers come and go");
        }
        if let Some(hit) = spec.find("kafkaExporter") {
            c.open(&hit, "enable `monitoring.lag` instead; its metrics have other names");
        }
        c.walk(&[KAFKA, workload::ROWS, pod::ROWS], &brokers);
        c.walk(&[ROWS], spec);
    });
    Ok(())
}

fn rack(c: &mut Conversion, hit: &Hit) {
    if hit.value().is_some_and(|label| label.ends_with("/zone")) {
        c.tell(hit, Fate::Default("brokers take their zone as rack, from Kubernetes 1.35 on".into()));
    } else {
        c.open(hit, "cpgen takes only the zone as rack; give each rack a pool with `rack` and a node selector");
    }
}
