//! Every command that goes back to an older version asks Kafka for its metadata version.

use serde_json::json;

use super::lab::{Lab, recommended};
use super::second_day::{edit_record, without_carried_values};
use crate::support::memory::{Manager, World};

/// The commands that undo the upgrade.
const BACK: [&str; 3] = ["-f new.yaml --rollback", "rollback", "-f old.yaml"];

fn lab() -> Lab {
    let old = json!({ "platform": { "version": "7.9.2", "metadata": "kraft" } });
    Lab::new(&[("old", old), ("new", json!({}))])
}

fn upgraded(lab: &Lab) -> World {
    let mut world = lab.answering("old");
    lab.ends(&mut world, "-f new.yaml", 0, &["complete"]);
    world
}

#[test]
fn a_safe_rollback_of_an_upgrade_works_in_every_command() {
    let lab = lab();
    let start = upgraded(&lab);
    for line in BACK {
        let mut world = start.clone();
        let said = lab.ends(&mut world, line, 0, &["that of Kafka 3.9", "rolling back 01-new-controllers"]).said;
        lab.assert_complete(&world, "old", &said);
    }
    // Nothing has recorded an upgrade by kubectl.
    let mut world = lab.answering("old");
    world.apply_all(&lab.manifests("new"), Manager::ClientSide);
    world.settle();
    let said = lab.ends(&mut world, "-f old.yaml", 0, &["that of Kafka 3.9"]).said;
    lab.assert_complete(&world, "old", &said);
}

#[test]
fn a_raise_by_hand_refuses_every_way_back_whatever_is_accepted() {
    let lab = lab();
    lab.cpgen("render -f old.yaml --output-dir rendered");
    let mut world = upgraded(&lab);
    world.raise_metadata();
    for line in BACK.into_iter().chain(["rendered"]) {
        let line = format!("{line} --accept version-order,unstaged");
        assert_eq!(lab.ends(&mut world, &line, 1, &["the metadata version is that of Kafka 4.3"]).writes, 0);
    }
}

#[test]
fn a_rollback_that_has_crashed_kafka_goes_forward_again() {
    let lab = lab();
    let mut world = upgraded(&lab);
    // The level is raised where cpgen cannot see it.
    world.forbidden = &["pods/exec"];
    lab.interrupt(&mut world, "-f new.yaml --rollback", "statefulset/orders-kafka");
    world.metadata_level = Some(30);
    world.settle();
    world.forbidden = &[];
    assert_eq!(world.get("configmap/orders-apply").unwrap()["data"]["stage"], "02-new-brokers");
    let said = lab.ends(&mut world, "-f new.yaml --rollback", 1, &["the metadata version is that of Kafka 4.3"]).said;
    assert_eq!(recommended(said.lines().last().unwrap()), ["-f new.yaml"]);
    for line in ["-f new.yaml", "rollback 2"] {
        let mut world = world.clone();
        let said = lab.ends(&mut world, line, 0, &["goes forward again"]).said;
        lab.assert_complete(&world, "new", &said);
    }
}

#[test]
fn the_unknown_version_of_a_crashed_upgrade_is_a_risk() {
    let lab = lab();
    let mut world = upgraded(&lab);
    for pod in
        Vec::from_iter(world.of_kind("Pod").map(|pod| format!("pod/{}", pod["metadata"]["name"].as_str().unwrap())))
    {
        world.edit(&pod, |pod| pod["status"]["conditions"][0]["status"] = "False".into());
    }
    world.settle();
    for line in BACK {
        let texts = ["no broker or controller is Ready", "--accept version-order"];
        assert_eq!(lab.ends(&mut world, line, 1, &texts).writes, 0);
    }
    // No broker gets Ready before the controller is back.
    let mut stuck = world.clone();
    lab.ends(
        &mut stuck,
        "-f new.yaml --rollback --accept version-order",
        1,
        &["apply the earlier values", "no progress"],
    );
    for (mut world, line) in [(world, "rollback"), (stuck, "-f old.yaml")] {
        let said = lab.ends(&mut world, &format!("{line} --accept version-order"), 0, &["complete"]).said;
        lab.assert_complete(&world, "old", &said);
    }
}

