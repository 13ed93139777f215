//! Judges an observation: the facts that `cpgen status` shows, the problems, and what is unknown.
//!
//! A platform with a problem is unhealthy. One without a problem is healthy only if nothing is unknown. Warnings change neither.
//!
//! Besides pods and replicas, it asks four questions. Can a client get through (`services`, `network`, `dials`, `tls`)? Would each pod
//! come back (`comeback`)? Is Kafka as the values say (`declared`)? What do applications get (`applications`)?

pub mod applications;
pub mod clients;
mod comeback;
mod declared;
mod dials;
mod drains;
mod drift;
mod erasure;
mod findings;
pub mod kafka;
mod kind;
pub(super) mod network;
mod open_files;
mod pods;
pub mod quorum;
pub mod racks;
pub mod remedy;
pub(super) mod replicas;
mod rolls;
pub mod runner;
pub mod runs;
mod services;
pub mod storage;
mod tls;
pub mod workloads;

use std::collections::BTreeSet;

use serde::Serialize;

use super::cause::Trouble;
use super::owner::{self, Owner};
use super::source::Source;
use super::{Fact, Observation, pod, roll};
use crate::roller::Hazard;
pub use declared::WatcherState;
pub use drift::Drift;
pub use findings::{Findings, Gap, Problem};
pub use kind::{Kind, Layer};
pub use remedy::Remedy;

/// What no Role for one namespace can show.
const BEYOND: [&str; 4] = ["nodes", "PVs", "admission", "clients outside"];

/// In the order in which the verdict on one platform decides that on several.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "lowercase")]
pub enum HealthState {
    Healthy,
    Unknown,
    Unhealthy,
}

/// One platform in the JSON of `cpgen status`. What the platform lacks, such as brokers, is `None` or empty.
#[derive(Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Health {
    pub name: String,
    pub namespace: String,
    #[serde(rename = "health")]
    pub verdict: HealthState,
    /// False while pods are replaced or a Job runs.
    #[serde(rename = "settled")]
    pub is_settled: bool,
    #[serde(flatten)]
    pub findings: Findings,
    pub components: Vec<workloads::Component>,
    pub jobs: Fact<workloads::Jobs>,
    pub quorum: Option<Fact<quorum::QuorumState>>,
    pub zookeeper: Option<Fact<quorum::QuorumState>>,
    pub kafka: Option<kafka::Kafka>,
    pub clients: Option<applications::Traffic>,
    pub disks: Vec<storage::Disk>,
    /// The brokers whose disks are neither measured nor estimated.
    pub unmeasured_disks: Vec<String>,
    pub watcher: Option<WatcherState>,
    pub certificates: Vec<storage::Certificate>,
    pub connectors: Option<Fact<clients::Tally>>,
    pub queries: Option<Fact<clients::Tally>>,
    pub mirrors: Vec<clients::Mirror>,
    pub stage: Fact<Option<String>>,
    pub lock: Fact<Option<String>>,
    pub last_run: Option<runs::LastRun>,
    /// The tool for which the remedies are worded.
    pub applied_by: &'static str,
    pub owners: Vec<Owner>,
    /// The field managers of the workloads.
    pub managers: Vec<String>,
    /// The PodDisruptionBudgets that allow no eviction now.
    pub exhausted_budgets: Vec<String>,
}

impl Health {
    /// True if the user has to see the problems before `cpgen restart`. The roller judges the objects that pods need, and what is
    /// unknown. State that a topic has lost is only in the memory of the running pods.
    pub fn advises_against_restart(&self) -> bool {
        let is_harmless = |problem: &Problem| {
            problem.layer.is_outside_pods() && !matches!(problem.kind, Kind::StateMissing | Kind::StateExpires)
        };
        !self.findings.problems.iter().all(is_harmless)
    }

    /// Returns the verdict and the first problems, one a line. The text may have control characters from the cluster.
    pub fn summary(&self) -> String {
        const MOST: usize = 3;
        let Findings { problems, unknown, .. } = &self.findings;
        let mut lines = vec![format!("health: {}", self.verdict.word())];
        lines.extend(problems.iter().take(MOST).map(|problem| format!("  {}", problem.line())));
        if problems.is_empty() {
            lines.extend(unknown.first().map(|gap| format!("  {}", gap.headline())));
        }
        if problems.len() > MOST {
            lines.push(format!("  {} more: `cpgen status {} -n {}`", problems.len() - MOST, self.name, self.namespace));
        }
        lines.join("\n")
    }
}

impl HealthState {
    pub fn word(self) -> &'static str {
        match self {
            HealthState::Healthy => "healthy",
            HealthState::Unknown => "unknown",
            HealthState::Unhealthy => "not healthy",
        }
    }
}

/// Returns the first names of a list, and the number of the others.
pub fn listed(names: &[String]) -> String {
    const MOST: usize = 3;
    match names.len() {
        0..=MOST => names.join(", "),
        count => format!("{} and {} more", names[..MOST - 1].join(", "), count + 1 - MOST),
    }
}

