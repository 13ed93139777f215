//! Reads observations through kubectl.
//!
//! A healthy platform takes one `get` for its own objects, and one beside it for those around them. A few `exec` calls and a `get`
//! of Secrets follow the first, whatever the number of pods: one pod asks the others (`survey`). Events, logs and further `exec`
//! calls follow only for what is wrong, and their number is limited.

mod answers;
mod evidence;
mod nodes;
mod rolling;
pub(super) mod surroundings;
mod survey;
pub(super) mod tools;
pub(super) mod watcher;

use std::collections::{BTreeMap, BTreeSet};
use std::sync::{LazyLock, OnceLock};

use kube_verdict::pod::items;
use serde_json::Value;
use time::OffsetDateTime;

use super::declarations::Declarations;
use super::health::{Drift, applications};
use super::rollout::pods_of;
use super::{Fact, Observation, Reason, history, pod, record, sidecar};
use crate::cluster::{Error, ErrorKind, Kubectl, Listing, MOST_AT_ONCE, Query, Result, at_once, both};
use crate::manifest::json::text;
use crate::model::resolved::PLATFORM_LABEL;
use crate::observe::live::Workload;
use crate::passwords::scrub_messages;

pub(crate) use evidence::{reason, warnings};
pub(crate) use nodes::{BrokerProtocol, MetadataLevel, broker_protocols, metadata_level};
pub(crate) use rolling::Sight;

pub const POD: &str = "pod";
pub const CLAIM: &str = "persistentvolumeclaim";
const KINDS: [&str; 5] = ["statefulset.apps", "deployment.apps", "job.batch", POD, CLAIM];
const CONFIG_MAP: &str = "configmap";
const LOCK: &str = "lease.coordination.k8s.io";

/// How the reason begins if the user lacks a right.
const REFUSAL: &str = "you may not";

/// Which platforms are read, and how closely.
#[derive(Clone, Copy, Default)]
pub(crate) struct Scope<'a> {
    /// `None` means all namespaces.
    pub namespace: Option<&'a str>,
    /// `None` means all platforms.
    pub platform: Option<&'a str>,
    pub depth: Depth,
    /// The time of a recorded look. `None` means now.
    pub time: Option<i64>,
}

/// How closely a platform is read. Each level includes those before it.
#[derive(Clone, Copy, Default, PartialEq, PartialOrd)]
pub(crate) enum Depth {
    /// No pod is entered, and no log is read.
    Lists,
    /// What the processes report, and why pods fail.
    Pods,
    /// The way of a client, what pods need to start, and what the watchers have found.
    Clients,
    /// The logs that say which applications are refused.
    #[default]
    Applications,
    /// Every pod that has a disk is entered, which takes one call each.
    AllDisks,
}

/// Returns the observation of one platform, or `None` if it has neither a workload nor a pod.
pub(crate) fn read(
    kubectl: &dyn Kubectl,
    namespace: &str,
    platform: &str,
    depth: Depth,
) -> Result<Option<Observation>> {
    Ok(read_all(kubectl, Scope { namespace: Some(namespace), platform: Some(platform), depth, time: None })?.pop())
}

/// Returns the pods of a platform, also those of a takeover, which lack its label.
pub(crate) fn pods(kubectl: &dyn Kubectl, namespace: &str, platform: &str) -> Result<Vec<Value>> {
    Ok(read(kubectl, namespace, platform, Depth::Lists)?.map(|observation| observation.pods).unwrap_or_default())
}

/// Lets the watchers inspect Kafka now, and returns how it differs from the declared topics, users and so on.
pub(crate) fn drift(kubectl: &dyn Kubectl, namespace: &str, platform: &str) -> Result<Drift> {
    let Some(observation) = read(kubectl, namespace, platform, Depth::Lists)? else { return Ok(Drift::default()) };
    Ok(Drift::new(&observation, &watcher::inspections(kubectl, namespace, &observation.pods, true)))
}

