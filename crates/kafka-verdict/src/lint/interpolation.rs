//! The variables of a Compose file: `${NAME:-default}`, and the values of the project's `.env`.
//!
//! The environment of this process never counts. A variable without a known value becomes `${NAME?}`, which has no comma and no
//! colon, so that no rule cuts it up. `$$` stays, so a second pass changes nothing.

use std::collections::HashMap;

use kube_verdict::yaml::{Content, Node};

use super::dotenv;

/// The end of a variable without a known value. Rules may show it without its dollar sign.
pub const UNKNOWN: &str = "?}";
/// Longer values of `.env` count as unknown, so that no file grows without a limit.
const LONGEST: usize = 1024;
const DEEPEST: usize = 8;

/// The variables of a `.env` file. `None` stands for a value that is set, and unknown.
#[derive(Default)]
pub struct Project(HashMap<String, Option<String>>);

impl Project {
    pub fn read(text: &str) -> Project {
        let mut project = Project::default();
        for setting in dotenv::read(text, "") {
            let value = setting.value.map(|value| project.resolved(&value));
            project.0.insert(setting.name, value.filter(|value| value.len() <= LONGEST && !value.contains('$')));
        }
        project
    }

    /// Returns the same variables without their values.
    pub fn hidden(&self) -> Project {
        Project(self.0.keys().map(|name| (name.clone(), None)).collect())
    }

    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Replaces the variables in all values below a node.
    pub fn fill(&self, node: &mut Node) {
        self.fill_below("", node);
    }

    fn fill_below(&self, key: &str, node: &mut Node) {
        // A variable without a value gets that of the project.
        let passed = |name: &str| self.0.get(name).filter(|_| key == "environment").map(|_| format!("${{{name}}}"));
        match &mut node.content {
            Content::Text(text) if text.contains('$') => *text = self.resolved(text).into(),
            Content::List(items) => items.iter_mut().for_each(|item| {
                if let Some(line) = item.text().and_then(|name| Some(format!("{name}={}", passed(name)?))) {
                    item.content = Content::Text(line.into());
                }
                self.fill_below("", item);
            }),
            Content::Map(map) => map.retain(|name, value| {
                if let Some(text) = passed(name).filter(|_| matches!(value.content, Content::Null)) {
                    value.content = Content::Text(text.into());
                }
                self.fill_below(name, value);
                true
            }),
            _ => {}
        }
    }

    /// Returns a text as Compose passes it on.
    pub fn resolved(&self, text: &str) -> String {
        self.replace(text, 0)
    }

    fn replace(&self, mut rest: &str, depth: usize) -> String {
        let mut result = String::new();
        while let Some((before, after)) = rest.split_once('$') {
            result.push_str(before);
            let name = name_at(after);
            if let Some(inside) = after.strip_prefix('{') {
                let Some(end) = closing(inside) else { return result + "$" + after };
                result.push_str(&self.value(&inside[..end], depth));
                rest = &inside[end + 1..];
            } else if name.is_empty() {
                let kept = usize::from(after.starts_with('$'));
                result.push_str(&"$$"[..=kept]);
                rest = &after[kept..];
            } else {
                result.push_str(&self.value(name, depth));
                rest = &after[name.len()..];
            }
        }
        result + rest
    }

    /// Returns the value of what stands between the braces.
    fn value(&self, expression: &str, depth: usize) -> String {
        let name = name_at(expression);
        let modifier = &expression[name.len()..];
        let (wants_text, modifier) = modifier.strip_prefix(':').map_or((false, modifier), |rest| (true, rest));
        let mut signs = modifier.chars();
        let (sign, other) = (signs.next(), signs.as_str());
        let is_variable = !name.is_empty() && sign.is_none_or(|sign| "-+?".contains(sign));
        // `Some(None)` is set, and unknown.
        let own = self.0.get(name).map(Option::as_deref).filter(|value| !wants_text || *value != Some(""));
        match (sign, own) {
            _ if !is_variable => format!("${{{expression}}}"),
            (Some('+'), Some(Some(_))) if depth < DEEPEST => self.replace(other, depth + 1),
            (None | Some('-' | '?'), Some(Some(value))) => value.to_owned(),
            // An empty default stands for a value that must be given.
            (Some('-'), None) if !other.is_empty() && depth < DEEPEST => self.replace(other, depth + 1),
            _ => format!("${{{name}{UNKNOWN}"),
        }
    }
}

fn name_at(text: &str) -> &str {
    let end = text.find(|c: char| !c.is_ascii_alphanumeric() && c != '_').unwrap_or(text.len());
    if text.starts_with(|c: char| c.is_ascii_digit()) { "" } else { &text[..end] }
}

/// Returns the position of the brace that ends an expression.
fn closing(text: &str) -> Option<usize> {
    let mut open = 1_usize;
    text.bytes().position(|byte| {
        open = open + usize::from(byte == b'{') - usize::from(byte == b'}');
        open == 0
    })
}
