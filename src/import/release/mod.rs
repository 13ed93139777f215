//! Finds a Helm release as Helm would: its name, namespace, chart version and merged values.
//!
//! 1. [`deployers`] reads the releases that Argo CD, Flux, k3s, Helmfile and kustomize ask for, and one of them is chosen.
//! 2. [`layers`] puts its files, ConfigMaps, inline values and parameters into the order in which Helm gets them.
//! 3. [`parent`] finds the chart's key in a parent chart. That key is the same for all layers.
//! 4. The layers are merged below that key, and the `global` of each parent goes on top.

mod deployers;
mod layers;
mod parameter;
mod parent;

use kube_verdict::source::{Finding, Findings, Place, excerpt};

use super::engine::report::{Fate, Line};
use super::engine::{Hit, helm};
use crate::values::{Node, Tree};
use deployers::Deployment;
use parent::Dependency;

/// What an importer knows about its chart.
pub struct Chart<'c> {
    pub name: &'c str,
    /// A word in the address of the chart's own repository.
    pub vendor: &'c str,
    /// The keys of `global` that the chart reads.
    pub globals: &'c [&'c str],
    /// Returns the keys that lead to the chart's values, if these are the values of a parent chart.
    pub locate: &'c dyn Fn(&Tree) -> Option<Vec<String>>,
}

pub struct Release {
    /// The chart's own values. Their key is empty.
    pub values: Hit,
    pub name: Option<String>,
    pub namespace: Option<String>,
    pub chart_version: Option<String>,
    /// The lines of the report so far.
    pub lines: Vec<Line>,
}

/// The documents of the input, by what they are.
#[derive(Default)]
struct Documents<'d> {
    deployments: Vec<Deployment>,
    dependencies: Vec<Dependency>,
    /// Values files, each with its position in the input.
    files: Vec<(usize, &'d Tree)>,
    /// Other objects of Kubernetes.
    objects: Vec<&'d Tree>,
}

impl Release {
    /// Returns the only release of a chart, or the `wanted` one: `NAME` or `NAMESPACE/NAME`. `None` if the input has no release.
    pub fn find(
        input: &[&Tree],
        chart: &Chart,
        wanted: Option<&str>,
        mut lines: Vec<Line>,
    ) -> Result<Option<Release>, Findings> {
        let documents = Documents::sorted(input, chart, &mut lines);
        let chosen = documents.choose(chart, wanted)?;
        let layers = layers::collect(&documents, &chosen, &mut lines)?;
        let places = layers.all.iter().map(|layer| &layer.place).chain(chosen.iter().map(|one| &one.place));
        let Some(place) = places.chain(documents.dependencies.iter().map(|one| &one.place)).next().cloned() else {
            return Ok(None);
        };
        let dependency = parent::choose(&documents.dependencies, &layers.merged, &mut lines);
        let is_of_vendor = chosen.iter().any(|one| one.chart_name() == chart.name && one.chart.contains(chart.vendor));
        let path = match dependency.and_then(|dependency| dependency.key.clone()) {
            Some(key) => vec![key],
            None if is_of_vendor && chosen.iter().any(|one| one.version.is_some()) => Vec::new(),
            None => (chart.locate)(&layers.merged).unwrap_or_default(),
        };
        // A parent can have the name of its dependency, but has a version of its own.
        let direct = chosen.iter().rfind(|one| one.chart_name() == chart.name && path.is_empty());
        let tree = parent::values_at(&path, &layers, chart, &place, &mut lines);
        let name = chosen.iter().rev().find_map(|one| one.name.clone());
        Ok(Some(Release {
            values: Hit { key: String::new(), place, tree },
            name: wanted.and_then(|wanted| wanted.rsplit('/').next()).map(str::to_owned).or(name),
            namespace: chosen.iter().rev().find_map(|one| one.namespace.clone()),
            chart_version: parent::version(&documents.dependencies, dependency).or_else(|| direct?.version.clone()),
            lines,
        }))
    }
}

