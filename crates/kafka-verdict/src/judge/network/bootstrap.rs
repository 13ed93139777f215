//! The way from a client to its brokers: the address, and the security protocol.

use kube_verdict::pod::items;
use serde_json::Value;

use super::advertised::sent_to_localhost;
use super::reach;
use super::reach::{closed, lost};
use crate::change::words::quoted;
use crate::dialect::cpgen;
use crate::judge::auth::clients;
use crate::judge::operators::warns;
use crate::judge::{At, Fault, found, is_unknown};
use crate::platform::listener::protocol;
use crate::platform::process::{Origin, Process, Program};
use crate::platform::{Manifest, Platform};

pub fn faults<'o>(process: &Process<'o>, platform: &Platform<'o>) -> Vec<Fault<'o>> {
    if !process.is_kafka_client() {
        return Vec::new();
    }
    found([bootstrap(process, platform), endpoint_protocol(process), of_connectors(process)])
}

fn property(process: &Process) -> &'static str {
    match process.program {
        Program::SchemaRegistry => "kafkastore.bootstrap.servers",
        Program::Ksql if process.get("ksql.streams.bootstrap.servers").is_some() => "ksql.streams.bootstrap.servers",
        _ => "bootstrap.servers",
    }
}

/// Follows a client to the broker that it names.
pub fn bootstrap<'o>(process: &Process<'o>, platform: &Platform<'o>) -> Option<Fault<'o>> {
    const RULE: &str = "bootstrap-address";
    let property = property(process);
    // A word in capitals is there to be replaced.
    let is_address = |text: &&str| !is_unknown(text) && !text.chars().all(|c| c.is_ascii_uppercase() || c == '_');
    let first = process.list(property).next().filter(is_address)?;
    let Some((host, port)) = process.bootstrap() else {
        let sentence = format!("{} has no port", quoted(first));
        return Some(process.stops(RULE, property, sentence, format!("write `{first}:9092`")));
    };
    if let Some((sentence, near)) = lost(process, platform, &host) {
        let name = near.or_else(|| broker_name(process, platform)).unwrap_or_else(|| "kafka".to_owned());
        return Some(process.harms(RULE, property, sentence, format!("write `{name}:{port}`")));
    }
    let brokers = platform.behind(&host, process.namespace()).filter(|_| process.origin == Origin::Container)?;
    let broker = brokers.into_iter().find(|one| one.is_broker() && one.origin == Origin::Container)?;
    if let Some((sentence, fix)) = closed(process, platform, &host, &port) {
        return Some(process.harms(RULE, property, sentence, fix));
    }
    let port = platform.target(&host, process.namespace(), &port, broker);
    let bound: Vec<(&str, &str)> = endpoints(broker, "listeners").collect();
    let Some((name, _)) = bound.iter().find(|(_, address)| port_of(address) == port) else {
        let ports: Vec<&str> = bound.iter().map(|(_, address)| port_of(address)).collect();
        let is_known = !ports.is_empty() && ports.iter().all(|port| port.parse::<u16>().is_ok());
        let sentence = format!("{} does not listen on port {port}", broker.id.name);
        return is_known.then(|| process.harms(RULE, property, sentence, format!("take port {}", ports.join(" or "))));
    };
    if let Some(fault) = sent_to_localhost(process, broker, name, (&host, &port)) {
        return Some(fault);
    }
    if broker.list("controller.listener.names").any(|own| own == *name) {
        let sentence = format!("port {port} of {} is for controllers, and serves no clients", broker.id.name);
        return Some(process.harms(RULE, property, sentence, "take the port of a listener for clients"));
    }
    login(process, broker, name)
}

/// Returns the name by which a container reaches a broker in the same files.
fn broker_name(process: &Process, platform: &Platform) -> Option<String> {
    let is_near = |one: &&Process| one.is_broker() && one.namespace() == process.namespace();
    let name = &platform.processes.iter().find(is_near)?.id.name;
    let services = platform.services_of(name, process.namespace());
    Some(services.first().map_or(name, |(service, _)| &service.name).clone())
}

pub fn endpoints<'p>(process: &'p Process, property: &str) -> impl Iterator<Item = (&'p str, &'p str)> {
    process.list(property).filter_map(|text| text.split_once("://"))
}

fn port_of(address: &str) -> &str {
    address.rsplit(':').next().unwrap_or_default()
}

