//! User text never affects anything but its own value. It is refused, or it appears exactly where a harmless word would
//! appear, and everything else stays the same.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::{LazyLock, OnceLock};

use cpgen::terminal::report;
use kube_verdict::source::Findings;
use rayon::prelude::*;
use regex::Regex;
use serde_json::{Map, Value, json};

use crate::support::settings::{self, Field, Kind, NAME, merge, put};
use crate::support::sweep;
use crate::support::{corridor, entries};

/// The harmless word to compare with.
const WORD: &str = "qzword";

const HOSTILE: &[&str] = &[
    "",
    " ",
    "\n",
    "\t",
    "\tx",
    "\tx\ny",
    " x",
    "x ",
    "x\n",
    "x\n\n",
    "\nx",
    "x\ny",
    "x \ny",
    "x\n y",
    "x\r\ny\r",
    "a: b",
    "a:",
    ":",
    "a #b",
    "#a",
    "!a",
    "yes",
    "No",
    "off",
    "y",
    "true",
    "FALSE",
    "null",
    "~",
    "1",
    "-1",
    "1e3",
    "0777",
    "0x1F",
    "1_000",
    "12:30",
    "2001-01-01",
    ".inf",
    ".5",
    "-",
    "---",
    "--- x",
    "...",
    "x\n---\ny",
    "x\n---\napiVersion: v1\nkind: Secret\n",
    "<<",
    "=",
    "a=b",
    "a=b\nc=d",
    "a\\",
    "a\\\nb=c",
    "\\",
    "\\n",
    "\\u0041",
    "\\ua",
    ",",
    "a,b",
    "[",
    "]",
    "[a]",
    "{",
    "}",
    "{a: b}",
    "{id}",
    "{pod}",
    "{zone}",
    "{hostIP}",
    "{1+ordinal}",
    "{{ x }}",
    "{{ platform.name }}",
    "{% if x %}",
    "{% raw %}",
    "{# x #}",
    "- x",
    "? x",
    "%x",
    "@x",
    "`x`",
    "`reboot`",
    "|",
    ">",
    "|-\n  x",
    "!x",
    "!!int 1",
    "&x",
    "*x",
    "'",
    "''",
    "'x'",
    "\"",
    "\"x\"",
    "\"\n  injected: true\n  x: \"",
    "${x}",
    "$x",
    "$(x)",
    "$(reboot)",
    "; reboot",
    "x' ; reboot #",
    "é",
    "日本",
    "😀",
    "\u{85}",
    "a\u{85}b",
    "\u{2028}",
    "a\u{2029}b",
    "\u{feff}x",
    "\u{fffe}",
    "\u{ffff}",
    "\u{a0}",
    "\0",
    "a\0b",
    "\u{7}",
    "\u{7f}",
    "\u{9f}",
    "\u{1b}[31m",
    "\u{c}x",
    "\u{200b}",
    "\u{202e}x",
    "../../etc/passwd",
    "/",
    "x/y/z",
    "a b",
    "A",
    "_",
    "a.b",
    "a;b",
    "<a>&amp;",
];

/// Texts that YAML allows without quotes and that some readers take for another type.
const PLAIN: &[&str] = &[
    "yes",
    "No",
    "off",
    "y",
    "true",
    "FALSE",
    "1",
    "-1",
    "1e3",
    "0777",
    "0x1F",
    "0b1",
    "1_000",
    "12:30",
    "2001-01-01",
    ".inf",
    ".5",
    "+1",
    "1.0",
    "9007199254740993",
    "18446744073709551616",
    "007",
    "a=b",
    "a/b",
    "$(x)",
    "@x",
];

fn long() -> Vec<String> {
    vec!["x".repeat(5000), "é\n".repeat(900), "a b ".repeat(700), "\"".repeat(400)]
}

