//! The model answers as real servers have. `CPGEN_BLESS=1` lets the cases `real::answers::` write these recordings again.

use std::collections::BTreeMap;
use std::fs::{self, File};

use kube_verdict::pod::items;

use super::*;
use crate::support::binary::project;

#[derive(Deserialize)]
struct Scene {
    format: u32,
    layout: Layout,
    states: BTreeMap<String, Condition>,
    /// The leader of the quorum before the faults, and with ZooKeeper the controller.
    leader: String,
    controller: Option<String>,
    pods: BTreeMap<String, Answers>,
}

/// What one pod has shown. A question that nobody has asked is `None`.
#[derive(Deserialize)]
struct Answers {
    status: Value,
    enters: bool,
    reply: Option<(String, String)>,
    dial: Option<String>,
    log: Option<String>,
    topics: Option<Result<String, String>>,
}

impl Answers {
    /// Asks the model the same questions.
    fn of_model(&self, truth: &mut Truth, index: usize) -> Answers {
        let enters = truth.exec(index, &[]).is_ok();
        let server = &truth.servers[index];
        let listener = match (server.is_broker, truth.has_zookeeper) {
            (true, _) => "9091:replication",
            (false, true) => "2181:-",
            (false, false) => "9093:controller",
        };
        let healthy = truth.servers.iter().position(|other| other.condition == Healthy).unwrap();
        Answers {
            status: truth.status(server, "main"),
            enters,
            reply: self.reply.as_ref().map(|_| truth.reply(server)).map(|(code, output)| (code.to_owned(), output)),
            dial: self.dial.as_ref().map(|_| truth.knock(&truth.servers[healthy], server, listener)),
            log: self.log.as_ref().and_then(|_| truth.log(server).ok()),
            topics: self.topics.as_ref().map(|real| match real {
                Err(timeout) if !truth.has_leader() => Err(timeout.clone()),
                // Chance decides which broker the tool asks.
                Ok(text) if truth.topics(index).is_ok_and(|own| isrs(&own) == isrs(text)) => real.clone(),
                _ => truth.topics(healthy).map_err(str::to_owned),
            }),
        }
    }

    /// Returns what a decision can depend on.
    fn features(&self) -> Vec<String> {
        let is_ready = items(&self.status, "conditions").any(|one| one["type"] == "Ready" && one["status"] == "True");
        let container = &self.status["containerStatuses"][0];
        let mut features = vec![
            format!("is {}, Ready: {is_ready}, passes its probe: {}", self.status["phase"], container["ready"] == true),
            format!("runs: {}, can be entered: {}", container["state"]["running"].is_object(), self.enters),
        ];
        if let Some((code, output)) = &self.reply {
            features.push(format!("replies with {code}, refused: {}", output.contains("Connection refused")));
            features.extend(
                output
                    .lines()
                    .filter(|line| line.starts_with("Mode: ") || line.contains("not currently serving"))
                    .map(str::to_owned),
            );
            features.extend(metrics(output));
        }
        // Of a combined node, the port of its broker counts.
        let is_open = |dial: &str| {
            let result = |port| dial.lines().find_map(|line| line.strip_prefix(port));
            ["9091 ", "2181 ", "9093 "].into_iter().find_map(result).unwrap().starts_with("0 ")
        };
        features.extend(self.dial.iter().map(|dial| format!("its port works: {}", is_open(dial))));
        for words in ["recovered for __cluster_metadata", "recovered for orders", "no clean shutdown file"] {
            features.extend(self.log.iter().filter(|log| log.contains(words)).map(|_| format!("logs `{words}`")));
        }
        features
            .extend(self.topics.iter().map(|topics| format!("lists the ISRs {:?}", topics.as_deref().ok().map(isrs))));
        features
    }
}

