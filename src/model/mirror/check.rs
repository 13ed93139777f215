//! Mirrors that cannot run, or that would damage their copies.

use indexmap::IndexMap;
use kube_verdict::source::{Finding, Findings, excerpt};

use super::connectors::{FIXED, MARK, connector_names};
use super::copies::{ADMIN_CLASS, relaxed, takes_overrides};
use super::names::{Names, meant, problem};
use super::{Mirror, MirrorState, check_clients};
use crate::model::component::kafka;
use crate::model::external::check_kafka;
use crate::model::part::format::short_label;
use crate::model::part::lines::Feature;
use crate::model::resolved::{Context, Security, looks_secret, service_name};

/// Beginnings of the properties that follow from the keys of a mirror.
const DERIVED: &str = "name connector.class tasks.max topics groups transforms sync.topic.configs.enabled replication.policy \
                       source.cluster.alias target.cluster.alias source.cluster.bootstrap target.cluster.bootstrap \
                       source.admin.cpgen target.admin.cpgen admin.cpgen";

pub(crate) fn check(context: &Context, findings: &mut Findings) {
    for (name, mirror) in &context.values.mirrors {
        let path = ["mirrors", name.as_str()];
        if let Err(wrong) = short_label(name) {
            context.error(findings, "bad-format", &path, wrong.sentence, wrong.fix);
        }
        check_workers(context, name, mirror, findings);
        if mirror.state != MirrorState::Absent {
            check_kafka(context, &["mirrors", name, "source"], &mirror.source.as_external(), findings);
            check_loop(context, name, mirror, findings);
            check_expressions(context, name, mirror, findings);
            check_config(context, name, mirror, findings);
            check_clients(context, &path, &mirror.config, findings);
            check_copies(context, name, mirror, findings);
        }
    }
    check_jars(context, findings);
    check_owners(context, findings);
}

fn check_jars(context: &Context, findings: &mut Findings) {
    let jars = |security: &Security| security.custom.as_ref()?.jars.clone();
    let mut first = context.facts.kafka.as_ref().and_then(|kafka| jars(&kafka.security));
    for (name, mirror) in &context.values.mirrors {
        if let Some(own) = jars(&mirror.source.security())
            && *first.get_or_insert_with(|| own.clone()) != own
        {
            let path = ["mirrors", name, "source", "authentication", "custom", "jars"];
            let fix = "put the jars of all mechanisms into one volume, and name it everywhere";
            context.error(findings, "custom-mechanism", &path, "the workers have other jars already", fix);
        }
    }
}

fn check_workers(context: &Context, name: &str, mirror: &Mirror, findings: &mut Findings) {
    let (values, path) = (context.values, ["mirrors", name]);
    match mirror.workers(values).map(|workers| context.version(&workers.version)) {
        None if values.connect.enabled => {
            let sentence = format!("there is no Connect cluster `{}`", excerpt(mirror.cluster().unwrap_or_default()));
            let fix = "name `main`, or an enabled key of `connect.clusters`";
            context.error(findings, "unknown-connect", &["mirrors", name, "connect"], sentence, fix);
        }
        None => {
            let sentence = "a mirror runs in the Connect of this platform, which is disabled";
            context.error(findings, "missing-connect", &path, sentence, "set `connect.enabled: true`");
        }
        Some(version) if !version.has(Feature::InitialState) => {
            let sentence = format!("Connect of {} cannot stop and reset the connectors of a mirror", version.0);
            let fix = format!("set `connect.version` to {} or later", Feature::InitialState.first());
            context.error(findings, "unsupported-connector", &path, sentence, fix);
        }
        Some(_) => {}
    }
    if mirror.restart_on_failure && !values.provisioning.watcher.enabled {
        let (sentence, fix) =
            ("nothing restarts it, because the watcher is disabled", "remove `provisioning.watcher.enabled: false`");
        context.warning(findings, "unsupported-connector", &["mirrors", name, "restartOnFailure"], sentence, fix);
    }
    for own in connector_names(name).iter().filter(|own| values.connectors.contains_key(*own)) {
        let sentence = format!("the mirror `{name}` has a connector of this name");
        context.error(findings, "two-owners", &["connectors", own], sentence, "give this one another name");
    }
}

/// With unchanged names, MirrorMaker would copy its own copies for ever.
fn check_loop(context: &Context, name: &str, mirror: &Mirror, findings: &mut Findings) {
    let Some(own) = &context.facts.kafka else { return };
    let service = format!("{}:", context.host(&service_name(context.values, &kafka::COMPONENT, None)));
    let is_own = |address: &str| {
        if own.external {
            return own.hosts.iter().any(|one| one.eq_ignore_ascii_case(address));
        }
        let host = address.rsplit_once(':').map_or(address, |(host, _)| host).trim_end_matches('.').to_lowercase();
        own.hosts
            .iter()
            .chain([&service])
            .any(|one| one.strip_prefix(&host).is_some_and(|rest| rest.starts_with(['.', ':'])))
    };
    if mirror.source.bootstrap.split(',').map(str::trim).any(is_own) {
        let sentence = "this is the Kafka of this platform, so the mirror would copy its own copies for ever";
        let fix = "name the other cluster, with its namespace: `orders-kafka.NAMESPACE.svc:9092`";
        context.error(findings, "mirror-loop", &["mirrors", name, "source", "bootstrap"], sentence, fix);
    }
}

