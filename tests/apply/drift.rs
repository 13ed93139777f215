//! With `provisioning.repair`, unchanged values repair the drift that the watcher has found.

use serde_json::{Value, json};

use super::lab::{Lab, start_watcher};
use crate::support::memory::{End, Event, Manager, Moment, Repeated, World};

fn lab() -> Lab {
    let values = |repair: bool| {
        let teams = json!({ "shop": { "owns": ["shop."], "topics": { "shop.orders": {} } } });
        json!({ "topics": { "payments": {} }, "teams": teams, "provisioning": { "repair": repair } })
    };
    Lab::new(&[("repairing", values(true)), ("reporting", values(false))])
}

fn watched(lab: &Lab, values: &str) -> World {
    let mut world = lab.answering(values);
    start_watcher(&mut world);
    world
}

fn found(world: &mut World) -> &mut Vec<Value> {
    &mut world.kafka.as_mut().unwrap().found
}

fn drift(world: &mut World, kind: &str, team: Option<&str>) {
    found(world)
        .push(json!({ "kind": kind, "type": "topic", "name": "drifted", "text": "it would change it", "team": team }));
}

#[test]
fn each_apply_runs_only_the_job_of_the_team_that_has_drifted() {
    let lab = lab();
    let mut world = watched(&lab, "repairing");
    for (kind, team) in [("declared-missing", None), ("declared-missing", None), ("declared-differs", Some("shop"))] {
        drift(&mut world, kind, team);
        assert_eq!(lab.ends(&mut world, "-f repairing.yaml --dry-run", 0, &["topic drifted", "run again: "]).writes, 0);
        let run = world.run_with(&*lab.command("-f repairing.yaml"), End::Never);
        assert!(run.said.contains("Repair it?") && run.said.ends_with("\ncomplete\n"), "{}", run.said);
        assert!(matches!(&run.deleted[..], [job] if job.name.contains("shop") == team.is_some()), "{:?}", run.deleted);
        assert!(found(&mut world).is_empty());
    }
    assert!(lab.ends(&mut world, "-f repairing.yaml", 0, &["complete"]).deleted.is_empty());
}

#[test]
fn a_killed_repair_continues() {
    let lab = lab();
    let mut start = watched(&lab, "repairing");
    drift(&mut start, "declared-missing", None);
    for write in 1..=lab.ends(&mut start.clone(), "-f repairing.yaml", 0, &["run again: "]).writes {
        let mut world = start.clone();
        lab.run(&mut world, "-f repairing.yaml", End::AfterWrites(write));
        let said = lab.ends(&mut world, "-f repairing.yaml", 0, &["complete"]).said;
        lab.assert_complete(&world, "repairing", &said);
        assert!(found(&mut world).is_empty(), "{said}");
    }
}

#[test]
fn without_the_key_nothing_is_repaired() {
    let lab = lab();
    let mut world = watched(&lab, "reporting");
    drift(&mut world, "declared-missing", None);
    let run = lab.ends(&mut world, "-f reporting.yaml", 0, &["Set `provisioning.repair: true`", "complete, but"]);
    assert!(run.deleted.is_empty() && found(&mut world).len() == 1, "{}", run.said);
}

#[test]
fn a_platform_that_kubectl_has_applied_is_repaired() {
    let (lab, mut world) = (lab(), World::answering());
    world.apply_all(&lab.manifests("repairing"), Manager::ClientSide);
    world.settle();
    start_watcher(&mut world);
    drift(&mut world, "declared-missing", None);
    let said = lab.ends(&mut world, "-f repairing.yaml", 0, &["run again: "]).said;
    assert!(found(&mut world).is_empty(), "{said}");
}

#[test]
fn a_revert_or_a_second_run_during_the_question_ends_the_repair() {
    let lab = lab();
    let mut start = watched(&lab, "repairing");
    drift(&mut start, "declared-missing", None);
    let command = lab.command("-f repairing.yaml");
    let moments = start.clone().run_with(&*command, End::Never).moments;
    let question = moments.iter().rposition(|moment| *moment == Moment::Question).unwrap();
    let revert = Event::Apply(lab.manifests("reporting").to_vec());
    let second_run = Event::SecondRun(Repeated::new(lab.command("-f repairing.yaml --yes")));
    for (event, reason) in [(revert, "has changed"), (second_run, "lost its lock")] {
        let run = start.clone().run_disturbed(&command, question, event);
        assert!(run.code == Some(1) && run.said.contains(reason) && run.deleted.is_empty(), "{}", run.said);
    }
}
