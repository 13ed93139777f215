//! Options that Java refuses, and folders that it cannot write to.

use std::collections::BTreeMap;

use kube_verdict::pod::items;

use super::known;
use super::known::{flag, lacks, log_file, other};
use crate::change::words::quoted;
use crate::judge::storage::disks::{folders, is_below, mount};
use crate::judge::{At, Fault, found, images, is_unknown, when};
use crate::platform::java::{Word, command_line, last, size, variable};
use crate::platform::process::{Process, Program};

const RULE: &str = "java-flag";

/// The beginnings of options by the first version of Java in an image that refuses them. `-XX:` and its sign are left out.
const GONE: [(u32, &str); 3] = [
    (
        11,
        "-d64 -Xincgc -Xbootclasspath/p -Djava.ext.dirs -Djava.endorsed.dirs --add-modules=java.xml.bind --add-modules=java.se.ee --add-modules=java.activation \
         CMSIncremental GCLogFileSize NumberOfGCLogFiles \
         PrintAdaptiveSizePolicy PrintFLSStatistics PrintGCApplication PrintGCCause PrintGCDateStamps PrintGCTimeStamps \
         PrintHeapAtGC PrintPromotionFailure PrintReferenceGC PrintTenuringDistribution UseCGroupMemoryLimitForHeap \
         UseFastAccessorMethods UseGCLogFileRotation UseParNewGC",
    ),
    (
        17,
        "AggressiveOpts CMS ExplicitGCInvokesConcurrentAndUnloadsClasses MaxPermSize PermSize PrintSafepointStatistics UseCMS \
         UseConcMarkSweepGC UseParallelOldGC UseSplitVerifier",
    ),
    (21, "BiasedLocking UseBiasedLocking"),
];

/// Options by the first version that has them.
const NEW: [(u32, &str); 3] =
    [(21, "ZGenerational"), (25, "UseCompactObjectHeaders"), (25, "ShenandoahGCMode=generational")];

/// Options with their least and their greatest value.
const RANGES: [(&str, u64, u64); 8] = [
    ("-XX:MaxGCPauseMillis=", 1, u64::MAX),
    ("-XX:G1ReservePercent=", 0, 50),
    ("-XX:G1HeapRegionSize=", 0, 512 << 20),
    ("-XX:InitiatingHeapOccupancyPercent=", 0, 100),
    ("-XX:MaxTenuringThreshold=", 0, 16),
    ("-XX:ParallelGCThreads=", 1, u64::MAX),
    ("-XX:ReservedCodeCacheSize=", 2 << 20, 2 << 30),
    ("-Xss", 0, 1 << 30),
];

/// Two options, of which the first must not be greater than the second, and the default of the second.
const ORDERS: [(&str, &str, Option<u64>); 5] = [
    ("-XX:MaxGCPauseMillis=", "-XX:GCPauseIntervalMillis=", None),
    ("-XX:ConcGCThreads=", "-XX:ParallelGCThreads=", None),
    ("-XX:MinHeapFreeRatio=", "-XX:MaxHeapFreeRatio=", Some(70)),
    ("-XX:MinMetaspaceFreeRatio=", "-XX:MaxMetaspaceFreeRatio=", Some(70)),
    ("-XX:G1NewSizePercent=", "-XX:G1MaxNewSizePercent=", Some(60)),
];

pub fn faults<'o>(process: &Process<'o>, line: &[Word]) -> Vec<Fault<'o>> {
    let line = &line[..line.len().min(1000)];
    if line.iter().all(|word| word.variable.is_none()) {
        return Vec::new();
    }
    let refused = by_version(process, line).or_else(|| numbers(process, line)).or_else(|| launcher(process, line));
    let log_folder =
        read_only_log(process, line).or_else(|| when(images::is_original(process), || missing_log_folder(process)));
    found([refused, paths(process, line), malformed(process, line), debugger(process, line), log_folder])
}

fn by_version<'o>(process: &Process<'o>, line: &[Word]) -> Option<Fault<'o>> {
    let (oldest, newest) = known::versions(process)?;
    if line.iter().any(|word| word.text == "-XX:+IgnoreUnrecognizedVMOptions") {
        return None;
    }
    let is_unlocked = line.iter().any(|word| word.text == "-XX:+UnlockExperimentalVMOptions");
    line.iter().find_map(|word| {
        let name = word.text.strip_prefix("-XX:").map_or(word.text, |name| name.trim_start_matches(['+', '-']));
        let is_in = |starts: &str| starts.split(' ').any(|start| name.starts_with(start));
        let is_region = name.strip_prefix("G1HeapRegionSize=").and_then(size) > Some(32 << 20);
        let (why, fix) = match name {
            _ if GONE.iter().any(|(since, starts)| oldest >= *since && is_in(starts)) => ("which is gone", "remove it"),
            _ if NEW.iter().any(|(since, starts)| newest < *since && is_in(starts)) => {
                ("which only later versions have", "remove it, or take a newer image")
            }
            "UseZGC" if newest < 17 && !is_unlocked => {
                ("which is experimental there", "put `-XX:+UnlockExperimentalVMOptions` before it")
            }
            "-Djava.security.manager" | "-Djava.security.manager=allow" if oldest >= 25 => {
                ("which is gone", "remove it")
            }
            _ if is_region && newest < 21 => ("which is more than it takes", "write 32m or less"),
            _ if word.text.starts_with("-XX:") && lacks(name, oldest, newest) => {
                ("which it does not know", "remove it")
            }
            _ => return None,
        };
        let sentence = format!("the Java of this image does not start with {}, {why}", quoted(word.text));
        Some(warns(process, RULE, *word, sentence, fix.to_owned()))
    })
}

