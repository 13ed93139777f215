//! The list of controllers, compared with the nodes that run.

use std::collections::HashSet;

use crate::change::words::quoted;
use crate::judge::{Fault, found, when};
use crate::platform::process::{Origin, Process};
use crate::platform::{Platform, is_local};

const BOOTSTRAP: &str = "controller.quorum.bootstrap.servers";
pub const VOTERS: &str = "controller.quorum.voters";

/// A controller in `controller.quorum.voters`.
pub struct Voter<'p> {
    id: i64,
    host: &'p str,
    port: &'p str,
}

pub fn faults<'o>(process: &Process<'o>, platform: &Platform<'o>) -> Vec<Fault<'o>> {
    if !process.is_node() {
        return Vec::new();
    }
    let of_own_container = when(process.is_container() && process.pod["hostNetwork"] != true, || on_localhost(process));
    if let Some(fault) = address(process) {
        return vec![fault];
    }
    let voters = listed(process);
    let mut faults = found([
        member(process, &voters),
        missing(process, platform, &voters),
        twice(process, &voters),
        port(process, &voters).or_else(|| differing(process, platform, &voters)),
    ]);
    if faults.is_empty() {
        faults.extend(misplaced(process, platform, &voters));
    }
    faults.extend(of_own_container);
    faults
}

/// Returns the voters of a node. There are none if a part of the list is unknown.
pub fn listed<'p>(process: &'p Process) -> Vec<Voter<'p>> {
    let is_known = process.get(VOTERS).is_some_and(|text| !text.contains(['{', '$']));
    process.list(VOTERS).filter(|_| is_known).map(voter).collect::<Option<_>>().unwrap_or_default()
}

/// Reads `ID@HOST:PORT`.
fn voter(text: &str) -> Option<Voter<'_>> {
    let (id, address) = text.split_once('@')?;
    let (host, port) = address.rsplit_once(':').filter(|(host, _)| !host.contains(['@', ';', ' ']))?;
    port.parse::<u32>().ok()?;
    Some(Voter { id: id.trim().parse().ok()?, host, port })
}

fn address<'o>(process: &Process<'o>) -> Option<Fault<'o>> {
    const RULE: &str = "quorum-address";
    let is_broken = |text: &&str| !text.contains(['{', '$']) && voter(text).is_none();
    if let Some(text) = process.list(VOTERS).find(is_broken) {
        let sentence = format!("{} in `{VOTERS}` is not a controller", quoted(text));
        return Some(process.stops(RULE, VOTERS, sentence, "write `ID@HOST:PORT`: `1@kafka-1:9093`"));
    }
    // The second property is new in 3.9.
    let is_old = process.version().is_some_and(|version| (version.major, version.minor) < (3, 9));
    let known = if is_old { &[VOTERS][..] } else { &[VOTERS, BOOTSTRAP] };
    let is_missing = process.is_complete && process.is_kraft() && known.iter().all(|p| process.get(p).is_none());
    is_missing.then(|| {
        let sentence = "nothing says where the controllers are";
        process.stops(RULE, VOTERS, sentence, format!("set `{VOTERS}` to `ID@HOST:PORT` of each controller"))
    })
}

/// A controller must be a voter, and a broker must not.
fn member<'o>(process: &Process<'o>, voters: &[Voter]) -> Option<Fault<'o>> {
    const RULE: &str = "quorum-member";
    let first = process.first_id.filter(|_| !voters.is_empty() && process.is_kraft())?;
    let ids = first..first.saturating_add(process.replicas);
    if process.is_controller() {
        let id = ids.take(1000).find(|id| voters.iter().all(|voter| voter.id != *id))?;
        let sentence = format!("controller {id} is not in `{VOTERS}`");
        let fix = format!("add `{id}@HOST:PORT`, or give the node an id from the list");
        return Some(process.stops(RULE, VOTERS, sentence, fix));
    }
    let voter = voters.iter().find(|voter| ids.contains(&voter.id))?;
    let sentence = format!("broker {} has the id of a controller in `{VOTERS}`", voter.id);
    Some(process.stops(RULE, "node.id", sentence, "give brokers and controllers different ids"))
}

/// Finds two controllers that would be one process.
fn twice<'o>(process: &Process<'o>, voters: &[Voter]) -> Option<Fault<'o>> {
    let mut seen = HashSet::new();
    let other = voters.iter().find(|one| !seen.insert((one.host, one.port)));
    let mut ids = HashSet::new();
    let sentence = match (other, voters.iter().find(|one| !ids.insert(one.id))) {
        (Some(one), _) => format!("two controllers have the address `{}:{}`", one.host, one.port),
        (None, Some(one)) => format!("two controllers have the id {}", one.id),
        (None, None) => return None,
    };
    let fix = "give each controller its own id and address, such as the name of its pod";
    Some(process.harms("same-controller", VOTERS, sentence, fix))
}

/// Others connect to a controller at the port in the list.
fn port<'o>(process: &Process<'o>, voters: &[Voter]) -> Option<Fault<'o>> {
    let first = process.first_id.filter(|_| process.is_controller())?;
    let own = voters.iter().find(|voter| voter.id == first)?;
    let controllers: Vec<&str> = process.list("controller.listener.names").collect();
    let bound = process.list("listeners").filter_map(|text| text.split_once("://"));
    let bound =
        bound.filter(|(name, _)| controllers.contains(name)).filter_map(|(_, address)| address.rsplit(':').next());
    let ports: Vec<&str> = bound.collect();
    let is_wrong =
        !ports.is_empty() && !ports.contains(&own.port) && ports.iter().all(|port| port.parse::<u16>().is_ok());
    is_wrong.then(|| {
        let sentence =
            format!("others look for controller {first} at port {}, and it listens on {}", own.port, ports[0]);
        process.harms("controller-port", VOTERS, sentence, format!("write `{first}@{}:{}`", own.host, ports[0]))
    })
}

