//! The script that runs Kafka's tools in the container of a broker.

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

/// Returns what a stand-in of the tool has got, or else the error.
fn run(memory_files: &[(&str, &str)]) -> Result<String, String> {
    let pod = Pod::new();
    pod.0.write("tmp/server.properties", PROPERTIES);
    memory_files.iter().for_each(|(name, content)| pod.0.write(&format!("cgroup/{name}"), content));
    pod.program(
        "kafka-topics",
        r#"echo "$KAFKA_HEAP_OPTS ${JMX_PORT-none} $1 $2 $3 $5"; echo "options:$KAFKA_OPTS"; cat "$4""#,
    );
    let script = include_str!("../../src/observe/read/tool.sh").replace("/tmp/", "tmp/").replace("/sys/fs/", "");
    let arguments = ["-c", &script, "bash", "kafka-topics", "--command-config", "--describe"];
    let options = "-Dcom.sun.management.jmxremote.port=5555 -Djava.net.preferIPv6Addresses=true";
    let output =
        pod.bash(&arguments, &[("JMX_PORT", "9999"), ("CPGEN_JVM_OPTS", options), ("TMPDIR", "tmp")]).output().unwrap();
    assert_eq!(pod.say("ls tmp", &[]), "empty\nserver.properties\n");
    let text = |bytes| String::from_utf8(bytes).unwrap();
    if output.status.success() { Ok(text(output.stdout)) } else { Err(text(output.stderr)) }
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
