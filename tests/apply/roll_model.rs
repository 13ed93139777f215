//! The roller against a seeded model of partitions, ISRs and a quorum, whose nodes lag, hang and die at any step.

use std::collections::BTreeSet;
use std::time::Duration;

use cpgen::roller::{
    Goal, Node, Partition, Partitions, Platform, Process, Quorum, Roll, Turn, Verdict, Vote, Waivers, may_stop,
};

use super::histories::Dice;

#[derive(Clone, Copy, Debug, PartialEq)]
enum State {
    Healthy,
    Lags,
    Hangs,
    /// It serves, and does not answer.
    Mute,
    /// A drain has evicted it, and it still serves.
    Drained,
    Dead,
    Recovers,
}
use State::*;

/// Kafka takes so many steps to notice a fault.
const DETECTION: usize = 2;
/// Only a restart ends a state that lasts so long.
const FOR_GOOD: usize = usize::MAX;

#[derive(Clone, Debug)]
struct Server {
    is_broker: bool,
    is_voter: bool,
    state: State,
    age: usize,
    lifetime: usize,
    restarts: usize,
}

struct Model {
    servers: Vec<Server>,
    partitions: Vec<Partition>,
    leader: Option<usize>,
    is_ephemeral: bool,
    dice: Dice,
}

impl Server {
    fn enter(&mut self, state: State, lifetime: usize) {
        (self.state, self.age, self.lifetime) = (state, 0, lifetime);
    }

    fn keeps_up(&self) -> bool {
        matches!(self.state, Healthy | Mute | Drained)
    }
}

impl Model {
    /// Brokers come first. The voters are the first of them, or further servers.
    fn new(brokers: usize, voters: usize, is_combined: bool, dice: Dice) -> Model {
        let server = |number| Server {
            is_broker: number < brokers,
            is_voter: if is_combined { number < voters } else { number >= brokers },
            state: Healthy,
            age: 0,
            lifetime: FOR_GOOD,
            restarts: 0,
        };
        let servers = (0..if is_combined { brokers } else { brokers + voters }).map(server).collect();
        Model { servers, partitions: Vec::new(), leader: None, is_ephemeral: false, dice }
    }

    fn add_partition(&mut self, replicas: Vec<usize>, min_in_sync: usize) {
        let name = format!("t-{}", self.partitions.len());
        self.partitions.push(Partition { name, in_sync: replicas.clone(), replicas, min_in_sync });
    }

    fn voters(&self) -> Vec<usize> {
        (0..self.servers.len()).filter(|server| self.servers[*server].is_voter).collect()
    }

    fn step(&mut self) {
        for server in &mut self.servers {
            server.age += 1;
            match server.state {
                _ if server.age < server.lifetime => {}
                Drained => {
                    server.restarts += 1;
                    server.enter(Dead, 3);
                }
                Dead => server.enter(Recovers, 1 + self.dice.below(6)),
                Recovers | Hangs => server.enter(Lags, 1 + self.dice.below(4)),
                _ => server.enter(Healthy, FOR_GOOD),
            }
        }
        let voting = Vec::from_iter(self.voters().into_iter().filter(|voter| self.servers[*voter].keeps_up()));
        if voting.len() * 2 <= self.voters().len() {
            self.leader = None;
            return;
        }
        self.leader =
            self.leader.filter(|leader| voting.contains(leader)).or(Some(voting[self.dice.below(voting.len())]));
        for partition in &mut self.partitions {
            let is_in_sync = |replica: &usize| {
                let server = &self.servers[*replica];
                server.keeps_up() || server.age < DETECTION && partition.in_sync.contains(replica)
            };
            partition.in_sync = partition.replicas.iter().copied().filter(is_in_sync).collect();
        }
    }

    fn is_in_an_isr(&self, server: usize) -> bool {
        self.partitions.iter().any(|partition| partition.in_sync.contains(&server))
    }

