//! The addresses that people open.

use serde_json::{Value, json};

use crate::support::instance::Instance;
use crate::support::platform::{Objects, at, cpgen, merged};

fn with_control_center(more: &Value) -> Value {
    merged(
        &json!({ "name": "orders", "platform": { "edition": "enterprise" }, "controlCenter": { "enabled": true } }),
        more,
    )
}

#[test]
fn the_browser_gets_the_outer_address_of_ksqldb() {
    let property = |name: &str| format!("confluent.controlcenter.ksql.{name}.advertised.url");
    for (values, name, url) in [
        (at("ksql.expose.ingress", json!({ "host": "k.example.com", "tls": {} })), "ksql", "https://k.example.com"),
        (at("ksql.clusters.b.expose.loadBalancer.host", json!("b.example.com")), "b", "http://b.example.com:8088"),
        (at("ksql.expose.nodePort", json!({})), "ksql", "http://orders-ksql:8088"),
        (
            at("controlCenter.config", json!({ property("ksql"): "http://localhost:8088" })),
            "ksql",
            "http://localhost:8088",
        ),
    ] {
        let objects = Objects::of(&with_control_center(&values));
        assert_eq!(Instance::of(&objects, "controlCenter", None).property(&property(name)), Some(url));
    }
}

#[test]
fn components_share_a_host_below_paths() {
    let rewrite = json!({ "nginx.ingress.kubernetes.io/rewrite-target": "/$2" });
    let values = with_control_center(&json!({
        "controlCenter": at("expose.ingress", json!({ "host": "a.example.com", "path": "/ui" })),
        "connect": at("expose.ingress", json!({ "host": "a.example.com", "path": "/connect", "annotations": rewrite })),
    }));
    let run = cpgen(&["show", "endpoints", "-f", "-"], &values.to_string());
    assert!(run.text.contains("http://a.example.com/ui"), "{}", run.text);
    assert!(!run.messages.contains("shared-address") && !run.messages.contains("unserved-path"), "{}", run.messages);
    let objects = Objects::of(&values);
    assert_eq!(
        Instance::of(&objects, "controlCenter", None).property("confluent.controlcenter.ui.basepath"),
        Some("/ui/")
    );
    let rule = &objects.get("Ingress", "orders-connect")["spec"]["rules"][0]["http"]["paths"][0];
    assert_eq!([&rule["path"], &rule["pathType"]], ["/connect(/|$)(.*)", "ImplementationSpecific"]);
}
