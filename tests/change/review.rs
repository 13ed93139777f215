//! What a pull request says about stages, points of no return and acceptances, and what a sync makes of a plan's folders.

use serde_json::Value;

use crate::support::binary::{Folder, Run};
use crate::support::sweep;

const BASE: &str = "name: orders; namespace: kafka; ksql: { enabled: false }; connect: { enabled: false }; restProxy: { enabled: false }";
const OLD_VERSION: &str = "platform: { version: 7.9.2, metadata: kraft }";
const UPGRADE: &str = "platform: { version: 8.3.0 }; kraft: { metadataVersion: newest }";
const RUNNER: &str = "gitops: { runner: { tool: flux, image: registry.example.com/cpgen:runner } }";

/// A `; ` separates lines.
fn values(text: &str) -> String {
    format!("{BASE}; {text}\n").replace("; ", "\n")
}

/// Compares two values files, and their rendered folders as the action does. Both must have the same exit code.
fn diff(old: &str, new: &str, flags: &[&str]) -> Run {
    let folder = Folder::with(&[("old.yaml", old), ("new.yaml", new)]);
    for side in ["old", "new"] {
        let run = folder.run(&["render", "-f", &format!("{side}.yaml"), "--output-dir", side]);
        assert_eq!(run.code, 0, "{}", run.stderr);
    }
    let [of_files, of_folders] =
        [["old.yaml", "new.yaml"], ["old", "new"]].map(|[old, new]| folder.run(&[&["diff", old, new], flags].concat()));
    assert_eq!(of_files.code, of_folders.code, "{}{}{}", of_files.stdout, of_files.stderr, of_folders.stdout);
    assert_eq!(to_paste(&of_files), to_paste(&of_folders));
    of_folders
}

fn to_paste(run: &Run) -> String {
    let lines = run.stdout.lines().skip_while(|line| *line != "accept:");
    lines.take_while(|line| !line.is_empty() && *line != "```").map(|line| format!("{line}\n")).collect()
}

#[test]
fn a_point_of_no_return_is_a_risk_that_the_values_accept_for_one_version() {
    let (old, new) = (values(OLD_VERSION), values(UPGRADE));
    let red = diff(&old, &new, &["--fail-on", "risk", "-o", "markdown"]);
    assert_eq!(red.code, 1);
    for said in ["`01-new-controllers`", "`04-metadata` Raise the metadata version (point of no return)", "`metadata` "]
    {
        assert!(red.stdout.contains(said), "{said}: {:.3000}", red.stdout);
    }
    let accept = to_paste(&red);
    let green = diff(&old, &format!("{new}{accept}"), &["--fail-on", "risk"]);
    assert!(green.code == 0 && green.stdout.contains("Accepted for kafka/orders"), "{:.3000}", green.stdout);
    let other = diff(&old, &format!("{}{accept}", new.replace("8.3.0", "8.2.1")), &["--fail-on", "risk"]);
    assert!(other.code == 1 && other.stderr.contains("accepts nothing"), "{}", other.stderr);
}

#[test]
fn each_stage_without_a_rollback_is_a_risk_until_it_has_run() {
    let pinned = |pin: &str| format!("platform: {{ version: 7.9.2 }}; kafka: {{ config: {{ {pin} }} }}");
    for (old, new, rule) in [
        ("platform: { version: 7.8.0 }", "platform: { version: 7.9.2 }", Some("protocol")),
        (&pinned("inter.broker.protocol.version: '2.7'"), &pinned(""), Some("protocol")),
        (
            &pinned("inter.broker.protocol.version: '2.7'"),
            &pinned("inter.broker.protocol.version: 3.5-IV2"),
            Some("protocol"),
        ),
        (&pinned("inter.broker.protocol.version: '3.9'"), &pinned(""), None),
        (&pinned("log.message.format.version: 0.10.2"), &pinned(""), Some("message-format")),
        (&pinned("log.message.format.version: '2.7'"), &pinned(""), None),
        ("", "kraft: { quorum: upgrade }", Some("quorum-upgrade")),
        ("kraft: { quorum: upgrade }", "kraft: { quorum: dynamic }", None),
        (UPGRADE, &format!("{UPGRADE}; kafka: {{ config: {{ num.io.threads: 9 }} }}"), None),
    ] {
        let accept = to_paste(&diff(&values(old), &values(new), &[]));
        assert!(rule.map_or(accept.is_empty(), |rule| accept.contains(&format!("  {rule}-"))), "{new}: {accept}");
    }
}

