//! Runs the pipeline of `cpgen render -f` in this process.

use cpgen::check::Checked;
use cpgen::model::{apply_shared_defaults, defaults};
use cpgen::render::Templates;
use cpgen::values::{Tree, decode};
use cpgen::{emit, pipeline};
use kube_verdict::source::{Findings, Place};
use kube_verdict::verdict::Exceptions;

/// Returns the checked objects, or the findings if there are errors.
pub fn corridor(files: &[(&str, &[u8])]) -> Result<Checked, Findings> {
    with_warnings(files, &mut Findings::default())
}

/// Like [`corridor`], and adds the warnings to `findings`.
pub fn with_warnings(files: &[(&str, &[u8])], findings: &mut Findings) -> Result<Checked, Findings> {
    let sources = files.iter().map(|(name, bytes)| decode(name, bytes.to_vec())).collect::<Result<Vec<_>, _>>()?;
    let user = pipeline::layers(Tree::empty_map(Place::of_default()), &sources, findings);
    let tree = apply_shared_defaults(defaults().clone(), user, findings);
    let built = pipeline::build(&tree, |_, _| Ok(()), &Templates::default(), &Exceptions::new("cpgen"), findings);
    built.map(|(_, checked)| checked)
}

/// Renders one values file.
pub fn rendered(text: &str) -> Result<Checked, Findings> {
    corridor(&[("v.yaml", text.as_bytes())])
}

/// Returns the YAML stream for kubectl.
pub fn stream(checked: &Checked) -> String {
    let mut out = Vec::new();
    emit::stream(checked, &mut out).expect("memory takes everything");
    String::from_utf8(out).expect("YAML is UTF-8")
}
