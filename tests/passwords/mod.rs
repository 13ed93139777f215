//! What counts as a secret in free text and in values. `status/passwords.rs` and `apply/passwords.rs` have a cluster.

use cpgen::passwords::scrub;

use crate::support::binary::{Folder, Run};

const BASE: &str = "name: orders\nnamespace: streaming\nkraft: { clusterId: eojffXEiJXlsuG6QB6v77w }\n";

fn render(values: &str, files: &[(&str, &str)], flags: &[&str]) -> Run {
    let folder = Folder::with(files);
    folder.write("values.yaml", format!("{BASE}{values}"));
    folder.run(&[&["render", "-f", "values.yaml"], flags].concat())
}

/// Returns the rule and the place of each finding about a secret.
fn found(run: &Run) -> Vec<String> {
    assert!(!run.stderr.contains("hunter2"), "{}", run.stderr);
    let findings = run.stderr.split("warning[").filter_map(|text| {
        let (rule, rest) = text.split_once(']')?;
        let place = rest.split_once("--> ")?.1.lines().next()?.rsplit_once(':')?.0;
        (rule.contains("secret") || rule == "masked-value").then(|| format!("{rule} {place}"))
    });
    findings.collect()
}

#[test]
fn the_examples_lose_exactly_their_secrets() {
    let examples: Vec<&str> = include_str!("examples.txt").lines().filter(|line| !line.starts_with('#')).collect();
    assert!(examples.len() > 50);
    for example in examples.iter().map(|line| line.replace('¶', "\n")) {
        let parts = example.split(['«', '»']).enumerate();
        let scrubbed: String = parts.map(|(at, part)| if at % 2 == 0 { part } else { "(redacted)" }).collect();
        let text = example.replace(['«', '»'], "");
        assert_eq!(scrub(&text), scrubbed);
        assert_eq!(cpgen::unstable::scrub_first_text(&text).as_ref(), Some(&scrubbed));
        assert_eq!(scrub(&scrubbed), scrubbed);
    }
}

/// The log of the runner has such messages, and `cpgen status` quotes it.
#[test]
fn the_messages_of_cpgen_stay() {
    let messages = include_str!("../check/snapshots/tests__check__rules__messages.snap");
    // A line with a bar quotes the user's file.
    let changed: Vec<&str> =
        messages.lines().filter(|line| !line.contains(" | ")).filter(|line| scrub(line) != *line).collect();
    assert_eq!(changed, Vec::<&str>::new());
}

#[test]
fn a_stored_secret_has_one_warning_at_its_place() {
    let values = "defaults: { env: { DB_PASSWORD: hunter2 } }\n\
                  kafka: { config: { ssl.key.password: hunter2 } }\n\
                  connect: { sidecars: { a: { image: 'a:1', args: [--token, hunter2] } } }\n\
                  ksql: { queries: { file: q.sql } }\n\
                  extra: { read: { password: hunter2 }, unread: { password: hunter2 } }\n";
    let secret = "apiVersion: v1\nkind: Secret\nmetadata: { name: own }\nstringData: { a: {{ platform.extra.read.password }} }\n";
    let queries = "\nCREATE STREAM a (b VARCHAR) WITH (kafka_topic = 'a', value_format = 'JSON', partitions = 1); -- password=hunter2";
    let run = render(values, &[("own/secret.yaml", secret), ("q.sql", queries)], &["--templates", "own"]);
    assert_eq!(run.code, 0, "{}", run.stderr);
    let places = ["q.sql:2", "values.yaml:4", "values.yaml:5", "values.yaml:6", "values.yaml:8"];
    let rule = |place: &str| if place.ends_with('5') { "secret-in-config" } else { "stored-secret" };
    assert_eq!(found(&run), places.map(|place| format!("{} {place}", rule(place))), "{}", run.stderr);
    assert_eq!(run.stderr.matches("orders-apply, orders-revision-N").count(), 5);
    assert!(run.stderr.contains("`extra.read.password`") && !run.stderr.contains("unread"));
}

