//! The JMX exporter of an instance: its configuration file, and the mistakes in its settings.

use kube_verdict::source::{Findings, Place};
use kube_verdict::yaml;
use serde_json::Value;

use super::{Context, Files, InstancePlan};
use crate::model::part::image::Image;
use crate::model::part::workload::Exporter;

/// The settings of an exporter that runs, and their position in the values.
#[derive(Clone, Debug)]
pub(crate) struct PlacedExporter {
    pub settings: Exporter,
    /// The dotted path of the component's section.
    section: String,
    /// The place of `rules`.
    pub place: Place,
}

impl PlacedExporter {
    /// Returns `None` if the exporter is off.
    pub(super) fn new(context: &Context, plan: &InstancePlan, findings: &mut Findings) -> Option<PlacedExporter> {
        let settings = Some(&plan.workload.exporter).filter(|exporter| exporter.enabled)?;
        check_agents(context, plan, findings);
        check_extra_rules(context, plan, findings);

        let rules = context.tree.get(&[&plan.section[..], &["exporter", "rules"]].concat());
        let place = rules.map_or_else(Place::of_default, |rules| rules.place.clone());
        Some(PlacedExporter { settings: settings.clone(), section: plan.section.join("."), place })
    }

    /// Returns the whole path of one of its keys.
    pub fn key(&self, name: &str) -> String {
        format!("{}.exporter.{name}", self.section)
    }

    /// Returns its configuration file, without `extraRules`. The pipeline adds those to the rendered text.
    pub(super) fn files(&self, component: &str) -> Files {
        let mut files = Files::default();
        match &self.settings.rules {
            // The content of a file, from `--set-file`.
            Some(Value::String(text)) => files.text("exporter.yaml", text.clone()),
            Some(own) => {
                let mut text = String::new();
                yaml::write(own, &mut text);
                files.text("exporter.yaml", text)
            }
            None => files.file("exporter.yaml", &format!("{component}/exporter.yaml")),
        };
        files
    }
}

/// Reports what would export nothing, or make the exporter refuse its whole configuration.
fn check_extra_rules(context: &Context, plan: &InstancePlan, findings: &mut Findings) {
    for (name, extra) in &plan.workload.exporter.extra_rules {
        let mut report = |key: &str, sentence: &str, fix: &str| {
            let path = [&plan.section[..], &["exporter", "extraRules", name, key]].concat();
            context.error(findings, "exporter-rules", &path, sentence, fix);
        };

        let is_object_name =
            |name: &String| name.split_once(':').is_some_and(|(_, keys)| keys == "*" || keys.contains('='));
        if extra.object_names.is_empty() || !extra.object_names.iter().all(is_object_name) {
            let fix = r#"list them as DOMAIN:KEYS, as in `objectNames: ["debezium.*:*"]`"#;
            report("objectNames", "the exporter reads only the MBeans that `objectNames` names", fix);
        }
        if extra.rules.is_empty() || !extra.rules.iter().all(|rule| rule["pattern"].is_string()) {
            let fix = r#"give each rule one, as in `rules: [{ pattern: "debezium.*" }]`"#;
            report("rules", "the exporter serves only the attributes that the `pattern` of a rule matches", fix);
        }
        let needs_name = |rule: &Value| ["labels", "help"].iter().any(|field| rule.get(field).is_some());
        if extra.rules.iter().any(|rule| needs_name(rule) && !rule["name"].is_string()) {
            report("rules", "the exporter refuses a rule that has `labels` or `help`, but no `name`", "add `name`");
        }
    }
}

/// Warns if Confluent's image lacks the exporter that the values need.
fn check_agents(context: &Context, plan: &InstancePlan, findings: &mut Findings) {
    let workload = plan.workload;
    let version = context.version(&workload.version);
    if !version.has_agents() && workload.image == Image::default() {
        let sentence = format!("images of {} have no JMX exporter, so there are no metrics", version.0);
        let path = match &workload.version {
            Some(_) => [&plan.section[..], &["version"]].concat(),
            None => vec!["platform", "version"],
        };
        let fix = "take 6.2.0 or later, or set `defaults.exporter.enabled: false`";
        context.warning(findings, "no-agents", &path, sentence, fix);
    }
}
