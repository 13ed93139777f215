//! Confluent's operators: Confluent for Kubernetes (CFK), and in `first` the operator of 2019.

mod access;
mod entities;
mod first;
mod image;
mod kafka;
mod members;
pub(super) mod servers;
pub(super) mod workload;

use kube_verdict::source::Findings;

use super::platform::input::{Input, Object, check_kinds, choose, placed};
use super::platform::{Conversion, Options};

const GROUP: &str = "platform.confluent.io";

/// The kinds of the components beside Kafka, and their sections.
const SERVERS: [(&str, &str); 5] = [
    ("SchemaRegistry", "schemaRegistry"),
    ("Connect", "connect"),
    ("KafkaRestProxy", "restProxy"),
    ("KsqlDB", "ksql"),
    ("ControlCenter", "controlCenter"),
];

const QUORUM_AND_BROKERS: [&str; 3] = ["Kafka", "KRaftController", "Zookeeper"];

const DELETES: &str =
    "deleting a KafkaTopic deletes its topic, and deleting a Kafka can delete its PVCs: see docs/from-cfk.md";

/// Converts the resources of one platform. Its schemas become files in `folder`.
pub fn convert(input: &Input, options: &Options, folder: &str) -> Result<Conversion, Findings> {
    let objects = input.objects();
    check_kinds(&objects, GROUP)?;
    let own: Vec<&Object> = objects.iter().filter(|one| one.group == GROUP).collect();
    let clusters: Vec<&Object> = own.iter().copied().filter(|one| one.kind == "Kafka").collect();
    let kafka = choose(&clusters, options.cluster.as_deref(), "--cluster")?;
    let client = own.iter().copied().find(|one| servers::section(one).is_some() && servers::bootstrap(one).is_some());
    let Some(main) = kafka.or(client) else { return first::convert(input, &objects, options) };
    let name = kafka.map_or("", |kafka| &kafka.name);
    let mut conversion = Conversion::new(options, name, main.namespace.clone(), input.lines.clone());
    let c = &mut conversion;
    let located = kafka.map(|kafka| placed(kafka, own.iter().copied()));
    let kafka = located.as_ref();
    let is_server =
        |resource: &Object| servers::section(resource).is_some() || QUORUM_AND_BROKERS.contains(&&*resource.kind);
    let (own, others): (Vec<&Object>, Vec<&Object>) = own.iter().partition(|resource| {
        !is_server(resource) || kafka.is_none_or(|kafka| members::is_component(resource, kafka, clusters.len() == 1))
    });
    others.iter().for_each(|resource| c.ignore(&resource.hit, "it belongs to another cluster"));
    let of_kind = |kind: &'static str| own.iter().copied().filter(move |one| one.kind == kind);
    let image = main.spec.part("image.application");
    match kafka {
        Some(kafka) => kafka::convert(c, kafka, &own),
        None => image::platform(c, &image, false),
    }
    let mut imported = Vec::new();
    for server in SERVERS.iter().flat_map(|(kind, _)| of_kind(kind)) {
        imported.extend(servers::convert(c, server, kafka, &image).map(|cluster| (server, cluster)));
    }
    let classes: Vec<&Object> = of_kind("KafkaRestClass").collect();
    for topic in of_kind("KafkaTopic") {
        let Some(named) = members::with_cluster(topic, &classes) else {
            c.ignore(&topic.hit, "its KafkaRestClass is not in the input, and may lead to another cluster");
            continue;
        };
        let is_sent = kafka.is_none_or(|kafka| members::is_sent_to(named, members::OF_TOPIC, kafka));
        if applied(c, topic, is_sent.then_some(()), "Kafka").is_some() {
            entities::topic(c, topic);
        }
    }
    let receiver = |resource: &Object, kind: &str, keys| {
        imported.iter().find(|(server, _)| server.kind == kind && members::is_sent_to(resource, keys, server))
    };
    for connector in of_kind("Connector") {
        if let Some((_, cluster)) =
            applied(c, connector, receiver(connector, "Connect", members::OF_CONNECTOR), "Connect")
        {
            entities::connector(c, connector, cluster);
        }
    }
    let mut schemas: Vec<&Object> = of_kind("Schema").collect();
    schemas.retain(|schema| {
        applied(c, schema, receiver(schema, "SchemaRegistry", members::OF_SCHEMA), "Schema Registry").is_some()
    });
    entities::schemas(c, &schemas, &objects, folder);
    own.iter().for_each(|one| without_counterpart(c, one, kafka.is_some()));
    c.sweep(&objects, &[GROUP]);
    c.note(DELETES);
    Ok(conversion)
}

/// Returns the `server` of a topic, a connector or a schema, or reports why the resource is left out.
fn applied<T>(c: &mut Conversion, resource: &Object, server: Option<T>, title: &str) -> Option<T> {
    match members::unapplied(resource) {
        _ if server.is_none() => c.ignore(&resource.hit, &format!("the {title} that it is for is not imported")),
        Some(reason) => c.ignore(&resource.hit, reason),
        None => return server,
    }
    None
}

fn without_counterpart(c: &mut Conversion, one: &Object, has_kafka: bool) {
    let hit = &one.hit;
    match one.kind.as_str() {
        "Zookeeper" | "KRaftController" if !has_kafka => c.open(hit, "its Kafka is not in the input"),
        "Kafka" | "Zookeeper" | "KRaftController" | "KafkaTopic" | "Connector" | "Schema" => {}
        _ if servers::section(one).is_some() => {}
        "KafkaRestClass" => c.leave(hit, "cpgen's Job reaches Kafka directly"),
        "KRaftMigrationJob" => c.leave(hit, "the new platform begins with its final metadata store"),
        "ConfluentRolebinding" => c.open(hit, "cpgen has no RBAC; write this role as `acls` in `users`"),
        "ClusterLink" => {
            c.open(hit, "cpgen manages no cluster links; create it with `kafka-cluster-links`, or use a mirror")
        }
        _ => c.open(hit, "cpgen has nothing like it; set it up by hand if you need it"),
    }
}
