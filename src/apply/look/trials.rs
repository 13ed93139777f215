//! Asks whether the pods of a workload would be admitted, by the dry run of such a pod.
//!
//! The user sends that pod, and not a controller. The admission of Kubernetes itself treats both alike, but a policy may refuse
//! all pods of people, or all dry runs. So a policy's refusal counts only if it admits another pod of the same workload: the one
//! that runs, or a minimal one.

use kube_verdict::pod::items;
use kube_verdict::schema::Minor;
use serde_json::{Value, json};

use super::{Connection, unless_forbidden};
use crate::apply::Result;
use crate::apply::decide::PodSet;
use crate::cluster::{DENIALS, DryRun, Error, ErrorKind, ObjectRef, Query, try_at_once};
use crate::observe::{LIMIT_RANGE, QUOTA, pod};

/// The API server refuses a pod with the same code for all reasons, so only these words tell them apart.
const NO_RIGHT: &str = "cannot create resource \"pods\"";
pub const OVER_QUOTA: &str = "exceeded quota: ";
const DEAD_WEBHOOK: &str = "failed calling webhook";
/// Pod Security, a LimitRange, and a quota that needs more amounts.
const OF_KUBERNETES: [&str; 4] = ["violates PodSecurity", " usage per ", " ratio per ", "failed quota: "];
/// A ServiceAccount or a class is missing. The check of requirements reports that.
const MISSING: [&str; 2] = ["error looking up service account", "no PriorityClass with name"];
/// The annotation with the SecurityContextConstraints (SCC) by which OpenShift has admitted a pod.
const SCC: &str = "openshift.io/scc";
const SCCS_OF_EVERYBODY: [&str; 2] = ["restricted-v2", "restricted-v3"];

/// True if a controller's failure to create a pod lasts until somebody changes the pod or a rule. A full quota may free up.
pub fn is_final_refusal(message: &str) -> bool {
    OF_KUBERNETES.iter().chain(&DENIALS).any(|word| message.contains(word))
}

pub struct Trial {
    /// The pod as admission has left it, or else as it was sent.
    pub pod: Value,
    pub verdict: Admittance,
}

pub enum Admittance {
    Admitted,
    /// Only a quota refuses it. That quota still counts the pod that it replaces.
    OverQuota(String),
    Refused(String),
    /// Nothing is known, for this reason.
    Inconclusive(String),
}

/// What can be read of the namespace's admission. What the user may not read is empty.
pub struct Policies {
    pub minor: Minor,
    pub namespace: Option<Value>,
    pub limit_ranges: Vec<Value>,
    pub quotas: Vec<Value>,
    /// False if the user may not list one of the two kinds.
    pub is_complete: bool,
}

impl Connection<'_> {
    pub(super) fn policies(&self) -> Result<Policies> {
        let listing = self.kubectl.list(&Query::new(Some(&self.namespace), &[QUOTA, LIMIT_RANGE]))?;
        let (quotas, limit_ranges) = listing.objects.into_iter().partition(|object| object["kind"] == "ResourceQuota");
        let found = self.kubectl.get(&self.namespace, &[ObjectRef::new("", "Namespace", &self.namespace)]);
        let namespace = unless_forbidden(found)?.and_then(|mut found| found.pop());
        Ok(Policies { minor: self.minor, namespace, limit_ranges, quotas, is_complete: listing.unread.is_empty() })
    }

    /// Returns a trial for each set that starts pods.
    pub(super) fn trials(&self, sets: &[PodSet]) -> Result<Vec<Option<Trial>>> {
        try_at_once(sets, |set| set.starts_pods.then(|| self.trial(set)).transpose())
    }

    fn trial(&self, set: &PodSet) -> Result<Trial> {
        // Admission may rewrite the template of a new workload, and expect the result in its pods.
        let created = if set.is_created { self.stored_by(&DryRun::Create(&renamed(set)))? } else { None };
        let owner = set.live.as_ref().or(created.as_ref());
        let mut pod = pod_of(created.as_ref().unwrap_or(&set.workload), pod::name(&set.workload), owner);
        pod["metadata"]["namespace"] = self.namespace.as_str().into();
        if set.lacks_account {
            json_patch::merge(&mut pod["spec"], &json!({ "serviceAccountName": null, "serviceAccount": null }));
        }
        let message = match self.try_pod(&pod)? {
            Ok(admitted) => return Ok(Trial { verdict: verdict_on_admitted(&admitted, set), pod: admitted }),
            Err(refusal) => refusal.message,
        };
        let says = |words: &[&str]| words.iter().any(|word| message.contains(word));
        let reason = message.split_once(" is forbidden: ").map_or(&*message, |(_, reason)| reason).to_owned();
        let verdict = if says(&[NO_RIGHT]) {
            Admittance::Inconclusive(
                "you may not create pods; cpgen's docs/reference/permissions.md has the right".to_owned(),
            )
        } else if says(&[OVER_QUOTA]) {
            Admittance::OverQuota(reason)
        } else if says(&MISSING) {
            Admittance::Inconclusive(reason)
        } else if says(&OF_KUBERNETES) || says(&[DEAD_WEBHOOK]) || self.admits_other_pod(set, &pod)? {
            Admittance::Refused(reason)
        } else {
            Admittance::Inconclusive(format!("a policy may refuse only your pods, or only dry runs: {reason}"))
        };
        Ok(Trial { pod, verdict })
    }

    fn admits_other_pod(&self, set: &PodSet, refused: &Value) -> Result<bool> {
        // A policy may grant more to the real ServiceAccount, as OpenShift does.
        if set.lacks_account {
            return Ok(false);
        }
        let running = set.live.as_ref().map(|live| pod_of(live, pod::name(live), Some(live)));
        for other in running.into_iter().chain([minimal(refused)]) {
            if self.try_pod(&other)?.err().is_none_or(|refusal| refusal.message.contains(OVER_QUOTA)) {
                return Ok(true);
            }
        }
        Ok(false)
    }

    /// The inner error is the refusal.
    fn try_pod(&self, pod: &Value) -> Result<std::result::Result<Value, Error>> {
        match self.kubectl.dry_run(&self.namespace, &DryRun::Create(pod)) {
            Err(error) if error.message.contains(DEAD_WEBHOOK) => Ok(Err(error)),
            Err(error) if matches!(error.kind, ErrorKind::Unavailable | ErrorKind::NoKubectl) => Err(error.into()),
            answer => Ok(answer),
        }
    }
}

