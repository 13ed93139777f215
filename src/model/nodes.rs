//! Resolves the Kafka nodes of a platform, and reports those that cannot form a cluster.

use kube_verdict::source::Findings;

use super::component::{kafka, kraft};
use super::part::format::{replicas, short_label};
use super::part::placement::Apart;
use super::resolved::{Cluster, Context, Pool};
use super::section::Metadata;
use super::values::Values;

/// Returns the pools of `kafka`. Unless one of them has controllers, `kraft` is a pool too.
pub fn cluster(values: &Values, metadata: Metadata) -> Cluster {
    let mut pools = if values.kafka.enabled { kafka::pools(values) } else { Vec::new() };
    if metadata.has_controllers() && values.kraft.enabled && !pools.iter().any(|pool| pool.roles.is_controller) {
        pools.push(kraft::pool(values));
    }
    Cluster { pools }
}

/// Reports pools, roles, ids and racks that do not work together.
pub fn check(context: &Context, findings: &mut Findings) {
    let cluster = &context.facts.cluster;
    if let Some(pool) = cluster.controller_pools().last() {
        check_voters(context, &pool.path(&["replicas"]), cluster.controllers().count() as u32, findings);
    }
    check_controller_access(context, findings);
    if context.values.kafka.enabled {
        check_pools(context, findings);
        check_roles(context, findings);
        check_ids(context, findings);
        check_racks(context, findings);
    }
}

/// Warns of an even number of voters.
pub fn check_voters(context: &Context, path: &[&str], voters: u32, findings: &mut Findings) {
    if voters.is_multiple_of(2) {
        let sentence = format!("{voters} voters survive no more failures than {}", voters - 1);
        context.warning(findings, "even-quorum", path, sentence, format!("take {} or {}", voters - 1, voters + 1));
    }
}

fn check_pools(context: &Context, findings: &mut Findings) {
    let own = &context.values.kafka;
    if own.pools.is_empty()
        && let Err(problem) = replicas(&own.replicas.0.to_string())
    {
        context.error(findings, "out-of-range", &["kafka", "replicas"], problem.sentence, problem.fix);
    }
    let mut free = next_hundred(context);
    for (name, pool) in &own.pools {
        let path = ["kafka", "pools", name];
        if let Err(problem) = short_label(name) {
            context.error(findings, "bad-format", &path, problem.sentence, problem.fix);
        }
        if pool.node_ids.is_none() {
            let sentence = "this pool has no node ids, and cpgen chooses none, because they must never change";
            context.error(findings, "pool-ids", &path, sentence, format!("add `nodeIds: {{ first: {free} }}`"));
            free = (free + pool.replicas.0).next_multiple_of(100);
        }
    }
}

/// Returns a round id behind those of all pools of `kafka`.
fn next_hundred(context: &Context) -> u32 {
    let ends = context.facts.cluster.pools_of(&kafka::COMPONENT).map(|pool| pool.ids.end);
    ends.max().unwrap_or(0).max(1).next_multiple_of(100)
}

fn check_roles(context: &Context, findings: &mut Findings) {
    const RULE: &str = "bad-roles";
    let cluster = &context.facts.cluster;
    for pool in cluster.pools_of(&kafka::COMPONENT) {
        let mut error =
            |rule, sentence: &str, fix: &str| context.error(findings, rule, &pool.path(&["roles"]), sentence, fix);
        if !pool.roles.is_controller {
            if !pool.roles.is_broker {
                error(RULE, "these nodes have no role", "write `[broker]`, `[controller]` or `[broker, controller]`");
            }
        } else if context.facts.metadata != Metadata::Kraft {
            let fix = "write `[broker]`; for a new platform, set `platform.metadata: kraft` instead";
            error(RULE, "brokers can be controllers only with KRaft, and not during a migration", fix);
        } else if context.values.external.kraft.is_some() {
            error(RULE, "these controllers would be a second quorum", "write `[broker]`, or remove external.kraft");
        } else if cluster.controllers().next().is_none() {
            let fix = "give a pool `roles: [broker, controller]`, or remove the role here to get separate controllers";
            error(RULE, "no node is a controller, because pools do not inherit their roles", fix);
        } else if !pool.roles.is_broker && context.keeps_chart() {
            let sentence = "with the names of the old chart, the bootstrap Service would lead to these controllers";
            error("not-yet", sentence, "write `[broker, controller]`, or use the controllers of `kraft`");
        }
    }
    let is_reported = context.values.kafka.pools.values().any(|pool| pool.node_ids.is_none()) || findings.has_errors();
    if cluster.brokers().next().is_none() && !is_reported {
        context.error(findings, RULE, &["kafka", "roles"], "no node is a broker", "add the role `broker`, or a pool");
    }
}

