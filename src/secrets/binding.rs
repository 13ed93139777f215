//! The Secrets of applications, with the keys of the Service Binding specification and of Strimzi's Access Operator.
//!
//! Each run derives them again from the other Secrets. Only their CAs accumulate: the folder cannot tell when the brokers
//! have stopped serving the certificates of an old CA.

use std::collections::{BTreeMap, BTreeSet};

use anyhow::{Result, ensure};

use super::client::KEYS;
use super::folder::{binding_file, certificate_file};
use super::{Edit, Options, Report, Run, Secret, login};
use crate::model::binding::{BindingSecret, Credential};
use crate::model::part::sasl::Mechanism;
use crate::model::part::secret::SecretKey;
use crate::model::resolved::Properties;

const CA: &str = "ca.crt";
/// Where `librdkafka.properties` expects the Secret. That format has no line breaks, so it cannot hold the CA itself.
const MOUNT_PATH: &str = "/bindings/kafka";

impl Run<'_> {
    /// Returns the new content of a binding, or `None` while its CA is not in the folder.
    pub(super) fn binding(
        &mut self,
        wanted: &BindingSecret,
        options: &Options,
        report: &mut Report,
    ) -> Result<Option<Edit>> {
        let before = self.folder.read_binding(&wanted.namespace, &wanted.name)?;
        let (mut served, mut trusted) = (BTreeSet::new(), BTreeSet::new());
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
            served.clone_from(&trusted);
            let earlier = certificates(before.keys.get(CA).map_or("", String::as_str));
            if !options.drops_old_cas && !earlier.is_subset(&trusted) {
                trusted.extend(earlier);
                let note = "bindings also trust an earlier CA. When `cpgen apply` has replaced it, run this with --drop-old-cas";
                report.notes.insert(note.to_owned());
            }
        }
        let ca = String::from_iter(trusted.iter().map(String::as_str));
        let mut after = Secret::default();
        match &wanted.credential {
            Credential::Password(mechanism, at) => {
                after.keys = with_password(wanted, *mechanism, self.password(at)?, &ca)
            }
            Credential::Certificate(certificate) => {
                if !certificate.is_issued(self.values) {
                    after = self.client_certificate(certificate, &before, [&served, &trusted], options)?;
                }
                if after.keys.is_empty() {
                    let order = self.ordered_certificate(wanted, certificate, report);
                    self.orders.extend(order.map(|text| (certificate_file(&wanted.namespace, &wanted.name), text)));
                }
                let is_bridged = after.keys.get("tls.crt").is_some_and(|chain| certificates(chain).len() > 1);
                if served != trusted && !is_bridged {
                    let note = "brokers refuse a client certificate from the new CA until they trust it. Give it to the application after the stage `trust` of `cpgen plan change`";
                    report.notes.insert(note.to_owned());
                }
                after.keys = with_certificate(wanted, &after.keys, &ca);
            }
        }
        Ok(Some(Edit { after: Secret { platform: before.platform.clone(), ..after }, before }))
    }

    fn password(&self, at: &SecretKey) -> Result<&str> {
        // The Job ignores the end of the line too.
        let password = self.content(at).unwrap_or_default().trim_end_matches(['\r', '\n']);
        ensure!(
            !password.is_empty() && password.trim() == password && !password.contains(char::is_control),
            "a binding cannot hold the key {} of {}.yaml as a password; write one line without spaces around it",
            at.key,
            self.folder.path(&at.secret)
        );
        Ok(password)
    }

    /// Reports the files of bindings that the values no longer have. They stay, because their Secrets do.
    pub(super) fn unused_bindings(&self, wanted: &[&BindingSecret], report: &mut Report) -> Result<()> {
        let wanted: BTreeSet<_> = wanted.iter().map(|secret| (&secret.namespace, &secret.name)).collect();
        for (namespace, name) in &self.folder.bindings()? {
            let order = certificate_file(namespace, name);
            let is_ordered = self.folder.read_file(&order)?.is_some();
            let is_waiting = || report.files.contains(&(binding_file(namespace, name), "waiting"));
            if is_ordered && !self.orders.contains_key(&order) && !is_waiting() {
                report.files.push((order, "unused"));
                report.notes.insert("cert-manager still renews an unused Certificate. Run `kubectl delete -f` on its file, and remove the file".to_owned());
            }
            if !wanted.contains(&(namespace, name)) {
                report.files.push((binding_file(namespace, name), "unused"));
                let note = match self.folder.read_binding(namespace, name)?.keys.contains_key("password") {
                    true => {
                        "an unused binding still has a password. Run `kubectl delete -f` on its file, remove the file, and rotate the password"
                    }
                    false => {
                        "the certificate of an unused binding stays valid. Run `kubectl delete -f` on its file, remove the file, and give its user `state: absent`"
                    }
                };
                report.notes.insert(note.to_owned());
            }
        }
        Ok(())
    }

    fn content(&self, at: &SecretKey) -> Option<&str> {
        self.edits.get(&at.secret)?.after.keys.get(&at.key).map(String::as_str)
    }
}