/// Compares the security protocol of a client with that of its listener.
fn login<'o>(process: &Process<'o>, broker: &Process, listener: &str) -> Option<Fault<'o>> {
    let names: &[&str] = match process.program {
        Program::SchemaRegistry => &["kafkastore.security.protocol"],
        Program::RestProxy => &["client.security.protocol"],
        Program::Ksql => &["ksql.streams.security.protocol", "security.protocol"],
        Program::ControlCenter => return None,
        _ => &["security.protocol"],
    };
    if !process.is_complete {
        return None;
    }
    let (wanted, own) =
        (protocol(broker, listener), names.iter().find_map(|name| process.get(name)).unwrap_or("PLAINTEXT"));
    let is_open = |text: &str| text.contains(['{', '$']);
    if wanted.eq_ignore_ascii_case(own) {
        let prefixes: Vec<&str> = names.iter().map(|name| name.trim_end_matches("security.protocol")).collect();
        return clients::credentials(process, &prefixes, broker, listener);
    }
    (!is_open(own) && !is_open(&wanted)).then(|| {
        let sentence = format!("listener {} speaks {wanted}, and this client {own}", quoted(listener));
        process.harms("bootstrap-protocol", names[0], sentence, format!("set `{}` to {wanted}", names[0]))
    })
}

/// Schema Registry takes only addresses with its own protocol, if they name one.
fn endpoint_protocol<'o>(process: &Process<'o>) -> Option<Fault<'o>> {
    const SERVERS: &str = "kafkastore.bootstrap.servers";
    const PROTOCOL: &str = "kafkastore.security.protocol";
    let own = process.get(PROTOCOL).unwrap_or("PLAINTEXT");
    let mut named = process.list(SERVERS).filter_map(|text| text.split_once("://")).map(|(name, _)| name).peekable();
    let wanted = *named.peek()?;
    let is_wrong = process.program == Program::SchemaRegistry
        && process.list(SERVERS).all(|text| text.contains("://"))
        && !own.contains(['{', '$'])
        && !named.any(|name| name.eq_ignore_ascii_case(own));
    is_wrong.then(|| {
        let sentence =
            format!("Schema Registry ignores addresses with {}, because it connects with {own}", quoted(wanted));
        let fix = if own.starts_with("SASL") && !wanted.starts_with("SASL") {
            format!("write `{own}://` before the addresses")
        } else {
            format!("set `{PROTOCOL}` to {wanted}")
        };
        process.harms("bootstrap-protocol", PROTOCOL, sentence, fix)
    })
}

/// The clients of connectors do not get the login of the worker.
fn of_connectors<'o>(process: &Process<'o>) -> Option<Fault<'o>> {
    const PROTOCOL: &str = "security.protocol";
    let own =
        process.get(PROTOCOL).filter(|own| !own.eq_ignore_ascii_case("PLAINTEXT") && !own.contains(['{', '$']))?;
    // Returns how a client connects if that is less than the worker needs.
    let shortfall = |client: &str| {
        let get = |property: &str| process.get(&format!("{client}.{property}"));
        let Some(protocol) = get(PROTOCOL) else { return Some("with PLAINTEXT".to_owned()) };
        if !own.starts_with("SASL") || is_unknown(protocol) || get("bootstrap.servers").is_some() {
            return None;
        }
        if !protocol.to_uppercase().starts_with("SASL") {
            return Some(format!("with {}", quoted(protocol)));
        }
        // The credentials themselves may come from each connector.
        let needed = ["sasl.mechanism", "sasl.client.callback.handler.class", "sasl.login.callback.handler.class"];
        let is_same = get(needed[0]).is_none_or(|mechanism| process.get(needed[0]) == Some(mechanism));
        let is_lacking = |name: &&str| process.get(name).is_some_and(|value| value != "GSSAPI") && get(name).is_none();
        needed.into_iter().find(is_lacking).filter(|_| is_same).map(|name| format!("without its `{name}`"))
    };
    let (which, how) = match ["producer", "consumer"].map(shortfall) {
        // With any image, the workers of cpgen read only its file.
        _ if process.program != Program::Connect || !process.is_complete && !cpgen::is_rendered(process) => {
            return None;
        }
        [Some(how), Some(_)] => ("connectors", how),
        // A Compose file is often made for one connector.
        [Some(how), None] if process.is_in_cluster() => ("source connectors", how),
        [None, Some(how)] if process.is_in_cluster() => ("sink connectors", how),
        _ => ("admin clients", shortfall("admin").filter(|_| cpgen::is_rendered(process))?),
    };
    let sentence = format!("the worker connects with {own}, and its {which} {how}");
    let fix = "repeat the settings for TLS and SASL with `producer.`, `consumer.` and `admin.` before their names";
    Some(process.harms("connector-login", PROTOCOL, sentence, fix))
}

