//! `cpgen status` against a kubectl that answers from files. The script for pods really runs, and asks servers of the tests.
//! The case `status::causes` of the proofs has real nodes.

mod applications;
mod causes;
mod connection;
mod drains;
mod erasure;
mod evidence;
mod facts;
mod faults;
pub mod limits;
mod next;
mod passwords;
mod peer;
mod recorded;
mod report;
mod site;
mod steps;

use serde_json::{Value, json};

use crate::support::binary::{Folder, SMALL, project};
use site::Site;

/// Three controllers and three brokers.
const KAFKA: &str = "\
platform: { version: 8.3.0 }
kraft: { replicas: 3 }
kafka: { replicas: 3 }
schemaRegistry: { enabled: false }
restProxy: { enabled: false }
ksql: { enabled: false }
";

const EXPOSED: &str =
    "kafka: { listeners: { external: { expose: { nodePort: { first: 31090, advertise: { hostIP: {} } } } } }, ";

fn kafka() -> Site {
    Site::of(&format!("{KAFKA}connect: {{ enabled: false }}"))
}

#[test]
fn a_healthy_platform_fits_on_one_screen() {
    let site = Site::of("platform: { version: 8.3.0 }\nkraft: { replicas: 3 }\nkafka: { replicas: 3 }");
    insta::assert_snapshot!(site.screen(0));
}

#[test]
fn json_has_a_version_and_all_facts() {
    let run = kafka().run(&["orders", "-o", "json"]);
    assert_eq!(run.code, 0, "{}", run.stderr);
    insta::assert_snapshot!(run.stdout);
}

#[test]
fn thirty_pods_take_no_more_calls_than_six() {
    let large = Site::of(&format!(
        "{}connect: {{ enabled: false }}",
        KAFKA.replace("kafka: { replicas: 3", "kafka: { replicas: 27")
    ));
    let small = kafka();
    insta::assert_snapshot!(large.screen(0));
    small.screen(0);
    assert_eq!((large.calls().len(), small.calls().len()), (3, 5), "{:?}", large.calls());
    assert_eq!(large.run(&["-A", "--all-disks"]).code, 0);
    assert_eq!(large.calls().len(), 2 + 30);
}

#[test]
fn what_may_not_be_read_is_never_healthy() {
    for (call, verb, resource) in [
        ("exec", "create", "pods/exec"),
        ("get-statefulset", "list", "pods"),
        ("get-statefulset", "list", "jobs.batch"),
        ("get-statefulset", "list", "persistentvolumeclaims"),
        ("get-configmap", "list", "configmaps"),
        ("get-configmap", "list", "leases.coordination.k8s.io"),
    ] {
        let mut site = kafka();
        site.forbid(call, verb, resource);
        site.objects.retain(|object| resource != "pods" || object["kind"] != "Pod");
        let screen = site.screen(3);
        assert!(screen.contains(&format!("may not {verb}")) && screen.starts_with("unknown"), "{screen}");
        assert_eq!(site.run(&["--wait"]).code, 3, "waiting brings no right");
        if call == "exec" {
            insta::assert_snapshot!(screen);
            site.crash("orders-kafka-1", "");
            site.screen(1);
        }
    }
}

#[test]
fn what_an_older_role_or_watcher_does_not_show_is_not_checked() {
    let mut site = Site::of(&format!("{KAFKA}connect: {{ enabled: false }}\ntopics: {{ payments: {{}} }}"));
    site.delete("Service", "orders-kafka");
    let kinds = "services endpointslices.discovery.k8s.io ingresses.networking.k8s.io networkpolicies.networking.k8s.io \
                 poddisruptionbudgets.policy resourcequotas limitranges serviceaccounts";
    kinds.split(' ').for_each(|kind| site.forbid("get-configmap", "list", kind));
    site.around.retain(|object| object["kind"] == "ConfigMap");
    let screen = site.screen(0);
    let last = screen.rsplit("\n\n").next().unwrap().split_whitespace().collect::<Vec<_>>().join(" ");
    for unchecked in ["Services (you may not list services)", "of cpgen 0.3 or older", "nodes, PVs"] {
        assert!(last.starts_with("not checked: ") && last.contains(unchecked), "{screen}");
    }
    assert!(!screen.contains("warning"), "{screen}");
}

