//! `cpgen lint` on values, and what `cpgen render` says about the same mistakes.

use std::fs;

use serde_json::json;

use crate::support::binary::{Folder, project};
use crate::support::platform::Objects;

#[test]
fn profiles_of_cpgen_have_no_findings() {
    let files =
        fs::read_dir(project("values")).expect("the profiles are there").map(|entry| entry.expect("a file").path());
    let files: Vec<_> = files.filter(|path| path.extension().is_some_and(|ending| ending == "yaml")).collect();
    assert!(files.len() > 4, "{files:?}");
    for file in files {
        let run = Folder::new().run(&["lint", "-f", &file.display().to_string()]);
        // This preset opens its node ports without TLS, and its first lines say so.
        let expected = if file.ends_with("classic.yaml") { &["open-listener"][..] } else { &[] };
        let rules = Vec::from_iter(run.stdout.lines().filter_map(|line| line.split(['[', ']']).nth(1)));
        assert_eq!((&rules[..], run.code), (expected, i32::from(!expected.is_empty())), "{}", file.display());
    }
    for preset in ["laptop", "production", "enterprise", "zookeeper"] {
        let folder = Folder::new();
        assert_eq!(folder.run(&["init", "--preset", preset]).code, 0);
        let run = folder.run(&["lint", "values.yaml"]);
        assert_eq!((run.stdout.as_str(), run.code), ("", 0), "{preset}");
    }
}

#[test]
fn values_have_the_findings_of_render() {
    let wrong = "name: cp\nkafka:\n  config:\n    unclean.leader.election.enable: \"true\"\n    log.cleaner.dedupe.buffer.size: \"1000\"\n";
    let folder = Folder::with(&[("values.yaml", wrong)]);
    let lint = folder.run(&["lint", "-f", "values.yaml"]);
    assert_eq!(lint.code, 1, "{}", lint.stdout);
    for start in ["values.yaml:4:37: warning[unclean-election]", "values.yaml:5:37: error[cleaner-buffer]"] {
        assert!(lint.stdout.contains(start), "{}", lint.stdout);
    }
    assert_eq!(folder.feed(&["lint"], wrong.as_bytes()).code, 1);
    let render = folder.run(&["render", "-f", "values.yaml"]);
    assert_eq!((render.code, render.stdout.as_str()), (2, ""));
    assert!(render.stderr.contains("error[cleaner-buffer]"), "{}", render.stderr);
    // Exceptions accept both rules.
    let accepted = wrong.replace("kafka:\n", "kafka:\n  # cpgen:ignore unclean-election, cleaner-buffer: a test\n");
    for command in ["lint", "render"] {
        let run = folder.feed(&[command, "-f", "-"], accepted.as_bytes());
        assert_eq!((run.code, run.stderr.as_str()), (0, ""), "{command}");
    }
}

/// These properties ask for more brokers than there are, which does no harm.
/// An image of one's own can take other values.
#[test]
fn refused_properties_can_be_accepted() {
    let comment = "# cpgen:ignore property-choice: our own image has it";
    let values = |comment: &str, more: &str| {
        format!("name: cp\nkafka:\n  config:\n    {comment}\n    compression.type: brotli\n{more}")
    };
    let folder = Folder::with(&[
        ("right.yaml", &values(comment, "")),
        ("without-reason.yaml", &values("# cpgen:ignore property-choice", "")),
        ("other.yaml", &values(comment, "    num.partitions: abc\n")),
    ]);
    for (file, code) in [("right.yaml", 0), ("without-reason.yaml", 2), ("other.yaml", 2)] {
        let run = folder.run(&["render", "-f", file]);
        assert_eq!((run.code, run.stdout.contains("compression.type=brotli")), (code, code == 0), "{}", run.stderr);
    }
}

#[test]
fn harmless_numbers_are_accepted() {
    let values = "name: cp\ndefaults: { placement: { hosts: none, zones: none } }\nkraft: { replicas: 1 }\nkafka:\n  replicas: 1\n  \
                  config: { min.insync.replicas: \"2\" }\nschemaRegistry:\n  replicas: 1\n  config: { \
                  kafkastore.topic.replication.factor: \"3\" }\n";
    let run = Folder::with(&[("values.yaml", values)]).run(&["lint", "-f", "values.yaml"]);
    assert_eq!((run.stdout.as_str(), run.code), ("", 0));
}

