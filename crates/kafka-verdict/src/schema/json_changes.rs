//! Says if Schema Registry lets a program with one JSON Schema read the records of another, by its default policy.

use std::collections::{HashMap, HashSet};
use std::ptr::from_ref;

use kube_verdict::source::excerpt;
use serde_json::Value;

use super::Verdict::{self, Compatible, Incompatible, NotChecked};
use super::json_schema::{Documents, Target, descendants};
use super::json_shape::{Part, Shape};

/// Limits of one comparison. Beyond them, it is not checked.
const DEEPEST: usize = 100;
const STEPS: usize = 5_000_000;
/// What a pair costs, beside one step for each value in it.
const STEPS_OF_PAIR: usize = 50;

pub fn compare(writer: &Documents, reader: &Documents) -> Verdict {
    match Part::root(writer).zip(Part::root(reader)) {
        Some((writer, reader)) => Comparison::default().parts(writer, reader),
        None => NotChecked("one of its files cannot be read".to_owned()),
    }
}

type Key<'d> = [(*const Value, Shape<'d>); 2];

#[derive(Default)]
struct Comparison<'d> {
    /// Pairs that are compatible, or count as such while they are compared, because they can contain themselves.
    assumed: HashSet<Key<'d>>,
    /// The same pairs in their order, to forget those that rest on a wrong assumption.
    order: Vec<Key<'d>>,
    /// The verdicts on all other pairs so far.
    failed: HashMap<Key<'d>, Verdict>,
    depth: usize,
    steps: usize,
}

fn too_large() -> Verdict {
    NotChecked("the schema is too large to compare".to_owned())
}

impl<'d> Comparison<'d> {
    fn parts(&mut self, writer: Part<'d>, reader: Part<'d>) -> Verdict {
        if self.depth == DEEPEST || self.steps > STEPS {
            return too_large();
        }
        let (key, before) = ([writer, reader].map(|part| (from_ref(part.value), part.shape)), self.order.len());
        if let Some(verdict) = self.failed.get(&key) {
            return verdict.clone();
        }
        if !self.assumed.insert(key) {
            return Compatible;
        }
        self.order.push(key);
        self.steps += STEPS_OF_PAIR + descendants(writer.value).count() + descendants(reader.value).count();
        self.depth += 1;
        let [writer, reader] =
            [writer, reader].map(|part| Part { shape: part.quirk().map_or(part.shape, Shape::Opaque), ..part });
        let verdict = self.shapes(writer, reader);
        self.depth -= 1;
        if verdict != Compatible {
            self.failed.insert(key, verdict.clone());
            for key in self.order.drain(before..) {
                self.assumed.remove(&key);
            }
        }
        verdict
    }

    fn shapes(&mut self, writer: Part<'d>, reader: Part<'d>) -> Verdict {
        let (old, new) = (writer.value, reader.value);
        match (writer.shape, reader.shape) {
            (_, Shape::Anything) => Compatible,
            (Shape::Opaque(_), Shape::Opaque(_)) if self.is_unchanged(writer, reader) => Compatible,
            (Shape::Opaque(keyword), _) | (_, Shape::Opaque(keyword)) => {
                NotChecked(format!("a part with `{keyword}` changes"))
            }
            (Shape::Nothing, _) => Compatible,
            (Shape::Values("const"), Shape::Values("const")) => {
                Verdict::require(old["const"] == new["const"], || "the reader has another `const`".to_owned())
            }
            (Shape::Values("enum"), Shape::Values("enum")) => {
                let known: HashSet<&Value> = list(&new["enum"]).collect();
                let lacking = list(&old["enum"]).find(|one| !known.contains(one));
                lacking.map_or(Compatible, |one| {
                    Incompatible(format!("the reader's `enum` lacks {}", excerpt(&one.to_string())))
                })
            }
            (Shape::Type("object"), Shape::Type("object")) => self.objects(writer, reader),
            (Shape::Type("array"), Shape::Type("array")) => self.arrays(writer, reader),
            (Shape::Type("string"), Shape::Type("string")) => Verdict::all([
                bounds(old, new, "minLength", "maxLength"),
                Verdict::require(new["pattern"].is_null() || new["pattern"] == old["pattern"], || {
                    "the reader has another `pattern`".to_owned()
                }),
            ]),
            (Shape::Type("integer"), Shape::Type("integer" | "number"))
            | (Shape::Type("number"), Shape::Type("number")) => numbers(old, new),
            (Shape::Type(one), Shape::Type(other)) if one == other => Compatible,
            // Versions of the registry differ on the decimals of Connect.
            _ if [old, new].iter().all(|one| one["connect.type"] == "bytes") && old["type"] != new["type"] => {
                NotChecked("a part with `connect.type` changes".to_owned())
            }
            _ => self.combined(writer, reader),
        }
    }

