//! The containers that forks of the chart add to its pods.

use serde_json::{Value, json};

use super::part::Part;
use crate::import::engine::report::Fate;
use crate::import::engine::{Hit, Writer, helm};

/// Converts `initContainers` of forks from a list to a map by name.
pub fn init_containers(part: &mut Part, hit: &Hit) {
    named(part, hit, "initContainers");
}

/// Converts `extraContainers` and `sidecars` of forks.
pub fn sidecars(part: &mut Part, hit: &Hit) {
    named(part, hit, "sidecars");
}

fn named(part: &mut Part, hit: &Hit, key: &str) {
    let Value::Array(list) = helm::json(&hit.tree) else { return part.wrong(hit, "a list") };
    for (number, container) in list.into_iter().enumerate() {
        let Value::Object(mut fields) = container else { continue };
        let name = match fields.shift_remove("name") {
            Some(Value::String(name)) => name,
            _ => format!("{}-{number}", key.to_lowercase()),
        };
        part.set(&[key, &name], fields, hit.origin());
    }
    let path = part.path(key);
    part.tell(hit, Fate::Mapped(path));
}

/// Converts `envFromSecret` of forks: the name of a Secret.
pub fn env_from_secret(part: &mut Part, hit: &Hit) {
    match helm::text(&hit.tree) {
        Some(name) => part.map(hit, "envFrom", json!([{ "secretRef": { "name": name } }])),
        None => part.wrong(hit, "the name of a Secret"),
    }
}
