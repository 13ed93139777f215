//! Where a server listens. The rules for nodes mirror `KafkaConfig.validateValues`.

use std::collections::BTreeMap;
use std::net::IpAddr;

use kube_verdict::pod::items;
use serde_json::Value;

use crate::change::words::quoted;
use crate::judge::{Fault, found};
use crate::platform::process::{Origin, Process, Program};
use crate::platform::{Platform, has_address, is_local};

const BETWEEN_BROKERS: &str = "inter.broker.listener.name";
const CONTROLLERS: &str = "controller.listener.names";
const ADVERTISED: &str = "advertised.listeners";
const LISTENERS: &str = "listeners";
const MAP: &str = "listener.security.protocol.map";

/// A listener in `listeners` or `advertised.listeners`.
struct Endpoint<'p> {
    /// Its name in upper case, as Kafka compares it.
    name: String,
    host: &'p str,
    port: &'p str,
}

const PROTOCOLS: [&str; 4] = ["PLAINTEXT", "SSL", "SASL_PLAINTEXT", "SASL_SSL"];

pub fn faults<'o>(process: &Process<'o>, platform: &Platform<'o>) -> Vec<Fault<'o>> {
    match process.program {
        Program::Kafka if !process.is_in_cluster() => {
            of_node(process, platform).into_iter().chain(loopback(process)).collect()
        }
        Program::Kafka => of_node(process, platform),
        Program::ZooKeeper => Vec::new(),
        _ => found([of_http_server(process, platform)]),
    }
}

fn is_open(text: &str) -> bool {
    text.contains(['{', '$'])
}

/// Reads `NAME://HOST:PORT`.
fn endpoint(text: &str) -> Option<Endpoint<'_>> {
    let (name, address) = text.split_once("://")?;
    let (host, port) = address.rsplit_once(':')?;
    let is_number = port.trim_start_matches('-').parse::<u32>().is_ok();
    (is_number || is_open(port)).then(|| Endpoint { name: name.to_uppercase(), host, port })
}

fn names(process: &Process, property: &str) -> Vec<String> {
    process.list(property).map(str::to_uppercase).collect()
}

/// Returns the protocol of each listener, or `None` if the map is not set.
fn protocols(process: &Process) -> Option<BTreeMap<String, String>> {
    process.get(MAP)?;
    let pairs = process.list(MAP).filter_map(|pair| pair.split_once(':'));
    Some(pairs.map(|(name, protocol)| (name.trim().to_uppercase(), protocol.trim().to_uppercase())).collect())
}

fn of_node<'o>(process: &Process<'o>, platform: &Platform<'o>) -> Vec<Fault<'o>> {
    // An operator adds listeners of its own.
    if process.program != Program::Kafka || process.origin == Origin::Operator {
        return Vec::new();
    }
    let mut faults: Vec<Fault> = form(process).into_iter().collect();
    if faults.is_empty() {
        let bound: Vec<Endpoint> = process.list(LISTENERS).filter_map(endpoint).collect();
        let rules = [
            twice(process, &bound),
            port(process, &bound),
            protocol(process, &bound),
            advertised(process, &bound),
            address(process),
        ];
        faults.extend(rules.into_iter().flatten());
        faults.extend(bind(process, platform, &bound));
        faults.extend(between_brokers(process, &bound));
        faults.extend(of_controllers(process, &bound));
    }
    faults
}

fn form<'o>(process: &Process<'o>) -> Option<Fault<'o>> {
    let lists = [LISTENERS, ADVERTISED].into_iter().flat_map(|name| process.list(name).map(move |text| (name, text)));
    let (property, text) = lists.into_iter().find(|(_, text)| !text.starts_with('{') && endpoint(text).is_none())?;
    let sentence = format!("{} in `{property}` is not a listener", quoted(text));
    let fix = if text.contains(['"', '\'']) {
        "remove the quotation marks, which belong to the value here"
    } else {
        "write `NAME://HOST:PORT`, with nothing behind the port"
    };
    Some(process.stops("listener-form", property, sentence, fix))
}

