//! The way to a quorum whose members can change, and to another number of controllers.

use kube_verdict::source::{Finding, Findings};

use super::{Stage, Start, claims, in_namespace, write};
use crate::cli::PlanControllers;
use crate::commands::{Failure, Output, input};
use crate::model::component::kraft;

/// Runs `cpgen plan controllers`.
pub fn run(args: &PlanControllers, output: &mut Output) -> Result<(), Failure> {
    let start = Start::new(&args.plan, output)?;
    let mut findings = Findings::default();
    let tree = input::tree(&start.input, &mut findings)?;
    let platform = input::platform(&tree, &start.input, &start.exceptions, &mut findings)?;
    let pool = platform.cluster.controller_pools().next();
    let instance = pool.and_then(|pool| platform.instances.iter().find(|one| one.name == pool.stateful_set));
    let Some(controllers) = instance else {
        let sentence = "these values render no KRaft controllers";
        let fix = "name the values of the platform that has them";
        findings.push(Finding::error("cannot-join", "kraft", sentence, fix));
        return Err(findings.into());
    };
    let now = platform.cluster.controllers().count() as u32;
    let wanted = args.replicas.unwrap_or(now);
    if wanted != now && controllers.component != kraft::COMPONENT.name {
        return Err(Failure::Usage(
            "nodes of `kafka` are the controllers, so their number follows its `replicas`; without --replicas, this command \
             makes the quorum dynamic, and new nodes then join by themselves"
                .to_owned(),
        ));
    }
    if wanted <= now / 2 {
        let least = now / 2 + 1;
        return Err(Failure::Usage(format!(
            "more than half of the {now} controllers have to stay; first go to --replicas {least}"
        )));
    }
    let is_dynamic = platform.quorum.is_dynamic();
    let mut stages = if is_dynamic { Vec::new() } else { conversion() };
    if wanted != now {
        let namespace = in_namespace(platform.namespace.as_deref());
        let delete = format!("kubectl delete pvc{namespace} {}\n", claims(controllers, wanted..now));
        stages.push(resize(if is_dynamic { "1-controllers" } else { "3-controllers" }, now, wanted, &delete));
    }
    if stages.is_empty() {
        return Err(Failure::Usage(format!(
            "the quorum is dynamic and has {now} controllers, so there is nothing to do; write another number with --replicas"
        )));
    }
    write(&start, "Change the controllers", ABOUT, stages, output)
}

const ABOUT: &str = "\
Apply one stage after another. Each folder has the manifests of the whole platform, and a page with the commands. Clients go on \
working all the time.

Afterwards, write `kraft.quorum: dynamic` and any new `kraft.replicas` to your values. `cpgen render` then gives what runs.";

/// Makes a static quorum dynamic.
fn conversion() -> Vec<Stage> {
    vec![
        Stage {
            folder: "1-upgrade",
            title: "Let controllers join",
            set: vec!["kraft.quorum=upgrade".to_owned()],
            about: "A Job tells Kafka that the members of its quorum can change. This takes seconds, and nothing restarts.".to_owned(),
            back: "You cannot undo this stage. Kafka works as before, so you can stop here.".to_owned(),
            ..Stage::default()
        },
        Stage {
            folder: "2-dynamic",
            title: "Use the dynamic quorum",
            set: vec!["kraft.quorum=dynamic".to_owned()],
            about: "Controllers and brokers restart one after another. From then on, a controller that loses its disk joins again by \
                    itself."
                .to_owned(),
            back: "Apply the stage before again.".to_owned(),
            ..Stage::default()
        },
    ]
}

/// Goes from one number of controllers to another. `delete` removes the disks that are left.
fn resize(folder: &'static str, now: u32, wanted: u32, delete: &str) -> Stage {
    let (about, then) = if wanted > now {
        ("New controllers start, copy the metadata, and join the quorum. Nothing restarts.", String::new())
    } else {
        (
            "The controllers with the highest numbers stop. Then the Job removes them from the quorum. Nothing restarts.",
            format!("Their disks stay. Delete them when all is well:\n\n```sh\n{delete}```\n\n"),
        )
    };
    Stage {
        folder,
        title: "Change the number of controllers",
        set: vec!["kraft.quorum=changing".to_owned(), format!("kraft.replicas={wanted}")],
        about: about.to_owned(),
        then,
        back: format!("Plan again, with `--replicas {now}`."),
        ..Stage::default()
    }
}
