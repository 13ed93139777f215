//! What Strimzi needs of the resources that use a cluster.

use kube_verdict::pod::items;
use serde_json::Value;

use super::strimzi_clusters::of_kind;
use super::{Wrong, wrong};
use crate::change::words::quoted;
use crate::dialect::strimzi;
use crate::dialect::strimzi::Config;
use crate::judge::spelling::slip;
use crate::platform::{Manifest, Platform, cluster_of};

/// Finds a resource for which its cluster runs no operator.
pub fn served((id, value): Manifest, servers: &[Manifest]) -> Option<Wrong> {
    let (pointer, field) = match id.kind.as_str() {
        "KafkaTopic" => ("/spec/entityOperator/topicOperator", "entityOperator.topicOperator"),
        "KafkaUser" => ("/spec/entityOperator/userOperator", "entityOperator.userOperator"),
        "KafkaRebalance" => ("/spec/cruiseControl", "cruiseControl"),
        "KafkaNodePool" => ("/spec", ""),
        _ => return None,
    };
    let name = cluster_of(value)?;
    let named: Vec<Manifest> = of_kind(servers, "Kafka").filter(|(other, _)| other.name == name).collect();
    let [(cluster, kafka)] = named[..] else { return None };
    let Some(operator) = kafka.pointer(pointer) else {
        // Without any, the operators may run by themselves.
        let has_others = kafka.pointer("/spec/entityOperator").is_some() || id.kind == "KafkaRebalance";
        let sentence = format!("nothing reads this resource, because cluster {name} has no `{field}`");
        return wrong("metadata", sentence, format!("add `{field}: {{}}` to its `spec`")).filter(|_| has_others);
    };
    let watched = operator["watchedNamespace"].as_str().unwrap_or(&cluster.namespace);
    let is_lost = watched != id.namespace && !watched.is_empty() && !id.namespace.is_empty();
    wrong("metadata", format!("cluster {name} reads such resources only in namespace {watched}"), "move it there")
        .filter(|_| is_lost)
}

/// Compares the address, the login and the certificates of a client with its cluster.
pub fn client((id, value): Manifest, servers: &[Manifest]) -> Option<Wrong> {
    const FIELD: &str = "bootstrapServers";
    let spec = &value["spec"];
    let (address, port) = spec[FIELD].as_str()?.split(',').next()?.trim().rsplit_once(':')?;
    let (host, is_short) = address.split_once('.').map_or((address, true), |(host, _)| (host, false));
    let clusters = || of_kind(servers, "Kafka");
    let Some((cluster, kafka)) = clusters().find(|(one, _)| host.strip_suffix("-kafka-bootstrap") == Some(&one.name))
    else {
        let is_meant = |(one, _): &Manifest| {
            let own = [one.name.clone(), format!("{}-kafka", one.name), format!("{}-bootstrap", one.name)];
            let is_slip = host
                .strip_suffix("-kafka-bootstrap")
                .is_some_and(|name| name == "my-cluster" || slip(name, [&*one.name].into_iter()).is_some());
            is_short && own.iter().any(|name| name == host) || is_slip
        };
        let (meant, _) = clusters().find(is_meant)?;
        return wrong(
            FIELD,
            format!("Strimzi creates no Service {}", quoted(host)),
            format!("write `{}-kafka-bootstrap:{port}`", meant.name),
        );
    };
    let name = &cluster.name;
    if is_short
        && !id.namespace.is_empty()
        && !cluster.namespace.is_empty()
        && clusters().all(|(one, _)| one.namespace != id.namespace)
    {
        return wrong(
            FIELD,
            format!("cluster {name} is in namespace {}", cluster.namespace),
            format!("write `{host}.{}:{port}`", cluster.namespace),
        );
    }
    let listener = items(&kafka["spec"]["kafka"], "listeners").find(|one| port.parse().ok() == one["port"].as_i64())?;
    let [wanted, own] = [listener, spec].map(|one| one["authentication"]["type"].as_str().unwrap_or("none"));
    // A listener without authentication does not ask for the certificate of a client.
    let is_taken = wanted == own || (wanted, own) == ("none", "tls");
    if !is_taken && ![wanted, own].iter().any(|one| ["custom", "oauth"].contains(one)) {
        let sentence =
            format!("the listener on port {port} takes the authentication `{wanted}`, and this client has `{own}`");
        return wrong(FIELD, sentence, "write the `authentication` of the listener, or take another one");
    }
    let mut trusted = items(&spec["tls"], "trustedCertificates").map(|one| &one["secretName"]).peekable();
    let is_of_clients = trusted.peek().is_some() && trusted.all(|secret| *secret == format!("{name}-clients-ca-cert"));
    wrong(
        "trustedCertificates",
        "this CA signs the certificates of users, and not those of brokers",
        format!("write `{name}-cluster-ca-cert`"),
    )
    .filter(|_| is_of_clients)
}

pub fn worker(spec: &Value) -> Option<Wrong> {
    let name = spec["config"].as_object()?.keys().find(|name| strimzi::ignores(Config::Connect, name))?;
    wrong(
        "config",
        format!("{} has no effect: Strimzi sets it itself", quoted(name)),
        "use the field of the resource for it",
    )
}

