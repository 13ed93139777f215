//! The takeover of a release of cp-helm-charts, and its rollback.

use serde_json::{Value, json};

use super::histories::killed_everywhere;
use super::lab::{Lab, platform_objects};
use crate::support::binary::project;
use crate::support::memory::{End, Event, Manager, Repeated, World, text};
use crate::support::sweep;

const ZOOKEEPER: &str = "statefulset.apps/rel-cp-zookeeper";
const BROKERS: &str = "statefulset.apps/rel-cp-kafka";

/// Returns what the chart renders with its defaults.
fn manifest() -> String {
    std::fs::read_to_string(project("tests/import/chart/default.yaml"))
        .unwrap()
        .replace("headless.kafka", "headless.streaming")
}

fn objects() -> Vec<Value> {
    let served = manifest().replace("policy/v1beta1", "policy/v1");
    served.split("\n---\n").filter_map(|one| serde_yaml::from_str(one).ok()).filter(Value::is_object).collect()
}

/// Returns the imported values, and `helm get manifest` as `release.yaml`.
fn lab() -> Lab {
    let lab = Lab::new(&[]);
    lab.folder.write("chart.yaml", "{}");
    lab.folder.write("values.yaml", lab.cpgen("import cp-helm-charts chart.yaml --release rel -n streaming"));
    lab.folder.write("release.yaml", manifest());
    lab
}

fn release() -> (Lab, World) {
    let (lab, mut world) = (lab(), World::answering().unrestricted());
    world.apply_all(&objects(), Manager::Update("helm"));
    world.settle();
    lab.cpgen("plan takeover release.yaml -f values.yaml");
    (lab, world)
}

fn claims(world: &World) -> Vec<&Value> {
    world.of_kind("PersistentVolumeClaim").map(|pvc| &pvc["metadata"]["uid"]).collect()
}

#[track_caller]
fn assert_is_release(world: &World, story: &str) {
    for object in objects() {
        let live = &world.objects[&cpgen::cluster::ObjectRef::of(&object)];
        let object = world.admission.mutated(object);
        assert_eq!([&live["spec"], &live["data"]], [&object["spec"], &object["data"]], "{story}");
        let managers =
            Vec::from_iter(live["metadata"]["managedFields"].as_array().unwrap().iter().map(|entry| &entry["manager"]));
        assert_eq!(managers, ["helm"], "{}\n{story}", live["metadata"]["name"]);
    }
    assert_eq!(platform_objects(world).count(), 0, "{story}");
    let mut pods = world.of_kind("Pod").chain(world.of_kind("PersistentVolumeClaim"));
    assert!(pods.all(|pod| pod["metadata"]["labels"]["cpgen.dev/platform"].is_null()), "{story}");
}

#[test]
fn a_killed_takeover_goes_on() {
    let (lab, world) = release();
    let end = killed_everywhere(&lab, &world, "plan", &[], "values");
    assert!(end.get("configmap/rel-cp-kafka-jmx-configmap").is_none());
    assert_eq!(claims(&end), claims(&world));
}

#[test]
fn a_second_takeover_in_the_middle_loses_nothing() {
    let (lab, start) = release();
    let command = lab.command("plan --yes");
    for moment in (1..start.clone().run_with(&*command, End::Never).moments.len()).step_by(sweep::pick(661, 331, 13)) {
        let mut world = start.clone();
        let first = world.run_disturbed(&command, moment, Event::SecondRun(Repeated::new(command.clone()))).said;
        let said = first + &lab.ends(&mut world, "plan", 0, &[]).said;
        lab.assert_complete(&world, "values", &said);
        assert_eq!(claims(&world), claims(&start), "{said}");
    }
}

