//! A key in the spelling of another chart gets one error, whose help is YAML to paste.

use rayon::prelude::*;
use serde_json::{Value, json};

use crate::support::binary::Folder;
use crate::support::platform::{Objects, merged};
use crate::support::{corridor, sweep};

/// Returns the rule and the help of each error.
fn errors(values: &str) -> Vec<(&'static str, String)> {
    let findings = corridor::rendered(values).expect_err(values).sorted();
    findings.into_iter().map(|finding| (finding.rule, finding.fix)).collect()
}

/// Returns the values that the help of the only error prints.
fn answer(values: &str) -> Value {
    let [(_, fix)] = &errors(values)[..] else { panic!("{values}: {:?}", errors(values)) };
    let yaml = fix.strip_prefix("replace it by ").unwrap_or_else(|| panic!("{values}: {fix}"));
    let lines = Vec::from_iter(yaml.split("`; ").next().unwrap().split('`').skip(1).step_by(2));
    serde_yaml::from_str(&lines.join("\n")).unwrap_or_else(|error| panic!("{fix}: {error}"))
}

#[test]
fn every_example_renders() {
    let examples = cpgen::unstable::examples();
    // Most recipes have an example for each component. The gate renders them all.
    let wrong: Vec<String> = Vec::from_iter(sweep::sample(&examples, 11, 1))
        .par_iter()
        .filter_map(|example| {
            let values: Value = serde_yaml::from_str(example).unwrap();
            // Only the binary loads the file of a schema.
            if values.get("schemas").is_some() {
                let run = Folder::with(&[("values.yaml", example), ("order.avsc", "\"string\"")]).run(&["render"]);
                return (run.code != 0).then_some(run.stderr);
            }

            let around = match &values {
                _ if values.get("zookeeper").is_some() => json!({ "platform": { "version": "7.9.11" } }),
                _ if values.get("controlCenter").is_some() => {
                    json!({ "platform": { "edition": "enterprise" }, "controlCenter": { "enabled": true } })
                }
                _ => json!({}),
            };
            Objects::built(&merged(&around, &values)).err()
        })
        .collect();
    assert!(examples.len() > 200 && wrong.is_empty(), "of {}:\n{}", examples.len(), wrong.join("\n"));
}

#[test]
fn the_answer_has_the_whole_path_and_the_value_that_was_written() {
    for (written, expected) in [
        ("kafka: { replicaCount: 5 }", "kafka: { replicas: 5 }"),
        ("controller: { replicaCount: 1 }", "kraft: { replicas: 1 }"),
        ("schemaregistry: { replicas: 3 }", "schemaRegistry: { replicas: 3 }"),
        ("kafka: { antiAffinity: true }", "kafka: { placement: { hosts: required } }"),
        ("connect: { podAntiAffinityPreset: soft }", "connect: { placement: { hosts: preferred } }"),
        (
            "kafka: { nodeport: { enabled: true, firstListenerPort: 31500 } }",
            "kafka: { listeners: { external: { expose: { nodePort: { first: 31500 } } } } }",
        ),
        (
            "externalAccess: { enabled: true, service: { type: NodePort } }",
            "kafka: { listeners: { external: { expose: { nodePort: { first: 31090 } } } } }",
        ),
        ("ksql: { service: { type: NodePort } }", "ksql: { expose: { nodePort: { port: 30081 } } }"),
        ("kafka: { tls: { enabled: true } }", "kafka: { listeners: { internal: { tls: { secret: kafka-tls } } } }"),
        (
            "global: { imageRegistry: r.example.com, storageClass: ssd }",
            "{ images: { registry: r.example.com }, kafka: { storage: { disk0: { class: ssd } } } }",
        ),
        ("kafka: { serviceMonitor: { enabled: true } }", "monitoring: { enabled: true }"),
        ("kafka: { storage: { size: 5Gi } }", "kafka: { storage: { disk0: { size: 5Gi } } }"),
        ("kafka: { storage: { disk1: { storageClass: a } } }", "kafka: { storage: { disk1: { class: a } } }"),
        ("topics: { a: { replicationFactor: 2 } }", "topics: { a: { replicas: 2 } }"),
        ("connect: { clusters: { b: { replicaCount: 4 } } }", "connect: { clusters: { b: { replicas: 4 } } }"),
        ("connect: { extraEnvVars: [{ name: A, value: 'b, c' }] }", "connect: { env: { A: { value: 'b, c' } } }"),
        ("imagePullSecrets: [{ name: a }]", "images: { pullSecrets: [a] }"),
        // From the importer of cp-helm-charts, from Kafka's table of properties, and from cpgen's own keys.
        ("connect: { overrideGroupId: a }", "connect: { groupId: a }"),
        ("kafka: { log.cleaner.threads: 2 }", "kafka: { config: { log.cleaner.threads: 2 } }"),
        ("kafka: { holdSeconds: 60 }", "kafka: { rollGate: { holdSeconds: 60 } }"),
    ] {
        assert_eq!(answer(written), serde_yaml::from_str::<Value>(expected).unwrap(), "{written}");
    }
}

