//! Which pods close the disruption budget. lag.sh runs in a real bash for each pod, and gets Jolokia's replies from files.
//!
//! A platform is a word with a letter for each pod: `.` healthy, `c` cannot fetch, `s` fetches too slowly, `m` gets no metadata,
//! `f` frozen, `d` down, `j` healthy with a silent Jolokia, and `r` healthy while a rebalance gives it replicas.

use serde_json::{Map, json};

use crate::scripts::Pod;
use crate::scripts::gates::{waited, with_network};

const BROKER: &str = "broker";
const VOTER: &str = "controller";
const BOTH: &str = "broker,controller";

const NETWORK: &str = r#"
round=0
is_open() { [ ! -e closed-port ]; }
timeout() {
  local kind=survey file
  [[ $8 != *UnderReplicated* ]] || kind=short
  [[ $8 != *MinIsr* ]] || kind=tight
  file=replies/$round/${6/127.0.0.1/$HOSTNAME.h}.$kind
  echo "$6" >>asked
  [ -e "$file" ] || return 1
  [ -s "$file" ] || return 124
  echo "$(<"$file")"
}
sleep() {
  round=$((round + 1)) SECONDS=$((SECONDS + $1))
  [ -d replies/$round ] || exit 0
}"#;

fn reply(beans: impl IntoIterator<Item = (String, usize)>) -> String {
    let value = Map::from_iter(beans.into_iter().map(|(name, value)| (name, json!({ "Value": value }))));
    format!("HTTP/1.1 200 OK\r\n\r\n{}", json!({ "request": { "attribute": "Value" }, "value": value, "status": 200 }))
}

/// Each broker leads one partition, which all others follow, and one of a topic that has a single replica.
fn write_replies(pod: &Pod, round: usize, platform: &str, min_isr: usize) {
    for (number, state) in platform.char_indices().filter(|(_, state)| *state != 'd') {
        let missing =
            platform.char_indices().filter(|(other, state)| *other != number && "csmfd".contains(*state)).count();
        let (is_short, is_tight) = (usize::from(missing > 0), usize::from(platform.len() - missing <= min_isr));
        let progress = |stalled: char| if state == stalled { 90 } else { 100 + 6 * round };
        let gauges = [
            ("BrokerState", 3),
            ("LeaderCount", 2),
            ("UnderReplicatedPartitions", is_short),
            ("AtMinIsrPartitionCount", 1 + is_tight),
            ("MaxLag", usize::from("sr".contains(state))),
            ("LogEndOffset", progress('m')),
        ];
        let fetcher = json!({ "kafka.server:broker-id=7,fetcher-id=0,type=replica-fetcher-metrics": { "response-total": progress('c') as f64 } });
        let survey = reply(gauges.map(|(name, value)| (format!("kafka.server:name={name},type=Any"), value)));
        let partitions = |name: &str, led: usize, single: usize| {
            let bean = |partition, topic| {
                format!("kafka.cluster:name={name},partition={partition},topic={topic},type=Partition")
            };
            let orders = (0..platform.len()).map(|one| (bean(one, "orders"), if one == number { led } else { 0 }));
            reply(orders.chain([(bean(number, "single"), single)]))
        };
        for (kind, text) in [
            ("survey", format!("{survey}{fetcher}")),
            ("short", partitions("UnderReplicated", is_short, 0)),
            ("tight", partitions("AtMinIsr", is_tight, 1)),
        ] {
            pod.0.write(&format!("replies/{round}/p{number}.h.{kind}"), if "fj".contains(state) { "" } else { &text });
        }
    }
}

/// `rounds` has the platform in each round.
fn prepared(roles: &str, min_isr: usize, rounds: &[&str]) -> Pod {
    let pod = Pod::new();
    pod.0.write("etc/config/functions.sh", NETWORK);
    pod.0.write("etc/config/checksum", "current");
    pod.0.write("etc/live/budget", String::from_iter((0..rounds[0].len()).map(|one| format!("p{one}.h:1 {roles}\n"))));
    rounds.iter().enumerate().for_each(|(round, platform)| write_replies(&pod, round, platform, min_isr));
    pod
}

