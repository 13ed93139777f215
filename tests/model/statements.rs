//! SQL for ksqlDB: what render refuses, and what the Job gets.

use serde_json::json;

use crate::model::provisioning::parts;
use crate::support::binary::{Folder, Run};
use crate::support::platform::Objects;

const QUERY: &str = "CREATE STREAM b AS SELECT * FROM a;";

fn render(mode: &str, sql: &str) -> Run {
    let values = format!("ksql: {{ mode: {mode}, queries: {{ file: q.sql }} }}");
    Folder::with(&[("v.yaml", &values), ("q.sql", sql)]).run(&["render", "-f", "v.yaml"])
}

#[test]
fn statements_that_cannot_run_are_reported() {
    for (mode, sql, code, message) in [
        ("interactive", "INSERT INTO a (k, s) VALUES ('a', 'please select one');", 2, "producer"),
        ("interactive", "DEFINE n='x';", 2, "variables are not supported"),
        ("interactive", "CREATE STREAM IF NOT EXISTS a (b INT);", 2, "CREATE OR REPLACE"),
        ("interactive", "CREATE STREAM a WITH (x='it''s); DROP STREAM b;", 2, "never closed"),
        ("interactive", "SET a = 1;", 2, "SET 'NAME' = 'VALUE'"),
        ("interactive", "/* DROP STREAM b;", 0, "never ends"),
        (
            "interactive",
            "CREATE STREAM c AS SELECT 'it's' FROM a; CREATE STREAM d AS SELECT 'it's' FROM a;",
            0,
            "apostrophe",
        ),
        ("interactive", "CREATE STREAM c AS SELECT * FROM a\nCREATE TABLE d AS SELECT * FROM a;", 0, "add `;` between"),
        ("interactive", "CREATE STREAM c WITH (kafka_topic=‘a’);", 0, "typographic"),
        ("interactive", "CREATE STREAM c AS SELECT * FROM ${source};", 0, "nothing replaces"),
        ("headless", "CREATE STREAM c (a INT WITH (kafka_topic='(');", 0, "parentheses"),
        ("headless", "DEFINE n='x';", 2, "variables are not supported"),
        ("headless", "DROP STREAM IF EXISTS old;", 2, "does not start with `DROP"),
        ("headless", "INSERT INTO a VALUES ('a select b');", 2, "producer"),
        ("headless", "CREATE SINK CONNECTOR c WITH (a='b');", 2, "`connectors`"),
        ("headless", "CREATE STREAM `c (a INT);", 2, "never closed"),
        ("headless", "CREATE TYPE t AS INT", 2, "semicolon"),
        ("headless", "SHOW TOPICS;", 0, "does not start with `SHOW"),
    ] {
        let run = render(mode, &format!("{QUERY}\n{sql}"));
        assert!(run.code == code && run.stderr.contains(message), "{mode} {sql}: {}", run.stderr);
    }
    let run = render("headless", "CREATE SOURCE TABLE a WITH (x=' AS SELECT ');");
    assert!(run.stderr.contains("without a persistent query"), "{}", run.stderr);
}

#[test]
fn valid_statements_are_silent_with_and_without_a_byte_order_mark() {
    let sql = "set 'a'='it''s';\r\nCREATE TYPE t AS INT; INSERT INTO a SELECT* FROM b; UNSET 'a'; -- it's done";
    for mode in ["interactive", "headless"] {
        let run = render(mode, sql);
        assert_eq!((run.code, run.stderr.as_str()), (0, ""));
        assert!(render(mode, &format!("\u{feff}{sql}")).stdout == run.stdout, "{mode}");
    }
}

/// Running platforms have stored this checksum.
#[test]
fn text_and_checksum_stay_as_released() {
    let sql = "SET ' a '=' b ';create  stream/*/;*/`x;``y`--;\r\n(é INT)\u{a0}WITH(a='b''  ;')";
    let objects = Objects::of(&json!({ "name": "orders", "ksql": { "queries": { "inline": sql } } }));
    let first = &parts(&objects)[0]["statements"]["1"];
    assert_eq!(first["statement"], "create stream `x;``y` (é INT) WITH(a='b''  ;');");
    assert_eq!(first["checksum"], "f0b7671815dd5b1c");
}

#[test]
fn a_removed_statement_is_a_risk_while_its_server_stays() {
    let values = |sql: &str| format!("ksql: {{ queries: {{ inline: '{sql}' }} }}");
    let both = values(&format!("{QUERY} CREATE STREAM c AS SELECT * FROM b;"));
    for (new, removed) in [(values(QUERY).as_str(), 1), ("ksql: {}", 2), ("ksql: { enabled: false }", 0)] {
        let folder = Folder::with(&[("old.yaml", &both), ("new.yaml", new)]);
        let run = folder.run(&["diff", "old.yaml", "new.yaml"]);
        assert_eq!(
            (run.code, run.stdout.matches("service[changed-statement]").count()),
            (1, removed),
            "{}",
            run.stdout
        );
        let addition = folder.run(&["plan", "change", "new.yaml", "old.yaml"]);
        assert!(addition.code == 0 && !addition.stderr.contains("changed-statement"), "{}", addition.stderr);
    }
}
