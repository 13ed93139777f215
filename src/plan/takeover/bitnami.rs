//! A release of Bitnami's chart. Its nodes have KRaft, and scripts hide some of their settings.

use kube_verdict::pod::items;
use kube_verdict::source::{Finding, Findings};
use serde_json::{Value, json};

use super::{HELM_4, START, TITLE, adopt, careful, finish, is_in_the_way, overlap, settings};
use crate::manifest::{Object, ObjectRef};
use crate::model::part::format::in_namespace;
use crate::model::part::listener::Listener;
use crate::model::task::Task;
use crate::plan::draft::{Draft, PLAIN, State, Style};
use crate::plan::format::{Action, Restart, revision};
use crate::plan::kind::listeners::serves;
use crate::plan::step::{Actions, Back, Step};
use crate::plan::{Request, Side, UNPLANNABLE, Written, actions, only};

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
    pub properties: settings::OfStatefulSets,
}

const REPLACE: &str = "A Job checks that all replicas are in sync, and that the new pods will get the security, retention and durability \
                       with which the brokers run. Then one pod after another is replaced, each when the one before has caught up. \
                       A node that does not find its `meta.properties` refuses to start.";

pub(crate) fn takeover(release: &Release, new: &Side, request: &Request) -> Result<Written, Findings> {
    let mut draft = Draft::new(&release.values, new, request, Style::Change)?;
    check_identity(&draft, release)?;
    check_access(&draft, release)?;
    draft.start_from(release.objects.clone(), Step::new("release", "", START));
    let target = draft.target.clone();
    let here = in_namespace(target.platform.namespace.as_deref());
    let sets: Vec<&str> = target.platform.cluster.pools.iter().map(|pool| pool.stateful_set.as_str()).collect();
    let back = format!(
        "Run `kubectl delete statefulset{here} {} --cascade=orphan`, and then `helm upgrade` with the chart and the values of the \
         release. {HELM_4} Helm replaces the new pods one at a time.",
        sets.join(" ")
    );

    let mut careful = careful(&target);
    careful.set(&["kafka", "formatDisks"], false);
    let middle = State::of(careful.clone(), PLAIN, request, &mut Findings::default())?;
    let taken_first = overlap(&release.objects, middle.checked.objects()).0;
    let step = replace_pods(release, &middle, taken_first.clone(), request);
    draft.push(Step { back: Back::ByHand(back.clone()), ..step }, careful)?;

    let (mut untaken, mut left) = overlap(&release.objects, target.checked.objects());
    untaken.retain(|name| !taken_first.contains(name));
    left.retain(is_in_the_way);
    let unused = release.objects.iter().filter(|object| left.contains(&ObjectRef::of(object))).collect();
    draft.push(Step { back: Back::ByHand(back), ..finish(&release.name, &here, untaken, unused) }, new.clone())?;
    draft.finish(
        TITLE,
        "PVCs, node ids, the cluster id, addresses and passwords stay. Stop whatever syncs the release first.",
    )
}

/// Returns the stage in which the pods change hands. `shared` names the objects that both sides have.
fn replace_pods(release: &Release, state: &State, shared: Vec<ObjectRef>, request: &Request) -> Step {
    let (comparison, risks) = settings::compare(&release.properties, state, request.accepted);
    let task = Task::Compare(comparison);
    let sets = release.objects.iter().filter(|object| object["kind"] == "StatefulSet");
    let mut change = adopt(shared, sets.map(|set| (ObjectRef::of(set), revision(set))).collect());
    change.push(Action::Apply { except: vec![task.name().to_owned()] });
    let mut pools: Vec<_> = state.platform.cluster.pools.iter().collect();
    pools.sort_by_key(|pool| !pool.roles.is_controller);
    let mut restarts = Vec::new();
    for pool in pools {
        let (name, count) = (pool.stateful_set.clone(), pool.nodes.len());
        let pods = (0..count).map(|ordinal| format!("{name}-{ordinal}")).collect();
        restarts.push(Restart { workload: name.clone(), course: format!("{count} pods, one at a time") });
        change.push(Action::ReplacePods { stateful_set: name, pods, check: None });
    }
    let between_checks = move |folder: &str, objects: &[Object]| {
        let check = actions::run_jobs(folder, objects, |_| true);
        [&check[..], &change, &check].concat()
    };
    Step {
        task: Some(task),
        actions: Actions::Listed(Box::new(between_checks)),
        restarts,
        risks,
        // `diff` cannot see what the chart's scripts set. `check_identity` and `settings` compare that.
        handles: |risk| risk.object.kind == "StatefulSet",
        ..Step::new("take-over", "Replace the pods", REPLACE)
    }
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
        Err(only(Finding::error(UNPLANNABLE, ObjectRef::of(object).to_string(), sentence, fix)))
    };
    let kind = |service: &Value| service["spec"]["type"].as_str().unwrap_or("ClusterIP").to_owned();
    for old in &release.objects {
        let new = draft.target.checked.objects().iter().find(|new| ObjectRef::of(&new.value) == ObjectRef::of(old));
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