/// Ports have 16 bits.
fn port<'o>(process: &Process<'o>, bound: &[Endpoint]) -> Option<Fault<'o>> {
    let one = bound.iter().find(|one| one.port.parse::<u32>().is_ok_and(|port| port > 65_535))?;
    let sentence = format!("there is no port {}", one.port);
    Some(process.stops("listener-address", LISTENERS, sentence, "take a port up to 65535"))
}

fn twice<'o>(process: &Process<'o>, bound: &[Endpoint]) -> Option<Fault<'o>> {
    let is_v6 = |one: &Endpoint| one.host.trim_matches(['[', ']']).parse::<IpAddr>().ok().map(|ip| ip.is_ipv6());
    for (at, one) in bound.iter().enumerate().take(100) {
        for other in &bound[..at] {
            let may_share = matches!((is_v6(one), is_v6(other)), (Some(a), Some(b)) if a != b);
            let sentence = if one.name == other.name && !may_share {
                format!("two listeners are called {}", quoted(&one.name))
            } else if one.port == other.port && one.port != "0" && !may_share {
                format!("{} and {} both listen on port {}", quoted(&other.name), quoted(&one.name), one.port)
            } else {
                continue;
            };
            return Some(process.stops(
                "same-listener",
                LISTENERS,
                sentence,
                "give each listener its own name and port",
            ));
        }
    }
    None
}

fn protocol<'o>(process: &Process<'o>, bound: &[Endpoint]) -> Option<Fault<'o>> {
    const RULE: &str = "listener-protocol";
    let known = protocols(process);
    if let Some((name, protocol)) = known.iter().flatten().find(|(_, value)| !PROTOCOLS.contains(&value.as_str()))
        && !is_open(protocol)
    {
        let sentence = format!("listener {} has the unknown protocol {}", quoted(name), quoted(protocol));
        return Some(process.stops(RULE, MAP, sentence, format!("take one of {}", PROTOCOLS.join(", "))));
    }
    let controllers = names(process, CONTROLLERS);
    let used = bound.iter().map(|one| &one.name).chain(&controllers).find(|name| match &known {
        Some(known) => !known.contains_key(*name),
        // Without a map, controllers use plain text.
        None => process.is_complete && !PROTOCOLS.contains(&name.as_str()) && !controllers.contains(name),
    })?;
    let sentence = format!("listener {} has no security protocol", quoted(used));
    let fix = format!("add `{used}:PLAINTEXT` or another protocol to `{MAP}`");
    Some(process.stops(RULE, if known.is_some() { MAP } else { LISTENERS }, sentence, fix))
}

fn advertised<'o>(process: &Process<'o>, bound: &[Endpoint]) -> Option<Fault<'o>> {
    // Some images derive the listeners from the advertised ones.
    if bound.is_empty() {
        return None;
    }
    let told: Vec<Endpoint> = process.list(ADVERTISED).filter_map(endpoint).collect();
    let is_old = process.version().is_some_and(|version| (version.major, version.minor) < (3, 9));
    let controllers = names(process, CONTROLLERS);
    if is_old
        && process.is_broker()
        && let Some(one) = told.iter().find(|one| controllers.contains(&one.name))
    {
        let sentence = format!("{} is the listener of controllers, which clients must not use", quoted(&one.name));
        let fix = format!("remove `{}` here: only Kafka 3.9 and later advertise it", one.name);
        return Some(process.stops("advertised-listener", ADVERTISED, sentence, fix));
    }
    let unbound = told.iter().find(|one| bound.iter().all(|other| other.name != one.name))?;
    let sentence = format!("`{ADVERTISED}` names {}, on which the broker does not listen", quoted(&unbound.name));
    let fix = format!("add `{}://:{}` to `{LISTENERS}`, or remove it here", unbound.name, unbound.port);
    Some(process.stops("advertised-listener", ADVERTISED, sentence, fix))
}

fn address<'o>(process: &Process<'o>) -> Option<Fault<'o>> {
    let controllers = names(process, CONTROLLERS);
    let is_any = |one: &Endpoint| one.host == "0.0.0.0" && !controllers.contains(&one.name);
    let property = if process.get(ADVERTISED).is_some() { ADVERTISED } else { LISTENERS };
    let is_told = process.is_broker() && (property == ADVERTISED || process.is_complete);
    let one = process.list(property).filter_map(endpoint).find(is_any).filter(|_| is_told)?;
    let sentence = format!("the broker would tell clients to connect to 0.0.0.0:{}, which is not an address", one.port);
    let fix =
        format!("set `{ADVERTISED}` to the name by which clients reach the broker: `{}://HOST:{}`", one.name, one.port);
    Some(process.stops("advertised-address", property, sentence, fix))
}

