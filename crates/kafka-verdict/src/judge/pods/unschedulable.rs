//! Demands that no node or no quota can meet.

use kube_verdict::pod::items;
use serde_json::Value;

use super::placement::{HOST, REQUIRED, Wrong, ZONE, allowed, constraints, required, selects};
use super::references::of_kind;
use crate::change::words::{bytes, quoted};
use crate::judge::jvm::memory;
use crate::judge::jvm::memory::quantity;
use crate::judge::storage::disks;
use crate::judge::storage::disks::keeps_data;
use crate::judge::{At, Fault, found, when};
use crate::platform::process::Process;
use crate::platform::{Platform, texts};

pub fn faults<'o>(process: &Process<'o>, platform: &Platform<'o>) -> Vec<Fault<'o>> {
    let pending = contradiction(process)
        .or_else(|| system(process))
        .or_else(|| taint(process))
        .or_else(|| domains(process))
        .or_else(|| neighbours(process, platform))
        .or_else(|| one_node(process, platform));
    let fault = |(field, sentence, fix): Wrong| process.warns("unschedulable", At::Pod(field), sentence, fix);
    found([
        when(process.has_pods(), || too_few_places(process, pod_count(process, platform))),
        when(process.is_in_cluster(), || quota(process, platform)),
        pending.map(fault),
        binding(process, platform).map(fault),
    ])
}

/// The template in Strimzi's resource for a cluster counts for all pools that have none.
pub fn pod_count(process: &Process, platform: &Platform) -> i64 {
    let inherits = |one: &&Process| process.id.kind == "Kafka" && one.id.kind == "KafkaNodePool" && one.pod.is_null();
    platform.cluster(process).take(1000).filter(inherits).map(|one| one.replicas).max().unwrap_or(process.replicas)
}

pub fn too_few_places<'o>(process: &Process<'o>, pods: i64) -> Option<Fault<'o>> {
    let warns =
        |field, sentence: String, fix: &str| Some(process.warns("unschedulable", At::Pod(field), sentence, fix));
    let mut selected = texts(process.pod.get("nodeSelector")).take(100);
    if let Some((key, _)) = selected.find(|(key, _)| allowed(process, key).is_some_and(|values| values.is_empty())) {
        let sentence = format!("`nodeSelector` and the node affinity want different values of {}", quoted(key));
        return warns("nodeSelector", sentence, "keep only one of them");
    }
    let has_port = process.pod["hostNetwork"] == true
        || items(process.container, "ports").any(|port| port.get("hostPort").is_some());
    let close = required(process, "podAffinity");
    let mut apart = required(process, "podAntiAffinity");
    let is_alone = process.value["spec"]["oneReplicaPerNode"] == true;
    apart.extend((has_port || is_alone).then_some(HOST));
    apart.into_iter().filter(|_| pods > 1).find_map(|key| {
        let place = if key == HOST { "node".to_owned() } else { format!("value of {}", quoted(key)) };
        let places = match allowed(process, key).or_else(|| allowed(process, HOST)) {
            _ if close.contains(&key) || close.contains(&HOST) => "the pod affinity allows 1".to_owned(),
            Some(values) if (values.len() as i64) < pods => format!("they may run on {}", values.len()),
            None if key == ZONE && pods > 3 => "most regions have 3".to_owned(),
            _ => return None,
        };
        let sentence = format!("each of {pods} pods needs its own {place}, and {places}: some stay pending");
        warns("affinity", sentence, "allow more places, or spread the pods with `topologySpreadConstraints`")
    })
}

fn node_terms<'o>(process: &Process<'o>) -> impl Iterator<Item = &'o Value> + use<'o> {
    items(&process.pod["affinity"]["nodeAffinity"][REQUIRED], "nodeSelectorTerms").take(100)
}

/// True if a node with this value of a label, or without the label, meets an expression.
fn meets(expression: &Value, value: Option<&str>) -> bool {
    let is_in = value.is_some_and(|value| items(expression, "values").any(|one| one == value));
    match expression["operator"].as_str() {
        Some("In") => is_in,
        Some("NotIn") => !is_in,
        Some("DoesNotExist") => value.is_none(),
        _ => value.is_some(),
    }
}

