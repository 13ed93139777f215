//! What the log of a container says.

pub mod clients;
mod entry;
pub mod failure;

use super::pod;
use crate::passwords::scrub;
use entry::{Entry, entries, entries_before_signal};

#[derive(Clone, Debug, Default)]
pub struct Log {
    pub text: String,
    /// The kubelet's time of each line. Those of the loggers have no time zone.
    times: Vec<Option<i64>>,
}

/// Words from a log.
pub struct Quote {
    pub text: String,
    pub time: Option<i64>,
}

impl Log {
    /// Reads the output of `kubectl logs --timestamps`.
    pub fn new(output: &str) -> Log {
        let mut log = Log::default();
        for (time, line) in output.lines().map(crate::cluster::split_time) {
            log.text.extend([line, "\n"]);
            log.times.push(pod::seconds(time.trim_end()));
        }
        log
    }

    pub fn line_count(&self) -> usize {
        self.times.len()
    }

    pub fn first_time(&self) -> Option<i64> {
        *self.times.first()?
    }

    pub fn last_time(&self) -> Option<i64> {
        *self.times.last()?
    }

    pub fn has_signal(&self) -> bool {
        self.text.contains(entry::SIGNAL)
    }

    fn lines(&self) -> impl Iterator<Item = (&str, Option<i64>)> {
        self.text.lines().zip(self.times.iter().copied())
    }

    /// Returns the rest of the last line that begins with `start`.
    pub fn latest_after(&self, start: &str) -> Option<Quote> {
        let (rest, time) = self.lines().filter_map(|(line, time)| Some((line.strip_prefix(start)?, time))).last()?;
        Some(Quote { text: rest.to_owned(), time })
    }
}

pub fn has_fatal_error(log: &Log) -> bool {
    entries_before_signal(log).iter().any(Entry::is_fatal)
}

/// Returns the innermost cause in a stack trace, without its secrets.
pub fn root_of_trace(trace: &str) -> String {
    let innermost = trace.lines().rev().find_map(|line| line.strip_prefix("Caused by: "));
    scrub(innermost.or(trace.lines().next()).unwrap_or_default())
}

/// Returns the message and the innermost cause of the latest error that has one of these texts in its message.
pub fn latest_error(log: &Log, texts: &[&str]) -> Option<(String, Quote)> {
    let is_wanted = |entry: &Entry| entry.is_error() && texts.iter().any(|text| entry.message.contains(text));
    entries(log).into_iter().rfind(is_wanted).map(|entry| (entry.message.clone(), entry.quote()))
}

/// Returns what a start script waits for, unless the server has started since.
pub fn awaited(log: &Log) -> Option<String> {
    let entries = entries(log);
    // So say cpgen's programs, which go on in the same process.
    if let Some(reason) = entries.last().and_then(|entry| entry.message.strip_prefix("Waiting. ")) {
        return Some(format!("waiting: {reason}"));
    }
    let start = entries.iter().rposition(|entry| entry.level.is_empty() && entry.message.starts_with("waiting"))?;
    let rest = &entries[start..];
    let lines: Vec<&str> = rest.iter().map(|entry| entry.message.as_str()).collect();
    rest.iter().all(|entry| entry.level.is_empty()).then(|| lines.join(" "))
}

/// Says how far a broker is with the recovery of its logs, unless it is done or has shut down cleanly. The time is that of its last step.
pub fn recovery(log: &Log) -> Option<Quote> {
    let is_unclean =
        |line: &str| recovered_segment(line).is_some() || line.contains("no clean shutdown file was found");
    let is_start = |line: &str| line.contains("Loading logs from log dirs");
    // Kafka reads its checkpoints before it says how it has been shut down.
    let is_undecided = log.text.lines().any(is_start) && !log.text.contains("Skipping recovery");
    let reason = if log.text.lines().any(is_unclean) { " after an unclean shutdown" } else { "" };
    if reason.is_empty() && !is_undecided || has_loaded_logs(log) {
        return None;
    }
    let is_step = |line: &str| is_unclean(line) || loaded(line).is_some() || line.contains("[LogLoader ");
    let (_, time) =
        log.lines().filter(|(line, _)| is_step(line)).last().or(log.lines().find(|(line, _)| is_start(line)))?;
    let progress =
        log.text.lines().rev().find_map(loaded).map_or("no partition is done yet".to_owned(), |(_, (done, all))| {
            format!("{done} of {all} partitions are done")
        });
    Some(Quote { text: format!("log recovery{reason}: {progress}"), time })
}

pub fn has_loaded_logs(log: &Log) -> bool {
    let is_done =
        |line: &str| line.contains(" logs in ") && line.contains("Loaded ") || line.contains("Logs loading complete");
    log.text.lines().any(is_done)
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
    // Kafka recovers the last segment of its metadata log after a clean stop too.
    let mut of_data = log.lines().rev().filter(|line| !line.contains("__cluster_metadata"));
    of_data.find_map(|line| line.split_once("Recovering unflushed segment")?.1.split('"').next())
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
