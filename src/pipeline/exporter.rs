//! The user's rules for the JMX exporter. They need the text of cpgen's own rules, which is a template.

use kube_verdict::source::{Finding, Findings, Source};
use kube_verdict::yaml;
use serde_json::{Value, json};

use crate::manifest::Manifests;
use crate::model::Platform;
use crate::model::monitoring::alerts_on_series;
use crate::model::resolved::{Instance, PlacedExporter};
use crate::render::Templates;

const FILE: &str = "exporter.yaml";

/// The two names of the list of MBeans that the exporter reads. Without such a list, it reads all.
const INCLUDED: [&str; 2] = ["whitelistObjectNames", "includeObjectNames"];
const EXCLUDED: [&str; 2] = ["blacklistObjectNames", "excludeObjectNames"];

/// The most alerts that a warning names.
const MOST_NAMES: usize = 12;

/// Adds `exporter.extraRules` to the rendered configuration of each exporter.
pub(super) fn add_extra_rules(manifests: &mut Manifests, platform: &Platform) -> Result<(), Findings> {
    for instance in &platform.instances {
        let Some(exporter) = instance.exporter.as_ref().filter(|one| !one.settings.extra_rules.is_empty()) else {
            continue;
        };
        let name = format!("{}-exporter", instance.name);
        let mut objects = manifests.objects_mut().iter_mut();
        let Some(config_map) = objects.find(|object| object.kind() == "ConfigMap" && object.name() == name) else {
            continue;
        };

        let file = &mut config_map.value["data"][FILE];
        let mut configuration = parsed(file.as_str().unwrap_or_default()).ok_or_else(|| not_a_map(exporter))?;
        for extra in exporter.settings.extra_rules.values() {
            extend(&mut configuration, &extra.object_names, &extra.rules);
        }

        let mut text = String::new();
        yaml::write(&configuration, &mut text);
        *file = text.into();
    }
    Ok(())
}

/// The first rule that matches wins, so the new rules come last and hide none that an alert needs.
fn extend(configuration: &mut Value, object_names: &[String], rules: &[Value]) {
    let names = Vec::from_iter(object_names.iter().map(|name| json!(name)));
    for key in INCLUDED {
        if let Some(included) = configuration.get_mut(key).and_then(Value::as_array_mut) {
            included.extend(names.iter().cloned());
        }
    }
    for key in EXCLUDED {
        if let Some(excluded) = configuration.get_mut(key).and_then(Value::as_array_mut) {
            excluded.retain(|name| !names.contains(name));
        }
    }
    configuration["rules"] = [rules_of(configuration), rules].concat().into();
}

fn parsed(text: &str) -> Option<Value> {
    let documents = yaml::read(&Source::new(FILE, text)).ok()?;
    Some(documents.into_iter().next()?.value).filter(Value::is_object)
}

fn rules_of(configuration: &Value) -> &[Value] {
    configuration["rules"].as_array().map_or(&[], Vec::as_slice)
}

fn not_a_map(exporter: &PlacedExporter) -> Findings {
    let sentence = "the exporter's configuration is not a YAML map, so `extraRules` cannot be added to it";
    let mut findings = Findings::default();
    findings.push(
        Finding::error("exporter-rules", exporter.key("rules"), sentence, "correct it, or remove it")
            .at(&exporter.place),
    );
    findings
}

/// Warns of each `exporter.rules` that drops rules of cpgen while alerts need their series.
pub(super) fn blind_alerts(platform: &Platform, templates: &Templates) -> Vec<Finding> {
    platform.instances.iter().filter_map(|instance| blind_alerts_of(instance, platform, templates)).collect()
}

fn blind_alerts_of(instance: &Instance, platform: &Platform, templates: &Templates) -> Option<Finding> {
    let exporter = instance.exporter.as_ref()?;
    let replacement = match exporter.settings.rules.as_ref()? {
        Value::String(text) => parsed(text).unwrap_or_default(),
        configuration => configuration.clone(),
    };
    let built_in = parsed(templates.text(&format!("{}/{FILE}", instance.component))?)?;

    // The name of a rule goes on with groups of its pattern: `kafka_connect_$1`.
    let dropped = rules_of(&built_in).iter().filter(|rule| !rules_of(&replacement).contains(rule));
    let beginnings = Vec::from_iter(dropped.filter_map(|rule| rule["name"].as_str()?.split('$').next()));
    let alerts = alerts_on_series(platform, instance, &beginnings);
    if alerts.is_empty() {
        return None;
    }

    let (named, others) = alerts.split_at(alerts.len().min(MOST_NAMES));
    let more = if others.is_empty() { String::new() } else { format!(" and {} more", others.len()) };
    let sentence = format!("these rules replace cpgen's, so alerts may never fire: {}{more}", named.join(", "));
    let fix = format!(
        "move your rules to `{}`, or list these alerts in `monitoring.alerts.disabled`",
        exporter.key("extraRules")
    );
    Some(Finding::warning("blind-alerts", exporter.key("rules"), sentence, fix).at(&exporter.place))
}
