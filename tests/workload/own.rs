//! Settings of one or several components: disks, rollout, groups and queries.

use serde_json::{Value, json};

use super::case::{Case, case, refused};
use crate::support::binary::project;
use crate::support::instance::{Instance, holds};
use crate::support::platform::{at, merged, named};

pub fn cases() -> Vec<Case> {
    [
        disks(),
        rollout(),
        autoscaling(),
        super::http::secured(),
        super::http::exposed(),
        kraft(),
        connect(),
        ksql(),
        control_center(),
        provisioning(),
        plugins(),
    ]
    .into_iter()
    .flatten()
    .collect()
}

/// The disks: component, key below `storage`, container, and mount path.
const DISKS: &[(&str, &str, &str, &str)] = &[
    ("zookeeper", "data", "zookeeper", "/var/lib/zookeeper/data"),
    ("zookeeper", "log", "zookeeper", "/var/lib/zookeeper/log"),
    ("kraft", "metadata", "kraft", "/var/lib/kafka/metadata"),
    ("kafka", "disk0", "kafka", "/var/lib/kafka/disk0"),
    ("kafka", "added", "kafka", "/var/lib/kafka/added"),
    ("ksql", "state", "ksql", "/var/lib/kafka-streams"),
    ("controlCenter", "data", "control-center", "/var/lib/confluent-control-center"),
    ("controlCenter", "prometheus", "prometheus", "/var/lib/confluent/control-center/prometheus/data"),
];

fn disks() -> Vec<Case> {
    let mut all = Vec::new();
    for &(component, disk, container, path) in DISKS {
        let mut add = |what: &str, set: Value, with: Value, found: fn(&Instance, &str) -> bool| {
            let name = format!("storage.{disk}.{what}");
            let is_mounted = move |i: &Instance| {
                let mounts = &named(&i.pod()["containers"], container)["volumeMounts"];
                named(mounts, disk)["mountPath"] == path
            };
            let below = |value: Value| if value.is_null() { json!({}) } else { at(&format!("storage.{disk}"), value) };
            let one = case(&name, below(set), move |i| is_mounted(i) && found(i, disk)).on(&[component]);
            all.push(one.with(below(with)));
        };
        add("size", json!({ "size": "777Gi" }), Value::Null, |i, disk| {
            let spec = &i.claim(disk)["spec"];
            spec["resources"]["requests"]["storage"] == "777Gi"
                && spec["storageClassName"].is_null()
                && spec["accessModes"] == json!(["ReadWriteOnce"])
                && i.volume(disk).is_null()
        });
        add("class", json!({ "class": "own" }), Value::Null, |i, d| i.claim(d)["spec"]["storageClassName"] == "own");
        add("class: -", json!({ "class": "-" }), json!({}), |i, d| i.claim(d)["spec"]["storageClassName"] == "");
        add("class: unset", json!({ "class": null }), json!({ "class": "own" }), |i, d| {
            !i.claim(d).is_null() && i.claim(d)["spec"].get("storageClassName").is_none()
        });
        add("selector", json!({ "selector": { "own": "yes" } }), Value::Null, |i, d| {
            i.claim(d)["spec"]["selector"] == json!({ "matchLabels": { "own": "yes" } })
        });
        add("labels", json!({ "labels": { "own": "yes" } }), Value::Null, |i, d| {
            let labels = &i.claim(d)["metadata"]["labels"];
            labels["own"] == "yes" && labels["cpgen.dev/platform"] == "orders"
        });
        add("annotations", json!({ "annotations": { "own": "yes" } }), Value::Null, |i, d| {
            i.claim(d)["metadata"]["annotations"] == json!({ "own": "yes" })
        });
        add("attributesClass", json!({ "attributesClass": "fast" }), Value::Null, |i, d| {
            i.claim(d)["spec"]["volumeAttributesClassName"] == "fast"
        });
        add("accessMode", json!({ "accessMode": "ReadWriteOncePod" }), Value::Null, |i, d| {
            i.claim(d)["spec"]["accessModes"] == json!(["ReadWriteOncePod"])
        });
        add("ephemeral", json!({ "ephemeral": true, "size": "7Gi" }), Value::Null, |i, d| {
            i.claim(d).is_null() && *i.volume(d) == json!({ "name": d, "emptyDir": { "sizeLimit": "7Gi" } })
        });
    }
    all
}

