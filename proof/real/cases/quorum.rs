//! Controllers join and leave a quorum that can change, and lose their disks, while a producer works.

use std::collections::BTreeMap;
use std::time::Duration;

use anyhow::{Context, Result, ensure};
use serde_json::json;

use super::booting::{BOOT, of};
use super::failing::{empty_controllers, under_load};
use super::migrating::Plan;
use super::{Case, Shape, Shared, When};
use crate::real::applier::Applier;
use crate::real::build::Line;
use crate::real::client::Client;
use crate::real::cluster::api::{has, name};
use crate::real::cluster::process::wait;
use crate::real::platform::{Platform, project};
use crate::real::stand::Stand;
use crate::real::timeline::Timeline;
use crate::support::excerpt::Excerpt;

/// These cases run on real nodes.
pub const CASES: &[Case] = &[
    Case {
        name: "quorum::dynamic",
        shape: Shape::Real(Shared::Nothing),
        when: When::Long,
        run: |stand| {
            let platform = started(stand, "dynamic")?;
            changes(stand, &platform, |_| Ok(()), most_disks)
        },
    },
    Case {
        name: "quorum::converted",
        shape: Shape::Real(Shared::Nothing),
        when: When::LongNewest,
        run: |stand| {
            let platform = started(stand, "static")?;
            let dynamic = platform.with(&["--set", "kraft.quorum=dynamic"]);
            changes(stand, &dynamic, |stand| convert(stand, &platform), |_, _| Ok(()))
        },
    },
    Case {
        name: "quorum::unregistered",
        shape: Shape::Real(Shared::Nothing),
        when: When::LongNewest,
        run: unregistered,
    },
];

/// On 8.4, controllers that leave are no longer registered.
fn unregistered(stand: &mut Stand) -> Result<String> {
    stand.clear()?;
    stand.import(Line::V8_4)?;
    let off = json!({ "enabled": false });
    let platform = of("kraft", "unregistered", stand, &[]).changed(&json!({
        "platform": { "version": Line::V8_4.version(), "edition": "community" },
        "kraft": { "quorum": "dynamic" }, "kafka": { "replicas": 1 },
        "schemaRegistry": off, "connect": off, "restProxy": off, "ksql": off, "controlCenter": off,
    }));
    platform.make_namespace(&stand.cluster)?;
    stand.changed_to(platform.clone());
    let cluster = &stand.cluster;
    Applier::of(cluster, &platform, &[])?.ends(0, &["complete"])?;
    let smaller = platform.with(&["--set", "kraft.replicas=2"]);
    Applier::of(cluster, &smaller, &[])?.ends(0, &["is removed from the quorum", "is unregistered", "complete"])?;
    let list = "kubectl exec -n unregistered orders-kraft-0 -- kafka-cluster list-endpoints --bootstrap-controller localhost:9093";
    let registered = cluster.shell(cluster.folder(), list)?;
    ensure!(registered.matches(" controller").count() == 2, "{registered}");
    Ok("a controller has left, and is not registered".to_owned())
}

/// Starts a platform with three controllers and three brokers.
fn started(stand: &mut Stand, quorum: &str) -> Result<Platform> {
    stand.clear()?;
    let overlay = project("proof/real/kraft.yaml");
    let only_kafka =
        "schemaRegistry.enabled=false,restProxy.enabled=false,ksql.enabled=false,controlCenter.enabled=false";
    let quorum = format!("platform.edition=community,kraft.quorum={quorum}");
    let wanted = of("kraft", "quorum", stand, &["-f", &overlay, "--set", only_kafka, "--set", &quorum]);
    let platform = stand.platform(wanted)?;
    platform.wait(&stand.cluster, BOOT)?;
    Ok(platform)
}

/// Makes a static quorum dynamic. A controller that loses its disk between the two stages joins again, too.
fn convert(stand: &Stand, platform: &Platform) -> Result<()> {
    let plan = Plan::write(stand, platform, "controllers")?;
    plan.run(stand, "1-upgrade")?;
    lose(stand, platform, 1, 3)?;
    plan.run(stand, "2-dynamic")
}

