//! The sections outside the components have an effect too: images, defaults, platform, Kubernetes, external systems and
//! patches. The JSON Schema provides the list of keys.

mod external;

use std::collections::{BTreeMap, BTreeSet};

use serde_json::{Value, json};

use crate::support::instance::{ALL, Instance, holds};
use crate::support::keys::{keys_in, keys_of, schema};
use crate::support::platform::{Objects, at, cpgen, merged, named};

struct Case {
    set: Value,
    with: Value,
    found: fn(&Objects) -> bool,
}

fn case(set: Value, found: fn(&Objects) -> bool) -> Case {
    Case { set, with: json!({}), found }
}

impl Case {
    fn with(self, with: Value) -> Case {
        Case { with, ..self }
    }
}

/// Returns the values to start with: all components of the newest version, and an additional cluster of Connect and
/// ksqlDB each.
fn platform() -> Value {
    json!({
        "name": "orders", "platform": { "edition": "enterprise" }, "controlCenter": { "enabled": true },
        "connect": { "clusters": { "extra": {} } }, "ksql": { "clusters": { "extra": {} } },
    })
}

fn pods(objects: &Objects, passes: impl Fn(&Value) -> bool) -> bool {
    objects.workloads().count() == 9 && objects.workloads().all(|workload| passes(&workload["spec"]["template"]))
}

/// True if all containers in all pods pass.
fn containers(objects: &Objects, passes: impl Fn(&Value) -> bool) -> bool {
    pods(objects, |template| {
        let of = |field: &str| template["spec"][field].as_array().cloned().unwrap_or_default();
        of("containers").iter().chain(&of("initContainers")).all(&passes)
    })
}

fn main_containers(objects: &Objects, passes: impl Fn(&Value) -> bool) -> bool {
    pods(objects, |template| passes(&template["spec"]["containers"][0]))
}

fn property<'a>(objects: &'a Objects, component: &str, name: &str) -> Option<&'a str> {
    Instance::of(objects, component, None).property(name)
}

fn workload_of<'a>(objects: &'a Objects, component: &str) -> &'a Value {
    Instance::of(objects, component, None).workload()
}

/// True if the logging configurations of all components with Log4j 2 pass.
fn logs(objects: &Objects, passes: impl Fn(&str) -> bool) -> bool {
    // This platform has no topics, and so no Job.
    let with_log4j2 = ALL[1..].iter().filter(|component| component.key != "provisioning");
    with_log4j2.into_iter().all(|one| passes(Instance::of(objects, one.key, None).config("log4j2.properties")))
}

fn is_own(map: &Value) -> bool {
    map["example.com/own"] == "a"
}

fn cases() -> Vec<Case> {
    [
        naming(),
        images(),
        defaults(),
        defaults_for_pods(),
        versions(),
        external::elsewhere(),
        monitoring(),
        patches(),
        external::security(),
        external::custom_login(),
        kept(),
    ]
    .into_iter()
    .flatten()
    .collect()
}

fn naming() -> Vec<Case> {
    let chart = json!({
        "naming": { "style": "cp-helm-charts" },
        "ksql": { "storage": { "state": { "ephemeral": true } } },
        "controlCenter": { "storage": { "data": { "ephemeral": true }, "prometheus": { "ephemeral": true } } },
    });
    vec![
        case(chart.clone(), |o| {
            o.get("StatefulSet", "orders-cp-kafka")["spec"]["selector"]["matchLabels"]
                == json!({ "app": "cp-kafka", "release": "orders" })
        }),
        case(json!({ "naming": { "release": "rel" } }), |o| {
            !o.get("Deployment", "rel-cp-kafka-connect-extra").is_null()
                && o.get("Service", "orders-cp-kafka").is_null()
        })
        .with(chart.clone()),
        case(json!({ "naming": { "overrides": { "kafka": { "name": "broker" } } } }), |o| {
            o.get("StatefulSet", "orders-broker")["spec"]["template"]["metadata"]["labels"]["app"] == "broker"
        })
        .with(chart.clone()),
        case(json!({ "naming": { "overrides": { "schema-registry": { "fullName": "sr" } } } }), |o| {
            o.get("Deployment", "sr")["spec"]["selector"]["matchLabels"]["app"] == "cp-schema-registry"
        })
        .with(chart),
        case(json!({ "name": "own" }), |o| {
            o.0.iter().all(|object| object["metadata"]["name"].as_str().is_some_and(|name| name.starts_with("own-")))
                && !o.0.iter().any(|object| object.to_string().contains("orders"))
        }),
        case(json!({ "namespace": "own" }), |o| o.0.iter().all(|object| object["metadata"]["namespace"] == "own")),
        case(json!({ "kubernetes": { "clusterDomain": "own.domain" } }), |o| {
            property(o, "connect", "bootstrap.servers")
                .is_some_and(|all| all.matches(".shop.svc.own.domain:").count() == 3)
        })
        .with(json!({ "namespace": "shop" })),
        case(json!({ "kubernetes": { "cluster": "https://k8s.example.com" } }), |o| {
            o.file("orders-rendered-values", "cluster") == "https://k8s.example.com"
        }),
        case(json!({ "kubernetes": { "mesh": "istio" } }), |o| {
            pods(o, |template| template["metadata"]["annotations"]["sidecar.istio.io/nativeSidecar"] == "true")
        }),
        case(json!({ "kubernetes": { "version": "1.34" } }), |o| {
            !Instance::of(o, "kafka", None).config("pod.properties").contains("broker.rack")
        }),
    ]
}

