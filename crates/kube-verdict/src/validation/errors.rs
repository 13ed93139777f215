use std::cell::OnceCell;

use super::parents::Parents;
use super::shown_path::{Showing, ShownPath};
use super::{Value, words};
use crate::schema::{Fault, Faults, Minor, Path, Resource, Step};
use crate::source::nearest;
use crate::yaml::{Content, Node};

/// The errors and warnings of one Kubernetes minor version for one object.
///
/// The methods that add a fault take the value, the name of the rule in kebab case, the API server's own words, and a
/// fix. They format the sentence like the API server (`k8s.io/apimachinery/pkg/util/validation/field`).
#[derive(Debug)]
pub struct Errors<'n> {
    root: &'n Node<'n>,
    /// Used to find the path of a value. Built only for objects with faults.
    parents: OnceCell<Parents<'n>>,
    path: Path<'n>,
    /// The values that have another path in errors for now.
    shown_paths: Vec<(Value<'n>, ShownPath<'n>)>,
    api_version: &'n str,
    kind: &'n str,
    minor: u32,
    secret: bool,
    faults: Faults,
    /// Indexes of the faults that the API server reports after all others.
    late: Vec<usize>,
    /// Returned in place of a fault that was dropped because there are too many.
    spare: Option<Fault>,
}

/// The number of faults at some point: all, and those that were kept.
#[derive(Clone, Copy, Debug, PartialEq, PartialOrd)]
pub struct Count {
    all: usize,
    kept: usize,
}

