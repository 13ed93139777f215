//! The preconditions that the platform's own objects do not show. A course or a task lists them, `look` reads the [`Facts`], and
//! [`Checks::judge`] turns these into objections.
//!
//! A call that fails has not passed. A check that the user's Role forbids is a risk if it has always been one, and else it is
//! shown as not checked.

use std::collections::{BTreeSet, HashMap};

use kube_verdict::diff::Diff;
use serde_json::Value;

use super::admission::{self, PodSet};
use super::downgrade::Downgrade;
use super::objections::Situation;
use super::preview;
use super::protocol::{Lowering, lowerings};
use super::rolling::{objection_beyond, restarted};
use crate::apply::look::Snapshot;
use crate::apply::look::facts::{Facts, is_url};
use crate::apply::look::inventory::{carried, claims_by_pod, is_node_set, values_of};
use crate::apply::{Error, Result};
use crate::change::accept::Objection;
use crate::change::risks::RiskName;
use crate::change::subject::Erased;
use crate::cluster::{ObjectRef, Outline};
use crate::manifest::Object;
use crate::observe::live::Workload;
use crate::observe::roll::state_topics;
use crate::observe::{Depth, Sight, pod};
use crate::overview::{DEFAULT, PULL_KEY, Requirement, referenced};
use crate::plan::format::Action;
use crate::roller::{Danger, Hazard};

#[derive(Clone, Default)]
pub struct Checks {
    /// `kubernetes.cluster`: manifests that name their cluster reach no other.
    pub cluster: Option<String>,
    /// What the manifests refer to, and do not contain.
    required: Vec<Requirement>,
    /// The pods that stop and have to come back.
    pub stopping: Vec<StoppingPod>,
    /// Their workloads, which may be those of a chart, or have been deleted without their pods.
    pub workloads: Vec<Value>,
    /// True after the approval. Kafka is then asked only by the roll itself.
    is_repetition: bool,
    /// True if the user shall hear of the partitions that cannot spare a broker.
    warns_of_outage: bool,
    /// The only copies that the risks of the change have named already.
    named_losses: Vec<Erased>,
    pub downgrades: Vec<Downgrade>,
    pub lowerings: Vec<Lowering>,
    /// For each state that the run leads to, the workloads whose pods change on the way there.
    pub pod_sets: Vec<Vec<PodSet>>,
}

#[derive(Clone)]
pub struct StoppingPod {
    /// All pods of a Deployment are one entry, with its name.
    pub name: String,
    is_of_deployment: bool,
    has_claims: bool,
    /// What it needs in order to start again.
    required: Vec<Requirement>,
    is_node: bool,
    /// True for Schema Registry and Connect.
    keeps_state: bool,
}

#[derive(Default)]
pub struct CheckResults {
    pub notes: Vec<String>,
    pub objections: Vec<Objection>,
}

pub fn no_namespace(namespace: &str) -> Error {
    Error::Stopped(format!("there is no namespace {namespace}; create it with `kubectl create namespace {namespace}`"))
}

impl StoppingPod {
    /// Returns the pods of a live workload. `manifest` makes the new pods, and `external` is what the run does not create.
    pub fn all(live: &Value, manifest: Option<&Object>, external: &[Requirement]) -> Vec<StoppingPod> {
        let references = referenced(manifest.map_or(&[], std::slice::from_ref));
        let references = BTreeSet::from_iter(references.map(|reference| (reference.kind, reference.name)));
        // The PVCs exist already, and the node may have the image.
        let is_needed = |one: &&Requirement| {
            let is_for_start = !["Namespace", "StorageClass", "PersistentVolume"].contains(&one.kind);
            is_for_start && !one.keys.contains_key(PULL_KEY) && references.contains(&(one.kind, one.name.clone()))
        };
        let required: Vec<Requirement> = external.iter().filter(is_needed).cloned().collect();
        let pod = |(name, claims): (String, Vec<String>)| StoppingPod {
            name,
            is_of_deployment: live["kind"] == "Deployment",
            has_claims: !claims.is_empty(),
            required: required.clone(),
            keeps_state: state_topics::keeps_state(live),
            is_node: manifest.map_or(is_node_set(live), |manifest| is_node_set(&manifest.value)),
        };
        claims_by_pod(live).into_iter().map(pod).collect()
    }

