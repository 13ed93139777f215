//! Whether the new pods of a change would be admitted. Kubernetes stops the old pod of a StatefulSet before it tries the new one.
//!
//! The dry run of a pod decides. Where it says nothing, the namespace's Pod Security labels and LimitRanges do. Quotas are
//! added up for all workloads, with what their old pods free.

use std::collections::BTreeSet;

use kube_verdict::admission::{PodSecurity, quota_refusal};
use kube_verdict::diff::{Diff, Outcome, Status};
use kube_verdict::pod::items;
use kube_verdict::schema::{Minor, resources};
use kube_verdict::yaml::Node;
use serde_json::{Value, json};

use super::checks::CheckResults;
use super::quota::{self, Amounts, Quota};
use crate::apply::look::inventory::{Inventory, claims_by_pod, is_workload, label, values_of};
use crate::apply::look::trials::{Admittance, Policies, Trial};
use crate::apply::look::{PVC, Snapshot};
use crate::change::accept::Objection;
use crate::change::risks::RiskName;
use crate::cluster::ObjectRef;
use crate::manifest::Object;
use crate::manifest::json::text;
use crate::model::resolved::{PLATFORM_LABEL, STAGE_LABEL};
use crate::observe::live::{Phase, Pod, Workload};
use crate::observe::pod;
use crate::observe::rollout::pods_of;
use crate::plan::of_id;

const ADVICE: &str = "instead: adapt the values to that rule, or have the rule changed first";

/// The pods of one workload or Job around a change.
#[derive(Clone)]
pub struct PodSet {
    /// The workload after the change.
    pub workload: Value,
    pub live: Option<Value>,
    /// True if the run creates the workload, so that no dry run has shown yet what admission makes of it.
    pub is_created: bool,
    /// False if pods only stop.
    pub starts_pods: bool,
    /// True if the run has yet to create the ServiceAccount of the pods.
    pub lacks_account: bool,
    replicas: u64,
    pub old_pods: Vec<Value>,
    /// The template of each PVC that the new pods need, and that does not exist.
    new_claims: Vec<Value>,
}

impl PodSet {
    /// Returns the pods of a live workload that restart as they are.
    pub fn restarted(live: &Value, snapshot: &Snapshot) -> PodSet {
        PodSet::new(live, Some(live), snapshot)
    }

    fn new(workload: &Value, live: Option<&Value>, snapshot: &Snapshot) -> PodSet {
        let runs = |pod: &&Value| !matches!(Pod(pod).phase(), Phase::Succeeded | Phase::Failed);
        let pods = pods_of(live.unwrap_or(workload), &snapshot.pods);
        let mut old_pods = Vec::from_iter(pods.into_iter().filter(runs).cloned());
        // Before a takeover, the pods lack the label by which a snapshot finds them.
        if let Some(live) = live {
            let unseen = old_pods.len() as u64..Workload(live).existing_replicas();
            old_pods.extend(unseen.map(|_| live["spec"]["template"].clone()));
        }
        let replicas = Workload(workload).wanted_replicas();
        let new_claims = new_claims(workload, live, &old_pods, snapshot);
        let (workload, live) = (workload.clone(), live.cloned());
        PodSet {
            workload,
            live,
            is_created: false,
            starts_pods: replicas > 0,
            lacks_account: false,
            replicas,
            old_pods,
            new_claims,
        }
    }

