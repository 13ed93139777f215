//! `users.NAME.binding`: the Secret of an application, and its way through the NetworkPolicy.

use serde_json::{Value, json};

use crate::import::{documents, object};
use crate::support::binary::{Folder, Run};

const VALUES: &str = "
name: orders
namespace: streaming
security: { mode: strict }
kafka: { networkPolicy: { enabled: true }, listeners: { apps: { port: 9099 } } }
users:
  shop:
    authentication: { scramSha512: { secret: shop, key: password } }
    binding: { namespace: web, listener: apps }
";
const FILE: &str = "secrets/web_orders-shop-binding.yaml";

fn folder() -> Folder {
    Folder::with(&[("values.yaml", VALUES)])
}

#[track_caller]
fn secrets(folder: &Folder, flags: &[&str]) -> Run {
    let run = folder.run(&[&["secrets"], flags].concat());
    assert_eq!(run.code, 0, "{}", run.stderr);
    run
}

fn key(folder: &Folder, file: &str, key: &str) -> String {
    documents(&folder.read(file))[0]["stringData"][key].as_str().unwrap().to_owned()
}

/// Returns the ports that the brokers' policy opens to the namespace `web`.
fn admitted(manifests: &str) -> Vec<Value> {
    let objects = documents(manifests);
    let rules = object(&objects, "NetworkPolicy", "orders-kafka")["spec"]["ingress"].as_array().unwrap();
    let web = json!([{ "namespaceSelector": { "matchLabels": { "kubernetes.io/metadata.name": "web" } } }]);
    let ports = rules.iter().filter(|rule| rule["from"] == web).flat_map(|rule| rule["ports"].as_array().unwrap());
    ports.map(|port| port["port"].clone()).collect()
}

