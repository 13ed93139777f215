use similar::algorithms::{Capture, Compact, Replace, myers};
use similar::{DiffOp, DiffTag};

/// Returns the lines that differ between two texts, in order: removed lines begin with `- `, added lines with `+ `.
pub fn changed(old: &str, new: &str) -> Vec<String> {
    let (old, new): (Vec<&str>, Vec<&str>) = (old.lines().collect(), new.lines().collect());
    if old == new {
        return vec!["~ the line break at its end".to_owned()];
    }
    let mut all = Vec::new();
    for (tag, removed, added) in operations(&old, &new).iter().map(DiffOp::as_tag_tuple) {
        if tag != DiffTag::Equal {
            all.extend(old[removed].iter().map(|line| format!("- {line}")));
            all.extend(new[added].iter().map(|line| format!("+ {line}")));
        }
    }
    all
}

/// Like `similar::capture_diff_slices`, which would compile five more algorithms.
fn operations(old: &[&str], new: &[&str]) -> Vec<DiffOp> {
    let mut recorder = Compact::new(Replace::new(Capture::new()), old, new);
    let Ok(()) = myers::diff(&mut recorder, old, 0..old.len(), new, 0..new.len());
    recorder.into_inner().into_inner().into_ops()
}
