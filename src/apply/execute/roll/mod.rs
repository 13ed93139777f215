//! Carries out a [`Roll`]. Each turn:
//!
//! 1. While a replaced pod is not Ready, only that pod is read. Asking Kafka takes several calls.
//! 2. It looks at the platform, and the roller decides. If that takes a tool in a broker, and the tool is not due, it decides nothing.
//! 3. Before pods stop, the run notes them for later runs, passes its gate, and sees that no pod has changed since the look.
//!
//! No timer stops a pod. A wait ends the run, and names the acceptance that would lead on. At the end, the preferred leaders are elected.
//!
//! If the nodes are outdated by their PVCs, the same loop also carries out the acts of [`disks`].

mod disks;
mod report;

use std::cell::RefCell;
use std::time::Duration;

use serde_json::Value;

use super::headway::Headway;
use super::hopeless::{Suspects, gave_up};
use super::pods::{Stopper, pods_by_selector};
use super::preconditions::JobSuccess;
use super::wait::{FOLLOW, Look, Poll, RAREST, Waiter};
use super::{mark, trial};
use crate::apply::approval::Approval;
use crate::apply::decide::Checks;
use crate::apply::decide::replacement::{DiskSwap, DiskSwaps};
use crate::apply::decide::rolling::{Targets, need_objection, recovery_objection, unknown_objection};
use crate::apply::look::inventory::label;
use crate::apply::look::trials::is_final_refusal;
use crate::apply::session::Session;
use crate::apply::{Error, Result, listed};
use crate::change::accept::Objection;
use crate::change::risks::RiskName;
use crate::cluster::ObjectRef;
use crate::model::resolved::PLATFORM_LABEL;
use crate::observe::live::{Workload, uid};
use crate::observe::roll::{self, hold, stopped};
use crate::observe::{self, Depth, Fact, Sight, pod};
use crate::roller::{
    self, Act, Goal, Hazard, Member, Node, Obstacle, Pause, Platform, Roll, Verdict, Waivers, may_stop,
};
use disks::DiskProgress;

/// The least time between two looks at Kafka. No watch reports a change of an ISR.
const AGAIN: Duration = Duration::from_secs(3);
/// After so long without progress, it asks Kafka although a replaced pod is still not Ready.
const SLOW_START: Duration = Duration::from_secs(75);
/// How long it waits for an unknown fact, for a renewed certificate, and before it uses the acceptance of a needed pod.
const PATIENCE: Duration = Duration::from_secs(180);

/// Spaces out the starts of Kafka's tools during a wait, because each costs a sick cluster a JVM in one of its brokers.
#[derive(Default)]
struct Backoff {
    /// It begins at zero, because a refused eviction or a plan's Job needs a second look at once.
    interval: Duration,
    due: Duration,
}

impl Backoff {
    fn note_start(&mut self, now: Duration) {
        self.due = now + self.interval;
        self.interval = (self.interval * 2).clamp(Duration::from_secs(20), RAREST);
    }
}

/// What a roll needs from the executor.
pub trait Gates {
    /// Runs the Job that a plan wants before each pod. Returns false if there is none.
    fn run_job(&mut self) -> Result<bool>;
    /// Fails if these pods must not stop for a reason outside Kafka.
    fn pass(&mut self, pods: &[&Value]) -> Result<()>;
    /// Fails unless a node would come back with new disks. Returns false if that cannot be tried yet.
    fn try_node(&mut self, swap: &DiskSwap, is_named: bool, sight: &Sight) -> Result<bool>;
    fn start_throttle(&mut self, pod: &str, swaps: &DiskSwaps) -> Result<()>;
    fn end_throttle(&mut self, swaps: &DiskSwaps) -> Result<()>;
}

/// A pod of a StatefulSet that has to become Ready.
struct Awaited {
    set: ObjectRef,
    name: String,
    /// The UID of the pod that is stopping, if any.
    old_uid: String,
}