#[test]
fn folders_and_standard_input_are_read_by_content() {
    const WRONG: &str = "broker.id=1\nzookeeper.connect=zk:2181\nlog.retention.ms=7d\n";
    let folder = Folder::with(&[
        ("d/a/one.properties", WRONG),
        ("d/marked.properties", "\u{feff}zookeeper.connect=zk:2181\n"),
        ("d/.env", "export KAFKA_NODE_ID=1\n"),
        ("d/log4j.properties", "log4j.rootLogger=INFO\n"),
        ("d/chart/Chart.yaml", "name: a\n"),
        ("d/chart/templates/kafka.yaml", "env: [{ name: KAFKA_LISTENERS, value: {{ .Values.a }} }]\n"),
    ]);
    let run = folder.run(&["lint", "d", "--summary"]);
    for part in [
        "one.properties:3:1: error[property-type]",
        "warning[file-encoding]",
        "Valid: 1, Invalid: 2, Errors: 0, Skipped: 1",
    ] {
        assert!(run.stdout.contains(part), "{}", run.stdout);
    }
    assert!(run.stderr.starts_with("skipped settings in d/chart/templates/kafka.yaml:"), "{}", run.stderr);
    assert!(folder.feed(&["lint"], WRONG.as_bytes()).stdout.starts_with("stdin:3:1: error[property-type]"));
}

#[test]
fn repeats_are_capped_for_people() {
    let topics: String =
        (0..25).map(|number| format!("  t{number}: {{ config: {{ retention.ms: week }} }}\n")).collect();
    let folder = Folder::with(&[("values.yaml", &format!("name: cp\ntopics:\n{topics}"))]);
    let run = folder.run(&["lint", "values.yaml"]);
    assert_eq!((run.stdout.lines().count(), run.code), (20, 1), "{}", run.stdout);
    assert_eq!(run.stderr, "values.yaml: 5 more of `property-type` after the first 20; `-o json` has all\n");
    assert!(folder.run(&["lint", "values.yaml", "-o", "json"]).stdout.contains("t24"));
}

/// Each case is one line of values, and the finding points into it.
#[test]
fn settings_of_values_work_together() {
    const SINK: &str = "connector.class: a.S3SinkConnector, topics: orders";
    const SOURCE: &str = "connector.class: io.debezium.connector.mysql.MySqlConnector, topic.prefix: shop";
    const CREATES: &str = "topic.creation.default.partitions: 1, topic.creation.default.replication.factor";
    const SECURE: &str = "kafka: { listeners: { internal: { tls: { secret: tls } } } }\n";
    const HISTORY: &str = "schema.history.internal.kafka.bootstrap.servers: 'cp-kafka:9092'";
    let connector = |config: String| format!("connectors: {{ a: {{ config: {{ {config} }} }} }}");
    let topic = |config: &str| format!("topics: {{ a: {{ partitions: 12, config: {{ {config} }} }} }}");
    for (rule, before, line) in [
        ("java-collector", "", "kafka: { jvmOptions: [-XX:+UseZGC] }".to_owned()),
        ("heap-size", "", "connect: { jvmOptions: [-Xmx8g] }".to_owned()),
        ("busy-port", "", "kafka: { env: { JMX_PORT: '5555' } }".to_owned()),
        ("single-replica", "", "connect: { config: { offset.storage.replication.factor: 1 } }".to_owned()),
        (
            "listener-setting",
            "",
            "kafka: { config: { listener.name.internal.sasl.enabled.mechanisms: PLAIN } }".to_owned(),
        ),
        ("disk-space", "", topic("retention.bytes: 20000000000")),
        ("no-cleanup", "", topic("cleanup.policy: compact, retention.ms: 3600000")),
        ("missing-topic", "", connector(SOURCE.to_owned())),
        ("too-few-brokers", "", connector(format!("{SOURCE}, {CREATES}: 5"))),
        ("connector-login", SECURE, connector(format!("{SOURCE}, {CREATES}: 3, {HISTORY}"))),
        ("config-provider", "", connector(format!("{SINK}, user: '${{file:/a:b}}'"))),
        (
            "converter-registry",
            "schemaRegistry: { enabled: false }\n",
            connector(format!("{SINK}, value.converter: io.confluent.connect.avro.AvroConverter")),
        ),
        ("connector-setting", "", connector(format!("{SINK}, consumer.max.poll.records: 5"))),
        ("idle-tasks", "topics: { orders: { partitions: 2 } }\n", connector(format!("{SINK}, tasks.max: 4"))),
    ] {
        let run = Folder::new().feed(&["lint", "-f", "-"], format!("{line}\nname: cp\n{before}").as_bytes());
        let own = run.stdout.lines().find(|found| found.contains(&format!("warning[{rule}]")));
        assert!(own.is_some_and(|found| found.split(':').nth(1) == Some("1")), "{line}: {}", run.stdout);
    }
}

