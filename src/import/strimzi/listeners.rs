//! Listeners and authorization.

use kafka_verdict::dialect::strimzi::OF_LISTENERS;

use super::addresses::{self, Address};
use crate::import::engine::report::Fate;
use crate::import::engine::{Hit, Writer, helm, row};
use crate::import::platform::authorization::Authorization;
use crate::import::platform::expose::Limits;
use crate::import::platform::input::Object;
use crate::import::platform::listeners::{Listener, Listeners, Security};
use crate::import::platform::properties::Settings;
use crate::import::platform::{Conversion, Row, To, expose, security};

const PATCH: To = To::Open("cpgen has no key for it; set it with `patches` on the Services");

/// `configuration` of a listener.
const CONFIGURATION: &[Row] = &[
    row("useServiceDnsDomain", To::Drop("brokers always advertise their full names")),
    row("brokerCertChainAndKey", To::Open("the certificate must have the new host names: put it into `tls.secret`")),
    row("maxConnections", To::Open("set `listener.name.NAME.max.connections` in kafka.config")),
    row("maxConnectionCreationRate", To::Open("set `listener.name.NAME.max.connection.creation.rate` in kafka.config")),
    row("preferredNodePortAddressType", To::Only("InternalIP", "set `expose.nodePort.advertise.host`")),
    row("createBootstrapService", To::Drop("there is one if `expose` has `bootstrap`")),
    row("bootstrap.alternativeNames", To::Open("add these names to the new certificate")),
    row("bootstrap.annotations", PATCH),
    row("bootstrap.labels", PATCH),
    row("perBrokerAnnotationsTemplate", PATCH),
    row("perBrokerLabelsTemplate", PATCH),
    row("bootstrap.loadBalancerIP", To::Open("set `expose.loadBalancer.bootstrapIP`")),
    row("externalTrafficPolicy", PATCH),
    row("finalizers", PATCH),
    row("ipFamilies", PATCH),
    row("ipFamilyPolicy", PATCH),
];

/// Converts the listeners and the authorization of a cluster.
pub fn convert(c: &mut Conversion, kafka: &Object, pools: &[&Object], settings: &mut Settings) {
    let brokers = kafka.spec.part("kafka");
    let mut between = Listener::new(c, "replication", 9091, &kafka.hit.implied("listener between brokers"));
    between.security = Security::MTLS;
    let mut clients = Vec::new();
    let sections = pools.iter().map(|pool| &pool.spec).chain([&brokers]);
    let templates: Vec<Hit> = sections.filter_map(|section| section.get("template")).collect();
    // Up to v1beta1, listeners are a map with three fixed names.
    for (name, hit) in brokers.part("listeners").entries() {
        let (port, has_tls) = match name.as_str() {
            "plain" => (9092, false),
            "tls" => (9093, true),
            _ => (9094, !hit.is_off("tls")),
        };
        c.tell(&hit.implied("port"), Fate::Mapped(format!("kafka.listeners, on port {port}")));
        clients.push(listener(c, &hit, (&name, port, has_tls), &templates));
    }
    if clients.is_empty() {
        for hit in c.list(&brokers, "listeners") {
            let name = c.text(&hit, "name", "listeners").unwrap_or_default();
            let port = c.number(&hit, "port", "listeners").unwrap_or(9092);
            clients.push(listener(c, &hit, (&name, port, hit.is_on("tls")), &templates));
        }
    }
    clients.iter().for_each(|listener| rename_properties(listener, settings));
    let authorization = brokers.get("authorization").map(|hit| authorization(c, hit, settings));
    Listeners { between, clients, authorization }.write(c);
}

/// In the properties of brokers, Strimzi calls a listener `NAME-PORT`.
fn rename_properties(listener: &Listener, settings: &mut Settings) {
    for property in OF_LISTENERS {
        let old = format!("listener.name.{}-{}.{property}", listener.old, listener.port);
        if let Some(setting) = settings.0.shift_remove(&old) {
            settings.0.insert(format!("listener.name.{}.{property}", listener.name), setting);
        }
    }
}

