//! Options of the Java virtual machine.

/// Splits a text into options.
pub fn split(text: &str) -> Vec<String> {
    let mut all: Vec<String> = Vec::new();
    for word in text.split_whitespace() {
        match all.last_mut() {
            // A value may follow its option: `--add-opens java.base/java.lang=ALL-UNNAMED`
            Some(option) if !word.starts_with('-') => *option = format!("{option} {word}"),
            _ => all.push(word.to_owned()),
        }
    }
    all
}

/// Returns the sizes of `-Xmx` and `-Xms` in bytes, and the other options of a text.
pub fn heap(text: &str) -> ([Option<u64>; 2], Vec<String>) {
    let mut sizes = [None, None];
    let mut others = Vec::new();
    for option in split(text) {
        match (option.strip_prefix("-Xmx").and_then(size), option.strip_prefix("-Xms").and_then(size)) {
            (Some(most), _) => sizes[0] = Some(most),
            (_, Some(first)) => sizes[1] = Some(first),
            _ => others.push(option),
        }
    }
    (sizes, others)
}

/// Returns the bytes of a size in Java's format: `512M`, `1g`.
pub fn size(text: &str) -> Option<u64> {
    let shift = match text.bytes().last()?.to_ascii_lowercase() {
        b'k' => 10,
        b'm' => 20,
        b'g' => 30,
        b't' => 40,
        _ => return text.parse().ok(),
    };
    text[..text.len() - 1].parse::<u64>().ok()?.checked_mul(1 << shift)
}

/// Returns bytes as a quantity of Kubernetes.
pub fn written(bytes: u64) -> String {
    match bytes {
        _ if bytes.is_multiple_of(1 << 30) => format!("{}Gi", bytes >> 30),
        _ if bytes.is_multiple_of(1 << 20) => format!("{}Mi", bytes >> 20),
        _ if bytes.is_multiple_of(1 << 10) => format!("{}Ki", bytes >> 10),
        _ => bytes.to_string(),
    }
}

/// Returns the heap that `-XX:MaxRAMPercentage` gives below a memory limit, in whole MiB. cpgen's own `-Xmx` would override it.
pub fn share_of<'o>(limit: u64, options: impl Iterator<Item = &'o str>) -> Option<u64> {
    let percent: f64 =
        options.filter_map(|option| option.strip_prefix("-XX:MaxRAMPercentage=")).last()?.parse().ok()?;
    (1.0..100.0).contains(&percent).then(|| (((limit >> 20) as f64 * percent / 100.0) as u64) << 20)
}

pub fn is_share(option: &str) -> bool {
    option.starts_with("-XX:") && option.contains("RAMPercentage=")
}
