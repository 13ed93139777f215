//! The wanted state, as the program reads it: JSON in ConfigMaps with stable names.

use kube_verdict::source::Findings;
use serde_json::{Map, Value, json};
use sha2::{Digest, Sha256};

use super::Scope;
use crate::model::resolved::{Context, Files, Instance, TemplateObject};

/// The most bytes of entries in one ConfigMap. `kubectl apply` repeats the content in an annotation, which may have 256 KiB
/// with its escapes.
pub(super) const LARGEST: usize = 160_000;

/// Format 1 has no number. Format 2 adds the record and the name of the team to its settings.
const FORMAT: u32 = 2;

/// One part of a state.
pub struct StateFile {
    pub config_map: String,
    pub file: String,
}

/// Adds the ConfigMaps with the wanted state, and returns its checksum and parts.
/// Each entry of a section is a line of its
/// own, so that a change is easy to read. The program leaves a section alone that has none.
pub fn add(
    context: &Context,
    scope: &Scope,
    instance: &mut Instance,
    settings: &Value,
    sections: &[(&str, Map<String, Value>)],
    findings: &mut Findings,
) -> (String, Vec<StateFile>) {
    let mut parts = vec![Part::default()];
    let mut sum = Sha256::new();
    sum.update(settings.to_string());
    for (section, entries) in sections {
        sum.update(section);
        for (name, value) in entries {
            // `Display` passes each token through a formatter, which takes twice as long.
            let line = format!("{}:{}", json!(name), serde_json::to_string(value).unwrap_or_default());
            if line.len() > LARGEST {
                let (size, most) = (line.len() >> 10, LARGEST >> 10);
                let sentence = format!("this entry has {size} KiB, and a ConfigMap has room for {most}");
                context.error(findings, "large-entry", &scope.path(&[section, name]), sentence, "make it smaller");
            }
            sum.update(&line);
            if parts.last().is_some_and(|part| part.size + line.len() > LARGEST) {
                parts.push(Part::default());
            }
            if let Some(part) = parts.last_mut() {
                part.begin(section);
                part.add(line);
            }
        }
    }
    let state = format!("{:.16x}", sum.finalize());
    let count = parts.len();
    let mut stored = Vec::new();
    for (number, part) in parts.iter().enumerate() {
        let name = format!("state-{number}");
        let head = json!({ "format": FORMAT, "state": state, "parts": count, "part": number, "settings": settings });
        let file = format!("{name}.json");
        let mut files = Files::default();
        files.text(&file, part.text(&head));
        let object = instance.config_map("configmap-state.yaml", &name, files);
        stored.push(StateFile { config_map: object.name.clone(), file });
        instance.objects.push(TemplateObject { file: format!("configmap-{name}.yaml"), ..object });
    }
    (state, stored)
}

/// The sections of one ConfigMap, with the lines of their entries.
#[derive(Default)]
struct Part {
    sections: Vec<(String, Vec<String>)>,
    size: usize,
}

impl Part {
    fn begin(&mut self, section: &str) {
        if self.sections.last().is_none_or(|(last, _)| last != section) {
            self.sections.push((section.to_string(), Vec::new()));
        }
    }

    fn add(&mut self, line: String) {
        self.size += line.len();
        if let Some((_, lines)) = self.sections.last_mut() {
            lines.push(line);
        }
    }

    fn text(&self, head: &Value) -> String {
        let head = head.to_string();
        let mut text = head.strip_suffix('}').unwrap_or_default().to_string();
        for (section, lines) in &self.sections {
            text.push_str(&format!(",\n{}:{{\n{}\n}}", json!(section), lines.join(",\n")));
        }
        text.push_str("}\n");
        text
    }
}
