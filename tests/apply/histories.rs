//! Whole histories in the cluster in memory.
//!
//! [`killed_everywhere`] runs each kind of plan once without a fault, and then again with a kill after each call that changes something,
//! and after each StatefulSet within a call. A kill after a read leaves the same state, and samples kill less often. [`seeded`] mixes kills with rollbacks, restarts, uninstalls, other values and other
//! programs. In all histories:
//!
//! - no stage is skipped: what has ended before something starts in the run without a fault has also ended before it here;
//! - nothing behind a point of no return starts before the user has accepted its name;
//! - no broker stops with partitions, no pod starts during a backup, and nothing changes without the lock;
//! - "complete" means that the cluster equals the values;
//! - each command that a message recommends leads on.

use serde_json::{Value, json};

use super::lab::{Lab, annotate, of_flux, recommended, wanted};
use crate::support::binary::project;
use crate::support::memory::{End, Manager, World};
use crate::support::sweep;

/// SplitMix64.
pub struct Dice(pub u64);

impl Dice {
    pub fn below(&mut self, limit: usize) -> usize {
        self.0 = self.0.wrapping_add(0x9e37_79b9_7f4a_7c15);
        let mixed = (self.0 ^ (self.0 >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
        let mixed = (mixed ^ (mixed >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
        (mixed ^ (mixed >> 31)) as usize % limit
    }

    /// Lets some time pass between two runs, in which users create topics on all brokers.
    fn pass_time(&mut self, world: &mut World) {
        for _ in 0..[0, 0, 1, 3, 20][self.below(5)] {
            world.step();
        }
        world.drained.clear();
    }
}

/// The names that a user has accepted, each with what had happened by then.
type Accepted = Vec<(String, Vec<String>)>;

/// Repeats a command until it ends with `code`, and accepts what it asks for.
fn persist(lab: &Lab, world: &mut World, line: &str, end: End, code: u8) -> (Accepted, String) {
    let (mut accepted, mut line, mut dice, mut story) =
        (Accepted::new(), line.to_owned(), Dice(line.len() as u64), String::new());
    for _ in 0..500 {
        let outcome = lab.run(world, &line, end);
        story = format!("{line}:\n{}", outcome.said);
        match (outcome.code, wanted(&outcome.said)) {
            (None, _) => dice.pass_time(world),
            (Some(1), Some(names)) => {
                accepted.push((names.to_owned(), world.trail.clone()));
                line = format!("{line} --accept {names}");
            }
            (Some(ended), _) => {
                assert_eq!(ended, code, "{story}");
                return (accepted, story);
            }
        }
    }
    panic!("it does not end\n{story}");
}

/// Checks a command that asks for the names `asks` and leads to the values `target`. Returns the cluster at its end.
pub fn killed_everywhere(lab: &Lab, start: &World, line: &str, asks: &[&str], target: &str) -> World {
    let (mut calm, mut killed) = (start.clone(), start.clone());
    calm.trail.clear();
    killed.trail.clear();
    let (expected, story) = persist(lab, &mut calm, line, End::Never, 0);
    assert_eq!(expected.iter().map(|(name, _)| name).collect::<Vec<_>>(), asks, "{story}");
    lab.assert_complete(&calm, target, &story);
    let (accepted, story) = persist(lab, &mut killed, line, End::AtEveryNthNewWrite(sweep::pick(7, 5, 1)), 0);
    lab.assert_complete(&killed, target, &story);
    assert_eq!(accepted.iter().map(|(name, _)| name).collect::<Vec<_>>(), asks, "{story}");
    for ((name, before), (_, allowed)) in accepted.iter().zip(&expected) {
        assert!(calm.trail.len() > allowed.len(), "nothing has waited for {name}");
        assert!(
            before.iter().all(|event| event.starts_with("end") || allowed.contains(event)),
            "without {name}: {before:#?}"
        );
    }
    let place = |event: &String| {
        killed.trail.iter().position(|own| own == event).unwrap_or_else(|| panic!("no {event}: {:#?}", killed.trail))
    };
    for (number, later) in calm.trail.iter().enumerate().filter(|(_, event)| event.starts_with("start")) {
        for earlier in calm.trail[..number].iter().filter(|event| event.starts_with("end")) {
            assert!(place(earlier) < place(later), "`{later}` is before `{earlier}`: {:#?}", killed.trail);
        }
    }
    killed
}

fn brokers(count: usize) -> Value {
    json!({ "kafka": { "replicas": count } })
}

#[test]
fn an_installation_and_a_plain_change() {
    let new = json!({ "kafka": { "podAnnotations": { "a": "b" } }, "topics": { "orders": {} } });
    let lab = Lab::new(&[("old", json!({ "restProxy": { "enabled": true } })), ("new", new)]);
    let installed = killed_everywhere(&lab, &World::default(), "-f old.yaml", &[], "old");
    killed_everywhere(&lab, &installed, "-f new.yaml", &[], "new");
}

#[test]
fn larger_pvcs_and_another_disk() {
    let disks = json!({ "kafka": { "storage": { "disk0": { "size": "500Gi" }, "disk1": {} } } });
    let lab = Lab::new(&[("old", json!({})), ("new", disks)]);
    lab.cpgen("plan change old.yaml new.yaml");
    let end = killed_everywhere(&lab, &lab.running("old", Manager::ClientSide), "plan", &[], "new");
    assert_eq!(
        end.get("persistentvolumeclaim/disk0-orders-kafka-2").unwrap()["status"]["capacity"]["storage"],
        "500Gi"
    );
    assert!(end.get("persistentvolumeclaim/disk1-orders-kafka-2").is_some());
}

#[test]
fn an_upgrade_and_its_rollback() {
    let old = json!({ "platform": { "version": "7.9.2", "metadata": "kraft" } });
    let lab = Lab::new(&[("old", old), ("new", json!({ "kraft": { "metadataVersion": "newest" } }))]);
    lab.cpgen("plan change old.yaml new.yaml");
    let mut world = World::answering();
    world.apply_all(&lab.manifests("old"), Manager::ClientSide);
    world.settle();
    let mut end = killed_everywhere(&lab, &world, "plan", &["metadata"], "new");
    lab.ends(&mut end, "plan --rollback", 1, &["metadata is not rolled back"]);
    lab.ends(&mut world, "plan", 1, &["--accept metadata"]);
    assert_eq!(world.get("configmap/orders-apply").unwrap()["data"]["awaits"], "metadata");
    killed_everywhere(&lab, &world, "plan --rollback", &[], "old");
}

#[test]
fn a_migration_and_its_rollback() {
    let of =
        |metadata| json!({ "platform": { "version": "7.9.2", "metadata": metadata }, "zookeeper": { "replicas": 1 } });
    let lab = Lab::new(&[("old", of("zookeeper")), ("new", of("kraft"))]);
    lab.cpgen("plan change old.yaml new.yaml");
    let mut world = lab.running("old", Manager::ClientSide);
    killed_everywhere(&lab, &world, "plan", &["migration-final"], "new");
    lab.ends(&mut world, "plan", 1, &["--accept migration-final"]);
    let back = killed_everywhere(&lab, &world, "plan --rollback", &["delete-pvc"], "old");
    assert!(back.objects.keys().all(|name| !name.name.contains("kraft")));
}

#[test]
fn more_and_fewer_brokers() {
    let pool = json!({ "kafka": { "replicas": 4, "pools": { "b": { "replicas": 1, "nodeIds": { "first": 100 } } } } });
    let lab = Lab::new(&[("three", brokers(3)), ("five", pool)]);
    lab.cpgen("plan change three.yaml five.yaml --output-dir up");
    lab.cpgen("plan change five.yaml three.yaml --output-dir down");
    let grown = killed_everywhere(&lab, &lab.running("three", Manager::ClientSide), "up", &[], "five");
    killed_everywhere(&lab, &grown, "down", &[], "three");
}

#[test]
fn a_failover_and_its_drill() {
    let of = |state| json!({ "connect": { "enabled": true }, "mirrors": { "old": { "source": { "bootstrap": "old:9092" }, "schemas": false, "state": state } } });
    let lab = Lab::new(&[("running", of("running")), ("stopped", of("stopped"))]);
    lab.cpgen("plan failover -f running.yaml");
    let mut world = lab.installed("running");
    let record = world.get("configmap/orders-apply").cloned();
    lab.ends(&mut world, "plan/01-drill", 0, &["complete"]);
    assert_eq!(world.get("configmap/orders-apply"), record.as_ref());
    lab.assert_complete(&world, "running", "after the drill");
    lab.ends(&mut world.clone(), "plan/02-catch-up", 0, &["complete"]);
    lab.ends(&mut world.clone(), "plan/03-stop", 1, &["out of order"]);
    killed_everywhere(&lab, &world, "plan", &["promote"], "stopped");
}

#[test]
fn a_backup_and_its_restore() {
    let lab = Lab::new(&[("values", json!({}))]);
    lab.cpgen("plan backup --output-dir backup");
    let mut world = lab.installed("values");
    killed_everywhere(&lab, &world, "backup", &[], "values");
    // The Job has stopped all pods when the next run starts.
    lab.interrupt(&mut world, "backup", "job/orders-operations-backup");
    world.step();
    assert_eq!(world.get("statefulset.apps/orders-kafka").unwrap()["spec"]["replicas"], 0);
    lab.ends(&mut world, "backup", 0, &["complete"]);

    let config: Value =
        serde_yaml::from_str(&lab.folder.read("backup/01-backup/operations-backup/configmap.yaml")).unwrap();
    let mut backup = config["data"]["operation.json"].as_str().unwrap().parse::<Value>().unwrap()["backup"].take();
    backup["description"]["clusterId"] = "eojffXEiJXlsuG6QB6v77w".into();
    let mut empty = World::default();
    for pvc in backup["pvcs"].as_array().unwrap() {
        let labels = json!({ "cpgen.dev/backup": "1", "cpgen.dev/backup-of": "orders" });
        let metadata = json!({ "name": pvc, "labels": labels, "annotations": { "cpgen.dev/backup": backup["description"].to_string() } });
        empty.store(json!({
            "apiVersion": "snapshot.storage.k8s.io/v1", "kind": "VolumeSnapshot", "metadata": metadata,
            "spec": { "source": { "persistentVolumeClaimName": pvc } }, "status": { "readyToUse": true },
        }));
    }
    lab.folder
        .write("saved.json", json!({ "kind": "List", "items": Vec::from_iter(empty.objects.values()) }).to_string());
    lab.cpgen("plan restore saved.json --output-dir restore");
    lab.ends(&mut world, "restore", 1, &["a restore overwrites nothing"]);
    lab.ends(&mut World::default(), "restore", 1, &["is gone or not ready"]);
    let restored = killed_everywhere(&lab, &empty, "restore", &[], "values");
    assert!(restored.of_kind("PersistentVolumeClaim").all(|pvc| pvc["spec"]["dataSource"]["kind"] == "VolumeSnapshot"));
}

/// Returns a cluster with a release of Bitnami's chart, and the plan that takes it over.
pub fn release() -> (Lab, World) {
    let text = std::fs::read_to_string(project("proof/real/release/bitnami.yaml")).unwrap();
    let mut objects = serde_yaml::from_str::<Value>(&text).unwrap()["items"].as_array().unwrap().clone();
    for object in &mut objects {
        object["metadata"]["annotations"]["meta.helm.sh/release-name"] = "mill".into();
        if object["kind"] == "PodDisruptionBudget" {
            object["spec"] = json!({ "minAvailable": 2, "selector": object["spec"]["selector"] });
        }
    }
    let (lab, mut world) = (Lab::new(&[]), World::default().unrestricted());
    world.apply_all(&objects, Manager::Update("helm"));
    world.settle();
    let saved =
        world.objects.values().filter(|object| object["kind"] != "Pod" && object["kind"] != "PersistentVolumeClaim");
    lab.folder.write(
        "release.json",
        json!({ "apiVersion": "v1", "kind": "List", "items": Vec::from_iter(saved) }).to_string(),
    );
    lab.folder.write("values.yaml", lab.cpgen("import bitnami release.json --in-place"));
    lab.cpgen("plan takeover release.json");
    (lab, world)
}

#[test]
fn a_takeover() {
    let (lab, world) = release();
    killed_everywhere(&lab, &world, "plan", &[], "values");
}

/// Kills runs, and goes on in random ways. All these values can be reached from each other without a risk.
fn seeded(seeds: std::ops::Range<u64>) {
    let noted = json!({ "kafka": { "replicas": 4, "podAnnotations": { "a": "b" }, "placement": { "nodeSelector": { "disk": "fast" } } } });
    let names = ["three", "four", "noted"];
    let lab = Lab::new(&[("three", brokers(3)), ("four", brokers(4)), ("noted", noted)]);
    lab.cpgen("plan change three.yaml four.yaml --output-dir from-three");
    lab.cpgen("plan change four.yaml three.yaml --output-dir from-four");
    lab.cpgen("plan change noted.yaml three.yaml --output-dir from-noted");
    const HARMLESS: [&str; 2] = ["abandoned-plan", "other-owner"];
    for seed in seeds {
        let mut dice = Dice(seed);
        let mut current = Some(names[dice.below(3)]);
        let mut world = World::answering();
        match dice.below(3) {
            0 => world.apply_all(&lab.manifests(current.unwrap()), Manager::ClientSide),
            1 => {
                world.apply_all(&of_flux(&lab.manifests(current.unwrap())), Manager::ServerSide("kustomize-controller"))
            }
            _ => drop(lab.ends(&mut world, &format!("-f {}.yaml", current.unwrap()), 0, &["complete"])),
        }
        world.settle();
        let (mut story, mut last, mut is_annotated) = (format!("seed {seed}\n"), None::<String>, false);
        for _ in 0..5 {
            dice.pass_time(&mut world);
            let name = names[dice.below(3)];
            let replicas = world.get("statefulset.apps/orders-kafka").unwrap()["spec"]["replicas"].clone();
            let line = match (dice.below(11), &last, current) {
                (0, ..) => {
                    annotate(&mut world);
                    is_annotated = true;
                    story.push_str("another manager adds a field\n");
                    continue;
                }
                // kubectl would stop a broker without a drain.
                (1, ..) if name != "three" || replicas == 3 => {
                    let is_server_side = world.get("service/orders-kafka").unwrap()["metadata"]["managedFields"]
                        .to_string()
                        .contains("Apply");
                    world.apply_all(
                        &lab.manifests(name),
                        if is_server_side { Manager::ServerSide("kubectl") } else { Manager::ClientSide },
                    );
                    story.push_str(&format!("kubectl applies {name}\n"));
                    current = None;
                    continue;
                }
                (2, Some(line), _) => line.clone(),
                (3, Some(line), _) if !line.contains("rollback") && !line.starts_with("restart") => {
                    format!("{line} --rollback")
                }
                (4 | 5, _, Some(current)) => format!("from-{current} --accept {}", HARMLESS.join(",")),
                (8, ..) => "rollback --accept other-owner".to_owned(),
                (9, ..) => "restart --accept other-owner".to_owned(),
                (10, ..) => {
                    // Only the values that ran can find their PVCs again.
                    let Some(name) = current.filter(|_| !is_annotated) else { continue };
                    let claims: Vec<Value> = world.of_kind("PersistentVolumeClaim").cloned().collect();
                    lab.run(&mut world, "uninstall orders --accept other-owner", End::AfterWrites(1 + dice.below(20)));
                    lab.ends(&mut world, "uninstall orders --accept other-owner", 0, &["complete"]);
                    lab.ends(&mut world, &format!("-f {name}.yaml"), 0, &["complete"]);
                    assert_eq!(Vec::from_iter(world.of_kind("PersistentVolumeClaim").cloned()), claims, "{story}");
                    story.push_str("uninstalled, and installed again\n");
                    continue;
                }
                _ => format!("-f {name}.yaml --accept other-owner"),
            };
            let outcome = lab.run(&mut world, &line, End::AfterWrites(1 + dice.below(30)));
            story.push_str(&format!("\n$ cpgen apply {line}\n{}=> {:?}\n", outcome.said, outcome.code));
            assert!(outcome.code != Some(3) && !outcome.said.contains("no progress"), "{story}");
            (last, current) = (Some(line), None);
        }
        let name = names[dice.below(3)];
        let mut advised = world.clone();
        let line = format!("-f {name}.yaml --accept other-owner");
        let outcome = lab.run(&mut world, &line, End::Never);
        story.push_str(&format!("\n$ cpgen apply -f {name}.yaml\n{}", outcome.said));
        assert_eq!(outcome.code, Some(0), "{story}");
        lab.assert_complete(&world, name, &story);
        let annotations =
            &world.get("statefulset.apps/orders-kafka").unwrap()["spec"]["template"]["metadata"]["annotations"];
        assert_eq!(annotations["example.com/other"] == "stays", is_annotated, "{story}");
        if let Some(line) = Some(recommended(&outcome.said))
            .filter(|lines| !lines.is_empty())
            .map(|lines| lines[dice.below(lines.len())])
        {
            let outcome = lab.run(&mut advised, &format!("{line} --accept other-owner"), End::Never);
            assert_eq!(outcome.code, Some(0), "{story}\n$ cpgen apply {line}\n{}", outcome.said);
        }
    }
}

#[test]
fn seeded_histories_with_other_values_and_other_programs() {
    seeded(0..sweep::pick(2, 4, 100));
}
