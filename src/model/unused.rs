//! Warns of keys that somebody has written, and that change nothing.
//!
//! Each function returns the keys that one condition leaves unused. Such a key gets a warning only if a file or a flag has a value
//! for it. `tests/values/ignored.rs` tries every key, and fails for one that has neither an effect nor a finding.

use kube_verdict::source::Findings;

use super::component::monitoring::Scrape;
use super::component::{COMPONENTS, Component, control_center, kraft, provisioning, zookeeper};
use super::defaults;
use super::part::lines::BRIDGE;
use super::resolved::{Context, Instance};
use crate::values::{Node, Tree};

/// The keys of `kraft` that also hold for controllers in the pods of `kafka`.
const OF_QUORUM: [&str; 8] =
    ["enabled", "clusterId", "listeners", "listener", "quorum", "metadataVersion", "formatGuard", "networkPolicy"];

/// The keys that count although `enabled` beside them is false, by the name of their parent.
const READ_WHILE_OFF: [(&str, &[&str]); 2] = [
    // The Jobs of plans move replicas too.
    ("rebalance", &["throttle", "excludedTopics"]),
    ("monitoring", &["lag"]),
];

/// A key or section without an effect.
struct Unused {
    rule: &'static str,
    path: Vec<String>,
    /// The end of the sentence "it has no effect, because".
    reason: String,
    fix: String,
    /// The keys in it that count all the same.
    exceptions: &'static [&'static str],
    /// True if a default value asks for something that the platform lacks, as `zookeeper.replicas: 3` does.
    is_missing: bool,
}

impl Unused {
    /// A key whose default value holds anyway.
    fn key(path: &[&str], reason: impl Into<String>, fix: impl Into<String>) -> Unused {
        let path = path.iter().map(|step| (*step).to_owned()).collect();
        Unused { rule: "unused-key", path, reason: reason.into(), fix: fix.into(), exceptions: &[], is_missing: false }
    }

    /// The settings of something that is not rendered.
    fn missing(path: &[&str], reason: impl Into<String>, fix: impl Into<String>) -> Unused {
        Unused { is_missing: true, ..Unused::key(path, reason, fix) }
    }

    fn of_rule(self, rule: &'static str) -> Unused {
        Unused { rule, ..self }
    }

    fn except(self, exceptions: &'static [&'static str]) -> Unused {
        Unused { exceptions, ..self }
    }
}

/// `has_certificates` says whether the values name any certificate.
pub(super) fn check(context: &Context, instances: &[Instance], has_certificates: bool, findings: &mut Findings) {
    let mut all = of_metadata_store(context, instances);
    all.extend(of_platform(context, has_certificates));
    all.extend(of_provisioning(context, instances));
    for component in COMPONENTS {
        let Some(section) = context.tree.get(&[component.key]) else { continue };
        add_disabled(section, &mut vec![component.key], &mut all);
        all.extend(of_workload(section, component, instances));
    }

    let mut reported: Vec<&Unused> = Vec::new();
    for unused in &all {
        let is_covered = |outer: &&Unused| {
            let below = unused.path.strip_prefix(&outer.path[..]);
            below.is_some_and(|below| below.first().is_none_or(|key| !outer.exceptions.contains(&key.as_str())))
        };
        if reported.iter().any(is_covered) || !is_written(context.tree, unused) {
            continue;
        }

        let path = Vec::from_iter(unused.path.iter().map(String::as_str));
        let sentence = format!("`{}` has no effect, because {}", path.join("."), unused.reason);
        context.warning(findings, unused.rule, &path, sentence, &unused.fix);
        reported.push(unused);
    }
}

/// Returns the advice for an edit that a running platform must not get.
fn only_for_new_platform(edit: &str) -> String {
    format!("only for a new platform: set `{edit}`; otherwise remove it")
}

fn is_deployed(component: &Component, instances: &[Instance]) -> bool {
    instances.iter().any(|instance| instance.component == component.name)
}

