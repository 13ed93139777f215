//! TLS and SASL of each listener of the brokers, and of the components that connect to it.

use serde_json::{Value, json};

use super::case::{Case, case, refused};
use crate::support::instance::Instance;
use crate::support::platform::merged;

pub fn cases() -> Vec<Case> {
    [tls(), authentication(), clients(), authorization(), further()]
        .into_iter()
        .flatten()
        .map(|case| case.on(&["kafka"]))
        .chain(controllers().into_iter().map(|case| case.on(&["kraft"])))
        .chain(control_center().into_iter().map(|case| case.on(&["controlCenter"])))
        .collect()
}

fn comes_from(i: &Instance, property: &str, name: &str, key: &str) -> bool {
    i.secret(property) == Some((name.into(), key.into()))
}

fn own(more: Value) -> Value {
    json!({ "listeners": { "own": merged(&json!({ "port": 9777 }), &more) } })
}

fn has_protocol(i: &Instance, protocol: &str) -> bool {
    let map = i.property("listener.security.protocol.map").unwrap_or_default();
    map.split(',').any(|entry| entry == format!("OWN:{protocol}"))
}

const CHAIN: &str = "listener.name.own.ssl.keystore.certificate.chain";
const KEY: &str = "listener.name.own.ssl.keystore.key";
const TRUST: &str = "listener.name.own.ssl.truststore.location";

fn tls() -> Vec<Case> {
    let with_jks = || {
        own(json!({ "tls": { "secret": "s", "clientAuth": "required", "password": { "secret": "p", "key": "k" } } }))
    };
    let between = || json!({ "interBrokerListener": "own" });
    vec![
        case("listeners.*.tls.secret", own(json!({ "tls": { "secret": "s" } })), |i| {
            has_protocol(i, "SSL")
                && i.property("listener.name.own.ssl.keystore.type") == Some("PEM")
                && comes_from(i, CHAIN, "s", "tls.crt")
                && comes_from(i, KEY, "s", "tls.key")
                // Clients need no certificate, so the broker needs no truststore.
                && i.secret(TRUST).is_none()
                && i.property("listener.name.own.ssl.client.auth") == Some("none")
        }),
        case("listeners.*.tls.clientAuth", own(json!({ "tls": { "secret": "s", "clientAuth": "requested" } })), |i| {
            i.property("listener.name.own.ssl.client.auth") == Some("requested")
                && i.property("listener.name.own.ssl.truststore.type") == Some("PEM")
                && comes_from(i, TRUST, "s", "ca.crt")
        }),
        case("listeners.*.tls.password.secret", with_jks(), |i| {
            i.property("listener.name.own.ssl.keystore.type") == Some("JKS")
                && comes_from(i, "listener.name.own.ssl.keystore.location", "s", "keystore.jks")
                && comes_from(i, "listener.name.own.ssl.keystore.password", "p", "k")
                && i.secret(KEY).is_none()
        }),
        case("listeners.*.tls.password.key", with_jks(), |i| {
            comes_from(i, TRUST, "s", "truststore.jks")
                && comes_from(i, "listener.name.own.ssl.truststore.password", "p", "k")
        }),
        case("brokers trust each other", merged(&own(json!({ "tls": { "secret": "s" } })), &between()), |i| {
            comes_from(i, TRUST, "s", "ca.crt") && i.property("inter.broker.listener.name") == Some("OWN")
        }),
        case(
            "listeners.*.tls.ca",
            own(json!({ "tls": { "secret": "s", "ca": "other.pem", "clientAuth": "required" } })),
            |i| comes_from(i, TRUST, "s", "other.pem"),
        ),
        case(
            "the authorities of Java",
            own(json!({ "tls": { "secret": "s", "ca": "", "clientAuth": "required" } })),
            |i| {
                has_protocol(i, "SSL") && i.secret(TRUST).is_none() && {
                    i.property("listener.name.own.ssl.truststore.type").is_none()
                }
            },
        ),
        case(
            "key stores of one's own",
            merged(
                &own(json!({ "tls": {} })),
                &json!({ "config": { "listener.name.own.ssl.keystore.location": "/mnt/own.jks" } }),
            ),
            |i| has_protocol(i, "SSL") && i.secret(CHAIN).is_none(),
        ),
        refused("no certificate", own(json!({ "tls": {} })), "no-certificate"),
        refused("no such Secret", own(json!({ "tls": { "secret": "Not A Name" } })), "bad-reference"),
        refused(
            "no certificate for components",
            merged(
                &own(json!({ "tls": { "secret": "s", "clientAuth": "required" } })),
                &json!({ "clientListener": "own" }),
            ),
            "no-client-certificate",
        ),
        refused(
            "before PEM",
            merged(&own(json!({ "tls": { "secret": "s" } })), &json!({ "version": "6.0.2" })),
            "pem-version",
        ),
    ]
}

