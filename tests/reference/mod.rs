//! Writes the pages in `docs/reference/` from the code, and fails if one is out of date.

mod commands;
mod errors;
mod labels;
mod rules;
mod values;

use std::fs;

use crate::support::binary::project;

const COMMAND: &str = "`CPGEN_BLESS=1 cargo test reference`";

/// Compares a page with its file. With `CPGEN_BLESS`, it writes the file first.
fn keep(name: &str, page: &str) {
    let text = format!("<!-- Written by {COMMAND}. Do not edit it. -->\n{page}");
    let path = project("docs/reference").join(name);
    if std::env::var_os("CPGEN_BLESS").is_some() {
        fs::write(&path, &text).expect("the file is written");
    }
    assert!(fs::read_to_string(&path).is_ok_and(|kept| kept == text), "{name} is out of date: run {COMMAND}");
}

/// Returns the head of a table.
fn table(titles: &[&str]) -> String {
    format!("\n| {} |\n|{}\n", titles.join(" | "), "---|".repeat(titles.len()))
}

/// Returns a row of a table. Each cell becomes one line, and a `<` outside of code starts no HTML tag.
fn row(cells: &[&str]) -> String {
    let cell = |text: &&str| {
        let line = text.split_whitespace().collect::<Vec<_>>().join(" ").replace('|', "\\|");
        let escaped = |(at, part): (usize, &str)| if at % 2 == 0 { part.replace('<', "&lt;") } else { part.to_owned() };
        line.split('`').enumerate().map(escaped).collect::<Vec<_>>().join("`")
    };
    format!("| {} |\n", cells.iter().map(cell).collect::<Vec<_>>().join(" | "))
}
