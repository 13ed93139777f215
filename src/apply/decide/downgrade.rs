//! Whether KRaft nodes may get an older version. The live metadata version decides, whichever command goes back.
//!
//! | the nodes say | result |
//! |---|---|
//! | a level that the older version knows | no risk, unless cpgen's Job may still raise it |
//! | a newer level | a refusal, because the nodes would not start |
//! | nothing, because none answers | the risk `version-order`, so that a crashed upgrade can be rolled back |
//! | nothing, because the user may not ask | not checked if the plan of the upgrade has this rollback, and else that risk |

use serde_json::Value;

use super::checks::CheckResults;
use super::route::{Route, StageRun};
use crate::apply::look::Snapshot;
use crate::apply::look::inventory::{label, values_of};
use crate::apply::{Error, Result};
use crate::change::accept::Objection;
use crate::change::risks::RiskName;
use crate::cluster::ObjectRef;
use crate::manifest::Object;
use crate::model::part::version::{PlatformVersion, metadata_line};
use crate::model::resolved::{STAGE_LABEL, of_kafka};
use crate::observe::live::Workload;
use crate::observe::{MetadataLevel, pod};

const VERSION: &str = "app.kubernetes.io/version";
const IN_GIT: &str = "restore the newer version in Git";

/// A StatefulSet of nodes that gets an older line of Kafka.
#[derive(Clone)]
pub struct Downgrade {
    version: PlatformVersion,
    /// What the user accepts if the metadata version is unknown.
    objection: Option<Objection>,
    /// True if the plan of the upgrade has this rollback.
    is_planned: bool,
    /// True if the cluster has the Job that raises the metadata version beyond `version`.
    has_raising_job: bool,
    /// What the user can do after a refusal.
    way_out: String,
}

pub(super) fn version(object: &Value) -> Option<PlatformVersion> {
    label(object, VERSION).map(|text| PlatformVersion(text.to_owned()))
}

/// True if both are the same StatefulSet of KRaft nodes, and `new` has an older line than `old`.
fn is_older(new: &Value, old: &Value) -> bool {
    let is_kraft = |set: &Value| {
        set["kind"] == "StatefulSet" && pod::is_kafka_node(set) && !pod::uses_zookeeper(&set["spec"]["template"])
    };
    let is_lower = || version(new).zip(version(old)).is_some_and(|(new, old)| new.minor() < old.minor());
    is_kraft(new) && is_kraft(old) && pod::name(new) == pod::name(old) && is_lower()
}

/// Iterates over the StatefulSets in `wanted` that are older than their namesakes in `current`.
pub fn older<'w, 'c>(
    wanted: &'w [Object],
    current: impl Iterator<Item = &'c Value>,
) -> impl Iterator<Item = &'w Value> {
    let sets: Vec<&Value> = current.filter(|object| object["kind"] == "StatefulSet").collect();
    values_of(wanted).filter(move |new| sets.iter().any(|old| is_older(new, old)))
}

/// True for the risk `version-order` of such a StatefulSet, which is `KIND/NAME`.
pub fn is_decided_by_kafka(risk: &RiskName, object: &str, wanted: &[Object], snapshot: &Snapshot) -> bool {
    *risk == RiskName::VERSION_ORDER
        && older(wanted, snapshot.workloads()).any(|set| ObjectRef::of(set).to_string() == object)
}

/// Returns the downgrades of the live nodes in any of these stages. `way_forward` is the command that keeps the newer version.
pub fn in_stages<'s>(
    stages: impl Iterator<Item = &'s StageRun> + Clone,
    snapshot: &Snapshot,
    way_forward: &str,
    is_runner: bool,
) -> Vec<Downgrade> {
    let way_out = match way_forward {
        _ if is_runner => IN_GIT.to_owned(),
        "" => "keep the newer version in the values".to_owned(),
        command => format!("`{command}` keeps the newer version"),
    };
    let of_set = |set: &Value| {
        let name = ObjectRef::of(set).to_string();
        let mut risks = stages.clone().flat_map(|stage| &stage.edge.risks);
        let risk = risks.find(|risk| RiskName::VERSION_ORDER == *risk.rule && risk.object == name);
        let downgrade = Downgrade::new(set, risk.map(|risk| risk.sentence.as_str()), snapshot, &way_out)?;
        Some(Downgrade { is_planned: risk.is_some_and(|risk| risk.handled), ..downgrade })
    };
    let mut sets: Vec<&Value> = stages.clone().flat_map(|stage| older(stage.wanted(), snapshot.workloads())).collect();
    sets.sort_by_key(|set| pod::name(set));
    let mut all: Vec<Downgrade> = sets.into_iter().filter_map(of_set).collect();
    // Like `cpgen diff`, it names the risk once, at the first StatefulSet.
    all.iter_mut().skip(1).for_each(|downgrade| downgrade.objection = None);
    all
}

