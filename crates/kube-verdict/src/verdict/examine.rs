use std::borrow::Cow;
use std::cell::LazyCell;
use std::collections::{BTreeSet, HashSet};
use std::sync::Arc;

use super::{Exceptions, FolderFaults, Found, Outcome, Selection, Status, replaced};
use crate::admission::{PodSecurity, Policies, Request, may_be_large, pod_faults, pods_of, size_fault};
use crate::references::{self, Scope};
use crate::schema::open::is_definition;
use crate::schema::{Fault, Judged, Minor, Resource, Schemas, resources, without_secrets};
use crate::source::{Finding, Place, Source};
use crate::yaml::{Content, Node, Reader, Span, parse_written};

/// Judges the objects in files.
#[derive(Debug)]
pub struct Examiner {
    /// The schemas and settings by which objects are judged.
    pub schemas: Schemas,
    /// Kinds that are not judged.
    pub skip: Selection,
    /// Kinds that are reported as errors.
    pub reject: Selection,
    /// Findings that people accept.
    pub exceptions: Exceptions,
    /// The Pod Security Standards of namespaces. Those that a file asks for are added for this file.
    pub pod_security: PodSecurity,
    /// The admission policies that are applied to all objects.
    pub policies: Policies,
    /// True if duplicate keys are allowed. The last one wins.
    pub allow_duplicates: bool,
    /// True if the outcomes of valid and skipped objects are kept.
    pub keep_all: bool,
}

/// The result for one file.
#[derive(Debug, Default)]
pub struct Examined {
    /// The outcomes that are kept.
    pub outcomes: Vec<Outcome>,
    /// The number of valid objects.
    pub valid: usize,
    /// The number of skipped objects.
    pub skipped: usize,
    /// True if a CustomResourceDefinition is in the file.
    pub defines: bool,
    /// The admission policies in the file with their bindings, and its quotas and limit ranges.
    pub policies: Vec<serde_json::Value>,
    /// Why admission policies were not applied, in sentences.
    pub unapplied: BTreeSet<String>,
    /// True if an object has no schema, or a built-in one of another project. A CustomResourceDefinition in another file may
    /// then change the result.
    pub unknown: bool,
    /// The Pod Security Standards that Namespaces in the file ask for.
    pub pod_security: PodSecurity,
    /// The namespaces in which objects of the file make pods. A Namespace in another file may change the result.
    pub pods_in: BTreeSet<String>,
}

impl Examined {
    /// True if an object is invalid or could not be judged.
    pub fn has_errors(&self) -> bool {
        self.outcomes.iter().any(|outcome| matches!(outcome.status, Status::Invalid | Status::Error))
    }
}

impl Examiner {
    /// An examiner with the built-in schemas of these minors, in strict mode.
    pub fn new(minors: Vec<Minor>) -> Examiner {
        Examiner {
            schemas: Schemas::new(minors),
            skip: Selection::default(),
            reject: Selection::default(),
            exceptions: Exceptions::new(env!("CARGO_PKG_NAME")),
            pod_security: PodSecurity::default(),
            policies: Policies::default(),
            allow_duplicates: false,
            keep_all: false,
        }
    }

    /// Judges every object of a file.
    pub fn examine(&self, source: &Arc<Source>) -> Examined {
        self.examine_in_folder(source, None)
    }

