//! Only a folder with a whole platform prunes.

use std::process::Command;

use serde_json::json;

use super::lab::Lab;
use crate::releases::releases;
use crate::support::binary::project;
use crate::support::memory::{Manager, World};
use crate::support::platform::profiles;
use crate::support::recorded;

const PARTIAL: &str = "prunes nothing";
const PROXY: &str = "deployment.apps/orders-rest-proxy";

/// `large` runs, and `small` lacks its REST Proxy.
fn lab() -> (Lab, World) {
    let small = json!({ "schemaRegistry": { "enabled": true }, "topics": { "orders": {} } });
    let mut large = small.clone();
    large["restProxy"] = json!({ "enabled": true });
    let lab = Lab::new(&[("small", small), ("large", large)]);
    let world = lab.installed("large");
    (lab, world)
}

fn shell(lab: &Lab, line: &str) {
    assert!(Command::new("sh").args(["-ec", line]).current_dir(&lab.folder.0).status().unwrap().success(), "{line}");
}

/// Makes a folder look like one of 0.3.0.
fn unmark(lab: &Lab, folder: &str) {
    shell(
        lab,
        &format!("cd {folder}; rm .cpgen-render; grep -v cpgen-render .cpgen-manifest >l; mv l .cpgen-manifest"),
    );
}

#[track_caller]
fn prunes(lab: &Lab, world: &World, folder: &str) {
    let mut world = world.clone();
    let said = lab.ends(&mut world, folder, 0, &["complete"]).said;
    assert!(world.get(PROXY).is_none() && !said.contains(PARTIAL), "{folder}:\n{said}");
}

#[track_caller]
fn keeps_all(lab: &Lab, world: &World, folder: &str) {
    let mut after = world.clone();
    let said = lab.ends(&mut after, folder, 0, &[PARTIAL]).said;
    let gone: Vec<_> = world.objects.keys().filter(|name| !after.objects.contains_key(name)).collect();
    assert!(gone.is_empty(), "{folder} has deleted {gone:?}:\n{said}");
}

#[test]
fn a_whole_platform_prunes_however_its_folder_was_made() {
    let (lab, world) = lab();
    assert!(world.get(PROXY).is_some());
    lab.folder.write("fleet/orders.yaml", lab.folder.read("small.yaml"));
    lab.cpgen("render --fleet fleet --output-dir all");
    lab.cpgen("render -f small.yaml -s kafka --output-dir again");
    for folder in ["out", "again", "older"] {
        lab.cpgen(&format!("render -f small.yaml --output-dir {folder}"));
    }
    unmark(&lab, "older");
    shell(&lab, "mkdir copy; cp -R out/* copy");
    lab.folder.write("stream/all.yaml", lab.cpgen("render -f small.yaml"));
    for folder in ["out", "all/orders", "again", "older", "copy", "stream"] {
        prunes(&lab, &world, folder);
    }
}

#[test]
fn a_platform_with_templates_of_the_user_prunes() {
    let (lab, world) = lab();
    lab.folder.write("templates/kafka/poddisruptionbudget.yaml", "");
    lab.cpgen("render -f small.yaml --templates templates --output-dir out");
    assert!(!lab.folder.has("out/kafka/poddisruptionbudget.yaml"));
    prunes(&lab, &world, "out");
}

#[test]
fn a_subfolder_or_a_copy_that_lacks_a_file_prunes_nothing() {
    let (lab, world) = lab();
    lab.cpgen("render -f small.yaml --output-dir out");
    lab.cpgen("plan change large.yaml small.yaml --output-dir plan");
    let stage = lab.folder.files().into_iter().find_map(|path| {
        path.strip_suffix("/statefulset.yaml").filter(|path| path.starts_with("plan/01-")).map(str::to_owned)
    });
    shell(&lab, "mkdir copy; cp -R out/* out/.cpgen-render copy; rm copy/schema-registry/service.yaml");
    for folder in ["out/kafka", "out/rendered-values", "out/provisioning", &stage.unwrap(), "copy"] {
        keeps_all(&lab, &world, folder);
    }
}

