//! The check that every platform passes before it leaves: what would the API server say, and do the objects find each
//! other?

use std::sync::Arc;

use kube_verdict::admission::{PodSecurity, pod_faults, size_fault};
use kube_verdict::references::{self, Scope};
use kube_verdict::schema::{Fault, Minor, Resource, Schemas, resources};
use kube_verdict::source::{Finding, Findings};
use kube_verdict::yaml::Node;

use crate::manifest::{Manifests, Object};
use crate::parallel;

pub use crate::moved::in_check::*;

/// Objects without errors. Only [`check`] creates this type. Copies share the objects.
#[derive(Clone, Debug)]
pub struct Checked {
    manifests: Arc<Manifests>,
}

impl Checked {
    /// The objects, in the order in which they are emitted.
    pub fn objects(&self) -> &[Object] {
        self.manifests.objects()
    }

    pub(crate) fn shared(&self) -> Arc<Manifests> {
        self.manifests.clone()
    }

    /// Keeps only the objects for which `wanted` returns true.
    pub fn only(mut self, wanted: impl Fn(&Object) -> bool) -> Checked {
        Arc::make_mut(&mut self.manifests).retain(wanted);
        self
    }

    /// Changes the objects in a way that no check depends on.
    pub(crate) fn edit(mut self, change: impl Fn(&mut Object)) -> Checked {
        Arc::make_mut(&mut self.manifests).objects_mut().iter_mut().for_each(change);
        self
    }

    /// Adds an object that is not for the API server but for another tool.
    pub fn with(mut self, object: Object) -> Checked {
        Arc::make_mut(&mut self.manifests).push(object);
        self
    }
}

/// Checks the objects as `minor` would. Kinds that do not belong to Kubernetes are accepted. Returns `None` for the
/// objects if there is an error; warnings are allowed.
pub fn check(manifests: Manifests, minor: Minor) -> (Option<Checked>, Findings) {
    let (checked, findings, ()) = check_beside(manifests, minor, |_| ());
    (checked, findings)
}

/// Like [`check`], while `other` reads the objects on another thread.
pub(crate) fn check_beside<T: Send>(
    manifests: Manifests,
    minor: Minor,
    other: impl FnOnce(&[Object]) -> T + Send,
) -> (Option<Checked>, Findings, T) {
    let (result, findings) = rayon::join(|| other(manifests.objects()), || judge(&manifests, minor));
    ((!findings.has_errors()).then_some(Checked { manifests: Arc::new(manifests) }), findings, result)
}

fn judge(manifests: &Manifests, minor: Minor) -> Findings {
    let mut schemas = Schemas::new(vec![minor]);
    schemas.ignore_missing = true;
    let nodes: Vec<Node> = parallel::map(manifests.objects(), |object| Node::from_json(&object.value));
    let of = |(object, node)| resources(node).into_iter().flatten().map(move |resource| (object, resource));
    let (owners, all): (Vec<&Object>, Vec<Resource>) = manifests.objects().iter().zip(&nodes).flat_map(of).unzip();
    // The API server only warns of a variable that is set twice, but the next `kubectl apply` may drop either value.
    let as_error = |fault: Fault| Fault { is_warning: fault.is_warning && fault.rule != "env-duplicate", ..fault };
    // The standards that Namespaces among the templates of users ask for.
    let mut pod_security = PodSecurity::default();
    all.iter().for_each(|resource| pod_security.learn(resource));
    let judge = |resource| {
        let faults = schemas.judge(resource).faults.into_iter().map(|(fault, _)| as_error(fault));
        faults
            .chain(pod_security.faults(resource, minor))
            .chain(pod_faults(resource))
            .chain(size_fault(resource))
            .collect()
    };
    let judged: Vec<Vec<Fault>> = parallel::map(&all, judge);
    let mut findings = Findings::default();
    let own =
        judged.into_iter().enumerate().flat_map(|(index, faults)| faults.into_iter().map(move |one| (index, one)));
    for (index, fault) in own.chain(references::faults(&all, Scope::Complete)) {
        findings.push(finding(owners[index], fault));
    }
    findings
}

/// Returns the finding with the object and its template: `StatefulSet/orders-kafka spec.replicas`.
fn finding(object: &Object, fault: Fault) -> Finding {
    let sentence = format!("{} (template {})", fault.sentence, object.template);
    Finding { sentence, ..fault.finding(format!("{} {}", object.id(), fault.path)) }
}