pub struct Rolling<'r, 'w, 'a> {
    waiter: &'r Waiter<'w>,
    approval: &'r RefCell<Approval<'a>>,
    checks: &'r Checks,
    targets: &'r Targets,
    stopper: Stopper<'r>,
    roll: Roll,
    goal: Goal,
    progress: RollProgress,
    disks: DiskProgress,
    awaited: Vec<Awaited>,
    /// The UID of the pod for which the plan's Job has just passed.
    vetted: Option<(String, JobSuccess)>,
    /// The last look, and why the roller has paused at it.
    sight: Option<Sight>,
    pause: Option<Pause>,
}

#[derive(Default)]
struct RollProgress {
    headway: Headway,
    /// It grows with each progress.
    steps: u64,
    last_step: Duration,
    last_turn: Duration,
    tools: Backoff,
    unknown_since: Option<Duration>,
    done: u64,
    total: u64,
    estimate: String,
    reason: String,
    /// What the awaited pod does, or why it fails.
    explanation: String,
}

impl<'r, 'w, 'a> Rolling<'r, 'w, 'a> {
    pub fn new(
        waiter: &'r Waiter<'w>,
        approval: &'r RefCell<Approval<'a>>,
        checks: &'r Checks,
        targets: &'r Targets,
    ) -> Self {
        let (roll, goal, progress, awaited, vetted, sight, pause) = Default::default();
        let (stopper, disks) = (Stopper::new(waiter.session, targets), DiskProgress::new(targets));
        Rolling {
            waiter,
            approval,
            checks,
            targets,
            stopper,
            roll,
            goal,
            progress,
            disks,
            awaited,
            vetted,
            sight,
            pause,
        }
    }

    pub fn run(mut self, gates: &mut dyn Gates) -> Result<()> {
        let result = self.take_turns(gates);
        let released = self.release();
        result.and(released)
    }

    fn take_turns(&mut self, gates: &mut dyn Gates) -> Result<()> {
        let (waiter, cluster) = (self.waiter, &self.waiter.session.cluster);
        // The watch keeps the result of a Job that the cluster deletes meanwhile.
        let watched = cluster.query(&["job.batch", "statefulset.apps"]);
        let is_complete = waiter.is_complete_in_time(Some(&watched), |turn| {
            waiter.check_clients(Suspects::OfThisStage)?;
            let again = self.take_turn(turn, gates)?.map(|again| waiter.watchful(again));
            let steps = self.roll.batches as u64 + self.progress.headway.steps;
            if steps > self.progress.steps {
                (self.progress.steps, self.progress.last_step) = (steps, turn.waited);
            }
            self.show(again.is_none());
            Ok(again.map_or(Look::Complete, |again| Look::Waiting { state: steps.to_string(), again }))
        })?;
        if is_complete {
            if let Targets::Disks(swaps) = self.targets {
                gates.end_throttle(swaps)?;
            }
            return self.restore_leaders();
        }
        // A budget may have refused a stop that is noted already.
        self.sight.iter().try_for_each(|sight| self.remember(&self.roll, sight))?;
        Err(self.stall(waiter.session.options.idle_timeout))
    }

