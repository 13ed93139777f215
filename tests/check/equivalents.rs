//! The same meaning gets the same verdict: with other names of images, and with objects in other files or another order.

use std::collections::BTreeSet;

use serde_json::{Value, json};

use crate::change::risks::{RISKS, file};
use crate::import::documents;
use crate::support::binary::{Folder, Run, project};
use crate::support::platform::merged;
use crate::support::sweep;

/// Returns values whose images are copies: with the usual tag, with a company's own, or with a digest.
fn renamed(values: &Value, variant: usize) -> Value {
    let pins = [json!({}), json!({ "tag": "1.4.2" }), json!({ "digest": format!("sha256:{}", "a".repeat(64)) })];
    let sections = ["kafka", "kraft", "zookeeper", "connect", "schemaRegistry", "restProxy", "ksql", "controlCenter"];
    let image = |section: &str| {
        merged(&pins[variant % 3], &json!({ "repository": format!("registry.example.com/{}", section.to_lowercase()) }))
    };
    // Beside an external Kafka, a section turns its component on.
    let is_deployed = |section: &str| values["external"]["kafka"].is_null() || values[section].is_object();
    let unnamed = sections.into_iter().filter(|section| values[section]["image"].is_null() && is_deployed(section));
    merged(&unnamed.map(|section| (section, json!({ "image": image(section) }))).collect(), values)
}

fn rules(run: &Run) -> BTreeSet<String> {
    let text = format!("{}{}", run.stderr, run.stdout);
    let starts =
        ["error[", "warning[", "  data[", "  service["].into_iter().flat_map(|start| text.split(start).skip(1));
    starts.filter_map(|rest| Some(rest.split_once(']')?.0.to_owned())).collect()
}

/// Runs a command on values files, and again with renamed images. Returns how the rules differ.
fn difference(command: &[&str], files: &[Value], variant: usize) -> Option<String> {
    let of_images = std::fs::read_to_string(project("tests/check/image-rules.txt")).unwrap();
    let [usual, copied] = [None, Some(variant)].map(|variant| {
        let folder = Folder::new();
        for (name, values) in ["a.yaml", "b.yaml"].into_iter().zip(files) {
            folder.write(name, variant.map_or(values.clone(), |variant| renamed(values, variant)).to_string());
        }
        let mut found = rules(&folder.run(command));
        found.retain(|rule| !of_images.lines().any(|line| line.split(':').next() == Some(rule)));
        found
    });
    (usual != copied).then(|| format!("{}: {usual:?}, and renamed {copied:?}", json!(files)))
}

fn values(text: &str) -> Option<Value> {
    let parsed: Value = serde_yaml::from_str(text).ok()?;
    (parsed.is_object() && parsed["kind"].is_null() && parsed["services"].is_null() && !text.contains("$ "))
        .then_some(parsed)
}

#[test]
fn findings_hold_with_renamed_images() {
    let mistakes = include_str!("mistakes.txt").lines().filter(|line| line.starts_with(char::is_alphabetic));
    let texts = cpgen::rules::rules().map(|rule| rule.bad()).chain(mistakes.map(|line| format!("{{ {line} }}")));
    let examples = Vec::from_iter(texts.filter_map(|text| values(&text)));
    assert!(examples.len() > 200, "{}", examples.len());
    let wrong = sweep::sample(examples.chunks(1).enumerate(), 23, 11)
        .filter_map(|(number, one)| difference(&["render", "-f", "a.yaml"], one, number));
    assert_eq!(Vec::from_iter(wrong).join("\n"), "");
}

#[test]
fn risks_hold_with_renamed_images() {
    let wrong = sweep::sample(RISKS.iter().enumerate(), 23, 11).filter_map(|(number, (old, new, ..))| {
        difference(&["diff", "a.yaml", "b.yaml"], &[old, new].map(|line| values(&file(line)).unwrap()), number)
    });
    assert_eq!(Vec::from_iter(wrong).join("\n"), "");
}

#[test]
fn a_copied_image_stops_a_downgrade_and_no_values_that_render() {
    let diff = |old: &Value, new: &Value| {
        let folder = Folder::with(&[("a.yaml", &old.to_string()), ("b.yaml", &new.to_string())]);
        folder.run(&["diff", "--fail-on", "risk", "a.yaml", "b.yaml"])
    };
    let of = |version: &str, variant| renamed(&json!({ "platform": { "version": version } }), variant);
    let tagged = merged(&of("8.3.0", 0), &json!({ "kafka": { "image": { "tag": "8.0.1-plugins" } } }));
    for (old, new) in
        (0..3).map(|variant| (of("8.3.0", variant), of("8.0.0", variant))).chain([(of("8.3.0", 0), tagged)])
    {
        let run = diff(&old, &new);
        assert!(run.code == 1 && rules(&run).contains("version-order"), "{new}: {}", run.stdout);
    }
    for old in [
        json!({ "kafka": { "image": { "repository": "confluentinc/cp-server" } } }),
        json!({ "platform": { "edition": "enterprise" } }),
    ] {
        let run = diff(&old, &merged(&old, &renamed(&json!({}), 1)));
        assert_eq!(run.code, 0, "{}", run.stdout);
    }
    let wrong = renamed(&json!({ "kafka": { "jvmOptions": ["-XX:+PrintGCDateStamps"] } }), 2);
    let run = Folder::new().feed(&["render", "-f", "-"], wrong.to_string().as_bytes());
    assert!(run.code == 0 && run.stderr.contains("warning[java-option]"), "{}", run.stderr);
}

