//! The GitOps runner.

use serde_json::{Value, json};

use super::histories::Dice;
use super::lab::Lab;
use super::syncing::{IMAGE, SIGNAL, Site, TOOLS, TRACKING, acceptance, is_runner};
use crate::support::binary::project;
use crate::support::memory::{End, Manager, World, text};
use crate::support::platform::{merged, profiles};
use crate::support::sweep;

#[test]
fn a_plain_change_is_left_to_the_tool() {
    for tool in TOOLS {
        let mut site = Site::new(tool);
        for commit in ["plain", "plain"] {
            let outcome = site.syncs(commit, &["no stages"]);
            assert_eq!((outcome.writes, outcome.time.as_secs()), (0, 0), "{}", outcome.said);
        }
    }
}

#[test]
fn the_runner_rolls_a_plain_change_itself_for_a_sick_broker_or_for_batches() {
    for (is_sick, batch, text) in
        [(false, 1, "no stages"), (true, 1, "stopping orders-kafka-0"), (false, 2, "stopping orders-kafka-0")]
    {
        let mut site = Site::empty("flux");
        site.syncs("old", &[]);
        site.amend(
            "restart",
            "old",
            &json!({ "kafka": { "podAnnotations": { "a": "b" }, "rollout": { "batch": batch } } }),
        );
        site.world.kafka.as_mut().unwrap().hung.extend(is_sick.then_some("orders-kafka-0"));
        site.syncs("restart", &[text]);
        assert_eq!(site.syncs("restart", &["no stages"]).writes, 0);
    }
}

#[test]
fn one_commit_runs_the_stages_and_a_second_passes_the_point_of_no_return() {
    for tool in sweep::one_or_all("argocd", TOOLS) {
        let mut site = Site::new(tool);
        let stages = ["01-new-controllers: ", "02-new-brokers: ", "-drain: ", "-remove: ", "risk[metadata]"];
        let line = site.stops("staged", &stages);
        assert!(!site.world.trail.iter().any(|event| event.contains("metadata")), "{:?}", site.world.trail);
        // A retry ends the same way.
        assert_eq!(site.stops("staged", &["continuing with"]), line);
        site.amend("accepted", "staged", &acceptance(&line));
        let said = site.syncs("accepted", &["-metadata: "]).said;
        assert!(!said.contains("other-owner") && !said.contains("01-new-controllers: "), "{said}");
        site.syncs("accepted", &["no stages"]);
    }
}

#[test]
fn an_acceptance_holds_for_one_change() {
    let mut site = Site::new("flux");
    let line = site.stops("staged", &["risk[metadata]"]);
    site.amend("accepted", "staged", &acceptance(&line));
    site.amend("next", "accepted", &json!({ "platform": { "version": "8.3.1" } }));
    // `cpgen apply -f` reads it too.
    site.lab.ends(&mut site.world.clone(), "-f accepted.yaml --accept other-owner", 0, &["-metadata: "]);
    site.syncs("accepted", &[]);
    assert_ne!(site.stops("next", &["risk[metadata]"]), line);
}

#[test]
fn a_failed_stage_degrades_the_application_and_keeps_its_log() {
    let mut site = Site::new("argocd");
    site.world.failing = Some("drain");
    site.stops("fewer", &["has failed", "sync the Application"]);
    let signal = site.world.get(SIGNAL).unwrap().clone();
    let annotations = &signal["metadata"]["annotations"];
    assert_eq!(signal["status"]["conditions"][0]["type"], "Failed");
    assert_eq!(annotations[TRACKING], "kafka:batch/Job:streaming/orders-runner-plan");
    assert!(annotations["argocd.argoproj.io/hook"].is_null());
    assert!(text(annotations, "/cpgen.dev~1log").contains("-drain: "), "{annotations}");
    // A dry run begins with the problems that `cpgen status` finds.
    let status = site.lab.run(&mut site.world, "-f fewer.yaml --dry-run", End::Never).said;
    assert!(status.contains("holds the sync back: job.batch/orders-operations-drain"), "{status}");
    site.syncs("old", &["rolled back", "cancel"]);
    assert_eq!(site.world.get(SIGNAL), None);
}