/// Two of three controllers lose their disks, which leaves none that leads. What the documentation says brings them back.
fn most_disks(stand: &Stand, platform: &Platform) -> Result<()> {
    empty_controllers(stand, platform, &[0, 1])?;
    let pod = |ordinal: u32| {
        let wanted = format!("{}-kraft-{ordinal}", platform.name);
        let pods = platform.pods(&stand.cluster, "kraft")?;
        pods.into_iter().find(|pod| name(pod) == wanted).with_context(|| format!("{wanted} is missing"))
    };
    wait("a quorum without a leader", Duration::from_secs(120), || {
        let metrics = stand.cluster.fetch(&pod(2)?, 9404, "/metrics")?;
        ensure!(metrics.contains("\nkafka_server_raft_metrics_current_leader -1"), "there is one");
        ensure!(has(&pod(1)?, "Ready"), "the second controller does not run");
        Ok(())
    })?;
    let commands = Excerpt::QUORUM_RECOVERY.text()?.replace("-n streaming", &format!("-n {}", platform.namespace));
    stand.cluster.shell(stand.cluster.folder(), &commands)?;
    members(stand, platform, 3)?;
    platform.wait(&stand.cluster, BOOT)?;
    // Only a quorum that works can create a topic.
    Client::outside(&stand.cluster, platform, Line::V8)?.make_topic("afterwards", 3, 3)
}

/// Goes from three to five controllers and back. The one that has begun the cluster loses its disk.
fn changes(
    stand: &mut Stand,
    platform: &Platform,
    first: impl FnOnce(&Stand) -> Result<()>,
    last: impl FnOnce(&Stand, &Platform) -> Result<()>,
) -> Result<String> {
    let mut took = Vec::new();
    let sent = under_load(stand, platform, "kept", |stand| {
        members(stand, platform, 3)?;
        first(stand)?;
        let timeline = Timeline::start(&stand.cluster, &platform.namespace)?;
        let grown = platform.with(&["--set", "kraft.replicas=5"]);
        grown.apply(&stand.cluster)?;
        grown.wait(&stand.cluster, BOOT)?;
        members(stand, platform, 5)?;
        took.push(format!("five controllers after {:.0} s", timeline.seconds()));
        let touched = timeline.replaced(|_| true);
        ensure!(touched.is_empty() && timeline.restarts().is_empty(), "{touched:?} {:?}", timeline.restarts());

        let begin = timeline.seconds();
        lose(stand, platform, 0, 5)?;
        took.push(format!("a lost disk replaced after {:.0} s", timeline.seconds() - begin));

        let fewer = Plan::write(stand, &grown.with(&["--replicas", "3"]), "controllers")?;
        fewer.run(stand, "1-controllers")?;
        members(stand, platform, 3)?;
        last(stand, platform)
    })?;
    stand.clear()?;
    Ok(format!(
        "{}; back to three; {} records acknowledged, none lost, none failed; longest silence {:.1} s",
        took.join(", "),
        sent.values.len(),
        sent.gap.as_secs_f64()
    ))
}

/// Waits until the quorum has this many members, and returns the id of each with that of its disk.
fn members(stand: &Stand, platform: &Platform, count: usize) -> Result<BTreeMap<u32, String>> {
    let outside = Client::outside(&stand.cluster, platform, Line::V8)?;
    wait(&format!("{count} members"), Duration::from_secs(300), || {
        let said = outside.tool("kafka-metadata-quorum", &["describe", "--replication"])?;
        let rows = said.lines().map(|line| line.split_whitespace().collect::<Vec<_>>());
        let voters = rows.filter(|row| matches!(row.last(), Some(&("Leader" | "Follower"))));
        let found: BTreeMap<u32, String> =
            voters.map(|row| Ok((row[0].parse()?, row[1].to_owned()))).collect::<Result<_>>()?;
        ensure!(found.len() == count, "{said}");
        Ok(found)
    })
}

/// Empties the disk of one of `count` controllers, and waits until it is a member with the new one.
fn lose(stand: &Stand, platform: &Platform, ordinal: usize, count: usize) -> Result<()> {
    let before = members(stand, platform, count)?;
    empty_controllers(stand, platform, &[ordinal])?;
    wait("a member with a new disk", Duration::from_secs(180), || {
        let now = members(stand, platform, count)?;
        let changed = now.iter().filter(|(id, directory)| before.get(*id) != Some(directory)).count();
        ensure!(changed == 1, "{now:?}");
        Ok(())
    })
}
