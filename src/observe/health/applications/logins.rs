//! Clients that do not get as far as a request: their login, their TLS handshake or their protocol fails.

use std::collections::{BTreeMap, BTreeSet};

use kube_verdict::source::counted;

use super::{MOST_WARNINGS_OF_KIND, Scene, of_metrics};
use crate::observe::declarations::DeclaredUser;
use crate::observe::health::{Kind, Problem, listed};
use crate::observe::log::clients::{ClientEvent, LoggedRefusal};
use crate::observe::traffic::Occurrences;
use crate::observe::{Observation, pod};

/// One closed connection may be a scanner, or a client that was killed.
const FEWEST_CLOSED: usize = 2;

/// The step that fails.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum LoginStep {
    ConnectionLimit,
    UnwantedTls,
    Handshake,
    NoSasl,
    Mechanism,
    Password,
    Token,
    RequestSize,
    Version,
    Unknown,
}

impl LoginStep {
    fn of(logged: &str) -> LoginStep {
        let says = |words: &[&str]| words.iter().any(|word| logged.contains(word));
        // The broker takes the first four bytes for the size of a request.
        let size =
            logged.split_once("size = ").and_then(|(_, rest)| rest.split([' ', ')']).next()?.parse::<u32>().ok());
        match size.map(u32::to_be_bytes) {
            Some([0x16, 3, ..]) => LoginStep::UnwantedTls,
            Some(_) => LoginStep::RequestSize,
            None if says(&["configured maximum"]) => LoginStep::ConnectionLimit,
            None if says(&["SSL handshake"]) => LoginStep::Handshake,
            None if says(&["Unexpected Kafka request"]) => LoginStep::NoSasl,
            None if says(&["Unsupported SASL mechanism"]) => LoginStep::Mechanism,
            None if says(&["invalid_token", "insufficient_scope", "OAUTHBEARER"]) => LoginStep::Token,
            None if says(&["invalid credentials", "username or password"]) => LoginStep::Password,
            None if says(&["UnsupportedVersion", "is not enabled"]) => LoginStep::Version,
            None => LoginStep::Unknown,
        }
    }

    /// Returns the cause and the fix. `key` is that of the listener.
    fn words(self, key: &str) -> (&'static str, String) {
        let take = |what: &str| format!("Take {what} from `cpgen show client`, which follows `{key}`.");
        match self {
            LoginStep::ConnectionLimit => (
                "one address has as many connections as the broker allows",
                "Let the application reuse its clients, or raise `max.connections.per.ip` in `kafka.config`.".into(),
            ),
            LoginStep::UnwantedTls => {
                ("a client speaks TLS, and the listener does not", take("the port and `security.protocol`"))
            }
            LoginStep::Handshake => (
                "the TLS handshake fails: the client speaks no TLS, distrusts the broker's CA or name, or has no accepted certificate",
                take("the address, `security.protocol` and the Secrets with the certificates"),
            ),
            LoginStep::NoSasl => (
                "a client sends requests without the SASL login that the listener needs",
                take("`security.protocol` and the login"),
            ),
            LoginStep::Mechanism => {
                ("a client asks for a SASL mechanism that the listener does not offer", take("`sasl.mechanism`"))
            }
            LoginStep::Password => {
                ("the user name or the password is wrong", "Give the client the current password of its user.".into())
            }
            LoginStep::Token => {
                ("the OAuth token is refused", format!("Compare its issuer, audience and expiry with `{key}`."))
            }
            LoginStep::RequestSize => (
                "a request is too large, or is of another protocol, such as HTTP",
                "Check the port in the client. `socket.request.max.bytes` in `kafka.config` limits a request.".into(),
            ),
            LoginStep::Version => (
                "a client uses a version of the protocol that these brokers do not support",
                "Upgrade the library of the client.".into(),
            ),
            LoginStep::Unknown => {
                ("the logs that were read name no known reason", take("the whole configuration of the client"))
            }
        }
    }
}