/// Some connectors have clients of their own, which get nothing from the worker.
pub fn own_client<'o>(process: &Process<'o>, worker: &Process<'o>, platform: &Platform<'o>) -> Option<Fault<'o>> {
    // The property with the address, and the prefixes of the properties for the login.
    const CLIENTS: [(&str, &[&str]); 6] = [
        ("schema.history.internal.kafka.", &["schema.history.internal.producer.", "schema.history.internal.consumer."]),
        ("database.history.kafka.", &["database.history.producer.", "database.history.consumer."]),
        ("confluent.topic.", &["confluent.topic."]),
        ("reporter.", &["reporter.producer.", "reporter.admin."]),
        ("source.cluster.", &["source.cluster."]),
        ("target.cluster.", &["target.cluster."]),
    ];
    CLIENTS.into_iter().find_map(|(start, logins)| {
        let property = format!("{start}bootstrap.servers");
        let address = process.list(&property).next().filter(|text| !is_unknown(text))?;
        let (host, port) = address.rsplit('/').next()?.rsplit_once(':')?;
        if let Some((sentence, fix)) = reach::unreachable(worker, platform, host, port) {
            return Some(process.harms("bootstrap-address", &property, sentence, fix));
        }
        let broker = platform.behind(host, worker.namespace())?.into_iter().find(|one| one.is_broker())?;
        let wanted = protocol(broker, broker.listener_at(&platform.target(host, worker.namespace(), port, broker))?);
        let own = |login: &str| {
            let own = process.get(&format!("{login}security.protocol"));
            own.or(process.get("security.protocol").filter(|_| login.ends_with("cluster."))).unwrap_or("PLAINTEXT")
        };
        let wrong =
            logins.iter().map(|login| own(login)).find(|own| !own.eq_ignore_ascii_case(&wanted) && !is_unknown(own))?;
        let sentence = format!("{} speaks {wanted}, and the connector's own client {wrong}", quoted(address));
        let names: Vec<String> = logins.iter().map(|login| format!("`{login}security.protocol`")).collect();
        let fix = format!("set {} to {wanted}, and the settings for TLS and SASL beside them", names.join(" and "));
        Some(process.harms("connector-login", &property, sentence, fix))
    })
}

/// Follows a client to a listener of its cluster, by the name of the Service that Strimzi creates for it.
pub fn of_strimzi<'o>(platform: &Platform<'o>, manifest: Manifest<'o>) -> Option<Fault<'o>> {
    const FIELD: &str = "bootstrapServers";
    let (id, value) = manifest;
    let spec = value.get("spec").filter(|_| ["KafkaConnect", "KafkaBridge"].contains(&id.kind.as_str()))?;
    let (host, port) = spec.get(FIELD)?.as_str()?.split(',').next()?.trim().rsplit_once(':')?;
    let mut labels = host.split('.');
    let cluster = labels.next()?.strip_suffix("-kafka-bootstrap")?;
    let kafka = platform.object("Kafka", cluster, labels.next().unwrap_or(&id.namespace))?;
    let listeners: Vec<&Value> = items(kafka.pointer("/spec/kafka")?, "listeners").collect();
    let is_inside = |one: &&&Value| one.get("type").and_then(Value::as_str) == Some("internal");
    let number = |one: &Value| one.get("port").map(Value::to_string).unwrap_or_default();
    let Some(listener) = listeners.iter().filter(is_inside).find(|one| number(one) == port) else {
        let ports: Vec<String> = listeners.iter().filter(is_inside).map(|one| number(one)).collect();
        let sentence = format!("cluster {cluster} has no internal listener on port {port}");
        let fix = format!("take port {}", ports.join(" or "));
        return (!ports.is_empty()).then(|| warns(manifest, At::Pod(FIELD), "bootstrap-address", sentence, fix));
    };
    let has_tls = listener.get("tls").and_then(Value::as_bool) == Some(true);
    let (sentence, fix) = match (has_tls, spec.get("tls").is_some()) {
        (true, false) => {
            let fix = format!(
                "add `tls: {{ trustedCertificates: [{{ secretName: {cluster}-cluster-ca-cert, pattern: \"*.crt\" }}] }}`"
            );
            (format!("the listener on port {port} uses TLS, and this client does not"), fix)
        }
        (false, true) => {
            (format!("this client uses TLS, and the listener on port {port} does not"), "remove `tls`".to_owned())
        }
        _ => return None,
    };
    Some(warns(manifest, At::Pod(FIELD), "bootstrap-protocol", sentence, fix))
}
