//! Reads Avro schemas as Apache Avro does, and knows where each mistake is.
//!
//! Schema Registry uses Avro for Java (1.12.1), and the crate `apache-avro` 0.23 judges differently. Of the 15,533 distinct schemas of
//! `proof/avro/`, it refuses 659 that Java takes, such as the type `error`, and takes 797 that Java refuses. So it cannot
//! parse 2,558 of the 11,647 valid pairs. Of the others, its `can_read` denies full compatibility to 11 that Java accepts.

use std::collections::{BTreeMap, HashSet};
use std::sync::Arc;

use kube_verdict::source::{Finding, Findings, Source, excerpt, nearest};
use kube_verdict::yaml::{Node, Span, parse};
use serde_json::Value;

use super::avro_defaults::Defaults;
use super::{RULE, json};

/// The types without a name and without parts.
const PRIMITIVES: [&str; 8] = ["null", "boolean", "int", "long", "float", "double", "bytes", "string"];
const COMPLEX: [&str; 6] = ["record", "error", "enum", "array", "map", "fixed"];

/// The place of a type in [`Schema::types`].
pub type Index = usize;

/// A type. Named types can contain themselves.
#[derive(Debug, PartialEq)]
pub enum Type {
    Primitive(&'static str),
    Array(Index),
    Map(Index),
    Union(Vec<Index>),
    Fixed {
        name: Name,
        size: u64,
    },
    Enum {
        name: Name,
        symbols: HashSet<String>,
        has_default: bool,
    },
    Record {
        name: Name,
        fields: Vec<Field>,
    },
    /// A named type that is defined elsewhere. `None` if nobody knows it.
    Reference(Option<Index>),
}

/// The full name of a type, and the full names that it also reads.
#[derive(Debug, Default, PartialEq)]
pub struct Name {
    pub full: String,
    pub aliases: Vec<String>,
}

/// A field of a record.
#[derive(Debug, PartialEq)]
pub struct Field {
    pub name: String,
    pub aliases: Vec<String>,
    pub of: Index,
    pub has_default: bool,
}

/// A schema with all types that it uses.
#[derive(Debug, Default)]
pub struct Schema {
    pub types: Vec<Type>,
    pub root: Index,
    /// The mistakes that only a registry with `schema.validate.new.schemas` refuses.
    pub strict: Findings,
}

/// Reads a schema, and before it those to which it refers. `is_complete` is false if there are more of them. Returns the
/// mistakes of the last one.
pub fn read(sources: &[&Arc<Source>], is_complete: bool) -> (Schema, Findings) {
    let mut reader = Reader::default();
    let (mut root, mut findings) = (0, Findings::default());
    let Some((own, others)) = sources.split_last() else { return (Schema::default(), findings) };
    for source in others {
        // Their own subjects report their mistakes.
        let _ = reader.document(source);
    }
    reader.wrong.clear();
    reader.strict.clear();
    reader.defaults.clear();
    let first = reader.open.len();
    match reader.document(own) {
        Ok(index) => root = index,
        Err(broken) => findings.push(*broken),
    }
    reader.resolve(first, is_complete);
    reader.check_defaults(&without_comments(&own.text));
    let place = |(span, sentence, fix): (Span, String, String)| {
        Finding::error(RULE, own.name.as_str(), sentence, fix).at(&span.place(own))
    };
    findings.extend(reader.wrong.into_iter().map(place));
    let mut strict = Findings::default();
    strict.extend(reader.strict.into_iter().map(place));
    (Schema { types: reader.types, root, strict }, findings)
}

/// Returns the text with blanks in place of comments.
fn without_comments(text: &str) -> String {
    if !text.contains('/') {
        return text.to_owned();
    }
    let mut out = String::with_capacity(text.len());
    let mut rest = text;
    while let Some(at) = rest.find(['"', '/']) {
        let (before, from) = rest.split_at(at);
        out.push_str(before);
        let length = match from.as_bytes() {
            [b'/', b'/', ..] => from.find('\n').unwrap_or(from.len()),
            [b'/', b'*', ..] => from.find("*/").map_or(from.len(), |end| end + 2),
            [b'"', ..] => {
                let mut is_escaped = false;
                let end = from.bytes().skip(1).position(|byte| {
                    let ends = byte == b'"' && !is_escaped;
                    is_escaped = byte == b'\\' && !is_escaped;
                    ends
                });
                let end = end.map_or(from.len(), |end| end + 2);
                out.push_str(&from[..end]);
                rest = &from[end..];
                continue;
            }
            _ => {
                out.push('/');
                rest = &from[1..];
                continue;
            }
        };
        // The bytes of all others stay where they are.
        out.extend(from[..length].bytes().map(|byte| if byte == b'\n' { '\n' } else { ' ' }));
        rest = &from[length..];
    }
    out + rest
}

/// A name that was used, the full name that it means, the place of the type that it stands for, and its position.
type Open = (String, String, Index, Span);

#[derive(Default)]
struct Reader {
    types: Vec<Type>,
    names: BTreeMap<String, Index>,
    open: Vec<Open>,
    wrong: Vec<(Span, String, String)>,
    strict: Vec<(Span, String, String)>,
    /// The defaults of fields, with their types.
    defaults: Vec<(Index, Span)>,
}

impl Reader {
    /// Reads a file, and returns the place of its type.
    fn document(&mut self, source: &Arc<Source>) -> Result<Index, Box<Finding>> {
        // Avro allows comments.
        let blank = Source::new(source.name.as_str(), without_comments(&source.text));
        if let Some(broken) = json::broken(&blank, source) {
            return Err(Box::new(broken));
        }
        let stream = parse(&blank);
        let empty = || {
            // The text is JSON, so only its depth keeps it from being read.
            let sentence =
                format!("objects and lists are nested more than {} levels deep", kube_verdict::yaml::MAX_DEPTH);
            let finding =
                Finding::error(RULE, source.name.as_str(), sentence, "move inner records to subjects in `references`");
            Box::new(finding.at(&Span::default().place(source)))
        };
        stream.documents.first().map(|node| self.read(node, "")).ok_or_else(empty)
    }

