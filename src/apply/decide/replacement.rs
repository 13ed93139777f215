//! The decision about `cpgen restart POD --replace-disk`: which PVCs go, and what speaks against it. [`super::disks`] decides that
//! for a stage.

use std::collections::BTreeSet;

use kube_verdict::pod::items;
use kube_verdict::text::Quantity;
use serde_json::Value;

use super::{Decision, Inputs, Standing, Step, restart, trial};
use crate::apply::look::inventory::is_protected;
use crate::apply::look::{Snapshot, absence};
use crate::apply::store::running::carried_side;
use crate::apply::{Error, Result, listed};
use crate::change::accept::Objection;
use crate::change::risks::RiskName;
use crate::cluster::ObjectRef;
use crate::manifest::config_maps;
use crate::observe::live::{Pvc, uid};
use crate::observe::pod::Disk;
use crate::observe::roll::parking::is_parked;
use crate::observe::{self, pod, roll};
use crate::plan::{self, Side};
use crate::roller::{Partitions, Replacement};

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
    /// In the order of their deletion.
    pub claims: Vec<Value>,
    /// The StatefulSet that creates their successors.
    pub set: Value,
    /// True if these will be of another class or size, and the old ones have data.
    pub needs_trial: bool,
}

/// The replacements of one task.
#[derive(Clone, Default)]
pub struct DiskSwaps {
    pub nodes: Vec<DiskSwap>,
    /// The pods that must have all their data first. An earlier run may have replaced their disks.
    pub peers: BTreeSet<String>,
    /// The objects of the Job that throttles the copy to a broker.
    pub refill: Vec<Value>,
}

impl DiskSwap {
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
        let deletions = self.claims.iter().map(|claim| Objection::new(RiskName::REPLACE_DISK, sentence(claim)));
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
                &format!("pvc/{} is marked not to be deleted; remove that annotation first", pod::name(claim)),
            ))
        } else if files.any(|map| map["data"]["never-format"].is_string()) {
            Err(refusal(&self.pod, "it would not start with an empty one; apply `kafka.formatDisks: true` first"))
        } else {
            Ok(())
        }
    }
}

/// Returns the objects for [`DiskSwaps::refill`], or none if the values are unknown or their version cannot run the Job.
pub fn refill(running: Option<Side>, target: Option<&Side>, inputs: Inputs) -> Vec<Value> {
    let objects = running.and_then(|side| plan::refill(side, target, inputs.rendering).ok());
    objects.into_iter().flatten().map(|object| object.value).collect()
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

pub fn refusal(pod: &str, obstacle: &str) -> Error {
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
        |disk: &Disk| replaceable_claim(disk, set, snapshot).cloned().map_err(|obstacle| refusal(name, &obstacle));
    let claims = chosen_disks(named, pod, set)?.iter().map(claim).collect::<Result<Vec<Value>>>()?;
    let mut swap = DiskSwap { pod: name.clone(), claims, set: set.clone(), needs_trial: false };
    swap.check(snapshot)?;
    let changes_class = swap
        .templates()
        .any(|(old, new)| Pvc(new).storage_class().is_some_and(|class| Pvc(old).storage_class() != Some(class)));
    swap.needs_trial = changes_class && pod::is_ready(pod) && !pod::is_stopping(pod);
    let mut decision =
        Decision { heading: vec![observe::diagnose(observation).summary()], ..Decision::empty(standing) };
    // The step releases a pod that an earlier run has stopped, whatever it finds.
    if !(is_parked(pod) && pod::is_stopping(pod)) {
        let platform = roll::platform(observation);
        // Only the step is sure to start the tool that lists the ISRs, and to read the log of a broker that starts.
        let node = platform.find(name).filter(|_| !matches!(platform.partitions, Partitions::Unknown(_)));
        let node = node.filter(|node| !platform.nodes[*node].may_recover_logs());
        if let Some(obstacle) = node.and_then(|node| Replacement::of(node, &platform).obstacle_before_stop(&platform)) {
            return Err(refusal(name, &obstacle));
        }
        (decision.checks, decision.objections) =
            restart::losses(&BTreeSet::from([ObjectRef::of(set)]), &[pod], &standing.ownership, snapshot);
    }
    decision.objections.extend(swap.objections());
    decision.description.push(swap.description());
    let recorded = standing.record.values.as_ref().and_then(|saved| saved.open());
    let running = carried_side(snapshot, recorded.as_ref().unwrap_or(&Side::default())).ok().or(recorded);
    let refill = refill(running.filter(|_| pod::component(pod) == "kafka"), None, inputs);
    let needs_trial = swap.needs_trial;
    let swaps = DiskSwaps { nodes: vec![swap], peers: BTreeSet::new(), refill };
    let steps =
        needs_trial.then(|| Step::TryDisks(swaps.clone())).into_iter().chain([Step::ReplaceDisks(swaps)]).collect();
    Ok(Decision { steps, question: Some("Go on?".to_owned()), ..decision })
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
