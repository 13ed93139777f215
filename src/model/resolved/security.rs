use indexmap::IndexMap;
use kube_verdict::source::Findings;

use super::{Context, Instance, Properties, TOKEN_URL};
use crate::model::part::listener::protocol;
use crate::model::part::sasl::{CustomLogin, Mechanism};
use crate::model::part::secret::SecretKey;

/// The rule for a client inside the platform that lacks what its peer asks for.
pub(crate) const UNWIRED_CLIENT: &str = "unwired-client";

/// A password is mounted as if it were this property. The start script adds it to the `sasl.jaas.config` with the same prefix.
pub(crate) const JAAS_PASSWORD: &str = "sasl.jaas.password";

/// The TLS and SASL settings of clients of a Kafka listener. Every client inside the platform gets them from here: servers, Jobs,
/// mirrors, reporters and tiered storage. Each takes `properties` and `equip` with its own prefixes.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Security {
    /// TLS settings.
    pub tls: Option<Tls>,
    /// The SASL mechanism, and the Secret with the login.
    pub sasl: Option<(Mechanism, SecretKey)>,
    /// True if each component has its own key in that Secret.
    pub is_per_component: bool,
    /// Another mechanism, or a login by user name, in place of `sasl`.
    pub custom: Option<CustomLogin>,
}

/// The trust store and key store of a client or a broker.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Tls {
    /// The CA certificate to trust. `None`: the CAs that Java trusts.
    pub trust: Option<SecretKey>,
    /// The Secret with its own certificate.
    pub identity: Option<String>,
    /// True if a renewal of its own certificate needs no restart.
    pub reloads: bool,
    /// The password of both stores, if they are JKS.
    pub password: Option<SecretKey>,
}

/// The key of a Secret with a certificate and its key as JKS.
pub(crate) const KEY_STORE: &str = "keystore.jks";

/// The class of `java/` that follows the mounted Secrets. It finds them by the location of the trust store.
const RELOADING: &str = "dev.cpgen.tls.ReloadingEngines";

/// Kafka's class that gets tokens for a client.
const TOKEN_LOGIN: &str = "org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginCallbackHandler";

impl Tls {
    /// The CA certificate is the key `ca` of the Secret `trust`; its own certificate is in the Secret `identity`. An
    /// empty string means that there is none.
    pub fn new(trust: &str, ca: &str, identity: &str) -> Tls {
        let is_named = !trust.is_empty() && !ca.is_empty();
        Tls {
            trust: is_named.then(|| SecretKey { secret: trust.to_string(), key: ca.to_string() }),
            identity: (!identity.is_empty()).then(|| identity.to_string()),
            reloads: false,
            password: None,
        }
    }

    /// True if it has its CAs as PEM.
    pub(crate) fn trusts_pem(&self) -> bool {
        self.trust.is_some() && self.password.is_none()
    }

    /// Returns where its own certificate is.
    fn certificate(&self) -> Option<SecretKey> {
        Some(SecretKey::of(self.identity.as_ref()?, if self.password.is_some() { KEY_STORE } else { "tls.crt" }))
    }

    /// True if it needs the class that reloads certificates.
    pub(crate) fn is_reloading(&self) -> bool {
        self.reloads && self.identity.is_some() && self.trust.is_some()
    }

    /// Sets the types of the stores (KIP-651).
    pub fn properties(&self, prefix: &str, properties: &mut Properties) {
        for (store, is_there) in [("keystore", self.identity.is_some()), ("truststore", self.trust.is_some())] {
            if is_there {
                properties
                    .set(&format!("{prefix}ssl.{store}.type"), if self.password.is_some() { "JKS" } else { "PEM" });
            }
        }
        if self.is_reloading() {
            properties.set(&format!("{prefix}ssl.engine.factory.class"), RELOADING);
        }
    }

    /// Returns the properties whose values are in Secrets. The CA certificates are a file, because a bundle of them is
    /// too long for a property.
    pub fn secrets(&self, prefix: &str) -> Vec<(String, SecretKey)> {
        let mut all = Vec::new();
        let mut add = |property: &str, at: &SecretKey| all.push((format!("{prefix}ssl.{property}"), at.clone()));
        match (self.certificate(), &self.password) {
            (Some(store), Some(password)) => {
                add("keystore.location", &store);
                add("keystore.password", password);
                add("key.password", password);
            }
            (Some(chain), None) => {
                add("keystore.certificate.chain", &chain);
                add("keystore.key", &SecretKey::of(&chain.secret, "tls.key"));
            }
            (None, _) => {}
        }
        if let Some(trust) = &self.trust {
            add("truststore.location", trust);
            self.password.iter().for_each(|password| add("truststore.password", password));
        }
        all
    }
}

/// How a client proves to brokers who it is. The name of its user is in a Secret.
#[derive(Clone, Debug, PartialEq)]
pub enum Identity {
    /// A login, as in `sasl.jaas.config`.
    Login(SecretKey),
    /// A certificate.
    Certificate(SecretKey),
}

