//! Makes the certificates and passwords that the values name. It is the only module that holds a secret.

mod authority;
mod binding;
mod client;
mod folder;
mod passwords;

use std::collections::btree_map::Entry;
use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use anyhow::{Result, bail};

use crate::model::binding::BindingSecret;
use crate::model::security::Certificate;
use crate::model::{Platform, Values};
use authority::Authority;
pub(crate) use folder::{Folder, Secret, decode};
pub(crate) use passwords::{login, quoted};

pub(crate) struct Options {
    /// True if certificates that exist are issued again.
    pub renews: bool,
    pub lifetime: Duration,
    /// True if bindings trust only the CA that the values name.
    pub drops_old_cas: bool,
}

/// What a run has done.
#[derive(Default)]
pub(crate) struct Report {
    /// The file of each Secret or new CA, with what has happened to it.
    pub files: Vec<(String, &'static str)>,
    /// What the user has to do next.
    pub notes: BTreeSet<String>,
}

/// A Secret as the folder has it, and as it shall be.
struct Edit {
    before: Secret,
    after: Secret,
}

impl Edit {
    /// Calls `write` if the Secret has changed, and returns the word for the report.
    fn save(&self, write: impl FnOnce(&Secret) -> Result<()>) -> Result<&'static str> {
        if self.before == self.after {
            return Ok("kept");
        }
        write(&self.after)?;
        Ok(if self.before.keys.is_empty() { "created" } else { "updated" })
    }
}

struct Run<'a> {
    folder: &'a Folder,
    platform: &'a str,
    values: &'a Values,
    /// The file and the text of each Certificate for cert-manager.
    orders: BTreeMap<String, String>,
    edits: BTreeMap<String, Edit>,
    authorities: BTreeMap<String, Authority>,
}

/// Completes the folder. After an error nothing is written.
pub(crate) fn make(
    folder: &Folder,
    values: &Values,
    platform: &Platform,
    bindings: &[&BindingSecret],
    options: &Options,
) -> Result<Report> {
    let mut run = Run {
        folder,
        platform: &platform.name,
        values,
        orders: BTreeMap::new(),
        edits: BTreeMap::new(),
        authorities: BTreeMap::new(),
    };
    for certificate in platform.certificates.iter().filter(|certificate| !certificate.is_issued(values)) {
        run.certificate(certificate, options)?;
    }
    for group in passwords::groups(values, platform)? {
        let secret = &mut run.edit(&group.secret)?.after;
        let (there, missing): (Vec<_>, Vec<_>) =
            group.keys.into_iter().partition(|(key, _)| secret.keys.contains_key(key));
        match (there.first(), missing.first()) {
            (None, _) => secret.keys.extend(missing),
            (Some((there, _)), Some((missing, _))) if is_needed(platform, &group.secret, missing) => {
                bail!(
                    "{}.yaml has the key {there} and lacks {missing}, which share a password; add it by hand",
                    folder.path(&group.secret)
                )
            }
            _ => {}
        }
    }
    let mut report = Report::default();
    let mut binding_edits = Vec::new();
    for wanted in bindings {
        binding_edits.extend(run.binding(wanted, options, &mut report)?.map(|edit| (*wanted, edit)));
    }
    run.unused_bindings(bindings, &mut report)?;
    // CAs first, so that a run that is killed leaves no certificate without one.
    for (name, authority) in run.authorities.iter().filter(|(_, authority)| !authority.is_saved) {
        authority.save(folder, run.platform, name)?;
        report.files.push((Authority::file(run.platform, name), "new CA"));
        report.notes.insert("back this folder up. Without it, the next run makes other CAs and passwords".to_owned());
    }
    for (name, edit) in &run.edits {
        report.files.push((format!("{name}.yaml"), edit.save(|secret| folder.write(name, secret))?));
    }
    // Bindings last, so that none has a password that the folder lacks.
    for (BindingSecret { namespace, name, .. }, edit) in binding_edits {
        let outcome = edit.save(|secret| folder.write_binding(namespace, name, secret))?;
        report.files.push((folder::binding_file(namespace, name), outcome));
    }
    for (file, text) in run.orders {
        let outcome = match folder.read_file(&file)? {
            Some(before) if before == text => "kept",
            before => folder.write_file(&file, &text).map(|()| if before.is_some() { "updated" } else { "created" })?,
        };
        report.files.push((file, outcome));
    }
    Ok(report)
}

fn is_needed(platform: &Platform, secret: &str, key: &str) -> bool {
    platform
        .instances
        .iter()
        .flat_map(|instance| instance.secrets.values())
        .any(|at| at.secret == secret && at.key == key)
}

impl Run<'_> {
    fn edit(&mut self, name: &str) -> Result<&mut Edit> {
        Ok(match self.edits.entry(name.to_owned()) {
            Entry::Occupied(edit) => edit.into_mut(),
            Entry::Vacant(place) => {
                let before = self.folder.read(name)?;
                place.insert(Edit { after: before.clone(), before })
            }
        })
    }

    fn certificate(&mut self, wanted: &Certificate, options: &Options) -> Result<()> {
        let usage = if wanted.is_client { "client" } else { "server" };
        let issued_for = [wanted.subject.as_str(), usage].into_iter().chain(wanted.names.iter().map(String::as_str));
        let issued_for = issued_for.collect::<Vec<_>>().join(" ");
        let before = self.edit(&wanted.secret)?.before.clone();
        let exists = before.keys.contains_key("tls.crt");
        // Without the annotation, the user has brought it.
        if exists && (before.issued_for.is_empty() || before.issued_for == issued_for && !options.renews) {
            return Ok(());
        }
        let name = wanted.ca();
        let authority = match self.authorities.entry(name.clone()) {
            Entry::Occupied(known) => known.into_mut(),
            Entry::Vacant(place) => place.insert(Authority::open(self.folder, self.platform, &name)?),
        };
        if exists && !before.keys.get("ca.crt").is_some_and(|trusted| trusted.contains(authority.pem.trim())) {
            bail!(
                "{}.yaml is not from the CA in {}; restore that file, or raise security.caGeneration for a new CA",
                self.folder.path(&wanted.secret),
                self.folder.path(&Authority::file(self.platform, &name))
            );
        }
        let ([certificate, key], ca) = (authority.issue(wanted, options.lifetime)?, authority.pem.clone());
        let secret = &mut self.edit(&wanted.secret)?.after;
        secret.keys.extend([("tls.crt".to_owned(), certificate), ("tls.key".to_owned(), key)]);
        secret.keys.entry("ca.crt".to_owned()).or_insert(ca);
        secret.issued_for = issued_for;
        Ok(())
    }
}