fn check_expressions(context: &Context, name: &str, mirror: &Mirror, findings: &mut Findings) {
    let Mirror { topics, excluded_topics, groups, excluded_groups, .. } = mirror;
    let lists = [
        ("topics", topics),
        ("excludedTopics", excluded_topics),
        ("groups", groups),
        ("excludedGroups", excluded_groups),
    ];
    for (key, list) in lists {
        for (number, expression) in list.iter().enumerate() {
            let Some(problem) = problem(expression) else {
                check_meaning(context, &["mirrors", name, key, &number.to_string()], expression, findings);
                continue;
            };
            let sentence = format!("`{}` cannot select names: {problem}", excerpt(expression));
            let fix = "write one name or regular expression in each item: `[orders, 'shop[.].*']`";
            context.error(findings, "mirror-pattern", &["mirrors", name, key, &number.to_string()], sentence, fix);
        }
    }
    let is_copied = Names::of_topics(context.values, mirror).matcher();
    let is_name = |text: &str| text.chars().all(|c| c.is_ascii_alphanumeric() || "._-".contains(c));
    let is_readable = topics.iter().chain(excluded_topics).all(|one| problem(one).is_none());
    for (number, topic) in
        topics.iter().enumerate().filter(|(_, topic)| is_readable && is_name(topic) && !is_copied(topic))
    {
        let sentence = format!("`{}` is never copied, because it is internal or excluded", excerpt(topic));
        let path = ["mirrors", name, "topics", &number.to_string()];
        context.warning(findings, "mirror-pattern", &path, sentence, "remove it here, or from `excludedTopics`");
    }
    if topics.is_empty() {
        let fix = "name them, or remove the key to copy all";
        context.error(findings, "mirror-pattern", &["mirrors", name, "topics"], "the mirror has no topics", fix);
    }
}

/// Warns of a valid expression that selects other names than it seems to.
fn check_meaning(context: &Context, path: &[&str], expression: &str, findings: &mut Findings) {
    let is_edge = |edge: &str| !expression.contains(['*', '+', '?', '[', '(', '|', '$']) && expression.ends_with(edge);
    let (why, fix) = match meant(expression) {
        Some(meant) => ("`*` repeats the character before it", format!("write `{}`", excerpt(&meant))),
        None if expression.starts_with('!') => {
            ("`!` excludes nothing", "list it in `excludedTopics` or `excludedGroups`".to_owned())
        }
        None if expression.starts_with('/') && expression.ends_with('/') => {
            ("the slashes belong to the name", "remove them".to_owned())
        }
        None if ["-", ".", "_"].into_iter().any(is_edge) || expression.starts_with('^') && is_edge("") => {
            ("it must match the whole name", format!("write `{}.*`", excerpt(expression)))
        }
        None => return,
    };
    context.warning(findings, "mirror-pattern", path, format!("in `{}`, {why}", excerpt(expression)), fix);
}

fn check_config(context: &Context, name: &str, mirror: &Mirror, findings: &mut Findings) {
    for (property, value) in &mirror.config {
        let path = ["mirrors", name, "config", property];
        let mut reserved = DERIVED.split_whitespace().chain(FIXED.map(|(key, _)| key)).chain([MARK]);
        if reserved
            .any(|start| property.strip_prefix(start).is_some_and(|rest| rest.is_empty() || rest.starts_with('.')))
        {
            let sentence = format!("cpgen sets `{}`, because a failover depends on it", excerpt(property));
            let fix = "use the keys of the mirror, or write MirrorMaker's connectors into `connectors`";
            context.error(findings, "derived-property", &path, sentence, fix);
        } else if looks_secret(property, value) {
            let sentence = format!("everybody who can use the REST interface of Connect sees `{}`", excerpt(property));
            let fix = "name a Secret in `source.authentication` or `source.tls`";
            context.report_secret(
                findings,
                &path,
                Finding::error("secret-in-connector", path.join("."), sentence, fix),
            );
        }
    }
}

