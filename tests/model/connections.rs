//! `cpgen show connections`. The real case `access::table` holds it against Kafka.

use crate::support::binary::Folder;

const STRICT: &str = "
namespace: streaming
security: { mode: strict }
kafka:
  authorization: { superUsers: [CN=admin] }
  listeners: { apps: { tls: { secret: apps, clientAuth: required, password: { secret: stores, key: password } } } }
restProxy: { enabled: false }
ksql: { enabled: false }
connect: { configFromSecrets: { producer.sasl.jaas.config: { secret: writer, key: jaas } } }
mirrors: { old: { source: { bootstrap: 'old:9093', tls: {}, authentication: { plain: { secret: old, username: copy } } } } }
users:
  shop:
    authentication: { scramSha512: { secret: shop, key: password } }
    binding: { namespace: shop }
    acls: [{ topicPrefix: shop-, operations: [Read, Write] }, { topic: shop-audit, operations: [Write], type: deny }]
  CN=billing: { acls: [] }
  '*': { acls: [{ topic: news, operations: [Read] }] }
";

#[test]
fn each_client_has_its_row() {
    let external = "{ kafka: { enabled: false }, schemaRegistry: { enabled: false }, ksql: { enabled: false }, connect: { groupId: a }, \
                    external: { kafka: { bootstrap: 'k:9092', tls: { secret: ca, clientSecret: own } } } }";
    let tables = [STRICT, "{}", external, "{ security: { mode: strict }, users: { CN=shop: {} } }"].map(|values| {
        let run = Folder::new().feed(&["show", "connections", "-f", "-"], values.as_bytes());
        assert_eq!(run.code, 0, "{}", run.stderr);
        run.stdout
    });
    insta::assert_snapshot!(tables.join("\n"));
}

#[test]
fn a_property_without_a_prefix_counts_only_where_cpgen_renders_none() {
    for (tls, property, is_in_force) in [
        ("{ secret: ca }", "ssl.truststore.location", false),
        ("{ secret: ca }", "client.ssl.truststore.location", true),
        ("{}", "ssl.truststore.location", true),
    ] {
        let values = format!(
            "{{ kafka: {{ enabled: false }}, connect: {{ enabled: false }}, ksql: {{ enabled: false }}, schemaRegistry: {{ enabled: false }}, \
             external: {{ kafka: {{ bootstrap: 'k:9092', tls: {tls} }} }}, \
             restProxy: {{ configFromSecrets: {{ {property}: {{ secret: mine, key: store }} }} }} }}"
        );
        let run = Folder::new().feed(&["show", "connections", "-f", "-"], values.as_bytes());
        assert_eq!((run.code, run.stdout.contains("mine/store")), (0, is_in_force), "{}{}", run.stderr, run.stdout);
    }
}
