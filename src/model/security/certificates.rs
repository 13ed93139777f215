//! The certificates in the PEM Secrets that the values name, each with the names that are dialled.

use std::collections::BTreeSet;

use indexmap::IndexMap;
use kube_verdict::source::Findings;

use crate::model::component::servers;
use crate::model::part::listener::Listener;
use crate::model::part::tls::{ClientAuth, ListenerTls};
use crate::model::resolved::{Audience, Context, Endpoint, Instance, Pool, is_subject};

/// Who signs a certificate. Nodes have a CA of their own, so that no certificate of an application counts as theirs.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Authority {
    Nodes,
    Clients,
}

#[derive(Clone, Debug)]
pub(crate) struct Certificate {
    pub secret: String,
    /// As Kafka writes it: `CN=orders-node`.
    pub subject: String,
    /// DNS names and IPs. A certificate without any is for clients only.
    pub names: BTreeSet<String>,
    pub is_client: bool,
    pub authority: Authority,
    /// The generation of its CA. `None` if the user has named the Secret.
    pub generation: Option<u32>,
}

/// What a certificate with a default name can be for, beside the HTTP interface of a server.
const PURPOSES: [&str; 3] = ["node", "kafka", "client"];

/// Returns a name with the ending of a generation. The first one has none.
fn of_generation(name: &str, generation: u32) -> String {
    if generation <= 1 { name.to_owned() } else { format!("{name}-{generation}") }
}

/// Returns the default name of a Secret with a certificate.
pub(super) fn secret_name(platform: &str, purpose: &str, generation: u32) -> String {
    of_generation(&format!("{platform}-{purpose}-tls"), generation)
}

/// Returns the generation in a default name.
fn generation(platform: &str, secret: &str) -> Option<u32> {
    let generation = secret.rsplit('-').next()?.parse().unwrap_or(1);
    let mut purposes = PURPOSES.into_iter().chain(servers().map(|server| server.name));
    purposes.any(|purpose| secret_name(platform, purpose, generation) == secret).then_some(generation)
}

impl Certificate {
    /// Returns the name of its CA: `node-ca`, `client-ca-2`.
    pub fn ca(&self) -> String {
        let name = if self.authority == Authority::Nodes { "node-ca" } else { "client-ca" };
        of_generation(name, self.generation.unwrap_or(1))
    }
}

struct Collected<'a> {
    context: &'a Context<'a>,
    all: IndexMap<String, Certificate>,
}

/// Returns the certificates of a platform, and warns of names that it cannot know.
pub(crate) fn certificates(context: &Context, instances: &[Instance], findings: &mut Findings) -> Vec<Certificate> {
    let mut collected = Collected { context, all: IndexMap::new() };
    let values = context.values;
    let pools = &context.facts.cluster.pools;
    for listener in values.kraft.listeners.values() {
        let controllers = pools.iter().filter(|pool| pool.roles.is_controller);
        collected.listener(listener, true, controllers, &[]);
    }
    for (name, listener) in values.kafka.listeners.iter().filter(|_| values.kafka.enabled) {
        let of_brokers = instances.iter().filter(|instance| instance.component == "kafka");
        let endpoints =
            of_brokers.flat_map(|instance| &instance.endpoints).filter(|one| one.purpose == name.to_uppercase());
        let (unknown, hosts): (Vec<&str>, Vec<&str>) =
            endpoints.map(Endpoint::host).partition(|host| host.starts_with('<'));
        let brokers = pools.iter().filter(|pool| pool.roles.is_broker);
        collected.listener(listener, *name == values.kafka.inter_broker_listener, brokers, &hosts);
        let is_made =
            listener.tls.as_ref().is_some_and(|tls| tls.reload && generation(&values.name.0, &tls.secret).is_some());
        if is_made && !unknown.is_empty() && values.security.extra_names.is_empty() {
            let sentence = "clients dial the IP of a node, which the certificate does not hold";
            let fix = "set `advertise.host`, or list the IPs in security.extraNames";
            context.warning(findings, "unknown-address", &["kafka", "listeners", name, "expose"], sentence, fix);
        }
    }
    instances.iter().for_each(|instance| collected.interface(instance));
    let mut all = collected.all;
    // A plan makes these before it uses them.
    for (secret, other) in &values.security.also_trust {
        if let Some(twin) = all.get(secret).cloned() {
            let generation = generation(&values.name.0, &other.0);
            all.entry(other.0.clone()).or_insert(Certificate { secret: other.0.clone(), generation, ..twin });
        }
    }
    all.into_values().collect()
}