fn images() -> Vec<Case> {
    vec![
        case(json!({ "images": { "registry": "mirror.example.com/x/" } }), |o| {
            containers(o, |c| c["image"].as_str().is_some_and(|i| i.starts_with("mirror.example.com/x/confluentinc/")))
        }),
        case(json!({ "images": { "pullSecrets": ["a", "b"] } }), |o| {
            pods(o, |template| template["spec"]["imagePullSecrets"] == json!([{ "name": "a" }, { "name": "b" }]))
        }),
        case(json!({ "images": { "pullPolicy": "Always" } }), |o| {
            containers(o, |container| container["imagePullPolicy"] == "Always")
        }),
    ]
}

fn defaults() -> Vec<Case> {
    let own = || json!({ "example.com/own": "a" });
    vec![
        case(json!({ "defaults": { "labels": own() } }), |o| {
            o.0.iter().all(|object| is_own(&object["metadata"]["labels"]))
                && pods(o, |template| is_own(&template["metadata"]["labels"]))
        }),
        case(json!({ "defaults": { "annotations": own() } }), |o| {
            o.0.iter().all(|object| is_own(&object["metadata"]["annotations"]))
        }),
        case(json!({ "defaults": { "podLabels": own() } }), |o| pods(o, |t| is_own(&t["metadata"]["labels"]))),
        case(json!({ "defaults": { "podAnnotations": own() } }), |o| {
            pods(o, |t| is_own(&t["metadata"]["annotations"]))
        }),
        case(json!({ "defaults": { "env": { "OWN": { "value": "a" } } } }), |o| {
            main_containers(o, |container| named(&container["env"], "OWN")["value"] == "a")
        }),
        case(
            json!({ "defaults": { "env": { "OWN": { "valueFrom": { "fieldRef": { "fieldPath": "spec.nodeName" } } } } } }),
            |o| {
                main_containers(o, |container| {
                    named(&container["env"], "OWN")["valueFrom"]["fieldRef"]["fieldPath"] == "spec.nodeName"
                })
            },
        ),
        case(json!({ "defaults": { "exporter": { "port": 9999, "enabled": true } } }), |o| {
            main_containers(o, |container| named(&container["ports"], "metrics")["containerPort"] == 9999)
        }),
        case(json!({ "defaults": { "exporter": { "rules": { "own": 1 }, "enabled": true } } }), |o| {
            let all: Vec<_> = o.of_kind("ConfigMap").filter_map(|map| map["data"]["exporter.yaml"].as_str()).collect();
            all.len() == 9 && all.iter().all(|text| text.contains("own"))
        }),
        case(
            json!({ "defaults": { "exporter": { "enabled": true, "extraRules": { "a": { "objectNames": ["own:*"], "rules": [{ "pattern": "own" }] } } } } }),
            |o| {
                let all = o.of_kind("ConfigMap").filter_map(|map| map["data"]["exporter.yaml"].as_str());
                all.filter(|text| text.contains("own:*")).count() == 9
            },
        ),
        case(json!({ "defaults": { "logging": { "level": "ERROR", "loggers": { "own": "TRACE" } } } }), |o| {
            logs(o, |text| {
                text.contains("rootLogger.level=ERROR") && text.contains("=own\n") && text.contains("level=TRACE")
            })
        }),
        case(json!({ "defaults": { "logging": { "format": "json" } } }), |o| {
            logs(o, |text| text.contains("layout.pattern={\"time\":"))
        }),
        case(json!({ "defaults": { "logging": { "log4j": "own=a\n" } } }), |o| logs(o, |text| text == "own=a\n")),
        // The setting of a component overrides the default, and its clusters inherit it.
        case(
            json!({ "defaults": { "labels": { "own": "a", "other": "a" } }, "connect": { "labels": { "own": "b" } } }),
            |o| {
                let label = |name: &str, key: &str| o.workload(name)["metadata"]["labels"][key].clone();
                label("orders-connect", "own") == "b"
                    && label("orders-connect-extra", "own") == "b"
                    && label("orders-connect-extra", "other") == "a"
                    && label("orders-kafka", "own") == "a"
            },
        ),
    ]
}