    /// Returns the sets that applying `wanted` changes. `diff` has the outcomes of their workloads and Jobs.
    pub fn changed_by(diff: &Diff, wanted: &[Object], inventory: &Inventory) -> Vec<PodSet> {
        let names = BTreeSet::from_iter(values_of(wanted).map(ObjectRef::of));
        let changed = |outcome: &Outcome| {
            let (new, live) = (outcome.new.as_ref()?, inventory.get(&of_id(&outcome.id)));
            // A takeover creates the workload again too.
            let changes_hands = |live: &Value| label(live, PLATFORM_LABEL) != label(&new.written, PLATFORM_LABEL);
            let is_created = live.is_none_or(changes_hands) || !outcome.refusals.is_empty();
            let mut workload = new.written.clone();
            if !is_created {
                workload["spec"] = new.stored["spec"].clone();
            }
            let set = PodSet::new(&workload, live, inventory.snapshot);
            let has_new_template = outcome.changes.iter().any(|change| change.path.touches("spec.template"));
            let grows = live.is_none_or(|live| set.replicas > Workload(live).wanted_replicas());
            let account =
                ObjectRef::new("", "ServiceAccount", text(&new.written, "/spec/template/spec/serviceAccountName"));
            let lacks_account = names.contains(&account) && inventory.get(&account).is_none();
            Some(PodSet {
                is_created,
                starts_pods: set.starts_pods && (has_new_template || grows),
                lacks_account,
                ..set
            })
        };
        // The Jobs of all teams have the same kind of pod.
        let mut kinds_of_jobs = BTreeSet::new();
        let has_pods = |outcome: &&Outcome| match (&outcome.new, outcome.status) {
            (Some(job), Status::Added) if outcome.id.kind == "Job" => {
                let stage = label(&job.written, STAGE_LABEL).map(str::to_owned);
                kinds_of_jobs.insert((pod::component(&job.written).to_owned(), stage))
            }
            (new, status) => status != Status::Unchanged && new.as_ref().is_some_and(|new| is_workload(&new.written)),
        };
        let mut sets = Vec::from_iter(diff.outcomes.iter().filter(has_pods).filter_map(changed));
        let staying = BTreeSet::from_iter(inventory.staying(wanted).map(ObjectRef::of));
        for (name, live) in inventory.objects.iter().filter(|(name, _)| name.is_workload() || name.is_job()) {
            if !names.contains(name) && !staying.contains(name) {
                sets.push(PodSet { starts_pods: false, replicas: 0, ..PodSet::restarted(live, inventory.snapshot) });
            }
        }
        sets
    }

    /// Like [`PodSet::changed_by`], for manifests that have not been compared yet.
    pub fn until(wanted: &[Object], previous: &[Object], inventory: &Inventory) -> Vec<PodSet> {
        let diff = inventory.changes(previous, wanted, &|name| name.is_workload() || name.is_job());
        PodSet::changed_by(&diff, wanted, inventory)
    }

    pub fn name(&self) -> ObjectRef {
        ObjectRef::of(&self.workload)
    }

    /// True if it needs room for one further pod for a while. Without that room it waits, and nothing stops.
    fn needs_spare_room(&self) -> bool {
        let surges = self.workload["spec"]["strategy"]["rollingUpdate"]["maxUnavailable"] == 0;
        self.starts_pods && (self.name().is_job() || surges && !self.old_pods.is_empty())
    }
}

fn new_claims(set: &Value, live: Option<&Value>, old_pods: &[Value], snapshot: &Snapshot) -> Vec<Value> {
    let templates = || items(&set["spec"], "volumeClaimTemplates");
    // Without the list, a PVC that an earlier pod has left cannot be told from a new one.
    if templates().next().is_none() || snapshot.forbidden.contains(PVC) {
        return Vec::new();
    }
    // The PVCs of a takeover lack the label by which a snapshot finds them.
    let mut existing = BTreeSet::from_iter(live.into_iter().flat_map(claims_by_pod).flat_map(|(_, claims)| claims));
    let mounted = old_pods.iter().flat_map(pod::disks).filter_map(|disk| disk.claim);
    existing.extend(snapshot.claims.iter().map(pod::name).chain(mounted).map(str::to_owned));
    let needed = claims_by_pod(set).into_iter().flat_map(|(_, claims)| claims.into_iter().zip(templates()));
    needed.filter(|(name, _)| !existing.contains(name)).map(|(_, template)| template.clone()).collect()
}

