//! Real documents with a few random changes, and random texts. cpgen reads the same values as kubectl, or both refuse
//! them.
//!
//! `CPGEN_MUTANTS=1000000 cargo test --release --test proof -- readback::mutated` is the long run. `CPGEN_MANIFESTS`
//! names a folder with more documents to change, and `CPGEN_SEED=7` makes other changes.

use std::fs;
use std::path::{Path, PathBuf};

use kube_verdict::source::{Finding, Source};
use kube_verdict::yaml::{Node, parse};
use rayon::prelude::*;
use serde_json::{Value, json};

use super::answers::{answers, is_equal};
use super::kubectl_takes;
use crate::differential::random::Random;
use crate::differential::seed;
use crate::support::binary::repository;
use crate::support::sweep;

trials![mutated_documents_are_what_kubectl_takes];

/// The inserted texts: the special characters of YAML, and values with a special meaning.
#[rustfmt::skip]
const PIECES: &[&str] = &[
    "a", "1", "0x1F", "1e3", "1.0", "+1", "-1", "yes", "~", "null", ".inf", "é", "😀", "=", "/", "_", ".", "$(A)",
    "http://a:80/b", " ", "  ", "    ", "\t", "\n", "\n\t", "\n  ", "\r\n", "\r", "\n\n", "\u{85}", "\u{2028}", "\u{feff}",
    "- ", "-", ": ", ":", ":\t", "? ", "?", ", ", ",", "{", "}", "[", "]", "{}", "[]", "#", " # c", "\\", "%", "@", "`",
    "&a ", "*a", "&a", "*a ", "!", "!!str ", "!!int ", "!!float ", "!!binary ", "!a ", "<<", "<<: *a", "<<: ",
    "|", ">", "|\n", "|-\n", ">-\n", "|+\n", ">2\n", "'", "\"", "''", "\"\"", "\\n", "\\\n", "\\x41", "\\u00e9",
    "...", "\n...\n", "\n---\n", "---", "a: b\n", "- a\n", "  c: d\n", "g:\n", "{a: b}", "[a, b]", "{\"a\":1}", "\"a\": ",
    "'a': ", "\"x\"", "'a\n\tb'", "a: &a {b: c}\n", "a b",
];

/// Returns a random position between two characters.
fn position(random: &mut Random, text: &str) -> usize {
    text.floor_char_boundary(random.below(text.len() + 1))
}

/// Returns the documents to change: our samples, and all files of the folder that `CPGEN_MANIFESTS` names.
fn documents() -> Vec<String> {
    let documents = |folder: &Path| -> Vec<String> {
        let text = |path: &PathBuf| String::from_utf8_lossy(&fs::read(path).expect("a file")).into_owned();
        let texts = seed::manifests(folder).iter().map(text).collect::<Vec<_>>();
        texts.iter().flat_map(|text| text.split("\n---")).map(|document| document.to_owned() + "\n").collect()
    };
    let root = repository();
    let own = ["crates/kube-verdict/tests/seeds", "charts-out", "values"];
    let mut found: Vec<String> = own.iter().flat_map(|folder| documents(&root.join(folder))).collect();
    // Go takes the keys `0.0` and `-0.0` for one, and serde_json has no number for `1e400`.
    let is_special = |text: &String| text.starts_with("-0.0:") || text.contains("1e400");
    found.extend(answers().into_iter().map(|answer| answer.text).filter(|text| !is_special(text)));
    if let Some(folder) = std::env::var_os("CPGEN_MANIFESTS") {
        found.extend(documents(Path::new(&folder)));
    }
    found
}

/// Returns up to twelve random pieces.
fn pieces(random: &mut Random) -> String {
    (0..=random.below(12)).map(|_| PIECES[random.below(PIECES.len())]).chain(["\n"]).collect()
}

/// Takes up to 30 lines of a document and changes one to four places.
fn mutant(document: &str, random: &mut Random) -> String {
    let lines: Vec<&str> = document.split_inclusive('\n').collect();
    let first = random.below(lines.len().saturating_sub(20));
    let indent = lines.get(first).map_or(0, |line| line.len() - line.trim_start_matches(' ').len());
    let taken = lines.iter().skip(first).take(1 + random.below(30));
    // The lines move to the left, so that the first one begins a document.
    let mut text: String = taken
        .map(|line| line.get(indent..).filter(|_| line.starts_with(&" ".repeat(indent))).unwrap_or(line))
        .collect();
    for _ in 0..=random.below(4) {
        let (at, piece) = (position(random, &text), PIECES[random.below(PIECES.len())]);
        let end = text.ceil_char_boundary((at + random.below(4)).min(text.len()));
        let line = text[..at].rfind('\n').map_or(0, |found| found + 1);
        match random.below(8) {
            0..=2 => text.insert_str(at, piece),
            3 => text.replace_range(at..end, piece),
            4 => text.replace_range(at..end, ""),
            5 => text.insert_str(line, &" ".repeat(random.below(4))),
            6 => text.replace_range(line..line + usize::from(text[line..].starts_with(' ')), ""),
            _ => {
                let (from, to) = (position(random, &text), position(random, &text));
                let part = text[from.min(to)..from.max(to).min(text.ceil_char_boundary(from.min(to) + 40))].to_owned();
                text.insert_str(line, &part);
            }
        }
    }
    // kubectl adds this if it is missing, which changes the text only behind a break of another kind.
    text + "\n"
}

