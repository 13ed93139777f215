//! The command line: names, flags, help. No behaviour.
//!
//! clap builds only the flags of the command that runs. A plain doc comment on a struct of flags would then replace the help of that
//! command, so these have `cfg_attr(doc)`.

mod apply;
mod diff;
mod examples;
mod import;
mod overview;
mod plan;
mod render;
mod running;
mod secrets;
mod status;

use std::path::PathBuf;

use clap::{ArgAction, Args, Parser, Subcommand, ValueEnum};
use clap_complete::Shell;
use kube_verdict::admission::Standard;

pub use apply::Apply;
pub use diff::{Diff, FailOn, Side};
pub use import::{Bitnami, Cfk, CpHelmCharts, Import, NewPlatform, Printed, Resources, Schemas};
pub use plan::{
    Plan, PlanBackup, PlanChange, PlanControllers, PlanFailover, PlanInput, PlanKraft, PlanRestore, PlanTakeover,
};
pub use render::{Format, Render};
pub use running::{Address, Connection, Consent, Forward, History, Live, Report, Restart, Rollback, Uninstall};
pub use secrets::{ClientLibrary, Secrets, ShowClient};
pub use status::{Status, StatusFormat};

use crate::emit::report::ReportFormat;
use overview::Overview;

pub use crate::moved::in_cli::*;

/// Render checked Kubernetes manifests for Confluent Platform, and operate the running platforms.
#[derive(Debug, Parser)]
#[command(name = "cpgen", version, max_term_width = 100, with_overview(), after_help = EXIT_CODES)]
pub struct Cli {
    /// When to colour messages.
    #[arg(long, global = true, value_enum, default_value_t = Colour::Auto, value_name = "WHEN", display_order = 1000)]
    pub color: Colour,
    /// The command to run.
    #[command(subcommand)]
    pub command: Command,
}

const EXIT_CODES: &str = "Exit codes: 0 done; 1 findings or differences; 2 wrong usage or wrong values; \
                          3 something could not be read or written.";

/// When to colour messages.
#[derive(Clone, Copy, Debug, PartialEq, ValueEnum)]
pub enum Colour {
    /// Only on a terminal, and only if NO_COLOR is not set.
    Auto,
    /// Always.
    Always,
    /// Never.
    Never,
}

/// The commands.
#[derive(Debug, Subcommand)]
#[command(defer = true)]
pub enum Command {
    /// Render the manifests of a platform, for `kubectl apply -f -`.
    #[command(after_help = examples::of("render"))]
    Render(Render),
    /// Check offline if the Kubernetes API server would accept manifests.
    #[command(version)]
    #[command(after_help = examples::of("validate"))]
    Validate(Validate),
    /// Check offline if Kafka would accept the settings in manifests or properties files.
    #[command(after_help = examples::of("lint"))]
    Lint(Lint),
    /// Show what applying NEW over OLD does: refusals, pod restarts, risks and lost PVCs.
    #[command(after_help = examples::of("diff"))]
    Diff(Diff),
    /// Write the stages of a change: manifests, checks and rollbacks.
    #[command(subcommand)]
    #[command(after_help = examples::of("plan"))]
    Plan(Plan),
    /// Install, change, scale or upgrade a platform with your kubectl, in safe stages.
    Apply(Apply),
    /// Show whether a running platform is healthy, and the cause of each problem.
    Status(Status),
    /// Make the brokers and HTTP servers of a running platform reachable on localhost.
    #[command(after_help = examples::of("forward"))]
    Forward(Forward),
    /// List the last ten revisions of a running platform.
    #[command(after_help = examples::of("history"))]
    History(History),
    /// Bring a running platform back to the values of an earlier revision.
    #[command(after_help = examples::of("rollback"))]
    Rollback(Rollback),
    /// Restart pods, each when the ISRs and the quorum allow it.
    #[command(after_help = examples::of("restart"))]
    Restart(Restart),
    /// Remove a platform in the order that Kafka needs. PVCs and Secrets stay.
    #[command(after_help = examples::of("uninstall"))]
    Uninstall(Uninstall),
    /// Write an archive for a bug report: status, objects, events and logs, without passwords.
    #[command(after_help = examples::of("report"))]
    Report(Report),
    /// Make the CAs, certificates and passwords that the values name, as manifests of Secrets.
    #[command(after_help = examples::of("secrets"))]
    Secrets(Secrets),
    /// Make values from those of a Helm chart, an operator, or a running Kafka.
    #[command(subcommand)]
    #[command(after_help = examples::of("import"))]
    Import(Import),
    /// Show a platform's values, addresses, images, requirements, resources or diagram.
    #[command(subcommand)]
    #[command(after_help = examples::of("show"))]
    Show(Show),
    /// Create a values file to start from.
    #[command(after_help = examples::of("init"))]
    Init(Init),
    /// Explain a key of the values, a rule or an alert, or search them for a word.
    #[command(after_help = examples::of("explain"))]
    Explain(Explain),
    /// Print the completion script for a shell.
    #[command(after_help = examples::of("completion"))]
    Completion {
        /// The shell.
        shell: Shell,
    },
    /// Write the man pages, for packages.
    #[command(hide = true)]
    Man {
        /// The folder for them.
        folder: PathBuf,
    },
    /// Print the version, like `--version`.
    #[command(hide = true)]
    Version,
}