fn rollout() -> Vec<Case> {
    let strategy = |i: &Instance| i.workload()["spec"]["updateStrategy"].clone();
    let on = ["zookeeper", "kraft", "kafka", "ksql"];
    vec![
        case("rollout.strategy", json!({ "rollout": { "strategy": "OnDelete" } }), move |i| {
            strategy(i) == json!({ "type": "OnDelete" })
        })
        .on(&on),
        case("rollout.partition", json!({ "rollout": { "partition": 2 } }), move |i| {
            strategy(i) == json!({ "type": "RollingUpdate", "rollingUpdate": { "partition": 2 } })
        })
        .on(&on),
        case("shutdownNoticeSeconds", json!({ "shutdownNoticeSeconds": 30 }), |i| {
            i.get("ConfigMap", "-live")["data"]["hook-seconds"] == "10\n"
        })
        .on(&["zookeeper", "kraft", "kafka"]),
        // With `OrderedReady` a pod waits for the previous one, so its readiness must not depend on later pods.
        case("rollout.podManagement", json!({ "rollout": { "podManagement": "OrderedReady" } }), |i| {
            let asks = &i.container()["readinessProbe"];
            let waits = i.component.key == "zookeeper" && asks["tcpSocket"].is_null();
            i.workload()["spec"]["podManagementPolicy"] == "OrderedReady" && !waits
        })
        .on(&["zookeeper", "ksql"]),
        case(
            "rollout.podManagement",
            json!({ "rollout": { "podManagement": "OrderedReady" }, "rollGate": { "giveUpAfterSeconds": 77 } }),
            |i| i.workload()["spec"]["podManagementPolicy"] == "OrderedReady",
        )
        .on(&["kafka"]),
    ]
}

fn autoscaling() -> Vec<Case> {
    let leaves_replicas = |i: &Instance| {
        let spec = &i.workload()["spec"];
        !spec["selector"].is_null() && spec.get("replicas").is_none()
    };
    let scaler = |i: &Instance| i.get("HorizontalPodAutoscaler", "")["spec"].clone();
    let scaled = |set: Value| json!({ "replicas": 3, "autoscaling": set });
    let all = vec![
        case("autoscaling", scaled(json!({})), move |i| leaves_replicas(i) && scaler(i).is_null()),
        case("autoscaling.maxReplicas", scaled(json!({ "maxReplicas": 7 })), move |i| {
            let target = &scaler(i)["scaleTargetRef"];
            leaves_replicas(i)
                && target["kind"] == i.workload()["kind"]
                && target["name"] == i.workload()["metadata"]["name"]
                && (&scaler(i)["minReplicas"], &scaler(i)["maxReplicas"]) == (&json!(3), &json!(7))
        }),
        case("autoscaling.cpuPercent", scaled(json!({ "maxReplicas": 7, "cpuPercent": 42 })), move |i| {
            scaler(i)["metrics"][0]["resource"]["target"]["averageUtilization"] == 42
        }),
        refused("fewer than replicas", scaled(json!({ "maxReplicas": 2 })), "autoscaling-range"),
    ];
    all.into_iter().map(|case| case.on(&["connect", "restProxy"])).collect()
}

/// Returns the stage for which a Job waits.
fn stage(instance: &Instance) -> String {
    let job = instance.objects.0.iter().find(|object| object["kind"] == "Job").expect("a Job");
    job["metadata"]["labels"]["cpgen.dev/stage"].as_str().unwrap_or_default().to_owned()
}

