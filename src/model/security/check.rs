//! Reports what stays open although the mode is strict.

use kube_verdict::source::{Findings, excerpt};
use kube_verdict::text::dns_subdomain;

use super::{SecurityMode, interfaces};
use crate::model::resolved::{Context, check_reference};

pub(crate) fn check(context: &Context, findings: &mut Findings) {
    let own = &context.values.security;
    if let Some(issuer) = &own.issuer {
        check_reference(context, &["security", "issuer"], ("name", &issuer.name), &[], findings);
    }
    for (generation, issuer) in &own.earlier_issuers {
        let path = ["security", "earlierIssuers", generation];
        check_reference(context, &path, ("name", &issuer.name), &[], findings);
        if !generation.parse::<u32>().is_ok_and(|number| number > 0 && number.to_string() == *generation) {
            let sentence = format!("`{}` is no generation of a CA", excerpt(generation));
            context.error(findings, "bad-format", &path, sentence, "write the number that security.caGeneration had");
        }
    }
    for (number, name) in own.extra_names.iter().enumerate() {
        let host = name.strip_prefix("*.").unwrap_or(name);
        if !dns_subdomain(host).is_empty() && name.parse::<std::net::IpAddr>().is_err() {
            let sentence = format!("no certificate can hold `{}`", excerpt(name));
            let path = ["security", "extraNames", &number.to_string()];
            context.error(findings, "bad-host", &path, sentence, "write a DNS name in lower case, or an IP address");
        }
    }
    if own.mode == SecurityMode::Strict {
        check_strict(context, findings);
    }
}

fn check_strict(context: &Context, findings: &mut Findings) {
    let values = context.values;
    let mut report =
        |path: &[&str], sentence: &str, fix: &str| context.warning(findings, "not-strict", path, sentence, fix);
    const UNSET: &str = "remove the value that turns it off";
    for interface in interfaces(values).iter().filter(|one| one.tls.is_none() || one.users.is_none()) {
        report(&interface.path, "this HTTP interface lacks TLS or authentication", UNSET);
    }
    if !values.kafka.enabled {
        if values.external.kafka.as_ref().is_some_and(|kafka| kafka.tls.is_none()) {
            report(
                &["external", "kafka"],
                "the connections to Kafka have no TLS",
                "set `tls` and `authentication` here",
            );
        }
        return;
    }
    for (section, listeners) in [("kafka", &values.kafka.listeners), ("kraft", &values.kraft.listeners)] {
        for (name, listener) in listeners {
            if listener.tls.is_none() && !listener.has_tls_in_front() || !listener.authenticates() {
                report(&[section, "listeners", name], "this listener lacks TLS or authentication", UNSET);
            }
        }
    }
    if values.kafka.authorization.as_ref().is_none_or(|authorization| authorization.allow_if_no_acl) {
        report(&["kafka", "authorization"], "users can do what no ACL allows", UNSET);
    }
    if context.facts.metadata.has_zookeeper() {
        let sentence = "ZooKeeper has no TLS and no authentication, so only its NetworkPolicy protects the ACLs";
        report(&["security", "mode"], sentence, "migrate to KRaft with `cpgen plan change`");
    }
}
