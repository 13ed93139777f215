//! References such as `${file:PATH:KEY}`, and the config providers that replace them.

use std::path::Path;

use kube_verdict::pod::items;

use crate::change::words::quoted;
use crate::dialect::cpgen;
use crate::judge::images::is_original;
use crate::judge::{Fault, found, is_unknown, when};
use crate::platform::process::{Origin, Process, Program};
use crate::platform::{Platform, STRIMZI};

pub fn faults<'o>(process: &Process<'o>, _: &Platform<'o>) -> Vec<Fault<'o>> {
    let is_server = !matches!(process.program, Program::ZooKeeper | Program::Client);
    found([when(is_server, || of_server(process)).or_else(|| form(process, process))])
}

/// Finds a reference that one of Kafka's own providers cannot resolve. `owner` has the providers.
pub fn form<'o>(process: &Process<'o>, owner: &Process) -> Option<Fault<'o>> {
    let judge = |reference: &str| {
        // `ConfigTransformer` reads `PROVIDER:[PATH:]KEY`.
        let (name, rest) = reference.split_once('}')?.0.split_once(':').filter(|(_, rest)| !rest.contains('$'))?;
        let (path, key) = rest.split_once(':').unwrap_or(("", rest));
        let class = owner.get(&format!("config.providers.{name}.class"))?;
        let allowed = format!("config.providers.{name}.param.allowed.paths");
        let is_allowed = |folder: &str| is_unknown(folder) || Path::new(path).starts_with(folder);
        let needs = |form: &str| {
            Some((format!("the provider {} needs another form", quoted(name)), format!("write `${{{name}:{form}}}`")))
        };
        match class.strip_prefix("org.apache.kafka.common.config.provider.")? {
            "EnvVarConfigProvider" if !path.is_empty() || key.is_empty() || key.trim() != key => needs("VARIABLE"),
            "EnvVarConfigProvider" => None,
            "DirectoryConfigProvider" if path.is_empty() || key.is_empty() || key.contains(['/', ':', ' ']) => {
                needs("FOLDER:FILE")
            }
            "FileConfigProvider" if path.is_empty() || path.ends_with('/') || key.is_empty() => needs("FILE:PROPERTY"),
            _ if owner.get(&allowed).is_some() && !owner.list(&allowed).take(100).any(is_allowed) => {
                Some((format!("the provider may not read {}", quoted(path)), format!("add its folder to `{allowed}`")))
            }
            _ => None,
        }
    };
    owner.get("config.providers")?;
    // In the variables of a container, references have lost their dollar sign.
    let (property, (why, fix)) =
        process.properties.iter().find_map(|(name, value)| Some((name, value.split('{').skip(1).find_map(judge)?)))?;
    Some(process.harms("config-provider", property, format!("{} gets no value: {why}", quoted(property)), fix))
}

/// Kafka replaces `${file:PATH:KEY}` only if a provider has this name and a class.
fn of_server<'o>(process: &Process<'o>) -> Option<Fault<'o>> {
    const RULE: &str = "config-provider";
    const PROVIDERS: &str = "config.providers";
    const KNOWN: [(&str, &str); 4] = [
        ("file", "FileConfigProvider"),
        ("dir", "DirectoryConfigProvider"),
        ("directory", "DirectoryConfigProvider"),
        ("env", "EnvVarConfigProvider"),
    ];
    // Operators add providers of their own.
    if !process.is_complete || process.origin == Origin::Operator {
        return None;
    }
    let class = |name: &str| format!("{PROVIDERS}.{name}.class");
    let example = |name: &str| {
        let known = KNOWN.iter().find(|(own, _)| *own == name).map(|(_, class)| *class);
        format!("org.apache.kafka.common.config.provider.{}", known.unwrap_or("FileConfigProvider"))
    };
    let is_bare = |name: &&str| !name.contains(['{', '$']) && process.get(&class(name)).is_none();
    if let Some(name) = process.list(PROVIDERS).take(100).find(is_bare) {
        let sentence = format!("provider {} has no class, so that nothing replaces its references", quoted(name));
        return Some(process.harms(RULE, PROVIDERS, sentence, format!("set `{}={}`", class(name), example(name))));
    }
    let reference =
        |value: &str| KNOWN.into_iter().map(|(name, _)| name).find(|name| value.contains(&format!("{{{name}:")));
    let used = process.properties.iter().filter(|(_, value)| value.contains('{'));
    let mut used = used.filter_map(|(property, value)| Some((property, reference(value)?)));
    let (property, name) = used.find(|(_, name)| process.list(PROVIDERS).all(|own| own != *name))?;
    let sentence = format!("{} keeps the text `${{{name}:...}}`, because no provider is called so", quoted(property));
    let fix = format!("set `{PROVIDERS}={name}` and `{}={}`", class(name), example(name));
    Some(process.harms(RULE, property, sentence, fix))
}

