//! Another port, TLS or authentication for a listener in use. Clients move to a listener with the new settings before the old
//! one changes. If that cannot stand beside the old one, a temporary listener takes its place meanwhile.

use std::collections::{BTreeMap, BTreeSet};

use kube_verdict::diff::Risk;
use kube_verdict::source::Findings;

use super::authorization;
use crate::change::risks::RiskName;
use crate::model::Values;
use crate::model::binding::bound_users;
use crate::model::part::listener::Listener;
use crate::model::part::sasl::{Logins, Mechanism};
use crate::model::task::Task;
use crate::plan::draft::{Draft, State};
use crate::plan::edit::below;
use crate::plan::step::Step;
use crate::plan::{Side, UNPLANNABLE};

const LISTENERS: [&str; 2] = ["kafka", "listeners"];
/// The distance between the node ports of two listeners that the plan keeps.
const NODE_PORTS: u32 = 100;

/// True for the properties that a listener may depend on.
pub(super) fn is_security(property: &str) -> bool {
    ["listener.name.", "ssl.", "sasl.", "principal."].iter().any(|start| property.starts_with(start))
}

/// True if the clients of `old` can use `new` as they are.
pub(in crate::plan) fn serves(old: &Listener, new: &Listener) -> bool {
    let logins = |one: &Listener| {
        let users = |(mechanism, logins): (Mechanism, Logins)| {
            (mechanism, (mechanism == Mechanism::Plain).then_some((logins.secret, logins.brokers)))
        };
        one.mechanisms().into_iter().map(users).collect::<Vec<_>>()
    };
    let issuer = |one: &Listener| one.oauth().map(|oauth| (oauth.issuer.clone(), oauth.audience.clone()));
    has_same_addresses(old, new)
        && old.protocol() == new.protocol()
        && old.exposed_protocol() == new.exposed_protocol()
        && logins(old).iter().all(|login| logins(new).contains(login))
        && (old.oauth().is_none() || issuer(old) == issuer(new))
        && (old.needs_certificate() || !new.needs_certificate())
}

fn has_same_addresses(old: &Listener, new: &Listener) -> bool {
    old.port == new.port
        && hosts(old) == hosts(new)
        && node_ports(old) == node_ports(new)
        && old.expose.first_port() == new.expose.first_port()
}

fn hosts(listener: &Listener) -> Option<(&str, u32)> {
    listener.expose.hosts(listener.port).map(|hosts| (hosts.host, hosts.port.0))
}

fn node_ports(listener: &Listener) -> Option<(u32, &str)> {
    listener.expose.node_port.as_ref().map(|ports| (ports.first.0, ports.advertise.host.as_str()))
}

/// True if two listeners cannot exist together.
fn clash(one: &Listener, other: &Listener) -> bool {
    let first = |listener: &Listener| listener.expose.first_port();
    one.port == other.port
        || first(one).is_some() && first(one) == first(other)
        || first(one) == first(other) && hosts(one).zip(hosts(other)).is_some_and(|(one, other)| one.0 == other.0)
}

/// True if only the login or the TLS of a listener with host names changes, and the platform itself does not use it.
fn only_cuts_off_outsiders(name: &str, draft: &Draft) -> bool {
    let sides = [&draft.now.values.kafka, &draft.target.values.kafka];
    let [Some(old), Some(new)] = sides.map(|kafka| kafka.listeners.get(name)) else { return false };
    let is_used = sides.iter().any(|kafka| kafka.inter_broker_listener == name || kafka.client_listener == name);
    hosts(new).is_some() && has_same_addresses(old, new) && !serves(old, new) && !is_used
}

/// True if a listener changes with the remaining values, where the risk for its clients stays open.
fn changes_at_once(name: &str, draft: &Draft) -> bool {
    RiskName::CLIENT_LOGIN.is_among(draft.request.accepted) && only_cuts_off_outsiders(name, draft)
}