#[test]
fn utf_16_on_standard_input_is_what_java_would_get() {
    let wide: Vec<u8> = "\u{feff}node.id=1\n".encode_utf16().flat_map(u16::to_le_bytes).collect();
    let run = Folder::new().feed(&["lint", "--stdin-filename", "server.properties"], &wide);
    assert!(run.code == 1 && format!("{}{}", run.stdout, run.stderr).contains("file-encoding"), "{}", run.stderr);
}

#[test]
fn the_name_of_a_file_hides_no_settings() {
    const WRONG: &str = "broker.id=1\nlog.retention.ms=7d\n";
    const FOUND: &str = ":2:1: error[property-type]";
    for (name, text, said) in [
        ("node-1", WRONG, FOUND),
        ("kafka.txt", WRONG, FOUND),
        ("server.properties.example", WRONG, FOUND),
        ("a.props", "broker.id: 1\rlog.retention.ms: 7d\r", FOUND),
        ("env.sh", "export KAFKA_NODE_ID=1\nexport KAFKA_LOG_RETENTION_MS=7d\n", FOUND),
        ("start.sh", "export KAFKA_NODE_ID=1\nexec run\n", "Skipped: 1"),
        ("Dockerfile", "FROM apache/kafka\nENV KAFKA_NODE_ID=1\n", "Skipped: 1"),
        ("server.j2", "broker.id={{ id }}\nlog.dirs=/a\n", "Skipped: 1"),
        ("zookeeper.properties", "clientPort=2181\n", "Skipped: 1"),
        ("README.md", WRONG, "0 resources"),
        // Neither of these are values of cpgen.
        ("old.yml", "kafka:\n  image: apache/kafka\n  environment:\n    KAFKA_NODE_ID: a\n", "error[property-type]"),
        ("chart.yml", "kafka:\n  enabled: true\n  replicaCount: 3\n  logRetentionHours: 1\n", "Skipped: 1"),
    ] {
        let run = Folder::with(&[(name, text)]).run(&["lint", ".", "--summary"]);
        assert!(run.stdout.contains(said), "{name}: {}", run.stdout);
    }
    let wide: Vec<u8> = format!("\u{feff}{WRONG}").encode_utf16().flat_map(u16::to_le_bytes).collect();
    assert!(Folder::new().feed(&["lint"], &wide).stdout.contains("error[file-encoding]"));
}

#[test]
fn fixes_keep_the_login_and_the_encryption() {
    for (values, fix) in [
        (
            "{ external: { kafka: { bootstrap: 'k:9098', tls: {} } }, connect: { enabled: false }, ksql: { enabled: false }, \
               schemaRegistry: { config: { kafkastore.security.protocol: SASL_SSL, kafkastore.sasl.mechanism: AWS_MSK_IAM } } }",
            "`external.kafka.authentication`",
        ),
        (
            "kafka: { listeners: { ext: { port: 9094, authentication: { scramSha512: {} }, \
               expose: { loadBalancer: { host: 'b{id}.example.com' } } } } }",
            "`terminatesTls: true`",
        ),
    ] {
        let run = Folder::new().feed(&["lint", "-f", "-"], values.as_bytes());
        assert!(run.stdout.contains(fix), "{}", run.stdout);
    }
}

/// Returns the exit code and the messages of `render`.
fn rendering(values: &str) -> (i32, String) {
    let run = Folder::new().feed(&["render", "-f", "-"], values.as_bytes());
    (run.code, run.stderr)
}

