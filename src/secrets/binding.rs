//! The Secrets of applications, with the keys of the Service Binding specification and of Strimzi's Access Operator.
//!
//! Each run derives them again from the other Secrets. Only their CAs accumulate: the folder cannot tell when the brokers
//! have stopped serving the certificates of an old CA.

use std::collections::{BTreeMap, BTreeSet};

use anyhow::{Result, ensure};

use super::folder::binding_file;
use super::{Edit, Options, Report, Run, Secret, login};
use crate::model::binding::BindingSecret;
use crate::model::part::secret::SecretKey;
use crate::model::resolved::Properties;

const CA: &str = "ca.crt";
/// Where `librdkafka.properties` expects the Secret. That format has no line breaks, so it cannot hold the CA itself.
const MOUNT_PATH: &str = "/bindings/kafka";

impl Run<'_> {
    /// Returns the new content of a binding, or `None` while its CA is not in the folder.
    pub(super) fn binding(
        &self,
        wanted: &BindingSecret,
        options: &Options,
        report: &mut Report,
    ) -> Result<Option<Edit>> {
        let before = self.folder.read_binding(&wanted.namespace, &wanted.name)?;
        let mut trusted = BTreeSet::new();
        if let Some(ca) = &wanted.ca {
            let brought = format!("ca/{}-issuer.crt", self.platform);
            trusted = match self.content(ca) {
                Some(pem) => certificates(pem),
                None => certificates(&self.folder.read_file(&brought)?.unwrap_or_default()),
            };
            if trusted.is_empty() {
                report.files.push((binding_file(&wanted.namespace, &wanted.name), "waiting"));
                report.notes.insert(format!(
                    "bindings need the CA of the brokers, which cpgen does not make. Save its PEM certificate as {}, and run this again",
                    self.folder.path(&brought)
                ));
                return Ok(None);
            }
            let earlier = certificates(before.keys.get(CA).map_or("", String::as_str));
            if !options.drops_old_cas && !earlier.is_subset(&trusted) {
                trusted.extend(earlier);
                let note = "bindings also trust an earlier CA. When `cpgen apply` has replaced it, run this with --drop-old-cas";
                report.notes.insert(note.to_owned());
            }
        }
        // The Job ignores the end of the line too.
        let password = self.content(&wanted.password).unwrap_or_default().trim_end_matches(['\r', '\n']);
        ensure!(
            !password.is_empty() && password.trim() == password && !password.contains(char::is_control),
            "a binding cannot hold the key {} of {}.yaml as a password; write one line without spaces around it",
            wanted.password.key,
            self.folder.path(&wanted.password.secret)
        );
        let keys = keys(wanted, password, &String::from_iter(trusted));
        Ok(Some(Edit { after: Secret { keys, ..before.clone() }, before }))
    }

    /// Reports the files of bindings that the values no longer have. They stay, because their Secrets do.
    pub(super) fn unused_bindings(&self, wanted: &[&BindingSecret], report: &mut Report) -> Result<()> {
        let wanted = wanted.iter().map(|secret| (secret.namespace.clone(), secret.name.clone())).collect();
        for (namespace, name) in self.folder.bindings()?.difference(&wanted) {
            report.files.push((binding_file(namespace, name), "unused"));
            let note = "an unused binding still has a password. Run `kubectl delete -f` on its file, remove the file, and rotate the password";
            report.notes.insert(note.to_owned());
        }
        Ok(())
    }

    fn content(&self, at: &SecretKey) -> Option<&str> {
        self.edits.get(&at.secret)?.after.keys.get(&at.key).map(String::as_str)
    }
}

/// Returns the certificates in a PEM file, which may also hold private keys.
fn certificates(pem: &str) -> BTreeSet<String> {
    const BEGIN: &str = "-----BEGIN CERTIFICATE-----";
    const END: &str = "-----END CERTIFICATE-----";
    let bodies =
        pem.split(BEGIN).skip(1).filter_map(|rest| Some(rest.split_once(END)?.0)).filter(|body| !body.contains('-'));
    bodies.map(|body| format!("{BEGIN}\n{}\n{END}\n", body.split_whitespace().collect::<Vec<_>>().join("\n"))).collect()
}

/// `ca` is empty if the client needs none.
fn keys(wanted: &BindingSecret, password: &str, ca: &str) -> BTreeMap<String, String> {
    let BindingSecret { bootstrap, protocol, user, .. } = wanted;
    let (mechanism, jaas) = (wanted.mechanism.name(), login(wanted.mechanism, user, password));
    let mut java = Properties::default();
    java.set("bootstrap.servers", bootstrap).set("security.protocol", protocol).set("sasl.mechanism", mechanism);
    let mut librdkafka = format!("{}sasl.username={user}\nsasl.password={password}\n", java.text());
    java.set("sasl.jaas.config", &jaas);
    if !ca.is_empty() {
        java.set("ssl.truststore.type", "PEM").set("ssl.truststore.certificates", ca);
        librdkafka.push_str(&format!("ssl.ca.location={MOUNT_PATH}/{CA}\n"));
    }
    // Frameworks spell the same entry in different ways.
    let entries: &[(&[&str], &str)] = &[
        (&["type"], "kafka"),
        (&["provider"], "cpgen"),
        (&["bootstrap.servers", "bootstrap-servers", "bootstrapServers"], bootstrap),
        (&["security.protocol", "securityProtocol"], protocol),
        (&["sasl.mechanism", "saslMechanism"], mechanism),
        (&["username", "user"], user),
        (&["password"], password),
        (&["sasl.jaas.config"], &jaas),
        (&[CA, "ssl.truststore.crt"], ca),
        (&["client.properties"], &java.text()),
        (&["librdkafka.properties"], &librdkafka),
    ];
    let present = entries.iter().filter(|(_, text)| !text.is_empty());
    present.flat_map(|(names, text)| names.iter().map(|name| ((*name).to_owned(), (*text).to_owned()))).collect()
}