fn metrics(replies: &str) -> Vec<String> {
    let replies = Vec::from_iter(replies.lines().filter_map(|line| line.parse::<Value>().ok()));
    let beans = || replies.iter().filter_map(|reply| reply["value"].as_object()).flatten();
    let value = |name: &str| beans().find(|(bean, _)| bean.contains(&format!("name={name},")))?.1["Value"].as_i64();
    let is_active = value("ActiveControllerCount") == Some(1);
    let features = [
        value("BrokerState").map(|state| format!("has the state {state}")),
        value("UnderReplicatedPartitions").filter(|count| *count > 0).map(|_| "reports a shortage".to_owned()),
        value("LeaderCount").filter(|count| *count > 0).map(|_| "leads partitions".to_owned()),
        is_active.then(|| format!("claims to control {:?} brokers", value("ActiveBrokerCount"))),
        value("LastAppliedRecordLagMs").map(|age| format!("has a recent record: {}", age < 30_000)),
        value("LastAppliedRecordOffset").map(|offset| format!("has applied a record: {}", offset >= 0)),
        beans().find_map(|(_, bean)| bean["current-leader"].as_i64()).map(|id| format!("names a leader: {}", id >= 0)),
    ];
    features.into_iter().flatten().collect()
}

/// Returns the ids in each ISR, without regard to order.
fn isrs(description: &str) -> Vec<Vec<&str>> {
    let lists = description.split(['\t', '\n']).filter_map(|field| field.strip_prefix("Isr: "));
    let mut isrs = Vec::from_iter(lists.map(|list| Vec::from_iter(list.split(','))));
    isrs.iter_mut().for_each(|ids| ids.sort_unstable());
    isrs.sort();
    isrs
}

fn differences(scene: &Scene, healthy: &World) -> Vec<String> {
    let mut world = healthy.clone();
    let truth = world.truth();
    let index = |pod: &String| truth.find(pod).unwrap();
    let faults = Vec::from_iter(scene.states.iter().map(|(pod, condition)| (index(pod), *condition)));
    truth.appoint(index(&scene.leader), scene.controller.as_ref().map(index));
    world.fail(&faults);
    // Chance decides which healthy pod wins an election, so these are compared as a group.
    let mut surplus: BTreeMap<String, i32> = BTreeMap::new();
    for (pod, real) in &scene.pods {
        let (index, condition) = (world.truth().find(pod).unwrap(), scene.states.get(pod));
        let subject = condition.map_or("a healthy pod".to_owned(), |condition| format!("{pod} ({condition:?})"));
        for (answers, sign) in [(real, 1), (&real.of_model(world.truth(), index), -1)] {
            answers
                .features()
                .iter()
                .for_each(|feature| *surplus.entry(format!("{subject} {feature}")).or_default() += sign);
        }
    }
    assert_eq!(world.of_kind("Pod").count(), scene.pods.len());
    surplus.retain(|_, count| *count != 0);
    surplus
        .iter()
        .map(|(feature, count)| format!("only {}, {feature}", if *count > 0 { "real" } else { "in the model" }))
        .collect()
}

#[test]
fn the_model_answers_as_real_servers_do() {
    let read = |entry: std::io::Result<fs::DirEntry>| -> (String, Scene) {
        let entry = entry.unwrap();
        let text = std::io::read_to_string(flate2::read::GzDecoder::new(File::open(entry.path()).unwrap())).unwrap();
        (entry.file_name().into_string().unwrap(), serde_json::from_str(&text).unwrap())
    };
    let scenes = BTreeMap::from_iter(fs::read_dir(project("tests/apply/failures/recorded")).unwrap().map(read));
    let mut wrong = Vec::new();
    for layout in LAYOUTS {
        let ((_, healthy), mut unrecorded) = (platform(layout, Shape::Usual), FAULTS.to_vec());
        for (file, scene) in scenes.iter().filter(|(_, scene)| scene.layout == layout) {
            assert_eq!(scene.format, 1);
            unrecorded.retain(|fault| !scene.states.values().any(|recorded| recorded == fault));
            wrong.extend(differences(scene, &healthy).iter().map(|difference| format!("{file}: {difference}")));
        }
        wrong.extend(unrecorded.iter().map(|fault| format!("{layout:?} has no recording of {fault:?}")));
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}