#[test]
fn the_secret_has_address_ca_and_login_and_follows_the_password() {
    let folder = folder();
    secrets(&folder, &[]);
    let secret = &documents(&folder.read(FILE))[0];
    assert!(secret["metadata"]["namespace"] == "web" && secret["type"] == "servicebinding.io/kafka");
    assert_eq!(key(&folder, FILE, "ca.crt"), folder.read("secrets/ca/orders-client-ca.crt"));
    assert!(!folder.read(FILE).contains("PRIVATE"));
    assert_eq!(folder.run(&["validate", "secrets"]).code, 0);
    assert!(secrets(&folder, &["--renew"]).stdout.contains(&format!("kept     {FILE}")));

    let (old, new) = (key(&folder, FILE, "password"), r#"a"b\c"#);
    folder.write("secrets/shop.yaml", folder.read("secrets/shop.yaml").replace('"', "'").replace(&old, new));
    secrets(&folder, &[]);
    let shared = "bootstrap.servers=orders-kafka.streaming.svc.cluster.local:9099\nsecurity.protocol=SASL_SSL\nsasl.mechanism=SCRAM-SHA-512\n";
    assert_eq!(
        key(&folder, FILE, "librdkafka.properties"),
        format!("{shared}sasl.username=shop\nsasl.password={new}\nssl.ca.location=/bindings/kafka/ca.crt\n")
    );
    let java = key(&folder, FILE, "client.properties");
    assert!(java.starts_with(shared) && java.contains(r#"password="a\\"b\\\\c";"#), "{java}");
    assert!(!folder.read(FILE).contains(&old));
}

#[test]
fn both_cas_stay_through_a_revert_until_the_old_one_is_dropped() {
    let (folder, second) = (folder(), "--set=security.caGeneration=2");
    secrets(&folder, &[]);
    for flags in [&[second][..], &[second], &[]] {
        assert!(secrets(&folder, flags).stderr.contains("--drop-old-cas"));
        assert_eq!(key(&folder, FILE, "ca.crt").matches("BEGIN").count(), 2);
    }
    secrets(&folder, &[second, "--drop-old-cas"]);
    assert_eq!(key(&folder, FILE, "ca.crt"), folder.read("secrets/ca/orders-client-ca-2.crt"));
}

#[test]
fn it_waits_for_the_ca_of_an_issuer_and_takes_no_key_from_that_file() {
    let (company, folder, issuer) = (folder(), folder(), ["--set=security.issuer.name=company"]);
    let run = secrets(&folder, &issuer);
    assert!(run.stdout.contains(&format!("waiting  {FILE}")) && run.stderr.contains("ca/orders-issuer.crt"));
    assert!(!folder.has(FILE) && folder.has("secrets/shop.yaml"));
    secrets(&company, &[]);
    folder.write("secrets/ca/orders-issuer.crt", company.read("secrets/ca/orders-client-ca.pem").replace('\n', "\r\n"));
    secrets(&folder, &issuer);
    assert_eq!(key(&folder, FILE, "ca.crt"), company.read("secrets/ca/orders-client-ca.crt"));
}

#[test]
fn a_binding_that_has_gone_is_named_and_closed_out() {
    let folder = folder();
    secrets(&folder, &[]);
    for change in ["users.shop.binding=null", "users.shop.state=absent", "users.shop.binding.namespace=other"] {
        assert!(secrets(&folder, &["--set", change]).stdout.contains(&format!("unused   {FILE}")), "{change}");
        assert!(admitted(&folder.run(&["render", "--set", change]).stdout).is_empty(), "{change}");
    }
    assert!(!secrets(&folder, &["--name", "other"]).stdout.contains("unused"));
}

#[test]
fn a_binding_that_cannot_work_or_gives_too_much_is_refused() {
    let password = |secret: &str, key: &str| json!({ "scramSha512": { "secret": secret, "key": key } });
    let shop = |user: Value| json!({ "users": { "shop": user } });
    let namesake = json!({ "authentication": password("other", "password"), "binding": { "namespace": "web" } });
    for (change, reason) in [
        (json!({ "namespace": null }), "set `namespace`"),
        (shop(json!({ "authentication": null })), "SCRAM password"),
        (shop(json!({ "binding": { "listener": "replication" } })), "no listener `replication`"),
        (shop(json!({ "authentication": password("orders-node-tls", "tls.key") })), "belongs to a server"),
        (shop(json!({ "authentication": password("orders-logins", "connect") })), "belongs to a server"),
        (json!({ "users": { "admin": { "authentication": password("shop", "password") } } }), "another user"),
        (json!({ "users": { "Shop": namesake } }), "rename one"),
        (json!({ "kafka": { "listeners": { "apps": { "expose": { "nodePort": {} } } } } }), "only the cluster knows"),
    ] {
        let folder = folder();
        for (command, code) in [("render", 0), ("secrets", 2)] {
            let run = folder.run(&[command, "--set-json", &change.to_string()]);
            assert!(run.code == code && run.stderr.contains(reason), "{command} {change}: {}", run.stderr);
        }
        assert!(!folder.has("secrets"));
    }
}

#[test]
fn the_namespace_reaches_its_listener_only() {
    let ports = |change: &str| admitted(&folder().run(&["render", "--set", change]).stdout);
    assert_eq!(ports("users.shop.binding.listener=apps"), [9099]);
    assert_eq!(ports("users.shop.binding.listener=null"), [9092]);
    assert_eq!(ports("users.shop.binding.alsoAdmit={internal,replication}"), [9092, 9099]);
}

#[test]
fn a_plan_admits_the_namespace_to_both_listeners_while_it_moves() {
    let folder = folder();
    folder.write("new.yaml", VALUES.replace("apps", "next").replace("9099", "9100"));
    let run = folder.run(&["plan", "change", "values.yaml", "new.yaml"]);
    assert_eq!(run.code, 0, "{}", run.stderr);
    let files = folder.files();
    let policy = |stage: &str| {
        let is_policy = |file: &&String| file.contains(stage) && file.ends_with("kafka/networkpolicy.yaml");
        admitted(&folder.read(files.iter().find(is_policy).unwrap_or_else(|| panic!("{stage}: {files:?}"))))
    };
    assert_eq!(policy("move-clients"), [9099, 9100]);
    assert_eq!(policy("change-listeners"), [9100]);
}

const MTLS: &str = "
name: orders
namespace: streaming
security: { mode: strict }
kafka: { networkPolicy: { enabled: true }, listeners: { apps: { port: 9099, tls: { clientAuth: required } } } }
users: { 'CN=shop,O=example': { binding: { namespace: web } } }
";
const OF_MTLS: &str = "secrets/web_orders-cn-shop-o-example-binding.yaml";

#[test]
fn a_certificate_is_kept_renewed_and_bridged_to_an_old_ca() {
    let (folder, second) = (Folder::with(&[("values.yaml", MTLS)]), "--set=security.caGeneration=2");
    let chain = |flags: &[&str]| {
        secrets(&folder, flags);
        key(&folder, OF_MTLS, "tls.crt")
    };
    let first = chain(&[]);
    assert_eq!(admitted(&folder.run(&["render"]).stdout), [9099]);
    let java = key(&folder, OF_MTLS, "client.properties");
    assert!(java.contains("security.protocol=SSL\n") && java.contains("ssl.keystore.key=-----BEGIN PRIVATE"), "{java}");
    assert_eq!(chain(&[]), first);
    assert_ne!(chain(&["--renew"]), first);
    // Also through a renewal and a revert.
    for (flags, length) in [(&[second][..], 2), (&[second, "--renew"], 2), (&[], 2), (&[second, "--drop-old-cas"], 1)] {
        let now = chain(flags);
        assert_eq!(now.matches("BEGIN").count(), length, "{flags:?}");
        assert!(flags.contains(&"--renew") || chain(flags) == now, "{flags:?}");
    }
    assert!(secrets(&folder, &["--set=users=null"]).stderr.contains("stays valid"));
}

#[test]
fn cert_manager_gets_a_certificate_in_the_namespace_of_the_application() {
    let (company, folder) = (folder(), Folder::with(&[("values.yaml", MTLS)]));
    let issuer = "--set=security.issuer.name=company,security.issuer.kind=ClusterIssuer";
    secrets(&company, &[]);
    folder.write("secrets/ca/orders-issuer.crt", company.read("secrets/ca/orders-client-ca.crt"));
    secrets(&folder, &[issuer]);
    let file = OF_MTLS.replace(".yaml", "_certificate.yaml");
    let order = &documents(&folder.read(&file))[0];
    assert!(
        order["metadata"]["namespace"] == "web" && order["spec"]["literalSubject"] == "CN=shop,O=example",
        "{order}"
    );
    assert!(
        !folder.read(OF_MTLS).contains("PRIVATE") && folder.read(OF_MTLS).contains("${dir:/bindings/kafka:tls.key}")
    );
    assert!(secrets(&folder, &[issuer, "--set=users=null"]).stdout.contains(&format!("unused   {file}")));
}

#[test]
fn no_application_gets_the_certificate_of_somebody_else() {
    let bound = |name: &str| json!({ name: { "binding": {} } });
    let admin = json!({ "authorization": { "superUsers": ["CN=a.admin"] } });
    for (change, reason) in [
        (json!({ "users": bound("CN=orders-node") }), "subject of a server"),
        (json!({ "kafka": admin, "teams": { "a": { "owns": ["a."], "users": bound("CN=a.admin") } } }), "super user"),
        (json!({ "kafka": { "config": { "ssl.principal.mapping.rules": "RULE:CN=(.*),.*/$1/" } } }), "another name"),
        (json!({ "users": { "CN=shop,O=example": { "binding": { "listener": "replication" } } } }), "no listener"),
        (json!({ "security": { "issuer": { "name": "company" } } }), "ClusterIssuer"),
    ] {
        let folder = Folder::with(&[("values.yaml", MTLS)]);
        let run = folder.run(&["secrets", "--set-json", &change.to_string()]);
        assert!(run.code == 2 && run.stderr.contains(reason) && !folder.has("secrets"), "{change}: {}", run.stderr);
    }
}
