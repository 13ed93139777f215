use std::path::PathBuf;

use clap::{Args, ValueEnum};

use crate::emit::report::DiffFormat;

#[cfg_attr(doc, doc = "`cpgen diff`.")]
#[derive(Args, Debug)]
pub struct Diff {
    /// What is applied now: a file or folder of manifests, `-` for standard input, or a values file, which cpgen
    /// renders first. A single document without `apiVersion` and `kind` counts as values.
    #[arg(value_name = "OLD")]
    pub old: PathBuf,
    /// What you want to apply, in the same forms as OLD.
    #[arg(value_name = "NEW")]
    pub new: PathBuf,
    /// Output format.
    #[arg(short, long, value_enum, default_value_t = DiffFormat::Text, value_name = "FORMAT")]
    pub output: DiffFormat,
    /// The changes for which the exit code is 1.
    #[arg(long, value_enum, default_value_t = FailOn::Change, value_name = "WHAT")]
    pub fail_on: FailOn,
    /// Kubernetes version of your cluster, such as `1.34`. The default is the newest.
    #[arg(long, value_name = "VERSION")]
    pub kube_version: Option<String>,
    /// Namespace for objects that do not set one.
    #[arg(short, long, value_name = "NAMESPACE", default_value = "default")]
    pub namespace: String,
    /// Also allow values to read files in this folder. By default they read only files in their own folder. Repeat it
    /// for several folders.
    #[arg(long, value_name = "DIR")]
    pub allow_files: Vec<PathBuf>,
    /// Treat OLD as manifests or as values, instead of detecting it.
    #[arg(long, value_enum, value_name = "WHAT")]
    pub old_is: Option<Side>,
    /// Treat NEW as manifests or as values, instead of detecting it.
    #[arg(long, value_enum, value_name = "WHAT")]
    pub new_is: Option<Side>,
}

/// The changes for which `cpgen diff` exits with 1. Each choice includes the risks: a refused change does no harm,
/// while data that is lost does not come back.
#[derive(Clone, Copy, Debug, PartialEq, ValueEnum)]
pub enum FailOn {
    /// Data or service at risk, points of no return, and lost PVCs, unless the values accept them.
    Risk,
    /// These, and changes that the API server would refuse.
    Refused,
    /// These, and pods that restart or stop.
    Restart,
    /// Any difference.
    Change,
    /// As `refused`, and changes that need stages which no `gitops.runner` carries out.
    Unstaged,
}

/// The input formats of `cpgen diff`.
#[derive(Clone, Copy, Debug, PartialEq, ValueEnum)]
pub enum Side {
    /// Kubernetes objects.
    Manifests,
    /// Values of cpgen, which are rendered first.
    Values,
}