    fn add(&mut self, new: Type) -> Index {
        self.types.push(new);
        self.types.len() - 1
    }

    fn refuse(&mut self, span: Span, sentence: impl Into<String>, fix: impl Into<String>) -> Index {
        self.wrong.push((span, sentence.into(), fix.into()));
        self.add(Type::Reference(None))
    }

    fn read(&mut self, node: &Node, namespace: &str) -> Index {
        if let Some(name) = node.text() {
            return self.named(name, namespace, node.span);
        }
        if let Some(list) = node.list() {
            return self.union(list, namespace);
        }
        let Some(kind) = node.entry("type") else {
            return self.refuse(
                node.span,
                "this is no type",
                "write a name, as in `\"string\"`, or an object with `type`",
            );
        };
        match kind.value.text() {
            Some("array") => self.part(node, "items", namespace, Type::Array),
            Some("map") => self.part(node, "values", namespace, Type::Map),
            Some(kind @ ("record" | "error" | "enum" | "fixed")) => self.define(kind, node, namespace),
            Some(name) => self.named(name, namespace, kind.value.span),
            None => {
                let fix = "write the inner type here directly, without the object around it";
                self.refuse(kind.value.span, "`type` is not the name of a type", fix)
            }
        }
    }

    fn named(&mut self, name: &str, namespace: &str, span: Span) -> Index {
        if let Some(primitive) = PRIMITIVES.iter().find(|one| **one == name) {
            return self.add(Type::Primitive(primitive));
        }
        let index = self.add(Type::Reference(None));
        let full = full(name, namespace);
        // A type without a namespace counts only if it is known already.
        let is_plain = !self.names.contains_key(&full) && self.names.contains_key(name);
        self.open.push((name.to_owned(), if is_plain { name.to_owned() } else { full }, index, span));
        index
    }

    fn union(&mut self, list: &[Node], namespace: &str) -> Index {
        let mut all = Vec::new();
        let mut known = HashSet::new();
        for node in list {
            let index = self.read(node, namespace);
            let name = match &self.types[index] {
                Type::Union(_) => {
                    self.refuse(node.span, "a union cannot contain a union", "put its types into the outer one");
                    continue;
                }
                Type::Primitive(name) => (*name).to_owned(),
                Type::Array(_) => "array".to_owned(),
                Type::Map(_) => "map".to_owned(),
                Type::Fixed { name, .. } | Type::Enum { name, .. } | Type::Record { name, .. } => name.full.clone(),
                Type::Reference(_) => self.open.last().map(|(_, full, ..)| full.clone()).unwrap_or_default(),
            };
            if !name.is_empty() && !known.insert(name.clone()) {
                let sentence = format!("the union has `{}` twice", excerpt(&name));
                self.refuse(node.span, sentence, "remove one, or give records different names");
            }
            all.push(index);
        }
        self.add(Type::Union(all))
    }

    /// Reads a type with one inner type.
    fn part(&mut self, node: &Node, key: &str, namespace: &str, of: fn(Index) -> Type) -> Index {
        let Some(inner) = node.get(key) else {
            return self.refuse(node.span, format!("`{key}` is missing"), format!("add `\"{key}\": TYPE`"));
        };
        let inner = self.read(inner, namespace);
        self.add(of(inner))
    }

