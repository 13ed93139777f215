//! Bitnami's chart for Kafka: its values, before and after the rewrite in version 24, or its live objects.

mod access;
mod appended;
mod extra_deploy;
mod generation;
mod in_place;
mod listeners;
mod live;
mod nodes;
pub(super) mod tables;
mod values;

use kube_verdict::source::Findings;

pub use generation::major;
pub(crate) use in_place::in_place;

use super::engine::recognize;
use super::platform::input::Input;
use super::platform::{Conversion, Options};
use super::release::Chart;
use crate::values::{Node, Tree};

const CHART: Chart = Chart {
    name: "kafka",
    vendor: "bitnami",
    globals: &["imageRegistry", "imagePullSecrets", "storageClass", "defaultStorageClass", "security", "compatibility"],
    locate: &locate,
};

/// Converts one release. `chart` is the major version of the chart, if the user names it.
pub fn convert(input: &Input, options: &Options, chart: Option<u32>) -> Result<Conversion, Findings> {
    let mut conversion = match live::convert(input, options)? {
        Some((conversion, _)) => conversion,
        None => {
            let release = input.release("bitnami", &CHART, options.cluster.as_deref())?;
            let Some(release) = release.filter(|release| tables::fits(&release.values)) else {
                let fix = "give the output of `helm get values RELEASE --all`, or of `kubectl get statefulset,configmap -o yaml`";
                return Err(input.lacks("bitnami", "values or StatefulSets of Bitnami's chart for Kafka", fix));
            };
            let chart = chart.or_else(|| major(release.chart_version.as_ref()?).ok());
            values::convert(release, options, chart)
        }
    };
    conversion
        .note("`helm uninstall` deletes the Secrets with the cluster id and the passwords: see docs/from-bitnami.md");
    Ok(conversion)
}

/// Returns the keys below which a parent chart has the chart's values, such as `kafka`.
fn locate(values: &Tree) -> Option<Vec<String>> {
    let mut candidates = Vec::new();
    wrapped(values, &[], &mut candidates);
    let rank = |(path, inner): &(Vec<String>, &Tree)| {
        let has_name = path.last().is_some_and(|key| key == "kafka");
        (recognize::kafka_keys(inner), has_name, recognize::bitnami_keys(inner))
    };
    candidates.retain(|(path, inner)| {
        recognize::bitnami_keys(inner) > 0 || *path == ["kafka"] && inner.get(&["enabled"]).is_some()
    });
    let (path, inner) = candidates.into_iter().rev().max_by_key(rank)?;
    // A parent has keys such as `replicaCount` too.
    (recognize::kafka_keys(inner) >= recognize::kafka_keys(values)).then_some(path)
}

/// Finds the maps whose key has `kafka` in it, in a parent chart or in the parent of that.
fn wrapped<'t>(tree: &'t Tree, parent: &[String], found: &mut Vec<(Vec<String>, &'t Tree)>) {
    let Node::Map(map) = &tree.node else { return };
    for (key, entry) in map {
        let path = [parent, std::slice::from_ref(key)].concat();
        // The chart itself has `metrics.kafka`.
        if parent.is_empty() && key != "metrics" && key != "global" {
            wrapped(&entry.value, &path, found);
        }
        if key.to_lowercase().contains("kafka") {
            found.push((path, &entry.value));
        }
    }
}
