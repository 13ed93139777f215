//! The configuration with which a user connects to the platform's Kafka. It names the keys of Secrets, and holds none.

use kube_verdict::source::excerpt;

use crate::model::connections::{BrokerListener, Login as Admitted, listeners};
use crate::model::part::listener::Listener;
use crate::model::part::oauth::OAuth;
use crate::model::part::sasl::Mechanism;
use crate::model::part::secret::SecretKey;
use crate::model::resolved::{ANONYMOUS, Properties, bootstrap_servers, is_subject};
use crate::model::{Platform, Values};
use crate::secrets::{login, quoted};

const OAUTH: &str = "org.apache.kafka.common.security.oauthbearer";
/// Stands for a Secret that the values do not name.
const YOURS: &str = "YOUR-SECRET";

enum Login<'a> {
    None,
    Password(Mechanism, SecretKey),
    Token(&'a OAuth),
}

pub(crate) struct Client<'a> {
    user: &'a str,
    mount: &'a str,
    name: &'a str,
    listener: &'a Listener,
    bootstrap: String,
    login: Login<'a>,
    has_certificate: bool,
}

impl<'a> Client<'a> {
    /// Fails with a sentence and a fix if the user fits no listener.
    pub fn of(
        values: &'a Values,
        platform: &Platform,
        user: &'a str,
        wanted: Option<&str>,
        mount: &'a str,
    ) -> Result<Client<'a>, (String, String)> {
        let kafka = &values.kafka;
        if !kafka.enabled {
            return Err(("the platform has no brokers".to_owned(), "ask whoever runs external.kafka".to_owned()));
        }
        let scram = values.all_users().find(|(_, name, _)| *name == user).and_then(|(.., declared)| declared.scram());
        let login = |listener: &BrokerListener<'a>| match listener.login(user, scram.map(|(mechanism, _)| mechanism)) {
            Some(Admitted::Anonymous | Admitted::Certificate) => Some(Login::None),
            Some(Admitted::Scram(_)) => scram.map(|(mechanism, at)| Login::Password(mechanism, at.clone())),
            Some(Admitted::Token) => listener.settings.oauth().map(Login::Token),
            Some(Admitted::OtherPassword(Mechanism::Plain)) => {
                Some(Login::Password(Mechanism::Plain, SecretKey::of(YOURS, "password")))
            }
            // An open listener asks for no name.
            _ => listener.login(ANONYMOUS, None).filter(|_| scram.is_none() && !is_subject(user)).map(|_| Login::None),
        };
        let usable = listeners(kafka).filter(|one| wanted.map_or(one.is_for_applications, |name| name == one.name));
        let fitting = usable.filter_map(|listener| Some((listener, login(&listener)?)));
        let Some((chosen, login)) = fitting.min_by_key(|(listener, _)| !listener.settings.expose.ways().is_empty())
        else {
            let which = wanted.map_or("no listener".to_owned(), |name| format!("no listener `{}`", excerpt(name)));
            let names: Vec<&str> = kafka.listeners.keys().map(String::as_str).collect();
            let remedy = match user {
                ANONYMOUS => "name a user, as in `cpgen show client USER`",
                _ => "add it to `users` with `authentication`",
            };
            let fix = format!("{remedy}, or take another --listener: {}", names.join(", "));
            return Err((format!("{which} takes the user `{}`", excerpt(user)), fix));
        };
        let (name, listener) = (chosen.name, chosen.settings);
        let has_certificate = chosen.needs_certificate() || chosen.login(user, None) == Some(Admitted::Certificate);
        Ok(Client {
            user,
            mount,
            name,
            listener,
            has_certificate,
            bootstrap: bootstrap_servers(&platform.instances, name),
            login,
        })
    }

    fn file(&self, at: &SecretKey) -> String {
        format!("{}/{}/{}", self.mount, at.secret, at.key)
    }

    /// Returns what Kafka's `DirectoryConfigProvider` replaces with the content of a key.
    fn content(&self, at: &SecretKey) -> String {
        format!("${{dir:{}/{}:{}}}", self.mount, at.secret, at.key)
    }

    fn ca(&self) -> Option<SecretKey> {
        let tls = self.listener.tls.as_ref().filter(|tls| !tls.secret.is_empty() && !tls.ca.is_empty())?;
        Some(if tls.is_pem() { SecretKey::of(&tls.secret, &tls.ca) } else { SecretKey::of(YOURS, "ca.crt") })
    }

    fn provider_ca(&self) -> Option<SecretKey> {
        let Login::Token(oauth) = self.login else { return None };
        oauth.ca.clone()
    }

    fn pair(&self) -> Option<[SecretKey; 2]> {
        self.has_certificate.then(|| ["tls.crt", "tls.key"].map(|key| SecretKey::of(YOURS, key)))
    }

    fn password(&self) -> Option<SecretKey> {
        match &self.login {
            Login::None => None,
            Login::Password(_, at) => Some(at.clone()),
            Login::Token(_) => Some(SecretKey::of(YOURS, "client-secret")),
        }
    }

    fn token_url(oauth: &OAuth) -> &str {
        if oauth.token_url.is_empty() { "YOUR-TOKEN-URL" } else { &oauth.token_url }
    }

    fn head(&self, library: &str) -> String {
        let cas = self.ca().into_iter().chain(self.provider_ca());
        let keys = cas.chain(self.pair().into_iter().flatten()).chain(self.password());
        let files: String =
            keys.map(|at| format!("# {}: the key {} of the Secret {}\n", self.file(&at), at.key, at.secret)).collect();
        format!("# {library}: {} on the listener {}\n{files}", self.user, self.name)
    }

    pub fn java(&self) -> String {
        let mut text = self.head("Java");
        let mut all = Properties::default();
        all.set("bootstrap.servers", &self.bootstrap).set("security.protocol", self.listener.exposed_protocol());
        if self.pair().is_some() || self.password().is_some() {
            let class = "org.apache.kafka.common.config.provider.DirectoryConfigProvider";
            all.set("config.providers", "dir").set("config.providers.dir.class", class);
        }
        if let Some(ca) = self.ca() {
            all.set("ssl.truststore.type", "PEM").set("ssl.truststore.location", self.file(&ca));
        }
        if let Some([certificate, key]) = self.pair() {
            all.set("ssl.keystore.type", "PEM");
            all.set("ssl.keystore.certificate.chain", self.content(&certificate))
                .set("ssl.keystore.key", self.content(&key));
        }
        let password = self.password().map(|at| self.content(&at)).unwrap_or_default();
        match self.login {
            Login::None => {}
            Login::Password(mechanism, _) => {
                all.set("sasl.mechanism", mechanism.name())
                    .set("sasl.jaas.config", login(mechanism, self.user, &password));
            }
            Login::Token(oauth) => {
                let url = Client::token_url(oauth);
                text.push_str(&format!("# Start Java with -Dorg.apache.kafka.sasl.oauthbearer.allowed.urls={url}\n"));
                let mut options = format!("clientId={} clientSecret={}", quoted(self.user), quoted(&password));
                if let Some(ca) = self.provider_ca() {
                    let file = quoted(&self.file(&ca));
                    options.push_str(&format!(" ssl.truststore.type=\"PEM\" ssl.truststore.location={file}"));
                }
                all.set("sasl.mechanism", "OAUTHBEARER")
                    .set("sasl.login.callback.handler.class", format!("{OAUTH}.OAuthBearerLoginCallbackHandler"))
                    .set("sasl.oauthbearer.token.endpoint.url", url)
                    .set("sasl.jaas.config", format!("{OAUTH}.OAuthBearerLoginModule required {options};"));
            }
        }
        text + &all.text()
    }

    /// librdkafka reads no password from a file, and knows no escapes.
    pub fn librdkafka(&self) -> String {
        let mut all = vec![
            ("bootstrap.servers", self.bootstrap.clone()),
            ("security.protocol", self.listener.exposed_protocol().into()),
        ];
        all.extend(self.ca().map(|ca| ("ssl.ca.location", self.file(&ca))));
        if let Some([certificate, key]) = self.pair() {
            all.extend([("ssl.certificate.location", self.file(&certificate)), ("ssl.key.location", self.file(&key))]);
        }
        let password = match self.login {
            Login::None => "",
            Login::Password(mechanism, _) => {
                all.extend([("sasl.mechanism", mechanism.name().into()), ("sasl.username", self.user.into())]);
                "sasl.password"
            }
            Login::Token(oauth) => {
                all.extend([
                    ("sasl.mechanism", "OAUTHBEARER".into()),
                    ("sasl.oauthbearer.method", "oidc".into()),
                    ("sasl.oauthbearer.token.endpoint.url", Client::token_url(oauth).into()),
                    ("sasl.oauthbearer.client.id", self.user.into()),
                ]);
                all.extend(self.provider_ca().map(|ca| ("https.ca.location", self.file(&ca))));
                "sasl.oauthbearer.client.secret"
            }
        };
        let lines: String = all.iter().map(|(name, value)| format!("{name}={value}\n")).collect();
        let last = self.password().map(|at| format!("# Also set {password} to the content of {}\n", self.file(&at)));
        self.head("librdkafka") + &lines + &last.unwrap_or_default()
    }
}
