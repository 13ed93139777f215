//! Says if Schema Registry lets a program with one Protobuf schema read the records of another.

use std::collections::{BTreeMap, HashSet};

use kube_verdict::source::excerpt;
use prost_types::field_descriptor_proto::{Label, Type};
use prost_types::{DescriptorProto, FieldDescriptorProto};

use super::Verdict;
use super::protobuf::{Types, is_map, scope_of};

/// The writer's, then the reader's.
type Both<T> = [T; 2];

pub fn compare(writer: &Types, reader: &Types) -> Verdict {
    let (Some(written), Some(read)) = (writer.own, reader.own) else {
        return Verdict::NotChecked("one of its files cannot be read".to_owned());
    };
    if written.package != read.package {
        let [written, read] = [written, read].map(|file| excerpt(file.package()));
        return Verdict::Incompatible(format!("the writer's package is `{written}`, and the reader's `{read}`"));
    }
    let mut pair = Pair { types: [writer, reader], queue: Vec::new(), seen: HashSet::new() };
    let scope = scope_of(written.package());
    let mut verdicts = vec![pair.nested([&scope, &scope], [&written.message_type, &read.message_type])];
    while let Some(([old, new], messages)) = pair.queue.pop() {
        verdicts.push(pair.message([&old, &new], messages).inside("message", &old[1..]));
    }
    Verdict::all(verdicts)
}

struct Pair<'f> {
    types: Both<&'f Types<'f>>,
    /// Messages that are still to compare, with their full names.
    queue: Vec<(Both<String>, Both<&'f DescriptorProto>)>,
    seen: HashSet<Both<String>>,
}

/// What a field holds.
enum Content<'f> {
    /// One type stands for all with the same encoding.
    Scalar(Type),
    Map(&'f str, &'f DescriptorProto),
    /// `local` is the name without the package.
    Message {
        full: &'f str,
        local: &'f str,
        message: Option<&'f DescriptorProto>,
    },
    Unknown,
}

/// Returns the fields by number, each with the name of its `oneof`.
fn fields(message: &DescriptorProto) -> BTreeMap<i32, (&FieldDescriptorProto, Option<&str>)> {
    let oneof = |field: &FieldDescriptorProto| {
        let index = field.oneof_index.filter(|_| !field.proto3_optional())?;
        Some(message.oneof_decl.get(usize::try_from(index).ok()?)?.name())
    };
    message.field.iter().map(|field| (field.number(), (field, oneof(field)))).collect()
}

impl<'f> Pair<'f> {
    fn enqueue(&mut self, names: Both<String>, messages: Both<&'f DescriptorProto>) {
        if self.seen.insert(names.clone()) {
            self.queue.push((names, messages));
        }
    }

    fn nested(&mut self, scopes: Both<&str>, [written, read]: Both<&'f [DescriptorProto]>) -> Verdict {
        let read: BTreeMap<_, _> = read.iter().map(|message| (message.name(), message)).collect();
        for old in written.iter().filter(|message| !is_map(message)) {
            let Some(new) = read.get(old.name()) else {
                return Verdict::Incompatible(format!("the reader has no message `{}`", excerpt(old.name())));
            };
            self.enqueue(scopes.map(|scope| format!("{scope}.{}", old.name())), [old, new]);
        }
        Verdict::Compatible
    }

