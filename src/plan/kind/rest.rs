//! All that needs no stage of its own.

use kube_verdict::source::Findings;

use super::{scaling, upgrade};
use crate::model::security::{Interface, interfaces};
use crate::plan::Side;
use crate::plan::draft::{Draft, State};
use crate::plan::step::{Back, Step};

/// Applies the new values, except what later stages change.
pub(in crate::plan) fn stage(draft: &mut Draft) -> Result<(), Findings> {
    let (now, target, _) = draft.sides();
    let step = Step::new("apply", "Apply the new values", "These settings need no order among themselves.");
    let needs_of_clients = changed_interfaces(&now, &target);
    draft.push(Step { back: Back::IfSafe, needs_of_clients, ..step }, values(&now, &target))
}

/// Returns the new values, with the brokers and the metadata version that later stages change.
pub(super) fn values(now: &State, target: &State) -> Side {
    let mut next = (*target.side).clone();
    upgrade::hold(now, target, &mut next);
    scaling::hold(now, target, &mut next);
    next
}

/// Names the HTTP interfaces that their clients must call in another way. A server has only one.
fn changed_interfaces(now: &State, target: &State) -> Option<String> {
    let before = interfaces(&now.values);
    let differs = |new: &Interface| {
        let old = before.iter().find(|old| old.path == new.path);
        old.is_some_and(|old| old.tls.is_some() != new.tls.is_some() || old.users.is_none() && new.users.is_some())
    };
    let names: Vec<String> =
        interfaces(&target.values).into_iter().filter(differs).map(|one| one.path.join(".")).collect();
    (!names.is_empty())
        .then(|| format!("your own clients of {} fail until they follow its TLS and authentication", names.join(", ")))
}
