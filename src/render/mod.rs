//! Renders the templates for a resolved platform to the text of Kubernetes objects. Only this stage uses Tera.

mod engine;
mod escape;
mod filter;
mod rendered;
mod templates;

use std::borrow::Cow;

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use kube_verdict::source::{Finding, Findings, Place, Source};
use rayon::prelude::*;
use serde_json::Map;
use sha2::{Digest, Sha256};
use tera::{Context, Tera, Value};

use crate::model::Platform;
use crate::model::resolved::jars::Jar;
use crate::model::resolved::{TemplateObject, scripts};
use crate::renamed;
pub use engine::parse;
pub use rendered::Rendered;
pub use templates::{TemplateError, Templates};

/// Returns the text of every object of `platform`, in the order of the model. Objects from the user's own templates
/// follow those of their component, or come last. Findings name the template that cannot be rendered.
pub fn render(platform: &Platform, templates: &Templates) -> Result<Vec<Rendered>, Findings> {
    let (shared, jobs) = rayon::join(|| Value::from_serializable(platform), || jobs(platform, templates));
    let own;
    let engine = if templates.is_built_in() {
        engine::BUILT_IN.as_ref()
    } else {
        own = engine::build(templates, jobs.iter().map(|job| job.template.as_str()));
        own.as_ref()
    };
    let engine = engine.map_err(|error| refused(error, templates))?;
    let mut findings = Findings::default();
    let mut rendered = Vec::with_capacity(jobs.len());
    let texts: Vec<_> = jobs.par_iter().map(|job| job.render(engine, &shared, templates)).collect();
    for text in texts {
        match text {
            Ok(text) => rendered.push(text),
            Err(error) => findings.extend(refused(&error, templates)),
        }
    }
    if findings.has_errors() { Err(findings) } else { Ok(rendered) }
}

/// One template to render, for one instance or for the whole platform.
struct Job<'a> {
    template: String,
    file: String,
    instance: Option<Value>,
    object: Option<Cow<'a, TemplateObject>>,
}

fn jobs<'a>(platform: &'a Platform, templates: &Templates) -> Vec<Job<'a>> {
    let mut jobs = Vec::new();
    let job = |folder: &str, place: &str, instance: Option<Value>, object: &'a TemplateObject| {
        let template = format!("{folder}/{}", object.template);
        Job {
            template: templates.only_include(&template).map(str::to_owned).unwrap_or(template),
            file: format!("{place}/{}", object.file),
            instance,
            object: Some(Cow::Borrowed(object)),
        }
    };
    jobs.push(job("part", scripts::FOLDER, None, &platform.shared_scripts));
    for instance in &platform.instances {
        let value = Value::from_serializable(instance);
        let own = instance.objects.iter();
        jobs.extend(own.map(|object| job(instance.component, &instance.folder, Some(value.clone()), object)));
        for (template, name) in templates.added_to(instance.component) {
            jobs.push(Job {
                template,
                file: format!("{}/{name}", instance.folder),
                instance: Some(value.clone()),
                object: Some(Cow::Owned(instance.object("", Map::new()))),
            });
        }
    }
    jobs.push(job("provisioning", "provisioning", None, &platform.provisioning_index));
    jobs.extend(platform.scale_guard.iter().map(|object| job("operations", "operations", None, object)));
    jobs.extend(platform.cert_manager.iter().map(|object| job("security", "security", None, object)));
    jobs.extend(platform.monitoring.iter().map(|object| job("monitoring", "monitoring", None, object)));
    for template in templates.added() {
        jobs.push(Job { template: template.clone(), file: template, instance: None, object: None });
    }
    jobs
}

impl Job<'_> {
    fn render(&self, engine: &Tera, platform: &Value, templates: &Templates) -> Result<Rendered, tera::Error> {
        let mut context = Context::new();
        context.insert_value("platform", platform.clone());
        if let Some(instance) = &self.instance {
            context.insert_value("workload", instance.clone());
        }
        if let Some(object) = &self.object {
            context.insert("object", &*without_substitution(with_files(object, templates)?));
        }
        let text = engine.render(&self.template, &context)?;
        Ok(Rendered { template: self.file.clone(), text })
    }
}

