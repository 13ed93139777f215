use std::sync::Arc;

use kube_verdict::source::{Finding, Findings, Place, Source, excerpt, nearest};

use super::chart::{CHARTS, Chart, chart};
use super::release::Options;
use crate::import::engine::report::Line;
use crate::import::engine::{documents, recognize};
use crate::import::release::{self, Release};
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
        let Some((key, entry)) = map.iter().find(|(key, _)| *key != "enabled" && self.single.is_none()) else {
            return Ok(());
        };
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
    let (mut input, mut lines, mut findings) = (Vec::new(), Vec::new(), Findings::default());
    for source in sources {
        match documents(source, &mut lines) {
            Ok(all) => input.extend(all),
            Err(broken) => findings.extend(broken),
        }
    }
    for values in input.iter().filter(|values| matches!(values.node, Node::Scalar { .. } | Node::List(_))) {
        let sentence = format!("a values file holds a map of settings, and this is {}", values.described());
        findings.push(Finding::error("not-a-map", "", sentence, "give the values that Helm got").at(&values.place));
    }
    if findings.has_errors() {
        return Err(findings);
    }
    let name = single.map_or(UMBRELLA, |chart| chart.name);
    let locate = &|values: &Tree| locate(values, single, DEEPEST_WRAPPER);
    let chart = release::Chart { name, vendor: "confluentinc", globals: &[], locate };
    if let Some(found) = Release::find(&Vec::from_iter(&input), &chart, options.release.as_deref(), lines.clone())? {
        let Release { values, name, namespace, lines, .. } = found;
        return Ok(ReleaseValues { values: values.tree, release: name, namespace, single, lines });
    }
    let Some(document) = input.iter().find(|document| document.node != Node::Null) else {
        let values = Tree::empty_map(input.last().map_or_else(Place::of_default, |empty| empty.place.clone()));
        return Ok(ReleaseValues { values, release: options.release.clone(), namespace: None, single, lines });
    };
    let subject = release::kind(document).map_or("this file".to_owned(), |kind| format!("this {}", excerpt(&kind)));
    let fix = "give the values file, or the Application, HelmRelease or Helmfile that installs the chart";
    let fix = recognize::importer(document).map_or(fix.to_string(), recognize::advice);
    findings.push(
        Finding::error("no-values", "", format!("{subject} holds no values of the chart"), fix).at(&document.place),
    );
    Err(findings)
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

const UMBRELLA: &str = "cp-helm-charts";

/// The maximum number of keys of parent charts above the chart's values.
const DEEPEST_WRAPPER: usize = 3;

/// Returns the keys that lead to the values of the umbrella chart, or to those of the `single` chart.
fn locate(values: &Tree, single: Option<&Chart>, depth: usize) -> Option<Vec<String>> {
    let Node::Map(map) = &values.node else { return None };
    let name = single.map_or(UMBRELLA, |chart| chart.name);
    let is_nested = map.get(name).is_some_and(|entry| single.is_some() || locate(&entry.value, None, 0).is_some());
    if is_nested && !map.contains_key("configurationOverrides") {
        return Some(vec![name.to_owned()]);
    }
    if single.is_none() && map.keys().any(|key| chart(key).is_some()) {
        return Some(Vec::new());
    }
    let depth = depth.checked_sub(1)?;
    map.iter().find_map(|(key, entry)| Some([vec![key.clone()], locate(&entry.value, single, depth)?].concat()))
}