#[test]
fn a_revert_in_the_middle_takes_the_rollback() {
    // The reverted commit may have changed topics too, and another commit may have come in between.
    let cases =
        [("argocd", &["upgrade"][..]), ("flux", &["upgrade-and-topic"]), ("flux", &["upgrade", "upgrade-and-topic"])];
    for (tool, commits) in sweep::sample(cases, 2, 2) {
        let mut site = Site::new(tool);
        commits.iter().for_each(|commit| site.interrupt(commit, "of 4 updated"));
        assert_eq!(site.versions(), ["8.3.0", "8.3.0"]);
        assert_eq!(site.world.get(SIGNAL).is_some(), tool == "argocd");
        site.syncs("old", &["rolling back 02-new-brokers", "rolling back 01-new-controllers"]);
    }
}

#[test]
fn a_revert_that_comes_after_the_last_stage_takes_the_rollback_too() {
    let mut site = Site::new("argocd");
    site.syncs("upgrade", &[]);
    site.syncs("old", &["rolling back 01-new-controllers"]);
    site.syncs("upgrade", &["01-new-controllers: "]);
}

#[test]
fn a_revert_of_the_revert_goes_forward_again() {
    let mut site = Site::new("flux");
    site.interrupt("upgrade", "of 4 updated");
    site.interrupt("old", "of 4 updated");
    site.syncs("upgrade", &["rolling back 02-new-brokers", "02-new-brokers: "]);
}

#[test]
fn a_revert_stops_at_a_stage_without_a_rollback() {
    let mut site = Site::new("flux");
    site.interrupt("grown", "03-new-brokers: ");
    site.stops("old", &["rolling back 02-new-controllers", "01-storage is not rolled back", "risk[replace-disk]"]);
    assert_eq!(site.versions(), ["7.9.2", "7.9.2"]);

    let mut site = Site::new("flux");
    let line = site.stops("staged", &[]);
    site.amend("accepted", "staged", &acceptance(&line));
    site.world.failing = Some("metadata-version");
    site.stops("accepted", &["has failed"]);
    assert!(site.stops("old", &[]).contains("metadata is not rolled back"));
    assert_eq!(site.versions(), ["8.3.0", "8.3.0"]);
}

#[test]
fn a_revert_deletes_no_pvc() {
    let mut site = Site::new("flux");
    site.world = World::default();
    site.amend("zookeeper", "old", &json!({ "platform": { "metadata": "zookeeper" } }));
    site.syncs("zookeeper", &["no stages"]);
    site.stops("old", &["risk[migration-final]"]);
    let before = (site.specs(), site.world.of_kind("PersistentVolumeClaim").count());
    site.stops("zookeeper", &["risk[delete-pvc]"]);
    assert_eq!((site.specs(), site.world.of_kind("PersistentVolumeClaim").count()), before);
}

#[test]
fn a_runner_that_is_killed_goes_on() {
    let mut site = Site::new("argocd");
    // The histories of `cpgen apply` have a kill at each write.
    let kills =
        (1..).take_while(|round| site.run("fewer", End::AfterWrites(1 << (2 * round - 2))).code.is_none()).count();
    assert!(kills >= 3, "{kills}");
    site.syncs("fewer", &[]);
}

#[test]
fn an_unrelated_commit_continues_the_plan_and_the_older_runner_changes_nothing() {
    for tool in sweep::one_or_all("flux", TOOLS) {
        let mut site = Site::new(tool);
        let older = site.start("upgrade");
        site.interrupt("upgrade", "of 4 updated");
        site.start("upgrade-and-topic");
        assert_eq!(site.lab.ends(&mut site.world, &older, 1, &["another commit"]).writes, 0);
        let said = site.syncs("upgrade-and-topic", &["continuing with"]).said;
        assert!(!said.contains("01-new-controllers: "), "{said}");
    }
}

#[test]
fn the_runner_stops_at_the_risks_of_a_plain_change() {
    for tool in sweep::one_or_all("argocd", TOOLS) {
        let mut site = Site::new(tool);
        site.syncs("plain", &["no stages"]);
        let shorter = json!({ "config": { "log.retention.ms": 86_400_000 } });
        site.amend("risky", "plain", &json!({ "kafka": shorter, "topics": { "orders": { "state": "absent" } } }));
        let line = site.stops("risky", &["risk[topic-removed]", "risk[shorter-retention]"]);
        assert_eq!(site.world.get(SIGNAL).is_some(), tool == "argocd");
        site.amend("accepted", "risky", &acceptance(&line));
        site.lab.cpgen("diff plain.yaml accepted.yaml --fail-on unstaged");
        site.syncs("accepted", &["no stages"]);
        assert_eq!(site.world.get(SIGNAL), None);
    }
}

