//! A Helm chart of rendered objects, for `cpgen render --chart`.
//!
//! ```text
//! Chart.yaml, values.yaml       it has no values, and takes the registry and the pull Secrets of a parent
//! templates/platform.yaml       the same for every platform: checks, prints the objects, and adds the hook of `rollback`
//! charts/manifests/index.yaml   all that the template knows of the platform
//! charts/manifests/objects/     the files of `--output-dir`
//! ```
//!
//! - No text of the user is in a template, so Helm interprets none.
//! - The objects are in a subchart, because a release stores the files of its chart beside the manifest, but not those of subcharts.

mod rollback;
mod size;

use std::fmt::Write;

use kube_verdict::pod::pod_template;
use serde_json::{Value, json};
use sha2::{Digest, Sha256};

use crate::check::Checked;
use crate::emit::{self, DirectoryError, source_line};
use crate::manifest::{Object, is_carried_values};
use crate::model::Platform;
use crate::pipeline::staged;
pub(crate) use size::MOST_BYTES;

const TEMPLATE: &str = include_str!("platform.tpl");
const SUBCHART: &str = "manifests";
const VALUES: &str = "# This chart takes no values. Change those of cpgen, and run `cpgen render --chart` again.\n";

/// The files of a chart, and what it takes in a cluster.
pub(crate) struct Chart {
    /// The path and the text of each file. The first is `Chart.yaml`.
    pub files: Vec<(String, String)>,
    /// The size of the Secret of a release, or slightly more.
    pub release_bytes: usize,
}

impl Chart {
    pub fn new(checked: &Checked, platform: &Platform) -> Result<Chart, DirectoryError> {
        let paths: Vec<String> = emit::paths(checked)?.iter().map(|path| format!("objects/{path}")).collect();
        let texts: Vec<String> = checked.objects().iter().map(document).collect();
        let carried = checked.objects().iter().map(|object| &object.value).find(|object| is_carried_values(object));
        let carried = carried.unwrap_or(&Value::Null);
        let hook = rollback::hook(checked, platform, carried);
        let with_pods =
            checked.objects().iter().zip(&paths).filter(|(object, _)| pod_template(&object.value).is_some());
        let workloads: Vec<&String> = with_pods.map(|(_, path)| path).collect();
        let index = json!({
            "format": 1,
            "name": platform.name,
            "namespace": platform.namespace,
            "hasRunner": platform.runner.is_some(),
            "staged": { "configMap": carried["metadata"]["name"], "key": staged::KEY, "lines": carried["data"][staged::KEY] },
            "objects": paths,
            "workloads": workloads,
            "rollbackHook": hook,
        });
        let release_bytes = size::of_release(&platform.name, &texts, &[TEMPLATE, &index.to_string()]);

        // Flux upgrades a release only if the version of its chart changes.
        let sum = texts.iter().fold(Sha256::new_with_prefix(TEMPLATE), Digest::chain_update).finalize();
        let metadata = json!({
            "apiVersion": "v2",
            "name": platform.name,
            "description": "Confluent Platform, rendered by cpgen",
            "version": format!("1.0.0+{sum:.10x}"),
            "appVersion": platform.version,
            "dependencies": [{ "name": SUBCHART, "version": "1.0.0" }],
        });
        let in_subchart = |path: &str| format!("charts/{SUBCHART}/{path}");
        let of_value = |path: String, value| (path.clone(), document(&Object { template: path, value }));
        let of_text = |path: &str, text: &str| (path.to_owned(), source_line(path) + text);
        let mut files = vec![
            of_value("Chart.yaml".to_owned(), metadata),
            of_text("values.yaml", VALUES),
            of_text(".helmignore", ".cpgen-manifest\n.gitattributes\n.git/\n"),
            of_text("templates/platform.yaml", TEMPLATE),
            of_value(in_subchart("Chart.yaml"), json!({ "apiVersion": "v2", "name": SUBCHART, "version": "1.0.0" })),
            of_value(in_subchart("index.yaml"), index),
        ];
        files.extend(paths.iter().map(|path| in_subchart(path)).zip(texts));
        Ok(Chart { files, release_bytes })
    }
}

/// Returns the file of an object. Helm deletes `<no value>` from all that it renders, and trims white space at the end of each
/// document. An object that would lose text is written in one line, with escapes.
fn document(object: &Object) -> String {
    let text = emit::directory::text(object);
    if !text.contains("<no value>") && text.trim_end().len() + 1 == text.len() {
        return text;
    }
    let mut line = source_line(&object.template);
    for character in object.value.to_string().chars() {
        match character {
            ' '..='~' if character != '<' => line.push(character),
            _ => _ = write!(line, "\\U{:08x}", u32::from(character)),
        }
    }
    line + "\n"
}
