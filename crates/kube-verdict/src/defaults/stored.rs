use serde_json::{Map, Value};

use super::fill;
use super::zeros::{POINTERS, STRUCTS};
use crate::schema::open::{WellKnown, with_defaults};
use crate::schema::{Minor, Shape, Table};
use crate::text::{canonical_quantity, has_line_break, rounded_quantity};
use crate::yaml::Node;

/// The annotation in which `kubectl apply` stores the manifest.
pub const LAST_APPLIED: &str = "kubectl.kubernetes.io/last-applied-configuration";

/// Returns the object as a minor version of Kubernetes stores it: with defaults, without nulls, and with quantities in
/// their canonical form. Fields that the API server writes itself (`status`, `resourceVersion`, ...) are removed.
/// Built-in custom resources get the defaults of their definition. Objects of unknown kinds lose only nulls and these fields.
pub fn stored(object: &Value, api_version: &str, kind: &str, minor: Minor) -> Value {
    let mut object = without_managed_fields(object);
    drop_nulls(&mut object);
    fill(&mut object, api_version, kind, minor);
    if let Some(schema) = WellKnown::find(api_version, kind).and_then(|definition| definition.schema.as_ref()) {
        object = with_defaults(&Node::from_json(&object), schema.root()).to_json();
    }
    tidied(object, api_version, kind, minor)
}

/// Returns a copy of an object without its `managedFields`, which are half of a live object.
fn without_managed_fields(object: &Value) -> Value {
    let Some(Value::Object(metadata)) = object.get("metadata").filter(|found| found.get("managedFields").is_some())
    else {
        return object.clone();
    };

    let mut copy = Map::new();
    for (field, value) in object.as_object().into_iter().flatten() {
        let value = if field == "metadata" {
            let kept = metadata.iter().filter(|(name, _)| *name != "managedFields");
            kept.map(|(name, value)| (name.clone(), value.clone())).collect()
        } else {
            value.clone()
        };
        copy.insert(field.clone(), value);
    }
    Value::Object(copy)
}

/// Removes every map entry that is null. The API server treats them as absent.
pub fn drop_nulls(value: &mut Value) {
    match value {
        Value::Object(map) => {
            map.retain(|_, value| !value.is_null());
            map.values_mut().for_each(drop_nulls);
        }
        Value::Array(list) => list.iter_mut().for_each(drop_nulls),
        _ => {}
    }
}

/// Returns the object without fields that the API server writes itself, and without fields that hold the zero value of
/// their type. Writes quantities in their canonical form.
pub fn tidied(mut object: Value, api_version: &str, kind: &str, minor: Minor) -> Value {
    if let Some(map) = object.as_object_mut() {
        map.shift_remove("status");
        if let Some(metadata) = map.get_mut("metadata").and_then(Value::as_object_mut) {
            WRITTEN_BY_SERVER.iter().for_each(|field| drop(metadata.shift_remove(*field)));
            if let Some(annotations) = metadata.get_mut("annotations").and_then(Value::as_object_mut) {
                annotations.shift_remove(LAST_APPLIED);
            }
        }
    }
    let table = minor.table();
    if let Some(known) = table.kind(api_version, kind).filter(|known| has_go_zeros(known.group())) {
        let tidy = Tidy { table };
        if let Some(map) = object.as_object_mut() {
            tidy.fields(map, known.definition);
        }
    }
    object
}

/// Metadata fields that the API server sets.
const WRITTEN_BY_SERVER: [&str; 8] = [
    "creationTimestamp",
    "deletionGracePeriodSeconds",
    "deletionTimestamp",
    "generation",
    "managedFields",
    "resourceVersion",
    "selfLink",
    "uid",
];

/// True for the API groups in which [`Tidy`] knows which zero values mean the same as an absent field.
fn has_go_zeros(group: &str) -> bool {
    const GROUPS: [&str; 14] = [
        "",
        "admissionregistration.k8s.io",
        "apiregistration.k8s.io",
        "apps",
        "autoscaling",
        "batch",
        "certificates.k8s.io",
        "flowcontrol.apiserver.k8s.io",
        "networking.k8s.io",
        "policy",
        "rbac.authorization.k8s.io",
        "resource.k8s.io",
        "scheduling.k8s.io",
        "storage.k8s.io",
    ];
    GROUPS.contains(&group)
}

struct Tidy {
    table: Table,
}

impl Tidy {
    fn fields(&self, map: &mut Map<String, Value>, definition: crate::schema::table::Definition) {
        let mut nothing = Vec::new();
        for (name, value) in map.iter_mut() {
            let Some(field) = self.table.field(definition, name) else { continue };
            self.value(value, field.shape);
            if says_nothing(name, value, field.shape) {
                nothing.push(name.clone());
            }
        }
        nothing.iter().for_each(|name| drop(map.shift_remove(name)));
    }

    fn value(&self, value: &mut Value, shape: Shape) {
        match (shape, value) {
            (Shape::Object(index), Value::Object(map)) => {
                if let Some(definition) = self.table.definition(index) {
                    self.fields(map, definition);
                }
            }
            (Shape::List(index), Value::Array(list)) => {
                if let Some(shape) = self.table.shape(index) {
                    list.iter_mut().for_each(|item| self.value(item, shape));
                }
            }
            (Shape::Map(index), Value::Object(map)) => {
                if let Some(shape) = self.table.shape(index) {
                    map.values_mut().for_each(|item| match shape {
                        // Resource quantities are rounded up to thousandths (`SetDefaults_ResourceList`).
                        Shape::Quantity => amount(item, rounded_quantity),
                        _ => self.value(item, shape),
                    });
                }
            }
            (Shape::Quantity, value) => amount(value, canonical_quantity),
            (Shape::Bytes, Value::String(text)) if has_line_break(text) => text.retain(|c| c != '\n' && c != '\r'),
            _ => {}
        }
    }
}

fn amount(value: &mut Value, spell: fn(&str) -> Option<String>) {
    let text = match &*value {
        Value::String(text) => spell(text.trim()),
        Value::Number(number) => spell(&number.to_string()),
        _ => None,
    };
    if let Some(text) = text {
        *value = text.into();
    }
}

/// True if the API server treats the value like an absent field.
fn says_nothing(name: &str, value: &Value, shape: Shape) -> bool {
    match value {
        Value::Null => true,
        Value::Bool(value) => !value && !POINTERS.contains(&name),
        Value::Number(number) => number.as_f64() == Some(0.0) && !POINTERS.contains(&name) && is_plain(shape),
        Value::String(text) => text.is_empty() && !POINTERS.contains(&name) && is_plain(shape),
        Value::Array(list) => list.is_empty(),
        Value::Object(map) => map.is_empty() && (matches!(shape, Shape::Map(_)) || STRUCTS.contains(&name)),
    }
}

/// True if a zero value of this type means the same as an absent field. A `maxUnavailable` of 0 does not.
fn is_plain(shape: Shape) -> bool {
    !matches!(shape, Shape::IntOrText | Shape::Any | Shape::Quantity)
}
