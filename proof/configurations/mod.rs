//! Kafka's `KafkaConfig` judges seeded changes of a rendered node. cpgen refuses what it refuses, and predicts no other stop.

use kafka_verdict::lint::examine;
use kube_verdict::Source;
use kube_verdict::verdict::Exceptions;
use serde_json::{Map, Value, json};

use crate::properties::jars;
use crate::real::cluster::process::run;
use crate::support::binary::{Folder, project};
use crate::support::platform::{Objects, cpgen};

trials![; long: kafka_3_9_agrees, kafka_4_3_agrees];

/// The rules that repeat checks of `KafkaConfig`.
const OF_KAFKA_CONFIG: [&str; 3] = ["number-order", "refused-value", "cleaner-buffer"];

fn kafka_3_9_agrees() {
    compare("7.9.2", "3.9.2");
}

fn kafka_4_3_agrees() {
    compare("8.3.2", "4.3.1");
}

fn values(version: &str, config: &Map<String, Value>) -> Value {
    let off = json!({ "enabled": false });
    json!({
        "platform": { "version": version, "metadata": "kraft" },
        "kafka": { "roles": ["broker", "controller"], "config": config },
        "schemaRegistry": off, "connect": off, "restProxy": off, "ksql": off,
    })
}

fn compare(version: &str, release: &'static str) {
    let objects = Objects::of(&values(version, &Map::new()));
    let base = ["server.properties", "pod.properties"].map(|file| objects.file("cp-kafka-config", file)).concat();
    let base = base.replace("{id}", "0").replace(['{', '}'], "");
    let folder = Folder::with(&[("server.properties", &base)]);
    let seed = std::env::var("CPGEN_SEED").unwrap_or_else(|_| "1".to_owned());
    let mut java = crate::java::command();
    java.arg("-cp").arg(jars(release).join("*")).arg(project("proof/configurations/Configurations.java"));
    let verdicts = run(java.args(["server.properties", &seed]).current_dir(&folder.0)).unwrap();
    let (mut wrong, mut refused) = (Vec::new(), 0);
    for (reason, changes) in verdicts.lines().filter_map(|line| line.split_once('\t')) {
        if reason.is_empty() {
            let text = format!("# broker {}\n{base}{}\n", &release[..3], changes.replace('\t', "\n"));
            let examined = examine(&[Source::new("server.properties", text)], &Exceptions::new("cpgen"));
            let found = examined[0].outcomes.iter().flat_map(|outcome| &outcome.found).map(|one| &one.finding);
            wrong.extend(
                found
                    .filter(|one| OF_KAFKA_CONFIG.contains(&one.rule))
                    .map(|one| format!("Kafka takes {changes}: {}", one.sentence)),
            );
            continue;
        }
        refused += 1;
        let config = changes
            .split('\t')
            .filter_map(|one| one.split_once('='))
            .map(|(name, value)| (name.to_owned(), json!(value)));
        if cpgen(&["render", "-f", "-"], &values(version, &config.collect()).to_string()).code == 0 {
            wrong.push(format!("cpgen passes {changes}: {reason}"));
        }
    }
    eprintln!("Kafka {release} refuses {refused} of {} configurations", verdicts.lines().count());
    assert!(wrong.is_empty() && refused > 300, "seed {seed}, {refused} refused:\n{}", wrong.join("\n"));
}
