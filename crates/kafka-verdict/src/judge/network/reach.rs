//! Why a container does not reach a host or a port. Other rules report it.

use kube_verdict::pod::items;
use serde_json::Value;

use crate::change::words::quoted;
use crate::dialect::cpgen;
use crate::judge::spelling::slip;
use crate::platform::process::{Origin, Process};
use crate::platform::{Platform, has_address, is_local};

/// Says why a container does not find a host. The second text is the name to write instead.
pub fn lost(process: &Process, platform: &Platform, host: &str) -> Option<(String, Option<String>)> {
    let uses_host = process.pod.get("hostNetwork").and_then(Value::as_bool) == Some(true);
    if process.origin != Origin::Container || uses_host || host.contains(['{', '$']) {
        return None;
    }
    if is_local(host) {
        // Another container of the pod may listen there.
        let is_alone = items(process.pod, "containers").count() == 1;
        return is_alone.then(|| (format!("{} is the container itself, where nothing else runs", quoted(host)), None));
    }
    let namespace = process.namespace();
    // A long name in the same namespace means the same as the short one.
    let is_near = |(_, rest): &(&str, &str)| !namespace.is_empty() && rest.split('.').take(2).eq([namespace, "svc"]);
    let host = host.split_once('.').filter(is_near).map_or(host, |(name, _)| name);
    if host.contains('.') || platform.service(host, namespace).is_some() {
        return None;
    }
    let component = process.label(cpgen::PLATFORM_LABEL).and_then(|name| host.strip_prefix(name));
    if component == Some("-schema-registry") && platform.behind(host, namespace).is_none() {
        return Some((format!("this platform has no Service {}", quoted(host)), None));
    }
    if platform.behind(host, namespace).is_some() {
        // Kubernetes gives no names to workloads, as Compose does.
        let (service, _) = platform.services_of(host, namespace).first().filter(|_| process.is_in_cluster())?;
        let sentence = format!("{} is a workload, and only Services have names", quoted(host));
        return Some((sentence, Some(service.name.clone())));
    }
    // The short name of a Service counts only in its own namespace.
    let mut servers =
        platform.processes.iter().take(1000).filter(|one| !one.namespace().is_empty() && !namespace.is_empty());
    if let Some(other) = servers.find(|one| platform.service(host, one.namespace()).is_some()) {
        let sentence = format!("Service {} is in namespace {}", quoted(host), other.namespace());
        return Some((sentence, Some(format!("{host}.{}", other.namespace()))));
    }
    // Other files may have objects too, so only a typing mistake counts.
    let near = slip(host, platform.hosts(namespace))?;
    Some((format!("nothing is called {}", quoted(host)), Some(near.to_owned())))
}

/// Says why nobody answers at a port of a Service.
pub fn closed(process: &Process, platform: &Platform, host: &str, port: &str) -> Option<(String, String)> {
    let mut labels = host.split('.');
    let (name, namespace) = (labels.next()?, labels.next().unwrap_or(process.namespace()));
    let service = platform.service(name, namespace).filter(|service| has_address(service))?;
    let ports = items(service.get("spec")?, "ports").filter_map(|one| one.get("port"));
    let ports: Vec<String> = ports.map(Value::to_string).collect();
    let is_closed = !ports.is_empty() && port.parse::<u16>().is_ok() && !ports.iter().any(|own| own == port);
    is_closed
        .then(|| (format!("Service {} has no port {port}", quoted(name)), format!("take port {}", ports.join(" or "))))
}

/// Says why a container does not reach a port of a host, and how to correct that.
pub fn unreachable(process: &Process, platform: &Platform, host: &str, port: &str) -> Option<(String, String)> {
    let fix = |near: Option<String>| near.map_or("name the other server".to_owned(), |near| format!("write `{near}`"));
    lost(process, platform, host)
        .map(|(sentence, near)| (sentence, fix(near)))
        .or_else(|| closed(process, platform, host, port))
}
