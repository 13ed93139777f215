//! The crate gives the recorded verdicts of Schema Registry, and says so where it has none.

use kafka_verdict::schema::{Declared, Format, Subjects, Verdict};
use kube_verdict::source::Source;
use serde_json::{Map, Value, json};

fn subject(format: Format, text: &str) -> Subjects<'static> {
    let mut subjects = Subjects::default();
    subjects.insert("a", Declared { format, schema: Source::new("a", text), references: Vec::new() });
    subjects
}

#[test]
fn verdicts_are_those_of_the_registry() {
    let rows: Vec<&str> = include_str!("registry.tsv").lines().filter(|row| !row.starts_with('#')).collect();
    assert!(rows.len() > 150);
    for row in rows {
        let cells: Vec<&str> = row.split('\t').collect();
        let format = [Format::Avro, Format::Json, Format::Protobuf].into_iter().find(|one| one.name() == cells[0]);
        let versions: Vec<_> = cells[2..].iter().map(|text| subject(format.expect("a format"), text)).collect();
        let refuses = cells[1] == "refuses";
        if let [old, new] = &versions[..] {
            for verdict in [new.compare(old, "a", "BACKWARD"), old.compare(new, "a", "FORWARD")] {
                let agrees =
                    matches!((&verdict, refuses), (Verdict::Incompatible(_), true) | (Verdict::Compatible, false));
                assert!(agrees, "{row}: {verdict:?}");
            }
        } else {
            let mut findings = versions[0].judge("a");
            findings.extend(versions[0].judge_strictly("a"));
            assert_eq!(findings.has_errors(), refuses, "{row}: {findings:?}");
        }
    }
}

fn compare(schema: impl Fn(&str) -> Value) -> Verdict {
    let [old, new] = ["string", "null"].map(|name| subject(Format::Json, &schema(name).to_string()));
    assert!(new.judge("a").is_empty());
    new.compare(&old, "a", "FULL")
}

#[test]
fn a_rare_keyword_is_not_checked_if_it_changes() {
    let not = |name: &str| json!({ "not": { "$ref": "#/definitions/a" }, "definitions": { "a": { "type": name } } });
    assert!(matches!(compare(not), Verdict::NotChecked(_)));
    assert_eq!(compare(|name| json!({ "title": name, "items": { "not": {} } })), Verdict::Compatible);
}

/// Each definition uses the next one twice.
#[test]
fn a_long_chain_of_definitions_is_not_checked() {
    let chain = |name: &str| {
        let link = |number: usize| json!({ "$ref": format!("#/definitions/{number}") });
        let one = |at: usize| (at.to_string(), json!({ "properties": { "a": link(at + 1), "b": link(at + 1) } }));
        let mut all: Map<_, _> = (0..5000).map(one).collect();
        all.insert("5000".to_owned(), json!({ "type": name }));
        json!({ "items": link(0), "definitions": all })
    };
    assert!(matches!(compare(chain), Verdict::NotChecked(_)));
}
