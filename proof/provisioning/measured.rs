//! The program measures consumer groups and tests the brokers, also when these are away for a while.

use std::collections::BTreeSet;
use std::thread::sleep;
use std::time::{Duration, Instant};

use serde_json::{Value, json};

use super::platform::{PATIENCE, Platform};
use crate::real::build::Line;
use crate::support::binary::finish;
use crate::support::platform::Objects;
use crate::support::ports;

const UP: &str = "kminion_exporter_up";
const LAG: &str = "kminion_kafka_consumer_group_topic_partition_lag";
const DELETED: &str = "cpgen_consumer_group_topic_deleted_records";
const SECONDS: &str = "cpgen_consumer_group_topic_lag_seconds";
const RECEIVED: &str = "kminion_end_to_end_messages_received_total";
const FAILED: &str = "kminion_end_to_end_messages_produced_failed_total";

/// The metrics of a running program.
struct Metrics {
    port: u16,
}

impl Metrics {
    /// Reads the metrics until they are right.
    fn wait(&self, what: &str, is_right: impl Fn(&Metrics, &str) -> bool) -> String {
        let end = Instant::now() + PATIENCE;
        loop {
            let answer = ureq::get(format!("http://127.0.0.1:{}/metrics", self.port)).call();
            let read = |mut body: ureq::Body| body.with_config().limit(u64::MAX).read_to_string().expect("a text");
            let page = answer.map(|answer| read(answer.into_body())).unwrap_or_default();
            if is_right(self, &page) {
                return page;
            }
            assert!(Instant::now() < end, "{what}\n{page:.20000}");
            sleep(Duration::from_secs(1));
        }
    }

    /// Returns the value of a series, such as `up` or `up{a="b"}`.
    fn value(&self, page: &str, series: &str) -> Option<f64> {
        let found = page.lines().find_map(|line| line.strip_prefix(series)?.strip_prefix(' '))?;
        found.parse().ok()
    }

    /// Returns the value of a group in the topic `shop`.
    fn of(&self, page: &str, metric: &str, group: &str) -> Option<f64> {
        self.value(page, &format!("{metric}{{group_id=\"{group}\",topic_name=\"shop\"}}"))
    }

    /// Waits until all partitions of the probe, one on each broker, have more than a number of records.
    fn wait_for_probe(&self, metric: &str, more_than: f64) -> f64 {
        let least = |page: &str| {
            let of = |partition| self.value(page, &format!("{metric}{{partition_id=\"{partition}\"}}"));
            (0..3).map(|partition| of(partition).unwrap_or_default()).fold(f64::INFINITY, f64::min)
        };
        least(&self.wait(metric, |_, page| least(page) > more_than))
    }
}

fn start(platform: &mut Platform, lag: &Value) -> Metrics {
    let metrics = Metrics { port: ports::reserve() };
    let objects = Objects::of(&json!({ "name": "orders", "monitoring": { "lag": lag } }));
    platform.folder.write("settings.json", objects.file("orders-monitoring-config", "settings.json"));
    platform.start_monitor(metrics.port);
    metrics
}

pub fn thousands_of_consumer_groups_fit_into_the_heap() {
    let (groups, partitions) = (5000, 60);
    let mut platform = Platform::start(Line::V8, 1);
    platform.wait_for(9001);
    let mut java = platform.source("Offsets.java");
    java.args([platform.path("client.properties"), groups.to_string(), partitions.to_string()]);
    let run = finish(java, b"");
    assert_eq!(run.code, 0, "{}", run.stderr);
    for (has_partitions, series) in [(true, groups * partitions), (false, 0)] {
        let metrics = start(&mut platform, &json!({ "enabled": true, "probe": false, "partitions": has_partitions }));
        let page = metrics.wait("a whole round", |own, page| own.value(page, UP) == Some(1.0));
        let count = |metric: &str| page.lines().filter(|line| line.starts_with(metric)).count();
        assert_eq!((count(SECONDS), count(LAG)), (groups, series));
        let heap = metrics.value(&page, "jvm_memory_bytes_used{area=\"heap\"}").expect("the heap");
        println!(
            "{series} series of partitions: a page of {} MiB, {} MiB of heap",
            page.len() >> 20,
            heap as u64 >> 20
        );
    }
}

