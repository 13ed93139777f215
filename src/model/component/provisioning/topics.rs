use std::collections::HashMap;

use indexmap::IndexMap;
use kafka_verdict::property::{Mistake, Server};
use kafka_verdict::topic::{judge_name, judge_replicas, judge_retention};
use kube_verdict::source::Findings;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use serde_json::{Map, Value, json};

use super::super::derived::refuse_state;
use super::Scope;
use crate::model::part::format::Count;
use crate::model::resolved::{Context, Kafka, check_config, check_tiered, default_min_isr, default_replicas, of_kafka};

/// A topic.
#[derive(Clone, Debug, Default, PartialEq, Deserialize, Serialize, JsonSchema)]
#[serde(default, deny_unknown_fields, rename_all = "camelCase")]
pub struct Topic {
    /// `absent` deletes the topic with all its messages.
    pub state: Presence,
    /// Number of partitions. It can grow, but never shrink. Unset: the default of the brokers for a new topic, and no
    /// change of an existing one.
    pub partitions: Option<Count>,
    /// Number of replicas of each partition. Unset: the default of the brokers for a new topic, and no change of an
    /// existing one.
    pub replicas: Option<Count>,
    /// Properties of the topic, such as `retention.ms`. All others get the default of the brokers, unless that would
    /// delete records of an existing topic: then the Job fails, and names the property to add.
    pub config: IndexMap<String, String>,
}

impl Topic {
    pub(crate) fn is_absent(&self) -> bool {
        self.state == Presence::Absent
    }
}

/// Should it exist?
#[derive(Clone, Copy, Debug, Default, PartialEq, Deserialize, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub enum Presence {
    /// It is created if it does not exist.
    #[default]
    Present,
    /// It is deleted if it exists.
    Absent,
}

const MIN_ISR: &str = "min.insync.replicas";
const RETENTION: &str = "retention.ms";

/// Reports topics that Kafka would refuse, or that nobody could write to.
pub fn check(context: &Context, scopes: &[Scope], kafka: &Kafka, findings: &mut Findings) {
    let version = context.version(&context.values.kafka.version);
    let mut names: HashMap<String, &str> = HashMap::new();
    let all = scopes.iter().flat_map(|scope| scope.topics.into_iter().flatten().map(move |topic| (scope, topic)));
    for (scope, (name, topic)) in all {
        let path = scope.path(&["topics", name]);
        let mut report = |path: &[&str], mistake: Mistake| {
            findings.push(context.placed(path, mistake.finding(path.join("."))));
        };
        if let Some(mistake) = judge_name(name) {
            report(&path, mistake);
            continue;
        }
        if name.starts_with("__") {
            refuse_state(context, "Kafka", name, findings);
            continue;
        }
        if topic.is_absent() {
            continue;
        }
        let time = topic.config.get(RETENTION).and_then(|time| time.trim().parse().ok());
        if let Some(mistake) = time.and_then(judge_retention) {
            report(&[&path[..], &["config", RETENTION]].concat(), mistake);
        }
        let own = topic.config.get(MIN_ISR).and_then(|text| text.trim().parse().ok());
        // Without a number of its own, the topic has that of the brokers, which are judged themselves.
        let replicas = topic.replicas.map(|replicas| replicas.0).or_else(|| own.and(default_replicas(context)));
        if let Some(replicas) = replicas {
            let needed = own.or_else(|| default_min_isr(context)).unwrap_or(1);
            let of_kafka = Some(of_kafka(&version));
            let wrong = judge_replicas(replicas.into(), kafka.brokers.into(), needed.into(), of_kafka);
            if let Some((property, mistake)) = wrong {
                let field = if property == "replicas" { vec!["replicas"] } else { vec!["config", property] };
                report(&[&path[..], &field].concat(), mistake);
            }
        }
        // Names of metrics have underscores in place of dots.
        if let Some(other) = names.insert(name.replace('.', "_"), name) {
            let sentence = format!("Kafka does not create `{name}` beside `{other}`: their metrics have the same name");
            context.error(findings, "topic-name", &path, sentence, "use either dots or underscores in all names");
        }
        check_config(context, Server::Topic, &version, &path, &topic.config, findings);
        check_tiered(context, &path, &topic.config, findings);
    }
}

/// Returns the topics as the program reads them.
pub fn wanted(scope: &Scope) -> Map<String, Value> {
    let one = |topic: &Topic| match topic.state {
        Presence::Absent => json!({ "absent": true }),
        Presence::Present => {
            let mut fields = Map::new();
            for (name, number) in [("partitions", topic.partitions), ("replicas", topic.replicas)] {
                fields.extend(number.map(|number| (name.to_string(), number.0.into())));
            }
            fields.insert("config".into(), json!(topic.config));
            Value::Object(fields)
        }
    };
    scope.topics.into_iter().flatten().map(|(name, topic)| (name.clone(), one(topic))).collect()
}
