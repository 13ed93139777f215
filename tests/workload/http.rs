//! Settings of HTTP interfaces: TLS, users and external access.

use serde_json::{Value, json};

use super::case::{Case, case, refused};
use crate::support::instance::Instance;
use crate::support::platform::merged;

/// The components whose HTTP interface can have TLS and users, each with the prefix of its `ssl.` properties.
const SECURED: [(&str, &str); 4] =
    [("schemaRegistry", ""), ("connect", "listeners.https."), ("restProxy", ""), ("ksql", "")];

pub fn secured() -> Vec<Case> {
    let prefix =
        |i: &Instance| SECURED.iter().find(|(key, _)| *key == i.component.key).map_or("", |(_, prefix)| prefix);
    let at = |secret: &str, key: &str| Some((secret.to_string(), key.to_string()));
    let tls = || json!({ "tls": { "secret": "s", "password": { "secret": "p", "key": "k" } } });
    let users = |more: Value| json!({ "authentication": merged(&json!({ "secret": "u" }), &more) });
    let file = |i: &Instance| {
        let jaas = i.config("jaas.conf");
        jaas.split("file=\"").nth(1).and_then(|rest| rest.split('"').next()).unwrap_or_default().to_string()
    };
    let all = vec![
        case("tls", tls(), move |i| {
            let own = |name: &str| i.secret(&format!("{}ssl.{name}", prefix(i)));
            let ready = &i.container()["readinessProbe"]["httpGet"];
            // Workers of Connect call each other without TLS, and so do their probes.
            let scheme = if i.component.key == "connect" { &Value::Null } else { &json!("HTTPS") };
            i.property("listeners").is_some_and(|all| all.starts_with("https://"))
                && own("keystore.location") == at("s", "keystore.jks")
                && own("truststore.location") == at("s", "truststore.jks")
                && own("keystore.password") == at("p", "k")
                && own("key.password") == at("p", "k")
                && ready["path"].is_string()
                && ready["scheme"] == *scheme
        }),
        case("authentication", users(json!({})), move |i| {
            let items = &i.volume("users")["secret"]["items"][0];
            let mounted = format!("/etc/cpgen/users/{}", items["path"].as_str().unwrap_or_default());
            i.volume("users")["secret"]["secretName"] == "u"
                && items["key"] == "users"
                && file(i) == mounted
                && (i.property("authentication.method") == Some("BASIC") || i.property("rest.extension.classes").is_some())
                // A probe has no password.
                && i.container()["readinessProbe"]["httpGet"]["path"].as_str().is_none_or(|path| path == "/healthcheck")
        }),
        case("authentication.users", users(json!({ "users": "other" })), move |i| {
            i.volume("users")["secret"]["items"][0]["key"] == "other" && file(i).ends_with("/u/other/users")
        }),
        refused("no Secret", json!({ "authentication": {} }), "bad-reference"),
    ];
    let clients = [
        case("Schema Registry has TLS", tls(), move |i| {
            trusts(i, "connect", "key.converter.schema.registry.")
                && trusts(i, "connect", "value.converter.schema.registry.")
                && trusts(i, "restProxy", "schema.registry.")
                && trusts(i, "ksql", "ksql.schema.registry.")
                && trusts(i, "controlCenter", "confluent.controlcenter.schema.registry.schema.registry.")
        })
        .on(&["schemaRegistry"]),
        case("Schema Registry has users", users(json!({ "clients": "other" })), |i| {
            let logs_in = |key: &str, prefix: &str| {
                let client = Instance::of(i.objects, key, None);
                client.property(&format!("{prefix}basic.auth.credentials.source")) == Some("USER_INFO")
                    && client.secret(&format!("{prefix}basic.auth.user.info")) == Some(("u".into(), "other".into()))
            };
            logs_in("connect", "key.converter.")
                && logs_in("connect", "value.converter.")
                && logs_in("restProxy", "schema.registry.")
                && logs_in("ksql", "ksql.schema.registry.")
                && logs_in("controlCenter", "confluent.controlcenter.schema.registry.")
        })
        .on(&["schemaRegistry"]),
        case("Connect has TLS", tls(), |i| {
            trusts(i, "ksql", "ksql.connect.") && trusts(i, "controlCenter", "confluent.controlcenter.connect.connect.")
        })
        .on(&["connect"])
        .main_only(),
        case("Connect has users", users(json!({ "clients": "other" })), |i| {
            let ksql = Instance::of(i.objects, "ksql", None);
            let items = &ksql.volume("connect-login")["secret"]["items"];
            ksql.property("ksql.connect.basic.auth.credentials.source") == Some("FILE") && items[0]["key"] == "other"
        })
        .on(&["connect"])
        .main_only(),
        case("ksqlDB has users", users(json!({ "clients": "other" })), |i| {
            i.objects.of_kind("Job").any(|job| job.to_string().contains("u/other"))
        })
        .with(json!({ "queries": { "inline": "CREATE STREAM b AS SELECT * FROM a;" } }))
        .on(&["ksql"])
        .main_only(),
        refused("REST Proxy has no clients", users(json!({ "clients": "other" })), "unknown-key").on(&["restProxy"]),
        case("ksqlDB has TLS", tls(), |i| trusts(i, "controlCenter", "confluent.controlcenter.ksql.ksql."))
            .on(&["ksql"])
            .main_only(),
    ];
    let all = all.into_iter().map(|case| case.on(&SECURED.map(|(key, _)| key)));
    all.chain(clients).collect()
}

