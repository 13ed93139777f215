//! `cpgen secrets`.

use std::collections::BTreeMap;

use serde_json::Value;

use crate::support::binary::Folder;

const VALUES: &str = "
name: orders
namespace: s
security: { mode: strict }
users: { shop: { authentication: { scramSha512: { secret: shop, key: password } } } }
platform: { edition: enterprise, license: { secret: license, key: license.txt } }
";

fn made() -> Folder {
    let folder = Folder::with(&[("values.yaml", VALUES)]);
    let run = folder.run(&["secrets"]);
    assert!(run.code == 0 && run.stderr.contains("back this folder up"), "{}", run.stderr);
    let yours: Vec<&str> = run.stdout.lines().filter(|line| line.starts_with("yours")).collect();
    assert_eq!(yours, ["yours    Secret license license.txt"]);
    folder
}

fn contents(folder: &Folder) -> BTreeMap<String, String> {
    folder
        .files()
        .into_iter()
        .filter(|file| file.starts_with("secrets/"))
        .map(|file| (file.clone(), folder.read(&file)))
        .collect()
}

fn key(folder: &Folder, secret: &str, key: &str) -> String {
    let object: Value = serde_yaml::from_str(&folder.read(&format!("secrets/{secret}.yaml"))).unwrap();
    object["stringData"][key].as_str().unwrap().to_owned()
}

#[test]
fn all_that_pods_mount_is_made_for_the_owner_alone() {
    use std::os::unix::fs::PermissionsExt;
    let folder = made();
    for file in contents(&folder).keys().filter(|file| !file.ends_with(".lock")) {
        assert_eq!(std::fs::metadata(folder.0.join(file)).unwrap().permissions().mode() & 0o777, 0o600, "{file}");
    }
    assert_ne!(key(&folder, "orders-node-tls", "ca.crt"), key(&folder, "orders-kafka-tls", "ca.crt"));
    assert_eq!(key(&folder, "orders-connect-tls", "ca.crt"), key(&folder, "orders-kafka-tls", "ca.crt"));
    assert!(key(&folder, "orders-logins", "ksql").contains(r#"username="orders-ksql""#));
    let login = key(&folder, "orders-connect-users", "clients").replace(':', ": ");
    assert!(key(&folder, "orders-connect-users", "users").lines().any(|line| line == login));
    assert_eq!(folder.run(&["validate", "secrets"]).code, 0);
    assert!(!folder.run(&["render"]).stdout.contains(&key(&folder, "shop", "password")));
}

#[test]
fn what_exists_is_kept_until_it_is_renewed_or_lacks_a_name() {
    let folder = made();
    let changed = |arguments: &[&str]| {
        let before = contents(&folder);
        assert_eq!(folder.run(&[&["secrets"], arguments].concat()).code, 0);
        contents(&folder)
            .into_iter()
            .filter(|(file, text)| before.get(file) != Some(text))
            .map(|(file, _)| file)
            .collect::<Vec<_>>()
    };
    let ca = key(&folder, "orders-kafka-tls", "ca.crt");
    assert_eq!(changed(&[]), Vec::<String>::new());
    let renewed = changed(&["--renew"]);
    assert!(renewed.len() == 6 && renewed.iter().all(|file| file.ends_with("-tls.yaml")), "{renewed:?}");
    let outside = "kafka.listeners.outside.expose.loadBalancer.host=b{id}.example.com";
    assert_eq!(changed(&["--set-string", outside]), ["secrets/orders-kafka-tls.yaml"]);
    assert_eq!(key(&folder, "orders-kafka-tls", "ca.crt"), ca);
    assert!(changed(&["--set", "security.caGeneration=2"]).iter().all(|file| file.contains("-2.")));
}

#[test]
fn a_lost_ca_or_a_foreign_file_stops_it_before_any_write() {
    let sops = "{ kind: Secret, metadata: { name: shop, namespace: s }, sops: {} }";
    for (file, text, message) in [
        ("ca/orders-node-ca.pem", None, "is not from the CA"),
        ("ca/orders-node-ca.pem", Some("cut off"), "is no CA of cpgen"),
        ("shop.yaml", Some(sops), "is encrypted"),
        ("shop.yaml", Some("{ kind: Secret, metadata: { name: shop, namespace: other } }"), "of this namespace"),
        ("shop.yaml", Some("password: 'hunter2"), "is not one Secret"),
    ] {
        let (folder, file) = (made(), format!("secrets/{file}"));
        text.map_or_else(|| std::fs::remove_file(folder.0.join(&file)).unwrap(), |text| folder.write(&file, text));
        let (before, run) = (contents(&folder), folder.run(&["secrets", "--renew"]));
        assert!(run.code == 3 && run.stderr.contains(message) && !run.stderr.contains("hunter2"), "{}", run.stderr);
        assert_eq!(contents(&folder), before);
    }
}

#[test]
fn two_runs_at_once_agree_on_the_ca() {
    let folder = Folder::with(&[("values.yaml", VALUES)]);
    let outputs = std::thread::scope(|scope| {
        [(); 2].map(|()| scope.spawn(|| folder.run(&["secrets"]).stdout)).map(|run| run.join().unwrap())
    });
    assert_eq!(outputs.concat().matches("new CA").count(), 2, "{outputs:?}");
    assert_eq!(key(&folder, "orders-node-tls", "ca.crt").trim(), folder.read("secrets/ca/orders-node-ca.crt").trim());
}

#[test]
fn http_users_are_reloaded_or_their_restart_is_named() {
    for (version, reloading, restarted) in
        [("8.3.0", 2, &["connect"][..]), ("7.9.2", 0, &["schema-registry", "connect", "rest-proxy"])]
    {
        let values =
            format!("name: shop\nsecurity: {{ mode: strict }}\nplatform: {{ version: {version}, metadata: kraft }}\n");
        let folder = Folder::with(&[("values.yaml", &values)]);
        assert_eq!(folder.run(&["render"]).stdout.matches(r#"/users" reloadInterval="10";"#).count(), reloading);
        let notes = folder.run(&["secrets"]).stderr;
        let named: Vec<&str> =
            notes.lines().filter_map(|line| Some(line.split_once("app.kubernetes.io/name=")?.1)).collect();
        assert_eq!(named, restarted);
    }
}