/// A node must meet all expressions of one term, and the `nodeSelector`.
fn contradiction(process: &Process) -> Option<Wrong> {
    let impossible = |term: &Value| {
        let keys = items(term, "matchExpressions").take(100).filter_map(|one| one["key"].as_str());
        keys.map(str::to_owned).find(|key| {
            let all = || items(term, "matchExpressions").take(100).filter(|one| one["key"] == **key);
            let is_met = |value: Option<&str>| all().all(|one| meets(one, value));
            let mut named = all().flat_map(|one| items(one, "values")).take(100).map(Value::as_str);
            match process.pod["nodeSelector"][key].as_str() {
                Some(selected) => !is_met(Some(selected)),
                None => !named.any(is_met) && !is_met(None) && !is_met(Some("any other value")),
            }
        })
    };
    let key = node_terms(process).map(impossible).collect::<Option<Vec<_>>>()?.into_iter().next()?;
    // `too_few_places` reports this one.
    if process.pod["nodeSelector"].get(&key).is_some() && allowed(process, &key).is_some_and(|values| values.is_empty())
    {
        return None;
    }
    let sentence = format!("no node can meet all that the pods demand of its label {}", quoted(&key));
    Some(("affinity", sentence, "list alternatives in one expression: all expressions of a term must hold".to_owned()))
}

/// Finds systems that the images do not run on, and names that the kubelet does not use.
fn system(process: &Process) -> Option<Wrong> {
    const LABELS: [(&str, &[&str]); 2] =
        [("kubernetes.io/os", &["linux"]), ("kubernetes.io/arch", &["amd64", "arm64", "s390x", "ppc64le"])];
    LABELS.into_iter().find_map(|(key, known)| {
        let values = allowed(process, key).filter(|values| values.iter().all(|one| !known.contains(one)))?;
        let sentence = format!("no node that can run this image has {} as `{key}`", quoted(values.first()?));
        Some(("nodeSelector", sentence, format!("write `{}`", known[0])))
    })
}

/// Nodes that are set aside have a label and a taint with the same key and value.
fn taint(process: &Process) -> Option<Wrong> {
    const CONTROL_PLANE: &str = "node-role.kubernetes.io/control-plane";
    let tolerations = || items(process.pod, "tolerations").take(100);
    texts(process.pod.get("nodeSelector")).take(100).find_map(|(key, value)| {
        let own = || tolerations().filter(|one| one["key"].as_str().is_none_or(|own| own == key));
        let fits = |one: &Value| one["operator"] == "Exists" || one["value"].as_str().unwrap_or_default() == value;
        let is_wrong = (own().next().is_some() || key == CONTROL_PLANE) && !own().any(fits);
        let sentence =
            format!("the pods select nodes with {}, and tolerate no such taint", quoted(&format!("{key}={value}")));
        is_wrong.then(|| ("nodeSelector", sentence, "write the same key and value into `tolerations`".to_owned()))
    })
}

/// With fewer places than `minDomains`, each place takes only `maxSkew` pods.
fn domains(process: &Process) -> Option<Wrong> {
    constraints(process).find_map(|one| {
        let places = allowed(process, one["topologyKey"].as_str()?)?.len() as i64;
        let wanted = one["minDomains"].as_i64().filter(|wanted| *wanted > places)?;
        let sentence = format!("`minDomains` is {wanted}, and the pods may run in {places}: some stay pending");
        (process.replicas > places.saturating_mul(one["maxSkew"].as_i64()?))
            .then(|| ("minDomains", sentence, format!("write {places}, or allow more places")))
    })
}

/// Finds pods that must run beside pods which keep them away, which run elsewhere, or which wait for them.
fn neighbours(process: &Process, platform: &Platform) -> Option<Wrong> {
    let terms =
        |one: &Process, field: &str| items(&one.pod["affinity"][field], REQUIRED).take(10).cloned().collect::<Vec<_>>();
    let has_term = |one: &Process, field: &str, other: &Process, key: Option<&Value>| {
        let is_it =
            |term: &Value| key.is_none_or(|key| term["topologyKey"] == *key) && selects(&term["labelSelector"], other);
        terms(one, field).iter().any(is_it)
    };
    terms(process, "podAffinity").iter().filter(|term| !selects(&term["labelSelector"], process)).find_map(|term| {
        let near = platform
            .processes
            .iter()
            .take(1000)
            .filter(|one| one.is_in_cluster() && one.namespace() == process.namespace());
        let selected: Vec<&Process> = near.filter(|one| selects(&term["labelSelector"], one)).collect();
        let key = &term["topologyKey"];
        let labels = term["labelSelector"].get("matchLabels");
        let is_of_platform = |(_, value): (&str, &str)| {
            ["kafka", "kraft", "zookeeper", "connect", "schema-registry", "ksql", "control-center"].contains(&value)
        };
        let has_own = platform.processes.iter().take(1000).any(|one| one.is_broker() && one.is_in_cluster());
        if selected.is_empty()
            && has_own
            && term.get("namespaces").or(term.get("namespaceSelector")).is_none()
            && texts(labels).any(is_of_platform)
            && !platform.has_pods(process.id, labels)
        {
            let sentence = "the pods must run beside pods with labels that none here has".to_owned();
            return Some(("podAffinity", sentence, "write the labels of their pod template".to_owned()));
        }
        let [other] = selected[..] else { return None };
        let is_elsewhere = |(label, value): (&str, &str)| {
            (key == HOST || key == label) && other.pod["nodeSelector"][label].as_str().is_some_and(|own| own != value)
        };
        let why = if has_term(other, "podAntiAffinity", process, Some(key))
            || has_term(process, "podAntiAffinity", other, Some(key))
        {
            "and an anti-affinity forbids that"
        } else if has_term(other, "podAffinity", process, None) && !has_term(other, "podAffinity", other, None) {
            "which wait for these in turn"
        } else if texts(process.pod.get("nodeSelector")).any(is_elsewhere) {
            "which select other nodes"
        } else if key == HOST
            && process.replicas > other.replicas
            && has_term(process, "podAntiAffinity", process, Some(key))
        {
            "which are too few for one on each node"
        } else {
            return None;
        };
        let sentence = format!("the pods must run beside those of {}, {why}", other.id.name);
        Some(("podAffinity", sentence, "make the affinity a preference, or remove it".to_owned()))
    })
}

