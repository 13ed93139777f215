//! `cpgen import bitnami --in-place` and `cpgen plan takeover`.

use serde_json::{Value, json};

use super::{documents, object};
use crate::support::binary::{Folder, Run, project};
use crate::support::entries;

const NODES: &str = "mill-kafka-controller";

/// Returns the objects of three combined nodes.
fn release() -> Vec<Value> {
    let list: Value =
        serde_yaml::from_str(&std::fs::read_to_string(project("proof/real/release/bitnami.yaml")).unwrap()).unwrap();
    list["items"].as_array().unwrap().clone()
}

fn replaced(objects: &[Value], pairs: &[(&str, &str)]) -> Vec<Value> {
    let text = pairs.iter().fold(json!(objects).to_string(), |text, (old, new)| text.replace(old, new));
    serde_json::from_str(&text).unwrap()
}

/// Returns the release with two further brokers. Its first nodes keep `roles`.
fn with_brokers(roles: &str) -> Vec<Value> {
    let is_of_nodes = |one: &Value| one["metadata"]["name"].as_str().unwrap().starts_with(NODES);
    let own: Vec<Value> = release().into_iter().filter(is_of_nodes).collect();
    let brokers = [
        (r#""mill-kafka-controller"#, r#""mill-kafka-broker"#),
        ("controller-eligible", "broker"),
        ("roles=controller,broker", "roles=broker"),
        (",CONTROLLER://:9093", ""),
        (r#""replicas":3"#, r#""replicas":2"#),
        (r#""value":"0""#, r#""value":"100""#),
    ];
    let mut first = vec![("roles=controller,broker", roles)];
    first.extend((!roles.contains("broker")).then_some(("listeners=CLIENT://:9092,INTERNAL://:9094,", "listeners=")));
    [replaced(&release(), &first), replaced(&own, &brokers)].concat()
}

fn import(objects: &[Value]) -> (Folder, Run) {
    let folder =
        Folder::with(&[("release.json", &json!({ "apiVersion": "v1", "kind": "List", "items": objects }).to_string())]);
    let run = folder.run(&["import", "bitnami", "release.json", "--in-place"]);
    folder.write("values.yaml", &run.stdout);
    (folder, run)
}

fn selects(selector: &Value, set: &Value) -> bool {
    selector
        .as_object()
        .unwrap()
        .iter()
        .all(|(key, value)| set["spec"]["template"]["metadata"]["labels"][key] == *value)
}

#[test]
fn each_layout_keeps_its_pvcs_ids_and_addresses() {
    for old in [release(), with_brokers("roles=controller,broker"), with_brokers("roles=controller")] {
        let (folder, run) = import(&old);
        assert_eq!(run.code, 0, "{}", run.stderr);
        let new = documents(&folder.run(&["render"]).stdout);
        let sets: Vec<&Value> = old.iter().filter(|one| one["kind"] == "StatefulSet").collect();
        assert_eq!(new.iter().filter(|one| one["kind"] == "StatefulSet").count(), sets.len());
        for theirs in sets {
            let name = theirs["metadata"]["name"].as_str().unwrap();
            let ours = object(&new, "StatefulSet", name);
            for field in
                ["/spec/selector", "/spec/serviceName", "/spec/replicas", "/spec/volumeClaimTemplates/0/metadata/name"]
            {
                assert_eq!(ours.pointer(field), theirs.pointer(field), "{name}{field}");
            }
            let pod = &ours["spec"]["template"]["spec"];
            assert_eq!([&pod["securityContext"]["runAsUser"], &pod["securityContext"]["fsGroup"]], [1001, 1001]);
            let first = if name == NODES { "0" } else { "100" };
            for (name, value) in [("CPGEN_FIRST_ID", first), ("CPGEN_CLUSTER_ID", "HJQQmg4CqTAy8ZXdqzpkLH")] {
                assert!(
                    pod["containers"][0]["env"].as_array().unwrap().contains(&json!({ "name": name, "value": value })),
                    "{name}"
                );
            }
            let files = &object(&new, "ConfigMap", &format!("{name}-config"))["data"];
            let all = entries(files["server.properties"].as_str().or(files["controller.properties"].as_str()).unwrap());
            assert!(all.contains(&("log.dirs".into(), "/var/lib/kafka/data/data".into())), "{all:?}");
            assert!(all.contains(&("sasl.mechanism.controller.protocol".into(), "PLAIN".into())), "{all:?}");
            let headless =
                &object(&new, "Service", theirs["spec"]["serviceName"].as_str().unwrap())["spec"]["selector"];
            assert!(selects(headless, theirs) && selects(headless, ours), "{name}");
            let bootstrap = &object(&new, "Service", "mill-kafka")["spec"]["selector"];
            let is_broker = files["server.properties"].is_string();
            assert_eq!([selects(bootstrap, theirs), selects(bootstrap, ours)], [is_broker; 2], "{name}");
        }
        let plan = folder.run(&["plan", "takeover", "release.json"]);
        assert!(plan.code == 0 && !plan.stderr.contains("--accept"), "{}", plan.stderr);
        let middle = folder.files().into_iter().filter(|file| file.starts_with("plan/01-"));
        let middle: String = middle.filter(|file| file.ends_with(".yaml")).map(|file| folder.read(&file)).collect();
        assert!(
            middle.contains("never-format: ")
                && !middle.contains("kind: NetworkPolicy")
                && !middle.contains("RollingUpdate")
        );
        assert!(folder.read("plan/02-finish/README.md").contains("No pod restarts."));
    }
}

#[test]
fn passwords_go_to_the_secret_alone() {
    let (folder, run) = import(&release());
    assert_eq!(folder.run(&["plan", "takeover", "release.json"]).code, 0);
    let secret: Value = serde_yaml::from_str(&folder.read("secrets/mill-jaas.yaml")).unwrap();
    assert!(secret["stringData"]["client"].as_str().unwrap().ends_with(r#"user_miller="wheat" user_baker="rye";"#));
    assert!(
        secret["stringData"]["controller"]
            .as_str()
            .unwrap()
            .contains(r#"username="controller_user" password="quorum""#)
    );
    let written: String =
        folder.files().iter().filter(|file| file.starts_with("plan/")).map(|file| folder.read(file)).collect();
    assert!([run.stdout, run.stderr, written].iter().all(|text| !text.contains("wheat") && !text.contains("d2hlYXQ")));
    // `cpgen secrets` keeps them.
    assert!(folder.run(&["secrets"]).stdout.contains("kept     secrets/mill-jaas.yaml"));
}

#[test]
fn what_cannot_stay_in_place_is_refused() {
    for (old, new, message) in [
        ("cp-kafka:7.9.2", "kafka:3.7.1", "from Kafka 3.9 on"),
        ("CONTROLLER:SASL_PLAINTEXT", "CONTROLLER:SSL", "with TLS, SCRAM or OAuth"),
        ("inter.broker.protocol=PLAIN", "inter.broker.protocol=SCRAM-SHA-512", "with TLS, SCRAM or OAuth"),
        ("log.dir=/bitnami/kafka/data", "log.dirs=/bitnami/kafka/a,/bitnami/kafka/b", "not in one folder"),
        (r#""controller-password":"#, r#""other":"#, "`controller-password` is not in the input"),
        ("process.roles=controller,broker", "zookeeper.connect=zk:2181", "no KRaft controllers"),
    ] {
        let (folder, run) = import(&replaced(&release(), &[(old, new)]));
        assert!(run.code == 2 && run.stdout.is_empty() && run.stderr.contains(message), "{new}: {}", run.stderr);
        assert!(!folder.has("secrets"));
    }
}

#[test]
fn the_plan_refuses_values_that_are_not_the_release() {
    let (folder, _) = import(&release());
    for edit in [
        "kafka.nodeIds.first=10",
        "kafka.replicas=5",
        "naming.keep.kafka.folder=logs",
        "kafka.listeners.client.port=9192",
        "kraft.clusterId=AAAAAAAAAAAAAAAAAAAAAA",
    ] {
        let run = folder.run(&["plan", "takeover", "release.json", "--set", edit]);
        assert!(
            run.code == 2 && run.stderr.contains("is not as the release has it") && !folder.has("plan"),
            "{edit}: {}",
            run.stderr
        );
    }
    for (old, new, message) in [
        ("CLIENT://advertised-address-placeholder:9092,", "", "kafka.brokers.ID.advertise.client"),
        (r#""ingress":[{"#, r#""ingress":[{"from":[{"podSelector":{}}],"#, "keeps clients out"),
        (r#""spec":{"ports""#, r#""spec":{"type":"LoadBalancer","ports""#, "another type"),
    ] {
        let run = import(&replaced(&release(), &[(old, new)])).0.run(&["plan", "takeover", "release.json"]);
        assert!(run.code == 2 && run.stderr.contains(message), "{new}: {}", run.stderr);
    }
}

/// Returns the release with properties in the chart's `secretConfig`. Its Secret is the last object.
fn with_secret_config(properties: &str) -> Vec<Value> {
    let volume = r#""volumes":[{"name":"kafka-secret-config","secret":{"secretName":"more"}},"#;
    let mut objects = replaced(&release(), &[(r#""volumes":["#, volume)]);
    let metadata = json!({ "name": "more", "namespace": "shop" });
    objects.push(json!({ "apiVersion": "v1", "kind": "Secret", "metadata": metadata, "stringData": { "server-secret.properties": properties } }));
    objects
}

/// Plans the takeover, and returns the open risks of its first stage and what its Job reads.
fn first_stage(folder: &Folder, flags: &[&str]) -> (Vec<String>, Value) {
    let run = folder.run(&[&["plan", "takeover", "release.json"], flags].concat());
    assert_eq!(run.code, 0, "{}", run.stderr);
    let plan: Value = serde_json::from_str(&folder.read("plan/plan.json")).unwrap();
    let open = plan["stages"][0]["risks"].as_array().unwrap().iter().filter(|risk| risk["handled"] == false);
    let config: Value =
        serde_yaml::from_str(&folder.read("plan/01-take-over/operations-compare/configmap.yaml")).unwrap();
    (
        open.map(|risk| format!("{}: {}", risk["rule"].as_str().unwrap(), risk["sentence"].as_str().unwrap()))
            .collect(),
        serde_json::from_str(config["data"]["operation.json"].as_str().unwrap()).unwrap(),
    )
}

#[test]
fn properties_in_a_secret_are_kept() {
    let objects = with_secret_config(
        "authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer\n\
         super.users=User:inter_broker_user;User:controller_user\nlog.retention.hours=-1\nrsm.config.key=barley\n",
    );
    let (folder, run) = import(&objects);
    assert_eq!(run.code, 0, "{}", run.stderr);
    let rendered = folder.run(&["render"]).stdout;
    assert!(rendered.contains("log.retention.hours=-1") && rendered.contains("StandardAuthorizer"));
    let (risks, job) = first_stage(&folder, &[]);
    assert_eq!(risks, [""; 0]);
    // Brokers do not list it while it is unset.
    assert!(job.to_string().contains(r#"{"allow.everyone.if.no.acl.found":1},"old":"","wanted":"","#), "{job}");
    assert!(
        folder.read("secrets/mill-jaas.yaml").contains("barley")
            && rendered.contains("mill-kafka-controller.rsm.config.key")
    );
    let plan: String =
        folder.files().iter().filter(|file| file.starts_with("plan/")).map(|file| folder.read(file)).collect();
    assert!([run.stdout, run.stderr, plan].iter().all(|text| !text.contains("barley")));

    let (folder, run) = import(&objects[..objects.len() - 1]);
    assert!(run.code == 2 && run.stderr.contains("Secret `more`, which is not in the input"), "{}", run.stderr);
    let run = folder.run(&["import", "bitnami", "release.json"]);
    assert!(run.code == 0 && run.stderr.contains("they may turn on ACLs"), "{}", run.stderr);
}

#[test]
fn each_changed_setting_is_a_risk() {
    let (folder, _) =
        import(&with_secret_config("log.retention.hours=-1\ndelete.topic.enable=false\nmin.insync.replicas=2\n"));
    let config = r"kafka.config.log\.retention\.minutes=1,kafka.config.delete\.topic\.enable=true,kafka.config.min\.insync\.replicas=1";
    let (risks, job) = first_stage(&folder, &["--set", config, "--accept", "changed-security"]);
    assert_eq!(
        risks,
        [
            "changed-durability: `min.insync.replicas` is `2` in the release, and will be `1`",
            "changed-retention: `log.retention.ms` is `-1` in the release, and will be `60000`",
            "changed-security: `delete.topic.enable` is `false` in the release, and will be `true`",
        ]
    );
    assert_eq!((&job["takeover"][0]["brokers"], &job["accepted"]), (&json!([0, 1, 2]), &json!(["changed-security"])));
}

#[test]
fn racks_from_the_cloud_are_not_lost_in_silence() {
    let script = r#""initContainers":[{"name":"prepare-config","args":["set broker.rack $zone"]}],"containers":["#;
    let (folder, run) = import(&replaced(&release(), &[(r#""containers":["#, script)]));
    assert!(run.stderr.contains("ask the cloud for their rack"), "{}", run.stderr);
    let (risks, _) = first_stage(&folder, &["--kube-version", "1.34"]);
    assert_eq!(risks, ["changed-durability: `broker.rack` is set in the release, and will be unset"]);
}

#[test]
fn the_budget_of_the_chart_is_replaced() {
    let pairs =
        [(r#""name":"mill-kafka-broker""#, r#""name":"mill-kafka-controller""#), ("maxUnavailable", "minAvailable")];
    let (folder, _) = import(&replaced(&release(), &pairs));
    first_stage(&folder, &[]);
    let plan: Value = serde_json::from_str(&folder.read("plan/plan.json")).unwrap();
    let actions = plan["stages"][0]["actions"].as_array().unwrap();
    assert_eq!(
        actions[2],
        json!({ "action": "delete", "objects": ["poddisruptionbudget.policy/mill-kafka-controller"] })
    );
    assert_eq!(actions[3]["action"], "apply");
}
