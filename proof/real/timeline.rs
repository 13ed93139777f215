//! Records the history of the pods in a namespace, from a watch on the API server.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Arc, Mutex};
use std::time::{Duration, Instant};

use anyhow::Result;
use serde_json::Value;

use crate::real::cluster::Cluster;
use crate::real::cluster::api::{Api, has, name};

/// The state of a pod at one moment.
#[derive(Clone, Debug, PartialEq)]
pub struct Sight {
    /// Its UID. A replaced pod keeps its name but gets a new UID.
    pub uid: String,
    /// True if it is ready. A pod that is being deleted is not.
    pub ready: bool,
    /// True if it is being deleted.
    pub leaving: bool,
    /// The restarts of all its containers.
    pub restarts: u64,
    /// The reason of the last container exit, if there was one.
    pub ended: Option<String>,
}

/// Time, name and state of a pod; `None` if it was deleted.
type Event = (Instant, String, Option<Sight>);

/// The recorded events since the start.
pub struct Timeline {
    events: Arc<Mutex<Vec<Event>>>,
    begin: Instant,
}

impl Timeline {
    /// Starts to watch in a thread, which ends after this timeline is dropped.
    pub fn start(cluster: &Cluster, namespace: &str) -> Result<Timeline> {
        let events = Arc::new(Mutex::new(Vec::new()));
        let begin = Instant::now();
        for pod in cluster.api.pods(namespace, "")? {
            record(&events, name(&pod), Some(sight(&pod)));
        }
        let (path, seen, base) = (format!("/api/v1/namespaces/{namespace}/pods"), events.clone(), cluster.api.base());
        std::thread::spawn(move || {
            // A watch ends after some minutes, or with the server. A new one begins with the complete list, which
            // closes the gap.
            while Arc::strong_count(&seen) > 1 {
                let ended = Api::watch_at(&base, &path, |event| {
                    let gone = event["type"] == "DELETED";
                    record(&seen, name(&event["object"]), (!gone).then(|| sight(&event["object"])));
                    Arc::strong_count(&seen) > 1
                });
                if ended.is_err() {
                    std::thread::sleep(Duration::from_millis(500));
                }
            }
        });
        Ok(Timeline { events, begin })
    }

    /// Returns the maximum number of pods that were not ready at the same time. Counts only pods that were ready before
    /// and whose names match `wanted`.
    pub fn most_down(&self, wanted: impl Fn(&str) -> bool) -> usize {
        let mut was_ready: BTreeMap<String, bool> = BTreeMap::new();
        let mut most = 0;
        for (_, pod, sight) in self.events() {
            if !wanted(&pod) {
                continue;
            }
            let ready = sight.is_some_and(|sight| sight.ready);
            if ready || was_ready.contains_key(&pod) {
                was_ready.insert(pod, ready);
            }
            most = most.max(was_ready.values().filter(|ready| !**ready).count());
        }
        most
    }

    /// Returns the names of replaced pods that match `wanted`, in the order in which they became ready.
    pub fn replaced(&self, wanted: impl Fn(&str) -> bool) -> Vec<String> {
        let mut first: BTreeMap<String, String> = BTreeMap::new();
        let mut order = Vec::new();
        for (_, pod, sight) in self.events() {
            let (true, Some(sight)) = (wanted(&pod), sight) else { continue };
            let known = first.entry(pod.clone()).or_insert_with(|| sight.uid.clone());
            if *known != sight.uid && sight.ready {
                *known = sight.uid;
                order.push(pod);
            }
        }
        order
    }

    /// Returns for each pod that matches `wanted` when its first deletion began.
    pub fn left(&self, wanted: impl Fn(&str) -> bool) -> BTreeMap<String, Instant> {
        let mut left = BTreeMap::new();
        for (when, pod, sight) in self.events() {
            if wanted(&pod) && sight.is_none_or(|sight| sight.leaving) {
                left.entry(pod).or_insert(when);
            }
        }
        left
    }

    /// Returns the pods that were ready, and then not ready before their deletion began.
    pub fn faltered(&self) -> BTreeSet<String> {
        let (mut were_ready, mut faltered) = (BTreeSet::new(), BTreeSet::new());
        for (_, pod, sight) in self.events() {
            let Some(sight) = sight else { continue };
            if sight.ready {
                were_ready.insert(sight.uid);
            } else if !sight.leaving && were_ready.contains(&sight.uid) {
                faltered.insert(pod);
            }
        }
        faltered
    }

    /// Returns the container restarts since the start, as pod and reason.
    pub fn restarts(&self) -> Vec<String> {
        let mut last: BTreeMap<(String, String), u64> = BTreeMap::new();
        let (first, mut found) = (self.at_first(), Vec::new());
        for (_, pod, sight) in self.events() {
            let Some(sight) = sight else { continue };
            let before = last.insert((pod.clone(), sight.uid.clone()), sight.restarts);
            let known = || if first.values().any(|one| *one == sight.uid) { sight.restarts } else { 0 };
            if sight.restarts > before.unwrap_or_else(known) {
                found.push(format!("{pod}: {}", sight.ended.unwrap_or_default()));
            }
        }
        found
    }

    /// Returns the UIDs of the pods by name, as they were first seen.
    pub fn at_first(&self) -> BTreeMap<String, String> {
        let mut first = BTreeMap::new();
        for (_, pod, sight) in self.events() {
            if let Some(sight) = sight {
                first.entry(pod).or_insert(sight.uid);
            }
        }
        first
    }

    /// Returns the seconds since the start.
    pub fn seconds(&self) -> f64 {
        self.begin.elapsed().as_secs_f64()
    }

    fn events(&self) -> Vec<Event> {
        self.events.lock().map(|events| events.clone()).unwrap_or_default()
    }
}

fn record(events: &Mutex<Vec<Event>>, pod: &str, sight: Option<Sight>) {
    if let Ok(mut events) = events.lock() {
        events.push((Instant::now(), pod.to_string(), sight));
    }
}

fn sight(pod: &Value) -> Sight {
    let containers = pod["status"]["containerStatuses"].as_array().cloned().unwrap_or_default();
    let ended = |container: &Value| {
        let last = &container["lastState"]["terminated"];
        last.is_object().then(|| format!("{} (exit code {})", last["reason"].as_str().unwrap_or("?"), last["exitCode"]))
    };
    Sight {
        uid: pod["metadata"]["uid"].as_str().unwrap_or_default().to_string(),
        ready: has(pod, "Ready") && pod["metadata"]["deletionTimestamp"].is_null(),
        leaving: !pod["metadata"]["deletionTimestamp"].is_null(),
        restarts: containers.iter().filter_map(|container| container["restartCount"].as_u64()).sum(),
        ended: containers.iter().find_map(ended),
    }
}
