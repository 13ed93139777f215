//! The documents of the input, and the objects among them.

use std::collections::HashMap;
use std::sync::Arc;

use kube_verdict::source::{Finding, Findings, Place, Source, excerpt};

use super::{Conversion, Row, To};
use crate::import::engine::report::{Fate, Line};
use crate::import::engine::{Hit, Writer, documents, helm, recognize, row};
use crate::import::release::{self, Chart, Release};
use crate::values::{Node, Tree};

/// All documents of all files.
#[derive(Default)]
pub struct Input {
    /// The documents. Lists of `kubectl get` are unpacked.
    pub documents: Vec<Tree>,
    /// The lines of the report so far.
    pub lines: Vec<Line>,
}

impl Input {
    /// Adds a file. One that is not YAML is an error if the user has named it, and a line of the report if it was found in a
    /// folder.
    pub fn add(&mut self, source: &Arc<Source>, is_named: bool, findings: &mut Findings) {
        match documents(source, &mut self.lines) {
            Ok(all) => all.into_iter().for_each(|document| self.unpack(document)),
            Err(broken) if is_named => findings.extend(broken.sorted().into_iter().map(without_text)),
            Err(broken) => self.lines.extend(broken.sorted().into_iter().take(1).filter_map(|finding| {
                let fate = Fate::Open(format!("this file is not read: {}; {}", finding.sentence, finding.fix));
                Some(Line { key: "(file)".into(), place: finding.place?, fate })
            })),
        }
    }

    fn unpack(&mut self, document: Tree) {
        let is_list = document.get(&["kind"]).and_then(helm::text).is_some_and(|kind| kind.ends_with("List"));
        match document.node {
            Node::Null => {}
            Node::Map(mut map) if is_list => {
                map.swap_remove("items").into_iter().for_each(|items| self.unpack(items.value));
            }
            Node::List(items) => items.into_iter().for_each(|item| self.unpack(item)),
            _ => self.documents.push(document),
        }
    }

    /// Returns the error for input without `wanted`. `fix` is for input that no other importer reads.
    pub fn lacks(&self, importer: &str, wanted: &str, fix: &str) -> Findings {
        let of_other = |document| Some((recognize::importer(document).filter(|other| *other != importer)?, document));
        let sentence = format!("this input has no {wanted}");
        match self.documents.iter().find_map(of_other) {
            Some((other, document)) => {
                refusal(Finding::error("other-source", "", sentence, recognize::advice(other)), Some(&document.place))
            }
            None => {
                let place = self.lines.first().map(|line| &line.place).or(self.documents.first().map(|one| &one.place));
                refusal(Finding::error("nothing-to-import", "", sentence, fix), place)
            }
        }
    }

    /// Returns the release of a chart. The values for another importer are left out.
    pub fn release(&self, importer: &str, chart: &Chart, wanted: Option<&str>) -> Result<Option<Release>, Findings> {
        let is_readable = |document: &&Tree| match recognize::importer(document) {
            _ if release::kind(document).is_some() => true,
            // A parent can have charts of both vendors.
            Some("cp-helm-charts") => (chart.locate)(document).is_some(),
            Some(other) => other == importer,
            None => matches!(document.node, Node::Map(_)),
        };
        let (readable, others): (Vec<&Tree>, Vec<&Tree>) = self.documents.iter().partition(is_readable);
        let left_out = others.iter().map(|document| Line {
            key: "(document)".into(),
            place: document.place.clone(),
            fate: Fate::Dropped("it has no values of the chart".into()),
        });
        Release::find(&readable, chart, wanted, self.lines.iter().cloned().chain(left_out).collect())
    }

    /// Returns the objects among the documents.
    pub fn objects(&self) -> Vec<Object> {
        let mut seen: HashMap<String, usize> = HashMap::new();
        let object = |tree: &Tree| {
            let text = |path: &[&str]| tree.get(path).and_then(helm::text).filter(|text| !text.is_empty());
            let (kind, name) = (text(&["kind"]).unwrap_or_default(), text(&["metadata", "name"]).unwrap_or_default());
            let key =
                if kind.is_empty() { "(document)".into() } else { format!("{}/{}", excerpt(&kind), excerpt(&name)) };
            let count = seen.entry(key.clone()).and_modify(|count| *count += 1).or_insert(1);
            let key = if *count > 1 { format!("{key}#{count}") } else { key };
            let group = text(&["apiVersion"]).unwrap_or_default().split('/').next().unwrap_or_default().to_owned();
            let hit = Hit { key, place: tree.place.clone(), tree: tree.clone() };
            Object { group, kind, name, namespace: text(&["metadata", "namespace"]), spec: hit.part("spec"), hit }
        };
        self.documents.iter().map(object).collect()
    }
}

/// Lines of the input may have passwords, so that errors do not show them.
fn without_text(finding: Finding) -> Finding {
    Finding { place: finding.place.map(Place::without_text), ..finding }
}

/// Returns one error that ends the import.
pub fn refusal(finding: Finding, place: Option<&Place>) -> Findings {
    let mut findings = Findings::default();
    findings.push(without_text(Finding { place: place.cloned(), ..finding }));
    findings
}

/// An object of Kubernetes.
#[derive(Clone)]
pub struct Object {
    /// Its API group.
    pub group: String,
    pub kind: String,
    pub name: String,
    pub namespace: Option<String>,
    /// The whole object. Its key is `KIND/NAME`.
    pub hit: Hit,
    /// Its `spec`, or an empty map.
    pub spec: Hit,
}

