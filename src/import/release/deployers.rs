//! Documents that deploy a chart: those of Argo CD, Flux, k3s, Helmfile and kustomize.

use std::collections::HashMap;

use indexmap::IndexMap;
use kube_verdict::source::Place;
use sha2::{Digest, Sha256};

use super::{kind, line, list, merged, text};
use crate::import::engine::helm;
use crate::import::engine::report::{Fate, Line};
use crate::values::{Node, Tree};

/// The second is an older spelling, with other keys in its items.
const KUSTOMIZE_CHARTS: [&str; 2] = ["helmCharts", "helmChartInflationGenerator"];

/// One release that a document asks for.
pub struct Deployment {
    pub name: Option<String>,
    pub namespace: Option<String>,
    /// The chart's repository and name, or its folder.
    pub chart: String,
    pub version: Option<String>,
    /// Later ones win.
    pub sources: Vec<ValueSource>,
    pub place: Place,
    /// The position of its document in the input.
    pub position: usize,
}

pub enum ValueSource {
    /// A map, or YAML as a text.
    Inline(Tree),
    /// The name of a file, and the folder in which it is looked up.
    File { name: Tree, folder: String },
    /// An item of Flux's `valuesFrom`, and the namespace of its ConfigMap or Secret.
    Object { reference: Tree, namespace: Option<String> },
    /// `{ name: ..., value: ... }`, which works like `--set` or `--set-string`.
    Parameter { parameter: Tree, is_text: bool },
}

impl Deployment {
    fn at(document: &Tree) -> Deployment {
        let (name, namespace, chart, version, sources, position) = Default::default();
        Deployment { name, namespace, chart, version, sources, position, place: document.place.clone() }
    }

    pub fn chart_name(&self) -> &str {
        self.chart.trim_end_matches('/').rsplit('/').next().unwrap_or_default()
    }

    pub fn full_name(&self) -> String {
        Vec::from_iter(self.namespace.iter().chain(&self.name).map(String::as_str)).join("/")
    }

    pub fn inline_values(&self) -> impl Iterator<Item = &Tree> {
        self.sources
            .iter()
            .filter_map(|source| if let ValueSource::Inline(values) = source { Some(values) } else { None })
    }

    /// Splits the version from `kafka-26.4.2.tgz` or `oci://HOST/kafka:26.4.2`.
    fn split_version(&mut self) {
        let parts = match self.chart.strip_suffix(".tgz") {
            Some(archive) => archive.rsplit_once('-'),
            None => self.chart.rsplit_once(':'),
        };
        if let Some((chart, version)) = parts.filter(|(_, version)| !version.contains('/')) {
            (self.chart, self.version) = (chart.to_owned(), Some(version.to_owned()));
        }
    }
}

pub fn is_deployer(document: &Tree) -> bool {
    // A Helmfile can keep its settings in documents of their own.
    let is_of_helmfile =
        |key: &String| ["repositories", "environments", "helmDefaults", "bases"].contains(&key.as_str());
    match (kind(document).as_deref(), &document.node) {
        (Some("Application" | "ApplicationSet" | "HelmRelease"), _) => true,
        (Some("HelmChart"), _) => document.get(&["spec", "sourceRef"]).is_none(),
        (_, Node::Map(map)) if !map.is_empty() && map.keys().all(is_of_helmfile) => true,
        _ => ["releases"].iter().chain(&KUSTOMIZE_CHARTS).any(|key| !list(document, &[key]).is_empty()),
    }
}

pub fn read(input: &[&Tree], lines: &mut Vec<Line>) -> Vec<Deployment> {
    let objects =
        input.iter().filter_map(|&one| Some(((kind(one)?, text(one, &["metadata", "name"])?), one))).collect();
    let mut all = Vec::new();
    for (position, document) in with_patches(input) {
        let found = match kind(&document).as_deref() {
            Some("Application") => argo(&document, lines),
            Some("ApplicationSet") => {
                document.get(&["spec", "template"]).map(|one| argo(one, lines)).unwrap_or_default()
            }
            Some("HelmRelease") => vec![flux(&document, &objects)],
            Some("HelmChart") => vec![k3s(&document)],
            _ => {
                let releases = list(&document, &["releases"]).iter().filter_map(|one| helmfile(one, &document, lines));
                let charts = KUSTOMIZE_CHARTS.iter().flat_map(|key| list(&document, &[key]));
                releases.chain(charts.map(|one| kustomize(one, &document))).collect()
            }
        };
        for mut deployment in found {
            deployment.split_version();
            for field in [&mut deployment.name, &mut deployment.namespace] {
                if let Some(template) = field.take_if(|text| text.contains('{')) {
                    let fate = Fate::Open("its tool fills this in; name it with --release or --namespace".into());
                    lines.push(line(template, &deployment.place, fate));
                }
            }
            all.push(Deployment { position, ..deployment });
        }
    }
    all
}

