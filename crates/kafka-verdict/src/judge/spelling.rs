//! Names that nearly are known ones.

use serde_json::Value;

use crate::platform::process::Process;
use crate::platform::texts;

/// Returns the name that differs by one or two letters. Names that differ by a number belong to different things.
pub fn slip<'n>(name: &str, known: impl Iterator<Item = &'n str>) -> Option<&'n str> {
    let bare = |text: &str| text.replace(|c: char| c.is_ascii_digit(), "");
    let most = if name.len() < 8 { 1 } else { 2 };
    let is_close = |other: &&str| name.len().abs_diff(other.len()) <= most && bare(name) != bare(other);
    let distances = known.filter(is_close).map(|other| (strsim::osa_distance(name, other), other));
    distances.filter(|(distance, _)| *distance <= most).min().map(|(_, other)| other)
}

/// True if the author of a selector may have meant these pods. With `component: broker`, nobody means the controllers.
pub fn has_alike_labels(pods: &Process, selector: Option<&Value>) -> bool {
    let is_alike = |(actual, wanted): (&str, &str)| {
        actual.contains(wanted) || wanted.contains(actual) || slip(actual, [wanted].into_iter()).is_some()
    };
    let mut compared = texts(selector).filter_map(|(key, wanted)| Some((pods.label(key)?, wanted))).peekable();
    compared.peek().is_some() && compared.all(is_alike)
}
