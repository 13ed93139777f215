//! The life of a company's platform, with a real API server and simulated pods.

use std::fmt::Write;
use std::fs;
use std::path::{Path, PathBuf};

use anyhow::{Context, Result, ensure};
use kube_verdict::text::Quantity;
use serde_json::{Value, json};

use super::{Case, Shape, When};
use crate::real::applier::Applier;
use crate::real::cluster::Cluster;
use crate::real::cluster::process::pipe;
use crate::real::platform::make_namespace;
use crate::real::sandbox;
use crate::real::stand::Stand;
use crate::support::company::Company;

/// These cases run on simulated nodes.
pub const CASES: &[Case] = &[
    Case { name: "company::spread", shape: Shape::Simulated, when: When::Newest, run: spread },
    Case { name: "company::tenfold", shape: Shape::Simulated, when: When::LongNewest, run: tenfold },
];

/// Pods that start and roll at once, and fit on ten nodes.
const QUICK: &str = "\
kafka: { minReadySeconds: 0, resources: { requests: { cpu: 10m }, limits: { memory: 2Gi } } }
kraft: { minReadySeconds: 0 }
";
const RUNNER: &str = "gitops: { runner: { tool: flux, image: cpgen.test/cpgen:runner } }\n";

struct Site<'a> {
    cluster: &'a Cluster,
    company: Company,
}

