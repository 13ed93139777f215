//! What `cpgen diff` says about changes that Kubernetes accepts, and that lose data in Kafka or cut off clients.

use std::collections::BTreeSet;

use serde_json::{Value, json};

use crate::support::binary::{Folder, project};
use crate::support::recorded;
use crate::support::sweep::{self, Size};

/// Returns the rules and sentences of all risks between two files, without the points of no return, which `review` tests.
fn risks(folder: &Folder, old: &str, new: &str) -> Vec<(String, String)> {
    let run = folder.run(&["diff", old, new, "--namespace", "kafka", "-o", "json"]);
    assert!(run.code < 2, "{}", run.stderr);
    let report: Value = serde_json::from_str(&run.stdout).expect("JSON");
    let risks = report["risks"].as_array().expect("a list").iter();
    let risks = risks.filter(|risk| !risk["message"].to_string().contains("is a point of no return"));
    risks.map(|risk| (risk["rule"].as_str().unwrap().to_owned(), risk["message"].to_string())).collect()
}

/// Returns the file for values that are written on one line.
pub fn file(line: &str) -> String {
    format!("name: orders\n{}\n", line.replace("; ", "\n"))
}

/// Compares two values files, which are written on one line.
fn between(old: &str, new: &str) -> Vec<(String, String)> {
    risks(&Folder::with(&[("old.yaml", &file(old)), ("new.yaml", &file(new))]), "old.yaml", "new.yaml")
}

