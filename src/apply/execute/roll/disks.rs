//! Carries out the acts that [`Phases`] adds to a roll whose nodes get new disks.

use serde_json::Value;

use super::super::{parking, still_there};
use super::{Backoff, Gates, Rolling};
use crate::apply::Result;
use crate::apply::decide::replacement::{DiskSwap, DiskSwaps, refusal};
use crate::apply::decide::rolling::Targets;
use crate::apply::run::changed;
use crate::observe::health::racks;
use crate::observe::live::uid;
use crate::observe::{Sight, pod};
use crate::roller::{Act, Member, Parking, Phases};

/// What a roll remembers of its disks. None of it is needed to continue after a kill.
#[derive(Default)]
pub struct DiskProgress {
    pub phases: Phases,
    /// The UID of the pod that has passed the checks which take long.
    tried_uid: String,
    /// The pod that has cpgen's finalizer. The run releases it however it ends.
    parked: Option<Value>,
    /// The pods whose PVCs this run has deleted, and whose successors are not back.
    erased: Vec<Value>,
    is_throttled: bool,
}

impl DiskProgress {
    pub fn new(targets: &Targets) -> DiskProgress {
        let is_named = matches!(targets, Targets::Disks(swaps) if swaps.is_named);
        DiskProgress { phases: Phases::new(is_named), ..DiskProgress::default() }
    }
}

