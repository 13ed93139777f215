//! The steps that replace a disk come only if the other nodes have all its data.

use serde_json::json;

use super::causes::{FULL_DISK, pend};
use super::site::{Site, ago};
use super::{KAFKA, kafka};

const BROKER: &str = "orders-kafka-2";
const STEPS: &str = "`cpgen restart orders-kafka-2 --name orders -n streaming --replace-disk=disk0`";

/// Lets `kafka-topics` print the replicas and the ISR of each partition of the topic `a`.
pub fn partitions(site: &Site, all: &[(&str, &str)]) {
    let line = |(number, (replicas, isr)): (usize, &(&str, &str))| {
        format!(
            "\tTopic: a\tPartition: {number}\tLeader: {}\tReplicas: {replicas}\tIsr: {isr}\n",
            isr.get(..1).unwrap_or("none")
        )
    };
    site.folder.write("topics", String::from_iter(all.iter().enumerate().map(line)));
    site.controller("orders-kraft-0", "GlobalPartitionCount", all.len() as u64);
}

/// Returns the JSON of the first problem of a kind.
pub fn problem(site: &Site, kind: &str) -> String {
    let problems = site.json(1)["problems"].take();
    let found = problems.as_array().unwrap().iter().find(|problem| problem["kind"] == kind);
    let found = found.unwrap_or_else(|| panic!("no {kind}: {problems:#}"));
    assert!(!found["next"].to_string().contains("delete"), "{found}");
    found.to_string()
}

#[track_caller]
fn refuses(site: &Site, kind: &str, reason: &str) {
    let found = problem(site, kind);
    assert!(found.contains(reason) && !found.contains("kubectl delete"), "{found}");
}

#[test]
fn each_partition_needs_a_live_leader_elsewhere() {
    let mut site = kafka();
    site.crash(BROKER, FULL_DISK);
    refuses(&site, "disk-full", "the ISRs are unknown");
    for (second, reason) in [
        (("2", ""), "1 partition would be lost: a-1."),
        (("2,1", "2"), "1 partition would be lost: a-1."),
        (("2,1", "2,1"), "the ISR of a-1 still has this broker"),
        (("2,7", "7"), "a broker without a pod"),
    ] {
        partitions(&site, &[("0,1,2", "0,1"), second]);
        refuses(&site, "disk-full", reason);
    }
    partitions(&site, &[("0,1,2", "1"), ("0", "0")]);
    assert!(problem(&site, "disk-full").contains(STEPS));

    site.controller("orders-kraft-0", "GlobalPartitionCount", 3);
    refuses(&site, "disk-full", "does not list all partitions");
    site.controller("orders-kraft-0", "GlobalPartitionCount", 2);
    site.object("disk0-orders-kafka-1")["metadata"]["deletionTimestamp"] = json!(ago(0));
    refuses(&site, "disk-full", "has orders-kafka-1, which");
    site.object("disk0-orders-kafka-1")["metadata"]["deletionTimestamp"].take();
    site.crash("orders-kafka-1", "gone");
    refuses(&site, "disk-full", "has orders-kafka-1, which");
    site.controller("orders-kraft-0", "ActiveControllerCount", 0);
    refuses(&site, "disk-full", "the quorum has no leader");
    site.forbid("exec", "create", "pods/exec");
    refuses(&site, "disk-full", "you may not create pods/exec");
}

#[test]
fn the_other_voters_must_be_a_majority_and_have_caught_up() {
    let corrupt = "[2026] ERROR Exiting Kafka (a.B)\na.CorruptException: in /var/lib/kafka/metadata/logs/0.log\n";
    let mut site = kafka();
    site.crash("orders-kraft-2", corrupt);
    assert!(
        problem(&site, "crash").contains("restart orders-kraft-2 --name orders -n streaming --replace-disk=metadata`")
    );
    site.answers("orders-kraft-1")
        .mbeans
        .insert("kafka.log:name=LogEndOffset,partition=0,topic=__cluster_metadata,type=Log".into(), 1);
    refuses(&site, "crash", "needs 2 other voters that have caught up, and has 1");

    // A restart would exempt these.
    let mut laptop = Site::of(&KAFKA.replace("replicas: 3", "replicas: 1"));
    laptop.crash("orders-kafka-0", FULL_DISK);
    refuses(&laptop, "disk-full", "no other broker has a copy");
    laptop.crash("orders-kraft-0", corrupt);
    refuses(&laptop, "crash", "and has 0");
}

#[test]
fn a_lost_volume_is_named_and_the_placement_is_not_blamed() {
    let mut site = kafka();
    partitions(&site, &[("0,1,2", "0,1")]);
    for volume in ["didn't match PersistentVolume's node affinity", "had volume node affinity conflict"] {
        pend(&mut site, BROKER, &format!("2 node(s) didn't match Pod's node affinity/selector, 3 node(s) {volume}."));
        let found = problem(&site, "unschedulable");
        assert!(
            found.contains("PV pv-disk0-orders-kafka-2") && found.contains(STEPS) && !found.contains("placement"),
            "{found}"
        );
    }
    pend(
        &mut site,
        BROKER,
        "1 node(s) didn't match pod anti-affinity rules, 3 node(s) had volume node affinity conflict.",
    );
    refuses(&site, "unschedulable", "placement.hosts");
    site.object("disk0-orders-kafka-2")["status"]["phase"] = json!("Lost");
    assert!(problem(&site, "pvc-lost").contains(STEPS));
}

#[test]
fn of_two_disks_only_the_failed_one_is_replaced() {
    let site = Site::of(&KAFKA.replace("kafka: { ", "kafka: { storage: { disk1: {} }, "));
    site.replicas("orders-kafka-0", "UnderReplicatedPartitions", 1);
    for bean in ["name=OfflineLogDirectoryCount,type=LogManager", "name=Size,partition=1,topic=a,type=Log"] {
        site.answers(BROKER).mbeans.insert(format!("kafka.log:{bean}"), 1);
    }
    partitions(&site, &[("0,1,2", "0,1"), ("2,0,1", "2,0,1")]);
    refuses(&site, "disk-failed", "the cause is unknown");
    site.write(BROKER, "log", FULL_DISK);
    assert!(problem(&site, "disk-failed").contains(STEPS));
    partitions(&site, &[("0,1,2", "0,1"), ("2,0,1", "2")]);
    refuses(&site, "disk-failed", "would fall below min ISR");
}

#[test]
fn a_crash_that_names_no_disk_starts_no_tool() {
    let mut site = kafka();
    partitions(&site, &[("0,1,2", "0,1")]);
    site.crash(BROKER, "java.lang.NullPointerException");
    refuses(&site, "crash", "NullPointerException");
    assert_eq!(site.calls().iter().filter(|call| call.starts_with("exec")).count(), 2);
}
