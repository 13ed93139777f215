//! Another StorageClass or a smaller disk, through `cpgen apply` and the runner.

use super::replacing::assert_erased;
use super::*;
use crate::apply::lab::wanted;
use crate::apply::syncing::{Site, acceptance};
use crate::support::memory::End;
use crate::support::platform::at;

pub const BROKERS: &str = "kafka.storage.disk0";
pub const VOTERS: &str = "kraft.storage.metadata";

/// Writes the values `name`, which are those of `base` with an edit.
pub fn amend(lab: &Lab, name: &str, base: &str, edit: &Value) {
    let old: Value = lab.folder.read(&format!("{base}.yaml")).parse().unwrap();
    lab.folder.write(&format!("{name}.yaml"), merged(&old, edit).to_string());
}

/// Returns a platform with 20Gi of the class `standard`. `new.yaml` has the edit.
pub fn edited(layout: Layout, shape: Shape, disk: &str, edit: Value) -> (Lab, World) {
    let (lab, world) = platform_with(layout, shape, &at(disk, json!({ "class": "standard", "size": "20Gi" })));
    amend(&lab, "new", "old", &at(disk, edit));
    (lab, world)
}

fn fast() -> Value {
    json!({ "class": "fast" })
}

#[track_caller]
pub fn with_keys(lab: &Lab, world: &mut World, line: &str) -> String {
    let outcome = lab.ends(world, &format!("{line} --accept replace-disk"), 1, &["risk[replace-disk]: pvc/"]);
    format!("{line} --accept {}", wanted(&outcome.said).unwrap())
}

pub fn all_three(stems: &str) -> String {
    Vec::from_iter((0..3).flat_map(|ordinal| stems.split(' ').map(move |stem| format!("{stem}-{ordinal}")))).join(" ")
}

/// Returns a site under Argo CD that runs the values `standard`: three controllers of that class, and a runner with `alwaysRoll`.
pub fn site_with_runner() -> Site {
    let mut site = Site::empty("argocd");
    let runner = json!({ "gitops": { "runner": { "alwaysRoll": true } }, "kraft": { "replicas": 3 } });
    site.amend("standard", "old", &merged(&runner, &at(VOTERS, json!({ "class": "standard" }))));
    site.syncs("standard", &[]);
    site.world.truth = Some(Truth::of_pods(&site.world));
    site.world.settle();
    site
}

#[test]
fn each_node_gets_its_new_disk_once() {
    for (layout, disk, edit, stems) in [
        (Layout::Separate, VOTERS, fast(), "metadata-orders-kraft"),
        (Layout::Separate, BROKERS, json!({ "size": "10Gi" }), "disk0-orders-kafka"),
        (Layout::Combined, BROKERS, json!({ "class": "fast", "size": "30Gi" }), "disk0-orders-kafka"),
        (Layout::Zookeeper, "zookeeper.storage.data", fast(), "log-orders-zookeeper data-orders-zookeeper"),
    ] {
        let (lab, mut world) = edited(layout, Shape::Usual, disk, edit);
        let refusal = lab.ends(&mut world, "-f new.yaml", 1, &[]);
        let has_cheaper_way = layout == Layout::Separate && disk == BROKERS;
        assert_eq!(
            (refusal.writes, refusal.said.contains("instead: take a new disk")),
            (0, has_cheaper_way),
            "{}",
            refusal.said
        );
        let (line, jobs_before) = (with_keys(&lab, &mut world, "-f new.yaml"), world.jobs_started);
        assert_eq!(lab.ends(&mut world, &format!("{line} --dry-run"), 0, &["with new, empty PVCs"]).writes, 0);
        for _ in 0..2 {
            let said = lab.ends(&mut world, &line, 0, &[]).said;
            assert_erased(&mut world, &all_three(stems), &said);
            lab.assert_complete(&world, "new", &said);
            // A trial for each node, a throttle for each broker, and one Job that creates the topic of the throttle.
            assert_eq!(world.jobs_started - jobs_before, if disk == BROKERS { 7 } else { 3 }, "{said}");
        }
    }
}

#[test]
fn after_a_kill_the_run_resumes_and_a_revert_needs_its_own_keys() {
    let (lab, mut start) = edited(Layout::Combined, Shape::Usual, BROKERS, fast());
    let line = with_keys(&lab, &mut start, "-f new.yaml");
    for writes in sweep::sample(1..=lab.ends(&mut start.clone(), &line, 0, &[]).writes, 37, 13) {
        let mut killed = start.clone();
        assert_eq!(lab.run(&mut killed, &line, End::AfterWrites(writes)).code, None);
        let mut world = killed.clone();
        let said = format!("after {writes} writes: {}", lab.ends(&mut world, &line, 0, &[]).said);
        assert_erased(&mut world, &all_three("disk0-orders-kafka"), &said);
        lab.assert_complete(&world, "new", &said);

        let (replaced, mut revert) = (killed.truth().erased.join(" "), line.replace("new.yaml", "old.yaml"));
        if !replaced.is_empty() {
            killed.settle();
            revert = with_keys(&lab, &mut killed, &revert);
            assert_erased(&mut killed, &replaced, &said);
        }
        let said = lab.ends(&mut killed, &revert, 0, &[]).said;
        assert_erased(&mut killed, format!("{replaced} {replaced}").trim(), &said);
        assert!(
            killed
                .of_kind("StatefulSet")
                .all(|set| set["spec"]["volumeClaimTemplates"][0]["spec"]["storageClassName"] != "fast")
        );
    }
}

