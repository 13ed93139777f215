//! Another Secret for a certificate, which may come from another CA. Everybody trusts both CAs before anybody shows a new
//! certificate. The stage with the remaining values ends the trust in the old one.

use indexmap::IndexMap;
use kube_verdict::source::Findings;

use crate::model::security::interfaces;
use crate::plan::UNPLANNABLE;
use crate::plan::draft::{Draft, State};
use crate::plan::edit::below;
use crate::plan::step::Step;

const ALSO_TRUST: [&str; 2] = ["security", "alsoTrust"];

/// Returns the path of each `tls` that has a PEM Secret, with that Secret.
fn secrets(state: &State) -> IndexMap<Vec<&str>, &str> {
    let values = &state.values;
    let mut all = IndexMap::new();
    for (section, listeners) in [("kafka", &values.kafka.listeners), ("kraft", &values.kraft.listeners)] {
        let with_tls = listeners.iter().filter_map(|(name, listener)| Some((name, listener.tls.as_ref()?)));
        for (name, tls) in with_tls.filter(|(_, tls)| values.kafka.enabled && tls.is_pem() && tls.ca == "ca.crt") {
            all.insert(vec![section, "listeners", name.as_str(), "tls"], tls.secret.as_str());
        }
    }
    for interface in interfaces(values) {
        all.extend(
            interface.tls.filter(|tls| tls.is_pem()).map(|tls| (below(&interface.path, &["tls"]), tls.secret.as_str())),
        );
    }
    all
}

pub(in crate::plan) fn stages(draft: &mut Draft) -> Result<(), Findings> {
    let (now, target, mut next) = draft.sides();
    let (old, new) = (&now.values.security, &target.values.security);
    let is_replaced = now.platform.certificates.iter().any(|certificate| {
        certificate.issuer(&target.values).is_some_and(|issuer| certificate.issuer(&now.values) != Some(issuer))
    });
    if is_replaced {
        let sentence = "cert-manager would replace the certificates in use with those of another CA, all at once";
        let fix = "raise security.caGeneration in the same edit";
        return Err(draft.refuse(UNPLANNABLE, &["security", "issuer"], sentence, fix));
    }
    // Pods mount the Secrets of the old Certificates until the stage with the remaining values.
    if old.issuer.is_some() && (new.issuer.is_none() || old.ca_generation != new.ca_generation) {
        let generation = old.ca_generation.0.max(1).to_string();
        next.put(&["security", "earlierIssuers", &generation], now.side.tree.get(&["security", "issuer"]).cloned());
    }
    for key in ["issuer", "extraNames", "caGeneration"] {
        next.take(&["security", key], &target.side);
    }
    let after = secrets(&target);
    let changed =
        |(path, old): (Vec<_>, &'_ str)| Some((old.to_owned(), *after.get(&path).filter(|new| **new != old)?, path));
    let changes: Vec<(String, &str, Vec<&str>)> = secrets(&now).into_iter().filter_map(changed).collect();
    if changes.is_empty() {
        return draft.push(Step::new("certificates", "Change the Certificates", "cert-manager issues them."), next);
    }
    for (old, new, path) in &changes {
        if changes.iter().any(|(other_old, other_new, _)| (other_old == old) != (other_new == new)) {
            let sentence = "a plan replaces one Secret by one other, and here they are split or merged";
            return Err(draft.refuse(UNPLANNABLE, path, sentence, "change one listener or interface after the other"));
        }
        next.set(&below(&ALSO_TRUST, &[old]), *new);
    }
    let about = "The platform also trusts the CAs in the new Secrets. Nothing changes for clients yet.";
    draft.push(Step::new("trust", "Trust the new CAs", about), next.clone())?;

    let mut of_clients = Vec::new();
    for (old, new, path) in &changes {
        next.put(&below(&ALSO_TRUST, &[old]), None);
        next.set(&below(&ALSO_TRUST, &[new]), old.as_str());
        ["secret", "clientSecret"].iter().for_each(|key| next.take(&below(path, &[key]), &target.side));
        let is_of_nodes = path[0] == "kraft" || path.get(2) == Some(&now.values.kafka.inter_broker_listener.as_str());
        of_clients.extend((!is_of_nodes && !of_clients.contains(new)).then_some(*new));
    }
    let needs_of_clients = (!of_clients.is_empty())
        .then(|| format!("your own clients must already trust `ca.crt` of {}", of_clients.join(", ")));
    let step = Step::new("new-certificates", "Use the new certificates", "The old CAs are still trusted.");
    draft.push(Step { needs_of_clients, ..step }, next)
}
