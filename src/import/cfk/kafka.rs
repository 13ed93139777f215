//! Brokers, controllers and ZooKeeper of CFK.

use super::{access, image, workload};
use crate::import::engine::{Hit, Writer, row};
use crate::import::platform::authorization::Authorization;
use crate::import::platform::input::Object;
use crate::import::platform::listeners::{Listener, Listeners, Security};
use crate::import::platform::properties::{self, Settings};
use crate::import::platform::{Conversion, Row, To, overrides, security, version};
use crate::model::part::sasl::Mechanism;

const CERTIFICATES: To = To::Drop("the new listeners have a Secret of their own");

const KAFKA: &[Row] = &[
    row("tls", CERTIFICATES),
    row("dependencies.zookeeper", To::Drop("the new platform has its own metadata")),
    row("dependencies.kRaftController", To::Drop("the new platform has its own metadata")),
    row("dependencies.kafkaRest", workload::RBAC),
    row(
        "dependencies.schemaRegistry",
        To::Open("for schema validation, set `confluent.schema.registry.url` in kafka.config"),
    ),
    row("services.mds", workload::RBAC),
    row("services.kafkaRest", To::Open("cpgen does not secure or expose the brokers' REST API; use `restProxy`")),
    row("identityProvider", workload::RBAC),
    row("rackAssignment", To::Open("brokers take their zone as rack from Kubernetes 1.35 on; before, use pools")),
];

const QUORUM: &[Row] = &[
    row("configOverrides.server", To::Code(properties::convert)),
    row("configOverrides.peers", OWN),
    row("peers", OWN),
    row("controllerQuorumVoters", OWN),
    row("clusterID", To::Drop("the new cluster needs an id of its own")),
    row("dynamicQuorumConfig", To::Feature("set `kraft.quorum: dynamic`, from Confluent Platform 8.2 on")),
    row("authorization", To::Drop("controllers follow kafka.authorization")),
    row("identityProvider", workload::RBAC),
    row("tls", CERTIFICATES),
];

const OWN: To = To::Open("cpgen runs the whole quorum in one Kubernetes cluster");

/// Converts a Kafka, and the quorum that it names among the `resources`.
pub fn convert(c: &mut Conversion, kafka: &Object, resources: &[&Object]) {
    let spec = &kafka.spec;
    let has = |kind: &str| resources.iter().any(|one| one.kind == kind);
    let names_zookeeper = spec.get("dependencies.zookeeper").is_some();
    let had_kraft = spec.get("dependencies.kRaftController").is_some() || (!names_zookeeper && has("KRaftController"));
    let main = spec.part("image.application");
    image::platform(c, &main, had_kraft);
    let (kind, reference) = match had_kraft {
        true => ("KRaftController", "dependencies.kRaftController.clusterRef.name"),
        false => ("Zookeeper", "dependencies.zookeeper.endpoint"),
    };
    let wanted = spec.text(reference).unwrap_or_default();
    let quorums = || resources.iter().filter(|one| matches!(one.kind.as_str(), "Zookeeper" | "KRaftController"));
    let of_kind = || quorums().filter(|one| one.kind == kind);
    let used = of_kind().find(|one| wanted.split([':', '.']).next() == Some(&one.name)).or(of_kind().next());
    for other in quorums().filter(|one| used.is_none_or(|used| used.hit.key != one.hit.key)) {
        c.leave(&other.hit, "the brokers do not use it");
    }
    match used {
        None => c.open(&kafka.hit.implied(kind), "it is not in the input, so the new quorum has cpgen's defaults"),
        Some(one) if !had_kraft => version::zookeeper(c, &one.hit, |c| quorum(c, &one.spec, &main)),
        Some(one) if c.has_kraft => c.within(&["kraft"], |c| quorum(c, &one.spec, &main)),
        Some(one) => c.leave(&one.hit, "the new platform has ZooKeeper"),
    }
    for path in ["dependencies.zookeeper", "dependencies.kRaftController.controllerListener"] {
        let hit = spec.part(path);
        if hit.is_on("tls.enabled") || hit.get("authentication").is_some() {
            security::quorum(c, &hit.implied("security"));
        }
    }
    c.within(&["kafka"], |c| {
        workload::begin(c, spec, &main);
        let mut settings = Settings::default();
        settings.read(c, spec, "configOverrides.server");
        let mut listeners = listeners(c, kafka);
        overrides::adopt(c, &mut listeners, &mut settings);
        listeners.write(c);
        settings.write(c);
        c.walk(&[KAFKA, workload::ROWS], spec);
    });
}