    /// Reads a type with a name.
    fn define(&mut self, kind: &str, node: &Node, outer: &str) -> Index {
        let Some(own) = node.get("name").filter(|name| name.text().is_some()) else {
            let sentence = format!("this {kind} has no name");
            return self.refuse(node.span, sentence, "add `\"name\": \"NAME\"`");
        };
        let text = own.text().unwrap_or_default();
        let said = node.get("namespace").and_then(Node::text).unwrap_or(outer);
        let full = full(text, said);
        let namespace = full.rsplit_once('.').map_or("", |(namespace, _)| namespace).to_owned();
        self.check_name(full.rsplit('.').next().unwrap_or_default(), own.span);
        if text.contains('.') {
            self.check_namespace(text, own.span);
        } else if let Some(written) = node.get("namespace") {
            self.check_namespace(&full, written.span);
        }
        if PRIMITIVES.contains(&full.as_str()) {
            self.refuse(own.span, format!("`{full}` is a type of Avro"), "give it another name");
        }
        let aliases = self.aliases(node);
        for (alias, span) in &aliases {
            self.check_name(alias.rsplit('.').next().unwrap_or_default(), *span);
        }
        let aliases = aliases.into_iter().map(|(alias, _)| self::full(&alias, &namespace)).collect();
        let name = Name { full: full.clone(), aliases };
        let index = self.add(Type::Reference(None));
        let first = *self.names.entry(full.clone()).or_insert(index);
        self.types[index] = match kind {
            "fixed" => self.fixed(node, name),
            "enum" => self.choice(node, name),
            _ => self.record(node, name, &namespace),
        };
        // Newer versions of Avro take the same definition again, but not inside of itself.
        let is_inside = first != index && matches!(self.types[first], Type::Reference(_));
        if is_inside || !self.is_same(first, index, &mut HashSet::new()) {
            let sentence = format!("`{}` is defined twice", excerpt(&full));
            self.refuse(own.span, sentence, "keep the first definition, and write only the name here");
        }
        index
    }

    /// True if two definitions say the same.
    fn is_same(&self, one: Index, other: Index, seen: &mut HashSet<(Index, Index)>) -> bool {
        if !seen.insert((one, other)) {
            return true;
        }
        match (&self.types[one], &self.types[other]) {
            (Type::Array(one), Type::Array(other)) | (Type::Map(one), Type::Map(other)) => {
                self.is_same(*one, *other, seen)
            }
            (Type::Union(all), Type::Union(others)) => {
                all.len() == others.len() && all.iter().zip(others).all(|(one, other)| self.is_same(*one, *other, seen))
            }
            (Type::Record { fields, .. }, Type::Record { fields: others, .. }) => {
                let mut pairs = fields.iter().zip(others);
                fields.len() == others.len()
                    && pairs.all(|(one, other)| one.name == other.name && self.is_same(one.of, other.of, seen))
            }
            // The names that were used have no types yet.
            (Type::Reference(_), _) | (_, Type::Reference(_)) => true,
            (one, other) => one == other,
        }
    }

    fn fixed(&mut self, node: &Node, name: Name) -> Type {
        let size = node.get("size").and_then(|size| size.to_json().as_u64());
        if size.is_none() {
            self.refuse(node.span, "a `fixed` needs its number of bytes", "add `\"size\": NUMBER`");
        }
        Type::Fixed { name, size: size.unwrap_or_default() }
    }

    fn choice(&mut self, node: &Node, name: Name) -> Type {
        let mut symbols = HashSet::new();
        let Some(list) = node.get("symbols").and_then(Node::list) else {
            self.refuse(node.span, "an enum needs a list of symbols", "add `\"symbols\": [\"NAME\", ...]`");
            return Type::Enum { name, symbols, has_default: true };
        };
        for symbol in list {
            let text = symbol.text().unwrap_or_default();
            self.check_name(text, symbol.span);
            if !symbols.insert(text.to_owned()) {
                self.refuse(symbol.span, format!("the enum has `{}` twice", excerpt(text)), "remove one");
            }
        }
        // Avro ignores a default that is no text.
        let default = node.get("default").and_then(|default| Some((default.text()?, default.span)));
        if let Some((_, span)) = default.filter(|(text, _)| !symbols.contains(*text)) {
            self.refuse(span, "the default is none of the symbols", "write one of them");
        }
        Type::Enum { name, symbols, has_default: default.is_some() }
    }

