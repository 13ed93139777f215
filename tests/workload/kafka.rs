//! Settings of brokers only: listeners, external access, IDs, rack, roll gate and overrides.

use serde_json::{Value, json};

use super::case::{Case, case, refused};
use crate::support::instance::Instance;
use crate::support::platform::merged;

pub fn cases() -> Vec<Case> {
    [listeners(), node_ports(), load_balancers(), passthrough(), brokers(), pools(), roll()]
        .into_iter()
        .flatten()
        .map(|case| case.on(&["kafka"]))
        .collect()
}

/// Returns the advertised listeners in `pod.properties` or a similar file.
fn advertised(i: &Instance, file: &str) -> String {
    let line = i.config(file).lines().find_map(|line| line.strip_prefix("advertised.listeners="));
    line.unwrap_or_default().to_string()
}

fn has(text: Option<&str>, part: &str) -> bool {
    text.is_some_and(|text| text.split(',').any(|entry| entry == part))
}

fn port(list: &Value, name: &str, key: &str) -> u64 {
    let entries = list.as_array().map(Vec::as_slice).unwrap_or_default();
    entries.iter().find(|entry| entry["name"] == name).and_then(|entry| entry[key].as_u64()).unwrap_or_default()
}

/// True if a listener has the same port in the pod, its Services and its properties.
fn listens(i: &Instance, name: &str, number: u64) -> bool {
    let upper = name.to_uppercase();
    port(&i.container()["ports"], name, "containerPort") == number
        && port(&i.get("Service", "")["spec"]["ports"], name, "port") == number
        && port(&i.get("Service", "-headless")["spec"]["ports"], name, "port") == number
        && has(i.property("listeners"), &format!("{upper}://:{number}"))
        && has(i.property("listener.security.protocol.map"), &format!("{upper}:PLAINTEXT"))
}

fn listeners() -> Vec<Case> {
    let client = json!({ "clientListener": "own", "listeners": { "own": { "port": 9777 } } });
    let between = json!({ "interBrokerListener": "own", "listeners": { "own": { "port": 9777 } } });
    vec![
        case("listeners.*.port", json!({ "listeners": { "own": { "port": 9777 } } }), |i| {
            listens(i, "own", 9777)
                && has(Some(&advertised(i, "pod.properties")), &own_address("OWN", 9777))
                && has(Some(&advertised(i, "pod.properties")), &own_address("INTERNAL", 9092))
        }),
        case("a built-in listener moves", json!({ "listeners": { "internal": { "port": 9777 } } }), |i| {
            let connect = Instance::of(i.objects, "connect", None);
            listens(i, "internal", 9777)
                && connect.property("bootstrap.servers").is_some_and(|all| all.matches(":9777").count() == 3)
                && i.container()["livenessProbe"]["tcpSocket"]["port"] == 9777
        }),
        case(
            "a built-in listener goes",
            json!({ "listeners": { "replication": null }, "interBrokerListener": "internal" }),
            |i| {
                i.property("listeners") == Some("INTERNAL://:9092")
                    && i.property("inter.broker.listener.name") == Some("INTERNAL")
            },
        ),
        case("clientListener", client, |i| {
            let all = ["schemaRegistry", "connect", "restProxy", "ksql", "controlCenter"];
            all.iter().all(|key| {
                let client = Instance::of(i.objects, key, None);
                let name = if *key == "schemaRegistry" { "kafkastore.bootstrap.servers" } else { "bootstrap.servers" };
                let brokers = i.objects.file(&format!("{}-live", client.name), "brokers");
                client.property(name).is_some_and(|all| all.matches(":9777").count() == 3)
                    && brokers.lines().count() == 3
                    && brokers.lines().all(|line| line.ends_with(":9777"))
            }) && i.env("CPGEN_READY_PORT")["value"] == "9777"
        }),
        case("interBrokerListener", between, |i| {
            let peers = i.objects.file("orders-kafka-live", "brokers");
            i.property("inter.broker.listener.name") == Some("OWN")
                && peers.lines().count() == 3
                && peers.lines().all(|line| line.ends_with(":9777"))
        }),
        refused("no such listener", json!({ "clientListener": "own" }), "unknown-listener"),
        refused("a port twice", json!({ "listeners": { "own": { "port": 9092 } } }), "port-taken"),
        refused("the exporter's port", json!({ "listeners": { "own": { "port": 9404 } } }), "port-taken"),
        refused("not a name", json!({ "listeners": { "o-w_n": {} } }), "listener-name"),
    ]
}

