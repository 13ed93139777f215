//! The rights and quotas of users, in cpgen's values and in resources of Strimzi.

use kube_verdict::pod::items;
use serde_json::Value;

use crate::change::words::quoted;
use crate::dialect::cpgen;
use crate::judge::connect::workers::TOPICS;
use crate::judge::spelling::slip;
use crate::judge::{At, Fault, warning};
use crate::platform::process::Process;
use crate::platform::{Platform, STRIMZI};
use crate::topic::Pattern;

const RULE: &str = "user-rights";

struct Acl<'v> {
    /// `topic`, `group`, `transactionalId` or `cluster`.
    kind: &'v str,
    name: &'v str,
    is_prefix: bool,
    operations: Vec<&'v str>,
    host: &'v str,
    is_denied: bool,
    /// False for an ACL of values, whose name cpgen has checked.
    is_of_strimzi: bool,
}

impl<'v> Acl<'v> {
    /// Strimzi has the fields of the resource in a map of their own.
    fn read(acl: &'v Value) -> Option<Acl<'v>> {
        let text = |value: &'v Value, other: &'v Value| value.as_str().or(other.as_str());
        let resource = &acl["resource"];
        Some(Acl {
            kind: text(resource, &resource["type"])?,
            name: text(&acl["name"], &resource["name"]).unwrap_or_default(),
            is_prefix: text(&acl["pattern"], &resource["patternType"]).is_some_and(|one| one.starts_with("prefix")),
            operations: items(acl, "operations").chain(acl.get("operation")).filter_map(Value::as_str).collect(),
            host: acl["host"].as_str().unwrap_or("*"),
            is_denied: text(&acl["permission"], &acl["type"]) == Some("deny"),
            is_of_strimzi: resource.is_object(),
        })
    }

    fn has(&self, operation: &str) -> bool {
        self.operations.iter().any(|own| *own == operation || *own == "All")
    }

    fn covers(&self, other: &Acl) -> bool {
        let has_name = match self.is_prefix {
            true => other.name.starts_with(self.name),
            false => self.name == "*" || self.name == other.name && !other.is_prefix,
        };
        self.kind == other.kind && has_name && (self.host == "*" || self.host == other.host)
    }
}

pub fn of_objects<'o>(platform: &Platform<'o>) -> Vec<Fault<'o>> {
    let mut faults = Vec::new();
    for (id, value) in platform.objects.iter().filter(|(id, _)| id.group == STRIMZI && id.kind == "KafkaUser") {
        let found = judge(&value["spec"]["authorization"], &value["spec"]["quotas"], &id.namespace, platform);
        faults.extend(found.map(|(field, sentence, fix)| warning(id, RULE, At::Pod(field), sentence, fix)));
    }
    faults.extend(platform.processes.iter().filter_map(|one| worker(one, platform)));
    for (id, state) in &platform.states {
        for (principal, user) in state[cpgen::USERS].as_object().into_iter().flatten() {
            // The others are the components of the platform.
            let Some(name) = principal.strip_prefix("User:").filter(|name| *name != "*") else { continue };
            if let Some((field, sentence, fix)) = judge(user, &user["quotas"], &id.namespace, platform) {
                faults.push(warning(id, RULE, At::Property(cpgen::entry(cpgen::USERS, name, field)), sentence, fix));
            }
        }
    }
    faults
}

/// Returns the field that is wrong, the sentence and the fix.
fn judge(user: &Value, quotas: &Value, namespace: &str, platform: &Platform) -> Option<(&'static str, String, String)> {
    let acls: Vec<Acl> = items(user, "acls").take(100).filter_map(Acl::read).collect();
    let wrong = names(&acls, namespace, platform).or_else(|| denied(&acls)).or_else(|| incomplete(&acls));
    wrong.map(|(sentence, fix)| ("acls", sentence, fix)).or_else(|| {
        let rates = quotas.as_object()?.iter().filter(|(name, _)| name.to_lowercase().contains("byte"));
        let rate = rates.filter_map(|(_, rate)| rate.as_f64()).find(|rate| *rate < 1000.0)?;
        let fix = "write bytes for each second: 1048576 are 1 MiB".to_owned();
        Some(("quotas", format!("a quota of {rate} bytes in a second lets no client work"), fix))
    })
}

