//! Finds the example for what somebody has written.
//!
//! The value below a wrong key is taken apart into leaves, each with its path. For each leaf, the words that match its path are
//! tried from the outermost and longest on, until one gives an example that cpgen can read. That example has the user's own value
//! where the key takes it. The examples of all leaves are merged.

use std::cmp::Reverse;

use kafka_verdict::property;
use kube_verdict::source::Place;
use serde_json::json;

use super::Example;
use super::vocabulary::{self, ANY_SECTION, Recipe, Word, is_wrapper, path_in, section_named};
use crate::model::component::COMPONENTS;
use crate::model::resolved::of_kafka;
use crate::model::{Values, defaults};
use crate::values::{Entry, Map, Node, Tree, from_value, letters};

/// The section of a key that is written without one.
const USUAL_SECTION: &str = "kafka";

/// The limits of one answer: the leaves that are looked at, and the examples of a section.
const MOST_LEAVES: usize = 12;
const MOST_EXAMPLES: usize = 12;

/// A key on the way to a leaf.
#[derive(Clone, Copy)]
struct Step<'t> {
    name: &'t str,
    value: &'t Tree,
}

/// What is asked: one leaf below a wrong key.
struct Question<'t> {
    /// The complete values.
    tree: &'t Tree,
    /// The component, pool or cluster that the path names, in cpgen's spelling. Empty if it names none.
    section: Vec<&'t str>,
    /// The rest of the path.
    steps: Vec<Step<'t>>,
    /// The number of those steps that cpgen knows.
    known_steps: usize,
}

/// A word that matches the steps of a question from `start` on.
struct Match {
    word: &'static Word,
    start: usize,
}

impl Match {
    fn end(&self) -> usize {
        self.start + self.word.steps.len()
    }

    /// Sorts the outermost word first, and of those the longest. A wrapper counts only if nothing in it does.
    fn rank(&self) -> (bool, usize, Reverse<usize>) {
        let Word { steps, value, .. } = self.word;
        (steps.iter().all(|step| is_wrapper(step)), self.start, Reverse(steps.len() + usize::from(value.is_some())))
    }
}

/// The example for one leaf.
struct Answer {
    example: Example,
    /// The steps that its word has matched, and its value if that has counted.
    matched: Vec<String>,
    /// True if the example repeats what the user has written.
    has_own_value: bool,
}

/// Returns what to write in the place of the unknown key at `path`.
pub(super) fn answer_unknown_key(tree: &Tree, path: &[&str]) -> Option<Example> {
    let (key, parent) = path.split_last()?;
    let is_misspelt = |(name, entry): (&String, &Entry)| entry.key.is_default() && letters(name) == letters(key);
    // The reader names the right spelling.
    if tree.get(parent)?.entries().any(is_misspelt) && section_named(key).is_none() {
        return None;
    }
    merged(answers(tree, path)?)
}

/// Returns what to write in the place of the value at `path`, if other charts have that shape there.
pub(super) fn answer_wrong_type(tree: &Tree, path: &[&str]) -> Option<Example> {
    let is_collection = |value: &Tree| matches!(value.node, Node::Map(_) | Node::List(_));
    let has_other_shape = tree.get(path).is_some_and(is_collection) && defaults().get(path).is_some_and(is_collection);

    // For `replicas: three`, the reader's help is better than an example of `replicas`.
    let is_telling = |answer: &Answer| has_other_shape || answer.has_own_value || answer.matched.len() > 1;
    merged(answers(tree, path)?.into_iter().filter(is_telling).collect())
}

/// Returns the example for a dotted path that is no key. `known_steps` is the number of its steps that are keys.
pub fn answer_word(word: &str, known_steps: usize) -> Option<Example> {
    let path = Vec::from_iter(word.split('.'));
    let null = Tree { node: Node::Null, place: Place::of_default() };
    let steps = path.iter().map(|name| Step { name, value: &null }).collect();
    Some(Question::new(defaults(), steps, known_steps).answer()?.example)
}