#[test]
fn a_mere_slip_keeps_the_help_of_the_reader() {
    for (values, help) in [
        ("kafka: { replicas: three }", "write a number"),
        ("kafka: { enabled: yes }", "write `true`"),
        ("kafka: { replica: 3 }", "did you mean `replicas`?"),
        ("kafka: { listeners: { own: { expose: { nodeport: {} } } } }", "did you mean `nodePort`?"),
    ] {
        assert!(errors(values)[0].1.starts_with(help), "{values}: {:?}", errors(values));
    }
}

#[test]
fn an_answer_repeats_no_password_and_turns_nothing_on() {
    let [(_, fix)] = &errors("connect: { customEnv: { DB_PASSWORD: hunter2-MARKED } }")[..] else { panic!() };
    assert!(fix.contains("connect: { env: ") && !fix.contains("MARKED"), "{fix}");
    let expected = json!({ "ssl.keystore.password": { "secret": "my-secret", "key": "password" } });
    assert_eq!(answer("kafka: { sslKeystorePassword: MARKED }")["kafka"]["configFromSecrets"], expected);

    let run = Folder::with(&[("file", "MARKED")]).run(&["render", "--set-file", "kafka.customEnv.A=file"]);
    assert!(run.stderr.contains("kafka: { env: ") && !run.stderr.contains("MARKED"), "{}", run.stderr);

    assert!(errors("kafka: { externalAccess: { enabled: false } }")[0].1.starts_with("remove it: "));
}

#[test]
fn a_mistake_that_sections_inherit_is_one_error() {
    for values in [
        "defaults: { exporter: { prot: 1 } }",
        "defaults: { exporter: { port: high } }",
        "connect: { replicaCount: 1, clusters: { a: {}, b: {} } }",
    ] {
        assert_eq!(errors(values).len(), 1, "{values}: {:?}", errors(values));
    }
    let [finding] = &corridor::rendered("defaults: { exporter: { prot: 1 } }").unwrap_err().sorted()[..] else {
        panic!()
    };
    assert_eq!(finding.subject, "defaults.exporter.prot");
}

#[test]
fn a_file_of_another_chart_gets_one_error_with_a_command_that_works() {
    let strimzi = "apiVersion: kafka.strimzi.io/v1beta2\nkind: Kafka\nmetadata: { name: a }\n\
                   spec: { kafka: { version: 3.9.0, replicas: 3, storage: { type: ephemeral } }, zookeeper: { replicas: 3, storage: { type: ephemeral } } }\n";
    let topic = "---\napiVersion: kafka.strimzi.io/v1beta2\nkind: KafkaTopic\nmetadata: { name: b, labels: { strimzi.io/cluster: a } }\n";
    for (text, importer) in [
        (
            "cp-zookeeper: { servers: 3 }\ncp-kafka: { brokers: 3 }\ncp-kafka-rest: { enabled: false }\n",
            "cp-helm-charts",
        ),
        (
            "controller: { replicaCount: 3 }\nlisteners: { client: { protocol: PLAINTEXT } }\nkraft: { enabled: true }\n",
            "bitnami",
        ),
        (strimzi, "strimzi"),
        (&format!("{strimzi}{topic}"), "strimzi"),
    ] {
        let folder = Folder::with(&[("old.yaml", text)]);
        let refused = folder.run(&["render", "-f", "old.yaml"]);
        assert_eq!((refused.code, refused.stderr.matches("error[").count()), (2, 1), "{}", refused.stderr);

        let command = refused.stderr.split('`').find_map(|quoted| quoted.strip_prefix("cpgen import ")).unwrap();
        assert!(command.starts_with(importer), "{command}");
        let imported = folder.run(&Vec::from_iter(["import"].into_iter().chain(command.split(' '))));
        assert!(imported.code == 0 && imported.stdout.contains("\nkafka:"), "{command}: {}", imported.stderr);
    }
}

#[test]
fn a_file_for_cpgen_with_several_foreign_keys_gets_an_answer_for_each() {
    let values = "schemaRegistry: { replicas: 1 }\nkafka: { heapOpts: a, externalAccess: {}, persistence: {} }";
    assert_eq!(Vec::from_iter(errors(values).into_iter().map(|(rule, _)| rule)), ["unknown-key"; 3]);
    assert_eq!(errors("kafka: { jvmConfig: { heapSize: 4G } }")[0].0, "unknown-key");
    assert_eq!(errors("kraft: { replicas: 3 }\n---\nkraft: { replicas: 3 }")[0].0, "second-document");
}

#[test]
fn explain_gives_the_same_answers_and_has_examples_for_sections() {
    let folder = Folder::new();
    for (word, part) in [
        ("imagePullSecrets", "    images:\n      pullSecrets:\n"),
        ("kafka.nodeport", "            nodePort:\n              first: 31090\n"),
        ("anti-affinity", "      placement:\n        hosts: required\n"),
        ("global", "    images:\n      registry: "),
        ("kafka.listeners", "EXAMPLES:\n"),
        ("topics", "      orders:\n        partitions: 6\n"),
    ] {
        let run = folder.run(&["explain", word]);
        assert!(run.code == 0 && run.stdout.contains(part), "{word}: {}{}", run.stdout, run.stderr);
    }
}
