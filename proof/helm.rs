//! Helm itself renders the charts of `cpgen render --chart`. `real/cases/helm.rs` has the cases with a cluster.

use std::path::PathBuf;
use std::process::Command;

use anyhow::Result;
use serde::Deserialize;
use serde_json::{Value, json};

use crate::real::build::conda;
use crate::support::binary::{Folder, Run, finish, project};
use crate::support::chart::EVERYTHING;
use crate::support::platform::profiles;

trials![
    templates_are_the_rendered_objects,
    texts_of_users_stay_as_they_are,
    what_would_be_ignored_is_refused,
    a_parent_sets_registry_and_pull_secrets
];

/// Returns the path of Helm.
pub fn program() -> Result<PathBuf> {
    Ok(conda::programs("helm", "kubernetes-helm=4.2.0")?.join("helm"))
}

pub fn helm(folder: &Folder, arguments: &str) -> Run {
    let mut command = Command::new(program().unwrap());
    command.args(arguments.split(' ')).current_dir(&folder.0).env("HOME", &folder.0);
    finish(command, b"")
}

/// Returns the objects of a stream in an order that does not depend on the program.
fn objects(run: &Run) -> Vec<Value> {
    assert_eq!(run.code, 0, "{}", run.stderr);
    let documents = serde_yaml::Deserializer::from_str(&run.stdout);
    let mut objects: Vec<Value> = documents.map(|document| Value::deserialize(document).unwrap()).collect();
    objects.sort_by_key(|object| format!("{} {}", object["kind"], object["metadata"]["name"]));
    objects
}

/// Writes the chart, and compares what Helm makes of `chart` with what cpgen prints.
fn compare(folder: &Folder, flags: &[&str]) {
    let render = |more: &[&str]| folder.run(&[&["render", "-n", "kafka"], flags, more].concat());
    let written = render(&["--chart", "chart"]);
    assert_eq!(written.code, 0, "{}", written.stderr);
    let (ours, helms) = (objects(&render(&[])), objects(&helm(folder, "template any chart -n kafka")));
    assert_eq!(ours.len(), helms.len(), "{flags:?}");
    ours.iter().zip(&helms).for_each(|(ours, helms)| assert_eq!(ours, helms, "{flags:?}"));
}

fn templates_are_the_rendered_objects() {
    // Each chart replaces the one before.
    let folder = Folder::with(&[("more.yaml", EVERYTHING)]);
    for profile in profiles() {
        compare(&folder, &["-f", &project(&format!("values/{profile}.yaml")).display().to_string(), "-f", "more.yaml"]);
    }
    let linted = helm(&folder, "lint --strict chart -n kafka");
    assert_eq!(linted.code, 0, "{}{}", linted.stdout, linted.stderr);
    assert_eq!(helm(&folder, "package chart --version 2.0.0").code, 0);
    let archive = folder.files().into_iter().find(|file| file.ends_with("-2.0.0.tgz")).expect("an archive");
    let [packed, unpacked] =
        [&archive, "chart"].map(|chart| objects(&helm(&folder, &format!("template any {chart} -n kafka"))));
    assert!(packed == unpacked, "the archive renders other objects");
}

fn texts_of_users_stay_as_they_are() {
    let texts =
        ["{{ .Values.a }} {{- fail \"b\" }}", "a <no value> ü 🙂\n", "a\n---\nb\n", "a\n\n\n", "a\nb \n", "a\u{a0}"];
    let mut values = json!({ "name": "true", "defaults": { "podLabels": { "on": "0123" } }, "extra": {} });
    let folder = Folder::new();
    for (number, text) in texts.into_iter().enumerate() {
        values["extra"][format!("t{number}")] = text.into();
        let template = format!("apiVersion: v1\nkind: ConfigMap\nmetadata: {{ name: t{number} }}\ndata:\n  text: ");
        folder.write(
            &format!("templates/own/t{number}.yaml"),
            template + &format!("{{{{ platform.extra.t{number} }}}}\n"),
        );
    }
    folder.write("values.yaml", values.to_string());
    compare(&folder, &["-f", "values.yaml", "--templates", "templates"]);
}

fn what_would_be_ignored_is_refused() {
    let folder = Folder::with(&[("values.yaml", "namespace: kafka")]);
    assert_eq!(folder.run(&["render", "-f", "values.yaml", "--chart", "parent/charts/cp"]).code, 0);
    for (flags, reason) in [
        ("-n kafka --set kafka.replicas=5", "would ignore: kafka."),
        ("-n kafka --set global.imageRegistry=example.com", "would ignore: global."),
        ("-n kafka --set manifests.replicas=5", "would ignore: replicas."),
        ("-n kafka -f values.yaml", "would ignore: namespace."),
        ("-n other", "rendered for the namespace kafka, not for other"),
    ] {
        let run = helm(&folder, &format!("template any parent/charts/cp {flags}"));
        assert!(run.code == 1 && run.stderr.contains(reason) && run.stdout.is_empty(), "{flags}: {}", run.stderr);
    }
    // The globals of a parent chart are for its other charts.
    folder.write("parent/Chart.yaml", "apiVersion: v2\nname: parent\nversion: 1.0.0\n");
    assert!(objects(&helm(&folder, "template any parent -n kafka --set global.a=b,cp.enabled=true")).len() > 20);

    std::fs::remove_file(folder.0.join("parent/charts/cp/charts/manifests/objects/kafka/statefulset.yaml")).unwrap();
    let run = helm(&folder, "template any parent -n kafka");
    assert!(
        run.code == 1 && run.stderr.contains("lacks charts/manifests/objects/kafka/statefulset.yaml"),
        "{}",
        run.stderr
    );
}

fn a_parent_sets_registry_and_pull_secrets() {
    let folder = Folder::with(&[
        ("values.yaml", EVERYTHING),
        ("parent/Chart.yaml", "apiVersion: v2\nname: parent\nversion: 1.0.0\n"),
    ]);
    folder
        .write("parent/values.yaml", "global: { imageRegistry: example.com/hub/, imagePullSecrets: [a, { name: b }] }");
    let render = |flags: &[&str]| folder.run(&[&["render", "-n", "kafka", "-f", "values.yaml"], flags].concat());
    assert_eq!(render(&["--chart", "parent/charts/cp"]).code, 0);
    let job = |objects: &mut Vec<Value>| {
        objects.iter_mut().find(|one| one["kind"] == "Job").unwrap()["metadata"]["name"].take()
    };
    let mut helms = objects(&helm(&folder, "template any parent -n kafka"));
    let mut ours = objects(&render(&["--set=images.registry=example.com/hub,images.pullSecrets={a,b}"]));
    let names = [job(&mut helms), job(&mut objects(&render(&[]))), job(&mut ours)];
    assert!(names[0] != names[1] && names[0].to_string().len() == names[1].to_string().len(), "{names:?}");
    // The values that the manifests carry do not know the parent.
    ours.iter()
        .zip(&helms)
        .filter(|(ours, _)| ours["kind"] != "ConfigMap")
        .for_each(|(ours, helms)| assert_eq!(ours, helms));

    assert_eq!(render(&["--chart", "parent/charts/cp", "--set=images.registry=docker.io"]).code, 0);
    let run = helm(&folder, "template any parent -n kafka");
    assert!(run.code == 0 && !run.stdout.contains("example.com/hub"), "{}", run.stderr);
}