fn kraft() -> Vec<Case> {
    let id = "AAAAAAAAAAAAAAAAAAAAAA";
    vec![
        case("clusterId", json!({ "clusterId": id }), move |i| {
            let kafka = Instance::of(i.objects, "kafka", None);
            i.env("CPGEN_CLUSTER_ID")["value"] == id && kafka.env("CPGEN_CLUSTER_ID")["value"] == id
        })
        .on(&["kraft"]),
        case("nodeIds.first", json!({ "nodeIds": { "first": 500 } }), |i| {
            let voters = i.property("controller.quorum.voters").unwrap_or_default();
            let ids: Vec<&str> = voters.split(',').filter_map(|voter| Some(voter.split_once('@')?.0)).collect();
            i.env("CPGEN_FIRST_ID")["value"] == "500"
                && ids == ["500", "501", "502"]
                && Instance::of(i.objects, "kafka", None).property("controller.quorum.voters") == Some(voters)
        })
        .on(&["kraft"]),
        case("quorum", json!({ "quorum": "dynamic", "replicas": 5 }), |i| {
            let servers = i.property("controller.quorum.bootstrap.servers").unwrap_or_default();
            let address = "advertised.listeners=CONTROLLER://{pod}.orders-kraft-headless";
            servers.split(',').count() == 3
                && Instance::of(i.objects, "kafka", None).property("controller.quorum.bootstrap.servers")
                    == Some(servers)
                && i.property("controller.quorum.voters").is_none()
                && i.property("controller.quorum.auto.join.enable") == Some("true")
                && i.config("pod.properties").contains(address)
                && i.config("start.sh").contains("--standalone")
        })
        .on(&["kraft"])
        .top(json!({ "platform": { "version": "8.2.1" } })),
        case("quorum: upgrade", json!({ "quorum": "upgrade" }), |i| {
            i.property("controller.quorum.voters").is_some() && stage(i) == "quorum-upgrade"
        })
        .on(&["kraft"]),
        case("quorum: changing", json!({ "quorum": "changing" }), |i| {
            i.property("controller.quorum.voters").is_none() && stage(i) == "quorum-members"
        })
        .on(&["kraft"]),
        case("metadataVersion", json!({ "metadataVersion": "newest" }), |i| stage(i) == "metadata-version")
            .on(&["kraft"]),
        refused("a metadata version that nobody knows", json!({ "metadataVersion": "newest" }), "metadata-version")
            .on(&["kraft"])
            .top(json!({ "platform": { "version": "7.9.2", "metadata": "kraft" } })),
        refused("controllers that cannot join", json!({ "quorum": "dynamic" }), "cannot-join")
            .on(&["kraft"])
            .top(json!({ "platform": { "version": "8.1.0" } })),
        refused(
            "a join without a look at others",
            json!({ "quorum": "dynamic", "formatGuard": { "enabled": false } }),
            "cannot-join",
        )
        .on(&["kraft"]),
        case("formatGuard.enabled", json!({ "formatGuard": { "enabled": false } }), |i| {
            i.env("CPGEN_JOLOKIA_PORT").is_null()
                && !i.config("controller.properties").is_empty()
                && i.config("jolokia.sh").is_empty()
                && i.objects.file("orders-kraft-live", "quorum").is_empty()
        })
        .on(&["kraft"]),
        case("formatGuard.port", json!({ "formatGuard": { "port": 7888 } }), |i| {
            let live = |file| i.objects.file("orders-kraft-live", file).lines().count();
            i.env("CPGEN_JOLOKIA_PORT")["value"] == "7888" && (live("quorum"), live("brokers")) == (3, 3)
        })
        .on(&["kraft"]),
        refused("ids of brokers", json!({ "nodeIds": { "first": 2 } }), "id-overlap").on(&["kraft"]),
    ]
}

fn connect() -> Vec<Case> {
    vec![
        case("groupId", json!({ "groupId": "own" }), |i| {
            i.property("group.id") == Some("own")
                && [("config", "own-configs"), ("offset", "own-offsets"), ("status", "own-status")]
                    .iter()
                    .all(|(topic, name)| i.property(&format!("{topic}.storage.topic")) == Some(*name))
        })
        .on(&["connect"]),
        refused("a shared group", json!({ "groupId": "orders-connect-extra" }), "shared-group")
            .on(&["connect"])
            .main_only(),
    ]
}