#[test]
fn the_objects_of_the_chart_go_unless_a_pod_uses_them() {
    let (lab, mut world) = release();
    let off = json!({ "enabled": false });
    let volume = json!({ "own": { "configMap": { "name": "rel-cp-kafka-jmx-configmap" } } });
    lab.folder.write(
        "less.yaml",
        json!({ "ksql": off, "kafka": { "volumes": volume }, "zookeeper": { "disruptionBudget": off } }).to_string(),
    );
    lab.cpgen("plan takeover release.yaml -f values.yaml -f less.yaml");
    lab.ends(&mut world, "plan", 0, &["complete"]);
    for (name, stays) in [
        ("configmap/rel-cp-ksql-server-jmx-configmap", true),
        ("configmap/rel-cp-kafka-jmx-configmap", true),
        ("configmap/rel-cp-zookeeper-jmx-configmap", false),
        ("poddisruptionbudget.policy/rel-cp-zookeeper-pdb", false),
    ] {
        assert_eq!(world.get(name).is_some(), stays, "{name}");
    }
}

#[test]
fn a_job_asks_kafka_before_each_broker() {
    let (lab, mut world) = release();
    world.trail.clear();
    lab.ends(&mut world, "plan", 0, &["complete"]);
    let stopped = &world.kafka.as_ref().unwrap().stopped;
    let nodes = Vec::from_iter(stopped.iter().filter(|pod| pod.len() <= "rel-cp-zookeeper-0".len()));
    let expected =
        ["zookeeper", "kafka"].map(|set| [0, 1, 2].map(|ordinal| format!("rel-cp-{set}-{ordinal}"))).concat();
    assert_eq!(nodes, Vec::from_iter(&expected));
    // One before anything changes, and one at the end.
    assert_eq!(world.jobs_started, 5);
}

#[test]
fn a_server_of_zookeeper_waits_for_the_others() {
    let (lab, mut world) = release();
    let mut without_exec = world.clone();
    without_exec.forbidden = &["pods/exec"];
    lab.ends(&mut without_exec, "plan", 1, &["you may not use pods/exec", "--accept unchecked-stop"]);
    assert!(!without_exec.kafka.as_ref().unwrap().stopped.iter().any(|pod| pod.starts_with("rel-cp-zookeeper")));
    lab.ends(&mut without_exec, "plan --accept unchecked-stop", 0, &["risk[unchecked-stop]", "complete"]);
    world.kafka.as_mut().unwrap().outside_quorum = Some("rel-cp-zookeeper-2");
    lab.ends(&mut world, "plan", 1, &["rel-cp-zookeeper-2 is not in the quorum", "no progress"]);
    let stopped = world.kafka.unwrap().stopped;
    assert_eq!(
        Vec::from_iter(stopped.iter().filter(|pod| pod.starts_with("rel-cp-zookeeper"))),
        ["rel-cp-zookeeper-2"]
    );
}

#[test]
fn the_rollback_replaces_two_brokers_that_are_down() {
    let (lab, mut world) = release();
    lab.interrupt(&mut world, "plan", "stopping rel-cp-kafka-2");
    world.settle();
    for pod in ["pod/rel-cp-kafka-0", "pod/rel-cp-kafka-1"] {
        world.edit(pod, |pod| pod["status"] = serde_json::json!({ "phase": "Pending" }));
    }
    lab.ends(&mut world, "plan --rollback", 0, &["statefulset/rel-cp-kafka: 3 of 3 replaced", "complete"]);
}

#[test]
fn the_rollback_works_from_any_point_and_the_plan_runs_again() {
    let (lab, start) = release();
    let writes = lab.ends(&mut start.clone(), "plan", 0, &[]).writes;
    for (forward, back) in
        (12..writes).step_by(sweep::pick(199, 67, 5)).chain([usize::MAX]).zip([3, 9, 20, 40].into_iter().cycle())
    {
        let mut world = start.clone();
        lab.run(&mut world, "plan", End::AfterWrites(forward));
        if lab.run(&mut world, "plan --rollback", End::AfterWrites(back)).code.is_some() {
            continue;
        }
        let said = lab.ends(&mut world, "plan --rollback", 0, &["complete"]).said;
        assert_is_release(&world, &format!("killed after {forward} and {back} writes\n{said}"));
        if forward == usize::MAX {
            let said = lab.ends(&mut world, "plan", 0, &["complete"]).said;
            lab.assert_complete(&world, "values", &said);
        }
    }
}

