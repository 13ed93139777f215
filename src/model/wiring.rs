//! Connects the components: every address, count and id that more than one of them uses.

use kube_verdict::source::Findings;
use sha2::{Digest, Sha256};

use super::component::{Component, clusters, connect, control_center, kafka, kraft, ksql, schema_registry, zookeeper};
use super::part::format::ClusterId;
use super::part::http::HttpTls;
use super::part::sql::{self, Statement};
use super::resolved::{
    Cluster, Context, Controllers, Ensemble, Facts, HttpSecurity, HttpServer, Kafka, MAIN, Peers, Security, addresses,
    host, object_name, service_name,
};
use super::section::*;
use super::values::Values;
use super::{connections, nodes, security};

/// Derives the facts that several components must agree on.
pub fn facts(values: &Values, metadata: Metadata) -> Facts {
    let own = &values.kafka;
    let cluster = nodes::cluster(values, metadata);
    let clients = kafka(values, &cluster, &own.client_listener, kafka::of_clients);
    let enterprise = values.platform.edition == Edition::Enterprise;
    let version = values.control_center.version.as_ref().unwrap_or(&values.platform.version);
    let next = control_center::is_next_generation(version);
    let reports = values.control_center.enabled && enterprise;
    let prometheus = host(values, &object_name(values, &control_center::COMPONENT, None));
    Facts {
        metadata,
        unregisters_brokers: false,
        has_pem_interface: security::interfaces(values).iter().any(|one| one.tls.is_some_and(HttpTls::is_pem)),
        identities: if own.enabled { connections::identities(values) } else { Vec::new() },
        ensemble: metadata.has_zookeeper().then(|| ensemble(values)).flatten(),
        controllers: metadata.has_controllers().then(|| controllers(values, &cluster)).flatten(),
        peers: match metadata.is_copied() {
            true => kafka::of_peers(own),
            false if values.is_self_balancing() => kafka::of_balancer(own),
            false => Peers::default(),
        },
        schema_registry: if values.schema_registry.enabled {
            let own = &values.schema_registry;
            let security = HttpSecurity::new(&own.tls, &own.authentication);
            Some(server(values, &schema_registry::COMPONENT, None, schema_registry::PORT, security))
        } else {
            values.external.schema_registry.as_ref().map(ExternalUrl::server)
        },
        connect: connects(values),
        ksql: ksqls(values),
        statements: ksql_statements(values),
        telemetry: (reports && next).then(|| format!("http://{prometheus}:{}", control_center::PROMETHEUS_PORT)),
        metrics_reporter: reports && !next,
        kafka: clients,
        brokers: kafka(values, &cluster, &own.inter_broker_listener, kafka::of_brokers),
        cluster,
    }
}

/// Returns the topics in which components keep their state, each behind the name of its component.
pub(crate) fn state_topics(context: &Context) -> Vec<(&'static str, String)> {
    let registry = &context.values.schema_registry;
    let of_registry =
        registry.enabled.then(|| (schema_registry::COMPONENT.name, schema_registry::topic(registry).to_owned()));
    let of_connect = connect::topics(context).into_iter().map(|topic| (connect::COMPONENT.name, topic));
    of_registry.into_iter().chain(of_connect).collect()
}

/// Returns `host:port` of the first `count` pods of a StatefulSet.
fn pods(values: &Values, component: &Component, count: u32, port: u32) -> Vec<String> {
    let name = object_name(values, component, None);
    let headless = host(values, &format!("{name}-headless"));
    (0..count).map(|ordinal| format!("{name}-{ordinal}.{headless}:{port}")).collect()
}

fn server(
    values: &Values,
    component: &Component,
    cluster: Option<&str>,
    port: u32,
    security: HttpSecurity,
) -> HttpServer {
    security.server(&host(values, &object_name(values, component, cluster)), port)
}

