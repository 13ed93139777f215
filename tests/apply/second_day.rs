//! Single histories in the cluster in memory: what `cpgen apply` asks, refuses and says.

use std::io::Write;

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use cpgen::cluster::Cascade;
use serde_json::{Value, json};

use super::histories::release;
use super::lab::{Lab, recommended};
use crate::support::memory::{End, Manager, World};
use crate::support::sweep;

fn kafka(own: Value) -> Value {
    json!({ "kafka": own })
}

fn started(world: &World, job: &str) -> bool {
    world.trail.iter().any(|event| event.starts_with("start") && event.contains(job))
}

/// Removes what the manifests of older versions lack.
pub fn without_carried_values(world: &mut World) {
    assert!(world.remove(&"configmap/orders-rendered-values".parse().unwrap(), Cascade::Background));
}

#[test]
fn the_metadata_job_needs_its_name_whoever_has_applied_the_platform() {
    let topic = json!({ "topics": { "a": {} } });
    let newest = json!({ "kraft": { "metadataVersion": "newest" } });
    let lab = Lab::new(&[("old", json!({})), ("topic", topic), ("newest", newest)]);
    lab.cpgen("render -f newest.yaml --output-dir rendered");
    let mut mixed = lab.installed("old");
    mixed.apply_all(&lab.manifests("topic"), Manager::ClientSide);
    let mut older = lab.running("old", Manager::ClientSide);
    without_carried_values(&mut older);
    for mut world in [mixed, older] {
        for line in ["-f newest.yaml", "-f newest.yaml --accept unstaged", "rendered --accept unstaged"] {
            let line = format!("{line} --accept entry-removed,topic-removed");
            lab.ends(&mut world, &line, 1, &["risk[metadata]", "point of no return"]);
            assert!(!started(&world, "metadata"));
        }
        lab.ends(&mut world, "-f newest.yaml --accept unstaged,metadata,entry-removed,topic-removed", 0, &["complete"]);
        // The Job expires, and can raise nothing when it runs again.
        world.objects.retain(|name, _| name.kind != "job");
        lab.ends(&mut world, "-f newest.yaml", 0, &["complete"]);
    }
    // The PVCs of a platform that was removed still have the old metadata.
    let mut removed = lab.running("old", Manager::ClientSide);
    removed.objects.retain(|name, _| name.kind == "persistentvolumeclaim");
    lab.ends(&mut removed, "-f newest.yaml", 1, &["risk[metadata]"]);
    lab.installed("newest");
}

#[test]
fn stages_are_planned_from_manifests_or_not_at_all() {
    let four = json!({ "kafka": { "replicas": 4 }, "topics": { "a": {} } });
    let lab =
        Lab::new(&[("three", json!({})), ("four", four), ("noted", kafka(json!({ "podAnnotations": { "a": "b" } })))]);
    let mut world = lab.running("three", Manager::ClientSide);
    let mut older = world.clone();
    lab.ends(&mut world, "-f four.yaml", 0, &["planning from the values in the applied manifests", "01-add-brokers: "]);
    assert!(started(&world, "balance"));
    lab.assert_complete(&world, "four", "");

    let mut scaled = older.clone();
    scaled.objects.get_mut(&"statefulset.apps/orders-kafka".parse().unwrap()).unwrap()["spec"]["replicas"] = 5.into();
    lab.ends(&mut scaled, "-f four.yaml", 1, &["the running nodes differ from the values", "risk[unstaged]"]);

    without_carried_values(&mut older);
    lab.folder.write("newer.yaml", lab.folder.read("four.yaml").replace("8.3.0", "8.3.2"));
    lab.ends(
        &mut older,
        "-f newer.yaml",
        1,
        &["the manifests come from an older cpgen", "risk[unstaged]", "cpgen plan change"],
    );
    lab.cpgen("plan change three.yaml newer.yaml");
    lab.ends(&mut older.clone(), "plan", 0, &["complete"]);
    lab.ends(&mut older, "-f noted.yaml", 0, &["complete"]);
}

