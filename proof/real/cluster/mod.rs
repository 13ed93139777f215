//! A Kubernetes cluster in one of three shapes, or the existing cluster of the current kubeconfig.

pub mod api;
pub mod control_plane;
pub mod dns;
pub mod node;
pub mod pods;
pub mod process;
pub mod simulated;
pub mod volumes;

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::time::Duration;

use anyhow::{Context, Result, bail, ensure};

use api::{Api, has, name};
use control_plane::ControlPlane;
use node::Node;
use process::{Process, Said, pipe, run, wait};
use serde_json::{Value, json};

use crate::real::build::{self, Minor};
use crate::real::sandbox;
use crate::support::binary::executable;

/// Names an optimized `cpgen` for the cases that measure it.
const BINARY: &str = "CPGEN_BINARY";

/// A running Kubernetes.
pub struct Cluster {
    /// Its real nodes. Empty in the other shapes.
    pub nodes: Vec<Node>,
    /// Its API server.
    pub api: Api,
    folder: PathBuf,
    control_plane: Option<ControlPlane>,
    dns: Option<Process>,
    outside: Option<Process>,
    _kubelets: Option<Process>,
}

impl Cluster {
    /// Starts only a control plane, for admission and dry runs.
    pub fn control_plane(minor: Minor) -> Result<Cluster> {
        let folder = folder(minor)?;
        let control_plane = ControlPlane::start(minor, &folder)?;
        let api = Api::start(kubectl(Some(&control_plane)), &folder.join("logs"))?;
        Ok(Cluster {
            nodes: Vec::new(),
            api,
            folder,
            control_plane: Some(control_plane),
            dns: None,
            outside: None,
            _kubelets: None,
        })
    }

    /// Starts a cluster with simulated nodes, for scheduling, disruption budgets and drains.
    pub fn simulated(minor: Minor) -> Result<Cluster> {
        let mut cluster = Cluster::control_plane(minor)?;
        cluster.apply(&simulated::manifests(), &[])?;
        let kubeconfig = cluster.kubeconfig()?.to_path_buf();
        cluster._kubelets = Some(simulated::start(&kubeconfig, &cluster.folder.join("logs"))?);
        cluster.wait_for_nodes(simulated::NODES)?;
        Ok(cluster)
    }

    /// Starts a cluster with `count` real nodes.
    pub fn real(minor: Minor, count: usize) -> Result<Cluster> {
        let mut cluster = Cluster::control_plane(minor)?;
        let kubeconfig = cluster.kubeconfig()?.to_path_buf();
        cluster.dns = Some(dns::start(&kubeconfig, &cluster.folder, dns::Caching::None)?);
        cluster.outside = Some(outside(&cluster.folder)?);
        let binaries = cluster.control_plane.as_ref().map(|c| c.binaries.clone()).unwrap_or_default();
        let mut manifests = control_plane::endpoints() + &volumes::classes();
        for index in 1..=count {
            let mut node = Node::new(index, &cluster.folder);
            node.mount_disks()?;
            node.start(&binaries, &kubeconfig)?;
            for (number, class) in volumes::CLASSES.iter().cycle().take(DISKS * volumes::CLASSES.len()).enumerate() {
                let path = node.disk(number);
                fs::create_dir_all(path.join("lost+found"))?;
                let volume = format!("{}-disk{number}", node.name);
                manifests.push_str(&volumes::local(&volume, class, &node.name, &path.display().to_string()));
            }
            cluster.nodes.push(node);
        }
        cluster.apply(&manifests, &[])?;
        cluster.wait_for_nodes(count)?;
        Ok(cluster)
    }

    /// Connects to the cluster of the current kubeconfig.
    pub fn existing() -> Result<Cluster> {
        let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("existing");
        let _ = fs::remove_dir_all(&folder);
        fs::create_dir_all(&folder)?;
        let api = Api::start(kubectl(None), &folder)?;
        Ok(Cluster { nodes: Vec::new(), api, folder, control_plane: None, dns: None, outside: None, _kubelets: None })
    }

    /// Returns `kubectl` for this cluster.
    pub fn kubectl(&self) -> Command {
        kubectl(self.control_plane.as_ref())
    }

    /// Returns a `kubectl` for this cluster that is quick at dry runs.
    pub fn quick_kubectl(&self) -> Result<Command> {
        match &self.control_plane {
            None => Ok(kubectl(None)),
            Some(control_plane) => {
                Ok(of(&build::kubernetes(control_plane.minor.of_quick_kubectl())?, &control_plane.kubeconfig))
            }
        }
    }

