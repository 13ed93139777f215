//! Alerts and dashboards belong to the platform, and adding them restarts nothing.

use std::collections::{BTreeMap, BTreeSet};

use cpgen::monitoring::{Scope, alerts, dashboards, metrics, names, objectives};
use regex::Regex;
use serde_json::{Value, json};

use crate::support::binary::project;
use crate::support::platform::{Objects, cpgen, merged};

#[test]
fn each_alert_has_a_section_that_says_what_to_do() {
    for alert in alerts() {
        assert!(alert.runbook().len() > 100, "docs/alerts.md has no section {}", alert.name);
    }
    let page = include_str!("../../docs/alerts.md");
    let titles: BTreeSet<&str> = page.lines().filter_map(|line| line.strip_prefix("## ")).collect();
    assert_eq!(titles, alerts().iter().map(|alert| alert.name.as_str()).collect());
}

#[test]
fn placeholders_are_filled_with_or_without_braces() {
    let mut scope = Scope::default().with([("PODS", "pod=\"a\"".to_owned())]);
    scope.words.insert("KSQL".to_owned(), None);
    for query in ["up{${PODS}}", "up{PODS}"] {
        assert_eq!(scope.fill(query).as_deref(), Some("up{pod=\"a\"}"));
        assert_eq!(names(query).collect::<Vec<_>>(), ["up"]);
        assert_eq!(scope.fill(&query.replace("PODS", "KSQL")), None);
    }
    let foreign = "${datasource} ${OTHER} NONE $topic";
    assert_eq!(scope.fill(foreign).as_deref(), Some(foreign));
}

#[test]
fn no_placeholder_is_left_in_alerts_and_dashboards() {
    let placeholder = Regex::new(r"\$\{[A-Z_]+\}").unwrap();
    let objects = Objects::of(&measured(&json!({ "monitoring": { "enabled": true } })));
    let is_dashboard = |object: &&Value| object["metadata"]["name"].as_str().unwrap().contains("-dashboard-");
    for object in objects.of_kind("ConfigMap").filter(is_dashboard).chain(objects.of_kind("PrometheusRule")) {
        assert_eq!(placeholder.find(&object.to_string()), None);
    }
}

/// Returns the alerts, objectives and dashboards that use a metric, with links.
fn users(metric: &str) -> Vec<String> {
    let uses = |query: &str| names(query).any(|name| name == metric);
    let alerts = alerts().iter().filter(|alert| uses(&alert.expr));
    let dashboards = dashboards().iter().filter(|dashboard| dashboard.queries().any(uses));
    let objectives = objectives().iter().filter(|objective| uses(&objective.expr));
    alerts
        .map(|alert| format!("[{}](../alerts.md#{})", alert.name, alert.name.to_lowercase()))
        .chain(
            objectives
                .map(|objective| format!("[objective `{}`](../monitoring.md#slos-and-error-budgets)", objective.name)),
        )
        .chain(dashboards.map(|dashboard| format!("dashboard *{}*", dashboard.title)))
        .collect()
}

#[test]
fn the_page_about_metrics_has_all_of_them() {
    let mut page = String::from(
        "# Metrics\n\nThe metrics that [alerts](../alerts.md) and [dashboards](../monitoring.md) use. The exporter in the pods serves \
         more: [Monitoring](../monitoring.md#add-metrics) says how to choose them.\n",
    );
    let mut known = BTreeSet::new();
    for group in metrics() {
        page.push_str(&format!("\n## {}\n\n| metric | what it says | used by |\n|---|---|---|\n", group.title));
        for (name, metric) in &group.metrics {
            let users = users(name);
            assert!(!users.is_empty(), "nothing uses {name}");
            let bean = if metric.bean.is_empty() { String::new() } else { format!(" (`{}`)", metric.bean) };
            page.push_str(&format!("| `{name}` | {}{bean} | {} |\n", metric.means, users.join(", ")));
            known.insert(name.as_str());
        }
    }
    let queries = alerts().iter().map(|alert| &alert.expr).chain(objectives().iter().map(|one| &one.expr));
    let queries = queries.map(String::as_str);
    let used: BTreeSet<&str> =
        queries.chain(dashboards().iter().flat_map(|dashboard| dashboard.queries())).flat_map(names).collect();
    assert_eq!(used, known, "src/monitoring/metrics.yaml describes the metrics in alerts and dashboards");
    let path = project("docs/reference/metrics.md");
    if std::env::var_os("CPGEN_BLESS").is_some() {
        std::fs::write(&path, &page).unwrap();
    }
    assert_eq!(std::fs::read_to_string(path).unwrap(), page, "run `CPGEN_BLESS=1 cargo test monitoring`");
}

