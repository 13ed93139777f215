//! Secrets in the values that cpgen stores.

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use serde_json::{Value, json};

use super::lab::Lab;

/// Returns the text of the ConfigMaps among some objects, with what they hold compressed.
fn content<'v>(objects: impl Iterator<Item = &'v Value>) -> String {
    let unpacked =
        |packed: &Value| miniz_oxide::inflate::decompress_to_vec(&STANDARD.decode(packed.as_str()?).ok()?).ok();
    let mut text = String::new();
    for map in objects.filter(|object| object["kind"] == "ConfigMap") {
        text += &map.to_string();
        let files = map["binaryData"].as_object().into_iter().flatten().filter_map(|(_, packed)| unpacked(packed));
        text.extend(files.map(|bytes| String::from_utf8_lossy(&bytes).into_owned()));
    }
    text
}

fn values(password: &str, used: &str) -> Value {
    json!({
        "extra": { "team": "ordinary-word", "password": password, "logins": [{ "name": "a", "token": password }] },
        "connect": { "config": { "ssl.key.password": password } },
        "kafka": { "env": { "DB_PASSWORD": used } },
    })
}

#[test]
fn only_the_secrets_that_a_rollback_needs_are_stored() {
    let lab = Lab::new(&[("old", values("unused-1", "needed-1")), ("new", values("unused-2", "needed-2"))]);
    let mut world = lab.installed("old");
    lab.ends(&mut world, "-f new.yaml", 0, &["complete"]);
    lab.assert_complete(&world, "new", "");
    let stored = content(world.objects.values());
    assert!(!stored.contains("unused-"));
    assert!(["ordinary-word", "needed-1", "needed-2"].iter().all(|word| stored.contains(word)));
    // Neither the carried values nor the changes of a revision have them.
    assert!(world.of_kind("ConfigMap").all(|map| !map.to_string().contains("needed-")));
    lab.ends(&mut world, "rollback", 0, &["complete"]);
    lab.assert_complete(&world, "old", "");
}

#[test]
fn neither_the_runner_nor_a_plan_gets_an_unused_secret() {
    let mut with_runner = values("unused-1", "needed-1");
    with_runner["gitops"] = json!({ "runner": { "tool": "argocd", "image": super::syncing::IMAGE } });
    let lab = Lab::new(&[
        ("runner", with_runner),
        ("old", values("unused-1", "needed-1")),
        ("new", values("unused-2", "needed-2")),
    ]);
    lab.cpgen("plan change old.yaml new.yaml --output-dir plan");
    let files = lab.folder.files().into_iter().filter(|file| file.starts_with("plan/"));
    for stored in [content(lab.manifests("runner").iter()), files.map(|file| lab.folder.read(&file)).collect()] {
        assert!(stored.contains("ordinary-word") && stored.contains("needed-1") && !stored.contains("unused-"));
    }
}