/// Only the worker replaces `${PROVIDER:...}`.
pub fn of_connector<'o>(process: &Process<'o>, worker: &Process) -> Option<Fault<'o>> {
    const PROVIDERS: &str = "config.providers";
    // Other names may be placeholders of the connector, such as `${date:now}`.
    const USUAL: [&str; 11] =
        ["aws", "azure", "dir", "directory", "env", "file", "gcp", "keyvault", "securepass", "ssm", "vault"];
    let is_missing = |name: &&str| {
        (USUAL.contains(name) || name.starts_with("secret") || name.starts_with("configmap"))
            && worker.list(PROVIDERS).all(|own| own != *name)
    };
    let (property, name) =
        process.properties.iter().filter(|_| worker.knows_defaults()).find_map(|(property, value)| {
            Some((
                property,
                value.split("${").skip(1).filter_map(|rest| Some(rest.split_once(':')?.0)).find(is_missing)?,
            ))
        })?;
    let sentence =
        format!("{} keeps the text `${{{name}:...}}`, because the worker has no such provider", quoted(property));
    let usual = format!("add `{name}` to `{PROVIDERS}` of the worker, and set `{PROVIDERS}.{name}.class`");
    let fix = cpgen::fix(worker, &usual, |section| {
        format!("name a Secret in the connector's `configFromSecrets`, or {usual}, in `{section}.config`")
    });
    Some(process.harms("config-provider", property, sentence, fix))
}

/// Returns what follows `${PROVIDER:` in the properties, up to the next colon or the end of the reference.
pub fn references<'p>(process: &'p Process, provider: &'p str) -> impl Iterator<Item = (&'p String, &'p str)> {
    process.properties.iter().filter_map(move |(name, value)| {
        let rest = value.split("${").skip(1).find_map(|rest| rest.strip_prefix(provider)?.strip_prefix(':'))?;
        Some((name, rest.split([':', '}']).next()?))
    })
}

pub fn variable<'o>(process: &Process<'o>, worker: &Process) -> Option<Fault<'o>> {
    let spec = &worker.value["spec"];
    let of_strimzi =
        || items(&spec["externalConfiguration"], "env").chain(items(&spec["template"]["connectContainer"], "env"));
    let is_missing = |name: &str| match worker.id.group == STRIMZI {
        true => of_strimzi().all(|one| one["name"] != name) && spec.get("image").is_none(),
        false => is_original(worker) && !worker.variables.contains_key(name),
    };
    let is_provided = worker.list("config.providers").any(|name| name == "env");
    let (property, name) = references(process, "env")
        .find(|(_, name)| is_provided && !name.is_empty() && *name != "HOSTNAME" && is_missing(name))?;
    let sentence = format!("{} has no variable {}", worker.id.name, quoted(name));
    let fix = cpgen::fix(worker, "add it to the workers", |section| format!("add it to `{section}.env`"));
    Some(process.harms("config-provider", property, sentence, fix))
}
