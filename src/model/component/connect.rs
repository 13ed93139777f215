//! Kafka Connect: one cluster, and any number of additional ones.

use indexmap::IndexMap;
use kafka_verdict::property::Server;
use kube_verdict::source::Findings;

use super::derived::{
    PLUGINS, Plugins, autoscale, check_derived_topic, client_kafka, clusters, deployment_strategy, finish_http,
    refuse_derived, refuse_state, wait_env,
};
use super::{Component, License};
use crate::model::Values;
use crate::model::mirror::equip_workers;
use crate::model::part::expose::Expose;
use crate::model::part::format::{Replicas, Seconds};
use crate::model::part::http::{HttpLogins, HttpTls};
use crate::model::part::interface::Interface;
use crate::model::part::lines::Feature;
use crate::model::part::logging::{Level, Logging};
use crate::model::part::plugin::Plugin;
use crate::model::part::resources::{HeapRule, Resources};
use crate::model::part::settings::component;
use crate::model::part::workload::{Autoscaling, Workload};
use crate::model::resolved::{
    Context, Files, Handler, HttpSecurity, Instance, InstancePlan, Java, Kafka, NamedPort, Properties,
    check_token_urls, connector_secrets, env_from_field, keep_jmx, mirror_passwords,
};

component! {
    /// Kafka Connect.
    Connect from Workload {
        replicas: Replicas(2),
        resources: Resources::of("500m", "2Gi"),
        termination_grace_period_seconds: Seconds(120),
        min_ready_seconds: Seconds(30),
        logging: Logging {
            // While Connect scans plugins, this logger warns about every jar.
            loggers: IndexMap::from([("org.reflections".to_string(), Level::Error)]),
            ..Logging::default()
        },
        ..Workload::default()
    },
    /// `group.id` of the workers. The names of Connect's three internal topics begin with it: after a change, Connect
    /// starts without its connectors. Unset: the platform's name with `-connect`. Required if Kafka runs outside this
    /// platform.
    group_id: Option<String> = None,
    /// Plugins that each worker installs before it starts, by name: `{ url: URL, checksum: sha256:... }`.
    plugins: IndexMap<String, Plugin> = IndexMap::new(),
    /// Let a HorizontalPodAutoscaler (HPA) choose the number of pods: `{ maxReplicas: 6 }`.
    autoscaling: Option<Autoscaling> = None,
    /// TLS of the REST interface. Unset: plain HTTP.
    tls: Option<HttpTls> = None,
    /// Users of the REST interface. Unset: everybody who can connect may use it.
    authentication: Option<HttpLogins> = None,
    /// How clients outside the cluster reach the REST interface: `nodePort`, `loadBalancer` or `ingress`. Empty: only
    /// pods in the cluster can connect.
    expose: Expose = Expose::default(),
    /// Additional Connect clusters, by name. Each inherits the settings of this section, except `groupId` and `expose`.
    clusters: IndexMap<String, Connect> = IndexMap::new(),
}

/// The entry in the list of components.
pub const COMPONENT: Component = Component {
    name: "connect",
    key: "connect",
    title: "Connect",
    // The workers have a client of their own and three for connectors, which inherit nothing.
    server: Some(Server::Connect),
    client_prefixes: &["", "producer.", "consumer.", "admin."],
    has_clusters: true,
    clients: &[],
    license: License::Enterprise,
    chart_name: "cp-kafka-connect",
    chart_ports: &[("rest", "kafka-connect")],
    shared_templates: "configmap configmap-agent configmap-exporter configmap-live configmap-mirror configmap-program deployment \
                       configmap-startup horizontalpodautoscaler ingress networkpolicy poddisruptionbudget service service-external service-headless serviceaccount",
    interfaces: Some(interfaces),
    resolve,
};

/// Returns the HTTP interfaces of the enabled clusters.
fn interfaces(values: &Values) -> Vec<Interface<'_>> {
    let main = &values.connect;
    let serving = clusters(main, &main.clusters).filter(|(_, own)| main.enabled && own.enabled);
    serving
        .map(|(cluster, own)| Interface::new(COMPONENT.key, cluster, &own.tls, false).with_logins(&own.authentication))
        .collect()
}

/// The REST port.
pub const PORT: u32 = 8083;

/// The port without TLS on which workers call each other if the REST port has TLS. They know each other by their IP, which
/// no certificate holds.
const WORKERS_PORT: u32 = 8084;
const WORKERS: &str = "workers";

const DERIVED: &[(&str, &str)] = &[
    ("bootstrap.servers", "kafka or external.kafka.bootstrap"),
    ("group.id", "groupId"),
    ("listeners", "nothing: it listens on 8083, with HTTPS if `tls` is set"),
    ("rest.port", "nothing: it listens on 8083"),
    ("rest.advertised.host.name", "nothing: it is the pod's address"),
    ("rest.advertised.port", "nothing: it is 8083"),
];

