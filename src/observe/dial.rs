//! What pods have found when they tried to reach themselves and each other: name lookup, connection and answer.

use std::collections::{BTreeMap, BTreeSet};
use std::net::{IpAddr, Ipv4Addr, Ipv6Addr};

use serde_json::Value;

use super::pod;

#[derive(Clone, Debug, Default)]
pub struct Dials {
    /// By the pod that has tried, and then by its target.
    attempts: BTreeMap<String, BTreeMap<String, Attempt>>,
    /// By pod and port. They are read only after a failure.
    sockets: BTreeMap<String, BTreeMap<u64, Sockets>>,
}

#[derive(Clone, Debug, Default)]
pub struct Attempt {
    /// `None` if no name has been looked up. The error is the resolver's.
    pub lookup: Option<Result<(), String>>,
    pub ports: BTreeMap<u64, Result<(), Failure>>,
    /// The ports over which the dialling node replicates, or reaches its quorum.
    pub needed: BTreeSet<u64>,
    /// True if a request has got an answer. A port whose protocol is unknown gets only a connection, which the kernel accepts.
    has_answer: bool,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Failure {
    /// With the kernel's error.
    Refused(String),
    NoConnection,
    Closed,
    NoAnswer,
    /// Only small requests get an answer.
    DropsLargePackets,
}

/// The sockets of one local port.
#[derive(Clone, Debug, Default)]
pub struct Sockets {
    /// The connections that the server has not accepted. `None` if nothing listens.
    pub waiting: Option<u64>,
    /// The number of connections, by remote address.
    pub open: BTreeMap<IpAddr, u64>,
}

impl Attempt {
    pub fn has_succeeded(&self) -> bool {
        self.ports.values().any(Result::is_ok)
    }
}

impl Failure {
    /// Names the step that fails.
    pub fn describe(&self, target: &str) -> String {
        match self {
            Failure::Refused(error) => format!("the connection to {target} fails: {error}"),
            Failure::NoConnection => format!("the connection to {target} times out"),
            Failure::Closed => format!("the connection to {target} opens, and is closed without an answer"),
            Failure::NoAnswer => format!("the connection to {target} opens, but no answer comes"),
            Failure::DropsLargePackets => {
                format!("a small request to {target} gets an answer, but one of 10 KB does not")
            }
        }
    }
}

impl Dials {
    pub fn has_dialled(&self, from: &Value) -> bool {
        self.get(from, from).is_some()
    }

    pub fn get(&self, from: &Value, to: &Value) -> Option<&Attempt> {
        self.attempts.get(pod::name(from))?.get(pod::name(to))
    }

    /// True if some pod has got no answer from a port of this one.
    pub fn has_failed_to_reach(&self, to: &Value) -> bool {
        let attempts = self.attempts.values().filter_map(|targets| targets.get(pod::name(to)));
        attempts.flat_map(|attempt| attempt.ports.values()).any(Result::is_err)
    }

    /// True if some pod has got an answer from a port of this one.
    pub fn has_reached(&self, to: &Value) -> bool {
        self.attempts.values().filter_map(|targets| targets.get(pod::name(to))).any(|attempt| attempt.has_answer)
    }

    pub fn sockets(&self, pod: &Value, port: u64) -> Option<Sockets> {
        Some(self.sockets.get(pod::name(pod))?.get(&port).cloned().unwrap_or_default())
    }

    /// Reads the output of `dial` in dial.sh. It replaces the results of an earlier try.
    pub fn add(&mut self, from: &str, to: &str, output: &str) {
        let attempt = self.attempts.entry(from.to_owned()).or_default().entry(to.to_owned()).or_default();
        for line in output.lines() {
            let (port, result) = match Vec::from_iter(line.split(' '))[..] {
                ["lookup", code, ref error @ ..] => {
                    let error = if code == "124" { "DNS does not answer".to_owned() } else { error.join(" ") };
                    attempt.lookup = Some(if code == "0" { Ok(()) } else { Err(error) });
                    continue;
                }
                ["needed", port] => {
                    attempt.needed.extend(port.parse::<u64>());
                    continue;
                }
                [port, "0", step, ..] => {
                    attempt.has_answer |= step == "answer";
                    (port, Ok(()))
                }
                [port, "124", "answer"] => (port, Err(Failure::NoAnswer)),
                [port, _, "size"] => (port, Err(Failure::DropsLargePackets)),
                [port, _, "answer"] => (port, Err(Failure::Closed)),
                [port, "124", "connection", ..] => (port, Err(Failure::NoConnection)),
                [port, "1", "connection", ref error @ ..] => (port, Err(Failure::Refused(error.join(" ")))),
                _ => continue,
            };
            attempt.ports.extend(port.parse().ok().map(|port| (port, result)));
        }
    }

    /// Reads the output of `sockets` in dial.sh.
    pub fn add_sockets(&mut self, pod: &str, output: &str) {
        const ESTABLISHED: &str = "01";
        const LISTEN: &str = "0A";
        let number = |digits: &str| u64::from_str_radix(digits, 16).ok();
        let mut ports: BTreeMap<u64, Sockets> = BTreeMap::new();
        for line in output.lines() {
            let [port, remote, _, state, _, queue] = Vec::from_iter(line.split([' ', ':']))[..] else { continue };
            let Some((port, remote)) = number(port).zip(address(remote)) else { continue };
            match state {
                LISTEN => ports.entry(port).or_default().waiting = number(queue),
                ESTABLISHED => *ports.entry(port).or_default().open.entry(remote).or_default() += 1,
                _ => {}
            }
        }
        if !ports.is_empty() {
            self.sockets.insert(pod.to_owned(), ports);
        }
    }
}

/// The kernel writes each four bytes of an address as one little-endian number.
fn address(digits: &str) -> Option<IpAddr> {
    let word = |index: usize| u32::from_str_radix(digits.get(index * 8..index * 8 + 8)?, 16).ok().map(u32::swap_bytes);
    if digits.len() == 8 {
        return Some(Ipv4Addr::from(word(0)?).into());
    }
    let bits = (0..4).try_fold(0, |bits: u128, index| Some(bits << 32 | u128::from(word(index)?)))?;
    Some(Ipv6Addr::from(bits).to_canonical())
}
