//! A program on the public functions of all three crates.

use cpgen::manifest::{Manifests, sort, stamp};
use cpgen::model::{FORMATS, Values, apply_shared_defaults, defaults, resolve};
use cpgen::render::{Templates, render};
use cpgen::{check, emit, values};
use kube_verdict::diff::{Object, Origin, Status, diff};
use kube_verdict::source::Findings;
use kube_verdict::verdict::Exceptions;
use kube_verdict::{Minor, Source, yaml};

fn manifests(text: &str) -> String {
    let mut findings = Findings::default();
    let user = values::parse(&Source::new("values.yaml", text)).unwrap();
    let tree = apply_shared_defaults(defaults().clone(), user, &mut findings);
    let values: Values = values::read(&tree, &FORMATS, &mut findings).unwrap();
    let platform = resolve(&values, &tree, |_| (), &mut findings).unwrap();
    let mut manifests = Manifests::parse(render(&platform, &Templates::default()).unwrap()).unwrap();
    stamp(&mut manifests);
    sort(&mut manifests);
    let (checked, _) = check::check(manifests, platform.kubernetes_minor);
    let mut stream = Vec::new();
    emit::stream(&checked.unwrap(), &mut stream).unwrap();
    String::from_utf8(stream).unwrap()
}

fn objects(values: &str) -> Vec<Object> {
    let source = Source::new("manifests.yaml", manifests(values));
    let origin = Origin { source: source.clone(), span: None };
    let documents = yaml::read(&source).unwrap().into_iter();
    documents.map(|one| Object::new(one.value, origin.clone(), "default", Minor::newest())).collect()
}

#[test]
fn renders_compares_and_lints() {
    let (old, new) = (objects("kafka: { replicas: 5 }"), objects("kafka: { replicas: 3 }"));
    assert!(!kafka_verdict::change::risks(old.iter(), new.iter(), Default::default()).is_empty());
    let diff = diff(old, new, Minor::newest());
    assert!(diff.count(Status::Changed) > 0 && !diff.is_refused());
    let properties = Source::new("server.properties", "broker.id=1\nlog.retention.hours=x\n");
    let examined = kafka_verdict::lint::examine(&[properties], &Exceptions::new("tool"));
    assert!(examined[0].outcomes[0].found.iter().any(|found| found.finding.sentence.contains("log.retention.hours")));
}
