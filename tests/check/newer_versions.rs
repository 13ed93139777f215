//! Versions that are newer than cpgen block nobody.

use kube_verdict::Minor;

use crate::support::binary::Folder;
use crate::support::platform::without_carried_values;

#[test]
fn a_newer_kubernetes_is_judged_as_the_newest_with_one_note() {
    let (newest, next) = (Minor::newest().to_string(), format!("1.{}", Minor::newest().number() + 1));
    let folder = Folder::with(&[("v.yaml", "name: a\n"), ("bad.yaml", "{ apiVersion: v1, kind: Pod, spek: {} }")]);
    folder.write("m.yaml", "{ apiVersion: v1, kind: ConfigMap, metadata: { name: a } }");
    for (line, code) in [
        ("render --kube-version VERSION", 0),
        ("render --set kubernetes.version=vVERSION.1-gke.100", 0),
        ("show images --kube-version VERSION", 0),
        ("lint -f v.yaml --kube-version VERSION", 0),
        ("validate m.yaml --kube-version 1.34..VERSION", 0),
        ("validate bad.yaml --kube-version VERSION", 1),
        ("diff m.yaml m.yaml --kube-version VERSION", 0),
        ("diff v.yaml v.yaml --kube-version VERSION", 0),
    ] {
        let run = |version| folder.run(&line.replace("VERSION", version).split(' ').collect::<Vec<_>>());
        let (known, newer) = (run(&newest), run(&next));
        let said = format!("{}{}", newer.stderr, newer.stdout);
        assert_eq!((known.code, newer.code, known.stderr.as_str()), (code, code, ""), "{line}: {said}");
        assert_eq!(said.matches(&format!("Kubernetes {next} is judged as {newest}")).count(), 1, "{line}: {said}");
        // The findings of `lint` are its output, and the values that manifests carry have the version.
        let is_same = without_carried_values(&known.stdout) == without_carried_values(&newer.stdout);
        assert!(line.starts_with("lint") || is_same, "{line}");
    }
}

#[test]
fn presets_pin_a_current_patch_release_and_the_default_stays() {
    let folder = Folder::new();
    let images = |values: &str| folder.feed(&["show", "images", "-f", "-"], values.as_bytes()).stdout;
    assert!(images("name: a").contains("cp-kafka:8.3.0\n"));
    assert!(images("platform: { version: 8.9.1 }").contains("cp-kafka:8.9.1\n"));
    for (preset, image) in [
        ("laptop", "cp-kafka:8.3.2"),
        ("production", "cp-kafka:8.3.2"),
        ("enterprise", "cp-server:8.3.2"),
        ("zookeeper", "cp-zookeeper:7.9.11"),
    ] {
        assert!(images(&folder.run(&["init", "--preset", preset, "-o", "-"]).stdout).contains(image), "{preset}");
    }
}

#[test]
fn schema_files_of_a_newer_kubernetes_are_found() {
    let folder = Folder::with(&[
        ("m.yaml", "{ apiVersion: new.k8s.io/v1, kind: New, metadata: { name: a } }"),
        ("schemas/v1.99.0-standalone-strict/new-new-v1.json", r#"{ "type": "object" }"#),
    ]);
    for (version, code) in [("1.99", 0), ("v1.99.0", 0), ("1.98", 1)] {
        let run = folder.run(&["validate", "m.yaml", "--schema", "schemas", "--kube-version", version]);
        assert_eq!(run.code, code, "{version}: {}{}", run.stdout, run.stderr);
    }
}

#[test]
fn a_dynamic_quorum_gets_a_warning_only_on_the_first_release_that_has_it() {
    for (version, quorum, is_warned) in
        [("8.2.0", "dynamic", true), ("8.2.1", "dynamic", false), ("8.2.0", "static", false)]
    {
        let values = format!("platform: {{ version: {version} }}\nkraft: {{ quorum: {quorum} }}\n");
        let run = crate::support::platform::cpgen(&["render", "-f", "-"], &values);
        assert_eq!((run.code, run.messages.contains("warning[cannot-join]")), (0, is_warned), "{}", run.messages);
    }
}