#[test]
fn a_stage_waits_for_a_rollout_that_kubectl_has_begun() {
    let of =
        |version, note| json!({ "platform": { "version": version }, "kafka": { "podAnnotations": { "a": note } } });
    let lab = Lab::new(&[("old", of("8.2.0", "1")), ("noted", of("8.2.0", "2")), ("new", of("8.3.0", "2"))]);
    let mut world = lab.running("old", Manager::ClientSide);
    world.trail.clear();
    world.apply_all(&lab.manifests("noted"), Manager::ClientSide);
    lab.ends(&mut world, "-f new.yaml", 0, &["complete"]);
    let place = |begin: &str| world.trail.iter().position(|event| event.starts_with(begin)).unwrap();
    assert!(place("end orders-kafka") < place("start orders-kraft"), "{:#?}", world.trail);
}

#[test]
fn a_rollback_after_an_unchanged_apply_undoes_the_last_change() {
    let note = |text| kafka(json!({ "podAnnotations": { "a": text } }));
    let lab = Lab::new(&[("a", json!({})), ("b", note("b")), ("c", note("c"))]);
    let mut world = lab.installed("a");
    lab.ends(&mut world, "-f a.yaml --rollback", 2, &["there is nothing to roll back"]);
    lab.ends(&mut world, "-f b.yaml", 0, &[]);
    assert_eq!(lab.ends(&mut world, "-f b.yaml", 0, &[]).writes, 0);
    let mut overtaken = world.clone();
    lab.ends(&mut world, "-f b.yaml --rollback", 0, &["rolling back", "complete"]);
    lab.assert_complete(&world, "a", "");
    lab.ends(&mut world, "-f b.yaml --rollback", 1, &["there is nothing to roll back"]);

    overtaken.apply_all(&lab.manifests("c"), Manager::ClientSide);
    lab.ends(
        &mut overtaken,
        "-f b.yaml --rollback",
        2,
        &["the record of the last run is not used", "nothing to roll back"],
    );
}

#[test]
fn a_folder_and_values_are_abandoned_alike() {
    let lab = Lab::new(&[("three", json!({})), ("four", kafka(json!({ "replicas": 4 })))]);
    lab.cpgen("plan change three.yaml four.yaml --output-dir up");
    lab.cpgen("plan change four.yaml three.yaml --output-dir down");
    for first in sweep::sample(["up", "-f four.yaml"], 2, 1) {
        let mut world = lab.installed("three");
        let said = lab.interrupt(&mut world, first, "job/orders-operations-balance");
        assert!(said.contains("interrupted: job.batch/orders-operations-balance") && world.has_moves, "{said}");
        assert_eq!(world.get("configmap/orders-apply").unwrap()["data"]["stage"], "01-add-brokers");
        // That stage has no rollback.
        let refusal = lab.ends(&mut world, "down", 1, &["risk[abandoned-plan]", "cancels its moves"]).said;
        assert_eq!(recommended(&refusal), [first]);
        assert!(!refusal.contains("has the lock"), "{refusal}");
        for (line, end) in [(first, "four"), ("-f three.yaml", "three"), ("down --accept abandoned-plan", "three")] {
            let mut world = world.clone();
            let said = lab.ends(&mut world, line, 0, &["complete"]).said;
            lab.assert_complete(&world, end, &said);
            if end == "three" {
                assert!(started(&world, "cancel") && started(&world, "drain"), "{said}");
                for words in ["cpgen plan rebalance", "they stay: disk0-orders-kafka-3", "stops pods of: orders-kafka"]
                {
                    assert!(said.contains(words), "{said}");
                }
            }
        }
    }
}

#[test]
fn the_values_at_the_start_of_an_unfinished_plan_roll_it_back() {
    let lab = Lab::new(&[("old", json!({ "platform": { "version": "8.2.0" } })), ("new", json!({}))]);
    let mut world = World::answering();
    world.apply_all(&lab.manifests("old"), Manager::ClientSide);
    world.settle();
    lab.interrupt(&mut world, "-f new.yaml", "statefulset/orders-kafka");
    lab.ends(&mut world, "-f old.yaml", 0, &["rolling back 02-new-brokers", "rolling back 01-new-controllers"]);
    lab.assert_complete(&world, "old", "");
}

