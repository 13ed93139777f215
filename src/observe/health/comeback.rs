//! Would each pod come back? Its workload, PVCs, ConfigMaps, Secrets and ServiceAccount exist, and a quota admits it.

use std::collections::BTreeMap;

use kube_verdict::admission::quota_refusal;
use kube_verdict::pod::items;
use kube_verdict::text::Quantity;
use serde_json::Value;

use super::quorum::template;
use super::{Findings, Kind, Problem, erasure, listed};
use crate::cluster::Outline;
use crate::manifest::json::text;
use crate::observe::live::Pvc;
use crate::observe::read::surroundings::{ACCOUNT, BUDGET, LIMIT_RANGE, QUOTA, SERVICE, Surroundings, requirements};
use crate::observe::roll::covering;
use crate::observe::{Fact, Observation, pod, roll};
use crate::overview::{PULL_KEY, Requirement};
use crate::roller::Danger;

pub fn judge(observation: &Observation, around: &Surroundings, findings: &mut Findings) {
    claims(observation, around, findings);
    let services = around.all(SERVICE).iter().filter(|service| observation.owns(service));
    for object in observation.workloads().chain(services).filter(|object| pod::is_stopping(object)) {
        let finalizers = Vec::from_iter(items(&object["metadata"], "finalizers").filter_map(Value::as_str));
        let cause = format!("it waits for the finalizer {}", finalizers.join(", "));
        findings.problem(being_deleted(observation, text(object, "/kind"), pod::name(object)).cause(&cause));
    }
    orphans(observation, around, findings);
    references(observation, around, findings);
    quotas(observation, around, findings);
    budgets(observation, around, findings);
}

fn being_deleted(observation: &Observation, kind: &str, name: &str) -> Problem {
    Problem::new(Kind::BeingDeleted, &format!("{kind} {name}"), "is being deleted")
        .fix("Kubernetes cannot take a deletion back. Create the object again as soon as it is gone.")
        .next(format!("kubectl describe -n {} {} {name}", observation.namespace, kind.to_lowercase()))
}

