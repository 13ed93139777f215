//! Platforms that Flux, Argo CD or Helm have applied.

use serde_json::{Value, json};

use super::lab::{Lab, annotate, of_flux};
use crate::support::memory::{Manager, World};
use crate::support::platform::merged;

fn lab() -> Lab {
    let more = json!({ "podAnnotations": { "a": "b" }, "placement": { "nodeSelector": { "disk": "fast" } }, "env": { "GONE": "1" } });
    Lab::new(&[
        ("more", json!({ "kafka": more, "restProxy": { "enabled": true } })),
        ("less", json!({})),
        ("four", json!({ "kafka": { "replicas": 4 } })),
    ])
}

fn with(manifests: &[Value], metadata: Value) -> Vec<Value> {
    manifests.iter().map(|manifest| merged(manifest, &json!({ "metadata": metadata }))).collect()
}

fn brokers(world: &World) -> &Value {
    world.get("statefulset.apps/orders-kafka").unwrap()
}

#[test]
fn the_owner_is_a_risk_and_only_rendered_fields_go() {
    let lab = lab();
    let more = lab.manifests("more");
    let argo = json!({ "annotations": { "argocd.argoproj.io/tracking-id": "orders:apps/StatefulSet:streaming/x" } });
    let release = json!({ "meta.helm.sh/release-name": "orders", "meta.helm.sh/release-namespace": "streaming" });
    let helm = json!({ "labels": { "app.kubernetes.io/managed-by": "Helm" }, "annotations": release });
    for (manifests, manager, owner) in [
        (of_flux(&more), Manager::ServerSide("kustomize-controller"), "Flux Kustomization flux-system/apps"),
        (with(&more, argo.clone()), Manager::ClientSide, "Argo CD Application orders"),
        (with(&more, argo), Manager::ServerSide("argocd-controller"), "Argo CD Application orders"),
        (with(&more, helm), Manager::Update("helm"), "Helm release streaming/orders"),
    ] {
        let mut world = World::default();
        world.apply_all(&manifests, manager);
        annotate(&mut world);
        world.settle();
        let said = lab.ends(&mut world, "-f more.yaml --dry-run", 1, &[owner, "--accept other-owner"]).said;
        assert!(said.contains("0 added, 0 changed, 0 removed"), "{said}");
        lab.folder
            .write("live.json", json!({ "apiVersion": "v1", "kind": "List", "items": [brokers(&world)] }).to_string());
        let report: Value = lab.folder.run(&["diff", "live.json", "more.yaml", "-o", "json"]).stdout.parse().unwrap();
        assert!(["fluxcd", "argoproj", "helm.sh"].iter().all(|mark| !report.to_string().contains(mark)), "{report}");
        let said = lab.ends(&mut world, "-f less.yaml --accept other-owner", 0, &["prune: "]).said;
        lab.assert_complete(&world, "less", &said);
        assert_eq!(brokers(&world)["spec"]["template"]["metadata"]["annotations"]["example.com/other"], "stays");
        // The tool still knows its objects.
        lab.ends(&mut world, "-f four.yaml", 1, &[owner, "01-add-brokers"]);
    }
}

#[test]
fn the_fields_of_an_overlay_stay() {
    let lab = lab();
    let mut manifests = of_flux(&lab.manifests("more"));
    for set in manifests.iter_mut().filter(|object| object["kind"] == "StatefulSet") {
        set["spec"]["template"]["spec"]["nodeSelector"]["zone"] = "a".into();
    }
    let mut world = World::default();
    world.apply_all(&manifests, Manager::ServerSide("kustomize-controller"));
    world.settle();
    lab.ends(&mut world, "-f less.yaml --accept other-owner", 0, &[]);
    assert_eq!(brokers(&world)["spec"]["template"]["spec"]["nodeSelector"], json!({ "zone": "a" }));
}

#[test]
fn with_the_field_manager_of_the_tool_its_next_sync_changes_nothing() {
    let lab = lab();
    let mut world = World::default();
    let flux = Manager::ServerSide("kustomize-controller");
    world.apply_all(&of_flux(&lab.manifests("more")), flux);
    world.settle();
    lab.ends(&mut world, "-f less.yaml --accept other-owner --field-manager kustomize-controller", 0, &[]);
    let before = brokers(&world).clone();
    assert_eq!(before["metadata"]["managedFields"].as_array().unwrap().len(), 1);
    world.apply_all(&of_flux(&lab.manifests("less")), flux);
    assert_eq!(*brokers(&world), before);
}
