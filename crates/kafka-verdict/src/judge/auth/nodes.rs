//! How nodes authenticate to each other, and the rights that they need.

use super::jaas::ENDING;
use super::listeners;
use super::listeners::{MECHANISM, mechanisms, of_brokers};
use super::plain::{Refusal, property, refusal};
use crate::change::words::quoted;
use crate::judge::{Fault, found, is_unknown, when};
use crate::platform::Platform;
use crate::platform::listener::protocol;
use crate::platform::process::{Process, Program};

pub fn faults<'o>(process: &Process<'o>, platform: &Platform<'o>) -> Vec<Fault<'o>> {
    let mut faults = found([
        plain_between_brokers(process, platform),
        super_users(process),
        when(process.is_node(), || authorizer(process)),
    ]);
    if process.program == Program::Kafka && process.is_complete {
        let listeners = listeners::listeners(process);
        faults.extend(between_brokers(process, platform, &listeners));
        faults.extend(rights(process, &listeners));
        faults.extend(of_controllers(process, platform));
    }
    faults
}

/// Finds brokers that may not do what brokers do.
fn rights<'o>(process: &Process<'o>, listeners: &[(String, String)]) -> Option<Fault<'o>> {
    const USERS: &str = "super.users";
    process.get("authorizer.class.name")?;
    let users = process.get(USERS).filter(|users| !users.contains(['{', '$']))?;
    let name = of_brokers(process);
    let (listener, protocol) = listeners.iter().find(|(own, _)| own == name)?;
    let user = match protocol.as_str() {
        "PLAINTEXT" => "ANONYMOUS".to_owned(),
        protocol if protocol.starts_with("SASL") => {
            let mechanism = process.get(MECHANISM)?.to_lowercase();
            let login = format!("listener.name.{}.{mechanism}.{ENDING}", listener.to_lowercase());
            let (_, rest) = process.get(&login)?.split_once("username=")?;
            rest.trim_start_matches('"').split(['"', ' ', ';']).next()?.to_owned()
        }
        // The names in certificates are elsewhere.
        _ => return None,
    };
    let is_super = users.split(';').any(|one| one.trim().eq_ignore_ascii_case(&format!("User:{user}")));
    let is_open = process.get("allow.everyone.if.no.acl.found") == Some("true");
    (!is_super && !is_open && !user.is_empty() && !user.contains(['{', '$'])).then(|| {
        let sentence = format!("brokers authenticate as {}, which may not join the cluster", quoted(&user));
        process.harms("super-users", USERS, sentence, format!("add `;User:{user}`"))
    })
}

fn between_brokers<'o>(
    process: &Process<'o>,
    platform: &Platform<'o>,
    listeners: &[(String, String)],
) -> Option<Fault<'o>> {
    let name = of_brokers(process);
    let (listener, _) = listeners.iter().find(|(own, protocol)| own == name && protocol.starts_with("SASL"))?;
    let used = process.get(MECHANISM).unwrap_or("GSSAPI");
    let taken = mechanisms(process, listener);
    let is_wrong = !taken.iter().any(|one| one == used) && platform.brokers(process).is_none_or(|brokers| brokers > 1);
    is_wrong.then(|| {
        let sentence = format!(
            "brokers authenticate to each other with {}, which listener {} does not take",
            quoted(used),
            quoted(listener)
        );
        process.harms("broker-login", MECHANISM, sentence, format!("set `{MECHANISM}` to {}", taken.join(" or ")))
    })
}

fn super_users<'o>(process: &Process<'o>) -> Option<Fault<'o>> {
    const RULE: &str = "super-users";
    const USERS: &str = "super.users";
    const CLASS: &str = "authorizer.class.name";
    if process.program != Program::Kafka {
        return None;
    }
    let Some(users) = process.get(USERS) else {
        let is_open = process.get("allow.everyone.if.no.acl.found") == Some("true");
        let is_alone = process.get(CLASS).is_some_and(|class| class.ends_with("StandardAuthorizer"))
            && !is_open
            && process.is_complete;
        return is_alone.then(|| {
            let sentence = "nobody may do anything, not even the brokers themselves: they cannot join the cluster";
            process.harms(
                RULE,
                CLASS,
                sentence,
                format!("set `{USERS}` to the names with which nodes authenticate: `User:kafka`"),
            )
        });
    };
    if users.contains(['{', '$']) {
        return None;
    }
    // Distinguished names of certificates contain commas.
    if users.split(',').skip(1).any(|rest| rest.trim_start().starts_with("User:")) {
        let sentence = "`super.users` is one name with commas here, and not several users";
        let fix = format!("write {}", quoted(&users.replace(',', ";").replace("; ", ";")));
        return Some(process.harms(RULE, USERS, sentence, fix));
    }
    let user = users.split(';').map(str::trim).find(|user| !user.is_empty() && !user.contains(':'))?;
    let fix = format!("write {}", quoted(&format!("User:{user}")));
    Some(process.harms(RULE, USERS, "each of `super.users` begins with its type", fix))
}

