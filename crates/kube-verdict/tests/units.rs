//! Small functions on their own. Tests inside the library would compile all of it a second time.

use kube_verdict::moved::{Errors, judge_of};
use kube_verdict::schema::{Fault, Minor, Schemas, resources};
use kube_verdict::source::Source;
use kube_verdict::text::is_quantity;
use kube_verdict::yaml::parse;

#[test]
fn what_go_parses_is_a_quantity() {
    for text in
        ["0", "1.5Gi", "-500m", "+.5", "1.", "+", "-", ".", "k", "1e3", "1E-3", "Ki", "Ti", "0Pi", ".0Ei", " 1 "]
    {
        assert!(is_quantity(text), "{text}");
    }
    for text in ["", "Pi", "-Pi", "Ei", "1e", "1e+", "512MB", "1 Gi", "1.2.3", "0x10", "\t1"] {
        assert!(!is_quantity(text), "{text}");
    }
}

#[test]
fn a_path_says_if_absent_fields_are_left_out() {
    let source = Source::new("test.yaml", "{apiVersion: batch/v1, kind: CronJob, metadata: {name: a}}");
    let stream = parse(&source);
    let objects = resources(&stream.documents[0]);
    let errors = Errors::new(objects[0].as_ref().unwrap(), Minor::newest());
    let names = ["spec", "jobTemplate", "spec", "template", "spec", "containers"];
    let containers = names.into_iter().fold(errors.object(), |value, name| value.get(name));
    assert_eq!(errors.path_of(containers), "spec.jobTemplate.spec.template.spec.containers");
    assert_eq!(errors.path_of(containers.get("a").get("b")), "spec.jobTemplate.spec.template.spec.…");
}

/// Returns the first error of a manifest.
fn first_error(manifest: &str) -> Fault {
    let source = Source::new("test.yaml", manifest);
    let stream = parse(&source);
    let schemas = Schemas::new(vec![Minor::newest()]);
    let objects = resources(&stream.documents[0]);
    let faults = objects.iter().flat_map(|object| schemas.judge(object.as_ref().unwrap()).faults);
    faults.map(|(fault, _)| fault).find(|fault| !fault.is_warning).unwrap()
}

#[test]
fn shown_paths_begin_with_that_of_the_object() {
    let service = "{apiVersion: v1, kind: Service, metadata: {name: a}, spec: {clusterIP: x, ports: [{port: 1}]}}";
    let fault = first_error(&format!("{{apiVersion: v1, kind: List, items: [{service}]}}"));
    assert_eq!(
        (fault.path.as_str(), fault.pointer.as_str()),
        ("items[0].spec.clusterIPs[0]", "/items/0/spec/clusterIP")
    );
}

#[test]
fn messages_show_values_as_they_are() {
    let version = "{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}, \
                   additionalPrinterColumns: [{name: a, type: string, jsonPath: jsonPath}]}";
    let fault = first_error(&format!(
        "{{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {{name: as.example.com}}, \
         spec: {{group: example.com, scope: Cluster, names: {{plural: as, kind: A}}, versions: [{version}]}}}}"
    ));
    assert_eq!(fault.path, "spec.additionalPrinterColumns[0].JSONPath");
    assert_eq!(fault.sentence, "Invalid value: \"jsonPath\": must be a simple json path starting with .");
}

/// True for API versions that a cluster serves only if it is told to.
fn is_off(api_version: &str) -> bool {
    api_version.contains("alpha") || api_version == "scheduling.k8s.io/v1beta1"
}

#[test]
fn every_kind_has_rules() {
    let has_rules = |api_version: &str, kind: &str| {
        let source =
            Source::new("test.yaml", format!("{{apiVersion: {api_version}, kind: {kind}, metadata: {{name: a}}}}"));
        let stream = parse(&source);
        judge_of(resources(&stream.documents[0])[0].as_ref().unwrap()).is_some()
    };
    for minor in Minor::all() {
        let served = minor.table().kinds().filter(|kind| !is_off(kind.api_version));
        let bare: Vec<_> = served.filter(|kind| !has_rules(kind.api_version, kind.kind)).collect();
        assert!(bare.is_empty(), "{minor}: {bare:?}");
    }
}
