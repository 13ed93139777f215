//! The section `mirrors`: MirrorMaker 2 copies another Kafka into this platform.

mod check;
mod clients;
mod connectors;
mod copies;
mod names;

use indexmap::IndexMap;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::Values;
use super::component::connect::Connect;
use super::part::format::Count;
use super::part::sasl::ClientAuthentication;
use super::part::tls::ClientTls;
use super::resolved::Security;
use super::section::ExternalKafka;
pub(crate) use check::check;
pub(crate) use clients::check as check_clients;
pub(crate) use connectors::{BYTES, ELIGIBLE, MARK, connector_names, expand};
pub(crate) use copies::{SHORTEN, copy_matcher, equip_workers, listed};
pub(crate) use names::Names;

/// A copy of another Kafka cluster. Topics keep their names.
#[derive(Clone, Debug, PartialEq, Deserialize, Serialize, JsonSchema)]
#[serde(default, deny_unknown_fields, rename_all = "camelCase")]
pub struct Mirror {
    /// Its state. After a failover it must stay `stopped`.
    pub state: MirrorState,
    /// The cluster that it copies. The mirror only reads there.
    pub source: MirrorSource,
    /// The topics to copy, as regular expressions that match whole names.
    pub topics: Vec<String>,
    /// Topics to leave out, beside the internal ones of Kafka, Connect, ksqlDB, Confluent and cpgen.
    pub excluded_topics: Vec<String>,
    /// The groups whose offsets follow, as regular expressions. Share groups, Streams groups and sink connectors get theirs in a
    /// planned failover.
    pub groups: Vec<String>,
    /// Groups to leave out, beside those of ksqlDB and console consumers.
    pub excluded_groups: Vec<String>,
    /// Copy the topic of Schema Registry, so that schemas keep their ids. While the mirror runs, the registry of this platform
    /// is read-only.
    pub schemas: bool,
    /// The copies follow the configuration of their source. `false`: `topics` may list them, and only retention, cleanup policy,
    /// compression and the limits on records follow, unless `topics` names them.
    pub sync_topic_configs: bool,
    /// Copies that have records also follow a shorter retention or a compaction of their source, which deletes records. `false`:
    /// their retention only grows.
    pub shorten_copies: bool,
    /// The recovery point objective (RPO): alerts fire when records or offsets have no copy after this many seconds.
    pub rpo_seconds: Count,
    /// The Connect cluster that runs it: `main`, or a key of `connect.clusters`.
    pub connect: Option<String>,
    /// The most tasks that copy records.
    pub tasks: Count,
    /// Let the provisioning watcher restart its failed tasks, with pauses that grow from ten seconds to ten minutes. Each restart
    /// can copy some records twice.
    pub restart_on_failure: bool,
    /// Further properties of its connectors: `producer.override.compression.type: gzip`.
    pub config: IndexMap<String, String>,
}

impl Default for Mirror {
    fn default() -> Mirror {
        Mirror {
            state: MirrorState::Running,
            source: MirrorSource::default(),
            topics: vec![".*".to_owned()],
            excluded_topics: Vec::new(),
            groups: vec![".*".to_owned()],
            excluded_groups: Vec::new(),
            schemas: true,
            sync_topic_configs: true,
            shorten_copies: false,
            rpo_seconds: Count(300),
            connect: None,
            tasks: Count(4),
            restart_on_failure: false,
            config: IndexMap::new(),
        }
    }
}

/// The state of a mirror.
#[derive(Clone, Copy, Debug, PartialEq, Deserialize, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub enum MirrorState {
    /// It copies, and nobody else may write to the copies.
    Running,
    /// Its connectors wait without tasks.
    Stopped,
    /// Its connectors are deleted. The copies stay.
    Absent,
}

/// The Kafka cluster that a mirror copies.
#[derive(Clone, Debug, Default, PartialEq, Deserialize, Serialize, JsonSchema)]
#[serde(default, deny_unknown_fields, rename_all = "camelCase")]
pub struct MirrorSource {
    /// Addresses of brokers, as in `bootstrap.servers`: `k-0:9092,k-1:9092`.
    pub bootstrap: String,
    /// TLS settings. Unset: connections are not encrypted.
    pub tls: Option<ClientTls>,
    /// SASL authentication. Unset: the mirror connects without it.
    pub authentication: Option<ClientAuthentication>,
}

impl MirrorSource {
    fn as_external(&self) -> ExternalKafka {
        let MirrorSource { bootstrap, tls, authentication } = self.clone();
        ExternalKafka { bootstrap, tls, authentication, ..ExternalKafka::default() }
    }

    pub(crate) fn security(&self) -> Security {
        self.as_external().security()
    }
}

impl Mirror {
    pub(crate) fn is_running(&self) -> bool {
        self.state == MirrorState::Running
    }

    /// Returns the key of its Connect cluster in `connect.clusters`. `None`: the main one.
    pub(crate) fn cluster(&self) -> Option<&str> {
        self.connect.as_deref().filter(|name| *name != super::resolved::MAIN)
    }

    /// Returns the settings of its workers, if they are deployed.
    fn workers<'v>(&self, values: &'v Values) -> Option<&'v Connect> {
        let own = self.cluster().map_or(Some(&values.connect), |name| values.connect.clusters.get(name));
        own.filter(|own| own.enabled && values.connect.enabled)
    }

    /// True if it makes the platform's Schema Registry read-only.
    pub(crate) fn owns_registry(&self, values: &Values) -> bool {
        self.is_running() && self.schemas && values.schema_registry.enabled
    }
}
