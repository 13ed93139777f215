//! The values of a release.

use super::nodes::{self, Group};
use super::tables::{CHART, NODES, OLD, PROPERTIES};
use super::{access, generation, listeners};
use crate::import::engine::{Hit, Writer, helm, row, scheduling};
use crate::import::platform::properties::{self, Settings};
use crate::import::platform::{Conversion, Options, Row, To, pod, process, security, version};
use crate::import::release::Release;
use crate::values::Node;

/// The first version of the chart that has KRaft by default, and the first one without ZooKeeper.
const KRAFT: [u32; 2] = [22, 32];

/// The version of the chart that replaced `extraConfig` with `overrideConfiguration`.
const OVERRIDES: u32 = 32;

/// Converts the values. `chart` is the major version of the chart, if it is known.
pub fn convert(release: Release, options: &Options, chart: Option<u32>) -> Conversion {
    let mut values = release.values;
    let name = values.text("fullnameOverride").or(release.name).unwrap_or_default();
    let namespace = values.text("namespaceOverride").or(release.namespace);
    let mut conversion = Conversion::new(options, &name, namespace, release.lines);
    let c = &mut conversion;
    let is_new = generation::is_new(c, &values, chart);
    if let Node::Map(map) = &mut values.tree.node {
        map.retain(|key, _| !c.is_done(key));
    }
    let had_kraft = had_kraft(&values, is_new, chart);
    let tag = values.get("image.tag").unwrap_or_else(|| values.implied("version of Kafka"));
    let kafka = tag.value().or_else(|| generation::kafka(c, &values, chart?));
    version::set(c, &tag, kafka.and_then(|kafka| version::of_kafka(&kafka)), had_kraft);
    for hit in ["auth.zookeeper.tls", "tls.zookeeper"].iter().filter_map(|key| values.get(key)) {
        if hit.is_on("enabled") {
            security::quorum(c, &hit);
        }
    }
    let class = values.first(&["global.storageClass", "global.defaultStorageClass"]);
    if let Some(hit) = values.get("zookeeper") {
        version::zookeeper(c, &hit, |c| zookeeper(c, &hit, class.as_ref()));
    } else if !c.has_kraft {
        c.within(&["zookeeper"], |c| zookeeper(c, &values.part("zookeeper"), class.as_ref()));
    }
    c.within(&["kafka"], |c| {
        let mut settings = Settings::default();
        let has_file = is_new || values.first(&["config", "existingConfigmap"]).is_some();
        let declared = if is_new {
            listeners::of_new(c, &values, had_kraft, &mut settings)
        } else {
            old_properties(c, &values, &mut settings);
            settings.ignore(c, nodes::BESIDE_FILE, |_| has_file);
            listeners::of_old(c, &values, &mut settings)
        };
        read_properties(c, &values, &values, chart, has_file, &mut settings);
        let groups = groups(c, &values, chart, is_new, had_kraft);
        let with_brokers: Vec<String> =
            groups.iter().filter(|group| group.is_broker).map(|group| group.hit.key.clone()).collect();
        if is_new {
            extras(c, &values);
            values.get("heapOpts").iter().for_each(|hit| process::java(c, hit));
        }
        nodes::arrange(c, groups, &mut settings, |c, hit| {
            group(c, hit, if hit.key == "controller" { 3 } else { 1 }, class.as_ref());
            if is_new {
                c.walk(&[NODES, pod::ROWS], hit);
            }
        });
        let listeners = listeners::resolve(c, declared, &values, &mut settings);
        let outside = values.text("listeners.external.name").unwrap_or_else(|| "external".into()).to_lowercase();
        let outside = listeners.clients.iter().find(|listener| listener.old == outside);
        if let Some(listener) = outside.filter(|_| values.is_on("externalAccess.enabled")) {
            let groups: Vec<&str> = with_brokers.iter().map(String::as_str).collect();
            c.within(&listener.section(), |c| access::convert(c, &values, &groups));
        }
        listeners::users(c, &values, &listeners, if is_new { "user1" } else { "user" });
        listeners.write(c);
        settings.write(c);
        properties::kafka_defaults(c);
        topics(c, &values);
        c.walk(&[CHART, NODES, OLD, pod::ROWS], &values);
    });
    conversion
}

