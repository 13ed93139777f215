//! Logins with PLAIN that are written out, compared with the users that a listener knows.

use std::collections::BTreeMap;

use crate::change::words::quoted;
use crate::judge::is_unknown;
use crate::platform::process::Process;

/// Why a listener refuses a login.
#[derive(Clone, Copy, PartialEq)]
pub enum Refusal {
    User,
    Password,
}

impl Refusal {
    /// Says it without a part of the login.
    pub fn sentence(self, who: &str, listener: &str) -> String {
        match self {
            Refusal::User => format!("listener {} does not know the user of {who}", quoted(listener)),
            Refusal::Password => format!("listener {} has another password for the user of {who}", quoted(listener)),
        }
    }
}

/// The property with the users of a listener, and with the login of the broker itself.
pub fn property(listener: &str) -> String {
    format!("listener.name.{}.plain.sasl.jaas.config", listener.to_lowercase())
}

/// Returns the options of a login. `None` if it is not for PLAIN, or if a part is unknown or has spaces around `=`.
fn options(login: &str) -> Option<BTreeMap<&str, &str>> {
    if !login.contains("PlainLoginModule") || is_unknown(login) || login.contains(" =") || login.contains("= ") {
        return None;
    }
    let pairs = login.split_whitespace().filter_map(|word| word.split_once('='));
    Some(pairs.map(|(name, value)| (name, value.trim_matches(['"', '\'', ';', '\\']))).collect())
}

/// Says why a listener of a broker refuses a login, if it certainly does.
pub fn refusal(login: &str, broker: &Process, listener: &str) -> Option<Refusal> {
    // A handler has users of its own.
    if !broker.is_complete || broker.properties.keys().any(|name| name.contains("server.callback.handler")) {
        return None;
    }
    let (known, own) = (options(broker.get(&property(listener))?)?, options(login)?);
    let (user, password) = (own.get("username")?, own.get("password")?);
    let entry = format!("user_{user}");
    match known.get(entry.as_str()) {
        Some(right) => (right != password).then_some(Refusal::Password),
        None => Some(Refusal::User),
    }
}