impl<'d> Documents<'d> {
    fn sorted(input: &[&'d Tree], chart: &Chart, lines: &mut Vec<Line>) -> Documents<'d> {
        let mut documents = Documents { deployments: deployers::read(input, lines), ..Documents::default() };
        for (position, &document) in input.iter().enumerate().filter(|(_, one)| !deployers::is_deployer(one)) {
            if kind(document).is_some() {
                documents.objects.push(document);
            } else if let Some(dependencies) = parent::dependencies(document, chart) {
                documents.dependencies.extend(dependencies);
            } else if matches!(document.node, Node::Map(_)) {
                documents.files.push((position, document));
            }
        }
        documents
    }

    /// Returns the deployments of one release: the wanted one, or the one that most surely has this chart.
    fn choose(&self, chart: &Chart, wanted: Option<&str>) -> Result<Vec<&Deployment>, Findings> {
        let is_wanted =
            |one: &&Deployment| wanted.is_some_and(|name| one.name.as_deref() == Some(name) || one.full_name() == name);
        let mut chosen = Vec::from_iter(self.deployments.iter().filter(is_wanted));
        if chosen.is_empty() {
            chosen.extend(&self.deployments);
        }
        let best = chosen.iter().filter_map(|one| self.evidence(one, chart)).max();
        chosen.retain(|one| best.is_some() && self.evidence(one, chart) == best);
        let is_beside = |one: &Deployment, other: &Deployment| {
            one.name == other.name && one.namespace.iter().zip(&other.namespace).all(|(ours, theirs)| ours == theirs)
        };
        let Some(second) = chosen.iter().find(|one| !is_beside(one, chosen[0])) else { return Ok(chosen) };
        let [first, second] = [chosen[0], second].map(|one| excerpt(&one.full_name()));
        let sentence = format!("these files deploy several releases, `{first}` and `{second}`");
        let mut findings = Findings::default();
        findings.push(Finding::error("several-releases", "--release", sentence, "say which one with --release"));
        Err(findings)
    }

    /// `None` if nothing in the input could be the values of this deployment.
    fn evidence(&self, deployment: &Deployment, chart: &Chart) -> Option<Evidence> {
        let name = deployment.chart_name();
        if name == chart.name || self.dependencies.iter().any(|one| one.parent.as_deref() == Some(name)) {
            Some(Evidence::ChartName)
        } else if deployment.inline_values().any(|values| (chart.locate)(values).is_some()) {
            Some(Evidence::NestedValues)
        } else if deployment.sources.is_empty() && self.files.is_empty() {
            None
        } else if name.contains(chart.name) {
            Some(Evidence::SimilarName)
        } else {
            Some(if deployment.sources.is_empty() { Evidence::BesideValues } else { Evidence::AnyValues })
        }
    }
}

/// Why a deployment may be one of the chart, from the weakest reason to the strongest.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Evidence {
    BesideValues,
    AnyValues,
    SimilarName,
    NestedValues,
    ChartName,
}

/// Returns the kind of an object of Kubernetes.
pub fn kind(document: &Tree) -> Option<String> {
    document.get(&["apiVersion"]).and(text(document, &["kind"]))
}

fn text(tree: &Tree, path: &[&str]) -> Option<String> {
    match &tree.get(path)?.node {
        Node::Scalar { text, .. } if !text.is_empty() => Some(text.clone()),
        _ => None,
    }
}

fn list<'t>(tree: &'t Tree, path: &[&str]) -> &'t [Tree] {
    match tree.get(path).map(|tree| &tree.node) {
        Some(Node::List(list)) => list,
        _ => &[],
    }
}

/// Like [`helm::merge`], without a report.
fn merged(under: Tree, over: Tree) -> Tree {
    helm::merge(under, over, "", &mut |_, _, _| {})
}

fn line(key: impl Into<String>, place: &Place, fate: Fate) -> Line {
    Line { key: key.into(), place: place.clone(), fate }
}
