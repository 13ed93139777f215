//! Ports that two programs want to open.

use kube_verdict::pod::items;
use serde_json::Value;

use super::ports;
use crate::change::words::quoted;
use crate::dialect::cpgen;
use crate::judge::jvm::options::warns;
use crate::judge::pods::compose::service;
use crate::judge::probes::{PROBES, TOOLS, command};
use crate::judge::{At, Fault, found, when};
use crate::platform::Platform;
use crate::platform::java::{Word, last, variable};
use crate::platform::process::{Process, Program};

pub fn faults<'o>(process: &Process<'o>, platform: &Platform<'o>) -> Vec<Fault<'o>> {
    found([
        when(process.is_container(), || of_jmx(process).or_else(|| of_tools(process))),
        when(cpgen::is_rendered(process), || of_shared_options(process)),
        of_probe_tool(process),
        when(process.is_in_cluster(), || sidecar(process)),
        when(process.is_in_compose(), || of_machine(process, platform)),
    ])
}

/// Finds agents that take the port of the server or of each other.
pub fn of_agents<'o>(process: &Process<'o>, line: &[Word]) -> Option<Fault<'o>> {
    let of_variable = |name: &str| process.variables.get(name)?.parse::<i64>().ok();
    let of_line = last(line, "-Dcom.sun.management.jmxremote.port=").and_then(|(_, port)| port.parse().ok());
    let jmx =
        of_line.or_else(|| of_variable(&variable(process.program, "JMX_PORT"))).or_else(|| of_variable("JMX_PORT"));
    let own = [crate::dialect::cpgen::EXPORTER_PORT, crate::dialect::cpgen::JOLOKIA_PORT].map(of_variable);
    let mut taken: Vec<i64> = process.ports().take(100).chain(own.into_iter().flatten()).collect();
    let of_agent = |word: &Word| {
        let (_, options) = word.text.strip_prefix("-javaagent:")?.split_once('=')?;
        options.split([':', ',', '=']).find_map(|part| part.parse::<i64>().ok())
    };
    if let Some((word, _)) = last(line, "-Dcom.sun.management.jmxremote.port=")
        && let Some(port) = of_line.filter(|port| taken.contains(port))
    {
        let sentence = format!("JMX takes port {port}, which the server needs itself");
        return Some(warns(process, "busy-port", word, sentence, "take another port".to_owned()));
    }
    taken.extend(jmx);
    line.iter().take(1000).find_map(|word| {
        let port = of_agent(word)?;
        let is_taken = taken.contains(&port);
        taken.push(port);
        let sentence = format!("the agent takes port {port}, which the same process opens for something else");
        is_taken.then(|| warns(process, "busy-port", *word, sentence, "take another port".to_owned()))
    })
}

/// Java opens the port for JMX before Kafka opens its own.
fn of_jmx<'o>(process: &Process<'o>) -> Option<Fault<'o>> {
    let port = |name: &&str| process.variables.get(*name).and_then(|port| port.parse::<i64>().ok());
    let is_taken = |name: &&str| port(name).is_some_and(|port| process.ports().any(|own| own == port));
    let name =
        ["KAFKA_JMX_PORT", "JMX_PORT"].into_iter().find(is_taken).filter(|_| process.program == Program::Kafka)?;
    let sentence = format!("`{name}` is the port of a listener, which Kafka then cannot open");
    Some(process.warns("busy-port", At::Variable(name.to_owned()), sentence, "take another port: `9999`"))
}

/// Each tool of Kafka reads `JMX_PORT` too.
fn of_tools<'o>(process: &Process<'o>) -> Option<Fault<'o>> {
    const NAME: &str = "JMX_PORT";
    // Other pods may never run a tool.
    let has_hook = process.container.get("lifecycle").is_some_and(|hooks| {
        let hooks = hooks.to_string();
        hooks.contains("kafka-") && !hooks.contains(NAME)
    });
    let runs_tools = process.program == Program::Kafka && (cpgen::is_rendered(process) || has_hook);
    process.variables.get(NAME).filter(|port| runs_tools && !port.is_empty())?;
    let sentence = format!("each tool of Kafka in this pod takes `{NAME}` too, and ends because the port is in use");
    let fix = "read metrics from an exporter instead, or call tools with `env -u JMX_PORT`";
    let fix = cpgen::fix(process, fix, |section| {
        format!("remove it, and add `-Dcom.sun.management.jmxremote.port=PORT` to `{section}.jvmOptions`")
    });
    Some(process.warns("busy-port", At::Variable(NAME.to_owned()), sentence, fix))
}