#[test]
fn no_preset_has_a_warning() {
    for preset in ["classic", "default", "enterprise", "laptop", "production", "secure", "tweets", "zookeeper"] {
        let site = Site::of(&std::fs::read_to_string(project(&format!("values/{preset}.yaml"))).unwrap());
        facts::mount(&site, |_| facts::certificate(300));
        let run = site.run(&["-n", "streaming", "-o", "json"]);
        let platform = &serde_json::from_str::<Value>(&run.stdout).expect(&run.stderr)["platforms"][0];
        assert_eq!([&platform["problems"], &platform["warnings"]], [&json!([]); 2], "{preset}");
    }
}

#[test]
fn a_roll_or_a_drain_shows_only_the_pod_that_is_away() {
    let mut site = Site::of(&format!("{KAFKA}connect: {{ enabled: false }}").replace("kafka: { ", EXPOSED));
    let kinds = |site: &Site| {
        let platform = site.json(1);
        let all = ["problems", "warnings"].into_iter().flat_map(|list| platform[list].as_array().unwrap().clone());
        Vec::from_iter(all.map(|finding| finding["kind"].as_str().unwrap().to_owned())).join(" ")
    };
    site.other("PodDisruptionBudget", "orders-kafka")["status"] = json!({ "disruptionsAllowed": 0 });
    site.object("orders-kafka-1")["metadata"]["deletionTimestamp"] = json!("2026-01-01T00:00:00Z");
    assert_eq!(kinds(&site), "stopping");
    assert!(site.screen(1).contains("wait for PodDisruptionBudget orders-kafka"));
    site.object("orders-kafka-1")["metadata"]["deletionTimestamp"].take();
    site.fail("orders-kafka-1", json!({ "running": {} }), json!({}));
    assert_eq!(kinds(&site), "not-ready");
    site.delete("Pod", "orders-kafka-1");
    assert_eq!(kinds(&site), "missing-pods");
}

#[test]
fn a_silent_broker_is_asked_in_its_own_pod_and_else_unknown() {
    let large =
        format!("{}connect: {{ enabled: false }}", KAFKA.replace("kafka: { replicas: 3", "kafka: { replicas: 5"));
    let site = Site::of(&large);
    site.answers("orders-kafka-4").ignored.push("/jolokia");
    assert_eq!(site.json(3)["unknown"][0]["facts"], json!(["orders-kafka-4"]));
    let series = [
        "underreplicatedpartitions 0.0",
        "underminisrpartitioncount 0.0",
        "reassigningpartitions 0.0",
        "leadercount 7.0",
    ];
    site.answers("orders-kafka-4").metrics =
        series.map(|series| format!("kafka_server_replicamanager_{series}\n")).concat();
    assert_eq!(site.json(0)["kafka"]["brokers"][4]["load"]["leaders"], 7);
    assert!(site.calls().contains(&"exec orders-kafka-4".to_owned()));
}

#[test]
fn an_external_kafka_is_not_judged() {
    let screen = Site::of(SMALL).screen(0);
    assert!(screen.contains("no part of this platform") && !screen.contains("BROKER"), "{screen}");
}

#[test]
fn platforms_of_earlier_releases_are_read() {
    for release in crate::releases::sampled_releases() {
        for kind in ["kraft", "zookeeper"] {
            let mut site = Site::of_objects(Folder::new(), crate::support::recorded::objects(release, kind));
            // These values require zones.
            for pod in site.objects.iter_mut().filter(|object| object["kind"] == "Pod") {
                pod["metadata"]["labels"]["topology.kubernetes.io/zone"] = json!("a");
            }
            let run = site.run(&["-A", "-o", "json"]);
            let platform = &serde_json::from_str::<Value>(&run.stdout).expect(&run.stderr)["platforms"][0];
            assert_eq!([&platform["problems"], &platform["warnings"]], [&json!([]); 2], "{release} {kind}");
            assert!(
                platform["quorum"]["leader"].is_string() && platform["kafka"]["underReplicated"] == 0,
                "{platform:#}"
            );
        }
    }
}