#[test]
fn references_unused_secrets_and_accepted_ones_have_no_warning() {
    let values = "connect:\n  configFromSecrets: { ssl.key.password: { secret: tls, key: password } }\n  \
                  env: { DB_PASSWORD: { valueFrom: { secretKeyRef: { name: db, key: password } } } }\n  \
                  podAnnotations: { example.com/auth-secret: basic-auth }\n\
                  restProxy: { enabled: false, env: { TOKEN: hunter2 } }\n\
                  extra: { password: hunter2 }\n\
                  kafka:\n  env:\n    # cpgen:ignore stored-secret: only for tests\n    TOKEN: public\n";
    let run = render(values, &[], &[]);
    assert_eq!((run.code, found(&run)), (0, vec![]), "{}", run.stderr);
    assert!(!run.stdout.contains("hunter2"));
}

#[test]
fn a_finding_quotes_no_password_of_a_statement() {
    let queries = "CREATE SINK CONNECTOR a WITH ('password' = 'hunter2');";
    let run = render("ksql: { queries: { file: q.sql } }", &[("q.sql", queries)], &[]);
    assert!(run.stderr.contains("'password' = '(redacted)'") && !run.stderr.contains("hunter2"), "{}", run.stderr);
}

#[test]
fn a_mask_is_named_and_neither_applied_nor_planned() {
    let masked = "kafka: { env: { A: (withheld), B: 'mongodb://app:(redacted)@db' } }\n";
    let run = render(masked, &[], &[]);
    assert_eq!((run.code, found(&run)), (0, vec!["masked-value values.yaml:4".to_owned(); 2]));
    let runner = "gitops: { runner: { tool: flux, image: 'example.com/cpgen:runner' } }";
    let folder = Folder::with(&[("old.yaml", BASE), ("new.yaml", &format!("{BASE}{masked}")), ("runner.yaml", runner)]);
    for line in ["apply --yes -f new.yaml", "plan change old.yaml new.yaml", "render -f new.yaml -f runner.yaml"] {
        let mut command = folder.command(&Vec::from_iter(line.split(' ')));
        command.env("PATH", "");
        let run = crate::support::binary::finish(command, b"");
        assert!(run.code == 2 && run.stderr.contains("error[masked-value]"), "{line}: {}", run.stderr);
    }
    assert_eq!(folder.run(&["plan", "change", "new.yaml", "old.yaml"]).code, 0);
}

#[test]
fn a_password_without_quotes_is_not_quoted_as_a_number() {
    let pod = |variable: &str| {
        format!(
            "apiVersion: v1\nkind: Pod\nmetadata: {{name: a}}\nspec:\n  containers:\n  - name: a\n    image: a\n    env:\n    - {variable}\n"
        )
    };
    let secret = "---\napiVersion: v1\nkind: Secret\nmetadata: {name: a}\n";
    let texts = [
        pod("{name: DB_PASSWORD, value: 98765432}"),
        pod("name: DB_PASSWORD\n      value: 98765432"),
        pod("value: 98765432\n      name: DB_PASSWORD"),
        pod("{name: DB_PASSWORD, value: 98765432}") + secret,
        "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\ndata:\n  db.password: 98765432\n".to_owned(),
    ];
    for text in &texts {
        let folder = Folder::with(&[("new.yaml", text), ("old.yaml", &text.replace("98765432", "'1'"))]);
        let formats =
            ["text", "json", "sarif", "junit", "github"].map(|format| vec!["validate", "new.yaml", "-o", format]);
        for command in formats.into_iter().chain([vec!["diff", "old.yaml", "new.yaml"]]) {
            let Run { stdout, stderr, .. } = folder.run(&command);
            let said = stdout + &stderr;
            assert!(said.contains("(redacted)") && !said.contains("98765432"), "{command:?}\n{text}\n{said}");
        }
    }
    let port = Folder::with(&[("pod.yaml", &pod("{name: PORT, value: 8080}"))]).run(&["validate", "pod.yaml"]);
    assert!(port.stdout.contains("quote it: \"8080\""), "{}", port.stdout);
}
