use std::collections::{HashMap, HashSet};
use std::path::{Path, PathBuf};
use std::sync::Arc;

use kube_verdict::diff::{Object, Origin};
use kube_verdict::schema::{Fault, Minor, resources, without_secrets};
use kube_verdict::source::{Finding, Findings, Severity, Source};
use kube_verdict::yaml::{Node, Stream, parse};
use serde_json::Value;

use super::origin::{Origins, PlatformId, Rendered};
use crate::cli::{Diff, Input, Side};
use crate::commands::input::{platform_with_files, tree_of, wrong_flag};
use crate::commands::{Failure, exceptions, files};
use crate::manifest::{drop_marks, is_carried_values, is_runner, reloads, without_size_stamp};
use crate::pipeline::manifests;
use crate::render::Templates;

/// One side of a comparison.
#[derive(Default)]
pub struct Contents {
    pub objects: Vec<Object>,
    pub origins: Origins,
}

impl Contents {
    /// Returns the values that were given as a file, with the files that they name.
    pub fn values(&self) -> Option<&crate::plan::Side> {
        self.origins.values().find_map(|origin| match origin {
            Rendered::Values(side) => Some(side.as_ref()),
            Rendered::Carried(_) => None,
        })
    }
}

/// Reads one side of a comparison.
pub struct SideReader<'a> {
    /// The arguments of the command line.
    pub args: &'a Diff,
    /// The minor version of Kubernetes that the objects are for.
    pub minor: Minor,
}