/// A text that cpgen and kubectl read differently.
struct Difference {
    /// The text, and what both say.
    shown: String,
    theirs: Result<Vec<Value>, String>,
    /// The text without the part that cpgen refuses, in three variants. If kubectl's answer stays the same, it has
    /// ignored that part: it stops reading where a document ends, and drops the first of two values with the same key.
    without: Vec<String>,
}

fn difference(text: &str, theirs: &Result<Vec<Value>, String>) -> Option<Difference> {
    let source = Source::new("test.yaml", text);
    let stream = parse(&source);
    let ours: Vec<Value> = stream.documents.iter().map(Node::to_json).collect();
    let mut without = Vec::new();
    match (theirs, stream.broken.first()) {
        (Err(_), Some(_)) => return None,
        // Bytes that are no text become question marks.
        (Ok(theirs), Some(finding)) if finding.rule == "yaml-tag" && json!(theirs).to_string().contains('\u{fffd}') => {
            return None;
        }
        // Go's maps are in no order, so one of `1` and `"1"` wins.
        (Ok(theirs), None) if is_equal(&json!(theirs), &json!(ours)) || !stream.duplicates.is_empty() => return None,
        (Ok(_), Some(Finding { place: Some(place), .. })) => {
            let line: usize = text.split_inclusive('\n').take(place.line - 1).map(str::len).sum();
            let byte = |column| text[line..].char_indices().nth(column).map_or(text.len(), |(at, _)| line + at);
            let (start, end) = (byte(place.column - 1), byte(place.column - 1 + place.length));
            let next = text[end..].find("\n---").map_or("", |next| &text[end + next..]);
            // kubectl reads no YAML of less than four bytes behind JSON.
            without = [&text[..start], &text[..end]].map(|part| format!("{part}\n\n\n\n{next}")).to_vec();
            without.push(format!("{}0{}", &text[..start], &text[end..]));
        }
        _ => {}
    }
    let shown = format!("{text:?}\n  kubectl {theirs:?}\n  cpgen {ours:?} {:?}", stream.broken.first());
    Some(Difference { shown, theirs: theirs.clone(), without })
}

/// Returns the differences that are not on purpose. cpgen refuses text that kubectl ignores.
fn wrong(differences: Vec<Difference>) -> impl Iterator<Item = String> {
    let texts: Vec<Vec<u8>> = differences.iter().flat_map(|it| &it.without).map(|it| it.clone().into_bytes()).collect();
    let mut answers = kubectl_takes(&texts).into_iter();
    differences.into_iter().filter_map(move |it| {
        let answers: Vec<_> = answers.by_ref().take(it.without.len()).collect();
        (!answers.contains(&it.theirs)).then_some(it.shown)
    })
}

fn mutated_documents_are_what_kubectl_takes() {
    const AT_ONCE: usize = 20_000;
    let number = |name: &str| std::env::var(name).ok().map(|text| text.parse::<u64>().expect("a number"));
    let count = number("CPGEN_MUTANTS").unwrap_or(sweep::pick(5_000, 20_000, 100_000)) as usize;
    let mut random = Random::new(number("CPGEN_SEED").unwrap_or(1));
    let documents = documents();
    let (mut taken, mut ignored, mut differences) = (0, 0, Vec::new());
    for first in (0..count).step_by(AT_ONCE) {
        let text = |_| match random.below(5) {
            0 => pieces(&mut random),
            _ => mutant(&documents[random.below(documents.len())], &mut random),
        };
        let texts: Vec<String> = (first..count.min(first + AT_ONCE)).map(text).collect();
        let bytes: Vec<Vec<u8>> = texts.iter().map(|text| text.as_bytes().to_vec()).collect();
        let theirs = kubectl_takes(&bytes);
        taken += theirs.iter().filter(|answer| answer.is_ok()).count();
        let found: Vec<Difference> =
            texts.par_iter().zip(&theirs).filter_map(|(text, theirs)| difference(text, theirs)).collect();
        ignored += found.len();
        differences.extend(wrong(found));
    }
    ignored -= differences.len();
    println!(
        "{count} texts from {} documents: kubectl takes {taken}, and ignores parts of {ignored} that cpgen refuses",
        documents.len()
    );
    assert!(taken > count / 10 && taken < count, "{taken} of {count}");
    differences.sort_by_key(String::len);
    assert!(differences.is_empty(), "{}\n{}", differences.len(), differences[..differences.len().min(40)].join("\n"));
}
