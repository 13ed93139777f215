//! Options with which Java was seen not to start.

use super::options::warns;
use crate::change::words::quoted;
use crate::judge::{At, Fault};
use crate::platform::java::{Word, size};
use crate::platform::process::{Process, Vendor};

/// Finds options that newer versions of Java do not know. They refuse to start with them.
pub fn removed<'o>(process: &Process<'o>) -> Option<Fault<'o>> {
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

fn option<'t>(options: &'t str, name: &str) -> Option<&'t str> {
    options.split_whitespace().rev().find_map(|option| option.strip_prefix(name))
}

pub fn malformed_heap<'o>(process: &Process<'o>, variable: &str, options: &str) -> Option<Fault<'o>> {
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

pub fn collectors<'o>(process: &Process<'o>, line: &[Word]) -> Option<Fault<'o>> {
    const ALL: [&str; 6] =
        ["UseG1GC", "UseZGC", "UseShenandoahGC", "UseParallelGC", "UseSerialGC", "UseConcMarkSweepGC"];
    let chosen = |name: &&'static str| {
        let word =
            line.iter().rev().find(|word| word.text.strip_prefix("-XX:").and_then(|o| o.get(1..)) == Some(name))?;
        word.text.contains('+').then_some((*name, *word))
    };
    let mut chosen = ALL.iter().filter_map(chosen);
    let ((first, of_first), (second, word)) = (chosen.next()?, chosen.next()?);
    let (whose, fix) = match of_first.variable {
        Some(_) => ("", "keep only one of them".to_owned()),
        None => (" of the start script", format!("add `-XX:-{first}` behind it")),
    };
    let sentence = format!("Java does not start with two garbage collectors: `{first}`{whose} and `{second}`");
    Some(warns(process, "java-collector", word, sentence, fix))
}
