//! The sections `external` and `security`: other systems, and logins.

use serde_json::{Value, json};

use super::{Case, case, property, workload_of};
use crate::support::instance::Instance;
use crate::support::platform::{Objects, at, merged};

pub(super) fn elsewhere() -> Vec<Case> {
    let off = |key: &str| at(&format!("{key}.enabled"), false.into());
    let kafka = json!({
        "kafka": { "enabled": false }, "external": { "kafka": { "bootstrap": "k-0:1,k-1:1" } },
        "connect": { "groupId": "g", "clusters": { "extra": { "groupId": "h" } } },
        "ksql": { "serviceId": "s", "clusters": { "extra": { "serviceId": "t" } } },
    });
    vec![
        case(json!({ "external": { "zookeeper": { "connect": "z-0:1,z-1/own" } } }), |o| {
            property(o, "kafka", "zookeeper.connect") == Some("z-0:1,z-1/own")
                && o.file("orders-kafka-live", "zookeeper") == "z-0:1\nz-1:2181\n"
                && property(o, "controlCenter", "zookeeper.connect") == Some("z-0:1,z-1/own")
                && workload_of(o, "zookeeper").is_null()
        })
        .with(json!({ "platform": { "version": "7.9.2" }, "zookeeper": { "enabled": false } })),
        case(json!({ "external": { "kraft": { "voters": "101@c-0:1,102@c-1:1" } } }), |o| {
            property(o, "kafka", "controller.quorum.voters") == Some("101@c-0:1,102@c-1:1")
                && o.file("orders-kafka-live", "controllers") == "c-0:1\nc-1:1\n"
                && workload_of(o, "kraft").is_null()
        })
        .with(json!({ "kraft": { "enabled": false, "clusterId": "AAAAAAAAAAAAAAAAAAAAAA" } })),
        case(kafka.clone(), |o| {
            ["connect", "restProxy", "ksql", "controlCenter"].iter().all(|key| {
                property(o, key, "bootstrap.servers") == Some("k-0:1,k-1:1")
                    && Instance::of(o, key, None).env("CPGEN_WAIT_BROKERS")["value"] == "1"
            }) && property(o, "schemaRegistry", "kafkastore.bootstrap.servers")
                == Some("PLAINTEXT://k-0:1,PLAINTEXT://k-1:1")
                && o.file("orders-connect-live", "brokers") == "k-0:1\nk-1:1\n"
        }),
        case(json!({ "external": { "kafka": { "brokers": 2 } } }), |o| {
            property(o, "connect", "config.storage.replication.factor") == Some("2")
                && property(o, "ksql", "ksql.internal.topic.replicas") == Some("2")
        })
        .with(kafka.clone()),
        case(json!({ "external": { "kafka": { "tls": { "secret": "s", "ca": "own", "clientSecret": "c" } } } }), |o| {
            let connect = Instance::of(o, "connect", None);
            connect.property("admin.security.protocol") == Some("SSL")
                && connect.secret("producer.ssl.truststore.location") == Some(("s".into(), "own".into()))
                && connect.secret("consumer.ssl.keystore.key") == Some(("c".into(), "tls.key".into()))
                && property(o, "schemaRegistry", "kafkastore.bootstrap.servers") == Some("SSL://k-0:1,SSL://k-1:1")
        })
        .with(kafka.clone()),
        logs_in("plain", |o| logged_in(o, "PLAIN")).with(kafka.clone()),
        case(json!({ "external": { "kafka": { "managedLogins": true } } }), |o| {
            o.file("orders-provisioning-state-0", "state-0.json").contains("\"managedLogins\":true")
        })
        .with(merged(&kafka, &json!({ "topics": { "a": {} } }))),
        by_name("plain", json!({})).with(kafka.clone()),
        by_name("scramSha256", json!({})).with(kafka.clone()),
        by_name("scramSha512", json!({})).with(kafka.clone()),
        by_name("custom", json!({ "mechanism": "OWN", "loginModule": "a.LoginModule" })).with(kafka.clone()),
        logs_in("scramSha256", |o| logged_in(o, "SCRAM-SHA-256")).with(kafka.clone()),
        logs_in("scramSha512", |o| logged_in(o, "SCRAM-SHA-512")).with(kafka),
        case(json!({ "external": { "schemaRegistry": { "url": "https://own" } } }), |o| {
            property(o, "connect", "value.converter.schema.registry.url") == Some("https://own")
                && property(o, "restProxy", "schema.registry.url") == Some("https://own")
                && property(o, "ksql", "ksql.schema.registry.url") == Some("https://own")
                && property(o, "controlCenter", "confluent.controlcenter.schema.registry.url") == Some("https://own")
        })
        .with(off("schemaRegistry")),
        case(json!({ "external": { "connect": { "url": "https://own" } } }), |o| {
            property(o, "ksql", "ksql.connect.url") == Some("https://own")
                && property(o, "controlCenter", "confluent.controlcenter.connect.connect.cluster")
                    == Some("https://own")
        })
        .with(off("connect")),
        case(json!({ "external": { "ksql": { "url": "https://own" } } }), |o| {
            property(o, "controlCenter", "confluent.controlcenter.ksql.ksql.url") == Some("https://own")
        })
        .with(off("ksql")),
        case(json!({ "external": { "schemaRegistry": secured(true) } }), |o| {
            let proxy = Instance::of(o, "restProxy", None);
            proxy.secret("schema.registry.ssl.truststore.location") == Some(("s".into(), "own".into()))
                && proxy.secret("schema.registry.basic.auth.user.info") == Some(("l".into(), "own".into()))
        })
        .with(off("schemaRegistry")),
        case(json!({ "external": { "connect": secured(true) } }), |o| {
            let ksql = Instance::of(o, "ksql", None);
            ksql.secret("ksql.connect.ssl.truststore.location") == Some(("s".into(), "own".into()))
                && ksql.volume("connect-login")["secret"]["items"][0]["key"] == "own"
        })
        .with(off("connect")),
        case(json!({ "external": { "ksql": secured(false) } }), |o| {
            let control_center = Instance::of(o, "controlCenter", None);
            control_center.secret("confluent.controlcenter.ksql.ksql.ssl.truststore.location")
                == Some(("s".into(), "own".into()))
        })
        .with(off("ksql")),
    ]
}