impl Site<'_> {
    /// Writes the values, makes their Secrets, and installs `old.yaml`.
    fn install(stand: &mut Stand, company: Company) -> Result<Site<'_>> {
        stand.clear()?;
        // A new cluster starts sooner than this platform goes.
        stand.spend();
        let site = Site { cluster: &stand.cluster, company };
        company.write(site.cluster.folder());
        fs::write(site.cluster.folder().join("quick.yaml"), QUICK)?;
        fs::write(site.cluster.folder().join("runner.yaml"), RUNNER)?;
        make_namespace(site.cluster, "streaming", &[])?;
        site.apply("old.yaml", &[])?.ends(1, &["there is no Secret", " more\n", "--accept missing-requirement"])?;
        let required: Vec<Value> = serde_json::from_str(&site.sh("cpgen show requirements -f old.yaml --json")?)?;
        let secret = |one: &Value| {
            let keys = one["keys"].as_array().into_iter().flatten().filter_map(Value::as_str);
            let data = Value::from_iter(keys.map(|key| (key, "unused")));
            json!({ "apiVersion": "v1", "kind": "Secret", "metadata": { "name": one["name"] }, "stringData": data })
        };
        let secrets = Vec::from_iter(required.iter().filter(|one| one["kind"] == "Secret").map(secret));
        let list = json!({ "apiVersion": "v1", "kind": "List", "items": secrets });
        site.cluster.apply(&list.to_string(), &["-n", "streaming", "--server-side"])?;
        Ok(site)
    }

    fn sh(&self, commands: &str) -> Result<String> {
        self.cluster.shell(self.cluster.folder(), &format!("k() {{ kubectl -n streaming \"$@\"; }}\n{commands}"))
    }

    fn apply(&self, file: &str, more: &[&str]) -> Result<Applier> {
        Applier::start(self.cluster, &[&["-f", file, "-f", "quick.yaml"], more].concat())
    }

    /// Adds one topic, and checks that the cluster has stored all values.
    fn add_topic(&self) -> Result<()> {
        let topic = self.company.new_topic();
        let said = self.apply("changed.yaml", &[])?.ends(0, &[&format!("topic `{topic}` is added"), "complete"])?;
        ensure!(!said.contains("note: planning from"), "{said}");
        let parts = self.sh("k get configmaps -l cpgen.dev/stored=events -o name")?;
        ensure!(parts.lines().count() >= 4, "two revisions have these parts: {parts}");
        let live = self.sh("cpgen show values --live --name events -n streaming 2>&1")?;
        ensure!(live.contains(&topic) && !live.contains("INCOMPLETE"), "the live values lack {topic}");
        Ok(())
    }

    fn roll_back(&self, more: &[&str]) -> Result<()> {
        let arguments = [&["--name", "events", "-n", "streaming"], more].concat();
        Applier::command(self.cluster, "rollback", &arguments)?
            .ends(0, &["rolling back to revision", "complete"])
            .map(drop)
    }

    /// Runs the runner of a commit with its own Role, under its memory limit. Returns its peak and that limit in MiB.
    fn run_runner(&self, file: &str) -> Result<(u64, u64)> {
        let own: Value =
            self.sh(&format!("cpgen render -f {file} -f quick.yaml -f runner.yaml -s runner -o json"))?.parse()?;
        let (job, others) = own["items"].as_array().and_then(|all| all.split_last()).context("no runner")?;
        let list = json!({ "apiVersion": "v1", "kind": "List", "items": others });
        self.cluster.apply(&list.to_string(), &["--server-side"])?;
        let container = &job["spec"]["template"]["spec"]["containers"][0];
        let memory = container["resources"]["limits"]["memory"].as_str().context("no limit")?;
        let limit: u64 = memory.trim_end_matches("Mi").parse()?;
        ensure!(Quantity::parse(memory) > Quantity::parse("512Mi"), "the runner has the memory of a small platform");
        let words = container["args"].as_array().into_iter().flatten().filter_map(Value::as_str);
        let arguments = words.fold(String::new(), |line, word| line + " " + word);
        let group = MemoryGroup::new(limit)?;
        let mut script = format!("echo $$ >{}/cgroup.procs\n", group.folder.display());
        script.push_str("kubectl config view --raw >runner.kubeconfig; token=$(k create token events-runner)\n");
        script.push_str("export KUBECONFIG=runner.kubeconfig; kubectl config set-credentials admin --token=$token\n");
        write!(script, "cpgen {arguments} -n streaming 2>&1")?;
        let mut shell = self.cluster.command("bash")?;
        let script = format!("k() {{ kubectl -n streaming \"$@\"; }}\n{script}");
        let said = pipe(shell.args(["-ec", &script]).current_dir(self.cluster.folder()), "")?;
        ensure!(said.success && said.text.contains("new-brokers"), "{}{}", said.text, said.errors);
        Ok((group.peak()?, limit))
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
    let site = Site::install(stand, Company { brokers: 3, teams: 6, topics: 10, users: 4, connectors: 0, schemas: 1 })?;
    let noise = "for key in a b; do echo \"  $key: x$(head -c 600000 /dev/urandom | base64 -w0)\"; done";
    site.sh(&format!("{{ echo extra:; {noise}; }} >>quick.yaml"))?;
    site.apply("old.yaml", &[])?.ends(0, &["60 topics are added", "complete"])?;
    site.add_topic()?;
    site.roll_back(&["--accept", "topic-removed"])?;
    Ok("installed, added a topic, read the values back and rolled back".to_owned())
}

/// 100 brokers, 20,000 topics, 3,000 users and 3,000 schemas.
fn tenfold(stand: &mut Stand) -> Result<String> {
    let site = Site::install(stand, Company::times(10))?;
    site.apply("old.yaml", &[])?.ends(0, &["Secrets: 1000 of ", "complete"])?;
    site.add_topic()?;
    site.apply("upgraded.yaml", &[])?.ends(0, &["new-controllers", "new-brokers", "complete"])?;
    // Simulated nodes cannot tell their metadata version.
    site.roll_back(&["--accept", "version-order"])?;
    let history = site.sh("cpgen history events -n streaming")?;
    ensure!(history.contains("rollback to 2"), "{history}");
    let (peak, limit) = site.run_runner("upgraded.yaml")?;
    Ok(format!("installed, added a topic, upgraded and rolled back; the runner upgraded in {peak} of {limit} MiB"))
}