/// Nodes log in to the controllers as they do to each other, with settings of their own.
fn of_controllers<'o>(process: &Process<'o>, platform: &Platform<'o>) -> Option<Fault<'o>> {
    const USED: &str = "sasl.mechanism.controller.protocol";
    const MAP: &str = "listener.security.protocol.map";
    let name = process.list("controller.listener.names").next()?;
    let own = protocol(process, name);
    let controller = std::iter::once(process)
        .chain(platform.cluster(process))
        .take(100)
        .find(|one| one.is_controller() && one.is_complete)?;
    let theirs = protocol(controller, name);
    // Without an entry, the protocol is PLAINTEXT.
    let is_plain = |protocol: &str| protocol == name || protocol == "PLAINTEXT";
    let is_shared = controller.list("controller.listener.names").any(|own| own == name) && process.quorum().is_some();
    if is_shared && own != theirs && !(is_plain(&own) && is_plain(&theirs)) {
        let sentence =
            format!("{} speaks {theirs} on listener {}, and this node {own}", controller.id.name, quoted(name));
        return Some(process.harms("broker-login", MAP, sentence, format!("write `{name}:{theirs}`")));
    }
    let (used, taken) = (process.get(USED).unwrap_or("GSSAPI"), mechanisms(controller, name));
    if is_shared
        && own.starts_with("SASL")
        && !is_unknown(used)
        && !taken.iter().any(|one| one.eq_ignore_ascii_case(used))
    {
        let sentence = format!(
            "nodes authenticate to the controllers with {}, which listener {} does not take",
            quoted(used),
            quoted(name)
        );
        return Some(process.harms("broker-login", USED, sentence, format!("set `{USED}` to {}", taken.join(" or "))));
    }
    let users = process.get("super.users").filter(|users| !is_unknown(users) && !users.contains("User:ANONYMOUS"))?;
    let is_closed = process.get("authorizer.class.name")?.ends_with("StandardAuthorizer")
        && !process.is_on("allow.everyone.if.no.acl.found");
    (is_closed && is_plain(&own) && process.is_controller() && process.get("principal.builder.class").is_none()).then(
        || {
            let sentence = format!("nodes are `ANONYMOUS` on listener {}, and may not join the cluster", quoted(name));
            process.harms(
                "super-users",
                "super.users",
                sentence,
                format!("give it authentication, or write {}", quoted(&format!("{users};User:ANONYMOUS"))),
            )
        },
    )
}

fn plain_between_brokers<'o>(process: &Process<'o>, platform: &Platform<'o>) -> Option<Fault<'o>> {
    process.get(MECHANISM).filter(|mechanism| *mechanism == "PLAIN" && process.is_broker())?;
    let listener = of_brokers(process);
    let name = property(listener);
    let login = process.get(&name).filter(|_| protocol(process, listener).starts_with("SASL"))?;
    // A single broker may leave its own user out.
    let is_cluster = platform.brokers(process).is_some_and(|brokers| brokers > 1);
    let refusal = refusal(login, process, listener).filter(|one| is_cluster || *one == Refusal::Password)?;
    let fix = "write `username` and `password` into the same JAAS line as `user_NAME=\"PASSWORD\"`";
    let mut fault = process.harms("broker-login", &name, refusal.sentence("the brokers", listener), fix);
    fault.mistake.is_secret = true;
    Some(fault)
}

/// Each of Kafka's two authorizers keeps its rights in one of the two stores.
fn authorizer<'o>(process: &Process<'o>) -> Option<Fault<'o>> {
    const CLASS: &str = "authorizer.class.name";
    const OF_KRAFT: &str = "org.apache.kafka.metadata.authorizer.StandardAuthorizer";
    const OF_ZOOKEEPER: &str = "kafka.security.authorizer.AclAuthorizer";
    let is_old = process.version().is_none_or(|version| version.major < 4);
    let (store, right) = match (process.get(CLASS)?, process.is_kraft(), process.get("zookeeper.connect").is_some()) {
        (OF_ZOOKEEPER, true, false) if is_old => ("ZooKeeper", OF_KRAFT),
        (OF_KRAFT, false, true) => ("KRaft", OF_ZOOKEEPER),
        _ => return None,
    };
    let sentence = format!("this authorizer needs {store}, which the cluster does not use");
    Some(process.harms("authorizer-mode", CLASS, sentence, format!("write `{right}`")))
}