/// Returns the address that a broker advertises to pods.
fn own_address(listener: &str, port: u32) -> String {
    format!("{listener}://{{pod}}.orders-kafka-headless.shop.svc.cluster.local:{port}")
}

/// True if there are three Services for single brokers, each selecting the pod with its ordinal, and all pass.
fn per_broker(i: &Instance, passes: impl Fn(&Value, u64) -> bool) -> bool {
    let all = (0..3).map(|ordinal| (i.get("Service", &format!("-own-{ordinal}")), ordinal));
    i.get("Service", "-own-3").is_null()
        && all.into_iter().all(|(service, ordinal)| {
            service["spec"]["selector"]["statefulset.kubernetes.io/pod-name"] == format!("orders-kafka-{ordinal}")
                && service["spec"]["ports"].as_array().is_some_and(|ports| ports.len() == 1)
                && service["spec"]["ports"][0]["targetPort"] == "own"
                && service["spec"]["publishNotReadyAddresses"] == true
                && passes(service, ordinal)
        })
}

/// True if there is a Service that selects all brokers, and it passes.
fn leads_to_all(i: &Instance, passes: impl Fn(&Value) -> bool) -> bool {
    let spec = &i.get("Service", "-own-bootstrap")["spec"];
    spec["selector"] == i.workload()["spec"]["selector"]["matchLabels"]
        && spec["ports"][0]["targetPort"] == "own"
        && spec["publishNotReadyAddresses"].is_null()
        && passes(spec)
}

fn exposed(expose: Value) -> Value {
    json!({ "listeners": { "own": { "port": 9777, "expose": expose } } })
}

fn node_ports() -> Vec<Case> {
    vec![
        case("nodePort.first", exposed(json!({ "nodePort": { "first": 31700 } })), |i| {
            has(Some(&advertised(i, "pod.properties")), "OWN://{hostIP}:{31700+ordinal}")
                && i.env("CPGEN_HOST_IP")["valueFrom"]["fieldRef"]["fieldPath"] == "status.hostIP"
                && per_broker(i, |service, ordinal| {
                    let spec = &service["spec"];
                    spec["type"] == "NodePort"
                        && spec["ports"][0]["nodePort"] == 31700 + ordinal
                        && spec["ports"][0]["port"] == 9777
                        && spec["externalTrafficPolicy"] == "Local"
                })
        }),
        case("nodePort.advertise.hostIP", exposed(json!({ "nodePort": { "advertise": { "hostIP": {} } } })), |i| {
            has(Some(&advertised(i, "pod.properties")), "OWN://{hostIP}:{31090+ordinal}")
        }),
        case(
            "nodePort.advertise.host",
            exposed(json!({ "nodePort": { "advertise": { "host": "b{id}.own" } } })),
            |i| {
                has(Some(&advertised(i, "pod.properties")), "OWN://b{id}.own:{31090+ordinal}")
                    && i.env("CPGEN_HOST_IP").is_null()
                    && per_broker(i, |service, _| service["spec"]["externalTrafficPolicy"].is_null())
            },
        ),
        case(
            "nodePort.annotations",
            exposed(json!({ "nodePort": { "annotations": { "own": "{id}-{ordinal}" } } })),
            |i| {
                per_broker(i, |service, ordinal| {
                    service["metadata"]["annotations"]["own"] == format!("{}-{ordinal}", ordinal)
                })
            },
        ),
        case("nodePort.bootstrap", exposed(json!({ "nodePort": { "bootstrap": 31089 } })), |i| {
            leads_to_all(i, |spec| spec["type"] == "NodePort" && spec["ports"][0]["nodePort"] == 31089)
        }),
        refused(
            "the port of a broker",
            exposed(json!({ "nodePort": { "first": 31700, "bootstrap": 31702 } })),
            "bootstrap-port",
        ),
        refused(
            "two hosts",
            exposed(json!({ "nodePort": { "advertise": { "hostIP": {}, "host": "h" } } })),
            "two-addresses",
        ),
        refused("past the range", exposed(json!({ "nodePort": { "first": 32766 } })), "node-port-range"),
        refused("two ways in", exposed(json!({ "nodePort": {}, "loadBalancer": { "host": "h" } })), "two-exposures"),
    ]
}

