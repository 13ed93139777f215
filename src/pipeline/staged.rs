//! The settings of a platform that may need stages to change, as lines of `SUBJECT=CHECKSUM` in its carried values.
//!
//! They let a tool that cannot run the planner, such as Helm, tell a plain change from one that may need a plan. A change is plain
//! if each line of the running platform is also one of the new manifests, or its subject is gone. Only a subject below
//! `kafka.listeners.` may not go. The rule errs on the safe side: it refuses some changes for which the planner has one stage.
//!
//! A checksum covers only fields that are named here, so that another version of cpgen gives the same lines.

use std::collections::BTreeMap;

use serde_json::{Value, json};
use sha2::{Digest, Sha256};

use crate::manifest::Object;
use crate::model::part::listener::Listener;
use crate::model::part::sasl::{Logins, Mechanism};
use crate::model::part::tls::ClientAuth;
use crate::model::security::interfaces;
use crate::model::{Platform, Values};

/// The key in the ConfigMap. Lines with other checksums for the same settings need another version.
pub(crate) const KEY: &str = "staged-settings.v1";

const NODES: [&str; 3] = ["kafka", "kraft", "zookeeper"];

/// The properties by which nodes find each other and their data. Users can set them beside the values that derive them.
const OF_NODES: [&str; 10] = [
    "authorizer.class.name",
    "controller.listener.names",
    "controller.quorum.bootstrap.servers",
    "controller.quorum.voters",
    "inter.broker.listener.name",
    "inter.broker.protocol.version",
    "log.dirs",
    "sasl.mechanism.controller.protocol",
    "sasl.mechanism.inter.broker.protocol",
    "zookeeper.connect",
];

/// The settings, by subject.
pub(super) struct StagedSettings(BTreeMap<String, Value>);

impl StagedSettings {
    /// Takes those that the resolved platform no longer shows.
    pub fn of_values(values: &Values) -> StagedSettings {
        let Values { kafka, kraft, security, .. } = values;
        let mut settings = BTreeMap::new();
        if kafka.enabled {
            for (name, listener) in &kafka.listeners {
                settings.insert(format!("kafka.listeners.{name}"), for_clients(listener));
            }
            let (name, listener) = kraft.dialled();
            settings.insert("kraft.listener".to_owned(), json!([name, for_clients(listener)]));
            settings.insert("kafka.clientListener".to_owned(), json!(kafka.client_listener));
            settings.insert("kraft.metadataVersion".to_owned(), json!(kraft.metadata_version));
            settings.insert("kraft.clusterId".to_owned(), json!(kraft.cluster_id));
        }
        let issuer = security.issuer.as_ref().map(|issuer| [&issuer.name, &issuer.kind, &issuer.group]);
        settings.insert("security.issuer".to_owned(), json!([issuer, security.ca_generation]));
        for interface in interfaces(values) {
            if let Some(tls) = interface.tls.filter(|tls| tls.is_pem()) {
                settings.insert(format!("{}.tls", interface.path.join(".")), json!(tls.secret));
            }
        }
        for (name, mirror) in &values.mirrors {
            let counts: BTreeMap<_, _> = mirror.config.iter().filter(|(key, _)| is_replication(key)).collect();
            settings.insert(format!("mirrors.{name}.config"), json!(counts));
        }
        StagedSettings(settings)
    }

    /// Adds those of the rendered objects, and returns the lines.
    pub fn lines(self, platform: &Platform, objects: &[Object]) -> String {
        let mut settings = self.0;
        let (mut sizes, mut versions) = (BTreeMap::new(), BTreeMap::new());
        for instance in &platform.instances {
            let own = || objects.iter().filter(|object| object.component() == instance.folder);
            let set = own().find(|object| object.kind() == "StatefulSet" && object.name() == instance.name);
            if let Some(set) = set {
                let fixed = ["selector", "serviceName", "podManagementPolicy", "volumeClaimTemplates"];
                let fixed = json!(fixed.map(|field| &set.value["spec"][field]));
                settings.insert(format!("{}.storage", instance.folder), fixed);
            }
            if set.is_some() && NODES.contains(&instance.component) {
                let pool = platform.cluster.pools.iter().find(|pool| pool.stateful_set == instance.name);
                let roles = pool.map(|pool| (pool.ids.start, pool.roles.property()));
                sizes.insert(&instance.name, json!([instance.replicas, roles]));
                versions.insert(instance.component, instance.labels.get("app.kubernetes.io/version"));
            }
            let mut properties: Vec<&str> = own().flat_map(staged_properties).collect();
            properties.sort_unstable();
            if !properties.is_empty() {
                settings.insert(format!("{}.config", instance.folder), json!(properties));
            }
        }
        settings.insert("nodes".to_owned(), json!(sizes));
        settings.insert("version".to_owned(), json!(versions));
        settings.insert("metadata".to_owned(), json!([platform.metadata, platform.quorum]));
        let line =
            |(subject, setting): (String, Value)| format!("{subject}={:.8x}\n", Sha256::digest(setting.to_string()));
        settings.into_iter().map(line).collect()
    }
}

/// Returns what the clients of a listener depend on.
fn for_clients(listener: &Listener) -> Value {
    let login = |(mechanism, logins): (Mechanism, Logins)| {
        json!([mechanism.name(), (mechanism == Mechanism::Plain).then_some([logins.secret, logins.brokers])])
    };
    let settings = json!([
        listener.port,
        [listener.protocol(), listener.exposed_protocol()],
        listener.tls.as_ref().map(|tls| (&tls.secret, tls.client_auth == ClientAuth::Required)),
        Vec::from_iter(listener.mechanisms().into_iter().map(login)),
        listener.oauth().map(|oauth| [&oauth.issuer, &oauth.audience]),
        listener.expose.hosts(listener.port).map(|hosts| (hosts.host, hosts.port)),
        listener.expose.node_port.as_ref().map(|ports| (ports.first, &ports.advertise.host)),
    ]);
    // Running platforms have stored the digest of the list above.
    match listener.expose.first_port().filter(|_| listener.expose.node_port.is_none()) {
        Some(first) => json!([settings, first]),
        None => settings,
    }
}

/// True for a number of replicas that a server stores when it creates a topic or the cluster.
fn is_replication(key: &str) -> bool {
    let endings = ["replication.factor", ".replication", ".topic.replicas", "min.insync.replicas", "min.isr"];
    endings.iter().any(|ending| key.ends_with(ending)) && key != "default.replication.factor"
}

/// Iterates over the lines with such properties in the files of a ConfigMap.
fn staged_properties(object: &Object) -> impl Iterator<Item = &str> {
    let files = object.value["data"].as_object().into_iter().flatten();
    let texts = files.filter(|(name, _)| name.ends_with(".properties")).filter_map(|(_, text)| text.as_str());
    let is_staged =
        |line: &&str| line.split_once('=').is_some_and(|(key, _)| is_replication(key) || OF_NODES.contains(&key));
    texts.flat_map(str::lines).filter(is_staged)
}