/// Finds the port of JMX in a variable that the tools in a pod read too.
fn of_shared_options<'o>(process: &Process<'o>) -> Option<Fault<'o>> {
    let names =
        [variable(process.program, "OPTS"), variable(process.program, "JMX_OPTS"), "JAVA_TOOL_OPTIONS".to_owned()];
    let opens_port = |name: &String| process.variables.get(name).is_some_and(|value| value.contains("jmxremote.port="));
    let name = names.into_iter().find(opens_port)?;
    let sentence = format!("each tool in this pod takes `{name}` too, and ends because the port of JMX is in use");
    let fix = format!("move the options to `{}.jvmOptions`, which only the server gets", cpgen::section(process));
    Some(process.warns("busy-port", At::Variable(name), sentence, fix))
}

/// Finds a probe whose tool opens the port of an agent or of JMX too.
fn of_probe_tool<'o>(process: &Process<'o>) -> Option<Fault<'o>> {
    PROBES.into_iter().find_map(|probe| {
        let command = command(process, probe)?;
        let tool = TOOLS.iter().find(|tool| command.contains(*tool))?;
        let field = if process.is_in_cluster() { probe } else { "healthcheck" };
        let agent = |name: &&str| {
            // An agent without options opens no port, and Confluent's image adds its own port only at the start.
            let opens =
                |word: &str| word.starts_with("-javaagent:") && word.contains('=') || word.contains("jmxremote.port=");
            process.variables.get(*name).is_some_and(|value| value.split(' ').any(opens))
        };
        let busy = ["JMX_PORT"].into_iter().find(|name| process.variables.contains_key(*name));
        let busy = busy
            .or_else(|| ["KAFKA_OPTS", "KAFKA_JMX_OPTS", "JAVA_TOOL_OPTIONS"].into_iter().find(agent))
            .filter(|name| !command.contains(name))?;
        let sentence =
            format!("`{tool}` takes `{busy}` too, and ends because the port is in use: `{field}` always fails");
        Some(process.warns(
            "busy-port",
            At::Container(field),
            sentence,
            "use `tcpSocket`, or begin the command with `env -u`",
        ))
    })
}

/// The containers of a pod share its ports.
fn sidecar<'o>(process: &Process<'o>) -> Option<Fault<'o>> {
    let others = items(process.pod, "containers").filter(|one| one["name"] != process.container["name"]);
    let mut ports = others.flat_map(|one| items(one, "ports").map(move |port| (one, &port["containerPort"])));
    let is_taken = |port: &Value| {
        items(process.container, "ports").any(|own| own["containerPort"] == *port)
            || port.as_i64().is_some_and(|port| process.own_ports().contains(&port))
    };
    let (other, port) = ports.find(|(_, port)| is_taken(port))?;
    let sentence = format!(
        "container {} takes port {port} too, and only one of them can open it",
        quoted(other["name"].as_str()?)
    );
    Some(process.warns("busy-port", At::Pod("sidecars"), sentence, "give it another port"))
}

/// Only one container can have a port of the machine, or a name.
fn of_machine<'o>(process: &Process<'o>, platform: &Platform<'o>) -> Option<Fault<'o>> {
    let warns = |sentence: String| {
        Some(process.warns("busy-port", At::Container("ports"), sentence, "publish another port for each container"))
    };
    // Profiles choose among services, and each address of the machine has ports of its own.
    let is_plain = |one: &Process| {
        let has_address =
            |port: &Value| port.as_str().is_some_and(|text| text.contains('.')) || port.get("host_ip").is_some();
        one.replicas > 0 && service(one).get("profiles").is_none() && !items(service(one), "ports").any(has_address)
    };
    ports::published_ports(process).into_iter().filter(|(port, _)| *port > 0 && is_plain(process)).find_map(
        |(port, _)| {
            if process.replicas > 1 && service(process)["deploy"].get("placement").is_none() {
                return warns(format!(
                    "all {} containers publish port {port}, and only one of them starts",
                    process.replicas
                ));
            }
            let others = platform.processes.iter().take(200).take_while(|one| one.id != process.id);
            let other = others
                .filter(|one| is_plain(one))
                .find(|one| ports::published_ports(one).iter().any(|(own, _)| *own == port))?;
            warns(format!("{} publishes port {port} too, and only one of them starts", other.id.name))
        },
    )
}
