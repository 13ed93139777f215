//! What a server expects of other servers: their addresses, their logins and their limits.

use super::addresses::{closed, lost};
use super::replicas::{TOO_FEW, TRANSACTIONS};
use super::{At, Fault, is_unknown};
use crate::change::words::quoted;
use crate::platform::Platform;
use crate::platform::process::{Origin, Process, Program};

pub fn faults<'o>(process: &Process<'o>, platform: &Platform<'o>) -> Vec<Fault<'o>> {
    let mut faults = vec![urls(process, process, platform), namespace(process, platform)];
    faults.extend([
        registries(process, platform),
        foreign_group(process, platform),
        advertised(process),
        standbys(process),
    ]);
    if let Some(broker) = platform.broker_of(process) {
        faults.extend([size(process, broker, platform), limits(process, broker), acks(process, broker)]);
        faults.push(members(process, broker));
        faults.extend([
            transactions(process, broker, platform),
            awaited(process, broker, platform),
            metrics(process, broker),
        ]);
    }
    faults.into_iter().flatten().collect()
}

/// Says why a container does not reach a port of a host, and how to correct that.
pub fn unreachable(process: &Process, platform: &Platform, host: &str, port: &str) -> Option<(String, String)> {
    let fix = |near: Option<String>| near.map_or("name the other server".to_owned(), |near| format!("write `{near}`"));
    lost(process, platform, host)
        .map(|(sentence, near)| (sentence, fix(near)))
        .or_else(|| closed(process, platform, host, port))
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
        answer(server, scheme, port).map_or_else(|| login(owner, name, url, server), warns)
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

/// Finds a client without a password for a Schema Registry that wants one.
fn login<'o>(owner: &Process<'o>, name: &str, url: &str, server: &Process) -> Option<Fault<'o>> {
    let start =
        name.strip_suffix("schema.registry.url").filter(|_| server.get("authentication.method") == Some("BASIC"))?;
    let has_login = owner.properties.keys().any(|own| own.starts_with(start) && own.contains("auth"));
    (!has_login && !url.contains('@') && (owner.is_complete || owner.program == Program::Client)).then(|| {
        let sentence = format!("{} wants a password, and gets none", server.id.name);
        let start = if start.ends_with("converter.") { start } else { name.trim_end_matches("url") };
        let fix =
            format!("set `{start}basic.auth.credentials.source` to `USER_INFO`, and `{start}basic.auth.user.info`");
        owner.harms("client-credentials", name, sentence, fix)
    })
}

/// Finds addresses that stayed as they were when the objects moved to another namespace.
fn namespace<'o>(process: &Process<'o>, platform: &Platform<'o>) -> Option<Fault<'o>> {
    const ADDRESSES: [&str; 5] = [
        "advertised.listeners",
        "controller.quorum.voters",
        "controller.quorum.bootstrap.servers",
        "zookeeper.connect",
        "bootstrap.servers",
    ];
    let own = Some(process.namespace()).filter(|own| !own.is_empty() && process.is_in_cluster())?;
    let names = ADDRESSES.into_iter().chain(["kafkastore.bootstrap.servers"]);
    names.flat_map(|name| process.list(name).take(10).map(move |text| (name, text))).find_map(|(name, text)| {
        let (host, _) = text.rsplit(['/', '@']).next()?.split_once(".svc")?;
        let mut labels = host.rsplit('.');
        let (other, service) = (labels.next()?, labels.next()?);
        let is_moved = platform.service(service, own).is_some() && platform.service(service, other).is_none();
        (is_moved && !is_unknown(other)).then(|| {
            let sentence = format!(
                "`{name}` looks for Service {} in namespace {}, and it is in {own}",
                quoted(service),
                quoted(other)
            );
            process.harms(
                "other-namespace",
                name,
                sentence,
                format!("write `{service}.{own}.svc`, or render for this namespace"),
            )
        })
    })
}

/// Finds producers that may send larger messages than the brokers take, or than the topics of a source.
pub fn size<'o>(process: &Process<'o>, broker: &Process, platform: &Platform<'o>) -> Option<Fault<'o>> {
    const OF_TOPIC: &str = "max.message.bytes";
    let is_size =
        |name: &&String| name.ends_with("producer.max.request.size") || *name == "producer.override.max.request.size";
    let name = process.properties.keys().find(is_size).filter(|_| broker.knows_defaults())?;
    let (wanted, usual) = (process.number(name)?, broker.number_or_default("message.max.bytes")?);
    let (most, refusing, fix) = if platform.has_topic_sizes() {
        // Single topics may take more, and only a source says which ones it writes to.
        let topics = platform.topics_from(process.namespace(), super::flows::target(process)?).take(100);
        let sizes = topics.map(|topic| topic.config.get(OF_TOPIC).and_then(|size| size.parse().ok()).unwrap_or(usual));
        (sizes.max()?, "their topics", format!("set `{OF_TOPIC}` of these topics to {wanted}"))
    } else if process.properties.keys().any(|name| name.ends_with(OF_TOPIC)) {
        return None;
    } else {
        let fix = format!("set `message.max.bytes` of the brokers to {wanted}, or `{OF_TOPIC}` of the topics");
        (usual, "the brokers", fix)
    };
    let sentence = format!("producers may send {wanted} bytes at once, and {refusing} refuse more than {most}");
    (wanted > most).then(|| process.harms("message-size", name, sentence, fix))
}

