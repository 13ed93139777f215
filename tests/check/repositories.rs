//! `cpgen validate` on repositories as they are, with files that other programs read.

use crate::support::binary::{Folder, SMALL};

const MAP: &str = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\n";
const BROKEN: &str = "apiVersion: v1\nkind: ConfigMap\nmetadata: {nmae: a}\n";

/// Returns the output of a run that finds nothing, whose summary counts `valid` objects.
fn notes(files: &[(&str, &str)], valid: usize) -> String {
    let run = Folder::with(files).run(&["validate", ".", "--summary"]);
    assert_eq!(run.code, 0, "{}{}", run.stdout, run.stderr);
    assert!(run.stdout.contains(&format!("Valid: {valid}, Invalid: 0, Errors: 0")), "{}", run.stdout);
    run.stderr
}

#[test]
fn charts_are_left_out_except_their_definitions() {
    let files = [
        ("shop/Chart.yaml", "name: shop\nversion: 1.0.0\n"),
        ("shop/values.yaml", "replicas: 1\n"),
        ("shop/templates/map.yaml", "{{- if .Values.map }}\n{{ end }}\n"),
        ("shop/crds/map.yaml", MAP),
        ("shop/rendered/map.yaml", MAP),
    ];
    assert!(notes(&files, 2).contains("left out 3 files of Helm charts"));
    let run = Folder::with(&files).run(&["validate", "shop/templates/map.yaml"]);
    assert!(run.code == 1 && run.stdout.contains("this is a template"), "{}", run.stdout);
}

#[test]
fn kustomizations_and_their_patches_are_left_out() {
    let files = [
        (
            "base/kustomization.yaml",
            "resources: [map.yaml]\nconfigMapGenerator: [{name: b, files: [b.yaml=any.yaml]}]\n",
        ),
        ("base/map.yaml", MAP),
        ("base/any.yaml", "a: {b: 1}\n"),
        (
            "prod/kustomization.yaml",
            "resources: [../base]\npatches: [{path: ./patch.yaml}, {path: ../common/patch.yaml}]\n",
        ),
        ("prod/patch.yaml", BROKEN),
        ("common/patch.yaml", BROKEN),
    ];
    assert!(notes(&files, 1).contains("left out 5 files of kustomize, such as"));
}

#[test]
fn patches_that_no_kustomization_names_are_left_out() {
    let files = [
        ("kustomization.yaml", "resources: [patch-job.yaml]\n# patches: [{path: patches/map.yaml}]\n"),
        ("patch-job.yaml", MAP),
        ("map_patch.yaml", BROKEN),
        ("patches/map.yaml", BROKEN),
    ];
    assert!(notes(&files, 1).contains("left out 3 files of kustomize, such as"));
    let run = Folder::with(&[("patches/map.yaml", BROKEN)]).run(&["validate", "."]);
    assert_eq!(run.code, 1, "nothing says that this is a patch: {}", run.stderr);
}

#[test]
fn files_without_objects_are_left_out_unless_they_are_named() {
    let files = [("map.yaml", MAP), ("other.yaml", "services: {a: {}}\n"), ("apps/.argocd-source.yaml", "helm: {}\n")];
    let said = notes(&files, 1);
    assert!(said.contains("1 file with settings of Argo CD") && said.contains("1 file without manifests"), "{said}");
    assert_eq!(Folder::with(&files).run(&["validate", "other.yaml"]).code, 1);
}

#[test]
fn what_only_programs_read_is_left_out() {
    let files = [
        ("map.yaml", MAP),
        ("jinja.yaml", "apiVersion: v1\nkind: ConfigMap\nmetadata: {% if a %}\n"),
        (
            "go.yaml",
            "---\napiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\n---\n{{ range .Shops }}\nkind: Shop\n{{ end }}\n",
        ),
        ("kind.yaml", "apiVersion: kind.x-k8s.io/v1alpha4\nkind: Cluster\nnodes: [{role: worker}]\n"),
        ("skaffold.yaml", "apiVersion: skaffold/v4beta13\nkind: Config\n"),
        ("steps.yaml", "- run: make\n"),
        ("tsconfig.json", "{\n  // For the site.\n  \"include\": []\n}\n"),
    ];
    let said = notes(&files, 1);
    assert!(said.contains("2 files with templates") && said.contains("4 files without manifests"), "{said}");
    let wrong = "apiVersion: apps/v1\nkind: Pod\nmetadata: {name: a}\n";
    let alert = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\ndata: {alert: {{ $value }}}\n";
    for text in [wrong, alert] {
        let run = Folder::with(&[("map.yaml", MAP), ("wrong.yaml", text)]).run(&["validate", "."]);
        assert!(run.code == 1 && run.stdout.contains("wrong.yaml"), "{}{}", run.stdout, run.stderr);
    }
}