/// Returns a word with `X` for each pod that is not Ready after the last round.
fn closers(pod: &Pod) -> String {
    let closes = |number: usize| {
        let env =
            [("HOSTNAME", &*format!("p{number}")), ("CPGEN_JOLOKIA_PORT", "1"), ("CPGEN_CONFIG_CHECKSUM", "current")];
        let output = pod.bash(&["part/lag.sh"], &env).output().unwrap();
        assert!(output.status.success() && output.stderr.is_empty(), "{output:?}");
        if std::fs::remove_file(pod.0.0.join("tmp/closing")).is_ok() { 'X' } else { '.' }
    };
    (0..pod.0.read("etc/live/budget").lines().count()).map(closes).collect()
}

#[track_caller]
fn assert_closers(roles: &str, min_isr: usize, cases: &[(&str, &str)]) {
    for (platform, expected) in cases {
        assert_eq!(closers(&prepared(roles, min_isr, &[*platform; 4])), *expected, "{platform}");
    }
}

#[test]
fn a_broker_that_is_behind_closes_the_budget_only_if_a_partition_has_no_replica_to_spare() {
    assert_closers(BROKER, 2, &[("c..", "X.."), (".s.", ".X."), ("..m", "..X"), ("f..", "X.."), ("c.s", "X.X")]);
    assert_closers(BROKER, 2, &[("...", "..."), ("rr.", "..."), ("c...", "...."), ("..", "..")]);
    assert_closers(BROKER, 1, &[("c..", "..."), ("c.", "X.")]);
    assert_closers(BROKER, 3, &[("...", "..."), ("rrc.", "X.X.")]);
}

#[test]
fn a_voter_that_is_behind_closes_the_budget_only_if_the_majority_needs_all_others() {
    assert_closers(VOTER, 1, &[("...", "..."), (".m.", ".X."), ("f..", "X.."), ("m....", "....."), ("m..m.", "X..X.")]);
    assert_closers(BOTH, 1, &[("m..", "X.."), ("c..", "...")]);
}

#[test]
fn clients_keep_an_address() {
    let cases = [
        ("ccc", "X.."),
        ("ccccc", "XX..."),
        ("cc", ".."),
        ("jjj", "..."),
        ("j..", "..."),
        ("cjj", "..."),
        ("ccf", "..."),
    ];
    assert_closers(BOTH, 2, &cases);
    let pod = prepared(BROKER, 2, &["cc."; 3]);
    pod.0.write("closed-port", "");
    assert_eq!(closers(&pod), "X..", "the last broker may be the fault");
    // A broker that has restarted is not Ready yet.
    assert_eq!(closers(&prepared(BROKER, 2, &["ccd", "ccd", "cc.", "cc.", "cc."])), "...");
}

#[test]
fn a_broken_pod_stays_evictable_and_an_outdated_one_stays_ready() {
    assert_eq!(closers(&prepared(BROKER, 2, &["c..", "c..", "c..", "c.d"])), "...");
    assert_closers(VOTER, 1, &[("m..d.", ".....")]);
    let pod = prepared(BROKER, 2, &["c.."; 3]);
    pod.0.write("etc/config/checksum", "next");
    assert_eq!(closers(&pod), "...");
}

#[test]
fn it_takes_two_rounds_to_close_and_two_to_open() {
    for (rounds, expected) in [
        ("... s..", "..."),
        ("s.. s..", "X.."),
        ("s.. s.. sjj", "X.."),
        ("s.. s.. ... s..", "X.."),
        ("s.. s.. ... ...", "..."),
    ] {
        assert_eq!(closers(&prepared(BROKER, 2, &Vec::from_iter(rounds.split(' ')))), expected, "{rounds}");
    }
}

#[test]
fn a_revert_of_the_key_opens_a_closed_budget() {
    let pod = prepared(BROKER, 2, &["c.."; 5]);
    let revert = "sleep() { round=$((round + 1)); [ ! -e tmp/closing ] || mv etc/live/budget reverted; ((round < 5)) || exit 1; }";
    pod.0.write("etc/config/functions.sh", format!("{NETWORK}\n{revert}"));
    let env = [("HOSTNAME", "p0"), ("CPGEN_JOLOKIA_PORT", "1"), ("CPGEN_CONFIG_CHECKSUM", "current")];
    assert!(pod.bash(&["part/lag.sh"], &env).status().unwrap().success());
    assert!(pod.0.has("reverted") && !pod.0.has("tmp/closing"));
}

#[test]
fn each_of_thirty_healthy_brokers_asks_only_itself() {
    let platform = ".".repeat(30);
    let pod = prepared(BROKER, 2, &[&*platform; 2]);
    assert_eq!((closers(&pod), pod.0.read("asked")), (platform, "127.0.0.1\n".repeat(60)));
}