fn load_balancers() -> Vec<Case> {
    let balanced = |more: Value| {
        let all = merged(&json!({ "host": "b{id}.own" }), &more);
        exposed(json!({ "loadBalancer": all }))
    };
    let spec = |i: &Instance, passes: fn(&Value) -> bool| per_broker(i, |service, _| passes(&service["spec"]));
    let fixed = |listener: Value, ips: [&str; 3]| {
        let [first, second, third] = ips.map(|ip| json!({ "advertise": { "own": { "loadBalancerIP": ip } } }));
        merged(&listener, &json!({ "brokers": { "0": first, "1": second, "2": third } }))
    };
    let ips = ["10.0.0.0", "10.0.0.1", "fd00::2"];
    vec![
        case("loadBalancerIP", fixed(balanced(json!({})), ips), move |i| {
            has(Some(&advertised(i, "pod-1.properties")), "OWN://b{id}.own:9777")
                && (0..3).all(|id| i.get("Service", &format!("-own-{id}"))["spec"]["loadBalancerIP"] == ips[id])
        }),
        case("loadBalancerIP without a host", fixed(balanced(json!({ "host": "" })), ips), |i| {
            has(Some(&advertised(i, "pod-1.properties")), "OWN://10.0.0.1:9777")
                && has(Some(&advertised(i, "pod-2.properties")), "OWN://[fd00::2]:9777")
        }),
        case("loadBalancer.bootstrapIP", balanced(json!({ "bootstrapIP": "10.0.0.9" })), |i| {
            i.get("Service", "-own-bootstrap")["spec"]["loadBalancerIP"] == "10.0.0.9"
        }),
        refused("one IP twice", fixed(balanced(json!({ "bootstrapIP": ips[0] })), ips), "shared-address"),
        refused("an IP without a load balancer", fixed(exposed(json!({ "nodePort": {} })), ips), "bad-host"),
        refused("a name as IP", balanced(json!({ "bootstrapIP": "a.own" })), "bad-format"),
        case("loadBalancer.host", balanced(json!({})), move |i| {
            has(Some(&advertised(i, "pod.properties")), "OWN://b{id}.own:9777")
                && spec(i, |spec| {
                    spec["type"] == "LoadBalancer"
                        && spec["ports"][0]["port"] == 9777
                        && spec.get("loadBalancerClass").is_none()
                        && spec.get("loadBalancerSourceRanges").is_none()
                })
        }),
        case("loadBalancer.port", balanced(json!({ "port": 443 })), move |i| {
            has(Some(&advertised(i, "pod.properties")), "OWN://b{id}.own:443")
                && spec(i, |spec| spec["ports"][0]["port"] == 443)
        }),
        case("loadBalancer.annotations", balanced(json!({ "annotations": { "own": "b{id}" } })), |i| {
            per_broker(i, |service, ordinal| service["metadata"]["annotations"]["own"] == format!("b{ordinal}"))
        }),
        case("loadBalancer.sourceRanges", balanced(json!({ "sourceRanges": ["10.0.0.0/8"] })), move |i| {
            spec(i, |spec| spec["loadBalancerSourceRanges"] == json!(["10.0.0.0/8"]))
        }),
        case("loadBalancer.class", balanced(json!({ "class": "own" })), move |i| {
            spec(i, |spec| spec["loadBalancerClass"] == "own")
        }),
        case("loadBalancer.bootstrap", balanced(json!({ "bootstrap": "all.own", "port": 443 })), |i| {
            leads_to_all(i, |spec| spec["type"] == "LoadBalancer" && spec["ports"][0]["port"] == 443)
        }),
        case(
            "annotations with the host",
            balanced(json!({ "bootstrap": "all.own", "annotations": { "dns": "{host}", "id": "{id}" } })),
            |i| {
                let annotations = |end: &str| i.get("Service", end)["metadata"]["annotations"].clone();
                annotations("-own-bootstrap") == json!({ "dns": "all.own" })
                    && annotations("-own-1") == json!({ "dns": "b1.own", "id": "1" })
            },
        ),
        refused("no host", exposed(json!({ "loadBalancer": {} })), "no-host"),
        refused("not a host", exposed(json!({ "loadBalancer": { "host": "http://h:1" } })), "bad-host"),
    ]
}

