//! Finds the line of a log that explains a failure.
//!
//! A Java process that fails also logs errors while it shuts down, and each error wraps its cause in others. So the answer is
//! the innermost cause of the first fatal error.

use serde_json::Value;

use crate::manifest::json::text;
use crate::passwords::scrub;

/// Words in the errors after which Kafka's servers end, in lower case.
const FATAL: [&str; 7] =
    ["fatal", "exiting", "stopping due to", "shutdown broker", "halting", "server died", "failed to start ksql"];

/// How the JVM, Kafka's tools, and cpgen's scripts and programs begin their last words.
const LAST_WORDS: [&str; 7] = [
    "Exception in thread \"main\"",
    "Terminating due to",
    "Error occurred during initialization",
    "Error: ",
    "Error while ",
    "ERROR: ",
    "FAILED",
];

/// How many entries before a fatal one without an exception may explain it.
const NEARBY: usize = 50;

/// One message, with its stack trace.
struct Entry {
    /// Empty if no logger has written it.
    level: String,
    message: String,
    /// The exceptions, the outermost first.
    exceptions: Vec<String>,
}

impl Entry {
    fn is_error(&self) -> bool {
        self.level == "ERROR" || self.level == "FATAL"
    }

    fn is_fatal(&self) -> bool {
        let lower = || self.message.to_lowercase();
        self.level == "FATAL"
            || self.is_error() && FATAL.iter().any(|word| lower().contains(word))
            || self.level.is_empty() && self.message.contains(" FAILED: ")
            || self.level.is_empty() && LAST_WORDS.iter().any(|start| self.message.starts_with(start))
    }

    fn root(&self) -> String {
        self.exceptions.last().unwrap_or(&self.message).clone()
    }
}

pub fn has_fatal_error(log: &str) -> bool {
    entries(log).iter().any(Entry::is_fatal)
}

/// Returns why cpgen itself has ended. Its log also quotes the Jobs of stages, whose failures may have been retried.
pub fn error_of_cpgen(log: &str) -> String {
    log.lines().rev().find_map(|line| line.strip_prefix("error: ")).map_or_else(|| fatal_cause(log), str::to_owned)
}

/// Returns why a process has ended.
pub fn fatal_cause(log: &str) -> String {
    let entries = entries(log);
    let Some(first) = entries.iter().position(Entry::is_fatal) else {
        let is_telling = |entry: &&Entry| entry.is_error() || entry.level.is_empty() && is_exception(&entry.message);
        let last = entries.iter().rfind(is_telling).or(entries.last());
        return last.map_or("its log is empty".to_owned(), Entry::root);
    };
    let fatal = &entries[first];
    // `Shutdown broker because all log dirs have failed` follows the error that says why.
    let explains = |entry: &&Entry| fatal.is_error() && entry.is_error() && !entry.exceptions.is_empty();
    entries[..=first].iter().rev().take(NEARBY).find(explains).unwrap_or(fatal).root()
}

/// Returns the innermost cause in a stack trace, without its secrets.
pub fn root_of_trace(trace: &str) -> String {
    let innermost = trace.lines().rev().find_map(|line| line.strip_prefix("Caused by: "));
    scrub(innermost.or(trace.lines().next()).unwrap_or_default())
}

/// Returns the message and the innermost cause of the latest error that has one of these texts in its message.
pub fn latest_error(log: &str, texts: &[&str]) -> Option<(String, String)> {
    let is_wanted = |entry: &Entry| entry.is_error() && texts.iter().any(|text| entry.message.contains(text));
    entries(log).into_iter().rfind(is_wanted).map(|entry| (entry.message.clone(), entry.root()))
}

/// Returns what a start script waits for, unless the server has started since.
pub fn awaited(log: &str) -> Option<String> {
    let entries = entries(log);
    let start = entries.iter().rposition(|entry| entry.level.is_empty() && entry.message.starts_with("waiting"))?;
    let rest = &entries[start..];
    let lines: Vec<&str> = rest.iter().map(|entry| entry.message.as_str()).collect();
    rest.iter().all(|entry| entry.level.is_empty()).then(|| lines.join(" "))
}

/// Says how far a broker is with the recovery of its logs, unless it is done or has shut down cleanly.
pub fn recovery(log: &str) -> Option<String> {
    let is_unclean = recovered_segment(log).is_some() || log.contains("no clean shutdown file was found");
    let is_done =
        |line: &str| line.contains(" logs in ") && line.contains("Loaded ") || line.contains("Logs loading complete");
    if !is_unclean || log.lines().any(is_done) {
        return None;
    }
    let progress =
        log.lines().rev().find_map(loaded).map_or("no partition is done yet".to_owned(), |(_, (done, all))| {
            format!("{done} of {all} partitions are done")
        });
    Some(format!("log recovery after an unclean shutdown: {progress}"))
}

