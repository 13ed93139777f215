//! The objects beside a pod that it names, or that name it.

use kube_verdict::pod::items;
use serde_json::Value;

use super::placement::selects;
use crate::change::words::{bytes, quoted};
use crate::dialect::cpgen;
use crate::judge::jvm::memory::quantity;
use crate::judge::spelling::slip;
use crate::judge::{At, Fault, found, warning, when};
use crate::platform::process::Process;
use crate::platform::{Manifest, Platform, texts};

const RULE: &str = "unmet-reference";

pub fn faults<'o>(process: &Process<'o>, platform: &Platform<'o>) -> Vec<Fault<'o>> {
    // Kubernetes has judged what cpgen renders.
    let is_judged = process.is_in_cluster() && !cpgen::is_rendered(process);
    found([when(is_judged, || refused(process).or_else(|| misspelled(process, platform)))])
}

/// Judges autoscalers, Ingresses and monitors against the workloads that they are for.
pub fn of_objects<'o>(platform: &Platform<'o>) -> Vec<Fault<'o>> {
    let judge = |(id, value): &Manifest<'o>| {
        let (field, sentence, fix) = match id.kind.as_str() {
            "HorizontalPodAutoscaler" => scaler(&value["spec"], &id.namespace, platform)?,
            "Ingress" => ingress(&value["spec"], &id.namespace, platform)?,
            "PodMonitor" | "ServiceMonitor" => monitor(&value["spec"], &id.namespace, platform)?,
            _ => return None,
        };
        Some(warning(id, RULE, At::Pod(field), sentence, fix))
    };
    platform.objects.iter().filter_map(judge).collect()
}

pub fn of_kind<'p, 'o>(
    platform: &'p Platform<'o>,
    kind: &'p str,
    namespace: &'p str,
) -> impl Iterator<Item = &'p Manifest<'o>> {
    let is_near = move |(id, _): &&Manifest| id.kind == kind && (id.namespace == namespace || id.namespace.is_empty());
    platform.objects.iter().take(2000).filter(is_near)
}

/// Finds parts of a workload that do not fit together.
fn refused<'o>(process: &Process<'o>) -> Option<Fault<'o>> {
    let warns =
        |at, why: String, fix: &str| Some(process.warns(RULE, at, format!("Kubernetes refuses the pods: {why}"), fix));
    let spec = &process.value["spec"];
    // Without a selector it is a patch, and kustomize may add labels.
    let selector = spec.get("selector")?;
    let differs = |(key, value): &(&str, &str)| process.label(key).is_some_and(|own| own != *value);
    if let Some((key, _)) = texts(selector.get("matchLabels")).find(differs) {
        return warns(
            At::Pod("selector"),
            format!("their label {} differs from the selector", quoted(key)),
            "write the same in both",
        );
    }
    let claims = items(spec, "volumeClaimTemplates").map(|claim| &claim["metadata"]["name"]);
    let known: Vec<&Value> =
        items(process.pod, "volumes").map(|volume| &volume["name"]).chain(claims).take(200).collect();
    if let Some(mount) = process.mounts.iter().take(200).find(|mount| known.iter().all(|name| **name != *mount.volume))
    {
        return warns(
            At::Container("volumeMounts"),
            format!("no volume is called {}", quoted(&mount.volume)),
            "write the name of a volume or a claim",
        );
    }
    let memory = |field: &str| quantity(process.container["resources"][field].get("memory"));
    let (request, limit) = memory("requests").zip(memory("limits")).filter(|(request, limit)| request > limit)?;
    warns(
        At::Container("resources"),
        format!("they ask for {}, above their limit of {}", bytes(request), bytes(limit)),
        "raise the limit",
    )
}

/// Finds a name that nearly is that of an object in the same files. Others may be elsewhere.
fn misspelled<'o>(process: &Process<'o>, platform: &Platform<'o>) -> Option<Fault<'o>> {
    let (pod, container) = (process.pod, process.container);
    let each = |parent: &'o Value, list, kind, pointer: &'static str| {
        items(parent, list).filter_map(move |one| Some((kind, one.pointer(pointer)?)))
    };
    let used = [
        each(pod, "volumes", "ConfigMap", "/configMap/name"),
        each(pod, "volumes", "Secret", "/secret/secretName"),
        each(pod, "volumes", "PersistentVolumeClaim", "/persistentVolumeClaim/claimName"),
        each(container, "envFrom", "ConfigMap", "/configMapRef/name"),
        each(container, "envFrom", "Secret", "/secretRef/name"),
        each(container, "env", "ConfigMap", "/valueFrom/configMapKeyRef/name"),
        each(container, "env", "Secret", "/valueFrom/secretKeyRef/name"),
        each(&process.value["spec"], "volumeClaimTemplates", "StorageClass", "/spec/storageClassName"),
    ];
    let single = [("ServiceAccount", &pod["serviceAccountName"]), ("PriorityClass", &pod["priorityClassName"])];
    used.into_iter().flatten().chain(single).take(50).find_map(|(kind, name)| {
        let name = name.as_str()?;
        let known = || of_kind(platform, kind, process.namespace()).map(|(id, _)| id.name.as_str());
        if known().any(|own| own == name) {
            return None;
        }
        let elsewhere = || {
            platform
                .objects
                .iter()
                .take(2000)
                .find(|(id, _)| id.kind == kind && id.name == name && !process.namespace().is_empty())
        };
        let fix = match slip(name, known()) {
            Some(near) => format!("write `{near}`"),
            None => format!(
                "move it here from namespace {}",
                elsewhere()
                    .filter(|_| platform.processes.iter().take(1000).all(|one| one.namespace() == process.namespace()))?
                    .0
                    .namespace
            ),
        };
        Some(process.warns(
            RULE,
            At::Object,
            format!("the pods wait for {kind} {}, which is not there", quoted(name)),
            fix,
        ))
    })
}

