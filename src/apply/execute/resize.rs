//! Patches PVCs, and waits for their volumes.

use kube_verdict::text::Quantity;
use serde_json::Value;

use super::wait::{Waiter, polled};
use super::{Executor, Gate};
use crate::apply::session::Session;
use crate::apply::{Error, Result};
use crate::cluster::{Attempt, ErrorKind, ObjectRef, Patch};
use crate::observe::live::Pvc;
use crate::observe::resize::{self, Obstacle};
use crate::observe::rollout::Rollout;

const AWAITS_KUBELET: &str =
    "; the kubelet still has to grow the file system, which some drivers do only when the pod restarts";

impl Executor<'_, '_, '_> {
    /// Each try reads the PVC again, because somebody may have grown it further by hand.
    pub(super) fn patch_pvc(&mut self, name: &ObjectRef, patch: &Value) -> Result<()> {
        let size = Quantity::parse(Pvc(patch).requested_size());
        let session @ Session { cluster, .. } = self.session;
        session.patience().repeat(|attempt| {
            if attempt == Attempt::Repeated {
                self.pass(Gate::Objects)?;
            }
            let Some(claim) = cluster.get(std::slice::from_ref(name))?.pop() else { return Ok(()) };
            let corrects_request =
                Pvc(&claim).resize_error().is_some() && size > Quantity::parse(Pvc(&claim).capacity());
            let mut needed = patch.clone();
            if Quantity::parse(Pvc(&claim).requested_size()) >= size
                && !corrects_request
                && let Some(fields) = needed.get_mut("spec").and_then(Value::as_object_mut)
            {
                fields.shift_remove("resources");
            }
            session.confirm_lock()?;
            cluster.kubectl.patch(&cluster.namespace, name, &Patch::Merge(needed)).map_err(|mut error| {
                if size.is_some() && matches!(error.kind, ErrorKind::Forbidden | ErrorKind::Invalid) {
                    error.message =
                        format!("{error}. If that cannot be changed, apply the earlier size. {}", resize::NEW_POOL);
                }
                error.into()
            })
        })
    }
}

impl Waiter<'_> {
    /// Waits until the volumes of PVCs have a VolumeAttributesClass.
    pub fn for_attributes(&self, names: &[ObjectRef], class: &str) -> Result<()> {
        let Session { cluster, console, .. } = self.session;
        self.until(None, |turn| {
            let mut open = 0;
            for claim in cluster.get(names)? {
                let (name, pvc) = (format!("pvc/{}", ObjectRef::of(&claim).name), Pvc(&claim));
                let refusal = |reason: &str| {
                    Err(Error::Stopped(format!("{name} does not get the VolumeAttributesClass {class}: {reason}")))
                };
                let cause = match pvc.modification() {
                    _ if pvc.attributes_class().is_none() => {
                        return refusal("the API server has dropped the field, as it does before 1.34");
                    }
                    Some("Infeasible") => {
                        return refusal("the driver refuses it; see the PVC's events, and apply another class");
                    }
                    Some("Pending") => "the class has to exist, and the driver has to support it",
                    _ => "",
                };
                let (text, is_complete) = (format!("attributes of {class}"), pvc.modification().is_none());
                console.show(
                    &name,
                    &Rollout { done: u64::from(is_complete), total: 1, text, is_complete, has_failed: false },
                    cause,
                );
                open += usize::from(!is_complete);
            }
            Ok(polled(open, turn))
        })
    }

    /// Waits until the volumes of PVCs are as large as requested, or until more waiting would not help.
    pub fn for_pvcs(&self, names: &[ObjectRef]) -> Result<()> {
        let Session { cluster, console, .. } = self.session;
        self.until(None, |turn| {
            let (mut open, events) = (0, if turn.explains { self.warnings() } else { Vec::new() });
            for claim in cluster.get(names)? {
                let (name, pvc) = (format!("pvc/{}", ObjectRef::of(&claim).name), Pvc(&claim));
                let mut text = format!("{} of {}", pvc.capacity(), pvc.requested_size());
                let obstacle = Obstacle::find(&claim, &events);
                // Right after its pod has stopped, a volume still has the old complaint.
                if let Some(Obstacle { cause, way_out, .. }) =
                    obstacle.as_ref().filter(|found| found.is_final || turn.explains && found.needs_detach)
                {
                    return Err(Error::Stopped(format!("{name} stays at {text}: {cause}. {way_out}")));
                }
                if pvc.awaits_file_system_resize() {
                    text.push_str(AWAITS_KUBELET);
                }
                let is_complete = pvc.awaits_file_system_resize() || !pvc.is_resizing();
                let rollout = Rollout { done: u64::from(is_complete), total: 1, text, is_complete, has_failed: false };
                console.show(&name, &rollout, obstacle.as_ref().map_or("", |found| &found.cause));
                open += usize::from(!is_complete);
            }
            Ok(polled(open, turn))
        })
    }
}
