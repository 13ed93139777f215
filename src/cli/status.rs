use std::path::PathBuf;
use std::time::Duration;

use clap::{Args, ValueEnum};
use kube_verdict::text::label_value;

use super::apply::duration;

#[cfg_attr(doc, doc = "`cpgen status`.")]
#[derive(Args, Debug)]
#[command(after_help = EXAMPLES)]
pub struct Status {
    /// Name of the platform. Without it, all platforms of the namespace are shown.
    #[arg(value_name = "NAME", value_parser = name)]
    pub name: Option<String>,
    /// The namespace. The default is that of the context.
    #[arg(short, long, value_name = "NAMESPACE", value_parser = name)]
    pub namespace: Option<String>,
    /// Look in all namespaces.
    #[arg(short = 'A', long, conflicts_with = "namespace")]
    pub all_namespaces: bool,
    /// Output format.
    #[arg(short, long, value_enum, default_value_t = StatusFormat::Text)]
    pub output: StatusFormat,
    /// Wait until the platform is healthy, all pods are updated, and no Job runs.
    #[arg(long)]
    pub wait: bool,
    /// Give up waiting after this long: `90s`, `30m`, `2h`.
    #[arg(long, value_name = "DURATION", default_value = "30m", value_parser = duration, requires = "wait")]
    pub timeout: Duration,
    /// Measure the disks of every pod, with one call of kubectl each.
    #[arg(long)]
    pub all_disks: bool,
    /// The context of kubectl. The default is the current one.
    #[arg(long, value_name = "NAME", help_heading = "Cluster")]
    pub context: Option<String>,
    /// The kubeconfig of kubectl.
    #[arg(long, value_name = "FILE", help_heading = "Cluster")]
    pub kubeconfig: Option<PathBuf>,
    /// Print each call of kubectl, and each request through its proxy.
    #[arg(short, long, help_heading = "Cluster")]
    pub verbose: bool,
}

const EXAMPLES: &str = "Examples:
  cpgen status -n streaming
  cpgen status orders -n streaming --wait --timeout 10m
  cpgen status -A -o json

Exit codes: 0 healthy; 1 not healthy; 2 wrong usage; 3 unknown.";

/// The formats of `cpgen status`.
#[derive(Clone, Copy, Debug, PartialEq, ValueEnum)]
pub enum StatusFormat {
    /// One screen for each platform.
    Text,
    /// All facts, for programs.
    Json,
}

/// The name becomes part of a label selector.
pub(super) fn name(text: &str) -> Result<String, String> {
    let is_valid = !text.is_empty() && label_value(text).is_empty();
    is_valid.then(|| text.to_owned()).ok_or_else(|| "write a name of up to 63 letters, digits and `-`".to_owned())
}
