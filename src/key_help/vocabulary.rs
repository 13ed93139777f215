//! The words that lead to a key: those of `recipes.yaml`, those in the tables of the importers, and cpgen's own.

use std::sync::LazyLock;

use kube_verdict::source::{Place, Source};

use super::Example;
use crate::import::{self, Target};
use crate::model::component::COMPONENTS;
use crate::model::defaults;
use crate::values::{Node, Tree, letters, parse};

/// The first step of a key that several components have.
pub(super) const ANY_SECTION: &str = "SECTION";
/// The step that stands for the first disk of a section.
const FIRST_DISK: &str = "DISK";

/// An entry of `recipes.yaml`, whose first lines describe the fields.
pub(super) struct Recipe {
    /// Empty if cpgen has no such key.
    pub key: Vec<String>,
    value: Option<Tree>,
    with: Option<Tree>,
    note: Option<String>,
    pub only_section: Option<String>,
}

/// A path as somebody may write it.
pub(super) struct Word {
    /// The [`letters`] of each step. `*` matches any step.
    pub steps: Vec<String>,
    /// If set, the word counts only with a value of these letters.
    pub value: Option<String>,
    /// The key in cpgen's values.
    pub key: Vec<String>,
    /// True if the key takes the same value as the word.
    pub has_same_value: bool,
    pub recipe: Option<&'static Recipe>,
}

static FILE: LazyLock<Tree> = LazyLock::new(|| {
    let source = Source::new("recipes.yaml", include_str!("recipes.yaml"));
    parse(&source).unwrap_or_else(|_| Tree::empty_map(Place::of_default()))
});

static RECIPES: LazyLock<Vec<Recipe>> = LazyLock::new(|| items("recipes").iter().map(Recipe::read).collect());

/// Returns the items of a list at the top of the file.
fn items(key: &str) -> &'static [Tree] {
    match FILE.get(&[key]).map(|list| &list.node) {
        Some(Node::List(items)) => items,
        _ => &[],
    }
}

/// Returns the words that a field of the file lists.
fn listed<'t>(tree: &'t Tree, path: &[&str]) -> impl Iterator<Item = &'t str> + use<'t> {
    tree.text_at(path).unwrap_or_default().split_whitespace()
}

impl Recipe {
    fn read(entry: &Tree) -> Recipe {
        Recipe {
            key: entry.text_at(&["key"]).map_or(Vec::new(), |key| key.split('.').map(str::to_owned).collect()),
            value: entry.get(&["value"]).cloned(),
            with: entry.get(&["with"]).cloned(),
            note: entry.text_at(&["note"]).map(str::to_owned),
            only_section: entry.text_at(&["only"]).map(str::to_owned),
        }
    }

    /// Returns its example at `path`.
    pub fn example(&self, path: &[String]) -> Example {
        if self.key.is_empty() {
            return Example::removal(self.note.as_deref().unwrap_or_default());
        }

        let built_in = || defaults().get(&Vec::from_iter(path.iter().map(String::as_str)));
        let value = self.value.as_ref().or_else(built_in).cloned();
        let value = value.unwrap_or_else(|| Tree::empty_map(Place::of_default()));
        self.completed(Example::new(path, value)).with_note(self.note.as_deref())
    }

    /// Adds what else an example of its key needs.
    pub fn completed(&self, example: Example) -> Example {
        match &self.with {
            Some(with) => example.and(Example::new(&[""; 0], with.clone())),
            None => example,
        }
    }
}

impl Word {
    /// `text` is a dotted path, which may end in `=VALUE`.
    fn new(text: &str, key: Vec<String>, has_same_value: bool, recipe: Option<&'static Recipe>) -> Word {
        let (path, value) = text.split_once('=').map_or((text, None), |(path, value)| (path, Some(letters(value))));
        let steps = path.split('.').map(|step| if step == "*" { step.to_owned() } else { letters(step) }).collect();
        Word { steps, value, key, has_same_value, recipe }
    }

    /// Returns a word that has the value of `key`. It has an example if a recipe has that key.
    fn of_same_value(text: &str, key: Vec<String>) -> Word {
        let recipe = RECIPES.iter().find(|recipe| recipe.key == key);
        Word::new(text, key, true, recipe)
    }
}

pub(super) fn recipes() -> &'static [Recipe] {
    &RECIPES
}