fn had_kraft(values: &Hit, is_new: bool, chart: Option<u32>) -> bool {
    let has_zookeeper = values.is_on("zookeeper.enabled") || values.get("externalZookeeper.servers").is_some();
    match chart {
        Some(chart) if chart >= KRAFT[1] => true,
        _ if values.get("kraft.enabled").is_some() => values.is_on("kraft.enabled"),
        _ if is_new => count(values, "controller", 3) > 0 || !has_zookeeper,
        Some(chart) => chart >= KRAFT[0] && !has_zookeeper,
        None => values.is_off("zookeeper.enabled") && !has_zookeeper,
    }
}

fn count(values: &Hit, group: &str, default: u64) -> u64 {
    values.get(&format!("{group}.replicaCount")).map_or(default, |hit| helm::whole(&hit.tree).unwrap_or(1))
}

fn groups(c: &mut Conversion, values: &Hit, chart: Option<u32>, is_new: bool, had_kraft: bool) -> Vec<Group> {
    if !is_new {
        return vec![Group {
            hit: values.clone(),
            is_broker: true,
            is_controller: had_kraft,
            settings: Settings::default(),
        }];
    }
    let has_brokers = count(values, "broker", 0) > 0;
    let has_controllers = count(values, "controller", 3) > 0 && (had_kraft || !has_brokers);
    let is_apart = values.is_on("controller.controllerOnly");
    if !has_brokers && (is_apart || !has_controllers || !had_kraft) {
        c.open(
            &values.implied("brokers"),
            "these values start no broker, so the controllers' are taken; check `replicas`",
        );
    }
    let mut groups = Vec::new();
    for (key, is_there) in [("controller", has_controllers || !has_brokers), ("broker", has_brokers)] {
        let hit = values.part(key);
        if is_there {
            let mut settings = Settings::default();
            read_properties(c, &hit, values, chart, true, &mut settings);
            let is_controller = key == "controller";
            groups.push(Group { hit, is_broker: !(is_controller && is_apart && has_brokers), is_controller, settings });
        } else if !hit.entries().is_empty() {
            c.leave(&hit, "there are no such nodes");
        }
    }
    groups
}

/// Reads the properties of `parent`, which is a group of nodes or all `values`. With `has_file`, the chart mounts
/// `server.properties`.
fn read_properties(
    c: &mut Conversion,
    parent: &Hit,
    values: &Hit,
    chart: Option<u32>,
    has_file: bool,
    settings: &mut Settings,
) {
    let has = |key: &str| parent.get(key).or_else(|| values.get(key)).is_some();
    for key in ["config", "extraConfig", "extraConfigYaml", "overrideConfiguration"] {
        let Some(hit) = parent.get(key) else { continue };
        let is_extra = key.starts_with("extra");
        match chart {
            _ if has("existingConfigmap") => c.ignore(&hit, "the chart ignores it beside `existingConfigmap`"),
            _ if is_extra && has("config") => c.ignore(&hit, "the chart ignores it beside `config`"),
            Some(chart) if key != "config" && is_extra == (chart >= OVERRIDES) => {
                c.ignore(&hit, &format!("version {chart} of the chart ignores it"))
            }
            _ => settings.add_all(c, &hit),
        }
    }
    let mut variables = Settings::default();
    nodes::read_variables(c, parent, "extraEnvVars", if has_file { &mut variables } else { settings });
    variables.ignore(c, nodes::BESIDE_FILE, |_| true);
}