#[test]
fn pods_of_a_takeover_are_found_without_the_label() {
    let mut site = kafka();
    for object in
        site.objects.iter_mut().filter(|object| object["metadata"]["name"].as_str().unwrap().contains("orders-kafka"))
    {
        let labels = if object["kind"] == "StatefulSet" { "/spec/selector/matchLabels" } else { "/metadata/labels" };
        object.pointer_mut(labels).unwrap().as_object_mut().unwrap().remove("cpgen.dev/platform");
    }
    assert_eq!(site.json(0)["kafka"]["brokers"].as_array().unwrap().len(), 3);
}

#[test]
fn without_a_platform_or_a_cluster_the_health_is_unknown() {
    let mut site = kafka();
    site.objects.retain(|object| object["kind"] == "PersistentVolumeClaim");
    let run = site.run(&["shop"]);
    assert!(run.code == 3 && run.stderr.contains("no platform shop in namespace streaming"), "{}", run.stderr);
    site.folder.write("errors/get", "The connection to the server was refused");
    let run = site.run(&["-A"]);
    assert!(run.code == 3 && run.stdout.is_empty() && run.stderr.contains("was refused"), "{}", run.stderr);
    for args in [&["a,b=c"][..], &["-n", "a", "-A"], &["--timeout", "1m"]] {
        assert_eq!((site.run(args).code, site.calls()), (2, Vec::new()), "{args:?}");
    }
}

#[test]
fn the_worst_of_several_platforms_decides() {
    let mut site = kafka();
    let mut other = site.object("orders-kafka").clone();
    other["metadata"]["namespace"] = json!("test");
    site.objects.push(other);
    let run = site.run(&["-A"]);
    assert!(run.code == 1 && run.stdout.starts_with("healthy: orders in namespace streaming"), "{}", run.stdout);
    assert!(run.stdout.contains("\nnot healthy: orders in namespace test"), "{}", run.stdout);
}

#[test]
fn waiting_includes_a_rolling_update() {
    let mut site = kafka();
    assert_eq!(site.run(&["--wait"]).code, 0);
    site.object("orders-kafka")["status"]["updatedReplicas"] = json!(1);
    site.object("orders-kafka-2")["spec"]["containers"][0]["image"] = json!("registry:5000/cp-kafka:9.0.0@sha256:00");
    assert!(site.screen(0).contains("(2), 9.0.0 (1); 1 of 3 updated"));
    let run = site.run(&["--wait", "--timeout", "0s"]);
    assert!(run.code == 1 && run.stderr.contains("the time is up"), "{}", run.stderr);
}

#[test]
fn text_from_the_cluster_cannot_control_the_terminal() {
    let hostile = "\u{1b}]0;title\u{7}\u{9b}2J\u{202e}\u{7f}";
    let mut site = kafka();
    site.crash("orders-kafka-1", &format!("ERROR: {hostile}{}\n", "x".repeat(5000)));
    site.object("orders-kafka-1")["spec"]["containers"][0]["image"] = json!(format!("kafka:{hostile}"));
    site.object("orders-kafka")["metadata"]["annotations"] = json!({ "argocd.argoproj.io/tracking-id": hostile });
    let metadata = json!({ "name": "orders-apply", "namespace": "streaming" });
    site.kept
        .push(json!({ "kind": "ConfigMap", "metadata": metadata, "data": { "stage": hostile, "resume": hostile } }));
    let json = site.run(&["-o", "json"]).stdout;
    for text in [&site.screen(1), &json] {
        assert!(
            text.contains("title") && !text.contains(['\u{1b}', '\u{7}', '\u{9b}', '\u{202e}', '\u{7f}']),
            "{text:?}"
        );
    }
    assert_eq!(serde_json::from_str::<Value>(&json).unwrap()["platforms"][0]["stage"], hostile);
}

#[test]
fn commands_go_to_the_same_cluster_and_calls_are_shown() {
    let mut site = kafka();
    site.crash("orders-kafka-1", "gone\n");
    let run = site.run(&["--context", "my cluster", "-v", "-o", "json"]);
    assert!(
        run.stdout.contains("kubectl logs -n streaming orders-kafka-1 --previous --context 'my cluster'"),
        "{}",
        run.stdout
    );
    assert_eq!(run.stderr.lines().filter(|line| line.contains("--context=my cluster")).count(), site.calls().len());
}