fn defaults_for_pods() -> Vec<Case> {
    vec![
        case(json!({ "defaults": { "resources": { "limits": { "cpu": "3" }, "requests": { "cpu": "7m" } } } }), |o| {
            containers(o, |one| one["resources"]["limits"]["cpu"] == "3" && one["resources"]["requests"]["cpu"] == "7m")
        }),
        case(json!({ "defaults": { "priorityClass": "own" } }), |o| {
            pods(o, |template| template["spec"]["priorityClassName"] == "own")
        }),
        case(json!({ "defaults": { "placement": { "hosts": "none" } } }), |o| {
            pods(o, |template| template["spec"]["affinity"].is_null())
        }),
        case(json!({ "defaults": { "placement": { "zones": "none" } } }), |o| {
            pods(o, |template| template["spec"]["topologySpreadConstraints"].is_null())
        }),
        case(json!({ "defaults": { "placement": { "nodeSelector": { "own": "a" } } } }), |o| {
            pods(o, |template| template["spec"]["nodeSelector"]["own"] == "a")
        }),
        case(json!({ "defaults": { "placement": { "tolerations": [{ "key": "own" }] } } }), |o| {
            pods(o, |template| template["spec"]["tolerations"][0]["key"] == "own")
        }),
        case(
            json!({ "defaults": { "placement": { "affinity": { "podAffinity": {
                "requiredDuringSchedulingIgnoredDuringExecution": [{ "topologyKey": "own" }]
            } } } } }),
            |o| {
                let list = "/spec/affinity/podAffinity/requiredDuringSchedulingIgnoredDuringExecution";
                pods(o, |template| template.pointer(list).is_some_and(|list| list[0]["topologyKey"] == "own"))
            },
        ),
        case(json!({ "defaults": { "podSecurityContext": { "runAsUser": 4242 } } }), |o| {
            pods(o, |t| holds(&t["spec"]["securityContext"], &json!({ "runAsUser": 4242, "runAsNonRoot": true })))
        }),
        case(json!({ "defaults": { "containerSecurityContext": { "runAsUser": 4242 } } }), |o| {
            containers(o, |container| container["securityContext"]["runAsUser"] == 4242)
        }),
    ]
}

fn versions() -> Vec<Case> {
    vec![
        case(json!({ "platform": { "version": "8.1.3" } }), |o| {
            workload_of(o, "kafka").to_string().contains("confluentinc/cp-server:8.1.3")
                && workload_of(o, "restProxy").to_string().contains("cp-kafka-rest:8.1.3")
        }),
        case(json!({ "platform": { "edition": "community" }, "controlCenter": { "enabled": false } }), |o| {
            let images: Vec<_> = o.workloads().map(|workload| workload.to_string()).collect();
            images.iter().any(|text| text.contains("confluentinc/cp-kafka:"))
                && images.iter().any(|text| text.contains("confluentinc/cp-kafka-connect:"))
                && !images.iter().any(|text| text.contains("cp-server") || text.contains("cp-enterprise"))
        }),
        case(json!({ "platform": { "version": "7.9.2", "metadata": "kraft" } }), |o| {
            !workload_of(o, "kraft").is_null()
                && workload_of(o, "zookeeper").is_null()
                && workload_of(o, "kafka").to_string().contains(":7.9.2")
        }),
        case(json!({ "platform": { "version": "7.9.2", "metadata": null } }), |o| {
            workload_of(o, "kraft").is_null() && !workload_of(o, "zookeeper").is_null()
        }),
        case(json!({ "platform": { "license": { "secret": "own", "key": "k" } } }), |o| {
            let items = json!([{ "key": "k", "path": "own/k/confluent.license" }]);
            let source = json!({ "secret": { "name": "own", "items": items } });
            ["kafka", "connect", "controlCenter", "schemaRegistry"]
                .iter()
                .all(|key| Instance::of(o, key, None).volume("secrets")["projected"]["sources"] == json!([source]))
        }),
    ]
}

