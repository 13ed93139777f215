use std::path::PathBuf;
use std::time::Duration;

use clap::Args;
use clap::builder::NonEmptyStringValueParser;

use super::Input;

const EXAMPLES: &str = "\
Examples:
  cpgen apply -f orders.yaml --dry-run                Show what would change
  cpgen apply -f orders.yaml                          Apply, in stages where needed
  cpgen apply -f orders.yaml --yes --accept metadata  Ask nothing, and pass a point of no return
  cpgen apply -f orders.yaml --rollback               Undo the change that has led to these values
  cpgen apply upgrade                                 Run the stages in a folder of `cpgen plan`";

#[cfg_attr(doc, doc = "`cpgen apply`.")]
#[derive(Args, Debug)]
#[command(after_help = EXAMPLES)]
pub struct Apply {
    /// A folder of `cpgen plan`, one stage in it, or a folder of `cpgen render`. Without it, the values are applied.
    #[arg(value_name = "DIR", conflicts_with_all = ["files", "name", "set", "set_string", "set_json", "set_file", "templates"])]
    pub folder: Option<PathBuf>,
    /// The files and flags that set values.
    #[command(flatten)]
    pub input: Input,
    /// File with findings that you accept, each with a reason.
    #[arg(long, value_name = "FILE")]
    pub exceptions: Vec<PathBuf>,
    /// Folder with your own Tera templates, as for `cpgen render`.
    #[arg(long, value_name = "DIR")]
    pub templates: Option<PathBuf>,
    /// The context of kubectl. The default is the current one.
    #[arg(long, value_name = "NAME", help_heading = "Cluster")]
    pub context: Option<String>,
    /// The kubeconfig of kubectl.
    #[arg(long, value_name = "FILE", help_heading = "Cluster")]
    pub kubeconfig: Option<PathBuf>,
    /// Ask nothing. A risk or a point of no return still stops the run unless you accept it.
    #[arg(short, long, help_heading = "Safety")]
    pub yes: bool,
    /// Go on in spite of this risk, or past this point of no return. Repeat it for several.
    #[arg(long, value_name = "RULE|STAGE", value_delimiter = ',', help_heading = "Safety")]
    pub accept: Vec<String>,
    /// Check everything and show the next changes, but change nothing.
    #[arg(long, help_heading = "Safety")]
    pub dry_run: bool,
    /// Roll back the stages of the plan that have run, the latest first.
    #[arg(long)]
    pub rollback: bool,
    /// Use server-side apply. It is used anyway for a platform that has been applied so.
    #[arg(long, help_heading = "Cluster")]
    pub server_side: bool,
    /// Give up after this long without progress: `90s`, `30m`, `2h`.
    #[arg(long, value_name = "DURATION", default_value = "30m", value_parser = duration, help_heading = "Safety")]
    pub timeout: Duration,
    /// Apply as this field manager, such as `kustomize-controller`. The default is kubectl's own name.
    #[arg(long, value_name = "NAME", value_parser = NonEmptyStringValueParser::new(), help_heading = "Cluster")]
    pub field_manager: Option<String>,
    /// Be the GitOps runner of this platform, which finds its values in the cluster.
    #[arg(long, hide = true, value_name = "NAME", requires = "runner_id", conflicts_with_all = ["folder", "files", "accept", "dry_run", "rollback"])]
    #[doc(hidden)]
    pub runner: Option<String>,
    /// The id of the values for which the runner has been started.
    #[arg(long, hide = true, value_name = "ID", requires = "runner")]
    #[doc(hidden)]
    pub runner_id: Option<String>,
    /// Print each call of kubectl, and each request through its proxy.
    #[arg(short, long, help_heading = "Cluster")]
    pub verbose: bool,
}

pub(super) fn duration(text: &str) -> Result<Duration, String> {
    let seconds = |(unit, factor): (char, u64)| text.strip_suffix(unit)?.parse::<u64>().ok()?.checked_mul(factor);
    let seconds = [('s', 1), ('m', 60), ('h', 3600), ('d', 86_400)].into_iter().find_map(seconds);
    seconds.map(Duration::from_secs).ok_or_else(|| "write a whole number with s, m, h or d, such as `30m`".to_owned())
}
