//! Judges single properties.

use kafka_verdict::property::{
    Server, Type, Version, all, documentation, fallbacks, find, judge, judge_name, of_topic, versions,
};
use kube_verdict::source::Severity;

const V3: Version = Version { major: 3, minor: 9 };
const V4: Version = Version { major: 4, minor: 3 };

/// Returns the severity, the rule and the fix.
fn fix(server: Server, version: Version, name: &str, value: &str) -> String {
    judge(server, version, name, value).map_or("right".to_string(), |mistake| {
        let severity = if mistake.severity == Severity::Error { "error" } else { "warning" };
        format!("{severity}[{}] {}", mistake.rule, mistake.fix)
    })
}

/// Judges lines of `NAME=VALUE` and compares them with the text behind `=>`.
fn expect(server: Server, version: Version, lines: &str) {
    let mut wrong = Vec::new();
    for line in lines.lines().map(str::trim).filter(|line| !line.is_empty()) {
        let (property, expected) = line.split_once(" => ").unwrap();
        let (name, value) = property.split_once('=').unwrap();
        let said = fix(server, version, name, value);
        if said != expected {
            wrong.push(format!("{property} => {said}"));
        }
    }
    assert!(wrong.is_empty(), "{server:?} {version}:\n{}", wrong.join("\n"));
}

#[test]
fn values_are_read_as_kafka_reads_them() {
    expect(
        Server::Broker,
        V4,
        "num.partitions=abc => error[property-type] write a number from 1 on
         num.partitions=+3 => right
         num.partitions= 3  => right
         num.partitions=0 => error[property-range] take a number from 1 on
         num.partitions=3.0 => error[property-type] write `3`
         num.partitions=3000000000 => error[property-range] take a number up to 2147483647
         log.retention.ms=7d => error[property-type] write `604800000`
         log.retention.ms=604_800_000 => error[property-type] write `604800000`
         log.retention.ms=604,800,000 => error[property-type] write `604800000`
         log.retention.ms=-1 => right
         log.retention.hours=7d => error[property-type] write `168`
         log.segment.bytes=10MB => error[property-type] write `10485760`
         log.segment.bytes=10KB => error[property-type] write a number from 1048576 on
         log.roll.ms=soon => error[property-type] write digits without a unit
         log.segment.bytes=1024 => error[property-range] take a number from 1048576 on
         log.segment.bytes=${file:/mnt/size:bytes} => right
         auto.create.topics.enable=yes => error[property-type] write `true`
         auto.create.topics.enable=FALSE => right
         auto.create.topics.enable= => error[property-type] write `true` or `false`, or remove it
         compression.type=gz => error[property-choice] write `gzip`
         compression.type=GZIP => error[property-choice] write `gzip`
         compression.type=brotli => error[property-choice] take one of uncompressed, zstd, lz4, snappy, gzip, producer
         compression.gzip.level=-1 => right
         compression.gzip.level=0 => error[property-range] take a number from 1 to 9, or -1
         log.cleanup.policy=compact, delete => right
         log.cleanup.policy=compacted => error[property-choice] write `compact`
         log.cleaner.min.cleanable.ratio=1e-1 => right
         log.cleaner.min.cleanable.ratio=50% => error[property-type] write a number from 0 to 1
         log.cleaner.min.cleanable.ratio=2 => error[property-range] take a number from 0 to 1",
    );
}