#[test]
fn an_acceptance_is_for_one_risk_in_one_change() {
    let topics = |text: &str| values(&format!("topics: {{ {text} }}"));
    let (old, new) = (topics("a: {}, b: {}"), topics("a: { state: absent }, b: {}"));
    let check = |old: &str, new: &str| diff(old, new, &["--fail-on", "risk"]);
    let accept = to_paste(&check(&old, &new));
    assert_eq!(check(&old, &format!("{new}{accept}")).code, 0);
    assert_eq!(check(&old, &(topics("a: { state: absent }, b: {}, unrelated: {}") + &accept)).code, 0);
    assert_eq!(check(&old, &(topics("a: {}, b: { state: absent }") + &accept)).code, 1);
    let again = check(&format!("{old}{accept}"), &format!("{new}{accept}"));
    assert_eq!(again.code, 1);
    assert_eq!(check(&format!("{old}{accept}"), &format!("{new}{}", to_paste(&again))).code, 0);
}

#[test]
fn unstaged_fails_for_stages_that_no_runner_carries_out() {
    let size = |size: &str| format!("kafka: {{ storage: {{ disk0: {{ size: {size} }} }} }}");
    let changes = [
        (OLD_VERSION.to_owned(), "platform: { version: 8.3.0 }".to_owned(), 0),
        ("kafka: { replicas: 3 }".to_owned(), "kafka: { replicas: 4 }".to_owned(), 0),
        ("kafka: { replicas: 5 }".to_owned(), "kafka: { replicas: 3 }".to_owned(), 1),
        (size("50Gi"), size("80Gi"), 1),
    ];
    for (old, new, refused) in sweep::sample(changes, 3, 1) {
        let (old, new) = (values(&old), values(&new));
        assert_eq!(diff(&old, &new, &["--fail-on", "refused"]).code, refused, "{new}");
        let alone = diff(&old, &new, &["--fail-on", "unstaged"]);
        assert!(alone.code == 1 && alone.stdout.contains("`cpgen apply -f NEW`"), "{:.3000}", alone.stdout);
        assert!(!alone.stdout.contains("kafka-reassign") && !alone.stdout.contains("kubectl patch"), "{new}");
        assert_eq!(diff(&old, &format!("{new}{}", to_paste(&alone)), &["--fail-on", "unstaged"]).code, 0, "{new}");
        let run = diff(&format!("{old}{RUNNER}"), &format!("{new}{RUNNER}"), &["--fail-on", "unstaged"]);
        assert!(run.code == 0 && run.stdout.contains("The runner carries them out"), "{:.3000}", run.stdout);
    }
    let plain = diff(&values(""), &values("kafka: { config: { num.io.threads: 9 } }"), &["--fail-on", "unstaged"]);
    assert!(plain.code == 0 && !plain.stdout.contains(" needs "), "{:.3000}", plain.stdout);
}

#[test]
fn a_runner_passes_no_point_of_no_return_and_shrinks_no_pvc() {
    let check = |old: &str, new: &str| {
        diff(&(values(old) + RUNNER), &(values(new) + RUNNER), &["--fail-on", "unstaged", "-o", "json"])
    };
    let run = check(OLD_VERSION, UPGRADE);
    let report: Value = serde_json::from_str(&run.stdout).unwrap();
    assert!(run.code == 1 && report["risks"][0]["rule"] == "metadata", "{}", report["risks"]);
    assert_eq!(report["platforms"][0]["stages"][3]["pointOfNoReturn"], true);
    let run = check("kafka: { storage: { disk0: { size: 50Gi } } }", "kafka: { storage: { disk0: { size: 9Gi } } }");
    assert!(run.code == 1 && run.stdout.contains("\"rule\": \"replace-disk\""), "{}", run.stdout);
}

