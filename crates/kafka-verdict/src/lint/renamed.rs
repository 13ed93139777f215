//! An image with a name of its own may differ from Confluent's, so what only cpgen's labels reveal about it is a warning.

use std::collections::HashSet;

use kube_verdict::source::Severity;

use crate::judge::{Fault, faults};
use crate::platform::{Manifest, Platform};

/// Turns the errors into warnings that the names of the images would not show.
pub fn soften<'o>(found: &mut [Fault], platform: &Platform, objects: impl Iterator<Item = Manifest<'o>> + Clone) {
    let is_error = |fault: &Fault| fault.mistake.severity == Severity::Error;
    if !found.iter().any(is_error) || !platform.processes.iter().any(|process| process.is_renamed) {
        return;
    }
    let mut by_name = Platform::read(objects);
    by_name.processes.iter_mut().filter(|process| process.is_renamed).for_each(|process| process.know_image_by_name());
    let errors = faults(&by_name).into_iter().filter(is_error);
    let certain: HashSet<_> = errors.map(|fault| (fault.id.clone(), fault.mistake.rule)).collect();
    for fault in found.iter_mut().filter(|fault| !certain.contains(&(fault.id.clone(), fault.mistake.rule))) {
        fault.mistake.severity = Severity::Warning;
    }
}