/// Finds a node that has another list of controllers than they have themselves.
fn differing<'o>(process: &Process<'o>, platform: &Platform<'o>, voters: &[Voter]) -> Option<Fault<'o>> {
    voters.iter().take(20).filter(|_| process.origin == Origin::Container).find_map(|own| {
        let nodes = platform.behind(own.host, process.namespace())?;
        let other = nodes.into_iter().find(|one| one.is_controller() && one.id != process.id)?;
        let theirs =
            other.list(VOTERS).take(20).map(voter).collect::<Option<Vec<_>>>().filter(|all| !all.is_empty())?;
        // A controller that moves to another listener has both ports for a while.
        let port = platform.target(own.host, process.namespace(), own.port, other).parse().ok()?;
        let ports = other.own_ports();
        let wrong = if theirs.iter().all(|one| one.id != own.id) {
            format!("knows no controller {}", own.id)
        } else if !ports.is_empty() && !ports.contains(&port) {
            format!("does not listen on port {port}")
        } else {
            return None;
        };
        let fix = format!("give all nodes the same `{VOTERS}`");
        Some(process.harms("controller-port", VOTERS, format!("{} {wrong}", other.id.name), fix))
    })
}

/// Finds a controller that the list has under the id of another one.
fn misplaced<'o>(process: &Process<'o>, platform: &Platform<'o>, voters: &[Voter]) -> Option<Fault<'o>> {
    let first = process.first_id.filter(|_| process.is_controller() && process.knows_variables)?;
    // `same-node-id` reports this.
    if platform.cluster(process).take(1000).any(|one| one.id != process.id && one.first_id == Some(first)) {
        return None;
    }
    let pods = process.ordinals();
    let id_at = |host: &str| -> Option<i64> {
        let nodes = platform.behind(host, process.namespace()).filter(|_| !is_local(host))?;
        nodes.first().filter(|_| nodes.iter().all(|one| one.id == process.id))?;
        if process.replicas == 1 {
            return (pods.start == 0).then_some(first);
        }
        let (set, ordinal) = host.split('.').next()?.rsplit_once('-')?;
        let ordinal = ordinal.parse::<i64>().ok().filter(|ordinal| set == process.id.name && pods.contains(ordinal))?;
        Some(first.saturating_add(ordinal - pods.start))
    };
    // Pods in other regions can have the same names.
    let is_listed = |id: i64| voters.iter().any(|one| one.id == id && id_at(one.host) == Some(id));
    voters.iter().take(20).find_map(|voter| {
        let id = id_at(voter.host).filter(|id| !is_listed(*id))?;
        let sentence = format!("others look for controller {} at {}, which is node {id}", voter.id, quoted(voter.host));
        Some(process.harms("controller-port", VOTERS, sentence, format!("write `{id}@{}:{}`", voter.host, voter.port)))
    })
}

/// Finds voters that no pod or service is.
fn missing<'o>(process: &Process<'o>, platform: &Platform<'o>, voters: &[Voter]) -> Option<Fault<'o>> {
    const RULE: &str = "missing-controller";
    if process.origin == Origin::File {
        return None;
    }
    // A pod beyond the last one: `kraft-3.kraft` of three.
    let is_beyond = |voter: &&Voter| {
        let first = voter.host.split('.').next().unwrap_or_default();
        let (set, ordinal) = first.rsplit_once('-').unwrap_or_default();
        let set =
            platform.workload(set, process.namespace()).filter(|set| set.id.kind == "StatefulSet" && set.replicas > 0);
        set.zip(ordinal.parse().ok()).is_some_and(|(set, ordinal)| !set.ordinals().contains(&ordinal))
    };
    // A name that no service of the Compose file has.
    let is_unknown = |voter: &&Voter| {
        let is_compose = process.id.namespace.is_empty() && process.value.get("metadata").is_none();
        is_compose
            && process.is_controller()
            && !voter.host.contains('.')
            && voter.host != "localhost"
            && platform.behind(voter.host, "").is_none()
    };
    let voter = voters.iter().find(|voter| is_beyond(voter) || is_unknown(voter))?;
    let sentence =
        format!("`{VOTERS}` names {}, which does not exist: too few controllers can vote", quoted(voter.host));
    let fix = "name exactly the controllers that run, and run as many as the list has";
    Some(process.harms(RULE, VOTERS, sentence, fix))
}

/// Finds other controllers at an address of the container itself.
fn on_localhost<'o>(process: &Process<'o>) -> Option<Fault<'o>> {
    const VOTERS: &str = "controller.quorum.voters";
    let is_alone = process.pod["containers"].as_array().is_some_and(|all| all.len() == 1);
    let is_own =
        |text: &&str| text.rsplit('@').next().and_then(|address| address.split(':').next()).is_some_and(is_local);
    let is_other = |text: &&str| {
        !process.is_controller() || process.first_id.is_some_and(|id| !text.starts_with(&format!("{id}@")))
    };
    let text = process.list(VOTERS).filter(is_own).find(is_other).filter(|_| is_alone && process.is_kraft())?;
    let sentence = format!("the node looks for controller {} in its own container", quoted(text));
    Some(process.harms("missing-controller", VOTERS, sentence, "write the name of the controller's container or pod"))
}
