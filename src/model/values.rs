use std::sync::{Arc, LazyLock};

use indexmap::IndexMap;
use kube_verdict::source::Source;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use serde_json::Value;

use super::component::connect::Connect;
use super::component::control_center::ControlCenter;
use super::component::kafka::Kafka;
use super::component::kraft::Kraft;
use super::component::ksql::Ksql;
use super::component::monitoring::Monitoring;
use super::component::provisioning::{Connector, Group, Loaded, Provisioning, Quotas, Schema, Team, Topic, User};
use super::component::rest_proxy::RestProxy;
use super::component::schema_registry::SchemaRegistry;
use super::component::zookeeper::Zookeeper;
use super::gitops::Gitops;
use super::mirror::Mirror;
use super::part::format::{self, Namespace, PlatformName};
use super::part::{image, plugin, quantity, version};
use super::resolved::SELF_BALANCING;
use super::section::*;
use super::security::SecuritySection;
use crate::values::{Formats, Tree, from_value};

/// The values of one Confluent Platform in one namespace. An empty file means all defaults.
#[derive(Clone, Debug, PartialEq, Deserialize, Serialize, JsonSchema)]
#[serde(default, deny_unknown_fields, rename_all = "camelCase")]
#[schemars(!default, transform = super::part::settings::add_defaults::<Values>)]
pub struct Values {
    /// Name of the platform. All object names begin with it. `--name` overrides it.
    pub name: PlatformName,
    /// Namespace of all objects. `-n` overrides it. Unset: the manifests name none, and `kubectl apply -n` decides. Brokers
    /// then advertise short names, which only pods of the same namespace can resolve.
    pub namespace: Option<Namespace>,
    /// The Kubernetes cluster that the manifests are for.
    pub kubernetes: Kubernetes,
    /// Version and edition of Confluent Platform.
    pub platform: PlatformSection,
    /// Settings for all images.
    pub images: Images,
    /// TLS, authentication and authorization for the whole platform.
    pub security: SecuritySection,
    /// Settings for all components. A component's own settings override them.
    pub defaults: Defaults,
    /// The ZooKeeper ensemble. Deployed only if Kafka keeps its metadata in ZooKeeper.
    pub zookeeper: Zookeeper,
    /// The KRaft controllers. Deployed only if Kafka keeps its metadata in KRaft.
    pub kraft: Kraft,
    /// The Kafka brokers.
    pub kafka: Kafka,
    /// Schema Registry.
    pub schema_registry: SchemaRegistry,
    /// Kafka Connect.
    pub connect: Connect,
    /// REST Proxy.
    pub rest_proxy: RestProxy,
    /// ksqlDB.
    pub ksql: Ksql,
    /// Control Center.
    pub control_center: ControlCenter,
    /// Addresses of components that run outside this platform. An address is used only if the component is disabled
    /// here.
    pub external: External,
    /// The topics, by name. A topic that is not listed stays as it is.
    pub topics: IndexMap<String, Topic>,
    /// The users, by name: `shop`, or the subject of a certificate: `CN=shop`. A user that is not listed stays as it is.
    pub users: IndexMap<String, User>,
    /// Quotas by `client.id`, for clients whose user has none. `*` is the default for all client ids. `{}` removes the quotas, and an
    /// id that is not listed stays as it is.
    pub client_quotas: IndexMap<String, Quotas>,
    /// The properties of groups, by `group.id`. From Confluent Platform 8.0 on. A group that is not listed stays as it is.
    pub groups: IndexMap<String, Group>,
    /// The connectors, by name. A connector that is not listed stays as it is.
    pub connectors: IndexMap<String, Connector>,
    /// The subjects of Schema Registry, by name. A subject that is not listed stays as it is.
    pub schemas: IndexMap<String, Schema>,
    /// Other Kafka clusters that MirrorMaker 2 copies into this one, by name: for disaster recovery, or for a migration.
    pub mirrors: IndexMap<String, Mirror>,
    /// Teams with sections of their own, by name. Each has a Job, which leaves the entries of others alone.
    pub teams: IndexMap<String, Team>,
    /// The Jobs that make `topics`, `users`, `connectors` and `schemas` so.
    pub provisioning: Provisioning,
    /// Objects for the Prometheus Operator and for Grafana. They restart no pods.
    pub monitoring: Monitoring,
    /// Changes in stages under Argo CD and Flux.
    pub gitops: Gitops,
    /// Names of the rendered objects.
    pub naming: Naming,
    /// Your own manifests, such as an ExternalSecret. They are validated, labelled, patched and pruned with the platform. A
    /// Secret may have no data.
    pub extra_objects: Vec<Value>,
    /// Patches for rendered objects, for fields that have no setting.
    pub patches: Vec<PatchSettings>,
    /// Risks and points of no return that you have reviewed, each with your reason. `cpgen diff` prints the keys. A key accepts
    /// one risk, and only in the change that adds it.
    pub accept: IndexMap<String, String>,
    /// Your own settings for the templates of `--templates`, which see them as `platform.extra`.
    pub extra: IndexMap<String, Value>,
}

