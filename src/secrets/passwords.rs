//! The keys with passwords that the values name.

use anyhow::{Result, anyhow};

use crate::model::part::sasl::Mechanism;
pub(crate) use crate::model::part::sasl::jaas_quoted as quoted;
use crate::model::resolved::is_subject;
use crate::model::security::{component_user, interfaces};
use crate::model::{Platform, Values};

/// Keys of one Secret that share passwords, each with a new content.
pub(super) struct Group {
    pub secret: String,
    pub keys: Vec<(String, String)>,
}

/// Returns 192 random bits, in characters that need no quoting anywhere.
fn password() -> Result<String> {
    let mut bytes = [0; 24];
    getrandom::fill(&mut bytes).map_err(|error| anyhow!("cannot get random numbers: {error}"))?;
    Ok(bytes.iter().map(|byte| format!("{byte:02x}")).collect())
}

/// Returns the JAAS line of a client.
pub(crate) fn login(mechanism: Mechanism, user: &str, password: &str) -> String {
    format!("{} required username={} password={};", mechanism.login_module(), quoted(user), quoted(password))
}

pub(super) fn groups(values: &Values, platform: &Platform) -> Result<Vec<Group>> {
    let mut all = Vec::new();
    let mut add = |secret: &str, keys: Vec<(&str, String)>| {
        let keys = keys.into_iter().map(|(key, text)| (key.to_owned(), text)).collect();
        all.push(Group { secret: secret.to_owned(), keys });
    };
    for (_, at) in values.all_users().filter_map(|(.., user)| user.scram()) {
        add(&at.secret, vec![(&at.key, password()?)]);
    }
    for (secret, users, clients) in interfaces(values).into_iter().filter_map(|interface| interface.users) {
        let own = password()?;
        let mut keys = vec![(users, format!("admin: {}\nplatform: {own}\n", password()?))];
        keys.extend(clients.map(|key| (key, format!("platform:{own}"))));
        add(secret, keys);
    }
    let (kafka, kraft) = (&values.kafka, &values.kraft);
    let of_brokers = kafka.listeners.iter().map(|(name, listener)| (listener, *name == kafka.inter_broker_listener));
    let mut listeners: Vec<_> = of_brokers.chain(kraft.listeners.values().map(|listener| (listener, true))).collect();
    // Listeners may share a key, and then it needs the user of the nodes.
    listeners.sort_by_key(|(_, is_dialled)| !is_dialled);
    let super_users = kafka.authorization.iter().flat_map(|authorization| &authorization.super_users);
    let node = super_users.map(String::as_str).find(|user| !is_subject(user)).unwrap_or("broker");
    for (listener, is_dialled) in listeners.into_iter().filter(|_| kafka.enabled) {
        for (mechanism, logins) in listener.mechanisms().into_iter().filter(|(_, logins)| !logins.secret.is_empty()) {
            if mechanism == Mechanism::Plain {
                let (of_nodes, own) = (password()?, password()?);
                let mut users = format!("{} required", mechanism.login_module());
                if is_dialled {
                    users += &format!(" username={} password=\"{of_nodes}\" user_{node}=\"{of_nodes}\"", quoted(node));
                }
                users += &format!(" user_platform=\"{own}\";");
                add(
                    &logins.secret,
                    vec![(&logins.brokers, users), (&logins.clients, login(mechanism, "platform", &own))],
                );
            } else if listener.authentication.as_ref().is_some_and(|all| all.is_per_component(mechanism)) {
                let mounted = platform.instances.iter().flat_map(|instance| instance.secrets.values());
                for at in mounted.filter(|at| at.secret == logins.secret) {
                    add(&at.secret, vec![(&at.key, login(mechanism, &component_user(values, &at.key), &password()?))]);
                }
            }
        }
    }
    Ok(all)
}
