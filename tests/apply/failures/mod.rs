//! Every small failure of a platform. The model knows the truth, and cpgen gets only raw answers.
//!
//! `decisions` takes each state from the answers to the decision. `commands` takes a seeded sample through whole commands, and
//! `stories` has single cases with their messages. `recorded` compares the model with real servers.

mod classes;
mod commands;
mod decisions;
mod new_disks;
mod recorded;
mod replacing;
mod stories;

use serde::Deserialize;
use serde_json::{Value, json};

use super::lab::Lab;
use crate::support::memory::World;
use crate::support::memory::truth::Condition::{self, *};
use crate::support::memory::truth::{Harm, Server, Truth};
use crate::support::platform::merged;
use crate::support::sweep;

const FAULTS: [Condition; 10] = [Pending, Crashing, Frozen, Lost, CutOff, Lagging, Recovering, Starting, Missing, Mute];
const LAYOUTS: [Layout; 3] = [Layout::Separate, Layout::Combined, Layout::Zookeeper];

/// Indexes of servers, each with its condition.
type Faults = Vec<(usize, Condition)>;

#[derive(Clone, Copy, Debug, Deserialize, PartialEq)]
#[serde(rename_all = "lowercase")]
enum Layout {
    Separate,
    Combined,
    Zookeeper,
}

/// How a platform differs from three brokers and three voters with PVCs.
#[derive(Clone, Copy, Debug, PartialEq)]
enum Shape {
    Usual,
    Ephemeral,
    OneVoter,
    FiveVoters,
    /// Somebody has scaled five voters to three.
    ScaledByHand,
    /// A broker without a pod leads a partition at min ISR, which broker 0 follows.
    OutsideBrokers,
    ClosingBudget,
}

const SHAPES: [Shape; 7] = [
    Shape::Usual,
    Shape::Ephemeral,
    Shape::OneVoter,
    Shape::FiveVoters,
    Shape::ScaledByHand,
    Shape::OutsideBrokers,
    Shape::ClosingBudget,
];

impl Layout {
    /// The section of the voters, which is also the name of their component.
    fn voters(self) -> &'static str {
        match self {
            Layout::Separate => "kraft",
            Layout::Combined => "kafka",
            Layout::Zookeeper => "zookeeper",
        }
    }

    fn values(self, shape: Shape) -> Value {
        let mut values = match self {
            Layout::Separate => json!({}),
            Layout::Combined => {
                json!({ "kafka": { "roles": ["broker", "controller"] }, "kraft": { "replicas": null } })
            }
            Layout::Zookeeper => json!({ "platform": { "version": "7.9.2", "metadata": "zookeeper" }, "kraft": null }),
        };
        values[self.voters()]["replicas"] = json!(match shape {
            Shape::OneVoter => 1,
            Shape::FiveVoters | Shape::ScaledByHand => 5,
            _ => 3,
        });
        if shape == Shape::ClosingBudget {
            values["kafka"]["rollGate"]["closeBudget"] = true.into();
        }
        let disks = [("kafka", "disk0"), ("kraft", "metadata"), ("zookeeper", "data"), ("zookeeper", "log")];
        for (section, disk) in disks {
            if shape == Shape::Ephemeral && ["kafka", self.voters()].contains(&section) {
                values[section]["storage"][disk] = json!({ "ephemeral": true });
            }
        }
        values
    }
}

fn platform(layout: Layout, shape: Shape) -> (Lab, World) {
    platform_with(layout, shape, &json!({}))
}

