//! Beside a values file, an empty OLD can mean no platform, or one with the default values. `diff` assumes the first.

use std::path::Path;

use kube_verdict::diff::Fate;
use kube_verdict::source::{Findings, Source, visible};

use super::side::{Contents, SideReader};
use crate::change::assess;
use crate::commands::Failure;

/// The most risks that the warning lists.
const MOST_RISKS: usize = 8;

/// Returns a warning with the risks of the second reading. `None` if OLD is clear, or that reading has no risk.
pub fn warning(reader: &SideReader, old: &Contents, new: &Contents) -> Result<Option<String>, Failure> {
    let args = reader.args;
    let is_empty_file = old.objects.is_empty() && old.origins.is_empty() && !args.old.is_dir();
    if !is_empty_file || args.old_is.is_some() || new.values().is_none() {
        return Ok(None);
    }

    let defaults = reader.rendered(Path::new("-"), &Source::new("the defaults", ""), &mut Findings::default())?;
    let (diff, _) = assess(defaults.objects, new.objects.clone(), reader.minor);
    let lost_claims = diff.claims.iter().filter(|claims| claims.fate == Fate::Lost);
    let mut risks = Vec::from_iter(diff.risks.iter().map(|risk| (risk.rule, &risk.object, &risk.sentence)));
    risks.extend(lost_claims.map(|claims| ("lost-pvc", &claims.cause, &claims.reason)));
    if risks.is_empty() {
        return Ok(None);
    }

    let mut text = format!(
        "warning: {} is empty, which counts as no platform. If a platform runs with the default values, this change has risks:\n",
        visible(args.old.display())
    );
    for (rule, object, sentence) in risks.iter().take(MOST_RISKS) {
        text.push_str(&format!("  [{rule}] {}\n", visible(format!("{object}: {sentence}"))));
    }
    if risks.len() > MOST_RISKS {
        text.push_str(&format!("  and {} more\n", risks.len() - MOST_RISKS));
    }
    text.push_str(
        "help: add `--old-is values` to compare with the defaults, or `--old-is manifests` for a new platform\n",
    );
    Ok(Some(text))
}
