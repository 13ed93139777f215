//! The way from ZooKeeper to KRaft, and on to the newest version.

use kube_verdict::source::{Finding, Findings, Severity};

use super::{Stage, Start, claims, in_namespace, write};
use crate::cli::PlanKraft;
use crate::commands::{Failure, Output, input};
use crate::model::component::COMPONENTS;
use crate::model::part::version::PlatformVersion;
use crate::model::{Metadata, Platform, Values};
use crate::values::{Node, Tree};

/// Runs `cpgen plan kraft`.
pub fn run(args: &PlanKraft, output: &mut Output) -> Result<(), Failure> {
    let start = Start::new(&args.plan, output)?;
    let mut findings = Findings::default();
    let tree = input::tree(&start.input, &mut findings)?;
    let platform = input::platform(&tree, &start.input, &start.exceptions, &mut findings)?;
    if platform.metadata != Metadata::Zookeeper {
        let place = tree.get(&["platform"]).map(|node| node.place.clone());
        let sentence = "the platform does not use ZooKeeper, so there is nothing to migrate";
        let fix = "name the values of a platform that runs with `platform.metadata: zookeeper`";
        let finding = Finding::error("cannot-migrate", "platform.metadata", sentence, fix);
        findings.push(match &place {
            Some(place) => finding.at(place),
            None => finding,
        });
        return Err(findings.into());
    }
    let newest = Values::default().platform.version.0;
    let to = args.to.as_deref().unwrap_or(&newest);
    if !PlatformVersion(to.to_owned()).has_zookeeper() {
        let pinned = pinned_images(&tree, &platform, to);
        if pinned.has_errors() {
            return Err(pinned.into());
        }
        output.warn(pinned);
    }
    let mut migrating = start.input.clone();
    migrating.set.push("platform.metadata=migration-controllers".to_owned());
    let tree = input::tree(&migrating, &mut findings)?;
    let migrating = input::platform(&tree, &migrating, &start.exceptions, &mut findings)?;
    let of_component = |component: &str| {
        let instance =
            migrating.instances.iter().find(|one| one.component == component && !one.storage.claims.is_empty());
        instance.map(|one| claims(one, 0..one.replicas)).unwrap_or_default()
    };
    let names = Names {
        plan: args.plan.output_dir.display().to_string(),
        namespace: in_namespace(platform.namespace.as_deref()),
        controller_claims: of_component("kraft"),
        zookeeper_claims: of_component("zookeeper"),
    };
    let stages = stages(&names, to);
    write(&start, "From ZooKeeper to KRaft", ABOUT, stages, output)
}

/// Finds images whose tag or digest would stay, while their pods get the files of version `to`. Without new brokers and
/// controllers the plan cannot finish.
fn pinned_images(tree: &Tree, platform: &Platform, to: &str) -> Findings {
    let mut findings = Findings::default();
    let set =
        |path: &[&str]| tree.get(path).filter(|own| matches!(&own.node, Node::Scalar { text, .. } if !text.is_empty()));
    for component in COMPONENTS.iter().filter(|component| component.key != "zookeeper") {
        let is_node = ["kafka", "kraft"].contains(&component.key);
        let is_deployed = platform.instances.iter().any(|instance| instance.component == component.name);
        let mut sections = vec![vec![component.key]];
        if let Some(Node::Map(clusters)) = tree.get(&[component.key, "clusters"]).map(|own| &own.node) {
            sections.extend(clusters.keys().map(|name| vec![component.key, "clusters", name]));
        }
        sections.retain(|section| is_node || is_deployed && set(&[section, &["version"][..]].concat()).is_none());
        for (section, field) in sections.iter().flat_map(|section| [(section, "tag"), (section, "digest")]) {
            let path = [section, &["image", field][..]].concat();
            let Some(pinned) = set(&path) else { continue };
            let sentence = format!("the pods would keep this image, and get the configuration of {to}");
            let fix = format!("remove it, or plan with `--to {}` and upgrade afterwards", platform.version);
            let severity = if is_node { Severity::Error } else { Severity::Warning };
            let finding = Finding::error("cannot-migrate", path.join("."), sentence, fix);
            findings.push(Finding { severity, ..finding }.at(&pinned.place));
        }
    }
    findings
}

const ABOUT: &str = "\
Apply one stage after another. Each folder has the manifests of the whole platform, and a page with the commands. A stage is
complete when its commands have ended. Then the next one can follow at once, or weeks later.

Clients go on working all the time. Brokers restart one after another, three times in all. Do not change anything else in the
platform until the last stage is complete.

Before you begin, back up your values, and try the plan on a copy of the platform.";

/// Names in the commands of the pages.
struct Names {
    /// The folder of the plan.
    plan: String,
    /// `-n streaming`, or nothing.
    namespace: String,
    /// The claims of the controllers.
    controller_claims: String,
    /// The claims of the ZooKeeper servers. Empty if they are not in the platform.
    zookeeper_claims: String,
}

