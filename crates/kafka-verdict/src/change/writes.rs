//! Which messages brokers accept, and how many replicas must have them.

use kube_verdict::diff::{Risk, Stake};
use kube_verdict::source::counted;

use super::Pair;
use super::number::number;
use super::retention::KEEP;
use crate::platform::process::{Process, Program};

pub fn risks(pair: &Pair) -> Vec<Risk> {
    if pair.old.program != Program::Kafka || !pair.old.is_broker() {
        return Vec::new();
    }
    [size(pair.old, pair.new), spare(pair), early(pair), election(pair)].into_iter().flatten().collect()
}

fn size(old: &Process, new: &Process) -> Option<Risk> {
    let (before, after) = (number(old, "message.max.bytes")?, number(new, "message.max.bytes")?);
    (after < before).then(|| {
        let sentence = format!(
            "producers cannot send messages of more than {after} bytes any more, in all topics without a \
             `max.message.bytes` of their own; until now {before} were allowed"
        );
        new.risk(Stake::Service, "smaller-messages", sentence, format!("{KEEP} max.message.bytes={before}`"))
    })
}

/// Writes with `acks=all` stop if fewer than `min.insync.replicas` are there.
fn spare(pair: &Pair) -> Option<Risk> {
    let Pair { old, new, .. } = pair;
    let replicas = number(old, "default.replication.factor")?;
    let has_spare = |broker: &Process| number(broker, "min.insync.replicas").is_some_and(|needed| needed < replicas);
    (replicas > 1 && has_spare(old) && !has_spare(new)).then(|| {
        let sentence = format!(
            "topics have {replicas} replicas (`default.replication.factor`), and writes with `acks=all` need all of them: they \
             stop while a broker is missing, also while each broker restarts for this change"
        );
        let instead = format!("set `min.insync.replicas` to {} at most, so that one broker can be missing", replicas - 1);
        new.risk(Stake::Service, "spare-replica", sentence, instead)
    })
}

/// Before Kafka 3.7, a topic with fewer replicas than `min.insync.replicas` takes no write with `acks=all` (KAFKA-15583).
fn early(Pair { old, new, before, .. }: &Pair) -> Option<Risk> {
    let (was, needed) = (number(old, "min.insync.replicas")?, number(new, "min.insync.replicas")?);
    let factors = ["default.replication.factor", "offsets.topic.replication.factor"];
    let replicas = factors.iter().filter_map(|property| number(old, property)).min()?.min(before.brokers(old));
    let is_capped = new.image.is_none_or(|image| image.kafka >= (3, 7));
    (!is_capped && replicas > 0 && was <= replicas && replicas < needed).then(|| {
        let sentence = format!(
            "`min.insync.replicas` rises to {needed}, and the topics that exist have {}: their writes with `acks=all` fail, and so \
             do the commits of offsets",
            counted(replicas, "replica")
        );
        let instead = "first give these topics more replicas, and only then raise the minimum (`cpgen plan change` writes the stages)";
        new.risk(Stake::Service, "few-replicas", sentence, instead)
    })
}

fn election(pair: &Pair) -> Option<Risk> {
    const PROPERTY: &str = "unclean.leader.election.enable";
    let Pair { old, new, after, .. } = pair;
    let is_on = |broker: &Process| broker.get(PROPERTY).is_some_and(|value| value.eq_ignore_ascii_case("true"));
    (is_on(new) && !is_on(old) && after.brokers(new) > 1).then(|| {
        let sentence = "a replica without the newest messages can become leader, and these messages are then lost on all brokers";
        let instead = "leave it off, and only when all other replicas of a partition are lost for good, run \
                       `kafka-leader-election --bootstrap-server HOST:9092 --election-type UNCLEAN --topic TOPIC --partition N`";
        new.risk(Stake::Data, "unclean-leader", sentence.to_owned(), instead)
    })
}