/// Finds a map or a list as the value of a property. Strimzi answers "Unsupported type", although its CRDs take anything.
pub fn nested_value(kind: &str, spec: &Value) -> Option<Wrong> {
    const SECTIONS: [&str; 11] = [
        "kafka",
        "zookeeper",
        "cruiseControl",
        "consumer",
        "producer",
        "adminClient",
        "source",
        "target",
        "sourceConnector",
        "checkpointConnector",
        "heartbeatConnector",
    ];
    let parents = items(spec, "mirrors").chain(items(spec, "clusters")).chain([spec]);
    let sections = parents.flat_map(|parent| SECTIONS.iter().filter_map(|key| parent.get(key)).chain([parent]));
    sections.filter_map(|section| section["config"].as_object()).flatten().find_map(|(name, value)| {
        let (what, fix) = match value {
            Value::Object(_) => ("a map", "write it in quotes if it is JSON; a name with dots is one key: `a.b: x`"),
            // The Topic Operator joins the items.
            Value::Array(_) if kind != "KafkaTopic" => {
                ("a list", "write it in quotes if it is JSON, or else with commas: `a,b`")
            }
            _ => return None,
        };
        wrong("config", format!("Strimzi refuses {what} as the value of {}", quoted(name)), fix)
    })
}

pub fn connector((id, value): Manifest, servers: &[Manifest]) -> Option<Wrong> {
    let name = cluster_of(value)?;
    let workers: Vec<Manifest> =
        of_kind(servers, "KafkaConnect").filter(|(one, _)| one.namespace == id.namespace).collect();
    let Some((_, worker)) = workers.iter().find(|(one, _)| one.name == name) else {
        let [(only, _)] = workers[..] else { return None };
        return wrong(
            "metadata",
            format!("no KafkaConnect is called {}", quoted(name)),
            format!("write `strimzi.io/cluster: {}`", only.name),
        );
    };
    let has_plugins = ["image", "build", "plugins"].iter().any(|field| worker["spec"].get(field).is_some())
        || worker["spec"]["template"].to_string().contains("plugin");
    let class = value["spec"]["class"].as_str().filter(|class| !has_plugins && !class.contains("Mirror"))?;
    wrong(
        "class",
        format!("the image of Strimzi has no {}", quoted(class)),
        format!("add its plugin to {name} with `build`, or name an `image`"),
    )
}

/// MirrorMaker writes with the producers of its workers.
pub fn mirror(spec: &Value) -> Option<Wrong> {
    let own = spec["connectCluster"].as_str()?;
    let address =
        |name: &str| items(spec, "clusters").find(|one| one["alias"] == name).map(|one| &one["bootstrapServers"]);
    let mut targets = items(spec, "mirrors").filter_map(|one| one["targetCluster"].as_str());
    // Two aliases can stand for one cluster.
    let target = targets.find(|target| address(target).zip(address(own)).is_some_and(|(one, other)| one != other))?;
    wrong(
        "connectCluster",
        format!("the copies for {} would be written to {}", quoted(target), quoted(own)),
        format!("write `connectCluster: {target}`"),
    )
}

/// Compares the connectors of a mirror with each other and with their target.
pub fn copies(spec: &Value, namespace: &str, platform: &Platform) -> Option<Wrong> {
    const POLICY: &str = "replication.policy.class";
    items(spec, "mirrors").take(100).find_map(|one| {
        if let Some(field) = ["topicsPattern", "groupsPattern"]
            .into_iter()
            .find(|field| one[field].as_str().is_some_and(|text| text.starts_with('*')))
        {
            return wrong(
                field,
                format!("`{field}` is a regular expression, in which `*` only repeats"),
                "write `.*` for any text",
            );
        }
        let configs = ["sourceConnector", "checkpointConnector", "heartbeatConnector"].map(|name| &one[name]["config"]);
        let keeps_names = |config: &Value| config[POLICY].as_str().is_some_and(|class| class.contains("Identity"));
        if one.get("checkpointConnector").is_some()
            && one.get("sourceConnector").is_some()
            && keeps_names(configs[0]) != keeps_names(configs[1])
        {
            return wrong(
                "checkpointConnector",
                "the offsets of groups are copied for topics with other names than the copies",
                format!("give both connectors the same `{POLICY}`"),
            );
        }
        let target =
            items(spec, "clusters").find(|cluster| cluster["alias"] == one["targetCluster"]).unwrap_or(&spec["target"]);
        let (host, _) = target["bootstrapServers"].as_str()?.split_once(':')?;
        let brokers = platform.brokers(platform.behind(host, namespace)?.first()?)?;
        let mut factors = configs.into_iter().chain([&target["config"]]).filter_map(Value::as_object).flatten();
        let (name, _) = factors.find(|(name, number)| {
            name.ends_with("replication.factor") && !name.starts_with("offset-syncs") && number.as_i64() > Some(brokers)
        })?;
        wrong(
            "mirrors",
            format!("{} needs more than the {brokers} brokers of the target", quoted(name)),
            format!("write {brokers}"),
        )
    })
}