/// Fields whose text does not appear in the manifests, with the reason.
const NOT_RENDERED: &[(&str, &str)] = &[
    ("expose.loadBalancer.host", "for `show endpoints` alone"),
    ("queries.file", "names a file"),
    ("patches.0.target.kind", "chooses objects"),
    ("patches.0.target.name", "chooses objects"),
    ("patches.0.target.component", "chooses objects"),
    ("kafka.interBrokerListener", "chooses a listener"),
    ("kafka.clientListener", "chooses a listener"),
    ("binding.listener", "chooses a listener"),
    ("binding.alsoAdmit.0", "chooses a listener"),
    ("kraft.listener", "chooses a listener"),
    ("kraft.listeners.qzname.tls.clientSecret", "no component dials controllers"),
    ("controlCenter.authentication.clients", "no component is a client of Control Center"),
    ("tls.nodeSubject", "checked by its own form"),
    ("oauth.jwksUrl", "checked by its own form"),
    ("oauth.tokenUrl", "for `show client` alone"),
    ("security.alsoTrust.qzname", "chooses a Secret"),
    ("earlierIssuers.qzname", "chooses a generation"),
    ("earlierIssuers.qzname.name", "rendered as security.issuer is"),
    ("earlierIssuers.qzname.kind", "rendered as security.issuer is"),
    ("earlierIssuers.qzname.group", "rendered as security.issuer is"),
    ("custom.jars.mountPath", "the jars have their own place"),
    ("extra.qzname", "for the user's own templates"),
    ("topics.qzname", "checked as Kafka does"),
    ("topics.qzname.config.qzname", "checked as Kafka does"),
    ("groups.qzname.config.qzname", "checked as Kafka does"),
    ("bootstrapIP", "checked by its own form"),
    ("loadBalancerIP", "checked by its own form"),
    ("username", "escaped for a JAAS line"),
    ("acls.0.host", "checked by its own form"),
    ("producerByteRate", "checked by its own form"),
    ("consumerByteRate", "checked by its own form"),
    ("kafka.rebalance.schedule", "checked by its own form"),
    ("kafka.rebalance.throttle", "checked by its own form"),
    ("provisioning.schedule", "checked by its own form"),
    ("provisioning.moveThrottle", "checked by its own form"),
    ("connectors.qzname.connect", "chooses a Connect cluster"),
    ("mirrors.qzname.connect", "chooses a Connect cluster"),
    ("mirrors.qzname", "checked by its own form"),
    ("schemas.qzname.file", "names a file"),
    ("teams.qzname", "checked by its own form"),
    ("teams.qzname.owns.0", "checked as Kafka does"),
    ("monitoring.alerts.disabled.0", "chooses an alert"),
    ("monitoring.alerts.thresholds.qzname", "chooses an alert"),
    ("kafka.brokers.qzname", "chooses a broker"),
    ("naming.overrides.qzname", "chooses a component"),
    ("kafka.brokers.qzname.advertise.qzname", "chooses a listener"),
    ("connect.clusters.qzname.authentication.clients", "other components use the main cluster"),
    ("restProxy.authentication.clients", "no component is a client of REST Proxy"),
    ("kafka.listeners.qzname.tls.clientSecret", "the platform's components use another listener"),
    ("authentication.plain.clients", "the platform's components use another listener"),
    ("qzname.authentication.scramSha256.secret", "the platform's components use another listener"),
    ("qzname.authentication.scramSha256.clients", "the platform's components use another listener"),
    ("qzname.authentication.scramSha512.secret", "the platform's components use another listener"),
    ("qzname.authentication.scramSha512.clients", "the platform's components use another listener"),
    ("platform.version", "checked by its own form"),
    ("kubernetes.version", "checked by its own form"),
    ("version", "checked by its own form"),
    ("heap", "checked by its own form"),
    ("size", "checked by its own form"),
    ("limits.qzname", "checked by its own form"),
    ("requests.qzname", "checked by its own form"),
    ("kraft.clusterId", "checked by its own form"),
    ("qzname.checksum", "checked by its own form"),
    ("qzname.maven", "checked by its own form"),
    ("qzname.addTo", "chooses a plugin"),
    ("extraObjects.0", "tests/render/extras.rs has it"),
    ("extraRules.qzname", "only names the rules"),
    ("extraRules.qzname.objectNames.0", "tests/render/extras.rs has it"),
    ("extraRules.qzname.rules.0", "tests/render/extras.rs has it"),
    ("gitops.runner.image", "checked by its own form"),
    ("accept.qzname", "for `cpgen diff` and `cpgen apply` alone"),
];

fn is_rendered(field: &Field) -> bool {
    let path = field.dotted();
    let ends = |end: &str| path == end || path.ends_with(&format!(".{end}"));
    // The version of the next-generation Control Center is an image tag.
    let excepted = path == "controlCenter.nextGeneration.version";
    // The keys of `limits` and `requests` are names of resources; their values are quantities.
    let is_key = field.kind == Kind::Key && (ends("limits.qzname") || ends("requests.qzname"));
    // Controllers refuse these.
    if path.starts_with("kraft.listeners.") && [".expose.", ".scram", ".oauth."].iter().any(|part| path.contains(part))
    {
        return false;
    }
    // The key is `kafka` or `kraft` here, so tests/model/security.rs tries them.
    if path.starts_with("naming.keep.") {
        return false;
    }
    // Only the fields that Kubernetes defines may stand in a security context.
    if field.kind == Kind::Key && path.ends_with("SecurityContext.qzname") {
        return false;
    }
    excepted || is_key || !NOT_RENDERED.iter().any(|(end, _)| ends(end))
}

