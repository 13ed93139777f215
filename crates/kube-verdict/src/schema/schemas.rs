use std::collections::HashMap;

use indexmap::IndexMap;

use super::fault::{Fault, Faults, Path};
use super::lifecycle::{advice, lifecycle};
use super::missing::{is_built_in, missing, openshift_group};
use super::open::{Check, Crd, Location, OpenSchema, WellKnown, metadata};
use super::walk::Walk;
use super::{Kind, Minor, Resource};
use crate::validation::{Judge, custom_cluster_resource, custom_resource, judge_of, validate};
use crate::yaml::{Content, Node};

/// The schemas and settings by which objects are judged.
#[derive(Debug)]
pub struct Schemas {
    /// The Kubernetes minors that must accept the objects, oldest first.
    pub minors: Vec<Minor>,
    /// True if unknown fields are faults.
    pub strict: bool,
    /// True if objects without a schema are accepted, except in the API groups of Kubernetes.
    pub ignore_missing: bool,
    /// True if the validations of the API server run too, not only the schemas.
    pub rules: bool,
    /// True if list items must have the unique keys that server-side apply needs.
    pub server_side: bool,
    /// The places where schemas are looked up, in this order.
    pub locations: Vec<Location>,
    /// The definitions of each custom kind: there can be several, such as those for two versions of an operator.
    custom: HashMap<(String, String), Vec<Crd>>,
}

/// The result for one object.
#[derive(Clone, Debug, Default)]
pub struct Judged {
    /// The faults, each with the minors that it applies to. An empty list means all minors.
    pub faults: Vec<(Fault, Vec<Minor>)>,
    /// True if the object has no schema in at least one minor.
    pub unknown: bool,
}

impl Schemas {
    /// The built-in schemas of these minors, in strict mode.
    pub fn new(minors: Vec<Minor>) -> Schemas {
        let locations = vec![Location::BuiltIn];
        Schemas {
            minors,
            strict: true,
            ignore_missing: false,
            rules: true,
            server_side: false,
            locations,
            custom: HashMap::new(),
        }
    }

    /// Adds the kinds that CustomResourceDefinitions define. If there are several definitions of a kind, one of them must
    /// accept its objects: nobody knows which one is in the cluster.
    pub fn add(&mut self, crds: impl IntoIterator<Item = Crd>) {
        for crd in crds {
            let known = self.custom.entry((crd.api_version.clone(), crd.kind.clone())).or_default();
            if !known.contains(&crd) {
                known.push(crd);
            }
        }
    }

    /// Returns the definition of a custom resource, if it is known.
    pub fn definition(&self, resource: &Resource) -> Option<&Crd> {
        self.custom.get(&(resource.api_version.to_owned(), resource.kind.to_owned()))?.last()
    }

    /// Judges an object for every minor.
    pub fn judge(&self, resource: &Resource) -> Judged {
        self.judge_update(resource, None)
    }

    /// Judges an object that replaces `old`, if there is one. Only the rules of custom resources compare the two.
    pub fn judge_update(&self, resource: &Resource, old: Option<&Node>) -> Judged {
        let mut judged = Judged::default();
        let nameless = [("apiVersion", resource.api_version), ("kind", resource.kind)];
        for (field, _) in nameless.iter().filter(|(_, value)| value.is_empty()) {
            let mut path = resource.path.clone();
            path.step(super::fault::Step::Field(field));
            let sentence = format!("`{field}` is not set");
            let fault = Fault::error("missing-field", &path, resource.node.span, sentence, format!("add `{field}`"));
            judged.faults.push((fault, Vec::new()));
        }
        if !judged.faults.is_empty() {
            return judged;
        }
        let mut unknown = false;
        judged.faults = self.by_minor(|minor| {
            let (faults, is_unknown) = self.judge_by(resource, old, minor);
            unknown |= is_unknown;
            faults.finish(resource.node.span)
        });
        judged.unknown = unknown;
        judged
    }

