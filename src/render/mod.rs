//! Renders the templates for a resolved platform to the text of Kubernetes objects. Only this stage uses Tera.

mod engine;
mod escape;
mod files;
mod filter;
mod rendered;
mod templates;

use std::borrow::Cow;

use kube_verdict::source::{Finding, Findings, Place, Source};
use serde_json::Map;
use tera::{Context, Tera, Value};

use crate::model::Platform;
use crate::model::resolved::{TemplateObject, scripts};
use crate::parallel;
pub use engine::parse;
pub(crate) use files::StaticFile;
pub use rendered::Rendered;
pub use templates::{TemplateError, Templates};

/// Returns the text of every object of `platform`, in the order of the model. Objects from the user's own templates
/// follow those of their component, or come last. Findings name the template that cannot be rendered.
pub fn render(platform: &Platform, templates: &Templates) -> Result<Vec<Rendered>, Findings> {
    Ok(render_all(platform, templates, true)?.into_iter().map(|(rendered, _)| rendered).collect())
}

/// The text of an object, and the entries that it lacks.
pub(crate) type WithFiles = (Rendered, Vec<StaticFile>);

/// Like [`render`]. Static files are most of the output, and built-in templates would only quote them for the parser to unquote.
/// So they stay beside the text, unless the user has templates.
pub(crate) fn render_beside_files(platform: &Platform, templates: &Templates) -> Result<Vec<WithFiles>, Findings> {
    render_all(platform, templates, !templates.is_built_in())
}

fn render_all(platform: &Platform, templates: &Templates, inlines_files: bool) -> Result<Vec<WithFiles>, Findings> {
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
    let texts = parallel::map(&jobs, |job| job.render(engine, &shared, templates, inlines_files));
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
    let values: Vec<Value> = parallel::map(&platform.instances, Value::from_serializable);
    for (instance, value) in platform.instances.iter().zip(values) {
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
    fn render(
        &self,
        engine: &Tera,
        platform: &Value,
        templates: &Templates,
        inlines_files: bool,
    ) -> Result<WithFiles, tera::Error> {
        let mut context = Context::new();
        context.insert_value("platform", platform.clone());
        if let Some(instance) = &self.instance {
            context.insert_value("workload", instance.clone());
        }
        let mut files = Vec::new();
        if let Some(mut object) = self.object.as_deref().map(Cow::Borrowed) {
            files = files::read(&mut object, templates)?;
            if inlines_files {
                for StaticFile { field, key, content } in std::mem::take(&mut files) {
                    object.to_mut().fields.entry(field).or_insert(serde_json::Value::Null)[key] = content.into();
                }
            }
            context.insert("object", &*object);
        }
        let text = engine.render(&self.template, &context)?;
        Ok((Rendered { template: self.file.clone(), text }, files))
    }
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
