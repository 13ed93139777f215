//! Converts a scalar to the type of its field.

use kube_verdict::source::excerpt;
use serde_json::Value;

use super::integer::{self, Whole};
use super::item::{Item, Role};
use super::spelling::is_unusual;
use crate::values::{Node, scalar};

impl Item<'_> {
    /// Returns the text as it was written, even if it looks like a number.
    pub(super) fn text(&self) -> String {
        match &self.tree.node {
            Node::Scalar { text, .. } => text.clone(),
            Node::Map(_) if self.is_entry() => self.lost(
                "a text",
                "write one text, in quotes if it begins with `{`; a name with dots is one key: `a.b: x`",
            ),
            Node::List(_) if self.is_entry() => self.lost(
                "a text",
                "write one text, in quotes if it begins with `[`; properties separate by commas: `a,b`",
            ),
            Node::Map(map)
                if let (1, Some(Node::Scalar { text, .. })) =
                    (map.len(), map.get("name").map(|name| &name.value.node)) =>
            {
                self.lost("a text", &format!("write the name alone: `{}`", excerpt(text)))
            }
            Node::List(_) | Node::Map(_) => self.lost("a text", "write a text, in quotes if it begins with `{` or `[`"),
            Node::Null => self.lost("a text", "write a text; the empty one is `\"\"`"),
        }
    }

    /// Returns a boolean. `yes` and `on` are text in YAML 1.2.
    pub(super) fn truth(&self) -> bool {
        let wanted = "`true` or `false`";
        let Node::Scalar { text, .. } = &self.tree.node else {
            return self.lost(wanted, "write `true` or `false`");
        };
        if let Some(truth) = scalar::bool(text) {
            self.note_typed();
            return truth;
        }
        match text.to_ascii_lowercase().as_str() {
            "true" | "yes" | "on" | "y" | "1" => self.lost(wanted, "write `true`"),
            "false" | "no" | "off" | "n" | "0" => self.lost(wanted, "write `false`"),
            _ => self.lost(wanted, "write `true` or `false`"),
        }
    }

    /// Returns an integer, exact to 64 bits. Reports text that YAML readers could read as different numbers.
    pub(super) fn whole<N: Whole>(&self) -> N {
        self.reader.numeric.set(true);
        let wanted = "a whole number";
        let Node::Scalar { text, .. } = &self.tree.node else {
            return self.lost(wanted, "write a number such as `3`");
        };
        self.note_typed();
        match integer::whole::<N>(text) {
            Ok(number) => number,
            Err(doubt) => {
                let sentence = format!("{} {}", self.name(), doubt.sentence);
                self.error(doubt.rule, sentence, doubt.fix);
                N::default()
            }
        }
    }

    /// Returns a number with or without a fraction.
    pub(super) fn fraction(&self) -> f64 {
        self.reader.numeric.set(true);
        let (wanted, fix) = ("a number", "write a number such as `0.5`");
        let Node::Scalar { text, .. } = &self.tree.node else { return self.lost(wanted, fix) };
        self.note_typed();
        let bare = text.strip_prefix('-').unwrap_or(text);
        let begins_well = bare.starts_with(|c: char| c.is_ascii_digit());
        let doubtful = bare.len() > 1 && bare.starts_with('0') && !bare.starts_with("0.");
        match scalar::float(text).and_then(|number| number.as_f64()) {
            Some(number) if begins_well && !doubtful => number,
            Some(_) => {
                let sentence = format!("{} takes a number, and `{}` is a doubtful one", self.name(), excerpt(text));
                self.error("doubtful-number", sentence, fix);
                0.0
            }
            None => self.lost(wanted, fix),
        }
    }

    /// Returns a scalar from a part that belongs to Kubernetes and has no type in cpgen.
    pub(super) fn guess(&self, text: &str, quoted: bool) -> Value {
        if quoted || self.role == Role::Key {
            return text.into();
        }
        let digits = text.strip_prefix(['-', '+']).unwrap_or(text);
        let all_digits = !digits.is_empty() && digits.bytes().all(|b| b.is_ascii_digit());
        if all_digits && digits.len() > 1 && digits.starts_with('0') {
            let sentence = format!("{} is `{}`, and readers differ about leading zeros", self.name(), excerpt(text));
            let number = integer::leading_zero(text);
            self.error("doubtful-number", sentence, format!("write {number} or \"{}\"", excerpt(text)));
            return text.into();
        }
        match scalar::integer(text) {
            Some(number) => scalar::json(number).unwrap_or_else(|| {
                let sentence = format!("{} is `{}`, which 64 bits cannot hold", self.name(), excerpt(text));
                self.error("out-of-range", sentence, "put it in quotes if it is a text");
                text.into()
            }),
            None => scalar::core(text),
        }
    }

    /// Notes that only a number or a boolean fits here, so that quotes say nothing.
    fn note_typed(&self) {
        if self.role != Role::Key && is_unusual(self.tree) {
            self.reader.unusual_scalars.borrow_mut().insert(self.tree);
        }
    }

    fn lost<T: Default>(&self, wanted: &str, fix: &str) -> T {
        self.mismatch(wanted, fix);
        T::default()
    }
}
