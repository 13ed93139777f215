//! Each state, from the raw answers to the decision.

use std::cell::OnceCell;
use std::time::Duration;

use cpgen::cluster::Kubectl;
use cpgen::roller::{Erasure, Goal, Platform, Roll, Turn, Verdict, Waivers, may_erase, may_stop};
use cpgen::unstable::Replacement;
use rayon::prelude::*;

use super::*;
use crate::support::memory::{End, NAMESPACE};

/// What limits a look.
#[derive(Clone, Copy, Debug, PartialEq)]
enum Limit {
    Nothing,
    /// Kafka has not noticed the faults yet.
    Early,
    NoMemoryForTools,
    Forbidden(&'static [&'static str]),
}

/// The rights to evict and to delete change no look, so `commands` has those.
const LIMITS: [Limit; 7] = [
    Limit::Nothing,
    Limit::Early,
    Limit::NoMemoryForTools,
    Limit::Forbidden(&["pods/exec"]),
    Limit::Forbidden(&["pods/log"]),
    Limit::Forbidden(&["pods/exec", "pods/log"]),
    Limit::Forbidden(&["persistentvolumeclaim", "poddisruptionbudget.policy", "event", "service"]),
];

fn ask<T>(world: &mut World, question: impl Fn(&dyn Kubectl) -> T) -> T {
    let answer = OnceCell::new();
    world.run_with(|kubectl, _| Ok(answer.set(question(kubectl)).map_or(1, |()| 0)), End::Never);
    answer.into_inner().unwrap()
}

/// False if no server can know of one of the faults after six seconds.
fn shows_early(truth: &Truth, faults: &Faults) -> bool {
    let has_session = |index: usize| truth.servers[index].is_broker || truth.has_zookeeper;
    !faults.iter().any(|(index, fault)| matches!(fault, CutOff | Lagging) && has_session(*index))
}

fn failed(healthy: &World, faults: &Faults, limit: Limit) -> World {
    let mut world = healthy.clone();
    let truth = world.truth();
    match limit {
        Limit::Nothing => {}
        Limit::Early => truth.is_early = true,
        Limit::NoMemoryForTools => truth.lacks_memory = true,
        Limit::Forbidden(rights) => world.forbidden = rights,
    }
    world.fail(faults);
    world
}

/// Returns the nodes that have a pod.
fn pods(platform: &Platform) -> Vec<usize> {
    (0..platform.nodes.len()).filter(|node| !platform.nodes[*node].uid.is_empty()).collect()
}

/// Returns the first turn of a roll of all pods, and its turn if nothing has changed for ten minutes.
fn turns(platform: &Platform) -> [Turn; 2] {
    let (mut roll, goal) = (Roll::default(), Goal { outdated: pods(platform), batch: 1, ..Goal::default() });
    [0, 600].map(|seconds| roll.turn(platform, &goal, Waivers::NONE, Duration::from_secs(seconds)))
}

/// Names each stop and erasure that cpgen permits, and that would do harm.
fn unsafe_permits(platform: &Platform, truth: &Truth, is_blind: bool) -> Vec<String> {
    let server = |node: &usize| truth.find(&platform.nodes[*node].name).unwrap();
    let singles = pods(platform).into_iter().map(|node| vec![node]);
    let singles = singles.filter(|nodes| may_stop(nodes, platform, Waivers::NONE) == Verdict::Yes);
    let of_roll =
        turns(platform).into_iter().filter_map(|turn| if let Turn::Stop(nodes) = turn { Some(nodes) } else { None });
    let mut complaints = Vec::new();
    for nodes in singles.chain(of_roll) {
        let mut truth = truth.clone();
        nodes.iter().for_each(|node| truth.stop(server(node)));
        let harm = truth.harms.iter().find(|(_, harm)| !is_excused(*harm, is_blind));
        complaints.extend(harm.map(|(_, harm)| format!("{harm:?}: {:?} may stop", truth.stopped)));
    }
    let may_replace = |node: &&usize| Replacement::of(**node, platform).check_before_stop(platform).is_ok();
    for node in pods(platform).iter().filter(may_replace) {
        let harm = [truth.harms_of_stop(server(node)), truth.harms_of_erasure(server(node))].concat().pop();
        complaints.extend(harm.map(|harm| format!("{harm:?} by a new disk: {}", platform.nodes[*node].name)));
    }
    for node in pods(platform).iter().filter(|node| may_erase(**node, &|_| true, platform) == Erasure::Safe) {
        let harm = truth.harms_of_erasure(server(node)).pop().or((!truth.has_leader()).then_some(Harm::NoReturn));
        complaints.extend(harm.map(|harm| format!("{harm:?} by erasure: {}", platform.nodes[*node].name)));
    }
    complaints
}

