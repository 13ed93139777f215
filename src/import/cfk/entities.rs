//! Topics, connectors and schemas of CFK.

use std::collections::HashMap;

use crate::import::engine::{Hit, Writer, helm, row};
use crate::import::platform::input::Object;
use crate::import::platform::{Conversion, Row, To, names, pod, properties};

const API: To = To::Drop("cpgen's Job knows how to reach the server");

const TOPIC: &[Row] = &[
    row("name", To::Used("")),
    row("partitionCount", To::Number("partitions")),
    row("replicas", To::Number("replicas")),
    row("configs", To::Code(properties::convert)),
    row("kafkaClusterRef", API),
    row("kafkaRestClassRef", API),
    row("kafkaRest", API),
];

const CONNECTOR: &[Row] = &[
    row("name", To::Used("")),
    row("class", To::Property("connector.class")),
    row("taskMax", To::Property("tasks.max")),
    row("configs", To::Code(properties::convert)),
    row("restartPolicy.type", To::Code(|c, hit| c.map(hit, "autoRestart", hit.value().as_deref() != Some("Never")))),
    row("restartPolicy.maxRetry", To::Drop("the Job restarts a failed connector once in each run")),
    row("connectClusterRef", API),
    row("connectRest", API),
];

const SCHEMA: &[Row] = &[
    row("name", To::Used("")),
    row("data", To::Used("file")),
    row("compatibilityLevel", To::Text("compatibility")),
    row("schemaReferences", To::Code(references)),
    row("schemaRegistryClusterRef", API),
    row("schemaRegistryRest", API),
];

/// Returns the name that the server knows.
fn name(resource: &Object) -> String {
    resource.spec.text("name").unwrap_or_else(|| resource.name.clone())
}

/// Converts a KafkaTopic.
pub fn topic(c: &mut Conversion, topic: &Object) {
    properties::entry(c, &topic.hit, ["topics", &name(topic)], |c| {
        c.walk(&[TOPIC], &topic.spec);
        c.fill_for(&["partitions"], 1, pod::DEFAULT);
    });
}

/// Converts a Connector. `cluster` is the new name of its Connect.
pub fn connector(c: &mut Conversion, connector: &Object, cluster: &str) {
    properties::connector(c, &connector.hit, &name(connector), cluster, |c| {
        if connector.annotation("platform.confluent.io/pause-connector").as_deref() == Some("true") {
            c.set(&["state"], "paused", "as its annotation says");
        }
        c.walk(&[CONNECTOR], &connector.spec);
    });
}

/// Converts the Schemas. Each names a ConfigMap among the `objects`, whose text becomes a file in `folder`.
pub fn schemas(c: &mut Conversion, schemas: &[&Object], objects: &[Object], folder: &str) {
    let mut maps: HashMap<&str, Vec<&Object>> = HashMap::new();
    for map in objects.iter().filter(|object| object.kind == "ConfigMap") {
        maps.entry(&map.name).or_default().push(map);
    }
    for schema in schemas {
        let named = schema.spec.text("data.configRef").and_then(|name| maps.get(name.as_str()));
        let map = named.and_then(|maps| maps.iter().find(|map| map.is_beside(schema)));
        let Some((map, text)) = map.and_then(|map| Some((map, map.hit.text("data.schema")?))) else {
            c.open(&schema.hit, "its ConfigMap is not in the input; add it, or use `cpgen import schemas`");
            continue;
        };
        let ending = match schema.spec.text("data.format").as_deref() {
            Some("json") => "json",
            Some("protobuf") => "proto",
            _ => "avsc",
        };
        let subject = name(schema);
        properties::entry(c, &schema.hit, ["schemas", &subject], |c| {
            let stem = format!("{}/{}", folder.trim_end_matches('/'), names::label(&subject, 100));
            let is_taken = c.files.contains_key(&format!("{stem}.{ending}"));
            let file = if is_taken { format!("{stem}.{}.{ending}", c.files.len()) } else { format!("{stem}.{ending}") };
            c.map(&map.hit, "file", file.as_str());
            c.set(&["file"], file.as_str(), schema.spec.part("data").origin());
            c.files.insert(file, text);
            c.walk(&[SCHEMA], &schema.spec);
        });
    }
}

/// The new registry numbers its versions itself, so that references name only the subject.
fn references(c: &mut Conversion, hit: &Hit) {
    let reference = |one: &Hit| {
        let field = |name| one.get(name).map(|field| helm::json(&field.tree));
        serde_json::json!({ "name": field("name"), "subject": field("subject") })
    };
    c.map(hit, "references", hit.items().iter().map(reference).collect::<Vec<_>>());
}