#[test]
fn a_broker_that_crashes_does_not_block_the_rollback() {
    let (lab, mut world) = release();
    lab.cpgen("plan takeover release.yaml -f values.yaml --set-string kafka.podAnnotations.crash=yes");
    lab.ends(&mut world, "plan", 1, &["no progress"]);
    let said = lab.ends(&mut world, "plan --rollback", 0, &["complete"]).said;
    assert_is_release(&world, &said);
    // The pods of the chart are no faults.
    assert!(!said.contains("no leader") && !said.contains("leads to no pod"), "{said}");
}

#[test]
fn a_release_that_has_changed_since_the_plan_stops_it() {
    let (lab, start) = release();
    let changes: [fn(&mut Value); 3] = [
        |broker| broker["env"][4]["value"] = "-Xmx4G".into(),
        |broker| broker["volumeMounts"][0]["mountPath"] = "/other".into(),
        |broker| broker["command"] = json!(["sh", "-c", "export KAFKA_BROKER_ID=7"]),
    ];
    for change in changes {
        let mut world = start.clone();
        world.edit(BROKERS, |set| change(&mut set["spec"]["template"]["spec"]["containers"][1]));
        assert_eq!(lab.ends(&mut world, "plan", 1, &["rel-cp-kafka has changed since the plan has read it"]).writes, 0);
    }
}

#[test]
fn live_objects_give_the_same_plan() {
    let (lab, mut world) = release();
    let live = world.objects.values().filter(|object| text(object, "/metadata/labels/release") == "rel");
    lab.folder.write("live.json", json!({ "kind": "List", "items": Vec::from_iter(live) }).to_string());
    lab.cpgen("plan takeover live.json -f values.yaml --output-dir live");
    let saved = lab.folder.read("live/rollback-release/release/statefulset-rel-cp-kafka.yaml");
    assert!(!saved.contains("uid") && !saved.contains("status:") && !saved.contains("managedFields"), "{saved}");
    lab.ends(&mut world, "live", 0, &["complete"]);

    lab.folder.write("late.json", world.get(ZOOKEEPER).unwrap().to_string());
    let late = lab.folder.run(&["plan", "takeover", "late.json", "-f", "values.yaml"]);
    assert!(late.code == 2 && late.stderr.contains("cpgen has already changed objects"), "{}", late.stderr);
}

#[test]
fn values_that_would_not_find_the_data_get_no_plan() {
    let lab = lab();
    for (setting, reason) in [
        ("naming.release=other", "has nothing of this name"),
        ("platform.version=7.9.11", "it runs version 6.1, and the values have 7.9"),
        ("kafka.replicas=4", "`replicas` is not as the release has it"),
        ("kafka.storage.datadir-0.size=9Gi", "volumeClaimTemplates"),
        ("kafka.podSecurityContext.fsGroupChangePolicy=OnRootMismatch", "may not get the files"),
        ("zookeeper.podSecurityContext.fsGroupChangePolicy=OnRootMismatch", "may not get the files"),
    ] {
        let run = lab.folder.run(&["plan", "takeover", "release.yaml", "-f", "values.yaml", "--set", setting]);
        assert!(run.code == 2 && run.stderr.contains(reason) && !lab.folder.has("plan"), "{setting}: {}", run.stderr);
    }
    lab.folder.write("old.yaml", manifest().replace(":6.1.0", ":5.5.0"));
    let run = lab.folder.run(&["plan", "takeover", "old.yaml", "-f", "values.yaml"]);
    assert!(run.code == 2 && run.stderr.contains("first upgrade the release to 6.1"), "{}", run.stderr);
}

