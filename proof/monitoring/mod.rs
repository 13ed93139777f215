//! Prometheus itself reads the alerts: each fires when it should, and stays silent when it should not. Dashboards fit the
//! types that Grafana publishes.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::PathBuf;
use std::process::Command;

use serde::Deserialize;
use serde_json::{Value, json};

use crate::real::prometheus::program;
use crate::support::binary::project;
use crate::support::platform::cpgen;

trials![dashboards_have_the_form_that_grafana_reads; long: alerts_fire_in_time_and_not_without_reason, service_levels_are_what_the_probe_sees];

/// The versions of Confluent Platform whose platforms have different components.
const PLATFORMS: [(&str, &str); 2] = [("kraft", "8.3.0"), ("zookeeper", "7.9.2")];

/// Two situations: in one the alert fires, in the other it does not.
#[derive(Deserialize)]
struct Case {
    /// The minute at which Prometheus is asked.
    after: u32,
    /// Labels that tell the alert apart from others with the same name.
    #[serde(default)]
    labels: BTreeMap<String, String>,
    /// Values by series, as promtool reads them.
    fires: BTreeMap<String, String>,
    silent: BTreeMap<String, String>,
}

fn alerts_fire_in_time_and_not_without_reason() {
    let cases: BTreeMap<String, Case> = serde_yaml::from_str(include_str!("alerts.yaml")).unwrap();
    let mut tested = BTreeSet::new();
    for (metadata, version) in PLATFORMS {
        let rules = rules(metadata, version);
        let all: Value = serde_yaml::from_str(&rules).unwrap();
        let all = all["groups"][0]["rules"].as_array().unwrap();
        let names: BTreeSet<&str> = all.iter().filter_map(|rule| rule["alert"].as_str()).collect();
        judge(metadata, &rules, names.iter().flat_map(|name| tests(name, &cases[*name], metadata)).collect());
        tested.extend(names.into_iter().map(str::to_owned));
    }
    assert_eq!(tested, cases.keys().cloned().collect());
}

/// Returns the rules for a platform with all components.
fn rules(metadata: &str, version: &str) -> String {
    let settings = format!("platform.metadata={metadata},platform.version={version},monitoring.lag.enabled=true");
    let values = "mirrors: { old: { source: { bootstrap: 'old:9092' } } }";
    cpgen(&["show", "alerts", "--name", "orders", "-n", "streaming", "--set", &settings, "-f", "-"], values).text
}

/// Lets promtool run tests of rules.
fn judge(name: &str, rules: &str, tests: Vec<Value>) {
    let folder = PathBuf::from(env!("CARGO_TARGET_TMPDIR")).join("alerts");
    fs::create_dir_all(&folder).unwrap();
    fs::write(folder.join(format!("{name}.yaml")), rules).unwrap();
    let file = folder.join(format!("{name}-tests.yaml"));
    let whole = json!({ "rule_files": [format!("{name}.yaml")], "evaluation_interval": "1m", "tests": tests });
    fs::write(&file, whole.to_string()).unwrap();
    let promtool = program("promtool").unwrap();
    let output = Command::new(promtool).args(["test", "rules"]).arg(&file).output().unwrap();
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
}

