//! What the values declare, and brokers of an old version refuse.

use kube_verdict::source::Findings;

use super::quotas::SECTION;
use crate::model::part::lines::Feature;
use crate::model::resolved::Context;

pub(super) fn check(context: &Context, findings: &mut Findings) {
    let values = context.values;
    let version = context.version(&values.kafka.version);
    if !values.kafka.enabled || version.has(Feature::ScramApi) {
        return;
    }
    let mut warn = |path: &[&str], what: &str| {
        let sentence = format!("the Job fails, because brokers of Confluent Platform {} refuse {what}", version.0);
        context.warning(findings, "old-brokers", path, sentence, "upgrade the brokers to 6.1 or later first");
    };
    for (team, name, user) in values.all_users().filter(|(.., user)| !user.is_absent()) {
        let path = Vec::from_iter(team.into_iter().flat_map(|team| ["teams", team]).chain(["users", name]));
        if user.authentication.is_some() {
            warn(&[&path[..], &["authentication"]].concat(), "requests about SCRAM credentials");
        }
        if user.quotas.as_ref().is_some_and(|quotas| quotas.controller_mutation_rate.is_some()) {
            warn(&[&path[..], &["quotas", "controllerMutationRate"]].concat(), "this quota");
        }
    }
    for (id, _) in values.client_quotas.iter().filter(|(_, quotas)| quotas.controller_mutation_rate.is_some()) {
        warn(&[SECTION, id, "controllerMutationRate"], "this quota");
    }
}