fn ksql() -> Vec<Case> {
    let headless = |more: Value| merged(&json!({ "mode": "headless" }), &more);
    let reads_queries = |i: &Instance| {
        i.mount("queries")["mountPath"] == "/etc/cpgen/queries"
            && i.property("ksql.queries.file") == Some("/etc/cpgen/queries/queries.sql")
    };
    let text = |i: &Instance| i.objects.file(&format!("{}-queries", i.name), "queries.sql").to_string();
    let file = project("tests/workload/queries.sql");
    let elsewhere = json!({ "name": "own", "key": "k.sql" });
    // Clusters inherit the mode of their section, but not its queries.
    let inherited = json!({ "ksql": { "clusters": { "extra": { "mode": "interactive" } } } });
    vec![
        case("mode", headless(json!({ "queries": { "inline": "SHOW TOPICS;" } })), |i| {
            let own = i.property("listeners").is_none() && i.property("ksql.advertised.listener").is_none();
            own && !i.container().is_null() && !i.container()["ports"].to_string().contains("rest")
        })
        .on(&["ksql"])
        .top(inherited.clone()),
        case("queries.inline", headless(json!({ "queries": { "inline": "SHOW TOPICS;\nSHOW STREAMS;" } })), move |i| {
            reads_queries(i) && text(i) == "SHOW TOPICS;\nSHOW STREAMS;"
        })
        .on(&["ksql"])
        .top(inherited.clone()),
        case("queries.file", headless(json!({ "queries": { "file": file } })), move |i| {
            reads_queries(i) && text(i) == include_str!("queries.sql")
        })
        .on(&["ksql"])
        .top(inherited.clone()),
        case("queries.configMap", headless(json!({ "queries": { "configMap": elsewhere } })), move |i| {
            let items = json!([{ "key": "k.sql", "path": "queries.sql" }]);
            reads_queries(i) && i.volume("queries")["configMap"] == json!({ "name": "own", "items": items })
        })
        .on(&["ksql"])
        .top(inherited.clone()),
        refused("headless without queries", json!({ "mode": "headless" }), "headless-queries").on(&["ksql"]),
        refused("interactive with queries", json!({ "queries": { "inline": "x" } }), "interactive-queries")
            .on(&["ksql"]),
        case("serviceId", json!({ "serviceId": "own_" }), |i| i.property("ksql.service.id") == Some("own_"))
            .on(&["ksql"]),
        refused("a shared service", json!({ "serviceId": "orders-ksql-extra_" }), "shared-service-id")
            .on(&["ksql"])
            .main_only(),
    ]
}

fn control_center() -> Vec<Case> {
    let beside = |i: &Instance, name: &str| named(&i.pod()["containers"], name).clone();
    let next = |set: Value| json!({ "nextGeneration": set });
    let mut all = vec![
        case("nextGeneration.version", next(json!({ "version": "2.9.9" })), move |i| {
            let tagged = |image: &Value| image.as_str().is_some_and(|image| image.ends_with(":2.9.9"));
            ["control-center", "prometheus", "alertmanager"].iter().all(|name| tagged(&beside(i, name)["image"]))
        }),
        case("nextGeneration.retentionDays", next(json!({ "retentionDays": 77 })), move |i| {
            named(&beside(i, "prometheus")["env"], "METRICS_RETENTION_DAYS")["value"] == "77d"
        }),
    ];
    for name in ["prometheus", "alertmanager"] {
        let image = json!({ "repository": "r.example.com/own", "tag": "own-1" });
        let digest = format!("sha256:{}", "a".repeat(64));
        let pinned = format!("r.example.com/own@{digest}");
        let limits = json!({ "requests": { "cpu": "7" }, "limits": { "memory": "7Gi" } });
        all.extend([
            case(&format!("nextGeneration.{name}.image"), next(json!({ name: { "image": image } })), move |i| {
                beside(i, name)["image"] == "r.example.com/own:own-1"
            }),
            case(
                &format!("nextGeneration.{name}.image.digest"),
                next(json!({ name: { "image": { "repository": "r.example.com/own", "digest": digest } } })),
                move |i| beside(i, name)["image"] == pinned.as_str(),
            ),
            case(
                &format!("nextGeneration.{name}.resources"),
                next(json!({ name: { "resources": limits } })),
                move |i| {
                    let wanted = json!({ "requests": { "cpu": "7", "memory": "7Gi" }, "limits": { "memory": "7Gi" } });
                    holds(&beside(i, name)["resources"], &wanted)
                },
            ),
        ]);
    }
    all.into_iter().map(|case| case.on(&["controlCenter"])).collect()
}