impl Rolling<'_, '_, '_> {
    /// True while the parked pod shuts down. Until its end, nothing else is worth reading.
    pub(super) fn awaits_end_of_server(&mut self) -> Result<bool> {
        let Some(pod) = &self.disks.parked else { return Ok(false) };
        let is_stopping = parking::is_stopping(self.waiter.session, pod)?;
        if is_stopping {
            self.progress.reason =
                format!("{} keeps its disk until its kubelet reports the end of its server", pod::name(pod));
        }
        Ok(is_stopping)
    }

    /// Follows the nodes that copy their data: it throttles the copy, and reports their return.
    pub(super) fn follow_copies(&mut self, members: &[Member], sight: &Sight, gates: &mut dyn Gates) -> Result<()> {
        let (Targets::Disks(swaps), platform) = (self.targets, &sight.platform) else { return Ok(()) };
        let parked = members.iter().find(|member| member.parking != Parking::Free);
        self.disks.parked = parked.and_then(|member| sight.pod(member.node)).cloned();

        let is_back = |member: &&Member| !member.claims.are_outdated() && member.arrears(platform).is_none();
        for new in members.iter().filter(is_back).filter_map(|member| sight.pod(member.node)) {
            for old in self.disks.erased.extract_if(.., |old| pod::name(old) == pod::name(new)) {
                let console = &self.waiter.session.console;
                console.say(format!("  {} has all its data back", pod::name(new)));
                racks::change_of_rack(&old, new).inspect(|warning| console.say(format!("warning: {warning}")));
            }
        }

        let copying = members.iter().filter(|member| member.arrears(platform).is_some());
        let broker = copying.map(|member| &platform.nodes[member.node]).find(|node| node.is_broker);
        match broker {
            Some(broker) if parked.is_none() => self.throttle(&broker.name, swaps, gates),
            None if self.disks.is_throttled => {
                gates.end_throttle(swaps)?;
                self.disks.is_throttled = false;
                Ok(())
            }
            _ => Ok(()),
        }
    }

    /// Starts the Job of the throttle, unless this run has done that for a copy that still goes on.
    fn throttle(&mut self, broker: &str, swaps: &DiskSwaps, gates: &mut dyn Gates) -> Result<()> {
        if !self.disks.is_throttled {
            gates.start_throttle(broker, swaps)?;
            self.disks.is_throttled = true;
        }
        Ok(())
    }

    /// Carries out an act that is no ordinary turn.
    pub(super) fn act_on_disks(
        &mut self,
        act: &Act,
        sight: &Sight,
        gates: &mut dyn Gates,
        is_stale: &dyn Fn() -> bool,
    ) -> Result<()> {
        let (Act::Park(node) | Act::Erase(node) | Act::Release(node) | Act::Refuse(node, _)) = *act else {
            return Ok(());
        };
        let (Targets::Disks(swaps), name) = (self.targets, &sight.platform.nodes[node].name) else { return Ok(()) };
        match (act, swaps.of(name).zip(sight.pod(node))) {
            (Act::Refuse(_, obstacle), _) => Err(refusal(name, obstacle)),
            (Act::Park(_), Some((swap, pod))) if self.disks.tried_uid != uid(pod) => {
                self.try_node(swap, swaps, pod, sight, gates)
            }
            (Act::Park(_), Some((swap, pod))) => self.park_and_stop(node, swap, pod, sight, gates, is_stale),
            (Act::Erase(_), Some((swap, pod))) => {
                let is_erased = self.erase(swap, pod, is_stale)?;
                // The next look can wait minutes for its turn with Kafka's tools, and the copy begins before that.
                if is_erased && sight.platform.nodes[node].is_broker {
                    self.throttle(name, swaps, gates)?;
                }
                Ok(())
            }
            _ => self.release(),
        }
    }

    /// The trial of a volume can take minutes, so another look follows it.
    fn try_node(
        &mut self,
        swap: &DiskSwap,
        swaps: &DiskSwaps,
        pod: &Value,
        sight: &Sight,
        gates: &mut dyn Gates,
    ) -> Result<()> {
        if gates.try_node(swap, swaps.is_named, sight)? {
            uid(pod).clone_into(&mut self.disks.tried_uid);
            self.progress.headway.steps += 1;
            self.progress.tools = Backoff::default();
        } else {
            self.progress.reason = format!("{} keeps its disk until it has a Kubernetes node for a trial", swap.pod);
        }
        Ok(())
    }

    fn park_and_stop(
        &mut self,
        node: usize,
        swap: &DiskSwap,
        pod: &Value,
        sight: &Sight,
        gates: &mut dyn Gates,
        is_stale: &dyn Fn() -> bool,
    ) -> Result<()> {
        let (session, name) = (self.waiter.session, &swap.pod);
        if still_there(session, &swap.claims)?.len() < swap.claims.len() {
            return Err(changed(&format!("a PVC of {name}"), session.options));
        }
        self.prepare_stop(&[node], sight, gates)?;

        session
            .if_interrupted(&format!("{name} may stay down, and `cpgen status` says how to release it"), "continues");
        self.disks.parked = Some(pod.clone());
        parking::park(session, pod)?;
        let outcome = self.stopper.stop(&[node], sight, false, is_stale)?;
        if outcome.stopped.is_empty() {
            // A running pod with the finalizer would stay down after the next drain.
            self.progress.reason = format!("{name} keeps its disk: {}", outcome.obstacle);
            return self.release();
        }

        self.progress.tools = Backoff::default();
        self.roll.note_stop(&[node], &sight.platform);
        Ok(())
    }

    /// Deletes the PVCs of a parked pod, and releases it. Returns false if the checks have to be repeated first.
    fn erase(&mut self, swap: &DiskSwap, pod: &Value, is_stale: &dyn Fn() -> bool) -> Result<bool> {
        let (session, name) = (self.waiter.session, &swap.pod);
        if !parking::erase(session, pod, &swap.claims, is_stale)? {
            self.progress.reason = format!("{name} keeps its disk: the checks are out of date, so they are repeated");
            return Ok(false);
        }

        self.progress.headway.steps += 1;
        self.disks.erased.push(pod.clone());
        self.release()?;
        session.if_interrupted(&format!("{name} goes on copying its data"), "does not replace that disk again");
        Ok(true)
    }

    /// Releases the parked pod, if there is one.
    pub(super) fn release(&mut self) -> Result<()> {
        let (session, Some(pod)) = (self.waiter.session, &self.disks.parked) else { return Ok(()) };
        parking::release(session, pod)?;

        let state = format!("Kubernetes runs {} with the PVCs that have not been deleted", pod::name(pod));
        session.if_interrupted(&state, "continues");
        self.disks.parked = None;
        Ok(())
    }
}
