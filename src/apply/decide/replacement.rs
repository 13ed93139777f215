//! The decision about `cpgen restart POD --replace-disk`: which PVCs go, and what speaks against it. [`super::disks`] decides that
//! for a stage.

use std::collections::BTreeSet;
use std::fmt::Display;

use kube_verdict::pod::items;
use kube_verdict::text::Quantity;
use serde_json::Value;

use super::rolling::Targets;
use super::{Decision, Inputs, Standing, Step, restart, trial};
use crate::apply::look::inventory::{is_deleted, is_protected};
use crate::apply::look::{Snapshot, absence};
use crate::apply::store::running::carried_side;
use crate::apply::{Error, Result, listed};
use crate::change::accept::Objection;
use crate::change::risks::RiskName;
use crate::cluster::ObjectRef;
use crate::manifest::config_maps;
use crate::model::component::operations::RECORD_TOPIC;
use crate::observe::live::{Pod, Pvc, uid};
use crate::observe::pod::Disk;
use crate::observe::roll::parking::is_parked;
use crate::observe::{self, Sight, pod, roll};
use crate::plan::{self, Side};
use crate::roller::{Claims, Member, Parking, Partitions, Platform, Replacement};

/// The disks of one pod, as the user has named them. A pod with one disk needs no name.
#[derive(Clone)]
pub struct NamedDisks {
    pub pod: String,
    pub disks: Vec<String>,
}

/// A node, and the PVCs that it loses.
#[derive(Clone)]
pub struct DiskSwap {
    pub pod: String,
    /// In the order of their deletion. There are none if an earlier run has replaced them, or none differs.
    pub claims: Vec<Value>,
    /// The StatefulSet that creates their successors.
    pub set: Value,
}

/// The replacements of one task.
#[derive(Clone, Default)]
pub struct DiskSwaps {
    pub nodes: Vec<DiskSwap>,
    /// Their StatefulSets.
    pub sets: Vec<ObjectRef>,
    /// True if the user has named the disk, and false if the disks go because of an edit.
    pub is_named: bool,
    /// The objects of the Job that throttles the copy to a broker.
    pub refill: Vec<Value>,
}

impl DiskSwaps {
    /// `running` has the values for the Job that throttles the copy, and `target` its rate.
    pub fn new(nodes: Vec<DiskSwap>, running: Option<Side>, target: Option<&Side>, inputs: Inputs) -> DiskSwaps {
        let sets = BTreeSet::from_iter(nodes.iter().map(|swap| ObjectRef::of(&swap.set)));
        let has_brokers = nodes.iter().any(|swap| pod::component(&swap.set) == "kafka");
        // The version may be too old for the Job.
        let job = running.filter(|_| has_brokers).and_then(|side| plan::refill(side, target, inputs.rendering).ok());
        let refill = job.into_iter().flatten().map(|object| object.value).collect();
        DiskSwaps { nodes, sets: sets.into_iter().collect(), is_named: false, refill }
    }

    /// Iterates over the nodes that still have PVCs to lose.
    pub fn outdated(&self) -> impl Iterator<Item = &DiskSwap> {
        self.nodes.iter().filter(|swap| !swap.claims.is_empty())
    }

    pub fn of(&self, pod: &str) -> Option<&DiskSwap> {
        self.nodes.iter().find(|swap| swap.pod == pod)
    }

    /// Returns how far each node is.
    pub fn members(&self, sight: &Sight) -> Vec<Member> {
        let member = |swap: &DiskSwap| {
            let node = sight.platform.find(&swap.pod)?;
            let pod = sight.pod(node);
            let parking = match pod.filter(|pod| is_parked(pod)) {
                None => Parking::Free,
                Some(pod) if Pod(pod).has_stopped() => Parking::Ended,
                Some(pod) if pod::is_stopping(pod) => Parking::Stops,
                Some(_) => Parking::Runs,
            };
            Some(Member { node, claims: swap.claims_now(pod, &sight.observation.claims), parking })
        };
        self.nodes.iter().filter_map(member).collect()
    }

    /// Returns the steps that come before a StatefulSet changes. Only a replacement that `begins` tries all nodes first.
    pub fn preparation(&self, begins: bool) -> Vec<Step> {
        let has_brokers = self.outdated().any(|swap| pod::component(&swap.set) == "kafka");
        let record = has_brokers.then(|| Step::ReplicateRecord(self.refill.clone()));
        record.into_iter().chain(begins.then(|| Step::TryDisks(self.clone()))).collect()
    }

    pub fn roll(self) -> Step {
        Step::Roll { targets: Targets::Disks(self), job: None }
    }
}

