//! A strict broker checks the tokens of a real Keycloak, and clients connect with what `cpgen show client` prints.

use std::fs;
use std::process::Command;
use std::thread::sleep;
use std::time::{Duration, Instant};

use serde_json::{Value, json};

use super::site::{Process, Site, java_options};
use crate::real::build::cache::{Inputs, artefact};
use crate::real::build::command::{command, run};
use crate::real::build::{Line, conda, libraries, main_class};
use crate::support::binary::{Run, finish};
use crate::support::platform::Objects;

const KEYCLOAK: &str = "26.7.3";

/// Its clients are `robot`, `elsewhere`, whose tokens have another audience, and `late`, whose tokens last a second.
const REALM: &str = include_str!("realm.json");
const CLIENT_SECRET: &str = "only-in-the-secret";
/// Longer than a token of `late` lasts, with the 30 seconds that brokers allow for wrong clocks.
const EXPIRY: Duration = Duration::from_secs(35);

/// What a broker tells a client about any bad token. Only its log has the reason.
const REFUSED: &str = r#"{"status":"invalid_token"}"#;

pub fn printed_clients_log_in_and_bad_tokens_do_not() {
    let kcat = conda::kcat().unwrap().display().to_string();
    let site = Site::with_names(&[
        "orders-kafka.secured.svc.cluster.local",
        "orders-kafka-0.orders-kafka-headless.secured.svc.cluster.local",
    ]);
    let _keycloak = start_keycloak(&site);
    site.folder.write("late.jwt", token(&site, "late"));
    let issued = Instant::now();

    let objects = site.render(&values(&site));
    let mut broker = site.start_pod(&objects, "orders-kafka");
    broker.says("Kafka Server started");
    site.start_pod(&objects, "orders-provisioning")
        .says("users: 1 created, 1 changed, 0 deleted, 0 unchanged, 0 failed");
    site.folder.write("mounted/YOUR-SECRET/client-secret", CLIENT_SECRET);

    let [shop, robot, elsewhere] = ["shop", "robot", "elsewhere"].map(|user| for_librdkafka(&site, user));
    let with = |config: &str, args: &[&str], input: &str| {
        site.folder.write("kcat.conf", config);
        let mut client = site.command("timeout");
        client.args(["120", &kcat, "-F", "kcat.conf", "-m", "60", "-t", "payments"]).args(args);
        finish(client, input.as_bytes())
    };
    succeeds(with(&shop, &["-P"], "with SCRAM\n"));
    fails(&with(&format!("{shop}sasl.password=wrong\n"), &["-P"], "wrong password\n"), "invalid credentials");
    succeeds(with(&robot, &["-P"], "with a token\n"));
    fails(&with(&elsewhere, &["-P"], "wrong audience\n"), REFUSED);
    broker.says("Expected kafka as an aud value");
    for config in [&shop, &robot] {
        assert_eq!(succeeds(with(config, &["-C", "-e", "-q"], "")), "with SCRAM\nwith a token\n");
    }

    assert_eq!(succeeds(list_topics(&site, "robot", &endpoint(&site, "token"))), "payments\n");
    a_job_gets_its_own_token(&site);
    sleep(EXPIRY.saturating_sub(issued.elapsed()));
    fails(&list_topics(&site, "late", &format!("file:{}", site.path("late.jwt"))), REFUSED);
    broker.says("The JWT is no longer valid");
}

/// Another platform has this broker as its external Kafka.
fn a_job_gets_its_own_token(site: &Site) {
    let trust =
        format!("ssl.truststore.type=\"PEM\" ssl.truststore.location=\"{}\"", site.path("mounted/keycloak/ca.crt"));
    let module = "org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule";
    site.folder.write(
        "mounted/robot/clients",
        format!("{module} required clientId=\"robot\" clientSecret=\"{CLIENT_SECRET}\" {trust};"),
    );
    let kafka = json!({
        "bootstrap": "orders-kafka.secured.svc.cluster.local:9095",
        "tls": { "secret": "orders-kafka-tls" },
        "authentication": { "custom": { "mechanism": "OAUTHBEARER", "secret": "robot", "tokenUrl": endpoint(site, "token") } },
    });
    let objects = Objects::of(
        &json!({ "name": "guest", "external": { "kafka": kafka }, "topics": { "gone": { "state": "absent" } } }),
    );
    site.start_pod(&objects, "guest-provisioning").says("1 unchanged, 0 failed");
}

/// Keycloak's claim `sub` is a random id, and `azp` has the name of the client.
fn values(site: &Site) -> Value {
    let oauth = json!({
        "issuer": issuer(site), "audience": "kafka", "principalClaim": "azp",
        "jwksUrl": endpoint(site, "certs"), "tokenUrl": endpoint(site, "token"),
        "ca": { "secret": "keycloak", "key": "ca.crt" },
    });
    let listeners = json!({ "tokens": { "port": 9095, "authentication": { "oauth": oauth } } });
    let acls = json!([{ "topic": "payments", "operations": ["Read", "Write"] }]);
    let scram = json!({ "scramSha512": { "secret": "shop", "key": "password" } });
    let off = json!({ "enabled": false });
    json!({
        "name": "orders", "namespace": "secured", "security": { "mode": "strict" },
        "kafka": { "replicas": 1, "roles": ["broker", "controller"], "listeners": listeners },
        "connect": off, "schemaRegistry": off, "restProxy": off, "ksql": off,
        "topics": { "payments": { "partitions": 1 } },
        "users": { "shop": { "authentication": scram, "acls": acls }, "robot": { "acls": acls } },
    })
}