#[test]
fn names_are_judged_only_when_they_are_close() {
    expect(
        Server::Broker,
        V4,
        "log.retenton.ms=1 => warning[unknown-property] write `log.retention.ms`
         log_retention_ms=1 => warning[unknown-property] write `log.retention.ms`
         min.in.sync.replicas=2 => warning[unknown-property] write `min.insync.replicas`
         auto.create.topics=false => warning[unknown-property] write `auto.create.topics.enable`
         retention.hours=1 => warning[unknown-property] write `log.retention.hours`
         retention.ms=1 => warning[topic-property] write `log.retention.ms`, the default for all topics
         zookeeper.connect=zk:2181 => warning[removed-property] use `controller.quorum.bootstrap.servers` instead
         bootstrap.servers=kafka:9092 => right
         confluent.balancer.enable=true => right
         confluent.license= => right
         confluent.balancer.enabel=true => warning[unknown-property] write `confluent.balancer.enable`
         confluent.balancer.enable=yes => warning[property-type] write `true`
         confluent.balancer.heal.uneven.load.trigger=ANY => warning[property-choice] write `ANY_UNEVEN_LOAD`
         confluent.tier.oss.bucket=logs => right
         confluent.tier.local.hotset.ms=1d => warning[property-type] write `86400000`
         confluent.metrics.reporter.bootstrap.severs=kafka:9092 => warning[unknown-property] write `confluent.metrics.reporter.bootstrap.servers`
         confluent.telemetry.exporter._c3.enabled=on => warning[property-type] write `true`
         confluent.telemetry.exporter._c3.metrics.inclde=a => warning[unknown-property] write `confluent.telemetry.exporter._c3.metrics.include`
         my.plugin.url=http://plugin => right
         ldap.host=ldap => right
         x=1 => right",
    );
    expect(Server::Topic, V4, "log.retention.ms=1 => error[broker-property] write `retention.ms`");
    expect(Server::Topic, V4, "colour=red => error[unknown-property] remove it");
    expect(Server::Broker, V3, "zookeeper.connect=zk:2181 => warning[zookeeper-property] remove it");
    expect(Server::ZookeeperBroker, V3, "zookeeper.connect=zk:2181 => right");
}

#[test]
fn prefixes_lead_to_other_tables() {
    expect(
        Server::Broker,
        V4,
        "listener.name.internal.ssl.client.auth=maybe => error[property-choice] take one of required, requested, none
         listener.name.internal.ssl.keystore.locaton=/a => warning[unknown-property] write `listener.name.internal.ssl.keystore.location`
         listener.name.internal.scram-sha-512.sasl.jaas.config=x => right",
    );
    expect(
        Server::Connect,
        V4,
        "producer.acks=two => warning[property-choice] take one of all, -1, 0, 1
         producer.max.request.size=10MB => warning[property-type] write `10485760`
         consumer.max.poll.recods=5 => warning[unknown-property] write `consumer.max.poll.records`
         key.converter.schema.registry.url=http://registry => right
         offset.flush.interval.ms=1m => error[property-type] write `60000`",
    );
    expect(
        Server::Ksql,
        V4,
        "ksql.streams.num.stream.threads=four => warning[property-type] write digits without a unit
         ksql.streams.producer.acks=all => right
         ksql.streams.auto.offset.reset=earliest => right",
    );
    expect(Server::SchemaRegistry, V4, "kafkastore.max.request.size=5M => warning[property-type] write `5242880`");
    expect(Server::RestProxy, V4, "client.ssl.truststore.type=PEM => right");
    expect(
        Server::ControlCenter,
        V4,
        "confluent.controlcenter.streams.num.stream.threads=x => warning[property-type] write digits without a unit
         confluent.controlcenter.rest.listeners=http://0.0.0.0:9021 => right
         confluent.controlcenter.connect.cluster=http://connect:8083 => right
         confluent.controlcenter.connect.first.cluster=http://connect:8083 => right
         confluent.controlcenter.connect.first.clustr=http://connect:8083 => warning[unknown-property] write `confluent.controlcenter.connect.first.cluster`
         confluent.controlcenter.kafka.other.security.protocol=TLS => warning[property-choice] take one of SASL_SSL, PLAINTEXT, SSL, SASL_PLAINTEXT
         confluent.controlcenter.internal.topics.replication=one => warning[property-type] write digits without a unit",
    );
}

#[test]
fn secrets_are_marked() {
    let mistake = judge(Server::Broker, V4, "ssl.keystore.pasword", "hunter2").unwrap();
    assert!(mistake.is_secret, "{mistake:?}");
    assert!(!judge_name(Server::Broker, V4, "log.retenton.ms").unwrap().is_secret);
}

