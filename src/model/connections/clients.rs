//! The Kafka clients in the platform's servers and Jobs.

use indexmap::IndexMap;

use super::admission::listeners;
use crate::model::Values;
use crate::model::component::{
    COMPONENTS, Component, clusters, connect, control_center, kafka, ksql, provisioning, rest_proxy, schema_registry,
};
use crate::model::part::secret::SecretKey;
use crate::model::part::tls::ClientAuth;
use crate::model::resolved::{ANONYMOUS, Identity, Instance, Properties, Security};

/// The properties that a user sets for a component: `config` and `configFromSecrets`.
type OwnProperties<'v> = (&'v IndexMap<String, String>, &'v IndexMap<String, SecretKey>);

pub(super) struct PlatformClient<'v> {
    pub component: &'static Component,
    pub cluster: Option<&'v str>,
    /// What stands before the names of its properties.
    pub prefix: &'static str,
    pub own: OwnProperties<'v>,
    pub listener: &'v str,
    pub security: Security,
}

/// Why a client cannot connect.
pub(super) struct Problem {
    /// The sentence without its subject.
    pub predicate: &'static str,
    pub fix: &'static str,
}

fn security(values: &Values, of_own_kafka: fn(&kafka::Kafka) -> Security) -> Security {
    match &values.external.kafka {
        Some(external) if !values.kafka.enabled => external.security(),
        _ => of_own_kafka(&values.kafka),
    }
}

pub(super) fn of_components(values: &Values) -> Vec<PlatformClient<'_>> {
    let (shared, listener) = (security(values, kafka::of_clients), values.kafka.client_listener.as_str());
    let mut clients = Vec::new();
    let mut add = |component: &'static Component, cluster, is_enabled: bool, own| {
        for prefix in component.client_prefixes.iter().filter(|_| is_enabled) {
            clients.push(PlatformClient {
                component,
                cluster,
                prefix,
                own,
                listener,
                security: shared.of(component.name),
            });
        }
    };
    let Values { schema_registry: registry, connect, rest_proxy: proxy, ksql, control_center: center, .. } = values;
    add(&schema_registry::COMPONENT, None, registry.enabled, (&registry.config, &registry.config_from_secrets));
    for (name, own) in clusters(connect, &connect.clusters) {
        add(&connect::COMPONENT, name, connect.enabled && own.enabled, (&own.config, &own.config_from_secrets));
    }
    add(&rest_proxy::COMPONENT, None, proxy.enabled, (&proxy.config, &proxy.config_from_secrets));
    for (name, own) in clusters(ksql, &ksql.clusters) {
        add(&ksql::COMPONENT, name, ksql.enabled && own.enabled, (&own.config, &own.config_from_secrets));
    }
    add(&control_center::COMPONENT, None, center.enabled, (&center.config, &center.config_from_secrets));
    clients
}

/// Returns the client of all Jobs, of the watcher and of the lag monitor. They connect as brokers do.
pub(super) fn of_programs(values: &Values) -> PlatformClient<'_> {
    PlatformClient {
        component: &provisioning::COMPONENT,
        cluster: None,
        prefix: "",
        own: (&values.provisioning.config, &values.provisioning.config_from_secrets),
        listener: &values.kafka.inter_broker_listener,
        security: security(values, kafka::of_brokers),
    }
}

/// Returns the instances that have this client.
pub(super) fn programs(instances: &[Instance]) -> impl Iterator<Item = &Instance> {
    let is_program = |component: &Component| component.interfaces.is_none() && !component.client_prefixes.is_empty();
    instances
        .iter()
        .filter(move |instance| COMPONENTS.iter().any(|one| one.name == instance.component && is_program(one)))
}

/// Returns how the components prove to the platform's brokers who they are.
pub(crate) fn identities(values: &Values) -> Vec<Option<Identity>> {
    let mut all = Vec::new();
    for identity in of_components(values).iter().map(PlatformClient::identity) {
        if !all.contains(&identity) {
            all.push(identity);
        }
    }
    all
}

impl PlatformClient<'_> {
    pub fn name(&self) -> String {
        Vec::from_iter([self.component.name].into_iter().chain(self.cluster)).join("-")
    }

    pub fn identity(&self) -> Option<Identity> {
        self.security.identity(self.prefix, self.own.1)
    }

    /// Returns the name of a property that the user sets for this client, and that begins with `start`.
    pub fn own_property(&self, start: &str) -> Option<&String> {
        // The clients of these servers also read properties without their prefix.
        let inherits = [ksql::COMPONENT.name, rest_proxy::COMPONENT.name].contains(&self.component.name);
        let with_prefix = |prefix: &str| {
            let is_in_force =
                |rest: &str| rest.starts_with(start) && (prefix == self.prefix || !self.is_rendered(rest));
            self.own.0.keys().chain(self.own.1.keys()).find(|name| name.strip_prefix(prefix).is_some_and(is_in_force))
        };
        [self.prefix, "ksql.streams.", ""].into_iter().take(if inherits { 3 } else { 1 }).find_map(with_prefix)
    }

    /// True if cpgen sets a property with this client's prefix, which outranks an inherited one.
    fn is_rendered(&self, property: &str) -> bool {
        let mut rendered = Properties::default();
        self.security.properties(&[""], &mut rendered);
        rendered.get(property).is_some() || self.security.secrets(&[""]).iter().any(|(name, _)| name == property)
    }

    pub fn has_certificate(&self) -> bool {
        self.security
            .tls
            .as_ref()
            .is_some_and(|tls| tls.identity.is_some() || self.own_property("ssl.keystore.").is_some())
    }

    pub fn is_anonymous(&self, values: &Values) -> bool {
        let is_asked =
            listeners(&values.kafka).all(|one| one.name != self.listener || one.client_auth != ClientAuth::None);
        !(self.security.protocol().starts_with("SASL") || is_asked && self.has_certificate())
    }

    pub fn problem(&self, values: &Values) -> Option<Problem> {
        let listener = listeners(&values.kafka).find(|one| one.name == self.listener)?;
        let has_own_stores =
            listener.settings.tls.as_ref().is_some_and(|tls| tls.secret.is_empty() && !tls.ca.is_empty());
        let lacks_login = self.security.sasl.as_ref().is_some_and(|(_, login)| login.secret.is_empty());
        let refuses_anonymous = values.kafka.authorization.as_ref().is_some_and(|own| {
            let has_acls =
                [ANONYMOUS, "*"].iter().any(|name| values.users.get(*name).is_some_and(|user| user.acls.is_some()));
            !own.allow_if_no_acl && !has_acls && own.super_users.iter().all(|user| user != ANONYMOUS)
        });
        let (predicate, fix) = if has_own_stores && self.own_property("ssl.truststore.").is_none() {
            (
                "trusts only Java's CAs, and cannot verify brokers with a private CA",
                "name the key stores in `tls.secret` and `tls.password`; for a public CA, set `tls.ca: \"\"`",
            )
        } else if listener.needs_certificate() && !self.has_certificate() {
            (
                "has no certificate, and this listener requires one",
                "set `tls.secret`, and for components `tls.clientSecret`",
            )
        } else if lacks_login && self.own_property("sasl.jaas.config").is_none() {
            ("has no login for this listener", "set `secret` in its `authentication`")
        } else if refuses_anonymous && self.is_anonymous(values) {
            (
                "is ANONYMOUS on this listener, whom no ACL allows anything",
                "add `authentication`, or `clientAuth` and `clientSecret` to `tls`",
            )
        } else {
            return None;
        };
        Some(Problem { predicate, fix })
    }
}
