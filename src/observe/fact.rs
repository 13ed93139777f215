//! Something that was read, or the reason why it could not be.

use std::fmt;
use std::ops::Deref;

use serde::ser::SerializeMap;
use serde::{Serialize, Serializer};

/// Why a fact is unknown. Code decides by the variant, and users read the text.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Reason {
    /// The user's Role or a policy forbids the question.
    Forbidden(String),
    /// The values or an image leave nobody to ask.
    RuledOut(String),
    Late,
    Closed,
    Failed(String),
}

impl Reason {
    /// True if no repair of the platform would bring an answer. Only such a check may go on as "not checked".
    pub fn is_ruled_out(&self) -> bool {
        matches!(self, Reason::Forbidden(_) | Reason::RuledOut(_))
    }
}

impl Deref for Reason {
    type Target = str;

    fn deref(&self) -> &str {
        match self {
            Reason::Forbidden(text) | Reason::RuledOut(text) | Reason::Failed(text) => text,
            Reason::Late => "it has not answered in time",
            Reason::Closed => "its port for metrics is closed",
        }
    }
}

impl fmt::Display for Reason {
    fn fmt(&self, formatter: &mut fmt::Formatter) -> fmt::Result {
        formatter.write_str(self)
    }
}

#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Fact<T> {
    Known(T),
    Unknown(Reason),
}

impl<T> Fact<T> {
    pub fn failed(text: impl Into<String>) -> Fact<T> {
        Fact::Unknown(Reason::Failed(text.into()))
    }

    pub fn known(&self) -> Option<&T> {
        match self {
            Fact::Known(value) => Some(value),
            Fact::Unknown(_) => None,
        }
    }

    /// Returns the text of [`Fact::why`].
    pub fn reason(&self) -> Option<&str> {
        self.why().map(Deref::deref)
    }

    pub fn why(&self) -> Option<&Reason> {
        match self {
            Fact::Known(_) => None,
            Fact::Unknown(reason) => Some(reason),
        }
    }

    pub fn map<U>(&self, change: impl FnOnce(&T) -> U) -> Fact<U> {
        match self {
            Fact::Known(value) => Fact::Known(change(value)),
            Fact::Unknown(reason) => Fact::Unknown(reason.clone()),
        }
    }
}

impl<T> Default for Fact<T> {
    fn default() -> Fact<T> {
        Fact::failed("it has not been read")
    }
}

/// The value itself, or `{"unknown": REASON}`.
impl<T: Serialize> Serialize for Fact<T> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        match self {
            Fact::Known(value) => value.serialize(serializer),
            Fact::Unknown(reason) => {
                let mut map = serializer.serialize_map(Some(1))?;
                map.serialize_entry("unknown", &**reason)?;
                map.end()
            }
        }
    }
}
