//! Real nodes: kubelet, containerd and kube-proxy, each node in its own namespaces on a bridge.

use std::fs;
use std::os::unix::fs::PermissionsExt;
use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::Result;

use super::control_plane::SERVICES;
use super::process::{Process, run, shell};
use crate::real::build;
use crate::real::sandbox;

/// A node with real software on simulated hardware.
pub struct Node {
    /// The name in `kubectl get nodes`.
    pub name: String,
    /// Its address on the bridge.
    pub address: String,
    /// The content of its disks and everything else that survives a power failure.
    pub folder: PathBuf,
    index: usize,
    cgroup: String,
    process: Option<Process>,
    /// The PID of its first process in the sandbox.
    first: String,
}

impl Node {
    /// Returns the node with this number, counted from 1. It is switched off.
    pub fn new(index: usize, folder: &Path) -> Node {
        let name = format!("node{index}");
        let root = sandbox::folder().unwrap_or_else(|| folder.to_path_buf());
        Node {
            address: format!("172.30.0.{}", 10 + index),
            folder: folder.join(&name),
            cgroup: format!("{}/{name}", sandbox::cgroup(&root)),
            name,
            index,
            process: None,
            first: String::new(),
        }
    }

    /// Returns the zone in its label. The nodes are spread over three zones.
    pub fn zone(&self) -> String {
        format!("zone-{}", (b'a' + ((self.index - 1) % 3) as u8) as char)
    }

    /// Gives its disks a file system of their own: replicas only move to disks with room, and the machine's may be full.
    pub fn mount_disks(&self) -> Result<()> {
        fs::create_dir_all(self.disks())?;
        run(Command::new("mount").args(["-t", "tmpfs", "-o", "size=8g", "tmpfs"]).arg(self.disks())).map(drop)
    }

    /// Puts its empty disks on the machine's. In memory, a pod's files would count against its limit for good.
    pub fn use_real_disks(&self) -> Result<()> {
        self.shell(&format!("cp --archive {0} {0}-real; mount --bind {0}-real {0}", self.disks().display())).map(drop)
    }

    /// Returns the folder of its memory cgroup.
    pub fn memory_cgroup(&self) -> PathBuf {
        let first_version = Path::new("/sys/fs/cgroup/memory");
        if first_version.is_dir() { first_version } else { Path::new("/sys/fs/cgroup") }.join(&self.cgroup)
    }