#[cfg_attr(doc, doc = "The files and flags that set values.")]
#[derive(Args, Clone, Debug, Default)]
pub struct Input {
    /// Name of the platform. Overrides `name` in the values.
    #[arg(long, value_name = "NAME", help_heading = "Values")]
    pub name: Option<String>,
    /// The name of the platform if neither the values nor the command line set one.
    #[arg(skip)]
    pub file_name: Option<String>,
    /// Values file; `-` reads standard input. The default is values.yaml in the current folder. Repeat it to merge
    /// several files: later files override earlier ones, lists are replaced, and `null` unsets a value.
    #[arg(short = 'f', long = "values", value_name = "FILE", help_heading = "Values")]
    pub files: Vec<PathBuf>,
    /// Namespace of all objects. Overrides `namespace` in the values.
    #[arg(short, long, value_name = "NAMESPACE", help_heading = "Values")]
    pub namespace: Option<String>,
    /// Set a value: `kafka.replicas=5`. Separate several with commas. `{a,b}` is a list, `\,` a comma in a value, and
    /// `\.` a dot in a key: `kafka.podLabels.example\.com/team=data`.
    #[arg(long = "set", value_name = "PATH=VALUE", help_heading = "Values")]
    pub set: Vec<String>,
    /// Set a string, even if it looks like a number or boolean.
    #[arg(long, value_name = "PATH=TEXT", help_heading = "Values")]
    pub set_string: Vec<String>,
    /// Set a JSON value: `images.pullSecrets=["regcred"]`.
    #[arg(long, value_name = "PATH=JSON", help_heading = "Values")]
    pub set_json: Vec<String>,
    /// Set a value to the content of a file.
    #[arg(long, value_name = "PATH=FILE", help_heading = "Values")]
    pub set_file: Vec<String>,
    /// Also allow values, templates and fleets to read files in this folder. By default they read only files in their
    /// own folder. Repeat it for several folders.
    #[arg(long, value_name = "DIR", help_heading = "Values")]
    pub allow_files: Vec<PathBuf>,
    /// Kubernetes version of your cluster, such as `1.34`. Overrides `kubernetes.version` in the values.
    #[arg(long, value_name = "VERSION", help_heading = "Values")]
    pub kube_version: Option<String>,
}

