//! Files in repositories that no API server gets as they are: those of Helm charts, of kustomize and of Argo CD, templates, and
//! settings of other programs.

use std::collections::{BTreeMap, HashMap};
use std::ffi::OsStr;
use std::path::{Component, Path, PathBuf};

use kube_verdict::schema::Minor;
use kube_verdict::source::{counted, nearest, shell_word, visible};

use super::files::File;
use super::kustomize::Kustomizations;

/// The program that reads a file.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Reader {
    Helm,
    Kustomize,
    ArgoCd,
    /// A template outside of a chart.
    Template,
    Other,
}

/// API groups that only programs read, besides those that end with `.config.k8s.io`.
const OF_PROGRAMS: [&str; 18] = [
    "backstage.io",
    "apiserver.k8s.io",
    "audit.k8s.io",
    "chainsaw.kyverno.io",
    "cli.kyverno.io",
    "client.authentication.k8s.io",
    "config.kubernetes.io",
    "ctlptl.dev",
    "eksctl.io",
    "install.istio.io",
    "k3d.io",
    "kind.x-k8s.io",
    "kpt.dev",
    "krew.googlecontainertools.github.com",
    "kubeadm.k8s.io",
    "kuttl.dev",
    "scorecard.operatorframework.io",
    "test.gatekeeper.sh",
];

/// The API groups of Kubernetes without a dot. Groups of custom resources always have one.
const SHORT: [&str; 5] = ["apps", "autoscaling", "batch", "extensions", "policy"];

/// True for settings of programs that look like objects, such as the `Cluster` of kind.
pub fn is_of_program(api_version: &str, kind: &str) -> bool {
    match api_version.split_once('/') {
        Some((group, _)) if group.contains('.') => OF_PROGRAMS.contains(&group) || group.ends_with(".config.k8s.io"),
        // `app/v1` of a Deployment is a mistake.
        Some((group, _)) => nearest(group, SHORT).is_none() && !SHORT.contains(&group) && !is_built_in_kind(kind),
        // A kubeconfig.
        None => api_version == "v1" && kind == "Config",
    }
}

/// True for `Deployment` and the other kinds of Kubernetes itself.
pub fn is_built_in_kind(kind: &str) -> bool {
    Minor::newest().table().kinds().any(|known| known.kind == kind)
}

/// The files that were left out.
#[derive(Debug, Default)]
pub struct LeftOut {
    /// Their number, and the first one.
    files: BTreeMap<Reader, (usize, PathBuf)>,
    /// What the kustomizations among them say.
    pub kustomizations: Kustomizations,
}

impl LeftOut {
    /// Adds a file.
    pub fn add(&mut self, reader: Reader, file: &Path) {
        self.files.entry(reader).or_insert_with(|| (0, file.to_owned())).0 += 1;
    }

    /// Says which resources of kustomizations could not be checked.
    pub fn absent_resources(&self) -> String {
        let absent = self.kustomizations.absent();
        let Some(first) = absent.first() else { return String::new() };
        let count = counted(absent.len(), "remote or missing resource");
        visible(format_args!("did not check {count} of kustomizations, such as {first}")) + "\n"
    }

    /// Says which files were left out and how to check them, one line for each program.
    pub fn notes(&self) -> String {
        let note = |(reader, (count, first)): (&Reader, &(usize, PathBuf))| {
            let folder = first.parent().filter(|folder| !folder.as_os_str().is_empty()).unwrap_or(Path::new("."));
            let (whose, advice) = match reader {
                Reader::Helm => {
                    let chart = chart_of(first).unwrap_or_else(|| folder.to_owned());
                    (
                        "of Helm charts",
                        format!("check `helm template {} | cpgen validate`", shell_word(chart.display())),
                    )
                }
                Reader::Kustomize => (
                    "of kustomize",
                    format!("check `kubectl kustomize {} | cpgen validate`", shell_word(folder.display())),
                ),
                Reader::ArgoCd => ("with settings of Argo CD", "they are not manifests".to_owned()),
                Reader::Template => {
                    ("with templates", "check what they make, as in `helm template CHART | cpgen validate`".to_owned())
                }
                Reader::Other => ("without manifests", "name them to check them".to_owned()),
            };
            let files = counted(*count, "file");
            visible(format_args!("left out {files} {whose}, such as {}; {advice}", first.display())) + "\n"
        };
        self.files.iter().map(note).collect()
    }
}

/// Removes the files that other programs read from those that were found in folders.
pub fn leave_out(files: &mut Vec<File>) -> LeftOut {
    let (kustomizations, is_kustomization) = Kustomizations::read(files);
    let (mut left_out, mut is_kustomization) = (LeftOut::default(), is_kustomization.into_iter());
    let mut charts: HashMap<PathBuf, Option<PathBuf>> = HashMap::new();
    files.retain(|file| {
        let reader = if is_kustomization.next() == Some(true) {
            Some(Reader::Kustomize)
        } else if file.is_named {
            None
        } else if name(&file.path).starts_with(".argocd-") {
            Some(Reader::ArgoCd)
        } else {
            let folder = file.path.parent().unwrap_or(Path::new(""));
            let chart = charts.entry(folder.to_owned()).or_insert_with(|| chart_of(&file.path));
            let of_chart = |chart: &PathBuf| is_of_chart(file.path.strip_prefix(chart).unwrap_or(&file.path));
            let is_helm = chart.as_ref().is_some_and(of_chart) && !kustomizations.is_resource(&file.path);
            is_helm.then_some(Reader::Helm).or_else(|| kustomizations.is_part(&file.path).then_some(Reader::Kustomize))
        };
        reader.inspect(|reader| left_out.add(*reader, &file.path)).is_none()
    });
    LeftOut { kustomizations, ..left_out }
}

fn name(path: &Path) -> &str {
    path.file_name().and_then(OsStr::to_str).unwrap_or_default()
}

/// Returns the folder of the Helm chart around a file.
fn chart_of(file: &Path) -> Option<PathBuf> {
    file.ancestors().skip(1).find(|folder| folder.join("Chart.yaml").is_file()).map(Path::to_owned)
}

/// True for the templates and values of a chart, not for the definitions in `crds` or for other folders beside them.
fn is_of_chart(inside: &Path) -> bool {
    let mut parts = inside.components();
    match (parts.next(), parts.next()) {
        (Some(_), None) => true,
        (Some(Component::Normal(first)), _) => ["templates", "charts", "ci"].iter().any(|folder| first == *folder),
        _ => false,
    }
}
