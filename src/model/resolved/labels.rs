use indexmap::IndexMap;
use kube_verdict::source::{Findings, excerpt};
use kube_verdict::text::{label_key, label_value};
use serde_json::{Value, json};

use super::{Component, Context, InstancePlan, naming};
use crate::model::part::workload::Workload;

/// The label that selects all objects of one platform for `kubectl delete -l` and `kubectl apply --prune -l`.
pub const PLATFORM: &str = "cpgen.dev/platform";

/// The label that tells the workloads of a component apart.
pub const ROLE: &str = "app.kubernetes.io/component";

/// The label with the name of a cluster, where a component can have several.
const CLUSTER: &str = "cpgen.dev/cluster";
/// The label with the name of an entry of `kafka.pools`.
pub const POOL: &str = kafka_verdict::dialect::cpgen::POOL_LABEL;
/// `app.kubernetes.io/component` of such a pool. The immutable selector of `kafka` has `broker`, and must not match its pods.
pub const POOL_ROLE: &str = "pool";
/// The label with the team whose topics and users a Job makes.
pub const TEAM: &str = "cpgen.dev/team";
/// The label with the stage of a change for which a Job waits.
pub const STAGE: &str = "cpgen.dev/stage";

/// The annotation of a StatefulSet with `kafka.rollout.batch`, if that is above 1.
pub const BATCH_ANNOTATION: &str = "cpgen.dev/roll-batch";

/// On a StatefulSet of nodes with `kafka.rollGate.closeBudget`. Its value is the format, 1.
pub const CLOSING_ANNOTATION: &str = "cpgen.dev/closes-budget";

/// `app.kubernetes.io/component` of a Job that a plan adds.
pub const STAGE_ROLE: &str = "stage";

/// The name of the cluster that a component's section itself describes. The others have the names of their `clusters`.
pub const MAIN: &str = "main";

type Labels = IndexMap<String, String>;

/// Returns the selector labels. They are immutable, so they contain nothing that a user, a tool or an upgrade may
/// change.
pub fn selector(context: &Context, plan: &InstancePlan) -> Labels {
    if let Some(kept) = kept_selector(context, plan.component, plan.cluster) {
        kept.clone()
    } else if context.keeps_chart() {
        naming::chart_selector(context.values, plan.component, plan.cluster)
    } else {
        identity(context, plan)
    }
}

fn kept_selector<'a>(context: &'a Context, component: &Component, cluster: Option<&str>) -> Option<&'a Labels> {
    naming::kept(context.values, component, cluster).map(|kept| &kept.selector).filter(|labels| !labels.is_empty())
}

/// Returns the labels that the pods of all pools of a component have, and no others.
pub fn all_pools(context: &Context, component: &Component) -> Labels {
    let mut shared = kept_selector(context, component, None).cloned().unwrap_or_default();
    shared.shift_remove(ROLE);
    if !shared.is_empty() {
        return shared;
    }
    Labels::from([
        ("app.kubernetes.io/name".to_string(), component.name.to_string()),
        (PLATFORM.to_string(), context.values.name.0.clone()),
    ])
}

/// Returns the labels that identify the component and platform of an object.
fn identity(context: &Context, plan: &InstancePlan) -> Labels {
    let mut labels = Labels::from([
        ("app.kubernetes.io/name".to_string(), plan.component.name.to_string()),
        ("app.kubernetes.io/component".to_string(), plan.role.to_string()),
        (PLATFORM.to_string(), context.values.name.0.clone()),
    ]);
    // The main cluster has this label too, so that its selector matches no pods of additional clusters.
    if let Some(cluster) = plan.cluster.or(plan.component.has_clusters.then_some(MAIN)) {
        let label = match plan.role {
            "job" => TEAM,
            POOL_ROLE => POOL,
            "migration" | "quorum" | STAGE_ROLE => STAGE,
            _ => CLUSTER,
        };
        labels.insert(label.to_string(), cluster.to_string());
    }
    labels
}

/// Returns the labels of objects that belong to no component.
pub fn platform(context: &Context) -> Labels {
    let mut labels = Labels::from([
        (PLATFORM.to_string(), context.values.name.0.clone()),
        ("app.kubernetes.io/part-of".to_string(), "confluent-platform".to_string()),
        ("app.kubernetes.io/managed-by".to_string(), "cpgen".to_string()),
    ]);
    add(&mut labels, context.values.defaults.labels.as_ref().unwrap_or(&Labels::new()));
    labels
}

/// Returns the labels of objects: those of the selector, descriptive ones, and the user's.
pub fn object(context: &Context, plan: &InstancePlan, selector: &Labels) -> Labels {
    let mut labels = selector.clone();
    add(&mut labels, &identity(context, plan));
    labels.insert("app.kubernetes.io/part-of".into(), "confluent-platform".into());
    labels.insert("app.kubernetes.io/version".into(), plan.tag.clone());
    labels.insert("app.kubernetes.io/managed-by".into(), "cpgen".into());
    add(&mut labels, &plan.workload.labels);
    labels
}

