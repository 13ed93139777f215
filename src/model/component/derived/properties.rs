//! Properties and topics that belong to cpgen or to a server, and that the values must leave alone.

use kafka_verdict::topic::judge_name;
use kube_verdict::source::{Findings, Severity, excerpt};

use crate::model::resolved::{Context, InstancePlan, variables};

/// Reports properties in `config` that cpgen derives. `derived` lists them with the values key to use instead; a
/// `*` matches any text. The first match counts, and an empty key lets the values set the property.
pub fn refuse_derived(context: &Context, plan: &InstancePlan, derived: &[(&str, &str)], findings: &mut Findings) {
    let set = plan.workload.config.keys().map(|p| ("config", p));
    let from_secrets = plan.workload.config_from_secrets.keys().map(|p| ("configFromSecrets", p));
    let key_of = |property: &str| {
        let hit = derived.iter().find(|(name, _)| {
            name.split_once('*')
                .map_or(*name == property, |(start, end)| property.starts_with(start) && property.ends_with(end))
        });
        hit.map(|(_, key)| *key).filter(|key| !key.is_empty())
    };
    for (name, key) in variables::meant(context, plan).filter_map(|(name, property)| Some((name, key_of(&property)?))) {
        variables::report(context, plan, name, instead(key), findings);
    }
    for (section, property) in set.chain(from_secrets) {
        if let Some(key) = key_of(property) {
            let path = [&plan.section[..], &[section, property]].concat();
            let sentence = format!("cpgen derives `{property}`");
            context.error(findings, "derived-property", &path, sentence, instead(key));
        }
    }
}

/// Reports a topic of the values in which a server keeps its state: it would lose the settings that the server gave it. A
/// team that owns its name would delete it.
pub fn refuse_state(context: &Context, server: &str, topic: &str, findings: &mut Findings) {
    if context.values.topics.contains_key(topic) {
        let sentence = format!("{server} keeps its state in `{topic}`, and loses it with other settings");
        let fix = format!("remove it: {server} creates it as it needs it");
        context.error(findings, "internal-topic", &["topics", topic], sentence, fix);
    }
    for (name, team) in &context.values.teams {
        for (number, prefix) in team.owns.iter().enumerate().filter(|(_, prefix)| topic.starts_with(*prefix)) {
            let path = ["teams", name, "owns", &number.to_string()];
            let sentence = format!("{server} keeps its state in `{topic}`, which would belong to this team");
            let fix = format!("write more than `{}`, so that `{topic}` does not begin with it", excerpt(prefix));
            context.error(findings, "internal-topic", &path, sentence, fix);
        }
    }
}

/// Reports a key of the values from which a server derives a `topic` that Kafka refuses.
pub(crate) fn check_derived_topic(context: &Context, path: &[&str], topic: &str, findings: &mut Findings) {
    let mistake = judge_name(topic).filter(|mistake| mistake.severity == Severity::Error);
    findings.extend(mistake.map(|mistake| context.placed(path, mistake.finding(path.join(".")))));
}

/// Returns the fix for a property that follows from `key`, or from `nothing: REASON`.
pub fn instead(key: &str) -> String {
    match key.strip_prefix("nothing: ") {
        Some(why) => format!("remove it: {why}"),
        None => format!("remove it and set {key}"),
    }
}
