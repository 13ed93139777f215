//! `cp-kafka`.

use kafka_verdict::properties::prefix;
use serde_json::{Value, json};

use crate::import::cp_helm_charts::chart::Chart;
use crate::import::cp_helm_charts::environment::in_force;
use crate::import::cp_helm_charts::part::{CHART_DEFAULT, Part, Row, To};
use crate::import::cp_helm_charts::release::minor;
use crate::import::cp_helm_charts::{listeners, peers, protocols};
use crate::import::engine::report::Fate;
use crate::import::engine::{Hit, PATCH_POD, Writer, helm, row};

/// The chart.
pub const CHART: Chart = Chart {
    name: "cp-kafka",
    component: "kafka",
    section: "kafka",
    prefix: prefix::KAFKA,
    images: ["confluentinc/cp-kafka", "confluentinc/cp-server"],
    image: "confluentinc/cp-enterprise-kafka",
    rows: ROWS,
    derived: DERIVED,
    finish,
};

const ROWS: &[Row] = &[
    row("brokers", To::Used("replicas")),
    row("podManagementPolicy", To::Used("rollout.podManagement")),
    row("updateStrategy", To::Used("rollout.strategy")),
    row("persistence.enabled", To::Used("storage")),
    row("persistence.size", To::Used("storage")),
    row("persistence.storageClass", To::Used("storage")),
    row("persistence.disksPerBroker", To::Used("storage")),
    row("nodeport.enabled", To::Used("listeners.external")),
    row("nodeport.servicePort", To::Used("listeners.external.port")),
    row("nodeport.firstListenerPort", To::Used("listeners.external.expose.nodePort.first")),
    row("cp-zookeeper", To::Code(zookeeper)),
];

const DERIVED: &[Row] = &[
    row("advertised.listeners", To::Code(listeners::outside)),
    row("listeners", To::Drop("cpgen derives it from kafka.listeners")),
    row("listener.security.protocol.map", To::Code(protocols::map)),
    row("security.inter.broker.protocol", To::Code(protocols::between)),
    row("inter.broker.listener.name", To::Only("PLAINTEXT", "set kafka.interBrokerListener")),
    row("zookeeper.connect", To::Code(peers::zookeeper)),
    row("log.dirs", To::Code(log_dirs)),
    row("log.dir", To::Code(log_dirs)),
    row("broker.id", To::Drop("it is the ordinal of the pod")),
    row("broker.id.generation.enable", To::Drop("the id is the ordinal of the pod")),
    row("broker.rack", To::Drop("it follows from kafka.rack.from")),
    row("confluent.metrics.reporter.bootstrap.servers", To::Code(reporter_address)),
];

/// Converts `cp-zookeeper`. Below the umbrella chart, these keys tell brokers where ZooKeeper is. Otherwise they
/// configure the ZooKeeper that `cp-kafka` installs.
fn zookeeper(part: &mut Part, hit: &Hit) {
    if part.release.single.is_some() {
        return;
    }
    let crate::values::Node::Map(map) = &hit.tree.node else { return part.wrong(hit, "a map") };
    for (key, entry) in map {
        let inner = hit.inside(key, &entry.key, &entry.value);
        match key.as_str() {
            _ if helm::is_nothing(&entry.value) => part.tell(&inner, Fate::Default("it sets nothing".into())),
            "url" if !part.release.has("cp-zookeeper") => peers::zookeeper(part, &inner),
            "url" => part.tell(&inner, Fate::Dropped("the chart reads it only where `enabled` here is false".into())),
            "enabled" => part.tell(&inner, Fate::Mapped("zookeeper.enabled".into())),
            "clientPort" if helm::text(&entry.value).as_deref() == Some("2181") => {
                part.tell(&inner, Fate::Default("cpgen has it like this".into()));
            }
            "clientPort" => part.tell(&inner, Fate::Open("cpgen's ZooKeeper listens on 2181".into())),
            "nameOverride" => part.tell(&inner, Fate::Dropped("brokers follow cp-zookeeper.nameOverride".into())),
            _ => {
                part.tell(&inner, Fate::Dropped("dead below the umbrella: cp-zookeeper has the keys of its own".into()))
            }
        }
    }
}

/// Converts `log.dirs`. The chart keeps logs on its disks. Other directories of an override contain data.
fn log_dirs(part: &mut Part, hit: &Hit) {
    let text = helm::text(&hit.tree).unwrap_or_default();
    let fate = if text.split(',').all(|dir| dir.trim().starts_with("/opt/kafka/data-")) {
        Fate::Default("cpgen derives it from kafka.storage".into())
    } else {
        Fate::Open("these are not on the chart's disks: cpgen keeps logs on kafka.storage".into())
    };
    part.tell(hit, fate);
}

/// Converts `servers` or `brokers`. The chart reads 0 as 3.
pub fn replicas(part: &mut Part, key: &str) {
    let (count, origin) = match part.get(key) {
        Some(hit) if helm::whole(&hit.tree).is_none() => {
            part.wrong(&hit, "a whole number");
            (3, CHART_DEFAULT.to_string())
        }
        Some(hit) if helm::whole(&hit.tree) == Some(0) => (3, format!("{}: the chart makes 3 of 0", hit.origin())),
        Some(hit) => (part.number(key, 3), hit.origin()),
        None => (3, CHART_DEFAULT.to_string()),
    };
    part.set(&["replicas"], count, origin);
}

