//! When certificates expire, which hosts they are for, and who has issued them. These fields need no X.509 library, only the DER
//! reader that rcgen brings along.

use std::net::IpAddr;

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use yasna::tags::TAG_UTCTIME;
use yasna::{ASN1Result, BERReader, Tag};

const COMMON_NAME: [u64; 4] = [2, 5, 4, 3];
const ALTERNATIVE_NAMES: [u64; 4] = [2, 5, 29, 17];
const KEY_ID: [u64; 4] = [2, 5, 29, 14];
const ISSUER_KEY_ID: [u64; 4] = [2, 5, 29, 35];

#[derive(Clone, Debug, Default)]
pub struct Certificate {
    /// In seconds since 1970.
    pub not_after: i64,
    /// Its DNS names. Without any, clients take the common name.
    pub names: Vec<String>,
    addresses: Vec<IpAddr>,
    subject: Identity,
    issuer: Identity,
}

#[derive(Clone, Debug, Default, PartialEq)]
struct Identity {
    common_name: Option<String>,
    key_id: Option<Vec<u8>>,
}

impl Certificate {
    /// False if trust in the other certificate surely does not extend to this one. No signature is checked.
    pub fn may_descend_from(&self, trusted: &Certificate) -> bool {
        let is_issuer = match (&self.issuer.key_id, &trusted.subject.key_id) {
            (Some(named), Some(own)) => named == own,
            _ => self.issuer.common_name == trusted.subject.common_name,
        };
        is_issuer || self.subject == trusted.subject
    }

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
            // The version is optional. Serial number and algorithm come before the issuer.
            let has_version = fields.next().lookahead_tag()? == Tag::context(0);
            for _ in 0..2 + usize::from(has_version) {
                fields.next().read_der()?;
            }
            // BER is more forgiving than DER about the order of a name's parts.
            let name = |der: Vec<u8>| yasna::parse_ber(&der, common_name).unwrap_or_default();
            found.issuer.common_name = name(fields.next().read_der()?);
            found.not_after = fields.next().read_sequence(|validity| {
                validity.next().read_der()?;
                time(validity.next())
            })?;
            found.subject.common_name = name(fields.next().read_der()?);
            while let Some(field) = fields.read_optional(|field| field.read_tagged_der())? {
                if field.tag() == Tag::context(3) {
                    yasna::parse_ber(field.value(), |list| list.read_sequence_of(|one| extension(one, &mut found)))?;
                }
            }
            found.names.extend(found.subject.common_name.clone().filter(|_| found.names.is_empty()));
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
    let parts = || yasna::parse_ber(&content, |list| list.collect_sequence_of(|part| part.read_tagged_der()));
    if *id.components() == KEY_ID {
        found.subject.key_id = yasna::parse_ber(&content, |id| id.read_bytes()).ok();
    } else if *id.components() == ISSUER_KEY_ID {
        let id = parts().unwrap_or_default().into_iter().find(|part| part.tag() == Tag::context(0));
        found.issuer.key_id = id.map(|id| id.value().to_vec());
    }
    if *id.components() != ALTERNATIVE_NAMES {
        return Ok(());
    }
    for name in parts()? {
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
