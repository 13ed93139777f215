//! An import never makes a private load balancer public.

use serde_json::Value;

use super::in_force::{of_cfk, strimzi};
use super::platform::New;

const KEY: &str = "service.beta.kubernetes.io/azure-load-balancer-internal";
const PRIVATE: &str = "{ service.beta.kubernetes.io/azure-load-balancer-internal: 'true' }";

/// Returns for each load balancer whether it is private.
fn balancers(new: &New) -> Vec<bool> {
    let is_balancer = |object: &&Value| object["spec"]["type"] == "LoadBalancer";
    new.objects.iter().filter(is_balancer).map(|service| service["metadata"]["annotations"][KEY] == "true").collect()
}

#[track_caller]
fn stays_private(new: &New) {
    let balancers = balancers(new);
    assert!(balancers.len() >= 3 && balancers.iter().all(|is_private| *is_private), "{balancers:?} {:#}", new.report);
}

#[track_caller]
fn is_not_exposed(new: &New) {
    assert!(balancers(new).is_empty(), "{:#}", new.values);
    new.is_open("", "not exposed yet");
}

#[test]
fn strimzi_listeners_keep_their_limits_or_stay_inside() {
    let import = |configuration: &str, more: &str| {
        let configuration = format!("advertisedHostTemplate: 'b{{nodeId}}.example.com', {configuration}");
        let listener =
            format!("name: out, port: 9094, type: loadbalancer, tls: true, configuration: {{ {configuration} }}");
        New::of("strimzi", &strimzi(&format!("listeners: [{{ {listener} }}], {more}")), &[])
    };
    let brokers = |count: u32| {
        let broker = |id| format!("{{ broker: {id}, annotations: {PRIVATE} }}");
        format!("brokers: [{}]", (0..count).map(broker).collect::<Vec<_>>().join(", "))
    };
    stays_private(&import(&brokers(3), ""));
    stays_private(&import(&format!("{}, bootstrap: {{ annotations: {PRIVATE} }}", brokers(3)), ""));
    stays_private(&import("", &format!("template: {{ perPodService: {{ metadata: {{ annotations: {PRIVATE} }} }} }}")));
    import(&brokers(3), "").is_settled("annotations");
    assert_eq!(balancers(&import("createBootstrapService: false, bootstrap: { host: all.example.com }", "")).len(), 3);
    is_not_exposed(&import("brokers: [{ broker: 0, loadBalancerIP: 10.0.0.5 }]", ""));
    is_not_exposed(&import(&brokers(1), ""));
    is_not_exposed(&import(&format!("bootstrap: {{ annotations: {PRIVATE} }}"), ""));
    is_not_exposed(&import("", "template: { perPodService: { metadata: { labels: { pool: private } } } }"));
}

#[test]
fn strimzi_brokers_keep_their_addresses() {
    let import = |kind: &str, entry: &str, more: &str| {
        let brokers =
            [3, 4, 5].map(|id| format!("{{ broker: {id}, {} }}", entry.replace('#', &id.to_string()))).join(", ");
        let listener = format!(
            "name: out, port: 9094, type: {kind}, tls: true, configuration: {{ brokers: [{brokers}], {more} }}"
        );
        New::of("strimzi", &strimzi(&format!("listeners: [{{ {listener} }}]")), &[])
    };
    let fixed = import("loadbalancer", "loadBalancerIP: 10.0.0.#", "bootstrap: { loadBalancerIP: 10.0.0.9 }");
    let mut ips: Vec<_> = fixed.objects.iter().filter_map(|object| object["spec"]["loadBalancerIP"].as_str()).collect();
    ips.sort_unstable();
    assert_eq!(ips, ["10.0.0.3", "10.0.0.4", "10.0.0.5", "10.0.0.9"], "{:#}", fixed.report);
    fixed.is_settled("loadBalancerIP");
    for (entry, address) in [
        ("advertisedHost: k.example.com, advertisedPort: 910#", "OUT://k.example.com:9105"),
        ("advertisedHost: b#.example.com", "OUT://b5.example.com:9094"),
    ] {
        let routed = import("cluster-ip", entry, "");
        assert!(routed.values["kafka"]["listeners"]["out"]["expose"]["clusterIP"].is_object(), "{:#}", routed.report);
        let mut files = routed.objects.iter().filter_map(|object| object["data"]["pod-2.properties"].as_str());
        assert!(files.any(|file| file.contains(address)), "{:#}", routed.values);
    }
}

#[test]
fn bitnami_services_keep_their_limits_or_stay_inside() {
    let import = |service: &str, more: &str| {
        let names = "loadBalancerNames: [b0.example.com, b1.example.com, b2.example.com]";
        let access = format!("enabled: true, controller: {{ service: {{ type: LoadBalancer, {names}, {service} }} }}");
        New::of("bitnami", &format!("externalAccess: {{ {access} }}\n{more}"), &[])
    };
    stays_private(&import(&format!("annotations: {PRIVATE}"), ""));
    stays_private(&import(&format!("loadBalancerAnnotations: [{PRIVATE}, {PRIVATE}, {PRIVATE}]"), ""));
    stays_private(&import("", &format!("commonAnnotations: {PRIVATE}")));
    is_not_exposed(&import(&format!("loadBalancerAnnotations: [{PRIVATE}]"), ""));
    let with_class = import("loadBalancerClass: private", "");
    assert_eq!(with_class.values["kafka"]["listeners"]["external"]["expose"]["loadBalancer"]["class"], "private");
}

#[test]
fn cfk_services_keep_their_limits_or_stay_inside() {
    let import = |balancer: &str| {
        let access = format!("type: loadBalancer, loadBalancer: {{ domain: example.com, {balancer} }}");
        let spec = format!("replicas: 3, listeners: {{ external: {{ externalAccess: {{ {access} }} }} }}");
        New::of("cfk", &of_cfk("Kafka", "name: kafka", &spec), &[])
    };
    stays_private(&import(&format!("annotations: {PRIVATE}")));
    is_not_exposed(&import("labels: { pool: private }"));
}

#[test]
fn static_routing_of_cfk_gets_no_ingress() {
    let access = "type: staticForHostBasedRouting, staticForHostBasedRouting: { domain: example.com, port: 443 }";
    let spec = format!("replicas: 3, listeners: {{ external: {{ externalAccess: {{ {access} }} }} }}");
    let new = New::of("cfk", &of_cfk("Kafka", "name: kafka", &spec), &[]);
    let routed = serde_json::json!({ "clusterIP": { "host": "kafka-{id}.example.com", "port": 443 } });
    assert_eq!(new.values["kafka"]["listeners"]["external"]["expose"], routed);
}

#[test]
fn the_peers_of_one_listener_do_not_reach_another() {
    let listener = |port: u32, peers: &str| {
        format!("{{ name: l{port}, port: {port}, type: internal, networkPolicyPeers: [{peers}] }}")
    };
    let (near, all) = ("{ podSelector: { matchLabels: { app: shop } } }", "{ namespaceSelector: {} }");
    for (second, admitted) in [(format!("{all}, {near}"), 1), (all.to_owned(), 0)] {
        let listeners = [listener(9092, near), listener(9094, &second), listener(9095, &second)].join(", ");
        let new = New::of("strimzi", &strimzi(&format!("listeners: [{listeners}]")), &[]);
        assert_eq!(new.values["kafka"]["networkPolicy"]["from"].as_array().unwrap().len(), admitted);
    }
}
