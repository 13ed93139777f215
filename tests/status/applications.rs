//! What applications get, and checks without a result. `recorded.rs` replays the answers of real brokers to real clients.

use serde_json::{Value, json};

use super::erasure::{partitions, problem};
use super::site::{Site, ago};
use super::{KAFKA, kafka, next};

const BROKER: &str = "orders-kafka-1";
const WATCHER: &str = "orders-provisioning-watcher-0";
/// Value, samples, age and span.
const ONCE: [u64; 4] = [1, 1, 3, 0];
const LASTING: [u64; 4] = [500, 12, 2, 90];

fn shop() -> Site {
    let team = "teams: { shop: { owns: [shop], topics: { shop.orders: {} }, users: { shop: { quotas: { producerByteRate: 1Mi }, \
                authentication: { scramSha512: { secret: shop-login, key: word } } } } } }";
    let mut site = Site::of(&format!("{KAFKA}connect: {{ enabled: false }}\nsecurity: {{ mode: strict }}\n{team}"));
    super::facts::mount(&site, |_| super::facts::certificate(300));
    site.object(WATCHER)["status"]["podIP"] = json!("192.0.2.50");
    site
}

/// Returns the warnings of a platform that stays healthy. Each has a harmless `next`.
fn warnings(site: &Site) -> Vec<String> {
    let platform = site.json(0);
    let all = platform["warnings"].as_array().unwrap();
    all.iter().inspect(|warning| next::run(site, warning)).map(Value::to_string).collect()
}

#[track_caller]
fn warns(site: &Site, words: &[&str]) -> String {
    let mut all = warnings(site);
    assert!(all.len() == 1 && words.iter().all(|word| all[0].contains(word)), "{all:#?}");
    all.remove(0)
}

fn logs(site: &Site, seconds_ago: i64, message: &str) {
    site.write(BROKER, "log", format!("{} [2027] INFO {message} (a.Logger)\n", ago(seconds_ago)));
}

fn denial(address: &str, topic: &str) -> String {
    format!(
        "Principal = User:shop is Denied operation = DESCRIBE_CONFIGS from host = {address} on resource = Topic:LITERAL:{topic} for \
         request = Metadata with resourceRefCount = 1 based on rule DefaultDeny"
    )
}

fn restarted(site: &mut Site, seconds_ago: i64) {
    site.object("orders-kafka-2")["status"]["conditions"][0]["lastTransitionTime"] = json!(ago(seconds_ago));
}

#[test]
fn an_error_of_each_election_counts_only_if_it_lasts_on_a_steady_platform() {
    let (mut site, error) = (kafka(), "Errors,request=Produce,error=NOT_LEADER_OR_FOLLOWER");
    site.window(BROKER, "Errors,request=Heartbeat,error=REBALANCE_IN_PROGRESS", LASTING);
    site.window(BROKER, "Errors,request=ApiVersions,error=UNSUPPORTED_VERSION", LASTING);
    for burst_or_ended in [[9000, 2, 1, 5], [500, 6, 30, 90]] {
        site.window(BROKER, error, burst_or_ended);
        assert_eq!(warnings(&site), [""; 0]);
    }
    site.window(BROKER, error, LASTING);
    warns(&site, &["client-error", "500 times", "advertised address", "\"ageSeconds\":2"]);
    site.replicas(BROKER, "ReassigningPartitions", 1);
    assert_eq!(warnings(&site), [""; 0]);
    site.replicas(BROKER, "ReassigningPartitions", 0);
    restarted(&mut site, 10);
    assert_eq!(warnings(&site), [""; 0]);
    site.window(BROKER, "Errors,request=Produce,error=INVALID_REQUIRED_ACKS", ONCE);
    warns(&site, &["INVALID_REQUIRED_ACKS"]);
    assert_eq!(site.json(0)["clients"]["errors"].as_array().unwrap().len(), 4);
}

#[test]
fn a_healthy_platform_shows_no_errors() {
    let site = kafka();
    site.window(BROKER, "Errors,request=ConsumerGroupDescribe,error=UNSUPPORTED_VERSION", LASTING);
    site.window(BROKER, "Errors,request=JoinGroup,error=NOT_COORDINATOR", ONCE);
    let screen = site.screen(0);
    assert!(screen.contains("0 errors; 1 request to retry") && !screen.contains("warning"), "{screen}");

    site.window(BROKER, "Errors,request=ConsumerGroupHeartbeat,error=UNSUPPORTED_VERSION", LASTING);
    warns(&site, &["ConsumerGroupHeartbeat fails with UNSUPPORTED_VERSION, 500 times"]);
}

