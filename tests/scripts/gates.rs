//! One fault stays one fault: which configuration a pod restarts with, and when nodes may start and stop. The scripts run in
//! a real bash. Functions stand in for the network, and waiting moves the shell's clock.

use crate::scripts::Pod;
use crate::support::platform::Objects;
use crate::support::sweep;

/// Replaces the network for the scripts that source `jolokia.sh`. `functions` override the defaults: all is well.
pub fn with_network(pod: &Pod, functions: &str) {
    let defaults = r#"
is_open() { :; }
metric() { :; }
answer() { :; }
value() {
  local own
  own=$(metric "$@")
  [ "$own" != fails ] || return 1
  [ -n "$own" ] || case $2 in *BrokerState) own=3 ;; *) own=0 ;; esac
  echo "$own"
}
sleep() { SECONDS=$((SECONDS + ${STEP:-$1})); }
printf() { if [ "$1" = -v ]; then now=$((${EPOCH:-0} + SECONDS)); else builtin printf "$@"; fi; }
trap '[ $BASHPID != $$ ] || echo "$SECONDS" >waited' EXIT
"#;
    pod.0.write("etc/live/jolokia.sh", format!("{defaults}{functions}\n"));
}

/// Runs a script that must succeed, and returns the seconds that it has waited.
pub fn waited(pod: &Pod, script: &str, env: &[(&str, &str)]) -> u32 {
    let output = pod.bash(&[script], env).output().unwrap();
    assert!(output.status.success() && output.stderr.is_empty(), "{output:?}");
    pod.0.read("waited").trim().parse().unwrap()
}

fn brokers() -> Pod {
    let pod = Pod::new();
    pod.0.write("etc/live/brokers", "a.h:1\nb.h:1\norders-kafka-2.h:1\n");
    pod.0.write("etc/live/controllers", "c.h:1\n");
    pod
}

