//! The addresses that servers advertise, compared with each other and with the ports on which they listen.

use super::bootstrap::endpoints;
use super::reach::closed;
use crate::change::words::quoted;
use crate::judge::auth::listeners::of_brokers;
use crate::judge::spelling::slip;
use crate::judge::{Fault, found, is_unknown, when};
use crate::platform::process::{Origin, Process, Program};
use crate::platform::{Platform, is_local};

const ADVERTISED: &str = "advertised.listeners";
const RULE: &str = "advertised-elsewhere";

pub fn faults<'o>(process: &Process<'o>, platform: &Platform<'o>) -> Vec<Fault<'o>> {
    let is_kafka = process.program == Program::Kafka;
    let has_own_network = process.is_container() && process.pod["hostNetwork"] != true;
    found([
        when(is_kafka, || same(process)),
        when(is_kafka, || local(process, platform)),
        when(process.origin == Origin::File, || of_file(process)),
        when(has_own_network && process.is_broker(), || {
            told(process).find_map(|address| listener(process, platform, address))
        }),
        host(process),
        when(has_own_network, || own_name(process, platform)),
    ])
}

/// Returns the name, the host and the port of each advertised listener.
fn told<'p>(process: &'p Process) -> impl Iterator<Item = [&'p str; 3]> {
    process.list(ADVERTISED).take(20).filter_map(|text| {
        let (name, address) = text.split_once("://")?;
        address.rsplit_once(':').map(|(host, port)| [name, host, port])
    })
}

fn listener<'o>(process: &Process<'o>, platform: &Platform<'o>, [name, host, port]: [&str; 3]) -> Option<Fault<'o>> {
    let warns = |sentence: String, fix: String| Some(process.harms(RULE, ADVERTISED, sentence, fix));
    let (own, namespace) = (&process.id.name, process.namespace());
    let is_other = |one: &&Process| one.id != process.id && one.is_broker() && one.replicas > 0;
    // Services with one id are alternatives.
    let others = || platform.cluster(process).take(100).filter(is_other).filter(|one| one.first_id != process.first_id);
    let is_cluster = process.quorum().is_some() && (process.replicas > 1 || others().next().is_some());
    if name == of_brokers(process) && is_local(host) && is_cluster && process.replicas == 1 {
        let sentence = format!("other brokers look for this one at {}, which is their own container", quoted(host));
        return warns(sentence, format!("advertise `{name}://{own}:{port}`"));
    }
    let is_fixed = !is_unknown(host) && !is_unknown(port) && !host.is_empty() && process.replicas == 1;
    let shares = |other: &&Process| told(other).any(|[_, a, b]| (a, b) == (host, port));
    if let Some(other) = others().filter(|_| is_fixed && is_cluster).find(shares).filter(|other| other.id < process.id)
    {
        let sentence = format!(
            "{} advertises {} too, so that clients reach only one of them",
            other.id.name,
            quoted(&format!("{host}:{port}"))
        );
        return warns(sentence, "give each broker its own host or port".to_owned());
    }
    let bound = process.ports().find(|port| process.listener_at(&port.to_string()) == Some(name))?.to_string();
    let is_pod =
        host.starts_with("{pod}") && (host.contains(".svc") || host.matches('.').count() <= 1) || host == "{podIP}";
    let behind = platform.behind(host, namespace).filter(|_| is_fixed && !is_local(host));
    let target = match behind {
        _ if is_pod => port.to_owned(),
        Some(all) if all.iter().any(|one| one.id == process.id) => match closed(process, platform, host, port) {
            Some((sentence, fix)) => {
                return warns(format!("clients of {} are sent on, and {sentence}", quoted(name)), fix);
            }
            None => platform.target(host, namespace, port, process),
        },
        // A proxy may stand before the broker.
        Some(all) => {
            let other = all.first().filter(|one| !process.is_in_cluster() && one.is_complete)?;
            let sentence =
                format!("clients of {} are sent on to {}, which is another server", quoted(name), other.id.name);
            return warns(sentence, format!("advertise `{name}://{own}:{port}`"));
        }
        None if is_fixed && !is_local(host) && !host.contains('.') && !process.is_in_cluster() => {
            let is_needed = name == of_brokers(process) && process.knows_variables;
            let near = slip(host, platform.hosts(namespace)).or(is_needed.then_some(own))?;
            return warns(
                format!("no container is called {}", quoted(host)),
                format!("advertise `{name}://{near}:{port}`"),
            );
        }
        None => return None,
    };
    // The machine can have the name of the container too.
    let is_published = kube_verdict::pod::items(process.container, "ports")
        .any(|one| port.parse().ok() == one["hostPort"].as_i64() && !is_unknown(port));
    let is_alone = process.pod["containers"].as_array().is_some_and(|all| all.len() == 1);
    (target != bound && target.parse::<u16>().is_ok() && is_alone && !is_published).then(|| {
        let sentence = format!("clients of {} are sent on to port {target}, and it listens on {bound}", quoted(name));
        process.harms(RULE, ADVERTISED, sentence, format!("advertise port {bound}"))
    })
}

