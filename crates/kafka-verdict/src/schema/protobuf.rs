//! Reads Protobuf schemas, and resolves the names of their types as Schema Registry does.
//!
//! This takes only the parser of protox. Its compiler refuses much that the registry takes: a missing or unknown `import`,
//! an unknown option, a field number that is used twice.

use std::collections::{BTreeMap, HashMap, HashSet};
use std::sync::Arc;

use kube_verdict::source::{Finding, Findings, Place, Source, excerpt, nearest};
use miette::Diagnostic;
use prost_types::{DescriptorProto, EnumDescriptorProto, FieldDescriptorProto, FileDescriptorProto};

use super::RULE;

/// The types that the registry knows without a reference: package, messages, enums.
const BUILT_IN: [(&str, &str, &str); 4] = [
    ("confluent", "Meta Rule", ""),
    ("confluent.type", "Decimal Variant", ""),
    (
        "google.type",
        "Color Date DateTime Decimal Expr Fraction Interval LatLng Money PhoneNumber PostalAddress Quaternion TimeOfDay \
         TimeZone",
        "CalendarPeriod DayOfWeek Month",
    ),
    (
        "google.protobuf",
        "Any Api BoolValue BytesValue DescriptorProto DoubleValue Duration Empty Enum EnumDescriptorProto EnumOptions \
         EnumValue EnumValueDescriptorProto EnumValueOptions ExtensionRangeOptions FeatureSet FeatureSetDefaults Field \
         FieldDescriptorProto FieldMask FieldOptions FileDescriptorProto FileDescriptorSet FileOptions FloatValue \
         GeneratedCodeInfo Int32Value Int64Value ListValue MessageOptions Method MethodDescriptorProto MethodOptions Mixin \
         OneofDescriptorProto OneofOptions Option ServiceDescriptorProto ServiceOptions SourceCodeInfo SourceContext \
         StringValue Struct Timestamp Type UInt32Value UInt64Value UninterpretedOption Value",
        "Edition NullValue SymbolVisibility Syntax",
    ),
];

const SCALARS: &str =
    "double float int32 int64 uint32 uint64 sint32 sint64 fixed32 fixed64 sfixed32 sfixed64 bool string bytes";

/// Mistakes that the registry's parser lets pass. protox tells them apart only by their messages.
const TOLERATED: [&str; 5] =
    ["a oneof must have", "default values", "message numbers must", "nested block comments", "expected value to be"];

/// Full names repeat their scope. The registry judges files in which one is longer than this.
const LONGEST_NAME: usize = 1000;
/// The most unknown types that are reported for a file.
const MOST_MISTAKES: usize = 20;

/// A message or an enum.
pub struct Type<'f> {
    pub package: &'f str,
    pub is_enum: bool,
    pub is_proto3: bool,
    /// `None` for enums and built-in messages.
    pub message: Option<&'f DescriptorProto>,
}

/// The types of a schema and of those to which it refers, by full name with a leading dot.
pub struct Types<'f> {
    all: BTreeMap<String, Type<'f>>,
    /// The schema itself. `None` if any of the files could not be read.
    pub own: Option<&'f FileDescriptorProto>,
}

/// Parses all files, or none if one has a mistake.
pub fn parse(sources: &[&Arc<Source>]) -> Vec<FileDescriptorProto> {
    let files: Result<_, _> = sources.iter().map(|source| protox_parse::parse("schema.proto", &source.text)).collect();
    files.unwrap_or_default()
}

/// Returns what stands before the dot and the name of a file's types.
pub fn scope_of(package: &str) -> String {
    if package.is_empty() { String::new() } else { format!(".{package}") }
}

/// True for the message behind a `map` field.
pub fn is_map(message: &DescriptorProto) -> bool {
    message.options.as_ref().is_some_and(|options| {
        let mut written = options.uninterpreted_option.iter().filter(|one| one.identifier_value() == "true");
        options.map_entry() || written.any(|one| one.name.iter().any(|name| name.name_part == "map_entry"))
    })
}