/// Returns the labels of pods. They have no version, because a new one would restart the pods.
pub fn pod(context: &Context, plan: &InstancePlan, selector: &Labels) -> Labels {
    let mut labels = selector.clone();
    add(&mut labels, &identity(context, plan));
    labels.insert("app.kubernetes.io/part-of".into(), "confluent-platform".into());
    add(&mut labels, &plan.workload.labels);
    add(&mut labels, &plan.workload.pod_labels);
    if plan.role == POOL_ROLE {
        add(&mut labels, &all_pools(context, plan.component));
    }
    // A kept selector may have other values for these labels.
    add(&mut labels, selector);
    labels
}

/// The selector labels, which a user cannot set.
const RESERVED: &[&str] = &["app.kubernetes.io/name", "app.kubernetes.io/component", PLATFORM, CLUSTER, TEAM, STAGE];

/// Reports user labels that would change a selector.
pub fn check(context: &Context, plan: &InstancePlan, findings: &mut Findings) {
    let selector = selector(context, plan);
    for (key, labels) in [("labels", &plan.workload.labels), ("podLabels", &plan.workload.pod_labels)] {
        for name in labels.keys().filter(|name| RESERVED.contains(&name.as_str()) || selector.contains_key(*name)) {
            let path = [&plan.section[..], &[key, name]].concat();
            let sentence = format!("`{name}` is part of selectors, which are immutable");
            context.error(findings, "reserved-label", &path, sentence, "give the label another name");
        }
    }
    let workload = plan.workload;
    for (path, labels) in [
        (&["labels"][..], &workload.labels),
        (&["podLabels"], &workload.pod_labels),
        (&["service", "labels"], &workload.service.labels),
        (&["placement", "nodeSelector"], &workload.placement.node_selector),
    ] {
        check_labels(context, &[&plan.section[..], path].concat(), labels, findings);
    }
    for (path, annotations) in [
        (&["annotations"][..], &workload.annotations),
        (&["podAnnotations"], &workload.pod_annotations),
        (&["service", "annotations"], &workload.service.annotations),
        (&["serviceAccount", "annotations"], &workload.service_account.annotations),
    ] {
        check_keys(context, &[&plan.section[..], path].concat(), annotations, findings);
    }
}

/// Reports invalid keys and values of labels.
pub fn check_labels(context: &Context, path: &[&str], labels: &Labels, findings: &mut Findings) {
    check_keys(context, path, labels, findings);
    for (key, value) in labels.iter().filter(|(_, value)| !label_value(value).is_empty()) {
        let sentence = format!("`{}` cannot be the value of a label", excerpt(value));
        let fix = "use up to 63 letters, digits, `-`, `_` and `.`, or make it an annotation";
        context.error(findings, "label-value", &[path, &[key]].concat(), sentence, fix);
    }
}

/// Reports invalid keys of labels or annotations.
pub fn check_keys(context: &Context, path: &[&str], map: &Labels, findings: &mut Findings) {
    for key in map.keys().filter(|key| !label_key(key).is_empty()) {
        let sentence = format!("`{}` cannot be the key of a label or annotation", excerpt(key));
        context.error(findings, "label-key", &[path, &[key]].concat(), sentence, "write `name` or `example.com/name`");
    }
}

fn add(labels: &mut Labels, more: &Labels) {
    labels.extend(more.clone());
}

/// Returns the annotations of pods: the container that `kubectl logs` shows, the port for Prometheus, and the user's.
pub fn pod_annotations(workload: &Workload, component: &str) -> Labels {
    let mut annotations = Labels::from([("kubectl.kubernetes.io/default-container".into(), component.to_string())]);
    if workload.exporter.enabled {
        annotations.insert("prometheus.io/scrape".into(), "true".into());
        annotations.insert("prometheus.io/port".into(), workload.exporter.port.0.to_string());
    }
    annotations.extend(workload.pod_annotations.clone());
    annotations
}

/// Converts a map of containers to the list in a pod.
pub fn named(containers: &IndexMap<String, Value>) -> Vec<Value> {
    let with_name = |(name, container): (&String, &Value)| {
        let mut entry = serde_json::Map::from_iter([("name".to_string(), json!(name))]);
        if let Value::Object(fields) = container {
            entry.extend(fields.clone());
        }
        entry.entry("securityContext").or_insert_with(|| {
            json!({
                "allowPrivilegeEscalation": false,
                "capabilities": { "drop": ["ALL"] },
            })
        });
        Value::Object(entry)
    };
    containers.iter().map(with_name).collect()
}