#[test]
fn a_selection_prunes_nothing() {
    let (lab, world) = lab();
    let selections = [
        "kafka kraft",
        "ConfigMap",
        "kafka kraft common provisioning rendered-values",
        "kafka kraft common schema-registry rendered-values",
        "ConfigMap Service ServiceAccount StatefulSet Deployment PodDisruptionBudget CronJob",
    ];
    for (number, selection) in selections.iter().enumerate() {
        let (render, folder) =
            (format!("render -f small.yaml -s {}", selection.replace(' ', " -s ")), format!("s{number}"));
        lab.cpgen(&format!("{render} --output-dir {folder}"));
        keeps_all(&lab, &world, &folder);
        unmark(&lab, &folder);
        keeps_all(&lab, &world, &folder);
        lab.folder.write(&format!("stream{number}/all.yaml"), lab.cpgen(&render));
        keeps_all(&lab, &world, &format!("stream{number}"));
    }
    // The other files may be from other values.
    lab.cpgen("render -f small.yaml --output-dir mixed");
    lab.cpgen("render -f small.yaml -s kafka --output-dir mixed");
    keeps_all(&lab, &world, "mixed");
    lab.cpgen("render -f small.yaml --output-dir newer");
    lab.folder.write("newer/.cpgen-render", lab.folder.read("newer/.cpgen-render").replace("format: 1", "format: 2"));
    keeps_all(&lab, &world, "newer");
}

/// Returns whether these manifests, in one file, count as a whole platform.
fn is_whole(manifests: &str) -> bool {
    let lab = Lab::new(&[]);
    lab.folder.write("out/all.yaml", manifests);
    let objects = kube_verdict::yaml::read(&kube_verdict::source::Source::new("all.yaml", manifests)).unwrap();
    let mut world = World::default();
    world.apply_all(&Vec::from_iter(objects.into_iter().map(|document| document.value)), Manager::ClientSide);
    !lab.ends(&mut world, "out --dry-run --accept missing-requirement,unhealthy", 0, &[]).said.contains(PARTIAL)
}

#[test]
fn each_preset_is_whole_without_a_mark() {
    for profile in profiles() {
        let manifests =
            Lab::new(&[]).cpgen(&format!("render -f {}", project(&format!("values/{profile}.yaml")).display()));
        assert!(is_whole(&manifests), "{profile}");
    }
}

#[test]
fn manifests_without_a_jar_that_their_pods_mount_are_a_part() {
    let values = project("tests/releases/5ec1098d/values/kraft.yaml");
    let manifests = Lab::new(&[]).cpgen(&format!("render -f {}", values.display()));
    let (jar, others): (Vec<&str>, Vec<&str>) =
        manifests.split("\n---\n").partition(|document| document.contains("\n  kinds.jar: "));
    assert_eq!(jar.len(), 1);
    assert!(is_whole(&manifests) && !is_whole(&others.join("\n---\n")));
}

#[test]
fn manifests_of_a_release_are_whole_if_they_carry_their_values() {
    for release in releases() {
        let manifests = recorded::manifests(release, "kraft");
        assert_eq!(is_whole(&manifests), manifests.contains("rendered-values"), "{release}");
    }
}

#[test]
fn a_subfolder_without_changes_keeps_the_values_and_the_revision() {
    let (lab, mut world) = lab();
    lab.cpgen("render -f large.yaml --output-dir out");
    lab.ends(&mut world, "out/kafka", 0, &[PARTIAL]);
    assert!(world.get("configmap/orders-revision-2").is_none());
    let said = lab.ends(&mut world, "-f small.yaml", 0, &["complete"]).said;
    assert!(!said.contains("no record"), "{said}");
    lab.ends(&mut world, "rollback", 0, &["complete"]);
    assert!(world.get(PROXY).is_some());
}
