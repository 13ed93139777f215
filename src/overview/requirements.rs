use std::collections::{BTreeMap, BTreeSet, HashSet};

use kube_verdict::pod::{containers, items, pod_template};
use serde_json::{Value, json};

use crate::check::Checked;
use crate::manifest::Object;
use crate::model::Platform;
use crate::model::component::provisioning::LOGINS_VOLUME;
use crate::model::part::format::is_host;
use crate::model::resolved::{Audience, SECRETS_VOLUME};

/// The name of a requirement that the cluster chooses itself.
pub const DEFAULT: &str = "(default)";

/// The kinds of requirements, in the order in which they are listed.
const KINDS: &[&str] = &[
    "Namespace",
    "Controller",
    "ClusterIssuer",
    "Issuer",
    "StorageClass",
    "PersistentVolume",
    "PriorityClass",
    "IngressClass",
    "ServiceAccount",
    "PersistentVolumeClaim",
    "ConfigMap",
    "Secret",
    "DNS name",
    "Download",
];

/// Something that the manifests refer to, but do not contain.
#[derive(Clone, Debug)]
pub struct Requirement {
    /// `Secret`, or `DNS name`.
    pub kind: &'static str,
    /// Its name. [`DEFAULT`] for the default class.
    pub name: String,
    /// The keys that a Secret or ConfigMap must have. The value is the property that a component reads from this key, or
    /// empty.
    pub keys: BTreeMap<String, String>,
    /// The components that need it: `kafka, connect`, or `all`.
    pub used_by: String,
}

/// Returns what must exist before the objects of a platform are applied.
pub fn requirements(platform: &Platform, checked: &Checked) -> Vec<Requirement> {
    let mut found = Found::in_objects(checked.objects());
    checked.objects().iter().for_each(|object| found.certificate(object));
    for endpoint in platform.instances.iter().flat_map(|instance| &instance.endpoints) {
        let host = endpoint.host();
        let is_name = is_host(host) && host.parse::<std::net::IpAddr>().is_err() && !host.starts_with('[');
        if endpoint.audience == Audience::Outside && is_name {
            found.component = &endpoint.component;
            found.add("DNS name", host);
        }
    }
    for instance in &platform.instances {
        found.component = &instance.folder;
        instance.downloads.iter().for_each(|url| _ = found.add("Download", url));
    }
    let folders = platform.instances.iter().map(|instance| instance.folder.as_str());
    let named = |(mut requirement, users): (Requirement, BTreeSet<&str>)| {
        let of_instances: Vec<&str> = folders.clone().filter(|folder| users.contains(folder)).collect();
        // Certificates belong to no instance.
        let users = if of_instances.is_empty() { Vec::from_iter(users) } else { of_instances };
        let is_all = users.len() > 1 && users.len() == platform.instances.len();
        requirement.used_by = if is_all { "all".to_owned() } else { users.join(", ") };
        requirement
    };
    found.all.into_values().map(named).collect()
}

/// Returns the objects that these objects refer to, and that are not among them.
pub(crate) fn referenced(objects: &[Object]) -> impl Iterator<Item = Requirement> {
    let named = |(requirement, users): (Requirement, BTreeSet<&str>)| Requirement {
        used_by: Vec::from_iter(users).join(", "),
        ..requirement
    };
    Found::in_objects(objects).all.into_values().map(named)
}

/// The requirements that were found so far.
struct Found<'a> {
    /// Kind and name of each object of the platform.
    rendered: HashSet<(&'a str, &'a str)>,
    /// The requirements and the components that need them, by the position of the kind in [`KINDS`] and by name.
    all: BTreeMap<(usize, String), (Requirement, BTreeSet<&'a str>)>,
    /// The component of the current object.
    component: &'a str,
}

impl<'a> Found<'a> {
    fn in_objects(objects: &'a [Object]) -> Found<'a> {
        let certificates = objects.iter().filter(|object| object.kind() == "Certificate");
        let issued = certificates.map(|object| ("Secret", text(&object.value["spec"]["secretName"])));
        let rendered = objects.iter().map(|object| (object.kind(), object.name())).chain(issued).collect();
        let mut found = Found { rendered, all: BTreeMap::new(), component: "" };
        for object in objects {
            found.component = object.component();
            if let Some(namespace) = object.namespace() {
                found.add("Namespace", namespace);
            }
            found.claims(object);
            found.ingress(object);
            found.pod(object);
        }
        found
    }

    /// Adds an object, unless the platform contains it.
    fn add(&mut self, kind: &'static str, name: &str) -> Option<&mut Requirement> {
        if name.is_empty() || self.rendered.contains(&(kind, name)) {
            return None;
        }
        let rank = KINDS.iter().position(|known| *known == kind).unwrap_or(KINDS.len());
        let (requirement, users) = self.all.entry((rank, name.to_owned())).or_insert_with(|| {
            let (name, keys, used_by) = (name.to_owned(), BTreeMap::new(), String::new());
            (Requirement { kind, name, keys, used_by }, BTreeSet::new())
        });
        users.insert(self.component);
        Some(requirement)
    }

    /// Adds a Secret or ConfigMap. `items` are the keys that are mounted, and `property` is read from the value `at`.
    fn add_keys<'k>(&mut self, kind: &'static str, at: &Value, name: &str, keys: impl Iterator<Item = &'k Value>) {
        if at["optional"] == true {
            return;
        }
        let Some(one) = self.add(kind, text(&at[name])) else { return };
        for item in keys {
            // The start scripts name the file of a secret property `SECRET/KEY/PROPERTY`.
            let property = text(&item["path"]).splitn(3, '/').nth(2).unwrap_or_default();
            let entry = one.keys.entry(text(&item["key"]).to_owned()).or_default();
            if entry.is_empty() {
                property.clone_into(entry);
            }
        }
    }

