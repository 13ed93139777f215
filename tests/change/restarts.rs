//! A pod restarts if, and only if, something changes that it executes or reads.

use std::collections::BTreeMap;

use cpgen::manifest::{CHECKSUM_ANNOTATION, Manifests, stamp};
use cpgen::render::{Rendered, Templates};
use serde_json::{Value, json};

use crate::support::binary::Folder;

const PLATFORMS: [&str; 2] = [
    "{ platform: { edition: enterprise }, controlCenter: { enabled: true }, kraft: { quorum: dynamic }, topics: { a: {} } }",
    "{ platform: { version: 7.9.2 } }",
];

/// Returns the workloads and Jobs whose pods change if `edit` changes the built-in files.
fn restarted(values: &str, edit: impl Fn(&str, &str) -> Option<String>) -> Vec<String> {
    let folder = Folder::with(&[("values.yaml", values)]);
    for path in Templates::built_in() {
        if let Some(text) = edit(path, Templates::default().text(path).unwrap()) {
            folder.write(&format!("edited/{path}"), text);
        }
    }
    let [before, after] = [&[][..], &["--templates", "edited"]].map(|more| {
        let run = folder.run(&[&["render", "-o", "json"], more].concat());
        assert_eq!(run.code, 0, "{}", run.stderr);
        serde_json::from_str::<Value>(&run.stdout).unwrap()
    });
    assert!(before != after, "the edit has no effect");
    let [before, after] = [&before, &after].map(|list| {
        let pods =
            |one: &Value| Some((one["metadata"]["name"].as_str()?.to_owned(), one["spec"].get("template")?.clone()));
        list["items"].as_array().unwrap().iter().filter_map(pods).collect::<BTreeMap<_, _>>()
    });
    before.into_iter().filter(|(name, pods)| after.get(name) != Some(pods)).map(|(name, _)| name).collect()
}

#[test]
fn comments_and_new_functions_restart_nothing() {
    let edit = |path: &str, text: &str| {
        let reworded = text.replace("\n# ", "\n\n# It's new.\n# ").replace(" # ", " # it's \"new\": ");
        match path.rsplit('.').next()? {
            _ if path == "part/functions.sh" => {
                Some(reworded + "unused() {\n  unused_too\n}\nunused_too() { echo; }\n")
            }
            "xml" => Some(text.replace("<!--", "<!-- new -->\n<!-- new")),
            "sh" | "yml" => Some(reworded + "\n# new\n"),
            _ => path.ends_with("/exporter.yaml").then_some(reworded),
        }
    };
    for values in PLATFORMS {
        assert_eq!(restarted(values, edit), [""; 0]);
    }
}

#[test]
fn a_function_restarts_the_pods_that_call_it() {
    let callers = |function: &str| {
        let head = format!("\n{function}() {{\n");
        restarted(PLATFORMS[1], |path, text| {
            path.ends_with(".sh").then(|| text.replace(&head, &format!("{head}  :\n")))
        })
    };
    let clients = ["cp-connect", "cp-ksql", "cp-rest-proxy", "cp-schema-registry"];
    assert_eq!(callers("await_brokers"), clients);
    // An argument of another function, and the end of a chain of calls.
    assert_eq!(callers("is_serving"), ["cp-kafka"]);
    assert_eq!(callers("surrogates").len(), clients.len() + 2);
}

/// True if it restarts a pod that the `X` in its `files` changes.
fn counts(mount: &str, command: &str, files: Value) -> bool {
    let container =
        json!({ "command": ["bash", "-c", command], "volumeMounts": [{ "name": "c", "mountPath": mount }] });
    let pod = json!({ "containers": [container], "volumes": [{ "name": "c", "configMap": { "name": "c" } }] });
    let (metadata, spec) = (json!({ "name": "c" }), json!({ "template": { "spec": pod } }));
    let workload = json!({ "apiVersion": "apps/v1", "kind": "Deployment", "metadata": metadata, "spec": spec });
    let config = json!({ "apiVersion": "v1", "kind": "ConfigMap", "metadata": metadata, "data": files });
    let [before, after] = ["one", "two"].map(|word| {
        let text = format!("---\n{workload}\n---\n{config}\n").replace('X', word);
        let mut manifests = Manifests::parse(vec![Rendered { template: "t.yaml".into(), text }]).unwrap();
        stamp(&mut manifests);
        let annotations = &manifests.objects()[0].value["spec"]["template"]["metadata"]["annotations"];
        annotations[CHECKSUM_ANNOTATION].as_str().unwrap().to_owned()
    });
    before != after
}

#[test]
fn text_that_only_looks_like_a_comment_counts() {
    for (name, text) in [
        ("a.sh", "#!/bin/X\n"),
        ("a.sh", "echo 'a\n# X\n'"),
        ("a.sh", "echo \"a \\\" # X\""),
        ("a.sh", "echo $'a\\' # X'"),
        ("a.sh", "echo \"$(echo \" # X\")\""),
        ("a.sh", "echo \"$(case a in a) echo \" # X\";; esac)\""),
        ("a.sh", "echo ${a:- #X}"),
        ("a.sh", "echo a\\ #X"),
        ("a.sh", "echo a\\\n#X"),
        ("a.sh", "echo $#X"),
        ("a.sh", "echo `echo #` X"),
        ("a.sh", "cat <<E\n# X\nE\n"),
        ("a.sh", "[[ a =~ ( #X) ]]"),
        ("a.sh", "f() { :; }; { X; }"),
        ("a.sh", "f() {\n  :\n} >&2\nX\ng() {\n  :\n}\n"),
        ("a.yaml", "a: |\n  # X\n"),
        ("a.yaml", "[ # X"),
        ("a.xml", "<a><![CDATA[<!-- X -->]]></a>"),
        ("a.properties", "a=b\\\n# X"),
        ("a.properties", "a=b # X"),
        ("a.txt", "# X"),
    ] {
        assert!(counts("/etc/cpgen/config", "", json!({ name: text })), "{text}");
    }
    for name in ["a.sh", "a.yaml", "a.properties"] {
        assert!(!counts("/etc/cpgen/config", "", json!({ name: "# X\na: é\n" })), "{name}");
        assert!(counts("/www", "", json!({ name: "# X\na: é\n" })), "cpgen does not know who reads {name} there");
    }
}

#[test]
fn a_function_counts_if_anything_could_call_it() {
    let files = |start: &str| json!({ "start.sh": format!(". ./f.sh\n{start}"), "f.sh": "do_it() {\n  X\n}\n" });
    for start in
        ["do_it", "trap 'do_it' TERM", "do_$1", "eval \"$1\"", "[ -e a ] && . /hooks/a.sh", "cat <<E\n$(do_it)\nE"]
    {
        assert!(counts("/etc/cpgen/config", "", files(start)), "{start}");
    }
    assert!(counts("/etc/cpgen/config", ". f.sh; do_it", files("")));
    assert!(!counts("/etc/cpgen/config", ". f.sh", files("do_item # do_it")));
}
