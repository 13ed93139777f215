//! Permissions of users.

use kafka_verdict::topic::{Pattern, judge_name};
use kube_verdict::source::{Findings, excerpt};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};

use crate::model::resolved::Context;

/// An ACL. Set exactly one resource: `topic`, `group`, `transactionalId`, one of them with `Prefix`, or `cluster`.
#[derive(Clone, Debug, PartialEq, Deserialize, Serialize, JsonSchema)]
#[serde(default, deny_unknown_fields, rename_all = "camelCase")]
pub struct Acl {
    /// A topic. `*` stands for all.
    pub topic: Option<String>,
    /// All topics whose names begin with this.
    pub topic_prefix: Option<String>,
    /// A consumer group. `*` stands for all.
    pub group: Option<String>,
    /// All consumer groups whose names begin with this.
    pub group_prefix: Option<String>,
    /// A `transactional.id` of producers. `*` stands for all.
    pub transactional_id: Option<String>,
    /// All transactional ids that begin with this.
    pub transactional_id_prefix: Option<String>,
    /// The whole cluster: `true`.
    pub cluster: bool,
    /// The operations that are allowed, under Kafka's names: `[Read, Describe]`.
    pub operations: Vec<Operation>,
    /// The IP address from which it is allowed. `*` stands for all.
    pub host: String,
    /// `deny` forbids it, whatever other ACLs allow.
    #[serde(rename = "type")]
    pub kind: Permission,
}

impl Default for Acl {
    fn default() -> Acl {
        Acl {
            topic: None,
            topic_prefix: None,
            group: None,
            group_prefix: None,
            transactional_id: None,
            transactional_id_prefix: None,
            cluster: false,
            operations: Vec::new(),
            host: ALL.to_string(),
            kind: Permission::Allow,
        }
    }
}

/// Stands for all names, users or addresses.
pub const ALL: &str = "*";

/// The effect of an ACL.
#[derive(Clone, Copy, Debug, PartialEq, Deserialize, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub enum Permission {
    /// It allows the operations.
    Allow,
    /// It forbids them.
    Deny,
}

/// An operation, in Kafka's words.
#[derive(Clone, Copy, Debug, PartialEq, Deserialize, Serialize, JsonSchema)]
pub enum Operation {
    /// All that the resource has.
    All,
    /// Read messages, or commit offsets of a group.
    Read,
    /// Write messages.
    Write,
    /// Create topics.
    Create,
    /// Delete topics, messages or groups.
    Delete,
    /// Add partitions, or change ACLs.
    Alter,
    /// See that it exists. `Read`, `Write`, `Delete` and `Alter` include it.
    Describe,
    /// Act as a broker.
    ClusterAction,
    /// See its properties.
    DescribeConfigs,
    /// Change its properties. It includes `DescribeConfigs`.
    AlterConfigs,
    /// Write without duplicates. From Kafka 2.8 on, `Write` on a topic is enough.
    IdempotentWrite,
}

/// The resource of an ACL.
struct Resource<'a> {
    /// Its field in the values.
    field: &'static str,
    /// Its type in Kafka.
    kind: &'static str,
    name: &'a str,
    is_prefix: bool,
}

impl Acl {
    /// Returns the resources that are set. Only one of them is right.
    fn resources(&self) -> Vec<Resource<'_>> {
        let all = [
            ("topic", "topic", &self.topic),
            ("topicPrefix", "topic", &self.topic_prefix),
            ("group", "group", &self.group),
            ("groupPrefix", "group", &self.group_prefix),
            ("transactionalId", "transactionalId", &self.transactional_id),
            ("transactionalIdPrefix", "transactionalId", &self.transactional_id_prefix),
        ];
        let named = all.into_iter().filter_map(|(field, kind, name)| {
            Some(Resource { field, kind, name: name.as_deref()?, is_prefix: field.ends_with("Prefix") })
        });
        let cluster = Resource { field: "cluster", kind: "cluster", name: "kafka-cluster", is_prefix: false };
        named.chain(self.cluster.then_some(cluster)).collect()
    }

    /// Returns the ACL as the program reads it.
    pub fn wanted(&self) -> Option<Value> {
        let resource = self.resources().into_iter().next()?;
        Some(json!({
            "resource": resource.kind,
            "name": resource.name,
            "pattern": if resource.is_prefix { "prefixed" } else { "literal" },
            "operations": self.operations,
            "host": self.host,
            "permission": self.kind,
        }))
    }

    /// True if it allows something on every topic.
    pub fn opens_topics(&self) -> bool {
        self.kind == Permission::Allow && self.topic.as_deref() == Some(ALL)
    }
}

