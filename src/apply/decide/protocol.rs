//! Whether brokers with ZooKeeper may get an older inter-broker protocol or message format. The running brokers decide, because
//! somebody may have raised one by hand, or beside the plan that is rolled back.
//!
//! | the brokers run with | result |
//! |---|---|
//! | no more than the manifests have | nothing |
//! | more than the version in the manifests knows | a refusal, because they have written what it cannot read |
//! | more than the manifests set | the risk `version-order` |
//! | nothing, because none runs, one does not answer or the user may not ask | a warning, or not checked without the right; `cpgen diff` has judged the live ConfigMap |

use kafka_verdict::properties::read;
use kafka_verdict::property::Version;
use serde_json::Value;

use super::checks::CheckResults;
use super::downgrade::version;
use crate::apply::look::Snapshot;
use crate::apply::look::inventory::values_of;
use crate::apply::{Error, Result};
use crate::change::accept::Objection;
use crate::change::risks::RiskName;
use crate::manifest::json::text;
use crate::manifest::{Object, ObjectRef};
use crate::model::part::version::{PlatformVersion, minor};
use crate::model::resolved::of_kafka;
use crate::observe::{BrokerProtocol, pod};
use crate::plan::{LAST_FORMAT, MESSAGE_FORMAT, PROTOCOL};

/// A StatefulSet whose brokers restart with less than their running version could have.
#[derive(Clone)]
pub struct Lowering {
    set: ObjectRef,
    version: PlatformVersion,
    /// The version of the live StatefulSet.
    live_version: Option<PlatformVersion>,
    /// Its protocol and its message format.
    levels: [Version; 2],
}

fn levels(version: &PlatformVersion, properties: &str) -> [Version; 2] {
    let entries = read(properties);
    let [protocol, format] = [PROTOCOL, MESSAGE_FORMAT].map(|name| {
        let pin = entries.iter().rfind(|entry| entry.name == name).and_then(|entry| Version::parse(&entry.value));
        pin.unwrap_or(of_kafka(version))
    });
    [protocol, format.min(LAST_FORMAT)]
}

/// Returns those of the `restarted` StatefulSets for which the brokers have to be asked.
pub fn lowerings(wanted: &[Object], restarted: &[ObjectRef], snapshot: &Snapshot) -> Vec<Lowering> {
    let has_zookeeper = |set: &&Value| set["kind"] == "StatefulSet" && pod::uses_zookeeper(&set["spec"]["template"]);
    let running = snapshot.workloads().filter(has_zookeeper).filter_map(version);
    let Some(highest) = running.map(|version| levels(&version, "")).max() else { return Vec::new() };
    let of_set = |set: &Value| {
        let live_version = snapshot.find(&ObjectRef::of(set)).and_then(version);
        let (name, version) = (format!("{}-config", pod::name(set)), version(set)?);
        let config = values_of(wanted).find(|map| map["kind"] == "ConfigMap" && pod::name(map) == name)?;
        let levels = levels(&version, text(config, "/data/server.properties"));
        let is_lower = levels.iter().zip(highest).any(|(level, highest)| *level < highest);
        is_lower.then(|| Lowering { set: ObjectRef::of(set), version, live_version, levels })
    };
    let sets = values_of(wanted).filter(has_zookeeper).filter(|set| restarted.contains(&ObjectRef::of(set)));
    sets.filter_map(of_set).collect()
}

impl Lowering {
    pub fn judge(&self, brokers: &[BrokerProtocol], findings: &mut CheckResults) -> Result<()> {
        let silent = Vec::from_iter(brokers.iter().filter_map(|broker| Some((&broker.pod, broker.properties.why()?))));
        let label = if silent.iter().all(|(_, reason)| reason.is_ruled_out()) {
            "not checked:"
        } else {
            "warning: cpgen could not read"
        };
        findings.notes.extend(match silent[..] {
            [] => brokers
                .is_empty()
                .then(|| "warning: cpgen could not read the protocol of the brokers, because none runs".to_owned()),
            [(pod, reason)] => Some(format!("{label} the protocol of {pod}, because {reason}")),
            [(pod, reason), ref others @ ..] => {
                Some(format!("{label} the protocol of {pod} and {} more, because {reason}", others.len()))
            }
        });
        for (index, property) in [PROTOCOL, MESSAGE_FORMAT].into_iter().enumerate() {
            let level = |broker: &BrokerProtocol| {
                let version = minor(&broker.version).map(|_| PlatformVersion(broker.version.clone()));
                // Admission may have replaced the tag by a digest.
                let version = version.or_else(|| self.live_version.clone());
                Some(levels(version.as_ref().unwrap_or(&self.version), broker.properties.known()?)[index])
            };
            let highest = brokers.iter().filter_map(|broker| Some((level(broker)?, &broker.pod))).max();
            let Some((running, pod)) = highest.filter(|(running, _)| *running > self.levels[index]) else { continue };
            if running > of_kafka(&self.version) {
                return Err(Error::Stopped(format!(
                    "{pod} runs with `{property}` {running}, so brokers of {} cannot read what it has written, and there is no \
                     way back; keep the newer version",
                    self.version.0
                )));
            }
            let sentence = format!(
                "brokers run with `{property}` {running}, and Kafka does not support a return to {}",
                self.levels[index]
            );
            findings.objections.push(Objection::about(RiskName::VERSION_ORDER, &self.set.to_string(), &sentence));
        }
        Ok(())
    }
}
