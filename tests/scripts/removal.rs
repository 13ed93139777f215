//! The hooks tell a platform that is removed from one that restarts or has lost DNS. The network and the clock are those of `gates`.

use crate::scripts::Pod;
use crate::scripts::gates::{waited, with_network};
use crate::support::sweep;

const ENV: [(&str, &str); 3] = [("CPGEN_JOLOKIA_PORT", "1"), ("CPGEN_READY_PORT", "1"), ("CPGEN_HOLD_SECONDS", "180")];

/// What `resolves` says. The tests give the API server's Service the name 127.0.0.1.
const ALL_NAMES: &str = "true";
const NO_DNS: &str = "false";
const NO_SERVICES: &str = "[ $5 = 127.0.0.1 ]";

/// Returns one of three members. `names` is the condition for a name to resolve, and `brokers` the number of active ones.
fn member(names: &str, brokers: &str, more: &str) -> Pod {
    let pod = Pod::new();
    pod.0.write("etc/live/members", "a.quorum:1\nb.quorum:1\norders-kafka-2.quorum:1\n");
    pod.0.write("etc/live/brokers", "c.pool:1\n");
    pod.0.write("etc/live/hold-seconds", "60\n");
    pod.0.write("cmdline", "java\0kafka.Kafka\0server.properties\0");
    pod.0.write("signal", "");
    let network = format!(
        r#"timeout() {{ shift; {names}; }}
metric() {{ [[ $2 != *ActiveBrokerCount ]] || echo $(({brokers})); }}
date() {{ echo $(((${{EPOCH:-0}} + SECONDS) * 1000)); }}
kill() {{ echo $((${{EPOCH:-0}} + SECONDS)) >signal; }}
sleep() {{ if [[ $1 == *e-3 ]]; then SECONDS=$((SECONDS + ${{1%e-3}} / 1000)); else SECONDS=$((SECONDS + $1)); fi; }}
{more}"#
    );
    with_network(&pod, &network);
    pod
}

#[test]
fn a_controller_outlasts_the_brokers_only_if_the_platform_is_removed() {
    let leaderless =
        "value() { [ \"${3:-}\" = current-leader ] && echo -1 || echo 3; }; is_open() { [ $1 = 127.0.0.1 ]; }";
    for (why, names, brokers, more, seconds) in [
        ("a removal", NO_SERVICES, "SECONDS < 30 ? 3 : 0", "", 30..40),
        (
            "Services that go after the pods",
            "((SECONDS < 3)) || [ $5 = 127.0.0.1 ]",
            "SECONDS < 30 ? 3 : 0",
            "",
            30..40,
        ),
        ("a broker that never stops", NO_SERVICES, "1", "", 60..70),
        ("no leader can approve a shutdown", NO_SERVICES, "3", leaderless, 0..10),
        ("no brokers", NO_SERVICES, "0", "", 0..10),
        ("a rolling update", ALL_NAMES, "3", "", 0..10),
        ("one Service is missing", "[ $5 != quorum ]", "3", "", 0..10),
        ("a DNS outage", NO_DNS, "3", "", 0..10),
    ] {
        let pod = member(names, brokers, more);
        let waited = waited(&pod, "kraft/stop.sh", &ENV);
        assert!(seconds.contains(&waited) && pod.0.read("tmp/hold").is_empty(), "{why}: {waited}");
    }
}

#[test]
fn without_dns_no_node_takes_itself_for_the_last() {
    for (script, limit) in [("kraft/stop.sh", 60), ("kafka/stop.sh", 180)] {
        let pod = member(NO_DNS, "3", "is_open() { [ $1 = 127.0.0.1 ]; }");
        pod.0.write("etc/live/controllers", "a.quorum:1\n");
        assert!(waited(&pod, script, &ENV) >= limit && pod.0.read("signal").is_empty(), "{script}");
    }
}

/// Returns the second in which the hook of a combined node has signalled Kafka, if it has.
fn signalled(pod: &Pod, epoch: u32) -> Option<u32> {
    waited(pod, "kafka/stop.sh", &[&ENV[..], &[("EPOCH", &epoch.to_string())]].concat());
    // A second of the real clock can pass before the signal is noted.
    pod.0.read("signal").trim().parse::<u32>().ok().map(|second| second / 3 * 3)
}

#[test]
fn combined_nodes_of_a_removed_platform_stop_in_one_second_after_other_brokers() {
    for epoch in [3000, 3004, 3010] {
        assert_eq!(signalled(&member(NO_SERVICES, "3", ""), epoch), Some(3030), "{epoch}");
    }
    assert_eq!(signalled(&member(NO_SERVICES, "SECONDS < 40 ? 4 : 3", ""), 3000), Some(3060));
}

#[test]
fn a_combined_node_of_a_platform_that_stays_waits_for_its_peers() {
    let for_a_moment = "((SECONDS > 10)) || [ $5 = 127.0.0.1 ]";
    for names in sweep::sample([for_a_moment, ALL_NAMES, NO_DNS], 3, 1) {
        let pod = member(names, "3", "is_open() { [ $1 != a.quorum ]; }");
        assert_eq!(signalled(&pod, 3000), None, "{names}");
        assert!(pod.0.read("waited").trim().parse::<u32>().unwrap() >= 180, "{names}");
    }
}

#[test]
fn a_planned_stop_signals_kafka_and_no_other_first_process() {
    for (command, second) in [("java\0kafka.Kafka\0server.properties\0", Some(3030)), ("/pause\0", None)] {
        let pod = member(ALL_NAMES, "3", "");
        pod.0.write("cmdline", command);
        pod.0.write("etc/live/stop-until", u32::MAX.to_string());
        pod.0.write("etc/live/stop-at", "3030");
        assert_eq!(signalled(&pod, 3000), second);
    }
}

#[test]
fn a_combined_node_whose_notice_ends_during_a_removal_awaits_no_controller() {
    let names = format!("[ $2 = -c ] || {{ command timeout 3 \"$@\"; return; }}; {NO_SERVICES}");
    let pod = member(&names, "3", "sleep() { ((SECONDS < 5)) && SECONDS=5 || command sleep 60; }");
    pod.0.write("etc/live/hook-seconds", "3\n");
    assert_eq!(signalled(&pod, 3000), None);
    assert!(pod.0.has("tmp/all-stop"));
}

#[test]
fn healthy_combined_nodes_stop_together_if_all_are_deleted_before_their_services() {
    for (why, names, more, second) in [
        ("the namespace is deleted", "[ $5 != ready ]", "", Some(3030)),
        ("a rolling update", ALL_NAMES, "", None),
        ("the others are broken", "[ $5 != ready ]", "is_open() { [ $1 != c.pool ]; }", None),
        ("one lookup times out", "[ $5 != ready ] || return 124", "", None),
        ("a DNS outage", NO_DNS, "", None),
    ] {
        let pod = member(names, "3", more);
        pod.0.write("etc/live/ready-service", "ready\n");
        assert!(second.is_none() || signalled(&pod, 3000).is_none(), "the Service has never resolved");
        pod.0.write("tmp/ready-service-seen", "");
        assert_eq!(signalled(&pod, 3000), second, "{why}");
    }
}
