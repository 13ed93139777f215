//! Both programs move replicas of real brokers: under a throttle that the copies use up, and off a disk that has failed.

use std::fs::{self, File};
use std::process::{Child, Command, Stdio};

use serde_json::{Value, json};

use super::platform::{Platform, until};
use crate::real::build::Line;
use crate::real::build::cache::say;

/// With it, the large partition of `Writes.java` needs half an hour.
const SLOW: u64 = 10_000;
const FAST: u64 = 1_000_000_000;

/// A process whose output goes to a file. It is killed when it is dropped.
pub struct Process<'p> {
    platform: &'p Platform,
    name: String,
    child: Child,
}

impl<'p> Process<'p> {
    pub fn start(platform: &'p Platform, name: &str, mut command: Command) -> Process<'p> {
        let log = File::create(platform.path(name)).expect("the log is created");
        command.stdin(Stdio::null()).stderr(log.try_clone().expect("a file")).stdout(log);
        Process { platform, name: name.to_owned(), child: command.spawn().expect("java starts") }
    }

    fn log(&self) -> String {
        self.platform.folder.read(&self.name)
    }

    /// Waits for its end, checks the exit code, and returns the log.
    pub fn ends(mut self, code: i32) -> String {
        let child = std::cell::RefCell::new(&mut self.child);
        until(&format!("the end of {}", self.name), || child.borrow_mut().try_wait().expect("it is ours").is_some());
        assert_eq!(self.child.wait().expect("it has ended").code(), Some(code));
        self.log()
    }
}

impl Drop for Process<'_> {
    fn drop(&mut self) {
        let _ = self.child.kill().and_then(|()| self.child.wait());
        if std::thread::panicking() {
            eprintln!("--- {}\n{}", self.name, self.log());
        }
    }
}

/// Three brokers with two disks each. A burst uses up a quota for a minute, as copies from many brokers do in turns.
fn brokers(line: Line) -> Platform {
    Platform::start_with(line, 3, 2, "replication.quota.window.num=60\nauto.leader.rebalance.enable=false\n")
}

/// Starts `Writes.java`, and waits until its topic is filled.
fn writes<'p>(platform: &'p Platform, topic: &str, between: &str, replicas: [&str; 2]) -> Process<'p> {
    let mut java = platform.source("Writes.java");
    java.args([&platform.path("client.properties"), topic, between]).args(replicas);
    platform.wait_for(9001);
    let process = Process::start(platform, &format!("writes-{topic}"), java);
    until("the topic", || ["ready", "Exception"].iter().any(|word| process.log().contains(word)));
    process
}

fn never_stall(writes: Process) {
    let name = writes.name.clone();
    say(&format!("{name}: {}", writes.ends(0).lines().last().unwrap_or_default()));
}

/// Starts the Job of a plan's stage.
fn operate<'p>(platform: &'p Platform, goal: Value, throttle: u64) -> Process<'p> {
    let operation = json!({ "format": 1, "kind": "move", "brokers": [1, 2, 3], "goal": goal, "record": "operations" });
    platform.folder.write("operation.json", operation.to_string());
    platform.folder.write("throttle", throttle.to_string());
    let mut java = platform.own("operations", "dev.cpgen.Operate");
    java.arg("run").args(["operation.json", "client.properties", "throttle"].map(|name| platform.path(name)));
    Process::start(platform, "job", java)
}

fn finish_fast(platform: &Platform, job: Process) {
    platform.folder.write("throttle", FAST.to_string());
    job.ends(0);
    has_no_throttle(platform);
}

fn has_no_throttle(platform: &Platform) {
    for kind in ["topics", "brokers"] {
        let describe = format!("--describe --entity-type {kind}");
        platform.shows("kafka-configs", &describe, |all| !all.contains("throttled") && !all.contains("io.max"));
    }
}

/// Returns the disk of a broker that has a partition.
fn disk_of(platform: &Platform, broker: u32, partition: &str) -> Option<String> {
    platform.log_dirs(broker).into_iter().find(|disk| fs::exists(format!("{disk}/{partition}")).expect("a disk"))
}