/// Returns the disk, and how many of how many logs it has loaded, for a line such as
/// `Completed load of Log(...) with 1 segments in 9ms (7/50 completed in /var/lib/kafka/disk0)`.
pub fn loaded(line: &str) -> Option<(&str, (u64, u64))> {
    let (before, after) = line.rsplit_once(" completed in ")?;
    let (done, total) = before.rsplit_once('(')?.1.split_once('/')?;
    Some((after.split_once(')')?.0, (done.parse().ok()?, total.parse().ok()?)))
}

/// Returns what names the last segment that a node has begun to recover.
pub fn recovered_segment(log: &str) -> Option<&str> {
    log.lines().rev().find_map(|line| line.split_once("Recovering unflushed segment")?.1.split('"').next())
}

/// Returns the first difference that a drift report names, and the number of the others.
pub fn drift(log: &str) -> Option<String> {
    let mut differences = log.lines().filter(|line| line.contains(": would "));
    let first = differences.next()?;
    Some(match differences.count() {
        0 => first.to_owned(),
        others => format!("{first}, and {others} more"),
    })
}

/// Returns the latest line in which provisioning says that an entry waits or has failed.
pub fn latest_obstacle(log: &str) -> Option<&str> {
    log.lines().rfind(|line| line.contains(" waits: ") || line.contains("FAILED"))
}

/// Quotes the latest complaint of a process that runs, or else its last line, which is then not presented as a cause.
pub fn latest_complaint(log: &str) -> Option<String> {
    let entries = entries(log);
    let complains = |entry: &&Entry| entry.is_error() || entry.is_fatal() || entry.level == "WARN";
    Some(match entries.iter().rev().take(NEARBY).find(complains) {
        Some(complaint) => format!("its log says: {}", complaint.root()),
        None => format!("the cause is unknown; its log ends with: {}", entries.last()?.root()),
    })
}

fn entries(log: &str) -> Vec<Entry> {
    let mut entries: Vec<Entry> = Vec::new();
    for line in log.lines().filter(|line| !line.is_empty() && !line.starts_with('\t')) {
        if let Some(entry) = of_text(line).or_else(|| of_json(line)) {
            entries.push(entry);
            continue;
        }
        let cause = line.strip_prefix("Caused by: ");
        match entries.last_mut() {
            Some(last) if cause.is_some() => last.exceptions.extend(cause.map(str::to_owned)),
            Some(last) if !last.level.is_empty() && last.exceptions.is_empty() && is_exception(line) => {
                last.exceptions.push(line.to_owned());
            }
            _ => entries.push(Entry { level: String::new(), message: line.trim().to_owned(), exceptions: Vec::new() }),
        }
    }
    entries
}

/// Reads `[TIME] LEVEL MESSAGE (LOGGER)`, or another pattern that has the level among its first words.
fn of_text(line: &str) -> Option<Entry> {
    if line.starts_with('{') {
        return None;
    }
    let is_level = |word: &&str| ["TRACE", "DEBUG", "INFO", "WARN", "ERROR", "FATAL"].contains(word);
    let level = line.split(' ').take(4).find(is_level)?;
    let message = line.split_once(level)?.1.trim();
    let without_logger = message.rsplit_once(" (").filter(|(_, logger)| logger.ends_with(')') && !logger.contains(' '));
    let message = without_logger.map_or(message, |(message, _)| message);
    Some(Entry { level: level.to_owned(), message: message.to_owned(), exceptions: Vec::new() })
}

/// Reads a line of `logging.format: json`.
fn of_json(line: &str) -> Option<Entry> {
    let fields: Value = serde_json::from_str(Some(line).filter(|line| line.starts_with('{'))?).ok()?;
    let trace = Some(text(&fields, "/exception")).filter(|trace| !trace.is_empty());
    Some(Entry {
        level: fields["level"].as_str()?.to_owned(),
        message: text(&fields, "/message").to_owned(),
        exceptions: trace.map(root_of_trace).into_iter().collect(),
    })
}

/// True for `java.io.IOException: text` and the like.
fn is_exception(line: &str) -> bool {
    let class = line.split(':').next().unwrap_or_default();
    class.contains('.') && !class.contains(' ') && (class.ends_with("Exception") || class.ends_with("Error"))
}
