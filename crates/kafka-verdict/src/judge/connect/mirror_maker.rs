//! The properties file of MirrorMaker: its clusters, and the flows between them.

use crate::change::words::quoted;
use crate::judge::replication::copies;
use crate::judge::{Fault, is_unknown};
use crate::platform::Platform;
use crate::platform::process::{Process, Program};

const CLUSTERS: &str = "clusters";
const RULE: &str = "mirror-flow";

pub fn faults<'o>(process: &Process<'o>, _: &Platform<'o>) -> Vec<Fault<'o>> {
    if process.program != Program::Client || process.get(CLUSTERS).is_none_or(is_unknown) {
        return Vec::new();
    }
    let flows = clusters(process).or_else(|| idle(process)).or_else(|| circle(process));
    [flows, offsets(process), patterns(process), copies::of_mirror_maker(process)].into_iter().flatten().collect()
}

/// Returns each property of a flow: its whole name, the source, the target, and the rest of the name.
fn of_flows<'p>(process: &'p Process) -> impl Iterator<Item = [&'p str; 4]> {
    process.properties.keys().take(1000).filter_map(|name| {
        let (source, rest) = name.split_once("->")?;
        let (target, rest) = rest.split_once('.')?;
        Some([name.as_str(), source, target, rest])
    })
}

fn is_on(process: &Process, source: &str, target: &str) -> bool {
    process.is_on(&format!("{source}->{target}.enabled")) || process.is_on("enabled")
}

fn clusters<'o>(process: &Process<'o>) -> Option<Fault<'o>> {
    let known: Vec<&str> = process.list(CLUSTERS).take(100).collect();
    let servers = |alias: &str| process.get(&format!("{alias}.bootstrap.servers"));
    if let Some(alias) = known.iter().find(|alias| servers(alias).is_none()) {
        let sentence = format!("MirrorMaker does not start without the address of {}", quoted(alias));
        return Some(process.harms(RULE, CLUSTERS, sentence, format!("set `{alias}.bootstrap.servers`")));
    }
    of_flows(process).find_map(|[name, source, target, _]| {
        if let Some(alias) = [source, target].into_iter().find(|alias| !known.contains(alias)) {
            let sentence = format!("{} has no effect: `{CLUSTERS}` has no {}", quoted(name), quoted(alias));
            return Some(process.harms(RULE, name, sentence, format!("take one of {}", known.join(", "))));
        }
        let is_same = servers(source) == servers(target) && servers(source).is_some_and(|list| !is_unknown(list));
        let sentence = format!("{} and {} have the same brokers", quoted(source), quoted(target));
        is_same.then(|| process.harms(RULE, name, sentence, "correct the address of one of them"))
    })
}

/// A flow is off unless it is turned on.
fn idle<'o>(process: &Process<'o>) -> Option<Fault<'o>> {
    let is_forgotten = |[_, source, target, rest]: &[&str; 4]| {
        *rest == "topics"
            && !is_on(process, source, target)
            && process.get(&format!("{source}->{target}.enabled")).is_none()
    };
    if let Some([name, source, target, _]) = of_flows(process).find(is_forgotten) {
        let fix = format!("set `{source}->{target}.enabled=true`");
        return Some(process.harms(RULE, name, "MirrorMaker copies nothing, because this flow is not enabled", fix));
    }
    let is_idle = process.properties.keys().filter(|name| name.ends_with("enabled")).all(|name| process.is_off(name));
    is_idle.then(|| process.harms(RULE, CLUSTERS, "no flow is enabled", "set `SOURCE->TARGET.enabled=true`"))
}

/// Only the prefix of a copy tells MirrorMaker where a topic comes from.
fn circle<'o>(process: &Process<'o>) -> Option<Fault<'o>> {
    const POLICY: &str = "replication.policy.class";
    let of = |source: &str, target: &str, name: &str| {
        process.get(&format!("{source}->{target}.{name}")).or(process.get(name))
    };
    let [name, ..] = of_flows(process).find(|[_, source, target, _]| {
        let topics = [of(source, target, "topics"), of(target, source, "topics")].map(|topics| topics.unwrap_or(".*"));
        let overlap = topics[0] == topics[1] || topics.contains(&".*");
        let keeps_names = of(source, target, POLICY).is_some_and(|class| class.ends_with("IdentityReplicationPolicy"));
        let excludes = of(source, target, "topics.exclude").or(of(target, source, "topics.exclude")).is_some();
        is_on(process, source, target) && is_on(process, target, source) && keeps_names && overlap && !excludes
    })?;
    let sentence = "both directions copy the same topics under the same names, so that each message circles for ever";
    Some(process.harms(RULE, name, sentence, format!("remove `{POLICY}`, or copy other topics in each direction")))
}

fn offsets<'o>(process: &Process<'o>) -> Option<Fault<'o>> {
    let name =
        process.properties.keys().find(|name| name.ends_with("sync.group.offsets.enabled") && process.is_on(name))?;
    let own = name.replace("sync.group.offsets", "emit.checkpoints");
    let is_off = process.is_off(&own) || process.is_off("emit.checkpoints.enabled") && !process.is_on(&own);
    is_off.then(|| {
        process.harms(RULE, name, "without checkpoints, no offset of a group is copied", format!("set `{own}=true`"))
    })
}

fn patterns<'o>(process: &Process<'o>) -> Option<Fault<'o>> {
    let lists = process.properties.keys().filter(|name| name.ends_with("topics") || name.ends_with("groups"));
    let name =
        lists.into_iter().find(|name| process.list(name).any(|one| one.starts_with('*') || one.ends_with("-*")))?;
    Some(process.harms(
        RULE,
        name,
        "these are regular expressions, in which `*` only repeats",
        "write `.*` for any text",
    ))
}
