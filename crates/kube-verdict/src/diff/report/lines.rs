use similar::{Algorithm, DiffTag, capture_diff_slices};

/// Returns the lines that differ between two texts, in order: removed lines begin with `- `, added lines with `+ `.
pub fn changed(old: &str, new: &str) -> Vec<String> {
    let (old, new): (Vec<&str>, Vec<&str>) = (old.lines().collect(), new.lines().collect());
    if old == new {
        return vec!["~ the line break at its end".to_owned()];
    }
    let mut all = Vec::new();
    for (tag, removed, added) in capture_diff_slices(Algorithm::Myers, &old, &new).iter().map(|op| op.as_tag_tuple()) {
        if tag != DiffTag::Equal {
            all.extend(old[removed].iter().map(|line| format!("- {line}")));
            all.extend(new[added].iter().map(|line| format!("+ {line}")));
        }
    }
    all
}