/// Converts the settings for how the StatefulSet starts and replaces pods.
pub fn rollout(part: &mut Part) {
    if part.release.adopts() {
        let policy = part.text("podManagementPolicy").unwrap_or_else(|| "OrderedReady".into());
        part.set(&["rollout", "podManagement"], policy, part.origin("podManagementPolicy"));
    }
    let Some(hit) = part.get("updateStrategy") else { return };
    if let Some(rolling) = hit.tree.get(&["rollingUpdate"]) {
        let rolling = hit.inside("rollingUpdate", &rolling.place, rolling);
        let partition = rolling.tree.get(&["partition"]).and_then(helm::whole);
        if let Some(partition) = partition {
            part.set(&["rollout", "partition"], partition, rolling.origin());
        }
        part.tell_fields(&rolling, |field, _| (field != "partition" || partition.is_none()).then_some(PATCH_POD));
    }
    let strategy = helm::text(&hit.tree).or_else(|| helm::text(hit.tree.get(&["type"])?));
    if let Some(strategy) = strategy.filter(|strategy| strategy != "RollingUpdate") {
        part.set(&["rollout", "strategy"], strategy, hit.origin());
    }
}

/// Lets the kubelet open all files to the new pods. With cpgen's `OnRootMismatch` it looks only at the root of a volume, which may
/// already have their group: from the release's own `fsGroup`, or from a takeover that was rolled back.
pub fn ownership(part: &mut Part) {
    if part.release.adopts() {
        let why = "the chart's pods write files as root; not needed after the takeover";
        part.set(&["podSecurityContext", "fsGroupChangePolicy"], "Always", why);
    }
}

/// Spreads pods over hosts if possible, as the chart does.
pub fn apart(part: &mut Part) {
    part.fill(&["placement", "hosts"], "preferred");
    part.fill(&["placement", "zones"], "none");
}

fn finish(part: &mut Part) {
    replicas(part, "brokers");
    rollout(part);
    storage(part);
    ownership(part);
    listeners::fill(part);
    listeners::finish(part);
    apart(part);
    if part.release.adopts() {
        topics(part);
        if part.text("image").is_some_and(|image| image.ends_with("cp-server")) {
            part.fill_for(
                &["config", "confluent.balancer.enable"],
                "false",
                "the chart leaves it off, and it moves partitions",
            );
        }
        part.fill_for(&["rack", "from"], "none", "no topic can be created while only some brokers have a rack");
        let why = "brokers of the chart answer no questions about their replicas";
        part.set(&["rollGate", "giveUpAfterSeconds"], 300, why);
        if part.release.options.upgrade_to.is_some() {
            upgrade(part);
        }
    }
}

fn storage(part: &mut Part) {
    let default = if part.release.single.is_some() { "1Gi" } else { "5Gi" };
    let size = part.text("persistence.size").unwrap_or_else(|| default.into());
    let disks = part.number("persistence.disksPerBroker", 1).min(MOST_DISKS);
    let prefix = if part.release.adopts() { "datadir-" } else { "disk" };
    if part.release.adopts() {
        part.set(&["storage", "disk0"], Value::Null, "the disks have other names");
    }
    for disk in 0..disks {
        let name = format!("{prefix}{disk}");
        part.set(&["storage", &name, "size"], size.clone(), part.origin("persistence.size"));
        if !part.truth("persistence.enabled", true) {
            part.set(&["storage", &name, "ephemeral"], json!(true), part.origin("persistence.enabled"));
        } else if let Some(class) = part.text("persistence.storageClass") {
            part.set(&["storage", &name, "class"], class, part.origin("persistence.storageClass"));
        }
    }
}

/// The maximum number of disks, which is more than any node can attach.
const MOST_DISKS: u64 = 100;

/// Keeps Kafka's own defaults for topics, as the chart does. If `min.insync.replicas` became larger than the number of
/// replicas of existing topics, writes to them would stop.
fn topics(part: &mut Part) {
    const KAFKA: &str = "Kafka's own default, which the chart leaves; cpgen's is safer for new platforms";
    part.fill_for(&["config", "auto.create.topics.enable"], "true", KAFKA);
    part.fill_for(&["config", "default.replication.factor"], "1", KAFKA);
    part.fill_for(&["config", "min.insync.replicas"], "1", KAFKA);
}

/// Sets the protocol version of the old Kafka, with which an upgrade begins (Kafka's upgrade notes). Confluent Platform
/// 5.0 has Kafka 2.0, 6.0 has 2.6 and 7.0 has 3.0.
fn upgrade(part: &mut Part) {
    let tag = part.image_tag();
    let protocol = match minor(&tag) {
        (5, minor) => format!("2.{minor}"),
        (6, minor) => format!("2.{}", minor + 6),
        (7, minor) => format!("3.{minor}"),
        _ => return,
    };
    let why = "what brokers speak until all of them are new; removing it is a point of no return";
    part.fill_for(&["config", "inter.broker.protocol.version"], protocol, why);
}

/// cpgen gives the reporter its address only for Control Center.
fn reporter_address(part: &mut Part, hit: &Hit) {
    let reporters = in_force(part, |name| name == "metric.reporters").unwrap_or_default();
    let fate = if reporters.contains("ConfluentMetricsReporter") && !part.release.has("cp-control-center") {
        Fate::Open(
            "set the brokers' new address in kafka.config, or remove this reporter from `metric.reporters`".into(),
        )
    } else {
        Fate::Dropped("it is the platform's own Kafka".into())
    };
    part.tell(hit, fate);
}
