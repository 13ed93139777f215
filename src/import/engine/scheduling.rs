//! Settings of pods that all sources write as Kubernetes does.

use std::collections::HashSet;

use kube_verdict::source::excerpt;
use serde_json::{Map, Value};

use super::report::Fate;
use super::{Hit, PATCH_POD, Writer, helm};
use crate::values::Node;

/// Converts a map of strings, such as labels or annotations.
pub fn texts(part: &mut impl Writer, hit: &Hit, path: &str) {
    let Node::Map(map) = &hit.tree.node else { return part.wrong(hit, "a map") };
    for (key, entry) in map {
        let inner = hit.inside(key, &entry.key, &entry.value);
        match helm::text(&entry.value) {
            Some(text) => {
                if let Some(fate) = part.objection(key, &text) {
                    part.tell(&inner, fate);
                    continue;
                }
                let steps: Vec<&str> = path.split('.').chain([key.as_str()]).collect();
                part.set(&steps, text, inner.origin());
                let path = crate::values::join(&part.path(path), key);
                part.tell(&inner, Fate::Mapped(path));
            }
            None => part.wrong(&inner, "a text"),
        }
    }
}

/// Converts `podAnnotations`. Those of one domain configure one program, such as Vault's agent, so it gets all of them or none.
pub fn pod_annotations(part: &mut impl Writer, hit: &Hit) {
    let domain = |key: &str| key.split_once('/').map(|(domain, _)| domain.to_owned());
    let entries = hit.entries();
    let is_open =
        |key: &str, inner: &Hit| matches!(part.objection(key, &inner.value().unwrap_or_default()), Some(Fate::Open(_)));
    let left_out: HashSet<String> =
        entries.iter().filter(|(key, inner)| is_open(key, inner)).filter_map(|(key, _)| domain(key)).collect();
    let (mut rest, mut told) = (hit.clone(), HashSet::new());
    for (key, inner) in &entries {
        let Some(domain) = domain(key).filter(|domain| left_out.contains(domain)) else { continue };
        let fate = match told.insert(domain.clone()) {
            true => Fate::Open(format!(
                "all annotations of `{}` are left out, because some may hold a password or a template; name Secrets in the values, or copy all to `{}`",
                excerpt(&domain),
                part.path("podAnnotations")
            )),
            false => Fate::Dropped("it goes with the other annotations of its domain".into()),
        };
        part.tell(inner, fate);
    }
    if let Node::Map(map) = &mut rest.tree.node {
        map.retain(|key, _| domain(key).is_none_or(|domain| !left_out.contains(&domain)));
    }
    texts(part, &rest, "podAnnotations");
}

/// Converts `podLabels` of forks.
pub fn pod_labels(part: &mut impl Writer, hit: &Hit) {
    texts(part, hit, "podLabels");
}

/// Converts `nodeSelector`.
pub fn node_selector(part: &mut impl Writer, hit: &Hit) {
    texts(part, hit, "placement.nodeSelector");
}

/// Converts `resources`. The chart itself sets none.
pub fn resources(part: &mut impl Writer, hit: &Hit) {
    let Node::Map(map) = &hit.tree.node else { return part.wrong(hit, "a map") };
    for (kind, amounts) in map {
        let inner = hit.inside(kind, &amounts.key, &amounts.value);
        match &amounts.value.node {
            Node::Map(amounts) if matches!(kind.as_str(), "requests" | "limits") => {
                for (name, amount) in amounts {
                    let inner = inner.inside(name, &amount.key, &amount.value);
                    match helm::text(&amount.value) {
                        Some(text) => {
                            part.set(&["resources", kind, name], text, inner.origin());
                            let path = part.path(&format!("resources.{kind}.{name}"));
                            part.tell(&inner, Fate::Mapped(path));
                        }
                        None => part.tell(&inner, Fate::Default("it sets nothing".into())),
                    }
                }
            }
            _ if helm::is_nothing(&amounts.value) => part.tell(&inner, Fate::Default("it sets nothing".into())),
            _ => part.tell(&inner, Fate::Open("resources have requests and limits, which are maps".into())),
        }
    }
}

/// Converts `tolerations`.
pub fn tolerations(part: &mut impl Writer, hit: &Hit) {
    match hit.tree.node {
        Node::List(_) => part.map(hit, "placement.tolerations", helm::json(&hit.tree)),
        _ => part.wrong(hit, "a list"),
    }
}

/// Converts `affinity`, which replaces the chart's own.
pub fn affinity(part: &mut impl Writer, hit: &Hit) {
    match hit.tree.node {
        Node::Map(_) => {
            part.set(&["placement", "hosts"], "none", hit.origin());
            part.map(hit, "placement.affinity", helm::json(&hit.tree));
        }
        _ => part.wrong(hit, "a map"),
    }
}