/// The old values, the new values, the rules, and a part of the sentence. A `; ` separates lines.
pub const RISKS: &[(&str, &str, &str, &str)] = &[
    ("platform: { version: 7.9.2 }", "platform: { version: 8.3.0 }", "metadata-store", "from ZooKeeper to new KRaft"),
    (
        "platform: { version: 7.9.2 }",
        "platform: { version: 7.9.2, metadata: kraft }",
        "metadata-store",
        "from ZooKeeper",
    ),
    (
        "platform: { version: 8.0.0 }; ksql: { enabled: false }",
        "platform: { version: 7.9.2 }",
        "metadata-store",
        "to ZooKeeper",
    ),
    ("kraft: { clusterId: eojffXEiJXlsuG6QB6v77w }", "", "cluster-id", "`eojffXEiJXlsuG6QB6v77w` to"),
    ("", "kafka: { nodeIds: { first: 10 } }", "node-ids", "brokers 0 to 2 get the ids 10 to 12"),
    ("", "kraft: { nodeIds: { first: 100 } }", "node-ids", "controllers 9990 to 9992"),
    ("", "kraft: { replicas: 5 }", "metadata-quorum", "from 3 to 5 controllers"),
    ("", "kraft: { replicas: 1 }", "metadata-quorum stale-controller", "from 3 to 1 controllers"),
    ("", "kraft: { quorum: dynamic }", "metadata-quorum", "Kafka must know that first"),
    (
        "kraft: { quorum: dynamic, replicas: 5 }",
        "kraft: { quorum: dynamic }",
        "metadata-quorum stale-controller",
        "2 of 5 controllers stop, but remain members of the quorum: it survives fewer",
    ),
    (
        "kraft: { quorum: dynamic }",
        "kraft: { quorum: dynamic, replicas: 1 }",
        "metadata-quorum stale-controller",
        "without a majority",
    ),
    (
        "platform: { version: 7.9.2 }; zookeeper: { replicas: 1 }",
        "platform: { version: 7.9.2 }",
        "metadata-quorum",
        "from 1 to 3 servers",
    ),
    ("kafka: { storage: { disk1: { size: 1Gi } } }", "", "log-dirs", "no longer read disk `disk1`"),
    ("", "kafka: { storage: { disk0: { ephemeral: true } } }", "log-dirs", "disk `disk0`"),
    (
        "platform: { version: 7.9.2 }",
        "platform: { version: 7.9.2 }; zookeeper: { storage: { log: { ephemeral: true } } }",
        "log-dirs",
        "ZooKeeper servers no longer read disk `log`",
    ),
    (
        "",
        "connectors: { a: { config: { connector.class: a.B }, offsets: { id: x, reset: true } } }",
        "changed-offsets",
        "resets the offsets of the connector `a`",
    ),
    ("kafka: { replicas: 5 }", "kafka: { replicas: 3 }", "fewer-brokers", "brokers 3 and 4 stop"),
    (
        "topics: { a: {} }",
        "topics: { a: {}, b: { state: absent } }",
        "topic-removed",
        "`b` is deleted with all its messages, if",
    ),
    (
        "external: { kafka: { bootstrap: 'k:9092' } }; topics: { a: { config: { retention.ms: -1 } } }",
        "external: { kafka: { bootstrap: 'k:9092' } }; topics: { a: {} }",
        "shorter-retention",
        "`retention.ms` falls back",
    ),
    (
        "topics: { a: { config: { retention.bytes: -1 } } }",
        "topics: { a: { config: { retention.bytes: 1000000 } } }",
        "shorter-retention",
        "`retention.bytes` gets lower",
    ),
    (
        "kafka: { config: { log.retention.bytes: 9000000 } }; topics: { a: { config: { retention.bytes: -1 } } }",
        "kafka: { config: { log.retention.bytes: 9000000 } }; topics: { a: {} }",
        "shorter-retention",
        "`retention.bytes` gets lower",
    ),
    (
        "topics: { a: { config: { remote.storage.enable: true } } }",
        "topics: { a: {} }",
        "shorter-retention",
        "only local disks",
    ),
    ("kafka: { replicas: 1 }", "", "replication-stays", "`min.insync.replicas` changes from 1 to 2 only in the files"),
    (
        "kafka: { replicas: 1 }",
        "kafka: { replicas: 2 }",
        "replication-stays",
        "`__consumer_offsets`, `__transaction_state`",
    ),
    (
        "platform: { version: 7.5.0 }; kafka: { replicas: 1 }",
        "platform: { version: 7.5.0 }",
        "few-replicas replication-stays",
        "the topics that exist have 1 replica",
    ),
    ("", "kafka: { config: { transaction.state.log.min.isr: 1 } }", "replication-stays", "`__transaction_state`"),
    (
        "",
        "connect: { config: { offset.storage.replication.factor: 2 } }",
        "replication-stays",
        "`orders-connect-offsets`",
    ),
    ("", "schemaRegistry: { config: { kafkastore.topic.replication.factor: 2 } }", "replication-stays", "`_schemas`"),
    (
        "",
        "kafka: { config: { offsets.topic.num.partitions: 10 } }",
        "creation-only",
        "when `__consumer_offsets` is created",
    ),
    ("", "kafka: { config: { num.partitions: 6 } }", "creation-only", "from 1 to 6 only for new topics"),
    ("", "connect: { config: { status.storage.partitions: 1 } }", "creation-only", "`orders-connect-status`"),
    ("", "schemaRegistry: { config: { kafkastore.topic.config.segment.ms: 60000 } }", "creation-only", "`_schemas`"),
    (
        "kraft: { quorum: dynamic, replicas: 5 }",
        "kraft: { quorum: changing }",
        "stale-controller",
        "9993 and 9994 stay",
    ),
    ("kafka: { replicas: 4 }", "", "fewer-brokers", "broker 3 stops"),
    ("", "kafka: { replicas: 2 }", "fewer-brokers replication-stays", "2 brokers remain, but topics have 3 replicas"),
    ("", "namespace: other", "fewer-brokers", "all brokers of this StatefulSet go"),
    ("platform: { version: 8.3.0 }", "platform: { version: 8.2.5 }", "version-order", "nodes of 8.2 do not start"),
    ("platform: { version: 7.8.0 }", "platform: { version: 7.9.2 }", "version-order", "newer protocol"),
    ("platform: { version: 7.9.2 }", "platform: { version: 7.8.0 }", "version-order", "brokers of 7.8 may not"),
    ("platform: { edition: enterprise }", "", "edition-change", "whole cluster is stopped"),
    ("ksql: { version: 8.3.0 }", "ksql: { version: 7.9.2 }", "ksql-state", "ksqlDB 7.9 cannot open"),
    (
        "kafka: { listeners: { ext: { port: 9094 } } }",
        "",
        "client-address",
        "`EXT` at `{pod}.orders-kafka-headless:9094` goes",
    ),
    ("", "kafka: { listeners: { internal: { port: 9095 } } }", "client-address", "moves from"),
    (
        "kafka: { listeners: { ext: { port: 9094, expose: { loadBalancer: { host: 'b{id}.a.com' } } } } }",
        "kafka: { listeners: { ext: { port: 9094, expose: { loadBalancer: { host: 'b{id}.b.com' } } } } }",
        "client-address",
        "from `b{id}.a.com:9094` to `b{id}.b.com:9094`",
    ),
    (
        "kafka: { listeners: { ext: { port: 9094, expose: { nodePort: { first: 31000 } } } } }",
        "kafka: { listeners: { ext: { port: 9094, expose: { nodePort: { first: 32000 } } } } }",
        "client-address",
        "from `{hostIP}:{31000+ordinal}`",
    ),
    (
        "",
        "kafka: { listeners: { internal: { tls: { secret: s } } } }",
        "client-login",
        "takes `SSL` instead of `PLAINTEXT`",
    ),
    (
        "kafka: { listeners: { ext: { port: 9094, authentication: { plain: { secret: a } } } } }",
        "kafka: { listeners: { ext: { port: 9094, authentication: { scramSha512: { secret: a } } } } }",
        "client-login",
        "refuses the SASL mechanism `PLAIN`",
    ),
    (
        "kafka: { listeners: { ext: { port: 9094, authentication: { plain: { secret: a } } } } }",
        "kafka: { listeners: { ext: { port: 9094, authentication: { plain: { secret: b } } } } }",
        "client-login",
        "Secret `b/brokers` instead of `a/brokers`",
    ),
    (
        "kafka: { listeners: { ext: { port: 9094, tls: { secret: a } } } }",
        "kafka: { listeners: { ext: { port: 9094, tls: { secret: a, clientAuth: required } } } }",
        "client-login",
        "clients without a certificate",
    ),
    ("", "kafka: { listeners: { replication: { tls: { secret: s } } } }", "node-security", "between brokers"),
    (
        "",
        "kafka: { interBrokerListener: fresh, listeners: { fresh: { port: 9095 } } }",
        "node-security",
        "between brokers",
    ),
    ("", "kafka: { config: { authorizer.class.name: a.B } }", "new-authorizer", "only some nodes"),
    (
        "",
        "kafka: { config: { authorizer.class.name: a.B } }; kraft: { config: { authorizer.class.name: a.B } }",
        "new-authorizer",
        "none exist yet",
    ),
    (
        "schemaRegistry: { expose: { ingress: { host: a.com } } }",
        "schemaRegistry: { expose: { ingress: { host: b.com } } }",
        "client-address",
        "host `a.com` does not lead to Schema Registry",
    ),
    (
        "kafka: { brokers: { '0': { advertise: { internal: { host: a.com } } } } }",
        "kafka: { brokers: { '0': { advertise: { internal: { host: b.com } } } } }",
        "client-address",
        "from `a.com:9092` to `b.com:9092`",
    ),
    ("restProxy: { expose: { nodePort: { port: 31000 } } }", "", "client-address", "node port 31000"),
    ("connect: { expose: { loadBalancer: {} } }", "", "client-address", "the load balancer `orders-connect"),
    (
        "kafka: { listeners: { replication: { authentication: { plain: { secret: a } } } } }",
        "kafka: { interBrokerListener: internal }",
        "node-security",
        "from `REPLICATION:SASL_PLAINTEXT with PLAIN` to `INTERNAL:PLAINTEXT`",
    ),
    ("", "kafka: { config: { log.retention.hours: 24 } }", "shorter-retention", "older than 1 day"),
    ("kafka: { config: { log.retention.ms: -1 } }", "", "shorter-retention", "kept for ever"),
    ("", "kafka: { config: { log.retention.bytes: 1000000 } }", "shorter-retention", "more than 1000000 bytes"),
    ("", "kafka: { config: { log.cleanup.policy: compact } }", "cleanup-policy", "from `delete` to `compact`"),
    ("kafka: { config: { log.cleanup.policy: compact } }", "", "cleanup-policy", "messages older than 7 days"),
    ("", "kafka: { config: { offsets.retention.minutes: 1440 } }", "offset-retention", "stopped for 1 day"),
    ("", "connect: { groupId: other }", "connect-identity", "`orders-connect-configs`"),
    ("", "connect: { config: { offset.storage.topic: x } }", "connect-identity", "copy everything again"),
    ("", "ksql: { serviceId: other }", "ksql-identity", "none of its streams"),
    ("", "schemaRegistry: { config: { kafkastore.topic: x } }", "schemas-identity", "no schema"),
    ("", "schemaRegistry: { config: { schema.registry.group.id: x } }", "schemas-identity", "two leaders"),
    ("", "kafka: { config: { message.max.bytes: 500000 } }", "smaller-messages", "more than 500000 bytes"),
    ("", "kafka: { config: { min.insync.replicas: 3 } }", "spare-replica replication-stays", "need all of them"),
    ("", "kafka: { config: { unclean.leader.election.enable: true } }", "unclean-leader", "can become leader"),
    (
        "teams: { a: { owns: [a.], topics: { a.b: {}, a.c: {} } } }",
        "teams: { a: { owns: [a.], topics: { a.b: {} } } }",
        "topic-removed",
        "`a.c` is deleted with all its messages",
    ),
    (
        "",
        "teams: { a: { owns: [a.], topics: {}, users: {}, deleteUnlisted: true } }",
        "owned-names",
        "`a.` now belong to a team",
    ),
    (
        "ksql: { queries: { inline: 'CREATE STREAM a (b INT);' } }",
        "ksql: { queries: { inline: 'CREATE STREAM a (c INT);' } }",
        "changed-statement",
        "statement 1",
    ),
    ("topics: { a: {} }", "topics: { a: { state: absent } }", "topic-removed", "`a` is deleted with all its messages"),
    ("topics: { a: {} }", "topics: { a: { config: { retention.ms: 60000 } } }", "shorter-retention", "kept 7 days"),
    ("topics: { a: { config: { retention.ms: -1 } } }", "topics: { a: {} }", "shorter-retention", "kept for ever"),
    ("topics: { a: {} }", "topics: { a: { config: { cleanup.policy: compact } } }", "cleanup-policy", "from `delete`"),
    (
        "topics: { a: { partitions: 6 } }",
        "topics: { a: { partitions: 3 } }",
        "fewer-partitions",
        "cannot take partitions",
    ),
    ("topics: { a: { replicas: 3 } }", "topics: { a: { replicas: 1 } }", "single-copy", "a single copy"),
    (
        "ksql: { mode: headless, queries: { inline: 'CREATE STREAM a AS SELECT * FROM s;' } }",
        "ksql: { mode: headless, queries: { inline: 'CREATE STREAM b AS SELECT 1 FROM s;CREATE STREAM a AS SELECT * FROM s;' } }",
        "ksql-queries",
        "`CSAS_A_0` gets another name, `CSAS_A_1`",
    ),
    (
        "",
        "ksql: { mode: headless, queries: { inline: 'CREATE STREAM a AS SELECT * FROM s;' } }",
        "ksql-queries",
        "clients",
    ),
    (
        "ksql: { mode: headless, queries: { inline: 'CREATE STREAM a AS SELECT * FROM s;' } }",
        "",
        "ksql-queries",
        "waits",
    ),
];

