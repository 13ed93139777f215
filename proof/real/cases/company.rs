//! The life of a company's platform, with a real API server and simulated pods.

use std::fmt::Write;
use std::fs;
use std::path::{Path, PathBuf};

use anyhow::{Context, Result, bail, ensure};
use serde::Deserialize;
use serde_json::{Value, json};

use super::{Case, Shape, When};
use crate::real::cluster::Cluster;
use crate::real::cluster::process::run;
use crate::real::platform::make_namespace;
use crate::real::sandbox;
use crate::real::stand::Stand;
use crate::support::company::Company;

/// These cases run on simulated nodes.
pub const CASES: &[Case] = &[
    Case { name: "company::spread", shape: Shape::Simulated, when: When::Long, run: spread },
    Case { name: "company::usual", shape: Shape::Simulated, when: When::LongNewest, run: |stand| life(stand, 1, 0) },
    Case { name: "company::tenfold", shape: Shape::Simulated, when: When::LongNewest, run: |stand| life(stand, 10, 4) },
];

/// Pods that start and roll at once, and fit on ten nodes.
const QUICK: &str = "\
kafka: { placement: { hosts: preferred }, minReadySeconds: 0, resources: { requests: { cpu: 10m }, limits: { memory: 2Gi } } }
kraft: { minReadySeconds: 0 }
";
const APPLY: &str = "-f quick.yaml --yes --timeout 6m";
const NAME: &str = "--name events -n streaming";
const RUNNER: &str = "gitops: { runner: { tool: flux, image: cpgen.test/cpgen:runner } }\n";

struct Site<'a> {
    cluster: &'a Cluster,
    company: Company,
    /// The seconds of CPU of cpgen with its calls of kubectl, and the MiB of the largest of these processes.
    costs: Vec<(&'static str, f64, f64)>,
}

impl Site<'_> {
    /// Writes the values, and makes their Secrets.
    fn prepare(stand: &mut Stand, company: Company) -> Result<Site<'_>> {
        stand.clear()?;
        // A new cluster starts sooner than this platform goes.
        stand.spend();
        let mut site = Site { cluster: &stand.cluster, company, costs: Vec::new() };
        company.write(site.cluster.folder());
        fs::write(site.cluster.folder().join("quick.yaml"), QUICK)?;
        fs::write(site.cluster.folder().join("runner.yaml"), RUNNER)?;
        make_namespace(site.cluster, "streaming", &[])?;
        let refusal = ["there is no Secret", " more\n", "--accept missing-requirement"];
        site.cpgen_after("", "refuse", &format!("apply -f old.yaml {APPLY}"), 1, &refusal)?;
        let samples = site.sh("cpgen show requirements -f old.yaml -o yaml")?;
        let samples = serde_yaml::Deserializer::from_str(&samples).map(Value::deserialize);
        let secrets = Vec::from_iter(samples.collect::<Result<Vec<_>, _>>()?.into_iter().filter_map(secret));
        let list = json!({ "apiVersion": "v1", "kind": "List", "items": secrets });
        site.cluster.apply(&list.to_string(), &["-n", "streaming", "--server-side"])?;
        Ok(site)
    }

    fn sh(&self, commands: &str) -> Result<String> {
        let script = format!("k() {{ kubectl -n streaming \"$@\"; }}\n{commands}");
        let mut shell = self.cluster.command("bash")?;
        run(shell.args(["-euc", &script]).current_dir(self.cluster.folder()))
    }

    /// Runs cpgen after the commands `before`. Checks its exit code and what it has printed, and notes what it has cost.
    fn cpgen_after(
        &mut self,
        before: &str,
        work: &'static str,
        line: &str,
        code: u8,
        texts: &[&str],
    ) -> Result<String> {
        let log = format!("logs/company-{}.log", self.costs.len());
        let timed = format!("command time --quiet --output cost --format '%U %S %M' cpgen {line}");
        let cost = self.sh(&format!("{before}\ncode=0; {timed} >{log} 2>&1 || code=$?\necho $code; cat cost"))?;
        let said = fs::read_to_string(self.cluster.folder().join(log))?;
        let numbers = cost.split_whitespace().map(str::parse).collect::<Result<Vec<f64>, _>>()?;
        let [exit, user, system, kibibytes] = numbers[..] else { bail!("time has printed {cost}") };
        let is_right = exit == f64::from(code) && texts.iter().all(|text| said.contains(text));
        ensure!(is_right, "`cpgen {line}` has ended with {exit}, not with {code} and {texts:?}:\n{said:.20000}");
        self.costs.push((work, user + system, kibibytes / 1024.0));
        Ok(said)
    }

    fn cpgen(&mut self, work: &'static str, line: &str, texts: &[&str]) -> Result<String> {
        self.cpgen_after("", work, line, 0, texts)
    }

    /// Adds one topic, and checks that the cluster has stored all values, in so many ConfigMaps of their own.
    fn add_topic(&mut self, least_parts: usize) -> Result<()> {
        let (topic, line) = (self.company.new_topic(), format!("apply -f changed.yaml {APPLY}"));
        let said = self.cpgen("apply one topic", &line, &[&format!("topic `{topic}` is added"), "complete"])?;
        ensure!(!said.contains("note: planning from"), "{said}");
        let parts = self.sh("k get configmaps -l cpgen.dev/stored=events -o name")?;
        ensure!(parts.lines().count() >= least_parts, "two revisions have these parts: {parts}");
        let live = self.cpgen("show values --live", &format!("show values --live {NAME}"), &[&topic])?;
        ensure!(!live.contains("INCOMPLETE"), "the live values are incomplete");
        Ok(())
    }

    fn roll_back(&mut self, accepted: &str) -> Result<()> {
        let line = format!("rollback {NAME} --yes --timeout 6m --accept {accepted}");
        self.cpgen("rollback", &line, &["rolling back to revision", "complete"]).map(drop)
    }

    /// Runs the runner of a commit with its own Role, under its memory limit. Returns its peak and that limit in MiB.
    fn run_runner(&mut self, file: &str) -> Result<(u64, u64)> {
        let own: Value =
            self.sh(&format!("cpgen render -f {file} -f quick.yaml -f runner.yaml -s runner -o json"))?.parse()?;
        let (job, others) = own["items"].as_array().and_then(|all| all.split_last()).context("no runner")?;
        let list = json!({ "apiVersion": "v1", "kind": "List", "items": others });
        self.cluster.apply(&list.to_string(), &["--server-side"])?;
        let container = &job["spec"]["template"]["spec"]["containers"][0];
        let memory = container["resources"]["limits"]["memory"].as_str().context("no limit")?;
        let limit: u64 = memory.trim_end_matches("Mi").parse()?;
        let words = Vec::from_iter(container["args"].as_array().into_iter().flatten().filter_map(Value::as_str));
        let group = MemoryGroup::new(limit)?;
        let before = format!(
            "kubectl config view --raw >runner.kubeconfig; token=$(k create token events-runner --duration=24h)
             export KUBECONFIG=runner.kubeconfig
             kubectl config set-credentials runner --token=$token >/dev/null
             kubectl config set-context --current --user=runner --namespace=streaming >/dev/null
             echo $$ >{}/cgroup.procs",
            group.folder.display()
        );
        self.cpgen_after(&before, "the runner upgrades", &words.join(" "), 0, &["new-brokers", "complete"])?;
        Ok((group.peak()?, limit))
    }
}