#[cfg_attr(doc, doc = "`cpgen validate`.")]
#[derive(Args, Debug)]
pub struct Validate {
    /// Files, folders (all .yaml, .yml and .json files in them), or `-` for standard input, the default.
    #[arg(value_name = "FILE|DIR|-")]
    pub paths: Vec<PathBuf>,
    /// Kubernetes version to check against: `1.34`, `v1.34` or `1.34.2`, or a range: `1.34..1.36`, `1.34..latest`.
    /// Repeat it for several. The default is `latest`.
    #[arg(long, alias = "kubernetes-version", value_name = "VERSION", help_heading = "Schemas")]
    pub kube_version: Vec<String>,
    /// CRDs for custom resources in the manifests, or a folder with a catalog of schemas
    /// (`GROUP/KIND_VERSION.json`). CRDs among the manifests are always used.
    #[arg(long, value_name = "FILE|DIR", help_heading = "Schemas")]
    pub crd: Vec<PathBuf>,
    /// Where to look up schemas: an OpenAPI document, a folder, or a path with variables such as `{{ .ResourceKind }}`.
    /// The built-in schemas are used last; add `default` to use them earlier.
    #[arg(long, alias = "schema-location", value_name = "FILE|DIR|TEMPLATE", help_heading = "Schemas")]
    pub schema: Vec<String>,
    /// Report unknown fields and duplicate keys as errors.
    #[arg(long, value_name = "BOOL", default_value_t = true, num_args = 0..=1, require_equals = true,
          default_missing_value = "true", action = ArgAction::Set)]
    pub strict: bool,
    /// Check only the schemas, and not the other validation rules of the API server.
    #[arg(long, help_heading = "Schemas")]
    pub schemas_only: bool,
    /// How you apply the manifests. With `server-side`, list items must have unique merge keys.
    #[arg(long, value_enum, default_value_t = ApplyMode::ClientSide, value_name = "MODE")]
    pub apply_mode: ApplyMode,
    /// The Pod Security Standard of namespaces that are not among the manifests: `baseline`, `restricted`, or that of a
    /// version, `restricted:v1.30`. The labels of a Namespace among the manifests win.
    #[arg(long, value_name = "LEVEL")]
    pub pod_security: Option<Standard>,
    /// Allow duplicate keys. The last one counts, as in kubectl.
    #[arg(long)]
    pub allow_duplicate_keys: bool,
    /// File with findings that you accept, each with a reason. Comments can do the same: `# cpgen:ignore RULE: REASON`.
    #[arg(long, value_name = "FILE")]
    pub exceptions: Vec<PathBuf>,
    /// Do not check these kinds: `Secret,apps/v1/Deployment`.
    #[arg(long, value_name = "KINDS")]
    pub skip: Vec<String>,
    /// Report these kinds as errors: `Secret,apps/v1/Deployment`.
    #[arg(long, value_name = "KINDS")]
    pub reject: Vec<String>,
    /// Skip objects without a schema, such as unknown custom resources.
    #[arg(long, help_heading = "Schemas")]
    pub ignore_missing_schemas: bool,
    /// Ignore files whose path matches this regular expression.
    #[arg(long, value_name = "REGEX")]
    pub ignore_filename_pattern: Vec<String>,
    /// Print the number of valid and invalid objects.
    #[arg(long, help_heading = "Output")]
    pub summary: bool,
    /// Also print valid and skipped objects.
    #[arg(long, help_heading = "Output")]
    pub verbose: bool,
    /// Output format.
    #[arg(short, long, value_enum, default_value_t = ReportFormat::Text, value_name = "FORMAT", help_heading = "Output")]
    pub output: ReportFormat,
    /// Succeed even if there are no objects.
    #[arg(long)]
    pub allow_empty: bool,
    /// Stop after the first file with an error.
    #[arg(long)]
    pub exit_on_error: bool,
    /// File name for standard input in the output.
    #[arg(long, value_name = "NAME", default_value = "stdin", help_heading = "Output")]
    pub stdin_filename: String,
    /// Number of files to check in parallel. The default is the number of processors.
    #[arg(short = 'n', value_name = "NUMBER")]
    pub workers: Option<usize>,
    /// A flag of kubeconform. cpgen refuses it and says why.
    #[arg(long, hide = true)]
    pub cache: Option<String>,
    /// A flag of kubeconform. cpgen refuses it and says why.
    #[arg(long, hide = true)]
    pub insecure_skip_tls_verify: bool,
    /// A flag of kubeconform. cpgen refuses it and says why.
    #[arg(long, hide = true)]
    pub debug: bool,
    /// kubeconform's flag for the version.
    #[arg(short = 'v', hide = true, action = ArgAction::Version)]
    pub print_version: Option<bool>,
}

