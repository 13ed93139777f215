use std::collections::HashSet;

use indexmap::IndexMap;
use kafka_verdict::property::{Mistake, Server, Version, beside_others, judge, judge_name};
use kube_verdict::source::Findings;

use super::{Context, InstancePlan};
use crate::model::part::version::PlatformVersion;

/// Reports properties in `config` and `configFromSecrets` that the server would refuse or ignore.
pub fn check(context: &Context, plan: &InstancePlan, findings: &mut Findings) {
    super::variables::check(context, plan, findings);
    let Some(server) = plan.component.server else { return };
    let version = context.version(&plan.workload.version);
    check_config(context, server, &version, &plan.section, &plan.workload.config, findings);
    for name in plan.workload.config_from_secrets.keys() {
        let (server, version) = (mode(context, server, &plan.section), of_kafka(&version));
        let mistake = judge_name(server, version, name)
            .and_then(|mistake| beside_others(mistake, server, version, name, |other| plan.workload.sets(other)));
        report(context, &[&plan.section[..], &["configFromSecrets", name]].concat(), mistake, findings);
    }
}

/// Reports properties in the `config` of a section that `server` would refuse or ignore.
pub fn check_config(
    context: &Context,
    server: Server,
    version: &PlatformVersion,
    section: &[&str],
    config: &IndexMap<String, String>,
    findings: &mut Findings,
) {
    let derived = findings.subjects().filter(|(rule, _)| *rule == "derived-property");
    let derived: HashSet<String> = derived.map(|(_, subject)| subject.to_owned()).collect();
    for (name, value) in config {
        let path = [section, &["config", name]].concat();
        if !derived.contains(&path.join(".")) {
            let (reader, version) = (mode(context, server, section), of_kafka(version));
            let mut mistake = judge(reader, version, name, value)
                .and_then(|mistake| beside_others(mistake, reader, version, name, |other| config.contains_key(other)));
            // Nothing says which version an external Kafka has.
            if let Some(mistake) = &mut mistake
                && server == Server::Topic
                && context.values.external.kafka.is_some()
                && judge(server, Version::OLDEST, name, value).is_none()
            {
                mistake.fix.push_str("; if the external Kafka is older, set `platform.version` to its version");
            }
            report(context, &path, mistake, findings);
        }
    }
}

/// Returns the version of Kafka in a version of the platform.
pub fn of_kafka(version: &PlatformVersion) -> Version {
    let (major, minor) = version.minor();
    Version::of_platform(major, minor)
}

/// Returns the server whose properties are in `section`. Controllers use no ZooKeeper, also while brokers do.
fn mode(context: &Context, server: Server, section: &[&str]) -> Server {
    match section.first() {
        Some(&"kafka") if context.facts.metadata.is_in_zookeeper() => Server::ZookeeperBroker,
        _ => server,
    }
}

fn report(context: &Context, path: &[&str], mistake: Option<Mistake>, findings: &mut Findings) {
    let Some(mistake) = mistake else { return };
    let is_secret = mistake.is_secret;
    let finding = mistake.finding(path.join("."));
    if is_secret {
        context.report_secret(findings, path, finding);
    } else {
        findings.push(context.placed(path, finding));
    }
}