#[test]
fn changes_that_harm_are_named() {
    // The small sample has the first case of each rule.
    let mut tried_rules = BTreeSet::new();
    let sampled = RISKS.iter().filter(|(_, _, rules, _)| tried_rules.insert(rules) || sweep::size() != Size::Small);
    for (old, new, rules, part) in sampled {
        let found = between(old, new);
        let others: Vec<_> = found.iter().filter(|(other, _)| !rules.split(' ').any(|rule| rule == other)).collect();
        let has_all = rules.split(' ').all(|rule| found.iter().any(|(other, _)| other == rule));
        assert!(
            found.iter().any(|(_, sentence)| sentence.contains(part)) && others.is_empty() && has_all,
            "{old} -> {new}: {found:#?}"
        );
    }
}

#[test]
fn a_restart_that_erases_the_only_copy_is_named() {
    let disk = "storage: { disk0: { ephemeral: true } }";
    let metadata = "storage: { metadata: { ephemeral: true } }";
    let at_once = "patches: [{ target: { kind: StatefulSet }, merge: { spec: { updateStrategy: { rollingUpdate: { maxUnavailable: 3 } } } } }]";
    for (values, part) in [
        (format!("kraft: {{ replicas: 1, {metadata} }}"), "1 of 1 controller"),
        (format!("kraft: {{ {metadata} }}; {at_once}"), "3 of 3 controllers"),
        (format!("kafka: {{ replicas: 1, roles: [broker, controller], {disk} }}"), "1 of 1 controller"),
        (format!("kafka: {{ replicas: 1, {disk} }}"), "topics have at most 1 replica"),
        (format!("kafka: {{ {disk} }}; {at_once}"), "3 at a time"),
        (format!("kafka: {{ {disk} }}; topics: {{ logs: {{ replicas: 1 }} }}"), "topic `logs` has 1 replica"),
        (
            "platform: { version: 7.9.2 }; zookeeper: { replicas: 1, storage: { log: { ephemeral: true } } }".to_owned(),
            "1 of 1 ZooKeeper server",
        ),
        (
            "platform: { edition: enterprise }; controlCenter: { enabled: true, storage: { prometheus: { ephemeral: true } } }".to_owned(),
            "history of all metrics",
        ),
    ] {
        let found = between(&values, &format!("{values}; defaults: {{ podLabels: {{ team: a }} }}"));
        let is_named = found.iter().any(|(_, sentence)| sentence.contains(part));
        assert!(is_named && found.iter().all(|(rule, _)| rule == "only-copy"), "{values}: {found:?}");
    }
}

