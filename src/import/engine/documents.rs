//! Reads a file as kubectl and Helm do. Both have the same YAML library, whose rules are not those of cpgen's values.

use std::sync::Arc;

use kube_verdict::source::{Finding, Findings, Source};
use kube_verdict::yaml::{self, Content, Reader, Scalar, parse_written, resolve};

use super::report::{Fate, Line};
use crate::values::{self, Entry, Node, Tree};

/// Returns the documents of a file. Of two equal keys the last one counts, which `lines` then says.
pub fn documents(source: &Arc<Source>, lines: &mut Vec<Line>) -> Result<Vec<Tree>, Findings> {
    let stream = parse_written(source, Reader::Kubectl);
    if !stream.broken.is_empty() {
        // Helmfile and others take YAML 1.2, and this reader explains what is not even that.
        return values::documents(source).map_err(|broken| with_advice_for_templates(source, broken));
    }
    lines.extend(stream.duplicates.into_iter().filter_map(repeated_key));
    Ok(stream.documents.iter().map(|document| tree(source, document)).collect())
}

fn with_advice_for_templates(source: &Source, broken: Findings) -> Findings {
    if !source.text.contains("{{") {
        return broken;
    }
    let fix = "cpgen evaluates no `{{ ... }}`; import the output of `helm get values RELEASE`, `helmfile build` or `helm template`";
    let mut findings = Findings::default();
    findings.extend(broken.into_iter().map(|finding| Finding { fix: format!("{}. {fix}", finding.fix), ..finding }));
    findings
}

fn repeated_key(finding: Finding) -> Option<Line> {
    let advice = "an earlier line of this map has the same key. As in Helm and kubectl, only the last one counts; check \
                  that nothing is missing";
    Some(Line {
        key: format!("{} (set twice)", finding.subject),
        place: finding.place?,
        fate: Fate::Open(advice.into()),
    })
}

fn tree(source: &Arc<Source>, node: &yaml::Node) -> Tree {
    let start = node.span.start as usize;
    let written = source.text.get(start..start + node.span.length as usize).unwrap_or_default();
    // The version 3.10 and the level OFF keep their spelling.
    let plain = |value: String| {
        let is_as_written = resolve(written) == Scalar::Value(node.content.clone());
        Node::Scalar { text: if is_as_written { written.to_owned() } else { value }, quoted: false }
    };
    let converted = match &node.content {
        Content::Null => Node::Null,
        Content::Bool(truth) => plain(truth.to_string()),
        Content::Number(number) => plain(number.to_string()),
        Content::Text(text) => Node::Scalar { text: text.to_string(), quoted: true },
        Content::List(items) => Node::List(items.iter().map(|item| tree(source, item)).collect()),
        Content::Map(map) => Node::Map(map.iter().map(|pair| (pair.key.to_string(), entry(source, pair))).collect()),
    };
    Tree { node: converted, place: node.span.place(source) }
}

fn entry(source: &Arc<Source>, pair: &yaml::Entry) -> Entry {
    let (key, mut value) = (pair.span.place(source), tree(source, &pair.value));
    if value.node == Node::Null {
        value.place = key.clone();
    }
    Entry { key, value }
}
