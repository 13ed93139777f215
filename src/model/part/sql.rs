//! SQL statements of ksqlDB.

use std::collections::BTreeMap;

use kafka_verdict::sql::{Kind, split, tokens};

/// A statement, and the properties that `SET` gives it.
#[derive(Clone, Debug, PartialEq)]
pub struct Statement {
    /// Its text on one line, without comments.
    pub text: String,
    /// Properties such as `auto.offset.reset`.
    pub properties: BTreeMap<String, String>,
}

/// A statement that nobody can run exactly once.
#[derive(Debug, PartialEq)]
pub struct Unrepeatable {
    /// The statement.
    pub text: String,
    /// What to do instead.
    pub fix: &'static str,
}

/// Returns the statements of a text. ksqlDB stores all of them with their properties, so that it shows which ones ran.
pub fn statements(text: &str) -> (Vec<Statement>, Vec<Unrepeatable>) {
    let (mut known, mut others) = (Vec::new(), Vec::new());
    let mut properties = BTreeMap::new();
    for text in split(text).statements {
        let tokens = tokens(&text);
        let words: Vec<&str> = tokens.iter().map(String::as_str).collect();
        if let ["SET", name, "=", value] = words[..]
            && let Some((name, value)) = string(name).zip(string(value))
        {
            properties.insert(name, value);
        } else if let ["UNSET", name] = words[..]
            && let Some(name) = string(name)
        {
            properties.remove(&name);
        } else if let Some(fix) = alternative(Kind::of(&text), &words) {
            others.push(Unrepeatable { text, fix });
        } else {
            known.push(Statement { text, properties: properties.clone() });
        }
    }
    (known, others)
}

/// Returns the content of a string. Stored checksums rely on its being trimmed.
fn string(token: &str) -> Option<String> {
    Some(token.strip_prefix('\'')?.strip_suffix('\'')?.trim().replace("''", "'"))
}

/// Returns what to do instead of a statement that ksqlDB does not store.
fn alternative(kind: Kind, words: &[&str]) -> Option<&'static str> {
    match kind {
        Kind::Declaration | Kind::Query if words.windows(3).take(5).any(|three| three == ["IF", "NOT", "EXISTS"]) => {
            Some(
                "remove `IF NOT EXISTS`: each statement runs once. `CREATE OR REPLACE` takes over an existing stream or table",
            )
        }
        Kind::Declaration | Kind::Query | Kind::Change => None,
        Kind::Property => Some("write `SET 'NAME' = 'VALUE'` or `UNSET 'NAME'`"),
        _ => instead_of(kind).or(Some("keep only statements that change something, such as `CREATE STREAM`")),
    }
}

/// Returns what to do instead of a statement that neither mode can run from the values.
pub(crate) fn instead_of(kind: Kind) -> Option<&'static str> {
    match kind {
        Kind::Connector => Some("list the connector in `connectors`"),
        Kind::Record => Some("write records with a producer, or over the REST interface"),
        Kind::Variable => Some("variables are not supported: write the value in place of each `${NAME}`"),
        _ => None,
    }
}