/// Listeners with logins, and permissions.
const SECURED: &str = "kafka: { authorization: { superUsers: [CN=brokers] }, listeners: { \
                       replication: { tls: { secret: s, clientAuth: required } }, \
                       internal: { tls: { secret: s }, authentication: { plain: { secret: u } } } } }";

#[test]
fn topics_that_open_to_everybody_are_named() {
    let open = |acl: &str| format!("{SECURED}; users: {{ '*': {{ acls: [{{ {acl} }}] }} }}");
    for (old, acl, part) in [
        (SECURED.to_owned(), "topic: orders, operations: [Read, Write]", "Read, Write on topic `orders`"),
        (SECURED.to_owned(), "topic: '*', operations: [All]", "every topic"),
        (open("topic: orders, operations: [Read]"), "topicPrefix: o, operations: [Read]", "begins with `o`"),
    ] {
        let found = between(&old, &open(acl));
        assert!(
            matches!(&found[..], [(rule, text)] if rule == "open-topic" && text.contains(part)),
            "{acl}: {found:?}"
        );
    }
    for acl in ["topic: orders, operations: [Describe]", "topic: '*', operations: [All], type: deny"] {
        assert_eq!(between(SECURED, &open(acl)), [], "{acl}");
    }
}

/// The steps of the page about users: nobody is refused, and nothing opens that was closed before.
#[test]
fn permissions_can_be_turned_on_safely() {
    let before = SECURED.replace("authorization: { superUsers: [CN=brokers] }, ", "");
    let open = SECURED.replace("[CN=brokers]", "[CN=brokers], allowIfNoAcl: true")
        + "; users: { '*': { acls: [{ topic: '*', operations: [All] }] } }";
    assert_eq!(between(&before, &open), []);
    let found = between(&before, SECURED);
    assert!(found.iter().any(|(rule, text)| rule == "new-authorizer" && text.contains("none exist yet")), "{found:?}");
}