/// Returns a platform in which the field has an effect, and as little else as possible.
fn around(field: &Field) -> Value {
    let path = field.dotted();
    let off = |keys: &[&str]| Value::Object(keys.iter().map(|k| (k.to_string(), json!({"enabled": false}))).collect());
    let clients = ["schemaRegistry", "connect", "restProxy", "ksql"];
    let section = match path.split('.').next().expect("a path has steps") {
        "images" | "name" | "namespace" | "kubernetes" | "platform" | "defaults" => "restProxy",
        "patches" | "naming" | "monitoring" | "security" => "restProxy",
        "external" if path.contains("zookeeper") || path.contains("kraft") => "kafka",
        "external" if path.contains(".connect") => "ksql",
        "external" if path.contains(".ksql") => "controlCenter",
        "external" => "restProxy",
        "connectors" | "mirrors" => "connect",
        "schemas" => "schemaRegistry",
        section => section,
    };
    let mut value = off(&clients.iter().copied().filter(|key| *key != section).collect::<Vec<_>>());
    let elsewhere = json!({
        "kafka": {"enabled": false}, "kraft": {"enabled": false}, "external": {"kafka": {"bootstrap": "k:9092"}},
    });
    match section {
        "zookeeper" => merge(&mut value, &json!({"platform": {"version": "7.9.2"}})),
        "kraft" => merge(&mut value, &json!({"platform": {"metadata": "kraft"}})),
        "kafka" => {}
        "connect" => merge(&mut value, &json!({"connect": {"groupId": "g"}})),
        "ksql" => merge(&mut value, &json!({"ksql": {"serviceId": "s"}})),
        "provisioning" => merge(&mut value, &json!({"topics": {"x": {}}})),
        "controlCenter" => {
            merge(&mut value, &json!({"platform": {"edition": "enterprise"}, "controlCenter": {"enabled": true}}))
        }
        _ => {}
    }
    if !["zookeeper", "kraft", "kafka"].contains(&section) {
        merge(&mut value, &elsewhere);
    }
    if path.starts_with("monitoring.") {
        merge(&mut value, &json!({"monitoring": {"enabled": true, "lag": {"enabled": true}}}));
    }
    let contains = |part: &str| path.contains(part);
    let at = |value: &mut Value, steps: &[&str], leaf: Value| {
        put(value, &steps.iter().map(|step| step.to_string()).collect::<Vec<_>>(), leaf)
    };
    let parent = |steps: usize| -> Vec<&str> {
        field.path[..field.path.len().saturating_sub(steps)].iter().map(String::as_str).collect()
    };
    if contains("external.zookeeper") {
        merge(&mut value, &json!({"platform": {"version": "7.9.2"}, "zookeeper": {"enabled": false}}));
    }
    if contains("external.kraft") {
        merge(&mut value, &json!({"kraft": {"enabled": false, "clusterId": "AAAAAAAAAAAAAAAAAAAAAA"}}));
    }
    if contains("clusterDomain") {
        merge(&mut value, &json!({"namespace": "ns", "kafka": {"enabled": true}, "kraft": {"enabled": true}}));
    }
    if contains("naming.") {
        merge(&mut value, &json!({"naming": {"style": "cp-helm-charts"}}));
    }
    if contains("license") {
        merge(&mut value, &json!({"platform": {"edition": "enterprise", "license": {"secret": "x", "key": "x"}}}));
    }
    if path.starts_with("connectors.") {
        merge(&mut value, &json!({"connectors": {NAME: {"config": {"connector.class": "x"}}}}));
    }
    if contains("connectors.qzname.offsets.") {
        let set = json!([{"partition": {"a": 1}, "offset": {"a": 1}}]);
        at(&mut value, &["connectors", NAME, "offsets"], json!({"id": "x", "set": set}));
    }
    if path.starts_with("mirrors.") {
        merge(&mut value, &json!({"mirrors": {NAME: {"source": {"bootstrap": "old:9092"}}}}));
    }
    if path.starts_with("schemas.") {
        merge(&mut value, &json!({"schemas": {NAME: {"file": "x.json"}}}));
    }
    if contains("schemas.qzname.references.0") {
        at(&mut value, &["schemas", NAME, "references", "0"], json!({"name": "x", "subject": "x"}));
    }
    if contains("configFromSecrets.qzname.") {
        at(&mut value, &parent(1), json!({"secret": "x", "key": "x"}));
    }
    if contains(".tls.") && !contains("expose") {
        let below = field.path.iter().rev().take_while(|step| *step != "tls").count();
        let tls = match section {
            "kafka" | "kraft" if !contains(".password.") => json!({"secret": "x", "clientAuth": "required"}),
            _ if contains("external") || contains("mirrors") => json!({"secret": "x"}),
            _ => json!({"secret": "x", "password": {"secret": "x", "key": "x"}}),
        };
        at(&mut value, &parent(below), tls);
    }
    if contains(".truststore.") || contains(".login.") && contains("external") {
        at(&mut value, &parent(2), json!({"url": "https://x"}));
        at(&mut value, &parent(1), json!({"secret": "x", "key": "x"}));
    }
    if let Some(index) = field.path.iter().position(|step| step == "plugins" || step == "extensions") {
        let plugin = match field.path.get(index + 2).map(String::as_str) {
            Some("image" | "path") => json!({"image": "x:1"}),
            Some("repository") => json!({"maven": "x:x:1", "checksum": checksum()}),
            Some("login") => json!({"url": "https://x", "checksum": checksum(), "login": {"secret": "x", "key": "x"}}),
            _ => json!({"url": "https://x", "checksum": checksum()}),
        };
        at(&mut value, &parent(field.path.len() - index - 2), plugin);
    }
    if contains("users.qzname.binding.") {
        let listeners = json!({"apps": {"authentication": {"scramSha512": {}}}});
        let kafka = json!({"enabled": true, "listeners": listeners, "networkPolicy": {"enabled": true}});
        let user = json!({"authentication": {"scramSha512": {"secret": "x", "key": "x"}}});
        value = json!({"namespace": "x", "kafka": kafka, "users": {NAME: user}});
        merge(&mut value, &off(&clients));
    }
    if contains("users.qzname.acls.0") {
        at(&mut value, &["users", NAME, "acls", "0", "operations"], json!(["All"]));
    }
    if contains("kafka.pools.qzname.") {
        at(&mut value, &["kafka", "pools", NAME, "nodeIds", "first"], json!(100));
    }
    if contains("kafka.rebalance.") {
        at(&mut value, &["kafka", "rebalance", "enabled"], json!(true));
    }
    if contains("kafka.authorization") {
        let listeners = json!({
            "replication": {"tls": {"secret": "x", "clientAuth": "required"}},
            "internal": {"tls": {"secret": "x"}, "authentication": {"plain": {"secret": "x"}}},
        });
        merge(&mut value, &json!({"kafka": {"listeners": listeners}}));
    }
    if contains("networkPolicy.from") {
        at(&mut value, &[&parent(2)[..], &["enabled"]].concat(), json!(true));
    }
    match path.as_str() {
        "schemaRegistry.authentication.clients" => merge(&mut value, &json!({"restProxy": {"enabled": true}})),
        "ksql.authentication.clients" | "ksql.clusters.qzname.authentication.clients" => {
            at(&mut value, &[&parent(2)[..], &["queries"]].concat(), json!({"inline": "DROP STREAM a;"}));
        }
        "connect.authentication.clients" => {
            merge(&mut value, &json!({"ksql": {"enabled": true, "serviceId": "s"}}));
        }
        _ => {}
    }
    if let Some(index) = field.path.iter().position(|step| step == "oauth") {
        let oauth = json!({"issuer": "x", "audience": "x", "jwksUrl": "https://x", "ca": {"secret": "x", "key": "x"}});
        at(&mut value, &parent(field.path.len() - index - 1), oauth);
    } else if contains(".custom.") {
        let mut custom =
            json!({"mechanism": "x", if path.ends_with("custom.secret") { "secret" } else { "loginModule" }: "x"});
        if path.ends_with("tokenUrl") {
            custom["mechanism"] = "OAUTHBEARER".into();
        }
        if path.ends_with("jars.subPath") {
            custom["jars"] = json!({"persistentVolumeClaim": {"claimName": "x"}});
        }
        at(&mut value, &parent(field.path.iter().rev().take_while(|step| *step != "custom").count()), custom);
    } else if contains(".authentication.") {
        at(&mut value, &parent(1), json!({"secret": "x"}));
    }
    if path.ends_with(".passwordKey") {
        for key in ["username", "secret"] {
            at(&mut value, &[&parent(1)[..], &[key]].concat(), json!("x"));
        }
    }
    if path.ends_with("configMap.key") {
        at(&mut value, &[&parent(1)[..], &["name"]].concat(), json!("x"));
    }
    if contains("queries") {
        at(
            &mut value,
            &[
                &parent(field.path.len() - field.path.iter().position(|s| s == "queries").expect("queries"))[..],
                &["mode"],
            ]
            .concat(),
            json!("headless"),
        );
    }
    if let Some(index) = field.path.iter().position(|step| step == "volumes") {
        let volume: Vec<&str> = field.path[..index + 2].iter().map(String::as_str).collect();
        let own = field.path.get(index + 2).map(String::as_str);
        if matches!(own, Some("mountPath" | "subPath") | None) {
            at(&mut value, &[&volume[..], &["emptyDir"]].concat(), json!({}));
        }
        if own == Some("subPath") {
            at(&mut value, &[&volume[..], &["mountPath"]].concat(), json!("/mnt/x"));
        }
    }
    if contains("kafka.listeners.qzname.") {
        at(&mut value, &["kafka", "listeners", NAME, "port"], json!(9199));
        if path.ends_with("loadBalancer.host") {
            // With several brokers each one would need its own host.
            at(&mut value, &["kafka", "replicas"], json!(1));
        } else if contains("loadBalancer") {
            at(&mut value, &["kafka", "listeners", NAME, "expose", "loadBalancer", "host"], json!("b{id}.example.com"));
        }
        if path.ends_with("loadBalancer.bootstrap") {
            at(&mut value, &[&parent(1)[..], &["annotations"]].concat(), json!({"dns": "{host}"}));
        }
        if let Some(way) =
            ["ingress", "route", "tlsRoute", "clusterIP"].into_iter().find(|way| contains(&format!("expose.{way}.")))
        {
            let mut own = json!({"host": "b{id}.example.com"});
            if way == "tlsRoute" {
                own["gateway"] = json!({"name": "x"});
            }
            if path.ends_with("clusterIP.bootstrap") {
                own["annotations"] = json!({"dns": "{host}"});
            }
            let listener = json!({"port": 9199, "tls": {"secret": "x"}, "expose": {way: own}});
            at(&mut value, &["kafka", "listeners", NAME], listener);
            at(&mut value, &["kafka", "replicas"], json!(if path.ends_with(".host") { 1 } else { 3 }));
        }
    }
    if contains("kraft.listeners.qzname.") {
        at(&mut value, &["kraft", "listeners", NAME, "port"], json!(9199));
    }
    if path.starts_with("security.") {
        merge(&mut value, &json!({"security": {"issuer": {"name": "x"}}, "restProxy": {"tls": {}}}));
    }
    if contains("exporter") {
        at(&mut value, &[section, "exporter", "enabled"], json!(true));
    }
    if contains("clusters.qzname.") {
        let index = field.path.iter().position(|step| step == "clusters").expect("clusters");
        let cluster: Vec<&str> = field.path[..index + 2].iter().map(String::as_str).collect();
        let key = if section == "connect" { "groupId" } else { "serviceId" };
        at(&mut value, &[&cluster[..], &[key]].concat(), json!("other"));
    }
    if contains("patches.0") {
        at(&mut value, &["patches", "0", "target"], json!({"kind": "ConfigMap", "name": "cp-rest-proxy-config"}));
    }
    value
}