/// Ingress, Routes and TLSRoutes, which lead clients to a broker by the host in their TLS handshake.
fn passthrough() -> Vec<Case> {
    let way = |way: &str, more: Value| {
        let all = merged(&json!({ "host": "b{id}.own", "bootstrap": "all.own" }), &more);
        let expose = json!({ way: all });
        json!({ "listeners": { "own": { "port": 9777, "tls": { "secret": "s" }, "expose": expose } } })
    };
    let has_services = |i: &Instance| {
        leads_to_all(i, |spec| spec["type"] == "ClusterIP")
            && per_broker(i, |service, _| {
                service["spec"]["type"] == "ClusterIP" && service["spec"]["ports"][0]["port"] == 9777
            })
    };
    let annotated = |object: &Value| object["metadata"]["annotations"]["own"] == "a";
    let own = || json!({ "annotations": { "own": "a" } });
    let mut all = vec![
        case("ingress.host", way("ingress", json!({})), move |i| {
            let spec = &i.get("Ingress", "-own")["spec"];
            let hosts = ["all.own", "b0.own", "b1.own", "b2.own"];
            let services = ["bootstrap", "0", "1", "2"].map(|end| format!("orders-kafka-own-{end}"));
            let leads = |(number, host): (usize, &str)| {
                let backend = &spec["rules"][number]["http"]["paths"][0]["backend"]["service"];
                spec["rules"][number]["host"] == host
                    && *backend == json!({ "name": services[number], "port": { "number": 9777 } })
            };
            has_services(i)
                && has(Some(&advertised(i, "pod.properties")), "OWN://b{id}.own:443")
                && spec["tls"] == json!([{ "hosts": hosts }])
                && hosts.into_iter().enumerate().all(leads)
        }),
        case("ingress.bootstrap: empty", way("ingress", json!({ "bootstrap": "" })), |i| {
            i.get("Ingress", "-own")["spec"]["rules"][0]["host"] == "b0.own"
                && i.get("Service", "-own-bootstrap").is_null()
        }),
        case(
            "an Ingress opens only its own port",
            merged(&way("ingress", json!({})), &json!({ "networkPolicy": { "enabled": true } })),
            |i| {
                let open = &i.get("NetworkPolicy", "")["spec"]["ingress"][1];
                *open == json!({ "ports": [{ "port": 9404 }, { "port": 9777 }] })
            },
        ),
        case("ingress.class", way("ingress", json!({ "class": "own" })), |i| {
            i.get("Ingress", "-own")["spec"]["ingressClassName"] == "own"
        }),
        case("ingress.annotations", way("ingress", own()), move |i| annotated(i.get("Ingress", "-own"))),
        case("route.host", way("route", json!({})), move |i| {
            let leads = |(end, host): (&str, &str)| {
                let wanted = json!({
                    "host": host,
                    "to": { "kind": "Service", "name": format!("orders-kafka-own-{end}") },
                    "port": { "targetPort": "own" },
                    "tls": { "termination": "passthrough" },
                });
                i.get("Route", &format!("-own-{end}"))["spec"] == wanted
            };
            has_services(i) && [("bootstrap", "all.own"), ("0", "b0.own"), ("2", "b2.own")].into_iter().all(leads)
        }),
        case("route.annotations", way("route", own()), move |i| annotated(i.get("Route", "-own-1"))),
        case("tlsRoute.host", way("tlsRoute", json!({ "gateway": { "name": "g" } })), move |i| {
            let leads = |(end, host): (&str, &str)| {
                let backend = json!({ "name": format!("orders-kafka-own-{end}"), "port": 9777 });
                let wanted = json!({
                    "parentRefs": [{ "name": "g" }], "hostnames": [host], "rules": [{ "backendRefs": [backend] }],
                });
                i.get("TLSRoute", &format!("-own-{end}"))["spec"] == wanted
            };
            has_services(i) && [("bootstrap", "all.own"), ("0", "b0.own"), ("2", "b2.own")].into_iter().all(leads)
        }),
        case(
            "tlsRoute.gateway",
            way("tlsRoute", json!({ "gateway": { "name": "g", "namespace": "n", "listener": "l" } })),
            |i| {
                let wanted = json!([{ "name": "g", "namespace": "n", "sectionName": "l" }]);
                i.get("TLSRoute", "-own-0")["spec"]["parentRefs"] == wanted
            },
        ),
        case(
            "tlsRoute.annotations",
            way("tlsRoute", merged(&own(), &json!({ "gateway": { "name": "g" } }))),
            move |i| annotated(i.get("TLSRoute", "-own-1")),
        ),
        case(
            "portForward.first",
            merged(
                &exposed(json!({ "portForward": { "first": 20000 } })),
                &json!({ "networkPolicy": { "enabled": true } }),
            ),
            |i| {
                let is_closed = |kind| !i.get(kind, "")["spec"].to_string().contains("9777");
                has(Some(&advertised(i, "pod.properties")), "OWN://localhost:{20000+ordinal}")
                    && i.config("server.properties").contains("OWN://127.0.0.1:9777")
                    && is_closed("Service")
                    && is_closed("NetworkPolicy")
                    && i.get("Service", "-own-0").is_null()
            },
        ),
        case("portForward.host", exposed(json!({ "portForward": { "host": "host.docker.internal" } })), |i| {
            has(Some(&advertised(i, "pod.properties")), "OWN://host.docker.internal:{19090+ordinal}")
        }),
        refused("a URL as the local host", exposed(json!({ "portForward": { "host": "http://a" } })), "bad-host"),
        refused("local ports beyond the last", exposed(json!({ "portForward": { "first": 65535 } })), "bad-format"),
        case("clusterIP.host", way("clusterIP", json!({ "port": 443 })), move |i| {
            has_services(i) && i.get("Ingress", "-own").is_null()
        }),
        case("clusterIP.first", exposed(json!({ "clusterIP": { "host": "all.own", "first": 9100 } })), |i| {
            has(Some(&advertised(i, "pod.properties")), "OWN://all.own:{9100+ordinal}")
                && i.get("Service", "-own-2")["spec"]["ports"]
                    == json!([{ "name": "own", "port": 9777, "protocol": "TCP", "targetPort": "own" }])
        }),
        case("clusterIP.annotations", way("clusterIP", own()), move |i| annotated(i.get("Service", "-own-1"))),
        refused("one address of a router", way("clusterIP", json!({ "host": "all.own" })), "shared-address"),
        refused("no gateway", way("tlsRoute", json!({})), "bad-reference"),
        refused("a host that TLS cannot name", way("route", json!({ "host": "B{id}.own" })), "bad-host"),
        refused("a bootstrap host for one broker", way("route", json!({ "bootstrap": "b{id}.own" })), "bad-host"),
        refused("one host for all", way("route", json!({ "host": "kafka.own" })), "shared-address"),
    ];
    for name in ["ingress", "route", "tlsRoute"] {
        let more = json!({ "port": 8443, "gateway": { "name": "g" } });
        let more = if name == "tlsRoute" { more } else { json!({ "port": 8443 }) };
        all.push(case(&format!("{name}.port"), way(name, more), |i| {
            has(Some(&advertised(i, "pod.properties")), "OWN://b{id}.own:8443")
        }));
        let plain = exposed(json!({ name: { "host": "b{id}.own", "gateway": { "name": "g" } } }));
        let plain = if name == "tlsRoute" { plain } else { exposed(json!({ name: { "host": "b{id}.own" } })) };
        all.push(refused(&format!("{name} without TLS"), plain, "passthrough-without-tls"));
    }
    all
}