fn authentication() -> Vec<Case> {
    let login = |mechanism: &str, more: Value| own(json!({ "authentication": { mechanism: more } }));
    let jaas = |mechanism: &str| format!("listener.name.own.{mechanism}.sasl.jaas.config");
    let plain = jaas("plain");
    let mut all = vec![
        case("listeners.*.authentication.plain", login("plain", json!({ "secret": "s" })), move |i| {
            has_protocol(i, "SASL_PLAINTEXT")
                && i.property("listener.name.own.sasl.enabled.mechanisms") == Some("PLAIN")
                && comes_from(i, &plain, "s", "brokers")
                && i.property("sasl.mechanism.inter.broker.protocol").is_none()
        }),
        case(
            "listeners.*.authentication.plain.brokers",
            login("plain", json!({ "secret": "s", "brokers": "other" })),
            |i| comes_from(i, "listener.name.own.plain.sasl.jaas.config", "s", "other"),
        ),
        case(
            "brokers log in at each other",
            merged(&login("plain", json!({ "secret": "s" })), &json!({ "interBrokerListener": "own" })),
            |i| i.property("sasl.mechanism.inter.broker.protocol") == Some("PLAIN"),
        ),
        case(
            "with TLS",
            own(json!({ "tls": { "secret": "s" }, "authentication": { "plain": { "secret": "s" } } })),
            |i| has_protocol(i, "SASL_SSL"),
        ),
        case(
            "users of one's own",
            merged(
                &login("plain", json!({})),
                &json!({ "configFromSecrets": { "listener.name.own.plain.sasl.jaas.config": { "secret": "s", "key": "k" } } }),
            ),
            |i| {
                has_protocol(i, "SASL_PLAINTEXT") && comes_from(i, "listener.name.own.plain.sasl.jaas.config", "s", "k")
            },
        ),
        refused("nobody", login("plain", json!({})), "no-login"),
        refused("no mechanism", own(json!({ "authentication": {} })), "one-mechanism"),
        case(
            "two mechanisms",
            own(json!({ "authentication": { "plain": { "secret": "s" }, "scramSha512": {} } })),
            |i| i.property("listener.name.own.sasl.enabled.mechanisms") == Some("PLAIN,SCRAM-SHA-512"),
        ),
        refused(
            "SCRAM between brokers",
            merged(&login("scramSha512", json!({})), &json!({ "interBrokerListener": "own" })),
            "scram-between-brokers",
        ),
        refused(
            "components without a login",
            merged(&login("scramSha512", json!({})), &json!({ "clientListener": "own" })),
            "no-login",
        ),
        refused("no such Secret", login("scramSha256", json!({ "secret": "Not A Name" })), "bad-reference"),
    ];
    for (key, name) in [("scramSha256", "SCRAM-SHA-256"), ("scramSha512", "SCRAM-SHA-512")] {
        let jaas = jaas(&name.to_lowercase());
        all.push(case(&format!("listeners.*.authentication.{key}"), login(key, json!({ "secret": "s" })), move |i| {
            let module = "org.apache.kafka.common.security.scram.ScramLoginModule required;";
            i.property("listener.name.own.sasl.enabled.mechanisms") == Some(name)
                && i.property(&jaas) == Some(module)
                && i.secret(&jaas).is_none()
        }));
    }
    all
}

