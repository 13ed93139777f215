//! The content of configuration files as their readers see it. A change of anything else restarts no pod.

use std::borrow::Cow;

use kube_verdict::source::Source;
use kube_verdict::yaml;

use crate::model::part::logging::RELOADED_LOG4J;

/// Returns a YAML, XML or properties file without its comments. Any other file, and one that is malformed, stays as it is.
pub(super) fn content<'a>(name: &str, text: &'a str) -> Cow<'a, str> {
    let bare = match name.rsplit_once('.') {
        Some(("log4j2", "properties")) if text.starts_with(RELOADED_LOG4J) => Some(RELOADED_LOG4J.to_owned()),
        Some((_, "yaml" | "yml")) => documents(text),
        Some((_, "xml")) => elements(text),
        Some((_, "properties")) => properties(text),
        _ => None,
    };
    bare.map_or(Cow::Borrowed(text), Cow::Owned)
}

fn documents(text: &str) -> Option<String> {
    let documents = yaml::read(&Source::new("", text)).ok()?;
    Some(documents.iter().map(|document| document.value.to_string() + "\n").collect())
}

fn elements(text: &str) -> Option<String> {
    if text.contains("<![CDATA[") {
        return None;
    }
    let (mut bare, mut rest) = (String::new(), text);
    while let Some((before, comment)) = rest.split_once("<!--") {
        bare.push_str(before);
        rest = comment.split_once("-->")?.1;
    }
    bare.push_str(rest);
    Some(bare.lines().map(str::trim_end).filter(|line| !line.is_empty()).flat_map(|line| [line, "\n"]).collect())
}

fn properties(text: &str) -> Option<String> {
    let entries = kafka_verdict::properties::read(text).into_iter();
    let pairs: Option<Vec<_>> =
        entries.map(|entry| (!entry.is_malformed).then_some([entry.name, entry.value])).collect();
    serde_json::to_string(&pairs?).ok()
}
