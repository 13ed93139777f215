//! Variables that an image does not read.

use kube_verdict::pod::items;

use super::is_bitnami;
use crate::change::words::quoted;
use crate::dialect::{bitnami, cpgen, keys};
use crate::judge::{At, Fault, found, when};
use crate::platform::Platform;
use crate::platform::java::variable;
use crate::platform::process::{Process, Program, Vendor};
use crate::properties::of_variable;
use crate::property::{Server, Version, find};

const RULE: &str = "ignored-variable";

/// Variables that only the images of others read, and what does their work here.
const FOREIGN: [(&str, &str); 17] = [
    ("KAFKA_CREATE_TOPICS", "create the topics with `kafka-topics` when the broker runs"),
    ("BROKER_ID_COMMAND", "set `KAFKA_BROKER_ID` in a start script"),
    ("HOSTNAME_COMMAND", "set `KAFKA_ADVERTISED_LISTENERS` in a start script"),
    ("RACK_COMMAND", "set `KAFKA_BROKER_RACK` in a start script"),
    ("KAFKA_KRAFT_CLUSTER_ID", "set `CLUSTER_ID`"),
    ("KAFKA_CLIENT_USERS", "write the users into the `sasl.jaas.config` of the listener"),
    ("KAFKA_INTER_BROKER_USER", "write the user into the `sasl.jaas.config` of the listener"),
    ("KAFKA_CERTIFICATE_PASSWORD", "set `KAFKA_SSL_KEYSTORE_PASSWORD`"),
    ("KAFKA_TLS_CLIENT_AUTH", "set `KAFKA_SSL_CLIENT_AUTH`"),
    ("KAFKA_HEAP_SIZE", "set `KAFKA_HEAP_OPTS`"),
    ("ZOO_MY_ID", "set `ZOOKEEPER_SERVER_ID`"),
    ("ZOO_SERVER_ID", "set `ZOOKEEPER_SERVER_ID`"),
    ("ZOO_SERVERS", "set `ZOOKEEPER_SERVERS`"),
    ("ZOO_4LW_COMMANDS_WHITELIST", "add `-Dzookeeper.4lw.commands.whitelist` to `KAFKA_OPTS`"),
    ("ZOO_AUTOPURGE_PURGEINTERVAL", "set `ZOOKEEPER_AUTOPURGE_PURGE_INTERVAL`"),
    ("KAFKA_CONNECT_PLUGINS_DIR", "set `CONNECT_PLUGIN_PATH`"),
    ("ENABLE_DEBEZIUM_SCRIPTING", "install the plugin for scripts"),
];

pub fn faults<'o>(process: &Process<'o>, _: &Platform<'o>) -> Vec<Fault<'o>> {
    // In values, `image-settings` names the variables that stand for properties.
    let mut faults = found([when(process.is_container() && !cpgen::is_rendered(process), || other_prefix(process))]);
    if process.has_known_image() {
        let misnamed =
            if process.program == Program::ZooKeeper { of_zookeeper(process) } else { short_prefix(process) };
        faults.extend(found([heap(process), options(process), misnamed, foreign(process)]));
    }
    faults
}

fn ignored<'o>(process: &Process<'o>, name: &str, fix: String) -> Fault<'o> {
    process.warns(RULE, At::Variable(name.to_owned()), format!("{} has no effect in this image", quoted(name)), fix)
}