#[test]
fn repairs_and_rollbacks_work_while_kafka_is_down() {
    let crash = json!({ "podAnnotations": { "crash": "yes" } });
    let four = json!({ "kafka": { "replicas": 4 } });
    let lab = Lab::new(&[("three", json!({})), ("four", four), ("broken", json!({ "kafka": crash, "kraft": crash }))]);
    let mut world = lab.installed("three");
    let texts = ["OOMKilled", "keeps crashing; to go back", "-f broken.yaml --rollback", "no progress"];
    lab.ends(&mut world, "-f broken.yaml", 1, &texts);
    for line in ["-f broken.yaml --rollback", "-f three.yaml"] {
        let mut world = world.clone();
        let said = lab.ends(&mut world, line, 0, &["complete"]).said;
        assert!(said.find("OOMKilled").is_some_and(|health| Some(health) < said.find("\n  change: ")), "{said}");
        lab.assert_complete(&world, "three", &said);
    }

    // The Job that cancels the moves of a drain needs Kafka, so it comes after the repair.
    let mut world = lab.installed("four");
    lab.interrupt(&mut world, "-f three.yaml", "job/orders-operations-drain");
    let mut controller = lab.manifests("broken").to_vec();
    controller.retain(|object| object["kind"] == "StatefulSet" && object["metadata"]["name"] == "orders-kraft");
    world.apply_all(&controller, Manager::ClientSide);
    world.step();
    world.step();
    lab.folder.write("repair.yaml", "kraft: { resources: { limits: { memory: 3Gi } } }");
    lab.ends(&mut world, "-f four.yaml -f repair.yaml", 0, &["cancelling the moves", "complete"]);
    assert!(!world.has_moves);
}

#[test]
fn nothing_is_deleted_before_the_api_server_has_rehearsed_every_object() {
    let larger = kafka(json!({ "storage": { "disk0": { "size": "500Gi" } } }));
    let lab = Lab::new(&[("old", json!({})), ("larger", larger)]);
    let (takeover, chart) = release();
    // The edge of a takeover begins with a Job.
    for (lab, mut world, line, word) in
        [(&lab, lab.installed("old"), "-f larger.yaml", "500Gi"), (&takeover, chart, "plan", "OnDelete")]
    {
        world.refused = Some(word);
        let before = world.clone();
        for line in [format!("{line} --dry-run"), line.to_owned()] {
            lab.ends(&mut world, &line, 3, &["denied by a policy"]);
        }
        assert!(
            before
                .objects
                .iter()
                .all(|(name, old)| world.objects.get(name).is_some_and(|new| new["spec"] == old["spec"]))
        );
    }
}

#[test]
fn a_plan_that_its_first_check_has_stopped_is_not_unfinished() {
    let (lab, mut world) = release();
    let plan: Value = lab.folder.read("plan/plan.json").parse().unwrap();
    world.failing = Some(plan["stages"][0]["actions"][0]["stage"].as_str().unwrap().to_owned().leak());
    lab.ends(&mut world, "plan", 1, &["has failed"]);
    world.failing = None;
    lab.cpgen("plan takeover release.json --output-dir other --set kafka.podAnnotations.a=b");
    lab.ends(&mut world, "other", 0, &["complete"]);
}

#[test]
fn a_dry_run_changes_nothing_and_ctrl_c_frees_the_lock() {
    let lab = Lab::new(&[("old", json!({})), ("new", kafka(json!({ "podAnnotations": { "a": "b" } })))]);
    let mut world = lab.running("old", Manager::ServerSide("somebody"));
    let before = world.objects.clone();
    lab.ends(&mut world, "-f new.yaml --dry-run", 0, &["nothing has been changed"]);
    assert!(lab.interrupt(&mut world, "-f new.yaml", "planning from").contains("this run has changed nothing"));
    assert!(world.objects == before);
    let said = lab.interrupt(&mut world, "-f new.yaml", "updated");
    assert!(said.contains("the roll of statefulset.apps/orders-kafka is held"), "{said}");
    assert_eq!(world.of_kind("Lease").count(), 0);
    assert!(lab.run(&mut world, "-f old.yaml", End::AfterWrites(1)).code.is_none());
    lab.ends(&mut world, "-f old.yaml", 0, &["has the lock", "complete"]);
}