/// Returns a StatefulSet without a majority that only a later stage of `route` gives its older version.
pub fn awaited_in_vain(route: &Route, snapshot: &Snapshot) -> Option<ObjectRef> {
    let older_in = |stage: &StageRun| Vec::from_iter(older(stage.wanted(), snapshot.workloads()).map(ObjectRef::of));
    let (first, last) = (older_in(route.stages().next()?), older_in(route.stages().next_back()?));
    let is_down = |set: &Value| Workload(set).ready_replicas() * 2 <= Workload(set).wanted_replicas();
    let has_pods = |set: &&Value| set["spec"]["replicas"] != 0;
    last.into_iter().find(|name| !first.contains(name) && snapshot.find(name).filter(has_pods).is_some_and(is_down))
}

/// Returns the downgrades in a sync of `wanted`. The values have accepted their risk, so only a refusal can come of them.
pub fn in_gitops_sync(wanted: &[Object], snapshot: &Snapshot) -> Vec<Downgrade> {
    let of_set = |set| Some(Downgrade { objection: None, ..Downgrade::new(set, None, snapshot, IN_GIT)? });
    older(wanted, snapshot.workloads()).filter_map(of_set).collect()
}

impl Downgrade {
    /// `sentence` is what `cpgen diff` says about this StatefulSet, so that its key is the same here.
    fn new(set: &Value, sentence: Option<&str>, snapshot: &Snapshot, way_out: &str) -> Option<Downgrade> {
        let older = version(set)?;
        let raises = |object: &Value| {
            label(object, STAGE_LABEL) == Some("metadata-version")
                && version(object).is_some_and(|found| found.minor() > older.minor())
        };
        let sentence = sentence.unwrap_or("its older version may be unable to read the metadata");
        Some(Downgrade {
            objection: Some(Objection::about(RiskName::VERSION_ORDER, &ObjectRef::of(set).to_string(), sentence)),
            is_planned: false,
            has_raising_job: snapshot.objects.iter().any(raises),
            way_out: way_out.to_owned(),
            version: older,
        })
    }

    pub fn judge(&self, level: &MetadataLevel, findings: &mut CheckResults) -> Result<()> {
        let reason = match level {
            MetadataLevel::Known(level) => match metadata_line(*level) {
                Some(line) if line.minor() > self.version.minor() => {
                    return Err(Error::Stopped(format!(
                        "the metadata version is that of Kafka {}, so nodes of {} would not start, and there is no way back; {}",
                        of_kafka(&line),
                        self.version.0,
                        self.way_out
                    )));
                }
                Some(_) if self.has_raising_job => "the Job that raises it has been started".to_owned(),
                Some(line) => {
                    let (kafka, version) = (of_kafka(&line), &self.version.0);
                    findings
                        .notes
                        .push(format!("the metadata version is that of Kafka {kafka}, which {version} can read"));
                    return Ok(());
                }
                None => {
                    return self
                        .judge(&MetadataLevel::Unreadable(format!("cpgen does not know its level {level}")), findings);
                }
            },
            MetadataLevel::Unreadable(reason) if self.is_planned && !self.has_raising_job => {
                findings.notes.push(format!("not checked: the metadata version, because {reason}"));
                return Ok(());
            }
            MetadataLevel::Unreadable(reason) | MetadataLevel::Unanswered(reason) => reason.clone(),
        };
        let advice =
            format!("the metadata version is unknown, because {reason}; accept this only if nobody has raised it");
        findings.objections.extend(self.objection.clone().map(|objection| objection.with_advice(advice)));
        Ok(())
    }
}