/// Returns the path of the field, with valid names where keys cannot be chosen freely.
fn path_of(field: &Field) -> Vec<String> {
    let mut path = field.path.clone();
    for index in 1..path.len() {
        if path[index] == NAME && path[index - 1] == "brokers" {
            path[index] = "1".into();
        }
        if path[index] == NAME && path[index - 1] == "overrides" {
            path[index] = "rest-proxy".into();
        }
        if path[index] == NAME && path[index - 1] == "advertise" {
            path[index] = "internal".into();
        }
    }
    path
}

/// The texts in which a field accepts the word. Most fields accept the word itself.
const SHAPES: &[&str] =
    &["qzword", "qzword:9092", "http://qzword", "99@qzword:9092", "/qzword", "qzword.example.com", "-Dqzword"];

/// Returns the values file with `shape` at the field. If the field is a key, its value is a valid sample.
fn document(field: &Field, shape: &str) -> String {
    let mut value = around(field);
    let mut path = path_of(field);
    match field.kind {
        Kind::Text => put(&mut value, &path, json!(shape)),
        Kind::Key => {
            let map = path[path.len() - 2].clone();
            *path.last_mut().expect("a key") = shape.into();
            put(&mut value, &path, sample(&map, &path));
        }
        Kind::Free if path.ends_with(&["merge".into()]) => put(
            &mut value,
            &path,
            json!({"metadata": {"annotations": {"qz": shape, shape: "qz"}}, "data": {"qz": shape}}),
        ),
        Kind::Free if path.ends_with(&["json".into()]) => put(
            &mut value,
            &path,
            json!([{"op": "add", "path": "/metadata/annotations", "value": {"qz": shape, shape: "qz"}}]),
        ),
        Kind::Free => {
            let (step, content) = kubernetes_own(&path, shape);
            *path.last_mut().expect("a field") = step;
            put(&mut value, &path, content);
        }
        _ => unreachable!("only texts are hostile"),
    }
    encoded(&value)
}

