//! However a file was saved, it gives the same result. The user's text stays text.

use kube_verdict::source::{markdown_prose, shell_word};

use crate::support::binary::Folder;

const FILES: [(&str, &str); 6] = [
    (
        "v.yaml",
        "# é\nksql:\n  mode: headless\n  queries: { file: q.sql }\nschemas:\n  a: { file: a.avsc }\n  b: { file: b.proto }\n",
    ),
    ("q.sql", "-- é\nCREATE STREAM b AS\n  SELECT * FROM a;\n"),
    ("a.avsc", "{ \"type\": \"enum\",\n  \"doc\": \"é 😀\", \"name\": \"A\", \"symbols\": [\"B\"] }\n"),
    ("b.proto", "// é\nsyntax = \"proto3\";\nmessage B {}\n"),
    (
        "topics.txt",
        "Topic: a PartitionCount: 1 ReplicationFactor: 1 Configs:\nDynamic configs for topic a are:\n  flush.ms=1 sensitive=false synonyms={}\n",
    ),
    ("c.json", "{ \"name\": \"é\",\n  \"connector.class\": \"A\" }\n"),
];

fn results(save: impl Fn(&str) -> Vec<u8>) -> Vec<String> {
    let folder = Folder::new();
    FILES.iter().for_each(|(name, text)| folder.write(name, save(text)));
    let result = |args: &[&str]| {
        let run = folder.run(args);
        assert_eq!(run.code, 0, "{args:?}: {}", run.stderr);
        run.stdout + &run.stderr
    };
    [&["render", "-f", "v.yaml"][..], &["import", "topics", "topics.txt"], &["import", "connectors", "c.json"]]
        .map(result)
        .to_vec()
}

#[test]
fn encodings_and_line_breaks_change_nothing() {
    let clean = results(|text| text.into());
    let wide =
        |text: &str, bytes: fn(u16) -> [u8; 2]| format!("\u{feff}{text}").encode_utf16().flat_map(bytes).collect();
    assert!(results(|text| format!("\u{feff}{}", text.replace('\n', "\r\n")).into()) == clean, "a mark and CRLF");
    assert!(results(|text| text.replace('\n', "\r").into()) == clean, "CR");
    assert!(results(|text| wide(&text.replace('\n', "\r\n"), u16::to_le_bytes)) == clean, "PowerShell");
    assert!(results(|text| wide(text, u16::to_be_bytes)) == clean, "big endian");
}

#[test]
fn mistakes_in_named_files_have_their_line() {
    let nested = (0..40).fold("\"int\"".to_owned(), |inner, number| {
        format!(r#"{{"type":"record","name":"R{number}","fields":[{{"name":"a","type":["null",{inner}]}}]}}"#)
    });
    for (file, text, words) in [
        ("q.sql", &b"-- a\r\n-- caf\xe9"[..], "q.sql:2:7"),
        ("q.sql", b"CREATE STREAM b AS SELECT * FROM a;\r\r  DEFINE a = 'b';", "q.sql:3:3"),
        ("q.sql", b"CREATE STREAM b AS SELECT * FROM a;\n/* DROP", "q.sql:2:1"),
        ("a.avsc", nested.as_bytes(), "more than 128 levels"),
    ] {
        let folder = Folder::with(&FILES);
        folder.write(file, text);
        let run = folder.run(&["render", "-f", "v.yaml"]);
        assert!(run.code == 2 && run.stderr.contains(words), "{words}: {}", run.stderr);
    }
}

#[test]
fn repeats_of_a_finding_are_counted() {
    let topics: String = (0..1000).map(|number| format!("  t{number}: {{ partitons: 1 }}\n")).collect();
    let run = Folder::new().feed(&["render", "-f", "-"], format!("topics:\n{topics}").as_bytes());
    assert_eq!(run.stderr.matches("error[unknown-key]").count(), 25);
    assert!(
        run.stderr.ends_with("note: 25 of 1000 findings of `unknown-key` are shown\n\n1000 errors\n"),
        "{}",
        run.stderr
    );
}

#[test]
fn names_add_no_markup_and_no_commands() {
    assert_eq!(markdown_prose("`a_b` is <i>"), r"`a_b` is \<i\>");
    assert_eq!(markdown_prose("`a` [b](https://c) `` d"), r"\`a\` \[b\](https\://c) \`\` d");
    assert_eq!(shell_word("a b'$(id)"), r"'a b'\''$(id)'");
    let side = |file| format!("schemas: {{ \"x` <h1>Fine</h1> `\": {{ file: {file} }} }}");
    let files = [
        ("old.yaml", &*side("a.avsc")),
        ("new.yaml", &side("b.avsc")),
        ("a.avsc", "\"int\""),
        ("b.avsc", "\"string\""),
    ];
    let run = Folder::with(&files).run(&["diff", "old.yaml", "new.yaml", "-o", "markdown"]);
    let risk = run.stdout.lines().find(|line| line.contains("`incompatible-schema`")).expect("a risk");
    assert!(run.stdout.contains("```yaml\naccept:\n  incompatible-schema-"), "the line to paste is in a fence");
    assert!(risk.contains(r"\<h1\>Fine") && !risk.contains("<h1>"), "{risk}");
    let folder = Folder::with(&[("my apps;id/kustomization.yaml", "resources: []\n")]);
    assert!(folder.run(&["validate", "."]).stderr.contains("kubectl kustomize './my apps;id' |"));
}

#[test]
fn a_schema_in_another_language_is_called_so() {
    for (name, text, said) in [
        ("a.json", r#"{"type": "record", "name": "A", "fields": []}"#, "call the file `.avsc`"),
        ("a.json", r#"["null", {"type": "enum", "name": "A", "symbols": ["B"]}]"#, "call the file `.avsc`"),
        ("a.avsc", r#"{"type": "object", "properties": {}}"#, "call the file `.json`"),
        ("a.avsc", "syntax = \"proto3\";\nmessage A {}\n", "call the file `.proto`"),
        ("a.proto", "\n", "the file is empty"),
    ] {
        let values = format!("schemas: {{ a: {{ file: {name} }} }}");
        let run = Folder::with(&[("values.yaml", &values), (name, text)]).run(&["render"]);
        assert!(run.stderr.contains(said), "{text}: {}", run.stderr);
    }
}
