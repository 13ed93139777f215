//! The turn of a [`Roll`] whose nodes are outdated by their PVCs. The deletion of a PVC cannot be undone, so it has phases around it.
//!
//! | the pod | its PVCs | the turn |
//! |---|---|---|
//! | runs | are outdated | parks and stops it, if the roll has chosen it and the other nodes hold everything |
//! | runs, and is parked | | releases it, because its stop has not happened |
//! | stops | | waits until its kubelet reports the end of the server |
//! | has ended | are outdated | deletes them, if the other nodes still hold everything |
//! | has ended | are deleted | releases it, so that its successor gets new ones |
//! | is new | are new | waits until it has its replicas and its vote back |
//!
//! Each turn reads the phase from the cluster, so a run that continues a killed one is no special case.

use std::time::Duration;

use super::platform::Platform;
use super::refusal::Refusal;
use super::replacement::{Replacement, WAIVERS};
use super::turn::{Goal, Obstacle, Pause, Roll, Turn};

/// The time for an election and for the ISRs to shrink. The node is down meanwhile, and another one may have failed.
const HANDOVER: Duration = Duration::from_secs(45);

/// A node that has got new disks, or has to.
pub(crate) struct Member {
    pub node: usize,
    pub claims: Claims,
    pub parking: Parking,
}

/// The state of the PVCs that a node has to lose.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Claims {
    Outdated,
    /// They are outdated and have never been bound, so they hold no data.
    Blank,
    /// They are deleted, and the one with this name still exists.
    Deleted(String),
    Gone,
}

/// What a pod with cpgen's finalizer does.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum Parking {
    /// It has no such finalizer.
    Free,
    Runs,
    Stops,
    Ended,
}

/// What a run does next. Nodes are indexes.
#[derive(Debug)]
pub(crate) enum Act {
    Roll(Turn),
    Park(usize),
    Erase(usize),
    Release(usize),
    Refuse(usize, Refusal),
}

/// What a run remembers between the turns of a replacement.
#[derive(Default)]
pub(crate) struct Phases {
    /// True if the user has named the disk, and false if it goes because of an edit.
    is_named: bool,
    /// The UID of the pod that was chosen last, and the checks for its disks.
    chosen: Option<(String, Replacement)>,
    /// When the server of that pod was first seen to have ended.
    ended_at: Option<Duration>,
}

impl Claims {
    pub fn are_outdated(&self) -> bool {
        matches!(self, Claims::Outdated | Claims::Blank)
    }
}

impl Member {
    /// Returns what a node still lacks with its new disks.
    pub fn arrears(&self, platform: &Platform) -> Option<String> {
        let node = &platform.nodes[self.node];
        match &self.claims {
            Claims::Outdated | Claims::Blank => None,
            Claims::Deleted(claim) => Some(format!("a finalizer keeps pvc/{claim}")),
            // No PVC is deleted on a platform that cannot be asked, unless it is blank.
            Claims::Gone if platform.unasked().is_some() && node.is_up() => None,
            Claims::Gone => Replacement::arrears(&node.name, platform),
        }
    }
}

impl Phases {
    pub fn new(is_named: bool) -> Phases {
        Phases { is_named, ..Phases::default() }
    }

    pub fn act(&mut self, roll: &mut Roll, platform: &Platform, members: &[Member], goal: &Goal, now: Duration) -> Act {
        if let Some(parked) = members.iter().find(|member| member.parking != Parking::Free) {
            return self.for_parked(parked, platform, now);
        }

        let copying = members.iter().find_map(|member| {
            let reason = format!("{} is not back: {}", platform.nodes[member.node].name, member.arrears(platform)?);
            Some(Turn::Wait(Pause { reason, obstacle: Obstacle::Firm, awaited: Some(member.node) }))
        });
        match roll.turn(platform, goal, WAIVERS, now) {
            Turn::Stop(nodes) => {
                let chosen = members.iter().filter(|member| nodes.contains(&member.node));
                self.for_first_of(chosen, copying, platform)
            }
            Turn::Risk(hazards) => {
                let is_at_risk = |node: &usize| platform.nodes[*node].hazards.contains(&hazards[0]);
                let node = goal.outdated.iter().copied().find(is_at_risk).unwrap_or(goal.outdated[0]);
                Act::Refuse(node, Refusal::NoStart(hazards[0].text.clone()))
            }
            Turn::Complete => Act::Roll(copying.unwrap_or(Turn::Complete)),
            wait @ Turn::Wait(_) => Act::Roll(wait),
        }
    }

    /// Parks the first of the nodes that the roll would stop and whose disks may go. `copying` waits for an earlier node.
    fn for_first_of<'m>(
        &mut self,
        chosen: impl Iterator<Item = &'m Member>,
        copying: Option<Turn>,
        platform: &Platform,
    ) -> Act {
        let mut hindrance = None;
        for member in chosen {
            let (node, replacement) = (&platform.nodes[member.node], self.replacement(member.node, platform));
            let verdict = match &copying {
                _ if node.uid.is_empty() => Err(Refusal::NotYet("it has no pod now".to_owned())),
                _ if member.claims == Claims::Blank => Ok(()),
                Some(wait) if !replacement.is_damaged() => {
                    hindrance.get_or_insert(Act::Roll(wait.clone()));
                    continue;
                }
                _ => replacement.check_before_stop(platform),
            };
            match verdict {
                Ok(()) => {
                    (self.chosen, self.ended_at) = (Some((node.uid.clone(), replacement)), None);
                    return Act::Park(member.node);
                }
                Err(refusal @ Refusal::NotYet(_)) => hindrance.get_or_insert(wait(&node.name, &refusal)),
                Err(lasting) => hindrance.get_or_insert(Act::Refuse(member.node, lasting)),
            };
        }
        hindrance.unwrap_or_else(|| wait("each node", &Refusal::NotYet("the roll has chosen none".to_owned())))
    }

    fn for_parked(&mut self, member: &Member, platform: &Platform, now: Duration) -> Act {
        let node = &platform.nodes[member.node];
        match (member.parking, &member.claims) {
            (Parking::Stops, _) => {
                wait(&node.name, &Refusal::NotYet("its kubelet has not reported the end of its server".to_owned()))
            }
            (Parking::Ended, Claims::Blank) => Act::Erase(member.node),
            (Parking::Ended, Claims::Outdated) => {
                // The disk of a pod that a killed run has stopped counts as sound.
                if self.chosen.take_if(|(uid, _)| *uid != node.uid).is_some() {
                    self.ended_at = None;
                }
                let (_, replacement) =
                    self.chosen.get_or_insert_with(|| (node.uid.clone(), Replacement::of_edit(&node.name)));
                let is_overdue = now >= *self.ended_at.get_or_insert(now) + HANDOVER;

                match replacement.check_after_stop(platform) {
                    Ok(()) => Act::Erase(member.node),
                    Err(refusal @ Refusal::NotYet(_)) if !is_overdue => wait(&node.name, &refusal),
                    Err(refusal) => Act::Refuse(member.node, refusal),
                }
            }
            _ => Act::Release(member.node),
        }
    }

    fn replacement(&self, node: usize, platform: &Platform) -> Replacement {
        if self.is_named { Replacement::of(node, platform) } else { Replacement::of_edit(&platform.nodes[node].name) }
    }
}

fn wait(pod: &str, refusal: &Refusal) -> Act {
    let reason = format!("{pod} keeps its disk: {refusal}");
    Act::Roll(Turn::Wait(Pause { reason, obstacle: Obstacle::Firm, awaited: None }))
}
