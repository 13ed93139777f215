//! Certificates and Issuers for cert-manager. Only Secrets with default names get one: any other is the user's.

use std::collections::BTreeSet;
use std::net::IpAddr;

use indexmap::IndexMap;
use serde_json::{Map, Value, json};

use super::{Authority, Certificate, Issuer};
use crate::model::Values;
use crate::model::resolved::{Context, TemplateObject, platform_labels};

/// The lifetime of the nodes' CA: ten years. `security.caGeneration` replaces it.
const CA_LIFETIME: &str = "87600h";

impl Certificate {
    /// True if cert-manager makes it.
    pub(crate) fn is_issued(&self, values: &Values) -> bool {
        self.issuer(values).is_some()
    }

    /// Returns the issuer of its generation.
    pub(crate) fn issuer<'v>(&self, values: &'v Values) -> Option<&'v Issuer> {
        let (own, generation) = (&values.security, self.generation?);
        let current = own.issuer.as_ref().filter(|_| generation == own.ca_generation.0.max(1));
        current.or_else(|| own.earlier_issuers.get(&generation.to_string()))
    }

    /// Returns the `spec` of its Certificate.
    pub(crate) fn spec(&self, issuer: Value) -> Value {
        let (ips, hosts): (Vec<&String>, Vec<&String>) =
            self.names.iter().partition(|name| name.parse::<IpAddr>().is_ok());
        let usages = [
            (true, "digital signature"),
            (true, "key encipherment"),
            (!self.names.is_empty(), "server auth"),
            (self.is_client, "client auth"),
        ];
        let mut spec = json!({
            "secretName": self.secret,
            "issuerRef": issuer,
            // Kafka reads no other format.
            "privateKey": { "encoding": "PKCS8", "rotationPolicy": "Always" },
            "usages": usages.iter().filter_map(|(is_used, usage)| is_used.then_some(*usage)).collect::<Vec<_>>(),
        });
        match self.subject.strip_prefix("CN=").filter(|name| !name.contains(',')) {
            // Public issuers want a common name among the DNS names, and only mTLS needs one.
            _ if !self.is_client => {}
            Some(name) => spec["commonName"] = name.into(),
            None => spec["literalSubject"] = self.subject.as_str().into(),
        }
        for (field, names) in
            [("dnsNames", hosts), ("ipAddresses", ips)].into_iter().filter(|(_, names)| !names.is_empty())
        {
            spec[field] = json!(names);
        }
        spec
    }
}

pub(crate) fn objects(context: &Context, certificates: &[Certificate]) -> Vec<TemplateObject> {
    let platform = &context.values.name.0;
    let mut all = Vec::new();
    let mut add = |template: &'static str, name: &str, spec: Value| {
        let own = name.strip_prefix(platform.as_str()).unwrap_or(name);
        all.push(TemplateObject {
            template,
            file: template.replace(".yaml", &format!("{own}.yaml")),
            name: name.to_owned(),
            labels: platform_labels(context),
            annotations: IndexMap::new(),
            files: IndexMap::new(),
            args: Vec::new(),
            fields: Map::from_iter([("spec".to_owned(), spec)]),
        });
    };
    let local = |name: &str| json!({ "name": name, "kind": "Issuer", "group": "cert-manager.io" });
    let root = format!("{platform}-self-signed");
    let mut cas = BTreeSet::new();
    for certificate in certificates {
        let Some(issuer) = certificate.issuer(context.values) else { continue };
        if certificate.authority == Authority::Clients {
            add("certificate.yaml", &certificate.secret, certificate.spec(json!(issuer)));
            continue;
        }
        let ca = format!("{platform}-{}", certificate.ca());
        if cas.is_empty() {
            add("issuer.yaml", &root, json!({ "selfSigned": {} }));
        }
        if cas.insert(ca.clone()) {
            let spec = json!({
                "secretName": ca,
                "issuerRef": local(&root),
                "isCA": true,
                "commonName": ca,
                "duration": CA_LIFETIME,
                // With a new key, nodes would distrust each other from one moment to the next.
                "privateKey": { "rotationPolicy": "Never" },
            });
            add("certificate.yaml", &ca, spec);
            add("issuer.yaml", &ca, json!({ "ca": { "secretName": ca } }));
        }
        add("certificate.yaml", &certificate.secret, certificate.spec(local(&ca)));
    }
    all
}
