use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::oauth::OAuth;
use super::secret::SecretKey;
use super::volume::Volume;

/// SASL on a listener. Set one mechanism, or several. Brokers among themselves use PLAIN, and the platform's components the
/// first one with a `secret`.
#[derive(Clone, Debug, Default, PartialEq, Deserialize, Serialize, JsonSchema)]
#[serde(default, deny_unknown_fields, rename_all = "camelCase")]
pub struct Authentication {
    /// PLAIN: users and passwords are in a Secret. Use it with TLS, because passwords are sent as text.
    pub plain: Option<Logins>,
    /// SCRAM-SHA-256: Kafka stores the users. List them in `users`.
    pub scram_sha256: Option<ScramLogins>,
    /// SCRAM-SHA-512: Kafka stores the users. List them in `users`.
    pub scram_sha512: Option<ScramLogins>,
    /// OAUTHBEARER, for applications. Brokers and the platform's components need another mechanism.
    pub oauth: Option<OAuth>,
}

impl Authentication {
    /// True if each component has a user of its own with this mechanism.
    pub(crate) fn is_per_component(&self, mechanism: Mechanism) -> bool {
        let logins = match mechanism {
            Mechanism::Plain => return false,
            Mechanism::ScramSha256 => &self.scram_sha256,
            Mechanism::ScramSha512 => &self.scram_sha512,
        };
        logins.as_ref().is_some_and(|logins| logins.per_component)
    }

    /// Returns the mechanisms with passwords that are set.
    pub fn mechanisms(&self) -> Vec<(Mechanism, Logins)> {
        let scram = |logins: &ScramLogins| Logins {
            secret: logins.secret.clone(),
            brokers: String::new(),
            clients: logins.clients.clone(),
        };
        let all = [self.plain.clone(), self.scram_sha256.as_ref().map(scram), self.scram_sha512.as_ref().map(scram)];
        each(all)
    }
}

/// SASL authentication to a Kafka cluster outside this platform. Set exactly one mechanism.
#[derive(Clone, Debug, Default, PartialEq, Deserialize, Serialize, JsonSchema)]
#[serde(default, deny_unknown_fields, rename_all = "camelCase")]
pub struct ClientAuthentication {
    /// PLAIN, as in Confluent Cloud.
    pub plain: Option<ClientLogin>,
    /// SCRAM-SHA-256.
    pub scram_sha256: Option<ClientLogin>,
    /// SCRAM-SHA-512.
    pub scram_sha512: Option<ClientLogin>,
    /// Any other mechanism, such as `AWS_MSK_IAM`.
    pub custom: Option<CustomLogin>,
}

/// OAUTHBEARER, or a SASL mechanism whose classes are not Kafka's.
#[derive(Clone, Debug, Default, PartialEq, Deserialize, Serialize, JsonSchema)]
#[serde(default, deny_unknown_fields, rename_all = "camelCase")]
pub struct CustomLogin {
    /// `sasl.mechanism`. Required.
    pub mechanism: String,
    /// The class of a login module without options: `software.amazon.msk.auth.iam.IAMLoginModule`. Set this or `secret`.
    pub login_module: String,
    /// Secret with the whole `sasl.jaas.config` in the key `clients`.
    pub secret: String,
    /// The option `username` of `loginModule`. With it, set `secret` too, which then has only the password.
    pub username: String,
    /// Key with the password of `username`. Unset: `password`.
    pub password_key: Option<String>,
    /// `sasl.client.callback.handler.class`.
    pub callback_handler: String,
    /// With `OAUTHBEARER`: the URL at which clients get tokens. The JAAS line in `secret` has their `clientId` and `clientSecret`.
    pub token_url: String,
    /// Jars for the class path of all clients. Unset: the images have them.
    pub jars: Option<Jars>,
}

impl CustomLogin {
    /// Returns where the password of `username` is.
    pub(crate) fn password(&self) -> Option<SecretKey> {
        let key = self.password_key.as_deref().unwrap_or("password");
        (!self.username.is_empty()).then(|| SecretKey::of(&self.secret, key))
    }

    /// Returns the JAAS line of `login_module`, without a password and the final semicolon.
    pub(crate) fn jaas_start(&self) -> String {
        match self.username.as_str() {
            "" => format!("{} required", self.login_module),
            name => format!("{} required username={}", self.login_module, jaas_quoted(name)),
        }
    }
}

/// Returns a text as the value of an option in a JAAS line.
pub(crate) fn jaas_quoted(text: &str) -> String {
    format!("\"{}\"", text.replace('\\', "\\\\").replace('"', "\\\""))
}

/// A volume with jars. Set one source, with the same fields as in a pod.
#[derive(Clone, Debug, Default, PartialEq, Deserialize, Serialize, JsonSchema)]
#[serde(default, deny_unknown_fields, rename_all = "camelCase")]
pub struct Jars {
    /// The files of an image: `{ reference: registry.example.com/auth:1.0 }`. Needs Kubernetes 1.35, or the feature gate
    /// `ImageVolume` before.
    pub image: Option<serde_json::Value>,
    /// An existing PVC: `{ claimName: jars }`.
    pub persistent_volume_claim: Option<serde_json::Value>,
    /// The folder with the jars. Unset: the top of the volume.
    pub sub_path: String,
}

impl Jars {
    /// Returns the sources that are set, by their field in a pod.
    pub(crate) fn sources(&self) -> serde_json::Map<String, serde_json::Value> {
        let (image, persistent_volume_claim) = (self.image.clone(), self.persistent_volume_claim.clone());
        Volume { image, persistent_volume_claim, ..Volume::default() }.sources()
    }
}

