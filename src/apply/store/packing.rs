//! Compressed JSON for the `binaryData` of a ConfigMap.

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use miniz_oxide::deflate::compress_to_vec;
use miniz_oxide::inflate::decompress_to_vec_with_limit;
use serde::Serialize;
use serde::de::DeserializeOwned;
use sha2::{Digest, Sha256};

/// A ConfigMap holds 1 MiB, and the text of base64 is a third longer.
pub const MOST_PACKED: usize = 1_300_000;
const MOST_UNPACKED: usize = 1 << 30;

pub fn pack(content: &impl Serialize) -> String {
    STANDARD.encode(compress_to_vec(&serde_json::to_vec(content).unwrap_or_default(), 3))
}

/// `None` if the text is broken.
pub fn unpack<T: DeserializeOwned>(packed: &str) -> Option<T> {
    let json = decompress_to_vec_with_limit(&STANDARD.decode(packed).ok()?, MOST_UNPACKED).ok()?;
    serde_json::from_slice(&json).ok()
}

/// Divides a packed text among ConfigMaps. Each part is base64 too, because the limit is a multiple of 4.
pub fn split(packed: &str) -> impl Iterator<Item = &str> {
    (0..packed.len()).step_by(MOST_PACKED).map(|start| &packed[start..packed.len().min(start + MOST_PACKED)])
}

pub fn id_of(packed: &str) -> String {
    format!("{:.16x}", Sha256::digest(packed))
}
