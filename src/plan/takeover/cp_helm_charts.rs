//! A release of cp-helm-charts. Its pods have no probes and answer no questions, so a check runs before each of them stops.
//!
//! The rollback takes the same steps with the chart's objects, which the plan keeps in two folders.

use std::collections::BTreeMap;

use kafka_verdict::properties::{of_variable, prefix};
use kube_verdict::pod::items;
use kube_verdict::source::{Finding, Findings, counted};
use serde_json::{Value, json};

use super::{HELM_4, START, TITLE, adopt, careful, finish, overlap, settings};
use crate::manifest::json::text;
use crate::manifest::{Object, ObjectRef, is_workload, labels_at, selects};
use crate::model::component::zookeeper::CLIENT_PORT;
use crate::model::part::format::in_namespace;
use crate::model::part::image;
use crate::model::part::image::{Image, RETIRED};
use crate::model::part::lines::{BRIDGE, Feature, Line};
use crate::model::part::version::minor;
use crate::model::task::{Planned, Task};
use crate::overview::{Requirement, referenced};
use crate::passwords::{first_secret, looks_secret};
use crate::plan::draft::{Draft, PLAIN, State, Style};
use crate::plan::format::{Action, Check, Restart, fingerprint};
use crate::plan::step::{Actions, Back, Foreign, Step};
use crate::plan::{Request, Side, Transition, UNPLANNABLE, Written, actions, of_id, only};

/// The objects of a release, as they can be applied again.
pub(crate) struct Release {
    /// Its name in `helm list`.
    pub name: String,
    pub objects: Vec<Value>,
}

const STAGE: &str = "take-over";
const KEEP: &str = "keep what `cpgen import cp-helm-charts` writes, and change it when the takeover is complete";

const REPLACE: &str = "The servers beside Kafka roll first. Then the pods of ZooKeeper and the brokers are replaced one at a time. A \
                       server of ZooKeeper stops only if its quorum holds. Before each broker, a Job checks that all replicas are \
                       in sync, and that the new pods will get the security, retention and durability with which the brokers run.";

pub(crate) fn takeover(release: &Release, new: &Side, request: &Request) -> Result<Written, Findings> {
    let mut draft = Draft::new(new, new, request, Style::Change)?;
    let target = draft.target.clone();
    let namespace = target.platform.namespace.as_deref();
    let release = &release.in_namespace(namespace, &draft)?;
    check_workloads(release, &target)?;
    draft.start_from(release.objects.clone(), Step::new("release", "", START));

    let mut careful = careful(&target);
    let mut about =
        if target.values.kafka.enabled { REPLACE } else { "The workloads get the pods of cpgen." }.to_owned();
    if target.values.kafka.enabled && !target.program_version().has(Feature::OperationClients) {
        give_jobs_new_clients(&target, &mut careful);
        about.push_str(&format!(" It runs an image of version {BRIDGE}; `provisioning.image` names another one."));
    }
    let task = target.values.kafka.enabled.then_some(Task::Health);
    let planned = Planned { task: task.as_ref(), stage: STAGE };
    let middle =
        State::of(careful.clone(), if task.is_some() { planned } else { PLAIN }, request, &mut Findings::default())?;
    let taken_first = overlap(&release.objects, middle.objects()).0;
    let here = in_namespace(namespace);
    let back = way_back(release, &middle, &taken_first, &here);
    let step = replace_pods(release, &middle, taken_first.clone(), request);
    draft.push(Step { about, back, is_kept: true, ..step }, careful)?;

    let (mut untaken, left) = overlap(&release.objects, target.objects());
    untaken.retain(|name| !taken_first.contains(name));
    let staying: Vec<&Value> = release.workloads().filter(|one| left.contains(&ObjectRef::of(one))).collect();
    let is_left = |object: &&Value| left.contains(&ObjectRef::of(object));
    let deleted = unused(release.objects.iter().filter(is_left), &staying, target.objects());
    draft.warnings.extend(staying.iter().map(|workload| {
        let (sentence, fix) =
            ("the values render nothing of this name, so it stays as it is", "enable its component, or delete it");
        Finding::warning(UNPLANNABLE, ObjectRef::of(workload).to_string(), sentence, fix)
    }));
    draft.push(finish(&release.name, &here, untaken, deleted), new.clone())?;
    draft.finish(TITLE, "Names, PVCs, broker ids and addresses stay. Stop whatever syncs the release first.")
}

