//! The queries of ksqlDB: those in the file of a headless cluster, and those that clients create.

use kube_verdict::diff::{Risk, Stake};
use kube_verdict::pod::items;

use super::Pair;
use super::query_names::renamed;
use super::side::Side;
use crate::platform::process::{Process, Program};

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
