//! Options of Java, and the memory of the container.

use kube_verdict::text::Quantity;
use serde_json::Value;

use super::images::heap_variable;
use super::{At, Fault};
use crate::change::words::quoted;
use crate::dialect::cpgen;
use crate::platform::Platform;
use crate::platform::process::{Origin, Process, Program, Vendor};

pub fn faults<'o>(process: &Process<'o>, _: &Platform<'o>) -> Vec<Fault<'o>> {
    if process.origin == Origin::Operator {
        return of_operator(process).into_iter().collect();
    }
    if process.origin != Origin::Container {
        return Vec::new();
    }
    let names = [heap_variable(process.program), cpgen::HEAP_OPTIONS];
    let options = names.iter().find_map(|name| process.variables.get_key_value(*name));
    let heap = options.map(|(name, value)| (name.clone(), value.as_str()));
    let wrong = heap.as_ref().and_then(|(name, value)| malformed(process, name, value));
    let found = wrong.or_else(|| memory(process, heap));
    found.into_iter().chain(monitoring(process)).chain(removed(process)).collect()
}

/// Finds options that newer versions of Java do not know. They refuse to start with them.
fn removed<'o>(process: &Process<'o>) -> Option<Fault<'o>> {
    // The images of Kafka 3.9 have Java 17, and those of Confluent Platform 8.3 have Java 25.
    const SINCE_17: [&str; 19] = [
        "AggressiveOpts",
        "CMSInitiatingOccupancyFraction",
        "CMSParallelRemarkEnabled",
        "CMSScavengeBeforeRemark",
        "GCLogFileSize",
        "MaxPermSize",
        "NumberOfGCLogFiles",
        "PermSize",
        "PrintGCApplicationStoppedTime",
        "PrintGCDateStamps",
        "PrintGCTimeStamps",
        "PrintHeapAtGC",
        "PrintTenuringDistribution",
        "UseCGroupMemoryLimitForHeap",
        "UseCMSInitiatingOccupancyOnly",
        "UseConcMarkSweepGC",
        "UseGCLogFileRotation",
        "UseParNewGC",
        "UseParallelOldGC",
    ];
    const SINCE_25: [&str; 2] = ["MaxRAMFraction", "UseBiasedLocking"];
    let image = process.image.filter(|_| process.vendor != Vendor::Other)?;
    let is_gone = |option: &&str| {
        let name = option.split('=').next().unwrap_or_default();
        let is_newest = process.vendor == Vendor::Confluent && image.release >= (8, 3);
        image.kafka >= (3, 9) && SINCE_17.contains(&name) || is_newest && SINCE_25.contains(&name)
    };
    let options = process.variables.iter().filter(|(name, value)| {
        name.ends_with("_OPTS") && value.contains("-XX:") && !value.contains("+IgnoreUnrecognizedVMOptions")
    });
    let mut options = options.flat_map(|(name, value)| {
        let words = value.split_whitespace().filter_map(|word| word.strip_prefix("-XX:"));
        words.map(move |word| (name, word.trim_start_matches(['+', '-'])))
    });
    let (variable, option) = options.find(|(_, option)| is_gone(option))?;
    let sentence = format!("the Java of this image does not start with {}, which is gone", quoted(option));
    let fault = process.stops("java-option", "", sentence, "remove it");
    Some(Fault { at: At::Variable(variable.clone()), ..fault })
}

/// Java opens the port for JMX before Kafka opens its own.
fn monitoring<'o>(process: &Process<'o>) -> Option<Fault<'o>> {
    let port = |name: &&str| process.variables.get(*name).and_then(|port| port.parse::<i64>().ok());
    let is_taken = |name: &&str| port(name).is_some_and(|port| process.ports().any(|own| own == port));
    let name =
        ["KAFKA_JMX_PORT", "JMX_PORT"].into_iter().find(is_taken).filter(|_| process.program == Program::Kafka)?;
    let sentence = format!("`{name}` is the port of a listener, which Kafka then cannot open");
    Some(process.warns("busy-port", At::Variable(name.to_owned()), sentence, "take another port: `9999`"))
}

/// Returns the number of bytes in `4g`. Java knows no other units than k, m, g and t.
fn size(text: &str) -> Option<u64> {
    let digits = text.trim_end_matches(|c: char| c.is_ascii_alphabetic());
    let shift = match &text[digits.len()..] {
        "" => 0,
        "k" | "K" => 10,
        "m" | "M" => 20,
        "g" | "G" => 30,
        "t" | "T" => 40,
        _ => return None,
    };
    digits.parse::<u64>().ok()?.checked_shl(shift)
}

fn option<'t>(options: &'t str, name: &str) -> Option<&'t str> {
    options.split_whitespace().rev().find_map(|option| option.strip_prefix(name))
}