impl ClientAuthentication {
    /// Returns the mechanisms that are set.
    pub fn mechanisms(&self) -> Vec<(Mechanism, &ClientLogin)> {
        each([self.plain.as_ref(), self.scram_sha256.as_ref(), self.scram_sha512.as_ref()])
    }
}

/// The Secret with the credentials of the components. Its keys are those of a Secret for `kafka.listeners`.
#[derive(Clone, Debug, PartialEq, Deserialize, Serialize, JsonSchema)]
#[serde(default, deny_unknown_fields, rename_all = "camelCase")]
pub struct ClientLogin {
    /// Name of the Secret.
    pub secret: String,
    /// Key with the JAAS line, as in `sasl.jaas.config`: `org.apache.kafka.common.security.plain.PlainLoginModule required
    /// username="app" password="B";`.
    pub clients: String,
    /// User name or API key. With it, the Secret has only the password, and cpgen writes the JAAS line.
    pub username: String,
    /// Key with the password of `username`. Unset: `password`.
    pub password_key: Option<String>,
}

impl Default for ClientLogin {
    fn default() -> ClientLogin {
        ClientLogin { secret: String::new(), clients: "clients".into(), username: String::new(), password_key: None }
    }
}

impl ClientLogin {
    /// Returns the same login with its module spelled out.
    pub(crate) fn as_custom(&self, mechanism: Mechanism) -> CustomLogin {
        CustomLogin {
            mechanism: mechanism.name().to_owned(),
            login_module: mechanism.login_module().to_owned(),
            secret: self.secret.clone(),
            username: self.username.clone(),
            password_key: self.password_key.clone(),
            ..CustomLogin::default()
        }
    }
}

/// Pairs each entry that is set with its mechanism.
fn each<T>(all: [Option<T>; 3]) -> Vec<(Mechanism, T)> {
    let mechanisms = [Mechanism::Plain, Mechanism::ScramSha256, Mechanism::ScramSha512];
    mechanisms.into_iter().zip(all).filter_map(|(mechanism, set)| Some((mechanism, set?))).collect()
}

/// The Secret with the users for PLAIN. Each key holds a line as in `sasl.jaas.config`.
#[derive(Clone, Debug, PartialEq, Deserialize, Serialize, JsonSchema)]
#[serde(default, deny_unknown_fields, rename_all = "camelCase")]
pub struct Logins {
    /// Name of the Secret. Empty: set `listener.name.NAME.plain.sasl.jaas.config` in `configFromSecrets` of the brokers. The
    /// platform's components must then use another listener.
    pub secret: String,
    /// Key with the users that brokers know: `org.apache.kafka.common.security.plain.PlainLoginModule required
    /// username="broker" password="A" user_broker="A" user_app="B";`. `username` and `password` are needed only if
    /// brokers use this listener among themselves.
    pub brokers: String,
    /// Key with the JAAS line of the platform's other components: `org.apache.kafka.common.security.plain.PlainLoginModule
    /// required username="app" password="B";`. Needed if `kafka.clientListener` is this listener.
    pub clients: String,
}

impl Default for Logins {
    fn default() -> Logins {
        Logins { secret: String::new(), brokers: "brokers".into(), clients: "clients".into() }
    }
}

/// The SCRAM credentials of the platform's components. The users themselves are stored in Kafka.
#[derive(Clone, Debug, PartialEq, Deserialize, Serialize, JsonSchema)]
#[serde(default, deny_unknown_fields, rename_all = "camelCase")]
pub struct ScramLogins {
    /// Name of the Secret. Empty: the platform's components must use another listener.
    pub secret: String,
    /// Key with the JAAS line of the platform's other components: `org.apache.kafka.common.security.scram.ScramLoginModule
    /// required username="app" password="B";`. Needed if `kafka.clientListener` is this listener.
    pub clients: String,
    /// Each component is a user of its own, such as `orders-connect`, which a Job creates. Its JAAS line is in the key
    /// with the name of the component, instead of `clients`.
    pub per_component: bool,
}

impl Default for ScramLogins {
    fn default() -> ScramLogins {
        ScramLogins { secret: String::new(), clients: "clients".into(), per_component: false }
    }
}

/// A SASL mechanism.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Mechanism {
    /// User name and password as text.
    Plain,
    /// Salted passwords with SHA-256.
    ScramSha256,
    /// Salted passwords with SHA-512.
    ScramSha512,
}

impl Mechanism {
    /// The name of the mechanism in Kafka.
    pub fn name(self) -> &'static str {
        match self {
            Mechanism::Plain => "PLAIN",
            Mechanism::ScramSha256 => "SCRAM-SHA-256",
            Mechanism::ScramSha512 => "SCRAM-SHA-512",
        }
    }

    /// The class of its login module.
    pub(crate) fn login_module(self) -> &'static str {
        match self {
            Mechanism::Plain => "org.apache.kafka.common.security.plain.PlainLoginModule",
            Mechanism::ScramSha256 | Mechanism::ScramSha512 => {
                "org.apache.kafka.common.security.scram.ScramLoginModule"
            }
        }
    }

    /// The key of the mechanism in the values.
    pub fn key(self) -> &'static str {
        match self {
            Mechanism::Plain => "plain",
            Mechanism::ScramSha256 => "scramSha256",
            Mechanism::ScramSha512 => "scramSha512",
        }
    }
}
