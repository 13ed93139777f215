//! Judges an observation: the facts that `cpgen status` shows, the problems, and what is unknown.
//!
//! A platform with a problem is unhealthy. One without a problem is healthy only if nothing is unknown. Warnings change neither.

pub mod clients;
pub mod kafka;
pub mod quorum;
pub mod runner;
pub mod storage;
pub mod workloads;

use serde::Serialize;

use super::owner::{self, Owner};
use super::read::REFUSAL;
use super::{Fact, Observation, advice, cause, record};

/// In the order in which the verdict on one platform decides that on several.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "lowercase")]
pub enum Verdict {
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
    pub verdict: Verdict,
    /// False while pods are replaced or a Job runs.
    #[serde(rename = "settled")]
    pub is_settled: bool,
    #[serde(flatten)]
    pub findings: Findings,
    pub components: Vec<workloads::Component>,
    pub jobs: Fact<workloads::Jobs>,
    pub quorum: Option<Fact<quorum::Quorum>>,
    pub zookeeper: Option<Fact<quorum::Quorum>>,
    pub kafka: Option<kafka::Kafka>,
    pub disks: Vec<storage::Disk>,
    pub certificates: Vec<storage::Certificate>,
    pub connectors: Option<Fact<clients::Tally>>,
    pub queries: Option<Fact<clients::Tally>>,
    pub mirrors: Vec<clients::Mirror>,
    pub stage: Fact<Option<String>>,
    pub lock: Fact<Option<String>>,
    pub owners: Vec<Owner>,
}

#[derive(Debug, Default, Serialize)]
pub struct Findings {
    /// Causes come before their effects.
    pub problems: Vec<Problem>,
    pub warnings: Vec<Problem>,
    pub unknown: Vec<Gap>,
}

#[derive(Debug, Default, Serialize)]
pub struct Problem {
    pub kind: &'static str,
    /// The pods, connectors or other things that have this problem.
    pub subjects: Vec<String>,
    /// What is wrong with them.
    pub text: String,
    pub cause: String,
    pub fix: String,
    /// The command to run next.
    pub next: String,
}

/// Facts that are unknown for one reason.
#[derive(Debug, Serialize)]
pub struct Gap {
    pub facts: Vec<String>,
    pub reason: String,
}

impl Problem {
    fn new(kind: &'static str, subject: &str, text: impl Into<String>) -> Problem {
        Problem { kind, subjects: vec![subject.to_owned()], text: text.into(), ..Problem::default() }
    }

    fn cause(self, cause: &str) -> Problem {
        Problem { cause: cause::shortened(cause), ..self }
    }

    fn fix(self, fix: &str) -> Problem {
        Problem { fix: fix.to_owned(), ..self }
    }

    fn next(self, command: impl Into<String>) -> Problem {
        Problem { next: command.into(), ..self }
    }

    /// Points to the runbook of an alert.
    fn runbook(self, alert: &str) -> Problem {
        self.next(format!("cpgen explain {alert}"))
    }

    /// Takes kind, fix and command from the advice about its cause, if there is any.
    fn advised(self) -> Problem {
        let Some(advice) = advice::about(&self.cause) else { return self };
        let next = if advice.next.is_empty() { self.next.clone() } else { advice.next.to_owned() };
        Problem { kind: advice.kind, ..self }.fix(advice.fix).next(next)
    }

    /// Returns `SUBJECTS: TEXT`.
    pub fn headline(&self) -> String {
        format!("{}: {}", listed(&self.subjects), self.text)
    }
}

impl Health {
    /// Returns the verdict and the first problems, one a line. The text may have control characters from the cluster.
    pub fn summary(&self) -> String {
        const MOST: usize = 3;
        let Findings { problems, unknown, .. } = &self.findings;
        let mut lines = vec![format!("health: {}", self.verdict.word())];
        for problem in problems.iter().take(MOST) {
            let separator = if problem.cause.is_empty() { "" } else { ": " };
            lines.push(format!("  {}{separator}{}", problem.headline(), problem.cause));
        }
        lines.extend(unknown.first().filter(|_| problems.is_empty()).map(|gap| format!("  {}", gap.headline())));
        if problems.len() > MOST {
            lines.push(format!("  {} more: `cpgen status {} -n {}`", problems.len() - MOST, self.name, self.namespace));
        }
        lines.join("\n")
    }
}

