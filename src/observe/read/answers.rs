//! Turns the output of survey.sh into facts.

use std::collections::BTreeMap;

use serde_json::Value;

use crate::observe::certificate::Certificate;
use crate::observe::listener::Templates;
use crate::observe::metrics::Metrics;
use crate::observe::{Fact, Interior, Observation, OpenFiles, Reason, Stall, certificate, pod};

/// The exit code of `timeout`.
const TIMED_OUT: &str = "124";
/// The exit code of `get` in survey.sh for a server that has started without its agents.
const WITHOUT_AGENT: &str = "90";

/// Adds what a pod has answered to its tasks. Each task without an answer leaves an unknown fact.
pub fn add(observation: &mut Observation, pod: &Value, tasks: &[String], output: &Fact<String>) {
    let fields: Vec<&str> = output.known().map_or(Vec::new(), |output| output.split('\0').collect());
    let answers: BTreeMap<(&str, &str), Result<&str, Reason>> =
        fields.chunks_exact(4).map(|answer| ((answer[0], answer[1]), result(answer[2], answer[3]))).collect();
    let missing = || output.why().cloned().unwrap_or(Reason::Failed(format!("{} has not answered", pod::name(pod))));
    let mut interior = Interior::default();
    for task in tasks {
        let mut words = task.split(' ');
        let (function, name) = (words.next().unwrap_or_default(), words.next().unwrap_or_default());
        let answer = answers.get(&(function, name)).cloned().unwrap_or_else(|| Err(missing()));
        match function {
            "disk" => interior.disks.extend(answer.ok().and_then(two_numbers).map(|bytes| (name.to_owned(), bytes))),
            "files" => {
                interior.open_files = answer.ok().and_then(two_numbers).map(|(count, limit)| OpenFiles { count, limit })
            }
            "certificate" => add_certificates(&mut interior, pod, name, answer),
            "refusals" => {
                let reasons = answer.unwrap_or_default().lines().filter_map(|line| line.split_once('\t'));
                interior.refusals.extend(reasons.map(|(prefix, reason)| (prefix.to_owned(), reason.to_owned())));
            }
            "advertised" => {
                observation.templates.extend(answer.ok().map(|all| (name.to_owned(), Templates::parse(all))))
            }
            "login" => observation.tool_login = answer.ok().filter(|flags| is_plain(flags)).map(str::to_owned),
            "dial" | "barrier" => answer.iter().for_each(|output| observation.dials.add(pod::name(pod), name, output)),
            "sockets" => observation.dials.add_sockets(pod::name(pod), answer.unwrap_or_default()),
            "stall" => {
                observation.evidence.stalls.extend(stall(answer).map(|stall| (pod::name(pod).to_owned(), stall)))
            }
            "hold" => answer.iter().for_each(|output| add_hold(observation, pod, output)),
            // After a change, one kubelet may have refreshed the file before another.
            "voters" => observation.voters = observation.voters.max(count(answer)),
            "ensemble" => observation.ensemble = observation.ensemble.max(count(answer)),
            "metadata" | "znodes" => observation.settings = fact(answer.map(settings)),
            _ if !answers.is_empty() && !answers.contains_key(&(function, name)) => {
                observation.readings.entry(name.to_owned()).or_insert_with(|| Fact::Unknown(missing()));
            }
            _ => {
                let is_late = answer == Err(Reason::Late);
                let reading = fact(answer.and_then(|reply| reading(function, reply)));
                let first = observation.readings.insert(name.to_owned(), reading);
                if first.is_some_and(|first| is_late || answers.is_empty() && first.why() == Some(&Reason::Late)) {
                    observation.frozen.insert(name.to_owned());
                }
            }
        }
    }
    let interior =
        if answers.is_empty() && !tasks.is_empty() { Fact::Unknown(missing()) } else { Fact::Known(interior) };
    observation.interiors.insert(pod::name(pod).to_owned(), interior);
}