fn quorum(c: &mut Conversion, spec: &Hit, main: &Hit) {
    workload::begin(c, spec, main);
    for hit in ["tls", "authentication", "listeners.controller"].iter().filter_map(|path| spec.get(path)) {
        security::quorum(c, &hit);
    }
    c.walk(&[QUORUM, workload::ROWS], spec);
}

fn listeners(c: &mut Conversion, kafka: &Object) -> Listeners {
    let spec = &kafka.spec;
    let internal = listener(c, kafka, &spec.part("listeners.internal"), ("internal", 9071), Security::default());
    // A listener without settings is no less secure than the internal one.
    let mut like_internal =
        |name, port| listener(c, kafka, &spec.part(&format!("listeners.{name}")), (name, port), internal.security);
    let (between, external) = (like_internal("replication", 9072), like_internal("external", 9092));
    let mut clients = vec![internal, external];
    for hit in c.list(spec, "listeners.custom") {
        let name = c.text(&hit, "name", "listeners").unwrap_or_default();
        let port = c.number(&hit, "port", "listeners").unwrap_or(9094);
        clients.push(listener(c, kafka, &hit, (&name, port), Security::default()));
    }
    let authorization = spec.get("authorization").map(|hit| Authorization::of_operator(c, hit, ""));
    Listeners { between, clients, authorization }
}

fn listener(c: &mut Conversion, kafka: &Object, hit: &Hit, (name, port): (&str, u64), unset: Security) -> Listener {
    const LISTENER: &[Row] = &[
        row("tls", CERTIFICATES),
        row("authentication.jaasConfig", USERS),
        row("authentication.jaasConfigPassThrough", USERS),
        row(
            "authentication.oauthSettings",
            To::Drop("write them as `authentication.oauth` of the listener: see docs/security.md"),
        ),
    ];
    const USERS: To = To::Drop("cpgen reads users in another format, from a Secret of its own");
    let mut listener = Listener::new(c, name, port, hit);
    let security = c.within(&listener.section(), |c| {
        let security = if hit.entries().is_empty() { unset } else { of(c, hit) };
        access::brokers(c, hit, &kafka.name);
        security
    });
    if let Some(rules) = hit.get("authentication.principalMappingRules").filter(|_| name != "replication") {
        let property = format!("listener.name.{}.ssl.principal.mapping.rules", listener.name);
        c.property(&rules, &property, rules.items().iter().filter_map(Hit::value).collect::<Vec<_>>().join(","));
    }
    c.within(&listener.section(), |c| c.walk(&[LISTENER], hit));
    listener.security = security;
    listener
}

/// Returns the security of a listener, or of a connection to one.
pub fn of(c: &mut Conversion, hit: &Hit) -> Security {
    let mut security = Security { has_tls: c.is_on(hit, "tls.enabled", "tls"), ..Security::default() };
    let kind = hit.part("authentication.type");
    match c.text(hit, "authentication.type", "authentication").as_deref() {
        None if hit.get("authentication").is_none() => {}
        Some("none") => {}
        Some("mtls") => security = Security::MTLS,
        Some("plain") => security.sasl = Some(Mechanism::Plain),
        Some("ldap") => {
            security.sasl = Some(Mechanism::Plain);
            c.open(&kind, "cpgen does not ask LDAP: the listener has PLAIN, with the users in a Secret");
        }
        _ => security.close(c, &kind),
    }
    if let Some(wanted) = c.text(hit, "authentication.mtls.sslClientAuthentication", "tls.clientAuth") {
        security.has_tls = true;
        security.client_auth = Some(if wanted == "requested" { "requested" } else { "required" });
    }
    security
}