pub(super) fn warnings(scene: &Scene) -> Vec<Problem> {
    let observation = scene.observation;
    let failures = Occurrences::of(observation.windows("FailedLogins"));
    let name = |listener: &str| listener.to_lowercase().replace('_', "-");
    let failing = Vec::from_iter(BTreeSet::from_iter(
        observation.windows("FailedLogins").map(|window| name(window.label("listener"))),
    ));
    let ports = BTreeMap::from_iter(observation.brokers().flat_map(pod::client_ports).map(|(name, port)| (port, name)));
    let mut groups: BTreeMap<(Kind, LoginStep, Vec<String>), Vec<&ClientEvent>> = BTreeMap::new();
    for event in &observation.evidence.client_events {
        let listener = event.port.and_then(|port| ports.get(&port)).map(|name| vec![(*name).to_owned()]);
        let group = match &event.refusal {
            LoggedRefusal::Login(logged) if failures.is_some() => {
                (Kind::LoginFailed, LoginStep::of(logged), listener.unwrap_or(failing.clone()))
            }
            LoggedRefusal::Connection(logged) => {
                (Kind::ConnectionClosed, LoginStep::of(logged), listener.unwrap_or_default())
            }
            _ => continue,
        };
        groups.entry(group).or_default().extend((!scene.is_own(event)).then_some(event));
    }
    let unlogged = failures.filter(|_| scene.is_steady && groups.keys().all(|(kind, ..)| *kind != Kind::LoginFailed));
    let unlogged = unlogged.map(|Occurrences { count, age_seconds, .. }| {
        let warning = warning(Kind::LoginFailed, LoginStep::Unknown, &failing);
        let text = format!("{}, {} in the last minute", warning.text, counted(count, "time"));
        Problem { text, ..warning }.seen(of_metrics(age_seconds)).next(scene.log_command())
    });
    groups.retain(|(kind, step, _), events| match kind {
        Kind::LoginFailed => !events.is_empty(),
        _ => events.len() >= FEWEST_CLOSED && (*step != LoginStep::Unknown || scene.is_steady),
    });
    let logged = groups.iter().take(MOST_WARNINGS_OF_KIND).map(|((kind, step, listeners), events)| {
        let warning = warning(*kind, *step, listeners);
        scene.with_clients(
            if *step == LoginStep::Password { with_secrets(observation, warning, events) } else { warning },
            events,
        )
    });
    logged.chain(unlogged).collect()
}

fn warning(kind: Kind, step: LoginStep, listeners: &[String]) -> Problem {
    let (cause, fix) = step.words(&if let [only] = listeners {
        format!("kafka.listeners.{only}")
    } else {
        "kafka.listeners".to_owned()
    });
    let subject = if listeners.is_empty() { "clients".to_owned() } else { format!("listener {}", listed(listeners)) };
    let text = if kind == Kind::LoginFailed { "logins fail" } else { "brokers close connections without an answer" };
    let warning = Problem::new(kind, &subject, text).fix(&fix);
    if step == LoginStep::Unknown { warning.unexplained(cause) } else { warning.cause(cause) }
}

/// Names the Secrets of the declared users that the log names, or else those of all. Apache Kafka logs no name.
fn with_secrets(observation: &Observation, warning: Problem, events: &[&ClientEvent]) -> Problem {
    let logged_names = BTreeSet::from_iter(events.iter().filter_map(|event| match &event.refusal {
        LoggedRefusal::Login(logged) => logged.split_once("username=")?.1.split([' ', ',', ';', ')']).next(),
        _ => None,
    }));
    let (named, others): (Vec<_>, Vec<_>) =
        observation.declarations.users.iter().partition(|(name, _)| logged_names.contains(name.as_str()));
    let place = |(name, user): &(&String, &DeclaredUser)| {
        let (secret, key) = user.password.as_ref().filter(|_| user.key.is_some())?;
        Some(format!("{name} in Secret {secret} (key {key})"))
    };
    match Vec::from_iter(if named.is_empty() { &others } else { &named }.iter().filter_map(place)).as_slice() {
        [] => warning.also("`users` or `sasl` of the listener must declare that user."),
        places if named.is_empty() => {
            warning.also(&format!("The log does not say who it is. `users` has {}.", listed(places)))
        }
        places => warning.also(&format!("That is {}.", listed(places))),
    }
}
