//! What the course adds under a GitOps tool, which applies a commit itself once the runner has let it pass.
//!
//! The tool's overlays are in the cluster, and not in the values. So a commit is compared with what the running values render, and
//! with the cluster only where these know nothing.

use std::collections::BTreeSet;

use kube_verdict::diff::{Diff, Status};
use serde_json::Value;

use super::classify::Classifier;
use super::course::{Chooser, Start, Way};
use super::review::{Change, review};
use super::rolling::{needs_roller, restarted};
use super::{Checks, PodSet, downgrade, pvcs};
use crate::apply::look::fields::is_scaled_by_hand;
use crate::apply::look::inventory::{self, Inventory, Ownership, is_node_set, is_protected, label, values_of};
use crate::apply::store::running::Running;
use crate::apply::{Error, LoadedPlan, Result, shortened};
use crate::change::accept::Objection;
use crate::change::risks::{MEASURED, RiskName};
use crate::cluster::ObjectRef;
use crate::manifest::{Object, component_label, config_checksum, take_programs};
use crate::model::resolved::PLATFORM_LABEL;
use crate::observe::owner;
use crate::plan::format::Action;
use crate::plan::of_id;

/// A change that the GitOps tool might apply.
pub struct Commit<'n> {
    pub kind: CommitKind,
    /// What the new values render.
    pub objects: &'n [Object],
    /// It is empty for an installation.
    pub diff: Diff,
    pub risks: Vec<Objection>,
}

#[derive(Clone, Copy, PartialEq)]
pub enum CommitKind {
    /// It needs no stages.
    Plain,
    Staged,
    /// It installs the platform, or the user has waived its stages.
    Unplanned,
    /// The running values are unknown, so its diff starts from the live objects.
    UnknownStart,
}

