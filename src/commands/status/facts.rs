//! The facts of a platform, each as one line of words.

use std::collections::BTreeSet;

use kube_verdict::source::counted;

use crate::observe::health::applications::Traffic;
use crate::observe::health::clients::{Mirror, Tally};
use crate::observe::health::kafka::{Kafka, Setting};
use crate::observe::health::quorum::QuorumState;
use crate::observe::health::storage::Disk;
use crate::observe::health::{WatcherState, listed};
use crate::observe::source::span;
use crate::observe::{Fact, Health};

/// Returns the name and text of each fact that applies to the platform.
pub fn lines(health: &Health) -> Vec<(&'static str, String)> {
    let mut lines = Vec::new();
    lines.extend(health.zookeeper.iter().map(|ensemble| ("zookeeper", told(ensemble, quorum))));
    lines.extend(health.quorum.iter().map(|controllers| ("controllers", told(controllers, quorum))));
    match &health.kafka {
        Some(kafka) => lines.extend([("partitions", partitions(kafka)), ("moves", moves(kafka))]),
        None => lines.push(("kafka", "not checked, because it is no part of this platform".to_owned())),
    }
    lines.extend(health.clients.iter().flat_map(clients));
    if let Some(disk) = health.disks.iter().rev().max_by_key(|disk| disk.percent()) {
        let place = format!("{} of {}", disk.volumes.join("+"), disk.pod);
        lines.push(("fullest disk", format!("{} of {}: {place}", percent(disk), bytes(disk.size))));
    }
    if !health.unmeasured_disks.is_empty() {
        lines.push(("not measured", format!("the disks of {}", listed(&health.unmeasured_disks))));
    }
    lines.extend(health.watcher.iter().map(|watch| ("watcher", watcher(watch))));
    lines.extend(health.connectors.iter().map(|connectors| ("connectors", told(connectors, tally))));
    lines.extend(health.queries.iter().map(|queries| ("queries", told(queries, tally))));
    lines.extend(health.mirrors.iter().map(|known| ("mirror", mirror(known))));
    let jobs =
        told(&health.jobs, |jobs| format!("{}; {}", named(&jobs.running, "running"), named(&jobs.failed, "failed")));
    lines.push(("jobs", jobs));
    if let Some(first) = health.certificates.first() {
        let end = if first.days_left < 0 {
            "has expired".to_owned()
        } else {
            format!("expires in {}", counted(first.days_left, "day"))
        };
        lines.push(("certificates", format!("the first of {} {end}: {}", health.certificates.len(), first.name)));
    }
    let stage = health.stage.known().map_or("stage unknown".to_owned(), |stage| {
        stage.as_ref().map_or("no unfinished stage".to_owned(), |stage| format!("in stage {stage}"))
    });
    let lock = health.lock.known().map_or("lock unknown".to_owned(), |holder| {
        holder.as_ref().map_or("no lock".to_owned(), |holder| format!("locked by {holder}"))
    });
    lines.push(("apply", format!("{stage}; {lock}")));
    let stopped = health
        .last_run
        .as_ref()
        .and_then(|run| Some(format!("ended before revision {} was complete: {}", run.revision, run.reason.as_ref()?)));
    lines.extend(stopped.map(|text| ("last run", text)));
    let owners = Vec::from_iter(health.owners.iter().map(ToString::to_string));
    let owner = match (owners.is_empty(), health.managers.is_empty()) {
        (false, _) if health.applied_by == "runner" => format!("{}, with the runner", listed(&owners)),
        (false, _) => listed(&owners),
        (true, false) => format!("field manager {}", listed(&health.managers)),
        (true, true) => "not Flux, Argo CD or Helm".to_owned(),
    };
    lines.push(("owner", owner));
    if !health.exhausted_budgets.is_empty() {
        lines.push(("drains", format!("wait for PodDisruptionBudget {}", listed(&health.exhausted_budgets))));
    }
    lines
}

/// The reason for an unknown fact stands below, with the problems.
fn told<T>(fact: &Fact<T>, describe: impl Fn(&T) -> String) -> String {
    fact.known().map_or("unknown".to_owned(), describe)
}

fn number(count: &Fact<u64>) -> String {
    count.known().map_or("?".to_owned(), u64::to_string)
}

fn named(names: &[String], state: &str) -> String {
    if names.is_empty() { format!("none {state}") } else { format!("{} {state}: {}", names.len(), listed(names)) }
}

