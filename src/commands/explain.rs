use kafka_verdict::property::{self, Property, Version, judge_name};
use kube_verdict::rules::Rule;
use serde_json::Value;

use super::input::wrong_flag;
use super::schema::{child, description, properties, raw, resolved, wrapped};
use super::{Failure, Output};
use crate::cli::Explain;
use crate::model::Values;
use crate::model::component::COMPONENTS;
use crate::monitoring::alerts;
use crate::renamed;
use crate::rules::rules;
use crate::values::nearest;

/// Runs `cpgen explain`: shows one key of the values, as `kubectl explain` shows a field, the reason for a rule, or what
/// to do about an alert.
pub fn run(args: &Explain, output: &mut Output) -> Result<(), Failure> {
    let is_named = |rule: &Rule| args.path.as_ref().is_some_and(|name| renamed::names_rule(name, rule.name));
    let rules: Vec<String> = rules().filter(is_named).map(described).collect();
    if !rules.is_empty() {
        output.text = rules.join("\n").into_bytes();
        return Ok(());
    }
    if let Some((name, reason)) = renamed::RETIRED_RULES.iter().find(|(name, _)| Some(*name) == args.path.as_deref()) {
        output.text = format!("RULE: {name}\n\nThis rule is no longer reported. {reason}\n").into_bytes();
        return Ok(());
    }
    if let Some(alert) = alerts().iter().find(|alert| Some(alert.name.as_str()) == args.path.as_deref()) {
        let (name, severity, text) = (&alert.name, &alert.severity, alert.runbook());
        output.text = format!("ALERT:    {name}\nSEVERITY: {severity}\n\n{text}\n").into_bytes();
        return Ok(());
    }
    let root = raw();
    let defaults = serde_json::to_value(Values::default()).unwrap_or_default();
    let key = find(&root, &defaults, args.path.as_deref().unwrap_or_default())?;
    output.text = match property_page(&key.path)? {
        Some(page) => page.into_bytes(),
        None => page(&root, &key).into_bytes(),
    };
    Ok(())
}

/// Returns the page about a property in `config`, for the default version of the platform. `None` for other keys, and
/// for properties that no table has.
fn property_page(path: &[String]) -> Result<Option<String>, Failure> {
    let [section, .., config, name] = path else { return Ok(None) };
    let server = COMPONENTS.iter().find(|component| component.key == section).and_then(|component| component.server);
    let Some(server) = server.filter(|_| config == "config") else { return Ok(None) };
    let (major, minor) = Values::default().platform.version.minor();
    let version = Version::of_platform(major, minor);
    let mistake = judge_name(server, version, name);
    let (first, last) = property::versions(server, name);
    // Older platforms may still need a property that is gone.
    let known = last.unwrap_or(version).min(version);
    let Some(property) = property::find(server, known, name) else {
        return mistake.map_or(Ok(None), |mistake| Err(wrong_flag("explain", mistake.sentence, mistake.fix)));
    };
    let initial = |property: &Property| match property.default {
        _ if property.is_required => "none: it is required".to_owned(),
        None if property.is_documented => "unset, or not documented".to_owned(),
        None => "unset".to_owned(),
        Some("") => "empty".to_owned(),
        Some(default) => default.to_owned(),
    };
    let mut default = initial(&property);
    for next in property::fallbacks(server, known, name) {
        default.push_str(&format!("; then `{}` applies, by default {}", next.name, initial(&next)));
    }
    let mut text = format!("KEY:      {}\nTYPE:     {}\nDEFAULT:  {default}\n", path.join("."), property.kind.name());
    let update = property.update.map(|scope| format!("while brokers run, {scope}, with kafka-configs"));
    let of_topic = property::of_topic(server, name).map(|topic| format!("`{topic}` overrides it for a single topic"));
    let rows = [
        ("VALUES:", property.limits()),
        ("CHANGE:", update.unwrap_or_default()),
        ("TOPICS:", of_topic.unwrap_or_default()),
        ("SINCE:", first.map(|first| server.title(first)).unwrap_or_default()),
        ("UNTIL:", last.map(|last| server.title(last)).unwrap_or_default()),
        ("ADVICE:", mistake.map(|mistake| format!("{}; {}", mistake.sentence, mistake.fix)).unwrap_or_default()),
        ("MORE:", property::documentation(server, known, name).unwrap_or_default()),
    ];
    for (title, said) in rows.into_iter().filter(|(_, said)| !said.is_empty()) {
        text.push_str(&format!("{title:<10}{said}\n"));
    }
    Ok(Some(text))
}

/// A key of the values.
pub struct Key<'a> {
    /// The names on the way to it.
    pub path: Vec<String>,
    schema: &'a Value,
    description: &'a str,
    default: Option<&'a Value>,
}

/// Returns the key at a path such as `kafka.rollGate`. `root` is the schema of the values.
pub fn find<'a>(root: &'a Value, defaults: &'a Value, path: &str) -> Result<Key<'a>, Failure> {
    let mut found =
        Key { path: Vec::new(), schema: root, description: description(root, root), default: Some(defaults) };
    let mut rest = path.trim_matches('.');
    while !rest.is_empty() {
        let (key, behind) = rest.split_once('.').unwrap_or((rest, ""));
        let key = renamed::key(&found.path.join("."), key);
        let Some(next) = child(root, found.schema, key) else {
            return Err(unknown(root, &found, key));
        };
        // The keys of a map of strings may contain dots, like Kafka's properties.
        let is_dotted = properties(root, found.schema).is_none() && is_scalar(root, next);
        let (key, behind) = if is_dotted { (rest, "") } else { (key, behind) };
        found.path.push(key.to_owned());
        found.default = found.default.and_then(|value| value.get(key)).or(next.get("default"));
        // Strings in a map have no description of their own.
        if !description(root, next).is_empty() {
            found.description = description(root, next);
        }
        found.schema = next;
        rest = behind;
    }
    Ok(found)
}

