//! Probes, volumes and variables, which all sources write as a pod has them.

use serde_json::{Value, json};

use super::report::Fate;
use super::{Hit, PATCH_POD, Writer, helm, secrets};
use crate::values::{Node, join};

const TIMING: [&str; 4] = ["initialDelaySeconds", "periodSeconds", "timeoutSeconds", "failureThreshold"];
const HANDLERS: [&str; 4] = ["exec", "httpGet", "tcpSocket", "grpc"];

/// Converts the probe `name`. Its own check is kept only if the new pods have the image and the ports of the old ones.
pub fn probe<W: Writer>(writer: &mut W, hit: &Hit, name: &str) {
    const ALWAYS_ON: &str = "cpgen's probes stay on, because rolling updates rely on them";
    if !matches!(hit.tree.node, Node::Map(_)) {
        return writer.wrong(hit, "a map");
    }
    if !W::KEEPS_IMAGES && hit.is_off("enabled") {
        return writer.tell(hit, Fate::Dropped(ALWAYS_ON.into()));
    }
    let keeps_handler = W::KEEPS_IMAGES && HANDLERS.iter().any(|handler| hit.get(handler).is_some());
    for (field, setting) in hit.entries() {
        let (path, number) = (format!("probes.{name}.{field}"), helm::whole(&setting.tree));
        match field.as_str() {
            _ if helm::is_nothing(&setting.tree) => writer.tell(&setting, Fate::Default("it sets nothing".into())),
            timing if TIMING.contains(&timing) => match number {
                Some(number) => writer.map(&setting, &path, number),
                None => writer.wrong(&setting, "a whole number"),
            },
            "enabled" if W::KEEPS_IMAGES => writer.map(&setting, &path, hit.is_on("enabled")),
            "enabled" => writer.tell(&setting, Fate::Dropped(ALWAYS_ON.into())),
            "successThreshold" if number == Some(1) => {
                writer.tell(&setting, Fate::Default("cpgen has it like this".into()))
            }
            _ if keeps_handler => {
                writer.set(&["probes", name, "handler", &field], helm::json(&setting.tree), setting.origin());
                writer.tell(&setting, Fate::Mapped(writer.path(&format!("probes.{name}.handler"))));
            }
            check if HANDLERS.contains(&check) || check == "path" || check == "port" => {
                writer.tell(&setting, Fate::Dropped("cpgen's probes have their own checks".into()));
            }
            _ => writer.tell(&setting, Fate::Open(PATCH_POD.into())),
        }
    }
}

/// The volume sources that cpgen supports.
const SOURCES: [&str; 10] = [
    "secret",
    "configMap",
    "emptyDir",
    "persistentVolumeClaim",
    "projected",
    "csi",
    "ephemeral",
    "image",
    "nfs",
    "hostPath",
];

/// Returns the items of a list, each with its `name`, and reports all that has another form.
fn named_items(writer: &mut impl Writer, list: &Hit) -> Vec<(String, Hit)> {
    if !matches!(list.tree.node, Node::List(_)) {
        writer.wrong(list, "a list");
    }
    writer.done(list);
    let mut named = Vec::new();
    for item in list.items() {
        match item.text("name") {
            Some(name) => named.push((name, item)),
            None => writer.wrong(&item, "a map with `name`"),
        }
    }
    named
}

/// Converts the lists of volumes and of their mounts in the main container.
pub fn volumes(writer: &mut impl Writer, volumes: Option<&Hit>, mounts: Option<&Hit>) {
    for (name, volume) in volumes.map(|list| named_items(writer, list)).unwrap_or_default() {
        let Some((kind, source)) = SOURCES.iter().find_map(|kind| Some((kind, volume.find(kind)?))) else {
            writer.tell(&volume, Fate::Open("cpgen does not know its source; add it with `patches`".into()));
            continue;
        };
        let fields = if source.tree.node == Node::Null { json!({}) } else { helm::json(&source.tree) };
        writer.set(&["volumes", &name, kind], fields, volume.origin());
        writer.tell(&volume, Fate::Mapped(join(&writer.path("volumes"), &name)));
    }
    let mut times_mounted = std::collections::HashMap::new();
    for (name, mount) in mounts.map(|list| named_items(writer, list)).unwrap_or_default() {
        let section = writer.path("volumes");
        let steps: Vec<&str> = section.split('.').chain([name.as_str()]).collect();
        let volume = writer.draft().item(&steps).map(|volume| &volume.inside);
        let Some((kind, source)) = SOURCES.iter().find_map(|kind| Some((kind, volume?.get(&[kind])?.clone()))) else {
            writer.tell(&mount, Fate::Open("no volume has this name".into()));
            continue;
        };
        // In cpgen, a volume is mounted once. A further mount becomes a further volume with the same source.
        let count = *times_mounted.entry(name.clone()).and_modify(|count| *count += 1).or_insert(1);
        let name = if count == 1 { name } else { format!("{name}-{count}") };
        if count > 1 {
            writer.set(&["volumes", &name, kind], source, mount.origin());
        }
        mount_point(writer, &mount, &name);
    }
}

fn mount_point(writer: &mut impl Writer, mount: &Hit, volume: &str) {
    for field in ["mountPath", "subPath", "readOnly"] {
        let Some(setting) = mount.get(field) else { continue };
        let value = if field == "readOnly" { Value::from(mount.is_on(field)) } else { setting.value().into() };
        writer.set(&["volumes", volume, field], value, setting.origin());
    }
    writer.tell(mount, Fate::Mapped(join(&writer.path("volumes"), volume)));
    writer.tell_fields(mount, |field, value| match (field, helm::text(value).as_deref()) {
        ("name" | "mountPath" | "subPath" | "readOnly", _) => None,
        ("mountPropagation", Some("None")) | ("recursiveReadOnly", Some("Disabled")) => None,
        _ => Some(PATCH_POD),
    });
}

/// Converts a list of environment variables, each with `convert`.
pub fn env<W: Writer>(writer: &mut W, list: &Hit, convert: impl Fn(&mut W, &Hit)) {
    named_items(writer, list).iter().for_each(|(_, item)| convert(writer, item));
}

/// Converts one environment variable. A password is replaced by a reference to a Secret.
pub fn variable(writer: &mut impl Writer, hit: &Hit) {
    let Some(name) = hit.text("name") else { return writer.wrong(hit, "a map with `name`") };
    let (value, path) = (hit.text("value").unwrap_or_default(), join(&writer.path("env"), &name));
    let fate = if let Some(from) = hit.get("valueFrom") {
        writer.set(&["env", &name, "valueFrom"], helm::json(&from.tree), hit.origin());
        Fate::Mapped(path)
    } else if secrets::is_secret(&name, &value) {
        let secret = writer.password_secret();
        let from = json!({ "secretKeyRef": { "name": secret, "key": name } });
        writer.set(&["env", &name, "valueFrom"], from, hit.origin());
        Fate::Open(format!("{path} reads it from a Secret: put its value into `{secret}`, under the same name"))
    } else if let Some(objection) = writer.objection(&name, &value) {
        objection
    } else {
        writer.set(&["env", &name, "value"], value, hit.origin());
        Fate::Mapped(path)
    };
    writer.tell(hit, fate);
}
