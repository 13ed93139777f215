//! A program on the public functions of the one crate that this release had.

use std::collections::BTreeSet;

use cpgen::check::schema::{Minor, Schemas, resources};
use cpgen::check::validation::{judge_of, validate};
use cpgen::check::verdict::Verdict;
use cpgen::diff::{Object, Origin, diff};
use cpgen::emit::report::{REPORTS, Wanted};
use cpgen::manifest::{Manifests, containers};
use cpgen::model::{FORMATS, Values, cluster_id, defaults, spread};
use cpgen::source::{Findings, Rendered, Source, count, report};
use cpgen::{emit, values, yaml};

const MANIFESTS: &str = include_str!("inputs/old.yaml");

fn objects(text: &str) -> Vec<Object> {
    let source = Source::new("db.yaml", text);
    let stream = yaml::parse(&source);
    let object = |node: &yaml::Node| {
        let origin = Origin { source: source.clone(), span: Some(node.span) };
        Object::new(node.to_json(), origin, "default", Minor::newest())
    };
    stream.documents.iter().map(object).collect()
}

#[test]
fn compares_manifests() {
    let diff = diff(objects(MANIFESTS), objects(&MANIFESTS.replace("first", "second")), Minor::newest());
    assert!(diff.is_refused());
    let set = diff.outcomes.iter().find(|outcome| outcome.id.kind == "StatefulSet").unwrap();
    assert_eq!(set.new.as_ref().unwrap().origin.place(&set.changes[0].path).unwrap().line, 11);
    assert!(emit::diff::DIFFS.iter().all(|(_, report)| report(&diff).contains("serviceName")));
}

#[test]
fn reads_and_validates_manifests() {
    let manifests = Manifests::parse(vec![Rendered { template: "db.yaml".into(), text: MANIFESTS.into() }]).unwrap();
    let mut text = String::new();
    yaml::write(containers(&manifests.objects()[1].value)[0].value, &mut text);
    assert!(text.starts_with("name: db\n"));

    let source = Source::new("db.yaml", MANIFESTS.replace("replicas: 3", "replicas: -1"));
    let stream = yaml::parse(&source);
    let resource = resources(&stream.documents[1]).into_iter().flatten().next().unwrap();
    assert_eq!(Schemas::new(vec![Minor::newest()]).judge(&resource).faults.len(), 1);
    assert_eq!(validate(&resource, Minor::newest(), judge_of(&resource).unwrap()).len(), 1);
    let stored = cpgen::check::defaults::stored(&resource.node.to_json(), "apps/v1", "StatefulSet", Minor::newest());
    assert_eq!(stored["spec"]["podManagementPolicy"], "OrderedReady");
    assert!(REPORTS[0].1(&Verdict::default(), Wanted { summary: true, ..Wanted::default() }).contains("Valid: 0"));
}

#[test]
fn reads_values() {
    let mut findings = Findings::default();
    let mut read = |text: &str| {
        let tree = spread(defaults().clone(), values::parse(&Source::new("v.yaml", text)).unwrap(), &mut findings);
        values::read::<Values>(&tree, &FORMATS, &mut findings)
    };
    assert_eq!(read(include_str!("values/external.yaml")).unwrap().name.0, "cloud");
    let id = cluster_id(&read(include_str!("values/kraft.yaml")).unwrap());
    assert!(include_str!("manifests/kraft.yaml").contains(&id));
    let kafka = read("name: a").unwrap().kafka;
    assert!(kafka.has_rack(35) && !kafka.has_rack(34) && !kafka.has_racks());
    let thousandths = |text: &str| cpgen::model::part::quantity::Quantity(text.into()).thousandths();
    assert_eq!(["1500m", "1Ei"].map(thousandths), [1500, 1000 << 60]);
    read("kafka: { replica: 1 }");
    let findings = findings.sorted();
    assert_eq!(count(&findings), "1 error");
    assert!(report(&findings, false).contains("error[unknown-key]"));
}

#[test]
fn lists_a_fleet() {
    let folder = tempfile::tempdir().unwrap();
    for (name, prune, listed) in [("east", false, true), ("west", false, true), ("west", true, false)] {
        emit::fleet(folder.path(), &BTreeSet::from([name.to_owned()]), prune).unwrap();
        assert_eq!(std::fs::read_to_string(folder.path().join(".cpgen-fleet")).unwrap().contains("east"), listed);
    }
}

#[test]
fn reads_a_part_of_a_text() {
    let (source, mut duplicates) = (Source::new("a.yaml", "a: 1\n---\nb: 2\nb: 3\n"), Vec::new());
    let documents = yaml::exact::read(&source, &source.text[9..], 9, &mut duplicates).unwrap();
    assert_eq!((documents[0].to_json()["b"].as_i64(), duplicates[0].place.as_ref().unwrap().line), (Some(3), 4));
    assert_eq!(yaml::fast::read(&source.text[9..], 9).unwrap().documents[0].span.start, 9);
    assert!(yaml::fast::read("a: [", 100).is_none());
}