/// Returns [`Findings::endangered`] without a whole diagnosis.
pub(super) fn endangered(observation: &Observation) -> Vec<(String, Hazard)> {
    let mut findings = Findings::default();
    if let Some(around) = &observation.surroundings {
        comeback::quotas(observation, around, &mut findings);
        tls::judge(observation, around, &mut findings);
    }
    findings.endangered
}

pub fn diagnose(observation: &Observation) -> Health {
    let mut findings = Findings::default();
    for (kind, reason) in &observation.unread {
        findings.gap(format!("{}s", kind.split('.').next().unwrap_or(kind)), reason);
    }
    let [objects, metrics, files] = ["the API server", "the metrics of the pods", "the files in the pods"]
        .map(|name| move || Source::current(name));
    findings.seen_in(metrics());
    let platform = &roll::platform(observation);
    let zookeeper = quorum::of_zookeeper(observation, platform, findings.of(Layer::Quorum));
    let quorum = quorum::of_controllers(observation, platform, findings.of(Layer::Quorum));
    open_files::judge(observation, findings.of(Layer::Nodes).seen_in(files()));
    let disks = storage::disks(observation, &mut findings);
    let certificates = storage::certificates(observation, findings.seen_in(files()));
    pods::judge(observation, findings.seen_in(objects()));
    let components = workloads::components(observation, &mut findings);
    findings.seen_in(metrics());
    let kafka = kafka::of(observation, platform, findings.of(Layer::Partitions));
    let jobs = workloads::jobs(observation, findings.of(Layer::Clients).seen_in(objects()));
    let connectors = clients::connectors(observation, findings.seen_in(metrics()));
    let queries = clients::queries(observation, &mut findings);
    let mirrors = clients::mirrors(observation, &mut findings);
    let (stage, lock) = runs::progress(observation, findings.seen_in(objects()));
    rolls::held(observation, &mut findings);
    runner::explain(observation, &mut findings);
    runner::waiting_sync(observation, &mut findings);
    let has_running_job = jobs.known().is_none_or(|jobs| !jobs.running.is_empty());
    if let Some(around) = &observation.surroundings {
        comeback::judge(observation, around, findings.of(Layer::Objects));
        services::judge(observation, around, &mut findings);
        network::judge(observation, around, &mut findings);
        dials::judge(observation, around, findings.seen_in(Source::current(dials::SOURCE)));
        tls::judge(observation, around, findings.of(Layer::Nodes).seen_in(files()));
        drains::judge(observation, platform, findings.of(Layer::Partitions).seen_in(objects()));
        racks::judge(observation, around, findings.of(Layer::Partitions).seen_in(objects()));
        racks::shared(observation, around, platform, &mut findings);
        declared::judge(observation, &around.inspections, findings.of(Layer::Content));
        findings.seen_in(declared::source_of_settings(observation));
        kafka.iter().for_each(|kafka| declared::throttles(observation, kafka, has_running_job, &mut findings));
    }
    let traffic = applications::judge(observation, findings.of(Layer::Applications).seen_in(metrics()));
    if !is_changing(observation) {
        findings.of(Layer::Waiting).seen_in(Source::current("this look")).fail_pending(observation);
    }
    BEYOND.iter().for_each(|check| findings.skip(check, "they are outside the namespace"));
    findings.problems.sort_by_key(|problem| (problem.layer, problem.is_unexplained));
    findings.warnings.sort_by_key(|warning| warning.layer);
    let managers = BTreeSet::from_iter(observation.workloads().flat_map(owner::managers));
    let verdict = match (findings.problems.is_empty(), findings.unknown.is_empty()) {
        (false, _) => HealthState::Unhealthy,
        (true, false) => HealthState::Unknown,
        (true, true) => HealthState::Healthy,
    };
    Health {
        name: observation.platform.clone(),
        namespace: observation.namespace.clone(),
        verdict,
        is_settled: components.iter().all(|component| component.rollout.is_none())
            && jobs.known().is_none_or(|jobs| jobs.running.is_empty()),
        findings,
        components,
        jobs,
        quorum,
        zookeeper,
        kafka,
        unmeasured_disks: storage::unmeasured(observation, &disks),
        watcher: observation.surroundings.as_ref().and_then(|around| WatcherState::new(&around.inspections)),
        disks,
        certificates,
        connectors,
        queries,
        mirrors,
        stage,
        lock,
        clients: traffic,
        last_run: runs::LastRun::of(observation),
        applied_by: remedy::Applier::of(observation).word(),
        owners: owner::of(&observation.objects),
        managers: managers.into_iter().map(str::to_owned).collect(),
        exhausted_budgets: comeback::exhausted_budgets(observation),
    }
}

/// True while a pod that the checks depend on starts or stops, and shortly afterwards.
fn is_changing(observation: &Observation) -> bool {
    let is_needed = |pod: &&serde_json::Value| roll::is_node(pod) || pod::is_watcher(pod);
    let starts =
        |pod| !pod::is_ready(pod) && matches!(observation.cause(pod).trouble, Trouble::Starts | Trouble::Waits);
    observation.lock_holder().is_some()
        || observation.servers().filter(is_needed).any(|pod| observation.has_just_changed(pod) || starts(pod))
}