#[test]
fn what_cannot_start_gets_a_finding() {
    for (values, rule) in [
        ("kafka: { config: { metric.reporters: com.example.Reporter } }", "missing-class"),
        ("security: { mode: strict }\nkafka: { config: { metric.reporters: com.example.Reporter } }", "missing-class"),
        ("images: { registry: mirror.example.com }\nkraft: { config: { metric.reporters: a.b.C } }", "missing-class"),
        ("kafka: { config: { replica.selector.class: com.example.Selector } }", "missing-class"),
        ("kafka: { config: { create.topic.policy.class.name: com.example.Policy } }", "missing-class"),
        ("kafka: { image: { repository: apache/kafka, tag: 4.0.0 } }", "foreign-image"),
        ("connect: { image: { repository: debezium/connect, tag: '3.0' } }", "foreign-image"),
    ] {
        let (code, messages) = rendering(values);
        assert!(code == 0 && messages.contains(&format!("warning[{rule}]")), "{values}\n{messages}");
    }
    let own_image = "kafka: { image: { repository: shop/kafka }, config: { metric.reporters: com.example.Reporter } }";
    assert_eq!(rendering(own_image), (0, String::new()));
}

#[test]
fn a_broker_that_recovers_for_a_day_is_not_killed() {
    let objects = Objects::of(&json!({ "name": "cp", "kafka": { "storage": { "disk0": { "size": "8Ti" } } } }));
    let probe = &objects.pod("cp-kafka")["containers"][0]["startupProbe"];
    assert!(probe["periodSeconds"].as_u64().unwrap() * probe["failureThreshold"].as_u64().unwrap() > 86_400, "{probe}");
}

#[test]
fn messages_about_hosts_name_the_cause() {
    let exposed = |listener: &str, more: &str| {
        rendering(&format!("kafka: {{ listeners: {{ outside: {{ {listener} }} }}, {more} }}"))
    };
    let brokers = |count: u32| {
        let broker = |id| format!("{id}: {{ advertise: {{ outside: {{ host: 192.0.2.{id} }} }} }}");
        format!("brokers: {{ {} }}", (0..count).map(broker).collect::<Vec<_>>().join(", "))
    };
    let (code, messages) = exposed("expose: { loadBalancer: {} }", &brokers(3));
    assert_eq!(code, 0, "{messages}");
    assert!(exposed("expose: { loadBalancer: {} }", &brokers(2)).1.contains("error[no-host]"));
    let (_, messages) = exposed("tls: { secret: a }, expose: { ingress: { host: 'b{id}.example.com' } }", "");
    assert!(messages.contains("ssl-passthrough"), "{messages}");
    let long = format!("tls: {{ secret: a }}, expose: {{ route: {{ host: '{}{{id}}.example.com' }} }}", "b".repeat(63));
    assert!(exposed(&long, "").1.contains("one of its labels has 64 characters"));
}

#[test]
fn no_break_spaces_give_one_error_that_names_them() {
    let manifest = "apiVersion: v1\nkind: ConfigMap\nmetadata:\n__name: a\n__labels: {}\ndata:\n__a: b\n";
    for (command, text) in [(&["validate"][..], manifest), (&["render", "-f"], "kafka:\n__replicas: 3\n__heap: 1Gi\n")]
    {
        let folder = Folder::with(&[("a.yaml", &text.replace('_', "\u{a0}"))]);
        let run = folder.run(&[command, &["a.yaml"]].concat());
        let said = run.stdout + &run.stderr;
        assert!(said.matches("error[").count() == 1 && said.contains("no-break spaces (U+00A0)"), "{said}");
    }
    let in_text = "apiVersion: v1\nkind: ConfigMap\nmetadata: { name: a }\ndata:\n  a: |\n    \u{a0}b: c\n";
    assert_eq!(Folder::new().feed(&["validate", "-"], in_text.as_bytes()).code, 0);
}

#[test]
fn old_kinds_of_openshift_are_named_and_can_be_skipped() {
    let folder = Folder::with(&[("a.yaml", "apiVersion: v1\nkind: Template\nmetadata: { name: a }\nobjects: []\n")]);
    let run = folder.run(&["validate", "a.yaml"]);
    assert!(run.code == 1 && run.stdout.contains("template.openshift.io/v1"), "{}", run.stdout);
    assert_eq!(folder.run(&["validate", "--ignore-missing-schemas", "a.yaml"]).code, 0);
}
