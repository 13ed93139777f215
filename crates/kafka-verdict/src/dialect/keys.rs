//! The help for pods that cpgen has rendered. Their author edits values, and cannot set a field of a manifest or a derived property.

use std::collections::HashMap;

use super::cpgen::{self, POOL_LABEL};
use crate::judge::{At, Fault};
use crate::platform::Platform;
use crate::platform::process::{Process, Program};

/// What a pool has for itself. It takes the other keys from `kafka`.
const OF_POOLS: [&str; 7] = ["config", "heap", "placement", "rack", "replicas", "resources", "storage"];

const ENTERPRISE: &str = "remove it, or set `platform.edition: enterprise`";
const VOLUME: &str = "{ files: { mountPath: FOLDER, secret: { secretName: NAME } } }";

/// Returns the whole key of a setting of a process: `connect.clusters.a.heap` for `heap`.
pub(crate) fn key(process: &Process, setting: &str) -> String {
    let is_shared = process.label(POOL_LABEL).is_some() && !OF_POOLS.iter().any(|own| setting.starts_with(own));
    format!("{}.{setting}", if is_shared { "kafka".to_owned() } else { cpgen::section(process) })
}

/// Lets the help of each fault in such a pod, or in an entry of the values, name the key.
pub(crate) fn name_keys(platform: &Platform, faults: &mut [Fault]) {
    let servers = platform.processes.iter().filter(|one| one.program != Program::Client && cpgen::is_rendered(one));
    // A PodDisruptionBudget has the name of its pods' owner.
    let servers: HashMap<_, _> = servers.map(|one| ((&one.id.namespace, &one.id.name), one)).collect();
    for fault in faults {
        let own = match &fault.at {
            At::Property(name) if cpgen::of_entry(name).is_some() => of_entry(fault),
            _ => servers.get(&(&fault.id.namespace, &fault.id.name)).and_then(|one| of_server(one, fault)),
        };
        if let Some(own) = own {
            fault.mistake.fix = own;
        }
    }
}

/// For a topic or a connector.
fn of_entry(fault: &Fault) -> Option<String> {
    let usual = &fault.mistake.fix;
    Some(match fault.mistake.rule {
        "edition-property" => ENTERPRISE.to_owned(),
        "missing-file" => format!("correct the path, or mount it in the workers: `connect.volumes: {VOLUME}`"),
        "converter-registry" => format!("enable `schemaRegistry` or set `external.schemaRegistry.url`, or {usual}"),
        _ => return None,
    })
}

fn of_server(process: &Process, fault: &Fault) -> Option<String> {
    let (usual, key) = (&fault.mistake.fix, |setting: &str| key(process, setting));
    let inside = |setting: &str| format!("{usual}, in `{}`", key(setting));
    Some(match (fault.mistake.rule, &fault.at) {
        ("edition-property", _) => ENTERPRISE.to_owned(),
        ("heap-size", _) => format!("{usual}: the keys are `{}` and `{}`", key("heap"), key("resources")),
        ("heap-variable", _) => format!("set `{}` in its place", key("heap")),
        ("token-address", _) => inside("jvmOptions"),
        ("missing-file", _) => format!("correct the path, or mount it: `{}: {VOLUME}`", key("volumes")),
        ("missing-rack", _) => "set `kafka.rack.from: topologyLabel`, or give each of `kafka.pools` a `rack`".into(),
        ("single-voter", _) if process.get("process.roles").is_none() => "set `zookeeper.replicas: 3`".into(),
        ("single-voter", _) => "set `kraft.replicas: 3`, or give three nodes of `kafka` the role `controller`".into(),
        ("floating-version", _) => format!("remove `{}`, so that `platform.version` decides", key("image.tag")),
        ("disk-owner", _) => format!("set `{}: 1000`", key("podSecurityContext.fsGroup")),
        ("ephemeral-data", At::Pod("emptyDir")) => format!("remove `ephemeral` from `{}`", key("storage")),
        ("eviction-budget", At::Object) => inside("disruptionBudget"),
        ("converter-registry", _) => "enable `schemaRegistry`, or set `external.schemaRegistry.url`".into(),
        ("client-credentials", At::Property(name)) if name.ends_with("schema.registry.url") => {
            format!("set `schemaRegistry.authentication` in place of the login in its `config`, or {usual}")
        }
        ("bootstrap-protocol" | "connector-login", At::Property(name)) => format!(
            "remove `{name}` and the login from `{}`: `kafka.clientListener`, or `external.kafka.tls` and \
             `external.kafka.authentication`, set them for all clients",
            key("config")
        ),
        ("clashing-properties", At::Property(name)) if name.ends_with("store.type") => {
            format!("give it PEM without a password, or set `{name}` to JKS or PKCS12 in `{}`", key("config"))
        }
        ("void-property", At::Property(name)) if name == "super.users" || name.starts_with("allow.everyone") => {
            "remove it, or set `security.mode: strict` and use `kafka.authorization`".into()
        }
        (_, At::Container(field)) if let Some(probe) = field.strip_suffix("Probe") => {
            // Some of these have named their keys.
            return (!usual.contains(".probes.")).then(|| inside(&format!("probes.{probe}")));
        }
        (_, At::Container(field @ ("image" | "resources"))) => inside(field),
        (_, At::Container("log4j")) => inside("logging.log4j"),
        (_, At::Pod("storageClassName")) => inside("storage"),
        (_, At::Pod(field @ ("terminationGracePeriodSeconds" | "sidecars" | "initContainers"))) => inside(field),
        (_, At::Pod("runAsNonRoot")) => inside("podSecurityContext"),
        ("anti-affinity" | "same-rack", At::Pod(_)) => inside("placement"),
        _ => return None,
    })
}