/// Returns the settings of the program that measures consumer groups.
fn lag(objects: &Objects) -> Value {
    let files = objects.of_kind("ConfigMap").find(|map| map["metadata"]["name"] == "orders-monitoring-config");
    let text = files.and_then(|map| map["data"]["settings.json"].as_str());
    text.map_or(Value::Null, |text| serde_json::from_str(text).unwrap())
}

fn monitoring() -> Vec<Case> {
    fn object<'a>(objects: &'a Objects, kind: &'a str) -> &'a Value {
        objects.of_kind(kind).next().unwrap_or(&Value::Null)
    }
    let own = || json!({ "example.com/own": "a" });
    let with = json!({ "monitoring": { "enabled": true } });
    let of = |key: &str, value: Value| at(&format!("monitoring.{key}"), value);
    let measured = || json!({ "monitoring": { "enabled": true, "lag": { "enabled": true } } });
    vec![
        case(of("enabled", true.into()), |o| !object(o, "PodMonitor").is_null()),
        case(of("scrape", "annotations".into()), |o| {
            object(o, "PodMonitor").is_null() && !object(o, "PrometheusRule").is_null()
        })
        .with(with.clone()),
        case(of("podMonitors.labels", own()), |o| is_own(&object(o, "PodMonitor")["metadata"]["labels"]))
            .with(with.clone()),
        case(of("podMonitors.intervalSeconds", json!(45)), |o| {
            object(o, "PodMonitor")["spec"]["podMetricsEndpoints"][0]["interval"] == "45s"
        })
        .with(with.clone()),
        case(of("podMonitors.timeoutSeconds", json!(7)), |o| {
            object(o, "PodMonitor")["spec"]["podMetricsEndpoints"][0]["scrapeTimeout"] == "7s"
        })
        .with(with.clone()),
        case(of("alerts.labels", own()), |o| is_own(&object(o, "PrometheusRule")["metadata"]["labels"]))
            .with(with.clone()),
        case(of("alerts.disabled", json!(["KafkaDiskFailed"])), |o| {
            !object(o, "PrometheusRule").to_string().contains("KafkaDiskFailed")
        })
        .with(with.clone()),
        case(of("alerts.thresholds", json!({ "KafkaWritesSlow": 321 })), |o| {
            object(o, "PrometheusRule").to_string().contains("> 321")
        })
        .with(with.clone()),
        case(of("dashboards.labels", own()), |o| {
            is_own(&o.get("ConfigMap", "orders-dashboard-kafka")["metadata"]["labels"])
        })
        .with(with.clone()),
        case(of("dashboards.annotations", own()), |o| {
            is_own(&o.get("ConfigMap", "orders-dashboard-kafka")["metadata"]["annotations"])
        })
        .with(with),
        case(of("lag.enabled", true.into()), |o| !lag(o).is_null()),
        case(of("lag.probe", false.into()), |o| !lag(o).is_null() && lag(o).get("probe").is_none()).with(measured()),
        case(of("lag.partitions", false.into()), |o| lag(o)["partitions"] == false).with(measured()),
        case(of("lag.ignoredGroups", json!(["own"])), |o| lag(o)["ignoredGroups"] == json!(["own"])).with(measured()),
        case(of("lag.port", 7000.into()), |o| {
            let template = &o.workload("orders-monitoring")["spec"]["template"];
            template["metadata"]["annotations"]["prometheus.io/port"] == "7000"
                && template["spec"]["containers"][0]["ports"][0]["containerPort"] == 7000
        })
        .with(measured()),
        case(of("lag.resources", json!({ "requests": { "cpu": "7" }, "limits": { "memory": "7Gi" } })), |o| {
            let wanted = json!({ "requests": { "cpu": "7", "memory": "7Gi" }, "limits": { "memory": "7Gi" } });
            o.pod("orders-monitoring")["containers"][0]["resources"] == wanted
        })
        .with(measured()),
        case(of("objectives", json!({ "writes": 91.5, "reads": 92.5, "latency": 93.5, "lag": 94.5 })), |o| {
            let rules = object(o, "PrometheusRule").to_string();
            ["91.5", "92.5", "93.5", "94.5"].iter().all(|level| rules.contains(&format!("/ (100 - {level})")))
        })
        .with(measured()),
    ]
}

