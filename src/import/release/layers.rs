//! The layers of values of one release, in the order in which Helm gets them.
//!
//! A file that the deployment names has its place there. A file that no deployment names is one of these:
//!
//! - the `values.yaml` of a chart in a folder, which comes first
//! - the content of a file or ConfigMap that the input lacks under its own name, and then it takes that place
//! - a further layer, before or after the deployment as on the command line

use std::collections::BTreeSet;
use std::mem::{replace, take};

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use kube_verdict::source::{Finding, Findings, Place, Source, excerpt};

use super::deployers::{Deployment, ValueSource};
use super::{Documents, kind, line, merged, parameter, text};
use crate::import::engine::documents;
use crate::import::engine::report::{Fate, Line};
use crate::values::{Node, Tree};

pub struct Layers {
    pub all: Vec<Tree>,
    pub merged: Tree,
}

pub fn collect(input: &Documents, chosen: &[&Deployment], lines: &mut Vec<Line>) -> Result<Layers, Findings> {
    let mut layers = Layers { all: Vec::new(), merged: Tree::empty_map(Place::of_default()) };
    let sources = || chosen.iter().flat_map(|deployment| &deployment.sources);
    let mut unnamed = unnamed_files(input, chosen, lines);
    let is_folder = chosen.iter().any(|deployment| deployment.version.is_none()) || !input.dependencies.is_empty();
    let lacks_source = sources().any(|source| match source {
        ValueSource::File { .. } => input.file(source).is_none(),
        ValueSource::Object { .. } => input.content(source).is_none(),
        ValueSource::Inline(_) | ValueSource::Parameter { .. } => false,
    });
    let comes_first = |(position, file): &mut (usize, &Tree)| {
        is_folder && steps(&file.place.source.name).ends_with(&["values.yaml"])
            || !lacks_source && chosen.first().is_some_and(|deployment| *position < deployment.position)
    };
    layers.push_files(unnamed.extract_if(.., comes_first));
    for source in sources() {
        if let Some(missing) = layers.push_source(source, input, lines)? {
            let advice = match unnamed.first() {
                Some((_, file)) => format!("{} is read in its place; check that", excerpt(&file.place.source.name)),
                None => "values stand elsewhere: give that file on the command line too".to_owned(),
            };
            lines.push(line(missing.get(&["name"]).unwrap_or(missing).described(), &missing.place, Fate::Open(advice)));
            layers.push_files(take(&mut unnamed));
        }
    }
    layers.push_files(unnamed);
    let used = Vec::from_iter(sources().filter_map(|source| input.object(source)));
    for object in input.objects.iter().filter(|object| !used.iter().any(|used| std::ptr::eq(*used, **object))) {
        let [kind, name] = [kind(object), text(object, &["metadata", "name"])].map(Option::unwrap_or_default);
        lines.push(line(
            format!("{kind}/{name}"),
            &object.place,
            Fate::Dropped("it has no values of the chart".into()),
        ));
    }
    Ok(layers)
}

/// Returns the files that no deployment names, and reports those of other releases.
fn unnamed_files<'d>(input: &Documents<'d>, chosen: &[&Deployment], lines: &mut Vec<Line>) -> Vec<(usize, &'d Tree)> {
    let named_by =
        |deployment: &Deployment| Vec::from_iter(deployment.sources.iter().filter_map(|source| input.file(source)));
    let of_chosen = BTreeSet::from_iter(chosen.iter().copied().flat_map(named_by));
    let of_any = BTreeSet::from_iter(input.deployments.iter().flat_map(named_by));
    let (named, unnamed): (Vec<_>, Vec<_>) =
        input.files.iter().copied().partition(|(_, file)| of_any.contains(file.place.source.name.as_str()));
    for (_, file) in named.iter().filter(|(_, file)| !of_chosen.contains(file.place.source.name.as_str())) {
        lines.push(line("(document)", &file.place, Fate::Dropped("it has the values of another release".into())));
    }
    unnamed
}

impl Layers {
    fn push(&mut self, layer: Tree) {
        if matches!(layer.node, Node::Map(_)) {
            self.merged = merged(replace(&mut self.merged, Tree::empty_map(Place::of_default())), layer.clone());
            self.all.push(layer);
        }
    }