    /// True if both have the same text, and so has all that they refer to.
    fn is_unchanged(&mut self, writer: Part<'d>, reader: Part<'d>) -> bool {
        let mut open = vec![(writer.document, writer.value, reader.document, reader.value)];
        let mut seen = HashSet::new();
        while let Some((before, old, after, new)) = open.pop() {
            if !seen.insert((from_ref(old), from_ref(new))) {
                continue;
            }
            self.steps += descendants(old).count();
            if old != new || writer.documents.draft != reader.documents.draft {
                return false;
            }
            for reference in descendants(old).filter_map(|one| one["$ref"].as_str()) {
                match (writer.documents.resolve(before, reference), reader.documents.resolve(after, reference)) {
                    (Target::Found(before, old), Target::Found(after, new)) => open.push((before, old, after, new)),
                    _ => return false,
                }
            }
        }
        true
    }

    fn combined(&mut self, writer: Part<'d>, reader: Part<'d>) -> Verdict {
        let differs = || Incompatible(format!("{} cannot be read as {}", writer.name(), reader.name()));
        let (written, read) = match (writer.members(), reader.members()) {
            (None, Some((how, read))) if how != "allOf" || read.len() == 1 => (vec![writer], read),
            (Some((how, written)), None) if how == "allOf" || written.len() == 1 => (written, vec![reader]),
            (Some((before, written)), Some((after, read))) => {
                let may_change = after == "anyOf"
                    || written.len() == 1 && (read.len() == 1 || after == "oneOf")
                    || read.len() == 1 && before == "allOf";
                if before != after && !may_change {
                    return differs();
                } else if written.len() < read.len() && after == "allOf" {
                    return Incompatible("the reader has more conditions".to_owned());
                } else if written.len() > read.len() && before != "allOf" {
                    return Incompatible("the reader has fewer alternatives".to_owned());
                }
                (written, read)
            }
            _ => return differs(),
        };
        self.matching(&written, &read)
    }

