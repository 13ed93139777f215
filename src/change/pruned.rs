//! Objects of cpgen that are no longer rendered, although pods or Certificates of the new side need them.

use std::collections::BTreeMap;

use kube_verdict::diff::{Id, Object, Outcome, Risk, Stake};
use kube_verdict::pod::{containers, items, pod_template, pod_volumes};
use serde_json::Value;

use crate::model::resolved::SECRETS_VOLUME;

pub fn risks(outcomes: &[Outcome]) -> Vec<Risk> {
    let removed = outcomes.iter().filter(|outcome| outcome.new.is_none()).filter_map(|outcome| outcome.old.as_ref());
    let removed: Vec<&Object> = removed.filter(|object| super::is_rendered(object)).collect();
    if removed.is_empty() {
        return Vec::new();
    }
    let mut users: BTreeMap<(&str, &str, &str), &Id> = BTreeMap::new();
    for object in outcomes.iter().filter_map(|outcome| outcome.new.as_ref()) {
        for (kind, name) in needs(&object.stored) {
            // The manifest of a custom resource may leave its namespace open.
            for namespace in [object.id.namespace.as_str(), ""] {
                users.entry((namespace, kind, name)).or_insert(&object.id);
            }
        }
    }
    let risk = |object: &Object| {
        let Id { namespace, kind, name, .. } = &object.id;
        let (needed, effect) = match object.stored["spec"]["secretName"].as_str().filter(|_| kind == "Certificate") {
            Some(secret) => (("Secret", secret), "nothing renews its Secret, and cert-manager may delete that with it"),
            None => ((kind.as_str(), name.as_str()), "that fails once this is pruned"),
        };
        let user = users.get(&(namespace.as_str(), needed.0, needed.1))?;
        let sentence = format!("it is no longer rendered, but {} `{}` still needs it: {effect}", user.kind, user.name);
        let instead =
            "first stop using it; for certificates, raise `security.caGeneration` in the same edit".to_owned();
        Some(Risk { stake: Stake::Service, object: object.id.clone(), rule: "pruned-in-use", sentence, instead })
    };
    removed.into_iter().filter_map(risk).collect()
}

/// Returns the kind and the name of each object without which this one does not work.
fn needs(object: &Value) -> Vec<(&str, &str)> {
    let spec = &object["spec"];
    let account = pod_template(object).map_or(&Value::Null, |pod| &pod["spec"]["serviceAccountName"]);
    let mut names = vec![("ServiceAccount", account), ("Service", &spec["serviceName"])];
    names.extend(spec["issuerRef"]["kind"].as_str().map(|kind| (kind, &spec["issuerRef"]["name"])));
    names.push(("Secret", &spec["ca"]["secretName"]));
    let mut sources: Vec<(&str, &Value)> = Vec::new();
    for volume in pod_volumes(object) {
        for source in items(&volume["projected"], "sources").chain([volume]) {
            sources.extend([("ConfigMap", &source["configMap"]), ("Secret", &source["secret"])]);
            // The pod of a Job starts without these only to name them.
            names.extend((volume["name"] == SECRETS_VOLUME).then_some(("Secret", &source["secret"]["name"])));
        }
    }
    for container in containers(object) {
        for from in items(container.value, "env").map(|variable| &variable["valueFrom"]) {
            sources.extend([("ConfigMap", &from["configMapKeyRef"]), ("Secret", &from["secretKeyRef"])]);
        }
        for from in items(container.value, "envFrom") {
            sources.extend([("ConfigMap", &from["configMapRef"]), ("Secret", &from["secretRef"])]);
        }
    }
    let required = sources.into_iter().filter(|(_, source)| source["optional"] != true);
    names.extend(required.map(|(kind, source)| (kind, source.get("secretName").unwrap_or(&source["name"]))));
    names.into_iter().filter_map(|(kind, name)| Some((kind, name.as_str()?))).collect()
}
