//! Files and keys that a process names, and the volumes that should have them.

use kube_verdict::pod::items;
use serde_json::Value;

use super::disks::{is_below, mount};
use crate::change::words::quoted;
use crate::judge::connect::providers::references;
use crate::judge::images::is_original;
use crate::judge::{At, Fault, found, images, is_unknown, when};
use crate::platform::process::{Origin, Process, Vendor};
use crate::platform::{Platform, STRIMZI, texts};

pub fn faults<'o>(process: &Process<'o>, platform: &Platform<'o>) -> Vec<Fault<'o>> {
    found([
        missing(process, platform),
        key(process, platform),
        when(images::is_original(process), || extensions(process)),
    ])
}

/// Returns the properties and variables that name a file, each with its path.
fn named(process: &Process) -> Vec<(String, String)> {
    const ENDS: [&str; 3] = ["ssl.keystore.location", "ssl.truststore.location", "ksql.queries.file"];
    const SECRETS: [&str; 5] = [
        "ssl.keystore.filename",
        "ssl.truststore.filename",
        "ssl.keystore.credentials",
        "ssl.truststore.credentials",
        "ssl.key.credentials",
    ];
    let named = process.properties.iter().filter_map(|(name, value)| {
        if ENDS.iter().any(|end| name.ends_with(end)) {
            return Some((name.clone(), value.clone()));
        }
        // Confluent's images look for these names in one folder.
        let is_found = process.vendor == Vendor::Confluent && SECRETS.contains(&name.as_str());
        is_found.then(|| (name.clone(), format!("/etc/kafka/secrets/{value}")))
    });
    let options = process.variables.iter().filter(|(name, _)| name.ends_with("_OPTS"));
    let options = options.flat_map(|(name, value)| value.split_whitespace().map(move |option| (name, option)));
    let of_java = options.filter_map(|(name, option)| {
        let login = option.strip_prefix("-Djava.security.auth.login.config=");
        let path = login.or_else(|| option.strip_prefix("-javaagent:")?.split('=').next())?;
        Some((name.clone(), path.to_owned()))
    });
    named.chain(of_java).filter(|(_, path)| path.starts_with('/') && !path.contains(['{', '$'])).collect()
}

/// Finds files that no volume contains.
fn missing<'o>(process: &Process<'o>, platform: &Platform<'o>) -> Option<Fault<'o>> {
    const RULE: &str = "missing-file";
    // Images of others may contain the files.
    if process.origin != Origin::Container || process.vendor == Vendor::Other {
        return None;
    }
    if let Some(fault) = moved(process) {
        return Some(fault);
    }
    // Every system has the certificates of public authorities.
    const OF_SYSTEM: [&str; 6] = ["/usr/", "/etc/ssl/", "/etc/pki/", "/opt/kafka/", "/opt/java/", "/opt/bitnami/"];
    let is_of_system = |path: &str| OF_SYSTEM.iter().any(|own| path.starts_with(own));
    let is_original = images::is_original(process);
    let at = |name: String| if name.ends_with("_OPTS") { At::Variable(name) } else { At::Property(name) };
    let is_judged = |name: &str, path: &str| !is_of_system(path) && (is_original || !name.ends_with("_OPTS"));
    for (property, path) in named(process).into_iter().filter(|(name, path)| is_judged(name, path)) {
        let Some(mount) = mount(process, &path) else {
            let files = process.mounts.iter().filter(|mount| !mount.path.contains("data"));
            let files: Vec<String> = files.map(|mount| quoted(&mount.path)).collect();
            let fix = match files.is_empty() {
                false => format!("mount one there, or name a file in {}", files.join(" or ")),
                true if is_original => "mount a Secret or a ConfigMap there".to_owned(),
                true => continue,
            };
            return Some(process.warns(RULE, at(property), format!("no volume contains {}", quoted(&path)), fix));
        };
        let rest = path.strip_prefix(mount.path.trim_end_matches('/')).unwrap_or_default();
        let file = if mount.sub_path.is_empty() { rest.trim_start_matches('/') } else { continue };
        let Some((source, known)) = contents(process, platform, &mount.volume) else { continue };
        if !known.iter().any(|name| name == file) {
            let sentence = format!("{source} has no {}", quoted(file));
            let fix = format!("take one of {}, or add it", known.join(", "));
            return Some(process.warns(RULE, at(property), sentence, fix));
        }
    }
    None
}

/// Confluent Platform 8.1 and 8.2 have the agents in another folder.
fn moved<'o>(process: &Process<'o>) -> Option<Fault<'o>> {
    const OLD: &str = "/usr/share/java/cp-base-new/";
    process.image.filter(|image| process.vendor == Vendor::Confluent && [(8, 1), (8, 2)].contains(&image.release))?;
    let (name, _) =
        named(process).into_iter().find(|(_, path)| path.starts_with(OLD) && mount(process, path).is_none())?;
    let sentence = format!("this version of the image has no folder {OLD}, and Java does not start without its agent");
    Some(process.warns("missing-file", At::Variable(name), sentence, "look in /usr/share/java/cp-base-java/"))
}

