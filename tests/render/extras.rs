//! What the user adds to a platform without templates: objects, and rules for the exporter.

use kube_verdict::source::Findings;
use serde_json::{Value, json};

use crate::support::binary::Folder;
use crate::support::corridor;
use crate::support::platform::{Objects, cpgen, merged, refused};

fn config_map(text: &str) -> Value {
    json!({ "apiVersion": "v1", "kind": "ConfigMap", "metadata": { "name": "mine" }, "data": { "a": text } })
}

#[test]
fn an_extra_object_is_labelled_placed_and_patched_and_its_text_stays_text() {
    let text = "{{ platform.name }}\n---\nkind: Secret";
    let patch = json!({ "target": { "name": "mine" }, "merge": { "data": { "b": "c" } } });
    let objects = Objects::of(&json!({ "namespace": "shop", "extraObjects": [config_map(text)], "patches": [patch] }));

    let object = objects.get("ConfigMap", "mine");
    assert_eq!(object["data"], json!({ "a": text, "b": "c" }));
    assert_eq!([&object["metadata"]["namespace"], &object["metadata"]["labels"]["cpgen.dev/platform"]], ["shop", "cp"]);
}

#[test]
fn the_name_of_an_extra_object_leads_to_no_other_folder() {
    let widget = json!({ "apiVersion": "example.com/v1", "kind": "../Widget", "metadata": { "name": "../../a" } });
    let folder = Folder::with(&[("values.yaml", &json!({ "extraObjects": [widget] }).to_string())]);
    let run = folder.run(&["render", "--output-dir", "out"]);
    assert!(folder.has("out/extra-objects/---widget-------a.yaml"), "{}", run.stderr);
    assert!(folder.files().iter().all(|file| file == "values.yaml" || file.starts_with("out/")));
}

#[test]
fn wrong_extra_objects_are_refused_at_their_place() {
    let secret =
        json!({ "apiVersion": "v1", "kind": "Secret", "metadata": { "name": "a" }, "stringData": { "a": "MARKED" } });
    for (object, rule) in [
        (merged(&config_map("a"), &json!({ "dta": {} })), "unknown-field"),
        (merged(&config_map("a"), &json!({ "metadata": { "name": "cp-kafka-config" } })), "duplicate-object"),
        (json!("apiVersion: v1"), "not-an-object"),
        (json!({ "apiVersion": "v1", "kind": "List", "items": [secret] }), "not-an-object"),
        (secret, "secret-data"),
    ] {
        let said = refused(&json!({ "extraObjects": [object] }));
        assert!(
            said.contains(&format!("error[{rule}]")) && said.contains("--> -:1:") && !said.contains("MARKED"),
            "{said}"
        );
    }
}

#[test]
fn an_external_secret_is_no_secret() {
    let data = json!([{ "secretKey": "password", "remoteRef": { "key": "kafka/users" } }]);
    let object = json!({ "apiVersion": "external-secrets.io/v1", "kind": "ExternalSecret", "metadata": { "name": "a" }, "spec": { "data": data } });
    let run = cpgen(&["render", "-f", "-"], &json!({ "extraObjects": [object] }).to_string());
    assert_eq!((run.code, run.messages.as_str()), (0, ""));
}

#[test]
fn diff_compares_extra_objects() {
    let values = |objects: Value| json!({ "extraObjects": objects }).to_string();
    let (none, first, second) = (values(json!([])), values(json!([config_map("a")])), values(json!([config_map("b")])));
    let folder = Folder::with(&[("none.yaml", &none), ("first.yaml", &first), ("second.yaml", &second)]);
    for (new, status) in [("second.yaml", "changed"), ("none.yaml", "removed")] {
        let report: Value = folder.run(&["diff", "first.yaml", new, "-o", "json"]).stdout.parse().unwrap();
        let object = report["objects"].as_array().unwrap().iter().find(|object| object["name"] == "mine");
        assert_eq!(object.unwrap()["status"], status);
    }
}

fn exporter_of_connect(exporter: Value) -> (Value, Value) {
    let objects = Objects::built(&json!({ "connect": { "exporter": exporter } })).unwrap();
    let configuration = serde_yaml::from_str(objects.file("cp-connect-exporter", "exporter.yaml")).unwrap();
    (configuration, objects.workload("cp-connect")["spec"]["template"].clone())
}

#[test]
fn extra_rules_follow_cpgen_s_own_and_restart_nothing() {
    let (mut expected, pods) = exporter_of_connect(json!({}));
    let rule = json!({ "pattern": "debezium.*: '\n", "name": "a" });
    expected["whitelistObjectNames"].as_array_mut().unwrap().push(json!("debezium.*:*"));
    expected["rules"].as_array_mut().unwrap().push(rule.clone());

    let extra = json!({ "extraRules": { "debezium": { "objectNames": ["debezium.*:*"], "rules": [rule] } } });
    assert_eq!(exporter_of_connect(extra), (expected, pods));
}

#[test]
fn replaced_rules_warn_of_the_alerts_that_go_blind() {
    let warnings = |rules: Value, monitoring: Value| {
        let values = json!({ "monitoring": monitoring, "connect": { "exporter": { "rules": rules } } });
        let mut findings = Findings::default();
        corridor::with_warnings(&[("v.yaml", values.to_string().as_bytes())], &mut findings).unwrap();
        Vec::from_iter(findings.into_iter().map(|finding| finding.sentence))
    };
    let (own, on) = (json!({ "rules": [{ "pattern": "debezium.*" }] }), json!({ "enabled": true }));
    let alerts = ["ConnectConnectorFailed", "ConnectTaskFailed", "ConnectRecordsSkipped"];

    let [warning] = &warnings(own.clone(), on.clone())[..] else { panic!("no single warning") };
    assert!(warning.ends_with(&format!(": {}", alerts.join(", "))), "{warning}");

    let without_alerts = json!({ "enabled": true, "alerts": { "disabled": alerts } });
    assert_eq!(warnings(own.clone(), without_alerts), [""; 0]);
    assert_eq!(warnings(own, json!({})), [""; 0]);
    assert_eq!(warnings(exporter_of_connect(json!({})).0, on), [""; 0], "a copy of cpgen's rules");
}