#[test]
fn tables_are_complete_and_sorted() {
    for server in Server::ALL {
        for version in [Version::OLDEST, V3, V4, Version { major: 9, minor: 9 }] {
            let names: Vec<&str> = all(server, version).map(|property| property.name).collect();
            assert!(names.is_sorted(), "{server:?}");
            assert!(names.len() > 25, "{server:?} {version}: {}", names.len());
            for property in all(server, version) {
                assert_eq!(find(server, version, property.name), Some(property));
                assert!(property.name.is_ascii());
            }
        }
    }
}

#[test]
fn defaults_are_right() {
    let mut wrong = Vec::new();
    for server in Server::ALL {
        for version in [Version::OLDEST, V3, V4] {
            for property in all(server, version) {
                // `<processors>` depends on the machine.
                let value = property.default.filter(|value| property.kind != Type::Class && !value.starts_with('<'));
                let mistake = value.and_then(|value| judge(server, version, property.name, value));
                wrong.extend(mistake.filter(|mistake| mistake.severity == Severity::Error));
            }
        }
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
}

#[test]
fn versions_of_kafka_and_confluent_platform() {
    for (platform, kafka) in [((6, 0), "2.6"), ((6, 2), "2.8"), ((7, 0), "3.0"), ((7, 9), "3.9"), ((8, 3), "4.3")] {
        let version = Version::of_platform(platform.0, platform.1);
        assert_eq!((version.to_string().as_str(), version.platform()), (kafka, platform));
    }
    let added = Version { major: 3, minor: 8 };
    for (server, name, expected) in [
        (Server::Broker, "log.retention.ms", (None, None)),
        (Server::Broker, "zookeeper.connect", (None, Some(V3))),
        (Server::Broker, "compression.gzip.level", (Some(added), None)),
        (Server::SchemaRegistry, "kafkastore.topic", (None, None)),
        (Server::Broker, "my.plugin", (None, None)),
    ] {
        assert_eq!(versions(server, name), expected, "{name}");
    }
}

#[test]
fn other_properties_that_apply() {
    let names = |name| fallbacks(Server::Broker, V4, name).iter().map(|one| one.name).collect::<Vec<_>>();
    assert_eq!(names("log.retention.ms"), ["log.retention.minutes", "log.retention.hours"]);
    assert_eq!(names("num.partitions"), [""; 0]);
    assert_eq!(of_topic(Server::Broker, "log.retention.ms"), Some("retention.ms"));
    assert_eq!(of_topic(Server::Connect, "log.retention.ms"), None);
    let page = |server, name| documentation(server, V4, name).unwrap_or_default();
    assert!(page(Server::Connect, "producer.acks").ends_with("/#producerconfigs_acks"));
    assert_eq!(page(Server::SchemaRegistry, "kafkastore.topic"), "");
}

#[test]
fn no_input_panics() {
    let long = "a.".repeat(100_000);
    for name in ["", ".", "ü", "listener.name.", "listener.name.ü.", "producer.", "log.retentiön.ms", "\t", "\n", &long]
    {
        Server::ALL.iter().for_each(|server| drop(judge(*server, V4, name, &long)));
    }
    for value in ["", "ü", ",", "-", "+", "1ü", "0x", "٣", "e", "1e999", &"9".repeat(999)] {
        for server in Server::ALL {
            all(server, V4).for_each(|property| drop(judge(server, V4, property.name, value)));
        }
    }
}

#[test]
fn nothing_is_denied_to_a_version_beyond_the_tables() {
    let next = Version { minor: Version::NEWEST.minor + 1, ..Version::NEWEST };
    assert_eq!(fix(Server::Topic, Version { major: 4, minor: 4 }, "remote.copy.lag.ms", "1"), "right");
    assert_eq!(fix(Server::Topic, Version::NEWEST, "invented.later", "1"), "error[unknown-property] remove it");
    let unless = format!("warning[unknown-property] unless Kafka {next} has added it, remove it");
    assert_eq!(fix(Server::Topic, next, "invented.later", "1"), unless);
}
