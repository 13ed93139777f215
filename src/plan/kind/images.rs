//! Keeps each component on the image of the old values until its stage, and on that of the new values afterwards.
//!
//! The registry and the edition are settings of the whole platform. If they change along with the version, a stage would combine
//! them into an image that neither side names. So the values of such a stage name the repositories themselves.

use kube_verdict::source::Findings;

use crate::model::component::{COMPONENTS, servers};
use crate::model::part::image;
use crate::model::resolved::{Instance, object_name};
use crate::plan::Side;
use crate::plan::draft::{Draft, State};
use crate::plan::edit::below;
use crate::plan::step::{Back, Step};

pub(super) const EDITION: [&str; 2] = ["platform", "edition"];
pub(super) const REGISTRY: [&str; 2] = ["images", "registry"];

/// Returns the repository of the pods of a section, with its registry. `None` if the section has no pods.
pub(super) fn repository<'s>(state: &'s State, section: &[&str]) -> Option<&'s str> {
    let component = COMPONENTS.iter().find(|component| section.first() == Some(&component.key))?;
    let name = object_name(&state.values, component, section.get(2).copied());
    // All pools of brokers have the same image, and the default pool may be empty.
    let is_of_section =
        |instance: &&Instance| instance.name == name || section == ["kafka"] && instance.component == "kafka";
    let image = &state.platform.instances.iter().find(is_of_section)?.image;
    Some(image::split(image).0)
}

pub(super) fn is_same(path: &[&str], side: &Side, state: &State) -> bool {
    let [ours, theirs] = [side, &state.side].map(|side| side.tree.get(path).map(|value| value.to_json()));
    ours == theirs
}

/// Gives a section the repository that it has in `source`, whatever registry and edition `next` has.
pub(super) fn pin(section: &[&str], source: &State, next: &mut Side) {
    if is_same(&EDITION, next, source) && is_same(&REGISTRY, next, source) {
        return;
    }
    if let Some(repository) = repository(source, section) {
        next.set(&below(section, &["image", "repository"]), repository);
    }
}

/// Gives the nodes the edition of the target. The other components keep their images.
pub(super) fn switch_edition(now: &State, target: &State, next: &mut Side) {
    next.take(&EDITION, &target.side);
    for section in servers().flat_map(|component| now.side.sections(component.key)) {
        pin(&section, now, next);
    }
}

/// Adds new pull Secrets before any stage pulls a new image.
pub(in crate::plan) fn pull_secrets(draft: &mut Draft) -> Result<(), Findings> {
    let (now, target, mut next) = draft.sides();
    let (old, new) = (&now.platform.pull_secrets, &target.platform.pull_secrets);
    let has_new_images =
        now.kafka_version() != target.kafka_version() || now.platform.metadata != target.platform.metadata;
    if !has_new_images || new.iter().all(|name| old.contains(name)) {
        return Ok(());
    }
    let both = new.iter().chain(old.iter().filter(|name| !new.contains(name)));
    next.set(&["images", "pullSecrets"], Vec::from_iter(both.cloned()));
    let step = Step::new("pull-secrets", "Add the pull Secrets", "The images of the later stages may need them.");
    draft.push(Step { back: Back::IfSafe, ..step }, next)
}
