//! The id that all nodes of a cluster must have.

use kube_verdict::pod::items;
use serde_json::Value;

use super::voters::VOTERS;
use crate::change::words::quoted;
use crate::judge::{At, Fault, found, images, when};
use crate::platform::Platform;
use crate::platform::process::Process;

pub fn faults<'o>(process: &Process<'o>, platform: &Platform<'o>) -> Vec<Fault<'o>> {
    let wrong = || {
        malformed_id(process)
            .or_else(|| differing(process, platform))
            .or_else(|| random_id(process))
            .or_else(|| unset_id(process))
    };
    found([when(process.is_node(), wrong)])
}

/// Newer versions take any text.
fn malformed_id<'o>(process: &Process<'o>) -> Option<Fault<'o>> {
    let id = process.cluster_id.as_deref().filter(|_| process.is_kraft())?;
    let is_old = process.version().is_some_and(|version| (version.major, version.minor) < (3, 7));
    let bare = id.strip_suffix("==").unwrap_or(id);
    let is_uuid = bare.len() == 22 && bare.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"-_".contains(&byte));
    (is_old && !is_uuid).then(|| {
        let sentence = format!("{} is not a cluster id: this version wants 16 bytes in base64", quoted(id));
        let fault = process.stops("malformed-cluster-id", "", sentence, "take what `kafka-storage random-uuid` prints");
        Fault { at: At::Variable("CLUSTER_ID".to_owned()), ..fault }
    })
}

fn differing<'o>(process: &Process<'o>, platform: &Platform<'o>) -> Option<Fault<'o>> {
    let own = process.cluster_id.as_ref()?;
    let other = platform.cluster(process).take(1000).find_map(|one| one.cluster_id.as_ref().filter(|id| *id != own))?;
    // Report it once, at the node with the greater id.
    (own > other).then(|| {
        let sentence = format!("nodes of one cluster have the cluster ids {} and {}", quoted(other), quoted(own));
        process.warns(
            "cluster-id-differs",
            At::Variable("CLUSTER_ID".to_owned()),
            sentence,
            "give all of them the same one",
        )
    })
}

/// Finds a start script with which each node draws its own cluster id.
fn random_id<'o>(process: &Process<'o>) -> Option<Fault<'o>> {
    // A script that decides or stores something may draw it only once.
    const CAREFUL: [&str; 8] = ["if ", "case ", "test ", "[ ", "||", ":-", ">", "tee "];
    let words = items(process.container, "command").chain(items(process.container, "args"));
    let script = words.filter_map(Value::as_str).collect::<Vec<_>>().join(" ");
    let is_random = script.contains("random-uuid") && !CAREFUL.iter().any(|word| script.contains(word));
    (is_random && process.is_kraft() && process.list(VOTERS).count() > 1).then(|| {
        let sentence = "each node draws a cluster id of its own with `random-uuid`, and the others refuse it";
        let fix = "draw one id now, and write it into `CLUSTER_ID` of all nodes";
        process.warns("cluster-id-differs", At::Container("command"), sentence, fix)
    })
}

/// Bitnami's image draws a cluster id for each node that gets none.
fn unset_id<'o>(process: &Process<'o>) -> Option<Fault<'o>> {
    const NAME: &str = "KAFKA_KRAFT_CLUSTER_ID";
    let has_none = [NAME, "KAFKA_CLUSTER_ID"].iter().all(|name| !process.variables.contains_key(*name));
    let is_plain = ["envFrom", "command", "args"].iter().all(|field| process.container.get(field).is_none());
    let is_wrong = images::is_bitnami(process) && has_none && is_plain && process.list(VOTERS).count() > 1;
    let sentence = format!("without `{NAME}`, each node draws a cluster id of its own, and the others refuse it");
    is_wrong.then(|| {
        process.warns("cluster-id-differs", At::Variable(NAME.to_owned()), sentence, "give all nodes the same one")
    })
}