fn stages(names: &Names, to: &str) -> Vec<Stage> {
    let Names { plan, namespace, controller_claims, zookeeper_claims } = names;
    let metadata = |stage: &str| format!("platform.metadata={stage}");
    let remove_controllers =
        format!("kubectl delete -R -f {plan}/2-controllers/kraft\nkubectl delete pvc{namespace} {controller_claims}\n");
    let no_way_back = "You cannot go back: Kafka's metadata is only in the controllers now.";
    let stop_zookeeper = match zookeeper_claims.as_str() {
        "" => String::new(),
        claims => format!(
            "Stop ZooKeeper. Its disks stay until you delete them:\n\n```sh\nkubectl delete -R -f {plan}/5-final/zookeeper\n```\n\n\
             `kubectl delete pvc{namespace} {claims}` deletes the disks.\n\n"
        ),
    };
    let migrate = |folder, title, stage: &str, about: &str, back: String| Stage {
        folder,
        title,
        set: vec![metadata(stage)],
        about: about.to_owned(),
        back,
        ..Stage::default()
    };
    let upgrade = |folder, title, set: &[&str], about: String| {
        Stage {
        folder,
        title,
        set: set.iter().map(|key| format!("{key}={to}")).chain([metadata("kraft")]).collect(),
        about,
        back: "Apply the stage before again. `cpgen diff` reports `version-order` for an older Kafka, because it cannot see the \
               metadata version. The rollback is safe until that is raised."
            .to_owned(),
        ..Stage::default()
    }
    };
    let mut stages = vec![
        migrate(
            "1-check",
            "Check the brokers",
            "migration-check",
            "Nothing changes yet. A Job waits until all partitions have all their replicas, no partition moves, no disk has \
             failed or is nearly full, and the cluster id in your values is right. This takes seconds.",
            "Nothing has to be taken back.".to_owned(),
        ),
        Stage {
            removes: remove_controllers.clone(),
            ..migrate(
                "2-controllers",
                "Start the controllers",
                "migration-controllers",
                "KRaft controllers start beside ZooKeeper, and wait for the brokers. This takes a minute. Clients notice nothing.",
                "Remove the controllers and their disks:".to_owned(),
            )
        },
        Stage {
            returns: &["back", "1-check"],
            removes: remove_controllers,
            ..migrate(
                "3-copy",
                "Copy the metadata",
                "migration-copy",
                "Brokers restart one after another, and register with the controllers too. When the last one is back, the \
                 controllers copy topics, permissions, users and quotas from ZooKeeper within seconds. From then on, they decide, \
                 and write each change to ZooKeeper too. A restart takes about a minute for each broker, and longer if it has much \
                 data.",
                "The controllers stop, and a broker takes their place. Then brokers restart without the migration. Another try \
                 needs controllers with empty disks:"
                    .to_owned(),
            )
        },
        migrate(
            "4-brokers",
            "Move the brokers to KRaft",
            "migration-brokers",
            "Brokers restart one after another, and no longer use ZooKeeper. The controllers still write each change to it, so \
             that you can go back. Stay here for some days, and watch your clients.",
            "Apply `3-copy` again. Brokers restart one after another.".to_owned(),
        ),
        migrate(
            "5-final",
            "Finish the migration",
            "migration-final",
            "**After this stage you cannot go back.** The controllers restart one after another, and no longer write to \
             ZooKeeper, which still runs. This takes some minutes. Clients notice nothing.",
            no_way_back.to_owned(),
        ),
        Stage {
            then: format!(
                "{stop_zookeeper}Set `platform.metadata: kraft` in your values, and remove the section `zookeeper`. `cpgen render` \
                 then gives what runs.\n\n"
            ),
            ..migrate(
                "6-kraft",
                "Remove ZooKeeper",
                "kraft",
                "From now on, nothing needs ZooKeeper. No pod restarts.",
                no_way_back.to_owned(),
            )
        },
        upgrade(
            "7-new-controllers",
            "Upgrade the controllers",
            &["kraft.version"],
            format!("Controllers restart one after another with version {to}. This takes some minutes."),
        ),
        upgrade(
            "8-new-brokers",
            "Upgrade the brokers",
            &["kraft.version", "kafka.version"],
            format!(
                "Brokers restart one after another with version {to}. It refuses clients older than Kafka 2.1: look for them \
                 first, in the metric `DeprecatedRequestsPerSec` of the brokers."
            ),
        ),
        Stage {
            then: format!("Set `platform.version: {to}` in your values. `cpgen render` then gives what runs.\n\n"),
            back: "Apply the stage before again. ksqlDB 7.9 cannot open the state of version 8 (`ksql-state` in `cpgen diff`): \
                   first scale it to 0 and delete its PVCs. It restores its state from Kafka."
                .to_owned(),
            ..upgrade(
                "9-new-platform",
                "Upgrade everything else",
                &["kraft.version", "kafka.version", "platform.version"],
                format!("All other components restart with version {to}."),
            )
        },
    ];
    // Version 7.9 has only one metadata version.
    if PlatformVersion(to.to_owned()).has_metadata_versions() {
        let mut raise = upgrade(
            "10-metadata",
            "Raise the metadata version",
            &["kraft.version", "kafka.version", "platform.version"],
            format!(
                "Wait some days, until you are sure that you keep version {to}: **after this stage you cannot go back to an older \
                 one.** A Job raises the version of Kafka's metadata to the newest of {to}, and then its features, such as \
                 the new protocols for consumer groups and transactions. This takes a minute. No pod restarts."
            ),
        );
        raise.set.push("kraft.metadataVersion=newest".to_owned());
        raise.back = "You cannot go back: older versions do not understand the new metadata.".to_owned();
        stages.push(raise);
    }
    stages.push(Stage {
        folder: "back",
        after: Some("3-copy"),
        title: "Go back to ZooKeeper",
        set: vec![metadata("migration-back")],
        about: "This is the first step on the way back from stage `3-copy`, whose page has all commands.".to_owned(),
        then: "Go on with the commands on that page. Do not start the controllers with their old disks again: they would undo what \
               has changed since.\n\n"
            .to_owned(),
        back: "Finish the way back first. Then begin again with `2-controllers`.".to_owned(),
        ..Stage::default()
    });
    stages
}
