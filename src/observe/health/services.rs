//! Can a client get through? From an Ingress or an advertised address to a Service, and from there to a port of a pod.

use kube_verdict::pod::items;
use kube_verdict::source::shell_word;
use serde_json::{Map, Value, json};

use super::quorum::template;
use super::workloads::describe;
use super::{Findings, Kind, Problem};
use crate::manifest::json::text;
use crate::model::Values;
use crate::model::component::COMPONENTS;
use crate::observe::autoscaling::{AUTOSCALER, is_autoscaled};
use crate::observe::listener::Advertised;
use crate::observe::live::Workload;
use crate::observe::owner::later_editor;
use crate::observe::read::surroundings::{INGRESS, SERVICE, SLICE, Surroundings};
use crate::observe::rollout::pods_of;
use crate::observe::{Observation, Reason, pod};

const POD_NAME: &str = "statefulset.kubernetes.io/pod-name";
/// Kubernetes needs a moment to publish a pod that has become Ready.
const PUBLISHING_SECONDS: i64 = 30;

pub fn judge(observation: &Observation, around: &Surroundings, findings: &mut Findings) {
    let autoscalers = around.of_kind(AUTOSCALER).known().map(Vec::as_slice);
    let is_stopped = |workload: &&Value| workload["spec"]["replicas"] == 0 && !is_autoscaled(workload, autoscalers);
    for workload in observation.workloads().filter(is_stopped) {
        let finding = Problem::new(Kind::ScaledToZero, pod::name(workload), "scaled to zero, so it serves nobody");
        // The values cannot say that, but a stage of a plan can.
        let is_served = !pod::client_ports(template(workload)).is_empty();
        let is_planned = observation.stage().is_some() || observation.lock_holder().is_some();
        findings.add(is_served && !is_planned, finding.applied_again(observation, "statefulset,deployment"));
    }
    let Some(services) = findings.wanted("Services", around.of_kind(SERVICE)) else { return };
    if observation.unread.keys().any(|kind| kind == "pod" || kind.ends_with(".apps")) {
        return;
    }
    let slices = findings.wanted("EndpointSlices", around.of_kind(SLICE));
    let mut broken: Vec<&Value> = Vec::new();
    for service in services.iter().filter(|service| observation.owns(service) && serves_clients(service)) {
        let Some(workload) = observation.twin_workload(service) else {
            without_workload(observation, around, service, findings);
            continue;
        };
        let cause = fault(observation, service, workload).or_else(|| unpublished(observation, service, slices?));
        if let Some(cause) = cause {
            broken.push(workload);
            let problem =
                Problem::new(Kind::ServiceBroken, &format!("Service {}", pod::name(service)), "leads to no pod");
            let problem = problem.cause(&cause).applied_again(observation, SERVICE);
            findings.problem(with_added_labels(observation, service, workload, problem));
        }
        strangers(observation, service, slices.map_or(&[], Vec::as_slice), findings);
        addresses(observation, service, workload, findings);
    }
    let ingresses = findings.wanted("Ingresses", around.of_kind(INGRESS)).map_or(&[][..], Vec::as_slice);
    for workload in observation.workloads().filter(|workload| workload["spec"]["replicas"] != 0) {
        // A Service that is broken is not missing too.
        if !broken.iter().any(|other| pod::component(other) == pod::component(workload)) {
            missing(observation, services, workload, findings);
            advertised(observation, services, ingresses, workload, findings);
        }
    }
    for ingress in ingresses.iter().filter(|ingress| observation.owns(ingress)) {
        backends(observation, services, ingress, findings);
    }
}

fn ports(service: &Value) -> impl Iterator<Item = &Value> {
    items(&service["spec"], "ports").filter(|port| !pod::OWN_PORTS.contains(&text(port, "/name")))
}

fn serves_clients(service: &Value) -> bool {
    ports(service).next().is_some() && COMPONENTS.iter().any(|known| known.name == pod::component(service))
}

/// Returns the one pod that a Service is for.
fn only_pod(service: &Value) -> Option<&str> {
    service["spec"]["selector"][POD_NAME].as_str()
}

/// True if a Service selects a pod, or the pods of a template.
fn selects(service: &Value, pod: &Value) -> bool {
    let labels = &pod["metadata"]["labels"];
    let matches = |(key, value): (&String, &Value)| labels[key] == *value || key == POD_NAME && pod["kind"] != "Pod";
    service["spec"]["selector"].as_object().is_some_and(|selector| !selector.is_empty() && selector.iter().all(matches))
}