/// Finds times that the brokers do not grant.
pub fn limits<'o>(process: &Process<'o>, broker: &Process) -> Option<Fault<'o>> {
    // The end of a client's property, the property of the brokers, and whether that is the most.
    const LIMITS: [(&str, &str, bool); 3] = [
        ("session.timeout.ms", "group.max.session.timeout.ms", true),
        ("session.timeout.ms", "group.min.session.timeout.ms", false),
        ("transaction.timeout.ms", "transaction.max.timeout.ms", true),
    ];
    const CLIENTS: [&str; 6] = ["consumer.", "producer.", "override.", "streams.", "kafkagroup.", "client."];
    LIMITS.into_iter().find_map(|(end, limit, is_most)| {
        let allowed = broker.number_or_default(limit)?;
        let is_of_client = |start: &str| {
            start.is_empty() && process.program != Program::Client || CLIENTS.iter().any(|one| start.ends_with(one))
        };
        let own = process.properties.keys().filter(|name| name.strip_suffix(end).is_some_and(is_of_client));
        let mut own = own.filter_map(|name| Some((name, process.number(name)?)));
        let (name, time) = own.find(|(_, time)| if is_most { *time > allowed } else { *time < allowed })?;
        let sentence = format!("{} is {time}, and the brokers refuse that: their `{limit}` is {allowed}", quoted(name));
        Some(process.harms("session-limit", name, sentence, format!("write {allowed}, or change `{limit}`")))
    })
}

/// Transactions need a topic of their own, with three replicas if nothing else is set.
fn transactions<'o>(process: &Process<'o>, broker: &Process, platform: &Platform<'o>) -> Option<Fault<'o>> {
    let uses = |(name, value): &(&String, &String)| {
        name.ends_with("processing.guarantee") && value.starts_with("exactly_once")
            || *name == "exactly.once.source.support" && *value == "enabled"
    };
    // ksqlDB writes each statement to its command topic in a transaction.
    let is_interactive =
        process.program == Program::Ksql && process.get("ksql.queries.file").is_none() && process.is_complete;
    let has_statements = is_interactive && process.image.is_some_and(|image| image.release >= (5, 4));
    let name = process.properties.iter().find(uses).map(|(name, _)| name.as_str());
    let name = name.or(has_statements.then_some("bootstrap.servers"))?;
    let brokers = platform.brokers(broker).filter(|brokers| *brokers < 3 && broker.knows_defaults())?;
    let is_old = broker.version().is_some_and(|version| (version.major, version.minor) < (3, 7));
    if is_old && broker.number(TRANSACTIONS) == Some(1) && broker.get("transaction.state.log.min.isr").is_none() {
        let sentence = "transactions need 2 replicas if `transaction.state.log.min.isr` is not set, and have 1";
        return Some(process.harms(TOO_FEW, name, sentence, "set it to 1 for the brokers"));
    }
    broker.get(TRANSACTIONS).is_none().then(|| {
        let sentence = format!("transactions need 3 brokers if `{TRANSACTIONS}` is not set, and Kafka has {brokers}");
        let fix = format!("set it to {brokers} for the brokers, and `transaction.state.log.min.isr` to 1");
        process.harms(TOO_FEW, name, sentence, fix)
    })
}

/// The start scripts of Confluent wait for a number of brokers, and then end.
fn awaited<'o>(process: &Process<'o>, broker: &Process, platform: &Platform<'o>) -> Option<Fault<'o>> {
    let name = format!("{}CUB_KAFKA_MIN_BROKERS", process.program.prefix());
    let wanted = process.variables.get(&name)?.parse::<i64>().ok()?;
    let brokers = platform.brokers(broker).filter(|brokers| *brokers < wanted)?;
    let sentence = format!("the image waits for {wanted} brokers, and Kafka has {brokers}: the server never starts");
    Some(process.warns(TOO_FEW, At::Variable(name), sentence, format!("write {brokers}")))
}

/// Control Center shows what the brokers report.
fn metrics<'o>(process: &Process<'o>, broker: &Process) -> Option<Fault<'o>> {
    let is_new = process.reference().contains("next-gen");
    let class = if is_new {
        "io.confluent.telemetry.reporter.TelemetryReporter"
    } else {
        "io.confluent.metrics.reporter.ConfluentMetricsReporter"
    };
    let is_silent = broker.is_complete && broker.list("metric.reporters").all(|own| own != class && !is_unknown(own));
    let only_manages =
        process.get("confluent.controlcenter.mode.enable").or(process.get("mode.enable")) == Some("management");
    // People try it out in Compose files, and cpgen reports this by itself.
    let is_judged = process.program == Program::ControlCenter
        && process.is_in_cluster()
        && !crate::dialect::cpgen::is_rendered(process);
    (is_judged && is_silent && !only_manages).then(|| {
        let sentence = format!("Control Center shows no metrics, because {} reports none", broker.id.name);
        process.warns(
            "missing-reporter",
            At::Object,
            sentence,
            format!("take `cp-server`, and add `{class}` to `metric.reporters`"),
        )
    })
}

