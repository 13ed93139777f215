//! Every key that somebody writes changes the manifests or gets a finding, unless its value holds already.

use std::collections::BTreeSet;

use kube_verdict::source::Findings;
use rayon::prelude::*;
use serde_json::{Value, json};

use crate::support::binary::project;
use crate::support::corridor;
use crate::support::platform::{Objects, at, merged};
use crate::support::settings::{self, Field, Kind, put};
use crate::support::sweep;

/// The layouts and version lines, each with the beginnings of the keys that it could treat otherwise than the first one.
const PLATFORMS: [(&str, &[&str]); 7] = [
    ("{}", &[""]),
    ("platform: { version: 7.9.2 }", &["zookeeper.", "kraft.", "kafka.", "security.", "external.", "groups."]),
    (
        "platform: { version: 6.1.0 }",
        &["kafka.", "zookeeper.", "ksql.", "connect.", "provisioning.", "topics.", "users."],
    ),
    ("kafka: { roles: [broker, controller] }", &["kraft.", "kafka."]),
    (
        "{ external: { kafka: { bootstrap: 'k:9092' } }, topics: { a: {} } }",
        &["kraft.", "zookeeper.", "platform.", "security.", "external.", "kubernetes."],
    ),
    (
        "{ platform: { edition: enterprise }, controlCenter: { enabled: true }, topics: { a: {} }, monitoring: { enabled: true, lag: { enabled: true } } }",
        &["controlCenter.", "provisioning.", "monitoring."],
    ),
    ("{ platform: { edition: enterprise, version: 7.9.2 }, controlCenter: { enabled: true } }", &["controlCenter."]),
];

/// Keys that need no effect on the manifests: how they begin, and why.
const EXCEPTIONS: &[(&str, &str)] = &[
    ("accept.", "`cpgen diff` and `cpgen apply` read it"),
    ("extra.", "the user's own templates read it"),
    ("kubernetes.cluster", "`cpgen apply` reads it"),
    ("kafka.rebalance.throttle", "the Jobs of plans have it"),
    ("kafka.rebalance.excludedTopics.", "the Jobs of plans have it"),
    ("security.alsoTrust.", "plans set it, for Secrets that a stage has"),
    ("security.earlierIssuers.", "plans set it, for certificates that a stage has"),
    ("kraft.clusterId", "the migration needs it while Kafka still uses ZooKeeper"),
    ("controlCenter.version", "from 8.0 on it only chooses the generation, and `nextGeneration.version` the image"),
    ("ksql.queries.file", "these renders load no files"),
    ("teams.qzname.owns.", "it limits the entries that the team does not have yet"),
    ("external.kafka.brokers", "only internal topics need it, and a platform of topics has none"),
    ("external.schemaRegistry.", "`cpgen show client` prints it, also without a component that uses it"),
    ("external.connect.", "it serves the connectors that the values do not have yet"),
    ("external.ksql.", "it serves a Control Center that the values do not have yet"),
];

/// The keys of `provisioning` that are about its own Job. The Jobs of plans have all others.
const OF_PROVISIONING_ALONE: [&str; 9] = [
    "schedule",
    "repair",
    "moveThrottle",
    "deadlineSeconds",
    "maxDeletions",
    "recordTopic",
    "foreignGrants",
    "platformQuotas",
    "watcher",
];

/// Keys whose value holds already in one of the [`PLATFORMS`], although it is not the default.
const HOLDING: &[(&str, &str)] = &[
    ("platform.metadata", "kraft"),
    ("defaults.logging.format", "text"),
    ("defaults.exporter.enabled", "true"),
    ("provisioning.watcher.always", "true"),
    ("controlCenter.storage.prometheus.ephemeral", "true"),
    // A platform without servers has no port to close, and no Jolokia.
    ("security.networkPolicies", "true"),
    ("security.restrictJolokia", "true"),
];

/// Most text keys take one of these.
const TEXTS: [&str; 8] =
    ["qzword", "3Gi", "8.2.0", "7.8.0", "0 3 * * *", "http://qzword", "qzword:9092", "4L6g3nShT-eMCtK--X86sw"];

