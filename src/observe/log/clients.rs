//! What the log of a broker says about clients. They choose parts of these lines, so each field is only text.

use std::net::IpAddr;

use super::Log;
use super::entry::{Entry, entries};

#[derive(Clone, Debug)]
pub struct ClientEvent {
    pub address: Option<IpAddr>,
    /// The port of the listener.
    pub port: Option<u64>,
    pub time: Option<i64>,
    pub refusal: LoggedRefusal,
}

#[derive(Clone, Debug, PartialEq)]
pub enum LoggedRefusal {
    /// `resource` is `Topic`, `Group` and so on.
    Denial {
        principal: String,
        operation: String,
        resource: String,
        name: String,
    },
    /// It may have a name or a password that a stranger has typed, so it is never shown.
    Login(String),
    /// The broker has closed a connection without an answer. The same holds for this text.
    Connection(String),
    Append {
        topic: String,
        exception: String,
    },
}

/// Returns the events from `since` on.
pub fn events(log: &Log, since: i64) -> Vec<ClientEvent> {
    let event = |entry: &Entry| {
        let refusal = denial(&entry.message).or_else(|| append(entry)).or_else(|| connection(entry))?;
        let (port, address) = channel(&entry.message).unzip();
        Some(ClientEvent { address: host(&entry.message).or(address), port, time: entry.time, refusal })
    };
    let is_recent = |entry: &&Entry| !entry.level.is_empty() && entry.time.is_none_or(|time| time >= since);
    entries(log).iter().filter(is_recent).filter_map(event).collect()
}

/// Reads the line of either authorizer.
fn denial(message: &str) -> Option<LoggedRefusal> {
    let (principal, rest) = message.strip_prefix("Principal = ")?.split_once(" is Denied ")?;
    let operation = rest.split_once(" = ")?.1.split(' ').next()?;
    let resource = rest.split_once(" on resource = ")?.1;
    let (resource, name) =
        resource.rsplit_once(" for request = ").map_or(resource, |(start, _)| start).split_once(":LITERAL:")?;
    // KRaft's authorizer writes `DESCRIBE_CONFIGS`, and the values have `DescribeConfigs`.
    let word = |word: &str| match word.split_at_checked(1) {
        Some((first, rest)) if word == word.to_uppercase() => first.to_owned() + &rest.to_lowercase(),
        _ => word.to_owned(),
    };
    Some(LoggedRefusal::Denial {
        principal: principal.to_owned(),
        operation: operation.split('_').map(word).collect(),
        resource: resource.to_owned(),
        name: name.to_owned(),
    })
}

/// Since Kafka 4.1, the id of the topic comes before its name.
fn append(entry: &Entry) -> Option<LoggedRefusal> {
    let partition = entry.message.split_once("Error processing append operation on partition ")?.1;
    let topic = partition.rsplit(':').next()?.rsplit_once('-')?.0;
    Some(LoggedRefusal::Append { topic: topic.to_owned(), exception: entry.exceptions.first()?.clone() })
}

fn connection(entry: &Entry) -> Option<LoggedRefusal> {
    // The broker's own clients, such as its fetchers, log the same words behind another prefix.
    let message = match entry.message.strip_prefix("[SocketServer") {
        Some(rest) => rest.split_once("] ")?.1,
        None => &entry.message,
    };
    let begins = |starts: &[&str]| starts.iter().any(|start| message.starts_with(start));
    if begins(&["Failed authentication with", "Failed re-authentication with"]) {
        return Some(LoggedRefusal::Login(message.to_owned()));
    }
    begins(&["Unexpected error from", "Closing socket for", "Rejected connection from"])
        .then(|| LoggedRefusal::Connection(format!("{message} {}", entry.exceptions.join(" "))))
}

fn address(text: &str) -> Option<IpAddr> {
    text.trim_matches(['[', ']', ',', ';']).split('%').next()?.parse().ok()
}

/// Finds `host = ADDRESS`, or `[NAME]/ADDRESS`.
fn host(message: &str) -> Option<IpAddr> {
    match message.split_once(" from host = ") {
        Some((_, rest)) => address(rest.split(' ').next()?),
        None => message.split(' ').find_map(|word| address(word.split_once('/')?.1)),
    }
}

/// Returns the local port and the remote address in `LOCAL:PORT-REMOTE:PORT-NUMBER`.
fn channel(message: &str) -> Option<(u64, IpAddr)> {
    message.split([' ', '=']).find_map(|word| {
        let mut ends = word.split('-').map(|end| end.rsplit_once(':'));
        Some((ends.next()??.1.parse().ok()?, address(ends.next()??.0)?))
    })
}