impl Verdict {
    pub fn word(self) -> &'static str {
        match self {
            Verdict::Healthy => "healthy",
            Verdict::Unknown => "unknown",
            Verdict::Unhealthy => "not healthy",
        }
    }
}

impl Gap {
    /// True if the user lacks a right.
    pub fn is_refusal(&self) -> bool {
        self.reason.starts_with(REFUSAL)
    }

    /// Returns `FACTS: REASON`.
    pub fn headline(&self) -> String {
        format!("{}: {}", listed(&self.facts), self.reason)
    }
}

impl Findings {
    fn problem(&mut self, problem: Problem) {
        merge(&mut self.problems, problem);
    }

    fn warning(&mut self, warning: Problem) {
        merge(&mut self.warnings, warning);
    }

    fn gap(&mut self, fact: impl Into<String>, reason: &str) {
        let (fact, reason) = (fact.into(), cause::shortened(reason));
        match self.unknown.iter_mut().find(|gap| gap.reason == reason) {
            Some(gap) if gap.facts.contains(&fact) => {}
            Some(gap) => gap.facts.push(fact),
            None => self.unknown.push(Gap { facts: vec![fact], reason }),
        }
    }

    /// Returns a fact, and notes it if it is unknown.
    fn needed<T>(&mut self, name: &str, fact: Fact<T>) -> Fact<T> {
        if let Some(reason) = fact.reason() {
            self.gap(name, reason);
        }
        fact
    }
}

/// Adds a problem, or only its subject if another has the same problem for the same cause.
fn merge(list: &mut Vec<Problem>, new: Problem) {
    match list.iter_mut().find(|old| (old.kind, &old.text, &old.cause) == (new.kind, &new.text, &new.cause)) {
        Some(old) => old.subjects.extend(new.subjects),
        None => list.push(new),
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

pub fn diagnose(observation: &Observation) -> Health {
    let mut findings = Findings::default();
    for (kind, reason) in &observation.unread {
        findings.gap(format!("{}s", kind.split('.').next().unwrap_or(kind)), reason);
    }
    let zookeeper = quorum::of_zookeeper(observation, &mut findings);
    let quorum = quorum::of_controllers(observation, &mut findings);
    let disks = storage::disks(observation, &mut findings);
    let certificates = storage::certificates(observation, &mut findings);
    let components = workloads::components(observation, &mut findings);
    let kafka = kafka::of(observation, quorum.as_ref().and_then(Fact::known), &mut findings);
    let jobs = workloads::jobs(observation, &mut findings);
    let connectors = clients::connectors(observation, &mut findings);
    let queries = clients::queries(observation, &mut findings);
    let mirrors = clients::mirrors(observation, &mut findings);
    let (stage, lock) = progress(observation, &mut findings);
    runner::explain(observation, &mut findings);
    findings.problems.sort_by_key(|problem| problem.kind == workloads::WAITING);
    let verdict = match (findings.problems.is_empty(), findings.unknown.is_empty()) {
        (false, _) => Verdict::Unhealthy,
        (true, false) => Verdict::Unknown,
        (true, true) => Verdict::Healthy,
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
        disks,
        certificates,
        connectors,
        queries,
        mirrors,
        stage,
        lock,
        owners: owner::of(&observation.objects),
    }
}

/// Returns the unfinished stage and the holder of the lock.
fn progress(observation: &Observation, findings: &mut Findings) -> (Fact<Option<String>>, Fact<Option<String>>) {
    let stage = observation.record.map(|record| record.as_ref().and_then(record::stage).map(str::to_owned));
    let lock = observation.lock.map(|lease| {
        let held = lease.as_ref().filter(|lease| !record::is_expired(lease, observation.time));
        held.map(|lease| record::holder(lease).to_owned())
    });
    if let (Fact::Known(Some(stage)), Fact::Known(None)) = (&stage, &lock) {
        let stored = observation.record.known().and_then(Option::as_ref);
        let (resume, forward) = (stored.and_then(record::resume), stored.and_then(record::forward));
        let warning =
            Problem::new("unfinished-plan", stage, "this stage is unfinished, and no `cpgen apply` is working on it");
        let fix = match forward {
            Some(forward) => {
                &format!("Finish the rollback. If the older version does not start, go forward again: `{forward}`.")
            }
            None => "Run the `cpgen apply` that began the plan again, with the same values or folder.",
        };
        findings.warning(warning.fix(fix).next(resume.unwrap_or_default()));
    }
    (findings.needed("the stage", stage), findings.needed("the lock", lock))
}