pub fn a_drain_stalls_no_write(line: Line) {
    let platform = brokers(line);
    let writer = writes(&platform, "brokers", "brokers", ["1,2", "2,1"]);
    let job = operate(&platform, json!({ "leaving": [1], "balance": false }), SLOW);
    never_stall(writer);
    finish_fast(&platform, job);

    let writer = writes(&platform, "disks", "disks", ["2,3", "3,2"]);
    let leaving = disk_of(&platform, 3, "disks-0").expect("the follower has the partition");
    let job = operate(&platform, json!({ "leavingDisks": { "3": [leaving] }, "balance": false }), SLOW);
    never_stall(writer);
    finish_fast(&platform, job);
    assert_ne!(disk_of(&platform, 3, "disks-0"), Some(leaving));
}

/// The program is killed as soon as the replicas move, so nobody is there to change a throttle.
pub fn more_replicas_stall_no_write(line: Line) {
    let platform = brokers(line);
    let want = |throttle: u64| {
        let settings = json!({ "moveThrottle": throttle, "record": { "topic": "record", "leaseSeconds": 5 } });
        platform.want(&json!({ "topics": { "orders": { "replicas": 3 } }, "settings": settings }));
        Process::start(&platform, "job", platform.program(&[]))
    };
    let writer = writes(&platform, "orders", "brokers", ["1,2", "2,1"]);
    let job = want(SLOW);
    until("the move", || job.log().contains("2 to 3 replicas"));
    drop(job);
    never_stall(writer);
    want(FAST).ends(0);
    has_no_throttle(&platform);
}

/// A broker notices it with its next checkpoint.
fn fail(disk: &str) {
    fs::rename(disk, format!("{disk}-lost")).expect("the disk goes");
    fs::write(disk, "").expect("a file takes its place");
}

/// Returns the names of the files and folders on a disk, as one text.
fn listing(disk: &str) -> String {
    let entries = fs::read_dir(disk).expect("a disk").map(|entry| entry.expect("an entry").file_name());
    entries.map(|name| format!("{}\n", name.display())).collect()
}

/// The disk that is drained fails in the middle of a copy, and then the disk that the next copy goes to.
pub fn no_job_waits_for_a_disk_that_fails() {
    let platform = brokers(Line::V8);
    platform.wait_for(9003);
    platform.shows("kafka-topics", "--create --topic large --replica-assignment 1:2", |_| true);
    platform.fill("large", 20_000);
    let source = disk_of(&platform, 2, "large-0").expect("the follower has the partition");
    let job = operate(&platform, json!({ "leavingDisks": { "2": [source] }, "balance": false }), SLOW);
    until("a copy on the other disk", || platform.log_dirs(2).iter().any(|disk| listing(disk).contains("-future")));
    fail(&source);
    until("a copy on another broker", || disk_of(&platform, 3, "large-0").is_some());
    fail(&disk_of(&platform, 3, "large-0").expect("it is there"));
    let log = job.ends(2);
    assert!(log.contains("is cancelled") && log.contains("no other broker can take large-0"), "{log}");
    platform.shows("kafka-topics", "--describe --topic large", |all| all.contains("Replicas: 1,2\t"));
    has_no_throttle(&platform);
}

pub fn a_failed_disk_is_drained_or_refused() {
    let platform = brokers(Line::V8);
    platform.wait_for(9003);
    let topics = [("two", "1:3,1:3,3:2,3:2"), ("three", "1:2:3,3:2:1"), ("single", "3,3")];
    let failing = &platform.log_dirs(3)[1];
    for (topic, replicas) in topics {
        // It fails until all brokers have registered.
        platform.shows("kafka-topics", &format!("--create --topic {topic} --replica-assignment {replicas}"), |_| true);
        let is_there = |number: u32| disk_of(&platform, 3, &format!("{topic}-{number}")).as_ref() == Some(failing);
        until("a replica on the second disk", || (0..4).any(is_there));
    }
    fail(failing);
    platform.shows("kafka-topics", "--describe --topic single", |all| all.contains("Leader: none"));

    let drain = || operate(&platform, json!({ "leavingDisks": { "3": [failing] }, "balance": false }), FAST);
    for (topic, reason) in [("single", "Every replica of single-"), ("three", "no other broker can take three-")] {
        let log = drain().ends(2);
        assert!(log.contains(reason), "{log}");
        platform.must("kafka-topics", &format!("--delete --topic {topic}"));
        platform.shows("kafka-topics", "--list", |all| !all.contains(topic));
    }
    drain().ends(0);
    platform.shows("kafka-topics", "--describe --under-replicated-partitions --topic two", str::is_empty);
}
