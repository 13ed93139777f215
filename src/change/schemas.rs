//! New schemas that break the compatibility that their subject promises.

use std::collections::{BTreeMap, HashMap};

use kafka_verdict::properties;
use kafka_verdict::schema::{Declared, Format, Reference, Subjects, Verdict};
use kube_verdict::diff::{Id, Object, Risk, Stake};
use kube_verdict::source::{Finding, Findings, Source, excerpt};
use serde_json::Value;

use super::state::Entries;

/// The level of a registry that sets none.
const DEFAULT_LEVEL: &str = "BACKWARD";

/// Returns a risk for each schema that Schema Registry would refuse as a new version, and a warning for each one that only the
/// registry can judge. `objects` are those of the new side.
pub fn judge<'o>(objects: impl Iterator<Item = &'o Object>, [old, new]: [Entries; 2]) -> (Vec<Risk>, Findings) {
    let (mut risks, mut warnings) = (Vec::new(), Findings::default());
    let (was, is, defaults) = (subjects(&old), subjects(&new), default_levels(objects));
    for (key @ (platform, name), (id, after)) in &new {
        let (Some((_, before)), Some(was), Some(is)) = (old.get(key), was.get(platform), is.get(platform)) else {
            continue;
        };
        // Without a level of its own, a subject keeps the one that it has.
        let own = after["compatibility"].as_str().or(before["compatibility"].as_str());
        let level = own.or(defaults.get(id).map(String::as_str)).unwrap_or(DEFAULT_LEVEL);
        let origin = if own.is_some() { "" } else { " by the registry's default" };
        let schema = format!("the new schema of `{}`, which promises {level}{origin}", excerpt(name));
        match is.compare(was, name, level) {
            Verdict::Compatible => {}
            Verdict::Incompatible(why) => risks.push(Risk {
                stake: Stake::Service,
                object: Id::clone(id),
                rule: "incompatible-schema",
                sentence: format!("Schema Registry refuses {schema}: {why}"),
                instead: format!("{}; or register it as another subject", advice(before, after)),
            }),
            Verdict::NotChecked(why) => {
                let fix =
                    "ask the registry before you apply: `POST /compatibility/subjects/SUBJECT/versions?verbose=true`";
                warnings.push(Finding::warning(
                    "unchecked-schema",
                    *name,
                    format!("{schema}, is not checked: {why}"),
                    fix,
                ));
            }
        }
    }
    (risks, warnings)
}

fn advice(before: &Value, after: &Value) -> &'static str {
    match format_of(after).filter(|format| Some(*format) == format_of(before)) {
        Some(Format::Avro) => "give new fields a default, and keep the others",
        Some(Format::Json) => "keep types and limits, and add only optional properties to closed objects",
        Some(Format::Protobuf) => "keep all messages, and give a field with another type a new number",
        None => "keep the format",
    }
}

fn format_of(entry: &Value) -> Option<Format> {
    [Format::Avro, Format::Json, Format::Protobuf].into_iter().find(|format| entry["type"] == format.name())
}

/// Returns the subjects of each platform.
fn subjects<'s>(entries: &Entries<'s>) -> BTreeMap<&'s str, Subjects<'s>> {
    let reference = |one: &'s Value| {
        Some(Reference {
            name: one["name"].as_str()?,
            subject: one["subject"].as_str()?,
            version: one["version"].as_u64(),
        })
    };
    let mut all: BTreeMap<_, Subjects> = BTreeMap::new();
    for (&(platform, name), &(_, entry)) in entries {
        let (Some(format), Some(text)) = (format_of(entry), entry["schema"].as_str()) else { continue };
        let references = entry["references"].as_array().into_iter().flatten().filter_map(reference).collect();
        all.entry(platform).or_default().insert(name, Declared { format, schema: Source::new(name, text), references });
    }
    all
}

/// Returns for each ConfigMap the default level that the registry of its platform sets.
fn default_levels<'o>(objects: impl Iterator<Item = &'o Object>) -> HashMap<&'o Id, String> {
    let maps: Vec<&Object> = objects.filter(|object| object.id.kind == "ConfigMap").collect();
    let platform =
        |map: &'o Object| (&map.id.namespace, map.stored["metadata"]["labels"]["cpgen.dev/platform"].as_str());
    let level = |map: &Object| {
        let entries = properties::read(map.stored["data"]["schema-registry.properties"].as_str()?);
        let get = |name| entries.iter().rfind(|entry| entry.name == name).filter(|entry| !entry.value.is_empty());
        // The deprecated name wins.
        Some(get("avro.compatibility.level").or(get("schema.compatibility.level"))?.value.trim().to_uppercase())
    };
    let levels: HashMap<_, _> = maps.iter().filter_map(|map| Some((platform(map), level(map)?))).collect();
    maps.into_iter().filter_map(|map| Some((&map.id, levels.get(&platform(map))?.clone()))).collect()
}