#[test]
fn what_goes_and_what_stays_is_named() {
    let login = "authentication: { scramSha512: { secret: s, key: k } }";
    let acls = |topic: &str| format!("acls: [{{ topic: {topic}, operations: [Read] }}]");
    let user = |fields: &str| format!("users: {{ a.b: {{ {fields} }} }}");
    let team = |name: &str, sections: &str| format!("teams: {{ {name}: {{ owns: [a.], {sections} }} }}");
    let whole = user(&format!("{login}, {}", acls("a.x")));
    for (old, new, expected) in [
        (whole.clone(), String::new(), "access-stays: \"user `a.b` keeps its password and ACLs"),
        (whole.clone(), user(login), "access-stays: \"user `a.b` keeps its ACLs"),
        (whole.clone(), user(&acls("a.x")), "access-stays: \"user `a.b` keeps its password,"),
        (whole.clone(), user(&format!("{login}, acls: []")), ""),
        (whole.clone(), team("a", &whole), ""),
        (user(&acls("a.x")), team("a", &user("acls: []")), "access-stays"),
        (team("a", &whole), String::new(), "access-stays"),
        (team("a", &whole), team("b", "users: {}"), "entry-removed: \"user `a.b` is deleted"),
        (team("a", &whole), team("b", &whole), ""),
        (String::new(), team("a", &user(&acls("payroll"))), "foreign-grant: \"user `a.b` gets Read on topic `payroll`"),
        (team("a", &user(&acls("payroll"))), team("b", &user(&acls("payroll"))), ""),
        (team("a", "topics: { a.x-changelog: {} }"), team("a", "topics: {}"), ""),
    ] {
        let values =
            |more: &str| format!("external: {{ kafka: {{ bootstrap: 'k:9092' }} }}; topics: {{ t: {{}} }}; {more}");
        let found: Vec<String> =
            between(&values(&old), &values(&new)).iter().map(|(rule, text)| format!("{rule}: {text}")).collect();
        let is_right = found.len() == usize::from(!expected.is_empty()) && found.concat().starts_with(expected);
        assert!(is_right, "{old} -> {new}: {found:?}");
    }
}

#[test]
fn jobs_that_would_go_on_with_old_values_are_named() {
    let values = |name: &str| {
        format!("{{ name: {name}, external: {{ kafka: {{ bootstrap: 'k:9092' }} }}, topics: {{ t: {{}} }} }}")
    };
    let folder = Folder::with(&[("old.yaml", &values("a")), ("new.yaml", &values("b"))]);
    folder.write("released.yaml", recorded::manifests("e6a9441", "kraft"));
    for (old, command) in
        [("old.yaml", "kubectl delete cronjob,deployment,job -n "), ("released.yaml", "kubectl delete cronjob/")]
    {
        let report = folder.run(&["diff", old, "new.yaml"]).stdout;
        assert!(report.contains("data[leftover-job]") && report.contains(command), "{report}");
    }
}

