//! Security that cpgen sets in another way than the sources do, or not at all.

use super::Conversion;
use super::listeners::Security;
use crate::import::engine::report::Fate;
use crate::import::engine::{Hit, Writer};
use crate::model::part::sasl::Mechanism;

/// Secures controllers that had TLS or authentication. For ZooKeeper, it limits who can reach it.
pub fn quorum(c: &mut Conversion, hit: &Hit) {
    if c.options.is_in_place {
        return c.tell(hit, Fate::Mapped("kraft.listeners".into()));
    }
    if !c.has_kraft {
        c.draft.set(&["zookeeper", "networkPolicy", "enabled"], true, "instead of TLS and authentication");
        let advice = "cpgen's ZooKeeper has no TLS and no authentication. zookeeper.networkPolicy keeps other pods out: check \
                      that your network plugin enforces it";
        return c.open(hit, advice);
    }
    let (secret, subject) = (format!("{}-node-tls", c.name), format!("CN={}-node", c.name));
    let tls = serde_json::json!({ "secret": secret, "clientAuth": "required", "nodeSubject": subject, "reload": true });
    c.draft.set(&["kraft", "listeners", "controller", "tls"], tls, hit.origin());
    c.open(hit, format!("the new controllers use mTLS: create the Secret `{secret}` with `cpgen secrets`"));
}

/// Returns a SASL mechanism by its name in any spelling: `scram-sha-512`.
pub fn mechanism(name: &str) -> Option<Mechanism> {
    let all = [Mechanism::Plain, Mechanism::ScramSha256, Mechanism::ScramSha512];
    all.into_iter().find(|mechanism| mechanism.name().eq_ignore_ascii_case(name.trim()))
}

/// Adds a SCRAM user to `users`. Its password is in a new Secret.
pub fn scram_user(c: &mut Conversion, hit: &Hit, user: &str, mechanism: Mechanism) {
    let secret = format!("{}-user-{}", c.name, user.replace(|c: char| !c.is_ascii_alphanumeric(), "-").to_lowercase());
    let secret = secret.trim_end_matches('-');
    let at = serde_json::json!({ "secret": secret, "key": "password" });
    c.draft.set(&["users", user, "authentication", mechanism.key()], at, hit.origin());
    c.open(hit, format!("copy the user's password into the Secret `{secret}`, under the key `password`"));
}

/// Makes the components use a Kafka cluster outside of the platform. `hit` is the key with its address.
pub fn external(c: &mut Conversion, hit: &Hit, security: Security) {
    let platform = c.name.clone();
    c.draft.set(&["kafka", "enabled"], false, "the input has no brokers");
    c.within(&["external", "kafka"], |c| {
        let without_protocol = |address: &String| address.rsplit("://").next().unwrap_or_default().to_owned();
        let bootstrap = hit.words().iter().map(without_protocol).collect::<Vec<_>>().join(",");
        if c.drafted(&["bootstrap"]).is_some_and(|first| *first != *bootstrap) {
            return c.open(hit, "all components of a platform use one cluster; import this one alone");
        }
        c.map(hit, "bootstrap", bootstrap);
        if security.has_tls {
            c.set(&["tls", "secret"], format!("{platform}-kafka-ca"), hit.origin());
        }
        if security.client_auth.is_some() {
            c.set(&["tls", "clientSecret"], format!("{platform}-client-tls"), hit.origin());
        }
        if let Some(mechanism) = security.sasl {
            c.set(&["authentication", mechanism.key(), "secret"], format!("{platform}-kafka-login"), hit.origin());
        }
        if security.has_tls || security.sasl.is_some() {
            c.open(
                &hit.implied("Secrets"),
                "create the Secrets of external.kafka; `cpgen show requirements` has the keys",
            );
        }
    });
    c.note("the components use the same Kafka and the same ids as the old ones: stop those before you apply");
}

/// Reports the address under which a component reaches Kafka. `is_own` is true if it leads to the imported cluster.
pub fn bootstrap(c: &mut Conversion, hit: &Hit, is_own: bool) {
    if is_own {
        c.leave(hit, "the component uses kafka.clientListener of the new platform");
    } else {
        c.open(
            hit,
            "this is not the imported cluster, which the component now uses; to keep it, import the component alone",
        );
    }
}

/// Reports what a component's connection to the imported cluster loses or gains: TLS, its principal and its rights.
pub fn connection(c: &mut Conversion, component: &Hit, tls: Option<Hit>, authentication: Option<Hit>) {
    let login = authentication.clone().unwrap_or_else(|| component.implied("rights"));
    if c.has(&["kafka", "authorization"]) {
        let advice = "the component gets another principal, with `All` on every topic, group and transactional id, and so does whoever \
                      may use its HTTP interface. Review `cpgen show connections`; to keep its user and ACLs, import it alone";
        c.open(&login, advice);
    } else if authentication.is_some() && !c.has(&["external", "kafka"]) {
        c.open(
            &login,
            "the component gets another principal, without the quotas of this one; see `cpgen show connections`",
        );
    }
    let Some(name) = c.draft.get(&["kafka", "clientListener"]).and_then(|name| name.as_str()) else { return };
    let has = |path: &[&str]| c.has(&[&["kafka", "listeners", name], path].concat());
    let has_login = has(&["authentication"]) || has(&["tls", "clientAuth"]);
    for hit in [tls.filter(|_| !has(&["tls"])), authentication.filter(|_| !has_login)].iter().flatten() {
        c.open(hit, "all components use kafka.clientListener, which lacks this; name a listener that has it");
    }
}
