//! Schemas: what a registry refuses, and where the mistake is. `proof/avro` compares more of them with Apache Avro.

use std::sync::Arc;

use kafka_verdict::schema::{Format, conflict, judge};
use kube_verdict::source::{Findings, Source};

fn found(format: Format, texts: &[&str], is_complete: bool) -> Findings {
    let sources: Vec<Arc<Source>> = texts.iter().map(|text| Source::new("schema", *text)).collect();
    judge(format, &sources.iter().collect::<Vec<_>>(), is_complete)
}

/// A schema, the text at the place of the mistake, and a part of the message.
const MISTAKES: &[(Format, &str, &str, &str)] = &[
    (Format::Avro, r#"{ "type": "array", "items": "strin" }"#, r#""strin""#, "write `string`"),
    (Format::Avro, r#"{ "type": "recor", "name": "A", "fields": [] }"#, r#""recor""#, "write `record`"),
    (Format::Avro, r#"{ "type": "array" }"#, "{", "`items` is missing"),
    (Format::Avro, r#"{ "type": "enum", "name": "A", "symbols": ["a", "a-b"] }"#, r#""a-b""#, "no name of Avro"),
    (
        Format::Avro,
        r#"{ "type": "enum", "name": "A", "symbols": ["a"], "default": "b" }"#,
        r#""b""#,
        "none of the symbols",
    ),
    (Format::Avro, r#"["int", "null", "int"]"#, r#""int"]"#, "twice"),
    (Format::Avro, r#"["int", ["null"]]"#, r#"["null"]"#, "cannot contain a union"),
    (
        Format::Avro,
        r#"{ "type": "record", "name": "A", "fields": [{ "name": "a" }] }"#,
        r#"{ "name": "a""#,
        "a name and a type",
    ),
    (Format::Avro, r#"{ "type": "record", "fields": [] }"#, "{", "no name"),
    (Format::Avro, r#"{ "type": "fixed", "name": "A" }"#, "{", "number of bytes"),
    (Format::Avro, r#"{ "type": "int", }"#, "}", "no JSON"),
    (Format::Avro, "12", "12", "no type"),
    (Format::Json, r#"{ "type": "object", "é": }"#, "}", "no JSON"),
    (Format::Json, r#"{ "items": { "type": "strng" } }"#, r#""strng""#, "string"),
    (Format::Json, r#"{ "required": "a" }"#, r#""a""#, "JSON array"),
    (Format::Json, r##"{ "$ref": "#/definitions/no" }"##, "\"#", "there is no schema"),
    (Format::Protobuf, "message A { /* é */ message B { optional strng a = 1; } }", "strng", "write `string`"),
    (Format::Protobuf, "import \"m.proto\"; message A { optional Money a = 1; }", "Money", "`references`"),
    (Format::Protobuf, "syntax = \"proto3\"; message A { string a 1; }", "1;", "no Protobuf"),
    (Format::Protobuf, "syntax = \"proto9\";", "\"proto9\"", "proto3"),
];

#[test]
fn mistakes_have_a_place_and_a_fix() {
    for (format, text, at, message) in MISTAKES {
        let findings = found(*format, &[text], true).sorted();
        let column = text[..text.rfind(at).expect("the place")].chars().count() + 1;
        let said =
            |finding: &&kube_verdict::Finding| format!("{}; {}", finding.sentence, finding.fix).contains(message);
        let finding = findings.iter().find(said).unwrap_or_else(|| panic!("{text}: {findings:?}"));
        let place = finding.place.as_ref().expect("a place");
        assert_eq!((place.line, place.column), (1, column), "{text}: {finding:?}");
    }
}

#[test]
fn good_schemas_are_silent() {
    let good: &[(Format, &[&str])] = &[
        (Format::Avro, &[r#""string""#]),
        (Format::Avro, &["// a comment\n{ \"type\": \"map\", /* another */ \"values\": [\"null\", \"long\"] }"]),
        (
            Format::Avro,
            &[r#"{ "type": "record", "name": "a.List", "fields": [{ "name": "next", "type": ["null", "List"] }] }"#],
        ),
        (
            Format::Avro,
            &[r#"{ "type": "fixed", "name": "a.Money", "size": 8 }"#, r#"{ "type": "array", "items": "a.Money" }"#],
        ),
        (Format::Json, &[r#"{ "type": "object" }"#]),
        (
            Format::Protobuf,
            &["message Money {}", "syntax = \"proto3\";\nimport \"money.proto\";\nmessage A { Money a = 1; }"],
        ),
    ];
    for (format, texts) in good {
        let findings = found(*format, texts, true);
        assert!(findings.is_empty(), "{texts:?}: {findings:?}");
    }
    // The type may be in a subject that nobody has shown.
    assert!(found(Format::Avro, &[r#"{ "type": "array", "items": "a.Money" }"#], false).is_empty());
}

fn record(fields: &str) -> String {
    format!(r#"{{ "type": "record", "name": "A", "fields": [{fields}] }}"#)
}

#[test]
fn a_new_version_keeps_the_promise_of_its_subject() {
    let a = r#"{ "name": "a", "type": "int" }"#;
    let (small, large) = (record(a), record(&format!(r#"{a}, {{ "name": "b", "type": "string" }}"#)));
    let wider = record(r#"{ "name": "a", "type": "long" }"#);
    for (level, old, new, expected) in [
        (
            "BACKWARD",
            &small,
            &large,
            Some("new programs cannot read old records: the field `b` is new and has no default"),
        ),
        ("FORWARD", &small, &large, None),
        (
            "FORWARD_TRANSITIVE",
            &large,
            &small,
            Some("old programs cannot read new records: the field `b` is new and has no default"),
        ),
        ("BACKWARD", &large, &small, None),
        ("FULL", &small, &wider, Some("old programs cannot read new records: field `a`: `long` is no `int`")),
        ("NONE", &small, &large, None),
    ] {
        let (old, new) = (Source::new("old", old.as_str()), Source::new("new", new.as_str()));
        assert_eq!(conflict(level, &[&old], &[&new]).as_deref(), expected, "{level}");
    }
}

/// Each of these records has a field of the next one.
#[test]
fn long_chains_of_records_are_no_problem() {
    let record = |number: usize| {
        let next = number + 1;
        format!(r#"{{ "type": "record", "name": "R{number}", "fields": [{{ "name": "a", "type": "R{next}" }}] }}"#)
    };
    let chain: Vec<String> = (0..500).map(record).collect();
    let whole = format!(r#"[{}, {{ "type": "fixed", "name": "R500", "size": 8 }}]"#, chain.join(","));
    let source = Source::new("chain", whole.as_str());
    assert_eq!(conflict("FULL", &[&source], &[&source]), None);
}