/// Returns the certificates in a PEM file, which may also hold private keys.
pub(super) fn certificates(pem: &str) -> BTreeSet<String> {
    const BEGIN: &str = "-----BEGIN CERTIFICATE-----";
    const END: &str = "-----END CERTIFICATE-----";
    let bodies =
        pem.split(BEGIN).skip(1).filter_map(|rest| Some(rest.split_once(END)?.0)).filter(|body| !body.contains('-'));
    bodies.map(|body| format!("{BEGIN}\n{}\n{END}\n", body.split_whitespace().collect::<Vec<_>>().join("\n"))).collect()
}

type Keys = BTreeMap<String, String>;

fn with_password(wanted: &BindingSecret, mechanism: Mechanism, password: &str, ca: &str) -> Keys {
    let (user, name, jaas) = (&wanted.user, mechanism.name(), login(mechanism, &wanted.user, password));
    let librdkafka = format!("sasl.mechanism={name}\nsasl.username={user}\nsasl.password={password}\n");
    let entries: &[(&[&str], &str)] = &[
        (&["sasl.mechanism", "saslMechanism"], name),
        (&["username", "user"], user),
        (&["password"], password),
        (&["sasl.jaas.config"], &jaas),
    ];
    keys(wanted, ca, &[("sasl.mechanism", name), ("sasl.jaas.config", &jaas)], &librdkafka, entries)
}

/// `pair` is empty if another Secret has the certificate and its key.
fn with_certificate(wanted: &BindingSecret, pair: &Keys, ca: &str) -> Keys {
    let [chain, key] = KEYS.map(|key| pair.get(key).map_or("", String::as_str));
    let mounted = KEYS.map(|key| format!("${{dir:{MOUNT_PATH}:{key}}}"));
    let mut java = vec![("ssl.keystore.type", "PEM")];
    let values = if pair.is_empty() { [&*mounted[0], &mounted[1]] } else { [chain, key] };
    java.extend(["ssl.keystore.certificate.chain", "ssl.keystore.key"].into_iter().zip(values));
    if pair.is_empty() {
        let class = "org.apache.kafka.common.config.provider.DirectoryConfigProvider";
        java.extend([("config.providers", "dir"), ("config.providers.dir.class", class)]);
    }
    let librdkafka = format!("ssl.certificate.location={MOUNT_PATH}/tls.crt\nssl.key.location={MOUNT_PATH}/tls.key\n");
    keys(
        wanted,
        ca,
        &java,
        &librdkafka,
        &[(&[KEYS[0], "ssl.keystore.crt"], chain), (&[KEYS[1], "ssl.keystore.key"], key)],
    )
}

/// Adds what all bindings have to the properties and entries of a login. `ca` is empty if the client needs none.
fn keys(
    wanted: &BindingSecret,
    ca: &str,
    of_java: &[(&str, &str)],
    of_librdkafka: &str,
    own: &[(&[&str], &str)],
) -> Keys {
    let BindingSecret { bootstrap, protocol, .. } = wanted;
    let mut java = Properties::default();
    java.set("bootstrap.servers", bootstrap).set("security.protocol", protocol);
    let mut librdkafka = java.text() + of_librdkafka;
    of_java.iter().for_each(|(name, value)| _ = java.set(name, value));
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
        (&[CA, "ssl.truststore.crt"], ca),
        (&["client.properties"], &java.text()),
        (&["librdkafka.properties"], &librdkafka),
    ];
    let present = entries.iter().chain(own).filter(|(_, text)| !text.is_empty());
    present.flat_map(|(names, text)| names.iter().map(|name| ((*name).to_owned(), (*text).to_owned()))).collect()
}
