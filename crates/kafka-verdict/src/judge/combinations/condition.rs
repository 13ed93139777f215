//! One condition of a row: `pk.mode(none)=kafka|record_key`.

use super::settings::{Lookup, Settings};

use crate::property::Version;

/// The name that stands for the version of Kafka.
const KAFKA: &str = "@kafka";

#[derive(Clone, Copy)]
pub struct Condition {
    is_negated: bool,
    pub name: &'static str,
    default: Option<&'static str>,
    /// The sign of the comparison, and what stands behind it. Without one, the property must be set.
    test: Option<(char, &'static str)>,
}

impl Condition {
    pub fn read(text: &'static str) -> Condition {
        let bare = text.trim_start_matches('!');
        let (head, test) = bare.split_at(bare.find(['=', '~', '$', '<', '>']).unwrap_or(bare.len()));
        let (name, default) = match head.split_once('(') {
            Some((name, default)) => (name, default.strip_suffix(')')),
            None => (head, None),
        };
        let test = test.chars().next().map(|sign| (sign, &test[1..]));
        Condition { is_negated: bare.len() < text.len(), name, default, test }
    }

    /// Returns `None` if the files do not say.
    pub fn holds(&self, settings: &Settings) -> Option<bool> {
        if self.name == KAFKA {
            let (sign, other) = self.test?;
            let (own, other) = (settings.version?, Version::parse(other)?);
            return Some(if sign == '<' { own < other } else { own > other });
        }
        let holds = match (settings.get(self.name), self.default) {
            (Lookup::Unknown, _) => return None,
            (Lookup::Unset, None) => false,
            (Lookup::Set(_, value), _) | (Lookup::Unset, Some(value)) => self.matches(value)?,
        };
        Some(holds != self.is_negated)
    }

    fn matches(&self, value: &str) -> Option<bool> {
        let Some((sign, wanted)) = self.test else { return Some(true) };
        let mut choices = wanted.split('|');
        let found = match sign {
            '=' => choices.any(|one| one.eq_ignore_ascii_case(value)),
            '$' => choices.any(|one| value.ends_with(one)),
            '~' => {
                let text = without_placeholders(value).to_lowercase();
                choices.any(|one| text.contains(&one.to_lowercase()))
            }
            '<' => value.parse::<i64>().ok()? < wanted.parse().ok()?,
            _ => value.parse::<i64>().ok()? > wanted.parse().ok()?,
        };
        // A dollar sign inside of a value belongs to a pattern or to the name of a class.
        (found || !value.starts_with('$') && !value.contains(['{', '<'])).then_some(found)
    }

    /// Returns the number that counts for the property.
    pub fn number(&self, settings: &Settings) -> Option<i64> {
        match settings.get(self.name) {
            Lookup::Set(_, value) => value.parse().ok(),
            Lookup::Unset => self.default?.parse().ok(),
            Lookup::Unknown => None,
        }
    }

    /// Returns the name of the property as its author has written it, or would write it.
    pub fn property(&self, settings: &Settings) -> String {
        match settings.get(self.name) {
            Lookup::Set(name, _) => name.to_owned(),
            _ => format!("{}{}", settings.prefix, self.name.trim_start_matches('*')),
        }
    }

    /// Says how the condition is met. Only numbers and words of the table are shown, because values can be secret.
    pub fn found(&self, settings: &Settings) -> String {
        let name = self.property(settings);
        let Lookup::Set(_, value) = settings.get(self.name) else { return format!("`{name}`") };
        match self.test {
            Some(('=' | '<' | '>', _)) => format!("`{name}={value}`"),
            Some((_, parts)) => match parts.split('|').find(|part| value.contains(part)) {
                Some(part) => format!("`{part}` in `{name}`"),
                None => format!("this `{name}`"),
            },
            None => format!("`{name}`"),
        }
    }

    /// Says how the condition would be met.
    pub fn wanted(&self, settings: &Settings) -> String {
        let name = self.property(settings);
        match self.test {
            None => format!("`{name}`"),
            Some(('=', choices)) => format!("`{name}={}`", choices.replace('|', "` or `")),
            Some(('<', number)) => format!("`{name}` below {number}"),
            Some(('>', number)) => format!("`{name}` above {number}"),
            Some((_, parts)) => format!("`{name}` with `{}`", parts.split('|').next().unwrap_or_default()),
        }
    }
}

/// Removes what stands in braces and angle brackets: the path in `${file:/a.properties:slot}` is no part of the value.
fn without_placeholders(value: &str) -> String {
    let mut depth = 0_usize;
    let is_outside = |c: &char| {
        match c {
            '{' | '<' => depth += 1,
            '}' | '>' => depth = depth.saturating_sub(1),
            _ => {}
        }
        depth == 0
    };
    value.chars().filter(is_outside).collect()
}
