//! Probes that give a server or a tool too little time.

use serde_json::Value;

use super::{PROBES, TOOLS, command, port};
use crate::dialect::{cpgen, keys};
use crate::judge::pods::compose::{seconds, service};
use crate::judge::storage::disks;
use crate::judge::storage::disks::has_large_disk;
use crate::judge::{At, Fault, found, probes};
use crate::platform::process::{Origin, Process, Program};
use crate::platform::{AWAITED, Platform};

pub fn faults<'o>(process: &Process<'o>, _: &Platform<'o>) -> Vec<Fault<'o>> {
    match process.origin {
        Origin::Operator => found([of_operator(process)]),
        _ if process.is_in_cluster() => {
            found([slow_tool(process), impatient(process).or_else(|| nervous(process)), throttled(process)])
        }
        _ => found([of_compose(process)]),
    }
}

/// Returns the seconds for which a probe may fail, without and with its first delay.
fn patience(probe: &Value) -> (i64, i64) {
    let number = |field: &str, usual: i64| probe.get(field).and_then(Value::as_i64).unwrap_or(usual);
    let failing = number("periodSeconds", 10).saturating_mul(number("failureThreshold", 3));
    (failing, failing.saturating_add(number("initialDelaySeconds", 0)))
}

/// Finds a probe that ends before its tool has started.
fn slow_tool<'o>(process: &Process<'o>) -> Option<Fault<'o>> {
    PROBES.into_iter().find_map(|probe| {
        let command = command(process, probe)?;
        let tool = TOOLS.iter().find(|tool| command.contains(*tool))?;
        let timeout = process.container[probe]["timeoutSeconds"].as_i64().unwrap_or(1);
        let sentence = format!(
            "`{tool}` starts Java, which takes longer than the {timeout} s of `{probe}`: the probe always fails"
        );
        let fix = "use `tcpSocket`, or set `timeoutSeconds: 15`";
        (timeout < 5).then(|| process.warns("slow-probe", At::Container(probe), sentence, fix))
    })
}

/// A server opens its port when it has read its state: a broker after a crash all its logs.
fn impatient<'o>(process: &Process<'o>) -> Option<Fault<'o>> {
    let field = ["startupProbe", "livenessProbe"].into_iter().find(|field| process.container.get(field).is_some())?;
    // Log recovery reads the newest segment of each partition, and such a disk has thousands.
    let is_huge = disks::disk(process).is_some_and(|size| size >= 4 << 40);
    let (who, too_short) = match process.program {
        Program::Kafka if process.is_broker() && is_huge => ("broker", 1800),
        Program::Kafka if process.is_broker() => ("broker", if has_large_disk(process) { 299 } else { 60 }),
        Program::Connect | Program::Ksql => ("server", 45),
        Program::ControlCenter => ("server", 120),
        _ => ("server", 15),
    };
    // The liveness probe of cpgen counts on its startup probe.
    let is_bare = field == "livenessProbe" && cpgen::is_rendered(process);
    let too_short = if is_bare && too_short > 15 { too_short.max(120) } else { too_short };
    // An exporter answers from the first second on.
    let asked = port(process, field, "tcpSocket").or_else(|| port(process, field, "httpGet"));
    let own = || {
        process
            .own_ports()
            .into_iter()
            .chain(process.ports())
            .chain((process.program == Program::ControlCenter).then_some(9021))
    };
    let is_of_server = match asked {
        Some(asked) => own().any(|port| port == asked),
        None => command(process, field).is_some_and(|command| {
            TOOLS.iter().chain(&["nc ", "/dev/tcp", "curl "]).any(|word| command.contains(word))
        }),
    };
    let (_, patience) = patience(&process.container[field]);
    (is_of_server && patience <= too_short).then(|| {
        let sentence =
            format!("the {who} is killed if it takes more than {patience} s to start, and then starts again");
        let times = format!("`periodSeconds: 10` and `failureThreshold: {}`", if is_huge { 8640 } else { 180 });
        let fix = match field {
            "startupProbe" => format!("set {times}"),
            _ if is_bare => format!("set `{}: true`", keys::key(process, "probes.startup.enabled")),
            _ => format!("add a `startupProbe` with the same port, {times}"),
        };
        process.warns("impatient-probe", At::Container(field), sentence, fix)
    })
}