/// Returns content full of `text` for a field whose type Kubernetes defines: the last step of the path, and its value.
fn kubernetes_own(path: &[String], text: &str) -> (String, Value) {
    let end = path[path.len() - 1].as_str();
    let content = match (path[path.len() - 2].as_str(), end) {
        ("podSecurityContext" | "containerSecurityContext", _) => {
            return ("seLinuxOptions".into(), json!({"level": text, "user": text}));
        }
        ("sidecars" | "initContainers", _) => {
            json!({"image": text, "args": [text], "env": [{"name": "A", "value": text}]})
        }
        ("partition" | "offset", _) => json!(text),
        ("from", _) => json!({"podSelector": {"matchLabels": {text: text, "qz": text}}}),
        ("tolerations", _) => json!({"key": text, "value": text}),
        ("envFrom", _) => json!({"prefix": text, "configMapRef": {"name": text}}),
        (_, "affinity") => json!({"podAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": [
            {"topologyKey": text, "labelSelector": {"matchLabels": {text: text, "qz": text}}},
        ]}}),
        (_, "handler") => {
            json!({"httpGet": {"port": text, "path": text, "httpHeaders": [{"name": text, "value": text}]}})
        }
        (_, "valueFrom") => json!({"configMapKeyRef": {"name": text, "key": text}}),
        (_, "secret") => json!({"secretName": text, "items": [{"key": text, "path": text}]}),
        (_, "configMap") => json!({"name": text, "items": [{"key": text, "path": text}]}),
        (_, "emptyDir") => json!({"medium": text}),
        (_, "persistentVolumeClaim") => json!({"claimName": text}),
        (_, "projected") => json!({"sources": [{"secret": {"name": text}}]}),
        (_, "csi") => json!({"driver": text, "volumeAttributes": {text: text, "qz": text}}),
        (_, "ephemeral") => json!({"volumeClaimTemplate": {
            "metadata": {"annotations": {text: text, "qz": text}},
            "spec": {"storageClassName": text, "accessModes": [text], "resources": {"requests": {"storage": "1Gi"}}},
        }}),
        (_, "image") => json!({"reference": text}),
        (_, "nfs") => json!({"server": text, "path": text}),
        (_, "hostPath") => json!({"path": text}),
        // The rules of the exporter.
        (_, "rules") => json!({"qz": text, "list": [text, {text: text}], text: "qz"}),
        // An unknown field is refused later, so a missing row here is noticed.
        (_, other) => json!({"unknown": other}),
    };
    (end.into(), content)
}

fn checksum() -> String {
    format!("sha256:{}", "0".repeat(64))
}

/// Returns a valid value for an entry of `map`.
fn sample(map: &str, path: &[String]) -> Value {
    match map {
        "env" => json!({"value": "x"}),
        "volumes" => json!({"emptyDir": {}, "mountPath": "/mnt/x"}),
        "sidecars" | "initContainers" => json!({"image": "x"}),
        "listeners" => json!({"port": 9199}),
        "plugins" | "extensions" => json!({"url": "https://x", "checksum": checksum()}),
        "storage" => json!({"size": "1Gi"}),
        "pools" => json!({"nodeIds": {"first": 100}}),
        "clusters" if path[0] == "connect" => json!({"groupId": "other"}),
        "clusters" => json!({"serviceId": "other"}),
        "configFromSecrets" => json!({"secret": "x", "key": "x"}),
        "users" => json!({"quotas": {}}),
        "clientQuotas" | "groups" => json!({}),
        "mirrors" => json!({"source": {"bootstrap": "old:9092"}}),
        "connectors" => json!({"config": {"connector.class": "x"}}),
        "schemas" => json!({"state": "absent"}),
        "brokers" => json!({"config": {"a": "b"}}),
        "advertise" => json!({"host": "x"}),
        "loggers" => json!("DEBUG"),
        "requests" | "limits" => json!("1"),
        _ => json!("x"),
    }
}

/// Returns ASCII JSON, except for characters that need a surrogate pair. YAML reads it the same.
fn encoded(value: &Value) -> String {
    let mut out = String::new();
    for character in value.to_string().chars() {
        match character {
            ' '..='~' | '\u{10000}'.. => out.push(character),
            other => out.push_str(&format!("\\u{:04x}", other as u32)),
        }
    }
    out
}

