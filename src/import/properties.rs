//! Converts the names of an image's environment variables back to properties.

/// Returns the property that Confluent's images derive from a variable's name without its prefix: `_` is a dot, `__` an
/// underscore, `___` a dash, and capital letters are lost (`env_to_props` of their `dub`).
pub fn property(rest: &str) -> String {
    let mut name = String::new();
    let mut run = 0;
    for character in rest.to_lowercase().chars() {
        if character == '_' {
            run += 1;
            continue;
        }
        underscores(run, &mut name);
        run = 0;
        name.push(character);
    }
    name.extend(std::iter::repeat_n('_', run));
    name
}

fn underscores(run: usize, name: &mut String) {
    match run {
        0 => {}
        1 => name.push('.'),
        2 => name.push('_'),
        3 => name.push('-'),
        more => name.extend(std::iter::repeat_n('_', more)),
    }
}

/// Returns the variable that the chart derives from a key of `configurationOverrides`, without its prefix. Only dots
/// become `_`.
pub fn variable(key: &str) -> String {
    key.replace('.', "_").to_uppercase()
}
