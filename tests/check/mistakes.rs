//! Mistakes that people make in the field: each has its findings, and whoever follows the help has none left.

use rayon::prelude::*;
use serde_json::Value;

use crate::support::binary::{Folder, project};

/// Returns the rule and the text of each finding of values in layers.
fn findings(layers: &[&str]) -> Vec<(String, String)> {
    let (folder, mut arguments) = (Folder::new(), vec!["lint".to_owned()]);
    for (number, layer) in layers.iter().enumerate() {
        folder.write(&format!("{number}.yaml"), format!("{{ {layer} }}"));
        arguments.push(format!("--values={number}.yaml"));
    }
    let run = folder.run(&arguments.iter().map(String::as_str).collect::<Vec<_>>());
    assert!(run.code < 2, "{layers:?}: {}", run.stderr);
    let finding = |line: &str| Some((line.split(['[', ']']).nth(1)?.to_owned(), line.to_owned()));
    run.stdout.lines().filter_map(finding).collect()
}

/// Returns what is wrong about a case of `mistakes.txt`.
fn judge(case: &[&str]) -> Option<String> {
    let found = findings(&case[..1]);
    let expected: Vec<&str> = case.iter().filter_map(|line| line.strip_prefix("  ")).collect();
    let is_found = |line: &&str| {
        let (rule, parts) = line.split_once(' ').expect("a rule and a text");
        found.iter().any(|(own, text)| own == rule && parts.split(" | ").all(|part| text.contains(part)))
    };
    if found.len() != expected.len() || !expected.iter().all(is_found) {
        return Some(format!("{}\n  wanted {expected:#?}\n  found {found:#?}", case[0]));
    }
    let left = findings(&[case[0], case.last()?.strip_prefix("+ ")?]);
    (!left.is_empty()).then(|| format!("{}\n  the help leaves {left:#?}", case[0]))
}

#[test]
fn each_mistake_has_its_findings_and_its_help_leaves_none() {
    let text = std::fs::read_to_string(project("tests/check/mistakes.txt")).unwrap();
    let lines: Vec<&str> = text.lines().filter(|line| !line.is_empty() && !line.starts_with('#')).collect();
    let cases: Vec<&[&str]> = lines.chunk_by(|_, next| next.starts_with([' ', '+'])).collect();
    let wrong: Vec<String> = cases.par_iter().filter_map(|case| judge(case)).collect();
    assert!(cases.len() > 50 && wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn statements_that_ksqldb_always_refuses_are_named() {
    const SOURCES: &str = "CREATE STREAM s (id INT KEY, v INT) WITH (KAFKA_TOPIC='s', FORMAT='JSON', PARTITIONS=1); \
                           CREATE STREAM r (id INT KEY, v INT) WITH (KAFKA_TOPIC='r', FORMAT='JSON', PARTITIONS=1); \
                           CREATE TABLE t (id INT PRIMARY KEY, v INT) WITH (KAFKA_TOPIC='t', FORMAT='JSON', PARTITIONS=1);";
    [
        ("CREATE STREAM a AS SELECT id, COUNT(*) FROM s GROUP BY id", "whose result is a table"),
        ("CREATE TABLE a AS SELECT COUNT(*) FROM s", "without `GROUP BY`"),
        ("CREATE TABLE a AS SELECT * FROM s", "a table from a stream"),
        ("CREATE STREAM a AS SELECT * FROM t", "a stream from a table"),
        ("CREATE STREAM a AS SELECT * FROM s JOIN r ON s.id = r.id", "`WITHIN`"),
        ("CREATE STREAM a AS SELECT * FROM s ORDER BY v", "`ORDER BY`"),
        ("CREATE STREAM a AS SELECT * FROM s EMIT CHANGES LIMIT 5", "`LIMIT`"),
        ("CREATE STREAM a AS SELECT * FROM s WHERE v IN (SELECT v FROM t)", "inside of a query"),
        ("CREATE STREAM a (v INT) WITH (VALUE_FORMAT='JSON')", "without its topic"),
        ("CREATE STREAM a WITH (VALUE_FORMAT='CSV') AS SELECT * FROM s", "unknown format"),
        ("INSERT INTO t SELECT * FROM s", "a table from a query"),
        ("CREATE STREAM a AS SELECT * FROM s JOIN r WITHIN 1 HOUR ON s.id = r.id WHERE 'ORDER BY' <> ''", ""),
        ("CREATE STREAM a AS SELECT * FROM s LEFT JOIN t ON s.id = t.id", ""),
        ("CREATE TABLE a AS SELECT id, SUM(v) FROM s WINDOW TUMBLING (SIZE 1 HOUR) GROUP BY id HAVING SUM(v) > 1", ""),
        ("INSERT INTO r SELECT * FROM s", ""),
    ]
    .par_iter()
    .for_each(|(statement, reason)| {
        let found = findings(&[&format!("ksql: {{ queries: {{ inline: \"{SOURCES} {statement};\" }} }}")]);
        let is_right =
            found.len() == usize::from(!reason.is_empty()) && found.iter().all(|(_, text)| text.contains(reason));
        assert!(is_right, "{statement}: {found:?}");
    });
}

/// Returns the entries of a section in the state of the platform's Job.
fn state(values: &str, section: &str) -> Value {
    let objects = crate::support::platform::Objects::by(&["render", "-f", "-", "-o", "json"], values);
    let text = objects.get("ConfigMap", "cp-provisioning-state-0")["data"]["state-0.json"].as_str().unwrap();
    serde_json::from_str::<Value>(text).unwrap()[section].take()
}

#[test]
fn only_the_new_request_deletes_offsets_and_it_is_a_risk() {
    let values =
        |request: &str| format!("connectors: {{ a: {{ state: absent, offsets: {{ id: x, {request}: true }} }} }}");
    assert!(state(&values("reset"), "connectors")["a"]["offsets"].is_null());
    assert_eq!(state(&values("delete"), "connectors")["a"]["offsets"]["id"], "delete x");
    let old = "connectors: { a: { config: { connector.class: a.B }, offsets: { id: x, reset: true } } }";
    for (request, is_risk) in [("reset", false), ("delete", true)] {
        let folder = Folder::with(&[("old.yaml", old), ("new.yaml", &values(request))]);
        let said = folder.run(&["diff", "old.yaml", "new.yaml"]).stdout;
        assert_eq!(said.contains("[changed-offsets]") && said.contains("deletes the offsets"), is_risk, "{said}");
    }
}

#[test]
fn the_quotas_of_the_platform_go_to_each_server_and_to_the_jobs() {
    let users =
        state("security: { mode: strict }\nprovisioning: { platformQuotas: { requestPercentage: 900 } }", "users");
    let exempt = users.as_object().unwrap().iter().filter(|(_, user)| user["quotas"]["request_percentage"] == 900);
    let keys: Vec<&str> = exempt.filter_map(|(name, _)| name.rsplit(' ').next()).collect();
    assert_eq!(keys, ["schema-registry", "connect", "rest-proxy", "ksql", "tls.crt"]);
    let of_jobs = &users["in Secret cp-node-tls, key tls.crt"];
    assert!(
        of_jobs["acls"].is_null()
            && of_jobs["principalFrom"]["mappingRules"].as_str().unwrap().contains("/cpgen-node/")
    );
}
