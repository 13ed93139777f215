//! Probes whose command or address cannot work.

use kube_verdict::pod::items;
use serde_json::Value;

use super::{PROBES, TOOLS, command, port, without_login};
use crate::change::words::quoted;
use crate::judge::{At, Fault, is_unknown};
use crate::platform::image::names;
use crate::platform::listener::protocol;
use crate::platform::process::{Origin, Process, Program};
use crate::platform::{Platform, is_local};

/// Why a probe always fails, and the fix.
type Wrong = (String, String);

pub fn faults<'o>(process: &Process<'o>, platform: &Platform<'o>) -> Vec<Fault<'o>> {
    let judge = |probe: &'static str| {
        process.container.get(probe).filter(|_| process.origin == Origin::Container)?;
        let of_command = |text: String| {
            let wrong = shell(process, probe).or_else(|| tool(process, &text)).or_else(|| program(process, &text));
            wrong.or_else(|| own_service(process, platform, probe, &text))
        };
        let (why, fix) = address(process, probe).or_else(|| of_command(command(process, probe)?))?;
        let field = if process.is_in_cluster() { probe } else { "healthcheck" };
        Some(process.warns("failing-probe", At::Container(field), format!("`{field}` always fails: {why}"), fix))
    };
    PROBES.into_iter().find_map(judge).into_iter().collect()
}

/// The kubelet asks from outside of the pod.
fn address(process: &Process, probe: &str) -> Option<Wrong> {
    let (way, handler) =
        ["httpGet", "tcpSocket"].into_iter().find_map(|way| Some((way, process.container[probe].get(way)?)))?;
    let Some(number) = port(process, probe, way) else {
        let name = handler["port"].as_str().filter(|name| name.parse::<u16>().is_err() && !is_unknown(name))?;
        return Some((format!("the container has no port called {}", quoted(name)), "write the number".to_owned()));
    };
    if process.pod["hostNetwork"] == true {
        return None;
    }
    if handler["host"].as_str().is_some_and(is_local) {
        return Some(("its `host` is the node, and not the pod".to_owned(), "remove `host`".to_owned()));
    }
    let bound = process.list("listeners").filter_map(|text| text.split_once("://")?.1.rsplit_once(':'));
    let hosts: Vec<&str> = bound.filter(|(_, own)| own.parse() == Ok(number)).map(|(host, _)| host).collect();
    if !hosts.is_empty() && hosts.iter().all(|host| is_local(host)) {
        return Some((format!("port {number} listens on localhost only"), "listen on all addresses".to_owned()));
    }
    let wants_certificate =
        process.get("ssl.client.authentication") == Some("REQUIRED") && handler["scheme"] == "HTTPS";
    let has_login = handler.get("httpHeaders").is_some() || process.get("authentication.skip.paths").is_some();
    let is_basic = match process.program {
        Program::Ksql => process.get("authentication.method") == Some("BASIC") && handler["path"] != "/healthcheck",
        Program::Connect => process.get("rest.extension.classes").is_some_and(|all| all.contains("BasicAuthSecurity")),
        _ => false,
    };
    let is_refused =
        way == "httpGet" && process.own_ports().contains(&number) && (wants_certificate || is_basic && !has_login);
    is_refused
        .then(|| ("the server wants credentials, and the probe has none".to_owned(), without_login(process, probe)))
}

/// Nothing splits the words of a command, and only a shell knows pipes.
fn shell(process: &Process, probe: &str) -> Option<Wrong> {
    let words: Vec<&str> = items(&process.container[probe]["exec"], "command").filter_map(Value::as_str).collect();
    let words = if process.is_in_cluster() { &words[..] } else { words.strip_prefix(&["CMD"])? };
    let is_shell = |word: &&str| word.ends_with("sh") && !word.contains(['.', ' ']);
    let has_pipe = words.contains(&"|") && !words.iter().any(is_shell);
    (words.first()?.trim().contains(' ') || has_pipe).then(|| {
        let fix = if process.is_in_cluster() { "write `[sh, -c, COMMAND]`" } else { "begin it with `CMD-SHELL`" };
        ("no shell reads its command".to_owned(), fix.to_owned())
    })
}

/// Finds options that a tool has lost, and a tool without the login that its listener wants.
fn tool(process: &Process, text: &str) -> Option<Wrong> {
    let tool = TOOLS.iter().find(|tool| text.contains(*tool))?;
    if *tool == "kafka-topics" && text.contains("--zookeeper") && process.version()?.major >= 3 {
        return Some((
            format!("`{tool}` has no `--zookeeper` from Kafka 3.0 on"),
            "use `--bootstrap-server`".to_owned(),
        ));
    }
    let address =
        text.split("--bootstrap-server").nth(1)?.split(['=', ' ', '"', '\'']).find(|word| !word.is_empty())?;
    let (host, port) = address.rsplit_once(':').filter(|_| process.program == Program::Kafka && process.is_complete)?;
    let listener = process.listener_at(port).filter(|_| is_local(host) || host == process.id.name)?;
    if process.list("controller.listener.names").any(|name| name == listener) {
        return Some((
            format!("port {port} is for controllers"),
            "ask a listener for clients, or only open the port".to_owned(),
        ));
    }
    let protocol = protocol(process, listener);
    (protocol != "PLAINTEXT" && !is_unknown(&protocol) && !text.contains("config")).then(|| {
        (format!("port {port} speaks {protocol}, and `{tool}` PLAINTEXT"), "add `--command-config FILE`".to_owned())
    })
}

/// Finds programs that Apache's images lack, and `curl` with the wrong scheme.
fn program(process: &Process, text: &str) -> Option<Wrong> {
    let has_curl = text.split(|c: char| !c.is_ascii_alphanumeric()).any(|word| word == "curl");
    let missing = match names(process.reference()) {
        ("apache", "kafka-native") => TOOLS.into_iter().find(|tool| text.contains(tool)).or(has_curl.then_some("curl")),
        ("apache", "kafka") => has_curl.then_some("curl"),
        _ => None,
    };
    if let Some(name) = missing {
        return Some((format!("the image has no `{name}`"), "open the port with `nc -z`".to_owned()));
    }
    let (before, address) = text.split_once("://localhost:").filter(|_| has_curl)?;
    let port = address.split(|c: char| !c.is_ascii_digit()).next()?;
    let (own, listener) = (if before.ends_with("https") { "https" } else { "http" }, process.listener_at(port)?);
    if process.program == Program::Kafka {
        return Some((format!("port {port} speaks no HTTP"), "only open the port".to_owned()));
    }
    (["http", "https"].contains(&listener) && listener != own)
        .then(|| (format!("port {port} speaks {listener}"), format!("begin the URL with `{listener}://`")))
}

/// A Service leads only to pods that are ready.
fn own_service(process: &Process, platform: &Platform, probe: &str, text: &str) -> Option<Wrong> {
    let services = platform.services_of(&process.id.name, process.namespace()).iter();
    let mut hiding =
        services.filter(|(_, one)| one["spec"]["publishNotReadyAddresses"] != true && probe != "livenessProbe");
    let words = || text.split([' ', '=', '/', '"', '\'']).filter(|word| word.contains(':'));
    let (id, _) = hiding.find(|(id, _)| words().any(|word| word.split(['.', ':']).next() == Some(&id.name)))?;
    Some((format!("Service {} leads to no pod before this probe succeeds", id.name), "ask `localhost`".to_owned()))
}
