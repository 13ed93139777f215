//! A release of another chart becomes a platform, with its PVCs and addresses. It has no values to edit, so this plan has
//! no [`super::draft::Draft`].

use std::rc::Rc;

use indexmap::IndexMap;
use kube_verdict::pod::items;
use kube_verdict::source::{Finding, Findings};
use serde_json::{Value, json};

use super::draft::{Draft, State, Style, checksum};
use super::edge::{Transition, name_of, of_id};
use super::format::{Action, Edge, FORMAT, Plan, Restart, Risk, Rollback, Stage, revision};
use super::kind::listeners::serves;
use super::page::in_namespace;
use super::{Folder, Request, Side, UNPLANNABLE, Written, actions, edit, only};
use crate::manifest::Object;
use crate::model::part::listener::Listener;
use crate::model::task::{Planned, Task};

const FOLDERS: [&str; 3] = ["00-release", "01-take-over", "02-finish"];

/// What runs.
pub(crate) struct Release {
    /// Its name in `helm list`.
    pub name: String,
    /// Its objects, without Secrets.
    pub objects: Vec<Value>,
    /// The values that the importer makes of them.
    pub values: Side,
    /// The listeners whose addresses the pods find at their start.
    pub exposed: Vec<String>,
}

pub(crate) fn takeover(release: &Release, new: &Side, request: &Request) -> Result<Written, Findings> {
    let draft = Draft::new(&release.values, new, request, Style::Change)?;
    check_identity(&draft, release)?;
    check_access(&draft, release)?;
    let target = Rc::clone(&draft.target);
    let mut careful = new.clone();
    careful.set(&["kafka", "formatDisks"], false);
    // The old pods lack the label by which a NetworkPolicy knows the platform.
    careful.set(&["security", "networkPolicies"], false);
    for section in ["kafka", "kraft"] {
        careful.set(&[section, "rollout", "strategy"], "OnDelete");
        careful.set(&[section, "networkPolicy", "enabled"], false);
    }
    let planned = Planned { stage: "take-over", task: Some(&Task::Health) };
    let middle = State::of(careful, planned, request, &mut Findings::default())?;
    let namespace = target.platform.namespace.clone();
    let here = in_namespace(namespace.as_deref());
    let transition = |old: Vec<Value>, new| {
        Transition::new(
            old.into_iter(),
            new,
            namespace.as_deref().unwrap_or("default"),
            target.platform.kubernetes_minor,
        )
    };
    let first = take_over(release, &middle, &transition(release.objects.clone(), middle.checked.objects()));
    let rendered = middle.checked.objects().iter().map(|object| object.value.clone()).collect();
    let mut last =
        transition(rendered, target.checked.objects()).edge(FOLDERS[2], true, &|_| false, request.accepted)?;
    let (shared, left) = overlap(release, target.checked.objects());
    let earlier = overlap(release, middle.checked.objects()).0;
    let objects = shared.into_iter().filter(|name| !earlier.contains(name)).collect();
    last.actions.insert(0, Action::TakeOver { objects, revisions: Default::default() });
    // A pod with two disruption budgets cannot be evicted, and the old policies close the ports of agents.
    let is_in_the_way = |name: &String| name.starts_with("poddisruptionbudget.") || name.starts_with("networkpolicy.");
    last.actions.push(Action::Delete { objects: left.into_iter().filter(is_in_the_way).collect() });

    let sets: Vec<&str> = middle.platform.cluster.pools.iter().map(|pool| pool.stateful_set.as_str()).collect();
    let back = format!(
        "Run `kubectl delete statefulset{here} {} --cascade=orphan`, and then `helm upgrade` with the chart and the values of the \
         release. It replaces the new pods one at a time.",
        sets.join(" ")
    );
    let abouts = [
        "The release before the first stage. Its manifests are Helm's, so this folder has none.".to_owned(),
        "A Job checks that all replicas are in sync. Then one pod after another is replaced, each when the one before has caught up. \
         A node that does not find its `meta.properties` refuses to start."
            .to_owned(),
        format!(
            "The StatefulSets get rolling updates, and the NetworkPolicies and the disruption budget are cpgen's. **Then make Helm \
             forget the release**, because `helm uninstall` would delete the brokers: `kubectl delete secret{here} -l owner=helm,name={}`",
            release.name
        ),
    ];
    let overlay = |old: &Side, new: &Side| edit::overlay(&old.tree.to_json(), &new.tree.to_json()).unwrap_or_default();
    let stage = |title: &str, about: &String, values, edge| Stage {
        title: title.to_owned(),
        about: about.clone(),
        values,
        moves_data: false,
        is_drill: false,
        edge,
        rollback: Rollback::Replan { note: back.clone() },
    };
    let stages = vec![
        stage("Replace the pods", &abouts[1], Value::Null, first),
        stage("Finish", &abouts[2], overlay(&middle.side, new), last),
    ];
    let nothing = target.checked.clone().only(|_| false);
    let states = [(new.clone(), nothing), (middle.side, middle.checked), (new.clone(), target.checked.clone())];
    let folder = |((side, checked), about)| Folder { side, checked, about, then: String::new() };
    let folders: IndexMap<String, Folder> =
        FOLDERS.map(str::to_owned).into_iter().zip(states.into_iter().zip(abouts).map(folder)).collect();
    let (id, title, platform) = (checksum(&folders), "Take over a release".to_owned(), target.platform.name.clone());
    let plan = Plan { format: FORMAT, id, title, platform, namespace, start: FOLDERS[0].to_owned(), stages };
    let about = "PVCs, node ids, the cluster id, addresses and passwords stay. Stop whatever syncs the release first."
        .to_owned();
    Ok(Written { plan, about, folders, warnings: draft.warnings })
}