    pub fn is(&self, pod: &Value) -> bool {
        let rest = pod::name(pod).strip_prefix(&self.name);
        rest.is_some_and(|rest| rest.is_empty() || self.is_of_deployment && rest.starts_with('-'))
    }
}

impl Checks {
    pub fn for_cluster(objects: &[Object]) -> Checks {
        let cluster = carried(values_of(objects)).and_then(|map| map["data"]["cluster"].as_str());
        Checks { cluster: cluster.map(str::to_owned), ..Checks::default() }
    }

    /// Adds all that these manifests refer to.
    pub fn require(&mut self, objects: &[Object]) {
        // Kubernetes chooses the PersistentVolumes.
        self.required.extend(referenced(objects).filter(|requirement| requirement.kind != "PersistentVolume"));
        self.required.sort_by_key(|requirement| requirement.kind);
    }

    /// Returns the checks before these pods stop. `diff` has the risks of that.
    pub fn before_stopping(stopping: Vec<StoppingPod>, diff: &Diff) -> Checks {
        let erasures = diff.risks.iter().filter(|risk| RiskName::ONLY_COPY == *risk.rule);
        let named_losses = erasures.filter_map(|risk| Erased::named_in(&risk.sentence)).collect();
        Checks { stopping, named_losses, warns_of_outage: true, ..Checks::default() }
    }

    /// Returns the checks before a sync of `wanted`. It may bring Secrets with it, so these are not checked.
    pub fn before_sync(diff: &Diff, wanted: &[Object], snapshot: &Snapshot) -> Checks {
        let lowerings = lowerings(wanted, &Vec::from_iter(restarted(diff)), snapshot);
        let live = restarted(diff).filter_map(|name| snapshot.find(&name));
        Checks {
            lowerings,
            ..Checks::before_stopping(live.flat_map(|live| StoppingPod::all(live, None, &[])).collect(), diff)
        }
    }

    pub fn before_stage(situation: &Situation) -> Checks {
        let Situation { stage, inventory, transition, replacements } = situation;
        let mut names: BTreeSet<ObjectRef> = restarted(&transition.diff).collect();
        // The diff of a StatefulSet that is made again has a refusal, and no restart.
        let planned = situation.restarts().into_iter().map(|restart| ObjectRef::stateful_set(&restart.workload));
        names.extend(planned.filter(|name| replacements.contains(name) || inventory.get(name).is_none()));
        names.extend(stage.edge.actions.iter().filter_map(|action| match action {
            Action::ReplacePods { stateful_set, .. } => Some(ObjectRef::stateful_set(stateful_set)),
            _ => None,
        }));
        names.extend(super::disks::nodes(stage, inventory.snapshot).iter().map(|swap| ObjectRef::of(&swap.set)));
        let is_unfinished = |set: &&ObjectRef| {
            inventory
                .get(set)
                .map(Workload)
                .is_some_and(|live| !live.is_observed() || live.updated_replicas() < live.existing_replicas())
        };
        names.extend(inventory.snapshot.held.iter().filter(is_unfinished).cloned());
        let stops_all = stage.stops_all();
        let stops = |manifest: &&Object| {
            names.contains(&ObjectRef::of(&manifest.value)) || stops_all && manifest.kind() == "StatefulSet"
        };
        let manifests: Vec<&Object> = stage.wanted().iter().filter(stops).collect();
        let external = Vec::from_iter(referenced(if manifests.is_empty() { &[] } else { stage.wanted() }));
        let mut sets = PodSet::changed_by(&transition.diff, stage.wanted(), inventory);
        for live in manifests.iter().filter_map(|manifest| inventory.get(&ObjectRef::of(&manifest.value))) {
            if sets.iter().all(|set| set.name() != ObjectRef::of(live)) {
                sets.push(PodSet::restarted(live, inventory.snapshot));
            }
        }
        // An earlier run may have orphaned the pods.
        let live =
            |manifest: &&Object| inventory.get(&ObjectRef::of(&manifest.value)).unwrap_or(&manifest.value).clone();
        let workloads = Vec::from_iter(manifests.iter().map(live));
        let pods = workloads
            .iter()
            .zip(manifests)
            .flat_map(|(live, manifest)| StoppingPod::all(live, Some(manifest), &external));
        let pods = pods.collect();
        let lowerings = lowerings(stage.wanted(), &Vec::from_iter(names.iter().cloned()), inventory.snapshot);
        Checks {
            warns_of_outage: !stops_all,
            lowerings,
            workloads,
            pod_sets: vec![sets],
            ..Checks::before_stopping(pods, &transition.diff)
        }
    }