    /// Runs `kubectl` and returns its output.
    pub fn ask(&self, arguments: &[&str]) -> Result<String> {
        run(self.kubectl().args(arguments))
    }

    /// Runs shell commands like a user, with `cpgen` and this cluster's `kubectl`.
    pub fn shell(&self, folder: &Path, commands: &str) -> Result<String> {
        run(self.command("timeout")?.args(["900", "bash", "-euo", "pipefail", "-c", commands]).current_dir(folder))
    }

    /// Like [`Cluster::shell`] in the cluster's folder, where `k` is kubectl in a namespace.
    pub fn shell_in(&self, namespace: &str, commands: &str) -> Result<String> {
        self.shell(self.folder(), &format!("k() {{ kubectl -n {namespace} \"$@\"; }}\n{commands}"))
    }

    /// Returns a program that finds `cpgen` and this cluster's `kubectl`.
    pub fn command(&self, program: &str) -> Result<Command> {
        let cpgen = std::env::var_os(BINARY).map_or(Ok(executable().into()), fs::canonicalize)?;
        let cpgen = cpgen.parent().context("cpgen lies in a folder")?;
        let mut command = Command::new(program);
        let mut path = format!("{}:{}", cpgen.display(), std::env::var("PATH").unwrap_or_default());
        if let Some(control_plane) = &self.control_plane {
            path = format!("{}:{path}", control_plane.binaries.display());
            command.env("KUBECONFIG", &control_plane.kubeconfig);
            command.env("KUBECACHEDIR", control_plane.kubeconfig.with_file_name("kubectl-cache"));
        }
        command.env("PATH", path);
        Ok(command)
    }

    /// Runs `kubectl apply -f -` with a stream of manifests.
    pub fn apply(&self, manifests: &str, arguments: &[&str]) -> Result<Said> {
        let said = self.pipe(&[&["apply", "-f", "-"], arguments].concat(), manifests)?;
        ensure!(said.success, "kubectl apply {arguments:?}: {}", said.errors);
        Ok(said)
    }

    /// Lets the API server take custom resources of these kinds, with any content.
    pub fn define(&self, group: &str, version: &str, kinds: &[&str]) -> Result<()> {
        let schema = json!({ "openAPIV3Schema": { "type": "object", "x-kubernetes-preserve-unknown-fields": true } });
        let versions = json!([{ "name": version, "served": true, "storage": true, "schema": schema }]);
        for kind in kinds {
            let plural = format!("{}s", kind.to_lowercase());
            let name = format!("{plural}.{group}");
            let definition = json!({
                "apiVersion": "apiextensions.k8s.io/v1",
                "kind": "CustomResourceDefinition",
                "metadata": { "name": name },
                "spec": { "group": group, "scope": "Namespaced", "names": { "kind": kind, "plural": plural }, "versions": versions },
            });
            self.apply(&definition.to_string(), &[])?;
            wait(&name, Duration::from_secs(60), || self.api.list(&format!("/apis/{group}/{version}/{plural}")))?;
        }
        Ok(())
    }

    /// Runs `kubectl` with `input` on standard input, and returns the result even if it fails.
    pub fn pipe(&self, arguments: &[&str], input: &str) -> Result<Said> {
        pipe(self.kubectl().args(arguments), input)
    }

    /// Restarts the DNS server with other caching.
    pub fn cache_names(&mut self, caching: dns::Caching) -> Result<()> {
        let kubeconfig = self.kubeconfig()?.to_path_buf();
        self.dns = None;
        self.dns = Some(dns::start(&kubeconfig, &self.folder, caching)?);
        Ok(())
    }

    /// Lets all nodes enforce NetworkPolicies while the processes run. Their rules stay afterwards, so the cluster is spent.
    pub fn enforce_network_policies(&self) -> Result<Vec<Process>> {
        self.nodes.iter().map(|node| node.start_firewall(self.kubeconfig()?)).collect()
    }

    /// Switches a node on again.
    pub fn start_node(&mut self, index: usize) -> Result<()> {
        let kubeconfig = self.kubeconfig()?.to_path_buf();
        let binaries = self.control_plane.as_ref().map(|c| c.binaries.clone()).unwrap_or_default();
        self.nodes[index].start(&binaries, &kubeconfig)
    }

