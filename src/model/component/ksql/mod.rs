//! KSQL: interactive or headless, one cluster and any number of additional ones.

mod properties;
mod script;
mod settings;
mod startup;
mod truststore;

pub use settings::{Ksql, Mode, Queries};

use indexmap::IndexMap;
use kafka_verdict::property::Server;
use kube_verdict::source::Findings;
use serde_json::{Value, json};

use super::derived::{
    Plugins, add_client_files, add_http, check_cluster, check_derived_topic, client_kafka, cluster_section, clusters,
    deployment_strategy, refuse_claims, refuse_derived, statefulset_strategy, wait_env,
};
use super::{Component, License};
use crate::model::Values;
use crate::model::part::interface::Interface;
use crate::model::part::resources::HeapRule;
use crate::model::resolved::{
    Context, DEPLOYMENT, Files, Handler, HttpSecurity, Instance, InstancePlan, Java, Kafka, NamedPort, check_reference,
    env, env_from_field, jetty_login,
};

/// The entry in the list of components.
pub const COMPONENT: Component = Component {
    name: "ksql",
    key: "ksql",
    title: "KSQL",
    // ksqlDB reads `ssl.*` without a prefix as settings of its own HTTP listener, which does not support PEM.
    server: Some(Server::Ksql),
    client_prefixes: &["ksql.streams.", "ksql.server.command.consumer.", "ksql.server.command.producer."],
    has_clusters: true,
    clients: &[],
    license: License::Enterprise,
    chart_name: "cp-ksql-server",
    chart_ports: &[("rest", "ksql-server")],
    shared_templates: "configmap configmap-agent configmap-exporter configmap-live configmap-program configmap-queries deployment ingress \
                       configmap-startup networkpolicy poddisruptionbudget service service-external service-headless serviceaccount statefulset",
    interfaces: Some(interfaces),
    resolve,
};

/// Returns the HTTP interfaces of the enabled clusters. ksqlDB reads its users for each login.
fn interfaces(values: &Values) -> Vec<Interface<'_>> {
    let main = &values.ksql;
    let serving =
        clusters(main, &main.clusters).filter(|(_, own)| main.enabled && own.enabled && own.mode == Mode::Interactive);
    serving
        .map(|(cluster, own)| Interface::new(COMPONENT.key, cluster, &own.tls, true).with_users(&own.authentication))
        .collect()
}

/// The REST port.
pub const PORT: u32 = 8088;

const DERIVED: &[(&str, &str)] = &[
    ("bootstrap.servers", "kafka or external.kafka.bootstrap"),
    ("ksql.streams.bootstrap.servers", "kafka or external.kafka.bootstrap"),
    ("listeners", "nothing: it listens on 8088, with HTTPS if `tls` is set"),
    ("ksql.advertised.listener", "nothing: it is the pod's address"),
    ("ksql.service.id", "serviceId"),
    ("ksql.queries.file", "queries"),
    ("ksql.schema.registry.url", "schemaRegistry or external.schemaRegistry.url"),
    ("ksql.streams.state.dir", "storage.state"),
];

fn resolve(context: &Context, findings: &mut Findings) -> Vec<Instance> {
    let main = &context.values.ksql;
    let mut instances = Vec::new();
    let mut services: IndexMap<String, String> = IndexMap::new();
    for (cluster, own) in clusters(main, &main.clusters) {
        let section = cluster_section("ksql", cluster);
        let enabled = main.enabled && own.enabled;
        let Some(kafka) = enabled.then(|| client_kafka(context, &section, findings)).flatten() else { continue };
        check_cluster(context, &section, !own.clusters.is_empty(), findings);
        let service = own.service_id.clone().unwrap_or_else(|| match (context.release(), cluster) {
            (Some(release), None) => release.to_string(),
            _ => format!("{}_", context.name(&COMPONENT, cluster)),
        });
        let path = [&section[..], &["serviceId"]].concat();
        if kafka.external && own.service_id.is_none() {
            let sentence = "another platform on the external Kafka could use the same service id";
            context.error(
                findings,
                "missing-service-id",
                &path,
                sentence,
                format!("set {} to a name of its own", path.join(".")),
            );
        }
        if let Some(other) = services.insert(service.clone(), section.join(".")) {
            let sentence = format!("{other} also has the service id `{service}`");
            context.error(findings, "shared-service-id", &path, sentence, "give each ksqlDB cluster its own serviceId");
        }
        if own.service_id.is_some() {
            check_derived_topic(context, &path, &format!("_confluent-ksql-{service}_configs"), findings);
        }
        check_queries(context, own, &section, findings);
        check_job_credentials(context, own, &section, findings);
        instances.push(instance(context, own, cluster, section, &service, kafka, findings));
    }
    instances
}

