//! The values of a company's Kafka, for tests and benchmarks. The same size gives the same bytes.
#![allow(dead_code, reason = "tests, proofs and benchmarks each use a part")]

use std::fmt::Write;
use std::fs;
use std::path::{Path, PathBuf};

use serde_json::{Value, json};

/// The platform is `events` in the namespace `streaming`.
#[derive(Clone, Copy)]
pub struct Company {
    pub brokers: usize,
    pub teams: usize,
    /// The entries of each team.
    pub topics: usize,
    pub users: usize,
    pub connectors: usize,
    pub schemas: usize,
}

/// A linear congruential generator, so that no version of a library changes the values.
struct Dice(u64);

impl Dice {
    fn below(&mut self, limit: usize) -> usize {
        self.0 = self.0.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        (self.0 >> 33) as usize % limit
    }

    fn pick<T: Copy>(&mut self, choices: &[T]) -> T {
        choices[self.below(choices.len())]
    }

    /// Returns one of 400 words.
    fn word(&mut self) -> String {
        let first = "ac bil car del en fa gro han in jo ki le mar no or pay re sto ti vo";
        let last = "count ling rier very try vor up dle dex int t dger ket tice der ment fund ck cket ice";
        [first, last].map(|parts| parts.split(' ').nth(self.below(20)).unwrap_or_default()).concat()
    }

    fn topic(&mut self) -> Value {
        let mut config = match self.below(5) {
            0 => json!({ "cleanup.policy": "compact", "min.compaction.lag.ms": 60_000 }),
            _ => json!({ "retention.ms": self.pick(&[1, 3, 7, 14, 30]) * 86_400_000_u64 }),
        };
        if self.below(3) == 0 {
            config["compression.type"] = self.pick(&["zstd", "lz4"]).into();
        }
        json!({ "partitions": self.pick(&[1, 1, 1, 1, 3, 3, 6, 12]), "replicas": 3, "config": config })
    }

    fn user(&mut self, name: &str, topics: &[String]) -> Value {
        let first = self.below(topics.len());
        let used = topics.iter().cycle().skip(first).step_by(7).take(2 + self.below(7));
        let acl = |topic| json!({ "topic": topic, "operations": [self.pick(&["Read", "Write"]), "Describe"] });
        let acls = Vec::from_iter(used.map(acl).chain([json!({ "groupPrefix": name, "operations": ["Read"] })]));
        json!({ "authentication": { "scramSha512": { "secret": name.replace('.', "-"), "key": "password" } }, "acls": acls })
    }

    fn connector(&mut self, team: &str, topic: &str) -> Value {
        let config = json!({
            "connector.class": "io.confluent.connect.jdbc.JdbcSinkConnector", "tasks.max": 1 + self.below(4), "topics": topic,
            "connection.url": format!("jdbc:postgresql://{team}-db.example.com/{}", self.word()), "connection.user": team,
            "insert.mode": "upsert", "pk.mode": "record_key", "pk.fields": self.word(),
        });
        json!({ "config": config, "configFromSecrets": { "connection.password": { "secret": team, "key": "password" } } })
    }

    /// Returns an Avro record of 8 to 30 fields, half of them with a description.
    fn schema(&mut self) -> Value {
        let field = |dice: &mut Dice, number| {
            let kind = dice.pick(&["string", "string", "long", "int", "boolean", "double"]);
            let mut field = json!({ "name": format!("{}_{number}", dice.word()), "type": kind });
            if dice.below(5) < 2 {
                (field["type"], field["default"]) = (json!(["null", kind]), Value::Null);
            }
            if dice.below(2) == 0 {
                field["doc"] =
                    format!("The {} of the {} at its last {}.", dice.word(), dice.word(), dice.word()).into();
            }
            field
        };
        let fields = Vec::from_iter((0..8 + self.below(23)).map(|number| field(self, number)));
        json!({ "type": "record", "name": format!("Event_{}", self.word()), "namespace": "com.example", "fields": fields })
    }
}

impl Company {
    /// Factor 1 has 12 brokers, 2,000 topics, 300 users, 30 connectors and 300 schemas in 5 teams. Brokers end at 100.
    pub fn times(factor: usize) -> Company {
        let (brokers, teams) = ((12 * factor).min(100), 5 * factor);
        Company { brokers, teams, topics: 400, users: 60, connectors: 6, schemas: 60 }
    }

    /// Writes the schemas into `folder`, and returns the values, which end with the topics of the last team.
    pub fn values(&self, folder: &Path) -> String {
        let (brokers, workers) = (self.brokers, (self.teams * self.connectors / 25).max(2));
        let mut text = format!(
            "name: events\nnamespace: streaming\nplatform: {{ version: 8.2.0 }}\nsecurity: {{ mode: strict }}\n\
             kraft: {{ replicas: 3, quorum: dynamic }}\nkafka: {{ replicas: {brokers} }}\nschemaRegistry: {{ replicas: 2 }}\n\
             connect: {{ replicas: {workers} }}\nrestProxy: {{ enabled: false }}\nksql: {{ enabled: false }}\n\
             monitoring: {{ lag: {{ enabled: true }} }}\nteams:\n"
        );
        fs::create_dir_all(folder.join("schemas")).expect("a folder");
        (0..self.teams).for_each(|number| self.team(number, folder, &mut text));
        text
    }

    fn team(&self, number: usize, folder: &Path, text: &mut String) {
        let (team, mut dice) = (format!("team{number}"), Dice(number as u64));
        let mut names = |count: usize| {
            Vec::from_iter(
                (0..count).map(|index| format!("{team}.{}-{}.{}.v{index}", dice.word(), dice.word(), dice.word())),
            )
        };
        let [topics, users, connectors, subjects] =
            [self.topics, self.users, self.connectors, self.schemas].map(&mut names);
        let _ = writeln!(text, "  {team}:\n    owns: [{team}.]");
        let mut section = |title: &str, names: &[String], entry: &mut dyn FnMut(&str) -> Value| {
            text.extend(names.first().map(|_| format!("    {title}:\n")));
            names.iter().for_each(|name| _ = writeln!(text, "      {name}: {}", entry(name)));
        };
        section("users", &users, &mut |name| dice.user(name, &topics));
        section("connectors", &connectors, &mut |_| dice.connector(&team, &topics[0]));
        section("schemas", &subjects, &mut |name| {
            let file = format!("schemas/{name}.avsc");
            fs::write(folder.join(&file), format!("{:#}\n", dice.schema())).expect("a schema");
            json!({ "file": file, "compatibility": "BACKWARD" })
        });
        section("topics", &topics, &mut |_| dice.topic());
    }

    /// Returns the topic that `changed.yaml` adds.
    pub fn new_topic(&self) -> String {
        format!("team{}.new", self.teams - 1)
    }

    /// Writes `old.yaml`, `changed.yaml` with one more topic, and `upgraded.yaml`, which also has a newer version.
    pub fn write(&self, folder: &Path) -> [PathBuf; 3] {
        let old = self.values(folder);
        let changed = format!("{old}      {}: {{ partitions: 3, replicas: 3 }}\n", self.new_topic());
        let upgraded = changed.replacen("version: 8.2.0", "version: 8.3.0", 1);
        [("old.yaml", old), ("changed.yaml", changed), ("upgraded.yaml", upgraded)].map(|(name, text)| {
            fs::write(folder.join(name), text).expect("a values file");
            folder.join(name)
        })
    }
}
