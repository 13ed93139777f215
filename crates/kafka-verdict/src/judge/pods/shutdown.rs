//! The time that a server needs to stop, and the time that it gets.

use kube_verdict::pod::items;
use serde_json::Value;

use super::compose::{seconds, service};
use crate::judge::storage::disks::has_large_disk;
use crate::judge::{At, Fault, found};
use crate::platform::Platform;
use crate::platform::process::{Origin, Process, Program};

const FIELD: &str = "terminationGracePeriodSeconds";
const RULE: &str = "short-grace";

pub fn faults<'o>(process: &Process<'o>, _: &Platform<'o>) -> Vec<Fault<'o>> {
    if process.is_in_compose() { found([of_compose(process)]) } else { of_pod(process) }
}

fn of_pod<'o>(process: &Process<'o>) -> Vec<Fault<'o>> {
    // Operators have times of their own.
    let is_chosen = process.origin == Origin::Operator && process.pod.get(FIELD).is_some();
    if process.id.kind == "KafkaConnect" && !is_chosen {
        return timeout(process, 30).into_iter().collect();
    }
    if !process.is_in_cluster() && !is_chosen {
        return Vec::new();
    }
    let grace = process.pod.get(FIELD).and_then(Value::as_i64).unwrap_or(30);
    let time = handover(process).or_else(|| short(process, grace)).or_else(|| timeout(process, grace));
    time.into_iter().chain(signal(process).or_else(|| killed(process))).collect()
}

fn handover<'o>(process: &Process<'o>) -> Option<Fault<'o>> {
    const CONTROLLED: &str = "controlled.shutdown.enable";
    (process.is_off(CONTROLLED) && process.is_broker() && process.replicas > 1).then(|| {
        let sentence = "a broker that stops does not hand over its partitions, so that clients wait for them";
        process.harms(RULE, CONTROLLED, sentence, "remove it")
    })
}

/// Returns the seconds for which `preStop` sleeps. They count against the grace period.
fn pause(process: &Process) -> i64 {
    let hook = &process.container["lifecycle"]["preStop"];
    let words = items(&hook["exec"], "command").filter_map(Value::as_str).flat_map(|text| text.split([' ', ';', '\n']));
    let of_command =
        words.skip_while(|word| !word.ends_with("sleep")).nth(1).and_then(|time| match time.strip_suffix('m') {
            Some(minutes) => minutes.parse::<i64>().ok()?.checked_mul(60),
            None => time.trim_end_matches('s').parse().ok(),
        });
    hook["sleep"]["seconds"].as_i64().or(of_command).unwrap_or(0).max(0)
}

fn short<'o>(process: &Process<'o>, grace: i64) -> Option<Fault<'o>> {
    let (needed, work) = match process.program {
        Program::Kafka if process.is_broker() => {
            (if has_large_disk(process) { 60 } else { 30 }, "closed its logs and handed over its partitions")
        }
        Program::Kafka | Program::ZooKeeper => (10, "closed its log and left the quorum"),
        Program::Connect => (10, "stopped its tasks and stored their offsets"),
        Program::Ksql => (15, "stopped its queries and saved their state"),
        _ => (2, "answered its open requests"),
    };
    let pause = pause(process);
    // A short pause is usual, and must only leave some time.
    let is_short = grace < needed || pause > 0 && grace.saturating_sub(pause) < needed.min(15);
    let who = if process.is_broker() { "broker" } else { "server" };
    let sleeps = if pause > 0 { format!(", of which `preStop` sleeps {pause}") } else { String::new() };
    is_short.then(|| {
        let sentence = format!("Kubernetes kills the {who} after {grace} seconds{sleeps}, before it has {work}");
        let enough = pause.saturating_add(if process.is_broker() { 120 } else { 60 });
        process.warns(RULE, At::Pod(FIELD), sentence, format!("give it {enough} or more"))
    })
}

/// Finds a server that is told to wait longer than its pod lives.
fn timeout<'o>(process: &Process<'o>, grace: i64) -> Option<Fault<'o>> {
    const TIMES: [&str; 5] = [
        "task.shutdown.graceful.timeout.ms",
        "offset.flush.timeout.ms",
        "controlled.shutdown.retry.backoff.ms",
        "ksql.streams.shutdown.timeout.ms",
        "shutdown.graceful.ms",
    ];
    let left = grace.saturating_sub(pause(process));
    let seconds = |name: &'static str| Some((name, process.number(name)? / 1000));
    let (name, wanted) = TIMES.into_iter().filter_map(seconds).find(|(_, wanted)| *wanted >= left)?;
    let sentence = format!("`{name}` grants {wanted} seconds to stop, and Kubernetes kills the server after {left}");
    Some(process.harms(RULE, name, sentence, format!("lower it, or raise `{FIELD}`")))
}

/// A shell does not pass SIGTERM on to the program that it waits for.
fn signal<'o>(process: &Process<'o>) -> Option<Fault<'o>> {
    const STARTS: [&str; 5] =
        ["/docker/run", "/docker/launch", "-server-start", "connect-distributed", "/kafka/run.sh"];
    let words = items(process.container, "command").chain(items(process.container, "args"));
    let mut words = words.filter_map(Value::as_str);
    words.next().filter(|shell| shell.ends_with("sh"))?;
    let script = words.skip_while(|word| !word.starts_with('-') || !word.contains('c')).nth(1)?.replace("\\\n", " ");
    let commands = script.split(['\n', ';']).flat_map(|line| line.split("&&")).map(str::trim);
    let commands: Vec<&str> = commands.filter(|one| !one.is_empty() && !one.starts_with('#')).collect();
    let starts = |command: &&&str| {
        let program = command.split_whitespace().find(|word| !word.contains('=') && *word != "exec");
        program.is_some_and(|program| STARTS.iter().any(|start| program.contains(start)))
    };
    let start = commands.iter().rfind(starts)?;
    // A shell replaces itself by its only command.
    let is_replaced = (start.starts_with("exec ") || commands.len() == 1) && !start.contains(" | ");
    (!is_replaced && !script.contains("trap ")).then(|| {
        let sentence = "the shell stays the first process and keeps SIGTERM, so that the server is killed at each stop";
        process.warns("lost-signal", At::Container("command"), sentence, "start the server with `exec`, without a pipe")
    })
}

/// Finds a hook or a probe that ends the server without time to stop.
fn killed<'o>(process: &Process<'o>) -> Option<Fault<'o>> {
    let hook = process.container["lifecycle"]["preStop"].to_string();
    let field = match process.container["livenessProbe"][FIELD].as_i64() {
        _ if ["kill -9", "kill -KILL", "kill -s KILL", r#"kill","-9"#].iter().any(|word| hook.contains(word)) => {
            "preStop"
        }
        Some(..10) if process.is_broker() => "livenessProbe",
        _ => return None,
    };
    let sentence = format!("`{field}` kills the server before it has closed its files");
    Some(process.warns(
        RULE,
        At::Container(field),
        sentence,
        "leave the stop to SIGTERM and the grace period of the pod",
    ))
}

fn of_compose<'o>(process: &Process<'o>) -> Option<Fault<'o>> {
    let own = service(process);
    let field = match seconds(&own["stop_grace_period"]) {
        _ if ["SIGKILL", "KILL"].iter().any(|signal| own["stop_signal"] == *signal) => "stop_signal",
        Some(..5) => "stop_grace_period",
        _ => return None,
    };
    let sentence = format!("with this `{field}`, Docker kills the server before it has closed its files");
    Some(process.warns("short-grace", At::Container(field), sentence, "let it stop with SIGTERM, for a minute or more"))
}
