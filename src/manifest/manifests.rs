use kube_verdict::drop_nulls;
use kube_verdict::source::{Finding, Findings, Place, Source};
use kube_verdict::yaml::{self, Document};
use serde_json::{Value, json};

use super::Object;
use crate::parallel;
use crate::render::{Rendered, StaticFile, WithFiles};

/// All objects of a platform.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Manifests {
    pub(super) objects: Vec<Object>,
}

impl Manifests {
    /// Parses the rendered templates, in their order. Lists are unwrapped. Null entries of maps are dropped, because
    /// the API server treats them as absent.
    ///
    /// # Errors
    /// All texts that are not YAML, and all documents that are not objects: not a map, or without `apiVersion`, `kind`
    /// or `metadata.name`. Places refer to the rendered text, under the name of its template.
    pub fn parse(rendered: Vec<Rendered>) -> Result<Manifests, Findings> {
        Manifests::parse_with_files(rendered.into_iter().map(|text| (text, Vec::new())).collect())
    }

    /// Like [`Manifests::parse`], and adds its static files to each ConfigMap.
    pub(crate) fn parse_with_files(rendered: Vec<WithFiles>) -> Result<Manifests, Findings> {
        let mut manifests = Manifests::default();
        let mut findings = Findings::default();
        let read = |(Rendered { template, text }, files): WithFiles| {
            let source = Source::new(template, text);
            let mut documents = yaml::read(&source);
            documents.iter_mut().flatten().for_each(|document| drop_nulls(&mut document.value));
            if let Some(config_map) = documents.iter_mut().flatten().next() {
                for StaticFile { field, key, content } in files {
                    config_map.value[field][key] = content.into();
                }
            }
            (documents, source)
        };
        for (documents, source) in parallel::map(rendered, read) {
            match documents {
                Err(broken) => findings.extend(broken),
                Ok(documents) => {
                    for Document { value, line } in documents {
                        let place = Place { source: source.clone(), line, column: 1, length: 1 };
                        manifests.take(value, &place, &mut findings);
                    }
                }
            }
        }
        if findings.is_empty() { Ok(manifests) } else { Err(findings) }
    }

    pub(crate) fn of(objects: Vec<Object>) -> Manifests {
        Manifests { objects }
    }

    /// Keeps the objects for which `wanted` returns true.
    pub fn retain(&mut self, wanted: impl Fn(&Object) -> bool) {
        self.objects.retain(wanted);
    }

    /// Adds an object behind the others.
    pub fn push(&mut self, object: Object) {
        self.objects.push(object);
    }

    /// The objects. They are in apply order after `sort`.
    pub fn objects(&self) -> &[Object] {
        &self.objects
    }

    pub(crate) fn objects_mut(&mut self) -> &mut [Object] {
        &mut self.objects
    }

    fn take(&mut self, mut value: Value, place: &Place, findings: &mut Findings) {
        if let Some(items) = list_items(&mut value) {
            items.into_iter().for_each(|item| self.take(item, place, findings));
            return;
        }
        match what_lacks(&value) {
            None => self.objects.push(Object { template: place.source.name.clone(), value }),
            Some(what) => {
                let subject = place.source.name.clone();
                let fix = "a template must render Kubernetes objects, or nothing at all";
                findings.push(Finding::error("not-an-object", subject, format!("this document {what}"), fix).at(place));
            }
        }
    }
}

/// Returns why `value` is not an object, as the end of a sentence. `None` if it is one.
pub(super) fn what_lacks(value: &Value) -> Option<String> {
    if !value.is_object() {
        return Some("is not a map".to_owned());
    }
    let is_set = |pointer: &str| value.pointer(pointer).and_then(Value::as_str).is_some_and(|text| !text.is_empty());
    let lacks = [("/apiVersion", "apiVersion"), ("/kind", "kind"), ("/metadata/name", "metadata.name")];
    let (_, field) = lacks.into_iter().find(|(pointer, _)| !is_set(pointer))?;
    Some(format!("has no `{field}`, which must be a string"))
}

/// Returns the items of a `List` or of a typed list, whose items may omit `apiVersion` and `kind`.
fn list_items(value: &mut Value) -> Option<Vec<Value>> {
    let kind = value.get("kind")?.as_str()?.strip_suffix("List")?.to_owned();
    let api_version = value.get("apiVersion").cloned();
    let Some(Value::Array(items)) = value.get_mut("items") else { return None };
    let mut items = std::mem::take(items);
    if !kind.is_empty() {
        for item in items.iter_mut().filter_map(Value::as_object_mut) {
            if let Some(api_version) = &api_version {
                item.entry("apiVersion").or_insert_with(|| api_version.clone());
            }
            item.entry("kind").or_insert_with(|| json!(kind));
        }
    }
    Some(items)
}