/// `Read, Write on topicPrefix shop-`
impl std::fmt::Display for Acl {
    fn fmt(&self, out: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        let operations = Vec::from_iter(self.operations.iter().map(|operation| format!("{operation:?}"))).join(", ");
        write!(out, "{}{operations}", if self.kind == Permission::Deny { "deny " } else { "" })?;
        for resource in self.resources() {
            match resource.kind {
                "cluster" => write!(out, " on the cluster")?,
                _ => write!(out, " on {} {}", resource.field, resource.name)?,
            }
        }
        if self.host == ALL { Ok(()) } else { write!(out, " from {}", self.host) }
    }
}

/// Returns the operations that a type of resource has (`AclEntry.supportedOperations`).
fn supported(kind: &str) -> &'static [Operation] {
    use Operation::*;
    match kind {
        "topic" => &[All, Read, Write, Create, Delete, Alter, Describe, DescribeConfigs, AlterConfigs],
        "group" => &[All, Read, Delete, Describe, DescribeConfigs, AlterConfigs],
        "transactionalId" => &[All, Write, Describe],
        _ => &[All, Create, Alter, Describe, ClusterAction, DescribeConfigs, AlterConfigs, IdempotentWrite],
    }
}

/// True if [`check`] takes this operation on a resource, which is its type, its name, and whether that is a prefix.
pub(crate) fn has_effect((kind, name, is_prefix): (&str, &str, bool), operation: &str, host: &str) -> bool {
    let is_name = !name.is_empty() && !name.ends_with(ALL) && (kind != "topic" || judge_name(name).is_none());
    (is_name || name == ALL && !is_prefix)
        && supported(kind).iter().any(|known| format!("{known:?}") == operation)
        && (host == ALL || host.parse::<std::net::IpAddr>().is_ok())
}

const RULE: &str = "acl-without-effect";

/// Reports an ACL that Kafka would refuse, or that would allow nothing.
pub fn check(context: &Context, path: &[&str], acl: &Acl, findings: &mut Findings) {
    let resources = acl.resources();
    let [resource] = &resources[..] else {
        let fields: Vec<&str> = resources.iter().map(|one| one.field).collect();
        let (sentence, fix) = match fields.len() {
            0 => (
                "this ACL has no resource".to_string(),
                "add a topic, group or transactionalId, each also with `Prefix`, or `cluster: true`".to_string(),
            ),
            _ => (
                format!("this ACL has {} resources", fields.len()),
                format!("write one each for {}", fields.join(", ")),
            ),
        };
        return context.error(findings, RULE, path, sentence, fix);
    };
    check_name(context, path, resource, findings);
    if acl.operations.is_empty() {
        let fix = "add some, as in `operations: [Read, Describe]`";
        context.error(findings, RULE, path, "this ACL has no operations", fix);
    }
    let known = supported(resource.kind);
    for (number, operation) in acl.operations.iter().enumerate().filter(|(_, one)| !known.contains(one)) {
        let number = number.to_string();
        let path = [path, &["operations", &number]].concat();
        let all: Vec<String> = known.iter().map(|one| format!("{one:?}")).collect();
        let sentence = format!("Kafka has no operation `{operation:?}` for a {}", resource.kind);
        context.error(findings, RULE, &path, sentence, format!("take one of {}", all.join(", ")));
    }
    if acl.host != ALL && acl.host.parse::<std::net::IpAddr>().is_err() {
        let sentence = format!("`{}` is not an IP address", excerpt(&acl.host));
        let fix = "write a single one: Kafka compares neither names nor ranges";
        context.error(findings, RULE, &[path, &["host"]].concat(), sentence, fix);
    }
}

/// Reports a name that no resource can have.
fn check_name(context: &Context, path: &[&str], resource: &Resource, findings: &mut Findings) {
    let Resource { field, kind, name, is_prefix } = resource;
    let path = [path, &[*field]].concat();
    if *name == ALL && !is_prefix {
        return;
    }
    if let Some(pattern) = Pattern::read(name) {
        let sentence = format!("Kafka takes `{}` literally, and not as a pattern", excerpt(name));
        let fix = match pattern {
            Pattern::All => format!("write `{kind}: \"*\"`"),
            Pattern::Prefix(prefix) => format!("write `{kind}Prefix: {}`", excerpt(&prefix)),
            Pattern::Other => format!("write one ACL for each name, or for each beginning with `{kind}Prefix`"),
        };
        // Only the names of topics cannot have such characters.
        if *kind == "topic" || name.ends_with(ALL) {
            return context.error(findings, RULE, &path, sentence, fix);
        }
        return context.warning(findings, RULE, &path, sentence, fix);
    }
    if name.is_empty() {
        let fix = format!("write one, or `{kind}: \"*\"` for all");
        context.error(findings, RULE, &path, "this name is empty", fix);
    } else if *kind == "topic"
        && let Some(mistake) = judge_name(name).filter(|_| !is_prefix || ![".", ".."].contains(name))
    {
        findings.push(context.placed(&path, mistake.finding(path.join("."))));
    }
}