/// Kafka keeps its metadata in ZooKeeper or in controllers, and the section of the other one is unused.
fn of_metadata_store(context: &Context, instances: &[Instance]) -> Vec<Unused> {
    const SECTION: &str = "unused-section";
    let (values, metadata) = (context.values, context.facts.metadata);
    let version = context.version(&values.kafka.version);
    let choose_store = |store: &str, is_supported: bool| {
        if is_supported {
            format!("platform: {{ metadata: {store} }}")
        } else if values.kafka.version.is_some() {
            format!("platform: {{ metadata: {store} }}` and `kafka: {{ version: {BRIDGE} }}")
        } else {
            format!("platform: {{ version: {BRIDGE}, metadata: {store} }}")
        }
    };
    let mut unused = Vec::new();

    if metadata.has_zookeeper() {
        let reason = "with ZooKeeper a broker also starts on an empty disk";
        unused.push(Unused::key(&["kafka", "formatDisks"], reason, "remove it").of_rule(SECTION));
    } else {
        let reason = match version.has_zookeeper() {
            true => "`platform.metadata` is `kraft`".to_owned(),
            false => format!("Confluent Platform {} has KRaft controllers, and no ZooKeeper", version.0),
        };
        let fix = only_for_new_platform(&choose_store("zookeeper", version.has_zookeeper()));
        unused.push(Unused::missing(&["zookeeper"], &reason, &fix).of_rule(SECTION));
        unused.push(Unused::key(&["external", "zookeeper"], reason, fix).of_rule("unused-external"));
    }

    if !metadata.has_controllers() {
        let reason = "Kafka keeps its metadata in ZooKeeper";
        let edit = choose_store("kraft", version.has_kraft());
        let fix = format!("{}, or migrate with `cpgen plan change`", only_for_new_platform(&edit));
        // The migration needs the cluster id before there are controllers.
        unused.push(Unused::missing(&["kraft"], reason, &fix).except(&["clusterId"]).of_rule(SECTION));
        unused.push(Unused::key(&["external", "kraft"], reason, fix).of_rule("unused-external"));
    } else if !is_deployed(&kraft::COMPONENT, instances) && context.facts.cluster.controllers().next().is_some() {
        let reason = "nodes of `kafka` are the controllers";
        let pod_keys = context.tree.get(&["kraft"]).into_iter().flat_map(Tree::entries).map(|(key, _)| key.as_str());
        for key in pod_keys.filter(|key| !OF_QUORUM.contains(key)) {
            unused.push(Unused::missing(&["kraft", key], reason, "remove it, or set it in `kafka`").of_rule(SECTION));
        }
        unused.push(Unused::key(&["kraft", "formatGuard", "port"], reason, "set `kafka.rollGate.port` instead"));
    }

    if !values.kafka.enabled {
        let quorums = [&zookeeper::COMPONENT, &kraft::COMPONENT];
        for key in quorums.iter().filter(|quorum| !is_deployed(quorum, instances)).map(|quorum| quorum.key) {
            let fix = format!("set `{key}.enabled: true` to run it for brokers elsewhere, or remove it");
            unused.push(Unused::missing(&[key], "the platform has no brokers", fix).of_rule(SECTION));
        }
        if !quorums.iter().any(|quorum| is_deployed(quorum, instances)) {
            for path in [["external", "zookeeper"], ["external", "kraft"]] {
                unused.push(Unused::key(&path, "the platform has no brokers", "remove it"));
            }
        }
    }
    unused
}

