//! Secrets in the values that cpgen stores.

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use serde_json::{Value, json};

use super::lab::Lab;

/// Returns the text of the ConfigMaps among some objects, with what they hold compressed.
fn content<'v>(objects: impl Iterator<Item = &'v Value>) -> String {
    let unpacked =
        |packed: &Value| miniz_oxide::inflate::decompress_to_vec(&STANDARD.decode(packed.as_str()?).ok()?).ok();
    let mut text = String::new();
    for map in objects.filter(|object| object["kind"] == "ConfigMap") {
        text += &map.to_string();
        let files = map["binaryData"].as_object().into_iter().flatten().filter_map(|(_, packed)| unpacked(packed));
        text.extend(files.map(|bytes| String::from_utf8_lossy(&bytes).into_owned()));
    }
    text
}

fn values(password: &str, used: &str) -> Value {
    json!({
        "extra": { "team": "ordinary-word", "password": password, "logins": [{ "name": "a", "token": password }] },
        "connect": { "config": { "ssl.key.password": password } },
        "kafka": { "env": { "DB_PASSWORD": used } },
    })
}

#[test]
fn only_the_secrets_that_a_rollback_needs_are_stored() {
    let lab = Lab::new(&[("old", values("unused-1", "needed-1")), ("new", values("unused-2", "needed-2"))]);
    let mut world = lab.installed("old");
    lab.ends(&mut world, "-f new.yaml", 0, &["complete"]);
    lab.assert_complete(&world, "new", "");
    let stored = content(world.objects.values());
    assert!(!stored.contains("unused-"));
    assert!(["ordinary-word", "needed-1", "needed-2"].iter().all(|word| stored.contains(word)));
    // Neither the carried values nor the changes of a revision have them.
    assert!(world.of_kind("ConfigMap").all(|map| !map.to_string().contains("needed-")));
    lab.ends(&mut world, "rollback", 0, &["complete"]);
    lab.assert_complete(&world, "old", "");
}

#[test]
fn neither_the_runner_nor_a_plan_gets_an_unused_secret() {
    let mut with_runner = values("unused-1", "needed-1");
    with_runner["gitops"] = json!({ "runner": { "tool": "argocd", "image": super::syncing::IMAGE } });
    let lab = Lab::new(&[
        ("runner", with_runner),
        ("old", values("unused-1", "needed-1")),
        ("new", values("unused-2", "needed-2")),
    ]);
    lab.cpgen("plan change old.yaml new.yaml --output-dir plan");
    let files = lab.folder.files().into_iter().filter(|file| file.starts_with("plan/"));
    for stored in [content(lab.manifests("runner").iter()), files.map(|file| lab.folder.read(&file)).collect()] {
        assert!(stored.contains("ordinary-word") && stored.contains("needed-1") && !stored.contains("unused-"));
    }
}

/// Each password contains `MARKED`.
fn with_passwords(generation: u8) -> Value {
    let password = format!("MARKED-{generation}");
    let sidecar = json!({
        "image": "example.com/agent:1",
        "args": ["--password", password, format!("--api-key={password}")],
        "env": [{ "name": "AGENT_TOKEN", "value": password }],
    });
    let jaas = format!(
        "org.apache.kafka.common.security.plain.PlainLoginModule required username=\"a\" password=\"{password}\";"
    );
    json!({ "kafka": {
        "env": { "DB_PASSWORD": password, "DB_URL": format!("postgres://app:{password}@db/shop"), "LOGIN": jaas },
        "config": { "ssl.key.password": format!("two words {password}"), "num.io.threads": generation },
        "jvmOptions": [format!("-Djavax.net.ssl.trustStorePassword={password}")],
        "podAnnotations": { "example.com/token": password },
        "sidecars": { "agent": sidecar },
    } })
}

#[test]
fn no_report_shows_a_password() {
    let lab = Lab::new(&[("none", json!({})), ("old", with_passwords(4)), ("new", with_passwords(5))]);
    let report = |line: &str| {
        let run = lab.folder.run(&Vec::from_iter(line.split(' ')));
        let said = run.stdout + &run.stderr;
        assert!(run.code <= 1 && !said.contains("MARKED"), "{line}:\n{said}");
        said
    };
    for name in ["none", "old", "new"] {
        lab.folder.write(&format!("{name}.out"), lab.cpgen(&format!("render -f {name}.yaml")));
    }
    assert!(lab.folder.read("new.out").contains("ssl.key.password=two words MARKED-5"));
    assert!(lab.cpgen("show values -f new.yaml").contains("MARKED-5"));
    let mut world = lab.installed("none");
    for (old, new) in [("none", "old"), ("old", "new"), ("new", "none")] {
        for (ending, format) in [("yaml", "text"), ("yaml", "markdown"), ("yaml", "json"), ("out", "json")] {
            let said = report(&format!("diff {old}.{ending} {new}.{ending} -o {format}"));
            let fields = ["env[DB_PASSWORD]", "ssl.key.password=(redacted", "num.io.threads="];
            assert!(fields.iter().all(|field| said.contains(field)), "{said}");
        }
        report(&format!("plan change {old}.yaml {new}.yaml"));
        let page = lab.folder.read("plan/01-apply/README.md");
        let dry_run = lab.ends(&mut world, &format!("-f {new}.yaml --dry-run"), 0, &["env[DB_PASSWORD]"]).said;
        let run = lab.ends(&mut world, &format!("-f {new}.yaml"), 0, &["complete"]).said;
        let rollback = lab.ends(&mut world, "rollback --dry-run", 0, &["env[DB_PASSWORD]"]).said;
        for said in [page, dry_run, run, rollback] {
            assert!(!said.contains("MARKED"), "{said}");
        }
    }
    for format in ["text", "json", "junit", "tap", "pretty", "sarif", "github", "gitlab"] {
        report(&format!("validate new.out -o {format}"));
        report(&format!("lint new.out -o {format}"));
    }
}

#[test]
fn the_files_of_other_programs_and_the_lines_of_findings_lose_their_passwords() {
    let files = json!({
        "secret": "MARKED", "password.txt": "admin: MARKED,admin", "a.json": r#"{"db":{"pass":"MARKED"}}"#,
        "a.yaml": "pw: MARKED\npassword: |\n  MARKED\n", "a.conf": "Server { Module required\n  user_bob=\"MARKED\"; };\n",
        "a.properties": "ssl.key.password MARKED\nssl.keystore.password : MARKED\ntoken=a\\\n  MARKED\n",
    });
    let map =
        json!({ "apiVersion": "v1", "kind": "ConfigMap", "metadata": { "name": "a" }, "data": files }).to_string();
    let folder = Lab::new(&[]).folder;
    folder.write("old.json", &map);
    folder.write("new.json", map.replace("MARKED", "MARKED-2"));
    let said = folder.run(&["diff", "old.json", "new.json"]).stdout;
    assert!(!said.contains("MARKED") && said.matches("~ data[").count() == 6, "{said}");

    folder.write("values.yaml", "kafka: { replica: 3, env: { DB_PASSWORD: MARKED } }");
    let said = folder.run(&["render"]).stderr;
    assert!(said.contains("replica: 3") && !said.contains("MARKED"), "{said}");
}
