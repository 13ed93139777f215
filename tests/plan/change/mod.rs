//! `cpgen plan change`: the stages between any two values files.

mod harm;
mod helps;
mod images;
mod replication;

use proptest::prelude::Rng;
use proptest::test_runner::{RngAlgorithm, TestRng};
use serde_json::{Value, json};

use crate::support::binary::{Folder, Run};
use crate::support::sweep;

const BASE: &str = "\
name: orders
namespace: streaming
kraft: { clusterId: eojffXEiJXlsuG6QB6v77w }
connect: { enabled: false }
restProxy: { enabled: false }
ksql: { enabled: false }
";

const SECURED: &str = "
kafka:
  authorization: { superUsers: [brokers] }
  listeners:
    internal: &secured { tls: { secret: own }, authentication: { plain: { secret: logins } } }
    replication: *secured
";

/// Writes the plan between two edits of [`BASE`] into `plan`.
fn plan(old: &str, new: &str, more: &[&str]) -> (Folder, Run) {
    let folder = Folder::with(&[("base.yaml", BASE), ("old.yaml", old), ("new.yaml", new)]);
    let run = folder.run(&[&["plan", "change", "old.yaml", "new.yaml", "-f", "base.yaml"], more].concat());
    (folder, run)
}

fn file(folder: &Folder) -> Value {
    serde_json::from_str(&folder.read("plan/plan.json")).unwrap()
}

fn list(value: &Value) -> &[Value] {
    value.as_array().map_or(&[], Vec::as_slice)
}

fn text(value: &Value) -> &str {
    value.as_str().unwrap()
}

/// Returns the names of the stages, without their numbers.
fn stages(folder: &Folder) -> String {
    list(&file(folder)["stages"]).iter().map(|stage| &text(&stage["folder"])[3..]).collect::<Vec<_>>().join(" ")
}

/// Returns the rules that the user has to accept.
fn open_risks(folder: &Folder) -> Vec<String> {
    let file = file(folder);
    let risks = list(&file["stages"]).iter().flat_map(|stage| list(&stage["risks"]));
    let mut rules: Vec<String> =
        risks.filter(|risk| risk["handled"] == false).map(|risk| text(&risk["rule"]).to_owned()).collect();
    rules.dedup();
    rules
}

/// Returns the manifests below a folder, with their content.
pub fn below(folder: &Folder, top: &str) -> Vec<(String, String)> {
    let files = folder.files().into_iter().filter(|file| file.starts_with(top) && file.ends_with(".yaml"));
    files.map(|file| (file[top.len()..].to_owned(), folder.read(&file))).collect()
}

#[test]
fn each_kind_of_change_gets_its_stages() {
    let kraft = "platform: { version: 7.9.2, metadata: kraft }";
    for (old, new, expected) in [
        ("{}", "kafka: { config: { num.io.threads: 4 } }", "apply"),
        (
            kraft,
            "platform: { version: 8.3.0 }\nkraft: { metadataVersion: newest }",
            "new-controllers new-brokers new-platform metadata",
        ),
        (
            "platform: { version: 7.9.2 }",
            kraft,
            "migration-check migration-controllers migration-copy migration-brokers migration-final remove-zookeeper",
        ),
        (
            "{}",
            "kraft: { listener: own, listeners: { controller: null, own: { port: 9090, tls: { secret: own } } } }",
            "add-controller-listener move-nodes remove-controller-listener",
        ),
        ("security: { mode: strict }", "security: { mode: strict, caGeneration: 2 }", "trust new-certificates apply"),
        ("{}", "kraft: { replicas: 5, quorum: dynamic }", "quorum-upgrade quorum-dynamic controllers apply"),
        ("{}", "kafka: { storage: { disk0: { size: 9Ti }, disk1: {} } }", "storage disks"),
        (
            "{}",
            SECURED,
            "add-listeners move-clients change-listeners move-clients-back remove-listeners acls authorization",
        ),
        ("{}", "kafka: { replicas: 5 }", "add-brokers finish"),
        ("kafka: { replicas: 5 }", "{}", "drain remove finish"),
        ("kafka: { storage: { disk1: {} } }", "{}", "drain remove finish"),
        (
            "{}",
            "kafka: { replicas: 0, pools: { b: { replicas: 3, nodeIds: { first: 100 } } } }",
            "add-brokers drain remove finish",
        ),
    ] {
        let (folder, run) = plan(old, new, &[]);
        assert_eq!((run.code, run.stdout.as_str()), (0, ""), "{new}: {}", run.stderr);
        assert_eq!(stages(&folder), expected, "{old} to {new}");
    }
}