/// `templates` are those of the cluster and of its pools.
fn listener(c: &mut Conversion, hit: &Hit, (name, port, has_tls): (&str, u64, bool), templates: &[Hit]) -> Listener {
    let mut listener = Listener::new(c, name, port, hit);
    let mut security = Security { has_tls, ..Security::default() };
    c.within(&listener.section(), |c| {
        c.used(hit, "tls", "tls");
        if let Some(authentication) = hit.get("authentication") {
            match c.text(&authentication, "type", "authentication").as_deref() {
                Some("tls") => security = Security::MTLS,
                Some(name) if security::mechanism(name).is_some() => security.sasl = security::mechanism(name),
                _ => security.close(c, &authentication),
            }
        }
        if let Some(peers) = hit.get("networkPolicyPeers") {
            restrict(c, &peers);
        }
        let configuration = hit.first(&["configuration", "overrides"]).unwrap_or_else(|| hit.part("configuration"));
        outside(c, &listener.name, hit, &configuration, templates);
        c.walk(&[CONFIGURATION], &configuration);
        c.walk(&[], hit);
    });
    listener.security = security;
    listener
}

fn restrict(c: &mut Conversion, peers: &Hit) {
    let path = ["kafka", "networkPolicy", "from"];
    let earlier = c.draft.get(&path).and_then(|from| from.as_array());
    let own = peers.items().into_iter().map(|peer| helm::json(&peer.tree));
    let all: Vec<_> = own.filter(|peer| earlier.is_none_or(|earlier| earlier.contains(peer))).collect();
    c.draft.set(&["kafka", "networkPolicy", "enabled"], true, peers.origin());
    c.draft.set(&path, all, peers.origin());
    c.open(
        peers,
        "kafka.networkPolicy has one list for all listeners, so it has only the peers that all of them admit; check it",
    );
}

/// Converts the type of a listener, and the addresses of its brokers.
fn outside(c: &mut Conversion, name: &str, listener: &Hit, configuration: &Hit, templates: &[Hit]) {
    let kind = listener.part("type");
    let way = match c.text(listener, "type", "expose").as_deref() {
        None | Some("internal") => return,
        Some("nodeport") => "nodePort",
        Some("loadbalancer") => "loadBalancer",
        Some("ingress") => "ingress",
        Some("route") => "route",
        Some("cluster-ip") => "clusterIP",
        Some(_) => {
            return c.open(&kind, "the listener is internal now; `expose` has the ways to reach it from outside");
        }
    };
    let to = format!("expose.{way}");
    let brokers = addresses::read(c, configuration, &to);
    let hosts: Vec<_> = brokers.iter().filter_map(|broker| Some((broker.old_id, broker.host.clone()?))).collect();
    let patterns = ["advertisedHostTemplate", "hostTemplate"].map(|key| c.text(configuration, key, &to));
    let template = patterns.into_iter().flatten().next().map(|text| text.replace("{nodeId}", "{id}"));
    let host = template.filter(|text| !text.contains("{nodePodName}")).or_else(|| expose::pattern(&hosts));
    let mut limits = Limits { others: listener.get("networkPolicyPeers").into_iter().collect(), ..Limits::default() };
    if way != "nodePort" {
        add_limits(&mut limits, way, configuration, templates);
        let ip = |broker: &Address| broker.source.get("loadBalancerIP");
        let has_ips = way == "loadBalancer" && addresses::all_have(c, &brokers, |broker| ip(broker).is_some());
        if !has_ips {
            // An IP can be all that keeps a load balancer private.
            limits.others.extend(brokers.iter().filter_map(ip).chain(configuration.get("bootstrap.loadBalancerIP")));
        }
        let needs_no_pattern = has_ips || addresses::all_have(c, &brokers, |broker| broker.host.is_some());
        let host = host.or(needs_no_pattern.then(String::new));
        if expose::hosts(c, &kind, way, host.clone(), &limits) {
            c.below(&["expose", way], |c| balanced(c, configuration, way));
            addresses::write(c, &brokers, name, way, &host.unwrap_or_default());
            if way == "clusterIP" {
                c.open(&kind.implied("router"), "lead your router to the new Services");
            }
        } else if let Some(ranges) = configuration.get("loadBalancerSourceRanges") {
            c.open(&ranges, "set them as `sourceRanges` when you expose the listener");
        }
    } else if limits.copy(c, &kind, way) {
        expose::node_ports(c, &kind, &brokers.iter().filter_map(|broker| broker.node_port).collect::<Vec<_>>());
        if let Some(port) = c.number(configuration, "bootstrap.nodePort", &to) {
            c.set(&["expose", way, "bootstrap"], port, kind.origin());
        } else {
            c.open(
                &kind.implied("bootstrap"),
                format!(
                    "Kubernetes chose the node port that leads to any broker; set one in {}",
                    c.path("expose.nodePort.bootstrap")
                ),
            );
        }
        match host {
            Some(host) => c.set(&["expose", way, "advertise", "host"], host, kind.origin()),
            None if hosts.is_empty() && configuration.get("preferredNodePortAddressType").is_some() => {}
            None if hosts.is_empty() => expose::public_nodes(c, &kind),
            None => c.open(&kind, "the hosts follow no pattern; set each in `advertise` of kafka.brokers"),
        }
    }
    const BROKER: &[Row] = &[
        row("annotations", To::Open("set `annotations` in `expose`, with `{id}` for the broker")),
        row("advertisedPort", To::Open("set it in `advertise` of kafka.brokers")),
        row("labels", PATCH),
        row("loadBalancerIP", To::Open("set it in `advertise` of kafka.brokers")),
    ];
    brokers.iter().for_each(|broker| c.walk(&[BROKER], &broker.source));
}