#[test]
fn a_password_of_the_release_reaches_no_file() {
    let lab = lab();
    let with_password = "{name: KAFKA_SSL_KEY_PASSWORD, value: hunter22}\n        - {name: KAFKA_LOG_DIRS";
    lab.folder.write("release.yaml", manifest().replace("{name: KAFKA_LOG_DIRS", with_password));
    lab.cpgen("plan takeover release.yaml -f values.yaml");
    assert!(lab.folder.read("plan/01-take-over/README.md").contains("has a password, so the plan keeps no copy"));
    let found =
        std::process::Command::new("grep").args(["-r", "hunter22"]).arg(lab.folder.0.join("plan")).output().unwrap();
    assert_eq!(found.status.code(), Some(1));
}

#[test]
fn a_release_of_only_connect_needs_no_job() {
    let lab = lab();
    lab.folder.write("chart.yaml", "kafka: { bootstrapServers: 'PLAINTEXT://elsewhere:9092' }\ncp-schema-registry: { url: 'http://registry:8081' }");
    lab.folder.write(
        "values.yaml",
        lab.cpgen("import cp-helm-charts chart.yaml --component cp-kafka-connect --release rel -n streaming"),
    );
    let mut own = objects();
    own.retain(|object| text(object, "/metadata/name").starts_with("rel-cp-kafka-connect"));
    let elsewhere = json!({ "kind": "List", "items": own }).to_string().replace("rel-cp-kafka-headless", "elsewhere");
    let elsewhere = elsewhere.replace("rel-cp-schema-registry", "registry");
    lab.folder.write("release.yaml", &elsewhere);
    lab.cpgen("plan takeover release.yaml -f values.yaml");
    let mut world = World::default().unrestricted();
    world.apply_all(elsewhere.parse::<Value>().unwrap()["items"].as_array().unwrap(), Manager::Update("helm"));
    let said = lab.ends(&mut world, "plan", 0, &["complete"]).said;
    lab.assert_complete(&world, "values", &said);
    assert_eq!(world.jobs_started, 0);
}

#[test]
fn its_pvcs_stay_known_and_no_other_is_taken_by_its_name() {
    let (lab, mut world) = release();
    let namesake = json!({ "name": "datadir-0-rel-cp-kafka-7", "labels": { "team": "other" } });
    world.store(json!({ "apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": namesake }));
    lab.ends(&mut world, "plan", 0, &["complete"]);
    let purge = "uninstall rel --delete-pvcs --accept delete-pvc";
    let is_purged = |world: &World| {
        world.of_kind("PersistentVolumeClaim").map(|pvc| &pvc["metadata"]["name"]).eq([&namesake["name"]])
    };

    // As after a migration to KRaft.
    let mut migrated = world.clone();
    migrated.remove(&ZOOKEEPER.parse().unwrap(), cpgen::cluster::Cascade::Background);
    lab.ends(
        &mut migrated,
        purge,
        0,
        &["datalogdir-rel-cp-zookeeper-2", "are the platform's: datadir-0-rel-cp-kafka-7"],
    );
    assert!(is_purged(&migrated));

    // As after a takeover with kubectl or an older cpgen.
    for pvc in world.objects.values_mut().filter(|object| object["kind"] == "PersistentVolumeClaim") {
        pvc["metadata"]["labels"].as_object_mut().unwrap().retain(|key, _| !key.contains('/'));
    }
    lab.ends(&mut world, "uninstall rel", 0, &["these PVCs stay"]);
    lab.ends(
        &mut world,
        "-f values.yaml --set zookeeper.replicas=1",
        1,
        &["orphaned-pvc", "datadir-rel-cp-zookeeper-2"],
    );
    lab.ends(&mut world, purge, 0, &["datadir-0-rel-cp-kafka-2"]);
    assert!(is_purged(&world));
}

