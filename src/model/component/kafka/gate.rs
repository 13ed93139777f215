//! The roll gate: when a restarted node is Ready, and when a node may stop.

use kube_verdict::source::Findings;
use serde_json::{Value, json};

use super::COMPONENT;
use crate::model::component::derived::{budget, hook_seconds, limit_hook};
use crate::model::part::format::Seconds;
use crate::model::part::workload::PodManagement;
use crate::model::resolved::{Context, Files, Instance, Pool, env};

/// Seconds in which only the nodes of one pool may stop. `stop.sh` has the same number.
const TURN_SECONDS: u32 = 15;

/// Seconds from the loss of a broker until leaders report under-replicated partitions, or from its return until it is Ready.
const NOTICE_SECONDS: u32 = 20;

/// Returns the variables of the gate's scripts. `port` is open while a node serves.
pub fn environment(context: &Context, pool: &Pool, port: u32) -> Vec<Value> {
    let gate = &context.values.kafka.roll_gate;
    let mut list = vec![env("CPGEN_READY_PORT", port)];
    list.extend(gate.give_up_after_seconds.map(|seconds| env("CPGEN_GATE_SECONDS", seconds.0)));
    if gate.hold_seconds.0 > 0 {
        list.push(env("CPGEN_HOLD_SECONDS", gate.hold_seconds.0));
        list.extend(pool.name.as_ref().map(|_| env("CPGEN_POOL_HOLD_SECONDS", gate.pool_hold_seconds.0)));
    }
    list
}

/// Adds the scripts of the gate, and the hook that holds a node before it stops.
pub fn add(context: &Context, pool: &Pool, instance: &mut Instance, live: &mut Files) {
    let gate = &context.values.kafka.roll_gate;
    live.file("ready.sh", "kafka/ready.sh").file("gate.sh", "kafka/gate.sh").file("jolokia.sh", "part/jolokia.sh");
    live.file("last-good.sh", "part/last-good.sh");
    if gate.hold_seconds.0 == 0 {
        return;
    }
    instance.hold_before_stop(live);
    let notice = shutdown_notice(context, pool);
    limit_hook(instance, live, notice);
    // The hook of a named pool has a long wait already.
    if budget::is_on(context) && pool.name.is_none() {
        live.text("longest-hold", format!("{}\n", longest_wait(instance.termination_grace_period_seconds)));
    }
    if let Some(controllers) = context.facts.controllers.as_ref().filter(|_| pool.roles.is_controller) {
        live.file("majority.sh", "part/majority.sh").addresses("members", &controllers.hosts);
        live.file("stopping.jar", "stopping/cpgen.jar");
        if let Some(service) = ready_service(context) {
            live.text("ready-service", format!("{}\n", context.host(&service)));
        }
    }
    if context.facts.cluster.has_named_pools() {
        let PoolTurn { number, turns, quiet_seconds } = turn(context, pool);
        live.text("turn", format!("{number} {turns} {quiet_seconds}\n"));
    }
    if pool.name.is_some() && notice.is_none() {
        // A node that hangs is still killed after the usual time.
        for probe in
            [&mut instance.startup_probe, &mut instance.liveness_probe].into_iter().filter(|one| one.is_object())
        {
            probe["terminationGracePeriodSeconds"] = instance.termination_grace_period_seconds.max(1).into();
        }
        instance.termination_grace_period_seconds += gate.pool_hold_seconds.0;
    }
}

/// Returns the name of the headless Service with only the Ready pods, by which combined nodes see that all are being deleted.
///
/// If each pool has one node, a rolling update deletes all at once too, so there is none.
pub fn ready_service(context: &Context) -> Option<String> {
    let (gate, pools) = (&context.values.kafka.roll_gate, || context.facts.cluster.pools_of(&COMPONENT));
    let is_useful = pools().any(|pool| pool.roles.is_controller) && pools().any(|pool| pool.nodes.len() > 1);
    (is_useful && gate.enabled && gate.hold_seconds.0 > 0).then(|| format!("{}-ready", context.name(&COMPONENT, None)))
}