/// Returns the deployers with their positions. An object that appears again is a patch, as in an overlay of kustomize.
fn with_patches(input: &[&Tree]) -> Vec<(usize, Tree)> {
    let namespace = |object: &Tree| text(object, &["metadata", "namespace"]);
    let mut by_name: IndexMap<_, Vec<(usize, Tree)>> = IndexMap::new();
    for (position, &document) in input.iter().enumerate().filter(|(_, one)| is_deployer(one)) {
        let identity = kind(document).zip(text(document, &["metadata", "name"]));
        let is_base =
            |base: &Tree| identity.is_some() && namespace(base).zip(namespace(document)).is_none_or(|(a, b)| a == b);
        let namesakes = by_name.entry(identity.clone()).or_default();
        let base = namesakes.pop_if(|(_, base)| is_base(base));
        namesakes.push((position, base.map_or_else(|| document.clone(), |(_, base)| merged(base, document.clone()))));
    }
    by_name.into_values().flatten().collect()
}

fn inline(parent: &Tree, path: &[&str]) -> Option<ValueSource> {
    parent.get(path).filter(|values| values.node != Node::Null).cloned().map(ValueSource::Inline)
}

/// Returns a file whose name is relative to the document that names it.
fn file_beside(name: &Tree) -> ValueSource {
    let folder = name.place.source.name.rsplit_once(['/', '\\']).map_or("", |(folder, _)| folder);
    ValueSource::File { name: name.clone(), folder: folder.to_owned() }
}

fn parameters(list: &[Tree], is_text: bool) -> impl Iterator<Item = ValueSource> {
    list.iter().map(move |parameter| ValueSource::Parameter {
        parameter: parameter.clone(),
        is_text: is_text || parameter.get(&["forceString"]).and_then(helm::truth) == Some(true),
    })
}

fn address(parts: [Option<String>; 2]) -> String {
    Vec::from_iter(parts.into_iter().flatten().filter(|part| part != ".")).join("/")
}

fn argo(application: &Tree, lines: &mut Vec<Line>) -> Vec<Deployment> {
    let sources = match list(application, &["spec", "sources"]) {
        [] => Vec::from_iter(application.get(&["spec", "source"])),
        several => Vec::from_iter(several),
    };
    let mut deployments = Vec::new();
    for source in
        sources.into_iter().filter(|source| ["chart", "path", "helm"].iter().any(|key| source.get(&[key]).is_some()))
    {
        let [repository, chart, path] = ["repoURL", "chart", "path"].map(|key| text(source, &[key]));
        let file = |name: &Tree| ValueSource::File { name: name.clone(), folder: path.clone().unwrap_or_default() };
        let mut sources = Vec::from_iter(list(source, &["helm", "valueFiles"]).iter().map(file));
        let object = inline(source, &["helm", "valuesObject"]);
        if let Some(ignored) = source.get(&["helm", "values"]).filter(|values| !helm::is_nothing(values))
            && object.is_some()
        {
            lines.push(line("helm.values", &ignored.place, Fate::ignored("Argo CD ignores it beside `valuesObject`")));
        }
        sources.extend(object.or_else(|| inline(source, &["helm", "values"])));
        sources.extend(
            ["parameters", "fileParameters"].iter().flat_map(|key| parameters(list(source, &["helm", key]), false)),
        );
        // The revision of a folder is one of Git.
        let is_packaged = chart.is_some() || repository.as_ref().is_some_and(|url| url.starts_with("oci://"));
        deployments.push(Deployment {
            name: text(source, &["helm", "releaseName"]).or(text(application, &["metadata", "name"])),
            namespace: text(source, &["helm", "namespace"])
                .or(text(application, &["spec", "destination", "namespace"])),
            chart: address([repository, chart.or(path)]).trim_end_matches(".git").to_owned(),
            version: if is_packaged { text(source, &["targetRevision"]) } else { None },
            sources,
            ..Deployment::at(source)
        });
    }
    deployments
}

