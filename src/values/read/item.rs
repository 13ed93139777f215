use serde::de::{Deserializer, Visitor};

use super::Reader;
use super::access::{Entries, Fields, Items};
use super::hole::Hole;
use super::stop::Stop;
use super::variant::Variant;
use crate::values::path::Path;
use crate::values::{Entry, Node, Tree};

/// The role of a node in its parent.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Role {
    Field,
    Key,
    /// The top, an entry of a map, or an item of a list.
    Other,
}

/// A node that is being read.
#[derive(Clone, Copy)]
pub(super) struct Item<'a> {
    pub(super) reader: &'a Reader<'a>,
    pub(super) tree: &'a Tree,
    /// The map that has this node.
    pub(super) parent: Option<&'a Tree>,
    pub(super) path: Path<'a>,
    pub(super) role: Role,
    /// True if null is a value here. Nothing is layered inside of a list, so a null removes nothing there.
    pub(super) literal: bool,
    /// The node to leave out of the next pass if its type refuses it: the node itself, or the value if this is a key.
    pub(super) part: *const Tree,
}

impl<'a> Item<'a> {
    pub(super) fn top(reader: &'a Reader<'a>, tree: &'a Tree) -> Item<'a> {
        Item { reader, tree, parent: None, path: Path::Top, role: Role::Other, literal: false, part: tree }
    }

    /// Returns the value of an entry of this map.
    pub(super) fn child(&'a self, key: &'a str, entry: &'a Entry, role: Role) -> Item<'a> {
        let tree = &entry.value;
        Item { tree, parent: Some(self.tree), path: Path::Key(&self.path, key), role, part: tree, ..*self }
    }

    /// Returns the built-in default of the field `key`.
    pub(super) fn default(&self, key: &str) -> Option<&'static Entry> {
        match &self.path.default((self.reader.formats.defaults)())?.node {
            Node::Map(map) => map.get(key).filter(|entry| entry.value.node != Node::Null),
            _ => None,
        }
    }

    /// Reports a wrong type. A null in a field is not reported; the next pass leaves it out.
    pub(super) fn mismatch(&self, wanted: &str, fix: &str) {
        if !self.is_unset() {
            self.wrong_type(wanted, fix);
        }
    }

    /// True if this is a field that is not set. Only an `Option` accepts null, so the next pass leaves the field out.
    fn is_unset(&self) -> bool {
        let unset = self.role == Role::Field && self.tree.node == Node::Null;
        if unset {
            self.reader.unusable.borrow_mut().insert(self.part);
        }
        unset
    }

    fn newtype<'de, V: Visitor<'de>>(self, name: &str, visitor: V) -> Result<V::Value, Stop> {
        let before = self.reader.found.borrow().len();
        self.reader.numeric.set(false);
        let result = self.checked(visitor.visit_newtype_struct(self));
        self.check_format(name, before);
        result
    }
}

macro_rules! scalars {
    ($($method:ident $visit:ident $take:ident;)*) => {
        $(fn $method<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Stop> {
            self.checked(visitor.$visit(self.$take()))
        })*
    };
}

impl<'de> Deserializer<'de> for Item<'_> {
    type Error = Stop;

    scalars! {
        deserialize_bool visit_bool truth;
        deserialize_i8 visit_i8 whole;
        deserialize_i16 visit_i16 whole;
        deserialize_i32 visit_i32 whole;
        deserialize_i64 visit_i64 whole;
        deserialize_u8 visit_u8 whole;
        deserialize_u16 visit_u16 whole;
        deserialize_u32 visit_u32 whole;
        deserialize_u64 visit_u64 whole;
        deserialize_f64 visit_f64 fraction;
        deserialize_f32 visit_f64 fraction;
        deserialize_char visit_string text;
        deserialize_str visit_string text;
        deserialize_string visit_string text;
        deserialize_bytes visit_string text;
        deserialize_byte_buf visit_string text;
        deserialize_identifier visit_string text;
    }

    fn deserialize_any<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Stop> {
        match &self.tree.node {
            Node::Null => {
                self.is_unset();
                self.checked(visitor.visit_unit())
            }
            Node::List(_) => self.deserialize_seq(visitor),
            Node::Map(_) => self.deserialize_map(visitor),
            Node::Scalar { text, quoted } => {
                let value = self.guess(text, *quoted);
                self.checked(value.deserialize_any(visitor).map_err(|e| Stop::Refused(e.to_string())))
            }
        }
    }

    fn deserialize_option<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Stop> {
        if self.tree.node == Node::Null { visitor.visit_none() } else { self.checked(visitor.visit_some(self)) }
    }

    fn deserialize_unit<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Stop> {
        if self.tree.node != Node::Null {
            self.wrong_type("nothing", "remove the value");
        }
        visitor.visit_unit()
    }

    fn deserialize_unit_struct<V: Visitor<'de>>(self, _: &'static str, visitor: V) -> Result<V::Value, Stop> {
        self.deserialize_unit(visitor)
    }

    fn deserialize_newtype_struct<V: Visitor<'de>>(self, name: &'static str, visitor: V) -> Result<V::Value, Stop> {
        self.newtype(name, visitor)
    }

    fn deserialize_seq<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Stop> {
        let list: &[Tree] = if let Node::List(list) = &self.tree.node {
            list
        } else {
            self.mismatch("a list", "write a list, `[a, b]`; `[]` is the empty one");
            &[]
        };
        self.checked(visitor.visit_seq(Items::new(&self, list)))
    }

    fn deserialize_tuple<V: Visitor<'de>>(self, length: usize, visitor: V) -> Result<V::Value, Stop> {
        match &self.tree.node {
            Node::List(list) if list.len() == length => self.checked(visitor.visit_seq(Items::new(&self, list))),
            _ => {
                self.mismatch(&format!("a list of {length} items"), "write a list, `[a, b]`, of that length");
                self.checked(Hole::default().deserialize_tuple(length, visitor))
            }
        }
    }

    fn deserialize_tuple_struct<V: Visitor<'de>>(
        self,
        _: &'static str,
        length: usize,
        visitor: V,
    ) -> Result<V::Value, Stop> {
        self.deserialize_tuple(length, visitor)
    }

    fn deserialize_map<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Stop> {
        self.checked(visitor.visit_map(Entries::new(&self)))
    }

    fn deserialize_struct<V: Visitor<'de>>(
        self,
        _: &'static str,
        fields: &'static [&'static str],
        visitor: V,
    ) -> Result<V::Value, Stop> {
        self.checked(visitor.visit_map(Fields::new(&self, fields)))
    }

    fn deserialize_enum<V: Visitor<'de>>(
        self,
        name: &'static str,
        variants: &'static [&'static str],
        visitor: V,
    ) -> Result<V::Value, Stop> {
        match Variant::chosen(&self, variants) {
            Some(variant) => self.checked(visitor.visit_enum(variant)),
            None => self.checked(Hole::default().deserialize_enum(name, variants, visitor)),
        }
    }

    fn deserialize_ignored_any<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Stop> {
        visitor.visit_unit()
    }
}