#[test]
fn advice_keeps_the_cluster_the_namespace_and_the_field_manager() {
    let lab = Lab::new(&[("old", json!({ "namespace": null }))]);
    let mut world = lab.installed("old");
    let flags = "--set kafka.podAnnotations.crash=yes --context prod --kubeconfig k --field-manager helm --server-side";
    let own = "-f old.yaml --set kafka.podAnnotations.crash=yes --field-manager helm --server-side -n streaming";
    let advice = format!("`cpgen apply {own} --rollback --context prod --kubeconfig k`");
    lab.ends(&mut world, &format!("-f old.yaml {flags}"), 1, &[&advice]);
    // Other people have other names for the context, and may read the record.
    assert!(world.get("configmap/orders-apply").unwrap()["data"]["resume"].as_str().unwrap().ends_with(&own[3..]));
    lab.ends(
        &mut world,
        "-f old.yaml --set kafka.podAnnotations.crash=yes,kafka.env.DB_PASSWORD=hunter2",
        1,
        &["--set ... -n"],
    );
}

#[test]
fn a_run_that_waits_makes_few_calls() {
    let lab = Lab::new(&[("old", json!({})), ("broken", kafka(json!({ "podAnnotations": { "crash": "yes" } })))]);
    let world = lab.installed("old");
    let [short, long] =
        ["10m", "30m"].map(|limit| lab.ends(&mut world.clone(), &format!("-f broken.yaml --timeout {limit}"), 1, &[]));
    let minutes = (long.time - short.time).as_secs() as usize / 60;
    assert!(
        minutes >= 19 && long.calls - short.calls <= 6 * minutes,
        "{} calls in {minutes} minutes",
        long.calls - short.calls
    );
}

/// Edits the record as JSON.
pub fn edit_record(world: &mut World, edit: impl FnOnce(&mut Value)) {
    let packed =
        &mut world.objects.get_mut(&"configmap/orders-apply".parse().unwrap()).unwrap()["binaryData"]["record"];
    let json = miniz_oxide::inflate::decompress_to_vec(&STANDARD.decode(packed.as_str().unwrap()).unwrap()).unwrap();
    let mut record = serde_json::from_slice(&json).unwrap();
    edit(&mut record);
    *packed = STANDARD.encode(miniz_oxide::deflate::compress_to_vec(record.to_string().as_bytes(), 6)).into();
}

#[test]
fn the_record_of_an_older_version_still_resumes_and_rolls_back() {
    let lab = Lab::new(&[("old", json!({ "platform": { "version": "8.2.0" } })), ("new", json!({}))]);
    let mut world = lab.answering("old");
    lab.interrupt(&mut world, "-f new.yaml", "statefulset/orders-kafka");
    without_carried_values(&mut world);
    edit_record(&mut world, |record| {
        let Value::Object(progress) = &mut record["progress"] else { panic!("{record}") };
        progress.retain(|key, _| ["plan", "origin", "cleansUp", "folder", "state", "hasMoved"].contains(&key.as_str()));
        assert_eq!(progress.len(), 6, "an older version needs these");
        progress["plan"] = "0123456789abcdef".into();
        record.as_object_mut().unwrap().retain(|key, _| ["objects", "values", "progress"].contains(&key.as_str()));
    });
    for (line, end) in [("-f new.yaml", "new"), ("-f new.yaml --rollback", "old")] {
        let mut world = world.clone();
        let said = lab.ends(&mut world, line, 0, &["complete"]).said;
        lab.assert_complete(&world, end, &said);
    }
}

#[test]
fn a_folder_without_the_values_of_its_stages_still_runs() {
    let lab = Lab::new(&[("three", json!({})), ("four", kafka(json!({ "replicas": 4 })))]);
    lab.cpgen("plan change three.yaml four.yaml");
    std::fs::remove_file(lab.folder.0.join("plan/stage-values.json")).unwrap();
    for file in lab.folder.files().iter().filter(|file| file.starts_with("plan/")) {
        let path = lab.folder.0.join(file);
        if file.contains("rendered-values/") {
            std::fs::remove_file(path).unwrap();
        } else if file.contains("/.cpgen") {
            let text = lab.folder.read(file);
            let mut listing = std::fs::File::create(path).unwrap();
            text.lines()
                .filter(|line| !line.contains("rendered-values"))
                .for_each(|line| writeln!(listing, "{line}").unwrap());
        }
    }
    let mut world = lab.running("three", Manager::ClientSide);
    lab.interrupt(&mut world, "plan", "job/orders-operations-balance");
    lab.ends(&mut world, "plan", 0, &["continuing with", "complete"]);
    assert!(world.get("configmap/orders-rendered-values").is_none());
    lab.ends(&mut world, "-f three.yaml", 0, &["01-drain: "]);
}