    /// Like [`Examiner::examine`]. `of_folder` replaces what the file alone shows about its references.
    #[doc(hidden)]
    pub fn examine_in_folder(&self, source: &Arc<Source>, of_folder: Option<FolderFaults>) -> Examined {
        let stream = parse_written(source, Reader::Kubectl);
        let mut examined = Examined::default();
        let shown = LazyCell::new(|| without_secrets(source));
        let broken =
            stream.broken.into_iter().map(|finding| Outcome::of_file(finding.shown_from(&shown), Status::Error));
        examined.outcomes.extend(broken);
        let mut objects = Vec::new();
        for document in &stream.documents {
            for resource in resources(document) {
                match resource {
                    Ok(resource) => objects.push(resource),
                    Err(fault) => examined.outcomes.push(refused(&fault, source, &shown)),
                }
            }
        }
        for object in &objects {
            examined.pod_security.learn(object);
            if pods_of(object).is_some() && !examined.pods_in.contains(object.namespace()) {
                examined.pods_in.insert(object.namespace().to_owned());
            }
        }
        let mut security = Cow::Borrowed(&self.pod_security);
        if examined.pod_security.knows(&examined.pods_in) {
            security.to_mut().extend(examined.pod_security.clone());
        }
        let linked = match of_folder {
            _ if !self.schemas.rules => Vec::new(),
            Some(FolderFaults(faults)) => faults,
            None => references::faults(&objects, Scope::Partial),
        };
        let mut linked = linked.into_iter().peekable();
        for (index, object) in objects.iter().enumerate() {
            let faults = std::iter::from_fn(|| linked.next_if(|(of, _)| *of == index)).map(|(_, fault)| fault);
            self.object(object, faults.collect(), &security, source, &mut examined);
        }
        let twice = if self.allow_duplicates { Vec::new() } else { stream.duplicates };
        if !twice.is_empty() || examined.outcomes.iter().any(|outcome| !outcome.found.is_empty()) {
            hide(&secrets(&stream.documents), source, &mut examined.outcomes);
            // The first value of a duplicate key is in no object, so `hide` does not know its line.
            let twice = twice.into_iter().map(|finding| Outcome::of_file(finding.shown_from(&shown), Status::Invalid));
            examined.outcomes.extend(twice);
        }
        self.accept(source, &mut examined);
        examined.outcomes.sort_by_key(|outcome| (outcome.line, outcome.column));
        examined
    }

    /// Removes the findings that people accept.
    fn accept(&self, source: &Arc<Source>, examined: &mut Examined) {
        if examined.outcomes.iter().all(|outcome| outcome.found.is_empty()) {
            return;
        }
        let comments = self.exceptions.comments(source);
        for outcome in examined.outcomes.iter_mut().filter(|outcome| !outcome.found.is_empty()) {
            self.exceptions.apply(&comments, outcome);
            if outcome.errors().next().is_none() {
                match outcome.status {
                    Status::Invalid => (outcome.status, examined.valid) = (Status::Valid, examined.valid + 1),
                    Status::Error => (outcome.status, examined.skipped) = (Status::Skipped, examined.skipped + 1),
                    Status::Valid | Status::Skipped => {}
                }
            }
        }
        examined.outcomes.retain(|outcome| self.keep_all || !outcome.found.is_empty());
        examined
            .outcomes
            .extend(comments.incomplete.into_iter().map(|finding| Outcome::of_file(finding, Status::Valid)));
    }

    /// Judges an object. `linked` are its faults that only other objects of the file show.
    fn object(
        &self,
        resource: &Resource,
        linked: Vec<Fault>,
        security: &PodSecurity,
        source: &Arc<Source>,
        examined: &mut Examined,
    ) {
        examined.defines |= is_definition(resource);
        if resource.kind.starts_with("ValidatingAdmissionPolicy")
            || matches!(resource.kind, "ResourceQuota" | "LimitRange")
        {
            examined.policies.push(resource.node.to_json());
        }
        let (status, found) = if self.skip.names(resource) {
            (Status::Skipped, Vec::new())
        } else if self.reject.names(resource) {
            let sentence = format!("objects of kind {} are not allowed here", resource.kind);
            let fix = "remove it, or take the kind out of --reject";
            let span = resource.node.entry("kind").map_or(resource.node.span, |entry| entry.value.span);
            let finding = Finding::error("rejected-kind", resource.kind, sentence, fix).at(&span.place(source));
            (Status::Error, vec![finding.into()])
        } else {
            let mut judged = self.schemas.judge(resource);
            // The validations need an object that can be decoded.
            let is_undecoded = judged
                .faults
                .iter()
                .any(|(fault, _)| matches!(fault.rule, "wrong-type" | "bad-value") && !fault.is_warning);
            judged.faults.retain(|(fault, _)| !replaced::is_encrypted(fault, resource));
            let is_open = |fault: &Fault| !fault.is_warning && replaced::has_variable(fault, resource);
            let has_variables = judged.faults.iter().any(|(fault, _)| is_open(fault));
            judged.faults.retain(|(fault, _)| !is_open(fault));
            examined.unknown |= judged.unknown || self.schemas.is_well_known(resource);
            let has_errors = |judged: &Judged| judged.faults.iter().any(|(fault, _)| !fault.is_warning);
            // Admission comes after all other checks.
            if self.schemas.rules && !has_errors(&judged) {
                judged.faults.extend(self.schemas.by_minor(|minor| security.faults(resource, minor)));
                let is_repeated = !self.schemas.server_side && may_be_large(&source.text);
                let later = pod_faults(resource).into_iter().chain(self.policies.quota_faults(resource));
                let later = later.chain(is_repeated.then(|| size_fault(resource)).flatten());
                judged.faults.extend(later.map(|fault| (fault, Vec::new())));
                // All tools install definitions first, when no policy applies yet.
                if !self.policies.is_empty()
                    && resource.kind != "CustomResourceDefinition"
                    && let Some(request) = Request::of(resource, &self.schemas)
                {
                    let decision = self.policies.apply(resource, &request);
                    judged.faults.extend(decision.faults.into_iter().map(|fault| (fault, Vec::new())));
                    examined.unapplied.extend(decision.unapplied);
                }
            }
            let is_error = has_errors(&judged);
            let status = match (is_error, judged.unknown || is_undecoded || has_variables) {
                (true, _) if resource.kind.is_empty() || resource.api_version.is_empty() => Status::Error,
                (true, _) => Status::Invalid,
                (false, true) => Status::Skipped,
                (false, false) => Status::Valid,
            };
            let found = |(fault, minors)| Found { minors, ..about(&fault, resource.kind, source, source) };
            let linked = linked
                .into_iter()
                .filter(|fault| !replaced::has_variable(fault, resource))
                .map(|fault| (fault, Vec::new()));
            (status, judged.faults.into_iter().chain(linked).map(found).collect())
        };
        examined.valid += usize::from(status == Status::Valid);
        examined.skipped += usize::from(status == Status::Skipped);
        if self.keep_all || !found.is_empty() {
            examined.outcomes.push(outcome(Some(resource), resource.node.span, source, status, found));
        }
    }
}

