//! Ordinary clusters: OpenShift, Istio, IPv6, quotas, and the network of the node.

use serde_json::{Value, json};

use crate::scripts::Pod;
use crate::support::binary::Folder;
use crate::support::platform::{Objects, cpgen, merged, named};

/// Values with every kind of pod.
fn everything(more: Value) -> Value {
    let plugins = json!({ "a": { "image": "plugin:1", "path": "/jars" } });
    let all = json!({
        "namespace": "shop", "kubernetes": { "version": "1.34" }, "platform": { "edition": "enterprise" },
        "kafka": { "rebalance": { "enabled": true }, "config": { "confluent.balancer.enable": false },
                    "pools": { "more": { "nodeIds": { "first": 100 } } } },
        "connect": { "plugins": plugins }, "controlCenter": { "enabled": true }, "topics": { "a": {} },
        "monitoring": { "enabled": true, "lag": { "enabled": true } },
    });
    merged(&all, &more)
}

fn templates(objects: &Objects) -> impl Iterator<Item = &Value> {
    objects.0.iter().filter_map(kube_verdict::pod::pod_template)
}

#[test]
fn one_setting_meets_a_quota_and_validate_knows_it() {
    let quota = "{ apiVersion: v1, kind: ResourceQuota, metadata: { name: q, namespace: shop }, spec: { hard: { limits.cpu: '40', memory: 1Ti } } }";
    let range = "{ apiVersion: v1, kind: LimitRange, metadata: { name: r, namespace: shop }, spec: { limits: [{ type: Container, default: { cpu: '2' } }] } }";
    let warnings = |more: Value, others: &[(&str, &str)]| {
        let folder = Folder::with(others);
        folder.write("all.yaml", cpgen(&["render", "-f", "-"], &everything(more).to_string()).text);
        let run = folder.run(&["validate", "."]);
        assert_eq!(run.code, 0, "{}{}", run.stdout, run.stderr);
        run.stdout.matches("refuses the pods: must specify limits.cpu;").count()
    };
    assert!(warnings(json!({}), &[("q.yaml", quota)]) > 15);
    assert_eq!(warnings(json!({ "defaults": { "resources": { "limits": { "cpu": "2" } } } }), &[("q.yaml", quota)]), 0);
    assert_eq!(warnings(json!({}), &[("q.yaml", quota), ("r.yaml", range)]), 0);
    assert_eq!(warnings(json!({}), &[("q.yaml", &quota.replace("shop", "other"))]), 0);
}

#[test]
fn openshift_chooses_all_ids() {
    let unset = json!({ "runAsUser": null, "runAsGroup": null, "fsGroup": null });
    let objects = Objects::of(&everything(json!({ "defaults": { "podSecurityContext": unset } })));
    assert!(templates(&objects).count() > 10);
    for pod in templates(&objects).map(Value::to_string) {
        assert!(["\"runAsUser\"", "\"runAsGroup\"", "\"fsGroup\""].iter().all(|id| !pod.contains(id)), "{pod}");
    }
}

#[test]
fn istio_knows_each_port_between_pods_and_lets_jobs_end() {
    let tls = json!({ "secret": "s", "password": { "secret": "s", "key": "k" } });
    let objects = Objects::of(&everything(json!({ "kubernetes": { "mesh": "istio" }, "connect": { "tls": tls } })));
    assert!(templates(&objects).all(|pod| pod["metadata"]["annotations"]["sidecar.istio.io/nativeSidecar"] == "true"));
    for (component, port) in
        [("kafka", 7777), ("kraft", 7777), ("connect", 8084), ("schema-registry", 8081), ("ksql", 8088)]
    {
        let spec = &objects.get("Service", &format!("cp-{component}-headless"))["spec"];
        let is_it = |one: &Value| one["port"] == port && one["appProtocol"] == "tcp";
        assert!(
            spec["clusterIP"] == "None" && spec["ports"].as_array().expect("ports").iter().any(is_it),
            "{component}: {spec}"
        );
    }
}

