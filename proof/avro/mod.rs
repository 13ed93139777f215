//! kafka-verdict judges Avro schemas, and pairs of them, as Apache Avro does.

use std::path::PathBuf;
use std::sync::Arc;

use kafka_verdict::schema::{Format, conflict, judge};
use kube_verdict::source::Source;
use serde_json::{Value, json};

use crate::differential::random::Random;
use crate::properties::dependencies;
use crate::support::binary::{finish, project};

trials![schemas_are_judged_as_avro_does];

/// The version in Schema Registry 8.
const AVRO: &str = "1.12.1";

const PAIRS: u64 = 40_000;

/// Returns valid schemas with everything that Avro knows.
fn seeds() -> Vec<Value> {
    let field = |name: &str, of: Value| json!({ "name": name, "type": of });
    let order = json!({
        "type": "record", "name": "Order", "namespace": "shop", "aliases": ["Purchase"], "doc": "x",
        "fields": [
            { "name": "id", "type": "int", "aliases": ["number"] },
            { "name": "total", "type": { "type": "bytes", "logicalType": "decimal", "precision": 9, "scale": 2 } },
            { "name": "note", "type": ["null", "string"], "default": null },
            { "name": "state", "type": { "type": "enum", "name": "State", "symbols": ["new", "paid"], "default": "new" } },
            { "name": "next", "type": ["null", "Order"], "default": null, "order": "ignore" },
            { "name": "before", "type": "State" },
        ],
    });
    let key = json!({ "type": "fixed", "name": "shop.Key", "size": 16 });
    let list = json!({ "type": "array", "items": { "type": "map", "values": ["int", "long", "float"] } });
    let tree = json!({
        "type": "record", "name": "Tree",
        "fields": [field("left", json!(["null", "Tree"])), field("keys", json!({ "type": "array", "items": key })), field("key", json!("shop.Key"))],
    });
    let state = json!({ "type": "enum", "name": "State", "symbols": ["new", "paid", "sent"] });
    let error = json!({ "type": "error", "name": "Wrong", "fields": [field("why", json!("string"))] });
    let union = json!(["null", "int", "string", order, state, { "type": "array", "items": "double" }]);
    vec![order, key, list, tree, state, error, union, json!("long"), json!({ "type": "double" })]
}

/// Values that mutants get at any place.
fn parts() -> Vec<Value> {
    let words = [
        "int",
        "long",
        "float",
        "double",
        "string",
        "bytes",
        "null",
        "boolean",
        "record",
        "enum",
        "fixed",
        "map",
        "array",
        "error",
        "Order",
        "shop.Order",
        "State",
        "Tree",
        "id",
        "a-b",
        "",
        "1a",
        "é",
        "other.State",
        "new",
    ];
    let mut all: Vec<Value> = words.iter().map(|word| json!(word)).collect();
    all.extend([json!(1), json!(null), json!([]), json!({}), json!(["int", "null"]), json!(["a"]), json!(true)]);
    all.extend(seeds());
    all
}

/// Returns the paths of all values.
fn paths(value: &Value, path: String, found: &mut Vec<String>) {
    match value {
        Value::Object(map) => map.iter().for_each(|(key, inner)| paths(inner, format!("{path}/{key}"), found)),
        Value::Array(list) => {
            list.iter().enumerate().for_each(|(at, inner)| paths(inner, format!("{path}/{at}"), found))
        }
        _ => {}
    }
    found.push(path);
}

fn mutant(seeds: &[Value], parts: &[Value], random: &mut Random) -> Value {
    let mut value = seeds[random.below(seeds.len())].clone();
    for _ in 0..random.below(3) {
        let mut all = Vec::new();
        paths(&value, String::new(), &mut all);
        let path = &all[random.below(all.len())];
        let parent = path.rsplit_once('/').map_or("", |(parent, _)| parent);
        let key = path.rsplit('/').next().unwrap_or_default().to_owned();
        match value.pointer_mut(parent) {
            Some(Value::Object(map)) if random.chance(30) => drop(map.remove(&key)),
            Some(Value::Array(list)) if random.chance(30) && !list.is_empty() => {
                drop(list.remove(random.below(list.len())))
            }
            _ => {
                if let Some(place) = value.pointer_mut(path) {
                    *place = parts[random.below(parts.len())].clone();
                }
            }
        }
    }
    value
}

fn schemas_are_judged_as_avro_does() {
    let (seeds, parts) = (seeds(), parts());
    let pair = |number| {
        let mut random = Random::of(20, number);
        [mutant(&seeds, &parts, &mut random).to_string(), mutant(&seeds, &parts, &mut random).to_string()]
    };
    // Avro 1.11, which Schema Registry 7 has, takes any namespace, and never the same name twice.
    let is_settled = |pair: &[String; 2]| {
        let is_once = |text: &String| text.matches(r#""name":"Order""#).count() < 2;
        (!pair.concat().contains(r#""namespace":"#) || pair.concat().contains(r#""namespace":"shop""#))
            && pair.iter().all(is_once)
    };
    let pairs: Vec<[String; 2]> = (0..PAIRS).map(pair).filter(is_settled).collect();
    let folder = project("proof/avro");
    let jars: PathBuf = dependencies("avro", &folder.join("pom.xml"), "jars", ("avro", AVRO));
    let mut java = crate::java::command();
    java.arg("-cp").arg(jars.join("*")).arg(folder.join("Avro.java"));
    let lines: String = pairs.iter().map(|[reader, writer]| format!("{reader}\t{writer}\n")).collect();
    let run = finish(java, lines.as_bytes());
    let answers: Vec<&str> = run.stdout.lines().collect();
    assert_eq!(answers.len(), pairs.len(), "{}", run.stderr);
    let (mut valid, mut compatible, mut wrong) = (0, 0, Vec::new());
    for (pair, answer) in pairs.iter().zip(answers) {
        let sources = pair.each_ref().map(|text| Source::new("schema", text.as_str()));
        let is_valid = |source: &Arc<Source>| judge(Format::Avro, &[source], true).is_empty();
        let [reader, writer] = &sources;
        let both = is_valid(reader) && is_valid(writer);
        let reads = both && conflict("BACKWARD", &[writer], &[reader]).is_none();
        (valid, compatible) = (valid + usize::from(both), compatible + usize::from(reads));
        let own = format!("{} {} {reads}", is_valid(reader), is_valid(writer));
        if own != answer {
            wrong.push(format!("{own}, Avro says {answer}:\n  {}\n  {}", pair[0], pair[1]));
        }
    }
    eprintln!("{PAIRS} pairs, {valid} valid, {compatible} compatible, {} different", wrong.len());
    assert!(valid > 1000 && compatible > 100 && compatible < valid, "{valid} valid, {compatible} compatible");
    assert!(wrong.is_empty(), "{} of {PAIRS} differ:\n{}", wrong.len(), wrong[..wrong.len().min(20)].join("\n"));
}
