//! Variables that Confluent's images turn into properties, or that a shell would replace. Here, a server reads a file as it is.

use indexmap::IndexMap;
use kafka_verdict::lint::meant_property;
use kafka_verdict::properties::of_variable;
use kube_verdict::source::{Findings, excerpt};

use super::{Context, InstancePlan, looks_secret, of_kafka};

const RULE: &str = "image-settings";

/// The properties of ZooKeeper, which has no table.
const OF_ZOOKEEPER: &str = "4lw.commands.whitelist autopurge.purgeInterval autopurge.snapRetainCount clientPort dataDir dataLogDir \
                            initLimit maxClientCnxns maxSessionTimeout minSessionTimeout preAllocSize snapCount syncLimit tickTime";

/// Ends of the variables for logging, with the keys for them.
const LOGGING: [(&str, &str); 2] = [("LOG4J_ROOT_LOGLEVEL", "logging.level"), ("LOG4J_LOGGERS", "logging.loggers")];

/// Returns the variables that stand for a property, each with that.
pub(crate) fn meant<'a>(context: &'a Context, plan: &'a InstancePlan) -> impl Iterator<Item = (&'a str, String)> {
    let version = of_kafka(&context.version(&plan.workload.version));
    let property = move |name: &str| match plan.component.server {
        Some(server) => meant_property(server, version, name),
        None if plan.component.name == "zookeeper" => {
            let letters = |text: &str| text.replace('.', "").to_lowercase();
            let own = letters(&of_variable(name.trim_start_matches("ZOOKEEPER_").trim_start_matches("ZOO_")));
            OF_ZOOKEEPER.split_whitespace().find(|known| letters(known) == own).map(str::to_owned)
        }
        None => None,
    };
    let all = plan.workload.env.keys().filter_map(move |name| Some((name.as_str(), property(name)?)));
    all.take(100).filter(|(name, _)| !is_read(context, plan, name))
}

/// True if a config provider or another variable takes its value.
fn is_read(context: &Context, plan: &InstancePlan, name: &str) -> bool {
    let workload = plan.workload;
    let of_connectors = context.values.all_connectors().flat_map(|connector| connector.config.values());
    let texts = workload.config.values().chain(workload.env.values().flat_map(|variable| &variable.value));
    let uses = [format!(":{name}}}"), format!("$({name})")];
    let mut texts = texts.chain(workload.jvm_options.iter().map(|option| &option.0)).chain(of_connectors);
    texts.any(|text| uses.iter().any(|one| text.contains(one)))
}

/// Reports a variable, unless it has been reported.
pub(crate) fn report(context: &Context, plan: &InstancePlan, name: &str, fix: String, findings: &mut Findings) {
    let path = [&plan.section[..], &["env", name]].concat();
    let subject = path.join(".");
    if findings.subjects().all(|known| known != (RULE, &subject)) {
        let sentence = format!("`{}` has no effect, because cpgen gives the server its files", excerpt(name));
        context.warning(findings, RULE, &path, sentence, fix);
    }
}

/// Derived properties have been reported before, with their keys.
pub(super) fn check(context: &Context, plan: &InstancePlan, findings: &mut Findings) {
    check_unreplaced(context, &plan.section, &plan.workload.config, findings);
    for (name, property) in meant(context, plan) {
        let variable = &plan.workload.env[name];
        let is_secret = variable.value_from.as_ref().is_some_and(|from| from.get("secretKeyRef").is_some())
            || variable.value.as_ref().is_some_and(|value| looks_secret(&property, value));
        let map = if is_secret { "configFromSecrets" } else { "config" };
        report(context, plan, name, format!("write `{property}` into `{map}`"), findings);
    }
    for name in plan.workload.env.keys() {
        if let Some((_, key)) = LOGGING.iter().find(|(end, _)| name.ends_with(end)) {
            report(context, plan, name, format!("set `{key}`"), findings);
        }
    }
}

/// Returns the first `${NAME}` or `$(NAME)` of a text. Connectors have placeholders of their own, in small letters.
fn shell_variable(text: &str) -> Option<&str> {
    text.match_indices('$').find_map(|(at, _)| {
        let inside = text[at + 1..].strip_prefix(['{', '('])?;
        let after = inside.trim_start_matches(|c: char| c.is_ascii_uppercase() || c.is_ascii_digit() || c == '_');
        let is_name = inside.starts_with(|c: char| c.is_ascii_uppercase()) && after.starts_with(['}', ')']);
        is_name.then(|| &text[at..=text.len() - after.len()])
    })
}

/// Warns of variables in the `config` of a server or a connector at `path`.
pub(crate) fn check_unreplaced(
    context: &Context,
    path: &[&str],
    config: &IndexMap<String, String>,
    findings: &mut Findings,
) {
    for (property, variable) in config.iter().filter_map(|(name, value)| Some((name, shell_variable(value)?))) {
        let sentence = format!("`{}` stays as this text, because no shell reads `config`", excerpt(variable));
        let fix =
            "write its value, or move the property to `configFromSecrets: { PROPERTY: { secret: NAME, key: KEY } }`";
        context.warning(findings, "config-provider", &[path, &["config", property]].concat(), sentence, fix);
    }
}