/// OpenShift admits a pod by the SCCs of its ServiceAccount or of its creator, and a controller has none of its own.
fn verdict_on_admitted(admitted: &Value, set: &PodSet) -> Admittance {
    let scc = &admitted["metadata"]["annotations"][SCC];
    let proves_right = |running: &Value| {
        running["metadata"]["annotations"][SCC] == *scc
            && running["spec"]["serviceAccountName"] == admitted["spec"]["serviceAccountName"]
    };
    match scc.as_str() {
        Some(name) if !SCCS_OF_EVERYBODY.contains(&name) && !set.old_pods.iter().any(proves_right) => {
            Admittance::Inconclusive(format!(
                "OpenShift has admitted your pod by the SCC {name}, which its ServiceAccount may lack"
            ))
        }
        _ => Admittance::Admitted,
    }
}

/// Returns the workload under a name that is free, because the server returns no object if the name is taken.
fn renamed(set: &PodSet) -> Value {
    let mut workload = set.workload.clone();
    if set.live.is_some() {
        workload["metadata"]["name"] = format!("{}-trial", pod::name(&set.workload)).into();
    }
    workload
}

/// Returns a pod as the controller of the workload `name` would create it.
fn pod_of(workload: &Value, name: &str, owner: Option<&Value>) -> Value {
    let template = &workload["spec"]["template"];
    let mut pod =
        json!({ "apiVersion": "v1", "kind": "Pod", "metadata": template["metadata"], "spec": template["spec"] });
    pod["metadata"]["name"] = format!("{name}-trial").into();
    if let Some(uid) = owner.and_then(|owner| owner["metadata"].get("uid")) {
        let (version, kind) = (&workload["apiVersion"], &workload["kind"]);
        pod["metadata"]["ownerReferences"] =
            json!([{ "apiVersion": version, "kind": kind, "name": name, "uid": uid, "controller": true }]);
    }
    let volume = |claim: &Value| {
        let claim = pod::name(claim);
        json!({ "name": claim, "persistentVolumeClaim": { "claimName": format!("{claim}-{name}-0") } })
    };
    let claims = items(&workload["spec"], "volumeClaimTemplates").map(volume);
    pod["spec"]["volumes"] = claims.chain(items(&template["spec"], "volumes").cloned()).collect();
    pod
}

/// Returns a pod with the identity and the image of another one, and little else that a policy could mind.
fn minimal(pod: &Value) -> Value {
    let (main, amounts) = (pod::main(pod), json!({ "cpu": "250m", "memory": "256Mi" }));
    let context = json!({
        "runAsNonRoot": true, "allowPrivilegeEscalation": false, "readOnlyRootFilesystem": true,
        "capabilities": { "drop": ["ALL"] }, "seccompProfile": { "type": "RuntimeDefault" },
    });
    let resources = json!({ "requests": amounts, "limits": amounts });
    let container =
        json!({ "name": main["name"], "image": main["image"], "resources": resources, "securityContext": context });
    let mut minimal = pod.clone();
    minimal["spec"] = json!({ "serviceAccountName": pod["spec"]["serviceAccountName"], "containers": [container] });
    minimal
}
