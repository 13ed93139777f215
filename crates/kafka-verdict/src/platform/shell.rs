//! The variables that start scripts of other charts set, such as `export KAFKA_BROKER_ID=${HOSTNAME##*-}`.

use std::collections::BTreeMap;

pub type Variables = BTreeMap<String, String>;

/// Adds the variables that a script assigns. Output of commands is unknown, so that such a variable keeps its value.
pub fn assignments(script: &str, variables: &mut Variables) {
    let mut rest = script;
    while let Some(at) = rest.find('=') {
        let is_name = |c: char| c.is_ascii_uppercase() || c.is_ascii_digit() || c == '_';
        let before = &rest[..at];
        let start = before
            .rfind(|c| !is_name(c))
            .map_or(0, |last| last + before[last..].chars().next().map_or(1, char::len_utf8));
        let name = &before[start..];
        rest = &rest[at + 1..];
        if name.is_empty() {
            continue;
        }
        let value = &rest[..word(rest)];
        rest = &rest[value.len()..];
        let is_output = |(at, _)| !value[at..].starts_with("$((");
        if !value.contains('`') && !value.match_indices("$(").any(is_output) {
            let value = expanded(value.trim_matches(['"', '\'']), variables);
            variables.insert(name.to_owned(), value);
        }
    }
}

/// Returns the length of the word at the start of a script.
fn word(text: &str) -> usize {
    let (mut depth, mut quote) = (0_usize, None);
    for (at, c) in text.char_indices() {
        match (quote, c) {
            (Some(open), _) if c == open => quote = None,
            (Some(_), _) => {}
            (None, '"' | '\'') => quote = Some(c),
            (None, '(') => depth += 1,
            (None, ')') => depth = depth.saturating_sub(1),
            (None, ';' | '&') if depth == 0 => return at,
            (None, _) if depth == 0 && c.is_whitespace() => return at,
            _ => {}
        }
    }
    text.len()
}

/// Replaces variables and sums by what is known of them: `${HOSTNAME}` by `{pod}`, and `$((31090 + ${HOSTNAME##*-}))` by
/// `{31090+ordinal}`.
pub fn expanded(text: &str, variables: &Variables) -> String {
    if !text.contains('$') {
        return text.to_owned();
    }
    let mut result = String::new();
    let mut rest = text;
    while let Some(at) = rest.find('$') {
        result.push_str(&rest[..at]);
        rest = &rest[at + 1..];
        let closed = |open: &str, close: &str| rest.strip_prefix(open)?.split_once(close);
        if rest.starts_with("((") {
            // The sum itself is replaced below, when its variables are known.
            result.push('$');
        } else if let Some((name, after)) = closed("{", "}").or_else(|| closed("(", ")")) {
            result.push_str(&known(name, variables));
            rest = after;
        } else {
            let end = rest.find(|c: char| !c.is_ascii_alphanumeric() && c != '_').unwrap_or(rest.len());
            result.push_str(&known(&rest[..end], variables));
            rest = &rest[end..];
        }
    }
    sums(&(result + rest), variables)
}

fn known(name: &str, variables: &Variables) -> String {
    match name.strip_suffix("##*-") {
        Some("HOSTNAME" | "POD_NAME") => "{ordinal}".to_owned(),
        None if name == "HOSTNAME" => "{pod}".to_owned(),
        None => variables.get(name).cloned().unwrap_or_else(|| format!("{{{name}}}")),
        Some(_) => format!("{{{name}}}"),
    }
}

fn sums(text: &str, variables: &Variables) -> String {
    let mut result = String::new();
    let mut rest = text;
    while let Some((before, (sum, after))) =
        rest.split_once("$((").and_then(|(before, rest)| Some((before, rest.split_once("))")?)))
    {
        let (mut number, mut ordinals, mut is_known) = (0_i64, 0, true);
        for part in sum.split('+').map(str::trim) {
            let part = variables.get(part).map_or(part, String::as_str);
            match part.parse::<i64>() {
                Ok(part) => number = number.saturating_add(part),
                Err(_) if part == "{ordinal}" => ordinals += 1,
                Err(_) => is_known = false,
            }
        }
        result.push_str(before);
        match (is_known, number, ordinals) {
            (true, number, 0) => result.push_str(&number.to_string()),
            (true, 0, 1) => result.push_str("{ordinal}"),
            (true, number, 1) => result.push_str(&format!("{{{number}+ordinal}}")),
            _ => result.push_str(&format!("{{{sum}}}")),
        }
        rest = after;
    }
    result + rest
}
