//! Disks, throttles, cordons, certificates, ZooKeeper, mirrors, the stage and the owner.

use serde_json::{Value, json};

use super::site::{METADATA, Site};
use super::{KAFKA, kafka};

#[test]
fn a_full_disk_is_a_problem_before_the_broker_stops() {
    let site = Site::of(&format!(
        "{}connect: {{ enabled: false }}",
        KAFKA.replace("kafka: { replicas: 3", "kafka: { replicas: 5")
    ));
    site.write("orders-kafka-0", "var/lib/kafka/disk0/usage", "85 15");
    assert_eq!(site.json(0)["warnings"][0]["text"], "disk disk0 is 85 % full");
    // This broker is entered only because its partitions are large.
    site.write("orders-kafka-4", "var/lib/kafka/disk0/usage", "97 3");
    site.answers("orders-kafka-4")
        .mbeans
        .insert("kafka.log:name=Size,partition=1,topic=big,type=Log".to_owned(), 7 << 30);
    let problem = &site.json(1)["problems"][0];
    assert_eq!(
        (&problem["subjects"], &problem["text"]),
        (&json!(["orders-kafka-4"]), &json!("disk disk0 is 97 % full"))
    );
}

#[test]
fn partitions_and_brokers_are_judged_though_all_pods_are_ready() {
    for (pod, mbean, value, kind) in [
        ("kraft-0", "controller:name=OfflinePartitionsCount,type=KafkaController", 1, "offline-partitions"),
        ("kraft-0", "controller:name=ActiveBrokerCount,type=KafkaController", 2, "broker-fenced"),
        ("kraft-2", "controller:name=LastAppliedRecordLagMs,type=KafkaController", 60_000, "controller-behind"),
        ("kafka-1", "server:name=UnderMinIsrPartitionCount,type=ReplicaManager", 2, "under-min-isr"),
        ("kafka-1", "server:name=BrokerState,type=KafkaServer", 2, "broker-state"),
        ("kafka-2", "log:name=OfflineLogDirectoryCount,type=LogManager", 1, "disk-failed"),
    ] {
        let site = kafka();
        site.answers(&format!("orders-{pod}")).mbeans.insert(format!("kafka.{mbean}"), value);
        assert_eq!(site.json(1)["problems"][0]["kind"], kind);
    }
}

/// Returns a ConfigRecord of a broker as Kafka stores it.
fn record(broker: &str, property: &str, value: Option<&str>) -> Vec<u8> {
    let string = |text: &str| {
        let length = text.len() + 1;
        let prefix = if length < 128 { vec![length as u8] } else { vec![length as u8 | 128, (length >> 7) as u8] };
        [&prefix, text.as_bytes()].concat()
    };
    [vec![1, 4, 0, 4], string(broker), string(property), value.map_or(vec![0], string), vec![0, 0]].concat()
}

#[test]
fn throttles_and_cordons_are_replayed_from_the_metadata_log() {
    const RATE: &str = "leader.replication.throttled.rate";
    let (site, paths) = (kafka(), "/a-long-path".repeat(12));
    let write = |file: &str, content: Vec<u8>| site.write("orders-kafka-0", &format!("{METADATA}/{file}"), content);
    write("00000000000000000000.log", record("7", RATE, Some("1")));
    write("00000000000000000050-0000000001.checkpoint", record("8", RATE, Some("1")));
    let secret = record("0", "listener.name.a.ssl.key.password", Some("planted"));
    // The length of nine digits is a line break.
    write(
        "00000000000000000300-0000000001.checkpoint",
        [record("0", RATE, Some("5")), record("1", RATE, Some("104857600")), secret].concat(),
    );
    let mut segment = record("9", RATE, Some("1"));
    segment.resize(8192, 0);
    segment.extend([record("0", RATE, None), record("2", "cordoned.log.dirs", Some(&paths))].concat());
    segment.resize(16384, 0);
    write("00000000000000000100.log", segment);
    write("00000000000000000100.index", [90, 4096, 190, 8192, 290, 12288, 0, 0].map(u32::to_be_bytes).concat());
    write("00000000000000000500.log", record("2", RATE, Some("104857600")));
    site.replicas("orders-kafka-1", "ReassigningPartitions", 6);
    assert!(
        site.screen(0).contains("6 moving; throttle of 100.0 MiB/s on brokers 1, 2; cordon on"),
        "{}",
        site.screen(0)
    );
    assert_eq!(
        site.json(0)["kafka"]["cordons"],
        json!([{ "broker": 2, "property": "cordoned.log.dirs", "value": paths }])
    );
}