/// Changes that Kafka takes without harm.
const HARMLESS: &[(&str, &str)] = &[
    ("kraft: { quorum: dynamic }", "kraft: { quorum: dynamic, replicas: 5 }"),
    ("kraft: { quorum: upgrade }", "kraft: { quorum: dynamic }"),
    ("", "kafka: { replicas: 5 }"),
    ("platform: { version: 7.9.2 }", "platform: { version: 7.9.2 }; kafka: { config: { min.insync.replicas: 1 } }"),
    ("", "kafka: { config: { offsets.topic.num.partitions: 50, num.partitions: 1 } }"),
    (
        "defaults: { podLabels: { a: b } }; kraft: { storage: { metadata: { ephemeral: true } } }; kafka: { storage: { disk0: { ephemeral: true } } }",
        "kraft: { storage: { metadata: { ephemeral: true } } }; kafka: { storage: { disk0: { ephemeral: true } } }",
    ),
    (
        "kafka: { replicas: 1, storage: { disk0: { ephemeral: true } } }",
        "kafka: { replicas: 1, storage: { disk0: { ephemeral: true } } }; connect: { replicas: 5 }",
    ),
    ("platform: { version: 8.3.0 }", "platform: { version: 8.3.1 }"),
    ("platform: { version: 8.3.1 }", "platform: { version: 8.3.0 }"),
    ("platform: { version: 8.2.0 }", "platform: { version: 8.3.0 }"),
    ("platform: { version: 7.9.2, metadata: kraft }", "platform: { version: 8.3.0 }"),
    ("platform: { version: 7.9.2 }", "platform: { version: 7.9.4 }"),
    (
        "platform: { version: 7.8.0 }",
        "platform: { version: 7.9.2 }; kafka: { config: { inter.broker.protocol.version: '3.8' } }",
    ),
    ("platform: { version: 7.8.0 }; kafka: { replicas: 1 }", "platform: { version: 7.9.2 }; kafka: { replicas: 1 }"),
    ("", "platform: { edition: enterprise }"),
    ("", "kafka: { config: { log.retention.hours: 336 } }"),
    ("", "kafka: { config: { log.retention.ms: 604800000 } }"),
    ("kafka: { config: { log.retention.bytes: 1000000 } }", ""),
    ("kafka: { config: { log.retention.hours: 48 } }", "kafka: { config: { log.retention.minutes: 2880 } }"),
    ("", "kafka: { config: { offsets.retention.minutes: 20160 } }"),
    (
        "kafka: { config: { log.cleanup.policy: 'compact,delete' } }",
        "kafka: { config: { log.cleanup.policy: 'delete, compact' } }",
    ),
    ("", "kafka: { listeners: { ext: { port: 9094, tls: { secret: s } } } }"),
    ("", "kafka: { listeners: { replication: { port: 9096 } } }"),
    ("", "kafka: { storage: { disk1: { size: 1Gi } } }"),
    ("", "kafka: { storage: { disk0: { size: 1Ti } } }"),
    ("", "kubernetes: { clusterDomain: example.org }"),
    ("", "kafka: { resources: { limits: { memory: 8Gi } } }; connect: { replicas: 5 }; ksql: { replicas: 2 }"),
    ("", "connect: { enabled: false }; ksql: { enabled: false }; restProxy: { enabled: false }"),
    ("platform: { version: 7.9.2 }", "platform: { version: 7.9.2 }; zookeeper: { replicas: 5 }"),
    ("kafka: { listeners: { ext: { port: 9094 } } }", "kafka: { listeners: { other: { port: 9094 } } }"),
    ("ksql: { version: 7.9.2 }", "ksql: { version: 8.3.0 }"),
    (
        "ksql: { mode: headless, queries: { inline: 'CREATE STREAM a AS SELECT * FROM s;' } }",
        "ksql: { mode: headless, queries: { inline: 'CREATE STREAM a AS SELECT * FROM s;CREATE STREAM b AS SELECT 1 FROM a;' } }",
    ),
    ("", "kafka: { config: { message.max.bytes: 5000000 } }"),
    ("kafka: { replicas: 1 }", "kafka: { replicas: 1, config: { unclean.leader.election.enable: true } }"),
    ("", "schemaRegistry: { expose: { ingress: { host: a.com } } }"),
    // A topic that is not listed stays as it is.
    ("topics: { a: {}, b: {} }", "topics: { b: {}, c: { config: { retention.ms: 1000 } } }"),
    ("teams: { a: { owns: [a.], topics: { a.b: {} } } }", "teams: { a: { owns: [a.] } }"),
    (
        "ksql: { queries: { inline: 'CREATE STREAM a (b INT);' } }",
        "ksql: { queries: { inline: 'CREATE STREAM a (b INT);DROP STREAM a;' } }",
    ),
    ("topics: { a: { partitions: 3, replicas: 3 } }", "topics: { a: { partitions: 6, replicas: 2 } }"),
    ("topics: { a: {} }", "topics: { a: { config: { retention.ms: 604800000 } } }"),
    (
        "kafka: { config: { authorizer.class.name: a.B } }",
        "kafka: { config: { authorizer.class.name: a.B } }; kraft: { config: { authorizer.class.name: a.B } }",
    ),
];

#[test]
fn other_changes_pass() {
    for (old, new) in sweep::sample(HARMLESS, 3, 1) {
        assert_eq!(between(old, new), [], "{old} -> {new}");
    }
}

