use kube_verdict::source::Findings;
use serde_json::json;

use super::{Context, Files, Handler, Instance, Properties, Tls, check_reference};
use crate::model::part::http::{HttpLogins, HttpTls, HttpUsers};
use crate::model::part::secret::SecretKey;
use crate::model::part::version::PlatformVersion;
use crate::model::part::workload::Workload;

/// An HTTP server, as the other components see it.
#[derive(Clone, Debug, Default)]
pub struct HttpServer {
    /// Base URL.
    pub url: String,
    /// A Java key store or a PEM file with the CA to trust. `None`: the CAs that Java trusts.
    pub truststore: Option<SecretKey>,
    /// The login, `name:password`.
    pub login: Option<SecretKey>,
    /// True if it answers nobody without a login.
    pub needs_login: bool,
}

impl HttpServer {
    /// Returns it as the programs in `java/` read it, and adds its Secrets to `logins`.
    pub(crate) fn for_program(&self, logins: &mut super::SecretFiles) -> serde_json::Value {
        // One address is enough, because its server asks the others.
        let mut fields = serde_json::json!({ "url": self.url.split(',').next().unwrap_or_default() });
        for (name, at) in [("loginFile", &self.login), ("truststoreFile", &self.truststore)] {
            if let Some(at) = at {
                fields[name] = logins.add(at).into();
            }
        }
        fields
    }

    /// Sets the source of a client's login. `prefix` is the prefix of its `basic.auth.` properties.
    pub fn properties(&self, prefix: &str, properties: &mut Properties) {
        if self.login.is_some() {
            properties.set(&format!("{prefix}basic.auth.credentials.source"), "USER_INFO");
        }
    }

    /// Returns the properties of a client whose values are in Secrets. `tls` is the prefix of the `ssl.` properties,
    /// and `login` that of the `basic.auth.` properties.
    pub fn secrets(&self, tls: &str, login: &str) -> Vec<(String, SecretKey)> {
        let trust = self.truststore.iter().map(|at| (format!("{tls}ssl.truststore.location"), at.clone()));
        let user = self.login.iter().map(|at| (format!("{login}{USER}"), at.clone()));
        trust.chain(user).collect()
    }
}

/// The property with a login, `name:password`.
const USER: &str = "basic.auth.user.info";

/// TLS and users of the HTTP interface of a component.
#[derive(Clone, Copy, Debug)]
pub struct HttpSecurity<'a> {
    /// Its certificate. `None`: plain HTTP.
    pub tls: Option<&'a HttpTls>,
    /// Its users. `None`: no login is needed.
    pub logins: Option<Logins<'a>>,
}

/// A Secret with the users of a server.
#[derive(Clone, Copy, Debug)]
pub struct Logins<'a> {
    secret: &'a str,
    /// The key with all users.
    users: &'a str,
    /// The key with the login of other components.
    clients: Option<&'a str>,
}

impl<'a> From<&'a HttpUsers> for Logins<'a> {
    fn from(own: &'a HttpUsers) -> Logins<'a> {
        Logins { secret: &own.secret, users: &own.users, clients: own.clients.as_deref() }
    }
}

impl<'a> From<&'a HttpLogins> for Logins<'a> {
    fn from(own: &'a HttpLogins) -> Logins<'a> {
        Logins { secret: &own.secret, users: &own.users, clients: Some(&own.clients) }
    }
}

/// The name of the users in the JAAS configuration. Connect knows no other one.
const REALM: &str = "KafkaConnect";

impl<'a> HttpSecurity<'a> {
    /// The settings of a component.
    pub fn new<T>(tls: &'a Option<HttpTls>, logins: &'a Option<T>) -> HttpSecurity<'a>
    where
        Logins<'a>: From<&'a T>,
    {
        HttpSecurity { tls: tls.as_ref(), logins: logins.as_ref().map(Logins::from) }
    }

