//! Clients that get their answers late: by a quota, or because writes are slow. Reads are not timed, because they wait for records.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use kube_verdict::source::excerpt;
use serde::Serialize;

use super::{MOST_WARNINGS_OF_KIND, Scene, of_metrics};
use crate::observe::health::{Kind, Problem, Remedy, listed};
use crate::observe::limits::{SLOW_WRITE_MILLIS, THROTTLE_MILLIS};
use crate::observe::traffic::{Occurrences, Window, decoded};
use crate::observe::{Observation, pod};

/// The phases of a write: Kafka's name, what happens, and what helps.
const PHASES: [[&str; 3]; 5] = [
    [
        "RequestQueue",
        "waiting for a request handler",
        "Give the broker more CPU in `resources`, or raise `num.io.threads` in `kafka.config`.",
    ],
    [
        "Local",
        "writing to the log",
        "Look at the disk and the CPU limit of the broker, and at `flush.messages` and `compression.type` of its topics.",
    ],
    [
        REMOTE,
        "waiting for followers",
        "Look at the network between the brokers, and at the disks of the followers. `num.replica.fetchers` in `kafka.config` adds threads.",
    ],
    [
        "ResponseQueue",
        "waiting for a network thread",
        "Give the broker more CPU in `resources`, or raise `num.network.threads` in `kafka.config`.",
    ],
    ["ResponseSend", "sending the answer", "Look at the network between the broker and its clients."],
];
const REMOTE: &str = "Remote";

#[derive(Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct WriteTime {
    pub broker: String,
    pub millis: u64,
    /// Kafka's name of the longest phase.
    pub phase: &'static str,
    #[serde(skip)]
    pub activity: &'static str,
    #[serde(skip)]
    fix: &'static str,
}

/// Returns the time of each broker that has taken writes, the slowest first.
pub(super) fn write_times(observation: &Observation) -> Vec<(&Window, WriteTime)> {
    let mut times = Vec::from_iter(observation.brokers().filter_map(|broker| {
        let of =
            |phase: &str| observation.windows_of(broker, "WriteTime").find(|window| window.label("phase") == phase);
        let micros = |[phase, ..]: &[&str; 3]| of(phase).map(|window| (window.value * 1e3) as u64);
        let (total, [phase, activity, fix]) = (of("Total")?, PHASES.into_iter().max_by_key(micros)?);
        Some((
            total,
            WriteTime {
                broker: pod::name(broker).to_owned(),
                millis: total.value.round() as u64,
                phase,
                activity,
                fix,
            },
        ))
    }));
    times.sort_by_key(|(_, time)| Reverse(time.millis));
    times
}

pub(super) fn slow_writes(scene: &Scene) -> Vec<Problem> {
    let (mut slow, quick): (Vec<_>, Vec<_>) =
        write_times(scene.observation).into_iter().partition(|(_, time)| time.millis >= SLOW_WRITE_MILLIS);
    slow.retain(|(total, _)| scene.is_steady && Occurrences::of([*total]).is_some_and(Occurrences::is_lasting));
    let of_phase = |[phase, ..]: [&str; 3]| {
        let own = Vec::from_iter(slow.iter().filter(|(_, time)| time.phase == phase));
        let (total, WriteTime { millis, activity, fix, .. }) = own.first()?;
        // Kafka does not say for which follower a leader waits. But a broker never waits for itself.
        let stands_out =
            |time: &&WriteTime| time.phase != REMOTE && time.millis >= SLOW_WRITE_MILLIS || time.millis < millis / 4;
        let others = Vec::from_iter(slow.iter().chain(&quick).map(|(_, time)| time).filter(stands_out));
        let follower = match others[..] {
            [only] if phase == REMOTE && own.len() > 1 => {
                format!(", probably for {}, the only leader that does not wait", only.broker)
            }
            _ => String::new(),
        };
        let subjects = own.iter().map(|(_, time)| time.broker.clone()).collect();
        let warning = Problem { subjects, ..Problem::new(Kind::SlowWrites, "", format!("writes take {millis} ms")) };
        let warning = warning.cause(&format!("most of it is {activity}{follower}")).fix(fix);
        Some(warning.seen(of_metrics(total.age_seconds)).runbook("KafkaWritesSlow"))
    };
    PHASES.into_iter().filter_map(of_phase).collect()
}

/// Returns the windows by the kind of quota, the user and the client id.
pub(super) fn throttled(observation: &Observation) -> BTreeMap<[&str; 3], Vec<&Window>> {
    let mut groups: BTreeMap<[&str; 3], Vec<&Window>> = BTreeMap::new();
    for window in observation.windows("Throttled").filter(|window| window.value as u64 >= THROTTLE_MILLIS) {
        groups.entry(["quota", "user", "client-id"].map(|key| window.label(key))).or_default().push(window);
    }
    groups
}

pub(super) fn throttles(scene: &Scene) -> Vec<Problem> {
    let observation = scene.observation;
    let warning = |([quota, user, client], windows): ([&str; 3], Vec<&Window>)| {
        let (what, field) = match quota {
            "Produce" => ("writes", "producerByteRate"),
            "Fetch" => ("reads", "consumerByteRate"),
            "Request" => ("requests", "requestPercentage"),
            "ControllerMutation" => ("new partitions", "controllerMutationRate"),
            _ => ("new connections", ""),
        };
        // Kafka has encoded the name once more.
        let user = decoded(user);
        let declared = observation.declarations.users.get(&user).filter(|declared| declared.has_quotas);
        let (subject, key) = match declared.map(|declared| &declared.key) {
            _ if field.is_empty() => {
                let listeners =
                    BTreeSet::from_iter(windows.iter().map(|window| window.label("listener").to_lowercase()));
                let key = "`max.connection.creation.rate` in `kafka.config`, or the quota of the client's address";
                (format!("listener {}", listed(&Vec::from_iter(listeners))), key.to_owned())
            }
            _ if user.is_empty() => {
                (format!("client id {}", excerpt(client)), format!("`{field}` for this id in `clientQuotas`"))
            }
            Some(Some(key)) => (format!("User:{user}"), format!("`{key}.quotas.{field}`")),
            Some(None) => (format!("User:{user}"), format!("`provisioning.platformQuotas.{field}`")),
            None => (format!("User:{}", excerpt(&user)), format!("it with `quotas.{field}` for this user in `users`")),
        };
        let millis = windows.iter().map(|window| window.value as u64).max()?;
        let warning =
            Problem::new(Kind::ClientThrottled, &subject, format!("a quota delays its {what} by {millis} ms"))
                .fix(&format!("The quota may be intended. If not, raise {key}."))
                .remedy(observation, Remedy::Change);
        Some(warning.seen(of_metrics(Occurrences::of(windows)?.age_seconds)).runbook("KafkaClientsThrottled"))
    };
    throttled(observation).into_iter().take(MOST_WARNINGS_OF_KIND).filter_map(warning).collect()
}
