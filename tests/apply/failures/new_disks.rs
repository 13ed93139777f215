//! New disks that fail. After each stop, one of the ways out has to lead to a healthy platform, and none may lose anything.

use super::classes::{BROKERS, VOTERS, all_three, amend, edited, site_with_runner, with_keys};
use super::replacing::{assert_erased, writes_until};
use super::*;
use crate::apply::lab::wanted;
use crate::apply::syncing::acceptance;
use crate::support::memory::End;
use crate::support::platform::at;

/// The disk that each layout edits.
const DISKS: [(Layout, &str); 5] = [
    (Layout::Separate, BROKERS),
    (Layout::Combined, BROKERS),
    (Layout::Zookeeper, "zookeeper.storage.data"),
    (Layout::Separate, VOTERS),
    (Layout::Zookeeper, BROKERS),
];

/// Runs a command, with the keys for which it asks. Returns its exit code and its output.
fn follow(lab: &Lab, world: &mut World, line: &str) -> (u8, String) {
    let mut outcome = lab.run(world, &format!("{line} --timeout=60s"), End::Never);
    if let Some(keys) = wanted(&outcome.said).map(str::to_owned) {
        assert!(keys.split(',').all(|key| key.starts_with("replace-disk-")), "{}", outcome.said);
        outcome = lab.run(world, &format!("{line} --timeout=60s --accept {keys}"), End::Never);
    }
    world.settle();
    assert_eq!(world.truth().harms, [], "{line}: {}", outcome.said);
    (outcome.code.unwrap(), outcome.said)
}

#[track_caller]
fn assert_leads_to(lab: &Lab, world: &mut World, line: &str, values: &str) -> String {
    let (code, said) = follow(lab, world, line);
    assert_eq!(code, 0, "{line}: {said}");
    lab.assert_complete(world, values, &said);

    let truth = world.truth();
    let is_in_sync = truth.partitions.iter().all(|partition| partition.in_sync.len() == partition.replicas.len());
    assert!(is_in_sync && truth.servers.iter().all(|server| server.condition == Healthy), "{line}: {said}");
    said
}

/// Returns the StorageClasses of the PVCs, each once.
fn classes(world: &World) -> Vec<&str> {
    let named = world.of_kind("PersistentVolumeClaim").filter_map(|claim| claim["spec"]["storageClassName"].as_str());
    Vec::from_iter(std::collections::BTreeSet::from_iter(named))
}

#[test]
fn a_node_that_fails_on_its_new_disk_is_repaired_first_by_each_way_back() {
    let faults = [json!({ "class": "crashing" }), json!({ "class": "scarce" }), json!({ "size": "5Gi" })];
    let cases = DISKS.into_iter().flat_map(|(layout, disk)| faults.iter().map(move |fault| (layout, disk, fault)));
    for (layout, disk, fault) in sweep::sample(cases, 7, 2) {
        let (lab, mut failed) = edited(layout, Shape::Usual, disk, fault.clone());
        amend(&lab, "third", "old", &at(disk, json!({ "class": "fast" })));
        failed.truth().needed_bytes = 8 << 30;

        // The same command changes nothing more.
        for _ in 0..2 {
            let (code, said) = follow(&lab, &mut failed, "-f new.yaml");
            assert!(code == 1 && said.contains("If its disk is the cause"), "{layout:?} {disk} {fault}: {said}");
            assert_eq!(failed.truth().stopped.len(), 1, "{said}");
        }

        let ways = [
            ("-f old.yaml", "old", "standard"),
            ("-f third.yaml", "third", "fast"),
            ("rollback", "old", "standard"),
            ("-f new.yaml --rollback", "old", "standard"),
        ];
        for (line, values, class) in ways.into_iter().take(sweep::pick(2, 4, 4)) {
            let mut world = failed.clone();
            let said = assert_leads_to(&lab, &mut world, line, values);
            assert_eq!(classes(&world), [class], "{layout:?} {disk} {fault} {line}: {said}");
        }
    }
}

#[test]
fn a_corrected_setting_reaches_the_broken_node_and_the_replacement_then_ends() {
    let (lab, mut failed) = edited(Layout::Combined, Shape::Usual, BROKERS, json!({ "class": "crashing" }));
    amend(&lab, "fixed", "new", &at("kafka.podAnnotations.fixed", json!("yes")));
    assert_eq!(follow(&lab, &mut failed, "-f new.yaml").0, 1);

    // The record keeps the replacement, wherever the run with the correction is killed.
    let writes = lab.run(&mut failed.clone(), "-f fixed.yaml", End::Never).writes;
    for writes in sweep::sample(1..=writes, 9, 3) {
        let mut world = failed.clone();
        lab.run(&mut world, "-f fixed.yaml", End::AfterWrites(writes));
        let said = assert_leads_to(&lab, &mut world, "-f fixed.yaml", "fixed");
        assert_erased(&mut world, &all_three("disk0-orders-kafka"), &said);
    }
}