/// Warns of settings with which a copy keeps less than its source.
fn check_copies(context: &Context, name: &str, mirror: &Mirror, findings: &mut Findings) {
    if mirror.config.contains_key(ADMIN_CLASS) {
        let sentence = "with another Admin client, copies do not get the retention that topics inherit in the source";
        let fix = "remove it, or give each topic of the source its own `retention.ms` and `cleanup.policy`";
        context.warning(findings, "mirror-client", &["mirrors", name, "config", ADMIN_CLASS], sentence, fix);
    }
    const EXCLUDE: &str = "config.properties.exclude";
    if mirror.config.get(EXCLUDE).is_some_and(|list| list.contains("retention") || list.contains("cleanup")) {
        let sentence = "a copy gets the retention of its source anyway, but a new one can lose old records until then";
        let fix = "take retention out of this list; for another one, list the copy in `topics`, with `syncTopicConfigs: false`";
        context.warning(findings, "mirror-client", &["mirrors", name, "config", EXCLUDE], sentence, fix);
    }
    for property in ["producer.override.max.request.size", "producer.override.buffer.memory"] {
        if is_small(mirror.config.get(property)) {
            let sentence = "the mirror stops at the first larger record, which its source takes by default";
            let fix = "remove it: cpgen sets it far above the limit of topics";
            context.warning(findings, "mirror-client", &["mirrors", name, "config", property], sentence, fix);
        }
    }
    let Some(workers) = mirror.workers(context.values).map(|workers| &workers.config) else { return };
    let has_own = |key: &str| {
        workers.contains_key(&format!("producer.{key}"))
            || mirror.config.contains_key(&format!("producer.override.{key}"))
    };
    if !takes_overrides(workers) && !["max.request.size", "compression.type"].into_iter().all(has_own) {
        let sentence = "the workers may refuse `producer.override.`, so the mirror fails at a record above 1 MiB, and does not compress";
        let fix = "set `producer.max.request.size` and `producer.compression.type` in the `config` of the workers";
        context.warning(findings, "mirror-client", &["mirrors", name], sentence, fix);
    }
}

/// True for a limit below the size of records that Kafka takes by default.
fn is_small(limit: Option<&String>) -> bool {
    limit.and_then(|limit| limit.trim().parse::<u64>().ok()).is_some_and(|limit| limit < 1_000_000)
}

/// Warns of the declared properties of a copy that change or refuse records.
fn check_limits(
    context: &Context,
    path: &[&str],
    config: &IndexMap<String, String>,
    relaxed: &[(&str, &str)],
    findings: &mut Findings,
) {
    const SIZE: &str = "max.message.bytes";
    if is_small(config.get(SIZE)) {
        let sentence = format!("with this `{SIZE}`, the mirror stops at the first larger record of its source");
        let fix = "remove it while the mirror runs: a failover sets the value of the source";
        context.warning(findings, "strict-copy", &[path, &["config", SIZE]].concat(), sentence, fix);
    }
    for (property, open) in relaxed.iter().filter(|(property, _)| property.starts_with("message.timestamp.")) {
        if config.get(*property).is_some_and(|value| value.trim() != *open) {
            let sentence = format!("with `{property}`, this copy replaces or refuses the timestamps of its source");
            let fix = "remove it while the mirror runs: a failover sets the value of the source";
            context.warning(findings, "strict-copy", &[path, &["config", property]].concat(), sentence, fix);
        }
    }
}

/// Reports topics that two mirrors write to, or whose configuration a mirror and the Job would take from each other.
fn check_owners(context: &Context, findings: &mut Findings) {
    let values = context.values;
    let running = values.mirrors.iter().filter(|(_, mirror)| mirror.is_running());
    let all: Vec<_> = running.map(|(name, mirror)| (name.as_str(), mirror, Names::of_topics(values, mirror))).collect();
    let relaxed = relaxed();
    let matchers: Vec<_> = all.iter().map(|(.., names)| names.matcher()).collect();
    for (at, ((name, mirror, names), copies)) in all.iter().zip(&matchers).enumerate() {
        for ((other, _, theirs), also) in all.iter().zip(&matchers).take(at) {
            if let Some(topic) = names.examples().chain(theirs.examples()).find(|topic| copies(topic) && also(topic)) {
                let sentence =
                    format!("this mirror and `{other}` would both write to a topic such as `{}`", excerpt(&topic));
                let fix = "give them different `topics`, and set `schemas: false` in all but one";
                context.error(findings, "two-owners", &["mirrors", name], sentence, fix);
            }
        }
        let of_teams = values.teams.iter().filter_map(|(team, own)| Some((vec!["teams", team], own.topics.as_ref()?)));
        for (scope, topics) in [(Vec::new(), &values.topics)].into_iter().chain(of_teams) {
            for (topic, own) in topics.iter().filter(|(topic, _)| copies(topic)) {
                let path = [&scope[..], &["topics", topic]].concat();
                if !mirror.sync_topic_configs {
                    check_limits(context, &path, &own.config, &relaxed, findings);
                    continue;
                }
                let sentence =
                    format!("the mirror `{name}` and the Job would overwrite each other's configuration of this topic");
                let fix = format!(
                    "set `mirrors.{name}.syncTopicConfigs: false`, or remove the topic here or from the mirror"
                );
                context.error(findings, "two-owners", &path, sentence, fix);
            }
        }
        let has_schemas = !values.schemas.is_empty() || values.teams.values().any(|team| team.schemas.is_some());
        if has_schemas && mirror.owns_registry(values) {
            let sentence = "the Job registers no `schemas` while this mirror runs, because they could get other ids than in its source";
            let fix = "leave them out until the failover, or set `schemas: false` here if the source has no registry";
            context.warning(findings, "standby-schemas", &["mirrors", name], sentence, fix);
        }
    }
}
