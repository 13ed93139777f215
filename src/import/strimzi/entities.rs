//! Topics and users.

use serde_json::{Map, Value, json};

use crate::import::engine::report::Fate;
use crate::import::engine::{Hit, Writer, row};
use crate::import::platform::input::Object;
use crate::import::platform::{Conversion, Row, To, properties, security};
use crate::model::component::provisioning::Operation;
use crate::model::part::sasl::Mechanism;

const TOPIC: &[Row] = &[
    row("topicName", To::Used("")),
    row("partitions", To::Number("partitions")),
    row("replicas", To::Number("replicas")),
    row("config", To::Code(properties::convert)),
];

const USER: &[Row] = &[
    row("authorization.type", To::Only("simple", "cpgen has only Kafka's ACLs")),
    row("quotas.producerByteRate", To::Number("quotas.producerByteRate")),
    row("quotas.consumerByteRate", To::Number("quotas.consumerByteRate")),
    row("quotas.requestPercentage", To::Number("quotas.requestPercentage")),
    row("quotas.controllerMutationRate", To::Number("quotas.controllerMutationRate")),
    row("template", To::Drop("cpgen creates no Secrets")),
];

/// Converts a KafkaTopic.
pub fn topic(c: &mut Conversion, topic: &Object) {
    let name = topic.spec.text("topicName").unwrap_or_else(|| topic.name.clone());
    properties::entry(c, &topic.hit, ["topics", &name], |c| c.walk(&[TOPIC], &topic.spec));
}

/// Converts a KafkaUser.
pub fn user(c: &mut Conversion, user: &Object) {
    let (spec, kind) = (&user.spec, user.spec.part("authentication.type"));
    let has_certificate = kind.value().is_some_and(|kind| kind.starts_with("tls"));
    let name = if has_certificate { format!("CN={}", user.name) } else { user.name.clone() };
    properties::entry(c, &user.hit, ["users", &name], |c| {
        match (kind.value().as_deref(), spec.get("authentication.password.valueFrom.secretKeyRef")) {
            (None, _) => {}
            (Some("tls-external"), _) => c.tell(&kind, Fate::Mapped(c.path(""))),
            (Some("tls"), _) => {
                c.open(
                    &kind,
                    "its certificate is from the old clients CA: add that CA to `ca.crt` of a Secret that only its listener has, and plan their renewal",
                );
            }
            (Some("scram-sha-512"), Some(from)) => {
                c.used(spec, "authentication.type", "authentication");
                c.map(
                    &from,
                    "authentication.scramSha512",
                    json!({ "secret": from.text("name"), "key": from.text("key") }),
                );
            }
            (Some("scram-sha-512"), None) => security::scram_user(c, &kind, &name, Mechanism::ScramSha512),
            (Some(_), _) => c.wrong(&kind, "tls, tls-external or scram-sha-512"),
        }
        acls(c, spec);
        c.walk(&[USER], spec);
    });
}

/// Converts all ACLs or none: without one that denies, the others would allow too much.
fn acls(c: &mut Conversion, spec: &Hit) {
    let Some(hit) = spec.get("authorization.acls") else { return };
    let rules = hit.items();
    match rules.iter().map(|rule| acl(rule).ok_or(&rule.key)).collect::<Result<Vec<_>, _>>() {
        Ok(all) if !all.is_empty() => c.map(&hit, "acls", all),
        Ok(_) => c.wrong(&hit, "a list"),
        Err(key) => {
            c.open(&hit, format!("{key} has no valid resource, operations, host or keys, so the user has no ACLs yet"))
        }
    }
}

fn acl(rule: &Hit) -> Option<Value> {
    let has_only = |hit: &Hit, keys: &[&str]| hit.entries().iter().all(|(key, _)| keys.contains(&key.as_str()));
    let resource = rule.get("resource")?;
    let is_known = has_only(rule, &["resource", "operation", "operations", "host", "type"]);
    (is_known && has_only(&resource, &["type", "name", "patternType"])).then_some(())?;
    let mut acl = Map::new();
    match (resource.text("type")?.as_str(), resource.text("patternType").as_deref()) {
        ("cluster", _) => acl.insert("cluster".into(), true.into()),
        (kind @ ("topic" | "group" | "transactionalId"), pattern @ (None | Some("literal" | "prefix"))) => {
            let key = if pattern == Some("prefix") { format!("{kind}Prefix") } else { kind.to_owned() };
            acl.insert(key, resource.text("name")?.into())
        }
        _ => return None,
    };
    let operations = json!(rule.first(&["operations", "operation"])?.words());
    serde_json::from_value::<Vec<Operation>>(operations.clone()).ok()?;
    acl.insert("operations".into(), operations);
    if let Some(host) = rule.text("host").filter(|host| host != "*") {
        // Without its real host, an ACL that denies would be left out as one without effect.
        (!host.contains(['$', '{', '<'])).then_some(())?;
        acl.insert("host".into(), host.into());
    }
    match rule.text("type").as_deref() {
        None | Some("allow") => None,
        Some("deny") => acl.insert("type".into(), "deny".into()),
        Some(_) => return None,
    };
    Some(acl.into())
}