#[test]
fn a_second_failure_ends_the_run_and_further_edits_do_not_lose_the_change() {
    let (lab, mut start) = edited(Layout::Separate, Shape::Usual, VOTERS, fast());
    let line = with_keys(&lab, &mut start, "-f new.yaml");
    start.truth().faults_at_stop = vec![(5, Frozen)];
    let said = lab.ends(&mut start, &line, 1, &["keeps its disk"]).said;
    start.fail(&[(5, Healthy)]);
    assert_erased(&mut start, "", &said);
    for (base, claims) in [("new", all_three("metadata-orders-kraft")), ("old", String::new())] {
        let (name, mut world) = (format!("{base}-more"), start.clone());
        amend(&lab, &name, base, &at("kafka.env.A", json!("b")));
        let said = lab.ends(&mut world, &line.replace("new", &name), 0, &[]).said;
        assert_erased(&mut world, &claims, &said);
        lab.assert_complete(&world, &name, &said);
    }
}

#[test]
fn nothing_changes_unless_all_nodes_would_get_a_volume_with_room() {
    type Change = fn(&mut World);
    let changes: [(Shape, &str, &str, Change); 5] = [
        (Shape::OneVoter, VOTERS, "grow it to three voters", |_| {}),
        (Shape::Usual, BROKERS, "raise its replication factor", |world| world.truth().add_partition("single", &[2], 1)),
        (Shape::Usual, BROKERS, "ask for at least 22Gi", |world| world.truth().used_bytes = 17 << 30),
        (Shape::Usual, VOTERS, "the trial of its new volume", |world| world.failing = Some("volume-trial")),
        (Shape::Usual, VOTERS, "keeps its disk", |world| world.forbidden = &["pods/exec"]),
    ];
    for (shape, disk, words, change) in changes {
        let (lab, mut world) = edited(Layout::Separate, shape, disk, fast());
        let line = with_keys(&lab, &mut world, "-f new.yaml");
        change(&mut world);
        world.settle();
        let said = lab.ends(&mut world, &line, 1, &[words]).said;
        lab.assert_complete(&world, "old", &said);
        assert!(world.truth().stopped.is_empty(), "{said}");
    }
}

#[test]
fn static_volumes_are_tried_once_and_need_the_users_word() {
    let (lab, mut world) = edited(Layout::Separate, Shape::Usual, VOTERS, json!({ "class": "local" }));
    let line = with_keys(&lab, &mut world, "-f new.yaml");
    for trials in [3, 0] {
        let said = lab.ends(&mut world, &line, 1, &["risk[static-volume]"]).said;
        assert_eq!(said.matches("trying a new volume").count(), trials);
        lab.assert_complete(&world, "old", &said);
    }
    let said = lab.ends(&mut world, &format!("{line},static-volume"), 0, &[]).said;
    assert_erased(&mut world, &all_three("metadata-orders-kraft"), &said);
}

#[test]
fn only_what_the_edit_asks_for_replaces_a_disk() {
    let (lab, mut world) = edited(Layout::Separate, Shape::Usual, VOTERS, json!({ "size": "15Gi" }));
    // The driver has refused 20Gi after the StatefulSet had got it, and the PVCs are of another class than their template.
    for (_, claim) in world.objects.iter_mut().filter(|(name, _)| name.name.starts_with("metadata-")) {
        claim["spec"]["storageClassName"] = "other".into();
        claim["status"]["capacity"]["storage"] = "10Gi".into();
        claim["status"]["conditions"] =
            json!([{ "type": "ControllerResizeError", "status": "True", "message": "too large" }]);
    }
    let said = lab.ends(&mut world, "-f new.yaml", 0, &["15Gi of 15Gi"]).said;
    assert_erased(&mut world, "", &said);
}

#[test]
fn a_plan_folder_leaves_the_deletions_to_cpgen() {
    let (lab, mut world) = edited(Layout::Separate, Shape::Usual, VOTERS, fast());
    lab.cpgen("plan change old.yaml new.yaml --output-dir plan");
    let page = lab.folder.read("plan/01-replace-disks/README.md");
    assert!(!page.contains("kubectl delete") && lab.folder.read("plan/plan.json").contains("\"format\": 5"), "{page}");
    for line in ["plan/01-replace-disks", "plan/01-replace-disks --rollback"] {
        assert!(page.contains(&format!("cpgen apply {line}\n")), "{page}");
        world.truth().erased.clear();
        let line = with_keys(&lab, &mut world, line);
        let said = lab.ends(&mut world, &line, 0, &[]).said;
        assert_erased(&mut world, &all_three("metadata-orders-kraft"), &said);
    }
}

#[test]
fn keys_that_stay_in_git_replace_no_later_disk() {
    let mut site = site_with_runner();
    for (from, to, class) in [("standard", "fast", "fast"), ("fast", "back", "standard")] {
        site.world.truth().erased.clear();
        site.amend(&format!("{to}-asked"), from, &at(VOTERS, json!({ "class": class })));
        let line = site.stops(&format!("{to}-asked"), &["risk[replace-disk]: pvc/"]);
        site.amend(to, &format!("{to}-asked"), &acceptance(&line));
        let said = site.syncs(to, &[]).said;
        assert_erased(&mut site.world, &all_three("metadata-orders-kraft"), &said);
    }
}