/// Returns those of the chart's ConfigMaps and PDBs that serve neither a workload that stays, nor the platform.
fn unused<'r>(left: impl Iterator<Item = &'r Value>, staying: &[&Value], rendered: &[Object]) -> Vec<&'r Value> {
    let theirs = staying.iter().map(|&workload| Object { template: String::new(), value: workload.clone() });
    let needed: Vec<Requirement> = referenced(rendered).chain(referenced(&Vec::from_iter(theirs))).collect();
    let is_unused = |object: &&Value| match text(object, "/kind") {
        "ConfigMap" => !needed.iter().any(|one| one.kind == "ConfigMap" && one.name == text(object, "/metadata/name")),
        "PodDisruptionBudget" => labels_at(object, "/spec/selector/matchLabels").is_some_and(|selector| {
            !staying.iter().any(|workload| selects(selector, labels_at(workload, "/spec/template/metadata/labels")))
        }),
        _ => false,
    };
    left.filter(is_unused).collect()
}

impl Release {
    fn workloads(&self) -> impl Iterator<Item = &Value> {
        self.objects.iter().filter(|object| is_workload(object))
    }

    /// Returns the release with the namespace of the values, which `helm get manifest` does not print.
    fn in_namespace(&self, namespace: Option<&str>, draft: &Draft) -> Result<Release, Findings> {
        let mut objects = self.objects.clone();
        for metadata in objects.iter_mut().map(|object| &mut object["metadata"]) {
            match (metadata["namespace"].as_str(), namespace) {
                (Some(own), _) if Some(own) != namespace => {
                    let sentence = format!("the release runs in the namespace {own}");
                    return Err(draft.refuse(UNPLANNABLE, &["namespace"], sentence, format!("set it to `{own}`")));
                }
                (None, Some(namespace)) => metadata["namespace"] = namespace.into(),
                _ => {}
            }
        }
        Ok(Release { name: self.name.clone(), objects })
    }
}

/// Returns the container with the server, beside which the chart runs an exporter.
fn server(workload: &Value) -> &Value {
    let spec = &workload["spec"]["template"]["spec"];
    items(spec, "containers").find(|one| text(one, "/name").starts_with("cp-")).unwrap_or(&Value::Null)
}

/// Refuses values that would start a second platform, or with which new pods would not get along with old ones.
fn check_workloads(release: &Release, target: &State) -> Result<(), Findings> {
    let refuse = |name: &ObjectRef, sentence: String, fix: &str| {
        Err(only(Finding::error(UNPLANNABLE, name.to_string(), sentence, fix)))
    };
    let ours = || target.objects().iter().map(|object| &object.value).filter(|object| is_workload(object));
    let theirs = |name: &ObjectRef| release.workloads().find(|one| ObjectRef::of(one) == *name);
    let shares_any = ours().any(|new| theirs(&ObjectRef::of(new)).is_some());
    for new in ours() {
        let (name, is_set) = (ObjectRef::of(new), new["kind"] == "StatefulSet");
        let Some(old) = theirs(&name) else {
            if is_set || !shares_any {
                let sentence =
                    format!("the release {} has nothing of this name, so it would start empty", release.name);
                return refuse(&name, sentence, KEEP);
            }
            continue;
        };
        let line = |container: &Value| minor(image::split(text(container, "/image")).1);
        match (line(server(old)), line(&new["spec"]["template"]["spec"]["containers"][0])) {
            (Some(old), _) if ((1, 0)..Line::OLDEST.minor()).contains(&old) && is_set => {
                let sentence = format!("it runs version {}.{}, and cpgen begins with {}", old.0, old.1, Line::OLDEST);
                return refuse(&name, sentence, "first upgrade the release to 6.1 with Helm, and import it again");
            }
            (Some(old), Some(new)) if old != new && is_set => {
                let sentence = format!("it runs version {}.{}, and the values have {}.{}", old.0, old.1, new.0, new.1);
                return refuse(&name, sentence, KEEP);
            }
            _ if is_set && old["spec"]["replicas"].as_u64().unwrap_or(1) != new["spec"]["replicas"] => {
                return refuse(&name, "`replicas` is not as the release has it".to_owned(), KEEP);
            }
            _ if is_set
                && new["spec"]["template"]["spec"]["securityContext"]["fsGroupChangePolicy"] == "OnRootMismatch" =>
            {
                let sentence =
                    "with `OnRootMismatch`, the new pods may not get the files that the chart's pods have written";
                return refuse(
                    &name,
                    sentence.to_owned(),
                    "set `podSecurityContext.fsGroupChangePolicy: Always` for it",
                );
            }
            _ => {}
        }
    }
    // The plan makes workloads anew, so the API server would not refuse another selector or other PVCs.
    let (namespace, minor) =
        (target.platform.namespace.as_deref().unwrap_or("default"), target.platform.kubernetes_minor);
    let diff = Transition::new(release.objects.iter().cloned(), target.objects(), namespace, minor).diff;
    let mut refusals = diff.outcomes.iter().filter_map(|outcome| Some((&outcome.id, outcome.refusals.first()?)));
    refusals.next().map_or(Ok(()), |(id, refusal)| {
        refuse(&of_id(id), format!("`{}` is not as the release has it", refusal.path), KEEP)
    })
}