const SERVER: To = To::Drop("the API server writes it");

/// The keys of every object.
const ROWS: &[Row] = &[
    row("metadata.labels", To::Drop("they are those of the old object")),
    row("metadata.annotations", To::Drop("they are those of the old object")),
    row("metadata.finalizers", To::Drop("they are those of the old object")),
    row("metadata.ownerReferences", SERVER),
    row("metadata.creationTimestamp", SERVER),
    row("metadata.generation", SERVER),
    row("metadata.managedFields", SERVER),
    row("metadata.resourceVersion", SERVER),
    row("metadata.selfLink", SERVER),
    row("metadata.uid", SERVER),
    row("status", To::Drop("it is a state, not a setting")),
];

impl Object {
    /// Returns the value of a label.
    pub fn label(&self, name: &str) -> Option<String> {
        self.hit.tree.get(&["metadata", "labels", name]).and_then(helm::text)
    }

    /// Returns the value of an annotation.
    pub fn annotation(&self, name: &str) -> Option<String> {
        self.hit.tree.get(&["metadata", "annotations", name]).and_then(helm::text)
    }

    /// True unless both objects name a namespace, and these differ.
    pub fn is_beside(&self, other: &Object) -> bool {
        self.may_be_in(other.namespace.as_deref())
    }

    /// True unless the object names another namespace than this one.
    pub fn may_be_in(&self, namespace: Option<&str>) -> bool {
        self.namespace.as_deref().zip(namespace).is_none_or(|(own, other)| own == other)
    }

    fn full_name(&self) -> String {
        self.namespace.as_ref().map_or(self.name.clone(), |namespace| format!("{namespace}/{}", self.name))
    }
}

impl Conversion {
    /// Reports the keys of all objects that have no result yet. Objects outside of the API `groups` are left out.
    pub fn sweep(&mut self, objects: &[Object], groups: &[&str]) {
        for object in objects {
            let names = ["apiVersion", "kind", "metadata.name", "metadata.namespace"];
            names.iter().filter_map(|key| object.hit.find(key)).for_each(|hit| self.done(&hit));
            match recognize::importer(&object.hit.tree) {
                _ if self.is_done(&object.hit.key) => {}
                _ if groups.contains(&object.group.as_str()) => self.walk(&[ROWS], &object.hit),
                Some(other) if !object.kind.is_empty() => self.open(&object.hit, recognize::advice(other)),
                _ => self.leave(&object.hit, "it does not describe the platform, and stays as it is"),
            }
        }
    }
}

/// Returns the server to compare namespaces with. One without a namespace is beside all `resources`, unless these name
/// several: it is then unknown which are its own, so it gets a namespace that none has.
pub fn placed<'a>(server: &Object, resources: impl Iterator<Item = &'a Object>) -> Object {
    let mut namespaces = resources.filter_map(|resource| resource.namespace.as_ref());
    let first = namespaces.next();
    let is_ambiguous = namespaces.any(|other| Some(other) != first);
    let unknown = is_ambiguous.then(|| "(unknown)".to_owned());
    Object { namespace: server.namespace.clone().or(unknown), ..server.clone() }
}

/// Refuses an object of the API `group` whose kind is damaged. Without it, the others would give another platform.
pub fn check_kinds(objects: &[Object], group: &str) -> Result<(), Findings> {
    let is_kind = |kind: &str| {
        let has_both_cases = kind.starts_with(char::is_uppercase) && kind.contains(char::is_lowercase);
        has_both_cases && kind.chars().all(|letter| letter.is_ascii_alphanumeric())
    };
    let Some(object) = objects.iter().find(|one| one.group == group && !is_kind(&one.kind)) else { return Ok(()) };
    let sentence = format!("this resource has no valid `kind`: `{}`", excerpt(&object.kind));
    let finding =
        Finding::error("nothing-to-import", "kind", sentence, "write it as the API has it, such as `kind: Kafka`");
    Err(refusal(finding, Some(&object.hit.place)))
}

/// Returns the cluster that the user wants: the only one, or the one with this `NAME` or `NAMESPACE/NAME`. `flag` chooses it.
pub fn choose<'a>(clusters: &[&'a Object], wanted: Option<&str>, flag: &str) -> Result<Option<&'a Object>, Findings> {
    let is_wanted = |one: &&Object| wanted.is_none_or(|wanted| one.name == wanted || one.full_name() == wanted);
    let chosen: Vec<&Object> = clusters.iter().copied().filter(is_wanted).collect();
    let names: Vec<String> = clusters.iter().take(10).map(|one| format!("`{}`", excerpt(&one.full_name()))).collect();
    let fix = format!("choose one with {flag}: {}", names.join(", "));
    let (sentence, fix, place) = match chosen[..] {
        [one] => return Ok(Some(one)),
        [] if clusters.is_empty() => return Ok(None),
        [] => (format!("the input has no cluster `{}`", excerpt(wanted.unwrap_or_default())), fix, None),
        [first, second, ..] if first.full_name() == second.full_name() => {
            let sentence = format!("the cluster `{}` is at {} too", excerpt(&first.name), first.hit.place);
            (sentence, "give the files of one environment, or the output of `kubectl kustomize`".into(), Some(second))
        }
        [_, second, ..] => ("the input has several Kafka clusters".into(), fix, Some(second)),
    };
    Err(refusal(Finding::error("which-cluster", flag, sentence, fix), place.map(|one| &one.hit.place)))
}
