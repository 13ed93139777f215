//! Finds the mistakes for which Schema Registry refuses a JSON Schema.
//!
//! The registry is more lenient than the meta-schemas: it refuses keywords of the wrong type but no values out of range, skips
//! unused definitions, and has Java's regular expressions. So boon does not compile the schema. It checks each keyword that the
//! registry reads against its built-in meta-schema.

use std::collections::{HashMap, HashSet};
use std::ptr::from_ref;
use std::sync::{Arc, OnceLock};

use boon::{Compiler, ErrorKind, SchemaIndex, Schemas, SchemeUrlLoader, ValidationError};
use kube_verdict::source::{Finding, Findings, Source, excerpt, nearest};
use kube_verdict::yaml::{Node, Span, parse};
use regex_syntax::ast;
use serde_json::{Value, json};

use super::json_schema::{Document, Documents, Draft, Target};
use super::{RULE, json};

const TYPES: [&str; 7] = ["array", "boolean", "integer", "null", "number", "object", "string"];

/// Returns the mistakes in the text `source` of a schema.
pub fn judge(source: &Arc<Source>, documents: &Documents) -> Findings {
    let mut findings = Findings::default();
    let Some(own) = &documents.own else {
        findings.extend(json::broken(source, source));
        return findings;
    };
    let mut walk = Walk { documents, own, open: vec![&own.root], wrong: Vec::new() };
    let mut seen = HashSet::new();
    while let Some(schema) = walk.open.pop() {
        if seen.insert(from_ref(schema)) {
            walk.schema(schema);
        }
    }
    let mut spans = HashMap::new();
    if !walk.wrong.is_empty()
        && let Some(node) = parse(source).documents.first()
    {
        locate(&own.root, node, &mut spans);
    }
    for (value, sentence, fix) in walk.wrong {
        let span = spans.get(&from_ref(value)).copied().unwrap_or_default();
        findings.push(Finding::error(RULE, source.name.as_str(), sentence, fix).at(&span.place(source)));
    }
    findings
}

/// Notes where each value stands in the text.
fn locate(value: &Value, node: &Node, spans: &mut HashMap<*const Value, Span>) {
    spans.insert(from_ref(value), node.span);
    let entries =
        node.entries().into_iter().flatten().filter_map(|entry| Some((value.get(&*entry.key)?, &entry.value)));
    let items = value.as_array().into_iter().flatten().zip(node.list().into_iter().flatten());
    entries.chain(items).for_each(|(value, node)| locate(value, node, spans));
}

/// What the registry reads in a keyword.
enum Holds {
    /// A schema, or a list of them.
    Schemas,
    NamedSchemas,
    Data,
    Nothing,
}

fn holds(keyword: &str, draft: Draft) -> Holds {
    match keyword {
        "items" | "additionalProperties" | "not" | "allOf" | "anyOf" | "oneOf" => Holds::Schemas,
        "additionalItems" if !draft.is_modern() => Holds::Schemas,
        "contains" | "propertyNames" if draft >= Draft::V6 => Holds::Schemas,
        "if" | "then" | "else" if draft >= Draft::V7 => Holds::Schemas,
        "prefixItems" | "unevaluatedItems" | "unevaluatedProperties" if draft.is_modern() => Holds::Schemas,
        "properties" | "patternProperties" => Holds::NamedSchemas,
        "dependencies" if !draft.is_modern() => Holds::NamedSchemas,
        "$defs" | "dependentSchemas" if draft.is_modern() => Holds::NamedSchemas,
        "type" | "required" | "enum" | "title" | "description" | "minimum" | "maximum" | "exclusiveMinimum"
        | "exclusiveMaximum" | "multipleOf" | "minLength" | "maxLength" | "minItems" | "maxItems" | "uniqueItems"
        | "minProperties" | "maxProperties" | "dependentRequired" | "format" | "readOnly" | "writeOnly" | "pattern"
        | "deprecated" | "$ref" | "$id" => Holds::Data,
        _ => Holds::Nothing,
    }
}

struct Walk<'d> {
    documents: &'d Documents,
    own: &'d Document,
    open: Vec<&'d Value>,
    /// Each mistake with its sentence and fix.
    wrong: Vec<(&'d Value, String, String)>,
}

impl<'d> Walk<'d> {
    fn schema(&mut self, schema: &'d Value) {
        if !schema.is_object() && !schema.is_boolean() {
            let fix = "write an object, such as `{ \"type\": \"string\" }`";
            self.wrong.push((schema, "this is no JSON Schema".to_owned(), fix.to_owned()));
        }
        if let Some(reference) = schema["$ref"].as_str() {
            match self.documents.resolve(self.own, reference) {
                // Other documents have their own subjects.
                Target::Found(document, target) if std::ptr::eq(document, self.own) => self.open.push(target),
                Target::Missing => {
                    let fix = "correct the path, or add the subject with it to `references`, named as in the `$ref`";
                    self.wrong.push((
                        &schema["$ref"],
                        format!("there is no schema `{}`", excerpt(reference)),
                        fix.to_owned(),
                    ));
                }
                _ => {}
            }
            if !self.documents.draft.is_modern() {
                return;
            }
        }
        for (keyword, value) in schema.as_object().into_iter().flatten() {
            match keyword.as_str() {
                "then" | "else" if self.documents.draft.is_modern() && schema.get("if").is_none() => {}
                "definitions" if self.documents.draft.is_modern() && std::ptr::eq(schema, &self.own.root) => {
                    self.open.extend(value.as_object().into_iter().flat_map(|all| all.values()));
                }
                _ => self.keyword(keyword, value),
            }
        }
    }