impl Security {
    /// Returns the settings of one component.
    pub(crate) fn of(&self, component: &str) -> Security {
        let mut own = self.clone();
        if let Some((_, login)) = own.sasl.as_mut().filter(|_| self.is_per_component) {
            component.clone_into(&mut login.key);
        }
        own
    }

    /// Gives an instance the Secrets, the jars and the token URL of its clients.
    pub(crate) fn equip(&self, prefixes: &[&str], instance: &mut Instance) {
        instance.secrets.extend(self.secrets(prefixes));
        instance.needs_tls_agent |= self.tls.as_ref().is_some_and(Tls::is_reloading);
        instance
            .allow_token_urls(self.custom.iter().map(|custom| custom.token_url.as_str()).filter(|url| !url.is_empty()));
        let jars = self.custom.as_ref().and_then(|custom| custom.jars.as_ref());
        // All clients of a pod share one volume with jars.
        if let Some(jars) = jars.filter(|_| instance.storage.volumes.iter().all(|one| one["name"] != "sasl-jars")) {
            instance.storage.mount("sasl-jars", "/etc/cpgen/sasl-jars", false, jars.sources().into());
            if let Some(mount) = instance.storage.mounts.last_mut().filter(|_| !jars.sub_path.is_empty()) {
                mount["subPath"] = jars.sub_path.as_str().into();
            }
        }
    }

    /// Returns the identity of a client whose properties begin with `prefix`. `own` are those that it takes from other
    /// Secrets. `None`: brokers do not know who it is.
    pub fn identity(&self, prefix: &str, own: &IndexMap<String, SecretKey>) -> Option<Identity> {
        let own = |property: &str| own.get(&format!("{prefix}{property}")).cloned();
        if let Some((_, login)) = &self.sasl {
            return Some(Identity::Login(own("sasl.jaas.config").unwrap_or_else(|| login.clone())));
        }
        let usual = self.tls.as_ref()?.certificate();
        own("ssl.keystore.certificate.chain").or(usual).map(Identity::Certificate)
    }

    /// Returns where its password is, if that is no part of a JAAS line.
    pub(crate) fn password(&self) -> Option<SecretKey> {
        self.custom.as_ref()?.password()
    }

    /// `security.protocol`.
    pub fn protocol(&self) -> &'static str {
        protocol(self.tls.is_some(), self.sasl.is_some() || self.custom.is_some())
    }

    /// Sets the properties of Kafka clients, each with its prefix. None are needed without TLS and SASL.
    pub fn properties(&self, prefixes: &[&str], properties: &mut Properties) {
        if *self == Security::default() {
            return;
        }
        for prefix in prefixes {
            properties.set(&format!("{prefix}security.protocol"), self.protocol());
            if let Some(tls) = &self.tls {
                tls.properties(prefix, properties);
            }
            if let Some((mechanism, _)) = &self.sasl {
                properties.set(&format!("{prefix}sasl.mechanism"), mechanism.name());
            }
            if let Some(custom @ CustomLogin { mechanism, login_module, callback_handler, token_url, .. }) =
                &self.custom
            {
                properties.set(&format!("{prefix}sasl.mechanism"), mechanism);
                if !login_module.is_empty() {
                    properties.set(&format!("{prefix}sasl.jaas.config"), format!("{};", custom.jaas_start()));
                }
                if !token_url.is_empty() {
                    properties.set(&format!("{prefix}{TOKEN_URL}"), token_url);
                    properties.set(&format!("{prefix}sasl.login.callback.handler.class"), TOKEN_LOGIN);
                }
                if !callback_handler.is_empty() {
                    properties.set(&format!("{prefix}sasl.client.callback.handler.class"), callback_handler);
                }
            }
        }
    }

    /// Returns the properties of Kafka clients whose values are in Secrets.
    pub fn secrets(&self, prefixes: &[&str]) -> Vec<(String, SecretKey)> {
        let mut all = Vec::new();
        for prefix in prefixes {
            all.extend(self.tls.iter().flat_map(|tls| tls.secrets(prefix)));
            if let Some(password) = self.password() {
                all.push((format!("{prefix}{JAAS_PASSWORD}"), password));
                continue;
            }
            let custom = self.custom.iter().filter(|custom| !custom.secret.is_empty());
            let custom = custom.map(|custom| SecretKey::of(&custom.secret, "clients"));
            let logins = self.sasl.iter().map(|(_, login)| login.clone()).chain(custom);
            all.extend(logins.map(|login| (format!("{prefix}sasl.jaas.config"), login)));
        }
        all
    }
}

/// Reports that `count` mechanisms are set instead of exactly one.
pub fn check_mechanisms(context: &Context, path: &[&str], count: usize, findings: &mut Findings) {
    let sentence = if count == 0 {
        "`authentication` has no SASL mechanism"
    } else {
        "`authentication` has more than one SASL mechanism"
    };
    let fix = if count == 0 {
        "set one of plain, scramSha256 and scramSha512"
    } else {
        "keep one of plain, scramSha256 and scramSha512 and set the others to null"
    };
    context.error(findings, "one-mechanism", path, sentence, fix);
}
