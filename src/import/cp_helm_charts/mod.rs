//! Values of cp-helm-charts. The new objects take over the pods and disks of the release.

mod chart;
mod clusters;
mod component;
mod containers;
mod document;
mod environment;
mod heap;
mod jvm;
mod listeners;
mod part;
mod peers;
mod protocols;
mod release;

use std::sync::Arc;

use kube_verdict::source::{Finding, Findings, Source};

pub use chart::CHARTS;
pub(super) use component::shared::ROWS as SHARED_ROWS;
pub use release::Options;

use super::Imported;

/// Converts values of cp-helm-charts. Later files take precedence over earlier ones, as in Helm.
///
/// # Errors
/// Files that are not YAML or have no values of the chart, values of several releases or of another chart, and a release
/// without a name.
pub fn import(sources: &[Arc<Source>], options: &Options) -> Result<Imported, Findings> {
    let found = document::find(sources, options)?;
    found.check_chart()?;
    if !options.fresh && found.release.is_none() {
        let mut findings = Findings::default();
        let sentence = "no file has the name of the release, which is part of all object names";
        let fix = "add --release with the name that `helm list` shows, or --fresh for cpgen's own names";
        findings.push(Finding::error("no-release", "--release", sentence, fix));
        return Err(findings);
    }
    Ok(release::convert(found, options))
}