    fn platform(&self) -> Platform {
        let node = |(number, server): (usize, &Server)| {
            let vote = match self.leader {
                _ if !server.is_voter || server.state == Recovers => Vote::None,
                None => Vote::Leaderless,
                Some(_) if server.keeps_up() => Vote::CaughtUp,
                Some(_) => Vote::Behind,
            };
            let is_fenced = server.is_broker && server.state == Hangs && !self.is_in_an_isr(number);
            Node {
                name: format!("node-{number}"),
                uid: format!("{number}.{}", server.restarts),
                workload: if server.is_broker { "kafka" } else { "kraft" }.to_owned(),
                is_broker: server.is_broker,
                quorum: server.is_voter.then_some(Quorum::Kraft),
                is_leader: self.leader == Some(number) && server.state != Mute,
                process: match server.state {
                    Dead => Process::Down,
                    Hangs | Mute => Process::Silent { reason: "late".to_owned(), has_timed_out: true, is_fenced },
                    state => Process::Answers { serves_partitions: server.is_broker && state != Recovers, vote },
                },
                is_ready: !matches!(server.state, Dead | Recovers),
                is_stopping: server.state == Drained,
                recovers_logs: server.state == Recovers,
                has_ephemeral_data: self.is_ephemeral && server.is_broker,
                ..Node::default()
            }
        };
        Platform {
            nodes: self.servers.iter().enumerate().map(node).collect(),
            partitions: Partitions::Listed(self.partitions.clone()),
            under_replicated: self.partitions.iter().filter(|one| one.in_sync != one.replicas).count() as u64,
            lacks_controller: self.leader.is_none(),
        }
    }

    /// Returns the rule that this stop breaks, by the true state of the servers.
    fn broken_rule(&self, pods: &[usize]) -> Option<String> {
        let state = |server: &usize| self.servers[*server].state;
        let is_alive = |server: &&usize| matches!(state(server), Healthy | Mute | Lags);
        if pods.iter().any(|pod| state(pod) == Recovers) {
            return Some("a pod recovers its logs".to_owned());
        }
        for Partition { name, replicas, in_sync, min_in_sync } in &self.partitions {
            let (lost, left): (Vec<usize>, Vec<usize>) =
                in_sync.iter().filter(is_alive).partition(|one| pods.contains(one));
            if self.is_ephemeral && left.is_empty() && replicas.iter().any(|one| pods.contains(one)) {
                return Some(format!("{name} loses its only copy"));
            }
            // Without a quorum, nothing can tell a mute combined node from one that hangs.
            let is_excused =
                self.leader.is_none() && lost.iter().all(|pod| state(pod) == Mute && self.servers[*pod].is_voter);
            if !is_excused && (lost.len() > 1 || lost.len() == 1 && left.len() < (*min_in_sync).min(replicas.len() - 1))
            {
                return Some(format!("{name} loses {lost:?}, and keeps {left:?}"));
            }
        }
        let voting = self.voters().into_iter().filter(|voter| matches!(state(voter), Healthy | Mute));
        let (lost, left): (Vec<usize>, Vec<usize>) = voting.partition(|voter| pods.contains(voter));
        let needed = (self.voters().len() / 2 + 1).min(self.voters().len() - 1);
        let breaks = self.leader.is_some() && (lost.len() > 1 || lost.len() == 1 && left.len() < needed);
        breaks.then(|| format!("the quorum loses {lost:?}, and keeps {left:?}"))
    }

    /// Restarts every server, with faults and kills in the first steps. Returns the batches.
    fn roll(&mut self, batch: usize, faulty_steps: usize, story: &str) -> Vec<Vec<usize>> {
        let (mut roll, mut batches) = (Roll::default(), Vec::new());
        for step in 0..faulty_steps + 1000 {
            if step < faulty_steps && self.dice.below(4) == 0 {
                let (victim, fault) =
                    (self.dice.below(self.servers.len()), [Lags, Hangs, Mute, Drained, Dead][self.dice.below(5)]);
                if self.servers[victim].state == Healthy {
                    self.servers[victim].enter(fault, 2 + self.dice.below(20));
                }
                if self.dice.below(10) == 0 {
                    roll = Roll::default();
                }
            }
            self.step();
            let is_outdated =
                |server: &usize| self.servers[*server].restarts == 0 && self.servers[*server].state != Drained;
            let (outdated, renewed) = (0..self.servers.len()).partition(is_outdated);
            let (platform, goal) = (self.platform(), Goal { outdated, renewed, batch, ..Goal::default() });
            match roll.turn(&platform, &goal, Waivers::NONE, Duration::from_secs(5 * step as u64)) {
                Turn::Stop(pods) => {
                    assert_eq!(self.broken_rule(&pods), None, "{story}, step {step}: {pods:?} of {:#?}", self.servers);
                    roll.note_stop(&pods, &platform);
                    for pod in &pods {
                        self.servers[*pod].restarts += 1;
                        self.servers[*pod].enter(Dead, 3);
                    }
                    batches.push(pods);
                }
                Turn::Complete => {
                    assert!(self.servers.iter().all(|server| server.restarts > 0), "{story}");
                    return batches;
                }
                Turn::Wait(_) | Turn::Risk(_) => {}
            }
        }
        panic!("{story}: the roll does not end: {:#?}", self.servers);
    }
}

