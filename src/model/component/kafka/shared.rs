//! The objects that all pools share: ServiceAccount, Services, disruption budget and NetworkPolicy.

use std::collections::BTreeSet;

use indexmap::IndexMap;
use kube_verdict::pod::items;
use serde_json::{Map, Value, json};

use super::advertise::Listeners;
use super::{COMPONENT, gate};
use crate::model::binding::admitted_namespaces;
use crate::model::part::listener::Listener;
use crate::model::resolved::{
    CONTROLLER_CLIENTS, Context, Instance, METRICS, TemplateObject, all_pools, clients_rule, open_rule, policy, ports,
};

/// Returns the labels of the pods of all pools. `main` is the instance of `kafka` itself.
pub fn selector(context: &Context, main: &Instance) -> IndexMap<String, String> {
    if context.facts.cluster.has_named_pools() { all_pools(context, &COMPONENT) } else { main.selector.clone() }
}

/// Adds them to the first of the pools' instances.
pub fn add(context: &Context, instances: &mut [Instance], listeners: &Listeners) {
    let rules = ingress(context, instances);
    let pods = instances.iter().map(|instance| instance.replicas).sum();
    // One policy covers them all.
    instances.iter_mut().for_each(|instance| instance.network_policy.enabled = false);
    let (Some(main), Some(pool)) = (instances.first_mut(), context.facts.cluster.pools.first()) else { return };
    let selector = selector(context, main);
    let mut ports = listeners.ports();
    ports.extend(main.ports.iter().find(|port| port.name == METRICS).cloned());
    main.add_service_account(&pool.workload);
    main.add_client_service(&pool.workload, &selector, &ports);
    if has_controllers(context) {
        ports.extend(context.values.kraft.ports());
    }
    // A mesh protects only the ports that it knows from Services.
    ports.extend(main.ports.iter().find(|port| port.name == "jolokia").cloned());
    main.add_headless_service(&selector, &ports);
    if let Some(name) = gate::ready_service(context) {
        let fields = Map::from_iter([("selector".to_owned(), json!(selector))]);
        main.objects.push(TemplateObject { name, ..main.object("service-ready.yaml", fields) });
    }
    main.add_budget(&pool.workload, &selector, pods);
    if !rules.is_empty() {
        main.objects.push(policy(main, &selector, rules));
    }
    let shared = main.headless_service.clone();
    for pool in instances.iter_mut().filter(|pool| pool.headless_service != shared) {
        pool.add_headless_service(&pool.selector.clone(), &ports);
    }
}

/// True if a pool of `kafka` has the role of a controller.
pub fn has_controllers(context: &Context) -> bool {
    context.facts.cluster.pools_of(&COMPONENT).any(|pool| pool.roles.is_controller)
}

/// Returns the rules of the NetworkPolicy, or none if there is no policy. `kraft.networkPolicy` decides about the controller
/// port, and `kafka.networkPolicy` about the others.
fn ingress(context: &Context, instances: &[Instance]) -> Vec<Value> {
    let (own, of_controllers) = (&context.values.kafka.network_policy, &context.values.kraft.network_policy);
    let guards_controllers = has_controllers(context) && of_controllers.enabled;
    let is_derived = context.values.security.network_policies;
    if !own.enabled && !guards_controllers && !is_derived {
        return Vec::new();
    }
    let mut clients = if own.enabled { clients_rule(context, COMPONENT.clients, &own.from) } else { json!({}) };
    let mut rules = Vec::new();
    let mut open = other_ports(context, instances);
    if guards_controllers {
        rules.push(clients_rule(context, CONTROLLER_CLIENTS, &of_controllers.from));
    } else {
        open.extend(context.values.kraft.ports().iter().map(|port| port.port).filter(|_| has_controllers(context)));
    }
    if is_derived {
        let mut inner = clients_rule(context, &[], &[]);
        let own = inner_ports(context);
        open.retain(|port| !own.contains(port));
        inner["ports"] = ports(own);
        rules.push(inner);
    }
    if guards_controllers || is_derived {
        clients["ports"] = ports(open);
    }
    rules.push(clients);
    if own.enabled {
        rules.extend(open_rule(instances));
        rules.extend(admitted_namespaces(context.values).into_iter().map(binding_rule));
    }
    rules
}

/// Returns the rule that admits the applications in some namespaces to one port.
fn binding_rule((port, namespaces): (u32, BTreeSet<Option<&str>>)) -> Value {
    let peer = |namespace: Option<&str>| match namespace {
        Some(name) => json!({ "namespaceSelector": { "matchLabels": { "kubernetes.io/metadata.name": name } } }),
        None => json!({ "podSelector": {} }),
    };
    json!({ "from": namespaces.into_iter().map(peer).collect::<Value>(), "ports": ports([port].into()) })
}

/// Returns the ports that only the platform's own pods dial: those of replication and of Jolokia.
fn inner_ports(context: &Context) -> BTreeSet<u32> {
    let own = &context.values.kafka;
    let between = own.listeners.get(&own.inter_broker_listener);
    let is_inner =
        |listener: &&Listener| own.inter_broker_listener != own.client_listener && listener.expose.ways().is_empty();
    between.filter(is_inner).map(|listener| listener.port.0).into_iter().chain([own.roll_gate.port.0]).collect()
}

/// Returns all ports of the pods but those of controllers. Not every network plugin knows ranges of ports.
fn other_ports(context: &Context, instances: &[Instance]) -> BTreeSet<u32> {
    let mut all = BTreeSet::new();
    let of_controllers = &context.values.kraft.listeners;
    for instance in instances {
        all.extend(instance.ports.iter().filter(|port| !of_controllers.contains_key(&port.name)).map(|port| port.port));
        all.extend(&instance.exposed);
        let of_sidecars = instance.sidecars.iter().chain(&instance.init_containers).flat_map(|one| items(one, "ports"));
        all.extend(of_sidecars.filter_map(|port| u32::try_from(port["containerPort"].as_u64()?).ok()));
    }
    all
}
