//! `mapped` means that the platform behaves the same.

use std::collections::HashSet;

use serde_json::{Value, json};

use super::documents;
use super::platform::{New, source};
use crate::support::binary::{Folder, project};
use crate::support::sweep;

/// Returns the values, and key, result and detail of each line of the report.
fn import(importer: &str, input: &[Value]) -> (String, Vec<[String; 3]>) {
    let text = String::from_iter(input.iter().map(|document| format!("---\n{document}\n")));
    let release: &[&str] = if importer == "cp-helm-charts" { &["--release", "rel"] } else { &[] };
    let run = Folder::with(&[("old.yaml", &text)])
        .run(&[&["import", importer, "old.yaml", "--report", "json"], release].concat());
    let report: Value = serde_json::from_str(&run.stderr).unwrap_or_default();
    let line =
        |line: &Value| ["key", "fate", "detail"].map(|field| line[field].as_str().unwrap_or_default().replace('"', ""));
    (run.stdout, report["keys"].as_array().into_iter().flatten().map(line).collect())
}

/// Returns the key in a report and the JSON pointer of each leaf.
fn leaves(value: &Value, key: &str, pointer: &str) -> Vec<(String, String)> {
    let field = |(name, inner): (&String, _)| {
        leaves(
            inner,
            format!("{key}.{name}").trim_start_matches('.'),
            &format!("{pointer}/{}", name.replace('/', "~1")),
        )
    };
    match value {
        Value::Null => Vec::new(),
        Value::Object(map) => map.iter().flat_map(field).collect(),
        Value::Array(list) => list
            .iter()
            .enumerate()
            .flat_map(|(at, item)| leaves(item, &format!("{key}[{at}]"), &format!("{pointer}/{at}")))
            .collect(),
        _ => vec![(key.to_owned(), pointer.to_owned())],
    }
}

/// Returns another value of the same kind.
fn other(leaf: &Value) -> Value {
    const CHOICES: [[&str; 2]; 6] = [
        ["persistent-claim", "ephemeral"],
        ["inline", "external"],
        ["avro", "json"],
        ["soft", "hard"],
        ["DoNotSchedule", "ScheduleAnyway"],
        ["PLAINTEXT", "SSL"],
    ];
    match leaf {
        Value::Bool(truth) => json!(!truth),
        Value::String(text) => match CHOICES.iter().find(|[word, _]| text.starts_with(word)) {
            Some([word, other]) => json!(text.replace(word, other)),
            None => json!(format!("{}{text}", if text.starts_with(char::is_numeric) { "1" } else { "x" })),
        },
        number => json!(number.as_f64().unwrap() as i64 % 1_000_000 + 1),
    }
}

#[test]
fn each_leaf_changes_the_values_or_the_report() {
    let read = |file: &str| std::fs::read_to_string(project(&format!("tests/import/{file}"))).unwrap();
    let list = read("leaves.txt");
    let (mut silent, mut tried) = (Vec::new(), HashSet::new());
    let meaningless =
        Vec::from_iter(list.lines().filter_map(|line| Some(line.strip_prefix("- ")?.split_once(": ")?.0)));
    for (importer, file) in list.lines().filter_map(|line| line.strip_prefix("= ")?.split_once(' ')) {
        let input = documents(&read(file));
        let before = import(importer, &input);
        assert!(!before.1.is_empty(), "{file} is refused");
        for (number, document) in input.iter().enumerate() {
            let object = document["kind"].as_str().zip(document["metadata"]["name"].as_str());
            for (key, pointer) in
                leaves(document, &object.map(|(kind, name)| format!("{kind}/{name}")).unwrap_or_default(), "")
            {
                let covers = |told: &str| {
                    key.strip_prefix(told).is_some_and(|rest| rest.is_empty() || rest.starts_with(['.', '[']))
                };
                let is_left_out = before
                    .1
                    .iter()
                    .any(|[told, fate, _]| covers(told) && !["mapped", "default"].contains(&fate.as_str()));
                if is_left_out || meaningless.iter().any(|end| key.ends_with(end)) || !tried.insert(key.clone()) {
                    continue;
                }
                if !tried.len().is_multiple_of(sweep::pick(13, 5, 1)) {
                    continue;
                }
                let mut changed = input.clone();
                let leaf = changed[number].pointer_mut(&pointer).unwrap();
                *leaf = other(leaf);
                silent.extend((import(importer, &changed) == before).then(|| format!("{file}: {key}")));
            }
        }
    }
    assert!(silent.is_empty() && tried.len() > 250, "of {}: {silent:#?}", tried.len());
}

