//! ServiceMonitors, which select Services by their labels.

use super::{Known, MOST, can_meet, is_slip, pairs, ports_of};
use crate::schema::{Fault, Resource, Step};
use crate::source::excerpt;
use crate::yaml::Node;

/// Reports a monitor that scrapes nothing: it misses the Service that it is meant for, or all ports of that Service.
pub fn fault(monitor: &Resource, known: &Known) -> Option<Fault> {
    let spec = monitor.node.get("spec")?;
    let selector: Vec<_> = pairs(spec.get("selector")?.get("matchLabels")?).collect();
    let mut services: Vec<&Resource> = known.services.values().flatten().take(MOST).copied().collect();
    if selector.is_empty() || services.len() == MOST {
        return None;
    }
    services.retain(|service| spec.get("namespaceSelector").is_some() || can_meet(service, monitor));
    let fits = |service: &Resource, [section, map]: [&str; 2], is_equal: fn(&str, &str) -> bool| {
        let label = |key: &str| service.node.get(section)?.get(map)?.get(key)?.text();
        selector.iter().all(|(key, wanted)| label(key).is_some_and(|value| value == *wanted || is_equal(value, wanted)))
    };
    const LABELS: [&str; 2] = ["metadata", "labels"];
    let selected: Vec<_> =
        services.iter().filter(|service| fits(service, LABELS, |value, _| value.contains('$'))).collect();
    if selected.is_empty() {
        // People also take the labels of the pods for those of the Service.
        let meant = services
            .iter()
            .find(|service| fits(service, LABELS, is_slip) || fits(service, ["spec", "selector"], str::eq))?;
        let fix = format!("write the same labels here and in `metadata.labels` of Service {}", meant.name());
        let path = [Step::Field("spec"), Step::Field("selector")];
        return Some(monitor.fault("dangling-selector", &path, "this selector matches no Service", fix).as_warning());
    }
    let endpoints = spec.get("endpoints")?.list()?.iter().take(MOST);
    let wanted: Vec<&str> = endpoints.map(|endpoint| endpoint.get("port")?.text()).collect::<Option<_>>()?;
    let mut offered =
        selected.iter().flat_map(|service| ports_of(service)).filter_map(|port| port.get("name").and_then(Node::text));
    if offered.any(|name| wanted.contains(&name) || name.contains('$')) {
        return None;
    }
    let sentence = format!("no selected Service has a port called `{}`", excerpt(wanted.first()?));
    let path = [Step::Field("spec"), Step::Field("endpoints"), Step::Item(0), Step::Field("port")];
    Some(monitor.fault("dangling-backend", &path, sentence, "write the `name` of a port of the Service").as_warning())
}