fn outcome(
    resource: Option<&Resource>,
    span: Span,
    source: &Arc<Source>,
    status: Status,
    found: Vec<Found>,
) -> Outcome {
    let (line, column) = source.line_and_column(span.start as usize);
    let text = |of: fn(&Resource) -> String| resource.map(of).unwrap_or_default();
    Outcome {
        file: source.name.clone(),
        line,
        column,
        api_version: text(|resource| resource.api_version.to_owned()),
        kind: text(|resource| resource.kind.to_owned()),
        namespace: text(|resource| resource.namespace().to_owned()),
        name: text(|resource| resource.name().to_owned()),
        status,
        found,
    }
}

/// Converts a fault to a finding with its place. The excerpt is taken from `shown`.
fn about(fault: &Fault, kind: &str, source: &Arc<Source>, shown: &Arc<Source>) -> Found {
    let place = Place { source: shown.clone(), ..fault.span.place(source) };
    let subject = format!("{kind} {}", fault.path);
    let finding = fault.finding(subject).at(&place);
    Found { finding, path: fault.path.clone(), pointer: fault.pointer.clone(), minors: Vec::new() }
}

/// The outcome for a document or list item that is not an object.
fn refused(fault: &Fault, source: &Arc<Source>, shown: &Arc<Source>) -> Outcome {
    let found = about(fault, "", source, shown);
    outcome(None, fault.span, source, Status::Error, vec![found])
}

/// All objects that may be Secrets.
fn secrets<'n, 'a>(documents: &'n [Node<'a>]) -> Vec<&'n Node<'a>> {
    let all = documents.iter().flat_map(resources).filter_map(Result::ok);
    all.filter(Resource::may_be_secret).map(|resource| resource.node).collect()
}

/// Removes the excerpt of every finding in a line that contains a part of a Secret.
fn hide(secrets: &[&Node], source: &Arc<Source>, outcomes: &mut [Outcome]) {
    let hidden = source.without_text();
    let mut lines = HashSet::new();
    let mut open = secrets.to_vec();
    let mut note = |span: Span| lines.insert(source.line_and_column(span.start as usize).0);
    while let Some(node) = open.pop() {
        note(node.span);
        match &node.content {
            Content::Map(entries) => entries.iter().for_each(|entry| {
                note(entry.span);
                open.push(&entry.value);
            }),
            Content::List(list) => open.extend(list),
            _ => {}
        }
    }
    for found in outcomes.iter_mut().flat_map(|outcome| &mut outcome.found) {
        if let Some(place) = found.finding.place.as_mut().filter(|place| lines.contains(&place.line)) {
            place.source = hidden.clone();
        }
    }
}
