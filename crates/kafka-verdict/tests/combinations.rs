//! The tables in `data/combinations/`. `combinations.txt` has a case for each row.

use kafka_verdict::lint::examine;
use kafka_verdict::property::{Server, Version, find};
use kube_verdict::Source;
use kube_verdict::verdict::Exceptions;
use serde_json::{Map, Value, json};

/// Returns the name and the text of a file. `head` is a file name, or `topic`.
fn file<'h>(head: &'h str, properties: &Map<String, Value>) -> (&'h str, String) {
    let resource = |kind: &str, spec: Value| {
        let metadata = json!({ "name": "shop", "labels": { "strimzi.io/cluster": "shop" } });
        json!({ "apiVersion": "kafka.strimzi.io/v1", "kind": kind, "metadata": metadata, "spec": spec })
    };
    if head == "topic" {
        let (of_brokers, own): (Map<_, _>, Map<_, _>) =
            properties.clone().into_iter().partition(|(name, _)| name.starts_with("replica."));
        let cluster = resource("Kafka", json!({ "kafka": { "replicas": 3, "config": of_brokers } }));
        return ("topic.yaml", format!("{cluster}\n---\n{}", resource("KafkaTopic", json!({ "config": own }))));
    }
    (head, properties.iter().map(|(name, value)| format!("{name}={}\n", value.as_str().unwrap())).collect())
}

/// `-name` removes a property.
fn change(properties: &mut Map<String, Value>, words: &str) {
    for word in words.split_whitespace() {
        match word.split_once('=') {
            Some((name, value)) => properties.insert(name.to_owned(), value.replace('␣', " ").into()),
            None => properties.remove(&word[1..]),
        };
    }
}

#[test]
fn each_case_has_its_finding() {
    let (mut head, mut base, mut wrong) = ("", Map::new(), Vec::new());
    for line in include_str!("combinations.txt").lines().filter(|line| !line.is_empty() && !line.starts_with('#')) {
        let (start, words) = line.split_once(": ").unwrap();
        let mut properties = base.clone();
        let expected = match start.strip_prefix("= ") {
            Some(name) => {
                (head, properties) = (name, Map::new());
                change(&mut properties, words);
                base = properties.clone();
                "right"
            }
            None => {
                change(&mut properties, words);
                start
            }
        };
        let (name, text) = file(head, &properties);
        let examined = examine(&[Source::new(name, text)], &Exceptions::new("cpgen"));
        let found = examined[0].outcomes.iter().flat_map(|outcome| &outcome.found);
        let found: Vec<String> = found.map(|one| format!("{} {}", one.finding.rule, one.finding.sentence)).collect();
        if if expected == "right" { !found.is_empty() } else { !found.iter().any(|one| one.contains(expected)) } {
            wrong.push(format!("{line}\n    {found:?}"));
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn rows_have_their_cells() {
    let entries = std::fs::read_dir(concat!(env!("CARGO_MANIFEST_DIR"), "/data/combinations")).unwrap();
    for table in entries.map(|entry| entry.unwrap().path()).filter(|path| !path.ends_with("README.md")) {
        for row in std::fs::read_to_string(table).unwrap().lines().filter(|row| !row.starts_with('[')) {
            let cells: Vec<&str> = row.split('\t').collect();
            let is_whole = match cells[0] {
                "needs" => (3..=4).contains(&cells.len()),
                "voids" | "takes" => cells.len() == 3,
                "clash" | "order" | "below" | "harms" => cells.len() == 4,
                _ => false,
            };
            assert!(is_whole, "{row}");
        }
    }
}

#[test]
fn defaults_in_rows_are_those_of_kafka() {
    let servers = include_str!("../data/combinations/servers.tsv");
    let (of_brokers, _) = servers.split_once("[ZooKeeper]").unwrap();
    for (server, rows) in
        [(Server::Broker, of_brokers), (Server::Topic, include_str!("../data/combinations/topics.tsv"))]
    {
        let conditions = rows.split(['\n', '\t', ' ', ',', '!']);
        for (name, rest) in conditions.filter_map(|condition| condition.split_once('(')) {
            let known = find(server, Version::NEWEST, name).and_then(|property| property.default);
            assert!(known.is_none_or(|known| rest.starts_with(&format!("{known})"))), "{name}: {known:?}");
        }
    }
}