    fn keyword(&mut self, keyword: &str, value: &'d Value) {
        // Inner schemas get their own turn.
        let (outline, inner): (Value, Vec<&Value>) = match (holds(keyword, self.documents.draft), value) {
            (Holds::Nothing, _) => return,
            (Holds::Data, Value::String(name)) if keyword == "type" => return self.type_name(name, value),
            (Holds::Data, Value::Array(names)) if keyword == "type" => {
                return names.iter().for_each(|name| {
                    self.type_name(&name.as_str().map_or_else(|| name.to_string(), str::to_owned), name)
                });
            }
            (Holds::Data, Value::String(pattern)) if keyword == "pattern" => return self.pattern(pattern, value),
            (Holds::Data, Value::Number(_)) if self.documents.draft.is_modern() => (json!(1), Vec::new()),
            (Holds::Schemas, Value::Bool(_)) if keyword == "not" => return,
            (Holds::Schemas, Value::Object(_)) => (json!({}), vec![value]),
            (Holds::Schemas, Value::Array(all)) => (json!([{}]), all.iter().collect()),
            (Holds::NamedSchemas, Value::Object(all)) => {
                (json!({}), all.values().filter(|one| keyword != "dependencies" || !one.is_array()).collect())
            }
            _ => (value.clone(), Vec::new()),
        };
        let draft = if keyword == "prefixItems" { Draft::V2020 } else { self.documents.draft };
        let Some((schemas, index)) = meta_schema(draft) else { return };
        match schemas.validate(&json!({ keyword: outline }), *index).err().and_then(|error| wanted_type(&error)) {
            Some(fix) => self.wrong.push((value, format!("`{keyword}` has a value of the wrong type"), fix)),
            None => self.open.extend(inner),
        }
    }

    fn type_name(&mut self, name: &str, at: &'d Value) {
        if !at.is_string() || !TYPES.contains(&name) {
            let fix = nearest(name, TYPES).map_or_else(
                || format!("take one of {}, in quotes", TYPES.join(", ")),
                |near| format!("write `\"{near}\"`"),
            );
            self.wrong.push((at, format!("there is no type `{}`", excerpt(name)), fix));
        }
    }

    /// Reports the mistakes on which the regular expressions of Rust and Java agree.
    fn pattern(&mut self, pattern: &str, at: &'d Value) {
        use ast::ErrorKind::{ClassUnclosed, GroupUnclosed, GroupUnopened};
        if let Err(error) = ast::parse::Parser::new().parse(pattern)
            && matches!(error.kind(), ClassUnclosed | GroupUnclosed | GroupUnopened)
        {
            let fix = "add the missing bracket, or escape this one";
            self.wrong.push((at, format!("this is no regular expression: {}", error.kind()), fix.to_owned()));
        }
    }
}

/// Returns the fix for a value of the wrong type. `None` for any other error.
fn wanted_type(error: &ValidationError) -> Option<String> {
    let ErrorKind::Type { want, .. } = &error.kind else { return error.causes.iter().find_map(wanted_type) };
    let names: Vec<String> = want.iter().map(|one| one.to_string()).collect();
    let what = if error.instance_location.tokens.len() > 1 { "each entry" } else { "it" };
    Some(format!("write {what} as a JSON {}", names.join(" or ")))
}

fn meta_schema(draft: Draft) -> Option<&'static (Schemas, SchemaIndex)> {
    static COMPILED: [OnceLock<Option<(Schemas, SchemaIndex)>>; 5] = [const { OnceLock::new() }; 5];
    let url = match draft {
        Draft::V4 => "http://json-schema.org/draft-04/schema",
        Draft::V6 => "http://json-schema.org/draft-06/schema",
        Draft::V7 => "http://json-schema.org/draft-07/schema",
        Draft::V2019 => "https://json-schema.org/draft/2019-09/schema",
        Draft::V2020 => "https://json-schema.org/draft/2020-12/schema",
    };
    let compile = || {
        let (mut compiler, mut schemas) = (Compiler::new(), Schemas::new());
        // A loader without any scheme, in place of the default one, which reads files.
        compiler.use_loader(Box::new(SchemeUrlLoader::new()));
        let index = compiler.compile(url, &mut schemas).ok()?;
        Some((schemas, index))
    };
    COMPILED[draft as usize].get_or_init(compile).as_ref()
}
