//! What servers wait for before they start, and when ksqlDB has started.

use std::io::{BufRead, BufReader, Write};
use std::net::TcpListener;
use std::thread;

use serde_json::json;

use crate::scripts::Pod;
use crate::support::platform::Objects;

#[test]
fn servers_wait_for_what_the_job_makes() {
    let objects = Objects::by(&["render", "-f", "proof/real/profiles/servers.yaml", "-n", "s", "-o", "json"], "");
    for server in ["schema-registry", "connect", "rest-proxy", "ksql", "ksql-copy"] {
        let settings = objects.file(&format!("orders-{server}-live"), "startup");
        let setting = |name| settings.lines().find_map(|line| line.strip_prefix(name));
        let properties = objects.file(&format!("orders-{server}-config"), setting("file=/tmp/").unwrap());
        assert!(properties.contains(&format!("{}sasl.mechanism=", setting("prefix=").unwrap())), "{server}");
        assert_eq!(setting("acls="), Some("true"));
        let of_headless = (server == "ksql-copy").then_some(("orders", "/subjects,/subjects/orders-value/versions"));
        assert_eq!(setting("topics=").zip(setting("registry.paths=")), of_headless);
    }
    assert!(Objects::of(&json!({})).workloads().all(|workload| !workload.to_string().contains("startup-agent")));
}

/// Runs the startup probe of a server that is 100 seconds old, and whose query has these three states.
fn probe(limit: u32, thread: &str, states: Option<[&str; 3]>) -> String {
    let pod = Pod::new();
    let listener = TcpListener::bind("127.0.0.1:0").unwrap();
    let port = listener.local_addr().unwrap().port().to_string();
    let series = ["query_status", "ksql_query_status", "error_status"].into_iter().zip(states.into_iter().flatten());
    let page: String = series
        .map(|(name, state)| {
            format!("ksql_ksql_metrics_ksql_queries_{name}{{ksql_query=\"Q_1\",status=\"{state}\",}} 1.0\n")
        })
        .collect();
    thread::spawn(move || {
        for mut stream in listener.incoming().flatten() {
            BufReader::new(&stream).lines().map_while(Result::ok).take_while(|line| !line.is_empty()).for_each(drop);
            let _ = write!(stream, "HTTP/1.1 200 OK\r\n\r\n{page}");
        }
    });
    pod.0.write("started.sh", pod.0.read("ksql/started.sh").replace("/proc/", "proc/"));
    pod.0.write("proc/1/stat", "0 ".repeat(30) + "\n");
    pod.0.write("proc/uptime", "100.5 7\n");
    pod.0.write("proc/1/task/9/comm", thread);
    pod.0.write("etc/live/started", format!("{limit} {}\n", if thread == "headless" { "" } else { &port }));
    let output = pod.bash(&["started.sh"], &[("CPGEN_EXPORTER_PORT", &port)]).output().unwrap();
    assert!(output.stderr.is_empty() && output.status.success() == output.stdout.is_empty(), "{output:?}");
    String::from_utf8(output.stdout).unwrap()
}

#[test]
fn ksqldb_has_started_when_its_queries_run_or_never_will() {
    let restoring = Some(["REBALANCING", "RUNNING", "NO_ERROR"]);
    assert_eq!(probe(560, "main", None), "the server reads its command topic\n");
    assert_eq!(probe(560, "CommandRunner", None), "");
    assert_eq!(probe(560, "headless", Some(["-", "-", "NO_ERROR"])), "no query has started\n");
    for thread in ["CommandRunner", "headless"] {
        assert_eq!(probe(560, thread, restoring), "Q_1 does not run yet\n");
        assert_eq!(probe(90, thread, restoring), "");
        for states in [
            ["RUNNING", "RUNNING", "NO_ERROR"],
            ["REBALANCING", "PAUSED", "NO_ERROR"],
            ["REBALANCING", "RUNNING", "USER"],
        ] {
            assert_eq!(probe(560, thread, Some(states)), "", "{states:?}");
        }
    }
    let impatient = Objects::of(&json!({ "ksql": { "probes": { "startup": { "failureThreshold": 10 } } } }));
    assert_eq!(impatient.file("cp-ksql-live", "started"), "60 8088\n");
}
