//! Control Center: up to 7.9 the old one, from 8.0 on the next generation with Prometheus and Alertmanager.

mod monitoring;
mod properties;
mod settings;

pub use monitoring::PROMETHEUS_PORT;
pub use settings::ControlCenter;

use kafka_verdict::property::Server;
use kube_verdict::source::Findings;

use super::derived::{
    add_client_files, add_http, client_kafka, refuse_claims, refuse_derived, single_strategy, statefulset_strategy,
    wait_env,
};
use super::{Component, License};
use crate::model::Values;
use crate::model::part::interface::Interface;
use crate::model::part::lines::{Feature, LINES};
use crate::model::part::resources::HeapRule;
use crate::model::part::version::{PlatformVersion, minor};
use crate::model::part::workload::Rollout;
use crate::model::resolved::{
    Context, DEPLOYMENT, Files, Handler, HttpSecurity, Instance, InstancePlan, Java, NamedPort, check_resources,
};
use crate::model::section::Edition;
use crate::model::security::SecurityMode;

/// The entry in the list of components.
pub const COMPONENT: Component = Component {
    name: "control-center",
    key: "controlCenter",
    title: "Control Center",
    server: Some(Server::ControlCenter),
    client_prefixes: &["confluent.controlcenter.streams."],
    has_clusters: false,
    clients: &[],
    license: License::Always,
    chart_name: "cp-control-center",
    chart_ports: &[("http", "cc-http")],
    shared_templates: "configmap configmap-agent configmap-exporter configmap-live configmap-monitoring deployment ingress \
                       configmap-startup networkpolicy service service-external service-headless serviceaccount statefulset",
    interfaces: Some(interfaces),
    resolve,
};

/// Returns its HTTP interface, if it is enabled.
fn interfaces(values: &Values) -> Vec<Interface<'_>> {
    let own = &values.control_center;
    let interface = Interface::new(COMPONENT.key, None, &own.tls, false).with_users(&own.authentication);
    own.enabled.then_some(interface).into_iter().collect()
}

const PORT: u32 = 9021;

const DERIVED: &[(&str, &str)] = &[
    ("bootstrap.servers", "kafka or external.kafka.bootstrap"),
    ("zookeeper.connect", "zookeeper or external.zookeeper.connect"),
    ("confluent.controlcenter.data.dir", "controlCenter.storage.data"),
    ("confluent.controlcenter.rest.listeners", "nothing: it listens on 9021, with HTTPS if `tls` is set"),
    ("confluent.controlcenter.schema.registry.url", "schemaRegistry or external.schemaRegistry.url"),
    ("confluent.controlcenter.connect.*", "connect or external.connect.url"),
    ("confluent.controlcenter.ksql.*.advertised.url", ""),
    ("confluent.controlcenter.ksql.*", "ksql or external.ksql.url"),
    ("confluent.controlcenter.prometheus.*", "controlCenter.nextGeneration"),
    ("confluent.controlcenter.alertmanager.*", "controlCenter.nextGeneration"),
];

/// True if this version of the platform uses next-generation Control Center.
pub fn is_next_generation(version: &PlatformVersion) -> bool {
    version.has(Feature::NextControlCenter)
}

/// Returns the newest version of next-generation Control Center.
fn newest() -> String {
    let (major, minor) = LINES.iter().flat_map(|line| line.control_centers).copied().max().unwrap_or_default();
    format!("{major}.{minor}.0")
}

/// Warns if the platform is newer than this version of Control Center supports.
fn check_version(context: &Context, version: &PlatformVersion, findings: &mut Findings) {
    let own = &context.values.control_center.next_generation.version;
    let newest = LINES.iter().find(|line| minor(own).is_some_and(|own| line.control_centers.contains(&own)));
    if let Some(newest) = newest.filter(|newest| version.minor() > newest.minor()) {
        let path = ["controlCenter", "nextGeneration", "version"];
        let sentence =
            format!("Control Center {own} is for Confluent Platform up to {newest}, and this one is {}", version.0);
        let later = LINES.iter().filter(|line| line.minor() >= version.minor());
        let fix = match later.flat_map(|line| line.control_centers).next() {
            Some((major, minor)) => format!("take {major}.{minor}.0 or later"),
            None => "take the version that Confluent names for it".to_string(),
        };
        context.warning(findings, "control-center-version", &path, sentence, fix);
    }
}

