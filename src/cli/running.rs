//! The commands for a running platform that need no values file.

use std::path::PathBuf;
use std::time::Duration;

use clap::Args;

use super::StatusFormat;
use super::apply::duration;
use super::status::name;

#[cfg_attr(doc, doc = "The flags that choose a cluster.")]
#[derive(Args, Clone, Debug, Default)]
#[command(next_help_heading = "Cluster")]
pub struct Connection {
    /// The context of kubectl. The default is the current one.
    #[arg(long, value_name = "NAME")]
    pub context: Option<String>,
    /// The kubeconfig of kubectl.
    #[arg(long, value_name = "FILE")]
    pub kubeconfig: Option<PathBuf>,
    /// Print each call of kubectl, and each request through its proxy.
    #[arg(short, long)]
    pub verbose: bool,
}

#[cfg_attr(doc, doc = "The flags that choose a running platform.")]
#[derive(Args, Clone, Debug)]
#[command(next_help_heading = "Platform")]
pub struct Address {
    /// Name of the platform. The default is the only one in the namespace.
    #[arg(long, value_name = "NAME", value_parser = name)]
    pub name: Option<String>,
    /// The namespace. The default is that of the context.
    #[arg(short, long, value_name = "NAMESPACE", value_parser = name)]
    pub namespace: Option<String>,
    /// The flags that choose a cluster.
    #[command(flatten)]
    pub connection: Connection,
}

#[cfg_attr(doc, doc = "The flags that say what a run may do.")]
#[derive(Args, Clone, Debug)]
#[command(next_help_heading = "Safety")]
pub struct Consent {
    /// Ask nothing. A risk still stops the run unless you accept it.
    #[arg(short, long)]
    pub yes: bool,
    /// Go on in spite of this risk. Repeat it for several.
    #[arg(long, value_name = "RULE", value_delimiter = ',')]
    pub accept: Vec<String>,
    /// Check everything and show the next changes, but change nothing.
    #[arg(long)]
    pub dry_run: bool,
    /// Give up after this long without progress: `90s`, `30m`, `2h`.
    #[arg(long, value_name = "DURATION", default_value = "30m", value_parser = duration)]
    pub timeout: Duration,
}

#[cfg_attr(doc, doc = "`cpgen forward`.")]
#[derive(Args, Debug)]
pub struct Forward {
    /// Name of the platform, like `--name`.
    #[arg(value_name = "NAME", value_parser = name, conflicts_with = "name")]
    pub platform: Option<String>,
    /// Also listen on this IP of your machine, such as that of Docker's bridge. Whoever reaches it can use the ports.
    #[arg(long = "address", value_name = "IP", value_delimiter = ',')]
    pub further_addresses: Vec<std::net::IpAddr>,
    /// The platform.
    #[command(flatten)]
    pub address: Address,
}

#[cfg_attr(doc, doc = "`cpgen history`.")]
#[derive(Args, Debug)]
pub struct History {
    /// Name of the platform, like `--name`.
    #[arg(value_name = "NAME", value_parser = name, conflicts_with = "name")]
    pub platform: Option<String>,
    /// Output format.
    #[arg(short, long, value_enum, default_value_t = StatusFormat::Text)]
    pub output: StatusFormat,
    /// The platform.
    #[command(flatten)]
    pub address: Address,
}

#[cfg_attr(doc, doc = "`cpgen rollback`.")]
#[derive(Args, Debug)]
pub struct Rollback {
    /// A revision of `cpgen history`. The default is the last one that has run before the current one.
    #[arg(value_name = "REVISION")]
    pub revision: Option<u64>,
    /// Folder with your own Tera templates, if that revision was applied with them.
    #[arg(long, value_name = "DIR")]
    pub templates: Option<PathBuf>,
    /// File with findings that you accept, if that revision was applied with one.
    #[arg(long, value_name = "FILE")]
    pub exceptions: Vec<PathBuf>,
    /// Apply as this field manager, such as `kustomize-controller`.
    #[arg(long, value_name = "NAME", value_parser = clap::builder::NonEmptyStringValueParser::new())]
    pub field_manager: Option<String>,
    /// The platform.
    #[command(flatten)]
    pub address: Address,
    /// What the run may do.
    #[command(flatten)]
    pub consent: Consent,
}

#[cfg_attr(doc, doc = "`cpgen restart`.")]
#[derive(Args, Debug)]
pub struct Restart {
    /// A component such as `kafka`, a StatefulSet or Deployment, or a pod. The default is all pods.
    #[arg(value_name = "COMPONENT|POD")]
    pub pods: Option<String>,
    /// Give this pod of a broker, controller or ZooKeeper an empty disk, if the other nodes have all its data. This deletes the PVC.
    /// If the pod has several disks, name those that go.
    #[arg(long, value_name = "DISK", requires = "pods", num_args = 0..=1, require_equals = true, value_delimiter = ',')]
    pub replace_disk: Option<Vec<String>>,
    /// The platform.
    #[command(flatten)]
    pub address: Address,
    /// What the run may do.
    #[command(flatten)]
    pub consent: Consent,
}

#[cfg_attr(doc, doc = "`cpgen uninstall`.")]
#[derive(Args, Debug)]
pub struct Uninstall {
    /// Name of the platform, like `--name`. One of both is required.
    #[arg(value_name = "NAME", value_parser = name, conflicts_with = "name", required_unless_present = "name")]
    pub platform: Option<String>,
    /// Also delete the PVCs with all data. This needs `--accept delete-pvc` too.
    #[arg(long, alias = "delete-pvc")]
    pub delete_pvcs: bool,
    /// The platform.
    #[command(flatten)]
    pub address: Address,
    /// What the run may do.
    #[command(flatten)]
    pub consent: Consent,
}

#[cfg_attr(doc, doc = "`cpgen report`.")]
#[derive(Args, Debug)]
pub struct Report {
    /// Name of the platform, like `--name`.
    #[arg(value_name = "NAME", value_parser = name, conflicts_with = "name")]
    pub platform: Option<String>,
    /// The archive to write; `-` is standard output. The default is `NAME-report-TIME.tar.gz`.
    #[arg(short, long, value_name = "FILE")]
    pub output: Option<PathBuf>,
    /// The number of lines from the end of each log.
    #[arg(long, value_name = "LINES", default_value_t = 20_000)]
    pub tail: usize,
    /// The platform.
    #[command(flatten)]
    pub address: Address,
}

#[cfg_attr(doc, doc = "The flags of `cpgen show values` that read a cluster.")]
#[derive(Args, Debug)]
#[command(next_help_heading = "Running platform")]
pub struct Live {
    /// Print the values that the platform in the cluster runs with.
    #[arg(long, conflicts_with_all = ["files", "origin", "defaults", "set", "set_string", "set_json", "set_file", "kube_version"])]
    pub live: bool,
    /// Print those of this revision of `cpgen history`.
    #[arg(long, value_name = "N", requires = "live")]
    pub revision: Option<u64>,
    /// Write `values.yaml` to this new folder, with the schemas and queries that it names.
    #[arg(long, value_name = "DIR", requires = "live")]
    pub output_dir: Option<PathBuf>,
    /// The flags that choose a cluster.
    #[command(flatten)]
    pub connection: Connection,
}