/// Returns the Secret for a sample of `cpgen show requirements`. No pod reads it.
fn secret(sample: Value) -> Option<Value> {
    let issued = json!({
        "apiVersion": "v1", "kind": "Secret", "metadata": { "name": sample["spec"]["secretName"] },
        "stringData": { "tls.crt": "unused", "tls.key": "unused", "ca.crt": "unused" },
    });
    match sample["kind"].as_str()? {
        "Certificate" => Some(issued),
        "Secret" => Some(sample),
        _ => None,
    }
}

/// A cgroup with a memory limit. The janitor of the sandbox removes it.
struct MemoryGroup {
    folder: PathBuf,
    peak: &'static str,
}

impl MemoryGroup {
    fn new(mebibytes: u64) -> Result<MemoryGroup> {
        let name = sandbox::cgroup(&sandbox::folder().context("this case needs a sandbox")?);
        let (root, limit, peak) = match Path::new("/sys/fs/cgroup/memory").exists() {
            true => ("/sys/fs/cgroup/memory", "memory.limit_in_bytes", "memory.max_usage_in_bytes"),
            false => ("/sys/fs/cgroup", "memory.max", "memory.peak"),
        };
        let folder = Path::new(root).join(name);
        fs::create_dir_all(&folder)?;
        fs::write(folder.join(limit), (mebibytes << 20).to_string())?;
        Ok(MemoryGroup { folder, peak })
    }

    fn peak(&self) -> Result<u64> {
        Ok(fs::read_to_string(self.folder.join(self.peak))?.trim().parse::<u64>()? >> 20)
    }
}

/// Few entries, with values that still need several ConfigMaps.
fn spread(stand: &mut Stand) -> Result<String> {
    let company = Company { brokers: 3, teams: 6, topics: 10, users: 4, connectors: 0, schemas: 1 };
    let mut site = Site::prepare(stand, company)?;
    let noise = "for key in a b; do echo \"  $key: x$(head -c 600000 /dev/urandom | base64 -w0)\"; done";
    site.sh(&format!("{{ echo extra:; {noise}; }} >>quick.yaml"))?;
    site.cpgen("install", &format!("apply -f old.yaml {APPLY}"), &["60 topics are added", "complete"])?;
    site.add_topic(4)?;
    site.roll_back("topic-removed")?;
    Ok("installed, added a topic, read the values back and rolled back".to_owned())
}

/// Runs each command at a size of [`Company::times`], and returns what they have cost.
fn life(stand: &mut Stand, factor: usize, least_parts: usize) -> Result<String> {
    let mut site = Site::prepare(stand, Company::times(factor))?;
    site.costs.clear();
    site.cpgen("render", "render -f changed.yaml -f quick.yaml", &["kind: StatefulSet"])?;
    site.cpgen("install", &format!("apply -f old.yaml {APPLY}"), &["topics are added", "complete"])?;
    site.add_topic(least_parts)?;
    site.cpgen("upgrade", &format!("apply -f upgraded.yaml {APPLY}"), &["new-controllers", "new-brokers", "complete"])?;
    // Simulated nodes cannot tell their metadata version.
    site.roll_back("version-order")?;
    site.cpgen("history", &format!("history {NAME}"), &["rollback to 2"])?;
    let brokers = format!("{0}/{0}", site.company.brokers);
    // No Kafka answers, so its health is unknown.
    site.cpgen_after("", "status", "status events -n streaming", 3, &[&brokers])?;
    site.cpgen("report", &format!("report {NAME} -o report.tar.gz"), &["report.tar.gz"])?;
    let (peak, limit) = site.run_runner("upgraded.yaml")?;
    let mut text = format!("the runner needs {peak} of {limit} MiB. CPU and memory, and their ratios to render:");
    let (_, render_seconds, render_memory) = site.costs[0];
    for (work, seconds, memory) in site.costs {
        let ratios = format!("{:.1}, {:.1}", seconds / render_seconds, memory / render_memory);
        write!(text, "\n  {work}: {seconds:.2} s, {memory:.0} MiB; {ratios}")?;
    }
    Ok(text)
}