#[test]
fn a_role_without_exec_rolls_back_as_before() {
    let lab = lab();
    let mut world = upgraded(&lab);
    world.forbidden = &["pods/exec", "persistentvolumeclaim"];
    lab.ends(
        &mut world,
        "-f new.yaml --rollback",
        0,
        &["not checked: the metadata version", "not checked: the PVCs", "complete"],
    );
}

#[test]
fn an_upgrade_is_planned_from_what_an_older_cpgen_has_recorded() {
    let lab = lab();
    for has_carried_values in [true, false] {
        let mut world = lab.answering("old");
        // It has rendered other scripts, and so other checksums.
        let mut manifests = lab.manifests("old").to_vec();
        for set in manifests.iter_mut().filter(|object| object["kind"] == "StatefulSet") {
            set["metadata"].as_object_mut().unwrap().shift_remove("annotations");
            set["spec"]["template"]["metadata"]["annotations"]["cpgen.dev/config-checksum"] = "older".into();
        }
        world.apply_all(&manifests, Manager::ClientSide);
        world.settle();
        edit_record(&mut world, |record| {
            let fields = record.as_object_mut().unwrap();
            fields.retain(|key, _| key != "version" && (has_carried_values || key != "carried"));
        });
        if !has_carried_values {
            without_carried_values(&mut world);
            world.objects.retain(|name, _| !name.name.contains("-revision-"));
        }
        let said = lab.ends(&mut world, "-f new.yaml", 0, &["00-current: ", "01-new-controllers: "]).said;
        assert!(!said.contains("risk[") && !said.contains("no record"), "{said}");
        lab.assert_complete(&world, "new", &said);
        lab.ends(&mut world, "rollback", 0, &["revision 1", "complete"]);
    }
}

#[test]
fn a_protocol_that_brokers_run_with_refuses_every_way_back() {
    let values = |version: &str, config| {
        let (platform, kraft) =
            (json!({ "version": version, "metadata": "zookeeper" }), json!({ "replicas": null, "clusterId": null }));
        json!({ "platform": platform, "kraft": kraft, "kafka": { "config": config } })
    };
    let pin = json!({ "inter.broker.protocol.version": "3.4" });
    let mut noted = values("7.9.2", pin.clone());
    noted["kafka"]["podAnnotations"] = json!({ "a": "b" });
    let lab = Lab::new(&[("old", values("7.4.0", json!({}))), ("new", values("7.9.2", pin)), ("noted", noted)]);
    let mut start = lab.answering("old");
    start.kafka.as_mut().unwrap().started_with = "inter.broker.protocol.version=3.4";
    lab.ends(&mut start, "-f new.yaml", 0, &["complete"]);
    for line in BACK {
        let mut world = start.clone();
        let said = lab.ends(&mut world, line, 0, &["complete"]).said;
        lab.assert_complete(&world, "old", &said);

        // Somebody has restarted the brokers without the property, and has put it back.
        let mut world = start.clone();
        world.kafka.as_mut().unwrap().started_with = "";
        let line = format!("{line} --accept version-order,unstaged");
        assert_eq!(lab.ends(&mut world, &line, 1, &["runs with `inter.broker.protocol.version` 3.9"]).writes, 0);
    }
    let kafka = start.kafka.as_mut().unwrap();
    (kafka.started_with, kafka.closed) = ("", Some("orders-kafka-1"));
    let said = [
        "does not support a return to 3.4",
        "--accept version-order",
        "could not read the protocol of orders-kafka-1,",
    ];
    lab.ends(&mut start, "-f noted.yaml", 1, &said);
}