#[test]
fn with_zookeeper_both_leaders_and_the_throttles_are_read() {
    let values = std::fs::read_to_string(crate::support::binary::project("values/zookeeper.yaml")).unwrap();
    let site = Site::of(&values);
    let znode = br#"ZNOD{"version":1,"config":{"a.password":"planted","follower.replication.throttled.rate":"2048"}}"#;
    site.answers("orders-zookeeper-0").znodes =
        [&b"ZNOD\xff\xff\xff\x9b\0ZNOD\xff\xff\xff\x9b\0"[..], znode, b"\0DONE"].concat();
    insta::assert_snapshot!(site.screen(0));
    site.answers("orders-zookeeper-0").znodes = b"ZNOD\xff\xff\xff\x9aDONE".to_vec();
    assert!(site.screen(3).contains("without a login"));
    site.answers("orders-zookeeper-0").srvr = "This ZooKeeper instance is not currently serving requests\n".to_owned();
    assert_eq!(site.first_problem(), "quorum-lost: 3 of 3 servers run, but they have not elected a leader");
}

/// Returns a private key and a certificate for all of the platform that ends in so many days.
pub fn certificate(days: i64) -> String {
    let of_pods =
        "*.orders-kafka-headless.streaming.svc.cluster.local *.orders-kraft-headless.streaming.svc.cluster.local";
    certificate_for(&format!("{of_pods} *.streaming.svc.cluster.local"), days)
}

pub fn certificate_for(names: &str, days: i64) -> String {
    let names = Vec::from_iter(names.split(' ').map(str::to_owned));
    let (key, mut params) = (rcgen::KeyPair::generate().unwrap(), rcgen::CertificateParams::new(names).unwrap());
    params.not_after = time::OffsetDateTime::now_utc() + time::Duration::hours(days * 24 + 12);
    key.serialize_pem() + &params.self_signed(&key).unwrap().pem()
}

/// Writes the certificates that pods mount. `content` gets the Secret and its key.
pub fn mount(site: &Site, content: impl Fn(&str) -> String) {
    let list = |value: &Value| value.as_array().cloned().unwrap_or_default();
    for pod in site.objects.iter().filter(|object| object["kind"] == "Pod") {
        let sources =
            list(&pod["spec"]["volumes"]).into_iter().flat_map(|volume| list(&volume["projected"]["sources"]));
        for item in sources.flat_map(|source| list(&source["secret"]["items"])) {
            let path = item["path"].as_str().unwrap();
            site.write(pod["metadata"]["name"].as_str().unwrap(), &format!("etc/cpgen/secrets/{path}"), content(path));
        }
    }
}

#[test]
fn in_strict_mode_the_certificates_of_all_components_are_read() {
    let site = Site::of("security: { mode: strict }\nkafka: { replicas: 3 }");
    // An old CA beside a valid one does no harm. Dates after 2049 have another encoding.
    let usual =
        |path: &str| if path.contains("/ca.crt/") { certificate(-5) + &certificate(20_000) } else { certificate(300) };
    mount(&site, usual);
    assert!(site.screen(0).contains("expires in 300 days"));
    for (days, code, list) in [(3, 0, "warnings"), (-1, 1, "problems")] {
        mount(&site, |path| {
            if path.starts_with("orders-schema-registry-tls/tls.crt") {
                certificate(300) + &certificate(days)
            } else {
                usual(path)
            }
        });
        assert_eq!(site.json(code)[list][0]["subjects"], json!(["orders-schema-registry-tls/tls.crt"]));
    }
    mount(&site, |_| "-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----\n".to_owned());
    assert!(site.screen(3).contains("valid"));
}