#[test]
fn what_has_no_safe_way_is_an_error_with_an_alternative() {
    for (new, words) in [
        ("kraft: { clusterId: MkU3OEVBNTcwNTJENDM2Qg }", "error[cluster-id]"),
        ("name: other", "with `mirrors`"),
        ("platform: { version: 7.9.2, metadata: kraft }", "--accept version-order"),
    ] {
        let (folder, run) = plan("{}", new, &[]);
        assert!(run.code == 2 && run.stderr.contains(words), "{new}: {}", run.stderr);
        assert!(!folder.has("plan"), "{new}: something was written");
    }
}

#[test]
fn a_risk_that_the_edit_asks_for_is_named() {
    let (folder, run) = plan("{}", "kafka: { config: { log.retention.hours: 1 } }", &[]);
    assert!(run.code == 0 && run.stderr.contains("--accept shorter-retention"), "{}", run.stderr);
    assert!(folder.read("plan/01-apply/README.md").contains("shorter-retention"));
}

#[test]
fn an_upgrade_leaves_a_pinned_component_alone() {
    let values =
        |version| format!("platform: {{ version: {version}, metadata: kraft }}\nschemaRegistry: {{ version: 7.9.2 }}");
    let (folder, run) = plan(&values("7.9.2"), &values("8.3.0"), &[]);
    assert_eq!(run.code, 0, "{}", run.stderr);
    for (name, manifest) in below(&folder, "plan/") {
        assert!(!manifest.contains("cp-schema-registry:8"), "{name}");
    }
}

#[test]
fn only_the_stage_that_unregisters_brokers_lets_its_job_reach_the_controllers() {
    let (folder, run) = plan("kafka: { replicas: 5 }", "{}", &[]);
    assert_eq!(run.code, 0, "{}", run.stderr);
    let admits = |stage| folder.read(&format!("plan/{stage}/kraft/networkpolicy.yaml")).contains("- operations\n");
    assert_eq!(["00-current", "01-drain", "02-remove", "03-finish"].map(admits), [false, false, true, false]);
}

#[test]
fn the_overview_names_each_folder_of_a_rollback() {
    let (folder, run) = plan("kafka: { replicas: 5 }", "{}", &[]);
    assert_eq!(run.code, 0, "{}", run.stderr);
    for overview in [&folder.read("plan/README.md"), &run.stderr] {
        assert!(overview.contains("rollback-01-drain, then 00-current"), "{overview}");
    }
}

#[test]
fn commands_quote_the_folder() {
    let (folder, run) = plan("{}", "kafka: { replicas: 4 }", &["--output-dir", "my $plan"]);
    assert_eq!(run.code, 0, "{}", run.stderr);
    let page = folder.read("my $plan/01-add-brokers/README.md");
    assert!(page.contains("'my $plan/01-add-brokers'") && !page.contains(" my $plan"), "{page}");
}

#[test]
fn a_rebalance_begins_with_a_dry_run_also_on_an_external_kafka() {
    for values in [BASE, crate::support::binary::SMALL] {
        let folder = Folder::with(&[("values.yaml", values)]);
        let run = folder.run(&["plan", "rebalance"]);
        assert_eq!(run.code, 0, "{}", run.stderr);
        let file = file(&folder);
        let names: Vec<&str> = list(&file["stages"]).iter().map(|stage| text(&stage["folder"])).collect();
        assert_eq!(names, ["01-dry-run", "02-rebalance", "03-finish"]);
        assert_eq!(below(&folder, "plan/00-current/"), below(&folder, "plan/03-finish/"));
    }
}

#[test]
fn combined_nodes_become_strict_without_a_risk_to_accept() {
    let old =
        "kafka: { roles: [broker, controller] }\nkraft: { quorum: dynamic }\nschemaRegistry: { enabled: false }\n";
    let (folder, run) = plan(old, &format!("{old}security: {{ mode: strict }}\n"), &[]);
    assert_eq!(run.code, 0, "{}", run.stderr);
    let file = file(&folder);
    let risks = list(&file["stages"]).iter().flat_map(|stage| list(&stage["risks"]));
    assert_eq!(risks.filter(|risk| risk["handled"] == false).collect::<Vec<_>>(), Vec::<&Value>::new());
}