/// Returns the single keys that need another setting.
fn of_platform(context: &Context, has_certificates: bool) -> Vec<Unused> {
    let values = context.values;
    let mut unused = Vec::new();

    if values.namespace.is_none() {
        // The cluster id of a platform without `kraft.clusterId` depends on the namespace.
        let fix = only_for_new_platform("namespace: NAME");
        unused.push(Unused::key(
            &["kubernetes", "clusterDomain"],
            "without a namespace, all hosts have short names",
            fix,
        ));
    }
    if !has_certificates {
        let fix = "set `security.mode: strict`, which a running platform needs `cpgen apply` for, or remove it";
        for key in ["issuer", "extraNames", "caGeneration"] {
            unused.push(Unused::key(&["security", key], "the platform has no certificates of its own", fix));
        }
    }
    if values.kafka.pools.is_empty() {
        let fix = "set `kafka.rollGate.holdSeconds` instead, or remove it";
        unused.push(Unused::key(&["kafka", "rollGate", "poolHoldSeconds"], "there are no `kafka.pools`", fix));
    }

    if !control_center::is_next_generation(&context.version(&values.control_center.version)) {
        let reason = "Control Center has a Prometheus only from Confluent Platform 8.0 on";
        for path in [&["controlCenter", "nextGeneration"][..], &["controlCenter", "storage", "prometheus"]] {
            // A takeover sets `ephemeral` for the upgrade, and there is no PVC.
            unused.push(Unused::key(path, reason, "remove it until you upgrade").except(&["ephemeral"]));
        }
    }

    if values.monitoring.enabled && !values.monitoring.lag.enabled {
        let fix = "set `monitoring.lag.enabled: true`, or remove it";
        unused.push(Unused::key(&["monitoring", "objectives"], "no pod measures them", fix));
    }
    if values.monitoring.enabled && values.monitoring.scrape != Scrape::PodMonitor {
        let fix = "set `monitoring.scrape: podMonitor`, or remove it";
        unused.push(Unused::key(&["monitoring", "podMonitors"], "no PodMonitor is rendered", fix));
    }
    unused
}

/// The pod settings of `provisioning` always count, because the Jobs of plans have them too.
fn of_provisioning(context: &Context, instances: &[Instance]) -> Vec<Unused> {
    let mut unused = Vec::new();
    if !is_deployed(&provisioning::COMPONENT, instances) {
        let fix = "declare `topics`, `users`, `connectors` or `schemas`, or remove it";
        for key in ["schedule", "repair", "moveThrottle", "deadlineSeconds", "maxDeletions", "recordTopic", "watcher"] {
            unused.push(Unused::key(&["provisioning", key], "there is nothing to provision", fix));
        }
    }
    if context.values.teams.is_empty() {
        unused.push(Unused::key(
            &["provisioning", "foreignGrants"],
            "there are no `teams`",
            "declare teams, or remove it",
        ));
    }
    unused
}

/// Adds each section at or below `path` whose `enabled` is false by default.
fn add_disabled<'t>(section: &'t Tree, path: &mut Vec<&'t str>, unused: &mut Vec<Unused>) {
    if section.get(&["enabled"]).is_some_and(|enabled| enabled.place.is_default() && is_false(enabled)) {
        let key = format!("{}.enabled", path.join("."));
        let exceptions = READ_WHILE_OFF.iter().find(|(parent, _)| path.last() == Some(parent));
        let fix = format!("set `{key}: true`, or `false` to keep these settings for later");
        let off = Unused::missing(path, format!("`{key}` is false by default"), fix);
        unused.push(off.except(exceptions.map_or(&[], |(_, keys)| keys)));
    }

    // A pool or cluster may turn on what it inherits, so the settings of its component can count there.
    let clusters = Vec::from_iter(section.get(&["clusters"]).into_iter().flat_map(Tree::entries));
    for (key, entry) in section.entries().filter(|(_, entry)| matches!(entry.value.node, Node::Map(_))) {
        if !clusters.iter().any(|(_, cluster)| cluster.value.text_at(&[key, "enabled"]) == Some("true")) {
            path.push(key);
            add_disabled(&entry.value, path, unused);
            path.pop();
        }
    }
}

