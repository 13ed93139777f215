//! The classes and patterns in the transformations of a connector.

use regex_syntax::ast::ErrorKind;
use regex_syntax::ast::parse::Parser;

use super::config::CONFIG;
use crate::change::words::quoted;
use crate::judge::{Fault, is_unknown};
use crate::platform::connector::Connector;
use crate::platform::process::Process;

const PACKAGE: &str = "org.apache.kafka.connect.transforms.";

/// The transformations of Kafka that have one class for keys and one for values.
const PAIRED: [&str; 10] = [
    "Cast",
    "ExtractField",
    "Flatten",
    "HeaderFrom",
    "HoistField",
    "InsertField",
    "MaskField",
    "ReplaceField",
    "SetSchemaMetadata",
    "TimestampConverter",
];

const SINGLE: [&str; 9] = [
    "DropHeaders",
    "Filter",
    "InsertHeader",
    "RegexRouter",
    "TimestampRouter",
    "ValueToKey",
    "predicates.HasHeaderKey",
    "predicates.RecordIsTombstone",
    "predicates.TopicNameMatches",
];

pub fn faults<'o>(connector: &Connector<'o>) -> Vec<Fault<'o>> {
    let process = &connector.process;
    let of_step = |(prefix, name): (String, &str)| class(process, &prefix, name).or_else(|| router(process, &prefix));
    steps(process).filter_map(of_step).chain(pattern(process)).collect()
}

/// Returns the transformations and predicates in use: the prefix of their properties, and their class.
pub fn steps<'p>(process: &'p Process) -> impl Iterator<Item = (String, &'p str)> {
    let prefixes = |list| process.list(list).take(100).map(move |name| format!("{list}.{name}."));
    let prefixes = ["transforms", "predicates"].into_iter().flat_map(prefixes);
    prefixes.filter_map(|prefix| process.get(&format!("{prefix}type")).map(|class| (prefix, class)))
}

fn class<'o>(process: &Process<'o>, prefix: &str, class: &str) -> Option<Fault<'o>> {
    let name = class.strip_prefix(PACKAGE).filter(|name| !name.contains(['{', '\\']) && !name.contains("$$"))?;
    let (base, part) = name.split_once('$').map_or((name, None), |(base, part)| (base, Some(part)));
    let is_right = match part {
        Some(part) => PAIRED.contains(&base) && ["Key", "Value"].contains(&part),
        None => SINGLE.contains(&base),
    };
    if is_right {
        return None;
    }
    let base = base.trim_end_matches(".Value").trim_end_matches(".Key");
    let is_near = |known: &&str| {
        known.rsplit('.').next() == Some(base) || strsim::osa_distance(&known.to_lowercase(), &base.to_lowercase()) <= 2
    };
    let fix = match (PAIRED.into_iter().find(is_near), SINGLE.into_iter().find(is_near)) {
        (Some(near), _) => format!("end it with `{near}$Value` or `{near}$Key`"),
        (_, Some(near)) => format!("write `{PACKAGE}{near}`"),
        _ => "take a class of Kafka, or write the package of its plugin".to_owned(),
    };
    let sentence = format!("Connect refuses the connector: it cannot create {}", quoted(name));
    Some(process.harms(CONFIG, &format!("{prefix}type"), sentence, fix))
}

/// Finds a replacement with a group that the pattern lacks.
fn router<'o>(process: &Process<'o>, prefix: &str) -> Option<Fault<'o>> {
    let property = format!("{prefix}replacement");
    let pattern = process.get(&format!("{prefix}regex")).filter(|text| !text.contains("${"))?;
    let groups = pattern.matches('(').count() as u32;
    let mut used = process.get(&property)?.split('$').skip(1).filter_map(|rest| rest.chars().next()?.to_digit(10));
    let missing = used.find(|group| *group > groups)?;
    let sentence = format!("the pattern has no group {missing}, so that the task fails at its first record");
    Some(process.harms(CONFIG, &property, sentence, "put the part to keep between parentheses in `regex`"))
}

/// Finds patterns of a shell where Java reads a regular expression.
fn pattern<'o>(process: &Process<'o>) -> Option<Fault<'o>> {
    let is_pattern = |name: &str| {
        ["topics.regex", "table.include.list", "table.exclude.list", "groups"].contains(&name)
            || name.starts_with("transforms.") && name.ends_with(".regex")
            || name.starts_with("predicates.") && name.ends_with(".pattern")
    };
    let mut patterns = process.properties.iter().filter(|(name, text)| is_pattern(name) && text.len() < 1000);
    patterns.find_map(|(name, text)| {
        // Java knows more than this parser, so only these mistakes count.
        let is_broken = Parser::new().parse(text).is_err_and(|error| {
            matches!(error.kind(), ErrorKind::GroupUnclosed | ErrorKind::GroupUnopened | ErrorKind::ClassUnclosed)
        });
        let is_broken = is_broken && !text.contains("\\Q") || text.starts_with('*');
        let is_glob = ["-*", "_*"].iter().any(|end| text.ends_with(end));
        let sentence = match (is_broken, is_glob) {
            _ if is_unknown(&text.replace(['$', '<'], "")) => return None,
            (true, _) => format!("Connect refuses {}, which is no regular expression", quoted(text)),
            (_, true) => format!("in {}, `*` repeats only the character before it", quoted(text)),
            _ => return None,
        };
        Some(process.harms(CONFIG, name, sentence, "write `.*` for any text, and close each bracket"))
    })
}
