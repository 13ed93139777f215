//! Values for the tests of `cpgen render --chart`.

/// Monitoring, a user, a topic and a mirror, on top of any preset. Each brings programs or other large objects.
pub const EVERYTHING: &str = r#"
monitoring: { enabled: true, lag: { enabled: true } }
connect: { enabled: true }
kafka: { listeners: { apps: { port: 9099, tls: { secret: apps-tls }, authentication: { scramSha512: {} } } } }
topics: { payments: {} }
users: { shop: { authentication: { scramSha512: { secret: shop, key: password } } } }
mirrors: { east: { source: { bootstrap: "east.example.com:9092" }, topics: ["east-.*"] } }
"#;

/// Old values, new values, and the subject that a chart must name when it refuses the change. Without one, the change is plain.
pub const CHANGES: &[(&str, &str, Option<&str>)] = &[
    ("{}", "kafka: { config: { num.io.threads: 4, default.replication.factor: 2 } }", None),
    ("{}", "topics: { payments: {} }\nmonitoring: { enabled: true }", None),
    ("{}", "kafka: { listeners: { second: { port: 9094 } }, resources: { limits: { memory: 6Gi } } }", None),
    ("{}", "ksql: { enabled: false }\nconnect: { replicas: 4 }", None),
    ("ksql: { enabled: false }", "{}", None),
    ("platform: { version: 8.2.0 }", "{}", Some("version")),
    (
        "{}",
        "kraft: { metadataVersion: newest }\nkafka: { config: { num.io.threads: 4 } }",
        Some("kraft.metadataVersion"),
    ),
    (
        "platform: { version: 7.9.2 }",
        "platform: { version: 7.9.2, metadata: kraft }\nkraft: { clusterId: eojffXEiJXlsuG6QB6v77w }",
        Some("metadata"),
    ),
    ("{}", "kraft: { quorum: dynamic }", Some("metadata")),
    ("kraft: { quorum: dynamic }", "kraft: { quorum: dynamic, replicas: 5 }", Some("nodes")),
    ("{}", "kafka: { replicas: 5 }", Some("nodes")),
    ("kafka: { pools: { b: { replicas: 1, nodeIds: { first: 100 } } } }", "{}", Some("nodes")),
    ("{}", "kafka: { storage: { disk0: { size: 9Ti } } }", Some("kafka.storage")),
    ("{}", "ksql: { storage: { state: { size: 9Ti } } }", Some("ksql.storage")),
    ("{}", "kafka: { listeners: { internal: { port: 9192 } } }", Some("kafka.listeners.internal")),
    ("kafka: { listeners: { second: { port: 9094 } } }", "{}", Some("kafka.listeners.second")),
    ("{}", "kraft: { listeners: { controller: { tls: { secret: own } } } }", Some("kraft.listener")),
    ("security: { mode: strict }", "security: { mode: strict, caGeneration: 2 }", Some("security.issuer")),
    ("{}", "kafka: { config: { min.insync.replicas: 1 } }", Some("kafka.config")),
    ("{}", "connect: { config: { offset.storage.replication.factor: 2 } }", Some("connect.config")),
];