/// Returns the names of the release's objects that are among `rendered`, and those of the others.
fn overlap(release: &Release, rendered: &[Object]) -> (Vec<String>, Vec<String>) {
    let ours: Vec<String> = rendered.iter().map(|object| name_of(&object.value)).collect();
    release.objects.iter().map(name_of).partition(|name| ours.contains(name))
}

fn take_over(release: &Release, state: &State, transition: &Transition) -> Edge {
    let (folder, objects) = (FOLDERS[1], state.checked.objects());
    let health = actions::run_jobs(folder, objects, |_| true);
    let mut actions = health.clone();
    let sets = release.objects.iter().filter(|object| object["kind"] == "StatefulSet");
    let revisions = sets.map(|set| (name_of(set), revision(set))).collect();
    actions.push(Action::TakeOver { objects: overlap(release, objects).0, revisions });
    actions.push(Action::Apply { except: vec![Task::Health.name().to_owned()] });
    let mut pools: Vec<_> = state.platform.cluster.pools.iter().collect();
    pools.sort_by_key(|pool| !pool.roles.is_controller);
    let mut restarts = Vec::new();
    for pool in pools {
        let (name, count) = (pool.stateful_set.clone(), pool.nodes.len());
        let pods = (0..count).map(|ordinal| format!("{name}-{ordinal}")).collect();
        restarts.push(Restart { workload: name.clone(), course: format!("{count} pods, one at a time") });
        actions.push(Action::ReplacePods { stateful_set: name, pods });
    }
    actions.extend(health);
    // `diff` cannot see what the chart's scripts set. `check_identity` has compared that.
    let risk = |one: &kube_verdict::diff::Risk| Risk {
        rule: one.rule.to_owned(),
        object: of_id(&one.object),
        sentence: one.sentence.clone(),
        handled: one.object.kind == "StatefulSet",
    };
    Edge { folder: folder.to_owned(), actions, restarts, risks: transition.diff.risks.iter().map(risk).collect() }
}

