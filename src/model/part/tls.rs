use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::secret::SecretKey;

/// TLS on a listener. Certificates come from Secrets of type `kubernetes.io/tls`, as cert-manager writes them:
/// `tls.crt` and `tls.key`. The key may be in PKCS#8, PKCS#1 or SEC1.
#[derive(Clone, Debug, PartialEq, Deserialize, Serialize, JsonSchema)]
#[serde(default, deny_unknown_fields, rename_all = "camelCase")]
pub struct ListenerTls {
    /// Secret with the certificate of the brokers (`tls.crt`) and its key (`tls.key`).
    /// Empty: set key stores of your own in `kafka.config`.
    pub secret: String,
    /// Key in the Secret with the CA certificate that brokers and the platform's components trust. Empty: the CAs that
    /// Java trusts.
    pub ca: String,
    /// Ask clients for a certificate (mTLS).
    pub client_auth: ClientAuth,
    /// Secret with the client certificate of the platform's other components. Needed if `kafka.clientListener` is this
    /// listener and `clientAuth` is `required`.
    pub client_secret: String,
    /// Certificate rotation without a restart, for nodes and Jobs, also of the CA. `false`: they read the Secret at their start.
    pub reload: bool,
    /// Subject of the certificate in `secret`, such as `CN=orders-node`. On this listener alone it is the super user
    /// `cpgen-node`, so the same subject from the CA of another listener gets no access.
    pub node_subject: String,
    /// The password of Java key stores. With it, `secret` has `keystore.jks` and `truststore.jks`, and `clientSecret` has
    /// `keystore.jks`. Unset: they have PEM files.
    pub password: Option<SecretKey>,
}

impl Default for ListenerTls {
    fn default() -> ListenerTls {
        ListenerTls {
            secret: String::new(),
            ca: CA.to_string(),
            client_auth: ClientAuth::None,
            client_secret: String::new(),
            reload: false,
            node_subject: String::new(),
            password: None,
        }
    }
}

impl ListenerTls {
    /// True if `secret` has its certificate as PEM.
    pub(crate) fn is_pem(&self) -> bool {
        !self.secret.is_empty() && self.password.is_none()
    }

    /// The key of `secret` with the CAs to trust. Empty: those of Java.
    pub(crate) fn trust_key(&self) -> &str {
        if self.password.is_some() && self.ca == CA { "truststore.jks" } else { &self.ca }
    }
}

const CA: &str = "ca.crt";

/// `ssl.client.auth` of a listener.
#[derive(Clone, Copy, Debug, PartialEq, Deserialize, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub enum ClientAuth {
    /// Clients need no certificate.
    None,
    /// Clients may send a certificate. Kafka then identifies them by it.
    Requested,
    /// Clients without a certificate are refused.
    Required,
}

/// TLS for connections to a Kafka cluster outside this platform.
#[derive(Clone, Debug, PartialEq, Deserialize, Serialize, JsonSchema)]
#[serde(default, deny_unknown_fields, rename_all = "camelCase")]
pub struct ClientTls {
    /// Secret with the CA certificate of the brokers. Empty: the CAs that Java trusts.
    pub secret: String,
    /// Key in the Secret with the CA certificate.
    pub ca: String,
    /// Secret with the client certificate of the components (`tls.crt` and `tls.key`). Empty: they send none.
    pub client_secret: String,
}

impl Default for ClientTls {
    fn default() -> ClientTls {
        ClientTls { secret: String::new(), ca: CA.to_string(), client_secret: String::new() }
    }
}
