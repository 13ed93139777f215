//! Pods and services that wait for something that never happens.

use kube_verdict::pod::items;
use serde_json::Value;

use super::compose;
use super::compose::service;
use crate::change::words::quoted;
use crate::judge::network::client_apps::words;
use crate::judge::network::reach;
use crate::judge::probes::{command, port};
use crate::judge::quorum::voters::VOTERS;
use crate::judge::spelling::slip;
use crate::judge::{At, Fault, found, when};
use crate::platform::image::names;
use crate::platform::process::{Process, Program};
use crate::platform::{AWAITED, Platform, SERVICE, has_address, is_local};

pub fn faults<'o>(process: &Process<'o>, platform: &Platform<'o>) -> Vec<Fault<'o>> {
    let waiting = when(process.has_pods(), || waits(process, platform));
    let has_brokers = || platform.processes.iter().any(|other| other.is_broker() && other.is_container());
    found([
        waiting.or_else(|| waits_for_nobody(process, platform).filter(|_| has_brokers())),
        when(process.is_container(), || deadlock(process, platform)),
        when(process.is_in_compose(), || without_health_check(process)),
        when(process.is_in_compose(), || dependencies(process, platform)),
    ])
}

/// Returns the servers for which the init containers of a process wait, each with the name of its Service.
fn awaited<'s, 'o>(process: &Process<'o>, platform: &'s Platform<'o>) -> Vec<(&'o str, &'s Process<'o>)> {
    let commands = items(process.pod, "initContainers").flat_map(|one| items(one, "command").chain(items(one, "args")));
    let scripts = commands.filter_map(Value::as_str);
    let lines = scripts.flat_map(|script| script.split(['\n', ';']));
    let waiting = lines.filter(|line| ["until ", "while ", "-ready "].iter().any(|word| line.contains(word)));
    let is_name = |c: char| c.is_ascii_alphanumeric() || "-.".contains(c);
    let hosts = waiting.filter(|line| !line.contains("nslookup")).flat_map(|line| line.split(move |c| !is_name(c)));
    let server = |host: &'o str| {
        let name = host.split('.').next()?;
        platform.service(name, process.namespace()).filter(|service| has_address(service) || name == host)?;
        Some((name, *platform.behind(name, process.namespace())?.first()?))
    };
    hosts.take(1000).filter_map(server).take(10).collect()
}

/// Finds pods that wait for themselves, or for a server that needs them.
fn waits<'o>(process: &Process<'o>, platform: &Platform<'o>) -> Option<Fault<'o>> {
    let is_self = |other: &Process| other.id == process.id;
    let needs = |other: &Process<'o>| {
        let quorum = other.quorum().and_then(|host| platform.behind(host, other.namespace()));
        let brokers = platform.servers(other).map(|(brokers, _)| brokers);
        quorum.into_iter().chain(brokers).flatten().any(is_self)
            || awaited(other, platform).iter().any(|(_, one)| is_self(one))
    };
    let (service, other) = awaited(process, platform).into_iter().find(|(_, other)| is_self(other) || needs(other))?;
    let whom = if is_self(other) {
        "these very pods".to_owned()
    } else {
        format!("{}, which needs these pods", other.id.name)
    };
    let sentence =
        format!("an init container waits for Service {} of {whom}: the first start never ends", quoted(service));
    Some(process.warns("start-order", At::Pod("initContainers"), sentence, "do not wait for it"))
}

/// Finds an init container that waits for an address at which nobody will answer.
fn waits_for_nobody<'o>(process: &Process<'o>, platform: &Platform<'o>) -> Option<Fault<'o>> {
    items(process.pod, "initContainers").take(10).find_map(|container| {
        let words = words(container);
        words.iter().find(|word| ["until", "while"].contains(word))?;
        let is_port = |text: &str| text.parse::<u16>().is_ok_and(|port| port > 1023);
        let apart = words
            .windows(2)
            .filter(|pair| is_port(pair[1]) && !pair[0].starts_with('-'))
            .map(|pair| (pair[0], pair[1]));
        let joined = words.iter().filter_map(|word| word.rsplit("//").next()?.split('/').next()?.rsplit_once(':'));
        let mut addresses =
            apart.chain(joined.filter(|(_, port)| is_port(port))).filter(|(host, _)| !is_local(host)).take(10);
        addresses.find_map(|(host, port)| {
            let (why, fix) = reach::unreachable(process, platform, host, port)?;
            let sentence = format!("an init container waits for {} for ever: {why}", quoted(&format!("{host}:{port}")));
            Some(process.warns("start-order", At::Pod("initContainers"), sentence, fix))
        })
    })
}

