//! Corrects values by what live StatefulSets have.

use kube_verdict::pod::items;
use kube_verdict::source::Findings;
use serde_json::Value;

use super::draft::{PLAIN, State};
use super::edit::below;
use super::{Request, Side};
use crate::manifest::json::text;
use crate::model::component::COMPONENTS;

/// Returns `side` with the replicas, disk sizes and versions of these StatefulSets.
pub(crate) fn with_sizes_of(side: &Side, sets: &[&Value], request: &Request) -> Result<Side, Findings> {
    let state = State::of(side.clone(), PLAIN, request, &mut Findings::default())?;
    let mut corrected = side.clone();
    for set in sets {
        let (name, labels) = (text(set, "/metadata/name"), &set["metadata"]["labels"]);
        let rendered = state.checked.objects().iter().find(|own| own.kind() == "StatefulSet" && own.name() == name);
        let component = COMPONENTS.iter().find(|component| labels["app.kubernetes.io/name"] == component.name);
        let (Some(rendered), Some(component)) = (rendered.map(|object| &object.value), component) else { continue };
        let section = match state.platform.cluster.pools.iter().find(|pool| pool.stateful_set == name) {
            Some(pool) => pool.path(&[]),
            None => labels["cpgen.dev/cluster"]
                .as_str()
                .map_or(vec![component.key], |own| vec![component.key, "clusters", own]),
        };
        let mut follow = |path: Vec<&str>, pointer: &str| {
            let live = set.pointer(pointer).filter(|live| rendered.pointer(pointer).is_some_and(|own| own != *live));
            live.into_iter().for_each(|live| corrected.set(&path, live.clone()));
        };
        follow(below(&section, &["replicas"]), "/spec/replicas");
        follow(vec![component.key, "version"], "/metadata/labels/app.kubernetes.io~1version");
        let claims: Vec<&Value> = items(&set["spec"], "volumeClaimTemplates").collect();
        for disk in side.keys(&below(&section, &["storage"])) {
            let path = below(&section, &["storage", disk]);
            let is_it = |claim: &&Value| claim["metadata"]["name"] == disk;
            match claims.iter().copied().find(is_it) {
                Some(claim) => {
                    corrected.set(&below(&path, &["size"]), text(claim, "/spec/resources/requests/storage"));
                }
                None if items(&rendered["spec"], "volumeClaimTemplates").any(|claim| is_it(&claim)) => {
                    corrected.put(&path, None);
                }
                None => {}
            }
        }
    }
    Ok(corrected)
}
