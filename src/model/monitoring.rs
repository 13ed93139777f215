//! The objects for Prometheus and Grafana that belong to the whole platform.

use std::collections::BTreeMap;

use indexmap::{IndexMap, IndexSet};
use kube_verdict::source::{Findings, nearest};
use serde_json::{Map, Value, json};

use super::Platform;
use super::component::monitoring::Scrape;
use super::component::{COMPONENTS, kafka, kraft, monitoring};
use super::part::format::Seconds;
use super::resolved::{
    Context, Instance, METRICS, STATEFUL_SET, TemplateObject, check_keys, check_labels, platform_labels,
};
use crate::monitoring::errors::{ErrorCode, FALLBACK, UNJUDGED_REQUESTS};
use crate::monitoring::{Alert, Part, Scope, alerts, dashboards, levels, rules, threshold, word};

/// How Confluent's dashboards call the components, in the label `job`.
const JOBS: &[(&str, &str)] =
    &[("kafka", "kafka-broker"), ("kraft", "kafka-controller"), ("connect", "kafka-connect"), ("ksql", "ksqldb")];

/// The labels by which Confluent's dashboards tell clusters of a component apart.
const CLUSTERS: &[(&str, &str)] = &[("connect", "kafka_connect_cluster_id"), ("ksql", "ksql_cluster")];

const DASHBOARD: &str = "configmap-dashboard.yaml";

/// Returns the objects for the whole platform.
pub fn resolve(context: &Context, instances: &[Instance], findings: &mut Findings) -> Vec<TemplateObject> {
    let own = &context.values.monitoring;
    check(context, findings);
    if !own.enabled {
        return Vec::new();
    }
    let name = &context.values.name.0;
    let title = title(context);
    let mut objects = Vec::new();
    if own.scrape == Scrape::PodMonitor {
        let jobs = JOBS.iter().map(|(component, job)| json!({ "component": component, "job": job })).collect();
        let cluster =
            |(component, label): &(&str, &str)| json!({ "pattern": format!("{component};(.+)"), "label": label });
        let duration =
            |seconds: Option<Seconds>| json!(seconds.filter(|one| one.0 > 0).map(|one| format!("{}s", one.0)));
        let fields = [
            ("platform", name.as_str().into()),
            ("environment", title.as_str().into()),
            ("jobs", jobs),
            ("interval", duration(own.pod_monitors.interval_seconds)),
            ("scrapeTimeout", duration(own.pod_monitors.timeout_seconds)),
            ("clusters", CLUSTERS.iter().map(cluster).collect()),
        ];
        objects.push(object(context, "podmonitor.yaml", name.clone(), &own.pod_monitors.labels, fields));
    }
    let scope = scope(context, instances);
    let rules = [("rules", alert_rules(context, &scope).into())];
    objects.push(object(context, "prometheusrule.yaml", name.clone(), &own.alerts.labels, rules));
    for dashboard in dashboards() {
        let Some(json) = dashboard.json(&title, &scope, &own.alerts.thresholds) else { continue };
        let mut data = Map::new();
        // Grafana's sidecar writes the keys of all namespaces into one folder.
        let key = format!("{}-{}.json", title.replace('/', "_"), dashboard.name);
        data.insert(key, format!("{json:#}\n").into());
        let fields = [("data", data.into()), ("binaryData", Value::Null)];
        let name = format!("{name}-dashboard-{}", dashboard.name);
        let mut object = object(context, DASHBOARD, name, &own.dashboards.labels, fields);
        object.file = format!("dashboard-{}.yaml", dashboard.name);
        object.annotations.extend(own.dashboards.annotations.clone());
        objects.push(object);
    }
    objects
}

/// Returns the name of the platform in titles and labels: `streaming/orders`.
fn title(context: &Context) -> String {
    let name = &context.values.name.0;
    context.values.namespace.as_ref().map_or(name.clone(), |namespace| format!("{}/{name}", namespace.0))
}

fn object<const N: usize>(
    context: &Context,
    template: &'static str,
    name: String,
    labels: &IndexMap<String, String>,
    fields: [(&str, Value); N],
) -> TemplateObject {
    let mut all = platform_labels(context);
    all.extend(labels.clone());
    TemplateObject {
        template,
        file: template.to_owned(),
        name,
        labels: all,
        annotations: context.values.defaults.annotations.clone().unwrap_or_default(),
        files: IndexMap::new(),
        args: Vec::new(),
        fields: Map::from_iter(fields.map(|(name, value)| (name.to_owned(), value))),
    }
}

