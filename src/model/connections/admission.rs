//! Whom a listener of the brokers takes, and by which login.

use crate::model::component::kafka::Kafka;
use crate::model::part::listener::Listener;
use crate::model::part::sasl::Mechanism;
use crate::model::part::tls::ClientAuth;
use crate::model::resolved::{ANONYMOUS, is_subject};

pub(crate) const CLIENT_AUTH: &str = "ssl.client.auth";

/// What tells brokers who a client is.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum Login {
    Anonymous,
    Certificate,
    /// SCRAM with the password that the values name.
    Scram(Mechanism),
    /// A password that the values do not name: in the Secret of PLAIN, or stored in Kafka by somebody else.
    OtherPassword(Mechanism),
    Token,
}

/// A listener as brokers run it, with what `kafka.config` changes.
#[derive(Clone, Copy)]
pub(crate) struct BrokerListener<'v> {
    pub name: &'v str,
    pub settings: &'v Listener,
    pub client_auth: ClientAuth,
    /// True if a property sets `client_auth` for this listener.
    pub has_own_client_auth: bool,
    /// False if it is only for brokers and Jobs.
    pub is_for_applications: bool,
    kafka: &'v Kafka,
}

/// Returns the listeners of the platform's own brokers.
pub(crate) fn listeners(kafka: &Kafka) -> impl Iterator<Item = BrokerListener<'_>> + Clone {
    kafka.listeners.iter().filter(|_| kafka.enabled).map(|(name, settings)| BrokerListener::of(kafka, name, settings))
}

/// True if brokers may turn the subject of a certificate into any name.
pub(crate) fn maps_principals(kafka: &Kafka) -> bool {
    let mut properties = kafka.config.keys().chain(kafka.config_from_secrets.keys());
    properties.any(|name| name.ends_with("principal.mapping.rules") || name.ends_with("principal.builder.class"))
}

impl<'v> BrokerListener<'v> {
    pub fn of(kafka: &'v Kafka, name: &'v str, settings: &'v Listener) -> BrokerListener<'v> {
        // cpgen sets this property for each listener with TLS, so the general one counts nowhere.
        let own =
            kafka.config.get(&format!("listener.name.{name}.{CLIENT_AUTH}")).map(|value| value.trim().to_lowercase());
        let client_auth = match (&settings.tls, own.as_deref()) {
            (Some(tls), None) => tls.client_auth,
            (Some(_), Some("required")) => ClientAuth::Required,
            (Some(_), Some("requested")) => ClientAuth::Requested,
            _ => ClientAuth::None,
        };
        let is_for_applications = name != kafka.inter_broker_listener || name == kafka.client_listener;
        BrokerListener { name, settings, client_auth, has_own_client_auth: own.is_some(), is_for_applications, kafka }
    }

    pub fn needs_certificate(&self) -> bool {
        self.client_auth == ClientAuth::Required
    }

    /// True if a client can be somebody else than `ANONYMOUS`.
    pub fn knows_clients(&self) -> bool {
        self.settings.authentication.is_some() || self.client_auth != ClientAuth::None
    }

    /// Returns how a client becomes the principal `user` here. `scram` is the mechanism of its declared password.
    pub fn login(&self, user: &str, scram: Option<Mechanism>) -> Option<Login> {
        let listener = self.settings;
        match (scram, &listener.authentication) {
            (Some(mechanism), _) => listener.takes(mechanism).then_some(Login::Scram(mechanism)),
            (None, None) if user == ANONYMOUS => (!self.needs_certificate()).then_some(Login::Anonymous),
            (None, None) => (self.knows_clients() && (user.contains('=') || maps_principals(self.kafka)))
                .then_some(Login::Certificate),
            // With SASL, a certificate decides nothing about the principal.
            (None, Some(_)) if user == ANONYMOUS || is_subject(user) => None,
            (None, Some(_)) if listener.oauth().is_some() => Some(Login::Token),
            (None, Some(_)) => listener.mechanisms().first().map(|(mechanism, _)| Login::OtherPassword(*mechanism)),
        }
    }
}