    fn push_files<'d>(&mut self, files: impl IntoIterator<Item = (usize, &'d Tree)>) {
        files.into_iter().for_each(|(_, file)| self.push(file.clone()));
    }

    /// Returns the reference, if the input lacks what it names.
    fn push_source<'s>(
        &mut self,
        source: &'s ValueSource,
        input: &Documents,
        lines: &mut Vec<Line>,
    ) -> Result<Option<&'s Tree>, Findings> {
        match source {
            ValueSource::Inline(values) => self.push_inline(values, lines)?,
            ValueSource::Parameter { parameter, is_text } => self.push_parameter(parameter, *is_text, lines),
            ValueSource::File { name, .. } => {
                let Some(found) = input.file(source) else { return Ok(Some(name)) };
                self.push_files(input.files.iter().copied().filter(|(_, file)| file.place.source.name == found));
            }
            ValueSource::Object { reference, .. } => match (input.content(source), text(reference, &["targetPath"])) {
                (Some(value), Some(path)) => self.push_parameter(&parameter::new(&path, value), false, lines),
                (Some(values), None) => self.push_inline(&values, lines)?,
                (None, _) => return Ok(Some(reference)),
            },
        }
        Ok(None)
    }

    /// The lines of values that are embedded as a text keep their numbers in the file.
    fn push_inline(&mut self, values: &Tree, lines: &mut Vec<Line>) -> Result<(), Findings> {
        let Node::Scalar { text, .. } = &values.node else {
            self.push(values.clone());
            return Ok(());
        };
        let source = Source::new(values.place.source.name.clone(), "\n".repeat(values.place.line) + text);
        let parsed = documents(&source, lines).map_err(|broken| {
            // The text may be that of a Secret.
            let mut findings = Findings::default();
            findings.extend(broken.into_iter().map(|one| Finding { place: one.place.map(Place::without_text), ..one }));
            findings
        })?;
        parsed.into_iter().for_each(|layer| self.push(layer));
        Ok(())
    }

    fn push_parameter(&mut self, parameter: &Tree, is_text: bool, lines: &mut Vec<Line>) {
        match parameter::layer(parameter, is_text, &self.merged) {
            Ok(layer) => self.push(layer),
            Err(reason) => {
                let name = excerpt(&text(parameter, &["name"]).unwrap_or_default());
                lines.push(line(name, &parameter.place, Fate::Open(reason.into())));
            }
        }
    }
}

impl<'d> Documents<'d> {
    /// Returns the name of the file that a source means. The command line can start in another folder than the deployment.
    fn file(&self, source: &ValueSource) -> Option<&'d str> {
        let ValueSource::File { name, folder } = source else { return None };
        let name = text(name, &[])?;
        // Argo CD writes `$REF/` or `/` for the root of a repository.
        let path = match name.split_once('/') {
            Some((root, rest)) if root.is_empty() || root.starts_with('$') => rest.to_owned(),
            _ => format!("{folder}/{name}"),
        };
        let wanted = steps(&path);
        let names = self.files.iter().map(|(_, file)| file.place.source.name.as_str());
        let fitting = names.filter(|name| steps(name).ends_with(&wanted) || wanted.ends_with(&steps(name)));
        fitting.min_by_key(|name| (steps(name).len() < wanted.len(), steps(name).len().abs_diff(wanted.len())))
    }

    fn object(&self, source: &ValueSource) -> Option<&'d Tree> {
        let ValueSource::Object { reference, namespace } = source else { return None };
        self.objects.iter().copied().rfind(|object| {
            kind(object) == text(reference, &["kind"])
                && text(object, &["metadata", "name"]) == text(reference, &["name"])
                && text(object, &["metadata", "namespace"])
                    .zip(namespace.as_ref())
                    .is_none_or(|(its, ours)| its == *ours)
        })
    }

    /// Returns the text in a ConfigMap or Secret. `None` also if SOPS has encrypted it.
    fn content(&self, source: &ValueSource) -> Option<Tree> {
        let ValueSource::Object { reference, .. } = source else { return None };
        let object = self.object(source).filter(|object| object.get(&["sops"]).is_none())?;
        let key = text(reference, &["valuesKey"]).unwrap_or_else(|| "values.yaml".into());
        let plain = if kind(object)? == "Secret" { "stringData" } else { "data" };
        object.get(&[plain, &key]).cloned().or_else(|| {
            let encoded = object.get(&["data", &key])?;
            let decoded = String::from_utf8(STANDARD.decode(text(encoded, &[])?).ok()?).ok()?;
            Some(Tree::scalar(decoded, true, encoded.place.clone()))
        })
    }
}

/// Returns the folders and the name in a path, without `.` and `..`.
fn steps(path: &str) -> Vec<&str> {
    let mut steps = Vec::new();
    for step in path.split(['/', '\\']).filter(|step| !["", "."].contains(step)) {
        if step == ".." {
            steps.pop();
        } else {
            steps.push(step);
        }
    }
    steps
}
