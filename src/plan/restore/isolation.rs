//! A restored platform has the ids of its original, which may still run. These checks keep it from reaching that one.

use kube_verdict::source::{Finding, Findings, excerpt};

use super::RULE;
use crate::model::component::kraft::Quorum;
use crate::model::component::operations::Backup;
use crate::plan::backup::{TIERED, tiered_storage};
use crate::plan::draft::{Draft, State};
use crate::plan::format::Risk;

const SAME_NAME: &str = "restore into a namespace of the same name, if need be in another cluster";

/// Refuses what is certain to reach the original, and returns the risks that only the user can judge. `origin` is the namespace of
/// the backup. With `are_copied`, the platform may be in another cluster.
pub(super) fn check(draft: &mut Draft, backup: &Backup, origin: &str, are_copied: bool) -> Result<Vec<Risk>, Findings> {
    let target = draft.target.clone();
    let State { values, platform, .. } = &*target;
    let namespace = platform.namespace.as_deref().unwrap_or(origin);
    let mut risks = Vec::new();
    let mut add_risk = |rule: &str, sentence: &str| {
        let object = format!("platform/{}", platform.name);
        risks.push(Risk { rule: rule.to_owned(), object, sentence: sentence.to_owned(), handled: false });
    };

    if let Some(path) = tiered_storage(&target) {
        const SHARED: &str =
            "has the topic ids and the bucket of the original, so its retention would delete the original's segments";
        if namespace != origin {
            return Err(draft.refuse(
                RULE,
                &path,
                format!("with tiered storage, a platform in another namespace {SHARED}"),
                SAME_NAME,
            ));
        } else if are_copied {
            add_risk(
                TIERED,
                &format!("the original must not run any more: with tiered storage, this platform {SHARED}"),
            );
        }
    }

    // A sole node elects itself, and then writes its own host.
    let dials_others = platform.cluster.pools.iter().map(|pool| pool.nodes.len()).sum::<usize>() > 1;
    let on_disk = backup.hosts_on_disk.as_ref().unwrap_or(&backup.voters);
    let is_own = |host: &&String| platform.cluster.controllers().any(|node| is_same_pod(host, &node.host, namespace));
    if let Some(host) = on_disk.iter().find(|host| dials_others && !is_own(host)) {
        let sentence = format!("a dynamic quorum keeps its hosts on disk, so the nodes would dial {}", excerpt(host));
        return Err(draft.refuse(RULE, &["namespace"], sentence, SAME_NAME));
    }
    let is_unmeasured = backup.hosts_on_disk.is_none() && backup.voters.is_empty();
    if is_unmeasured && dials_others && namespace != origin && platform.metadata.has_controllers() {
        if values.kraft.quorum == Quorum::Upgrade {
            let sentence = "after this upgrade the quorum keeps its hosts on disk, so the nodes would dial the original controllers";
            return Err(draft.refuse(RULE, &["kraft", "quorum"], sentence, SAME_NAME));
        }
        add_risk(
            "unknown-quorum",
            "the backup does not say whether `kraft.version` was above 0; if it was, the nodes dial the original controllers",
        );
    }

    for (id, broker) in values.kafka.brokers.iter().filter(|_| namespace != origin) {
        if broker.advertise.values().any(|address| !address.host.is_empty() || address.load_balancer_ip.is_some()) {
            let sentence =
                "if the original advertises this host too, clients and replicas of the restored platform go there";
            let subject = format!("kafka.brokers.{id}.advertise");
            draft.warnings.push(Finding::warning(
                RULE,
                subject,
                sentence,
                "give the restored brokers hosts of their own",
            ));
        }
    }
    Ok(risks)
}

/// True if a pod in `namespace` that dials `host` reaches `own`. Either name may end after the Service or after the namespace.
fn is_same_pod(host: &str, own: &str, namespace: &str) -> bool {
    let pod = |name: &'_ str| name.split('.').chain([namespace]).take(3).map(str::to_owned).collect::<Vec<_>>();
    pod(host) == pod(own)
}