#[test]
fn a_refusal_names_the_key_of_its_team() {
    let site = shop();
    site.window(BROKER, "Errors,request=Produce,error=MESSAGE_TOO_LARGE", ONCE);
    site.window(BROKER, "BytesRejected,topic=shop.orders", ONCE);
    warns(&site, &["topic shop.orders", r#"`max.message.bytes` in `teams.shop.topics.\"shop.orders\".config`"#]);
    site.answers(BROKER).windows.retain(|name, _| name.contains("Seconds"));
    site.window(BROKER, "Throttled,quota=Produce,user=shop", LASTING);
    warns(&site, &["User:shop", "500 ms", "`teams.shop.users.shop.quotas.producerByteRate`"]);
}

#[test]
fn a_denial_has_its_user_unless_cpgen_has_caused_it() {
    let site = shop();
    site.window(BROKER, "Errors,request=Metadata,error=TOPIC_AUTHORIZATION_FAILED", ONCE);
    logs(&site, 5, &denial("192.0.2.50", "payments"));
    assert_eq!(warnings(&site), [""; 0]);
    logs(&site, 5, &denial("192.0.2.9", "payments"));
    warns(
        &site,
        &["access-denied", "DescribeConfigs on Topic payments\"", "from 192.0.2.9", "`teams.shop.users.shop.acls`"],
    );
    logs(&site, 5, &denial("$(id)", "`kubectl delete ns a`\u{1b}[2J"));
    let warning: Value = warns(&site, &["which does not exist"]).parse().unwrap();
    assert!(
        ["fix", "next"].iter().all(|field| !warning[field].to_string().contains("delete"))
            && !site.screen(0).contains('\u{1b}')
    );
    logs(&site, 300, &denial("192.0.2.9", "payments"));
    assert!(!warns(&site, &["TOPIC_AUTHORIZATION_FAILED"]).contains("payments"));
    site.forbid("logs", "get", "pods/log");
    warns(&site, &["access-denied"]);
    assert!(site.json(0)["notChecked"].to_string().contains("who is refused"));
}

#[test]
fn a_failed_login_shows_only_a_declared_name() {
    let site = shop();
    site.window(BROKER, "FailedLogins,listener=INTERNAL", ONCE);
    let fails = |prefix: &str, name: &str| {
        logs(
            &site,
            5,
            &format!("[{prefix}] Failed authentication with /192.0.2.9 (due to invalid credentials; username={name})"),
        );
    };
    fails("SocketServer nodeId=1", "hunter2");
    assert!(!warns(&site, &["listener internal", "does not say who it is", "192.0.2.9"]).contains("hunter2"));
    fails("SocketServer nodeId=1", "shop");
    warns(&site, &["That is shop in Secret shop-login (key word)"]);
    fails("ReplicaFetcher replicaId=1", "shop");
    warns(&site, &["the cause is unknown"]);
}

#[test]
fn slow_writes_have_their_phase_and_the_follower_that_does_not_wait() {
    let site = kafka();
    for (broker, millis) in [("orders-kafka-0", 900), (BROKER, 4), ("orders-kafka-2", 800)] {
        for (phase, millis) in [("Total", millis + 1), ("Remote", millis), ("Local", 1)] {
            site.window(broker, &format!("WriteTime,phase={phase}"), [millis, 12, 1, 300]);
        }
    }
    warns(&site, &["slow-writes", "901 ms", "waiting for followers, probably for orders-kafka-1"]);
}

#[test]
fn a_hundred_brokers_cost_three_logs() {
    let site = Site::of(&format!(
        "{}connect: {{ enabled: false }}",
        KAFKA.replace("kafka: { replicas: 3", "kafka: { replicas: 100")
    ));
    (0..100).for_each(|id| site.window(&format!("orders-kafka-{id}"), "FailedLogins,listener=INTERNAL", ONCE));
    assert!(site.run(&["-o", "json"]).stdout.contains("login-failed"));
    assert_eq!(site.calls().iter().filter(|call| call.starts_with("logs ")).count(), 3);
}

#[test]
fn a_check_that_has_failed_is_a_warning_unless_pods_restart() {
    let mut site = shop();
    let unchecked = json!({ "quotas": "Timed out.", "Deny ACLs": "There is no authorizer." });
    let inspection = json!({ "format": 1, "time": time::UtcDateTime::now().unix_timestamp(), "unchecked": unchecked, "failed": ["quotas"] });
    site.write(WATCHER, "tmp/cpgen-findings.json", inspection.to_string());
    warns(&site, &["check-failed", "quotas", "Timed out."]);
    restarted(&mut site, 10);
    let platform = site.json(0);
    assert_eq!((&platform["warnings"], &platform["pending"][0]["facts"]), (&json!([]), &json!(["quotas"])));
    assert!(
        platform["notChecked"].to_string().contains("Deny ACLs")
            && !platform["notChecked"].to_string().contains("quotas")
    );
}

#[test]
fn a_broker_without_the_agent_is_not_checked_and_a_dead_agent_is_a_warning() {
    let mut site = kafka();
    site.answers(BROKER).windows.clear();
    warns(&site, &["check-failed", "the agent in orders-kafka-1"]);
    site.object(BROKER)["metadata"]["labels"]["controller-revision-hash"] = json!("of-0.5");
    let platform = site.json(0);
    assert!(platform["warnings"] == json!([]) && platform["notChecked"].to_string().contains("what clients get"));
}

#[test]
fn a_broker_that_catches_up_has_its_bytes_and_an_estimate() {
    let mut site = kafka();
    site.replicas("orders-kafka-2", "UnderReplicatedPartitions", 1);
    partitions(&site, &[("2,0,1", "2,0")]);
    site.write(BROKER, "log", "[2026] ERROR [ReplicaFetcher replicaId=1] STALE_BROKER_EPOCH. Retrying (a.B)\n");
    site.window("orders-kafka-2", "BytesIn", [60 << 20, 12, 0, 90]);
    site.window(BROKER, "ReplicationBytesIn", [120 << 20, 12, 0, 90]);
    let found = problem(&site, "under-replicated");
    assert!(
        found.contains("is 64Mi behind, about 64 s left") && !found.contains("STALE") && !found.contains("unknown"),
        "{found}"
    );
    site.fail(BROKER, json!({ "running": {} }), json!({}));
    assert_eq!(site.first_problem(), "not-ready: it catches up, and is 64Mi behind, about 64 s left");
}

#[test]
fn a_first_start_is_normal_while_its_log_advances() {
    let mut site = kafka();
    site.fail(BROKER, json!({ "running": { "startedAt": ago(200) } }), json!({}));
    logs(&site, 3, "Starting controller");
    assert_eq!(site.first_problem(), "not-ready: it is starting");
    logs(&site, 150, "Starting controller");
    assert!(site.first_problem().contains("the cause is unknown"));
}
