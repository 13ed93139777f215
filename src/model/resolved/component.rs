use kafka_verdict::property::Server;
use kube_verdict::source::Findings;

use super::{Context, Instance};
use crate::model::Values;
use crate::model::part::interface::Interface;

/// A component as the rest of cpgen sees it. Every fact about a single component is declared here, so that the compiler
/// asks for it when a component is added.
pub struct Component {
    /// Name in folders, labels and `--show-only`: `schema-registry`.
    pub name: &'static str,
    /// Section in the values: `schemaRegistry`.
    pub key: &'static str,
    /// Name for people: `Schema Registry`.
    pub title: &'static str,
    /// The server whose properties are in `config`. `None` if they are not checked.
    pub server: Option<Server>,
    /// The prefixes of the properties of its Kafka clients, for their TLS and SASL settings. Empty if it has no clients.
    pub client_prefixes: &'static [&'static str],
    /// True if its section can have additional `clusters`.
    pub has_clusters: bool,
    /// The components that connect to it. Empty: all.
    pub clients: &'static [&'static str],
    /// When its pods need a license.
    pub license: License,
    /// Its name in cp-helm-charts. Selectors, claims and clients depend on it.
    pub chart_name: &'static str,
    /// Names of ports in cpgen and in the Services of cp-helm-charts, if they differ.
    pub chart_ports: &'static [(&'static str, &'static str)],
    /// Its templates that are those of `templates/part/`, without `.yaml`. `configmap-live` is `part/configmap.yaml`.
    pub shared_templates: &'static str,
    /// Returns the HTTP interfaces that it has with these values. `None` if it is no server with such an interface. Strict
    /// mode, `cpgen secrets` and plans take the servers from here.
    pub(crate) interfaces: Option<fn(&Values) -> Vec<Interface<'_>>>,
    /// Returns the instances of the component: none if it is disabled, else one, and one more for each entry of
    /// `clusters`.
    pub resolve: fn(&Context, &mut Findings) -> Vec<Instance>,
}

/// When a component needs a license.
#[derive(Clone, Copy, PartialEq)]
pub enum License {
    /// In no edition.
    Never,
    /// In the enterprise edition.
    Enterprise,
    /// In every edition.
    Always,
}