pub(in crate::plan) fn stages(draft: &mut Draft) -> Result<(), Findings> {
    let (start, target, _) = draft.sides();
    let (old, new) = (&start.values.kafka, &target.values.kafka);
    let is_retired = |(name, listener): &(&String, &Listener)| {
        !new.listeners.get(*name).is_some_and(|one| serves(listener, one)) && !changes_at_once(name, draft)
    };
    let retired: Vec<String> = old.listeners.iter().filter(is_retired).map(|(name, _)| name.clone()).collect();
    let uses_new =
        [&new.inter_broker_listener, &new.client_listener].iter().any(|name| !old.listeners.contains_key(*name));
    if !old.enabled || !new.enabled || retired.is_empty() && !uses_new {
        return Ok(());
    }
    if !old.roll_gate.enabled && !retired.is_empty() {
        let sentence = "the plan asks the brokers on the port of the roll gate if a listener still has clients";
        return Err(draft.refuse(UNPLANNABLE, &["kafka", "rollGate"], sentence, "turn it on, and apply that first"));
    }
    authorization::remove(draft)?;
    let temporary = add(draft, &retired)?;
    let meanwhile =
        |name: &str| temporary.iter().find(|(own, _)| own == name).map_or(name, |(_, other)| other).to_owned();
    switch(draft, meanwhile, retired.clone(), "move-clients")?;
    replace(draft, &retired)?;
    if temporary.is_empty() {
        return Ok(());
    }
    let names: Vec<String> = temporary.into_iter().map(|(_, other)| other).collect();
    switch(draft, str::to_owned, names.clone(), "move-clients-back")?;
    let (now, _, mut next) = draft.sides();
    names.iter().for_each(|name| copy(&now, &mut next, &target.side, name, name));
    let step = Step::new("remove-listeners", "Remove the temporary listeners", "They have no clients any more.");
    draft.push(Step { rechecks: true, handles: is_about_clients, ..step }, next)
}

fn is_about_clients(risk: &Risk) -> bool {
    ["client-address", "client-login"].contains(&risk.rule) && risk.object.kind == "StatefulSet"
}

/// Gives the listener `to` all settings that `name` has in `from`, or removes it if there is none.
fn copy(now: &State, next: &mut Side, from: &Side, name: &str, to: &str) {
    next.put(&below(&LISTENERS, &[to]), from.tree.get(&below(&LISTENERS, &[name])).cloned());
    let [prefix, own] = [name, to].map(|name| format!("listener.name.{name}."));
    let maps = now.side.sections("kafka").into_iter().map(|pool| below(&pool, &["config"]));
    for map in maps.chain([vec!["kafka", "configFromSecrets"]]) {
        for property in now.side.keys(&map).into_iter().filter(|property| property.starts_with(&own)) {
            next.put(&below(&map, &[property]), None);
        }
        // A pool that is about to go follows `kafka`.
        let source = if from.has(&map) { map.clone() } else { vec!["kafka", "config"] };
        for property in from.keys(&source) {
            if let Some(rest) = property.strip_prefix(&prefix) {
                next.put(
                    &below(&map, &[&format!("{own}{rest}")]),
                    from.tree.get(&below(&source, &[property])).cloned(),
                );
            }
        }
    }
    for id in now.platform.cluster.brokers().map(|node| node.id.to_string()).filter(|_| name == to) {
        next.take(&["kafka", "brokers", &id, "advertise", name], from);
    }
}