#[test]
fn definitions_in_the_repository_replace_built_in_ones() {
    let definition = "\
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: servicemonitors.monitoring.coreos.com}
spec:
  group: monitoring.coreos.com
  names: {kind: ServiceMonitor, listKind: ServiceMonitorList, plural: servicemonitors, singular: servicemonitor}
  scope: Namespaced
  versions:
  - name: v1
    served: true
    storage: true
    schema: {openAPIV3Schema: {type: object, properties: {spec: {type: object, properties: {shop: {type: string}}}}}}
";
    let monitor =
        "apiVersion: monitoring.coreos.com/v1\nkind: ServiceMonitor\nmetadata: {name: a}\nspec: {shop: open}\n";
    notes(&[("crds/monitors.yaml", definition), ("monitor.yaml", monitor)], 2);
    notes(&[("all.yaml", &*format!("{definition}---\n{monitor}"))], 2);
}

#[test]
fn values_are_checked_by_what_they_render() {
    let wrong = format!("{SMALL}restProxy: {{ replicsa: 2 }}\n");
    let folder = Folder::with(&[("good.yaml", SMALL), ("wrong.yaml", &*wrong)]);
    let good = folder.run(&["validate", "good.yaml", "--summary"]);
    assert!(good.code == 0 && good.stdout.contains("Valid: 1"), "{}{}", good.stdout, good.stderr);
    let run = folder.run(&["validate", "."]);
    assert!(run.code == 1 && run.stdout.contains("wrong.yaml:7:"), "{}{}", run.stdout, run.stderr);
    assert!(run.stdout.contains("`replicas`"), "{}", run.stdout);
}

#[test]
fn encrypted_values_and_variables_are_no_errors() {
    let secret = "\
apiVersion: v1
kind: Secret
metadata: {name: a}
data: {password: 'ENC[AES256_GCM,data:p673w==,iv:YY=,aad:UQ=,tag:A=,type:str]'}
sops: {mac: 'ENC[AES256_GCM,data:p673w==,iv:YY=,aad:UQ=,tag:A=,type:str]', version: 3.9.0}
";
    let run = Folder::new().feed(&["validate"], secret.as_bytes());
    assert!(run.code == 0 && run.stdout.is_empty(), "{}", run.stdout);
    let run = Folder::new().feed(&["validate"], secret.replace("data: {p", "dta: {p").as_bytes());
    assert!(run.code == 1 && run.stdout.contains("did you mean `data`?"), "{}", run.stdout);
    let service = "\
apiVersion: v1
kind: Service
metadata: {name: a}
spec:
  ports:
  - port: PORT
";
    for (port, code, words) in [("${PORT:=80}", 0, "Skipped: 1"), ("$PORT", 1, "whole number")] {
        let run = Folder::new().feed(&["validate", "--summary"], service.replace("PORT", port).as_bytes());
        assert!(run.code == code && run.stdout.contains(words), "{port}: {}", run.stdout);
    }
}

fn summary(files: &[(&str, &str)], flags: &[&str]) -> (i32, String) {
    let run = Folder::with(files).run(&[&["validate", ".", "--summary"], flags].concat());
    (run.code, run.stdout + &run.stderr)
}

#[test]
fn no_mistake_hides_a_manifest() {
    let listed = ("kustomization.yaml", "resources: [x.yaml]\n");
    for (other, text) in [
        (("map.yaml", MAP), "apiVersion: app/v1\nkind: Deployment\nmetadata: {name: a}\n"),
        (("map.yaml", MAP), "kind: Deployment\nspec: {}\n"),
        (listed, "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\ndata:\n  a: {{ .name }}\n"),
        (("map.yaml", MAP), "apiVersion: app/v1\nkind: Deploymnt\nmetadata: {name: a}\n"),
        (("map.yaml", MAP), "apiVersion:v1\nkind:Service\n"),
        (listed, "replicas: 3\n"),
        (listed, "apiVersion: networking.k8s.oi/v1\nkind: Ingress\nmetadata: {name: a}\n"),
        (listed, "apiVersion: cert-manager.io/v1\nkind: Certifcate\nmetadata: {name: a}\n"),
    ] {
        let (code, said) = summary(&[other, ("x.yaml", text)], &[]);
        assert!(code == 1 && said.contains("x.yaml:"), "{text}{said}");
    }
}