fn brokers() -> Vec<Case> {
    let different = json!({ "brokers": { "1": { "advertise": { "internal": { "host": "own.host", "port": 777 } } } } });
    vec![
        case("brokers.*.config", json!({ "brokers": { "1": { "config": { "own": "a b" } } } }), |i| {
            i.config("broker-1.properties") == "own=a b\n" && i.config("broker-0.properties").is_empty()
        }),
        case("brokers.*.advertise", different, |i| {
            has(Some(&advertised(i, "pod-1.properties")), "INTERNAL://own.host:777")
                && has(Some(&advertised(i, "pod-1.properties")), &own_address("REPLICATION", 9091))
                && has(Some(&advertised(i, "pod.properties")), &own_address("INTERNAL", 9092))
        }),
        case("nodeIds.first", json!({ "nodeIds": { "first": 70 } }), |i| i.env("CPGEN_FIRST_ID")["value"] == "70"),
        case("nodeIds move the Services", exposed_from_70(), |i| {
            per_broker(i, |service, ordinal| {
                service["metadata"]["annotations"]["own"] == format!("{}-{ordinal}", 70 + ordinal)
            })
        }),
        refused("no such broker", json!({ "brokers": { "3": { "config": { "a": "b" } } } }), "unknown-broker"),
        refused("derived", json!({ "brokers": { "1": { "config": { "node.id": "7" } } } }), "derived-property"),
        refused("derived for all", json!({ "config": { "log.dirs": "/own" } }), "derived-property"),
        refused(
            "no such listener",
            json!({ "brokers": { "1": { "advertise": { "own": { "host": "h" } } } } }),
            "unknown-listener",
        ),
        refused("no disk", json!({ "storage": { "disk0": null } }), "no-disk"),
    ]
}