/// Adds the listeners with the new settings. Returns the temporary ones, each after the one that it stands for.
fn add(draft: &mut Draft, retired: &[String]) -> Result<Vec<(String, String)>, Findings> {
    let (now, target, mut next) = draft.sides();
    let (old, new) = (&now.values.kafka, &target.values.kafka);
    let mut temporary = Vec::new();
    let mut free = Free::beside(&now.values, &target.values);
    let mut about = String::from("Nothing changes for clients yet.");
    for (name, listener) in
        new.listeners.iter().filter(|(name, _)| retired.contains(name) || !old.listeners.contains_key(*name))
    {
        if !retired.contains(name) && !old.listeners.values().any(|other| clash(listener, other)) {
            copy(&now, &mut next, &target.side, name, name);
            continue;
        }
        if hosts(listener).is_some() {
            let sentence =
                "clients outside need the old and the new listener at the same time, and a host leads to only one";
            let fix = "give the new listener another name, port and hosts: the plan removes the old one when its clients have moved";
            if only_cuts_off_outsiders(name, draft) {
                let fix = format!("{fix}. Or `--accept client-login` changes it in one roll, and cuts its clients off");
                return Err(draft.refuse("client-login", &below(&LISTENERS, &[name]), sentence, fix));
            }
            return Err(draft.refuse(UNPLANNABLE, &below(&LISTENERS, &[name]), sentence, fix));
        }
        let (other, port) = (free.name(name), free.port());
        copy(&now, &mut next, &target.side, name, &other);
        next.set(&below(&LISTENERS, &[&other, "port"]), port);
        about.push_str(&format!(" `{other}` on port {port}"));
        if listener.expose.node_port.is_some() {
            let first = free.first_port();
            let path = below(&LISTENERS, &[&other, "expose", "nodePort"]);
            next.set(&below(&path, &["first"]), first);
            next.put(&below(&path, &["bootstrap"]), None);
            about.push_str(&format!(", with node ports from {first} on,"));
        } else if listener.is_forwarded() {
            let first = free.first_port();
            next.set(&below(&LISTENERS, &[&other, "expose", "portForward", "first"]), first);
            about.push_str(&format!(", with local ports from {first} on,"));
        }
        about.push_str(&format!(" is temporary, and has the settings that `{name}` gets."));
        temporary.push((name.clone(), other));
    }
    // Key stores and JAAS files.
    let maps = now.side.sections("kafka").into_iter().map(|pool| below(&pool, &["config"]));
    for map in maps.chain(["configFromSecrets", "volumes", "env"].map(|key| vec!["kafka", key])) {
        let is_needed =
            |key: &&str| !map[map.len() - 1].starts_with("config") || is_security(key) && !key.starts_with("listener.");
        for key in
            target.side.keys(&map).into_iter().filter(is_needed).filter(|key| !now.side.has(&below(&map, &[key])))
        {
            next.take(&below(&map, &[key]), &target.side);
        }
    }
    let options =
        old.jvm_options.iter().chain(new.jvm_options.iter().filter(|option| !old.jvm_options.contains(option)));
    next.set(&["kafka", "jvmOptions"], options.map(|option| option.0.as_str()).collect::<Vec<_>>());
    authorization::prepare(&now, &target, &mut next);
    admit_applications(&now, &target, &temporary, &mut next);
    draft.push(Step::new("add-listeners", "Add the new listeners", about), next)?;
    Ok(temporary)
}

/// Lets each application with a binding reach its old, its temporary and its new listener, until the last stage.
fn admit_applications(now: &State, target: &State, temporary: &[(String, String)], next: &mut Side) {
    let mut admitted: BTreeMap<Vec<&str>, BTreeSet<&str>> = BTreeMap::new();
    for State { values, side, .. } in [now, target] {
        for bound in bound_users(values) {
            let listener = bound.listener(values).map(|listener| listener.name);
            let stand_in = temporary.iter().filter(|(name, _)| Some(name.as_str()) == listener).map(|(_, other)| other);
            let names = stand_in.chain(&bound.binding.also_admit).map(String::as_str).chain(listener);
            if !admitted.contains_key(&bound.path) {
                next.take(&bound.path, side);
            }
            admitted.entry(bound.path).or_default().extend(names);
        }
    }
    for (path, listeners) in admitted {
        next.set(&below(&path, &["alsoAdmit"]), Vec::from_iter(listeners));
    }
}

