//! TLS and SASL of one listener, of brokers or of controllers.

use super::oauth;
use crate::model::part::listener::Listener;
use crate::model::part::sasl::{Logins, Mechanism};
use crate::model::part::secret::SecretKey;
use crate::model::part::tls::{ClientAuth, ListenerTls};
use crate::model::resolved::{Peers, Security, Tls, node_rule};

/// Returns the mechanism of the platform's components on a listener.
pub(crate) fn mechanism_of_components(listener: &Listener) -> Option<(Mechanism, Logins)> {
    listener.mechanisms().into_iter().min_by_key(|(_, logins)| logins.secret.is_empty())
}

/// Returns the TLS and SASL settings with which nodes dial a listener.
pub(crate) fn of_nodes(listener: &Listener) -> Security {
    let login = |(mechanism, logins): (Mechanism, Logins)| (mechanism, SecretKey::of(&logins.secret, &logins.brokers));
    Security {
        tls: listener.tls.as_ref().map(|tls| stores(tls, tls.trust_key(), &tls.secret)),
        sasl: listener.mechanisms().into_iter().next().map(login),
        ..Security::default()
    }
}

/// Returns the stores of a listener for one who has the certificate in `identity`.
pub(crate) fn stores(tls: &ListenerTls, ca: &str, identity: &str) -> Tls {
    Tls { reloads: tls.reload, password: tls.password.clone(), ..Tls::new(&tls.secret, ca, identity) }
}

/// Returns the property with the login of a listener.
pub(crate) fn jaas(name: &str, mechanism: Mechanism) -> String {
    format!("listener.name.{name}.{}.sasl.jaas.config", mechanism.name().to_lowercase())
}

/// Adds the properties of one listener. With `is_dialled`, nodes are its clients too.
pub(crate) fn listener_settings(name: &str, listener: &Listener, is_dialled: bool, all: &mut Peers) {
    let prefix = format!("listener.name.{name}.");
    if let Some(tls) = &listener.tls {
        // Nodes need the CA only where they check certificates. The class that reloads finds its files by the trust
        // store, so there the certificate stands in.
        let checks = tls.client_auth != ClientAuth::None || is_dialled;
        let unused = if tls.reload { "tls.crt" } else { "" };
        let stores = stores(tls, if checks { tls.trust_key() } else { unused }, &tls.secret);
        stores.properties(&prefix, &mut all.properties);
        all.secrets.extend(stores.secrets(&prefix));
        all.reloads |= stores.is_reloading();
        let auth = match tls.client_auth {
            ClientAuth::None => "none",
            ClientAuth::Requested => "requested",
            ClientAuth::Required => "required",
        };
        all.properties.set(&format!("{prefix}ssl.client.auth"), auth);
        if !tls.node_subject.is_empty() {
            all.properties.set(&format!("{prefix}ssl.principal.mapping.rules"), node_rule(&tls.node_subject));
        }
    }
    let mechanisms = listener.mechanisms();
    let names = mechanisms.iter().map(|(mechanism, _)| mechanism.name());
    let names: Vec<&str> = names.chain(listener.oauth().map(|_| oauth::MECHANISM)).collect();
    if !names.is_empty() {
        all.properties.set(&format!("{prefix}sasl.enabled.mechanisms"), names.join(","));
    }
    for (mechanism, logins) in mechanisms {
        if mechanism != Mechanism::Plain {
            // It lists no users, because Kafka stores them.
            all.properties.set(&jaas(name, mechanism), format!("{} required;", mechanism.login_module()));
        } else if !logins.secret.is_empty() {
            all.secrets.push((jaas(name, mechanism), SecretKey::of(&logins.secret, &logins.brokers)));
        }
    }
}
