//! Documents that contain Helm values: Argo CD, Flux, k3s, Helmfile.

use kube_verdict::source::{Finding, Findings, Source, excerpt};

use super::layers::Layer;
use super::report::{Fate, Line};
use super::{documents, helm, recognize};
use crate::values::{Entry, Map, Node, Tree};

/// Adds the values in a document to `layers`, or the document itself if it is plain values. Where a document deploys
/// several charts, those whose name contains `chart` count.
pub fn open(document: Tree, chart: &str, layers: &mut Vec<Layer>, lines: &mut Vec<Line>, findings: &mut Findings) {
    let mut opened = Opened { chart, layers, lines, findings };
    let text = |path: &[&str]| text(&document, path);
    match (text(&["apiVersion"]), text(&["kind"]).as_deref()) {
        (Some(_), Some("Application")) => opened.argo(&document, &["spec"], text(&["metadata", "name"])),
        (Some(_), Some("ApplicationSet")) => {
            opened.argo(&document, &["spec", "template", "spec"], text(&["spec", "template", "metadata", "name"]))
        }
        (Some(_), Some("HelmRelease")) => opened.flux(&document),
        (Some(_), Some("HelmChart")) => {
            let namespace = text(&["spec", "targetNamespace"]).or(text(&["metadata", "namespace"]));
            let release = text(&["metadata", "name"]);
            opened.embedded(document.get(&["spec", "valuesContent"]), release, namespace);
        }
        (Some(_), Some(kind)) => {
            let sentence = format!("a {} holds no values of a chart", excerpt(kind));
            let fix = "give the values file, or an Application, HelmRelease or Helmfile that has them inline";
            let fix = recognize::importer(&document).map_or(fix.to_string(), recognize::advice);
            let finding = Finding::error("no-values", "", sentence, fix).at(&document.place);
            opened.findings.push(finding);
        }
        _ => match document.get(&["releases"]).map(|releases| &releases.node) {
            Some(Node::List(releases)) => opened.helmfile(releases),
            _ => opened.layers.push(Layer { values: document, release: None, namespace: None }),
        },
    }
}

fn text(tree: &Tree, path: &[&str]) -> Option<String> {
    match &tree.get(path)?.node {
        Node::Scalar { text, .. } if !text.is_empty() => Some(text.clone()),
        _ => None,
    }
}

fn list(tree: Option<&Tree>) -> &[Tree] {
    match tree.map(|tree| &tree.node) {
        Some(Node::List(list)) => list,
        _ => &[],
    }
}

struct Opened<'a> {
    chart: &'a str,
    layers: &'a mut Vec<Layer>,
    lines: &'a mut Vec<Line>,
    findings: &'a mut Findings,
}

