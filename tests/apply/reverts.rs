//! The runner with `alwaysRoll`: it rolls every commit, and gives way to a revert.

use serde::Deserialize;
use serde_json::{Value, json};

use super::lab::start_pod;
use super::syncing::{IMAGE, Site, TOOLS, acceptance, is_runner};
use crate::support::binary::project;
use crate::support::memory::truth::Truth;
use crate::support::memory::{End, text};
use crate::support::platform::merged;
use crate::support::recorded;
use crate::support::sweep;

/// Syncs the commit `base`, which sets the key.
fn site(tool: &'static str) -> Site {
    let mut site = Site::new(tool);
    let values = json!({ "gitops": { "runner": { "alwaysRoll": true } }, "topics": { "orders": {} }, "restProxy": { "enabled": true } });
    site.amend("base", "old", &values);
    site.syncs("base", &["no stages"]);
    let mut truth = Truth::of_pods(&site.world);
    truth.add_partition("orders", &[1, 2, 3], 2);
    site.world.truth = Some(truth);
    site.world.settle();
    site
}

fn with_fault(fault: &str) -> Value {
    json!({ "kafka": { "podAnnotations": { "fault": fault } } })
}

/// Returns the seconds after which the runner has stopped with these words.
#[track_caller]
fn seconds_to_stop(site: &mut Site, commit: &str, words: &str) -> u64 {
    let outcome = site.run(commit, End::Never);
    assert!(outcome.code == Some(1) && outcome.said.contains(words), "{}", outcome.said);
    outcome.time.as_secs()
}

#[test]
fn only_the_key_adds_the_roll_and_the_right_to_evict_and_takes_the_hook_out_of_the_last_wave() {
    for tool in TOOLS {
        let mut site = site(tool);
        site.amend("restart", "base", &with_fault("none"));
        site.syncs("restart", &["4 of 4 updated"]);
        assert_eq!(site.syncs("restart", &["no stages"]).writes, 0);
        for (commit, has_key) in [("plain", false), ("base", true)] {
            let manifests = site.lab.manifests(commit);
            assert_eq!(json!(*manifests).to_string().contains("\"pods/eviction\""), has_key);
            let job = manifests.iter().find(|object| object["kind"] == "Job" && !is_runner(object)).unwrap();
            // Self-heal would run an expired Job again.
            let marks =
                [&job["metadata"]["annotations"]["argocd.argoproj.io/hook"], &job["spec"]["ttlSecondsAfterFinished"]];
            assert_eq!(marks.map(Value::is_null), [has_key && tool == "argocd"; 2]);
        }
    }
}

#[test]
fn it_gives_up_early_only_on_a_pod_that_crashes_and_the_revert_replaces_only_that_pod() {
    let mut site = site("argocd");
    let cases = [
        ("crashing", "keeps failing", 0..120),
        ("pending", "no progress", 600..900),
        ("starting", "no progress", 600..900),
    ];
    for (fault, words, seconds) in cases.into_iter().take(sweep::pick(2, 2, 3)) {
        site.amend(fault, "base", &with_fault(fault));
        // Argo CD tries again.
        for _ in 0..2 {
            assert!(seconds.contains(&seconds_to_stop(&mut site, fault, words)), "{fault}");
        }
        site.syncs("base", &[]);
        assert_eq!(std::mem::take(&mut site.world.truth().stopped), ["orders-kafka-3"; 2]);
    }
    site.amend("recovering", "base", &with_fault("recovering"));
    assert!(seconds_to_stop(&mut site, "recovering", "Do not sync single resources") >= 600);
    seconds_to_stop(&mut site, "base", "stalled-recovery-");
    assert_eq!(site.world.truth().harms, []);
}

#[test]
fn it_gives_up_on_a_new_pod_of_a_client_but_not_on_an_old_or_a_slow_one() {
    let (old, new) = ("2020-01-01T00:00:00Z", "2030-01-01T00:00:00Z");
    let (paused, running) = (json!({ "waiting": { "reason": "CrashLoopBackOff" } }), json!({ "running": {} }));
    let mut site = site("flux");
    site.amend("restart", "base", &with_fault("none"));
    start_pod(&mut site.world, "orders-rest-proxy");
    let start = site.world.clone();
    for (created, state, restarts, exit_code, code) in [
        (new, &paused, 2, 1, 1),
        (new, &paused, 1, 1, 0),
        (new, &running, 3, 1, 0),
        (new, &paused, 2, 143, 0),
        (old, &paused, 2, 1, 0),
    ] {
        site.world = start.clone();
        site.world.edit("pod/orders-rest-proxy-a", |pod| {
            let last = json!({ "terminated": { "exitCode": exit_code } });
            pod["metadata"]["creationTimestamp"] = created.into();
            pod["status"] =
                json!({ "containerStatuses": [{ "state": state, "restartCount": restarts, "lastState": last }] });
        });
        let outcome = site.run("restart", End::Never);
        let gives_up = outcome.said.contains("a new pod of orders-rest-proxy keeps failing");
        assert_eq!((outcome.code, gives_up), (Some(code), code == 1), "{}", outcome.said);
    }
}

