//! Earlier spellings mean the same as today's, and mistakes in them are still reported.

use serde_json::{Value, json};

use crate::support::binary::{Folder, Run};

fn run(folder: &Folder, line: &str) -> Run {
    folder.run(&line.split(' ').collect::<Vec<_>>())
}

fn printed(folder: &Folder, line: &str) -> String {
    let run = run(folder, line);
    assert_eq!(run.code, 0, "{line}: {}", run.stderr);
    run.stdout
}

#[test]
fn the_name_may_be_an_argument() {
    let folder = Folder::with(&[("v.yaml", "name: other\n")]);
    for command in ["render", "show endpoints", "show images", "show values"] {
        let expected = printed(&folder, &format!("{command} --name demo -f v.yaml"));
        assert_eq!(printed(&folder, &format!("{command} demo -f v.yaml")), expected);
        assert_eq!(printed(&folder, &format!("--color never {command} -f v.yaml demo")), expected);
    }
    assert!(run(&folder, "show values kafak").stderr.contains("for the key, write `kafka`"));
    for (line, message) in [
        ("render v.yaml", "write `-f v.yaml`"),
        ("render demo v.yaml", "write `-f v.yaml`"),
        ("render demo --name other", "unexpected argument 'demo'"),
        ("render demo --prun", "'--prune'"),
        ("render Demo", "`Demo`"),
        ("render demo --fleet . --output-dir out", "cannot be used with"),
    ] {
        let run = run(&folder, line);
        assert!(run.code == 2 && run.stderr.contains(message), "{line}: {}", run.stderr);
    }
}

#[test]
fn key_is_another_name_of_clients() {
    let folder = Folder::new();
    let (mut compiler, mut schemas) = (boon::Compiler::new(), boon::Schemas::new());
    let schema: Value = serde_json::from_str(&printed(&folder, "show schema")).unwrap();
    compiler.add_resource("values.json", schema).unwrap();
    let schema = compiler.compile("values.json", &mut schemas).unwrap();
    for mechanism in ["plain", "scramSha256", "scramSha512"] {
        for key in ["key", "clients"] {
            let login = json!({ mechanism: { "secret": "login", key: "own-jaas" } });
            let kafka = json!({ "bootstrap": "k:9092", "tls": {}, "authentication": login });
            let values =
                json!({ "connect": { "groupId": "a" }, "ksql": { "enabled": false }, "external": { "kafka": kafka } });
            schemas.validate(&values, schema).expect("editors accept it");
            folder.write(key, values.to_string());
        }
        let expected = printed(&folder, "render -f clients");
        assert!(expected.contains("key: own-jaas"));
        assert_eq!(printed(&folder, "render -f key"), expected);
        let path = format!("external.kafka.authentication.{mechanism}");
        assert_eq!(printed(&folder, &format!("render -f key -f clients --set {path}.key=null")), expected);
        assert!(printed(&folder, &format!("explain {path}.key")).contains(&format!("{path}.clients")));
        let both = run(&folder, "render -f key -f clients");
        assert!(both.code == 2 && both.stderr.contains("write only `clients`"), "{}", both.stderr);
    }
}

#[test]
fn a_patch_for_all_deployments_spares_the_watcher() {
    let patch = "{ target: { kind: Deployment }, merge: { spec: { strategy: { rollingUpdate: { maxSurge: 2 } } } } }";
    let run =
        Folder::with(&[("values.yaml", &format!("topics: {{ a: {{}} }}\npatches: [{patch}]\n"))]).run(&["render"]);
    assert!(run.code == 0 && run.stdout.contains("maxSurge: 2"), "{}", run.stderr);
}

#[test]
fn a_retired_rule_is_explained() {
    let run = Folder::new().run(&["explain", "token-without-account"]);
    assert!(run.code == 0 && run.stdout.contains("no longer reported"), "{}", run.stderr);
}
