//! A start script never goes on after a failed command. Each command fails in turn, at each line and caller that runs it.
//!
//! `PATH` is empty, so every command passes through bash's handler for missing ones, also one that a later change adds.

use std::collections::BTreeSet;

use serde_json::{Value, json};

use super::shared::Running;
use crate::support::platform::Objects;
use crate::support::sweep;

/// The site of a call is the command, the lines of all its callers, and its first arguments. It fails if that begins with `failing`.
const SABOTAGE: &str = r#"
real_path=${real_path:-$PATH} PATH=$PWD/servers
export real_path
command_not_found_handle() {
  local site="$1 ${BASH_LINENO[*]} ${*:2:3}"
  site=${site//[^[:alnum:] ]/.}
  echo "$site" >>sites
  [[ $site != "$(<failing)"* ]] || { : >has-failed; exit 1; }
  [ "$1" = bash ] || unset BASH_ENV
  PATH=$real_path exec "$@"
}"#;

/// They take every path of `secret_properties`.
const SECRETS: [(&str, &str); 4] = [
    ("secrets/a/password/sasl.jaas.password", "a\\ä\n漢😀"),
    ("secrets/a/key/ssl.keystore.key", "-----BEGIN RSA PRIVATE KEY-----\nAAAA\n-----END RSA PRIVATE KEY-----"),
    ("secrets/a/ca/a.ssl.truststore.location", "old"),
    ("secrets/b/ca/a.ssl.truststore.location", "new"),
];

fn rendered(values: Value) -> Objects {
    let env = json!({ "defaults": { "env": { "BASH_ENV": "sabotage" } }, "provisioning": { "env": { "BASH_ENV": "sabotage" } } });
    Objects::of(&crate::support::platform::merged(&values, &env))
}

/// `prepare` is a line of bash that runs before each start. Returns the commands that have failed.
fn sabotage(objects: &Objects, workload: &Value, files: &[(&str, &str)], prepare: &str) -> BTreeSet<String> {
    let running = Running::new(workload);
    let folder = &running.pod.0;
    running.mount(objects);
    running.pod.program("java", "");
    for server in
        "kafka-server-start zookeeper-server-start connect-distributed schema-registry-start kafka-rest-start \
                   ksql-server-start control-center-start kafka-run-class"
            .split(' ')
    {
        folder.write(&format!("servers/{server}"), "#!/bin/sh\n: >has-started\n");
    }
    files.iter().for_each(|(name, text)| folder.write(&format!("etc/{name}"), text));
    folder.write("sabotage", SABOTAGE);
    let start = |failing: &str| {
        let reset = format!("chmod +x servers/*; rm -rf tmp/* has-* sites; {prepare}");
        assert!(running.pod.bash(&["-ec", &reset], &[]).status().unwrap().success());
        folder.write("failing", failing);
        let said = running.run("config/start.sh");
        let expected = (failing != "nothing", failing == "nothing");
        assert_eq!(
            (folder.has("has-failed"), folder.has("has-started")),
            expected,
            "{}: {failing}: {said:?}",
            workload["metadata"]["name"]
        );
    };
    start("nothing");
    let sites = folder.read("sites");
    // One question to another server may fail, because that server may be down.
    let sites =
        BTreeSet::from_iter(sites.lines().map(|site| if site.starts_with("timeout ") { "timeout " } else { site }));
    sweep::sample(&sites, 5, 2).for_each(|site| start(site));
    sites.iter().map(|site| site.split(' ').next().unwrap().to_owned()).collect()
}

#[test]
fn no_server_starts_with_a_secret_that_a_failed_command_has_corrupted() {
    let objects = rendered(json!({}));
    let commands = sabotage(&objects, objects.workload("cp-schema-registry"), &SECRETS, "");
    assert_eq!(Vec::from_iter(commands).join(" "), "base64 cat cut fold mkdir mv od paste tail timeout tr");
}

#[test]
fn no_component_starts_after_a_failed_command() {
    let files = [("connect-login/a/b/c", "a\\:b\\"), ("mirror-passwords/a/b", "c"), ("../share/own/a.jar", "")];
    let everything = json!({
        "platform": { "edition": "enterprise" }, "controlCenter": { "enabled": true }, "topics": { "a": {} },
        "kraft": { "quorum": "dynamic", "metadataVersion": "newest" }, "kafka": { "rebalance": { "enabled": true }, "config": { "confluent.balancer.enable": false } },
    });
    let mut tried = BTreeSet::new();
    for objects in
        [everything, json!({}), json!({ "platform": { "version": "7.9.2", "metadata": "zookeeper" } })].map(rendered)
    {
        for workload in objects.workloads().chain(objects.of_kind("Job")) {
            let pod = &workload["spec"]["template"]["spec"];
            let config =
                crate::support::platform::named(&pod["volumes"], "config")["configMap"]["name"].as_str().unwrap();
            let waits_for_zookeeper = pod.to_string().contains("CPGEN_WAIT_ZOOKEEPER");
            if tried.insert((objects.file(config, "start.sh").to_owned(), waits_for_zookeeper)) {
                assert!(sabotage(&objects, workload, &files, "").contains("cat"));
            }
        }
    }
    assert!(tried.len() >= 13, "{}", tried.len());
}

#[test]
fn a_broker_does_not_fall_back_to_properties_that_it_has_failed_to_copy() {
    let objects = rendered(json!({}));
    let failed_start = r#": >tmp/static.properties
        printf '%s\n' "$HOSTNAME.h:1" 127.0.0.1:1 >etc/live/brokers
        mkdir -p var/kafka/disk0/logs
        { cat etc/config/server.properties; echo a=b; } >var/kafka/disk0/logs/cpgen-last-good-v1.properties"#;
    assert!(sabotage(&objects, objects.workload("cp-kafka"), &[], failed_start).contains("cp"));
}

#[test]
fn ksqldb_does_not_start_with_half_a_trust_store() {
    let objects =
        rendered(json!({ "ksql": { "tls": { "secret": "tls", "password": { "secret": "tls", "key": "password" } } } }));
    let store = r#"mkdir -p etc/secrets/tls/truststore.jks
        printf '\xfe\xed\xfe\xed%040d' 0 >etc/secrets/tls/truststore.jks/ssl.truststore.location
        : >etc/config/default-ca-clients"#;
    assert!(sabotage(&objects, objects.workload("cp-ksql"), &[], store).contains("sha1sum"));
}
