use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::secret::SecretKey;

/// TLS of an HTTP interface.
#[derive(Clone, Debug, Default, PartialEq, Deserialize, Serialize, JsonSchema)]
#[serde(default, deny_unknown_fields, rename_all = "camelCase")]
pub struct HttpTls {
    /// Secret with `tls.crt`, `tls.key` and `ca.crt`, from which the pods make their key stores. With `password`,
    /// it has `keystore.jks` and `truststore.jks` instead.
    pub secret: String,
    /// The password of `keystore.jks` and `truststore.jks`. Unset: the Secret has PEM files.
    pub password: SecretKey,
}

impl HttpTls {
    pub(crate) fn is_pem(&self) -> bool {
        self.password == SecretKey::default()
    }
}

/// Users of an HTTP interface. They use HTTP Basic authentication.
#[derive(Clone, Debug, PartialEq, Deserialize, Serialize, JsonSchema)]
#[serde(default, deny_unknown_fields, rename_all = "camelCase")]
pub struct HttpUsers {
    /// Name of the Secret.
    pub secret: String,
    /// Key with all users, each on a line of its own: `app: PASSWORD`.
    pub users: String,
    /// ksqlDB only: key with the credentials of the Job that runs `queries`, as `app:PASSWORD`.
    pub clients: Option<String>,
}

impl Default for HttpUsers {
    fn default() -> HttpUsers {
        HttpUsers { secret: String::new(), users: "users".into(), clients: None }
    }
}

/// Users of an HTTP interface that other components of the platform use too. They use HTTP Basic authentication.
#[derive(Clone, Debug, PartialEq, Deserialize, Serialize, JsonSchema)]
#[serde(default, deny_unknown_fields, rename_all = "camelCase")]
pub struct HttpLogins {
    /// Name of the Secret.
    pub secret: String,
    /// Key with all users, each on a line of its own: `app: PASSWORD`.
    pub users: String,
    /// Key with the credentials of the platform's other components: `app:PASSWORD`.
    pub clients: String,
}

impl Default for HttpLogins {
    fn default() -> HttpLogins {
        HttpLogins { secret: String::new(), users: "users".into(), clients: "clients".into() }
    }
}
