//! Reads what the provisioning watchers publish about Kafka. java/README.md describes the files.

use std::collections::BTreeMap;
use std::time::Duration;

use serde::Deserialize;
use serde::de::DeserializeOwned;
use serde_json::Value;

use super::survey::compact;
use super::{at_once, why};
use crate::cluster::{Exec, Kubectl};
use crate::observe::source::Source;
use crate::observe::{Fact, Reason, pod};

const FORMAT: u32 = 1;
/// A watcher pauses for two minutes at most, and an inspection of an unreachable Kafka takes a while.
const OLDEST_SECONDS: i64 = 600;
/// The keys of `unchecked` that say that the watcher has not listed the topics.
const TOPIC_CHECKS: [&str; 2] = ["Kafka against the values", "topic settings"];
const TIMEOUT: Duration = Duration::from_secs(60);

/// The result of one watcher's latest inspection.
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
pub struct Inspection {
    format: u32,
    /// When it ended.
    pub time: i64,
    /// How long ago that is, by the watcher's own clock.
    #[serde(skip)]
    pub age_seconds: u64,
    pub found: Vec<Found>,
    /// The number of further findings of each kind.
    pub omitted: BTreeMap<String, u64>,
    /// The reason for each check that the watcher could not make.
    pub unchecked: BTreeMap<String, String>,
    /// Those of them that have failed. The watchers of 0.5 and before do not say.
    failed: Vec<String>,
    /// Throttles and cordons, as broker, property and value.
    pub settings: Option<Vec<(String, String, String)>>,
    /// The number of consumer groups that it has inspected.
    pub groups: Option<u64>,
    /// How often it tries an unchanged password.
    pub password_seconds: Option<u64>,
    /// `provisioning.repair`.
    pub repair: bool,
}

impl Inspection {
    pub fn why_topics_are_unchecked(&self) -> Option<&str> {
        TOPIC_CHECKS.iter().find_map(|check| self.unchecked.get(*check)).map(String::as_str)
    }

    pub fn why_unchecked(&self, check: &str) -> Option<Reason> {
        let text = self.unchecked.get(check)?.clone();
        Some(if self.failed.iter().any(|failed| failed == check) {
            Reason::Failed(text)
        } else {
            Reason::RuledOut(text)
        })
    }

    pub fn source(&self) -> Source {
        Source { name: "the watcher's inspection".to_owned(), age_seconds: Some(self.age_seconds) }
    }
}

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub struct Found {
    pub kind: String,
    /// What `name` names: `topic`, `user`, `broker` and so on.
    pub r#type: String,
    pub name: String,
    pub text: String,
    /// The team that declares it.
    pub team: Option<String>,
}

/// Returns the inspection of each watcher among the pods. With `is_fresh`, each inspects first.
pub fn inspections(
    kubectl: &dyn Kubectl,
    namespace: &str,
    pods: &[Value],
    is_fresh: bool,
) -> BTreeMap<String, Fact<Inspection>> {
    let judged = |read: Published<Inspection>| match read {
        Ok((_, inspection)) if inspection.format != FORMAT => Fact::failed("the watcher is of a newer cpgen"),
        Ok((now, inspection)) if now.saturating_sub(inspection.time) > OLDEST_SECONDS => {
            Fact::failed("the watcher has not inspected Kafka for ten minutes")
        }
        Ok((now, inspection)) => {
            let age_seconds = now.saturating_sub(inspection.time).max(0).unsigned_abs();
            Fact::Known(Inspection { age_seconds, ..inspection })
        }
        Err(reason) => Fact::Unknown(reason),
    };
    let read = published(kubectl, namespace, pods, "cpgen-findings.json", is_fresh);
    read.into_iter().map(|(watcher, read)| (watcher, judged(read))).collect()
}

/// Returns the properties that topics have set themselves, as far as the watchers have read them.
pub(crate) fn topic_configs(kubectl: &dyn Kubectl, namespace: &str, pods: &[Value]) -> Fact<Value> {
    let read = published::<BTreeMap<String, Value>>(kubectl, namespace, pods, "cpgen-topics.json", true);
    if read.is_empty() {
        return Fact::failed("no provisioning watcher runs");
    }
    let all: Result<Vec<_>, Reason> = read.into_iter().map(|(_, read)| read).collect();
    all.map_or_else(Fact::Unknown, |all| Fact::Known(all.into_iter().flat_map(|(_, topics)| topics).collect()))
}

/// The time in the pod of a watcher and its file, or why they are unknown.
type Published<T> = Result<(i64, T), Reason>;

/// Returns a file of each watcher.
fn published<T: DeserializeOwned + Send>(
    kubectl: &dyn Kubectl,
    namespace: &str,
    pods: &[Value],
    file: &str,
    is_fresh: bool,
) -> Vec<(String, Published<T>)> {
    let script = compact([include_str!("watcher.sh")]);
    let read = |watcher: &Value| {
        if !pod::is_running(watcher) {
            return Err(Reason::Failed("the watcher does not run".to_owned()));
        }
        let request = Exec {
            namespace,
            pod: pod::name(watcher),
            container: pod::main(watcher)["name"].as_str(),
            script: &script,
            arguments: &[file, if is_fresh { "fresh" } else { "latest" }],
            timeout: TIMEOUT,
        };
        let output = kubectl.exec(&request).map_err(|error| why(&error))?;
        if output.trim() == "none" {
            // A watcher publishes before it applies anything.
            return Err(match pod::is_ready(watcher) {
                true => Reason::RuledOut("the watcher is of cpgen 0.3 or older".to_owned()),
                false => Reason::Failed("the watcher is starting".to_owned()),
            });
        }
        let parsed = |(time, content): (&str, &str)| Some((time.parse().ok()?, serde_json::from_str(content).ok()?));
        output
            .split_once('\n')
            .and_then(parsed)
            .ok_or(Reason::Failed("the watcher's answer is not understood".to_owned()))
    };
    let watchers = Vec::from_iter(pods.iter().filter(|pod| pod::is_watcher(pod) && pod::is_server(pod)));
    at_once(&watchers, |watcher| (pod::name(watcher).to_owned(), read(watcher)))
}
