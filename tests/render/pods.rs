//! Properties of every pod in every profile: the rules for production, the `restricted` Pod Security Standard, and the
//! addresses for clients.

use serde_json::{Value, json};

use crate::support::platform::{Objects, cpgen, named, profiles};

fn platforms() -> impl Iterator<Item = (String, Objects)> {
    profiles().into_iter().map(|profile| (profile.clone(), Objects::of_profile(&profile)))
}

/// True for the watcher of provisioning, which is no server.
fn is_watcher(workload: &Value) -> bool {
    name(workload).ends_with("-provisioning-watcher")
}

fn list(value: &Value) -> &[Value] {
    value.as_array().map(Vec::as_slice).unwrap_or_default()
}

fn name(object: &Value) -> &str {
    object["metadata"]["name"].as_str().unwrap_or_default()
}

#[test]
fn pods_pass_the_restricted_standard() {
    let mut pods = 0;
    for (profile, objects) in platforms() {
        let all = json!({ "apiVersion": "v1", "kind": "List", "items": objects.0 }).to_string();
        let run = cpgen(&["validate", "--pod-security", "restricted", "--ignore-missing-schemas"], &all);
        assert!(run.code == 0 && !run.text.contains("pod-security"), "{profile}: {}", run.text);
        for workload in objects.workloads() {
            pods += 1;
            let pod = &workload["spec"]["template"]["spec"];
            for container in list(&pod["containers"]).iter().chain(list(&pod["initContainers"])) {
                assert_eq!(
                    container["securityContext"]["readOnlyRootFilesystem"],
                    true,
                    "{profile}: {}",
                    name(workload)
                );
            }
            assert_eq!(pod["enableServiceLinks"], false, "links would be taken for settings by Confluent's images");
            assert_eq!(pod["automountServiceAccountToken"], false);
            let account = objects.get("ServiceAccount", pod["serviceAccountName"].as_str().unwrap());
            assert_eq!(account["automountServiceAccountToken"], false);
        }
    }
    assert!(pods > 20);
}

/// A liveness probe checks only its own process. Otherwise one missing member would restart the whole cluster.
#[test]
fn liveness_asks_nobody_else_and_waits_for_recovery() {
    for (profile, objects) in platforms() {
        for workload in objects.workloads().filter(|workload| !is_watcher(workload)) {
            let (name, main) = (name(workload), &workload["spec"]["template"]["spec"]["containers"][0]);
            let liveness = &main["livenessProbe"];
            // A headless ksqlDB server opens only the port of its exporter, and a failed exporter is no reason for a
            // restart.
            if main["env"].to_string().contains("CPGEN_QUERIES_PORT") {
                assert!(liveness.is_null(), "{profile}: {name}");
                assert_eq!(main["startupProbe"]["exec"]["command"][1], "/etc/cpgen/live/started.sh");
                assert_eq!(main["readinessProbe"]["exec"]["command"][1], "/etc/cpgen/live/ready.sh");
                continue;
            }
            let ports: Vec<&Value> =
                list(&main["ports"]).iter().flat_map(|port| [&port["name"], &port["containerPort"]]).collect();
            assert!(ports.contains(&&liveness["tcpSocket"]["port"]), "{profile}: {name}: {liveness}");
            let seconds = |probe: &Value| {
                probe["periodSeconds"].as_u64().unwrap_or(10) * probe["failureThreshold"].as_u64().unwrap_or(3)
            };
            let allowed = if name.ends_with("-kafka") { 1800 } else { 300 };
            assert!(seconds(&main["startupProbe"]) >= allowed, "{profile}: {name} has too little time to start");
            assert!(!main["readinessProbe"].is_null(), "{profile}: {name}");
        }
    }
}

/// A lost pod comes back in the new revision. If `partition` is not set, a StatefulSet creates it in the old revision.
#[test]
fn rolls_survive_the_loss_of_a_pod() {
    for (profile, objects) in platforms() {
        for set in objects.workloads().filter(|object| object["kind"] == "StatefulSet") {
            assert_eq!(set["spec"]["updateStrategy"]["rollingUpdate"]["partition"], 0, "{profile}: {}", name(set));
        }
    }
}

#[test]
fn disks_outlive_pods_and_hold_data_below_their_root() {
    let mut disks = 0;
    for (profile, objects) in platforms() {
        for set in objects.of_kind("StatefulSet") {
            let spec = &set["spec"];
            let kept = json!({ "whenDeleted": "Retain", "whenScaled": "Retain" });
            assert_eq!(
                (&spec["persistentVolumeClaimRetentionPolicy"], &spec["podManagementPolicy"]),
                (&kept, &"Parallel".into())
            );
            let headless = objects.get("Service", spec["serviceName"].as_str().unwrap());
            assert_eq!(
                (&headless["spec"]["clusterIP"], &headless["spec"]["publishNotReadyAddresses"]),
                (&"None".into(), &true.into())
            );
            let mounts = list(&spec["template"]["spec"]["containers"][0]["volumeMounts"]);
            for claim in list(&spec["volumeClaimTemplates"]).iter().filter(|claim| name(claim) != "prometheus") {
                disks += 1;
                let path = mounts.iter().find(|m| m["name"] == claim["metadata"]["name"]).unwrap()["mountPath"]
                    .as_str()
                    .unwrap();
                // The data needs a directory below the mount: Kafka would read `lost+found` as data.
                let files = objects.get("ConfigMap", &format!("{}-config", name(set)))["data"].as_object().unwrap();
                let texts = files.iter().filter(|(file, _)| file.ends_with(".properties"));
                let roots: Vec<&str> = texts
                    .flat_map(|(_, text)| text.as_str().unwrap().lines())
                    .flat_map(|line| line.split(['=', ',']).skip(1))
                    .filter(|word| word.starts_with(path))
                    .collect();
                assert!(!roots.is_empty(), "{profile}: nothing uses {path} of {}", name(set));
                assert!(roots.iter().all(|root| root.starts_with(&format!("{path}/"))), "{profile}: {roots:?}");
            }
        }
    }
    assert!(disks > 12);
}