fn printed(site: &Site, user: &str, library: &str) -> String {
    site.cpgen(&["show", "client", user, "-o", library, "--mount", &site.path("mounted")])
}

/// Returns the printed configuration, and does what its last line asks for.
fn for_librdkafka(site: &Site, user: &str) -> String {
    let config = printed(site, user, "librdkafka");
    let advice = config.lines().find_map(|line| line.strip_prefix("# Also set ")?.split_once(" to the content of "));
    let (property, file) = advice.expect("it names the password");
    format!("{config}{property}={}\n", fs::read_to_string(file).expect("the Secret has it"))
}

/// Runs `kafka-topics` with the printed configuration, and with the token of a URL.
fn list_topics(site: &Site, user: &str, url: &str) -> Run {
    let config = printed(site, user, "java").replace(&endpoint(site, "token"), url);
    site.folder.write("client.properties", &config);
    let value = |start: &str| config.lines().find_map(|line| line.strip_prefix(start)).expect("it is printed");
    let mut java = site.command("java");
    java.args(java_options().split(' ')).arg(value("# Start Java with "));
    java.arg("-cp").arg(libraries(Line::V8).expect("the jars are there"));
    java.arg(main_class(Line::V8, "kafka-topics").expect("the command is there"));
    java.args(["--list", "--command-config", "client.properties", "--bootstrap-server", value("bootstrap.servers=")]);
    finish(java, b"")
}

#[track_caller]
fn succeeds(client: Run) -> String {
    assert_eq!(client.code, 0, "{}{}", client.stdout, client.stderr);
    client.stdout
}

#[track_caller]
fn fails(client: &Run, reason: &str) {
    let said = format!("{}{}", client.stdout, client.stderr);
    assert!(client.code == 1 && said.contains(reason), "code {}: {said}", client.code);
}

fn issuer(site: &Site) -> String {
    format!("https://{}:8443/realms/shop", site.address)
}

fn endpoint(site: &Site, name: &str) -> String {
    format!("{}/protocol/openid-connect/{name}", issuer(site))
}

fn token(site: &Site, client: &str) -> String {
    let mut curl = site.command("curl");
    curl.args(["--silent", "--show-error", "--fail", "--max-time", "120", "--cacert", "mounted/keycloak/ca.crt"]);
    curl.args(["--user", &format!("{client}:{CLIENT_SECRET}"), "--data", "grant_type=client_credentials"]);
    curl.arg(endpoint(site, "token"));
    let answer: Value = serde_json::from_str(&succeeds(finish(curl, b""))).expect("JSON");
    answer["access_token"].as_str().expect("a token").to_owned()
}

/// Starts Keycloak with a certificate that no machine trusts, and waits for it.
fn start_keycloak(site: &Site) -> Process {
    let coordinates = format!("org.keycloak:keycloak-quarkus-dist:{KEYCLOAK}:tar.gz");
    let home = artefact("keycloak", Inputs::new(&coordinates), |place, log| {
        let mut maven = command("mvn");
        maven.args(["--batch-mode", "--quiet", "org.apache.maven.plugins:maven-dependency-plugin:3.8.1:copy"]);
        run(maven.arg(format!("-Dartifact={coordinates}")).arg(format!("-DoutputDirectory={}", place.display())), log)?;
        let archive = place.join(format!("keycloak-quarkus-dist-{KEYCLOAK}.tar.gz"));
        run(command("tar").args(["--strip-components=1", "-xzf"]).arg(&archive).current_dir(place), log)?;
        fs::remove_file(archive)?;
        run(
            command("bin/kc.sh").args(["build", "--db", "dev-mem"]).env("JAVA_OPTS", java_options()).current_dir(place),
            log,
        )
    });
    // It writes into its own folder.
    let mut copy = Command::new("cp");
    copy.arg("-R").arg(home.expect("Maven has Keycloak")).arg(site.path("keycloak"));
    succeeds(finish(copy, b""));
    site.folder.write("keycloak/data/import/realm.json", REALM);
    let pair = rcgen::generate_simple_self_signed([site.address.clone()]).expect("a pair");
    site.folder.write("mounted/keycloak/ca.crt", pair.cert.pem());
    site.folder.write("keycloak.key", pair.signing_key.serialize_pem());
    let mut server = site.command("keycloak/bin/kc.sh");
    server.args(["start", "--optimized", "--import-realm", "--cache", "local"]).env("JAVA_OPTS", java_options());
    server.args(["--http-host", &site.address, "--hostname", &site.address]);
    server.args(["--https-certificate-file", &site.path("mounted/keycloak/ca.crt")]);
    server.args(["--https-certificate-key-file", &site.path("keycloak.key")]);
    let mut keycloak = site.start("keycloak", &mut server);
    keycloak.says("Bootstrap completed");
    keycloak.says("Listening on");
    keycloak
}
