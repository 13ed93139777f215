//! Says if the default of a field is a value of its type, as Apache Avro 1.12 does.

use serde_json::Value;

use super::avro::{Index, Type};

/// Unions of records can take exponential time. The registry judges what is left after so many steps.
const STEPS: usize = 1_000_000;

pub struct Defaults<'s> {
    types: &'s [Type],
    steps: usize,
}

impl<'s> Defaults<'s> {
    pub fn new(types: &'s [Type]) -> Defaults<'s> {
        Defaults { types, steps: 0 }
    }

    pub fn is_valid(&mut self, of: Index, default: &Value) -> bool {
        match (&self.types[of], default) {
            // JSON has no number for `NaN`, so Avro parses a text here.
            (Type::Primitive("float" | "double"), Value::String(text)) => {
                text.trim().trim_end_matches(['f', 'F', 'd', 'D']).parse::<f64>().is_ok()
            }
            _ => self.fits(of, default),
        }
    }

    fn fits(&mut self, of: Index, value: &Value) -> bool {
        self.steps += 1;
        match &self.types[of] {
            _ if self.steps > STEPS => true,
            Type::Reference(target) => target.is_none_or(|target| self.fits(target, value)),
            Type::Primitive("null") => value.is_null(),
            Type::Primitive("boolean") => value.is_boolean(),
            Type::Primitive("int") => value.as_i64().is_some_and(|number| i32::try_from(number).is_ok()),
            Type::Primitive("long") => value.is_i64(),
            Type::Primitive("float" | "double") => value.is_number(),
            Type::Primitive(_) | Type::Fixed { .. } | Type::Enum { .. } => value.is_string(),
            Type::Array(item) => value.as_array().is_some_and(|all| all.iter().all(|one| self.fits(*item, one))),
            Type::Map(item) => value.as_object().is_some_and(|all| all.values().all(|one| self.fits(*item, one))),
            Type::Union(all) => all.iter().any(|one| self.fits(*one, value)),
            Type::Record { fields, .. } => {
                self.steps += fields.len();
                value.is_object()
                    && fields
                        .iter()
                        .all(|field| value.get(&field.name).map_or(field.has_default, |one| self.fits(field.of, one)))
            }
        }
    }
}
