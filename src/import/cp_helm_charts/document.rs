use std::sync::Arc;

use kube_verdict::source::{Finding, Findings, Place, Source, excerpt, nearest};

use super::chart::{CHARTS, Chart, chart};
use super::release::Options;
use crate::import::engine::report::Line;
use crate::import::engine::{containers, documents, layers, recognize};
use crate::values::{Node, Tree};

/// The values of one release, merged from all layers.
pub struct ReleaseValues {
    /// The values of the umbrella chart, or of one subchart.
    pub values: Tree,
    /// The name of the release, if a document has it.
    pub release: Option<String>,
    /// The namespace of the release.
    pub namespace: Option<String>,
    /// The subchart that was installed without the umbrella chart.
    pub single: Option<&'static Chart>,
    /// The lines of the report so far.
    pub lines: Vec<Line>,
}

impl ReleaseValues {
    /// Refuses values without a single key of the chart. Helm would ignore all of them.
    pub fn check_chart(&self) -> Result<(), Findings> {
        let Node::Map(map) = &self.values.node else { return Ok(()) };
        let Some((key, entry)) = map.first().filter(|_| self.single.is_none()) else { return Ok(()) };
        if map.keys().any(|key| chart(key).is_some()) {
            return Ok(());
        }
        let sentence = "these are not values of cp-helm-charts, which has keys such as `cp-kafka`";
        let fix = "add --component, such as `--component cp-kafka`, if you installed one of its charts alone; for other \
                   charts, begin with `cpgen init`";
        let fix = recognize::importer(&self.values)
            .filter(|name| *name != "cp-helm-charts")
            .map_or(fix.to_string(), recognize::advice);
        let mut findings = Findings::default();
        findings.push(Finding::error("other-chart", key, sentence, fix).at(&entry.key));
        Err(findings)
    }
}

/// Finds the chart's values in all documents of all files.
pub fn find(sources: &[Arc<Source>], options: &Options) -> Result<ReleaseValues, Findings> {
    let single = single(options)?;
    let mut findings = Findings::default();
    let mut found = ReleaseValues { values: empty(), release: None, namespace: None, single, lines: Vec::new() };
    let mut layers = Vec::new();
    for source in sources {
        match documents(source, &mut found.lines) {
            Ok(all) => {
                for document in all {
                    containers::open(document, "cp-helm-charts", &mut layers, &mut found.lines, &mut findings);
                }
            }
            Err(broken) => findings.extend(broken),
        }
    }
    let layers = layers::of_one_release(layers, options.release.as_ref(), &mut findings);
    if findings.has_errors() {
        return Err(findings);
    }
    for layer in layers {
        found.release = layer.release.or(found.release);
        found.namespace = layer.namespace.or(found.namespace);
        let values = unwrap(layer.values, single, &mut found.lines, &mut findings);
        found.values = layers::merge(found.values, values, &mut found.lines);
    }
    if findings.has_errors() { Err(findings) } else { Ok(found) }
}

fn single(options: &Options) -> Result<Option<&'static Chart>, Findings> {
    let Some(name) = &options.component else { return Ok(None) };
    if let Some((chart, None)) = chart(name) {
        return Ok(Some(chart));
    }
    let names = CHARTS.iter().map(|chart| chart.name);
    let fix = match nearest(name, names.clone()) {
        Some(near) => format!("write `{near}`"),
        None => format!("take one of {}", names.collect::<Vec<_>>().join(", ")),
    };
    let mut findings = Findings::default();
    let sentence = format!("cp-helm-charts has no chart `{}`", excerpt(name));
    findings.push(Finding::error("unknown-chart", "--component", sentence, fix));
    Err(findings)
}

fn empty() -> Tree {
    Tree::empty_map(Place::of_default())
}

/// Returns the chart's own values. They may be below the key of a parent chart.
fn unwrap(values: Tree, single: Option<&Chart>, lines: &mut Vec<Line>, findings: &mut Findings) -> Tree {
    if let Node::Scalar { .. } | Node::List(_) = values.node {
        let sentence = format!("a values file holds a map of settings, and this is {}", values.described());
        findings.push(Finding::error("not-a-map", "", sentence, "give the values that Helm got").at(&values.place));
        return empty();
    }
    let is_it = |tree: &Tree| match (single, &tree.node) {
        (Some(chart), Node::Map(map)) => map.contains_key(chart.name) && !map.contains_key("configurationOverrides"),
        (None, Node::Map(map)) => map.keys().any(|key| chart(key).is_some()),
        _ => false,
    };
    let (inner, path) = wrapped(&values, &is_it, "", 0).unwrap_or((&values, String::new()));
    let inner = match (single, &inner.node) {
        (Some(chart), Node::Map(map)) if is_it(inner) => map.get(chart.name).map_or(inner, |entry| &entry.value),
        _ => inner,
    };
    let inner = match inner.node {
        Node::Null => Tree::empty_map(inner.place.clone()),
        _ => inner.clone(),
    };
    if !path.is_empty() {
        layers::outside(&values, &path, "", lines);
    }
    inner
}

/// The maximum number of keys of parent charts above the chart's values.
const DEEPEST_WRAPPER: usize = 3;

fn wrapped<'t>(tree: &'t Tree, is_it: &dyn Fn(&Tree) -> bool, path: &str, depth: usize) -> Option<(&'t Tree, String)> {
    if is_it(tree) {
        return Some((tree, path.to_string()));
    }
    let Node::Map(map) = &tree.node else { return None };
    let inside = |(key, entry): (&String, &'t crate::values::Entry)| {
        let path = if path.is_empty() { key.clone() } else { format!("{path}.{key}") };
        wrapped(&entry.value, is_it, &path, depth + 1)
    };
    if depth == DEEPEST_WRAPPER { None } else { map.iter().find_map(inside) }
}