/// What a render gives, without the copy of the values in the manifests.
#[derive(PartialEq)]
struct Rendering {
    objects: Vec<Value>,
    warnings: BTreeSet<(&'static str, String)>,
}

fn render(values: &Value) -> Option<Rendering> {
    let mut findings = Findings::default();
    let checked = corridor::with_warnings(&[("v.yaml", values.to_string().as_bytes())], &mut findings).ok()?;
    let objects = checked.objects().iter().filter(|object| !object.name().ends_with("-rendered-values"));

    Some(Rendering {
        objects: objects.map(|object| object.value.clone()).collect(),
        warnings: findings.into_iter().map(|finding| (finding.rule, finding.subject)).collect(),
    })
}

/// Returns values for a key that differ from its `default`.
fn other_values(field: &Field, default: &Value) -> Vec<Value> {
    let candidates = match field.kind {
        Kind::Truth => vec![json!(true), json!(false)],
        Kind::Choice => field.words.iter().map(|word| json!(word)).collect(),
        Kind::Number => vec![json!(default.as_u64().map_or(2, |number| number + 2)), json!(31_000)],
        Kind::Text => TEXTS.map(Value::from).into(),
        Kind::Free => vec![json!({ "podSelector": {} }), json!({ "image": "qzword" }), json!("qzword")],
        Kind::Key => vec![json!({})],
    };
    candidates.into_iter().filter(|value| value != default).collect()
}

/// Writes the first value that the platform takes for a key, and says what is wrong with the result.
fn complaint(field: &Field, platform: &Value, defaults: &Value, before: &Rendering) -> Option<String> {
    let pointer = format!("/{}", field.path.join("/"));
    let default = platform.pointer(&pointer).or(defaults.pointer(&pointer)).unwrap_or(&Value::Null);
    let (value, after) = other_values(field, default).into_iter().find_map(|value| {
        let mut values = platform.clone();
        put(&mut values, &field.path, value.clone());
        Some((value, render(&values)?))
    })?;

    let key = field.dotted();
    let is_called_unused =
        |(rule, subject): &(&str, String)| ["unused-key", "unused-section"].contains(rule) && key.starts_with(subject);
    if after.objects != before.objects && after.warnings.iter().any(is_called_unused) && !key.ends_with(".enabled") {
        return Some(format!("{key} = {value} has an effect, and a warning denies that"));
    }

    // What is not rendered is off.
    let is_off = key.ends_with(".enabled") && value == false;
    let holds = is_off || HOLDING.contains(&(&key, value.to_string().trim_matches('"')));
    (after == *before && !holds).then(|| format!("{key} = {value} has no effect and no finding"))
}

fn is_exception(field: &Field, platform: &Value) -> bool {
    let is_for_plans = field.path[0] == "provisioning"
        && platform.get("topics").is_none()
        && !OF_PROVISIONING_ALONE.contains(&field.path[1].as_str());
    let key = field.dotted();
    let is_listed = |(start, _): &(&str, &str)| key == *start || start.ends_with('.') && key.starts_with(start);
    is_for_plans || EXCEPTIONS.iter().any(is_listed)
}

/// Returns the rule, the subject and the help of each warning.
fn warnings(values: &str) -> Vec<(&'static str, String, String)> {
    let mut findings = Findings::default();
    corridor::with_warnings(&[("v.yaml", values.as_bytes())], &mut findings).expect(values);
    findings.into_iter().map(|finding| (finding.rule, finding.subject, finding.fix)).collect()
}

#[test]
fn the_edit_that_a_warning_names_makes_the_key_count() {
    for (values, subject, edit, object) in [
        (
            json!({ "zookeeper": { "enabled": true, "replicas": 3 } }),
            "zookeeper",
            "only for a new platform: set `platform: { version: 7.9.11, metadata: zookeeper }`",
            ("StatefulSet", "cp-zookeeper"),
        ),
        (
            json!({ "platform": { "version": "7.4.0" }, "kraft": { "replicas": 3 } }),
            "kraft",
            "only for a new platform: set `platform: { version: 7.9.11, metadata: kraft }`",
            ("StatefulSet", "cp-kraft"),
        ),
        (
            json!({ "connect": { "networkPolicy": { "from": [{ "podSelector": {} }] } } }),
            "connect.networkPolicy",
            "set `connect.networkPolicy.enabled: true`",
            ("NetworkPolicy", "cp-connect"),
        ),
    ] {
        let [(_, found, fix)] = &warnings(&values.to_string())[..] else { panic!("{values}: no single warning") };
        assert!(found == subject && fix.starts_with(edit), "{found}: {fix}");

        let (path, value) = edit.split('`').nth(1).unwrap().split_once(": ").unwrap();
        let edited = merged(&values, &at(path, serde_yaml::from_str(value).unwrap()));
        assert_eq!(warnings(&edited.to_string()), []);
        assert!(Objects::built(&edited).unwrap().get(object.0, object.1).is_object(), "{edited}");
    }
}

#[test]
fn a_key_that_another_one_overrides_gets_a_warning() {
    for (values, subject) in [
        ("kafka: { serviceAccount: { name: a, annotations: { a: b } } }", "kafka.serviceAccount.annotations"),
        ("connect: { logging: { log4j: a=b, level: WARN } }", "connect.logging.level"),
        ("ksql: { storage: { state: { ephemeral: true, class: fast } } }", "ksql.storage.state.class"),
        ("{ kafka: { roles: [broker, controller] }, kraft: { replicas: 3 } }", "kraft.replicas"),
        ("monitoring: { enabled: true, objectives: { reads: 99 } }", "monitoring.objectives"),
    ] {
        let unused = warnings(values).into_iter().filter(|(rule, ..)| rule.starts_with("unused-"));
        let subjects = Vec::from_iter(unused.map(|(_, subject, _)| subject));
        assert_eq!(subjects, [subject], "{values}");
    }
}

#[test]
fn copies_of_the_defaults_and_what_is_turned_off_get_no_warning() {
    let defaults = std::fs::read_to_string(project("values/default.yaml")).unwrap();
    for values in [
        &defaults,
        &defaults.replace("version: 8.3.0", "version: 7.9.11"),
        "zookeeper: { enabled: false, replicas: 5 }",
        "kafka: { networkPolicy: { enabled: false, from: [{ podSelector: {} }] } }",
        "defaults: { exporter: { port: 9999 }, labels: { a: b } }",
        "connect: { networkPolicy: { from: [{ podSelector: {} }] }, clusters: { a: { networkPolicy: { enabled: true } } } }",
    ] {
        assert_eq!(warnings(values), [], "{values:.200}");
    }
}

#[test]
fn controllers_without_their_only_protection_get_a_warning() {
    let rules = |values: &str| Vec::from_iter(warnings(values).into_iter().map(|(rule, ..)| rule));
    assert_eq!(rules("kraft: { networkPolicy: { enabled: false } }"), ["open-controllers"]);
    assert_eq!(rules("{ kraft: { networkPolicy: { enabled: false } }, security: { mode: strict } }"), [""; 0]);
}

#[test]
fn every_key_has_an_effect_or_a_finding() {
    let defaults = json!(cpgen::model::Values::default());
    // Additional clusters and pools have the keys of their sections, and `tests/workload` tries them there.
    let is_repeated = |field: &Field| field.path.len() > 3 && ["clusters", "pools"].contains(&&*field.path[1]);
    let fields = Vec::from_iter(settings::fields().into_iter().filter(|field| !is_repeated(field)));

    let mut wrong = Vec::new();
    for (text, beginnings) in PLATFORMS {
        let platform: Value = serde_yaml::from_str(text).unwrap();
        let before = render(&platform).expect(text);
        let is_tried = |field: &&Field| {
            let key = field.dotted();
            beginnings.iter().any(|beginning| key.starts_with(beginning)) && !is_exception(field, &platform)
        };
        let tried = Vec::from_iter(sweep::sample(fields.iter().filter(is_tried), 41, 17));
        let complaints = tried.par_iter().filter_map(|field| complaint(field, &platform, &defaults, &before));
        wrong.par_extend(complaints.map(|complaint| format!("{text}: {complaint}")));
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}