/// The prefixes of client properties in each component.
const PREFIXES: [(&str, &[&str]); 5] = [
    ("schemaRegistry", &["kafkastore."]),
    ("connect", &["", "producer.", "consumer.", "admin."]),
    ("restProxy", &["client."]),
    ("ksql", &["ksql.streams.", "ksql.server.command.consumer.", "ksql.server.command.producer."]),
    ("controlCenter", &["confluent.controlcenter.streams."]),
];

fn of_all(i: &Instance, passes: impl Fn(&Instance, &str) -> bool) -> bool {
    PREFIXES.iter().all(|(key, prefixes)| {
        let client = Instance::of(i.objects, key, None);
        prefixes.iter().all(|prefix| passes(&client, prefix))
    })
}

fn clients() -> Vec<Case> {
    let client = |more: Value| merged(&own(more), &json!({ "clientListener": "own" }));
    let both = json!({ "tls": { "secret": "s" }, "authentication": { "scramSha256": { "secret": "u" } } });
    let mut all = vec![
        // The HTTP listener of ksqlDB would read these properties, and it does not support PEM.
        case("ksqlDB has no ssl.* of its own", client(json!({ "tls": { "secret": "s", "clientSecret": "c" } })), |i| {
            let ksql = Instance::of(i.objects, "ksql", None);
            has_protocol(i, "SSL")
                && ["ssl.truststore.type", "ssl.keystore.type"].iter().all(|name| ksql.property(name).is_none())
                && ["ssl.truststore.location", "ssl.keystore.key"].iter().all(|name| ksql.secret(name).is_none())
        }),
        case("clients follow their listener", client(both), |i| {
            let schema_registry = Instance::of(i.objects, "schemaRegistry", None);
            let bootstrap = schema_registry.property("kafkastore.bootstrap.servers").unwrap_or_default();
            bootstrap.matches("SASL_SSL://").count() == 3
                && of_all(i, |client, prefix| {
                    client.property(&format!("{prefix}security.protocol")) == Some("SASL_SSL")
                        && client.property(&format!("{prefix}ssl.truststore.type")) == Some("PEM")
                        && comes_from(client, &format!("{prefix}ssl.truststore.location"), "s", "ca.crt")
                        && client.property(&format!("{prefix}sasl.mechanism")) == Some("SCRAM-SHA-256")
                        && comes_from(client, &format!("{prefix}sasl.jaas.config"), "u", "clients")
                        && client.secret(&format!("{prefix}ssl.keystore.key")).is_none()
                })
        }),
        case(
            "listeners.*.tls.clientSecret",
            client(json!({ "tls": { "secret": "s", "clientAuth": "required", "clientSecret": "c" } })),
            |i| {
                of_all(i, |client, prefix| {
                    client.property(&format!("{prefix}security.protocol")) == Some("SSL")
                        && client.property(&format!("{prefix}ssl.keystore.type")) == Some("PEM")
                        && comes_from(client, &format!("{prefix}ssl.keystore.certificate.chain"), "c", "tls.crt")
                        && comes_from(client, &format!("{prefix}ssl.keystore.key"), "c", "tls.key")
                })
            },
        ),
        // The metrics reporter of 7.x is a separate client in the brokers.
        case("brokers report", client(json!({ "tls": { "secret": "s" } })), |i| {
            let reporter = "confluent.metrics.reporter.";
            let reports = i.property(&format!("{reporter}bootstrap.servers")).is_some();
            has_protocol(i, "SSL")
                && (i.property(&format!("{reporter}security.protocol")) == Some("SSL")) == reports
                && comes_from(i, &format!("{reporter}ssl.truststore.location"), "s", "ca.crt") == reports
        }),
        case("what a component says wins", client(json!({ "tls": { "secret": "s" } })), |i| {
            let connect = Instance::of(i.objects, "connect", None);
            connect.property("ssl.truststore.certificates") == Some("own")
                && connect.secret("ssl.truststore.location").is_none()
                && comes_from(&connect, "admin.ssl.truststore.location", "s", "ca.crt")
        })
        .top(json!({ "connect": { "config": { "ssl.truststore.certificates": "own" } } })),
    ];
    for key in ["plain", "scramSha256", "scramSha512"] {
        let set = client(json!({ "authentication": { key: { "secret": "u", "clients": "other" } } }));
        all.push(case(&format!("listeners.*.authentication.{key}.clients"), set, |i| {
            of_all(i, |client, prefix| {
                client.property(&format!("{prefix}security.protocol")) == Some("SASL_PLAINTEXT")
                    && comes_from(client, &format!("{prefix}sasl.jaas.config"), "u", "other")
            })
        }));
    }
    all
}