/// True if a component trusts the CA in the Secret `s`.
fn trusts(i: &Instance, client: &str, prefix: &str) -> bool {
    let client = Instance::of(i.objects, client, None);
    client.secret(&format!("{prefix}ssl.truststore.location")) == Some(("s".into(), "truststore.jks".into()))
}

const HTTP: [&str; 5] = ["schemaRegistry", "connect", "restProxy", "ksql", "controlCenter"];

pub fn exposed() -> Vec<Case> {
    let external = |i: &Instance| i.get("Service", "-external").clone();
    let port = |i: &Instance| i.get("Service", "")["spec"]["ports"][0].clone();
    let shown = |name: &str, set: Value, found: fn(&Value, &Value) -> bool| {
        case(name, json!({ "expose": set }), move |i| {
            let service = external(i);
            service["spec"]["selector"] == i.workload()["spec"]["selector"]["matchLabels"]
                && service["spec"]["ports"].as_array().is_some_and(|ports| ports.len() == 1)
                && service["spec"]["ports"][0]["targetPort"] == port(i)["name"]
                && found(&service, &port(i))
        })
        .on(&HTTP)
    };
    let own = || json!({ "example.com/own": "a" });
    vec![
        shown("expose.nodePort", json!({ "nodePort": {} }), |service, inner| {
            let ports = &service["spec"]["ports"][0];
            service["spec"]["type"] == "NodePort" && ports["nodePort"].is_null() && ports["port"] == inner["port"]
        }),
        // `nodePort.port` has its own cases below, because the same port for all components would clash.
        shown("expose.nodePort.annotations", json!({ "nodePort": { "annotations": own() } }), |service, _| {
            service["metadata"]["annotations"]["example.com/own"] == "a"
        }),
        shown("expose.loadBalancer", json!({ "loadBalancer": {} }), |service, inner| {
            let spec = &service["spec"];
            spec["type"] == "LoadBalancer"
                && spec["ports"][0]["port"] == inner["port"]
                && spec.get("loadBalancerClass").is_none()
                && spec.get("loadBalancerSourceRanges").is_none()
        }),
        shown("expose.loadBalancer.port", json!({ "loadBalancer": { "port": 8443 } }), |service, _| {
            service["spec"]["ports"][0]["port"] == 8443
        }),
        shown("expose.loadBalancer.annotations", json!({ "loadBalancer": { "annotations": own() } }), |service, _| {
            service["metadata"]["annotations"]["example.com/own"] == "a"
        }),
        shown(
            "expose.loadBalancer.sourceRanges",
            json!({ "loadBalancer": { "sourceRanges": ["10.0.0.0/8"] } }),
            |service, _| service["spec"]["loadBalancerSourceRanges"] == json!(["10.0.0.0/8"]),
        ),
        shown("expose.loadBalancer.class", json!({ "loadBalancer": { "class": "own" } }), |service, _| {
            service["spec"]["loadBalancerClass"] == "own"
        }),
        // `host` appears only in `cpgen show endpoints`; see tests/model/sections/.
        shown("expose.loadBalancer.host", json!({ "loadBalancer": { "host": "own.example.com" } }), |service, _| {
            service["spec"]["type"] == "LoadBalancer"
        }),
        case("exposed ports are open to all", json!({ "expose": { "loadBalancer": {} } }), open_first_port)
            .on(&HTTP)
            .with(json!({ "networkPolicy": { "enabled": true } })),
        case("the port behind an Ingress is open to all", json!({ "expose": { "ingress": {} } }), open_first_port)
            .on(&HTTP)
            .with(json!({ "networkPolicy": { "enabled": true } })),
        refused("two ways in", json!({ "expose": { "nodePort": {}, "loadBalancer": {} } }), "two-exposures").on(&HTTP),
        refused("two others", json!({ "expose": { "nodePort": {}, "ingress": {} } }), "two-exposures").on(&HTTP),
        ingress("expose.ingress.host", json!({ "host": "own.example.com" }), |ingress| {
            ingress["spec"]["rules"][0]["host"] == "own.example.com"
                && ingress["spec"].get("tls").is_none()
                && ingress["spec"].get("ingressClassName").is_none()
        }),
        case("expose.ingress.path", json!({ "expose": { "ingress": { "path": "/own/" } } }), |i| {
            i.get("Ingress", "")["spec"]["rules"][0]["http"]["paths"][0]["path"] == "/own"
        })
        .on(&HTTP),
        refused("a pattern as path", json!({ "expose": { "ingress": { "path": "/a(.*)" } } }), "bad-format").on(&HTTP),
        ingress("an Ingress for any host", json!({}), |ingress| ingress["spec"]["rules"][0].get("host").is_none()),
        ingress("expose.ingress.class", json!({ "class": "own" }), |ingress| {
            ingress["spec"]["ingressClassName"] == "own"
        }),
        ingress("expose.ingress.annotations", json!({ "annotations": own() }), |ingress| {
            ingress["metadata"]["annotations"]["example.com/own"] == "a"
        }),
        ingress("expose.ingress.tls", json!({ "host": "own.example.com", "tls": {} }), |ingress| {
            ingress["spec"]["tls"] == json!([{ "hosts": ["own.example.com"] }])
        }),
        ingress("expose.ingress.tls.secret", json!({ "tls": { "secret": "own" } }), |ingress| {
            ingress["spec"]["tls"] == json!([{ "secretName": "own" }])
        }),
    ]
    .into_iter()
    .chain(HTTP.map(|component| {
        case("expose.nodePort.port", json!({ "expose": { "nodePort": { "port": 30777 } } }), move |i| {
            external(i)["spec"]["ports"][0]["nodePort"] == 30777
        })
        .on(&[component])
    }))
    .collect()
}

/// True if the NetworkPolicy opens the first port of the component to everybody.
fn open_first_port(i: &Instance) -> bool {
    let port = &i.container()["ports"][0]["containerPort"];
    let rules = i.get("NetworkPolicy", "")["spec"]["ingress"].as_array().cloned().unwrap_or_default();
    let for_all = rules.iter().filter(|rule| rule.get("from").is_none());
    for_all.flat_map(|rule| rule["ports"].as_array()).flatten().any(|open| open["port"] == *port)
}

/// Returns a case for an Ingress. It leads to the first port of the component's internal Service.
fn ingress(name: &str, set: Value, found: fn(&Value) -> bool) -> Case {
    case(name, json!({ "expose": { "ingress": set } }), move |i| {
        let ingress = i.get("Ingress", "");
        let path = &ingress["spec"]["rules"][0]["http"]["paths"][0];
        let service = i.get("Service", "");
        path["backend"]["service"]["name"] == service["metadata"]["name"]
            && path["backend"]["service"]["port"]["name"] == service["spec"]["ports"][0]["name"]
            && path["path"] == "/"
            && path["pathType"] == "Prefix"
            && i.get("Service", "-external").is_null()
            && found(ingress)
    })
    .on(&HTTP)
}