impl Default for Values {
    fn default() -> Values {
        Values {
            name: PlatformName("cp".into()),
            namespace: None,
            kubernetes: Kubernetes::default(),
            platform: PlatformSection::default(),
            images: Images::default(),
            security: SecuritySection::default(),
            defaults: Defaults::default(),
            zookeeper: Zookeeper::default(),
            kraft: Kraft::default(),
            kafka: Kafka::default(),
            schema_registry: SchemaRegistry::default(),
            connect: Connect::default(),
            rest_proxy: RestProxy::default(),
            ksql: Ksql::default(),
            control_center: ControlCenter::default(),
            external: External::default(),
            topics: IndexMap::new(),
            users: IndexMap::new(),
            client_quotas: IndexMap::new(),
            groups: IndexMap::new(),
            connectors: IndexMap::new(),
            schemas: IndexMap::new(),
            mirrors: IndexMap::new(),
            teams: IndexMap::new(),
            provisioning: Provisioning::default(),
            monitoring: Monitoring::default(),
            gitops: Gitops::default(),
            naming: Naming::default(),
            extra_objects: Vec::new(),
            patches: Vec::new(),
            accept: IndexMap::new(),
            extra: IndexMap::new(),
        }
    }
}

impl Values {
    /// True if the platform's brokers move partitions by themselves, which is the default of the enterprise edition.
    pub(crate) fn is_self_balancing(&self) -> bool {
        let is_off =
            self.kafka.config.get(SELF_BALANCING).is_some_and(|text| text.trim().eq_ignore_ascii_case("false"));
        self.kafka.enabled && self.platform.edition == Edition::Enterprise && !is_off
    }

    /// Loads the queries and schemas that the values name. `read` gets the path of the key, and the name of the file.
    pub(crate) fn load_files<E>(
        &mut self,
        mut read: impl FnMut(&[&str], &str) -> Result<Option<Arc<Source>>, E>,
    ) -> Result<(), E> {
        let mut load = |path: &[&str], name: &Option<String>| name.as_ref().map_or(Ok(None), |name| read(path, name));
        let queries = &mut self.ksql.queries;
        queries.loaded = load(&["ksql", "queries", "file"], &queries.file)?.map(Loaded);
        for (name, cluster) in &mut self.ksql.clusters {
            let queries = &mut cluster.queries;
            queries.loaded = load(&["ksql", "clusters", name, "queries", "file"], &queries.file)?.map(Loaded);
        }
        for (name, schema) in &mut self.schemas {
            schema.loaded = load(&["schemas", name, "file"], &schema.file)?.map(Loaded);
        }
        for (team, own) in &mut self.teams {
            for (name, schema) in own.schemas.iter_mut().flatten() {
                schema.loaded = load(&["teams", team, "schemas", name, "file"], &schema.file)?.map(Loaded);
            }
        }
        Ok(())
    }

    /// Returns the users of the platform and of all teams, each after its team and its name.
    pub(crate) fn all_users(&self) -> impl Iterator<Item = (Option<&str>, &str, &User)> {
        let of_teams = self.teams.iter().filter_map(|(name, team)| Some((Some(name.as_str()), team.users.as_ref()?)));
        let sections = std::iter::once((None, &self.users)).chain(of_teams);
        sections.flat_map(|(team, users)| users.iter().map(move |(name, user)| (team, name.as_str(), user)))
    }

    /// Returns the connectors of the platform and of all teams.
    pub fn all_connectors(&self) -> impl Iterator<Item = &Connector> {
        let of_teams = self.teams.values().flat_map(|team| &team.connectors);
        std::iter::once(&self.connectors).chain(of_teams).flat_map(IndexMap::values)
    }
}

/// Returns the built-in defaults, the lowest layer of the values.
pub fn defaults() -> &'static Tree {
    static DEFAULTS: LazyLock<Tree> =
        LazyLock::new(|| from_value(serde_json::to_value(Values::default()).unwrap_or(Value::Null)));
    &DEFAULTS
}

/// Lists the format checks of types. The reader finds a check by the name of the type. `_Checked` makes a name that no
/// type has an error of the compiler, so that a renamed type cannot lose its check.
macro_rules! formats {
    ($($module:ident::$type:ident: $check:ident,)*) => {
        Formats {
            checks: &[$({
                type _Checked = $module::$type;
                (stringify!($type), $module::$check)
            },)* ("kafka.replicas", format::replicas_beside_pools)],
            // `key_help` knows the words of other charts.
            synonyms: &[],
            defaults,
        }
    };
}

/// The format checks of scalar types.
pub const FORMATS: Formats = formats! {
    format::PlatformName: platform_name,
    format::Namespace: namespace,
    format::ReleaseName: release_name,
    format::Domain: domain,
    format::IpAddress: ip_address,
    format::SecretName: secret_name,
    format::JvmOption: jvm_option,
    image::Registry: registry,
    image::Repository: repository,
    image::Tag: tag,
    image::Digest: digest,
    image::ImageReference: image_reference,
    plugin::Url: url,
    plugin::Coordinates: coordinates,
    plugin::Checksum: checksum,
    plugin::Reference: reference,
    plugin::Folder: folder,
    format::Port: port,
    format::NodePort: node_port,
    format::Replicas: replicas,
    format::Seconds: seconds,
    format::Count: count,
    format::Schedule: schedule,
    format::NodeId: node_id,
    format::ClusterId: cluster_id,
    quantity::Quantity: quantity,
    quantity::Bytes: bytes,
    version::PlatformVersion: platform_version,
    version::KubernetesVersion: kubernetes_version,
};
