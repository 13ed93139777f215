/// Returns the name in `known` that the author of `word` probably meant. `None` if no name is similar.
///
/// Names with the same letters always match, whatever their case and separators (`schema-registry` for
/// `schemaRegistry`). Otherwise a third of the letters may differ, or half of them if one name begins with the other.
pub fn nearest<'a>(word: &str, known: impl IntoIterator<Item = &'a str>) -> Option<&'a str> {
    // Nobody mistypes such a long name, and computing the distance takes quadratic time.
    if word.len() > 100 {
        return None;
    }
    let bare = letters(word);
    known
        .into_iter()
        .filter_map(|candidate| distance(&bare, &letters(candidate)).map(|d| (d, candidate)))
        .min_by_key(|(distance, _)| *distance)
        .map(|(_, candidate)| candidate)
}

/// Returns how many letters differ, or `None` if there are too many for a typing mistake.
fn distance(word: &str, candidate: &str) -> Option<usize> {
    let (own, other) = (word.chars().count(), candidate.chars().count());
    let longest = own.max(other);
    let plural =
        word.len() >= 3 && (candidate.starts_with(word) || word.starts_with(candidate) && candidate.len() >= 3);
    let is_near = |distance: &usize| distance * if plural { 2 } else { 3 } <= longest;
    // Each letter that the other word lacks is an edit. Most candidates end here, without the costly distance.
    let lacking = word.chars().filter(|letter| !candidate.contains(*letter)).count();
    is_near(&lacking.max(own.abs_diff(other))).then(|| edits(word, candidate)).filter(is_near)
}

/// Returns the edit distance. It takes quadratic time, and what both words begin or end with does not change it.
fn edits(word: &str, other: &str) -> usize {
    fn common(pairs: impl Iterator<Item = (char, char)>) -> usize {
        pairs.take_while(|(one, other)| one == other).map(|(letter, _)| letter.len_utf8()).sum()
    }
    let start = common(word.chars().zip(other.chars()));
    let (word, other) = (&word[start..], &other[start..]);
    let end = common(word.chars().rev().zip(other.chars().rev()));
    strsim::damerau_levenshtein(&word[..word.len() - end], &other[..other.len() - end])
}

fn letters(word: &str) -> String {
    word.chars().filter(|c| c.is_alphanumeric()).flat_map(char::to_lowercase).collect()
}