#[test]
fn a_mirror_is_judged_by_its_rpo() {
    let mirror = "mirrors: { main: { source: { bootstrap: \"k:9092\" }, topics: [payments] } }\nmonitoring: { lag: { enabled: true } }";
    let site = Site::of(&format!("{KAFKA}{mirror}"));
    let pod = site
        .objects
        .iter()
        .find(|pod| pod["kind"] == "Pod" && pod["metadata"]["labels"]["app.kubernetes.io/name"] == "mirroring");
    let pod = pod.unwrap()["metadata"]["name"].as_str().unwrap();
    let measure = |age: u32, up: u32| {
        site.answers(pod).metrics = format!(
            "cpgen_mirror_copy_age_seconds{{mirror=\"main\",topic=\"payments\"}} {age}\ncpgen_mirror_up{{mirror=\"main\"}} {up}\ncpgen_mirror_rpo_seconds{{mirror=\"main\"}} 60\n"
        );
    };
    measure(4, 1);
    assert!(site.screen(0).contains("main: lag 4 s; RPO 60 s"));
    measure(90, 1);
    assert_eq!(
        site.first_problem(),
        "mirror-behind: records of topic payments have been waiting to be copied for 90 s"
    );
    measure(4, 1);
    site.answers(pod).metrics += "cpgen_mirror_stalled_offset{mirror=\"main\",partition=\"payments-2\",cause=\"has no key, and the copy is compacted\"} 12345678901\n";
    assert_eq!(
        site.first_problem(),
        "mirror-stalled: the record of payments-2 at offset 12345678901 has no key, and the copy is compacted"
    );
    measure(0, 0);
    site.write(pod, "log", "Measuring fails: the password is wrong.\n");
    assert_eq!(site.first_problem(), "mirror-unreachable: the password is wrong.");
}

#[test]
fn the_stage_and_the_lock_are_shown() {
    let mut site = kafka();
    let metadata = json!({ "name": "orders-apply", "namespace": "streaming" });
    site.kept.push(
        json!({ "kind": "ConfigMap", "metadata": metadata, "data": { "format": "1", "stage": "01-add-brokers" } }),
    );
    assert_eq!(site.json(0)["warnings"][0]["kind"], "unfinished-plan");
    site.kept[0]["data"]["resume"] = json!("cpgen apply up");
    assert!(site.screen(0).contains("next: cpgen apply up"));
    site.kept[0]["data"]["awaits"] = json!("migration-final");
    let screen = site.screen(0);
    assert!(screen.contains("this stage is complete") && screen.contains("migration-final`"), "{screen}");
    site.kept.push(json!({ "kind": "Lease", "metadata": metadata, "spec": { "holderIdentity": "ann on laptop" } }));
    let screen = site.screen(0);
    assert!(
        screen.contains("in stage 01-add-brokers; locked by ann on laptop") && !screen.contains("warning"),
        "{screen}"
    );
    // The run has been killed.
    site.kept[1]["metadata"]["managedFields"] = json!([{ "time": "2020-01-01T00:00:00Z" }]);
    let screen = site.screen(0);
    assert!(screen.contains("no lock") && screen.contains("`cpgen apply up --accept migration-final`"), "{screen}");
}

#[test]
fn the_owner_is_named() {
    let helm = json!({ "meta.helm.sh/release-name": "old", "meta.helm.sh/release-namespace": "streaming" });
    let (none, instance) = (json!({}), json!({ "app.kubernetes.io/instance": "shop" }));
    let flux =
        json!({ "kustomize.toolkit.fluxcd.io/name": "apps", "kustomize.toolkit.fluxcd.io/namespace": "flux-system" });
    for (labels, annotations, manager, owner) in [
        (&flux, &none, "kustomize-controller", "Flux Kustomization flux-system/apps"),
        (
            &none,
            &json!({ "argocd.argoproj.io/tracking-id": "team_shop:apps/StatefulSet:a/b" }),
            "",
            "Argo CD Application team/shop",
        ),
        (&instance, &none, "argocd-controller", "Argo CD Application shop"),
        (&instance, &helm, "kubectl", "field manager kubectl"),
        (&json!({ "app.kubernetes.io/managed-by": "Helm" }), &helm, "helm", "Helm release streaming/old"),
    ] {
        let mut site = kafka();
        let metadata = &mut site.object("orders-kafka")["metadata"];
        metadata["labels"].as_object_mut().unwrap().extend(labels.as_object().unwrap().clone());
        (metadata["annotations"], metadata["managedFields"]) = (annotations.clone(), json!([{ "manager": manager }]));
        assert!(site.screen(0).contains(&format!("owner         {owner}\n")), "{owner}");
    }
}