impl Collected<'_> {
    fn entry(&mut self, secret: &str) -> &mut Certificate {
        let generation = generation(&self.context.values.name.0, secret);
        // A new CA must not change the principal. A common name has at most 64 characters.
        let name = secret.strip_suffix(&of_generation("", generation.unwrap_or(1))).unwrap_or(secret);
        self.all.entry(secret.to_owned()).or_insert_with(|| Certificate {
            secret: secret.to_owned(),
            subject: format!("CN={name:.64}"),
            names: BTreeSet::new(),
            is_client: false,
            authority: Authority::Clients,
            generation,
        })
    }

    fn listener<'p>(
        &mut self,
        listener: &Listener,
        is_dialled: bool,
        pools: impl Iterator<Item = &'p Pool>,
        hosts: &[&str],
    ) {
        let domains: Vec<String> = pools.map(|pool| format!("*.{}", pool.domain)).collect();
        let Some(tls) = listener.tls.as_ref().filter(|tls| tls.is_pem() && !domains.is_empty()) else {
            return;
        };
        let subject = self.subject(tls).filter(|_| is_dialled || !tls.node_subject.is_empty());
        let extra = self.context.values.security.extra_names.iter().filter(|_| !is_dialled).cloned();
        let own = self.entry(&tls.secret);
        own.names.extend(
            domains.into_iter().chain(hosts.iter().map(|host| host.trim_matches(['[', ']']).to_owned())).chain(extra),
        );
        own.is_client |= is_dialled || !tls.node_subject.is_empty();
        if !tls.node_subject.is_empty() {
            own.authority = Authority::Nodes;
        }
        if let Some(subject) = subject {
            own.subject = subject;
        }
        let authority = own.authority;
        if !tls.client_secret.is_empty() {
            let client = self.entry(&tls.client_secret);
            (client.is_client, client.authority) = (true, authority);
        }
    }

    /// Returns the subject that nodes must show on a listener, if the values tell it.
    fn subject(&self, tls: &ListenerTls) -> Option<String> {
        if !tls.node_subject.is_empty() {
            return Some(tls.node_subject.clone());
        }
        let authorization =
            self.context.values.kafka.authorization.as_ref().filter(|_| tls.client_auth != ClientAuth::None)?;
        match authorization.super_users.iter().filter(|user| is_subject(user)).collect::<Vec<_>>()[..] {
            [only] => Some(only.clone()),
            _ => None,
        }
    }

    fn interface(&mut self, instance: &Instance) {
        let Some(secret) = &instance.https_secret else { return };
        let mut names: Vec<String> = self.context.values.security.extra_names.clone();
        for endpoint in instance.endpoints.iter().filter(|endpoint| !endpoint.host().starts_with('<')) {
            names.push(endpoint.host().trim_matches(['[', ']']).to_owned());
            // Servers of ksqlDB call each other by the names of their pods.
            if instance.component == "ksql" && endpoint.audience == Audience::Inside {
                names.push(format!("*.{}", self.context.host(&instance.headless_service)));
            }
        }
        // For `kubectl port-forward`.
        names.push("localhost".to_owned());
        let forwarded = self.context.values.kafka.listeners.values().filter_map(|one| one.expose.port_forward.as_ref());
        names.extend(forwarded.map(|ports| ports.host.trim_matches(['[', ']']).to_owned()));
        self.entry(secret).names.extend(names);
    }
}