/// This broker leads one partition of three. The others have these lags.
fn following(lags: [i64; 2]) -> String {
    let beans = lags.map(|lag| format!(r#""kafka.server:partition={lag}":{{"Value":{lag}}}"#)).join(",");
    format!(
        r#"metric() {{ case $2 in *UnderRep*) echo 4 ;; *PartitionCount) echo 3 ;; *LeaderCount) echo 1 ;; esac; }}
answer() {{ echo '{{"request":{{}},"value":{{{beans}}},"status":200}}'; }}"#
    )
}

#[test]
fn a_pod_restarts_with_the_configuration_that_it_was_created_for() {
    let pod = Pod::new();
    let mount = |checksum: &str, setting: &str| {
        pod.0.write("etc/config/checksum", checksum);
        pod.0.write("etc/config/server.properties", format!("{setting}\n"));
        pod.0.write(
            "etc/config/start.sh",
            pod.0.read("kafka/start.sh").replace("exec ", &format!("echo script {checksum}\nexec ")),
        );
    };
    pod.program("kafka-server-start", "cat \"$1\"");
    let start = |checksum: &str| {
        let script = pod.0.0.join("etc/config/start.sh").display().to_string();
        let output =
            pod.bash(&[&script], &[("CPGEN_FIRST_ID", "0"), ("CPGEN_CONFIG_CHECKSUM", checksum)]).output().unwrap();
        assert!(output.status.success(), "{output:?}");
        String::from_utf8(output.stdout).unwrap()
    };
    mount("old", "a=good");
    assert_eq!(start("old"), "script old\na=good\n");
    mount("new", "a=bad");
    let restarted = start("old");
    assert!(
        restarted.contains("its own configuration") && restarted.ends_with("\nscript old\na=good\n"),
        "{restarted}"
    );

    // A pod that has only seen a ConfigMap for other pods keeps nothing, and so heals with the next apply.
    std::fs::remove_dir_all(pod.0.0.join("tmp/config")).unwrap();
    assert_eq!(start("old"), "script new\na=bad\n");
    mount("old", "a=good");
    assert_eq!(start("old"), "script old\na=good\n");
}

#[test]
fn every_server_knows_the_checksum_of_its_config_map() {
    for profile in ["enterprise", "zookeeper"] {
        let objects = Objects::of_profile(profile);
        for workload in objects.workloads() {
            let (name, template) = (workload["metadata"]["name"].as_str().unwrap(), &workload["spec"]["template"]);
            let volume = crate::support::platform::named(&template["spec"]["volumes"], "config");
            let file = objects.file(volume["configMap"]["name"].as_str().unwrap(), "checksum");
            assert_eq!(template["metadata"]["annotations"]["cpgen.dev/config-checksum"], file, "{name}");
        }
    }
}

#[test]
fn replicas_of_a_dead_broker_keep_no_other_one_from_being_ready() {
    for (lags, is_ready) in [([0, 0], true), ([0, 70], false), ([0, -1], false)] {
        let pod = brokers();
        with_network(&pod, &following(lags));
        let ask = || pod.bash(&["kafka/ready.sh"], &[("CPGEN_READY_PORT", "1")]).output().unwrap().status.success();
        assert!(!ask(), "it has to be in sync for a while");
        for file in pod.0.files().iter().filter(|file| file.starts_with("tmp/in-sync-since")) {
            pod.0.write(file, "-30\n");
        }
        assert_eq!(ask(), is_ready, "{lags:?}");
    }
}

const OF_POOL: [(&str, &str); 3] =
    [("CPGEN_READY_PORT", "1"), ("CPGEN_HOLD_SECONDS", "180"), ("CPGEN_POOL_HOLD_SECONDS", "3600")];

#[test]
fn pools_that_get_there_together_stop_in_different_turns() {
    for epoch in sweep::sample([1000, 1007, 1014, 1029], 4, 2) {
        let mut stops = [0, 1, 2].map(|turn| {
            let pod = brokers();
            pod.0.write("etc/live/turn", format!("{turn} 3 20\n"));
            with_network(&pod, "");
            waited(&pod, "kafka/stop.sh", &[&OF_POOL[..], &[("EPOCH", &epoch.to_string())]].concat())
        });
        stops.sort_unstable();
        // A second of the real clock can pass between the decision and the end of the script.
        assert!(stops[0] >= 20 && stops[1] - stops[0] >= 8 && stops[2] - stops[1] >= 8, "{epoch}: {stops:?}");
    }
}

#[test]
fn a_pool_waits_long_only_while_the_cluster_depends_on_it() {
    let down = "is_open() { [ $1 != a.h ]; }";
    for (why, network, seconds) in [
        ("it has replicas that another broker lacks", format!("{down}\n{}", following([0, 0])), 3780..4000),
        ("it is out of sync itself", following([0, 70]), 180..400),
        ("a broker without replicas is gone", down.to_owned(), 180..400),
        ("another broker shuts down", "metric() { [[ $1$2 != a.h*BrokerState ]] || echo 6; }".to_owned(), 180..400),
        ("the platform is deleted", "is_open() { [ $1 = 127.0.0.1 ]; }".to_owned(), 0..90),
    ] {
        let pod = brokers();
        with_network(&pod, &network);
        let waited = waited(&pod, "kafka/stop.sh", &[&OF_POOL[..], &[("STEP", "90")]].concat());
        assert!(seconds.contains(&waited), "{why}: {waited}");
    }
    let pod = brokers();
    with_network(&pod, &following([0, 0]));
    pod.0.write("tmp/stop", "");
    assert!(waited(&pod, "kafka/stop.sh", &[&OF_POOL[..], &[("STEP", "90")]].concat()) < 90, "the user has decided");
}

#[test]
fn a_node_that_is_given_its_turn_waits_only_for_obstacles() {
    for (network, seconds) in [("", 0..10), ("is_open() { [ $1 != a.h ] || ((SECONDS >= 60)); }", 60..70)] {
        let pod = brokers();
        pod.0.write("etc/live/turn", "2 3 20\n");
        pod.0.write("tmp/turn", "");
        with_network(&pod, network);
        let waited = waited(&pod, "kafka/stop.sh", &OF_POOL);
        assert!(seconds.contains(&waited), "{network}: {waited}");
    }
}

/// `timeout` reads the real clock, so these hooks really wait.
#[test]
fn a_notice_ends_every_wait_of_a_hook() {
    let hangs = "is_open() { [ $1 = 127.0.0.1 ] || sleep 100; }; is_serving() { sleep 100; }";
    let is_needed = following([0, 0]);
    for (why, script, network, marker, limit, seconds) in [
        ("the long hold", "kafka", is_needed.as_str(), "empty", "1", 1..30),
        ("the turn of its pool", "kafka", "", "empty", "1", 1..30),
        ("a broker hangs", "kafka", hangs, "empty", "1", 1..30),
        ("a controller hangs", "kraft", hangs, "empty", "1", 1..30),
        ("a server hangs", "zookeeper", hangs, "empty", "1", 1..30),
        ("it has its turn", "kafka", "", "turn", "60", 0..30),
        ("the user has decided", "kafka", &is_needed, "stop", "60", 0..30),
    ] {
        let pod = brokers();
        pod.0.write("etc/live/members", "a.h:1\nb.h:1\norders-kafka-2.h:1\n");
        pod.0.write("etc/live/hold-seconds", "60\n");
        pod.0.write("etc/live/turn", "1 2 80\n");
        pod.0.write("etc/live/hook-seconds", limit);
        pod.0.write(&format!("tmp/{marker}"), "");
        with_network(&pod, &format!("unset -f sleep\n{network}"));
        pod.0.write("etc/config/functions.sh", pod.0.read("etc/live/jolokia.sh"));
        let waited = waited(&pod, &format!("{script}/stop.sh"), &OF_POOL);
        assert!(seconds.contains(&waited) && pod.0.read("tmp/hold").is_empty(), "{why}: {waited}");
    }
}

#[test]
fn a_voter_waits_until_the_others_are_a_majority() {
    let behind = |records: u64| format!("metric() {{ [[ $2 != *LogEndOffset* || $1 == a.h ]] || echo {records}; }}");
    let most_lag = crate::status::limits::limit("CONTROLLER_LAG_RECORDS");
    for (members, network, waits) in [
        ("a b", "", false),
        ("a b", "is_open() { [ $1 != a.h ]; }", true),
        ("a b", &behind(most_lag + 2), true),
        ("a b", &behind(most_lag), false),
        ("a b", "metric() { [[ $1${3:-} != a.hcurrent-leader ]] || echo -1; }", true),
        ("a b c d", "is_open() { [ $1 != a.h ]; }", false),
        ("a b c d", "is_open() { [[ $1 != [ab].h ]]; }", true),
        ("", "", false),
        ("a b", "is_open() { [ $1 = 127.0.0.1 ]; }", false),
        ("a b", "is_open() { [ $1 = b.h ]; }", false),
    ] {
        // Separate controllers, and combined nodes.
        for script in ["kraft/stop.sh", "kafka/stop.sh"] {
            let pod = Pod::new();
            let others: String = members.split_whitespace().map(|host| format!("{host}.h:1\n")).collect();
            for file in ["members", "controllers"] {
                pod.0.write(&format!("etc/live/{file}"), format!("{others}orders-kafka-2.h:1\n"));
            }
            pod.0.write("etc/live/brokers", "");
            pod.0.write("etc/live/hold-seconds", "60\n");
            with_network(&pod, network);
            let env =
                [("CPGEN_JOLOKIA_PORT", "1"), ("CPGEN_READY_PORT", "1"), ("CPGEN_HOLD_SECONDS", "60"), ("STEP", "30")];
            assert_eq!(waited(&pod, script, &env) >= 60, waits, "{script}, {members}: {network}");
        }
    }
}

#[test]
fn a_server_that_is_still_starting_does_not_miss_sigterm() {
    // Process 1 becomes a JVM with a handler after 5 seconds, or at once if it gets a signal.
    let starting = r#"is_open() { false; }
kill() { echo "$*" >signals; SECONDS=5; }
sleep() { SECONDS=$((SECONDS + $1)); ((SECONDS < 5)) || { echo java >cmdline; echo "SigCgt: 4002" >status; }; }"#;
    for script in ["kafka/stop.sh", "kraft/stop.sh", "zookeeper/stop.sh"] {
        for (command, caught, signals) in [
            ("/bin/bash\0/usr/bin/kafka-run-class\0", "10002", ""),
            ("bash\0/c/config/start.sh\0", "14002", "-TERM 1\n"),
        ] {
            let pod = brokers();
            pod.0.write("etc/live/members", "a.h:1\n");
            pod.0.write("cmdline", command);
            pod.0.write("status", format!("SigIgn:\t4000\nSigCgt:\t{caught}\n"));
            pod.0.write("signals", "");
            with_network(&pod, starting);
            pod.0.write("etc/config/functions.sh", pod.0.read("etc/live/jolokia.sh"));
            assert!((5..60).contains(&waited(&pod, script, &[("CPGEN_READY_PORT", "1")])), "{script}");
            assert_eq!(pod.0.read("signals"), signals, "{script}");
        }
    }
}

#[test]
fn a_zookeeper_server_waits_until_the_others_are_a_majority() {
    for (serving, waits) in [("[ab].h", false), ("a.h", true)] {
        let pod = Pod::new();
        pod.0.write("etc/live/members", "a.h:1\nb.h:1\norders-kafka-2.h:1\n");
        pod.0.write("etc/live/hold-seconds", "60\n");
        with_network(&pod, &format!("is_serving() {{ [[ $1 == {serving} ]]; }}"));
        pod.0.write("etc/config/functions.sh", pod.0.read("etc/live/jolokia.sh"));
        assert_eq!(waited(&pod, "zookeeper/stop.sh", &[("STEP", "30")]) >= 60, waits, "{serving}");
    }
}

#[test]
fn a_client_starts_without_one_broker_unless_it_would_create_its_topic_with_too_few_replicas() {
    let has = |topic: &str| format!(r#"answer() {{ [[ $2 != *topic={topic},* ]] || echo '{{"a":{{"Value":0}}}}'; }}"#);
    let silent = "metric() { echo fails; }".to_owned();
    // The topic that must exist, what the brokers say, and if it starts at once and after a minute.
    for (topic, network, starts) in [
        ("_schemas", has("_schemas"), [true, true]),
        ("_schemas", has("__consumer_offsets"), [false, false]),
        ("_schemas", silent, [false, true]),
        ("", has("__consumer_offsets"), [true, true]),
        ("", String::new(), [false, true]),
    ] {
        let pod = brokers();
        pod.0.write("etc/live/degraded", format!("7777 {topic}\n"));
        with_network(&pod, &network);
        let ask = |seconds| pod.bash(&["part/degraded.sh", seconds], &[]).status().unwrap().success();
        assert_eq!(["0", "60"].map(ask), starts, "{topic}: {network}");
    }
    for (open, starts) in [("[ab].h", true), ("a.h", false)] {
        let pod = brokers();
        pod.0.write("etc/live/degraded.sh", "");
        let line = format!(
            ". etc/config/functions.sh; is_open() {{ [[ $1 == {open} ]]; }}; sleep() {{ exit 9; }}; await_brokers"
        );
        let output = pod.bash(&["-c", &line], &[("CPGEN_WAIT_BROKERS", "3")]).output().unwrap();
        assert_eq!(output.status.success(), starts, "{open}");
    }
}

#[test]
fn a_second_server_that_fails_to_start_falls_back_to_its_last_good_properties() {
    for (component, file, disk_key, peers, ready, identity) in [
        ("kafka", "server", "log.dirs", "brokers", "kafka/ready.sh", "process.roles=broker"),
        ("kraft", "controller", "log.dirs", "members", "part/last-good.sh", "controller.quorum.voters=1@a:1"),
        ("zookeeper", "zookeeper", "dataDir", "members", "part/last-good.sh", "server.4=a:1:2"),
    ] {
        let pod = brokers();
        let disk = pod.0.0.join("disk").display().to_string();
        let disks = if component == "zookeeper" { disk } else { format!("{disk},/other") };
        pod.0.write("disk/meta.properties", "");
        pod.program("kafka-server-start", "cat \"$1\"");
        pod.program("zookeeper-server-start", "cat \"$1\"");
        pod.program("kafka-storage", "");
        with_network(&pod, "");
        let fallback = pod.0.read("etc/config/fallback.sh");
        let env = [("CPGEN_FIRST_ID", "0"), ("CPGEN_READY_PORT", "1"), ("CPGEN_CLUSTER_ID", "c")];
        let start = |setting: &str, down: &str| {
            pod.0.write(&format!("etc/live/{peers}"), "before.h:1\norders-kafka-2.h:1\nbehind.h:1\n");
            pod.0.write("etc/config/fallback.sh", format!("{fallback}is_listening() {{ [ \"$1\" != {down}.h ]; }}\n"));
            pod.0.write(&format!("etc/config/{file}.properties"), format!("{disk_key}={disks}\n{setting}\n"));
            let output = pod.bash(&[&format!("{component}/start.sh")], &env).output().unwrap();
            assert!(output.status.success() && output.stderr.is_empty(), "{output:?}");
            String::from_utf8(output.stdout).unwrap().lines().last().unwrap().to_owned()
        };
        let is_ready = || pod.bash(&[ready], &env).output().unwrap().status.success();
        let replace_pod = || {
            std::fs::remove_dir_all(pod.0.0.join("tmp")).unwrap();
            std::fs::create_dir(pod.0.0.join("tmp")).unwrap();
        };
        assert_eq!(start("a=good", "none"), "a=good");
        assert!(is_ready());

        replace_pod();
        assert_eq!(start("a=bad", "behind"), "a=bad", "the new properties get their chance");
        assert_eq!(start("a=bad", "none"), "a=bad", "a single fault stays visible");
        assert_eq!(start("a=bad", "before"), "a=bad", "the other one falls back");
        assert_eq!(start("a=bad", "behind"), "a=good", "{component}");
        assert!(!is_ready(), "the update must not look complete");
        assert_eq!(start(identity, "behind"), identity, "no way back to other roles or members");

        assert_eq!(start("a=better", "none"), "a=better");
        assert!(is_ready());
        assert!(pod.0.read("disk/cpgen-last-good-v1.properties").ends_with("a=better\n"));
    }
}

#[test]
fn a_proxy_that_accepts_and_closes_is_no_live_peer() {
    let listen = || std::net::TcpListener::bind("127.0.0.1:0").unwrap();
    let (server, proxy) = (listen(), listen());
    let ports = [&server, &proxy].map(|listener| listener.local_addr().unwrap().port());
    std::thread::spawn(move || drop(proxy.accept()));
    let functions = include_str!("../../templates/part/fallback.sh").split_once("functions.sh\n").unwrap().1;
    let is_listening = |port: u16| {
        let script = format!("{functions}is_listening 127.0.0.1 {port}");
        std::process::Command::new("bash").args(["-c", &script]).status().unwrap().success()
    };
    assert_eq!(ports.map(is_listening), [true, false]);
}