/// Installs `old.yaml`. `brokers.yaml` and `voters.yaml` restart those, and `all.yaml` both. With `crashing.yaml` and
/// `starting.yaml`, all of them come back in that condition.
fn platform_with(layout: Layout, shape: Shape, overlay: &Value) -> (Lab, World) {
    let old = merged(&layout.values(shape), overlay);
    let annotated = |sections: &[&str], fault: &str| {
        let mut values = old.clone();
        sections.iter().for_each(|section| values[section]["podAnnotations"]["fault"] = fault.into());
        values
    };
    let all = ["kafka", layout.voters()];
    let lab = Lab::new(&[
        ("brokers", annotated(&all[..1], "none")),
        ("voters", annotated(&all[1..], "none")),
        ("all", annotated(&all, "none")),
        ("crashing", annotated(&all, "crashing")),
        ("starting", annotated(&all, "starting")),
        ("old", old.clone()),
    ]);
    let mut world = lab.answering("old");
    let mut truth = Truth::of_pods(&world);
    truth.closes_budget = shape == Shape::ClosingBudget;
    let brokers = truth.servers.iter().filter(|server| server.is_broker).count();
    for first in 0..brokers {
        let replicas = Vec::from_iter((first..first + brokers.min(3)).map(|broker| broker % brokers));
        truth.add_partition("orders", &replicas, brokers.min(2));
    }
    let count = truth.servers.len();
    if shape == Shape::OutsideBrokers {
        truth.servers.extend([Server::outside(50, Healthy), Server::outside(51, Lagging)]);
        truth.add_partition("shared", &[count, count + 1, 0], 2);
    }
    world.truth = Some(truth);
    world.settle();
    if shape == Shape::ScaledByHand {
        world.edit(&format!("statefulset.apps/orders-{}", layout.voters()), |set| set["spec"]["replicas"] = 3.into());
        world.settle();
        world.truth().stopped.clear();
        world.truth().harms.clear();
    }
    (lab, world)
}

/// Returns no fault, each fault of one or two pods, and each fault of all brokers or all voters.
fn small_failures(truth: &Truth) -> Vec<Faults> {
    let is_possible = |(index, fault): &(usize, Condition)| {
        let server = &truth.servers[*index];
        // ZooKeeper answers `srvr` on its port for clients, and drops a follower that lags.
        let fits =
            server.is_broker || *fault != Recovering && !(truth.has_zookeeper && matches!(fault, Mute | Lagging));
        fits && !server.pod.is_empty() && server.condition == Healthy
    };
    let singles = (0..truth.servers.len()).flat_map(|index| FAULTS.map(|fault| (index, fault)));
    let singles = Vec::from_iter(singles.filter(is_possible));
    let mut all = vec![Vec::new()];
    for first in &singles {
        all.push(vec![*first]);
        all.extend(singles.iter().filter(|second| first.0 < second.0).map(|second| vec![*first, *second]));
    }
    for (fault, of_brokers) in FAULTS.into_iter().flat_map(|fault| [(fault, true), (fault, false)]) {
        let is_hit = |single: &(usize, Condition)| single.1 == fault && truth.servers[single.0].is_broker == of_brokers;
        all.extend(Some(Vec::from_iter(singles.iter().copied().filter(is_hit))).filter(|faults| faults.len() > 2));
    }
    all
}

/// True if the Role rules the questions to Kafka out, and the probes hide a fault. The run says `not checked` then.
fn is_blind(world: &World, shape: Shape) -> bool {
    let truth = world.truth.as_ref().unwrap();
    let is_hidden = |server: &Server| !matches!(server.condition, Healthy | Mute) && truth.is_ready(server);
    world.forbidden.contains(&"pods/exec") && (shape == Shape::ScaledByHand || truth.servers.iter().any(is_hidden))
}

/// A broker that recovers its logs is never Ready, so no probe hides that.
fn is_excused(harm: Harm, is_blind: bool) -> bool {
    is_blind && harm != Harm::InterruptedRecovery
}

/// Fails with the number of the complaints of each kind, and the first ones. A kind is the text before the first colon.
#[track_caller]
fn assert_none(mut complaints: Vec<String>) {
    let kind = |complaint: &String| complaint.split(':').next().unwrap().to_owned();
    complaints.sort_by_cached_key(kind);
    let kinds = complaints.chunk_by(|one, other| kind(one) == kind(other));
    let report =
        Vec::from_iter(kinds.map(|same| format!("{} times {}", same.len(), same[..same.len().min(2)].join("\n    "))));
    assert!(report.is_empty(), "{}", report.join("\n"));
}