impl<'f> Types<'f> {
    /// The last file is the schema itself.
    pub fn of(files: &'f [FileDescriptorProto]) -> Types<'f> {
        let mut types = Types { all: BTreeMap::new(), own: files.last() };
        for (package, messages, enums) in BUILT_IN {
            for (names, is_enum) in [(messages, false), (enums, true)] {
                let one =
                    |name| (format!(".{package}.{name}"), Type { package, is_enum, is_proto3: true, message: None });
                types.all.extend(names.split_whitespace().map(one));
            }
        }
        for file in files {
            types.add(file, &scope_of(file.package()), &file.message_type, &file.enum_type);
        }
        types
    }

    fn add(
        &mut self,
        file: &'f FileDescriptorProto,
        scope: &str,
        messages: &'f [DescriptorProto],
        enums: &[EnumDescriptorProto],
    ) {
        if scope.len() > LONGEST_NAME {
            self.own = None;
            return;
        }
        let (package, is_proto3) = (file.package(), file.syntax() == "proto3");
        for one in enums {
            self.all
                .insert(format!("{scope}.{}", one.name()), Type { package, is_enum: true, is_proto3, message: None });
        }
        for message in messages {
            let name = format!("{scope}.{}", message.name());
            self.add(file, &name, &message.nested_type, &message.enum_type);
            self.all.insert(name, Type { package, is_enum: false, is_proto3, message: Some(message) });
        }
    }

    /// Looks a name up from the innermost scope outwards. Imports do not matter to the registry.
    pub fn find(&self, scope: &str, name: &str) -> Option<(&String, &Type<'f>)> {
        if name.starts_with('.') {
            return self.all.get_key_value(name);
        }
        let mut scopes = std::iter::successors(Some(scope), |scope| Some(scope.rsplit_once('.')?.0));
        scopes.find_map(|scope| self.all.get_key_value(&format!("{scope}.{name}")))
    }

    /// True for a known type, and for any name inside a built-in message.
    fn may_exist(&self, scope: &str, name: &str) -> bool {
        let outer = name.rmatch_indices('.').take(3).find_map(|(at, _)| self.find(scope, &name[..at]));
        self.find(scope, name).is_some() || outer.is_some_and(|(_, outer)| !outer.is_enum && outer.message.is_none())
    }
}

/// Returns the mistakes in the last one of these schemas.
pub fn judge(sources: &[&Arc<Source>], is_complete: bool) -> Findings {
    let mut findings = Findings::default();
    let Some(source) = sources.last() else { return findings };
    let files = parse(sources);
    if files.is_empty() {
        findings.extend(broken(source));
    }
    let types = Types::of(&files);
    let Some(file) = types.own else { return findings };
    let locations = file.source_code_info.iter().flat_map(|info| &info.location);
    let spans: HashMap<&[i32], &[i32]> = locations.map(|one| (&one.path[..], &one.span[..])).collect();
    let mut refuse = |path: &[i32], name: &str, sentence: String, fix: &str| {
        let number = |at: usize| spans.get(path).and_then(|span| usize::try_from(*span.get(at)?).ok()).unwrap_or(0);
        // The span counts bytes.
        let before = source.text.lines().nth(number(0)).and_then(|line| line.get(..number(1))).unwrap_or_default();
        let place = Place {
            source: Arc::clone(source),
            line: number(0) + 1,
            column: before.chars().count() + 1,
            length: name.len(),
        };
        findings.push(Finding::error(RULE, source.name.as_str(), sentence, fix).at(&place));
    };
    let mut seen = HashSet::new();
    if let Some((at, name)) =
        (0..).zip(file.message_type.iter().map(DescriptorProto::name)).find(|(_, name)| !seen.insert(*name))
    {
        refuse(&[4, at, 1], name, format!("`{}` is defined twice", excerpt(name)), "remove or rename one");
    }
    for (path, name) in Unknown::in_file(&types, file).into_iter().filter(|_| is_complete).take(MOST_MISTAKES) {
        let full = types.all.keys().map(|known| &known[1..]);
        let own = types.all.iter().filter(|(_, known)| known.package == file.package());
        let short = own.filter_map(|(known, _)| known.rsplit('.').next()).filter(|short| *short != name);
        let fix = match nearest(name, SCALARS.split(' ').chain(short).chain(full)) {
            Some(near) => format!("write `{near}`"),
            None => "define it here, or add the subject with it to `references`, named as in the `import`".to_owned(),
        };
        refuse(&path, name, format!("there is no type `{}`", excerpt(name)), &fix);
    }
    findings
}

/// Collects names without a type, each with its path in `SourceCodeInfo`: field numbers of `descriptor.proto`, and indexes.
struct Unknown<'t, 'f> {
    types: &'t Types<'f>,
    found: Vec<(Vec<i32>, &'f str)>,
}

impl<'f> Unknown<'_, 'f> {
    fn in_file(types: &Types<'f>, file: &'f FileDescriptorProto) -> Vec<(Vec<i32>, &'f str)> {
        let (mut unknown, scope) = (Unknown { types, found: Vec::new() }, scope_of(file.package()));
        unknown.messages(&scope, &[4], &file.message_type);
        unknown.fields(&scope, &[7], &file.extension);
        for (outer, service) in (0..).zip(&file.service) {
            for (at, method) in (0..).zip(&service.method) {
                unknown.name(&scope, vec![6, outer, 2, at, 2], method.input_type());
                unknown.name(&scope, vec![6, outer, 2, at, 3], method.output_type());
            }
        }
        unknown.found
    }