/// Finds addresses at which a node cannot listen, or at which nobody else reaches it.
fn bind<'o>(process: &Process<'o>, platform: &Platform<'o>, bound: &[Endpoint]) -> Option<Fault<'o>> {
    const RULE: &str = "listener-address";
    // A Service has an address of its own, and passes connections on to the pod.
    let is_service = |one: &&Endpoint| {
        let (name, rest) = one.host.split_once('.').unwrap_or((one.host, ""));
        let is_pod = name.strip_prefix(&process.id.name).is_some_and(|rest| rest.starts_with('-'))
            || process.pod.get("hostname").and_then(Value::as_str) == Some(name);
        let is_inside = rest.is_empty() || rest.split('.').next() == Some(process.namespace());
        let service = platform.service(name, process.namespace());
        process.is_in_cluster() && is_inside && !is_pod && service.is_some_and(has_address)
    };
    if let Some(one) = bound.iter().find(is_service) {
        let sentence =
            format!("{} is the address of a Service, and a pod can only listen on its own", quoted(one.host));
        return Some(process.harms(RULE, LISTENERS, sentence, format!("write `{}://:{}`", one.name, one.port)));
    }
    let told: Vec<Endpoint> = process.list(ADVERTISED).filter_map(endpoint).collect();
    let is_told = |one: &&Endpoint| told.iter().any(|other| other.name == one.name && !is_local(other.host));
    // cpgen binds loopback for `cpgen forward`.
    let is_forwarded = crate::dialect::cpgen::is_rendered(process);
    let one = bound.iter().find(|one| is_local(one.host) && is_told(one) && !is_forwarded)?;
    let sentence =
        format!("nobody else can connect to listener {}, because it listens on {}", quoted(&one.name), one.host);
    Some(process.harms(RULE, LISTENERS, sentence, format!("write `{}://:{}`", one.name, one.port)))
}

fn between_brokers<'o>(process: &Process<'o>, bound: &[Endpoint]) -> Option<Fault<'o>> {
    const RULE: &str = "inter-broker-listener";
    const PROTOCOL: &str = "security.inter.broker.protocol";
    if !process.is_broker() {
        return None;
    }
    let (name, protocol) = (process.get(BETWEEN_BROKERS), process.get(PROTOCOL));
    if name.is_some() && protocol.is_some() {
        let sentence = format!("`{BETWEEN_BROKERS}` and `{PROTOCOL}` exclude each other");
        return Some(process.stops(RULE, PROTOCOL, sentence, format!("remove `{PROTOCOL}`")));
    }
    let controllers = names(process, CONTROLLERS);
    let told: Vec<Endpoint> = process.list(ADVERTISED).filter_map(endpoint).collect();
    let told = if told.is_empty() { bound } else { &told };
    let usable: Vec<&str> =
        told.iter().map(|one| one.name.as_str()).filter(|name| !controllers.iter().any(|c| c == name)).collect();
    let wanted = name.or(protocol).unwrap_or("PLAINTEXT").to_uppercase();
    let is_known = process.is_complete || name.is_some();
    if !is_known || usable.is_empty() || is_open(&wanted) || usable.contains(&wanted.as_str()) {
        return None;
    }
    let sentence = match name {
        Some(_) => {
            format!("brokers would use listener {} between each other, which they do not advertise", quoted(&wanted))
        }
        None => format!(
            "nothing says which listener brokers use between each other, and none is called {}",
            quoted(&wanted)
        ),
    };
    Some(process.stops(
        RULE,
        BETWEEN_BROKERS,
        sentence,
        format!("set `{BETWEEN_BROKERS}` to one of {}", usable.join(", ")),
    ))
}