/// What platforms differ in, as alternatives for `--set-json`.
const CHOICES: &[&[&str]] = &[
    &[
        r#"platform={"version": "7.9.2"}"#,
        r#"platform={"version": "7.9.2", "metadata": "kraft"}"#,
        r#"platform={"version": "8.1.0"}"#,
        r#"platform={"version": "8.3.0"}"#,
    ],
    &["kafka.replicas=1", "kafka.replicas=2", "kafka.replicas=3", "kafka.replicas=4", "kafka.replicas=6"],
    &[r#"kafka.storage.disk0.size="10Gi""#, r#"kafka.storage.disk0.size="20Gi""#],
    &["kafka.storage.disk1=null", "kafka.storage.disk1={}"],
    &["kafka.pools={}", r#"kafka.pools={"b": {"replicas": 2, "nodeIds": {"first": 100}}}"#],
    &[
        "kafka.listeners.internal={}",
        r#"kafka.listeners.internal={"port": 9192}"#,
        r#"kafka.listeners.internal={"tls": {"secret": "own"}}"#,
        r#"kafka.listeners.internal={"tls": {"secret": "own"}, "authentication": {"plain": {"secret": "logins"}}}"#,
    ],
    &["kafka.config={}", r#"kafka.config={"log.retention.hours": 24, "num.io.threads": 4}"#],
    &[
        r#"security={}"#,
        r#"security={}"#,
        r#"security={"mode": "strict"}"#,
        r#"security={"mode": "strict", "issuer": {"name": "company"}, "caGeneration": 2}"#,
    ],
    &["connect.enabled=false", "connect.enabled=true"],
    &["topics={}", r#"topics={"orders": {}}"#],
    &["kafka.rebalance.enabled=false", "kafka.rebalance.enabled=true"],
];

/// Returns two values files that differ in about half of the choices. Versions and disks only grow, except for every eighth seed.
fn pair(seed: u8) -> [String; 2] {
    let mut random = TestRng::from_seed(RngAlgorithm::ChaCha, &[seed; 32]);
    let mut flags = [vec!["show", "values"], vec!["show", "values"]];
    for (position, choices) in CHOICES.iter().enumerate() {
        let mut picks = [0; 2].map(|_| random.next_u32() as usize % choices.len());
        if [0, 2].contains(&position) && seed % 8 != 7 {
            picks.sort_unstable();
        }
        flags.iter_mut().zip(picks).for_each(|(flags, pick)| flags.extend(["--set-json", choices[pick]]));
    }
    let folder = Folder::with(&[("values.yaml", BASE)]);
    flags.map(|flags| {
        let run = folder.run(&flags);
        assert_eq!(run.code, 0, "{flags:?}: {}", run.stderr);
        run.stdout
    })
}

/// Compares an edge with what `cpgen diff` says about its two folders.
fn check_edge(folder: &Folder, from: &str, edge: &Value, is_rollback: bool) {
    let to = text(&edge["folder"]);
    let context = format!("{}: {from} to {to}", folder.0.display());
    let run = folder.run(&["diff", &format!("plan/{from}"), &format!("plan/{to}"), "-o", "json"]);
    let diff: Value = serde_json::from_str(&run.stdout).unwrap_or_else(|_| panic!("{context}: {}", run.stderr));
    // Only a plan knows that an HTTP interface changes for its clients.
    let is_of_objects = |risk: &&Value| risk["object"] != "platform/orders";
    let rules =
        |risks: &Value| list(risks).iter().filter(is_of_objects).map(|risk| risk["rule"].clone()).collect::<Vec<_>>();
    // A plan has its points of no return as stages without a rollback.
    let mut found = rules(&diff["risks"]);
    found.retain(|rule| is_rollback || to.split_once('-').is_none_or(|(_, stage)| rule != stage));
    assert_eq!(found, rules(&edge["risks"]), "{context}");
    for risk in list(&edge["risks"]).iter().filter(is_of_objects).filter(|risk| risk["handled"] == false) {
        // No choice but these is a risk by itself.
        let is_asked_for =
            ["shorter-retention", "topic-removed", "entry-removed", "access-stays"].contains(&text(&risk["rule"]));
        // Clients may have moved to a listener that a rollback changes.
        assert!(is_asked_for || is_rollback && text(&risk["rule"]).starts_with("client-"), "{context}: {risk}");
    }
    let has = |action: Value| list(&edge["actions"]).contains(&action);
    for object in list(&diff["objects"]) {
        let is_refused = !list(&object["refused"]).is_empty();
        assert_eq!(
            is_refused,
            object["kind"] == "StatefulSet" && has(json!({ "action": "orphanStatefulSet", "name": object["name"] })),
            "{context}: {object}"
        );
    }
    let pruned =
        list(&edge["actions"]).iter().filter(|one| one["action"] == "prune").flat_map(|one| list(&one["objects"]));
    assert_eq!(diff["summary"]["removed"], pruned.count(), "{context}");
    let has_pods = |one: &&Value| one["workload"]["kind"] != "StatefulSet" || !list(&one["pods"]).is_empty();
    for restart in list(&diff["restarts"]).iter().filter(has_pods) {
        let name = &restart["workload"]["name"];
        assert!(list(&edge["restarts"]).iter().any(|one| one["workload"] == *name), "{context}: {restart}");
    }
}

/// Returns false if the change has no plan.
fn check_plan(seed: u8) -> bool {
    let [old, new] = pair(seed);
    let (folder, run) = plan(&old, &new, &[]);
    if run.code != 0 {
        let has_reason = run.code == 2 && run.stderr.contains("help: ") && !folder.has("plan");
        assert!(has_reason && seed % 8 == 7, "{}: {}", folder.0.display(), run.stderr);
        return false;
    }
    let file = file(&folder);
    let mut before = text(&file["start"]);
    let mut edges = Vec::new();
    for stage in list(&file["stages"]) {
        edges.push((before, stage, false));
        assert!(before < text(&stage["folder"]), "the folders sort in their order");
        before = text(&stage["folder"]);
        list(&stage["rollback"]["edges"]).iter().fold(before, |from, edge| {
            edges.push((from, edge, true));
            text(&edge["folder"])
        });
    }
    for (from, edge, is_rollback) in sweep::sample(edges, 5, 3) {
        check_edge(&folder, from, edge, is_rollback);
    }
    for (values, stage) in [("old.yaml", text(&file["start"])), ("new.yaml", before)] {
        assert_eq!(folder.run(&["render", "-f", "base.yaml", "-f", values, "--output-dir", stage]).code, 0);
        let is_same = below(&folder, &format!("{stage}/")) == below(&folder, &format!("plan/{stage}/"));
        assert!(is_same, "{}: {stage} is not what {values} renders", folder.0.display());
    }
    true
}

#[test]
fn every_edge_between_random_platforms_is_what_diff_says() {
    let pairs: u8 = sweep::pick(1, 1, 40);
    let planned = (0..pairs).filter(|seed| check_plan(*seed)).count();
    assert!(planned >= usize::from(pairs - pairs / 8));
}

#[test]
fn the_more_careful_roll_settings_hold_in_each_stage_that_restarts_nodes() {
    let (quick, careful) = ("rollout: { batch: 2 }, minReadySeconds: 5", "minReadySeconds: 90");
    let values = |version: &str, kafka: &str| {
        format!("platform: {{ version: {version}, metadata: kraft }}\nkafka: {{ {kafka} }}")
    };
    for (old, new) in [(quick, careful), (careful, quick)] {
        let tuned = format!("{new}, config: {{ num.io.threads: 4 }}");
        let (folder, run) = plan(&values("7.9.2", old), &values("8.3.2", &tuned), &[]);
        assert!(stages(&folder).starts_with("new-controllers new-brokers"), "{}", run.stderr);
        for stage in list(&file(&folder)["stages"]).iter().filter(|stage| !list(&stage["restarts"]).is_empty()) {
            let set = folder.read(&format!("plan/{}/kafka/statefulset.yaml", text(&stage["folder"])));
            assert!(set.contains("minReadySeconds: 90") && !set.contains("roll-batch"), "{}", stage["folder"]);
        }
        assert_eq!(stages(&plan(&values("8.3.2", old), &values("8.3.2", &tuned), &[]).0), "apply");
    }
}

#[test]
fn a_removal_drains_again_first_and_the_last_stage_waits_for_unchanged_workloads() {
    let (folder, run) = plan("kafka: { replicas: 4 }", "kafka: { replicas: 3 }", &[]);
    assert_eq!(stages(&folder), "drain remove finish", "{}", run.stderr);
    let file = file(&folder);

    let first = &file["stages"][1]["actions"][0];
    assert_eq!([&first["action"], &first["stage"]], ["runJob", "drain"]);

    let wait = list(&file["stages"][2]["actions"]).iter().find(|action| action["action"] == "wait").unwrap();
    assert!(list(&wait["objects"]).contains(&json!("statefulset.apps/orders-kafka")), "{wait}");
}
