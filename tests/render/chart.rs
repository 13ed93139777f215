//! `cpgen render --chart`. `proof/helm.rs` has the tests with Helm itself.

use std::process::Command;

use proptest::prelude::Rng;
use proptest::test_runner::{RngAlgorithm, TestRng};
use rayon::prelude::*;
use serde_json::{Value, json};

use crate::support::binary::{Folder, Run, finish, project};
use crate::support::chart::{CHANGES, EVERYTHING};
use crate::support::platform::profiles;
use crate::support::sweep;

const OBJECTS: &str = "chart/charts/manifests/objects/";

fn render(folder: &Folder, flags: &[&str]) -> Run {
    folder.run(&[&["render", "-f", "values.yaml", "--chart", "chart"], flags].concat())
}

fn index(values: &str) -> Value {
    let folder = Folder::with(&[("values.yaml", values)]);
    let run = render(&folder, &[]);
    assert_eq!(run.code, 0, "{values}: {}", run.stderr);
    serde_yaml::from_str(&folder.read("chart/charts/manifests/index.yaml")).unwrap()
}

/// Runs the container of a chart's hook, in a cluster with these staged settings.
fn roll_back(to: &Value, running: Option<&str>) -> Run {
    let container = &to["rollbackHook"]["spec"]["template"]["spec"]["containers"][0];
    let words: Vec<&str> = container["command"].as_array().unwrap().iter().filter_map(Value::as_str).collect();
    let mut command = Command::new(words[0]);
    command.args(&words[1..]).env("WANTED", container["env"][1]["value"].as_str().unwrap());
    command.envs(running.map(|lines| ("RUNNING", lines)));
    finish(command, b"")
}

#[test]
fn every_preset_fits_a_release_with_everything() {
    profiles().par_iter().for_each(|profile| {
        let folder = Folder::with(&[("more.yaml", EVERYTHING)]);
        let preset = project(&format!("values/{profile}.yaml")).display().to_string();
        let run = folder.run(&["render", "-f", &preset, "-f", "more.yaml", "--chart", "chart"]);
        assert_eq!((run.code, run.stdout.as_str()), (0, ""), "{profile}: {}", run.stderr);
        assert!(run.stderr.contains("a release takes about "), "{}", run.stderr);
    });
}

#[test]
fn a_chart_beyond_the_limit_is_refused_with_its_size() {
    let mut random = TestRng::from_seed(RngAlgorithm::ChaCha, &[1; 32]);
    let mut noise = || (0..25_000).map(|_| format!("{:016x}", random.next_u64())).collect::<String>();
    let folder = Folder::with(&[("values.yaml", "{}")]);
    for number in 0..4 {
        let metadata = json!({ "name": format!("noise-{number}") });
        let object =
            json!({ "apiVersion": "v1", "kind": "ConfigMap", "metadata": metadata, "data": { "text": noise() } });
        folder.write(&format!("templates/noise/{number}.yaml"), serde_yaml::to_string(&object).unwrap());
    }
    let run = render(&folder, &["--templates", "templates"]);
    let size =
        run.stderr.split_once("would take about ").and_then(|(_, rest)| rest.split(' ').next()?.parse::<u32>().ok());
    assert!(run.code == 2 && size.is_some_and(|size| size > 1 << 20) && !folder.has("chart"), "{}", run.stderr);
}

#[test]
fn a_chart_that_is_rendered_again_has_only_the_new_objects() {
    let folder = Folder::with(&[("values.yaml", "{}"), ("chart/README.md", "ours")]);
    assert_eq!(render(&folder, &[]).code, 0);
    let version = folder.read("chart/Chart.yaml");
    assert!(render(&folder, &[]).stderr.starts_with("chart: 0 written, "));
    assert!(folder.has(&format!("{OBJECTS}ksql/statefulset.yaml")));
    assert_eq!(render(&folder, &["--set", "ksql.enabled=false"]).code, 0);
    assert!(!folder.has(&format!("{OBJECTS}ksql")) && folder.has("chart/README.md"));
    assert_ne!(folder.read("chart/Chart.yaml"), version, "Flux would not upgrade");
}

