//! What `kubernetes.mesh` adds to pods, Services and NetworkPolicies.

use indexmap::IndexMap;
use kube_verdict::pod::items;
use serde_json::{Value, json};

use super::resolved::{Context, DEPLOYMENT, Instance, METRICS, NamedPort, open_ports};
use super::section::Mesh;

/// The components whose pods pass requests on to each other, by IP.
const FORWARDING: [&str; 3] = ["connect", "ksql", "schema-registry"];

/// The components that do not speak HTTP.
const NODES: [&str; 3] = ["kafka", "kraft", "zookeeper"];

const AMBIENT_TUNNEL: u32 = 15008;
/// In ambient mode, the kubelet's probes come from these addresses.
const AMBIENT_PROBES: [&str; 2] = ["169.254.7.127/32", "fd16:9254:7127:1337:ffff:ffff:ffff:ffff/128"];
const LINKERD_INBOUND: u32 = 4143;

/// Asks for a native sidecar, unless the user's annotations say otherwise.
pub fn annotate(mesh: Option<Mesh>, annotations: &mut IndexMap<String, String>) {
    let keys: &[&str] = match mesh {
        Some(Mesh::Istio) => &["sidecar.istio.io/nativeSidecar"],
        // Older versions know only the first, which newer ones deprecate.
        Some(Mesh::Linkerd) => &[
            "config.alpha.linkerd.io/proxy-enable-native-sidecar",
            "config.beta.linkerd.io/proxy-enable-native-sidecar",
        ],
        Some(Mesh::IstioAmbient) | None => &[],
    };
    if !keys.iter().any(|key| annotations.contains_key(*key)) {
        annotations.extend(keys.iter().map(|key| ((*key).to_owned(), "true".to_owned())));
    }
}

pub fn join(context: &Context, instances: &mut [Instance]) {
    let Some(mesh) = context.values.kubernetes.mesh else { return };
    for instance in instances {
        annotate(Some(mesh), &mut instance.pod_annotations);
        let ports: Vec<NamedPort> = instance.ports.iter().filter(|port| port.name != METRICS).cloned().collect();
        if mesh != Mesh::IstioAmbient {
            probe_from_inside(instance);
        }
        match mesh {
            Mesh::Istio => declare_ports(instance, &ports),
            Mesh::IstioAmbient => {
                admit_tunnel(instance, AMBIENT_TUNNEL);
                let probes = json!({ "from": AMBIENT_PROBES.map(|cidr| json!({ "ipBlock": { "cidr": cidr } })) });
                lists(instance, "networkpolicy.yaml", "ingress").for_each(|rules| rules.push(probes.clone()));
            }
            Mesh::Linkerd => {
                admit_tunnel(instance, LINKERD_INBOUND);
                if NODES.contains(&instance.component) {
                    let numbers = Vec::from_iter(ports.iter().map(|port| port.port.to_string())).join(",");
                    instance.pod_annotations.entry("config.linkerd.io/opaque-ports".to_owned()).or_insert(numbers);
                }
            }
        }
    }
}

/// Replaces TCP probes, because a sidecar accepts every connection to its pod. It does not see those from inside.
fn probe_from_inside(instance: &mut Instance) {
    for probe in [&mut instance.startup_probe, &mut instance.readiness_probe, &mut instance.liveness_probe] {
        let socket = &probe["tcpSocket"];
        let named = instance.ports.iter().find(|port| socket["port"] == port.name).map(|port| port.port.into());
        if let Some(port) = socket["port"].as_u64().or(named).filter(|_| socket["host"].is_null()) {
            // A user's listener may have only the address of the pod.
            let script = format!(": <>/dev/tcp/127.0.0.1/{port} || : <>/dev/tcp/$HOSTNAME/{port}");
            json_patch::merge(probe, &json!({ "tcpSocket": null, "exec": { "command": ["bash", "-c", script] } }));
        }
    }
}

/// Iterates over one list in each object of a template.
fn lists<'i>(
    instance: &'i mut Instance,
    template: &'i str,
    field: &'i str,
) -> impl Iterator<Item = &'i mut Vec<Value>> {
    let objects = instance.objects.iter_mut().filter(move |object| object.template == template);
    objects.filter_map(move |object| object.fields.get_mut(field)?.as_array_mut())
}

fn declare_ports(instance: &mut Instance, ports: &[NamedPort]) {
    let is_deployment = instance.objects.iter().any(|object| object.template == DEPLOYMENT);
    if is_deployment && FORWARDING.contains(&instance.component) && !ports.is_empty() {
        instance.add_headless_service(&instance.selector.clone(), ports);
    }
    // If Istio detects HTTP, it routes by the header `Host`. A pod's IP there matches no Service, and gets no mutual TLS.
    lists(instance, "service-headless.yaml", "ports").flatten().for_each(|port| port["appProtocol"] = "tcp".into());
}

/// Lets the peers of each rule use the port on which the mesh delivers all traffic. The rule that opens metrics and exposed
/// ports to everybody is left out, because it would open all other ports too.
fn admit_tunnel(instance: &mut Instance, tunnel: u32) {
    let open = Vec::from_iter(open_ports(instance));
    let is_open_rule = |rule: &Value| {
        rule.get("from").is_none() && items(rule, "ports").all(|port| open.iter().any(|number| port["port"] == *number))
    };
    for rules in lists(instance, "networkpolicy.yaml", "ingress") {
        // An earlier rule can have the same ports, for clients.
        let open_rule = rules.iter().rposition(is_open_rule);
        let others = rules.iter_mut().enumerate().filter(|(index, _)| Some(*index) != open_rule);
        for ports in others.filter_map(|(_, rule)| rule.get_mut("ports")?.as_array_mut()) {
            ports.push(json!({ "port": tunnel }));
        }
    }
}
