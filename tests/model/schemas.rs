//! Schemas in the values: what the Job reads, and mistakes in the files that they name.

use serde_json::{Value, json};

use crate::model::provisioning::parts;
use crate::support::binary::{Folder, Run};
use crate::support::platform::Objects;

const VALUES: &str = "\
name: orders
schemas:
  money: { file: schemas/money.avsc }
  orders-value:
    file: schemas/order.avsc
    compatibility: FULL_TRANSITIVE
    references: [{ name: shop.Money, subject: money }, { name: shop.Key, subject: keys, version: 3 }]
  old: { state: absent }
";
const MONEY: &str = r#"{ "type": "fixed", "name": "shop.Money", "size": 8 }"#;
const ORDER: &str = r#"{ "type": "map", "values": ["shop.Money", "shop.Key"] }"#;

#[test]
fn the_job_reads_the_files() {
    let files = [("shop/v.yaml", VALUES), ("shop/schemas/money.avsc", MONEY), ("shop/schemas/order.avsc", ORDER)];
    let folder = Folder::with(&files);
    let run = folder.run(&["render", "-f", "shop/v.yaml", "-o", "json"]);
    assert_eq!((run.code, run.stderr.as_str()), (0, ""));
    let list: Value = serde_json::from_str(&run.stdout).expect("JSON");
    let objects = Objects(list["items"].as_array().expect("items").clone());
    let [part] = &parts(&objects)[..] else { panic!("one ConfigMap is enough") };
    let references = json!([
        { "name": "shop.Money", "subject": "money" }, { "name": "shop.Key", "subject": "keys", "version": 3 },
    ]);
    let wanted = json!({
        "money": { "type": "AVRO", "schema": MONEY, "references": [] },
        "orders-value": {
            "type": "AVRO", "schema": ORDER, "compatibility": "FULL_TRANSITIVE", "references": references,
        },
        "old": { "absent": true },
    });
    assert_eq!(part["schemas"], wanted);
    assert_eq!(part["schemaRegistry"], json!({ "main": { "url": "http://orders-schema-registry:8081" } }));
}

/// The section, the text at the place of the mistake, and its rule. `a.avsc` is valid, and `b.avsc` is not.
const MISTAKES: &[(&str, &str, &str)] = &[
    ("{ a: { compatibility: FULL } }", "a: ", "missing-schema"),
    ("{ a: { file: a.txt } }", "a.txt", "schema-language"),
    ("{ a: { file: b.avsc } }", "\"strin\"", "schema-syntax"),
    ("{ a: { file: a.asvc } }", "a.asvc", "missing-file"),
    ("{ a: { file: /etc/passwd } }", "/etc", "file-outside"),
    ("{ a: { file: a.avsc, compatibility: FUL } }", "FUL", "unknown-choice"),
    ("{ a: { file: a.avsc, references: [{ name: A }] } }", "{ name", "bad-reference"),
    ("{ a: { file: a.avsc, references: [{ name: A, subject: b }] }, b: { state: absent } }", "b }]", "unknown-subject"),
    ("{ a: { file: a.avsc, references: [{ name: A, subject: a }] } }", "[", "circular-reference"),
];

const BROKEN: &str = "{\n  \"type\": \"array\",\n  \"items\": \"strin\"\n}\n";

#[test]
fn mistakes_are_found_where_they_are() {
    for (schemas, at, rule) in MISTAKES {
        let values = format!("schemas: {schemas}\n");
        let (file, text) = if schemas.contains(at) { ("v.yaml", values.as_str()) } else { ("b.avsc", BROKEN) };
        let (line, column) =
            text.lines().zip(1..).find_map(|(line, number)| Some((number, line.find(at)? + 1))).expect("the place");
        let folder = Folder::with(&[("v.yaml", &values), ("a.avsc", "\"int\""), ("a.txt", ""), ("b.avsc", BROKEN)]);
        let run = folder.run(&["render", "-f", "v.yaml"]);
        let place = format!("--> {file}:{line}:{column}\n");
        let found = run.stderr.contains(&format!("error[{rule}]")) && run.stderr.contains(&place);
        assert!(run.code == 2 && found, "{schemas}: {place} {rule}\n{}", run.stderr);
    }
}