/// `trials` has an entry for each set.
pub fn judge(sets: &[PodSet], trials: &[Option<Trial>], policies: &Policies, findings: &mut CheckResults) {
    let mut quotas = Vec::from_iter(policies.quotas.iter().map(Quota::read));
    let mut needs = Vec::new();
    for (set, trial) in sets.iter().zip(trials) {
        let Some(Trial { pod, verdict }) = trial else {
            needs.push(set.old_pods.first().map(quota::usage).unwrap_or_default());
            continue;
        };
        let estimate = quota::as_admitted(pod, set.old_pods.first(), set.live.as_ref(), &policies.limit_ranges);
        let mut need = quota::usage(if let Admittance::Admitted = verdict { pod } else { &estimate });
        let refusal = match verdict {
            Admittance::Admitted => None,
            Admittance::Refused(reason) => Some(reason.clone()),
            Admittance::OverQuota(message) => {
                let (quota, requested) = Quota::parse_refusal(message);
                need.extend(requested);
                if quotas.iter().all(|known| known.name != quota.name) {
                    quotas.push(quota);
                }
                None
            }
            Admittance::Inconclusive(reason) => {
                let rest = if policies.is_complete { " by policies other than LimitRanges and quotas" } else { "" };
                findings.notes.push(format!("not checked: whether new pods are admitted{rest}, because {reason}"));
                readable_refusal(pod, &estimate, policies)
            }
        };
        let refused_claim =
            || set.new_claims.iter().find_map(|claim| quota::claim_refusal(claim, &policies.limit_ranges));
        if let Some(reason) = refusal.or_else(refused_claim) {
            let sentence = format!("its new pods would not be admitted: {reason}");
            findings
                .objections
                .push(Objection::about(RiskName::REFUSED_POD, &set.name().to_string(), &sentence).with_advice(ADVICE));
        } else if !policies.is_complete && !matches!(verdict, Admittance::Inconclusive(_)) {
            findings
                .notes
                .push("not checked: whether all new pods together fit the quotas, which you may not list".to_owned());
        }
        needs.push(need);
    }
    quotas.iter().for_each(|quota| judge_quota(quota, sets, &needs, findings));
}

/// `estimate` is `pod` with the defaults and sidecars that admission is expected to add.
fn readable_refusal(pod: &Value, estimate: &Value, policies: &Policies) -> Option<String> {
    let of_namespace = policies.quotas.iter().chain(&policies.limit_ranges);
    quota::range_refusal(estimate, &policies.limit_ranges)
        .or_else(|| policies.is_complete.then(|| quota_refusal(of_namespace, estimate))?)
        .or_else(|| security_refusal(pod, policies.namespace.as_ref()?, policies.minor))
}

fn security_refusal(pod: &Value, namespace: &Value, minor: Minor) -> Option<String> {
    let mut labels = namespace["metadata"]["labels"].as_object()?.clone();
    labels.retain(|key, _| key.starts_with("pod-security.kubernetes.io/enforce"));
    let metadata = json!({ "name": pod::name(namespace), "labels": labels });
    let namespace = json!({ "apiVersion": "v1", "kind": "Namespace", "metadata": metadata });
    let (mut standards, namespace, pod) = (PodSecurity::default(), Node::from_json(&namespace), Node::from_json(pod));
    standards.learn(&resources(&namespace).pop()?.ok()?);
    let pod = resources(&pod).pop()?.ok()?;
    standards.faults(&pod, minor).pop().map(|fault| fault.sentence)
}

/// `needs` has what one new pod of each set takes.
fn judge_quota(quota: &Quota, sets: &[PodSet], needs: &[Amounts], findings: &mut CheckResults) {
    let name = format!("resourcequota/{}", quota.name);
    for (resource, &hard) in &quota.hard {
        let amount = |amounts: &Amounts| amounts.get(resource).copied().unwrap_or(0);
        let (mut total, mut spare, mut is_needed) = (amount(&quota.used), 0, false);
        for (set, need) in sets.iter().zip(needs) {
            let counted = set.old_pods.iter().filter(|pod| quota.covers(pod));
            total -= counted.map(|pod| amount(&quota::usage(pod))).sum::<i128>();
            let need = if quota.covers(&set.workload["spec"]["template"]) { amount(need) } else { 0 };
            if set.needs_spare_room() {
                spare = spare.max(need);
            }
            if !set.name().is_job() {
                let claim_usage: i128 = set.new_claims.iter().map(|claim| amount(&quota.claim_usage(claim))).sum();
                total += need * i128::from(set.replicas) + claim_usage;
                is_needed |= set.starts_pods && need + claim_usage > 0;
            }
        }
        let shown = |amount| quota::shown(resource, amount);
        if is_needed && total > hard {
            // What is used changes all the time, so it is no part of the sentence that an acceptance names.
            let sentence = format!("its {resource} of {} would not admit all new pods", shown(hard));
            let advice = format!("the namespace would use {}; raise the quota, or ask for less", shown(total));
            findings.objections.push(Objection::about(RiskName::REFUSED_POD, &name, &sentence).with_advice(advice));
        } else if spare > 0 && total + spare > hard {
            findings.notes.push(format!(
                "warning: {name} has too little {resource} for the further pod of a Job or a rolling Deployment, which needs {}; \
                 the run will wait for room",
                shown(spare)
            ));
        }
    }
}
