//! `security`, the controllers' listener, `cpgen show client`, and names that nodes keep.

use std::collections::BTreeMap;

use cpgen::model::component::COMPONENTS;
use serde_json::{Value, json};

use crate::support::binary::Folder;
use crate::support::entries;
use crate::support::platform::{Objects, cpgen, merged};

fn strict(more: Value) -> Value {
    merged(&json!({ "name": "orders", "namespace": "s", "security": { "mode": "strict" } }), &more)
}

fn properties(objects: &Objects, workload: &str, file: &str) -> BTreeMap<String, String> {
    entries(objects.file(&format!("{workload}-config"), file)).into_iter().collect()
}

fn messages(values: &Value) -> String {
    cpgen(&["render", "-f", "-"], &values.to_string()).messages
}

#[test]
fn strict_leaves_no_listener_open_and_nobody_anonymous() {
    for more in [json!({}), json!({ "kafka": { "roles": ["broker", "controller"], "listeners": { "apps": {} } } })] {
        let values = strict(more);
        assert_eq!(messages(&values), "");
        let objects = Objects::of(&values);
        let files = objects
            .of_kind("ConfigMap")
            .flat_map(|map| ["server", "controller"].map(|name| &map["data"][format!("{name}.properties")]));
        let files: Vec<BTreeMap<_, _>> =
            files.filter_map(|text| Some(entries(text.as_str()?).into_iter().collect())).collect();
        assert!(!files.is_empty());
        for node in files {
            assert_eq!(node["super.users"], "User:cpgen-node");
            for (name, protocol) in
                node["listener.security.protocol.map"].split(',').filter_map(|one| one.split_once(':'))
            {
                let own = |property: &str| node.get(&format!("listener.name.{}.ssl.{property}", name.to_lowercase()));
                let is_of_nodes = ["QUORUM", "REPLICATION"].contains(&name);
                assert_eq!(protocol, if is_of_nodes { "SSL" } else { "SASL_SSL" }, "{name}");
                assert_eq!(own("client.auth").unwrap() == "required", is_of_nodes, "{name}");
                assert_eq!(own("principal.mapping.rules").is_some(), is_of_nodes, "{name}");
            }
        }
        for (component, file) in [
            ("connect", "connect-distributed"),
            ("schema-registry", "schema-registry"),
            ("rest-proxy", "kafka-rest"),
            ("ksql", "ksql-server"),
        ] {
            let name = format!("orders-{component}");
            assert!(properties(&objects, &name, &format!("{file}.properties"))["listeners"].starts_with("https://"));
            assert!(objects.file(&format!("{name}-config"), "jaas.conf").contains(&format!("{name}-users")));
            assert!(objects.pod(&name).to_string().contains(&format!("orders-logins/{component}/")), "{name}");
            assert!(!objects.get("NetworkPolicy", &name).is_null());
        }
    }
}

/// True if the properties of a process give one of its ports TLS and a login.
fn asks_for_login(properties: &BTreeMap<String, String>, port: &Value) -> bool {
    let lists = properties.iter().filter(|(name, _)| name.ends_with("listeners")).map(|(_, list)| list);
    let listener = lists.flat_map(|list| list.split(',')).find(|listener| listener.ends_with(&format!(":{port}")));
    match listener.and_then(|listener| listener.split_once("://")) {
        Some(("https", _)) => properties.values().any(|value| value == "BASIC" || value.contains(".BasicAuth")),
        Some((name, _)) => properties.get("listener.security.protocol.map").is_some_and(|protocols| {
            let client_auth = properties.get(&format!("listener.name.{}.ssl.client.auth", name.to_lowercase()));
            protocols.contains(&format!("{name}:SASL_SSL")) || client_auth.is_some_and(|value| value == "required")
        }),
        None => false,
    }
}