    fn record(&mut self, node: &Node, name: Name, namespace: &str) -> Type {
        let mut fields = Vec::new();
        let Some(list) = node.get("fields").and_then(Node::list) else {
            self.refuse(node.span, "a record needs a list of fields", "add `\"fields\": []`");
            return Type::Record { name, fields };
        };
        let mut known = HashSet::new();
        for node in list {
            let own = node.get("name").and_then(|name| Some((name.text()?, name.span)));
            let (Some((text, span)), Some(of)) = (own, node.get("type")) else {
                self.refuse(
                    node.span,
                    "a field needs a name and a type",
                    "write `{\"name\": \"NAME\", \"type\": TYPE}`",
                );
                continue;
            };
            self.check_name(text, span);
            self.check_order(node);
            if !known.insert(text.to_owned()) {
                self.refuse(span, format!("the record has the field `{}` twice", excerpt(text)), "remove one");
            }
            let of = self.read(of, namespace);
            self.defaults.extend(node.get("default").map(|default| (of, default.span)));
            fields.push(Field {
                name: text.to_owned(),
                aliases: self.aliases(node).into_iter().map(|(alias, _)| alias).collect(),
                of,
                has_default: node.get("default").is_some(),
            });
        }
        Type::Record { name, fields }
    }

    /// Returns the other names of a type or field, with their positions.
    fn aliases(&mut self, node: &Node) -> Vec<(String, Span)> {
        let Some(aliases) = node.get("aliases") else { return Vec::new() };
        let all: Option<Vec<_>> =
            aliases.list().and_then(|list| list.iter().map(|one| Some((one.text()?.to_owned(), one.span))).collect());
        all.unwrap_or_else(|| {
            self.refuse(aliases.span, "`aliases` is no list of names", "write `[\"NAME\"]`");
            Vec::new()
        })
    }

    fn check_order(&mut self, field: &Node) {
        const ORDERS: [&str; 3] = ["ascending", "descending", "ignore"];
        let Some(order) = field.get("order") else { return };
        if !order.text().is_some_and(|text| ORDERS.contains(&text.to_lowercase().as_str())) {
            self.refuse(order.span, "a field cannot have this order", format!("take one of {}", ORDERS.join(", ")));
        }
    }

    fn check_name(&mut self, name: &str, span: Span) {
        let is_letter = |c: char| c.is_alphabetic() || c == '_';
        if !name.starts_with(is_letter) || !name.chars().all(|c| is_letter(c) || c.is_numeric()) {
            let sentence = format!("`{}` is no name of Avro", excerpt(name));
            self.refuse(span, sentence, "use letters, digits and underscores, and begin with no digit");
        } else if !name.is_ascii() {
            let fix = "use only A to Z, a to z, digits and underscores";
            self.strict.push((span, format!("`{}` is no name of Avro", excerpt(name)), fix.to_owned()));
        }
    }

    fn check_namespace(&mut self, full: &str, span: Span) {
        let is_name = |part: &str| {
            part.starts_with(|c: char| !c.is_ascii_digit())
                && part.chars().all(|c| c.is_ascii_alphanumeric() || c == '_')
        };
        let namespace = full.rsplit_once('.').map_or("", |(namespace, _)| namespace);
        if !namespace.is_empty() && !namespace.split('.').all(is_name) {
            let fix = "use only A to Z, a to z, digits and underscores between the dots, and begin with no digit";
            self.strict.push((span, format!("`{}` is no namespace of Avro", excerpt(namespace)), fix.to_owned()));
        }
    }

    fn check_defaults(&mut self, text: &str) {
        let mut judge = Defaults::new(&self.types);
        for (of, span) in &self.defaults {
            // From the text, because a node does not tell `1.0` from `1`.
            let rest = text.get(span.start as usize..).unwrap_or_default();
            let default = serde_json::Deserializer::from_str(rest).into_iter::<Value>().next().and_then(Result::ok);
            let Some(default) = default.filter(|default| !judge.is_valid(*of, default)) else { continue };
            let fix = if default.is_null() {
                "make the type a union: `[\"null\", TYPE]`"
            } else {
                "write a value of that type"
            };
            self.strict.push((*span, "the default does not have the type of its field".to_owned(), fix.to_owned()));
        }
    }

    /// Finds the named types that were used. Newer versions of Avro let a name stand before its definition. Reports unknown
    /// names from the one with the number `first` on.
    fn resolve(&mut self, first: usize, is_complete: bool) {
        for (number, (name, full, index, span)) in std::mem::take(&mut self.open).into_iter().enumerate() {
            let found = self.names.get(&full).copied();
            if found.is_none() && is_complete && number >= first {
                let known = self.names.keys().map(String::as_str);
                let short = known.clone().map(|name| name.rsplit('.').next().unwrap_or_default());
                let fix = match nearest(&name, PRIMITIVES.into_iter().chain(COMPLEX).chain(known).chain(short)) {
                    Some(near) => format!("write `{near}`"),
                    None => "define it here, or add the subject with it to `references`".to_owned(),
                };
                self.refuse(span, format!("there is no type `{}`", excerpt(&name)), fix);
            }
            self.types[index] = Type::Reference(found);
        }
    }
}

/// Returns the full name of a type that is used or defined in a namespace.
fn full(name: &str, namespace: &str) -> String {
    if name.contains('.') || namespace.is_empty() { name.to_owned() } else { format!("{namespace}.{name}") }
}
