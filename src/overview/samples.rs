use kube_verdict::yaml;
use serde_json::{Map, Value, json};

use super::requirements::{DEFAULT, PULL_KEY, Requirement};
use crate::check::Checked;
use crate::model::Platform;
use crate::model::part::secret::SecretKey;
use crate::model::resolved::{Audience, NODE, is_subject};

/// The text that people have to replace.
const CHANGE: &str = "CHANGE-ME";

/// The keys of a Secret with a certificate.
const TLS: [&str; 3] = ["tls.crt", "tls.key", "ca.crt"];

/// The usages of a certificate for both ends of mTLS.
const MUTUAL: [&str; 4] = ["digital signature", "key encipherment", "server auth", "client auth"];

/// Returns a manifest for every requirement that can be one, to be copied and completed.
pub fn samples(requirements: &[Requirement], platform: &Platform, checked: &Checked) -> String {
    let samples = Samples { requirements, platform, checked };
    let mut text = format!("# Samples to copy. Replace every {CHANGE}, and leave out what your cluster has already.\n");
    for requirement in requirements {
        let Requirement { kind, name, used_by, .. } = requirement;
        match samples.sample(requirement) {
            Some((comment, value)) => {
                text.push_str(&format!("---\n# Used by: {used_by}\n{comment}"));
                yaml::write(&value, &mut text);
                text.push('\n');
            }
            None => text.push_str(&format!("---\n# {kind} {name}, used by: {used_by}\n")),
        }
    }
    text
}

struct Samples<'a> {
    requirements: &'a [Requirement],
    platform: &'a Platform,
    checked: &'a Checked,
}

