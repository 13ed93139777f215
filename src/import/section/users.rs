use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use kube_verdict::source::{Findings, Source, excerpt};

use super::acls::{self, Acl};
use super::reading::{Line, Reading, lines, without_colours};
use super::{Section, list, map, object_name, scalar, section};
use crate::model::component::provisioning::has_effect;
use crate::values::Tree;

/// The field and name of a resource, the address of the client, and whether it is denied.
type Resource<'a> = (String, &'a str, &'a str, bool);

type Users<'a> = BTreeMap<&'a str, User<'a>>;

#[derive(Default)]
struct User<'a> {
    mechanisms: BTreeSet<&'a str>,
    /// The operations on each resource.
    acls: BTreeMap<Resource<'a>, BTreeSet<String>>,
    quotas: BTreeMap<&'static str, String>,
}

/// Converts what `kafka-acls --list` and `kafka-configs --describe --entity-type users` print. Kafka does not return
/// passwords, so that they become references to Secrets.
///
/// # Errors
/// Texts without users, and lines that cannot be read.
pub fn users(sources: &[Arc<Source>]) -> Result<Section, Findings> {
    let sources = &without_colours(sources);
    let (mut users, mut reading) = (Users::new(), Reading::default());
    sources.iter().for_each(|source| read(source, &mut users, &mut reading));
    if users.is_empty() {
        if sources.iter().any(|source| MARKS.iter().any(|mark| source.text.contains(mark))) {
            reading.refusals()?;
        }
        return Err(reading.nothing(sources, "user", "kafka-acls --bootstrap-server HOST:PORT --list"));
    }
    let entries =
        users.into_iter().map(|(name, user)| (name.to_owned(), user.tree(name, &mut reading.notes))).collect();
    reading.finish(section("users", entries))
}

/// Words that only the output of the tools has.
const MARKS: [&str; 10] = [
    "ACLs",
    "Resource",
    "principal",
    "permission",
    "operation=",
    "patternType",
    "onfigs for",
    "SCRAM-",
    "_rate=",
    "User:",
];

fn read<'a>(source: &'a Source, users: &mut Users<'a>, reading: &mut Reading) {
    // Any other line ends the ACLs of a resource: it may be the heading of another one.
    let mut resource = None;
    for line in lines(source) {
        if let Some(acl) = acls::acl(line.text) {
            match &resource {
                Some(resource) => add_acl(users, resource, acl, &mut reading.notes),
                None => {
                    let sentence = "no line `Current ACLs for resource` says what this ACL is for";
                    reading.refuse(line, sentence, ONLY_LIST);
                }
            }
            continue;
        }
        resource = acls::resource(line.text);
        if line.text.starts_with("Adding ACLs") || line.text.starts_with("Are you sure you want to") {
            reading.refuse(line, "this is a change of ACLs, which may have failed", ONLY_LIST);
        } else if resource.is_none() && !line.text.starts_with("ACLs for principal `") {
            read_configs(line, users, reading);
        }
    }
}

const ONLY_LIST: &str = "give it only what `kafka-acls --list` prints";

fn add_acl<'a>(users: &mut Users<'a>, resource: &acls::Resource<'a>, acl: Acl<'a>, notes: &mut Vec<String>) {
    let acls::Resource { kind, name, is_prefix } = resource;
    let field = match kind.as_str() {
        "Topic" => "topic",
        "Group" => "group",
        "TransactionalId" => "transactionalId",
        "Cluster" => "cluster",
        _ => "",
    };
    let user = acl.principal.strip_prefix("User:");
    match user.filter(|_| !field.is_empty() && has_effect((field, name, *is_prefix), &acl.operation, acl.host)) {
        Some(user) => {
            let (field, name) = match field {
                "cluster" => (field.to_owned(), "true"),
                _ => (format!("{field}{}", if *is_prefix { "Prefix" } else { "" }), *name),
            };
            let operations = users.entry(user).or_default().acls.entry((field, name, acl.host, acl.is_denied));
            operations.or_default().insert(acl.operation);
        }
        None => notes.push(format!(
            "left out {} {} for `{}` from {} on {} `{}`: `users` cannot say it, or it has no effect{}",
            if acl.is_denied { "Deny" } else { "Allow" },
            excerpt(&acl.operation),
            excerpt(acl.principal),
            excerpt(acl.host),
            excerpt(kind),
            excerpt(name),
            if user.is_some() { "; the Job removes it if the values list this user" } else { "" }
        )),
    }
}

