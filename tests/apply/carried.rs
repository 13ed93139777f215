//! The values that rendered manifests carry.

use serde_json::{Value, json};

use super::lab::Lab;
use crate::support::binary::project;
use crate::support::memory::{Manager, World};
use crate::support::platform::profiles;
use crate::support::sweep;

fn carried(manifests: &[Value]) -> &Value {
    manifests.iter().find(|object| object["metadata"]["labels"]["app.kubernetes.io/name"] == "rendered-values").unwrap()
}

#[test]
fn they_are_short_text_that_flux_leaves_alone() {
    let pool = json!({ "b": { "replicas": 1, "nodeIds": { "first": 100 } } });
    let kafka = json!({ "replicas": 4, "pools": pool, "env": { "A": "${B}" } });
    let topics = Value::Object((0..500).map(|number| (format!("topic-{number}"), json!({}))).collect());
    let lab = Lab::new(&[("bare", json!({ "kafka": kafka })), ("topics", json!({ "kafka": kafka, "topics": topics }))]);
    let manifests = lab.manifests("bare");
    let map = carried(&manifests);
    assert_eq!(map, carried(&lab.manifests("topics")));
    assert_eq!(map["data"]["format"], "1");
    assert_eq!(map["metadata"]["annotations"]["kustomize.toolkit.fluxcd.io/substitute"], "disabled");
    let values: Value = serde_yaml::from_str(map["data"]["values.yaml"].as_str().unwrap()).unwrap();
    assert_eq!(values["kafka"], kafka);
    // No pod mounts them.
    assert_eq!(manifests.iter().filter(|object| object.to_string().contains("orders-rendered-values")).count(), 1);
}

#[test]
fn they_hold_no_secret_and_fit_a_config_map() {
    let kafka = json!({
        "config": { "ssl.keystore.password": "hunter2" }, "env": { "DB_PASSWORD": "hunter2", "API_TOKEN": { "value": "hunter2" } },
        "jvmOptions": ["-Djavax.net.ssl.keyStorePassword=hunter2"],
        "sidecars": { "agent": { "image": "agent:1", "env": [{ "name": "PASSWORD", "value": "hunter2" }] } },
    });
    let large = json!({ "kafka": { "podAnnotations": { "a": "x".repeat(130_000) } } });
    let lab = Lab::new(&[("secret", json!({ "kafka": kafka, "extra": { "word": "hunter2" } })), ("large", large)]);
    assert!(!carried(&lab.manifests("secret")).to_string().contains("hunter2"));
    assert!(carried(&lab.manifests("large")).to_string().len() < 1000);
    let mut world = lab.running("secret", Manager::ClientSide);
    lab.ends(&mut world, "-f secret.yaml --set kafka.replicas=4", 0, &["01-add-brokers: "]);
    lab.ends(&mut lab.running("large", Manager::ClientSide), "-f large.yaml --dry-run", 0, &["too large"]);
}

/// With unchanged values, a plan from the carried ones would show any difference in its first stage.
#[test]
fn those_of_each_profile_render_its_objects_again() {
    let clusters = json!({ "connect": { "enabled": true, "replicas": 2, "podSecurityContext": { "runAsUser": null }, "clusters": { "b": { "replicas": 3 } } } });
    let lab = Lab::new(&[("clusters", clusters)]);
    let of_profile = |name: String| project(&format!("values/{name}")).display().to_string();
    for name in sweep::sample(profiles(), 3, 1).map(of_profile).chain(["clusters".to_owned()]) {
        let mut world = World::default();
        world.apply_all(&lab.manifests(&name), Manager::ClientSide);
        let line = format!("-f {name}.yaml --accept missing-requirement");
        lab.interrupt(&mut world.clone(), &line, "planning from the values in the applied manifests");
        world.settle();
        lab.ends(&mut world, &line, 0, &["complete"]);
        // Other objects at the start would have been a plan, with a rollback.
        lab.ends(&mut world, &format!("{line} --rollback"), 2, &["nothing to roll back"]);
    }
}

#[test]
fn diff_does_not_show_them() {
    let lab = Lab::new(&[("old", json!({})), ("new", json!({ "restProxy": { "replicas": 2 } }))]);
    assert_ne!(carried(&lab.manifests("old")), carried(&lab.manifests("new")));
    lab.cpgen("render -f old.yaml --output-dir old");
    lab.cpgen("diff old new.yaml -n streaming");
}

#[test]
fn values_without_a_namespace_equal_what_they_have_applied() {
    let lab = Lab::new(&[("anywhere", json!({ "namespace": null, "monitoring": { "enabled": true } }))]);
    // The Role of the manual has no custom resources.
    let mut world = World::bare();
    lab.ends(&mut world, "-f anywhere.yaml", 0, &["complete"]);
    assert!(world.of_kind("PrometheusRule").count() > 0);
    let said = lab.ends(&mut world, "-f anywhere.yaml --dry-run", 0, &["0 added, 0 changed, 0 removed"]).said;
    assert!(!said.contains("no record"), "{said}");
}
