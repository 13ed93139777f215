use kafka_verdict::property::{self, Version};
use schemars::generate::SchemaSettings;
use serde_json::{Map, Value, json};

use crate::model::Values;
use crate::model::component::COMPONENTS;
use crate::renamed;
use crate::values::text_scalar;

/// The title of the JSON Schema.
pub const TITLE: &str = "cpgen values";

/// Returns the JSON Schema of the values, as `cpgen show schema` prints it.
pub fn json_schema() -> String {
    let mut schema = raw();
    loosen(&mut schema);
    offer_properties(&mut schema);
    allow_earlier_keys(&mut schema);
    allow_only_pools(&mut schema);
    if let Value::Object(map) = &mut schema {
        map.insert("title".into(), TITLE.into());
        // Such keys hold anchors.
        map.insert("patternProperties".into(), json!({"^x-": {}}));
    }
    serde_json::to_string_pretty(&schema).unwrap_or_default() + "\n"
}

/// Adds the known properties of each server to `config`, so that editors offer them. Other names stay allowed.
fn offer_properties(schema: &mut Value) {
    for component in COMPONENTS {
        let Some(server) = component.server else { continue };
        let properties: Map<String, Value> = property::all(server, Version::NEWEST)
            // Names with a `*` contain a word that the user chooses.
            .filter(|property| !property.name.contains('*'))
            .map(|property| (property.name.to_owned(), json!({ "description": property.summary() })))
            .collect();
        let section = resolved(schema, &schema["properties"][component.key]);
        // Single brokers and pools have a `config` of their own.
        let [broker, pool] =
            ["brokers", "pools"].map(|key| resolved(schema, &section["properties"][key]["additionalProperties"]));
        let name = format!("{server:?}Properties");
        let titles = [section, broker, pool].map(|target| definition(schema, target));
        for title in titles.into_iter().flatten().filter(|_| !properties.is_empty()) {
            let config = &mut schema["definitions"][title]["properties"]["config"];
            config["allOf"] = json!([{ "$ref": format!("#/definitions/{name}") }]);
            schema["definitions"][&name] = json!({ "properties": properties });
        }
    }
}

/// Accepts `kafka.replicas: 0` beside pools, which the type `Replicas` does not.
fn allow_only_pools(schema: &mut Value) {
    let mut own = schema["definitions"]["Replicas"].clone();
    own["minimum"] = 0.into();
    own["description"] = "Number of pods. It may be 0 if `pools` have the brokers.".into();
    schema["definitions"]["KafkaReplicas"] = own;
    schema["definitions"]["Kafka"]["properties"]["replicas"]["allOf"] =
        json!([{ "$ref": "#/definitions/KafkaReplicas" }]);
    // As patterns, so that editors do not offer these keys twice.
    let pools = json!({ "^pools$": { "type": "object", "minProperties": 1 } });
    let has_pools = json!({ "required": ["pools"], "patternProperties": pools });
    schema["definitions"]["Kafka"]["if"] = has_pools;
    schema["definitions"]["Kafka"]["else"] = json!({ "patternProperties": { "^replicas$": { "minimum": 1 } } });
}

/// Adds the earlier names of keys as patterns, so that editors accept them and do not offer them.
fn allow_earlier_keys(schema: &mut Value) {
    for (path, old, new) in renamed::KEYS {
        let section = path.split('.').try_fold(&*schema, |section, key| child(schema, section, key));
        let Some(title) = section.and_then(|section| definition(schema, resolved(schema, section))) else { continue };
        let section = &mut schema["definitions"][title];
        section["patternProperties"][format!("^{old}$")] = section["properties"][new].clone();
    }
}

/// Returns the name of a definition.
fn definition(root: &Value, schema: &Value) -> Option<String> {
    let all = root["definitions"].as_object()?;
    all.iter().find(|(_, definition)| std::ptr::eq(*definition, schema)).map(|(name, _)| name.clone())
}

/// Returns the schema that is generated from the types, with `$defs`.
pub fn raw() -> Value {
    SchemaSettings::draft07().into_generator().into_root_schema_for::<Values>().to_value()
}

/// Adds what cpgen accepts beyond the types: a number or a boolean in place of a string or in quotes, and null to unset a key.
fn loosen(schema: &mut Value) {
    match schema {
        Value::Object(map) => {
            // The values of these keys are data, not schemas.
            map.iter_mut()
                .filter(|(key, _)| !["default", "const", "enum"].contains(&key.as_str()))
                .for_each(|(_, v)| loosen(v));
            let is_choice = map.contains_key("const") || map.contains_key("enum");
            let has_value = map.get("properties").is_some_and(|fields| fields.get("value").is_some());
            match map.get_mut("type") {
                Some(kind) if *kind == "string" && !is_choice => *kind = json!(["string", "number", "boolean", "null"]),
                // A struct with the field `value` can be written as this value alone.
                Some(kind) if has_value => *kind = json!([kind.take(), "string", "number", "boolean", "null"]),
                Some(kind) if kind.is_string() && *kind != "null" && !is_choice => *kind = json!([kind.take(), "null"]),
                Some(Value::Array(kinds)) if kinds.contains(&json!("string")) && !is_choice => {
                    kinds.extend([json!("number"), json!("boolean")]);
                }
                _ => {}
            }
            allow_quotes(map);
            if let Some(Value::Array(options)) = map.get_mut("oneOf") {
                options.push(json!({"type": "null"}));
            }
            if let Some(description) = map.get("description").cloned() {
                map.insert("markdownDescription".into(), description);
            }
        }
        Value::Array(list) => list.iter_mut().for_each(loosen),
        _ => {}
    }
}