    /// Returns the time until the next turn, or `None` at the end.
    fn take_turn(&mut self, turn: Poll, gates: &mut dyn Gates) -> Result<Option<Duration>> {
        let session @ Session { cluster, options, .. } = self.waiter.session;
        let stalled = turn.waited - self.progress.last_step;
        let has_waited = |time: Duration| stalled >= time.min(options.idle_timeout / 2);
        if self.awaits_end_of_server()? {
            return Ok(Some(AGAIN));
        }
        if let Some((set, successor)) = self.unready_set()? {
            let is_hopeless = successor.as_ref().is_some_and(|pod| self.waiter.is_hopeless(pod));
            if turn.explains {
                self.explain(&set, turn)?;
            }
            if !(turn.explains && has_waited(SLOW_START) || self.roll.has_suspects() || is_hopeless) {
                // No watch reports on a StatefulSet of another program, or that a Ready pod has settled.
                let is_watched =
                    label(&set, PLATFORM_LABEL).is_some() && !successor.as_ref().is_some_and(pod::is_ready);
                return Ok(Some(if is_watched { RAREST } else { AGAIN }));
            }
        } else {
            self.progress.explanation.clear();
        }
        let is_stale = session.begin_look();
        let Some(mut sight) = self.look()? else { return Ok(Some(AGAIN / 3)) };
        let mut again = Some((stalled / 4).clamp(AGAIN, FOLLOW));
        if sight.lacks_isrs() {
            // The first overdue turn uses the acceptances, and the last one decides what the error offers.
            let is_decisive = has_waited(PATIENCE) && !self.goal.is_overdue || stalled >= options.idle_timeout;
            if turn.waited < self.progress.tools.due && !is_decisive {
                return Ok(again);
            }
            self.progress.tools.note_start(turn.waited);
            sight.add_isrs(cluster.kubectl);
        }
        if self.sight.is_none() && self.roll.batches == 0 {
            self.roll.away = stopped::recalled(&sight);
        }
        // An explanation may just have found progress.
        let is_overdue =
            has_waited(PATIENCE) && self.roll.batches as u64 + self.progress.headway.steps == self.progress.steps;
        let has_paused = self.pause.take().is_some();
        self.awaited.clear();
        self.progress.reason.clear();
        let members = if let Targets::Disks(swaps) = self.targets { swaps.members(&sight) } else { Vec::new() };
        let act = self.decide(&sight, &members, turn, is_overdue);
        if !matches!(act, Act::Roll(roller::Turn::Stop(_)) | Act::Park(_)) {
            self.remember(&self.roll, &sight)?;
        } else if has_paused {
            self.progress.tools = Backoff::default();
        }
        self.follow_copies(&members, &sight, gates)?;
        match act {
            Act::Roll(roller::Turn::Complete) => again = None,
            Act::Roll(roller::Turn::Stop(nodes)) => {
                self.stop(&nodes, &sight, gates, &is_stale)?;
                again = Some(AGAIN);
            }
            Act::Roll(roller::Turn::Risk(hazards)) => match hazards.iter().all(|hazard| hazard.danger.is_at_start()) {
                true if !is_overdue => self.progress.reason.clone_from(&hazards[0].text),
                _ => self.object(&hazards)?,
            },
            Act::Roll(roller::Turn::Wait(pause)) => self.wait(pause, &sight, turn)?,
            on_disks => self.act_on_disks(&on_disks, &sight, gates, &is_stale)?,
        }
        if self.roll.batches > 0 && (0..sight.platform.nodes.len()).all(|node| sight.workload(node).is_none()) {
            return Err(Error::Stopped(format!("somebody has removed the platform {}", cluster.platform)));
        }
        self.sight = Some(sight);
        self.limit_unknown(turn)?;
        Ok(again)
    }

    /// Notes what the roll waits for. It fails if the runner gives up on a new pod.
    fn wait(&mut self, pause: Pause, sight: &Sight, turn: Poll) -> Result<()> {
        if let Obstacle::Broken(node) = pause.obstacle
            && let Some((pod, set)) = sight.pod(node).zip(sight.workload(node))
            && self.waiter.is_hopeless(pod)
        {
            let (kubectl, events) = (self.waiter.session.cluster.kubectl, self.waiter.warnings());
            return Err(gave_up(pod::name(set), &observe::reason(kubectl, set, std::slice::from_ref(pod), &events)));
        }

        self.await_nodes(pause.awaited.as_slice(), sight);
        // A broker can be Ready before it is in all its ISRs.
        if let Some(broker) = pause.awaited.and_then(|node| sight.pod(node)).filter(|pod| pod::is_ready(pod)) {
            let advance = self.progress.headway.measure_catching_up(&sight.observation, broker, turn.waited);
            self.progress.explanation = advance.unwrap_or_default();
        }
        (self.progress.reason, self.pause) = (pause.reason.clone(), Some(pause));
        Ok(())
    }