/// Finds pods that never start: each waits for a majority of controllers, and Kubernetes waits for each before it
/// starts the next one.
fn deadlock<'o>(process: &Process<'o>, platform: &Platform<'o>) -> Option<Fault<'o>> {
    const RULE: &str = "quorum-start";
    let is_quorum =
        process.is_controller() && process.list(VOTERS).count() > 1 || process.program == Program::ZooKeeper;
    if !is_quorum || process.id.kind != "StatefulSet" || process.replicas < 2 {
        return None;
    }
    // A broker opens its port when it has joined the cluster.
    let controllers: Vec<&str> = process.list("controller.listener.names").collect();
    let mut brokers = process.list("listeners").filter_map(|text| text.split_once("://"));
    let mut is_of_brokers = |port: i64| {
        brokers.any(|(name, address)| !controllers.contains(&name) && address.ends_with(&format!(":{port}")))
    };
    let waits = ["startupProbe", "readinessProbe"].iter().filter_map(|probe| port(process, probe, "tcpSocket"));
    // These commands succeed only with a majority.
    const ASKING: [&str; 6] =
        ["kafka-metadata-quorum", "kafka-topics", "kafka-broker-api", "zookeeper-shell", "Mode", "zkServer.sh status"];
    let mut commands = ["startupProbe", "readinessProbe"].iter().filter_map(|probe| command(process, probe));
    let asks = commands.any(|command| ASKING.iter().any(|word| command.contains(word)));
    if !asks && !waits.collect::<Vec<_>>().into_iter().any(&mut is_of_brokers) {
        return None;
    }
    let field = |pointer: &str| process.value.pointer(pointer).and_then(Value::as_str);
    if field("/spec/podManagementPolicy") != Some("Parallel") {
        let sentence =
            "the first pod is never ready: it waits for a majority, and Kubernetes starts no other pod before";
        return Some(process.warns(
            RULE,
            At::Pod("podManagementPolicy"),
            sentence,
            "set `podManagementPolicy: Parallel`",
        ));
    }
    let name = field("/spec/serviceName")?;
    let service = platform.service(name, process.namespace())?;
    let is_hidden = service.pointer("/spec/publishNotReadyAddresses").and_then(Value::as_bool) != Some(true);
    let members = process.get(VOTERS).or(process.get("servers")).unwrap_or_default();
    let uses_names = members.contains(&format!(".{name}"));
    (is_hidden && uses_names).then(|| {
        let sentence = format!(
            "no pod is ever ready: each one waits for the others, whose names Service {name} hides until they are"
        );
        process.warns(
            RULE,
            At::Pod("serviceName"),
            sentence,
            format!("set `publishNotReadyAddresses: true` in Service {name}"),
        )
    })
}

/// The images of Kafka and ZooKeeper have no check of health of their own, as that of Connect has.
fn without_health_check<'o>(process: &Process<'o>) -> Option<Fault<'o>> {
    let is_original = matches!(names(process.reference()).0, "confluentinc" | "apache") && process.knows_variables;
    let has_none = is_original && matches!(process.program, Program::Kafka | Program::ZooKeeper);
    (has_none && process.pod[AWAITED] == true && process.pod[SERVICE].get("healthcheck").is_none()).then(|| {
        let sentence =
            "another service waits until this one is healthy, and it has no `healthcheck`: that one never starts";
        process.warns("start-order", At::Object, sentence, "add a `healthcheck`, or wait for `service_started`")
    })
}

/// Finds services that wait for something that never happens.
fn dependencies<'o>(process: &Process<'o>, platform: &Platform<'o>) -> Option<Fault<'o>> {
    let needs = &service(process)["depends_on"];
    let (sentence, fix) = compose::keys_or_items(needs).into_iter().find_map(|name| {
        if platform.behind(name, "").is_none() {
            let near = slip(name, platform.hosts(""))?;
            return Some((format!("no service is called {}", quoted(name)), format!("write `{near}`")));
        }
        let other = platform.workload(name, "")?;
        let condition = needs[name]["condition"].as_str().unwrap_or_default();
        let is_voter = |one: &Process| one.is_controller() && one.list("controller.quorum.voters").count() > 1;
        let waits_too = |one: &&Process| one.is_controller() && waits_for_health(one, name, platform);
        let voters = other.list("controller.quorum.voters").count();
        let lacks_majority = is_voter(other) && platform.cluster(other).filter(waits_too).count() * 2 >= voters;
        let needs_this = other.quorum() == Some(&process.id.name) && !is_voter(other)
            || other.bootstrap().is_some_and(|(host, _)| host == process.id.name);
        let why = match condition {
            _ if compose::keys_or_items(&service(other)["depends_on"]).contains(&process.id.name.as_str()) => {
                "which waits for this one"
            }
            "service_completed_successfully" if other.runs_image() => "a server that never ends",
            "service_healthy" if needs_this || lacks_majority && other.is_broker() && is_voter(process) => {
                "which is not healthy without this one"
            }
            "service_healthy" if service(other)["healthcheck"]["disable"] == true => "whose `healthcheck` is off",
            _ => return None,
        };
        Some((
            format!("it waits for {name}, {why}"),
            "remove this dependency, or wait for `service_started`".to_owned(),
        ))
    })?;
    Some(process.warns("start-order", At::Container("depends_on"), sentence, fix))
}

/// True if a service starts only when `name` is healthy, also through a chain of up to 20 others.
fn waits_for_health(process: &Process, name: &str, platform: &Platform) -> bool {
    let mut open = vec![process];
    for _ in 0..20 {
        let Some(next) = open.pop() else { break };
        let needs = &service(next)["depends_on"];
        if needs[name]["condition"] == "service_healthy" {
            return true;
        }
        open.extend(compose::keys_or_items(needs).into_iter().filter_map(|other| platform.workload(other, "")));
    }
    false
}