/// Returns the number of the pod's port to which the port of a Service leads.
fn target(port: &Value, pod: &Value) -> Option<u64> {
    let mut all = items(&pod["spec"], "containers").flat_map(|container| items(container, "ports"));
    match &port["targetPort"] {
        Value::String(name) => all.find(|own| own["name"] == *name)?["containerPort"].as_u64(),
        Value::Null => port["port"].as_u64(),
        number => number.as_u64(),
    }
}

/// A Service that outlives its workload is a leftover, unless the values still have the component.
fn without_workload(observation: &Observation, around: &Surroundings, service: &Value, findings: &mut Findings) {
    if only_pod(service).is_some() || observation.servers().any(|pod| selects(service, pod)) {
        return;
    }
    let is_declared = |values: &Value| {
        let key = COMPONENTS.iter().find(|known| known.name == pod::component(service))?.key;
        let defaults = serde_json::to_value(Values::default()).ok()?;
        let is_enabled = values[key]["enabled"].as_bool().or(defaults[key]["enabled"].as_bool())?;
        let others =
            |cluster: &str| ["clusters", "pools"].iter().any(|section| values[key][section][cluster].is_object());
        let cluster = pod::label(service, "cpgen.dev/cluster");
        // Controllers and ZooKeeper follow from other settings, and the quorum shows that they are missing.
        Some(
            is_enabled
                && !["kraft", "zookeeper"].contains(&key)
                && (["", "main"].contains(&cluster) || others(cluster)),
        )
    };
    let subject = format!("Service {}", pod::name(service));
    let finding = Problem::new(Kind::WorkloadMissing, &subject, "has no workload, so it serves nobody");
    let finding = finding.applied_again(observation, "statefulset,deployment");
    match around.values.as_ref().and_then(is_declared) {
        Some(true) => findings.problem(finding),
        _ => findings.warning(finding.also("If the values no longer have the component, delete the Service.")),
    }
}

/// Returns why a Service cannot lead to the pods that it was rendered for.
fn fault(observation: &Observation, service: &Value, workload: &Value) -> Option<String> {
    let templates = observation.workloads().map(template);
    let selected: Vec<&Value> = observation.servers().chain(templates).filter(|pod| selects(service, pod)).collect();
    // During a takeover, the pods of the chart have no component.
    let is_other = |pod: &&&Value| !["", pod::component(workload)].contains(&pod::component(pod));
    if let Some(other) = selected.iter().find(is_other) {
        return Some(format!("its selector matches pods of {}", pod::component(other)));
    }
    if selected.is_empty() {
        return Some(format!("its selector matches no pod of {}", pod::name(workload)));
    }
    if text(workload, "/spec/serviceName") == pod::name(service) && service["spec"]["clusterIP"] != "None" {
        return Some("it is not headless, so the pods have no DNS names".to_owned());
    }
    // While a port changes, old pods and the template differ, and one of them agrees with the Service.
    let is_wrong = |port: &&Value| {
        let own = |pod: &Value| pod::port(pod, text(port, "/name"));
        let is_known = port["targetPort"].is_string() || selected.iter().any(|pod| own(pod).is_some());
        let leads_there =
            |pod: &&Value| target(port, pod).is_some_and(|target| own(pod).is_none_or(|own| own == target));
        is_known && !selected.iter().any(leads_there)
    };
    let port = ports(service).find(is_wrong)?;
    Some(format!(
        "its port {} has the targetPort {}, where `{}` does not listen",
        port["port"],
        port["targetPort"],
        text(port, "/name")
    ))
}

/// An apply does not remove a label that somebody else has added to a selector.
fn with_added_labels(observation: &Observation, service: &Value, workload: &Value, problem: Problem) -> Problem {
    let keys = service["spec"]["selector"].as_object().into_iter().flat_map(|selector| selector.keys());
    let added = keys.filter(|key| *key != POD_NAME && template(workload)["metadata"]["labels"][key].is_null());
    let removal = Map::from_iter(added.map(|key| (key.clone(), Value::Null)));
    if removal.is_empty() {
        return problem;
    }
    let patch = shell_word(json!({ "spec": { "selector": removal } }).to_string());
    let command = format!("kubectl patch service -n {} {} -p {patch}", observation.namespace, pod::name(service));
    problem.fix(&format!("Remove the labels that the pods lack: `{command}`.")).next(describe(observation, service))
}

fn ready_endpoints<'s>(service: &Value, slices: &'s [Value]) -> impl Iterator<Item = &'s Value> {
    let slices = slices.iter().filter(|slice| pod::label(slice, "kubernetes.io/service-name") == pod::name(service));
    slices.flat_map(|slice| items(slice, "endpoints")).filter(|endpoint| endpoint["conditions"]["ready"] != false)
}

