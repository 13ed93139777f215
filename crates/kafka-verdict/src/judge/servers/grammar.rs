//! Properties with a grammar of their own, which a node parses at its start. The forms follow `SslPrincipalMapper` and
//! `KerberosShortNamer`.

use crate::change::words::quoted;
use crate::judge::Fault;
use crate::judge::combinations::HARM;
use crate::platform::Platform;
use crate::platform::process::{Process, Program};

/// The end of a property's name, the test of its value, and the right form.
type Grammar = (&'static str, fn(&str) -> bool, &'static str);

const GRAMMARS: [Grammar; 2] = [
    ("ssl.principal.mapping.rules", are_subject_rules, "`RULE:PATTERN/REPLACEMENT/,DEFAULT`"),
    ("sasl.kerberos.principal.to.local.rules", are_kerberos_rules, "`RULE:[1:$1@$0](PATTERN)s/FROM/TO/,DEFAULT`"),
];

pub fn faults<'o>(process: &Process<'o>, _: &Platform<'o>) -> Vec<Fault<'o>> {
    let judge = |(name, value): (&String, &String)| {
        let (_, is_right, form) = GRAMMARS.iter().find(|(end, ..)| name.ends_with(end))?;
        // `{1}` is no placeholder, but few rules have it.
        let is_known = !value.trim().is_empty() && !value.contains('{');
        (is_known && !is_right(value.trim()))
            .then(|| process.harms(HARM, name, format!("Kafka cannot read {}", quoted(name)), format!("write {form}")))
    };
    process.properties.iter().filter(|_| process.program == Program::Kafka).filter_map(judge).collect()
}

/// Returns the text before the next slash without a backslash, and what follows that.
fn until_slash(text: &str) -> Option<(&str, &str)> {
    let mut is_escaped = false;
    text.split_once(|c| {
        let ends = c == '/' && !is_escaped;
        is_escaped = c == '\\' && !is_escaped;
        ends
    })
}

/// Other mistakes in a pattern may be right in Java.
fn has_open_group(pattern: &str) -> bool {
    use regex_syntax::ast::ErrorKind::{GroupUnclosed, GroupUnopened, RepetitionMissing};
    let error = regex_syntax::ast::parse::Parser::new().parse(pattern).err();
    error.is_some_and(|error| matches!(error.kind(), GroupUnclosed | GroupUnopened | RepetitionMissing))
}

fn are_subject_rules(mut rest: &str) -> bool {
    fn behind_rule(text: &str) -> Option<&str> {
        let Some(rule) = text.strip_prefix("RULE:") else { return text.strip_prefix("DEFAULT") };
        let (_, rest) = until_slash(rule).filter(|(pattern, _)| !has_open_group(pattern))?;
        let (_, rest) = until_slash(rest)?;
        Some(rest.strip_prefix(['L', 'U']).unwrap_or(rest))
    }
    loop {
        rest = rest.trim_start_matches(|c: char| c == ',' || c.is_whitespace());
        match behind_rule(rest).map(str::trim_start) {
            Some(next) if next.is_empty() || next.starts_with(',') => rest = next,
            _ => return rest.is_empty(),
        }
    }
}

fn are_kerberos_rules(text: &str) -> bool {
    fn end_of_rule(rule: &str) -> Option<&str> {
        let (head, mut rest) = rule.strip_prefix("RULE:[")?.split_once(']')?;
        head.split_once(':')?.0.parse::<u32>().ok()?;
        if rest.starts_with('(') {
            rest = rest.split_once(')')?.1;
        }
        if let Some(substitution) = rest.strip_prefix("s/") {
            rest = substitution.splitn(3, '/').nth(2)?.trim_start_matches('g');
        }
        Some(rest.strip_prefix('/').unwrap_or(rest))
    }
    text.split(',').map(str::trim).all(|rule| rule == "DEFAULT" || matches!(end_of_rule(rule), Some("" | "L" | "U")))
}
