//! The queries of ksqlDB: those in the file of a headless cluster, and those that clients create.
//!
//! A query finds its position in Kafka and its state by its name, which ends with a number: `CSAS_ORDERS_3`. Headless
//! ksqlDB counts the queries in its file from 0.

use std::collections::BTreeMap;

use kube_verdict::diff::{Risk, Stake};
use kube_verdict::pod::items;

use super::Pair;
use super::side::Side;
use super::words::quoted;
use crate::platform::process::{Process, Program};
use crate::sql;

const FILE: &str = "ksql.queries.file";
const RULE: &str = "ksql-queries";

pub fn risks(pair: &Pair) -> Vec<Risk> {
    let Pair { old, new, before, after } = pair;
    if old.program != Program::Ksql || old.replicas == 0 {
        return Vec::new();
    }
    let risk = match (old.get(FILE), new.get(FILE)) {
        (None, Some(_)) => Some((
            "ksqlDB runs only the queries in its file from now on, and those that clients have created stop".to_owned(),
            "run the file in a second ksqlDB with a service id of its own, and stop this one when nobody needs its queries",
        )),
        (Some(_), None) => Some((
            "ksqlDB waits for clients that create queries, and those in the file stop".to_owned(),
            "start a second ksqlDB with a service id of its own, create the queries there, and then stop this one",
        )),
        (Some(_), Some(_)) => renamed(text(old, before), text(new, after)).map(|sentence| {
            (
                sentence,
                "keep the order of the queries: add new ones at the end of the file, and remove only the last ones",
            )
        }),
        (None, None) => None,
    };
    risk.map(|(sentence, instead)| new.risk(Stake::Service, RULE, sentence, instead)).into_iter().collect()
}

/// Returns the file of queries that a pod mounts from a ConfigMap. Empty if the side does not contain it.
fn text<'o>(process: &Process<'o>, side: &Side<'o>) -> &'o str {
    let name = process.get(FILE).and_then(|path| path.rsplit('/').next()).unwrap_or_default();
    let maps = items(process.pod, "volumes").filter_map(|volume| volume.pointer("/configMap/name")?.as_str());
    let mut files = maps.flat_map(|map| side.maps.entries(process.namespace(), map));
    files.find(|(key, _)| *key == name).map_or("", |(_, text)| text)
}

/// Returns what happens to queries that get another name, if there are any.
fn renamed(old: &str, new: &str) -> Option<String> {
    let after = names(new);
    let moved: Vec<(String, &String)> = names(old)
        .into_iter()
        .filter_map(|(query, name)| Some((name, after.get(&query)?)))
        .filter(|(before, after)| before != *after)
        .collect();
    let (before, after) = moved.first()?;
    let others = match moved.len() {
        1 => String::new(),
        count => format!(", and so do {} others", count - 1),
    };
    Some(format!(
        "query {} gets another name, {}{others}: it forgets its position and its state, and starts where \
         `auto.offset.reset` says",
        quoted(before),
        quoted(after)
    ))
}

/// Returns the names that ksqlDB gives to the queries in a file, each under what identifies its query in another file.
fn names(text: &str) -> BTreeMap<String, String> {
    let mut names = BTreeMap::new();
    let mut number = 0;
    for statement in sql::split(text).statements {
        let tokens = sql::tokens(&statement);
        let words: Vec<&str> = tokens.iter().map(String::as_str).collect();
        let selects = words.contains(&"SELECT");
        let creates = words.iter().position(|word| ["STREAM", "TABLE"].contains(word)).filter(|_| words[0] == "CREATE");
        let (query, start) = match creates {
            Some(at) if selects || words[..at].contains(&"SOURCE") => {
                let name = words[at + 1..].iter().find(|word| !["IF", "NOT", "EXISTS"].contains(word));
                let name = name.map_or("", |name| name.trim_matches('`')).to_uppercase();
                let kind = match words[at] {
                    _ if !selects => "CST",
                    "STREAM" => "CSAS",
                    _ => "CTAS",
                };
                (format!("{kind}_{name}"), format!("{kind}_{name}"))
            }
            // With a name of its own, it is not counted.
            None if words.starts_with(&["INSERT", "INTO"]) && selects && !has_id(&words) => {
                (words.join(" "), "INSERTQUERY".to_owned())
            }
            _ => continue,
        };
        names.insert(query, format!("{start}_{number}"));
        number += 1;
    }
    names
}

/// True if the `WITH` of an `INSERT INTO` names the query.
fn has_id(words: &[&str]) -> bool {
    let mut before = words.iter().skip(3).take_while(|word| **word != "SELECT");
    before.any(|word| word.trim_matches(['\'', '"', '`']).eq_ignore_ascii_case("QUERY_ID"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn queries_are_counted_as_ksqldb_counts_them() {
        let text = "SET 'a'=';'; -- a; comment\nCREATE STREAM raw (a INT) WITH (kafka_topic='x;y');\n\
                    create stream if not exists first as select * from raw; /* ; */\n\
                    CREATE OR REPLACE TABLE Second WITH (partitions=1) AS\n SELECT a, COUNT(*) FROM raw GROUP BY a;\n\
                    INSERT INTO first SELECT * FROM raw;\nINSERT INTO first (a) VALUES (1);\n\
                    INSERT INTO first WITH (QUERY_ID='own') SELECT * FROM raw;\nCREATE SOURCE TABLE `last` (a INT PRIMARY KEY);";
        let mut found: Vec<String> = names(text).into_values().collect();
        found.sort_by_key(|name| name.rsplit('_').next().map(str::to_owned));
        assert_eq!(found, ["CSAS_FIRST_0", "CTAS_SECOND_1", "INSERTQUERY_2", "CST_LAST_3"]);
        let shorter = text.replace("create stream if", "drop stream if");
        assert!(renamed(text, &shorter).is_some_and(|sentence| sentence.contains("`CST_LAST_2`, and so do 2 others")));
        assert_eq!(renamed(text, &format!("{text} CREATE STREAM new AS SELECT * FROM raw;")), None);
        for text in ["'", "`", "/*", "--", "é';é", "CREATE", "CREATE STREAM", "CREATE SOURCE TABLE", "-", "/"] {
            names(text);
        }
    }
}