/// Warns if the values remove the only protection of controllers without authentication.
fn check_controller_access(context: &Context, findings: &mut Findings) {
    let kraft = &context.values.kraft;
    let has_controllers = context.facts.cluster.controllers().next().is_some();
    if has_controllers && !kraft.network_policy.enabled && !kraft.implied_users().is_empty() {
        let sentence =
            "controllers have neither authentication nor a NetworkPolicy, so every pod can change Kafka's metadata";
        let fix = "remove it, and admit other pods with `kraft.networkPolicy.from`; or give `kraft.listeners` mTLS";
        context.warning(findings, "open-controllers", &["kraft", "networkPolicy", "enabled"], sentence, fix);
    }
}

/// Reports each pool that has an id of an earlier one.
fn check_ids(context: &Context, findings: &mut Findings) {
    let mut pools: Vec<&Pool> = context.facts.cluster.pools.iter().filter(|pool| !pool.ids.is_empty()).collect();
    pools.sort_by_key(|pool| pool.ids.start);
    let title = |pool: &Pool| match &pool.name {
        Some(name) => format!("the nodes of pool {name}"),
        None if pool.roles.is_broker => "brokers".to_owned(),
        None => "controllers".to_owned(),
    };
    for pair in pools.windows(2).filter(|pair| pair[1].ids.start < pair[0].ids.end) {
        // A pool is more likely to be new than the controllers, and these than the brokers.
        let rank = |pool: &Pool| (pool.name.is_some(), !pool.roles.is_broker);
        let [kept, moved] = if rank(pair[1]) < rank(pair[0]) { [pair[1], pair[0]] } else { [pair[0], pair[1]] };
        let range = |pool: &Pool| format!("{} to {}", pool.ids.start, pool.ids.end - 1);
        let sentence = format!("{} {} have ids of {} ({})", title(moved), range(moved), title(kept), range(kept));
        let [of_kept, of_moved] = [kept, moved].map(|pool| pool.path(&["nodeIds", "first"]));
        let fix = match moved.name {
            Some(_) => {
                format!("give the pool that does not run yet other ids, such as `first: {}`", next_hundred(context))
            }
            None => format!("move {} behind the brokers", of_moved.join(".")),
        };
        let is_set = |path: &[&str]| context.tree.get(path).is_some_and(|first| !first.place.is_default());
        let path = if !is_set(&of_moved) && is_set(&of_kept) { of_kept } else { of_moved };
        context.error(findings, "id-overlap", &path, sentence, fix);
    }
}

fn check_racks(context: &Context, findings: &mut Findings) {
    let values = context.values;
    let reads_zone = values.kafka.reads_zone_label(values.kubernetes.version.minor());
    let pools = || context.facts.cluster.pools.iter().filter(|pool| pool.roles.is_broker);
    let has_pool_with_rack = pools().any(|pool| pool.rack.is_some());
    for pool in pools().filter(|pool| pool.nodes.iter().any(|node| node.rack.is_none())) {
        let (is_spread, zones) = (pool.workload.placement.zones == Apart::Required, pool.path(&["placement", "zones"]));
        if is_spread && reads_zone {
            context.assumes_kubernetes(findings, &zones, "brokers learn their zone from Kubernetes 1.35 on");
        } else if has_pool_with_rack && !reads_zone {
            let sentence =
                "these brokers have no rack and others have one, so replicas of a partition may share a zone";
            let fix = "set `rack` in each pool, and for the brokers of `kafka` itself in kafka.brokers";
            context.warning(findings, "no-rack", &pool.path(&[]), sentence, fix);
        } else if is_spread {
            let sentence =
                "brokers are spread over zones but do not know theirs, so replicas of a partition may share one";
            let fix =
                "use Kubernetes 1.35 or later with `rack.from: topologyLabel`, or a pool with a `rack` for each zone";
            context.warning(findings, "no-rack", &zones, sentence, fix);
        }
    }
}
