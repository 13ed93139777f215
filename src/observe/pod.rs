//! What the manifest and status of a pod say: its component, its ports, its disks and its certificates.

use std::collections::BTreeMap;

use kube_verdict::pod::items;
use serde_json::Value;
use time::OffsetDateTime;
use time::format_description::well_known::Rfc3339;

use crate::manifest::json::text;
use crate::model::part::image;
use crate::observe::live::{Phase, Pod, Workload};

/// The components on which the others depend, each after those that it waits for.
const FOUNDATION: [&str; 3] = ["zookeeper", "kraft", "kafka"];

/// The ports that only monitoring and the members of a quorum or cluster use.
pub const OWN_PORTS: [&str; 7] = ["metrics", "jolokia", "workers", "peer", "election", "quorum", "controller"];

/// Returns the name of a pod without its ordinal.
pub fn stem(pod: &Value) -> &str {
    name(pod).rsplit_once('-').map_or("", |(stem, _)| stem)
}

pub fn name(object: &Value) -> &str {
    text(object, "/metadata/name")
}

pub fn label<'v>(object: &'v Value, key: &str) -> &'v str {
    object["metadata"]["labels"][key].as_str().unwrap_or_default()
}

/// Returns the component of a pod, workload or Job. A selector that a takeover has kept may use the label for something else,
/// so the name of the main container comes first.
pub fn component(object: &Value) -> &str {
    let pod = object["spec"].get("template").unwrap_or(object);
    let named = pod["metadata"]["annotations"]["kubectl.kubernetes.io/default-container"].as_str();
    let is_component = |name: &&str| crate::model::component::COMPONENTS.iter().any(|known| known.name == *name);
    named.filter(is_component).unwrap_or_else(|| label(object, "app.kubernetes.io/name"))
}

/// Sorts objects so that a cause comes before its effects, and `kafka-2` before `kafka-10`.
pub fn order(object: &Value) -> (usize, String, usize, String) {
    let rank = FOUNDATION.iter().position(|name| *name == component(object)).unwrap_or(FOUNDATION.len());
    let stem = name(object).trim_end_matches(|character: char| character.is_ascii_digit());
    (rank, stem.to_owned(), name(object).len(), name(object).to_owned())
}

/// Returns the kind and name of the object that has created this one.
pub fn creator(object: &Value) -> (&str, &str) {
    (text(object, "/metadata/ownerReferences/0/kind"), text(object, "/metadata/ownerReferences/0/name"))
}

/// False for the pods of Jobs, and for those that a Deployment no longer counts.
pub fn is_server(pod: &Value) -> bool {
    let has_ended = matches!(Pod(pod).phase(), Phase::Failed | Phase::Succeeded);
    pod["spec"]["restartPolicy"].as_str().is_none_or(|policy| policy == "Always")
        && !(creator(pod).0 == "ReplicaSet" && (has_ended || is_stopping(pod)))
}

pub fn is_stopping(pod: &Value) -> bool {
    pod["metadata"]["deletionTimestamp"].is_string()
}

pub fn is_ready(pod: &Value) -> bool {
    Pod(pod).reports_ready() && !is_stopping(pod)
}

pub fn created(object: &Value) -> Option<i64> {
    seconds(text(object, "/metadata/creationTimestamp"))
}

/// Returns when the pod last became Ready or unready.
pub fn readiness_changed(pod: &Value) -> Option<i64> {
    seconds(Pod(pod).readiness()?.last_transition)
}

/// True if the pod has been Ready for more than `seconds` at the time `now`.
pub(crate) fn is_ready_longer_than(pod: &Value, seconds: i64, now: i64) -> bool {
    is_ready(pod) && readiness_changed(pod).is_some_and(|since| now - since > seconds)
}

/// True if the main container runs, as far as Kubernetes knows.
pub fn is_running(pod: &Value) -> bool {
    Pod(pod).main_container().is_some_and(|container| container.is_running())
}