fn exposed_from_70() -> Value {
    let mut set = exposed(json!({ "nodePort": { "annotations": { "own": "{id}-{ordinal}" } } }));
    set["nodeIds"] = json!({ "first": 70 });
    set
}

/// True if the pool has this limit for its hook, and the grace period of the other brokers.
fn pool_stops_after(brokers: &Instance, seconds: &str) -> bool {
    const GRACE: &str = "terminationGracePeriodSeconds";
    brokers.get("ConfigMap", "-own-live")["data"]["hook-seconds"] == seconds
        && brokers.get("StatefulSet", "-own")["spec"]["template"]["spec"][GRACE] == brokers.pod()[GRACE]
}

fn pools() -> Vec<Case> {
    let pool = json!({ "pools": { "own": { "nodeIds": { "first": 100 } } } });
    let of_pool = |name: &str, set: Value, parts: &'static [&'static str]| {
        let found = move |i: &Instance| {
            let text = format!("{}{}", i.get("StatefulSet", "-own"), i.get("ConfigMap", "-own-config"));
            parts.iter().all(|part| text.contains(part))
        };
        case(name, merged(&pool, &json!({ "pools": { "own": set } })), found).with(pool.clone())
    };
    let kraft = json!({ "platform": { "metadata": "kraft" } });
    let disk = json!({
        "size": "7Gi", "class": "slow", "selector": { "a": "b" }, "labels": { "c": "d" }, "annotations": { "e": "f" },
        "accessMode": "ReadWriteOncePod", "attributesClass": "gold",
    });
    let placement = json!({
        "hosts": "none", "zones": "required", "nodeSelector": { "a": "b" }, "tolerations": [{ "key": "k", "operator": "Exists" }],
        "affinity": { "podAffinity": {} },
    });
    let combined = json!({ "roles": ["broker", "controller"] });
    vec![
        case("roles", combined.clone(), |i| i.property("process.roles") == Some("broker,controller"))
            .top(kraft.clone()),
        of_pool("pools.*.roles", combined, &["process.roles=broker,controller"]).top(kraft),
        of_pool("pools.*.replicas", json!({ "replicas": 3 }), &[r#""replicas":3"#]),
        of_pool("pools.*.nodeIds", json!({ "nodeIds": { "first": 321 } }), &[r#""CPGEN_FIRST_ID","value":"321""#]),
        of_pool("pools.*.rack", json!({ "rack": "west" }), &["broker.rack=west"]),
        of_pool("pools.*.config", json!({ "config": { "num.io.threads": "17" } }), &["num.io.threads=17"]),
        of_pool("pools.*.heap", json!({ "heap": "333Mi" }), &["-Xmx333m"]),
        of_pool(
            "pools.*.resources",
            json!({ "resources": { "requests": { "cpu": "77m" }, "limits": { "memory": "9Gi" } } }),
            &["77m", "9Gi"],
        ),
        of_pool(
            "pools.*.storage",
            json!({ "storage": { "disk0": disk } }),
            &["7Gi", "slow", r#""a":"b""#, r#""c":"d""#, r#""e":"f""#, "ReadWriteOncePod", "gold"],
        ),
        of_pool(
            "an ephemeral pool",
            json!({ "storage": { "disk0": { "ephemeral": true } } }),
            &[r#""disk0","emptyDir""#],
        ),
        of_pool(
            "pools.*.placement",
            json!({ "placement": placement }),
            &[r#""affinity":{"podAffinity":{}}"#, "DoNotSchedule", r#""nodeSelector":{"a":"b"}"#, r#""key":"k""#],
        ),
        case("rollout.batch", json!({ "rollout": { "batch": 4 } }), |i| {
            [i.workload(), i.get("StatefulSet", "-own")]
                .iter()
                .all(|set| set["metadata"]["annotations"]["cpgen.dev/roll-batch"] == "4")
        })
        .with(pool.clone()),
        refused("rollout.batch: 0", json!({ "rollout": { "batch": 0 } }), "out-of-range"),
        case("pools.*.shutdownNoticeSeconds", json!({ "pools": { "own": { "shutdownNoticeSeconds": 450 } } }), |i| {
            pool_stops_after(i, "150\n") && i.get("ConfigMap", "-live")["data"]["hook-seconds"].is_null()
        })
        .with(pool.clone()),
        case("an inherited notice above the grace period", json!({ "shutdownNoticeSeconds": 3600 }), |i| {
            pool_stops_after(i, "300\n")
        })
        .with(pool.clone()),
        case("rollGate.closeBudget", json!({ "rollGate": { "closeBudget": true } }), |i| {
            let pods = i.get("ConfigMap", "-own-live")["data"]["budget"].as_str();
            pods.is_some_and(|pods| pods.contains("-kafka-0.") && pods.contains("-kafka-own-0."))
        })
        .with(pool.clone()),
        case("rollGate.poolHoldSeconds", json!({ "rollGate": { "poolHoldSeconds": 1000 } }), |i| {
            let pod = &i.get("StatefulSet", "-own")["spec"]["template"]["spec"];
            let of_probe = pod["containers"][0]["livenessProbe"]["terminationGracePeriodSeconds"].as_u64();
            pod["terminationGracePeriodSeconds"].as_u64() == of_probe.map(|seconds| seconds + 1000)
        })
        .with(pool.clone()),
    ]
}

fn roll() -> Vec<Case> {
    vec![
        case("rack.from", json!({ "rack": { "from": "none" } }), |i| {
            !i.config("pod.properties").is_empty()
                && !i.config("pod.properties").contains("broker.rack")
                && i.env("CPGEN_ZONE").is_null()
        }),
        case("a rack", json!({ "rack": { "from": "topologyLabel" } }), |i| {
            let path = "metadata.labels['topology.kubernetes.io/zone']";
            i.config("pod.properties").contains("\nbroker.rack={zone}\n")
                && i.env("CPGEN_ZONE")["valueFrom"]["fieldRef"]["fieldPath"] == path
        })
        .with(json!({ "rack": { "from": "none" } })),
        case("brokers.*.rack", json!({ "brokers": { "1": { "rack": "{08+ordinal}" } } }), |i| {
            i.config("broker-1.properties") == "broker.rack={08+ordinal}\n"
                && !i.config("pod-1.properties").contains("broker.rack")
                && i.config("pod.properties").contains("\nbroker.rack={zone}\n")
        }),
        case("rollGate.enabled", json!({ "rollGate": { "enabled": false } }), |i| {
            i.container()["readinessProbe"]["tcpSocket"]["port"] == 9092
                && i.env("CPGEN_JOLOKIA_PORT").is_null()
                && i.objects.file("orders-kafka-live", "ready.sh").is_empty()
                && i.container()["lifecycle"].is_null()
                && i.config("jolokia-access.xml").is_empty()
        }),
        case("rollGate.port", json!({ "rollGate": { "port": 7888 } }), |i| {
            i.env("CPGEN_JOLOKIA_PORT")["value"] == "7888"
                && port(&i.container()["ports"], "jolokia", "containerPort") == 7888
        }),
        case("rollGate.giveUpAfterSeconds", json!({ "rollGate": { "giveUpAfterSeconds": 777 } }), |i| {
            i.env("CPGEN_GATE_SECONDS")["value"] == "777"
        }),
        case("rollGate.holdSeconds", json!({ "rollGate": { "holdSeconds": 77 } }), |i| {
            let command = json!(["bash", "/etc/cpgen/live/stop.sh"]);
            i.env("CPGEN_HOLD_SECONDS")["value"] == "77"
                && i.container()["lifecycle"]["preStop"]["exec"]["command"] == command
                && !i.objects.file("orders-kafka-live", "stop.sh").is_empty()
        }),
        case("rollGate.holdSeconds: 0", json!({ "rollGate": { "holdSeconds": 0 } }), |i| {
            i.container()["lifecycle"].is_null()
                && i.env("CPGEN_HOLD_SECONDS").is_null()
                && i.objects.file("orders-kafka-live", "stop.sh").is_empty()
                && !i.objects.file("orders-kafka-live", "ready.sh").is_empty()
        }),
    ]
}
