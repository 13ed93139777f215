//! The program and Connect read what `cpgen render` writes for them.

use std::fs;

use serde_json::Value;

use super::platform::Platform;
use crate::support::binary::Folder;
use crate::support::platform::Objects;

/// Only a Secret has the file that the connector reads.
const VALUES: &str = "\
name: orders
schemaRegistry:
  tls: { secret: registry, password: { secret: registry, key: password } }
  authentication: { secret: logins }
connectors:
  rendered:
    config: { connector.class: FileStreamSource, topic: rendered }
    configFromSecrets: { file: { secret: lines, key: path } }
schemas:
  rendered: { file: number.avsc, compatibility: FULL }
";

fn objects() -> Objects {
    let folder = Folder::with(&[("v.yaml", VALUES), ("number.avsc", "\"int\"")]);
    let run = folder.run(&["render", "-f", "v.yaml", "-o", "json"]);
    assert_eq!(run.code, 0, "{}", run.stderr);
    let list: Value = serde_json::from_str(&run.stdout).expect("JSON");
    Objects(list["items"].as_array().expect("a List has items").clone())
}

/// Returns a text of a pod with the folders and addresses of this machine.
pub fn here(platform: &Platform, text: &str) -> String {
    let text = text.replace("/tmp/login-", &platform.path("login-"));
    let text = text.replace("orders-ksql:", &format!("{}:", platform.address));
    let text = text.replace("/etc/cpgen", &platform.path("etc"));
    text.replace("orders-schema-registry:", &format!("{}:", platform.address))
        .replace("orders-connect:", &format!("{}:", platform.address))
}

/// Returns the properties with which the workers read Secrets, and writes these as Kubernetes mounts them.
pub fn providers(platform: &Platform) -> String {
    let folder = &platform.folder;
    folder.write("lines.txt", "one\ntwo\n");
    folder.write("etc/connector-secrets/lines/path", platform.path("lines.txt"));
    folder.write("etc/logins/logins/clients", folder.read("registry-login"));
    let store = fs::read(platform.path("truststore.jks")).expect("the key store is read");
    folder.write("etc/logins/registry/truststore.jks", store);
    let objects = objects();
    let text = objects.file("orders-connect-config", "connect-distributed.properties");
    let lines = text.lines().filter(|line| line.starts_with("config.providers"));
    here(platform, &lines.map(|line| format!("{line}\n")).collect::<String>())
}

/// The connector runs, and nobody sees what is in the Secret.
pub fn works(platform: &Platform) {
    let state = objects().file("orders-provisioning-state-0", "state-0.json").to_owned();
    fs::remove_dir_all(platform.path("state")).expect("the old state goes");
    platform.folder.write("state/state-0.json", here(platform, &state));
    platform.says(
        0,
        "connector rendered: created
        schema rendered: created
        connectors: 1 created, 0 changed, 0 deleted, 0 unchanged, 0 failed
        schemas: 1 created, 0 changed, 0 deleted, 0 unchanged, 0 failed",
    );
    platform.says(
        0,
        "connectors: 0 created, 0 changed, 0 deleted, 1 unchanged, 0 failed
        schemas: 0 created, 0 changed, 0 deleted, 1 unchanged, 0 failed",
    );
    let config = platform.ask("/connectors/rendered/config");
    assert_eq!(config["file"], format!("${{cpgen:{}:path}}", platform.path("etc/connector-secrets/lines")));
    platform.shows("kafka-get-offsets", "--topic rendered", |offsets| offsets == "rendered:0:2\n");
}
