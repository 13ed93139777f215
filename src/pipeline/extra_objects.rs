//! Puts `extraObjects` among the rendered objects. From there on, they go the way of objects from the user's templates.

use std::cell::LazyCell;
use std::collections::HashMap;

use kube_verdict::drop_nulls;
use kube_verdict::source::{Finding, Findings};

use crate::manifest::{Manifests, Object};
use crate::model::Platform;
use crate::model::extra_objects::ExtraObject;

/// Their folder in `--output-dir`.
const FOLDER: &str = "extra-objects";

/// The most letters of a kind or a name in the name of a file.
const LONGEST_WORD: usize = 100;

pub(super) fn add(manifests: &mut Manifests, platform: &Platform) {
    for extra in &platform.extra_objects {
        manifests.push(object(extra));
    }
}

fn object(extra: &ExtraObject) -> Object {
    let mut object = Object { template: String::new(), value: extra.manifest.clone() };
    drop_nulls(&mut object.value);
    object.template = format!("{FOLDER}/{}-{}.yaml", file_word(object.kind()), file_word(object.name()));
    object
}

/// Returns a text with only what the name of a file may have on every system.
fn file_word(text: &str) -> String {
    let safe = |letter: char| if letter.is_ascii_alphanumeric() { letter.to_ascii_lowercase() } else { '-' };
    text.chars().take(LONGEST_WORD).map(safe).collect()
}

/// Gives the findings about these objects their place in the values.
pub(super) fn with_places(findings: Findings, platform: &Platform) -> impl Iterator<Item = Finding> {
    let places = LazyCell::new(|| {
        HashMap::<_, _>::from_iter(platform.extra_objects.iter().map(|extra| (object(extra).id(), &extra.place)))
    });
    findings.into_iter().map(move |finding| {
        let id = finding.subject.split(' ').next().unwrap_or_default();
        match places.get(id) {
            // The place is that of the object, so the sentence has to name the field.
            Some(place) => {
                Finding { sentence: format!("{}: {}", finding.subject.trim_end(), finding.sentence), ..finding }
                    .at(place)
            }
            None => finding,
        }
    })
}
