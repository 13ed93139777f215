//! The size of the Secret in which Helm stores a release: JSON, compressed with gzip, as base64.

use miniz_oxide::deflate::compress_to_vec;
use serde_json::Value;

/// What a Secret holds.
pub(crate) const MOST_BYTES: usize = 1 << 20;

/// For dates, the chart's metadata, the labels that Flux adds, and the base64 of the template.
const RESERVE_BYTES: usize = 8 << 10;

/// Returns a size that the release does not exceed. `others` are the texts that Helm stores beside the manifest.
pub(super) fn of_release(chart: &str, documents: &[String], others: &[&str]) -> usize {
    let separator = format!("---\n# Source: {chart}/templates/platform.yaml\n");
    let manifest = documents.iter().flat_map(|document| [separator.as_str(), document]);
    let text: String = others.iter().copied().chain(manifest).collect();
    // As Go writes JSON.
    let json = Value::from(text).to_string().replace('<', "\\u003c").replace('>', "\\u003e").replace('&', "\\u0026");
    let compressed = compress_to_vec(json.as_bytes(), 9).len();
    // Go's compressor finds other matches.
    (compressed + compressed / 50).div_ceil(3) * 4 + RESERVE_BYTES
}