#[test]
fn the_probe_starts_one_watcher_and_fails_only_on_a_fresh_verdict() {
    let pod = Pod::new();
    pod.0.write("etc/live/lag.sh", "echo >>starts; while [ -e starts ]; do sleep 0.1; done");
    let is_ready_with = |expiry: u32| {
        pod.0.write("tmp/closing", format!("{expiry} alone a-0 has no replica to spare\n"));
        let output = pod.bash(&["part/budget.sh"], &[]).output().unwrap();
        assert!(output.stderr.is_empty(), "{output:?}");
        output.status.success()
    };
    assert!(is_ready_with(u32::MAX), "the verdict is that of an earlier container");
    pod.say("timeout 60 bash -c 'until [ -s starts ]; do sleep 0.1; done'", &[]);
    assert!(!is_ready_with(u32::MAX) && is_ready_with(0));
    assert_eq!(pod.0.read("starts"), "\n");
}

#[test]
fn the_hooks_of_brokers_that_are_behind_end_one_after_another_and_say_when() {
    for (place, leader, limit) in
        [("alone", "a.h", 0), ("alone", "*", 180), ("first", "a.h", 60), ("second", "a.h", 180)]
    {
        let pod = Pod::new();
        pod.0.write("etc/live/brokers", "a.h:1\n");
        pod.0.write("tmp/closing", format!("{} {place} why\n", u32::MAX));
        pod.0.write("left", "");
        let clock = "sleep() { cat tmp/hold-left >>left; SECONDS=$((SECONDS + 30)); }";
        with_network(&pod, &format!("metric() {{ [[ $1 != {leader} || $2 != *UnderRep* ]] || echo 4; }}; {clock}"));
        let seconds = waited(&pod, "kafka/stop.sh", &[("CPGEN_READY_PORT", "1"), ("CPGEN_HOLD_SECONDS", "180")]);
        let foretold = pod.0.read("left").lines().next().map_or(0, |left| left.parse::<u32>().unwrap());
        assert!(seconds.abs_diff(limit) < 30 && foretold.abs_diff(limit) < 30, "{place}: {seconds}, {foretold}");
    }
}

#[test]
fn a_hook_uses_its_grace_period_only_while_its_stop_would_break_min_isr() {
    let lagging = |at_min_isr: u8, until: u32| {
        let count = format!("*UnderRep*) ((SECONDS > {until})) || echo 4 ;; *AtMinIsr*) echo {at_min_isr} ;;");
        format!("metric() {{ case $2 in {count} *=PartitionCount | *LeaderCount) echo 1 ;; esac; }}")
    };
    for (why, network, seconds) in [
        ("a broker lags for five minutes", lagging(4, 300), 300..340),
        ("it never catches up", lagging(4, 9999), 480..520),
        ("the partitions can spare another replica", lagging(0, 9999), 180..220),
        ("the controllers are gone", format!("{}; is_open() {{ [ $1 != c.h ]; }}", lagging(4, 9999)), 180..220),
    ] {
        let pod = Pod::new();
        pod.0.write("etc/live/brokers", "a.h:1\n");
        pod.0.write("etc/live/controllers", "c.h:1\n");
        pod.0.write("etc/live/longest-hold", "480\n");
        with_network(&pod, &network);
        let env = [("CPGEN_READY_PORT", "1"), ("CPGEN_HOLD_SECONDS", "180"), ("STEP", "30")];
        let waited = waited(&pod, "kafka/stop.sh", &env);
        assert!(seconds.contains(&waited), "{why}: {waited}");
    }
}

#[test]
fn the_only_broker_that_is_behind_waits_for_no_port_that_it_cannot_reach() {
    for (state, seconds) in [("3", 0..30), ("fails", 180..220)] {
        let pod = Pod::new();
        pod.0.write("etc/live/brokers", "a.h:1\n");
        pod.0.write("tmp/closing", format!("{} alone why\n", u32::MAX));
        let metric = format!("metric() {{ [[ $1$2 != a.h*BrokerState ]] || echo {state}; }}");
        with_network(&pod, &format!("is_open() {{ [ $1 != a.h ]; }}; {metric}"));
        let env = [("CPGEN_READY_PORT", "1"), ("CPGEN_HOLD_SECONDS", "180"), ("STEP", "30")];
        assert!(seconds.contains(&waited(&pod, "kafka/stop.sh", &env)), "{state}");
    }
}
