use super::parents::Parents;
use crate::schema::Step;
use crate::source::work;
use crate::yaml::{Content, Entry, Keys, MAX_DEPTH, Node, Span};

/// The number of absent fields that a [`Value`] can name: `spec.jobTemplate.spec.template.spec.containers` of an empty
/// CronJob. If there are more, [`MORE`] stands for the last ones.
const ABSENT: usize = 6;
const MORE: &str = "…";

// [`Value::keys`] has one bit for each step of the deepest path.
const _: () = assert!(MAX_DEPTH <= u128::BITS as usize);

/// A value in an object, or a field that is absent. Null counts as absent, like zero values in Go.
///
/// It is cheap to copy because it does not store its path. [`super::Errors`] looks the path up for a fault.
#[derive(Clone, Copy, Debug)]
pub struct Value<'n> {
    /// The value, or its nearest ancestor that exists.
    anchor: &'n Node<'n>,
    /// The names of the absent fields below the anchor.
    absent: [&'static str; ABSENT],
    missing: u8,
    depth: u8,
    /// One bit for each step of the path: 1 if the step is a key of a map such as `labels`, 0 if it is a field.
    keys: u128,
}

impl<'n> Value<'n> {
    /// Returns the whole object as a value.
    pub fn new(object: &'n Node<'n>) -> Value<'n> {
        Value { anchor: object, absent: [""; ABSENT], missing: 0, depth: 0, keys: 0 }
    }

    /// Returns the field `name`, which may be absent.
    pub fn get(self, name: &'static str) -> Value<'n> {
        match self.child(name) {
            Some(child) => self.below(child),
            None => self.lacking(name),
        }
    }

    /// Returns the value of the key `name` in a map such as `labels`, or `None` if it is absent.
    pub fn key(self, name: &str) -> Option<Value<'n>> {
        Some(self.keyed().below(self.child(name)?))
    }

    /// False if the value has none of the fields. Without any of them, it can be true too. Asking for many rare fields at once
    /// saves the searches for each.
    pub fn may_have(self, fields: Keys) -> bool {
        matches!(self.node().map(|node| &node.content), Some(Content::Map(map)) if map.may_have(fields))
    }

    #[inline]
    fn child(self, name: &str) -> Option<&'n Node<'n>> {
        if self.missing > 0 {
            return None;
        }
        self.anchor.get(name).filter(|node| !node.is_null())
    }

    #[inline]
    fn lacking(self, name: &'static str) -> Value<'n> {
        let mut value = self;
        match value.absent.get_mut(usize::from(self.missing)) {
            Some(slot) => {
                *slot = name;
                value.missing += 1;
            }
            None => value.absent[ABSENT - 1] = MORE,
        }
        value
    }

    fn below(self, anchor: &'n Node<'n>) -> Value<'n> {
        Value { anchor, depth: self.depth + 1, ..self }
    }

    /// Marks the next step of the path as a key.
    fn keyed(self) -> Value<'n> {
        Value { keys: self.keys | 1u128.checked_shl(u32::from(self.depth)).unwrap_or(0), ..self }
    }

    /// True if the value exists, even if it is an empty map, list or text.
    pub fn is_set(self) -> bool {
        self.missing == 0 && !self.anchor.is_null()
    }

    /// Returns the YAML node, or `None` if the value is absent.
    pub fn node(self) -> Option<&'n Node<'n>> {
        self.is_set().then_some(self.anchor)
    }

    /// Returns the text, or an empty one if there is none, as in Go.
    pub fn text(self) -> &'n str {
        self.node().and_then(Node::text).unwrap_or_default()
    }

    /// Returns the text, or the API server's `default` if it is absent or empty.
    pub fn text_or(self, default: &'n str) -> &'n str {
        Some(self.text()).filter(|text| !text.is_empty()).unwrap_or(default)
    }

    /// True if the value is a text.
    pub fn is_text(self) -> bool {
        self.node().is_some_and(|node| node.text().is_some())
    }

    /// Returns the whole number. `1.0` counts as 1, as in the API server.
    pub fn integer(self) -> Option<i64> {
        match &self.node()?.content {
            Content::Number(number) => number.as_i64().or_else(|| number.as_f64().map(|float| float as i64)),
            _ => None,
        }
    }

    /// Returns the number, or `None` if the value is not a number.
    pub fn float(self) -> Option<f64> {
        match &self.node()?.content {
            Content::Number(number) => number.as_f64(),
            _ => None,
        }
    }

    /// True if the value is `true`.
    pub fn is_true(self) -> bool {
        self.node().is_some_and(|node| node.content == Content::Bool(true))
    }

    /// True if the value is `false`; an absent value is not.
    pub fn is_false(self) -> bool {
        self.node().is_some_and(|node| node.content == Content::Bool(false))
    }

    /// Returns the items of a list. A null item counts as an empty object.
    pub fn items(self) -> impl DoubleEndedIterator<Item = Value<'n>> + ExactSizeIterator {
        let list: &[Node] = match self.node().map(|node| &node.content) {
            Some(Content::List(list)) => list,
            _ => &[],
        };
        work::add(list.len());
        list.iter().map(move |item| self.below(item))
    }

    /// Returns the keys and values of a map such as `labels`, including null values.
    pub fn entries(self) -> impl ExactSizeIterator<Item = (&'n str, Value<'n>)> {
        let entries: &[Entry] = self.node().and_then(Node::entries).unwrap_or_default();
        work::add(entries.len());
        let keyed = self.keyed();
        entries.iter().map(move |entry| (entry.key.as_ref(), keyed.below(&entry.value)))
    }

    /// Returns the names and values of all fields that are set, in the order of the manifest.
    pub fn fields(self) -> impl Iterator<Item = (&'n str, Value<'n>)> {
        let entries: &[Entry] = self.node().and_then(Node::entries).unwrap_or_default();
        work::add(entries.len());
        let set = entries.iter().filter(|entry| !entry.value.is_null());
        set.map(move |entry| (entry.key.as_ref(), self.below(&entry.value)))
    }

    /// True if both are the same node, not only equal ones.
    pub fn is(self, other: Value) -> bool {
        matches!((self.node(), other.node()), (Some(this), Some(that)) if std::ptr::eq(this, that))
    }

    /// Returns the number of items or entries.
    pub fn len(self) -> usize {
        match self.node().map(|node| &node.content) {
            Some(Content::List(list)) => list.len(),
            Some(Content::Map(entries)) => entries.len(),
            _ => 0,
        }
    }

    /// True if the value is absent or has no items, entries or text.
    pub fn is_empty(self) -> bool {
        self.len() == 0 && self.text().is_empty()
    }

    /// Returns the position in the YAML text. For an absent value, that of its nearest ancestor.
    pub fn span(self) -> Span {
        self.anchor.span
    }

    /// Returns the path from the object to the value.
    pub(super) fn steps(self, parents: &Parents<'n>) -> Vec<Step<'n>> {
        let mut steps = parents.steps(self.anchor, self.keys);
        steps.extend(self.absent[..usize::from(self.missing)].iter().map(|name| Step::Field(name)));
        steps
    }
}
