use std::io::{self, Write};

use kube_verdict::yaml;

use super::source_line;
use crate::check::Checked;
use crate::manifest::Object;
use crate::parallel;

/// Writes all objects as a stream of YAML documents for `kubectl apply -f -`, each with the name of its template.
///
/// # Errors
/// Only errors of `out`.
pub fn stream(checked: &Checked, out: &mut dyn Write) -> io::Result<()> {
    let document = |object: &Object| {
        let mut text = format!("---\n{}", source_line(&object.template));
        yaml::write(&object.value, &mut text);
        text
    };
    let documents: Vec<String> = parallel::map(checked.objects(), document);
    documents.iter().try_for_each(|text| out.write_all(text.as_bytes()))
}
