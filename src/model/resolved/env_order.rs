//! Kubernetes replaces `$(NAME)` only by a variable that stands above it.

use std::collections::HashMap;
use std::mem::{replace, take};

use serde_json::Value;

/// Moves each variable above the first one that uses it. A list that is in such an order stays as it is.
pub fn in_order_of_use(mut variables: Vec<Value>) -> Vec<Value> {
    let names = variables.iter().map(|variable| variable["name"].as_str().unwrap_or_default());
    let positions: HashMap<&str, usize> = names.zip(0..).collect();
    let used_by = |variable: &Value| -> Vec<usize> {
        // Two dollar signs are one, and mean no variable.
        let text = variable["value"].as_str().unwrap_or_default().replace("$$", "");
        text.split("$(").skip(1).filter_map(|rest| positions.get(rest.split_once(')')?.0).copied()).collect()
    };
    let mut needs: Vec<Vec<usize>> = variables.iter().map(used_by).collect();
    let mut is_visited = vec![false; variables.len()];
    let mut ordered = Vec::new();
    for first in 0..variables.len() {
        if replace(&mut is_visited[first], true) {
            continue;
        }
        let mut waiting = vec![first];
        while let Some(current) = waiting.pop() {
            match needs[current].pop() {
                Some(needed) if !replace(&mut is_visited[needed], true) => waiting.extend([current, needed]),
                Some(_) => waiting.push(current),
                None => ordered.push(take(&mut variables[current])),
            }
        }
    }
    ordered
}