#[test]
fn a_disk_without_a_claim_is_mounted_all_the_same() {
    let disk = json!({ "ephemeral": true, "size": "3Gi" });
    let objects =
        Objects::of(&json!({ "kafka": { "storage": { "disk0": disk } }, "ksql": { "storage": { "state": disk } },
        "kraft": { "storage": { "metadata": disk } } }));
    for (workload, volume) in [("cp-kafka", "disk0"), ("cp-ksql", "state"), ("cp-kraft", "metadata")] {
        let pod = objects.pod(workload);
        assert_eq!(named(&pod["volumes"], volume)["emptyDir"]["sizeLimit"], "3Gi");
        assert!(!named(&pod["containers"][0]["volumeMounts"], volume).is_null(), "{workload}");
        assert!(objects.workload(workload)["spec"]["volumeClaimTemplates"].is_null());
    }
}

/// Controllers place the replicas of new topics, so topic defaults that only brokers have would have no effect.
#[test]
fn topic_defaults_stand_on_controllers_as_on_brokers() {
    let config = json!({ "min.insync.replicas": 1, "num.partitions": 12, "unclean.leader.election.enable": true,
        "default.replication.factor": 2 });
    for values in [json!({}), json!({ "kafka": { "config": config } }), json!({ "kafka": { "replicas": 1 } })] {
        let objects = Objects::of(&values);
        let of = |map: &str, file: &str| -> Vec<String> {
            let is_default = |line: &&str| config.as_object().unwrap().keys().any(|key| line.starts_with(key.as_str()));
            let mut lines: Vec<String> =
                objects.file(map, file).lines().filter(is_default).map(str::to_owned).collect();
            lines.sort();
            lines
        };
        let brokers = of("cp-kafka-config", "server.properties");
        assert!(brokers.len() >= 3, "{brokers:?}");
        assert_eq!(of("cp-kraft-config", "controller.properties"), brokers);
    }
}

/// Returns the EXTERNAL address that a broker advertises, with placeholders replaced as in the start script.
fn advertised(objects: &Objects, id: u32, ordinal: u32) -> String {
    let own = objects.file("x-kafka-config", &format!("pod-{id}.properties"));
    let text = if own.is_empty() { objects.file("x-kafka-config", "pod.properties") } else { own };
    let line = text.lines().find_map(|line| line.strip_prefix("advertised.listeners=")).unwrap();
    let address = line.split(',').find_map(|one| one.strip_prefix("EXTERNAL://")).unwrap();
    let address = address.replace("{id}", &id.to_string()).replace("{ordinal}", &ordinal.to_string());
    match address.split_once(":{") {
        Some((host, port)) => {
            let first: u32 = port.trim_end_matches("+ordinal}").parse().unwrap();
            format!("{host}:{}", first + ordinal)
        }
        None => address,
    }
}

#[test]
fn what_is_advertised_is_what_a_client_dials() {
    for expose in [
        json!({ "nodePort": { "first": 31500, "advertise": { "host": "n{ordinal}.example.com" } } }),
        json!({ "nodePort": { "first": 31500 } }),
        json!({ "loadBalancer": { "host": "b{id}.example.com", "port": 19092 } }),
        json!({ "loadBalancer": { "host": "b{id}.example.com" } }),
    ] {
        let values = json!({ "name": "x", "kafka": {
            "nodeIds": { "first": 7 },
            "listeners": { "external": { "port": 9099, "expose": expose } },
            "brokers": { "8": { "advertise": { "external": { "host": "other.example.com" } } } },
        } });
        let objects = Objects::of(&values);
        let shown = cpgen(&["show", "endpoints", "-f", "-"], &values.to_string()).text;
        for ordinal in 0..3 {
            let address = advertised(&objects, 7 + ordinal, ordinal);
            let service = objects.get("Service", &format!("x-kafka-external-{ordinal}"));
            let port = &service["spec"]["ports"][0];
            let outer = if port["nodePort"].is_null() { &port["port"] } else { &port["nodePort"] };
            assert!(address.ends_with(&format!(":{outer}")), "{address}: {service}");
            assert_eq!(port["targetPort"], "external");
            let dialled = address.replace("{hostIP}", &format!("<node of x-kafka-{ordinal}>"));
            assert!(shown.lines().any(|line| line.ends_with(&format!(" {dialled}"))), "{dialled} is not in\n{shown}");
        }
    }
}

#[test]
fn every_object_carries_the_label_of_its_platform() {
    for (profile, objects) in platforms() {
        let label = &objects.0[0]["metadata"]["labels"]["cpgen.dev/platform"];
        assert!(
            label.is_string() && objects.0.iter().all(|o| &o["metadata"]["labels"]["cpgen.dev/platform"] == label),
            "{profile}"
        );
    }
}
