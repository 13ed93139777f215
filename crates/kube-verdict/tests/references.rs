//! References between objects: which ones lead nowhere, in a whole platform and in a part of one.

use kube_verdict::references::{Scope, faults};
use kube_verdict::schema::resources;
use kube_verdict::source::Source;
use kube_verdict::yaml::parse;

/// Returns the rules that the objects break, each with its path. Warnings begin with `~`.
fn broken(objects: &[&str], scope: Scope) -> Vec<String> {
    let source = Source::new("a.yaml", objects.join("\n---\n"));
    let stream = parse(&source);
    let all: Vec<_> = stream.documents.iter().flat_map(resources).flatten().collect();
    let text = |(_, fault): (usize, kube_verdict::schema::Fault)| {
        format!("{}{} {}", if fault.is_warning { "~" } else { "" }, fault.rule, fault.path)
    };
    faults(&all, scope).into_iter().map(text).collect()
}

const PODS: &str = "{apiVersion: apps/v1, kind: Deployment, metadata: {name: shop}, spec: {template: {metadata: {labels: \
                    {app: shop, tier: web}}}}}";

fn service(spec: &str) -> String {
    format!("{{apiVersion: v1, kind: Service, metadata: {{name: s}}, spec: {{{spec}}}}}")
}

#[test]
fn selectors() {
    const MISSING: &str = "~dangling-selector spec.selector";
    for (selector, complete, partial) in [
        ("{app: shop}", &[][..], &[][..]),
        ("{app: shop, tier: web}", &[], &[]),
        ("{statefulset.kubernetes.io/pod-name: shop-0}", &[], &[]),
        ("{app: shopp}", &[MISSING], &[MISSING]),
        // These pods may come from elsewhere, or get this label when they run.
        ("{app: database}", &[MISSING], &[]),
        ("{app: shop, role: leader}", &[MISSING], &[]),
    ] {
        let service = service(&format!("selector: {selector}"));
        assert_eq!(broken(&[PODS, &service], Scope::Complete), complete, "{selector}");
        assert_eq!(broken(&[PODS, &service], Scope::Partial), partial, "{selector}");
    }
    let elsewhere = PODS.replace("name: shop", "name: shop, namespace: b");
    let service = service("selector: {app: shop}").replace("name: s", "name: s, namespace: a");
    assert_eq!(broken(&[&elsewhere, &service], Scope::Complete), [MISSING]);
}

#[test]
fn node_ports() {
    let port = |port: &str| service(&format!("ports: [{port}]"));
    let one = port("{port: 1, nodePort: 30001}");
    let udp = port("{port: 1, nodePort: 30001, protocol: UDP}").replace("name: s", "name: t");
    assert!(broken(&[&one, &udp], Scope::Complete).is_empty());
    let twice = broken(&[&one, &one.replace("name: s", "name: t")], Scope::Complete);
    assert_eq!(twice, ["node-port spec.ports[0].nodePort"]);
    let outside = broken(&[&port("{port: 1, nodePort: 80}")], Scope::Partial);
    assert_eq!(outside, ["~node-port spec.ports[0].nodePort"]);
}

#[test]
fn names() {
    let map = |metadata: &str| format!("{{apiVersion: v1, kind: ConfigMap, metadata: {{{metadata}}}}}");
    let (a, b) = (map("name: a"), map("name: a, namespace: b"));
    assert!(broken(&[&a, &b, &map("generateName: a"), &map("generateName: a")], Scope::Complete).is_empty());
    assert_eq!(broken(&[&a, &b, &a], Scope::Complete), ["duplicate-object metadata.name"]);
}

#[test]
fn the_first_of_equally_similar_services_is_suggested() {
    let services =
        (100..300).map(|number| format!("{{apiVersion: v1, kind: Service, metadata: {{name: headless-{number}}}}}"));
    let set = "{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: a}, spec: {serviceName: headless-xyz}}";
    let source = Source::new("a.yaml", services.chain([set.to_owned()]).collect::<Vec<_>>().join("\n---\n"));
    let stream = parse(&source);
    let all: Vec<_> = stream.documents.iter().flat_map(resources).flatten().collect();
    let fix = &faults(&all, Scope::Partial)[0].1.fix;
    assert!(fix.starts_with("write `headless-100`"), "{fix}");
}

#[test]
fn odd_shapes() {
    for spec in ["1", "[]", "{ports: 1}", "{ports: [1, [], {nodePort: a}]}", "{selector: [a]}", "{serviceName: [a]}"] {
        for kind in ["StatefulSet", "Service", "Pod", "CronJob"] {
            let object = format!("{{apiVersion: v1, kind: {kind}, metadata: {{name: a}}, spec: {spec}}}");
            broken(&[&object, PODS], Scope::Complete);
        }
    }
}

const WEB: &str = "{apiVersion: v1, kind: Service, metadata: {name: front, namespace: a, labels: {app: front}}, \
                   spec: {selector: {app: shop}, ports: [{name: http, port: 80, targetPort: 8080}]}}";

/// Returns the last field in the path of each fault that an object has beside `WEB` and its pods.
fn wrong_fields(api_version: &str, kind: &str, body: &str) -> String {
    let object = format!("{{apiVersion: {api_version}, kind: {kind}, metadata: {{name: x}}, {body}}}");
    let found = broken(&[PODS, WEB, &object], Scope::Complete);
    assert!(found.iter().all(|fault| fault.starts_with("~dangling-")), "{found:?}");
    found.iter().filter_map(|fault| fault.rsplit('.').next()).collect()
}

#[test]
fn backends() {
    for (backend, field) in [
        ("front, port: {number: 80}", ""),
        ("front, port: {name: http}", ""),
        ("front, port: {number: 8080}", "port"),
        ("front, port: {name: web}", "port"),
        ("front, port: {name: use-annotation}", ""),
        ("front, port: {number: '${PORT}'}", ""),
        ("fronnt", "name"),
        ("shop", "name"),
        // These may come from elsewhere.
        ("front2", ""),
        ("database", ""),
    ] {
        let body = format!("spec: {{rules: [{{http: {{paths: [{{backend: {{service: {{name: {backend}}}}}}}]}}}}]}}");
        assert_eq!(wrong_fields("networking.k8s.io/v1", "Ingress", &body), field, "{backend}");
    }
    for (more, field) in [("", "port"), ("namespace: b", ""), ("kind: ServiceImport", "")] {
        let body = format!("spec: {{rules: [{{backendRefs: [{{name: front, port: 81, {more}}}]}}]}}");
        assert_eq!(wrong_fields("gateway.networking.k8s.io/v1", "HTTPRoute", &body), field, "{more}");
    }
    assert_eq!(wrong_fields("route.openshift.io/v1", "Route", "spec: {to: {kind: Service, name: fron}}"), "name");
    let webhooks = "webhooks: [{clientConfig: {service: {name: front, namespace: a, port: 443}}}]";
    assert_eq!(wrong_fields("admissionregistration.k8s.io/v1", "MutatingWebhookConfiguration", webhooks), "port");
}

#[test]
fn monitors() {
    for (app, port, field) in [
        ("front", "http", ""),
        ("front", "metrics", "port"),
        ("fronnt", "http", "selector"),
        ("shop", "http", "selector"),
        ("database", "http", ""),
    ] {
        let body = format!("spec: {{selector: {{matchLabels: {{app: {app}}}}}, endpoints: [{{port: {port}}}]}}");
        assert_eq!(wrong_fields("monitoring.coreos.com/v1", "ServiceMonitor", &body), field, "{app} {port}");
    }
}
