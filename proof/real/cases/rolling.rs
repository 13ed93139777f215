//! A change rolls the brokers while a producer sends. No acknowledged record is lost, and no alert fires.

use std::collections::BTreeMap;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex};
use std::time::{Duration, Instant};

use anyhow::{Result, ensure};
use serde_json::Value;

use super::booting::{BOOT, kraft, line, zookeeper};
use super::watching::{monitored, unmonitored};
use super::{Case, Shape, Shared, When};
use crate::real::client::Client;
use crate::real::cluster::Cluster;
use crate::real::cluster::process::wait;
use crate::real::platform::Platform;
use crate::real::prometheus::Prometheus;
use crate::real::stand::Stand;
use crate::real::timeline::Timeline;

/// These cases run on real nodes.
pub const CASES: &[Case] = &[
    Case {
        name: "rolling::kraft",
        shape: Shape::Real(Shared::Kraft),
        when: When::Long,
        run: |stand| rolls(stand, kraft),
    },
    Case {
        name: "rolling::zookeeper",
        shape: Shape::Real(Shared::Zookeeper),
        when: When::Long,
        run: |stand| rolls(stand, zookeeper),
    },
    Case {
        name: "rolling::control_without_gate",
        shape: Shape::Real(Shared::Nothing),
        when: When::LongNewest,
        run: control,
    },
];

/// Seconds in which three brokers have to be replaced. While a broker is away, it misses records that it later fetches
/// at the throttled rate, so a slow start costs twice.
const ROLL: u64 = 900;

/// Bytes per second that a leader sends to followers. A thousand records per second are 17 kB. Each of the two leaders
/// sends half of them to the follower in sync and half to the returning one, which also needs the records that it
/// missed. So it catches up in about one second per second of absence.
const RATE: &str = "leader.replication.throttled.rate=28000";

/// The change that rolls the brokers. A leader checks its throttle before a fetch, so without this limit a returning
/// broker gets all that it has missed in its first one.
const CHANGE: [&str; 2] = ["--set-string", "kafka.config.replica\\.fetch\\.response\\.max\\.bytes=8192"];

/// The under-replicated partitions of the whole cluster over time.
pub struct Replication {
    samples: Arc<Mutex<Vec<(Instant, usize)>>>,
    stop: Arc<AtomicBool>,
}

impl Replication {
    /// Starts a thread that asks every broker several times a second.
    pub fn watch(cluster: &Cluster, platform: &Platform) -> Result<Replication> {
        let (samples, stop) = (Arc::new(Mutex::new(Vec::new())), Arc::new(AtomicBool::new(false)));
        let (seen, end, base) = (samples.clone(), stop.clone(), cluster.api.base());
        let path = format!(
            "{base}/api/v1/namespaces/{}/pods?labelSelector=app.kubernetes.io%2Fname%3Dkafka",
            platform.namespace
        );
        std::thread::spawn(move || {
            let agent = ureq::Agent::config_builder().timeout_global(Some(Duration::from_secs(2))).build().into();
            let (mut brokers, mut known) = (Vec::new(), None::<Instant>);
            while !end.load(Ordering::Relaxed) {
                // The list of pods costs far more than the question, and seldom changes.
                if known.is_none_or(|known| known.elapsed() > Duration::from_millis(500)) {
                    brokers = addresses(&path).unwrap_or(brokers);
                    known = Some(Instant::now());
                }
                if let Some(total) = under_replicated(&agent, &brokers)
                    && let Ok(mut samples) = seen.lock()
                {
                    samples.push((Instant::now(), total));
                }
                std::thread::sleep(Duration::from_millis(50));
            }
        });
        let watch = Replication { samples, stop };
        wait("word of under-replicated partitions", Duration::from_secs(30), || {
            ensure!(watch.samples.lock().is_ok_and(|samples| !samples.is_empty()), "no broker tells");
            Ok(())
        })?;
        Ok(watch)
    }

    /// True if the number was zero at some time in the second before this moment. The next pod is deleted right after
    /// the gate has seen a zero.
    fn was_whole(&self, moment: Instant) -> bool {
        let Ok(samples) = self.samples.lock() else { return false };
        let mut before = samples.iter().rev().filter(|(when, _)| *when <= moment);
        let last = before.next().is_some_and(|(_, total)| *total == 0);
        last || before.take_while(|(when, _)| *when + Duration::from_secs(1) >= moment).any(|(_, total)| *total == 0)
    }
}

impl Drop for Replication {
    fn drop(&mut self) {
        self.stop.store(true, Ordering::Relaxed);
    }
}

/// Returns the IP addresses of the broker pods.
fn addresses(pods: &str) -> Option<Vec<String>> {
    let text = ureq::get(pods).call().ok()?.into_body().read_to_string().ok()?;
    let list: Value = serde_json::from_str(&text).ok()?;
    let address = |pod: &Value| pod["status"]["podIP"].as_str().map(str::to_string);
    Some(list["items"].as_array()?.iter().filter_map(address).collect())
}

/// Returns the sum over all brokers that answer; `None` if none does.
fn under_replicated(agent: &ureq::Agent, addresses: &[String]) -> Option<usize> {
    // Ask all brokers at the same time: an answer takes a while on a busy machine, and the numbers must belong
    // together.
    let numbers: Vec<usize> = std::thread::scope(|scope| {
        let asked: Vec<_> =
            addresses.iter().map(|address| scope.spawn(move || under_replicated_on(agent, address))).collect();
        asked.into_iter().filter_map(|thread| thread.join().ok().flatten()).collect()
    });
    (!numbers.is_empty()).then(|| numbers.iter().sum())
}