/// Finds options of Java in a variable that the start script does not pass on.
fn options<'o>(process: &Process<'o>) -> Option<Fault<'o>> {
    const OTHERS: [&str; 8] = ["JAVA", "JVM", "KAFKA", "KAFKA_JVM", "KAFKA_JAVA", "CONNECT", "KAFKA_REST", "ZOOKEEPER"];
    let is_known = process.runs_image() || cpgen::is_rendered(process);
    let is_option = |value: &str| value.contains("-X") || value.contains("-javaagent:");
    let set = process
        .variables
        .iter()
        .filter(|(_, value)| is_known && process.program != Program::ControlCenter && is_option(value));
    set.into_iter().find_map(|(name, value)| {
        let ends = ["JVM_PERFORMANCE_OPTS", "JMX_OPTS", "OPTS"].into_iter();
        let end = ends.into_iter().find(|end| OTHERS.iter().any(|start| *name == format!("{start}_{end}")))?;
        let right = variable(process.program, if value.contains("-Xmx") { "HEAP_OPTS" } else { end });
        let is_used = process.variables.values().any(|other| other != value && other.contains(value.as_str()));
        let setting = if value.contains("-Xmx") { "heap" } else { "jvmOptions" };
        let own_key = |_: &str| format!("set `{}` in its place", keys::key(process, setting));
        let fix = if process.variables.contains_key(&right) {
            format!("add its options to `{right}`")
        } else {
            format!("call it `{right}`")
        };
        (*name != variable(process.program, end) && !is_used)
            .then(|| ignored(process, name, cpgen::fix(process, &fix, own_key)))
    })
}

/// Finds properties whose variables lack a part of their prefix: `KSQL_SERVICE_ID` for `KSQL_KSQL_SERVICE_ID`.
fn short_prefix<'o>(process: &Process<'o>) -> Option<Fault<'o>> {
    let (server, inner): (_, &[&str]) = match process.program {
        Program::Kafka => (Server::Broker, &[]),
        Program::Connect => (Server::Connect, &[]),
        Program::SchemaRegistry => (Server::SchemaRegistry, &["SCHEMA_REGISTRY_", "KAFKASTORE_"]),
        Program::RestProxy => (Server::RestProxy, &["CLIENT_"]),
        Program::Ksql => (Server::Ksql, &["KSQL_", "KSQL_STREAMS_"]),
        _ => return None,
    };
    let (own, version) = (process.program.prefix(), process.version().unwrap_or(Version::NEWEST));
    let is_property = |rest: &str| find(server, version, &of_variable(rest)).is_some();
    // Other variables and scripts may use it.
    let is_used = |name: &str| {
        items(process.container, "env")
            .take(200)
            .any(|one| one["value"].as_str().is_some_and(|text| text.contains(name)))
    };
    let all = process.variables.keys().filter(|_| process.knows_variables && process.runs_image());
    all.take(500).find_map(|name| {
        let right = match name.strip_prefix(own) {
            Some(rest)
                if inner.is_empty()
                    || is_property(rest)
                    || crate::platform::start::is_for_start(&of_variable(rest)) =>
            {
                return None;
            }
            Some(rest) => inner.iter().map(|inner| format!("{inner}{rest}")).find(|name| is_property(name))?,
            None => name.strip_prefix("KAFKA_").unwrap_or(name).to_uppercase().replace('.', "_"),
        };
        // Short names such as `PORT` can mean anything.
        let is_meant = right.contains('_') && !right.starts_with("CONFLUENT_") && is_property(&right);
        let right = format!("{own}{right}");
        let is_lost = is_meant && !process.variables.contains_key(&right) && !is_used(name);
        is_lost.then(|| ignored(process, name, format!("call it `{right}`")))
    })
}

/// Confluent's image of ZooKeeper passes on a fixed list of settings.
fn of_zookeeper<'o>(process: &Process<'o>) -> Option<Fault<'o>> {
    // The beginnings of the names, without prefix. Another rule reports the list of commands.
    const READ: &str = "4LW_ ADMIN_ AUTH_PROVIDER_ AUTOPURGE_PURGE_INTERVAL AUTOPURGE_SNAP_RETAIN_COUNT CLIENT_ CNX_TIMEOUT \
        ELECTION_ALG FORCE_SYNC FSYNC_WARNING_THRESHOLDMS GLOBAL_OUTSTANDING_LIMIT GROUPS INIT_LIMIT JUTE_MAX_BUFFER LEADER_SERVES \
        LOG4J_ MAX_CLIENT_CNXNS MAX_SESSION_TIMEOUT MIN_SESSION_TIMEOUT PRE_ALLOC_SIZE QUORUM_LISTEN_ON_ALL_IPS SECURE_CLIENT_PORT \
        SERVERS SERVER_CNXN_ SERVER_ID SKIP_ACL SNAP_COUNT SSL_ SYNC_ENABLED SYNC_LIMIT TICK_TIME TOOLS_ TRACE_FILE WEIGHTS X509_ \
        SASL_ENABLED HEAP_OPTS OPTS";
    let is_lost = |name: &&String| {
        name.strip_prefix(process.program.prefix())
            .is_some_and(|rest| !READ.split(' ').any(|known| rest.starts_with(known)))
    };
    let name = process
        .variables
        .keys()
        .find(is_lost)
        .filter(|_| process.vendor == Vendor::Confluent && process.knows_variables)?;
    let near = kube_verdict::source::nearest(&name[process.program.prefix().len()..], READ.split(' '));
    let fix = near.map_or("remove it, or set it as `-Dzookeeper.NAME=VALUE` in `KAFKA_OPTS`".to_owned(), |near| {
        format!("call it `ZOOKEEPER_{near}`")
    });
    Some(ignored(process, name, fix))
}