/// Finds a liveness probe that kills a server which would recover by itself.
fn nervous<'o>(process: &Process<'o>) -> Option<Fault<'o>> {
    const FIELD: &str = "livenessProbe";
    let probe = process.container.get(FIELD)?;
    let asks_others = process.program == Program::Ksql && probe["httpGet"]["path"] == "/healthcheck"
        || probe["httpGet"]["path"].as_str().is_some_and(|path| path.starts_with("/connectors/"))
        || command(process, FIELD).is_some_and(|command| {
            ["/cpgen/live/ready.sh", "under-replicated", "under-min-isr", "kafka-metadata-quorum"]
                .iter()
                .any(|word| command.contains(word))
        });
    let (sentence, fix) = if asks_others {
        ("the probe fails while other servers are down, so that Kubernetes kills healthy pods too", "use `tcpSocket`")
    } else if probe["failureThreshold"] == 1 || patience(probe).0 < 10 {
        ("one pause of Java is enough for Kubernetes to kill the server", "let it fail for 30 s or more")
    } else {
        return None;
    };
    Some(process.warns("impatient-probe", At::Container(FIELD), sentence, fix))
}

/// Operators have no startup probe, so that the liveness probe limits the time for the start.
fn of_operator<'o>(process: &Process<'o>) -> Option<Fault<'o>> {
    let spec = process.value["spec"].get("kafka").unwrap_or(&process.value["spec"]);
    let of_strimzi = spec.get("livenessProbe").map(|probe| ("livenessProbe", probe));
    let (field, probe) = of_strimzi.or_else(|| Some(("liveness", process.pod["probe"].get("liveness")?)))?;
    let (_, patience) = patience(probe);
    let is_short = probe.get("initialDelaySeconds").is_some() && patience <= 30;
    (is_short || probe["failureThreshold"] == 1 && patience < 60).then(|| {
        let sentence = "a slow start or one pause of Java is enough for Kubernetes to kill the server";
        process.warns(
            "impatient-probe",
            At::Container(field),
            sentence,
            "raise `initialDelaySeconds` and `failureThreshold`",
        )
    })
}

/// Java needs many seconds of a processor to start.
fn throttled<'o>(process: &Process<'o>) -> Option<Fault<'o>> {
    let limit = process.container["resources"]["limits"]["cpu"].as_str()?.strip_suffix('m')?.parse::<i64>().ok()?;
    let field = ["startupProbe", "livenessProbe"].into_iter().find(|field| process.container.get(field).is_some())?;
    let (_, patience) = patience(&process.container[field]);
    let work =
        if matches!(process.program, Program::Connect | Program::Ksql | Program::ControlCenter) { 30 } else { 8 };
    (limit > 0 && (limit <= 50 || patience.saturating_mul(limit) < work * 1000) && limit <= 250).then(|| {
        let sentence = format!("with {limit}m of a processor, Java is too slow for `{field}`");
        process.warns("impatient-probe", At::Container("resources"), sentence, "raise the limit to 1, or remove it")
    })
}

/// A service that is unhealthy once ends the start of all that wait for it.
fn of_compose<'o>(process: &Process<'o>) -> Option<Fault<'o>> {
    let check = service(process).get("healthcheck")?;
    let warns =
        |rule, sentence: String, fix: &str| Some(process.warns(rule, At::Container("healthcheck"), sentence, fix));
    let time = |field: &str, usual: i64| check.get(field).map_or(Some(usual), seconds);
    let command = probes::command(process, "readinessProbe")?;
    let tool = TOOLS.iter().find(|tool| command.contains(*tool));
    if let Some((tool, timeout)) = tool.zip(time("timeout", 30)).filter(|(_, timeout)| *timeout < 2) {
        let sentence = format!("`{tool}` starts Java, which takes longer than the {timeout} s of `healthcheck`");
        return warns("slow-probe", sentence, "write `timeout: 15s`");
    }
    // A tool of Kafka waits for the server until its time is up.
    let each = time("interval", 30)?.saturating_add(if tool.is_some() { time("timeout", 30)? } else { 0 });
    let patience = each.saturating_mul(check["retries"].as_i64().unwrap_or(3)).saturating_add(time("start_period", 0)?);
    let needed = if matches!(process.program, Program::Connect | Program::Ksql) { 20 } else { 6 };
    if process.pod[AWAITED] != true || patience > needed {
        return None;
    }
    let sentence = format!(
        "the server counts as unhealthy if it takes more than {patience} s, and services that wait for it then never start"
    );
    warns("impatient-probe", sentence, "add `start_period: 60s`")
}
