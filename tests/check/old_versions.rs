//! Old lines of Confluent Platform, the images of cp-helm-charts, and the way from them to the newest line.

use serde_json::{Value, json};

use crate::support::binary::{Folder, Run};

const CHART: &str = "{ platform: { version: 6.1.0, edition: enterprise, metadata: zookeeper }, \
                     kafka: { image: { repository: confluentinc/cp-enterprise-kafka } } }";

fn render(settings: &str) -> Run {
    let run = Folder::with(&[("v.yaml", CHART)]).run(&["render", "-f", "v.yaml", "-o", "json", "--set", settings]);
    assert_eq!(run.code, 0, "{}", run.stderr);
    run
}

fn objects(run: &Run) -> Vec<Value> {
    run.stdout.parse::<Value>().unwrap()["items"].as_array().unwrap().clone()
}

#[test]
fn only_brokers_without_jolokia_get_the_agent() {
    let has_agent = |settings| render(settings).stdout.contains("jolokia-jvm-cpgen.jar");
    assert!(has_agent("platform.version=6.0.0") && has_agent("platform.version=6.1.0"));
    assert!(!has_agent("platform.version=6.2.0") && !has_agent("kafka.rollGate.enabled=false"));
}

#[test]
fn the_image_of_the_chart_gets_a_warning_where_it_cannot_run() {
    let warns = |settings| render(settings).stderr.contains("warning[retired-image]");
    assert!(!warns("platform.version=6.1.0") && !warns("platform.version=7.6.0"));
    assert!(warns("platform.version=7.9.11,platform.metadata=kraft"));
    assert!(warns("platform.version=8.3.2,platform.metadata=kraft,platform.edition=community"));
    assert!(render("kafka.image.tag=5.5.0").stderr.contains("warning[old-brokers]"));
}

#[test]
fn a_job_with_newer_clients_has_an_image_that_exists() {
    let all = objects(&render("provisioning.version=7.9.11,topics.orders.partitions=1"));
    let job = all.iter().find(|object| object["kind"] == "Job").unwrap();
    assert_eq!(job["spec"]["template"]["spec"]["containers"][0]["image"], "confluentinc/cp-server:7.9.11");
}

#[test]
fn a_tiered_topic_needs_brokers_of_7_6() {
    let tiered = |version: &str| {
        let config = json!({ "remote.log.storage.system.enable": true });
        let values = json!({
            "platform": { "version": version, "metadata": "zookeeper" }, "kafka": { "config": config },
            "topics": { "orders": { "config": { "remote.storage.enable": true } } },
        });
        Folder::new()
            .feed(&["render", "-f", "-"], values.to_string().as_bytes())
            .stderr
            .contains("have no tiered storage of Apache")
    };
    assert!(tiered("7.5.0") && !tiered("7.6.0"));
}

#[test]
fn the_plan_to_8_4_keeps_one_edition() {
    for (edition, image) in [("enterprise", "cp-server"), ("community", "cp-kafka")] {
        let new = json!({
            "platform": { "version": "8.4.1", "edition": edition, "metadata": "kraft" },
            "kraft": { "clusterId": "eojffXEiJXlsuG6QB6v77w" }, "controlCenter": { "enabled": false },
        });
        let folder = Folder::with(&[("old.yaml", CHART), ("new.yaml", &new.to_string())]);
        let run = folder.run(&["plan", "change", "old.yaml", "new.yaml", "--set", "controlCenter.enabled=false"]);
        assert_eq!(run.code, 0, "{}", run.stderr);
        let stage = |file: &str| folder.read(&format!("plan/02-new-brokers/{file}"));
        assert!(stage("kafka/statefulset.yaml").contains(&format!("confluentinc/{image}:7.9.11")), "{edition}");
        assert_eq!(stage("README.md").contains("needs a licence"), edition == "enterprise");
        let controllers = folder.read("plan/05-migration-controllers/kraft/statefulset.yaml");
        assert!(controllers.contains(&format!("confluentinc/{image}:7.9.11")), "{edition}");
    }
}

#[test]
fn a_controller_that_leaves_8_4_is_no_risk() {
    for (version, is_stale) in [("8.3.2", true), ("8.4.1", false)] {
        let values = |replicas| json!({ "platform": { "version": version }, "kraft": { "quorum": "dynamic", "replicas": replicas } });
        let folder = Folder::with(&[("old.yaml", &values(5).to_string()), ("new.yaml", &values(3).to_string())]);
        for command in [&["plan", "change"][..], &["diff"]] {
            let run = folder.run(&[command, &["old.yaml", "new.yaml"]].concat());
            let said = run.stdout + &run.stderr;
            assert_eq!((run.code < 2, said.contains("stale-controller")), (true, is_stale), "{said}");
        }
    }
}

#[test]
fn a_listener_that_checks_no_audience_stops_kafka_4_4() {
    let stops = |version: &str, is_waived: bool| {
        let environment = json!({
            "KAFKA_PROCESS_ROLES": "broker,controller", "KAFKA_NODE_ID": 1, "KAFKA_CONTROLLER_QUORUM_VOTERS": "1@kafka:9093",
            "KAFKA_CONTROLLER_LISTENER_NAMES": "C", "KAFKA_LISTENERS": "PLAINTEXT://:9092,APPS://:9094,C://:9093",
            "KAFKA_LISTENER_SECURITY_PROTOCOL_MAP": "PLAINTEXT:PLAINTEXT,APPS:SASL_PLAINTEXT,C:PLAINTEXT",
            "KAFKA_LISTENER_NAME_APPS_SASL_ENABLED_MECHANISMS": "OAUTHBEARER",
            "KAFKA_LISTENER_NAME_APPS_OAUTHBEARER_SASL_SERVER_CALLBACK_HANDLER_CLASS":
                "org.apache.kafka.common.security.oauthbearer.OAuthBearerValidatorCallbackHandler",
            "KAFKA_SASL_OAUTHBEARER_JWKS_ENDPOINT_URL": "https://login.example.com/keys",
            "KAFKA_SASL_OAUTHBEARER_EXPECTED_ISSUER": "https://login.example.com",
            "KAFKA_SASL_OAUTHBEARER_ALLOW_UNVERIFIED_AUDIENCE": is_waived.to_string(),
        });
        let compose = json!({ "services": { "kafka": { "image": format!("apache/kafka:{version}"), "environment": environment } } });
        let run = Folder::with(&[("compose.yaml", &compose.to_string())]).run(&["lint", "compose.yaml"]);
        assert!(run.stdout.contains("token-claims"), "{}{}", run.stdout, run.stderr);
        run.stdout.contains("does not start without that")
    };
    assert!(stops("4.4.0", false) && !stops("4.3.1", false) && !stops("4.4.0", true));
}