fn give_jobs_new_clients(target: &State, side: &mut Side) {
    side.set(&["provisioning", "version"], BRIDGE);
    // Jobs would inherit the image of the brokers, which was built for their version.
    if target.values.provisioning.image == Image::default() && target.values.kafka.image != Image::default() {
        side.set(&["provisioning", "image", "tag"], BRIDGE);
        // These brokers need no licence, although the values say `enterprise`.
        if let Some(registry) = target.values.kafka.image.repository.0.strip_suffix(RETIRED) {
            side.set(&["provisioning", "image", "repository"], format!("{registry}cp-kafka"));
        }
    }
}

/// Returns the properties that the image derives from the variables of each StatefulSet.
fn properties(release: &Release) -> settings::OfStatefulSets {
    let of_variable = |variable: &Value| {
        let name = text(variable, "/name").strip_prefix(prefix::KAFKA)?;
        let value = variable["valueFrom"].is_null().then(|| text(variable, "/value").to_owned());
        Some((of_variable(name), value))
    };
    let of_set = |set: &Value| {
        (text(set, "/metadata/name").to_owned(), items(server(set), "env").filter_map(of_variable).collect())
    };
    release.workloads().map(of_set).collect()
}

/// Returns the actions that give all pods of `workloads` the manifests of a folder, and their restarts. `job` is the action that
/// runs the check of Kafka.
fn roll(workloads: &[&Value], job: Option<&Action>) -> (Vec<Action>, Vec<Restart>) {
    let (mut sets, deployments): (Vec<&Value>, Vec<&Value>) =
        workloads.iter().partition(|one| one["kind"] == "StatefulSet");
    let is_ensemble = |set: &Value| items(server(set), "ports").any(|port| port["containerPort"] == CLIENT_PORT);
    // The Job needs ZooKeeper, which may be what a rollback has to repair.
    sets.sort_by_key(|set| !is_ensemble(set));
    let restart = |workload: &Value, course: &str| Restart {
        workload: text(workload, "/metadata/name").to_owned(),
        course: format!("{}, {course}", counted(workload["spec"]["replicas"].as_u64().unwrap_or(1), "pod")),
    };
    let mut restarts = Vec::from_iter(deployments.iter().map(|one| restart(one, "by its strategy")));
    restarts.extend(sets.iter().map(|set| restart(set, "one at a time")));
    let except = job.and_then(|job| if let Action::RunJob { stage, .. } = job { Some(stage.clone()) } else { None });
    let mut actions = vec![
        Action::Apply { except: Vec::from_iter(except) },
        Action::Wait { objects: deployments.iter().map(|one| ObjectRef::of(one)).collect() },
    ];
    actions.extend(sets.iter().map(|set| {
        let (name, count) = (text(set, "/metadata/name"), set["spec"]["replicas"].as_u64().unwrap_or(1));
        let pods = (0..count).map(|ordinal| format!("{name}-{ordinal}")).collect();
        let check = if is_ensemble(set) {
            Some(Check::Ensemble)
        } else {
            job.map(|job| Check::Job { job: Box::new(job.clone()) })
        };
        Action::ReplacePods { stateful_set: name.to_owned(), pods, check }
    }));
    actions.extend(job.cloned());
    (actions, restarts)
}

