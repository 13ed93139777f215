//! A stage runs only the images that the old or the new values ask for.

use std::collections::BTreeSet;

use proptest::prelude::Rng;
use proptest::test_runner::{RngAlgorithm, TestRng};
use serde_json::{Value, json};

use super::{below, file, list, plan, text};
use crate::support::binary::Folder;
use crate::support::sweep;

/// Returns the repository and the tag of each image in a folder.
fn images(folder: &Folder, top: &str) -> BTreeSet<(String, String)> {
    let files = below(folder, top);
    let images = files.iter().flat_map(|(_, text)| text.lines()).filter_map(|line| line.trim().strip_prefix("image: "));
    let parts = images.filter_map(|image| image.trim_matches('"').rsplit_once(':'));
    parts.map(|(repository, tag)| (repository.to_owned(), tag.to_owned())).collect()
}

fn check(old: &Value, new: &Value) -> Folder {
    let (folder, run) = plan(&old.to_string(), &new.to_string(), &[]);
    assert_eq!(run.code, 0, "{old}\n{new}\n{}", run.stderr);
    let plan = file(&folder);
    let end = text(&list(&plan["stages"]).last().unwrap()["folder"]);
    let asked_for = &images(&folder, "plan/00-current/") | &images(&folder, &format!("plan/{end}/"));
    assert!(!asked_for.is_empty());
    let (before, after) = (&old["platform"], &new["platform"]);
    // Only 7.9 migrates. With KRaft, the nodes get their version before their edition.
    let passed_version = match text(&before["metadata"]) {
        "zookeeper" if text(&after["version"]).starts_with('8') => Some("7.9."),
        "kraft" if before["edition"] != after["edition"] => after["version"].as_str(),
        _ => None,
    };
    for (repository, tag) in images(&folder, "plan/").difference(&asked_for) {
        let is_of_nodes = ["/cp-kafka", "/cp-server"].iter().any(|name| repository.ends_with(name));
        let is_passed = is_of_nodes && passed_version.is_some_and(|version| tag.starts_with(version))
            || repository.ends_with("/cp-zookeeper") && after["metadata"] == "kraft" && tag.starts_with("7.9.");
        let is_known = asked_for.iter().any(|(known, _)| known == repository);
        assert!(is_passed && is_known, "{repository}:{tag} runs between\n{old}\n{new}");
    }
    folder
}

#[test]
fn the_community_edition_never_runs_cp_server() {
    let old = json!({
        "platform": { "version": "6.1.0", "edition": "enterprise", "metadata": "zookeeper" },
        "kafka": { "image": { "repository": "confluentinc/cp-enterprise-kafka" } },
        "connect": { "enabled": true },
    });
    for metadata in ["zookeeper", "kraft"] {
        let platform = json!({ "version": "7.9.11", "edition": "community", "metadata": metadata });
        let folder = check(&old, &json!({ "platform": platform, "connect": { "enabled": true } }));
        assert!(folder.read("plan/02-new-brokers/kafka/statefulset.yaml").contains("cp-kafka:7.9.11"));
    }
}

#[test]
fn a_new_registry_has_its_pull_secret_before_its_first_image() {
    let values = |version, name| {
        let images = json!({ "registry": format!("{name}.example.com"), "pullSecrets": [format!("{name}-login")] });
        json!({ "platform": { "version": version, "metadata": "kraft" }, "images": images })
    };
    let folder = check(&values("8.1.0", "old"), &values("8.3.0", "new"));
    for (name, manifest) in below(&folder, "plan/").iter().filter(|(name, _)| name.ends_with("statefulset.yaml")) {
        let registry = if manifest.contains("new.example.com") { "new" } else { "old" };
        assert!(manifest.contains(&format!("{registry}-login")), "{name}");
    }
}

#[test]
fn random_plans_run_no_third_image() {
    const LINES: [(&str, &str); 6] = [
        ("7.4.1", "zookeeper"),
        ("7.9.2", "zookeeper"),
        ("7.9.11", "zookeeper"),
        ("7.9.11", "kraft"),
        ("8.1.0", "kraft"),
        ("8.3.0", "kraft"),
    ];
    for seed in 0..sweep::pick(2, 4, 100) {
        let mut random = TestRng::from_seed(RngAlgorithm::ChaCha, &[seed; 32]);
        let mut pick = |count: usize| random.next_u32() as usize % count;
        let first = pick(LINES.len() - 1);
        let [old, mut new] = [first, first + 1 + pick(LINES.len() - 1 - first)].map(|line| {
            let ((version, metadata), edition) = (LINES[line], ["community", "enterprise"][pick(2)]);
            let registry = ["", "mirror.example.com"][pick(2)];
            let pools =
                if pick(4) == 0 { json!({ "b": { "replicas": 1, "nodeIds": { "first": 100 } } }) } else { json!({}) };
            json!({
                "platform": { "version": version, "metadata": metadata, "edition": edition },
                "images": { "registry": registry },
                "kafka": { "pools": pools },
                "connect": { "enabled": pick(4) > 0 },
                "schemaRegistry": { "enabled": pick(2) > 0 },
            })
        });
        // The metadata of enterprise controllers has no way back.
        if old["platform"]["metadata"] == "kraft" && old["platform"]["edition"] == "enterprise" {
            new["platform"]["edition"] = "enterprise".into();
        }
        check(&old, &new);
    }
}