/// Returns the Kafka cluster as those reach it who use this listener.
fn kafka(values: &Values, cluster: &Cluster, listener: &str, security: fn(&kafka::Kafka) -> Security) -> Option<Kafka> {
    let own = &values.kafka;
    if own.enabled {
        let port = own.listeners.get(listener).map_or(0, |listener| listener.port.0);
        let hosts = addresses(cluster.brokers(), port);
        // Three brokers are enough for a first connection, and the list stays the same when brokers are added. If it would
        // depend on the pools, the Service takes its place.
        let has_three = cluster.pools.first().is_some_and(|pool| pool.roles.is_broker && pool.nodes.len() >= 3);
        let bootstrap = match cluster.has_named_pools() && !has_three {
            true => format!("{}:{port}", host(values, &service_name(values, &kafka::COMPONENT, None))),
            false => first_three(&hosts),
        };
        return Some(Kafka { bootstrap, brokers: hosts.len() as u32, hosts, external: false, security: security(own) });
    }
    let external = values.external.kafka.as_ref().filter(|kafka| !kafka.bootstrap.trim().is_empty())?;
    let hosts = external.bootstrap.split(',').map(|address| address.trim().to_string()).collect();
    Some(Kafka {
        bootstrap: external.bootstrap.clone(),
        brokers: external.brokers.0,
        hosts,
        external: true,
        security: external.security(),
    })
}

fn first_three(hosts: &[String]) -> String {
    hosts[..hosts.len().min(3)].join(",")
}

fn ensemble(values: &Values) -> Option<Ensemble> {
    if values.zookeeper.enabled {
        let hosts = pods(values, &zookeeper::COMPONENT, values.zookeeper.replicas.0, zookeeper::CLIENT_PORT);
        return Some(Ensemble { connect: hosts.join(","), hosts });
    }
    let connect = values.external.zookeeper.as_ref().map(|z| z.connect.trim()).filter(|text| !text.is_empty())?;
    let servers = connect.split('/').next().unwrap_or_default();
    let hosts = servers.split(',').map(|server| with_port(server.trim(), zookeeper::CLIENT_PORT)).collect();
    Some(Ensemble { connect: connect.to_string(), hosts })
}

fn with_port(server: &str, port: u32) -> String {
    if server.contains(':') { server.to_string() } else { format!("{server}:{port}") }
}

fn controllers(values: &Values, cluster: &Cluster) -> Option<Controllers> {
    const VOTERS: &str = "controller.quorum.voters";
    let cluster_id = cluster_id(values);
    let hosts = addresses(cluster.controllers(), values.kraft.dialled().1.port.0);
    if !hosts.is_empty() {
        let voters = cluster.controllers().zip(&hosts).map(|(node, host)| format!("{}@{host}", node.id));
        let addresses = match values.kraft.quorum {
            kraft::Quorum::Static | kraft::Quorum::Upgrade => (VOTERS, voters.collect::<Vec<_>>().join(",")),
            // Three controllers are enough for a first connection, and the list stays the same when others are added.
            kraft::Quorum::Dynamic | kraft::Quorum::Changing => {
                ("controller.quorum.bootstrap.servers", first_three(&hosts))
            }
        };
        return Some(Controllers { addresses, hosts, cluster_id });
    }
    let voters = values.external.kraft.as_ref().map(|k| k.voters.trim()).filter(|text| !text.is_empty())?;
    let hosts = voters.split(',').map(|v| v.split_once('@').map_or(v, |(_, host)| host).trim().to_string()).collect();
    Some(Controllers { addresses: (VOTERS, voters.to_string()), hosts, cluster_id })
}

/// Returns Kafka's cluster id: the one in the values, or else 16 bytes derived from the namespace and name, so that
/// every render gives the same id.
pub fn cluster_id(values: &Values) -> String {
    let own = &values.kraft.cluster_id.0;
    if !own.is_empty() {
        return own.clone();
    }
    let namespace = values.namespace.as_ref().map_or("", |n| n.0.as_str());
    let digest = Sha256::digest(format!("{namespace}/{}", values.name.0));
    let mut bytes = [0; 16];
    bytes.copy_from_slice(&digest[..16]);
    ClusterId::of(bytes).0
}

fn connects(values: &Values) -> Vec<(String, HttpServer)> {
    let main = &values.connect;
    if !main.enabled {
        return values.external.connect.iter().map(|external| ("connect".to_string(), external.server())).collect();
    }
    let server = |(cluster, own): (Option<&str>, &connect::Connect)| {
        let security = HttpSecurity::new(&own.tls, &own.authentication);
        (
            cluster.unwrap_or("connect").to_string(),
            server(values, &connect::COMPONENT, cluster, connect::PORT, security),
        )
    };
    clusters(main, &main.clusters).filter(|(_, own)| own.enabled).map(server).collect()
}

