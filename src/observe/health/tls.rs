//! Can a client get through? The certificates that servers mount have the names that clients dial, and a CA that they trust.

use std::collections::{BTreeMap, BTreeSet};

use kube_verdict::pod::items;
use serde_json::Value;

use super::quorum::template;
use super::{Findings, Kind, Problem, listed};
use crate::manifest::json::text;
use crate::observe::certificate::Certificate;
use crate::observe::read::surroundings::{INGRESS, SERVICE, Surroundings};
use crate::observe::{Fact, Interior, Observation, OpenFiles, pod};
use crate::roller::Danger;

const ISSUE: &str = "Issue it again with the names of `cpgen show requirements`.";

pub fn judge(observation: &Observation, around: &Surroundings, findings: &mut Findings) {
    let interiors = || observation.interiors.iter().filter_map(|(pod, interior)| Some((pod, Fact::known(interior)?)));
    let contents: BTreeMap<&String, &Vec<Certificate>> = interiors().flat_map(|(_, seen)| &seen.contents).collect();
    let mut reported: Vec<String> = Vec::new();
    for server in observation.servers() {
        for (prefix, key) in pod::chains(server) {
            let Some(leaf) = contents.get(&key).and_then(|chain| chain.first()).filter(|_| !reported.contains(&key))
            else {
                continue;
            };
            let Some((host, is_broken)) = lacking_host(observation, around, server, prefix, leaf) else { continue };
            let is_kept = interiors().any(|(_, seen)| seen.refusals.contains_key(prefix));
            let effect = match is_kept {
                true => "brokers keep their old certificate, but serve this one after a restart",
                false => "clients that verify the host name cannot connect",
            };
            let finding = Problem::new(Kind::CertificateNames, &key, format!("the certificate lacks the name {host}"))
                .cause(&format!("{effect}; it is for {}", listed(&leaf.names)));
            let finding = finding.next(describe(observation, &key));
            if is_broken || is_kept {
                let fix = format!("{ISSUE} Restart no pod before that.");
                findings.danger(Danger::Certificate, mounting(observation, &key), finding.fix(&fix));
            } else {
                findings.warning(finding.fix(ISSUE));
            }
            reported.push(key);
        }
    }
    for server in observation.servers() {
        let Some(Fact::Known(Interior { refusals, open_files, .. })) = observation.interiors.get(pod::name(server))
        else {
            continue;
        };
        // Such a server cannot read its Secret, whatever is in it.
        if open_files.is_some_and(OpenFiles::are_exhausted) {
            continue;
        }
        for (prefix, key) in pod::chains(server).into_iter().filter(|(_, key)| !reported.contains(key)) {
            let Some(reason) = refusals.get(prefix) else { continue };
            let problem =
                Problem::new(Kind::CertificateRefused, &key, "pods keep their old certificate until they restart");
            let fix = "Correct the Secret, or put its old content back. Restart no pod before that.";
            let problem = problem.cause(reason).fix(fix).next(describe(observation, &key));
            findings.danger(Danger::Certificate, mounting(observation, &key), problem);
        }
    }
    untrusted(observation, &contents, findings);
}

/// Finds certificates that are not of the CA beside them in their Secret, although other pods verify them with it.
fn untrusted(observation: &Observation, contents: &BTreeMap<&String, &Vec<Certificate>>, findings: &mut Findings) {
    let mounted = Vec::from_iter(observation.workloads().map(|workload| pod::certificates(template(workload))));
    let secret = |key: &str| key.split('/').next().unwrap_or_default().to_owned();
    let chains = BTreeSet::from_iter(mounted.iter().flatten().filter(|(_, file)| !file.is_trust).map(|(key, _)| key));
    for key in chains {
        // A pod with both may use the CA for its own clients.
        let of_clients = mounted.iter().filter(|files| !files.contains_key(key)).flatten();
        let beside = of_clients.filter(|(other, file)| file.is_trust && secret(other) == secret(key));
        let cas = Vec::from_iter(beside.filter_map(|(other, _)| contents.get(other).copied()).flatten());
        let is_trusted = |link: &Certificate| cas.iter().any(|ca| link.may_descend_from(ca));
        if !cas.is_empty() && contents.get(key).is_some_and(|chain| !chain.is_empty() && !chain.iter().any(is_trusted))
        {
            let problem = Problem::new(Kind::CertificateUntrusted, key, "clients do not trust its issuer")
                .cause("they verify it with the CA in the same Secret, which has not signed it")
                .fix("Put the old certificate back, or add the missing intermediate CA. A new CA needs a plan.");
            findings.problem(problem.next(describe(observation, key)));
        }
    }
}