/// Returns an object, with the text files of a ConfigMap parsed as the processes parse them.
fn meant(object: &Value) -> Value {
    let mut value = object.clone();
    if let Some(annotations) = value.pointer_mut("/spec/template/metadata/annotations").and_then(Value::as_object_mut) {
        annotations.remove("cpgen.dev/config-checksum");
    }
    if let Some(annotations) = value.pointer_mut("/metadata/annotations").and_then(Value::as_object_mut) {
        annotations.remove("cpgen.dev/size");
    }
    if let Some(files) = value.get_mut("data").and_then(Value::as_object_mut) {
        files.shift_remove("checksum");
    }
    // `${x}` gets an annotation, so that it stays text under Flux too.
    let annotations = value["metadata"].as_object_mut().and_then(|metadata| metadata.shift_remove("annotations"));
    let mut annotations = annotations.and_then(|all| all.as_object().cloned()).unwrap_or_default();
    annotations.shift_remove("kustomize.toolkit.fluxcd.io/substitute");
    value["metadata"]["annotations"] = annotations.into();
    // The name of a Job ends with a checksum too.
    if value["kind"] == "Job" {
        value["metadata"]["name"] = Value::Null;
    }
    for job in ["/spec", "/spec/jobTemplate/spec"] {
        if let Some(Value::Array(env)) = value.pointer_mut(&format!("{job}/template/spec/containers/0/env")) {
            env.retain(|variable| variable["name"] != "CPGEN_REVISION");
        }
    }
    if value["kind"] == "ConfigMap"
        && let Some(data) = value.get_mut("data").and_then(Value::as_object_mut)
    {
        for (name, content) in data {
            let Some(text) = content.as_str() else { continue };
            *content = match name.as_str() {
                name if name.ends_with(".json") => {
                    let mut state: Value = serde_json::from_str(text).expect("the program reads it");
                    // Checksums.
                    state["state"] = Value::Null;
                    for scope in state["scopes"].as_object_mut().into_iter().flat_map(Map::values_mut) {
                        scope["state"] = Value::Null;
                    }
                    json!({"json": state})
                }
                name if name.ends_with(".properties") => json!({"entries": entries(text)}),
                "brokers" | "quorum" => json!({"lines": text.lines().collect::<Vec<_>>()}),
                // The carried values leave out defaults and what looks like a secret, so only their form is known.
                "values.yaml" => json!(cpgen::values::parse(&kube_verdict::source::Source::new(name, text)).is_ok()),
                // Each line is the name of a setting, and its checksum.
                "staged-settings.v1" => {
                    text.lines().map(|line| (line.rsplit_once('=').expect("a checksum").0, true)).collect()
                }
                "exporter.yaml" => json!({"yaml": serde_yaml::from_str::<Value>(text).expect("the exporter reads it")}),
                _ => continue,
            };
        }
    }
    value
}

/// Returns `value` with `word` in place of [`WORD`] in every key and text. Names of listeners are in upper case in
/// Kafka.
fn with_word(value: &Value, word: &str) -> Value {
    // `str::replace` is compiled with the tests, unoptimized, and most texts are long scripts without the word.
    static ANY_CASE: LazyLock<Regex> = LazyLock::new(|| Regex::new(&format!("(?i){WORD}")).expect("a pattern"));
    let swap = |text: &str| match ANY_CASE.is_match(text) {
        true => text.replace(WORD, word).replace(&WORD.to_uppercase(), &word.to_uppercase()),
        false => text.to_owned(),
    };
    match value {
        Value::String(text) => swap(text).into(),
        Value::Array(list) => list.iter().map(|item| with_word(item, word)).collect(),
        Value::Object(map) => {
            Value::Object(map.iter().map(|(key, inner)| (swap(key), with_word(inner, word))).collect::<Map<_, _>>())
        }
        other => other.clone(),
    }
}

/// The result of one text in one field.
enum Fate {
    Refused,
    /// The text was accepted: the YAML stream of the objects that contain it, and these objects.
    Kept(String, Vec<Value>),
    /// The text had an effect that a harmless word does not have.
    Harmed(String),
}

/// Compares one run with the run with the harmless word.
fn fate(field: &Field, harmless: &[Model], text: &str, word: &str) -> Fate {
    let checked = match corridor::rendered(text) {
        Err(findings) => {
            judge_findings(field, word, findings);
            return Fate::Refused;
        }
        Ok(checked) => checked,
    };
    let harmed = |difference: String| Fate::Harmed(format!("{} = {word:?}: {difference}", field.dotted()));
    if checked.objects().len() != harmless.len() {
        return harmed(format!("{} objects and not {}", checked.objects().len(), harmless.len()));
    }
    let mut touched = Vec::new();
    for (n, (found, model)) in checked.objects().iter().zip(harmless).enumerate() {
        if !model.has_word && found.value == model.object {
            continue;
        }
        let expected = with_word(&model.meant, word);
        if let Some(difference) =
            difference(&format!(".{n}"), &in_order(meant(&found.value)), &in_order(expected.clone()))
        {
            return harmed(difference);
        }
        touched.extend((expected != model.meant).then_some(n));
    }
    let values: Vec<Value> = touched.iter().map(|n| checked.objects()[*n].value.clone()).collect();
    let ids: BTreeSet<String> = touched.iter().map(|n| checked.objects()[*n].id()).collect();
    Fate::Kept(corridor::stream(&checked.only(|object| ids.contains(&object.id()))), values)
}

/// Sorts the lists that are sets. cpgen sorts them too, so another word has another place in them.
fn in_order(mut object: Value) -> Value {
    let sort = |list: Option<&mut Value>| {
        list.and_then(Value::as_array_mut).into_iter().for_each(|list| list.sort_by_cached_key(Value::to_string))
    };
    sort(object.pointer_mut("/spec/dnsNames"));
    let volumes = object.pointer_mut("/spec/template/spec/volumes").and_then(Value::as_array_mut);
    volumes.into_iter().flatten().for_each(|volume| sort(volume.pointer_mut("/projected/sources")));
    object
}

/// Returns the first difference between two values.
fn difference(path: &str, found: &Value, expected: &Value) -> Option<String> {
    match (found, expected) {
        (a, b) if a == b => None,
        (Value::Object(a), Value::Object(b)) if a.keys().eq(b.keys()) => {
            a.iter().zip(b.values()).find_map(|((key, a), b)| difference(&format!("{path}.{key}"), a, b))
        }
        (Value::Array(a), Value::Array(b)) if a.len() == b.len() => {
            a.iter().zip(b).enumerate().find_map(|(n, (a, b))| difference(&format!("{path}.{n}"), a, b))
        }
        (a, b) => {
            let short = |value: &Value| value.to_string().chars().take(200).collect::<String>();
            Some(format!("at {path} is {} and not {}", short(a), short(b)))
        }
    }
}