fn resolve(context: &Context, findings: &mut Findings) -> Vec<Instance> {
    let main = &context.values.connect;
    let mut instances: Vec<Instance> = Vec::new();
    let mut groups: IndexMap<String, String> = IndexMap::new();
    for (cluster, own) in clusters(main, &main.clusters) {
        let section = super::derived::cluster_section("connect", cluster);
        let enabled = main.enabled && own.enabled;
        let Some(kafka) = enabled.then(|| client_kafka(context, &section, findings)).flatten() else { continue };
        super::derived::check_cluster(context, &section, !own.clusters.is_empty(), findings);
        let group = group_id(context, own, cluster);
        if kafka.external && own.group_id.is_none() {
            let sentence = "another platform on the external Kafka could use the same group id";
            let path = [&section[..], &["groupId"]].concat();
            context.error(
                findings,
                "missing-group",
                &path,
                sentence,
                format!("set {} to a name of its own", path.join(".")),
            );
        }
        if let Some(other) = groups.insert(group.clone(), section.join(".")) {
            let sentence = format!("{other} also has the group id `{group}`");
            let path = [&section[..], &["groupId"]].concat();
            context.error(findings, "shared-group", &path, sentence, "give each Connect cluster its own groupId");
        }
        instances.push(instance(context, own, cluster, section, &group, kafka, findings));
    }
    instances
}

fn group_id(context: &Context, own: &Connect, cluster: Option<&str>) -> String {
    own.group_id.clone().unwrap_or_else(|| match (context.release(), cluster) {
        (Some(release), None) => release.to_string(),
        _ => context.name(&COMPONENT, cluster),
    })
}

/// Returns `config`, `offset` and `status`, each with the topic that a cluster has for it unless `config` names another.
fn default_topics(context: &Context, cluster: Option<&str>, group: &str) -> [(&'static str, String); 3] {
    let objects = context.name(&COMPONENT, cluster);
    [("config", "configs"), ("offset", "offsets"), ("status", "status")].map(|(store, name)| {
        (store, if context.keeps_chart() { format!("{objects}-{store}") } else { format!("{group}-{name}") })
    })
}

/// Returns the topics in which the clusters keep their state.
pub(crate) fn topics(context: &Context) -> Vec<String> {
    let main = &context.values.connect;
    let mut all = Vec::new();
    for (cluster, own) in clusters(main, &main.clusters).filter(|(_, own)| main.enabled && own.enabled) {
        for (store, topic) in default_topics(context, cluster, &group_id(context, own, cluster)) {
            all.push(own.config.get(&format!("{store}.storage.topic")).cloned().unwrap_or(topic));
        }
    }
    all
}

fn instance<'a>(
    context: &Context,
    own: &Connect,
    cluster: Option<&'a str>,
    section: Vec<&'a str>,
    group: &str,
    kafka: &Kafka,
    findings: &mut Findings,
) -> Instance {
    let workload = own.workload();
    let version = context.version(&own.version);
    let http = HttpSecurity::new(&own.tls, &own.authentication);
    // Probes know no password, and Jetty refuses requests over TLS to an IP.
    let plain = if http.tls.is_some() { WORKERS } else { "rest" };
    let answers = |path| if http.logins.is_some() { Handler::Tcp("rest") } else { Handler::Http(path, plain) };
    let plan = InstancePlan {
        component: &COMPONENT,
        section,
        role: "worker",
        cluster,
        workload: &workload,
        repository: if context.is_enterprise() {
            "confluentinc/cp-server-connect"
        } else {
            "confluentinc/cp-kafka-connect"
        },
        tag: version.0.clone(),
        java: Java { prefix: "KAFKA", heap: HeapRule { percent: 75, at_most: 31 << 30 }, log4j2: version.has_log4j2() },
        ports: vec![NamedPort::new("rest", PORT)],
        probes: if version.has(Feature::ConnectHealth) {
            [answers("/health"), answers("/health"), Handler::Tcp("rest")]
        } else {
            [Handler::Tcp("rest"), answers("/connectors"), Handler::Tcp("rest")]
        },
        env: vec![env_from_field("CPGEN_POD_IP", "status.podIP"), wait_env(kafka, &own.config)],
        update_strategy: deployment_strategy(),
    };
    refuse_derived(context, &plan, DERIVED, findings);
    let mut properties = properties(context, &plan, group, kafka, http);
    if !own.plugins.is_empty() {
        let path = format!("{},{PLUGINS}", properties.get("plugin.path").unwrap_or_default());
        properties.set("plugin.path", path.trim_start_matches(','));
    }
    if own.group_id.is_some() && !context.keeps_chart() && !workload.sets("offset.storage.topic") {
        check_derived_topic(
            context,
            &[&plan.section[..], &["groupId"]].concat(),
            &format!("{group}-offsets"),
            findings,
        );
    }
    let secrets = connector_secrets(context, cluster, &mut properties);
    for topic in ["config.storage.topic", "offset.storage.topic", "status.storage.topic"] {
        refuse_state(context, COMPONENT.title, properties.get(topic).unwrap_or_default(), findings);
    }
    let mut config = Files::default();
    config
        .properties("connect-distributed.properties", &properties)
        .text("pod.properties", "rest.advertised.host.name={podIP}\n".into());
    if !workload.sets("plugin.path") {
        config.text("libraries", library_folders(own));
    }
    http.add_users("org.apache.kafka.connect.rest.basic.auth.extension.PropertyFileLoginModule", &mut config);
    let mut instance = Instance::new(context, &plan);
    secrets.mount("connectors", &mut instance.storage);
    mirror_passwords(context, cluster).mount("mirror-passwords", &mut instance.storage);
    http.serve(context, &plan.section, LISTENER, &mut instance, findings);
    for converter in CONVERTERS {
        let registry = context.facts.schema_registry.as_ref();
        let secrets =
            registry.map(|one| one.secrets(&format!("{converter}.schema.registry."), &format!("{converter}.")));
        instance.secrets.extend(secrets.unwrap_or_default());
    }
    autoscale(context, &plan.section, &own.autoscaling, &mut instance, findings);
    let mut instance = finish_http(context, &plan, instance, kafka, config, &own.expose, findings);
    equip_workers(context.values, cluster, &mut instance);
    check_token_urls(context, cluster, &instance, findings);
    Plugins { key: "plugins", all: &own.plugins, is_flat: false }.install(context, &plan, &mut instance, findings);
    if http.tls.is_some() {
        instance.ports.push(NamedPort::new(WORKERS, WORKERS_PORT));
    }
    instance
}