fn scaler(spec: &Value, namespace: &str, platform: &Platform) -> Option<(&'static str, String, String)> {
    let (kind, name) = (spec["scaleTargetRef"]["kind"].as_str()?, spec["scaleTargetRef"]["name"].as_str()?);
    let Some(process) = platform.workload(name, namespace) else {
        let known = platform.processes.iter().take(1000).map(|one| one.id.name.as_str());
        let near = slip(name, known).filter(|_| platform.behind(name, namespace).is_none())?;
        return Some(("scaleTargetRef", format!("no workload is called {}", quoted(name)), format!("write `{near}`")));
    };
    if process.id.kind != kind {
        return Some(("scaleTargetRef", format!("{name} is no {kind}"), format!("write `kind: {}`", process.id.kind)));
    }
    let shares =
        items(spec, "metrics").map(|one| &one["resource"]).filter(|one| one["target"]["type"] == "Utilization");
    let mut resources =
        shares.filter_map(|one| one["name"].as_str()).chain(spec.get("targetCPUUtilizationPercentage").map(|_| "cpu"));
    let lacks = |container: &Value, name: &str| {
        ["requests", "limits"].iter().all(|field| container["resources"][field].get(name).is_none())
    };
    let missing = resources
        .find(|name| process.is_in_cluster() && items(process.pod, "containers").any(|one| lacks(one, name)))?;
    let sentence =
        format!("it never scales: a container of {name} requests no {missing}, of which it measures a share");
    Some(("metrics", sentence, format!("set `resources.requests.{missing}` for each container")))
}

/// A monitor names a port of its pods or Services.
fn monitor(spec: &Value, namespace: &str, platform: &Platform) -> Option<(&'static str, String, String)> {
    let near = || platform.processes.iter().take(200).filter(|one| one.is_in_cluster() && one.namespace() == namespace);
    let selector = &spec["selector"];
    let (field, ports): (_, Vec<&Value>) = if spec.get("endpoints").is_some() {
        let services = near().flat_map(|one| platform.services_of(&one.id.name, namespace)).map(|(_, one)| *one);
        let is_selected = |one: &&Value| {
            texts(selector.get("matchLabels")).all(|(key, value)| one["metadata"]["labels"][key] == value)
        };
        selector.get("matchLabels")?;
        ("endpoints", services.filter(is_selected).flat_map(|one| items(&one["spec"], "ports")).collect())
    } else {
        let containers = near().filter(|one| selects(selector, one)).flat_map(|one| items(one.pod, "containers"));
        ("podMetricsEndpoints", containers.flat_map(|one| items(one, "ports")).collect())
    };
    let wanted: Vec<&str> = items(spec, field).filter_map(|one| one["port"].as_str()).collect();
    let is_lost = !ports.is_empty() && wanted.iter().all(|name| ports.iter().all(|port| port["name"] != *name));
    let sentence = format!("it scrapes nothing: what it selects has no port called {}", quoted(wanted.first()?));
    is_lost.then(|| (field, sentence, "write the name of the exporter's port".to_owned()))
}

/// An Ingress names a port of the Service, and not one of the pods.
fn ingress(spec: &Value, namespace: &str, platform: &Platform) -> Option<(&'static str, String, String)> {
    let paths = items(spec, "rules").flat_map(|rule| items(&rule["http"], "paths"));
    paths.map(|path| &path["backend"]["service"]).find_map(|backend| {
        let name = backend["name"].as_str()?;
        platform.behind(name, namespace)?.first()?;
        let (field, wanted) =
            backend["port"].get("number").map_or(("name", &backend["port"]["name"]), |number| ("port", number));
        let is_there = items(&platform.service(name, namespace)?["spec"], "ports").any(|port| port[field] == *wanted);
        (!is_there)
            .then(|| ("rules", format!("Service {name} has no port {wanted}"), "write one of its ports".to_owned()))
    })
}
