//! Users and permissions in the values: what the Job reads, what brokers and controllers check, and who is locked out.

use serde_json::{Value, json};

use crate::model::provisioning::{job, parts};
use crate::support::instance::Instance;
use crate::support::platform::{Objects, cpgen, merged, mistaken};

/// A platform in which everybody has a login.
fn secured(more: Value) -> Value {
    let kafka = json!({
        "authorization": { "superUsers": ["CN=brokers"] },
        "listeners": {
            "replication": { "tls": { "secret": "s", "clientAuth": "required" } },
            "internal": { "tls": { "secret": "s" }, "authentication": { "plain": { "secret": "u" } } },
            "apps": { "port": 9094, "tls": { "secret": "apps" }, "authentication": { "scramSha512": {} } },
        },
    });
    merged(&json!({ "name": "orders", "kafka": kafka }), &more)
}

/// Returns the users that the program reads.
fn wanted(objects: &Objects) -> Value {
    let [part] = &parts(objects)[..] else { panic!("one ConfigMap is enough") };
    part["users"].clone()
}

#[test]
fn users_get_passwords_permissions_and_quotas() {
    let users = json!({
        "shop": {
            "authentication": { "scramSha512": { "secret": "shop", "key": "password" } },
            "acls": [
                { "topic": "orders", "operations": ["Write", "Describe"] },
                { "groupPrefix": "shop.", "operations": ["Read"], "type": "deny", "host": "10.0.0.1" },
                { "cluster": true, "operations": ["Create"] },
            ],
            "quotas": { "producerByteRate": "10Mi", "requestPercentage": 200 },
        },
        "CN=shop,O=example": { "acls": [] },
        "old": { "state": "absent", "quotas": {} },
    });
    let objects = Objects::of(&secured(json!({ "users": users })));
    let wanted = wanted(&objects);
    let acl = |resource: &str, name: &str, pattern: &str, operations: &[&str], host: &str, permission: &str| {
        json!({
            "resource": resource, "name": name, "pattern": pattern, "operations": operations, "host": host,
            "permission": permission,
        })
    };
    let shop = json!({
        "scram": { "mechanism": "SCRAM-SHA-512", "name": "shop", "passwordFile": "/etc/cpgen/logins/shop/password" },
        "acls": [
            acl("topic", "orders", "literal", &["Write", "Describe"], "*", "allow"),
            acl("group", "shop.", "prefixed", &["Read"], "10.0.0.1", "deny"),
            acl("cluster", "kafka-cluster", "literal", &["Create"], "*", "allow"),
        ],
        "quotas": { "producer_byte_rate": 10_485_760, "request_percentage": 200 },
    });
    assert_eq!(wanted["User:shop"], shop);
    assert_eq!(wanted["User:CN=shop,O=example"], json!({ "acls": [] }));
    assert_eq!(wanted["User:old"], json!({ "absent": true }));
}

/// Kafka does not return passwords, so that the Job tries them where users log in.
#[test]
fn passwords_are_tried_at_the_listener_of_each_mechanism() {
    let user = |mechanism: &str| json!({ "authentication": { mechanism: { "secret": "shop", "key": "password" } } });
    let older = json!({ "port": 9095, "authentication": { "scramSha256": {} } });
    let objects = Objects::of(&secured(json!({
        "kafka": { "listeners": { "older": older } },
        "users": { "shop": user("scramSha512"), "till": user("scramSha256") },
    })));
    let job = job(&objects);
    for (mechanism, lines) in [
        (
            "SCRAM-SHA-512",
            &[
                "security.protocol=SASL_SSL",
                "ssl.truststore.location=/etc/cpgen/logins/apps/ca.crt",
                "bootstrap.servers=orders-kafka-0.orders-kafka-headless:9094,",
            ][..],
        ),
        ("SCRAM-SHA-256", &["security.protocol=SASL_PLAINTEXT", "orders-kafka-headless:9095,"]),
    ] {
        let file = format!("login-{mechanism}.properties");
        let client = job.config(&file);
        lines.iter().for_each(|line| assert!(client.contains(line), "{line}: {client}"));
        assert_eq!(parts(&objects)[0]["settings"]["logins"][mechanism], format!("/tmp/{file}"));
    }
    let sources = job.volume("logins")["projected"]["sources"].as_array().expect("sources").clone();
    let names: Vec<&str> = sources.iter().filter_map(|source| source["secret"]["name"].as_str()).collect();
    assert_eq!(names, ["apps", "shop", "u"]);
}

