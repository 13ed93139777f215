//! When certificates expire, and which hosts they are for. Three fields need no X.509 library, only the DER reader that rcgen
//! brings along.

use std::net::IpAddr;

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use yasna::tags::TAG_UTCTIME;
use yasna::{ASN1Result, BERReader, Tag};

const COMMON_NAME: [u64; 4] = [2, 5, 4, 3];
const ALTERNATIVE_NAMES: [u64; 4] = [2, 5, 29, 17];

#[derive(Clone, Debug, Default)]
pub struct Certificate {
    /// In seconds since 1970.
    pub not_after: i64,
    /// Its DNS names. Without any, clients take the common name.
    pub names: Vec<String>,
    addresses: Vec<IpAddr>,
}

impl Certificate {
    /// True if a client that dials this host accepts it.
    pub fn covers(&self, host: &str) -> bool {
        let host = host.to_lowercase();
        let matches = |name: &String| match name.split_once('*') {
            Some((before, after)) => host
                .strip_prefix(before)
                .and_then(|rest| rest.strip_suffix(after))
                .is_some_and(|part| !part.contains('.')),
            None => *name == host,
        };
        host.parse().map_or_else(|_| self.names.iter().any(matches), |address| self.addresses.contains(&address))
    }
}

/// `lines` has the base64 of one certificate a line.
pub fn parse(lines: &str) -> Option<Vec<Certificate>> {
    lines.split_whitespace().map(|line| yasna::parse_der(&STANDARD.decode(line).ok()?, certificate).ok()).collect()
}

/// RFC 5280, section 4.1.
fn certificate(reader: BERReader) -> ASN1Result<Certificate> {
    let mut found = Certificate::default();
    reader.read_sequence(|parts| {
        parts.next().read_sequence(|fields| {
            // The version is optional. Serial number, algorithm and issuer come before the validity.
            let has_version = fields.next().lookahead_tag()? == Tag::context(0);
            for _ in 0..3 + usize::from(has_version) {
                fields.next().read_der()?;
            }
            found.not_after = fields.next().read_sequence(|validity| {
                validity.next().read_der()?;
                time(validity.next())
            })?;
            // BER is more forgiving than DER about the order of a subject's parts.
            let subject = yasna::parse_ber(&fields.next().read_der()?, common_name).unwrap_or_default();
            while let Some(field) = fields.read_optional(|field| field.read_tagged_der())? {
                if field.tag() == Tag::context(3) {
                    yasna::parse_ber(field.value(), |list| list.read_sequence_of(|one| extension(one, &mut found)))?;
                }
            }
            found.names.extend(subject.filter(|_| found.names.is_empty()));
            Ok(())
        })?;
        while parts.read_optional(|part| part.read_der())?.is_some() {}
        Ok(())
    })?;
    Ok(found)
}

fn time(reader: BERReader) -> ASN1Result<i64> {
    Ok(match reader.lookahead_tag()? {
        TAG_UTCTIME => reader.read_utctime()?.datetime().unix_timestamp(),
        _ => reader.read_generalized_time()?.datetime().unix_timestamp(),
    })
}

fn common_name(subject: BERReader) -> ASN1Result<Option<String>> {
    let mut name = None;
    subject.read_sequence_of(|part| {
        part.read_set_of(|pair| {
            let (id, value) =
                pair.read_sequence(|pair| Ok((pair.next().read_oid()?, pair.next().read_tagged_der()?)))?;
            if *id.components() == COMMON_NAME {
                name = Some(String::from_utf8_lossy(value.value()).to_lowercase());
            }
            Ok(())
        })
    })?;
    Ok(name)
}

fn extension(reader: BERReader, found: &mut Certificate) -> ASN1Result<()> {
    let (id, content) = reader.read_sequence(|parts| {
        let id = parts.next().read_oid()?;
        parts.read_optional(|is_critical| is_critical.read_bool())?;
        Ok((id, parts.next().read_bytes()?))
    })?;
    if *id.components() != ALTERNATIVE_NAMES {
        return Ok(());
    }
    for name in yasna::parse_ber(&content, |list| list.collect_sequence_of(|name| name.read_tagged_der()))? {
        let bytes = name.value();
        if name.tag() == Tag::context(2) {
            found.names.push(String::from_utf8_lossy(bytes).to_lowercase());
        } else if name.tag() == Tag::context(7) {
            let address = <[u8; 4]>::try_from(bytes).map(IpAddr::from);
            found.addresses.extend(address.or_else(|_| <[u8; 16]>::try_from(bytes).map(IpAddr::from)));
        }
    }
    Ok(())
}