#[test]
fn a_pod_knows_its_name_on_the_network_of_its_node() {
    for set in Objects::of(&everything(json!({}))).of_kind("StatefulSet") {
        let name = named(&set["spec"]["template"]["spec"]["containers"][0]["env"], "HOSTNAME");
        assert_eq!(name["valueFrom"]["fieldRef"]["fieldPath"], "metadata.name");
    }
    let env = [("HOSTNAME", "orders-kafka-7"), ("CPGEN_FIRST_ID", "10")];
    assert_eq!(Pod::new().say("echo $id", &env), "17\n", "bash keeps the variable");
}

#[test]
fn addresses_of_ipv6_get_brackets() {
    let pod = Pod::new();
    pod.0.write("p", "a=http://{podIP}:8088\nb=OUT://{hostIP}:31090\n");
    let env = [("CPGEN_POD_IP", "fd00:10::5"), ("CPGEN_HOST_IP", "2001:db8::1")];
    assert_eq!(pod.say("pod_properties p", &env), "a=http://[fd00:10::5]:8088\nb=OUT://[2001:db8::1]:31090\n");
    pod.program("timeout", r#"echo "${@: -2}""#);
    assert_eq!(pod.say("is_open '[fd00::1]' 9092", &[]), "fd00::1 9092\n");
}

#[test]
fn a_single_proxy_answers_with_the_host_that_was_asked() {
    let has_host = |proxy: Value| {
        Objects::of(&json!({ "restProxy": proxy })).file("cp-rest-proxy-config", "pod.properties").contains("host.name")
    };
    assert!(!has_host(json!({})) && !has_host(json!({ "expose": { "nodePort": {} } })));
    assert!(has_host(json!({ "replicas": 2, "expose": { "nodePort": {} } })));
}

#[test]
fn what_fails_after_the_api_server_gets_a_finding() {
    let owner = json!({ "image": "busybox:1.37", "securityContext": { "runAsUser": 0 } });
    for (values, words) in [
        (json!({ "kafka": { "initContainers": { "owner": owner } } }), "warning[root-container]"),
        (json!({ "restProxy": { "logging": { "log4j": "a".repeat(300_000) } } }), "warning[large-object]"),
        (json!({ "connect": { "groupId": "my connect" } }), "error[topic-name]"),
        (json!({ "ksql": { "serviceId": "a/b" } }), "error[topic-name]"),
    ] {
        let run = cpgen(&["render", "-f", "-", "-o", "name"], &values.to_string());
        assert!(run.messages.contains(words), "{words}: {}", run.messages);
    }
    let map = json!({ "apiVersion": "v1", "kind": "ConfigMap", "metadata": { "name": "a" }, "data": { "a": "b".repeat(300_000) } });
    let warns =
        |mode| cpgen(&["validate", "--apply-mode", mode], &map.to_string()).text.contains("warning[large-object]");
    assert!(warns("client-side") && !warns("server-side"));
}

#[test]
fn alerts_match_pods_whose_names_kubernetes_cuts() {
    let values = json!({
        "name": "payments-production-eu-west-0001", "monitoring": { "enabled": true },
        "connect": { "clusters": { "debezium": {}, "twenty-characters-ab": {} } },
    });
    let alerts = cpgen(&["show", "alerts", "-f", "-"], &values.to_string()).text.replace("\\\"", "\"");
    let patterns = alerts.split("pod=~\"").filter_map(|rest| rest.split('"').next());
    let single = patterns.filter(|pattern| pattern.matches("payments").count() == 1 && pattern.contains("-connect"));
    let single: std::collections::BTreeSet<&str> = single.collect();
    for cluster in ["", "-debezium", "-twenty-characters-ab"] {
        let pod = format!("{:.58}x2x5p", format!("payments-production-eu-west-0001-connect{cluster}-6cfdb7f7b5-"));
        let matches =
            |pattern: &&&str| regex::Regex::new(&format!("^(?:{pattern})$")).expect("a pattern").is_match(&pod);
        assert_eq!(single.iter().filter(matches).count(), 1, "{pod}: {single:?}");
    }
}