/// Returns all words. Of two that fit equally well, the earlier one wins.
pub(super) fn words() -> &'static [Word] {
    static WORDS: LazyLock<Vec<Word>> = LazyLock::new(|| {
        let mut words = words_of_recipes();
        words.extend(words_of_importers());
        words.extend(own_words());
        words
    });
    &WORDS
}

fn words_of_recipes() -> Vec<Word> {
    let mut words = Vec::new();
    for (entry, recipe) in items("recipes").iter().zip(recipes()) {
        for (field, has_same_value) in [("same", true), ("words", false)] {
            let of_field = listed(entry, &[field]);
            words.extend(of_field.map(|text| Word::new(text, recipe.key.clone(), has_same_value, Some(recipe))));
        }
    }
    words
}

fn words_of_importers() -> impl Iterator<Item = Word> {
    import::known_keys().into_iter().map(|(text, target)| {
        let steps = match target {
            Target::Key(path) => Vec::from_iter(path.split('.')),
            Target::Property(name) => vec!["config", name],
        };
        Word::of_same_value(text, [ANY_SECTION].into_iter().chain(steps).map(str::to_owned).collect())
    })
}

/// Returns the names of the keys in the first two levels of each section, for those who write them on the wrong level.
fn own_words() -> Vec<Word> {
    let mut words = Vec::new();
    for (section, settings) in defaults().entries() {
        let is_component = COMPONENTS.iter().any(|component| component.key == section);
        let first_step = if is_component && section != "monitoring" { ANY_SECTION } else { section };

        for (name, setting) in settings.value.entries().filter(|_| section != "defaults") {
            if first_step == ANY_SECTION || !is_ambiguous(name) {
                words.push(Word::of_same_value(name, vec![first_step.to_owned(), name.clone()]));
            }
            for (inner_name, _) in setting.value.entries().filter(|(name, _)| !is_ambiguous(name)) {
                let key = vec![first_step.to_owned(), name.clone(), inner_name.clone()];
                words.push(Word::of_same_value(inner_name, key));
            }
        }
    }
    words
}

fn is_ambiguous(name: &str) -> bool {
    listed(&FILE, &["ambiguous"]).any(|word| word == name)
}

/// Returns the section of cpgen that other charts call by this name.
pub(super) fn section_named(name: &str) -> Option<&'static str> {
    let wanted = letters(name);
    let has_name = |key: &str| {
        let of_chart = import::CHARTS.iter().filter(|chart| chart.section == key).map(|chart| chart.name);
        listed(&FILE, &["sections", key]).chain(of_chart).chain([key]).any(|own| letters(own) == wanted)
    };
    let sections = FILE.get(&["sections"])?.entries().map(|(key, _)| key.as_str());
    sections.into_iter().find(|key| has_name(key))
}

/// True for a key of other charts that only groups settings.
pub(super) fn is_wrapper(name: &str) -> bool {
    listed(&FILE, &["wrappers"]).any(|wrapper| letters(wrapper) == letters(name))
}

/// Returns a key with its placeholders filled in. `section` is the path of a component, pool or cluster in `tree`.
pub(super) fn path_in(key: &[String], section: &[&str], tree: &Tree) -> Option<Vec<String>> {
    let Some((_, rest)) = key.split_first().filter(|(first, _)| *first == ANY_SECTION) else {
        return Some(key.to_vec());
    };

    let mut path = Vec::from_iter(section.iter().map(|step| (*step).to_owned()));
    for step in rest {
        if step == FIRST_DISK {
            let disks = tree.get(&[section, &["storage"]].concat())?.entries();
            let (name, _) = disks.into_iter().find(|(_, disk)| matches!(disk.value.node, Node::Map(_)))?;
            path.push(name.clone());
        } else {
            path.push(step.clone());
        }
    }
    Some(path)
}

/// Returns the example of each recipe, for each section that has its key.
pub fn all_examples() -> Vec<Example> {
    let mut examples = Vec::new();
    for recipe in recipes() {
        let sections = match recipe.key.first().map(String::as_str) {
            Some(ANY_SECTION) => Vec::from_iter(COMPONENTS.iter().map(|component| component.key)),
            _ => vec![""],
        };
        let paths = sections.into_iter().filter_map(|section| path_in(&recipe.key, &[section], defaults()));
        let (readable, others): (Vec<_>, _) = paths.map(|path| recipe.example(&path)).partition(Example::is_readable);

        // A recipe that no section takes stays, so that its test fails.
        examples.extend(if readable.is_empty() { others } else { readable });
    }
    examples
}