#[test]
fn it_rolls_out_the_files_of_another_cpgen_but_undoes_no_overlay() {
    let files = json!({ "metadata": { "annotations": { "cpgen.dev/config-checksum": "earlier" } } });
    let overlay = json!({ "spec": { "nodeSelector": { "zone": "a" } } });
    let mut site = site("flux");
    let start = site.world.clone();
    let spec = json!({ "spec": { "terminationGracePeriodSeconds": 301 } });
    for (template, file, code, words) in [
        (&files, "start.sh", 0, "4 of 4 updated"),
        (&files, "server.properties", 1, "risk[unexpected-state]"),
        (&merged(&files, &overlay), "start.sh", 1, "risk[unexpected-state]"),
        (&spec, "start.sh", 1, "risk[unexpected-state]"),
        (&overlay, "start.sh", 1, "risk[unexpected-state]"),
    ] {
        site.world = start.clone();
        let earlier = |object: &Value| match (text(object, "/kind"), text(object, "/metadata/name")) {
            ("StatefulSet", "orders-kafka") => Some(merged(object, &json!({ "spec": { "template": template } }))),
            ("ConfigMap", "orders-kafka-config") => Some(merged(
                object,
                &json!({ "data": { file: format!("{}earlier=1\n", text(&object["data"][file], "")) } }),
            )),
            _ => None,
        };
        site.apply(&Vec::from_iter(site.lab.manifests("base").iter().filter_map(earlier)));
        site.world.settle();
        let line = site.start("base");
        let said = site.lab.ends(&mut site.world, &line, code, &[words]).said;
        if *template == spec {
            site.amend("accepted", "base", &acceptance(&said));
            site.syncs("accepted", &["4 of 4 updated"]);
        }
    }
}

#[test]
fn each_broker_stops_once_although_runners_are_killed_and_overtaken() {
    for tool in sweep::one_or_all("argocd", TOOLS) {
        let mut site = site(tool);
        site.amend("restart", "base", &with_fault("none"));
        site.amend("later", "restart", &json!({ "topics": { "refunds": {} } }));
        let older = site.start("restart");
        site.interrupt("restart", "1 of 4 updated");
        site.start("later");
        assert_eq!(site.lab.ends(&mut site.world, &older, 1, &["another commit"]).writes, 0);
        let kills = (1..)
            .take_while(|round| site.run("later", End::AfterWrites(sweep::pick(7, 7, 4) * round)).code.is_none())
            .count();
        site.syncs("later", &[]);
        let truth = site.world.truth();
        assert!(kills > 1 && truth.harms.is_empty() && truth.stopped.len() == 4, "{kills}: {:?}", truth.stopped);
    }
}

#[test]
fn one_commit_gives_a_platform_of_0_5_this_version_and_both_keys() {
    let values = std::fs::read_to_string(project("tests/releases/a1f136af/values/gitops.yaml")).unwrap();
    let values = values.replace("released", "streaming");
    let manifests = recorded::manifests("a1f136af", "gitops").replace("released", "streaming");
    let mut site = Site::empty("argocd");
    site.apply(&Vec::from_iter(
        serde_yaml::Deserializer::from_str(&manifests).map(|one| Value::deserialize(one).unwrap()),
    ));
    site.world.settle();
    site.world.forbidden = &["secret"];
    site.lab.folder.write("released.yaml", serde_yaml::from_str::<Value>(&values).unwrap().to_string());
    let keys = json!({ "gitops": { "runner": { "alwaysRoll": true, "image": IMAGE } }, "kafka": { "rollGate": { "closeBudget": true } } });
    site.amend("keys", "released", &keys);
    // This version renders more than its programs differently.
    let line = site.stops("keys", &["risk[unexpected-state]"]);
    site.amend("accepted", "keys", &acceptance(&line));
    site.syncs("accepted", &["3 of 3 updated"]);
}

#[test]
fn a_restart_needs_no_acceptance_under_a_tool_and_leaves_no_drift() {
    let mut site = Site::new("argocd");
    let before = site.specs();
    for line in ["restart kafka", "restart kafka --accept other-owner"] {
        site.lab.ends(&mut site.world, line, 0, &["4 of 4 restarted"]);
    }
    assert_eq!(site.specs(), before);
}