#[test]
fn a_kept_object_stays_and_the_rollback_shows_its_restarts_first() {
    const KEPT: &str = "configmap/rel-cp-kafka-jmx-configmap";
    let (lab, mut world) = release();
    world.edit(KEPT, |map| map["metadata"]["annotations"]["helm.sh/resource-policy"] = "keep".into());
    lab.ends(&mut world, "plan", 0, &["  delete: configmap/", &format!("not to be deleted: {KEPT}")]);
    assert!(world.get(KEPT).is_some());
    lab.ends(&mut world, "plan --rollback --dry-run", 0, &["01-take-over to rollback-pods", "rel-cp-kafka (3 pods"]);

    let warning = lab.folder.run(&["render", "-f", "values.yaml"]).stderr;
    assert!(warning.contains("remove kafka.rollGate.giveUpAfterSeconds and kafka.rollout.podManagement"), "{warning}");
    let strict = "--set kafka.rollGate.giveUpAfterSeconds=null,kafka.rollout.podManagement=Parallel";
    lab.ends(&mut world, &format!("-f values.yaml {strict}"), 0, &["complete"]);
}

#[test]
fn zookeeper_is_held_by_default_and_no_job_needs_a_licence() {
    let lab = lab();
    let values = lab.folder.read("values.yaml");
    assert!(values.contains("  metadata: zookeeper"));
    lab.folder.write("values.yaml", values.replace("  metadata: zookeeper", "  #"));
    lab.cpgen("plan takeover release.yaml -f values.yaml");
    assert!(lab.folder.read("plan/01-take-over/zookeeper/statefulset.yaml").contains("OnDelete"));
    for file in lab.folder.files() {
        assert!(!lab.folder.read(&file).contains("/cp-server:"), "{file}");
    }
}

#[test]
fn the_case_and_the_parts_of_a_principal_count() {
    let lab = lab();
    let authorizer = "kafka.security.authorizer.AclAuthorizer";
    let variables = format!(
        "{{name: KAFKA_SUPER_USERS, value: 'User:CN=a,O=b;User:ANONYMOUS'}}\n        \
         - {{name: KAFKA_AUTHORIZER_CLASS_NAME, value: {authorizer}}}\n        - {{name: KAFKA_LOG_DIRS"
    );
    lab.folder.write("release.yaml", manifest().replace("{name: KAFKA_LOG_DIRS", &variables));
    for (users, is_changed) in [
        ("User:ANONYMOUS; User:CN=a,O=b", false),
        ("User:CN=A,O=b;User:ANONYMOUS", true),
        ("User:CN=a;User:ANONYMOUS,O=b", true),
    ] {
        let config = json!({ "authorizer.class.name": authorizer, "super.users": users, "allow.everyone.if.no.acl.found": true });
        lab.folder.write("acls.yaml", json!({ "kafka": { "config": config } }).to_string());
        lab.cpgen("plan takeover release.yaml -f values.yaml -f acls.yaml");
        assert_eq!(lab.folder.read("plan/plan.json").contains("`super.users` is "), is_changed, "{users}");
    }
}

#[test]
fn a_pvc_stays_if_the_chart_or_another_pod_uses_it() {
    let (lab, mut world) = release();
    lab.ends(&mut world, "plan", 0, &["complete"]);
    let (purge, before) = ("uninstall rel --delete-pvcs --accept delete-pvc", claims(&world).len());

    let mut copying = world.clone();
    let volume = json!({ "name": "data", "persistentVolumeClaim": { "claimName": "datadir-0-rel-cp-kafka-1" } });
    copying.store(
        json!({ "apiVersion": "v1", "kind": "Pod", "metadata": { "name": "copy" }, "spec": { "volumes": [volume] } }),
    );
    lab.ends(&mut copying, purge, 0, &["these PVCs stay: datadir-0-rel-cp-kafka-1\n", "in use by: pod/copy"]);
    assert_eq!(claims(&copying).len(), 1);

    // A rollback by hand leaves the platform's label on the PVCs.
    let sets = Vec::from_iter(objects().into_iter().filter(|object| object["kind"] == "StatefulSet"));
    for set in &sets {
        world.remove(&cpgen::cluster::ObjectRef::of(set), cpgen::cluster::Cascade::Orphan);
    }
    world.apply_all(&sets, Manager::Update("helm"));
    world.settle();
    lab.ends(&mut world, purge, 0, &["in use by: statefulset.apps/rel-cp-kafka"]);
    assert_eq!(claims(&world).len(), before);
}
