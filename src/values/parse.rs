use std::sync::Arc;

use kube_verdict::source::{Finding, Findings, Place, Source, false_indentation, is_hidden};
use saphyr_parser::{Event, ScanError};

use super::build::{Builder, Halt, too_deep};
use super::decode::{check, one, place_after};
use super::{Node, Tree, json};

/// Returns the tree of a values file. The format is YAML 1.2. Documents without content are ignored.
///
/// Keys are always text. An empty file is an empty map. Aliases and `<<` are resolved; values from an alias have the
/// place of the anchor.
///
/// # Errors
/// All duplicate keys, keys that are not scalars, unknown tags and further documents are reported together. Reading stops at a syntax
/// error, at maps or lists that are nested too deeply, and at too many values; these are reported with the earlier
/// findings.
pub fn parse(source: &Arc<Source>) -> Result<Tree, Findings> {
    let (documents, broken) = read(source)?;
    let mut findings = Findings::default();
    let mut whole = Tree::empty_map(place_after(source, ""));
    let with_content = documents.into_iter().filter(|document| document.node != Node::Null);
    for (number, document) in with_content.enumerate() {
        if number == 0 {
            whole = only_map(document, &mut findings);
        } else {
            let sentence = "a values file describes one platform, and a second YAML document begins here";
            let fix = "put it into a file of its own: `-f` can be repeated and merges files, and `--fleet` renders a \
                       platform for each file";
            findings.push(Finding::error("second-document", "", sentence, fix).at(&document.place));
        }
    }
    findings.extend(broken);
    if findings.has_errors() { Err(findings) } else { Ok(whole) }
}

/// Returns the documents of a file one by one, whatever they contain.
///
/// # Errors
/// The errors of [`parse`], except those for documents that are not maps and for further documents.
pub fn documents(source: &Arc<Source>) -> Result<Vec<Tree>, Findings> {
    let (documents, broken) = read(source)?;
    if broken.has_errors() { Err(broken) } else { Ok(documents) }
}

/// Returns the documents that could be read, and the findings of the others.
fn read(source: &Arc<Source>) -> Result<(Vec<Tree>, Findings), Findings> {
    check(source)?;
    if let Some(finding) = false_indentation(source, "syntax") {
        return Err(one(finding));
    }
    if let Some((tree, findings)) = json::document(source) {
        return Ok((vec![tree], findings));
    }
    let mut builder = Builder::new(source);
    let mut documents = Vec::new();
    loop {
        match document(&mut builder) {
            Ok(Some(tree)) => documents.push(tree),
            Ok(None) => break,
            Err(Halt(finding)) => {
                builder.findings.push(*finding);
                break;
            }
        }
    }
    Ok((documents, builder.findings))
}

/// Returns the next document, or `None` at the end of the file.
fn document(builder: &mut Builder<'_>) -> Result<Option<Tree>, Halt> {
    loop {
        match builder.next()? {
            Some((Event::StreamEnd, _)) | None => return Ok(None),
            Some((Event::DocumentStart(_), _)) => {
                builder.anchors.clear();
                let (event, span) = builder.expect()?;
                return builder.node(event, span, 0).map(|built| Some(built.tree));
            }
            Some(_) => {}
        }
    }
}

/// Returns the document if it is a map, or else an empty one and a finding.
fn only_map(document: Tree, findings: &mut Findings) -> Tree {
    if let Node::Map(_) = document.node {
        return document;
    }
    let sentence = format!("a values file holds a map of settings, and this is {}", document.described());
    let after_colon = match &document.node {
        Node::Scalar { text, .. } => text.split_once(':').and_then(|(_, rest)| rest.chars().next()),
        _ => None,
    };
    let fix = match after_colon.filter(|c| !c.is_ascii() && (c.is_whitespace() || is_hidden(*c))) {
        Some('\u{a0}') => "replace the no-break space (U+00A0) after the colon by a blank".to_owned(),
        Some(other) => format!("replace the character U+{:04X} after the colon by a blank", u32::from(other)),
        None => "write `key: value` lines; `cpgen show values` prints every key".to_owned(),
    };
    findings.push(Finding::error("not-a-map", "", sentence, fix).at(&document.place));
    Tree::empty_map(document.place)
}

/// Returns an error of the parser as a finding, with a hint for common mistakes.
pub(super) fn syntax(source: &Arc<Source>, error: &ScanError) -> Finding {
    let mark = error.marker();
    let place = Place { source: Arc::clone(source), line: mark.line().max(1), column: mark.col() + 1, length: 1 };
    if error.info().contains("unknown anchor") {
        let fix = "define it above with `&name`, in the same document, or quote the text if the `*` belongs to it";
        return Finding::error("unknown-alias", "", "no anchor of this name stands above", fix).at(&place);
    }
    if error.info().contains("recursion limit") {
        return *too_deep(&place).0;
    }
    let line = source.text.lines().nth(place.line - 1).unwrap_or_default();
    let indent = &line[..line.len() - line.trim_start().len()];
    let fix = if error.info().contains("tab") || indent.contains('\t') {
        "indent with spaces: YAML does not allow tabs there"
    } else if error.info().contains("mapping values are not allowed") {
        "put text that contains `: ` in quotes, and give the keys of one map the same indentation"
    } else {
        "check quotes, brackets and indentation here and on the line above"
    };
    Finding::error("syntax", "", format!("this is not YAML: {}", error.info()), fix).at(&place)
}
