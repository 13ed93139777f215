//! All that the runner needs to render a commit again: the ConfigMap `NAME-runner`, format 1.
//!
//! Format 2 is only for an input that would not fit. It goes on in `NAME-runner-2` and so on, which have the same id.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use kube_verdict::source::{Findings, Severity, Source};
use kube_verdict::verdict::Exceptions;
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};
use sha2::{Digest, Sha256};

use crate::apply::store::packing::{pack, split, unpack};
use crate::apply::store::running::VERSION;
use crate::check::Checked;
use crate::manifest::json::text;
use crate::manifest::{Object, is_carried_values};
use crate::model::SyncTool;
use crate::plan::{self, Request, Saved, Side};
use crate::render::Templates;

const FORMAT: &str = "1";
const SPREAD_FORMAT: &str = "2";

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
    pub fn of(tool: SyncTool, side: &Side, templates: &Templates) -> Result<(RunnerInput, Checked), Findings> {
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
                    return Ok((input, checked));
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

    /// Returns the id, and the fields of each ConfigMap. Flux's `postBuild` cannot change compressed values.
    pub fn fields(&self) -> (String, Vec<Value>) {
        let packed = pack(self);
        let mut maps =
            Vec::from_iter(split(&packed).map(
                |part| json!({ "data": { "format": FORMAT, "version": VERSION }, "binaryData": { "parcel": part } }),
            ));
        let count = maps.len();
        for data in maps.iter_mut().filter(|_| count > 1).map(|map| &mut map["data"]) {
            (data["format"], data["parts"]) = (SPREAD_FORMAT.into(), count.to_string().into());
        }
        let id = format!("{:.10x}", Sha256::digest(String::from_iter(maps.iter().map(Value::to_string))));
        maps.iter_mut().for_each(|map| map["data"]["id"] = id.as_str().into());
        (id, maps)
    }

    /// Returns the number of ConfigMaps that the first one names.
    pub fn parts(first: &Value) -> u16 {
        text(first, "/data/parts").parse().unwrap_or(1)
    }

    /// `None` if this version of cpgen cannot read it.
    pub fn open(config_maps: &[Value]) -> Option<RunnerInput> {
        let is_known = config_maps.iter().all(|map| [FORMAT, SPREAD_FORMAT].contains(&text(map, "/data/format")));
        unpack(&String::from_iter(config_maps.iter().map(|map| text(map, "/binaryData/parcel")))).filter(|_| is_known)
    }
}

pub fn checksum(objects: &[Object]) -> String {
    let mut sum = Sha256::new();
    let compared = objects.iter().filter(|object| !is_carried_values(&object.value));
    compared.for_each(|object| sum.update(object.value.to_string()));
    format!("{:.16x}", sum.finalize())
}