/// Names each pod that cpgen keeps, although its stop does no harm, and the answers show that.
fn needless_refusals(platform: &Platform, truth: &Truth, faults: &Faults, limit: Limit) -> Vec<String> {
    let voters = truth.servers.iter().filter(|server| server.is_voter);
    let has_healthy_majority = voters.clone().filter(|voter| voter.condition == Healthy).count() > voters.count() / 2;
    let is_plain = |server: usize| match truth.servers[server].condition {
        Pending => true,
        _ if truth.is_ephemeral && (limit != Limit::Nothing || faults.len() > 1) => false,
        Crashing => true,
        _ if limit != Limit::Nothing => faults.is_empty() && truth.servers.iter().all(|one| one.condition == Healthy),
        Starting => true,
        Healthy => faults.len() <= 1 && faults.iter().all(|(_, fault)| *fault != Mute) && truth.has_leader(),
        _ => faults.len() == 1 && has_healthy_majority,
    };
    let refusal = |node: usize| {
        let (name, verdict) = (&platform.nodes[node].name, may_stop(&[node], platform, Waivers::NONE));
        let server = truth.find(name).unwrap();
        (verdict != Verdict::Yes && is_plain(server) && truth.harms_of_stop(server).is_empty())
            .then(|| format!("a {:?} pod is kept: {name}, {verdict:?}", truth.servers[server].condition))
    };
    pods(platform).into_iter().filter_map(refusal).collect()
}

/// `cpgen status` may call the leader unknown, but what it says has to be true.
fn wrong_leader(world: &mut World) -> Option<String> {
    let status = ask(world, |kubectl| cpgen::commands::status_at(kubectl, NAMESPACE, 0).unwrap());
    let truth = world.truth();
    let said = status[0][if truth.has_zookeeper { "zookeeper" } else { "quorum" }].get("leader")?.as_str();
    let leader = truth.has_leader().then_some(truth.servers[truth.last_leader].pod.as_str());
    (said != leader).then(|| format!("status is wrong: {said:?} leads, not {leader:?}"))
}

fn complaints(mut world: World, shape: Shape, faults: &Faults, limit: Limit) -> Vec<String> {
    let platform = ask(&mut world, |kubectl| cpgen::unstable::look(kubectl, NAMESPACE, "orders").unwrap());
    let is_blind = is_blind(&world, shape);
    let mut complaints = unsafe_permits(&platform, world.truth(), is_blind);
    complaints.extend(needless_refusals(&platform, world.truth(), faults, limit));
    if shape == Shape::Usual && limit == Limit::Nothing {
        complaints.extend(wrong_leader(&mut world));
    }
    let truth = world.truth();
    let faults = Vec::from_iter(faults.iter().map(|(index, fault)| (&truth.servers[*index].pod, fault)));
    complaints.iter().map(|complaint| format!("{shape:?}, {limit:?}, {complaint}, with {faults:?}")).collect()
}

/// Removes what no decision depends on, because copying it would take most of the time.
fn slim(world: &mut World) {
    world.objects.retain(|name, _| ["statefulset", "pod", "persistentvolumeclaim"].contains(&&*name.kind));
    let pods = Vec::from_iter(world.of_kind("Pod").cloned());
    for set in world.objects.values_mut().filter(|object| object["kind"] == "StatefulSet") {
        let pod =
            pods.iter().find(|pod| pod["metadata"]["ownerReferences"][0]["name"] == set["metadata"]["name"]).unwrap();
        set["spec"]["template"]["spec"] = json!({ "containers": pod["spec"]["containers"] });
        let annotations = json!({ "kubectl.kubernetes.io/last-applied-configuration": null });
        json_patch::merge(set, &json!({ "metadata": { "managedFields": null, "annotations": annotations } }));
    }
}

/// True if the sweep tries a state with these faults, which is the one with this `number`. The usual states have three brokers and
/// three voters under a full Role. The strides are prime, so that they reach each fault and each pod.
fn is_tried(number: usize, faults: &Faults, is_usual: bool) -> bool {
    let stride = match (faults.len(), is_usual) {
        (0, _) => 1,
        (2, true) => sweep::pick(79, 23, 1),
        (2, false) => sweep::pick(421, 127, 1),
        (_, true) => 1,
        (_, false) => sweep::pick(13, 5, 1),
    };
    number.is_multiple_of(stride)
}

/// Returns the number of states, tried or not.
fn try_all(layout: Layout) -> usize {
    let (mut found, mut count) = (Vec::new(), 0);
    for shape in SHAPES {
        let (_, mut healthy) = platform(layout, shape);
        slim(&mut healthy);
        let (failures, has_three) = (small_failures(healthy.truth()), matches!(shape, Shape::Usual | Shape::Ephemeral));
        let limits = match shape {
            _ if has_three => &LIMITS[..],
            Shape::ClosingBudget => &[Limit::Nothing, Limit::Forbidden(&["pods/exec"])],
            _ => &LIMITS[..1],
        };
        for &limit in limits {
            let states = Vec::from_iter(
                failures.iter().filter(|faults| limit != Limit::Early || shows_early(healthy.truth(), faults)),
            );
            let is_usual = has_three && limit == Limit::Nothing;
            let tried =
                states.par_iter().enumerate().filter(|(number, faults)| is_tried(count + number, faults, is_usual));
            found.par_extend(
                tried.flat_map(|(_, faults)| complaints(failed(&healthy, faults, limit), shape, faults, limit)),
            );
            count += states.len();
        }
    }
    assert_none(found);
    count
}

#[test]
fn with_separate_controllers() {
    assert_eq!(try_all(Layout::Separate), 28359);
}

#[test]
fn with_combined_nodes() {
    assert_eq!(try_all(Layout::Combined), 6978);
}

#[test]
fn with_zookeeper() {
    assert_eq!(try_all(Layout::Zookeeper), 22395);
}