fn names(acls: &[Acl], namespace: &str, platform: &Platform) -> Option<(String, String)> {
    acls.iter().find_map(|acl| {
        if acl.is_of_strimzi
            && (acl.name != "*" || acl.is_prefix)
            && let Some(pattern) = Pattern::read(acl.name)
        {
            let fix = match pattern {
                Pattern::All => "write `name: \"*\"` with `patternType: literal`".to_owned(),
                Pattern::Prefix(prefix) => format!("write {} with `patternType: prefix`", quoted(&prefix)),
                Pattern::Other => {
                    "write one ACL for each name, or for each beginning with `patternType: prefix`".to_owned()
                }
            };
            return Some((format!("Kafka takes {} literally, and not as a pattern", quoted(acl.name)), fix));
        }
        if acl.host != "*" && acl.host.parse::<std::net::IpAddr>().is_err() {
            let sentence = format!("Kafka compares single IP addresses, and {} is none", quoted(acl.host));
            return Some((sentence, "write one address, or `*`".to_owned()));
        }
        if acl.kind != "topic" || acl.is_prefix || platform.topic(namespace, acl.name).is_some() {
            return None;
        }
        let fix = if acl.name.ends_with(['.', '-', '_']) {
            platform.topics_from(namespace, acl.name).next().map(|_| "make it a prefix".to_owned())
        } else {
            let known = platform.topics_from(namespace, acl.name.get(..1)?).take(200).map(|one| one.name.as_str());
            slip(acl.name, known).map(|near| format!("write `{near}`"))
        };
        Some((format!("no topic is called {}", quoted(acl.name)), fix?))
    })
}

/// A denial wins, however narrow the permission is.
fn denied(acls: &[Acl]) -> Option<(String, String)> {
    let is_void = |acl: &&Acl| {
        let denies = |operation: &&str| acls.iter().any(|one| one.is_denied && one.covers(acl) && one.has(operation));
        !acl.is_denied && acl.operations.iter().any(denies)
    };
    let acl = acls.iter().find(is_void)?;
    let sentence =
        format!("another ACL denies what this user is allowed for {} {}, and wins", acl.kind, quoted(acl.name));
    Some((sentence, "remove the denial: Kafka refuses all that no ACL allows".to_owned()))
}

/// Finds rights that are of no use without another one.
fn incomplete(acls: &[Acl]) -> Option<(String, String)> {
    // A right, the one that it needs, and what fails without it.
    const NEEDS: [([&str; 2], [&str; 2], &str); 3] = [
        (["topic", "Read"], ["group", "Read"], "its consumers cannot join a group"),
        (["group", "Read"], ["topic", "Read"], "its consumers get no message"),
        (["transactionalId", "Write"], ["topic", "Write"], "its transactions cannot write"),
    ];
    let allowed = |kind: &'static str| acls.iter().filter(move |one| !one.is_denied && one.kind == kind);
    let is_alone = |([kind, operation], [other, needed], _): &([&'static str; 2], [&'static str; 2], &str)| {
        // Mirrors and backups read without a group, and ask for the properties of the topics.
        let is_of_mirror = |acl: &Acl| allowed(kind).any(|other| other.covers(acl) && other.has("DescribeConfigs"));
        allowed(kind).any(|acl| acl.operations.contains(operation) && !is_of_mirror(acl))
            && !allowed(other).any(|one| one.has(needed))
    };
    let ([kind, operation], [other, needed], effect) = NEEDS.into_iter().find(is_alone)?;
    let sentence = format!("the user has `{operation}` for a {kind}, and `{needed}` for no {other}: {effect}");
    Some((sentence, format!("allow `{needed}` for its {other}")))
}

/// Finds workers of Strimzi whose user may not use their group or their topics.
fn worker<'o>(process: &Process<'o>, platform: &Platform<'o>) -> Option<Fault<'o>> {
    let login = process.value["spec"].get("authentication").filter(|_| process.id.kind == "KafkaConnect")?;
    let name = login["username"].as_str().or(login["certificateAndKey"]["secretName"].as_str())?;
    let user = platform.object("KafkaUser", name, process.namespace())?;
    let cluster = platform.object("Kafka", crate::platform::cluster_of(user)?, process.namespace())?;
    let rights = cluster["spec"]["kafka"].get("authorization").filter(|rights| rights["type"] == "simple")?;
    if items(rights, "superUsers").filter_map(Value::as_str).any(|one| one.ends_with(name)) {
        return None;
    }
    let acls: Vec<Acl> = items(&user["spec"]["authorization"], "acls").take(100).filter_map(Acl::read).collect();
    let topics =
        TOPICS.into_iter().flat_map(|property| ["Read", "Write"].map(|operation| ("topic", property, operation)));
    topics.chain([("group", "group.id", "Read")]).find_map(|(kind, property, operation)| {
        let wanted = Acl {
            kind,
            name: process.get(property)?,
            is_prefix: false,
            operations: Vec::new(),
            host: "*",
            is_denied: false,
            is_of_strimzi: true,
        };
        let is_allowed = acls.iter().any(|one| !one.is_denied && one.covers(&wanted) && one.has(operation));
        let sentence = format!(
            "user {name} lacks `{operation}` for {kind} {}, so that the workers do not start",
            quoted(wanted.name)
        );
        (!is_allowed).then(|| process.harms(RULE, property, sentence, "add it to the ACLs of the user"))
    })
}