fn authorization() -> Vec<Case> {
    let listeners = json!({ "listeners": {
        "replication": { "tls": { "secret": "s", "clientAuth": "required" } },
        "internal": { "tls": { "secret": "s" }, "authentication": { "plain": { "secret": "u" } } },
    } });
    let own = |more: Value| json!({ "authorization": merged(&json!({ "superUsers": ["CN=b"] }), &more) });
    let all = vec![
        case("authorization.type", own(json!({ "type": "simple" })), |i| {
            i.property("authorizer.class.name").is_some_and(|class| class.ends_with("Authorizer"))
        }),
        case("authorization.superUsers", own(json!({})), |i| i.property("super.users") == Some("User:CN=b")),
        case("authorization.allowIfNoAcl", own(json!({ "allowIfNoAcl": true })), |i| {
            i.property("allow.everyone.if.no.acl.found") == Some("true")
        }),
    ];
    all.into_iter().map(|case| case.with(listeners.clone())).collect()
}

fn further() -> Vec<Case> {
    let mutual = json!({ "secret": "s", "clientAuth": "required", "nodeSubject": "CN=a.b", "reload": true });
    let oauth = json!({
        "issuer": "https://i", "audience": "a", "jwksUrl": "https://i/keys", "tokenUrl": "https://i/token", "principalClaim": "azp",
        "ca": { "secret": "idp", "key": "ca.pem" },
    });
    let balancer = json!({ "loadBalancer": { "host": "b{id}.example.com", "terminatesTls": true } });
    let per_component = |key: &str| {
        let logins = json!({ "authentication": { key: { "secret": "s", "perComponent": true } } });
        case("perComponent", merged(&own(logins), &json!({ "clientListener": "own" })), |i| {
            let connect = Instance::of(i.objects, "connect", None);
            comes_from(&connect, "producer.sasl.jaas.config", "s", "connect")
        })
    };
    vec![
        case("nodeSubject and reload", own(json!({ "tls": mutual })), |i| {
            i.property("listener.name.own.ssl.principal.mapping.rules") == Some(r"RULE:^CN=a\\.b$/cpgen-node/,DEFAULT")
                && i.property("listener.name.own.ssl.engine.factory.class") == Some("dev.cpgen.tls.ReloadingEngines")
                && i.mount("tls-agent")["mountPath"] == "/etc/cpgen/tls-agent"
        }),
        case("oauth", own(json!({ "tls": { "secret": "s" }, "authentication": { "oauth": oauth } })), |i| {
            let property = |name: &str| i.property(&format!("listener.name.own.{name}")).unwrap_or_default();
            let expected = ["expected.issuer", "expected.audience", "jwks.endpoint.url", "sub.claim.name"];
            expected.map(|name| property(&format!("sasl.oauthbearer.{name}")))
                == ["https://i", "a", "https://i/keys", "azp"]
                && property("oauthbearer.sasl.jaas.config").contains("/etc/cpgen/oauth/idp/ca.pem")
                && property("oauthbearer.sasl.jaas.config").contains("unsecuredLoginStringClaim_sub=")
                && i.env("KAFKA_OPTS")["value"].as_str().is_some_and(|all| all.ends_with("allowed.urls=https://i/keys"))
        }),
        refused("TLS twice", own(json!({ "tls": { "secret": "s" }, "expose": balancer })), "terminated-tls"),
        per_component("scramSha256"),
        per_component("scramSha512"),
        case("formatDisks", json!({ "formatDisks": false }), |i| {
            i.get("ConfigMap", "-live")["data"]["never-format"].is_string()
        })
        .top(json!({ "platform": { "metadata": "kraft" } })),
    ]
}

