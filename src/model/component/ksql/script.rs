//! SQL that the Job cannot run once, or with which headless ksqlDB does not start.

use std::collections::HashMap;

use kafka_verdict::sql::{Kind, Unclosed, offsets, slip, split};
use kube_verdict::source::{Finding, Findings, Place, excerpt};

use crate::model::part::file::Loaded;
use crate::model::part::sql;
use crate::model::resolved::Context;
use crate::passwords::scrub;

const OPEN_COMMENT: &str = "a comment that begins with `/*` never ends";

/// SQL in the values, or in a file that they name.
pub(super) struct Script<'a> {
    pub context: &'a Context<'a>,
    pub path: &'a [&'a str],
    pub text: &'a str,
    pub file: Option<&'a Loaded>,
}

impl Script<'_> {
    pub fn check_interactive(&self, findings: &mut Findings) {
        const RULE: &str = "interactive-queries";
        let (script, (starts, open)) = (split(self.text), offsets(self.text));
        if script.unclosed == Some(Unclosed::Quote) {
            let (sentence, fix) = open_quote(&script.statements);
            return self.error(findings, RULE, starts.last().copied(), sentence, fix);
        }
        if script.unclosed == Some(Unclosed::Comment) {
            self.warning(findings, RULE, open, OPEN_COMMENT, "add `*/`: no statement behind it runs");
        }
        self.check_slips(findings, RULE, &script.statements, &starts);
        let starts: HashMap<&String, usize> = script.statements.iter().zip(starts).rev().collect();
        for other in sql::statements(self.text).1 {
            let sentence = format!("ksqlDB does not remember if `{}` has run", shown(&other.text));
            self.error(findings, RULE, starts.get(&other.text).copied(), sentence, other.fix);
        }
    }

    pub fn check_headless(&self, findings: &mut Findings) {
        const RULE: &str = "headless-queries";
        const ALLOWED: &str =
            "keep only SET, UNSET, CREATE STREAM, CREATE TABLE, CREATE TYPE and INSERT INTO ... SELECT";
        let (script, (starts, open)) = (split(self.text), offsets(self.text));
        let kinds: Vec<Kind> = script.statements.iter().map(|statement| Kind::of(statement)).collect();
        for ((statement, kind), start) in script.statements.iter().zip(&kinds).zip(&starts) {
            let sentence = format!("headless ksqlDB does not start with `{}`", shown(statement));
            match kind {
                Kind::Property | Kind::Declaration | Kind::Query => {}
                // Only a statement that cpgen recognizes is an error.
                Kind::Other => self.warning(findings, RULE, Some(*start), &sentence, ALLOWED),
                _ => self.error(findings, RULE, Some(*start), sentence, sql::instead_of(*kind).unwrap_or(ALLOWED)),
            }
        }
        if kinds.contains(&Kind::Other) {
            return;
        }
        if script.unclosed != Some(Unclosed::Quote) {
            self.check_slips(findings, RULE, &script.statements, &starts);
        }
        if let Some(unclosed) = script.unclosed {
            let (sentence, fix) = match unclosed {
                Unclosed::Quote => open_quote(&script.statements),
                Unclosed::Comment => (OPEN_COMMENT.to_owned(), "add `*/`"),
                Unclosed::Statement => {
                    ("headless ksqlDB needs a semicolon behind the last statement".to_owned(), "add `;`")
                }
            };
            let at = if unclosed == Unclosed::Comment { open } else { starts.last().copied() };
            self.error(findings, RULE, at, sentence, fix);
        } else if !kinds.contains(&Kind::Query) {
            let fix = "add a CREATE STREAM or CREATE TABLE with AS SELECT, or an INSERT INTO ... SELECT";
            self.warning(findings, RULE, None, "headless ksqlDB does not start without a persistent query", fix);
        }
    }

    fn check_slips(&self, findings: &mut Findings, rule: &'static str, statements: &[String], starts: &[usize]) {
        for (statement, start) in statements.iter().zip(starts) {
            if let Some((sentence, fix)) = slip(statement) {
                self.warning(findings, rule, Some(*start), &format!("{sentence}: `{}`", shown(statement)), fix);
            }
        }
    }

    /// Returns the place of a byte offset in the file, without the line: that of a connector may have a password.
    fn place(&self, at: Option<usize>) -> Option<Place> {
        let Loaded(file) = self.file?;
        let (line, column) = file.line_and_column(at?);
        Some(Place { source: file.without_text(), line, column, length: 1 })
    }

    fn error(&self, findings: &mut Findings, rule: &'static str, at: Option<usize>, sentence: String, fix: &str) {
        match self.place(at) {
            Some(place) => findings.push(Finding::error(rule, self.path.join("."), sentence, fix).at(&place)),
            None => self.context.error(findings, rule, self.path, sentence, fix),
        }
    }

    /// A warning stays in the values, where a comment can accept it.
    fn warning(&self, findings: &mut Findings, rule: &'static str, at: Option<usize>, sentence: &str, fix: &str) {
        let place = self.place(at).map(|place| format!(" ({place})")).unwrap_or_default();
        self.context.warning(findings, rule, self.path, format!("{sentence}{place}"), fix);
    }
}

fn open_quote(statements: &[String]) -> (String, &'static str) {
    let last = statements.last().map_or("", String::as_str);
    (format!("a quote in `{}` is never closed", shown(last)), "close it; write a quote inside of a string twice")
}

/// Returns the beginning of a statement, which may have the password of a connector.
fn shown(statement: &str) -> String {
    excerpt(&scrub(statement))
}