#[test]
fn the_printed_advice_repairs_a_node_after_the_revert_of_a_first_class() {
    let (lab, mut world) = platform(Layout::Separate, Shape::Usual);
    amend(&lab, "new", "old", &at(VOTERS, json!({ "class": "crashing" })));
    assert_eq!(follow(&lab, &mut world, "-f new.yaml").0, 1);

    // Without a class in the values, no PVC differs from them.
    let (_, said) = follow(&lab, &mut world, "-f old.yaml");
    let advice = said.split('`').find_map(|text| text.strip_prefix("cpgen restart ")).expect(&said);
    assert_eq!(follow(&lab, &mut world, &format!("restart {advice}")).0, 0);
    assert_leads_to(&lab, &mut world, "-f old.yaml", "old");
}

#[test]
fn more_replicas_for_a_topic_pass_the_replacement_that_it_has_stopped() {
    let (lab, mut stopped) = edited(Layout::Separate, Shape::Usual, BROKERS, json!({ "class": "fast" }));
    let replicas = json!({ "topics": { "single": { "replicas": 3 } } });
    amend(&lab, "new-replicated", "new", &replicas);
    amend(&lab, "old-replicated", "old", &replicas);

    let mut refused = stopped.clone();
    refused.truth().add_partition("single", &[1], 1);
    refused.settle();
    stopped.truth().topic_after_erasure = Some("single");
    for mut world in [refused, stopped] {
        let (code, said) = follow(&lab, &mut world, "-f new.yaml");
        assert!(code == 1 && said.contains("with `replicas` of `single` in `topics`"), "{said}");
        for (values, class) in [("new-replicated", "fast"), ("old-replicated", "standard")] {
            let mut world = world.clone();
            let said = assert_leads_to(&lab, &mut world, &format!("-f {values}.yaml"), values);
            assert_eq!(classes(&world), [class], "{said}");
        }
    }
}

#[test]
fn a_broker_that_lags_on_its_old_disk_goes_first() {
    let (lab, mut world) = edited(Layout::Separate, Shape::Usual, BROKERS, json!({ "class": "fast" }));
    world.fail(&[(1, Lagging)]);
    assert_leads_to(&lab, &mut world, "-f new.yaml", "new");
    assert_eq!(world.truth().erased[0], "disk0-orders-kafka-1");
}

#[test]
fn a_broker_that_returns_in_another_zone_is_reported() {
    let values =
        json!({ "kubernetes": { "version": "1.35" }, "kafka": { "storage": { "disk0": { "class": "standard" } } } });
    let (lab, mut world) = platform_with(Layout::Separate, Shape::Usual, &values);
    amend(&lab, "new", "old", &at(BROKERS, json!({ "class": "far" })));
    let said = assert_leads_to(&lab, &mut world, "-f new.yaml", "new");
    let warnings = Vec::from_iter(said.lines().filter(|line| line.contains("has moved from the rack")));
    assert!(
        matches!(warnings[..], [only] if only.contains("zone-0 to zone-1") && only.contains("plan rebalance")),
        "{said}"
    );
}

#[test]
fn a_pvc_that_was_never_bound_is_replaced_when_its_attributes_class_is_corrected() {
    let class =
        |name: &str| merged(&Layout::Combined.values(Shape::Usual), &at(BROKERS, json!({ "attributesClass": name })));
    let lab = Lab::new(&[("old", class("missing")), ("new", class("gold"))]);
    let mut world = lab.answering("old");
    world.truth = Some(Truth::of_pods(&world));
    world.settle();
    assert!(world.truth().servers.iter().all(|server| server.condition == Pending));

    let line = with_keys(&lab, &mut world, "-f new.yaml");
    let said = lab.ends(&mut world, &line, 0, &[]).said;
    lab.assert_complete(&world, "new", &said);
    assert_eq!(world.truth().erased.len(), 3, "{said}");
}

#[test]
fn a_run_that_is_killed_after_a_deletion_is_continued_with_the_throttle() {
    let (lab, mut world) = edited(Layout::Separate, Shape::Usual, BROKERS, json!({ "class": "fast" }));
    let line = with_keys(&lab, &mut world, "-f new.yaml");
    let writes = writes_until(&lab, &world, &line, |world| world.truth().erased.len() == 3);
    lab.run(&mut world, &line, End::AfterWrites(writes));

    let jobs_before = world.jobs_started;
    let said = assert_leads_to(&lab, &mut world, "-f new.yaml", "new");
    assert_eq!(world.jobs_started - jobs_before, 1, "{said}");
}

#[test]
fn the_runner_gives_up_on_a_crash_and_its_keys_outlast_a_correction() {
    let mut site = site_with_runner();

    site.amend("asked", "standard", &at(VOTERS, json!({ "class": "crashing" })));
    let line = site.stops("asked", &["deletes pvc/metadata-orders-kraft-2"]);
    site.amend("accepted", "asked", &acceptance(&line));
    site.stops("accepted", &["keeps failing"]);

    site.amend("fixed", "accepted", &at("kraft.podAnnotations.fixed", json!("yes")));
    let said = site.syncs("fixed", &[]).said;
    assert_erased(&mut site.world, &all_three("metadata-orders-kraft"), &said);
}