/// Reads a line of `kafka-configs`. Up to Kafka 2.6, one line has quotas and logins.
fn read_configs<'a>(line: Line<'a>, users: &mut Users<'a>, reading: &mut Reading) {
    let starts = ["Quota configs for ", "SCRAM credential configs for ", "Configs for "];
    let rest =
        starts.iter().find_map(|start| line.text.strip_prefix(start)).filter(|rest| !rest.contains("onfigs for "));
    let Some((entity, list)) = rest.and_then(|rest| rest.rsplit_once(" are")) else {
        return reading.unknown(line, &MARKS);
    };
    let name = match entity.trim_start_matches("the ") {
        "default user-principal" | "user-principal '<default>'" => Some("*"),
        other if is_of_clients(other) => {
            return reading.notes.push(format!("left out the quotas of {}, which stay as they are", excerpt(entity)));
        }
        _ => entity.strip_prefix("user-principal '").and_then(|name| name.strip_suffix('\'')),
    };
    let Some(name) = name else { return reading.unknown(line, &MARKS) };
    for item in list.split(',').map(str::trim).filter(|_| !list.trim().is_empty()) {
        let (property, value) = item.split_once('=').unwrap_or_default();
        let field = match property {
            "producer_byte_rate" => "producerByteRate",
            "consumer_byte_rate" => "consumerByteRate",
            "request_percentage" => "requestPercentage",
            "controller_mutation_rate" => "controllerMutationRate",
            "SCRAM-SHA-256" | "SCRAM-SHA-512" => {
                users.entry(name).or_default().mechanisms.insert(property);
                continue;
            }
            // The parts of a login.
            "salt" | "stored_key" | "server_key" | "iterations" => continue,
            "" => return reading.unknown(line, &MARKS),
            _ => {
                reading.notes.push(format!(
                    "left out `{}` of `{}`: `quotas` cannot say it",
                    excerpt(property),
                    excerpt(name)
                ));
                continue;
            }
        };
        // Kafka prints 10 MiB as `1.048576E7`.
        let Some(number) = value.parse::<f64>().ok().filter(|number| number.is_finite()) else {
            return reading.unknown(line, &MARKS);
        };
        if number.fract() != 0.0 {
            reading.notes.push(format!("`{field}` of `{}` is {value}, and here the next whole number", excerpt(name)));
        }
        let number = format!("{:.0}", number.ceil());
        if users.entry(name).or_default().quotas.insert(field, number.clone()).is_some_and(|earlier| earlier != number)
        {
            let fix = "keep only the current output of one cluster";
            reading.refuse(line, "an earlier line gives this user another quota", fix);
        }
    }
}

/// True for quotas by client id or by address.
fn is_of_clients(entity: &str) -> bool {
    entity.contains("client-id") && (entity.contains("', ") || !entity.starts_with("user-principal '"))
        || entity.starts_with("ip '")
        || entity == "default ip"
}

impl User<'_> {
    fn tree(self, name: &str, notes: &mut Vec<String>) -> Tree {
        let mut fields = Vec::new();
        // The stronger one is the last.
        if let Some(mechanism) = self.mechanisms.last() {
            let secret = object_name("user", name);
            notes.push(format!(
                "the password of `{}` belongs into a Secret: `kubectl create secret generic {secret} --from-literal=password=VALUE`",
                excerpt(name)
            ));
            if self.mechanisms.len() > 1 {
                notes.push(format!(
                    "`{}` keeps only its credential for {mechanism}, and loses SCRAM-SHA-256",
                    excerpt(name)
                ));
            }
            let field = if *mechanism == "SCRAM-SHA-256" { "scramSha256" } else { "scramSha512" };
            let at = map([("secret", scalar(secret)), ("key", scalar("password"))]);
            fields.push(("authentication", map([(field, at)])));
        }
        let acl = |((field, name, host, is_denied), operations): (Resource, BTreeSet<String>)| {
            let mut fields =
                vec![(field.as_str(), scalar(name)), ("operations", list(operations.into_iter().map(scalar)))];
            fields.extend((host != "*").then(|| ("host", scalar(host))));
            fields.extend(is_denied.then(|| ("type", scalar("deny"))));
            map(fields)
        };
        if !self.acls.is_empty() {
            fields.push(("acls", list(self.acls.into_iter().map(acl))));
        }
        if !self.quotas.is_empty() {
            fields.push(("quotas", map(self.quotas.into_iter().map(|(field, number)| (field, scalar(number))))));
        }
        map(fields)
    }
}
