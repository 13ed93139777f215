//! What a kind of change says about one stage.

use std::collections::BTreeMap;

use kube_verdict::diff::Risk;

use super::Side;
use super::format::{self, Action, Restart};
use crate::check::Checked;
use crate::manifest::Object;
use crate::model::task::Task;

pub(super) struct Step {
    /// The name of its folder, without the number.
    pub name: &'static str,
    /// Its name in `cpgen plan kraft` and `cpgen plan controllers`, if that differs.
    pub released_name: Option<&'static str>,
    pub title: &'static str,
    /// What happens, and what clients notice. Restarts are derived.
    pub about: String,
    /// What is left to do afterwards.
    pub then: String,
    /// Its Job. Without one, a stage that restarts Kafka gets [`Task::Health`].
    pub task: Option<Task>,
    /// True if the Job of the stage before runs again first, because days may have passed.
    pub rechecks: bool,
    /// True if it is a stage even if its manifests are those of the one before.
    pub is_kept: bool,
    /// True for the risks that earlier stages have removed.
    pub handles: fn(&Risk) -> bool,
    /// What the user has to do for their own clients first. It becomes the risk `client-login`.
    pub needs_of_clients: Option<String>,
    pub actions: Actions,
    /// Restarts and risks that the manifests do not show.
    pub restarts: Vec<Restart>,
    pub risks: Vec<format::Risk>,
    pub back: Back,
}

/// What a stage does in the cluster.
pub(super) enum Actions {
    /// What its diff asks for, between further actions.
    Derived { before: Vec<Action>, after: Vec<Action> },
    /// What its diff asks for, which may replace PVCs. It has the ways without that, by StatefulSet and disk.
    Replacing(BTreeMap<(String, String), String>),
    /// Only these, for the name and the objects of its folder.
    Listed(Box<ListActions>),
}

type ListActions = dyn Fn(&str, &[Object]) -> Vec<Action>;

impl Step {
    pub fn new(name: &'static str, title: &'static str, about: impl Into<String>) -> Step {
        Step {
            name,
            released_name: None,
            title,
            about: about.into(),
            then: String::new(),
            task: None,
            rechecks: false,
            is_kept: false,
            handles: |_| false,
            needs_of_clients: None,
            actions: Actions::Derived { before: Vec::new(), after: Vec::new() },
            restarts: Vec::new(),
            risks: Vec::new(),
            back: Back::Edges(Way::default()),
        }
    }
}

/// The rollback of a stage.
pub(super) enum Back {
    /// This way. A risk that it does not declare fails the plan.
    Edges(Way),
    /// The stage before if that is safe, or else a new plan.
    IfSafe,
    /// A new plan, for this reason.
    Replan(&'static str),
    /// Through these folders, of which the last has only the objects of the release that was taken over.
    ToRelease(Vec<Foreign>),
    /// Steps outside cpgen, which this text names.
    ByHand(String),
    /// The stage cannot be undone, but it takes no option away.
    Needless(&'static str),
    /// There is none, for this reason.
    Never(&'static str),
}

/// A folder with objects of another program, and the way to it.
pub(super) struct Foreign {
    pub folder: &'static str,
    pub about: &'static str,
    pub checked: Checked,
    pub actions: Vec<Action>,
    pub restarts: Vec<Restart>,
}

#[derive(Default)]
pub(super) struct Way {
    pub note: &'static str,
    /// The name of the stage at its end. `None`: the one before.
    pub to: Option<&'static str>,
    /// A folder that is applied first.
    pub detour: Option<Box<(Step, Side)>>,
    /// The PVCs that are deleted at the end.
    pub deletes: Vec<String>,
    pub replaces_pvcs: bool,
    /// The rules that `diff` reports although there is no danger here.
    pub handles: &'static [&'static str],
}