#[test]
fn a_key_that_accepts_nothing_does_not_turn_the_runner_off() {
    let mut site = Site::new("flux");
    site.amend("false-key", "fewer", &json!({ "accept": { "unstaged-00000000": "x", "fewer-brokers-00000000": "x" } }));
    site.syncs("false-key", &["-drain: "]);
}

#[test]
fn a_sync_that_has_failed_half_way_misleads_neither_its_correction_nor_its_revert() {
    let larger = json!({ "kafka": { "storage": { "disk0": { "size": "900Gi" } } } });
    for (change, stage) in
        [(larger, "recreating statefulset.apps/orders-kafka"), (json!({ "kafka": { "replicas": 3 } }), "-drain: ")]
    {
        let mut site = Site::new("argocd");
        site.amend("next", "old", &change);
        let all = site.lab.manifests("next");
        site.apply(&Vec::from_iter(
            all.iter().filter(|object| object["kind"] != "StatefulSet" && !is_runner(object)).cloned(),
        ));
        let half = site.world.clone();
        site.syncs("next", &["applied only in part", stage]);
        site.world = half.clone();
        site.syncs("old", &["no stages"]);
        site.world = half;
        site.lab.ends(&mut site.world, "-f next.yaml --accept other-owner", 0, &[stage, "complete"]);
    }
}

#[test]
fn a_smaller_disk_of_an_overlay_is_no_failed_sync_but_brokers_added_by_hand_stop_it() {
    let mut site = Site::new("argocd");
    let mut overlaid = site.lab.manifests("old").to_vec();
    for set in overlaid.iter_mut().filter(|object| object["kind"] == "StatefulSet") {
        set["spec"]["volumeClaimTemplates"][0]["spec"]["resources"]["requests"]["storage"] = "1Gi".into();
    }
    site.world = World::answering();
    site.apply(&overlaid);
    site.world.settle();
    let outcome = site.run("plain", End::Never);
    assert_eq!((outcome.code, outcome.writes), (Some(0), 0), "{}", outcome.said);

    let mut site = Site::new("argocd");
    site.world.edit("statefulset.apps/orders-kafka", |set| set["spec"]["replicas"] = 6.into());
    site.world.settle();
    site.stops("plain", &["risk[fewer-brokers]"]);
}

#[test]
fn the_runner_lets_no_sync_restart_a_pod_whose_pvc_is_being_deleted() {
    let mut site = Site::new("flux");
    site.world.delete_pvc("disk0-orders-kafka-1");
    site.syncs("old", &["no stages"]);
    site.stops("plain", &["risk[terminating-pvc]: PVC disk0-orders-kafka-1"]);
}

/// Edits that can be combined freely. Each is one choice for a section.
fn edits() -> [Vec<Value>; 5] {
    let config = |config: Value| json!({ "kafka": { "config": config } });
    let topic = |topic: Value| json!({ "topics": { "orders": topic } });
    [
        vec![json!({}), json!({ "kafka": { "replicas": 3 } }), json!({ "kafka": { "env": { "A": "b" } } })],
        vec![json!({}), config(json!({ "log.retention.hours": 24 })), config(json!({ "message.max.bytes": 10_000 }))],
        vec![
            json!({}),
            topic(json!({ "partitions": 6 })),
            topic(json!({ "partitions": 3, "config": { "retention.ms": 60_000 } })),
            topic(json!({ "state": "absent" })),
        ],
        vec![json!({}), json!({}), json!({ "kafka": { "storage": { "disk0": { "size": "900Gi" } } } })],
        vec![json!({}), json!({}), json!({}), json!({ "platform": { "version": "8.3.0" } })],
    ]
}

/// Returns the keys that a report of `cpgen diff` asks for.
fn keys_in(report: &str) -> Vec<String> {
    let lines = report.lines().skip_while(|line| *line != "accept:").skip(1).take_while(|line| !line.is_empty());
    lines.map(|line| line.trim().split(':').next().unwrap().to_owned()).collect()
}

