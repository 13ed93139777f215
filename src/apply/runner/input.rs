//! All that the runner needs to render a commit again: the ConfigMap `NAME-runner`, format 1.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use kube_verdict::source::{Findings, Severity, Source};
use kube_verdict::verdict::Exceptions;
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};
use sha2::{Digest, Sha256};

use crate::apply::store::packing::{pack, unpack};
use crate::apply::store::running::VERSION;
use crate::manifest::json::text;
use crate::manifest::{Object, is_carried_values};
use crate::model::SyncTool;
use crate::plan::{self, Request, Saved, Side};
use crate::render::Templates;

const FORMAT: &str = "1";

#[derive(Deserialize, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct RunnerInput {
    pub tool: SyncTool,
    pub values: Saved,
    /// The files of `--templates`.
    templates: BTreeMap<String, String>,
    /// The rules whose errors the user has accepted, in a file or in a comment.
    excepted_rules: BTreeSet<String>,
    /// The [`checksum`] of the objects that the runner has to arrive at.
    pub checksum: String,
}

impl RunnerInput {
    /// Returns the input for values that have passed all checks, and the objects that the runner renders from it.
    pub fn of(tool: SyncTool, side: &Side, templates: &Templates) -> Result<(RunnerInput, Vec<Object>), Findings> {
        // The path of a file depends on the folder in which cpgen runs.
        let files = side.files.iter().map(|(key, file)| (key.clone(), Source::new(key, &file.text)));
        let side = Side { tree: side.tree.clone(), files: Arc::new(files.collect()) };
        let (values, templates) = (side.save(), templates.of_user().clone());
        let side = values.open().unwrap_or(side);
        let mut input =
            RunnerInput { tool, values, templates, excepted_rules: BTreeSet::new(), checksum: String::new() };
        loop {
            let (templates, exceptions) = (&input.templates(), &input.exceptions()?);
            match plan::render(&side, &Request { templates, exceptions, accepted: &[], cleans_up: false }) {
                Ok(checked) => {
                    input.checksum = checksum(checked.objects());
                    return Ok((input, checked.objects().to_vec()));
                }
                Err(findings) => {
                    let known = input.excepted_rules.len();
                    let errors = findings.clone().into_iter().filter(|finding| finding.severity == Severity::Error);
                    input.excepted_rules.extend(errors.map(|finding| finding.rule.to_owned()));
                    if input.excepted_rules.len() == known {
                        return Err(findings);
                    }
                }
            }
        }
    }

    /// The runner has no cluster-wide right, so it leaves such objects to the tool.
    pub fn templates(&self) -> Templates {
        Templates::within_namespace(self.templates.clone())
    }

    pub fn exceptions(&self) -> Result<Exceptions, Findings> {
        let mut exceptions = Exceptions::new(env!("CARGO_PKG_NAME"));
        if !self.excepted_rules.is_empty() {
            let rules: Vec<&str> = self.excepted_rules.iter().map(String::as_str).collect();
            let entries: Value = rules.iter().map(|rule| json!({ "rule": rule, "reason": "rendered so" })).collect();
            exceptions.add(&Source::new("the exceptions of the runner", entries.to_string()), &rules)?;
        }
        Ok(exceptions)
    }

    /// Returns the fields of the ConfigMap. Compressed, the values fit, and Flux's `postBuild` cannot change them.
    pub fn fields(&self) -> Value {
        json!({ "data": { "format": FORMAT, "version": VERSION }, "binaryData": { "parcel": pack(self) } })
    }

    /// `None` if this version of cpgen cannot read it.
    pub fn open(config_map: &Value) -> Option<RunnerInput> {
        unpack(text(config_map, "/binaryData/parcel")).filter(|_| text(config_map, "/data/format") == FORMAT)
    }
}

pub fn checksum(objects: &[Object]) -> String {
    let mut sum = Sha256::new();
    let compared = objects.iter().filter(|object| !is_carried_values(&object.value));
    compared.for_each(|object| sum.update(object.value.to_string()));
    format!("{:.16x}", sum.finalize())
}