    /// Asks for the faults of every minor, and returns each fault with the minors that it applies to. An empty list
    /// means all minors.
    pub(crate) fn by_minor<F>(&self, mut faults: impl FnMut(Minor) -> F) -> Vec<(Fault, Vec<Minor>)>
    where
        F: IntoIterator<Item = Fault>,
    {
        let mut minors_of: IndexMap<Fault, Vec<Minor>> = IndexMap::new();
        for minor in &self.minors {
            for fault in faults(*minor) {
                let minors = minors_of.entry(fault).or_default();
                if minors.last() != Some(minor) {
                    minors.push(*minor);
                }
            }
        }
        let all = self.minors.len();
        minors_of
            .into_iter()
            .map(|(fault, minors)| (fault, if minors.len() == all { Vec::new() } else { minors }))
            .collect()
    }

    fn judge_by(&self, resource: &Resource, old: Option<&Node>, minor: Minor) -> (Faults, bool) {
        let mut faults = Faults::default();
        let (api_version, kind) = (resource.api_version, resource.kind);
        for location in &self.locations {
            let schema = match location {
                Location::BuiltIn => {
                    if let Some(known) = minor.table().kind(api_version, kind) {
                        self.built_in(resource, minor, known, &mut faults);
                        return (faults, false);
                    }
                    continue;
                }
                Location::Document(document) => document.schema(api_version, kind),
                Location::Files(files) => files.schema(api_version, kind, minor, self.strict),
            };
            if let Some(schema) = schema {
                faults.append(self.check(&schema, resource, minor).object(resource.node));
                return (faults, false);
            }
        }
        match self.custom.get(&(api_version.to_owned(), kind.to_owned())) {
            Some(definitions) => (self.custom(resource, old, minor, definitions), false),
            None if let Some(definition) = self.well_known(api_version, kind) => {
                (self.custom_by(resource, old, minor, definition), false)
            }
            None if self.ignore_missing
                && (!is_built_in(api_version) || openshift_group(api_version, kind).is_some()) =>
            {
                (faults, true)
            }
            None => {
                faults.push(missing(resource, minor));
                (faults, true)
            }
        }
    }

    /// True for a custom kind that resembles no known one. It is of a project whose definitions are elsewhere, and no
    /// mistyped name.
    pub fn is_foreign(&self, api_version: &str, kind: &str) -> bool {
        fn group_of(api_version: &str) -> &str {
            api_version.split_once('/').map_or("", |(group, _)| group)
        }
        let group = group_of(api_version);
        let built_in = Minor::newest().table().kinds().map(|known| (group_of(known.api_version), known.kind));
        let well_known = WellKnown::all().iter().map(|known| (known.group, known.kind));
        let custom = self.custom.keys().map(|(api_version, kind)| (group_of(api_version), kind.as_str()));
        let is_like = |own: &str, known: &str| strsim::damerau_levenshtein(own, known) <= 2;
        let mut known = built_in.chain(well_known).map(|(a, b)| -> (&str, &str) { (a, b) }).chain(custom);
        group.contains('.')
            && api_version.len() + kind.len() < 400
            && !is_built_in(api_version)
            && !known.any(|(other_group, other)| is_like(kind, other) && is_like(group, other_group))
    }

    /// True if the object is judged by the built-in definition of a custom resource.
    pub fn is_well_known(&self, resource: &Resource) -> bool {
        self.definition(resource).is_none() && self.well_known(resource.api_version, resource.kind).is_some()
    }