/// Returns the examples of the key at `path`, and of the keys below it.
pub fn examples_of(path: &[String]) -> Vec<Example> {
    let Some(section) = path.first() else { return Vec::new() };
    let mut examples = Vec::new();
    for recipe in vocabulary::recipes().iter().filter(|recipe| !recipe.key.is_empty()) {
        let Some(key) = path_in(&recipe.key, &[section], defaults()) else { continue };
        // A whole component would have dozens, so it shows those that are about it alone.
        let is_general = path.len() == 1 && recipe.key[0] == ANY_SECTION && recipe.key[1] != "replicas";
        if key.iter().zip(path).all(|(step, wanted)| step == wanted) && !is_general {
            examples.push(recipe.example(&key));
        }
    }
    examples.into_iter().filter(Example::is_readable).take(MOST_EXAMPLES).collect()
}

/// Returns the answers for the leaves below the wrong key at `path`.
fn answers(tree: &Tree, path: &[&str]) -> Option<Vec<Answer>> {
    let mut steps = Vec::new();
    for (depth, name) in path.iter().enumerate() {
        steps.push(Step { name, value: tree.get(&path[..=depth])? });
    }
    let mut leaves = Vec::new();
    add_leaves(tree.get(path)?, &mut steps, &mut leaves);

    let questions = leaves.into_iter().map(|leaf| Question::new(tree, leaf, path.len() - 1));
    Some(questions.filter_map(|question| question.answer()).collect())
}

fn merged(answers: Vec<Answer>) -> Option<Example> {
    // `externalAccess` suggests a load balancer, unless `externalAccess.service.type` says otherwise.
    let is_refined = |answer: &Answer| {
        let refines =
            |other: &Answer| other.matched.len() > answer.matched.len() && other.matched.starts_with(&answer.matched);
        answers.iter().any(refines)
    };
    let (useful, removals): (Vec<&Answer>, _) =
        answers.iter().filter(|answer| !is_refined(answer)).partition(|answer| answer.example.has_values());
    let chosen = if useful.is_empty() { removals } else { useful };
    chosen.into_iter().map(|answer| answer.example.clone()).reduce(Example::and)
}

/// Adds the paths to the leaves of `value`, which `steps` leads to. The items of a list have no step of their own.
fn add_leaves<'t>(value: &'t Tree, steps: &mut Vec<Step<'t>>, leaves: &mut Vec<Vec<Step<'t>>>) {
    match &value.node {
        _ if leaves.len() >= MOST_LEAVES => {}
        Node::Map(map) if !map.is_empty() => {
            for (name, entry) in map {
                steps.push(Step { name, value: &entry.value });
                add_leaves(&entry.value, steps, leaves);
                steps.pop();
            }
        }
        Node::List(items) if !items.is_empty() => items.iter().for_each(|item| add_leaves(item, steps, leaves)),
        _ => leaves.push(steps.clone()),
    }
}

impl<'t> Question<'t> {
    /// Splits a path from the top of the file into its section and the rest.
    fn new(tree: &'t Tree, steps: Vec<Step<'t>>, known_steps: usize) -> Question<'t> {
        let names = Vec::from_iter(steps.iter().map(|step| step.name));
        let (mut section, mut used) = match names[..] {
            [component, group @ ("pools" | "clusters"), member, _, ..] if known_steps >= 3 => {
                (vec![component, group, member], 3)
            }
            ["defaults", _, ..] => (vec!["defaults"], 1),
            _ => (Vec::new(), 0),
        };