/// Returns the names of the files in a volume, and the object with them. `None` if it is not in these files.
fn contents(process: &Process, platform: &Platform, volume: &str) -> Option<(String, Vec<String>)> {
    let volume = items(process.pod, "volumes").find(|one| one.get("name").and_then(Value::as_str) == Some(volume))?;
    let (kind, source, name) = [("Secret", "secret", "secretName"), ("ConfigMap", "configMap", "name")]
        .into_iter()
        .find_map(|(kind, field, name)| Some((kind, volume.get(field)?, volume.get(field)?.get(name)?.as_str()?)))?;
    let paths: Vec<String> =
        items(source, "items").filter_map(|item| item.get("path")?.as_str()).map(str::to_owned).collect();
    if !paths.is_empty() {
        return Some((format!("volume {}", quoted(volume.get("name")?.as_str()?)), paths));
    }
    let object = platform.object(kind, name, process.namespace())?;
    let data = ["data", "stringData", "binaryData"].iter().filter_map(|field| object.get(*field)?.as_object());
    let keys: Vec<String> = data.flat_map(|data| data.keys().cloned()).collect();
    (!keys.is_empty()).then(|| (format!("{kind} {}", quoted(name)), keys))
}

/// Finds variables from a key that the Secret or ConfigMap does not have. The container then never starts.
fn key<'o>(process: &Process<'o>, platform: &Platform<'o>) -> Option<Fault<'o>> {
    const SOURCES: [(&str, &str); 2] = [("Secret", "secretKeyRef"), ("ConfigMap", "configMapKeyRef")];
    let wrong = |env: &'o Value| {
        let (kind, from) =
            SOURCES.iter().find_map(|(kind, field)| Some((*kind, env.get("valueFrom")?.get(*field)?)))?;
        let text = |field: &str| from.get(field).and_then(Value::as_str);
        let (name, key) = (text("name")?, text("key")?);
        let object = platform.object(kind, name, process.namespace())?;
        let data = || ["data", "stringData", "binaryData"].iter().filter_map(|field| object.get(*field)?.as_object());
        let is_there = data().any(|data| data.contains_key(key)) || data().next().is_none();
        let is_optional = from.get("optional").and_then(Value::as_bool) == Some(true);
        let variable = env.get("name")?.as_str()?;
        (!is_there && !is_optional).then_some((variable, kind, name, key))
    };
    let (variable, kind, name, key) = items(process.container, "env").find_map(wrong)?;
    let sentence = format!("{kind} {name} has no key {}, so that the container does not start", quoted(key));
    Some(process.warns("absent-key", At::Variable(variable.to_owned()), sentence, "add the key, or take another"))
}

fn extensions<'o>(process: &Process<'o>) -> Option<Fault<'o>> {
    const FOLDER: &str = "ksql.extension.dir";
    let folder = process.get(FOLDER).filter(|folder| folder.starts_with('/') && !is_unknown(folder))?;
    let is_there = process.mounts.iter().any(|mount| is_below(folder, &mount.path) || is_below(&mount.path, folder));
    let sentence = format!("no volume contains {}, so that ksqlDB loads no function", quoted(folder));
    (!is_there).then(|| process.harms("missing-file", FOLDER, sentence, "mount the jars there"))
}

/// Returns the names and texts of the files in the ConfigMaps and Secrets of a pod.
pub fn mounted<'p>(process: &'p Process, platform: &'p Platform) -> impl Iterator<Item = (&'p str, &'p str)> {
    let sources =
        items(process.pod, "volumes").flat_map(|volume| items(&volume["projected"], "sources").chain([volume]));
    let data =
        |kind: &str, name: &Value, field: &str| platform.object(kind, name.as_str()?, process.namespace())?.get(field);
    sources.flat_map(move |one| {
        texts(data("ConfigMap", &one["configMap"]["name"], "data").or(data(
            "Secret",
            &one["secret"]["secretName"],
            "stringData",
        )))
    })
}

pub fn of_connector<'o>(process: &Process<'o>, worker: &Process) -> Option<Fault<'o>> {
    let stores = process.properties.iter().filter(|(name, _)| name.ends_with("store.location"));
    let named = ["file", "dir", "directory"].into_iter().flat_map(|provider| references(process, provider));
    let mut paths = named
        .chain(stores.map(|(name, path)| (name, path.as_str())))
        .filter(|(_, path)| path.starts_with('/') && !is_unknown(path));
    let is_missing = |path: &str| match path.strip_prefix("/opt/kafka/external-configuration/") {
        Some(rest) if worker.id.group == STRIMZI => items(&worker.value["spec"]["externalConfiguration"], "volumes")
            .all(|one| one["name"].as_str() != rest.split('/').next()),
        _ => {
            is_original(worker)
                && mount(worker, path).is_none()
                && !["/usr/", "/etc/pki/", "/etc/ssl/"].iter().any(|own| path.starts_with(own))
        }
    };
    let (name, path) = paths.find(|(_, path)| is_missing(path))?;
    let sentence = format!("no volume of {} contains {}", worker.id.name, quoted(path));
    Some(process.harms("missing-file", name, sentence, "mount it in the workers, or correct the path"))
}
