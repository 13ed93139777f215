//! The quorum of controllers, and the Jobs that change its members and the version of the metadata.

use kube_verdict::source::Findings;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use serde_json::json;

use super::COMPONENT;
use super::step::Step;
use crate::model::component::derived::{OPERATION, operation};
use crate::model::resolved::{Context, Controllers, Files, Instance, Pool, env, of_kafka};

/// The kind of quorum. With `dynamic`, the number of controllers can change. For a running platform, `cpgen plan controllers`
/// writes the way from `static` to `dynamic`.
#[derive(Clone, Copy, Debug, PartialEq, Deserialize, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub enum Quorum {
    /// The configuration of all nodes names the controllers. Their number cannot change.
    Static,
    /// The same, and a Job tells Kafka that the quorum becomes dynamic. This cannot be undone.
    Upgrade,
    /// Controllers join by themselves, also after they lose their disk. Needs Confluent Platform 8.2.
    Dynamic,
    /// The same, and a Job waits for those that join, and removes those that have stopped.
    Changing,
}

impl Quorum {
    /// True if the members are not in the configuration.
    pub fn is_dynamic(self) -> bool {
        matches!(self, Quorum::Dynamic | Quorum::Changing)
    }
}

/// The version of Kafka's metadata.
#[derive(Clone, Copy, Debug, PartialEq, Deserialize, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub enum MetadataVersion {
    /// It stays as it is, also after an upgrade, which allows a rollback to the old version of Confluent Platform.
    Keep,
    /// A Job raises it, and the features that depend on it, to the newest that `kafka.version` knows. This cannot be undone.
    /// Needs Confluent Platform 8.0.
    Newest,
}

/// Returns the Jobs that change the quorum, or wait until it is what the values say. `pool` is the first one with controllers.
pub fn jobs(context: &Context, controllers: &Controllers, pool: &Pool, findings: &mut Findings) -> Vec<Instance> {
    let own = &context.values.kraft;
    if own.quorum != Quorum::Static {
        check(context, pool, findings);
    }
    let members = match own.quorum {
        Quorum::Static | Quorum::Dynamic => None,
        Quorum::Upgrade => Some("quorum-upgrade"),
        Quorum::Changing => Some("quorum-members"),
    };
    let version = match own.metadata_version {
        MetadataVersion::Keep => None,
        MetadataVersion::Newest => {
            check_version(context, findings);
            Some("metadata-version")
        }
    };
    let job = |stage| {
        let mut files = Files::default();
        let mut operation = operation(context, stage);
        let port =
            if pool.component == COMPONENT.name { own.format_guard.port } else { context.values.kafka.roll_gate.port };
        operation["jolokiaPort"] = json!(own.format_guard.enabled.then_some(port.0));
        files.text(OPERATION, format!("{operation}\n"));
        // The program reads `CPGEN_PLATFORM_RELEASE`. The rest is for a `quorum.sh` among the user's templates.
        files.addresses("controllers", &controllers.hosts);
        let release = context.version(&context.values.kafka.version);
        let (major, minor) = release.minor();
        let env = vec![
            env("CPGEN_FIRST_CONTROLLER", pool.ids.start),
            env("CPGEN_PLATFORM_RELEASE", format!("{major}.{minor}")),
            env("CPGEN_KAFKA_RELEASE", of_kafka(&release)),
        ];
        let script = "kraft/quorum.sh";
        Step { role: "quorum", stage, script, env, files, secrets: Default::default() }.instance(context)
    };
    members.into_iter().chain(version).map(job).collect()
}

/// Reports a version whose Kafka cannot tell which metadata version is its newest.
fn check_version(context: &Context, findings: &mut Findings) {
    let version = context.version(&context.values.kafka.version);
    if !version.has_metadata_versions() {
        let sentence = format!("cpgen cannot raise the metadata version with {}", version.0);
        let fix = "remove it, or take version 8.0 or later";
        context.error(findings, "metadata-version", &["kraft", "metadataVersion"], sentence, fix);
    }
}

/// Reports settings without which controllers cannot join a quorum.
fn check(context: &Context, pool: &Pool, findings: &mut Findings) {
    const RULE: &str = "cannot-join";
    let own = &context.values.kraft;
    let version = context.version(&pool.workload.version);
    if !version.has_joining_controllers() {
        let sentence = format!("controllers of {} cannot join a quorum by themselves", version.0);
        let fix = "remove it, or take version 8.2.1 or later";
        context.error(findings, RULE, &["kraft", "quorum"], sentence, fix);
    } else if version.loses_controller_registrations() {
        let sentence = format!("a controller of {} never repeats a registration that has timed out", version.0);
        context.warning(findings, RULE, &["kraft", "quorum"], sentence, "take version 8.2.1 or later");
    }
    if !own.format_guard.enabled {
        let sentence = "a controller with an empty disk could not tell if it belongs to a cluster";
        let fix = "remove it, or set `kraft.quorum: static`";
        context.error(findings, RULE, &["kraft", "formatGuard", "enabled"], sentence, fix);
    }
}
