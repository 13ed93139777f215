//! What worked with a release keeps working. Each release has a folder here: see `docs/contributing/release.md`.

mod keys;
mod names;
mod programs;
mod reexported;
mod release;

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
