//! From ZooKeeper to KRaft.

use kube_verdict::source::Findings;
use serde_json::json;

use super::{claims, images, leftovers};
use crate::model::Metadata;
use crate::model::component::{kraft, zookeeper};
use crate::model::resolved::object_name;
use crate::plan::draft::{Draft, State, Style};
use crate::plan::step::{Back, Step, Way};

const METADATA: [&str; 2] = ["platform", "metadata"];
const CHECK: &str = "migration-check";

const ORDER: [Metadata; 7] = [
    Metadata::Zookeeper,
    Metadata::MigrationCheck,
    Metadata::MigrationControllers,
    Metadata::MigrationCopy,
    Metadata::MigrationBrokers,
    Metadata::MigrationFinal,
    Metadata::Kraft,
];

pub(in crate::plan) fn stages(draft: &mut Draft) -> Result<(), Findings> {
    let (start, target, mut next) = draft.sides();
    let position = |state: &State| ORDER.iter().position(|one| *one == state.platform.metadata);
    let Some((from, to)) = position(&start).zip(position(&target)).filter(|(from, to)| from < to) else {
        return Ok(());
    };
    if from <= 1 {
        next.take(&["kraft"], &target.side);
        // What needs version 8 comes after the upgrade.
        for key in ["version", "image", "quorum", "metadataVersion"] {
            next.take(&["kraft", key], &start.side);
        }
        let inherits_other =
            start.values.kraft.version.is_none() && start.values.platform.version != *start.kafka_version();
        if inherits_other && draft.style == Style::Change || !start.version(&start.values.kraft.version).has_kraft() {
            next.set(&["kraft", "version"], &*start.kafka_version().0);
        }
        if start.kafka_version() == target.version(&target.values.kraft.version) {
            next.take(&["kraft", "image"], &target.side);
            images::pin(&["kraft"], &target, &mut next);
        } else if images::repository(&start, &["kafka"]) == images::repository(&target, &["kafka"]) {
            // Otherwise they come from the old registry, as the brokers do until their upgrade.
            next.take(&["kraft", "image", "repository"], &target.side);
            images::pin(&["kraft"], &target, &mut next);
        }
    }
    // A stage that the old values have begun may not be complete.
    for metadata in &ORDER[from.max(1)..=to] {
        next.set(&METADATA, json!(metadata));
        let step = step(*metadata, &draft.now, &target, draft.style, &next);
        draft.push(Step { is_kept: true, ..step }, next.clone())?;
    }
    Ok(())
}

fn step(metadata: Metadata, now: &State, target: &State, style: Style, side: &crate::plan::Side) -> Step {
    let named = |name, released, title, about: &str, back| Step {
        released_name: Some(released),
        back,
        ..Step::new(name, title, about)
    };
    let never = || Back::Never("Kafka's metadata is only in the controllers now.");
    let controllers = object_name(&target.values, &kraft::COMPONENT, None);
    let deletes = claims(target, &controllers, 0..target.values.kraft.replicas.0);
    match metadata {
        Metadata::MigrationControllers => named(
            "migration-controllers",
            "controllers",
            "Start the controllers",
            "KRaft controllers start beside ZooKeeper, and wait for the brokers. Clients notice nothing.",
            Back::Edges(Way { note: "The controllers go with their PVCs.", deletes, ..Way::default() }),
        ),
        Metadata::MigrationCopy => {
            let mut back = side.clone();
            back.set(&METADATA, json!(Metadata::MigrationBack));
            let about = "The controllers stop, and a broker takes their place. Do not start them with their old PVCs again: they \
                         would undo what has changed since.";
            let detour = Some(Box::new((named("migration-back", "back", "", about, Back::IfSafe), back)));
            let note = "The controllers stop, and a broker takes their place. Then the brokers leave the migration. Another try \
                        needs controllers with empty PVCs.";
            named(
                "migration-copy",
                "copy",
                "Copy the metadata",
                "The brokers register with the controllers too. When the last one has, the controllers copy topics, ACLs, users and \
                 quotas from ZooKeeper within seconds. From then on they decide, and write each change to ZooKeeper too.",
                Back::Edges(Way { note, to: Some(CHECK), detour, deletes, ..Way::default() }),
            )
        }
        Metadata::MigrationBrokers => named(
            "migration-brokers",
            "brokers",
            "Move the brokers to KRaft",
            "The brokers no longer use ZooKeeper. The controllers still write each change to it, so that you can go back. Stay here \
             for some days, and watch your clients.",
            Back::Edges(Way::default()),
        ),
        Metadata::MigrationFinal => named(
            "migration-final",
            "final",
            "Finish the migration",
            "The controllers no longer write to ZooKeeper, which still runs. Clients notice nothing.",
            never(),
        ),
        Metadata::Kraft => {
            let servers = object_name(&now.values, &zookeeper::COMPONENT, None);
            let mut then = leftovers(now, &claims(now, &servers, 0..now.values.zookeeper.replicas.0));
            if style == Style::Released {
                then.push_str("\n\nSet `platform.metadata: kraft` in your values, and remove the section `zookeeper`. `cpgen render` then gives what runs.");
            }
            let back = Back::Needless("Nothing has read ZooKeeper since the stage before.");
            Step {
                then,
                ..named("remove-zookeeper", "kraft", "Remove ZooKeeper", "From now on, nothing needs ZooKeeper.", back)
            }
        }
        Metadata::Zookeeper | Metadata::MigrationCheck | Metadata::MigrationBack => named(
            CHECK,
            "check",
            "Check the brokers",
            "Nothing changes yet. A Job waits until all replicas are in sync, no partition moves, no disk has failed or is nearly \
             full, and the cluster id in your values is right.",
            Back::Edges(Way::default()),
        ),
    }
}