pub fn works(line: Line) {
    let mut platform = Platform::start(line, 3);
    // The brokers are not there yet.
    let metrics = start(&mut platform, &json!({ "enabled": true }));
    metrics.wait_for_probe(RECEIVED, 3.0);
    platform.shows("kafka-topics", "--describe --topic cpgen-probe", |said| {
        let has = |text: &str| said.contains(text);
        has("ReplicationFactor: 3") && (1..=3).all(|id| has(&format!("Leader: {id}"))) && has("retention.ms=3600000")
    });
    agrees(&mut platform, &metrics);
    deletes(&platform, &metrics);
    if matches!(line, Line::V8) {
        platform.start_share_consumer("shop", "shared");
        let lag = "kminion_kafka_consumer_group_topic_lag";
        metrics.wait("the lag of a share group", |own, page| {
            platform.fill("shop", 100);
            own.of(page, lag, "shared").is_some()
        });
    }
    platform.stop_brokers();
    metrics.wait("brokers that are away", |own, page| own.value(page, UP) == Some(0.0));
    metrics.wait_for_probe(FAILED, 0.0);
    platform.start_brokers();
    metrics.wait("brokers that are back", |own, page| own.value(page, UP) == Some(1.0));
    let now = metrics.wait_for_probe(RECEIVED, 0.0);
    metrics.wait_for_probe(RECEIVED, now);
}

/// The program and Kafka's tool find the same lag.
fn agrees(platform: &mut Platform, metrics: &Metrics) {
    platform.must("kafka-topics", "--create --topic shop --partitions 2 --replication-factor 3");
    platform.fill("shop", 1000);
    for (group, offset) in
        [("slow", "--to-offset 10"), ("done", "--to-latest"), ("console-consumer-1", "--to-earliest")]
    {
        platform.reset_offsets(group, "shop", offset);
    }
    platform.start_consumer("shop", "busy");
    let members = "kminion_kafka_consumer_group_members{group_id=\"busy\"}";
    metrics.wait("a member", |own, page| own.value(page, members) == Some(1.0));
    // The member may still read.
    let page = metrics.wait("the lag that Kafka's tool prints", |_, page| {
        let said = platform.run("kafka-consumer-groups", "--describe --all-groups").stdout;
        let theirs: BTreeSet<String> = said.lines().filter_map(series).collect();
        let ours: BTreeSet<String> = page.lines().filter(|line| line.starts_with(LAG)).map(str::to_owned).collect();
        theirs.len() == 6 && theirs == ours
    });
    assert_eq!(metrics.of(&page, "kminion_kafka_consumer_group_topic_lag", "done"), Some(0.0), "{page}");
    metrics.wait("the age of unread records", |own, page| {
        own.of(page, SECONDS, "slow") > Some(0.0) && own.of(page, SECONDS, "done") == Some(0.0)
    });
    assert!(!page.contains("console-consumer"), "{page}");
}

/// Returns the series for a line `GROUP TOPIC PARTITION CURRENT-OFFSET LOG-END-OFFSET LAG` of Kafka's tool.
fn series(line: &str) -> Option<String> {
    let [group, topic, partition, _, _, lag, ..] = line.split_whitespace().collect::<Vec<_>>()[..] else { return None };
    let is_counted = lag.parse::<u64>().is_ok() && !group.starts_with("console-consumer");
    is_counted
        .then(|| format!("{LAG}{{group_id=\"{group}\",topic_name=\"{topic}\",partition_id=\"{partition}\"}} {lag}"))
}

/// Records go before a group has read them.
fn deletes(platform: &Platform, metrics: &Metrics) {
    let partitions =
        json!([{ "topic": "shop", "partition": 0, "offset": 25 }, { "topic": "shop", "partition": 1, "offset": 12 }]);
    platform.folder.write("offsets.json", json!({ "version": 1, "partitions": partitions }).to_string());
    let run = platform.run("kafka-delete-records", &format!("--offset-json-file {}", platform.path("offsets.json")));
    assert_eq!(run.code, 0, "{}{}", run.stdout, run.stderr);
    let page = metrics.wait("deleted records", |own, page| own.of(page, DELETED, "slow") == Some(17.0));
    assert_eq!(metrics.of(&page, DELETED, "done"), Some(0.0), "{page}");
}