fn quorum(quorum: &QuorumState) -> String {
    let leader = quorum.leader.as_ref().map_or("no leader".to_owned(), |pod| format!("{pod} leads"));
    let lag = quorum.lag.map(|lag| format!("; lag {}", counted(lag, "record"))).unwrap_or_default();
    format!("{leader}; {} of {} run{lag}", quorum.running, quorum.members)
}

fn partitions(kafka: &Kafka) -> String {
    let [all, offline, behind, unwritable] =
        [&kafka.partitions, &kafka.offline, &kafka.under_replicated, &kafka.under_min_isr].map(number);
    format!("{all} in all; {offline} offline; {behind} under-replicated; {unwritable} under min ISR")
}

fn moves(kafka: &Kafka) -> String {
    let moving = format!("{} moving", number(&kafka.moving));
    let (Fact::Known(throttles), Fact::Known(cordons)) = (&kafka.throttles, &kafka.cordons) else {
        return format!("{moving}; throttles and cordons unknown");
    };
    let rates: BTreeSet<u64> = throttles.iter().filter_map(|throttle| throttle.value.parse().ok()).collect();
    let throttle = match rates.first() {
        Some(lowest) => format!("throttle of {}/s on {}", bytes(*lowest), brokers(throttles)),
        None => "no throttle".to_owned(),
    };
    let cordon = if cordons.is_empty() { "no cordon".to_owned() } else { format!("cordon on {}", brokers(cordons)) };
    match kafka.settings_age_seconds {
        0 => format!("{moving}; {throttle}; {cordon}"),
        age => format!("{moving}; {} ago: {throttle}; {cordon}", span(age)),
    }
}

fn clients(traffic: &Traffic) -> Vec<(&'static str, String)> {
    let (written, read) = (bytes(traffic.bytes_in_per_second), bytes(traffic.bytes_out_per_second));
    let abnormal = traffic.errors.iter().filter(|error| !error.is_normal);
    let all_errors = abnormal.fold(0, |sum: u64, error| sum.saturating_add(error.count));
    let mut errors = counted(traffic.reported_errors, "error");
    if let retried @ 1.. = all_errors.saturating_sub(traffic.reported_errors) {
        errors.push_str(&format!("; {} to retry", counted(retried, "request")));
    }

    let logins = counted(traffic.failed_logins, "failed login");
    let mut lines = vec![
        ("traffic", format!("in {written}/s and {}/s; out {read}/s", counted(traffic.records_in_per_second, "record"))),
        ("last minute", format!("{errors}; {logins}; {} throttled", counted(traffic.throttled_clients, "client"))),
    ];
    lines.extend(
        traffic
            .writes
            .iter()
            .map(|time| ("writes", format!("up to {} ms, on {}: mostly {}", time.millis, time.broker, time.activity))),
    );
    lines
}

fn watcher(watch: &WatcherState) -> String {
    let passwords = watch.password_seconds.map(|seconds| format!("; tries passwords every {}", span(seconds)));
    format!("inspected Kafka {} ago{}", span(watch.age_seconds), passwords.unwrap_or_default())
}

fn brokers(settings: &[Setting]) -> String {
    let Some(ids) = settings.iter().map(|setting| setting.broker).collect::<Option<BTreeSet<u64>>>() else {
        return "all brokers".to_owned();
    };
    let noun = if ids.len() == 1 { "broker" } else { "brokers" };
    format!("{noun} {}", listed(&Vec::from_iter(ids.iter().map(u64::to_string))))
}

fn tally(tally: &Tally) -> String {
    format!("{} in all; {}", tally.total, named(&tally.failed, "failed"))
}

fn mirror(mirror: &Mirror) -> String {
    let rpo = mirror.rpo_seconds.map(|seconds| format!("; RPO {seconds} s")).unwrap_or_default();
    format!("{}: lag {}{rpo}", mirror.name, told(&mirror.lag_seconds, |seconds| format!("{seconds} s")))
}

/// An estimate is a lower bound.
pub fn percent(disk: &Disk) -> String {
    format!("{}{} %", if disk.is_measured { "" } else { "≥" }, disk.percent())
}

pub fn bytes(count: u64) -> String {
    let (mut amount, mut unit) = (count as f64, "B");
    for larger in ["KiB", "MiB", "GiB", "TiB", "PiB"] {
        if amount >= 999.95 {
            (amount, unit) = (amount / 1024.0, larger);
        }
    }
    if unit == "B" { format!("{count} B") } else { format!("{amount:.1} {unit}") }
}
