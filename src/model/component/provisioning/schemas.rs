use std::collections::BTreeMap;

use kafka_verdict::schema::{self as registry, Declared, Format, Subjects, in_context};
use kube_verdict::source::{Finding, Findings, Severity, excerpt, nearest};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use serde_json::{Map, Value, json};

use super::Scope;
use super::topics::Presence;
use crate::model::part::file::Loaded;
use crate::model::part::format::Count;
use crate::model::part::lines::Feature;
use crate::model::resolved::Context;

/// A subject of Schema Registry, with its newest schema.
#[derive(Clone, Debug, Default, PartialEq, Deserialize, Serialize, JsonSchema)]
#[serde(default, deny_unknown_fields, rename_all = "camelCase")]
pub struct Schema {
    /// `absent` deletes the subject. Records that were written with its schemas stay readable.
    pub state: Presence,
    /// Path of the file with the schema, relative to the values file. `.avsc` is Avro, `.json` is JSON Schema, `.proto` is
    /// Protobuf. It must be in the same folder or below; `--allow-files` allows other folders.
    pub file: Option<String>,
    /// The compatibility that each new version must keep. Unset: the registry's default for a new subject, and no
    /// change of an existing one.
    pub compatibility: Option<Compatibility>,
    /// The subjects with the types that the schema uses.
    pub references: Vec<Reference>,
    #[serde(skip)]
    #[schemars(skip)]
    /// The content of `file`, which is read together with the values.
    pub(crate) loaded: Option<Loaded>,
}

/// The compatibility of a new schema with older versions: all of them for the `_TRANSITIVE` levels, and only the last one for
/// the others.
#[derive(Clone, Copy, Debug, PartialEq, Deserialize, Serialize, JsonSchema)]
#[serde(rename_all = "SCREAMING_SNAKE_CASE")]
pub enum Compatibility {
    /// New programs read old records: change consumers first.
    Backward,
    /// New programs read the records of all versions.
    BackwardTransitive,
    /// Old programs read new records: change producers first.
    Forward,
    /// Programs of all versions read new records.
    ForwardTransitive,
    /// Both.
    Full,
    /// Both, for all versions.
    FullTransitive,
    /// Anything goes.
    None,
}

/// Another subject with types that a schema uses.
#[derive(Clone, Debug, Default, PartialEq, Deserialize, Serialize, JsonSchema)]
#[serde(default, deny_unknown_fields, rename_all = "camelCase")]
pub struct Reference {
    /// The name in the schema: the full name of an Avro type, or the path in `$ref` or `import`.
    pub name: String,
    /// The subject.
    pub subject: String,
    /// The version of the subject. Unset: the one that matches its file in the values, or else the newest one.
    pub version: Option<Count>,
}

/// All subjects in the values by name.
type Schemas<'a> = BTreeMap<&'a str, &'a Schema>;

/// Reports schemas that Schema Registry would refuse.
pub fn check(context: &Context, scopes: &[Scope], findings: &mut Findings) {
    let all = || scopes.iter().flat_map(|scope| scope.schemas.into_iter().flatten().map(move |one| (scope, one)));
    let schemas: Schemas = all().map(|(_, (name, schema))| (name.as_str(), schema)).collect();
    if let Some(scope) = scopes.iter().find(|scope| scope.schemas.is_some())
        && context.facts.schema_registry.is_none()
    {
        let fix = "enable `schemaRegistry`, or set external.schemaRegistry.url";
        let sentence = "there is no Schema Registry that could have these schemas";
        context.error(findings, "missing-registry", &scope.path(&["schemas"]), sentence, fix);
    }
    let mut subjects = Subjects::default();
    for (scope, (name, schema)) in all() {
        check_name(context, &scope.path(&["schemas", name]), name, findings);
        if let Some(declared) = schema.declared() {
            subjects.insert(name, declared);
        }
    }
    for (scope, (name, schema)) in all().filter(|(_, (_, schema))| schema.state == Presence::Present) {
        let path = scope.path(&["schemas", name]);
        let Some(file) = &schema.file else {
            let fix = "set `file` to the path of its schema, or `state: absent` to delete it";
            context.error(findings, "missing-schema", &path, "the subject has no schema", fix);
            continue;
        };
        check_references(context, &schemas, &path, name, schema, findings);
        if Format::of_file(file).is_none() {
            let path = [&path[..], &["file"]].concat();
            let sentence =
                format!("the name of `{}` does not say if it is Avro, JSON Schema or Protobuf", excerpt(file));
            context.error(findings, "schema-language", &path, sentence, "let it end with `.avsc`, `.json` or `.proto`");
            continue;
        }
        if subjects.is_circular(name) {
            let path = [&path[..], &["references"]].concat();
            let sentence = "the schema refers to itself, so none of them can be the first in the registry";
            context.error(findings, "circular-reference", &path, sentence, "put these types into one schema");
        }
        findings.extend(subjects.judge(name));
        if let Some((severity, note)) = strictness(context) {
            let noted = |one: Finding| Finding { severity, fix: format!("{}; {note}", one.fix), ..one };
            findings.extend(subjects.judge_strictly(name).into_iter().map(noted));
        }
    }
}

