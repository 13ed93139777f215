//! The section `security`: defaults that secure all components, and the certificates that the platform needs.

mod cert_manager;
mod certificates;
mod check;
mod strict;

use indexmap::IndexMap;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::Values;
use super::component::{Component, servers};
use super::part::format::{Count, SecretName};
pub(crate) use super::part::interface::Interface;
pub(crate) use cert_manager::objects as cert_manager;
pub(crate) use certificates::{Authority, Certificate, certificates};
pub(crate) use check::check;
pub(crate) use strict::fill;

/// TLS, authentication and authorization for the whole platform.
#[derive(Clone, Debug, PartialEq, Deserialize, Serialize, JsonSchema)]
#[serde(default, deny_unknown_fields, rename_all = "camelCase")]
pub struct SecuritySection {
    /// `strict` changes the defaults of all components. `cpgen show values` prints the result, and your own values win.
    pub mode: SecurityMode,
    /// The issuer of cert-manager for the certificates that clients see. Unset: `cpgen secrets` or you make them.
    pub issuer: Option<Issuer>,
    /// Further DNS names and IPs in the certificates that clients see, such as those of nodes behind node ports.
    pub extra_names: Vec<String>,
    /// Raise it for a rotation of the CAs. The Secrets of certificates get new names, and a plan leads there.
    pub ca_generation: Count,
    /// For a Secret with a CA, another one whose CA is trusted too. Plans set it while they replace a CA.
    pub also_trust: IndexMap<String, SecretName>,
    /// The issuer of each earlier `caGeneration` whose certificates are still in use. Plans set it while they replace a CA.
    pub earlier_issuers: IndexMap<String, Issuer>,
    /// NetworkPolicies close the ports that only the platform dials. `networkPolicy` of a component closes the others.
    pub network_policies: bool,
    /// Jolokia serves only the numbers that probes and plans read. `false`: everybody can read every MBean.
    pub restrict_jolokia: bool,
}

impl Default for SecuritySection {
    fn default() -> SecuritySection {
        SecuritySection {
            mode: SecurityMode::Open,
            issuer: None,
            extra_names: Vec::new(),
            ca_generation: Count(1),
            also_trust: IndexMap::new(),
            earlier_issuers: IndexMap::new(),
            network_policies: false,
            restrict_jolokia: false,
        }
    }
}

/// The defaults for TLS, authentication and authorization.
#[derive(Clone, Copy, Debug, PartialEq, Deserialize, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub enum SecurityMode {
    /// None of them, unless a component sets it.
    Open,
    /// mTLS between nodes, TLS and authentication for all clients, ACLs, and NetworkPolicies.
    Strict,
}

/// `issuerRef` of Certificates. The issuer must sign names inside the cluster, and write `ca.crt`.
#[derive(Clone, Debug, PartialEq, Deserialize, Serialize, JsonSchema)]
#[serde(default, deny_unknown_fields, rename_all = "camelCase")]
pub struct Issuer {
    /// Its name.
    pub name: String,
    /// Its kind, such as `ClusterIssuer`.
    pub kind: String,
    /// Its API group.
    pub group: String,
}

impl Default for Issuer {
    fn default() -> Issuer {
        Issuer { name: String::new(), kind: "Issuer".into(), group: "cert-manager.io".into() }
    }
}

/// Returns the SCRAM user of a component.
pub(crate) fn component_user(values: &Values, component: &str) -> String {
    format!("{}-{component}", values.name.0)
}

/// Returns the HTTP interfaces of a platform.
pub(crate) fn interfaces(values: &Values) -> Vec<Interface<'_>> {
    servers().filter_map(|server| server.interfaces).flat_map(|interfaces| interfaces(values)).collect()
}

/// Returns the components with HTTP users that may read them only at their start.
pub(crate) fn reading_users_once(values: &Values) -> Vec<&'static str> {
    let reads_once = |interface: &Interface| interface.users.is_some() && !interface.reloads_users;
    let has_any = |server: &&Component| server.interfaces.is_some_and(|all| all(values).iter().any(reads_once));
    servers().filter(has_any).map(|server| server.name).collect()
}
