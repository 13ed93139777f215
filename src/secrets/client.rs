//! The certificate of an application that logs in with mTLS.
//!
//! Brokers trust the old CA before `cpgen apply` replaces it, and only the new one afterwards. So while a binding has both, its
//! certificate comes with a bridge: the new CA, signed by the old one. Brokers accept that chain at every stage.

use std::collections::BTreeSet;

use anyhow::Result;

use super::{Authority, Options, Report, Run, Secret};
use crate::model::binding::BindingSecret;
use crate::model::security::Certificate;

pub(super) const KEYS: [&str; 2] = ["tls.crt", "tls.key"];

impl Run<'_> {
    /// Returns the CA with this name, if the folder has it and it is one of `trusted`.
    fn trusted_authority(&mut self, name: &str, trusted: &BTreeSet<String>) -> Result<Option<String>> {
        if !self.authorities.contains_key(name)
            && self.folder.read_file(&Authority::file(self.platform, name))?.is_some()
        {
            self.authorities.insert(name.to_owned(), Authority::open(self.folder, self.platform, name)?);
        }
        let is_trusted = |authority: &&Authority| !super::binding::certificates(&authority.pem).is_disjoint(trusted);
        Ok(self.authorities.get(name).filter(is_trusted).map(|_| name.to_owned()))
    }

    /// Returns the binding with only its certificate and key, or empty if cpgen cannot sign for the listener. `served` are the CAs
    /// of the listener, and `trusted` also has the earlier ones.
    pub(super) fn client_certificate(
        &mut self,
        wanted: &Certificate,
        before: &Secret,
        [served, trusted]: [&BTreeSet<String>; 2],
        options: &Options,
    ) -> Result<Secret> {
        let Some(ca) = self.trusted_authority(&wanted.ca(), served)? else { return Ok(Secret::default()) };
        // The annotation is `CA BRIDGE SUBJECT`.
        let mut bridge = None;
        for earlier in before
            .issued_for
            .split(' ')
            .take(2)
            .filter(|name| *name != ca && name.starts_with("client-ca") && !name.contains('/'))
        {
            bridge = bridge.or(self.trusted_authority(earlier, trusted)?);
        }
        let issued_for = format!("{ca} {} {}", bridge.as_deref().unwrap_or("-"), wanted.subject);
        let pair = match KEYS.map(|key| before.keys.get(key)) {
            [Some(chain), Some(key)]
                if before.issued_for == issued_for
                    && !options.renews
                    && before
                        .keys
                        .get("ca.crt")
                        .is_some_and(|known| known.contains(self.authorities[&ca].pem.trim())) =>
            {
                [chain.clone(), key.clone()]
            }
            _ => {
                let [mut chain, key] = self.authorities[&ca].issue(wanted, options.lifetime)?;
                if let Some(bridge) = &bridge {
                    chain += &self.authorities[bridge].vouch_for(&self.authorities[&ca])?;
                }
                [chain, key]
            }
        };
        Ok(Secret { keys: KEYS.map(str::to_owned).into_iter().zip(pair).collect(), issued_for, ..Secret::default() })
    }

    /// Returns the text of the Certificate with which cert-manager makes it, and says where it has to be mounted.
    pub(super) fn ordered_certificate(
        &self,
        binding: &BindingSecret,
        wanted: &Certificate,
        report: &mut Report,
    ) -> Option<String> {
        let issuer = wanted.issuer(self.values);
        report.notes.insert(match issuer {
            Some(_) => "cert-manager makes the certificate of an mTLS binding in the Secret BINDING-tls. Mount both in one projected volume".to_owned(),
            None => "cpgen does not have the CA of an mTLS listener. Mount tls.crt and tls.key from it beside the binding, in one projected volume".to_owned(),
        });
        Some(self.folder.certificate(&binding.namespace, &wanted.secret, wanted.spec(serde_json::json!(issuer?))))
    }
}