fn kept() -> Vec<Case> {
    let of = |keep: Value, found| case(json!({ "naming": { "keep": keep } }), found);
    let kafka = json!({
        "statefulSet": "old", "headlessService": "old-pods", "service": "old-clients", "selector": { "app": "old" }, "folder": "data",
    });
    vec![
        of(json!({ "kafka": kafka }), |o| {
            let spec = &o.get("StatefulSet", "old")["spec"];
            spec["serviceName"] == "old-pods"
                && spec["selector"]["matchLabels"] == json!({ "app": "old" })
                && !o.get("Service", "old-clients").is_null()
                && o.of_kind("ConfigMap")
                    .any(|map| map["data"].to_string().contains("log.dirs=/var/lib/kafka/disk0/data"))
        }),
        of(json!({ "kraft": { "claim": "old" } }), |o| {
            workload_of(o, "kraft")["spec"]["volumeClaimTemplates"][0]["metadata"]["name"] == "old"
        }),
    ]
}

fn patches() -> Vec<Case> {
    let target = json!({ "kind": "StatefulSet", "name": "orders-kafka", "component": "kafka" });
    vec![
        case(json!({ "patches": [{ "target": target, "merge": { "spec": { "replicas": 77 } } }] }), |o| {
            workload_of(o, "kafka")["spec"]["replicas"] == 77 && workload_of(o, "kraft")["spec"]["replicas"] == 3
        }),
        case(
            json!({ "patches": [{ "target": { "kind": "Deployment" },
                "json": [{ "op": "replace", "path": "/spec/revisionHistoryLimit", "value": 77 }] }] }),
            |o| o.of_kind("Deployment").all(|deployment| deployment["spec"]["revisionHistoryLimit"] == 77),
        ),
    ]
}

#[test]
fn every_key_shows() {
    // Most cases start from the same values.
    let mut starts: BTreeMap<String, Option<Objects>> = BTreeMap::new();
    let wrong: Vec<String> = cases()
        .iter()
        .filter_map(|case| {
            let before = merged(&platform(), &case.with);
            // If the values without the setting are invalid, there is nothing to compare with.
            let start = starts.entry(before.to_string()).or_insert_with(|| Objects::built(&before).ok());
            let shows_before = start.as_ref().is_some_and(case.found);
            let shows_after = (case.found)(&Objects::built(&merged(&before, &case.set)).unwrap());
            (shows_before || !shows_after).then(|| format!("{}: before {shows_before}, after {shows_after}", case.set))
        })
        .collect();
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn every_key_has_a_case() {
    let schema = schema();
    let components: BTreeSet<&str> = ALL.iter().map(|component| component.key).collect();
    let mut missing = BTreeSet::new();
    // The excluded sections have tests of their own, or are refused (see below), or only the user's own templates read them.
    for section in schema["properties"].as_object().unwrap().keys().filter(|key| !components.contains(key.as_str())) {
        if [
            "topics",
            "users",
            "clientQuotas",
            "groups",
            "connectors",
            "schemas",
            "mirrors",
            "teams",
            "$schema",
            "extra",
            "extraObjects",
            "accept",
            "gitops",
        ]
        .contains(&section.as_str())
        {
            continue;
        }
        let set = cases().into_iter().filter_map(|case| case.set.get(section).cloned());
        let covered: BTreeSet<String> = set.flat_map(|value| keys_in(&schema, section, &value)).collect();
        missing.extend(keys_of(&schema, section).difference(&covered).map(|key| format!("{section}.{key}")));
    }
    assert_eq!(missing, BTreeSet::new(), "give these keys a case in tests/model/sections/");
}

#[test]
fn endpoints_name_the_hosts_that_people_dial() {
    let values = json!({
        "name": "orders", "namespace": "shop",
        "connect": { "expose": { "loadBalancer": { "host": "connect.example.com", "port": 8443 } } },
        "ksql": { "expose": { "nodePort": { "port": 30777 } } },
        "kafka": {
            "listeners": { "own": { "port": 9777, "expose": { "nodePort": { "advertise": { "host": "b{id}.own" } } } } },
            "brokers": {
                "1": { "advertise": { "own": { "host": "other.own", "port": 7 } } },
                "2": { "advertise": { "internal": { "host": "b2.corp.example", "port": 443 } } },
            },
        },
    });
    let run = cpgen(&["show", "endpoints", "-f", "-"], &values.to_string());
    for address in [
        "http://connect.example.com:8443",
        "http://<node>:30777",
        "b0.own:31090",
        "other.own:7",
        "b2.own:31092",
        "b2.corp.example:443",
        "orders-kafka.shop.svc.cluster.local:9092",
        "http://orders-schema-registry.shop.svc.cluster.local:8081",
    ] {
        assert!(run.text.lines().any(|line| line.ends_with(&format!(" {address}"))), "{address}\n{}", run.text);
    }
}