/// Mounts `dev.cpgen.mbeans.Agent` if the image has no Jolokia. It goes to the last folder in which `attach` looks for Jolokia,
/// which such images lack.
pub fn add_agent(context: &Context, pool: &Pool, instance: &mut Instance) {
    const VOLUME: &str = "mbeans-agent";
    if context.version(&pool.workload.version).has_agents() {
        return;
    }
    let mut jar = Files::default();
    jar.file("jolokia-jvm-cpgen.jar", "mbeans/cpgen.jar");
    let mut map = instance.config_map("configmap-agent.yaml", VOLUME, jar);
    map.file = map.file.replace("configmap-agent", "configmap-mbeans");
    // An upgrade prunes the ConfigMap while pods of the old revision may still have to start again.
    let source = json!({ "configMap": { "name": map.name, "optional": true } });
    instance.storage.mount(VOLUME, "/usr/share/java/cp-base-java-micro", false, source);
    instance.objects.push(map);
}

fn shutdown_notice(context: &Context, pool: &Pool) -> Option<Seconds> {
    let kafka = &context.values.kafka;
    match &pool.name {
        Some(name) => kafka.pools.get(name)?.shutdown_notice_seconds,
        None => kafka.shutdown_notice_seconds,
    }
}

struct PoolTurn {
    number: usize,
    turns: u32,
    /// How long the cluster must have been healthy.
    quiet_seconds: u32,
}

/// Returns when the nodes of a pool may stop.
///
/// The pods of `kafka` itself cannot wait long, because a longer grace period would restart them when a pool is added. So they
/// roll first: the others wait for longer than the pause between two of them.
fn turn(context: &Context, pool: &Pool) -> PoolTurn {
    let pools: Vec<&Pool> = context.facts.cluster.pools_of(&COMPONENT).filter(|one| !one.nodes.is_empty()).collect();
    let turns = pools.len() as u32;
    let quiet_seconds = match (&pool.name, pools.iter().any(|one| one.name.is_none())) {
        (None, _) => 0,
        (Some(_), false) => NOTICE_SECONDS,
        (Some(_), true) => NOTICE_SECONDS + pool.workload.min_ready_seconds.0 + turns * TURN_SECONDS,
    };
    PoolTurn { number: pools.iter().position(|one| one.name == pool.name).unwrap_or(0), turns, quiet_seconds }
}

/// Reports settings with which the gate would never open, or not hold.
pub fn check(context: &Context, findings: &mut Findings) {
    check_hold(context, findings);
    check_order(context, findings);
    check_timeout(context, findings);
    let gate = &context.values.kafka.roll_gate;
    if !gate.enabled {
        budget::warn(context, &["kafka", "rollGate", "enabled"], findings);
    }
    let holds = gate.enabled && gate.hold_seconds.0 > 0 && gate.pool_hold_seconds.0 > 0;
    if context.facts.cluster.has_named_pools() && !holds {
        let sentence = "pools roll side by side, and nothing keeps them from stopping brokers at the same time";
        let fix = "turn the gate on, with `holdSeconds` and `poolHoldSeconds` above 0";
        context.warning(findings, "ungated-pools", &["kafka", "rollGate"], sentence, fix);
    } else if let Some(pool) = context.facts.cluster.pools_of(&COMPONENT).find(|pool| may_miss_turn(context, pool)) {
        let sentence = "this notice is too short for pools to take turns, so `kubectl apply` can stop a broker of each at the same time";
        let fix = "roll the brokers with `cpgen apply` or `cpgen restart`";
        context.warning(findings, "ungated-pools", &pool.path(&["shutdownNoticeSeconds"]), sentence, fix);
    }
}

