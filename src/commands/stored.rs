//! The secrets in the values that `cpgen apply`, plans and the runner store.

use std::collections::HashSet;
use std::sync::Arc;

use kube_verdict::source::{Finding, Findings, Place, Severity, Source, excerpt};
use kube_verdict::verdict::Exceptions;

use crate::model::Platform;
use crate::model::component::COMPONENTS;
use crate::passwords::{self, Secret, first_secret, looks_secret};
use crate::pipeline;
use crate::plan::{Request, Side};
use crate::render::Templates;

/// Returns the values without their unused secrets.
pub fn lean(side: &Side, templates: &Templates, exceptions: &Exceptions) -> Side {
    side.without_unused_secrets(&Request { templates, exceptions, accepted: &[], cleans_up: false })
}

/// Like [`lean`], for values that are going to be applied. It refuses masks.
pub fn applicable(side: &Side, templates: &Templates, exceptions: &Exceptions) -> Result<Side, Findings> {
    let side = lean(side, templates, exceptions);
    let masks = distinct(&side).into_iter().filter(Secret::is_mask);
    let errors = unaccepted(masks.map(|mask| Finding { severity: Severity::Error, ..masked(&mask) }), exceptions);
    if errors.is_empty() { Ok(side) } else { Err(errors) }
}

/// Returns the warnings about the secrets and masks that stay in [`lean`] values.
pub fn warnings(side: &Side, platform: &Platform, templates: &Templates, exceptions: &Exceptions) -> Findings {
    let stored = |subject: &str, place: &Place| {
        let sentence = format!("`{}` seems to hold a secret, and cpgen stores it for rollbacks", excerpt(subject));
        let fix = format!(
            "put it into a Secret that you create yourself, and name only that here; otherwise {} hold it",
            passwords::stores(&platform.name)
        );
        Finding::warning("stored-secret", subject, sentence, fix).at(place)
    };
    let of_value = |secret: &Secret| match secret.is_mask() {
        true => Some(masked(secret)),
        false => (!has_own_rule(secret, platform)).then(|| stored(&secret.path.join("."), secret.place)),
    };
    let of_file = |source: Arc<Source>| {
        let (line, column) = source.line_and_column(source.text.floor_char_boundary(first_secret(&source.text)?));
        Some(stored(&source.name, &Place { source: source.clone(), line, column, length: 1 }))
    };
    let queries = side.files.iter().filter(|(key, _)| key.starts_with("[\"ksql\"")).map(|(_, file)| file.clone());
    // The runner's ConfigMap has the user's templates too.
    let own = templates.of_user().iter().filter(|(_, text)| platform.runner.is_some() && text.contains("kind: Secret"));
    let files = queries.chain(own.map(|(path, text)| Source::new(path, text)));
    unaccepted(distinct(side).iter().filter_map(of_value).chain(files.filter_map(of_file)), exceptions)
}

/// Returns the findings that no comment or exception accepts, without the text of their lines.
fn unaccepted(all: impl Iterator<Item = Finding>, exceptions: &Exceptions) -> Findings {
    let (mut found, mut left) = (Findings::default(), Findings::default());
    found.extend(all);
    let rules: HashSet<&str> = found.subjects().map(|(rule, _)| rule).collect();
    // Findings about the comments themselves would be new errors.
    let own = pipeline::accepted(found, exceptions, |_| true).into_iter().filter(|one| rules.contains(one.rule));
    left.extend(own.map(|one| Finding { place: one.place.map(Place::without_text), ..one }));
    left
}

/// Returns each secret once, although components and pools inherit it.
fn distinct(side: &Side) -> Vec<Secret<'_>> {
    let (mut secrets, mut seen) = (passwords::places(&side.tree), HashSet::new());
    secrets.retain(|Secret { place, text, .. }| seen.insert((&place.source.name, place.line, place.column, *text)));
    secrets
}

fn masked(mask: &Secret) -> Finding {
    let key = mask.path.join(".");
    let sentence = format!("`{}` has the mask that cpgen shows in place of a secret", excerpt(&key));
    let fix = "take the value from your own values file, or name a Secret that has it";
    Finding::warning("masked-value", key, sentence, fix).at(mask.place)
}

/// True if `secret-in-config` or `secret-in-connector` reports it.
fn has_own_rule(secret: &Secret, platform: &Platform) -> bool {
    let [section, .., parent, property] = &secret.path[..] else { return false };
    let component = COMPONENTS.iter().find(|component| component.key == section);
    let is_checked = match component {
        Some(component) => platform.instances.iter().any(|instance| instance.component == component.name),
        None => secret.path.iter().any(|key| key == "connectors"),
    };
    is_checked && parent == "config" && looks_secret(property, secret.text)
}
