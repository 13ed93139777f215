//! Names that the DNS of Kubernetes does not know.

use serde_json::Value;

use crate::change::words::quoted;
use crate::judge::pods::placement::Wrong;
use crate::judge::{At, Fault, found, is_unknown, when};
use crate::platform::process::{Process, Program};
use crate::platform::{Platform, has_address};

const ADVERTISED: &str = "advertised.listeners";

pub fn faults<'o>(process: &Process<'o>, platform: &Platform<'o>) -> Vec<Fault<'o>> {
    let of_pods = || {
        pod(process, platform)
            .or_else(|| nameless(process, platform))
            .or_else(|| without_service(process, platform))
            .or_else(|| with_address(process, platform))
    };
    let of_node =
        resolver(process).map(|(field, sentence, fix)| process.warns("pod-address", At::Pod(field), sentence, fix));
    found([when(process.is_in_cluster(), of_pods), of_node, namespace(process, platform), ksql_address(process)])
}

/// Returns the hosts at which others are told to reach a process, each with its property.
fn advertised_hosts<'p>(process: &'p Process) -> Vec<(&'static str, &'p str)> {
    let properties: &[&'static str] = match process.program {
        Program::Kafka => &[ADVERTISED],
        // A single server passes no request on.
        _ if process.replicas < 2 => &[],
        Program::Connect => &["rest.advertised.host.name"],
        Program::SchemaRegistry => &["host.name"],
        Program::Ksql => &["ksql.advertised.listener"],
        Program::RestProxy => &["host.name", ADVERTISED],
        _ => &[],
    };
    hosts(process, properties)
}

/// Returns the hosts in lists of addresses, each with its property.
fn hosts<'p>(process: &'p Process, properties: &[&'static str]) -> Vec<(&'static str, &'p str)> {
    let addresses = properties.iter().flat_map(|name| process.list(name).take(100).map(move |text| (*name, text)));
    addresses.filter_map(|(name, text)| Some((name, text.rsplit(['/', '@']).next()?.split(':').next()?))).collect()
}

/// A pod has a name only in the Service that its StatefulSet names.
fn pod<'o>(process: &Process<'o>, platform: &Platform<'o>) -> Option<Fault<'o>> {
    let quorum = hosts(process, &["controller.quorum.voters", "controller.quorum.bootstrap.servers"]);
    let wrong = advertised_hosts(process).into_iter().chain(quorum).filter_map(|(property, host)| {
        let mut labels = host.split('.');
        let (first, second) = (labels.next()?, labels.next()?);
        let set = set_of(process, platform, first)?;
        let service = set.value.pointer("/spec/serviceName").and_then(Value::as_str).unwrap_or_default();
        // A name of another domain, such as `kafka-0.example.com`, belongs to somebody else.
        let is_inside = labels
            .clone()
            .next()
            .is_none_or(|third| third == process.id.namespace || labels.clone().any(|label| label == "svc"));
        (is_inside && second != service && !second.starts_with('{')).then_some((property, host, service))
    });
    let (property, host, service) = wrong.take(1).next()?;
    let sentence = match service {
        "" => format!("{} has no address, because the StatefulSet has no `serviceName`", quoted(host)),
        service => format!(
            "{} has no address: pods of this StatefulSet have names only in Service {}",
            quoted(host),
            quoted(service)
        ),
    };
    let fix = if service.is_empty() {
        "set `serviceName` to a headless Service".to_owned()
    } else {
        format!("write `POD.{service}`")
    };
    Some(process.harms("pod-address", property, sentence, fix))
}

/// DNS knows no pod by its bare name, and no pod of a Deployment by any name.
fn nameless<'o>(process: &Process<'o>, platform: &Platform<'o>) -> Option<Fault<'o>> {
    let is_deployment = process.id.kind == "Deployment" && process.pod.get("subdomain").is_none();
    // A Service or a search domain can make the bare name known, and in the network of the node it is that of the node.
    let is_known = || {
        platform.service(&format!("{}-{}", process.id.name, process.ordinals().start), process.namespace()).is_some()
            || process.pod.get("dnsConfig").is_some()
            || process.pod["hostNetwork"] == true
    };
    let is_lost = |(_, host): &(&str, &str)| match host.strip_prefix("{pod}") {
        Some("") => is_deployment || process.id.kind == "StatefulSet" && !is_known(),
        Some(_) => is_deployment,
        None => false,
    };
    let (property, _) = advertised_hosts(process).into_iter().find(is_lost).filter(|_| process.is_in_cluster())?;
    let who = if process.program == Program::Kafka { "clients" } else { "requests" };
    let (cause, fix) = match (is_deployment, process.program) {
        (true, Program::Kafka) => (NO_NAMES, "use a StatefulSet with a headless Service"),
        (true, _) => (NO_NAMES, "take the address of the pod: `$(POD_IP)`, with `POD_IP` from `status.podIP`"),
        (false, _) => {
            ("DNS knows it only with the name of its Service", "write `POD.SERVICE`, with a headless Service")
        }
    };
    const NO_NAMES: &str = "pods of a Deployment have no address under their names";
    Some(process.harms("pod-address", property, format!("{who} are sent to the name of a pod, and {cause}"), fix))
}

