//! How full the disks are, and when the certificates expire.

use std::collections::BTreeMap;

use kube_verdict::source::counted;
use kube_verdict::text::Quantity;
use serde::Serialize;
use serde_json::Value;

use super::kafka::{LOG_SIZE, OFFLINE_DISKS};
use super::{Findings, Kind, Problem, Remedy, erasure};
use crate::observe::limits::{CERTIFICATE_DAYS, DISK_FILLING_PERCENT, DISK_FULL_PERCENT};
use crate::observe::live::Pvc;
use crate::observe::log::failure;
use crate::observe::resize::Obstacle;
use crate::observe::source::Source;
use crate::observe::{Fact, Observation, Reason, advice, cause, pod};

const DAY: i64 = 86_400;

#[derive(Debug, Serialize)]
pub struct Disk {
    pub pod: String,
    /// The names of the volumes. An estimate covers all of a pod.
    pub volumes: Vec<String>,
    pub used: u64,
    pub size: u64,
    /// False if `used` is only what Kafka's logs take, and `size` what the PVCs say.
    #[serde(rename = "measured")]
    pub is_measured: bool,
}

impl Disk {
    pub fn percent(&self) -> u64 {
        (self.used as f64 * 100.0 / self.size.max(1) as f64) as u64
    }
}

#[derive(Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Certificate {
    /// `SECRET/KEY`.
    pub name: String,
    /// Seconds since 1970.
    pub not_after: i64,
    pub days_left: i64,
}

fn estimate(observation: &Observation, pod: &Value) -> Option<Disk> {
    let size = |disk: &pod::Disk| {
        let claim = observation.claims.iter().find(|claim| Some(pod::name(claim)) == disk.claim)?;
        u64::try_from(Quantity::parse(Pvc(claim).capacity())?.value()).ok()
    };
    let disks = pod::disks(pod);
    Some(Disk {
        pod: pod::name(pod).to_owned(),
        volumes: disks.iter().map(|disk| disk.name.to_owned()).collect(),
        used: observation.reading(pod)?.count(LOG_SIZE)?,
        size: disks.iter().try_fold(0, |sum: u64, disk| sum.checked_add(size(disk)?)).filter(|size| *size > 0)?,
        is_measured: false,
    })
}

/// True if a pod should measure its disks. Its partitions may be all on one of them, and other files take space too.
pub fn may_be_full(observation: &Observation, pod: &Value) -> bool {
    let is_large = estimate(observation, pod).is_some_and(|disk| disk.percent() >= DISK_FILLING_PERCENT - 10);
    !pod::disks(pod).is_empty() && (has_failed_disk(observation, pod) || is_large || !pod::is_ready(pod))
}

pub fn disks(observation: &Observation, findings: &mut Findings) -> Vec<Disk> {
    let mut disks = Vec::new();
    for pod in observation.servers() {
        let name = pod::name(pod);
        let interior = observation.interiors.get(name);
        let measured = interior.and_then(Fact::known).map(|interior| &interior.disks);
        let lacks_disk = measured.map_or(0, BTreeMap::len) < pod::disks(pod).len();
        if pod::is_ready(pod)
            && lacks_disk
            && let Some(interior) = interior
        {
            findings.gap("disk use", interior.why().unwrap_or(&Reason::Failed(format!("`df` has failed in {name}"))));
        }
        match measured {
            Some(measured) => disks.extend(measured.iter().map(|(volume, (used, available))| Disk {
                pod: name.to_owned(),
                volumes: vec![volume.clone()],
                used: *used,
                size: used.saturating_add(*available),
                is_measured: true,
            })),
            None => disks.extend(estimate(observation, pod)),
        }
    }
    for disk in disks.iter().filter(|disk| disk.percent() >= DISK_FILLING_PERCENT) {
        let text = format!("disk {} is {} % full", disk.volumes.join("+"), disk.percent());
        let finding = Problem::new(Kind::DiskFull, &disk.pod, text)
            .fix(advice::GROW_DISK)
            .remedy(observation, Remedy::StagedChange)
            .runbook("KafkaDiskNearlyFull");
        findings.add(disk.percent() >= DISK_FULL_PERCENT, finding);
    }
    for pod in observation.servers() {
        if let Some(failed @ 1..) = observation.reading(pod).and_then(|reading| reading.count(OFFLINE_DISKS)) {
            let text = format!("has stopped using {}", counted(failed, "disk"));
            let problem = Problem::new(Kind::DiskFailed, pod::name(pod), text).runbook("KafkaDiskFailed");
            let problem = erasure::damaged(observation, pod, with_disk_error(observation, pod, problem), findings);
            findings.problem(problem);
        }
    }
    findings.seen_in(Source::current("the API server"));
    observation.claims.iter().for_each(|claim| note_resize(observation, claim, findings));
    disks
}