/// The exporter reads a bean only if `whitelistObjectNames` has a pattern for it.
#[test]
fn exporters_read_the_beans_of_all_metrics() {
    let templates = ["zookeeper", "kraft", "kafka", "connect", "schema-registry", "rest-proxy", "ksql"];
    let patterns: Vec<String> = templates
        .iter()
        .flat_map(|component| {
            let path = project(&format!("templates/{component}/exporter.yaml"));
            let rules: Value = serde_yaml::from_str(&std::fs::read_to_string(path).unwrap()).unwrap();
            let list = rules["whitelistObjectNames"].as_array().unwrap().clone();
            list.into_iter().map(|pattern| pattern.as_str().unwrap().to_owned())
        })
        .collect();
    for (name, metric) in
        metrics().iter().flat_map(|group| &group.metrics).filter(|(_, metric)| !metric.bean.is_empty())
    {
        let is_read = patterns.iter().any(|pattern| {
            let start = pattern.split('*').next().unwrap().trim_end_matches(',');
            metric.bean.starts_with(start) || start.starts_with(&metric.bean)
        });
        assert!(is_read, "no exporter reads {} for {name}", metric.bean);
    }
}

/// Grafana moves panels up into gaps.
#[test]
fn panels_of_dashboards_fill_every_line() {
    let small = json!({ "connect": { "enabled": false }, "ksql": { "enabled": false } });
    for values in [small, json!({}), json!({ "monitoring": { "lag": { "enabled": true } } })] {
        let show =
            |name: &[&str]| cpgen(&[&["show", "dashboards", "-f", "-"], name].concat(), &values.to_string()).text;
        for name in show(&[]).lines() {
            let dashboard: Value = serde_json::from_str(&show(&[name])).unwrap();
            let mut widths: BTreeMap<u64, u64> = BTreeMap::new();
            for place in dashboard["panels"].as_array().unwrap().iter().map(|panel| &panel["gridPos"]) {
                let line = widths.entry(place["y"].as_u64().unwrap()).or_default();
                assert_eq!(place["x"], *line, "{name}");
                *line += place["w"].as_u64().unwrap();
            }
            assert!(widths.values().all(|width| *width == 24), "{name}: {widths:?}");
        }
    }
}

#[test]
fn monitoring_changes_no_other_object() {
    let objects = |enabled: bool| {
        let clusters = json!({ "clusters": { "extra": {} } });
        let mut all =
            Objects::of(&json!({ "name": "orders", "connect": clusters, "monitoring": { "enabled": enabled } })).0;
        all.retain(|object| object["metadata"]["name"] != "orders-rendered-values");
        all
    };
    let is_new = |object: &Value| {
        let name = object["metadata"]["name"].as_str().unwrap();
        object["apiVersion"] == "monitoring.coreos.com/v1" || name.starts_with("orders-dashboard-")
    };
    let (new, others): (Vec<Value>, Vec<Value>) = objects(true).into_iter().partition(is_new);
    assert_eq!(others, objects(false));
    assert!(new.len() > 5, "{} new objects", new.len());
}

#[test]
fn pods_of_other_clusters_are_not_counted() {
    let values = json!({
        "name": "orders", "connect": { "clusters": { "extra": {} } }, "monitoring": { "enabled": true },
    });
    let objects = Objects::of(&values);
    let rules = &objects.of_kind("PrometheusRule").next().unwrap()["spec"]["groups"][0]["rules"];
    let pattern = |component: &str| {
        let rule = rules.as_array().unwrap().iter().find(|rule| rule["labels"]["component"] == component).unwrap();
        let expr = rule["expr"].as_str().unwrap();
        Regex::new(&format!("^({})$", expr.split('"').nth(1).unwrap())).unwrap()
    };
    let (main, extra) = ("orders-connect-6d5f8c7b9-x2x5p", "orders-connect-extra-6d5f8c7b9-x2x5p");
    assert!(pattern("connect").is_match(main) && !pattern("connect").is_match(extra));
    assert!(pattern("connect-extra").is_match(extra) && !pattern("connect-extra").is_match(main));
}