#[test]
fn findings_hold_with_objects_in_other_files_and_orders() {
    let of_validate = kube_verdict::rules::rules().map(|rule| ("validate", rule));
    let (mut wrong, mut count) = (Vec::new(), 0);
    for (command, rule) in of_validate.chain(kafka_verdict::rules::rules().map(|rule| ("lint", rule))) {
        // The same object in two files is that of two environments, and a file without objects is left out.
        for text in [rule.bad(), rule.good()]
            .iter()
            .filter(|text| text.contains("\n---\n") && !["duplicate-object", "not-an-object"].contains(&rule.name))
        {
            let (objects, split) = (Vec::from_iter(text.rsplit("\n---\n")), Folder::new());
            objects
                .iter()
                .enumerate()
                .for_each(|(number, object)| split.write(&format!("{number}.yaml"), format!("{object}\n")));
            let reversed = Folder::with(&[("all.yaml", &objects.join("\n---\n"))]);
            let found = [Folder::with(&[("all.yaml", text)]), reversed, split]
                .map(|folder| rules(&folder.run(&[command, "."])));
            wrong.extend(found.iter().any(|one| *one != found[0]).then(|| format!("{}: {found:?}", rule.name)));
            count += usize::from(found[0].contains(rule.name));
        }
    }
    assert!(wrong.is_empty() && count > 10, "of {count}: {wrong:#?}");
}

#[test]
fn a_service_finds_its_pods_in_another_file_but_not_in_another_environment() {
    let pod = |name: &str, app: &str| {
        let spec = json!({ "containers": [{ "name": "a", "image": "a:1" }] });
        json!({ "apiVersion": "v1", "kind": "Pod", "metadata": { "name": name, "labels": { "app": app } }, "spec": spec })
    };
    let spec = json!({ "selector": { "app": "kafka-ui" }, "ports": [{ "port": 80 }] });
    let service = json!({ "apiVersion": "v1", "kind": "Service", "metadata": { "name": "ui" }, "spec": spec });
    let first = format!("---\n{}\n---\n{service}\n", pod("kafka", "kafka"));
    for (file, name, is_dangling) in [("b.yaml", "ui", false), ("b.yaml", "kafka", true), ("prod/b.yaml", "ui", true)] {
        let run =
            Folder::with(&[("a.yaml", &first), (file, &pod(name, "kafka-ui").to_string())]).run(&["validate", "."]);
        assert_eq!(
            Vec::from_iter(rules(&run)),
            Vec::from_iter(is_dangling.then_some("dangling-selector")),
            "{file} {name}"
        );
    }
}

#[test]
fn the_patch_for_a_field_sets_it_on_one_object() {
    for (values, rest, name, pointer) in [
        ("kafka: { schedulerName: stork }", "", "cp-kafka", "/spec/template/spec/schedulerName"),
        (
            "restProxy: { hostAliases: [{ ip: 192.0.2.1, hostnames: [a] }] }",
            "",
            "cp-rest-proxy",
            "/spec/template/spec/hostAliases",
        ),
        (
            "connect: { clusters: { b: { shareProcessNamespace: true } } }",
            "connect: { clusters: { b: {} } }",
            "cp-connect-b",
            "/spec/template/spec/shareProcessNamespace",
        ),
        ("kafka: { service: { sessionAffinity: ClientIP } }", "", "cp-kafka", "/spec/sessionAffinity"),
    ] {
        let render = |text: &str| Folder::new().feed(&["render", "-f", "-"], text.as_bytes());
        let refusal = render(values).stderr;
        let patch = refusal.split('`').find(|text| text.starts_with("patches:")).unwrap_or_else(|| panic!("{refusal}"));
        let patched = documents(&render(&format!("{rest}\n{patch}")).stdout);
        let names =
            patched.iter().filter(|object| object.pointer(pointer).is_some()).map(|object| &object["metadata"]["name"]);
        assert_eq!(Vec::from_iter(names), [name], "{patch}");
    }
}
