use indexmap::IndexMap;
use kube_verdict::source::Findings;

use super::{Context, InstancePlan};
use crate::model::part::lines::Feature;
use crate::model::part::quantity::bytes;
use crate::model::part::resources::Resources;

/// The smallest heap with which a process of Confluent Platform starts.
const SMALLEST_HEAP: u64 = 16 << 20;

/// Reports a heap that is too small to start, or too large for the container.
pub fn check_heap(context: &Context, plan: &InstancePlan, findings: &mut Findings) {
    let (heap, resources) = (&plan.workload.heap, &plan.workload.resources);
    let Some(size) = plan.java.heap.bytes(heap.as_ref(), resources.memory()) else { return };
    let mut error = |key: &[&str], sentence: String, fix: String| {
        context.error(findings, "heap-size", &[&plan.section[..], key].concat(), sentence, fix);
    };
    if size < SMALLEST_HEAP {
        let key: &[&str] = match (heap, resources.limits.contains_key("memory")) {
            (Some(_), _) => &["heap"],
            (None, true) => &["resources", "limits", "memory"],
            (None, false) => &["resources", "requests", "memory"],
        };
        let sentence = format!("the heap would have {size} bytes, and no component starts with less than 16Mi");
        error(key, sentence, "write more, with its unit, as in 512Mi or 4Gi".into());
    }
    if let (Some(heap), Some(limit)) = (heap, resources.limits.get("memory"))
        && heap.count() >= limit.units()
    {
        let sentence = format!("a heap of {} does not fit into the memory limit of {}", heap.0, limit.0);
        let section = plan.section.join(".");
        let fix = format!("raise {section}.resources.limits.memory: a process takes more memory than its heap");
        error(&["heap"], sentence, fix);
    } else if size >= SMALLEST_HEAP {
        check_room(context, plan, size, findings);
    }
}

/// The MiB that the container of a server takes beside its heap, by component. `docs/reference/memory.md` has the measurements.
const BESIDE_HEAP: [(&str, u64); 7] = [
    ("connect", 384),
    ("kafka", 448),
    ("kraft", 192),
    ("ksql", 384),
    ("rest-proxy", 192),
    ("schema-registry", 192),
    ("zookeeper", 128),
];

fn check_room(context: &Context, plan: &InstancePlan, heap: u64, findings: &mut Findings) {
    let workload = plan.workload;
    let needed = BESIDE_HEAP.iter().find(|(component, _)| *component == plan.component.name);
    let (Some((_, needed)), Some(limit)) = (needed, workload.resources.limits.get("memory")) else { return };
    // Jobs have no ports.
    let is_known_server =
        !plan.ports.is_empty() && !workload.env.contains_key(&format!("{}_HEAP_OPTS", plan.java.prefix));
    let (room, heap) = (limit.units().saturating_sub(heap) >> 20, heap >> 20);
    if is_known_server && room < *needed {
        let sentence = format!(
            "the memory limit leaves {room}Mi beside a heap of {heap}Mi, and this server takes {needed}Mi there"
        );
        let with_headroom = ((heap + needed) * 10 / 9).next_multiple_of(128);
        let fix = format!("set `heap: {heap}Mi` with a memory limit of {with_headroom}Mi, or set a smaller `heap`");
        let key: &[&str] = if workload.heap.is_some() { &["heap"] } else { &["resources", "limits", "memory"] };
        context.warning(findings, "tight-memory", &[&plan.section[..], key].concat(), sentence, fix);
    }
}

/// The endings of properties whose value is a number of brokers that must exist.
const BROKERS: &[&str] =
    &["replication.factor", ".topic.replicas", ".replication", "min.insync.replicas", ".topic.min.isr", ".log.min.isr"];

/// True if the value of a property is a number of brokers that must exist.
pub fn counts_brokers(property: &str) -> bool {
    BROKERS.iter().any(|end| property.ends_with(end))
}

/// Returns the properties in `config` that need a number of brokers, with this number.
pub fn brokers_needed(config: &IndexMap<String, String>) -> impl Iterator<Item = (&str, u32)> {
    let of_brokers = config.iter().filter(|(name, _)| counts_brokers(name));
    of_brokers.filter_map(|(name, value)| Some((name.as_str(), value.trim().parse().ok()?)))
}

/// True if a number above the number of brokers does no harm. From Kafka 3.7 on (7.7 of the platform), a write never
/// needs more replicas than the topic has. Schema Registry lowers the replication factor of its topic.
fn is_lowered(context: &Context, property: &str) -> bool {
    let is_new = context.version(&context.values.kafka.version).has(Feature::CappedMinIsr);
    property == "kafkastore.topic.replication.factor"
        || is_new && (property.contains(".insync.") || property.ends_with(".min.isr"))
}

/// Reports a replication factor above the number of brokers. Kafka would never create such a topic, or never accept a
/// write.
pub fn check_replication(context: &Context, plan: &InstancePlan, findings: &mut Findings) {
    // Values without a broker have an error of their own.
    let Some(kafka) = context.facts.kafka.as_ref().filter(|kafka| kafka.brokers > 0) else { return };
    let needed = brokers_needed(&plan.workload.config).filter(|(_, needed)| *needed > kafka.brokers);
    for (property, needed) in needed.filter(|(property, _)| !is_lowered(context, property)) {
        let path = [&plan.section[..], &["config", property]].concat();
        let sentence = format!("`{property}` needs {needed} brokers, and Kafka has {}", kafka.brokers);
        let key = if kafka.external { "external.kafka.brokers" } else { "kafka.replicas" };
        let fix = format!("lower it, or remove it and let it follow {key}");
        context.error(findings, "too-few-brokers", &path, sentence, fix);
    }
}

/// Reports requests above their limit, which the API server refuses, and fractions of a byte, which it accepts.
pub fn check_resources(context: &Context, section: &[&str], resources: &Resources, findings: &mut Findings) {
    for (name, limit) in &resources.limits {
        let Some(request) = resources.requests.get(name).filter(|r| r.amount() > limit.amount()) else {
            continue;
        };
        let path = [section, &["limits", name]].concat();
        let sentence = format!("the container asks for {} of {name} and may use {}", request.0, limit.0);
        let fix = format!("raise the limit, or lower {}.requests.{name}", section.join("."));
        context.error(findings, "request-over-limit", &path, sentence, fix);
    }
    for (kind, amounts) in [("requests", &resources.requests), ("limits", &resources.limits)] {
        for (name, amount) in
            amounts.iter().filter(|(name, _)| ["memory", "ephemeral-storage"].contains(&name.as_str()))
        {
            if amount.units() != 0
                && let Err(problem) = bytes(&amount.0)
            {
                let path = [section, &[kind, name]].concat();
                context.error(findings, "bad-format", &path, problem.sentence, problem.fix);
            }
        }
    }
}