    /// Fails if a fact has been unknown for too long.
    fn limit_unknown(&mut self, turn: Poll) -> Result<()> {
        if self.pause.as_ref().is_none_or(|pause| pause.obstacle != Obstacle::Unknown) {
            self.progress.unknown_since = None;
        } else if turn.waited >= *self.progress.unknown_since.get_or_insert(turn.waited) + PATIENCE {
            return Err(self.stall(PATIENCE));
        }
        Ok(())
    }

    /// `None` until the controller has seen the new templates.
    fn look(&self) -> Result<Option<Sight>> {
        let Session { cluster, options, .. } = self.waiter.session;
        let is_observed = |set: &Value| Workload(set).update_revision().is_some();
        let sets = cluster.get(self.targets.sets())?;
        if !sets.iter().all(is_observed) {
            return Ok(None);
        }
        let sight =
            Sight::without_tools(cluster.kubectl, &cluster.namespace, &cluster.platform, &sets, Depth::Clients)?;
        if let Some(reason) = sight.unread_pods() {
            return Err(Error::Stopped(format!("no further pod stops, because the pods cannot be read: {reason}")));
        }
        if let Targets::Disks(_) = self.targets {
            trial::check_claims_are_read(&sight)?;
        }
        for name in self.targets.sets() {
            match sight.observation.objects.iter().find(|set| ObjectRef::of(set) == *name) {
                Some(set) if !is_observed(set) => return Ok(None),
                Some(set) if hold::is_held(set) || !matches!(self.targets, Targets::Held(_)) => {}
                _ => return Err(crate::apply::run::changed(&name.to_string(), options)),
            }
        }
        Ok(Some(sight))
    }

    fn decide(&mut self, sight: &Sight, members: &[Member], turn: Poll, is_overdue: bool) -> Act {
        self.goal = self.targets.goal(sight, &self.roll, self.stopper.may_delete());
        (self.goal.is_overdue, self.goal.has_way_back) = (is_overdue, self.waiter.way_back.is_some());
        let (outdated, renewed) = (self.goal.outdated.len() as u64, self.goal.renewed.len() as u64);
        let is_back = |node: &&usize| sight.platform.nodes[**node].is_up();
        self.progress.done = self.goal.renewed.iter().filter(is_back).count() as u64;
        self.progress.total = outdated + renewed;
        let left = self.progress.total - self.progress.done;
        if let Some(estimate) = self.progress.headway.gauge("pods".to_owned(), left, 1, turn.waited) {
            self.progress.estimate = estimate;
        }
        self.progress.last_turn = turn.waited;

        if let Targets::Disks(_) = self.targets {
            return self.disks.phases.act(&mut self.roll, &sight.platform, members, &self.goal, turn.waited);
        }
        self.goal.batch = self.batch_size(sight);
        let Rolling { roll, goal, approval, checks, .. } = self;
        let take_turn = |waivers: Waivers| roll.turn(&sight.platform, goal, waivers, turn.waited);
        Act::Roll(with_waivers(&approval.borrow(), checks, goal, take_turn))
    }

    /// Returns the size that the values ask for, or else says why pods go one at a time.
    fn batch_size(&self, sight: &Sight) -> usize {
        let mut sets = Vec::from_iter(self.goal.outdated.iter().filter_map(|node| sight.workload(*node)));
        sets.dedup_by_key(|set| pod::name(set));
        sets.retain(|set| roll::batch_size(set) > 1);
        let Some(size) = sets.iter().map(|set| roll::batch_size(set)).min() else { return 1 };
        let obstacle = if !self.goal.deferred.is_empty() || !self.stopper.may_delete() {
            Some("Kubernetes can replace these pods only in order".to_owned())
        } else if let Some(reason) = sight.platform.unasked() {
            Some(format!("the replica lists are unknown: {reason}"))
        } else {
            sets.iter().find_map(|set| roll::batch_obstacle(&sight.observation, set, size))
        };
        let Some(obstacle) = obstacle else { return size };
        self.approval.borrow_mut().note(&[format!("note: brokers stop one at a time, because {obstacle}")]);
        1
    }