impl Opened<'_> {
    fn layer(&mut self, values: Tree, release: &Option<String>, namespace: &Option<String>) {
        self.layers.push(Layer { values, release: release.clone(), namespace: namespace.clone() });
    }

    /// Reads an Argo CD source: `helm.valuesObject` or else `helm.values` as text, then `helm.parameters`.
    fn argo(&mut self, document: &Tree, spec: &[&str], name: Option<String>) {
        let Some(spec) = document.get(spec) else { return };
        let namespace = text(spec, &["destination", "namespace"]);
        let sources = spec.get(&["source"]).into_iter().chain(list(spec.get(&["sources"])));
        let all: Vec<&Tree> = sources.filter(|source| source.get(&["helm"]).is_some()).collect();
        let names_it = |source: &&&Tree| {
            ["chart", "path"].iter().any(|key| text(source, &[key]).is_some_and(|text| text.contains(self.chart)))
        };
        let chosen: Vec<&Tree> = if all.iter().any(|source| names_it(&source)) {
            all.iter().filter(names_it).copied().collect()
        } else {
            all
        };
        for source in chosen {
            let release = text(source, &["helm", "releaseName"]).or(name.clone());
            let as_text = source.get(&["helm", "values"]).filter(|values| !helm::is_nothing(values));
            match source.get(&["helm", "valuesObject"]).filter(|values| values.node != Node::Null) {
                Some(values) => {
                    self.ignored("helm.values", as_text, "Argo CD ignores it beside `valuesObject`");
                    self.layer(values.clone(), &release, &namespace);
                }
                None => self.embedded(as_text, release.clone(), namespace.clone()),
            }
            self.parameters(list(source.get(&["helm", "parameters"])), &release, &namespace);
            self.parameters(list(source.get(&["helm", "fileParameters"])), &release, &namespace);
            self.elsewhere(list(source.get(&["helm", "valueFiles"])));
        }
    }

    /// Reads `spec.values` of a Flux HelmRelease. A target namespace is put before the name of the release.
    fn flux(&mut self, document: &Tree) {
        let target = text(document, &["spec", "targetNamespace"]);
        let name = text(document, &["metadata", "name"]);
        let composed = match (&target, name) {
            (Some(target), Some(name)) => Some(format!("{target}-{name}")),
            (_, name) => name,
        };
        let release = text(document, &["spec", "releaseName"]).or(composed);
        let namespace = target.or(text(document, &["metadata", "namespace"]));
        if let Some(values) = document.get(&["spec", "values"]) {
            self.layer(values.clone(), &release, &namespace);
        }
        self.elsewhere(list(document.get(&["spec", "valuesFrom"])));
    }

    /// Reads the releases of a Helmfile: those of this chart, or all of them if none names this chart.
    fn helmfile(&mut self, releases: &[Tree]) {
        let is_ours = |release: &&Tree| text(release, &["chart"]).is_some_and(|chart| chart.contains(self.chart));
        let ours: Vec<&Tree> = if releases.iter().any(|release| is_ours(&release)) {
            releases.iter().filter(is_ours).collect()
        } else {
            releases.iter().collect()
        };
        for found in ours {
            if let Some(switch) = found.get(&["installed"]).filter(|switch| helm::truth(switch) == Some(false)) {
                self.ignored("installed", Some(switch), "Helmfile does not install this release");
                continue;
            }
            let (release, namespace) = (text(found, &["name"]), text(found, &["namespace"]));
            for values in list(found.get(&["values"])) {
                match values.node {
                    Node::Map(_) => self.layer(values.clone(), &release, &namespace),
                    _ => self.elsewhere(std::slice::from_ref(values)),
                }
            }
            self.elsewhere(list(found.get(&["secrets"])));
            self.parameters(list(found.get(&["set"])), &release, &namespace);
        }
    }

    /// Reads values that are embedded as text. Its lines keep their numbers in the file.
    fn embedded(&mut self, values: Option<&Tree>, release: Option<String>, namespace: Option<String>) {
        let Some(Tree { node: Node::Scalar { text, .. }, place }) = values else { return };
        let above = "\n".repeat(place.line);
        match documents(&Source::new(place.source.name.clone(), above + text), self.lines) {
            Ok(all) => all.into_iter().for_each(|values| self.layer(values, &release, &namespace)),
            Err(broken) => self.findings.extend(broken),
        }
    }

    /// Reads parameters such as `{ name: cp-kafka.brokers, value: 5 }`, which work like `--set`.
    fn parameters(&mut self, parameters: &[Tree], release: &Option<String>, namespace: &Option<String>) {
        for parameter in parameters {
            let place = &parameter.place;
            let Some(name) = text(parameter, &["name"]) else { continue };
            let Some(value) = parameter.get(&["value"]) else {
                let fate = Fate::Open("it has no `value` here; write the key and its value into a values file".into());
                self.lines.push(Line { key: excerpt(&name), place: place.clone(), fate });
                continue;
            };
            let steps = steps(&name);
            if steps.len() > DEEPEST_PATH {
                let fate = Fate::Open("the path is too long".into());
                self.lines.push(Line { key: excerpt(&name), place: place.clone(), fate });
                continue;
            }
            let mut tree = value.clone();
            for key in steps.into_iter().rev() {
                let entry = Entry { key: place.clone(), value: tree };
                tree = Tree { node: Node::Map(Map::from([(key, entry)])), place: place.clone() };
            }
            self.layer(tree, release, namespace);
        }
    }

    /// Reports values that never reach the chart.
    fn ignored(&mut self, key: &str, values: Option<&Tree>, reason: &str) {
        let line = |values: &Tree| Line { key: key.into(), place: values.place.clone(), fate: Fate::ignored(reason) };
        self.lines.extend(values.map(line));
    }

    /// Reports values that are in other files.
    fn elsewhere(&mut self, files: &[Tree]) {
        for file in files {
            let fate = Fate::Open("values stand elsewhere: give that file on the command line too".into());
            self.lines.push(Line { key: file.described(), place: file.place.clone(), fate });
        }
    }
}

/// The maximum number of keys in a path. The chart's own paths have at most five.
const DEEPEST_PATH: usize = 16;

/// Splits a path of `--set` into its keys. After a backslash, a dot is part of a key.
fn steps(path: &str) -> Vec<String> {
    let mut steps = vec![String::new()];
    let mut escaped = false;
    for character in path.chars() {
        match (character, escaped) {
            ('\\', false) => escaped = true,
            ('.', false) => steps.push(String::new()),
            _ => {
                escaped = false;
                if let Some(step) = steps.last_mut() {
                    step.push(character);
                }
            }
        }
    }
    steps
}