/// True if a notice can end the hook of a pool before its first turn.
fn may_miss_turn(context: &Context, pool: &Pool) -> bool {
    let Some(notice) = shutdown_notice(context, pool) else { return false };
    let PoolTurn { turns, quiet_seconds, .. } = turn(context, pool);
    let limit = hook_seconds(notice, pool.workload.termination_grace_period_seconds.0);
    !pool.nodes.is_empty() && turns > 1 && limit < quiet_seconds + turns * TURN_SECONDS
}

/// Reports a timeout that is meant for one roll, such as a takeover.
fn check_timeout(context: &Context, findings: &mut Findings) {
    let kafka = &context.values.kafka;
    if kafka.roll_gate.enabled
        && let Some(Seconds(seconds)) = kafka.roll_gate.give_up_after_seconds
    {
        let sentence = format!(
            "a restarted broker becomes Ready after {seconds} s even if its replicas are behind, so a drain can stop the next one"
        );
        let is_ordered = kafka.rollout.pod_management == PodManagement::OrderedReady;
        let order = if is_ordered { " and kafka.rollout.podManagement" } else { "" };
        let fix =
            format!("after the takeover or the roll that needs it, remove kafka.rollGate.giveUpAfterSeconds{order}");
        context.warning(findings, "gate-timeout", &["kafka", "rollGate", "giveUpAfterSeconds"], sentence, fix);
    }
}

/// Seconds that a broker needs after the wait to hand over its partitions and close its logs.
const SHUTDOWN_SECONDS: u32 = 60;

/// Returns how long a hook may wait and still leave time for a clean shutdown. Large brokers have long grace periods, and need more.
fn longest_wait(grace_seconds: u32) -> u32 {
    grace_seconds.saturating_sub(SHUTDOWN_SECONDS.max(grace_seconds / 5))
}

/// Reports a `holdSeconds` so long that Kubernetes would kill brokers before they have stopped.
fn check_hold(context: &Context, findings: &mut Findings) {
    let own = &context.values.kafka;
    let (hold, grace) = (own.roll_gate.hold_seconds.0, own.termination_grace_period_seconds.0);
    if own.roll_gate.enabled && hold > 0 && hold.saturating_add(SHUTDOWN_SECONDS) > grace {
        let sentence = format!("a broker that waits for {hold} s is killed after {grace} s, before it has stopped");
        let fix = format!("set it to {} at most", grace.saturating_sub(SHUTDOWN_SECONDS));
        let fix = format!("{fix}, or kafka.terminationGracePeriodSeconds to {}", hold.saturating_add(SHUTDOWN_SECONDS));
        context.error(findings, "hold-exceeds-grace", &["kafka", "rollGate", "holdSeconds"], sentence, fix);
    }
}

/// Reports a roll gate that would never open. After the loss of all pods, the first broker waits for replicas on other
/// brokers, which `OrderedReady` starts only when the first one is Ready.
fn check_order(context: &Context, findings: &mut Findings) {
    let own = &context.values.kafka;
    let waits = own.roll_gate.enabled && own.roll_gate.give_up_after_seconds.is_none();
    let is_ordered = own.rollout.pod_management == PodManagement::OrderedReady;
    let pools = || context.facts.cluster.pools_of(&COMPONENT).filter(|pool| pool.nodes.len() > 1);
    if is_ordered && pools().any(|pool| pool.roles.is_controller) {
        let sentence = "controllers must start together, because a quorum needs more than half of them";
        let fix = "remove it: `Parallel` is the default";
        context.error(findings, "ordered-quorum", &["kafka", "rollout", "podManagement"], sentence, fix);
    } else if is_ordered && waits && pools().next().is_some() {
        let sentence = "the first broker waits for replicas on brokers that start only when it is ready";
        let fix = "remove it: `Parallel` is the default, and `cpgen apply` changes a running platform to it";
        context.error(findings, "ordered-gate", &["kafka", "rollout", "podManagement"], sentence, fix);
    }
}