    fn stop(
        &mut self,
        nodes: &[usize],
        sight: &Sight,
        gates: &mut dyn Gates,
        is_stale: &dyn Fn() -> bool,
    ) -> Result<()> {
        let (platform, first) = (&sight.platform, &sight.platform.nodes[nodes[0]]);
        let (session, start) = (self.waiter.session, self.waiter.session.clocks());
        let is_vetted = self.vetted.take().is_some_and(|(uid, job)| uid == first.uid && job.still_holds(session));
        let waived = self.waived(nodes, platform);
        let is_waived = |risk: RiskName| waived.iter().any(|objection| objection.risk == risk);
        // The Job can take minutes, so another look follows it.
        if !is_vetted && !is_waived(RiskName::NEEDED_POD) && !platform.serves_nothing(first) && gates.run_job()? {
            self.vetted = Some((first.uid.clone(), JobSuccess::since(start, session)));
            return Ok(());
        }
        self.object(&roller::hazards(nodes, platform))?;
        self.approval.borrow_mut().object_late(&waived)?;
        self.prepare_stop(nodes, sight, gates)?;
        let needs_hooks = !is_vetted && (platform.unasked().is_some() || is_waived(RiskName::UNCHECKED_STOP));
        self.stopper.overrules_budget =
            self.goal.is_overdue && self.approval.borrow().covers(&need_objection(&first.name));
        let outcome = self.stopper.stop(nodes, sight, needs_hooks, is_stale)?;
        self.progress.reason = outcome.obstacle;
        if !outcome.stopped.is_empty() {
            self.progress.tools = Backoff::default();
            self.roll.note_stop(&outcome.stopped, platform);
            if !platform.serves_nothing(first) {
                self.await_nodes(&outcome.stopped, sight);
            }
            let names = Vec::from_iter(outcome.stopped.iter().map(|node| &platform.nodes[*node].name));
            self.progress.reason = format!("waiting for {}", listed(&names));
        }
        Ok(())
    }

    /// Notes the stop for later runs, and passes the gate.
    fn prepare_stop(&self, nodes: &[usize], sight: &Sight, gates: &mut dyn Gates) -> Result<()> {
        let mut intended = self.roll.clone();
        intended.note_stop(nodes, &sight.platform);
        self.remember(&intended, sight)?;
        gates.pass(&Vec::from_iter(nodes.iter().filter_map(|node| sight.pod(*node))))
    }

    /// Returns the objections without whose acceptance these nodes would not stop.
    fn waived(&self, nodes: &[usize], platform: &Platform) -> Vec<Objection> {
        let recovering = nodes.iter().map(|node| &platform.nodes[*node]).filter(|node| node.recovers_logs);
        let need = |node: &Node| self.roll.is_written_off(node, platform);
        let by_facts = Waivers { hazard: &|_| true, recovery: &|_| true, need: &need, unknown: false };
        let by_probes = Waivers { unknown: true, ..by_facts };
        let objection = match (may_stop(nodes, platform, by_facts), may_stop(nodes, platform, by_probes)) {
            (Verdict::Yes | Verdict::Risk(_), _) => None,
            (_, Verdict::Wait(reason)) => Some(need_objection(&platform.nodes[nodes[0]].name).with_advice(reason)),
            (Verdict::Wait(reason) | Verdict::Unknown(reason), _) => Some(unknown_objection().with_advice(reason)),
        };
        recovering.map(|node| recovery_objection(&node.name)).chain(objection).collect()
    }

    /// Stores which pods are away, for the next run.
    fn remember(&self, roll: &Roll, Sight { observation, platform }: &Sight) -> Result<()> {
        for set in observation.objects.iter().filter(|object| object["kind"] == "StatefulSet") {
            let mut away = roll.away.clone();
            away.retain(|name, _| {
                platform.find(name).is_some_and(|node| platform.nodes[node].workload == pod::name(set))
            });
            if away != stopped::of_set(set) {
                mark(self.waiter.session, &ObjectRef::of(set), &stopped::patch(away))?;
            }
        }
        Ok(())
    }

