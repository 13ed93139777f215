//! A user name from the values and a password from a Secret become a JAAS line.

use serde_json::{Value, json};

use super::Pod;
use crate::support::entries;
use crate::support::instance::Instance;
use crate::support::platform::Objects;

const PASSWORD: &str = "a\"; b=\"\\n & $(id) ${env:X} é\r\n*\n";
const IN_JAAS: &str = r#"a\"; b=\"\\n & $(id) $\{env:X} é\r\n*"#;

fn cluster() -> Value {
    json!({ "bootstrap": "k.example.com:9093", "tls": {}, "authentication": { "plain": { "username": "shop\\app", "secret": "login" } } })
}

#[test]
fn a_password_stays_text() {
    let objects = Objects::of(&json!({
        "name": "orders",
        "external": { "kafka": cluster() },
        "ksql": { "enabled": false },
        "connect": { "groupId": "g", "configFromSecrets": { "admin.sasl.jaas.config": { "secret": "a", "key": "b" } } },
    }));
    let connect = Instance::of(&objects, "connect", None);
    assert_eq!(connect.secret("sasl.jaas.password"), Some(("login".into(), "password".into())));
    assert_eq!(connect.secret("admin.sasl.jaas.password"), None);
    let pod = Pod::new();
    pod.0.write("etc/config/a.properties", connect.config("connect-distributed.properties"));
    pod.0.write("etc/secrets/login/password/sasl.jaas.password", PASSWORD);
    pod.say("configure a.properties", &[]);
    let (_, line) =
        entries(&pod.0.read("tmp/a.properties")).into_iter().rfind(|(name, _)| name == "sasl.jaas.config").unwrap();
    let module = "org.apache.kafka.common.security.plain.PlainLoginModule";
    assert_eq!(line, format!(r#"{module} required username="shop\\app" password="{IN_JAAS}";"#));
}

#[test]
fn a_mirror_reads_the_password_that_its_worker_has_escaped() {
    let objects = Objects::of(&json!({ "name": "orders", "mirrors": { "old": { "source": cluster() } } }));
    let reference = "${cpgen:/tmp/mirror-passwords/login:password}";
    assert!(objects.of_kind("ConfigMap").any(|map| map["data"].to_string().contains(reference)));
    let connect = Instance::of(&objects, "connect", None);
    assert!(
        connect.property("config.providers.cpgen.param.allowed.paths").unwrap().ends_with(",/tmp/mirror-passwords")
    );
    assert_eq!(connect.mount("mirror-passwords")["mountPath"], "/etc/cpgen/mirror-passwords");
    let pod = Pod::new();
    pod.0.write("etc/config/connect-distributed.properties", "");
    pod.0.write("etc/live/brokers", "");
    pod.0.write("etc/mirror-passwords/login/password", PASSWORD);
    pod.program("connect-distributed", "cat tmp/mirror-passwords/login/password");
    assert_eq!(pod.say("bash connect/start.sh", &[("CPGEN_WAIT_BROKERS", "0")]), IN_JAAS);
}
