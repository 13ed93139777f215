use std::path::PathBuf;

use clap::{Args, Subcommand};

use super::Input;
use super::examples;

const DRILL: &str = "\n\nThe first stage changes nothing. Alone it is a drill: cpgen apply plan/01-drill";

/// `cpgen plan`.
#[derive(Debug, Subcommand)]
#[command(defer = true)]
pub enum Plan {
    /// Write the stages and rollbacks that lead safely from the running values to new ones.
    Change(PlanChange),
    /// Reassign partitions evenly over the brokers, also those of an external Kafka.
    #[command(after_help = examples::of("plan rebalance"))]
    Rebalance(PlanInput),
    /// Fail over from the source of a mirror to this platform, or make this platform the copy again.
    #[command(after_help = examples::of("plan failover") + DRILL)]
    Failover(PlanFailover),
    /// Stop the platform, take VolumeSnapshots of all its PVCs, and start it again.
    #[command(after_help = examples::of("plan backup"))]
    Backup(PlanBackup),
    /// Make a platform from the VolumeSnapshots of a backup.
    #[command(after_help = examples::of("plan restore"))]
    Restore(PlanRestore),
    /// Take over a release of cp-helm-charts or of Bitnami's chart in place, one pod at a time.
    #[command(after_help = examples::of("plan takeover"))]
    Takeover(PlanTakeover),
    /// Migrate from ZooKeeper to KRaft and version 8. Prefer `cpgen plan change`, with the target in the values.
    #[command(after_help = examples::of("plan kraft"))]
    Kraft(PlanKraft),
    /// Change the number of KRaft controllers. Prefer `cpgen plan change`, with the target in the values.
    #[command(after_help = examples::of("plan controllers"))]
    Controllers(PlanControllers),
}

#[cfg_attr(doc, doc = "The flags of all plans.")]
#[derive(Args, Debug)]
pub struct PlanInput {
    /// The files and flags that set values.
    #[command(flatten)]
    pub input: Input,
    /// File with findings that you accept, each with a reason.
    #[arg(long, value_name = "FILE")]
    pub exceptions: Vec<PathBuf>,
    /// Folder with your own Tera templates, as for `cpgen render`.
    #[arg(long, value_name = "DIR")]
    pub templates: Option<PathBuf>,
    /// Folder for the stages. Each gets a folder in it, with manifests and a page.
    #[arg(long, value_name = "DIR", default_value = "plan")]
    pub output_dir: PathBuf,
}

#[cfg_attr(doc, doc = "`cpgen plan change`.")]
#[derive(Args, Debug)]
#[command(
    mut_arg("files", |files| files.help("Base values file for both OLD and NEW. Repeat it for several").long_help(None)),
    after_help = examples::of("plan change") + "\n\nFlags that set values apply to both OLD and NEW."
)]
pub struct PlanChange {
    /// The values file of the platform as it runs, or `-` for standard input.
    #[arg(value_name = "OLD")]
    pub old: PathBuf,
    /// The values file of the platform that you want.
    #[arg(value_name = "NEW")]
    pub new: PathBuf,
    /// Plan although no order of stages avoids this risk. Repeat it for several.
    #[arg(long, value_name = "RULE", value_delimiter = ',')]
    pub accept: Vec<String>,
    /// What both sides share, and where the plan is written.
    #[command(flatten)]
    pub plan: PlanInput,
}

#[cfg_attr(doc, doc = "`cpgen plan failover`.")]
#[derive(Args, Debug)]
pub struct PlanFailover {
    /// The key in `mirrors`. Needed if there are several.
    #[arg(long, value_name = "NAME")]
    pub mirror: Option<String>,
    /// Do not wait for the source. What has no copy yet is lost.
    #[arg(long, conflicts_with = "back")]
    pub source_lost: bool,
    /// Fail back: empty the topics of this former source, and start its stopped mirror.
    #[arg(long)]
    pub back: bool,
    /// With --back, also delete the records in these ranges, as the drill has printed them. Repeat it for several.
    #[arg(long, value_name = "RANGE", value_delimiter = ',', requires = "back", conflicts_with = "discard_uncopied")]
    pub discard: Vec<String>,
    /// With --back, delete all records that the other platform lacks, also those that arrive after the drill.
    #[arg(long, requires = "back")]
    pub discard_uncopied: bool,
    /// The platform with the mirror, and where the plan is written.
    #[command(flatten)]
    pub plan: PlanInput,
}

#[cfg_attr(doc, doc = "`cpgen plan backup`.")]
#[derive(Args, Debug)]
pub struct PlanBackup {
    /// The VolumeSnapshotClass. The default is that of each PVC's driver.
    #[arg(long, value_name = "NAME")]
    pub snapshot_class: Option<String>,
    /// The platform, and where the plan is written.
    #[command(flatten)]
    pub plan: PlanInput,
}

#[cfg_attr(doc, doc = "`cpgen plan restore`.")]
#[derive(Args, Debug)]
pub struct PlanRestore {
    /// The output of `kubectl get volumesnapshots,volumesnapshotcontents -o yaml`, or `-` for standard input.
    #[arg(value_name = "FILE")]
    pub snapshots: PathBuf,
    /// Name of the backup. Needed if the file has several.
    #[arg(long, value_name = "NAME")]
    pub backup: Option<String>,
    /// Make the VolumeSnapshots again from their contents, as in another cluster. Another namespace implies it.
    #[arg(long)]
    pub copy_snapshots: bool,
    /// The platform to make, and where the plan is written.
    #[command(flatten)]
    pub plan: PlanInput,
}

#[cfg_attr(doc, doc = "`cpgen plan takeover`.")]
#[derive(Args, Debug)]
pub struct PlanTakeover {
    /// The live objects of the release, from `kubectl get -o yaml`. For cp-helm-charts, the output of `helm get manifest` works too.
    #[arg(value_name = "FILE")]
    pub objects: PathBuf,
    /// Name of the Helm release. Needed if the file has several.
    #[arg(long, value_name = "NAME")]
    pub release: Option<String>,
    /// Let the Job pass although the running brokers have settings with this risk that the plan cannot see. Repeat it for several.
    #[arg(long, value_name = "RULE", value_delimiter = ',')]
    pub accept: Vec<String>,
    /// The platform that it becomes, and where the plan is written.
    #[command(flatten)]
    pub plan: PlanInput,
}

#[cfg_attr(doc, doc = "`cpgen plan kraft`.")]
#[derive(Args, Debug)]
pub struct PlanKraft {
    /// The platform, and where the plan is written.
    #[command(flatten)]
    pub plan: PlanInput,
    /// The version of Confluent Platform at the end. Without it, the default of `platform.version`.
    #[arg(long, value_name = "VERSION")]
    pub to: Option<String>,
}

#[cfg_attr(doc, doc = "`cpgen plan controllers`.")]
#[derive(Args, Debug)]
pub struct PlanControllers {
    /// The platform, and where the plan is written.
    #[command(flatten)]
    pub plan: PlanInput,
    /// The number of controllers at the end. The default is that of the values.
    #[arg(long, value_name = "NUMBER")]
    pub replicas: Option<u32>,
}
