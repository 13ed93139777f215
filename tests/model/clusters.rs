//! Ordinary clusters: OpenShift, Autopilot, meshes, IPv6, quotas, and the network of the node.

use kube_verdict::pod::items;
use kube_verdict::text::Quantity;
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
fn ids_that_are_left_to_admission_get_no_warning() {
    let warns = |ids: Value| {
        let values = json!({ "platform": { "version": "7.9.2" }, "defaults": { "podSecurityContext": ids } });
        Folder::with(&[("values.yaml", &values.to_string())]).run(&["render"]).stderr.contains("user-number")
    };
    assert!(warns(json!({ "runAsUser": null })));
    assert!(!warns(json!({ "runAsUser": null, "runAsGroup": null, "fsGroup": null })));
}

#[test]
fn presets_and_the_production_guide_fit_autopilot() {
    let guide =
        include_str!("../../docs/production.md").split("```").find_map(|block| block.strip_prefix("yaml")).unwrap();
    let presets = ["laptop", "tweets", "production", "secure", "enterprise", "zookeeper"];
    for (preset, overlay) in presets.map(|preset| (preset, "{}")).into_iter().chain([("secure", guide)]) {
        let file = format!("values/{preset}.yaml");
        let list: Value = cpgen(&["render", "-f", &file, "-f", "-", "-o", "json"], overlay).text.parse().unwrap();
        for pod in items(&list, "items").filter_map(kube_verdict::pod::pod_template) {
            let [cores, bytes] = ["cpu", "memory"].map(|name| {
                let request = |container: &Value| Quantity::parse(container["resources"]["requests"][name].as_str()?);
                items(&pod["spec"], "containers").map(|container| request(container).unwrap().as_float()).sum::<f64>()
            });
            let is_apart =
                pod["spec"]["affinity"]["podAntiAffinity"]["requiredDuringSchedulingIgnoredDuringExecution"].is_array();
            assert!((1.0..=6.5).contains(&(bytes / f64::from(1 << 30) / cores)), "{}", pod["metadata"]);
            assert!(cores >= if is_apart { 0.5 } else { 0.05 }, "{}", pod["metadata"]);
        }
    }
}

#[test]
fn network_policies_admit_the_tunnel_of_a_mesh_only_for_their_peers() {
    for (mesh, tunnel) in [("istioAmbient", 15008), ("linkerd", 4143)] {
        let kafka = json!({ "networkPolicy": { "enabled": true } });
        let objects =
            Objects::of(&json!({ "kubernetes": { "mesh": mesh }, "security": { "mode": "strict" }, "kafka": kafka }));
        let tunnel_rules = |name: &str| {
            let policy = objects
                .0
                .iter()
                .find(|object| object["kind"] == "NetworkPolicy" && object["metadata"]["name"] == name)
                .unwrap();
            assert_eq!(policy.to_string().contains("169.254.7.127/32"), mesh == "istioAmbient");
            let rules = items(&policy["spec"], "ingress")
                .filter(|rule| items(rule, "ports").any(|port| port["port"] == tunnel));
            Vec::from_iter(rules.map(|rule| rule["from"].is_array()))
        };
        assert_eq!(tunnel_rules("cp-kafka"), [true, true], "replication and clients");
        assert_eq!(tunnel_rules("cp-kraft"), [false; 0], "its peers may use all ports");
        assert_eq!(tunnel_rules("cp-schema-registry"), [false], "it serves everybody");
    }
}

#[test]
fn linkerd_lets_jobs_end_and_does_not_inspect_kafka() {
    for pod in templates(&Objects::of(&everything(json!({ "kubernetes": { "mesh": "linkerd" } })))) {
        let (annotations, is_broker) =
            (&pod["metadata"]["annotations"], pod["spec"]["containers"][0]["name"] == "kafka");
        assert_eq!(annotations["config.beta.linkerd.io/proxy-enable-native-sidecar"], "true");
        assert_eq!(annotations["config.linkerd.io/opaque-ports"].to_string().contains("9092"), is_broker);
    }
}

#[test]
fn behind_a_sidecar_no_probe_trusts_a_connection_from_outside() {
    let server = std::net::TcpListener::bind("127.0.0.2:0").unwrap();
    let probes = json!({ "liveness": { "handler": { "tcpSocket": { "port": server.local_addr().unwrap().port() } } } });
    for mesh in ["linkerd", "istio"] {
        let values = json!({ "kubernetes": { "mesh": mesh }, "security": { "mode": "strict" }, "connect": { "probes": probes } });
        let objects = Objects::of(&everything(values));
        assert!(templates(&objects).all(|pod| !pod.to_string().contains("tcpSocket")), "{mesh}");
        let script =
            |probe: &str| objects.pod("cp-connect")["containers"][0][probe]["exec"]["command"][2].as_str().unwrap();
        assert!(script("readinessProbe").contains("/127.0.0.1/8083 "));
        for (pod_address, is_alive) in [("127.0.0.2", true), ("127.0.0.3", false)] {
            let run = std::process::Command::new("bash")
                .args(["-c", script("livenessProbe")])
                .env("HOSTNAME", pod_address)
                .output();
            assert_eq!(run.unwrap().status.success(), is_alive);
        }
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
