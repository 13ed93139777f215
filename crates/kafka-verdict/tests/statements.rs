//! The statements of a headless ksqlDB. Each case is one change.

use crate::changes::{PLATFORM, changed, check_in, replace, set};

const RULE: &str = "ksql-statement";

const QUERIES: &str = "
apiVersion: v1
kind: ConfigMap
metadata: { name: queries, namespace: shop }
data:
  all.sql: |
    CREATE STREAM orders (id INT KEY, buyer INT) WITH (KAFKA_TOPIC='orders', VALUE_FORMAT='JSON', PARTITIONS=6);
    CREATE TABLE bills (id INT PRIMARY KEY, total INT) WITH (KAFKA_TOPIC='bills', PARTITIONS=6, VALUE_FORMAT='JSON');
    CREATE STREAM paid AS SELECT * FROM orders o JOIN bills b ON o.id = b.id;
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaTopic
metadata: { name: bills, namespace: shop, labels: { strimzi.io/cluster: shop } }
spec: { partitions: 6, replicas: 3 }
";

fn platform() -> String {
    let changes = [
        replace("livenessProbe: { httpGet: { path: /info, port: 8088 }, initialDelaySeconds: 90 }", ""),
        set("ksql", "KSQL_KSQL_QUERIES_FILE", "/queries/all.sql"),
        replace(
            "mountPath: /state }]",
            "mountPath: /state }, { name: queries, mountPath: /queries }]
      volumes: [{ name: queries, configMap: { name: queries } }]",
        ),
    ];
    changed(&format!("{PLATFORM}---{QUERIES}"), &changes)
}

#[test]
fn joins_by_key_need_as_many_partitions_on_both_sides() {
    let fewer = || replace("PARTITIONS=6);", "PARTITIONS=3);");
    let join = |text: &str| replace("orders o JOIN bills b ON o.id = b.id", text);
    let tables = || replace("STREAM orders (id INT KEY", "TABLE orders (id INT PRIMARY KEY");
    let result = || replace("STREAM paid", "TABLE paid");
    check_in(
        &platform(),
        [
            ("", &[]),
            (RULE, &[fewer()]),
            (RULE, &[fewer(), replace("PARTITIONS=6, ", "")]),
            (RULE, &[fewer(), join("orders AS o LEFT JOIN bills AS b ON (b.id = o.id) EMIT CHANGES")]),
            (RULE, &[fewer(), join("orders JOIN bills ON orders.id = bills.id")]),
            (RULE, &[fewer(), tables(), result()]),
            // A foreign key, beside a key with the name of the other one.
            ("", &[fewer(), tables(), result(), join("orders o JOIN bills b ON o.buyer = b.id")]),
        ],
    );
}

#[test]
fn statements_against_their_surroundings() {
    let registry = set("ksql", "KSQL_KSQL_SCHEMA_REGISTRY_URL", "http://registry:8081");
    let replicas = |number: u8| replace("PARTITIONS=6);", &format!("PARTITIONS=6, REPLICAS={number});"));
    let query = "CREATE STREAM copy AS SELECT * FROM orders;";
    check_in(
        &platform(),
        [
            (RULE, &[replace("'JSON'", "'AVRO'")]),
            ("", &[replace("'JSON'", "'AVRO'"), registry]),
            (RULE, &[replicas(4)]),
            (RULE, &[replicas(2)]),
            ("", &[replicas(3)]),
            (RULE, &[replace("PARTITIONS=6", "PARTITIONS=3")]),
            (RULE, &[replace("'bills', PARTITIONS=6", "'bils'")]),
            ("", &[replace("'bills', PARTITIONS=6", "'bills'")]),
            (RULE, &[replace("id INT KEY", "id INT PRIMARY KEY")]),
            (RULE, &[replace("CREATE STREAM orders", &format!("{query} CREATE STREAM orders"))]),
            ("", &[replace("CREATE STREAM paid", &format!("{query} CREATE STREAM paid"))]),
        ],
    );
}