#[cfg_attr(doc, doc = "`cpgen lint`.")]
#[derive(Args, Debug)]
pub struct Lint {
    /// Properties files, manifests and Compose files, folders of them, or `-` for standard input, the default.
    #[arg(value_name = "FILE|DIR|-", conflicts_with = "files")]
    pub paths: Vec<PathBuf>,
    /// The files and flags that set values.
    #[command(flatten)]
    pub input: Input,
    /// File with findings that you accept, each with a reason. Comments can do the same: `# cpgen:ignore RULE: REASON`.
    #[arg(long, value_name = "FILE")]
    pub exceptions: Vec<PathBuf>,
    /// Print the number of valid and invalid objects.
    #[arg(long)]
    pub summary: bool,
    /// Output format.
    #[arg(short, long, value_enum, default_value_t = ReportFormat::Text, value_name = "FORMAT")]
    pub output: ReportFormat,
    /// File name for standard input in the output. With the ending `.properties`, it is read as a properties file.
    #[arg(long, value_name = "NAME", default_value = "stdin")]
    pub stdin_filename: String,
}

/// The modes of `kubectl apply`.
#[derive(Clone, Copy, Debug, PartialEq, ValueEnum)]
pub enum ApplyMode {
    /// `kubectl apply`.
    ClientSide,
    /// `kubectl apply --server-side`, or Argo CD and Flux with server-side apply.
    ServerSide,
}

/// `cpgen show`.
#[derive(Debug, Subcommand)]
#[command(defer = true)]
pub enum Show {
    /// Print all settings with defaults and comments, the values that result from your files and flags, or those that run.
    #[command(after_help = examples::of("show values"))]
    Values {
        /// Print only this key: `kafka`, `kafka.rollGate`.
        #[arg(value_name = "KEY")]
        path: Option<String>,
        /// The files and flags that set values.
        #[command(flatten)]
        input: Input,
        /// Show after each value which file and line set it.
        #[arg(long)]
        origin: bool,
        /// Print all settings with defaults and comments, even if there is a values.yaml.
        #[arg(long, conflicts_with_all = ["files", "origin"])]
        defaults: bool,
        /// The flags that read a cluster.
        #[command(flatten)]
        live: Live,
    },
    /// Print the bootstrap servers and URLs for clients inside and outside the cluster.
    #[command(after_help = examples::of("show endpoints"))]
    Endpoints {
        /// The files and flags that set values.
        #[command(flatten)]
        input: Input,
        /// Print JSON.
        #[arg(long)]
        json: bool,
    },
    /// Print who connects to Kafka: the listener, the trusted CA, the login, the principal and the rights of each client.
    #[command(after_help = examples::of("show connections"))]
    Connections {
        /// The files and flags that set values.
        #[command(flatten)]
        input: Input,
        /// Print JSON.
        #[arg(long)]
        json: bool,
    },
    /// Print the configuration with which a user connects to Kafka, for Java and for librdkafka.
    #[command(after_help = examples::of("show client"))]
    Client(ShowClient),
    /// Print all images of the platform, for example to mirror them.
    #[command(after_help = examples::of("show images"))]
    Images {
        /// The files and flags that set values.
        #[command(flatten)]
        input: Input,
    },
    /// Print what must exist before you apply the manifests: namespaces, Secrets, StorageClasses, DNS names and downloads.
    #[command(after_help = examples::of("show requirements"))]
    Requirements {
        /// The files and flags that set values.
        #[command(flatten)]
        input: Input,
        /// Output format.
        #[arg(short, long, value_enum, default_value_t = RequirementFormat::Table)]
        output: RequirementFormat,
    },
    /// Print the CPU, memory and storage of each component, and their sum.
    #[command(after_help = examples::of("show resources"))]
    Resources {
        /// The files and flags that set values.
        #[command(flatten)]
        input: Input,
    },
    /// Draw the platform: who connects to whom, on which port, with how many pods and disks.
    #[command(after_help = examples::of("show diagram"))]
    Diagram {
        /// The files and flags that set values.
        #[command(flatten)]
        input: Input,
        /// Output format.
        #[arg(short, long, value_enum, default_value_t = DiagramFormat::Svg)]
        output: DiagramFormat,
    },
    /// Print the alerts as a rule file for Prometheus, also if `monitoring.enabled` is not set.
    #[command(after_help = examples::of("show alerts"))]
    Alerts {
        /// The files and flags that set values.
        #[command(flatten)]
        input: Input,
    },
    /// List the dashboards for Grafana, or print one of them as JSON.
    #[command(after_help = examples::of("show dashboards"))]
    Dashboards {
        /// The dashboard to print: `kafka`.
        dashboard: Option<String>,
        /// The files and flags that set values.
        #[command(flatten)]
        input: Input,
    },
    /// Print the JSON Schema of the values, for your editor.
    #[command(after_help = examples::of("show schema"))]
    Schema,
    /// List the built-in templates, or print one of them.
    #[command(after_help = examples::of("show templates"))]
    Templates {
        /// Path of the template to print: `kafka/start.sh`.
        path: Option<String>,
    },
    /// Print each script and jar that runs in the pods, with its purpose and digest, for a security review.
    #[command(after_help = examples::of("show programs"))]
    Programs {
        /// The files and flags that set values.
        #[command(flatten)]
        input: Input,
        /// Print JSON, which also names the ConfigMaps.
        #[arg(long)]
        json: bool,
    },
}