fn controllers() -> Vec<Case> {
    let tls = json!({
        "secret": "s", "ca": "root.pem", "clientAuth": "required", "clientSecret": "c", "reload": true, "nodeSubject": "CN=n",
    });
    let plain = json!({ "plain": { "secret": "s", "brokers": "nodes", "clients": "c" } });
    let dialled = |listener| merged(&own(listener), &json!({ "listener": "own" }));
    vec![
        case("a JKS", dialled(json!({ "tls": { "secret": "s", "password": { "secret": "p", "key": "k" } } })), |i| {
            let brokers = Instance::of(i.objects, "kafka", None);
            comes_from(i, "listener.name.own.ssl.key.password", "p", "k")
                && comes_from(&brokers, TRUST, "s", "truststore.jks")
        }),
        case("listeners.*.tls", dialled(json!({ "tls": tls })), |i| {
            let brokers = Instance::of(i.objects, "kafka", None);
            i.property("listeners") == Some("OWN://:9777,CONTROLLER://:9093")
                && brokers.property("controller.listener.names") == Some("OWN")
                && brokers.property("controller.quorum.voters").is_some_and(|voters| voters.ends_with(":9777"))
                && [i, &brokers]
                    .iter()
                    .all(|node| has_protocol(node, "SSL") && comes_from(node, TRUST, "s", "root.pem"))
        }),
        case("listeners.*.authentication.plain", dialled(json!({ "authentication": plain })), |i| {
            [i, &Instance::of(i.objects, "kafka", None)].iter().all(|node| {
                node.property("sasl.mechanism.controller.protocol") == Some("PLAIN")
                    && comes_from(node, "listener.name.own.plain.sasl.jaas.config", "s", "nodes")
            })
        }),
        refused("SCRAM", own(json!({ "authentication": { "scramSha512": {} } })), "scram-between-brokers"),
        refused("OAuth", own(json!({ "authentication": { "oauth": {} } })), "oauth-listener"),
        refused("expose", own(json!({ "expose": { "nodePort": {} } })), "controller-listener"),
    ]
}

fn control_center() -> Vec<Case> {
    const REST: &str = "confluent.controlcenter.rest";
    vec![
        case("tls", json!({ "tls": { "secret": "s", "password": { "secret": "p", "key": "k" } } }), |i| {
            i.property(&format!("{REST}.listeners")) == Some("https://0.0.0.0:9021")
                && comes_from(i, &format!("{REST}.ssl.keystore.password"), "p", "k")
        }),
        case("authentication", json!({ "authentication": { "secret": "s", "users": "people" } }), |i| {
            i.property(&format!("{REST}.authentication.method")) == Some("BASIC")
                && i.config("jaas.conf").contains("/s/people/")
        }),
        refused("clients", json!({ "authentication": { "secret": "s", "clients": "c" } }), "unknown-key"),
    ]
}