/// Adds what the listener and the templates set on the objects that clients outside connect to.
fn add_limits(limits: &mut Limits, way: &str, configuration: &Hit, templates: &[Hit]) {
    let objects = match way {
        "ingress" => ["perPodIngress", "externalBootstrapIngress"],
        "route" => ["perPodRoute", "externalBootstrapRoute"],
        _ => ["perPodService", "externalBootstrapService"],
    };
    let [of_brokers, of_bootstrap] =
        objects.map(|key| templates.iter().filter_map(|all| all.get(key)).collect::<Vec<_>>());
    let (brokers, bootstrap) = (configuration.part("brokers").items(), configuration.part("bootstrap"));
    let annotations = |object: &Hit| object.get("metadata.annotations");
    // If pools differ, the annotations of one would hold for all.
    let mut of_pools = of_brokers.iter().filter_map(annotations);
    limits.annotations.extend(of_pools.next());
    let first = limits.annotations.first().map(|first| helm::json(&first.tree));
    let (same, differing): (Vec<Hit>, Vec<Hit>) = of_pools.partition(|other| Some(helm::json(&other.tree)) == first);
    limits.annotations.extend(same);
    limits.others.extend(differing);
    if let Some(template) = configuration.get("perBrokerAnnotationsTemplate") {
        let has_variables =
            helm::json(&template.tree).as_object().into_iter().flatten().any(|(name, value)| {
                name != expose::DNS_NAME && value.as_str().is_some_and(|text| text.contains("{node"))
            });
        if has_variables { &mut limits.others } else { &mut limits.annotations }.push(template);
    }
    limits.of_brokers.extend(brokers.iter().map(|broker| broker.part("annotations")));
    limits.of_bootstrap.extend(of_bootstrap.iter().filter_map(annotations).chain(bootstrap.get("annotations")));
    let of_templates = of_brokers.iter().chain(&of_bootstrap);
    limits
        .others
        .extend(of_templates.filter_map(|object| object.first(&["metadata.labels", "loadBalancerSourceRanges"])));
    limits.others.extend(brokers.iter().chain([&bootstrap]).filter_map(|object| object.get("labels")));
    limits.others.extend(configuration.get("perBrokerLabelsTemplate"));
}

fn balanced(c: &mut Conversion, configuration: &Hit, way: &str) {
    let keys = [
        ("bootstrap.host", "bootstrap"),
        ("bootstrap.loadBalancerIP", "bootstrapIP"),
        ("class", "class"),
        ("loadBalancerSourceRanges", "sourceRanges"),
    ];
    let lacks_bootstrap = way == "loadBalancer" && configuration.is_off("createBootstrapService");
    if let Some(host) = configuration.get("bootstrap.host").filter(|_| lacks_bootstrap) {
        c.ignore(&host, "the listener has no bootstrap Service");
    }
    let fits = |to: &str| match to {
        "bootstrap" => !lacks_bootstrap,
        "bootstrapIP" => way == "loadBalancer" && !lacks_bootstrap,
        _ => way == "loadBalancer" || (to, way) == ("class", "ingress"),
    };
    for (key, to) in keys.into_iter().filter(|(_, to)| fits(to)) {
        if let Some(hit) = configuration.get(key) {
            c.map(&hit, to, helm::json(&hit.tree));
        }
    }
    if way == "ingress" {
        c.set(&["annotations", "nginx.ingress.kubernetes.io/ssl-passthrough"], "true", "as Strimzi sets it");
    }
}

fn authorization(c: &mut Conversion, hit: Hit, settings: &mut Settings) -> Authorization {
    let mut authorization = Authorization::of_operator(c, hit, "User:");
    let allows = settings.take(c, "allow.everyone.if.no.acl.found", "authorization.allowIfNoAcl");
    allows.iter().for_each(|(value, hit)| authorization.read_default(c, value, hit));
    authorization
}