#[test]
fn more_rights_and_another_principal_are_open() {
    let login = "  authentication: { type: scram-sha-512, username: crane }\n  bootstrapServers:";
    let with_login = source("strimzi").replace("  bootstrapServers:", login);
    New::of("strimzi", &with_login, &[]).is_open("ferry.spec.authentication", "`All` on every topic");
    New::of("cfk", &source("cfk"), &[]).is_open("freight.spec (rights)", "`All` on every topic");
    let without_acls = with_login.replace("    authorization: { type: simple, superUsers: [CN=pilot] }\n", "");
    New::of("strimzi", &without_acls, &[]).is_open("ferry.spec.authentication", "another principal");
}

#[test]
fn only_a_rule_about_the_own_pods_becomes_a_placement() {
    let own = New::of("strimzi", &source("strimzi-pods"), &[]);
    own.is_settled("podAntiAffinity");
    assert_eq!(own.values["kafka"]["placement"]["hosts"], "required");
    let foreign =
        New::of("strimzi", &source("strimzi-pods").replace("strimzi.io/name: mill-kafka", "app: postgres"), &[]);
    foreign.is_open("requiredDuringSchedulingIgnoredDuringExecution[0]", "left out");
    assert_eq!(foreign.values["kafka"]["placement"]["hosts"], "preferred");
}

#[test]
fn components_on_a_managed_kafka_keep_tls_mechanism_and_ids() {
    let (values, report) = import("cp-helm-charts", &documents(&source("chart-cloud")));
    let run = Folder::new().feed(&["render", "-f", "-"], values.as_bytes());
    assert_eq!(run.code, 0, "{}", run.stderr);
    let values = documents(&values).remove(0);
    let kafka = json!({ "bootstrap": "k.example.com:9092", "tls": {}, "authentication": { "plain": { "secret": "rel-kafka-login" } } });
    assert_eq!(values["external"], json!({ "kafka": kafka, "schemaRegistry": { "url": "https://sr.example.com" } }));
    assert_eq!([&values["connect"]["groupId"], &values["ksql"]["serviceId"]], ["rel", "rel"]);
    assert!(report.iter().any(|[_, fate, detail]| fate == "open" && detail.contains("rel-kafka-login")), "{report:#?}");
}

#[test]
fn the_general_client_auth_of_a_release_stays_in_force() {
    let overrides = json!({ "listener.security.protocol.map": "PLAINTEXT:PLAINTEXT,EXTERNAL:SSL", "ssl.client.auth": "required", "ssl.keystore.location": "/a.jks" });
    let (values, _) = import(
        "cp-helm-charts",
        &[json!({ "cp-kafka": { "nodeport": { "enabled": true }, "configurationOverrides": overrides } })],
    );
    let run = Folder::new().feed(&["render", "-f", "-"], values.as_bytes());
    assert!(run.stdout.contains("listener.name.external.ssl.client.auth=required"), "{}", run.stderr);
}

#[test]
fn what_a_source_does_without_a_key_is_reported() {
    let strimzi = New::of("strimzi", &source("strimzi-pods").replace("type: internal", "type: nodeport"), &[]);
    strimzi.is_open("(address)", "internal IP");
    strimzi.is_open("(bootstrap)", "nodePort.bootstrap");
    strimzi.is_open("(NetworkPolicy)", "security.networkPolicies");
    assert!(strimzi.report.to_string().contains("two PVCs"));
    New::of("bitnami", &source("bitnami").replace(", domain: mill.example.com", ""), &[])
        .is_open("(address)", "internal IP");
}

#[test]
fn a_component_keeps_its_own_login_and_group() {
    let login = r#"{ sasl.jaas.config: 'a.B required username="ksql" password="hunter2";', security.protocol"#;
    let (values, _) =
        import("cp-helm-charts", &documents(&source("chart-cloud").replace("{ security.protocol", login)));
    let table = Folder::new().feed(&["show", "connections", "-f", "-"], values.as_bytes()).stdout;
    let rows = Vec::from_iter(table.lines().filter(|line| line.starts_with("ksql")));
    assert!(rows.len() == 1 && rows[0].contains("rel-ksql-passwords/sasl.jaas.config"), "{table}");
    let with_group =
        source("cfk").replace("  mountedSecrets:", "  configOverrides: { server: [group.id=own] }\n  mountedSecrets:");
    assert_eq!(New::of("cfk", &with_group, &[]).values["connect"]["groupId"], "own");
}
