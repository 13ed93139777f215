use std::collections::BTreeMap;

use kube_verdict::diff::{Id, Risk, Stake};
use kube_verdict::pod::{items, pod_template};
use serde_json::Value;

use super::environment::{files, variables};
use super::image::{Image, names};
use super::listener::derived;
use super::maps::ConfigMaps;
use super::mount::{Mount, mounts};
use super::shell::Variables;
use super::start::{is_client, is_for_start, only_sets_variables, starts_image};
use crate::dialect::{bitnami, cpgen};
use crate::properties::{as_written, of_variable, prefix, read};
use crate::property::Version;

/// The properties of a process. A value that only a pod knows is a placeholder: `{pod}`, `{hostIP}`, `{31090+ordinal}`,
/// or `{secret NAME/KEY}`.
pub type Properties = BTreeMap<String, String>;

/// A program of Kafka's platform.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Program {
    /// A broker, a controller or both.
    Kafka,
    ZooKeeper,
    Connect,
    Ksql,
    RestProxy,
    SchemaRegistry,
    ControlCenter,
    /// A producer or a consumer, known from its properties file only.
    Client,
}

/// Where a process was found.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Origin {
    /// A container, whose image and variables say everything.
    Container,
    /// A resource of an operator, which adds other settings.
    Operator,
    /// A properties file. Its environment is unknown.
    File,
}

/// The maker of an image. The start scripts differ.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Vendor {
    Confluent,
    Apache,
    Other,
}

impl Vendor {
    pub(super) fn of(image: &str) -> Vendor {
        match names(image) {
            ("apache", _) => Vendor::Apache,
            (_, name) if name.starts_with("cp-") => Vendor::Confluent,
            _ => Vendor::Other,
        }
    }
}

/// How a program is recognised and configured.
struct Signs {
    program: Program,
    /// The beginnings of the names of its images.
    images: &'static [&'static str],
    /// The prefix of the variables that its images turn into properties.
    prefix: &'static str,
    /// The names of its properties file.
    files: &'static [&'static str],
    /// It has at least one of these properties.
    needs: &'static [&'static str],
}

const PROGRAMS: [Signs; 7] = [
    Signs {
        program: Program::Kafka,
        images: &["cp-kafka", "cp-server", "cp-enterprise-kafka", "kafka"],
        prefix: prefix::KAFKA,
        files: &["server.properties", "controller.properties", "broker.properties", "kafka.properties"],
        needs: &["process.roles", "zookeeper.connect"],
    },
    Signs {
        program: Program::ZooKeeper,
        images: &["cp-zookeeper"],
        prefix: prefix::ZOOKEEPER,
        files: &["zookeeper.properties", "zoo.cfg"],
        needs: &["dataDir", "client.port"],
    },
    Signs {
        program: Program::Connect,
        images: &["cp-kafka-connect", "cp-kafka-connect-base", "cp-server-connect", "cp-server-connect-base"],
        prefix: prefix::CONNECT,
        files: &["connect-distributed.properties"],
        needs: &["config.storage.topic"],
    },
    Signs {
        program: Program::Ksql,
        images: &["cp-ksqldb-server", "ksqldb-server"],
        prefix: prefix::KSQL,
        files: &["ksql-server.properties"],
        needs: &["bootstrap.servers", "ksql.streams.bootstrap.servers"],
    },
    Signs {
        program: Program::RestProxy,
        images: &["cp-kafka-rest"],
        prefix: prefix::REST_PROXY,
        files: &["kafka-rest.properties"],
        needs: &["bootstrap.servers"],
    },
    Signs {
        program: Program::SchemaRegistry,
        images: &["cp-schema-registry"],
        prefix: prefix::SCHEMA_REGISTRY,
        files: &["schema-registry.properties"],
        needs: &["kafkastore.bootstrap.servers", "kafkastore.connection.url"],
    },
    Signs {
        program: Program::ControlCenter,
        images: &["cp-enterprise-control-center", "cp-enterprise-control-center-next-gen"],
        prefix: prefix::CONTROL_CENTER,
        files: &["control-center.properties"],
        needs: &["confluent.controlcenter.id"],
    },
];

impl Program {
    /// The prefix of the variables that its images turn into properties.
    pub fn prefix(self) -> &'static str {
        PROGRAMS.iter().find(|signs| signs.program == self).map_or("", |signs| signs.prefix)
    }
}

impl Signs {
    /// True if an image is one of this program: `registry/confluentinc/cp-kafka:8.3.0`.
    fn is_of(&self, image: &str) -> bool {
        self.images.contains(&names(image).1)
    }
}