    /// Returns what is checked again just before some pods stop, or before the apply that makes all of them outdated.
    pub fn repeated(&self, pods: Option<&[&Value]>) -> Checks {
        let (stopping, workloads) = (self.stopping.clone(), self.workloads.clone());
        let mut checks = Checks { stopping, workloads, is_repetition: true, ..Checks::default() };
        match pods {
            Some(pods) => checks.stopping.retain(|stopping| pods.iter().any(|pod| stopping.is(pod))),
            None => (checks.downgrades, checks.lowerings) = (self.downgrades.clone(), self.lowerings.clone()),
        }
        checks
    }

    pub fn requirements(&self) -> impl Iterator<Item = &Requirement> {
        self.required.iter().chain(self.stopping.iter().flat_map(|pod| &pod.required))
    }

    /// Returns how closely the pods that stop have to be read.
    pub fn depth(&self) -> Option<Depth> {
        if !self.is_repetition && self.stopping.iter().any(|pod| pod.keeps_state) {
            Some(Depth::Clients)
        } else if !self.is_repetition && self.stops_nodes() {
            Some(Depth::Pods)
        } else {
            self.stopping.iter().any(|pod| pod.has_claims).then_some(Depth::Lists)
        }
    }

    pub fn stops_nodes(&self) -> bool {
        self.stopping.iter().any(|pod| pod.is_node)
    }

    /// The error is a refusal that no acceptance lifts.
    pub fn judge(&self, facts: &Facts) -> Result<CheckResults> {
        let mut findings = CheckResults::default();
        self.judge_cluster(facts, &mut findings)?;
        self.judge_requirements(facts, &mut findings)?;
        for (downgrade, level) in self.downgrades.iter().zip(facts.metadata_level.iter().cycle()) {
            downgrade.judge(level, &mut findings)?;
        }
        for (lowering, brokers) in self.lowerings.iter().zip(facts.broker_protocols.iter().cycle()) {
            lowering.judge(brokers, &mut findings)?;
        }
        if let Some(sight) = &facts.sight {
            self.judge_stops(sight, &mut findings);
        }
        if let Some(policies) = &facts.policies {
            for (sets, trials) in self.pod_sets.iter().zip(&facts.trials) {
                admission::judge(sets, trials, policies, &mut findings);
            }
        }
        Ok(findings)
    }

    fn judge_cluster(&self, facts: &Facts, findings: &mut CheckResults) -> Result<()> {
        let Some(wanted) = &self.cluster else { return Ok(()) };
        let what = if is_url(wanted) { "the URL of the API server" } else { "the UID of the namespace kube-system" };
        let normal = |url: &str| url.trim_end_matches('/').trim_end_matches(":443").to_lowercase();
        match &facts.cluster {
            Some(found) if normal(found) == normal(wanted) => {}
            Some(found) => {
                return Err(Error::Stopped(format!(
                    "this is the wrong cluster: `kubernetes.cluster` is {wanted}, and {what} is {found}; choose another --context"
                )));
            }
            None => {
                let text = format!(
                    "cpgen cannot read {what}, so this may not be the cluster {wanted} of `kubernetes.cluster`"
                );
                findings.objections.push(Objection::new(RiskName::UNCHECKED_REQUIREMENT, text));
            }
        }
        Ok(())
    }