/// Finds pods that share a claim which only one node can mount.
fn one_node(process: &Process, platform: &Platform) -> Option<Wrong> {
    let mut names = items(process.pod, "volumes").filter_map(|one| one["persistentVolumeClaim"]["claimName"].as_str());
    let is_single = |name: &&str| {
        let claim = platform.object("PersistentVolumeClaim", name, process.namespace());
        claim.is_some_and(|claim| {
            items(&claim["spec"], "accessModes").all(|mode| mode == "ReadWriteOnce" || mode == "ReadWriteOncePod")
        })
    };
    let name = names.find(is_single).filter(|_| process.replicas > 1 && !keeps_data(process))?;
    let sentence =
        format!("all {} pods mount claim {}, which only one node can attach", process.replicas, quoted(name));
    Some(("volumes", sentence, "give the claim `ReadOnlyMany` or `ReadWriteMany`, or each pod its own".to_owned()))
}

/// A disk that is made before its pod has a node can be in a zone in which the pod may not run.
fn binding(process: &Process, platform: &Platform) -> Option<Wrong> {
    let is_placed = allowed(process, ZONE).is_some() || constraints(process).any(|one| one["topologyKey"] == ZONE);
    let is_early = |name: &&str| {
        let Some(class) = platform.object("StorageClass", name, "") else { return false };
        let is_zonal = class["provisioner"]
            .as_str()
            .is_some_and(|own| ["ebs", "pd.csi", "gce-pd", "disk.csi"].iter().any(|word| own.contains(word)));
        is_zonal && class["volumeBindingMode"] != "WaitForFirstConsumer" && class.get("allowedTopologies").is_none()
    };
    let name = process.mounts.iter().filter_map(|mount| mount.class.as_deref()).filter(|_| is_placed).find(is_early)?;
    let sentence = format!("storage class {} makes disks in any zone, also where the pods may not run", quoted(name));
    Some(("storageClassName", sentence, "set its `volumeBindingMode` to `WaitForFirstConsumer`".to_owned()))
}

/// Compares the memory and the disks of a workload with what its namespace grants.
fn quota<'o>(process: &Process<'o>, platform: &Platform<'o>) -> Option<Fault<'o>> {
    let memory = |field: &str| quantity(process.container["resources"][field].get("memory"));
    let request = memory("requests").or(memory("limits"));
    let all = |size: Option<u64>| size?.checked_mul(process.replicas.unsigned_abs());
    let quotas =
        of_kind(platform, "ResourceQuota", process.namespace()).filter(|(_, one)| one["spec"].get("scopes").is_none());
    let of_quotas = quotas.flat_map(|(id, one)| {
        let disk = disks::disk(process);
        let sizes = [
            ("limits.memory", memory("limits")),
            ("requests.memory", request),
            ("memory", request),
            ("requests.storage", disk),
        ];
        sizes.map(|(name, size)| (*id, name, all(size), quantity(one["spec"]["hard"].get(name))))
    });
    let ranges = of_kind(platform, "LimitRange", process.namespace())
        .flat_map(|(id, one)| items(&one["spec"], "limits").map(move |range| (*id, range)));
    let ranges = ranges.filter(|(_, range)| range["type"] == "Container");
    let of_ranges = ranges.flat_map(|(id, range)| {
        let heap = memory::heap(process).filter(|_| memory("limits").is_none());
        [("max", memory("limits")), ("default", heap)]
            .map(|(name, size)| (id, name, size, quantity(range[name].get("memory"))))
    });
    let (id, name, wanted, most) =
        of_quotas.chain(of_ranges).find(|(_, _, wanted, most)| most.is_some() && wanted > most)?;
    let sentence =
        format!("the pods need {}, and `{name}` of {} {} grants {}", bytes(wanted?), id.kind, id.name, bytes(most?));
    Some(process.warns("unschedulable", At::Container("resources"), sentence, "raise it, or ask for less"))
}
