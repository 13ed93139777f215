//! The command line of Java.

pub mod fatal;
pub mod ignored;
pub mod known;
pub mod memory;
pub mod options;

use kube_verdict::pod::items;
use serde_json::Value;

use crate::dialect::cpgen;
use crate::judge::network::busy_ports;
use crate::judge::{Fault, found};
use crate::platform::Platform;
use crate::platform::java::{Word, command_line, variable};
use crate::platform::process::{Origin, Process};
use fatal::removed;

pub fn faults<'o>(process: &Process<'o>, platform: &Platform<'o>) -> Vec<Fault<'o>> {
    if process.origin == Origin::Operator {
        return of_operator(process).into_iter().chain(memory::of_operator(process, platform)).collect();
    }
    if process.origin != Origin::Container {
        return Vec::new();
    }
    let names = [&variable(process.program, "HEAP_OPTS"), cpgen::HEAP_OPTIONS];
    let options = names.iter().find_map(|name| process.variables.get_key_value(*name));
    let heap = options.map(|(name, value)| (name.clone(), value.as_str()));
    let wrong = heap.as_ref().and_then(|(name, value)| fatal::malformed_heap(process, name, value));
    let fatal = found([wrong, removed(process)]);
    if !fatal.is_empty() {
        return fatal;
    }
    let line = command_line(process);
    of_line(process, &line).into_iter().chain(memory::fault(process, &line)).collect()
}

/// Judges the options of a command line, wherever they come from.
fn of_line<'o>(process: &Process<'o>, line: &[Word]) -> Vec<Fault<'o>> {
    let clashes = found([fatal::collectors(process, line), busy_ports::of_agents(process, line)]);
    [options::faults(process, line), ignored::faults(process, line), clashes].concat()
}

/// Strimzi has the options of Java in a map, and Confluent for Kubernetes in a list.
fn of_operator<'o>(process: &Process<'o>) -> Vec<Fault<'o>> {
    let spec = process.value["spec"].get("kafka").unwrap_or(&process.value["spec"]);
    let text = |value: &Value| value.as_str().map_or_else(|| value.to_string(), str::to_owned);
    let sizes =
        ["-Xms", "-Xmx"].into_iter().filter_map(|name| Some(format!("{name}{}", text(spec["jvmOptions"].get(name)?))));
    let options =
        spec["jvmOptions"]["-XX"].as_object().into_iter().flatten().map(|(name, value)| match text(value).as_str() {
            "true" => format!("-XX:+{name}"),
            "false" => format!("-XX:-{name}"),
            value => format!("-XX:{name}={value}"),
        });
    let mut of_strimzi: Vec<String> = sizes.chain(options).collect();
    // Strimzi puts these before the others.
    of_strimzi.sort_by_key(|option| !option.starts_with("-XX:+Unlock"));
    // A line with `---` before it removes an option.
    let of_confluent =
        items(&spec["configOverrides"], "jvm").filter_map(Value::as_str).filter(|line| !line.starts_with("---"));
    let words = of_strimzi.iter().map(|text| Word { text, variable: Some("jvmOptions") });
    let line: Vec<Word> =
        words.chain(of_confluent.map(|text| Word { text: text.trim(), variable: Some("jvm") })).collect();
    of_line(process, &line)
}