#[test]
fn each_platform_of_a_fleet_accepts_for_itself() {
    let folder = Folder::new();
    let render = |to: &str, brokers: u32, accept: &str| {
        for (name, accept) in [("a", accept), ("b", "")] {
            let text = values(&format!("kafka: {{ replicas: {brokers} }}"))
                .replace("namespace: kafka", &format!("namespace: {name}"));
            folder.write(&format!("fleet/{name}/values.yaml"), text + accept);
        }
        assert_eq!(folder.run(&["render", "--fleet", "fleet", "--output-dir", to]).code, 0);
    };
    render("old", 4, "");
    render("new", 3, "");
    render("new", 3, &to_paste(&folder.run(&["diff", "old", "new"])));
    let run = folder.run(&["diff", "old", "new", "--fail-on", "risk"]);
    assert!(run.code == 1 && run.stdout.contains("Accepted for a/orders"), "{:.3000}", run.stdout);
    assert!(run.stdout.contains("values of b/orders") && !run.stdout.contains("values of a/orders"));
}

fn yaml(folder: &Folder, path: &str) -> Value {
    serde_yaml::from_str(&folder.read(path)).unwrap()
}

#[test]
fn the_job_of_a_stage_counts_for_health_and_waits_for_its_rollout_under_a_sync() {
    let (old, new) = (values(&format!("{OLD_VERSION}; kafka: {{ replicas: 4 }}")), values(UPGRADE));
    let folder = Folder::with(&[("old.yaml", &old), ("new.yaml", &new)]);
    assert_eq!(folder.run(&["plan", "change", "old.yaml", "new.yaml", "--output-dir", "plan"]).code, 0);
    let mut deadlines = Vec::new();
    for path in folder.files().iter().filter(|path| path.ends_with("/job.yaml")) {
        let job = yaml(&folder, path);
        assert!(!job["metadata"].to_string().contains("argocd") && job["spec"]["ttlSecondsAfterFinished"].is_null());
        let stage = job["metadata"]["labels"]["cpgen.dev/stage"].as_str().unwrap().to_owned();
        deadlines.push((stage, job["spec"]["activeDeadlineSeconds"].is_u64()));
    }
    for (stage, has_deadline) in [("health", true), ("metadata-version", true), ("drain", false), ("release", false)] {
        assert!(deadlines.contains(&(stage.to_owned(), has_deadline)), "{stage}: {deadlines:?}");
    }
    let kustomization = yaml(&folder, "plan/01-new-controllers/Kustomization");
    assert!(kustomization["patches"].to_string().contains("statefulsets/orders-kraft"), "{kustomization}");
    assert!(kustomization["resources"].as_array().unwrap().contains(&"sync-role".into()));
    assert_eq!(yaml(&folder, "plan/01-new-controllers/sync-role")["rules"][0]["resourceNames"][0], "orders-kraft");
}

#[test]
fn a_provisioning_job_starts_without_a_secret_that_stays_required() {
    let user = "users: { shop: { authentication: { scramSha512: { secret: typo, key: password } } } }";
    let text =
        values(&format!("security: {{ mode: strict, issuer: {{ name: company, kind: ClusterIssuer }} }}; {user}"));
    let folder = Folder::with(&[("values.yaml", &text)]);
    let run = folder.run(&["render", "--output-dir", "out"]);
    assert_eq!(run.code, 0, "{}", run.stderr);
    let job = yaml(&folder, "out/provisioning/job.yaml");
    assert_eq!(job["spec"]["activeDeadlineSeconds"], 7200);
    let volumes = job["spec"]["template"]["spec"]["volumes"].as_array().unwrap();
    let logins = volumes.iter().find(|volume| volume["name"] == "logins").unwrap();
    assert!(
        logins["projected"]["sources"].as_array().unwrap().iter().all(|source| source["secret"]["optional"] == true)
    );
    let required = folder.run(&["show", "requirements"]).stdout;
    for (kind, name) in [("Secret", "typo"), ("ClusterIssuer", "company"), ("Controller", "cert-manager")] {
        assert!(required.lines().any(|line| line.split_whitespace().take(2).eq([kind, name])), "{name}: {required}");
    }
    assert!(!required.contains("self-signed"), "{required}");
}