/// Warns of a Service that also leads to pods of somebody else.
fn strangers(observation: &Observation, service: &Value, slices: &[Value], findings: &mut Findings) {
    // The list of pods may be a moment older than the endpoints.
    let is_stranger = |name: &&str| match observation.pods.iter().find(|pod| pod::name(pod) == *name) {
        Some(pod) => !pod::is_server(pod) && !pod::is_stopping(pod),
        None => !observation.workloads().any(|workload| name.starts_with(&format!("{}-", pod::name(workload)))),
    };
    let mut pods = ready_endpoints(service, slices).filter_map(|endpoint| endpoint["targetRef"]["name"].as_str());
    if let Some(stranger) = pods.find(is_stranger) {
        findings.warning(
            Problem::new(
                Kind::ServiceBroken,
                &format!("Service {}", pod::name(service)),
                "also leads to a foreign pod",
            )
            .cause(&format!("its selector matches the pod {stranger}, which is no server of this platform"))
            .fix("Give that pod other labels, because some clients reach it instead of a server.")
            .next(describe(observation, service)),
        );
    }
}

fn unpublished(observation: &Observation, service: &Value, slices: &[Value]) -> Option<String> {
    let is_settled = |pod: &&Value| pod::is_ready_longer_than(pod, PUBLISHING_SECONDS, observation.time);
    let is_new = pod::seconds(text(service, "/metadata/creationTimestamp"))? + PUBLISHING_SECONDS > observation.time;
    let ready = observation.servers().filter(is_settled).find(|pod| selects(service, pod) && !is_new)?;
    let has_endpoint = ready_endpoints(service, slices).next().is_some();
    (!has_endpoint).then(|| format!("it has no ready endpoint, although {} is Ready", pod::name(ready)))
}

/// Judges the side of a Service that clients dial.
fn addresses(observation: &Observation, service: &Value, workload: &Value, findings: &mut Findings) {
    let (subject, spec) = (format!("Service {}", pod::name(service)), &service["spec"]);
    if spec["type"] == "LoadBalancer"
        && spec["externalIPs"].is_null()
        && items(&service["status"]["loadBalancer"], "ingress").count() == 0
    {
        let problem = Problem::new(Kind::ServiceBroken, &subject, "its load balancer has no address");
        let fix = "Its events say why. The cluster needs a controller for load balancers, and a free address.";
        findings.problem(problem.fix(fix).next(describe(observation, service)));
    }
    for field in ["type", "ports", "externalTrafficPolicy", "internalTrafficPolicy", "loadBalancerSourceRanges"] {
        let Some(manager) = later_editor(service, field) else { continue };
        let warning =
            Problem::new(Kind::ServiceChanged, &subject, format!("its `{field}` differs from what was applied"));
        let fix = "Clients may not reach it as before. Put the change into the values, or undo it.";
        let next = describe(observation, service);
        findings.warning(warning.cause(&format!("{manager} has set it")).fix(fix).next(next));
    }
    for port in ports(service).filter(|_| pod::name(service) == pod::name(workload) && spec["type"] == "ClusterIP") {
        let Some(usual) = pod::port(template(workload), text(port, "/name")).filter(|usual| port["port"] != *usual)
        else {
            continue;
        };
        let warning =
            Problem::new(Kind::ServiceBroken, &subject, format!("has the port {} instead of {usual}", port["port"]));
        findings.warning(
            warning.cause("the platform's own clients dial the port of the pods").applied_again(observation, SERVICE),
        );
    }
}

fn missing(observation: &Observation, services: &[Value], workload: &Value, findings: &mut Findings) {
    let mut report = |subject: &str, text: &str, cause: &str| {
        findings.problem(
            Problem::new(Kind::ServiceMissing, subject, text).cause(cause).applied_again(observation, SERVICE),
        );
    };
    let headless = workload["spec"]["serviceName"].as_str().filter(|name| !name.is_empty());
    if let Some(name) = headless.filter(|name| services.iter().all(|service| pod::name(service) != *name)) {
        report(
            &format!("Service {name}"),
            "missing",
            &format!("without it, the pods of {} have no DNS names", pod::name(workload)),
        );
    }
    let is_for_all = |service: &&Value| {
        let is_inside = service["spec"]["clusterIP"] != "None" && service["spec"]["type"] == "ClusterIP";
        only_pod(service).is_none()
            && (is_inside || pod::name(service) == pod::name(workload) || pod::is_kafka_node(workload))
    };
    let (pods, template) = (pods_of(workload, &observation.pods), template(workload));
    let bootstrap =
        Vec::from_iter(services.iter().filter(is_for_all).filter(|service| service["spec"]["clusterIP"] != "None"));
    let listeners = pods.first().map(|first| observation.advertised(first)).unwrap_or_default();
    for (name, number) in pod::client_ports(template) {
        // Of a node's listeners, clients use those that it advertises. The controllers need no Service but the headless one.
        let is_for_clients = !pod::is_kafka_node(workload)
            || listeners.iter().any(|own| own.listener == name && !own.is_of_controller)
            || pod::env(template, "CPGEN_READY_PORT") == Some(&number.to_string());
        let leads_there = |service: &&Value| {
            selects(service, template) && ports(service).any(|port| target(port, template) == Some(number))
        };
        if is_for_clients && !bootstrap.iter().any(leads_there) {
            report(
                pod::name(workload),
                "no Service leads to it",
                &format!("new clients cannot find its port {number}"),
            );
            return;
        }
    }
}