    fn judge_requirements(&self, facts: &Facts, findings: &mut CheckResults) -> Result<()> {
        let all = facts.outlines.iter().flat_map(|(kind, found)| found.iter().map(move |outline| (*kind, outline)));
        let mut named: HashMap<(&str, &str), &Outline> = HashMap::new();
        for (kind, outline) in all {
            for name in outline.is_default.then_some(DEFAULT).into_iter().chain([outline.name.as_str()]) {
                named.entry((kind, name)).or_insert(outline);
            }
        }
        for (number, wanted) in self.requirements().enumerate() {
            let kind = wanted.kind;
            match facts.outlines.get(kind) {
                Some(found) if kind == "Namespace" && found.is_empty() => return Err(no_namespace(&facts.namespace)),
                Some(_) => findings.objections.extend(missing(wanted, named.get(&(kind, &wanted.name)).copied())),
                // cpgen needs no cluster-wide right.
                None if kind == "Namespace" => {}
                None if kind.ends_with("Class") => {
                    findings.notes.push(format!("note: you may not list {kind}es, so they are not checked"));
                }
                None if number < self.required.len() => findings.objections.push(Objection::new(
                    RiskName::UNCHECKED_REQUIREMENT,
                    format!("you may not read the {kind}s that pods need, so cpgen cannot check that they exist"),
                )),
                None => findings
                    .notes
                    .push(format!("not checked: the {kind}s of the pods that restart, which you may not read")),
            }
        }
        Ok(())
    }

    /// Returns the objection to a hazard, unless the manifests have shown it already.
    pub fn objection(&self, hazard: &Hazard) -> Option<Objection> {
        objection_beyond(hazard, &self.named_losses)
    }

    fn judge_stops(&self, sight: &Sight, findings: &mut CheckResults) {
        let platform = &sight.platform;
        let stops =
            |node: &usize| sight.pod(*node).is_some_and(|pod| self.stopping.iter().any(|stopping| stopping.is(pod)));
        let nodes = Vec::from_iter((0..platform.nodes.len()).filter(stops));
        let has_asked_kafka = self.depth() > Some(Depth::Lists);
        let mut hazards = preview::lasting_hazards(&nodes, platform);
        hazards.retain(|hazard| has_asked_kafka || hazard.danger != Danger::OnlyCopy);
        findings.objections.extend(hazards.iter().filter_map(|hazard| self.objection(hazard)));
        findings
            .notes
            .extend(sight.unread().map(|why| format!("not checked: the PVCs of the pods that restart, because {why}")));
        if has_asked_kafka {
            findings.notes.extend(nodes.iter().filter_map(|node| preview::unchecked_state(*node, sight)));
        }
        if has_asked_kafka && self.warns_of_outage && self.stops_nodes() {
            findings.notes.extend(preview::notes(&nodes, sight));
        }
    }
}

fn missing(wanted: &Requirement, found: Option<&Outline>) -> Vec<Objection> {
    let Requirement { kind, name, keys, used_by } = wanted;
    let Some(outline) = found else {
        let text = format!("there is no {kind} {name}, which is needed by {used_by}; see `cpgen show requirements`");
        return vec![Objection::new(RiskName::MISSING_REQUIREMENT, text)];
    };
    let lacks = |key| {
        Objection::new(
            RiskName::MISSING_REQUIREMENT,
            format!("{kind} {name} has no key {key}, which is needed by {used_by}"),
        )
    };
    keys.keys().filter(|key| !outline.keys.contains(*key)).map(lacks).collect()
}