/// Moves the brokers and the platform's components to the listeners that `chosen` returns, and waits until `left` are idle.
fn switch(
    draft: &mut Draft,
    chosen: impl Fn(&str) -> String,
    left: Vec<String>,
    name: &'static str,
) -> Result<(), Findings> {
    let (now, target, mut next) = draft.sides();
    let new = &target.values.kafka;
    next.set(&["kafka", "interBrokerListener"], chosen(&new.inter_broker_listener));
    next.set(&["kafka", "clientListener"], chosen(&new.client_listener));
    for section in super::clients().flat_map(|key| now.side.sections(key)) {
        for setting in ["config", "configFromSecrets", "volumes"].into_iter().filter(|_| target.side.has(&section)) {
            next.take(&below(&section, &[setting]), &target.side);
        }
    }
    let mut about = String::from("The brokers and the platform's components change their listeners.");
    if !left.is_empty() {
        let listeners = &now.values.kafka.listeners;
        let shown = |name: &String| {
            Some(format!("`{name}` ({} on port {})", listeners.get(name)?.protocol(), listeners.get(name)?.port.0))
        };
        let list = |names: Vec<&String>| names.into_iter().filter_map(shown).collect::<Vec<_>>().join(", ");
        let others = list(listeners.keys().filter(|name| !left.contains(name)).collect());
        about.push_str(&format!(
            " **Now move your own clients** from {} to one of {others}. A Job waits until no client is connected there. It cannot \
             see one that connects only now and then.",
            list(left.iter().collect())
        ));
    }
    let task = (!left.is_empty()).then_some(Task::Idle(left));
    draft.push(Step { task, ..Step::new(name, "Move the clients", about) }, next)
}

/// Gives the listeners their new settings, and removes those that the new values do not have.
fn replace(draft: &mut Draft, retired: &[String]) -> Result<(), Findings> {
    if retired.is_empty() {
        return Ok(());
    }
    let (now, target, mut next) = draft.sides();
    let wanted = &target.values.kafka.listeners;
    let others = wanted.keys().filter(|name| !changes_at_once(name, draft));
    retired.iter().chain(others).for_each(|name| copy(&now, &mut next, &target.side, name, name));
    if let Some(listeners) = next.map(&LISTENERS) {
        listeners.sort_by_cached_key(|name, _| wanted.get_index_of(name).unwrap_or(usize::MAX));
    }
    // These may have a mechanism that no listener takes any more.
    for user in now.side.keys(&["users"]).into_iter().filter(|user| !target.side.has(&["users", user])) {
        next.put(&["users", user], None);
    }
    let step = Step::new(
        "change-listeners",
        "Change the old listeners",
        "They have no clients any more, so they can change or go.",
    );
    draft.push(Step { rechecks: true, handles: is_about_clients, ..step }, next)
}

/// Names and ports that no listener has, before or after the change.
pub(super) struct Free {
    names: Vec<String>,
    ports: Vec<u32>,
    first_ports: Vec<u32>,
}

impl Free {
    pub fn beside(old: &Values, new: &Values) -> Free {
        let listeners =
            || [old, new].into_iter().flat_map(|all| all.kafka.listeners.iter().chain(&all.kraft.listeners));
        let others = [old, new].into_iter().flat_map(|all| [all.kafka.exporter.port.0, all.kafka.roll_gate.port.0]);
        Free {
            names: listeners().map(|(name, _)| name.clone()).collect(),
            ports: listeners().map(|(_, listener)| listener.port.0).chain(others).collect(),
            first_ports: listeners().filter_map(|(_, listener)| listener.expose.first_port()).collect(),
        }
    }

    pub fn name(&mut self, of: &str) -> String {
        let endings = ["next".to_owned()].into_iter().chain((2..).map(|number| format!("n{number}")));
        let name =
            endings.map(|end| format!("{of:.11}{end}")).find(|name| !self.names.contains(name)).unwrap_or_default();
        self.names.push(name.clone());
        name
    }

    pub fn port(&mut self) -> u32 {
        let port = (9095..).find(|port| !self.ports.contains(port)).unwrap_or_default();
        self.ports.push(port);
        port
    }

    /// Pools take their node ports by id, so the ranges are not known here. The render of the stage reports a clash.
    fn first_port(&mut self) -> u32 {
        let firsts = (30_050..32_700).step_by(NODE_PORTS as usize);
        let distance = |first: &u32| self.first_ports.iter().map(|taken| taken.abs_diff(*first)).min();
        let first = firsts
            .rev()
            .max_by_key(|first| distance(first).map(|distance| distance.min(5 * NODE_PORTS)))
            .unwrap_or_default();
        self.first_ports.push(first);
        first
    }
}
