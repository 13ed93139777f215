//! The script that runs Kafka's tools in the container of a broker.

use std::io::{BufRead, BufReader};
use std::process::{Child, Command, Stdio};

use super::Pod;

const PROPERTIES: &str = "inter.broker.listener.name=PEERS
advertised.listeners=OTHER_PEERS://a:1,PEERS\\://orders-kafka-2\\:9091
listener.security.protocol.map=OTHER_PEERS:PLAINTEXT,PEERS:SASL_SSL
sasl.mechanism.inter.broker.protocol=PLAIN
listener.name.peers.plain.sasl.jaas.config=Module required password=\"a\\\\b $c\";
listener.name.peers.ssl.engine.factory.class=dev.cpgen.tls.ReloadingEngines
listener.name.peers.ssl.truststore.type=PEM
listener.name.other_peers.ssl.keystore.type=PKCS12
ssl.truststore.type=JKS
";

/// With the argument `hold`, this tool prints its process id, and runs until its input ends.
const HOLDS: &str = r#"[ "$5" = hold ] || exit 0; echo $$; read -r || true"#;

/// Returns a broker whose `kafka-topics` is this script.
fn broker(tool: &str) -> Pod {
    let pod = Pod::new();
    pod.0.write("tmp/server.properties", PROPERTIES);
    pod.program("kafka-topics", tool);
    pod
}

/// Starts the script in a subshell, as the receiver does, with its clock at `seconds`. Returns it with the id of that subshell.
fn start(pod: &Pod, argument: &str, seconds: u32) -> (Child, String) {
    let script = include_str!("../../src/observe/read/tool.sh").replace("/tmp/", "tmp/").replace("/sys/fs/", "");
    let script = format!("(echo $BASHPID; SECONDS={seconds}\n{script}); exit");
    let arguments = ["-c", &script, "bash", "kafka-topics", "--command-config", argument];
    let options = "-Dcom.sun.management.jmxremote.port=5555 -Djava.net.preferIPv6Addresses=true";
    let mut command = pod.bash(&arguments, &[("JMX_PORT", "9999"), ("CPGEN_JVM_OPTS", options), ("TMPDIR", "tmp")]);
    let mut child = command.stdin(Stdio::piped()).spawn().unwrap();
    let id = next_line(&mut child);
    (child, id)
}

fn next_line(script: &mut Child) -> String {
    BufReader::with_capacity(1, script.stdout.as_mut().unwrap()).lines().next().unwrap().unwrap()
}

fn result(script: Child) -> Result<String, String> {
    let output = script.wait_with_output().unwrap();
    let text = |bytes| String::from_utf8(bytes).unwrap();
    if output.status.success() { Ok(text(output.stdout)) } else { Err(text(output.stderr)) }
}

fn describe(pod: &Pod, seconds: u32) -> Result<String, String> {
    result(start(pod, "--describe", seconds).0)
}

fn kill(id: &str) {
    assert!(Command::new("bash").args(["-c", "kill -KILL $0", id]).status().unwrap().success());
}

/// Returns what a stand-in of the tool has got, or else the error.
fn run(memory_files: &[(&str, &str)]) -> Result<String, String> {
    let pod = broker(r#"echo "$KAFKA_HEAP_OPTS ${JMX_PORT-none} $1 $2 $3 $5"; echo "options:$KAFKA_OPTS"; cat "$4""#);
    memory_files.iter().for_each(|(name, content)| pod.0.write(&format!("cgroup/{name}"), content));
    let said = describe(&pod, 0);
    assert_eq!(pod.say("ls tmp", &[]), "cpgen-tool.lock\nempty\nserver.properties\n");
    said
}

#[test]
fn a_tool_logs_in_as_the_broker_does() {
    let said = run(&[("memory.max", "max\n")]).unwrap();
    for expected in [
        "-Xmx341m none --bootstrap-server orders-kafka-2:9091 --command-config --describe\n",
        "\nssl.truststore.type=JKS\nssl.truststore.type=PEM\nsasl.jaas.config=Module required password=\"a\\\\b $c\";\n",
        "\noptions: -Djava.net.preferIPv6Addresses=true\n",
        "\nsasl.mechanism=PLAIN\nsecurity.protocol=SASL_SSL\n",
    ] {
        assert!(said.contains(expected), "{said}");
    }
    assert!(!said.contains("PKCS12") && !said.contains("Reloading"), "{said}");
}

#[test]
fn a_tool_does_not_start_near_the_memory_limit() {
    for (limit, statistics, key) in
        [("memory.max", "memory.stat", "anon"), ("memory/memory.limit_in_bytes", "memory/memory.stat", "total_rss")]
    {
        let using = |mebibytes: u64| {
            run(&[(limit, "1073741824\n"), (statistics, &format!("file 999999999\n{key} {}\n", mebibytes << 20))])
        };
        assert!(using(724).unwrap().starts_with("-Xmx100m "));
        assert_eq!(using(900).unwrap_err(), "its memory limit leaves only 124 MiB for kafka-topics\n");
    }
}

#[test]
fn tools_run_one_at_a_time() {
    let pod = broker("echo begin >>runs; sleep 0.1; echo end >>runs");
    for (script, _) in [(); 8].map(|()| start(&pod, "--describe", 0)) {
        result(script).unwrap();
    }
    assert_eq!(pod.0.read("runs"), "begin\nend\n".repeat(8));
}

#[test]
fn memory_is_checked_after_the_wait() {
    let pod = broker(HOLDS);
    pod.program("sleep", "echo waiting; exec /bin/sleep $1");
    let (mut first, _) = start(&pod, "hold", 0);
    next_line(&mut first);
    let (mut second, _) = start(&pod, "--describe", 0);
    assert_eq!(next_line(&mut second), "waiting");
    pod.0.write("cgroup/memory.max", "1048576\n");
    pod.0.write("cgroup/memory.stat", "anon 0\n");
    result(first).unwrap();
    assert_eq!(result(second).unwrap_err(), "its memory limit leaves only 1 MiB for kafka-topics\n");
}

#[test]
fn the_lock_lasts_as_long_as_the_tool_of_a_killed_script() {
    let pod = broker(HOLDS);
    let (mut first, script_id) = start(&pod, "hold", 0);
    let (tool_id, _open_input) = (next_line(&mut first), first.stdin.take());
    kill(&script_id);
    first.wait().unwrap();
    assert_eq!(describe(&pod, 29).unwrap_err(), "kafka-topics has waited 30 s for another tool of cpgen to end\n");
    // As after a restart of the container, only files are left.
    kill(&tool_id);
    assert!(pod.0.has("tmp/cpgen-tool.lock"));
    describe(&pod, 0).unwrap();
}

#[test]
fn a_tool_gets_only_the_time_that_is_left_even_if_it_ignores_sigterm() {
    let pod = broker("trap '' TERM; echo WARN >&2; exec sleep 30");
    let error = describe(&pod, 60).unwrap_err();
    assert!(error.starts_with("kafka-topics has not ended within "), "{error}");
    assert_eq!(describe(&pod, 65).unwrap_err(), "no time is left for kafka-topics\n");
}

#[test]
fn a_tool_that_fails_gives_its_reason() {
    assert_eq!(describe(&broker("echo refused >&2; exit 1"), 0).unwrap_err(), "refused\n");
}