fn malformed<'o>(process: &Process<'o>, variable: &str, options: &str) -> Option<Fault<'o>> {
    const RULE: &str = "heap-options";
    let stops = |sentence: String, fix: String| {
        let fault = process.stops(RULE, "", sentence, fix);
        Fault { at: At::Variable(variable.to_owned()), ..fault }
    };
    if options.contains(['{', '$']) {
        return None;
    }
    let sizes = ["-Xms", "-Xmx"].map(|name| (name, option(options, name)));
    let unread = sizes.iter().find_map(|(name, text)| Some((*name, text.filter(|text| size(text).is_none())?)));
    if let Some((name, text)) = unread {
        let number = text.trim_end_matches(|c: char| c.is_ascii_alphabetic());
        let unit = text[number.len()..].chars().next().unwrap_or('m').to_ascii_lowercase();
        let fix = match number.parse::<u64>() {
            Ok(number) => format!("write `{name}{number}{unit}`"),
            Err(_) => format!("write `{name}4g` or `{name}512m`"),
        };
        return Some(stops(format!("Java does not start with {}", quoted(&format!("{name}{text}"))), fix));
    }
    if let [(_, Some(least)), (_, Some(most))] = sizes
        && size(least) > size(most)
    {
        return Some(stops(
            format!("Java does not start with a first heap of {least} and a largest one of {most}"),
            format!("write `-Xms{most} -Xmx{most}`"),
        ));
    }
    let bare = options.split_whitespace().find(|word| !word.starts_with(['-', '@']))?;
    Some(stops(format!("Java takes {} for the program to start", quoted(bare)), format!("write `-{bare}`")))
}

/// The largest heap if nobody sets one, by the start scripts.
fn usual(process: &Process) -> Option<u64> {
    let megabytes = match process.program {
        _ if process.vendor != Vendor::Confluent && process.vendor != Vendor::Apache => return None,
        Program::Kafka => 1024,
        Program::Connect => 2048,
        Program::SchemaRegistry | Program::ZooKeeper => 512,
        Program::RestProxy => 256,
        Program::Ksql => 3072,
        Program::ControlCenter | Program::Client => return None,
    };
    Some(megabytes << 20)
}

/// Returns the memory at which a container is killed.
fn limit(parent: &Value) -> Option<u64> {
    match parent.pointer("/resources/limits/memory")? {
        Value::String(text) => Some(Quantity::parse(text)?.units()),
        number => number.as_u64(),
    }
}

fn shown(bytes: u64) -> String {
    if bytes.is_multiple_of(1 << 30) { format!("{} GiB", bytes >> 30) } else { format!("{} MiB", bytes >> 20) }
}

/// Strimzi and Confluent for Kubernetes have fields of their own for heap and memory.
fn of_operator<'o>(process: &Process<'o>) -> Option<Fault<'o>> {
    let spec = process.value.get("spec")?;
    let spec = spec.get("kafka").unwrap_or(spec);
    let of_strimzi = spec.pointer("/jvmOptions/-Xmx").and_then(Value::as_str);
    let lines = spec.pointer("/configOverrides/jvm").and_then(Value::as_array).into_iter().flatten();
    let mut of_confluent = lines.filter_map(|line| option(line.as_str()?, "-Xmx"));
    let (field, heap, limit) = match of_strimzi {
        Some(heap) => ("jvmOptions", heap, limit(spec)?),
        None => ("jvm", of_confluent.next()?, limit(spec.get("podTemplate")?)?),
    };
    let most = size(heap)?;
    (most >= limit && limit > 0).then(|| {
        let sentence = format!("the heap may grow to {}, and the container is killed at {}", shown(most), shown(limit));
        let fix = format!("raise the memory limit, or set a heap of at most {}", shown(limit / 4 * 3));
        process.warns("heap-size", At::Pod(field), sentence, fix)
    })
}

/// Java uses more memory than its heap. Above the limit, the container is killed.
fn memory<'o>(process: &Process<'o>, heap: Option<(String, &str)>) -> Option<Fault<'o>> {
    let limit = limit(process.container)?;
    let set = heap.as_ref().and_then(|(_, options)| size(option(options, "-Xmx")?));
    let has_share = process.variables.values().any(|value| value.contains("MaxRAMPercentage"));
    let most = set.or_else(|| usual(process).filter(|_| heap.is_none() && process.is_complete && !has_share))?;
    (most >= limit && limit > 0).then(|| {
        let (name, sentence) = match heap {
            Some((name, _)) => {
                (name, format!("the heap may grow to {}, and the container is killed at {}", shown(most), shown(limit)))
            }
            None => (
                heap_variable(process.program).to_owned(),
                format!(
                    "the heap may grow to {} if nothing else is set, and the container is killed at {}",
                    shown(most),
                    shown(limit)
                ),
            ),
        };
        let fix = format!("raise the memory limit, or set a heap of at most {}", shown(limit / 4 * 3));
        process.warns("heap-size", At::Variable(name), sentence, fix)
    })
}
