//! `cp-zookeeper`.

use kafka_verdict::properties::prefix;
use serde_json::json;

use crate::import::cp_helm_charts::chart::Chart;
use crate::import::cp_helm_charts::part::{Part, Row, To};
use crate::import::engine::report::Fate;
use crate::import::engine::{Hit, Writer, helm, row};

const PORT: &str = "cpgen's ZooKeeper listens on 2181, 2888 and 3888";

/// The chart.
pub const CHART: Chart = Chart {
    name: "cp-zookeeper",
    component: "zookeeper",
    section: "zookeeper",
    prefix: prefix::ZOOKEEPER,
    images: ["confluentinc/cp-zookeeper"; 2],
    image: "confluentinc/cp-zookeeper",
    rows: ROWS,
    derived: &[],
    finish,
};

const ROWS: &[Row] = &[
    row("servers", To::Used("replicas")),
    row("url", To::Code(url)),
    row("minAvailable", To::Code(min_available)),
    row("serviceType", To::Only("ClusterIP", "the Service of ZooKeeper is for pods alone")),
    row("podManagementPolicy", To::Used("rollout.podManagement")),
    row("updateStrategy", To::Used("rollout.strategy")),
    row("tickTime", To::Property("tickTime")),
    row("syncLimit", To::Property("syncLimit")),
    row("initLimit", To::Property("initLimit")),
    row("maxClientCnxns", To::Property("maxClientCnxns")),
    row("autoPurgeSnapRetainCount", To::Property("autopurge.snapRetainCount")),
    row("autoPurgePurgeInterval", To::Property("autopurge.purgeInterval")),
    row("serverPort", To::Only("2888", PORT)),
    row("leaderElectionPort", To::Only("3888", PORT)),
    row("clientPort", To::Only("2181", PORT)),
    row("persistence.enabled", To::Used("storage")),
    row("persistence.dataDirSize", To::Used("storage.data.size")),
    row("persistence.dataLogDirSize", To::Used("storage.log.size")),
    row("persistence.dataDirStorageClass", To::Used("storage.data.class")),
    row("persistence.dataLogDirStorageClass", To::Used("storage.log.class")),
    // A key of forks. It has ZooKeeper's own names, because the image would lose their capital letters.
    row("configurationOverrides", To::Code(properties)),
];

/// Converts `url`, which tells the brokers of the chart `cp-kafka` where ZooKeeper is.
fn url(part: &mut Part, hit: &Hit) {
    if part.release.single.is_none_or(|chart| chart.name != "cp-kafka") {
        part.tell(hit, Fate::Unknown(Some("cp-kafka.cp-zookeeper.url".into())));
    } else if part.release.has("cp-zookeeper") {
        part.tell(hit, Fate::Dropped("the chart reads it only where `enabled` here is false".into()));
    } else {
        super::super::peers::zookeeper(part, hit);
    }
}

fn properties(part: &mut Part, hit: &Hit) {
    crate::import::engine::scheduling::texts(part, hit, "config");
}

/// Converts `minAvailable` of the chart to `maxUnavailable` of cpgen.
fn min_available(part: &mut Part, hit: &Hit) {
    let servers = part.number("servers", 3);
    match helm::whole(&hit.tree).and_then(|stay| servers.checked_sub(stay)).filter(|go| *go > 0) {
        Some(go) => part.map(hit, "disruptionBudget.maxUnavailable", go),
        None => part.tell(hit, Fate::Open("no server may ever be evicted; set zookeeper.disruptionBudget".into())),
    }
}

fn finish(part: &mut Part) {
    super::kafka::replicas(part, "servers");
    super::kafka::rollout(part);
    let is_kept = part.truth("persistence.enabled", true);
    let size = if part.release.single.is_some() { "5Gi" } else { "10Gi" };
    for (disk, key) in [("data", "dataDir"), ("log", "dataLogDir")] {
        let (size_key, class_key) = (format!("persistence.{key}Size"), format!("persistence.{key}StorageClass"));
        let size = part.text(&size_key).unwrap_or_else(|| size.into());
        part.set(&["storage", disk, "size"], size, part.origin(&size_key));
        if is_kept && let Some(class) = part.text(&class_key) {
            part.set(&["storage", disk, "class"], class, part.origin(&class_key));
        }
        if !is_kept {
            part.set(&["storage", disk, "ephemeral"], json!(true), part.origin("persistence.enabled"));
        }
    }
    super::kafka::ownership(part);
    super::kafka::apart(part);
}