#[test]
fn no_other_folder_becomes_a_chart() {
    let folder = Folder::with(&[("values.yaml", "{}"), ("chart/Chart.yaml", "name: ours\n")]);
    let run = render(&folder, &[]);
    assert!(
        run.code == 3 && run.stderr.contains("`Chart.yaml`, which is a file that cpgen did not write"),
        "{}",
        run.stderr
    );
    assert_eq!(folder.files(), ["chart/Chart.yaml", "values.yaml"]);

    let folder = Folder::with(&[("values.yaml", "{}")]);
    assert_eq!(folder.run(&["render", "-f", "values.yaml", "--output-dir", "chart"]).code, 0);
    let (before, run) = (folder.files(), render(&folder, &[]));
    assert!(run.code == 3 && run.stderr.contains("choose another folder"), "{}", run.stderr);
    assert_eq!(folder.files(), before);
}

#[test]
fn a_chart_has_the_whole_platform_or_is_refused() {
    let folder =
        Folder::with(&[("values.yaml", "namespace: kafka\ngitops: { runner: { tool: flux, image: cpgen:1 } }")]);
    for (flags, reason) in [(&[][..], "the runner for Flux"), (&["-s", "kafka"], "cannot be used with")] {
        let run = render(&folder, flags);
        assert!(run.code == 2 && run.stderr.contains(reason) && !folder.has("chart"), "{}", run.stderr);
    }
}

#[test]
fn the_hook_refuses_what_the_planner_stages() {
    Vec::from_iter(sweep::sample(CHANGES, 3, 1)).par_iter().for_each(|(old, new, subject)| {
        let folder = Folder::with(&[("old.yaml", old), ("new.yaml", new)]);
        let planned = folder.run(&["plan", "change", "old.yaml", "new.yaml"]);
        assert_eq!(planned.code, 0, "{old} to {new}: {}", planned.stderr);
        let is_plain = folder.has("plan/01-apply") && !folder.files().iter().any(|file| file.starts_with("plan/02-"));
        assert_eq!(is_plain, subject.is_none(), "{old} to {new}: {}", planned.stderr);

        let run = roll_back(&index(new), index(old)["staged"]["lines"].as_str());
        assert_eq!(run.code, i32::from(!is_plain), "{old} to {new}: {}{}", run.stdout, run.stderr);
        let is_told = |subject| run.stdout.split([' ', ',']).any(|word| word.trim_end_matches('.') == subject);
        assert!(subject.is_none_or(|subject| is_told(subject) && run.stdout.contains("cpgen apply")), "{}", run.stdout);
    });
}

#[test]
fn the_hook_names_no_property_that_follows_from_the_version() {
    let [old, new] =
        ["7.9.2", "8.3.0"].map(|version| index(&format!("platform: {{ version: {version}, metadata: kraft }}")));
    let run = roll_back(&old, new["staged"]["lines"].as_str());
    assert!(run.stdout.contains("version") && !run.stdout.contains(".config"), "{}", run.stdout);
}

#[test]
fn the_hook_refuses_a_platform_that_it_cannot_read() {
    let run = roll_back(&index("{}"), None);
    assert!(run.code == 1 && run.stdout.contains("does not say which settings run"), "{}", run.stdout);
}

#[test]
fn the_hook_is_admitted_where_the_platform_is_and_no_service_selects_it() {
    let values =
        "images: { registry: registry.example.com, pullSecrets: [login] }\ndefaults: { podLabels: { team: data } }";
    let hook = &index(values)["rollbackHook"];
    let run = Folder::new().feed(&["validate", "--pod-security", "restricted", "-"], hook.to_string().as_bytes());
    assert_eq!(run.code, 0, "{}{}", run.stdout, run.stderr);
    let pod = &hook["spec"]["template"];
    assert_eq!(pod["metadata"]["labels"], json!({ "team": "data", "sidecar.istio.io/inject": "false" }));
    assert_eq!(pod["spec"]["imagePullSecrets"], json!([{ "name": "login" }]));
    assert!(pod["spec"]["containers"][0]["image"].as_str().unwrap().starts_with("registry.example.com/"));
}

/// Charts in clusters have these lines. With others, each of them would refuse its next upgrade.
#[test]
fn the_staged_settings_of_a_platform_never_change() {
    let index = index("security: { mode: strict }\nrestProxy: { enabled: false }");
    insta::assert_snapshot!(index["staged"]["lines"].as_str().unwrap());
}