    fn message(&mut self, scopes: Both<&str>, messages: Both<&'f DescriptorProto>) -> Verdict {
        if messages.iter().flat_map(|message| &message.field).any(|field| field.r#type() == Type::Group) {
            return Verdict::NotChecked("it has a group".to_owned());
        }
        let [written, read] = messages.map(fields);
        let mut verdicts = vec![self.nested(scopes, messages.map(|message| &message.nested_type[..]))];
        // For each `oneof` of the reader and each of its fields that the writer has: was it outside of any `oneof`?
        let mut oneofs: BTreeMap<&str, Vec<bool>> = BTreeMap::new();
        for (number, (field, oneof)) in &read {
            let was_plain = written.get(number).map(|(_, before)| before.is_none());
            if let Some(name) = oneof {
                oneofs.entry(name).or_default().extend(was_plain);
            } else if was_plain != Some(true) && field.label() == Label::Required {
                verdicts.push(Verdict::Incompatible(format!(
                    "only the reader has the required field `{}`",
                    excerpt(field.name())
                )));
            }
        }
        for (name, known) in &oneofs {
            let why =
                || format!("the reader's oneof `{}` joins fields that the writer can set together", excerpt(name));
            verdicts.push(Verdict::require(known.len() < 2 || !known.contains(&true), why));
        }
        for (number, (old, oneof)) in &written {
            let verdict = match (read.get(number), oneof) {
                (Some((new, other)), _) if other == oneof => self.field(scopes, [old, new]),
                (_, Some(name)) => Verdict::require(!oneofs.contains_key(name), || {
                    format!("the reader's oneof `{}` lacks it", excerpt(name))
                }),
                (None, None) => Verdict::require(old.label() != Label::Required, || {
                    "it is required, and the reader lacks it".to_owned()
                }),
                (Some(_), None) => Verdict::Compatible,
            };
            verdicts.push(verdict.inside("field", old.name()));
        }
        Verdict::all(verdicts)
    }

    fn field(&mut self, scopes: Both<&str>, fields: Both<&'f FieldDescriptorProto>) -> Verdict {
        let contents = [0, 1].map(|side| content(self.types[side], scopes[side], fields[side]));
        let [written, read] = fields.map(|field| match &field.type_name {
            Some(name) => excerpt(name),
            None => field.r#type().as_str_name().trim_start_matches("TYPE_").to_lowercase(),
        });
        match contents {
            [Content::Unknown, Content::Unknown] if fields[0].type_name == fields[1].type_name => Verdict::Compatible,
            [Content::Unknown, _] | [_, Content::Unknown] => Verdict::NotChecked("its type is unknown".to_owned()),
            [Content::Scalar(old), Content::Scalar(new)] if old == new => {
                let labels = [0, 1].map(|side| written_label(self.types[side], scopes[side], fields[side]));
                let is_changed = matches!(labels, [Some(old), Some(new)] if old != new);
                Verdict::require(old == Type::Bytes || !is_changed, || "a number cannot change its label".to_owned())
            }
            [Content::Map(before, old), Content::Map(after, new)] => {
                self.enqueue([before, after].map(str::to_owned), [old, new]);
                Verdict::Compatible
            }
            [
                Content::Message { full: before, local, message: old },
                Content::Message { full: after, local: other, message: new },
            ] if local == other => {
                match old.zip(new) {
                    Some(messages) => self.enqueue([before, after].map(str::to_owned), messages.into()),
                    None if before != after => return Verdict::NotChecked(format!("`{written}` becomes `{read}`")),
                    None => {}
                }
                Verdict::Compatible
            }
            _ => Verdict::Incompatible(format!("`{written}` cannot be read as `{read}`")),
        }
    }
}

/// Returns the label that stands in the file. The parser gives `optional` to the fields of proto3 that have none.
fn written_label(types: &Types, message: &str, field: &FieldDescriptorProto) -> Option<Label> {
    let is_proto3 = types.find("", message).is_some_and(|(_, found)| found.is_proto3);
    Some(field.label()).filter(|label| *label != Label::Optional || !is_proto3 || field.proto3_optional())
}

fn content<'f>(types: &'f Types, scope: &str, field: &FieldDescriptorProto) -> Content<'f> {
    let Some(name) = &field.type_name else {
        return Content::Scalar(match field.r#type() {
            Type::Int32 | Type::Uint32 | Type::Uint64 | Type::Bool => Type::Int64,
            Type::Sint32 => Type::Sint64,
            Type::String => Type::Bytes,
            Type::Sfixed32 => Type::Fixed32,
            Type::Sfixed64 => Type::Fixed64,
            other => other,
        });
    };
    let Some((full, found)) = types.find(scope, name) else { return Content::Unknown };
    match found.message {
        _ if found.is_enum => Content::Scalar(Type::Int64),
        Some(entry) if is_map(entry) => Content::Map(full, entry),
        message => Content::Message { full, local: &full[scope_of(found.package).len()..], message },
    }
}