    fn messages(&mut self, scope: &str, path: &[i32], messages: &'f [DescriptorProto]) {
        // The registry takes any type as the value of a map.
        for (at, message) in (0..).zip(messages).filter(|(_, message)| !is_map(message)) {
            let scope = format!("{scope}.{}", message.name());
            self.fields(&scope, &[path, &[at, 2]].concat(), &message.field);
            self.messages(&scope, &[path, &[at, 3]].concat(), &message.nested_type);
            self.fields(&scope, &[path, &[at, 6]].concat(), &message.extension);
        }
    }

    fn fields(&mut self, scope: &str, path: &[i32], fields: &'f [FieldDescriptorProto]) {
        for (at, field) in (0..).zip(fields) {
            self.name(scope, [path, &[at, 2]].concat(), field.extendee());
            self.name(scope, [path, &[at, 6]].concat(), field.type_name());
        }
    }

    fn name(&mut self, scope: &str, path: Vec<i32>, name: &'f str) {
        if !name.is_empty() && !self.types.may_exist(scope, name) {
            self.found.push((path, name));
        }
    }
}

/// Returns the first mistake in the syntax of a Protobuf schema.
fn broken(source: &Arc<Source>) -> Option<Finding> {
    let error = protox_parse::parse("schema.proto", &source.text).err()?;
    let label = error.labels().and_then(|mut labels| labels.next());
    // The end of the file has no label.
    let (start, length) = label.map_or((source.text.trim_end().len(), 1), |label| (label.offset(), label.len()));
    let (line, column) = source.line_and_column(start);
    let end = (start + length).min(source.line_end(line));
    let place = Place { source: source.clone(), line, column, length: source.characters(start, end).max(1) };
    let fix = error.help().map_or("correct the text here, or before".to_owned(), |help| help.to_string());
    let sentence = format!("this is no Protobuf: {error}");
    let finding = if TOLERATED.iter().any(|part| sentence.contains(part)) { Finding::warning } else { Finding::error };
    Some(finding(RULE, source.name.as_str(), sentence, fix).at(&place))
}