impl DiskSwap {
    /// Looks for its PVCs among the `live` ones, by their UIDs.
    fn claims_now(&self, pod: Option<&Value>, live: &[Value]) -> Claims {
        let is_own = |claim: &&Value| self.claims.iter().any(|own| uid(own) == uid(claim));
        let left = Vec::from_iter(live.iter().filter(is_own));
        // A PVC that somebody has deleted by hand stays until its pod stops.
        let is_in_use = pod.is_some_and(|pod| pod::has_started(pod) && !pod::is_stopping(pod));

        match left.first() {
            None => Claims::Gone,
            Some(first) if !is_in_use && left.iter().all(|claim| is_deleted(claim)) => {
                Claims::Deleted(pod::name(first).to_owned())
            }
            Some(_) if left.iter().all(|claim| Pvc(claim).is_blank()) => Claims::Blank,
            Some(_) => Claims::Outdated,
        }
    }

    pub fn is_blank(&self) -> bool {
        self.claims.iter().all(|claim| Pvc(claim).is_blank())
    }

    /// Iterates over its PVCs, each with the template of its successor.
    pub fn templates(&self) -> impl Iterator<Item = (&Value, &Value)> {
        self.claims.iter().filter_map(|claim| {
            let is_its_own = |template: &&Value| pod::name(claim) == format!("{}-{}", pod::name(template), self.pod);
            Some((claim, items(&self.set["spec"], "volumeClaimTemplates").find(is_its_own)?))
        })
    }

    pub fn objections(&self) -> Vec<Objection> {
        // Keys are made from this sentence. Names recur, so it has the UID.
        let sentence =
            |claim: &Value| format!("pvc/{} with the UID {} is deleted with its data", pod::name(claim), uid(claim));
        let deletions = self.claims.iter().map(|claim| {
            Objection::new(RiskName::REPLACE_DISK, sentence(claim))
                .with_label(format!("deletes pvc/{}", pod::name(claim)))
        });
        deletions.chain(trial::has_used_static_volume(self).then(trial::objection)).collect()
    }

    pub fn description(&self) -> String {
        format!(
            "  restart {} with new, empty PVCs: {}",
            self.pod,
            listed(&Vec::from_iter(self.claims.iter().map(pod::name)))
        )
    }

    /// Fails if the PVCs have to stay, or if the node would not start without them.
    pub fn check(&self, snapshot: &Snapshot) -> Result<()> {
        let mut files =
            config_maps(&self.set).into_iter().filter_map(|name| snapshot.find(&ObjectRef::new("", "ConfigMap", name)));
        if let Some(claim) = self.claims.iter().find(|claim| is_protected(claim)) {
            Err(refusal(
                &self.pod,
                format!("pvc/{} is marked not to be deleted; remove that annotation first", pod::name(claim)),
            ))
        } else if files.any(|map| map["data"]["never-format"].is_string()) {
            Err(refusal(&self.pod, "it would not start with an empty one; apply `kafka.formatDisks: true` first"))
        } else {
            Ok(())
        }
    }
}