/// Returns a server outside the platform with a CA of its own, and with a login if it takes one.
fn secured(has_login: bool) -> Value {
    let own = json!({ "url": "https://own", "truststore": { "secret": "s", "key": "own" } });
    if has_login { merged(&own, &json!({ "login": { "secret": "l", "key": "own" } })) } else { own }
}

fn logs_in(mechanism: &str, found: fn(&Objects) -> bool) -> Case {
    let login = json!({ mechanism: { "secret": "u", "clients": "own" } });
    case(json!({ "external": { "kafka": { "authentication": login } } }), found)
}

fn by_name(mechanism: &str, more: Value) -> Case {
    let login = merged(&json!({ "secret": "u", "username": "app", "passwordKey": "own" }), &more);
    case(at("external.kafka.authentication", json!({ mechanism: login })), |objects| {
        let proxy = Instance::of(objects, "restProxy", None);
        proxy
            .property("client.sasl.jaas.config")
            .is_some_and(|line| line.ends_with("LoginModule required username=\"app\";"))
            && proxy.secret("client.sasl.jaas.password") == Some(("u".into(), "own".into()))
            && proxy.secret("client.sasl.jaas.config").is_none()
    })
}

fn logged_in(objects: &Objects, mechanism: &str) -> bool {
    let proxy = Instance::of(objects, "restProxy", None);
    proxy.property("client.security.protocol") == Some("SASL_PLAINTEXT")
        && proxy.property("client.sasl.mechanism") == Some(mechanism)
        && proxy.secret("client.sasl.jaas.config") == Some(("u".into(), "own".into()))
}