/// The test switches on every section that can be off, so it also covers a component that is added later.
#[test]
fn strict_secures_every_rendered_port() {
    let defaults: Value = serde_yaml::from_str(&cpgen(&["show", "values"], "").text).unwrap();
    let mut all = json!({ "monitoring": { "lag": { "enabled": true } } });
    for component in COMPONENTS.iter().filter(|component| defaults[component.key]["enabled"].is_boolean()) {
        all[component.key]["enabled"] = true.into();
        if component.has_clusters {
            all[component.key]["clusters"] = json!({ "second": {} });
        }
    }
    let platforms = [
        json!({ "edition": "enterprise" }),
        json!({ "edition": "enterprise", "version": "7.9.2", "metadata": "zookeeper" }),
    ];
    for platform in platforms {
        let objects = Objects::of(&strict(merged(&all, &json!({ "platform": platform }))));
        let (mut open, mut secured) = (Vec::new(), 0);
        for workload in objects.workloads() {
            let name = workload["metadata"]["name"].as_str().unwrap();
            let files = objects.get("ConfigMap", &format!("{name}-config"))["data"].as_object().into_iter().flatten();
            let files = files.filter(|(file, _)| file.ends_with(".properties") && *file != "pod.properties");
            let properties = files.flat_map(|(_, text)| entries(text.as_str().unwrap())).collect();
            let is_closed = |port: &Value| {
                let lacks_it = |ports: &Vec<Value>| ports.iter().all(|allowed| allowed["port"] != *port);
                let keeps_out =
                    |rule: &Value| rule["from"].is_array() || rule["ports"].as_array().is_some_and(lacks_it);
                let rules = objects.get("NetworkPolicy", name)["spec"]["ingress"].as_array();
                rules.is_some_and(|rules| rules.iter().all(keeps_out))
            };
            let containers = objects.pod(name)["containers"].as_array().unwrap();
            let ports = containers.iter().filter_map(|container| container["ports"].as_array()).flatten();
            // docs/security.md says that metrics stay open.
            for port in ports.filter(|port| port["name"] != "metrics") {
                match asks_for_login(&properties, &port["containerPort"]) || is_closed(&port["containerPort"]) {
                    true => secured += 1,
                    false => open.push(format!("{name} {}", port["name"])),
                }
            }
        }
        assert!(
            open.is_empty() && secured > 12,
            "{platform}: {secured} ports are secured, and these are open: {open:?}"
        );
    }
}

#[test]
fn values_of_the_user_win_and_shown_values_render_the_same() {
    let values = strict(
        json!({ "connect": { "tls": null }, "kafka": { "listeners": { "internal": { "tls": { "secret": "mine" } } } } }),
    );
    assert!(messages(&values).contains("warning[not-strict]"));
    let objects = Objects::of(&values);
    assert!(
        properties(&objects, "orders-connect", "connect-distributed.properties")["listeners"].starts_with("http://")
    );
    assert!(objects.pod("orders-kafka").to_string().contains("mine/tls.key/listener.name.internal."));
    let shown = cpgen(&["show", "values", "-f", "-"], &values.to_string()).text;
    assert_eq!(cpgen(&["render", "-f", "-"], &shown).text, cpgen(&["render", "-f", "-"], &values.to_string()).text);
}

#[test]
fn policies_close_the_ports_that_only_the_platform_dials() {
    let objects = Objects::of(&strict(json!({})));
    let open = |name: &str| -> Vec<u64> {
        let rules = objects.get("NetworkPolicy", name)["spec"]["ingress"]
            .as_array()
            .unwrap()
            .iter()
            .filter(|rule| rule["from"].is_null());
        rules.flat_map(|rule| rule["ports"].as_array().unwrap()).map(|port| port["port"].as_u64().unwrap()).collect()
    };
    assert_eq!(
        [open("orders-kafka"), open("orders-kraft"), open("orders-connect")],
        [vec![9092, 9404], vec![9404], vec![8083, 9404]]
    );
}

