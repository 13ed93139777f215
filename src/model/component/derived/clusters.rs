//! Components with additional `clusters`.

use indexmap::IndexMap;
use kube_verdict::source::Findings;

use crate::model::part::format::short_label;
use crate::model::resolved::{Context, MAIN};

/// Returns the cluster that a section itself describes, and its additional `clusters` by name.
pub fn clusters<'v, C>(
    main: &'v C,
    additional: &'v IndexMap<String, C>,
) -> impl Iterator<Item = (Option<&'v str>, &'v C)> {
    std::iter::once((None, main)).chain(additional.iter().map(|(name, own)| (Some(name.as_str()), own)))
}

/// Returns the path of a cluster's section: the component's own, or an entry of `clusters`.
pub fn cluster_section<'a>(key: &'a str, cluster: Option<&'a str>) -> Vec<&'a str> {
    match cluster {
        Some(cluster) => vec![key, "clusters", cluster],
        None => vec![key],
    }
}

/// Reports a cluster whose name is not valid in object names, or that has clusters itself.
pub fn check_cluster(context: &Context, section: &[&str], has_clusters: bool, findings: &mut Findings) {
    let [_, _, cluster] = section else { return };
    if let Err(problem) = short_label(cluster) {
        context.error(findings, "bad-format", section, problem.sentence, problem.fix);
    }
    if *cluster == MAIN {
        let fix = "give it another name";
        context.error(findings, "cluster-name", section, format!("`{MAIN}` is the section's own cluster"), fix);
    }
    if has_clusters {
        let path = [section, &["clusters"]].concat();
        let fix = "move them up to the component's own `clusters`";
        context.error(findings, "nested-clusters", &path, "a cluster cannot have clusters", fix);
    }
}
