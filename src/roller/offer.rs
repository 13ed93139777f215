//! Which acceptances would end a wait. Each is tried on a copy of the roll, so that none is offered that leads nowhere.

use std::time::Duration;

use super::platform::{Hazard, Node, Platform};
use super::turn::{Goal, Obstacle, Roll, Turn, UNREADY};
use super::verdict::Waivers;

/// What has to be accepted before the roll goes on.
#[derive(Default)]
pub(crate) struct Offer {
    pub obstacles: Vec<Obstacle>,
    pub hazards: Vec<Hazard>,
}

impl Roll {
    /// The offer is empty if no acceptance leads on.
    pub(crate) fn offer(&self, platform: &Platform, goal: &Goal, accepted: Waivers, now: Duration) -> Offer {
        let turn_with = |offer: &Offer| {
            let names = |node: &Node, obstacle: fn(usize) -> Obstacle| {
                platform.find(&node.name).is_some_and(|pod| offer.obstacles.contains(&obstacle(pod)))
            };
            let waivers = Waivers {
                hazard: &|hazard| (accepted.hazard)(hazard) || offer.hazards.contains(hazard),
                unknown: accepted.unknown || offer.obstacles.contains(&Obstacle::Unknown),
                need: &|node| (accepted.need)(node) || names(node, Obstacle::Need),
                recovery: &|node| (accepted.recovery)(node) || names(node, Obstacle::Recovery),
            };
            self.clone().turn(platform, goal, waivers, now + UNREADY)
        };
        let mut offer = Offer::default();
        loop {
            match turn_with(&offer) {
                Turn::Stop(_) | Turn::Complete => return offer,
                Turn::Risk(hazards) => offer.hazards.extend(hazards),
                // An obstacle that comes again has no acceptance.
                Turn::Wait(pause) if offer.obstacles.contains(&pause.obstacle) => return Offer::default(),
                Turn::Wait(pause) => offer.obstacles.push(pause.obstacle),
            }
        }
    }
}