/// Returns the folders of `/usr/share/java` that Connect need not scan, as a pattern on each line.
///
/// `kafka-serde-tools` is on the class path too, but its converters keep a class loader of their own.
fn library_folders(own: &Connect) -> String {
    const ON_CLASS_PATH: [&str; 2] = ["kafka", "confluent-common"];
    const WITHOUT_PLUGINS: [&str; 5] =
        ["confluent-hub-client", "confluent-telemetry", "cp-base-*", "rest-utils", "schema-registry"];
    let may_have_more_jars = own.image != Default::default()
        || own.volumes.values().any(|volume| volume.mount_path.starts_with("/usr/share/java"));
    let folders = ON_CLASS_PATH.iter().chain(WITHOUT_PLUGINS.iter().filter(|_| !may_have_more_jars));
    folders.map(|folder| format!("{folder}\n")).collect()
}

/// The prefix of the properties of its HTTPS listener.
const LISTENER: &str = "listeners.https.";

pub(crate) const CONVERTERS: [&str; 2] = ["key.converter", "value.converter"];

fn properties(context: &Context, plan: &InstancePlan, group: &str, kafka: &Kafka, http: HttpSecurity) -> Properties {
    let mut plugins = vec!["/usr/share/java", "/usr/share/confluent-hub-components"];
    if context.version(&plan.workload.version).has(Feature::SeparateFileConnectors) {
        plugins.push("/usr/share/filestream-connectors");
    }
    let (listeners, advertised) = match http.tls {
        Some(_) => (format!("https://0.0.0.0:{PORT},http://0.0.0.0:{WORKERS_PORT}"), WORKERS_PORT),
        None => (format!("http://0.0.0.0:{PORT}"), PORT),
    };
    let mut properties = Properties::default();
    if http.tls.is_some() {
        properties.set("rest.advertised.listener", "http");
    }
    properties
        .set("bootstrap.servers", &kafka.bootstrap)
        .set("group.id", group)
        .set("listeners", listeners)
        .set("rest.advertised.port", advertised)
        .set("plugin.path", plugins.join(","));
    if http.logins.is_some() {
        let extension = "org.apache.kafka.connect.rest.basic.auth.extension.BasicAuthSecurityRestExtension";
        properties.set("rest.extension.classes", extension);
    }
    kafka.security.properties(COMPONENT.client_prefixes, &mut properties);
    for (topic, stored) in default_topics(context, plan.cluster, group) {
        properties
            .set(&format!("{topic}.storage.topic"), stored)
            .set(&format!("{topic}.storage.replication.factor"), kafka.replication());
    }
    for converter in CONVERTERS {
        let Some(registry) = &context.facts.schema_registry else {
            properties.set(converter, "org.apache.kafka.connect.json.JsonConverter");
            continue;
        };
        properties
            .set(converter, "io.confluent.connect.avro.AvroConverter")
            .set(&format!("{converter}.schema.registry.url"), &registry.url);
        registry.properties(&format!("{converter}."), &mut properties);
    }
    properties.overlay(&plan.workload.config);
    keep_jmx(&context.version(&plan.workload.version), COMPONENT.client_prefixes, &mut properties);
    properties
}