pub fn claims(observation: &Observation, around: &Surroundings, findings: &mut Findings) {
    let unlabelled = findings.wanted("PVCs without labels", &around.unlabelled_claims);
    let all = observation.claims.iter().chain(unlabelled.into_iter().flatten());
    let by_name: BTreeMap<&str, &Value> = all.map(|claim| (pod::name(claim), claim)).collect();
    for server in observation.servers().filter(|pod| pod::is_running(pod) && unlabelled.is_some()) {
        for name in pod::disks(server).iter().filter_map(|disk| disk.claim).filter(|name| !by_name.contains_key(name)) {
            let fix = "Restart no pod. Set the reclaim policy of its PV to Retain, and bind it to a new PVC of this name: see cpgen's docs/disks.md.";
            let problem = Problem::new(Kind::PvcLost, name, "the PVC is gone, so a new pod would get an empty disk");
            findings.problem(problem.fix(fix).next("kubectl get pv"));
        }
    }
    let mounted = observation.servers().flat_map(pod::disks).filter_map(|disk| by_name.get(disk.claim?).copied());
    let (deleted, others): (Vec<&Value>, Vec<&Value>) = mounted.partition(|claim| pod::is_stopping(claim));
    let names = |claims: &[&Value]| Vec::from_iter(claims.iter().map(|claim| pod::name(claim).to_owned()));
    let describe =
        |claims: &[&Value]| format!("kubectl describe -n {} pvc {}", observation.namespace, names(claims).join(" "));
    if !deleted.is_empty() {
        let volumes = Vec::from_iter(deleted.iter().filter_map(|claim| claim["spec"]["volumeName"].as_str())).join(" ");
        let retain =
            format!(r#"kubectl patch pv {volumes} -p '{{"spec":{{"persistentVolumeReclaimPolicy":"Retain"}}}}'"#);
        let problem = Problem::new(Kind::PvcDeleting, "", "being deleted, and the data goes as soon as the pod stops");
        let fix = "Restart no pod. Keep the volumes first. Then, pod by pod, bind each volume to a new PVC of the same name: see cpgen's docs/disks.md.";
        let next = if volumes.is_empty() { describe(&deleted) } else { retain };
        findings.problem(Problem { subjects: names(&deleted), ..problem }.fix(fix).next(next));
    }
    for claim in others.into_iter().filter(|claim| Pvc(claim).is_lost()) {
        let name = pod::name(claim);
        let Some(server) = observation.servers().find(|pod| pod::claims(pod).any(|mounted| mounted == name)) else {
            continue;
        };
        let problem = Problem::new(Kind::PvcLost, name, "the PV is gone, so the pod cannot start again")
            .cause(&format!("there is no PV {}", text(claim, "/spec/volumeName")))
            .next(describe(&[claim]));
        let restore = "If the disk still exists, create its PV again.";
        let problem = if pod::is_running(server) {
            problem.fix("Restart no pod.").also(restore).also("A new PVC would lose the data on it.")
        } else {
            let disks = Vec::from_iter(pod::disks(server).into_iter().filter(|disk| disk.claim == Some(name)));
            erasure::with_replacement(
                observation,
                server,
                &disks,
                "If it is lost for good",
                problem.fix(restore),
                findings,
            )
        };
        findings.problem(problem);
    }
}

/// Finds pods that nothing would create again, and a watcher of which only the ConfigMap is left.
fn orphans(observation: &Observation, around: &Surroundings, findings: &mut Findings) {
    if observation.unread.keys().any(|kind| kind.ends_with(".apps")) {
        return;
    }
    // A plan deletes a StatefulSet without its pods in order to change it, and creates it again at once.
    let is_replaced = observation.lock_holder().is_some();
    for orphan in
        observation.servers().filter(|pod| !pod::is_stopping(pod) && roll::workload_of(observation, pod).is_none())
    {
        let problem =
            Problem::new(Kind::WorkloadMissing, pod::name(orphan), "has no workload, so nothing would create it again");
        findings.add(!is_replaced, problem.applied_again(observation, "statefulset,deployment"));
    }
    let is_of_watcher = |map: &&Outline| map.name == format!("{}-provisioning-watcher", observation.platform);
    let left = around.config_maps.known().and_then(|maps| maps.iter().find(is_of_watcher));
    if let Some(map) = left
        && !observation.workloads().any(pod::is_watcher)
    {
        let warning = Problem::new(Kind::WorkloadMissing, &map.name, "the watcher has a ConfigMap, but no Deployment");
        findings.warning(warning.applied_again(observation, "deployment"));
    }
}

fn references(observation: &Observation, around: &Surroundings, findings: &mut Findings) {
    let accounts: Fact<Vec<Outline>> = around.of_kind(ACCOUNT).map(|all| all.iter().map(Outline::new).collect());
    let mut needed: BTreeMap<(&str, String), (Requirement, Vec<String>)> = BTreeMap::new();
    for workload in observation.workloads() {
        for one in requirements(workload) {
            let (all, users) = needed.entry((one.kind, one.name.clone())).or_insert_with(|| (one.clone(), Vec::new()));
            all.keys.extend(one.keys);
            users.push(pod::name(workload).to_owned());
        }
    }
    for (Requirement { kind: title, name, keys, .. }, users) in needed.values() {
        let (kind, existing) = match *title {
            "ConfigMap" => (Kind::MissingConfigmap, &around.config_maps),
            "Secret" => (Kind::MissingSecret, &around.secrets),
            "ServiceAccount" => (Kind::MissingServiceAccount, &accounts),
            _ => continue,
        };
        let Some(existing) = findings.wanted(&format!("{title}s"), existing) else { continue };
        let found = existing.iter().find(|outline| outline.name == *name);
        // The node may have the image, and a pull Secret has one of two keys.
        let is_for_pull = keys.contains_key(PULL_KEY);
        let lacking = |found: &Outline| Vec::from_iter(keys.keys().filter(|key| !found.keys.contains(*key)).cloned());
        let text = match found {
            Some(found) if found.is_deleted => {
                findings.add(!is_for_pull, being_deleted(observation, title, name));
                continue;
            }
            Some(found) if is_for_pull || lacking(found).is_empty() => continue,
            Some(found) => format!("lacks the key {}", listed(&lacking(found))),
            None => "missing".to_owned(),
        };
        let effect = if is_for_pull { "pull their images" } else { "start" };
        let problem = Problem::new(kind, &format!("{title} {name}"), text)
            .cause(&format!("new pods of {} cannot {effect} without it", listed(users)));
        let is_rendered = kind != Kind::MissingSecret && name.starts_with(&format!("{}-", observation.platform));
        let fix = "Restart no pod. Create it again with the same content, which the pods that run still have.";
        let user =
            observation.workloads().find(|workload| users.first().is_some_and(|user| user == pod::name(workload)));
        let look = user.map(|workload| super::workloads::describe(observation, workload)).unwrap_or_default();
        let problem = if is_rendered {
            problem.applied_again(observation, &title.to_lowercase())
        } else {
            problem.fix(fix).next(look)
        };
        findings.add(!is_for_pull, problem);
    }
}

/// A new pod takes what the old one has freed. So it fits unless the namespace is above its quota already.
pub fn quotas(observation: &Observation, around: &Surroundings, findings: &mut Findings) {
    let Some(quotas) = findings.wanted("ResourceQuotas", around.of_kind(QUOTA)) else { return };
    let refusal = |subject: &str, cause: &str| {
        Problem::new(Kind::Quota, subject, "a pod that stops cannot be replaced")
            .cause(cause)
            .fix("Restart no pod. Change the ResourceQuota, or `resources`.")
            .next(format!("kubectl describe quota -n {}", observation.namespace))
    };
    let is_unscoped = |quota: &&Value| quota["spec"]["scopes"].is_null() && quota["spec"]["scopeSelector"].is_null();
    for quota in quotas.iter().filter(is_unscoped) {
        let amount = |side: &str, name: &str| quota["status"][side][name].as_str().unwrap_or_default();
        let parsed = |side: &str, name: &str| Quantity::parse(amount(side, name)).map(Quantity::as_float);
        let of_pods = "pods count/pods cpu memory requests.cpu requests.memory limits.cpu limits.memory".split(' ');
        for name in of_pods.filter(|name| parsed("hard", name).is_some_and(|hard| parsed("used", name) > Some(hard))) {
            let cause = format!("{name}: {} are used, and {} allowed", amount("used", name), amount("hard", name));
            findings.danger(
                Danger::Quota,
                observation.workloads(),
                refusal(&format!("ResourceQuota {}", pod::name(quota)), &cause),
            );
        }
    }
    let Some(ranges) = around.of_kind(LIMIT_RANGE).known() else { return };
    for workload in observation.workloads() {
        if let Some(cause) = quota_refusal(quotas.iter().chain(ranges), workload) {
            findings.danger(Danger::Quota, [workload], refusal(pod::name(workload), &cause));
        }
    }
}

fn budgets(observation: &Observation, around: &Surroundings, findings: &mut Findings) {
    let Some(budgets) = findings.wanted("PodDisruptionBudgets", around.of_kind(BUDGET)) else { return };
    for workload in observation.workloads().filter(|workload| roll::is_never_evicted(template(workload), budgets)) {
        let own = Vec::from_iter(covering(budgets, template(workload)).map(|budget| pod::name(budget).to_owned()));
        let cause = match own.len() {
            1 => format!("PodDisruptionBudget {} needs all pods", listed(&own)),
            _ => format!("Kubernetes evicts no pod that has several PodDisruptionBudgets: {}", listed(&own)),
        };
        let warning = Problem::new(Kind::DrainBlocked, pod::name(workload), "a drain of a node would never end");
        let next = format!("kubectl describe -n {} pdb {}", observation.namespace, own.join(" "));
        findings.warning(warning.cause(&cause).fix("Keep one budget that lets one pod go.").next(next));
    }
}

/// Returns the budgets that hold a drain up now, because they allow no eviction.
pub fn exhausted_budgets(observation: &Observation) -> Vec<String> {
    let covers_any = |budget: &&Value| {
        observation
            .workloads()
            .any(|workload| covering(std::slice::from_ref(budget), template(workload)).next().is_some())
    };
    let budgets = observation.surroundings.iter().flat_map(|around| around.all(BUDGET));
    let exhausted = budgets.filter(|budget| budget["status"]["disruptionsAllowed"] == 0);
    exhausted.filter(covers_any).map(|budget| pod::name(budget).to_owned()).collect()
}