/// Returns the settings of a component's pods that another one overrides.
fn of_workload(section: &Tree, component: &Component, instances: &[Instance]) -> Vec<Unused> {
    let key = component.key;
    let mut objects =
        instances.iter().filter(|one| one.component == component.name).flat_map(|one| &one.objects).peekable();
    if objects.peek().is_none() {
        return Vec::new();
    }
    let mut unused = Vec::new();

    if !objects.any(|object| object.template == "poddisruptionbudget.yaml") {
        let reason = "a single pod gets no PodDisruptionBudget, which would block every node drain";
        unused.push(Unused::key(&[key, "disruptionBudget"], reason, "remove it while there is one replica"));
    }

    // Pools and clusters inherit these settings, and may override only the one that makes them unused.
    if ["pools", "clusters"].iter().any(|group| section.get(&[group]).is_some_and(|all| all.entries().next().is_some()))
    {
        return unused;
    }
    if section.text_at(&["serviceAccount", "name"]).is_some_and(|name| !name.is_empty()) {
        let reason = "`serviceAccount.name` names a ServiceAccount that cpgen does not render";
        unused.push(Unused::key(
            &[key, "serviceAccount", "annotations"],
            reason,
            "annotate that one, and remove this key",
        ));
    }
    if section.text_at(&["logging", "log4j"]).is_some() {
        for setting in ["level", "loggers", "format"] {
            unused.push(Unused::key(
                &[key, "logging", setting],
                "`logging.log4j` is the whole configuration",
                "set it there",
            ));
        }
    }
    let disks = section.get(&["storage"]).into_iter().flat_map(Tree::entries);
    for (disk, _) in disks.filter(|(_, disk)| disk.value.text_at(&["ephemeral"]) == Some("true")) {
        for setting in ["class", "attributesClass", "selector", "labels", "annotations", "accessMode"] {
            let fix = only_for_new_platform("ephemeral: false");
            unused.push(Unused::key(&[key, "storage", disk, setting], "an ephemeral disk has no PVC", fix));
        }
    }
    unused
}

fn is_false(value: &Tree) -> bool {
    value.text_at(&[]) == Some("false")
}

/// True if a file or a flag has a value for an unused key, and does not say `enabled: false` at or above it.
fn is_written(tree: &Tree, unused: &Unused) -> bool {
    let path = Vec::from_iter(unused.path.iter().map(String::as_str));
    let Some(value) = tree.get(&path) else { return false };

    let says_off = |depth: usize| {
        let enabled = tree.get(&[&path[..depth], &["enabled"]].concat());
        enabled.is_some_and(|enabled| is_false(enabled) && !enabled.place.is_default())
    };
    if (1..=path.len()).any(says_off) {
        return false;
    }

    let is_copy = tree.get(&path[..1]).is_some_and(is_complete_copy);
    let search = WrittenValues { counts_defaults: unused.is_missing && !is_copy };
    let shared = tree.get(&[&["defaults"], &path[1..]].concat());
    // `cpgen show values` prints what strict mode has set in an unused section.
    let is_skipped = |key: &str| {
        unused.exceptions.contains(&key) || is_copy && ["networkPolicy", "listeners", "listener"].contains(&key)
    };
    search.any(value, defaults().get(&path), shared, &is_skipped)
}

/// True for a section in which every key is written, as `cpgen show values` prints it.
fn is_complete_copy(section: &Tree) -> bool {
    section.entries().all(|(_, entry)| !entry.key.is_default())
}

/// Looks for the values that somebody has written in a section.
struct WrittenValues {
    /// True if a value counts that equals the built-in one.
    counts_defaults: bool,
}

impl WrittenValues {
    /// `built_in` is the default of `value`, and `shared` what the section `defaults` has for it.
    fn any(
        &self,
        value: &Tree,
        built_in: Option<&Tree>,
        shared: Option<&Tree>,
        is_skipped: &dyn Fn(&str) -> bool,
    ) -> bool {
        let is_own = !value.place.is_default() && shared.is_none_or(|shared| shared.place != value.place);
        match &value.node {
            Node::Null => false,
            Node::List(items) if items.is_empty() => false,
            Node::Map(map) if map.is_empty() => is_own && built_in.is_none(),
            Node::Map(map) => map.iter().filter(|(key, _)| !is_skipped(key)).any(|(key, entry)| {
                let [built_in, shared] = [built_in, shared].map(|parent| parent?.get(&[key]));
                // It holds already that a part of something missing is off.
                let is_off = key == "enabled" && is_false(&entry.value);
                !is_off && self.any(&entry.value, built_in, shared, &|_| false)
            }),
            Node::List(_) | Node::Scalar { .. } => {
                let is_default = built_in.into_iter().chain(shared).any(|other| other.is_same(value));
                is_own && (self.counts_defaults || !is_default)
            }
        }
    }
}