pub(super) fn security() -> Vec<Case> {
    let of = |section: Value, found| case(json!({ "security": section }), found);
    let issued = json!({ "security": { "mode": "strict", "issuer": { "name": "ca" } } });
    vec![
        of(json!({ "mode": "strict" }), |o| property(o, "kafka", "authorizer.class.name").is_some()),
        of(json!({ "issuer": { "name": "own", "kind": "Own", "group": "own.example.com" } }), |o| {
            o.get("Certificate", "orders-kafka-tls")["spec"]["issuerRef"]
                == json!({ "name": "own", "kind": "Own", "group": "own.example.com" })
        })
        .with(issued.clone()),
        of(json!({ "earlierIssuers": { "1": { "name": "own", "kind": "Own", "group": "own.example.com" } } }), |o| {
            o.get("Certificate", "orders-kafka-tls")["spec"]["issuerRef"]
                == json!({ "name": "own", "kind": "Own", "group": "own.example.com" })
        })
        .with(json!({
            "security": { "mode": "strict", "issuer": { "name": "ca" }, "caGeneration": 2 },
            "kafka": { "listeners": { "internal": { "tls": { "secret": "orders-kafka-tls" } } } },
        })),
        of(json!({ "extraNames": ["10.1.2.3"] }), |o| {
            o.get("Certificate", "orders-kafka-tls")["spec"]["ipAddresses"] == json!(["10.1.2.3"])
        })
        .with(issued.clone()),
        of(json!({ "caGeneration": 2 }), |o| !o.get("Certificate", "orders-node-ca-2").is_null()).with(issued.clone()),
        of(json!({ "alsoTrust": { "orders-node-tls": "own-ca" } }), |o| {
            workload_of(o, "kafka").to_string().contains("own-ca")
        })
        .with(issued),
        of(json!({ "networkPolicies": true }), |o| !o.get("NetworkPolicy", "orders-kafka").is_null()),
        of(json!({ "restrictJolokia": true }), |o| {
            o.of_kind("ConfigMap").any(|map| map["data"].to_string().contains("<commands/>"))
        }),
    ]
}

pub(super) fn custom_login() -> Vec<Case> {
    let of = |custom: Value, found| {
        case(json!({ "external": { "kafka": { "authentication": { "custom": custom } } } }), found).with(json!({
            "kafka": { "enabled": false }, "external": { "kafka": { "bootstrap": "k:1" } },
            "connect": { "groupId": "g", "clusters": { "extra": { "groupId": "h" } } },
            "ksql": { "serviceId": "s", "clusters": { "extra": { "serviceId": "t" } } },
        }))
    };
    let image = json!({ "image": { "reference": "auth:1" }, "subPath": "lib" });
    let claim = json!({ "persistentVolumeClaim": { "claimName": "own" } });
    vec![
        of(json!({ "mechanism": "OWN", "loginModule": "a.B", "callbackHandler": "a.C", "jars": image }), |o| {
            let proxy = Instance::of(o, "restProxy", None);
            proxy.property("client.sasl.mechanism") == Some("OWN")
                && proxy.property("client.sasl.jaas.config") == Some("a.B required;")
                && proxy.property("client.sasl.client.callback.handler.class") == Some("a.C")
                && proxy.volume("sasl-jars")["image"]["reference"] == "auth:1"
                && proxy.mount("sasl-jars")["subPath"] == "lib"
        }),
        of(json!({ "mechanism": "OAUTHBEARER", "secret": "u", "tokenUrl": "https://id/token" }), |o| {
            Instance::of(o, "restProxy", None).property("client.sasl.oauthbearer.token.endpoint.url")
                == Some("https://id/token")
        }),
        of(json!({ "mechanism": "OWN", "secret": "u", "jars": claim }), |o| {
            let proxy = Instance::of(o, "restProxy", None);
            proxy.secret("client.sasl.jaas.config") == Some(("u".into(), "clients".into()))
                && proxy.volume("sasl-jars")["persistentVolumeClaim"]["claimName"] == "own"
        }),
    ]
}