#[test]
fn a_schema_that_both_sides_read_from_one_file_gets_a_warning() {
    let values = values("schemas: { orders-value: { file: order.avsc } }");
    let folder = Folder::with(&[
        ("old/values.yaml", &values),
        ("old/order.avsc", r#""long""#),
        ("values.yaml", &values),
        ("copy.yaml", &values),
        ("order.avsc", r#""boolean""#),
    ]);
    let warning = "warning: OLD and NEW both read order.avsc, so an edit there does not show";
    for old in ["copy.yaml", "old/../copy.yaml"] {
        let blind = folder.run(&["diff", old, "values.yaml", "--fail-on", "risk"]);
        assert!(blind.code == 0 && blind.stderr.contains(warning), "{old}: {}", blind.stderr);
    }
    let planned = folder.run(&["plan", "change", "copy.yaml", "values.yaml"]);
    assert!(planned.stderr.contains(warning), "{}", planned.stderr);
    let seen = folder.run(&["diff", "old/values.yaml", "values.yaml", "--fail-on", "risk"]);
    assert!(seen.code == 1 && seen.stdout.contains("incompatible-schema"), "{}", seen.stdout);
    assert!(!seen.stderr.contains("both read"), "{}", seen.stderr);
}

#[test]
fn an_empty_old_file_warns_of_the_risks_for_a_platform_with_the_defaults() {
    let diff = |old: &str, new: &str, flags: &[&str]| {
        Folder::with(&[("old.yaml", old), ("new.yaml", new)]).run(&[&["diff", "old.yaml", "new.yaml"], flags].concat())
    };
    let run = diff("# nothing\n", "kafka: { replicas: 1 }", &["--fail-on", "risk"]);
    assert!(
        run.code == 0 && run.stderr.contains("[fewer-brokers]") && run.stderr.contains("--old-is"),
        "{}",
        run.stderr
    );

    for (new, side, code) in [("kafka: { replicas: 1 }", "manifests", 0), ("kafka: { replicas: 1 }", "values", 1)] {
        let run = diff("", new, &["--fail-on", "risk", "--old-is", side]);
        assert!(run.code == code && !run.stderr.contains("is empty"), "{side}: {}", run.stderr);
    }
    assert_eq!(diff("", "kafka: { replicas: 4 }", &[]).stderr, "");
}

#[test]
fn a_review_shows_each_deletion_of_a_pvc_and_still_passes() {
    let [old, first_class] = ["", "kafka: { storage: { disk0: { class: fast } } }"].map(|edit| values(edit) + RUNNER);
    let run = diff(&old, &first_class, &["--fail-on", "unstaged"]);
    let texts = ["deleted unless it has the class `fast`: disk0-orders-kafka-0", "The runner first stops"];
    assert!(run.code == 0 && texts.iter().all(|text| run.stdout.contains(text)), "{:.5000}", run.stdout);

    let with_key = format!("{first_class}\naccept: {{ replace-disk-0a1b2c3d: deletes pvc/disk0-orders-kafka-0 }}\n");
    let run = diff(&first_class, &with_key, &["--fail-on", "change"]);
    let is_shown = run.stdout.contains("`replace-disk-0a1b2c3d` deletes pvc/disk0-orders-kafka-0");
    assert!(is_shown && !run.stderr.contains("accepts nothing"), "{}{}", run.stdout, run.stderr);
}