/// Changes to the manifests of Confluent's chart, which configures its images by environment variables.
#[test]
fn other_manifests_are_understood() {
    let chart = std::fs::read_to_string(project("tests/import/chart/default.yaml")).expect("the chart");
    for (old, new, rule) in [
        ("cp-enterprise-kafka:6.1.0", "cp-server:8.3.0", "version-order"),
        ("cp-enterprise-kafka:6.1.0", "cp-server:6.1.4", ""),
        (
            "{name: KAFKA_LOG_DIRS,",
            "{name: KAFKA_LOG_RETENTION_HOURS, value: '1'}\n        - {name: KAFKA_LOG_DIRS,",
            "shorter-retention",
        ),
        ("/opt/kafka/data-0", "/var/lib/kafka/data-0", ""),
        ("/opt/kafka/data-0/logs", "/opt/kafka/data-0/log", "log-dirs"),
        (".rel-cp-kafka-headless.kafka:9092", ".rel-cp-kafka-headless:9092", ""),
        (".rel-cp-kafka-headless.kafka:9092", ".rel-cp-kafka-headless.kafka:9093", "client-address"),
        // No Service leads to these ports.
        (",EXTERNAL://{hostIP}:{31090+ordinal}", "", ""),
        ("rel-cp-zookeeper-headless:2181", "rel-cp-zookeeper-headless:2181/kafka", "metadata-store"),
        ("rel-cp-kafka-connect-offset", "offsets", "connect-identity"),
        ("{name: KSQL_KSQL_SERVICE_ID, value: rel}", "{name: KSQL_KSQL_SERVICE_ID, value: other}", "ksql-identity"),
    ] {
        assert!(chart.contains(old), "{old}");
        let folder = Folder::with(&[("old.yaml", &chart), ("new.yaml", &chart.replace(old, new))]);
        let found = risks(&folder, "old.yaml", "new.yaml");
        assert!(
            found.iter().all(|(found, _)| found == rule) && found.is_empty() == rule.is_empty(),
            "{new}: {found:#?}"
        );
    }
}

/// Three nodes that are brokers and controllers, as the image of Apache Kafka runs them.
const APACHE: &str = "\
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: k }
spec:
  replicas: 3
  serviceName: k
  selector: { matchLabels: { app: k } }
  template:
    metadata: { labels: { app: k } }
    spec:
      containers:
      - name: kafka
        image: apache/kafka:3.2.0
        command: [bash, -c, 'export KAFKA_NODE_ID=$((1+${HOSTNAME##*-})); exec /etc/kafka/docker/run']
        env:
        - { name: CLUSTER_ID, value: eojffXEiJXlsuG6QB6v77w }
        - { name: KAFKA_PROCESS_ROLES, value: 'broker,controller' }
        - { name: KAFKA_CONTROLLER_QUORUM_BOOTSTRAP_SERVERS, value: 'k:9093' }
        - { name: KAFKA_LOG_DIRS, value: /data/logs }
        volumeMounts: [{ name: data, mountPath: /data }]
  volumeClaimTemplates:
  - metadata: { name: data }
    spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } }
";

#[test]
fn nodes_with_both_roles_are_understood() {
    for (old, new, rules) in [
        ("kafka:3.2.0", "kafka:4.1.0", &["version-order"][..]),
        ("kafka:3.2.0", "kafka:3.9.1", &[]),
        ("replicas: 3", "replicas: 5", &[]),
        ("replicas: 3", "replicas: 1", &["fewer-brokers", "fewer-brokers", "metadata-quorum", "stale-controller"]),
        ("$((1+", "$((2+", &["node-ids"]),
        ("eojffXEiJXlsuG6QB6v77w", "MkU3OEVBNTcwNTJENDM2Qg", &["cluster-id"]),
        ("/data/logs", "/tmp/logs", &["log-dirs"]),
    ] {
        let folder = Folder::with(&[("old.yaml", APACHE), ("new.yaml", &APACHE.replace(old, new))]);
        let found = risks(&folder, "old.yaml", "new.yaml");
        let mut names: Vec<&str> = found.iter().map(|(rule, _)| rule.as_str()).collect();
        names.sort_unstable();
        assert_eq!(names, rules, "{new}: {found:#?}");
    }
}

