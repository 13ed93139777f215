//! A parameter such as `{ name: listeners[0].port, value: "9092" }`, which Helm gets with `--set`.

use super::{merged, text};
use crate::values::{Entry, Map, Node, Tree};

/// The charts' own paths have at most five steps, and their lists are short.
const DEEPEST_PATH: usize = 16;
const LARGEST_INDEX: usize = 1000;

enum Step {
    Key(String),
    Index(usize),
}

pub fn new(name: &str, value: Tree) -> Tree {
    let name = Tree::scalar(name, true, value.place.clone());
    merged(below("name", name), below("value", value))
}

pub fn below(key: &str, value: Tree) -> Tree {
    let place = value.place.clone();
    Tree { node: Node::Map(Map::from([(key.to_owned(), Entry { key: place.clone(), value })])), place }
}

/// Returns the layer that sets the parameter in `values`, or why there is none.
pub fn layer(parameter: &Tree, is_text: bool, values: &Tree) -> Result<Tree, &'static str> {
    let value = parameter.get(&["value"]).or(parameter.get(&["values"]));
    let value = value.ok_or("it has no `value` here; write the key and its value into a values file")?;
    let steps =
        text(parameter, &["name"]).and_then(|name| steps(&name)).ok_or("this is no path of `--set`, or too long")?;
    Ok(assigned(&steps, Some(values), Tree { place: parameter.place.clone(), ..typed(value, is_text) }))
}

/// `--set` reads booleans, whole numbers, null and `{a,b}`, whatever quotes the document has around them.
fn typed(value: &Tree, is_text: bool) -> Tree {
    let Node::Scalar { text, .. } = &value.node else { return value.clone() };
    let scalar = |text: &str| {
        let word = text.to_ascii_lowercase();
        let is_number = text.parse::<i64>().is_ok() && (text == "0" || !text.starts_with('0'));
        let node = match word.as_str() {
            "null" if !is_text => Node::Null,
            "true" | "false" if !is_text => Node::Scalar { text: word, quoted: false },
            _ => Node::Scalar { text: text.replace("\\,", ","), quoted: is_text || !is_number },
        };
        Tree { node, place: value.place.clone() }
    };
    match text.strip_prefix('{').and_then(|rest| rest.strip_suffix('}')) {
        Some(items) => Tree { node: Node::List(items.split(',').map(scalar).collect()), place: value.place.clone() },
        None => scalar(text),
    }
}

/// A layer replaces a list as a whole, so it repeats the other items of `current`.
fn assigned(steps: &[Step], current: Option<&Tree>, value: Tree) -> Tree {
    match steps {
        [] => value,
        [Step::Key(key), rest @ ..] => below(key, assigned(rest, current.and_then(|map| map.get(&[key])), value)),
        [Step::Index(index), rest @ ..] => {
            let place = value.place.clone();
            let mut items = current.map(|list| super::list(list, &[]).to_vec()).unwrap_or_default();
            items.resize(items.len().max(index + 1), Tree { node: Node::Null, place: place.clone() });
            items[*index] = merged(items[*index].clone(), assigned(rest, Some(&items[*index]), value));
            Tree { node: Node::List(items), place }
        }
    }
}

/// After a backslash, a dot or a bracket is part of a key.
fn steps(path: &str) -> Option<Vec<Step>> {
    let (mut steps, mut characters) = (vec![Step::Key(String::new())], path.chars());
    while let Some(character) = characters.next() {
        match (character, steps.last_mut()?) {
            ('.', _) => steps.push(Step::Key(String::new())),
            ('[', _) => {
                let digits = String::from_iter(characters.by_ref().take_while(|next| *next != ']'));
                steps.push(Step::Index(digits.parse().ok().filter(|index| *index <= LARGEST_INDEX)?));
            }
            ('\\', Step::Key(key)) => key.extend(characters.next()),
            (_, Step::Key(key)) => key.push(character),
            (_, Step::Index(_)) => return None,
        }
    }
    (steps.len() <= DEEPEST_PATH).then_some(steps)
}
