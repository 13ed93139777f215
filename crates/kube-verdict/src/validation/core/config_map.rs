use std::collections::HashSet;

use crate::text::{config_key, dns_subdomain};
use crate::validation::meta::object_meta;
use crate::validation::{Errors, Value};

/// The maximum total size of the values in a ConfigMap, in bytes.
const MOST: usize = 1 << 20;

/// Checks a ConfigMap (`ValidateConfigMap`).
pub fn config_map<'n>(object: Value<'n>, errors: &mut Errors<'n>) {
    object_meta(object, dns_subdomain, true, errors);
    let (data, binary) = (object.get("data"), object.get("binaryData"));
    let binary_keys: HashSet<&str> = binary.entries().map(|(key, _)| key).collect();
    let mut size = 0;
    for (key, value) in data.entries() {
        keyed(key, value, errors);
        if binary_keys.contains(key) {
            let detail = "duplicate of key present in binaryData";
            errors.invalid_as(value, &format!("{key:?}"), "config-key", detail, "remove one of the two keys");
        }
        size += value.text().len();
    }
    for (key, value) in binary.entries() {
        keyed(key, value, errors);
        size += decoded(value.text());
    }
    if size > MOST {
        let errors = &mut errors.show_as(object, object.at("[]"));
        errors.too_long(object, "config-size", MOST, "spread the values over several objects");
    }
}

fn keyed<'n>(key: &'n str, value: Value<'n>, errors: &mut Errors<'n>) {
    for problem in config_key(key) {
        let sentence = format!("Invalid value: {key:?}: {problem}");
        errors.add(value, "config-key", sentence, "use letters, digits, `-`, `_` and `.`");
    }
}

/// Returns the number of bytes that a base64 text encodes.
pub fn decoded(text: &str) -> usize {
    (text.len() - memchr::memchr3_iter(b'=', b'\n', b'\r', text.as_bytes()).count()) * 3 / 4
}