/// Returns the disks of a StatefulSet that go if the `named` ones do, in the order of their deletion.
pub fn with_dependents<'s>(set: &'s Value, named: &[&'s str]) -> Vec<&'s str> {
    let mounted_at = |path: &str| {
        let mut mounts = items(pod::main(&set["spec"]["template"]), "volumeMounts");
        let disk = mounts.find(|mount| mount["mountPath"] == path)?["name"].as_str()?;
        items(&set["spec"], "volumeClaimTemplates").map(pod::name).find(|name| *name == disk)
    };
    // ZooKeeper refuses to start with a log and without its snapshot. So the log goes too, and first.
    let loses_snapshot = mounted_at("/var/lib/zookeeper/data").is_some_and(|data| named.contains(&data));
    let log = mounted_at("/var/lib/zookeeper/log").filter(|_| loses_snapshot);
    log.into_iter().chain(named.iter().copied().filter(|disk| Some(*disk) != log)).collect()
}

pub fn refusal(pod: &str, obstacle: impl Display) -> Error {
    Error::Stopped(format!("{pod} keeps its disk: {obstacle}"))
}

pub fn decide(named: &NamedDisks, standing: &Standing, inputs: Inputs) -> Result<Decision> {
    let (snapshot, name) = (inputs.snapshot, &named.pod);
    let observation = snapshot.health.as_deref().ok_or_else(|| absence(snapshot))?;
    let pod = observation.servers().find(|pod| pod::name(pod) == name && roll::is_node(pod));
    let Some((pod, set)) = pod.and_then(|pod| Some((pod, roll::workload_of(observation, pod)?))) else {
        return Err(Error::Usage(format!(
            "{name} is no pod of a broker, controller or ZooKeeper server; --replace-disk needs one"
        )));
    };
    let claim =
        |disk: &Disk| replaceable_claim(disk, set, snapshot).cloned().map_err(|obstacle| refusal(name, obstacle));
    let claims = chosen_disks(named, pod, set)?.iter().map(claim).collect::<Result<Vec<Value>>>()?;
    let swap = DiskSwap { pod: name.clone(), claims, set: set.clone() };
    swap.check(snapshot)?;

    let mut decision =
        Decision { heading: vec![observe::diagnose(observation).summary()], ..Decision::empty(standing) };
    // The roll releases a pod that an earlier run has stopped, whatever it finds.
    let is_stopped = is_parked(pod) && pod::is_stopping(pod);
    if !is_stopped {
        if !swap.is_blank() {
            check_early(name, &roll::platform(observation))?;
        }
        (decision.checks, decision.objections) =
            restart::losses(&BTreeSet::from([ObjectRef::of(set)]), &[pod], &standing.ownership, snapshot);
    }
    decision.objections.extend(swap.objections());
    decision.description.push(swap.description());

    let swaps =
        DiskSwaps { is_named: true, ..DiskSwaps::new(vec![swap], running_values(standing, snapshot), None, inputs) };
    let mut steps = if is_stopped { Vec::new() } else { swaps.preparation(false) };
    steps.push(swaps.roll());
    Ok(Decision { steps, question: Some("Go on?".to_owned()), ..decision })
}

/// Returns the values that run, outside a stage.
pub fn running_values(standing: &Standing, snapshot: &Snapshot) -> Option<Side> {
    let recorded = standing.record.values.as_ref().and_then(|saved| saved.open());
    carried_side(snapshot, recorded.as_ref().unwrap_or(&Side::default())).ok().or(recorded)
}

/// Refuses before the question, as far as the snapshot tells. Only the roll is sure to start the tool that lists the ISRs, and to
/// read the log of a broker that starts.
fn check_early(pod: &str, platform: &Platform) -> Result<()> {
    let node = platform.find(pod).filter(|node| !platform.nodes[*node].may_recover_logs());
    let Some(node) = node.filter(|_| !matches!(platform.partitions, Partitions::Unknown(_))) else { return Ok(()) };

    match Replacement::of(node, platform).check_before_stop(platform) {
        Err(obstacle) if !obstacle.partition().is_some_and(is_record_partition) => Err(refusal(pod, obstacle)),
        _ => Ok(()),
    }
}

/// True for the partition in which the Job of the throttle keeps its record. [`Step::ReplicateRecord`] gives it its replicas.
pub fn is_record_partition(name: &str) -> bool {
    name.strip_suffix("-0") == Some(RECORD_TOPIC)
}

/// Returns the disks in the order of their deletion.
fn chosen_disks<'p>(named: &NamedDisks, pod: &'p Value, set: &'p Value) -> Result<Vec<Disk<'p>>> {
    let mut disks = pod::disks(pod);
    let all = Vec::from_iter(disks.iter().map(|disk| disk.name));
    if named.disks.is_empty() && all.len() != 1 || named.disks.iter().any(|name| !all.contains(&name.as_str())) {
        return Err(Error::Usage(format!(
            "name the disk, as in --replace-disk=NAME; {} has: {}",
            named.pod,
            listed(&all)
        )));
    }
    let is_named = |disk: &&str| named.disks.is_empty() || named.disks.iter().any(|name| name == disk);
    let going = with_dependents(set, &Vec::from_iter(all.into_iter().filter(is_named)));
    disks.retain(|disk| going.contains(&disk.name));
    disks.sort_by_key(|disk| going.iter().position(|name| *name == disk.name));
    Ok(disks)
}

/// Returns the PVC of a disk, or why the node would not come back with a new one.
fn replaceable_claim<'s>(disk: &Disk, set: &Value, snapshot: &'s Snapshot) -> std::result::Result<&'s Value, String> {
    let name = disk.claim.ok_or_else(|| format!("{} is ephemeral, so a plain restart empties it", disk.name))?;
    let claim =
        snapshot.find(&ObjectRef::pvc(name)).ok_or_else(|| format!("pvc/{name} is gone, or you may not read it"))?;
    let template = items(&set["spec"], "volumeClaimTemplates").find(|template| pod::name(template) == disk.name);
    let template = template.ok_or_else(|| format!("its StatefulSet would not create pvc/{name} again"))?;
    let [size, new_size] = [claim, template].map(|one| Pvc(one).requested_size());
    if Quantity::parse(new_size) < Quantity::parse(size) {
        return Err(format!("pvc/{name} has {size}, and a new one would get {new_size}; apply the larger size first"));
    }
    Ok(claim)
}