#[test]
fn no_stop_breaks_a_rule_and_each_roll_ends_once_the_faults_do() {
    let mut with_batches = 0;
    for seed in 0..2000 {
        let mut dice = Dice(seed);
        let (brokers, voters, is_combined) = (1 + dice.below(9), [1, 2, 3, 3, 5][dice.below(5)], dice.below(2) == 0);
        let mut model = Model::new(brokers, voters, is_combined, dice);
        for _ in 0..1 + model.dice.below(8) {
            let replicas = BTreeSet::from_iter((0..4).map(|_| model.dice.below(brokers)));
            let min_in_sync = 1 + model.dice.below(3);
            model.add_partition(Vec::from_iter(replicas), min_in_sync);
        }
        model.is_ephemeral = seed % 3 == 0 && voters > 1 && model.partitions.iter().all(|one| one.replicas.len() > 1);
        let batches = model.roll(1 + seed as usize % 4, 150, &format!("seed {seed}"));
        with_batches += usize::from(batches.iter().any(|batch| batch.len() > 1));
    }
    assert!(with_batches > 200, "{with_batches}");
}

#[test]
fn a_repair_gets_through_however_many_nodes_crash_or_hang() {
    for (is_combined, fault, count) in
        [(true, Dead, 3), (true, Dead, 2), (true, Hangs, 1), (true, Hangs, 2), (false, Hangs, 3)]
    {
        let mut model = Model::new(3, 3, is_combined, Dice(1));
        model.add_partition(vec![0, 1, 2], 2);
        model.servers[..count].iter_mut().for_each(|server| server.enter(fault, FOR_GOOD));
        (0..DETECTION).for_each(|_| model.step());
        assert_eq!(model.roll(1, 0, &format!("{count} {fault:?}"))[0], Vec::from_iter(0..count));
    }
}

#[test]
fn a_partition_without_a_spare_replica_still_needs_its_other_replicas() {
    let mut model = Model::new(2, 1, false, Dice(1));
    model.add_partition(vec![0, 1], 2);
    model.step();
    assert_eq!(may_stop(&[0], &model.platform(), Waivers::NONE), Verdict::Yes);
    model.partitions[0].in_sync = vec![0];
    assert!(matches!(may_stop(&[0], &model.platform(), Waivers::NONE), Verdict::Wait(_)));
    assert_eq!(may_stop(&[1], &model.platform(), Waivers::NONE), Verdict::Yes);
}

#[test]
fn ninety_nine_brokers_in_three_racks_need_ten_turns() {
    for (seed, partitions) in [200, 500, 1000, 5000].into_iter().enumerate() {
        let mut model = Model::new(99, 3, false, Dice(seed as u64));
        for _ in 0..partitions {
            let replicas = (0..3).map(|rack| 3 * model.dice.below(33) + rack).collect();
            model.add_partition(replicas, 2);
        }
        model.step();
        let leader = model.leader.unwrap();
        let batches = model.roll(11, 0, "racks");
        assert!(batches[..3].iter().all(|batch| batch[0] >= 99) && batches[2] == [leader], "{batches:?}");
        assert_eq!(batches[3].len(), 1);
        assert!(batches[3..].len() <= 10 && batches.iter().all(|batch| batch.len() <= 11), "{partitions}: {batches:?}");
    }
}
