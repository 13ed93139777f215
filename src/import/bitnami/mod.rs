//! Bitnami's chart for Kafka: its values, before and after the rewrite in version 24, or its live objects.

mod access;
mod appended;
mod generation;
mod in_place;
mod listeners;
mod live;
mod nodes;
mod tables;
mod values;

use kube_verdict::source::Findings;

pub use generation::major;
pub(crate) use in_place::in_place;

use super::engine::report::Line;
use super::engine::{layers, recognize};
use super::platform::input::Input;
use super::platform::release::Release;
use super::platform::{Conversion, Options};
use crate::values::{Node, Tree};

/// Converts one release. `chart` is the major version of the chart, if the user names it.
pub fn convert(input: &Input, options: &Options, chart: Option<u32>) -> Result<Conversion, Findings> {
    let mut conversion = match live::convert(input, options)? {
        Some((conversion, _)) => conversion,
        None => {
            let release = Release::of(input, ["bitnami", "kafka"], options.cluster.as_ref(), unwrap)?;
            let Some(release) = release.filter(|release| tables::fits(&release.values)) else {
                let fix = "give the output of `helm get values RELEASE --all`, or of `kubectl get statefulset,configmap -o yaml`";
                return Err(input.lacks("bitnami", "values or StatefulSets of Bitnami's chart for Kafka", fix));
            };
            values::convert(release, options, chart.or_else(|| generation::named(input)))
        }
    };
    conversion
        .note("`helm uninstall` deletes the Secrets with the cluster id and the passwords: see docs/from-bitnami.md");
    Ok(conversion)
}

/// Returns the chart's own values. A parent chart has them below a key such as `kafka`.
fn unwrap(values: Tree, lines: &mut Vec<Line>) -> Tree {
    let mut candidates = Vec::new();
    wrapped(&values, "", &mut candidates);
    let best = candidates.into_iter().rev().max_by_key(|(_, inner)| recognize::bitnami_keys(inner));
    match best.filter(|(_, inner)| recognize::bitnami_keys(inner) >= recognize::bitnami_keys(&values).max(1)) {
        Some((path, inner)) => {
            layers::outside(&values, &path, "", lines);
            inner.clone()
        }
        None => values,
    }
}

/// Finds the maps whose key has `kafka` in it, in a parent chart or in the parent of that.
fn wrapped<'t>(tree: &'t Tree, parent: &str, found: &mut Vec<(String, &'t Tree)>) {
    let Node::Map(map) = &tree.node else { return };
    for (key, entry) in map {
        let path = if parent.is_empty() { key.clone() } else { format!("{parent}.{key}") };
        // The chart itself has `metrics.kafka`.
        if parent.is_empty() && key != "metrics" {
            wrapped(&entry.value, &path, found);
        }
        if key.to_lowercase().contains("kafka") {
            found.push((path, &entry.value));
        }
    }
}