fn of_controllers<'o>(process: &Process<'o>, bound: &[Endpoint]) -> Option<Fault<'o>> {
    const RULE: &str = "controller-listener";
    if !process.is_kraft() || process.list("process.roles").any(|role| !["broker", "controller"].contains(&role)) {
        return None;
    }
    let controllers = names(process, CONTROLLERS);
    if controllers.is_empty() {
        let sentence = format!("`{CONTROLLERS}` is missing, by which nodes find the controllers");
        let fault = process.stops(RULE, CONTROLLERS, sentence, format!("add `{CONTROLLERS}=CONTROLLER`"));
        return process.is_complete.then_some(fault);
    }
    // Without listeners, a node has only one for clients.
    if bound.is_empty() && !(process.is_complete && process.is_controller() && process.get(ADVERTISED).is_none()) {
        return None;
    }
    let is_of_controllers = |one: &&Endpoint| controllers.contains(&one.name);
    let own = bound.iter().find(is_of_controllers);
    let other = bound.iter().find(|one| !is_of_controllers(one));
    let (sentence, fix) = match (process.is_broker(), process.is_controller()) {
        (true, false) => {
            let name = &own?.name;
            let sentence = format!("{} is the listener of controllers, and this node is only a broker", quoted(name));
            (sentence, format!("remove `{name}` from `{LISTENERS}`, or add `controller` to `process.roles`"))
        }
        (_, true) if own.is_none() => {
            let name = &controllers[0];
            let sentence = format!("this controller does not listen on {}, by which others look for it", quoted(name));
            (sentence, format!("add `{name}://:9093` to `{LISTENERS}`"))
        }
        (false, true) => {
            let name = &other?.name;
            let sentence = format!("this node is only a controller, and {} is a listener of brokers", quoted(name));
            (sentence, format!("remove `{name}` from `{LISTENERS}`, or add `broker` to `process.roles`"))
        }
        _ => return None,
    };
    Some(process.stops(RULE, LISTENERS, sentence, fix))
}

/// Docker passes a published port on to the address of the container, and not to its `localhost`.
fn loopback<'o>(process: &Process<'o>) -> Option<Fault<'o>> {
    let ports = items(process.container, "ports").filter_map(|port| port["containerPort"].as_i64());
    let ports: Vec<String> = ports.take(100).map(|port| port.to_string()).collect();
    let bound = process.list("listeners").filter_map(|text| {
        let (name, address) = text.split_once("://")?;
        let (host, port) = address.rsplit_once(':')?;
        ports.iter().any(|own| own == port).then_some((name, host, port))
    });
    let bound: Vec<(&str, &str, &str)> = bound.collect();
    // With another way in, nobody may need this one.
    let is_closed = process.pod["hostNetwork"] != true && bound.iter().all(|(_, host, _)| is_local(host));
    let (name, host, port) = bound.first().filter(|_| is_closed)?;
    let sentence =
        format!("port {port} is published, and only the container itself reaches {}, where it listens", quoted(host));
    Some(process.harms("listener-address", "listeners", sentence, format!("write `{name}://:{port}`")))
}

/// Finds servers that only their own container reaches, although a Service leads to them.
fn of_http_server<'o>(process: &Process<'o>, platform: &Platform<'o>) -> Option<Fault<'o>> {
    const LISTENERS: &str = "listeners";
    if let Some(text) = process.list(LISTENERS).find(|text| !text.contains("://") && !text.contains(['{', '$'])) {
        let fix = format!("write `http://{text}`");
        return Some(process.harms("listener-form", LISTENERS, format!("{} is not a listener", quoted(text)), fix));
    }
    let hosts = process.list(LISTENERS).filter_map(|text| text.split_once("://")?.1.rsplit_once(':'));
    let hosts: Vec<&str> = hosts.map(|(host, _)| host).collect();
    let (service, _) = platform.services_of(&process.id.name, process.namespace()).first()?;
    // Another container of the pod may pass requests on.
    let is_alone = items(process.pod, "containers").count() == 1;
    let is_wrong = is_alone && process.is_in_cluster() && !hosts.is_empty() && hosts.iter().all(|host| is_local(host));
    is_wrong.then(|| {
        let sentence =
            format!("Service {} leads here, and the server listens on localhost only", quoted(&service.name));
        process.harms("listener-address", LISTENERS, sentence, "write `http://0.0.0.0:PORT`")
    })
}