        // Sections nest in other charts: `spec.kafka`, or `kafka.zookeeper` in a parent chart.
        for (depth, name) in names.iter().enumerate().take(names.len() - 1).skip(used) {
            match section_named(name).filter(|_| depth == 0 || depth >= known_steps) {
                Some(component) => (section, used) = (vec![component], depth + 1),
                None if section.is_empty() && is_wrapper(name) => {}
                None => break,
            }
        }
        Question { tree, section, steps: steps[used..].to_vec(), known_steps: known_steps.saturating_sub(used) }
    }

    fn answer(&self) -> Option<Answer> {
        let mut matches = self.matches();
        matches.sort_by_cached_key(Match::rank);

        for equals in matches.chunk_by(|one, other| one.rank() == other.rank()) {
            let with_own_value = equals.iter().find_map(|found| Some((found, self.with_own_value(found)?)));
            let has_own_value = with_own_value.is_some();
            let with_example = || equals.iter().find_map(|found| Some((found, self.with_example(found)?)));
            if let Some((found, example)) = with_own_value.or_else(with_example) {
                let names = self.steps[..found.end()].iter().map(|step| letters(step.name));
                let matched = names.chain(found.word.value.clone()).collect();
                return Some(Answer { example, matched, has_own_value });
            }
        }
        self.as_property()
    }

    /// Returns the words that reach the wrong key. They begin at the section, at that key, or behind wrappers in it.
    fn matches(&self) -> Vec<Match> {
        let names = Vec::from_iter(self.steps.iter().map(|step| letters(step.name)));
        let wrappers = self.steps.iter().skip(self.known_steps).take_while(|step| is_wrapper(step.name)).count();

        let mut matches = Vec::new();
        for start in std::iter::once(0).chain(self.known_steps.max(1)..=self.known_steps + wrappers) {
            for word in vocabulary::words() {
                let end = start + word.steps.len();
                let Some(written) = names.get(start..end).filter(|_| end > self.known_steps) else { continue };
                let has_steps = word.steps.iter().zip(written).all(|(step, name)| step == "*" || step == name);
                let has_value =
                    |wanted: &String| self.steps[end - 1].value.text_at(&[]).map(letters).as_ref() == Some(wanted);
                if has_steps && word.value.as_ref().is_none_or(has_value) && self.is_in_section_of(word) {
                    matches.push(Match { word, start });
                }
            }
        }
        matches
    }

    /// False for a word about another component than the one that the question names.
    fn is_in_section_of(&self, word: &Word) -> bool {
        let own = self.section.first().copied().filter(|section| *section != "defaults");
        if let Some(only) = word.recipe.and_then(|recipe| recipe.only_section.as_deref()) {
            return own == Some(only);
        }
        let component = word.key.first().and_then(|first| section_named(first));
        own.is_none() || component.is_none() || own == component
    }

    /// True if a word begins below keys that cpgen knows, as `storageClass` does in a disk.
    fn is_nested(&self, found: &Match) -> bool {
        self.known_steps > 0 && found.start >= self.known_steps
    }

    /// Returns the places where the key of a word may be.
    fn paths(&self, word: &Word) -> Vec<Vec<String>> {
        self.sections().iter().filter_map(|section| path_in(&word.key, section, self.tree)).collect()
    }

    /// Returns the written value under the key of a word, if cpgen can read it there.
    fn with_own_value(&self, found: &Match) -> Option<Example> {
        let (word, written) = (found.word, self.steps[found.end() - 1].value);
        if !word.has_same_value {
            return None;
        }
        if self.is_nested(found) {
            let known_names = self.steps[..self.known_steps].iter().map(|step| step.name);
            let beside = self.section.iter().copied().chain(known_names).chain([word.key.last()?.as_str()]);
            return copied(None, &Vec::from_iter(beside.map(str::to_owned)), written);
        }
        self.paths(word).iter().find_map(|path| copied(word.recipe, path, written))
    }

    /// Returns the first example for a word that cpgen can read.
    fn with_example(&self, found: &Match) -> Option<Example> {
        let (word, written) = (found.word, self.steps[found.end() - 1].value);
        if self.is_nested(found) {
            return None;
        }

        let examples = self.paths(word).into_iter().filter_map(|path| match word.recipe {
            Some(recipe) => Some(recipe.example(&path)),
            None if written.node == Node::Null => default_at(&path),
            None => None,
        });
        let example = examples.into_iter().find(Example::is_readable)?;
        if word.value.is_none() && example.has_values() && is_off(written) {
            return Some(Example::removal("what it turns off is not rendered unless you ask for it"));
        }
        Some(example)
    }

    /// Returns the sections that a key may belong to, the most likely one first.
    fn sections(&self) -> Vec<Vec<&'t str>> {
        let usual_sections = [USUAL_SECTION, "connect"].map(|section| vec![section]);
        match self.section[..] {
            [] if self.steps[0].name == "global" => [&[vec!["defaults"]], &usual_sections[..]].concat(),
            [] => usual_sections.into(),
            ["defaults"] => vec![self.section.clone(), vec![USUAL_SECTION]],
            [component, _, _] => vec![self.section.clone(), vec![component]],
            _ => vec![self.section.clone()],
        }
    }

    /// Answers a property of the server in the place of a key: `log.retention.hours`, or `logRetentionHours`.
    fn as_property(&self) -> Option<Answer> {
        let steps = Vec::from_iter(self.steps.iter().skip_while(|step| is_wrapper(step.name)));
        let (written, wanted) = (steps.last()?.value, String::from_iter(steps.iter().map(|step| letters(step.name))));

        let section = self.sections().into_iter().find(|section| section[0] != "defaults")?;
        let server = COMPONENTS.iter().find(|component| component.key == section[0])?.server?;
        let version = of_kafka(&Values::default().platform.version);
        let property = property::all(server, version).find(|one| letters(one.name) == wanted)?;

        written.text_at(&[])?;
        let example = Example::new(&[&section[..], &["config", property.name]].concat(), written.clone());
        if example.may_be_shown() {
            return Some(Answer { example, matched: vec![wanted], has_own_value: true });
        }

        let reference = from_value(json!({ "secret": "my-secret", "key": "password" }));
        let example = Example::new(&[&section[..], &["configFromSecrets", property.name]].concat(), reference);
        Some(Answer { example, matched: vec![wanted], has_own_value: false })
    }
}