/// True for words with a documented special meaning in their field.
fn is_meant(path: &str, word: &str) -> bool {
    let ends = |list: &[&str]| list.iter().any(|end| path == *end || path.ends_with(&format!(".{end}")));
    // As in Helm, an empty name counts as absent, long names are cut and dashes at the end are removed.
    if path.starts_with("naming.overrides.") && (word.is_empty() || word == "-" || word.len() > 63) {
        return true;
    }
    // A whole file, which Log4j reads in its own way.
    if path.ends_with("logging.log4j") {
        return true;
    }
    match word {
        "" => ends(&[
            "loadBalancer.bootstrap",
            "ingress.bootstrap",
            "route.bootstrap",
            "tlsRoute.bootstrap",
            "clusterIP.bootstrap",
            "repository",
            "tag",
            "digest",
            "images.registry",
            "serviceAccount.name",
            "mountPath",
            "subPath",
            "host",
            "custom.callbackHandler",
            "tls.ca",
            "tls.secret",
            "tls.clientSecret",
            "rack",
        ]),
        "-" => ends(&["class"]),
        " x" | "x " => path.starts_with("external.") || path.ends_with("source.bootstrap"),
        // The connection string may have several servers with ports, and a root path.
        _ if path == "external.zookeeper.connect" && word.contains(['/', ',', ':']) => true,
        "/" => path == "images.registry",
        // `{id}` stands for the number of a broker.
        _ => path.contains("listeners.qzname.expose") && word.contains("{id}"),
    }
}

/// Checks that a refusal is readable: every finding has a fix, and the report has no overlong lines and no control
/// characters.
fn judge_findings(field: &Field, word: &str, findings: Findings) {
    let context = format!("{} = {:?}", field.dotted(), word.chars().take(40).collect::<String>());
    assert!(findings.has_errors(), "{context}");
    let findings = findings.sorted();
    for finding in &findings {
        assert!(!finding.fix.is_empty(), "{context}: {}", finding.sentence);
        // An error in rendered YAML would mean that cpgen itself wrote it wrongly.
        let is_ours = finding.rule.starts_with("yaml-") || finding.rule == "template";
        assert!(!is_ours, "{context}: {}", finding.sentence);
    }
    let shown = report(&findings, false);
    assert!(!shown.contains(|c: char| c.is_control() && c != '\n'), "{context}: {shown:?}");
    let longest = shown.lines().map(|line| line.chars().count()).max().unwrap_or_default();
    assert!(longest < 1200, "{context}: a line of {longest} characters");
}

/// An object of the run with the harmless word.
struct Model {
    object: Value,
    meant: Value,
    has_word: bool,
}

type Harmless = (&'static str, Vec<Model>);

/// Returns the accepted text with the harmless word for this field, and the result.
fn harmless(field: &Field) -> Option<&'static Harmless> {
    static KNOWN: OnceLock<BTreeMap<String, Option<Harmless>>> = OnceLock::new();
    let id = |field: &Field| format!("{} {:?}", field.dotted(), field.kind);
    let all = || texts().par_iter().map(|field| (id(field), harmless_of(field))).collect();
    KNOWN.get_or_init(all)[&id(field)].as_ref()
}

fn harmless_of(field: &Field) -> Option<Harmless> {
    SHAPES.iter().find_map(|shape| {
        let checked = corridor::rendered(&document(field, shape)).ok()?;
        let model = |object: &Value| {
            let meant = meant(object);
            Model { object: object.clone(), has_word: with_word(&meant, "other") != meant, meant }
        };
        let objects: Vec<Model> = checked.objects().iter().map(|object| model(&object.value)).collect();
        objects.iter().any(|model| model.has_word).then_some((*shape, objects))
    })
}

/// Fields without free text: the API server or the container runtime defines the valid values.
const JUDGED: [&str; 5] =
    [".resources.requests.", ".resources.limits.", ".ephemeral", ".sourceRanges.", ".image.digest"];

fn texts() -> Vec<Field> {
    let is_free = |field: &Field| !JUDGED.iter().any(|part| field.dotted().contains(part));
    let hostile = |field: &Field| {
        matches!(field.kind, Kind::Text | Kind::Key | Kind::Free) && is_rendered(field) && is_free(field)
    };
    settings::fields().into_iter().filter(hostile).collect()
}

/// A field gets every n-th of its words.
fn stride() -> usize {
    sweep::pick(47, 23, 1)
}

/// Returns the words to try in each field. If all components have a field, each component tries a part of the words.
fn words_for(fields: &[Field]) -> Vec<(Field, Vec<String>)> {
    let shared = |field: &Field| {
        let path = field.path[1..].join(".").replace("clusters.qzname.", "");
        let alike = ["probes.", "volumes.qzname.", "service.", "expose."];
        match (alike.iter().find(|part| path.contains(**part)), field.kind) {
            (Some(part), kind @ (Kind::Free | Kind::Key)) => format!("{part} {kind:?}"),
            _ => path.replace("podLabels", "labels").replace("podAnnotations", "annotations"),
        }
    };
    let mut groups: BTreeMap<String, usize> = BTreeMap::new();
    fields.iter().for_each(|field| *groups.entry(shared(field)).or_default() += 1);
    let all: Vec<String> = HOSTILE.iter().map(|word| word.to_string()).chain(long()).collect();
    let mut taken: BTreeMap<String, usize> = BTreeMap::new();
    let mut plan = Vec::new();
    for (number, field) in fields.iter().enumerate() {
        let (of, turn) = (groups[&shared(field)], taken.entry(shared(field)).or_default());
        let of_field = all.iter().enumerate().skip(*turn).step_by(of);
        let own = of_field
            .filter(|(at, _)| (number + at / of).is_multiple_of(stride()))
            .map(|(_, word)| word.clone())
            .collect();
        *turn += 1;
        plan.push((field.clone(), own));
    }
    plan
}