fn old_properties(c: &mut Conversion, values: &Hit, settings: &mut Settings) {
    for (key, name, default) in PROPERTIES {
        match (values.get(key), default) {
            (Some(hit), _) => match hit.value() {
                Some(value) => settings.add(c, (*name).into(), without_underscores(value), hit),
                None => c.wrong(&hit, "a text"),
            },
            (None, Some(default)) => settings.add(c, (*name).into(), (*default).into(), values.implied(key)),
            (None, None) => {}
        }
    }
}

/// An `_` keeps Helm from printing a large number with an exponent, and the chart removes each one.
fn without_underscores(value: String) -> String {
    let digits = value.replace('_', "");
    if digits.parse::<i128>().is_ok() { digits } else { value }
}

fn extras(c: &mut Conversion, hit: &Hit) {
    pod::volumes(c, hit, ["extraVolumes", "extraVolumeMounts"]);
    nodes::variables(c, hit, "extraEnvVars");
}

fn group(c: &mut Conversion, hit: &Hit, replicas: u64, class: Option<&Hit>) {
    pod::replicas(c, hit, "replicaCount", replicas);
    if c.drafted(&["replicas"]).is_some_and(|count| *count == 0) {
        c.set(&["replicas"], 1, "the source has none");
        c.open(&hit.part("replicaCount"), "a platform needs at least one");
    }
    nodes::disks(c, &hit.part("persistence"), class);
    extras(c, hit);
    if let Some(resources) = hit.get("resources") {
        scheduling::resources(c, &resources);
        c.done(&resources);
    }
}

fn zookeeper(c: &mut Conversion, hit: &Hit, class: Option<&Hit>) {
    const ZOOKEEPER: &[Row] = &[
        row("enabled", To::Used("enabled")),
        row("image", To::Drop("cpgen runs Confluent's image")),
        row("volumePermissions", To::Drop("`fsGroup` opens the new disks")),
        row("metrics", To::Drop("cpgen has its own exporter")),
        row("auth", To::Drop("it is off")),
        row("tls", To::Drop("it is off")),
    ];
    let switches =
        ["auth.enabled", "auth.client.enabled", "auth.quorum.enabled", "tls.client.enabled", "tls.quorum.enabled"];
    for switch in switches.iter().filter(|switch| hit.is_on(switch)) {
        security::quorum(c, &hit.part(switch.split('.').next().unwrap_or_default()));
    }
    group(c, hit, 1, class);
    c.walk(&[ZOOKEEPER, NODES, pod::ROWS], hit);
}

fn topics(c: &mut Conversion, values: &Hit) {
    const TOPIC: &[Row] = &[
        row("name", To::Used("")),
        row("partitions", To::Number("partitions")),
        row("replicationFactor", To::Number("replicas")),
        row("config", To::Code(properties::convert)),
    ];
    let Some(hit) = values.get("provisioning").filter(|hit| hit.is_on("enabled")) else { return };
    let defaults = [("numPartitions", "partitions"), ("replicationFactor", "replicas")]
        .map(|(key, to)| (to, c.within(&["topics"], |c| c.number(&hit, key, "")).unwrap_or(1)));
    for topic in c.list(&hit, "topics") {
        properties::entry(c, &topic, ["topics", &topic.text("name").unwrap_or_default()], |c| {
            defaults.iter().for_each(|(to, number)| c.set(&[to], *number, "as for all topics of the chart"));
            c.walk(&[TOPIC], &topic);
        });
    }
    // A mesh or a NetworkPolicy may know the Job by these.
    c.within(&["provisioning"], |c| {
        hit.get("podLabels").iter().for_each(|labels| scheduling::pod_labels(c, labels));
        hit.get("podAnnotations").iter().for_each(|annotations| scheduling::pod_annotations(c, annotations));
    });
    for (key, inner) in hit.entries() {
        if ["extraProvisioningCommands", "preScript", "postScript"].contains(&key.as_str())
            && !helm::is_nothing(&inner.tree)
        {
            c.open(&inner, "cpgen runs no commands; write ACLs and users in `users`");
        } else if !c.is_done(&inner.key) {
            c.leave(&inner, "cpgen has its own Job");
        }
    }
    c.done(&hit);
}