/// Converts `imagePullSecrets`. cpgen has one list for all components.
pub fn pull_secrets(part: &mut impl Writer, hit: &Hit) {
    let list = match helm::json(&hit.tree) {
        Value::Array(list) => list,
        other => vec![other],
    };
    let mut names = match part.draft().get(&["images", "pullSecrets"]) {
        Some(Value::Array(names)) => names.clone(),
        _ => Vec::new(),
    };
    for name in list.iter().filter_map(|one| one.get("name").unwrap_or(one).as_str()) {
        if !names.contains(&Value::from(name)) {
            names.push(name.into());
        }
    }
    part.draft_mut().set(&["images", "pullSecrets"], names, hit.origin());
    part.tell(hit, Fate::Mapped("images.pullSecrets".into()));
}

/// Converts `imagePullPolicy`. cpgen has one for all components.
pub fn pull_policy(part: &mut impl Writer, hit: &Hit) {
    let Some(policy) = helm::text(&hit.tree) else { return part.wrong(hit, "a text") };
    let fate = match part.draft().get(&["images", "pullPolicy"]).and_then(Value::as_str) {
        _ if policy == "IfNotPresent" => Fate::Default("cpgen has it like this".into()),
        Some(other) if other != policy => {
            Fate::Open(format!("images.pullPolicy is one for all, and another component has {other}"))
        }
        _ => {
            part.draft_mut().set(&["images", "pullPolicy"], policy, hit.origin());
            Fate::Mapped("images.pullPolicy".into())
        }
    };
    part.tell(hit, fate);
}

/// Converts `securityContext`. The user root, which the umbrella chart sets for brokers and ZooKeeper, is left out: the
/// group of the pod gets access to root's files.
pub fn security(part: &mut impl Writer, hit: &Hit) {
    let Value::Object(mut fields) = helm::json(&hit.tree) else { return part.wrong(hit, "a map") };
    if fields.get("runAsUser").and_then(Value::as_u64) == Some(0) {
        fields.retain(|name, _| !["runAsUser", "runAsGroup", "runAsNonRoot"].contains(&name.as_str()));
        let why =
            Fate::Dropped("pods run as user 1000, and files of root are opened to their group (`fsGroup`)".into());
        match hit.tree.get(&["runAsUser"]) {
            Some(user) if !fields.is_empty() => part.tell(&hit.inside("runAsUser", &user.place, user), why),
            _ => return part.tell(hit, why),
        }
    }
    const OF_PODS: [&str; 9] = [
        "fsGroup",
        "fsGroupChangePolicy",
        "runAsUser",
        "runAsGroup",
        "runAsNonRoot",
        "supplementalGroups",
        "supplementalGroupsPolicy",
        "seLinuxChangePolicy",
        "sysctls",
    ];
    let (pods, containers): (Map<_, _>, Map<_, _>) =
        fields.into_iter().partition(|(name, _)| OF_PODS.contains(&name.as_str()));
    for (section, fields) in [("podSecurityContext", pods), ("containerSecurityContext", containers)] {
        for (name, value) in fields {
            part.set(&[section, &name], value, hit.origin());
        }
    }
    let path = part.path("podSecurityContext");
    part.tell(hit, Fate::Mapped(path));
}

/// Converts `serviceAccount` of forks: a map with `create`, `name` and `annotations`.
pub fn service_account(part: &mut impl Writer, hit: &Hit) {
    let Value::Object(fields) = helm::json(&hit.tree) else { return part.wrong(hit, "a map") };
    let creates = fields.get("create").and_then(Value::as_bool).unwrap_or(true);
    let name = fields.get("name").and_then(Value::as_str).unwrap_or_default();
    // A ServiceAccount that the chart created disappears with the chart; cpgen creates its own.
    if !creates {
        part.set(&["serviceAccount", "name"], if name.is_empty() { "default" } else { name }, hit.origin());
    }
    if let Some(Value::Object(annotations)) = fields.get("annotations") {
        for (key, value) in annotations {
            let text = value.as_str().map_or_else(|| value.to_string(), str::to_string);
            part.set(&["serviceAccount", "annotations", key], text, hit.origin());
        }
    }
    let path = part.path("serviceAccount");
    part.tell(hit, Fate::Mapped(path));
    part.tell_fields(hit, |field, value| match field {
        "create" | "annotations" => None,
        "name" if !creates => None,
        "name" => Some("cpgen's own ServiceAccount has another name; give that one the roles and cloud identities"),
        "automount" | "automountServiceAccountToken" if helm::truth(value) == Some(false) => None,
        "automount" | "automountServiceAccountToken" => Some(PATCH_POD),
        _ => Some("cpgen has no key for it; set it with `patches` on the ServiceAccount"),
    });
}
