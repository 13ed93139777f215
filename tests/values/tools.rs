//! Values files as tools write them.

use crate::support::binary::Folder;

#[test]
fn quotes_say_nothing_where_only_one_type_fits() {
    let quoted = r#"
kafka: { replicas: "4", storage: { disk0: { ephemeral: "true" } }, podLabels: { tier: '1' } }
connect: { enabled: False }
ksql: { enabled: "false" }
defaults: { exporter: { port: "9500" } }
topics: { orders: { partitions: "6" } }
"#;
    let folder =
        Folder::with(&[("quoted.yaml", quoted), ("plain.yaml", &quoted.replace('"', "").replace("False", "false"))]);
    for command in [&["render"][..], &["show", "values"]] {
        let [quoted, plain] = ["quoted.yaml", "plain.yaml"].map(|file| folder.run(&[command, &["-f", file]].concat()));
        assert_eq!(quoted.code, 0, "{}", quoted.stderr);
        assert!(quoted.stdout == plain.stdout && quoted.stdout.contains("tier: \"1\""), "{command:?}");
    }
}

#[test]
fn an_empty_file_renders_with_a_note() {
    let render = |text| Folder::with(&[("a.yaml", text)]).run(&["render", "-f", "a.yaml", "-o", "name"]);
    let defaults = render("{}");
    assert!(!defaults.stderr.contains("note:"), "{}", defaults.stderr);
    for text in ["", "\u{feff}# nothing\r\n---\r\n", "null\n"] {
        let run = render(text);
        assert_eq!((run.code, &run.stdout), (0, &defaults.stdout));
        assert!(run.stderr.starts_with("note: a.yaml has no values, so the defaults apply\n"), "{}", run.stderr);
    }
}