/// Returns the problem of brokers whose certificate the watcher cannot verify. No stranger can cause that.
pub(super) fn unverifiable(observation: &Observation, cause: &str) -> Problem {
    let keys = BTreeSet::from_iter(observation.brokers().flat_map(pod::chains).map(|(_, key)| key));
    let keys = Vec::from_iter(keys);
    let subject = if keys.is_empty() { "brokers".to_owned() } else { listed(&keys) };
    let problem = Problem::new(Kind::CertificateUntrusted, &subject, "new clients cannot verify the certificate")
        .cause(cause)
        .fix("Put the old certificate back, or add the missing intermediate CA to it. A new CA needs a plan.");
    keys.first().into_iter().fold(problem, |problem, key| problem.next(describe(observation, key)))
}

/// Iterates over the workloads whose next pods mount a certificate.
fn mounting<'o>(observation: &'o Observation, key: &str) -> impl Iterator<Item = &'o Value> {
    observation.workloads().filter(move |workload| pod::certificates(template(workload)).contains_key(key))
}

fn describe(observation: &Observation, key: &str) -> String {
    format!("kubectl describe -n {} secret {}", observation.namespace, key.split('/').next().unwrap_or(key))
}

/// Returns a host of a server that its certificate lacks, and true unless clients are known to do without it.
fn lacking_host(
    observation: &Observation,
    around: &Surroundings,
    server: &Value,
    prefix: &str,
    leaf: &Certificate,
) -> Option<(String, bool)> {
    if let Some(listener) = prefix.strip_prefix("listener.name.") {
        let mut addresses = observation.advertised(server).into_iter();
        let address = addresses.find(|own| Some(own.listener.as_str()) == listener.strip_suffix('.'))?;
        // No certificate can follow the IPs of nodes, and `cpgen render` has said so.
        let is_name = address.host.parse::<std::net::IpAddr>().is_err() && !address.is_loopback();
        let is_verified = is_name && observation.templates(server).is_some_and(|own| !own.ignores_names);
        return (!leaf.covers(&address.host)).then_some((address.host, is_verified));
    }
    let probes = ["readinessProbe", "livenessProbe"].map(|probe| &pod::main(server)[probe]["httpGet"]["scheme"]);
    // Without a prefix, the others have the certificate with which they log in to Kafka.
    let is_of_server =
        ["schema-registry", "rest-proxy"].contains(&pod::component(server)) || probes.contains(&&"HTTPS".into());
    if prefix != "listeners.https." && !(prefix.is_empty() && is_of_server && pod::component(server) != "connect") {
        return None;
    }
    let is_own = |object: &&Value| observation.owns(object) && pod::component(object) == pod::component(server);
    let services = Vec::from_iter(around.all(SERVICE).iter().filter(is_own));
    let is_for_service = |service: &&Value| {
        let (name, namespace) = (pod::name(service), &observation.namespace);
        let long = format!("{name}.{namespace}.svc");
        [name.to_owned(), format!("{name}.{namespace}"), format!("{long}.cluster.local")]
            .iter()
            .any(|host| leaf.covers(host))
            || leaf.names.iter().any(|own| own.starts_with(&long) || own.starts_with(&format!("*.{namespace}.svc")))
    };
    let mut rules = around.all(INGRESS).iter().filter(is_own).flat_map(|ingress| items(&ingress["spec"], "rules"));
    if services.iter().any(is_for_service) || rules.any(|rule| leaf.covers(text(rule, "/host"))) {
        return None;
    }
    // Behind a load balancer, it may have a name that the cluster does not know.
    let is_inside = services.iter().all(|service| service["spec"]["type"] == "ClusterIP");
    Some((format!("{}.{}.svc", pod::name(services.first()?), observation.namespace), is_inside))
}
