use indexmap::IndexMap;
use kube_verdict::source::Findings;
use serde_json::{Map, Value, json};

use super::{Audience, Context, Endpoint, Instance, NamedPort, TemplateObject, ingress_path, naming};
use crate::model::part::expose::{Expose, HttpIngress};
use crate::model::part::format::host_mistake;

/// Returns the fields of a Service for its template. Null fields are not written.
pub fn fields(kind: &str, selector: &IndexMap<String, String>, ports: Vec<Value>) -> Map<String, Value> {
    let empty = json!({
        "type": kind,
        "selector": selector,
        "ports": ports,
        "externalTrafficPolicy": null,
        "loadBalancerClass": null,
        "loadBalancerIP": null,
        "loadBalancerSourceRanges": null,
        "publishNotReadyAddresses": null,
    });
    match empty {
        Value::Object(map) => map,
        _ => Map::new(),
    }
}

/// Returns a port of a Service. It targets the container port by name. After a takeover it uses the number, because
/// until all pods are replaced, the Service also selects old pods, whose ports have other names.
pub fn port(instance: &Instance, port: &NamedPort) -> Value {
    let target = if instance.is_taken_over { json!(port.port) } else { json!(port.name) };
    let name = naming::port_name(instance, &port.name);
    json!({ "name": name, "port": port.port, "protocol": "TCP", "targetPort": target })
}

/// Adds the Service for clients outside the cluster and its address, if `settings` ask for one.
pub fn expose(
    context: &Context,
    instance: &mut Instance,
    settings: &Expose,
    section: &[&str],
    port_name: &str,
    findings: &mut Findings,
) {
    let path = [section, &["expose"]].concat();
    let Some(inner) = instance.ports.iter().find(|p| p.name == port_name).cloned() else { return };
    let ways = settings.ways();
    if ways.len() > 1 {
        let fix = format!("keep one of {} and set the rest to null", ways.join(" and "));
        return context.error(findings, "two-exposures", &path, "this component is exposed in more than one way", fix);
    }
    instance.exposed.extend((!ways.is_empty()).then_some(inner.port));
    instance.http_exposure = Some((section.iter().map(|key| (*key).to_owned()).collect(), settings.clone()));
    if let Some(ingress) = &settings.ingress {
        ingress_path::check(context, section, ingress, findings);
        return add_ingress(instance, ingress, &inner);
    }
    let scheme = instance.http_scheme;
    let mut entry = port(instance, &inner);
    let (kind, annotations, address, more) = match (&settings.node_port, &settings.load_balancer) {
        (None, None) => return,
        (Some(node_port), _) => {
            let port = match node_port.port {
                Some(port) => {
                    entry["nodePort"] = port.0.into();
                    port.0.to_string()
                }
                None => "<node port>".to_string(),
            };
            ("NodePort", node_port.annotations.clone(), format!("{scheme}://<node>:{port}"), Map::new())
        }
        (None, Some(balancer)) => {
            let form = "write a DNS name or an IP address (IPv6 in brackets), without scheme and port";
            if let Some((sentence, fix)) =
                host_mistake(&balancer.host, &balancer.host, form).filter(|_| !balancer.host.is_empty())
            {
                context.error(findings, "bad-host", &[&path[..], &["loadBalancer", "host"]].concat(), sentence, fix);
            }
            let outer = balancer.port.map_or(inner.port, |p| p.0);
            entry["port"] = outer.into();
            let mut more = Map::new();
            more.insert("loadBalancerClass".into(), json!(balancer.class));
            if !balancer.source_ranges.is_empty() {
                more.insert("loadBalancerSourceRanges".into(), json!(balancer.source_ranges));
            }
            ("LoadBalancer", balancer.annotations.clone(), balancer.url(scheme, inner.port), more)
        }
    };
    let mut fields = fields(kind, &instance.selector, vec![entry]);
    fields.extend(more);
    add_endpoint(instance, address, port_name);
    let object = TemplateObject {
        name: format!("{}-external", instance.name),
        annotations: instance.annotated(&annotations),
        ..instance.object("service-external.yaml", fields)
    };
    instance.objects.push(object);
}

/// Adds an Ingress for the client Service.
fn add_ingress(instance: &mut Instance, settings: &HttpIngress, inner: &NamedPort) {
    add_endpoint(instance, settings.url(), &inner.name);
    let named = |text: &str| (!text.is_empty()).then(|| text.to_string());
    let host = named(&settings.host);
    let tls = settings.tls.as_ref().map(|tls| {
        let hosts = host.as_ref().map(|host| vec![host]);
        json!([{ "hosts": hosts, "secretName": named(&tls.secret) }])
    });
    let port_name = naming::port_name(instance, &inner.name);
    let backend = json!({ "service": { "name": instance.name, "port": { "name": port_name } } });
    let (path, path_type) = ingress_path::rule(settings);
    let http = json!({ "paths": [{ "path": path, "pathType": path_type, "backend": backend }] });
    let mut fields = Map::new();
    fields.insert("ingressClassName".into(), json!(settings.class));
    fields.insert("tls".into(), json!(tls));
    fields.insert("rules".into(), json!([{ "host": host, "http": http }]));
    let annotations = instance.annotated(&settings.annotations);
    instance.objects.push(TemplateObject { annotations, ..instance.object("ingress.yaml", fields) });
}

fn add_endpoint(instance: &mut Instance, address: String, port_name: &str) {
    instance.endpoints.push(Endpoint {
        component: instance.folder.clone(),
        audience: Audience::Outside,
        protocol: if address.starts_with("https:") { "HTTPS" } else { "HTTP" },
        address,
        purpose: port_name.to_uppercase(),
    });
}
