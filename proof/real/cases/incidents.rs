//! Faults, one after another on one platform: `cpgen status` names each first, and its advice ends the incident.
//!
//! For each fault: cause it, wait for the finding, see with kcat whether writes fail, paste the `next` command into an empty folder,
//! do what the fix says, and wait until the platform has no finding and takes writes.

use std::time::{Duration, Instant};
use std::{fs, thread};

use anyhow::{Context, Error, Result, ensure};
use kube_verdict::pod::items;
use serde_json::{Value, json};

use super::status::{NAMESPACE, Reader};
use super::strict::{secrets, shop};
use super::{Case, Shape, Shared, When};
use crate::real::applier::Applier;
use crate::real::build::conda;
use crate::real::cluster::Cluster;
use crate::real::cluster::process::wait;
use crate::real::platform::{Platform, project};
use crate::real::recorder;
use crate::real::stand::Stand;
use crate::support::incident::Incident;

pub const CASES: &[Case] =
    &[Case { name: "status::incidents", shape: Shape::Real(Shared::Nothing), when: When::LongNewest, run: incidents }];

/// A look costs CPU, which the pods need to recover.
const PAUSE: Duration = Duration::from_secs(3);

/// A platform, and a shell with the functions of incidents.sh.
pub struct Scene<'c> {
    pub cluster: &'c Cluster,
    reader: Reader<'c>,
    pub prelude: String,
}

impl<'c> Scene<'c> {
    pub fn new(cluster: &'c Cluster, platform: &Platform) -> Result<Scene<'c>> {
        let outside = cluster.outside();
        let outside = Vec::from_iter(
            [outside.get_program()].into_iter().chain(outside.get_args()).map(|word| word.to_string_lossy()),
        );
        let brokers = platform.pods(cluster, "kafka")?;
        let prelude = format!(
            "kcat=({} {}) node={} runbooks={}\n. {}",
            outside.join(" "),
            conda::kcat()?.display(),
            brokers[0]["status"]["hostIP"],
            project("docs/disks.md"),
            project("proof/real/incidents.sh"),
        );
        Ok(Scene { cluster, reader: Reader::new(cluster)?, prelude })
    }

    pub fn shell(&self, commands: &str) -> Result<String> {
        self.cluster.shell(self.cluster.folder(), &format!("{}\n{commands}", self.prelude))
    }

    /// Returns the platform as the documented Role shows it.
    pub fn look(&self) -> Result<Value> {
        thread::sleep(PAUSE);
        let mut status: Value =
            self.shell(&format!("KUBECONFIG={} look", self.reader.kubeconfig.display()))?.parse()?;
        Ok(status["platforms"][0].take())
    }

    pub fn is_clean(&self) -> Result<()> {
        wait("a platform without findings", Duration::from_secs(420), || {
            let seen = self.look()?;
            let has_warning = items(&seen, "warnings").any(|warning| warning["kind"] != "restarted");
            let is_checked = items(&seen, "notChecked").count() == 1 && items(&seen, "pending").count() == 0;
            let findings = ["problems", "warnings", "unknown", "notChecked"].map(|list| seen[list].to_string());
            ensure!(seen["health"] == "healthy" && !has_warning && is_checked, "{}", findings.join("\n"));
            self.shell("writes").map(drop)
        })
        .with_context(|| self.shell("crashes").unwrap_or_default())
    }

    /// Returns how long it took until the finding came first.
    fn diagnose(&self, incident: &Incident) -> Result<Duration> {
        self.shell(&incident.cause).context("the fault is not caused")?;
        let begin = Instant::now();
        let finding =
            wait(&incident.kind, Duration::from_secs(240), || incident.diagnosis(&self.look()?).map_err(Error::msg))?;
        let took = begin.elapsed();
        eprintln!("{}: {finding}", incident.name);
        if std::env::var_os("CPGEN_BLESS").is_some() {
            recorder::save(self.cluster.folder(), &incident.recording())?;
        }
        fs::write(self.cluster.folder().join("fix"), finding["fix"].as_str().unwrap_or_default())?;
        if let Some(wanted) = incident.writes {
            let written = self.shell("writes");
            ensure!(written.is_ok() == wanted, "writes: {written:?}");
        }
        let next = finding["next"].as_str().unwrap_or_default();
        // The documented Role is enough for a command that only looks.
        let pasted = match next {
            _ if next.contains("cpgen apply") || next.contains("cpgen restart") => format!("{next} --yes"),
            _ if next.contains(" pv") => next.to_owned(),
            _ => format!("KUBECONFIG={} {next}", self.reader.kubeconfig.display()),
        };
        self.shell(&format!("cd \"$(mktemp -d -p .)\"; {pasted}")).context("its next command fails")?;
        Ok(took)
    }
}

fn installed(stand: &mut Stand) -> Result<Platform> {
    stand.clear()?;
    let resources = json!({ "requests": { "cpu": "20m" }, "limits": { "memory": "768Mi" } });
    let mut values = shop(&stand.cluster);
    values["kafka"]["roles"] = json!(["broker", "controller"]);
    // A dynamic `message.max.bytes` restarts the log cleaner, and this small heap cannot hold two of its usual buffers.
    values["kafka"]["config"] = json!({ "log.cleaner.dedupe.buffer.size": 16 << 20 });
    values["connect"] = json!({ "enabled": true, "replicas": 1, "minReadySeconds": 1, "resources": resources });
    values["topics"]["numbers"]["config"] = json!({ "retention.ms": 604_800_000, "cleanup.policy": "delete" });
    let acls = values["users"]["shop"]["acls"].as_array_mut().context("the user has no ACLs")?;
    acls.push(json!({ "transactionalId": "shop", "operations": ["Write"] }));
    let platform = Platform::of_profile("nodes", NAMESPACE, &["--kube-version", stand.kube_version()]).changed(&values);
    platform.make_namespace(&stand.cluster)?;
    stand.changed_to(platform.clone());
    secrets(&stand.cluster, &platform, &[])?;
    Applier::of(&stand.cluster, &platform, &["--timeout", "15m"])?.ends(0, &[])?;
    Ok(platform)
}

/// `CPGEN_INCIDENTS` may have a part of the names that run.
fn incidents(stand: &mut Stand) -> Result<String> {
    stand.needs_power()?;
    let platform = installed(stand)?;
    stand.spend();
    let scene = Scene::new(&stand.cluster, &platform)?;
    let chosen = std::env::var("CPGEN_INCIDENTS").unwrap_or_default();
    let all = Incident::all();
    let (mut times, mut wrong) = (Vec::new(), Vec::new());
    scene.is_clean()?;
    for incident in all.iter().filter(|incident| chosen.split(',').any(|part| incident.name.contains(part))) {
        let result = scene.diagnose(incident);
        eprintln!("==== {}: {:.0?}", incident.name, result.as_ref().map_err(|error| format!("{error:#}")));
        match result {
            Ok(took) => times.push(took.as_secs()),
            Err(_) => wrong.push(incident.name.as_str()),
        }
        scene.shell(&incident.undo).and_then(|_| scene.is_clean()).context(incident.name.clone())?;
    }
    ensure!(wrong.is_empty(), "{} are right, but not: {}", times.len(), wrong.join("; "));
    times.sort_unstable();
    let slowest = times.last().context("no incident has this name")?;
    Ok(format!(
        "{} causes came first, after {} s in the median and {slowest} s at most",
        times.len(),
        times[times.len() / 2]
    ))
}