#[test]
fn mistakes_in_files_of_other_programs_are_none_of_ours() {
    let files = [
        ("map.yaml", MAP),
        ("compose.yaml", "services:\n  a: {image: a, image: b}\n"),
        ("server.json", r#"{"kind": "v12.0", "location": "north"}"#),
        (".tool.yaml", "apiVersion: tool.example.com/v1\nkind: Config\nstrict: true\n"),
    ];
    assert!(notes(&files, 1).contains("3 files without manifests"));
}

#[test]
fn what_kustomize_sets_is_no_error_and_not_valid() {
    let deployment = "apiVersion: apps/v1\nkind: Deployment\nmetadata: {name: web}\nspec: {template: {spec: {containers: [{name: a, image: a}]}}}\n";
    let service = "apiVersion: v1\nkind: Service\nmetadata: {name: web}\nspec: {ports: [{port: 0}]}\n";
    let port = "{apiVersion: v1, kind: Service, metadata: {name: web}, spec: {ports: [{port: 80}]}}";
    let operation = r#"patches: [{target: {kind: Service}, patch: '[{"op": "replace", "path": "/spec/ports/0/port", "value": 80}]'}]"#;
    for (text, overlay, code) in [
        ("apiVersion: v1\nkind: Namespace\nmetadata: {name: _}\n", "namespace: shop", 0),
        ("apiVersion: v1\nkind: ConfigMap\nmetadata: {name: _}\n", "namespace: shop", 1),
        (deployment, "labels: [{pairs: {app: a}, includeSelectors: true}]", 0),
        (deployment, "labels: [{pairs: {app: a}}]", 1),
        ("apiVersion: v1\nkind: ConfigMap\nmetadata: {name: $(APP)-a}\n", "vars: [{name: APP}]", 0),
        ("apiVersion: v1\nkind: ConfigMap\nmetadata: {name: $(APP)-a}\n", "vars: [{name: OTHER}]", 1),
        (&service.replace("0}", "0, targetPort: 80}"), "patches: [port.yaml]", 0),
        (&service.replace("0}", "0, targetPort: 80}"), operation, 0),
        (
            &service.replace("0}", "0, targetPort: 80}"),
            "replacements: [{targets: [{select: {name: web}, fieldPaths: [spec.ports.0.port]}]}]",
            0,
        ),
        (&service.replace("web", "other"), "patches: [port.yaml]", 1),
        (&service.replace("0}", "80, protocol: HTTP}"), "patches: [port.yaml]", 1),
    ] {
        let overlay = format!("resources: [../base]\n{overlay}\n");
        let base = [("base/kustomization.yaml", "resources: [x.yaml]\n"), ("base/x.yaml", text)];
        let (found, said) =
            summary(&[base[0], base[1], ("prod/kustomization.yaml", &overlay), ("prod/port.yaml", port)], &[]);
        assert_eq!(found, code, "{overlay}{text}{said}");
        assert_eq!(
            said.contains("Skipped: 1") && said.contains("1 object that kustomize completes"),
            code == 0,
            "{said}"
        );
    }
}

#[test]
fn kinds_of_other_projects_are_skipped_beside_kustomizations() {
    let foreign = ("x.yaml", "apiVersion: shop.example.com/v1\nkind: Till\nmetadata: {name: a}\n");
    let files = [foreign, ("kustomization.yaml", "resources: [x.yaml]\n"), ("z.yaml", MAP)];
    for flags in [&[][..], &["--exit-on-error"]] {
        let (code, said) = summary(&files, flags);
        assert!(
            code == 0 && said.contains("Valid: 1, Invalid: 0, Errors: 0, Skipped: 1") && said.contains("CRD (Till)"),
            "{said}"
        );
    }
    assert_eq!(summary(&[foreign], &[]).0, 1, "as with kubeconform");
}

#[test]
fn objects_with_variables_are_skipped_without_a_finding() {
    let deployment = r#"
apiVersion: apps/v1
kind: Deployment
metadata: {name: a, labels: {app: "${APP}", "${TEAM}/a": b}}
spec:
  selector: {matchLabels: {app: "${APP}"}}
  template: {metadata: {labels: {app: "${APP}"}}, spec: {containers: [{name: a, image: a}]}}
"#;
    let validate = |text: &str| summary(&[("a.yaml", text)], &[]);
    let (code, said) = validate(deployment);
    assert!(code == 0 && said.contains("Skipped: 1") && !said.contains("warning"), "{said}");
    let route = "apiVersion: gateway.networking.k8s.io/v1\nkind: HTTPRoute\nmetadata: {name: a}\nspec: {hostnames: ['a.${DOMAIN}']}";
    let (code, said) = validate(route);
    assert!(code == 0 && said.contains("Skipped: 1") && !said.contains("warning"), "{said}");
    assert_eq!(validate(&format!("{deployment}  replicaz: ${{N}}\n")).0, 1);
    assert_eq!(validate(&deployment.replace(": b}", ": b c}")).0, 1);
    assert_eq!(
        validate(&deployment.replace("\"${TEAM}/a\": b", "kustomize.toolkit.fluxcd.io/substitute: disabled")).0,
        1
    );
    assert!(
        validate(&format!("{deployment}  replicas: ${{N}}\n"))
            .1
            .contains("Valid: 0, Invalid: 0, Errors: 0, Skipped: 1")
    );
}

#[test]
fn resources_that_are_not_there_are_named() {
    let files =
        [("kustomization.yaml", "resources: [gone.yaml, map.yaml, https://example.com/a.yaml]\n"), ("map.yaml", MAP)];
    assert!(
        notes(&files, 1).contains("did not check 2 remote or missing resources of kustomizations, such as `gone.yaml`")
    );
}