    /// Waits until this many nodes are ready.
    pub fn wait_for_nodes(&self, count: usize) -> Result<()> {
        wait("nodes", Duration::from_secs(180), || {
            let nodes = self.api.list("/api/v1/nodes")?;
            let ready = nodes.iter().filter(|node| has(node, "Ready")).count();
            ensure!(ready == count, "{ready} of {count} are ready");
            Ok(())
        })
    }

    /// Returns the folder with the files and logs of the cluster.
    pub fn folder(&self) -> &Path {
        &self.folder
    }

    /// Returns the beginning of a command that runs on the external host.
    pub fn outside(&self) -> Command {
        match &self.outside {
            None => Command::new("env"),
            Some(outside) => {
                let mut command = Command::new("nsenter");
                command.arg(format!("--net=/proc/{}/ns/net", outside.id()));
                command
            }
        }
    }

    /// Returns the names of all nodes.
    pub fn node_names(&self) -> Result<Vec<String>> {
        Ok(self.api.list("/api/v1/nodes")?.iter().map(|node| name(node).to_string()).collect())
    }

    /// Empties the released volumes and makes them available again, except those of the namespaces in `kept`. Does
    /// nothing on an existing cluster, whose volumes are not ours.
    pub fn renew_volumes(&self, kept: &[&str]) -> Result<()> {
        if self.control_plane.is_none() {
            return Ok(());
        }
        let path = "/api/v1/persistentvolumes";
        let used: Vec<Value> = wait("released volumes", Duration::from_secs(30), || {
            let all = self.api.list(path)?;
            let holder = |volume: &Value| volume["spec"]["claimRef"]["namespace"].as_str().map(str::to_string);
            let is_used = |volume: &Value| holder(volume).is_some_and(|holder| !kept.contains(&holder.as_str()));
            let used: Vec<Value> = all.into_iter().filter(is_used).collect();
            ensure!(used.iter().all(|volume| volume["status"]["phase"] == "Released"), "some are in use");
            Ok(used)
        })?;
        for volume in used {
            let folder = Path::new(volume["spec"]["local"]["path"].as_str().context("no local volume")?);
            if folder.starts_with(&self.folder) {
                for entry in fs::read_dir(folder)?.flatten().filter(|entry| entry.file_name() != "lost+found") {
                    if entry.path().is_dir() {
                        fs::remove_dir_all(entry.path())?
                    } else {
                        fs::remove_file(entry.path())?
                    }
                }
            }
            self.api.patch(&format!("{path}/{}", name(&volume)), &json!({ "spec": { "claimRef": null } }))?;
        }
        Ok(())
    }

    fn kubeconfig(&self) -> Result<&Path> {
        match &self.control_plane {
            Some(control_plane) => Ok(&control_plane.kubeconfig),
            None => bail!("this cluster is not ours to change"),
        }
    }
}

/// The number of volumes of each class on each real node.
const DISKS: usize = 8;

fn kubectl(control_plane: Option<&ControlPlane>) -> Command {
    match control_plane {
        None => Command::new("kubectl"),
        Some(control_plane) => of(&control_plane.binaries, &control_plane.kubeconfig),
    }
}

fn of(binaries: &Path, kubeconfig: &Path) -> Command {
    let mut command = Command::new(binaries.join("kubectl"));
    command.arg("--kubeconfig").arg(kubeconfig);
    // The discovery cache of kubectl would outlive the API server.
    command.env("KUBECACHEDIR", kubeconfig.with_file_name("kubectl-cache"));
    command
}

/// Starts a host on the bridge without routes to pods and Services, like an external client.
fn outside(folder: &Path) -> Result<Process> {
    let mut command = Command::new("unshare");
    let host = Process::start("outside", &folder.join("logs"), command.args(["--net", "sleep", "infinity"]))?;
    let id = host.id();
    process::shell(&format!(
        "until [ \"$(readlink /proc/{id}/ns/net)\" != \"$(readlink /proc/self/ns/net)\" ]; do sleep 0.05; done
         ip link add cpgen0 type veth peer name eth0 netns {id}
         ip link set cpgen0 master cpgen up
         nsenter --net=/proc/{id}/ns/net bash -c 'ip link set lo up; ip addr add 172.30.0.200/24 dev eth0; ip link set eth0 up'"
    ))?;
    Ok(host)
}

/// Creates a folder for one cluster.
fn folder(minor: Minor) -> Result<PathBuf> {
    let root = sandbox::folder().context("clusters live in a sandbox")?;
    let number = fs::read_dir(&root)?.count();
    let folder = root.join(format!("{number}-kubernetes-{}", minor.name()));
    fs::create_dir_all(folder.join("logs"))?;
    Ok(folder)
}
