//! Topics that operators and Jobs create, and the defaults that brokers have for them.

pub mod cleanup;
pub mod retention;
pub mod state;

use std::collections::HashMap;

use crate::dialect::cpgen;
use crate::judge::combinations::units;
use crate::judge::connect::HISTORY;
use crate::judge::images::edition;
use crate::judge::replication::copies::single_state;
use crate::judge::replication::{MIN_ISR, copies};
use crate::judge::storage::disks::disks;
use crate::judge::storage::space;
use crate::judge::{At, Fault, combinations, warning};
use crate::platform::process::Process;
use crate::platform::{Declared, Platform, Topic};
use crate::property::Mistake;
use crate::topic::{judge_name, judge_replicas, judge_retention};
use cleanup::policy;
use retention::{brief, topic_limits};
use state::of_state;

/// The property of a topic that is wrong, and the mistake.
pub type Wrong = (&'static str, Mistake);

pub fn of_objects<'o>(platform: &Platform<'o>) -> Vec<Fault<'o>> {
    let connectors = platform.connectors.iter().map(|connector| &connector.process);
    let histories = connectors.filter_map(|one| Some(((one.namespace(), one.get(HISTORY)?), HISTORY)));
    let state: HashMap<(&str, &str), &str> =
        platform.processes.iter().flat_map(state::state_topics).chain(histories).collect();
    // The disks of each cluster, and how much of them the topics so far may fill.
    let mut space: HashMap<usize, (Option<(u64, u64)>, u64)> = HashMap::new();
    let mut faults = Vec::new();
    for Declared { id, topic, is_entry, broker } in &platform.topics {
        let server = broker.map(|at| &platform.processes[at]);
        let size = broker.zip(server).and_then(|(at, server)| {
            let (disks, used) = space.entry(at).or_insert_with(|| (disks(server, platform), 0));
            space::of_topic(topic, server, (*disks)?, used)
        });
        let property = state.get(&(id.namespace.as_str(), topic.name.as_str())).copied();
        let of_state = of_state(topic, property).or_else(|| single_state(topic, server, property));
        let order = topic_limits(topic).or_else(|| retention::segments_of_topic(topic, server));
        let mut found = vec![of_state, order, policy(topic), size, brief(topic)];
        // cpgen reports these for its own topics, as errors.
        if !is_entry {
            // An object without a name is a mistake of another kind.
            found.push(judge_name(&topic.name).filter(|_| !topic.name.is_empty()).map(|one| ("topicName", one)));
            found.push(number(topic, "retention.ms").and_then(judge_retention).map(|one| ("retention.ms", one)));
            found.push(replicas(topic, server, platform));
        }
        found.push(space::segments_of_topic(topic, server));
        found.extend([
            edition::of_topic(topic, server),
            copies::of_topic(topic, server),
            server.and_then(|server| retention::offsets_of_topic(topic, server)),
        ]);
        let found = found.into_iter().flatten().map(|(property, one)| (property.to_owned(), one));
        let mut rows = combinations::of_topic(topic, server);
        // cpgen has this check for its own topics.
        rows.retain(|(name, one)| !is_entry || name != "remote.storage.enable" || one.rule != combinations::MISSING);
        faults.extend(found.chain(rows).chain(units::slip(&topic.config)).map(|(property, one)| {
            let name = if *is_entry { cpgen::entry(cpgen::TOPICS, &topic.name, &property) } else { property };
            warning(id, one.rule, At::Property(name), one.sentence, one.fix)
        }));
    }
    faults
}

pub fn wrong(rule: &'static str, property: &'static str, sentence: String, fix: impl Into<String>) -> Option<Wrong> {
    Some((property, Mistake::warning(rule, sentence, fix.into())))
}

pub fn number(topic: &Topic, property: &str) -> Option<i64> {
    topic.config.get(property)?.trim().parse().ok()
}

fn replicas(topic: &Topic, server: Option<&Process>, platform: &Platform) -> Option<Wrong> {
    let brokers = server.and_then(|one| platform.brokers(one)).unwrap_or(i64::MAX);
    let needed = number(topic, MIN_ISR).or_else(|| server?.number(MIN_ISR)).unwrap_or(1);
    judge_replicas(topic.replicas?, brokers, needed, server.and_then(Process::version))
}