/// Checks that headless KSQL has exactly one source of queries, and that the Job can run those of interactive KSQL.
fn check_queries(context: &Context, own: &Ksql, section: &[&str], findings: &mut Findings) {
    let path = [section, &["queries"]].concat();
    let set = own.queries.sources();
    if set > 1 || own.mode == Mode::Headless && set == 0 {
        let sentence =
            if set == 0 { "headless ksqlDB has no queries" } else { "the queries have more than one source" };
        let fix = "set exactly one of queries.inline, queries.file and queries.configMap";
        context.error(findings, "headless-queries", &path, sentence, fix);
    }
    if let Some(at) = own.queries.config_map.as_ref().filter(|at| !(context.keeps_chart() && at.name.is_empty())) {
        check_reference(
            context,
            &[&path[..], &["configMap"]].concat(),
            ("name", &at.name),
            &[("key", &at.key)],
            findings,
        );
    }
    if let Some(text) = own.queries.text() {
        let field = if own.queries.inline.is_some() { "inline" } else { "file" };
        let file = own.queries.loaded.as_ref().filter(|_| own.queries.inline.is_none());
        let script = script::Script { context, path: &[&path[..], &[field]].concat(), text, file };
        if own.mode == Mode::Headless { script.check_headless(findings) } else { script.check_interactive(findings) }
    }
    if own.mode == Mode::Interactive && own.queries.config_map.is_some() {
        let path = [&path[..], &["configMap"]].concat();
        let sentence = "the Job that runs the queries of interactive ksqlDB reads no ConfigMap of yours";
        let fix = "write them into queries.inline, or name their file in queries.file";
        context.error(findings, "interactive-queries", &path, sentence, fix);
    }
}

/// Warns of statements that the Job cannot run, because the server answers it with 401.
fn check_job_credentials(context: &Context, own: &Ksql, section: &[&str], findings: &mut Findings) {
    let has_job = own.mode == Mode::Interactive && own.queries.text().is_some();
    if has_job && own.authentication.as_ref().is_some_and(|users| users.clients.is_none()) {
        let sentence = "no statement of `queries` runs, because the Job has no credentials for ksqlDB";
        let fix = "add a key with `NAME:PASSWORD` to the Secret, and name it here: `clients: clients`";
        context.warning(findings, "ksql-credentials", &[section, &["authentication"]].concat(), sentence, fix);
    }
}

/// Reports a certificate for clients and another one for Kafka. The clients of ksqlDB also read the properties of its
/// HTTP interface, and refuse to start with both.
fn check_stores(context: &Context, section: &[&str], http: HttpSecurity, kafka: &Kafka, findings: &mut Findings) {
    let has_own = kafka.security.tls.as_ref().is_some_and(|tls| tls.identity.is_some());
    if has_own && http.tls.is_some() {
        let sentence = "ksqlDB cannot have this certificate and a client certificate for Kafka";
        let fix = "let it authenticate to Kafka with a password: set `authentication` on kafka.clientListener";
        context.error(findings, "two-certificates", &[section, &["tls"]].concat(), sentence, fix);
    }
}

/// Returns the environment of the scripts. Pods of a Deployment need their IP, because they have no DNS name.
fn environment(kafka: &Kafka, own: &Ksql, template: &str) -> Vec<Value> {
    let mut list = vec![wait_env(kafka, &own.config)];
    if template == DEPLOYMENT {
        list.push(env_from_field("CPGEN_POD_IP", "status.podIP"));
    }
    if own.mode == Mode::Headless && startup::shows_queries(own) {
        list.push(env("CPGEN_QUERIES_PORT", own.exporter.port.0));
    }
    list
}

