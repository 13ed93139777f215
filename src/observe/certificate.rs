//! When certificates expire. One date needs no X.509 library, only the DER reader that rcgen brings along.

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use yasna::tags::TAG_UTCTIME;
use yasna::{ASN1Result, BERReader, Tag};

/// Returns the end of each certificate in seconds since 1970. `lines` has the base64 of one certificate a line.
pub fn expiries(lines: &str) -> Option<Vec<i64>> {
    let expiry = |line: &str| yasna::parse_der(&STANDARD.decode(line).ok()?, certificate).ok();
    lines.split_whitespace().map(expiry).collect()
}

/// RFC 5280, section 4.1.
fn certificate(reader: BERReader) -> ASN1Result<i64> {
    reader.read_sequence(|parts| {
        let not_after = parts.next().read_sequence(|fields| {
            // The version is optional. Serial number, algorithm and issuer come before the validity.
            let has_version = fields.next().lookahead_tag()? == Tag::context(0);
            for _ in 0..3 + usize::from(has_version) {
                fields.next().read_der()?;
            }
            let not_after = fields.next().read_sequence(|validity| {
                validity.next().read_der()?;
                time(validity.next())
            })?;
            while fields.read_optional(|field| field.read_der())?.is_some() {}
            Ok(not_after)
        })?;
        while parts.read_optional(|part| part.read_der())?.is_some() {}
        Ok(not_after)
    })
}

fn time(reader: BERReader) -> ASN1Result<i64> {
    Ok(match reader.lookahead_tag()? {
        TAG_UTCTIME => reader.read_utctime()?.datetime().unix_timestamp(),
        _ => reader.read_generalized_time()?.datetime().unix_timestamp(),
    })
}
