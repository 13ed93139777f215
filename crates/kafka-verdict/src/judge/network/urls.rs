//! The URLs of other servers, and the addresses of databases.

use super::reach::{closed, lost};
use crate::change::words::quoted;
use crate::judge::auth::clients;
use crate::judge::{Fault, found, is_unknown};
use crate::platform::process::{Process, Program};
use crate::platform::{Platform, is_local};

pub fn faults<'o>(process: &Process<'o>, platform: &Platform<'o>) -> Vec<Fault<'o>> {
    found([urls(process, process, platform)])
}

/// Returns the program whose URL a property has.
pub fn addressed(name: &str) -> Option<Program> {
    let of_center = |part: &str, end: &str| {
        name.starts_with("confluent.controlcenter.") && name.contains(part) && name.ends_with(end)
    };
    if name.ends_with("schema.registry.url") {
        Some(Program::SchemaRegistry)
    } else if name == "ksql.connect.url" || of_center(".connect.", ".cluster") {
        Some(Program::Connect)
    } else {
        (of_center(".ksql.", ".url") && !name.ends_with("advertised.url")).then_some(Program::Ksql)
    }
}

/// Follows the URLs in the properties of `owner` to their servers. `caller` is the process that calls them.
pub fn urls<'o>(owner: &Process<'o>, caller: &Process<'o>, platform: &Platform<'o>) -> Option<Fault<'o>> {
    let named = owner.properties.iter().filter_map(|(name, urls)| Some((name, addressed(name)?, urls)));
    named.take(10).find_map(|(name, program, urls)| {
        let rule = if program == Program::SchemaRegistry { "registry-address" } else { "server-address" };
        let warns = |(sentence, fix): (String, String)| Some(owner.harms(rule, name, sentence, fix));
        let url = urls.split(',').next().unwrap_or_default().trim();
        let Some((scheme, rest)) = url.split_once("://") else {
            // Control Center adds the scheme for Connect.
            url.rsplit_once(':').filter(|(host, port)| {
                port.parse::<u16>().is_ok() && !is_unknown(host) && program != Program::Connect
            })?;
            return warns((format!("{} is no URL", quoted(url)), format!("write `http://{url}`")));
        };
        let address = rest.split('/').next()?.rsplit('@').next()?;
        let (host, port) = address.rsplit_once(':').unwrap_or((address, if scheme == "https" { "443" } else { "80" }));
        if let Some((sentence, near)) = lost(caller, platform, host) {
            let mut servers = platform.processes.iter().take(1000);
            let server = servers.find(|one| one.program == program && one.namespace() == caller.namespace());
            let port = server.and_then(|one| one.own_ports().first().map(i64::to_string)).unwrap_or(port.to_owned());
            let host = near.or(server.map(|one| one.id.name.clone())).unwrap_or("HOST".to_owned());
            return warns((sentence, format!("write `{scheme}://{host}:{port}`")));
        }
        if let Some(wrong) = closed(caller, platform, host, port) {
            return warns(wrong);
        }
        let server = platform.behind(host, caller.namespace())?.into_iter().find(|one| one.program == program)?;
        let port = platform.target(host, caller.namespace(), port, server).parse::<i64>().ok()?;
        answer(server, scheme, port).map_or_else(|| clients::of_registry(owner, name, url, server), warns)
    })
}

/// Says why a server does not answer with this scheme at this port.
fn answer(server: &Process, scheme: &str, port: i64) -> Option<(String, String)> {
    let ports = server.own_ports();
    if server.pod["containers"].as_array()?.len() > 1 || ports.is_empty() {
        return None;
    }
    if !ports.contains(&port) {
        return Some((format!("{} does not listen on port {port}", server.id.name), format!("take port {}", ports[0])));
    }
    let own = server.listener_at(&port.to_string()).unwrap_or("http");
    (["http", "https"].contains(&own) && own != scheme)
        .then(|| (format!("{} speaks {own} on port {port}", server.id.name), format!("begin the URL with `{own}://`")))
}

/// Finds a database that the connector looks for in the container of its worker.
pub fn local_database<'o>(process: &Process<'o>, worker: &Process, platform: &Platform) -> Option<Fault<'o>> {
    let names = ["database.hostname", "connection.url", "connection.uri", "mongodb.connection.string"];
    names.into_iter().find_map(|name| {
        let address = process.get(name)?.split("//").last()?.split('/').next()?;
        let host = address.rsplit('@').next()?.split([':', ';']).next().filter(|host| is_local(host))?;
        let is_alone = worker.container.is_null() || lost(worker, platform, host).is_some();
        let sentence = format!("`{name}` leads to the container of the worker, where no database runs");
        let mut fault = process.harms("server-address", name, sentence, "name the host of the database");
        fault.mistake.is_secret = true;
        is_alone.then_some(fault)
    })
}
