//! `cpgen show programs`.

use serde_json::Value;
use sha2::{Digest, Sha256};

use crate::support::binary::project;
use crate::support::platform::{Objects, cpgen};

fn programs(flags: &[&str]) -> Vec<Value> {
    let run = cpgen(&[&["show", "programs", "--json"], flags].concat(), "");
    serde_json::from_str(&run.text).expect(&run.messages)
}

#[test]
fn each_script_and_jar_of_the_manifests_is_listed_with_its_pods_purpose_and_digest() {
    let listed = programs(&["-f", "values/secure.yaml"]);
    for config_map in Objects::of_profile("secure").of_kind("ConfigMap") {
        let keys = ["data", "binaryData"]
            .into_iter()
            .filter_map(|field| config_map[field].as_object())
            .flat_map(|map| map.keys());
        for key in keys.filter(|key| key.ends_with(".sh") || key.ends_with(".jar")) {
            let file = Value::from(format!("{}/{key}", config_map["metadata"]["name"].as_str().unwrap()));
            let program = listed.iter().find(|program| program["files"].as_array().unwrap().contains(&file));
            let program = program.unwrap_or_else(|| panic!("{file} is missing"));
            assert!(program["pods"][0].is_string() && !program["purpose"].to_string().contains("Unknown"), "{program}");
        }
    }

    let agent = listed.iter().find(|program| program["name"] == "traffic.jar").unwrap();
    let jar = std::fs::read(project("templates/traffic/cpgen.jar")).unwrap();
    assert_eq!([&agent["sha256"], &agent["pods"][0]], [&format!("{:x}", Sha256::digest(jar)), "orders-kafka"]);
}

#[test]
fn each_built_in_script_begins_with_its_purpose() {
    let templates = cpgen::render::Templates::default();
    for path in cpgen::render::Templates::built_in().into_iter().filter(|path| path.ends_with(".sh")) {
        let first = templates.text(path).unwrap().lines().find(|line| !line.starts_with("#!")).unwrap();
        assert!(first.strip_prefix("# ").is_some_and(|text| text.starts_with(char::is_uppercase)), "{path}: {first}");
    }
}

#[test]
fn the_traffic_agent_has_a_switch_of_its_own() {
    let names =
        Vec::from_iter(programs(&["--set", "kafka.trafficAgent=false"]).into_iter().map(|one| one["name"].clone()));
    assert!(names.contains(&"gate.sh".into()) && !names.contains(&"traffic.jar".into()), "{names:?}");
}