    /// Shows hazards, and fails at one that is not accepted.
    fn object(&self, hazards: &[Hazard]) -> Result<()> {
        let objections = Vec::from_iter(hazards.iter().filter_map(|hazard| self.checks.objection(hazard)));
        self.approval.borrow_mut().object_late(&objections)
    }

    fn await_nodes(&mut self, nodes: &[usize], sight: &Sight) {
        for index in nodes {
            let node = &sight.platform.nodes[*index];
            if let Some(set) = sight.workload(*index).map(ObjectRef::of).filter(ObjectRef::is_stateful_set) {
                let old_uid = if self.roll.has_stopped(node) { node.uid.clone() } else { String::new() };
                self.awaited.push(Awaited { set, name: node.name.clone(), old_uid });
            }
        }
    }

    /// Returns the StatefulSet of an awaited pod that is not back as far as Kubernetes knows, and the new pod if it exists.
    fn unready_set(&self) -> Result<Option<(Value, Option<Value>)>> {
        let Session { cluster, host, .. } = self.waiter.session;
        for Awaited { set, name, old_uid } in &self.awaited {
            let found = cluster.get(&[set.clone(), ObjectRef::new("", "Pod", name)])?;
            let successor = found.iter().find(|pod| pod["kind"] == "Pod" && uid(pod) != old_uid);
            let Some(set) = found.iter().find(|object| object["kind"] == "StatefulSet") else { continue };
            let is_counted =
                !self.goal.needs_settling || Workload(set).available_replicas() >= Workload(set).ready_replicas();
            let is_back = |pod| pod::is_ready(pod) && (is_counted || roll::has_settled(set, pod, host.unix_time()));
            if !successor.is_some_and(is_back) {
                return Ok(Some((set.clone(), successor.cloned())));
            }
        }
        Ok(None)
    }

    /// Finds out what the unready pods of a StatefulSet do. It fails if admission refuses them.
    fn explain(&mut self, set: &Value, turn: Poll) -> Result<()> {
        let cluster = &self.waiter.session.cluster;
        let pods = pods_by_selector(cluster, set)?;
        let advance = self.progress.headway.measure_objects(cluster, &[set], &pods, turn.waited).pop().flatten();
        let explanation =
            advance.unwrap_or_else(|| observe::reason(cluster.kubectl, set, &pods, &self.waiter.warnings()));
        // The event may be from an earlier change, so it takes two looks.
        if is_final_refusal(&self.progress.explanation) && is_final_refusal(&explanation) {
            return Err(self.waiter.refusal(&ObjectRef::of(set), &explanation));
        }
        self.waiter.note_crashes(set, &pods);
        self.progress.explanation = explanation;
        Ok(())
    }

    /// Kafka would do this by itself within `leader.imbalance.check.interval.seconds`, so a failure is only a note.
    fn restore_leaders(&self) -> Result<()> {
        let session @ Session { cluster, console, .. } = self.waiter.session;
        let Some(sight @ Sight { platform, .. }) = &self.sight else { return Ok(()) };
        let has_brokers = self.goal.renewed.iter().any(|node| platform.nodes[*node].is_broker);
        if !has_brokers || observe::displaced_leaders(sight) == 0 {
            return Ok(());
        }
        session.confirm_lock()?;
        match observe::elect_leaders(cluster.kubectl, sight) {
            Fact::Known(false) => {}
            Fact::Known(true) => console.say("  the preferred leaders are elected"),
            Fact::Unknown(reason) => console.say(format!(
                "note: Kafka moves the leaders back to their preferred brokers later, because the election has failed: {reason}"
            )),
        }
        Ok(())
    }
}

/// Calls `work` with what the user has accepted.
fn with_waivers<T>(approval: &Approval, checks: &Checks, goal: &Goal, work: impl FnOnce(Waivers) -> T) -> T {
    work(Waivers {
        hazard: &|hazard| checks.objection(hazard).is_none_or(|objection| approval.covers(&objection)),
        unknown: approval.covers(&unknown_objection()),
        need: &|node| goal.is_overdue && approval.covers(&need_objection(&node.name)),
        recovery: &|node| goal.is_overdue && approval.covers(&recovery_objection(&node.name)),
    })
}
