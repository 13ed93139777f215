//! `cpgen show schema` works in editors: valid values files pass, and clearly wrong ones do not.

use std::collections::BTreeMap;
use std::fs;

use serde_json::{Value, json};

use crate::support::binary::project;
use crate::support::pages::pages;
use crate::support::platform::{at, cpgen, profiles};

fn schema() -> Value {
    let run = cpgen(&["show", "schema"], "");
    assert_eq!((run.code, run.messages.as_str()), (0, ""));
    serde_json::from_str(&run.text).expect("the schema is JSON")
}

/// Returns the error that a draft 7 validator finds in each document.
fn verdicts(schema: &Value, documents: &BTreeMap<String, Value>) -> BTreeMap<String, Option<String>> {
    let (mut compiler, mut schemas) = (boon::Compiler::new(), boon::Schemas::new());
    compiler.add_resource("http://localhost/values", schema.clone()).expect("a resource");
    let schema = compiler.compile("http://localhost/values", &mut schemas).expect("a schema of draft 7");
    let verdict = |value| schemas.validate(value, schema).err().map(|error| format!("{error:#}"));
    documents.iter().map(|(name, value)| (name.clone(), verdict(value))).collect()
}

fn yaml(text: &str) -> Value {
    serde_yaml::from_str(text).unwrap_or_else(|error| panic!("{error}: {text}"))
}

/// Returns `values` with null for everything except maps with entries.
fn unset(values: &Value) -> Value {
    match values {
        Value::Object(map) if !map.is_empty() => map.iter().map(|(key, value)| (key.clone(), unset(value))).collect(),
        _ => Value::Null,
    }
}

/// Returns values files that cpgen accepts: the profiles, the examples of the documentation, and less tidy ones.
fn right() -> BTreeMap<String, Value> {
    let mut all = BTreeMap::new();
    for profile in profiles() {
        let text = fs::read_to_string(project(&format!("values/{profile}.yaml"))).unwrap();
        all.insert(format!("values/{profile}.yaml"), yaml(&text));
    }
    let schema = schema();
    for page in pages() {
        // Pages also show manifests, templates and values of other tools.
        let is_values = |text: &str| !text.contains("apiVersion:") && !text.contains("{{");
        for block in page.blocks().iter().filter(|block| block.language == "yaml" && is_values(&block.text)) {
            let values = yaml(&block.text);
            if values.as_object().is_some_and(|map| map.keys().all(|key| schema["properties"].get(key).is_some())) {
                all.insert(
                    format!("{}: {}", page.path.display(), block.text.lines().next().unwrap_or_default()),
                    values,
                );
            }
        }
    }
    assert!(all.len() > 15, "only {} values files were found", all.len());
    all.insert("all null".into(), unset(&all["values/default.yaml"]));
    for (name, text) in [
        ("nothing", "{}"),
        ("no text where text is wanted", "kafka: { config: { a: 604800000, b: true, c: 1.5, d: null } }"),
        ("a version that looks like a number", "kubernetes: { version: 1.34 }"),
        ("a heap in bytes", "kafka: { heap: 4294967296 }"),
        ("a variable", "kafka: { env: { A: { value: 1 }, B: { valueFrom: { secretKeyRef: { name: s, key: k } } } } }"),
        ("a listener of one's own", "kafka: { listeners: { more: { port: 9095 } } }"),
        ("clusters", "connect: { clusters: { more: { replicas: 1 } } }\nksql: { clusters: { more: { heap: 1Gi } } }"),
        ("free forms", "kafka: { sidecars: { s: { image: i, ports: [ { containerPort: 1 } ] } } }"),
        (
            "patches",
            "patches: [ { target: { kind: Service, name: cp-kafka }, merge: { metadata: { labels: { a: b } } } } ]",
        ),
    ] {
        all.insert(name.into(), yaml(text));
    }
    all
}