/// Prometheus joins the labels of a pod with `;`, and compares them with the pattern.
#[test]
fn clusters_have_the_labels_of_confluent_s_dashboards() {
    let values = json!({
        "name": "orders", "connect": { "clusters": { "extra": {} } }, "monitoring": { "enabled": true },
    });
    let objects = Objects::of(&values);
    let endpoint = &objects.of_kind("PodMonitor").next().unwrap()["spec"]["podMetricsEndpoints"][0];
    let found = |target: &str, workload: &str| {
        let all = endpoint["relabelings"].as_array().unwrap();
        let own = all.iter().find(|one| one["targetLabel"] == target).unwrap();
        let pattern = Regex::new(&format!("^(?:{})$", own["regex"].as_str().unwrap())).unwrap();
        let labels = &objects.workload(workload)["spec"]["template"]["metadata"]["labels"];
        let names = ["app.kubernetes.io/name", "cpgen.dev/cluster"];
        let joined = names.map(|name| labels[name].as_str().unwrap_or_default()).join(";");
        pattern.captures(&joined).map(|groups| groups[1].to_owned())
    };
    assert_eq!(found("kafka_connect_cluster_id", "orders-connect").as_deref(), Some("main"));
    assert_eq!(found("kafka_connect_cluster_id", "orders-connect-extra").as_deref(), Some("extra"));
    assert_eq!(found("kafka_connect_cluster_id", "orders-ksql"), None);
    assert_eq!(found("ksql_cluster", "orders-ksql").as_deref(), Some("main"));
}

/// The values of a platform with the pod that measures consumer groups.
fn measured(lag: &Value) -> Value {
    merged(&json!({ "name": "orders", "namespace": "shop", "monitoring": { "lag": { "enabled": true } } }), lag)
}

/// Its login is that of the Job which creates topics, and it needs no component of the platform.
#[test]
fn the_pod_works_with_any_kafka() {
    let external = json!({ "external": { "kafka": { "bootstrap": "kafka.example.com:9092" } } });
    let objects = Objects::of(&measured(&external));
    let workloads: Vec<&str> = ["Deployment", "StatefulSet"]
        .iter()
        .flat_map(|kind| objects.of_kind(kind))
        .map(|one| one["metadata"]["name"].as_str().unwrap())
        .collect();
    assert_eq!(workloads, ["orders-monitoring"]);
    let listener = json!({ "authentication": { "plain": { "secret": "brokers" } } });
    let secured = json!({ "kafka": { "listeners": { "replication": listener } }, "topics": { "carts": {} } });
    let objects = Objects::of(&measured(&secured));
    let client = |name: &str| objects.file(&format!("orders-{name}-config"), "client.properties");
    assert!(client("monitoring").contains("security.protocol=SASL_PLAINTEXT"), "{}", client("monitoring"));
    assert_eq!(client("monitoring"), client("provisioning"));
}

#[test]
fn settings_of_the_pod_are_checked() {
    for (values, rule) in [
        (json!({ "platform": { "version": "7.2.1" } }), "provisioning-version"),
        (json!({ "kafka": { "enabled": false } }), "missing-kafka"),
        (json!({ "topics": { "cpgen-probe": {} } }), "internal-topic"),
        (json!({ "monitoring": { "objectives": { "reads": 100 } } }), "objective"),
        (
            json!({ "monitoring": { "lag": { "resources": { "requests": { "cpu": 2 }, "limits": { "cpu": 1 } } } } }),
            "request-over-limit",
        ),
    ] {
        let run = cpgen(&["render", "-f", "-"], &measured(&values).to_string());
        assert!(run.messages.contains(&format!("error[{rule}]")), "{rule}: {}", run.messages);
    }
}

#[test]
fn dashboards_of_two_namespaces_are_two_files() {
    for namespace in ["test", "prod"] {
        let objects = Objects::of(&json!({ "namespace": namespace, "monitoring": { "enabled": true } }));
        assert_ne!(objects.file("cp-dashboard-kafka", &format!("{namespace}_cp-kafka.json")), "");
    }
}

#[test]
fn the_pod_monitor_has_the_interval_and_the_timeout_of_the_values() {
    for (settings, expected) in [
        (json!({ "intervalSeconds": 60, "timeoutSeconds": 45 }), json!(["60s", "45s"])),
        (json!({ "intervalSeconds": 0 }), json!([null, null])),
    ] {
        let objects = Objects::of(&json!({ "monitoring": { "enabled": true, "podMonitors": settings } }));
        let endpoint = &objects.get("PodMonitor", "cp")["spec"]["podMetricsEndpoints"][0];
        assert_eq!(json!([endpoint["interval"], endpoint["scrapeTimeout"]]), expected);
    }
}
