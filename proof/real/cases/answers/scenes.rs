//! Which pods get into which state.

use anyhow::{Context, Result};

use super::layout::Layout;
use Role::{Broker, Controller, Follower, Leader, OtherFollower};

/// What a pod is before the fault.
#[derive(Clone, Copy, PartialEq)]
pub enum Role {
    /// A broker that is neither `Leader` nor `Controller`.
    Broker,
    /// The voter on the Kubernetes node of `Broker`. With combined nodes, it is the same pod.
    Follower,
    OtherFollower,
    Leader,
    /// The broker that ZooKeeper has made the controller.
    Controller,
}

pub struct Scene {
    pub name: &'static str,
    /// One of the states in states.sh.
    pub state: &'static str,
    roles: &'static [Role],
}

const fn scene(name: &'static str, state: &'static str, roles: &'static [Role]) -> Scene {
    Scene { name, state, roles }
}

const SCENES: &[Scene] = &[
    scene("healthy", "healthy", &[]),
    scene("cut-off", "cut-off", &[Broker, Follower]),
    scene("cut-off-controller", "cut-off", &[Controller]),
    scene("frozen-leader-and-follower", "frozen", &[Leader, Follower]),
    scene("frozen-followers", "frozen", &[Follower, OtherFollower]),
    scene("starting", "starting", &[Broker, Follower]),
    scene("recovering", "recovering", &[Broker]),
    scene("lost", "lost", &[Broker, Follower]),
    scene("crashing-followers", "crashing", &[Follower, OtherFollower]),
    scene("frozen-leader", "frozen", &[Leader]),
    scene("mute-leader", "mute", &[Leader]),
    scene("mute-controller", "mute", &[Controller]),
    scene("mute", "mute", &[Broker, Follower]),
    scene("lagging", "lagging", &[Broker]),
    scene("frozen", "frozen", &[Broker, Follower]),
    scene("crashing", "crashing", &[Broker, Follower]),
    scene("pending", "pending", &[Broker, Follower]),
    scene("missing", "missing", &[Broker, Follower]),
];

impl Scene {
    /// Returns the roles that can have its state in this layout. ZooKeeper has no Jolokia, so it cannot be mute.
    pub fn roles(&self, layout: Layout) -> impl Iterator<Item = Role> {
        self.roles.iter().copied().filter(move |role| match role {
            Broker => true,
            Controller => layout == Layout::Zookeeper,
            Follower | OtherFollower | Leader => layout != Layout::Zookeeper || self.state != "mute",
        })
    }
}

/// Returns the scenes of a layout, or those that `CPGEN_SCENES` names.
pub fn chosen(layout: Layout) -> Result<Vec<&'static Scene>> {
    let all = || SCENES.iter().filter(|scene| scene.roles.is_empty() || scene.roles(layout).next().is_some());
    let Ok(names) = std::env::var("CPGEN_SCENES") else { return Ok(all().collect()) };
    let find =
        |name| all().find(|scene| scene.name == name).with_context(|| format!("this layout has no scene {name}"));
    names.split(',').map(find).collect()
}