/// Returns the written value at `path`, as it is or in cpgen's shape for a list of named items.
fn copied(recipe: Option<&Recipe>, path: &[String], written: &Tree) -> Option<Example> {
    let shapes = [Some(written.clone()), map_by_name(written), list_of_names(written)];
    for value in shapes.into_iter().flatten().filter(|value| !is_empty(value)) {
        let mut example = Example::new(path, value);
        if let Some(recipe) = recipe {
            example = recipe.completed(example);
        }
        if example.may_be_shown() && example.is_readable() {
            return Some(example);
        }
    }
    None
}

/// Turns `[{ name: a, value: b }]` into `{ a: { value: b } }`.
fn map_by_name(list: &Tree) -> Option<Tree> {
    let Node::List(items) = &list.node else { return None };
    let mut map = Map::default();
    for item in items {
        let fields = item.entries().filter(|(key, _)| *key != "name").map(|(key, entry)| (key.clone(), entry.clone()));
        let value = Tree { node: Node::Map(fields.collect()), place: item.place.clone() };
        map.insert(item.text_at(&["name"])?.to_owned(), Entry { key: item.place.clone(), value });
    }
    Some(Tree { node: Node::Map(map), place: list.place.clone() })
}

/// Turns `[{ name: a }]` into `[a]`.
fn list_of_names(list: &Tree) -> Option<Tree> {
    let Node::List(items) = &list.node else { return None };
    let names: Option<Vec<Tree>> = items.iter().map(|item| item.get(&["name"]).cloned()).collect();
    Some(Tree { node: Node::List(names?), place: list.place.clone() })
}

fn is_empty(value: &Tree) -> bool {
    match &value.node {
        Node::Null => true,
        Node::Scalar { .. } => false,
        Node::List(items) => items.is_empty(),
        Node::Map(map) => map.is_empty(),
    }
}

/// True for `false`, and for a section with `enabled: false` or `create: false`.
fn is_off(value: &Tree) -> bool {
    [&[][..], &["enabled"], &["create"]].iter().any(|path| value.text_at(path) == Some("false"))
}

/// Returns the built-in value of a key as its example, if that is a scalar.
fn default_at(path: &[String]) -> Option<Example> {
    let value = defaults().get(&Vec::from_iter(path.iter().map(String::as_str)))?;
    value.text_at(&[]).map(|_| Example::new(path, value.clone()))
}
