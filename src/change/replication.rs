//! Replication factors and values of `min.insync.replicas` that change in the files, but not in the topics or the cluster that
//! exist. `diff` names them, and a plan carries them there.

use std::collections::BTreeMap;

use kafka_verdict::change::{Count, Replication, Setting};
use kube_verdict::diff::{Diff, Id, Object, Risk, Stake};
use kube_verdict::source::excerpt;
use serde_json::Value;

use super::state::{State, is_state_file};

pub(crate) const RULE: &str = "replication-stays";
/// The connectors of mirrors have this property.
const ALIAS: &str = "source.cluster.alias";

/// A setting on both sides.
#[derive(Clone, Debug)]
pub(crate) struct Shift {
    /// `None` if its topics are new.
    pub old: Option<Setting>,
    pub new: Setting,
    /// False if an earlier workload, such as another pool, has the same property for the same topics.
    pub is_first: bool,
}

impl Shift {
    /// Returns the old value. Topics that are new have never had another one.
    pub fn was(&self) -> Option<u32> {
        self.old.as_ref().unwrap_or(&self.new).value
    }

    pub fn has_changed(&self) -> bool {
        self.was() != self.new.value
    }

    /// True if the Job of a plan has something to do or to check for it.
    pub fn needs_job(&self) -> bool {
        self.has_changed() && self.new.count != Count::DefaultReplicas
    }
}

/// The settings of a change.
pub(crate) struct Shifts {
    pub all: Vec<Shift>,
    /// The number of brokers before and after.
    pub brokers: [i64; 2],
    /// True if Self-Balancing fills new brokers.
    pub is_self_balancing: bool,
}

impl Shifts {
    pub fn of(diff: &Diff) -> Shifts {
        let [old, new] = super::sides(diff);
        let states =
            [&old, &new].map(|side| State::read(side.iter().copied().filter(|one| may_have_shifts(&one.stored))));
        Shifts::read(&states, [&old, &new])
    }

    pub(super) fn read(states: &[State; 2], objects: [&[&Object]; 2]) -> Shifts {
        let [mut old, mut new] = objects.map(|side| Replication::read(side.iter().copied()));
        old.settings.extend(of_mirrors(&states[0]));
        new.settings.extend(of_mirrors(&states[1]));
        let key = |setting: &Setting| {
            (setting.workload.namespace.clone(), setting.platform.clone(), setting.property, setting.topics.clone())
        };
        let mut earlier: BTreeMap<_, (Vec<Setting>, bool)> = BTreeMap::new();
        old.settings.into_iter().for_each(|setting| earlier.entry(key(&setting)).or_default().0.push(setting));
        let pair = |new: Setting| {
            let (candidates, is_paired) = earlier.entry(key(&new)).or_default();
            let old = candidates.iter().find(|old| old.workload == new.workload).or(candidates.first()).cloned();
            Shift { old, new, is_first: !std::mem::replace(is_paired, true) }
        };
        let all = new.settings.into_iter().map(pair).collect();
        Shifts { all, brokers: [old.brokers, new.brokers], is_self_balancing: old.is_self_balancing }
    }

    /// Returns one risk for the topics of each platform, and one for its cluster-wide minimum.
    pub(super) fn risks(&self) -> Vec<Risk> {
        let mut groups: BTreeMap<_, Vec<&Shift>> = BTreeMap::new();
        for shift in self.all.iter().filter(|shift| shift.needs_job() && shift.new.is_stored) {
            let Setting { workload, platform, count, .. } = &shift.new;
            groups.entry((&workload.namespace, platform, *count == Count::DefaultMinIsr)).or_default().push(shift);
        }
        groups.into_values().map(risk).collect()
    }
}

fn risk(mut shifts: Vec<&Shift>) -> Risk {
    const SHOWN: usize = 4;
    // The brokers' own topics matter most.
    shifts.sort_by_key(|shift| shift.new.section != ["kafka"]);
    let first = shifts[0];
    let text = |value: Option<u32>| value.map_or("the default".to_owned(), |number| number.to_string());
    let change = format!("`{}` changes from {} to {}", first.new.property, text(first.was()), text(first.new.value));
    let (sentence, by_hand) = if first.new.count == Count::DefaultMinIsr {
        (
            format!(
                "{change} only in the files: with Eligible Leader Replicas, the value that the cluster has stored wins"
            ),
            "run `kafka-configs --alter --entity-type brokers --entity-default --add-config min.insync.replicas=NUMBER`",
        )
    } else {
        let mut topics: Vec<String> =
            shifts.iter().map(|shift| format!("`{}`", excerpt(&shift.new.topics[0]))).collect();
        topics.dedup();
        let more = topics.len().checked_sub(SHOWN).filter(|more| *more > 0).map(|more| format!(" and {more} more"));
        topics.truncate(SHOWN);
        let sentence = format!(
            "{change}, but topics that exist keep their replicas and their own `min.insync.replicas`: {}{}",
            topics.join(", "),
            more.unwrap_or_default()
        );
        (sentence, "change these topics with `kafka-reassign-partitions` and `kafka-configs`")
    };
    let instead = format!("apply it in the stages of `cpgen plan change`, or {by_hand}");
    Risk { stake: Stake::Data, object: first.new.workload.clone(), rule: RULE, sentence, instead }
}

/// False for the objects of provisioning, which can be large, unless they have the connector of a mirror.
pub(crate) fn may_have_shifts(object: &Value) -> bool {
    let mut files = object["data"].as_object().into_iter().flatten().filter(|(name, _)| is_state_file(name));
    object["metadata"]["labels"]["app.kubernetes.io/name"] != "provisioning"
        || files.any(|(_, text)| text.as_str().is_some_and(|text| text.contains(ALIAS)))
}

/// Returns the settings of the topics that the connectors of mirrors keep for themselves.
fn of_mirrors(state: &State) -> Vec<Setting> {
    let mut settings = Vec::new();
    for ((platform, _), (id, connector)) in state.entries("connectors") {
        let text = |property: &str| connector["config"][property].as_str();
        let Some(alias) = text(ALIAS) else { continue };
        let (property, topic) = match text("connector.class").and_then(|class| class.rsplit('.').next()) {
            Some("MirrorSourceConnector") if text("offset-syncs.topic.location") == Some("target") => {
                ("offset-syncs.topic.replication.factor", format!("mm2-offset-syncs.{alias}.internal"))
            }
            Some("MirrorCheckpointConnector") => {
                ("checkpoints.topic.replication.factor", format!("{alias}.checkpoints.internal"))
            }
            Some("MirrorHeartbeatConnector") => ("heartbeats.topic.replication.factor", "heartbeats".to_owned()),
            _ => continue,
        };
        settings.push(Setting {
            workload: Id::clone(id),
            platform: platform.rsplit('/').next().unwrap_or_default().to_owned(),
            section: Vec::new(),
            property,
            count: Count::Replicas,
            topics: vec![topic],
            value: text(property).and_then(|number| number.trim().parse().ok()),
            is_written: text(property).is_some(),
            is_stored: true,
        });
    }
    settings
}