    /// Returns the built-in definition of a custom resource.
    fn well_known(&self, api_version: &str, kind: &str) -> Option<&'static Crd> {
        let uses_built_in = self.locations.iter().any(|location| matches!(location, Location::BuiltIn));
        WellKnown::find(api_version, kind).filter(|_| uses_built_in)
    }

    fn built_in(&self, resource: &Resource, minor: Minor, kind: Kind, faults: &mut Faults) {
        let path = resource.path.clone();
        Walk::new(minor.table(), self.strict, resource.is_secret(), path, faults)
            .server_side(self.server_side)
            .object(resource.node, kind.definition);
        let judge = judge_of(resource).filter(|_| self.rules);
        if kind.named && judge.is_none() {
            faults.extend(nameless(resource));
        }
        // The API server does not validate an object that it cannot decode. Unknown fields and duplicate items do not
        // prevent decoding. If there are validations, only they report missing fields: a schema requires more than the
        // API server.
        let hinders = |fault: &Fault| {
            !fault.is_warning && !matches!(fault.rule, "unknown-field" | "missing-field" | "server-side-duplicate")
        };
        if let Some(judge) = judge.filter(|_| !faults.list().iter().any(hinders)) {
            faults.forget("missing-field");
            faults.append(validate(resource, minor, judge));
        }
        let deprecated = lifecycle(kind.api_version, kind.kind).filter(|known| known.deprecated <= minor.number());
        if let Some(known) = deprecated {
            let until = known.removed.map(|removed| format!(" and gone in 1.{removed}")).unwrap_or_default();
            let sentence =
                format!("{} of {} is deprecated since 1.{}{until}", kind.kind, kind.api_version, known.deprecated);
            faults.push(outdated(resource, sentence, advice(kind.api_version, kind.kind, Some(known))));
        }
    }

    fn check<'c: 'n, 'n>(&self, schema: &'c OpenSchema, resource: &Resource<'n, 'n>, minor: Minor) -> Check<'c, 'n> {
        Check::new(schema, minor.number(), self.strict, resource.may_be_secret(), resource.path.clone())
    }

    /// Judges a custom resource. If no definition accepts it, the faults are those of the definition with the fewest.
    fn custom(&self, resource: &Resource, old: Option<&Node>, minor: Minor, definitions: &[Crd]) -> Faults {
        let mut fewest: Option<Faults> = None;
        for definition in definitions.iter().rev() {
            let faults = self.custom_by(resource, old, minor, definition);
            if !faults.has_errors() {
                return faults;
            }
            if fewest.as_ref().is_none_or(|fewest| faults.len() < fewest.len()) {
                fewest = Some(faults);
            }
        }
        fewest.unwrap_or_default()
    }

    fn custom_by(&self, resource: &Resource, old: Option<&Node>, minor: Minor, definition: &Crd) -> Faults {
        let judge: Judge = if definition.is_namespaced { custom_resource } else { custom_cluster_resource };
        let mut faults = metadata(resource, minor, Some(judge).filter(|_| self.rules));
        if !self.rules {
            faults.extend(nameless(resource));
        }
        if !self.strict {
            faults.forget("unknown-field");
        }
        if let Some(schema) = &definition.schema {
            faults.append(self.check(schema, resource, minor).custom_resource(resource.node, definition));
        }
        if self.rules {
            definition.apply_rules(resource, old, minor, &mut faults);
        }
        if let Some(deprecation) = &definition.deprecation {
            let fix = match &deprecation.successor {
                Some(successor) => format!("write `apiVersion: {successor}`"),
                None => "the CRD has no other version yet".to_owned(),
            };
            faults.push(outdated(resource, deprecation.warning.clone(), fix));
        }
        faults
    }
}

/// Returns the warning about an old API version.
fn outdated(resource: &Resource, sentence: String, fix: String) -> Fault {
    let span = resource.node.entry("apiVersion").map_or(resource.node.span, |entry| entry.value.span);
    Fault::error("deprecated-api", &Path::default(), span, sentence, fix).as_warning()
}

/// Reports an object without a name: every stored object needs one.
fn nameless(resource: &Resource) -> Option<Fault> {
    // A name that is not text is reported elsewhere.
    let is_set = |field: &str| {
        let value = resource.node.get("metadata").and_then(|metadata| metadata.get(field));
        value.is_some_and(|value| value.content != Content::Null && value.text() != Some(""))
    };
    if is_set("name") || is_set("generateName") {
        return None;
    }
    let mut path = resource.path.clone();
    path.step(super::fault::Step::Field("metadata"));
    path.step(super::fault::Step::Field("name"));
    let span = resource.node.entry("metadata").map_or(resource.node.span, |entry| entry.span);
    let sentence = "the object has no name";
    Some(Fault::error("missing-field", &path, span, sentence, "add `metadata.name` or `metadata.generateName`"))
}