fn numbers<'o>(process: &Process<'o>, line: &[Word]) -> Option<Fault<'o>> {
    let number = |start: &str| last(line, start).and_then(|(word, text)| Some((word, size(text)?)));
    let outside = RANGES.into_iter().find_map(|(start, least, most)| {
        let (word, number) = number(start).filter(|(_, number)| !(least..=most).contains(number))?;
        Some((word, if number < least { format!("write {least} or more") } else { format!("write {most} or less") }))
    });
    let (word, fix) = outside.or_else(|| {
        ORDERS.into_iter().find_map(|(smaller, greater, usual)| {
            let (word, own) = number(smaller)?;
            let most = number(greater).map(|(_, most)| most).or(usual).filter(|most| own > *most)?;
            Some((word, format!("write {most} or less, or raise `{}`", greater.trim_end_matches('='))))
        })
    })?;
    Some(warns(process, RULE, word, format!("Java does not start with {}", quoted(word.text)), fix))
}

/// Finds options that the launcher does not know, and JMX without the users that it asks for.
fn launcher<'o>(process: &Process<'o>, line: &[Word]) -> Option<Fault<'o>> {
    const KNOWN: &str = "X batch bootclasspath check comp debug diag future int log mixed m no rs share show ss verify";
    let is_unknown = |word: &&Word| match word.text.strip_prefix("-X") {
        Some(rest) => !KNOWN.split(' ').any(|start| rest.to_lowercase().starts_with(&start.to_lowercase())),
        None => word.text.starts_with("-Max") || word.text.starts_with("-Use") || word.text.starts_with("-djava."),
    };
    if let Some(word) = line.iter().filter(|word| !crate::judge::is_unknown(word.text)).find(is_unknown) {
        let sentence = format!("Java does not start with {}", quoted(word.text.split('=').next()?));
        return Some(warns(process, RULE, *word, sentence, "begin it with `-XX:` or `-D`, or remove it".to_owned()));
    }
    // `-Xlog:WHAT:WHERE:DECORATORS:OPTIONS`
    let is_shifted = |word: &&Word| {
        word.text.starts_with("-Xlog:") && word.text.split(':').nth(3).is_some_and(|part| part.contains('='))
    };
    if let Some(word) = line.iter().find(is_shifted) {
        let sentence =
            "Java does not start: `-Xlog` has the options of its file in the place of the decorators".to_owned();
        return Some(warns(process, RULE, *word, sentence, "put `time,tags:` before them".to_owned()));
    }
    let of_jmx = |end: &str| last(line, &format!("-Dcom.sun.management.{end}="));
    // Without a variable of its own for JMX, the start script turns the login off.
    let has_own = line.iter().any(|word| word.variable.is_some_and(|name| name.ends_with("JMX_OPTS")));
    let (word, _) = of_jmx("jmxremote.port").filter(|_| process.knows_variables)?;
    let asks = of_jmx("jmxremote.authenticate").map_or(has_own, |(_, asks)| asks == "true");
    let has_users = ["jmxremote.password.file", "jmxremote.login.config", "config.file"]
        .into_iter()
        .any(|end| of_jmx(end).is_some());
    (asks && !has_users).then(|| {
        let sentence = "Java does not start: JMX asks for authentication, and has no file with passwords".to_owned();
        let fix = "set `-Dcom.sun.management.jmxremote.password.file`, or `jmxremote.authenticate=false`";
        warns(process, RULE, word, sentence, fix.to_owned())
    })
}

/// Finds folders to which Java cannot write, or should not.
fn paths<'o>(process: &Process<'o>, line: &[Word]) -> Option<Fault<'o>> {
    let is_read_only = process.container["securityContext"]["readOnlyRootFilesystem"] == true;
    ["-XX:HeapDumpPath=", "-Djava.io.tmpdir="].into_iter().find_map(|start| {
        let (word, path) = last(line, start).filter(|(_, path)| path.starts_with('/') && !is_unknown(path))?;
        let is_among_partitions = |folder: &String| is_below(path, folder) && path.trim_end_matches('/') != folder;
        let is_folder = !path.ends_with(".hprof");
        let why = match mount(process, path) {
            None if is_read_only => "is read-only",
            _ if process.program == Program::Kafka && is_folder && folders(process).iter().any(is_among_partitions) => {
                "is in `log.dirs`, where Kafka refuses other folders than partitions"
            }
            _ => return None,
        };
        let sentence = format!("the folder of {} {why}", quoted(word.text));
        Some(warns(process, RULE, word, sentence, "take a folder on another volume".to_owned()))
    })
}

