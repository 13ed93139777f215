//! Combined nodes and pools.

use std::collections::{BTreeMap, BTreeSet};

use serde_json::{Value, json};

use crate::support::binary::Folder;
use crate::support::entries;
use crate::support::platform::{Objects, cpgen, merged, mistaken, named};

fn values(text: &str) -> Value {
    serde_yaml::from_str(text).unwrap()
}

/// Renders values that cause no warning.
fn rendered(text: &str) -> Objects {
    let run = cpgen(&["render", "-f", "-"], text);
    assert_eq!((run.code, run.messages.as_str()), (0, ""), "{text}");
    Objects::of(&values(text))
}

fn properties(objects: &Objects, workload: &str, file: &str) -> BTreeMap<String, String> {
    entries(objects.file(&format!("{workload}-config"), file)).into_iter().collect()
}

/// Returns the StatefulSets whose pods a selector matches.
fn selected<'o>(objects: &'o Objects, selector: &Value) -> Vec<&'o str> {
    let wanted = selector.as_object().unwrap();
    let matches =
        |set: &&Value| wanted.iter().all(|(key, value)| set["spec"]["template"]["metadata"]["labels"][key] == *value);
    let mut names: Vec<&str> =
        objects.of_kind("StatefulSet").filter(matches).map(|set| set["metadata"]["name"].as_str().unwrap()).collect();
    names.sort_unstable();
    names
}

fn diff(old: &Value, new: &Value) -> Value {
    let folder = Folder::with(&[("old.yaml", &old.to_string()), ("new.yaml", &new.to_string())]);
    let run = folder.run(&["diff", "old.yaml", "new.yaml", "-o", "json"]);
    serde_json::from_str(&run.stdout).unwrap_or_else(|_| panic!("{}", run.stderr))
}

const COMBINED: &str = "kafka: { roles: [broker, controller] }";

const TWO_POOLS: &str = "
kafka:
  config: { num.io.threads: 4, num.network.threads: 2 }
  storage: { disk0: { size: 1Ti, class: fast } }
  listeners:
    external:
      tls: { secret: tls, clientAuth: required }
      expose: { nodePort: { first: 31000, bootstrap: 30999, advertise: { hostIP: {} } } }
  pools:
    b: { replicas: 2, nodeIds: { first: 200 }, storage: { disk0: null, big: { size: 4Ti } } }
    a: { replicas: 2, nodeIds: { first: 100 }, rack: zone-a, config: { num.io.threads: 16 }, storage: { disk0: { size: 2Ti } } }
";

#[test]
fn combined_nodes_replace_the_controllers() {
    for (replicas, quorum, key) in [
        (1, "static", "controller.quorum.voters"),
        (3, "static", "controller.quorum.voters"),
        (1, "dynamic", "controller.quorum.bootstrap.servers"),
        (3, "dynamic", "controller.quorum.bootstrap.servers"),
    ] {
        let objects = rendered(&format!(
            "kafka: {{ roles: [broker, controller], replicas: {replicas} }}\nkraft: {{ quorum: {quorum} }}"
        ));
        assert!(objects.0.iter().all(|object| !object["metadata"]["name"].as_str().unwrap().contains("kraft")));
        let server = properties(&objects, "cp-kafka", "server.properties");
        assert_eq!(server["process.roles"], "broker,controller");
        assert!(server["listeners"].ends_with(",CONTROLLER://:9093"));
        assert_eq!(server[key].split(',').count(), replicas);
        assert!(server[key].ends_with(&format!("cp-kafka-{}.cp-kafka-headless:9093", replicas - 1)));
        let advertised = &properties(&objects, "cp-kafka", "pod.properties")["advertised.listeners"];
        assert_eq!(advertised.contains("CONTROLLER://{pod}.cp-kafka-headless:9093"), quorum == "dynamic");
        assert!(objects.file("cp-kafka-config", "start.sh").contains("/tmp/format"), "it has the format guard");
        let has_port = |service| !named(&objects.get("Service", service)["spec"]["ports"], "controller").is_null();
        assert_eq!(["cp-kafka", "cp-kafka-headless"].map(has_port), [false, true]);
    }
}

#[test]
fn only_nodes_reach_the_controller_port() {
    for enabled in [false, true] {
        let more = json!({ "kafka": { "networkPolicy": { "enabled": enabled } } });
        let objects = Objects::of(&merged(&values(COMBINED), &more));
        let rules = objects.get("NetworkPolicy", "cp-kafka")["spec"]["ingress"].as_array().unwrap();
        assert_eq!(rules[0]["from"][0]["podSelector"]["matchExpressions"][0]["values"], json!(["kafka", "kraft"]));
        let ports = |rule: &Value| -> Vec<u64> {
            rule["ports"].as_array().unwrap().iter().map(|one| one["port"].as_u64().unwrap()).collect()
        };
        assert_eq!((ports(&rules[1]), rules[1]["from"].is_null()), (vec![7777, 9091, 9092, 9404], !enabled));
        assert!(rules[1..].iter().all(|rule| !ports(rule).contains(&9093)));
    }
}

