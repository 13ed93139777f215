//! Probes that ask in a way that the server does not answer.

use serde_json::Value;

use super::{PROBES, command, port, shown, without_login};
use crate::judge::{At, Fault, found};
use crate::platform::Platform;
use crate::platform::process::{Process, Program, Vendor};

pub fn faults<'o>(process: &Process<'o>, _: &Platform<'o>) -> Vec<Fault<'o>> {
    let mut faults = found([path(process)]);
    if process.is_in_cluster() {
        faults.extend(found([protocol(process), scheme(process), login(process)]));
    }
    faults
}

/// Brokers speak no HTTP, and neither does ksqlDB with fixed queries.
fn protocol<'o>(process: &Process<'o>) -> Option<Fault<'o>> {
    let is_wrong = |probe: &&str| match port(process, probe, "httpGet") {
        Some(port) if process.program == Program::Kafka => process.ports().any(|own| own == port),
        Some(2181) => process.program == Program::ZooKeeper,
        Some(8088) => process.program == Program::Ksql && process.get("ksql.queries.file").is_some(),
        _ => false,
    };
    let probe = PROBES.into_iter().find(is_wrong)?;
    let sentence = format!("`{probe}` sends HTTP to a port that does not speak it, and always fails");
    let fix = match process.program {
        Program::Ksql => "use the port of a metrics exporter: with a file of queries, ksqlDB answers nobody",
        _ => "use `tcpSocket` with the same port",
    };
    Some(process.warns("probe-protocol", At::Container(probe), sentence, fix))
}

/// Finds probes without TLS for a server with TLS, and the other way round.
fn scheme<'o>(process: &Process<'o>) -> Option<Fault<'o>> {
    let speaks = |port: i64| {
        let mut listeners = process.list("listeners").filter_map(|text| text.split_once("://"));
        let (scheme, _) = listeners.find(|(_, address)| address.ends_with(&format!(":{port}")))?;
        ["http", "https"].contains(&scheme).then(|| scheme.to_uppercase())
    };
    PROBES.into_iter().find_map(|probe| {
        let right = speaks(port(process, probe, "httpGet")?)?;
        let own = process.container.get(probe)?.get("httpGet")?.get("scheme").and_then(Value::as_str).unwrap_or("HTTP");
        (own != right).then(|| {
            let sentence = format!("`{probe}` speaks {own} with a port for {right}, and always fails");
            process.warns("probe-protocol", At::Container(probe), sentence, format!("set `scheme: {right}`"))
        })
    })
}

/// Finds probes that a server refuses because they have no login.
fn login<'o>(process: &Process<'o>) -> Option<Fault<'o>> {
    let usual = match process.program {
        Program::SchemaRegistry => 8081,
        Program::RestProxy => 8082,
        _ => return None,
    };
    let is_own =
        |port: i64| process.ports().any(|own| own == port) || process.ports().next().is_none() && port == usual;
    let is_open = process.get("authentication.skip.paths").is_some();
    process.get("authentication.method").filter(|method| *method == "BASIC" && !is_open)?;
    let is_refused = |probe: &&str| {
        let has_headers = process.container.pointer(&format!("/{probe}/httpGet/httpHeaders")).is_some();
        !has_headers && port(process, probe, "httpGet").is_some_and(is_own)
    };
    let probe = PROBES.into_iter().find(is_refused)?;
    let sentence = format!("`{probe}` has no credentials, which the server wants for each request, and always fails");
    Some(process.warns("probe-login", At::Container(probe), sentence, without_login(process, probe)))
}

/// Finds paths that a server of this version does not have.
fn path<'o>(process: &Process<'o>) -> Option<Fault<'o>> {
    let is_old = process.version().is_some_and(|version| (version.major, version.minor) < (3, 9));
    let (missing, right): (&[&str], _) = match process.program {
        Program::Connect if is_old => (&["/health", "/healthz", "/healthcheck", "/ready", "/status"], "/connectors"),
        Program::Connect => (&["/healthz", "/healthcheck", "/ready", "/status"], "/"),
        Program::Ksql => (&["/health", "/healthz", "/ready"], "/info"),
        Program::SchemaRegistry | Program::RestProxy => (&["/healthz", "/healthcheck", "/ready", "/status"], "/"),
        _ => return None,
    };
    // An extension can add any path.
    let is_extended = process.properties.keys().any(|name| name.contains("extension.class"));
    PROBES.into_iter().filter(|_| process.vendor != Vendor::Other && !is_extended).find_map(|probe| {
        let asks = |path: &&&str| {
            let is_own = port(process, probe, "httpGet").is_some_and(|port| process.own_ports().contains(&port));
            let urls = process.own_ports().into_iter().map(|port| format!("localhost:{port}{path} "));
            let command = command(process, probe)
                .filter(|text| text.contains(" -f") || text.contains("--fail"))
                .unwrap_or_default()
                + " ";
            is_own && process.container[probe]["httpGet"]["path"] == **path
                || urls.into_iter().any(|url| command.contains(&url))
        };
        let path = missing.iter().find(asks)?;
        let sentence =
            format!("this version of the server has no `{path}`, so that {} always fails", shown(process, probe));
        Some(process.warns("probe-path", At::Container(probe), sentence, format!("ask `{right}`")))
    })
}