/// Schema Registries with one group are one cluster with one leader, and so are those with one topic.
fn registries<'o>(process: &Process<'o>, platform: &Platform<'o>) -> Option<Fault<'o>> {
    const GROUP: &str = "schema.registry.group.id";
    let state = |one: &Process<'o>| {
        (
            one.get(GROUP).unwrap_or("schema-registry").to_owned(),
            one.get("kafkastore.topic").unwrap_or("_schemas").to_owned(),
        )
    };
    let is_registry =
        |one: &Process| one.program == Program::SchemaRegistry && one.origin == Origin::Container && one.is_complete;
    let (group, topic) = is_registry(process).then(|| state(process))?;
    let others = platform.processes.iter().take(1000).take_while(|one| !std::ptr::eq(*one, process));
    let mut others = others.filter(|one| {
        is_registry(one) && one.namespace() == process.namespace() && one.bootstrap() == process.bootstrap()
    });
    others.find_map(|other| {
        let leads = |one: &Process| !one.is_off("leader.eligibility") && !one.is_off("master.eligibility");
        let effect = match (state(other).0 == group, state(other).1 == topic) {
            (true, false) => "the same group and another topic, so that one writes the schemas of both",
            (false, true) if leads(process) && leads(other) => {
                "the same topic and another group, so that two leaders give out the same ids"
            }
            _ => return None,
        };
        let fix = format!("give each cluster its own `{GROUP}` and its own `kafkastore.topic`");
        Some(process.harms("registry-group", GROUP, format!("{} has {effect}", other.id.name), fix))
    })
}

/// Workers pass requests on to the port that their leader advertises.
fn advertised<'o>(process: &Process<'o>) -> Option<Fault<'o>> {
    const PORT: &str = "rest.advertised.port";
    let told = process.number(PORT).filter(|_| process.program == Program::Connect && process.replicas > 1)?;
    let ports = process.own_ports();
    let own = ports.first().filter(|_| !ports.contains(&told))?;
    let sentence = format!("workers look for each other at port {told}, and listen on {own}");
    Some(process.harms("closed-port", PORT, sentence, format!("write {own}")))
}

/// A standby needs a server of its own.
fn standbys<'o>(process: &Process<'o>) -> Option<Fault<'o>> {
    const STANDBYS: &str = "ksql.streams.num.standby.replicas";
    let wanted = process.number(STANDBYS).filter(|wanted| process.is_in_cluster() && *wanted >= process.replicas)?;
    let sentence =
        format!("`{STANDBYS}` needs {} servers, and ksqlDB has {}", wanted.saturating_add(1), process.replicas);
    Some(process.harms(
        "standby-replicas",
        STANDBYS,
        sentence,
        format!("write {}, or run more servers", process.replicas - 1),
    ))
}

/// `min.insync.replicas` counts only for producers that wait for all replicas.
pub fn acks<'o>(process: &Process<'o>, broker: &Process) -> Option<Fault<'o>> {
    let is_acks = |name: &&String| name.ends_with("producer.acks") || *name == "producer.override.acks";
    let name = process.properties.keys().filter(is_acks).find(|name| process.number(name) == Some(1))?;
    let needed = broker.number(super::replicas::MIN_ISR).filter(|needed| *needed > 1)?;
    let sentence =
        format!("with `{name}=1` the leader alone confirms a write, although the brokers ask for {needed} replicas");
    Some(process.harms("single-replica", name, sentence, "write `all`"))
}

/// Finds more workers than a group may have.
fn members<'o>(process: &Process<'o>, broker: &Process) -> Option<Fault<'o>> {
    let most = broker
        .number("group.max.size")
        .filter(|most| process.program == Program::Connect && *most < process.replicas)?;
    let sentence = format!("{} workers form a group, and `group.max.size` of the brokers is {most}", process.replicas);
    Some(process.harms("session-limit", "group.id", sentence, "raise it"))
}

/// Finds a worker with the group or the topic of Schema Registry.
fn foreign_group<'o>(process: &Process<'o>, platform: &Platform<'o>) -> Option<Fault<'o>> {
    let is_near = |one: &&Process| one.program == Program::SchemaRegistry && one.namespace() == process.namespace();
    let mut registries =
        platform.processes.iter().take(1000).filter(|_| process.program == Program::Connect).filter(is_near);
    registries.find_map(|other| {
        let group = other.get("schema.registry.group.id").unwrap_or("schema-registry");
        let topic = other.get("kafkastore.topic").unwrap_or("_schemas");
        let mut pairs = super::clients::TOPICS.into_iter().map(|name| (name, topic)).chain([("group.id", group)]);
        let (name, value) = pairs.find(|(name, value)| process.get(name) == Some(value))?;
        let sentence =
            format!("{} uses {} too, in a way that Connect does not understand", other.id.name, quoted(value));
        Some(process.harms("connect-group", name, sentence, "take a name of its own"))
    })
}