/// Returns `object` with the contents of its static files as further entries of `data`. A jar goes into `binaryData`,
/// and annotations name its digest and its source.
fn with_files<'a>(object: &'a TemplateObject, templates: &Templates) -> Result<Cow<'a, TemplateObject>, tera::Error> {
    if object.files.is_empty() {
        return Ok(Cow::Borrowed(object));
    }
    let mut whole = object.clone();
    let mut files: Vec<(&str, &str)> = object.files.iter().map(|(name, path)| (name.as_str(), path.as_str())).collect();
    for (path, beside) in renamed::FILES {
        if templates.text(path).is_some() && files.iter().any(|(_, other)| other == beside) {
            files.push((path.rsplit('/').next().unwrap_or(path), path));
        }
    }
    for (name, path) in files {
        let missing = || tera::Error::message(format!("there is no file `{path}` for `{name}` of {}", object.name));
        let (field, content) = match templates.text(path) {
            Some(text) => ("data", text.to_owned()),
            None => {
                let jar = path.strip_suffix("/cpgen.jar").and_then(Jar::in_folder);
                let (jar, bytes) = jar.zip(Templates::binary(path)).ok_or_else(missing)?;
                whole.annotations.insert("cpgen.dev/jar-sha256".into(), format!("{:x}", Sha256::digest(bytes)));
                whole.annotations.insert("cpgen.dev/jar-source".into(), jar.source());
                ("binaryData", STANDARD.encode(bytes))
            }
        };
        whole.fields.entry(field).or_insert(serde_json::Value::Null)[name] = content.into();
    }
    Ok(Cow::Owned(whole))
}

/// Keeps Flux's `postBuild` away from a ConfigMap with `${...}` or `$$`, which belong to bash, Kafka or Grafana.
fn without_substitution(mut object: Cow<TemplateObject>) -> Cow<TemplateObject> {
    let data = object.fields.get("data").and_then(|data| data.as_object());
    let mut texts = data.into_iter().flatten().filter_map(|(_, text)| text.as_str());
    if texts.any(|text| text.contains("${") || text.contains("$$")) {
        let annotations = &mut object.to_mut().annotations;
        annotations.entry("kustomize.toolkit.fluxcd.io/substitute".into()).or_insert_with(|| "disabled".into());
    }
    object
}

/// Turns an error of Tera into findings. Its message is a whole report: `error: SENTENCE`, the place after `-->`, and
/// an excerpt.
fn refused(error: &tera::Error, templates: &Templates) -> Findings {
    let mut message = error.to_string();
    let mut cause = std::error::Error::source(error);
    while let Some(inner) = cause {
        message.push_str(&format!("\n{inner}"));
        cause = inner.source();
    }
    let sentence = message.lines().next().unwrap_or_default().trim_start_matches("error: ").trim_end_matches('.');
    let fix = "correct the template; `cpgen show templates` prints the built-in ones";
    let mut finding = Finding::error("template", "--templates", sentence, fix);
    if let Some(place) = message.lines().find_map(|line| place(line.trim_start().strip_prefix("--> ")?, templates)) {
        finding = finding.at(&place);
    }
    let mut findings = Findings::default();
    findings.push(finding);
    findings
}

/// Parses a place such as `kafka/service.yaml:3:21`, and adds the text of the template.
fn place(arrow: &str, templates: &Templates) -> Option<Place> {
    let (rest, column) = arrow.trim().rsplit_once(':')?;
    let (path, line) = rest.rsplit_once(':')?;
    let source = Source::new(path, templates.text(path)?);
    Some(Place { source, line: line.parse().ok()?, column: column.parse().ok()?, length: 1 })
}