fn ksqls(values: &Values) -> Vec<(String, HttpServer)> {
    if !values.ksql.enabled {
        return values.external.ksql.iter().map(|external| ("ksql".to_string(), external.server())).collect();
    }
    let one = |(cluster, own): (Option<&str>, &ksql::Ksql)| {
        (cluster.unwrap_or("ksql").to_string(), ksql_server(values, cluster, own))
    };
    interactive(values).map(one).collect()
}

/// Returns the interactive KSQL clusters that are deployed.
fn interactive(values: &Values) -> impl Iterator<Item = (Option<&str>, &ksql::Ksql)> {
    let all = clusters(&values.ksql, &values.ksql.clusters).filter(|_| values.ksql.enabled);
    all.filter(|(_, own)| own.enabled && own.mode == ksql::Mode::Interactive)
}

fn ksql_server(values: &Values, cluster: Option<&str>, own: &ksql::Ksql) -> HttpServer {
    let security = HttpSecurity::new(&own.tls, &own.authentication);
    server(values, &ksql::COMPONENT, cluster, ksql::PORT, security)
}

fn ksql_statements(values: &Values) -> Vec<(String, HttpServer, Vec<Statement>)> {
    let one = |(cluster, own): (Option<&str>, &ksql::Ksql)| {
        let (statements, _) = sql::statements(own.queries.text()?);
        Some((cluster.unwrap_or(MAIN).to_string(), ksql_server(values, cluster, own), statements))
    };
    interactive(values).filter_map(one).filter(|(.., statements)| !statements.is_empty()).collect()
}

/// Reports settings of different components that do not work together.
pub fn check(context: &Context, findings: &mut Findings) {
    let values = context.values;
    let Facts { metadata, ensemble, controllers, cluster, .. } = &context.facts;
    for (section, key, is_missing) in [
        ("zookeeper", "external.zookeeper.connect", metadata.has_zookeeper() && ensemble.is_none()),
        ("kraft", "external.kraft.voters", metadata.has_controllers() && controllers.is_none()),
    ] {
        if !values.kafka.enabled || !is_missing {
            continue;
        }
        let sentence = format!("brokers need {section}, which is disabled");
        let fix = format!("set {key}, or enable {section}");
        context.error(findings, "missing-quorum", &[section, "enabled"], sentence, fix);
    }
    let is_external = controllers.is_some() && cluster.controllers().next().is_none();
    if values.kafka.enabled && is_external && values.kraft.cluster_id.0.is_empty() {
        let sentence = "the external controllers already have a cluster id";
        let fix = "set kraft.clusterId to it: `kafka-cluster cluster-id` prints it";
        context.error(findings, "missing-cluster-id", &["kraft", "clusterId"], sentence, fix);
    }
    if metadata.has_zookeeper() && values.zookeeper.enabled {
        nodes::check_voters(context, &["zookeeper", "replicas"], values.zookeeper.replicas.0, findings);
    }
    nodes::check(context, findings);
    security::check(context, findings);
    check_external(context, findings);
}

/// Warns of addresses in `external` that nothing uses, because the platform has the component itself.
fn check_external(context: &Context, findings: &mut Findings) {
    let (values, facts) = (context.values, &context.facts);
    let external = &values.external;
    // For nodes of `kafka` that are controllers, `external.kraft` is an error.
    let has_controllers = facts.cluster.pools_of(&kraft::COMPONENT).next().is_some();
    for (key, is_set, is_own) in [
        ("zookeeper", external.zookeeper.is_some(), facts.metadata.has_zookeeper() && values.zookeeper.enabled),
        ("kraft", external.kraft.is_some(), has_controllers),
        ("kafka", external.kafka.is_some(), values.kafka.enabled),
        ("schemaRegistry", external.schema_registry.is_some(), values.schema_registry.enabled),
        ("connect", external.connect.is_some(), values.connect.enabled),
        ("ksql", external.ksql.is_some(), values.ksql.enabled),
    ] {
        if is_set && is_own {
            let sentence = format!("`external.{key}` has no effect, because the platform runs its own `{key}`");
            let fix = format!("set `{key}.enabled: false` to use the external one, or remove `external.{key}`");
            context.warning(findings, "unused-external", &["external", key], sentence, fix);
        }
    }
}