/// The name of their user is in a Secret: that of the listener, or one of their own.
#[test]
fn the_components_of_the_platform_get_their_permissions() {
    let files = |more: Value| -> Vec<Value> {
        let objects = Objects::of(&secured(more));
        let users = wanted(&objects);
        let users = users.as_object().expect("users").values();
        users
            .map(|user| {
                assert_eq!(user["acls"].as_array().map(Vec::len), Some(4));
                user["principalFrom"].clone()
            })
            .collect()
    };
    let usual = json!({ "jaasFile": "/etc/cpgen/logins/u/clients" });
    assert_eq!(files(json!({})), std::slice::from_ref(&usual));
    let own = json!({ "secret": "connect", "key": "login" });
    let connect = json!({ "configFromSecrets": { "producer.sasl.jaas.config": own } });
    assert_eq!(files(json!({ "connect": connect })), [usual, json!({ "jaasFile": "/etc/cpgen/logins/connect/login" })]);
    let internal = json!({ "tls": { "clientAuth": "required", "clientSecret": "components" }, "authentication": null });
    assert_eq!(
        files(json!({ "kafka": { "listeners": { "internal": internal } } })),
        [json!({ "certificateFile": "/etc/cpgen/logins/components/tls.crt" })]
    );
    let off = ["schemaRegistry", "connect", "restProxy", "ksql"].map(|key| (key.into(), json!({ "enabled": false })));
    let alone = Objects::of(&secured(Value::Object(off.into_iter().collect())));
    assert_eq!(alone.of_kind("Job").count(), 0, "nobody needs permissions");
}

#[test]
fn brokers_and_controllers_have_the_same_authorizer() {
    for (version, class) in [
        ("7.9.2", "kafka.security.authorizer.AclAuthorizer"),
        ("8.3.0", "org.apache.kafka.metadata.authorizer.StandardAuthorizer"),
    ] {
        let authorization = json!({ "authorization": { "superUsers": ["CN=brokers", "admin"], "allowIfNoAcl": true } });
        let more = json!({ "kafka": authorization, "platform": { "version": version } });
        let objects = Objects::of(&secured(more));
        let mut nodes = vec![(Instance::of(&objects, "kafka", None), "User:CN=brokers;User:admin")];
        if version == "8.3.0" {
            // Controllers have no logins: they know brokers by this name.
            nodes.push((Instance::of(&objects, "kraft", None), "User:ANONYMOUS;User:CN=brokers;User:admin"));
        }
        for (node, users) in nodes {
            assert_eq!(node.property("authorizer.class.name"), Some(class));
            assert_eq!(node.property("super.users"), Some(users));
            assert_eq!(node.property("allow.everyone.if.no.acl.found"), Some("true"));
        }
    }
}

#[test]
fn nobody_is_locked_out() {
    for (more, part) in [
        (json!({ "authorization": { "superUsers": [] } }), "their own user may do nothing"),
        (json!({ "listeners": { "replication": { "tls": null } } }), "do not authenticate among themselves"),
        (json!({ "listeners": { "internal": { "authentication": null } } }), "own components have no credentials"),
        (json!({ "authorization": { "allowIfNoAcl": true } }), "no effect on topics"),
    ] {
        let run = cpgen(&["render", "-f", "-"], &secured(json!({ "kafka": more })).to_string());
        assert!(run.messages.contains("[locked-out]") && run.messages.contains(part), "{part}: {}", run.messages);
    }
}