fn provisioning() -> Vec<Case> {
    let cron = |i: &Instance| i.get("CronJob", "")["spec"].clone();
    let args = |i: &Instance| {
        let containers = &i.get("CronJob", "")["spec"]["jobTemplate"]["spec"]["template"]["spec"]["containers"];
        containers[0]["args"].clone()
    };
    let settings = |i: &Instance| {
        let text = i.objects.file("orders-provisioning-state-0", "state-0.json");
        serde_json::from_str::<Value>(text).unwrap_or_default()["settings"].clone()
    };
    let all = vec![
        case("schedule", json!({ "schedule": "0 3 * * *" }), move |i| {
            cron(i)["schedule"] == "0 3 * * *" && cron(i)["suspend"] == false
        }),
        case("repair", json!({ "repair": true }), move |i| !cron(i).is_null() && args(i).is_null()),
        case("repair: false", json!({ "repair": false }), move |i| args(i) == json!(["--report"]))
            .top(json!({ "provisioning": { "repair": true } })),
        case("deadlineSeconds", json!({ "deadlineSeconds": 7 }), move |i| cron(i)["jobTemplate"]["spec"]["activeDeadlineSeconds"] == 7),
        case("moveThrottle", json!({ "moveThrottle": "7Ki" }), move |i| settings(i)["moveThrottle"] == 7168),
        case("maxDeletions", json!({ "maxDeletions": 0 }), move |i| settings(i)["maxDeletions"] == 0),
        case("platformQuotas", json!({ "platformQuotas": { "producerByteRate": "1Gi", "consumerByteRate": "2Gi", "requestPercentage": 900, "controllerMutationRate": 800 } }), |i| {
            let quotas = r#"{"producer_byte_rate":1073741824,"consumer_byte_rate":2147483648,"request_percentage":900,"controller_mutation_rate":800}"#;
            i.objects.file("orders-provisioning-state-0", "state-0.json").contains(quotas)
        })
        .top(json!({ "security": { "mode": "strict" } })),
        case("recordTopic", json!({ "recordTopic": "own" }), move |i| settings(i)["record"]["topic"] == "own"),
        refused("foreignGrants", json!({ "foreignGrants": "forbid" }), "foreign-grant").top(json!({
            "teams": { "a": { "owns": ["a."], "users": { "a.b": { "acls": [{ "topic": "c", "operations": ["Read"] }] } } } },
        })),
        case("watcher.enabled", json!({ "watcher": { "enabled": false } }), |i| {
            !i.pod().is_null() && i.get("Deployment", "-watcher").is_null()
        }),
        case("watcher.always", json!({ "watcher": { "always": true } }), |i| !i.get("Deployment", "-watcher").is_null())
            .top(json!({ "topics": { "greetings": null } })),
        case("watcher.resources", json!({ "watcher": { "resources": { "requests": { "cpu": "7m" }, "limits": { "memory": "1Gi" } } } }), |i| {
            let resources = &i.objects.pod("orders-provisioning-watcher")["containers"][0]["resources"];
            resources["requests"]["cpu"] == "7m" && resources["limits"]["memory"] == "1Gi"
        }),
    ];
    all.into_iter().map(|case| case.on(&["provisioning"])).collect()
}

fn plugins() -> Vec<Case> {
    let sum = format!("sha256:{}", "ab".repeat(32));
    let download =
        json!({ "maven": "g:b:1", "repository": "https://m", "checksum": sum, "login": { "secret": "s", "key": "k" } });
    let all = json!({ "a": { "url": "https://a/a.zip", "checksum": sum }, "b": download, "c": { "image": "c:1", "path": "/c" } });
    let added = |key: &str| json!({ key: { "a": all["a"], "d": { "image": "d:1", "addTo": "a" } } });
    let installs = |words: &'static [&str]| {
        move |i: &Instance| {
            let installer = named(&i.pod()["initContainers"], "install-plugins").to_string();
            words.iter().all(|word| installer.contains(word))
        }
    };
    let words = &["https://a/a.zip", "https://m/g/b/1/b-1.jar", "sha256:abab", "CPGEN_LOGIN_1", "/images/c/c"];
    vec![
        case("plugins", json!({ "plugins": all }), installs(words)).on(&["connect", "kafka", "kraft"]).main_only(),
        case("plugins.addTo", added("plugins"), installs(&["\"a/d\""])).on(&["connect"]).main_only(),
        refused("plugins.addTo", added("plugins"), "plugin-source").on(&["kafka", "kraft"]),
        case("extensions", json!({ "extensions": all }), installs(words)).on(&["ksql"]).main_only(),
        refused("extensions.addTo", added("extensions"), "plugin-source").on(&["ksql"]),
    ]
}