#[test]
fn a_wait_says_what_holds_up_provisioning() {
    let labels = json!({ "cpgen.dev/platform": "orders", "app.kubernetes.io/name": "provisioning" });
    // Jobs in memory have no pods, and this one never ends.
    let spec = json!({ "parallelism": 0, "activeDeadlineSeconds": null, "manualSelector": true, "selector": { "matchLabels": labels } });
    let patch = json!({ "target": { "kind": "Job" }, "merge": { "spec": spec } });
    let lab = Lab::new(&[("bare", json!({})), ("topic", json!({ "topics": { "a": {} }, "patches": [patch] }))]);
    let mut world = lab.installed("bare");
    let status = json!({ "phase": "Running", "conditions": [{ "type": "Ready", "status": "True" }] });
    world.store(
        json!({ "apiVersion": "v1", "kind": "Pod", "metadata": { "name": "job", "labels": labels }, "status": status }),
    );
    world.log = "connector b waits: no worker runs it yet\ntopic a: created\n";
    lab.interrupt(&mut world, "-f topic.yaml", "job: its log says: connector b waits");
}

#[test]
fn a_wait_prints_each_line_of_each_pod_of_a_job_once() {
    let lab = Lab::new(&[("three", json!({})), ("four", json!({ "kafka": { "replicas": 4 } }))]);
    let mut world = lab.installed("three");
    world.retried = Some("balance");
    // The second run finds a Job that has several pods already.
    let mut interrupted = world.clone();
    lab.interrupt(&mut interrupted, "-f four.yaml", "third pod works");
    let lines = ["first pod starts", "first pod fails", "second pod fails", "third pod works"];
    for mut world in [world, interrupted] {
        let said = lab.ends(&mut world, "-f four.yaml", 0, &["complete"]).said;
        assert_eq!(Vec::from_iter(said.lines().map(str::trim).filter(|line| lines.contains(line))), lines, "{said}");
        lab.assert_complete(&world, "four", &said);
    }
}

#[test]
fn a_run_without_a_change_writes_only_its_lock() {
    let lab = Lab::new(&[("old", json!({ "topics": { "a": {} } })), ("new", json!({ "kafka": { "replicas": 4 } }))]);
    let mut world = World::answering();
    for line in ["-f old.yaml", "-f new.yaml --accept topic-removed"] {
        lab.ends(&mut world, line, 0, &["complete"]);
        world.sent.clear();
        let again = lab.ends(&mut world, line, 0, &["complete"]);
        assert!(again.writes == 0 && world.sent.is_empty(), "{line}: {:?}", world.sent);
    }
}

#[test]
fn a_job_that_is_deleted_as_it_ends_keeps_its_result() {
    let lab = Lab::new(&[("old", json!({ "kafka": { "replicas": 4 } })), ("new", json!({ "topics": { "a": {} } }))]);
    let mut world = lab.answering("old");
    world.admission.injects_sidecar = false;
    (world.cleaned_jobs, world.failing) = (Some(Vec::new()), Some("drain"));
    lab.ends(&mut world, "-f new.yaml", 1, &["has failed"]);
    world.failing = None;
    lab.ends(&mut world, "-f new.yaml", 0, &["\ncomplete"]);
    assert!(world.of_kind("Job").next().is_none() && world.get("pod/orders-kafka-3").is_none());
}

#[test]
fn a_text_or_a_zero_that_only_looks_stored_is_applied() {
    let values = |size: &str, spec: Value| {
        let patch = json!({ "target": { "kind": "StatefulSet" }, "merge": { "spec": spec } });
        json!({ "kafka": { "env": { "SIZE": size } }, "patches": [patch] })
    };
    let lab = Lab::new(&[
        ("old", values("1000", json!({}))),
        ("respelled", values("1k", json!({}))),
        ("zero", values("1k", json!({ "revisionHistoryLimit": 0 }))),
    ]);
    let mut world = lab.installed("old");
    for name in ["respelled", "zero"] {
        let said = lab.ends(&mut world, &format!("-f {name}.yaml"), 0, &[]).said;
        lab.assert_complete(&world, name, &said);
    }
}