const ADVERTISED: &str = "advertised.listeners";

/// A process of Kafka's platform in the pods of a workload.
pub struct Process<'o> {
    /// The object with the process. A service of a Compose file and a properties file have only a name.
    pub id: &'o Id,
    /// The whole object.
    pub value: &'o Value,
    /// The `spec` of its pods.
    pub pod: &'o Value,
    pub container: &'o Value,
    pub origin: Origin,
    pub program: Program,
    pub image: Option<Image>,
    pub vendor: Vendor,
    /// True if cpgen's manifests say more about the image than its name does.
    pub is_renamed: bool,
    /// True if `variables` are all that the container gets, and its image starts with them as usual.
    pub knows_variables: bool,
    /// True if `properties` are all that the program reads, apart from its defaults.
    pub is_complete: bool,
    pub replicas: i64,
    /// The name of the cluster in the resources of an operator, else empty.
    pub owner: String,
    pub properties: Properties,
    /// The environment, with the variables that the start script sets.
    pub variables: Variables,
    /// The values of `advertised.listeners`: for all brokers, then for single ones.
    pub advertised: Vec<String>,
    /// Those for single brokers.
    pub advertised_by_id: BTreeMap<i64, String>,
    pub mounts: Vec<Mount>,
    pub cluster_id: Option<String>,
    /// The id of the Kafka node in the first pod.
    pub first_id: Option<i64>,
}

impl<'o> Process<'o> {
    /// Returns the processes in the pods of an object.
    pub fn of(id: &'o Id, value: &'o Value, maps: &ConfigMaps) -> Vec<Process<'o>> {
        let spec = pod_template(value).and_then(|template| template.get("spec"));
        let containers = spec.into_iter().flat_map(|spec| items(spec, "containers").map(move |one| (spec, one)));
        containers.filter_map(|(spec, container)| process((id, value), spec, container, maps)).collect()
    }

    /// Returns a process that is not a container.
    pub fn plain(
        id: &'o Id,
        value: &'o Value,
        origin: Origin,
        program: Program,
        properties: Properties,
    ) -> Process<'o> {
        let first_id = ["node.id", "broker.id"].iter().find_map(|property| properties.get(*property)?.parse().ok());
        Process {
            id,
            value,
            pod: &Value::Null,
            container: &Value::Null,
            origin,
            program,
            image: None,
            vendor: Vendor::Other,
            is_renamed: false,
            knows_variables: false,
            is_complete: origin == Origin::File && is_whole(program, &properties),
            replicas: 1,
            owner: String::new(),
            advertised: properties.get(ADVERTISED).cloned().into_iter().collect(),
            properties,
            variables: Variables::new(),
            advertised_by_id: BTreeMap::new(),
            mounts: Vec::new(),
            cluster_id: None,
            first_id,
        }
    }

    pub fn namespace(&self) -> &'o str {
        &self.id.namespace
    }

    /// The value of a property. An empty one counts as not set.
    pub fn get(&self, property: &str) -> Option<&str> {
        self.properties.get(property).map(|value| value.trim()).filter(|value| !value.is_empty())
    }

    /// The items of a property that is a list.
    pub fn list(&self, property: &str) -> impl Iterator<Item = &str> {
        self.get(property).unwrap_or_default().split(',').map(str::trim).filter(|item| !item.is_empty())
    }

    /// The version of Apache Kafka.
    pub fn version(&self) -> Option<Version> {
        self.image.map(Image::version)
    }

    /// The image of its container, or an empty text.
    pub fn reference(&self) -> &'o str {
        self.container.get("image").and_then(Value::as_str).unwrap_or_default()
    }

    /// True if a property is `true`.
    pub fn is_on(&self, property: &str) -> bool {
        self.get(property).is_some_and(|text| text.eq_ignore_ascii_case("true"))
    }

    /// True if a property is `false`.
    pub fn is_off(&self, property: &str) -> bool {
        self.get(property).is_some_and(|text| text.eq_ignore_ascii_case("false"))
    }

    /// True for a container in a manifest of Kubernetes, and not in a Compose file.
    pub fn is_in_cluster(&self) -> bool {
        self.origin == Origin::Container && self.value.get("metadata").is_some()
    }

    /// True if the container begins with the start script of its image.
    pub fn runs_image(&self) -> bool {
        starts_image(self.container)
    }

    /// The ports on which a Kafka node listens. A port that only the pod knows is left out.
    pub fn ports(&self) -> impl Iterator<Item = i64> {
        let property = if self.get("listeners").is_some() { "listeners" } else { ADVERTISED };
        self.list(property).filter_map(|text| text.rsplit_once(':')?.1.parse().ok())
    }

    pub fn is_kraft(&self) -> bool {
        self.program == Program::Kafka && self.get("process.roles").is_some()
    }

    pub fn is_controller(&self) -> bool {
        self.program == Program::Kafka && self.list("process.roles").any(|role| role == "controller")
    }

    pub fn is_broker(&self) -> bool {
        let is_pure_controller = self.is_controller() && !self.list("process.roles").any(|role| role == "broker");
        self.program == Program::Kafka && !is_pure_controller
    }

    /// The namespace and the quorum addresses, which are the same for all nodes of a cluster.
    pub fn cluster(&self) -> [String; 2] {
        let properties = ["controller.quorum.voters", "controller.quorum.bootstrap.servers", "zookeeper.connect"];
        let quorum = properties.iter().find_map(|property| self.get(property)).unwrap_or_default();
        let name = if self.owner.is_empty() { quorum } else { &self.owner };
        [self.namespace().to_owned(), name.to_owned()]
    }

    /// `brokers`, `controllers`, or what else runs here.
    pub fn title(&self) -> &'static str {
        match self.program {
            Program::Kafka if self.is_broker() => "brokers",
            Program::Kafka => "controllers",
            Program::ZooKeeper => "ZooKeeper servers",
            Program::Connect => "workers",
            Program::Ksql => "ksqlDB servers",
            Program::RestProxy => "REST Proxy",
            Program::SchemaRegistry => "Schema Registry",
            Program::ControlCenter => "Control Center",
            Program::Client => "clients",
        }
    }

    pub fn risk(&self, stake: Stake, rule: &'static str, sentence: String, instead: impl Into<String>) -> Risk {
        Risk { stake, object: self.id.clone(), rule, sentence, instead: instead.into() }
    }
}

