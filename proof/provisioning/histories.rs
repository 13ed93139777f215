//! Seeded histories on a real broker: applies, reverts, renames, foreign topics, kills and overlapping runs. `HistoryTest` in
//! `java/` runs thousands of them in memory.

use std::collections::{BTreeMap, HashSet};

use serde_json::{Value, json};

use super::platform::Platform;
use super::pod::Manifests;
use crate::differential::random::Random;
use crate::real::build::Line;

/// A team, and the `retention.ms` of its topics.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
struct Wish {
    team: String,
    topics: BTreeMap<String, Option<&'static str>>,
}

pub fn random_histories_end_in_the_last_values() {
    let platform = Platform::start(Line::V7, 1);
    (0..20).for_each(|seed| run(&platform, seed));
}

fn run(platform: &Platform, seed: u64) {
    let mut random = Random::new(seed);
    let prefix = format!("h{seed}.");
    let mut history = vec![Wish { team: "shop".to_owned(), ..Wish::default() }];
    let mut expected = BTreeMap::new();
    let (mut jobs, mut pods) = (HashSet::new(), Vec::new());
    let mut cluster = Manifests::of(platform, &json!({}));
    for step in 0..8 {
        let wish = next(&history, &prefix, &mut random);
        cluster.apply(&values(&wish, &prefix));
        if step % 4 == 0 {
            platform.must("kafka-topics", &format!("--create --topic {prefix}foreign{step} --config retention.ms=-1"));
            expected.insert(format!("{prefix}foreign{step}"), Some("-1"));
        }
        // Kubernetes runs no Job twice.
        if jobs.insert(wish.clone()) {
            let pod = cluster.job(&wish.team);
            match random.below(4) {
                // Its image is still being pulled.
                0 => pods.push(pod),
                1 => pods.push(pod.start()),
                // It is killed while it has the lock.
                2 => pod.start().says(&["not listed"]),
                _ => drop(pod.ends(0, &[])),
            }
        }
        history.push(wish);
    }
    let _watcher = cluster.watcher().ready();
    for pod in pods {
        pod.start().says(&["topics: ", "The record has later values"]);
    }
    expected.extend(history[history.len() - 1].topics.clone());
    let described = platform.must("kafka-topics", &format!("--describe --topic h{seed}[.].*"));
    let topics = described.lines().filter_map(|line| {
        let name = line.strip_prefix("Topic: ")?.split('\t').next()?;
        Some((name.to_owned(), line.split_once("retention.ms=").map(|(_, time)| time.trim())))
    });
    assert_eq!(topics.collect::<BTreeMap<_, _>>(), expected, "seed {seed}: {history:#?}");
}

fn next(history: &[Wish], prefix: &str, random: &mut Random) -> Wish {
    let mut wish = history[history.len() - 1].clone();
    let name = format!("{prefix}{}", random.below(3));
    match random.below(7) {
        0 => wish = history[random.below(history.len())].clone(),
        1 => wish.team = format!("team{}", history.len()),
        2 => drop(wish.topics.pop_first()),
        _ => drop(wish.topics.insert(name, [None, Some("-1"), Some("3600000")][random.below(3)])),
    }
    wish
}

fn values(wish: &Wish, prefix: &str) -> Value {
    let topic = |time: &Option<&str>| time.map_or(json!({}), |time| json!({ "config": { "retention.ms": time } }));
    let topics: Value = wish.topics.iter().map(|(name, time)| (name.clone(), topic(time))).collect();
    json!({ "teams": { &wish.team: { "owns": [prefix], "topics": topics } } })
}
