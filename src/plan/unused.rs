//! Keeps the secrets that no manifest needs out of stored values.

use std::collections::VecDeque;

use super::{Request, Side, render};
use crate::check::Checked;
use crate::manifest::is_carried_values;
use crate::passwords::{self, Secret};
use crate::values::{Node, Tree};

/// The sections that no plan switches on. A stage may need what the others set, although the values alone render nothing from it.
const SECTIONS: [&str; 8] =
    ["extra", "connect", "controlCenter", "gitops", "ksql", "monitoring", "restProxy", "schemaRegistry"];

/// Each try renders the platform. The secrets that are still undecided after that many stay.
const MOST_TRIES: usize = 32;

impl Side {
    /// Returns these values without the secrets on which no manifest depends. It renders nothing if there is none to try.
    pub fn without_unused_secrets(&self, request: &Request) -> Side {
        let mut side = self.clone();
        let secrets = passwords::places(&self.tree);
        // Only stages render these templates.
        let stages_read_extra = request
            .templates
            .of_user()
            .iter()
            .any(|(path, text)| path.starts_with("operations/") && text.contains("extra"));
        let may_go = |group: &&[Secret]| {
            let section = group.first().and_then(|secret| secret.path.first()).map_or("", String::as_str);
            SECTIONS.contains(&section) && !(section == "extra" && stages_read_extra)
        };
        let mut groups: VecDeque<&[Secret]> =
            secrets.chunk_by(|one, next| one.path.first() == next.path.first()).filter(may_go).collect();
        let Some(Ok(wanted)) = (!groups.is_empty()).then(|| render(self, request)) else { return side };
        for _ in 0..MOST_TRIES {
            let Some(group) = groups.pop_front() else { break };
            let mut tried = side.clone();
            group.iter().for_each(|secret| remove(&mut tried.tree, &secret.path));
            if render(&tried, request).is_ok_and(|checked| is_same(&checked, &wanted)) {
                side = tried;
            } else if group.len() > 1 {
                groups.extend(group.chunks(group.len().div_ceil(2)));
            }
        }
        side
    }
}

fn is_same(left: &Checked, right: &Checked) -> bool {
    let [left, right] = [left, right]
        .map(|checked| checked.objects().iter().map(|object| &object.value).filter(|value| !is_carried_values(value)));
    left.eq(right)
}

/// An item of a list becomes an empty text, so that the others keep their paths.
fn remove(tree: &mut Tree, path: &[String]) {
    match (&mut tree.node, path) {
        (Node::Map(map), [key]) => drop(map.shift_remove(key)),
        (Node::Map(map), [key, rest @ ..]) => {
            map.get_mut(key).into_iter().for_each(|entry| remove(&mut entry.value, rest))
        }
        (Node::List(items), [index, rest @ ..]) => {
            index
                .parse()
                .ok()
                .and_then(|index: usize| items.get_mut(index))
                .into_iter()
                .for_each(|item| remove(item, rest));
        }
        (node, _) => *node = Node::Scalar { text: String::new(), quoted: true },
    }
}
