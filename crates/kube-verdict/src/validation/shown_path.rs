use std::borrow::Cow;
use std::ops::{Deref, DerefMut};

use super::{Errors, Value};
use crate::schema::{Path, Step};

/// The path that the API server shows for a value, where this is not the path in the manifest.
#[derive(Clone, Debug)]
pub enum ShownPath<'n> {
    /// The path of another value.
    Of(Value<'n>),
    /// The path of a value with another name at its end.
    Renamed(Value<'n>, &'static str),
    /// A path below a value, such as `clusterIPs[0]`.
    Below(Value<'n>, Cow<'n, str>),
    /// An item of a list.
    Item(Value<'n>, usize),
}

impl<'n> ShownPath<'n> {
    /// Returns the value whose path the shown path is based on.
    pub(super) fn base(&self) -> Value<'n> {
        match self {
            ShownPath::Of(value)
            | ShownPath::Renamed(value, _)
            | ShownPath::Below(value, _)
            | ShownPath::Item(value, _) => *value,
        }
    }

    /// Converts the path of the base to the shown path.
    pub(super) fn complete<'p>(&'p self, base: &mut Path<'p>) {
        match self {
            ShownPath::Of(_) => {}
            ShownPath::Renamed(_, name) => {
                base.back();
                base.step(Step::Field(name));
            }
            ShownPath::Below(_, path) => base.step(Step::Field(path)),
            ShownPath::Item(_, index) => base.step(Step::Item(*index)),
        }
    }
}

impl<'n> From<Value<'n>> for ShownPath<'n> {
    fn from(value: Value<'n>) -> ShownPath<'n> {
        ShownPath::Of(value)
    }
}

impl<'n> Value<'n> {
    /// Returns the path of this value, a dot and `path`.
    pub fn at(self, path: impl Into<Cow<'n, str>>) -> ShownPath<'n> {
        ShownPath::Below(self, path.into())
    }

    /// Returns the path of this value with `name` in place of the name of its field.
    pub fn renamed(self, name: &'static str) -> ShownPath<'n> {
        ShownPath::Renamed(self, name)
    }
}

/// The errors of an object while one of its values has a [`ShownPath`].
#[derive(Debug)]
pub struct Showing<'e, 'n> {
    pub(super) errors: &'e mut Errors<'n>,
}

impl<'n> Deref for Showing<'_, 'n> {
    type Target = Errors<'n>;

    fn deref(&self) -> &Errors<'n> {
        self.errors
    }
}

impl<'n> DerefMut for Showing<'_, 'n> {
    fn deref_mut(&mut self) -> &mut Errors<'n> {
        self.errors
    }
}

impl Drop for Showing<'_, '_> {
    fn drop(&mut self) {
        self.errors.end_showing();
    }
}
