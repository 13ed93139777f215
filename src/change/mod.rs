//! Two platforms become refusals, restarts and risks. The rules here read the state of provisioning; those about Kafka's nodes
//! are in kafka-verdict.

mod leftovers;
mod permissions;
mod schemas;
mod state;
mod statements;
mod teams;

use kube_verdict::diff::{Diff, Object, Outcome, diff};
use kube_verdict::schema::Minor;
use kube_verdict::source::Findings;

use state::State;

use crate::model::component::provisioning::{COMPONENT, WATCHER};

/// Returns what happens if `new` is applied over `old`, and warnings about what cannot be checked.
pub fn assess(old: Vec<Object>, new: Vec<Object>, minor: Minor) -> (Diff, Findings) {
    let mut diff = diff(old, new, minor);
    let side = |of: fn(&Outcome) -> Option<&Object>| diff.outcomes.iter().filter_map(of);
    let before = || side(|outcome| outcome.old.as_ref());
    let after = || side(|outcome| outcome.new.as_ref());
    let states = [State::read(before()), State::read(after())];
    let entries = |section| states.each_ref().map(|state| state.entries(section));
    let mut risks = kafka_verdict::change::risks(before(), after(), teams::topics(&states));
    risks.extend(teams::risks(&states));
    risks.extend(leftovers::risks(&states, &diff.outcomes));
    risks.extend(permissions::risks(before(), entries("users")));
    let (refused, unchecked) = schemas::judge(after(), entries("schemas"));
    risks.extend(refused);
    risks.extend(statements::risks(entries("statements")));
    // Like a Job, the watcher gets a new pod for each change of topics or users. It serves no client.
    let watchers: Vec<_> = after().filter(|object| is_watcher(object)).map(|object| &object.id).collect();
    diff.restarts.retain(|restart| !watchers.contains(&&restart.workload));
    diff.risks = risks;
    (diff, unchecked)
}

fn is_watcher(object: &Object) -> bool {
    let labels = &object.stored["metadata"]["labels"];
    labels["app.kubernetes.io/name"] == COMPONENT.name && labels["app.kubernetes.io/component"] == WATCHER
}