fn process<'o>(
    (id, value): (&'o Id, &'o Value),
    spec: &'o Value,
    container: &'o Value,
    maps: &ConfigMaps,
) -> Option<Process<'o>> {
    let namespace = &id.namespace;
    let text = |field: &str| container.get(field).and_then(Value::as_str);
    let image = text("image").unwrap_or_default();
    let words = || items(container, "command").chain(items(container, "args")).filter_map(Value::as_str);
    if is_client(&words().collect::<Vec<_>>().join(" ")) {
        return None;
    }
    let variables = variables(container, namespace, maps);
    let files = files(spec, container, namespace, maps);
    let texts = |names: &'static [&str]| files.iter().filter(|(name, _)| names.contains(name)).map(|(_, text)| *text);
    let of_pod: Properties = texts(&[cpgen::POD_FILE]).flat_map(pairs).collect();
    // The name of the image counts more than variables, which people copy from one server to another.
    let named = PROGRAMS.iter().filter(|signs| signs.is_of(image) && signs.program != Program::Kafka);
    let has_bitnami_variables = variables.keys().any(|name| name.starts_with(bitnami::PREFIX));
    let (signs, properties) = named.chain(&PROGRAMS).find_map(|signs| {
        let mut properties = Properties::new();
        // The start scripts of cpgen turn no variable into a property.
        for (name, value) in variables.iter().filter(|_| !variables.contains_key(cpgen::CHECKSUM_VARIABLE)) {
            if has_bitnami_variables && name == bitnami::LOG_FOLDER {
                continue;
            }
            if let Some(rest) = name.strip_prefix(signs.prefix) {
                let of_bitnami = name.strip_prefix(bitnami::PREFIX);
                properties.insert(of_variable(of_bitnami.unwrap_or(rest)), as_written(value));
            }
        }
        properties.extend(of_pod.clone());
        properties.extend(texts(signs.files).flat_map(pairs));
        let is_complete = signs.needs.iter().any(|property| properties.contains_key(*property));
        let has_any = properties.keys().any(|name| !is_for_start(name));
        let is_own = signs.is_of(image) && (has_any || Vendor::of(image) != Vendor::Other && starts_image(container));
        (is_complete || is_own).then_some((signs, properties))
    })?;
    let by_name = (Vendor::of(image), Image::parse(image));
    let (vendor, contents) = match variables.contains_key(cpgen::CHECKSUM_VARIABLE) && by_name.0 != Vendor::Apache {
        true => (Vendor::Confluent, cpgen::image(value, image, &properties).or(by_name.1)),
        false => by_name,
    };
    let is_known = vendor != Vendor::Other && is_known(container, namespace, maps);
    let knows_variables = is_known && (words().next().is_none() || only_sets_variables(&words().collect::<Vec<_>>()));
    let has_pod_file = files.iter().any(|(name, _)| *name == cpgen::POD_FILE);
    let is_complete = knows_variables || is_known && has_pod_file && words().all(|word| !word.contains('='));
    let mut properties = properties;
    properties.extend(cpgen::secrets(spec));
    if vendor == Vendor::Confluent && signs.program == Program::Kafka && knows_variables {
        derived(&mut properties);
    }
    let is_complete = is_complete && is_whole(signs.program, &properties);
    let number = |pointer: &str| value.pointer(pointer).and_then(Value::as_i64);
    let replicas = number("/spec/replicas").unwrap_or(1).max(0);
    let cluster_id = [cpgen::CLUSTER_ID, "CLUSTER_ID", "KAFKA_CLUSTER_ID", "KAFKA_KRAFT_CLUSTER_ID"];
    let cluster_id = cluster_id.iter().find_map(|name| variables.get(*name)).filter(|id| !id.is_empty()).cloned();
    let own = ["node.id", "broker.id"].iter().find_map(|property| properties.get(*property));
    let first_id = own.and_then(|id| match id.as_str() {
        "{id}" => variables.get(cpgen::FIRST_ID)?.parse().ok(),
        "{ordinal}" => Some(0),
        id => match id.strip_prefix('{').and_then(|id| id.strip_suffix("+ordinal}")) {
            Some(first) => first.parse().ok(),
            None => id.parse().ok().filter(|_| replicas == 1),
        },
    });
    let mut advertised: Vec<String> = properties.get(ADVERTISED).cloned().into_iter().collect();
    let mut advertised_by_id = BTreeMap::new();
    for (broker, text) in files.iter().filter_map(|(name, text)| Some((cpgen::broker_of_file(name)?, text))) {
        let last = pairs(text).filter(|(name, _)| name == ADVERTISED).last();
        advertised_by_id.extend(last.map(|(_, listeners)| (broker, listeners)));
    }
    advertised.extend(advertised_by_id.values().cloned());
    Some(Process {
        id,
        value,
        pod: spec,
        container,
        origin: Origin::Container,
        program: signs.program,
        image: contents,
        vendor,
        is_renamed: (vendor, contents) != by_name,
        knows_variables,
        is_complete,
        replicas,
        owner: String::new(),
        properties,
        variables,
        advertised,
        advertised_by_id,
        mounts: mounts(value, spec, container),
        cluster_id: cluster_id.filter(|id| !id.starts_with('{')),
        first_id: first_id.map(|first: i64| first.saturating_add(number("/spec/ordinals/start").unwrap_or(0))),
    })
}

