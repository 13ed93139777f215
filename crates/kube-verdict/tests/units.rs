//! Small functions on their own. Tests inside the library would compile all of it a second time.

use kube_verdict::moved::{Errors, judge_of};
use kube_verdict::schema::{Fault, Minor, Schemas, lifecycle, resources};
use kube_verdict::source::{Source, nearest};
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
fn each_deprecated_kind_is_found_by_its_whole_name() {
    for row in include_str!("../src/schema/tables/lifecycle.txt").lines() {
        let words: Vec<&str> = row.split(' ').collect();
        let known = lifecycle(words[0], words[1]).expect(row);
        assert_eq!(format!("1.{}", known.deprecated), words[2]);
        assert_eq!(lifecycle(words[0], &words[1][..words[1].len() - 1]), None, "{row}");
    }
    assert_eq!(lifecycle("apps/v1", "StatefulSet"), None);
}

#[test]
fn lines_are_found_wherever_the_blocks_of_their_index_end() {
    for (letter, widths) in [("x", [0, 511, 0, 1]), ("x", [1500, 0, 34, 511]), ("é", [255, 0, 700, 0])] {
        let lines: Vec<String> = widths.iter().cycle().take(12).map(|width| letter.repeat(*width)).collect();
        let source = Source::new("text", lines.join("\n"));
        let mut start = 0;
        for (number, line) in (1..).zip(&lines) {
            for (column, at) in (1..).zip((0..=line.len()).step_by(letter.len())) {
                assert_eq!(source.line_and_column(start + at), (number, column));
            }
            assert_eq!(source.rest_of_line(number, 0), Some(line.as_str()));
            assert_eq!(source.line_end(number), start + line.len());
            start += line.len() + 1;
        }
        assert_eq!(source.line_and_column(start + 1000).0, lines.len());
        assert_eq!([0, lines.len() + 1].map(|number| source.rest_of_line(number, 0)), [None, None]);
    }
    assert_eq!(Source::new("empty", "").rest_of_line(1, 0), Some(""));
}

#[test]
fn a_suggestion_may_differ_in_a_third_of_its_letters() {
    let words: Vec<String> =
        (0..729).map(|number: usize| (0..6).map(|at| ['a', 'b', 'é'][number / 3usize.pow(at) % 3]).collect()).collect();
    for (word, other) in words.iter().step_by(7).flat_map(|word| words.iter().map(move |other| (word, other))) {
        let is_near = strsim::damerau_levenshtein(word, other) <= 2;
        assert_eq!(nearest(word, [other.as_str()]).is_some(), is_near, "{word} {other}");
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