/// Returns a warning about the variable that has an option.
pub fn warns<'o>(process: &Process<'o>, rule: &'static str, word: Word, sentence: String, fix: String) -> Fault<'o> {
    let name = word.variable.map_or_else(|| variable(process.program, "HEAP_OPTS"), str::to_owned);
    process.warns(rule, At::Variable(name), sentence, fix)
}

fn malformed<'o>(process: &Process<'o>, line: &[Word]) -> Option<Fault<'o>> {
    let is_lenient = line.iter().any(|word| word.text == "-XX:+IgnoreUnrecognizedVMOptions");
    let (mut unlocked, mut takes_word) = (Vec::new(), false);
    // A shell may join the words of a variable that has an unknown part or quotation marks inside.
    let mut is_plain = BTreeMap::new();
    for word in line.iter().take(1000) {
        let Some(name) = word.variable else { continue };
        let is_plain = *is_plain.entry(name).or_insert_with(|| {
            process.variables.get(name).is_some_and(|value| !is_unknown(value) && !value.contains(['\\', '"', '\'']))
        });
        let text = word.text;
        if let Some(lock) = text.strip_prefix("-XX:+Unlock").and_then(|rest| rest.strip_suffix("VMOptions")) {
            unlocked.push(lock);
        }
        let fix = match text.strip_prefix("-XX:") {
            _ if is_unknown(text) => None,
            Some(option) if !is_lenient => flag(option, &unlocked),
            Some(_) => None,
            None if text.starts_with(['"', '\'']) && text[1..].starts_with('-') && name.ends_with("_OPTS") => {
                Some("remove the quotation marks, which belong to the value here".to_owned())
            }
            None if !text.starts_with(['-', '@']) && is_plain && !takes_word => {
                Some("begin each option with `-`, and write it without blanks".to_owned())
            }
            None => other(text),
        };
        takes_word = ["-cp", "-classpath"].contains(&text) || text.starts_with("--") && !text.contains('=');
        if let Some(fix) = fix {
            // A word without a dash may be a part of a password.
            let shown = if text.starts_with("-X") || text.starts_with("-x") { quoted(text) } else { "a word".into() };
            return Some(warns(
                process,
                "java-flag",
                *word,
                format!("Java does not start with {shown} in `{name}`"),
                fix,
            ));
        }
    }
    None
}

/// Finds a debugger that nobody attaches.
fn debugger<'o>(process: &Process<'o>, line: &[Word]) -> Option<Fault<'o>> {
    let waits = |word: &&Word| word.text.starts_with("-agentlib:jdwp") && word.text.contains("suspend=y");
    let word = line.iter().find(waits).filter(|_| process.is_in_cluster())?;
    let sentence = "Java waits for a debugger, and the server never starts".to_owned();
    Some(warns(process, "java-flag", *word, sentence, "write `suspend=n`".to_owned()))
}

/// Finds a log of the garbage collector that Java cannot create.
fn read_only_log<'o>(process: &Process<'o>, line: &[Word]) -> Option<Fault<'o>> {
    let is_read_only = process.container["securityContext"]["readOnlyRootFilesystem"] == true;
    let is_lost = |word: &&Word| {
        log_file(word.text).is_some_and(|path| !path.starts_with("/dev/") && mount(process, path).is_none())
    };
    let word = line.iter().take(1000).find(is_lost).filter(|_| is_read_only)?;
    let sentence = format!("Java does not start with {}: the folder is read-only", quoted(word.text));
    Some(warns(process, "java-flag", *word, sentence, "write the log to a volume or to `stdout`".into()))
}

/// Java creates the file for its log, and no folder.
fn missing_log_folder<'o>(process: &Process<'o>) -> Option<Fault<'o>> {
    const THERE: [&str; 9] = [
        "/dev",
        "/home/appuser",
        "/opt/kafka/logs",
        "/tmp",
        "/var/lib/kafka",
        "/var/lib/kafka/data",
        "/var/log",
        "/var/log/confluent",
        "/var/log/kafka",
    ];
    let has_helper = items(process.pod, "initContainers").next().is_some()
        || process.container["command"].to_string().contains("mkdir");
    command_line(process).into_iter().take(1000).find_map(|word| {
        let (folder, _) = known::log_file(word.text).filter(|path| !is_unknown(path))?.rsplit_once('/')?;
        let is_missing = match mount(process, folder) {
            Some(mount) => mount.is_empty_dir && mount.path.trim_end_matches('/') != folder && !has_helper,
            None => !THERE.contains(&folder) && !folder.starts_with("/var/lib/zookeeper") && !has_helper,
        };
        let sentence = format!("Java does not start: nothing creates the folder {} for its log", quoted(folder));
        is_missing
            .then(|| warns(process, "java-flag", word, sentence, "mount a volume there, or log to `stdout`".to_owned()))
    })
}