impl SideReader<'_> {
    /// Returns the objects in the files of a path, or those that its values render to. Warnings go to `findings`.
    pub fn read(&self, path: &Path, is: Option<Side>, findings: &mut Findings) -> Result<Contents, Failure> {
        if path.is_dir() && is == Some(Side::Values) {
            let sentence = format!("{} is a folder, and values are one file", path.display());
            return Err(wrong_flag("--old-is, --new-is", sentence, "name the values file".to_owned()));
        }
        let mut contents = Contents::default();
        let mut broken = Findings::default();
        for file in files::below(&[PathBuf::from(path)], &[], "-")? {
            let source = file.read().map_err(|error| Failure::io("read", &file.path, error))?;
            let stream = parse(&source);
            let is_values = match is {
                Some(side) => side == Side::Values,
                None => !path.is_dir() && looks_like_values(&stream),
            };
            if is_values {
                drop(stream);
                return self.rendered(&file.path, &source, findings);
            }
            self.written(&source, stream, &mut contents, findings, &mut broken);
        }
        if broken.has_errors() {
            return Err(broken.into());
        }
        let mut known = HashSet::new();
        for object in &contents.objects {
            if !known.insert(&object.id) {
                let sentence = format!("{} is there twice, and the last one counts", object.id);
                let finding =
                    Finding::warning("duplicate-object", object.id.to_string(), sentence, "remove one of them");
                findings.push(match object.origin.span {
                    Some(span) => finding.at(&span.place(&object.origin.source)),
                    None => finding,
                });
            }
        }
        Ok(contents)
    }

    /// Removes from the objects of a cluster the marks that Flux, Argo CD or Helm add to any manifest.
    pub fn without_marks(&self, old: Vec<Object>, new: &[Object]) -> Vec<Object> {
        let manifests: HashMap<_, _> = new.iter().map(|object| (&object.id, &object.written)).collect();
        let unmarked = |mut object: Object| match manifests.get(&object.id) {
            Some(manifest) if object.written["metadata"]["uid"].is_string() => {
                drop_marks(&mut object.written, manifest);
                self.object(object.written, object.origin)
            }
            _ => object,
        };
        old.into_iter().map(unmarked).collect()
    }

    fn object(&self, value: Value, origin: Origin) -> Object {
        let reloads = reloads(&value);
        Object { reloads, ..Object::new(without_size_stamp(value), origin, &self.args.namespace, self.minor) }
    }

    /// Returns the objects that a values file renders to.
    pub fn rendered(&self, path: &Path, source: &Arc<Source>, findings: &mut Findings) -> Result<Contents, Failure> {
        let input = Input {
            files: vec![path.to_owned()],
            kube_version: self.args.kube_version.clone(),
            allow_files: self.args.allow_files.clone(),
            ..Input::default()
        };
        let tree = tree_of(source, &input, findings);
        let (platform, files) = platform_with_files(&tree, &input, &exceptions::read(&[])?, findings)?;
        let checked = manifests(&platform, &Templates::default(), findings)?;
        let object = |object: &crate::manifest::Object| {
            let origin = Origin { source: Source::new(object.template.clone(), ""), span: None };
            self.object(object.value.clone(), origin)
        };
        let objects = checked.objects().iter().map(object).collect();
        let namespace = platform.namespace.unwrap_or_else(|| self.args.namespace.clone());
        let values = Rendered::Values(Arc::new(crate::plan::Side { tree, files: Arc::new(files) }));
        Ok(Contents { objects, origins: Origins::from([(PlatformId { namespace, name: platform.name }, values)]) })
    }

    fn written(
        &self,
        source: &Arc<Source>,
        stream: Stream,
        contents: &mut Contents,
        warnings: &mut Findings,
        broken: &mut Findings,
    ) {
        let shown = without_secrets(source);
        broken.extend(stream.broken.into_iter().map(|finding| finding.shown_from(&shown)));
        let twice = stream.duplicates.into_iter().map(|finding| Finding { severity: Severity::Warning, ..finding });
        warnings.extend(twice);
        for resource in stream.documents.iter().flat_map(resources) {
            let resource = match resource {
                Ok(resource) => resource,
                Err(fault) => {
                    broken.push(about(&fault, source).shown_from(&shown));
                    continue;
                }
            };
            let mut value = resource.node.to_json();
            if let Value::Object(map) = &mut value {
                // The items of a typed list may omit both fields.
                map.insert("apiVersion".to_owned(), resource.api_version.into());
                map.insert("kind".to_owned(), resource.kind.into());
            }
            match lacking(resource.api_version, resource.kind, resource.name()) {
                Some(field) => {
                    let sentence = format!("this object has no `{field}`, so that nothing says which one it is");
                    let finding = Finding::error("missing-field", field, sentence, format!("add `{field}`"));
                    broken.push(finding.at(&resource.node.span.place(source)));
                }
                // It says again what the other objects say.
                None if is_carried_values(&value) => {
                    let namespace = value["metadata"]["namespace"].as_str().unwrap_or(&self.args.namespace);
                    contents.origins.insert(PlatformId::of(namespace, &value), Rendered::Carried(value));
                }
                // Each commit replaces them, and they are no part of the platform.
                None if is_runner(&value) => {}
                None => {
                    let origin = Origin { source: source.clone(), span: Some(resource.node.span) };
                    contents.objects.push(self.object(value, origin));
                }
            }
        }
    }
}

/// True if the stream is a single map that is neither an object nor a list of objects.
fn looks_like_values(stream: &Stream) -> bool {
    let is_object = |node: &Node| ["apiVersion", "kind", "items"].iter().any(|field| node.get(field).is_some());
    match stream.documents.as_slice() {
        [node] if stream.broken.is_empty() => node.entries().is_some() && !is_object(node),
        _ => false,
    }
}

fn lacking(api_version: &str, kind: &str, name: &str) -> Option<&'static str> {
    let fields = [("apiVersion", api_version), ("kind", kind), ("metadata.name", name)];
    fields.into_iter().find(|(_, value)| value.is_empty()).map(|(field, _)| field)
}

fn about(fault: &Fault, source: &Arc<Source>) -> Finding {
    fault.finding(fault.path.clone()).at(&fault.span.place(source))
}