#[test]
fn diff_and_the_runner_agree_on_random_values_and_acceptances() {
    let (mut passes, mut stops) = (0, 0);
    for seed in 0..sweep::pick(5, 5, 100) {
        let (mut dice, mut site) = (Dice(seed), Site::empty(TOOLS[seed as usize % 2]));
        for name in ["before", "after"] {
            let values =
                edits().iter().fold(json!({}), |all, choices| merged(&all, &choices[dice.below(choices.len())]));
            site.amend(name, "old", &values);
        }
        // `cpgen diff` cannot ask Kafka, so the runner cannot either.
        site.world = World::default();
        site.world.metadata_level = Some(1);
        site.syncs("before", &[]);
        let diff = |new: &str| site.lab.folder.run(&["diff", "before.yaml", new, "--fail-on", "unstaged"]);
        // Each key is there, or is missing, or has a wrong checksum. Who accepts `unstaged` does without the runner.
        let mut keys = keys_in(&diff("after.yaml").stdout);
        keys.retain(|key| !key.starts_with("unstaged"));
        let spell = |key: &String| match dice.below(6) {
            0 => None,
            1 => Some(format!("{}-00000000", key.rsplit_once('-').unwrap().0)),
            _ => Some(key.clone()),
        };
        let written = keys.iter().filter_map(spell).chain(["unstaged-00000000".to_owned()]);
        site.amend("commit", "after", &json!({ "accept": Value::from_iter(written.map(|key| (key, "x"))) }));
        let report = diff("commit.yaml");
        let outcome = site.run("commit", End::Never);
        let story = format!("seed {seed}\n{:.3000}\n{}", report.stdout, outcome.said);
        // Only the cluster has the UIDs of the PVCs, and the report says so.
        if outcome.said.contains("risk[replace-disk]") {
            assert!(outcome.code == Some(1) && report.stdout.contains("one more key for each PVC"), "{story}");
            continue;
        }
        assert_eq!(outcome.code, Some(report.code as u8), "{story}");
        let last = outcome.said.lines().last().unwrap();
        if last.contains("`accept: {") {
            let asked = acceptance(last);
            let printed = keys_in(&report.stdout);
            assert!(asked["accept"].as_object().unwrap().keys().all(|key| printed.contains(key)), "{story}");
        }
        *(if report.code == 0 { &mut passes } else { &mut stops }) += 1;
    }
    assert!(passes.min(stops) >= sweep::pick(1, 1, 15), "{passes} pass, and {stops} stop");
}

#[test]
fn an_overlay_stops_only_a_change_in_stages() {
    for tool in TOOLS {
        let mut site = Site::new(tool);
        let overlay = json!({ "spec": { "template": { "spec": { "nodeSelector": { "zone": "a" } } } } });
        let sets = site.lab.manifests("old");
        let sets = sets.iter().filter(|object| object["kind"] == "StatefulSet");
        site.apply(&Vec::from_iter(sets.map(|set| merged(set, &overlay))));
        site.world.settle();
        let before = site.specs();
        assert_eq!(site.run("plain", End::Never).code, Some(0));
        site.stops("upgrade", &["risk[unexpected-state]: statefulset.apps/orders-kafka", "overlays", "nodeSelector"]);
        assert_eq!(site.specs(), before);
    }
}

#[test]
fn an_overlay_that_has_moved_into_patches_is_no_unexpected_state() {
    let mut site = Site::empty("argocd");
    site.amend("rolled", "old", &json!({ "gitops": { "runner": { "alwaysRoll": true } } }));
    site.syncs("rolled", &[]);
    let overlay = json!({ "spec": { "template": { "spec": { "nodeSelector": { "zone": "a" } } } } });
    let manifests = site.lab.manifests("rolled");
    let brokers =
        manifests.iter().find(|set| set["kind"] == "StatefulSet" && set["metadata"]["name"] == "orders-kafka");
    site.apply(&[merged(brokers.unwrap(), &overlay)]);
    site.world.settle();

    let patch = json!({ "target": { "kind": "StatefulSet", "component": "kafka" }, "merge": overlay });
    site.amend("patched", "rolled", &json!({ "patches": [patch] }));
    let said = site.syncs("patched", &[]).said;
    assert!(!said.contains("  stopping ") && said.matches(" in namespace ").count() == 1, "{said}");
}

#[test]
fn another_version_stops_only_a_change_in_stages() {
    let mut site = Site::new("flux");
    let before = site.specs();
    for (commit, code) in [("plain", 0), ("upgrade", 1)] {
        let line = site.start(commit);
        let parcel = site.world.objects.get_mut(&"configmap/orders-runner".parse().unwrap()).unwrap();
        parcel["data"]["version"] = "9.0.0".into();
        site.lab.ends(&mut site.world, &line, code, &["cpgen 9.0.0 has rendered", "gitops.runner.image"]);
    }
    assert_eq!(site.specs(), before);
}