/// Returns the stage in which the pods change hands. `shared` names the objects that both sides have.
fn replace_pods(release: &Release, state: &State, shared: Vec<ObjectRef>, request: &Request) -> Step {
    let (comparison, risks) = settings::compare(&properties(release), state, request.accepted);
    let workloads: Vec<Value> =
        release.workloads().filter(|one| shared.contains(&ObjectRef::of(one))).cloned().collect();
    let restarts = roll(&Vec::from_iter(&workloads), None).1;
    let adopt = adopt(shared, workloads.iter().map(|one| (ObjectRef::of(one), fingerprint(one))).collect());
    let list = move |folder: &str, objects: &[Object]| {
        let check = actions::run_jobs(folder, objects, |_| true);
        [&check[..], &adopt, &roll(&Vec::from_iter(&workloads), check.first()).0].concat()
    };
    Step {
        task: state.values.kafka.enabled.then_some(Task::Compare(comparison)),
        actions: Actions::Listed(Box::new(list)),
        restarts,
        risks,
        ..Step::new(STAGE, "Replace the pods", "")
    }
}

/// Returns the rollback to the release. `state` has the Job that checks the health of Kafka.
fn way_back(release: &Release, state: &State, shared: &[ObjectRef], here: &str) -> Back {
    if let Some(object) = release.objects.iter().find(|object| has_password(object)) {
        return Back::ByHand(format!(
            "{} has a password, so the plan keeps no copy of the release. Delete the StatefulSets and Deployments with `kubectl \
             delete{here} --cascade=orphan`, and run `helm upgrade` with the chart, its values and `cp-kafka.updateStrategy=OnDelete`. \
             {HELM_4} Then delete one broker after another, each when no partition is under-replicated.",
            ObjectRef::of(object)
        ));
    }
    let as_object = |value: Value| {
        let name = ObjectRef::of(&value);
        Object { template: format!("release/{}-{}.yaml", name.kind, name.name), value }
    };
    let is_replaced = |object: &Value| is_workload(object) && shared.contains(&ObjectRef::of(object));
    // Workloads that the plan has left alone may have changed since.
    let own = || release.objects.iter().filter(|object| is_replaced(object) || !is_workload(object));
    let held = own().map(|object| {
        let mut held = object.clone();
        if object["kind"] == "StatefulSet" {
            held["spec"]["updateStrategy"] = json!({ "type": "OnDelete" });
        }
        as_object(held)
    });
    let is_needed = |object: &Object| {
        let is_read = ["ConfigMap", "ServiceAccount"].contains(&object.kind()) || actions::stage_of(object).is_some();
        is_read && !shared.contains(&ObjectRef::of(&object.value))
    };
    let mixed = held.fold(state.checked.clone().only(is_needed), |checked, object| checked.with(object));
    let folder = "rollback-pods";
    let job = actions::run_jobs(folder, mixed.objects(), |_| true);
    let workloads: Vec<&Value> = own().filter(|object| is_replaced(object)).collect();
    let (roll, restarts) = roll(&workloads, job.first());
    let hand_back = Action::TakeOver {
        objects: workloads.iter().map(|one| ObjectRef::of(one)).collect(),
        revisions: BTreeMap::new(),
    };
    let left = |before: &[Object], after: &[Object]| {
        let names = before.iter().map(|object| ObjectRef::of(&object.value));
        Action::Prune {
            objects: names.filter(|name| !after.iter().any(|one| ObjectRef::of(&one.value) == *name)).collect(),
        }
    };
    let pods = Foreign {
        folder,
        about: "The objects of the release with `OnDelete`, and what cpgen's pods need until they are replaced.",
        actions: [vec![hand_back], roll, vec![left(state.objects(), mixed.objects())]].concat(),
        restarts,
        checked: mixed,
    };
    let whole = own()
        .fold(state.checked.clone().only(|_| false), |checked, object| checked.with(as_object(with_strategy(object))));
    let end = Foreign {
        folder: "rollback-release",
        about: "The objects of the release, as they were.",
        actions: vec![Action::Apply { except: Vec::new() }, left(pods.checked.objects(), whole.objects())],
        restarts: Vec::new(),
        checked: whole,
    };
    Back::ToRelease(vec![pods, end])
}

/// An apply that names no strategy would leave `OnDelete`.
fn with_strategy(object: &Value) -> Value {
    let mut object = object.clone();
    if object["kind"] == "StatefulSet" && object["spec"]["updateStrategy"]["type"].is_null() {
        object["spec"]["updateStrategy"]["type"] = "RollingUpdate".into();
    }
    object
}

fn has_password(value: &Value) -> bool {
    match value {
        Value::String(text) => first_secret(text).is_some(),
        Value::Array(list) => list.iter().any(has_password),
        Value::Object(map) => {
            let variable = value["name"].as_str().zip(value["value"].as_str());
            variable.is_some_and(|(name, text)| looks_secret(&of_variable(name), text))
                || map.values().any(has_password)
        }
        _ => false,
    }
}