/// Returns how wrong names and defaults of Avro count, with a note for the fix. `None` if the registry takes them.
fn strictness(context: &Context) -> Option<(Severity, &'static str)> {
    let own = &context.values.schema_registry;
    if !own.enabled {
        return Some((Severity::Warning, "Schema Registry refuses this from 8.2 on"));
    }
    let is_off = own.config.get("schema.validate.new.schemas").is_some_and(|value| value.eq_ignore_ascii_case("false"));
    let note = "or keep it, and set `schema.validate.new.schemas: false` in schemaRegistry.config";
    (context.version(&own.version).has(Feature::StrictAvro) && !is_off).then_some((Severity::Error, note))
}

impl Schema {
    pub(crate) fn is_absent(&self) -> bool {
        self.state == Presence::Absent
    }

    fn declared(&self) -> Option<Declared<'_>> {
        let references = self.references.iter().map(|one| registry::Reference {
            name: &one.name,
            subject: &one.subject,
            version: one.version.map(|version| version.0.into()),
        });
        let format = Format::of_file(self.file.as_ref()?)?;
        Some(Declared { format, schema: self.loaded.as_ref()?.0.clone(), references: references.collect() })
    }
}

/// Reports a name that the registry refuses, or takes for another one.
fn check_name(context: &Context, path: &[&str], name: &str, findings: &mut Findings) {
    let local = name.strip_prefix(":.").map_or(name, |rest| rest.split_once(':').map_or("", |(_, local)| local));
    let fix = if name.starts_with(":.:") {
        "remove `:.:`: subjects of the default context have no prefix"
    } else if name.contains(|c: char| c == ';' || c == '\\' || c.is_control()) {
        "use a name without `;`, `\\` and control characters"
    } else if ["", "__GLOBAL", "__EMPTY"].contains(&local) || [".", ".."].contains(&name) {
        "use another name, such as `orders-value` or `:.CONTEXT:orders-value`"
    } else {
        return;
    };
    let sentence = format!("Schema Registry keeps no subject under the name `{}`", excerpt(name));
    context.error(findings, "subject-name", path, sentence, fix);
}

fn check_references(
    context: &Context,
    schemas: &Schemas,
    path: &[&str],
    name: &str,
    schema: &Schema,
    findings: &mut Findings,
) {
    for (number, reference) in schema.references.iter().enumerate() {
        let number = number.to_string();
        let path = [path, &["references", &number]].concat();
        for (field, text) in [("name", &reference.name), ("subject", &reference.subject)] {
            if text.is_empty() {
                let fix = "write `{ name: TYPE OR PATH, subject: SUBJECT }`";
                context.error(findings, "bad-reference", &path, format!("`{field}` is missing"), fix);
            }
        }
        let path = [&path[..], &["subject"]].concat();
        let subject = &*in_context(name, &reference.subject);
        if !reference.subject.is_empty() {
            check_name(context, &path, subject, findings);
        }
        match schemas.get(subject) {
            Some(other) if other.is_absent() => {
                let sentence = format!("`{}` is deleted, which this schema needs", excerpt(subject));
                let fix = "keep the subject, or remove the reference";
                context.error(findings, "unknown-subject", &path, sentence, fix);
            }
            Some(_) => {}
            // The registry may have it.
            None => {
                if let Some(near) = nearest(subject, schemas.keys().copied()) {
                    let sentence = format!("`schemas` has no subject `{}`", excerpt(subject));
                    let fix = format!("write `{near}`, or add `{}` to `schemas`", excerpt(subject));
                    context.warning(findings, "unknown-subject", &path, sentence, fix);
                }
            }
        }
    }
}

/// Returns the text of a schema, and that of a large one in JSON without its indentation. The registry ignores it.
fn fitting(text: &str) -> String {
    if text.len() < super::state::LARGEST / 2 || serde_json::from_str::<serde::de::IgnoredAny>(text).is_err() {
        return text.to_owned();
    }
    // No string of JSON has a line break.
    text.lines().map(|line| line.trim_matches([' ', '\t'])).collect()
}

/// Returns the schemas as the program reads them.
pub fn wanted(scope: &Scope) -> Map<String, Value> {
    let one = |schema: &Schema| {
        if schema.is_absent() {
            return json!({ "absent": true });
        }
        let format = schema.file.as_deref().and_then(Format::of_file).map(Format::name);
        let text = schema.loaded.as_ref().map(|Loaded(source)| fitting(&source.text));
        let mut fields = json!({ "type": format, "schema": text });
        if let Some(level) = schema.compatibility {
            fields["compatibility"] = json!(level);
        }
        let reference = |one: &Reference| {
            let mut fields = json!({ "name": one.name, "subject": one.subject });
            if let Some(version) = one.version {
                fields["version"] = version.0.into();
            }
            fields
        };
        fields["references"] = schema.references.iter().map(reference).collect();
        fields
    };
    scope.schemas.into_iter().flatten().map(|(name, schema)| (name.clone(), one(schema))).collect()
}