#[test]
fn certificates_have_the_names_that_are_dialled() {
    let outside =
        json!({ "expose": { "loadBalancer": { "host": "b{id}.example.com", "bootstrap": "kafka.example.com" } } });
    let values = strict(json!({
        "security": { "issuer": { "name": "company", "kind": "ClusterIssuer" } },
        "kafka": { "listeners": { "outside": outside } },
        "restProxy": { "tls": { "secret": "mine" } },
    }));
    let objects = Objects::of(&values);
    let spec = |name: &str| &objects.get("Certificate", name)["spec"];
    let pods = "*.orders-kafka-headless.s.svc.cluster.local";
    let hosts = json!([
        pods,
        "b0.example.com",
        "b1.example.com",
        "b2.example.com",
        "kafka.example.com",
        "orders-kafka.s.svc.cluster.local"
    ]);
    assert_eq!(
        (&spec("orders-kafka-tls")["dnsNames"], &spec("orders-kafka-tls")["issuerRef"]["name"]),
        (&hosts, &json!("company"))
    );
    let nodes = spec("orders-node-tls");
    assert_eq!([&nodes["commonName"], &nodes["issuerRef"]["name"]], ["orders-node", "orders-node-ca"]);
    assert!(nodes["dnsNames"].as_array().unwrap().contains(&json!("*.orders-kraft-headless.s.svc.cluster.local")));
    assert!(objects.of_kind("Certificate").all(|one| one["spec"]["secretName"] != "mine"));
    let needed = cpgen(&["show", "requirements", "-f", "-"], &values.to_string()).text;
    assert!(needed.contains(" mine ") && !needed.contains("orders-node-tls"), "{needed}");
}

#[test]
fn cert_manager_does_not_replace_certificates_in_use_at_once() {
    let issued = |generation| {
        strict(json!({ "security": { "issuer": { "name": "own" }, "caGeneration": generation } })).to_string()
    };
    let folder = Folder::with(&[
        ("old.yaml", &strict(json!({})).to_string()),
        ("same.yaml", &issued(1)),
        ("next.yaml", &issued(2)),
    ]);
    assert!(folder.run(&["plan", "change", "old.yaml", "same.yaml"]).stderr.contains("raise security.caGeneration"));
    let run = folder.run(&["plan", "change", "old.yaml", "next.yaml"]);
    assert!(run.code == 0 && run.stderr.contains("--accept client-login"), "{}", run.stderr);
    let first: Vec<String> =
        folder.files().into_iter().filter(|file| file.starts_with("plan/01-trust/security/certificate")).collect();
    assert!(first.len() == 7 && first.iter().all(|file| file.ends_with("-2.yaml")), "{first:?}");
    let brokers = folder.read("plan/01-trust/kafka/statefulset.yaml");
    assert!(brokers.contains("orders-node-tls-2/ca.crt/") && !brokers.contains("orders-node-tls-2/tls.key/"));
}

#[test]
fn diff_refuses_a_new_controller_listener_in_one_step() {
    let moved = "kraft: { listeners: { controller: { port: 9193 } } }";
    let run = Folder::with(&[("old.yaml", "{}"), ("new.yaml", moved)]).run(&["diff", "old.yaml", "new.yaml"]);
    assert!(run.stdout.contains("[node-security]") && run.stdout.contains("port 9193"), "{}", run.stdout);
}

#[test]
fn a_custom_mechanism_reaches_all_clients_with_its_jars() {
    let custom = json!({
        "mechanism": "AWS_MSK_IAM", "loginModule": "a.Login", "callbackHandler": "a.Handler", "jars": { "image": { "reference": "iam:1" } },
    });
    let kafka = json!({ "bootstrap": "b:9098", "tls": {}, "authentication": { "custom": custom } });
    let objects = Objects::of(
        &json!({ "external": { "kafka": kafka }, "connect": { "groupId": "g" }, "ksql": { "serviceId": "k" }, "topics": { "a": {} } }),
    );
    for (workload, file, prefix) in
        [("cp-connect", "connect-distributed", "consumer."), ("cp-provisioning", "client", "")]
    {
        let all = properties(&objects, workload, &format!("{file}.properties"));
        let names = ["security.protocol", "sasl.mechanism", "sasl.jaas.config", "sasl.client.callback.handler.class"];
        assert_eq!(
            names.map(|name| all[&format!("{prefix}{name}")].as_str()),
            ["SASL_SSL", "AWS_MSK_IAM", "a.Login required;", "a.Handler"]
        );
    }
    assert!(objects.workloads().all(|workload| workload.to_string().contains("/etc/cpgen/sasl-jars")));
}