/// Returns the container with the component's own process.
pub fn main(pod: &Value) -> &Value {
    // In the pods of cp-helm-charts, an exporter comes first.
    let is_main = |container: &&Value| match component(pod) {
        "" => container["name"].as_str().is_some_and(|name| name.starts_with("cp-")),
        component => container["name"] == component,
    };
    items(&pod["spec"], "containers").find(is_main).unwrap_or(&pod["spec"]["containers"][0])
}

/// Returns the spec of a container or an init container.
pub fn container<'v>(pod: &'v Value, name: &str) -> Option<&'v Value> {
    items(&pod["spec"], "containers").chain(items(&pod["spec"], "initContainers")).find(|spec| spec["name"] == name)
}

pub fn env<'v>(pod: &'v Value, variable: &str) -> Option<&'v str> {
    items(main(pod), "env").find(|entry| entry["name"] == variable)?["value"].as_str()
}

pub fn port(pod: &Value, name: &str) -> Option<u64> {
    items(main(pod), "ports").find(|port| port["name"] == name)?["containerPort"].as_u64()
}

/// Returns the name and number of each port of the main container that clients use.
pub fn client_ports(pod: &Value) -> Vec<(&str, u64)> {
    let ports =
        items(main(pod), "ports").filter_map(|port| Some((port["name"].as_str()?, port["containerPort"].as_u64()?)));
    ports.filter(|(name, _)| !OWN_PORTS.contains(name)).collect()
}

/// True for a provisioning watcher, or its Deployment.
pub fn is_watcher(object: &Value) -> bool {
    use crate::model::component::provisioning::{COMPONENT, WATCHER};
    component(object) == COMPONENT.name && label(object, "app.kubernetes.io/component") == WATCHER
}

/// Returns the tag of the main image. Admission may have replaced it by a digest.
pub fn image_tag(pod: &Value) -> Option<&str> {
    Some(image::split(text(main(pod), "/image")).1).filter(|tag| !tag.is_empty())
}

/// Returns the tag of the main image, or else the version of the workload if the pod is known to have that.
pub fn version<'v>(pod: &'v Value, workload: &'v Value) -> &'v str {
    let (view, labelled) = (Workload(workload), label(workload, "app.kubernetes.io/version"));
    let is_current = main(pod)["image"] == main(&workload["spec"]["template"])["image"]
        || view.update_revision() == Some(label(pod, "controller-revision-hash"))
        || view.is_observed() && view.updated_replicas() == view.existing_replicas();
    image_tag(pod).unwrap_or(if is_current && !labelled.is_empty() { labelled } else { "no tag" })
}

/// True for a broker, a KRaft controller, or a node that is both.
pub fn is_kafka_node(pod: &Value) -> bool {
    ["kafka", "kraft"].contains(&component(pod))
}

/// True if the pod is a member of the KRaft quorum. Other nodes of `kafka` wait for controllers or ZooKeeper when they start.
pub fn is_controller(pod: &Value) -> bool {
    let waits = env(pod, "CPGEN_WAIT_CONTROLLERS").is_some() || uses_zookeeper(pod);
    component(pod) == "kraft" || component(pod) == "kafka" && !waits
}

pub fn uses_zookeeper(pod: &Value) -> bool {
    env(pod, "CPGEN_WAIT_ZOOKEEPER").is_some()
}

/// The label that Kubernetes copies from a node to its pods, from 1.35 on.
pub const ZONE: &str = "topology.kubernetes.io/zone";

/// True for a broker that takes its rack from the zone of its pod.
pub fn reads_zone(pod: &Value) -> bool {
    items(main(pod), "env").any(|entry| entry["name"] == "CPGEN_ZONE")
}

pub fn ordinal(pod: &Value) -> Option<u64> {
    name(pod).rsplit('-').next()?.parse().ok()
}

pub fn node_id(pod: &Value) -> Option<u64> {
    ordinal(pod)?.checked_add(env(pod, "CPGEN_FIRST_ID")?.parse().ok()?)
}

