//! Two platforms become refusals, restarts and risks. The rules here read the state of provisioning; those about Kafka's nodes
//! are in kafka-verdict.

pub(crate) mod accept;
mod entries;
pub(crate) mod keys;
mod leftovers;
mod mirrors;
mod offsets;
mod permissions;
mod pruned;
pub(crate) mod replication;
pub(crate) mod risks;
mod schemas;
mod state;
mod statements;
pub(crate) mod subject;
mod summary;
mod teams;

use std::borrow::Cow;

use kube_verdict::diff::{Diff, Object, Outcome, diff};
use kube_verdict::pod::items;
use kube_verdict::schema::Minor;
use kube_verdict::source::Findings;

pub use entries::name_entries;
use replication::{Shift, Shifts};
use state::State;
pub(crate) use state::{SECTIONS, is_state_file, plain};
pub(crate) use summary::summary;

use crate::model::component::provisioning::{COMPONENT, WATCHER};
use crate::model::part::image;
use crate::model::resolved::STAGE_LABEL;

/// Returns what happens if `new` is applied over `old`, and warnings about what cannot be checked.
pub fn assess(old: Vec<Object>, new: Vec<Object>, minor: Minor) -> (Diff, Findings) {
    with_risks(diff(old, new, minor))
}

/// The second half of [`assess`].
pub(crate) fn with_risks(mut diff: Diff) -> (Diff, Findings) {
    let tagged = sides(&diff).map(|side| Vec::from_iter(side.into_iter().map(with_image_tags)));
    let [old, new] = tagged.each_ref().map(|side| Vec::from_iter(side.iter().map(Cow::as_ref)));
    let (before, after) = (|| old.iter().copied(), || new.iter().copied());
    let earlier = State::read(before());
    let later = State::read_after(&earlier, after());
    let states = [earlier, later];
    let entries = |section| states.each_ref().map(|state| state.entries(section));
    let mut risks = kafka_verdict::change::risks(before(), after(), teams::topics(&states));
    risks.extend(Shifts::read(&states, [&old, &new]).risks());
    risks.extend(pruned::risks(&diff.outcomes));
    risks.extend(teams::risks(&states));
    risks.extend(leftovers::risks(&states, &diff.outcomes));
    risks.extend(mirrors::risks(&states));
    risks.extend(offsets::risks(entries("connectors")));
    risks.extend(permissions::risks(before(), entries("users")));
    let (refused, unchecked) = schemas::judge(after(), entries("schemas"));
    risks.extend(refused);
    risks.extend(statements::risks(after(), entries("statements")));
    // Like a Job, the watcher gets a new pod for each change of topics or users. It serves no client.
    let watchers: Vec<_> = after().filter(|object| is_watcher(object)).map(|object| object.id.clone()).collect();
    diff.restarts.retain(|restart| !watchers.contains(&restart.workload));
    diff.risks = risks;
    (diff, unchecked)
}

/// Admission may replace the tag of an image by a digest. The label of cpgen's workload still has the version.
fn with_image_tags(object: &Object) -> Cow<'_, Object> {
    let mut tagged = Cow::Borrowed(object);
    let version = object.stored["metadata"]["labels"]["app.kubernetes.io/version"].as_str();
    for (index, container) in items(&object.stored["spec"]["template"]["spec"], "containers").enumerate() {
        if let Some(((name, "", digest), version)) = container["image"].as_str().map(image::split).zip(version)
            && !digest.is_empty()
            && is_rendered(object)
        {
            tagged.to_mut().stored["spec"]["template"]["spec"]["containers"][index]["image"] =
                format!("{name}:{version}@{digest}").into();
        }
    }
    tagged
}

/// Returns the old and the new objects.
fn sides(diff: &Diff) -> [Vec<&Object>; 2] {
    let side = |of: fn(&Outcome) -> Option<&Object>| diff.outcomes.iter().filter_map(of).collect();
    [side(|outcome| outcome.old.as_ref()), side(|outcome| outcome.new.as_ref())]
}

pub(crate) fn is_watcher(object: &Object) -> bool {
    let labels = &object.stored["metadata"]["labels"];
    labels["app.kubernetes.io/name"] == COMPONENT.name && labels["app.kubernetes.io/component"] == WATCHER
}

/// True if a change of cpgen's Kafka nodes is safer in stages: it has such a risk, another version, more brokers to fill, other
/// numbers of replicas, or the Job that raises the metadata version.
pub fn needs_stages(diff: &Diff) -> bool {
    let is_old_node =
        |outcome: &&Outcome| outcome.id.kind == "StatefulSet" && outcome.old.as_ref().is_some_and(is_node);
    let nodes: Vec<&Outcome> = diff.outcomes.iter().filter(is_old_node).collect();
    let version = |object: &Option<Object>| {
        Some(object.as_ref()?.stored["metadata"]["labels"]["app.kubernetes.io/version"].clone())
    };
    let is_at_risk = |outcome: &&Outcome| {
        let is_upgraded = outcome.new.is_some() && version(&outcome.old) != version(&outcome.new);
        is_upgraded || diff.risks.iter().any(|risk| risk.object == outcome.id && risks::is_avoidable(risk.rule))
    };
    !nodes.is_empty() && (nodes.iter().any(is_at_risk) || raises_metadata(diff) || moves_replicas(diff))
}

/// Jobs expire, so only its ConfigMap shows that the Job is new.
fn raises_metadata(diff: &Diff) -> bool {
    let added = diff.outcomes.iter().filter(|outcome| outcome.old.is_none() && outcome.id.kind == "ConfigMap");
    let mut added = added.filter_map(|outcome| outcome.new.as_ref());
    added.any(|map| map.stored["metadata"]["labels"][STAGE_LABEL] == "metadata-version")
}

fn moves_replicas(diff: &Diff) -> bool {
    let Shifts { all, brokers: [before, after], is_self_balancing } = Shifts::of(diff);
    let mut objects = diff.outcomes.iter().filter_map(|outcome| outcome.new.as_ref()).filter(|new| is_rendered(new));
    let has_balancer =
        objects.any(|new| new.stored["metadata"]["labels"]["app.kubernetes.io/component"] == "rebalance");
    let stay_empty = after > before && !is_self_balancing && !has_balancer;
    before > 0 && (stay_empty || all.iter().any(Shift::needs_job))
}

/// True if `cpgen plan change` helps with a change: it needs stages, or a StatefulSet of cpgen has to be made again.
pub fn is_plannable(diff: &Diff) -> bool {
    let is_refused = |outcome: &Outcome| {
        let is_ours = outcome.new.as_ref().is_some_and(is_rendered);
        is_ours && outcome.id.kind == "StatefulSet" && !outcome.refusals.is_empty()
    };
    needs_stages(diff) || diff.outcomes.iter().any(is_refused)
}

fn is_rendered(object: &Object) -> bool {
    object.stored["metadata"]["labels"]["app.kubernetes.io/managed-by"] == "cpgen"
}

fn is_node(object: &Object) -> bool {
    let component = &object.stored["metadata"]["labels"]["app.kubernetes.io/name"];
    is_rendered(object) && ["kafka", "kraft"].iter().any(|name| component == name)
}