/// Refuses values with which new pods would not find their data, or not get along with old ones.
fn check_identity(draft: &Draft, release: &Release) -> Result<(), Findings> {
    let (old, new) = (&draft.now, &draft.target);
    let refuse = |path: &[&str]| {
        let sentence = format!("`{}` is not as the release has it", path.join("."));
        let fix = "keep what `cpgen import bitnami --in-place` writes, and change it when the takeover is complete";
        Err(draft.refuse(UNPLANNABLE, path, sentence, fix))
    };
    let mut paths = vec![vec!["namespace"], vec!["naming"], vec!["platform", "metadata"], vec!["platform", "edition"]];
    paths.extend(["clusterId", "quorum", "listener", "metadataVersion"].map(|key| vec!["kraft", key]));
    paths.extend(["enabled", "interBrokerListener", "authorization"].map(|key| vec!["kafka", key]));
    for pool in old.platform.cluster.pools.iter().chain(&new.platform.cluster.pools) {
        paths.extend(["replicas", "nodeIds", "roles", "storage"].map(|key| pool.path(&[key])));
    }
    let [before, after] = [old, new].map(|state| json!(state.values));
    let at = |values: &Value, path: &[&str]| path.iter().fold(values, |inner, key| &inner[key]).clone();
    if let Some(path) = paths.iter().find(|path| at(&before, path) != at(&after, path)) {
        return refuse(path);
    }
    if new.kafka_version().minor() < old.kafka_version().minor() {
        return refuse(&["platform", "version"]);
    }
    let inside = |listener: &Listener| Listener { expose: Default::default(), ..listener.clone() };
    for (section, theirs, ours) in [
        ("kafka", &old.values.kafka.listeners, &new.values.kafka.listeners),
        ("kraft", &old.values.kraft.listeners, &new.values.kraft.listeners),
    ] {
        let is_kept =
            |name: &&String| theirs.get(*name).zip(ours.get(*name)).is_some_and(|(old, new)| serves(old, &inside(new)));
        if let Some(name) = theirs.keys().chain(ours.keys()).find(|name| !is_kept(name)) {
            return refuse(&[section, "listeners", name]);
        }
    }
    let kafka = &new.values.kafka;
    for name in &release.exposed {
        let has_address =
            |id: u32| kafka.brokers.get(&id.to_string()).is_some_and(|broker| broker.advertise.contains_key(name));
        let is_exposed = kafka.listeners.get(name).is_some_and(|listener| !listener.expose.ways().is_empty());
        if !is_exposed && !new.platform.cluster.brokers().all(|node| has_address(node.id)) {
            let sentence = "the old pods find the address of this listener at their start, and the new ones would advertise another one";
            let fix = format!(
                "set kafka.brokers.ID.advertise.{name} of each broker to the host and port that clients dial now"
            );
            return Err(draft.refuse(UNPLANNABLE, &["kafka", "listeners", name], sentence, fix));
        }
    }
    Ok(())
}

/// Refuses values that would take an address from clients, or let more of them in.
fn check_access(draft: &Draft, release: &Release) -> Result<(), Findings> {
    let refuse = |object: &Value, sentence: &str, fix: &str| {
        Err(only(Finding::error(UNPLANNABLE, name_of(object), sentence, fix)))
    };
    let kind = |service: &Value| service["spec"]["type"].as_str().unwrap_or("ClusterIP").to_owned();
    for old in &release.objects {
        let new = draft.target.checked.objects().iter().find(|new| name_of(&new.value) == name_of(old));
        if old["kind"] == "Service" && new.is_some_and(|new| kind(&new.value) != kind(old)) {
            return refuse(
                old,
                "this Service would get another type, and lose its address",
                "keep its `spec.type` with `patches`",
            );
        }
        let is_limiting = |rule: &Value| items(rule, "from").next().is_some();
        if old["kind"] == "NetworkPolicy"
            && items(&old["spec"], "ingress").any(is_limiting)
            && !draft.target.values.kafka.network_policy.enabled
        {
            return refuse(
                old,
                "this policy keeps clients out, and cpgen's would not",
                "enable kafka.networkPolicy, with its peers in `from`",
            );
        }
    }
    Ok(())
}