    /// The scheme of its URL.
    pub fn scheme(&self) -> &'static str {
        if self.tls.is_some() { "https" } else { "http" }
    }

    /// Returns the server with this address, as other components see it.
    pub fn server(&self, host: &str, port: u32) -> HttpServer {
        let key = |secret: &str, key: &str| SecretKey { secret: secret.to_string(), key: key.to_string() };
        HttpServer {
            url: format!("{}://{host}:{port}", self.scheme()),
            truststore: self.tls.map(|tls| key(&tls.secret, if tls.is_pem() { "ca.crt" } else { "truststore.jks" })),
            login: self.logins.and_then(|logins| Some(key(logins.secret, logins.clients?))),
            needs_login: self.logins.is_some(),
        }
    }

    /// Returns a probe for `path`. Probes know no password: if the path needs one, the port must be enough.
    pub fn answers(&self, path: &'static str, needs_login: bool) -> Handler {
        match (self.logins, self.tls) {
            (Some(_), _) if needs_login => Handler::Tcp("rest"),
            (_, Some(_)) => Handler::Https(path, "rest"),
            (_, None) => Handler::Http(path, "rest"),
        }
    }

    /// Sets the login of servers other than Connect. `**` lets in every user, whatever their roles.
    pub fn login(&self, properties: &mut Properties) {
        self.login_with("", properties);
    }

    /// Like [`HttpSecurity::login`], with a prefix for the properties.
    pub(crate) fn login_with(&self, prefix: &str, properties: &mut Properties) {
        for (name, value) in [("method", "BASIC"), ("realm", REALM), ("roles", "**")] {
            if self.logins.is_some() {
                properties.set(&format!("{prefix}authentication.{name}"), value);
            }
        }
    }

    /// Lets the server watch the key store that its pod makes from PEM files.
    pub(crate) fn reload(&self, properties: &mut Properties) {
        if self.tls.is_some_and(HttpTls::is_pem) {
            properties.set("ssl.keystore.reload", true);
        }
    }

    /// Sets TLS and login of Schema Registry and REST Proxy.
    pub fn properties(&self, properties: &mut Properties) {
        if self.tls.is_some() {
            // Probes and other pods use the IP of a pod, which no certificate holds.
            properties.set("sni.host.check.enabled", false);
        }
        self.reload(properties);
        self.login(properties);
    }

    /// Returns the trust store password of Schema Registry and REST Proxy. Without it they check the store against the
    /// empty password, and do not start. `None` if the user names another trust store, or the pod makes it.
    pub(crate) fn truststore_password(&self, workload: &Workload) -> Option<(String, SecretKey)> {
        let tls = self.tls.filter(|tls| !tls.is_pem() && !workload.sets("ssl.truststore.location"))?;
        Some(("ssl.truststore.password".into(), tls.password.clone()))
    }

    /// Adds the JAAS configuration, which tells the server where its users are.
    pub fn add_users(&self, module: &str, files: &mut Files) {
        self.add_login_module(module, "", files);
    }

    /// Like [`HttpSecurity::add_users`], for a server on Jetty, which reads the users once unless it is told otherwise.
    pub(crate) fn add_reloaded_users(&self, version: &PlatformVersion, files: &mut Files) {
        let options = if reloads_users(version) { " reloadInterval=\"10\"" } else { "" };
        self.add_login_module(jetty_login(version), options, files);
    }

    fn add_login_module(&self, module: &str, options: &str, files: &mut Files) {
        if let Some(logins) = self.logins {
            let file = format!("/etc/cpgen/users/{}/{}/users", logins.secret, logins.users);
            files.text("jaas.conf", format!("{REALM} {{\n  {module} required file=\"{file}\"{options};\n}};\n"));
        }
    }

    /// Mounts what the server needs: its key store and the list of its users. `prefix` is the prefix of its
    /// `ssl.` properties.
    pub fn serve(
        &self,
        context: &Context,
        section: &[&str],
        prefix: &str,
        instance: &mut Instance,
        findings: &mut Findings,
    ) {
        instance.http_scheme = self.scheme();
        if let Some(tls) = self.tls.filter(|tls| tls.is_pem()) {
            check_reference(context, &[section, &["tls"]].concat(), ("secret", &tls.secret), &[], findings);
            instance.secrets.extend(Tls::new(&tls.secret, "ca.crt", &tls.secret).secrets(prefix));
            instance.https_secret = Some(tls.secret.clone());
        } else if let Some(tls) = self.tls {
            let path = [section, &["tls"]].concat();
            check_reference(context, &path, ("secret", &tls.secret), &[], findings);
            let at = [&path[..], &["password"]].concat();
            check_reference(context, &at, ("secret", &tls.password.secret), &[("key", &tls.password.key)], findings);
            let store = |key: &str| SecretKey { secret: tls.secret.clone(), key: key.to_string() };
            instance.secrets.extend([
                (format!("{prefix}ssl.keystore.location"), store("keystore.jks")),
                (format!("{prefix}ssl.keystore.password"), tls.password.clone()),
                (format!("{prefix}ssl.key.password"), tls.password.clone()),
                // For requests to other pods of this component, and for certificates of clients.
                (format!("{prefix}ssl.truststore.location"), store("truststore.jks")),
            ]);
        }
        if let Some(logins) = self.logins {
            let path = [section, &["authentication"]].concat();
            let clients = logins.clients.map(|key| ("clients", key));
            let keys: Vec<(&str, &str)> = [("users", logins.users)].into_iter().chain(clients).collect();
            check_reference(context, &path, ("secret", logins.secret), &keys, findings);
            let path = format!("{}/{}/users", logins.secret, logins.users);
            let items = json!([{ "key": logins.users, "path": path }]);
            let source = json!({ "secret": { "secretName": logins.secret, "items": items } });
            instance.storage.mount("users", "/etc/cpgen/users", false, source);
        }
    }
}

/// True if Jetty can follow the users in a Secret. Jetty 9 watches the folder of the file, which the kubelet replaces with each change.
pub(crate) fn reloads_users(version: &PlatformVersion) -> bool {
    version.has_jetty12()
}

/// Returns the login module of Jetty, which all servers except Connect use.
pub fn jetty_login(version: &PlatformVersion) -> &'static str {
    if version.has_jetty12() {
        "org.eclipse.jetty.security.jaas.spi.PropertyFileLoginModule"
    } else {
        "org.eclipse.jetty.jaas.spi.PropertyFileLoginModule"
    }
}