    /// Each part of the shorter list needs a compatible partner of its own.
    fn matching(&mut self, written: &[Part<'d>], read: &[Part<'d>]) -> Verdict {
        let (fewer, more) = (written.len().min(read.len()), written.len().max(read.len()));
        let (mut taken, mut verdict) = (HashSet::new(), Compatible);
        'parts: for own in 0..fewer {
            let (mut refusal, mut doubt) = (None, None);
            // Most parts keep their position.
            for other in (own..more).chain(0..own) {
                let (writer, reader) =
                    if written.len() == fewer { (written[own], read[other]) } else { (written[other], read[own]) };
                self.steps += 1;
                match self.parts(writer, reader) {
                    _ if self.steps > STEPS => return too_large(),
                    Compatible if taken.insert(other) => continue 'parts,
                    Compatible => doubt = Some("its alternatives overlap".to_owned()),
                    NotChecked(why) => doubt = Some(why),
                    Incompatible(why) => drop(refusal.get_or_insert(why)),
                }
            }
            match doubt {
                Some(why) => verdict = NotChecked(why),
                None => return Incompatible(refusal.unwrap_or_default()),
            }
        }
        verdict
    }

    fn arrays(&mut self, writer: Part<'d>, reader: Part<'d>) -> Verdict {
        let (old, new) = (writer.value, reader.value);
        let items = match (old.get("items"), new.get("items")) {
            (Some(old), Some(new)) => self.parts(writer.inner(old), reader.inner(new)).inside("in", "items"),
            (_, new) => Verdict::require(new.is_none(), || stricter("items")),
        };
        let unique =
            Verdict::require(old["uniqueItems"] == true || new["uniqueItems"] != true, || stricter("uniqueItems"));
        Verdict::all([items, unique, bounds(old, new, "minItems", "maxItems")])
    }

    fn objects(&mut self, writer: Part<'d>, reader: Part<'d>) -> Verdict {
        const REST: &str = "additionalProperties";
        let (old, new) = (writer.value, reader.value);
        let [was_required, is_required] =
            [old, new].map(|one| list(&one["required"]).filter_map(Value::as_str).collect::<HashSet<_>>());
        let mut verdicts = vec![bounds(old, new, "minProperties", "maxProperties")];
        for (name, after) in new["properties"].as_object().into_iter().flatten() {
            let before = old["properties"].get(name);
            let becomes_required =
                is_required.contains(name.as_str()) && !(before.is_some() && was_required.contains(name.as_str()));
            let required = match after.get("default") {
                None if becomes_required => Incompatible("only the reader requires it, and has no default".to_owned()),
                Some(_) if becomes_required && after.get("$ref").is_some() => {
                    NotChecked("its default stands beside a `$ref`".to_owned())
                }
                _ => Compatible,
            };
            let verdict = match (before, &old[REST]) {
                (Some(before), _) | (None, before @ Value::Object(_)) => {
                    Verdict::all([self.parts(writer.inner(before), reader.inner(after)), required])
                }
                (None, Value::Bool(false)) => required,
                (None, _) => Verdict::require(
                    after.get("$ref").is_none() && reader.inner(after).shape == Shape::Anything,
                    || {
                        format!(
                            "only the reader has it, and the writer may put anything there without `\"{REST}\": false`"
                        )
                    },
                ),
            };
            verdicts.push(verdict.inside("property", name));
        }
        for (name, before) in old["properties"].as_object().into_iter().flatten() {
            let verdict = match &new[REST] {
                _ if new["properties"].get(name).is_some() => Compatible,
                rest @ Value::Object(_) => self.parts(writer.inner(before), reader.inner(rest)),
                rest => {
                    Verdict::require(*rest != false || *before == false, || "the reader does not allow it".to_owned())
                }
            };
            verdicts.push(verdict.inside("property", name));
        }
        verdicts.push(match (&old[REST], &new[REST]) {
            (Value::Bool(false), _) | (_, Value::Null | Value::Bool(true)) => Compatible,
            (old @ Value::Object(_), new @ Value::Object(_)) => {
                self.parts(writer.inner(old), reader.inner(new)).inside("in", REST)
            }
            _ => Incompatible(stricter(REST)),
        });
        Verdict::all(verdicts)
    }
}

fn list(value: &Value) -> impl Iterator<Item = &Value> {
    value.as_array().into_iter().flatten()
}

fn stricter(keyword: &str) -> String {
    format!("the reader has a stricter `{keyword}`")
}

/// The reader may only widen or drop a bound.
fn bounds(old: &Value, new: &Value, lower: &str, upper: &str) -> Verdict {
    Verdict::all([(lower, -1.0), (upper, 1.0)].map(|(keyword, sign)| {
        let [old, new] = [old, new].map(|one| one[keyword].as_f64().map_or(f64::INFINITY, |bound| bound * sign));
        Verdict::require(old <= new, || stricter(keyword))
    }))
}

fn numbers(old: &Value, new: &Value) -> Verdict {
    let (before, after) = (&old["multipleOf"], &new["multipleOf"]);
    let multiple = match (before.as_u64(), after.as_u64()) {
        _ if after.is_null() || before == after => Compatible,
        _ if before.is_null() => Incompatible(stricter("multipleOf")),
        (Some(before), Some(after)) => Verdict::require(before.is_multiple_of(after), || stricter("multipleOf")),
        _ => NotChecked("a fraction in `multipleOf` changes".to_owned()),
    };
    Verdict::all([
        bounds(old, new, "minimum", "maximum"),
        bounds(old, new, "exclusiveMinimum", "exclusiveMaximum"),
        multiple,
    ])
}