/// Returns an observation for each platform that has a workload or a pod.
pub(crate) fn read_all(kubectl: &dyn Kubectl, scope: Scope) -> Result<Vec<Observation>> {
    let list_around = |namespace: &str| list_around(kubectl, namespace, scope.platform, scope.depth);
    // If the namespace is known, that call begins at once.
    let early = LazyLock::new(|| scope.namespace.map(list_around));
    let observe_all = || {
        let Listing { objects, unread } =
            kubectl.list(&Query::new(scope.namespace, &KINDS).label(PLATFORM_LABEL, scope.platform))?;
        let platforms = platforms(objects, &unread)?;
        // The platforms of a namespace share its listing.
        let late = BTreeMap::from_iter(platforms.iter().map(|found| (&found.namespace, OnceLock::new())));
        Ok(at_once(&platforms, |found| {
            let list_late = || late[&found.namespace].get_or_init(|| list_around(&found.namespace));
            let found = Observation { time: scope.time.unwrap_or(found.time), ..found.clone() };
            let around = || early.as_ref().unwrap_or_else(list_late);
            let mut observation = completed(kubectl, found, scope.depth, &around);
            if scope.depth >= Depth::Clients {
                evidence::add_replicas(kubectl, &mut observation);
            }
            let config_maps = of_kind(around(), CONFIG_MAP);
            let config_maps = config_maps.known().map_or(&[][..], Vec::as_slice);
            observation.last_run = history::latest(config_maps, &observation.platform);
            if scope.depth >= Depth::Applications {
                evidence::add_client_events(kubectl, &mut observation);
                if applications::have_trouble(&observation) {
                    observation.declarations =
                        Declarations::new(config_maps.iter().copied().filter(|map| observation.owns(map)));
                }
            }
            observation
        }))
    };
    both(observe_all, || LazyLock::force(&early)).0
}

fn list_around(kubectl: &dyn Kubectl, namespace: &str, platform: Option<&str>, depth: Depth) -> Result<Listing> {
    let all = |kinds: &[&str]| Query::new(Some(namespace), kinds);
    kubectl.list(&match depth >= Depth::Clients {
        true => all(&[&[CONFIG_MAP, LOCK][..], &surroundings::KINDS].concat()),
        false => all(&[CONFIG_MAP, LOCK]).label(record::LABEL, platform),
    })
}

/// Sorts the listed objects into platforms.
fn platforms(objects: Vec<Value>, unread: &BTreeMap<String, Error>) -> Result<Vec<Observation>> {
    let mut platforms: BTreeMap<(String, String), Observation> = BTreeMap::new();
    for object in objects {
        let key = (text(&object, "/metadata/namespace").to_owned(), pod::label(&object, PLATFORM_LABEL).to_owned());
        platforms.entry(key).or_default().add(object);
    }
    platforms.retain(|_, found| found.workloads().next().is_some() || found.servers().next().is_some());
    if platforms.is_empty()
        && let Some(refusal) = unread.values().next()
    {
        return Err(refusal.clone());
    }
    Ok(platforms.into_iter().map(|((namespace, platform), found)| found.named(namespace, platform, unread)).collect())
}

/// Waits for the objects around a platform: its record and its lock, and from [`Depth::Clients`] on the surroundings.
type Around<'a> = dyn Fn() -> &'a Result<Listing> + Sync + 'a;

/// Adds what the list of a platform's own objects does not say.
fn completed<'a>(
    kubectl: &dyn Kubectl,
    mut observation: Observation,
    depth: Depth,
    around: &Around<'a>,
) -> Observation {
    add_unlabelled(kubectl, &mut observation);
    sidecar::conclude(&mut observation.objects, &observation.pods);
    for list in [&mut observation.objects, &mut observation.pods] {
        list.sort_by_cached_key(pod::order);
    }
    if depth > Depth::Lists {
        survey::run(kubectl, &mut observation, depth, around);
    }
    let name = record::name(&observation.platform);
    let kept =
        |kind| of_kind(around(), kind).map(|all| all.iter().find(|one| pod::name(one) == name).copied().cloned());
    (observation.record, observation.lock) = (kept(CONFIG_MAP), kept(LOCK));
    if depth > Depth::Lists {
        evidence::add(kubectl, &mut observation);
    }
    observation
}

