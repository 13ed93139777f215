//! Keeps passwords out of the values.

use std::sync::LazyLock;

use regex::Regex;

use crate::import::engine::report::Fate;
use crate::model::resolved::looks_secret;

/// A reference that a config provider resolves: `${file:/mnt/db.properties:password}`.
static REFERENCE: LazyLock<Option<Regex>> = LazyLock::new(|| Regex::new(r"\$?\$\{[\w.-]+:[^{}]*\}").ok());

/// Endings of names that [`looks_secret`] does not have, without their dots. It warns, and must not do so in vain.
const ENDINGS: &str = "license accesskeyid keyfile connectionstring";

/// Words that make a name suspect wherever they stand, unless it ends with one of [`HARMLESS`].
const SUSPECT: [&str; 6] = ["password", "pass", "secret", "token", "credential", "credentials"];

const HARMLESS: &str =
    "algorithm class dir enable enabled endpoint file location ms name path provider region source type uri url";

/// True if the value of a property, a variable or an annotation may be a password.
pub fn is_secret(name: &str, value: &str) -> bool {
    let literal =
        REFERENCE.as_ref().map_or(value.into(), |reference| reference.replace_all(value, "")).replace("${", "");
    let name = name.to_ascii_lowercase().replace(['_', '-', '/'], ".");
    let (joined, last) = (name.replace('.', ""), name.rsplit('.').next().unwrap_or_default());
    let is_suspect =
        name.split('.').any(|word| SUSPECT.contains(&word)) && !HARMLESS.split(' ').any(|word| word == last);
    let is_named = is_suspect || ENDINGS.split(' ').any(|end| joined.ends_with(end));
    let is_switch = matches!(literal.trim(), "" | "true" | "false");
    let lower = literal.to_ascii_lowercase();
    let says_it = ["password=", "pwd=", "secret=", "token=", "private key-----", "authorization:"];
    !is_switch && (is_named || looks_secret(&name, &literal) || says_it.iter().any(|word| lower.contains(word)))
}

/// Returns why a label, an annotation or a Java option must not be copied.
pub fn objection(name: &str, text: &str) -> Option<Fate> {
    if is_secret(name, text) {
        Some(Fate::Open("it may hold a password, so it is left out; set it from a Secret".into()))
    } else if text.contains("{{") {
        Some(Fate::Open("it is a template; set its result by hand".into()))
    } else if name.starts_with("prometheus.io/") {
        Some(Fate::Dropped("cpgen annotates the pods for its own exporter".into()))
    } else {
        None
    }
}

/// Returns the Secret and the key in `${secrets:NAMESPACE/NAME:KEY}`, which Strimzi's config provider resolves.
pub fn reference(value: &str) -> Option<(&str, &str)> {
    let inner = value.strip_prefix("$$").or(value.strip_prefix('$'))?.strip_prefix('{')?.strip_suffix('}')?;
    match inner.split(':').collect::<Vec<_>>()[..] {
        ["secrets" | "secret", path, key] if !inner.contains('}') => Some((path.rsplit('/').next()?, key)),
        _ => None,
    }
}