impl<'n> Errors<'n> {
    /// Creates an empty list of errors for an object.
    pub fn new(resource: &Resource<'n, 'n>, minor: Minor) -> Errors<'n> {
        let (root, path, secret) = (resource.node, resource.path.clone(), resource.is_secret());
        let (api_version, kind) = (resource.api_version, resource.kind);
        Errors { path, api_version, kind, ..Errors::of(root, minor.number(), secret) }
    }

    fn of(root: &'n Node<'n>, minor: u32, secret: bool) -> Errors<'n> {
        Errors {
            root,
            parents: OnceCell::new(),
            path: Path::default(),
            shown_paths: Vec::new(),
            api_version: "",
            kind: "",
            minor,
            secret,
            faults: Faults::default(),
            late: Vec::new(),
            spare: None,
        }
    }

    /// Returns the API version of the object: `apps/v1`.
    pub fn api_version(&self) -> &'n str {
        self.api_version
    }

    /// Returns the kind of the object.
    pub fn kind(&self) -> &'n str {
        self.kind
    }

    /// Returns the minor version, for example 34 for 1.34.
    pub fn minor(&self) -> u32 {
        self.minor
    }

    /// True if the minor version is `number` or newer, for example 34 for 1.34.
    pub fn minor_at_least(&self, number: u32) -> bool {
        self.minor >= number
    }

    /// Returns the whole object.
    pub fn object(&self) -> Value<'n> {
        Value::new(self.root)
    }

    /// Returns the faults added after `then`, to sort or reword them.
    pub fn added_since(&mut self, then: Count) -> &mut [Fault] {
        self.faults.list_mut().get_mut(then.kept..).unwrap_or_default()
    }

    /// Shows another path for `value` and everything below it, until the result is dropped. JSON pointers and positions
    /// stay those in the manifest.
    pub fn show_as(&mut self, value: Value<'n>, path: impl Into<ShownPath<'n>>) -> Showing<'_, 'n> {
        self.shown_paths.push((value, path.into()));
        Showing { errors: self }
    }

    pub(super) fn end_showing(&mut self) {
        self.shown_paths.pop();
    }

    /// Returns the path of a value as the API server writes it.
    pub fn path_of(&self, value: Value<'n>) -> String {
        self.path_to(value, &self.shown_paths).to_string()
    }

    /// Returns the path of a value. The last of the shown paths that applies counts.
    fn path_to<'p>(&'p self, value: Value<'n>, shown: &'p [(Value<'n>, ShownPath<'n>)]) -> Path<'p> {
        let steps = self.steps(value);
        let Some(((top, shown_path), others)) = shown.split_last() else {
            let mut path = self.path.clone();
            steps.into_iter().for_each(|step| path.step(step));
            return path;
        };
        let Some(below) = steps_below(&steps, &self.steps(*top)) else { return self.path_to(value, others) };
        let mut path = self.path_to(shown_path.base(), others);
        shown_path.complete(&mut path);
        below.iter().for_each(|step| path.step(*step));
        path
    }

    fn steps(&self, value: Value<'n>) -> Vec<Step<'n>> {
        value.steps(self.parents.get_or_init(|| Parents::new(self.root)))
    }

    /// Runs a check on an object that is not part of this one, and returns its faults.
    pub fn check_separately<'m>(&self, object: &'m Node<'m>, judge: impl FnOnce(Value<'m>, &mut Errors<'m>)) -> Faults {
        let mut errors = Errors::of(object, self.minor, self.secret);
        judge(Value::new(object), &mut errors);
        errors.into_faults()
    }

    /// Returns the number of faults so far.
    pub fn count(&self) -> Count {
        Count { all: self.faults.len(), kept: self.faults.list().len() }
    }

    /// True if there are neither errors nor warnings.
    pub fn is_empty(&self) -> bool {
        self.faults.is_empty()
    }

    /// True if there is an error, so that the API server refuses the object.
    pub fn has_errors(&self) -> bool {
        self.faults.has_errors()
    }

    /// Removes and returns the faults added after `then`, so that they can be added again later.
    pub fn split_off(&mut self, then: Count) -> Vec<Fault> {
        self.faults.split_off(then.kept)
    }

    /// Removes and returns all faults, so that they can be added again later.
    pub fn take_all(&mut self) -> Vec<Fault> {
        self.faults.split_off(0)
    }

    /// Adds faults that were removed before.
    pub fn extend(&mut self, faults: Vec<Fault>) {
        self.faults.extend(faults);
    }

    /// Returns all faults in the order of the API server.
    pub fn into_faults(mut self) -> Faults {
        if !self.late.is_empty() {
            self.faults.put_last(&self.late);
        }
        self.faults
    }

    /// Marks the last fault as one of declarative validation, which 1.37 and later run after the handwritten rules.
    pub fn mark_last_declarative(&mut self) {
        if self.minor_at_least(37) && self.spare.is_none() {
            self.late.extend(self.faults.list().len().checked_sub(1));
        }
    }

    /// Marks all faults added after `then` as those of declarative validation.
    pub fn mark_declarative(&mut self, then: Count) {
        if self.minor_at_least(37) {
            self.late.extend(then.kept..self.faults.list().len());
        }
    }

    /// `Invalid value: "x": DETAIL`
    pub fn invalid(&mut self, value: Value<'n>, rule: &'static str, detail: &str, fix: &str) -> &mut Fault {
        let sentence = format!("Invalid value: {}: {detail}", self.shown(value));
        self.add(value, rule, sentence, fix)
    }

    /// `Invalid value: "x": DETAIL` for each problem.
    pub fn malformed(&mut self, value: Value<'n>, rule: &'static str, problems: Vec<String>, fix: &str) {
        for problem in problems {
            self.invalid(value, rule, &problem, fix);
        }
    }

    /// `Invalid value: SHOWN: DETAIL`, for values that the API server shows in another form.
    pub fn invalid_as(
        &mut self,
        value: Value<'n>,
        shown: &str,
        rule: &'static str,
        detail: &str,
        fix: &str,
    ) -> &mut Fault {
        self.add(value, rule, format!("Invalid value: {shown}: {detail}"), fix)
    }

    /// `Required value` for each of the fields that is absent or empty.
    pub fn needed(&mut self, value: Value<'n>, rule: &'static str, names: &[&'static str]) {
        for name in names {
            let field = value.get(name);
            if field.is_empty() {
                self.required(field, rule, "", &format!("set {name}"));
            }
        }
    }

    /// `Required value: DETAIL`, or `Required value` if the detail is empty.
    pub fn required(&mut self, value: Value<'n>, rule: &'static str, detail: &str, fix: &str) -> &mut Fault {
        self.add(value, rule, with_detail("Required value", detail), fix)
    }

    /// `Forbidden: DETAIL`
    pub fn forbidden(&mut self, value: Value<'n>, rule: &'static str, detail: &str, fix: &str) -> &mut Fault {
        self.add(value, rule, with_detail("Forbidden", detail), fix)
    }

    /// `Duplicate value: "x"`
    pub fn duplicate(&mut self, value: Value<'n>, rule: &'static str, fix: &str) -> &mut Fault {
        let sentence = format!("Duplicate value: {}", self.shown(value));
        self.add(value, rule, sentence, fix)
    }

    /// `Not found: "x"`
    pub fn not_found(&mut self, value: Value<'n>, rule: &'static str, fix: &str) -> &mut Fault {
        let sentence = format!("Not found: {}", self.shown(value));
        self.add(value, rule, sentence, fix)
    }

    /// `Unsupported value: "x": supported values: "A", "B"`. The fix suggests the most similar one.
    pub fn unsupported(&mut self, value: Value<'n>, rule: &'static str, supported: &[&str]) -> &mut Fault {
        self.unsupported_at(value, value, rule, supported)
    }

    /// Like [`Errors::unsupported`], but reported at the path of `place`.
    pub fn unsupported_at(
        &mut self,
        place: Value<'n>,
        value: Value<'n>,
        rule: &'static str,
        supported: &[&str],
    ) -> &mut Fault {
        let names: Vec<String> = supported.iter().map(|name| format!("{name:?}")).collect();
        let sentence = format!("Unsupported value: {}: supported values: {}", self.shown(value), names.join(", "));
        let fix = match nearest(value.text(), supported.iter().copied()) {
            Some(near) => format!("did you mean {near}?"),
            None => format!("write {}", supported.join(" or ")),
        };
        let fault = self.add(place, rule, sentence, &fix);
        fault.span = value.span();
        fault
    }

    /// Reports a text that is not in `supported`. Absent and empty texts are fine: the API server sets a default.
    pub fn one_of(&mut self, value: Value<'n>, rule: &'static str, supported: &[&str]) {
        let text = value.text();
        if !text.is_empty() && !supported.contains(&text) {
            self.unsupported(value, rule, supported);
        }
    }

    /// Reports a text that is not in `supported`. An absent text is fine: the API server sets a default. An empty one is
    /// not, because the field is a pointer in Go.
    pub fn only(&mut self, value: Value<'n>, rule: &'static str, supported: &[&str]) {
        if value.is_set() && !supported.contains(&value.text()) {
            self.unsupported(value, rule, supported);
        }
    }

    /// `Too long: may not be more than LIMIT bytes`
    pub fn too_long(&mut self, value: Value<'n>, rule: &'static str, limit: usize, fix: &str) -> &mut Fault {
        self.add(value, rule, format!("Too long: may not be more than {limit} bytes"), fix)
    }

    /// `Too many: N: must have at most LIMIT items`
    pub fn too_many(&mut self, value: Value<'n>, rule: &'static str, limit: usize, fix: &str) -> &mut Fault {
        let sentence = format!("Too many: {}: must have at most {limit} items", value.len());
        self.add(value, rule, sentence, fix)
    }

    /// Adds a warning: the API server accepts the object.
    pub fn warn(&mut self, value: Value<'n>, rule: &'static str, sentence: &str, fix: &str) -> &mut Fault {
        self.put(value, rule, true, sentence.to_owned(), fix)
    }

    /// Adds an error with a free sentence.
    pub fn add(&mut self, value: Value<'n>, rule: &'static str, sentence: String, fix: &str) -> &mut Fault {
        self.put(value, rule, false, sentence, fix)
    }

    #[cold]
    fn put(
        &mut self,
        value: Value<'n>,
        rule: &'static str,
        is_warning: bool,
        sentence: String,
        fix: &str,
    ) -> &mut Fault {
        self.spare = None;
        if !self.faults.admits(rule, is_warning) {
            return self.spare.insert(Fault::default());
        }
        let sentence = words::of_minor(sentence, self.minor);
        let mut fault = Fault::error(rule, &self.path_to(value, &[]), value.span(), sentence, fix);
        if !self.shown_paths.is_empty() {
            fault.path = Fault::error(rule, &self.path_to(value, &self.shown_paths), value.span(), "", "").path;
        }
        self.faults.keep(Fault { is_warning, ..fault })
    }

    fn is_of_metadata(&self, value: Value<'n>) -> bool {
        matches!(self.steps(value).first(), Some(Step::Field("metadata")))
    }

    /// Returns the value as the API server shows it, without the content of most lists and maps. The values of a Secret
    /// are hidden, except in `metadata`.
    fn shown(&self, value: Value<'n>) -> String {
        match value.node().map(|node| &node.content) {
            _ if self.secret && !self.is_of_metadata(value) => "(hidden)".to_owned(),
            None | Some(Content::Null) => "\"\"".to_owned(),
            Some(Content::Text(text)) => format!("{:?}", crate::source::excerpt(text).trim_matches('`')),
            Some(Content::Bool(bool)) => bool.to_string(),
            Some(Content::Number(number)) => number.to_string(),
            Some(Content::List(list)) if list.iter().all(|item| item.text().is_some()) => {
                let texts: Vec<String> =
                    list.iter().map(|item| format!("{:?}", item.text().unwrap_or_default())).collect();
                format!("[{}]", texts.join(","))
            }
            Some(Content::List(_)) => "[...]".to_owned(),
            Some(Content::Map(_)) => "{...}".to_owned(),
        }
    }
}

/// Returns the steps after `start`, or `None` if the path does not begin with it.
fn steps_below<'s, 'n>(steps: &'s [Step<'n>], start: &[Step]) -> Option<&'s [Step<'n>]> {
    let (own, below) = steps.split_at_checked(start.len())?;
    let is_same = |(one, other): (&Step, &Step)| match (one, other) {
        (Step::Item(one), Step::Item(other)) => one == other,
        (Step::Field(one) | Step::Key(one), Step::Field(other) | Step::Key(other)) => one == other,
        _ => false,
    };
    own.iter().zip(start).all(is_same).then_some(below)
}

fn with_detail(kind: &str, detail: &str) -> String {
    if detail.is_empty() { kind.to_owned() } else { format!("{kind}: {detail}") }
}
