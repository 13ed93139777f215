//! Alerts, Jobs and docs have the limits of src/observe/limits.rs. `gates` runs the preStop hook against them.

use serde_json::Value;

use crate::support::binary::project;

fn read(path: &str) -> String {
    std::fs::read_to_string(project(path)).unwrap()
}

/// Returns the number that a source file of Rust or Java gives to a constant.
fn constant(path: &str, name: &str) -> u64 {
    let source = read(path);
    let line = source.lines().find(|line| line.contains(name) && line.contains(" = ")).expect(name);
    line.rsplit(' ').next().unwrap().trim_end_matches(';').parse().unwrap()
}

pub fn limit(name: &str) -> u64 {
    constant("src/observe/limits.rs", name)
}

#[test]
fn the_programs_in_java_have_the_same_limits() {
    for (class, name) in
        [("operations/Health", "CONTROLLER_LAG_RECORDS"), ("provision/inspect/Brokers", "TRANSACTION_SECONDS")]
    {
        assert_eq!(constant(&format!("java/src/main/java/dev/cpgen/{class}.java"), name), limit(name));
    }
}

#[test]
fn the_alerts_have_the_same_limits() {
    let alerts: Vec<Value> = serde_yaml::from_str(&read("src/monitoring/alerts.yaml")).unwrap();
    for (alert, wanted) in [
        ("KafkaControllerBehind", limit("CONTROLLER_LAG_SECONDS") as f64 * 1000.0),
        ("KafkaDiskNearlyFull", (100 - limit("DISK_FULL_PERCENT")) as f64 / 100.0),
        ("KafkaClientsThrottled", limit("THROTTLE_MILLIS") as f64),
        ("KafkaCertificateExpires", limit("CERTIFICATE_DAYS") as f64),
        ("KafkaServedCertificateExpires", limit("CERTIFICATE_DAYS") as f64),
    ] {
        assert_eq!(
            alerts.iter().find(|one| one["alert"] == alert).unwrap()["threshold"].as_f64(),
            Some(wanted),
            "{alert}"
        );
    }
}

#[test]
fn the_manual_has_the_same_limits() {
    let page = read("docs/reference/status.md");
    let table = page.split("## Limits").nth(1).unwrap().split("\n## ").next().unwrap();
    for (name, unit) in [
        ("CONTROLLER_LAG_RECORDS", "records"),
        ("CONTROLLER_LAG_SECONDS", "s"),
        ("DISK_FULL_PERCENT", "%"),
        ("DISK_FILLING_PERCENT", "%"),
        ("CERTIFICATE_DAYS", "days"),
        ("TRANSACTION_SECONDS", "s"),
        ("SLOW_WRITE_MILLIS", "ms"),
        ("THROTTLE_MILLIS", "ms"),
    ] {
        assert!(table.contains(&format!("| {} {unit} |", limit(name))), "{name}");
    }
}
