//! Statements of ksqlDB that may have run, and now have another text or are gone.

use std::collections::HashSet;

use kafka_verdict::dialect::cpgen::{CLUSTER_LABEL, PLATFORM_LABEL};
use kube_verdict::diff::{Object, Risk, Stake};

use super::state::Entries;

/// Returns a risk for each statement that the Job would refuse, now or when another one takes its number.
pub fn risks<'o>(new_objects: impl Iterator<Item = &'o Object>, [old, new]: [Entries; 2]) -> Vec<Risk> {
    let servers: HashSet<(String, &str)> = new_objects.filter_map(ksql_cluster).collect();
    let mut risks = Vec::new();
    for (key @ (platform, name), (old_id, before)) in &old {
        let (id, change) = match new.get(key) {
            Some((id, after)) if before["checksum"] != after["checksum"] => {
                (id, "has another text: the Job fails if it has run already")
            }
            None if servers.contains(&((*platform).to_owned(), before["server"].as_str().unwrap_or_default())) => (
                old_id,
                "is removed: if it has run, its result stays, and the Job fails on the next statement in its place",
            ),
            _ => continue,
        };
        risks.push(Risk {
            stake: Stake::Service,
            object: Clone::clone(*id),
            rule: "changed-statement",
            sentence: format!("statement {name} of ksqlDB {change}"),
            instead: "if it has run, restore its text from Git, and add a statement at the end that changes the result, such as `DROP`".to_owned(),
        });
    }
    risks
}

/// Returns the platform, as [`Entries`] names it, and the cluster of an object of ksqlDB.
fn ksql_cluster(object: &Object) -> Option<(String, &str)> {
    let label = |key: &str| object.stored["metadata"]["labels"][key].as_str();
    label("app.kubernetes.io/name").filter(|component| *component == "ksql")?;
    Some((format!("{}/{}", object.id.namespace, label(PLATFORM_LABEL)?), label(CLUSTER_LABEL)?))
}