/// `objects` has those of the input by kind and name, for a `chartRef`.
fn flux(release: &Tree, objects: &HashMap<(String, String), &Tree>) -> Deployment {
    let (target, home) = (text(release, &["spec", "targetNamespace"]), text(release, &["metadata", "namespace"]));
    let composed = text(release, &["metadata", "name"]).map(|name| match &target {
        Some(target) => shortened(format!("{target}-{name}")),
        None => shortened(name),
    });
    let reference = text(release, &["spec", "chartRef", "kind"]).zip(text(release, &["spec", "chartRef", "name"]));
    let referenced = reference.as_ref().and_then(|reference| objects.get(reference)?.get(&["spec"]));
    // The first version of Flux has no inner `spec`.
    let chart = referenced.or(release.get(&["spec", "chart", "spec"])).or(release.get(&["spec", "chart"]));
    let first = |paths: &[&[&str]]| paths.iter().find_map(|path| text(chart?, path));
    let is_folder = first(&[&["sourceRef", "kind"]]).is_some_and(|kind| kind != "HelmRepository");

    let files = chart.map_or(&[][..], |chart| list(chart, &["valuesFiles"]));
    let mut sources =
        Vec::from_iter(files.iter().map(|name| ValueSource::File { name: name.clone(), folder: String::new() }));
    let (single, whole): (Vec<&Tree>, Vec<&Tree>) =
        list(release, &["spec", "valuesFrom"]).iter().partition(|item| text(item, &["targetPath"]).is_some());
    let object = |reference: &Tree| ValueSource::Object { reference: reference.clone(), namespace: home.clone() };
    sources.extend(
        whole.into_iter().map(object).chain(inline(release, &["spec", "values"])).chain(single.into_iter().map(object)),
    );
    let name = first(&[&["chart"], &["url"], &["name"], &["path"]]).or(reference.map(|(_, name)| name));
    Deployment {
        name: text(release, &["spec", "releaseName"]).or(composed),
        namespace: target.or(home),
        chart: address([first(&[&["sourceRef", "name"], &["repository"]]), name]),
        version: if is_folder { None } else { first(&[&["version"], &["ref", "semver"], &["ref", "tag"]]) },
        sources,
        ..Deployment::at(release)
    }
}

/// Flux fits a name into Helm's limit of 53 characters with a checksum.
fn shortened(name: String) -> String {
    if name.len() <= 53 { name } else { format!("{name:.40}-{:.12x}", Sha256::digest(&name)) }
}

fn k3s(chart: &Tree) -> Deployment {
    let mut sources = Vec::from_iter(inline(chart, &["spec", "valuesContent"]));
    if let Some(Node::Map(set)) = chart.get(&["spec", "set"]).map(|set| &set.node) {
        let parameter =
            |(name, entry): (&String, &crate::values::Entry)| super::parameter::new(name, entry.value.clone());
        sources.extend(parameters(&Vec::from_iter(set.iter().map(parameter)), false));
    }
    Deployment {
        name: text(chart, &["metadata", "name"]),
        namespace: text(chart, &["spec", "targetNamespace"]).or(text(chart, &["metadata", "namespace"])),
        chart: address([text(chart, &["spec", "repo"]), text(chart, &["spec", "chart"])]),
        version: text(chart, &["spec", "version"]),
        sources,
        ..Deployment::at(chart)
    }
}

fn helmfile(release: &Tree, file: &Tree, lines: &mut Vec<Line>) -> Option<Deployment> {
    if let Some(switch) = release.get(&["installed"]).filter(|switch| helm::truth(switch) == Some(false)) {
        lines.push(line("installed", &switch.place, Fate::Dropped("Helmfile does not install this release".into())));
        return None;
    }
    let values = list(release, &["values"]).iter().chain(list(release, &["secrets"])).map(|item| match item.node {
        Node::Map(_) => ValueSource::Inline(item.clone()),
        _ => file_beside(item),
    });
    let set = parameters(list(release, &["set"]), false).chain(parameters(list(release, &["setString"]), true));
    Some(Deployment {
        name: text(release, &["name"]),
        namespace: text(file, &["namespace"]).or(text(release, &["namespace"])),
        chart: text(release, &["chart"]).unwrap_or_default(),
        version: text(release, &["version"]),
        sources: values.chain(set).collect(),
        ..Deployment::at(release)
    })
}

fn kustomize(chart: &Tree, kustomization: &Tree) -> Deployment {
    let either = |key: &str, older_key: &str| text(chart, &[key]).or(text(chart, &[older_key]));
    let file = chart.get(&["valuesFile"]).or(chart.get(&["values"])).map(file_beside);
    let values = inline(chart, &["valuesInline"]).or(inline(chart, &["valuesLocal"]));
    let base = match text(chart, &["valuesMerge"]).as_deref() {
        Some("merge") => [values, file],
        Some("replace") => [values.or(file), None],
        _ => [file, values],
    };
    Deployment {
        name: text(chart, &["releaseName"]),
        namespace: either("namespace", "releaseNamespace").or(text(kustomization, &["namespace"])),
        chart: address([either("repo", "chartRepoUrl"), either("name", "chartName")]),
        version: either("version", "chartVersion"),
        sources: base
            .into_iter()
            .flatten()
            .chain(list(chart, &["additionalValuesFiles"]).iter().map(file_beside))
            .collect(),
        ..Deployment::at(chart)
    }
}
