use std::path::PathBuf;

use clap::{Args, ValueEnum};

use super::Input;

#[cfg_attr(doc, doc = "`cpgen render`.")]
#[derive(Args, Debug)]
pub struct Render {
    /// The files and flags that set values.
    #[command(flatten)]
    pub input: Input,
    /// File with findings that you accept, each with a reason. Comments can do the same: `# cpgen:ignore RULE: REASON`.
    #[arg(long, value_name = "FILE")]
    pub exceptions: Vec<PathBuf>,
    /// Render only these objects: a component (`kafka`), a file (`kafka/statefulset.yaml`), a kind or `KIND/NAME`. Repeat
    /// it for several.
    #[arg(short, long, value_name = "WHAT", help_heading = "Output")]
    pub show_only: Vec<String>,
    /// Output format.
    #[arg(short, long, value_enum, default_value_t = Format::Yaml, help_heading = "Output")]
    pub output: Format,
    /// Write one file per object to this folder instead of printing.
    #[arg(long, value_name = "DIR", conflicts_with = "output", help_heading = "Output")]
    pub output_dir: Option<PathBuf>,
    /// Delete files of earlier runs that are no longer rendered, and folders of platforms that left the fleet. Files
    /// that cpgen did not write stay.
    #[arg(long, requires = "output_dir", conflicts_with = "show_only", help_heading = "Output")]
    pub prune: bool,
    /// Also write a `kustomization.yaml` that lists the files, for `kubectl apply -k` and as a base for overlays.
    #[arg(long, requires = "output_dir", help_heading = "Output")]
    pub kustomization: bool,
    /// Write a Helm chart of the objects to this folder. It replaces the chart of an earlier run.
    #[arg(long, value_name = "DIR", conflicts_with_all = ["output", "output_dir", "show_only", "fleet"], help_heading = "Output")]
    pub chart: Option<PathBuf>,
    /// Folder with your own Tera templates. They replace built-in templates of the same path or add objects. `cpgen
    /// show templates` lists the built-in ones.
    #[arg(long, value_name = "DIR")]
    pub templates: Option<PathBuf>,
    /// Render every values file in this folder, and `values.yaml` in each of its folders, each to its own folder in
    /// --output-dir. Files of --values apply to all of them.
    #[arg(long, value_name = "DIR", requires = "output_dir", conflicts_with_all = ["name", "show_only"])]
    pub fleet: Option<PathBuf>,
}

/// The output formats of `cpgen render`.
#[derive(Clone, Copy, Debug, PartialEq, ValueEnum)]
pub enum Format {
    /// YAML documents, separated by `---`.
    Yaml,
    /// One JSON object of kind List.
    Json,
    /// One `kind/name` per line.
    Name,
}