/// Follows each address that brokers advertise to clients outside, back to the listener of that broker.
fn advertised(
    observation: &Observation,
    services: &[Value],
    ingresses: &[Value],
    workload: &Value,
    findings: &mut Findings,
) {
    // During a roll, pods advertise what their ConfigMap no longer has.
    if pod::component(workload) != "kafka"
        || Workload(workload).updated_replicas() != Workload(workload).wanted_replicas()
    {
        return;
    }
    let brokers = Vec::from_iter(pods_of(workload, &observation.pods).into_iter().filter(|pod| pod::is_ready(pod)));
    let all =
        Vec::from_iter(brokers.iter().flat_map(|pod| observation.advertised(pod).into_iter().map(|one| (*pod, one))));
    if all.is_empty() && !brokers.is_empty() {
        let reason = brokers.iter().find_map(|broker| observation.interiors.get(pod::name(broker))?.why());
        // A broker that answers without them has the files of another template.
        let otherwise = Reason::RuledOut("the brokers' files do not name them".to_owned());
        findings.miss("advertised addresses", reason.unwrap_or(&otherwise));
    }
    let rules = || ingresses.iter().flat_map(|ingress| items(&ingress["spec"], "rules"));
    let has_rule = |address: &Advertised| rules().any(|rule| rule["host"] == address.host);
    let routed = Vec::from_iter(all.iter().filter(|(_, one)| has_rule(one)).map(|(_, one)| &one.listener));
    for (broker, address) in all.iter().filter(|(broker, one)| !one.is_of_pod(broker) && !one.is_loopback()) {
        let Advertised { listener, host, port, is_custom, .. } = address;
        // Brokers of the old chart listen on the port that they advertise.
        let bound = pod::port(broker, listener).unwrap_or(*port);
        let is_own =
            |service: &&Value| selects(service, broker) && (only_pod(service).is_some() || !observation.owns(service));
        let own = services.iter().filter(is_own).flat_map(|service| ports(service).map(move |entry| (service, entry)));
        let ways = Vec::from_iter(own.filter(|(_, entry)| target(entry, broker) == Some(bound)));
        let has_port = |(service, entry): &(&Value, &Value)| match text(service, "/spec/type") {
            "NodePort" => entry["nodePort"] == *port,
            "LoadBalancer" => entry["port"] == *port,
            // A router of the user leads to it, unless it was rendered with another type.
            _ => later_editor(service, "type").is_none(),
        };
        let cause = match ways.first() {
            None => "no Service leads to this listener of the broker".to_owned(),
            Some((service, _)) if !is_custom && !ways.iter().any(has_port) => {
                format!("Service {} has another type or port", pod::name(service))
            }
            Some(_) if routed.contains(&listener) && !has_rule(address) => "no Ingress has this host".to_owned(),
            Some(_) => continue,
        };
        let text = format!("advertises {host}:{port} on `{listener}`, which does not lead to it");
        let finding = Problem::new(Kind::AdvertisedAddress, pod::name(broker), text).cause(&cause);
        findings.add(!is_custom, finding.applied_again(observation, SERVICE));
    }
}

fn backends(observation: &Observation, services: &[Value], ingress: &Value, findings: &mut Findings) {
    let paths = items(&ingress["spec"], "rules").flat_map(|rule| items(&rule["http"], "paths"));
    for backend in paths.map(|path| &path["backend"]["service"]).filter(|backend| backend.is_object()) {
        let is_wanted = |port: &Value| {
            port["port"] == backend["port"]["number"]
                || port["name"].is_string() && port["name"] == backend["port"]["name"]
        };
        let has_port =
            |service: &Value| backend["name"] == pod::name(service) && items(&service["spec"], "ports").any(is_wanted);
        if !services.iter().any(has_port) {
            let problem =
                Problem::new(Kind::ServiceMissing, &format!("Ingress {}", pod::name(ingress)), "leads nowhere");
            let cause = format!("there is no Service {} with its port", text(backend, "/name"));
            findings.problem(problem.cause(&cause).applied_again(observation, SERVICE));
        }
    }
}