    /// Switches the node on, for the first time or after a failure.
    pub fn start(&mut self, binaries: &Path, kubeconfig: &Path) -> Result<()> {
        fs::create_dir_all(&self.folder)?;
        make_cgroups(&self.cgroup)?;
        let runtime = self.folder.join("runtime");
        fs::write(&runtime, include_str!("runtime.sh"))?;
        fs::set_permissions(&runtime, fs::Permissions::from_mode(0o755))?;
        let mut command = Command::new("unshare");
        command
            .args(["--mount", "--net", "--uts", "--ipc", "--pid", "--fork", "--kill-child=KILL", "bash", "-c"])
            .arg(include_str!("node.sh"))
            .env("FOLDER", &self.folder)
            .env("BINARIES", binaries)
            .env("CONTAINERD", build::containerd()?)
            .env("NAME", &self.name)
            .env("ZONE", self.zone())
            .env("INDEX", self.index.to_string())
            .env("KUBECONFIG", kubeconfig)
            .env("CGROUP", &self.cgroup)
            .env("STORE", build::store()?)
            .env("PAUSE", build::PAUSE)
            .env("CNI", build::CNI)
            .env("RUNTIME", &runtime);
        let process = Process::start("node", &self.folder, &mut command)?;
        // The network namespace of the node belongs to the child of `unshare`.
        let link = format!("cpgen{}", self.index);
        self.first = shell(&format!(
            "until child=$(pgrep -P {parent}); do sleep 0.05; done
             until [ \"$(readlink /proc/$child/ns/net)\" != \"$(readlink /proc/self/ns/net)\" ]; do sleep 0.05; done
             ip link del {link} 2>/dev/null || true
             ip link add {link} type veth peer name eth0 netns $child
             ip link set {link} master cpgen up
             ip route replace 10.244.{index}.0/24 via {address}
             echo $child",
            parent = process.id(),
            index = self.index,
            address = self.address,
        ))?
        .trim()
        .to_string();
        self.process = Some(process);
        Ok(())
    }

    /// Runs a shell script in the mount namespace of the node.
    pub fn shell(&self, script: &str) -> Result<String> {
        run(Command::new("nsenter").args(["-t", &self.first, "-m", "bash", "-euc", script]))
    }

    /// Gives the node the images of an archive.
    pub fn import(&self, archive: &Path) -> Result<()> {
        run(self.images()?.arg("import").arg(archive)).map(drop)
    }

    /// Gives one of its images a further name.
    pub fn tag(&self, image: &str, name: &str) -> Result<()> {
        run(self.images()?.args(["tag", image, name])).map(drop)
    }

    fn images(&self) -> Result<Command> {
        let mut ctr = Command::new("nsenter");
        ctr.args(["-t", &self.first, "-m", "-p"])
            .arg(build::containerd()?.join("ctr"))
            .args(["-n", "k8s.io", "images"]);
        Ok(ctr)
    }

    /// Starts kube-router in the node's network, with nothing but its firewall.
    pub fn start_firewall(&self, kubeconfig: &Path) -> Result<Process> {
        let mut command = Command::new("nsenter");
        command.args(["-t", &self.first, "-n", "-u"]).arg(build::go::build("kube-router")?.join("kube-router"));
        command.args(["--run-firewall", "--run-router=false", "--run-service-proxy=false", "--enable-cni=false"]);
        command.args(["--hostname-override", &self.name, "--service-cluster-ip-range", SERVICES]);
        Process::start("kube-router", &self.folder, command.arg("--kubeconfig").arg(kubeconfig))
    }

    /// Simulates a power failure: all processes die at once.
    pub fn fail(&mut self) {
        self.process = None;
    }

    /// Pulls or plugs its network cable. Its processes go on.
    pub fn connect(&self, is_connected: bool) -> Result<()> {
        shell(&format!("ip link set cpgen{} {}", self.index, if is_connected { "up" } else { "down" })).map(drop)
    }

    /// Returns the folder of its disks.
    pub fn disks(&self) -> PathBuf {
        self.folder.join("disks")
    }

    /// Returns the folder of one disk.
    pub fn disk(&self, number: usize) -> PathBuf {
        self.disks().join(format!("disk{number}"))
    }
}

/// Creates a cgroup in every hierarchy and removes old cgroups below it. They would not survive a real power failure,
/// and the kubelet waits three seconds for each. The kubelet requires its root cgroup, with CPUs and memory assigned.
/// Pods request little CPU, so the node gets a high weight; otherwise other work on the machine would starve them.
fn make_cgroups(path: &str) -> Result<()> {
    shell(&format!(
        "find /sys/fs/cgroup/{path} /sys/fs/cgroup/*/{path} -mindepth 1 -depth -type d -exec rmdir {{}} + \
           2>/dev/null || true
         if [ -e /sys/fs/cgroup/cgroup.controllers ]; then
           mkdir -p /sys/fs/cgroup/{path}
           for group in /sys/fs/cgroup $(dirname /sys/fs/cgroup/{path}); do
             for controller in cpu cpuset memory pids io; do
               echo +$controller >$group/cgroup.subtree_control 2>/dev/null || true
             done
           done
           for group in $(dirname {path}) {path}; do
             echo 10000 >/sys/fs/cgroup/$group/cpu.weight 2>/dev/null || true
           done
         else
           for root in /sys/fs/cgroup/*/; do
             [ -w $root/cgroup.procs ] && mkdir -p \"$root/{path}\" || true
           done
           for group in $(dirname {path}) {path}; do
             for file in cpuset.cpus cpuset.mems; do
               cat /sys/fs/cgroup/cpuset/$file >/sys/fs/cgroup/cpuset/$group/$file
             done
             echo 100000 >/sys/fs/cgroup/cpu/$group/cpu.shares 2>/dev/null || true
           done
         fi"
    ))?;
    Ok(())
}