/// Reads a time of Kubernetes, such as `2026-01-31T12:00:00Z`. Those in logs can have the offset of their node's time zone.
pub fn seconds(time: &str) -> Option<i64> {
    OffsetDateTime::parse(time, &Rfc3339).ok().map(OffsetDateTime::unix_timestamp)
}

/// True once a pod has mounted its volumes and started a container.
pub fn has_started(pod: &Value) -> bool {
    matches!(Pod(pod).phase(), Phase::Running | Phase::Failed)
}

/// Iterates over the names of a pod's PVCs.
pub fn claims(pod: &Value) -> impl Iterator<Item = &str> {
    items(&pod["spec"], "volumes").filter_map(|volume| volume["persistentVolumeClaim"]["claimName"].as_str())
}

/// A volume with data.
pub struct Disk<'v> {
    pub name: &'v str,
    pub path: &'v str,
    /// `None` if it is ephemeral.
    pub claim: Option<&'v str>,
}

/// Returns the PVCs of the main container, and the ephemeral disks of a Kafka node or ZooKeeper server.
pub fn disks(pod: &Value) -> Vec<Disk<'_>> {
    let disks = mounts(pod).map(|(path, volume)| Disk {
        name: text(volume, "/name"),
        path,
        claim: volume["persistentVolumeClaim"]["claimName"].as_str(),
    });
    let is_data =
        |path: &str| is_kafka_node(pod) && path.contains("/var/lib/kafka/") || path.contains("/var/lib/zookeeper/");
    disks.filter(|disk| disk.claim.is_some() || is_data(disk.path)).collect()
}

/// A mounted key of a Secret with certificates.
pub struct CertificateFile {
    pub path: String,
    /// True for trusted CAs, false for the pod's own chain.
    pub is_trust: bool,
}

/// Returns the certificates that the main container mounts, by `SECRET/KEY`. Each file has the name of its property.
pub fn certificates(pod: &Value) -> BTreeMap<String, CertificateFile> {
    let mut files = BTreeMap::new();
    for (key, folder, path) in secret_files(pod) {
        let is_trust = path.ends_with("truststore.location") || path.ends_with("truststore.certificates");
        if is_trust || path.ends_with("certificate.chain") {
            let file = files.entry(key).or_insert(CertificateFile { path: format!("{folder}/{path}"), is_trust });
            file.is_trust &= is_trust;
        }
    }
    files
}

/// Returns the pod's own certificates: the prefix of each property, and `SECRET/KEY`.
pub fn chains(pod: &Value) -> Vec<(&str, String)> {
    let files = secret_files(pod).map(|(key, _, path)| (path.rsplit('/').next().unwrap_or(path), key));
    files.filter_map(|(file, key)| Some((file.strip_suffix("ssl.keystore.certificate.chain")?, key))).collect()
}

/// Iterates over the mounted keys of Secrets: `SECRET/KEY`, the mount path, and the path below it.
fn secret_files(pod: &Value) -> impl Iterator<Item = (String, &str, &str)> {
    mounts(pod).flat_map(|(folder, volume)| {
        items(&volume["projected"], "sources").map(|source| &source["secret"]).flat_map(move |secret| {
            let key = |item| format!("{}/{}", text(secret, "/name"), text(item, "/key"));
            items(secret, "items").map(move |item| (key(item), folder, text(item, "/path")))
        })
    })
}

/// Returns the mount path of each volume of the main container.
fn mounts(pod: &Value) -> impl Iterator<Item = (&str, &Value)> {
    items(main(pod), "volumeMounts").filter_map(|mount| {
        let volume = items(&pod["spec"], "volumes").find(|volume| volume["name"] == mount["name"])?;
        Some((text(mount, "/mountPath"), volume))
    })
}

/// Returns the revision of the template from which its StatefulSet or Deployment has made it.
pub fn revision(pod: &Value) -> String {
    ["controller-revision-hash", "pod-template-hash"].map(|key| label(pod, key)).concat()
}
