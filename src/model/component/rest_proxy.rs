//! REST Proxy.

use kafka_verdict::property::Server;
use kube_verdict::source::Findings;

use super::derived::{RestServer, autoscale};
use super::{Component, License};
use crate::model::Values;
use crate::model::part::expose::Expose;
use crate::model::part::format::Replicas;
use crate::model::part::http::{HttpTls, HttpUsers};
use crate::model::part::interface::Interface;
use crate::model::part::resources::Resources;
use crate::model::part::settings::component;
use crate::model::part::workload::{Autoscaling, Workload};
use crate::model::resolved::{Context, Files, HttpSecurity, Instance, Kafka, Properties, reloads_users};

component! {
    /// REST Proxy.
    RestProxy from Workload {
        replicas: Replicas(1),
        resources: Resources::of("250m", "1Gi"),
        ..Workload::default()
    },
    /// Let a HorizontalPodAutoscaler (HPA) choose the number of pods: `{ maxReplicas: 6 }`.
    autoscaling: Option<Autoscaling> = None,
    /// TLS of the REST interface. Unset: plain HTTP.
    tls: Option<HttpTls> = None,
    /// Users of the REST interface. Unset: everybody who can connect may use it.
    authentication: Option<HttpUsers> = None,
    /// How clients outside the cluster reach REST Proxy: `nodePort`, `loadBalancer` or `ingress`. Empty: only pods in
    /// the cluster can connect.
    expose: Expose = Expose::default(),
}

/// The entry in the list of components.
pub const COMPONENT: Component = Component {
    name: "rest-proxy",
    key: "restProxy",
    title: "REST Proxy",
    server: Some(Server::RestProxy),
    client_prefixes: &["client."],
    has_clusters: false,
    clients: &[],
    license: License::Enterprise,
    chart_name: "cp-kafka-rest",
    chart_ports: &[("rest", "rest-proxy")],
    shared_templates: "configmap configmap-agent configmap-exporter configmap-live deployment horizontalpodautoscaler ingress \
                       configmap-startup networkpolicy poddisruptionbudget service service-external serviceaccount",
    interfaces: Some(interfaces),
    resolve,
};

/// Returns its HTTP interface, if it is enabled.
fn interfaces(values: &Values) -> Vec<Interface<'_>> {
    let own = &values.rest_proxy;
    let reloads = reloads_users(own.version.as_ref().unwrap_or(&values.platform.version));
    let interface = Interface::new(COMPONENT.key, None, &own.tls, reloads).with_users(&own.authentication);
    own.enabled.then_some(interface).into_iter().collect()
}

const PORT: u32 = 8082;

const DERIVED: &[(&str, &str)] = &[
    ("bootstrap.servers", "kafka or external.kafka.bootstrap"),
    ("listeners", "nothing: it listens on 8082, with HTTPS if `tls` is set"),
    ("host.name", "nothing: it is the pod's address"),
    ("id", "nothing: it is the pod's name"),
    ("schema.registry.url", "schemaRegistry or external.schemaRegistry.url"),
    ("zookeeper.connect", "nothing: it talks to brokers"),
];

impl RestProxy {
    fn is_exposed(&self) -> bool {
        !self.expose.ways().is_empty()
    }

    fn has_one_pod(&self) -> bool {
        self.replicas.0 == 1 && self.autoscaling.is_none()
    }
}

fn resolve(context: &Context, findings: &mut Findings) -> Vec<Instance> {
    let own = &context.values.rest_proxy;
    let registry = context.facts.schema_registry.as_ref();
    let (workload, http) = (own.workload(), HttpSecurity::new(&own.tls, &own.authentication));
    let mut secrets = registry.map(|one| one.secrets("schema.registry.", "schema.registry.")).unwrap_or_default();
    secrets.extend(http.truststore_password(&workload));
    if own.authentication.as_ref().is_some_and(|users| users.clients.is_some()) {
        let path = [COMPONENT.key, "authentication", "clients"];
        context.error(findings, "unknown-key", &path, "no component is a client of REST Proxy", "remove it");
    }
    if own.enabled
        && (own.is_exposed() || own.tls.is_some())
        && !own.has_one_pod()
        && !workload.sets("advertised.listeners")
    {
        let (key, sentence) = match own.is_exposed() {
            true => ("expose", "consumers outside get the address of a pod, which they cannot reach; producers work"),
            false => ("replicas", "consumers get the IP of a pod, which the certificate does not hold; producers work"),
        };
        let fix = "set `replicas: 1`; or make sessions stick to a pod, and set `advertised.listeners` in `config`";
        context.warning(findings, "exposed-consumers", &[COMPONENT.key, key], sentence, fix);
    }
    let trusts_pem =
        context.facts.kafka.as_ref().and_then(|kafka| kafka.security.tls.as_ref()).is_some_and(|tls| tls.trusts_pem());
    if own.enabled
        && trusts_pem
        && http.truststore_password(&workload).is_some()
        && !workload.sets("client.ssl.truststore.type")
    {
        let sentence = "its clients for Kafka get this password too, and refuse it beside their CA in PEM";
        let fix = "remove `password`, and put `tls.crt`, `tls.key` and `ca.crt` into the Secret";
        context.warning(findings, "clashing-properties", &[COMPONENT.key, "tls", "password"], sentence, fix);
    }
    let server = RestServer {
        component: &COMPONENT,
        role: "proxy",
        repository: "confluentinc/cp-kafka-rest",
        java_prefix: "KAFKAREST",
        port: PORT,
        ready_path: "/v3/clusters",
        derived: DERIVED,
        http,
        secrets,
        files,
    };
    let mut instances = server.resolve(context, &workload, &own.expose, findings);
    for instance in &mut instances {
        autoscale(context, &[COMPONENT.key], &own.autoscaling, instance, findings);
    }
    instances
}

fn files(context: &Context, kafka: &Kafka, workload: &Workload) -> Files {
    let own = &context.values.rest_proxy;
    let http = HttpSecurity::new(&own.tls, &own.authentication);
    let mut properties = Properties::default();
    http.properties(&mut properties);
    properties
        .set("listeners", format!("{}://0.0.0.0:{PORT}", http.scheme()))
        .set("bootstrap.servers", &kafka.bootstrap);
    kafka.security.properties(COMPONENT.client_prefixes, &mut properties);
    if let Some(registry) = &context.facts.schema_registry {
        properties.set("schema.registry.url", &registry.url);
        registry.properties("schema.registry.", &mut properties);
    }
    properties.overlay(&workload.config);
    // A consumer lives in one pod. Without `host.name`, its `base_uri` has the host that the client has asked.
    let host = if own.has_one_pod() { "" } else { "host.name={podIP}\n" };
    let mut files = Files::default();
    files.properties("kafka-rest.properties", &properties).text("pod.properties", format!("id={{pod}}\n{host}"));
    files
}
