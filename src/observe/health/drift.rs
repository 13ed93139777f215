//! How Kafka differs from the declared entries, and what repairs that.

use std::collections::{BTreeMap, BTreeSet};

use super::{Findings, Kind, Problem, Remedy, declared};
use crate::observe::read::watcher::{Found, Inspection};
use crate::observe::{Fact, Observation, pod};

pub const TURN_ON: &str =
    "Set `provisioning.repair: true`, so that a Job corrects all drift. Or let the values declare what Kafka has.";

#[derive(Default)]
pub struct Drift {
    pub missing: Vec<Problem>,
    pub differing: Vec<Problem>,
    /// The teams whose Jobs would repair it. The empty name stands for the platform's own sections.
    pub repairing_teams: BTreeSet<String>,
}

impl Drift {
    pub(in crate::observe) fn new(
        observation: &Observation,
        inspections: &BTreeMap<String, Fact<Inspection>>,
    ) -> Drift {
        let mut findings = Findings::default();
        declared::judge(observation, inspections, &mut findings);
        let repairing = inspections.values().filter_map(Fact::known).filter(|inspection| inspection.repair);
        let found =
            repairing.flat_map(|inspection| &inspection.found).filter(|found| found.kind.starts_with("declared-"));
        Drift {
            missing: findings.problems.into_iter().filter(|problem| problem.kind == Kind::DeclaredMissing).collect(),
            differing: findings.warnings.into_iter().filter(|warning| warning.kind == Kind::DeclaredDiffers).collect(),
            repairing_teams: found.map(|found| found.team.clone().unwrap_or_default()).collect(),
        }
    }

    pub fn lines(&self) -> BTreeSet<String> {
        self.missing.iter().chain(&self.differing).map(Problem::line).collect()
    }
}

pub fn advised(observation: &Observation, inspection: &Inspection, found: &Found, problem: Problem) -> Problem {
    if !inspection.repair {
        return problem.fix(TURN_ON).remedy(observation, Remedy::Change);
    }

    let team = found.team.as_ref().map(|team| format!("-{team}")).unwrap_or_default();
    let watcher = observation.workloads().find(|workload| pod::is_watcher(workload)).map_or("", pod::name);
    let stem = watcher.rsplit_once("-watcher").map_or(watcher, |(stem, _)| stem);
    problem.remedy(observation, Remedy::Repair { schedule: format!("{stem}{team}") }).also("Or change the values.")
}