fn with_disk_error(observation: &Observation, pod: &Value, problem: Problem) -> Problem {
    let errors =
        pod::disks(pod).into_iter().filter_map(|disk| failure::first_about(observation.evidence.log(pod)?, disk.path));
    match errors.min_by_key(|error| error.time) {
        Some(error) => {
            let problem = problem.cause(&error.text).seen(cause::log_of(pod, error.time, observation.time));
            problem
                .advice()
                .into_iter()
                .fold(problem, |problem, advice| problem.following(observation, advice))
                .also("Kafka uses a repaired disk only after a restart.")
        }
        None => problem.unexplained("the end of its log names no disk"),
    }
}

pub fn has_failed_disk(observation: &Observation, pod: &Value) -> bool {
    observation.reading(pod).and_then(|reading| reading.count(OFFLINE_DISKS)) > Some(0)
}

/// Returns the brokers, and the other nodes that are down, of which `disks` say nothing.
pub fn unmeasured(observation: &Observation, disks: &[Disk]) -> Vec<String> {
    let matters = |pod: &&Value| !pod::disks(pod).is_empty() && (pod::component(pod) == "kafka" || !pod::is_ready(pod));
    let names = observation.servers().filter(matters).map(pod::name);
    names.filter(|name| disks.iter().all(|disk| disk.pod != *name)).map(str::to_owned).collect()
}

fn note_resize(observation: &Observation, claim: &Value, findings: &mut Findings) {
    let (name, pvc) = (pod::name(claim), Pvc(claim));
    if !pvc.is_resizing() {
        return;
    }
    let text = format!("has {} of the requested {}", pvc.capacity(), pvc.requested_size());
    let warning = Problem::new(Kind::ResizeUnfinished, name, text)
        .next(format!("kubectl describe -n {} pvc {name}", observation.namespace));
    findings.warning(match Obstacle::find(claim, &observation.evidence.events) {
        Some(obstacle) => {
            warning.cause(&obstacle.cause).fix(&obstacle.way_out).remedy(observation, Remedy::StagedChange)
        }
        None if pvc.awaits_file_system_resize() => match observation
            .servers()
            .find(|pod| pod::claims(pod).any(|own| own == name))
        {
            Some(pod) => {
                let restart =
                    Remedy::Restart { pod: pod::name(pod).to_owned() }.worded(observation).command.unwrap_or_default();
                warning.fix(&format!("If that lasts, restart its pod: `{restart}`."))
            }
            None => warning.fix("The file system grows when a pod mounts it."),
        },
        None => warning,
    });
}

/// Returns the mounted certificates, the first to expire first.
pub fn certificates(observation: &Observation, findings: &mut Findings) -> Vec<Certificate> {
    let mut ends: BTreeMap<&str, i64> = BTreeMap::new();
    for pod in observation.servers() {
        match observation.interiors.get(pod::name(pod)) {
            Some(Fact::Known(interior)) => {
                for (name, end) in &interior.certificates {
                    if let Fact::Known(end) = findings.needed(&format!("certificate {name}"), end.clone()) {
                        ends.entry(name).and_modify(|known| *known = end.min(*known)).or_insert(end);
                    }
                }
            }
            Some(Fact::Unknown(reason)) if pod::is_ready(pod) && !pod::certificates(pod).is_empty() => {
                findings.gap("certificates", reason)
            }
            _ => {}
        }
    }
    let certificate = |(name, not_after): (&str, i64)| Certificate {
        name: name.to_owned(),
        not_after,
        days_left: (not_after - observation.time).div_euclid(DAY),
    };
    let mut certificates: Vec<Certificate> = ends.into_iter().map(certificate).collect();
    certificates.sort_by_key(|certificate| certificate.not_after);
    for Certificate { name, days_left, .. } in
        certificates.iter().filter(|certificate| certificate.days_left < CERTIFICATE_DAYS)
    {
        let finding = |kind, text: String| {
            let fix = "Renew the certificate with `cpgen secrets --renew`, or with the tool that issued it.";
            Problem::new(kind, name, text).fix(fix).runbook("KafkaServedCertificateExpires")
        };
        if *days_left < 0 {
            findings.problem(finding(Kind::CertificateExpired, "the certificate has expired".to_owned()));
        } else {
            let days = counted(days_left + 1, "day");
            let expiring = finding(Kind::CertificateExpires, format!("the certificate expires within {days}"));
            findings.warning(expiring);
        }
    }
    certificates
}
