//! When certificates expire, which hosts they are for, and who has issued them.

use std::net::IpAddr;

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use x509_parser::prelude::{FromDer, GeneralName, ParsedExtension, X509Certificate, X509Name};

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
    lines.split_whitespace().map(|line| from_der(&STANDARD.decode(line).ok()?)).collect()
}

fn from_der(der: &[u8]) -> Option<Certificate> {
    let (_, parsed) = X509Certificate::from_der(der).ok()?;
    let mut found = Certificate { not_after: parsed.validity().not_after.timestamp(), ..Certificate::default() };
    found.subject.common_name = common_name(parsed.subject());
    found.issuer.common_name = common_name(parsed.issuer());
    for extension in parsed.extensions() {
        match extension.parsed_extension() {
            ParsedExtension::SubjectKeyIdentifier(id) => found.subject.key_id = Some(id.0.to_vec()),
            ParsedExtension::AuthorityKeyIdentifier(issuer) => {
                found.issuer.key_id = issuer.key_identifier.as_ref().map(|id| id.0.to_vec());
            }
            _ => {}
        }
    }
    for name in parsed.subject_alternative_name().ok()?.iter().flat_map(|extension| &extension.value.general_names) {
        match name {
            GeneralName::DNSName(host) => found.names.push(host.to_lowercase()),
            GeneralName::IPAddress(bytes) => found.addresses.extend(address(bytes)),
            _ => {}
        }
    }
    found.names.extend(found.subject.common_name.clone().filter(|_| found.names.is_empty()));
    Some(found)
}

/// Of several common names, clients take the last.
fn common_name(name: &X509Name) -> Option<String> {
    Some(String::from_utf8_lossy(name.iter_common_name().last()?.as_slice()).to_lowercase())
}

fn address(bytes: &[u8]) -> Option<IpAddr> {
    <[u8; 4]>::try_from(bytes).map(IpAddr::from).or_else(|_| <[u8; 16]>::try_from(bytes).map(IpAddr::from)).ok()
}
