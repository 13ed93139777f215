//! Names that nearly are known ones.

/// Returns the name that differs by one or two letters. Names that differ by a number belong to different things.
pub fn slip<'n>(name: &str, known: impl Iterator<Item = &'n str>) -> Option<&'n str> {
    let bare = |text: &str| text.replace(|c: char| c.is_ascii_digit(), "");
    let most = if name.len() < 8 { 1 } else { 2 };
    let is_close = |other: &&str| name.len().abs_diff(other.len()) <= most && bare(name) != bare(other);
    let distances = known.filter(is_close).map(|other| (strsim::osa_distance(name, other), other));
    distances.filter(|(distance, _)| *distance <= most).min().map(|(_, other)| other)
}

/// True if the author of one label value may have meant the other.
pub fn is_alike(value: &str, other: &str) -> bool {
    value.contains(other) || other.contains(value) || slip(value, [other].into_iter()).is_some()
}