impl Classifier<'_> {
    /// True if the runner may leave this commit to the GitOps tool. Otherwise cpgen applies it.
    pub fn may_leave_to_tool(&self, commit: &Commit) -> bool {
        if !self.is_tool_in_charge() || needs_roller(&self.restarted_by(commit), commit.objects, self.inputs) {
            return false;
        }
        match commit.kind {
            CommitKind::Plain => !commit.diff.is_refused() && !self.has_leftovers_of_its_own(commit.objects),
            CommitKind::Staged => false,
            CommitKind::Unplanned | CommitKind::UnknownStart => true,
        }
    }

    /// True in the runner, unless a plan has left work that only cpgen can do.
    pub fn is_tool_in_charge(&self) -> bool {
        let has_leftovers = self.record.has_leftover_moves || !self.record.edited_disks.is_empty();
        self.tool.is_some() && self.record.unfinished().is_none() && !has_leftovers
    }

    /// True if cpgen has applied objects that `objects` lack, and that the tool would not prune because it has never seen them.
    fn has_leftovers_of_its_own(&self, objects: &[Object]) -> bool {
        let wanted: BTreeSet<ObjectRef> = values_of(objects).map(ObjectRef::of).collect();
        // Jobs expire.
        let unwanted = self.record.objects.difference(&wanted).filter(|name| !name.is_job());
        let mut live = unwanted.filter_map(|name| self.inputs.snapshot.find(name));
        live.any(|object| !is_protected(object) && owner::of([object]).is_empty())
    }

    /// Returns the objects before a change. The manifests do not carry topics, users, connectors, schemas and queries.
    pub fn before_change(&self, running: &Running) -> Vec<Value> {
        let snapshot = self.inputs.snapshot;
        let has_entries = |object: &&Value| {
            object["kind"] == "ConfigMap" && ["provisioning", "ksql"].contains(&component_label(object))
        };
        let with_scale = |rendered: &Value| {
            let mut object = rendered.clone();
            let live = Some(rendered).filter(|set| is_node_set(set)).and_then(|set| snapshot.find(&ObjectRef::of(set)));
            if let Some(replicas) = live.filter(|live| is_scaled_by_hand(live)).map(|live| &live["spec"]["replicas"])
                && replicas.as_u64() > rendered["spec"]["replicas"].as_u64()
            {
                object["spec"]["replicas"] = replicas.clone();
            }
            object
        };
        let live = snapshot.objects.iter().filter(|object| label(object, PLATFORM_LABEL) == Some(&snapshot.platform));
        let rendered = values_of(running.objects()).filter(|object| !has_entries(object)).map(with_scale);
        rendered.chain(live.filter(has_entries).cloned()).collect()
    }

    /// Judges a commit against the live objects, because the running values are unknown for this reason.
    pub fn commit_from_unknown<'n>(&self, objects: &'n [Object], reason: &str) -> Result<Commit<'n>> {
        let by_labels = Ownership { trusts_labels: true, ..self.ownership.clone() };
        let mut diff = Inventory::new(self.inputs.snapshot, &by_labels, objects).compare(&[], objects).diff;
        let acceptances = self.acceptances;
        let change = Change { sides: None, acceptances, is_staged: true, minds_unstaged: true, other_platform: None };
        let review = review(&mut diff, change, self.inputs.rendering);
        if review.is_unstaged {
            return Err(Error::Stopped(format!(
                "this change needs stages, and the runner does not know the values that run, because {reason}; first merge \
                 a commit without this change"
            )));
        }
        Ok(Commit { kind: CommitKind::UnknownStart, objects, diff, risks: [review.accepted, review.open].concat() })
    }

    /// Returns the refusal for values without a plan. In the runner, it has the keys that let the planner take these `risks`.
    pub fn unplannable(&self, error: Error, risks: &[Objection]) -> Error {
        let Error::Findings(findings) = &error else { return error };
        let rules: Vec<&str> = findings.clone().into_iter().map(|finding| finding.rule).collect();
        let fatal: Vec<&Objection> = risks.iter().filter(|one| rules.contains(&one.risk.as_str())).collect();
        match self.tool.is_some() && !fatal.is_empty() {
            true => {
                Error::Stopped(format!("{}. In the values, that is `{}`", error.line(), self.acceptances.line(fatal)))
            }
            false => error,
        }
    }

    /// Returns the workloads whose pods the tool would restart.
    ///
    /// This cpgen renders both sides of a commit, so its diff lacks what another cpgen or other templates have rendered differently.
    /// The live objects show that, but overlays too, so they count only with `alwaysRoll`.
    fn restarted_by(&self, commit: &Commit) -> BTreeSet<ObjectRef> {
        let mut workloads = BTreeSet::from_iter(restarted(&commit.diff));
        if self.inputs.options.always_rolls {
            let live_diff =
                self.inventory(commit.objects).changes(commit.objects, commit.objects, &ObjectRef::is_workload);
            workloads.extend(restarted(&live_diff));
        }
        workloads
    }

    /// Returns the running manifests as another version of cpgen has applied them, if `alwaysRoll` has to roll out this version.
    fn with_live_programs(&self, manifests: &[Object]) -> Option<Vec<Object>> {
        let live = |manifest: &Value| self.inputs.snapshot.find(&ObjectRef::of(manifest));
        let has_other_files =
            |manifest: &Value| live(manifest).is_some_and(|live| config_checksum(live) != config_checksum(manifest));
        let as_applied = |manifest: &Object| {
            let mut applied = manifest.clone();
            take_programs(&mut applied.value, live(&manifest.value)?);
            Some(applied)
        };
        let is_upgrade = self.inputs.options.always_rolls
            && values_of(manifests).filter(|set| is_node_set(set)).any(has_other_files);
        is_upgrade.then(|| manifests.iter().filter_map(as_applied).collect())
    }

    /// The stages would remove what an overlay has added, and the tool would restart the pods again to bring it back. `stages` has
    /// the objects of each stage, and the last ones are those of the commit.
    pub fn object_to_overlays(&mut self, running: &Running, stages: &[&[Object]]) {
        let drift = |objects: &[Object]| {
            // The manifests do not carry the topics and users that these objects were rendered from.
            let known: Vec<Object> =
                objects.iter().filter(|object| component_label(&object.value) != "provisioning").cloned().collect();
            self.inventory(&known).drift(&known)
        };
        let matching = |objects: &[Object]| {
            let differing = inventory::differences(&drift(objects));
            Vec::from_iter(values_of(objects).map(ObjectRef::of).filter(|name| !differing.contains(name)))
        };
        let objects = stages.last().copied().unwrap_or_default();
        let overlays = drift(self.with_live_programs(running.objects()).as_deref().unwrap_or(running.objects()));
        let mut differences = inventory::differences(&overlays);

        // An overlay that has moved into the values stays, unless a stage on the way lacks it.
        if !differences.is_empty() {
            let kept = Vec::from_iter(stages.iter().map(|objects| matching(objects)));
            differences.retain(|name| !kept.iter().all(|names| names.contains(name)));
        }
        // A sync that has failed half-way is no overlay.
        if let Some((sets, synced)) = &running.unsynced {
            let explained: BTreeSet<ObjectRef> =
                [sets.clone(), matching(synced.objects()), matching(objects)].into_iter().flatten().collect();
            differences.retain(|name| {
                !explained.contains(name)
                    && values_of(synced.objects()).any(|manifest| ObjectRef::of(manifest) == *name)
            });
        }
        if !differences.is_empty() {
            let text = format!(
                "{} in the cluster differ from what the previous values render, and the stages would undo that; move overlays \
                 and `postBuild` into `patches`, and merge another version of cpgen, connectors or queries apart from this change",
                shortened(&differences)
            );
            // The key of an acceptance is made from the sentence without the fields.
            let mut objection = Objection::new(RiskName::UNEXPECTED_STATE, text);
            let changed = overlays.outcomes.iter().filter(|outcome| differences.contains(&of_id(&outcome.id)));
            let fields =
                BTreeSet::from_iter(changed.flat_map(|outcome| &outcome.changes).map(|change| change.path.to_string()));
            if !fields.is_empty() {
                objection.text.push_str(&format!(". They differ in {}", shortened(&Vec::from_iter(fields))));
            }
            self.remarks.objections.push(objection);
        }
    }
}