/// `kubectl get -o json` shows fields that nobody wrote.
#[test]
fn a_live_cluster_is_not_at_risk() {
    let folder = Folder::with(&[("values.yaml", "name: orders\nnamespace: kafka\n")]);
    let run = folder.run(&["render", "-f", "values.yaml", "-o", "json"]);
    let mut list: Value = serde_json::from_str(&run.stdout).expect("JSON");
    for object in list["items"].as_array_mut().expect("a list") {
        object["metadata"]["uid"] = "1".into();
        object["metadata"]["finalizers"] = json!(["service.kubernetes.io/load-balancer-cleanup"]);
        object["metadata"]["labels"]["kustomize.toolkit.fluxcd.io/name"] = "kafka".into();
        object["metadata"]["annotations"]["deployment.kubernetes.io/revision"] = "4".into();
        object["metadata"]["annotations"]["metallb.io/ip-allocated-from-pool"] = "first".into();
        object["metadata"]["annotations"]["cloud.google.com/neg"] = "{\"ingress\":true}".into();
        object["metadata"]["annotations"]["autopilot.gke.io/warden-version"] = "3".into();
        object["status"] = json!({ "replicas": 3 });
        if object["kind"] == "StatefulSet" {
            object["spec"]["template"]["metadata"]["annotations"]["kubectl.kubernetes.io/restartedAt"] = "now".into();
        }
    }
    folder.write("live.json", list.to_string());
    assert_eq!(risks(&folder, "live.json", "values.yaml"), []);
    let run = folder.run(&["diff", "live.json", "values.yaml"]);
    assert_eq!(run.code, 0, "{}", run.stdout);
}

#[test]
fn all_reports_have_the_risks_and_exit_codes_count_them() {
    let folder = Folder::with(&[("old.yaml", "kafka: { replicas: 5 }\n"), ("new.yaml", "kafka: { replicas: 4 }\n")]);
    let run = |args: &[&str]| folder.run(&[&["diff", "old.yaml", "new.yaml"], args].concat());
    let text = run(&["--fail-on", "refused"]);
    assert_eq!(text.code, 1, "a risk is worse than a refused change");
    assert!(
        text.stdout
            .contains("\nData or service at risk:\n  data[fewer-brokers] StatefulSet default/cp-kafka: broker 4")
    );
    assert!(text.stdout.trim_end().lines().last().is_some_and(|line| line.contains(", 1 risk")), "{}", text.stdout);
    let markdown = run(&["-o", "markdown", "--fail-on", "risk"]);
    assert_eq!(markdown.code, 1);
    assert!(markdown.stdout.contains("### Data or service at risk\n\n- **data** `fewer-brokers` StatefulSet"));
    let back = folder.run(&["diff", "new.yaml", "old.yaml", "--fail-on", "refused"]);
    assert_eq!((back.code, back.stdout.contains("at risk")), (0, false), "{}", back.stdout);
}

#[test]
fn addresses_are_compared_broker_by_broker() {
    let values = |host: &str, more: &str| {
        format!(
            "kafka: {{ listeners: {{ ext: {{ expose: {{ loadBalancer: {{ host: '{host}.a.com' }} }} }} }}, {more} }}"
        )
    };
    let rules = |old: &str, new: &str| between(old, new).into_iter().map(|(rule, _)| rule).collect::<Vec<_>>();
    let single = |host: &str| format!("brokers: {{ '1': {{ advertise: {{ ext: {{ host: {host}.a.com }} }} }} }}");
    let (by_id, shifted) = (values("b{id}", ""), "nodeIds: { first: 10 }");
    assert!(rules(&values("b{ordinal}", ""), &by_id).is_empty());
    assert!(rules(&values("b{id}", &single("b1")), &by_id).is_empty());
    assert_eq!(rules(&by_id, &values("b{id}", &single("other"))), ["client-address"]);
    assert_eq!(rules(&values("b{ordinal}", shifted), &values("b{id}", shifted)), ["client-address"]);
}

#[test]
fn a_connector_that_is_absent_in_another_cluster_keeps_running() {
    let values =
        |connector: &str| format!("connect: {{ clusters: {{ b: {{}}, c: {{}} }} }}; connectors: {{ a: {connector} }}");
    let old = values("{ connect: b, config: { connector.class: a.B } }");
    let keeps_running = |new: &str| between(&old, &values(new)).iter().any(|(rule, _)| rule == "connector-stays");

    assert!(keeps_running("{ connect: c, state: absent }"));
    assert!(!keeps_running("{ connect: b, state: absent }"));
}

#[test]
fn a_pod_does_not_need_an_optional_config_map() {
    let labels = json!({ "app.kubernetes.io/managed-by": "cpgen" });
    let map = json!({ "apiVersion": "v1", "kind": "ConfigMap", "metadata": { "name": "m", "labels": labels } });
    for (is_optional, expected) in [(true, &[][..]), (false, &["pruned-in-use"])] {
        let volume = json!({ "name": "v", "configMap": { "name": "m", "optional": is_optional } });
        let spec = json!({ "containers": [{ "name": "a", "image": "a:1" }], "volumes": [volume] });
        let pod = json!({ "apiVersion": "v1", "kind": "Pod", "metadata": { "name": "p" }, "spec": spec });
        let folder =
            Folder::with(&[("old.yaml", &format!("---\n{map}\n---\n{pod}\n")), ("new.yaml", &pod.to_string())]);

        let rules = Vec::from_iter(risks(&folder, "old.yaml", "new.yaml").into_iter().map(|(rule, _)| rule));
        assert_eq!(rules, expected);
    }
}