/// Returns the advertised name that a pod has in the Service of its StatefulSet: the property, the host and the Service.
fn name_in_service<'p>(process: &'p Process) -> Option<(&'static str, &'p str, &'p str)> {
    let service = process.value["spec"]["serviceName"].as_str()?;
    let is_in_it = |(_, host): &(&str, &str)| host.split('.').take(2).eq(["{pod}", service]);
    advertised_hosts(process).into_iter().find(is_in_it).map(|(property, host)| (property, host, service))
}

/// Finds a StatefulSet that names another Service than the one that was made for its pods.
fn without_service<'o>(process: &Process<'o>, platform: &Platform<'o>) -> Option<Fault<'o>> {
    let (property, host, name) = name_in_service(process)?;
    let services = platform.services_of(&process.id.name, process.namespace());
    let (headless, _) = services.iter().find(|(_, value)| !has_address(value))?;
    platform.service(name, process.namespace()).is_none().then(|| {
        let sentence = format!("{} has no address, because there is no Service {}", quoted(host), quoted(name));
        let fix = format!("write `{}` there, and as `serviceName` of the StatefulSet", headless.name);
        process.harms("pod-address", property, sentence, fix)
    })
}

/// Kubernetes promises names for pods only in a headless Service.
fn with_address<'o>(process: &Process<'o>, platform: &Platform<'o>) -> Option<Fault<'o>> {
    let (property, _, name) = name_in_service(process)?;
    platform.service(name, process.namespace()).filter(|service| has_address(service))?;
    let who = if process.program == Program::Kafka { "brokers" } else { "the servers" };
    let sentence = format!("{who} advertise their names in Service {}, which is not headless", quoted(name));
    Some(process.harms("pod-address", property, sentence, "set `clusterIP: None` in this Service"))
}

/// Returns the StatefulSet that creates a pod. `{pod}` is one of the process itself.
fn set_of<'s, 'o>(process: &'s Process<'o>, platform: &'s Platform<'o>, pod: &str) -> Option<&'s Process<'o>> {
    let set = match pod.rsplit_once('-') {
        _ if pod == "{pod}" => process,
        Some((name, "{ordinal}")) if name == process.id.name => process,
        Some((name, ordinal)) if ordinal.parse::<u32>().is_ok() => platform.workload(name, process.namespace())?,
        _ => return None,
    };
    (set.id.kind == "StatefulSet" && set.is_in_cluster()).then_some(set)
}

/// In the network of its node, a pod asks the DNS of the node.
fn resolver(process: &Process) -> Option<Wrong> {
    let policy = process.pod["dnsPolicy"].as_str().unwrap_or("ClusterFirst");
    let is_outside = policy == "Default" || policy == "ClusterFirst" && process.pod["hostNetwork"] == true;
    let host = process
        .quorum()
        .map(str::to_owned)
        .or(process.bootstrap().map(|(host, _)| host))
        .filter(|_| is_outside && process.is_in_cluster())?;
    let is_inside =
        host.contains(".svc") || host.starts_with(&format!("{}-0.", process.id.name)) && host.matches('.').count() == 1;
    let sentence = format!("the pods ask the DNS of their node, which does not know {}", quoted(&host));
    is_inside.then(|| ("hostNetwork", sentence, "set `dnsPolicy: ClusterFirstWithHostNet`".to_owned()))
}

/// Finds addresses that stayed as they were when the objects moved to another namespace.
fn namespace<'o>(process: &Process<'o>, platform: &Platform<'o>) -> Option<Fault<'o>> {
    const ADDRESSES: [&str; 5] = [
        "advertised.listeners",
        "controller.quorum.voters",
        "controller.quorum.bootstrap.servers",
        "zookeeper.connect",
        "bootstrap.servers",
    ];
    let own = Some(process.namespace()).filter(|own| !own.is_empty() && process.is_in_cluster())?;
    let names = ADDRESSES.into_iter().chain(["kafkastore.bootstrap.servers"]);
    names.flat_map(|name| process.list(name).take(10).map(move |text| (name, text))).find_map(|(name, text)| {
        let (host, _) = text.rsplit(['/', '@']).next()?.split_once(".svc")?;
        let mut labels = host.rsplit('.');
        let (other, service) = (labels.next()?, labels.next()?);
        let is_moved = platform.service(service, own).is_some() && platform.service(service, other).is_none();
        (is_moved && !is_unknown(other)).then(|| {
            let sentence = format!(
                "`{name}` looks for Service {} in namespace {}, and it is in {own}",
                quoted(service),
                quoted(other)
            );
            process.harms(
                "other-namespace",
                name,
                sentence,
                format!("write `{service}.{own}.svc`, or render for this namespace"),
            )
        })
    })
}

/// Servers of ksqlDB ask each other for the rows that they do not have. Pods of a Deployment have no names for that.
fn ksql_address<'o>(process: &Process<'o>) -> Option<Fault<'o>> {
    const ADDRESS: &str = "ksql.advertised.listener";
    let is_wrong = process.program == Program::Ksql
        && process.is_in_cluster()
        && process.is_complete
        && process.id.kind == "Deployment"
        && process.replicas > 1
        && process.get(ADDRESS).is_none()
        && process.get("ksql.queries.file").is_none()
        && process.list("listeners").all(|listener| !listener.contains('{'));
    is_wrong.then(|| {
        let sentence = "the servers find no way to each other, so that queries miss the rows of the others";
        let fix = format!("set `{ADDRESS}` to `http://$(POD_IP):8088`, with `POD_IP` from `status.podIP`");
        process.harms("ksql-address", ADDRESS, sentence, fix)
    })
}