/// Returns the reason for a rule, with a mistake and its correction.
fn described(rule: Rule) -> String {
    let mut text = format!("RULE:     {}\n\nREASON:\n", rule.name);
    for line in wrapped(rule.reason, 96) {
        text.push_str(&format!("    {line}\n"));
    }
    text.push_str("\nEXAMPLE:\n");
    for line in rule.example.lines() {
        text.push_str(&format!("{}\n", format!("    {line}").trim_end()));
    }
    text
}

fn is_scalar(root: &Value, schema: &Value) -> bool {
    let target = resolved(root, schema);
    target.get("properties").is_none() && target.get("additionalProperties").is_none() && target.get("items").is_none()
}

/// Reports that `parent` has no key of this name.
fn unknown(root: &Value, parent: &Key, key: &str) -> Failure {
    let known: Vec<&str> =
        properties(root, parent.schema).into_iter().flat_map(|map| map.keys().map(String::as_str)).collect();
    let path = parent.path.join(".");
    let parent = if path.is_empty() { "the values".to_string() } else { format!("`{path}`") };
    let rule = rules().map(|rule| rule.name).filter(|_| path.is_empty());
    let rule = nearest(key, rule.filter(|_| key.contains('-')));
    let fix = match nearest(key, known.iter().copied()).or(rule) {
        Some(near) if path.is_empty() => format!("write `{near}`"),
        Some(near) => format!("write `{path}.{near}`"),
        None if known.is_empty() => format!("stop at {parent}: what is below is free, or one value"),
        None => format!("take one of {}", known.join(", ")),
    };
    wrong_flag("explain", format!("there is no key `{key}` in {parent}"), fix)
}

fn page(root: &Value, key: &Key) -> String {
    let schema = key.schema;
    let mut text = String::new();
    if !key.path.is_empty() {
        text.push_str(&format!("KEY:      {}\n", key.path.join(".")));
    }
    text.push_str(&format!("TYPE:     {}\n", kind(root, schema)));
    match key.default {
        Some(value) if !value.is_object() || value.as_object().is_some_and(|map| map.is_empty()) => {
            let shown = if value.is_null() { "unset".to_string() } else { value.to_string() };
            text.push_str(&format!("DEFAULT:  {shown}\n"));
        }
        Some(_) => {}
        None => text.push_str("DEFAULT:  unset\n"),
    }
    text.push_str("\nDESCRIPTION:\n");
    for line in wrapped(key.description, 96) {
        text.push_str(&format!("    {line}\n"));
    }
    for (word, meaning) in choices(root, schema) {
        for (number, line) in wrapped(&format!("{word}: {meaning}"), 90).into_iter().enumerate() {
            text.push_str(&format!("      {}{line}\n", if number == 0 { "" } else { "  " }));
        }
    }
    let inner = properties(root, schema).or_else(|| {
        let target = resolved(root, schema);
        let values = target.get("additionalProperties").or(target.get("items")).filter(|values| values.is_object())?;
        properties(root, values)
    });
    if let Some(map) = inner {
        let named = properties(root, schema).is_none();
        text.push_str(if named { "\nKEYS OF EACH:\n" } else { "\nKEYS:\n" });
        for (key, field) in map {
            text.push_str(&format!("    {key} <{}>\n", kind(root, field)));
            for line in wrapped(description(root, field), 92) {
                text.push_str(&format!("        {line}\n"));
            }
        }
    }
    text
}

/// Returns the words of an enumeration, each with its meaning.
fn choices<'a>(root: &'a Value, schema: &'a Value) -> Vec<(&'a str, &'a str)> {
    let options = resolved(root, schema)["oneOf"].as_array();
    options
        .into_iter()
        .flatten()
        .filter_map(|option| {
            let word = option["const"].as_str().or(option["enum"][0].as_str())?;
            Some((word, option["description"].as_str().unwrap_or_default()))
        })
        .collect()
}

fn kind(root: &Value, schema: &Value) -> String {
    let target = resolved(root, schema);
    if !choices(root, schema).is_empty() {
        return choices(root, schema).into_iter().map(|(word, _)| word).collect::<Vec<_>>().join(" | ");
    }
    let word = match &target["type"] {
        Value::String(word) => word.clone(),
        Value::Array(words) => {
            words.iter().filter_map(Value::as_str).find(|word| *word != "null").unwrap_or("any").to_string()
        }
        _ => "any".to_string(),
    };
    match word.as_str() {
        "object" if target.get("properties").is_none() => {
            let values = target.get("additionalProperties").filter(|values| values.is_object());
            format!("map of {}", values.map_or("any".to_string(), |values| kind(root, values)))
        }
        "object" => "section".to_string(),
        "array" => format!("list of {}", kind(root, &target["items"])),
        _ => word,
    }
}