fn instance<'a>(
    context: &Context,
    own: &Ksql,
    cluster: Option<&'a str>,
    section: Vec<&'a str>,
    service: &str,
    kafka: &Kafka,
    findings: &mut Findings,
) -> Instance {
    let workload = own.workload();
    let version = context.version(&own.version);
    let headless = own.mode == Mode::Headless;
    let http = HttpSecurity::new(&own.tls, &own.authentication);
    let template = context.workload_template();
    let started = |otherwise| if startup::shows_queries(own) { Handler::Script("started.sh") } else { otherwise };
    // A headless server has no REST interface to check. Its process ends if it cannot continue.
    let probes = if headless {
        [started(Handler::None), Handler::Script("ready.sh"), Handler::None]
    } else {
        [started(Handler::Tcp("rest")), http.answers("/healthcheck", false), Handler::Tcp("rest")]
    };
    let plan = InstancePlan {
        component: &COMPONENT,
        section,
        role: "server",
        cluster,
        workload: &workload,
        repository: "confluentinc/cp-ksqldb-server",
        tag: version.0.clone(),
        java: Java { prefix: "KSQL", heap: HeapRule { percent: 60, at_most: 31 << 30 }, log4j2: version.has_log4j2() },
        ports: if headless { Vec::new() } else { vec![NamedPort::new("rest", PORT)] },
        probes,
        env: environment(kafka, own, template),
        update_strategy: match template {
            DEPLOYMENT => deployment_strategy(),
            _ => statefulset_strategy(&own.rollout),
        },
    };
    refuse_derived(context, &plan, DERIVED, findings);
    if !own.extensions.is_empty() {
        refuse_derived(context, &plan, &[("ksql.extension.dir", "extensions")], findings);
    }
    let mut instance = Instance::new(context, &plan);
    let mut config = Files::default();
    config.properties("ksql-server.properties", &properties::server(context, own, service, kafka));
    if !headless {
        let host = match template {
            DEPLOYMENT => "{podIP}".to_string(),
            _ => format!("{{pod}}.{}", context.host(&instance.headless_service)),
        };
        config.text("pod.properties", format!("ksql.advertised.listener={}://{host}:{PORT}\n", http.scheme()));
        http.add_users(jetty_login(&version), &mut config);
        http.serve(context, &plan.section, "", &mut instance, findings);
        check_stores(context, &plan.section, http, kafka, findings);
    }
    properties::add_logins(context, own, &mut instance);
    if !headless && own.tls.is_some() {
        truststore::add(context, &workload, kafka, &mut config);
    }
    instance.pod_management = own.rollout.pod_management;
    refuse_claims(context, template, &plan.section, &[("state", &own.storage.state)], findings);
    instance.storage.disk("state", "/var/lib/kafka-streams", &own.storage.state);
    let mut live = Files::default();
    if headless {
        live.file("ready.sh", "ksql/ready.sh");
    }
    startup::add_probe(own, &mut live);
    instance.startup = startup::needs(context, own);
    add_client_files(context, &plan, &mut instance, kafka, config, live, findings);
    if let Some(text) = own.queries.text().filter(|_| headless) {
        let mut queries = Files::default();
        queries.text("queries.sql", text.to_string());
        instance.add_config_map("configmap-queries.yaml", "queries", queries, false);
    } else if let Some(elsewhere) = &own.queries.config_map {
        let items = json!([{ "key": elsewhere.key, "path": "queries.sql" }]);
        // The ConfigMap that the old chart created from one of its files.
        let kept = format!("{}-ksql-queries-configmap", instance.name);
        let name = if elsewhere.name.is_empty() { &kept } else { &elsewhere.name };
        let source = json!({ "configMap": { "name": name, "items": items } });
        instance.storage.mount("queries", "/etc/cpgen/queries", false, source);
    }
    Plugins { key: "extensions", all: &own.extensions, is_flat: true }.install(context, &plan, &mut instance, findings);
    instance.add_objects(&plan, template);
    add_http(context, &plan, &mut instance, &own.expose, findings);
    if headless && !own.expose.ways().is_empty() {
        let path = [&plan.section[..], &["expose"]].concat();
        let fix = "remove it, or set `mode: interactive`";
        context.error(findings, "headless-exposed", &path, "headless ksqlDB has no REST interface to expose", fix);
    }
    instance
}