#[test]
fn the_runner_renders_what_the_commit_has_rendered() {
    let lab = Lab::new(&[]);
    lab.folder.write("own/extra.yaml", "{ apiVersion: example.com/v1, kind: Policy, metadata: { name: own } }");
    for profile in profiles() {
        let flags = format!(
            "-f {} -n streaming --templates own --set gitops.runner.tool=flux,gitops.runner.image={IMAGE},kafka.scaleGuard.enabled=true",
            project(&format!("values/{profile}.yaml")).display()
        );
        let list: Value = lab.cpgen(&format!("render {flags} -o json")).parse().unwrap();
        let manifests = list["items"].as_array().unwrap();
        let mut world = World::bare();
        world.apply_all(
            &Vec::from_iter(manifests.iter().filter(|object| is_runner(object)).cloned()),
            Manager::ClientSide,
        );
        let rules = world.of_kind("Role").next().unwrap()["rules"].to_string();
        assert!(rules.contains(r#""resources":["policies"]"#) && !rules.contains("admission"), "{rules}");
        let arguments = &world.of_kind("Job").next().unwrap()["spec"]["template"]["spec"]["containers"][0]["args"];
        let line = Vec::from_iter(arguments.as_array().unwrap()[2..].iter().map(|word| text(word, ""))).join(" ");
        let said = lab.ends(&mut world, &line, 0, &["no stages"]).said;
        assert!(!said.contains("warning"), "{profile}: {said}");
    }
}

#[test]
fn an_image_needs_a_tag_or_a_digest() {
    let lab = Lab::new(&[("old", json!({ "namespace": null }))]);
    let digest = format!("cpgen@sha256:{}", "0".repeat(64));
    for (image, code) in [(IMAGE, 0), (&digest, 0), ("example.com:5000/cpgen", 2), ("https://example.com/cpgen:1", 2)] {
        let flag = format!("gitops.runner.tool=argocd,gitops.runner.image={image}");
        let run = lab.folder.run(&["render", "-f", "old.yaml", "--set", &flag]);
        assert_eq!(
            (run.code, run.stdout.matches("hook: PreSync").count()),
            (code, if code == 0 { 5 } else { 0 }),
            "{}",
            run.stderr
        );
    }
}

#[test]
fn flux_gets_a_folder_of_its_own_and_apply_leaves_the_runner_alone() {
    let mut site = Site::new("flux");
    site.lab.cpgen("render -f old.yaml --output-dir out");
    assert!(!site.lab.folder.read("out/kustomization.yaml").contains("runner"));
    assert!(site.lab.folder.read("out/runner/kustomization.yaml").contains("- job.yaml"));
    for line in ["out", "-f plain.yaml"] {
        let said = site.lab.ends(&mut site.world, &format!("{line} --accept other-owner"), 0, &[]).said;
        assert!(!said.contains("runner"), "{said}");
        assert_eq!(
            site.world.objects.values().filter(|object| is_runner(object) && object["kind"] != "Pod").count(),
            5
        );
    }
}

#[test]
fn large_values_reach_the_runner_in_several_config_maps() {
    let mut site = Site::new("flux");
    let own =
        json!({ "gitops": { "runner": { "timeoutSeconds": 7200, "resources": { "limits": { "memory": "64Mi" } } } } });
    site.amend("large", "upgrade", &merged(&super::size::bulk(), &own));
    let line = site.start("large");
    assert!(line.contains("--timeout 7200s"), "{line}");
    let job = site.world.of_kind("Job").find(|job| is_runner(job)).unwrap();
    assert_eq!(job["spec"]["template"]["spec"]["containers"][0]["resources"]["limits"]["memory"], "64Mi");
    let mut mixed = site.world.clone();
    mixed.edit("configmap/orders-runner-2", |map| map["data"]["id"] = "later".into());
    site.lab.ends(&mut mixed, &line, 1, &["orders-runner-2 is gone or belongs to another commit"]);
    site.syncs("large", &["new-brokers", "complete"]);
}

#[test]
fn without_the_running_values_only_a_plain_commit_passes() {
    let mut site = Site::new("flux");
    site.world.objects.retain(|name, _| name.name != "orders-rendered-values");
    site.stops("fewer", &["the runner does not know the values that run"]);
    site.syncs("plain", &["no stages"]);
}
