//! Finds the progress that no status of Kubernetes shows: a node that loads its logs, a broker that catches up, and provisioning.
//!
//! Only what has not been seen before counts: a new least of what is left, or a new line. So a pod that crashes and repeats its
//! work, or one that falls behind as fast as it copies, ends the wait. The first sight of something is no progress.

use std::collections::{HashMap, HashSet};
use std::time::Duration;

use serde_json::Value;

use crate::apply::look::Connection;
use crate::cluster::{Logs, at_once};
use crate::observe::backlog::{Backlog, amount};
use crate::observe::live::uid;
use crate::observe::log::{loaded, recovered_segment};
use crate::observe::rollout::pods_of;
use crate::observe::{self, Fact, Observation, pod, roll};

/// Kafka loads its logs in several threads, each with lines of its own.
const TAIL_LINES: usize = 50;

#[derive(Default)]
pub struct Headway {
    /// It grows with each progress.
    pub steps: u64,
    gauges: HashMap<String, Gauge>,
    /// The lines that have counted, by the UID of a node's pod or the name of a Job.
    lines: HashMap<String, HashSet<String>>,
}

/// Something that falls to 0.
struct Gauge {
    /// The number of things that it covers. With more, it starts again.
    scope: usize,
    began: Duration,
    first: u64,
    least: u64,
}

impl Headway {
    /// Measures the pods of workloads and Jobs. Returns a sentence for each object that has advanced, and `None` for the others.
    pub fn measure_objects(
        &mut self,
        cluster: &Connection,
        objects: &[&Value],
        pods: &[Value],
        now: Duration,
    ) -> Vec<Option<String>> {
        let is_busy = |pod: &&Value| {
            let is_starting = roll::is_node(pod) && !pod::is_ready(pod);
            pod::is_running(pod) && !pod::is_stopping(pod) && (is_starting || is_provisioning(pod))
        };
        let busy_pods =
            |(number, object)| pods_of(object, pods).into_iter().filter(is_busy).map(move |pod| (number, pod));
        let busy: Vec<(usize, &Value)> = objects.iter().copied().enumerate().flat_map(busy_pods).collect();
        let (kubectl, namespace) = (cluster.kubectl, cluster.namespace.as_str());
        let logs = at_once(&busy, |(_, pod)| {
            let (pod, container) = (pod::name(pod), pod::main(pod)["name"].as_str());
            kubectl.logs(&Logs { namespace, pod, container, tail: Some(TAIL_LINES), ..Logs::default() })
        });
        let (mut sentences, mut observation) = (vec![None; objects.len()], None);
        for ((number, pod), log) in busy.into_iter().zip(logs) {
            let log = log.unwrap_or_default();
            let sentence = if is_provisioning(pod) {
                self.measure_provisioning(pod, &log)
            } else {
                self.measure_loading(pod, &log, now)
            };
            let sentence = sentence.or_else(|| {
                let read = || observe::read(kubectl, namespace, &cluster.platform, observe::Depth::Pods).ok().flatten();
                let broker = Some(pod).filter(|pod| pod::component(pod) == "kafka")?;
                self.measure_catching_up(observation.get_or_insert_with(read).as_ref()?, broker, now)
            });
            sentences[number] = sentences[number].take().or(sentence);
        }
        sentences
    }

    /// A Job prints a line for each change, and one a minute while a copy advances.
    fn measure_provisioning(&mut self, pod: &Value, log: &str) -> Option<String> {
        let last = log.lines().last();
        self.is_new(pod::creator(pod).1, last).then(|| format!("{}: {}", pod::name(pod), last.unwrap_or_default()))
    }

    /// Reads what Kafka's `LogManager` and `LogLoader` print.
    fn measure_loading(&mut self, pod: &Value, log: &str, now: Duration) -> Option<String> {
        let name = pod::name(pod);
        let disks: HashMap<&str, (u64, u64)> = log.lines().filter_map(loaded).collect();
        let mut sentences = Vec::new();
        for (disk, (done, total)) in disks {
            let estimate = self.gauge(format!("{} {disk}", uid(pod)), total.saturating_sub(done), 1, now);
            sentences.extend(estimate.map(|rest| format!("{name} has loaded {done} of {total} logs in {disk}{rest}")));
        }
        // One large log takes long, and has a line for each segment.
        let recovers = self.is_new(uid(pod), recovered_segment(log)).then(|| format!("{name} recovers its logs"));
        sentences.into_iter().min().or(recovers)
    }

    pub fn measure_catching_up(&mut self, observation: &Observation, broker: &Value, now: Duration) -> Option<String> {
        let (name, Backlog { bytes: behind, partitions, .. }) = (pod::name(broker), Backlog::of(observation, broker)?);
        // A broker that answers late makes the gap larger, and so does a log that has just been loaded.
        let scope = partitions + observation.readings.values().filter_map(Fact::known).count();
        let estimate = self.gauge(format!("{} behind", uid(broker)), behind, scope, now)?;
        (behind > 0).then(|| format!("{name} catches up, and is {} behind{estimate}", amount(behind)))
    }

    fn is_new(&mut self, source: &str, line: Option<&str>) -> bool {
        let is_known = self.lines.contains_key(source);
        let seen = self.lines.entry(source.to_owned()).or_default();
        let is_new = line.is_some_and(|line| seen.insert(line.to_owned())) && is_known;
        self.steps += u64::from(is_new);
        is_new
    }

    /// Notes what is left of something. If that is progress, it returns the end of a sentence with an estimate.
    pub fn gauge(&mut self, key: String, left: u64, scope: usize, now: Duration) -> Option<String> {
        let start = || Gauge { scope, began: now, first: left, least: left };
        let gauge = self.gauges.entry(key).or_insert_with(start);
        if scope > gauge.scope {
            *gauge = start();
        }
        if scope < gauge.scope || left >= gauge.least {
            return None;
        }
        gauge.least = left;
        self.steps += 1;
        let seconds = (now - gauge.began).as_secs_f64() * left as f64 / (gauge.first - left) as f64;
        Some(match (seconds / 60.0).ceil() as u64 {
            0 => String::new(),
            minutes @ ..100 => format!(", about {minutes} min left"),
            minutes => format!(", about {} h {} min left", minutes / 60, minutes % 60),
        })
    }
}

fn is_provisioning(pod: &Value) -> bool {
    pod::component(pod) == "provisioning" && pod::creator(pod).0 == "Job"
}