/// Servers of one group pass requests on to the name that their leader advertises.
fn own_name<'o>(process: &Process<'o>, platform: &Platform<'o>) -> Option<Fault<'o>> {
    let (property, group) = match process.program {
        Program::Connect => ("rest.advertised.host.name", "group.id"),
        Program::SchemaRegistry => ("host.name", "schema.registry.group.id"),
        Program::Ksql => ("ksql.advertised.listener", "ksql.service.id"),
        _ => return None,
    };
    let name = process.get(property).filter(|name| !is_unknown(name) && process.replicas == 1)?;
    let is_peer = |one: &&Process| {
        one.id != process.id
            && (one.program, one.namespace(), one.get(group))
                == (process.program, process.namespace(), process.get(group))
            && platform.broker_of(one).map(Process::cluster) == platform.broker_of(process).map(Process::cluster)
    };
    let host = name.rsplit("//").next()?.split(':').next()?;
    let is_same = |one: &&Process| one.get(property) == Some(name) && one.id < process.id;
    let mut peers = platform.processes.iter().take(1000).filter(is_peer);
    let other = peers.find(|one| is_local(host) || host == "0.0.0.0" || is_same(one))?;
    let sentence =
        format!("{} passes requests for this server on to {}, and gets them itself", other.id.name, quoted(host));
    Some(process.harms("same-host-name", property, sentence, format!("write `{}`", process.id.name)))
}

/// Finds a broker that sends the others to themselves, although its quorum is on other machines.
fn of_file<'o>(process: &Process<'o>) -> Option<Fault<'o>> {
    let lists = ["controller.quorum.voters", "controller.quorum.bootstrap.servers", "zookeeper.connect"];
    let is_spread = lists.iter().any(|name| process.list(name).count() > 2)
        && process.quorum().is_some_and(|host| !is_local(host) && !is_unknown(host));
    let [name, host, port] =
        told(process).find(|[name, host, _]| is_spread && *name == of_brokers(process) && is_local(host))?;
    let sentence = format!("other brokers look for this one at {}, which is their own machine", quoted(host));
    Some(process.harms(RULE, ADVERTISED, sentence, format!("advertise `{name}://HOST:{port}`")))
}

/// Finds a broker behind a Service that sends all its clients to themselves.
fn local<'o>(process: &Process<'o>, platform: &Platform<'o>) -> Option<Fault<'o>> {
    let controllers: Vec<&str> = process.list("controller.listener.names").collect();
    let told = process.list(ADVERTISED).filter_map(|text| text.split_once("://"));
    let hosts =
        told.filter(|(name, _)| !controllers.contains(name)).filter_map(|(_, address)| address.rsplit_once(':'));
    let hosts: Vec<&str> = hosts.map(|(host, _)| host).collect();
    let (service, _) = platform.services_of(&process.id.name, process.namespace()).first()?;
    (process.is_in_cluster() && !hosts.is_empty() && hosts.iter().all(|host| is_local(host))).then(|| {
        let sentence = format!("clients of Service {} are told to go on to themselves", quoted(&service.name));
        let fix = format!("advertise the name of the Service or of the pod: `{}`", service.name);
        process.harms("advertised-localhost", ADVERTISED, sentence, fix)
    })
}

/// Finds several brokers with one address.
fn same<'o>(process: &Process<'o>) -> Option<Fault<'o>> {
    if process.replicas < 2 || process.origin != Origin::Container {
        return None;
    }
    let is_shared = |listener: &&str| {
        let with_own_address = process.advertised_by_id.values().filter(|list| !list.contains(*listener)).count();
        process.replicas - with_own_address as i64 > 1
    };
    let listener = process.list(ADVERTISED).filter(|text| !text.contains(['{', '$'])).take(100).find(is_shared)?;
    let (_, address) = listener.split_once("://")?;
    let sentence = format!(
        "all {} brokers tell clients that they are at {}, so that clients reach the wrong one",
        process.replicas,
        quoted(address)
    );
    let fix = "advertise the pod's own name: `$(POD_NAME).SERVICE:9092`, with `POD_NAME` from `metadata.name`";
    Some(process.harms("same-address", ADVERTISED, sentence, fix))
}

/// Finds a listener that sends a client, which reaches it at `host` and `port`, on to the client's own container.
pub fn sent_to_localhost<'o>(
    client: &Process,
    broker: &Process<'o>,
    listener: &str,
    (host, port): (&str, &str),
) -> Option<Fault<'o>> {
    let (_, address) = endpoints(broker, "advertised.listeners").find(|(own, _)| *own == listener)?;
    address.rsplit_once(':').filter(|(host, _)| is_local(host))?;
    let sentence = format!(
        "{} connects to listener {}, whose clients are told to go on to {}: that is not the broker for them",
        client.id.name,
        quoted(listener),
        quoted(address)
    );
    let fix = format!("advertise `{listener}://{host}:{port}`, and add another listener for clients outside");
    Some(broker.harms("advertised-localhost", "advertised.listeners", sentence, fix))
}

/// Servers that pass requests on to each other need names of their own.
fn host<'o>(process: &Process<'o>) -> Option<Fault<'o>> {
    let property = match process.program {
        Program::Connect => "rest.advertised.host.name",
        Program::SchemaRegistry => "host.name",
        Program::Ksql => "ksql.advertised.listener",
        _ => return None,
    };
    let name = process.get(property).filter(|name| process.replicas > 1 && !name.contains(['{', '$']))?;
    let sentence = format!(
        "all {} pods call themselves {}, and pass requests on to the wrong one",
        process.replicas,
        quoted(name)
    );
    let fix = "take the address of the pod: `$(POD_IP)`, with `POD_IP` from `status.podIP`";
    Some(process.harms("same-host-name", property, sentence, fix))
}