/// Returns the names and values in a properties file.
fn pairs(text: &str) -> impl Iterator<Item = (String, String)> {
    read(text).into_iter().map(|entry| (entry.name, entry.value))
}

/// True if a node says where it listens or where its metadata is, and a client where Kafka is. Without that, something else
/// adds to its properties.
fn is_whole(program: Program, properties: &Properties) -> bool {
    const SIGNS: [&str; 5] = [
        "listeners",
        "advertised.listeners",
        "controller.quorum.voters",
        "controller.quorum.bootstrap.servers",
        "zookeeper.connect",
    ];
    // No node can do without an id and a quorum.
    let is_open = |name: &&str| !properties.contains_key(*name);
    let is_part = !is_open(&"process.roles") && ["node.id", "broker.id"].iter().chain(&SIGNS[2..]).all(is_open);
    match program {
        Program::Kafka => !is_part && SIGNS.iter().any(|name| properties.contains_key(*name)),
        Program::Client => properties.keys().any(|name| name.ends_with("bootstrap.servers")),
        _ => true,
    }
}

/// True if nothing unknown adds variables: a Secret, or a ConfigMap that is elsewhere.
fn is_known(container: &Value, namespace: &str, maps: &ConfigMaps) -> bool {
    let is_known = |from: &Value| {
        let map = from.pointer("/configMapRef/name").and_then(Value::as_str);
        map.is_some_and(|name| maps.entries(namespace, name).next().is_some())
    };
    let has_files = |mount: &Value| {
        let path = mount.get("mountPath").and_then(Value::as_str).unwrap_or_default();
        path.ends_with(".properties") || path == "/mnt/shared/config"
    };
    items(container, "envFrom").all(is_known) && !items(container, "volumeMounts").any(has_files)
}
