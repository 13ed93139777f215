//! Two platforms become stages. Each kind of change in [`kind`] moves a [`draft::Draft`] towards the new values, and every
//! edge between two stages, forward and back, goes through [`crate::change`].

mod actions;
mod backup;
mod draft;
mod edge;
mod edit;
mod failover;
pub(crate) mod folder;
pub(crate) mod format;
mod kind;
mod observed;
mod pace;
mod page;
mod pins;
mod restore;
mod server_version;
mod side;
mod step;
mod sync;
mod takeover;
mod unused;

use std::sync::Arc;

use indexmap::IndexMap;
use kube_verdict::schema::Minor;
use kube_verdict::source::{Finding, Findings};
use kube_verdict::verdict::Exceptions;

use crate::check::Checked;
use crate::render::Templates;
pub(crate) use actions::{is_prunable, stage_of};
pub(crate) use backup::backup;
pub(crate) use draft::State;
use draft::{Draft, Style};
pub(crate) use edge::{RECREATED_FIELDS, Transition, of_id, predict};
pub(crate) use edit::overlay;
pub(crate) use failover::{Failover, failover};
pub(crate) use kind::released::{controllers, kraft};
pub(crate) use kind::scaling::rebalance;
pub(crate) use kind::storage::{REPLACING_STAGE, refill};
pub(crate) use kind::upgrade::{LAST_FORMAT, MESSAGE_FORMAT, PROTOCOL};
pub(crate) use observed::with_sizes_of;
pub(crate) use page::{PAGE, summary, visible_lines};
pub(crate) use restore::{Snapshots, restore};
pub(crate) use side::{Saved, Side, file_key};
pub(crate) use takeover::{bitnami, chart_objects, cp_helm_charts};

/// The rule of changes that no plan can make.
const UNPLANNABLE: &str = "cannot-plan";
/// The help for a disk that no plan can replace.
pub(crate) const NO_WAY_IN_PLACE: &str =
    "keep this disk as it is: there is no way in place, only a second platform that you fill with `mirrors`";

/// What all plans need beside values.
#[derive(Clone, Copy)]
pub(crate) struct Request<'a> {
    pub templates: &'a Templates,
    pub exceptions: &'a Exceptions,
    /// The rules of risks that the user takes, although the plan has no way around them.
    pub accepted: &'a [String],
    /// True if an abandoned plan may have left moves, throttles or cordons.
    pub cleans_up: bool,
}

/// A plan with all that is written for it.
pub(crate) struct Written {
    pub plan: format::Plan,
    /// The text at the top of its overview.
    about: String,
    /// The start, the stages, and the detours of rollbacks, by the name of their folder.
    pub folders: IndexMap<String, Folder>,
    /// The version of Kubernetes for which pages compare the folders.
    minor: Minor,
    pub warnings: Findings,
}

/// The whole platform at one point of a plan.
pub(crate) struct Folder {
    /// `None` if it has the objects of another program.
    pub side: Option<Arc<Side>>,
    pub checked: Checked,
    /// The text of its page above the commands.
    about: String,
    /// The text below them: what is left to do.
    then: String,
}

/// Adds the stages of one kind of change, or none if the values do not ask for it.
type Kind = fn(&mut Draft) -> Result<(), Findings>;

/// The kinds of changes, in the order of their stages.
const KINDS: &[Kind] = &[
    kind::scaling::clean_up,
    kind::replication::hold,
    kind::certificates::stages,
    kind::storage::grow,
    kind::images::pull_secrets,
    kind::storage::replace,
    kind::upgrade::on_zookeeper,
    kind::migration::stages,
    kind::upgrade::on_kraft,
    kind::quorum::stages,
    kind::storage::add,
    kind::controller_listener::stages,
    kind::listeners::stages,
    kind::authorization::stages,
    // Again, for the internal topics that an upgrade has brought.
    kind::replication::hold,
    kind::replication::lower,
    kind::scaling::add,
    kind::replication::raise,
    kind::rest::stage,
    kind::replication::finish,
    kind::scaling::remove,
    kind::upgrade::metadata,
];

const ABOUT: &str =
    "The last stage is what the new values render. Change nothing else in the platform until it is complete.";

/// Returns the stages from `old` to `new`.
pub(crate) fn change(old: &Side, new: &Side, request: &Request) -> Result<Written, Findings> {
    stages(Draft::new(old, new, request, Style::Change)?)
}

/// Like [`change`], for values that have been rendered. The plan lacks their warnings.
pub(crate) fn change_between(old: &Arc<State>, new: &Arc<State>, request: &Request) -> Result<Written, Findings> {
    stages(Draft::between(old.clone(), new.clone(), request, Style::Change))
}

fn stages(mut draft: Draft) -> Result<Written, Findings> {
    check_identity(&draft)?;
    KINDS.iter().try_for_each(|kind| kind(&mut draft))?;
    draft.finish("Change the platform", ABOUT)
}

/// Returns the objects of one side.
pub(crate) fn render(side: &Side, request: &Request) -> Result<Checked, Findings> {
    Ok(State::plain(side.clone(), request)?.checked.clone())
}

fn check_identity(draft: &Draft) -> Result<(), Findings> {
    let (old, new) = (&draft.now.values, &draft.target.values);
    let key = match () {
        () if old.name != new.name => "name",
        () if old.namespace != new.namespace => "namespace",
        () => return Ok(()),
    };
    let sentence = format!("another `{key}` is another platform, with empty PVCs");
    let fix = "keep it, or install the new platform beside the old one, and move there with `mirrors`";
    Err(draft.refuse(UNPLANNABLE, &[key], sentence, fix))
}

fn only(finding: Finding) -> Findings {
    let mut findings = Findings::default();
    findings.push(finding);
    findings
}