impl Observation {
    fn named(self, namespace: String, platform: String, unread: &BTreeMap<String, Error>) -> Observation {
        let unread = unread.iter().map(|(kind, error)| (kind.clone(), why(error))).collect();
        Observation { platform, namespace, time: now(), unread, ..self }
    }

    fn add(&mut self, mut object: Value) {
        scrub_messages(&mut object);
        match text(&object, "/kind") {
            "Pod" => self.pods.push(object),
            "PersistentVolumeClaim" => self.claims.push(object),
            _ => self.objects.push(object),
        }
    }
}

fn now() -> i64 {
    OffsetDateTime::now_utc().unix_timestamp()
}

/// Returns the listed objects of one kind.
fn of_kind<'l>(listing: &'l Result<Listing>, kind: &str) -> Fact<Vec<&'l Value>> {
    let title = kind.split('.').next().unwrap_or_default();
    let is_own = |object: &&Value| text(object, "/kind").eq_ignore_ascii_case(title);
    match listing.as_ref().and_then(|listing| listing.unread.get(kind).map_or(Ok(listing), Err)) {
        Ok(listing) => Fact::Known(listing.objects.iter().filter(is_own).collect()),
        Err(error) => Fact::Unknown(why(error)),
    }
}

/// Adds the pods and PVCs that lack the platform's label. After a takeover they have only the labels of the old selector.
fn add_unlabelled(kubectl: &dyn Kubectl, observation: &mut Observation) {
    let lacks_label = |set: &&Value| {
        let has_claims = items(&set["spec"], "volumeClaimTemplates").next().is_some();
        let lacks_pods = (pods_of(set, &observation.pods).len() as u64)
            < Workload(set).existing_replicas().max(Workload(set).wanted_replicas());
        set["spec"]["selector"]["matchLabels"][PLATFORM_LABEL].is_null() && (has_claims || lacks_pods)
    };
    let query = |set: &Value| {
        let labels = set["spec"]["selector"]["matchLabels"].as_object().into_iter().flatten();
        let all = Query::new(Some(&observation.namespace), &[POD, CLAIM]);
        labels.fold(all, |query, (key, value)| query.label(key, value.as_str()))
    };
    let queries: Vec<Query> = observation.workloads().filter(lacks_label).map(query).collect();
    let key = |object: &Value| format!("{}/{}", object["kind"], pod::name(object));
    let mut seen: BTreeSet<String> = observation.pods.iter().chain(&observation.claims).map(key).collect();
    for listing in at_once(&queries, |query| kubectl.list(query)) {
        match listing {
            Ok(listing) => {
                listing.objects.into_iter().filter(|new| seen.insert(key(new))).for_each(|new| observation.add(new))
            }
            Err(error) => drop(observation.unread.insert(POD.to_owned(), why(&error))),
        }
    }
}

/// Returns the reason for an unknown fact. Of a refusal by RBAC, only the missing right is of interest.
fn why(error: &Error) -> Reason {
    if error.kind == ErrorKind::UnknownKind {
        return Reason::RuledOut(error.message.clone());
    }
    if error.kind != ErrorKind::Forbidden {
        return Reason::Failed(error.message.clone());
    }
    let right = error.message.split_once("\" cannot ").and_then(|(_, rest)| rest.split(" in API group").next());
    Reason::Forbidden(match right {
        _ if error.message.starts_with(REFUSAL) => error.message.clone(),
        Some(right) => format!("{REFUSAL} {}", right.replace("resource ", "").replace('"', "")),
        None => format!("{REFUSAL} make this request: {error}"),
    })
}