/// Lets a number or a boolean stand in quotes.
fn allow_quotes(schema: &mut Map<String, Value>) {
    let Some(Value::Array(kinds)) = schema.get_mut("type") else { return };
    let pattern = match kinds.first().and_then(Value::as_str) {
        Some("boolean") => "^(true|True|TRUE|false|False|FALSE)$",
        Some("integer") => "^-?(0|[1-9][0-9]*)$",
        Some("number") => r"^-?(0|[1-9][0-9]*)(\.[0-9]+)?$",
        _ => return,
    };
    if !kinds.contains(&json!("string")) {
        kinds.push(json!("string"));
        schema.insert("pattern".into(), pattern.into());
    }
}

/// Returns the schema of `key` in `schema`. In a list, `key` is an index, or a key of the items.
pub fn child<'a>(root: &'a Value, schema: &'a Value, key: &str) -> Option<&'a Value> {
    let object = resolved(root, schema);
    if let Some(found) = object.get("properties").and_then(|properties| properties.get(key)) {
        return Some(found);
    }
    if let Some(items) = object.get("items") {
        return if key.parse::<usize>().is_ok() { Some(items) } else { child(root, items, key) };
    }
    object.get("additionalProperties").filter(|values| values.is_object())
}

/// Returns the schema that `schema` refers to, or `schema` itself.
pub fn resolved<'a>(root: &'a Value, schema: &'a Value) -> &'a Value {
    let mut current = schema;
    for _ in 0..8 {
        let reference =
            [current, &current["allOf"][0], &current["anyOf"][0]].into_iter().find_map(|s| s["$ref"].as_str());
        match reference.and_then(|path| root.pointer(path.trim_start_matches('#'))) {
            Some(target) => current = target,
            None => break,
        }
    }
    current
}

/// Returns the properties of an object schema, in the order of the struct.
pub fn properties<'a>(root: &'a Value, schema: &'a Value) -> Option<&'a Map<String, Value>> {
    resolved(root, schema).get("properties").and_then(Value::as_object)
}

/// Returns the description of a key: that of the field, or else that of its type.
pub fn description<'a>(root: &'a Value, schema: &'a Value) -> &'a str {
    schema["description"].as_str().or(resolved(root, schema)["description"].as_str()).unwrap_or_default()
}

/// Returns every key of the values with its description and its default, as a values file: `values/default.yaml`.
pub fn commented_defaults() -> String {
    let defaults = serde_json::to_value(Values::default()).unwrap_or_default();
    format!(
        "# Every key, what it means, and what holds when it is not set. Generated from the model; take over only what\n\
         # differs. `cpgen explain KEY` says more about one.\n{}",
        commented(&defaults)
    )
}

/// Returns values with the description of each key.
pub fn commented(values: &Value) -> String {
    let root = raw();
    let mut text = String::new();
    section(&root, &root, values, 0, &mut text);
    text
}

fn section(root: &Value, schema: &Value, defaults: &Value, depth: usize, text: &mut String) {
    let Some(entries) = defaults.as_object() else { return };
    let indent = "  ".repeat(depth);
    for (key, value) in entries {
        let found = child(root, schema, key).unwrap_or(&Value::Null);
        if properties(root, schema).is_some() {
            if depth == 0 {
                text.push('\n');
            }
            for line in wrapped(description(root, found), 110 - indent.len()) {
                text.push_str(&format!("{indent}# {line}\n"));
            }
        }
        let key = text_scalar(key);
        match value {
            Value::Object(map) if !map.is_empty() => {
                text.push_str(&format!("{indent}{key}:\n"));
                section(root, found, value, depth + 1, text);
            }
            Value::String(word) => text.push_str(&format!("{indent}{key}: {}\n", text_scalar(word))),
            Value::Null => text.push_str(&format!("{indent}{key}: null\n")),
            other => text.push_str(&format!("{indent}{key}: {other}\n")),
        }
    }
}

/// Splits `text` into lines of at most `width` characters.
pub fn wrapped(text: &str, width: usize) -> Vec<String> {
    let mut lines = Vec::new();
    for paragraph in text.split("\n\n") {
        let mut line = String::new();
        for word in paragraph.split_whitespace() {
            if !line.is_empty() && line.chars().count() + word.chars().count() >= width {
                lines.push(std::mem::take(&mut line));
            }
            if !line.is_empty() {
                line.push(' ');
            }
            line.push_str(word);
        }
        lines.push(line);
    }
    lines
}