#[test]
fn every_text_field_takes_a_harmless_word() {
    let fields = texts();
    assert!(fields.len() > 400, "{}", fields.len());
    let dull: Vec<String> = fields
        .par_iter()
        .filter(|field| harmless(field).is_none())
        .map(|field| {
            let findings = corridor::rendered(&document(field, WORD)).err().map(|f| f.sorted()[0].sentence.clone());
            format!("{} ({:?}): {findings:?}", field.dotted(), field.kind)
        })
        .collect();
    assert_eq!(dull, Vec::<String>::new(), "a field that has no effect, or a test that does not know how to use it");
}

#[test]
fn hostile_words_end_in_findings_or_come_out_unchanged() {
    let fields = texts();
    let plan: Vec<(Field, Vec<String>)> = words_for(&fields);
    let results: Vec<Vec<Fate>> = plan
        .par_iter()
        .map(|(field, words)| {
            let (shape, objects) = harmless(field).unwrap_or_else(|| panic!("{}", field.dotted()));
            let words = words.iter().filter(|word| !is_meant(&field.dotted(), word));
            words.map(|word| fate(field, objects, &document(field, &shape.replace(WORD, word)), word)).collect()
        })
        .collect();
    let (refused, kept) = sorted(results);
    eprintln!("{} fields, {refused} refused, {} kept", fields.len(), kept.len());
    assert!(refused.min(kept.len()) > 2000 / stride(), "{refused} refused, {} kept", kept.len());
    read_back(kept);
}

/// Returns the number of refused texts, and the accepted ones. Fails if any did harm.
fn sorted(results: Vec<Vec<Fate>>) -> (usize, Vec<(String, Vec<Value>)>) {
    let (mut refused, mut kept, mut harmed) = (0, Vec::new(), Vec::new());
    for fate in results.into_iter().flatten() {
        match fate {
            Fate::Refused => refused += 1,
            Fate::Kept(stream, values) => kept.push((stream, values)),
            Fate::Harmed(what) => harmed.push(what),
        }
    }
    assert!(harmed.is_empty(), "{} did harm:\n{}", harmed.len(), harmed[..harmed.len().min(40)].join("\n"));
    (refused, kept)
}

#[test]
fn plain_words_stay_the_text_that_they_are() {
    let fields: Vec<Field> = texts().into_iter().filter(|field| field.kind == Kind::Text).collect();
    let stride = sweep::pick(127, 61, 7);
    let results: Vec<Vec<Fate>> = fields
        .par_iter()
        .enumerate()
        .map(|(index, field)| {
            let (shape, objects) = harmless(field).unwrap_or_else(|| panic!("{}", field.dotted()));
            let text = document(field, shape);
            let words = PLAIN
                .iter()
                .skip(index % stride)
                .step_by(stride)
                .filter(|word| *shape == WORD && !is_meant(&field.dotted(), word));
            words.map(|word| fate(field, objects, &text.replace(&format!("\"{WORD}\""), word), word)).collect()
        })
        .collect();
    let (_, kept) = sorted(results);
    assert!(kept.len() > 3500 / stride, "{}", kept.len());
    read_back(kept);
}

#[test]
fn words_that_go_nowhere_break_nothing() {
    let hostile = |field: &Field| matches!(field.kind, Kind::Text | Kind::Key | Kind::Free) && !is_rendered(field);
    let fields: Vec<Field> = settings::fields().into_iter().filter(hostile).collect();
    let kept: Vec<Vec<(String, Vec<Value>)>> = words_for(&fields)
        .par_iter()
        .map(|(field, words)| {
            let mut kept = Vec::new();
            for word in words {
                match corridor::rendered(&document(field, word)) {
                    Err(findings) => judge_findings(field, word, findings),
                    Ok(checked) => {
                        let values = checked.objects().iter().map(|object| object.value.clone()).collect();
                        kept.push((corridor::stream(&checked), values));
                    }
                }
            }
            kept
        })
        .collect();
    read_back(kept.into_iter().flatten().collect());
}

/// Checks that an independent YAML reader reads the streams as intended.
fn read_back(mut kept: Vec<(String, Vec<Value>)>) {
    // Many words lead to the same objects.
    kept.sort_by(|one, other| one.0.cmp(&other.0));
    kept.dedup();
    kept.par_iter().for_each(|(stream, values)| {
        let documents = serde_yaml::Deserializer::from_str(stream);
        let read: Vec<Value> = documents
            .map(|document| serde::Deserialize::deserialize(document).unwrap_or_else(|e| panic!("{e}:\n{stream}")))
            .collect();
        assert_eq!(&read, values, "{stream}");
    });
}

#[test]
fn the_reader_of_properties_does_as_java_does() {
    let text =
        "# c\n! c\n\n  a = b \nc:d\ne f\ng\\ h\\==i\\\n   j\nk=\\u00e9\\ud83d\\ude00\\t\\z\nl\nm\\\\=n\\\\\no==p\n";
    let expected =
        [("a", "b "), ("c", "d"), ("e", "f"), ("g h=", "ij"), ("k", "é😀\tz"), ("l", ""), ("m\\", "n\\"), ("o", "=p")];
    assert_eq!(entries(text), expected.map(|(key, value)| (key.to_owned(), value.to_owned())));
}