/// Warns of clusters that Control Center cannot show, because they ask for a login.
fn check_logins(context: &Context, findings: &mut Findings) {
    let of_connect: &[&str] =
        if context.values.connect.enabled { &["connect", "authentication"] } else { &["external", "connect", "login"] };
    let (connect, ksql) = (&context.values.connect, &context.values.ksql);
    for (path, servers, is_exposed) in [
        (of_connect, &context.facts.connect, !connect.expose.ways().is_empty()),
        (&["ksql", "authentication"], &context.facts.ksql, !ksql.expose.ways().is_empty()),
    ] {
        if servers.iter().any(|(_, server)| server.needs_login) {
            let sentence = "Control Center cannot authenticate here, so it will not show this cluster";
            let fix = match is_exposed || context.values.security.mode == SecurityMode::Strict {
                true => "keep the login and do without this page, or set `controlCenter.enabled: false`",
                false => "remove it and limit access with `networkPolicy`, or do without this page",
            };
            context.warning(findings, "control-center-login", path, sentence, fix);
        }
    }
}

fn resolve(context: &Context, findings: &mut Findings) -> Vec<Instance> {
    let own = &context.values.control_center;
    let section = ["controlCenter"];
    let Some(kafka) = own.enabled.then(|| client_kafka(context, &section, findings)).flatten() else {
        return Vec::new();
    };
    let version = context.version(&own.version);
    let next = is_next_generation(&version);
    if next && context.values.platform.edition == Edition::Community && context.values.kafka.enabled {
        let sentence =
            "next-generation Control Center needs the metrics that only brokers of the enterprise edition send";
        let fix = "set `platform.edition: enterprise`, or `controlCenter.enabled: false`";
        context.error(findings, "control-center-edition", &["controlCenter", "enabled"], sentence, fix);
    }
    if next {
        check_version(context, &version, findings);
    }
    if own.replicas.0 != 1 {
        let fix = "remove it";
        let path = ["controlCenter", "replicas"];
        context.error(findings, "control-center-replicas", &path, "Control Center has at most one replica", fix);
    }
    let workload = own.workload();
    let template = context.workload_template();
    let plan = InstancePlan {
        component: &COMPONENT,
        section: section.to_vec(),
        role: "control-center",
        cluster: None,
        workload: &workload,
        repository: if next {
            "confluentinc/cp-enterprise-control-center-next-gen"
        } else {
            "confluentinc/cp-enterprise-control-center"
        },
        tag: if next { own.next_generation.version.clone() } else { version.0.clone() },
        java: Java {
            prefix: "CONTROL_CENTER",
            heap: HeapRule { percent: 75, at_most: 31 << 30 },
            log4j2: version.has_log4j2(),
        },
        ports: vec![NamedPort::new("http", PORT)],
        probes: [Handler::Tcp("http"), Handler::Tcp("http"), Handler::Tcp("http")],
        env: vec![wait_env(kafka, &own.config)],
        update_strategy: match template {
            DEPLOYMENT => single_strategy(),
            _ => statefulset_strategy(&Rollout::default()),
        },
    };
    refuse_derived(context, &plan, DERIVED, findings);
    let mut instance = Instance::new(context, &plan);
    let mut config = Files::default();
    config.properties("control-center.properties", &properties::server(context, own, kafka, next));
    instance.secrets.extend(properties::secrets(context));
    let http = HttpSecurity::new(&own.tls, &own.authentication);
    http.add_reloaded_users(&version, &mut config);
    http.serve(context, &section, properties::REST, &mut instance, findings);
    if own.authentication.as_ref().is_some_and(|users| users.clients.is_some()) {
        let path = ["controlCenter", "authentication", "clients"];
        context.error(findings, "unknown-key", &path, "no component is a client of Control Center", "remove it");
    }
    check_logins(context, findings);
    let mut disks = vec![("data", &own.storage.data)];
    disks.extend(next.then_some(("prometheus", &own.storage.prometheus)));
    refuse_claims(context, template, &section, &disks, findings);
    instance.storage.disk("data", "/var/lib/confluent-control-center", &own.storage.data);
    add_client_files(context, &plan, &mut instance, kafka, config, Files::default(), findings);
    if next {
        monitoring::add(context, own, &mut instance);
        for (key, monitor) in
            [("prometheus", &own.next_generation.prometheus), ("alertmanager", &own.next_generation.alertmanager)]
        {
            let path = ["controlCenter", "nextGeneration", key, "resources"];
            check_resources(context, &path, &monitor.resources, findings);
        }
    }
    instance.add_objects(&plan, template);
    add_http(context, &plan, &mut instance, &own.expose, findings);
    vec![instance]
}
