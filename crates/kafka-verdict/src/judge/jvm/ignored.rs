//! Options that Java takes, and that have no effect.

use super::options::warns;
use crate::change::words::quoted;
use crate::judge::{Fault, found, when};
use crate::platform::java::{Word, last, size, variable};
use crate::platform::process::{Process, Program, Vendor};
use crate::property::{Server, Version, find};

pub fn faults<'o>(process: &Process<'o>, line: &[Word]) -> Vec<Fault<'o>> {
    found([
        unread(process, &line[..line.len().min(1000)]),
        other_log4j(process, line),
        when(process.is_container(), || overridden_share(process, line)),
    ])
}

/// Finds options that Java takes and nobody reads.
fn unread<'o>(process: &Process<'o>, line: &[Word]) -> Option<Fault<'o>> {
    let is_other = |word: &&Word| ["-XX:+UseZGC", "-XX:+UseParallelGC", "-XX:+UseShenandoahGC"].contains(&word.text);
    let collector = line.iter().find(is_other).filter(|_| line.iter().all(|word| word.text != "-XX:+UseG1GC"));
    let is_of_broker = |name: &str| {
        let is_of_others =
            ["zookeeper.", "ssl.", "sasl.", "confluent.", "log.dir"].iter().any(|start| name.starts_with(start));
        process.program == Program::Kafka && !is_of_others && find(Server::Broker, Version::NEWEST, name).is_some()
    };
    line.iter().filter(|word| word.variable.is_some()).find_map(|word| {
        let (name, value) = word.text.split_once('=')?;
        let (why, fix) = match name.strip_prefix("-D") {
            Some("networkaddress.cache.ttl") => {
                ("Java reads it from its security settings", "write `-Dsun.net.inetaddr.ttl`")
            }
            Some("log4j.configuration") if value.starts_with('/') && process.version()?.major < 4 => {
                ("Log4j looks for it on the class path", "write `file:` before the path")
            }
            Some(name) if is_of_broker(name) => ("Kafka reads it from its properties only", "set it as a property"),
            None if name.starts_with("-XX:G1") && collector.is_some() => ("another collector runs", "remove it"),
            _ => return None,
        };
        let sentence = format!("{} has no effect: {why}", quoted(name));
        Some(warns(process, "ignored-option", *word, sentence, fix.to_owned()))
    })
}

/// Finds settings for the other version of Log4j.
fn other_log4j<'o>(process: &Process<'o>, line: &[Word]) -> Option<Fault<'o>> {
    let has_first = matches!(process.program, Program::Kafka | Program::Connect | Program::ZooKeeper)
        && process.vendor != Vendor::Other
        && process.version().is_some_and(|version| version.major < 4)
        && last(line, "-Dlog4j.configuration=").is_none();
    let (word, _) = last(line, "-Dlog4j2.configurationFile=").filter(|_| has_first)?;
    let sentence = "`log4j2.configurationFile` has no effect: Kafka has Log4j 2 from 4.0 on".to_owned();
    Some(warns(process, "ignored-option", word, sentence, "write `-Dlog4j.configuration=file:FILE`".to_owned()))
}

/// A fixed size of the heap wins over a share of the memory.
fn overridden_share<'o>(process: &Process<'o>, line: &[Word]) -> Option<Fault<'o>> {
    let (word, _) = last(line, "-XX:MaxRAMPercentage=")?;
    let sized = |start: &str| last(line, start).filter(|(_, text)| size(text).is_some());
    let (other, _) = sized("-Xmx").or_else(|| sized("-XX:MaxHeapSize="))?;
    let whose = if other.variable.is_some() { "" } else { " of the start script" };
    let sentence = format!("{} has no effect, because {}{whose} counts", quoted(word.text), quoted(other.text));
    let fix = format!("make it the only size in `{}`", variable(process.program, "HEAP_OPTS"));
    Some(warns(process, "ignored-option", word, sentence, fix))
}