impl Samples<'_> {
    /// Returns an object and what to say about it. `None` if there is nothing to apply.
    fn sample(&self, requirement: &Requirement) -> Option<(String, Value)> {
        if requirement.name == DEFAULT {
            return None;
        }
        let mut comment = String::new();
        let (api_version, fields) = match requirement.kind {
            "Namespace" | "ServiceAccount" => ("v1", json!({})),
            "PriorityClass" => ("scheduling.k8s.io/v1", json!({ "value": 1_000_000 })),
            "StorageClass" => {
                let binding = "WaitForFirstConsumer";
                let fields =
                    json!({ "provisioner": CHANGE, "allowVolumeExpansion": true, "volumeBindingMode": binding });
                ("storage.k8s.io/v1", fields)
            }
            "ConfigMap" => ("v1", json!({ "data": data(requirement, |_| CHANGE.to_owned()) })),
            "Secret" if ["tls.crt", "keystore.jks"].iter().any(|key| requirement.keys.contains_key(*key)) => {
                let name = &requirement.name;
                let is_store = requirement.keys.contains_key("keystore.jks");
                let files = if is_store { ["keystore.jks", "truststore.jks"].as_slice() } else { &TLS };
                let files: String = files.iter().map(|file| format!(" --from-file={file}")).collect();
                comment = format!(
                    "# cert-manager creates the Secret from this. Without cert-manager, create it from files:\n\
                     # kubectl create secret generic {name}{files}\n"
                );
                let mut spec = self.certificate(requirement);
                if let Some(subject) = self.broker_subject(name) {
                    comment.push_str("# Brokers authenticate with it. With ACLs, its subject must be a super user.\n");
                    match subject.strip_prefix("CN=").filter(|name| !name.contains([',', '\\'])) {
                        Some(name) => spec["commonName"] = json!(name),
                        None => spec["literalSubject"] = json!(subject),
                    }
                    spec["usages"] = json!(MUTUAL);
                } else if spec.get("dnsNames").is_some() && self.is_client_certificate(name) {
                    spec["commonName"] = json!(name);
                    spec["usages"] = json!(MUTUAL);
                }
                ("cert-manager.io/v1", json!({ "spec": spec }))
            }
            "Secret" if requirement.keys.contains_key(PULL_KEY) => {
                let login = json!({ "auths": { CHANGE: { "username": CHANGE, "password": CHANGE } } }).to_string();
                ("v1", json!({ "type": "kubernetes.io/dockerconfigjson", "stringData": { PULL_KEY: login } }))
            }
            "Secret" => {
                // The Job reads its HTTP credentials as a file, not as a property.
                let has_users = requirement.keys.values().any(|property| property == "users");
                let sample = |property: &str| match property {
                    "" if has_users => self.secret("basic.auth.user.info"),
                    _ => self.secret(property),
                };
                ("v1", json!({ "stringData": data(requirement, sample) }))
            }
            _ => return None,
        };
        let kind = if api_version.starts_with("cert-manager") { "Certificate" } else { requirement.kind };
        let mut metadata = json!({ "name": requirement.name });
        if let Some(namespace) = &self.platform.namespace
            && !["Namespace", "PriorityClass", "StorageClass"].contains(&requirement.kind)
        {
            metadata["namespace"] = json!(namespace);
        }
        let mut object = json!({ "apiVersion": api_version, "kind": kind, "metadata": metadata });
        if let (Value::Object(object), Value::Object(fields)) = (&mut object, fields) {
            object.extend(fields);
        }
        Some((comment, object))
    }

    /// Returns the `spec` of a Certificate with the names that clients of these components use.
    fn certificate(&self, requirement: &Requirement) -> Value {
        let is_server = |property: &String| {
            let is_http = property.ends_with("ssl.keystore.location");
            property.is_empty() || property.starts_with("listener.name.") || is_http
        };
        let mut names: Vec<String> = Vec::new();
        let is_user = |folder: &str| requirement.used_by.split(", ").any(|user| user == folder || user == "all");
        for instance in self.platform.instances.iter().filter(|instance| is_user(&instance.folder)) {
            // Connect answers 400 for a host that its certificate lacks, as through `kubectl port-forward`.
            let keystore = instance.secrets.get("listeners.https.ssl.keystore.location");
            names.extend(keystore.filter(|at| at.secret == requirement.name).map(|_| "localhost".to_owned()));
            for endpoint in &instance.endpoints {
                let host = endpoint.host();
                // Clients connect to single pods of a StatefulSet.
                let domain = host.strip_prefix(&instance.service).filter(|_| endpoint.audience == Audience::Inside);
                names.extend(domain.map(|domain| format!("*.{}{domain}", instance.headless_service)));
                names.extend((!host.starts_with('<')).then(|| host.to_owned()));
            }
        }
        let known = self.platform.certificates.iter().find(|certificate| certificate.secret == requirement.name);
        if let Some(known) = known {
            names = known.names.iter().cloned().collect();
        }
        names.sort();
        names.dedup();
        let mut spec = json!({
            "secretName": requirement.name,
            "issuerRef": { "kind": "ClusterIssuer", "name": CHANGE },
            // Kafka reads no other format.
            "privateKey": { "encoding": "PKCS8" },
        });
        if requirement.keys.contains_key("keystore.jks") {
            let password = self.password(&requirement.name).unwrap_or((CHANGE, CHANGE));
            let at = json!({ "name": password.0, "key": password.1 });
            spec["keystores"] = json!({ "jks": { "create": true, "passwordSecretRef": at } });
        }
        if known.map_or(requirement.keys.values().any(is_server), |known| !known.names.is_empty()) {
            spec["dnsNames"] = json!(names);
        } else {
            spec["commonName"] = json!(requirement.name);
            spec["usages"] = json!(["client auth"]);
        }
        spec
    }

    /// Returns the subject of the certificate in `secret`, if brokers show it to each other as clients.
    fn broker_subject(&self, secret: &str) -> Option<String> {
        let mut objects = self.checked.objects().iter().filter(|object| object.component() == "kafka");
        let file = objects.find_map(|object| object.value["data"]["server.properties"].as_str())?;
        let entries = kafka_verdict::properties::read(file);
        let get = |name: &str| entries.iter().rfind(|entry| entry.name == name).map(|entry| entry.value.as_str());
        let prefix = format!("listener.name.{}.ssl.", get("inter.broker.listener.name")?.to_lowercase());
        let is_theirs = self.properties(secret).any(|property| property.starts_with(&format!("{prefix}keystore.")));
        if !is_theirs || get(&format!("{prefix}client.auth"))? == "none" {
            return None;
        }
        let users = get("super.users").map(|all| all.split(';').filter_map(|user| user.strip_prefix("User:")));
        let subjects: Option<Vec<&str>> = users.map(|users| users.filter(|user| is_subject(user)).collect());
        Some(match subjects.as_deref() {
            _ if get(&format!("{prefix}principal.mapping.rules")).is_some_and(|rules| rules.contains(NODE)) => {
                self.platform.certificates.iter().find(|certificate| certificate.secret == secret)?.subject.clone()
            }
            None => format!("CN={secret}"),
            Some([only]) => (*only).to_owned(),
            // The values do not say which of the super users the brokers are.
            Some(_) => format!("CN={CHANGE}"),
        })
    }

    /// True if a component shows the certificate in `secret` to brokers.
    fn is_client_certificate(&self, secret: &str) -> bool {
        self.properties(secret).any(|name| name.ends_with("ssl.keystore.key") && !name.starts_with("listener.name."))
    }

    /// Returns the derived properties whose values are in `secret`.
    fn properties(&self, secret: &str) -> impl Iterator<Item = &String> {
        let all = self.platform.instances.iter().flat_map(|instance| &instance.secrets);
        all.filter(move |(_, at)| at.secret == secret).map(|(property, _)| property)
    }

    /// Returns the Secret and its key with the password of the key store in `secret`.
    fn password(&self, secret: &str) -> Option<(&str, &str)> {
        let own: Option<&SecretKey> = self.platform.instances.iter().find_map(|instance| {
            let mut stores = instance.secrets.iter().filter(|(_, at)| at.secret == secret);
            let prefix = stores.find_map(|(property, _)| property.strip_suffix("keystore.location"))?;
            instance.secrets.get(&format!("{prefix}keystore.password"))
        });
        if let Some(at) = own {
            return Some((&at.secret, &at.key));
        }
        // A key store from `configFromSecrets`.
        self.requirements.iter().find_map(|requirement| {
            let mut keys = requirement.keys.iter();
            let (key, _) = keys.find(|(_, property)| property.ends_with("ssl.keystore.password"))?;
            Some((requirement.name.as_str(), key.as_str()))
        })
    }

    /// Returns a sample for the value of a property.
    fn secret(&self, property: &str) -> String {
        if property == "users" {
            return format!("app: {CHANGE}\nadmin: {CHANGE}\n");
        }
        if property.ends_with("basic.auth.user.info") {
            return format!("app:{CHANGE}");
        }
        let Some(prefix) = property.strip_suffix("sasl.jaas.config") else { return CHANGE.to_owned() };
        let login = |module: &str, user: &str| {
            format!("org.apache.kafka.common.security.{module} required username=\"{user}\" password=\"{CHANGE}\"")
        };
        let is_scram = format!("\n{prefix}sasl.mechanism=SCRAM");
        let configs = self.checked.objects().iter().filter_map(|object| object.value["data"].as_object());
        let mut texts = configs.flat_map(|data| data.values()).filter_map(Value::as_str);
        if property.starts_with("listener.name.") {
            // The users that brokers know, the first of which is their own.
            let users = format!(" user_broker=\"{CHANGE}\" user_app=\"{CHANGE}\";");
            login("plain.PlainLoginModule", "broker") + &users
        } else if texts.any(|text| text.contains(&is_scram)) {
            login("scram.ScramLoginModule", "app") + ";"
        } else {
            login("plain.PlainLoginModule", "app") + ";"
        }
    }
}

/// Returns the keys of a Secret or ConfigMap, each with a sample for its property.
fn data(requirement: &Requirement, sample: impl Fn(&str) -> String) -> Map<String, Value> {
    requirement.keys.iter().map(|(key, property)| (key.clone(), sample(property).into())).collect()
}