#[test]
fn what_cpgen_takes_passes() {
    let right = right();
    for (name, values) in &right {
        let run = cpgen(&["show", "values", "-f", "-"], &values.to_string());
        assert_eq!(run.code, 0, "{name}: {}", run.messages);
    }
    let wrong: Vec<_> = verdicts(&schema(), &right).into_iter().filter(|(_, said)| said.is_some()).collect();
    assert!(wrong.is_empty(), "{wrong:#?}");
}

#[test]
fn what_is_wrong_does_not_pass() {
    let mut documents = BTreeMap::new();
    for (path, value) in [
        ("kafak", json!({})),
        ("kafka.replica", json!(3)),
        ("kafka.rollGate.prt", json!(1)),
        ("kafka.listeners.internal.prot", json!(1)),
        ("kafka.storage.disk0.sise", json!("1Gi")),
        ("connect.clusters.more.replica", json!(1)),
        ("kafka.replicas", json!("three")),
        ("kafka.replicas", json!(2.5)),
        ("kafka.replicas", json!(-1)),
        ("kafka.replicas", json!({"min": 3})),
        ("kafka.rollGate.port", json!(70000)),
        ("kafka.enabled", json!("yes")),
        ("kafka.config", json!(["a=b"])),
        ("kafka.config", json!({"a": {"b": 1}})),
        ("kafka.storage", json!([])),
        ("kafka", json!(false)),
        ("images.pullSecrets", json!("regcred")),
        ("images.pullSecrets", json!([{"name": "regcred"}])),
        ("images.pullPolicy", json!("always")),
        ("platform.edition", json!("comunity")),
        ("platform.metadata", json!("etcd")),
        ("patches", json!([{"target": {"kin": "Service"}}])),
    ] {
        documents.insert(format!("{path}: {value}"), at(path, value));
    }
    documents.insert("a list".into(), json!(["kafka"]));
    for (name, values) in &documents {
        let run = cpgen(&["show", "values", "-f", "-"], &values.to_string());
        assert_eq!(run.code, 2, "{name}: cpgen takes it");
    }
    let passed: Vec<String> =
        verdicts(&schema(), &documents).into_iter().filter(|(_, said)| said.is_none()).map(|(name, _)| name).collect();
    assert!(passed.is_empty(), "these pass: {passed:#?}");
}

/// Counts the properties below `schema`, and collects those without a description.
fn silent(schema: &Value, path: &str, count: &mut usize, found: &mut Vec<String>) {
    match schema {
        Value::Object(map) => {
            for (key, field) in map.get("properties").and_then(Value::as_object).into_iter().flatten() {
                *count += 1;
                let words = ["description", "markdownDescription"];
                // Properties of servers are many and short, so the second one would only make the schema larger.
                let words = if path.ends_with("Properties") { &words[..1] } else { &words[..] };
                let mut said = words.iter().map(|word| field[*word].as_str().unwrap_or_default());
                if said.any(|text| text.trim().is_empty()) {
                    found.push(format!("{path}/{key}"));
                }
            }
            map.iter().for_each(|(key, value)| silent(value, &format!("{path}/{key}"), count, found));
        }
        Value::Array(list) => list.iter().for_each(|value| silent(value, path, count, found)),
        _ => {}
    }
}

#[test]
fn every_property_is_described() {
    let (mut count, mut found) = (0, Vec::new());
    let schema = schema();
    assert_eq!(schema["$schema"], "http://json-schema.org/draft-07/schema#");
    silent(&schema, "", &mut count, &mut found);
    assert!(count > 200, "only {count} properties were found");
    assert!(found.is_empty(), "{found:#?}");
}

/// Editors show the defaults of the schema and fill them in, so they must be the real ones.
#[test]
fn every_default_is_what_holds() {
    let run = cpgen(&["show", "values"], "");
    let values = yaml(&run.text);
    let schema = schema();
    let sections = schema["properties"].as_object().expect("properties");
    assert_eq!(sections.len(), values.as_object().map_or(0, |values| values.len()));
    for (key, section) in sections {
        assert_eq!(section["default"], values[key], "{key}");
    }
}
