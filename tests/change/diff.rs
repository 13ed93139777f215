//! The command `cpgen diff`: its two sides, its formats and its exit codes.

use cpgen::emit::report::DiffFormat;
use kube_verdict::source::is_hidden;
use serde_json::Value;

use crate::support::binary::{Folder, Run, SMALL};
use crate::support::company::Company;
use crate::support::report::formats;

const CONFIG: &str = "apiVersion: v1\nkind: ConfigMap\nmetadata: { name: settings }\ndata:\n  a: \"1\"\n  file: |\n    one\n    two\n    three\n";
const SECRET: &str =
    "apiVersion: v1\nkind: Secret\nmetadata: { name: login }\nstringData: { user: ann, password: swordfish }\n";
const WEB: &str = "\
apiVersion: apps/v1
kind: Deployment
metadata: { name: web }
spec:
  replicas: 2
  selector: { matchLabels: { app: web } }
  template:
    metadata: { labels: { app: web } }
    spec: { containers: [{ name: web, image: \"web:1\" }] }
";

fn folder() -> Folder {
    Folder::with(&[
        ("old.yaml", &format!("{CONFIG}---\n{WEB}")),
        ("new.yaml", &format!("{}---\n{WEB}", CONFIG.replace("two", "2").replace("\"1\"", "\"2\""))),
        ("rolled.yaml", &format!("{CONFIG}---\n{}", WEB.replace("web:1", "web:2"))),
        ("refused.yaml", &format!("{CONFIG}---\n{}", WEB.replace("app: web", "app: other"))),
        ("values.yaml", SMALL),
    ])
}

fn code(run: &Run) -> i32 {
    run.code
}

#[test]
fn exit_codes_are_those_of_kubectl_diff() {
    let folder = folder();
    let run = |args: &[&str]| folder.run(&[&["diff"], args].concat());
    assert_eq!(code(&run(&["old.yaml", "old.yaml"])), 0);
    for (new, fail_on, expected) in [
        ("new.yaml", "change", 1),
        ("new.yaml", "restart", 0),
        ("new.yaml", "refused", 0),
        ("rolled.yaml", "restart", 1),
        ("rolled.yaml", "refused", 0),
        ("refused.yaml", "refused", 1),
        ("refused.yaml", "restart", 1),
    ] {
        let run = run(&["old.yaml", new, "--fail-on", fail_on]);
        assert_eq!(run.code, expected, "{new} {fail_on}:\n{}{}", run.stdout, run.stderr);
    }
    assert_eq!(code(&run(&["old.yaml", "nowhere.yaml"])), 3);
    assert_eq!(code(&run(&["old.yaml"])), 2);
    assert_eq!(code(&run(&["-", "-"])), 2);
    assert_eq!(code(&run(&["old.yaml", "new.yaml", "--kube-version", "1.12"])), 2);
}

#[test]
fn text_shows_what_differs() {
    let run = folder().run(&["diff", "old.yaml", "new.yaml"]);
    let expected = "\
changed ConfigMap default/settings (new.yaml:1)
  ~ data[a]: \"1\" -> \"2\"
  ~ data[file]:
      - two
      + 2

0 added, 1 changed, 0 removed, 1 unchanged
";
    assert_eq!(run.stdout, expected);
    let run = folder().run(&["diff", "old.yaml", "rolled.yaml"]);
    let restart = "Deployment default/web: 2 pods, rolling: up to 25% more, up to 25% fewer than wanted";
    assert!(run.stdout.contains(restart), "{}", run.stdout);
    let run = folder().run(&["diff", "old.yaml", "refused.yaml"]);
    assert!(
        run.stdout.contains("  refused: spec.selector: Invalid value: field is immutable (refused.yaml:16:3)\n"),
        "{}",
        run.stdout
    );
    assert!(
        run.stdout.contains("    instead: `kubectl delete deployment web -n default --cascade=orphan`"),
        "{}",
        run.stdout
    );
}

#[test]
fn json_and_markdown_say_the_same() {
    let folder = folder();
    let run = folder.run(&["diff", "old.yaml", "rolled.yaml", "-o", "json"]);
    let report: Value = serde_json::from_str(&run.stdout).expect("JSON");
    assert_eq!(report["summary"]["changed"], 1);
    let object = &report["objects"].as_array().expect("objects")[1];
    assert_eq!(object["changes"][0]["path"], "spec.template.spec.containers[web].image");
    assert_eq!((&object["changes"][0]["old"], &object["changes"][0]["new"]), (&"web:1".into(), &"web:2".into()));
    assert_eq!((&object["new"]["line"], &object["new"]["file"]), (&11.into(), &"rolled.yaml".into()));
    assert_eq!(report["restarts"][0]["pods"], 2);
    let run = folder.run(&["diff", "old.yaml", "rolled.yaml", "-o", "markdown"]);
    assert!(run.stdout.starts_with("**0 added, 1 changed"), "{}", run.stdout);
    assert!(
        run.stdout.contains("```diff\n! spec.template.spec.containers[web].image: web:1 -> web:2\n```"),
        "{}",
        run.stdout
    );
}

#[test]
fn secrets_are_not_shown() {
    let folder = Folder::with(&[
        ("old.yaml", SECRET),
        ("new.yaml", &SECRET.replace("swordfish", "anglerfish").replace("user: ann, ", "token: eel, ")),
        ("added.yaml", &format!("{CONFIG}---\n{SECRET}")),
        ("broken.yaml", &SECRET.replace("password:", "password: \"")),
        ("config.yaml", CONFIG),
    ]);
    for (old, new) in [
        ("old.yaml", "new.yaml"),
        ("config.yaml", "added.yaml"),
        ("added.yaml", "config.yaml"),
        ("old.yaml", "broken.yaml"),
    ] {
        for format in formats::<DiffFormat>() {
            let run = folder.run(&["diff", old, new, "-o", format]);
            assert!(run.code != 0, "{old} {new}");
            for secret in ["swordfish", "anglerfish", "c3dvcmRmaXNo", "YW5nbGVyZmlzaA==", "eel", "ZWVs"] {
                let all = format!("{}{}", run.stdout, run.stderr);
                assert!(!all.contains(secret), "{old} {new} {format}: {all}");
            }
        }
    }
    let run = folder.run(&["diff", "old.yaml", "new.yaml"]);
    assert!(run.stdout.contains("~ data[password]: (secret) differs\n"), "{}", run.stdout);
}

#[test]
fn sides_are_files_folders_streams_and_values() {
    let folder = folder();
    folder.write("one/config.yaml", CONFIG);
    folder.write("one/more/web.yml", WEB);
    folder.write("one/notes.txt", "no manifest");
    assert_eq!(code(&folder.run(&["diff", "old.yaml", "one"])), 0);
    let stream = folder.read("old.yaml");
    assert_eq!(code(&folder.feed(&["diff", "one", "-"], stream.as_bytes())), 0);
    let list = format!("apiVersion: v1\nkind: ConfigMapList\nitems:\n- {}", CONFIG.replace('\n', "\n  ").trim_end());
    folder.write("list.yaml", format!("{list}\n---\n{WEB}"));
    let run = folder.run(&["diff", "list.yaml", "old.yaml"]);
    assert_eq!((run.code, run.stderr.as_str()), (0, ""), "{}", run.stdout);

    let rendered = folder.run(&["render", "-f", "values.yaml"]);
    folder.write("rendered.yaml", &rendered.stdout);
    let run = folder.run(&["diff", "rendered.yaml", "values.yaml"]);
    assert_eq!((run.code, run.stderr.as_str()), (0, ""), "{}", run.stdout);
    let run = folder.feed(&["diff", "rendered.yaml", "-"], SMALL.as_bytes());
    assert_eq!((run.code, run.stderr.as_str()), (0, ""), "{}", run.stdout);
    folder.write("more.yaml", format!("{SMALL}restProxy: {{ replicas: 3 }}\n"));
    let run = folder.run(&["diff", "values.yaml", "more.yaml"]);
    assert!(run.code == 1 && run.stdout.contains("~ spec.replicas: "), "{}{}", run.stdout, run.stderr);
    // An empty file has no objects. With `--old-is values` it stands for the default values.
    folder.write("empty.yaml", "# nothing\n");
    let run = folder.run(&["diff", "empty.yaml", "values.yaml"]);
    assert!(run.code == 1 && run.stdout.contains("added "), "{}{}", run.stdout, run.stderr);
    let run = folder.run(&["diff", "empty.yaml", "empty.yaml", "--old-is", "values"]);
    assert!(run.code == 1 && run.stdout.contains("removed StatefulSet"), "{}{}", run.stdout, run.stderr);
}

#[test]
fn mistakes_are_shown_where_they_are() {
    let folder = folder();
    for (text, code, said) in [
        ("a: b: c\n", 2, "bad.yaml:1:"),
        ("kafka: { replica: 3 }\n", 2, "there is no setting `kafka.replica`"),
        ("kind: ConfigMap\nmetadata: { name: a }\n", 2, "no `apiVersion`"),
        ("apiVersion: v1\nkind: ConfigMap\n", 2, "bad.yaml:1:1"),
        ("- a\n", 2, "bad.yaml:1:1"),
    ] {
        folder.write("bad.yaml", text);
        let run = folder.run(&["diff", "old.yaml", "bad.yaml"]);
        assert_eq!((run.code, run.stdout.as_str()), (code, ""), "{text}{}", run.stderr);
        assert!(run.stderr.contains(said), "{text}{}", run.stderr);
    }
    folder.write("twice.yaml", format!("{CONFIG}---\n{CONFIG}"));
    let run = folder.run(&["diff", "twice.yaml", "twice.yaml"]);
    assert!(run.code == 0 && run.stderr.contains("twice.yaml:11:1"), "{}{}", run.stdout, run.stderr);
}

#[test]
fn an_object_that_is_there_twice_is_warned_of() {
    let folder = folder();
    folder.write("twice.yaml", format!("{CONFIG}---\n{CONFIG}---\n{WEB}"));
    let run = folder.run(&["diff", "old.yaml", "twice.yaml"]);
    assert_eq!(run.code, 0, "{}", run.stdout);
    assert!(
        run.stderr.contains("warning[duplicate-object]: ") && run.stderr.contains("twice.yaml:11:1"),
        "{}",
        run.stderr
    );
}

#[test]
fn containers_that_stand_twice_are_refused() {
    let folder = folder();
    let twice = WEB.replace("containers: [", "containers: [{ name: web, image: \"web:2\" }, ");
    folder.write("twice.yaml", format!("{CONFIG}---\n{twice}"));
    let run = folder.run(&["diff", "old.yaml", "twice.yaml", "--fail-on", "refused"]);
    assert_eq!(run.code, 1, "{}{}", run.stdout, run.stderr);
    let refusal = "refused: spec.template.spec.containers[1].name: Duplicate value: \"web\"";
    assert!(run.stdout.contains(refusal), "{}", run.stdout);
}

/// The API server accepts two billion replicas. Their pods are counted instead of listed.
#[test]
fn pods_are_counted_where_there_are_many() {
    let set = |replicas: i64, image: &str| {
        format!(
            "apiVersion: apps/v1\nkind: StatefulSet\nmetadata: {{name: a}}\nspec:\n  replicas: {replicas}\n  \
             selector: {{matchLabels: {{a: b}}}}\n  template:\n    metadata: {{labels: {{a: b}}}}\n    \
             spec: {{containers: [{{name: a, image: {image}}}]}}\n  volumeClaimTemplates:\n  - metadata: {{name: data}}\n    \
             spec: {{accessModes: [ReadWriteOnce], resources: {{requests: {{storage: 1Gi}}}}}}\n"
        )
    };
    let folder = Folder::with(&[
        ("old.yaml", &set(2_000_000_000, "a")),
        ("new.yaml", &set(2_000_000_000, "b")),
        ("few.yaml", &set(1, "a")),
        ("largest.yaml", &set(i64::MAX, "a")),
        ("none.yaml", ""),
    ]);
    for (old, new, pods, claims) in [
        ("old.yaml", "new.yaml", "2000000000 pods, one at a time", ""),
        ("old.yaml", "few.yaml", "1999999999 pods, they stop", "1999999999 PVCs (data-a-1, "),
        ("old.yaml", "none.yaml", "2000000000 pods, they stop", "and 1999999000 more)"),
        ("largest.yaml", "none.yaml", "9223372036854775807 pods, they stop", "9223372036854775807 PVCs"),
    ] {
        for format in formats::<DiffFormat>() {
            let run = folder.run(&["diff", old, new, "--old-is", "manifests", "--new-is", "manifests", "-o", format]);
            assert!(run.code == 1 && run.stdout.len() < 100_000, "{old} {new} {format}: {}", run.stderr);
            assert!(format != "text" || run.stdout.contains(pods) && run.stdout.contains(claims), "{}", run.stdout);
        }
    }
}

/// A misspelt `stringData` or kind may still hold secrets.
#[test]
fn secrets_are_not_shown_under_other_names() {
    let secret = |kind: &str, field: &str, password: &str| {
        format!(
            "apiVersion: v1\nkind: {kind}\nmetadata: {{name: s, labels: {{a: {field}}}}}\n{field}: {{password: {password}}}\n"
        )
    };
    let annotated = "apiVersion: v1\nkind: Secret\nmetadata:\n  name: s\n  annotations:\n    \
                     kubectl.kubernetes.io/last-applied-configuration: '{\"stringData\":{\"password\":\"hunter2\"}}'\n";
    let folder = Folder::with(&[
        ("a.yaml", &secret("Secret", "stringdata", "hunter2")),
        ("b.yaml", &secret("Secret", "stringData", "hunter2")),
        ("c.yaml", &secret("secret", "data", "hunter2")),
        ("d.yaml", &secret("secret", "data", "hunter2a")),
        ("e.yaml", annotated),
        ("f.yaml", "apiVersion: v1\nkind: Secret\nmetadata: {name: s}\n"),
    ]);
    for (old, new) in [("a.yaml", "b.yaml"), ("c.yaml", "d.yaml"), ("e.yaml", "f.yaml"), ("f.yaml", "e.yaml")] {
        for format in formats::<DiffFormat>() {
            let run = folder.run(&["diff", old, new, "-o", format]);
            assert!(!format!("{}{}", run.stdout, run.stderr).contains("hunter2"), "{old} {new}: {}", run.stdout);
        }
    }
    let run = folder.run(&["diff", "a.yaml", "b.yaml"]);
    assert!(run.stdout.contains("metadata.labels[a]: stringdata -> stringData"), "{}", run.stdout);
}

/// An error inside a `List` is shown with its source line.
#[test]
fn lines_of_other_objects_are_shown() {
    let list = "apiVersion: v1\nkind: List\nitems:\n- apiVersion: v1\n  kind: ConfigMap\n  metadata: {name: a}\n  data: {a: b, a: c}\n";
    let run = Folder::with(&[("a.yaml", list)]).run(&["diff", "a.yaml", "a.yaml"]);
    assert!(run.code == 0 && run.stderr.contains("data: {a: b, a: c}"), "{}", run.stderr);
}

#[test]
fn reports_mention_nobody_and_have_nothing_that_a_terminal_obeys() {
    let name = "@everyone\\u202E\\x9b\\e[31m";
    let pod = |image: &str| {
        format!(
            "apiVersion: v1\nkind: Pod\nmetadata: {{name: \"{name}\"}}\nspec: {{restartPolicy: {image}, containers: [{{name: \
             \"{name}\", image: \"{name}{image}\"}}]}}\n"
        )
    };
    let folder = Folder::with(&[("a.yaml", &pod("Always")), ("b.yaml", &pod("Never")), ("none.yaml", "")]);
    for (old, new) in [("a.yaml", "b.yaml"), ("none.yaml", "a.yaml"), ("a.yaml", "none.yaml")] {
        for format in formats::<DiffFormat>() {
            let run = folder.run(&["diff", old, new, "--old-is", "manifests", "--new-is", "manifests", "-o", format]);
            assert!(run.code == 1 && !run.stdout.contains(|c: char| c != '\n' && is_hidden(c)), "{:?}", run.stdout);
            let outside_of_code = run.stdout.split("```").step_by(2).flat_map(|part| part.split('`').step_by(2));
            let mentions = outside_of_code.filter(|part| part.contains("@everyone")).count();
            assert!(format != "markdown" || mentions == 0, "{}", run.stdout);
        }
    }
}

#[test]
fn what_the_cluster_adds_to_jobs_and_custom_resources_is_no_change() {
    let folder =
        Folder::with(&[("values.yaml", "name: o\nnamespace: q\ntopics: { a: {} }\nmonitoring: { enabled: true }")]);
    let rendered = folder.run(&["render", "-o", "json"]).stdout;
    let mut live: Value = serde_json::from_str(&rendered).unwrap();
    let mut relabelings = 0;
    for object in live["items"].as_array_mut().unwrap() {
        object["metadata"]["uid"] = "1".into();
        object["metadata"]["resourceVersion"] = "1".into();
        if object["kind"] == "Job" {
            let name = object["metadata"]["name"].clone();
            object["spec"]["selector"] =
                serde_json::json!({ "matchLabels": { "batch.kubernetes.io/controller-uid": "1" } });
            for prefix in ["", "batch.kubernetes.io/"] {
                let labels = &mut object["spec"]["template"]["metadata"]["labels"];
                labels[format!("{prefix}controller-uid")] = "1".into();
                labels[format!("{prefix}job-name")] = name.clone();
            }
        }
        let rules = object.pointer_mut("/spec/podMetricsEndpoints/0/relabelings").and_then(Value::as_array_mut);
        for rule in rules.into_iter().flatten().filter(|rule| rule["action"].is_null()) {
            rule["action"] = "replace".into();
            relabelings += 1;
        }
    }
    let run = folder.feed(&["diff", "-", "values.yaml"], live.to_string().as_bytes());
    assert!(relabelings > 0 && run.code == 0, "{}{}", run.stdout, run.stderr);
}

#[test]
fn entries_are_compared_by_name_wherever_they_are_stored() {
    let topics: String = (0..4000).map(|number| format!("  t{number:04}: {{ partitions: 3 }}\n")).collect();
    let new =
        topics.replace("t3999: { partitions: 3", "t3999: { partitions: 6").replace("  t2000: { partitions: 3 }\n", "");
    let files = [
        ("old.yaml", &*format!("topics:\n{topics}")),
        ("new.yaml", &format!("topics:\n  first: {{}}\n  second: {{}}\n{new}")),
    ];
    let run = Folder::with(&files).run(&["diff", "old.yaml", "new.yaml"]);
    let named: Vec<&str> = run
        .stdout
        .lines()
        .filter(|line| line.contains("topics["))
        .filter_map(|line| line.trim().split(':').next())
        .collect();
    assert_eq!(
        named,
        ["+ topics[first]", "+ topics[second]", "- topics[t2000]", "~ topics[t3999].partitions"],
        "{}",
        run.stdout
    );
    assert!(run.stdout.contains("partitions: 3 -> 6") && run.stdout.lines().count() < 30, "{}", run.stdout);
}

#[test]
fn a_small_change_of_a_large_platform_reads_small() {
    let folder = Folder::new();
    let company = Company { brokers: 3, teams: 5, topics: 8, users: 2, connectors: 1, schemas: 1 };
    company.write(&folder.0);
    let run = folder.run(&["diff", "old.yaml", "changed.yaml"]);
    assert!(
        run.stdout.starts_with("What changes in streaming/events:\n  topic `team4.new` is added\n\nchanged ConfigMap"),
        "{}",
        run.stdout
    );
    assert!(run.stdout.lines().count() < 25, "{}", run.stdout);
    assert_eq!(run.stderr.matches("warning[missing-plugin]").count(), 1, "{}", run.stderr);
    assert!(run.stderr.contains("note: the same in 9 more places: "), "{}", run.stderr);
    let comment = folder.run(&["diff", "old.yaml", "upgraded.yaml", "-o", "markdown"]).stdout;
    let lines = Vec::from_iter(comment.lines().skip(2).take(4));
    assert_eq!(
        lines[2..],
        ["- `platform.version` changes from 8.2.0 to 8.3.0", "- topic `team4.new` is added"],
        "{comment}"
    );
    assert!(!folder.run(&["diff", "old.yaml", "changed.yaml", "-o", "json"]).stdout.contains("What changes"));
}

#[test]
fn the_summary_shows_no_secret() {
    let values = |password: &str| format!("kafka: {{ config: {{ ssl.key.password: {password} }} }}\n");
    let folder = Folder::with(&[("old.yaml", &values("first-secret")), ("new.yaml", &values("second-secret"))]);
    let report = folder.run(&["diff", "old.yaml", "new.yaml"]).stdout;
    assert_eq!(report.lines().nth(1), Some("  `kafka.config.ssl.key.password` changes"), "{report}");
}
