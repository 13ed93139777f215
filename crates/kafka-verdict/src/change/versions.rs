//! Versions and editions of Kafka that cannot follow each other on the same disks.

use kube_verdict::diff::{Risk, Stake};

use super::Pair;
use super::storage::has_claim;
use crate::dialect::cpgen;
use crate::platform::image::{Image, version};
use crate::platform::process::{Process, Program};

pub fn risks(pair: &Pair) -> Vec<Risk> {
    let Pair { old, new, .. } = pair;
    let (Some(before), Some(after)) = (old.image, new.image) else { return Vec::new() };
    match old.program {
        // Metadata that moves is a risk of its own.
        Program::Kafka if old.is_kraft() == new.is_kraft() => {
            [order(pair, before, after), edition(pair, before, after)].into_iter().flatten().collect()
        }
        Program::Ksql => state(new, before, after).into_iter().collect(),
        _ => Vec::new(),
    }
}

fn shown((major, minor): (u32, u32)) -> String {
    format!("{major}.{minor}")
}

fn order(pair: &Pair, before: Image, after: Image) -> Option<Risk> {
    let Pair { old, new, .. } = pair;
    let (from, to) = (shown(before.release), shown(after.release));
    let protocol = |process: &Process| process.get("inter.broker.protocol.version").and_then(version);
    let (sentence, instead) = if !new.is_kraft() && after.kafka >= (4, 0) {
        (
            format!("brokers of {to} know no ZooKeeper, and do not start"),
            "stay below 8.0 (Kafka 4.0), and first migrate to KRaft as Kafka documents it".to_owned(),
        )
    } else if before.kafka < (3, 3) && after.kafka >= (4, 0) {
        (
            format!("{to} needs the metadata of Kafka 3.3 or later, which a cluster of {from} does not have: nodes do not start"),
            "first update to 7.9 (Kafka 3.9), and run `kafka-features --bootstrap-server HOST:9092 upgrade --metadata 3.9`"
                .to_owned(),
        )
    } else if after.kafka < before.kafka && new.is_kraft() {
        (
            format!(
                "nodes of {to} do not start if the cluster was created with {from}, or if its metadata has been upgraded since"
            ),
            format!(
                "stay with {from}, unless `kafka-features --bootstrap-server HOST:9092 describe` shows a finalized \
                 `metadata.version` of Kafka {} or older",
                shown(after.kafka)
            ),
        )
    } else if after.kafka < before.kafka && protocol(old).is_none_or(|version| version > after.kafka) {
        (
            format!("brokers of {to} may not understand what brokers of {from} have written with their newer protocol"),
            format!("stay with {from}: a step back needs an `inter.broker.protocol.version` that was never raised"),
        )
    } else if !new.is_kraft()
        && after.kafka > before.kafka
        && pair.before.brokers(old) > 1
        && protocol(new).is_none_or(|version| version > before.kafka)
    {
        (
            format!(
                "brokers of {to} speak a newer protocol than those of {from} understand, and copy nothing from them: until the \
                 last one has restarted, partitions lose replicas and can stop"
            ),
            format!(
                "set `inter.broker.protocol.version: \"{}\"` with the new version, and remove it when all brokers run",
                shown(before.kafka)
            ),
        )
    } else {
        return None;
    };
    Some(new.risk(Stake::Service, "version-order", sentence, instead))
}

fn edition(Pair { old, new, .. }: &Pair, before: Image, after: Image) -> Option<Risk> {
    // If only its name has said that the old image is `cp-server`, the new one may be a copy of it.
    let may_be_copy = new.is_renamed && !new.has_community_jars() && !cpgen::has_enterprise_topics(&old.properties);
    (before.is_enterprise && !after.is_enterprise && !may_be_copy && new.is_kraft()).then(|| {
        let sentence = "nodes of the community edition cannot read the metadata of the enterprise edition: it must be converted \
                        while the whole cluster is stopped";
        let instead = "keep the enterprise edition (in cpgen's values: `platform.edition: enterprise`), or copy the topics to a \
                       new platform";
        new.risk(Stake::Service, "edition-change", sentence.to_owned(), instead)
    })
}

/// ksqlDB 7.9 does not open the state of 8.x: `RocksDBException: Column families not opened: offsets`.
fn state(new: &Process, before: Image, after: Image) -> Option<Risk> {
    let folder = new.get("ksql.streams.state.dir").unwrap_or("/var/lib/kafka-streams");
    (before.kafka >= (4, 0) && after.kafka < (4, 0) && has_claim(folder, new)).then(|| {
        let (from, to) = (shown(before.release), shown(after.release));
        let sentence = format!("ksqlDB {to} cannot open the state that {from} has on its disks: queries with tables fail");
        let id = new.id;
        let instead = format!(
            "first `kubectl scale statefulset {} -n {} --replicas=0`, and delete its PVCs: ksqlDB reads its state again from \
             Kafka",
            kube_verdict::source::shell_word(&id.name), kube_verdict::source::shell_word(&id.namespace)
        );
        new.risk(Stake::Service, "ksql-state", sentence, instead)
    })
}