/// Bitnami's images turn `KAFKA_CFG_` into properties, and all others `KAFKA_`.
fn other_prefix<'o>(process: &Process<'o>) -> Option<Fault<'o>> {
    const OTHER: &str = "CFG_";
    let is_bitnami = is_bitnami(process);
    if process.program != Program::Kafka || !is_bitnami && process.vendor == Vendor::Other {
        return None;
    }
    let mut wrong = process.variables.keys().filter_map(|name| {
        let rest = name.strip_prefix("KAFKA_")?;
        let bare = rest.strip_prefix(OTHER);
        let right = if is_bitnami { format!("KAFKA_{OTHER}{rest}") } else { format!("KAFKA_{}", bare?) };
        let is_read =
            if is_bitnami { bitnami::property(name).is_some() || name == bitnami::LOG_FOLDER } else { bare.is_none() };
        let is_wrong = !is_read && !process.variables.contains_key(&right);
        let property = of_variable(bare.unwrap_or(rest));
        let is_known =
            || [Server::Broker, Server::ZookeeperBroker].iter().any(|one| find(*one, LAST, &property).is_some());
        (is_wrong && is_known()).then_some((name, right))
    });
    const LAST: Version = Version { major: 3, minor: 9 };
    let (name, right) = wrong.next()?;
    let others = if wrong.next().is_some() { ", and rename the other variables for properties likewise" } else { "" };
    let sentence = format!("`{name}` has no effect in this image");
    Some(process.warns("variable-prefix", At::Variable(name.clone()), sentence, format!("call it `{right}`{others}")))
}

fn heap<'o>(process: &Process<'o>) -> Option<Fault<'o>> {
    let right = variable(process.program, "HEAP_OPTS");
    // Another start script may pass it on, and that of Control Center is not public.
    let is_known = process.vendor == Vendor::Confluent && process.program != Program::ControlCenter;
    let is_usual = process.runs_image() || cpgen::is_rendered(process) && process.program != Program::Client;
    let is_wrong = is_known && is_usual && !process.variables.contains_key(&right);
    let mut names = process.variables.keys().filter(|name| *name != cpgen::HEAP_OPTIONS);
    let wrong = names.find(|name| is_wrong && name.ends_with("_HEAP_OPTS"))?;
    let sentence = format!("`{wrong}` has no effect in this image");
    Some(process.warns("heap-variable", At::Variable(wrong.clone()), sentence, format!("call it `{right}`")))
}

fn foreign<'o>(process: &Process<'o>) -> Option<Fault<'o>> {
    let is_set = |name: &str| process.variables.get(name).is_some_and(|value| !value.is_empty());
    let is_replaced = |fix: &str| fix.strip_prefix("set `").and_then(|rest| rest.strip_suffix('`')).is_some_and(is_set);
    let is_usual = process.knows_variables || cpgen::is_rendered(process);
    let (name, fix) = FOREIGN.into_iter().find(|(name, fix)| is_usual && is_set(name) && !is_replaced(fix))?;
    let sentence = format!("`{name}` has no effect: it belongs to the image of another maker");
    let fix = cpgen::fix(process, fix, |section| format!("remove it: `cpgen explain {section}` lists the settings"));
    Some(process.warns("ignored-variable", At::Variable(name.to_owned()), sentence, fix))
}