/// One of 100 messages is not written, 2 do not come back, 4 of those that do are late, and one of two groups is behind.
fn service_levels_are_what_the_probe_sees() {
    let of = |name: &str, labels: &str, values: &str| {
        let own = "namespace=\"streaming\",pod=\"orders-monitoring-7d4b9-x2x5p\"";
        json!({ "series": format!("{name}{{{own}{labels}}}"), "values": values })
    };
    let sent = |name: &str, labels: &str, values: &str| of(&format!("kminion_end_to_end_{name}"), labels, values);
    let series = [
        sent("messages_produced_total", "", "0+100x20"),
        sent("messages_produced_failed_total", "", "0+1x20"),
        sent("messages_received_total", "", "0+98x20"),
        sent("messages_lost_total", "", "0+2x20"),
        sent("roundtrip_latency_seconds_bucket", ",le=\"1.0\"", "0+96x20"),
        sent("roundtrip_latency_seconds_count", "", "0+100x20"),
        of("cpgen_consumer_group_topic_lag_seconds", ",group_id=\"shop\"", "600x20"),
        of("cpgen_consumer_group_topic_lag_seconds", ",group_id=\"report\"", "601x20"),
    ];
    let levels = [("lag", 0.5, 50.0), ("latency", 0.96, 4.0), ("reads", 0.98, 20.0), ("writes", 0.99, 10.0)];
    let samples = |metric: &str, value: fn(&(&str, f64, f64)) -> f64| {
        let one = |level: (&str, f64, f64)| {
            let (name, ..) = level;
            let labels = format!("{{namespace=\"streaming\",objective=\"{name}\",platform=\"orders\"}}");
            json!({ "labels": labels, "value": value(&level) })
        };
        // Binary fractions are not exact.
        let expr = format!("round({metric}, 0.001)");
        json!({ "expr": expr, "eval_time": "15m", "exp_samples": levels.map(one) })
    };
    let (metadata, version) = PLATFORMS[0];
    let test = json!({
        "interval": "1m",
        "input_series": series,
        "promql_expr_test": [
            samples("cpgen:service_level:ratio5m", |level| level.1),
            samples("cpgen:error_budget:burn_rate5m", |level| level.2),
        ],
    });
    judge("levels", &rules(metadata, version), vec![test]);
}

/// Returns the two tests of an alert.
fn tests(name: &str, case: &Case, metadata: &str) -> [Value; 2] {
    let controllers = if metadata == "kraft" { "orders-kraft-" } else { "orders-kafka-" };
    let matchers: String = case.labels.iter().map(|(label, value)| format!(",{label}=\"{value}\"")).collect();
    [(&case.fires, "fires", true), (&case.silent, "stays silent", false)].map(|(series, title, fires)| {
        let of = |(series, values): (&String, &String)| {
            let series = series.replacen('{', "{namespace=\"streaming\",", 1).replace("orders-kraft-", controllers);
            json!({ "series": series, "values": values })
        };
        let samples = if fires { json!([{ "labels": "{}", "value": 1 }]) } else { json!([]) };
        json!({
            "name": format!("{name} {title}"),
            "interval": "1m",
            "input_series": series.iter().map(of).collect::<Vec<_>>(),
            "promql_expr_test": [{
                "expr": format!("count(ALERTS{{alertname=\"{name}\",alertstate=\"firing\"{matchers}}})"),
                "eval_time": format!("{}m", case.after),
                "exp_samples": samples,
            }],
        })
    })
}

fn dashboards_have_the_form_that_grafana_reads() {
    let folder = PathBuf::from(env!("CARGO_TARGET_TMPDIR")).join("grafana");
    fs::create_dir_all(&folder).unwrap();
    for name in ["package.json", "package-lock.json"] {
        fs::copy(project(&format!("proof/monitoring/grafana/{name}")), folder.join(name)).unwrap();
    }
    let mut code = "import { type Dashboard, ThresholdsMode } from \"@grafana/schema\";\n".to_owned();
    for (metadata, version) in PLATFORMS {
        let platform = format!("platform: {{ metadata: {metadata}, version: {version} }}");
        let values = format!("{platform}\nmonitoring: {{ lag: {{ enabled: true }} }}");
        let show = |name: &[&str]| cpgen(&[&["show", "dashboards", "-f", "-"], name].concat(), &values).text;
        for name in show(&[]).lines() {
            // In TypeScript, a text is not a value of an enumeration.
            let json = show(&[name]).replace("\"mode\": \"absolute\"", "mode: ThresholdsMode.Absolute");
            code.push_str(&format!("export const {}_{metadata}: Dashboard = {json};\n", name.replace('-', "_")));
        }
    }
    assert!(code.matches("Dashboard = {").count() > 12, "{code}");
    fs::write(folder.join("dashboards.ts"), code).unwrap();
    let run = |program: &str, arguments: &str| {
        let output = Command::new(program).args(arguments.split(' ')).current_dir(&folder).output().unwrap();
        let said = [output.stdout, output.stderr].concat();
        assert!(output.status.success(), "{program} {arguments}: {}", String::from_utf8_lossy(&said));
    };
    run("npm", "ci --no-audit --no-fund");
    run("npx", "tsc --noEmit --strict --skipLibCheck --module esnext --moduleResolution bundler dashboards.ts");
}