/// The output formats of `cpgen show requirements`.
#[derive(Clone, Copy, Debug, PartialEq, ValueEnum)]
pub enum RequirementFormat {
    /// One line for each object.
    Table,
    /// Sample manifests to copy and complete.
    Yaml,
}

/// The output formats of `cpgen show diagram`.
#[derive(Clone, Copy, Debug, PartialEq, ValueEnum)]
pub enum DiagramFormat {
    /// An image for browsers and documents.
    Svg,
    /// A Mermaid flowchart, which GitHub and GitLab draw in Markdown.
    Mermaid,
}

#[cfg_attr(doc, doc = "`cpgen init`.")]
#[derive(Args, Debug)]
pub struct Init {
    /// Name of the platform.
    #[arg(default_value = "cp")]
    pub name: String,
    /// The kind of cluster to start from.
    #[arg(long, value_enum, default_value_t = Preset::Laptop)]
    pub preset: Preset,
    /// Namespace of the platform.
    #[arg(short, long, value_name = "NAMESPACE")]
    pub namespace: Option<String>,
    /// Values file to write; `-` prints it. The schema is written to the same folder.
    #[arg(short, long, value_name = "FILE", default_value = "values.yaml")]
    pub output: PathBuf,
    /// Overwrite existing files.
    #[arg(long)]
    pub force: bool,
}

/// The presets of `cpgen init`.
#[derive(Clone, Copy, Debug, PartialEq, ValueEnum)]
pub enum Preset {
    /// Kafka on one small node, such as a laptop. Not for important data.
    Laptop,
    /// Kafka with KRaft on three nodes or more. Community edition.
    Production,
    /// Like `production`, with mTLS, SASL, ACLs and NetworkPolicies.
    Secure,
    /// The enterprise edition with Control Center. Needs a license after 30 days.
    Enterprise,
    /// Confluent Platform 7.9, the last with ZooKeeper.
    Zookeeper,
    /// Like `laptop`, with Schema Registry, Connect, REST Proxy and ksqlDB.
    Quickstart,
    /// Like `enterprise`, with REST Proxy.
    Kraft,
    /// A demo for one small node: a connector brings tweets, and ksqlDB filters and counts them.
    Tweets,
    /// The six components of cp-helm-charts, with ZooKeeper, node ports and exporters. For tests on three nodes.
    Classic,
}

#[cfg_attr(doc, doc = "`cpgen explain`.")]
#[derive(Args, Debug)]
pub struct Explain {
    /// Key (`kafka.listeners.external`), rule (`unknown-key`) or alert to explain. Other words (`acls`, `"consumer lag"`)
    /// are searched for. `rules` lists all rules. Without it, the top-level keys are listed.
    #[arg(value_name = "KEY|RULE|WORD")]
    pub path: Option<String>,
}