#[test]
fn alerts_about_controllers_follow_the_role() {
    let text = "monitoring: { enabled: true }\nkafka: { roles: [broker, controller], pools: { a: { nodeIds: { first: 100 } } } }";
    let objects = rendered(text);
    let rules = objects.get("PrometheusRule", "cp").to_string();
    assert!(rules.contains(r#"fencedbrokercount{pod=~\"cp-kafka-[0-9]+\"}"#), "{rules}");
    assert!(rules.contains(r#"underreplicatedpartitions{pod=~\"cp-kafka-[0-9]+|cp-kafka-a-[0-9]+\"}"#), "{rules}");
    assert!(!objects.get("ConfigMap", "cp-dashboard-kraft").is_null());
}

#[test]
fn pools_inherit_and_override() {
    let objects = rendered(TWO_POOLS);
    let server = properties(&objects, "cp-kafka-a", "server.properties");
    assert_eq!(
        ["num.io.threads", "num.network.threads", "broker.rack"].map(|name| &server[name]),
        ["16", "2", "zone-a"]
    );
    assert!(!properties(&objects, "cp-kafka-a", "pod.properties").contains_key("broker.rack"));
    let claims = |name| &objects.workload(name)["spec"]["volumeClaimTemplates"];
    let claim = &claims("cp-kafka-a")[0]["spec"];
    assert_eq!([&claim["resources"]["requests"]["storage"], &claim["storageClassName"]], ["2Ti", "fast"]);
    assert_eq!(claims("cp-kafka-b").as_array().unwrap().len(), 1);
    assert_eq!(properties(&objects, "cp-kafka-b", "server.properties")["log.dirs"], "/var/lib/kafka/big/logs");
}

#[test]
fn pools_share_what_clients_and_drains_see() {
    for style in ["cpgen", "cp-helm-charts"] {
        let more = json!({ "naming": { "style": style }, "ksql": { "enabled": false }, "kafka": { "networkPolicy": { "enabled": true }, "listeners": { "external": null } } });
        let objects = Objects::of(&merged(&values(TWO_POOLS), &more));
        let main = if style == "cpgen" { "cp-kafka" } else { "cp-cp-kafka" };
        let all = [main.to_owned(), format!("{main}-a"), format!("{main}-b")];
        for name in &all {
            let spec = &objects.workload(name)["spec"];
            assert_eq!(selected(&objects, &spec["selector"]["matchLabels"]), [name]);
            assert_eq!(spec["serviceName"], format!("{main}-headless"), "wildcard certificates hold for every pool");
            assert_eq!(spec["template"]["spec"]["serviceAccountName"], main);
        }
        for service in [main, &format!("{main}-headless")] {
            assert_eq!(selected(&objects, &objects.get("Service", service)["spec"]["selector"]), all);
        }
        assert_eq!(selected(&objects, &objects.get("NetworkPolicy", main)["spec"]["podSelector"]["matchLabels"]), all);
        let budgets = objects
            .of_kind("PodDisruptionBudget")
            .map(|one| selected(&objects, &one["spec"]["selector"]["matchLabels"]));
        let of_brokers: Vec<_> = budgets.filter(|names| names.iter().any(|name| name.starts_with(main))).collect();
        assert_eq!(of_brokers, [all]);
    }
}

#[test]
fn node_ports_follow_the_ids() {
    let objects = rendered(TWO_POOLS);
    let ports = objects.of_kind("Service").filter_map(|service| service["spec"]["ports"][0]["nodePort"].as_u64());
    assert_eq!(ports.collect::<BTreeSet<_>>(), [30999, 31000, 31001, 31002, 31100, 31101, 31200, 31201].into());
    assert!(properties(&objects, "cp-kafka-b", "pod.properties")["advertised.listeners"].ends_with(":{31200+ordinal}"));
    assert_eq!(selected(&objects, &objects.get("Service", "cp-kafka-external-bootstrap")["spec"]["selector"]).len(), 3);
}

const ZONES: &str = "
kubernetes: { version: '1.30' }
kafka:
  replicas: 0
  pools:
    a: { nodeIds: { first: 0 }, roles: [broker, controller], rack: a, placement: { nodeSelector: { zone: a } } }
    b: { nodeIds: { first: 100 }, roles: [broker, controller], rack: b, placement: { nodeSelector: { zone: b } } }
    c: { nodeIds: { first: 200 }, roles: [broker, controller], rack: c, placement: { nodeSelector: { zone: c } } }
kraft: { quorum: dynamic }
";

#[test]
fn a_pool_for_each_zone_is_one_cluster() {
    let objects = rendered(ZONES);
    let server = properties(&objects, "cp-kafka-b", "server.properties");
    assert_eq!([&server["broker.rack"], &server["default.replication.factor"]], ["b", "3"]);
    let may_begin = |name: &str| named(&objects.pod(name)["containers"][0]["env"], "CPGEN_ONLY_JOINS").is_null();
    assert_eq!(["cp-kafka-a", "cp-kafka-b", "cp-kafka-c"].map(may_begin), [true, false, false]);
    let turns = ["a", "b", "c"].map(|pool| objects.file(&format!("cp-kafka-{pool}-live"), "turn"));
    assert_eq!(turns, ["0 3 20\n", "1 3 20\n", "2 3 20\n"]);
    for view in ["diagram", "endpoints", "resources", "requirements", "values"] {
        assert_eq!(cpgen(&["show", view, "-f", "-"], ZONES).code, 0, "{view}");
    }
}

#[test]
fn a_pool_of_controllers_serves_no_client() {
    let objects =
        rendered("kafka: { pools: { quorum: { replicas: 3, nodeIds: { first: 100 }, roles: [controller] } } }");
    let server = properties(&objects, "cp-kafka-quorum", "server.properties");
    assert_eq!([&server["process.roles"], &server["listeners"]], ["controller", "CONTROLLER://:9093"]);
    assert!(named(&objects.pod("cp-kafka-quorum")["containers"][0]["ports"], "internal").is_null());
    assert_eq!(objects.file("cp-kafka-live", "brokers").lines().count(), 3);
}

#[test]
fn adding_a_pool_restarts_nothing() {
    let more = values("{ topics: { a: {} }, monitoring: { enabled: true, lag: { enabled: true } } }");
    let pool = values("kafka: { pools: { new: { replicas: 2, nodeIds: { first: 50 }, rack: a } } }");
    for old in ["{}", COMBINED, TWO_POOLS, ZONES, "platform: { version: 7.9.2 }"] {
        let old = merged(&values(old), &more);
        let diff = diff(&old, &merged(&old, &pool));
        assert_eq!([&diff["restarts"], &diff["risks"], &diff["claims"]], [&json!([]); 3], "{old}");
        assert!(diff["objects"].as_array().unwrap().iter().all(|object| object["refused"] == json!([])), "{old}");
    }
}

#[test]
fn diff_knows_roles_and_pools() {
    let pool = "kafka: { pools: { a: { replicas: 2, nodeIds: { first: 100 } } } }";
    let dynamic = |replicas| {
        format!("{{ kraft: {{ quorum: dynamic }}, kafka: {{ roles: [broker, controller], replicas: {replicas} }} }}")
    };
    let disks = |first, second| {
        format!("kafka: {{ roles: [broker, controller], storage: {{ disk0: null, {first}: {{}}, {second}: {{}} }} }}")
    };
    for (old, new, rule, part) in [
        (COMBINED, "{}", "node-roles", "lose the role `controller`"),
        ("{}", COMBINED, "node-roles", "brokers become controllers"),
        (
            COMBINED,
            "kafka: { roles: [controller], pools: { a: { replicas: 3, nodeIds: { first: 9 } } } }",
            "node-roles",
            "role `broker`",
        ),
        (
            "{}",
            "kafka: { pools: { a: { nodeIds: { first: 9 }, roles: [controller] } } }",
            "metadata-quorum",
            "go with their metadata",
        ),
        (COMBINED, "kafka: { roles: [broker, controller], replicas: 5 }", "metadata-quorum", "from 3 to 5 controllers"),
        (&dynamic(5), &dynamic(3), "metadata-quorum", "2 of 5 controllers stop"),
        (&disks("a", "b"), &disks("b", "a"), "log-dirs", "another disk than `a`"),
        (pool, "{}", "fewer-brokers", "brokers 100 and 101 stop"),
        (pool, &pool.replace(" a:", " b:"), "fewer-brokers", "brokers 100 and 101 stop"),
        (pool, &pool.replace("100", "200"), "node-ids", "kafka.pools.a.nodeIds.first"),
    ] {
        let risks = diff(&values(old), &values(new))["risks"].clone();
        let is_named = |risk: &Value| risk["rule"] == rule && risk.to_string().contains(part);
        assert!(risks.as_array().unwrap().iter().any(is_named), "{old} -> {new}: {risks}");
    }
    assert_eq!(diff(&values(&dynamic(3)), &values(&dynamic(5)))["risks"], json!([]));
}

#[test]
fn the_quorum_of_combined_nodes_becomes_dynamic_in_stages() {
    let folder = Folder::with(&[("values.yaml", COMBINED)]);
    assert_eq!(folder.run(&["plan", "controllers", "--output-dir", "plan"]).code, 0);
    let run = folder.run(&["diff", "plan/1-upgrade", "plan/2-dynamic", "--fail-on", "risk"]);
    assert_eq!(run.code, 0, "{}{}", run.stdout, run.stderr);
    let run = folder.run(&["plan", "controllers", "--replicas", "5", "--output-dir", "more"]);
    assert!(run.code == 2 && run.stderr.contains("follows its `replicas`"), "{}", run.stderr);
}

#[test]
fn mistakes_have_a_place() {
    let node_ports = "listeners: { external: { expose: { nodePort: { first: 31090 } } } }";
    let secured =
        "authorization: { superUsers: [a] }, listeners: { replication: { authentication: { plain: { secret: s } } }";
    for (text, at, rule) in [
        ("kafka: { pools: { large: {} } }", "large", "pool-ids"),
        ("kafka: { pools: { Large: { nodeIds: { first: 9 } } } }", "Large", "bad-format"),
        ("kafka: { pools: { a: { nodeIds: { first: 2 } } } }", "2", "id-overlap"),
        ("kafka: { pools: { a: { nodeIds: { first: 9991 } } } }", "9991", "id-overlap"),
        (
            "kafka: { pools: { a: { replicas: 2, nodeIds: { first: 10 } }, b: { nodeIds: { first: 11 } } } }",
            "11",
            "id-overlap",
        ),
        ("kafka: { pools: { a: { nodeIds: { first: 9 }, config: { node.id: 7 } } } }", "7", "derived-property"),
        ("kafka: { replicas: 0 }", "0", "out-of-range"),
        ("kafka: { roles: [] }", "[", "bad-roles"),
        ("kafka: { roles: [controller] }", "[", "bad-roles"),
        (
            "kafka: { replicas: 0, roles: [broker, controller], pools: { a: { nodeIds: { first: 9 } } } }",
            "[",
            "bad-roles",
        ),
        ("platform: { version: 7.9.2 }\nkafka: { roles: [broker, controller] }", "[", "bad-roles"),
        ("kraft: { enabled: false }", "false", "missing-quorum"),
        ("kafka: { roles: [broker, controller], listeners: { own: { port: 9093 } } }", "own", "port-taken"),
        (
            &format!("kafka: {{ {node_ports}, pools: {{ a: {{ nodeIds: {{ first: 2000 }} }} }} }}"),
            "2000",
            "node-port-range",
        ),
        (
            &format!("kafka: {{ roles: [broker, controller], {secured}, internal: {{ port: 9092 }} }} }}"),
            "internal",
            "anonymous-super-user",
        ),
    ] {
        mistaken(text, at, rule);
    }
    let inherited =
        mistaken("kafka: { pools: { a: { nodeIds: { first: 9 } } }, config: { node.id: 7 } }", "7", "derived-property");
    assert!(inherited.ends_with("1 error\n"), "{inherited}");
}

#[test]
fn settings_without_an_effect_are_named() {
    for (text, rule) in [
        ("{ kafka: { roles: [broker, controller] }, kraft: { replicas: 5 } }", "unused-section"),
        ("{ platform: { version: 7.9.2 }, kafka: { formatDisks: false } }", "unused-section"),
        ("kafka: { roles: [broker, controller], replicas: 4 }", "even-quorum"),
        (
            "kafka: { pools: { a: { nodeIds: { first: 9 }, config: { delete.topic.enable: false } } } }",
            "controller-property",
        ),
        ("{ kubernetes: { version: '1.30' }, kafka: { pools: { a: { nodeIds: { first: 9 }, rack: a } } } }", "no-rack"),
        ("kafka: { rollGate: { closeBudget: true }, config: { replica.fetch.wait.max.ms: 9000 } }", "open-budget"),
        (
            "{ kafka: { rollGate: { closeBudget: true } }, kraft: { config: { metadata.max.idle.interval.ms: 0 } } }",
            "open-budget",
        ),
    ] {
        let run = cpgen(&["render", "-f", "-"], text);
        assert!(run.code == 0 && run.messages.contains(&format!("warning[{rule}]")), "{text}: {}", run.messages);
    }
}
