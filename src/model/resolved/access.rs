use std::collections::BTreeSet;

use indexmap::IndexMap;
use kube_verdict::pod::items;
use serde_json::{Map, Value, json};

use super::{Component, Context, Instance, METRICS, PLATFORM_LABEL, TemplateObject};

/// Adds the NetworkPolicy of an instance, if its settings ask for one.
pub fn protect(context: &Context, component: &Component, instance: &mut Instance) {
    let settings = &instance.network_policy;
    // Brokers outside this platform must reach their quorum, and only `from` can say where they run.
    let serves_others = component.clients.contains(&"kafka") && !context.values.kafka.enabled;
    if context.values.security.network_policies && component.clients.is_empty() && component.name != "kafka" {
        return derive(context, component, instance);
    }
    if !settings.enabled || serves_others && settings.from.is_empty() {
        return;
    }
    let mut rules = vec![clients_rule(context, component.clients, &settings.from)];
    rules.extend(open_rule([&*instance]));
    instance.objects.push(policy(instance, &instance.selector, rules));
}

/// Adds the policy of a client of Kafka. Applications dial its first port, and only its own pods the others.
fn derive(context: &Context, component: &Component, instance: &mut Instance) {
    let Some(first) = instance.ports.first().filter(|port| port.name != METRICS) else { return };
    let settings = &instance.network_policy;
    // Nodes push their metrics to the Prometheus beside Control Center.
    let inner = if component.name == "control-center" { &["kafka", "kraft"][..] } else { &[component.name] };
    let mut public = if settings.enabled { clients_rule(context, &[], &settings.from) } else { json!({}) };
    let of_sidecars = instance.sidecars.iter().filter(|_| component.name != "control-center");
    let of_sidecars = of_sidecars.flat_map(|one| items(one, "ports")).filter_map(|port| port["containerPort"].as_u64());
    public["ports"] = ports(of_sidecars.filter_map(|port| u32::try_from(port).ok()).chain([first.port]).collect());
    let mut rules = vec![clients_rule(context, inner, &[]), public];
    rules.extend(open_rule([&*instance]));
    instance.objects.push(policy(instance, &instance.selector, rules));
}

/// Returns the rule that admits `from` and these components of the platform, or all of them if the list is empty.
pub fn clients_rule(context: &Context, components: &[&str], from: &[Value]) -> Value {
    let mut own = json!({ "matchLabels": { PLATFORM_LABEL: context.values.name.0 } });
    if !components.is_empty() {
        // Only the Job that unregisters brokers talks to controllers, to lift the cordons of stopped brokers.
        let is_needed = |name: &&&str| **name != "operations" || context.facts.unregisters_brokers;
        let components: Vec<&&str> = components.iter().filter(is_needed).collect();
        own["matchExpressions"] = json!([{ "key": "app.kubernetes.io/name", "operator": "In", "values": components }]);
    }
    json!({ "from": ([&[json!({ "podSelector": own })], from].concat()) })
}

/// Iterates over the ports that everybody may use: metrics, and those that are exposed.
pub fn open_ports(instance: &Instance) -> impl Iterator<Item = u32> {
    let metrics = instance.ports.iter().filter(|port| port.name == METRICS).map(|port| port.port);
    instance.exposed.iter().copied().chain(metrics)
}

/// Returns the rule that admits everybody to the [`open_ports`]. `None` if there are none.
pub fn open_rule<'i>(instances: impl IntoIterator<Item = &'i Instance>) -> Option<Value> {
    let open = BTreeSet::from_iter(instances.into_iter().flat_map(open_ports));
    (!open.is_empty()).then(|| json!({ "ports": ports(open) }))
}

/// Returns the `ports` of a rule.
pub fn ports(numbers: BTreeSet<u32>) -> Value {
    numbers.into_iter().map(|port| json!({ "port": port })).collect()
}

/// Returns a NetworkPolicy with the name of an instance.
pub fn policy(instance: &Instance, selector: &IndexMap<String, String>, rules: Vec<Value>) -> TemplateObject {
    let fields = [("selector".to_string(), json!(selector)), ("ingress".to_string(), json!(rules))];
    instance.object("networkpolicy.yaml", Map::from_iter(fields))
}
