//! Why a pod would come back with less than its PVCs have now.

use serde_json::Value;

use crate::observe::live::Pvc;
use crate::observe::read::CLAIM;
use crate::observe::{Observation, pod};
use crate::roller::{Danger, Hazard};

/// Returns the hazard of a PVC that is being deleted.
pub fn terminating(claim: &Value) -> Option<Hazard> {
    pod::is_stopping(claim).then(|| {
        let text =
            format!("PVC {} is being deleted, and goes with its data as soon as its pod stops", pod::name(claim));
        let advice = claim["spec"]["volumeName"].as_str().map(|volume| {
            let patch = r#"'{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}'"#;
            format!("to keep the data, first run `kubectl patch pv {volume} -p {patch}`")
        });
        Hazard { danger: Danger::TerminatingPvc, text, advice: advice.unwrap_or_default(), loss: None }
    })
}

pub(super) fn in_claims(observation: &Observation, server: &Value) -> Vec<Hazard> {
    let unlabelled = observation.surroundings.iter().filter_map(|around| around.unlabelled_claims.known()).flatten();
    // A pod that has never mounted the volume has nothing to lose.
    let missing = |text: String| {
        let advice = "`cpgen status` says how to keep the data".to_owned();
        pod::has_started(server).then_some(Hazard { danger: Danger::MissingPvc, text, advice, loss: None })
    };
    let hazard =
        |name: &str| match observation.claims.iter().chain(unlabelled.clone()).find(|one| pod::name(one) == name) {
            Some(claim) if Pvc(claim).is_lost() => {
                missing(format!("the PV of PVC {name} is gone, so its pod could not start again"))
            }
            Some(claim) => terminating(claim),
            None if observation.unread.contains_key(CLAIM) => None,
            None => missing(format!("PVC {name} is gone, so its pod would come back with an empty disk")),
        };
    pod::claims(server).filter_map(hazard).collect()
}