impl Chooser<'_> {
    /// Lets the tool apply a commit, unless one of its risks is open, or a pod would come back with less.
    pub fn leave_to_tool(&mut self, commit: Commit) -> Way {
        let Commit { kind, objects, ref diff, risks } = commit;
        if kind == CommitKind::UnknownStart {
            self.start_from(Start::Unknown);
        }
        let snapshot = self.inputs.snapshot;
        self.course.objections.extend(risks.into_iter().chain(pvcs::orphaned(snapshot, objects)));
        self.course.checks = Checks::before_sync(diff, objects, snapshot);
        let pod_sets = PodSet::changed_by(&self.synced_workloads(objects, diff), objects, &self.inventory(objects));
        self.course.checks.pod_sets.push(pod_sets);
        self.course.checks.downgrades = downgrade::in_gitops_sync(objects, snapshot);
        Way::LeftToTool
    }

    /// Returns what the server would store of the workloads that a commit changes.
    fn synced_workloads(&self, objects: &[Object], commit: &Diff) -> Diff {
        let changed = commit.outcomes.iter().filter(|outcome| outcome.status != Status::Unchanged);
        let names = BTreeSet::from_iter(changed.map(|outcome| of_id(&outcome.id)).filter(ObjectRef::is_workload));
        self.inventory(objects).changes(&[], objects, &|name| names.contains(name))
    }

    /// Tells the user of a runner the keys for the risks that only the Job of a plan can find.
    pub fn name_measured_risks(&mut self, plan: &LoadedPlan) {
        let measures = |action: &Action| matches!(action, Action::RunJob { stage, .. } if stage == "replicas");
        if self.tool.is_some() && plan.plan.stages.iter().flat_map(|stage| &stage.edge.actions).any(measures) {
            let keys = MEASURED.map(|name| self.course.acceptances.key(&Objection::measured(name))).join(", ");
            self.note(format!("note: if a Job of this plan stops at a risk, its key for `accept` is one of: {keys}"));
        }
    }
}