    fn claims(&mut self, object: &Object) {
        for claim in items(&object.value["spec"], "volumeClaimTemplates") {
            match claim["spec"]["storageClassName"].as_str() {
                None => self.add("StorageClass", DEFAULT),
                Some("") => self.add("PersistentVolume", &format!("for {}", text(&claim["metadata"]["name"]))),
                Some(class) => self.add("StorageClass", class),
            };
        }
    }

    fn certificate(&mut self, object: &'a Object) {
        if object.kind() != "Certificate" {
            return;
        }
        self.component = object.component();
        self.add("Controller", "cert-manager");
        let issuer = &object.value["spec"]["issuerRef"];
        let name = text(&issuer["name"]);
        match text(&issuer["kind"]) {
            "ClusterIssuer" => self.add("ClusterIssuer", name),
            "Issuer" | "" => self.add("Issuer", name),
            external => self.add("Issuer", &format!("{name} ({external})")),
        };
    }

    fn ingress(&mut self, object: &Object) {
        if object.kind() != "Ingress" {
            return;
        }
        let spec = &object.value["spec"];
        self.add("IngressClass", spec["ingressClassName"].as_str().unwrap_or(DEFAULT));
        for tls in items(spec, "tls") {
            if let Some(secret) = self.add("Secret", text(&tls["secretName"])) {
                secret.keys.extend(["tls.crt", "tls.key"].map(|key| (key.to_owned(), String::new())));
            }
        }
    }

    fn pod(&mut self, object: &Object) {
        let Some(spec) = pod_template(&object.value).map(|template| &template["spec"]) else { return };
        for secret in items(spec, "imagePullSecrets") {
            if let Some(secret) = self.add("Secret", text(&secret["name"])) {
                secret.keys.insert(PULL_KEY.to_owned(), String::new());
            }
        }
        self.add("PriorityClass", text(&spec["priorityClassName"]));
        self.add("ServiceAccount", text(&spec["serviceAccountName"]));
        for volume in items(spec, "volumes") {
            self.add("PersistentVolumeClaim", text(&volume["persistentVolumeClaim"]["claimName"]));
            self.add_keys("Secret", &volume["secret"], "secretName", items(&volume["secret"], "items"));
            self.add_keys("ConfigMap", &volume["configMap"], "name", items(&volume["configMap"], "items"));
            let has_logins = (volume["name"] == LOGINS_VOLUME || volume["name"] == SECRETS_VOLUME)
                && ["Job", "CronJob"].contains(&object.kind());
            for source in items(&volume["projected"], "sources") {
                let required = has_logins.then(|| json!({ "name": source["secret"]["name"] }));
                let secret = required.as_ref().unwrap_or(&source["secret"]);
                self.add_keys("Secret", secret, "name", items(&source["secret"], "items"));
                self.add_keys("ConfigMap", &source["configMap"], "name", items(&source["configMap"], "items"));
            }
        }
        for container in containers(&object.value) {
            for source in items(container.value, "env").map(|env| &env["valueFrom"]) {
                self.add_keys("Secret", &source["secretKeyRef"], "name", [&source["secretKeyRef"]].into_iter());
                self.add_keys(
                    "ConfigMap",
                    &source["configMapKeyRef"],
                    "name",
                    [&source["configMapKeyRef"]].into_iter(),
                );
            }
            for source in items(container.value, "envFrom") {
                self.add_keys("Secret", &source["secretRef"], "name", [].into_iter());
                self.add_keys("ConfigMap", &source["configMapRef"], "name", [].into_iter());
            }
        }
    }
}

/// The key of a Secret with registry logins.
pub const PULL_KEY: &str = ".dockerconfigjson";

fn text(value: &Value) -> &str {
    value.as_str().unwrap_or_default()
}