/// Each subject refers to the next one.
#[test]
fn many_references_are_no_problem() {
    let one = |number: usize| {
        format!("  s{number}: {{ file: a.avsc, references: [{{ name: A, subject: s{} }}] }}\n", number + 1)
    };
    let values = format!("name: orders\nschemas:\n{}", (0..3000).map(one).collect::<String>());
    let values = values + "  s3000: { file: a.avsc }\n";
    let folder = Folder::with(&[("v.yaml", &values), ("a.avsc", "\"int\"")]);
    let run = folder.run(&["render", "-f", "v.yaml", "-o", "name"]);
    assert_eq!((run.code, run.stderr.as_str()), (0, ""));
}

fn record(name: &str, fields: &str) -> String {
    format!(r#"{{ "type": "record", "name": "{name}", "fields": [{fields}] }}"#)
}

fn render(values: &str, files: &[(&str, &str)]) -> Run {
    let folder = Folder::with(files);
    folder.write("v.yaml", values);
    folder.run(&["render", "-f", "v.yaml"])
}

#[test]
fn avro_defaults_count_where_the_registry_checks_them() {
    let schema = record("A", r#"{ "name": "a", "type": "string", "default": null }"#);
    for (more, expected) in [
        ("platform: { version: 8.2.0 }", "error"),
        ("schemaRegistry: { version: 8.1.0 }", ""),
        ("schemaRegistry: { config: { schema.validate.new.schemas: false } }", ""),
        (
            "schemaRegistry: { enabled: false }\nexternal: { schemaRegistry: { url: 'http://registry:8081' } }",
            "warning",
        ),
    ] {
        let run = render(&format!("schemas: {{ a: {{ file: a.avsc }} }}\n{more}"), &[("a.avsc", &schema)]);
        let severity = run.stderr.lines().find_map(|line| Some(line.split_once("[schema-syntax]")?.0));
        assert_eq!((severity.unwrap_or(""), run.code == 2), (expected, expected == "error"), "{more}: {}", run.stderr);
    }
}

#[test]
fn a_reference_means_its_version_and_its_context() {
    let files = [("o.avsc", "\u{feff}[\"shop.Money\"]"), ("money.avsc", MONEY), ("other.avsc", "\"int\"")];
    for (subject, version, code) in [("o", "", 2), ("o", ", version: 1", 0), (":.ctx:o", "", 0)] {
        let values = format!(
            "schemas:\n  money: {{ file: other.avsc }}\n  ':.ctx:money': {{ file: money.avsc }}\n  \
             '{subject}': {{ file: o.avsc, references: [{{ name: shop.Money, subject: money{version} }}] }}"
        );
        let run = render(&values, &files);
        assert_eq!((run.code, run.stderr.is_empty()), (code, code == 0), "{values}\n{}", run.stderr);
    }
}

#[test]
fn names_that_mean_another_subject_are_refused() {
    let stderr = |name: &str| render(&json!({ "schemas": { name: { "state": "absent" } } }).to_string(), &[]).stderr;
    for name in [":.:name", "a;b", "a\\b", "..", "", "a\nb", ":.ctx:", ":.ctx:__GLOBAL"] {
        assert!(stderr(name).contains("error[subject-name]"), "{name}: {}", stderr(name));
    }
    for name in [":.ctx:name", "a/b:c %?#+ü"] {
        assert_eq!(stderr(name), "");
    }
}

#[test]
fn a_json_schema_opens_no_file() {
    let folder = Folder::with(&[("v.yaml", "schemas: { a: { file: a.json } }"), ("b.json", "no JSON")]);
    let url = format!("file://{}/b.json", folder.0.display());
    folder.write("a.json", json!({ "$schema": url, "$ref": url }).to_string());
    let run = folder.run(&["render", "-f", "v.yaml"]);
    assert_eq!((run.code, run.stderr.as_str()), (0, ""));
}

#[test]
fn diff_judges_as_the_registry_or_says_that_it_cannot() {
    let folder = Folder::with(&[
        ("1.avsc", &record("A", "")),
        ("2.avsc", &record("A", r#"{ "name": "a", "type": "int" }"#)),
        ("user.avsc", r#"["A"]"#),
        ("1.proto", "message A { optional int32 a = 1; }"),
        ("2.proto", "message A { optional string a = 1; }"),
        ("user.proto", "import \"A\"; message B { optional A a = 1; }"),
        ("1.json", r#"{ "type": "integer" }"#),
        ("2.json", r#"{ "type": "string" }"#),
        ("user.json", r#"{ "items": { "$ref": "A" } }"#),
    ]);
    let says = |values: &str, sides: [&str; 2], code: i32, message: &str| {
        folder.write("old.yaml", values.replace('@', sides[0]));
        folder.write("new.yaml", values.replace('@', sides[1]));
        let run = folder.run(&["diff", "old.yaml", "new.yaml", "--fail-on", "risk"]);
        let is_said = if message.is_empty() {
            run.stderr.is_empty()
        } else {
            (run.stdout.clone() + &run.stderr).contains(message)
        };
        assert!(run.code == code && is_said, "{values}\n{}{}", run.stdout, run.stderr);
    };
    for ending in ["avsc", "proto", "json"] {
        // One file for both sides would get a warning.
        for side in ["1", "2"] {
            folder.write(&format!("user{side}.{ending}"), folder.read(&format!("user.{ending}")));
        }
        let own = format!("schemas: {{ a: {{ file: @.{ending} }} }}\n");
        says(&own, ["1", "2"], 1, "BACKWARD by the registry's default");
        says(&(own + "schemaRegistry: { config: { schema.compatibility.level: none } }"), ["1", "2"], 0, "");
        let user = |version: &str| {
            format!(
                "schemas:\n  a: {{ file: @.{ending}, compatibility: NONE }}\n  \
                 b: {{ file: user@.{ending}, references: [{{ name: A, subject: a{version} }}] }}"
            )
        };
        says(&user(""), ["1", "2"], 1, "refuses the new schema of `b`");
        says(&user(", version: 1"), ["1", "2"], 0, "");
        says(&user(", version: @"), ["1", "2"], 0, "is not checked");
    }
    says("schemas: { a: { file: 1.@ } }", ["avsc", "proto"], 1, "from AVRO to PROTOBUF");
    says("schemas: { a: { file: @.avsc, compatibility: BACKWARD_TRANSITIVE } }", ["2", "1"], 0, "is not checked");
}

#[test]
fn the_import_notices_a_full_last_page() {
    let page: Value =
        (0..1000).map(|version| json!({ "subject": "a", "version": version, "schema": "\"int\"" })).collect();
    let notes = |text: String| Folder::new().feed(&["import", "schemas"], text.as_bytes()).stderr;
    assert!(notes(format!("{page}{page}")).contains("offset=2000"));
    assert!(!notes(format!("{page}[]")).contains("offset"));
}

#[test]
fn the_import_keeps_numbers_and_the_versions_of_references() {
    let schema = r#"{"maximum":100.50,"enum":[99999999999999999999999,"a\\\",: {",{},[ ]]}"#;
    let references = json!([{ "name": "m", "subject": "m", "version": 1 }]);
    let reply = json!([
        { "subject": ":.c:a", "version": 1, "schemaType": "JSON", "schema": schema, "references": references },
        { "subject": ":.c:m", "version": 2, "schemaType": "JSON", "schema": "{}" },
        { "subject": "m", "version": 1, "schemaType": "JSON", "schema": "{}" },
    ]);
    let folder = Folder::new();
    let run = folder.feed(&["import", "schemas"], reply.to_string().as_bytes());
    assert!(run.stdout.contains("version: 1"), "{}{}", run.stdout, run.stderr);
    let expected = r#"{
  "maximum": 100.50,
  "enum": [
    99999999999999999999999,
    "a\\\",: {",
    {},
    []
  ]
}
"#;
    assert_eq!(folder.read("schemas/_.c_a.json"), expected);
}
