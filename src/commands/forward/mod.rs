//! `cpgen forward`.
//!
//! 1. List the pods of the platform, and derive the [`routes`] from them.
//! 2. Bind a local port for each new route, and tell each [`relay`] its current pod.
//! 3. Wait for a change of the pods, and repeat.
//!
//! cpgen holds the local ports itself, and starts `kubectl port-forward` when a client connects. So a port is never free
//! during a restart, when the forward of another platform could take it and get its clients. After the first round, a
//! failure is only a warning, and is tried again.

mod relay;
mod routes;

use std::collections::BTreeMap;
use std::fmt::Display;
use std::io::{self, Write};
use std::net::{IpAddr, Ipv6Addr, TcpListener};
use std::time::Duration;

use anyhow::{Context, Result, anyhow};
use kube_verdict::source::visible;

use super::Failure;
use super::input::wrong_flag;
use super::running::{target, unread};
use crate::apply::locate;
use crate::cli::Forward;
use crate::cluster::{self, Kubectl, Process, Query, Target};
use crate::host::{Host, System};
use crate::model::resolved::PLATFORM_LABEL;
use relay::Relay;
use routes::Entrance;

/// How often it looks for Ctrl-C, and the least time between two tries.
const TICK: Duration = Duration::from_millis(250);
/// The pods are listed this often even without a change, because a watch can hang when the network changes.
const REFRESH: Duration = Duration::from_secs(15);
const ADD_LISTENER: &str =
    "for Kafka, add `laptop: { port: 9095, expose: { portForward: {} } }` to kafka.listeners, and apply it";

pub fn run(args: &Forward) -> Result<(), Failure> {
    let addresses = args.further_addresses.clone();
    addresses.iter().try_for_each(check_address)?;
    let process = Process::pinned(target(&args.address.connection)).map_err(unread)?;
    let (target, host) = (process.target().clone(), System::new());
    let kubectl = cluster::connect(process, &host);
    let name = args.platform.as_deref().or(args.address.name.as_deref());
    let (namespace, platform) = locate(&*kubectl, args.address.namespace.as_deref(), name).map_err(unread)?;
    let pods = Query::new(Some(&namespace), &["pod"]).label(PLATFORM_LABEL, Some(&platform));
    let mut forwarder =
        Forwarder { kubectl, target, namespace, addresses, pods, relays: BTreeMap::new(), unprinted: String::new() };
    forwarder.refresh().map_err(Failure::Io)?;
    match forwarder.relays.keys().next() {
        Some(Entrance::Broker(_)) => {}
        Some(Entrance::Http(..)) => host.print(&format!("note: only HTTP servers are forwarded; {ADD_LISTENER}\n")),
        None => {
            let namespace = &forwarder.namespace;
            return Err(Failure::Io(anyhow!(
                "no pod of {platform} in namespace {namespace} has a port to forward; {ADD_LISTENER}"
            )));
        }
    }
    for ip in forwarder.addresses.iter().filter(|ip| !ip.is_loopback()) {
        let whom = if ip.is_unspecified() { "this machine".to_owned() } else { ip.to_string() };
        host.print(&format!("warning: whoever reaches {whom} can use these ports, and no NetworkPolicy applies\n"));
    }
    host.print("forwarding until Ctrl-C\n");
    let (mut refreshed, mut warning) = (host.now(), Warning::default());
    while !host.is_interrupted() {
        // The ports work without a reader of this.
        let _ = io::stdout().write_all(std::mem::take(&mut forwarder.unprinted).as_bytes());
        host.sleep(TICK);
        if forwarder.kubectl.has_changed(&forwarder.pods, TICK) || host.now() >= refreshed + REFRESH {
            match forwarder.refresh() {
                Err(error) if !host.is_interrupted() => warning.print(&error),
                _ => warning = Warning::default(),
            }
            refreshed = host.now();
        }
    }
    Ok(())
}

fn check_address(ip: &IpAddr) -> Result<(), Failure> {
    let wrong = |sentence, fix: &str| wrong_flag("--address", sentence, fix.to_owned());
    if *ip == Ipv6Addr::UNSPECIFIED {
        return Err(wrong(
            format!("`{ip}` would take the ports of `localhost` too"),
            "name one IPv6 address, or `0.0.0.0`",
        ));
    }
    let bound = TcpListener::bind((*ip, 0)).map(drop);
    bound.map_err(|error| wrong(format!("cannot listen on {ip}: {error}"), "name an address of this machine"))
}

struct Forwarder {
    kubectl: Box<dyn Kubectl>,
    target: Target,
    namespace: String,
    /// Where it listens beside loopback.
    addresses: Vec<IpAddr>,
    pods: Query,
    relays: BTreeMap<Entrance, Relay>,
    /// A line for each new port.
    unprinted: String,
}

impl Forwarder {
    fn refresh(&mut self) -> Result<()> {
        let mut routes = routes::of(self.kubectl.list(&self.pods)?.complete()?);
        for (entrance, relay) in &self.relays {
            relay.lead_to(routes.remove(entrance).and_then(|route| route.destination));
        }
        for (entrance, route) in routes {
            let listen = |port| Relay::listen(port, &self.addresses, &self.target, &self.namespace);
            let relay = match entrance {
                Entrance::Broker(port) => listen(port).map_err(|error| {
                    anyhow!("cannot listen on localhost:{port}: {error}; end the program that has it, or change `portForward.first`")
                })?,
                Entrance::Http(_, port) => listen(port).or_else(|_| listen(0)).context("cannot listen on localhost")?,
            };
            relay.lead_to(route.destination);
            self.unprinted.push_str(&format!("localhost:{:<5}  {}\n", relay.local_port, visible(route.title)));
            self.relays.insert(entrance, relay);
        }
        Ok(())
    }
}

/// The last warning, so that a lasting failure is printed once.
#[derive(Default)]
struct Warning(String);

impl Warning {
    fn print(&mut self, error: &dyn Display) {
        let line = format!("warning: {}\n", visible(format_args!("{error:#}")));
        if line != self.0 {
            let _ = io::stderr().write_all(line.as_bytes());
            self.0 = line;
        }
    }
}
