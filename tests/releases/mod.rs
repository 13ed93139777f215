//! What worked with a release keeps working. Each release has a folder here: see `docs/contributing/release.md`.

mod keys;
mod names;
mod programs;
mod reexported;
mod release;

use std::collections::BTreeMap;

use serde::Deserialize;
use serde_json::{Value, json};

use release::Session;
pub use release::{releases, sampled_releases};

/// Runs the command lines, and looks for every flag, key, rule, template, variable, shell function and JSON field.
#[test]
fn command_lines_and_names_keep_working() {
    let mut gone = Vec::new();
    for release in sampled_releases() {
        let session = Session::of(release);
        let (recorded, today) = (names::read(&session.folder.read("names.txt")), names::all(&session));
        assert!(!recorded.is_empty(), "{release} has no names");
        for (group, names) in &recorded {
            let is_known = |name: &&String| {
                today.get(group).is_some_and(|known| known.contains(*name))
                    || group == names::RULES && session.folder.run(&["explain", name]).code == 0
            };
            gone.extend(names.iter().filter(|name| !is_known(name)).map(|name| format!("{release}: {group}: {name}")));
        }
    }
    assert!(gone.is_empty(), "these are gone; src/renamed.rs keeps earlier spellings:\n{}", gone.join("\n"));
}

#[test]
fn platforms_upgrade_without_harm() {
    for release in sampled_releases() {
        let session = Session::of(release);
        for file in session.platforms() {
            let run =
                session.folder.run(&["diff", &format!("manifests/{file}"), &format!("values/{file}"), "-o", "json"]);
            assert!(run.code <= 1, "{release}, {file}: {}", run.stderr);
            let diff: Value = serde_json::from_str(&run.stdout).unwrap();
            assert_eq!((&diff["risks"], &diff["claims"]), (&json!([]), &json!([])), "{release}, {file}");
            assert_ne!(diff["summary"]["unchanged"], 0, "{release}, {file}");
            for object in diff["objects"].as_array().unwrap() {
                let title = format!("{release}, {file}: {} {}", object["kind"], object["name"]);
                assert_eq!(object["refused"], json!([]), "{title}");
                // The name of a Job ends in the checksum of its content.
                assert!(object["status"] != "removed" || object["kind"] == "Job", "{title} is no longer rendered");
            }
        }
    }
}

/// From this release on, an upgrade of cpgen restarts no broker or voter: see `docs/reference/stability.md`.
const FIRST_WITHOUT_RESTART: &str = "5ec1098d";

/// Returns the pod templates of brokers, controllers and ZooKeeper, by the name of their StatefulSet.
fn node_templates(manifests: &str) -> BTreeMap<String, Value> {
    let objects = serde_yaml::Deserializer::from_str(manifests).map(|document| Value::deserialize(document).unwrap());
    let has_nodes = |object: &Value| {
        let component = object["metadata"]["labels"]["app.kubernetes.io/name"].as_str().unwrap_or_default();
        object["kind"] == "StatefulSet" && ["kafka", "kraft", "zookeeper"].contains(&component)
    };
    objects
        .filter(has_nodes)
        .map(|set| (set["metadata"]["name"].to_string(), set["spec"]["template"].clone()))
        .collect()
}

#[test]
fn an_upgrade_restarts_no_broker_or_voter() {
    let mut compared = 0;
    for release in releases().iter().skip_while(|release| *release != FIRST_WITHOUT_RESTART) {
        let session = Session::of(release);
        for file in session.platforms() {
            let recorded = node_templates(&session.folder.read(&format!("manifests/{file}")));
            let rendered = node_templates(&session.run(&format!("cpgen render -f values/{file}")));
            assert_eq!(rendered, recorded, "{release}, {file}");
            compared += recorded.len();
        }
    }
    assert!(compared >= 10, "only {compared} StatefulSets were compared");
}