/// Returns the rules for Prometheus. Their labels say which platform an alert is about, also if its query has none.
fn alert_rules(context: &Context, scope: &Scope) -> Vec<Value> {
    let values = context.values;
    let mut labels = IndexMap::from([("platform".to_owned(), values.name.0.clone())]);
    if let Some(namespace) = &values.namespace {
        labels.insert("namespace".to_owned(), namespace.0.clone());
    }
    let own = &values.monitoring.alerts;
    let mut all = levels(scope, &labels, &values.monitoring.objectives.all());
    all.extend(rules(scope, &labels, &own.disabled, &own.thresholds));
    all
}

/// Returns what the queries of alerts and dashboards are about.
fn scope(context: &Context, instances: &[Instance]) -> Scope {
    let namespace = context.values.namespace.as_ref().map(|namespace| &namespace.0);
    let within = |label: &str| namespace.map_or(String::new(), |name| format!("{label}=\"{name}\""));
    let select = |label: &str, patterns: &[String]| {
        let all = [within("namespace"), format!("{label}=~\"{}\"", patterns.join("|"))];
        all.into_iter().filter(|matcher| !matcher.is_empty()).collect::<Vec<_>>().join(",")
    };
    let watched: Vec<&Instance> =
        instances.iter().filter(|instance| instance.ports.iter().any(|port| port.name == METRICS)).collect();
    let pods = |component: Option<&str>| {
        let names = watched.iter().filter(|one| component.is_none_or(|name| acts_as(context, one, name)));
        let patterns: Vec<String> = names.map(|instance| pod_names(instance)).collect();
        (!patterns.is_empty()).then(|| select("pod", &patterns))
    };
    let mut words: BTreeMap<String, Option<String>> =
        COMPONENTS.iter().map(|component| (word(component.name), pods(Some(component.name)))).collect();
    let controllers =
        if context.facts.metadata.has_controllers() { kraft::COMPONENT.name } else { kafka::COMPONENT.name };
    let claims: Vec<String> = instances
        .iter()
        .filter(|instance| !instance.storage.claims.is_empty())
        .map(|instance| format!(".+-{}-[0-9]+", instance.name))
        .collect();
    let queue = context.values.kafka.config.get("queued.max.requests").map_or("500", String::as_str);
    let platform = [format!("platform=\"{}\"", context.values.name.0), within("namespace")];
    let levels = platform.into_iter().filter(|matcher| !matcher.is_empty()).collect::<Vec<_>>().join(",");
    let monitor = pods(Some(monitoring::COMPONENT.name));
    let has_probe = context.values.monitoring.lag.probe;
    let behind = threshold("KafkaConsumersBehind", &context.values.monitoring.alerts.thresholds);
    words.extend([
        ("LEVELS".to_owned(), monitor.as_ref().map(|_| levels)),
        ("PROBE".to_owned(), monitor.filter(|_| has_probe)),
        ("CONTROLLERS".to_owned(), pods(Some(controllers))),
        ("PODS".to_owned(), pods(None)),
        ("CLAIMS".to_owned(), (!claims.is_empty()).then(|| select("persistentvolumeclaim", &claims))),
        ("NAMESPACE".to_owned(), Some(within("namespace"))),
        ("EXPORTED_NAMESPACE".to_owned(), Some(within("exported_namespace"))),
        ("QUEUE".to_owned(), Some(queue.to_owned())),
        (
            "CLIENT_ERRORS".to_owned(),
            Some(format!("error!~\"{}\",request!~\"{UNJUDGED_REQUESTS}\"", ErrorCode::normal_pattern())),
        ),
        ("FALLBACK".to_owned(), Some(format!("request=\"{}\",error=\"{}\"", FALLBACK[0], FALLBACK[1]))),
        ("BEHIND".to_owned(), Some(behind.to_string())),
    ]);
    let part = |instance: &&Instance| Part {
        name: instance.folder.clone(),
        selector: select("pod", &[pod_names(instance)]),
        replicas: instance.replicas,
    };
    Scope { words, parts: watched.iter().map(part).collect() }
}

/// True if the pods of an instance have the metrics of a component. Those of a Kafka node follow its roles.
fn acts_as(context: &Context, instance: &Instance, component: &str) -> bool {
    match context.facts.cluster.pools.iter().find(|pool| pool.stateful_set == instance.name) {
        Some(pool) if component == kafka::COMPONENT.name => pool.roles.is_broker,
        Some(pool) => component == kraft::COMPONENT.name && pool.roles.is_controller,
        None => component == instance.component,
    }
}

