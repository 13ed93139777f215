//! Faults that leave all pods Ready, or nearly: `cpgen status` names each first, and its `next` command works.
//!
//! For each fault: cause it, see with kcat whether writes fail, wait for the finding, paste its command into an empty folder,
//! undo the fault, and wait until the platform has neither a problem nor a warning.

use std::fs;
use std::time::{Duration, Instant};

use anyhow::{Context, Result, ensure};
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
use crate::real::stand::Stand;

pub const CASES: &[Case] =
    &[Case { name: "status::incidents", shape: Shape::Real(Shared::Nothing), when: When::LongNewest, run: incidents }];

/// An entry of incidents.yaml.
#[derive(serde::Deserialize)]
#[serde(deny_unknown_fields)]
struct Incident {
    name: String,
    cause: String,
    /// `None` if it does not matter, or depends on the broker that the client meets.
    writes: Option<bool>,
    kind: String,
    words: String,
    /// Empty if the `next` command repairs it.
    #[serde(default)]
    undo: String,
    /// True if the platform stays broken.
    #[serde(default)]
    lasts: bool,
}

/// A platform, and a shell with the functions of incidents.sh.
struct Scene<'c> {
    cluster: &'c Cluster,
    reader: Reader<'c>,
    prelude: String,
}

impl Scene<'_> {
    fn shell(&self, commands: &str) -> Result<String> {
        self.cluster.shell(self.cluster.folder(), &format!("{}\n{commands}", self.prelude))
    }

    fn is_clean(&self) -> Result<()> {
        wait("a platform without findings", Duration::from_secs(420), || {
            let (code, seen) = self.reader.look()?;
            let is_checked = items(&seen, "notChecked").count() == 1;
            let findings = ["problems", "warnings", "unknown", "notChecked"].map(|list| seen[list].to_string());
            ensure!(code == 0 && seen["warnings"] == json!([]) && is_checked, "{}", findings.join("\n"));
            self.shell("writes").map(drop)
        })
        .with_context(|| self.shell("crashes").unwrap_or_default())
    }

    /// Returns how long it took until the finding came first.
    fn diagnose(&self, incident: &Incident) -> Result<Duration> {
        self.shell(&incident.cause).context("the fault is not caused")?;
        let begin = Instant::now();
        let finding = wait(&incident.kind, Duration::from_secs(150), || {
            let seen = self.reader.look()?.1;
            let first = items(&seen, "problems").chain(items(&seen, "warnings")).next();
            let is_right =
                |first: &&Value| first["kind"] == incident.kind && first.to_string().contains(&incident.words);
            first.filter(is_right).cloned().with_context(|| format!("{} {}", seen["problems"], seen["warnings"]))
        })?;
        let took = begin.elapsed();
        eprintln!("{}: {finding}", incident.name);
        if let Some(wanted) = incident.writes {
            let written = self.shell("writes");
            ensure!(written.is_ok() == wanted, "writes: {written:?}");
        }
        let next = finding["next"].as_str().unwrap_or_default();
        // The documented Role is enough for a command that only looks.
        let pasted = match next {
            _ if next.contains("cpgen apply") => format!("{next} --yes"),
            _ if next.contains(" pv") => next.to_owned(),
            _ => format!("KUBECONFIG={} {next}", self.reader.kubeconfig.display()),
        };
        self.shell(&format!("cd \"$(mktemp -d -p .)\"; {pasted}")).context("its next command fails")?;
        if next.contains("cpgen apply") && incident.undo.is_empty() {
            self.is_clean().context("its next command does not repair it")?;
        }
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
    values["users"]["shop"]["acls"][1] = json!({ "transactionalId": "shop", "operations": ["Write"] });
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
    let cluster = &stand.cluster;
    fs::write(cluster.folder().join("manifests.yaml"), platform.render()?)?;
    let outside = cluster.outside();
    let outside = Vec::from_iter(
        [outside.get_program()].into_iter().chain(outside.get_args()).map(|word| word.to_string_lossy()),
    );
    let brokers = platform.pods(cluster, "kafka")?;
    let disks = Vec::from_iter(cluster.nodes.iter().map(|node| node.disks().display().to_string()));
    let prelude = format!(
        "kcat=({} {}) node={} disks=({})\n. {}",
        outside.join(" "),
        conda::kcat()?.display(),
        brokers[0]["status"]["hostIP"],
        disks.join(" "),
        project("proof/real/incidents.sh"),
    );
    let scene = Scene { cluster, reader: Reader::new(cluster)?, prelude };
    let chosen = std::env::var("CPGEN_INCIDENTS").unwrap_or_default();
    let all: Vec<Incident> = serde_yaml::from_str(&fs::read_to_string(project("proof/real/incidents.yaml"))?)?;
    let (mut times, mut wrong) = (Vec::new(), Vec::new());
    scene.is_clean()?;
    for incident in all.iter().filter(|incident| chosen.split(',').any(|part| incident.name.contains(part))) {
        let result = scene.diagnose(incident);
        eprintln!("==== {}: {:.0?}", incident.name, result.as_ref().map_err(|error| format!("{error:#}")));
        match result {
            Ok(took) => times.push(took.as_secs()),
            Err(_) => wrong.push(incident.name.as_str()),
        }
        if !incident.lasts {
            scene
                .shell(if incident.undo.is_empty() { "restore" } else { &incident.undo })
                .and_then(|_| scene.is_clean())
                .context(incident.name.clone())?;
        }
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
