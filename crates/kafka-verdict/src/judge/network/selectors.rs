//! Services, and the pods that they should select.

use std::collections::HashMap;

use kube_verdict::pod::items;

use crate::change::words::quoted;
use crate::judge::spelling::has_alike_labels;
use crate::judge::{At, Fault, warning};
use crate::platform::process::Process;
use crate::platform::{Manifest, Platform, has_address, pod_of, texts};

const RULE: &str = "service-selector";

pub fn of_objects<'o>(platform: &Platform<'o>) -> Vec<Fault<'o>> {
    let mut named: HashMap<(&str, &str), &Process> = HashMap::new();
    for one in platform.processes.iter().filter(|one| one.is_in_cluster()) {
        let names = [Some(one.id.name.as_str()), one.value["spec"]["serviceName"].as_str()];
        named.extend(names.into_iter().flatten().map(|name| ((one.namespace(), name), one)));
    }
    let services = platform.objects.iter().filter(|(id, _)| id.kind == "Service");
    let judge = |service: &Manifest<'o>| {
        let own = named.get(&(service.0.namespace.as_str(), service.0.name.as_str())).copied();
        let selected = platform.behind(&service.0.name, &service.0.namespace).unwrap_or_default();
        nobody(platform, *service, own, &selected).or_else(|| mixed(*service, &selected))
    };
    services.filter_map(judge).collect()
}

/// Finds a Service that was made for some pods, and does not select them.
fn nobody<'o>(
    platform: &Platform<'o>,
    (id, value): Manifest<'o>,
    own: Option<&Process>,
    selected: &[&Process],
) -> Option<Fault<'o>> {
    if let Some((set, number)) = pod_of(value) {
        let pods = platform.workload(set, &id.namespace).filter(|one| one.replicas > 0)?;
        let sentence = format!("it selects pod {set}-{number}, which does not exist");
        let fix = "remove the Service, or run more pods";
        return (!pods.ordinals().contains(&number)).then(|| warning(id, RULE, At::Pod("selector"), sentence, fix));
    }
    let selector = value.pointer("/spec/selector").filter(|_| selected.is_empty());
    // Others have the name of a workload and lead to its proxy.
    let is_near = |one: &&Process| {
        let differing = texts(selector).filter(|(key, value)| one.label(key) != Some(value)).count();
        let targets =
            items(&value["spec"], "ports").filter_map(|port| port.get("targetPort").or(port.get("port"))?.as_i64());
        let (targets, ports): (Vec<i64>, _) = (targets.take(100).collect(), one.own_ports());
        let has_port = targets.iter().any(|port| ports.contains(port));
        let has_other_ports = !has_port && !targets.is_empty() && !ports.is_empty();

        let is_meant =
            id.name.starts_with(&one.id.name) && !has_other_ports || has_port && has_alike_labels(one, selector);
        // Only an operator knows the labels of its pods.
        one.is_in_cluster() && one.namespace() == id.namespace && differing == 1 && is_meant
    };
    let near = || platform.processes.iter().take(1000).find(is_near).filter(|_| !platform.has_pods(id, selector));
    let own = own.filter(|own| !own.is_selected(selector) && !platform.has_pods(id, selector)).or_else(near)?;
    let (key, wanted) = texts(selector).find(|(key, value)| own.label(key) != Some(value))?;
    let sentence =
        format!("it leads nowhere: the pods of {} have no label {}", own.id.name, quoted(&format!("{key}: {wanted}")));
    Some(warning(id, RULE, At::Pod("selector"), sentence, "write the labels of the pod template into `selector`"))
}

/// Finds a Service that sends clients to pods of different programs.
fn mixed<'o>((id, value): Manifest<'o>, selected: &[&Process]) -> Option<Fault<'o>> {
    // A port with a name leads only to the pods that have it.
    let numbers =
        items(&value["spec"], "ports").filter_map(|port| port.get("targetPort").or(port.get("port"))?.as_i64());
    numbers.filter(|_| has_address(value)).take(100).find_map(|port| {
        let right = selected.iter().find(|one| one.own_ports().contains(&port))?;
        let is_deaf = |one: &&&Process| {
            let ports = one.own_ports();
            one.id != right.id && !ports.is_empty() && !ports.contains(&port)
        };
        let wrong = selected.iter().find(is_deaf)?;
        let sentence = format!("it also selects the pods of {}, which do not listen on port {port}", wrong.id.name);
        Some(warning(id, RULE, At::Pod("selector"), sentence, format!("add a label that only {} has", right.id.name)))
    })
}