/// Asks the endpoint of the readiness gate, which answers at once. Without a gate, asks the slower exporter.
fn under_replicated_on(agent: &ureq::Agent, address: &str) -> Option<usize> {
    let ask = |path: &str| agent.get(format!("http://{address}:{path}")).call().ok()?.into_body().read_to_string().ok();
    if let Some(answer) = ask("7777/jolokia/read/kafka.server:type=ReplicaManager,name=UnderReplicatedPartitions/Value")
    {
        let answer: Value = serde_json::from_str(&answer).ok()?;
        return answer["value"].as_u64().map(|value| value as usize);
    }
    let page = ask("9404/metrics")?;
    let name = "kafka_server_replicamanager_underreplicatedpartitions ";
    let value = page.lines().find_map(|line| line.strip_prefix(name))?;
    value.trim().parse::<f64>().ok().map(|value| value as usize)
}

/// The results of one rollout under load.
struct Roll {
    seconds: f64,
    records: usize,
    failed: usize,
    lost: usize,
    gap: Duration,
    /// Brokers that went down while another one still had to catch up.
    early: Vec<String>,
    most: usize,
    restarts: Vec<String>,
}

/// Changes the configuration of all brokers while a producer sends. Replication is throttled, so that brokers need time
/// to catch up.
fn roll(stand: &mut Stand, platform: &Platform, changed: &Platform, topic: &str) -> Result<Roll> {
    let cluster = &stand.cluster;
    let inside = Client::inside(cluster, platform, line(platform))?;
    let outside = Client::outside(cluster, platform, line(platform))?;
    inside.make_topic(topic, 12, 3)?;
    let throttle = |kind: &str, of: &str, change: &[&str]| {
        let alter = ["--alter", "--entity-type", kind, "--entity-name", of];
        inside.tool("kafka-configs", &[&alter, change].concat())
    };
    throttle("topics", topic, &["--add-config", "leader.replication.throttled.replicas=*"])?;
    for id in ["0", "1", "2"] {
        throttle("brokers", id, &["--add-config", RATE])?;
    }
    let settings = "delivery.timeout.ms=30000\nrequest.timeout.ms=10000\n";
    let producer = outside.produce(topic, None, Some(1_000), settings)?;
    std::thread::sleep(Duration::from_secs(5));
    let replication = Replication::watch(cluster, platform)?;
    let timeline = Timeline::start(cluster, &platform.namespace)?;
    let begin = Instant::now();
    changed.apply(cluster)?;
    platform.wait(cluster, ROLL)?;
    let seconds = begin.elapsed().as_secs_f64();
    let sent = producer.stop()?;
    let lost = outside.missing(topic, &sent.values)?;
    let prefix = format!("{}-kafka-", platform.name);
    let rolled = timeline.replaced(|pod| pod.starts_with(&prefix));
    ensure!(rolled.len() == 3, "{rolled:?} rolled");
    let left: BTreeMap<String, Instant> = timeline.left(|pod| pod.starts_with(&prefix));
    let early = left.iter().filter(|(_, when)| !replication.was_whole(**when));
    let early = early.map(|(pod, _)| pod.clone()).collect();
    throttle("topics", topic, &["--delete-config", "leader.replication.throttled.replicas"])?;
    Ok(Roll {
        seconds,
        records: sent.values.len(),
        failed: sent.failed,
        lost,
        gap: sent.gap,
        early,
        most: timeline.most_down(|pod| pod.starts_with(&prefix)),
        restarts: timeline.restarts(),
    })
}

fn rolls(stand: &mut Stand, wanted: fn(&Stand) -> Platform) -> Result<String> {
    let wanted = wanted(stand);
    let bare = stand.platform(wanted)?;
    let platform = monitored(&stand.cluster, &bare)?;
    let changed = platform.with(&CHANGE);
    let prometheus = Prometheus::start(&stand.cluster, &platform)?;
    let roll = roll(stand, &platform, &changed, "rolled")?;
    prometheus.was_quiet()?;
    unmonitored(&stand.cluster, &platform)?;
    ensure!(roll.lost == 0, "{} acknowledged records are lost", roll.lost);
    ensure!(roll.failed == 0, "{} records failed", roll.failed);
    ensure!(roll.most == 1, "{} brokers were down at once", roll.most);
    ensure!(roll.early.is_empty(), "{:?} went down while partitions were under-replicated", roll.early);
    // Restarts in earlier cases do not count.
    ensure!(roll.restarts.is_empty(), "{:?} restarted", roll.restarts);
    stand.changed_to(bare.with(&CHANGE));
    Ok(format!(
        "rolled in {:.0} s; {} records acknowledged, none lost, none failed; longest silence {:.1} s",
        roll.seconds,
        roll.records,
        roll.gap.as_secs_f64()
    ))
}

/// Without the gate, the same rollout stops a broker before the previous one has caught up.
fn control(stand: &mut Stand) -> Result<String> {
    stand.clear()?;
    let bare = kraft(stand).with(&["--set", "kafka.rollGate.enabled=false"]);
    let platform = stand.platform(bare)?;
    platform.wait(&stand.cluster, BOOT)?;
    let changed = platform.with(&CHANGE);
    let result = roll(stand, &platform, &changed, "rolled-bare");
    stand.clear()?;
    let roll = result?;
    ensure!(!roll.early.is_empty(), "the gate changes nothing: no broker went down early without it");
    Ok(format!(
        "control, gate off: {} of 3 brokers went down early; {} of {} records failed; longest silence {:.1} s",
        roll.early.len(),
        roll.failed,
        roll.records,
        roll.gap.as_secs_f64()
    ))
}