/// Users, the place of the mistake in them, the rule, and a part of the fix.
const MISTAKES: &[(&str, &str, &str, &str)] = &[
    ("{ a: { acls: [{ operations: [Read] }] } }", "{ op", "acl-without-effect", "add a topic"),
    ("{ a: { acls: [{ topic: t }] } }", "{ topic", "acl-without-effect", "operations: [Read, Describe]"),
    ("{ a: { acls: [{ topic: t, group: g, operations: [Read] }] } }", "{ topic", "acl-without-effect", "topic, group"),
    ("{ a: { acls: [{ group: g, operations: [Write] }] } }", "Write", "acl-without-effect", "All, Read, Delete"),
    ("{ a: { acls: [{ cluster: true, operations: [Read] }] } }", "Read", "acl-without-effect", "ClusterAction"),
    ("{ a: { acls: [{ topic: t, operations: [Reed] }] } }", "Reed", "unknown-choice", "`Read`"),
    ("{ a: { acls: [{ topic: 'a b', operations: [Read] }] } }", "'a b'", "topic-name", "249 letters"),
    ("{ a: { acls: [{ topic: a.*, operations: [Read] }] } }", "a.*", "acl-without-effect", "`topicPrefix: a.`"),
    ("{ a: { acls: [{ groupPrefix: '*', operations: [Read] }] } }", "'*'", "acl-without-effect", "`group: \"*\"`"),
    (
        "{ a: { acls: [{ topic: t, operations: [Read], host: 10.0.0.0/8 }] } }",
        "10.",
        "acl-without-effect",
        "single one",
    ),
    (
        "{ a: { authentication: { scramSha256: { secret: s, key: k } } } }",
        "scramSha256",
        "no-listener",
        "scramSha256: {}",
    ),
    ("{ a: { authentication: {} } }", "authentication", "one-mechanism", "scramSha512"),
    ("{ a: { authentication: { scramSha512: { secret: s } } } }", "scramSha512", "bad-reference", "one of its keys"),
    ("{ a: { quotas: { producerByteRate: 10 MB } } }", "10 MB", "bad-format", "Mi"),
    ("{ 'User:a': {} }", "'User:a'", "user-name", "write `a`"),
    ("{ 'CN=a, O=b': {} }", "'CN=a", "user-name", "write `CN=a,O=b`"),
    ("{ 'C = DE, O = b, CN = a': {} }", "'C =", "user-name", "write `CN=a,O=b,C=DE`"),
    ("{ /C=DE/CN=a: {} }", "/C=", "user-name", "write `CN=a,C=DE`"),
    ("{ ' ': {} }", "' '", "user-name", "the SASL username"),
];

#[test]
fn mistakes_are_found_where_they_are() {
    let values = secured(json!({}));
    for (users, at, rule, fix) in MISTAKES {
        let messages = mistaken(&format!("kafka: {}\nusers: {users}\n", values["kafka"]), at, rule);
        assert!(messages.contains(fix), "{users}: {fix}\n{messages}");
    }
}

#[test]
fn users_need_a_way_to_log_in_and_an_authorizer() {
    for (users, rule, part) in [
        ("{ shop: { quotas: {} } }", "no-listener", "no listener asks for a name and a password"),
        ("{ CN=shop: { quotas: {} } }", "no-listener", "no listener asks for certificates"),
        ("{ '*': { acls: [{ topic: t, operations: [Read] }] } }", "unchecked-acls", "kafka.authorization"),
    ] {
        let run = cpgen(&["render", "-f", "-"], &format!("name: orders\nusers: {users}\n"));
        let found = run.messages.contains(&format!("error[{rule}]")) && run.messages.contains(part);
        assert!(run.code == 2 && found, "{users}: {}", run.messages);
    }
    // Not every name with this sign is the subject of a certificate.
    assert_eq!(Objects::of(&secured(json!({ "users": { "team=shop": { "quotas": {} } } }))).of_kind("Job").count(), 1);
    let external = json!({
        "external": { "kafka": { "bootstrap": "k:9092" } }, "kafka": { "enabled": false },
        "connect": { "enabled": false }, "ksql": { "enabled": false },
        "users": { "shop": { "acls": [{ "topic": "t", "operations": ["Read"] }] } },
    });
    assert_eq!(Objects::of(&external).of_kind("Job").count(), 1, "nobody knows another cluster");
}

/// Confluent Cloud and others have their own interface for logins.
#[test]
fn a_provider_can_manage_the_logins() {
    let values = json!({
        "external": { "kafka": { "bootstrap": "k:9092", "managedLogins": true } },
        "users": { "sa-1": { "acls": [{ "topic": "t", "operations": ["Read"] }] } },
    });
    assert_eq!(
        parts(&Objects::of(&merged(&json!({ "name": "orders" }), &values)))[0]["settings"]["managedLogins"],
        true
    );
    let head = format!("external: {}", values["external"]);
    mistaken(&format!("{head}\nusers: {{ a: {{ quotas: {{}} }} }}"), "quotas", "managed-logins");
}

#[test]
fn client_quotas_and_groups_alone_get_a_job() {
    let state =
        |section: &str, entries: Value| parts(&Objects::of(&json!({ "name": "orders", section: entries }))).remove(0);
    let quotas = state("clientQuotas", json!({ "*": { "producerByteRate": "1Ki" }, "old": {} }));
    assert_eq!(
        quotas["clients"],
        json!({ "*": { "quotas": { "producer_byte_rate": 1024 } }, "old": { "quotas": {} } })
    );
    let groups = json!({ "workers": { "config": { "share.auto.offset.reset": "by_duration:PT1H" } } });
    assert_eq!(state("groups", groups.clone())["groups"], groups);
    mistaken("groups: { a: { config: { group.share.session.timeout.ms: 50000 } } }", "50000", "unknown-property");
}
