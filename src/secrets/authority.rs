//! A CA in the folder, and the certificates that it signs.

use std::time::Duration;

use anyhow::{Context, Result, bail};
use rcgen::{
    BasicConstraints, CertificateParams, DistinguishedName, DnType, ExtendedKeyUsagePurpose, IsCa, Issuer, KeyPair,
    KeyUsagePurpose,
};
use time::OffsetDateTime;

use super::Folder;
use crate::model::security::Certificate;

const LIFETIME: Duration = Duration::from_secs(10 * 365 * 86_400);
/// A certificate is valid this long before it is made, for clocks that are behind.
const SKEW: Duration = Duration::from_secs(3600);
const BEGIN: &str = "-----BEGIN CERTIFICATE-----";

pub(super) struct Authority {
    issuer: Issuer<'static, KeyPair>,
    params: CertificateParams,
    /// Its certificate.
    pub pem: String,
    /// False until it is in the folder.
    pub is_saved: bool,
}

fn params(subject: &str, names: Vec<String>, lifetime: Duration) -> Result<CertificateParams> {
    let mut params = CertificateParams::new(names)?;
    params.distinguished_name = DistinguishedName::new();
    // RFC 2253 writes the last part first.
    for part in subject.rsplit(',') {
        let (kind, value) = part.split_once('=').unwrap_or_default();
        let kind = match kind {
            "CN" => DnType::CommonName,
            "OU" => DnType::OrganizationalUnitName,
            "O" => DnType::OrganizationName,
            "L" => DnType::LocalityName,
            "ST" => DnType::StateOrProvinceName,
            "C" => DnType::CountryName,
            _ => bail!("cannot make a certificate for `{subject}`; use CN, OU, O, L, ST and C, each once"),
        };
        if params.distinguished_name.get(&kind).is_some() {
            bail!("cannot make a certificate for `{subject}`, which has a part twice");
        }
        params.distinguished_name.push(kind, value);
    }
    let now = OffsetDateTime::now_utc();
    (params.not_before, params.not_after) = (now - SKEW, now + lifetime.min(LIFETIME));
    Ok(params)
}

impl Authority {
    /// Reads the CA `name` of a platform, or makes one.
    pub fn open(folder: &Folder, platform: &str, name: &str) -> Result<Authority> {
        let mut params = params(&format!("CN={platform}-{name}"), Vec::new(), LIFETIME)?;
        params.is_ca = IsCa::Ca(BasicConstraints::Constrained(0));
        params.key_usages = vec![KeyUsagePurpose::KeyCertSign, KeyUsagePurpose::CrlSign];
        let file = Authority::file(platform, name);
        let Some(text) = folder.read_file(&file)? else {
            let key = KeyPair::generate()?;
            return Ok(Authority {
                pem: params.self_signed(&key)?.pem(),
                issuer: Issuer::new(params.clone(), key),
                params,
                is_saved: false,
            });
        };
        let broken = || format!("{} is no CA of cpgen; restore it from your backup", folder.path(&file));
        let text = text.replace("\r\n", "\n");
        let (key, pem) = text.split_at(text.find(BEGIN).with_context(broken)?);
        let key = KeyPair::from_pem(key).with_context(broken)?;
        Ok(Authority { pem: pem.to_owned(), issuer: Issuer::new(params.clone(), key), params, is_saved: true })
    }

    /// Returns the file with the key and the certificate of a CA.
    pub fn file(platform: &str, name: &str) -> String {
        format!("ca/{platform}-{name}.pem")
    }

    /// Writes that file, and the certificate alone for clients.
    pub fn save(&self, folder: &Folder, platform: &str, name: &str) -> Result<()> {
        folder.write_file(&format!("ca/{platform}-{name}.crt"), &self.pem)?;
        folder.write_file(&Authority::file(platform, name), &(self.issuer.key().serialize_pem() + &self.pem))
    }

    /// Returns a certificate for another CA, so that whoever trusts this one accepts what the other signs.
    pub fn vouch_for(&self, other: &Authority) -> Result<String> {
        let mut params = other.params.clone();
        params.use_authority_key_identifier_extension = true;
        Ok(params.signed_by(other.issuer.key(), &self.issuer)?.pem())
    }

    /// Returns a certificate and its new key.
    pub fn issue(&self, wanted: &Certificate, lifetime: Duration) -> Result<[String; 2]> {
        let mut params = params(&wanted.subject, wanted.names.iter().cloned().collect(), lifetime)?;
        params.use_authority_key_identifier_extension = true;
        params.key_usages = vec![KeyUsagePurpose::DigitalSignature];
        params.extended_key_usages.extend((!wanted.names.is_empty()).then_some(ExtendedKeyUsagePurpose::ServerAuth));
        params.extended_key_usages.extend(wanted.is_client.then_some(ExtendedKeyUsagePurpose::ClientAuth));
        let key = KeyPair::generate()?;
        Ok([params.signed_by(&key, &self.issuer)?.pem(), key.serialize_pem()])
    }
}
