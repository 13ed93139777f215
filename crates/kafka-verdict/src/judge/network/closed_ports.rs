//! Services, probes and servers that ask a port on which nothing listens.

use kube_verdict::pod::items;
use serde_json::Value;

use super::ports;
use super::ports::{is_open, named, spec};
use crate::change::words::quoted;
use crate::judge::probes::{PROBES, command, port};
use crate::judge::{At, Fault, found, warning, when};
use crate::platform::process::{Origin, Process, Program};
use crate::platform::{Manifest, Platform, has_address, is_local};

pub fn faults<'o>(process: &Process<'o>, _: &Platform<'o>) -> Vec<Fault<'o>> {
    let of_probes = || when(process.is_in_cluster(), || of_probe(process)).or_else(|| dialled(process));
    found([
        when(process.origin != Origin::Operator, of_probes),
        when(process.is_in_compose(), || deaf(process)),
        of_workers(process),
    ])
}

pub fn of_objects<'o>(platform: &Platform<'o>) -> Vec<Fault<'o>> {
    let services = platform.objects.iter().filter(|(id, _)| id.kind == "Service");
    services.filter_map(|service| of_service(platform, *service)).collect()
}

/// Finds Services that lead to a port on which no server listens.
fn of_service<'o>(platform: &Platform<'o>, (id, value): Manifest<'o>) -> Option<Fault<'o>> {
    // The pods behind a headless Service are reached at their own ports.
    if !has_address(value) {
        return None;
    }
    let processes = platform.behind(&id.name, &id.namespace)?;
    let process = processes.first()?;
    let target = |port: &Value| match port.get("targetPort").or(port.get("port"))? {
        // Pods without a port of this name are no endpoints of it.
        Value::String(name) => match processes.iter().find_map(|one| named(one, name)) {
            Some(_) => None,
            None if process.program != Program::Kafka && processes.len() > 1 => None,
            None => Some((quoted(name), format!("name a port of the container `{name}`"))),
        },
        number => {
            let number = number.as_i64().filter(|number| processes.iter().all(|one| !is_open(one, *number)))?;
            let known: Vec<String> = process.own_ports().iter().map(i64::to_string).collect();
            Some((number.to_string(), format!("take {}", known.join(" or "))))
        }
    };
    let (port, fix) = items(spec(value), "ports").find_map(target)?;
    let sentence = format!("it leads to port {port} of {}, where nothing listens", process.id.name);
    Some(warning(id, "closed-port", At::Pod("ports"), sentence, fix))
}

fn of_probe<'o>(process: &Process<'o>) -> Option<Fault<'o>> {
    let asked = |probe: &&str| {
        port(process, probe, "tcpSocket")
            .or_else(|| port(process, probe, "httpGet"))
            .filter(|port| !is_open(process, *port))
    };
    let probe = PROBES.into_iter().find(|probe| asked(probe).is_some())?;
    let sentence = format!("`{probe}` asks port {}, where nothing listens", asked(&probe)?);
    let known: Vec<String> = process.own_ports().iter().map(i64::to_string).collect();
    Some(process.warns("closed-port", At::Container(probe), sentence, format!("take {}", known.join(" or "))))
}

/// Finds a command that asks only closed ports: `localhost:9092`, `nc -z localhost 9092` or `/dev/tcp/localhost/9092`.
fn dialled<'o>(process: &Process<'o>) -> Option<Fault<'o>> {
    PROBES.into_iter().filter(|_| process.pod["hostNetwork"] != true).find_map(|probe| {
        let command = command(process, probe)?;
        let words = command.split(|c: char| !c.is_ascii_alphanumeric() && c != '.');
        let words: Vec<&str> = words.filter(|word| !word.is_empty()).collect();
        let numbers = words
            .windows(2)
            .filter(|pair| is_local(pair[0]) || pair[0] == process.id.name && !process.is_in_cluster())
            .filter_map(|pair| pair[1].parse::<i64>().ok());
        // Small numbers are something else, as in `2>&1`.
        let ports: Vec<i64> = numbers.filter(|port| *port > 1023).take(100).collect();
        let port = ports.first().filter(|_| ports.iter().all(|port| !is_open(process, *port)))?;
        let field = if process.is_in_cluster() { probe } else { "healthcheck" };
        let sentence = format!("`{field}` asks port {port}, where nothing listens");
        let known: Vec<String> = process.own_ports().iter().map(i64::to_string).collect();
        Some(process.warns("closed-port", At::Container(field), sentence, format!("take {}", known.join(" or "))))
    })
}

/// Finds a server of which only closed ports are published.
fn deaf<'o>(process: &Process<'o>) -> Option<Fault<'o>> {
    let (ports, own) = (ports::published_ports(process), process.own_ports());
    let is_usual = |port: i64| [2181, 8081, 8082, 8083, 8088, 9092].contains(&port);
    let is_meant = |(outer, inner): &&(i64, i64)| !is_open(process, *inner) || is_usual(*outer) && outer != inner;
    let (_, inner) = ports.iter().find(is_meant).filter(|_| ports.iter().all(|(_, inner)| !own.contains(inner)))?;
    let sentence = format!("it publishes port {inner} of the container, where nothing listens");
    let fix = format!("publish port {}", own.last().filter(|_| process.is_complete)?);
    Some(process.warns("closed-port", At::Container("ports"), sentence, fix))
}

/// Workers pass requests on to the port that their leader advertises.
fn of_workers<'o>(process: &Process<'o>) -> Option<Fault<'o>> {
    const PORT: &str = "rest.advertised.port";
    let told = process.number(PORT).filter(|_| process.program == Program::Connect && process.replicas > 1)?;
    let ports = process.own_ports();
    let own = ports.first().filter(|_| !ports.contains(&told))?;
    let sentence = format!("workers look for each other at port {told}, and listen on {own}");
    Some(process.harms("closed-port", PORT, sentence, format!("write {own}")))
}
