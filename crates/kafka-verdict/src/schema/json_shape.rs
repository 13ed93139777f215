//! A part of a JSON Schema in the form in which Schema Registry compares it.

use std::collections::HashSet;

use serde_json::Value;

use super::json_schema::{Document, Documents, Draft, Target};

/// The keywords that belong to a type.
const OF_TYPES: [(&str, &[&str]); 4] = [
    ("string", &["minLength", "maxLength", "pattern"]),
    ("number", &["minimum", "maximum", "exclusiveMinimum", "exclusiveMaximum", "multipleOf"]),
    ("array", &["items", "minItems", "maxItems", "uniqueItems"]),
    ("object", &["properties", "required", "additionalProperties", "minProperties", "maxProperties"]),
];

/// Keywords whose changes only the registry judges.
const OPAQUE: &str = "not if then else patternProperties propertyNames dependencies dependentRequired dependentSchemas \
                      contains prefixItems additionalItems unevaluatedItems unevaluatedProperties $dynamicRef $recursiveRef";

/// A schema, or some of its keywords.
#[derive(Clone, Copy)]
pub struct Part<'d> {
    pub documents: &'d Documents,
    pub document: &'d Document,
    pub value: &'d Value,
    pub shape: Shape<'d>,
}

#[derive(Clone, Copy, PartialEq, Eq, Hash)]
pub enum Shape<'d> {
    Anything,
    Nothing,
    Type(&'d str),
    /// `enum` or `const`.
    Values(&'d str),
    /// `allOf`, `anyOf` or `oneOf`.
    Combined(&'d str),
    /// A list in `type`, which counts as `anyOf`.
    Types,
    /// Several of these shapes in one object, which count as `allOf`.
    Several,
    /// Not understood, because of this keyword.
    Opaque(&'d str),
}

impl<'d> Part<'d> {
    pub fn root(documents: &'d Documents) -> Option<Part<'d>> {
        let document = documents.own.as_ref()?;
        Some(Part { documents, document, value: &document.root, shape: Shape::Anything }.inner(&document.root))
    }

    /// Returns a schema inside of this one. The registry follows one `$ref`, but no chain of them.
    pub fn inner(self, value: &'d Value) -> Part<'d> {
        let mut part = Part { value, ..self };
        if let Some(reference) = value["$ref"].as_str()
            && (!self.documents.draft.is_modern() || part.shapes().is_empty())
            && let Target::Found(document, value) = self.documents.resolve(self.document, reference)
        {
            part = Part { document, value, ..self };
        }
        part.shape = match part.shapes()[..] {
            _ if part.value.get("$ref").is_some() => Shape::Opaque("$ref"),
            [] if *part.value == false => Shape::Nothing,
            [] => Shape::Anything,
            [one] => one,
            _ => Shape::Several,
        };
        part
    }

    /// Returns a keyword that the registry drops, or merges with others, before it compares.
    pub fn quirk(self) -> Option<&'d str> {
        let (value, is_modern) = (self.value, self.documents.draft.is_modern());
        for keyword in ["allOf", "anyOf", "oneOf"] {
            let Some(members) = value[keyword].as_array() else { continue };
            let has_duplicates = members.iter().collect::<HashSet<_>>().len() < members.len();
            let is_several = |value| Part { value, ..self }.shapes().len() > 1;
            if has_duplicates || is_modern && members.iter().any(is_several) {
                return Some(keyword);
            }
        }
        let has_no_properties = value["properties"].as_object().is_some_and(|all| all.is_empty());
        match &value["type"] {
            Value::Array(_) if is_modern && value.get("format").is_some() => Some("format"),
            Value::Null if is_modern && has_no_properties => Some("properties"),
            _ => None,
        }
    }

    fn shapes(self) -> Vec<Shape<'d>> {
        let (value, draft) = (self.value, self.documents.draft);
        let has = |keyword: &&str| value.get(keyword).is_some();
        if let Some(keyword) = OPAQUE
            .split(' ')
            .find(has)
            .or((value["items"].is_array() || value["items"].is_boolean()).then_some("items"))
        {
            return vec![Shape::Opaque(keyword)];
        }
        let listed =
            || value["type"].as_array().into_iter().flatten().chain([&value["type"]]).filter_map(Value::as_str);
        let mut shapes = match &value["type"] {
            Value::String(name) => vec![Shape::Type(name)],
            Value::Array(_) => vec![Shape::Types],
            _ => Vec::new(),
        };
        for (name, keywords) in OF_TYPES {
            let format = (name == "string" && !draft.is_modern()).then_some("format");
            let Some(keyword) = keywords.iter().copied().chain(format).find(has) else { continue };
            if shapes.is_empty() {
                shapes.push(Shape::Type(name));
            } else if !listed().any(|one| one == name || (one, name) == ("integer", "number")) {
                return vec![Shape::Opaque(keyword)];
            }
        }
        shapes.extend(
            ["enum", "const"]
                .into_iter()
                .filter(has)
                .filter(|one| *one == "enum" || draft > Draft::V4)
                .map(Shape::Values),
        );
        shapes.extend(["allOf", "anyOf", "oneOf"].into_iter().filter(has).map(Shape::Combined));
        shapes
    }

    /// Returns how it combines other parts, and these parts.
    pub fn members(self) -> Option<(&'d str, Vec<Part<'d>>)> {
        let list = |keyword: &str| self.value[keyword].as_array().into_iter().flatten();
        let with = |shape| Part { shape, ..self };
        match self.shape {
            Shape::Combined(keyword) => Some((keyword, list(keyword).map(|one| self.inner(one)).collect())),
            Shape::Types => {
                Some(("anyOf", list("type").filter_map(Value::as_str).map(Shape::Type).map(with).collect()))
            }
            Shape::Several => Some(("allOf", self.shapes().into_iter().map(with).collect())),
            _ => None,
        }
    }

    /// Returns its name in messages.
    pub fn name(self) -> String {
        match self.shape {
            Shape::Anything => "any value".to_owned(),
            Shape::Nothing => "`false`".to_owned(),
            Shape::Type(name) | Shape::Values(name) | Shape::Combined(name) | Shape::Opaque(name) => {
                format!("`{name}`")
            }
            Shape::Types => "a list of types".to_owned(),
            Shape::Several => {
                self.shapes().into_iter().map(|shape| Part { shape, ..self }.name()).collect::<Vec<_>>().join(" with ")
            }
        }
    }
}
