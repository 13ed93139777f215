//! SQL that the Job cannot run once, or with which headless ksqlDB does not start.

use kafka_verdict::sql::{Kind, Unclosed, split};
use kube_verdict::source::{Findings, excerpt};

use crate::model::part::sql;
use crate::model::resolved::Context;

const OPEN_COMMENT: &str = "a comment that begins with `/*` never ends";

pub(super) fn check_interactive(context: &Context, path: &[&str], text: &str, findings: &mut Findings) {
    let script = split(text);
    if script.unclosed == Some(Unclosed::Quote) {
        let (sentence, fix) = open_quote(&script.statements);
        return context.error(findings, "interactive-queries", path, sentence, fix);
    }
    if script.unclosed == Some(Unclosed::Comment) {
        context.warning(findings, "interactive-queries", path, OPEN_COMMENT, "add `*/`: no statement behind it runs");
    }
    for other in sql::statements(text).1 {
        let sentence = format!("ksqlDB does not remember if `{}` has run", excerpt(&other.text));
        context.error(findings, "interactive-queries", path, sentence, other.fix);
    }
}

pub(super) fn check_headless(context: &Context, path: &[&str], text: &str, findings: &mut Findings) {
    const ALLOWED: &str = "keep only SET, UNSET, CREATE STREAM, CREATE TABLE, CREATE TYPE and INSERT INTO ... SELECT";
    let script = split(text);
    let kinds: Vec<Kind> = script.statements.iter().map(|statement| Kind::of(statement)).collect();
    for (statement, kind) in script.statements.iter().zip(&kinds) {
        let sentence = format!("headless ksqlDB does not start with `{}`", excerpt(statement));
        match kind {
            Kind::Property | Kind::Declaration | Kind::Query => {}
            // Only a statement that cpgen recognizes is an error.
            Kind::Other => context.warning(findings, "headless-queries", path, sentence, ALLOWED),
            _ => context.error(findings, "headless-queries", path, sentence, sql::instead_of(*kind).unwrap_or(ALLOWED)),
        }
    }
    if kinds.contains(&Kind::Other) {
        return;
    }
    if let Some(unclosed) = script.unclosed {
        let (sentence, fix) = match unclosed {
            Unclosed::Quote => open_quote(&script.statements),
            Unclosed::Comment => (OPEN_COMMENT.to_owned(), "add `*/`"),
            Unclosed::Statement => {
                ("headless ksqlDB needs a semicolon behind the last statement".to_owned(), "add `;`")
            }
        };
        context.error(findings, "headless-queries", path, sentence, fix);
    } else if !kinds.contains(&Kind::Query) {
        let fix = "add a CREATE STREAM or CREATE TABLE with AS SELECT, or an INSERT INTO ... SELECT";
        context.warning(
            findings,
            "headless-queries",
            path,
            "headless ksqlDB does not start without a persistent query",
            fix,
        );
    }
}

fn open_quote(statements: &[String]) -> (String, &'static str) {
    let last = statements.last().map_or("", String::as_str);
    (format!("a quote in `{}` is never closed", excerpt(last)), "close it; write a quote inside of a string twice")
}
