use base64::Engine;
use base64::alphabet::STANDARD;
use base64::engine::{GeneralPurpose, GeneralPurposeConfig};

/// Go's `base64.StdEncoding`: requires padding and ignores the unused bits after the last byte.
const ENGINE: GeneralPurpose =
    GeneralPurpose::new(&STANDARD, GeneralPurposeConfig::new().with_decode_allow_trailing_bits(true));

/// True if Go can decode the text. Line breaks are ignored.
pub fn is_base64(text: &str) -> bool {
    if !has_line_break(text) {
        return ENGINE.decode(text).is_ok();
    }
    let joined: String = text.chars().filter(|c| !matches!(c, '\n' | '\r')).collect();
    ENGINE.decode(joined).is_ok()
}

/// True if the text has `\n` or `\r`. Base64 texts such as jars are too long for a search by characters.
pub(crate) fn has_line_break(text: &str) -> bool {
    memchr::memchr2(b'\n', b'\r', text.as_bytes()).is_some()
}