#[test]
fn a_client_gets_the_listener_that_fits_it() {
    let oauth = json!({
        "issuer": "https://i", "audience": "a", "jwksUrl": "https://i/k", "tokenUrl": "https://i/t",
        "ca": { "secret": "idp", "key": "ca.pem" },
    });
    let balancer =
        json!({ "loadBalancer": { "host": "b{id}.example.com", "bootstrap": "k.example.com", "terminatesTls": true } });
    let values = strict(json!({
        "users": { "shop": { "authentication": { "scramSha512": { "secret": "shop", "key": "pw" } } } },
        "kafka": { "listeners": {
            "tokens": { "port": 9095, "authentication": { "oauth": oauth } },
            "mutual": { "port": 9096, "tls": { "clientAuth": "required" } },
            "outside": { "port": 9097, "expose": balancer },
        } },
    }));
    let show = |more: &[&str]| cpgen(&[&["show", "client", "-f", "-"], more].concat(), &values.to_string());
    let of = |more: &[&str]| entries(&show(more).text).into_iter().collect::<BTreeMap<_, _>>();
    let without_user = show(&[]);
    assert!(without_user.text.is_empty() && without_user.messages.contains("name a user"));
    let open = cpgen(&["show", "client", "-f", "-", "-o", "java"], "name: open");
    assert!(open.text.ends_with("security.protocol=PLAINTEXT\n"), "{}", open.text);
    let java = of(&["shop", "-o", "java"]);
    assert_eq!(java["bootstrap.servers"], "orders-kafka.s.svc.cluster.local:9092");
    assert!(java["sasl.jaas.config"].ends_with(r#"username="shop" password="${dir:/etc/kafka/secrets/shop:pw}";"#));
    let outside = of(&["shop", "-o", "librdkafka", "--listener", "outside"]);
    assert!(outside["bootstrap.servers"].starts_with("k.example.com:9097") && !outside.contains_key("ssl.ca.location"));
    assert_eq!(outside["security.protocol"], "SASL_SSL");
    assert_eq!(of(&["app", "-o", "librdkafka"])["sasl.oauthbearer.token.endpoint.url"], "https://i/t");
    assert_eq!(of(&["app", "-o", "librdkafka"])["https.ca.location"], "/etc/kafka/secrets/idp/ca.pem");
    assert!(of(&["app", "-o", "java"])["sasl.jaas.config"].ends_with(r#"location="/etc/kafka/secrets/idp/ca.pem";"#));
    assert!(of(&["CN=app", "-o", "java"])["bootstrap.servers"].ends_with(":9096"));
    let wrong = show(&["CN=app", "--listener", "internal"]);
    assert!(
        wrong.code == 2 && wrong.text.is_empty() && wrong.messages.contains("no listener `internal`"),
        "{}",
        wrong.messages
    );
}

#[test]
fn kept_names_are_names() {
    for key in ["statefulSet", "headlessService", "service", "claim", "folder"] {
        for text in ["a b", "../a", "a,b", "A", "$(a)", "a\n"] {
            assert!(
                messages(&json!({ "naming": { "keep": { "kraft": { key: text } } } })).contains("error[kept-names]"),
                "{key}: {text}"
            );
        }
    }
    assert!(
        messages(&json!({ "naming": { "keep": { "kafka": { "selector": { "a": "b c" } } } } }))
            .contains("error[label-value]")
    );
}