/// Returns a pattern for the names of the pods. It does not match those of `orders-connect-mongo` for `orders-connect`.
fn pod_names(instance: &Instance) -> String {
    // The pod of a Deployment has its name and a hash of up to 10 characters, cut to this length, and 5 random ones.
    const STEM: usize = 58;
    const ENDING: &str = "[a-z0-9]+-[a-z0-9]{5}";
    let name = &instance.name;
    match STEM.checked_sub(name.len() + 1) {
        _ if instance.objects.iter().any(|object| object.template == STATEFUL_SET) => format!("{name}-[0-9]+"),
        Some(11..) => format!("{name}-{ENDING}"),
        Some(room) => format!("{name}-({ENDING}|[a-z0-9]{{{}}})", room + 5),
        None => format!("{}[a-z0-9]{{5}}", &name[..name.floor_char_boundary(STEM)]),
    }
}

/// Reports labels that Kubernetes refuses, alerts that do not exist, and objectives that nobody can reach.
fn check(context: &Context, findings: &mut Findings) {
    let own = &context.values.monitoring;
    for (section, labels) in [
        ("podMonitors", &own.pod_monitors.labels),
        ("alerts", &own.alerts.labels),
        ("dashboards", &own.dashboards.labels),
    ] {
        check_labels(context, &["monitoring", section, "labels"], labels, findings);
    }
    if let (Some(Seconds(interval @ 1..)), Some(Seconds(timeout))) =
        (own.pod_monitors.interval_seconds, own.pod_monitors.timeout_seconds)
        && timeout > interval
    {
        let sentence = "the Prometheus Operator ignores a PodMonitor whose timeout is longer than its interval";
        context.error(
            findings,
            "scrape-timeout",
            &["monitoring", "podMonitors", "timeoutSeconds"],
            sentence,
            format!("write at most {interval}"),
        );
    }
    check_keys(context, &["monitoring", "dashboards", "annotations"], &own.dashboards.annotations, findings);
    for (name, percent) in own.objectives.all().into_iter().filter(|(_, percent)| !(0.0..100.0).contains(percent)) {
        let sentence = format!("an objective is a percentage below 100, which leaves room for errors, not {percent}");
        context.error(findings, "objective", &["monitoring", "objectives", name], sentence, "write `99.9`");
    }
    for (index, name) in own.alerts.disabled.iter().enumerate() {
        check_alert(context, &["disabled", &index.to_string()], name, |_| true, findings);
    }
    for name in own.alerts.thresholds.keys() {
        check_alert(context, &["thresholds", name], name, |alert| alert.threshold.is_some(), findings);
    }
}

/// Reports a name that belongs to no alert, or to one that does not fit.
fn check_alert(context: &Context, path: &[&str], name: &str, fits: fn(&Alert) -> bool, findings: &mut Findings) {
    let (sentence, fix) = match alerts().iter().find(|alert| alert.name == name) {
        Some(alert) if fits(alert) => return,
        Some(_) => (format!("the alert `{name}` has no threshold"), "remove it".to_owned()),
        None => {
            let known = alerts().iter().filter(|alert| fits(alert)).map(|alert| alert.name.as_str());
            let fix = match nearest(name, known) {
                Some(near) => format!("write `{near}`"),
                None => "`cpgen show alerts` prints all".to_owned(),
            };
            (format!("there is no alert `{name}`"), fix)
        }
    };
    context.error(findings, "unknown-alert", &[&["monitoring", "alerts"], path].concat(), sentence, fix);
}

/// Returns the rendered alerts that read a series from the pods of `instance` whose name has one of these `beginnings`.
pub(crate) fn alerts_on_series<'p>(platform: &'p Platform, instance: &Instance, beginnings: &[&str]) -> Vec<&'p str> {
    let pods = pod_names(instance);
    let reads_exporter = |query: &str| {
        let mut series = query.match_indices(&pods).filter_map(|(position, _)| last_series(&query[..position]));
        series.any(|name| beginnings.iter().any(|beginning| name.starts_with(beginning)))
    };

    let rules = platform.monitoring.iter().filter_map(|object| object.fields.get("rules")?.as_array()).flatten();
    let affected = rules.filter(|rule| rule["expr"].as_str().is_some_and(reads_exporter));
    let names: IndexSet<&str> = affected.filter_map(|rule| rule["alert"].as_str()).collect();
    names.into_iter().collect()
}

/// Returns the last name in a query that a selector follows.
fn last_series(query: &str) -> Option<&str> {
    let is_of_name = |letter: char| letter.is_alphanumeric() || letter == '_';
    let names = query.rsplit('{').skip(1).filter_map(|before| before.rsplit(|letter| !is_of_name(letter)).next());
    // A regular expression for pods has braces too, but no name before them.
    names.into_iter().find(|name| !name.is_empty())
}