fn add_hold(observation: &mut Observation, pod: &Value, output: &str) {
    let (name, (reason, seconds)) = (pod::name(pod), output.rsplit_once("\nleft=").unwrap_or((output, "")));
    observation.evidence.holds.insert(name.to_owned(), reason.replace('\n', "; "));
    observation.evidence.hook_seconds.extend(seconds.trim().parse().ok().map(|seconds| (name.to_owned(), seconds)));
}

fn count(answer: Result<&str, Reason>) -> Option<usize> {
    answer.ok()?.trim().parse::<u8>().ok().map(usize::from)
}

fn stall(answer: Result<&str, Reason>) -> Option<Stall> {
    match answer.ok()? {
        "stopped" => Some(Stall::Stopped),
        "throttled" => Some(Stall::Throttled),
        _ => None,
    }
}

fn fact<T>(result: Result<T, Reason>) -> Fact<T> {
    result.map_or_else(Fact::Unknown, Fact::Known)
}

fn result<'t>(exit_code: &str, output: &'t str) -> Result<&'t str, Reason> {
    match exit_code {
        "0" => Ok(output),
        WITHOUT_AGENT => Err(Reason::RuledOut("its image has no Jolokia".to_owned())),
        TIMED_OUT => Err(Reason::Late),
        _ if output.contains("Connection refused") => Err(Reason::Closed),
        _ => {
            let error = output.lines().last().and_then(|line| line.rsplit(": ").next());
            Err(Reason::Failed(error.unwrap_or("reading has failed").to_owned()))
        }
    }
}

fn reading(function: &str, reply: &str) -> Result<Metrics, Reason> {
    let first_line = reply.lines().next().unwrap_or_default();
    let is_success = first_line.split(' ').nth(1) == Some("200");
    let metrics = match function {
        "zookeeper" => (reply.contains("Mode: ") || reply.contains(" serving")).then(|| Metrics::of_zookeeper(reply)),
        "jolokia" => Metrics::of_jolokia(reply),
        "connect" if is_success => Metrics::of_connect(reply),
        _ => is_success.then(|| Metrics::of_exporter(reply)),
    };
    let quote = kube_verdict::source::excerpt(first_line);
    metrics.ok_or_else(|| Reason::Failed(format!("its answer is not understood: `{quote}`")))
}

/// Reads the last line, so that the heading of `df` is skipped.
fn two_numbers(table: &str) -> Option<(u64, u64)> {
    let mut numbers = table.lines().last()?.split_whitespace().map(|number| number.parse().ok());
    Some((numbers.next()??, numbers.next()??))
}

/// A chain ends with its first certificate that expires, and trust ends with its last CA. A file that is not PEM adds nothing.
fn add_certificates(interior: &mut Interior, pod: &Value, key: &str, answer: Result<&str, Reason>) {
    let all: Result<Vec<Certificate>, Reason> = answer
        .and_then(|lines| certificate::parse(lines).ok_or(Reason::Failed("it is no valid certificate".to_owned())));
    let is_trust = pod::certificates(pod).get(key).is_some_and(|file| file.is_trust);
    interior.contents.extend(all.iter().map(|all| (key.to_owned(), all.clone())));
    let ends = all.map(|all| all.into_iter().map(|one| one.not_after));
    let end = ends.map(|ends| if is_trust { ends.max() } else { ends.min() }).transpose();
    interior.certificates.extend(end.map(|end| (key.to_owned(), fact(end))));
}

/// True if a shell takes these flags as they are. They become part of a command that users paste.
fn is_plain(flags: &str) -> bool {
    !flags.is_empty() && flags.chars().all(|character| character.is_ascii_alphanumeric() || " -:/.".contains(character))
}

fn settings(lines: &str) -> BTreeMap<(String, String), String> {
    let mut settings = BTreeMap::new();
    for line in lines.lines() {
        let mut words = line.splitn(3, ' ').map(str::to_owned);
        if let (Some(broker), Some(property)) = (words.next(), words.next()) {
            settings.insert((broker, property), words.next().unwrap_or_default());
        }
    }
    settings.retain(|_, value| !value.is_empty());
    settings
}
