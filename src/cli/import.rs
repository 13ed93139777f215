use std::path::PathBuf;

use clap::{Args, Subcommand};

use super::examples;
use crate::import::{ReportFormat, bitnami};

/// `cpgen import`.
#[derive(Debug, Subcommand)]
#[command(defer = true)]
pub enum Import {
    /// Convert values of Confluent's cp-helm-charts. The result is printed; a report on standard error lists what
    /// became of each key.
    #[command(after_help = examples::of("import cp-helm-charts"))]
    CpHelmCharts(CpHelmCharts),
    /// Convert resources of Strimzi: Kafka, node pools, topics, users, Connect and connectors. The result is a new
    /// platform beside the old one.
    #[command(after_help = examples::of("import strimzi"))]
    Strimzi(Resources),
    /// Convert resources of Confluent for Kubernetes, or resources or Helm values of Confluent's operator of 2019. The
    /// result is a new platform beside the old one.
    #[command(after_help = examples::of("import cfk"))]
    Cfk(Cfk),
    /// Convert values of Bitnami's chart for Kafka, or its StatefulSets and ConfigMaps. The result is a new platform
    /// beside the old one, or with --in-place the same one.
    #[command(after_help = examples::of("import bitnami"))]
    Bitnami(Bitnami),
    /// Convert the topics of a running cluster: the output of `kafka-topics --describe`, and of `kafka-configs --describe
    /// --entity-type topics`.
    #[command(after_help = examples::of("import topics"))]
    Topics(Printed),
    /// Convert the users and ACLs of a running cluster: the output of `kafka-acls --list`, and of `kafka-configs --describe
    /// --entity-type users`.
    #[command(after_help = examples::of("import users"))]
    Users(Printed),
    /// Convert the connectors of a running cluster: the answer to Connect's `GET /connectors?expand=info&expand=status`.
    #[command(after_help = examples::of("import connectors"))]
    Connectors(Printed),
    /// Convert the schemas of a running registry: all pages of `GET /schemas?latestOnly=true&subjectPrefix=:*:`. Each schema becomes a file.
    #[command(after_help = examples::of("import schemas"))]
    Schemas(Schemas),
}

#[cfg_attr(doc, doc = "The output of other programs.")]
#[derive(Args, Debug)]
pub struct Printed {
    /// Files with the output. `-`, or no file at all, reads standard input.
    #[arg(value_name = "FILE")]
    pub files: Vec<PathBuf>,
}

#[cfg_attr(doc, doc = "`cpgen import schemas`.")]
#[derive(Args, Debug)]
pub struct Schemas {
    /// The answer of the registry.
    #[command(flatten)]
    pub printed: Printed,
    /// Folder for the schemas, beside the values file.
    #[arg(long, value_name = "DIR", default_value = "schemas")]
    pub folder: PathBuf,
}

#[cfg_attr(doc, doc = "`cpgen import cp-helm-charts`.")]
#[derive(Args, Debug)]
pub struct CpHelmCharts {
    /// Values files of the release, in the same order as for Helm; `-` reads standard input. An Argo CD Application, a
    /// Flux HelmRelease, a helmfile, or the values of a parent chart are accepted too.
    #[arg(value_name = "FILE", required = true)]
    pub files: Vec<PathBuf>,
    /// Name of the Helm release, as in `helm list`. Not needed if a file contains it, such as an Argo CD Application.
    #[arg(long, value_name = "NAME")]
    pub release: Option<String>,
    /// Namespace of the release.
    #[arg(short, long, value_name = "NAMESPACE")]
    pub namespace: Option<String>,
    /// Name of the chart if you installed only one of them: `cp-kafka`.
    #[arg(long, value_name = "CHART")]
    pub component: Option<String>,
    /// Keep the names, selectors, ports, PVCs and ids of the release, so that cpgen takes over its pods and disks.
    /// This is the default.
    #[arg(long, conflicts_with = "fresh")]
    pub adopt: bool,
    /// Use cpgen's own names, for a new platform next to the release.
    #[arg(long)]
    pub fresh: bool,
    /// Print no values and exit with 1 if a key is unknown or needs manual work.
    #[arg(long)]
    pub strict: bool,
    /// Format of the report.
    #[arg(long, value_enum, default_value_t = ReportFormat::Text, value_name = "FORMAT")]
    pub report: ReportFormat,
    /// Upgrade to this version of Confluent Platform. It must still have ZooKeeper: `7.9.11`.
    #[arg(long, value_name = "VERSION")]
    pub upgrade_to: Option<String>,
}

#[cfg_attr(doc, doc = "The resources of an operator.")]
#[derive(Args, Debug)]
pub struct Resources {
    /// The input and the new platform.
    #[command(flatten)]
    pub platform: NewPlatform,
    /// The Kafka cluster to convert if the input has several: `NAME` or `NAMESPACE/NAME`.
    #[arg(long, value_name = "NAME")]
    pub cluster: Option<String>,
}

#[cfg_attr(doc, doc = "`cpgen import cfk`.")]
#[derive(Args, Debug)]
pub struct Cfk {
    /// The resources.
    #[command(flatten)]
    pub resources: Resources,
    /// Folder for the schemas, beside the values file.
    #[arg(long, value_name = "DIR", default_value = "schemas")]
    pub folder: PathBuf,
}

#[cfg_attr(doc, doc = "`cpgen import bitnami`.")]
#[derive(Args, Debug)]
pub struct Bitnami {
    /// The input and the new platform.
    #[command(flatten)]
    pub platform: NewPlatform,
    /// Name of the Helm release, as in `helm list`. Needed if the input has several.
    #[arg(long, value_name = "NAME")]
    pub release: Option<String>,
    /// Version of the chart, as in `helm list`: `32.4.3`. It decides which keys count. By default the keys decide.
    #[arg(long, value_name = "VERSION", value_parser = bitnami::major)]
    pub chart_version: Option<u32>,
    /// Keep the names, PVCs, ids and passwords of the release, for `cpgen plan takeover`. It needs the live objects with
    /// their Secrets.
    #[arg(long, conflicts_with = "namespace")]
    pub in_place: bool,
    /// Folder for the Secret with the passwords of the release, as for `cpgen secrets`.
    #[arg(long, value_name = "DIR", default_value = "secrets", requires = "in_place")]
    pub secrets_dir: PathBuf,
}

#[cfg_attr(doc, doc = "What all importers of a new platform take.")]
#[derive(Args, Clone, Debug)]
pub struct NewPlatform {
    /// Files or folders with YAML or JSON, also as `kubectl get` prints it. `-`, or no file at all, reads standard input.
    #[arg(value_name = "FILE")]
    pub files: Vec<PathBuf>,
    /// Name of the new platform. By default it is the old name with `-cp`, so that no object replaces an old one.
    #[arg(long, value_name = "NAME")]
    pub name: Option<String>,
    /// Namespace of the new platform. By default it is the old one.
    #[arg(short, long, value_name = "NAMESPACE")]
    pub namespace: Option<String>,
    /// Version of Confluent Platform for the new platform. From 8.0 on it has KRaft instead of ZooKeeper.
    #[arg(long, value_name = "VERSION")]
    pub upgrade_to: Option<String>,
    /// Print no values and exit with 1 if a key needs manual work.
    #[arg(long)]
    pub strict: bool,
    /// Format of the report on standard error, which lists what became of each key.
    #[arg(long, value_enum, default_value_t = ReportFormat::Text, value_name = "FORMAT")]
    pub report: ReportFormat,
}
