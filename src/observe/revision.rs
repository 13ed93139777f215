//! The revision that Kubernetes gives to a template of a StatefulSet. Reading ControllerRevisions would need another right.

use serde_json::{Value, json};

/// Returns the label `controller-revision-hash` of the pods of a StatefulSet as the API server stores it.
pub fn of_stateful_set(set: &Value) -> String {
    const LETTERS: &[u8] = b"bcdfghjklmnpqrstvwxz2456789";
    let mut template = set["spec"]["template"].as_object().cloned().unwrap_or_default();
    template.insert("$patch".to_owned(), "replace".into());
    let mut patch = json!({ "spec": { "template": template } });
    patch.sort_all_objects();
    let as_in_go = patch.to_string().replace('<', "\\u003c").replace('>', "\\u003e").replace('&', "\\u0026");
    let text = format!("{as_in_go}{}", set["status"]["collisionCount"].as_u64().unwrap_or(0));
    let fnv = text.bytes().fold(2_166_136_261, |hash: u32, byte| hash.wrapping_mul(16_777_619) ^ u32::from(byte));
    let hash =
        String::from_iter(fnv.to_string().bytes().map(|digit| char::from(LETTERS[usize::from(digit) % LETTERS.len()])));
    format!("{}-{hash}", super::pod::name(set))
}
